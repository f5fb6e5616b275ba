/*-------------------------------------------------------------------------
 *
 * turn_wait.c
 *	  Waiting until all nodes agree to a migration's claims, and have put its holds.
 *
 * turn.c calls this file in the migrating session; core/schema/turns.h has the protocol.  A wait
 * consists of rounds, during which we poll the turns that the nodes report.  In the first round,
 * the members learn of the claims and say whether they are ready.  If holds are needed, the next
 * round is an "attempt": all nodes stop new statements on the tables, and wait briefly for running
 * transactions.  If the attempt fails, we pause and ask again, and the next attempt may last
 * longer.
 *
 * We wait as long as it takes for other migrations and for transactions; lock_timeout limits that,
 * as it would on a single server.  A member that is unreachable or far behind is "passed over"
 * after a while: the migration goes on without it.  That is noted in shared memory, so that no
 * session waits for the member again until it has caught up.
 *
 * What we wait for from a node is a CvgTurnWait: its ANSWER to our ticket; an OTHER migrator there
 * that goes first; a conflicting MIGRATION of it, or the ARRIVAL of its other entries, to be
 * applied here; its BACKLOG of our entries; or the LOCKERS of its tables in an attempt, on which it
 * gives up with BUSY.  HOPELESS means that it cannot put holds, and CLEAR that we need nothing
 * more.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/wait_event.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/shmem/absence.h"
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

/* How long we wait for a backlog of entries to be applied, and for one with a migration. */
#define BACKLOG_MS		60000
#define MIGRATION_MS	600000

/* How long we wait for migrations that seem unrelated: the command may still use what they made. */
#define UNRELATED_MS	5000

/*
 * No attempt begins while a member takes longer than this to catch up, since the writers on all
 * other nodes would wait for it.
 */
#define MAX_LAG_MS		5000

/* What an attempt allows for the network round trip, besides twice the members' lag. */
#define ROUND_TRIP_MS	1000

/* For so long after an attempt has succeeded, the members are taken to be ready for the next. */
#define STILL_READY_MS	5000

/* How long after a heartbeat a member's report may take if other nodes have to relay it. */
#define DETOUR_MS		1000

/* How long we wait once the apply of changes here waits for one of our own locks. */
#define BLOCKED_MS		1000

/* How long we wait for another migrator with CVG_AWAIT_BRIEFLY. */
#define BRIEFLY_MS		2000

#define LOOK_AGAIN_MS	20

/* The one reason to pass a member over that converge.max_absence can excuse. */
static const char is_unreachable[] = "is not reachable";

/* Our wait for one node. */
typedef struct NodeWait
{
	CvgTurnWait	what;			/* what we are waiting for, or CVG_TURN_CLEAR */
	CvgTurnObstacle obstacle;
	TimestampTz	since;			/* when "what" last changed */
	int64		needed;			/* its seq that has to be applied here, once known */
	int64		progress;		/* the sum of its "has" and "applied", to see that change */
	TimestampTz progressed_at;	/* when that, or "what", last changed */
	int			lag_ms;			/* how long it has kept this round waiting, other than for locks */
	int			wasted_ms;		/* the sum of that for the rounds that failed because of it */
	const char *why_absent;		/* set once it is passed over, such as "is not reachable" */
	char		name[CVG_NAME_LEN];
} NodeWait;

/* The state of one call of cvg_await_nodes(). */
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
	TimestampTz	looked_at;		/* time of the last poll */
	int64		own_seq;		/* our last entry when it began */
	NodeWait	nodes[CVG_THIS_NODE + 1];	/* by their slots */
} Wait;

/* The result of one poll of all nodes. */
typedef enum Outcome
{
	GOES_ON,					/* the round has not ended */
	ALL_CLEAR,					/* every node has agreed or is passed over */
	ATTEMPT_FAILED,				/* some node cannot put its holds now */
	REQUEUED,					/* we are to take a new ticket, to break a deadlock */
	GIVEN_UP					/* our own locks block entries that we wait for; or the caller
								 * would wait no longer for another migrator */
} Outcome;

