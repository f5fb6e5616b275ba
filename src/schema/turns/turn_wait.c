/*-------------------------------------------------------------------------
 *
 * turn_wait.c
 *	  How a migrator waits for all nodes.
 *
 * A wait consists of rounds.  In the first one, the members hear the claims and say whether they
 * are ready.  If holds are needed, the next round is an attempt at them.  When that fails, we pause
 * and ask again, and the next attempt may last longer.
 *
 * We wait as long as it takes for other migrations and for transactions; lock_timeout limits that,
 * as it would on one server.  A member that is silent or far behind is passed over in time.  All
 * sessions then know that, and do not wait for it again until it has caught up.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "node/backend/wait_event.h"
#include "node/guc.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/migration_waiters.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/stamps.h"
#include "node/shmem/turn_state.h"
#include "replication/session/read_wait.h"
#include "schema/turns/claim_names.h"
#include "schema/turns/turn_wait.h"
#include "storage/log/commit_wait.h"
#include "utils/lsyscache.h"

/*
 * How long we wait for an answer, for a backlog to be applied, and for one with a migration in it.
 */
#define ANSWER_MS		10000
#define BACKLOG_MS		60000
#define MIGRATION_MS	600000

/* How long we wait for migrations that seem unrelated: the command may still use what they made. */
#define UNRELATED_MS	5000

/*
 * No attempt is made while a member takes longer to catch up, since all others would wait for it.
 */
#define MAX_LAG_MS		5000

/* What an attempt allows for the way to the members and back, besides twice their lag. */
#define ROUND_TRIP_MS	1000

/* Time on the way does not count against lock_timeout, up to this much. */
#define GRACE_MS		2000

/* For so long after an attempt has succeeded, the members are taken to be ready for the next. */
#define STILL_READY_MS	5000

/* Without its own link, how long after a heartbeat a member's report takes through others. */
#define DETOUR_MS		1000

/* How long we wait once the apply of changes here waits for one of our own locks. */
#define BLOCKED_MS		1000

#define LOOK_AGAIN_MS	20

/* What one node is waited for. */
typedef struct Awaited
{
	CvgTurnWait what;
	CvgTurnObstacle obstacle;
	TimestampTz since;
	int64		needed;			/* see cvg_rows_wait() */
	int			lag_ms;			/* how long it has kept this round waiting, other than for locks */
	int			wasted_ms;		/* the sum of that for the rounds that failed because of it */
	const char *why_absent;		/* a predicate, once it is passed over */
	char		name[CVG_NAME_LEN];
} Awaited;

typedef struct Wait
{
	CvgAwait   *await;
	CvgDb	   *db;
	TimestampTz began;
	TimestampTz locked_out_at;	/* when a lock was first in the way; 0: none has been */
	TimestampTz unblocked_at;	/* when the apply of changes last did not wait for us */

	/* the present round */
	int			attempt_ms;		/* 0 unless it is an attempt */
	TimestampTz round_began;
	TimestampTz looked_at;
	int64		own_seq;		/* our last entry when it began */
	Awaited		nodes[CVG_THIS_NODE + 1];	/* by their slots */
} Wait;

/* How a round has ended. */
typedef enum Outcome
{
	GOES_ON,
	ALL_CLEAR,
	ATTEMPT_FAILED,
	REQUEUED,
	BLOCKED_BY_US
} Outcome;

static bool
is_about_locks(CvgTurnWait what)
{
	return what == CVG_TURN_OTHER || what == CVG_TURN_LOCKERS || what == CVG_TURN_BUSY;
}

/* ----------------------------------------------------------------
 *		Passing a member over
 * ----------------------------------------------------------------
 */

