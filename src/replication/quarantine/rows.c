/*-------------------------------------------------------------------------
 *
 * rows.c
 *	  Rows that are alive but cannot be visible, because they violate a CHECK,
 *	  a column cannot have their value (storage/table/invalid_value.h), no partition takes them,
 *	  or another row is in their way in a unique index or exclusion constraint
 *	  other than the key.
 *
 * Which rows are visible is a function of the states of all rows of the table;
 * core/row/claims.h defines it, and contest.c decides by that.
 *
 * An applied transaction notes the rows that it quarantines, and those that want the old or new
 * values of a row that it changes (storage/quarantine/reasons.c).  It looks at them before it commits.  The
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
#include "node/compat.h"

#include "node/catalog/descriptors.h"
#include "replication/apply/apply_int.h"
#include "replication/quarantine/rows_int.h"
#include "storage/log/attach.h"
#include "storage/quarantine/quarantine.h"
#include "storage/table/relrow.h"
#include "utils/snapmgr.h"

bool
cvg_quarantine_any(CvgStore *store)
{
	/* once there were any, we may have taken them away, and that may be undone */
	if (!store->has_quarantine)
		store->has_quarantine = cvg_shelf_any_quarantined(store->relid, &store->info->none_quarantined);
	return store->has_quarantine;
}

void
cvg_hashes_add(int64 keyhash, void *arg)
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
	cvg_hashes_add(keyhash, &store->recheck);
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
		CvgRank		old = cvg_rank_in(target, i, before);
		CvgRank		new = cvg_rank_in(target, i, after);

		if (cvg_rank_cmp(&old, &new) != 0 || cvg_rival_changed(target, &target->rivals[i]))
			return true;
	}
	return false;
}

bool
cvg_target_wanted_hash(CvgTarget *target, int rival, TupleTableSlot *slot, int64 *hash)
{
	const CvgRival *r = &target->rivals[rival];
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];

	if (!cvg_wanted_values(r->info, slot, target->estate, values, nulls))
		return false;
	*hash = cvg_wanted_hash(r->index, r->info, values, nulls);
	return true;
}

void
cvg_each_wanting(CvgTarget *target, TupleTableSlot *slot, void (*fn) (int64 keyhash, void *arg), void *arg)
{
	int64		hash;

	for (int i = 0; i < target->nrivals; i++)
	{
		if (cvg_target_wanted_hash(target, i, slot, &hash))
			cvg_reason_each(target->store->relid, hash, fn, arg);
	}
}

/* All rows of an exclusion constraint may want the same.  After so many notes, one look at all rows is cheaper. */
#define NOTED_MAX		100000

static void
wake_wanting(CvgTarget *target, TupleTableSlot *row)
{
	CvgStore   *store = target->store;

	if (store->recheck.n < NOTED_MAX)
		cvg_each_wanting(target, row, note_row, store);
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
	if (before != NULL && after == NULL)
		cvg_reason_each(store->relid, cvg_key_hash(store->info, key), note_row, store);
	if (after != NULL)
		wake_wanting(target, target->fresh);
}

CvgTarget *
cvg_load_contender(CvgApply *ap, CvgStore *store, const CvgShelved *row)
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
	CvgTarget  *target = cvg_load_contender(ap, store, row);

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

Snapshot
cvg_begin_shelf_scan(CvgShelfScan *scan, CvgStore *store, CvgShelf shelf, int64 first, int64 last)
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
	snapshot = cvg_begin_shelf_scan(&scan, store, shelf, *last + 1, shelf == CVG_TOMBSTONES ? CVG_ODD_KEYHASH_END : PG_INT64_MAX);
	for (int n = 0; n < max && (more = cvg_shelf_next(&scan)); n++)
	{
		(void) cvg_shelf_relid_and_hash(&scan, last);
		note_row(*last, store);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	return more;
}
