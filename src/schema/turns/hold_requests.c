/*-------------------------------------------------------------------------
 *
 * hold_requests.c
 *	  Putting the holds that a migration asks for on this node's relations.
 *
 * The manager (holds.c) calls this file repeatedly for each migrator; nothing here waits.  A
 * migrator first asks whether the nodes are ready, and then begins a short "attempt", in which each
 * node stops new statements on the tables and waits for the transactions that have them locked (the
 * "lockers").  These are steps 4 and 5 of core/schema/turns.h.  A hold is not a lock, because the
 * changes of other nodes, and in the end the migration itself, have to get past the statements that
 * wait (held_statements.c).
 *
 * In an attempt, a hold goes through the stages CLOSING, CLOSED and QUIET (CvgHoldStage).  Each
 * stage is published, the relation is invalidated, and then we list the lockers.  Whoever locks it
 * later sees the stage.  When all listed lockers have ended, the next stage begins.  It takes two
 * rounds, since the first one still admits transactions that the lockers may be waiting for.
 *
 * If the lockers do not end in time, we remove the holds and only watch the lockers.  The node is
 * ready again when they have ended, and no other transaction has been in the way for longer than an
 * attempt lasts.
 *
 * Our answer to the migrator is BEHIND (we lack earlier entries of its node), UNABLE (these cannot
 * be applied here, or there is no room for holds), BUSY (a long transaction is in the way), READY
 * (for an attempt), DRAINING (the attempt waits for lockers) or HELD.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "access/xact.h"
#include "catalog/pg_inherits.h"
#include "core/base/backoff.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/replicated.h"
#include "node/shmem/join_state.h"
#include "node/sql/wait_causes.h"
#include "schema/turns/claim_names.h"
#include "schema/turns/deadlocks.h"
#include "schema/turns/hold_requests.h"
#include "schema/turns/lockers.h"
#include "storage/table/user_tables.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/*
 * For so long a hold on a partition stays CLOSING at least.  Statements on the parent that have not
 * seen the hold get to the partition in that time, if they are short (held_partitions.c).
 */
#define PARTITION_CLOSING_MS	100

/* A local relation that has to be held for a claim. */
typedef struct WantedRelation
{
	CvgTurnClaim claim;
	Oid			relid;			/* InvalidOid for all replicated tables */
	Oid			rootid;			/* this and the next are as in CvgHold */
	bool		is_child;
	List	   *tree;			/* OIDs of it and its partitions; NIL until needed */
} WantedRelation;

/* Our progress with the holds of one migrator.  It lives in a memory context of its own. */
typedef struct Request
{
	MemoryContext mcxt;
	int64		migrator;		/* its id */
	bool		is_served;		/* seen since the last cvg_forget_idle_requests() */
	CvgStamp	asked;			/* identifies the migrator's question that we are answering */
	int64		backlog;		/* its node's last entry then, which we must apply first */
	MemoryContext wanted_mcxt;	/* NULL until its claims are looked up */
	List	   *wanted;			/* WantedRelation * */
	List	   *lockers;		/* CvgLocker * */
	CvgHoldStage stage;			/* of the holds that are being put */
	bool		has_failed;		/* we have answered "busy" to the current question */
	TimestampTz	began;			/* start of the current attempt */
	TimestampTz	retry_at;		/* earliest next attempt, for a claim granted without us */
} Request;

/* The Request of each migrator that asks for holds; in TopMemoryContext. */
static List *requests = NIL;

void
cvg_remove_hold(CvgDb *db, int position)
{
	CvgTurnState *state = cvg_db_turn_unlocked(db);

	Assert(position >= 0 && position < state->nholds);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state->nholds--;
	state->holds[position] = state->holds[state->nholds];
	LWLockRelease(&db->lock);
	ConditionVariableBroadcast(&db->changed);
}

void
cvg_forget_idle_requests(void)
{
	for (int i = list_length(requests) - 1; i >= 0; i--)
	{
		Request    *request = list_nth(requests, i);

		if (request->is_served)
			request->is_served = false;
		else
		{
			requests = list_delete_nth_cell(requests, i);
			MemoryContextDelete(request->mcxt);
		}
	}
}

