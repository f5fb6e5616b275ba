/*-------------------------------------------------------------------------
 *
 * standby.c
 *	  Sending a branch only what would survive a failover to a synchronous standby.
 *
 * Only a commit can wait for a standby, and those who serve a branch are in the middle of a
 * statement.  So they start a background worker, the *standby waiter*.  In a *round* it records our
 * entries as certain, so that they keep their numbers at a promotion (core/log/incarnation.h), and
 * then commits with synchronous_commit = on.  One round serves all who wait.  These are two
 * transactions, so that nobody else waits for the row of converge.node while the standby is away.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "access/xact.h"
#include "access/xlog.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/node.h"
#include "node/peer/branch_peers.h"
#include "node/peer/worker_main.h"
#include "node/shmem/activity.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/sql/sql.h"
#include "replication/branch/standby.h"
#include "storage/ipc.h"
#include "storage/log/changelog.h"
#include "utils/guc.h"

#define PATIENCE_US		INT64CONST(5000000) /* less than a branch waits for an answer */
#define START_US		INT64CONST(1000000) /* between two attempts to start the worker */
#define IDLE_US			INT64CONST(600000000)	/* it exits after this long without a round */
#define LOOK_MS			1000

/* A point in this node's history. */
typedef struct Position
{
	int32		origin;			/* ours at that time */
	int64		seq;			/* of that origin */
	XLogRecPtr	lsn;
} Position;

/* The shared state of one database, under CvgDb.lock. */
typedef struct Standby
{
	Latch	   *latch;			/* of the worker; NULL if none runs */
	int64		started_at;		/* when one was last started, by cvg_boot_clock() */
	bool		is_wanted;		/* somebody waits for a round that has not begun */
	Position	safe;			/* up to here, all would survive a failover */
	ConditionVariable round_ended;
} Standby;

/* Initialize the zeroed Standby of a database. */
static void
reset_standby(void *state)
{
	ConditionVariableInit(&((Standby *) state)->round_ended);
}

CvgDbArea	cvg_standby_area = {"pg_converge standby", sizeof(Standby), 0, reset_standby};

/* ----------------------------------------------------------------
 *		Waiting
 * ----------------------------------------------------------------
 */

/* Is this server set up to wait for a standby? */
static bool
has_standby(void)
{
	return GetConfigOption("synchronous_standby_names", false, false)[0] != '\0';
}

/* Would all up to a position survive a failover?  The caller holds CvgDb.lock. */
static bool
is_safe(const Standby *s, Position p)
{
	return s->safe.origin == p.origin && s->safe.seq >= p.seq && s->safe.lsn >= p.lsn;
}

/* Ask for a round unless the position is safe, and return whether one is needed. */
static bool
ask_for_round(CvgDb *db, Position p, int64 now)
{
	Standby    *s = cvg_db_area(&cvg_standby_area, db);
	bool		needed;
	bool		starts;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	needed = !is_safe(s, p);
	s->is_wanted |= needed;
	starts = needed && s->latch == NULL && now - s->started_at >= START_US;
	if (starts)
		s->started_at = now;
	if (needed && s->latch != NULL)
		SetLatch(s->latch);
	LWLockRelease(&db->lock);
	if (starts)
		(void) cvg_worker_launch("cvg_standby_waiter_main", "standby waiter", db->node_name,
								 MyDatabaseId, NULL, NULL);
	return needed;
}

/* Wait until a position is safe. */
static void
await_position(CvgDb *db, Position p)
{
	Standby    *s = cvg_db_area(&cvg_standby_area, db);
	int64		began_at = cvg_boot_clock();

	ConditionVariablePrepareToSleep(&s->round_ended);
	for (int64 now = began_at; ask_for_round(db, p, now); now = cvg_boot_clock())
	{
		if (now - began_at >= PATIENCE_US)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("node \"%s\" cannot serve branches until its synchronous standby has "
							"its changes",
							db->node_name),
					 s->latch == NULL ?
						 errhint("No background worker slot may be free on that node. Increase "
								 "max_worker_processes.") :
						 errhint("See pg_stat_replication and synchronous_standby_names on that "
								 "node.")));
		(void) ConditionVariableTimedSleep(&s->round_ended, LOOK_MS,
										   cvg_wait_event(CVG_WAIT_STANDBY));
	}
	ConditionVariableCancelSleep();
}

