/*-------------------------------------------------------------------------
 *
 * retry_changes.c
 *	  Retrying quarantined changes.
 *
 * A *quarantined change* is another node's write to one row that has failed here, and was stored in
 * converge.change_quarantine (apply_subxact.c).  The manager retries them.
 *
 * A *pass* takes all changes in the order in which they arrived, in short transactions, since the
 * manager has other work.  Passes follow each other with a growing pause, or at once when
 * converge.retry_quarantined() asks.  A change that still fails stays, with its latest error.
 *
 * A change is applied and removed in one transaction, so a crash neither loses nor repeats it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/manager_state.h"
#include "node/sql/sql.h"
#include "replication/apply/apply_int.h"
#include "utils/snapmgr.h"

/* How long one transaction goes on, and how long it waits for a lock. */
#define BUDGET_US			200000
#define RETRY_LOCK_TIMEOUT	"500ms"

/* The pause between two passes doubles within these limits while no change gets through. */
#define MIN_PAUSE_US		(2 * USECS_PER_SEC)
#define MAX_PAUSE_US		(60 * USECS_PER_SEC)

/* The pause is also at least this many times as long as the pass before it. */
#define PAUSE_PER_WORK		10

/* The current pass, or else the last one.  Times are by cvg_boot_clock(). */
static struct
{
	bool		under_way;
	uint64		request;		/* the number of the latest request when it began */
	int64		last_id;		/* the change that was tried last */
	bool		any_applied;	/* has any change succeeded? */
	int64		began_at;
	int64		pause;
	int64		next_at;		/* when the next pass is due */
}			pass;

/*
 * Retry the next changes of the pass for BUDGET_US, in one transaction.  Returns whether there are
 * more.
 */
static bool
retry_some(void)
{
	MemoryContext caller = CurrentMemoryContext;
	int64		enough = cvg_boot_clock() + BUDGET_US;
	CvgApply   *ap = cvg_apply_state();
	MemoryContext mcxt;
	bool		more = true;

	Assert(pass.under_way);
	cvg_apply_begin();
	(void) set_config_option("session_replication_role", "replica", PGC_SUSET, PGC_S_SESSION,
							 GUC_ACTION_LOCAL, true, 0, false);
	(void) set_config_option("lock_timeout", RETRY_LOCK_TIMEOUT, PGC_SUSET, PGC_S_SESSION,
							 GUC_ACTION_LOCAL, true, 0, false);
	mcxt = AllocSetContextCreate(ap->xact_mcxt, "pg_converge retry", ALLOCSET_DEFAULT_SIZES);

	while (more && cvg_boot_clock() < enough)
	{
		CvgQuarantinedChange change;
		int			nest;

		CHECK_FOR_INTERRUPTS();
		MemoryContextReset(mcxt);
		MemoryContextSwitchTo(mcxt);
		PushActiveSnapshot(GetTransactionSnapshot());
		nest = cvg_codec_enter();	/* DateStyle and so on, as at the first attempt */
		more = cvg_change_quarantine_next(pass.last_id, &change);
		if (more)
		{
			pass.last_id = change.id;
			pass.any_applied |= cvg_apply_quarantined(ap, &change);
		}
		cvg_codec_leave(nest);
		PopActiveSnapshot();
	}
	(void) cvg_apply_commit();
	MemoryContextSwitchTo(caller);
	return more;
}

/* End the pass, schedule the next one, and wake the sessions that have waited for this one. */
static void
end_pass(CvgDb *db)
{
	MemoryContext caller = CurrentMemoryContext;
	int64		now = cvg_boot_clock();

	/*
	 * A quarantined change keeps all nodes from removing the tombstones (records of deleted rows)
	 * that it may need.  Lift those limits for the changes that are gone.
	 */
	cvg_sql_begin();
	cvg_change_quarantine_lift_limits(db);
	cvg_sql_end();
	MemoryContextSwitchTo(caller);
	pass.under_way = false;
	pass.pause = pass.any_applied ? MIN_PAUSE_US :
									Min(Max(pass.pause * 2, MIN_PAUSE_US), MAX_PAUSE_US);
	pass.next_at = now + Max(pass.pause, (now - pass.began_at) * PAUSE_PER_WORK);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_retry_requests(db)->done = pass.request;
	LWLockRelease(&db->lock);
	ConditionVariableBroadcast(&db->changed);
}

/* Prepare a pass and return true, if one was requested or is due. */
static bool
begin_pass(CvgDb *db)
{
	CvgRetryRequests requests;
	int64		now = cvg_boot_clock();

	Assert(!pass.under_way);
	LWLockAcquire(&db->lock, LW_SHARED);
	requests = *cvg_retry_requests(db);
	LWLockRelease(&db->lock);

	/* no call of converge.retry_quarantined() is outstanding, so go by the time */
	if (requests.asked == requests.done)
	{
		if (!cvg_change_quarantine_any(db))
		{
			pass.pause = 0;
			pass.next_at = now + MIN_PAUSE_US;
		}
		if (now < pass.next_at)
			return false;
	}
	pass.request = requests.asked;
	pass.last_id = 0;
	pass.any_applied = false;
	pass.began_at = now;
	return true;
}

/*
 * Retry some quarantined changes, if a pass is under way or due.  The manager calls this in each
 * iteration of its loop, outside a transaction.
 */
void
cvg_retry_changes(CvgDb *db)
{
	if (!pass.under_way)
		pass.under_way = begin_pass(db);
	if (!pass.under_way)
		return;
	if (retry_some())
		cvg_wake_manager(db);	/* have the manager call us again at once */
	else
		end_pass(db);
}
