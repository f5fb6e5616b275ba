/*-------------------------------------------------------------------------
 *
 * stats.c
 *	  The functions behind converge.stat_peers and converge.hints.
 *
 * They copy a slot under the lock, and format it afterwards.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "api/columns.h"
#include "catalog/pg_authid.h"
#include "core/gossip/wire.h"
#include "log/ownlog.h"
#include "reachable.h"
#include "session/wants.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/timestamp.h"

static const char *const state_names[] = {
	[CVG_PEER_OFF] = "off",
	[CVG_PEER_CONNECTING] = "connecting",
	[CVG_PEER_STREAMING] = "streaming",
	[CVG_PEER_PAUSED] = "paused",
	[CVG_PEER_FAILED] = "failed",
};

/* What we know about a peer's lag. */
typedef struct PeerLag
{
	int64		applied;
	CvgStamp	horizon;
	int64		last_seq;		/* the peer's, as last heard ... */
	TimestampTz heard_at;		/* ... then */
	int64		age_us;			/* age of its data here; -1: unknown */
} PeerLag;

/*
 * A peer also reports its position when it pulls from us, and other nodes relay it.  That matters because
 * our own link may hear nothing for a long time while it applies changes or waits for a lock.
 */
static void
hear_of_peer(CvgDb *db, const CvgPeerSlot *peer, PeerLag *lag)
{
	CvgMemberSlot *m = cvg_member_slot(db, cvg_slice_cstring(peer->name));

	lag->last_seq = peer->head_seq;
	lag->heard_at = peer->heard_at;
	lag->age_us = m == NULL ? -1 : cvg_member_staleness(db, m);
	if (m == NULL || m->received_at == 0 || strcmp(m->replica_id, peer->replica_id) != 0)
		return;
	lag->last_seq = Max(lag->last_seq, m->last_seq);
	lag->heard_at = Max(lag->heard_at, m->received_at);
}

/* Copy peer i with what lag needs; false if the slot is not in use. */
static bool
copy_peer(CvgDb *db, int i, CvgPeerSlot *peer, PeerLag *lag)
{
	CvgOriginSlot *origin;

	memset(lag, 0, sizeof(*lag));
	lag->age_us = -1;
	LWLockAcquire(&db->lock, LW_SHARED);
	*peer = db->peers[i];
	if (peer->in_use && peer->replica_id[0] != '\0')
	{
		origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(peer->replica_id));
		hear_of_peer(db, peer, lag);
		if (origin != NULL)
		{
			lag->applied = origin->seq;
			lag->horizon = origin->horizon;
		}
	}
	LWLockRelease(&db->lock);
	return peer->in_use;
}

/* A lower bound on the peer's transactions missing here; NULL if it is zero but we have no recent report. */
static NullableDatum
lag_entries(const PeerLag *lag)
{
	int64		behind = Max(lag->last_seq - lag->applied, 0);

	return cvg_col_if(lag->heard_at != 0 && (behind > 0 || cvg_reported_lately(lag->heard_at)), Int64GetDatum(behind));
}

/*
 * Prefer the age measured on our own clock.  The fallback, the peer's horizon, depends on its clock and
 * stands still while rows are quarantined there.
 */
static NullableDatum
lag_seconds(const PeerLag *lag)
{
	int64		age_us = lag->age_us >= 0 ? lag->age_us : Max(GetCurrentTimestamp() - lag->horizon, 0);

	return cvg_col_if(lag->age_us >= 0 || lag->horizon != 0, Float8GetDatum((double) age_us / USECS_PER_SEC));
}

/* NULL once the link has recovered. */
static const char *
last_error(const CvgPeerSlot *peer)
{
	if (peer->state == CVG_PEER_STREAMING && !peer->waits && peer->last_contact > peer->last_error_at)
		return NULL;
	/* it may name hosts and roles from a setting that only superusers can read */
	if (peer->last_error[0] != '\0' && !has_privs_of_role(GetUserId(), ROLE_PG_READ_ALL_STATS))
		return "<insufficient privilege>";
	return peer->last_error;
}

CVG_FUNCTION(stat_get_peers)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);

	for (int i = 0; db != NULL && i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot peer;
		PeerLag		lag;

		if (!copy_peer(db, i, &peer, &lag))
			continue;
		/* a peer counts as paused only once its receiver has exited */
		cvg_put_row(fcinfo,
					cvg_col_text(peer.name),
					cvg_col_text(state_names[peer.paused && peer.pid == 0 ? CVG_PEER_PAUSED : peer.state]),
					cvg_col_text(peer.replica_id),
					cvg_col_if(peer.pid != 0, Int32GetDatum(peer.pid)),
					cvg_col_time(peer.connected_at),
					cvg_col_time(peer.last_contact),
					cvg_col_int8(peer.entries),
					cvg_col_int8(peer.rows),
					cvg_col_int8(peer.bytes),
					cvg_col_int8(peer.transactions),
					cvg_col_int8(peer.conflicts),
					cvg_col_int8(peer.fetches),
					cvg_col_int8(peer.retries),
					cvg_col(Float8GetDatum(peer.apply_rate)),
					lag_entries(&lag),
					lag_seconds(&lag),
					cvg_col_text(last_error(&peer)),
					cvg_col_time(peer.last_error_at));
	}
	return (Datum) 0;
}

