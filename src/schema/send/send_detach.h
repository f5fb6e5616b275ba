/*-------------------------------------------------------------------------
 *
 * send_detach.h
 *	  What the other nodes are sent for ALTER TABLE ... DETACH PARTITION ... FINALIZE.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_SEND_DETACH_H
#define CVG_SCHEMA_SEND_SEND_DETACH_H

#include "node/compat.h"

/*
 * Replace *stmt, which detaches a partition in any way, with a new statement that does all of a
 * DETACH, with or without CONCURRENTLY.  Returns its text.
 */
extern char *cvg_as_whole_detach(Node **stmt, bool concurrently);

/* The CHECK constraint for its bounds that DETACH CONCURRENTLY has given a partition. */
typedef struct CvgLeftCheck
{
	Oid			relid;
	const char *name;			/* quoted */
	const char *definition;
} CvgLeftCheck;

/* Return the CHECK that an unfinished DETACH has given a partition, or NULL if there is none. */
extern CvgLeftCheck *cvg_left_check(Oid partition);

/* Have the other nodes add such a constraint, after a DETACH that they run without CONCURRENTLY. */
extern void cvg_send_left_check(const CvgLeftCheck *check);

#endif							/* CVG_SCHEMA_SEND_SEND_DETACH_H */
