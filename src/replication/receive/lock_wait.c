/*-------------------------------------------------------------------------
 *
 * lock_wait.c
 *	  How a receiver waits for the locks of local transactions.
 *
 * A wait can begin anywhere in the executor or in a trigger, and the server calls no hook while it
 * lasts.  So a timer looks at our PGPROC at every *tick*.  Its handler takes no locks, and all that
 * it reads is only a hint: a wrong one costs a needless deadlock check, or one more attempt.
 *
 * The victim of a deadlock is the process that runs the check, and a backend does that once for
 * each wait.  A receiver without priority checks all the time (node/peer/worker_main.c), so that it
 * is the victim and not the application.  A receiver with priority does not check.  It asks the
 * other processes to check again, as the startup process of a standby does, because the cycle may
 * have closed after their only check.  They then fail with the ordinary "deadlock detected", and
 * only if there is one.
 *
 * While a local migration waits for the lock on a relation, the receiver checks as if it had no
 * priority, and asks nobody, so that the migration is not made the victim.  A migration that waits
 * for a row has no such protection, and can be the victim like any other transaction.
 *
 * A remote transaction that has lost some deadlocks gets *priority*, the right to win them.  A
 * change whose row is locked can be *postponed*: it is stored for a later retry.  That breaks a
 * deadlock in which the holder of the row waits for a migration.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/worker_xact.h"
#include "node/peer/worker_main.h"
#include "node/shmem/turn_state.h"
#include "node/sql/try_catch.h"
#include "replication/receive/lock_wait.h"
#include "storage/lmgr.h"
#include "utils/timeout.h"

#define TICK_MS				10

/* A wait of so many ticks may end in a lock timeout. */
#define LONG_WAIT_TICKS		4

/*
 * While we wait for a row, we check at this interval whether its change is to be postponed instead.
 */
#define ROW_WAIT_MS			500

/*
 * State that is shared with the timer's handler.  The handler runs only between
 * cvg_lock_wait_begin() and cvg_lock_wait_end().
 */
static struct
{
	CvgDb	   *db;
	int			peer;			/* our peer slot */
	int64		priority_since;	/* 0: we have no priority */
	CvgAwaitedLock current;		/* the lock that we waited for at the last tick */
	uint32		ticks;			/* of the current wait; 0 if there is none */
	CvgAwaitedLock awaited;		/* the last lock that we waited long for */
}			watch;

static TimeoutId timer = MAX_TIMEOUTS;
static int	lock_timeout_ms = 0;

/*
 * Ask a process to check for a deadlock, if it waits for a lock in our database and has less
 * priority than we have.  Runs in a signal handler.
 */
static void
request_check(PGPROC *proc)
{
	pid_t		pid = proc->pid;

	if (proc != MyProc && pid != 0 && proc->waitLock != NULL && proc->databaseId == MyDatabaseId &&
		cvg_contention_outranks(watch.priority_since, cvg_stuck_priority_of(watch.db, pid)))
		cvg_request_deadlock_check(proc, pid);
}

/*
 * Ask other processes to check for a deadlock, so that one of them breaks any cycle through our
 * wait for "tag".  Mostly we wait for a transaction, whose backend is in every such cycle, and the
 * only one that we ask.  Otherwise we ask all that wait.  Runs in a signal handler.
 */
static void
request_checks(const LOCKTAG *tag)
{
	for (int i = 0; i < MaxBackends && tag->locktag_type == LOCKTAG_TRANSACTION; i++)
	{
		PGPROC	   *proc = &ProcGlobal->allProcs[i];

		if (proc->xid == tag->locktag_field1)
		{
			request_check(proc);
			return;
		}
	}
	for (int i = 0; i < MaxBackends; i++)
		request_check(&ProcGlobal->allProcs[i]);
}

/* Does a migration of this node wait for the lock on a relation?  Runs in a signal handler. */
static bool
migration_waits_for_table(void)
{
	const CvgTurn *own = &cvg_db_turn_unlocked(watch.db)->own;

	/* "own" lists the backends that run migrations here; its ticket is 0 if there are none */
	for (int i = 0; i < MaxBackends && own->ticket != 0; i++)
	{
		const PGPROC *proc = &ProcGlobal->allProcs[i];

		if (proc->wait_event_info != (PG_WAIT_LOCK | LOCKTAG_RELATION))
			continue;
		for (int k = 0; k < CVG_MAX_MIGRATORS; k++)
		{
			if (cvg_migrator_runs(&own->migrators[k]) && own->migrators[k].pid == proc->pid)
				return true;
		}
	}
	return false;
}

/*
 * Handle a tick of the timer, in its signal handler: record which lock we wait for, and if we have
 * priority, have a deadlock check run by the process that is to be the victim.
 */
