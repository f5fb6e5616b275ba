/*-------------------------------------------------------------------------
 *
 * state_packs.c
 *	  Access to converge.state_packs, which stores row states many to a row.
 *
 * A pack (core/row/state_pack.h) has the states of a relation's keys in some range of hashes.  A
 * pack is never updated, so transactions that write different rows cannot block each other on it.
 * They store a new state where searches look first: in converge.states, or in a pack of a higher
 * layer.
 *
 * Layers.  The ranges of the packs in one layer do not overlap, so a hash can only be in the first
 * pack of each layer that ends at or after it.  The highest layer that has a key has its newest
 * state.  A writer puts its packs above all packs that overlap them, committed or not.  It has its
 * rows locked, so their earlier states are in those packs.  A short lock keeps two writers from
 * choosing the same layer for overlapping ranges.  The packer merges all layers into the lowest one
 * (state_packer.c).
 *
 * The search for a key is in state_pack_search.c.
 *
 * Crash.  Packs are ordinary rows of the transaction that writes them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/itup.h"
#include "access/table.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/sql/sql.h"
#include "storage/state/rowhints.h"
#include "storage/state/state_packs.h"
#include "storage/state/state_watch.h"
#include "utils/fmgroids.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

enum
{
	PACK_RELID = 1,
	PACK_LAYER,
	PACK_LAST,
	PACK_FIRST,
	PACK_COUNT,
	PACK_BODY
};

/*
 * The packer will have to rewrite each pack that lies below new ones.  With fewer new states than
 * this for each such pack, single states cost less.
 */
#define ROWS_PER_PACK_BELOW		8

struct CvgPackCursor
{
	Oid			relid;
	Relation	rel;
	LOCKMODE	lockmode;
	IndexScanDesc scan;
	TupleTableSlot *slot;
	Datum		body;			/* of the pack that was just found */
	SnapshotData dirty;			/* used if there is no snapshot; else its xmin stays invalid */
	bool		others;			/* skip the packs of this transaction */
	int			layer;
	int64		until;			/* the index scan ends at this hash; cvg_pack_cursor_next()
								 * continues beyond it */
};

/* How often this process has inserted or deleted packs. */
static uint64 own_changes = 0;

Oid
cvg_state_packs_table(void)
{
	return cvg_table_oid(CVG_T_STATE_PACKS);
}

Oid
cvg_state_packs_index(void)
{
	return cvg_index_oid(CVG_T_STATE_PACKS);
}

/* ----------------------------------------------------------------
 *		Cursors
 * ----------------------------------------------------------------
 */

CvgPackCursor *
cvg_pack_cursor_open(Oid relid, Snapshot snapshot, LOCKMODE lockmode)
{
	CvgPackCursor *c = palloc0(sizeof(CvgPackCursor));
	Relation	index;

	c->relid = relid;
	c->lockmode = lockmode;
	c->rel = table_open(cvg_state_packs_table(), lockmode);
	index = index_open(cvg_state_packs_index(), lockmode);
	InitDirtySnapshot(c->dirty);
	c->scan = cvg_index_beginscan(c->rel, index, snapshot != NULL ? snapshot : &c->dirty, NULL, 4,
								  0);
	c->slot = table_slot_create(c->rel, NULL);
	return c;
}

void
cvg_pack_cursor_close(CvgPackCursor *c)
{
	Relation	index = c->scan->indexRelation;
	LOCKMODE	unlock = c->lockmode == AccessShareLock ? AccessShareLock : NoLock;

	ExecDropSingleTupleTableSlot(c->slot);
	index_endscan(c->scan);
	index_close(index, unlock);
	table_close(c->rel, unlock);
	pfree(c);
}

/* Restart the index scan for the packs of a layer whose last hash is between "from" and "until". */
static void
scan_index(CvgPackCursor *c, int layer, int64 from, int64 until)
{
	ScanKeyData keys[4];

	ScanKeyInit(&keys[0], PACK_RELID, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(c->relid));
	ScanKeyInit(&keys[1], PACK_LAYER, BTEqualStrategyNumber, F_INT2EQ, Int16GetDatum(layer));
	ScanKeyInit(&keys[2], PACK_LAST, BTGreaterEqualStrategyNumber, F_INT8GE, Int64GetDatum(from));
	ScanKeyInit(&keys[3], PACK_LAST, BTLessEqualStrategyNumber, F_INT8LE, Int64GetDatum(until));
	index_rescan(c->scan, keys, lengthof(keys), NULL, 0);
	c->layer = layer;
	c->until = until;
}

/*
 * Position a cursor like cvg_pack_cursor_seek(), for a caller that wants only the first pack.
 * "width" is that of a usual pack's range, or 0.  An index scan copies all that matches of a page
 * before it returns anything, so it first goes only as far as two packs are likely to reach.
 */
