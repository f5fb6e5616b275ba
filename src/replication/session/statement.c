/*-------------------------------------------------------------------------
 *
 * statement.c
 *	  Statements that wait until they see what the session wants.
 *
 * We wait when the executor starts, because only that place sees prepared statements,
 * cursors, EXPLAIN ANALYZE, COPY of a query and what functions run.  The
 * statement has its snapshot already, and gets a new one after the wait.  COPY of a
 * table, TRUNCATE and BEGIN do not get there, and wait as commands.
 *
 * A statement waits if it uses a replicated table, or calls a user's function, which may read
 * one.  What it runs in turn, in functions and triggers, does not wait again, because it would
 * hold the statement's locks meanwhile.  Checks of foreign keys never wait.
 *
 * Some snapshots cannot be renewed.  At REPEATABLE READ and SERIALIZABLE, BEGIN or a SET after it
 * waits before there is one; later it is an error if the snapshot shows too little.  And a
 * STABLE function uses the snapshot of its caller.  A renewed snapshot is marked, and so are its
 * copies, so a statement with a marked one knows that the wait is over.
 *
 * In a session that asks for nothing, a statement only tests three settings.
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
#include "node/guc.h"
#include "replication/session/read_wait.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/table/relcache.h"
#include "tcop/pquery.h"
#include "utils/fmgroids.h"
#include "utils/portal.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"
#include "utils/timestamp.h"

/* Marks a renewed snapshot, in speculativeToken, which the server uses only in dirty snapshots. */
#define FRESH			0x43564731

/* In deeper subtransactions, snapshots are assumed to belong to a caller. */
#define MAX_LEVELS		64

static int	inside = 0;			/* while a statement that has waited is executed: its transaction's
								 * nesting level */

/* The settings for which the transaction's one snapshot is late enough. */
typedef struct Begun
{
	bool		waited;
	int			level;
	int			guarantees;
	int			max_staleness_ms;
	uint64		tokens_set;
} Begun;

static Begun begun;

/* The snapshot that was active when a subtransaction began, by nesting level. */
static Snapshot outer_snapshots[MAX_LEVELS];

/* ----------------------------------------------------------------
 *		Which statements
 * ----------------------------------------------------------------
 */

static inline bool
may_wait(void)
{
	return cvg_read_level > CVG_LEVEL_ONE || cvg_guarantees != 0 || cvg_max_staleness_ms >= 0;
}