/* For how long may the member be silent before it counts as away?  Negative: it does already. */
static int
patience_with(CvgDb *db, const CvgNodeTurn *member)
{
	bool		own_link_is_down = false;
	bool		other_links = false;

	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot link = cvg_peer_get_at(db, i);
		bool		down = link.paused || (link.failures > 0 && !link.greeted);

		if (link.in_use && strcmp(link.name, member->name) == 0)
			own_link_is_down = down;
		else
			other_links |= link.in_use && !down;
	}
	if (member->received_at != 0 && !cvg_reported_lately(member->received_at))
		return -1;
	if (!own_link_is_down)
		return CVG_TURN_SILENCE_MS;
	return other_links ? Min(cvg_heartbeat_interval_ms + DETOUR_MS, CVG_TURN_SILENCE_MS) : -1;
}

static bool
is_silent(const Wait *w, const CvgNodeTurn *member, CvgPassedOver *passed)
{
	int			patience = patience_with(w->db, member);

	if (member->generation >= passed->generation && patience >= 0 &&
		!cvg_has_passed(Max(member->received_at, w->began), GetCurrentTimestamp(), patience))
		return false;
	passed->generation = member->generation + 1;
	return true;
}

/* Has the wait for an entry lasted too long, or has one for an earlier entry done so? */
static bool
is_too_far(const Awaited *a, int64 reached, int64 wanted, int limit_ms, int64 *given_up_on)
{
	if (reached >= Min(*given_up_on, wanted) && a->wasted_ms + a->lag_ms < limit_ms)
		return false;
	*given_up_on = wanted;
	return true;
}

/* A member that pulls from us is heard, but there may be no link at all that brings its entries. */
static int
time_for_arrival(const Wait *w, const Awaited *a, const CvgNodeTurn *member)
{
	if (cvg_peer_find(w->db, member->name) < 0 && member->applied == 0)
		return ANSWER_MS;
	if (a->what == CVG_TURN_MIGRATION)
		return MIGRATION_MS;
	return w->await->guards_rows ? BACKLOG_MS : ANSWER_MS;
}

static int
time_for_backlog(const Wait *w, const CvgNodeTurn *member, const CvgTurn *own)
{
	if (!w->await->guards_rows)
		return ANSWER_MS;
	return member->has < cvg_turn_last_migration(own) ? MIGRATION_MS : BACKLOG_MS;
}

/* Why the member is to be passed over now; NULL if it is not. */
static const char *
why_absent(const Wait *w, const Awaited *a, const CvgNodeTurn *member, const CvgTurn *own,
		   CvgPassedOver *passed)
{
	switch (a->what)
	{
		case CVG_TURN_ANSWER:
			if (cvg_has_passed(a->since, GetCurrentTimestamp(), ANSWER_MS))
				return "does not answer";
			break;
		case CVG_TURN_BACKLOG:
			if (is_too_far(a, member->has, w->own_seq, time_for_backlog(w, member, own),
						   &passed->own_seq))
				return "is too far behind";
			break;
		case CVG_TURN_MIGRATION:
		case CVG_TURN_ARRIVAL:
			if (!cvg_entries_can_come(w->db, member))
				return "has changes that cannot be applied on this node";
			if (is_too_far(a, member->applied, a->obstacle.seq != 0 ? a->obstacle.seq : a->needed,
						   time_for_arrival(w, a, member), &passed->its_seq))
				return "is too far ahead";
			break;
		case CVG_TURN_HOPELESS:
			return "cannot apply the changes of this node";
		default:
			break;
	}
	return is_silent(w, member, passed) ? "is not reachable" : NULL;
}

static void
consider_passing_over(Wait *w, Awaited *a, const CvgNodeTurn *member, const CvgTurn *own)
{
	CvgPassedOver passed;

	LWLockAcquire(&w->db->lock, LW_SHARED);
	passed = cvg_db_turn(w->db)->passed_over[member->slot];
	LWLockRelease(&w->db->lock);
	a->why_absent = why_absent(w, a, member, own, &passed);
	if (a->why_absent == NULL)
		return;
	LWLockAcquire(&w->db->lock, LW_EXCLUSIVE);
	cvg_db_turn(w->db)->passed_over[member->slot] = passed;
	LWLockRelease(&w->db->lock);
}

/* ----------------------------------------------------------------
 *		One look at the nodes
 * ----------------------------------------------------------------
 */

