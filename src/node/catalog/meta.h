/*-------------------------------------------------------------------------
 *
 * meta.h
 *	  The tables of schema converge: their OIDs, and access to their rows without SPI or permission checks.
 *
 * OIDs are cached until a relcache invalidation, so DROP EXTENSION is noticed.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_META_H
#define CVG_CATALOG_META_H

#include "node/compat.h"

#include "access/skey.h"
#include "core/base/base.h"
#include "executor/tuptable.h"
#include "node/sql/internal_schema.h"
#include "utils/snapshot.h"

#define CVG_STATE_COLUMN	"_converge" /* of replicated tables: the row's state */
#define CVG_LOG_SEGMENTS	8

/* tables of schema converge that C code touches */
typedef enum CvgTable
{
	CVG_T_NODE,
	CVG_T_ORIGINS,
	CVG_T_PROGRESS,
	CVG_T_DESCRIPTORS,
	CVG_T_TOMBSTONES,
	CVG_T_TOMBSTONE_PACKS,
	CVG_T_QUARANTINE,
	CVG_T_REPLICATED,
	CVG_T_REPLICATED_COLUMNS,
	CVG_T_COLUMN_STRATEGIES,
	CVG_T_PEER_STATE,
	CVG_T_CONFLICT_LOG,
	CVG_T_COLUMN_HISTORY,
	CVG_T_TABLE_HISTORY,
	CVG_T_OWN_NUMBERS,
	CVG_T_REPLICATED_SCHEMAS,
	CVG_T_MEMBER_VERSIONS,
	CVG_T_REASONS,
	CVG_T_JOINING,
	CVG_T_COPYING,
	CVG_T_ROSTER,
	CVG_T_STATES,
	CVG_T_STATE_PACKS,
	CVG_T_PEER_FACTS,
	CVG_T_INBOUND_ROLES,
	CVG_T_FORMER_COLUMNS,
	CVG_T_PLACEMENT,
	CVG_T_GONE_TABLES,
	CVG_T_COMPARISONS,
	CVG_T_FORMER_MEMBERS,
	CVG_T_UNCAPTURED,
	CVG_T_LOCAL_WRITES,
	CVG_T_DOUBTS,
	CVG_T_VOTES,
	CVG_T_BIDS,
	CVG_T_GUARDS,
	CVG_T_KEY_HOLDS,
	CVG_T_SHARED_SEQUENCES,
	CVG_T_SEQUENCE_MARKS,
	CVG_T_SEQUENCE_GAPS,
	CVG_T_QUARANTINE_RULES,
	CVG_T_RECORD_KEYS,
	CVG_T_RESENT_TABLES,
	CVG_T_CHANGED_PARENTS,
	CVG_T_MEMBERS,
	CVG_T_REFUSALS,
	CVG_T_BRANCH_VALUES,
	CVG_T_BRANCH_ACCESS,
	CVG_T_STALE_TABLES,
	CVG_T_OWN_ORDER,
	CVG_T_SCHEMA_RULES,
	CVG_T_UNPLACED_TABLES,
	CVG_T_TRUNCATIONS,
	CVG_T_WAITING_CHILDREN,
	CVG_T_LOG_0,				/* .. CVG_T_LOG_0 + CVG_LOG_SEGMENTS - 1 */
	CVG_T_OWN_0 = CVG_T_LOG_0 + CVG_LOG_SEGMENTS,
	CVG_NUM_TABLES = CVG_T_OWN_0 + CVG_LOG_SEGMENTS
} CvgTable;

/* Is the extension installed, as the transaction sees it, and not outdated (sql_objects.h)? */
extern bool cvg_extension_exists(void);

/* Does the table exist?  Other files ask cvg_installed() (versions.h). */
extern bool cvg_table_exists(CvgTable table);

/* The OID of a table, and of the index to search it by (lock the table first).  ERROR if the extension is gone. */
extern Oid	cvg_table_oid(CvgTable table);
extern Oid	cvg_index_oid(CvgTable table);

/* Incremented when a table that cvg_table_exists() has found is invalidated. */
extern uint64 cvg_meta_version;

