/*-------------------------------------------------------------------------
 *
 * join.c
 *	  The phases of a join, in which this node copies all replicated rows of a peer.
 *
 * converge.join() and join_group() start a join (group/setup/start_join.c).  The manager then calls
 * cvg_join_tend(), which starts each phase when the previous one is done:
 *	fencing		 Transactions that have written here end, new ones are refused, and the receivers
 *				 exit, so that nothing else advances progress.
 *	copying		 Only the receiver for the chosen peer runs (join_copy.c).
 *	catching up	 All receivers run, but nothing may be written here until
 *				 core/copy/newcomer.h allows it.
 *
 * Nothing that only this node has is lost: the peer answers only when it has all our entries, and
 * its progress must cover ours.
 *
 * A join in progress is recorded in the catalog (node/catalog/node.h).  After a crash, that record
 * is read with the node's identity, without which nobody writes (storage/log/identity.c).
 *
 * An error that a retry cannot fix ends the join, with the rows as they were before.  That is not
 * possible once a first copy has begun to fill the tables.  The copy is then retried like a link
 * that is stuck, and the node keeps refusing writes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/copy/newcomer.h"
#include "group/copy/join.h"
#include "node/catalog/copy_positions.h"
#include "node/catalog/node.h"
#include "node/catalog/resyncs.h"
#include "node/shmem/join_state.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_past.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/reports/reports.h"
#include "schema/notes/removed_partitions.h"
#include "storage/table/invalid_value.h"
#include "utils/timestamp.h"

/*
 * This long after our handshake with the peer, all members are assumed to have heard of this node.
 */
#define HEARD_MS		1000

/*
 * Move the join to another phase, and wake all who wait for it.  Receivers that failed before may
 * try again at once, since the cause may be gone.
 */
static void
set_state(CvgDb *db, CvgJoinState state)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_join(db)->state = state;
	for (int n = 0; n < CVG_MAX_PEERS; n++)
		cvg_db_peers(db)->slots[n].retry_at = 0;
	LWLockRelease(&db->lock);
	cvg_tell_all(db);
}

/*
 * End the fencing phase and record the join, if all receivers have exited and no transaction may
 * still write to replicated tables.  Otherwise do nothing.
 */
static void
begin_copying(CvgDb *db)
{
	bool		gone = true;
	CvgCopyingRow	copying;

	/* a writer either sees that the join has begun, or is seen in its slot here */
	pg_memory_barrier();
	for (int i = 0; i < cvg_inflight_used(); i++)
	{
		CvgInflight *slot = &cvg_shared->inflight[i];

		if (pg_atomic_read_u64(&slot->first_stamp) != 0 && slot->db == db - cvg_shared->db)
			return;
	}
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_PEERS; i++)
		gone &= cvg_db_peers(db)->slots[i].pid == 0;
	LWLockRelease(&db->lock);
	if (!gone)
		return;
	cvg_sql_begin();
	if (!cvg_copying_read(&copying))
	{
		copying.first = false;
		cvg_joining_begin(cvg_db_join_unlocked(db)->peer);
	}
	cvg_sql_end();

	/* an interrupted first copy has filled tables, and cannot be given up any more */
	if (copying.first)
		cvg_join_keep_rows(db);
	set_state(db, CVG_JOIN_COPYING);
}

void
cvg_join_discard_copy(const char *peer)
{
	CvgCopyingRow	copying;
	CvgResyncRow row;

	Assert(IsTransactionState());
	if (!cvg_copying_read(&copying))
		return;
	cvg_copying_end();
	cvg_spool_delete(peer, CVG_SPOOL_ALL);
	if (cvg_resync_read(peer, CurrentMemoryContext, &row) && row.stage < CVG_RESYNC_DONE)
	{
		row.stage = CVG_RESYNC_CANCELED;
		cvg_resync_write(&row);
	}
}

/*
 * Record that the join has ended, and allow writes again.  error is NULL if it has succeeded.
 *
 * Only a failed join drops the spool.  After a successful copy the receiver drops what is left, and
 * may already be using the spool for a resync.
 */
static void
end_join(CvgDb *db, const char *error)
{
	cvg_sql_begin();
	if (error != NULL)
		cvg_join_discard_copy(cvg_db_join_unlocked(db)->peer);
	else
		cvg_copying_end();
	cvg_joining_end(error);
	cvg_sql_end();
	set_state(db, CVG_JOIN_NONE);
}

/*
 * Check on the receiver during the copying phase.  Go on to catching up if it has committed the
 * rows, and end the join if it has reported an error.
 */
static void
check_copy_phase(CvgDb *db)
{
	char		error[CVG_ERROR_LEN];
	CvgJoiningRow	joining;
	bool		copied;

	LWLockAcquire(&db->lock, LW_SHARED);
	strlcpy(error, cvg_db_join(db)->error, CVG_ERROR_LEN);
	LWLockRelease(&db->lock);
	if (error[0] != '\0')
	{
		end_join(db, error);
		return;
	}
	cvg_sql_begin();
	copied = cvg_joining_read(&joining) && joining.copied;
	if (copied)
	{
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		cvg_db_join(db)->last_seq = joining.last_seq;
		strlcpy(cvg_db_join(db)->replica_id, joining.replica_id, CVG_NAME_LEN);
		LWLockRelease(&db->lock);
	}
	cvg_sql_end();
	if (copied)
		set_state(db, CVG_JOIN_CATCHING_UP);
}

