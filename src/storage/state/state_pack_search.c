/*-------------------------------------------------------------------------
 *
 * state_pack_search.c
 *	  Finding the row state of a key in the packs of its table.
 *
 * A search goes through the layers from the highest down, and in each reads the one pack whose
 * range includes the key's hash (state_packs.c).  A search for the latest state uses a dirty
 * snapshot, because an MVCC snapshot would make serializable transactions fail over unrelated keys.
 * It never waits.
 *
 * Most of this file avoids reading the table:
 *
 * - A process remembers the highest hash of each layer, so a new key above all others needs no
 *   search.
 * - For each layer, a transaction keeps a *window*: the pack that it has read last, or a range that
 *   it has found empty.  That pays because keys that are numbers mostly come in order.  The windows
 *   of one relation make up a *view*.
 * - Where keys come at random, the view keeps all packs that it reads, as memory allows.
 * - A pack of the lowest layer is mostly found without the index, at the TID where the process has
 *   seen it before (state_pack_hints.c).
 *
 * Layers and views are labelled with a Moment: the snapshot, or the values of shared counters that
 * change when somebody writes packs (state_watch.h).  They are dropped when the Moment differs.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/arming.h"
#include "node/backend/cache_check.h"
#include "storage/state/state_pack_hints.h"
#include "storage/state/state_pack_search.h"
#include "storage/state/state_packs.h"
#include "storage/state/state_watch.h"
#include "storage/state/waiting_rows.h"

/* Number of relations for which a transaction keeps packs at a time. */
#define VIEWS	4

/* After this many searches for a hash below the current window, keys count as random. */
#define TURNS_BEFORE_KEEPING	32

/* Identifies the set of packs that a search sees.  Two searches with equal Moments see the same. */
typedef struct Moment
{
	uint64		epoch;			/* changes with this process's transactions and writes; 0 equals
								 * nothing */
	uint64		changes;		/* without a snapshot: cvg_state_changes() */
	uint64		packer;			/* without a snapshot: cvg_packer_version() */
	CvgSnapshotId snapshot;		/* the snapshot, if there is one */
	bool		others;			/* are this transaction's packs left out? */
} Moment;

/* What is known of the layers of a relation. */
typedef struct CvgPackLayers
{
	Moment		moment;
	CvgLayerEnds ends;			/* at that moment; the widths are those of the packs read last */
	CvgPackHints *hints;		/* NULL in the layers of a snapshot */
} CvgPackLayers;

/* A range of hashes in one layer, which is either that of a pack, or known to have no pack. */
typedef struct Window
{
	bool		known;			/* is the range valid? */
	int64		from;			/* first and last hash of the range */
	int64		until;
	CvgPackHead head;
	void	   *body;			/* a copy of the pack's bytes, or NULL if there is no pack */
	CvgStatePack pack;			/* the reader for that copy */
} Window;

/* The packs of one relation that this transaction has in memory. */
typedef struct View
{
	Oid			relid;
	Moment		moment;
	CvgPackLayers layers;		/* only with a snapshot; else they are in the CvgRel */
	MemoryContext mcxt;			/* holds the copies of packs */
	Window		windows[CVG_STATE_LAYERS];	/* the current window of each layer */
	int			turns;			/* searches for a hash below the current window */
	List	   *kept[CVG_STATE_LAYERS];	/* earlier windows with packs, by hash */
	Size		kept_bytes;
} View;

static View views[2][VIEWS];	/* without a snapshot, and with one */
static Size kept_bytes = 0;		/* in all views */
static uint64 view_epoch = 1;	/* changes with each transaction */
static uint64 layers_epoch = 1; /* changes with a rollback, which may bring packs back */

/* Drop all that a view remembers. */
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

/* Forget the packs that this transaction has read; after a rollback also where layers end. */
void
cvg_state_packs_forget(bool aborted)
{
	CVG_ASSERT_ARMED(kept_bytes > 0);
	for (int i = 0; kept_bytes > 0 && i < 2 * VIEWS; i++)
		clear_view(&views[i / VIEWS][i % VIEWS]);
	view_epoch++;
	layers_epoch += aborted;
}

