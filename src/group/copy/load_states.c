/*-------------------------------------------------------------------------
 *
 * load_states.c
 *	  The row states of a table that a first copy fills in bulk (load_rows.c).
 *
 * A row state records which writes a row contains.  A table without a column for it stores the
 * states in *packs*: rows of converge.state_packs, each of which has up to 256 states for a range
 * of key hashes (core/row/state_pack.h).  The packs of one *layer* do not overlap.  Packs are
 * sorted by the hash of the key, and rows arrive in the order of the peer's table, some thousands
 * to a transaction.  While the hashes of each transaction lie above those of all earlier ones, as
 * with a serial key, its states are packed at once.
 *
 * With any other key, each transaction would cover the whole range of hashes, and merging it into
 * the earlier packs would rewrite all of them.  So from the first transaction that overlaps, states
 * go to converge.resync_spool instead.  When the table has all its rows, they are sorted and packed
 * in one go, just as its indexes are built.  Nobody looks for a state until then.
 *
 * A message in the spool is a series of packs (core/row/state_pack.h):
 *
 *   (u64 first hash | u64 last hash | slice pack)*
 *
 * This is safe in a crash: spooled states commit with their rows, and are deleted by the
 * transaction that packs them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_operator.h"
#include "catalog/pg_type.h"
#include "group/copy/load_states.h"
#include "node/backend/varlena.h"
#include "node/catalog/resyncs.h"
#include "node/sql/sql.h"
#include "storage/lmgr.h"
#include "storage/state/state_packs.h"
#include "storage/state/states.h"
#include "storage/table/relrow.h"
#include "utils/lsyscache.h"
#include "utils/tuplesort.h"

/* Sorted rows that are packed together. */
#define PACKED_AT_ONCE	(16 * CVG_STATE_PACK_ROWS)

/* The columns of a row in the sort. */
enum
{
	SORTED_HASH,
	SORTED_KEY_LEN,
	SORTED_BYTES,
	SORTED_COLUMNS
};

/* The sort of all spooled states of a relation. */
typedef struct StateSort
{
	Oid			relid;
	Tuplesortstate *sort;
	TupleTableSlot *slot;
	MemoryContext mcxt;			/* for some rows at a time */
	int64		lowest;			/* of the hashes so far */
} StateSort;

/* ----------------------------------------------------------------
 *		The states of one transaction
 * ----------------------------------------------------------------
 */

/*
 * Collect the state of a row that is being loaded.  A state that no pack can hold is stored at
 * once.
 */
void
cvg_loaded_states_add(CvgLoadedStates *states, TupleTableSlot *slot, CvgSlice state)
{
	MemoryContext old;
	CvgKey		key;
	int64		keyhash;
	uint8	   *bytes;

	cvg_key_of_row(states->rel, slot, cvg_slice(NULL, 0), &key);
	if (state.len == 0 || key.bytes.len + state.len > CVG_MAX_PACKED_BYTES)
	{
		cvg_states_write_rows(states->rel, &slot, &state, 1);
		return;
	}
	keyhash = cvg_key_hash(states->rel, &key);
	old = MemoryContextSwitchTo(states->mcxt);
	bytes = memcpy(palloc(key.bytes.len + state.len), key.bytes.data, key.bytes.len);
	memcpy(bytes + key.bytes.len, state.data, state.len);
	*CVG_PUSH(states->rows, states->n, states->max) =
		(CvgPackRow) {keyhash, bytes, key.bytes.len, state.len};
	MemoryContextSwitchTo(old);
	pfree(unconstify(uint8 *, key.bytes.data));
}

/* Compare two CvgPackRows by their hashes, for qsort(). */
static int
compare_hashes(const void *a, const void *b)
{
	return CVG_SIGN_OF(((const CvgPackRow *) a)->keyhash, ((const CvgPackRow *) b)->keyhash);
}

/* Does a relation have a pack that ends at or after this hash? */
static bool
has_packs_from(Oid relid, int64 keyhash)
{
	CvgPackCursor *c = cvg_pack_cursor_open(relid, NULL, AccessShareLock);
	CvgLayerEnds layers;
	bool		found = false;

	cvg_pack_cursor_layers(c, &layers);
	cvg_pack_cursor_close(c);
	for (int layer = 0; layer < CVG_STATE_LAYERS; layer++)
		found |= cvg_layer_may_have(&layers, layer, keyhash);
	return found;
}

