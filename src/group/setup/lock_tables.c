/*-------------------------------------------------------------------------
 *
 * lock_tables.c
 *	  Locking many tables beside an application that takes them in any order.
 *
 * We wait for the first table as long as it takes.  While we hold any, we wait only for half of
 * deadlock_timeout, and look for a deadlock at once, so that we give way before a transaction of
 * the application would be aborted.  Then we start again, with the table that was in the way.  If
 * that keeps failing, the waits get longer, so that the call ends even beside long transactions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/setup/setup.h"
#include "node/catalog/try_catch.h"
#include "storage/lmgr.h"
#include "storage/proc.h"
#include "utils/guc.h"

#define POLITE_ROUNDS	20

typedef struct Round
{
	List	   *locks;			/* CvgWantedLock *, in the order of this round */
	int			wait_ms;
	int			taken;
} Round;

static void
set_timeout(const char *name, int ms)
{
	(void) set_config_option(name, psprintf("%d", ms), PGC_SUSET, PGC_S_SESSION, GUC_ACTION_SAVE,
							 true, 0, false);
}

/* A CvgAttemptFn. */
static void
take_locks(void *arg)
{
	Round	   *round = arg;
	int			nest = NewGUCNestLevel();

	round->taken = 0;
	foreach_ptr(CvgWantedLock, lock, round->locks)
	{
		LockRelationOid(lock->relid, lock->mode);
		if (++round->taken == 1)
		{
			set_timeout("lock_timeout", round->wait_ms);
			set_timeout("deadlock_timeout", 1);
		}
	}
	AtEOXact_GUC(true, nest);
}

void
cvg_lock_politely(List *locks)
{
	Round		round = {locks, Max(DeadlockTimeout / 2, 1)};
	ErrorData  *error;

	for (int n = 1; (error = cvg_attempt(take_locks, &round)) != NULL; n++)
	{
		void	   *busy;

		if (error->sqlerrcode != ERRCODE_LOCK_NOT_AVAILABLE &&
			error->sqlerrcode != ERRCODE_T_R_DEADLOCK_DETECTED)
			ReThrowError(error);
		busy = list_nth(round.locks, Min(round.taken, list_length(round.locks) - 1));
		round.locks = lcons(busy, list_delete_ptr(round.locks, busy));
		if (n >= POLITE_ROUNDS && error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE)
			round.wait_ms = Min(round.wait_ms, INT_MAX / 2) * 2;
		FreeErrorData(error);
	}
}