/* Return the Request for the migrator with this id, creating it if there is none. */
static Request *
request_of(int64 migrator)
{
	MemoryContext old;
	MemoryContext mcxt;
	Request    *new;

	foreach_ptr(Request, request, requests)
	{
		if (request->migrator == migrator)
			return request;
	}
	mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge hold", ALLOCSET_SMALL_SIZES);
	new = MemoryContextAllocZero(mcxt, sizeof(Request));
	new->mcxt = mcxt;
	new->migrator = migrator;
	old = MemoryContextSwitchTo(TopMemoryContext);
	requests = lappend(requests, new);
	MemoryContextSwitchTo(old);
	return new;
}

/* ----------------------------------------------------------------
 *		Which relations
 * ----------------------------------------------------------------
 */

/* Add a relation to those that the request has to hold. */
static void
add_wanted(Request *request, const CvgTurnClaim *claim, Oid relid)
{
	WantedRelation *wanted = MemoryContextAlloc(request->wanted_mcxt, sizeof(WantedRelation));
	MemoryContext old;

	*wanted = (WantedRelation) {*claim, relid, cvg_partition_root(relid), has_superclass(relid)};
	old = MemoryContextSwitchTo(request->wanted_mcxt);
	request->wanted = lappend(request->wanted, wanted);
	MemoryContextSwitchTo(old);
}

/* Discard request->wanted, so that the claims are looked up again. */
static void
forget_wanted(Request *request)
{
	if (request->wanted_mcxt != NULL)
		MemoryContextDelete(request->wanted_mcxt);
	request->wanted_mcxt = NULL;
	request->wanted = NIL;
}

/* Fill request->wanted with the local relations of the migrator's claims that need a hold. */
static void
look_up_claims(Request *request, const CvgTurn *turn)
{
	HTAB	   *relations = cvg_relations_by_claim_name();

	Assert(request->wanted_mcxt == NULL);
	request->wanted_mcxt = AllocSetContextCreate(request->mcxt, "pg_converge held relations",
												 ALLOCSET_SMALL_SIZES);
	for (const CvgTurnClaim *claim = turn->claims; claim < turn->claims + turn->nclaims; claim++)
	{
		const CvgNamedRelation *found = hash_search(relations, &claim->name, HASH_FIND, NULL);

		if (turn->migrators[claim->migrator].id == request->migrator &&
			claim->lock_mode != NoLock && (found != NULL || claim->name == CVG_ALL_TABLES))
			add_wanted(request, claim, found != NULL ? found->relid : InvalidOid);
	}
}

/*
 * Return the OIDs of a wanted relation and its partitions, or those of all replicated tables if it
 * stands for these.  The list is cached in *wanted.
 */
static List *
tree_of(const Request *request, WantedRelation *wanted)
{
	List	   *tree = NIL;
	MemoryContext old;

	if (wanted->tree != NIL)
		return wanted->tree;
	foreach_oid(root, OidIsValid(wanted->relid) ? list_make1_oid(wanted->relid) :
				cvg_registered_tables())
	{
		if (cvg_claim_name_of_relation(root) != 0)
			tree = list_concat(tree, cvg_table_tree(root, NoLock));
	}
	old = MemoryContextSwitchTo(request->wanted_mcxt);
	wanted->tree = list_copy(tree);
	MemoryContextSwitchTo(old);
	return tree;
}

/*
 * Return the stage of the request's hold on a wanted relation; CVG_NOT_HELD if there is none, or if
 * it only waits for its migration to be applied (its "needed" is then the seq of that entry).
 */
static CvgHoldStage
stage_of(const CvgTurnState *state, const Request *request, const WantedRelation *wanted)
{
	for (const CvgHold *hold = state->holds; hold < state->holds + state->nholds; hold++)
	{
		if (hold->relid == wanted->relid && hold->migrator == request->migrator &&
			hold->claim.ticket == wanted->claim.ticket && hold->claim.name == wanted->claim.name &&
			hold->claim.lock_mode == wanted->claim.lock_mode && hold->needed < 0)
			return hold->stage;
	}
	return CVG_NOT_HELD;
}

/*
 * Return the wanted relations whose holds are not QUIET yet.  A brief hold whose claim has been
 * granted is left out, so that it is not put a second time.
 */
static List *
find_missing(CvgDb *db, const Request *request, const CvgTurn *turn)
{
	List	   *missing = NIL;

	foreach_ptr(WantedRelation, wanted, request->wanted)
	{
		if (stage_of(cvg_db_turn_unlocked(db), request, wanted) != CVG_HOLD_QUIET &&
			!(wanted->claim.is_brief && cvg_claim_is_granted(turn, &wanted->claim)))
			missing = lappend(missing, wanted);
	}
	return missing;
}

