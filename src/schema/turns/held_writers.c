/*-------------------------------------------------------------------------
 *
 * held_writers.c
 *	  What becomes of a statement that writes to a table which is held for another node (holds.c).
 *
 * It waits, as it would for the migration's lock on one server.  But the migration has yet to be
 * applied here, so the statement must not keep the locks that it has taken.  The server has no hook
 * before those, so we wait right after parse analysis: the locks are released, and afterwards the
 * statement is analyzed again, against the new definitions.  Prepared statements come here too,
 * since a hold invalidates their plans.
 *
 * The transaction's earlier locks may be in the migration's way, as when it has read the table.
 * Then it fails with a serialization error.  So does a write that had no chance to wait, such as
 * one by a rule, when it is captured.  That check is what the hold relies on.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/namespace.h"
#include "core/base/backoff.h"
#include "node/backend/scope.h"
#include "node/backend/wait_event.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/shmem/turn_state.h"
#include "nodes/nodeFuncs.h"
#include "parser/analyze.h"
#include "parser/parser.h"
#include "parser/parsetree.h"
#include "replication/session/read_wait.h"
#include "rewrite/rewriteHandler.h"
#include "schema/turns/held_writers.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/log/xactlog.h"
#include "storage/proc.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/plancache.h"
#include "utils/rel.h"

/* Nobody tells us that a receiver waits for one of our locks. */
#define LOOK_AGAIN_MS	20

/* Views can refer to each other in a circle. */
#define MAX_VIEW_DEPTH	8

/* The held tables that this transaction may go on writing to; in TopTransactionContext. */
static List *admitted = NIL;

/* ----------------------------------------------------------------
 *		Who may write
 * ----------------------------------------------------------------
 */

/*
 * May this transaction write to a table now?  has_lock: it keeps a lock for writing, so the hold
 * will wait for it.  If it may not, the hold is copied.
 */
static bool
may_write(Oid rootid, bool has_lock, CvgHold *hold)
{
	CvgHoldStage stage = cvg_hold_of(rootid, hold);
	MemoryContext old;

	if (stage == CVG_NOT_HELD || cvg_is_suspended(CVG_HOLDS) || list_member_oid(admitted, rootid))
		return true;
	if (stage != CVG_HOLD_CLOSING || !has_lock)
		return false;
	old = MemoryContextSwitchTo(TopTransactionContext);
	admitted = lappend_oid(admitted, rootid);
	MemoryContextSwitchTo(old);
	return true;
}

/* Our own tables are written by receivers and at commits, and no migration changes them. */
static Oid
holdable_root(Oid relid)
{
	Oid			rootid = relid >= FirstNormalObjectId ? cvg_registered_root(relid) : InvalidOid;

	return OidIsValid(rootid) &&
		get_rel_namespace(rootid) != get_namespace_oid(CVG_SCHEMA, true) ? rootid : InvalidOid;
}

bool
cvg_holds_check(Oid rootid)
{
	CvgHold		hold;

	if (OidIsValid(holdable_root(rootid)) && !may_write(rootid, true, &hold))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("cannot modify table \"%s\" while node \"%s\" is migrating it",
						get_rel_name(rootid), hold.node),
				 errhint("Retry the transaction.")));
	return cvg_key_holds_check(rootid) || cvg_hold_of(rootid, NULL) != CVG_NOT_HELD;
}

/*
 * Forget to which held tables this transaction was admitted.  Plans that were made meanwhile must
 * not take the session's next transaction past the wait.
 */
void
cvg_held_writers_at_end(CvgXactEnd end)
{
	if (admitted == NIL)
		return;
	admitted = NIL;
	ResetPlanCache();
}

/* ----------------------------------------------------------------
 *		Waiting
 * ----------------------------------------------------------------
 */

static bool
has_write_lock(Oid relid)
{
	LOCKTAG		tag;
	LockAcquireResult result;

	SET_LOCKTAG_RELATION(tag, MyDatabaseId, relid);
	result = LockAcquire(&tag, RowExclusiveLock, false, true);
	if (result != LOCKACQUIRE_NOT_AVAIL)
		(void) LockRelease(&tag, RowExclusiveLock, false);
	return result == LOCKACQUIRE_ALREADY_HELD || result == LOCKACQUIRE_ALREADY_CLEAR;
}

