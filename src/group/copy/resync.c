/*-------------------------------------------------------------------------
 *
 * resync.c
 *	  Deciding when a receiver needs a resync, and running it.
 *
 * The receiver calls cvg_resync_tend() between its requests; at most once in a heartbeat that is a
 * *look* at the link.  A healthy link pays nothing for this.  Only after an error, or while entries
 * do not come, is the peer asked which entries its log still has.  A log that has them but cannot
 * deliver them, because it is damaged, counts as having none.  core/copy/resync.h decides how long
 * to wait for other links.  One resync runs at a time, since it usually closes the gaps of the
 * other links too.
 *
 * Each step leaves the spool and converge.resyncs in a state from which the next receiver goes on,
 * after an error or a crash.  A spool is dropped when the gap has closed by other means.
 *
 * Nobody resyncs from a branch: what it has received was stripped, so a row's absence there proves
 * nothing.
 *
 * The *gap* is the entries that this node lacks, and that a resync replaces.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "group/copy/join.h"
#include "group/copy/resync.h"
#include "node/backend/error_causes.h"
#include "node/backend/errors.h"
#include "node/backend/worker_xact.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "storage/log/identity.h"
#include "utils/memutils.h"

/* After this many errors in a row, the cause is in the log and not on the way here. */
#define DAMAGE_FAULTS	3

/* The count of errors is reset when a link has worked for this many heartbeats. */
#define HEALTHY_LOOKS	10

/* Return converge.heartbeat_interval in microseconds. */
static int64
heartbeat_us(void)
{
	return cvg_heartbeat_interval_ms * INT64CONST(1000);
}

/* ----------------------------------------------------------------
 *		Is there a gap?
 * ----------------------------------------------------------------
 */

/* Prepare the functions for a resync, once. */
static void
prepare_calls(CvgResync *rs)
{
	if (rs->prepared)
		return;
	cvg_conn_prepare(rs->conn, "converge.log_bounds", CVG_ANSWER_MS);
	cvg_conn_prepare(rs->conn, "converge.missing_rows", CVG_ANSWER_MS);
	rs->prepared = true;
}

/* Ask the peer which entries its log has. */
static CvgLogBounds
ask_bounds(CvgResync *rs)
{
	static const uint8 request[] = {CVG_RESYNC_VERSION};
	CvgLogBounds bounds;
	CvgSlice	answer;

	prepare_calls(rs);
	answer = cvg_conn_call(rs->conn, "converge.log_bounds", cvg_slice(request, sizeof(request)),
						   CVG_ANSWER_MS);
	cvg_check_message(cvg_log_bounds_decode(answer, &bounds), rs->peer, "bounds of its log");
	return bounds;
}

/*
 * Has the peer sent entries that do not follow those we have, or kept some back for so long that
 * the administrator was told (lack->said)?
 */
static bool
withholds_entries(const CvgLack *lack, const CvgBlocks *blocks)
{
	for (const CvgBlocked *b = blocks->items; b < blocks->items + blocks->n; b++)
	{
		if (b->why == CVG_WAIT_GAP && b->until != 0)
			return true;
	}
	return lack->said && lack->there > lack->here;
}

/*
 * Update state->gap from the bounds of the peer's log, set *reason, and return whether there is a
 * gap.  "broken" says that the log fails to deliver entries, so that it counts as empty.
 */
static bool
find_gap(CvgResync *rs, CvgResyncState *state, CvgLogBounds bounds, bool broken,
		 CvgResyncReason *reason)
{
	CvgSlice	self = cvg_slice_cstring(rs->db->replica_id);
	int64		now = cvg_boot_clock();
	CvgLogGap		gap = state->gap;

	*reason = CVG_RESYNC_GAP;
	if (!cvg_gap_update(&gap, &bounds, self, cvg_intake_progress, rs->db, now) && broken)
	{
		gap = state->gap;
		bounds.floor = bounds.progress;
		(void) cvg_gap_update(&gap, &bounds, self, cvg_intake_progress, rs->db, now);
		*reason = CVG_RESYNC_DAMAGE;
	}
	state->gap = gap;
	return gap.origin[0] != '\0';
}

/* Have the other links had their chance to close the gap?  The caller holds CvgDb.lock. */
static bool
gap_is_final(CvgResync *rs, const CvgLogGap *gap)
{
	CvgDb	   *db = rs->db;
	const CvgOriginSlot *origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(gap->origin));
	CvgOtherLink rivals[CVG_MAX_PEERS];
	int			n = 0;

	Assert(LWLockHeldByMe(&db->lock));
	for (CvgPeerSlot *slot = cvg_db_peers(db)->slots;
		 slot < cvg_db_peers(db)->slots + CVG_MAX_PEERS; slot++)
	{
		const CvgMemberSlot *member;

		if (!slot->in_use || slot == rs->slot)
			continue;
		member = cvg_member_slot(db, cvg_slice_cstring(slot->name));
		rivals[n++] = (CvgOtherLink) {
			.connected = slot->state == CVG_PEER_STREAMING,
			.has_gap = cvg_resync_state(db, slot)->gap.origin[0] != '\0',
			.has_more = member != NULL &&
			(origin != NULL ? member->progress[cvg_origin_index(db, origin)] > gap->here :
			 (member->flags & CVG_REPORT_PARTIAL) != 0),
		};
	}
	return cvg_gap_is_final(gap, rivals, n, heartbeat_us(), cvg_boot_clock());
}

