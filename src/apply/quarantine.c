/*-------------------------------------------------------------------------
 *
 * quarantine.c
 *	  Rows that are alive but cannot be visible, because they violate a CHECK,
 *	  a column cannot have their value (table/invalid_value.h), no partition takes them,
 *	  or another row is in their way in a unique index or exclusion constraint
 *	  other than the key.
 *
 * Which rows are visible is a function of the states of all rows of the table;
 * core/row/claims.h defines it, and contest.c applies it to the rows here.
 *
 * An applied transaction notes the rows that it quarantines, and those that want what
 * a row has or had that it changes (catalog/reasons.h), and looks at them before it
 * commits.  What local writes do is found by the manager (sweep.c).  Moving a row in or
 * out is not a write of it: its state stays.
 *
 * Concurrency.  A transaction that quarantines rows of a table, or decides about
 * them, holds an advisory lock on it to its end.  Whether there are such
 * rows is looked at whenever it matters, rows that are not committed included,
 * and what is found when the lock is there counts.
 * Local writers are not held up: what they do between our look and our write
 * makes us look again, or fails the transaction, which is then retried.
 *
 * Crash.  Moves are part of the transaction.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/htup_details.h"
#include "catalog/descriptors.h"
#include "catalog/reasons.h"
#include "catalog/replicated.h"
#include "core/row/claims.h"
#include "executor/executor.h"
#include "log/attach.h"
#include "table/relkey.h"
#include "table/relrow.h"
#include "table/tombstone.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

#include "apply/apply_int.h"

bool
cvg_quarantine_any(CvgStore *store)
{
	/* once there were any, we may have taken them away, and that may be undone */
	if (!store->has_quarantine)
		store->has_quarantine = cvg_shelf_any_quarantined(store->relid, &store->info->none_quarantined);
	return store->has_quarantine;
}

/* A quarantined row is to be looked at before the commit. */
static void
note_row(int64 keyhash, void *arg)
{
	CvgStore   *store = arg;
	MemoryContext old;

	if (store->nrecheck > 0 && store->recheck[store->nrecheck - 1] == keyhash)
		return;
	old = MemoryContextSwitchTo(store->mcxt);
	*CVG_PUSH(store->recheck, store->nrecheck, store->recheck_size) = keyhash;
	MemoryContextSwitchTo(old);
}

void
cvg_quarantine_put(CvgTarget *target, const CvgKey *key, CvgSlice state,
				   const CvgViolation *violation)
{
	CvgStore   *store = target->store;
	const char *reason = target->invalid != NULL || violation->value ? "value" :
		target->no_partition != NULL ? "partition" : violation->check ? "check" : "unique";
	CvgBuf		image;

	store->has_quarantine = true;
	cvg_descriptor_store(store->info->desc_bytes);
	cvg_buf_init(&image);
	cvg_rel_put_image(target->info, target->fresh, target->invalid, &image);
	cvg_shelf_insert(CVG_QUARANTINE, store->info, key, state, cvg_buf_slice(&image),
					 reason, violation->constraint);
	note_row(cvg_key_hash(store->info, key), store);

	/* the row is in, and not committed: who looks now finds it */
	pg_atomic_fetch_add_u64(&cvg_db()->quarantined, 1);
}

/* Did an update, from found to fresh, change what the row claims, or since when? */
static bool
claim_moved(CvgTarget *target, CvgSlice before, CvgSlice after)
{
	for (int i = 0; i < target->nrivals; i++)
	{
		CvgRank		old = cvg_claimed_since(target, i, before);
		CvgRank		new = cvg_claimed_since(target, i, after);

		if (cvg_rank_cmp(&old, &new) != 0)
			return true;
	}
	return cvg_row_rival_attrs_changed(target);
}

static void
wake_wanting(CvgTarget *target, TupleTableSlot *row)
{
	CvgStore   *store = target->store;

	if (cvg_reasons_exist())
		cvg_wanting_each(target, row, note_row, store);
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

void
cvg_quarantine_wake_all(Oid relid)
{
	Oid			root = cvg_registered_root(relid);

	if (OidIsValid(root))
		cvg_store_open(root)->recheck_all = true;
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

void
cvg_quarantined_begin(CvgQuarantinedScan *s, Oid relid, int64 first, int64 last)
{
	s->snapshot = RegisterSnapshot(GetLatestSnapshot());
	s->snapshot->curcid = InvalidCommandId;
	cvg_shelf_begin(&s->rows, CVG_QUARANTINE, relid, first, last, s->snapshot);
}

void
cvg_quarantined_end(CvgQuarantinedScan *s)
{
	cvg_shelf_end(&s->rows);
	UnregisterSnapshot(s->snapshot);
}

bool
cvg_quarantine_note_rows(CvgStore *store, int max, int64 *last)
{
	CvgQuarantinedScan s;
	bool		more = true;

	if (*last == PG_INT64_MAX)
		return false;
	cvg_quarantined_begin(&s, store->relid, *last + 1, PG_INT64_MAX);
	for (int n = 0; n < max && (more = cvg_shelf_next(&s.rows)); n++)
	{
		(void) cvg_shelf_place(&s.rows, last);
		note_row(*last, store);
	}
	cvg_quarantined_end(&s);
	return more;
}
