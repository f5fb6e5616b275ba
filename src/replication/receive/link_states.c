/*-------------------------------------------------------------------------
 *
 * link_states.c
 *	  A snapshot of the state of our links to all peers.
 *
 * A *link* is the replication connection of one receiver.  Peers also relay the changes of other
 * nodes.  So that these do not arrive twice, each receiver (receiver.c) looks at the other links,
 * and core/stream/links.h decides whose changes it asks for.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "replication/receive/link_states.h"
#include "utils/timestamp.h"

/* A link is healthy if it has brought an answer within the heartbeat interval plus this time. */
#define HEALTHY_MS			5000

CvgLinks
cvg_link_states(CvgDb *db, int asked)
{
	int			n = cvg_peer_slots_used(db);
	CvgLink    *items = palloc0(sizeof(CvgLink) * n);
	char		(*names)[CVG_NAME_LEN] = palloc(sizeof(*names) * n);
	CvgLinks	links = {items, n, asked, GetCurrentTimestamp(),
	(cvg_heartbeat_interval_ms + HEALTHY_MS) * INT64CONST(1000)};

	Assert(asked >= 0 && asked < n);
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < n; i++)
	{
		const CvgPeerSlot *peer = &cvg_db_peers(db)->slots[i];
		const CvgMemberSlot *member = NULL;

		items[i].starting = peer->in_use && !peer->paused && peer->failures == 0 &&
			peer->state != CVG_PEER_STREAMING;

		/* before a peer has answered, its replica id is known only from the list of members */
		if (items[i].starting)
			member = cvg_member_slot(db, cvg_slice_cstring(peer->name));
		strlcpy(names[i], member != NULL ? member->replica_id : peer->replica_id, CVG_NAME_LEN);
		items[i].replica_id = cvg_slice_cstring(names[i]);
		items[i].streaming = peer->in_use && peer->state == CVG_PEER_STREAMING;
		items[i].last_contact = peer->last_contact;
		if (items[i].streaming)
			items[i].worked_at = Max(peer->worked_at, peer->connected_at);
	}
	links.age = links.now - cvg_db_peers(db)->slots[asked].connected_at;
	LWLockRelease(&db->lock);
	return links;
}
