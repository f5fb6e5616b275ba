/*-------------------------------------------------------------------------
 *
 * statement.c
 *	  Making statements wait for the session's consistency settings.
 *
 * Other nodes' changes arrive asynchronously, and three settings make a statement wait for them.
 * converge.read_consistency (the *level*) says how many nodes' changes it must see; "one" is this
 * node alone.  converge.session_guarantees, such as read-your-writes, go by a *token*, which says
 * what the session has written or seen on any node (token.c).  converge.max_staleness limits the
 * lag.  This file decides which statements wait, and replaces their snapshots afterwards;
 * read_wait.c does the waiting.  It is called from our executor and utility hooks (steps.c).
 *
 * We wait when the executor starts, because only that place sees prepared statements, cursors,
 * EXPLAIN ANALYZE, COPY of a query and the statements of functions.  The statement has its snapshot
 * already, and gets a new one after the wait.  COPY of a table, TRUNCATE and BEGIN do not reach the
 * executor, and wait in the utility hook.
 *
 * A statement waits if it uses a replicated table or a materialized view, or calls a user's
 * function, which may read one.  The statements that it runs in turn, in functions and triggers, do
 * not wait again, because they would hold the outer statement's locks meanwhile.  Checks of foreign
 * keys never wait.
 *
 * A token may also cover a new table or column, and no hook runs before the server looks names up.
 * So the statement that sets a token waits for the token's DDL, but never fails for it.
 *
 * Some snapshots cannot be renewed.  At REPEATABLE READ and SERIALIZABLE, BEGIN or a SET after it
 * waits before the snapshot is taken; later it is an error if the snapshot shows too little.  And a
 * STABLE function uses the snapshot of its caller.  A renewed snapshot is marked, and so are its
 * copies, so a statement with a marked snapshot knows that the wait is over.
 *
 * In a session that asks for nothing, a statement only tests the three settings.  But a write
 * always waits while a restored node is catching up (group/members/catch_up.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/relation.h"
#include "access/table.h"
#include "access/xact.h"
#include "access/xlog.h"
#include "catalog/pg_depend.h"
#include "catalog/pg_extension.h"
#include "commands/extension.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/branch_users.h"
#include "node/guc.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_past.h"
#include "node/sql/internal_schema.h"
#include "replication/session/read_wait.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/table/relcache.h"
#include "tcop/pquery.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/portal.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"
#include "utils/timestamp.h"

/*
 * The flag of a renewed snapshot.  It is stored in speculativeToken, which the server uses only in
 * dirty snapshots.
 */
#define FRESH			0x43564731

/* In deeper subtransactions, snapshots are assumed to belong to a caller. */
#define MAX_LEVELS		64

/*
 * While a statement that has waited is running, the nesting level of its transaction; otherwise 0.
 */
static int	waited_stmt_level = 0;

/* The settings that a transaction with a single snapshot has waited for. */
typedef struct TransactionWait
{
	bool		waited;			/* false: the other fields mean nothing */
	int			level;
	int			guarantees;
	int			max_staleness_ms;
	uint64		tokens_set;		/* cvg_tokens_set at that time */
} TransactionWait;

static TransactionWait begun;

/* The snapshot that was active when a subtransaction began, by nesting level. */
static Snapshot outer_snapshots[MAX_LEVELS];

/* ----------------------------------------------------------------
 *		Which statements
 * ----------------------------------------------------------------
 */

/* Does any setting of this session ask for a wait? */
static inline bool
may_wait(void)
{
	return cvg_read_level > CVG_LEVEL_ONE || cvg_guarantees != 0 || cvg_max_staleness_ms >= 0;
}

/*
 * Return the syscache hash values of this extension's functions, by which plans name the functions
 * that they call.  The list is in TopMemoryContext.
 */
