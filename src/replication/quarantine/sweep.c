/*-------------------------------------------------------------------------
 *
 * sweep.c
 *	  Checking in the background whether quarantined rows can return to their tables.
 *
 * A local write may free a unique value that a quarantined row wants, and does not look for such
 * rows.  DDL may drop or change a constraint.  So the manager makes a *pass* over all quarantined
 * rows after either has happened, and every ten minutes.  This file only lists the rows, in a
 * transaction of apply.  Before that commits, contest.c decides which of them belong in their
 * table.
 *
 * After DDL a pass first goes through the tombstones of unreadable keys (storage/table/relkey.c).
 * Such a key may be the new name of a row that is here, if another node has renamed an enum label
 * before this node has.  A transaction that began before the DDL may add such a tombstone later, so
 * the periodic pass includes them too, unless the server has been idle since the last one.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/damage.h"
#include "node/shmem/activity.h"
#include "replication/apply/apply_int.h"
#include "storage/log/attach.h"
#include "storage/log/changelog.h"
#include "storage/quarantine/quarantine.h"
#include "storage/table/relcache.h"
#include "utils/inval.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"
#include "utils/timestamp.h"

/* How long the manager waits for a lock. */
#define SWEEP_LOCK_TIMEOUT	"500ms"

/* How many rows the manager looks at per transaction, and how long one call may take. */
#define SWEEP_ROWS		1000
#define SWEEP_BUDGET_MS	300

/* The interval of passes even if nothing was written: a CHECK may read the clock. */
#define SWEEP_INTERVAL_MS	(10 * 60 * 1000)

/* The current pass, or else the last one.  A pass may take several calls. */
static struct
{
	bool		under_way;
	bool		failed;			/* a table was skipped after an error */
	CvgShelf	shelf;			/* the shelf, ... */
	Oid			relid;			/* ... the table ... */
	int64		keyhash;		/* ... and the key hash that the pass has reached */
	int64		written;		/* how far this node's own change log went when the pass began */
	TimestampTz began;			/* start of the last pass that was periodic, or over both shelves */
	uint64		activity;		/* cvg_activity_version() before the last pass over both shelves; it
								 * stays the same while the server is idle */
	bool		defined;		/* no definition has changed since the pass began */
}			sweep;

/*
 * Ask for a new pass if a user's table has changed, since its constraints may have.  This is a
 * relcache callback.
 */
static void
table_changed(Datum arg, Oid relid)
{
	if (!OidIsValid(relid) || relid >= FirstNormalObjectId)
		sweep.defined = false;
}

/*
 * The syscaches of objects that decide whether a value is valid: domains, enum labels, functions,
 * and what a value of a reg* type names.
 */
static const int caches[] = {TYPEOID, ENUMOID, PROCOID, AUTHOID, NAMESPACEOID, TSCONFIGOID};

/* Ask for a new pass, because an object in one of "caches" has changed.  A syscache callback. */
static void
object_changed(Datum arg, int cacheid, uint32 hash)
{
	sweep.defined = false;
}

/*
 * Return the table with the next larger OID that has work on the current shelf, or InvalidOid.
 * Work means tombstones of unreadable keys, or else quarantined rows or reasons.  Runs a
 * transaction of its own.
 */
static Oid
next_table(Oid after)
{
	Oid			result = after;
	Oid			other = InvalidOid;

	cvg_worker_begin();
	do
		result = cvg_shelf_next_table(sweep.shelf, result);
	while (sweep.shelf == CVG_TOMBSTONES && OidIsValid(result) &&
		   !cvg_shelf_has(CVG_TOMBSTONES, result, CVG_ODD_KEYHASH, CVG_ODD_KEYHASH_END, NULL));
	if (sweep.shelf == CVG_QUARANTINE)
		other = cvg_reasons_next_table(after);
	cvg_worker_commit();
	return !OidIsValid(result) || (OidIsValid(other) && other < result) ? other : result;
}

/*
 * Check the next SWEEP_ROWS rows of a table on the current shelf, in a transaction of its own, and
 * return whether there are more.  After the last, delete the reasons of rows that are no longer
 * quarantined.  An error, say in a user's trigger, must not end the manager: it is logged, and the
 * table is tried again in the next pass.  So is a table whose lock we cannot get soon, because the
 * manager has other work.
 */
