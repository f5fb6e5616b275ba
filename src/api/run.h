/*-------------------------------------------------------------------------
 *
 * run.h
 *	  Running our own statements without firing our event triggers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_RUN_H
#define CVG_API_RUN_H

#include "compat.h"

/* Run one command as the current user.  Our event triggers do nothing while cvg_running_command is set. */
extern void cvg_run_command(const char *format,...) pg_attribute_printf(1, 2);
extern bool cvg_running_command;

/* Call work inside cvg_trusted_begin() (catalog/sql.h), also without our event triggers. */
extern void cvg_run_trusted(void (*work) (void *), void *arg);

/* Drop a trigger that way, if it exists. */
extern void cvg_drop_trigger(Oid relid, const char *trigger);

/* Schema-qualified, quoted name of a relation. */
extern char *cvg_qualified_name(Oid relid);

/* Make every backend look at the table and its partitions again. */
extern void cvg_invalidate_tree(Oid relid);

#endif							/* CVG_API_RUN_H */