/* Is this a wait for another migration or transaction, rather than for the network or a backlog? */
static bool
is_about_locks(CvgTurnWait what)
{
	return what == CVG_TURN_OTHER || what == CVG_TURN_LOCKERS || what == CVG_TURN_BUSY;
}

/* ----------------------------------------------------------------
 *		Passing a member over
 * ----------------------------------------------------------------
 */

/*
 * Return for how many milliseconds a member may go without reporting before it counts as
 * unreachable; negative if it does already.  The time is shorter if our own link to it is down.
 */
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

/*
 * Return true if a member is unreachable, or was when it was last passed over and has not reported
 * since.  Then *passed is updated, so that later waits skip it until its next report.
 */
static bool
give_up_if_silent(const Wait *w, const CvgNodeTurn *member, CvgPassedOver *passed)
{
	int			patience = patience_with(w->db, member);

	if (member->generation >= passed->generation && patience >= 0 &&
		!cvg_has_passed(Max(member->received_at, w->began), GetCurrentTimestamp(), patience))
		return false;
	passed->generation = member->generation + 1;
	return true;
}

/*
 * Has a member's backlog not moved for so long that it counts as silent?  That applies only while
 * the writers of all nodes are waiting for us.
 */
static bool
has_stalled(const Wait *w, const NodeWait *a)
{
	return w->await->stops_writers &&
		cvg_has_passed(a->progressed_at, GetCurrentTimestamp(), CVG_TURN_SILENCE_MS);
}

/*
 * Return true if we give up waiting for progress to get from "reached" to the entry "wanted":
 * either limit_ms is used up, or the entry *given_up_on from an earlier wait has still not been
 * reached.  Then *given_up_on is set to "wanted".
 */
static bool
give_up_if_too_far(const NodeWait *a, int64 reached, int64 wanted, int limit_ms, int64 *given_up_on)
{
	if (reached >= Min(*given_up_on, wanted) && a->wasted_ms + a->lag_ms < limit_ms)
		return false;
	*given_up_on = wanted;
	return true;
}

/* Return how many milliseconds to wait for a member's entries to be applied here. */
static int
time_for_arrival(const Wait *w, const NodeWait *a, const CvgNodeTurn *member)
{
	/* we get the reports of a member that pulls from us, but perhaps no link brings its entries */
	if (cvg_peer_find(w->db, member->name) < 0 && member->applied == 0)
		return CVG_ANSWER_MS;
	if (a->what == CVG_TURN_MIGRATION)
		return MIGRATION_MS;
	if (has_stalled(w, a))
		return 0;
	return w->await->guards_rows ? BACKLOG_MS : CVG_ANSWER_MS;
}

/* Return how many milliseconds to wait for a member to apply our entries. */
static int
time_for_backlog(const Wait *w, const NodeWait *a, const CvgNodeTurn *member, const CvgTurn *own)
{
	if (has_stalled(w, a))
		return 0;
	if (!w->await->guards_rows)
		return CVG_ANSWER_MS;
	return member->has < cvg_turn_last_migration(own) ? MIGRATION_MS : BACKLOG_MS;
}

/*
 * Return why a member is to be passed over now, as words that follow its name; NULL if we go on
 * waiting.  *passed is updated with what we have given up on.
 */
static const char *
why_absent(const Wait *w, const NodeWait *a, const CvgNodeTurn *member, const CvgTurn *own,
		   CvgPassedOver *passed)
{
	switch (a->what)
	{
		case CVG_TURN_ANSWER:
			if (cvg_has_passed(a->since, GetCurrentTimestamp(), CVG_ANSWER_MS))
				return "does not answer";
			break;
		case CVG_TURN_BACKLOG:
			if (give_up_if_too_far(a, member->has, w->own_seq, time_for_backlog(w, a, member, own),
								   &passed->own_seq))
				return "is too far behind";
			break;
		case CVG_TURN_MIGRATION:
		case CVG_TURN_ARRIVAL:
			if (!cvg_entries_can_come(w->db, member))
				return "has changes that cannot be applied on this node";
			if (give_up_if_too_far(a, member->applied,
								   a->obstacle.seq != 0 ? a->obstacle.seq : a->needed,
								   time_for_arrival(w, a, member), &passed->its_seq))
				return "is too far ahead";
			break;
		case CVG_TURN_HOPELESS:
			return "cannot apply the changes of this node";
		default:
			break;
	}
	return give_up_if_silent(w, member, passed) ? is_unreachable : NULL;
}

