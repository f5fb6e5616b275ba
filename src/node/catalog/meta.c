/*-------------------------------------------------------------------------
 *
 * meta.c
 *	  Access to our own tables.
 *
 * An administrator may REINDEX our tables, even CONCURRENTLY, or add indexes.  So, like the server, we
 * insert into every index that is ready, valid or not, and writers keep their table lock until the
 * transaction ends, because that is what REINDEX CONCURRENTLY waits for.  Searches use whichever valid
 * index currently covers the search columns.
 *
 * An older library may find the tables of a newer release, with more columns.  It reads and writes the
 * columns it knows; the others get the value that ADD COLUMN gave to existing rows.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/pg_am.h"
#include "catalog/pg_index.h"
#include "catalog/pg_type.h"
#include "commands/extension.h"
#include "miscadmin.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/snapshot.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/catalog/sql_objects.h"
#include "nodes/execnodes.h"
#include "storage/lock.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

static const char *const table_names[] = {
	[CVG_T_NODE] = "node",
	[CVG_T_ORIGINS] = "origins",
	[CVG_T_PROGRESS] = "progress",
	[CVG_T_DESCRIPTORS] = "descriptors",
	[CVG_T_TOMBSTONES] = "tombstones",
	[CVG_T_TOMBSTONE_PACKS] = "tombstone_packs",
	[CVG_T_QUARANTINE] = "quarantine",
	[CVG_T_REPLICATED] = "replicated",
	[CVG_T_REPLICATED_COLUMNS] = "replicated_columns",
	[CVG_T_COLUMN_STRATEGIES] = "column_strategies",
	[CVG_T_PEER_STATE] = "peer_state",
	[CVG_T_CONFLICT_LOG] = "conflict_log",
	[CVG_T_COLUMN_HISTORY] = "column_history",
	[CVG_T_TABLE_HISTORY] = "table_history",
	[CVG_T_OWN_NUMBERS] = "own_numbers",
	[CVG_T_REPLICATED_SCHEMAS] = "replicated_schemas",
	[CVG_T_MEMBER_VERSIONS] = "member_versions",
	[CVG_T_REASONS] = "reasons",
	[CVG_T_JOINING] = "joining",
	[CVG_T_COPYING] = "copying",
	[CVG_T_ROSTER] = "roster",
	[CVG_T_RESENT_TABLES] = "resent_tables",
	[CVG_T_CHANGED_PARENTS] = "changed_parents",
	[CVG_T_MEMBERS] = "members",
	[CVG_T_REFUSALS] = "refusals",
	[CVG_T_BRANCH_VALUES] = "branch_values",
	[CVG_T_BRANCH_ACCESS] = "branch_access",
	[CVG_T_STALE_TABLES] = "stale_tables",
	[CVG_T_OWN_ORDER] = "own_order",
	[CVG_T_SCHEMA_RULES] = "schema_rules",
	[CVG_T_UNPLACED_TABLES] = "unplaced_tables",
	[CVG_T_TRUNCATIONS] = "truncations",
	[CVG_T_WAITING_CHILDREN] = "waiting_children",
	[CVG_T_STATES] = "states",
	[CVG_T_STATE_PACKS] = "state_packs",
	[CVG_T_PEER_FACTS] = "peer_facts",
	[CVG_T_INBOUND_ROLES] = "inbound_roles",
	[CVG_T_FORMER_COLUMNS] = "former_columns",
	[CVG_T_PLACEMENT] = "placement",
	[CVG_T_GONE_TABLES] = "gone_tables",
	[CVG_T_COMPARISONS] = "comparisons",
	[CVG_T_FORMER_MEMBERS] = "former_members",
	[CVG_T_UNCAPTURED] = "uncaptured",
	[CVG_T_LOCAL_WRITES] = "local_writes",
	[CVG_T_DOUBTS] = "doubts",
	[CVG_T_VOTES] = "votes",
	[CVG_T_BIDS] = "bids",
	[CVG_T_GUARDS] = "guards",
	[CVG_T_KEY_HOLDS] = "key_holds",
	[CVG_T_SHARED_SEQUENCES] = "shared_sequences",
	[CVG_T_SEQUENCE_MARKS] = "sequence_marks",
	[CVG_T_RECORD_KEYS] = "record_keys",
	[CVG_T_SEQUENCE_GAPS] = "sequence_gaps",
	[CVG_T_QUARANTINE_RULES] = "quarantine_rules"
};

StaticAssertDecl(lengthof(table_names) == CVG_T_LOG_0, "a name per table");

/* The most columns that CVG_ROW() lists. */
#define MAX_COLUMNS	32

