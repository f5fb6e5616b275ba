/*-------------------------------------------------------------------------
 *
 * state_packs.c
 *	  converge.state_packs: row states that are stored many to a row.
 *
 * A pack (core/row/state_pack.h) has the states of a relation's keys in some range of hashes.  It
 * is never changed, so writers of its rows cannot be in each other's way.  They store the new state
 * in front of it: in converge.states, or in another pack.
 *
 * Layers.  The ranges of the packs in one layer do not overlap, so a hash can only be in the first
 * pack of each layer that ends at or after it.  The highest layer that has a key is right.  A
 * writer puts its packs above all that overlap them, committed or not.  It has its rows locked, so
 * their earlier states are among those.  A short lock keeps two writers from choosing the same
 * place.  The packer merges all layers into the lowest one (state_packer.c).
 *
 * Searches for the latest state use a dirty snapshot, because an MVCC snapshot would make
 * serializable transactions fail over unrelated keys.  They never wait.
 *
 * What is remembered.  A process knows where each layer of a relation ends, so a new key above all
 * others needs no search.  For each layer, a transaction also keeps the pack that it has read last,
 * or the range that it has found empty: keys that are numbers mostly come in order.  Where keys
 * come at random, it keeps all packs that it reads, as memory allows.  All of that is dropped when
 * somebody writes packs (state_watch.h).
 *
 * Crash.  Packs are ordinary rows of the transaction that writes them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/catalog/sql.h"
#include "storage/table/state_packs.h"
#include "storage/table/state_watch.h"
#include "storage/table/waiting_rows.h"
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
 * The packer will rewrite each pack that lies below new ones.  With fewer new rows than this for
 * each, single states cost less.
 */
#define ROWS_PER_PACK_BELOW		8

/* Relations of which a transaction keeps packs at a time. */
#define VIEWS	4

/* After so many searches below the last pack of their layer, keys count as random. */
#define TURNS_BEFORE_KEEPING	32

struct CvgPackCursor
{
	Oid			relid;
	Relation	rel;
	LOCKMODE	lockmode;
	IndexScanDesc scan;
	TupleTableSlot *slot;
	SnapshotData dirty;
	bool		others;			/* skip the packs of this transaction */
	int			layer;
	int64		until;			/* where the index scan ends for now */
	uint64		width;			/* of a usual pack's range; 0 if not known */
};

/* While this stays the same, so do the packs that a search finds. */
typedef struct Moment
{
	uint64		epoch;			/* 0 matches nothing */
	uint64		changes;		/* these two without a snapshot, */
	uint64		packer;
	CvgSnapshotId snapshot;		/* and these with one */
	bool		others;
} Moment;

/* Where the layers of a relation end. */
typedef struct CvgPackLayers
{
	Moment		moment;
	uint32		used;			/* a bit for each */
	int64		last[CVG_STATE_LAYERS];
	uint64		width[CVG_STATE_LAYERS];	/* of the pack that was read last */
} CvgPackLayers;

/* A range of one layer, with one pack or none. */
typedef struct Window
{
	bool		known;
	int64		from;
	int64		until;
	CvgPackHead head;
	void	   *body;			/* NULL: there is no pack */
	CvgStatePack pack;
} Window;

typedef struct View
{
	Oid			relid;
	Moment		moment;
	CvgPackLayers layers;		/* only with a snapshot; else they are in the CvgRel */
	MemoryContext mcxt;			/* has the packs */
	Window		windows[CVG_STATE_LAYERS];
	int			turns;
	List	   *kept[CVG_STATE_LAYERS]; /* more windows, each with a pack; in order */
	Size		kept_bytes;
} View;

static View views[2][VIEWS];	/* without a snapshot, and with one */
static Size kept_bytes = 0;		/* in all views */
static uint64 view_epoch = 1;	/* changes with each transaction, and when it writes packs */
static uint64 layers_epoch = 1; /* changes with a rollback, which may bring packs back */

bool
cvg_state_packs_exist(void)
{
	return cvg_table_exists(CVG_T_STATE_PACKS);
}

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

/* A writer's locks are kept. */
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
 * An index scan copies all that matches of a page before it returns anything, so it first goes only
 * as far as two packs are likely to reach.
 */
void
cvg_pack_cursor_seek(CvgPackCursor *c, int layer, int64 keyhash)
{
	uint64		room = (uint64) PG_INT64_MAX - (uint64) keyhash;

	scan_index(c, layer, keyhash,
			   c->width > 0 && c->width < room / 2 ? (int64) (keyhash + 2 * c->width) :
													 PG_INT64_MAX);
}

