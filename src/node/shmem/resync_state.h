/*-------------------------------------------------------------------------
 *
 * resync_state.h
 *	  What a link knows about a resync with its peer, in shared memory.
 *
 * The state is part of the peer's slot (peer_slots.h), so it outlives the receiver, which exits at
 * every error.  It is covered by CvgDb.lock, and group/copy/resync.c uses it to decide when a
 * resync is needed.  What must survive a crash is in node/catalog/resyncs.h.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_RESYNC_STATE_H
#define CVG_SHMEM_RESYNC_STATE_H

#include "node/compat.h"

#include "core/copy/resync.h"
#include "storage/lwlock.h"

/* The signs that a link needs a resync, and the state of one that is requested or running. */
typedef struct CvgResyncState
{
	CvgLogGap	gap;			/* entries that we need and the peer's log lacks, as last seen */
	bool		suspect;		/* the link has failed although the peer was reached */
	int			faults;			/* consecutive errors of the kind that a damaged log causes */
	int64		entries;		/* the link's count of entries at the last such error */
	bool		removed;		/* the last such error said that entries were removed from the
								 * log */
	pid_t		pid;			/* the receiver that runs a resync; stale unless it is the slot's
								 * pid */
	int64		rows_merged;	/* rows that the receiver's open transaction has merged */

	/* calls of converge.resync() are numbered */
	uint32		requested;		/* number of the latest call */
	uint32		answered;		/* calls up to this one have ended */
	uint32		succeeded;		/* calls up to this one have succeeded */
} CvgResyncState;

/* Return the resync state in a CvgPeerSlot.  The caller holds the lock of the CvgDb. */
#define cvg_resync_state(db, slot) \
	(AssertMacro(LWLockHeldByMe(&(db)->lock)), &(slot)->resync)

/* Is the receiver of a CvgPeerSlot running a resync?  The caller holds the lock of the CvgDb. */
#define cvg_resync_runs(db, slot) \
	((slot)->pid != 0 && cvg_resync_state(db, slot)->pid == (slot)->pid)

#endif							/* CVG_SHMEM_RESYNC_STATE_H */
