/*-------------------------------------------------------------------------
 *
 * contest.c
 *	  Before apply commits: which of the rows that it has noted are visible?
 *
 * core/row/claims.h decides.  This file finds the rows for it, the visible ones by the table's
 * indexes and quarantined ones by the hashes of what they want, and has apply_row.c move them.  The
 * head of rows.c explains the locking.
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
	CvgVisible	visible;		/* first; its rows are Claimant */
	CvgApply   *ap;
	CvgStore   *store;
	MemoryContext mcxt;			/* of the queue and its claims */
	int			noted;			/* rows before this index in store->recheck are queued later */
	HTAB	   *decided;		/* hashes of keys of rows that were decided with others */
	CvgTarget  *target;			/* of all rows of the contest */
	CvgHashes	seen;			/* quarantined rows that were looked at for it */
} Contest;

/* What a row has or wants in one constraint. */
typedef struct Claimed
{
	bool		there;
	CvgClaim	claim;
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];
} Claimed;

/* A row of a contest, as it is now. */
typedef struct Claimant
{
	CvgSlice	key;
	CvgSlice	state;
	HeapTuple	tuple;
	Claimed    *claimed;		/* by constraint; NULL unless claims differ in age */
} Claimant;

/* ----------------------------------------------------------------
 *		Gathering
 * ----------------------------------------------------------------
 */

static int64
hash_of_key(const Contest *c, CvgSlice bytes)
{
	CvgKey		key;

	cvg_key_of_bytes(c->store->info, bytes, &key);
	return cvg_key_hash(c->store->info, &key);
}

/* Record what the quarantined row in "fresh" wants, so that writers of those values find it. */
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
 * Values of columns are in the row.  Those of expressions are in memory of the estate, which the
 * next row takes: they are copied.
 */
static void
keep_expressions(const IndexInfo *info, Datum *values, const bool *nulls)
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

/* Add a row to the contest; tid is NULL unless it is visible. */
static void
add_row(Contest *c, CvgSlice key, CvgSlice state, TupleTableSlot *slot, const ItemPointerData *tid)
{
	CvgTarget  *target = c->target;
	Claimant   *row = palloc(sizeof(Claimant));
	CvgClaim	claim = {cvg_claimed_since(target, -1, state), key};

	*row = (Claimant) {key, state, ExecCopySlotHeapTuple(slot)};
	if (c->visible.by_column)
	{
		/* from the copy, so that values which point into the row stay valid */
		ExecForceStoreHeapTuple(row->tuple, target->fresh, false);
		row->claimed = palloc(sizeof(Claimed) * target->nrivals);
		for (int i = 0; i < target->nrivals; i++)
		{
			Claimed    *claimed = &row->claimed[i];

			claimed->there = cvg_wanted_values(target->rivals[i].info, target->fresh,
											   target->estate, claimed->values, claimed->nulls);
			if (claimed->there)
				keep_expressions(target->rivals[i].info, claimed->values, claimed->nulls);
			claimed->claim = (CvgClaim) {cvg_claimed_since(target, i, state), key};
		}
	}
	cvg_visible_add(&c->visible, &claim,
					(CvgContestant) {tid != NULL, tid != NULL ? cvg_row_version(tid) : 0, row});
}

/* Add the visible row that cvg_rival_find() has found. */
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
 * Add a quarantined row that may want the same as another; false if it was merged with one of its
 * key.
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

/* Is it the first look at the quarantined rows of this hash? */
static bool
is_unseen(Contest *c, int64 keyhash)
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
 * Call fn for the rows of a shelf with this key hash, until it returns false; returns whether it
 * never did.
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

static bool
add_neighbours(CvgVisible *v, int at)
{
	Contest    *c = (Contest *) v;
	const Claimant *row = v->rows[at].row;
	CvgHashes	wanting = {0};

	ExecForceStoreHeapTuple(row->tuple, c->target->fresh, false);
	if (!v->rows[at].visible)
	{
		if (cvg_reasons_exist())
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
		if (is_unseen(c, wanting.hashes[i]) &&
			!each_shelved(c, CVG_QUARANTINE, wanting.hashes[i], add_quarantined))
		{
			c->decided = NULL;
			return false;
		}
	}
	return true;
}

