/*-------------------------------------------------------------------------
 *
 * job_takers.c
 *	  Which roles have lately taken rows with SKIP LOCKED on this node.
 *
 * That clause is how workers share a queue, and it keeps them apart only within one node.  So each
 * node notes in shared memory who has used it on which table, and tells its peers among its facts.
 * check() warns of a table that two nodes have noted (api/check/findings/leader.sql).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "funcapi.h"
#include "group/setup/clients.h"
#include "leader/leader.h"
#include "node/backend/result_rows.h"
#include "node/backend/worker_xact.h"
#include "parser/parsetree.h"
#include "steps.h"
#include "utils/timestamp.h"

/* Beyond so many, the note that is oldest makes room. */
#define MAX_TAKERS	64

/* A role that has taken rows from a table.  CvgDb.lock protects the array of these. */
typedef struct Taker
{
	Oid			relid;
	Oid			role;
	bool		asks_for_leader;
	int			pid;			/* a session that has done so lately */
	TimestampTz taken_at;
} Taker;

CvgDbArea	cvg_job_takers_area = {"pg_converge job takers", sizeof(Taker) * MAX_TAKERS};

static bool is_session_trusted = false;

void
cvg_job_takers_trust_session(void)
{
	is_session_trusted = true;
}

/* Return the place for a note: that of the same taker, or else the oldest. */
static Taker *
place_for(CvgDb *db, const Taker *note)
{
	Taker	   *takers = cvg_db_area(&cvg_job_takers_area, db);
	Taker	   *oldest = takers;

	for (Taker *t = takers; t < takers + MAX_TAKERS; t++)
	{
		if (t->relid == note->relid && t->role == note->role &&
			t->asks_for_leader == note->asks_for_leader)
			return t;
		if (t->taken_at < oldest->taken_at)
			oldest = t;
	}
	return oldest;
}

/* Note that this session has taken rows from a table. */
static void
note_taker(Oid relid)
{
	static const struct config_generic *setting = NULL;
	CvgDb	   *db = cvg_db_peek();
	Taker		note = {
		relid, GetSessionUserId(), cvg_asks_for_leader(), MyProcPid, GetCurrentTimestamp()
	};
	const Taker *known;

	if (setting == NULL)
		setting = cvg_find_option(CVG_REQUIRE_LEADER);

	/* by turning the setting off for itself, a role says that its workers may run everywhere */
	if (db == NULL || (!note.asks_for_leader && setting->source > PGC_S_DATABASE))
		return;

	/* busy workers take the lock once a second; a torn read costs at most this one note */
	known = place_for(db, &note);
	if (known->relid == relid && known->taken_at > note.taken_at - USECS_PER_SEC)
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	*place_for(db, &note) = note;
	LWLockRelease(&db->lock);
}

/* Run a statement that has row marks, and note its tables with SKIP LOCKED if it got any row. */
static pg_noinline void
run_and_note(CvgExecution *e)
{
	const PlannedStmt *plan = e->query->plannedstmt;

	cvg_executor_go_on(e);

	/* a count of no rows is a row too, but only the lock of a row assigns a transaction id */
	if (e->query->estate->es_processed == 0 || is_session_trusted || cvg_is_worker() ||
		!TransactionIdIsValid(GetTopTransactionIdIfAny()))
		return;
	foreach_node(PlanRowMark, mark, plan->rowMarks)
	{
		if (mark->waitPolicy == LockWaitSkip && mark->rti == mark->prti)
			note_taker(rt_fetch(mark->rti, plan->rtable)->relid);
	}
}

/* Our step in ExecutorRun(). */
void
cvg_job_takers_executor_run(CvgExecution *e)
{
	if (unlikely(e->query->plannedstmt->rowMarks != NIL))
		run_and_note(e);
	else
		cvg_executor_go_on(e);
}

/* converge_internal.job_takers(): return the notes. */
CVG_FUNCTION(job_takers)
{
	CvgDb	   *db = cvg_db_peek();
	Taker		takers[MAX_TAKERS];

	InitMaterializedSRF(fcinfo, 0);
	if (db == NULL)
		return (Datum) 0;
	LWLockAcquire(&db->lock, LW_SHARED);
	memcpy(takers, cvg_db_area(&cvg_job_takers_area, db), sizeof(takers));
	LWLockRelease(&db->lock);
	for (const Taker *t = takers; t < takers + MAX_TAKERS; t++)
	{
		if (OidIsValid(t->relid))
			cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(t->relid)),
						cvg_col(ObjectIdGetDatum(t->role)), cvg_col_bool(t->asks_for_leader),
						cvg_col(Int32GetDatum(t->pid)), cvg_col_time(t->taken_at));
	}
	return (Datum) 0;
}
