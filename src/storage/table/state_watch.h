/*-------------------------------------------------------------------------
 *
 * state_watch.h
 *	  Does what a process has found out about the stored row states of a table still hold?
 *
 * Tables share a few watches in shared memory.  A watch has two counters, for converge.states and
 * for converge.state_packs.  A writer raises one after it has put a row into the index, and so
 * before it commits.  Take a process that reads the counter, and then finds a range of the index
 * empty, uncommitted rows included.  While the counter stays the same, no committed row is there.
 *
 * A watch also names the transaction that moves states into packs (state_packer.c).  A search that
 * sees the latest rows can miss a state if that transaction commits meanwhile, and has to be
 * repeated then.
 *
 * Without shared memory there are no watches, and nothing is packed or remembered.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_STATE_WATCH_H
#define CVG_TABLE_STATE_WATCH_H

#include "node/compat.h"

#include "common/hashfn.h"
#include "miscadmin.h"
#include "node/shmem.h"

typedef enum CvgStateStore
{
	CVG_SINGLE_STATES,
	CVG_PACKED_STATES
} CvgStateStore;

static inline int
cvg_state_watch_of(Oid relid)
{
	return (relid + murmurhash32(MyDatabaseId)) % CVG_STATE_WATCHES;
}

/* Read a counter.  Later reads are not moved before this one. */
extern uint64 cvg_state_changes(int watch, CvgStateStore store);
extern void cvg_state_changed(Oid relid, CvgStateStore store);

/*
 * A number that changes when a transaction of the packer begins to write, and at the very moment
 * when it becomes visible.
 */
extern uint64 cvg_packer_version(Oid relid);

static inline TransactionId
cvg_packer_xid(uint64 version)
{
	return (TransactionId) (version >> 1);
}

/*
 * Keep other writers of packs out: while a layer is chosen and written to, or until the packer
 * commits.  Whoever has this lock waits for no transaction.
 */
extern bool cvg_state_packs_lock(Oid relid, bool wait);
extern void cvg_state_packs_unlock(Oid relid);

/* The packer has that lock, and is about to write. */
extern void cvg_packer_begins(Oid relid);

#endif							/* CVG_TABLE_STATE_WATCH_H */