static CvgTurnWait
wait_for_claims(const CvgNodeTurn *self, int64 migrator, const CvgNodeTurn *node,
				CvgTurnObstacle *obstacle)
{
	*obstacle = (CvgTurnObstacle) {0};
	return node == self ? CVG_TURN_CLEAR :
		cvg_claims_wait(&self->turn, cvg_turn_find(&self->turn, migrator), &node->turn,
						strcmp(self->name, node->name) < 0, node->applied, obstacle);
}

/* Does the node have to answer this round's question about holds? */
static bool
is_asked(const Wait *w, const CvgNodeTurn *self, const CvgNodeTurn *node)
{
	if (node == self)
		return w->await->needs_holds && cvg_manager_pid(w->db) != 0;
	if (self->turn.is_whole || node->turn.is_whole)
		return w->attempt_ms != 0 && w->await->guards_rows;
	return w->await->needs_holds;
}

/* Find out what a node is waited for now. */
static void
look_at_node(Wait *w, const CvgNodeTurn *self, const CvgNodeTurn *node)
{
	const CvgMigrator *migrator = cvg_turn_find(&self->turn, w->await->migrator->id);
	Awaited    *a = &w->nodes[node->slot];
	CvgTurnWait what = wait_for_claims(self, migrator->id, node, &a->obstacle);

	if (what == CVG_TURN_CLEAR && is_asked(w, self, node))
		what = cvg_hold_wait(migrator, &node->turn, &a->obstacle);
	if (w->await->needs_holds || (w->await->options & CVG_AWAIT_ROWS))
		what = cvg_rows_wait(what, node->last_seq, node->applied, &a->needed);
	if (what != a->what)
		a->since = GetCurrentTimestamp();
	if (what != CVG_TURN_CLEAR && what == a->what && !is_about_locks(what))
		a->lag_ms += (int) TimestampDifferenceMilliseconds(w->looked_at, GetCurrentTimestamp());
	a->what = what;
	strlcpy(a->name, node->name, CVG_NAME_LEN);
	if (what != CVG_TURN_CLEAR && node != self)
		consider_passing_over(w, a, node, &self->turn);
	else if (what == CVG_TURN_BACKLOG && a->lag_ms >= ANSWER_MS)
		a->what = CVG_TURN_CLEAR;	/* our manager is busy; the command's own lock will do */
}

/* Is it worth waiting a little longer for a migration of the member that seems unrelated? */
static bool
awaits_unrelated(const Wait *w, const CvgNodeTurn *member)
{
	return (w->await->options & CVG_AWAIT_MIGRATIONS) != 0 && w->attempt_ms == 0 &&
		member->applied < cvg_turn_last_migration(&member->turn) && cvg_node_is_heard(member) &&
		!cvg_has_passed(w->began, GetCurrentTimestamp(),
						LockTimeout > 0 ? Min(LockTimeout, UNRELATED_MS) : UNRELATED_MS) &&
		cvg_entries_can_come(w->db, member) && cvg_entries_blocked_since(w->db, member) == 0;
}

/* Has the node made this attempt fail?  A whole turn cannot say that it has given up. */
static bool
spoils_attempt(const Wait *w, const Awaited *a, const CvgNodeTurn *node)
{
	bool		is_late = cvg_has_passed(w->round_began, GetCurrentTimestamp(), w->attempt_ms +
										 ROUND_TRIP_MS + 2 * w->await->pace->lag_ms);

	return a->what == CVG_TURN_OTHER || a->what == CVG_TURN_BUSY ||
		(is_late && (a->what != CVG_TURN_LOCKERS ||
					 (node->slot != CVG_THIS_NODE && node->turn.is_whole)));
}

/* Has the apply of changes been waiting for one of our locks for a while? */
static bool
is_blocked_by_us(Wait *w)
{
	if (!cvg_apply_waits_for_us(w->db))
		w->unblocked_at = GetCurrentTimestamp();
	return cvg_has_passed(w->unblocked_at, GetCurrentTimestamp(), BLOCKED_MS);
}

