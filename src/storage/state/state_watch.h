/*-------------------------------------------------------------------------
 *
 * state_watch.h
 *	  Detecting changes to the stored row states of a table, so that searches can be cached.
 *
 * Row states are stored singly in converge.states, or in *packs* in converge.state_packs.
 * Processes cache what they have found in both tables.
 *
 * A *watch* in shared memory has a counter for each of the two tables, and is shared by several
 * replicated tables.  A writer increments the counter after it has put a row into the index, and so
 * before it commits.  Suppose that a process reads the counter, and then finds a range of the index
 * empty, uncommitted rows included.  While the counter stays the same, that range has no committed
 * row.
 *
 * A watch also names the transaction of the *packer*, the background task that moves states into
 * packs (state_packer.c).  A search that sees the latest rows can miss a state if that transaction
 * commits meanwhile, and has to be repeated then.
 *
 * Without shared memory there are no watches, and nothing is packed or remembered.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_STATE_WATCH_H
#define CVG_STATE_STATE_WATCH_H

#include "node/compat.h"

#include "common/hashfn.h"
#include "miscadmin.h"
#include "node/shmem.h"

/* The two tables that store row states. */
typedef enum CvgStateStore
{
	CVG_SINGLE_STATES,			/* converge.states */
	CVG_PACKED_STATES			/* converge.state_packs */
} CvgStateStore;

/* Return the number of the watch for a relation of this database. */
static inline int
cvg_state_watch_of(Oid relid)
{
	return (relid + murmurhash32(MyDatabaseId)) % CVG_STATE_WATCHES;
}

/* Return a watch's counter for one of the two tables.  Acts as a read barrier. */
extern uint64 cvg_state_changes(int watch, CvgStateStore store);

/*
 * Increment the counter of a relation's watch, after changing its states in one of the two tables.
 */
extern void cvg_state_changed(Oid relid, CvgStateStore store);

/*
 * Return a number that changes when a transaction of the packer begins to write under the
 * relation's watch, and again at the very moment when that transaction becomes visible.
 */
extern uint64 cvg_packer_version(Oid relid);

/* Return the id of the packer's transaction from a result of cvg_packer_version(). */
static inline TransactionId
cvg_packer_xid(uint64 version)
{
	return (TransactionId) (version >> 1);
}

/*
 * Take the lock that keeps other writers of a relation's packs out.  Returns false if it is busy
 * and "wait" is not set.  A writer holds it while it chooses a layer (packs whose ranges of keys do
 * not overlap) and inserts there, and the packer until it commits.  The holder must wait for no
 * transaction.
 */
extern bool cvg_state_packs_lock(Oid relid, bool wait);

/* Release the lock of cvg_state_packs_lock() before the end of the transaction. */
extern void cvg_state_packs_unlock(Oid relid);

/* Announce that the packer's transaction is about to write.  It holds cvg_state_packs_lock(). */
extern void cvg_packer_begins(Oid relid);

#endif							/* CVG_STATE_STATE_WATCH_H */
