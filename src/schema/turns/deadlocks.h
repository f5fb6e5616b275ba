/*-------------------------------------------------------------------------
 *
 * deadlocks.h
 *	  Finding the deadlocks that involve a wait for a migration.  For the manager.
 *
 * The functions need a transaction.  nodes is from cvg_node_turns(), and waiters from
 * cvg_waiters().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_DEADLOCKS_H
#define CVG_TURNS_DEADLOCKS_H

#include "node/compat.h"

#include "node/shmem/migration_waiters.h"
#include "node/shmem/turn_state.h"

/* Where the waits of a process lead, as far as they matter to migrations. */
typedef struct CvgWaitChain
{
	const CvgWaiter *waiter;	/* the session at its end, if that waits for a migration */
	int64		migrator;		/* which that one waits for, or else which is at the end; or 0 */
	bool		is_direct;		/* the process waits for the end itself */
	bool		has_worker;		/* a background worker is part of it */
} CvgWaitChain;

/* Follow the waits of a process.  Of several ends, prefer one that leads to this migrator. */
extern CvgWaitChain cvg_follow_waits(pid_t pid, const CvgTurn *own, List *waiters, int64 preferred);

/*
 * Note what our migrators and receivers wait for, and break cycles.  True if our turn has changed.
 */
extern bool cvg_break_deadlocks(CvgDb *db, List *nodes, List *waiters);

#endif							/* CVG_TURNS_DEADLOCKS_H */
