/*-------------------------------------------------------------------------
 *
 * hold_requests.c
 *	  What the manager does for each migrator that asks for holds.
 *
 * This is steps 4 and 5 of core/schema/turns.h.  A hold is no lock: the changes of other nodes, and
 * in the end the migration itself, have to get past the statements that wait (held_statements.c).
 *
 * In an attempt, a hold goes through stages (CvgHoldStage).  Each is published, the relation is
 * invalidated, and then we list the transactions that have it locked.  Whoever locks it later sees
 * the stage.  When all that were listed have let go, the next stage begins.  It takes two rounds,
 * since the first one admits transactions that others may be waiting for.
 *
 * If they do not let go in time, we remove the holds and watch them instead.  The node is ready
 * again when they have ended, and no other transaction has been in the way for longer than an
 * attempt lasts.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "catalog/pg_inherits.h"
#include "core/base/backoff.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/replicated.h"
#include "node/shmem/join_state.h"
#include "schema/turns/claim_names.h"
#include "schema/turns/deadlocks.h"
#include "schema/turns/hold_requests.h"
#include "schema/turns/lockers.h"
#include "storage/table/user_tables.h"
#include "utils/fmgroids.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/* A relation that a claim means on this node. */
typedef struct Wanted
{
	CvgTurnClaim claim;
	Oid			relid;			/* as in CvgHold */
	List	   *tree;			/* with its partitions, once they are needed */
} Wanted;

/* What we know about a migrator.  It lives in a memory context of its own. */
typedef struct Request
{
	MemoryContext mcxt;
	int64		migrator;
	bool		is_served;
	CvgStamp	asked;
	int64		backlog;		/* the last entry that its node had then */
	MemoryContext wanted_mcxt;	/* NULL until its claims are looked up */
	List	   *wanted;			/* Wanted * */
	List	   *lockers;		/* CvgLocker * */
	CvgHoldStage stage;			/* of the holds that are being put */
	bool		has_failed;		/* in the attempt with this stamp */
	TimestampTz began;			/* the present attempt */
	TimestampTz retry_at;		/* for a claim that was granted without us */
} Request;

static List *requests = NIL;