/* Add rows, which are sorted by hash, to the spool as one message. */
static void
spool_rows(Oid relid, const CvgPackRow *rows, int n)
{
	CvgBuf		message = cvg_new_buf();
	CvgBuf		pack = cvg_new_buf();

	Assert(n > 0);
	for (int count; n > 0; rows += count, n -= count)
	{
		cvg_buf_reset(&pack);
		count = cvg_state_pack_write(rows, n, &pack);
		cvg_put_u64(&message, (uint64) rows[0].keyhash);
		cvg_put_u64(&message, (uint64) rows[count - 1].keyhash);
		cvg_put_slice(&message, cvg_buf_slice(&pack));
	}
	cvg_spool_add_states(relid, cvg_buf_slice(&message));
}

/* Store the collected states, in packs or in the spool.  Call before the commit. */
void
cvg_loaded_states_store(CvgLoadedStates *states)
{
	Oid			relid = states->rel->relid;

	if (states->n == 0)
		return;
	qsort(states->rows, states->n, sizeof(CvgPackRow), compare_hashes);
	if (has_packs_from(relid, states->rows[0].keyhash) || cvg_spool_has_states(relid) ||
		!cvg_state_packs_add(relid, states->rows, states->n))
		spool_rows(relid, states->rows, states->n);
	states->n = 0;
}

/* ----------------------------------------------------------------
 *		Packing what was spooled
 * ----------------------------------------------------------------
 */

/*
 * Begin an empty sort of states by hash.  It uses maintenance_work_mem, and then temporary files.
 */
static StateSort
begin_sort(Oid relid)
{
	TupleDesc	desc = CreateTemplateTupleDesc(SORTED_COLUMNS);
	StateSort	s = {relid,.lowest = PG_INT64_MAX};

	TupleDescInitEntry(desc, SORTED_HASH + 1, "hash", INT8OID, -1, 0);
	TupleDescInitEntry(desc, SORTED_KEY_LEN + 1, "key_len", INT4OID, -1, 0);
	TupleDescInitEntry(desc, SORTED_BYTES + 1, "bytes", BYTEAOID, -1, 0);
	s.slot = MakeSingleTupleTableSlot(desc, &TTSOpsMinimalTuple);
	s.sort = tuplesort_begin_heap(desc, 1, (AttrNumber[]) {SORTED_HASH + 1},
								  (Oid[]) {Int8LessOperator}, (Oid[]) {InvalidOid},
								  (bool[]) {false}, maintenance_work_mem, NULL, TUPLESORT_NONE);
	s.mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge states to pack",
								   ALLOCSET_DEFAULT_SIZES);
	return s;
}

/* Add all rows of a pack to the sort. */
static void
sort_pack(StateSort *s, const CvgStatePack *pack)
{
	CHECK_FOR_INTERRUPTS();
	s->lowest = Min(s->lowest, pack->first);
	for (int i = 0; i < pack->n; i++)
	{
		CvgPackRow	row = cvg_state_pack_row(pack, i);

		ExecClearTuple(s->slot);
		memset(s->slot->tts_isnull, false, SORTED_COLUMNS * sizeof(bool));
		s->slot->tts_values[SORTED_HASH] = Int64GetDatum(row.keyhash);
		s->slot->tts_values[SORTED_KEY_LEN] = Int32GetDatum(row.key_len);
		s->slot->tts_values[SORTED_BYTES] =
			cvg_varlena_copy(cvg_slice(row.bytes, row.key_len + row.state_len));
		tuplesort_puttupleslot(s->sort, ExecStoreVirtualTuple(s->slot));
	}
}

