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
#include "funcapi.h"
#include "log/ownlog.h"
#include "reachable.h"
#include "session/wants.h"
#include "shmem.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/timestamp.h"

#define STAT_PEERS_COLUMNS		18
#define STAT_LINKS_COLUMNS		6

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

static void
set_text(Datum *values, bool *nulls, int i, const char *value)
{
	nulls[i] = value[0] == '\0';
	if (!nulls[i])
		values[i] = CStringGetTextDatum(value);
}

/* A peer counts as paused only once its receiver has exited. */
static CvgPeerState
shown_state(const CvgPeerSlot *peer)
{
	return peer->paused && peer->pid == 0 ? CVG_PEER_PAUSED : peer->state;
}

/* A lower bound on the peer's transactions missing here; NULL if it is zero but we have no recent report. */
static void
set_lag(Datum *values, bool *nulls, int i, const PeerLag *lag)
{
	int64		behind = Max(lag->last_seq - lag->applied, 0);

	values[i] = Int64GetDatum(behind);
	nulls[i] = lag->heard_at == 0 ||
		(behind == 0 && !cvg_reported_lately(lag->heard_at));
}

/*
 * Prefer the age measured on our own clock.  The fallback, the peer's horizon, depends on its clock and
 * stands still while rows are quarantined there.
 */
static void
set_lag_seconds(Datum *values, bool *nulls, int i, const PeerLag *lag)
{
	int64		age_us = lag->age_us >= 0 ? lag->age_us : Max(GetCurrentTimestamp() - lag->horizon, 0);

	nulls[i] = lag->age_us < 0 && lag->horizon == 0;
	values[i] = Float8GetDatum((double) age_us / USECS_PER_SEC);
}

/* Has the link recovered from its last error? */
static bool
is_over(const CvgPeerSlot *peer)
{
	return peer->state == CVG_PEER_STREAMING && !peer->waits &&
		peer->last_contact > peer->last_error_at;
}

static void
form_peer(const CvgPeerSlot *peer, const PeerLag *lag, Datum *values, bool *nulls)
{
	memset(nulls, 0, STAT_PEERS_COLUMNS * sizeof(bool));
	values[0] = CStringGetTextDatum(peer->name);
	values[1] = CStringGetTextDatum(state_names[shown_state(peer)]);
	set_text(values, nulls, 2, peer->replica_id);
	values[3] = Int32GetDatum(peer->pid);
	nulls[3] = peer->pid == 0;
	cvg_put_time(values, nulls, 4, peer->connected_at);
	cvg_put_time(values, nulls, 5, peer->last_contact);
	values[6] = Int64GetDatum(peer->entries);
	values[7] = Int64GetDatum(peer->rows);
	values[8] = Int64GetDatum(peer->bytes);
	values[9] = Int64GetDatum(peer->transactions);
	values[10] = Int64GetDatum(peer->conflicts);
	values[11] = Int64GetDatum(peer->fetches);
	values[12] = Int64GetDatum(peer->retries);
	values[13] = Float8GetDatum(peer->apply_rate);
	set_lag(values, nulls, 14, lag);
	set_lag_seconds(values, nulls, 15, lag);
	/* it may name hosts and roles of a setting that is for superusers only */
	if (is_over(peer))
		nulls[16] = true;
	else if (peer->last_error[0] != '\0' &&
			 !has_privs_of_role(GetUserId(), ROLE_PG_READ_ALL_STATS))
		values[16] = CStringGetTextDatum("<insufficient privilege>");
	else
		set_text(values, nulls, 16, peer->last_error);
	cvg_put_time(values, nulls, 17, peer->last_error_at);
}

CVG_FUNCTION(stat_get_peers)
{
	CvgDb	   *db;
	int			i;

	cvg_require_preload();
	InitMaterializedSRF(fcinfo, 0);
	db = cvg_db_find(MyDatabaseId);
	for (i = 0; db != NULL && i < CVG_MAX_PEERS; i++)
	{
		Datum		values[STAT_PEERS_COLUMNS];
		bool		nulls[STAT_PEERS_COLUMNS];
		CvgPeerSlot peer;
		PeerLag		lag;

		if (!copy_peer(db, i, &peer, &lag))
			continue;
		form_peer(&peer, &lag, values, nulls);
		cvg_put_row(fcinfo, values, nulls);
	}
	return (Datum) 0;
}

