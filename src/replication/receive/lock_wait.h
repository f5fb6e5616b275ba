/*-------------------------------------------------------------------------
 *
 * lock_wait.h
 *	  How a receiver waits for the locks of local transactions.
 *
 * core/stream/contention.h has the rules for who gives way; these functions carry them out with the
 * server's lock manager.  intake.c and group/copy/resync_merge.c call them around each transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECEIVE_LOCK_WAIT_H
#define CVG_RECEIVE_LOCK_WAIT_H

#include "node/compat.h"

#include "node/shmem/stuck_entry.h"

/*
 * Start to watch the lock waits of the receiver in this peer slot.  Call before each of its
 * transactions.  The receiver is the victim of all deadlocks until cvg_lock_wait_insist() gives it
 * priority.
 */
extern void cvg_lock_wait_begin(CvgDb *db, int peer);

/*
 * Set lock_timeout for the rest of the open transaction.  Unless priority_since is 0, also give the
 * transaction priority in deadlocks.  That is the time since which it has had priority; between two
 * receivers, the earlier time wins.
 */
extern void cvg_lock_wait_insist(int timeout_ms, int64 priority_since);

/* Stop watching, and give up any priority.  Call when the transaction has committed or failed. */
extern void cvg_lock_wait_end(void);

/* Set lock_timeout for this process.  Call outside a transaction. */
extern void cvg_lock_wait_set_timeout(int ms);

/*
 * Return the last lock that the transaction has waited long for.  Its mode is NoLock if there was
 * none.
 */
extern CvgAwaitedLock cvg_lock_wait_awaited(void);

/*
 * Wait until a lock is released, without a time limit.  Call outside a transaction.  The wait for a
 * row ends early if changes of locked rows are to be postponed for the sake of a migration.
 */
extern void cvg_lock_wait_for_release(const CvgAwaitedLock *lock);

#endif							/* CVG_RECEIVE_LOCK_WAIT_H */
