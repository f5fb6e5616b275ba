/*-------------------------------------------------------------------------
 *
 * start_join.c
 *	  join() and stat_get_join(): start copying a peer's rows, and show the progress.  The manager
 *	  and a receiver do the work (group/copy/join.c).
 *
 * A join replaces the replicated rows of this node with those of a peer.  It has three phases:
 * *fencing* waits for writers and receivers to end, *copying* gets the rows, and *catching up*
 * applies what the other members have written meanwhile.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "group/members/membership_calls.h"
#include "group/setup/setup.h"
#include "group/setup/start_join.h"
#include "node/backend/error_causes.h"
#include "node/backend/result_rows.h"
#include "node/backend/wait_event.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/shmem/join_state.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/release_snapshot.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/condition_variable.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "utils/builtins.h"

#define NOTICE_MS	5000		/* between two notices about the progress */

/*
 * A copy that has begun to fill tables is retried for ever.  A caller stops waiting after so many
 * errors.
 */
#define MAX_FAULTS	3

/* The phases of a join as converge.stat_join shows them. */
static const char *const state_names[] = {
	[CVG_JOIN_NONE] = "done",
	[CVG_JOIN_FENCING] = "fencing",
	[CVG_JOIN_COPYING] = "copying",
	[CVG_JOIN_CATCHING_UP] = "catching up",
};

void
cvg_join_request(CvgDb *db, const char *peer)
{
	CvgJoin		now = cvg_join_begin_fencing(db, peer);

	if (now.state != CVG_JOIN_NONE && now.peer[0] != '\0' && strcmp(now.peer, peer) != 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("this node is already copying data from peer \"%s\"", now.peer),
				 errhint("See converge.stat_join.")));
	cvg_wake_manager(db);
}

/* Send a notice that says how far the join is, or what holds it up. */
static void
report_progress(CvgDb *db, const CvgJoin *join)
{
	CvgPeerSlot link = cvg_peer_get(db, join->peer);
	const char *problem = link.state == CVG_PEER_FAILED ? link.last_error : "";
	char	   *detail;

	Assert(!IsTransactionOrTransactionBlock());
	cvg_step_begin();
	detail = cvg_trusted_text("SELECT format('%s of %s tables are complete.', tables_done, tables)"
							  " || coalesce(' About ' || time_left || ' to go.', '')"
							  " FROM converge.stat_join WHERE tables > 0", "");
	cvg_step_commit();
	ereport(NOTICE,
			(problem[0] != '\0' ? errmsg("retrying after an error: %s", problem) :
				 join->state == CVG_JOIN_CATCHING_UP ? errmsg("catching up with the other nodes") :
				 join->rows == 0 ? errmsg("waiting for the first rows") :
								   errmsg("copied %lld rows (%lld MB) so far, now copying table %s",
										  (long long) join->rows, (long long) (join->bytes >> 20),
										  join->table_name),
			 detail != NULL && problem[0] == '\0' ? errdetail_internal("%s", detail) : 0));
}

/* Raise the error that the copy keeps failing.  It goes on in the background. */
pg_noreturn static void
report_stuck(CvgDb *db, const CvgJoin *join)
{
	CvgPeerSlot link = cvg_peer_get(db, join->peer);

	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("could not finish copying data from peer \"%s\"", join->peer),
			 errdetail("%s", link.last_error),
			 errhint("The copy keeps what it has, and is retried in the background. "
					 "Remove the cause, and call the function again.")));
}

/*
 * Wait until the join has ended or reached a phase, and return its state then.  Raises an error if
 * the copy keeps failing.  Without fcinfo, the caller is outside a transaction, and notices report
 * the progress.
 */
static CvgJoin
await_state(CvgDb *db, CvgJoinState state, FunctionCallInfo fcinfo)
{
	TimestampTz told_at = GetCurrentTimestamp();
	CvgJoin		now;

	if (cvg_join_get(db).faults > 0)
		cvg_join_keep_rows(db); /* resets the faults, whose cause may be gone */
	ConditionVariablePrepareToSleep(&db->changed);
	while ((now = cvg_join_get(db)).state != CVG_JOIN_NONE && now.state != state)
	{
		if (now.state == CVG_JOIN_COPYING && now.faults >= MAX_FAULTS)
			report_stuck(db, &now);
		if (fcinfo != NULL)
			cvg_snapshot_give_back(fcinfo);
		else if (cvg_has_passed(told_at, GetCurrentTimestamp(), NOTICE_MS))
		{
			report_progress(db, &now);
			told_at = GetCurrentTimestamp();
		}
		(void) ConditionVariableTimedSleep(&db->changed, 1000, cvg_wait_event(CVG_WAIT_SYNC));
	}
	ConditionVariableCancelSleep();
	return now;
}

bool
cvg_join_await_rows(CvgDb *db)
{
	return await_state(db, CVG_JOIN_CATCHING_UP, NULL).error[0] == '\0';
}