/* Describe what a node is waited for, as a sentence. */
static char *
describe_wait(const Awaited *a)
{
	CvgNamedRelation *table = a->obstacle.name == 0 ? NULL :
		hash_search(cvg_relations_by_claim_name(), &a->obstacle.name, HASH_FIND, NULL);
	char	   *who = a->obstacle.pid == 0 ? "a transaction" :
		psprintf("process %d", (int) a->obstacle.pid);

	if (!is_about_locks(a->what))
		return psprintf("The migration was waiting for node \"%s\" to catch up.", a->name);
	if (a->what == CVG_TURN_OTHER)
		return psprintf("The migration was waiting for another one, in %s on node \"%s\".", who,
						a->name);
	return psprintf("The migration was waiting for %s on node \"%s\", which has locked %s.", who,
					a->name, table == NULL ? "a table" :
					psprintf("table \"%s\"", get_rel_name(table->relid)));
}

/* ERROR if the wait has exceeded lock_timeout. */
static void
check_timeout(Wait *w, const Awaited *a)
{
	TimestampTz now = GetCurrentTimestamp();
	bool		nowait = (w->await->options & CVG_AWAIT_NOWAIT) != 0;
	int64		limit = nowait ? 0 : LockTimeout;

	if (is_about_locks(a->what) && w->locked_out_at == 0)
		w->locked_out_at = now;
	if ((nowait || limit > 0) &&
		(is_about_locks(a->what) ? cvg_has_passed(w->locked_out_at, now, limit) :
		 cvg_has_passed(w->began, now, limit + GRACE_MS)))
		ereport(ERROR,
				(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
				 nowait ? errmsg("could not obtain lock on all nodes") :
				 errmsg("canceling statement due to lock timeout"),
				 errdetail_internal("%s", describe_wait(a))));
}

/* Tell the manager and people what we wait for, and return the manager's order. */
static CvgWaiterOrder
publish_wait(Wait *w, const Awaited *a)
{
	static const Awaited none = {0};
	CvgMigrator *migrator = w->await->migrator;
	uint32		node = a != NULL ? cvg_claim_name(NULL, a->name) : 0;

	a = a != NULL ? a : &none;
	LWLockAcquire(&w->db->lock, LW_EXCLUSIVE);
	migrator->awaited_name = a->obstacle.name;
	migrator->awaited_node = node;
	migrator->awaited_pid = a->obstacle.pid;
	LWLockRelease(&w->db->lock);
	return cvg_waiter_waits(w->db, (CvgWaiter) {a->obstacle.migrator, a->obstacle.ticket});
}

/* Which of two waits matters more?  One that may be part of a deadlock comes first. */
static const Awaited *
more_telling(const Awaited *a, const Awaited *b)
{
	if (a == NULL || (a->obstacle.migrator == 0 && b->obstacle.migrator != 0))
		return b;
	return !is_about_locks(a->what) && is_about_locks(b->what) ? b : a;
}

/* Deal with a member whose entries cannot arrive because of our locks.  False if we are to fail. */
static bool
give_up_on_arrival(const Wait *w, Awaited *a)
{
	if (a->what == CVG_TURN_MIGRATION)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("could not serialize access due to a concurrent migration"),
				 errdetail("This transaction waits for a migration of node \"%s\", "
						   "and holds locks that are in its way.", a->name),
				 errhint("Retry the transaction.")));
	a->why_absent = "has changes that wait for a lock of this transaction";
	return (w->await->options & CVG_AWAIT_MAY_FAIL) == 0;
}

