/*-------------------------------------------------------------------------
 *
 * deadlocks.c
 *	  Finding and breaking the deadlocks that involve a wait for a migration.
 *
 * The server's deadlock detector sees neither waits for holds and claims
 * (node/shmem/migration_waiters.h) nor other nodes.  So the manager (holds.c) follows the waits of
 * each local migrator through the lock manager, up to a session that waits for a migration.  It
 * puts the result into our turn, so that all nodes can see the cycles.  A cycle is broken by
 * sending a migrator's claims to the end of the queue, or else by failing the waiting session.
 *
 * There is one kind of cycle that a single server does not have.  A transaction has locked a row
 * and waits for a migration.  An earlier transaction of another node needs that row, and keeps the
 * migration from being applied.  Nobody has to fail then: the receivers postpone the changes of
 * such rows, by storing them as quarantined changes, and the manager applies them once the rows are
 * free.
 *
 * A *waiter* is a session that waits for a hold on the table "relid", or without one for its
 * claims.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "node/backend/lock_blockers.h"
#include "node/shmem/peer_slots.h"
#include "schema/turns/deadlocks.h"
#include "storage/procarray.h"

/* Receivers postpone changes for so long after we have seen the need. */
#define POSTPONE_MS		1000

/*
 * Return a chain that ends at this process, if the process waits for a migration or is a local
 * migrator; otherwise an empty chain.  is_start says that the search began at this migrator.
 */
static CvgWaitChain
chain_ending_at(pid_t pid, const CvgTurn *own, List *waiters, bool is_start)
{
	CvgWaitChain chain = {0};

	foreach_ptr(CvgWaiter, waiter, waiters)
	{
		if (waiter->pid == pid)
			chain = (CvgWaitChain) {waiter, waiter->migrator};
	}
	for (int i = 0; i < CVG_MAX_MIGRATORS; i++)
	{
		/* stop at another migrator, whose own waits are followed separately */
		if (cvg_migrator_runs(&own->migrators[i]) && own->migrators[i].pid == pid && !is_start &&
			(chain.waiter == NULL || !OidIsValid(chain.waiter->relid)))
			chain.migrator = own->migrators[i].id;
	}
	return chain;
}

/*
 * Search breadth-first through the processes that block "start", as cvg_follow_waits() describes.
 * is_migrator says that "start" is a migrator, which must not count as the end of its own chain.
 */
static CvgWaitChain
follow_blockers(pid_t start, bool is_migrator, const CvgTurn *own, List *waiters, int64 preferred)
{
	List	   *pids = list_make1_int(start);
	CvgWaitChain found = {0};
	bool		has_worker = false;
	int			ndirect = 0;

	for (int i = 0; i < Min(list_length(pids), CVG_MAX_FOLLOWED_WAITS); i++)
	{
		pid_t		pid = list_nth_int(pids, i);
		CvgWaitChain chain = chain_ending_at(pid, own, waiters, i == 0 && is_migrator);
		const PGPROC *proc = BackendPidGetProc(pid);

		if (chain.waiter == NULL && chain.migrator == 0)
		{
			has_worker |= proc != NULL && proc->waitLock != NULL && !CVG_IS_CLIENT(proc);
			pids = list_concat_unique_int(pids, cvg_lock_blockers(pid));
			ndirect = i == 0 ? list_length(pids) : ndirect;
			continue;
		}
		chain.is_direct = i < ndirect;
		chain.has_worker = has_worker;
		if (chain.migrator == preferred)
			return chain;
		found = found.migrator == 0 ? chain : found;
	}
	return found;
}

CvgWaitChain
cvg_follow_waits(pid_t pid, const CvgTurn *own, List *waiters, int64 preferred)
{
	return follow_blockers(pid, false, own, waiters, preferred);
}

/*
 * Store whom the migrator at this index waits for, in the shared turn and in our copy "own".
 * Returns true if that has changed.
 */
static bool
note_wait(CvgDb *db, CvgTurn *own, int position, const CvgWaitChain *chain)
{
	CvgMigrator *copy = &own->migrators[position];
	CvgMigrator *shared;
	int64		behind = chain->waiter != NULL && chain->waiter->pid == copy->pid &&
		!OidIsValid(chain->waiter->relid) ? chain->waiter->ticket : 0;

	Assert(position >= 0 && position < CVG_MAX_MIGRATORS);
	if (copy->waits_for == chain->migrator && copy->waits_behind == behind)
		return false;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	shared = &cvg_db_turn(db)->own.migrators[position];

	/* the migrator may have ended since we copied the turn */
	if (shared->id == copy->id)
	{
		shared->waits_for = chain->migrator;
		shared->waits_behind = behind;
	}
	LWLockRelease(&db->lock);
	copy->waits_for = chain->migrator;
	copy->waits_behind = behind;
	return true;
}