/* Do we search this table by this index?  Is this table one of own_0 .. own_7? */
extern bool cvg_index_is_own(Oid relid, Oid indexid);
extern bool cvg_table_is_own_log(Oid relid);

/* The type converge.row_state. */
extern Oid	cvg_row_state_oid(void);

/* Form a row from the first ncolumns columns, which this library knows.  The table may have more. */
extern HeapTuple cvg_meta_form_tuple(Relation rel, Datum *values, bool *nulls, int ncolumns);

/*
 * Insert or replace rows, with their index entries.  The command counter is not incremented.  The caller must
 * keep RowExclusiveLock on the table until the transaction ends, or REINDEX CONCURRENTLY could miss the row.
 */
extern void cvg_meta_insert(Relation rel, Datum *values, bool *nulls, int ncolumns);
extern void cvg_meta_insert_tuple(Relation rel, HeapTuple tuple);
extern void cvg_meta_insert_tuples(Relation rel, HeapTuple *tuples, int n);	/* a few pages of them */
extern void cvg_meta_index_tuple(Relation rel, HeapTuple tuple);
extern void cvg_meta_update_tuple(Relation rel, ItemPointer tid, HeapTuple tuple);

/* Insert a row.  False if another one, committed or not, may be equal in the searched columns. */
extern bool cvg_meta_insert_probing(CvgTable table, Relation rel, HeapTuple tuple);

/* Like cvg_meta_update_tuple(), but it is no error if somebody else has changed the row.  Frees the tuple; *tid becomes its place. */
extern TM_Result cvg_meta_try_update(Relation rel, ItemPointer tid, HeapTuple tuple, bool *indexed);

/*
 * The arguments values, nulls and ncolumns for a new row, from its Datums in the order of the columns.  A
 * null pointer makes its column null.
 */
#define CVG_ROW(...)	(Datum[]) {__VA_ARGS__}, NULL, lengthof(((Datum[]) {__VA_ARGS__}))

/*
 * Lock and return the latest version of a row, or NULL if there is none.  With a NULL key, the table has
 * only one row.  The result is stored in slot, which must match the table.
 */
extern HeapTuple cvg_meta_lock_row(Relation rel, Oid index, ScanKeyData *key, TupleTableSlot *slot);

/* Lock and return the latest version of a row that the snapshot sees at this place. */
extern HeapTuple cvg_meta_lock_found(Relation rel, ItemPointerData tid, Snapshot snapshot, TupleTableSlot *slot);

/* Does a table that we have locked have this block?  Mostly without a system call. */
extern bool cvg_has_block(Relation rel, BlockNumber block);

/*
 * Call fn for each tuple of a block that the snapshot (possibly dirty) sees, until it returns false.  The
 * block is locked meanwhile.
 */
typedef bool (*CvgTupleFn) (HeapTuple tuple, TupleDesc desc, void *arg);
extern void cvg_meta_read_block(Relation rel, BlockNumber block, BufferAccessStrategy strategy,
								Snapshot snapshot, CvgTupleFn fn, void *arg);

/* What our advisory locks serialize. */
typedef enum CvgLock
{
	CVG_LOCK_ORIGIN = 1,		/* applying the entries of an origin */
	CVG_LOCK_QUARANTINE,		/* deciding which rows of a table are quarantined */
	CVG_LOCK_VOTES,
	CVG_LOCK_PACKS,				/* packing the tombstones of a table */
	CVG_LOCK_MEMBERS,
	CVG_LOCK_MIGRATIONS,		/* writing a migration's record, or ruling on one */
	CVG_LOCK_STATE_PACKS,		/* storage/state/state_watch.h */
	CVG_LOCK_BRANCH_DUMP,		/* running pg_dump for a branch */
	CVG_LOCK_ATTACH,			/* adding a partition; shared: deleting a row that none has */
	CVG_LOCK_RUN				/* shared: committing a migration that each node runs itself */
} CvgLock;

/* Take one until the end of the transaction.  False if that needs a wait, and none is wanted. */
extern bool cvg_lock(CvgLock lock, uint32 object, bool wait);

/* Wait for one in shared mode, and keep it until the end of the transaction. */
extern void cvg_lock_shared(CvgLock lock, uint32 object);

