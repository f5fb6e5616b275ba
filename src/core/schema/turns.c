/*-------------------------------------------------------------------------
 *
 * turns.c
 *	  How migrations lock objects and tables on all nodes that can reach each other.
 *
 * turns.h defines migrators, claims, holds and turns, numbers the steps of the protocol, and
 * describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/turns.h"

/* A migrator's id is its first ticket, followed by so many bits of its node's number. */
#define NODE_BITS	12

#define foreach_migrator(type, migrator, turn) \
	for (type *migrator = (turn)->migrators; migrator < (turn)->migrators + CVG_MAX_MIGRATORS; \
		 migrator++)

#define foreach_claim(claim, turn) \
	for (const CvgTurnClaim *claim = (turn)->claims; claim < (turn)->claims + (turn)->nclaims; \
		 claim++)

/* Does this claim of a turn belong to the migrator? */
static bool
is_claim_of(const CvgTurn *turn, const CvgTurnClaim *claim, const CvgMigrator *migrator)
{
	return &turn->migrators[claim->migrator] == migrator;
}

const CvgMigrator *
cvg_turn_find(const CvgTurn *turn, int64 id)
{
	foreach_migrator(const CvgMigrator, migrator, turn)
	{
		if (id != 0 && migrator->id == id)
			return migrator;
	}
	return NULL;
}

int64
cvg_turn_last_migration(const CvgTurn *turn)
{
	int64		seq = turn->migrated;

	foreach_migrator(const CvgMigrator, migrator, turn)
		seq = Max(seq, migrator->committed);
	return seq;
}

/* ----------------------------------------------------------------
 *		The migrators of this node
 * ----------------------------------------------------------------
 */

int64
cvg_turn_new_ticket(CvgTurn *own, CvgMigrator *migrator, CvgStamp now)
{
	Assert(migrator >= own->migrators && migrator < own->migrators + CVG_MAX_MIGRATORS);
	return migrator->ticket = own->heard = Max(now, own->heard + 1);
}

CvgMigrator *
cvg_turn_enter(CvgTurn *own, CvgStamp now, uint32 node)
{
	foreach_migrator(CvgMigrator, migrator, own)
	{
		uint64		ticket;

		if (migrator->id != 0)
			continue;
		ticket = (uint64) cvg_turn_new_ticket(own, migrator, now);
		migrator->id = (int64) ((ticket << NODE_BITS | node % (1U << NODE_BITS)) & PG_INT64_MAX);
		if (own->ticket == 0)
			own->ticket = migrator->ticket;
		return migrator;
	}
	return NULL;
}

void
cvg_turn_grant(CvgTurn *own, CvgMigrator *migrator)
{
	Assert(cvg_migrator_runs(migrator));
	migrator->granted = migrator->ticket;
	migrator->attempt_ms = 0;
}

void
cvg_turn_withdraw(CvgTurn *own, const CvgMigrator *migrator)
{
	int			kept = 0;

	foreach_claim(claim, own)
	{
		if (!is_claim_of(own, claim, migrator))
			own->claims[kept++] = *claim;
	}
	own->nclaims = kept;
}

/* Remove a migrator and its claims from our turn, keeping its seq in own->migrated. */
static void
remove_migrator(CvgTurn *own, CvgMigrator *migrator)
{
	own->migrated = Max(own->migrated, migrator->committed);
	cvg_turn_withdraw(own, migrator);
	*migrator = (CvgMigrator) {0};
}

void
cvg_turn_leave(CvgTurn *own, CvgMigrator *migrator, int64 seq)
{
	Assert(cvg_migrator_runs(migrator));
	migrator->committed = seq;
	if (seq == 0)
		remove_migrator(own, migrator);

	/* the node keeps its ticket until its last migrator has ended */
	foreach_migrator(const CvgMigrator, other, own)
	{
		if (cvg_migrator_runs(other))
			return;
	}
	own->ticket = 0;
}

