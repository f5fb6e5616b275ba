/*-------------------------------------------------------------------------
 *
 * link_states.c
 *	  A snapshot of the state of our links to all peers.
 *
 * A *link* is the replication connection of one receiver.  Peers also relay the changes of other
 * nodes.  So that these do not arrive twice, each receiver (receiver.c) looks at the other links,
 * and core/stream/links.h decides whose changes it asks for.
 *
 * With a fan-out most nodes have no link of their own, and their changes would come over every
 * link.  So each is listed with the state of the link that is on a shortest way from it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "replication/receive/link_states.h"
#include "utils/timestamp.h"

/* A link is healthy if it has brought an answer within the heartbeat interval plus this time. */
#define HEALTHY_MS			5000

/* Describe a peer's link in *link, whose replica id is copied to "name". */
static void
describe_link(CvgDb *db, const CvgPeerSlot *peer, CvgLink *link, char *name)
{
	const CvgMemberSlot *member = NULL;

	link->starting = peer->in_use && !peer->paused && !peer->unlinked && peer->failures == 0 &&
		peer->state != CVG_PEER_STREAMING;

	/* before a peer has answered, its replica id is known only from the list of members */
	if (link->starting)
		member = cvg_member_slot(db, cvg_slice_cstring(peer->name));
	strlcpy(name, member != NULL ? member->replica_id : peer->replica_id, CVG_NAME_LEN);
	link->replica_id = cvg_slice_cstring(name);
	link->streaming = peer->in_use && !peer->unlinked && peer->state == CVG_PEER_STREAMING;
	link->last_contact = peer->last_contact;
	if (link->streaming)
		link->worked_at = Max(peer->worked_at, peer->connected_at);
}

/* Is this receiver's peer, "asked", to send a member's entries although another link should? */
static bool
is_doubted(CvgDb *db, const CvgMemberSlot *member, const CvgMemberSlot *asked)
{
	static CvgDoubt doubts[CVG_MAX_MEMBERS];
	const CvgOriginSlot *origin = cvg_origin_slot_by_name(db,
														  cvg_slice_cstring(member->replica_id));
	int64		there = origin != NULL ? asked->progress[cvg_origin_index(db, origin)] :
		asked->lacks_origins ? member->last_seq : 0;

	return cvg_route_is_doubted(&doubts[cvg_member_index(db, member)],
								origin != NULL ? origin->seq : 0, there, cvg_boot_clock(),
								cvg_heartbeat_interval_ms * INT64CONST(1000));
}

/*
 * Return the link that is to bring a member's changes, if that is neither its own nor the asked
 * one.
 */
static const CvgPeerSlot *
detour_of(CvgDb *db, const CvgMemberSlot *member, const CvgMemberSlot *asked)
{
	const CvgMemberSlot *via = member->via != 0 ? &cvg_db_members(db)->slots[member->via - 1] :
												  NULL;

	if (!cvg_member_counts(member) || via == NULL || via == member || via == asked ||
		member == asked || is_doubted(db, member, asked))
		return NULL;
	return cvg_peer_slot(db, via->node_name);
}

CvgLinks
cvg_link_states(CvgDb *db, int asked)
{
	int			npeers = cvg_peer_slots_used(db);
	int			nmembers = cvg_db_members_unlocked(db)->n;
	CvgLink    *items = palloc0(sizeof(CvgLink) * (npeers + nmembers));
	char		(*names)[CVG_NAME_LEN] = palloc(sizeof(*names) * (npeers + nmembers));
	CvgLinks	links = {items, npeers, asked, GetCurrentTimestamp(),
	(cvg_heartbeat_interval_ms + HEALTHY_MS) * INT64CONST(1000)};
	const CvgPeerSlot *peers = cvg_db_peers_unlocked(db)->slots;
	const CvgMemberSlot *asked_member = NULL;

	Assert(asked >= 0 && asked < npeers);
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < npeers; i++)
		describe_link(db, &peers[i], &items[i], names[i]);
	if (cvg_db_peers(db)->fanout != CVG_FANOUT_ALL)
		asked_member = cvg_member_slot(db, cvg_slice_cstring(peers[asked].name));
	for (int i = 0; asked_member != NULL && i < nmembers; i++)
	{
		const CvgMemberSlot *member = &cvg_db_members(db)->slots[i];
		const CvgPeerSlot *detour = detour_of(db, member, asked_member);
		const CvgLink *link = detour != NULL ? &items[cvg_peer_index(db, detour)] : NULL;

		if (link == NULL || link >= items + npeers)
			continue;

		/* that the link is busy does not show that it brings this member's changes */
		strlcpy(names[links.n], member->replica_id, CVG_NAME_LEN);
		items[links.n] = (CvgLink) {cvg_slice_cstring(names[links.n]), link->streaming,
									Max(link->last_contact, link->worked_at)};
		links.n++;
	}
	links.age = links.now - peers[asked].connected_at;
	LWLockRelease(&db->lock);
	return links;
}
