/*-------------------------------------------------------------------------
 *
 * storage.c
 *	  Storing and finding deleted and quarantined rows, which are not in their own table.
 *
 * storage.h describes the exported functions.  A shelf has no unique index, and writers of a key
 * never update its row, but delete it and insert another.  What keeps one row per key is the order
 * in which writers of a key act:
 *
 *	  a local insert puts its row into the key index, then looks for a
 *	  tombstone;
 *	  apply, when it shelves a key of which it holds no live row, puts the
 *	  shelf row in, then looks for a live row.
 *
 * So of two such writers at least one sees the other, provided that a look
 * also sees what is not committed yet.  A search without a snapshot is such a
 * look: it scans with a dirty snapshot and waits for the transaction that is
 * inserting or deleting the row of its key, so its answer is about finished
 * transactions and our own.  A dirty index scan can miss a row that is
 * replaced while it runs; it then has seen at least the index entry of the
 * old version, and in that case a fresh MVCC snapshot decides.
 *
 * Two writers may wait for each other (row here, shelf there): the deadlock
 * detector ends one of them, and apply retries.
 *
 * The tombstone of a live row is not looked for by others before the transaction that deletes
 * the row has ended, for they wait for the row.  So it waits in memory
 * (storage/state/waiting_rows.c), and is written before the commit, or when this process is to
 * change all tombstones of a table.  Many are written as packs (packs.c).  A search looks there
 * first and prefers a single tombstone, so it cannot miss one that replaces a packed one meanwhile.
 *
 * A row that was found is known by its tid, which VACUUM FULL and CLUSTER change.  So whoever is
 * given a tid keeps the lock on the shelf until the end of the transaction.
 *
 * Scans go through cvg_lockless_snapshot() to avoid predicate locks, which would make serializable
 * transactions fail over unrelated keys.
 *
 * Crash: shelf rows are ordinary rows of the transaction that moves the row.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/heapam.h"
#include "access/htup_details.h"
#include "access/stratnum.h"
#include "access/table.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "executor/tuptable.h"
#include "node/backend/varlena.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/meta.h"
#include "node/sql/sql.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/tombstone/storage.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/* Columns of both, then those of the quarantine. */
enum
{
	SHELF_RELID = 1,
	SHELF_KEYHASH,
	SHELF_KEY,
	SHELF_STATE,
	SHELF_IMAGE,
	SHELF_REASON,
	SHELF_DETAIL,
	SHELF_SINCE
};

static const CvgTable tables[] = {
	[CVG_TOMBSTONES] = CVG_T_TOMBSTONES,
	[CVG_QUARANTINE] = CVG_T_QUARANTINE
};

/* Open and lock a shelf's table. */
static Relation
open_shelf(CvgShelf shelf, LOCKMODE lockmode)
{
	return table_open(cvg_table_oid(tables[shelf]), lockmode);
}

/* ----------------------------------------------------------------
 *		Tombstones that wait, and packed ones
 * ----------------------------------------------------------------
 */

/*
 * Waiting and packed tombstones have no row, so their tids are made up, with offsets that no page
 * has.  The block number is the index in the buffer, or the number of the pack.
 */
#define WAITING_OFFSET		(SpecTokenOffsetNumber - 2)
#define PACKED_OFFSET		(WAITING_OFFSET - CVG_PACK_ROWS)

/*
 * Fewer tombstones than this are written singly, unless they follow a pack, because a table has
 * room for only a few packs in each range of hashes.
 */
#define WORTH_PACKING		1000

/* Limits of one bulk insert of single tombstones. */
#define WRITTEN_AT_ONCE		500
#define WRITTEN_BYTES		(1024 * 1024)

/* A single tombstone takes as long to read as so many packed ones. */
#define SINGLE_COSTS		4

static CvgKeyedRowFn tell_written;
static CvgWaiting waiting;

/* Copy a waiting or packed tombstone to *out, with a tid made of "number" and "offset". */
static void
get_buried(const CvgKeyedRow *row, BlockNumber number, OffsetNumber offset, CvgShelved *out)
{
	Size		len = cvg_keyed_size(row);
	CvgKeyedRow	copy = *row;

	copy.bytes = memcpy(palloc(len), row->bytes, len);
	*out = (CvgShelved) {.key = cvg_keyed_key(&copy),
						.state = cvg_keyed_state(&copy),
						.image = cvg_keyed_image(&copy)};
	ItemPointerSet(&out->tid, number, offset);
}

