/*-------------------------------------------------------------------------
 *
 * link_choice.c
 *	  Deciding, in the manager, for which peers a receiver runs.
 *
 * With converge.fanout, core/members/fanout.h chooses them by a map of the group, which is made
 * here from the members' reports.  The choice is kept in the peers' slots, so it outlasts a restart
 * of the manager.  A link also runs whatever the choice: with a witness, whose reports come in no
 * other way, and with the peer that a join or a resync copies from.
 *
 * An inbound peer cannot be chosen, since only it can connect.  If it chooses its own links, or
 * is a branch that another office serves, we link back while it is connected.
 *
 * Whatever its own fan-out, the manager also finds out here whether this node is stuck.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "group/worker/workers.h"
#include "node/guc.h"
#include "node/peer/inbound.h"
#include "node/shmem/join_state.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/stuck_entry.h"
#include "replication/reports/reports.h"

/* A peer is near if a round trip takes less than this. */
#define NEAR_US				20000

/* For so many heartbeats after it has not answered, a peer is the last choice. */
#define FAILED_HEARTBEATS	60

/* The map, and where its nodes are in shared memory. */
typedef struct GroupMap
{
	CvgLinkMap	map;
	CvgMapNode	nodes[CVG_MAX_MEMBERS + 1];
	CvgMemberSlot *members[CVG_MAX_MEMBERS + 1];	/* none for this node, which is the first */
	CvgPeerSlot *peers[CVG_MAX_MEMBERS + 1];	/* NULL if the member is no peer */
	int			via[CVG_MAX_MEMBERS + 1];
	uint8		remarks[(CVG_MAX_MEMBERS + 1) * (CVG_MAX_MEMBERS + 1)];
} GroupMap;

/* Return the fan-out that is in effect.  Only peers that we can connect to count. */
static int
fanout_now(CvgDb *db)
{
	int			n = 0;

	if (cvg_fanout == CVG_FANOUT_ALL || cvg_standing(db)->witness)
		return CVG_FANOUT_ALL;
	for (int i = 0; i < cvg_peer_slots_used(db); i++)
	{
		const CvgPeerSlot *peer = &cvg_db_peers(db)->slots[i];
		const CvgMemberSlot *member = cvg_member_slot(db, cvg_slice_cstring(peer->name));

		n += peer->in_use && member != NULL && cvg_member_counts(member) &&
			!cvg_peer_is_inbound(db, peer);
	}
	return cvg_fanout_of(cvg_fanout, n);
}

/* Return what is known of our link with a member.  peer may be NULL. */
static CvgOwnLink
own_link(CvgDb *db, CvgPeerSlot *peer, const CvgMemberSlot *member, TimestampTz now)
{
	if (peer == NULL || peer->paused || cvg_peer_is_inbound(db, peer))
		return CVG_OWN_LINK_BARRED;
	if (cvg_link_works(peer, member))
		return CVG_OWN_LINK_WORKS;
	if (peer->failures > 0 && !peer->greeted)
		peer->unanswered_at = peer->last_error_at;
	else if (peer->state == CVG_PEER_STREAMING && peer->failures == 0)
		peer->unanswered_at = now;
	return peer->unanswered_at > peer->connected_at &&
			!cvg_has_passed(peer->unanswered_at, now,
							cvg_heartbeat_interval_ms * (int64) FAILED_HEARTBEATS) ?
		CVG_OWN_LINK_FAILED :
		CVG_OWN_LINK_IDLE;
}