static Oid	table_oids[CVG_NUM_TABLES];
static Oid	index_oids[CVG_NUM_TABLES];
static Oid	row_state_oid = InvalidOid;

uint64		cvg_meta_version = 1;

/* When the extension was last found usable, and the transaction that could still undo that. */
static uint64 usable_as_of = 0;
static TransactionId usable_by = InvalidTransactionId;

static const char *
table_name(CvgTable table)
{
	if (table >= CVG_T_OWN_0)
		return psprintf("own_%d", table - CVG_T_OWN_0);
	return table >= CVG_T_LOG_0 ? psprintf("log_%d", table - CVG_T_LOG_0) : table_names[table];
}

/* Something about one of our tables changed: forget all OIDs. */
static void
meta_inval(Datum arg, Oid relid)
{
	for (int i = 0; i < CVG_NUM_TABLES; i++)
	{
		if (!OidIsValid(relid) || table_oids[i] == relid || index_oids[i] == relid)
		{
			memset(table_oids, 0, sizeof(table_oids));
			memset(index_oids, 0, sizeof(index_oids));
			row_state_oid = InvalidOid;
			cvg_meta_version++;
			return;
		}
	}
}

/* The OID of our schema, or InvalidOid.  From now on we follow invalidations. */
static Oid
lookup_schema(void)
{
	static bool registered = false;

	if (!registered)
		cvg_watch_relcache(meta_inval);
	registered = true;
	return get_namespace_oid(CVG_SCHEMA, true);
}

static Oid
lookup_table(CvgTable table)
{
	return get_relname_relid(table_name(table), lookup_schema());
}

bool
cvg_extension_exists(void)
{
	CvgSqlObjects objects;

	/* every commit asks, so look at the cache first */
	if (likely(usable_as_of == cvg_meta_version) && likely(!creating_extension) &&
		(likely(!TransactionIdIsValid(usable_by)) || TransactionIdIsCurrentTransactionId(usable_by)))
		return true;

	/* pg_upgrade creates our tables one by one, in its own order */
	if (IsBinaryUpgrade || !cvg_table_exists(CVG_T_NODE))
		return false;
	objects = cvg_sql_objects();
	if (objects.release < CVG_FLOOR)
		return false;
	usable_as_of = cvg_meta_version;
	usable_by = objects.changed_by;
	return true;
}

bool
cvg_table_exists(CvgTable table)
{
	if (!OidIsValid(table_oids[table]))
		table_oids[table] = lookup_table(table);
	return OidIsValid(table_oids[table]);
}

Oid
cvg_table_oid(CvgTable table)
{
	/* the lookup may need the catalogs */
	Assert(IsTransactionState());
	if (likely(cvg_table_exists(table)))
		return table_oids[table];
	cvg_check_objects();
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("extension \"pg_converge\" is not installed in this database"),
			 errhint("Use CREATE EXTENSION pg_converge.")));
}

/* Is it a simple index on columns, like those that come with the extension? */
static bool
is_plain_index(Relation index)
{
	return (index->rd_rel->relam == BTREE_AM_OID || index->rd_rel->relam == HASH_AM_OID) &&
		heap_attisnull(index->rd_indextuple, Anum_pg_index_indexprs, NULL) &&
		heap_attisnull(index->rd_indextuple, Anum_pg_index_indpred, NULL);
}

