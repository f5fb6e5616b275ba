/*-------------------------------------------------------------------------
 *
 * held_statements.c
 *	  Making a statement wait while a migration, of any node, holds a relation that it needs.
 *
 * The statement waits as it would for the migration's lock on a single server.  But the migration
 * has yet to be applied here, so the statement must not keep the locks that it has taken.  The
 * server has no hook before those locks, so we wait right after parse analysis: the locks are
 * released, and afterwards the statement is analyzed again, against the new definitions.  Prepared
 * statements come here too, since a hold invalidates their plans.  steps.c lists our hooks.
 *
 * A transaction that had the relation locked before the hold is "admitted": it goes on, and the
 * hold waits for it.  A hold has three stages (hold_requests.c).  While it is CLOSING, transactions
 * that have written anything are admitted too.  While it is CLOSED, only those with a lock go on.
 * It is QUIET when they have all ended.
 *
 * Whoever waits for a hold must not be in its way.  Two parts of the server lock a table before any
 * hook: the triggers of foreign keys, whose lock we release for the wait, and the planner when it
 * looks into an SQL function, which we keep it from.  A transaction that has got such a lock in
 * any other way does not wait.  held_partitions.c deals with the partitions that a statement
 * reaches through their parent.
 *
 * The stored holds of a key barrier (core/schema/key_barrier.h) make writers wait in the same way.
 *
 * A write that has had no chance to wait, such as one by C code, fails when it is captured for the
 * change log.  That check is what a hold relies on.  The worker of a subscription then rolls back
 * and waits (held_subscriptions.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/parallel.h"
#include "access/xact.h"
#include "catalog/pg_language.h"
#include "core/base/backoff.h"
#include "node/backend/scope.h"
#include "node/backend/wait_event.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/shmem/migration_waiters.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/turn_state.h"
#include "node/sql/try_catch.h"
#include "nodes/nodeFuncs.h"
#include "parser/analyze.h"
#include "parser/parser.h"
#include "postmaster/bgworker.h"
#include "replication/schema_calls.h"
#include "replication/session/read_wait.h"
#include "schema/turns/claim_names.h"
#include "schema/turns/held_statements.h"
#include "schema/turns/statement_locks.h"
#include "schema/turns/turn.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/lmgr.h"
#include "storage/proc.h"
#include "storage/table/user_tables.h"
#include "tcop/pquery.h"
#include "utils/builtins.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/plancache.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

#define LOOK_AGAIN_MS	20

/* The hold that keeps a statement from a relation. */
typedef struct BlockingHold
{
	CvgWaiter	waiter;			/* what to publish while we wait, for deadlocks.c */
	CvgHoldStage stage;
	CvgRelationLock lock;		/* our lock that it is against: on that relation or a partition */
	char		node[CVG_NAME_LEN]; /* the migrating node, for messages */
} BlockingHold;

/* The held relations that this transaction may go on using; in TopTransactionContext. */
static List *admitted = NIL;

/* The table for which cvg_holds_check() was called last. */
static Oid	checked_last = InvalidOid;

/* ----------------------------------------------------------------
 *		Who may go on
 * ----------------------------------------------------------------
 */

/*
 * Our own workers are exempt from holds, since they do the work that a migration waits for.  So is
 * converge.check(), which suspends CVG_HOLDS in order to report them.
 */
bool
cvg_obeys_holds(bool writes)
{
	return unlikely(cvg_any_holds(writes)) && !cvg_is_applying() && !cvg_is_suspended(CVG_HOLDS) &&
		!IsInParallelMode() && IsTransactionState() &&
		(MyBgworkerEntry == NULL || strcmp(MyBgworkerEntry->bgw_library_name, "pg_converge") != 0);
}

/*
 * Is the relation a replicated table of a user?  Our own tables are never held: commits and the
 * workers that apply peers' changes write to them, and no migration changes them.
 */
