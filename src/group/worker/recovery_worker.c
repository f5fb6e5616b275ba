/*-------------------------------------------------------------------------
 *
 * recovery_worker.c
 *	  The worker that recovers a restored office from its branches.
 *
 * group/recovery/course.h has the steps.  The manager cannot take them itself, since a lost
 * migration may run for long.  It keeps this worker running while a branch is named.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "group/recovery/course.h"
#include "group/worker/workers.h"
#include "miscadmin.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/recovery.h"
#include "node/catalog/terms.h"
#include "node/peer/worker_main.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/apply/apply.h"
#include "storage/log/attach.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* How often the worker looks for news. */
#define LOOK_MS			200

/*
 * After a stop or an error it pauses this long, or so many times as long as the attempt has taken.
 * An attempt may lock the tables that a person has to fill.
 */
#define PAUSE_MS		1000
#define PAUSE_FACTOR	4

/* An error such as a lock timeout is reported when it has come for this long. */
#define ERRORS_MS		30000

static BackgroundWorkerHandle *worker = NULL;

/* Record one delay for all named branches. */
static void
delay_all(CvgDelay delay)
{
	cvg_sql_begin();
	foreach_ptr(CvgNamedBranch, branch, cvg_named_branches())
		cvg_recovery_set_delay(branch->name, delay);
	cvg_sql_end();
}

void
cvg_recovery_worker_tend(CvgDb *db)
{
	pid_t		pid;
	bool		is_due;

	if (worker != NULL && GetBackgroundWorkerPid(worker, &pid) != BGWH_STOPPED)
		return;
	if (worker != NULL)
		pfree(worker);
	worker = NULL;
	cvg_worker_begin();
	is_due = cvg_branches() != NIL && cvg_named_branches() != NIL;
	cvg_worker_commit();
	if (is_due && !cvg_worker_launch("cvg_recovery_worker_main", "recovery", db->node_name,
									 MyDatabaseId, NULL, &worker))
		delay_all((CvgDelay) {"no background worker slot is free",
				  "Increase max_worker_processes, and restart the server."});
}

void
cvg_recovery_worker_stop(void)
{
	if (worker != NULL)
		TerminateBackgroundWorker(worker);
}

/* Advance the recovery, and set the CvgRecoveryState "arg".  A CvgAttemptFn. */
static void
advance(void *arg)
{
	CvgDb	   *db;

	cvg_sql_step_begin();
	db = cvg_db();
	cvg_sql_step_end();
	cvg_apply_init(NULL, NULL, NULL, db->replica_id);
	*(CvgRecoveryState *) arg = cvg_recovery_advance(db);
}

/* Pause after an attempt that began at this time, or until a person has answered. */
static void
pause_after(TimestampTz began_at)
{
	TimestampTz ended_at = GetCurrentTimestamp();
	int64		pause_ms = Max(PAUSE_MS,
							   PAUSE_FACTOR * TimestampDifferenceMilliseconds(began_at, ended_at));
	bool		has_news = false;

	while (!has_news && !cvg_has_passed(ended_at, GetCurrentTimestamp(), pause_ms))
	{
		cvg_worker_rest(LOOK_MS * INT64CONST(1000), CVG_WAIT_SYNC);
		cvg_sql_step_begin();
		has_news = cvg_recovery_has_news(began_at);
		cvg_sql_step_end();
	}
}

PGDLLEXPORT void cvg_recovery_worker_main(Datum arg);

/* Main function of the worker.  "arg" is the OID of the database. */
void
cvg_recovery_worker_main(Datum arg)
{
	MemoryContext mcxt;
	CvgRecoveryState state = CVG_RECOVERY_UNDER_WAY;
	TimestampTz worked_at = GetCurrentTimestamp();

	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(false);
	mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge recovery", ALLOCSET_DEFAULT_SIZES);
	while (state != CVG_RECOVERY_OVER)
	{
		TimestampTz began_at = GetCurrentTimestamp();
		ErrorData  *error;

		MemoryContextSwitchTo(mcxt);
		error = cvg_worker_attempt(advance, &state);
		MemoryContextSwitchTo(mcxt);
		if (error == NULL)
			worked_at = GetCurrentTimestamp();
		else
			ereport(LOG,
					(errcode(error->sqlerrcode),
					 errmsg("could not recover from branches: %s", error->message),
					 errhint("This is tried again.")));
		if (error != NULL && cvg_has_passed(worked_at, GetCurrentTimestamp(), ERRORS_MS))
			delay_all((CvgDelay) {"recovery fails again and again",
					  "See the server log. If a session holds a lock that the recovery needs, "
					  "end it.",
					  .details = psprintf("The error is: %s", error->message)});
		MemoryContextSwitchTo(mcxt);
		if (error != NULL || state == CVG_RECOVERY_STOPPED)
			pause_after(began_at);
		else
			cvg_worker_rest(LOOK_MS * INT64CONST(1000), CVG_WAIT_SYNC);
		(void) cvg_worker_reload();
		cvg_worker_idle();
		MemoryContextSwitchTo(TopMemoryContext);
		MemoryContextReset(mcxt);
	}
}