/* The hashes of our own functions, by which plans name them. */
static List *
read_own_functions(void)
{
	Relation	rel = table_open(DependRelationId, AccessShareLock);
	ScanKeyData key[2];
	SysScanDesc scan;
	HeapTuple	tuple;
	List	   *hashes = NIL;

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

/* The statement that reads the table holds this lock already. */
static bool
is_replicated(Oid relid)
{
	Relation	rel = relid >= FirstNormalObjectId ? try_relation_open(relid, AccessShareLock) :
													 NULL;
	bool		replicated;

	if (rel == NULL)
		return false;
	replicated = rel->rd_rel->relhastriggers &&
		(rel->rd_rel->relkind == RELKIND_RELATION ||
		 rel->rd_rel->relkind == RELKIND_PARTITIONED_TABLE) &&
		cvg_rel(rel) != NULL;
	relation_close(rel, AccessShareLock);
	return replicated;
}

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

static bool
calls_users_function(CvgDb *db, const PlannedStmt *stmt)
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

/* Does a caller share the snapshot of the statement that is about to begin? */
static bool
is_callers(const QueryDesc *query)
{
	Snapshot	s = query->snapshot;
	int			level = GetCurrentTransactionNestLevel();

	/*
	 * Two references may be the statement's own and that of the portal which
	 * EXECUTE runs in; one that is executed has two of its own.
	 */
	return s != GetActiveSnapshot() || s->regd_count > 2 || level >= MAX_LEVELS ||
		(level > 1 && outer_snapshots[level] == s) ||
		(ActivePortal != NULL && ActivePortal->portalSnapshot == s);
}

/* A command's snapshot belongs to its portal, which has to know of the new one. */
static void
renew_active_snapshot(void)
{
	Portal		portal = ActivePortal;
	bool		is_portals = portal != NULL && portal->portalSnapshot == GetActiveSnapshot();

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

bool
cvg_transaction_has_waited(CvgLevel level)
{
	return begun.waited && IsolationUsesXactSnapshot() &&
		(level <= CVG_LEVEL_ONE || level == begun.level || begun.level == CVG_LEVEL_ALL) &&
		(cvg_guarantees & ~begun.guarantees) == 0 && begun.tokens_set == cvg_tokens_set &&
		(cvg_max_staleness_ms < 0 ||
		 (begun.max_staleness_ms >= 0 && begun.max_staleness_ms <= cvg_max_staleness_ms));
}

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
 * Returns NULL if there is nothing to wait for: the database is no node (one loaded from a
 * dump, for instance), or the enclosing statement has waited.  Replicated tables need a node
 * that runs; a standby knows nothing of other nodes, and must not pretend to.
 */
static CvgDb *
current_node(bool concerned)
{
	CvgDb	   *db;

	if (inside > 0 || IsInParallelMode() || InNoForceRLSOperation() || cvg_shared == NULL ||
		cvg_node_name == NULL || cvg_node_name[0] == '\0' || cvg_name_is_dumped())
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

void
cvg_level_await(CvgDb *db, CvgLevel asked, const CvgWants *wants, Snapshot fixed)
{
	TimestampTz start = GetCurrentTimestamp();
	volatile bool reached = false;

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

static void
await(CvgDb *db, bool reads, bool writes, Snapshot fixed)
{
	CvgWants	wants = {CVG_LEVEL_ONE, cvg_session_needs(reads, writes), -1};

	if (reads)
	{
		wants.level = cvg_level_now(db, cvg_read_level, false);
		wants.max_staleness_ms = cvg_max_staleness_ms;
	}
	if (wants.level > CVG_LEVEL_ONE || wants.clock.len > 0 || wants.max_staleness_ms >= 0)
		cvg_level_await(db, cvg_read_level, &wants, fixed);
	if (reads)
		begun = (Begun) {IsolationUsesXactSnapshot(), cvg_read_level, cvg_guarantees,
						cvg_max_staleness_ms, cvg_tokens_set};
	cvg_token_use();
}

static void
before_statement(QueryDesc *query)
{
	const PlannedStmt *stmt = query->plannedstmt;
	bool		tables = reads_table(stmt);
	bool		functions;
	bool		writes;
	CvgDb	   *db;

	if ((!tables && stmt->invalItems == NIL) || has_waited(query->snapshot) ||
		(db = current_node(tables)) == NULL)
		return;
	functions = calls_users_function(db, stmt);
	if (!functions && !tables)
		return;
	writes = functions || stmt->commandType != CMD_SELECT || stmt->hasModifyingCTE;
	if (IsolationUsesXactSnapshot() || is_callers(query))
		await(db, true, writes, query->snapshot);
	else
	{
		await(db, true, writes, InvalidSnapshot);
		UnregisterSnapshot(query->snapshot);
		renew_active_snapshot();
		query->snapshot = RegisterSnapshot(GetActiveSnapshot());
	}
}

/* ----------------------------------------------------------------
 *		Hooks of the executor
 * ----------------------------------------------------------------
 */

void
cvg_levels_executor_start(CvgExecution *e)
{
	if (unlikely(may_wait()) && (e->eflags & EXEC_FLAG_EXPLAIN_ONLY) == 0)
		before_statement(e->query);
	cvg_executor_go_on(e);
}

/* Set "inside" if this is the statement that has waited.  After an error, the abort resets it. */
static bool
enter(const QueryDesc *query)
{
	if (likely(!may_wait()) || inside > 0 || !has_waited(query->snapshot))
		return false;
	inside = GetCurrentTransactionNestLevel();
	return true;
}

/* Note that a statement which has waited is running.  Its triggers fire in ExecutorFinish(). */
void
cvg_levels_executor_run(CvgExecution *e)
{
	bool		entered = enter(e->query);

	cvg_executor_go_on(e);
	if (entered)
		inside = 0;
}

/* ----------------------------------------------------------------
 *		Commands
 * ----------------------------------------------------------------
 */

static bool
names_replicated(RangeVar *table)
{
	return table != NULL && is_replicated(RangeVarGetRelid(table, NoLock, true));
}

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
	if (!concerned || (db = current_node(true)) == NULL)
		return;
	if (IsA(stmt, TruncateStmt) || ((CopyStmt *) stmt)->is_from)
		await(db, false, true, InvalidSnapshot);
	else if (has_waited(GetActiveSnapshot()))
		return;
	else if (IsolationUsesXactSnapshot())
		await(db, true, false, GetActiveSnapshot());
	else
	{
		await(db, true, false, InvalidSnapshot);
		renew_active_snapshot();
	}
}

/*
 * Does the command begin a transaction, or may it change what the transaction asks of its snapshot?
 */
static bool
may_begin(const Node *stmt)
{
	if (IsA(stmt, TransactionStmt))
		return ((const TransactionStmt *) stmt)->kind == TRANS_STMT_BEGIN ||
			((const TransactionStmt *) stmt)->kind == TRANS_STMT_START;
	return IsA(stmt, VariableSetStmt);
}

/* After such a command, before the transaction takes its snapshot. */
static void
after_begin(void)
{
	CvgDb	   *db;

	if (IsTransactionBlock() && IsolationUsesXactSnapshot() && !FirstSnapshotSet &&
		!has_waited(InvalidSnapshot) && (db = current_node(false)) != NULL)
		await(db, true, true, InvalidSnapshot);
}

void
cvg_statement_utility(CvgUtility *u)
{
	bool		begins = may_begin(u->statement->utilityStmt);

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

void
cvg_levels_at_end(CvgXactEnd end)
{
	begun.waited = false;
	inside = 0;
}

void
cvg_levels_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent)
{
	int			level = GetCurrentTransactionNestLevel();

	if (event == SUBXACT_EVENT_START_SUB && level < MAX_LEVELS)
		outer_snapshots[level] = ActiveSnapshotSet() ? GetActiveSnapshot() : InvalidSnapshot;
	if (event == SUBXACT_EVENT_ABORT_SUB && inside >= level)
		inside = 0;
}