/* The columns by which a table is searched; 0 ends them. */
static const AttrNumber *
searched_columns(CvgTable table)
{
	static const AttrNumber first[] = {1, 0};
	static const AttrNumber shelf[] = {1, 2, 0};
	static const AttrNumber packs[] = {1, 2, 3, 4, 5, 0};
	static const AttrNumber states[] = {2, 1, 0};
	static const AttrNumber first_three[] = {1, 2, 3, 0};
	static const AttrNumber log[] = {3, 1, 4, 0};	/* origin, seq, part */

	if (table == CVG_T_STATES)
		return states;
	if (table == CVG_T_STATE_PACKS || table == CVG_T_RECORD_KEYS)
		return first_three;
	if (table == CVG_T_TOMBSTONE_PACKS)
		return packs;
	if (table == CVG_T_TOMBSTONES || table == CVG_T_QUARANTINE)
		return shelf;
	return table >= CVG_T_LOG_0 ? log : first;
}

/* If an index can be searched by these columns, return their number, else 0. */
static int
serves_search(Relation index, const AttrNumber *columns)
{
	Form_pg_index form = index->rd_index;
	int			n = 0;

	if (!form->indisvalid || index->rd_rel->relam != BTREE_AM_OID || !is_plain_index(index))
		return 0;
	while (n < form->indnkeyatts && columns[n] != 0 && form->indkey.values[n] == columns[n])
		n++;
	return columns[n] == 0 ? n : 0;
}

/* The first valid index by which we can search the table. */
static Oid
find_index(CvgTable table)
{
	Relation	rel = table_open(cvg_table_oid(table), AccessShareLock);
	const AttrNumber *columns = searched_columns(table);

	foreach_oid(indexid, RelationGetIndexList(rel))
	{
		Relation	index = index_open(indexid, AccessShareLock);
		bool		serves = serves_search(index, columns) > 0;

		index_close(index, AccessShareLock);
		if (serves)
		{
			table_close(rel, AccessShareLock);
			return indexid;
		}
	}
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("index of table \"%s.%s\" is missing", CVG_SCHEMA, table_name(table)),
			 errhint("Run REINDEX TABLE %s.%s. If the index was dropped, create it again as defined in a new installation of the extension.",
					 CVG_SCHEMA, table_name(table))));
}

Oid
cvg_index_oid(CvgTable table)
{
	uint64		before = cvg_meta_version;
	Oid			oid;

	if (OidIsValid(index_oids[table]))
		return index_oids[table];
	oid = find_index(table);
	/* if it was replaced during the lookup, do not cache it */
	if (cvg_meta_version == before)
		index_oids[table] = oid;
	return oid;
}

bool
cvg_index_is_own(Oid relid, Oid indexid)
{
	for (int i = 0; i < CVG_T_OWN_0; i++)
	{
		if (relid == lookup_table(i))
			return indexid == cvg_index_oid(i);
	}
	return false;
}

bool
cvg_table_is_own_log(Oid relid)
{
	for (int i = CVG_T_OWN_0; i < CVG_NUM_TABLES; i++)
	{
		if (relid == lookup_table(i))
			return true;
	}
	return false;
}

Oid
cvg_row_state_oid(void)
{
	if (!OidIsValid(row_state_oid))
		row_state_oid = GetSysCacheOid2(TYPENAMENSP, Anum_pg_type_oid, CStringGetDatum("row_state"),
										ObjectIdGetDatum(lookup_schema()));
	return row_state_oid;
}

/* ----------------------------------------------------------------
 *		Rows
 * ----------------------------------------------------------------
 */