/* What is known of a peer as a member. */
static void
form_link(CvgDb *db, const CvgPeerSlot *peer, int64 own_seq, Datum *values, bool *nulls)
{
	CvgMemberSlot *m = cvg_member_slot(db, cvg_slice_cstring(peer->name));
	int			own = cvg_own_slot(db);
	int64		lacks = m == NULL || own < 0 ? 0 : Max(own_seq - m->progress[own], 0);

	values[2] = Int64GetDatum(peer->errors);
	values[5] = TimestampTzGetDatum(cvg_figures(db)->reset_at);
	nulls[1] = m == NULL || m->clock_at == 0;
	nulls[3] = m == NULL || m->received_at == 0 || (lacks == 0 && !cvg_reported_lately(m->received_at));
	nulls[4] = m == NULL || own < 0 || m->horizon[own] == 0;
	if (!nulls[1])
		values[1] = Float8GetDatum((double) m->clock_ahead / USECS_PER_SEC);
	if (!nulls[3])
		values[3] = Int64GetDatum(lacks);
	if (!nulls[4])
		values[4] = TimestampTzGetDatum(m->horizon[own]);
}

CVG_FUNCTION(stat_get_links)
{
	CvgDb	   *db;
	int64		own_seq;
	int			i;

	cvg_require_preload();
	InitMaterializedSRF(fcinfo, 0);
	db = cvg_db_find(MyDatabaseId);
	for (i = 0; db != NULL && i < CVG_MAX_PEERS; i++)
	{
		Datum		values[STAT_LINKS_COLUMNS] = {0};
		bool		nulls[STAT_LINKS_COLUMNS] = {false};
		char		name[CVG_NAME_LEN];
		bool		in_use;

		own_seq = cvg_committed_seq(db);
		LWLockAcquire(&db->lock, LW_SHARED);
		in_use = db->peers[i].in_use;
		strlcpy(name, db->peers[i].name, CVG_NAME_LEN);
		if (in_use)
			form_link(db, &db->peers[i], own_seq, values, nulls);
		LWLockRelease(&db->lock);
		if (!in_use)
			continue;
		values[0] = CStringGetTextDatum(name);
		cvg_put_row(fcinfo, values, nulls);
	}
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		What the log keeps for other nodes
 * ----------------------------------------------------------------
 */

#define HINTS_COLUMNS	10
#define MEMBERS_COLUMNS	7		/* the first ones, which 0.1.0 has */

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

static void
put_hints(FunctionCallInfo fcinfo, int ncolumns)
{
	Hint	   *hint = palloc(sizeof(Hint));
	CvgDb	   *db;

	cvg_require_preload();
	InitMaterializedSRF(fcinfo, 0);
	db = cvg_db_find(MyDatabaseId);
	for (int i = 0; db != NULL && i < CVG_MAX_MEMBERS; i++)
	{
		Datum		values[HINTS_COLUMNS];
		bool		nulls[HINTS_COLUMNS] = {false};

		if (!get_hint(db, i, hint))
			continue;
		values[0] = CStringGetTextDatum(hint->member.node_name);
		values[1] = CStringGetTextDatum(hint->member.replica_id);
		values[2] = BoolGetDatum(hint->removed);
		cvg_put_time(values, nulls, 3, hint->member.received_at);
		cvg_put_time(values, nulls, 4, hint->member.pulled_at);
		values[5] = Int64GetDatum(hint->kept);
		cvg_put_time(values, nulls, 6, hint->horizon);
		values[7] = Int64GetDatum(ncolumns < HINTS_COLUMNS || hint->kept == 0 ? 0 :
								  cvg_ownlog_size_from(hint->origin, hint->first));
		cvg_put_time(values, nulls, 8, hint->kept == 0 || hint->horizon == 0 ? 0 :
					  hint->horizon + (int64) cvg_max_hint_age_s * USECS_PER_SEC);
		values[9] = BoolGetDatum(hint->available);
		cvg_put_row(fcinfo, values, nulls);
	}
	pfree(hint);
}

CVG_FUNCTION(stat_get_members)
{
	put_hints(fcinfo, MEMBERS_COLUMNS);
	return (Datum) 0;
}

CVG_FUNCTION(stat_get_hints)
{
	put_hints(fcinfo, HINTS_COLUMNS);
	return (Datum) 0;
}
