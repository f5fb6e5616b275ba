/*-------------------------------------------------------------------------
 *
 * migration_waiters.h
 *	  The sessions that wait for a migration, in shared memory.
 *
 * Such a wait is not in the lock manager, so the server cannot find the deadlocks that it is part
 * of.  The manager looks for them (schema/turns/deadlocks.c), and tells a waiter what to do.
 *
 * Each backend has a slot, which is covered by the CvgDb.lock of its database.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_MIGRATION_WAITERS_H
#define CVG_SHMEM_MIGRATION_WAITERS_H

#include "node/compat.h"

#include "node/shmem.h"

/* What the manager has decided about a waiter. */
typedef enum CvgWaiterOrder
{
	CVG_WAITER_STAYS,
	CVG_WAITER_REQUEUES,		/* see CVG_CYCLE_REQUEUE */
	CVG_WAITER_FAILS			/* it is the victim of a deadlock */
} CvgWaiterOrder;

typedef struct CvgWaiter
{
	int64		migrator;		/* that it waits for; 0 if it waits for none in particular */
	int64		ticket;			/* of that migrator's claim, or 0 */
	Oid			relid;			/* of the hold; InvalidOid for a migrator that awaits its claims */
	bool		admits_readers; /* that hold does, although its migration may lock them out */

	/* set by the functions below */
	pid_t		pid;			/* 0: the backend does not wait */
	Oid			dboid;
	int			slot;
	TimestampTz checks_at;		/* when a wait for a lock would be checked for a deadlock */
	CvgWaiterOrder order;
} CvgWaiter;

/*
 * Say that this session waits, or goes on waiting, for what the first fields of the waiter say.
 * Returns what it is to do; each order is returned once.
 */
extern CvgWaiterOrder cvg_waiter_waits(CvgDb *db, CvgWaiter waiter);

/* Say that this session does not wait.  Never an error. */
extern void cvg_waiter_end(void);

/* Return copies of the waiters of a database, as a list of CvgWaiter *. */
extern List *cvg_waiters(CvgDb *db);

/* Give an order to a waiter, unless the wait of this copy has ended. */
extern void cvg_waiter_order(CvgDb *db, const CvgWaiter *waiter, CvgWaiterOrder order);

#endif							/* CVG_SHMEM_MIGRATION_WAITERS_H */