HeapTuple
cvg_meta_form_tuple(Relation rel, Datum *values, bool *nulls, int ncolumns)
{
	TupleDesc	desc = RelationGetDescr(rel);
	HeapTuple	tuple;

	if (likely(desc->natts == ncolumns))
		return heap_form_tuple(desc, values, nulls);
	desc = cvg_truncated_tuple_desc(desc, ncolumns);
	tuple = heap_form_tuple(desc, values, nulls);
	FreeTupleDesc(desc);
	return tuple;
}

#define UNIQUE_CHECK(index)	((index)->rd_index->indisunique ? UNIQUE_CHECK_YES : UNIQUE_CHECK_NO)

/* A plain index needs no executor state. */
static bool
insert_plain_entry(Relation rel, Relation index, HeapTuple tuple, IndexUniqueCheck check)
{
	static IndexInfo info = {.type = T_IndexInfo};
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];

	for (int i = 0; i < index->rd_index->indnatts; i++)
		values[i] = heap_getattr(tuple, index->rd_index->indkey.values[i],
								 RelationGetDescr(rel), &nulls[i]);
	return index_insert(index, values, nulls, &tuple->t_self, rel, check, false, &info);
}

/* Insert into an index of any kind that an administrator has added. */
static void
insert_other_entry(Relation rel, Relation index, HeapTuple tuple)
{
	EState	   *estate = CreateExecutorState();
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(rel), &TTSOpsHeapTuple);
	IndexInfo  *info = BuildIndexInfo(index);
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];

	ExecStoreHeapTuple(tuple, slot, false);
	GetPerTupleExprContext(estate)->ecxt_scantuple = slot;
	if (ExecQual(ExecPrepareQual(info->ii_Predicate, estate), GetPerTupleExprContext(estate)))
	{
		FormIndexDatum(info, slot, estate, values, nulls);
		index_insert(index, values, nulls, &tuple->t_self, rel, UNIQUE_CHECK(index), false, info);
		cvg_index_insert_cleanup(index, info);
	}
	ExecDropSingleTupleTableSlot(slot);
	FreeExecutorState(estate);
}

/*
 * Insert the index entries for tuples just stored; see the file header.  Returns true if an index of
 * just the "probed" columns had no live row like the last one.  A btree can tell, unique or not.
 */
static bool
insert_index_entries(Relation rel, HeapTuple *tuples, int n, bool only_summarizing,
					 const AttrNumber *probed)
{
	List	   *indexes = RelationGetIndexList(rel);
	bool		alone = false;

	foreach_oid(indexid, indexes)
	{
		Relation	index = index_open(indexid, RowExclusiveLock);
		bool		wanted = index->rd_index->indisready && (!only_summarizing || cvg_index_summarizes(index));
		bool		plain = is_plain_index(index);

		for (int i = 0; wanted && i < n; i++)
		{
			if (probed != NULL && !index->rd_index->indisunique &&
				serves_search(index, probed) == index->rd_index->indnkeyatts)
				alone = insert_plain_entry(rel, index, tuples[i], UNIQUE_CHECK_PARTIAL);
			else if (plain)
				(void) insert_plain_entry(rel, index, tuples[i], UNIQUE_CHECK(index));
			else
				insert_other_entry(rel, index, tuples[i]);
		}
		/* like the executor; the lock would take up one of the backend's few fast-path slots */
		index_close(index, RowExclusiveLock);
	}
	list_free(indexes);
	return alone;
}

void
cvg_meta_index_tuple(Relation rel, HeapTuple tuple)
{
	(void) insert_index_entries(rel, &tuple, 1, false, NULL);
}

/* Storing into a table that has a TOAST table needs a snapshot, and there is none at PRE_COMMIT or between entries. */
static bool
insert_tuple(Relation rel, HeapTuple tuple, const AttrNumber *probed)
{
	bool		pushed = !HaveRegisteredOrActiveSnapshot();
	bool		alone;

	if (pushed)
		PushActiveSnapshot(GetTransactionSnapshot());
	simple_heap_insert(rel, tuple);
	alone = insert_index_entries(rel, &tuple, 1, false, probed);
	if (pushed)
		PopActiveSnapshot();
	return alone;
}

