/*-------------------------------------------------------------------------
 *
 * replicated.h
 *	  What is replicated, and how: converge.replicated, replicated_columns and replicated_schemas.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_REPLICATED_H
#define CVG_CATALOG_REPLICATED_H

#include "compat.h"

#include "core/gossip/entry.h"
#include "nodes/pg_list.h"

typedef struct CvgRegistration
{
	Oid			key_index;		/* on an expression: no key, rows are named by birth */
	CvgOnDelete on_delete;
	CvgGranularity granularity;
} CvgRegistration;

/* False when the table is not replicated; reg may be NULL. */
extern bool cvg_registration_find(Oid relid, CvgRegistration *reg);

/* The replicated table that a relation is, or is a partition of, at any depth; reg may be NULL. */
extern Oid	cvg_registration_of(Oid relid, CvgRegistration *reg);

static inline Oid
cvg_registered_root(Oid relid)
{
	return cvg_registration_of(relid, NULL);
}

/* OID of a replicated root by name, InvalidOid when there is none. */
extern Oid	cvg_replicated_oid(CvgSlice schema, CvgSlice table);

/* The replicated table whose key is this index. */
extern Oid	cvg_registration_by_key(Oid index);

/* OIDs of all replicated tables; and in the text of a statement, as column relid. */
extern List *cvg_registered_tables(void);

/* All of them by name, in order of their OIDs, with SPI connected and as long as that. */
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

/*
 * Callers that change a table's rows here hold AccessExclusiveLock, or the lock of an
 * ALTER TABLE, on it.
 */
extern void cvg_registration_insert(Oid relid, const CvgRegistration *reg);
extern void cvg_registration_remove(Oid relid);

/* With SPI: record the index that is the key now, where REINDEX CONCURRENTLY has made another one. */
extern void cvg_registrations_follow_keys(void);

/* A column that moves together with others: they have the same unit. */
typedef struct CvgGroupMember
{
	NameData	attname;
	uint32		unit;
} CvgGroupMember;

extern List *cvg_groups_read(Oid relid);
extern void cvg_groups_replace(Oid relid, List *members);

/* A schema whose future tables may be replicated (api/ddl/schema_tables.c). */
typedef struct CvgSchemaNote
{
	bool		found;			/* they are, but for */
	List	   *exclude;		/* those of these names (char *) */
} CvgSchemaNote;

extern CvgSchemaNote cvg_schema_note(Oid schema);
extern void cvg_schema_note_write(Oid schema, List *exclude);
extern void cvg_schema_note_delete(Oid schema);

/* Names of all schemas that have a note, with SPI connected and as long as that. */
extern List *cvg_schemas_noted(void);

/* 0: it does not say, and all nodes do. */
extern int	cvg_placement_copies(const char *store);

extern bool cvg_placement_any(void);

/* All of them, with SPI connected, as rows (store, copies) of the result. */
extern uint64 cvg_placement_list(void);

/* The other nodes get it, too. */
extern void cvg_placement_set(const char *store, int copies);
extern void cvg_placement_rename(const char *from, const char *to);

extern bool cvg_is_migration_table(Oid relid);

#endif							/* CVG_CATALOG_REPLICATED_H */