static void
look_at_wait(void)
{
	/* the timer still runs while a FATAL error ends the process */
	const LOCK *lock = MyProc != NULL ? ((volatile PGPROC *) MyProc)->waitLock : NULL;
	LOCKTAG		tag;

	/* only while we sleep in the lock manager do we hold no spinlock that signalling may need */
	if (lock == NULL || (MyProc->wait_event_info & 0xFF000000) != PG_WAIT_LOCK)
	{
		watch.ticks = 0;
		return;
	}
	tag = lock->tag;
	if (memcmp(&tag, &watch.current.tag, sizeof(tag)) != 0)
		watch.ticks = 0;
	watch.current = (CvgAwaitedLock) {tag, MyProc->waitLockMode};
	if (++watch.ticks == LONG_WAIT_TICKS)
		watch.awaited = watch.current;

	if (watch.priority_since == 0)
		return;

	/* a check locks the whole lock table, so we ask others only at ticks 1, 2, 4 and so on */
	if (migration_waits_for_table())
		CheckDeadLockAlert();
	else if ((watch.ticks & (watch.ticks - 1)) == 0)
		request_checks(&tag);
}

void
cvg_lock_wait_begin(CvgDb *db, int peer)
{
	Assert(peer >= 0 && peer < CVG_MAX_PEERS);
	if (timer == MAX_TIMEOUTS)
		timer = RegisterTimeout(USER_TIMEOUT, look_at_wait);
	memset(&watch, 0, sizeof(watch));
	watch.db = db;
	watch.peer = peer;
	cvg_stuck_set_priority(db, peer, 0);
	cvg_worker_watch_locks(true);
	enable_timeout_every(timer, TimestampTzPlusMilliseconds(GetCurrentTimestamp(), TICK_MS),
						 TICK_MS);
}

/* Set a parameter to a number of milliseconds, until the end of the transaction. */
static void
set_local(const char *name, int ms)
{
	char		value[16];

	Assert(IsTransactionState());
	snprintf(value, sizeof(value), "%d", ms);
	(void) set_config_option(name, value, PGC_SUSET, PGC_S_SESSION, GUC_ACTION_LOCAL, true, 0,
							 false);
}

void
cvg_lock_wait_insist(int timeout_ms, int64 priority_since)
{
	Assert(watch.db != NULL);
	if (timeout_ms != LockTimeout)
		set_local("lock_timeout", timeout_ms);
	if (priority_since == 0 || watch.priority_since != 0)
		return;

	/* stop our own deadlock checks, both the periodic one and the server's */
	cvg_worker_watch_locks(false);
	set_local("deadlock_timeout", INT_MAX);
	cvg_stuck_set_priority(watch.db, watch.peer, priority_since);
	watch.priority_since = priority_since;
}

void
cvg_lock_wait_end(void)
{
	if (watch.db == NULL)
		return;
	disable_timeout(timer, false);
	cvg_worker_watch_locks(false);
	cvg_stuck_set_priority(watch.db, watch.peer, 0);
}

void
cvg_lock_wait_set_timeout(int ms)
{
	char		value[16];

	if (ms == lock_timeout_ms)
		return;
	lock_timeout_ms = ms;
	snprintf(value, sizeof(value), "%d", ms);
	cvg_worker_set("lock_timeout", value);
}

CvgAwaitedLock
cvg_lock_wait_awaited(void)
{
	return watch.awaited;
}

/*
 * Wait until the CvgAwaitedLock in "arg" is free, in a transaction of its own.
 *
 * This is a real wait in the lock manager, so pg_blocking_pids() names the holders.  A request for
 * a strong lock on a table would make its users queue behind us; we wait for the holders'
 * transactions instead.
 */
static void
wait_for_release(void *arg)
{
	const CvgAwaitedLock *lock = arg;
	LockTagType type = lock->tag.locktag_type;

	cvg_worker_begin();
	if (type == LOCKTAG_TRANSACTION)
		XactLockTableWait(lock->tag.locktag_field1, NULL, NULL, XLTW_None);
	else if ((type == LOCKTAG_RELATION || type == LOCKTAG_OBJECT) && lock->mode > RowExclusiveLock)
		WaitForLockers(lock->tag, lock->mode, false);
	else
		(void) LockAcquire(&lock->tag, lock->mode, false, false);
	cvg_worker_commit();
}

void
cvg_lock_wait_for_release(const CvgAwaitedLock *lock)
{
	bool		is_row = lock->tag.locktag_type == LOCKTAG_TRANSACTION ||
		lock->tag.locktag_type == LOCKTAG_TUPLE;

	if (lock->mode == NoLock)
		return;
	cvg_lock_wait_set_timeout(is_row ? ROW_WAIT_MS : 0);
	while (!is_row || !cvg_postpones_changes(watch.db))
	{
		ErrorData  *error = cvg_worker_attempt(wait_for_release,
											   unconstify(CvgAwaitedLock *, lock));

		if (error == NULL)
			return;
		if (error->sqlerrcode != ERRCODE_LOCK_NOT_AVAILABLE)
			ReThrowError(error);
		FreeErrorData(error);
	}
}