static List *
read_own_functions(void)
{
	Relation	rel = table_open(DependRelationId, AccessShareLock);
	ScanKeyData key[2];
	SysScanDesc scan;
	HeapTuple	tuple;
	List	   *hashes = NIL;

	Assert(IsTransactionState());
	ScanKeyInit(&key[0], Anum_pg_depend_refclassid, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(ExtensionRelationId));
	ScanKeyInit(&key[1], Anum_pg_depend_refobjid, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(get_extension_oid("pg_converge", true)));
	scan = systable_beginscan(rel, DependReferenceIndexId, true, NULL, 2, key);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		Form_pg_depend form = (Form_pg_depend) GETSTRUCT(tuple);
		MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);

		if (form->classid == ProcedureRelationId && form->deptype == DEPENDENCY_EXTENSION)
			hashes = lappend_oid(hashes,
								 GetSysCacheHashValue1(PROCOID, ObjectIdGetDatum(form->objid)));
		MemoryContextSwitchTo(old);
	}
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
	return hashes;
}

/* Is this the syscache hash value of one of this extension's functions? */
static bool
is_own_function(CvgDb *db, uint32 hash)
{
	static List *own = NIL;
	static Oid	as_of = InvalidOid; /* changes with each CREATE EXTENSION */

	if (as_of != db->node_table)
	{
		List	   *now = read_own_functions();

		list_free(own);
		own = now;
		as_of = db->node_table;
	}
	return list_member_oid(own, hash);
}

/*
 * Is this relation a replicated table, or a materialized view, which other nodes may refresh?  It
 * is locked briefly, which a statement that reads it has done already.
 */
static bool
is_replicated(Oid relid)
{
	Relation	rel = relid >= FirstNormalObjectId ? try_relation_open(relid, AccessShareLock) :
													 NULL;
	bool		replicated;

	if (rel == NULL)
		return false;
	replicated = rel->rd_rel->relkind == RELKIND_MATVIEW ||
		(rel->rd_rel->relhastriggers &&
		 (rel->rd_rel->relkind == RELKIND_RELATION ||
		  rel->rd_rel->relkind == RELKIND_PARTITIONED_TABLE) &&
		 cvg_rel(rel) != NULL);
	relation_close(rel, AccessShareLock);
	return replicated;
}

/* Does a plan use any replicated table? */
static bool
reads_table(const PlannedStmt *stmt)
{
	foreach_oid(relid, stmt->relationOids)
	{
		if (is_replicated(relid))
			return true;
	}
	return false;
}

bool
cvg_calls_users_function(CvgDb *db, const PlannedStmt *stmt)
{
	foreach_node(PlanInvalItem, item, stmt->invalItems)
	{
		if (item->cacheId == PROCOID && !is_own_function(db, item->hashValue))
			return true;
	}
	return false;
}

/* ----------------------------------------------------------------
 *		Snapshots
 * ----------------------------------------------------------------
 */

/*
 * May a caller also be using the snapshot of the statement that is about to begin?  Then we must
 * not replace it.
 */
static bool
snapshot_is_shared(const QueryDesc *query)
{
	Snapshot	s = query->snapshot;
	int			level = GetCurrentTransactionNestLevel();

	/*
	 * Two registrations may be the statement's own and that of the portal in which EXECUTE runs it.
	 * A calling statement that is being executed would have added two more.
	 */
	return s != GetActiveSnapshot() || s->regd_count > 2 || level >= MAX_LEVELS ||
		(level > 1 && outer_snapshots[level] == s) ||
		(ActivePortal != NULL && ActivePortal->portalSnapshot == s);
}

/*
 * Replace the active snapshot with a new one, and mark that.  If the old one belongs to the active
 * portal, as for a utility command, the portal gets the new one.
 */
static void
renew_active_snapshot(void)
{
	Portal		portal = ActivePortal;
	bool		is_portals = portal != NULL && portal->portalSnapshot == GetActiveSnapshot();

	Assert(ActiveSnapshotSet() && !IsolationUsesXactSnapshot());
	PopActiveSnapshot();
	if (is_portals)
	{
		PushActiveSnapshotWithLevel(GetTransactionSnapshot(), portal->createLevel);
		portal->portalSnapshot = GetActiveSnapshot();
	}
	else
		PushActiveSnapshot(GetTransactionSnapshot());
	GetActiveSnapshot()->speculativeToken = FRESH;
}

/* Give a statement a new snapshot, in place of the active one. */
static void
renew_query_snapshot(QueryDesc *query)
{
	UnregisterSnapshot(query->snapshot);
	renew_active_snapshot();
	query->snapshot = RegisterSnapshot(GetActiveSnapshot());
}