/*
 * Publish this link's gap, and try to become the one receiver that runs a resync.  That succeeds if
 * no other runs one, and a user has "requested" it, or it is "wanted" and the other links have had
 * their chance.  Returns whether it has succeeded.
 */
static bool
try_become_runner(CvgResync *rs, const CvgLogGap *gap, bool wanted, bool requested)
{
	CvgDb	   *db = rs->db;
	CvgResyncState *state;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state = cvg_resync_state(db, rs->slot);
	state->gap = *gap;
	rs->running = requested || (wanted && gap_is_final(rs, gap));
	for (CvgPeerSlot *slot = cvg_db_peers(db)->slots;
		 slot < cvg_db_peers(db)->slots + CVG_MAX_PEERS; slot++)
	{
		if (slot != rs->slot && slot->in_use && cvg_resync_runs(db, slot))
			rs->running = false;
	}
	if (rs->running)
	{
		state->pid = MyProcPid;
		state->rows_merged = 0;
		rs->request = state->requested;
	}
	LWLockRelease(&db->lock);
	return rs->running;
}

bool
cvg_resync_claim(CvgResync *rs)
{
	CvgResyncState state;

	LWLockAcquire(&rs->db->lock, LW_SHARED);
	state = *cvg_resync_state(rs->db, rs->slot);
	LWLockRelease(&rs->db->lock);

	/* a resync comes first, and no call of converge.resync() must take this copy for its answer */
	if (rs->has_spool || state.gap.origin[0] != '\0' || state.requested != state.answered ||
		!try_become_runner(rs, &state.gap, false, true))
		return false;
	rs->request = state.answered;
	prepare_calls(rs);
	return true;
}

/* ----------------------------------------------------------------
 *		The spool
 * ----------------------------------------------------------------
 */

void
cvg_resync_drop(CvgResyncRow *row)
{
	Assert(IsTransactionState());
	if (row->stage != CVG_RESYNC_DONE)
		cvg_steps_abandon(row->peer);
	cvg_spool_delete(row->peer, CVG_SPOOL_ALL);
	if (row->stage >= CVG_RESYNC_DONE)
		return;
	row->stage = CVG_RESYNC_CANCELED;
	cvg_resync_write(row);
}

/*
 * Read this peer's unfinished resync into rs->row, and set rs->has_spool.  Also drops the spools of
 * nodes that are no longer peers.  A copy that replaces a branch's rows counts only once it has
 * ended.  Switches to rs->mcxt.
 */
static void
load_spool(CvgResync *rs)
{
	rs->has_spool = false;
	cvg_sql_begin();
	foreach_ptr(char, peer, cvg_resyncs_unfinished())
	{
		CvgResyncRow other;

		if (strcmp(peer, rs->peer) == 0)
			rs->has_spool = cvg_resync_read(peer, rs->mcxt, &rs->row) &&
				(!cvg_resync_replaces(rs->row.reason) || rs->row.stage >= CVG_RESYNC_DONE);
		else if (cvg_peer_conninfo(peer, true) == NULL &&
				 cvg_resync_read(peer, CurrentMemoryContext, &other))
			cvg_resync_drop(&other);
	}
	cvg_sql_end();
	MemoryContextSwitchTo(rs->mcxt);
}

/* Drop this peer's spool, merged or not, in a transaction of its own.  Switches to rs->mcxt. */
static void
end_spool(CvgResync *rs)
{
	cvg_sql_begin();
	cvg_resync_drop(&rs->row);
	cvg_sql_end();
	MemoryContextSwitchTo(rs->mcxt);
	rs->has_spool = false;
}

/*
 * Drop what a branch has spooled to replace its rows.  It will ask again.  Switches to rs->mcxt.
 */
static void
drop_tables_of_branch(CvgResync *rs)
{
	cvg_sql_begin();
	if (cvg_resync_read(rs->peer, rs->mcxt, &rs->row) && cvg_resync_replaces(rs->row.reason))
		cvg_resync_drop(&rs->row);
	cvg_sql_end();
	MemoryContextSwitchTo(rs->mcxt);
}

