/*-------------------------------------------------------------------------
 *
 * table_check.h
 *	  What a table must be like to be replicated.  Each check raises an ERROR that says what to do.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPLICATE_TABLE_CHECK_H
#define CVG_REPLICATE_TABLE_CHECK_H

#include "node/compat.h"

#include "storage/table/user_tables.h"

/* Raise an ERROR unless converge.replicate() may be called for this table. */
extern void cvg_check_root(Relation rel);

/* Raise an ERROR unless a relation may be a replicated table, or a partition of one. */
extern void cvg_check_member(Relation rel);

/*
 * Return the attribute number of the state column, or 0 if there is none.  Raises an ERROR if that
 * column has the wrong type, or there is no room to add it.
 */
extern AttrNumber cvg_check_state_column(Relation rel);

/*
 * Return the index that is to be the key: the named one, or else the primary key, or InvalidOid.
 * Raises an ERROR if that index is unfit.
 */
extern Oid	cvg_choose_key(Relation rel, const char *index_name);

/*
 * Return the best unique index to use instead of a primary key, or InvalidOid.  Unless "columns" is
 * NULL, the index must be on exactly these, as cvg_key_names() lists them.
 */
extern Oid	cvg_unique_key(Relation rel, const char *columns);

/* Return the quoted names of an index's key columns, separated by commas. */
extern char *cvg_key_names(Oid index);

/* Return cvg_key_names() for the key of a replicated table, or an empty string if it has none. */
extern const char *cvg_present_key(Oid relid);

/* Can this index be the key of its table? */
extern bool cvg_is_fit_key(Relation rel, Oid index);

/* Return the primary key if it is fit to be the key, or else the result of cvg_unique_key(). */
extern Oid	cvg_best_key(Relation rel);

/* Do two key indexes identify rows by columns of the same names?  False for an index on births. */
extern bool cvg_is_same_key(Oid a, Oid b);

/* ERROR unless an index is still fit to be the key of a table. */
extern void cvg_check_key_index(Relation rel, Oid index);

/* Return the attribute numbers of an index's key columns; the set is empty for InvalidOid. */
extern Bitmapset *cvg_index_columns(Oid index);

/*
 * Does this column, which is not dropped, belong to a unit?  Key columns (the set "key"), generated
 * columns, CRDTs and the state column do not.
 */
extern bool cvg_is_unit_column(Form_pg_attribute att, const Bitmapset *key);

/*
 * May a column be refused because it would not work as its user expects?  That is so only for a
 * command that somebody types here: not in a restore, a join, or another node's command.
 */
extern bool cvg_may_refuse_columns(void);

#endif							/* CVG_REPLICATE_TABLE_CHECK_H */