void
cvg_remove_hold(CvgDb *db, int place)
{
	CvgTurnState *state = cvg_db_turn_unlocked(db);

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state->nholds--;
	state->holds[place] = state->holds[state->nholds];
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

/* Add a relation, and its parents by inheritance, whose statements reach it unannounced. */
static void
add_wanted(Request *request, const CvgTurnClaim *claim, Oid relid)
{
	MemoryContext old = MemoryContextSwitchTo(request->wanted_mcxt);
	Wanted	   *wanted = palloc_object(Wanted);
	Relation	inherits;
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;

	*wanted = (Wanted) {*claim, relid};
	request->wanted = lappend(request->wanted, wanted);
	MemoryContextSwitchTo(old);
	inherits = table_open(InheritsRelationId, AccessShareLock);
	ScanKeyInit(&key, Anum_pg_inherits_inhrelid, BTEqualStrategyNumber, F_OIDEQ, relid);
	scan = systable_beginscan(inherits, InheritsRelidSeqnoIndexId, true, NULL, 1, &key);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
		add_wanted(request, claim, ((Form_pg_inherits) GETSTRUCT(tuple))->inhparent);
	systable_endscan(scan);
	table_close(inherits, AccessShareLock);
}

static void
look_up_claims(Request *request, const CvgTurn *turn)
{
	HTAB	   *relations = cvg_relations_by_claim_name();

	request->wanted_mcxt = AllocSetContextCreate(request->mcxt, "pg_converge held relations",
												 ALLOCSET_SMALL_SIZES);
	for (const CvgTurnClaim *claim = turn->claims; claim < turn->claims + turn->nclaims; claim++)
	{
		const CvgNamedRelation *found = hash_search(relations, &claim->name, HASH_FIND, NULL);

		if (turn->migrators[claim->migrator].id == request->migrator &&
			claim->lock_mode != NoLock && (found != NULL || claim->name == CVG_ALL_TABLES))
			add_wanted(request, claim,
					   found != NULL ? cvg_held_in_place_of(found->relid) : InvalidOid);
	}
}

static List *
tree_of(const Request *request, Wanted *wanted)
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

static CvgHoldStage
stage_of(const CvgTurnState *state, const Request *request, const Wanted *wanted)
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
 * Return the relations (Wanted *) that are not quiet yet.  A brief hold is not put a second time.
 */
static List *
find_missing(CvgDb *db, const Request *request, const CvgTurn *turn)
{
	List	   *missing = NIL;

	foreach_ptr(Wanted, wanted, request->wanted)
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

static void
look_for_lockers(CvgDb *db, Request *request, List *missing)
{
	HTAB	   *relations = CVG_HASH_CREATE("pg_converge held relations", Oid, CvgGuardedRelation,
											CurrentMemoryContext);
	List	   *lockers;
	MemoryContext old;

	foreach_ptr(Wanted, wanted, missing)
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

/* Name a process in the answer, unless that has one already which tells more. */
static void
blame(CvgHoldAnswer *answer, uint32 name, pid_t pid, int64 waits_for)
{
	if (answer->name != 0 && (waits_for == 0 || answer->waits_for == answer->migrator))
		return;
	answer->name = Max(name, 1);
	answer->pid = pid;
	answer->waits_for = waits_for;
}

/* Blame the command in the background that the migration would wait for here, if there is one. */
static void
blame_pending_command(const CvgHoldScene *scene, List *missing, CvgHoldAnswer *answer)
{
	const CvgTurn *own = &((CvgNodeTurn *) linitial(scene->nodes))->turn;
	List	   *pending_roots = NIL;

	foreach_ptr(CvgPending, pending, cvg_pending_all())
		pending_roots = lappend_oid(pending_roots, cvg_held_in_place_of(pending->relid));
	foreach_ptr(Wanted, wanted, missing)
	{
		if (!OidIsValid(wanted->relid) ? pending_roots != NIL :
			list_member_oid(pending_roots, wanted->relid))
			blame(answer, wanted->claim.name, scene->runner, scene->runner == 0 ? 0 :
				  cvg_follow_waits(scene->runner, own, scene->waiters, answer->migrator).migrator);
	}
}

/* Has a change of one of these tables been postponed (deadlocks.c)?  It has to come first. */
static bool
has_postponed_changes(CvgDb *db, List *missing)
{
	foreach_ptr(Wanted, wanted, cvg_change_quarantine_any(db) ? missing : NIL)
	{
		if (get_rel_name(wanted->relid) != NULL &&
			cvg_change_quarantine_has(cvg_qualified_name(wanted->relid),
									  ERRCODE_LOCK_NOT_AVAILABLE))
			return true;
	}
	return false;
}

/*
 * A transaction that has a relation locked waits for the migrator that wants it: a deadlock.
 * Return whether the waiting session is the victim, rather than the migrator.  As on one server,
 * that is so if the session's check for deadlocks comes after the migrator began to wait.  It also
 * is if the hold let it in as a reader, which a lock would not have done.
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
		blame(answer, locker->name, locker->pid, chain.migrator);
		return false;
	}

	/* it waits for a real lock of our own migrator, so the server will find the deadlock */
	if (waiter == NULL || !OidIsValid(waiter->relid))
		return false;

	/* it waits for a hold of this very attempt, and goes on if the attempt fails */
	if (waiter->ticket > cvg_turn_find(&node->turn, request->migrator)->granted)
	{
		blame(answer, locker->name, locker->pid, 0);
		return false;
	}

	/* the migrator fails when the answer shows it the cycle */
	if (!waiter_is_deadlock_victim(request, &chain))
	{
		blame(answer, locker->name, locker->pid, request->migrator);
		return false;
	}
	if (GetCurrentTimestamp() >= waiter->checks_at)
		cvg_waiter_order(scene->db, waiter, CVG_WAITER_FAILS);
	blame(answer, locker->name, locker->pid, 0);
	return true;
}

/* ----------------------------------------------------------------
 *		An attempt
 * ----------------------------------------------------------------
 */

/* Remove the holds of a request that are not quiet. */
static void
reopen(CvgDb *db, Request *request)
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

/* Put holds on these relations.  Returns false if there is no room. */
static bool
put_holds(CvgDb *db, Request *request, const CvgNodeTurn *node, List *relations)
{
	CvgTurnState *state = cvg_db_turn_unlocked(db);

	if (state->nholds + list_length(relations) > CVG_MAX_HOLDS)
		return false;
	request->began = GetCurrentTimestamp();
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	foreach_ptr(Wanted, wanted, relations)
	{
		state->holds[state->nholds] = (CvgHold) {
			wanted->claim, request->migrator, wanted->relid, (uint8) node->slot, CVG_NOT_HELD,
			node->slot != CVG_THIS_NODE && node->turn.is_whole, request->began, -1
		};
		state->nholds++;
	}
	LWLockRelease(&db->lock);
	return true;
}

/* Have all backends see the holds, and plan their statements again.  Commits and begins. */
static void
invalidate(const Request *request, List *relations)
{
	MemoryContext caller = CurrentMemoryContext;

	foreach_ptr(Wanted, wanted, relations)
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

/* Begin the next stage of the holds that are being put. */
static void
advance(CvgDb *db, Request *request, List *relations)
{
	CvgTurnState *state = cvg_db_turn_unlocked(db);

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

/* Advance the holds as far as their lockers allow, or give up on them. */
static CvgHoldState
drain(const CvgHoldScene *scene, Request *request, const CvgNodeTurn *node, List *relations,
	  CvgHoldAnswer *answer)
{
	int64		limit_ms = cvg_turn_find(&node->turn, request->migrator)->attempt_ms;
	bool		has_victim = false;

	limit_ms = limit_ms != 0 ? Min(limit_ms, CVG_LONGEST_ATTEMPT_MS) : CVG_LONGEST_ATTEMPT_MS / 2;
	while (request->stage != CVG_HOLD_QUIET)
	{
		foreach_ptr(CvgLocker, locker, request->lockers)
		{
			if (locker->is_autovacuum)
				(void) kill(locker->pid, SIGINT);
			if (locker->is_awaited || locker->spans_transactions)
				has_victim |= judge_locker(scene, request, node, locker, answer);
		}
		if (answer->name != 0 || has_postponed_changes(scene->db, relations))
			break;
		advance(scene->db, request, relations);
	}
	if (request->stage == CVG_HOLD_QUIET)
	{
		request->stage = CVG_NOT_HELD;
		return CVG_HOLD_HELD;
	}
	if (!cvg_has_passed(request->began, GetCurrentTimestamp(),
						limit_ms + (has_victim ? 2 * (int64) DeadlockTimeout : 0)))
		return CVG_HOLD_DRAINING;
	foreach_ptr(CvgLocker, locker, request->lockers)
		locker->since = locker->is_awaited ? 0 : locker->since;
	reopen(scene->db, request);
	request->has_failed = true;
	request->retry_at = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), 2 * limit_ms);
	return CVG_HOLD_BUSY;
}

/* Without an attempt under way: begin one if it is due and may succeed. */
static CvgHoldState
consider_attempt(const CvgHoldScene *scene, Request *request, const CvgNodeTurn *node,
				 List *missing, List *due, CvgHoldAnswer *answer)
{
	foreach_ptr(CvgLocker, locker, request->lockers)
	{
		if (!locker->is_autovacuum &&
			cvg_has_passed(locker->since, GetCurrentTimestamp(), CVG_LONGEST_ATTEMPT_MS))
			(void) judge_locker(scene, request, node, locker, answer);
	}
	blame_pending_command(scene, missing, answer);
	if (answer->name != 0)
	{
		request->has_failed = true;
		return CVG_HOLD_BUSY;
	}
	if (due == NIL || (cvg_turn_find(&node->turn, request->migrator)->attempt_ms != 0 ?
					   request->has_failed : GetCurrentTimestamp() < request->retry_at))
		return CVG_HOLD_READY;
	if (!put_holds(scene->db, request, node, due))
		return CVG_HOLD_UNABLE;
	advance(scene->db, request, due);
	return drain(scene, request, node, due, answer);
}

/* Has holds.c ended the hold on one of these relations (Wanted *) in the middle of an attempt? */
static bool
has_lost_hold(CvgDb *db, const Request *request, List *relations)
{
	foreach_ptr(Wanted, wanted, relations)
	{
		if (stage_of(cvg_db_turn_unlocked(db), request, wanted) == CVG_NOT_HELD)
			return true;
	}
	return false;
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
		return CVG_HOLD_BEHIND;
	if (request->wanted_mcxt == NULL)
		look_up_claims(request, &node->turn);

	missing = find_missing(scene->db, request, &node->turn);
	if (missing == NIL)
		return CVG_HOLD_HELD;
	foreach_ptr(Wanted, wanted, missing)
	{
		if (cvg_claim_needs_hold(&node->turn, &wanted->claim))
			due = lappend(due, wanted);
	}
	if (request->stage != CVG_NOT_HELD && has_lost_hold(scene->db, request, due))
		reopen(scene->db, request);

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

	if (request->asked != migrator->asked)
	{
		reopen(scene->db, request);
		if (request->wanted_mcxt != NULL)
			MemoryContextDelete(request->wanted_mcxt);
		request->wanted_mcxt = NULL;
		request->wanted = NIL;
		request->asked = migrator->asked;
		request->backlog = PG_INT64_MAX;
		request->has_failed = false;
	}
	request->is_served = true;
	request->backlog = Min(request->backlog, node->last_seq);
	answer.state = serve(scene, request, node, &answer);
	return answer;
}
