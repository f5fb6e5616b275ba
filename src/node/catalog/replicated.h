/*-------------------------------------------------------------------------
 *
 * replicated.h
 *	  Which tables are replicated, and with which options.
 *
 * This file reads and writes these tables of schema converge:
 *
 * - replicated: the "registration" of each replicated table, with its key index and options.  A
 *   partitioned table is registered as a whole; it is the "root" of its partitions.
 * - replicated_columns: groups of columns that win or lose a conflict together, as one "unit".
 * - column_strategies: a column's "strategy" is its rule for merging writes, such as "counter".
 * - uncaptured: tables that were written to while our triggers were disabled.
 * - replicated_schemas: schemas whose future tables are replicated.
 * - placement: how many nodes own each key of a "store", a table that is used as a key-value store.
 *   All nodes keep all rows nevertheless.
 *
 * The "key index" of a table identifies its rows between nodes; usually it is the primary key.
 * That of a keyless table is the "birth index", on the expression converge.birth(_converge).
 *
 * All functions need a transaction.  Those that say "Needs SPI" must be called as the superuser,
 * with SPI connected, and their results live until SPI_finish().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_REPLICATED_H
#define CVG_CATALOG_REPLICATED_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "datatype/timestamp.h"
#include "storage/lockdefs.h"

/* Is the key index of a registration a birth index, rather than an index on a user's key? */
extern bool cvg_is_birth_index(Oid indexid);

/*
 * Return a table's valid birth index, registered or not, or InvalidOid if it has none.  Keeps
 * AccessShareLock on the table.
 */
extern Oid	cvg_birth_index(Oid relid);

/*
 * Return a valid index that is unique on exactly the n named columns, in that order, and is neither
 * partial nor deferrable.  Returns InvalidOid if there is none.
 */
extern Oid	cvg_key_named(Oid relid, char *const *names, int n);

/* Does a table have a primary key that is deferrable, or has a generated column? */
extern bool cvg_has_unstable_key(Relation rel);

/*
 * Return the index of a table's primary key, or InvalidOid if it has none that can identify rows.
 * An unstable one cannot.  Nor can one WITHOUT OVERLAPS, which says only which rows exclude each
 * other: two nodes can insert rows whose keys differ and overlap.
 */
extern Oid	cvg_primary_key(Relation rel);

/* How a table is replicated. */
typedef struct CvgRegistration
{
	Oid			key_index;		/* the index that identifies rows; may be a birth index */
	CvgOnDelete on_delete;		/* who wins between a delete and a concurrent update */
	CvgGranularity granularity; /* whether conflicts are resolved by column or by row */
} CvgRegistration;

/*
 * Is this table registered?  If so, fill *reg, unless that is NULL.  A partition of a replicated
 * table is not registered itself; see cvg_registration_of().
 */
extern bool cvg_registration_find(Oid relid, CvgRegistration *reg);

/* Return when a table was registered on this node, or 0 if it is not registered. */
extern TimestampTz cvg_registered_since(Oid relid);

/*
 * Return the replicated table that a relation is, or is a partition of at any depth, and fill *reg
 * unless that is NULL.  Returns InvalidOid if there is none.
 */
extern Oid	cvg_registration_of(Oid relid, CvgRegistration *reg);

/*
 * Return the OIDs of the tables above a partition, the root last; NIL for another relation.
 *
 * Here and in all of this file, a partition belongs to its table until a DETACH CONCURRENTLY has
 * ended, although the server hides it from the first commit on (schema/ddl/unfinished_detach.c).
 */
extern List *cvg_ancestors(Oid relid);

/* Return the replicated table that a relation is, or is a partition of; or InvalidOid. */
static inline Oid
cvg_registered_root(Oid relid)
{
	return cvg_registration_of(relid, NULL);
}

/*
 * Return the OIDs of a table and then of its partitions at any depth.  Only the partitions are
 * locked in the given mode, not the table itself.  Inheritance children are left out: each is
 * replicated as a table of its own.
 */
extern List *cvg_table_tree(Oid relid, LOCKMODE lockmode);

/* Like cvg_table_tree(), but lock the table itself too. */
extern List *cvg_lock_table_tree(Oid relid, LOCKMODE lockmode);

/*
 * Return the OIDs of a table and of its inheritance children at any depth, without partitions.
 * Takes no locks.
 */
extern List *cvg_inheritance_tree(Oid relid);

/*
 * Return the FROM item for the rows of cvg_table_tree(): the qualified name of a table, with ONLY
 * unless it is partitioned.  A query does not see a partition that is being detached.
 */
extern char *cvg_own_rows(Oid relid);

/* Return the OID of any relation, or InvalidOid.  Takes no lock, and checks no permission. */
extern Oid	cvg_relation_named(const char *schema, const char *name);