/* Copy a packed tombstone to *out. */
static void
get_packed(const CvgPacked *packed, CvgShelved *out)
{
	get_buried(packed->row, packed->pack, PACKED_OFFSET + packed->index, out);
}

bool
cvg_tombstone_waits(ItemPointer tid)
{
	return ItemPointerGetOffsetNumberNoCheck(tid) == WAITING_OFFSET;
}

bool
cvg_tombstone_put_off(Oid relid, int64 keyhash, CvgSlice key, CvgSlice state, CvgSlice image)
{
	return cvg_waiting_add(&waiting, relid, keyhash, key, state, image);
}

bool
cvg_tombstones_in_order(int n)
{
	return cvg_waiting_in_order(&waiting, n);
}

bool
cvg_tombstone_is_row(ItemPointer tid)
{
	return ItemPointerGetOffsetNumberNoCheck(tid) < PACKED_OFFSET;
}

bool
cvg_tombstone_at_hand(const CvgShelfKey *key, CvgShelved *out, bool *certain)
{
	int			i = cvg_waiting_find(&waiting, key->relid, key->keyhash, key->matches, key->arg);
	CvgPacked	packed;

	*certain = true;
	if (i >= 0)
		get_buried(cvg_waiting_get(&waiting, i), i, WAITING_OFFSET, out);
	else if (cvg_packed_at_hand(key, &packed, certain))
		get_packed(&packed, out);
	else
		return false;
	return true;
}

/* Build a tuple for converge.tombstones. */
static HeapTuple
form_row(Relation rel, const CvgKeyedRow *row)
{
	Datum		values[SHELF_IMAGE];
	bool		nulls[SHELF_IMAGE] = {0};

	values[SHELF_RELID - 1] = ObjectIdGetDatum(row->relid);
	values[SHELF_KEYHASH - 1] = Int64GetDatum(row->keyhash);
	values[SHELF_KEY - 1] = cvg_varlena_copy(cvg_keyed_key(row));
	values[SHELF_STATE - 1] = cvg_varlena_copy(cvg_keyed_state(row));
	values[SHELF_IMAGE - 1] = cvg_varlena_copy(cvg_keyed_image(row));
	return cvg_meta_form_tuple(rel, values, nulls, SHELF_IMAGE);
}

/*
 * Write the first of these sorted tombstones, and return how many.  With "packing", it stops after
 * one pack; those before it that could not be packed are written singly.
 */
static int
write_some(Relation rel, CvgKeyedRow **rows, int n, bool packing)
{
	HeapTuple	tuples[WRITTEN_AT_ONCE];
	bool		packed = false;
	Size		bytes = 0;
	int			singles = 0;
	int			done = 0;

	while (!packed && done < Min(n, WRITTEN_AT_ONCE - CVG_PACK_ROWS) && bytes < WRITTEN_BYTES)
	{
		done += packing ? cvg_pack_write(rows + done, n - done, &packed) : 1;
		while (!packed && singles < done)
			bytes += cvg_keyed_size(rows[singles++]);
	}
	for (int i = 0; i < singles; i++)
		tuples[i] = form_row(rel, rows[i]);
	if (singles > 0)
		cvg_meta_insert_tuples(rel, tuples, singles);
	for (int i = 0; i < done; i++)
		(void) tell_written(rows[i], NULL);
	return done;
}

void
cvg_tombstones_write(void)
{
	int			n;
	CvgKeyedRow **rows = cvg_waiting_all(&waiting, &n);
	MemoryContext context;
	MemoryContext old;
	Relation	rel;

	if (n == 0)
	{
		cvg_waiting_written(&waiting);
		return;
	}
	cvg_packs_distrust_copies();
	rel = open_shelf(CVG_TOMBSTONES, RowExclusiveLock);
	context = AllocSetContextCreate(CurrentMemoryContext, "pg_converge written tombstones",
									ALLOCSET_DEFAULT_SIZES);
	old = MemoryContextSwitchTo(context);
	for (int i = 0; i < n;)
	{
		CHECK_FOR_INTERRUPTS();
		i += write_some(rel, rows + i, n - i,
						n >= WORTH_PACKING || cvg_packs_begun(rows[i]->relid));
		MemoryContextReset(context);
	}
	MemoryContextSwitchTo(old);
	MemoryContextDelete(context);
	table_close(rel, NoLock);
	cvg_waiting_written(&waiting);
	CommandCounterIncrement();
}