/* Add the states in a message of the spool to the sort. */
static void
sort_message(StateSort *s, CvgSlice message)
{
	CvgReader	r = cvg_reader(message);

	while (!cvg_reader_at_end(&r))
	{
		int64		first = (int64) cvg_get_u64(&r);
		int64		last = (int64) cvg_get_u64(&r);
		CvgSlice	bytes = cvg_get_slice(&r, message.len);
		CvgStatePack pack;

		if (!cvg_reader_ok(&r) || cvg_state_pack_open(bytes, first, last, &pack) != CVG_OK)
			ereport(ERROR,
					(errcode(ERRCODE_DATA_CORRUPTED),
					 errmsg("row states of table \"%s\" in \"converge.resync_spool\" are damaged",
							get_rel_name(s->relid))));
		sort_pack(s, &pack);
	}
}

/* Move the spooled states into the sort, and the packs of the lowest layer that they overlap. */
static void
fill_sort(StateSort *s, CvgPackCursor *packs)
{
	MemoryContext old = MemoryContextSwitchTo(s->mcxt);
	CvgSlice	message;
	CvgPackHead head;
	CvgStatePack pack;

	for (int64 number = 0; cvg_spool_next_states(s->relid, &number, &message);)
	{
		sort_message(s, message);
		MemoryContextReset(s->mcxt);
	}
	MemoryContextSwitchTo(old);
	cvg_spool_delete_states(s->relid);
	cvg_pack_cursor_seek(packs, 0, s->lowest);
	while (cvg_pack_cursor_next(packs, &head))
	{
		MemoryContextSwitchTo(s->mcxt);
		(void) cvg_pack_cursor_read(packs, &head, &pack);
		sort_pack(s, &pack);
		MemoryContextSwitchTo(old);
		MemoryContextReset(s->mcxt);
		cvg_pack_cursor_delete(packs, &head);
	}
}

/* Write the sorted states into the lowest layer.  Rows with the same hash stay together. */
static void
write_sorted(StateSort *s, CvgPackCursor *packs)
{
	MemoryContext old = MemoryContextSwitchTo(s->mcxt);
	CvgPackRow *rows = NULL;
	int			n = 0;
	int			max = 0;

	while (tuplesort_gettupleslot(s->sort, true, false, s->slot, NULL))
	{
		const Datum *values = s->slot->tts_values;
		CvgSlice	bytes;

		slot_getallattrs(s->slot);
		if (n >= PACKED_AT_ONCE && rows[n - 1].keyhash != DatumGetInt64(values[SORTED_HASH]))
		{
			CHECK_FOR_INTERRUPTS();
			cvg_pack_cursor_insert(packs, 0, rows, n);
			MemoryContextReset(s->mcxt);
			rows = NULL;
			n = max = 0;
		}
		bytes = cvg_datum_slice_copy(values[SORTED_BYTES]);
		*CVG_PUSH(rows, n, max) =
			(CvgPackRow) {DatumGetInt64(values[SORTED_HASH]), bytes.data,
						  DatumGetInt32(values[SORTED_KEY_LEN]),
						  bytes.len - DatumGetInt32(values[SORTED_KEY_LEN])};
	}
	cvg_pack_cursor_insert(packs, 0, rows, n);
	MemoryContextSwitchTo(old);
}

/* Pack the spooled states of a relation that has all its rows.  Returns false if it has none. */
bool
cvg_loaded_states_pack(Oid relid)
{
	CvgPackCursor *packs;
	StateSort	s;
	int			nest = 0;

	Assert(IsTransactionState());
	if (!cvg_spool_has_states(relid))
		return false;

	/* this keeps out all other writers of its packs, including storage/state/state_packer.c */
	LockRelationOid(relid, ShareLock);
	cvg_lift_temp_file_limit(&nest);
	packs = cvg_pack_cursor_open(relid, NULL, RowExclusiveLock);
	s = begin_sort(relid);
	fill_sort(&s, packs);
	tuplesort_performsort(s.sort);
	write_sorted(&s, packs);
	ExecDropSingleTupleTableSlot(s.slot);
	tuplesort_end(s.sort);
	MemoryContextDelete(s.mcxt);
	cvg_pack_cursor_close(packs);
	cvg_codec_leave(nest);
	CommandCounterIncrement();
	return true;
}

/* Truncate the spool if it is empty now, to free the space that the states took. */
void
cvg_loaded_states_release(void)
{
	Oid			spool = cvg_spool_lock_if_empty();

	Assert(IsTransactionState());
	if (OidIsValid(spool))
		cvg_truncate(spool);
}