static bool
sweep_table(Oid relid)
{
	MemoryContext mcxt = CurrentMemoryContext;
	volatile bool more = false;

	/* a value that its column cannot have keeps its row quarantined, and is no error */
	cvg_invalid_allowed = true;
	PG_TRY();
	{
		cvg_apply_begin();
		(void) set_config_option("session_replication_role", "replica", PGC_SUSET,
								 PGC_S_SESSION, GUC_ACTION_LOCAL, true, 0, false);
		(void) set_config_option("lock_timeout", SWEEP_LOCK_TIMEOUT, PGC_SUSET,
								 PGC_S_SESSION, GUC_ACTION_LOCAL, true, 0, false);
		PushActiveSnapshot(GetTransactionSnapshot());

		/* a row that was lost with its page has not given up its values */
		if (cvg_has_damage(relid, CVG_DAMAGE_UNREADABLE))
			sweep.failed = true;
		else if (SearchSysCacheExists1(RELOID, ObjectIdGetDatum(relid)) &&
				 cvg_rel_by_oid(relid) != NULL)
		{
			CvgStore   *store = cvg_store_open(relid);

			more = cvg_quarantine_note_rows(store, sweep.shelf, SWEEP_ROWS, &sweep.keyhash);
			if (!more)
			{
				cvg_shelf_lock_quarantined(store->relid);
				cvg_reasons_purge(relid);
			}
		}
		PopActiveSnapshot();
		(void) cvg_apply_commit();
	}
	PG_CATCH();
	{
		MemoryContextSwitchTo(mcxt);
		sweep.failed = true;
		if (geterrcode() != ERRCODE_LOCK_NOT_AVAILABLE)
			EmitErrorReport();
		cvg_worker_recover();
	}
	PG_END_TRY();
	MemoryContextSwitchTo(mcxt);
	return more;
}

/*
 * Prepare a pass and return true, if one is due.  The pass covers both shelves after DDL or an
 * error, and periodically unless the server is idle.  It covers only quarantined rows after local
 * writes, and in the other periodic passes.
 */
static bool
begin_sweep(void)
{
	int64		written = cvg_log_own_watermark(cvg_db());
	TimestampTz now = GetCurrentTimestamp();
	uint64		activity = cvg_activity_version();
	bool		periodic = cvg_has_passed(sweep.began, now, SWEEP_INTERVAL_MS);
	bool		both = !sweep.defined || sweep.failed || (periodic && activity != sweep.activity);

	/* register the callbacks at the first call */
	if (sweep.began == 0)
		cvg_watch_relcache(table_changed);
	for (int i = 0; i < lengthof(caches) && sweep.began == 0; i++)
		CacheRegisterSyscacheCallback(caches[i], object_changed, (Datum) 0);
	if (!both && !periodic && sweep.written == written)
		return false;
	sweep.shelf = both ? CVG_TOMBSTONES : CVG_QUARANTINE;
	sweep.defined = true;
	sweep.failed = false;
	sweep.relid = InvalidOid;
	sweep.written = written;
	sweep.began = both || periodic ? now : sweep.began;
	sweep.activity = both ? activity : sweep.activity;
	return true;
}

/*
 * Begin a pass if one is due, and continue the current pass for about SWEEP_BUDGET_MS.  The manager
 * calls this regularly, outside a transaction.
 */
void
cvg_quarantine_sweep(void)
{
	TimestampTz enough = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), SWEEP_BUDGET_MS);
	MemoryContext old = CurrentMemoryContext;

	if (!sweep.under_way)
	{
		cvg_worker_begin();	/* this also runs the invalidation callbacks */
		PushActiveSnapshot(GetTransactionSnapshot());
		sweep.under_way = begin_sweep();
		PopActiveSnapshot();
		cvg_worker_commit();
	}
	while (sweep.under_way && GetCurrentTimestamp() < enough)
	{
		CHECK_FOR_INTERRUPTS();
		if (OidIsValid(sweep.relid) && sweep_table(sweep.relid))
			continue;
		sweep.relid = next_table(sweep.relid);
		sweep.keyhash = PG_INT64_MIN;
		sweep.under_way = OidIsValid(sweep.relid) || sweep.shelf == CVG_TOMBSTONES;
		if (!OidIsValid(sweep.relid))
			sweep.shelf = CVG_QUARANTINE;
	}
	MemoryContextSwitchTo(old);
}

void
cvg_quarantine_sweep_now(void)
{
	MemoryContext old = CurrentMemoryContext;
	bool		was_allowed = cvg_invalid_allowed;

	Assert(!sweep.under_way);
	sweep.shelf = CVG_QUARANTINE;
	for (Oid relid = next_table(InvalidOid); OidIsValid(relid); relid = next_table(relid))
	{
		for (sweep.keyhash = PG_INT64_MIN; sweep_table(relid);)
			CHECK_FOR_INTERRUPTS();
	}
	cvg_invalid_allowed = was_allowed;
	MemoryContextSwitchTo(old);
}