/* Write the tombstones that wait in memory, and record which packed ones were taken. */
void
cvg_shelves_before_commit(void)
{
	CVG_ASSERT_ARMED(cvg_waiting_any(&waiting));
	if (cvg_waiting_any(&waiting) && cvg_extension_exists())
		cvg_tombstones_write();
	cvg_packs_commit();
}

/* Update the waiting tombstones, and the record of taken packed ones, as a subtransaction ends. */
void
cvg_shelves_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent)
{
	cvg_waiting_subxact(&waiting, event, subid, parent);
	if (event == SUBXACT_EVENT_ABORT_SUB)
		cvg_packs_roll_back(subid);
}

void
cvg_shelves_init(CvgKeyedRowFn written)
{
	tell_written = written;
}

/* ----------------------------------------------------------------
 *		One key
 * ----------------------------------------------------------------
 */

/* A search for one key in a shelf's index. */
typedef struct ShelfProbe
{
	Relation	rel;
	Relation	index;
	TupleTableSlot *slot;
	ScanKeyData keys[2];
	const CvgShelfKey *key;
} ShelfProbe;

/* The outcome of one index scan for a key. */
typedef enum ProbeResult
{
	PROBE_NONE,					/* no index entry of this hash at all */
	PROBE_MAYBE,				/* none visible, but entries were there */
	PROBE_WAIT,					/* a transaction in progress holds the answer */
	PROBE_FOUND
} ProbeResult;

/* Does the probe's slot hold a row with the wanted key?  If so, copy it to *out. */
static bool
shelf_take(ShelfProbe *probe, CvgShelved *out)
{
	TupleTableSlot *slot = probe->slot;
	CvgSlice	key;
	bool		isnull;

	if (probe->key->others &&
		TransactionIdIsCurrentTransactionId(
			DatumGetTransactionId(slot_getsysattr(slot, MinTransactionIdAttributeNumber, &isnull))))
		return false;
	key = cvg_datum_slice_copy(slot_getattr(slot, SHELF_KEY, &isnull));
	if (!probe->key->matches(key, probe->key->arg))
		return false;
	out->tid = slot->tts_tid;
	out->key = key;
	out->state = cvg_datum_slice_copy(slot_getattr(slot, SHELF_STATE, &isnull));
	out->image = cvg_datum_slice_copy(slot_getattr(slot, SHELF_IMAGE, &isnull));
	return true;
}

/*
 * Scan the index once for the key, and copy its row to *out if there is one.  With a dirty snapshot
 * the result may be PROBE_WAIT, and *wait is then the transaction to wait for.
 */
static ProbeResult
shelf_probe(ShelfProbe *probe, Snapshot snapshot, CvgShelved *out,
			TransactionId *wait)
{
	bool		dirty = snapshot->snapshot_type == SNAPSHOT_DIRTY;
	ProbeResult result = PROBE_NONE;
	IndexScanDesc scan = cvg_index_beginscan(probe->rel, probe->index,
											 cvg_lockless_snapshot(snapshot), NULL, 2, 0);

	index_rescan(scan, probe->keys, 2, NULL, 0);
	while (result == PROBE_NONE || result == PROBE_MAYBE)
	{
		CHECK_FOR_INTERRUPTS();
		if (!scan->xs_heap_continue)
		{
			if (index_getnext_tid(scan, ForwardScanDirection) == NULL)
				break;
			result = PROBE_MAYBE;
		}
		if (!index_fetch_heap(scan, probe->slot) ||
			!cvg_lockless_sees(probe->rel, probe->slot, snapshot) || !shelf_take(probe, out))
			continue;
		result = PROBE_FOUND;
		if (dirty)
		{
			*wait = TransactionIdIsValid(snapshot->xmin) ?
				snapshot->xmin : snapshot->xmax;
			if (TransactionIdIsValid(*wait))
				result = PROBE_WAIT;
		}
	}
	ExecClearTuple(probe->slot);
	index_endscan(scan);
	return result;
}