/* Return an array of the turns of all nodes that have reported recently, and its length in *n. */
static const CvgTurn **
collect_turns(List *nodes, int *n)
{
	const CvgTurn **turns = palloc_array(const CvgTurn *, list_length(nodes));

	*n = 0;
	foreach_ptr(CvgNodeTurn, node, nodes)
	{
		if (cvg_node_is_heard(node))
			turns[(*n)++] = &node->turn;
	}
	return turns;
}

/* Does a session wait for a hold whose migration has committed, and is yet to be applied here? */
static bool
awaits_committed(CvgDb *db, const CvgWaiter *waiter)
{
	const CvgTurnState *state = cvg_db_turn_unlocked(db);

	for (const CvgHold *hold = state->holds; hold < state->holds + state->nholds; hold++)
	{
		if (hold->migrator == waiter->migrator && hold->needed >= 0)
			return OidIsValid(waiter->relid);
	}
	return false;
}

/*
 * Unblock a receiver that waits for a session which in turn waits for a migration.  If the receiver
 * waits for a row, receivers are told to postpone such changes.  If it waits for another lock, the
 * session is failed, provided that its hold can only end by that receiver, or is one that admits
 * readers: the session may then have got a lock that a single server would have refused it.
 */
static void
unblock_receiver(CvgDb *db, pid_t pid, const CvgTurn *own, List *waiters)
{
	const PGPROC *proc = BackendPidGetProc(pid);
	const LOCK *lock = proc != NULL ? proc->waitLock : NULL;
	LockTagType type = lock != NULL ? lock->tag.locktag_type : LOCKTAG_RELATION;
	CvgWaitChain chain;

	if (lock == NULL)
		return;
	chain = cvg_follow_waits(pid, own, waiters, 0);
	if (chain.waiter == NULL)
		return;
	if (type == LOCKTAG_TRANSACTION || type == LOCKTAG_TUPLE)
	{
		/* but not if a migrator waits for these very changes: it has to know that it lacks them */
		if (OidIsValid(chain.waiter->relid) || !chain.is_direct)
			cvg_db_turn_unlocked(db)->postpone_until = cvg_boot_clock() + POSTPONE_MS * 1000;
	}
	else if (chain.waiter->admits_readers || awaits_committed(db, chain.waiter))
		cvg_waiter_order(db, chain.waiter, CVG_WAITER_FAILS);
}

bool
cvg_break_deadlocks(CvgDb *db, List *nodes, List *waiters)
{
	static TimestampTz in_cycle_since[CVG_MAX_MIGRATORS];
	CvgTurn    *own = &((CvgNodeTurn *) linitial(nodes))->turn;
	int			nturns;
	const CvgTurn **turns = collect_turns(nodes, &nturns);
	bool		changed = false;

	for (int i = 0; i < CVG_MAX_MIGRATORS; i++)
	{
		const CvgMigrator *migrator = &own->migrators[i];
		CvgWaitChain chain = {0};
		CvgCycle	cycle;

		if (cvg_migrator_runs(migrator) && waiters != NIL)
			chain = follow_blockers((pid_t) migrator->pid, true, own, waiters, migrator->id);
		changed |= note_wait(db, own, i, &chain);
		cycle = chain.waiter != NULL ? cvg_turn_cycle(turns, nturns, migrator) : CVG_CYCLE_NONE;

		/* reports may be out of date, so a cycle has to last for deadlock_timeout */
		if (cycle != CVG_CYCLE_FAIL || in_cycle_since[i] == 0)
			in_cycle_since[i] = cycle == CVG_CYCLE_FAIL ? GetCurrentTimestamp() : 0;
		if (cycle == CVG_CYCLE_REQUEUE)
			cvg_waiter_order(db, chain.waiter, CVG_WAITER_REQUEUES);
		else if (cycle == CVG_CYCLE_FAIL &&
				 cvg_has_passed(in_cycle_since[i], GetCurrentTimestamp(), DeadlockTimeout))
			cvg_waiter_order(db, chain.waiter, CVG_WAITER_FAILS);
	}
	for (int i = 0; waiters != NIL && i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot link = cvg_peer_get_at(db, i);

		if (link.in_use && link.pid != 0)
			unblock_receiver(db, link.pid, own, waiters);
	}
	return changed;
}
