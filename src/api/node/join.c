/*-------------------------------------------------------------------------
 *
 * join.c
 *	  join() and stat_get_join(): start copying a peer's rows, and show the progress.  The manager and a
 *	  receiver do the work (group/join.c).
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "api/columns.h"
#include "catalog/snapshot.h"
#include "guc.h"
#include "log/attach.h"
#include "log/xactlog.h"
#include "storage/condition_variable.h"
#include "utils/builtins.h"
#include "wait_event.h"

static const char *const state_names[] = {
	[CVG_JOIN_NONE] = "done",
	[CVG_JOIN_FENCING] = "fencing",
	[CVG_JOIN_COPYING] = "copying",
	[CVG_JOIN_CATCHING_UP] = "catching up",
};

/* Tell the manager; writes are refused from now on. */
static void
start(CvgDb *db, const char *peer)
{
	char		busy[CVG_NAME_LEN] = "";

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (db->join.state != CVG_JOIN_NONE)
		strlcpy(busy, db->join.peer, CVG_NAME_LEN);
	else
	{
		memset(&db->join, 0, sizeof(db->join));
		strlcpy(db->join.peer, peer, CVG_NAME_LEN);
		db->join.state = CVG_JOIN_FENCING;
	}
	LWLockRelease(&db->lock);
	if (busy[0] != '\0' && strcmp(busy, peer) != 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("this node is taking over the rows of peer \"%s\" already", busy),
				 errhint("See converge.stat_join.")));
	cvg_wake_manager(db);
}

/* Wait for the join to end.  Returns its error message, or "". */
static char *
await_end(FunctionCallInfo fcinfo, CvgDb *db)
{
	CvgJoinState state;
	char		error[CVG_ERROR_LEN];

	ConditionVariablePrepareToSleep(&db->changed);
	for (;;)
	{
		LWLockAcquire(&db->lock, LW_SHARED);
		state = db->join.state;
		strlcpy(error, db->join.error, CVG_ERROR_LEN);
		LWLockRelease(&db->lock);
		if (state == CVG_JOIN_NONE)
			break;
		cvg_snapshot_give_back(fcinfo);
		(void) ConditionVariableTimedSleep(&db->changed, 1000, cvg_wait_event(CVG_WAIT_SYNC));
	}
	ConditionVariableCancelSleep();
	cvg_snapshot_renew(fcinfo);
	return pstrdup(error);
}

CVG_FUNCTION(join)
{
	char	   *peer = text_to_cstring(PG_GETARG_TEXT_PP(0));
	CvgDb	   *db = cvg_db();
	char	   *error;

	if (!superuser())
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("must be superuser to replace the rows of this node")));
	if (cvg_xactlog_pending())
		ereport(ERROR,
				(errcode(ERRCODE_ACTIVE_SQL_TRANSACTION),
				 errmsg("cannot join in a transaction that has changed replicated tables")));
	(void) cvg_peer_conninfo(peer, false);
	start(db, peer);
	if (!PG_GETARG_BOOL(1))
		PG_RETURN_BOOL(false);
	error = await_end(fcinfo, db);
	if (error[0] != '\0')
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("could not take over the rows of peer \"%s\"", peer),
				 errdetail("%s", error),
				 errhint("Nothing has changed here. See the server log of both nodes.")));
	PG_RETURN_BOOL(true);
}

CVG_FUNCTION(stat_get_join)
{
	CvgDb	   *db = cvg_db();
	CvgJoin		join;
	bool		any;

	LWLockAcquire(&db->lock, LW_SHARED);
	join = db->join;
	LWLockRelease(&db->lock);
	any = join.peer[0] != '\0';
	return cvg_return_row(fcinfo,
						  cvg_col_text(join.peer),
						  cvg_col_text(!any ? NULL : join.error[0] != '\0' && join.state == CVG_JOIN_NONE ? "failed" : state_names[join.state]),
						  cvg_col_text(any ? join.table_name : NULL),
						  cvg_col_if(any, Int64GetDatum(join.rows)),
						  cvg_col_if(any, Int64GetDatum(join.bytes)));
}
