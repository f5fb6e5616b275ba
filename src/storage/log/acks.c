/*-------------------------------------------------------------------------
 *
 * acks.c
 *	  Tracking which other nodes have acknowledged a transaction of this node.
 *
 * The seq in a member's report is not proof enough: after a restore, this node may have used that
 * seq for another transaction.  So a seq counts only once some peer's request has confirmed it
 * together with its commit timestamp (core/members/quorum.h).
 *
 * When the node gets a new replica id, its latest entries move to the new id.  A session that waits
 * for one of them still knows it by the old id, so we remember the last few such changes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_past.h"
#include "storage/log/acks.h"

/* A session's last write can be followed through this many new replica ids. */
#define MAX_RENEWALS	4

/* A change of this node's replica id. */
typedef struct Renewal
{
	int32		origin;			/* the former id; 0 if this element is unused */
	int64		certain;		/* entries after this one have moved, with their seqs, ... */
	int32		later;			/* ... to this origin */
} Renewal;

/* What is needed to interpret the seqs that members report of us.  Protected by CvgDb.lock. */
typedef struct OwnEntries
{
	int32		origin;			/* a peer has the entries of this origin of ours ... */
	int64		verified;		/* ... up to here, as they are in our log */
	Renewal		renewals[MAX_RENEWALS]; /* oldest first */
} OwnEntries;

static CvgDbArea area = {"pg_converge acknowledgements", sizeof(OwnEntries)};

void
cvg_acks_init(void)
{
	cvg_db_area_add(&area);
}

/* Return the database's OwnEntries in shared memory. */
static OwnEntries *
own_entries(CvgDb *db)
{
	Assert(LWLockHeldByMe(&db->lock));
	return cvg_db_area(&area, db);
}

void
cvg_acks_note_verified(CvgDb *db, int32 origin, int64 seq)
{
	OwnEntries *own;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	own = own_entries(db);
	if (origin == db->origin && (origin != own->origin || seq > own->verified))
	{
		own->origin = origin;
		own->verified = seq;
	}
	LWLockRelease(&db->lock);
}

void
cvg_acks_note_renewal(CvgDb *db, int32 origin, int64 certain, int32 later)
{
	Renewal    *renewals;

	Assert(!LWLockHeldByMe(&db->lock));
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	renewals = own_entries(db)->renewals;
	memmove(renewals, renewals + 1, sizeof(Renewal) * (MAX_RENEWALS - 1));
	renewals[MAX_RENEWALS - 1] = (Renewal) {origin, certain, later};
	LWLockRelease(&db->lock);
}

bool
cvg_acks_member_has(CvgDb *db, const CvgMemberSlot *member, int32 origin, int64 seq)
{
	const OwnEntries *own = own_entries(db);
	int64		verified = 0;
	const CvgOriginSlot *slot;

	/* follow the entry to its present origin; those that stayed behind need no verification */
	for (const Renewal *r = own->renewals; r < own->renewals + MAX_RENEWALS; r++)
	{
		if (r->origin == origin && seq > r->certain)
			origin = r->later;
		else if (r->origin == origin)
			verified = r->certain;
	}
	if (origin == own->origin)
		verified = Max(verified, own->verified);
	slot = cvg_origin_slot(db, origin);

	/*
	 * progress[] is the last seq that the member has reported as applied.  Nobody counts if
	 * lost_seq is set: a peer has then shown an entry of ours that we have lost in a restore.
	 */
	return slot != NULL &&
		cvg_has_acknowledged(seq, member->progress[cvg_origin_index(db, slot)], verified,
							 cvg_db_past(db)->lost_seq);
}
