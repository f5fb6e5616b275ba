/*-------------------------------------------------------------------------
 *
 * user_tables.h
 *	  Helpers for running commands on users' tables, and for checking such tables.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_USER_TABLES_H
#define CVG_USER_TABLES_H

#include "node/compat.h"

#include "access/table.h"
#include "catalog/pg_inherits.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "storage/table/relcache.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/*
 * Loop over the relations in a list of OIDs.  Each is open during its turn, so do not leave the
 * loop early.
 */
#define cvg_foreach_relation(rel, oids, lockmode) \
	foreach_oid(rel##_oid, oids) \
		for (Relation rel = table_open(rel##_oid, lockmode); rel != NULL; \
			 table_close(rel, NoLock), rel = NULL)

/* Loop like cvg_foreach_relation(), but skip relations that store no rows. */
#define cvg_foreach_leaf(rel, oids, lockmode) \
	cvg_foreach_relation(rel, oids, lockmode) \
		if (rel->rd_rel->relkind == RELKIND_RELATION)

/* Loop over the columns of a relation, except dropped ones. */
#define cvg_foreach_column(att, rel) \
	foreach_ptr(FormData_pg_attribute, att, cvg_live_columns(rel))

/* Return a list of the Form_pg_attributes of a relation's columns that are not dropped. */
extern List *cvg_live_columns(Relation rel);

/* Is there a column _converge, of whatever type? */
#define cvg_has_state_column(relid)		(get_attnum(relid, CVG_STATE_COLUMN) != InvalidAttrNumber)

/*
 * Run one SQL command, given as for printf(), as the current user.  Our own event triggers and
 * hooks for DDL ignore it (CVG_DDL_TRACKING is suspended).
 */
extern void cvg_run_command(const char *format,...) pg_attribute_printf(1, 2);

/* Run such a command as if the current user had typed it, so that all nodes run it. */
extern void cvg_issue_command(const char *format,...) pg_attribute_printf(1, 2);

/* Like cvg_run_command(), but alter a locked table, whose code gets only its owner's rights. */
extern void cvg_run_command_on(Oid relid, const char *command);

/*
 * Call work(arg) as the superuser with SPI connected (cvg_trusted_begin()), and with our own event
 * triggers and hooks for DDL suspended.
 */
extern void cvg_run_trusted(void (*work) (void *), void *arg);

/* Drop a trigger with cvg_run_command(), if it exists. */
extern void cvg_drop_trigger(Oid relid, const char *trigger);

/*
 * Lock relations (OIDs), without ever waiting for one while holding another.  A transaction that
 * takes them in another order would deadlock with us, and might be the one that is aborted.
 */
extern void cvg_lock_together(List *relids, LOCKMODE mode);

/* Return the OIDs of a relation and, if it is a partition, of its ancestors, the root last. */
extern List *cvg_with_ancestors(Oid relid);

/* Invalidate the relcache entries, and so our cached data, of a table and its partitions. */
extern void cvg_invalidate_tree(Oid relid);

/* Did this transaction create the table?  Keeps no lock. */
extern bool cvg_table_is_new(Oid relid);

/* ---- arguments.c: each check raises an ERROR that says what to do ---- */

/* Raise an ERROR unless the current user owns the table. */
extern void cvg_check_owner(Oid relid);

/*
 * Does row-level security limit the current user on this table, or on the root of this partition?
 */
extern bool cvg_rows_are_hidden(Oid relid);

/*
 * Raise an ERROR unless the current user owns the table, and no row-level security hides rows from
 * that user.  This is for functions that show or change any row.
 */
extern void cvg_check_owner_of_all_rows(Oid relid);

/* Open and lock a table that the current user must own. */
extern Relation cvg_open_own_table(Oid relid, LOCKMODE lockmode);

/* Return the CvgRel of a replicated table or of one of its partitions, or raise an ERROR. */
extern CvgRel *cvg_check_replicated(Relation rel);

/* Fill in *reg for a replicated table, or raise an ERROR.  A partition is not accepted. */
extern void cvg_check_registered(Oid relid, CvgRegistration *reg);

/* Refuse a command that would break the replication of a table. */
pg_noreturn extern void cvg_refuse_change(Oid relid, const char *detail);

/* ERROR if an argument of a function is null. */
extern void cvg_check_argument(FunctionCallInfo fcinfo, int arg, const char *name);

/*
 * Return the index of a parameter's value in a NULL-terminated list, ignoring case, or raise an
 * ERROR.
 */
extern int	cvg_parse_choice(const char *parameter, const char *value, const char *const *choices);

/*
 * Return the relation whose row type this is, or raise an ERROR with the hint, which may be NULL.
 */
extern Oid	cvg_table_of_row(Oid type, const char *hint);

#endif							/* CVG_USER_TABLES_H */
