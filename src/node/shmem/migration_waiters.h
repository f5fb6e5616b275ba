/*-------------------------------------------------------------------------
 *
 * migration_waiters.h
 *	  The sessions that wait for a migration, in shared memory.
 *
 * Such a wait is not in the lock manager, so the server cannot find the deadlocks that it is part
 * of.  Waiting sessions therefore publish here what they wait for, and poll.  The manager looks for
 * deadlocks (schema/turns/deadlocks.c), and leaves an order in the slot of a waiter that has to
 * act.
 *
 * Each backend has a slot, which is covered by the CvgDb.lock of its database.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_MIGRATION_WAITERS_H
#define CVG_SHMEM_MIGRATION_WAITERS_H

#include "node/compat.h"

#include "node/shmem.h"

/* What the manager has decided about a waiter.  A later value overrides an earlier one. */
typedef enum CvgWaiterOrder
{
	CVG_WAITER_STAYS,			/* keep waiting */
	CVG_WAITER_REQUEUES,		/* take a new ticket, which goes to the back of the queue */
	CVG_WAITER_FAILS			/* raise an error, as the victim of a deadlock */
} CvgWaiterOrder;

/* A session that waits for a hold to end, or a migrator that waits for its claims. */
typedef struct CvgWaiter
{
	int64		migrator;		/* id of the migrator that it waits for; 0 if none in particular */
	int64		ticket;			/* the ticket of that migrator's claim, or 0 */
	Oid			relid;			/* the held table; InvalidOid for a migrator that awaits its
								 * claims */
	bool		admits_readers; /* the hold lets readers in, although its migration may lock them
								 * out */

	/* set by the functions below */
	pid_t		pid;			/* 0 if the backend does not wait */
	Oid			dboid;
	int			slot;			/* index of the backend's slot */
	TimestampTz checks_at;		/* deadlock_timeout after the wait began */
	CvgWaiterOrder order;		/* not yet seen by the waiter */
} CvgWaiter;

/*
 * Publish that this session waits, or is still waiting, for what the first four fields of "waiter"
 * describe.  Returns the manager's order; each order is returned once.
 */
extern CvgWaiterOrder cvg_waiter_publish(CvgDb *db, CvgWaiter waiter);

/* Publish that this session no longer waits, if it did.  Never raises an error. */
extern void cvg_waiter_end(void);

/* Return copies of the waiters of a database, as a list of CvgWaiter *. */
extern List *cvg_waiters(CvgDb *db);

/*
 * Leave an order for a waiter, given its copy from cvg_waiters().  Does nothing if that wait has
 * ended since, or is now for another migrator.
 */
extern void cvg_waiter_order(CvgDb *db, const CvgWaiter *waiter, CvgWaiterOrder order);

#endif							/* CVG_SHMEM_MIGRATION_WAITERS_H */