static Datum
column(const CvgPackCursor *c, AttrNumber attnum)
{
	bool		isnull;

	return slot_getattr(c->slot, attnum, &isnull);
}

/* The index allocates as it goes, and the caller's context may be that of one row. */
static bool
step(CvgPackCursor *c, ScanDirection direction, CvgPackHead *head)
{
	MemoryContext old = MemoryContextSwitchTo(GetMemoryChunkContext(c));
	HeapTupleHeader header = NULL;
	bool		found;

	while ((found = index_getnext_slot(c->scan, direction, c->slot)))
	{
		CHECK_FOR_INTERRUPTS();
		header = ExecFetchSlotHeapTuple(c->slot, false, NULL)->t_data;
		head->ours = TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(header));
		if (!(head->ours && c->others))
			break;
	}
	MemoryContextSwitchTo(old);
	if (!found)
		return false;
	head->tid = c->slot->tts_tid;
	head->layer = DatumGetInt16(column(c, PACK_LAYER));
	head->first = DatumGetInt64(column(c, PACK_FIRST));
	head->last = DatumGetInt64(column(c, PACK_LAST));
	head->nrows = DatumGetInt32(column(c, PACK_COUNT));
	head->size = VARSIZE_ANY(DatumGetPointer(column(c, PACK_BODY)));
	head->writer = c->dirty.xmin;
	head->command = head->ours ? HeapTupleHeaderGetCmin(header) : InvalidCommandId;
	return true;
}

bool
cvg_pack_cursor_next(CvgPackCursor *c, CvgPackHead *head)
{
	while (!step(c, ForwardScanDirection, head))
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
	return step(c, BackwardScanDirection, head) && head->layer >= 0;
}

