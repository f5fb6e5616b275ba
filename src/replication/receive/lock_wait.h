/*-------------------------------------------------------------------------
 *
 * lock_wait.h
 *	  How a receiver waits for the locks of local transactions.
 *
 * core/stream/contention.h has the rules; this carries them out with the server's lock manager.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECEIVE_LOCK_WAIT_H
#define CVG_RECEIVE_LOCK_WAIT_H

#include "node/compat.h"

#include "node/shmem/stuck_entry.h"

/* Call before a transaction of the receiver in this peer slot.  It will lose all deadlocks. */
extern void cvg_lock_wait_begin(CvgDb *db, int peer);

/*
 * For the rest of the open transaction, wait this long for a lock, and win deadlocks unless
 * priority_since is 0 (see CvgContention).
 */
extern void cvg_lock_wait_insist(int timeout_ms, int64 priority_since);

/* Call when it has ended, in either way. */
extern void cvg_lock_wait_end(void);

/* Set lock_timeout for this process; call outside a transaction. */
extern void cvg_lock_wait_set_timeout(int ms);

/* The last lock that the transaction has waited long for. */
extern CvgAwaitedLock cvg_lock_wait_awaited(void);

/* Wait, outside a transaction and without a time limit, until that lock is released. */
extern void cvg_lock_wait_for_release(const CvgAwaitedLock *lock);

#endif							/* CVG_RECEIVE_LOCK_WAIT_H */
