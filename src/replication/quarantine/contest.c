/*-------------------------------------------------------------------------
 *
 * contest.c
 *	  Deciding, before apply commits, which of the rows that compete for unique values are visible.
 *
 * While it applies changes, a transaction *notes* the key hashes of the quarantined rows that these
 * may affect, in store->recheck (rows.c).  Before the commit, cvg_quarantine_recheck() puts the
 * noted rows into a queue, earliest rank first.  Each row of the queue begins a *contest* with the
 * rows that have or want the same values.
 *
 * core/row/claims.h drives this and decides.  This file has its callbacks (CvgVisibleOps).  They
 * find the visible rows through the table's indexes, and quarantined ones by the hashes of the
 * values that they want.  apply_row.c moves the rows in and out of the quarantine.  The head of
 * rows.c explains the locking.
 *
 * A constraint here is one of target->rivals: a unique index or exclusion constraint other than the
 * key.  With "by_column", they depend on different columns, so a row has a rank in each.  To settle
 * a key is to move its row if the key has become readable or unreadable since it was stored.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "lib/qunique.h"
#include "nodes/nodeFuncs.h"
#include "replication/quarantine/rows_int.h"
#include "storage/quarantine/quarantine.h"
#include "storage/table/relrow.h"
#include "utils/datum.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* This many rows are sorted at a time. */
#define QUEUE_ROWS		10000

/* The work on one table, and the contest that is being decided. */
typedef struct Contest
{
	CvgVisible	visible;		/* must be first; each of its rows is a Claimant */
	CvgApply   *ap;
	CvgStore   *store;
	MemoryContext mcxt;			/* holds the queue and its items */
	int			noted;			/* rows before this index in store->recheck are queued later */
	HTAB	   *decided;		/* key hashes of quarantined rows that need no contest of their
								 * own */
	CvgTarget  *target;			/* the table or partition of all rows in the contest */
	CvgHashes	seen;			/* key hashes that were searched for this contest */
} Contest;

/* The values that a row has or wants in one constraint. */
typedef struct RankedValues
{
	bool		there;			/* false: the constraint does not apply to the row */
	CvgClaim	claim;
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];
} RankedValues;

/* A copy of a row that takes part in a contest. */
typedef struct Candidate
{
	CvgSlice	key;
	CvgSlice	state;
	HeapTuple	tuple;
	RankedValues *ranked;		/* by constraint; NULL unless visible.by_column */
} Candidate;

/* ----------------------------------------------------------------
 *		Gathering
 * ----------------------------------------------------------------
 */

/* Return the hash of an encoded key of the contest's table. */
static int64
hash_of_key(const Contest *c, CvgSlice bytes)
{
	CvgKey		key;

	cvg_key_of_bytes(c->store->info, bytes, &key);
	return cvg_key_hash(c->store->info, &key);
}

/*
 * Record the values that the quarantined row in target->fresh wants, so that whoever writes those
 * values finds the row.  "key" is its key.
 */
static void
note_wants(Contest *c, CvgSlice key)
{
	int64		hash;

	for (int i = 0; i < c->target->nrivals; i++)
	{
		if (cvg_target_wanted_hash(c->target, i, c->target->fresh, &hash))
			(void) cvg_reason_add(c->store->relid, hash, hash_of_key(c, key));
	}
}

/*
 * Replace the values of an index's expressions with copies.  The originals are in per-tuple memory,
 * which the next row reuses.  Values of plain columns point into the row, and need no copy.
 */
static void
copy_expression_values(const IndexInfo *info, Datum *values, const bool *nulls)
{
	ListCell   *expression = list_head(info->ii_Expressions);

	for (int i = 0; i < info->ii_NumIndexAttrs; i++)
	{
		int16		len;
		bool		byval;

		if (info->ii_IndexAttrNumbers[i] != 0)
			continue;
		get_typlenbyval(exprType(lfirst(expression)), &len, &byval);
		if (!nulls[i])
			values[i] = datumCopy(values[i], byval, len);
		expression = lnext(info->ii_Expressions, expression);
	}
}