/* Open a copy of the pack that was just found, and return that copy. */
static void *
open_pack(const CvgPackCursor *c, const CvgPackHead *head, CvgStatePack *pack)
{
	struct varlena *body = PG_DETOAST_DATUM_COPY(column(c, PACK_BODY));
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

CvgPackRow *
cvg_pack_cursor_rows(CvgPackCursor *c, const CvgPackHead *head)
{
	CvgStatePack pack;
	void	   *body = open_pack(c, head, &pack);
	CvgPackRow *rows = palloc(sizeof(CvgPackRow) * pack.n);

	for (int i = 0; i < pack.n; i++)
		rows[i] = cvg_state_pack_row(&pack, i);
	cvg_state_pack_close(&pack);
	pfree(body);
	return rows;
}

static void
note_change(Oid relid)
{
	cvg_state_changed(relid, CVG_PACKED_STATES);
	view_epoch++;
}

void
cvg_pack_cursor_delete(CvgPackCursor *c, const CvgPackHead *head)
{
	ItemPointerData tid = head->tid;

	simple_heap_delete(c->rel, &tid);
	note_change(c->relid);
}

void
cvg_pack_cursor_insert(CvgPackCursor *c, int layer, const CvgPackRow *rows, int n)
{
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
 *		Searching
 * ----------------------------------------------------------------
 */

static void
clear_view(View *view)
{
	MemoryContext mcxt = view->mcxt;

	if (mcxt != NULL)
		MemoryContextReset(mcxt);
	kept_bytes -= view->kept_bytes;
	memset(view, 0, sizeof(View));
	view->mcxt = mcxt;
}

void
cvg_state_packs_forget(bool aborted)
{
	for (int i = 0; kept_bytes > 0 && i < 2 * VIEWS; i++)
		clear_view(&views[i / VIEWS][i % VIEWS]);
	view_epoch++;
	layers_epoch += aborted;
}

static Moment
moment_of(Oid relid, Snapshot snapshot, bool others)
{
	Moment		m = {cvg_shared != NULL ? view_epoch : 0};

	if (snapshot == NULL)
	{
		m.changes = cvg_state_changes(cvg_state_watch_of(relid), CVG_PACKED_STATES);
		m.packer = cvg_packer_version(relid);
		return m;
	}
	m.snapshot = cvg_snapshot_id(snapshot);
	m.others = others;
	return m;
}

static inline bool
is_same_moment(const Moment *a, const Moment *b)
{
	return a->epoch != 0 && a->epoch == b->epoch && a->changes == b->changes &&
		a->packer == b->packer && cvg_same_snapshot(a->snapshot, b->snapshot) &&
		a->others == b->others;
}

static void
read_layers(CvgPackCursor *c, CvgPackLayers *layers)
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

/* One search.  Mostly it needs no cursor. */
typedef struct Search
{
	Oid			relid;
	Snapshot	snapshot;
	Moment		moment;
	CvgPackCursor *cursor;
} Search;

static CvgPackCursor *
cursor_of(Search *s)
{
	if (s->cursor == NULL)
	{
		s->cursor = cvg_pack_cursor_open(s->relid, s->snapshot, AccessShareLock);
		s->cursor->others = s->moment.others;
	}
	return s->cursor;
}

static void
update_layers(Search *s, CvgPackLayers *layers, const Moment *now)
{
	if (is_same_moment(&layers->moment, now))
		return;
	layers->moment.epoch = 0;
	read_layers(cursor_of(s), layers);
	layers->moment = *now;
}

/* The latest layers, which outlast the transaction. */
static CvgPackLayers *
layers_of(Search *s, CvgRel *rel)
{
	Moment		now = s->moment;

	if (rel->pack_layers == NULL)
		rel->pack_layers = MemoryContextAllocZero(rel->mcxt, sizeof(CvgPackLayers));
	if (now.epoch != 0)
		now.epoch = layers_epoch;
	update_layers(s, rel->pack_layers, &now);
	return rel->pack_layers;
}

static inline bool
may_have(const CvgPackLayers *layers, int layer, int64 keyhash)
{
	return (layers->used >> layer & 1) && keyhash <= layers->last[layer];
}

static View *
view_of(const Search *s)
{
	View	   *view = &views[s->snapshot != NULL][s->relid % VIEWS];

	if (view->relid == s->relid && is_same_moment(&view->moment, &s->moment))
		return view;
	clear_view(view);
	if (view->mcxt == NULL)
		view->mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge packs of states",
										   ALLOCSET_DEFAULT_SIZES);
	view->relid = s->relid;
	view->moment = s->moment;
	return view;
}

/*
 * Move a window to a hash.  An uncommitted pack of another writer shows that no other one has its
 * range.  Those of the packer do not, since they lie over the ones that it replaces.
 */
static void
move_window(Search *s, View *view, int layer, uint64 *width, int64 keyhash)
{
	Window	   *w = &view->windows[layer];
	CvgPackCursor *c = cursor_of(s);
	CvgPackHead *head = &w->head;
	bool		found;

	w->known = false;
	cvg_state_pack_close(&w->pack);
	if (w->body != NULL)
		pfree(w->body);
	w->body = NULL;
	c->width = *width;
	cvg_pack_cursor_seek(c, layer, keyhash);
	do
		found = cvg_pack_cursor_next(c, head);
	while (found && TransactionIdIsValid(head->writer) &&
		   head->writer == cvg_packer_xid(s->moment.packer));

	w->from = keyhash;
	if (!found || head->first > keyhash)
		w->until = found ? head->first - 1 : PG_INT64_MAX;
	else if (TransactionIdIsValid(head->writer))
		return;					/* it may commit at any moment */
	else
	{
		MemoryContext old = MemoryContextSwitchTo(view->mcxt);

		w->body = open_pack(c, head, &w->pack);
		MemoryContextSwitchTo(old);
		w->from = head->first;
		w->until = head->last;
		*width = (uint64) head->last - (uint64) head->first;
	}
	w->known = true;
}

static inline bool
shows(const Window *w, int64 keyhash)
{
	return w->known && keyhash >= w->from && keyhash <= w->until;
}

/* The position of the first kept window that ends at or after a hash. */
static int
kept_position(const List *kept, int64 keyhash)
{
	int			low = 0;
	int			high = list_length(kept);

	while (low < high)
	{
		int			middle = low + (high - low) / 2;

		if (((Window *) list_nth(kept, middle))->until < keyhash)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

static const Window *
keep_window(View *view, int layer, int position)
{
	MemoryContext old = MemoryContextSwitchTo(view->mcxt);
	Window	   *kept = palloc(sizeof(Window));
	Size		size;

	*kept = view->windows[layer];
	view->windows[layer] = (Window) {0};
	view->kept[layer] = list_insert_nth(view->kept[layer], position, kept);
	MemoryContextSwitchTo(old);
	size = MemoryContextMemAllocated(view->mcxt, false);
	kept_bytes += size - view->kept_bytes;
	view->kept_bytes = size;
	return kept;
}

static const Window *
window_at(Search *s, View *view, int layer, uint64 *width, int64 keyhash)
{
	Window	   *w = &view->windows[layer];
	List	   *kept = view->kept[layer];
	int			i;

	if (shows(w, keyhash))
		return w;
	i = kept_position(kept, keyhash);
	if (i < list_length(kept) && shows(list_nth(kept, i), keyhash))
		return list_nth(kept, i);
	view->turns += w->known && keyhash < w->from && view->turns < TURNS_BEFORE_KEEPING;
	move_window(s, view, layer, width, keyhash);
	if (w->body != NULL && view->turns == TURNS_BEFORE_KEEPING && kept_bytes < cvg_waiting_memory())
		return keep_window(view, layer, i);
	return w;
}

static bool
find_in_window(const Window *w, const CvgStateKey *key, CvgStoredState *out)
{
	for (int i = cvg_state_pack_seek(&w->pack, key->keyhash);
		 i < w->pack.n && cvg_state_pack_hash(&w->pack, i) == key->keyhash; i++)
	{
		CvgPackRow	row = cvg_state_pack_row(&w->pack, i);

		*out = (CvgStoredState) {.state = cvg_pack_row_state(&row),.deleted = row.state_len == 0,
								 .packed = true,.ours = w->head.ours,.command = w->head.command};
		if (cvg_state_key_matches(cvg_pack_row_key(&row), unconstify(CvgStateKey *, key)))
			return true;
	}
	return false;
}

static bool
search_layers(Search *s, const CvgStateKey *key, CvgStoredState *out)
{
	View	   *view = s->snapshot != NULL ? view_of(s) : NULL;
	CvgPackLayers *layers = view != NULL ? &view->layers : layers_of(s, key->rel);

	if (view != NULL)
		update_layers(s, layers, &s->moment);
	for (int layer = CVG_STATE_LAYERS - 1; layers->used != 0 && layer >= 0; layer--)
	{
		const Window *w;

		if (!may_have(layers, layer, key->keyhash))
			continue;
		if (view == NULL)
			view = view_of(s);
		w = window_at(s, view, layer, &layers->width[layer], key->keyhash);
		if (w->body != NULL && find_in_window(w, key, out))
			return true;
	}
	return false;
}

bool
cvg_packed_state_find(const CvgStateKey *key, Snapshot snapshot, bool others, CvgStoredState *out)
{
	for (;;)
	{
		Search		s = {key->relid, snapshot, moment_of(key->relid, snapshot, others)};
		bool		found = search_layers(&s, key, out);

		if (s.cursor == NULL)
			return found;
		cvg_pack_cursor_close(s.cursor);
		if (snapshot != NULL || cvg_packer_version(key->relid) == s.moment.packer)
			return found;
	}
}

uint32
cvg_state_packs_layers(CvgRel *rel, int64 keyhash)
{
	Search		s = {rel->relid, NULL, moment_of(rel->relid, NULL, false)};
	const CvgPackLayers *layers = layers_of(&s, rel);
	uint32		result = 0;

	if (s.cursor != NULL)
		cvg_pack_cursor_close(s.cursor);
	for (int layer = 0; layer < CVG_STATE_LAYERS; layer++)
		result |= (uint32) may_have(layers, layer, keyhash) << layer;
	return result;
}

/* ----------------------------------------------------------------
 *		Writing
 * ----------------------------------------------------------------
 */

/* The layer above all packs in a range, or CVG_STATE_LAYERS if there are more than "most". */
static int
choose_layer(CvgPackCursor *c, int64 first, int64 last, int most)
{
	CvgPackLayers layers;
	int			result = 0;

	read_layers(c, &layers);
	for (int layer = 0; layer < CVG_STATE_LAYERS; layer++)
	{
		CvgPackHead head;

		if (!may_have(&layers, layer, first))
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
	CvgPackLayers layers;
	CvgPackHead head;
	bool		go_on = true;

	read_layers(c, &layers);
	for (int layer = CVG_STATE_LAYERS - 1; layer >= 0 && go_on; layer--)
	{
		if (!may_have(&layers, layer, PG_INT64_MIN))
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

/* One statement, so that packs and pg_class are seen as of the same moment. */
void
cvg_state_packs_drop_left(int max)
{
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