static bool
is_replicated(Oid relid)
{
	return cvg_registration_find(relid, NULL) &&
		get_rel_namespace(relid) != get_namespace_oid(CVG_SCHEMA, true);
}

/*
 * Does another migrator's hold on relid keep us from a lock on "locked", which is that relation or
 * one of its partitions?  If so, *blocking describes the hold.
 */
static bool
is_held(Oid relid, Oid locked, LOCKMODE mode, BlockingHold *blocking)
{
	CvgHold		hold;
	CvgMemberSlot member;

	if (!cvg_any_holds(false) || relid < FirstNormalObjectId || list_member_oid(admitted, relid))
		return false;
	blocking->stage = cvg_hold_on(relid, is_replicated(relid), mode, cvg_turn_migrator(), &hold);

	/* migrators of nodes that were disconnected may hold one table; neither may stop the other */
	if (blocking->stage == CVG_NOT_HELD || cvg_turn_holds(locked))
		return false;
	blocking->lock = (CvgRelationLock) {locked, mode};
	blocking->waiter = (CvgWaiter) {hold.migrator, hold.claim.ticket, relid};
	if (hold.member != CVG_THIS_NODE)
		cvg_member_get_at(cvg_db_find(MyDatabaseId), hold.member, &member);
	strlcpy(blocking->node, hold.member != CVG_THIS_NODE ? member.node_name :
			cvg_db_find(MyDatabaseId)->node_name, CVG_NAME_LEN);
	return true;
}

List *
cvg_held_partitions_of(Oid relid)
{
	List	   *held = NIL;

	foreach_oid(child, get_rel_relkind(relid) == RELKIND_PARTITIONED_TABLE ? cvg_held_children() :
				NIL)
	{
		if (child != relid && list_member_oid(cvg_with_ancestors(child), relid))
			held = lappend_oid(held, child);
	}
	return held;
}

/*
 * Does a hold, of a migrator or of a key barrier, keep us from taking this lock?  If so, *blocking
 * describes the hold.
 */
static bool
is_blocked(const CvgRelationLock *lock, BlockingHold *blocking)
{
	List	   *lineage = cvg_with_ancestors(lock->relid);
	Oid			relid = llast_oid(lineage);
	const char *node = NULL;
	bool		any;

	foreach_oid(table, lineage)
	{
		if (is_held(table, lock->relid, lock->mode, blocking))
			return true;
	}
	foreach_oid(partition, lock->has_partitions ? cvg_held_partitions_of(lock->relid) : NIL)
	{
		if (is_held(partition, partition, lock->mode, blocking))
			return true;
	}
	if (lock->mode == RowExclusiveLock && relid >= FirstNormalObjectId && cvg_any_holds(true))
		node = cvg_key_holder(relid, &any);
	if (node == NULL)
		return false;
	*blocking = (BlockingHold) {{.relid = relid,.admits_readers = true}, CVG_HOLD_QUIET};
	strlcpy(blocking->node, node, CVG_NAME_LEN);
	return true;
}

/* Exempt this transaction from the holds on a relation, until it ends. */
static void
admit(Oid relid)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	admitted = lappend_oid(admitted, relid);
	cvg_arm(CVG_ON_DDL);
	MemoryContextSwitchTo(old);
}

/*
 * Return the stage of the hold on "held" with which a lock of this transaction on relid conflicts,
 * or CVG_NOT_HELD.  "held" is the relation itself, or a table whose partition it is.  Of several
 * holds, one that is not QUIET counts.
 */
static CvgHoldStage
stage_against_us(Oid relid, Oid held)
{
	CvgHoldStage found = CVG_NOT_HELD;
	LOCKTAG		tag;

	SET_LOCKTAG_RELATION(tag, MyDatabaseId, relid);
	for (LOCKMODE mode = AccessShareLock; mode <= AccessExclusiveLock; mode++)
	{
		CvgHoldStage stage = !cvg_lock_is_mine(&tag, mode) ? CVG_NOT_HELD :
			cvg_hold_on(held, is_replicated(held), mode, cvg_turn_migrator(), NULL);

		if (stage != CVG_NOT_HELD && (found == CVG_NOT_HELD || stage < found))
			found = stage;
	}
	return found;
}

