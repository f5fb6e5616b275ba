/*-------------------------------------------------------------------------
 *
 * sync.c
 *	  wait_for_sync(): wait until the other nodes have our changes, and we have theirs.
 *
 * Every connected node is asked, whichever side pulls.  Its reports say how much of ours it has applied,
 * and its own last seq.  A working link in one direction proves nothing about the other, which may be
 * stuck on an error or a lock.
 *
 * To get fresh reports we bump CvgDb.kick.  That ends every long poll that peers have open here, and their
 * next requests carry reports.  Peers that do not pull from us report with their next answers, within two
 * heartbeats.  We are done when every report made after the kick covers our commits, and we have what it
 * announced.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "api/columns.h"
#include "catalog/snapshot.h"
#include "core/base/backoff.h"
#include "guc.h"
#include "lib/stringinfo.h"
#include "log/attach.h"
#include "log/xactlog.h"
#include "utils/timestamp.h"
#include "wait_event.h"

typedef struct SyncState
{
	int64		own_seq;		/* peers must have our commits up to this */
	uint64		kick;			/* reports must be made after this */
	int			reachable;
	int			behind;
	StringInfoData who;			/* for the error's detail */
} SyncState;

typedef enum Touch
{
	TOUCH_NONE = 0,
	TOUCH_UNDECIDED,			/* connecting for the first time */
	TOUCH_YES
} Touch;

/*
 * Is our link to a peer up?  A link that failed after the greeting counts: the peer is there, we lack some
 * of its changes, and we will retry.
 */
static Touch
link_touch(const CvgPeerSlot *peer)
{
	if (peer == NULL || peer->paused || !cvg_exchange)
		return TOUCH_NONE;
	if (peer->state == CVG_PEER_STREAMING || peer->greeted)
		return TOUCH_YES;
	return peer->failures == 0 && peer->last_error_at == 0 ? TOUCH_UNDECIDED : TOUCH_NONE;
}

static void
note_behind(SyncState *state, const char *name, const char *what)
{
	if (state->behind++ > 0)
		appendStringInfoString(&state->who, ", ");
	appendStringInfo(&state->who, "\"%s\" (%s)", name, what);
}

/* Does this member have our changes, and do we have its changes? */
static void
look_at_member(CvgDb *db, const CvgMemberSlot *m, int own, SyncState *state)
{
	Touch		touch = m->server_pid != 0 ? TOUCH_YES :
		link_touch(cvg_peer_slot(db, m->node_name));
	const CvgOriginSlot *origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(m->replica_id));

	if (touch == TOUCH_NONE)
		return;
	if (touch == TOUCH_UNDECIDED)
	{
		note_behind(state, m->node_name, "is being connected to");
		return;
	}
	state->reachable++;
	if (own >= 0 && m->progress[own] < state->own_seq)
		note_behind(state, m->node_name, "has not taken everything from here");
	else if ((origin != NULL ? origin->seq : 0) < m->last_seq)
		note_behind(state, m->node_name, "has more than is applied here");
	else if (m->heard.kick < state->kick)
		note_behind(state, m->node_name, "has not answered yet");
}

static void
look_around(CvgDb *db, SyncState *state)
{
	int			own;

	state->reachable = state->behind = 0;
	resetStringInfo(&state->who);
	/* room for everything that may be appended: no allocation under the lock */
	enlargeStringInfo(&state->who, CVG_MAX_MEMBERS * (CVG_NAME_LEN + 64));
	LWLockAcquire(&db->lock, LW_SHARED);
	own = cvg_own_slot(db);
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		if (db->members[i].in_use)
			look_at_member(db, &db->members[i], own, state);
	}
	LWLockRelease(&db->lock);
}

/* Tell about configured peers that were not waited for. */
static void
report_unreachable(CvgDb *db)
{
	char		names[CVG_MAX_PEERS][CVG_NAME_LEN];
	bool		paused[CVG_MAX_PEERS];
	int			n = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot *p = &db->peers[i];
		CvgMemberSlot *m = cvg_member_slot(db, cvg_slice_cstring(p->name));

		if (!p->in_use ||
			(!p->paused && (link_touch(p) != TOUCH_NONE || (m != NULL && m->server_pid != 0))))
			continue;
		strlcpy(names[n], p->name, CVG_NAME_LEN);
		paused[n++] = p->paused || !cvg_exchange;
	}
	LWLockRelease(&db->lock);
	for (int i = 0; i < n; i++)
	{
		if (paused[i])
			ereport(NOTICE, (errmsg("peer \"%s\" is paused", names[i])));
		else
			ereport(NOTICE, (errmsg("peer \"%s\" is not reachable", names[i])));
	}
}

/* Poll until nobody is behind, or the timeout expires. */
static void
wait_for_others(FunctionCallInfo fcinfo, CvgDb *db, int64 timeout_ms, SyncState *state)
{
	TimestampTz deadline = GetCurrentTimestamp() + timeout_ms * 1000;

	state->own_seq = cvg_committed_seq(db);
	state->kick = cvg_kick(db);
	ConditionVariablePrepareToSleep(&db->changed);
	for (;;)
	{
		int64		left;

		look_around(db, state);
		if (state->behind == 0)
			break;
		left = cvg_left_ms(deadline, GetCurrentTimestamp(), timeout_ms);
		if (left == 0)
			break;
		cvg_snapshot_give_back(fcinfo);
		ConditionVariableTimedSleep(&db->changed, Min(left, 100),
									cvg_wait_event(CVG_WAIT_SYNC));
	}
	ConditionVariableCancelSleep();
	cvg_snapshot_renew(fcinfo);
}

CVG_FUNCTION(wait_for_sync)
{
	CvgDb	   *db = cvg_db();
	SyncState	state;

	if (cvg_xactlog_pending())
		ereport(ERROR,
				(errcode(ERRCODE_ACTIVE_SQL_TRANSACTION),
				 errmsg("cannot wait for peers in a transaction that has changed replicated tables"),
				 errhint("Its changes are sent when it commits: call converge.wait_for_sync() after that.")));
	initStringInfo(&state.who);
	wait_for_others(fcinfo, db, cvg_interval_us(PG_GETARG_INTERVAL_P(0)) / 1000, &state);
	if (state.behind > 0)
		ereport(ERROR,
				(errcode(ERRCODE_QUERY_CANCELED),
				 errmsg("timeout while waiting for peers"),
				 errdetail("Still waiting for %s.", state.who.data),
				 errhint("See converge.stat_peers.")));
	report_unreachable(db);
	PG_RETURN_BOOL(state.reachable > 0);
}