/*
 * Add a copy of the row in "slot" to the contest.  "tid" is its place in the table, or NULL if it
 * is quarantined.  May overwrite target->fresh.
 */
static void
add_row(Contest *c, CvgSlice key, CvgSlice state, TupleTableSlot *slot, const ItemPointerData *tid)
{
	CvgTarget  *target = c->target;
	Candidate  *row = palloc(sizeof(Candidate));
	CvgClaim	claim = {cvg_rank_in(target, -1, state), key};

	Assert(target != NULL);
	*row = (Candidate) {key, state, ExecCopySlotHeapTuple(slot)};
	if (c->visible.by_column)
	{
		/* from the copy, so that values which point into the row stay valid */
		ExecForceStoreHeapTuple(row->tuple, target->fresh, false);
		row->ranked = palloc(sizeof(RankedValues) * target->nrivals);
		for (int i = 0; i < target->nrivals; i++)
		{
			RankedValues *ranked = &row->ranked[i];

			ranked->there = cvg_wanted_values(target->rivals[i].info, target->fresh,
											   target->estate, ranked->values, ranked->nulls);
			if (ranked->there)
				copy_expression_values(target->rivals[i].info, ranked->values, ranked->nulls);
			ranked->claim = (CvgClaim) {cvg_rank_in(target, i, state), key};
		}
	}
	cvg_visible_add(&c->visible, &claim,
					(CvgContestant) {tid != NULL, tid != NULL ? cvg_row_version(tid) : 0, row});
}

/*
 * Add the visible row that cvg_rival_find() has put into target->other, unless it is in the contest
 * already.  "arg" is the Contest.
 */
static void
add_visible(void *arg)
{
	Contest    *c = arg;
	TupleTableSlot *slot = c->target->other;
	CvgSlice	state;
	CvgKey		key;

	for (int i = 0; i < c->visible.n; i++)
	{
		if (c->visible.rows[i].visible &&
			c->visible.rows[i].version == cvg_row_version(&slot->tts_tid))
			return;
	}
	state = cvg_slice_copy(cvg_rel_state(c->target->info, slot));
	cvg_key_of_row(c->target->info, slot, state, &key);
	add_row(c, key.bytes, state, slot, &slot->tts_tid);
}

/*
 * Add a quarantined row to the contest, if it belongs to the same target and only other rows can
 * keep it out.  Returns false if it was merged with another row of its key instead, which makes the
 * contest out of date.
 */
static bool
add_quarantined(Contest *c, CvgShelved *row)
{
	CvgStore   *store = c->store;

	if (!cvg_row_settle_key(c->ap, store, row))
		return true;
	if (cvg_row_merge_quarantined(c->ap, store, row))
		return false;
	if (cvg_load_contender(c->ap, store, row) == c->target)
		add_row(c, row->key, cvg_rel_present_state(store->info, row->state), c->target->fresh,
				NULL);
	return true;
}

/*
 * Add a key hash to those that were searched for this contest.  Returns false if it was among them
 * already.
 */
static bool
mark_seen(Contest *c, int64 keyhash)
{
	for (int i = 0; i < c->seen.n; i++)
	{
		if (c->seen.hashes[i] == keyhash)
			return false;
	}
	cvg_hashes_add(keyhash, &c->seen);
	return true;
}

/*
 * Call fn for each row of a shelf that has this key hash, until fn returns false.  Returns false if
 * it did.
 */