/* Put a member on the map, or this node if member is NULL. */
static void
add_node(CvgDb *db, GroupMap *g, CvgMemberSlot *member, TimestampTz now)
{
	const char *name = member != NULL ? member->node_name : db->node_name;
	CvgPeerSlot *peer = member != NULL ? cvg_peer_slot(db, name) : NULL;
	CvgMapNode *node = &g->nodes[g->map.n];

	*node = (CvgMapNode) {cvg_hash_string(name), cvg_topology_datacenter(&cvg_topology, name),
						 member == NULL || cvg_reported_lately(member->received_at),
						 own_link(db, peer, member, now)};
	node->is_stuck = member != NULL ? (member->status & CVG_STATUS_STUCK) != 0 :
		cvg_db_peers(db)->is_stuck;
	if (peer != NULL)
	{
		node->is_near = peer->round_trip_us != 0 && peer->round_trip_us < NEAR_US;
		node->may_try = peer->back || cvg_has_come(peer->retry_at, now, cvg_max_retry_interval_ms);
		node->choice = peer->choice;
	}
	g->members[g->map.n] = member;
	g->peers[g->map.n++] = peer;
}

static void
make_map(CvgDb *db, GroupMap *g)
{
	TimestampTz now = GetCurrentTimestamp();
	int			n;

	g->map = (CvgLinkMap) {0, g->nodes, g->remarks, cvg_boot_clock(),
		cvg_heartbeat_interval_ms * INT64CONST(1000), pg_prng_uint32(&pg_global_prng_state)};
	add_node(db, g, NULL, now);
	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		if (cvg_member_counts(&cvg_db_members(db)->slots[i]))
			add_node(db, g, &cvg_db_members(db)->slots[i], now);
	}
	n = g->map.n;
	g->remarks[0] = 0;
	for (int i = 1; i < n; i++)
	{
		const CvgMemberSlot *m = g->members[i];

		g->remarks[i] = g->peers[i] != NULL && cvg_link_works(g->peers[i], m) ? CVG_REMARK_PULLS :
																				0;
		for (int j = 1; j < n; j++)
			g->remarks[i * n + j] = m->remarks[cvg_member_index(db, g->members[j])];
		g->remarks[i * n] = m->remarks[CVG_ABOUT_US];
	}
}

/* Store the choices and routes of the map in the slots. */
static void
store_map(CvgDb *db, const GroupMap *g)
{
	for (int i = 1; i < g->map.n; i++)
	{
		const CvgMemberSlot *via = g->via[i] > 0 ? g->members[g->via[i]] : NULL;

		g->members[i]->via = via != NULL ? cvg_member_index(db, via) + 1 : 0;
		if (g->peers[i] != NULL)
			g->peers[i]->choice = g->nodes[i].choice;
	}
}

/* Does a join or a resync need this link? */
static bool
is_copied_from(CvgDb *db, CvgPeerSlot *peer)
{
	const CvgResyncState *resync = cvg_resync_state(db, peer);

	return (cvg_join_state(db) != CVG_JOIN_NONE &&
			strcmp(cvg_db_join(db)->peer, peer->name) == 0) ||
		resync->requested != resync->answered || cvg_resync_runs(db, peer);
}

/*
 * Put the slot of a peer without a link to rest.  Its failures are forgotten if the peer is known
 * to be up, since others take them to mean that it cannot be reached.  So are the verdicts about a
 * branch and its stuck entry, which nothing would revise, but not what it owes when it next calls.
 */
static void
rest(CvgDb *db, CvgPeerSlot *peer, const CvgMemberSlot *member)
{
	if (peer->greeted || peer->back ||
		(peer->choice.lost_at == 0 && cvg_reported_lately(member->received_at)))
		peer->failures = 0;
	if (peer->back)
		peer->retry_at = peer->unanswered_at = 0;
	peer->greeted = peer->back = false;
	peer->verdicts &= CVG_VERDICT_OWES_OFFER | CVG_VERDICT_OWES_COUNTS;
	if (member->branch != 0)
		cvg_stuck_forget(db, peer->name);
	peer->state = CVG_PEER_OFF;
}

/* Does some link bring changes now? */
static bool
any_link_streams(CvgDb *db)
{
	for (int i = 0; i < cvg_peer_slots_used(db); i++)
	{
		if (cvg_db_peers(db)->slots[i].state == CVG_PEER_STREAMING)
			return true;
	}
	return false;
}

