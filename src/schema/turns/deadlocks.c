/*-------------------------------------------------------------------------
 *
 * deadlocks.c
 *	  Finding the deadlocks that involve a wait for a migration.
 *
 * The lock manager knows neither waits for holds and claims (node/shmem/migration_waiters.h) nor
 * other nodes.  So the manager follows the waits of each of our migrators through the lock manager,
 * up to a session that waits for a migration.  It puts the result into our turn, where all nodes
 * can see the cycles.
 *
 * There is one kind of cycle that a single server does not have.  A transaction has locked a row
 * and waits for a migration, but an earlier entry of another node wants that row and keeps the
 * migration from being applied.  Nobody has to fail then.  The receivers postpone the changes of
 * such rows, by way of the quarantine for changes, and the manager applies them once the rows are
 * free.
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

/* Return the chain that ends at a process; it is empty if the process is no such end. */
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
		/* the waits of a migrator are followed on its own account */
		if (cvg_migrator_runs(&own->migrators[i]) && own->migrators[i].pid == pid && !is_start &&
			(chain.waiter == NULL || !OidIsValid(chain.waiter->relid)))
			chain.migrator = own->migrators[i].id;
	}
	return chain;
}

/* Like cvg_follow_waits().  If the process is a migrator, the chain is not to end with it. */
static CvgWaitChain
follow(pid_t start, bool is_migrator, const CvgTurn *own, List *waiters, int64 preferred)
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
	return follow(pid, false, own, waiters, preferred);
}

/* Say in our turn, and in our copy of it, whom a migrator waits for.  True if that is news. */
static bool
note_wait(CvgDb *db, CvgTurn *own, int place, const CvgWaitChain *chain)
{
	CvgMigrator *copy = &own->migrators[place];
	CvgMigrator *shared;
	int64		behind = chain->waiter != NULL && chain->waiter->pid == copy->pid &&
		!OidIsValid(chain->waiter->relid) ? chain->waiter->ticket : 0;

	if (copy->waits_for == chain->migrator && copy->waits_behind == behind)
		return false;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	shared = &cvg_db_turn(db)->own.migrators[place];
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

/* Return the turns of the nodes that are heard.  We know whom a whole turn waits for here. */
static const CvgTurn **
collect_turns(List *nodes, int *n)
{
	const CvgTurn **turns = palloc_array(const CvgTurn *, list_length(nodes));
	const CvgTurn *own = &((CvgNodeTurn *) linitial(nodes))->turn;

	*n = 0;
	foreach_ptr(CvgNodeTurn, node, nodes)
	{
		for (int i = 0; node->turn.is_whole && &node->turn != own && i < own->nanswers; i++)
		{
			if (own->answers[i].migrator == node->turn.migrators[0].id)
				node->turn.migrators[0].waits_for = own->answers[i].waits_for;
		}
		if (cvg_node_is_heard(node))
			turns[(*n)++] = &node->turn;
	}
	return turns;
}

/* Deal with a receiver that waits for a session which in turn waits for a migration. */
static void
free_receiver(CvgDb *db, pid_t pid, const CvgTurn *own, List *waiters)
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
		/* a migrator that waits for those very rows has to know that it lacks them */
		if (OidIsValid(chain.waiter->relid) || !chain.is_direct)
			cvg_db_turn_unlocked(db)->postpone_until = cvg_boot_clock() + POSTPONE_MS * 1000;
	}
	else if (chain.waiter->admits_readers)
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
			chain = follow((pid_t) migrator->pid, true, own, waiters, migrator->id);
		changed |= note_wait(db, own, i, &chain);
		cycle = chain.waiter != NULL ? cvg_turn_cycle(turns, nturns, migrator) : CVG_CYCLE_NONE;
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
			free_receiver(db, link.pid, own, waiters);
	}
	return changed;
}
