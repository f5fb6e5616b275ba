/*-------------------------------------------------------------------------
 *
 * sweep.c
 *	  The manager looks again at quarantined rows.
 *
 * Local writes do not look for the rows that they set free, and DDL may change what is allowed.
 * So the manager goes through all quarantined rows after either has happened, and now and then.
 *
 * After DDL it first goes through the tombstones of unreadable keys (storage/table/relkey.c).  Such
 * a key may be the new name of a row that is here, if another node has renamed a label before this
 * one.  A transaction that began before the DDL may add such a tombstone later, so the periodic
 * pass includes them too, unless the server has been idle since the last one.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/versions.h"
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

/* How often it goes through all rows even if nothing was written: a CHECK may read the clock. */
#define SWEEP_INTERVAL_MS	(10 * 60 * 1000)

/* Where the manager is in the quarantined rows; a pass may take several calls. */
static struct
{
	bool		under_way;
	bool		failed;			/* a table was passed over */
	CvgShelf	shelf;
	Oid			relid;
	int64		keyhash;
	int64		written;		/* watermark of own entries when it began */
	TimestampTz began;			/* the last pass that was periodic, or through both shelves */
	uint64		activity;		/* cvg_activity_version() before the last one through both */
	bool		defined;		/* no definition has changed since it began */
	bool		by_column;		/* all members go by the age of each claim (core/row/claims.h) */
}			sweep;

/* A constraint may have gone, or come. */
static void
table_changed(Datum arg, Oid relid)
{
	if (!OidIsValid(relid) || relid >= FirstNormalObjectId)
		sweep.defined = false;
}

/*
 * A domain, the labels of an enum, a function, or what a value of a reg* type names may have
 * changed.
 */
static const int caches[] = {TYPEOID, ENUMOID, PROCOID, AUTHOID, NAMESPACEOID, TSCONFIGOID};

static void
object_changed(Datum arg, int cacheid, uint32 hash)
{
	sweep.defined = false;
}

/* The next table, after one, that has rows to look at, or reasons; InvalidOid: none. */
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
	if (sweep.shelf == CVG_QUARANTINE && cvg_reasons_exist())
		other = cvg_reasons_next_table(after);
	cvg_worker_commit();
	return !OidIsValid(result) || (OidIsValid(other) && other < result) ? other : result;
}

/*
 * Look at the next rows of a table, in a transaction of its own; false when the table is done.  An
 * error, say in a user's trigger, must not end the manager: it is logged, and the table is tried
 * again in the next pass.  So is a table whose lock we cannot get soon, because the manager has
 * other work.
 */
static bool
sweep_table(Oid relid)
{
	MemoryContext mcxt = CurrentMemoryContext;
	volatile bool more = false;

	cvg_invalid_allowed = true;
	PG_TRY();
	{
		cvg_apply_begin();
		(void) set_config_option("session_replication_role", "replica", PGC_SUSET,
								 PGC_S_SESSION, GUC_ACTION_LOCAL, true, 0, false);
		(void) set_config_option("lock_timeout", SWEEP_LOCK_TIMEOUT, PGC_SUSET,
								 PGC_S_SESSION, GUC_ACTION_LOCAL, true, 0, false);
		PushActiveSnapshot(GetTransactionSnapshot());
		if (SearchSysCacheExists1(RELOID, ObjectIdGetDatum(relid)) &&
			cvg_rel_by_oid(relid) != NULL)
		{
			CvgStore   *store = cvg_store_open(relid);

			more = cvg_quarantine_note_rows(store, sweep.shelf, SWEEP_ROWS, &sweep.keyhash);
			if (!more && cvg_reasons_exist())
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

/* Begin a pass, if anything was written here since the last one began. */
static bool
begin_sweep(void)
{
	int64		written = cvg_log_own_watermark(cvg_db());
	TimestampTz now = GetCurrentTimestamp();
	bool		by_column = cvg_all_run(cvg_db(), CVG_RELEASE_CLAIMS, NULL);
	uint64		activity = cvg_activity_version();
	bool		periodic = cvg_has_passed(sweep.began, now, SWEEP_INTERVAL_MS);
	bool		both = !sweep.defined || sweep.failed || (periodic && activity != sweep.activity);

	if (sweep.began == 0)
		cvg_watch_relcache(table_changed);
	for (int i = 0; i < lengthof(caches) && sweep.began == 0; i++)
		CacheRegisterSyscacheCallback(caches[i], object_changed, (Datum) 0);
	if (!both && !periodic && sweep.written == written && sweep.by_column == by_column)
		return false;
	sweep.shelf = both ? CVG_TOMBSTONES : CVG_QUARANTINE;
	sweep.defined = true;
	sweep.by_column = by_column;
	sweep.failed = false;
	sweep.relid = InvalidOid;
	sweep.written = written;
	sweep.began = both || periodic ? now : sweep.began;
	sweep.activity = both ? activity : sweep.activity;
	return true;
}

void
cvg_quarantine_sweep(void)
{
	TimestampTz enough = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), SWEEP_BUDGET_MS);
	MemoryContext old = CurrentMemoryContext;

	if (!sweep.under_way)
	{
		cvg_worker_begin();	/* we hear of changed definitions */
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