static Outcome
look_at_nodes(Wait *w)
{
	List	   *nodes = cvg_node_turns(w->db);
	bool		is_blocked = is_blocked_by_us(w);
	const Awaited *telling = NULL;
	Outcome		outcome = ALL_CLEAR;
	CvgWaiterOrder order;

	foreach_ptr(CvgNodeTurn, node, list_length(nodes) > 1 ? nodes : NIL)
	{
		Awaited    *a = &w->nodes[node->slot];

		if (a->why_absent == NULL)
			look_at_node(w, linitial(nodes), node);
		if (a->why_absent == NULL && is_blocked &&
			(a->what == CVG_TURN_ARRIVAL || a->what == CVG_TURN_MIGRATION) &&
			!give_up_on_arrival(w, a))
			return BLOCKED_BY_US;
		if (a->why_absent != NULL || (a->what == CVG_TURN_CLEAR && !awaits_unrelated(w, node)))
			continue;
		outcome = outcome == ALL_CLEAR ? GOES_ON : outcome;
		if (a->what == CVG_TURN_CLEAR)
			continue;
		check_timeout(w, a);
		telling = more_telling(telling, a);
		if (w->attempt_ms != 0 && spoils_attempt(w, a, node))
			outcome = ATTEMPT_FAILED;
	}
	w->looked_at = GetCurrentTimestamp();
	order = publish_wait(w, telling);
	if (order == CVG_WAITER_FAILS && telling != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_DEADLOCK_DETECTED),
				 errmsg("deadlock detected"),
				 errdetail("%s That in turn was waiting for this transaction.",
						   describe_wait(telling))));
	return order == CVG_WAITER_REQUEUES && outcome != ALL_CLEAR ? REQUEUED : outcome;
}

/* ----------------------------------------------------------------
 *		Rounds
 * ----------------------------------------------------------------
 */

static void
begin_round(Wait *w, int attempt_ms)
{
	CvgMigrator *migrator = w->await->migrator;
	CvgStamp	now = cvg_stamp_draw(w->db);

	w->attempt_ms = attempt_ms;
	w->round_began = w->looked_at = GetCurrentTimestamp();
	w->own_seq = cvg_committed_seq(w->db);
	for (Awaited *a = w->nodes; a <= w->nodes + CVG_THIS_NODE; a++)
	{
		a->what = CVG_TURN_CLEAR;
		a->needed = PG_INT64_MAX;
		a->lag_ms = 0;
	}
	LWLockAcquire(&w->db->lock, LW_EXCLUSIVE);
	if (w->await->needs_holds)
		migrator->asked = Max(now, migrator->asked + 1);
	migrator->attempt_ms = attempt_ms;
	migrator->is_waiting = 1;
	LWLockRelease(&w->db->lock);
	cvg_turn_announce(w->db);
}

/* Run a round, for at least pause_ms unless it fails. */
static Outcome
run_round(Wait *w, int attempt_ms, int pause_ms, MemoryContext scratch)
{
	begin_round(w, attempt_ms);
	for (;;)
	{
		MemoryContext old = MemoryContextSwitchTo(scratch);
		Outcome		outcome = look_at_nodes(w);

		MemoryContextSwitchTo(old);
		MemoryContextReset(scratch);
		if (outcome != GOES_ON &&
			(outcome != ALL_CLEAR || cvg_has_passed(w->round_began, w->looked_at, pause_ms)))
			return outcome;
		(void) ConditionVariableTimedSleep(&w->db->changed, LOOK_AGAIN_MS,
										   cvg_wait_event(CVG_WAIT_MIGRATION));
	}
}

/* Return the longest lag of a node in this round.  Lags above the limit are held against it. */
static int
count_lags(Wait *w, int limit_ms)
{
	int			longest = 0;

	for (Awaited *a = w->nodes; a <= w->nodes + CVG_THIS_NODE; a++)
	{
		if (a->why_absent != NULL)
			continue;
		longest = Max(longest, a->lag_ms);
		a->wasted_ms += a->lag_ms > limit_ms ? a->lag_ms : 0;
	}
	return longest;
}