/*
 * Return the moment of a search that begins now.  cvg_state_changes() counts writes to the packs;
 * cvg_packer_version() changes when the packer begins to write, and when it commits.
 */
static Moment
moment_of(Oid relid, Snapshot snapshot, bool others)
{
	Moment		m = {cvg_shared != NULL ? view_epoch + cvg_state_packs_own_changes() : 0};

	cvg_arm(CVG_ON_ROWS);		/* for the next view_epoch */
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

/* Does what was found at one moment still hold at the other? */
static inline bool
is_same_moment(const Moment *a, const Moment *b)
{
	return a->epoch != 0 && a->epoch == b->epoch && a->changes == b->changes &&
		a->packer == b->packer && cvg_same_snapshot(a->snapshot, b->snapshot) &&
		a->others == b->others;
}

/* One search for a key. */
typedef struct PackSearch
{
	Oid			relid;
	Snapshot	snapshot;
	Moment		moment;
	CvgPackCursor *cursor;		/* NULL until it is needed */
	bool		has_read;		/* has it read converge.state_packs? */
} PackSearch;

/* Return the cursor of a search, which is opened at its first use. */
static CvgPackCursor *
cursor_of(PackSearch *s)
{
	if (s->cursor == NULL)
	{
		s->cursor = cvg_pack_cursor_open(s->relid, s->snapshot, AccessShareLock);
		if (s->moment.others)
			cvg_pack_cursor_skip_own(s->cursor);
		s->has_read = true;
	}
	return s->cursor;
}

/*
 * Read the highest hash of each layer into *layers, unless that is already known for the moment
 * "now".
 */
static void
update_layers(PackSearch *s, CvgPackLayers *layers, const Moment *now)
{
	if (is_same_moment(&layers->moment, now))
		return;

	/* in case of an error */
	layers->moment.epoch = 0;
	cvg_pack_cursor_layers(cursor_of(s), &layers->ends);
	layers->moment = *now;
}

/*
 * Return the up-to-date layers of a relation.  They are cached in the CvgRel, across transactions.
 */
static CvgPackLayers *
layers_of(PackSearch *s, CvgRel *rel)
{
	Moment		now = s->moment;

	if (rel->pack_layers == NULL)
	{
		CvgPackHints *hints = cvg_pack_hints_create(rel->relid, rel->mcxt);

		rel->pack_layers = MemoryContextAllocZero(rel->mcxt, sizeof(CvgPackLayers));
		rel->pack_layers->hints = hints;
	}
	if (now.epoch != 0)
		now.epoch = layers_epoch;
	update_layers(s, rel->pack_layers, &now);
	return rel->pack_layers;
}

/* Return the view for a search, emptied if it is of another relation or moment. */
static View *
view_of(const PackSearch *s)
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

/* Set a window's range to that of the pack that has just been read into it. */
static void
show_pack(Window *w)
{
	Assert(w->body != NULL);
	w->from = w->head.first;
	w->until = w->head.last;
	w->known = true;
}

/*
 * Load the pack for a hash into the lowest layer's window from its remembered TID.  Returns false
 * if no TID is known, or the pack is no longer there.
 */
static bool
move_by_hint(PackSearch *s, View *view, const CvgPackHints *hints, int64 keyhash)
{
	Window	   *w = &view->windows[0];
	ItemPointerData tid;
	MemoryContext old;

	if (!cvg_pack_hints_find(hints, keyhash, &tid))
		return false;
	s->has_read = true;
	old = MemoryContextSwitchTo(view->mcxt);
	w->body = cvg_state_pack_read_at(s->relid, tid, keyhash, &w->head, &w->pack);
	MemoryContextSwitchTo(old);
	if (w->body != NULL)
		show_pack(w);
	return w->body != NULL;
}

/*
 * Move a layer's window to a hash by searching the index.  *width is the width of a typical pack's
 * range, and is updated.
 *
 * An uncommitted pack of another writer proves that the layer has no other pack in its range.  An
 * uncommitted pack of the packer does not, since it overlaps those that it replaces, and so is
 * skipped.
 */
static void
move_by_index(PackSearch *s, View *view, int layer, uint64 *width, int64 keyhash)
{
	Window	   *w = &view->windows[layer];
	CvgPackCursor *c = cursor_of(s);
	CvgPackHead *head = &w->head;
	bool		found;

	cvg_pack_cursor_seek_near(c, layer, keyhash, *width);
	do
		found = cvg_pack_cursor_next(c, head);
	while (found && TransactionIdIsValid(head->writer) &&
		   head->writer == cvg_packer_xid(s->moment.packer));

	w->from = keyhash;
	if (!found || head->first > keyhash)
	{
		w->until = found ? head->first - 1 : PG_INT64_MAX;
		w->known = true;
	}
	else if (!TransactionIdIsValid(head->writer))	/* or it may commit at any moment */
	{
		MemoryContext old = MemoryContextSwitchTo(view->mcxt);

		w->body = cvg_pack_cursor_read(c, head, &w->pack);
		MemoryContextSwitchTo(old);
		show_pack(w);
		*width = (uint64) head->last - (uint64) head->first;
	}
}

/* Move a layer's window to a hash.  Afterwards it has a pack only if that may contain the hash. */
static void
move_window(PackSearch *s, View *view, CvgPackLayers *layers, int layer, int64 keyhash)
{
	Window	   *w = &view->windows[layer];
	CvgPackHints *hints = layer == 0 ? layers->hints : NULL;

	Assert(layer >= 0 && layer < CVG_STATE_LAYERS);
	w->known = false;
	cvg_state_pack_close(&w->pack);
	if (w->body != NULL)
		pfree(w->body);
	w->body = NULL;
	if (hints != NULL && move_by_hint(s, view, hints, keyhash))
		return;
	move_by_index(s, view, layer, &layers->ends.width[layer], keyhash);
	if (hints != NULL && w->body != NULL)
		cvg_pack_hints_missed(hints, w->head.first, w->head.last, w->head.tid);
}

/* Is the hash in the range of a window? */
static inline bool
shows(const Window *w, int64 keyhash)
{
	return w->known && keyhash >= w->from && keyhash <= w->until;
}

/* Return the position of the first kept window that ends at or after a hash. */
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

/* Move a layer's current window into the list of kept ones at "position", and return it. */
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

/* Return a window of a layer for a hash, and read its pack if it is not in memory. */
static const Window *
window_at(PackSearch *s, View *view, CvgPackLayers *layers, int layer, int64 keyhash)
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
	move_window(s, view, layers, layer, keyhash);

	/* cvg_waiting_memory() is the limit for such caches, derived from maintenance_work_mem */
	if (w->body != NULL && view->turns == TURNS_BEFORE_KEEPING && kept_bytes < cvg_waiting_memory())
		return keep_window(view, layer, i);
	return w;
}