bool
cvg_resync_can_go_on(const CvgResync *rs)
{
	return rs->row.stage < CVG_RESYNC_DONE &&
		strcmp(rs->row.peer_replica_id, rs->replica_id) == 0 &&
		strcmp(rs->row.own_replica_id, rs->db->replica_id) == 0;
}

void
cvg_resync_begin(CvgResync *rs, CvgResyncReason reason)
{
	CvgBuf		known = cvg_new_buf();

	if (cvg_vclock_join(cvg_visible_clock(rs->db), cvg_stable_clock(rs->db), &known) != CVG_OK)
		cvg_report_stable_too_large();
	rs->row = (CvgResyncRow) {
		.peer = rs->peer,
		.reason = reason,
		.peer_replica_id = rs->replica_id,
		.own_replica_id = pstrdup(rs->db->replica_id),
		.known = cvg_buf_slice(&known),
		.started_at = GetCurrentTimestamp(),
	};
	ereport(LOG,
			(errmsg("starting a resync with peer \"%s\"", rs->peer),
			 errdetail("Reason: %s.", cvg_resync_reason_name(reason))));
}

/* ----------------------------------------------------------------
 *		Running it
 * ----------------------------------------------------------------
 */

/*
 * Receive the rows of a new or unfinished resync.  "requested" says that a call of
 * converge.resync() is waiting.
 */
static void
fill_spool(CvgResync *rs, CvgResyncReason reason, bool requested, const CvgLogBounds *bounds)
{
	Assert(rs->running);
	if (!rs->has_spool)
	{
		drop_tables_of_branch(rs);
		cvg_resync_begin(rs, reason);
	}

	/* the caller of converge.resync() is to get what the peer has now */
	if (requested)
	{
		rs->row.stage = CVG_RESYNC_RECEIVING;
		rs->row.reason = CVG_RESYNC_REQUESTED;
	}
	cvg_worker_activity("resync: receiving");
	if (rs->row.stage == CVG_RESYNC_RECEIVING)
		cvg_resync_receive(rs, bounds);
	cvg_worker_activity("resync: merging");
}

void
cvg_resync_prepare(CvgResync *rs)
{
	if (!try_become_runner(rs, &(CvgLogGap) {0}, false, true))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("a resync with another peer is running")));
	if (rs->mcxt == NULL)
		rs->mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge resync",
										 ALLOCSET_DEFAULT_SIZES);
	prepare_calls(rs);
	load_spool(rs);
	if (rs->has_spool && !cvg_resync_can_go_on(rs))
		end_spool(rs);
}

void
cvg_resync_receive_now(CvgResync *rs, bool all_rows)
{
	CvgLogBounds bounds = ask_bounds(rs);

	if (all_rows && !rs->has_spool)
	{
		drop_tables_of_branch(rs);
		cvg_resync_begin(rs, CVG_RESYNC_REQUESTED);
		rs->row.known = cvg_make_clock(NULL, 0);
		rs->has_spool = true;
	}
	fill_spool(rs, CVG_RESYNC_REQUESTED, true, &bounds);
}

void
cvg_resync_finish(CvgResync *rs)
{
	CvgResyncState *state;

	end_spool(rs);
	ereport(LOG,
			(errmsg("finished the resync with peer \"%s\"", rs->peer),
			 errdetail("Rows merged: " INT64_FORMAT ". Conflicts: " INT64_FORMAT ".",
					   rs->row.rows_merged, rs->row.conflicts)));

	LWLockAcquire(&rs->db->lock, LW_EXCLUSIVE);
	state = cvg_resync_state(rs->db, rs->slot);
	*state = (CvgResyncState) {.requested = state->requested,
	.answered = rs->request,.succeeded = rs->request};

	/* the other links may work now, and need not wait for their next try */
	for (CvgPeerSlot *slot = cvg_db_peers(rs->db)->slots;
		 slot < cvg_db_peers(rs->db)->slots + CVG_MAX_PEERS; slot++)
	{
		if (slot->in_use && slot->greeted)
			slot->retry_at = 0;
	}
	rs->slot->failures = 0;
	LWLockRelease(&rs->db->lock);
	cvg_tell_all(rs->db);
}

/*
 * Find out whether a resync is due, run it if so, and return whether it has run.  "suspect" says
 * that the peer's log may have a gap, and "broken" that it fails to deliver entries.
 */
