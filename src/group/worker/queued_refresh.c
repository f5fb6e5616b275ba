/*-------------------------------------------------------------------------
 *
 * queued_refresh.c
 *	  Running another node's REFRESH MATERIALIZED VIEW while later rows are applied.
 *
 * Apply waits until we have a snapshot, so we take it first, and keep it through all waits.  With
 * REPEATABLE READ it also holds for the queries of volatile functions.  It does not hide what an
 * earlier plain refresh puts into another view, because the server writes those rows frozen.  After
 * a concurrent one, we may need a new snapshot (schema/run/concurrent_refresh.c).
 *
 * A snapshot may also come from snapshot_keeper.c.
 *
 * A snapshot does not survive a crash, an error or a TRUNCATE.  The next attempt can only use the
 * rows of its own time, and has converge.check() say so.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "group/worker/queued_refresh.h"
#include "node/backend/scope.h"
#include "node/backend/wait_event.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/damage.h"
#include "node/guc.h"
#include "node/shmem/refreshes.h"
#include "node/shmem/view_waits.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/run/arrival.h"
#include "schema/run/concurrent_refresh.h"
#include "schema/run/postponed_views.h"
#include "schema/run/run_command.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define LOOK_MS			50		/* how often we look whether earlier refreshes are done */
#define LOCK_PAUSE_MS	1000	/* after a lock timeout, for those who have queued behind us */

/* The server sees no deadlock with a refresh that waits, so its locks give way after this time. */
#define GUARD_MS		30000

/* The tables (OIDs) that cvg_guard_sources() has locked; in TopMemoryContext. */
static List *held = NIL;

/* Return the OIDs of the tables that have one of these names, and that we could lock at once. */
static List *
lock_tables(List *names)
{
	char	   *array = cvg_array_text(names);
	List	   *locked = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT oid FROM pg_class"
								 " WHERE relname = ANY ($1::name[]) AND relkind = 'r'"
								 " AND relpersistence <> 't'", "s", array))
	{
		if (ConditionalLockRelationOid(atooid(row[0]), AccessShareLock))
			locked = lappend_oid(locked, atooid(row[0]));
	}
	return locked;
}

void
cvg_guard_sources(List *refreshes)
{
	static TimestampTz looked_at = 0;
	static TimestampTz unwanted_at = 0;
	List	   *names = NIL;
	List	   *locked = NIL;
	MemoryContext old;

	if (held != NIL && !cvg_has_passed(looked_at, GetCurrentTimestamp(), LOCK_PAUSE_MS))
		return;
	looked_at = GetCurrentTimestamp();
	if (held == NIL || cvg_trusted_sql("SELECT FROM pg_locks WHERE relation = ANY ($1)"
									   " AND mode = 'AccessExclusiveLock'", "O", held) == 0)
		unwanted_at = looked_at;
	foreach_ptr(CvgPendingCommand, refresh, refreshes)
		names = list_concat(names, refresh->names);
	if (!cvg_has_passed(unwanted_at, looked_at, GUARD_MS))
		locked = lock_tables(names);
	foreach_oid(relid, held)
		UnlockRelationOid(relid, AccessShareLock);
	list_free(held);
	old = MemoryContextSwitchTo(TopMemoryContext);
	held = list_copy(locked);
	MemoryContextSwitchTo(old);
}

/* ERROR, to be retried, if a table that we have read was truncated since our snapshot. */
static void
check_sources(const CvgPendingCommand *job)
{
	if (cvg_trusted_sql("SELECT FROM pg_locks l JOIN pg_class c ON c.oid = l.relation"
						" WHERE l.pid = pg_backend_pid() AND c.relkind = 'r' AND c.oid >= 16384"
						"   AND c.relnamespace <> 'converge'::regnamespace"
						"   AND c.relfilenode <> pg_relation_filenode(c.oid)", "") == 0)
		return;
	cvg_kept_update(cvg_db(), (CvgKeptSnapshot) {cvg_pending_number(job), CVG_KEPT_NONE});
	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("a table of materialized view \"%s\" was rewritten while its refresh waited",
					cvg_pending_relation(job))));
}

/* Is an earlier refresh pending that has to end before this one? */
static bool
has_to_wait(const CvgPendingCommand *job)
{
	foreach_ptr(CvgPendingCommand, other, cvg_pending_all())
	{
		if (strcmp(other->id, job->id) == 0)
			break;
		if (cvg_pending_is_refresh(other) && cvg_pending_share_view(job, other))
			return true;
	}
	return false;
}

/* A queued refresh, and how its last attempt has ended. */
typedef struct Refresh
{
	CvgPendingCommand *job;
	const CvgCommand *command;
	const CvgPendingCommand *source;	/* see cvg_view_attempted() */
	ErrorData  *error;
	bool		is_overtaken;	/* it has found that it needs a new snapshot */
} Refresh;

