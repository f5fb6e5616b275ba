/*-------------------------------------------------------------------------
 *
 * rows.c
 *	  Rows that are alive but cannot be visible, because they violate a CHECK,
 *	  a column cannot have their value (table/invalid_value.h), no partition takes them,
 *	  or another row is in their way in a unique index or exclusion constraint
 *	  other than the key.
 *
 * Which rows are visible is a function of the states of all rows of the table;
 * core/row/claims.h defines it, and this file finds the rows and the ages of their claims.
 * Visible rows are found by the table's indexes, quarantined ones by the hashes of what they want.
 *
 * An applied transaction notes the rows that it quarantines, and those that want the old or new
 * values of a row that it changes (quarantine/reasons.c).  It looks at them before it commits.  The
 * manager deals with the effects of local writes (sweep.c).  Moving a row into or out of the
 * quarantine is not a write: its state stays.
 *
 * Concurrency.  A transaction that quarantines rows of a table, or decides about them, holds an
 * advisory lock on the table until it ends.  Whenever it matters we check whether there are such
 * rows, uncommitted ones included, and only what we find while holding the lock counts.  Local
 * writers are not held up: if they change something between our look and our write, we look again,
 * or the transaction fails and is retried.
 *
 * Crash.  Moves are part of the transaction.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "apply/apply_int.h"
#include "catalog/descriptors.h"
#include "catalog/versions.h"
#include "lib/qunique.h"
#include "log/attach.h"
#include "nodes/nodeFuncs.h"
#include "quarantine/quarantine.h"
#include "table/relrow.h"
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
 *		Noting rows to look at
 * ----------------------------------------------------------------
 */

bool
cvg_quarantine_any(CvgStore *store)
{
	/* once there were any, we may have taken them away, and that may be undone */
	if (!store->has_quarantine)
		store->has_quarantine = cvg_shelf_any_quarantined(store->relid, &store->info->none_quarantined);
	return store->has_quarantine;
}

static void
add_hash(int64 keyhash, void *arg)
{
	CvgHashes  *h = arg;

	*CVG_PUSH(h->hashes, h->n, h->size) = keyhash;
}

/* A quarantined row is to be looked at before the commit. */
static void
note_row(int64 keyhash, void *arg)
{
	CvgStore   *store = arg;
	MemoryContext old;

	if (store->recheck.n > 0 && store->recheck.hashes[store->recheck.n - 1] == keyhash)
		return;
	old = MemoryContextSwitchTo(store->mcxt);
	add_hash(keyhash, &store->recheck);
	MemoryContextSwitchTo(old);
}

void
cvg_quarantine_put(CvgTarget *target, const CvgKey *key, CvgSlice state, const CvgViolation *violation)
{
	CvgStore   *store = target->store;
	const char *reason = target->invalid != NULL || violation->value ? "value" :
		target->no_partition != NULL ? "partition" : violation->check ? "check" : "unique";
	CvgBuf		image = cvg_new_buf();

	store->has_quarantine = true;
	cvg_descriptor_store(store->info->desc_bytes);
	cvg_rel_put_image(target->info, target->fresh, target->invalid, &image);
	cvg_shelf_insert(CVG_QUARANTINE, store->info, key, state, cvg_buf_slice(&image),
					 reason, violation->constraint);
	note_row(cvg_key_hash(store->info, key), store);

	/* the row is inserted but not committed; whoever looks from now on finds it */
	cvg_quarantine_version_bump(cvg_db());
}

/* Did an update, from found to fresh, change what the row claims, or since when? */
static bool
claim_moved(CvgTarget *target, CvgSlice before, CvgSlice after)
{
	for (int i = 0; i < target->nrivals; i++)
	{
		CvgRank		old = cvg_claimed_since(target, i, before);
		CvgRank		new = cvg_claimed_since(target, i, after);

		if (cvg_rank_cmp(&old, &new) != 0 || cvg_rival_changed(target, &target->rivals[i]))
			return true;
	}
	return false;
}

/* Hash of what a slot has in a constraint; false if it has nothing there. */
static bool
wanted_hash(CvgTarget *target, int rival, TupleTableSlot *slot, int64 *hash)
{
	const CvgRival *r = &target->rivals[rival];
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];

	if (!cvg_wanted_values(r->info, slot, target->estate, values, nulls))
		return false;
	*hash = cvg_wanted_hash(r->index, r->info, values, nulls);
	return true;
}

/* Call fn for the quarantined rows that want what a row has. */
static void
each_wanting(CvgTarget *target, TupleTableSlot *slot, void (*fn) (int64 keyhash, void *arg), void *arg)
{
	int64		hash;

	for (int i = 0; i < target->nrivals; i++)
	{
		if (wanted_hash(target, i, slot, &hash))
			cvg_reason_each(target->store->relid, hash, fn, arg);
	}
}

