/*-------------------------------------------------------------------------
 *
 * readiness.c
 *	  Whether clients should come to this node.
 *
 * A node steps back if many of its rows are outvoted, or if nobody fetches its changes.  But the
 * fault may be with the others, so it does that only while one of them is *fit*: up to date, and
 * not damaged.  Nodes tell that in their reports.  Being fit does not depend on who steps back, so
 * the answers cannot swing.
 *
 * What a stuck member (core/members/fanout.h) does not fetch or pass on is not held against the
 * other nodes.  Nor is the time that changes have waited for a view (node/shmem/view_waits.h).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/gossip.h"
#include "group/worker/readiness.h"
#include "node/catalog/damage.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/shmem/absence.h"
#include "node/shmem/join_state.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/view_waits.h"
#include "node/sql/sql.h"
#include "replication/reports/db_state.h"
#include "replication/session/read_wait.h"

/* Has a member lately said that it is stuck? */
static bool
is_stuck(const CvgMemberSlot *m)
{
	return cvg_member_counts(m) && (m->status & CVG_STATUS_STUCK) != 0 &&
		cvg_reported_lately(m->received_at);
}

/* Has a member with data lately sent us a report itself? */
static bool
is_neighbor(const CvgMemberSlot *m)
{
	return cvg_member_counts(m) && m->direct_at != 0 &&
		!cvg_has_passed(m->direct_at, cvg_boot_clock(), cvg_heartbeat_interval_ms + CVG_SILENT_MS);
}

/*
 * Are a member's changes held up by another node?  They are if we have all of them that our
 * neighbors have, and a stuck node has no more either.
 */
static bool
is_held_up(CvgDb *db, const CvgMemberSlot *member)
{
	const CvgOriginSlot *origin = cvg_origin_slot_by_name(db,
														  cvg_slice_cstring(member->replica_id));
	bool		any_stuck = false;

	if (cvg_db_peers(db)->is_stuck || is_neighbor(member))
		return false;
	cvg_foreach_member(m, db)
	{
		bool		has_more = origin == NULL ? m->lacks_origins :
			m->progress[cvg_origin_index(db, origin)] > origin->seq;

		if (has_more && is_neighbor(m))
			return false;
		any_stuck |= !has_more && is_stuck(m);
	}
	return any_stuck;
}

/*
 * Is this node connected to its group, and at most max_lag microseconds behind each reachable
 * member?  A max_lag of -1 allows any lag.  Only the members' recent reports are used.  An
 * unreachable member does not count against this node, or one failure would make all nodes unready.
 * But a node that reaches no member is not ready, unless all others that have data may be away.
 */
static bool
keeps_up(CvgDb *db, int64 max_lag)
{
	bool		alone = true;
	bool		heard = false;

	Assert(LWLockHeldByMe(&db->lock));
	cvg_foreach_member(m, db)
	{
		int64		age;

		heard |= cvg_member_votes(m) && m->witness && cvg_reported_lately(m->received_at);
		if (!cvg_member_counts(m) || cvg_member_excused_until(db, m) != 0)
			continue;
		alone = false;
		if (!cvg_reported_lately(m->received_at))
			continue;
		heard = true;
		age = cvg_member_staleness(db, m);
		if (max_lag >= 0 && (age < 0 || age - cvg_view_waits_within(db, age) > max_lag) &&
			!is_held_up(db, m))
			return false;
	}
	return alone || heard;
}

/* Is this node in service and up to date, as far as shared memory tells? */
static bool
is_in_service(CvgDb *db, int64 max_lag)
{
	bool		result;

	/* cvg_ready and cvg_exchange are the settings converge.ready and converge.exchange */
	if (!db->ready || !cvg_members_are_read(db) || !cvg_ready || !cvg_exchange)
		return false;
	LWLockAcquire(&db->lock, LW_SHARED);
	result = cvg_join_state(db) == CVG_JOIN_NONE && keeps_up(db, max_lag);
	LWLockRelease(&db->lock);
	return result;
}

/* Has another member lately said that it is fit? */
static bool
another_is_fit(CvgDb *db)
{
	bool		any = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		any |= cvg_member_counts(m) && cvg_reported_lately(m->received_at) &&
			(m->status & CVG_STATUS_FIT) != 0;
	LWLockRelease(&db->lock);
	return any;
}

/* Does nobody fetch our changes, although no neighbor is stuck? */
static bool
is_unfetched(CvgDb *db)
{
	bool		any_stuck = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		any_stuck |= is_stuck(m) && is_neighbor(m);
	LWLockRelease(&db->lock);
	return !any_stuck && !cvg_writes_reach_group(db);
}

/* Has a vote found too many wrong rows here, and do votes count? */
static bool
is_outvoted(void)
{
	return cvg_auto_repair && cvg_has_damage(InvalidOid, CVG_DAMAGE_OUTVOTED);
}

bool
cvg_node_is_ready(CvgDb *db, int64 max_lag)
{
	if (!is_in_service(db, max_lag) || cvg_db_state() != CVG_DB_MEMBER)
		return false;
	return !cvg_has_damage(InvalidOid, CVG_DAMAGE_UNREADABLE) &&
		!((is_outvoted() || is_unfetched(db)) && another_is_fit(db));
}

void
cvg_readiness_tend(CvgDb *db, bool may_be_damaged)
{
	static bool is_damaged = true;

	/* an idle node runs no query */
	if (is_damaged || may_be_damaged)
	{
		cvg_sql_begin();
		is_damaged = cvg_has_damage(InvalidOid, CVG_DAMAGE_OUTVOTED) ||
			cvg_has_damage(InvalidOid, CVG_DAMAGE_UNREADABLE);
		cvg_sql_end();
	}
	cvg_node_set_fit(db, !is_damaged && is_in_service(db, CVG_READY_LAG_US));
}
