/*-------------------------------------------------------------------------
 *
 * stats.c
 *	  The functions behind converge.stat_peers and converge.hints.
 *
 * They copy a slot under the lock, and format it afterwards.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_authid.h"
#include "node/backend/result_rows.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "replication/session/read_wait.h"
#include "storage/log/ownlog.h"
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

typedef struct Lag
{
	int64		entries;		/* a lower bound on the peer's transactions missing here ... */
	TimestampTz heard_at;		/* ... as of then; an old zero says nothing */
	int64		age_us;			/* age of its data here; -1: unknown */
} Lag;

/* The caller holds db->lock. */
static Lag
find_lag(CvgDb *db, const CvgPeerSlot *peer)
{
	const CvgMemberSlot *m = cvg_member_slot(db, cvg_slice_cstring(peer->name));
	const CvgOriginSlot *origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(peer->replica_id));
	Lag			lag = {peer->head_seq, peer->heard_at, -1};

	if (!peer->in_use || peer->replica_id[0] == '\0')
		return (Lag) {0, 0, -1};

	/*
	 * A peer also reports its position when it pulls from us, and other nodes relay it.  That matters because
	 * our own link may hear nothing for a long time while it applies changes or waits for a lock.
	 */
	if (m != NULL && m->received_at != 0 && strcmp(m->replica_id, peer->replica_id) == 0)
		lag = (Lag) {Max(peer->head_seq, m->last_seq), Max(peer->heard_at, m->received_at), -1};
	lag.entries = Max(lag.entries - (origin != NULL ? origin->seq : 0), 0);

	/*
	 * Prefer the age measured on our own clock.  The fallback, the peer's horizon, depends on its clock and
	 * stands still while rows are quarantined there.
	 */
	if (m != NULL)
		lag.age_us = cvg_member_staleness(db, m);
	if (lag.age_us < 0 && origin != NULL && origin->horizon != 0)
		lag.age_us = Max(GetCurrentTimestamp() - origin->horizon, 0);
	return lag;
}

/* NULL once the link has recovered. */
static const char *
last_error(const CvgPeerSlot *peer)
{
	if (peer->optional && peer->state != CVG_PEER_STREAMING && peer->failures == 0)
		return NULL;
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
		Lag			lag;
		const char *state;

		LWLockAcquire(&db->lock, LW_SHARED);
		peer = cvg_db_peers(db)->slots[i];
		lag = find_lag(db, &peer);
		LWLockRelease(&db->lock);
		if (!peer.in_use)
			continue;
		/* a peer counts as paused only once its receiver has exited */
		state = peer.optional && peer.state != CVG_PEER_STREAMING ? "unlinked" :
			state_names[peer.paused && peer.pid == 0 ? CVG_PEER_PAUSED : peer.state];
		cvg_put_row(fcinfo,
					cvg_col_text(peer.name),
					cvg_col_text(state),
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
					cvg_col_if(lag.heard_at != 0 && (lag.entries > 0 || cvg_reported_lately(lag.heard_at)), Int64GetDatum(lag.entries)),
					cvg_col_if(lag.age_us >= 0, Float8GetDatum((double) lag.age_us / USECS_PER_SEC)),
					cvg_col_text(last_error(&peer)),
					cvg_col_time(peer.last_error_at));
	}
	return (Datum) 0;
}

/* For each configured peer, what its reports as a member say. */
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
		CvgStamp	horizon;

		LWLockAcquire(&db->lock, LW_SHARED);
		peer = cvg_db_peers(db)->slots[i];
		slot = peer.in_use ? cvg_member_slot(db, cvg_slice_cstring(peer.name)) : NULL;
		*m = slot != NULL ? *slot : (CvgMemberSlot) {0};
		own = slot != NULL ? cvg_own_slot(db) : -1;
		lacks = own < 0 ? 0 : Max(own_seq - m->progress[own], 0);
		horizon = own < 0 ? 0 : m->horizon[own];
		reset_at = cvg_figures(db)->reset_at;
		LWLockRelease(&db->lock);
		if (!peer.in_use)
			continue;
		cvg_put_row(fcinfo,
					cvg_col_text(peer.name),
					cvg_col_if(m->clock_at != 0, Float8GetDatum((double) m->clock_ahead / USECS_PER_SEC)),
					cvg_col_int8(peer.errors),
					cvg_col_if(m->received_at != 0 && (lacks > 0 || cvg_reported_lately(m->received_at)), Int64GetDatum(lacks)),
					cvg_col_time(horizon),
					cvg_col(TimestampTzGetDatum(reset_at)));
	}
	return (Datum) 0;
}