/* Run rounds until the claims can be granted, or until we give up because of our own locks. */
static bool
run_rounds(Wait *w, MemoryContext scratch)
{
	CvgPace    *pace = w->await->pace;
	bool		is_ready = w->await->needs_holds &&
		!cvg_has_passed(pace->held_at, w->began, STILL_READY_MS);
	int			attempt_ms = CVG_FIRST_ATTEMPT_MS;
	int			pause_ms = 0;

	for (;;)
	{
		Outcome		outcome = run_round(w, is_ready ? attempt_ms : 0, is_ready ? 0 : pause_ms,
										scratch);

		if (outcome == BLOCKED_BY_US || (outcome == ALL_CLEAR && !w->await->needs_holds))
			return outcome == ALL_CLEAR;
		if (outcome == ALL_CLEAR && is_ready)
		{
			pace->held_at = w->looked_at;
			return true;
		}
		if (outcome == ALL_CLEAR)
			pace->lag_ms = count_lags(w, MAX_LAG_MS);
		else if (outcome == REQUEUED)
			w->await->requeue();
		else
		{
			/* writers get at least two thirds of the time */
			pause_ms = 2 * (int) TimestampDifferenceMilliseconds(w->round_began, w->looked_at);
			(void) count_lags(w, ROUND_TRIP_MS);
			attempt_ms = Min(2 * attempt_ms, CVG_LONGEST_ATTEMPT_MS);
		}
		is_ready = outcome == ALL_CLEAR && pace->lag_ms <= MAX_LAG_MS;
	}
}

/* A CvgHasFn. */
static bool
takes_part(CvgDb *db, const CvgMemberSlot *member, const void *arg)
{
	return ((const Wait *) arg)->nodes[cvg_member_index(db, member)].why_absent == NULL;
}

/* ERROR if the members that were passed over are too many for converge.ddl_consistency. */
static void
check_consistency(const Wait *w)
{
	CvgVoter	voters[CVG_MAX_MEMBERS + 1];
	const CvgMemberSlot *members[CVG_MAX_MEMBERS + 1];
	int			n;

	LWLockAcquire(&w->db->lock, LW_SHARED);
	n = cvg_voters(w->db, takes_part, w, voters, members);
	LWLockRelease(&w->db->lock);
	if (!cvg_level_reached(cvg_ddl_level, voters, n))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 cvg_ddl_level == CVG_LEVEL_ALL ? errmsg("cannot migrate without all nodes") :
				 errmsg("cannot migrate without a majority of the nodes"),
				 errdetail("Node \"%s\" %s.", strVal(linitial(w->await->absent)),
						   w->await->why_absent),
				 errhint("See converge.check(), or lower converge.ddl_consistency.")));
}

bool
cvg_await_nodes(CvgAwait *await)
{
	MemoryContext scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge turn",
												  ALLOCSET_DEFAULT_SIZES);
	Wait	   *w = palloc0_object(Wait);
	bool		is_clear;

	w->await = await;
	w->db = await->db;
	w->began = w->unblocked_at = GetCurrentTimestamp();
	is_clear = run_rounds(w, scratch);
	ConditionVariableCancelSleep();
	cvg_waiter_end();
	for (const Awaited *a = w->nodes; is_clear && a < w->nodes + CVG_MAX_MEMBERS; a++)
	{
		if (a->why_absent == NULL)
			continue;
		await->why_absent = await->absent == NIL ? a->why_absent : await->why_absent;
		await->absent = lappend(await->absent, makeString(pstrdup(a->name)));
	}
	if (await->absent != NIL && (await->options & CVG_AWAIT_QUIETLY) == 0)
		check_consistency(w);
	MemoryContextDelete(scratch);
	pfree(w);
	return is_clear;
}

bool
cvg_claims_have_rival(CvgDb *db, const CvgMigrator *migrator)
{
	MemoryContext scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge turn",
												  ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(scratch);
	List	   *nodes = cvg_node_turns(db);
	bool		found = false;

	foreach_ptr(CvgNodeTurn, node, nodes)
	{
		CvgTurnObstacle obstacle;
		CvgTurnWait what = wait_for_claims(linitial(nodes), migrator->id, node, &obstacle);

		found |= cvg_node_is_heard(node) &&
			(what == CVG_TURN_OTHER || (obstacle.name != 0 && node->applied < obstacle.seq));
	}
	MemoryContextSwitchTo(old);
	MemoryContextDelete(scratch);
	return found;
}