/*
 * Find the key's row as of now, after waiting for any transaction that is inserting or deleting it.
 * Returns whether there is one.  The head of this file says why a second scan may be needed.
 */
static bool
shelf_look(ShelfProbe *probe, CvgShelved *out)
{
	for (;;)
	{
		SnapshotData dirty;
		TransactionId wait = InvalidTransactionId;
		Snapshot	fresh;
		ProbeResult result;

		InitDirtySnapshot(dirty);
		result = shelf_probe(probe, &dirty, out, &wait);
		if (result == PROBE_FOUND)
			return true;
		if (result == PROBE_NONE)
			return false;
		if (result == PROBE_WAIT)
		{
			XactLockTableWait(wait, probe->rel, &out->tid, XLTW_Lock);
			continue;
		}

		/* all commands of this transaction count as done */
		fresh = RegisterSnapshot(GetLatestSnapshot());
		fresh->curcid = InvalidCommandId;
		result = shelf_probe(probe, fresh, out, &wait);
		UnregisterSnapshot(fresh);
		return result == PROBE_FOUND;
	}
}

bool
cvg_shelf_search(CvgShelf shelf, const CvgShelfKey *key, Snapshot snapshot, CvgShelved *out)
{
	ShelfProbe	probe = {.key = key};
	TransactionId wait;
	CvgShelved	single;
	CvgPacked	packed;
	bool		is_packed = shelf == CVG_TOMBSTONES && cvg_packed_find(key, snapshot, &packed);
	bool		found;

	probe.rel = open_shelf(shelf, AccessShareLock);
	probe.index = index_open(cvg_index_oid(tables[shelf]), AccessShareLock);
	probe.slot = table_slot_create(probe.rel, NULL);
	ScanKeyInit(&probe.keys[0], 1, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(key->relid));
	ScanKeyInit(&probe.keys[1], 2, BTEqualStrategyNumber, F_INT8EQ, Int64GetDatum(key->keyhash));
	if (snapshot != NULL)
		found = shelf_probe(&probe, snapshot, &single, &wait) == PROBE_FOUND;
	else
		found = shelf_look(&probe, &single);
	if (found)
		*out = single;
	else if (is_packed)
		get_packed(&packed, out);
	ExecDropSingleTupleTableSlot(probe.slot);
	index_close(probe.index, AccessShareLock);
	table_close(probe.rel, found ? NoLock : AccessShareLock);
	return found || is_packed;
}

bool
cvg_tombstone_at(ItemPointer tid, const CvgShelfKey *key, CvgShelved *out)
{
	ShelfProbe	probe = {.key = key};
	bool		found = false;
	bool		isnull;

	if (!cvg_tombstone_is_row(tid))
	{
		/* a packed one may have been replaced although its pack is unchanged, so search again */
		return ((cvg_tombstone_at_hand(key, out, &found) && found) ||
				cvg_shelf_search(CVG_TOMBSTONES, key, NULL, out)) &&
			ItemPointerEquals(tid, &out->tid);
	}
	probe.rel = open_shelf(CVG_TOMBSTONES, AccessShareLock);
	probe.slot = table_slot_create(probe.rel, NULL);

	/* the lock is gone if the tid was found in a subtransaction that has been rolled back */
	if (cvg_has_block(probe.rel, ItemPointerGetBlockNumber(tid)) &&
		table_tuple_fetch_row_version(probe.rel, tid, SnapshotSelf, probe.slot))
		found = DatumGetObjectId(slot_getattr(probe.slot, SHELF_RELID, &isnull)) == key->relid &&
			shelf_take(&probe, out);
	ExecDropSingleTupleTableSlot(probe.slot);
	table_close(probe.rel, found ? NoLock : AccessShareLock);
	return found;
}

