/*-------------------------------------------------------------------------
 *
 * migration_waiters.c
 *	  The sessions that wait for a migration, in shared memory.
 *
 * See migration_waiters.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/manager_state.h"
#include "node/shmem/migration_waiters.h"
#include "node/shmem/turn_state.h"
#include "steps.h"
#include "storage/ipc.h"
#include "storage/shmem.h"
#include "utils/timestamp.h"

/* One slot for each backend, in shared memory. */
static CvgWaiter *slots = NULL;

/* The database in which this session waits, or NULL. */
static CvgDb *waiting_in = NULL;

/* Request the shared memory. */
void
cvg_waiters_request(void)
{
	RequestAddinShmemSpace(mul_size(MaxBackends, sizeof(CvgWaiter)));
}

/* Set up the shared memory. */
void
cvg_waiters_startup(void)
{
	Size		size = mul_size(MaxBackends, sizeof(CvgWaiter));
	bool		found;

	LWLockAcquire(AddinShmemInitLock, LW_EXCLUSIVE);
	slots = ShmemInitStruct("pg_converge migration waiters", size, &found);
	if (!found)
		memset(slots, 0, size);
	LWLockRelease(AddinShmemInitLock);
}

CvgWaiterOrder
cvg_waiter_publish(CvgDb *db, CvgWaiter waiter)
{
	CvgWaiter  *own = &slots[CVG_MY_SLOT()];
	bool		begins = waiting_in == NULL;
	CvgWaiterOrder order;

	waiter.pid = MyProcPid;
	waiter.dboid = MyDatabaseId;
	waiter.slot = CVG_MY_SLOT();
	waiter.checks_at = begins ?
		TimestampTzPlusMilliseconds(GetCurrentTimestamp(), DeadlockTimeout) : own->checks_at;
	waiter.order = CVG_WAITER_STAYS;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	order = begins ? CVG_WAITER_STAYS : own->order;
	*own = waiter;
	/* count the waiters of each database, so that cvg_waiters() need not scan if there are none */
	cvg_db_turn(db)->nwaiters += begins;
	waiting_in = db;
	cvg_arm(CVG_ON_DDL);
	LWLockRelease(&db->lock);
	if (begins)
		cvg_wake_manager(db);
	return order;
}

void
cvg_waiter_end(void)
{
	CVG_ASSERT_ARMED(waiting_in != NULL);
	if (waiting_in == NULL)
		return;
	LWLockAcquire(&waiting_in->lock, LW_EXCLUSIVE);
	slots[CVG_MY_SLOT()].pid = 0;
	cvg_db_turn(waiting_in)->nwaiters--;
	LWLockRelease(&waiting_in->lock);
	waiting_in = NULL;
}

List *
cvg_waiters(CvgDb *db)
{
	CvgWaiter  *copies;
	List	   *waiters = NIL;

	if (cvg_db_turn_unlocked(db)->nwaiters <= 0)
		return NIL;
	copies = palloc_array(CvgWaiter, MaxBackends);
	LWLockAcquire(&db->lock, LW_SHARED);
	memcpy(copies, slots, sizeof(CvgWaiter) * MaxBackends);
	LWLockRelease(&db->lock);
	for (CvgWaiter *waiter = copies; waiter < copies + MaxBackends; waiter++)
	{
		if (waiter->pid != 0 && waiter->dboid == db->dboid)
			waiters = lappend(waiters, waiter);
	}
	return waiters;
}

void
cvg_waiter_order(CvgDb *db, const CvgWaiter *waiter, CvgWaiterOrder order)
{
	CvgWaiter  *slot = &slots[waiter->slot];

	Assert(waiter->slot >= 0 && waiter->slot < MaxBackends);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);

	/* checks_at tells this wait from a later one of the same process */
	if (slot->pid == waiter->pid && slot->checks_at == waiter->checks_at &&
		slot->migrator == waiter->migrator)
		slot->order = Max(slot->order, order);
	LWLockRelease(&db->lock);
}