/* ----------------------------------------------------------------
 *		Who is in the way
 * ----------------------------------------------------------------
 */

/*
 * Replace request->lockers with the transactions whose locks conflict with the holds on these
 * relations (WantedRelation *).  What we knew about a locker is kept.
 */
static void
look_for_lockers(CvgDb *db, Request *request, List *missing)
{
	HTAB	   *relations = CVG_HASH_CREATE("pg_converge held relations", Oid, CvgGuardedRelation,
											CurrentMemoryContext);
	List	   *lockers;
	MemoryContext old;

	foreach_ptr(WantedRelation, wanted, missing)
	{
		foreach_oid(relid, tree_of(request, wanted))
		{
			bool		found;
			CvgGuardedRelation *relation = hash_search(relations, &relid, HASH_ENTER, &found);

			relation->name = wanted->claim.name;
			relation->conflicts = found ? relation->conflicts : 0;
			for (LOCKMODE mode = AccessShareLock; mode <= AccessExclusiveLock; mode++)
				relation->conflicts |=
					DoLockModesConflict(wanted->claim.lock_mode, mode) ? LOCKBIT_ON(mode) : 0;
		}
	}
	lockers = cvg_find_lockers(db, relations, request->lockers);
	list_free_deep(request->lockers);
	request->lockers = NIL;
	old = MemoryContextSwitchTo(request->mcxt);
	foreach_ptr(CvgLocker, locker, lockers)
		request->lockers = lappend(request->lockers,
								   memcpy(palloc_object(CvgLocker), locker, sizeof(CvgLocker)));
	MemoryContextSwitchTo(old);
}

/*
 * Name a process in the answer as the obstacle, with the claim that it blocks and the migrator that
 * it waits for (or 0).  An earlier obstacle is replaced only by one that says more about a
 * deadlock.  The pid is only for people, so it is that of the client who causes the wait.
 */
static void
name_obstacle(CvgHoldAnswer *answer, uint32 name, pid_t pid, int64 waits_for)
{
	if (answer->name != 0 && (waits_for == 0 || answer->waits_for == answer->migrator))
		return;
	answer->name = Max(name, 1);
	answer->pid = cvg_wait_cause(pid);
	answer->waits_for = waits_for;
}

/*
 * Name the worker for background commands (schema/run/background.c) as the obstacle, if it has a
 * command queued for one of these relations.  The migration would have to wait for that here.
 */
static void
name_pending_command(const CvgHoldScene *scene, List *missing, CvgHoldAnswer *answer)
{
	const CvgTurn *own = &((CvgNodeTurn *) linitial(scene->nodes))->turn;
	List	   *pending_roots = NIL;

	foreach_ptr(CvgPendingCommand, pending, cvg_pending_all())
		pending_roots = lappend_oid(pending_roots, cvg_partition_root(pending->relid));
	foreach_ptr(WantedRelation, wanted, missing)
	{
		if (!OidIsValid(wanted->relid) ? pending_roots != NIL :
			list_member_oid(pending_roots, wanted->rootid))
			name_obstacle(answer, wanted->claim.name, scene->runner, scene->runner == 0 ? 0 :
						  cvg_follow_waits(scene->runner, own, scene->waiters,
										   answer->migrator).migrator);
	}
}

/*
 * Has a received change of one of these relations been set aside ("quarantined") because its row
 * was locked (deadlocks.c)?  It has to be applied before the migration.
 */
static bool
has_postponed_changes(CvgDb *db, List *missing)
{
	foreach_ptr(WantedRelation, wanted, cvg_change_quarantine_any(db) ? missing : NIL)
	{
		if (get_rel_name(wanted->rootid) != NULL &&
			cvg_change_quarantine_has(cvg_qualified_name(wanted->rootid),
									  ERRCODE_LOCK_NOT_AVAILABLE))
			return true;
	}
	return false;
}

/*
 * Choose the victim of a deadlock in which a locker waits for the migrator that waits for it.
 * Returns true for the waiting session, and false for the migrator.
 *
 * As on a single server, the session loses if its deadlock check comes after the migrator began to
 * wait.  It also loses if the hold let it in as a reader, which a lock would not have done.
 */