static const CvgClaim *
claim_of(CvgVisible *v, int at, int constraint)
{
	const Claimed *claimed = &((const Claimant *) v->rows[at].row)->claimed[constraint];

	return claimed->there ? &claimed->claim : NULL;
}

static bool
want_same(CvgVisible *v, int constraint, int a, int b)
{
	const CvgRival *rival = &((Contest *) v)->target->rivals[constraint];
	const Claimed *x = &((const Claimant *) v->rows[a].row)->claimed[constraint];
	const Claimed *y = &((const Claimant *) v->rows[b].row)->claimed[constraint];

	return cvg_wanted_conflict(rival->index, rival->info, x->values, x->nulls, y->values, y->nulls);
}

static bool
is_writable(CvgVisible *v, int at)
{
	CvgTarget  *target = ((Contest *) v)->target;
	CvgViolation violation;

	ExecForceStoreHeapTuple(((const Claimant *) v->rows[at].row)->tuple, target->fresh, false);
	target->invalid = NULL;		/* that was of the last row that was loaded, perhaps in vain */
	return cvg_row_complete(target, true, &violation);
}

/* Put a quarantined row into the queue. */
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
	claim.rank = cvg_claimed_since(target, -1,
								   cvg_rel_present_state(c->store->info, quarantined->state));
	old = MemoryContextSwitchTo(c->mcxt);
	claim.rank.dot.replica = cvg_slice_copy(claim.rank.dot.replica);
	claim.key = cvg_slice_copy(quarantined->key);
	cvg_claims_put(&c->visible.queue, &claim);
	MemoryContextSwitchTo(old);
	return true;
}

static bool
settle_grave(Contest *c, CvgShelved *grave)
{
	cvg_row_settle_grave(c->ap, c->store, grave);
	return true;
}

static bool
is_decided(Contest *c, int64 keyhash)
{
	return c->decided != NULL && hash_search(c->decided, &keyhash, HASH_FIND, NULL) != NULL;
}

/* Move what is noted into the queue. */
static void
queue_noted(Contest *c)
{
	while (c->store->recheck.n > c->noted)
	{
		int64		keyhash = c->store->recheck.hashes[--c->store->recheck.n];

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

static void
queue_later(CvgVisible *v)
{
	CHECK_FOR_INTERRUPTS();
	queue_noted((Contest *) v);
	MemoryContextReset(((Contest *) v)->ap->row_mcxt);
}

/*
 * Quarantined rows that were decided with others need not be looked at, until one of them is merged
 * with another.  Those that were displaced do: what they want is not noted yet.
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

static bool
begin(CvgVisible *v, CvgSlice bytes)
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
	v->by_column = cvg_claims_differ_in_age(c->ap->db, target);
	v->nconstraints = target->nrivals;
	c->seen = (CvgHashes) {0};
	cvg_hashes_add(keyhash, &c->seen);
	add_row(c, row.key, cvg_rel_present_state(store->info, row.state), target->fresh, NULL);
	return true;
}

static bool
displace(CvgVisible *v, int at)
{
	Contest    *c = (Contest *) v;
	const Claimant *row = v->rows[at].row;

	return cvg_row_move(c->ap, c->store, row->key, row->state, &v->rows[at].version);
}

static bool
release(CvgVisible *v, int at)
{
	Contest    *c = (Contest *) v;
	const Claimant *row = v->rows[at].row;

	return cvg_row_move(c->ap, c->store, row->key, row->state, NULL);
}

static const CvgVisibleOps ops = {
	.queue_noted = queue_later,
	.begin = begin,
	.add_neighbours = add_neighbours,
	.claim = claim_of,
	.same = want_same,
	.is_writable = is_writable,
	.displace = displace,
	.release = release,
	.decided = note_decided,
};

/* Look at all rows that are noted, and at those that this concerns. */
static void
look_at_noted(Contest *c)
{
	CvgStore   *store = c->store;
	int64		last = PG_INT64_MIN;
	int			n;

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

/* Decide which rows of a table are visible, as far as this transaction may have changed that. */
static void
recheck_store(CvgApply *ap, CvgStore *store)
{
	MemoryContext old = MemoryContextSwitchTo(ap->row_mcxt);
	Contest    *c = MemoryContextAllocZero(ap->xact_mcxt, sizeof(Contest));
	int			nest;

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

void
cvg_quarantine_recheck(CvgApply *ap)
{
	/* whatever is reported now is our own doing */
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
