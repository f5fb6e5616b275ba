/*-------------------------------------------------------------------------
 *
 * queued_refresh.c
 *	  Running another node's REFRESH MATERIALIZED VIEW while later rows are applied.
 *
 * Apply waits until we have a snapshot, so we take it first, and keep it through all waits.  With
 * REPEATABLE READ it also holds for the queries of volatile functions.  It does not hide what an
 * earlier refresh puts into another view, because the server writes those rows frozen.
 *
 * A snapshot does not survive a crash or an error.  The next attempt can only use the rows of its
 * own time, and has converge.check() say so.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/worker/queued_refresh.h"
#include "node/backend/scope.h"
#include "node/backend/wait_event.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/damage.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/run/arrival.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

#define LOOK_MS			50		/* how often we look whether earlier refreshes are done */
#define LOCK_PAUSE_MS	1000	/* after a lock timeout, for those who have queued behind us */

/* Does one refresh read the view of another, or have the same? */
static bool
reads_view_of(const CvgPendingCommand *reader, const CvgPendingCommand *other)
{
	return cvg_pending_uses(reader, cvg_slice_cstring(linitial(other->names)));
}

/* Is an earlier refresh pending that has to end before this one? */
static bool
has_to_wait(const CvgPendingCommand *job)
{
	foreach_ptr(CvgPendingCommand, other, cvg_pending_all())
	{
		if (strcmp(other->id, job->id) == 0)
			break;
		if (cvg_pending_is_refresh(other) &&
			(reads_view_of(job, other) || reads_view_of(other, job)))
			return true;
	}
	return false;
}

/* Run a CvgCommand and record its result.  Called in a subtransaction. */
static void
run_command(void *command)
{
	cvg_command_run_pending(command);
}

/* Try to run the refresh.  Returns 0 if it is done, or else how long to wait. */
static int
try_to_refresh(const CvgPendingCommand *job, const CvgCommand *command)
{
	ErrorData  *error;

	if (has_to_wait(job))
		return LOOK_MS;
	error = cvg_attempt(run_command, unconstify(CvgCommand *, command));
	if (error != NULL && error->sqlerrcode != ERRCODE_LOCK_NOT_AVAILABLE &&
		error->sqlerrcode != ERRCODE_T_R_DEADLOCK_DETECTED)
		ReThrowError(error);
	return error != NULL ? LOCK_PAUSE_MS : 0;
}

void
cvg_run_queued_refresh(CvgPendingCommand *job, const CvgCommand *command)
{
	bool		is_late = job->seen == CVG_PENDING_BEGUN;
	int			wait_ms;

	cvg_worker_activity(command->text);
	cvg_sql_begin();
	job->seen = CVG_PENDING_BEGUN;
	cvg_pending_update(job, NULL);
	cvg_sql_end();

	cvg_worker_begin();
	XactIsoLevel = XACT_REPEATABLE_READ;
	cvg_suspend_in_transaction(CVG_CAPTURE, true);
	PushActiveSnapshot(GetTransactionSnapshot());
	cvg_pending_announce_snapshot(job);
	MemoryContextSwitchTo(AllocSetContextCreate(CurrentMemoryContext, "pg_converge refresh",
												ALLOCSET_DEFAULT_SIZES));
	while ((wait_ms = try_to_refresh(job, command)) > 0)
	{
		MemoryContextReset(CurrentMemoryContext);
		(void) cvg_wait_latch(wait_ms, CVG_WAIT_SYNC);
	}
	if (is_late)
		cvg_damage_record(job->relid, CVG_DAMAGE_LATE_VIEW, job->relid, 0);
	cvg_pending_remove(job->id);
	PopActiveSnapshot();
	cvg_worker_commit();
}
