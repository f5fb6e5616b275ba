/*-------------------------------------------------------------------------
 *
 * replicated.h
 *	  What is replicated, and how.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_REPLICATED_H
#define CVG_CATALOG_REPLICATED_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "datatype/timestamp.h"
#include "storage/lockdefs.h"

/* Is this registered index the one on converge.birth(_converge), of a table without a key? */
extern bool cvg_is_birth_index(Oid indexid);

/*
 * The table's valid index of that kind, registered or not; InvalidOid if there is none.  Locks the
 * table for reading.
 */
extern Oid	cvg_birth_index(Oid relid);

/* A unique index on the columns of these names; InvalidOid if there is none. */
extern Oid	cvg_key_named(Oid relid, char *const *names, int n);

/* The primary key of a table, whether it is deferrable or not; InvalidOid if it has none. */
extern Oid	cvg_primary_key(Relation rel);

typedef struct CvgRegistration
{
	Oid			key_index;		/* on an expression: no key, rows are named by birth */
	CvgOnDelete on_delete;
	CvgGranularity granularity;
} CvgRegistration;

/* False when the table is not replicated; reg may be NULL. */
extern bool cvg_registration_find(Oid relid, CvgRegistration *reg);

/* When a replicated table became one here. */
extern TimestampTz cvg_registered_since(Oid relid);

/* The replicated table that a relation is, or is a partition of, at any depth; reg may be NULL. */
extern Oid	cvg_registration_of(Oid relid, CvgRegistration *reg);

static inline Oid
cvg_registered_root(Oid relid)
{
	return cvg_registration_of(relid, NULL);
}

/*
 * A table, followed by its partitions at any depth, which are locked.  Tables that inherit from it
 * are left out: each is replicated as a table of its own.
 */
extern List *cvg_table_tree(Oid relid, LOCKMODE lockmode);

/* A table and the tables that inherit from it at any depth, without partitions.  Takes no locks. */
extern List *cvg_inheritance_tree(Oid relid);

/* How a query names the rows of cvg_table_tree(): the qualified name, with ONLY where needed. */
extern char *cvg_own_rows(Oid relid);

/*
 * OID of any relation by name, without a lock or a permission check; InvalidOid if there is none.
 */
extern Oid	cvg_relation_named(const char *schema, const char *name);

/* OID of a replicated root by name, InvalidOid when there is none. */
extern Oid	cvg_replicated_oid(CvgSlice schema, CvgSlice table);

/* The replicated table whose key is this index. */
extern Oid	cvg_registration_by_key(Oid index);

/* OIDs of all replicated tables. */
extern List *cvg_registered_tables(void);

/*
 * All replicated tables with their names, in OID order.  Needs SPI; results live until
 * SPI_finish().
 */
typedef struct CvgNamedRegistration
{
	Oid			relid;
	const char *schema;
	const char *table;
	CvgOnDelete on_delete;
	CvgGranularity granularity;
	const char *key_index;		/* NULL: rows are named by birth */
} CvgNamedRegistration;

extern CvgNamedRegistration *cvg_registrations_named(uint64 *n);

/* Callers hold AccessExclusiveLock, or the lock of an ALTER TABLE, on the user's table. */
extern void cvg_registration_insert(Oid relid, const CvgRegistration *reg);
extern void cvg_registration_remove(Oid relid);
extern void cvg_registration_set_key(Oid relid, Oid key_index);
extern void cvg_registration_set_options(Oid relid, CvgGranularity granularity,
										 CvgOnDelete on_delete);

/* With SPI: update the records of key indexes that REINDEX CONCURRENTLY has replaced. */
extern void cvg_registrations_follow_keys(void);

/* A column in a group that is merged as one unit. */
typedef struct CvgGroupMember
{
	NameData	attname;
	uint32		unit;
} CvgGroupMember;

extern List *cvg_groups_read(Oid relid);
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

/* The strategies of a table, palloc'ed; returns their number. */
extern int	cvg_column_strategies(Oid relid, CvgStrategyRow **rows);

/* Delete the strategy of one column, or of all if column is NULL. */
extern void cvg_strategies_delete(Oid relid, const char *column);

/* The caller has deleted any previous strategy. */
extern void cvg_column_strategy_insert(Oid relid, const CvgStrategyRow *row);

/*
 * Note that a root table was written to while its triggers were disabled
 * (replication/capture/uncaptured.c).
 */
extern void cvg_uncaptured_note(Oid root);

/* Delete the note; false if there was none.  The caller has locked out writers. */
extern bool cvg_uncaptured_forget(Oid root);

/* A schema whose future tables may be replicated (schema/ddl/schema_tables.c). */
typedef struct CvgSchemaNote
{
	bool		found;			/* they are replicated */
	List	   *exclude;		/* except tables with these names (char *) */
} CvgSchemaNote;

extern CvgSchemaNote cvg_schema_note(Oid schema);
extern void cvg_schema_note_write(Oid schema, List *exclude);
extern void cvg_schema_note_delete(Oid schema);

/* Names of all schemas that have a note.  Needs SPI; results live until SPI_finish(). */
extern List *cvg_schemas_noted(void);

/* The number of owners per key in a store; 0 if it is not set, which means all nodes. */
extern int	cvg_placement_copies(const char *store);

extern bool cvg_placement_any(void);

/* With SPI: select (store, copies) for all stores, and return the row count. */
extern uint64 cvg_placement_list(void);

/* These changes are replicated. */
extern void cvg_placement_set(const char *store, int copies);
extern void cvg_placement_rename(const char *from, const char *to);

extern bool cvg_is_migration_table(Oid relid);

#endif							/* CVG_CATALOG_REPLICATED_H */