void
cvg_shelf_put(CvgShelf shelf, Oid relid, int64 keyhash, CvgSlice key, CvgSlice state,
			  CvgSlice image, const char *reason, const char *detail)
{
	Relation	rel = open_shelf(shelf, RowExclusiveLock);
	Datum		values[SHELF_SINCE] = {0};

	if (shelf == CVG_TOMBSTONES)
		cvg_packs_distrust_copies();
	values[SHELF_RELID - 1] = ObjectIdGetDatum(relid);
	values[SHELF_KEYHASH - 1] = Int64GetDatum(keyhash);
	values[SHELF_KEY - 1] = cvg_varlena_copy(key);
	values[SHELF_STATE - 1] = cvg_varlena_copy(state);
	values[SHELF_IMAGE - 1] = cvg_varlena_copy(image);
	if (reason != NULL)
	{
		values[SHELF_REASON - 1] = CStringGetTextDatum(reason);
		/* 0 is null */
		values[SHELF_DETAIL - 1] = detail != NULL ? CStringGetTextDatum(detail) : (Datum) 0;
		values[SHELF_SINCE - 1] = TimestampTzGetDatum(GetCurrentTimestamp());
	}
	cvg_meta_insert(rel, values, NULL, reason != NULL ? SHELF_SINCE : SHELF_IMAGE);
	table_close(rel, NoLock);
}

bool
cvg_shelf_delete(CvgShelf shelf, ItemPointer tid)
{
	Relation	rel;
	TM_FailureData tmfd;
	TM_Result	result;

	if (cvg_tombstone_waits(tid))
		return cvg_waiting_take(&waiting, ItemPointerGetBlockNumberNoCheck(tid));
	if (!cvg_tombstone_is_row(tid))
		return cvg_packed_take(ItemPointerGetBlockNumberNoCheck(tid),
							   ItemPointerGetOffsetNumberNoCheck(tid) - PACKED_OFFSET);
	rel = open_shelf(shelf, RowExclusiveLock);
	result = cvg_heap_delete(rel, tid, GetCurrentCommandId(true), &tmfd);
	table_close(rel, NoLock);
	if (result != TM_Ok && result != TM_Deleted && result != TM_Updated &&
		result != TM_SelfModified)
		elog(ERROR, "unexpected result %d of heap_delete", (int) result);
	return result == TM_Ok;
}

/* ----------------------------------------------------------------
 *		Many
 * ----------------------------------------------------------------
 */

/* Return the table of a shelf's tuple, and set *keyhash to the hash of its key. */
static Oid
get_relid_and_hash(HeapTuple tuple, TupleDesc desc, int64 *keyhash)
{
	bool		isnull;

	*keyhash = DatumGetInt64(heap_getattr(tuple, SHELF_KEYHASH, desc, &isnull));
	return DatumGetObjectId(heap_getattr(tuple, SHELF_RELID, desc, &isnull));
}

void
cvg_quarantine_set_image(const ItemPointerData *tid, CvgSlice image)
{
	(void) cvg_trusted_sql("UPDATE converge.quarantine SET image = $1 WHERE ctid = $2::tid", "ys",
						   &image, psprintf("(%u,%u)", ItemPointerGetBlockNumber(tid),
											ItemPointerGetOffsetNumber(tid)));
}

bool
cvg_quarantine_has_detail(Oid relid, const char *detail)
{
	return cvg_shelf_has(CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, NULL) &&
		cvg_trusted_sql("SELECT FROM converge.quarantine WHERE relid = $1 AND detail = $2 LIMIT 1",
						"os", relid, detail) > 0;
}

bool
cvg_quarantined_by_this_transaction(const ItemPointerData *tid)
{
	Relation	rel = table_open(cvg_table_oid(CVG_T_QUARANTINE), AccessShareLock);
	TupleTableSlot *slot = table_slot_create(rel, NULL);
	ItemPointerData at = *tid;
	bool		isnull;
	bool		ours = table_tuple_fetch_row_version(rel, &at, SnapshotAny, slot) &&
		TransactionIdIsCurrentTransactionId(
			DatumGetTransactionId(slot_getsysattr(slot, MinTransactionIdAttributeNumber, &isnull)));

	ExecDropSingleTupleTableSlot(slot);
	table_close(rel, AccessShareLock);
	return ours;
}

/* Copy a shelf's tuple to *out. */
static void
get_row(HeapTuple tuple, TupleDesc desc, CvgShelved *out)
{
	bool		isnull;

	out->tid = tuple->t_self;
	out->key = cvg_datum_slice_copy(heap_getattr(tuple, SHELF_KEY, desc, &isnull));
	out->state = cvg_datum_slice_copy(heap_getattr(tuple, SHELF_STATE, desc, &isnull));
	out->image = cvg_datum_slice_copy(heap_getattr(tuple, SHELF_IMAGE, desc, &isnull));
}