static bool
waiter_is_deadlock_victim(const Request *request, const CvgWaitChain *chain)
{
	bool		in_attempt = request->stage != CVG_NOT_HELD;

	Assert(chain->migrator == request->migrator && chain->waiter != NULL);
	return chain->waiter->admits_readers ||
		(in_attempt && !chain->has_worker && chain->waiter->checks_at > request->began);
}

/*
 * Name in the answer a transaction whose lock is in the migrator's way, and whom it waits for in
 * turn.  Returns true if it is about to fail as the victim of a deadlock, and so worth waiting for.
 */
static bool
judge_locker(const CvgHoldScene *scene, const Request *request, const CvgNodeTurn *node,
			 const CvgLocker *locker, CvgHoldAnswer *answer)
{
	const CvgTurn *own = &((CvgNodeTurn *) linitial(scene->nodes))->turn;
	CvgWaitChain chain = cvg_follow_waits(locker->pid, own, scene->waiters, request->migrator);
	const CvgWaiter *waiter = chain.waiter;

	if (chain.migrator != request->migrator)
	{
		name_obstacle(answer, locker->name, locker->pid, chain.migrator);
		return false;
	}

	/* it waits for a real lock of our own migrator, so the server will find the deadlock */
	if (waiter == NULL || !OidIsValid(waiter->relid))
		return false;

	/* it waits for a hold of this very attempt, and goes on if the attempt fails */
	if (waiter->ticket > cvg_turn_find(&node->turn, request->migrator)->granted)
	{
		name_obstacle(answer, locker->name, locker->pid, 0);
		return false;
	}

	/* the migrator fails when the answer shows it the cycle */
	if (!waiter_is_deadlock_victim(request, &chain))
	{
		name_obstacle(answer, locker->name, locker->pid, request->migrator);
		return false;
	}
	if (GetCurrentTimestamp() >= waiter->checks_at)
		cvg_waiter_order(scene->db, waiter, CVG_WAITER_FAILS);
	name_obstacle(answer, locker->name, locker->pid, 0);
	return true;
}

/* ----------------------------------------------------------------
 *		An attempt
 * ----------------------------------------------------------------
 */

/* Abandon the current attempt: remove those of the request's holds that are not QUIET. */
static void
abandon_attempt(CvgDb *db, Request *request)
{
	CvgTurnState *state = cvg_db_turn_unlocked(db);

	for (int i = state->nholds - 1; i >= 0; i--)
	{
		if (state->holds[i].migrator == request->migrator &&
			state->holds[i].stage != CVG_HOLD_QUIET)
			cvg_remove_hold(db, i);
	}
	request->stage = CVG_NOT_HELD;
}

/*
 * Add holds for these relations (WantedRelation *) to shared memory; they stop nobody until
 * advance_stage() is called.  Returns false if there is no room.
 */
static bool
put_holds(CvgDb *db, Request *request, const CvgNodeTurn *node, List *relations)
{
	CvgTurnState *state = cvg_db_turn_unlocked(db);

	Assert(request->stage == CVG_NOT_HELD);
	if (state->nholds + list_length(relations) > CVG_MAX_HOLDS)
		return false;
	request->began = GetCurrentTimestamp();
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	foreach_ptr(WantedRelation, wanted, relations)
	{
		state->holds[state->nholds] = (CvgHold) {
			wanted->claim, request->migrator, wanted->relid, wanted->rootid, wanted->is_child,
			(uint8) node->slot, CVG_NOT_HELD, request->began, -1
		};
		state->nholds++;
	}
	LWLockRelease(&db->lock);
	return true;
}

/*
 * Invalidate these relations, so that all backends see the holds and plan their statements again.
 * The invalidations are sent by committing, and a new transaction is begun.
 */
static void
invalidate(const Request *request, List *relations)
{
	MemoryContext caller = CurrentMemoryContext;

	foreach_ptr(WantedRelation, wanted, relations)
	{
		foreach_oid(relid, tree_of(request, wanted))
		{
			HeapTuple	tuple = SearchSysCache1(RELOID, ObjectIdGetDatum(relid));

			if (!HeapTupleIsValid(tuple))
				continue;
			CacheInvalidateRelcacheByTuple(tuple);
			ReleaseSysCache(tuple);
		}
	}
	cvg_worker_commit();
	cvg_worker_begin();
	MemoryContextSwitchTo(caller);
}