void
cvg_meta_insert_tuple(Relation rel, HeapTuple tuple)
{
	(void) insert_tuple(rel, tuple, NULL);
}

bool
cvg_meta_insert_probing(CvgTable table, Relation rel, HeapTuple tuple)
{
	return insert_tuple(rel, tuple, searched_columns(table));
}

void
cvg_meta_insert_tuples(Relation rel, HeapTuple *tuples, int n)
{
	TupleTableSlot **slots = palloc(sizeof(TupleTableSlot *) * n);
	TupleDesc	desc = CreateTupleDescCopy(RelationGetDescr(rel));	/* a copy, so slots need not pin it */
	bool		pushed = !HaveRegisteredOrActiveSnapshot();

	if (pushed)
		PushActiveSnapshot(GetTransactionSnapshot());
	for (int i = 0; i < n; i++)
	{
		slots[i] = MakeSingleTupleTableSlot(desc, &TTSOpsHeapTuple);
		ExecStoreHeapTuple(tuples[i], slots[i], false);
	}
	heap_multi_insert(rel, slots, n, GetCurrentCommandId(true), 0, NULL);
	for (int i = 0; i < n; i++)
	{
		tuples[i]->t_self = slots[i]->tts_tid;
		ExecDropSingleTupleTableSlot(slots[i]);
	}
	(void) insert_index_entries(rel, tuples, n, false, NULL);
	if (pushed)
		PopActiveSnapshot();
	pfree(slots);
}

void
cvg_meta_insert(Relation rel, Datum *values, bool *nulls, int ncolumns)
{
	bool		missing[MAX_COLUMNS];
	HeapTuple	tuple;

	Assert(nulls != NULL || ncolumns <= MAX_COLUMNS);
	for (int i = 0; nulls == NULL && i < ncolumns; i++)
		missing[i] = values[i] == (Datum) 0 && !TupleDescAttr(RelationGetDescr(rel), i)->attbyval;
	tuple = cvg_meta_form_tuple(rel, values, nulls != NULL ? nulls : missing, ncolumns);
	cvg_meta_insert_tuple(rel, tuple);
	heap_freetuple(tuple);
}

void
cvg_meta_update_tuple(Relation rel, ItemPointer tid, HeapTuple tuple)
{
	TU_UpdateIndexes update_indexes = cvg_simple_heap_update(rel, tid, tuple);

	if (update_indexes != TU_None)
		(void) insert_index_entries(rel, &tuple, 1, update_indexes == TU_Summarizing, NULL);
}

TM_Result
cvg_meta_try_update(Relation rel, ItemPointer tid, HeapTuple tuple, bool *indexed)
{
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(rel), &TTSOpsHeapTuple);
	TU_UpdateIndexes update_indexes;
	TM_Result	result = cvg_table_tuple_update(rel, tid, ExecStoreHeapTuple(tuple, slot, true),
												GetCurrentCommandId(true), InvalidSnapshot, &update_indexes);

	*indexed = result == TM_Ok && update_indexes == TU_All;
	if (result == TM_Ok)
		*tid = tuple->t_self;
	if (result == TM_Ok && update_indexes != TU_None)
		(void) insert_index_entries(rel, &tuple, 1, update_indexes == TU_Summarizing, NULL);
	ExecDropSingleTupleTableSlot(slot);
	return result;
}