/* Does an inbound member get on without this node, if it is not connected to it? */
static bool
has_other_links(CvgDb *db, const CvgMemberSlot *member)
{
	if (cvg_member_counts(member))
		return (member->status & CVG_STATUS_CHOOSES) != 0;

	/* a branch has one link, and another office passes on its reports */
	cvg_foreach_member(office, db)
	{
		if (cvg_member_counts(office))
			return cvg_reported_lately(member->received_at);
	}
	return false;
}

/* Say in a peer's slot whether its link is to run, and whether this node depends on it. */
static void
settle_peer(CvgDb *db, CvgPeerSlot *peer, int fanout)
{
	const CvgMemberSlot *member = cvg_member_slot(db, cvg_slice_cstring(peer->name));
	bool		is_inbound = cvg_peer_is_inbound(db, peer);

	if (fanout == CVG_FANOUT_ALL)
		peer->choice = (CvgLinkChoice) {true, is_inbound ? 0 : CVG_REMARK_CHOSEN, cvg_boot_clock()};
	if (member == NULL || !cvg_member_has_data(member) || peer->paused || is_copied_from(db, peer))
		peer->optional = peer->unlinked = false;
	else if (cvg_standing(db)->branch)	/* it has one link at a time */
		peer->optional = peer->unlinked = peer->pid == 0 && any_link_streams(db);
	else if (is_inbound)
	{
		peer->optional = member->server_pid == 0 && has_other_links(db, member);
		peer->unlinked = peer->optional && peer->pid == 0 && !cvg_inbound_has_spare(db, peer);
	}
	else
	{
		peer->optional = peer->choice.remark == 0;
		peer->unlinked = !peer->choice.wanted;
	}
	if (peer->unlinked && peer->pid == 0)
		rest(db, peer, member);
}

/*
 * Return for how many microseconds some link has not got further with a transaction, because that
 * fails, waits for a lock, or just does not end.  Takes CvgDb.lock.
 */
static int64
longest_stall(CvgDb *db)
{
	TimestampTz now = GetCurrentTimestamp();
	TimestampTz since = now;

	for (int i = 0; i < cvg_peer_slots_used(db); i++)
	{
		CvgPeerSlot link = cvg_peer_get_at(db, i);
		bool		applies = link.state == CVG_PEER_STREAMING && link.heard_at > link.last_contact;
		CvgStuckEntry entry;

		if (cvg_stuck_get(db, i, &entry))
			since = Min(since, entry.since);

		/* with a rate limit, a receiver pauses on purpose */
		if (applies && cvg_apply_rate_limit == 0)
			since = Min(since, Max(link.heard_at, link.worked_at));
	}
	return now - since;
}

void
cvg_links_choose(CvgDb *db)
{
	static GroupMap *g = NULL;
	CvgPeerTable *table = cvg_db_peers_unlocked(db);
	bool		any_optional = false;
	int64		stalled = longest_stall(db);
	int			fanout;

	Assert(CurrentMemoryContext == TopMemoryContext);
	LWLockAcquire(&db->lock, LW_SHARED);
	fanout = fanout_now(db);
	LWLockRelease(&db->lock);
	if (fanout != CVG_FANOUT_ALL)
	{
		if (g == NULL)
			g = palloc_object(GroupMap);
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		make_map(db, g);
		LWLockRelease(&db->lock);
		cvg_fanout_choose(&g->map, fanout, &table->visited_at);
		cvg_fanout_routes(&g->map, g->via);
	}
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (fanout != CVG_FANOUT_ALL)
		store_map(db, g);
	for (CvgPeerSlot *peer = table->slots; peer < table->slots + table->n; peer++)
	{
		if (peer->in_use)
			settle_peer(db, peer, fanout);
		any_optional |= peer->in_use && peer->optional;
	}
	table->is_stuck = cvg_fanout_is_stuck(&table->stuck_until, stalled, cvg_boot_clock(),
										  cvg_heartbeat_interval_ms * INT64CONST(1000));
	table->fanout = fanout;
	table->any_optional = any_optional;
	LWLockRelease(&db->lock);
}
