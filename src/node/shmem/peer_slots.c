/*-------------------------------------------------------------------------
 *
 * peer_slots.c
 *	  The state and statistics of the link to each peer, in shared memory.
 *
 * See peer_slots.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "node/guc.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/slot_hints.h"

/* A link counts as dead after a heartbeat plus this long without a sign of life. */
#define DEAD_MS		3000

/* After a call of an inbound peer, all of them keep a spare connection for this long. */
#define CALLS_MS	10000

CvgDbArea	cvg_peers_area = {"pg_converge peers", sizeof(CvgPeerTable)};

CvgPeerSlot *
cvg_peer_slot(CvgDb *db, const char *name)
{
	static CvgSlotHints hints;

	cvg_search_slots(at, &hints, cvg_slice_cstring(name), cvg_peer_slots_used(db))
	{
		CvgPeerSlot *slot = &cvg_db_peers(db)->slots[*at];

		if (slot->in_use && strcmp(slot->name, name) == 0)
			return slot;
	}
	return NULL;
}

CvgPeerSlot
cvg_peer_get(CvgDb *db, const char *name)
{
	const CvgPeerSlot *slot;
	CvgPeerSlot copy;

	LWLockAcquire(&db->lock, LW_SHARED);
	slot = cvg_peer_slot(db, name);
	copy = slot != NULL ? *slot : (CvgPeerSlot) {0};
	LWLockRelease(&db->lock);
	return copy;
}

CvgPeerSlot
cvg_peer_get_at(CvgDb *db, int i)
{
	CvgPeerSlot copy;

	Assert(i >= 0 && i < CVG_MAX_PEERS);
	LWLockAcquire(&db->lock, LW_SHARED);
	copy = cvg_db_peers(db)->slots[i];
	LWLockRelease(&db->lock);
	return copy;
}

int
cvg_peer_find(CvgDb *db, const char *name)
{
	const CvgPeerSlot *slot;

	LWLockAcquire(&db->lock, LW_SHARED);
	slot = cvg_peer_slot(db, name);
	LWLockRelease(&db->lock);
	return slot != NULL ? cvg_peer_index(db, slot) : -1;
}

bool
cvg_link_works(const CvgPeerSlot *link, const CvgMemberSlot *member)
{
	int64		limit_ms = cvg_heartbeat_interval_ms + (int64) DEAD_MS;

	return link->state == CVG_PEER_STREAMING && link->failures == 0 &&
		(!cvg_has_passed(Max(link->heard_at, link->worked_at), GetCurrentTimestamp(), limit_ms) ||
		 !cvg_has_passed(member->direct_at, cvg_boot_clock(), limit_ms));
}

bool
cvg_calls_lately(CvgDb *db)
{
	return cvg_db_peers(db)->called_at != 0 &&
		!cvg_has_passed(cvg_db_peers(db)->called_at, cvg_boot_clock(), CALLS_MS);
}

void
cvg_peer_set_route(CvgDb *db, const char *name, CvgRoute route)
{
	CvgPeerSlot *slot;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot = cvg_peer_slot(db, name);
	if (slot != NULL)
		slot->route = route;
	LWLockRelease(&db->lock);
}

void
cvg_peer_note_data(CvgDb *db, CvgPeerSlot *slot)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot->failures = 0;
	slot->heard_at = GetCurrentTimestamp();
	LWLockRelease(&db->lock);
}

void
cvg_peer_note_witness_contact(CvgDb *db, CvgPeerSlot *slot)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot->state = CVG_PEER_STREAMING;
	slot->failures = 0;
	slot->last_contact = slot->heard_at = GetCurrentTimestamp();
	slot->head_seq = 0;
	LWLockRelease(&db->lock);
}