static bool
resync_if_due(CvgResync *rs, CvgResyncState *state, bool suspect, bool broken)
{
	bool		requested = state->requested != state->answered;
	CvgResyncReason reason;
	CvgLogBounds bounds;
	bool		gap;

	if (cvg_member_is_branch(rs->db, rs->peer))
		return false;
	load_spool(rs);
	if (rs->has_spool && !cvg_resync_can_go_on(rs))
		end_spool(rs);
	if (!suspect && !requested && !rs->has_spool)
		return try_become_runner(rs, &(CvgLogGap) {0}, false, false);

	bounds = ask_bounds(rs);

	/* the errors that began this resync may have been forgotten since */
	broken |= rs->has_spool && rs->row.rows_received > 0 && rs->row.reason == CVG_RESYNC_DAMAGE;
	gap = find_gap(rs, state, bounds, broken, &reason);
	if (!gap && !requested && rs->has_spool)
		end_spool(rs);
	gap &= cvg_auto_resync || (rs->has_spool && rs->row.reason == CVG_RESYNC_REQUESTED);
	if (!try_become_runner(rs, &state->gap, gap, requested))
		return false;
	fill_spool(rs, reason, requested, &bounds);
	cvg_resync_merge(rs);
	cvg_resync_finish(rs);
	return true;
}

bool
cvg_resync_tend(CvgResync *rs, const CvgLack *lack, const CvgBlocks *blocks)
{
	int64		now = cvg_boot_clock();
	CvgResyncState *shared;
	CvgResyncState state;
	MemoryContext old;
	bool		broken;
	bool		suspect;
	bool		ran;

	Assert(!IsTransactionOrTransactionBlock());
	LWLockAcquire(&rs->db->lock, LW_SHARED);
	state = *cvg_resync_state(rs->db, rs->slot);
	LWLockRelease(&rs->db->lock);
	if (rs->looks > 0 && now - rs->looked_at < heartbeat_us() && state.requested == rs->request)
		return false;
	rs->looked_at = now;
	rs->request = state.requested;
	if (++rs->looks == HEALTHY_LOOKS)
	{
		LWLockAcquire(&rs->db->lock, LW_EXCLUSIVE);
		shared = cvg_resync_state(rs->db, rs->slot);
		shared->faults = state.faults = 0;
		shared->suspect = false;
		LWLockRelease(&rs->db->lock);
	}

	/* errors end a receiver, so the first look of the next one has to consider them */
	broken = withholds_entries(lack, blocks) || (rs->looks == 1 && state.faults >= DAMAGE_FAULTS);
	suspect = broken ||
		(rs->looks == 1 ? state.suspect :
						  lack->origin[0] != '\0' &&
				 cvg_has_passed(lack->since, GetCurrentTimestamp(), cvg_heartbeat_interval_ms));
	if (rs->looks > 1 && !suspect && !rs->has_spool && state.requested == state.answered &&
		state.gap.origin[0] == '\0')
		return false;

	if (rs->mcxt == NULL)
		rs->mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge resync",
										 ALLOCSET_DEFAULT_SIZES);
	MemoryContextReset(rs->mcxt);
	old = MemoryContextSwitchTo(rs->mcxt);
	ran = resync_if_due(rs, &state, suspect || state.gap.origin[0] != '\0', broken);
	MemoryContextSwitchTo(old);
	return ran;
}

/* ----------------------------------------------------------------
 *		Errors
 * ----------------------------------------------------------------
 */

/* Does an error mean that the peer cannot read an entry, or has sent one with a wrong checksum? */
static bool
says_damaged(const ErrorData *error)
{
	return error->sqlerrcode == ERRCODE_PROTOCOL_VIOLATION ||
		(error->sqlerrcode == ERRCODE_DATA_CORRUPTED && cvg_error_is(error, CVG_CAUSE_AT_PEER)) ||
		cvg_error_is(error, CVG_CAUSE_LOG_GAP);
}

void
cvg_resync_failed(CvgResync *rs, const ErrorData *error)
{
	CvgPeerSlot *slot = rs->slot;
	CvgResyncState *state;

	/* without a db, the receiver has not got through its handshake */
	if (rs->db == NULL || cvg_member_is_branch(rs->db, rs->peer))
		return;
	LWLockAcquire(&rs->db->lock, LW_EXCLUSIVE);
	state = cvg_resync_state(rs->db, slot);
	state->suspect = true;
	if (rs->running)
	{
		state->pid = 0;
		if (!cvg_error_is_transient(error->sqlerrcode))
		{
			/* unless rows have come, the log gets another chance */
			state->answered = rs->request;
			state->faults = 0;
		}
	}
	else if (cvg_error_is(error, CVG_CAUSE_LOG_CUT) || says_damaged(error))
	{
		state->faults = state->entries == slot->entries ? Min(state->faults + 1, DAMAGE_FAULTS) : 1;
		state->entries = slot->entries;
		state->removed = cvg_error_is(error, CVG_CAUSE_LOG_CUT);
		if (state->removed)
			state->faults = DAMAGE_FAULTS;

		/* the backoff has grown during the outage, but now there is something to be done */
		if (cvg_auto_resync)
			slot->retry_at = Min(slot->retry_at, GetCurrentTimestamp() + heartbeat_us());
	}
	LWLockRelease(&rs->db->lock);
	cvg_tell_all(rs->db);
}