void
cvg_shelf_begin_all(CvgShelfScan *s, CvgShelf shelf, Snapshot snapshot)
{
	s->rel = open_shelf(shelf, AccessShareLock);
	s->snapshot = snapshot;
	s->scan = systable_beginscan(s->rel, InvalidOid, false, cvg_lockless_snapshot(snapshot), 0,
								 NULL);
	s->packs = shelf == CVG_TOMBSTONES ?
		cvg_packs_begin(InvalidOid, PG_INT64_MIN, PG_INT64_MAX, snapshot) :
		NULL;
	s->in_packs = s->gave_tid = false;
}

void
cvg_shelf_begin(CvgShelfScan *s, CvgShelf shelf, Oid relid, int64 first, int64 last,
				Snapshot snapshot)
{
	ScanKeyData keys[3];
	int			n = 0;

	ScanKeyInit(&keys[n++], SHELF_RELID, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(relid));
	if (first == last)
		ScanKeyInit(&keys[n++], SHELF_KEYHASH, BTEqualStrategyNumber, F_INT8EQ,
					Int64GetDatum(first));
	else
	{
		if (first != PG_INT64_MIN)
			ScanKeyInit(&keys[n++], SHELF_KEYHASH, BTGreaterEqualStrategyNumber, F_INT8GE,
						Int64GetDatum(first));
		if (last != PG_INT64_MAX)
			ScanKeyInit(&keys[n++], SHELF_KEYHASH, BTLessEqualStrategyNumber, F_INT8LE,
						Int64GetDatum(last));
	}
	s->rel = open_shelf(shelf, AccessShareLock);
	s->snapshot = snapshot;
	s->scan = systable_beginscan(s->rel, cvg_index_oid(tables[shelf]), true,
								 cvg_lockless_snapshot(snapshot), n, keys);
	s->packs = shelf == CVG_TOMBSTONES ? cvg_packs_begin(relid, first, last, snapshot) : NULL;
	s->in_packs = s->gave_tid = false;
}

bool
cvg_shelf_next(CvgShelfScan *s)
{
	s->tuple = s->in_packs ? NULL : cvg_lockless_next(s->scan, s->snapshot);
	s->in_packs = !HeapTupleIsValid(s->tuple);
	return !s->in_packs || cvg_packs_next(s->packs, &s->packed);
}

void
cvg_shelf_end(CvgShelfScan *s)
{
	cvg_packs_end(s->packs);
	systable_endscan(s->scan);
	table_close(s->rel, s->gave_tid ? NoLock : AccessShareLock);
	s->scan = NULL;
}

Oid
cvg_shelf_relid_and_hash(const CvgShelfScan *s, int64 *keyhash)
{
	if (!s->in_packs)
		return get_relid_and_hash(s->tuple, RelationGetDescr(s->rel), keyhash);
	*keyhash = s->packed.row->keyhash;
	return s->packed.row->relid;
}

void
cvg_shelf_row(CvgShelfScan *s, CvgShelved *out)
{
	s->gave_tid |= !s->in_packs;
	if (s->in_packs)
		get_packed(&s->packed, out);
	else
		get_row(s->tuple, RelationGetDescr(s->rel), out);
}

bool
cvg_shelf_has(CvgShelf shelf, Oid relid, int64 first, int64 last, Snapshot snapshot)
{
	SnapshotData dirty;
	CvgShelfScan s;
	bool		found;

	if (shelf == CVG_TOMBSTONES && cvg_waiting_has(&waiting, relid, first, last))
		return true;
	InitDirtySnapshot(dirty);
	cvg_shelf_begin(&s, shelf, relid, first, last, snapshot != NULL ? snapshot : &dirty);
	found = cvg_shelf_next(&s);
	cvg_shelf_end(&s);
	return found;
}

