/*-------------------------------------------------------------------------
 *
 * acks.h
 *	  Tracking which other nodes have acknowledged a transaction of this node.
 *
 * A COMMIT that waits for other nodes (commit_wait.c) asks here whether a node has its transaction.
 * The backends that serve peers supply the facts, and identity.c says when this node's replica id
 * changes, as it does after a restore or a promotion.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_ACKS_H
#define CVG_LOG_ACKS_H

#include "node/compat.h"

#include "node/shmem.h"
#include "node/shmem/member_slots.h"

/* Request the shared memory; called while the library is preloaded. */
extern void cvg_acks_init(void);

/*
 * Record that a peer has our entries of this origin up to seq, and that the last of them has the
 * same commit timestamp there as here.  Call this before the peer's report is stored, because that
 * wakes the waiting sessions.  Takes CvgDb.lock.
 */
extern void cvg_acks_note_verified(CvgDb *db, int32 origin, int64 seq);

/*
 * Record that this node has changed its replica id from "origin" to "later", and that its entries
 * after the seq "certain" now belong to the new id.  Takes CvgDb.lock.
 */
extern void cvg_acks_note_renewal(CvgDb *db, int32 origin, int64 certain, int32 later);

/*
 * Does the member have the transaction that was committed here under this origin and seq?  The
 * caller holds CvgDb.lock.
 */
extern bool cvg_acks_member_has(CvgDb *db, const CvgMemberSlot *member, int32 origin, int64 seq);

#endif							/* CVG_LOG_ACKS_H */