static bool
each_shelved(Contest *c, CvgShelf shelf, int64 keyhash, bool (*fn) (Contest *c, CvgShelved *row))
{
	CvgShelfScan scan;
	Snapshot	snapshot = cvg_begin_shelf_scan(&scan, c->store, shelf, keyhash, keyhash);
	bool		go_on = true;

	while (go_on && cvg_shelf_next(&scan))
	{
		CvgShelved	row;

		cvg_shelf_row(&scan, &row);
		go_on = fn(c, &row);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	return go_on;
}

/*
 * Add the rows that compete with row "at" to the contest.  For a quarantined row, those are the
 * visible rows that have its values.  With v->by_column, also add the quarantined rows that want
 * its values.  Returns false if one of them was merged with another row, so that the contest is out
 * of date.
 */
static bool
add_neighbours(CvgVisible *v, int at)
{
	Contest    *c = (Contest *) v;
	const Candidate *row = v->rows[at].row;
	CvgHashes	wanting = {0};

	Assert(at >= 0 && at < v->n);
	ExecForceStoreHeapTuple(row->tuple, c->target->fresh, false);
	if (!v->rows[at].visible)
	{
		/* record before searching, so that we see a concurrent writer or it sees us */
		note_wants(c, row->key);
		for (int i = 0; i < c->target->nrivals; i++)
		{
			(void) cvg_rival_find(c->target, &c->target->rivals[i], NULL, add_visible, c);
			/* add_row() has used the slot */
			ExecForceStoreHeapTuple(row->tuple, c->target->fresh, false);
		}
	}
	if (v->by_column)
		cvg_each_wanting(c->target, c->target->fresh, cvg_hashes_add, &wanting);
	for (int i = 0; i < wanting.n; i++)
	{
		if (mark_seen(c, wanting.hashes[i]) &&
			!each_shelved(c, CVG_QUARANTINE, wanting.hashes[i], add_quarantined))
		{
			c->decided = NULL;
			return false;
		}
	}
	return true;
}

/*
 * Return the rank of row "at" in one constraint, or NULL if the constraint does not apply to the
 * row.
 */
static const CvgClaim *
claim_of(CvgVisible *v, int at, int constraint)
{
	const RankedValues *ranked = &((const Candidate *) v->rows[at].row)->ranked[constraint];

	return ranked->there ? &ranked->claim : NULL;
}

/* Do the rows a and b of the contest conflict in this constraint? */
static bool
want_same(CvgVisible *v, int constraint, int a, int b)
{
	const CvgRival *rival = &((Contest *) v)->target->rivals[constraint];
	const RankedValues *x = &((const Candidate *) v->rows[a].row)->ranked[constraint];
	const RankedValues *y = &((const Candidate *) v->rows[b].row)->ranked[constraint];

	return cvg_wanted_conflict(rival->index, rival->info, x->values, x->nulls, y->values, y->nulls);
}

/* Could row "at" be in the table if no other row were in its way? */
static bool
is_writable(CvgVisible *v, int at)
{
	CvgTarget  *target = ((Contest *) v)->target;
	CvgViolation violation;

	ExecForceStoreHeapTuple(((const Candidate *) v->rows[at].row)->tuple, target->fresh, false);
	target->invalid = NULL;		/* this described the row that was loaded last */
	return cvg_row_complete(target, true, &violation);
}

/*
 * Put a quarantined row into the queue, unless its key or values cannot be read.  Always returns
 * true, to continue the scan.
 */
static bool
queue_row(Contest *c, CvgShelved *quarantined)
{
	CvgTarget  *target = c->store->plain;
	CvgClaim	claim;
	MemoryContext old;

	if (!cvg_row_settle_key(c->ap, c->store, quarantined) ||
		(target == NULL &&
		 !cvg_row_from_image(c->ap, c->store, quarantined->key, quarantined->state,
							 quarantined->image, &target)))
		return true;
	claim.rank = cvg_rank_in(target, -1,
								   cvg_rel_present_state(c->store->info, quarantined->state));
	old = MemoryContextSwitchTo(c->mcxt);
	claim.rank.dot.replica = cvg_slice_copy(claim.rank.dot.replica);
	claim.key = cvg_slice_copy(quarantined->key);
	cvg_claims_put(&c->visible.queue, &claim);
	MemoryContextSwitchTo(old);
	return true;
}

/*
 * Merge a tombstone into the row of its key, if that key could not be read here before and now can.
 * Always returns true, to continue the scan.
 */
static bool
settle_grave(Contest *c, CvgShelved *grave)
{
	cvg_row_settle_grave(c->ap, c->store, grave);
	return true;
}

/* Has an earlier contest decided about the quarantined row with this key hash? */
static bool
is_decided(Contest *c, int64 keyhash)
{
	return c->decided != NULL && hash_search(c->decided, &keyhash, HASH_FIND, NULL) != NULL;
}

/* Move the noted rows from index c->noted on into the queue. */
static void
queue_noted(Contest *c)
{
	while (c->store->recheck.n > c->noted)
	{
		int64		keyhash = c->store->recheck.hashes[--c->store->recheck.n];

		/* this range of hashes is for keys that could not be read here */
		if (keyhash <= CVG_ODD_KEYHASH_END && cvg_invalid_allowed)
			(void) each_shelved(c, CVG_TOMBSTONES, keyhash, settle_grave);
		if (!is_decided(c, keyhash))
			(void) each_shelved(c, CVG_QUARANTINE, keyhash, queue_row);
	}
}

/* ----------------------------------------------------------------
 *		Deciding
 * ----------------------------------------------------------------
 */

/*
 * Between contests, queue the rows that were noted meanwhile, and free the memory of the last
 * contest.
 */
static void
queue_later(CvgVisible *v)
{
	CHECK_FOR_INTERRUPTS();
	queue_noted((Contest *) v);
	MemoryContextReset(((Contest *) v)->ap->row_mcxt);
}

/*
 * Remember the quarantined rows of a finished contest, so that they begin no contest of their own.
 * That holds until any row is merged with another.  Rows that this contest has displaced are left
 * out, since the values that they want are not recorded yet.
 */
static void
note_decided(CvgVisible *v)
{
	Contest    *c = (Contest *) v;

	if (c->decided == NULL)
		c->decided = CVG_HASH_CREATE("pg_converge decided rows", int64, int64, c->mcxt);
	for (int i = 0; i < v->n; i++)
	{
		int64		keyhash;

		if (v->rows[i].visible)
			continue;
		keyhash = hash_of_key(c, v->contenders[i].claim.key);
		(void) hash_search(c->decided, &keyhash, HASH_ENTER, NULL);
	}
}

/*
 * Begin a contest with the quarantined row that has this key.  Returns false if none is needed: the
 * row is decided already, is no longer quarantined, was merged with another row of its key, or
 * violates a constraint regardless of other rows.
 */
static bool
begin_contest(CvgVisible *v, CvgSlice bytes)
{
	Contest    *c = (Contest *) v;
	CvgStore   *store = c->store;
	CvgTarget  *target;
	CvgShelved	row;
	CvgKey		key;
	int64		keyhash;

	cvg_key_of_bytes(store->info, bytes, &key);
	keyhash = cvg_key_hash(store->info, &key);
	if (is_decided(c, keyhash) || !cvg_shelf_find(CVG_QUARANTINE, store->info, &key, NULL, &row))
		return false;
	if (cvg_row_merge_quarantined(c->ap, store, &row))
	{
		c->decided = NULL;
		return false;			/* a local transaction had used the key again, or attached a
								 * partition */
	}
	ResetPerTupleExprContext(store->estate);
	if ((target = cvg_load_contender(c->ap, store, &row)) == NULL)
		return false;
	c->target = target;
	v->by_column = cvg_ranks_differ(target);
	v->nconstraints = target->nrivals;
	c->seen = (CvgHashes) {0};
	cvg_hashes_add(keyhash, &c->seen);
	add_row(c, row.key, cvg_rel_present_state(store->info, row.state), target->fresh, NULL);
	return true;
}

/* Move the visible row "at" into the quarantine.  Returns false if it has changed meanwhile. */
static bool
displace_row(CvgVisible *v, int at)
{
	Contest    *c = (Contest *) v;
	const Candidate *row = v->rows[at].row;

	return cvg_row_move(c->ap, c->store, row->key, row->state, &v->rows[at].version);
}

/* Move the quarantined row "at" into its table.  Returns false if it has changed meanwhile. */
static bool
release_row(CvgVisible *v, int at)
{
	Contest    *c = (Contest *) v;
	const Candidate *row = v->rows[at].row;

	return cvg_row_move(c->ap, c->store, row->key, row->state, NULL);
}

static const CvgVisibleOps ops = {
	.queue_noted = queue_later,
	.begin = begin_contest,
	.add_neighbours = add_neighbours,
	.claim = claim_of,
	.same = want_same,
	.is_writable = is_writable,
	.displace = displace_row,
	.release = release_row,
	.decided = note_decided,
};

/*
 * Decide about all noted rows, QUEUE_ROWS at a time, and about the rows that this affects in turn.
 * Raises a serialization failure if concurrent writes keep getting in the way.
 */
static void
look_at_noted(Contest *c)
{
	CvgStore   *store = c->store;
	int64		last = PG_INT64_MIN;
	int			n;

	/* recheck_all: every quarantined row of the table counts as noted */
	if (store->recheck_all)
		(void) cvg_quarantine_note_rows(store, CVG_QUARANTINE, INT_MAX, &last);
	store->recheck_all = false;
	qsort(store->recheck.hashes, store->recheck.n, sizeof(int64), cvg_int64_cmp);
	store->recheck.n = n = (int) qunique(store->recheck.hashes, store->recheck.n, sizeof(int64),
										 cvg_int64_cmp);
	while (n > 0)
	{
		n = Max(n - QUEUE_ROWS, 0);
		c->noted = n;
		queue_noted(c);
		if (!cvg_visible_decide(&c->visible))
			ereport(ERROR,
					(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
					 errmsg("could not decide which rows of table \"%s\" are visible due to "
							"concurrent writes",
							RelationGetRelationName(store->rel))));
		MemoryContextReset(c->mcxt);
		memset(&c->visible.queue, 0, sizeof(c->visible.queue));
		c->decided = NULL;
	}
}

/*
 * Decide which rows of one table are visible, as far as this transaction may have changed that.
 * Takes the lock on the table's quarantined rows, and works as the table's owner.
 */
static void
recheck_store(CvgApply *ap, CvgStore *store)
{
	MemoryContext old = MemoryContextSwitchTo(ap->row_mcxt);
	Contest    *c = MemoryContextAllocZero(ap->xact_mcxt, sizeof(Contest));
	int			nest;

	Assert(ActiveSnapshotSet());
	c->visible.ops = &ops;
	c->ap = ap;
	c->store = store;
	c->mcxt = AllocSetContextCreate(ap->xact_mcxt, "pg_converge quarantined rows",
									ALLOCSET_DEFAULT_SIZES);
	cvg_shelf_lock_quarantined(store->relid);
	cvg_owner_enter(ap, store);
	nest = cvg_store_codec_enter(store);
	while (store->recheck.n > 0 || store->recheck_all)
		look_at_noted(c);
	cvg_codec_leave(nest);
	cvg_owner_leave(ap);
	MemoryContextDelete(c->mcxt);
	MemoryContextSwitchTo(old);
	MemoryContextReset(ap->row_mcxt);
}

/*
 * Decide about the noted rows of all tables that apply has open.  Call before the tables are
 * closed.  Overwrites ap->header.origin.
 */
void
cvg_quarantine_recheck(CvgApply *ap)
{
	/* conflicts that are logged from here on are attributed to this node */
	ap->header.origin = cvg_slice_cstring(ap->db->replica_id);
	for (CvgStore *store = cvg_open_stores; store != NULL; store = store->next)
	{
		if ((store->recheck.n == 0 && !store->recheck_all) || !cvg_quarantine_any(store))
			continue;
		PushActiveSnapshot(GetTransactionSnapshot());
		recheck_store(ap, store);
		PopActiveSnapshot();
	}
}