bool
cvg_tombstones_survey(Oid relid, int64 first, int64 most, CvgKeyedRowFn fn, void *arg)
{
	CvgShelfScan s;
	CvgKeyedRow	hashed;
	bool		complete;

	cvg_shelf_begin(&s, CVG_TOMBSTONES, relid, first, PG_INT64_MAX, SnapshotSelf);
	for (; most > 0 && HeapTupleIsValid(s.tuple = systable_getnext(s.scan)); most -= SINGLE_COSTS)
	{
		CHECK_FOR_INTERRUPTS();
		hashed.relid = cvg_shelf_relid_and_hash(&s, &hashed.keyhash);
		(void) fn(&hashed, arg);
	}
	complete = most > 0 && cvg_packs_survey(s.packs, most, fn, arg);
	cvg_shelf_end(&s);
	return complete;
}

bool
cvg_tombstones_none(void)
{
	bool		none = !cvg_waiting_any(&waiting);

	for (int packs = 0; packs <= 1 && none; packs++)
	{
		Relation	rel = cvg_tombstones_open(packs);

		none = RelationGetNumberOfBlocks(rel) == 0;
		table_close(rel, AccessShareLock);
	}
	return none;
}

bool
cvg_shelf_any(CvgShelf shelf)
{
	SnapshotData dirty;
	CvgRows		rows;
	bool		any;

	InitDirtySnapshot(dirty);
	cvg_rows_read(&rows, tables[shelf], &dirty);
	any = cvg_rows_next(&rows);
	cvg_rows_end(&rows);
	return any;
}

Oid
cvg_shelf_next_table(CvgShelf shelf, Oid after)
{
	return cvg_rows_next_relid(tables[shelf], after);
}

/*
 * Turn the packed tombstones of a table into single ones.  The caller's lock keeps its writers out.
 */
static void
unpack(Oid relid)
{
	CvgPackScan *scan = cvg_packs_begin(relid, PG_INT64_MIN, PG_INT64_MAX, NULL);
	MemoryContext context = AllocSetContextCreate(CurrentMemoryContext,
												  "pg_converge unpacked tombstone",
												  ALLOCSET_DEFAULT_SIZES);
	Relation	rel = open_shelf(CVG_TOMBSTONES, RowExclusiveLock);
	CvgPacked	packed;

	while (cvg_packs_next(scan, &packed))
	{
		MemoryContext old = MemoryContextSwitchTo(context);

		cvg_meta_insert_tuple(rel, form_row(rel, packed.row));
		(void) tell_written(packed.row, NULL);
		MemoryContextSwitchTo(old);
		MemoryContextReset(context);
	}
	table_close(rel, NoLock);
	MemoryContextDelete(context);
	cvg_packs_end(scan);
	cvg_packs_delete(relid);
	CommandCounterIncrement();
}

void
cvg_shelf_change_rows(CvgShelf shelf, Oid rootid, CvgShelvedFn fn, void *arg)
{
	int			columns[] = {SHELF_KEYHASH, SHELF_KEY, SHELF_IMAGE};
	bool		nulls[lengthof(columns)] = {false};
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge changed row",
											   ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = CurrentMemoryContext;
	CvgRows		rows;

	cvg_tombstones_write();
	if (shelf == CVG_TOMBSTONES)
		unpack(rootid);
	cvg_rows_begin(&rows, tables[shelf], rootid, RowExclusiveLock);
	for (; cvg_rows_next(&rows); MemoryContextSwitchTo(old))
	{
		TupleDesc	desc = RelationGetDescr(rows.rel);
		CvgShelved	row;
		CvgKeyedRow	hashed;
		HeapTuple	changed;
		bool		indexed;

		CHECK_FOR_INTERRUPTS();
		MemoryContextReset(mcxt);
		MemoryContextSwitchTo(mcxt);
		get_row(rows.tuple, desc, &row);
		hashed.relid = get_relid_and_hash(rows.tuple, desc, &hashed.keyhash);
		if (!fn(&row, &hashed.keyhash, arg))
			continue;
		changed = heap_modify_tuple_by_cols(rows.tuple, desc, lengthof(columns), columns,
											(Datum[]) {Int64GetDatum(hashed.keyhash),
													   cvg_varlena_copy(row.key),
													   cvg_varlena_copy(row.image)}, nulls);

		/* the manager may have forgotten a tombstone meanwhile */
		(void) cvg_meta_try_update(rows.rel, &row.tid, changed, &indexed);

		/* the row may have moved to a page that a running build of the filter will not read */
		if (shelf == CVG_TOMBSTONES)
			(void) tell_written(&hashed, NULL);
	}
	cvg_rows_end(&rows);
	MemoryContextDelete(mcxt);
	CommandCounterIncrement();
}