/* Does this transaction have a lock on relid that the hold on "held" is waiting for? */
static bool
is_awaited(Oid relid, Oid held)
{
	CvgHoldStage stage = stage_against_us(relid, held);

	return stage == CVG_HOLD_CLOSING || stage == CVG_HOLD_CLOSED;
}

/*
 * Admit this transaction to a held relation if it may go on, and return whether it may.  It may if
 * the hold is waiting for it anyway.  While the hold is CLOSING, it also may if it has written
 * elsewhere, since the transactions that the hold waits for may need its rows.
 */
static bool
try_to_admit(BlockingHold *blocking)
{
	Oid			held = blocking->waiter.relid;
	CvgRelationLock lock = blocking->lock;
	bool		gets_in = is_awaited(lock.relid, held) || is_awaited(held, held);

	if (!gets_in && blocking->stage == CVG_HOLD_CLOSING && lock.mode <= RowExclusiveLock &&
		TransactionIdIsValid(GetTopTransactionIdIfAny()) &&
		ConditionalLockRelationOid(lock.relid, lock.mode))
	{
		/* look again with the lock: if the stage has advanced, the hold may have missed us */
		gets_in = !is_held(held, lock.relid, lock.mode, blocking) ||
			blocking->stage == CVG_HOLD_CLOSING;
		if (!gets_in)
			UnlockRelationOid(lock.relid, lock.mode);
	}
	if (gets_in)
		admit(held);
	return gets_in;
}

/*
 * Have we locked a relation after the hold on it had become QUIET?  Its migration cannot be applied
 * while we keep that lock.
 */
static bool
is_in_the_way(const BlockingHold *blocking)
{
	return blocking->waiter.migrator != 0 &&
		stage_against_us(blocking->lock.relid, blocking->waiter.relid) == CVG_HOLD_QUIET;
}

/*
 * Does a hold keep us from one of these locks (CvgRelationLock *)?  If so, *blocking describes it.
 * Pass may_get_in only if the statement has none of the locks yet; we then try to be admitted.
 */
static bool
find_blocking_hold(List *locks, bool may_get_in, BlockingHold *blocking)
{
	foreach_ptr(CvgRelationLock, lock, locks)
	{
		/* after we are admitted to one hold, there may be another on a partition */
		while (is_blocked(lock, blocking))
		{
			if (!may_get_in || blocking->waiter.migrator == 0 || !try_to_admit(blocking))
				return true;
		}
	}
	return false;
}

/*
 * Check a write to a table or partition against a hold on it.  The writer has its lock, so a hold
 * that is not quiet yet waits for it.
 */
static void
check_write(Oid relid)
{
	BlockingHold blocking;

	if (!is_held(relid, relid, RowExclusiveLock, &blocking))
		return;
	if (blocking.stage == CVG_HOLD_CLOSING)
		admit(relid);
	else if (blocking.stage == CVG_HOLD_QUIET)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("cannot modify table \"%s\" while node \"%s\" is migrating it",
						get_rel_name(relid), blocking.node),
				 errhint("Retry the transaction.")));
}

/* Has this transaction locked a partition, or one below it, for writing? */
static bool
writes_to(Oid partition)
{
	foreach_oid(relid, cvg_table_tree(partition, NoLock))
	{
		LOCKTAG		tag;

		SET_LOCKTAG_RELATION(tag, MyDatabaseId, relid);
		if (cvg_lock_is_mine(&tag, RowExclusiveLock))
			return true;
	}
	return false;
}

Oid
cvg_table_checked_last(void)
{
	return checked_last;
}