/*
 * What the log keeps for each member.  That excludes entries already dropped, and is nothing for a removed node.
 * The sizes take time to compute, and stat_get_members() has no column for them.
 */
static Datum
put_hints(FunctionCallInfo fcinfo, bool sizes)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);
	int			nremoved = 0;
	CvgObituary *removed = db != NULL ? cvg_obituaries_get(db, &nremoved) : NULL;
	CvgMemberSlot *m = palloc_object(CvgMemberSlot);

	for (int i = 0; db != NULL && i < CVG_MAX_MEMBERS; i++)
	{
		int64		own_seq = cvg_committed_seq(db);
		const CvgPeerSlot *peer;
		CvgOriginSlot ours = {0};
		bool		answers;	/* our receiver has heard from it recently */
		int			own;
		int64		had;
		CvgStamp	horizon;

		LWLockAcquire(&db->lock, LW_SHARED);
		*m = cvg_db_members(db)->slots[i];
		peer = cvg_peer_slot(db, m->node_name);
		answers = peer != NULL && peer->state == CVG_PEER_STREAMING && cvg_reported_lately(peer->last_contact);
		answers |= m->in_use && cvg_peer_is_relayed(db, m);
		own = cvg_member_has_data(m) ? cvg_own_slot(db) : -1;
		had = own < 0 ? own_seq : m->progress[own];
		horizon = own < 0 ? 0 : m->horizon[own];
		if (own >= 0)
			ours = cvg_db_origins(db)->slots[own];
		LWLockRelease(&db->lock);
		if (!m->in_use)
			continue;
		had = Min(Max(had, ours.floor), own_seq);
		cvg_put_row(fcinfo,
					cvg_col_text(m->node_name),
					cvg_col(CStringGetTextDatum(m->replica_id)),
					cvg_col_bool(!cvg_member_is_current(m)),
					cvg_col_time(m->received_at),
					cvg_col_time(m->pulled_at),
					cvg_col_int8(own_seq - had),
					cvg_col_time(horizon),
					cvg_col_int8(sizes && had < own_seq ? cvg_ownlog_size_from(ours.id, had + 1) : 0),
					cvg_col_time(had == own_seq || horizon == 0 ? 0 : horizon + (int64) cvg_max_hint_age_s * USECS_PER_SEC),
					cvg_col_bool(cvg_member_is_current(m) && (cvg_reported_lately(m->pulled_at) || answers)));
	}
	for (int i = 0; i < nremoved; i++)
		cvg_put_row(fcinfo, cvg_col_text(removed[i].node_name), cvg_col_text(removed[i].replica_id),
					cvg_col_bool(true), cvg_col_time(0), cvg_col_time(0), cvg_col_int8(0),
					cvg_col_time(0), cvg_col_int8(0), cvg_col_time(0), cvg_col_bool(false));
	return (Datum) 0;
}

CVG_FUNCTION(stat_get_members)
{
	return put_hints(fcinfo, false);
}

CVG_FUNCTION(stat_get_hints)
{
	return put_hints(fcinfo, true);
}

/* converge.stat_apply(): for each peer, how busy applying its changes keeps this node. */
CVG_FUNCTION(stat_apply)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);

	for (int i = 0; db != NULL && i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot peer = cvg_peer_get_at(db, i);

		if (peer.in_use)
			cvg_put_row(fcinfo, cvg_col_text(peer.name), cvg_col_if(peer.pid != 0, Float8GetDatum(peer.busy)),
						cvg_col_int8(peer.helped));
	}
	return (Datum) 0;
}