HeapTuple
cvg_meta_lock_found(Relation rel, ItemPointerData tid, Snapshot snapshot, TupleTableSlot *slot)
{
	TM_FailureData tmfd;

	if (table_tuple_lock(rel, &tid, snapshot, slot, GetCurrentCommandId(true), LockTupleNoKeyExclusive,
						 LockWaitBlock, TUPLE_LOCK_FLAG_FIND_LAST_VERSION, &tmfd) != TM_Ok)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("could not lock a row of table \"%s.%s\"",
						CVG_SCHEMA, RelationGetRelationName(rel))));
	return ExecFetchSlotHeapTuple(slot, false, NULL);
}

HeapTuple
cvg_meta_lock_row(Relation rel, Oid index, ScanKeyData *key, TupleTableSlot *slot)
{
	Snapshot	snapshot = RegisterSnapshot(cvg_latest_snapshot());
	SysScanDesc scan = systable_beginscan(rel, index, OidIsValid(index), snapshot, key ? 1 : 0, key);
	HeapTuple	tuple = systable_getnext(scan);

	if (HeapTupleIsValid(tuple))
		tuple = cvg_meta_lock_found(rel, tuple->t_self, snapshot, slot);
	systable_endscan(scan);
	UnregisterSnapshot(snapshot);
	return tuple;
}

/* Our lock keeps the table from being truncated, so the cached size is usually enough. */
bool
cvg_has_block(Relation rel, BlockNumber block)
{
	BlockNumber known = RelationGetSmgr(rel)->smgr_cached_nblocks[MAIN_FORKNUM];

	return (known != InvalidBlockNumber && block < known) || block < RelationGetNumberOfBlocks(rel);
}

void
cvg_meta_read_block(Relation rel, BlockNumber block, BufferAccessStrategy strategy,
					Snapshot snapshot, CvgTupleFn fn, void *arg)
{
	Buffer		buffer = ReadBufferExtended(rel, MAIN_FORKNUM, block, RBM_NORMAL, strategy);
	Page		page = BufferGetPage(buffer);
	OffsetNumber last;

	LockBuffer(buffer, BUFFER_LOCK_SHARE);
	last = PageIsNew(page) ? 0 : PageGetMaxOffsetNumber(page);
	for (OffsetNumber off = FirstOffsetNumber; off <= last; off++)
	{
		ItemId		lp = PageGetItemId(page, off);
		HeapTupleData tuple;

		if (!ItemIdIsNormal(lp))
			continue;
		tuple.t_data = (HeapTupleHeader) PageGetItem(page, lp);
		tuple.t_len = ItemIdGetLength(lp);
		tuple.t_tableOid = RelationGetRelid(rel);
		ItemPointerSet(&tuple.t_self, block, off);
		if (HeapTupleSatisfiesVisibility(&tuple, snapshot, buffer) &&
			!fn(&tuple, RelationGetDescr(rel), arg))
			break;
	}
	UnlockReleaseBuffer(buffer);
}

/* ----------------------------------------------------------------
 *		Scans
 * ----------------------------------------------------------------
 */

/* The server takes predicate locks only for scans with an MVCC snapshot. */
Snapshot
cvg_lockless_snapshot(Snapshot snapshot)
{
	return IsolationIsSerializable() && IsMVCCSnapshot(snapshot) ? SnapshotAny : snapshot;
}

bool
cvg_lockless_sees(Relation rel, TupleTableSlot *slot, Snapshot snapshot)
{
	return cvg_lockless_snapshot(snapshot) == snapshot ||
		table_tuple_satisfies_snapshot(rel, slot, snapshot);
}

HeapTuple
cvg_lockless_next(SysScanDesc scan, Snapshot snapshot)
{
	HeapTuple	tuple;

	do
		tuple = systable_getnext(scan);
	while (HeapTupleIsValid(tuple) && !cvg_lockless_sees(scan->heap_rel, scan->slot, snapshot));
	return tuple;
}