bool
cvg_holds_check(Oid rootid)
{
	checked_last = rootid;
	check_write(rootid);
	foreach_oid(partition, cvg_held_partitions_of(rootid))
	{
		if (writes_to(partition))
			check_write(partition);
	}
	return cvg_key_holds_check(rootid) ||
		cvg_hold_of(rootid, true, RowExclusiveLock, 0, NULL) != CVG_NOT_HELD;
}

/*
 * Forget to which held relations this transaction was admitted.  Plans that were made meanwhile
 * must not take the session's next transaction past the wait.
 */
void
cvg_held_statements_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(admitted != NIL);
	if (admitted == NIL)
		return;
	admitted = NIL;
	ResetPlanCache();
}

/* ----------------------------------------------------------------
 *		Waiting
 * ----------------------------------------------------------------
 */

/*
 * Publish that this session waits for a hold, since "began".  ERROR for NOWAIT, at lock_timeout, or
 * if the session has been chosen as the victim of a deadlock.
 */
static void
check_wait(CvgDb *db, const BlockingHold *blocking, TimestampTz began, bool nowait)
{
	const char *name = get_rel_name(blocking->waiter.relid);

	if (nowait || (LockTimeout > 0 && cvg_has_passed(began, GetCurrentTimestamp(), LockTimeout)))
		ereport(ERROR,
				(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
				 nowait ? errmsg("could not obtain lock on relation \"%s\"", name) :
				 errmsg("canceling statement due to lock timeout"),
				 errdetail("A migration of node \"%s\" holds table \"%s\".", blocking->node, name),
				 errhint("See converge.migration_locks.")));

	/* the verdict comes from the background worker that looks for deadlocks (deadlocks.c) */
	if (cvg_waiter_publish(db, blocking->waiter) == CVG_WAITER_FAILS)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_DEADLOCK_DETECTED),
				 errmsg("deadlock detected"),
				 errdetail("A migration of node \"%s\" holds table \"%s\", and waits for a lock of "
						   "this transaction.", blocking->node, name)));
}

/*
 * Where we can, we release our snapshot while we wait: an index that is built CONCURRENTLY would
 * wait for the snapshot, and the migration may be waiting for that index.
 */
bool
cvg_await_holds(List *locks, int options)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	TimestampTz began = GetCurrentTimestamp();
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge held statement",
											   ALLOCSET_SMALL_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);
	BlockingHold blocking;
	bool		is_stopped;

	Assert(IsTransactionState());
	while ((is_stopped = find_blocking_hold(locks, true, &blocking)) && !is_in_the_way(&blocking))
	{
		bool		drops_snapshot = (options & CVG_HELD_RUNS) == 0 && ActivePortal == NULL &&
			MyBgworkerEntry == NULL && !IsSubTransaction() && ActiveSnapshotSet() &&
			!IsolationUsesXactSnapshot();

		check_wait(db, &blocking, began, (options & CVG_HELD_NOWAIT) != 0);
		if (drops_snapshot)
			PopActiveSnapshot();
		InvalidateCatalogSnapshot();
		(void) cvg_wait_latch(LOOK_AGAIN_MS, CVG_WAIT_MIGRATION);
		if (drops_snapshot)
			PushActiveSnapshot(GetTransactionSnapshot());
		AcceptInvalidationMessages();
		MemoryContextReset(mcxt);
	}
	cvg_waiter_end();
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
	return !is_stopped;
}

/* ----------------------------------------------------------------
 *		Queries
 * ----------------------------------------------------------------
 */

/* What we need to repeat the parse analysis of a query. */
typedef struct Analysis
{
	const ParseState *first;	/* the state of the original analysis */
	const Query *query;			/* and its result */
	RawParseMode mode;			/* how to parse the source text */
	List	   *entries;		/* RangeTblEntry *, of the relations that it names */
	int64	   *nlocks;			/* for each, how often the analysis takes its lock */
	bool		fits;			/* a trial in that mode has produced the same query */
} Analysis;