/*
 * Have we applied all entries of the peer whose effects the copied rows show?
 *
 * If the peer has a new replica id by now, return true: its last entries arrive under the new id,
 * and its report says how many we need.
 */
static bool
has_source(void *arg)
{
	CvgDb	   *db = arg;
	const CvgOriginSlot *peer;
	bool		has = true;

	LWLockAcquire(&db->lock, LW_SHARED);
	peer = cvg_origin_slot_by_name(db, cvg_slice_cstring(cvg_db_join(db)->replica_id));
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		if (cvg_db_members(db)->slots[i].in_use &&
			strcmp(cvg_db_members(db)->slots[i].replica_id, cvg_db_join(db)->replica_id) == 0)
			has = (peer != NULL ? peer->seq : 0) >= cvg_db_join(db)->last_seq;
	}
	LWLockRelease(&db->lock);
	return has;
}

/* Make all members send a new report at once, and return the number of that request. */
static uint64
kick_members(void *db)
{
	return cvg_kick(db);
}

/* Have we applied all that the members had when they answered this call of kick_members()? */
static bool
covers_members(void *db, uint64 kick)
{
	return cvg_covers_members(db, kick);
}

/* Call converge.own_sequences() with the sequence offset in a CvgOwnNumbers. */
static void
set_sequences(void *arg)
{
	const CvgOwnNumbers *own = arg;

	(void) cvg_trusted_sql("SELECT converge.own_sequences($1, $2)", "ii", own->number, own->total);
}

void
cvg_join_advance_sequences(void)
{
	CvgOwnNumbers own;
	ErrorData  *error = NULL;

	Assert(!IsTransactionOrTransactionBlock());

	/* the node may have got its offset before it had rows, or used ids under an old replica id */
	cvg_sql_begin();
	own = cvg_own_numbers();
	if (own.number != 0)
		error = cvg_attempt(set_sequences, &own);
	cvg_sql_end();
	if (error != NULL)
		ereport(WARNING,
				(errmsg("sequences might generate ids that are already in use"),
				 errdetail_internal("%s", error->message),
				 errhint("Call converge.own_sequences(%d, %d).", own.number, own.total)));
}

/* End the join if this node has caught up with all members, and otherwise do nothing. */
static void
finish_if_caught_up(CvgDb *db)
{
	static const CvgCatchUpOps ops = {kick_members, has_source, covers_members};

	if (!cvg_newcomer_catch_up(&ops, db,
							   cvg_has_passed(cvg_db_join_unlocked(db)->greeted_at,
											  GetCurrentTimestamp(), HEARD_MS),
							   &cvg_db_join_unlocked(db)->kick))
		return;
	cvg_join_advance_sequences();
	cvg_note_removals_run();
	end_join(db, NULL);
	ereport(LOG,
			(errmsg("pg_converge: node \"%s\" has joined after copying " INT64_FORMAT
					" rows from peer \"%s\"",
					db->node_name, cvg_db_join_unlocked(db)->rows,
					cvg_db_join_unlocked(db)->peer)));
}

bool
cvg_join_tend(CvgDb *db)
{
	CvgJoinState state = cvg_join_state(db);

	Assert(!IsTransactionOrTransactionBlock());
	if (state == CVG_JOIN_FENCING)
		begin_copying(db);
	else if (state == CVG_JOIN_COPYING)
		check_copy_phase(db);
	else if (state == CVG_JOIN_CATCHING_UP)
		finish_if_caught_up(db);

	/* while rows are copied, the receiver wakes us */
	return cvg_join_state(db) == CVG_JOIN_FENCING || cvg_join_state(db) == CVG_JOIN_CATCHING_UP;
}

bool
cvg_join_is_due(CvgDb *db, const char *peer)
{
	bool		due;

	LWLockAcquire(&db->lock, LW_SHARED);
	due = cvg_join_state(db) == CVG_JOIN_COPYING && strcmp(cvg_db_join(db)->peer, peer) == 0;
	LWLockRelease(&db->lock);
	return due;
}

void
cvg_check_end(const char *peer, CvgSlice message, uint64 messages)
{
	CvgReader	r = cvg_reader(message);

	(void) cvg_get_u8(&r);
	if (cvg_get_varint(&r) != messages || cvg_reader_finish(&r, NULL) != CVG_OK)
		cvg_check_message(CVG_E_TRUNCATED, peer, "end of its rows");
}

bool
cvg_error_is_transient(int sqlerrcode)
{
	switch (ERRCODE_TO_CATEGORY(sqlerrcode))
	{
		case ERRCODE_CONNECTION_EXCEPTION:
		case ERRCODE_TRANSACTION_ROLLBACK:
		case ERRCODE_INSUFFICIENT_RESOURCES:
		case ERRCODE_OPERATOR_INTERVENTION:
			return true;
		default:
			return sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ||
				(cvg_error_blames_data(sqlerrcode) && !cvg_invalid_allowed);
	}
}

void
cvg_join_failed(CvgDb *db, int sqlerrcode, const char *text)
{
	if (cvg_error_is_transient(sqlerrcode))
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);

	/* if a peer has entries that we have lost (lost_seq), we try again under a new replica id */
	if (cvg_join_state(db) == CVG_JOIN_COPYING && cvg_db_past(db)->lost_seq == 0)
	{
		if (cvg_db_join(db)->keeps_rows)
			cvg_db_join(db)->faults++;
		else
			strlcpy(cvg_db_join(db)->error, text, CVG_ERROR_LEN);
	}
	LWLockRelease(&db->lock);
	cvg_wake_manager(db);
}
