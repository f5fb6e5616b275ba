/*-------------------------------------------------------------------------
 *
 * lockers.c
 *	  Listing the transactions whose locks conflict with holds.
 *
 * A hold stops new statements on a table, but has to wait for the transactions that have locked it
 * already, the "lockers".  hold_requests.c polls for them with this file, which reads the lock
 * manager's state as pg_locks does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/peer_slots.h"
#include "node/sql/giving_way.h"
#include "postmaster/bgworker.h"
#include "schema/turns/lockers.h"
#include "storage/procarray.h"
#include "utils/timestamp.h"

/*
 * Return a transaction's entry in a list of lockers, or NULL.  For a lock that may outlast its
 * transaction, only the process has to match.
 */
static CvgLocker *
find_locker(List *lockers, pid_t pid, LocalTransactionId lxid)
{
	foreach_ptr(CvgLocker, locker, lockers)
	{
		if (locker->pid == pid && (locker->lxid == lxid || locker->spans_transactions))
			return locker;
	}
	return NULL;
}

/* Is it our comparer, or an autovacuum worker that the server would cancel for a lock? */
static bool
may_be_canceled(pid_t pid)
{
	const PGPROC *proc = BackendPidGetProc(pid);
	const char *type = GetBackgroundWorkerTypeByPid(pid);

	if (type != NULL)
		return strcmp(type, "pg_converge comparer") == 0;
	return proc != NULL &&
		(proc->statusFlags & (PROC_IS_AUTOVACUUM | PROC_VACUUM_FOR_WRAPAROUND)) ==
		PROC_IS_AUTOVACUUM;
}

/*
 * Return the process ids of the receivers and of this process, our housekeeping worker (the
 * manager).  They are exempt from holds, since they must go on applying changes until they reach
 * the migration.
 */
static List *
receiver_pids(CvgDb *db)
{
	List	   *pids = list_make1_int(MyProcPid);

	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot link = cvg_peer_get_at(db, i);

		if (link.in_use && link.pid != 0)
			pids = lappend_int(pids, link.pid);
	}
	return pids;
}

List *
cvg_find_lockers(CvgDb *db, HTAB *relations, List *earlier)
{
	const LockData *locks = GetLockStatusData();
	List	   *ignored = receiver_pids(db);
	List	   *lockers = NIL;

	for (int i = 0; i < locks->nelements; i++)
	{
		if (cvg_is_promise_to_give_way(&locks->locks[i].locktag))
			ignored = lappend_int(ignored, locks->locks[i].pid);
	}
	for (const LockInstanceData *lock = locks->locks; lock < locks->locks + locks->nelements;
		 lock++)
	{
		const CvgGuardedRelation *relation = lock->locktag.locktag_type != LOCKTAG_RELATION ||
			lock->locktag.locktag_field1 != MyDatabaseId ? NULL :
			hash_search(relations, &lock->locktag.locktag_field2, HASH_FIND, NULL);
		const CvgLocker *known;
		CvgLocker  *locker;

		/* a parallel worker is represented by its leader */
		if (relation == NULL || (lock->holdMask & relation->conflicts) == 0 ||
			lock->leaderPid != lock->pid || list_member_int(ignored, lock->pid) ||
			find_locker(lockers, lock->pid, CVG_LOCKER_LXID(lock)) != NULL)
			continue;
		known = find_locker(earlier, lock->pid, CVG_LOCKER_LXID(lock));
		locker = palloc_object(CvgLocker);
		*locker = known != NULL ? *known : (CvgLocker) {
			.pid = lock->pid,.lxid = CVG_LOCKER_LXID(lock),.since = GetCurrentTimestamp()
		};
		locker->name = relation->name;
		locker->spans_transactions = lock->holdMask >= LOCKBIT_ON(ShareUpdateExclusiveLock);
		locker->is_cancelable = may_be_canceled(lock->pid);
		lockers = lappend(lockers, locker);
	}
	return lockers;
}