void
cvg_join_await(CvgDb *db, const char *peer, FunctionCallInfo fcinfo)
{
	CvgJoin		now = await_state(db, CVG_JOIN_NONE, fcinfo);

	if (fcinfo != NULL)
		cvg_snapshot_renew(fcinfo);
	if (now.error[0] != '\0')
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("could not copy data from peer \"%s\"", peer),
				 errdetail("%s", now.error),
				 errhint("No rows were changed on this node. See the server logs of both nodes.")));
	if (fcinfo == NULL)
		ereport(NOTICE,
				(errmsg_plural("copied %lld row", "copied %lld rows", now.rows,
							   (long long) now.rows)));
}

/* Does an error mean that the peer has refused our login? */
static bool
is_refused_login(const ErrorData *error)
{
	return error->sqlerrcode == ERRCODE_INVALID_AUTHORIZATION_SPECIFICATION ||
		cvg_error_is(error, CVG_CAUSE_LOGIN_REFUSED) || cvg_error_is(error, CVG_CAUSE_NO_DATABASE);
}

/* The argument of log_in(). */
typedef struct Login
{
	const char *peer;
	const char *conninfo;
} Login;

/*
 * Connect to the peer of a Login.  Raises an error if that fails, or if the peer has not admitted
 * us.
 */
static void
log_in(void *arg)
{
	Login	   *login = arg;
	char	   *request = cvg_membership_request("identify", cvg_node_name,
												 "{\"as_member\": true}");
	ErrorData  *error;

	cvg_conn_close(cvg_conn_open(login->peer, login->conninfo, "pg_converge join()",
								 cvg_connect_timeout_s * 1000));

	/* other errors are the link's to report */
	(void) cvg_membership_ask(login->peer, login->conninfo, request, &error);
	if (error != NULL && error->sqlerrcode == ERRCODE_INVALID_AUTHORIZATION_SPECIFICATION)
		ReThrowError(error);
}

/*
 * Try to log in to the peer, and return whether that works.  A failure is a warning, since the join
 * waits for a peer that is down.  But a refused login does not go away by itself, so it is an error
 * if the caller is going to wait.
 */
static bool
peer_answers(const char *peer, const char *conninfo, bool wait)
{
	ErrorData  *error = cvg_attempt(log_in, &(Login) {peer, conninfo});

	cvg_rethrow_if_canceled(error);
	if (error == NULL)
		return true;
	if (wait && is_refused_login(error))
		ReThrowError(error);
	ereport(WARNING,
			(errcode(error->sqlerrcode),
			 errmsg_internal("%s", error->message),
			 error->detail != NULL ? errdetail_internal("%s", error->detail) : 0,
			 errhint("The join is waiting for the peer; see converge.stat_join.")));
	return false;
}

/* converge.join(): start to replace this node's rows with those of a peer, and wait if asked to. */
CVG_FUNCTION(join)
{
	char	   *peer = text_to_cstring(PG_GETARG_TEXT_PP(0));
	CvgDb	   *db = cvg_db();
	char	   *conninfo;

	if (!superuser())
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("must be superuser to replace the rows of this node")));
	if (cvg_xactlog_pending())
		ereport(ERROR,
				(errcode(ERRCODE_ACTIVE_SQL_TRANSACTION),
				 errmsg("cannot join in a transaction that has modified replicated tables")));

	/* a witness, which only votes, and a node that has left get the error for a write */
	if (cvg_own_state() == CVG_NODE_WITNESS || cvg_own_state() == CVG_NODE_LEFT)
		cvg_check_takes_writes(db);
	conninfo = cvg_peer_conninfo(peer, false);

	/* a dump brings the sequences of the peer, with its sequence offset */
	if (cvg_exchange && peer_answers(peer, conninfo, PG_GETARG_BOOL(1)) &&
		cvg_own_numbers().number == 0 &&
		!TransactionIdIsValid(GetTopTransactionIdIfAny()))
		cvg_group_run(fcinfo, CVG_TASK_ID_SHARE);
	cvg_join_request(db, peer);
	if (PG_GETARG_BOOL(1))
		cvg_join_await(db, peer, fcinfo);
	PG_RETURN_BOOL(PG_GETARG_BOOL(1));
}

/* converge.stat_get_join(): return the peer, phase and progress of the current or latest join. */
CVG_FUNCTION(stat_get_join)
{
	CvgJoin		join = cvg_join_get(cvg_db());
	bool		any = join.peer[0] != '\0';

	return cvg_return_row(fcinfo, cvg_col_text(join.peer),
						  cvg_col_text(!any ? NULL :
										   join.error[0] != '\0' && join.state == CVG_JOIN_NONE ?
											  "failed" :
											  state_names[join.state]),
						  cvg_col_text(any ? join.table_name : NULL),
						  cvg_col_if(any, Int64GetDatum(join.rows)),
						  cvg_col_if(any, Int64GetDatum(join.bytes)));
}