/*
 * Does the transaction use a single snapshot, and has it waited already for this level and the
 * session's other settings?
 */
bool
cvg_transaction_has_waited(CvgLevel level)
{
	return begun.waited && IsolationUsesXactSnapshot() &&
		(level <= CVG_LEVEL_ONE || level == begun.level || begun.level == CVG_LEVEL_ALL) &&
		(cvg_guarantees & ~begun.guarantees) == 0 && begun.tokens_set == cvg_tokens_set &&
		(cvg_max_staleness_ms < 0 ||
		 (begun.max_staleness_ms >= 0 && begun.max_staleness_ms <= cvg_max_staleness_ms));
}

/*
 * Is a wait unnecessary, because this snapshot is marked or the whole transaction has waited?  The
 * snapshot may be InvalidSnapshot.
 */
static bool
has_waited(Snapshot snapshot)
{
	return (snapshot != InvalidSnapshot && snapshot->speculativeToken == FRESH) ||
		cvg_transaction_has_waited(cvg_read_level);
}

/* ----------------------------------------------------------------
 *		The wait
 * ----------------------------------------------------------------
 */

/*
 * Return the shared state of this node, or NULL if the statement is not to wait.  It does not wait
 * if an enclosing statement has waited, in parallel mode, in the check of a foreign key, or if the
 * database is no node, such as one that was loaded from a dump.
 *
 * "concerned" says that the statement uses a replicated table.  Then it is an ERROR if the node is
 * not running, or is a standby, which knows nothing of other nodes.  Without "concerned", we return
 * NULL for a node that is not ready.
 */
static CvgDb *
node_to_wait_on(bool concerned)
{
	CvgDb	   *db;

	if (waited_stmt_level > 0 || IsInParallelMode() || InNoForceRLSOperation() ||
		cvg_shared == NULL || !cvg_has_own_name())
		return NULL;
	db = cvg_db_find(MyDatabaseId);
	if (!concerned)
		return db != NULL && db->ready ? db : NULL;
	if (RecoveryInProgress())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot check consistency with other nodes during recovery"),
				 errhint("Set converge.read_consistency to \"one\" and reset "
						 "converge.session_guarantees and converge.max_staleness, "
						 "or connect to the primary.")));
	return cvg_db();
}

/*
 * Wait until this node has all that "wants" describes, and count the wait in the statistics of the
 * level "asked".  "fixed" is a snapshot that cannot be renewed, or InvalidSnapshot.
 */
void
cvg_level_await(CvgDb *db, CvgLevel asked, const CvgWants *wants, Snapshot fixed)
{
	TimestampTz start = GetCurrentTimestamp();
	volatile bool reached = false;

	if (asked > CVG_LEVEL_ONE)
		cvg_check_office(CVG_TASK_LEVELS);
	PG_TRY();
	{
		cvg_wants_await(db, wants, fixed);
		reached = true;
	}
	PG_FINALLY();
	{
		if (wants->level > CVG_LEVEL_ONE)
			cvg_level_count(db, asked, false, reached, GetCurrentTimestamp() - start);
	}
	PG_END_TRY();
}

/*
 * Wait for all that the session's settings demand of a statement that reads, writes, or both.
 * "fixed" is its snapshot if that cannot be renewed, or else InvalidSnapshot.
 */
static void
await_settings(CvgDb *db, bool reads, bool writes, Snapshot fixed)
{
	/* wants.clock has the transactions that the session's guarantees demand */
	CvgWants	wants = {CVG_LEVEL_ONE, cvg_session_needs(reads, writes), -1};

	if (reads)
	{
		/* this turns the level "adaptive" into "quorum" or "one" */
		wants.level = cvg_level_now(db, cvg_read_level, false);
		wants.max_staleness_ms = cvg_max_staleness_ms;
	}
	if (wants.level > CVG_LEVEL_ONE || wants.clock.len > 0 || wants.max_staleness_ms >= 0)
		cvg_level_await(db, cvg_read_level, &wants, fixed);
	if (reads)
		begun = (TransactionWait) {IsolationUsesXactSnapshot(), cvg_read_level, cvg_guarantees,
						cvg_max_staleness_ms, cvg_tokens_set};

	/* have the token reported to the client */
	cvg_token_use();
}