void
cvg_shelves_forget(Oid relid)
{
	cvg_tombstones_write();
	cvg_packs_delete(relid);
	cvg_rows_delete_all(CVG_T_TOMBSTONES, relid);
	cvg_rows_delete_all(CVG_T_QUARANTINE, relid);
}

/* ----------------------------------------------------------------
 *		By page
 * ----------------------------------------------------------------
 */

Relation
cvg_tombstones_open(bool packs)
{
	return packs ? cvg_packs_open() : open_shelf(CVG_TOMBSTONES, AccessShareLock);
}

/* The callback of cvg_tombstones_read_block(), and which of the two tables is being read. */
typedef struct BlockReader
{
	bool		packs;
	CvgKeyedRowFn fn;
	void	   *arg;
} BlockReader;

/* Pass the tombstone in a tuple, or all in a pack, to a BlockReader.  Never stops the scan. */
static bool
read_buried(HeapTuple tuple, TupleDesc desc, void *arg)
{
	const BlockReader *reader = arg;
	CvgKeyedRow	hashed;

	if (reader->packs)
		cvg_pack_read(tuple, desc, reader->fn, reader->arg);
	else
	{
		hashed.relid = get_relid_and_hash(tuple, desc, &hashed.keyhash);
		(void) reader->fn(&hashed, reader->arg);
	}
	return true;
}

void
cvg_tombstones_read_block(Relation rel, BlockNumber block, BufferAccessStrategy strategy,
						  CvgKeyedRowFn fn, void *arg)
{
	BlockReader reader = {RelationGetRelid(rel) != cvg_table_oid(CVG_T_TOMBSTONES), fn, arg};
	SnapshotData dirty;

	InitDirtySnapshot(dirty);
	cvg_meta_read_block(rel, block, strategy, &dirty, read_buried, &reader);
}

/* ----------------------------------------------------------------
 *		With SPI
 * ----------------------------------------------------------------
 */

CvgTombstone *
cvg_tombstones_after(Oid relid, int64 keyhash, int max, uint64 *n)
{
	CvgTombstone *tombstones;

	*n = cvg_sql("SELECT ctid, relid, keyhash, state FROM converge.tombstones "
				 "WHERE (relid, keyhash) > ($1, $2) ORDER BY relid, keyhash LIMIT $3",
				 "oli", relid, keyhash, max);
	tombstones = palloc(sizeof(CvgTombstone) * (*n + 1));
	for (uint64 i = 0; i < *n; i++)
	{
		Datum		values[4];
		bool		nulls[4];

		heap_deform_tuple(SPI_tuptable->vals[i], SPI_tuptable->tupdesc, values, nulls);
		tombstones[i].tid = *(ItemPointer) DatumGetPointer(values[0]);
		tombstones[i].relid = DatumGetObjectId(values[1]);
		tombstones[i].keyhash = DatumGetInt64(values[2]);
		tombstones[i].state = cvg_datum_slice_copy(values[3]);
	}
	return tombstones;
}

List *
cvg_shelves_tables(void)
{
	return list_make2_oid(cvg_table_oid(CVG_T_TOMBSTONES), cvg_table_oid(CVG_T_QUARANTINE));
}

void
cvg_shelves_truncate(void)
{
	(void) cvg_sql("TRUNCATE converge.tombstones, converge.quarantine", "");
	cvg_packs_delete(InvalidOid);
	cvg_change_quarantine_clear();
}

char *
cvg_quarantine_shown(Oid relid)
{
	(void) cvg_sql("SELECT coalesce(jsonb_agg(converge.show_row(relid, image)), '[]')::text"
				   " FROM converge.quarantine WHERE relid = $1", "o", relid);
	return cvg_sql_text(0, 1);
}

bool
cvg_quarantine_shows_key(Oid relid, const char *key)
{
	return cvg_trusted_sql("SELECT FROM converge.quarantine q WHERE q.relid = $1 "
						   "AND converge.show_key(q.relid, q.key) @> $2::pg_catalog.jsonb",
						   "os", relid, key) > 0;
}
