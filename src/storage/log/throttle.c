/*-------------------------------------------------------------------------
 *
 * throttle.c
 *	  Slowing commits down while another node is further behind than converge.max_lag.
 *
 * core/stream/lag_control.h computes the lag and the pause.  The committing sessions that have the
 * setting measure the lag themselves, one of them every few milliseconds; the others read its
 * result.  So it costs nothing while it is off, and needs no process.
 *
 * A session pauses in a resource release callback, after its commit is visible and its locks are
 * released, so nobody waits for it.  As in commit_wait.c, it is too late for an ERROR there.  A
 * cancel request ends the pause.  Inside a procedure it stays pending, to stop one that commits in
 * a loop.  Otherwise it is dropped, or the client could be told that a committed write has failed.
 *
 * The *lag* is, roughly, the age of the oldest of our transactions that a member has not applied.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/stream/lag_control.h"
#include "node/backend/wait_event.h"
#include "node/guc.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "steps.h"
#include "storage/log/throttle.h"
#include "tcop/pquery.h"
#include "utils/resowner.h"

/* For so long after a commit under converge.max_lag, the members' reports are passed on quickly. */
#define WATCH_US	INT64CONST(5000000)

/* The latest measurement of one database and its samples, in shared memory. */
typedef struct LagControl
{
	pg_atomic_uint64 measured_at;	/* by cvg_boot_clock() */
	pg_atomic_uint64 lag;		/* the largest of any member then, in microseconds */

	/* under CvgDb.lock */
	int32		origin;			/* our origin when the samples below were taken */
	CvgCommitTimes commits;		/* when our transactions were committed */
	CvgApplyPace paces[CVG_MAX_MEMBERS];	/* how fast each member applies; indexed like
											 * CvgMemberTable */
	TimestampTz connected_at[CVG_MAX_MEMBERS];	/* when each was last seen connected to us */
} LagControl;

static CvgDbArea area = {"pg_converge lag control", sizeof(LagControl)};

static CvgDb *committing = NULL;	/* the current transaction may have to pause */
static bool in_procedure = false;	/* it is committed by a procedure, which goes on */
static int64 owed_us = 0;		/* pauses add up until they are worth a sleep */

/*
 * Return how a member gets our transactions: over a connection to us, through other nodes, or not
 * at all.  Updates *connected_at.  The caller holds CvgDb.lock.
 */
static CvgLagRoute
route_of(const CvgMemberSlot *member, TimestampTz *connected_at)
{
	/* a member that waits for a lock is connected for long after its last request */
	*connected_at = member->server_pid != 0 ? GetCurrentTimestamp() :
		Max(*connected_at, member->pulled_at);
	if (!cvg_reported_lately(member->received_at))
		return CVG_LAG_UNREACHABLE;
	if (member->server_pid != 0)
		return CVG_LAG_CONNECTED;

	/* a member that was connected to us until recently has lost that connection */
	return cvg_reported_lately(*connected_at) ? CVG_LAG_UNREACHABLE : CVG_LAG_INDIRECT;
}

/*
 * Take a sample of our last commit and of each member's progress, and return the largest lag in
 * microseconds.
 */
static int64
measure_lag(CvgDb *db, LagControl *control, int64 now, int64 max_lag)
{
	int			own = cvg_own_slot(db);
	int64		everywhere = PG_INT64_MAX;
	int64		lag = 0;

	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	if (own < 0)
		return 0;
	if (control->origin != db->origin)
	{
		control->origin = db->origin;
		control->commits.n = 0;
		memset(control->paces, 0, sizeof(control->paces));
	}

	/* find the last seq that all members with data have; older samples are no longer needed */
	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		if (cvg_member_counts(&cvg_db_members(db)->slots[i]))
			everywhere = Min(everywhere, cvg_db_members(db)->slots[i].progress[own]);
	}

	cvg_commit_times_add(&control->commits,
						 (CvgLagSample) {cvg_committed_seq(db), now},
						 everywhere);
	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		const CvgMemberSlot *member = &cvg_db_members(db)->slots[i];
		int64		its_lag;

		if (!cvg_member_counts(member))
			continue;
		cvg_apply_pace_add(&control->paces[i], (CvgLagSample) {member->progress[own], now},
						   max_lag);
		its_lag = cvg_lag_of_member(&control->commits, &control->paces[i],
									route_of(member, &control->connected_at[i]), now, max_lag);
		lag = Max(lag, its_lag);
	}
	return lag;
}

/* Return the largest lag of any member, and measure it again if the last result is too old. */
static int64
current_lag(CvgDb *db, int64 max_lag)
{
	LagControl *control = cvg_db_area(&area, db);
	int64		now = cvg_boot_clock();

	Assert(!LWLockHeldByMe(&db->lock));
	if (now - (int64) pg_atomic_read_u64(&control->measured_at) >= CVG_LAG_TICK_US)
	{
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		if (now - (int64) pg_atomic_read_u64(&control->measured_at) >= CVG_LAG_TICK_US)
		{
			pg_atomic_write_u64(&control->lag, (uint64) measure_lag(db, control, now, max_lag));
			pg_write_barrier();
			pg_atomic_write_u64(&control->measured_at, (uint64) now);
		}
		LWLockRelease(&db->lock);
	}
	pg_read_barrier();
	return (int64) pg_atomic_read_u64(&control->lag);
}

/* Sleep for owed_us once that has reached a millisecond, or until interrupted.  Raises no error. */
static void
pay_pause(void)
{
	int64		until = cvg_boot_clock() + owed_us;

	if (owed_us < 1000)
		return;
	while (owed_us >= 1000)
	{
		ResetLatch(MyLatch);
		if (QueryCancelPending || ProcDiePending ||
			(WaitLatch(MyLatch, WL_LATCH_SET | WL_TIMEOUT | WL_POSTMASTER_DEATH, owed_us / 1000,
					   cvg_wait_event(CVG_WAIT_LAG)) & WL_POSTMASTER_DEATH))
			until = 0;
		owed_us = Max(until - cvg_boot_clock(), 0);
	}
	if (QueryCancelPending && !in_procedure)
	{
		QueryCancelPending = false;
		ereport(WARNING,
				(errmsg("canceling the pause for converge.max_lag due to user request"),
				 errdetail("The transaction has already committed.")));
	}
}

/* Pause after a commit, for as long as the lag of the other nodes demands. */
void
cvg_throttle_after_locks(bool committed)
{
	CvgDb	   *db = committing;
	int64		max_lag = cvg_max_lag_ms * INT64CONST(1000);

	CVG_ASSERT_ARMED(db != NULL);
	if (likely(db == NULL))
		return;
	committing = NULL;
	if (!committed)
		return;
	owed_us += cvg_lag_pause(current_lag(db, max_lag), max_lag);
	pay_pause();
}

void
cvg_throttle_commit(CvgDb *db)
{
	if (likely(cvg_max_lag_ms == 0))
		return;

	/* registering a wait event can fail, so do it before the commit */
	(void) cvg_wait_event(CVG_WAIT_LAG);
	committing = db;
	cvg_arm(CVG_ON_ROWS);
	in_procedure = ActivePortal != NULL;
}

bool
cvg_throttle_watches(CvgDb *db)
{
	LagControl *control = cvg_db_area(&area, db);
	int64		at = (int64) pg_atomic_read_u64(&control->measured_at);

	return at != 0 && cvg_boot_clock() - at < WATCH_US;
}

void
cvg_throttle_init(void)
{
	cvg_db_area_add(&area);
}