bool
cvg_turn_retire(CvgTurn *own, int64 seq)
{
	bool		any = false;

	foreach_migrator(CvgMigrator, migrator, own)
	{
		if (migrator->committed == 0 || migrator->committed > seq)
			continue;
		remove_migrator(own, migrator);
		any = true;
	}
	return any;
}

bool
cvg_turn_hear(CvgTurn *own, const CvgTurn *member)
{
	int64		before = own->heard;

	foreach_migrator(const CvgMigrator, migrator, member)
		own->heard = Max(own->heard, migrator->ticket);
	return own->heard > before;
}

/* ----------------------------------------------------------------
 *		What a migrator waits for
 * ----------------------------------------------------------------
 */

/* Do two claims conflict?  A claim on all tables conflicts with every claim that needs a hold. */
static bool
claims_conflict(const CvgTurnClaim *a, const CvgTurnClaim *b)
{
	if (a->name == CVG_ALL_TABLES || b->name == CVG_ALL_TABLES)
		return a->lock_mode != 0 && b->lock_mode != 0;

	/* by their values, these kinds conflict: CHANGES with CHANGES, and EXCLUSIVE with any */
	return a->name == b->name && a->kind + b->kind >= CVG_CLAIM_EXCLUSIVE;
}

/* Does a member's ticket come before ours?  In a tie it does, unless our name sorts "before". */
static bool
is_earlier(int64 theirs, int64 ours, bool before)
{
	return theirs < ours || (theirs == ours && !before);
}

CvgTurnWait
cvg_claims_wait(const CvgTurn *own, const CvgMigrator *migrator, const CvgTurn *member, bool before,
				int64 applied, CvgTurnObstacle *obstacle)
{
	*obstacle = (CvgTurnObstacle) {0};
	foreach_claim(ours, own)
	{
		if (!is_claim_of(own, ours, migrator) || cvg_claim_is_granted(own, ours))
			continue;
		foreach_claim(theirs, member)
		{
			const CvgMigrator *rival = &member->migrators[theirs->migrator];

			if (!claims_conflict(ours, theirs))
				continue;
			if (rival->committed > obstacle->seq)
				*obstacle = (CvgTurnObstacle) {.name = ours->name,.seq = rival->committed};

			/* a claim with a higher ticket may be granted, if we were passed over or restarted */
			if (rival->committed == 0 && (cvg_claim_is_granted(member, theirs) ||
										  is_earlier(theirs->ticket, ours->ticket, before)))
			{
				*obstacle = (CvgTurnObstacle) {ours->name, rival->pid, rival->id, theirs->ticket};
				return CVG_TURN_OTHER;
			}
		}
	}
	if (member->heard < migrator->ticket)
		return CVG_TURN_ANSWER;
	if (applied < obstacle->seq)
		return CVG_TURN_MIGRATION;

	/* a migration that is no longer listed may have touched anything, so wait for it too */
	*obstacle = (CvgTurnObstacle) {.seq = member->migrated};
	return applied < member->migrated ? CVG_TURN_ARRIVAL : CVG_TURN_CLEAR;
}

/* Return a node's answer to the migrator's latest question, or NULL. */
static const CvgHoldAnswer *
find_answer(const CvgMigrator *migrator, const CvgTurn *node)
{
	for (const CvgHoldAnswer *answer = node->answers; answer < node->answers + node->nanswers;
		 answer++)
	{
		if (answer->migrator == migrator->id && answer->asked == migrator->asked)
			return answer;
	}
	return NULL;
}

CvgTurnWait
cvg_hold_wait(const CvgMigrator *migrator, const CvgTurn *node, CvgTurnObstacle *obstacle)
{
	const CvgHoldAnswer *answer = find_answer(migrator, node);

	*obstacle = (CvgTurnObstacle) {0};
	if (answer == NULL || answer->state == CVG_HOLD_BEHIND)
		return CVG_TURN_BACKLOG;
	if (answer->state == CVG_HOLD_HELD ||
		(answer->state == CVG_HOLD_READY && migrator->attempt_ms == 0))
		return CVG_TURN_CLEAR;
	*obstacle = (CvgTurnObstacle) {(uint32) answer->name, answer->pid, answer->waits_for};
	if (answer->state == CVG_HOLD_DRAINING)
		return CVG_TURN_LOCKERS;
	return answer->state == CVG_HOLD_UNABLE ? CVG_TURN_HOPELESS : CVG_TURN_BUSY;
}

