/*-------------------------------------------------------------------------
 *
 * resync.c
 *	  converge.resync() and converge.stat_get_resync(): start a resync, and show its progress.
 *
 * A *resync* catches up with a peer by merging its rows, without using the change log.  The
 * receiver, the background worker for that peer, does the work (group/copy/resync.c).  A session
 * requests it by incrementing a counter in shared memory.  The receiver publishes the numbers of
 * the last request that it has finished, and of the last that has succeeded.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/result_rows.h"
#include "node/backend/wait_event.h"
#include "node/guc.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/release_snapshot.h"
#include "storage/condition_variable.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/rows/row_filter.h"
#include "utils/builtins.h"

/* The state of a request. */
typedef enum Outcome
{
	PENDING,
	SUCCEEDED,
	FAILED,
	PAUSED,
	NO_LINK						/* the peer was removed in the meantime */
} Outcome;

/*
 * Return the state of request *number.  If *number is 0, first make a request and store its number
 * there.  A peer that was configured a moment ago may have no slot yet; then *number stays 0.  For
 * a finished request, the peer's last error is copied to "error", of CVG_ERROR_LEN bytes.
 */
static Outcome
make_or_poll_request(CvgDb *db, const char *peer, uint32 *number, char *error)
{
	Outcome		outcome = PENDING;
	CvgPeerSlot *slot;

	Assert(!LWLockHeldByMe(&db->lock));
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot = cvg_peer_slot(db, peer);
	if (slot == NULL || cvg_resync_state(db, slot)->requested < *number)
		outcome = *number == 0 ? PENDING : NO_LINK;
	else if (*number != 0 && cvg_resync_state(db, slot)->answered >= *number)
	{
		outcome = cvg_resync_state(db, slot)->succeeded >= *number ? SUCCEEDED : FAILED;
		strlcpy(error, slot->last_error, CVG_ERROR_LEN);
	}
	else if (slot->paused)
		outcome = PAUSED;
	else if (*number == 0)
	{
		*number = ++cvg_resync_state(db, slot)->requested;
		slot->retry_at = 0;
	}
	LWLockRelease(&db->lock);
	return outcome;
}

/* ERROR unless the request is pending or has succeeded. */
static void
check_outcome(Outcome outcome, const char *peer, const char *error)
{
	if (outcome == PENDING || outcome == SUCCEEDED)
		return;
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("could not resync with peer \"%s\"", peer),
			 outcome == FAILED ? errdetail_internal("%s", error) :
			 outcome == PAUSED ? errdetail("The peer is paused.") :
			 errdetail("The peer was removed from converge.peers."),
			 outcome == PAUSED ? errhint("Call converge.peer_resume() first.") : 0));
}

/*
 * converge.resync(peer, wait): request a resync, and optionally wait for its end.  Returns true if
 * it has finished.
 */
CVG_FUNCTION(resync)
{
	char	   *peer = text_to_cstring(PG_GETARG_TEXT_PP(0));
	bool		wait = PG_GETARG_BOOL(1);
	CvgDb	   *db = cvg_db();
	char		error[CVG_ERROR_LEN] = "";
	uint32		number = 0;
	Outcome		outcome;

	/* raises an error unless the peer is configured */
	(void) cvg_peer_conninfo(peer, false);
	cvg_check_has_all_rows(peer, "copy rows from");
	if (!cvg_exchange)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot resync while converge.exchange is off")));

	/* the merge might need the rows that this transaction has locked */
	if (wait && cvg_xactlog_pending())
		ereport(ERROR,
				(errcode(ERRCODE_ACTIVE_SQL_TRANSACTION),
				 errmsg("cannot wait for a resync in a transaction that has modified replicated "
						"tables")));

	ConditionVariablePrepareToSleep(&db->changed);
	for (;;)
	{
		bool		is_new = number == 0;

		outcome = make_or_poll_request(db, peer, &number, error);

		/* the manager is the worker that starts the receivers */
		if (is_new)
			cvg_wake_manager(db);
		if (outcome != PENDING || (!wait && number != 0))
			break;

		/* a resync can take hours, and our snapshot would hold back VACUUM */
		cvg_snapshot_give_back(fcinfo);
		(void) ConditionVariableTimedSleep(&db->changed, 100, cvg_wait_event(CVG_WAIT_SYNC));
	}
	ConditionVariableCancelSleep();
	cvg_snapshot_renew(fcinfo);
	check_outcome(outcome, peer, error);
	PG_RETURN_BOOL(outcome == SUCCEEDED);
}

/*
 * converge.stat_get_resync(): return the peer and the merged rows of the running resync, or no row.
 */
CVG_FUNCTION(stat_get_resync)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);
	char		peer[CVG_NAME_LEN] = "";
	int64		rows = 0;

	if (db == NULL)
		return (Datum) 0;
	LWLockAcquire(&db->lock, LW_SHARED);
	for (const CvgPeerSlot *slot = cvg_db_peers(db)->slots;
		 slot < cvg_db_peers(db)->slots + CVG_MAX_PEERS; slot++)
	{
		if (!slot->in_use || !cvg_resync_runs(db, slot))
			continue;
		strlcpy(peer, slot->name, CVG_NAME_LEN);
		rows = cvg_resync_state(db, slot)->rows_merged;
	}
	LWLockRelease(&db->lock);
	if (peer[0] != '\0')
		cvg_put_row(fcinfo, cvg_col_text(peer), cvg_col_int8(rows));
	return (Datum) 0;
}