/* Run the command of a Refresh, unless that is overtaken or covered.  A CvgAttemptFn. */
static void
run_command(void *arg)
{
	Refresh    *r = arg;
	int			nest = cvg_command_enter(r->command);	/* for its lock_timeout */

	cvg_pending_announce_computing(r->job);
	LockRelationOid(r->job->relid, cvg_refresh_lock_mode(r->command));
	AtEOXact_GUC(false, nest);
	if (!r->is_overtaken && cvg_refresh_is_overtaken(r->job, r->command))
		r->is_overtaken = true;
	else if (!r->is_overtaken || !cvg_refresh_is_covered(r->job, r->command))
		cvg_command_run(r->command, cvg_accept_ddl);
}

/* Try to run the refresh.  Returns 0 if it has succeeded or failed, or else how long to wait. */
static int
try_to_refresh(Refresh *r)
{
	if (has_to_wait(r->job))
		return LOOK_MS;
	r->source = cvg_postponed_source(r->job);
	r->error = cvg_attempt(run_command, r);
	return r->error != NULL && cvg_error_is_of_lock(r->error) ? LOCK_PAUSE_MS : 0;
}

/* Give a new transaction a kept snapshot, if it is taken, or else a new one. */
static void
take_snapshot(const CvgKeptSnapshot *kept)
{
	XactIsoLevel = XACT_REPEATABLE_READ;
	if (kept->state == CVG_KEPT_TAKEN)
		ImportSnapshot(NameStr(kept->name));
	cvg_suspend_in_transaction(CVG_CAPTURE, true);
	PushActiveSnapshot(GetTransactionSnapshot());
}

/* Wait until a refresh can run, and run it.  Its results are in a child of TopMemoryContext. */
static void
await_and_refresh(Refresh *r)
{
	CvgPendingCommand *job = r->job;
	int64		tried_at = cvg_boot_clock();
	int			wait_ms;

	MemoryContextSwitchTo(AllocSetContextCreate(TopMemoryContext, "pg_converge refresh",
												ALLOCSET_DEFAULT_SIZES));
	cvg_guard_sources(list_make1(job));
	cvg_pending_announce_snapshot(job);
	while ((wait_ms = try_to_refresh(r)) > 0)
	{
		MemoryContextReset(CurrentMemoryContext);
		(void) cvg_wait_latch(wait_ms, CVG_WAIT_SYNC);
		cvg_guard_sources(list_make1(job));

		/* a session may keep its lock for ever, so changes that wait behind us are lagging */
		if (wait_ms == LOCK_PAUSE_MS)
			cvg_view_waits_shorten(cvg_db(), cvg_boot_clock() - tried_at);
		tried_at = cvg_boot_clock();
	}
	if (r->error == NULL)
		check_sources(job);
}

/* Run an overtaken refresh in a new transaction.  Its view stays locked in between. */
static void
refresh_anew(Refresh *r)
{
	LockRelId	view = {r->job->relid, MyDatabaseId};
	LOCKMODE	mode = cvg_refresh_lock_mode(r->command);

	LockRelationIdForSession(&view, mode);
	PopActiveSnapshot();
	cvg_worker_commit();
	held = NIL;

	cvg_worker_begin();
	LockRelationOid(view.relId, mode);
	UnlockRelationIdForSession(&view, mode);
	take_snapshot(&(CvgKeptSnapshot) {0});
	await_and_refresh(r);
}

void
cvg_run_queued_refresh(CvgPendingCommand *job, const CvgCommand *command)
{
	Refresh		r = {job, command};
	CvgKeptSnapshot kept;
	bool		is_late;

	cvg_sql_begin();
	kept = cvg_kept_find(cvg_db(), cvg_pending_number(job));
	is_late = job->seen == CVG_PENDING_BEGUN && kept.state != CVG_KEPT_TAKEN;
	job->seen = CVG_PENDING_BEGUN;
	cvg_pending_update(job, NULL);
	cvg_sql_end();

	cvg_worker_begin();
	take_snapshot(&kept);
	await_and_refresh(&r);
	if (r.is_overtaken)
		refresh_anew(&r);
	if (is_late && r.error == NULL)
		cvg_damage_record(job->relid, CVG_DAMAGE_LATE_VIEW, job->relid, 0);
	PopActiveSnapshot();
	cvg_worker_commit();

	/* that snapshot does not show the present rows of the queue */
	cvg_sql_begin();
	cvg_pending_remove(job->id);
	cvg_command_conclude_refresh(command, r.error, r.source);
	cvg_sql_end();
}

void
cvg_run_postponed_refresh(const CvgPendingCommand *job, const CvgCommand *command)
{
	/* lock first, so that the snapshot shows the view's present owner */
	cvg_worker_begin();
	LockRelationOid(job->relid, cvg_refresh_lock_mode(command));
	take_snapshot(&(CvgKeptSnapshot) {0});

	/* a later refresh may have replaced this one */
	foreach_ptr(CvgPendingCommand, pending, cvg_pending_postponed())
	{
		if (strcmp(pending->id, job->id) != 0)
			continue;
		cvg_view_fill(job->id, job->relid);
		if (cvg_pending_is_refresh(job))
			cvg_damage_record(job->relid, CVG_DAMAGE_LATE_VIEW, job->relid, 0);
		cvg_command_set_result(job->id, NULL);
		cvg_pending_remove(job->id);
	}
	PopActiveSnapshot();
	cvg_worker_commit();
}