/* Look for a key in the pack of a window.  If it is there, fill in *out and return true. */
static bool
find_in_window(const Window *w, const CvgStateKey *key, CvgStoredState *out)
{
	Assert(w->body != NULL);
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

/* Fill in *out from the highest layer that has the key.  Returns false if none has it. */
static bool
search_layers(PackSearch *s, const CvgStateKey *key, CvgStoredState *out)
{
	View	   *view = s->snapshot != NULL ? view_of(s) : NULL;
	CvgPackLayers *layers = view != NULL ? &view->layers : layers_of(s, key->rel);

	if (view != NULL)
		update_layers(s, layers, &s->moment);
	for (int layer = CVG_STATE_LAYERS - 1; layers->ends.used != 0 && layer >= 0; layer--)
	{
		const Window *w;

		if (!cvg_layer_may_have(&layers->ends, layer, key->keyhash))
			continue;
		if (view == NULL)
			view = view_of(s);
		w = window_at(s, view, layers, layer, key->keyhash);
		if (w->body != NULL && find_in_window(w, key, out))
			return true;
	}
	return false;
}

/*
 * Find a key, using all that is cached.  *moment is set to the moment for which the answer holds.
 * The search is repeated if the packer may have moved the state while we were reading.
 */
static bool
find_remembering(const CvgStateKey *key, Snapshot snapshot, bool others, CvgStoredState *out,
				 Moment *moment)
{
	for (;;)
	{
		PackSearch		s = {key->relid, snapshot, moment_of(key->relid, snapshot, others)};
		bool		found = search_layers(&s, key, out);

		if (s.cursor != NULL)
			cvg_pack_cursor_close(s.cursor);
		*moment = s.moment;
		if (!s.has_read || snapshot != NULL || cvg_packer_version(key->relid) == s.moment.packer)
			return found;
	}
}

/* Find a key by reading each layer from the table, without any cache.  For check_answer(). */
static bool
find_in_table(const CvgStateKey *key, Snapshot snapshot, bool others, CvgStoredState *out)
{
	CvgPackCursor *c = cvg_pack_cursor_open(key->relid, snapshot, AccessShareLock);
	CvgPackHead top = {.layer = CVG_STATE_LAYERS};
	bool		found = false;

	if (others)
		cvg_pack_cursor_skip_own(c);
	while (!found && top.layer > 0 && cvg_pack_cursor_last(c, top.layer - 1, &top))
	{
		Window		w = {0};
		bool		any;

		cvg_pack_cursor_seek_near(c, top.layer, key->keyhash,
								  (uint64) top.last - (uint64) top.first);
		do
			any = cvg_pack_cursor_next(c, &w.head);
		while (any && TransactionIdIsValid(w.head.writer));
		if (!any || w.head.first > key->keyhash)
			continue;
		w.body = cvg_pack_cursor_read(c, &w.head, &w.pack);
		found = find_in_window(&w, key, out);
		cvg_state_pack_close(&w.pack);
		pfree(w.body);
	}
	cvg_pack_cursor_close(c);
	return found;
}

/* Do two searches agree?  NULL stands for one that has found nothing. */
static bool
is_same_answer(const CvgStoredState *a, const CvgStoredState *b)
{
	return a == NULL || b == NULL ? a == b : cvg_slice_eq(a->state, b->state);
}

/*
 * For converge.check_caches: compare an answer, or NULL for none, with the table, and report a
 * difference.  Another transaction may have committed packs since that answer, so a difference
 * counts only if the caches give the same answer again for the same moment.
 */
static void
check_answer(const CvgStateKey *key, Snapshot snapshot, const Moment *moment,
			 const CvgStoredState *answer)
{
	CvgStoredState other;
	Moment		now;

	if (is_same_answer(answer,
					   find_in_table(key, snapshot, moment->others, &other) ? &other : NULL))
		return;
	if (is_same_answer(answer,
					   find_remembering(key, snapshot, moment->others, &other, &now) ? &other :
																					   NULL) &&
		is_same_moment(moment, &now))
		cvg_report_wrong_cache("cache of packed row states", key->relid,
							   psprintf("The key with hash " INT64_FORMAT
										" has another state in converge.state_packs.",
										key->keyhash));
}

/*
 * Find the newest packed state of a key, fill in *out, and return whether there is one.  Without a
 * snapshot, this sees what is committed now or written by this transaction.  With a snapshot,
 * "others" leaves out the packs of this transaction.
 */
bool
cvg_packed_state_find(const CvgStateKey *key, Snapshot snapshot, bool others, CvgStoredState *out)
{
	Moment		moment;
	bool		found = find_remembering(key, snapshot, others, out, &moment);

	if (unlikely(cvg_check_caches))
		check_answer(key, snapshot, &moment, found ? out : NULL);
	return found;
}

/* Return a bitmask of the layers that have a pack which ends at or after the hash. */
uint32
cvg_state_packs_layers(CvgRel *rel, int64 keyhash)
{
	PackSearch		s = {rel->relid, NULL, moment_of(rel->relid, NULL, false)};
	const CvgPackLayers *layers = layers_of(&s, rel);
	uint32		result = 0;

	if (s.cursor != NULL)
		cvg_pack_cursor_close(s.cursor);
	for (int layer = 0; layer < CVG_STATE_LAYERS; layer++)
		result |= (uint32) cvg_layer_may_have(&layers->ends, layer, keyhash) << layer;
	return result;
}
