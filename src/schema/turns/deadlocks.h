/*-------------------------------------------------------------------------
 *
 * deadlocks.h
 *	  Finding and breaking the deadlocks that involve a wait for a migration.
 *
 * These functions are for the manager process, and need a transaction.  "nodes" is the result of
 * cvg_node_turns(), and "waiters" that of cvg_waiters().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_DEADLOCKS_H
#define CVG_TURNS_DEADLOCKS_H

#include "node/compat.h"

#include "node/shmem/migration_waiters.h"
#include "node/shmem/turn_state.h"

/*
 * The end of a chain of lock waits: a session that waits for a migration, or a migrator of this
 * node.  If the chain has no such end, waiter is NULL and migrator is 0.
 */
typedef struct CvgWaitChain
{
	const CvgWaiter *waiter;	/* the session at its end, if that waits for a migration */
	int64		migrator;		/* id of the migrator that this session waits for, or that is itself
								 * the end; or 0 */
	bool		is_direct;		/* the first process waits for the end with nobody in between */
	bool		has_worker;		/* a background process waits along the way */
} CvgWaitChain;

/*
 * Follow the lock waits of a process, and return where they end.  If there are several ends, the
 * one that leads to the migrator "preferred" is returned.  "own" is this node's turn.
 */
extern CvgWaitChain cvg_follow_waits(pid_t pid, const CvgTurn *own, List *waiters, int64 preferred);

/*
 * Publish whom each migrator of this node waits for, and break the cycles that include one of them
 * or a receiver.  Returns true if our turn has changed, and has to be reported.
 */
extern bool cvg_break_deadlocks(CvgDb *db, List *nodes, List *waiters);

#endif							/* CVG_TURNS_DEADLOCKS_H */