/* All rows of an exclusion constraint may want the same.  After so many notes, one look at all rows is cheaper. */
#define NOTED_MAX		100000

static void
wake_wanting(CvgTarget *target, TupleTableSlot *row)
{
	CvgStore   *store = target->store;

	if (cvg_reasons_exist() && store->recheck.n < NOTED_MAX)
		each_wanting(target, row, note_row, store);
	else
		store->recheck_all = true;
}

void
cvg_quarantine_wake(CvgTarget *target, const CvgKey *key, const CvgSlice *before, const CvgSlice *after)
{
	CvgStore   *store = target->store;

	if (!cvg_quarantine_any(store) || (before != NULL && after != NULL && !claim_moved(target, *before, *after)))
		return;
	if (before != NULL)
		wake_wanting(target, target->found);

	/* rows that 0.2.0 quarantined are noted by the key of the row in their way, until they are looked at */
	if (before != NULL && after == NULL && cvg_reasons_exist())
		cvg_reason_each(store->relid, cvg_key_hash(store->info, key), note_row, store);
	if (after != NULL)
		wake_wanting(target, target->fresh);
}

/* Put a quarantined row into "fresh" of its target.  NULL if it fails a constraint of its own. */
static CvgTarget *
load_contender(CvgApply *ap, CvgStore *store, const CvgShelved *row)
{
	CvgTarget  *target;
	CvgViolation violation;

	if (!cvg_row_from_image(ap, store, row->key, row->state, row->image, &target) ||
		!cvg_row_complete(target, false, &violation) ||
		cvg_row_failed_check(target, target->fresh) != NULL || target->invalid != NULL)
		return NULL;
	return target;
}

static void
wake_wanting_other(void *arg)
{
	CvgTarget  *target = arg;

	wake_wanting(target, target->other);
}

/* What is left of the contest has quarantined rows next to this one, or next to its rivals. */
void
cvg_quarantine_wake_contest(CvgApply *ap, CvgStore *store, const CvgShelved *row)
{
	CvgTarget  *target = load_contender(ap, store, row);

	if (target == NULL || target->nrivals < 2)
		return;
	wake_wanting(target, target->fresh);
	for (int i = 0; i < target->nrivals; i++)
		(void) cvg_rival_find(target, &target->rivals[i], NULL, wake_wanting_other, target);
}

void
cvg_quarantine_note_key(CvgStore *store, const CvgKey *key)
{
	int64		keyhash;

	if (store->info->desc->nkeys == 0 || !cvg_quarantine_any(store))
		return;
	keyhash = cvg_key_hash(store->info, key);
	if (cvg_shelf_maybe_quarantined(store->relid, &keyhash))
		note_row(keyhash, store);
}

/* Scan a table's rows on a shelf within a range of key hashes, own changes included.  The caller unregisters the snapshot. */
static Snapshot
begin_scan(CvgShelfScan *scan, CvgStore *store, CvgShelf shelf, int64 first, int64 last)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());

	snapshot->curcid = InvalidCommandId;
	cvg_shelf_begin(scan, shelf, store->relid, first, last, snapshot);
	return snapshot;
}

