/*-------------------------------------------------------------------------
 *
 * resync_state.h
 *	  What a link knows about a resync with its peer, in shared memory.
 *
 * It is part of the peer's slot, so it outlives the receiver, which ends at every error.  All of it
 * is covered by CvgDb.lock.  What must survive a crash is in node/catalog/resyncs.h.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_RESYNC_STATE_H
#define CVG_SHMEM_RESYNC_STATE_H

#include "node/compat.h"

#include "core/copy/resync.h"
#include "storage/lwlock.h"

typedef struct CvgResyncState
{
	CvgLogGap		gap;			/* in the peer's log, as last seen */
	bool		suspect;		/* the link has failed although the peer was reached */
	int			faults;			/* errors in a row that a damaged log would cause, */
	int64		entries;		/* and how many entries the link had brought by then */
	bool		removed;		/* the last one said that the log was cut */
	pid_t		pid;			/* the receiver that runs a resync, if that is still the slot's */
	int64		rows_merged;	/* by its open transaction */

	/* calls of converge.resync() are numbered */
	uint32		requested;		/* the latest one */
	uint32		answered;		/* those up to this one have ended, */
	uint32		succeeded;		/* and those up to this one have ended well */
} CvgResyncState;

/* The state in a CvgPeerSlot of a CvgDb, whose lock the caller holds. */
#define cvg_resync_state(db, slot) \
	(AssertMacro(LWLockHeldByMe(&(db)->lock)), &(slot)->resync)

/* Does the slot's receiver run a resync?  Likewise. */
#define cvg_resync_runs(db, slot) \
	((slot)->pid != 0 && cvg_resync_state(db, slot)->pid == (slot)->pid)

#endif							/* CVG_SHMEM_RESYNC_STATE_H */