CvgTurnWait
cvg_rows_wait(CvgTurnWait so_far, int64 last_seq, int64 applied, int64 *needed)
{
	/* take the minimum: a report may name a seq that then aborts, which later reports do not */
	*needed = so_far == CVG_TURN_CLEAR ? Min(*needed, last_seq) : PG_INT64_MAX;
	return so_far == CVG_TURN_CLEAR && applied < *needed ? CVG_TURN_ARRIVAL : so_far;
}

/* ----------------------------------------------------------------
 *		Holds
 * ----------------------------------------------------------------
 */

bool
cvg_claim_needs_hold(const CvgTurn *turn, const CvgTurnClaim *claim)
{
	const CvgMigrator *migrator = &turn->migrators[claim->migrator];

	return claim->lock_mode != 0 && cvg_migrator_runs(migrator) &&
		(migrator->attempt_ms != 0 || cvg_claim_is_granted(turn, claim));
}

bool
cvg_hold_is_over(const CvgTurn *node, int64 migrator, const CvgTurnClaim *claim, int64 applied,
				 int64 *needed)
{
	const CvgMigrator *owner = cvg_turn_find(node, migrator);
	bool		is_wanted = false;

	foreach_claim(other, node)
	{
		is_wanted |= other->name == claim->name && other->ticket == claim->ticket &&
			is_claim_of(node, other, owner) && cvg_claim_needs_hold(node, other);
	}

	/*
	 * Once the migrator has committed, wait for its entry.  If it is no longer listed, it may have
	 * committed and been retired since, so wait for the node's last migration.
	 */
	if (*needed < 0 && owner != NULL && owner->committed != 0)
		*needed = owner->committed;
	else if (*needed < 0 && !is_wanted)
		*needed = owner == NULL ? node->migrated : 0;
	return *needed >= 0 && applied >= *needed;
}

/* ----------------------------------------------------------------
 *		Deadlocks
 * ----------------------------------------------------------------
 */

/*
 * Return the running migrator that "waiting" waits for; NULL if there is none, or the claim that it
 * waits behind has gone.
 */
static const CvgMigrator *
find_awaited(const CvgTurn *const *turns, int nturns, const CvgMigrator *waiting)
{
	for (int i = 0; i < nturns; i++)
	{
		const CvgMigrator *awaited = cvg_turn_find(turns[i], waiting->waits_for);

		if (awaited == NULL || !cvg_migrator_runs(awaited))
			continue;
		if (waiting->waits_behind == 0)
			return awaited;
		foreach_claim(claim, turns[i])
		{
			if (claim->ticket == waiting->waits_behind && is_claim_of(turns[i], claim, awaited))
				return awaited;
		}
	}
	return NULL;
}

CvgCycle
cvg_turn_cycle(const CvgTurn *const *turns, int nturns, const CvgMigrator *migrator)
{
	const CvgMigrator *at = migrator;
	bool		is_victim = true;

	/*
	 * As in the server's lock manager, a cycle is no deadlock if one migrator only stands in a
	 * queue behind a claim that is waiting itself.  That claim then goes to the end of the queue.
	 * In a real deadlock, the latest migrator is the victim.
	 */
	for (int steps = 0; steps < nturns * CVG_MAX_MIGRATORS; steps++)
	{
		const CvgMigrator *next = find_awaited(turns, nturns, at);
		bool		only_queues;

		if (next == NULL)
			break;
		only_queues = next->is_waiting != 0 && at->waits_behind > next->granted;
		if (next->id == migrator->id)
			return only_queues ? CVG_CYCLE_REQUEUE : is_victim ? CVG_CYCLE_FAIL : CVG_CYCLE_NONE;
		is_victim &= !only_queues && next->id < migrator->id;
		at = next;
	}
	return CVG_CYCLE_NONE;
}