/*
 * If a token has been set, wait until this node has the DDL that it covers.  All these waits for
 * one token together last at most converge.consistency_timeout, which may be set after the token.
 */
static void
await_new_token(void)
{
	static uint64 token = 0;	/* cvg_tokens_set at the last call */
	static int64 waited_ms = PG_INT64_MAX;
	TimestampTz start;
	int64		left_ms;
	bool		arrived;
	CvgDb	   *db;

	if (token != cvg_tokens_set)
		waited_ms = 0;
	token = cvg_tokens_set;
	if (waited_ms >= cvg_consistency_timeout_ms || cvg_guarantees == 0)
		return;
	if (cvg_vclock_count(cvg_session_ddl()) == 0)
		waited_ms = PG_INT64_MAX;
	if (waited_ms == PG_INT64_MAX || (db = node_to_wait_on(false)) == NULL)
		return;
	start = GetCurrentTimestamp();
	arrived = cvg_token_await(db, cvg_session_ddl(), cvg_consistency_timeout_ms - waited_ms);
	waited_ms += TimestampDifferenceMilliseconds(start, GetCurrentTimestamp());
	if (!arrived)
		return;

	/* this runs a query, which must neither come back here nor fix the transaction's snapshot */
	left_ms = cvg_consistency_timeout_ms - waited_ms;
	waited_ms = PG_INT64_MAX;
	if (!IsolationUsesXactSnapshot() || FirstSnapshotSet)
		(void) cvg_refreshes_await(NIL, left_ms);
}

/*
 * Wait before the executor starts a statement, if it has to, and give it a new snapshot if
 * possible.
 */
static void
before_statement(QueryDesc *query)
{
	const PlannedStmt *stmt = query->plannedstmt;
	bool		tables = reads_table(stmt);
	bool		functions;
	bool		writes;
	bool		fixed;
	CvgDb	   *db;

	if ((!tables && stmt->invalItems == NIL) || has_waited(query->snapshot) ||
		(db = node_to_wait_on(tables)) == NULL)
		return;
	functions = cvg_calls_users_function(db, stmt);
	if (!functions && !tables)
		return;

	/* a user's function may write */
	writes = functions || cvg_plan_writes(stmt);
	fixed = IsolationUsesXactSnapshot() || snapshot_is_shared(query);
	await_settings(db, true, writes, fixed ? query->snapshot : InvalidSnapshot);
	if (cvg_read_level > CVG_LEVEL_ONE || cvg_vclock_count(cvg_session_needs(true, false)) > 0)
		cvg_refreshes_require(stmt->relationOids, !fixed);
	if (!fixed)
		renew_query_snapshot(query);
}

/* Might this node be catching up after a restore?  That is not known before its identity is. */
static inline bool
may_be_behind(void)
{
	CvgDb	   *db = cvg_db_peek();

	return db != NULL ? !db->ready || cvg_db_past_unlocked(db)->is_behind :
						cvg_node_name[0] != '\0';
}

/* Is this a user's replicated table, whose writers in this process wait while we catch up? */
static bool
is_closed_when_behind(Oid relid)
{
	return cvg_shared != NULL && !cvg_is_worker() && !RecoveryInProgress() && !IsInParallelMode() &&
		OidIsValid(relid) && !cvg_is_own_schema(get_rel_namespace(relid)) && cvg_has_own_name() &&
		is_replicated(relid);
}

/* Wait until the node has caught up if this is a user's replicated table, and say if it has. */
static bool
await_catch_up(Oid relid)
{
	bool		was_ready = cvg_db_peek() != NULL && cvg_db_peek()->ready;

	return is_closed_when_behind(relid) && (cvg_await_catch_up(cvg_db()) || !was_ready);
}

bool
cvg_query_awaits_catch_up(const Query *query)
{
	foreach_node(RangeTblEntry, rte, unlikely(may_be_behind()) ? query->rtable : NIL)
	{
		if (rte->rtekind == RTE_RELATION && rte->rellockmode > AccessShareLock &&
			is_closed_when_behind(rte->relid))
			return cvg_db_past_unlocked(cvg_db())->is_behind;
	}
	return false;
}