/*
 * Move the holds of the current attempt to their next stage.  Unless that is QUIET, list the
 * lockers that the stage has to wait for.
 */
static void
advance_stage(CvgDb *db, Request *request, List *relations)
{
	CvgTurnState *state = cvg_db_turn_unlocked(db);

	Assert(request->stage < CVG_HOLD_QUIET);
	request->stage++;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (CvgHold *hold = state->holds; hold < state->holds + state->nholds; hold++)
	{
		if (hold->migrator == request->migrator && hold->stage != CVG_HOLD_QUIET)
			hold->stage = request->stage;
	}
	LWLockRelease(&db->lock);
	if (request->stage == CVG_HOLD_QUIET)
		return;
	invalidate(request, relations);
	look_for_lockers(db, request, relations);
	foreach_ptr(CvgLocker, locker, request->lockers)
		locker->is_awaited = true;
}

/* Is it too early for the holds on these relations (WantedRelation *) to become CLOSED? */
static bool
is_closing_too_soon(const Request *request, List *relations)
{
	foreach_ptr(WantedRelation, wanted, relations)
	{
		if (wanted->is_child)
			return !cvg_has_passed(request->began, GetCurrentTimestamp(), PARTITION_CLOSING_MS);
	}
	return false;
}

/*
 * Advance the holds of the current attempt as far as their lockers allow.  Returns HELD if they are
 * all QUIET, DRAINING if lockers remain, and BUSY if time is up and the attempt was abandoned.
 */
static CvgHoldState
drain(const CvgHoldScene *scene, Request *request, const CvgNodeTurn *node, List *relations,
	  CvgHoldAnswer *answer)
{
	int64		limit_ms = cvg_turn_find(&node->turn, request->migrator)->attempt_ms;
	bool		has_victim = false;

	Assert(request->stage != CVG_NOT_HELD);
	limit_ms = limit_ms != 0 ? Min(limit_ms, CVG_LONGEST_ATTEMPT_MS) : CVG_LONGEST_ATTEMPT_MS / 2;
	while (request->stage != CVG_HOLD_QUIET)
	{
		foreach_ptr(CvgLocker, locker, request->lockers)
		{
			/* cancel housekeeping, as the server does for a conflicting lock */
			if (locker->is_cancelable)
				(void) kill(locker->pid, SIGINT);
			if (locker->is_awaited || locker->spans_transactions)
				has_victim |= judge_locker(scene, request, node, locker, answer);
		}
		if (answer->name != 0 || has_postponed_changes(scene->db, relations) ||
			is_closing_too_soon(request, relations))
			break;
		advance_stage(scene->db, request, relations);
	}
	if (request->stage == CVG_HOLD_QUIET)
	{
		request->stage = CVG_NOT_HELD;
		return CVG_HOLD_HELD;
	}
	if (!cvg_has_passed(request->began, GetCurrentTimestamp(),
						limit_ms + (has_victim ? 2 * (int64) DeadlockTimeout : 0)))
		return CVG_HOLD_DRAINING;

	/* time is up; these lockers count as long transactions from now on */
	foreach_ptr(CvgLocker, locker, request->lockers)
		locker->since = locker->is_awaited ? 0 : locker->since;
	abandon_attempt(scene->db, request);
	request->has_failed = true;
	request->retry_at = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), 2 * limit_ms);
	return CVG_HOLD_BUSY;
}

/*
 * Answer a migrator while no attempt is under way.  Returns BUSY if a long transaction or a
 * background command is in the way.  Otherwise begins an attempt at the "due" relations if one is
 * called for, and returns READY if not.  "missing" are all relations that are not held yet.
 */
static CvgHoldState
consider_attempt(const CvgHoldScene *scene, Request *request, const CvgNodeTurn *node,
				 List *missing, List *due, CvgHoldAnswer *answer)
{
	Assert(request->stage == CVG_NOT_HELD);
	foreach_ptr(CvgLocker, locker, request->lockers)
	{
		if (!locker->is_cancelable &&
			cvg_has_passed(locker->since, GetCurrentTimestamp(), CVG_LONGEST_ATTEMPT_MS))
			(void) judge_locker(scene, request, node, locker, answer);
	}
	name_pending_command(scene, missing, answer);
	if (answer->name != 0)
	{
		request->has_failed = true;
		return CVG_HOLD_BUSY;
	}

	/*
	 * If the migrator is making an attempt (attempt_ms), we try once for each question.  Otherwise
	 * it has gone on without this node, and we retry from time to time.
	 */
	if (due == NIL || (cvg_turn_find(&node->turn, request->migrator)->attempt_ms != 0 ?
					   request->has_failed : GetCurrentTimestamp() < request->retry_at))
		return CVG_HOLD_READY;
	if (!put_holds(scene->db, request, node, due))
		return CVG_HOLD_UNABLE;
	advance_stage(scene->db, request, due);
	return drain(scene, request, node, due, answer);
}

