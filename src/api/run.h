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

/*
 * Run one utility or DML command as the current user.  While it runs the
 * event triggers of this extension stand aside.
 */
extern void cvg_run_command(const char *format,...) pg_attribute_printf(1, 2);
extern bool cvg_running_command;

/*
 * Run our own statements (catalog/sql.h) as the superuser, with names as the server
 * has them; our event triggers stand aside.
 */
extern void cvg_run_trusted(void (*work) (void *), void *arg);

/* Schema-qualified, quoted name of a relation. */
extern char *cvg_qualified_name(Oid relid);

#endif							/* CVG_API_RUN_H */
