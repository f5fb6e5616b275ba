/*-------------------------------------------------------------------------
 *
 * detach_check.h
 *	  The CHECK constraint of a DETACH CONCURRENTLY that has to run as a plain DETACH.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_DETACH_CHECK_H
#define CVG_SCHEMA_RUN_DETACH_CHECK_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/*
 * Before the DETACH: return the conditions that the server would put into the constraint.  NIL if
 * there are none, or "relid" is no partition.  Locks the parent and the partition.
 */
extern List *cvg_detach_conditions(Oid relid);

/* Afterwards: return the command that adds the constraint, or NULL if the table needs none. */
extern char *cvg_detach_check_command(Oid relid, List *conditions);

#endif							/* CVG_SCHEMA_RUN_DETACH_CHECK_H */
