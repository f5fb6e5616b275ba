/*-------------------------------------------------------------------------
 *
 * errors.h
 *	  Which SQLSTATE our conditions have.  Chosen once, here.
 *
 *	  not in shared_preload_libraries, not replicated,
 *	  no node_name                              55000 object_not_in_prerequisite_state
 *	  NULL where a value is needed              22004 null_value_not_allowed
 *	  bad text form of a type                   22P02 invalid_text_representation
 *	  bad binary form of a type                 22P03 invalid_binary_representation
 *	  int8 overflow in a clock                  22003 numeric_value_out_of_range
 *	  a size limit of a type                    54000 program_limit_exceeded
 *	  bad bytes from a peer                     08P01 protocol_violation
 *	  bad bytes in our own tables               XX001 data_corrupted
 *	  peer unreachable                          08006 / 08001 connection
 *	  duplicate replica id, forked history      55000
 *	  PREPARE with captured changes             0A000 feature_not_supported
 *	  a wait that ran out of time               57014 query_canceled
 *	  schema here and at the peer differ        42P17 / 42703 / 42P01
 *	  fewer nodes have a commit than asked for  01C01, a warning
 *	  a statement would see too little          40001 serialization_failure
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_ERRORS_H
#define CVG_BACKEND_ERRORS_H

#include "node/compat.h"

#include "core/base/base.h"

/* A warning: committed, but not on as many nodes as the session asked for. */
#define CVG_ERRCODE_NOT_REACHED	MAKE_SQLSTATE('0', '1', 'C', '0', '1')

/* The two arguments of a "%.*s" that prints a CvgSlice. */
#define CVG_SLICE_ARGS(s)	(int) (s).len, (const char *) (s).data

/* SQLSTATE for a core status that came from text or bytes a user gave. */
extern int	cvg_errcode_input(CvgStatus status);

/* pg_strong_random(), or ERROR. */
extern void cvg_strong_random(void *buf, size_t len);

/* Errors that several files raise.  function is a name in schema converge. */
pg_noreturn extern void cvg_report_not_trigger(const char *function);
pg_noreturn extern void cvg_report_no_relation(Oid relid);
pg_noreturn extern void cvg_report_not_replicated(const char *table, const char *hint);
pg_noreturn extern void cvg_end_peer_session(void);
pg_noreturn extern void cvg_report_stable_too_large(void);
pg_noreturn extern void cvg_report_damaged_state(void);

#endif							/* CVG_BACKEND_ERRORS_H */
