/*-------------------------------------------------------------------------
 *
 * user_tables.h
 *	  Working on users' tables, and checking them.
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

/* Like cvg_foreach_relation(), but skips those that store no rows. */
#define cvg_foreach_leaf(rel, oids, lockmode) \
	cvg_foreach_relation(rel, oids, lockmode) \
		if (rel->rd_rel->relkind == RELKIND_RELATION)

/* Loop over the columns of a relation, except dropped ones. */
#define cvg_foreach_column(att, rel) \
	foreach_ptr(FormData_pg_attribute, att, cvg_live_columns(rel))
extern List *cvg_live_columns(Relation rel);

/* Is there a column _converge, of whatever type? */
#define cvg_has_state_column(relid)		(get_attnum(relid, CVG_STATE_COLUMN) != InvalidAttrNumber)

/* Run one command as the current user, with CVG_DDL_TRACKING suspended. */
extern void cvg_run_command(const char *format,...) pg_attribute_printf(1, 2);

/* Call work inside cvg_trusted_begin() (node/catalog/sql.h), also without our event triggers. */
extern void cvg_run_trusted(void (*work) (void *), void *arg);

/* Drop a trigger with cvg_run_command(), if it exists. */
extern void cvg_drop_trigger(Oid relid, const char *trigger);

/*
 * Lock relations (OIDs), without ever waiting for one while holding another.  A transaction that
 * takes them in another order would deadlock with us, and might be the one that is aborted.
 */
extern void cvg_lock_together(List *relids, LOCKMODE mode);

/* Make every backend look at the table and its partitions again. */
extern void cvg_invalidate_tree(Oid relid);

/* ---- table_check.c: each check raises an ERROR that says what to do ---- */

extern void cvg_check_owner(Oid relid);

/*
 * Does row-level security limit the current user on this table, or on the root of this partition?
 */
extern bool cvg_rows_are_hidden(Oid relid);

/* For functions that show or change any row: the user must own the table, and see all of it. */
extern void cvg_check_owner_of_all_rows(Oid relid);

/* Open and lock a table that the current user must own. */
extern Relation cvg_open_own_table(Oid relid, LOCKMODE lockmode);

/* ERROR unless the table is replicated.  The first also accepts its partitions. */
extern CvgRel *cvg_check_replicated(Relation rel);
extern void cvg_check_registered(Oid relid, CvgRegistration *reg);

/* Refuse a command that would break the replication of a table. */
pg_noreturn extern void cvg_refuse_change(Oid relid, const char *detail);

/* ERROR if an argument of a function is null. */
extern void cvg_check_argument(FunctionCallInfo fcinfo, int arg, const char *name);

/* The index of a value in a NULL-terminated list, ignoring case. */
extern int	cvg_parse_choice(const char *parameter, const char *value, const char *const *choices);

/* The table that has rows of this type.  The hint for the error may be NULL. */
extern Oid	cvg_table_of_row(Oid type, const char *hint);

/*
 * Requirements for the table that replicate() is called for, and for every relation in its
 * partition tree.
 */
extern void cvg_check_root(Relation rel);
extern void cvg_check_member(Relation rel);

/* Attribute number of _converge; 0 when there is no such column. */
extern AttrNumber cvg_check_state_column(Relation rel);

/* The index that identifies rows: the named one, or the primary key, or InvalidOid. */
extern Oid	cvg_choose_key(Relation rel, const char *index_name);

/*
 * The best unique index to use instead of a primary key, or InvalidOid.  Unless columns is NULL, it
 * must be on exactly these, as cvg_key_names() lists them.
 */
extern Oid	cvg_unique_key(Relation rel, const char *columns);
extern char *cvg_key_names(Oid index);

/* The columns of a replicated table's key, as cvg_key_names() lists them; empty if it has none. */
extern const char *cvg_present_key(Oid relid);

/* Can this index be the key of its table? */
extern bool cvg_is_fit_key(Relation rel, Oid index);

/* The primary key if it is fit to be the key, or else cvg_unique_key(). */
extern Oid	cvg_best_key(Relation rel);

/* Do two key indexes identify rows by columns of the same names?  False for an index on births. */
extern bool cvg_is_same_key(Oid a, Oid b);

/* ERROR unless an index is still fit to be the key of a table. */
extern void cvg_check_key_index(Relation rel, Oid index);

/* Attribute numbers of an index's key columns; none for InvalidOid. */
extern Bitmapset *cvg_index_columns(Oid index);

/*
 * Is this live column merged as part of a unit?  Key columns, generated ones, CRDTs and the state
 * are not.
 */
extern bool cvg_is_unit_column(Form_pg_attribute att, const Bitmapset *key);

#endif							/* CVG_USER_TABLES_H */
