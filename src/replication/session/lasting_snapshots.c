/*-------------------------------------------------------------------------
 *
 * lasting_snapshots.c
 *	  Recording the snapshots with which a session may yet read tables that it has not locked.
 *
 * A statement locks the tables that it names before it takes its snapshot.  Only two things get to
 * other tables with the same snapshot: a later statement at REPEATABLE READ or SERIALIZABLE, and a
 * user's function.  Such a snapshot is *lasting*; node/shmem/late_snapshots.h says why it matters.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/shmem/late_snapshots.h"
#include "replication/session/read_wait.h"
#include "steps.h"
#include "utils/snapmgr.h"

/*
 * Record the statement's snapshot if it is lasting, and new.  At READ COMMITTED, it is lasting if
 * the statement's plan calls a user's function, or if it has no plan.
 */
static void
record_snapshot(const PlannedStmt *plan)
{
	CvgDb	   *db;

	if ((IsolationUsesXactSnapshot() && cvg_has_lasting_snapshot()) ||
		(db = cvg_db_find(MyDatabaseId)) == NULL)
		return;
	if (IsolationUsesXactSnapshot() || plan == NULL || cvg_has_lasting_snapshot() ||
		cvg_calls_users_function(db, plan))
		cvg_lasting_snapshot_taken(db);
}

/* Our step in ExecutorStart(): record a lasting snapshot, and go on. */
void
cvg_lasting_snapshots_executor_start(CvgExecution *e)
{
	if (unlikely(IsolationUsesXactSnapshot() || e->query->plannedstmt->invalItems != NIL))
		record_snapshot(e->query->plannedstmt);
	cvg_executor_go_on(e);
}

/* Our step in ProcessUtility(): the same, for a command such as COPY or DO. */
void
cvg_lasting_snapshots_utility(CvgUtility *u)
{
	const Node *stmt = u->statement->utilityStmt;

	if (IsolationUsesXactSnapshot() ? FirstSnapshotSet : IsA(stmt, DoStmt) || IsA(stmt, CallStmt))
		record_snapshot(NULL);
	cvg_utility_go_on(u);
}