/* Pass a member over if it is time to: set a->why_absent, and note that in shared memory. */
static void
consider_passing_over(Wait *w, NodeWait *a, const CvgNodeTurn *member, const CvgTurn *own)
{
	CvgPassedOver passed;

	Assert(member->slot != CVG_THIS_NODE);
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

/*
 * Return what our migrator's pending claims still need from a node, with details in *obstacle.
 * This does not wait.  The node "self" never conflicts with its own claims.
 */
static CvgTurnWait
claims_obstacle(const CvgNodeTurn *self, int64 migrator, const CvgNodeTurn *node,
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
	return w->await->needs_holds && (node != self || cvg_manager_pid(w->db) != 0);
}

/* Update our wait for one node from its latest turn, and pass the node over if it is time to. */
static void
look_at_node(Wait *w, const CvgNodeTurn *self, const CvgNodeTurn *node)
{
	const CvgMigrator *migrator = cvg_turn_find(&self->turn, w->await->migrator->id);
	NodeWait   *a = &w->nodes[node->slot];
	CvgTurnWait	what = claims_obstacle(self, migrator->id, node, &a->obstacle);

	if (what == CVG_TURN_CLEAR && is_asked(w, self, node))
		what = cvg_hold_wait(migrator, &node->turn, &a->obstacle);
	if (w->await->needs_holds || (w->await->options & CVG_AWAIT_ROWS))
		what = cvg_rows_wait(what, node->last_seq, node->applied, &a->needed);
	if (what != a->what)
		a->since = GetCurrentTimestamp();
	if (what != a->what || node->has + node->applied != a->progress)
		a->progressed_at = GetCurrentTimestamp();
	a->progress = node->has + node->applied;
	if (what != CVG_TURN_CLEAR && what == a->what && !is_about_locks(what))
		a->lag_ms += (int) TimestampDifferenceMilliseconds(w->looked_at, GetCurrentTimestamp());
	a->what = what;
	strlcpy(a->name, node->name, CVG_NAME_LEN);
	if (what != CVG_TURN_CLEAR && node != self)
		consider_passing_over(w, a, node, &self->turn);
	else if (what == CVG_TURN_BACKLOG && a->lag_ms >= CVG_ANSWER_MS)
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

/*
 * Does our wait for a node make this attempt fail?  It does if the node has a conflicting migration
 * or has given up, or if it is late.  A node that is waiting for transactions will give up by
 * itself.
 */
static bool
spoils_attempt(const Wait *w, const NodeWait *a)
{
	bool		is_late = cvg_has_passed(w->round_began, GetCurrentTimestamp(), w->attempt_ms +
										 ROUND_TRIP_MS + 2 * w->await->pace->lag_ms);

	Assert(w->attempt_ms != 0);
	return a->what == CVG_TURN_OTHER || a->what == CVG_TURN_BUSY ||
		(is_late && a->what != CVG_TURN_LOCKERS);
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
describe_wait(const NodeWait *a)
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
	return psprintf("The migration was waiting for %s on node \"%s\", which has locked %s, or "
					"holds up a process that has.", who,
					a->name, table == NULL ? "a table" :
					psprintf("table \"%s\"", get_rel_name(table->relid)));
}

/* ERROR if the wait has exceeded lock_timeout. */
static void
check_timeout(Wait *w, const NodeWait *a)
{
	TimestampTz now = GetCurrentTimestamp();
	bool		nowait = (w->await->options & CVG_AWAIT_NOWAIT) != 0;
	int			lock_ms = nowait ? 0 : LockTimeout;
	int			network_ms = nowait ? CVG_TURN_GRACE_MS : cvg_network_timeout_ms();

	if (is_about_locks(a->what) && w->locked_out_at == 0)
		w->locked_out_at = now;
	if ((nowait || LockTimeout > 0) &&
		(is_about_locks(a->what) ? cvg_has_passed(w->locked_out_at, now, lock_ms) :
		 cvg_has_passed(w->began, now, network_ms)))
		ereport(ERROR,
				(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
				 nowait ? errmsg("could not obtain lock on all nodes") :
				 errmsg("canceling statement due to lock timeout"),
				 errdetail_internal("%s", describe_wait(a))));
}

/*
 * Publish what we wait for, for the manager's deadlock check and for monitoring; a is NULL if we
 * wait for no node.  Returns what the manager orders us to do.
 */
static CvgWaiterOrder
publish_wait(Wait *w, const NodeWait *a)
{
	static const NodeWait none = {0};
	CvgMigrator *migrator = w->await->migrator;
	uint32		node = a != NULL ? cvg_claim_name(NULL, a->name) : 0;

	a = a != NULL ? a : &none;
	LWLockAcquire(&w->db->lock, LW_EXCLUSIVE);
	migrator->awaited_name = a->obstacle.name;
	migrator->awaited_node = node;
	migrator->awaited_pid = a->obstacle.pid;
	LWLockRelease(&w->db->lock);
	return cvg_waiter_publish(w->db, (CvgWaiter) {a->obstacle.migrator, a->obstacle.ticket});
}

/*
 * Return the wait that is more worth publishing: one that may be part of a deadlock, or else one
 * for a lock.  a may be NULL.
 */
static const NodeWait *
more_relevant(const NodeWait *a, const NodeWait *b)
{
	if (a == NULL || (a->obstacle.migrator == 0 && b->obstacle.migrator != 0))
		return b;
	return !is_about_locks(a->what) && is_about_locks(b->what) ? b : a;
}

/*
 * Pass over a member whose entries are blocked by our own locks.  Returns false if the caller has
 * asked to fail instead (CVG_AWAIT_MAY_FAIL).  ERROR if what we wait for is a conflicting
 * migration.
 */
static bool
give_up_on_arrival(const Wait *w, NodeWait *a)
{
	Assert(a->what == CVG_TURN_ARRIVAL || a->what == CVG_TURN_MIGRATION);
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

/*
 * Poll all nodes once, and return how the round stands.  ERROR at lock_timeout, or if we are the
 * victim of a deadlock.
 */
static Outcome
look_at_nodes(Wait *w)
{
	List	   *nodes = cvg_node_turns(w->db);
	bool		is_blocked = is_blocked_by_us(w);
	const NodeWait *relevant = NULL;
	Outcome		outcome = ALL_CLEAR;
	CvgWaiterOrder order;

	foreach_ptr(CvgNodeTurn, node, list_length(nodes) > 1 ? nodes : NIL)
	{
		NodeWait   *a = &w->nodes[node->slot];

		if (a->why_absent == NULL)
			look_at_node(w, linitial(nodes), node);
		if (a->why_absent == NULL && is_blocked &&
			(a->what == CVG_TURN_ARRIVAL || a->what == CVG_TURN_MIGRATION) &&
			!give_up_on_arrival(w, a))
			return GIVEN_UP;
		if (a->why_absent != NULL || (a->what == CVG_TURN_CLEAR && !awaits_unrelated(w, node)))
			continue;
		outcome = outcome == ALL_CLEAR ? GOES_ON : outcome;
		if (a->what == CVG_TURN_CLEAR)
			continue;
		if ((w->await->options & CVG_AWAIT_BRIEFLY) && a->what == CVG_TURN_OTHER &&
			cvg_has_passed(a->since, GetCurrentTimestamp(), BRIEFLY_MS))
			return GIVEN_UP;
		check_timeout(w, a);
		relevant = more_relevant(relevant, a);
		if (w->attempt_ms != 0 && spoils_attempt(w, a))
			outcome = ATTEMPT_FAILED;
	}
	w->looked_at = GetCurrentTimestamp();
	order = publish_wait(w, relevant);
	if (order == CVG_WAITER_FAILS && relevant != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_DEADLOCK_DETECTED),
				 errmsg("deadlock detected"),
				 errdetail("%s That in turn was waiting for this transaction.",
						   describe_wait(relevant))));
	return order == CVG_WAITER_REQUEUES && outcome != ALL_CLEAR ? REQUEUED : outcome;
}

/* ----------------------------------------------------------------
 *		Rounds
 * ----------------------------------------------------------------
 */

/*
 * Start a round, and announce it to all nodes.  It is an attempt at the holds of that length if
 * attempt_ms is not 0, and otherwise only asks.
 */
static void
begin_round(Wait *w, int attempt_ms)
{
	CvgMigrator *migrator = w->await->migrator;
	CvgStamp	now = cvg_stamp_draw(w->db);

	w->attempt_ms = attempt_ms;
	w->round_began = w->looked_at = GetCurrentTimestamp();
	w->own_seq = cvg_committed_seq(w->db);
	for (NodeWait *a = w->nodes; a <= w->nodes + CVG_THIS_NODE; a++)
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

/*
 * Run one round, and return how it has ended.  A round that succeeds lasts at least pause_ms.
 * attempt_ms is as for begin_round().
 */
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

/*
 * Return the longest lag of a node in this round.  A lag above limit_ms is added to the node's
 * wasted_ms, so that a node which is slow again and again is passed over in the end.
 */
static int
count_lags(Wait *w, int limit_ms)
{
	int			longest = 0;

	for (NodeWait *a = w->nodes; a <= w->nodes + CVG_THIS_NODE; a++)
	{
		if (a->why_absent != NULL)
			continue;
		longest = Max(longest, a->lag_ms);
		a->wasted_ms += a->lag_ms > limit_ms ? a->lag_ms : 0;
	}
	return longest;
}

/* Run rounds until the claims can be granted, and return true.  Returns false if we give up. */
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

		if (outcome == GIVEN_UP || (outcome == ALL_CLEAR && !w->await->needs_holds))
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

/* Has a member not been passed over in the Wait that arg points to?  A CvgHasFn. */
static bool
takes_part(CvgDb *db, const CvgMemberSlot *member, const void *arg)
{
	return ((const Wait *) arg)->nodes[cvg_member_index(db, member)].why_absent == NULL;
}

/*
 * ERROR if the members that were passed over are too many for converge.ddl_consistency.  The error
 * names the first of them.
 */
static void
check_consistency(const Wait *w, const NodeWait *first)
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
				 errdetail("Node \"%s\" %s.", first->name, first->why_absent),
				 errhint("See converge.check(), or lower converge.ddl_consistency.")));
}

