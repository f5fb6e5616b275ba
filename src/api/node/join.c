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

static CvgJoin
join_now(CvgDb *db)
{
	CvgJoin		now;

	LWLockAcquire(&db->lock, LW_SHARED);
	now = db->join;
	LWLockRelease(&db->lock);
	return now;
}

CVG_FUNCTION(join)
{
	char	   *peer = text_to_cstring(PG_GETARG_TEXT_PP(0));
	CvgDb	   *db = cvg_db();
	CvgJoin		now;

	if (!superuser())
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("must be superuser to replace the rows of this node")));
	if (cvg_xactlog_pending())
		ereport(ERROR,
				(errcode(ERRCODE_ACTIVE_SQL_TRANSACTION),
				 errmsg("cannot join in a transaction that has changed replicated tables")));
	(void) cvg_peer_conninfo(peer, false);

	/* tell the manager; writes are refused from now on */
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	now = db->join;
	if (now.state == CVG_JOIN_NONE)
	{
		db->join = (CvgJoin) {.state = CVG_JOIN_FENCING};
		strlcpy(db->join.peer, peer, CVG_NAME_LEN);
	}
	LWLockRelease(&db->lock);
	if (now.state != CVG_JOIN_NONE && now.peer[0] != '\0' && strcmp(now.peer, peer) != 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("this node is taking over the rows of peer \"%s\" already", now.peer),
				 errhint("See converge.stat_join.")));
	cvg_wake_manager(db);
	if (!PG_GETARG_BOOL(1))
		PG_RETURN_BOOL(false);

	ConditionVariablePrepareToSleep(&db->changed);
	while ((now = join_now(db)).state != CVG_JOIN_NONE)
	{
		cvg_snapshot_give_back(fcinfo);
		(void) ConditionVariableTimedSleep(&db->changed, 1000, cvg_wait_event(CVG_WAIT_SYNC));
	}
	ConditionVariableCancelSleep();
	cvg_snapshot_renew(fcinfo);
	if (now.error[0] != '\0')
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("could not take over the rows of peer \"%s\"", peer),
				 errdetail("%s", now.error),
				 errhint("Nothing has changed here. See the server log of both nodes.")));
	PG_RETURN_BOOL(true);
}

CVG_FUNCTION(stat_get_join)
{
	CvgJoin		join = join_now(cvg_db());
	bool		any = join.peer[0] != '\0';

	return cvg_return_row(fcinfo,
						  cvg_col_text(join.peer),
						  cvg_col_text(!any ? NULL : join.error[0] != '\0' && join.state == CVG_JOIN_NONE ? "failed" : state_names[join.state]),
						  cvg_col_text(any ? join.table_name : NULL),
						  cvg_col_if(any, Int64GetDatum(join.rows)),
						  cvg_col_if(any, Int64GetDatum(join.bytes)));
}
