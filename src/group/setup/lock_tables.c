/*-------------------------------------------------------------------------
 *
 * lock_tables.c
 *	  Locking many tables beside an application that takes them in any order.
 *
 * create_group() locks tables with cvg_lock_politely().  We wait for a lock only for half of
 * deadlock_timeout, because the table's writers queue behind us.  And we look for a deadlock at
 * once, so that we give way before a transaction of the application would be aborted.  Then we give
 * up all locks, wait for the transactions that were in the way, and start again with their table.
 * If that keeps failing, we wait longer, so that the call ends even beside long transactions that
 * overlap.  setup.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/twophase.h"
#include "group/setup/setup.h"
#include "miscadmin.h"
#include "node/sql/try_catch.h"
#include "storage/lmgr.h"
#include "storage/proc.h"
#include "utils/guc.h"

/* After this many rounds, each timeout doubles the wait. */
#define POLITE_ROUNDS	20

/* One attempt to take all locks. */
typedef struct Round
{
	List	   *locks;			/* CvgWantedLock *, in the order of this round */
	int			wait_ms;		/* for each lock */
	int			taken;			/* how many locks the round has got */
} Round;

/* Set a timeout, in milliseconds, for the current GUC nesting level. */
static void
set_timeout(const char *name, int ms)
{
	(void) set_config_option(name, psprintf("%d", ms), PGC_SUSET, PGC_S_SESSION, GUC_ACTION_SAVE,
							 true, 0, false);
}

/*
 * Take the locks of a Round in order, and count them.  Raises an error at a timeout or a deadlock.
 */
static void
take_locks(void *arg)
{
	Round	   *round = arg;
	int			nest = NewGUCNestLevel();

	set_timeout("lock_timeout", round->wait_ms);
	set_timeout("deadlock_timeout", 1);
	round->taken = 0;
	foreach_ptr(CvgWantedLock, lock, round->locks)
	{
		LockRelationOid(lock->relid, lock->mode);
		round->taken++;
	}
	AtEOXact_GUC(true, nest);
}

void
cvg_lock_politely(List *locks)
{
	Round		round = {locks, Max(DeadlockTimeout / 2, 1)};
	ErrorData  *error;

	Assert(IsTransactionState());
	for (int n = 1; (error = cvg_attempt(take_locks, &round)) != NULL; n++)
	{
		CvgWantedLock *busy;
		LOCKTAG		tag;

		if (!cvg_error_is_of_lock(error))
			ReThrowError(error);
		busy = list_nth(round.locks, Min(round.taken, list_length(round.locks) - 1));
		round.locks = lcons(busy, list_delete_ptr(round.locks, busy));
		if (n >= POLITE_ROUNDS && error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE)
			round.wait_ms = Min(round.wait_ms, INT_MAX / 2) * 2;
		FreeErrorData(error);
		SET_LOCKTAG_RELATION(tag, MyDatabaseId, busy->relid);
		WaitForLockers(tag, busy->mode, false);
	}
}

List *
cvg_want_locks(List *locks, List *relids, LOCKMODE mode)
{
	foreach_oid(relid, relids)
	{
		CvgWantedLock *lock = palloc_object(CvgWantedLock);

		*lock = (CvgWantedLock) {relid, mode};
		locks = lappend(locks, lock);
	}
	return locks;
}

void
cvg_check_lock_space(CvgNewNode *node, int64 needed)
{
	int64		sessions = MaxBackends + max_prepared_xacts;
	int64		room = max_locks_per_xact * sessions;

	/* half as many locks again as the lock table is made for fit into spare shared memory */
	if (needed > room + room / 2)
		cvg_obstacle(node,
					 "The tables of the group require about " INT64_FORMAT " locks at once. "
					 "Set max_locks_per_transaction to " INT64_FORMAT ", and restart the server.",
					 needed, (int64) TYPEALIGN(64, needed / sessions + 1));
}