/* Return the OID of the registered table that has this name now, or InvalidOid. */
extern Oid	cvg_replicated_oid(CvgSlice schema, CvgSlice table);

/* Return the replicated table whose recorded key index is this one, or InvalidOid. */
extern Oid	cvg_registration_by_key(Oid index);

/* Return the OIDs of all replicated tables. */
extern List *cvg_registered_tables(void);

/* A registration, with names in place of OIDs. */
typedef struct CvgNamedRegistration
{
	Oid			relid;
	const char *schema;
	const char *table;
	CvgOnDelete on_delete;
	CvgGranularity granularity;
	const char *key_index;		/* NULL for a birth index */
} CvgNamedRegistration;

/* Return an array of all registrations in OID order, and set *n to their number. */
extern CvgNamedRegistration *cvg_registrations_named(uint64 *n);

/*
 * Register a table.  For this and the next three functions, the caller holds AccessExclusiveLock,
 * or the lock of an ALTER TABLE, on the user's table.
 */
extern void cvg_registration_insert(Oid relid, const CvgRegistration *reg);

/* Delete the registration of a table, and its groups of columns. */
extern void cvg_registration_remove(Oid relid);

/* Record another key index for a replicated table. */
extern void cvg_registration_set_key(Oid relid, Oid key_index);

/* Record other options for a replicated table. */
extern void cvg_registration_set_options(Oid relid, CvgGranularity granularity,
										 CvgOnDelete on_delete);

/* Update the records of key indexes that REINDEX CONCURRENTLY has replaced.  Needs SPI. */
extern void cvg_registrations_follow_keys(void);

/* A column in a group that is merged as one unit. */
typedef struct CvgGroupMember
{
	NameData	attname;
	uint32		unit;			/* identifies the group */
} CvgGroupMember;

/* Return the columns of a table that are in groups, as a list of CvgGroupMember *. */
extern List *cvg_groups_read(Oid relid);

/* Replace the groups of a table by those in a list of CvgGroupMember *. */
extern void cvg_groups_replace(Oid relid, List *members);

/* A column's strategy, and which node set it when. */
typedef struct CvgStrategyRow
{
	const char *column;
	AttrNumber	attnum;			/* tells a renamed column from a dropped one */
	CvgSlice	strategy;
	CvgSlice	set_by;
	CvgStamp	set_at;
} CvgStrategyRow;

/* Set *rows to a palloc'ed array of a table's strategies, and return their number. */
extern int	cvg_column_strategies(Oid relid, CvgStrategyRow **rows);

/* Delete the strategy of one column, or of all if column is NULL. */
extern void cvg_strategies_delete(Oid relid, const char *column);

/* Insert the strategy of a column.  The caller has deleted any previous strategy. */
extern void cvg_column_strategy_insert(Oid relid, const CvgStrategyRow *row);

/*
 * Record that a replicated table was written to while our triggers on it were disabled, so that
 * other nodes have not received the write (replication/capture/uncaptured.c).
 */
extern void cvg_uncaptured_note(Oid root);

/*
 * Delete what cvg_uncaptured_note() has recorded for a table, and return whether there was
 * anything.  The caller has locked out writers.
 */
extern bool cvg_uncaptured_forget(Oid root);

/* Whether the future tables of a schema are replicated (schema/ddl/schema_tables.c). */
typedef struct CvgSchemaNote
{
	bool		found;			/* they are: the schema is in converge.replicated_schemas */
	List	   *exclude;		/* except tables with these names (char *) */
} CvgSchemaNote;

/* Return what converge.replicated_schemas says about a schema. */
extern CvgSchemaNote cvg_schema_note(Oid schema);

/* Record that the future tables of a schema are replicated, except those named in "exclude". */
extern void cvg_schema_note_write(Oid schema, List *exclude);

/* Remove a schema from converge.replicated_schemas. */
extern void cvg_schema_note_delete(Oid schema);

/* Return the names of all schemas in converge.replicated_schemas.  Needs SPI. */
extern List *cvg_schemas_noted(void);

/* Return how many nodes own each key of a store.  0 means that it is not set, so all nodes do. */
extern int	cvg_placement_copies(const char *store);

/* Is the number of owners set for any store? */
extern bool cvg_placement_any(void);

/* Select (store, copies) for all stores into SPI_tuptable, and return the row count.  Needs SPI. */
extern uint64 cvg_placement_list(void);

/* Set how many nodes own each key of a store.  The change is replicated. */
extern void cvg_placement_set(const char *store, int copies);

/*
 * Move the placement of a store to its new name, unless that name has one.  The change is
 * replicated.
 */
extern void cvg_placement_rename(const char *from, const char *to);

#endif							/* CVG_CATALOG_REPLICATED_H */