void
cvg_pack_cursor_seek_near(CvgPackCursor *c, int layer, int64 keyhash, uint64 width)
{
	uint64		room = (uint64) PG_INT64_MAX - (uint64) keyhash;

	scan_index(c, layer, keyhash,
			   width > 0 && width < room / 2 ? (int64) (keyhash + 2 * width) : PG_INT64_MAX);
}

void
cvg_pack_cursor_seek(CvgPackCursor *c, int layer, int64 keyhash)
{
	scan_index(c, layer, keyhash, PG_INT64_MAX);
}

/* Have a cursor leave out the packs that this transaction has written. */
void
cvg_pack_cursor_skip_own(CvgPackCursor *c)
{
	c->others = true;
}

/* Describe a row of converge.state_packs in *head, except for its writer, and return its body. */
static Datum
read_head(HeapTuple tuple, TupleDesc desc, CvgPackHead *head)
{
	bool		isnull;
	Datum		body = heap_getattr(tuple, PACK_BODY, desc, &isnull);

	head->tid = tuple->t_self;
	head->layer = DatumGetInt16(heap_getattr(tuple, PACK_LAYER, desc, &isnull));
	head->first = DatumGetInt64(heap_getattr(tuple, PACK_FIRST, desc, &isnull));
	head->last = DatumGetInt64(heap_getattr(tuple, PACK_LAST, desc, &isnull));
	head->nrows = DatumGetInt32(heap_getattr(tuple, PACK_COUNT, desc, &isnull));
	head->size = VARSIZE_ANY(DatumGetPointer(body));
	head->writer = InvalidTransactionId;
	head->ours = TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(tuple->t_data));
	head->command = head->ours ? HeapTupleHeaderGetCmin(tuple->t_data) : InvalidCommandId;
	return body;
}

/* Go to the next pack of the index scan, and describe it in *head.  False at the end. */
static bool
fetch_next_pack(CvgPackCursor *c, ScanDirection direction, CvgPackHead *head)
{
	/* the index allocates as it goes, and the caller's context may be that of one row */
	MemoryContext old = MemoryContextSwitchTo(GetMemoryChunkContext(c));
	bool		found;

	while ((found = index_getnext_slot(c->scan, direction, c->slot)))
	{
		CHECK_FOR_INTERRUPTS();
		c->body = read_head(ExecFetchSlotHeapTuple(c->slot, false, NULL), RelationGetDescr(c->rel),
							head);
		head->writer = c->dirty.xmin;
		if (!(head->ours && c->others))
			break;
	}
	MemoryContextSwitchTo(old);
	return found;
}

bool
cvg_pack_cursor_next(CvgPackCursor *c, CvgPackHead *head)
{
	while (!fetch_next_pack(c, ForwardScanDirection, head))
	{
		if (c->until == PG_INT64_MAX)
			return false;
		scan_index(c, c->layer, c->until + 1, PG_INT64_MAX);
	}
	return true;
}

bool
cvg_pack_cursor_last(CvgPackCursor *c, int layer, CvgPackHead *head)
{
	ScanKeyData keys[4];

	/* the scan has room for four keys, and wants them all */
	ScanKeyInit(&keys[0], PACK_RELID, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(c->relid));
	for (int i = 1; i < lengthof(keys); i++)
		ScanKeyInit(&keys[i], PACK_LAYER, BTLessEqualStrategyNumber, F_INT2LE,
					Int16GetDatum(layer));
	index_rescan(c->scan, keys, lengthof(keys), NULL, 0);
	return fetch_next_pack(c, BackwardScanDirection, head) && head->layer >= 0;
}

/* Find out which layers have packs, and where each of them ends. */
void
cvg_pack_cursor_layers(CvgPackCursor *c, CvgLayerEnds *layers)
{
	CvgPackHead head = {.layer = CVG_STATE_LAYERS};

	layers->used = 0;
	while (head.layer > 0 && cvg_pack_cursor_last(c, head.layer - 1, &head))
	{
		layers->used |= 1 << head.layer;
		layers->last[head.layer] = head.last;
		layers->width[head.layer] = (uint64) head.last - (uint64) head.first;
	}
}

/*
 * Copy the stored body of a pack, open the copy in *pack, and return it.  ERROR if it is damaged.
 */
static void *
open_pack(Datum stored, const CvgPackHead *head, CvgStatePack *pack)
{
	struct varlena *body = PG_DETOAST_DATUM_COPY(stored);
	CvgStatus	status = cvg_state_pack_open(cvg_varlena_slice(body), head->first, head->last,
											 pack);

	if (status == CVG_OK && pack->n != head->nrows)
		status = CVG_E_MALFORMED;
	if (status != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("row of table \"converge.state_packs\" is damaged: %s",
						cvg_status_message(status)),
				 errdetail("Its ctid is (%u,%u).", ItemPointerGetBlockNumber(&head->tid),
						   ItemPointerGetOffsetNumber(&head->tid))));
	return body;
}