/* Analyze the statement that the query was made from.  Returns NULL if there is none. */
static Query *
analyze_again(const Analysis *analysis)
{
	const ParseState *first = analysis->first;
	ParseState *pstate = make_parsestate(NULL);
	RawStmt    *raw = makeNode(RawStmt);
	Query	   *query;

	/* the source text may have several statements; take the last that begins early enough */
	foreach_node(RawStmt, other, raw_parser(first->p_sourcetext, analysis->mode))
	{
		if (raw->stmt == NULL || other->stmt_location <= analysis->query->stmt_location)
			raw->stmt = other->stmt;
	}
	if (raw->stmt != NULL && analysis->query->utilityStmt == NULL)
		raw->stmt = IsA(raw->stmt, PrepareStmt) ? ((PrepareStmt *) raw->stmt)->query :
			IsA(raw->stmt, CopyStmt) ? ((CopyStmt *) raw->stmt)->query :
			IsA(raw->stmt, ViewStmt) ? ((ViewStmt *) raw->stmt)->query : raw->stmt;
	if (raw->stmt == NULL)
		return NULL;
	raw->stmt_location = analysis->query->stmt_location;
	raw->stmt_len = analysis->query->stmt_len;
	pstate->p_sourcetext = first->p_sourcetext;
	pstate->p_queryEnv = first->p_queryEnv;
	pstate->p_pre_columnref_hook = first->p_pre_columnref_hook;
	pstate->p_post_columnref_hook = first->p_post_columnref_hook;
	pstate->p_paramref_hook = first->p_paramref_hook;
	pstate->p_coerce_param_hook = first->p_coerce_param_hook;
	pstate->p_ref_hook_state = first->p_ref_hook_state;
	query = transformTopLevelStmt(pstate, raw);
	query->queryId = analysis->query->queryId;
	free_parsestate(pstate);
	return query;
}

/* Return how many times this transaction holds the lock of a range table entry. */
static int64
count_locks(const RangeTblEntry *entry)
{
	LOCKTAG		tag;
	LOCALLOCK  *local;

	SET_LOCKTAG_RELATION(tag, MyDatabaseId, entry->relid);
	if (!cvg_lock_is_mine(&tag, entry->rellockmode))
		return 0;

	/* taking the lock once more is the way to reach its LOCALLOCK */
	(void) cvg_lock_again(&tag, entry->rellockmode, &local);
	(void) LockRelease(&tag, entry->rellockmode, false);
	return local->nLocks;
}

/*
 * Analyze the query on trial, and count the locks that this takes.  The query itself does not
 * tell: the parser copies some subqueries, and discards others.  A CvgAttemptFn.
 */
static void
try_analysis(void *arg)
{
	Analysis   *analysis = arg;
	Query	   *query;
	int			i = 0;

	foreach_ptr(RangeTblEntry, entry, analysis->entries)
		analysis->nlocks[i++] = -count_locks(entry);
	query = analyze_again(analysis);
	i = 0;
	foreach_ptr(RangeTblEntry, entry, analysis->entries)
		analysis->nlocks[i++] += count_locks(entry);

	/* in PL/pgSQL, "x = y" can be an assignment or a comparison */
	analysis->fits = query != NULL && query->commandType == analysis->query->commandType &&
		(analysis->mode == RAW_PARSE_DEFAULT || equal(query, analysis->query));
}

/*
 * Find the parse mode that reproduces the query, and count the locks that its analysis has taken.
 * Returns false if no mode does.
 */
static bool
find_analysis(Analysis *analysis)
{
	static const RawParseMode modes[] = {
		RAW_PARSE_DEFAULT, RAW_PARSE_PLPGSQL_EXPR, RAW_PARSE_PLPGSQL_ASSIGN1,
		RAW_PARSE_PLPGSQL_ASSIGN2, RAW_PARSE_PLPGSQL_ASSIGN3
	};

	foreach_ptr(RangeTblEntry, entry, cvg_query_relations((Node *) analysis->query))
	{
		bool		is_listed = false;

		foreach_ptr(RangeTblEntry, other, analysis->entries)
			is_listed |= other->relid == entry->relid && other->rellockmode == entry->rellockmode;
		if (!is_listed)
			analysis->entries = lappend(analysis->entries, entry);
	}
	analysis->nlocks = palloc_array(int64, list_length(analysis->entries));
	for (int i = 0; i < lengthof(modes) && !analysis->fits; i++)
	{
		analysis->mode = modes[i];
		cvg_rethrow_if_canceled(cvg_attempt_undone(try_analysis, analysis));
	}
	return analysis->fits;
}