bool
cvg_quarantine_note_rows(CvgStore *store, CvgShelf shelf, int max, int64 *last)
{
	CvgShelfScan scan;
	Snapshot	snapshot;
	bool		more = true;

	if (*last == PG_INT64_MAX)
		return false;
	snapshot = begin_scan(&scan, store, shelf, *last + 1, shelf == CVG_TOMBSTONES ? CVG_ODD_KEYHASH_END : PG_INT64_MAX);
	for (int n = 0; n < max && (more = cvg_shelf_next(&scan)); n++)
	{
		(void) cvg_shelf_place(&scan, last);
		note_row(*last, store);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	return more;
}

/* ----------------------------------------------------------------
 *		Ages of claims
 * ----------------------------------------------------------------
 */

/* Units of the columns that one constraint, or any, depends on. */
static int
claimed_units(const CvgTarget *target, int rival, uint32 *units)
{
	CvgRel	   *rel = target->info;
	int			n = 0;

	for (int j = 0; j < rel->desc->ncolumns; j++)
	{
		bool		claims = false;

		for (int i = 0; i < target->nrivals && rel->columns[j].unit >= 0; i++)
			claims |= (rival < 0 || rival == i) &&
				bms_is_member(rel->columns[j].attnum - FirstLowInvalidHeapAttributeNumber, target->rivals[i].attrs);
		if (claims && n < CVG_MAX_UNITS)
			units[n++] = rel->desc->columns[j].unit;
	}
	return n;
}

CvgRank
cvg_claimed_since(const CvgTarget *target, int rival, CvgSlice state)
{
	uint32		units[CVG_MAX_UNITS];
	int			n = claimed_units(target, rival, units);

	return cvg_claim_rank(state, units, n);
}

/* Can the claims of one row differ in age between constraints, and do all members take that into account? */
static bool
differ_in_age(CvgDb *db, const CvgTarget *target)
{
	uint32		all[CVG_MAX_UNITS];
	uint32		units[CVG_MAX_UNITS];
	int			nall = claimed_units(target, -1, all);

	for (int i = 0; i < target->nrivals; i++)
	{
		/* in the order of the columns, so equal sets are equal bytes */
		if (claimed_units(target, i, units) != nall || memcmp(all, units, nall * sizeof(uint32)) != 0)
			return cvg_all_run(db, CVG_RELEASE_CLAIMS, NULL);
	}
	return false;
}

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
		if (wanted_hash(c->target, i, c->target->fresh, &hash))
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

			claimed->there = cvg_wanted_values(target->rivals[i].info, target->fresh, target->estate, claimed->values, claimed->nulls);
			if (claimed->there)
				keep_expressions(target->rivals[i].info, claimed->values, claimed->nulls);
			claimed->claim = (CvgClaim) {cvg_claimed_since(target, i, state), key};
		}
	}
	cvg_visible_add(&c->visible, &claim, (CvgContestant) {tid != NULL, tid != NULL ? cvg_row_version(tid) : 0, row});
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
		if (c->visible.rows[i].visible && c->visible.rows[i].version == cvg_row_version(&slot->tts_tid))
			return;
	}
	state = cvg_slice_copy(cvg_rel_state(c->target->info, slot));
	cvg_key_of_row(c->target->info, slot, state, &key);
	add_row(c, key.bytes, state, slot, &slot->tts_tid);
}

/* Add a quarantined row that may want the same as another; false if it was merged with one of its key. */
static bool
add_quarantined(Contest *c, CvgShelved *row)
{
	CvgStore   *store = c->store;

	if (!cvg_row_settle_key(c->ap, store, row))
		return true;
	if (cvg_row_merge_quarantined(c->ap, store, row))
		return false;
	if (load_contender(c->ap, store, row) == c->target)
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
	add_hash(keyhash, &c->seen);
	return true;
}

/* Call fn for the rows of a shelf with this key hash, until it returns false; returns whether it never did. */
static bool
each_shelved(Contest *c, CvgShelf shelf, int64 keyhash, bool (*fn) (Contest *c, CvgShelved *row))
{
	CvgShelfScan scan;
	Snapshot	snapshot = begin_scan(&scan, c->store, shelf, keyhash, keyhash);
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
			ExecForceStoreHeapTuple(row->tuple, c->target->fresh, false);	/* add_row() has used the slot */
		}
	}
	if (v->by_column)
		each_wanting(c->target, c->target->fresh, add_hash, &wanting);
	for (int i = 0; i < wanting.n; i++)
	{
		if (is_unseen(c, wanting.hashes[i]) && !each_shelved(c, CVG_QUARANTINE, wanting.hashes[i], add_quarantined))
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
		(target == NULL && !cvg_row_from_image(c->ap, c->store, quarantined->key, quarantined->state, quarantined->image, &target)))
		return true;
	claim.rank = cvg_claimed_since(target, -1, cvg_rel_present_state(c->store->info, quarantined->state));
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
		return false;			/* a local transaction had used the key again, or attached a partition */
	}
	ResetPerTupleExprContext(store->estate);
	if ((target = load_contender(c->ap, store, &row)) == NULL)
		return false;
	c->target = target;
	v->by_column = differ_in_age(c->ap->db, target);
	v->nconstraints = target->nrivals;
	c->seen = (CvgHashes) {0};
	add_hash(keyhash, &c->seen);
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
	store->recheck.n = n = (int) qunique(store->recheck.hashes, store->recheck.n, sizeof(int64), cvg_int64_cmp);
	while (n > 0)
	{
		n = Max(n - QUEUE_ROWS, 0);
		c->noted = n;
		queue_noted(c);
		if (!cvg_visible_decide(&c->visible))
			ereport(ERROR,
					(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
					 errmsg("could not decide which rows of table \"%s\" are visible due to concurrent writes",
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
	c->mcxt = AllocSetContextCreate(ap->xact_mcxt, "pg_converge quarantined rows", ALLOCSET_DEFAULT_SIZES);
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