/* Open a copy of the pack that was just found.  Returns that copy, which the caller frees. */
void *
cvg_pack_cursor_read(const CvgPackCursor *c, const CvgPackHead *head, CvgStatePack *pack)
{
	return open_pack(c->body, head, pack);
}

CvgPackRow *
cvg_pack_cursor_rows(CvgPackCursor *c, const CvgPackHead *head)
{
	CvgStatePack pack;
	void	   *body = open_pack(c->body, head, &pack);
	CvgPackRow *rows = palloc(sizeof(CvgPackRow) * pack.n);

	for (int i = 0; i < pack.n; i++)
		rows[i] = cvg_state_pack_row(&pack, i);
	cvg_state_pack_close(&pack);
	pfree(body);
	return rows;
}

/* Invalidate what this and other processes have cached of a relation's packs. */
static void
note_change(Oid relid)
{
	cvg_state_changed(relid, CVG_PACKED_STATES);
	own_changes++;
}

/* Return a number that grows whenever this process inserts or deletes a pack. */
uint64
cvg_state_packs_own_changes(void)
{
	return own_changes;
}

void
cvg_pack_cursor_delete(CvgPackCursor *c, const CvgPackHead *head)
{
	ItemPointerData tid = head->tid;

	Assert(c->lockmode >= RowExclusiveLock);
	simple_heap_delete(c->rel, &tid);
	note_change(c->relid);
}

void
cvg_pack_cursor_insert(CvgPackCursor *c, int layer, const CvgPackRow *rows, int n)
{
	Assert(c->lockmode >= RowExclusiveLock);
	Assert(layer >= 0 && layer < CVG_STATE_LAYERS);
	for (int count; n > 0; rows += count, n -= count)
	{
		CvgBuf		body;

		cvg_varlena_begin(&body);
		count = cvg_state_pack_write(rows, n, &body);
		cvg_meta_insert(c->rel,
						CVG_ROW(ObjectIdGetDatum(c->relid), Int16GetDatum(layer),
								Int64GetDatum(rows[count - 1].keyhash),
								Int64GetDatum(rows[0].keyhash), Int32GetDatum(count),
								cvg_varlena_finish(&body)));
		cvg_buf_free(&body);
	}
	note_change(c->relid);
}

/* ----------------------------------------------------------------
 *		Hints in the lowest layer
 * ----------------------------------------------------------------
 */

/*
 * Read up to "most" index entries of a relation's lowest layer, from the highest hash down, and
 * return their number.  The table is not read, so some may be of packs that are gone.
 */
int
cvg_state_packs_read_hints(Oid relid, CvgPackHint *hints, int most)
{
	CvgPackCursor *c = cvg_pack_cursor_open(relid, NULL, AccessShareLock);
	IndexScanDesc scan = c->scan;
	int			n = 0;
	bool		isnull;

	scan->xs_want_itup = true;
	cvg_pack_cursor_seek(c, 0, PG_INT64_MIN);
	while (n < most && index_getnext_tid(scan, BackwardScanDirection) != NULL)
	{
		Datum		last = index_getattr(scan->xs_itup, PACK_LAST, scan->xs_itupdesc, &isnull);

		hints[n++] = (CvgPackHint) {DatumGetInt64(last), scan->xs_heaptid};
	}
	cvg_pack_cursor_close(c);
	return n;
}

/*
 * If the row at tid is a pack of the relation's lowest layer that has the hash in its range, and is
 * committed or ours, open it like cvg_pack_cursor_read().  Otherwise return NULL.  Any tid may be
 * given.  Such packs do not overlap, so it is the pack that a search of the index would find.
 */
void *
cvg_state_pack_read_at(Oid relid, ItemPointerData tid, int64 keyhash, CvgPackHead *head,
					   CvgStatePack *pack)
{
	Relation	packs = table_open(cvg_state_packs_table(), AccessShareLock);
	HeapTupleData tuple;
	Buffer		buffer = cvg_hint_follow(packs, tid, SnapshotSelf, 0, &tuple);
	void	   *copy = NULL;

	if (BufferIsValid(buffer))
	{
		TupleDesc	desc = RelationGetDescr(packs);
		Datum		body = read_head(&tuple, desc, head);
		bool		isnull;

		if (DatumGetObjectId(heap_getattr(&tuple, PACK_RELID, desc, &isnull)) == relid &&
			head->layer == 0 && head->first <= keyhash && keyhash <= head->last)
			copy = open_pack(body, head, pack);
		ReleaseBuffer(buffer);
	}
	table_close(packs, AccessShareLock);
	return copy;
}