/* Release the locks that the query's analysis has taken.  Returns false if we cannot repeat it. */
static bool
release_analysis(Analysis *analysis)
{
	int			i = 0;

	if (!find_analysis(analysis))
		return false;
	foreach_ptr(RangeTblEntry, entry, analysis->entries)
	{
		for (int64 n = analysis->nlocks[i++]; n > 0; n--)
			UnlockRelationOid(entry->relid, entry->rellockmode);
	}
	return true;
}

/*
 * Let CREATE TABLE AS wait for the materialized views that it reads, if another node's REFRESH of
 * them is queued here.  Other commands wait later (schema/run/background.c), but by then this one
 * has locked the view.  A transaction that has written may have locks that the worker needs, and
 * does not wait.
 */
static void
await_refreshes(ParseState *pstate, Query *query)
{
	Analysis	analysis = {pstate, query};
	List	   *relids = NIL;

	if (MyBgworkerEntry != NULL || TransactionIdIsValid(GetTopTransactionIdIfAny()))
		return;
	foreach_ptr(RangeTblEntry, entry, cvg_query_relations((Node *) query))
	{
		if (entry->relkind == RELKIND_MATVIEW)
			relids = lappend_oid(relids, entry->relid);
	}
	if (relids == NIL || !OidIsValid(cvg_refreshes_await(relids, 0)) ||
		!release_analysis(&analysis))
		return;
	(void) cvg_refreshes_await(relids, LockTimeout > 0 ? LockTimeout : PG_INT32_MAX);
	*query = *analyze_again(&analysis);
}

/* Wait until a restored node has caught up, without the locks that its backlog may need. */
static void
await_catch_up(ParseState *pstate, Query *query)
{
	Analysis	analysis = {pstate, query};
	uint64		version = cvg_progress_version(cvg_db());

	if (InNoForceRLSOperation() || !release_analysis(&analysis))
		return;
	(void) cvg_await_catch_up(cvg_db());
	cvg_refuse_outdated_reads(query->rtable, version);
	*query = *analyze_again(&analysis);
}

/*
 * Is this the query of a foreign key's trigger, and has the trigger got past a hold?  The trigger
 * locks the other table before it prepares its one query, in the same mode, and keeps it open
 * without reading it.  Call when the locks of the analysis have been released.
 */
static bool
is_foreign_key_check(const Analysis *analysis, const BlockingHold *blocking)
{
	return InNoForceRLSOperation() && list_length(analysis->entries) == 1 &&
		count_locks(linitial(analysis->entries)) == 1 && is_in_the_way(blocking);
}

/*
 * Hook after parse analysis: if the query needs a held relation, release its locks, wait, and
 * replace *query with a new analysis.  A query that we cannot analyze again does not wait.
 */
void
cvg_held_statements_analyzed(ParseState *pstate, Query *query)
{
	List	   *locks;
	BlockingHold blocking;
	bool		has_waited = true;

	if (pstate->p_sourcetext == NULL)
		return;
	if (query->utilityStmt != NULL && IsA(query->utilityStmt, CreateTableAsStmt))
		await_refreshes(pstate, query);
	if (cvg_query_awaits_catch_up(query))
		await_catch_up(pstate, query);
	if (!cvg_obeys_holds(query->resultRelation > 0 || query->hasModifyingCTE))
		return;
	while (has_waited &&
		   find_blocking_hold(locks = cvg_query_locks((Node *) query), false, &blocking))
	{
		Analysis	analysis = {pstate, query};
		const RangeTblEntry *checked;

		if (!release_analysis(&analysis))
			return;
		checked = is_foreign_key_check(&analysis, &blocking) ? linitial(analysis.entries) : NULL;
		if (checked != NULL)
			UnlockRelationOid(checked->relid, checked->rellockmode);
		has_waited = cvg_await_holds(locks, 0);
		if (checked != NULL)
			LockRelationOid(checked->relid, checked->rellockmode);
		*query = *analyze_again(&analysis);
	}
}