void
cvg_await_standby(CvgDb *db)
{
	Position	p = {db->origin};

	if (!has_standby())
		return;
	p.seq = cvg_log_own_watermark(db);
	p.lsn = cvg_committed_lsn(db);
	LWLockAcquire(&db->lock, LW_SHARED);
	p.lsn = Max(p.lsn, cvg_db_origins(db)->apply_lsn);
	LWLockRelease(&db->lock);
	await_position(db, p);
}

/* A transaction is visible before shared memory has its position, so all that has begun counts. */
void
cvg_await_standby_for_rows(CvgDb *db)
{
	if (has_standby() && cvg_caller_branch() != NULL)
		await_position(db, (Position) {db->origin, cvg_last_seq(db), GetXLogInsertRecPtr()});
}

/* ----------------------------------------------------------------
 *		The worker
 * ----------------------------------------------------------------
 */

/* Make all that has committed safe, and return how far that is.  Waits as long as it takes. */
static Position
run_round(CvgDb *db, Position last)
{
	Position	p = {db->origin};

	p.seq = cvg_log_own_watermark(db);
	if (p.origin != last.origin || p.seq != last.seq)
	{
		cvg_worker_set("synchronous_commit", "off");
		cvg_sql_begin();

		/* aborted seqs at the end of the log are used again after a crash */
		cvg_node_confirm(p.origin, Min(p.seq, cvg_committed_seq(db)));
		cvg_commit_is_routine(db);
		cvg_sql_end();
	}

	/* the server waits only for a transaction that has an id, and has written WAL */
	cvg_worker_set("synchronous_commit", "on");
	cvg_worker_begin();
	(void) GetTopTransactionId();
	p.lsn = cvg_log_message("pg_converge", "", 0);
	cvg_commit_is_routine(db);
	cvg_worker_commit();

	/* a request to terminate ends that wait too */
	CHECK_FOR_INTERRUPTS();
	return p;
}

/* At exit, let another worker start. */
static void
unregister_waiter(int code, Datum arg)
{
	CvgDb	   *db = (CvgDb *) DatumGetPointer(arg);
	Standby    *s = cvg_db_area(&cvg_standby_area, db);

	LWLockReleaseAll();
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (s->latch == MyLatch)
		s->latch = NULL;
	LWLockRelease(&db->lock);
}

/*
 * Publish the result of our last round, and set *wanted to whether another is asked for.  Returns
 * false if we are not the database's worker.
 */
static bool
report_round(CvgDb *db, Position safe, bool *wanted)
{
	Standby    *s = cvg_db_area(&cvg_standby_area, db);
	bool		is_ours;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	is_ours = db->dboid == MyDatabaseId && (s->latch == NULL || s->latch == MyLatch);
	if (is_ours)
	{
		s->latch = MyLatch;
		s->safe = safe;
		*wanted = s->is_wanted;
		s->is_wanted = false;
	}
	LWLockRelease(&db->lock);
	ConditionVariableBroadcast(&s->round_ended);
	return is_ours;
}

void
cvg_standby_waiter_main(Datum arg)
{
	Position	safe = {0};
	int64		idle_since = cvg_boot_clock();
	bool		wanted = false;
	CvgDb	   *db;

	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(false);

	/* a commit whose wait is canceled returns as if the standby had answered */
	pqsignal(SIGINT, SIG_IGN);
	db = cvg_db_find(MyDatabaseId);
	if (db == NULL)
		return;
	before_shmem_exit(unregister_waiter, PointerGetDatum(db));
	while (report_round(db, safe, &wanted) && cvg_manager_wanted(db) && db->ready &&
		   cvg_boot_clock() - idle_since < IDLE_US)
	{
		if (wanted)
		{
			safe = run_round(db, safe);
			idle_since = cvg_boot_clock();
		}
		else
		{
			cvg_worker_idle();
			(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_STANDBY);
		}
		(void) cvg_worker_reload();
	}
}