bool
cvg_await_nodes(CvgAwait *await)
{
	MemoryContext scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge turn",
												  ALLOCSET_DEFAULT_SIZES);
	Wait	   *w = palloc0_object(Wait);
	const NodeWait *first = NULL;
	bool		is_clear;

	Assert(IsTransactionState());
	Assert(!LWLockHeldByMe(&await->db->lock));
	w->await = await;
	w->db = await->db;
	w->began = w->unblocked_at = GetCurrentTimestamp();
	is_clear = run_rounds(w, scratch);
	ConditionVariableCancelSleep();
	cvg_waiter_end();
	for (const NodeWait *a = w->nodes; is_clear && a < w->nodes + CVG_MAX_MEMBERS; a++)
	{
		if (a->why_absent == NULL)
			continue;
		first = first != NULL ? first : a;
		await->absent = lappend(await->absent, makeString(pstrdup(a->name)));
		if (await->missed != NULL ||
			(a->why_absent == is_unreachable && cvg_absence_is_declared(w->db, a->name)))
			continue;
		await->missed = strVal(llast(await->absent));
		await->why_missed = a->why_absent;
	}
	if (first != NULL && cvg_ddl_level != CVG_DDL_AUTO && (await->options & CVG_AWAIT_QUIETLY) == 0)
		check_consistency(w, first);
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
		CvgTurnWait	what = claims_obstacle(linitial(nodes), migrator->id, node, &obstacle);

		found |= cvg_node_is_heard(node) &&
			(what == CVG_TURN_OTHER || (obstacle.name != 0 && node->applied < obstacle.seq));
	}
	MemoryContextSwitchTo(old);
	MemoryContextDelete(scratch);
	return found;
}