/*
 * Has holds.c ended the hold on one of these relations (WantedRelation *) in the middle of an
 * attempt?
 */
static bool
has_lost_hold(CvgDb *db, const Request *request, List *relations)
{
	foreach_ptr(WantedRelation, wanted, relations)
	{
		if (stage_of(cvg_db_turn_unlocked(db), request, wanted) == CVG_NOT_HELD)
			return true;
	}
	return false;
}

/*
 * Answer a migrator whose earlier entries are not applied here yet.  If a lock has stopped them for
 * a while, it need not wait for us: we are as good as silent.  But it does wait if its own tables
 * are in use, as it would on a single server.
 */
static CvgHoldState
answer_from_behind(const CvgHoldScene *scene, Request *request, const CvgNodeTurn *node)
{
	TimestampTz since = cvg_entries_blocked_since(scene->db, node);

	if (since == 0 || !cvg_has_passed(since, GetCurrentTimestamp(), CVG_TURN_SILENCE_MS))
		return CVG_HOLD_BEHIND;
	look_up_claims(request, &node->turn);
	look_for_lockers(scene->db, request, find_missing(scene->db, request, &node->turn));
	forget_wanted(request);
	return request->lockers == NIL ? CVG_HOLD_UNABLE : CVG_HOLD_BEHIND;
}

/* Bring the holds of a request one step closer to being in place, and return the answer's state. */
static CvgHoldState
serve(const CvgHoldScene *scene, Request *request, const CvgNodeTurn *node, CvgHoldAnswer *answer)
{
	List	   *missing;		/* the relations that are not held yet */
	List	   *due = NIL;		/* those of them that the migrator wants held right now */

	/* a node that is joining has no writers */
	if (cvg_join_state(scene->db) != CVG_JOIN_NONE)
		return CVG_HOLD_HELD;
	if (!cvg_entries_can_come(scene->db, node))
		return CVG_HOLD_UNABLE;

	/* the claims may name tables that earlier entries of that node create */
	if (node->applied < request->backlog)
		return answer_from_behind(scene, request, node);
	if (request->wanted_mcxt == NULL)
		look_up_claims(request, &node->turn);

	missing = find_missing(scene->db, request, &node->turn);
	if (missing == NIL)
		return CVG_HOLD_HELD;
	foreach_ptr(WantedRelation, wanted, missing)
	{
		if (cvg_claim_needs_hold(&node->turn, &wanted->claim))
			due = lappend(due, wanted);
	}
	if (request->stage != CVG_NOT_HELD && has_lost_hold(scene->db, request, due))
		abandon_attempt(scene->db, request);

	if (request->stage == CVG_NOT_HELD)
	{
		look_for_lockers(scene->db, request, missing);
		return consider_attempt(scene, request, node, missing, due, answer);
	}
	look_for_lockers(scene->db, request, due);
	return drain(scene, request, node, due, answer);
}

CvgHoldAnswer
cvg_serve_migrator(const CvgHoldScene *scene, const CvgNodeTurn *node, const CvgMigrator *migrator)
{
	Request    *request = request_of(migrator->id);
	CvgHoldAnswer answer = {migrator->id, migrator->asked};

	Assert(IsTransactionState());
	Assert(cvg_migrator_runs(migrator) && migrator->asked != 0);

	/* a new question starts over, since the migrator's claims may have changed */
	if (request->asked != migrator->asked)
	{
		abandon_attempt(scene->db, request);
		forget_wanted(request);
		request->asked = migrator->asked;
		request->backlog = PG_INT64_MAX;
		request->has_failed = false;
	}
	request->is_served = true;
	request->backlog = Min(request->backlog, node->last_seq);
	answer.state = serve(scene, request, node, &answer);
	return answer;
}