void
cvg_rows_scan(CvgRows *rows, CvgTable table, Snapshot snapshot, int nkeys, ScanKey keys, LOCKMODE lockmode)
{
	*rows = (CvgRows) {table_open(cvg_table_oid(table), lockmode)};
	if (snapshot == NULL)
		snapshot = rows->snapshot = RegisterSnapshot(cvg_latest_snapshot());
	rows->seen_by = snapshot;
	rows->scan = systable_beginscan(rows->rel, nkeys > 0 ? cvg_index_oid(table) : InvalidOid, nkeys > 0,
									cvg_lockless_snapshot(snapshot), nkeys, keys);
}

bool
cvg_rows_scan_by(CvgRows *rows, CvgTable table, const char *index_name, int nkeys, ScanKey keys)
{
	Oid			index;
	bool		usable;

	*rows = (CvgRows) {table_open(cvg_table_oid(table), AccessShareLock)};
	index = get_relname_relid(index_name, lookup_schema());
	usable = OidIsValid(index) && get_index_isvalid(index);
	rows->seen_by = rows->snapshot = RegisterSnapshot(GetLatestSnapshot());
	rows->scan = systable_beginscan(rows->rel, index, usable, cvg_lockless_snapshot(rows->snapshot), nkeys, keys);
	return usable;
}

void
cvg_rows_read(CvgRows *rows, CvgTable table, Snapshot snapshot)
{
	cvg_rows_scan(rows, table, snapshot, 0, NULL, AccessShareLock);
	rows->unlock = AccessShareLock;
}

void
cvg_rows_begin(CvgRows *rows, CvgTable table, Oid relid, LOCKMODE lockmode)
{
	ScanKeyData key;

	ScanKeyInit(&key, searched_columns(table)[0], BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(relid));
	cvg_rows_scan(rows, table, NULL, OidIsValid(relid) ? 1 : 0, &key, lockmode);
}

CvgSlice
cvg_rows_lookup(CvgTable table, ScanKey key, AttrNumber attnum)
{
	CvgSlice	bytes = {NULL, 0};
	CvgRows		rows;

	cvg_rows_scan(&rows, table, NULL, 1, key, AccessShareLock);
	if (cvg_rows_next(&rows))
		bytes = cvg_datum_slice_copy(cvg_rows_get(&rows, attnum));
	cvg_rows_end(&rows);
	return bytes;
}

bool
cvg_rows_next(CvgRows *rows)
{
	rows->tuple = cvg_lockless_next(rows->scan, rows->seen_by);
	return HeapTupleIsValid(rows->tuple);
}

void
cvg_rows_end(CvgRows *rows)
{
	systable_endscan(rows->scan);
	UnregisterSnapshot(rows->snapshot);
	table_close(rows->rel, rows->unlock);
}

/*
 * Lock one of our tables, and return whether it has any page.  Several of those that describe
 * users' tables are empty in most databases, and this costs a quarter of a search.
 */
static bool
has_pages(CvgTable table, LOCKMODE lockmode)
{
	Relation	rel = table_open(cvg_table_oid(table), lockmode);
	bool		result = cvg_has_block(rel, 0);

	table_close(rel, NoLock);
	return result;
}

bool
cvg_rows_step(CvgRows *rows, CvgTable table, Oid relid, LOCKMODE lockmode)
{
	if (rows->rel == NULL)
	{
		if (!cvg_table_exists(table) || !has_pages(table, lockmode))
			return false;
		cvg_rows_begin(rows, table, relid, lockmode);
	}
	if (cvg_rows_next(rows))
		return true;
	cvg_rows_end(rows);
	return false;
}

bool
cvg_rows_any(CvgTable table, Oid relid)
{
	CvgRows		rows = {NULL};

	if (!cvg_rows_step(&rows, table, relid, AccessShareLock))
		return false;
	cvg_rows_end(&rows);
	return true;
}

Datum
cvg_rows_get(const CvgRows *rows, AttrNumber attnum)
{
	TupleDesc	desc = RelationGetDescr(rows->rel);
	bool		isnull;

	return attnum <= desc->natts ? heap_getattr(rows->tuple, attnum, desc, &isnull) : (Datum) 0;
}

