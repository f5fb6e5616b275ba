/*-------------------------------------------------------------------------
 *
 * table_check.h
 *	  Checks of arguments and tables.  Each raises an ERROR that says what to do.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_TABLE_CHECK_H
#define CVG_API_TABLE_CHECK_H

#include "compat.h"

#include "access/attnum.h"
#include "catalog/replicated.h"
#include "table/relinfo.h"
#include "utils/relcache.h"

extern void cvg_check_owner(Oid relid);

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

/* Requirements for the table that replicate() is called for, and for every relation in its partition tree. */
extern void cvg_check_root(Relation rel);
extern void cvg_check_member(Relation rel);

/* Attribute number of _converge; 0 when there is no such column. */
extern AttrNumber cvg_check_state_column(Relation rel);

/* The index that identifies rows: the named one, or the primary key, or InvalidOid. */
extern Oid	cvg_choose_key(Relation rel, const char *index_name);

/*
 * The best unique index to use instead of a primary key, or InvalidOid.  Unless columns is NULL, it must be on
 * exactly these, as cvg_key_names() lists them.
 */
extern Oid	cvg_unique_key(Relation rel, const char *columns);
extern char *cvg_key_names(Oid index);

/* ERROR unless an index is still fit to be the key of a table. */
extern void cvg_check_key_index(Relation rel, Oid index);

/* Attribute numbers of an index's key columns; none for InvalidOid. */
extern Bitmapset *cvg_index_columns(Oid index);

/* Is the column merged as part of a unit?  Key columns, generated ones, CRDTs and the state are not. */
extern bool cvg_is_unit_column(Form_pg_attribute att, const Bitmapset *key);

/* NULL if the relation has no trigger of that name. */
extern Trigger *cvg_find_trigger(Relation rel, const char *name);

#endif							/* CVG_API_TABLE_CHECK_H */
