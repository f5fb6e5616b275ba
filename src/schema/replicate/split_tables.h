/*-------------------------------------------------------------------------
 *
 * split_tables.h
 *	  What a table that is split among branches must be like.
 *
 * All functions need a transaction.  "relid" is a replicated table, never a partition.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_REPLICATE_SPLIT_TABLES_H
#define CVG_SCHEMA_REPLICATE_SPLIT_TABLES_H

#include "node/compat.h"

#include "catalog/pg_attribute.h"
#include "core/log/subset.h"
#include "nodes/parsenodes.h"

/* Return a table's split column, or 0 if it is not split. */
extern AttrNumber cvg_split_column(Oid relid);

/* Return the type of that column, which the table must have. */
extern CvgSplitType cvg_split_type_of(Oid relid);

/* Return what the split columns of all tables can hold, for cvg_ranges_hold(); NIL without any. */
extern List *cvg_split_ranges(void);

/* Can one of those columns hold a branch's value? */
extern bool cvg_ranges_hold(List *ranges, const char *value);

/* Return the named column of a locked table.  ERROR unless the table can be split by it. */
extern AttrNumber cvg_check_split_column(Oid relid, const char *name);

/* Likewise for the owner in a label, which needs no key; and for a source that may be null. */
extern AttrNumber cvg_check_owner_column(Oid relid, const char *name);
extern AttrNumber cvg_check_source_column(Oid relid, const char *name);

/* Does an index, or none (InvalidOid), have what the terms require of the table's key? */
extern bool cvg_key_suits_split(Oid relid, Oid index);

/* ERROR unless cvg_key_suits_split(). */
extern void cvg_check_split_key(Oid relid, Oid index);

/* ERROR if a subcommand of ALTER TABLE may change the values of the table's split column. */
extern void cvg_check_split_type(Oid relid, const AlterTableCmd *cmd);

/* If the table is split, raise the ERROR that its terms forbid a change, with this detail. */
extern void cvg_refuse_if_split(Oid relid, const char *detail);

/* ERROR unless terms can be set on this node now.  "function" is the name of the caller. */
extern void cvg_check_sets_terms(const char *function);

/* Can a column say whose a row is, if need be through a label? */
extern bool cvg_can_split_by(Form_pg_attribute att);

#endif							/* CVG_SCHEMA_REPLICATE_SPLIT_TABLES_H */