/* ----------------------------------------------------------------
 *		Writing
 * ----------------------------------------------------------------
 */

/*
 * Return the lowest layer that is above all packs in a range of hashes.  Returns CVG_STATE_LAYERS
 * if there is none, or if more than "most" packs overlap the range.
 */
static int
choose_layer(CvgPackCursor *c, int64 first, int64 last, int most)
{
	CvgLayerEnds layers;
	int			result = 0;

	cvg_pack_cursor_layers(c, &layers);
	for (int layer = 0; layer < CVG_STATE_LAYERS; layer++)
	{
		CvgPackHead head;

		if (!cvg_layer_may_have(&layers, layer, first))
			continue;
		cvg_pack_cursor_seek(c, layer, first);
		while (cvg_pack_cursor_next(c, &head) && head.first <= last)
		{
			if (--most < 0)
				return CVG_STATE_LAYERS;
			result = layer + 1;
		}
	}
	return result;
}

bool
cvg_state_packs_add(Oid relid, const CvgPackRow *rows, int n)
{
	CvgPackCursor *c = cvg_pack_cursor_open(relid, NULL, RowExclusiveLock);
	int			layer;

	Assert(n > 0 && rows[0].keyhash <= rows[n - 1].keyhash);
	(void) cvg_state_packs_lock(relid, true);
	layer = choose_layer(c, rows[0].keyhash, rows[n - 1].keyhash, n / ROWS_PER_PACK_BELOW);
	if (layer < CVG_STATE_LAYERS)
		cvg_pack_cursor_insert(c, layer, rows, n);
	cvg_state_packs_unlock(relid);
	cvg_pack_cursor_close(c);
	return layer < CVG_STATE_LAYERS;
}

/* ----------------------------------------------------------------
 *		Relations
 * ----------------------------------------------------------------
 */

bool
cvg_packed_states_each(Oid relid, Snapshot snapshot, CvgPackRowFn fn, void *arg)
{
	Snapshot	used = RegisterSnapshot(snapshot != NULL ? snapshot : GetLatestSnapshot());
	CvgPackCursor *c = cvg_pack_cursor_open(relid, used, AccessShareLock);
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge pack of states",
											   ALLOCSET_DEFAULT_SIZES);
	CvgLayerEnds layers;
	CvgPackHead head;
	bool		go_on = true;

	cvg_pack_cursor_layers(c, &layers);
	for (int layer = CVG_STATE_LAYERS - 1; layer >= 0 && go_on; layer--)
	{
		if (!cvg_layer_may_have(&layers, layer, PG_INT64_MIN))
			continue;
		cvg_pack_cursor_seek(c, layer, PG_INT64_MIN);
		while (go_on && cvg_pack_cursor_next(c, &head))
		{
			MemoryContext old = MemoryContextSwitchTo(mcxt);
			CvgPackRow *rows = cvg_pack_cursor_rows(c, &head);

			for (int i = 0; i < head.nrows && go_on; i++)
				go_on = fn(&rows[i], arg);
			MemoryContextSwitchTo(old);
			MemoryContextReset(mcxt);
		}
	}
	MemoryContextDelete(mcxt);
	cvg_pack_cursor_close(c);
	UnregisterSnapshot(used);
	return go_on;
}

void
cvg_state_packs_delete(Oid relid)
{
	cvg_rows_delete_all(CVG_T_STATE_PACKS, relid);
	note_change(relid);
}

void
cvg_state_packs_drop_leftovers(int max)
{
	/* one statement, so that packs and pg_class are seen as of the same moment */
	(void) cvg_sql("WITH RECURSIVE t AS (SELECT min(relid::oid) AS relid FROM converge.state_packs "
				   "UNION ALL SELECT (SELECT min(p.relid::oid) FROM converge.state_packs p "
				   "WHERE p.relid::oid > t.relid) FROM t WHERE t.relid IS NOT NULL) "
				   "DELETE FROM converge.state_packs WHERE ctid = ANY (ARRAY("
				   "SELECT ctid FROM converge.state_packs WHERE relid::oid = (SELECT relid FROM t "
				   "WHERE relid IS NOT NULL "
				   "AND NOT EXISTS (SELECT FROM pg_class c WHERE c.oid = t.relid) LIMIT 1) "
				   "LIMIT $1))", "i", max);
}

Oid
cvg_state_packs_next_relid(Oid after)
{
	return cvg_rows_next_relid(CVG_T_STATE_PACKS, after);
}

void
cvg_state_packs_hide(void)
{
	(void) cvg_sql("REVOKE SELECT ON converge.state_packs FROM PUBLIC", "");
}
