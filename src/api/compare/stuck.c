/*-------------------------------------------------------------------------
 *
 * stuck.c
 *	  converge.stuck_entries, converge.quarantine_stuck() and converge.retry_quarantined().
 *
 * An entry is *stuck* if the receiver keeps failing on it.  quarantine_stuck() has the receiver
 * apply the entry without its failing row changes, which are set aside in
 * converge.change_quarantine.  The manager retries those changes.
 *
 * Only these workers can do the work, so both functions leave a request in shared memory and wait
 * for the result.  Neither is undone by a rollback.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_authid.h"
#include "node/backend/result_rows.h"
#include "node/backend/wait_event.h"
#include "node/catalog/change_quarantine.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/stuck_entry.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/table/user_tables.h"
#include "storage/value/key_text.h"
#include "utils/builtins.h"

#define POLL_MS				200

/*
 * How many more errors of the receiver quarantine_stuck() tolerates.  The attempt that is under way
 * began before the request and may fail; the next attempt must not.
 */
#define ALLOWED_ERRORS		1

/* Does the current user own this table, and see all its rows?  The name is qualified, or empty. */
static bool
owns_table(const char *name)
{
	List	   *parts = name[0] != '\0' ? cvg_name_list(name) : NIL;
	Oid			relid = list_length(parts) == 2 ?
		cvg_relation_named(strVal(linitial(parts)), strVal(lsecond(parts))) : InvalidOid;

	return OidIsValid(relid) && cvg_class_ownercheck(relid, GetUserId()) &&
		!cvg_rows_are_hidden(relid);
}

/* converge_internal.stat_get_stuck(): list the entry on which each peer's receiver is stuck. */
CVG_FUNCTION(stat_get_stuck)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);

	for (int i = 0; db != NULL && i < CVG_MAX_PEERS; i++)
	{
		CvgStuckEntry e;
		pid_t		pid = cvg_peer_get_at(db, i).pid;
		bool		allowed;
		char	   *key;

		if (!cvg_stuck_get(db, i, &e))
			continue;

		/* keys and messages may show the contents of rows */
		allowed = has_privs_of_role(GetUserId(), ROLE_PG_READ_ALL_STATS) ||
			owns_table(e.site.table);
		key = allowed ? cvg_packed_key_text(cvg_slice(e.site.key, e.site.key_len)) : NULL;
		cvg_put_row(fcinfo, cvg_col_text(e.peer), cvg_col_text(e.origin), cvg_col_int8(e.seq),
					cvg_col_time(e.stamp), cvg_col_text(e.site.table),
					cvg_col_text(cvg_op_name(e.site.op)), cvg_col_text(key),
					cvg_col_text(unpack_sql_state(e.sqlerrcode)),
					cvg_col_text(allowed ? e.error : "<insufficient privilege>"),
					cvg_col_text(allowed ? e.context : NULL), cvg_col_int8(e.attempts),
					cvg_col_time(e.since), cvg_col_if(pid != 0, Int32GetDatum(pid)),
					cvg_col_bool(e.site.movable));
	}
	return (Datum) 0;
}

/*
 * Raise an error if this transaction has written anything.  The worker that we are about to wait
 * for could not see the changes, and might wait for our locks.
 */
static void
check_nothing_written(const char *function)
{
	if (TransactionIdIsValid(GetTopTransactionIdIfAny()))
		ereport(ERROR,
				(errcode(ERRCODE_ACTIVE_SQL_TRANSACTION),
				 errmsg("cannot call %s in a transaction that has made changes", function),
				 errhint("Commit the transaction first.")));
}

/*
 * Return the slot number of a peer, and copy the entry that it is stuck on to *entry.  ERROR unless
 * the cause is a row change that can be quarantined.
 */
static int
find_stuck(CvgDb *db, const char *name, CvgStuckEntry *entry)
{
	int			peer = cvg_peer_find(db, name);

	if (peer < 0)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("peer \"%s\" does not exist", name),
				 errhint("See converge.stuck_entries for the peers whose replication is stuck.")));
	if (!cvg_stuck_get(db, peer, entry))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("replication from peer \"%s\" is not stuck on a transaction", name),
				 errhint("For connection errors, see last_error in converge.stat_peers.")));

	/* "site" is where apply has failed; "movable" says that setting changes aside would help */
	if (!entry->site.movable)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("entry " INT64_FORMAT
						" of replica id \"%s\" is not blocked by a failing row change",
						entry->seq, entry->origin),
				 errdetail("The last error was: %s.", entry->error),
				 errhint("See converge.check() for what to do.")));
	return peer;
}

/*
 * converge.quarantine_stuck(peer): wait until the receiver has applied its stuck entry without the
 * failing changes, and return the number of changes that it has quarantined.
 */
CVG_FUNCTION(quarantine_stuck)
{
	char	   *name = text_to_cstring(PG_GETARG_TEXT_PP(0));
	CvgDb	   *db = cvg_db();
	CvgStuckEntry entry;
	int			peer = find_stuck(db, name, &entry);
	int64		errors = cvg_peer_get_at(db, peer).errors;

	check_nothing_written("converge.quarantine_stuck()");

	/* repeat the request until the entry is applied here */
	while (cvg_intake_progress(cvg_slice_cstring(entry.origin), db) < entry.seq)
	{
		CvgPeerSlot slot = cvg_peer_get_at(db, peer);

		if (slot.paused || !slot.in_use)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("replication from peer \"%s\" is not running", name),
					 errhint("If it is paused, call converge.peer_resume() first.")));
		if (slot.errors > errors + ALLOWED_ERRORS)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("could not apply entry " INT64_FORMAT " of replica id \"%s\": %s",
							entry.seq, entry.origin, slot.last_error),
					 errdetail("Its failing changes will be quarantined when apply reaches "
							   "them.")));
		cvg_stuck_order_quarantine(db, peer, &entry);
		(void) ConditionVariableTimedSleep(&db->changed, POLL_MS, cvg_wait_event(CVG_WAIT_SYNC));
	}
	ConditionVariableCancelSleep();
	PG_RETURN_INT64(cvg_change_quarantine_count(entry.origin, entry.seq));
}

/*
 * converge.retry_quarantined(): have the manager retry all quarantined changes, wait for that, and
 * return the number that remain.
 */
CVG_FUNCTION(retry_quarantined)
{
	CvgDb	   *db = cvg_db();
	uint64		request;

	check_nothing_written("converge.retry_quarantined()");
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	request = ++cvg_retry_requests(db)->asked;
	LWLockRelease(&db->lock);
	for (;;)
	{
		bool		done;
		bool		running;

		LWLockAcquire(&db->lock, LW_SHARED);
		done = cvg_retry_requests(db)->done >= request;
		running = cvg_manager_pid(db) != 0;
		LWLockRelease(&db->lock);
		if (done)
			break;
		if (!running)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("pg_converge manager is not running in this database"),
					 errhint("See the server log.")));
		cvg_wake_manager(db);
		(void) ConditionVariableTimedSleep(&db->changed, POLL_MS, cvg_wait_event(CVG_WAIT_SYNC));
	}
	ConditionVariableCancelSleep();
	PG_RETURN_INT64(cvg_change_quarantine_count(NULL, 0));
}
