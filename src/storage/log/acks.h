/*-------------------------------------------------------------------------
 *
 * acks.h
 *	  Which members have acknowledged an entry of this node.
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
 * A peer has our entries of this origin up to seq, and the last one has the stamp that it has here.
 * Call this before the peer's report is taken in, which wakes the sessions.  Takes CvgDb.lock.
 */
extern void cvg_acks_note_verified(CvgDb *db, int32 origin, int64 seq);

/* Our entries after "certain" have moved to a later origin.  Takes CvgDb.lock. */
extern void cvg_acks_note_renewal(CvgDb *db, int32 origin, int64 certain, int32 later);

/* Does the member have the entry that was committed here as this one?  Under CvgDb.lock. */
extern bool cvg_acks_member_has(CvgDb *db, const CvgMemberSlot *member, int32 origin, int64 seq);

#endif							/* CVG_LOG_ACKS_H */