/*
 * Reading our tables without predicate locks, which would make the application's serializable
 * transactions fail each other over rows that they know nothing of.  Scan with the snapshot that
 * cvg_lockless_snapshot() returns, and keep the rows for which cvg_lockless_sees() is true.
 * cvg_lockless_next() does the second for a scan by systable_beginscan().
 */
extern Snapshot cvg_lockless_snapshot(Snapshot snapshot);
extern bool cvg_lockless_sees(Relation rel, TupleTableSlot *slot, Snapshot snapshot);
extern HeapTuple cvg_lockless_next(SysScanDesc scan, Snapshot snapshot);

/* A scan, without predicate locks.  Unless noted otherwise, it uses the latest snapshot, and its lock lasts until the transaction ends. */
typedef struct CvgRows
{
	Relation	rel;
	LOCKMODE	unlock;			/* the lock to release at its end */
	Snapshot	snapshot;		/* NULL if the caller has provided one */
	Snapshot	seen_by;		/* the snapshot of the scan, whoever has made it */
	SysScanDesc scan;
	HeapTuple	tuple;			/* the current row */
} CvgRows;

/* Scan the rows that match keys on the first index columns, or all rows if nkeys is 0.  snapshot may be NULL. */
extern void cvg_rows_scan(CvgRows *rows, CvgTable table, Snapshot snapshot, int nkeys, ScanKey keys, LOCKMODE lockmode);

/*
 * Likewise by another index of ours, in its order.  If that index is missing, the whole table is
 * read for the same rows, and the result is false.
 */
extern bool cvg_rows_scan_by(CvgRows *rows, CvgTable table, const char *index_name, int nkeys,
							 ScanKey keys);

/* Scan all rows that a snapshot sees, and unlock the table afterwards. */
extern void cvg_rows_read(CvgRows *rows, CvgTable table, Snapshot snapshot);

/* A copy of one column of the row that matches a key on the first index column; empty if there is none. */
extern CvgSlice cvg_rows_lookup(CvgTable table, ScanKey key, AttrNumber attnum);

/* Scan the rows about a user's table, or all rows if relid is invalid. */
extern void cvg_rows_begin(CvgRows *rows, CvgTable table, Oid relid, LOCKMODE lockmode);

extern bool cvg_rows_next(CvgRows *rows);
extern void cvg_rows_end(CvgRows *rows);

/*
 * Loop over the rows that cvg_rows_begin() finds.  Do not leave the loop early: its
 * last step ends the scan.  A table that does not exist is empty.
 */
#define cvg_foreach_row(rows, table, relid, lockmode) \
	for (CvgRows rows = {NULL}; cvg_rows_step(&rows, table, relid, lockmode);)
extern bool cvg_rows_step(CvgRows *rows, CvgTable table, Oid relid, LOCKMODE lockmode);

/* Would that loop find a row? */
extern bool cvg_rows_any(CvgTable table, Oid relid);

/* A column of the current row; 0 if it is null or does not exist yet.  Names and texts are palloc'ed. */
extern Datum cvg_rows_get(const CvgRows *rows, AttrNumber attnum);
extern CvgSlice cvg_rows_get_name(const CvgRows *rows, AttrNumber attnum);
extern CvgSlice cvg_rows_get_text(const CvgRows *rows, AttrNumber attnum);

/* Change one column of the current row. */
extern void cvg_rows_set(const CvgRows *rows, int attnum, Datum value);

/* Delete the current row.  A concurrent delete is not an error. */
extern void cvg_rows_delete(const CvgRows *rows);

/* Likewise, but do not wait for another transaction.  Returns whether this call has deleted it. */
extern bool cvg_rows_try_delete(const CvgRows *rows);

/* Delete all rows about a user's table. */
extern void cvg_rows_delete_all(CvgTable table, Oid relid);

/* The next larger OID of a user's table that has rows here, or InvalidOid. */
extern Oid	cvg_rows_next_relid(CvgTable table, Oid after);

/* A value for a column of type name. */
extern Datum cvg_name_datum(CvgSlice name);

/* Insert a row and make it visible. */
extern void cvg_rows_add(CvgTable table, Datum *values, bool *nulls, int ncolumns);

#endif							/* CVG_CATALOG_META_H */