/* May a hold be waiting for this transaction, or for one that waits for its rows? */
static bool
may_be_awaited(void)
{
	if (TransactionIdIsValid(GetTopTransactionIdIfAny()))
		return true;
	foreach_oid(rootid, cvg_registered_tables())
	{
		foreach_oid(relid, cvg_hold_of(rootid, NULL) != CVG_NOT_HELD ?
					cvg_table_tree(rootid, NoLock) : NIL)
		{
			if (has_write_lock(relid))
				return true;
		}
	}
	return false;
}

/* The lock manager does not know whom a hold waits for, so after a while we assume the worst. */
void
cvg_check_migration_deadlock(CvgDb *db, TimestampTz began, const char *node)
{
	TimestampTz since = cvg_holds_draining_since(db);

	if (cvg_apply_waits_for_us(db) ||
		(since != 0 && cvg_has_passed(Max(since, began), GetCurrentTimestamp(), DeadlockTimeout) &&
		 may_be_awaited()))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("could not serialize access due to a concurrent migration"),
				 errdetail("This transaction waits for a migration of node \"%s\", "
						   "and holds locks that are in its way.", node),
				 errhint("Retry the transaction.")));
}

void
cvg_check_migration_timeout(TimestampTz began, const char *node)
{
	if (LockTimeout > 0 && cvg_has_passed(began, GetCurrentTimestamp(), LockTimeout))
		ereport(ERROR,
				(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
				 errmsg("canceling statement due to lock timeout"),
				 errdetail("It was waiting for node \"%s\", because of a migration.", node)));
}

/*
 * Is one of these relations held against this transaction?  One that has written anything is not
 * kept waiting at first, since others may be waiting for its rows.
 */
static bool
find_hold(List *relids, bool locked, CvgHold *hold)
{
	bool		has_written = TransactionIdIsValid(GetTopTransactionIdIfAny());

	foreach_oid(relid, relids)
	{
		Oid			rootid = holdable_root(relid);

		if (OidIsValid(rootid) && !may_write(rootid, locked && has_written, hold))
			return true;
	}
	return false;
}

static void
await_holds(List *relids)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	TimestampTz began = GetCurrentTimestamp();
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge held writer",
											   ALLOCSET_SMALL_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);
	CvgHold		hold;

	while (find_hold(relids, false, &hold))
	{
		cvg_check_migration_deadlock(db, began, hold.node);
		cvg_check_migration_timeout(began, hold.node);
		(void) cvg_wait_latch(LOOK_AGAIN_MS, CVG_WAIT_MIGRATION);
		AcceptInvalidationMessages();
		MemoryContextReset(mcxt);
	}
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
}

/* ----------------------------------------------------------------
 *		Queries
 * ----------------------------------------------------------------
 */

static bool
collect_relations(Node *node, void *arg)
{
	List	  **entries = arg;

	if (node == NULL)
		return false;
	if (IsA(node, Query))
		return query_tree_walker((Query *) node, collect_relations, arg, QTW_EXAMINE_RTES_BEFORE);
	if (!IsA(node, RangeTblEntry))
		return expression_tree_walker(node, collect_relations, arg);

	/* the row "excluded" of ON CONFLICT has the kind of a composite type, and no lock */
	if (((RangeTblEntry *) node)->rtekind == RTE_RELATION &&
		((RangeTblEntry *) node)->relkind != RELKIND_COMPOSITE_TYPE)
		*entries = lappend(*entries, node);
	return false;
}

List *
cvg_query_relations(Query *query)
{
	List	   *entries = NIL;

	(void) collect_relations((Node *) query, &entries);
	return entries;
}

static List *
add_target(List *relids, Oid relid, int depth)
{
	Relation	view;

	if (get_rel_relkind(relid) != RELKIND_VIEW || depth == MAX_VIEW_DEPTH)
		return list_append_unique_oid(relids, relid);
	view = relation_open(relid, AccessShareLock);
	foreach_ptr(RangeTblEntry, entry, cvg_query_relations(copyObject(get_view_query(view))))
	{
		if (entry->relid != relid)
			relids = add_target(relids, entry->relid, depth + 1);
	}
	relation_close(view, AccessShareLock);
	return relids;
}