/* What is known of each peer as a member. */
CVG_FUNCTION(stat_get_links)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);
	CvgMemberSlot *m = palloc_object(CvgMemberSlot);

	for (int i = 0; db != NULL && i < CVG_MAX_PEERS; i++)
	{
		int64		own_seq = cvg_committed_seq(db);
		const CvgMemberSlot *slot;
		CvgPeerSlot peer;
		TimestampTz reset_at;
		int			own;
		int64		lacks;

		LWLockAcquire(&db->lock, LW_SHARED);
		peer = db->peers[i];
		slot = peer.in_use ? cvg_member_slot(db, cvg_slice_cstring(peer.name)) : NULL;
		*m = slot != NULL ? *slot : (CvgMemberSlot) {0};
		own = cvg_own_slot(db);
		reset_at = cvg_figures(db)->reset_at;
		LWLockRelease(&db->lock);
		if (!peer.in_use)
			continue;
		lacks = own < 0 ? 0 : Max(own_seq - m->progress[own], 0);
		cvg_put_row(fcinfo,
					cvg_col_text(peer.name),
					cvg_col_if(m->clock_at != 0, Float8GetDatum((double) m->clock_ahead / USECS_PER_SEC)),
					cvg_col_int8(peer.errors),
					cvg_col_if(m->received_at != 0 && (lacks > 0 || cvg_reported_lately(m->received_at)), Int64GetDatum(lacks)),
					cvg_col_time(own < 0 ? 0 : m->horizon[own]),
					cvg_col(TimestampTzGetDatum(reset_at)));
	}
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		What the log keeps for other nodes
 * ----------------------------------------------------------------
 */

/* What the log keeps for a member.  That excludes entries already dropped, and is nothing for a removed node. */
typedef struct Hint
{
	CvgMemberSlot member;
	bool		removed;
	bool		available;
	int64		kept;			/* entries */
	int64		first;			/* the first of them */
	int32		origin;			/* ours */
	CvgStamp	horizon;		/* own writes up to this are there; 0: not known */
} Hint;

/* Has our receiver heard from it recently?  The caller holds db->lock. */
static bool
answers_us(CvgDb *db, const char *node_name)
{
	const CvgPeerSlot *peer = cvg_peer_slot(db, node_name);

	return peer != NULL && peer->state == CVG_PEER_STREAMING && cvg_reported_lately(peer->last_contact);
}

/* False if the slot is not in use. */
static bool
get_hint(CvgDb *db, int i, Hint *hint)
{
	int64		own_seq = cvg_committed_seq(db);
	int			own;

	memset(hint, 0, sizeof(Hint));
	LWLockAcquire(&db->lock, LW_SHARED);
	hint->member = db->members[i];
	hint->removed = (hint->member.flags & CVG_REPORT_FORGOTTEN) != 0;
	hint->available = !hint->removed &&
		(cvg_reported_lately(hint->member.pulled_at) || answers_us(db, hint->member.node_name));
	hint->origin = db->origin;
	own = cvg_own_slot(db);
	if (own >= 0 && !hint->removed)
	{
		hint->first = Max(hint->member.progress[own], db->origins[own].floor) + 1;
		hint->kept = Max(own_seq - hint->first + 1, 0);
		hint->horizon = hint->member.horizon[own];
	}
	LWLockRelease(&db->lock);
	return hint->member.in_use;
}

/* The sizes take time to compute, and the function of 0.1.0 has no column for them. */
static void
put_hints(FunctionCallInfo fcinfo, bool sizes)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);
	Hint	   *hint = palloc_object(Hint);

	for (int i = 0; db != NULL && i < CVG_MAX_MEMBERS; i++)
	{
		if (get_hint(db, i, hint))
			cvg_put_row(fcinfo,
						cvg_col_text(hint->member.node_name),
						cvg_col(CStringGetTextDatum(hint->member.replica_id)),
						cvg_col_bool(hint->removed),
						cvg_col_time(hint->member.received_at),
						cvg_col_time(hint->member.pulled_at),
						cvg_col_int8(hint->kept),
						cvg_col_time(hint->horizon),
						cvg_col_int8(sizes && hint->kept > 0 ? cvg_ownlog_size_from(hint->origin, hint->first) : 0),
						cvg_col_time(hint->kept == 0 || hint->horizon == 0 ? 0 :
									 hint->horizon + (int64) cvg_max_hint_age_s * USECS_PER_SEC),
						cvg_col_bool(hint->available));
	}
}

CVG_FUNCTION(stat_get_members)
{
	put_hints(fcinfo, false);
	return (Datum) 0;
}

CVG_FUNCTION(stat_get_hints)
{
	put_hints(fcinfo, true);
	return (Datum) 0;
}