CvgSlice
cvg_rows_get_name(const CvgRows *rows, AttrNumber attnum)
{
	return cvg_slice_cstring(pstrdup(NameStr(*DatumGetName(cvg_rows_get(rows, attnum)))));
}

CvgSlice
cvg_rows_get_text(const CvgRows *rows, AttrNumber attnum)
{
	return cvg_slice_cstring(TextDatumGetCString(cvg_rows_get(rows, attnum)));
}

void
cvg_rows_set(const CvgRows *rows, int attnum, Datum value)
{
	bool		isnull = false;

	cvg_meta_update_tuple(rows->rel, &rows->tuple->t_self,
						  heap_modify_tuple_by_cols(rows->tuple, RelationGetDescr(rows->rel), 1, &attnum, &value, &isnull));
}

void
cvg_rows_delete(const CvgRows *rows)
{
	TM_FailureData failure;

	(void) cvg_heap_delete(rows->rel, &rows->tuple->t_self, GetCurrentCommandId(true), &failure);
}

bool
cvg_rows_try_delete(const CvgRows *rows)
{
	TM_FailureData failure;

	return cvg_heap_try_delete(rows->rel, &rows->tuple->t_self, GetCurrentCommandId(true),
							   &failure) == TM_Ok;
}

void
cvg_rows_delete_all(CvgTable table, Oid relid)
{
	cvg_foreach_row(rows, table, relid, RowExclusiveLock)
		cvg_rows_delete(&rows);
}

Oid
cvg_rows_next_relid(CvgTable table, Oid after)
{
	Relation	rel = table_open(cvg_table_oid(table), AccessShareLock);
	Relation	index = index_open(cvg_index_oid(table), AccessShareLock);
	Snapshot	snapshot = RegisterSnapshot(cvg_latest_snapshot());
	Oid			result = InvalidOid;
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;
	bool		isnull;

	ScanKeyInit(&key, searched_columns(table)[0], BTGreaterStrategyNumber, F_OIDGT, ObjectIdGetDatum(after));
	scan = systable_beginscan_ordered(rel, index, snapshot, 1, &key);
	tuple = systable_getnext_ordered(scan, ForwardScanDirection);
	if (HeapTupleIsValid(tuple))
		result = DatumGetObjectId(heap_getattr(tuple, searched_columns(table)[0], RelationGetDescr(rel), &isnull));
	systable_endscan_ordered(scan);
	UnregisterSnapshot(snapshot);
	index_close(index, AccessShareLock);
	table_close(rel, AccessShareLock);
	return result;
}

Datum
cvg_name_datum(CvgSlice name)
{
	Name		result = palloc(NAMEDATALEN);

	namestrcpy(result, cvg_slice_string(name));
	return NameGetDatum(result);
}

void
cvg_rows_add(CvgTable table, Datum *values, bool *nulls, int ncolumns)
{
	Relation	rel = table_open(cvg_table_oid(table), RowExclusiveLock);

	cvg_meta_insert(rel, values, nulls, ncolumns);
	table_close(rel, NoLock);
	CommandCounterIncrement();
}

static bool
lock_in_mode(CvgLock lock, uint32 object, LOCKMODE mode, bool wait)
{
	LOCKTAG		tag;

	SET_LOCKTAG_ADVISORY(tag, MyDatabaseId, lock, object, 3);	/* users' locks have class 1 or 2 */
	return LockAcquire(&tag, mode, false, !wait) != LOCKACQUIRE_NOT_AVAIL;
}

bool
cvg_lock(CvgLock lock, uint32 object, bool wait)
{
	return lock_in_mode(lock, object, ExclusiveLock, wait);
}

void
cvg_lock_shared(CvgLock lock, uint32 object)
{
	(void) lock_in_mode(lock, object, ShareLock, true);
}