List *
cvg_query_targets(const Query *query)
{
	List	   *relids = NIL;

	if (query->resultRelation > 0)
		relids = add_target(NIL, rt_fetch(query->resultRelation, query->rtable)->relid, 0);
	foreach_node(CommonTableExpr, cte, query->hasModifyingCTE ? query->cteList : NIL)
		relids = list_concat(relids, cvg_query_targets(castNode(Query, cte->ctequery)));
	return relids;
}

/* The statement that the query was made from; NULL if it is only part of one. */
static Node *
find_source(const ParseState *pstate, const Query *query)
{
	Node	   *stmt = NULL;

	foreach_node(RawStmt, raw, raw_parser(pstate->p_sourcetext, RAW_PARSE_DEFAULT))
	{
		if (stmt == NULL || raw->stmt_location <= query->stmt_location)
			stmt = raw->stmt;
	}
	if (stmt != NULL && IsA(stmt, PrepareStmt))
		stmt = ((PrepareStmt *) stmt)->query;
	return stmt != NULL && (IsA(stmt, InsertStmt) || IsA(stmt, UpdateStmt) ||
							IsA(stmt, DeleteStmt) || IsA(stmt, MergeStmt) ||
							IsA(stmt, SelectStmt)) ? stmt : NULL;
}

static void
analyze_again(const ParseState *first, Node *stmt, Query *query)
{
	ParseState *pstate = make_parsestate(NULL);
	RawStmt    *raw = makeNode(RawStmt);
	Query	   *fresh;

	pstate->p_sourcetext = first->p_sourcetext;
	pstate->p_queryEnv = first->p_queryEnv;
	pstate->p_pre_columnref_hook = first->p_pre_columnref_hook;
	pstate->p_post_columnref_hook = first->p_post_columnref_hook;
	pstate->p_paramref_hook = first->p_paramref_hook;
	pstate->p_coerce_param_hook = first->p_coerce_param_hook;
	pstate->p_ref_hook_state = first->p_ref_hook_state;
	raw->stmt = stmt;
	raw->stmt_location = query->stmt_location;
	raw->stmt_len = query->stmt_len;
	fresh = transformTopLevelStmt(pstate, raw);
	fresh->queryId = query->queryId;
	*query = *fresh;
	free_parsestate(pstate);
}

static void
hold_query(ParseState *pstate, Query *query)
{
	CvgHold		hold;
	Node	   *stmt;

	while (find_hold(cvg_query_targets(query), true, &hold) &&
		   (stmt = find_source(pstate, query)) != NULL)
	{
		List	   *targets = cvg_query_targets(query);

		foreach_ptr(RangeTblEntry, entry, cvg_query_relations(query))
			UnlockRelationOid(entry->relid, entry->rellockmode);
		await_holds(targets);
		analyze_again(pstate, stmt, query);
	}
}

/* Have a statement that writes to a held table wait, and analyze it again afterwards. */
void
cvg_held_writers_analyzed(ParseState *pstate, Query *query)
{
	if ((query->resultRelation > 0 || query->hasModifyingCTE) && unlikely(cvg_any_holds()) &&
		!cvg_is_applying() && pstate->p_sourcetext != NULL)
		hold_query(pstate, query);
}

/* ----------------------------------------------------------------
 *		Commands
 * ----------------------------------------------------------------
 */

/* The tables (RangeVar *) that a command writes to. */
static List *
written_tables(Node *stmt)
{
	if (IsA(stmt, CopyStmt) && ((CopyStmt *) stmt)->is_from)
		return list_make1(((CopyStmt *) stmt)->relation);
	if (IsA(stmt, LockStmt) && ((LockStmt *) stmt)->mode >= RowExclusiveLock &&
		!((LockStmt *) stmt)->nowait)
		return ((LockStmt *) stmt)->relations;
	return IsA(stmt, TruncateStmt) ? ((TruncateStmt *) stmt)->relations : NIL;
}

/* The utility step. */
void
cvg_held_writers_utility(CvgUtility *u)
{
	List	   *relids = NIL;

	foreach_node(RangeVar, table, written_tables(u->statement->utilityStmt))
	{
		if (cvg_any_holds() && !cvg_is_applying())
			relids = lappend_oid(relids, RangeVarGetRelid(table, NoLock, true));
	}
	if (relids != NIL)
		await_holds(relids);
	cvg_utility_go_on(u);
}