/* Does a raw query name a relation?  A tree walker. */
static bool
names_relation(Node *node, void *arg)
{
	return node != NULL &&
		(IsA(node, RangeVar) || raw_expression_tree_walker(node, names_relation, arg));
}

/*
 * While there are holds, keep the planner from trying to inline an SQL function that uses a table.
 * It would analyze the body without our hook, give up, and keep the locks.  Functions that return
 * sets do pass the hook.
 */
bool
cvg_held_statements_watches_function(Oid function)
{
	HeapTuple	tuple;
	Form_pg_proc form;
	List	   *body = NIL;
	Node	   *stmt;
	bool		isnull;

	if (function < FirstNormalObjectId || !cvg_obeys_holds(false) ||
		!HeapTupleIsValid(tuple = SearchSysCacheCopy1(PROCOID, ObjectIdGetDatum(function))))
		return false;
	form = (Form_pg_proc) GETSTRUCT(tuple);
	if (form->prolang == SQLlanguageId && !form->proretset)
		body = raw_parser(TextDatumGetCString(SysCacheGetAttr(PROCOID, tuple, Anum_pg_proc_prosrc,
															  &isnull)), RAW_PARSE_DEFAULT);
	stmt = list_length(body) == 1 ? linitial_node(RawStmt, body)->stmt : NULL;
	return stmt != NULL && (!IsA(stmt, SelectStmt) || names_relation(stmt, NULL));
}

/*
 * Object access hook: before a function with an SQL-standard body runs, wait for the holds on its
 * relations.  Such a body is stored already analyzed, so it does not pass the hook after analysis.
 */
void
cvg_held_statements_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid,
								  void *arg)
{
	HeapTuple	tuple;
	Datum		body;
	bool		isnull;
	Node	   *queries;

	if (access != OAT_FUNCTION_EXECUTE || objid < FirstNormalObjectId || !cvg_obeys_holds(true) ||
		!HeapTupleIsValid(tuple = SearchSysCache1(PROCOID, ObjectIdGetDatum(objid))))
		return;
	body = SysCacheGetAttr(PROCOID, tuple, Anum_pg_proc_prosqlbody, &isnull);
	queries = isnull ? NULL : stringToNode(TextDatumGetCString(body));
	ReleaseSysCache(tuple);
	if (queries != NULL && ActivePortal != NULL)
		(void) cvg_await_holds(cvg_query_locks(queries), 0);
}

/*
 * Utility hook step: wait for the holds on the relations that a statement will lock; then run it.
 */
void
cvg_held_statements_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;

	if (u->context != PROCESS_UTILITY_SUBCOMMAND && !IsA(stmt, TransactionStmt) &&
		cvg_obeys_holds(IsA(stmt, CopyStmt) || IsA(stmt, TruncateStmt)))
	{
		List	   *locks = cvg_command_locks(stmt);

		/* to a key barrier, TRUNCATE is a write like any other */
		foreach_ptr(CvgRelationLock, lock, IsA(stmt, TruncateStmt) ? cvg_command_locks(stmt) : NIL)
		{
			lock->mode = RowExclusiveLock;
			locks = lappend(locks, lock);
		}
		(void) cvg_await_holds(locks, IsA(stmt, LockStmt) && ((LockStmt *) stmt)->nowait ?
							   CVG_HELD_NOWAIT : 0);
	}
	cvg_utility_go_on(u);
}