/* Has an earlier statement of this transaction read a table that a range table writes? */
static bool
was_read_before(const RangeTblEntry *written, List *rtable)
{
	Relation	rel;
	bool		was_read;

	foreach_node(RangeTblEntry, rte, rtable)
	{
		if (rte->relid == written->relid && rte->rellockmode == AccessShareLock)
			return false;
	}
	rel = try_relation_open(written->relid, RowExclusiveLock);
	if (rel == NULL)
		return false;
	was_read = CheckRelationLockedByMe(rel, AccessShareLock, false);
	relation_close(rel, RowExclusiveLock);
	return was_read;
}

void
cvg_refuse_outdated_reads(List *rtable, uint64 progress_version)
{
	if (cvg_progress_version(cvg_db()) == progress_version)
		return;
	foreach_node(RangeTblEntry, rte, rtable)
	{
		if (rte->rtekind == RTE_RELATION && rte->rellockmode == RowExclusiveLock &&
			was_read_before(rte, rtable))
			ereport(ERROR,
					(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
					 errmsg("could not write table \"%s\", which was read before this node had "
							"caught up", get_rel_name(rte->relid)),
					 errdetail("The write could replace newer values that have arrived since."),
					 errhint("Retry the transaction.")));
	}
}

/* Before a statement that writes, wait until the node has caught up. */
static void
before_write(QueryDesc *query)
{
	CvgDb	   *db = cvg_db_peek();
	uint64		version = db != NULL ? cvg_progress_version(db) : 0;
	bool		was_behind = db != NULL && cvg_db_past_unlocked(db)->is_behind;
	bool		waited = false;

	foreach_node(RangeTblEntry, rte, query->plannedstmt->rtable)
	{
		if (rte->rtekind == RTE_RELATION && rte->rellockmode == RowExclusiveLock)
			waited |= await_catch_up(rte->relid);
	}

	if (waited && was_behind)
		cvg_refuse_outdated_reads(query->plannedstmt->rtable, version);

	/* with its old snapshot, it meets the arrived changes as those of concurrent transactions */
	if (waited && !IsolationUsesXactSnapshot() && !snapshot_is_shared(query))
	{
		renew_query_snapshot(query);
		query->snapshot->speculativeToken = 0;
	}
}

/* ----------------------------------------------------------------
 *		Hooks of the executor
 * ----------------------------------------------------------------
 */

/* Our step in ExecutorStart(): wait if the node or the session's settings need it, and go on. */
void
cvg_levels_executor_start(CvgExecution *e)
{
	CVG_ASSERT_ARMED(may_wait());
	if (unlikely(may_be_behind()) && cvg_plan_writes(e->query->plannedstmt) &&
		(e->eflags & EXEC_FLAG_EXPLAIN_ONLY) == 0)
		before_write(e->query);
	if (unlikely(may_wait()) && (e->eflags & EXEC_FLAG_EXPLAIN_ONLY) == 0)
		before_statement(e->query);
	cvg_executor_go_on(e);
}

/*
 * If this is the outermost statement that has waited, set waited_stmt_level and return true.  The
 * caller resets the variable, or after an error the abort does.
 */
static bool
enter_waited_statement(const QueryDesc *query)
{
	if (likely(!may_wait()) || waited_stmt_level > 0 ||
		!has_waited(query->snapshot))
		return false;
	waited_stmt_level = GetCurrentTransactionNestLevel();
	return true;
}

/*
 * Our step in ExecutorRun() and ExecutorFinish(), where triggers fire: keep the statements inside a
 * statement that has waited from waiting again.  Afterwards, wait for a token from set_config().
 */
void
cvg_levels_executor_run(CvgExecution *e)
{
	bool		entered = enter_waited_statement(e->query);

	CVG_ASSERT_ARMED(may_wait());
	cvg_executor_go_on(e);
	if (entered)
		waited_stmt_level = 0;
	if (unlikely(cvg_guarantees != 0))
		await_new_token();
}

/* ----------------------------------------------------------------
 *		Commands
 * ----------------------------------------------------------------
 */

/* Is this the name of a replicated table?  False for NULL. */
static bool
names_replicated(RangeVar *table)
{
	return table != NULL && is_replicated(RangeVarGetRelid(table, NoLock, true));
}

/*
 * Wait before a COPY or TRUNCATE of a replicated table.  COPY TO gets a new snapshot if possible.
 */
static void
before_command(Node *stmt)
{
	bool		concerned = IsA(stmt, CopyStmt) && names_replicated(((CopyStmt *) stmt)->relation);
	CvgDb	   *db;

	if (IsA(stmt, TruncateStmt))
	{
		foreach_node(RangeVar, table, ((TruncateStmt *) stmt)->relations)
			concerned |= names_replicated(table);
	}
	if (!concerned || (db = node_to_wait_on(true)) == NULL)
		return;
	if (IsA(stmt, TruncateStmt) || ((CopyStmt *) stmt)->is_from)
		await_settings(db, false, true, InvalidSnapshot);
	else if (has_waited(GetActiveSnapshot()))
		return;
	else if (IsolationUsesXactSnapshot())
		await_settings(db, true, false, GetActiveSnapshot());
	else
	{
		await_settings(db, true, false, InvalidSnapshot);
		renew_active_snapshot();
	}
}

/* Before COPY FROM or TRUNCATE, wait until the node has caught up. */
static void
before_writing_command(Node *stmt)
{
	List	   *tables = IsA(stmt, TruncateStmt) ? ((TruncateStmt *) stmt)->relations :
		IsA(stmt, CopyStmt) && ((CopyStmt *) stmt)->is_from ?
		list_make1(((CopyStmt *) stmt)->relation) : NIL;

	foreach_node(RangeVar, table, tables)
		(void) await_catch_up(RangeVarGetRelid(table, NoLock, true));
}

/* Is this BEGIN, or a SET, which may change the isolation level or our settings? */
static bool
may_begin(const Node *stmt)
{
	if (IsA(stmt, TransactionStmt))
		return ((const TransactionStmt *) stmt)->kind == TRANS_STMT_BEGIN ||
			((const TransactionStmt *) stmt)->kind == TRANS_STMT_START;
	return IsA(stmt, VariableSetStmt);
}

/*
 * After BEGIN or SET, wait if the transaction is going to use a single snapshot and has not taken
 * it yet.  We do not know what it will do, so we assume that it reads and writes.  Otherwise wait
 * for a new token.
 */
static void
after_begin(void)
{
	CvgDb	   *db;

	if (IsTransactionBlock() && IsolationUsesXactSnapshot() && !FirstSnapshotSet &&
		!has_waited(InvalidSnapshot) && (db = node_to_wait_on(false)) != NULL)
		await_settings(db, true, true, InvalidSnapshot);
	else
		await_new_token();
}

/* Our step in ProcessUtility(): wait before COPY and TRUNCATE, and after BEGIN and SET. */
void
cvg_statement_utility(CvgUtility *u)
{
	bool		begins = may_begin(u->statement->utilityStmt);

	if (unlikely(may_be_behind()) && IsTransactionState())
		before_writing_command(u->statement->utilityStmt);
	if (unlikely(may_wait()) && IsTransactionState())
		before_command(u->statement->utilityStmt);
	cvg_utility_go_on(u);
	if (unlikely(may_wait()) && begins && IsTransactionState())
		after_begin();
}

/* ----------------------------------------------------------------
 *		Transactions
 * ----------------------------------------------------------------
 */

/* At the end of a transaction, forget what it has waited for. */
void
cvg_levels_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(begun.waited || waited_stmt_level > 0);
	begun.waited = false;
	waited_stmt_level = 0;
}

/*
 * Remember the active snapshot when a subtransaction starts.  When one aborts, forget the statement
 * that was running in it.
 */
void
cvg_levels_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent)
{
	int			level = GetCurrentTransactionNestLevel();

	if (event == SUBXACT_EVENT_START_SUB && level < MAX_LEVELS)
		outer_snapshots[level] = ActiveSnapshotSet() ? GetActiveSnapshot() : InvalidSnapshot;
	if (event == SUBXACT_EVENT_ABORT_SUB && waited_stmt_level >= level)
		waited_stmt_level = 0;
}
