/*-------------------------------------------------------------------------
 *
 * release_snapshot.c
 *	  Waiting in a function without holding back VACUUM.
 *
 * A SELECT holds a snapshot from start to end, and meanwhile neither VACUUM nor pruning can remove
 * any row version it might see, in any table.  A function that waits can thus slow down what it
 * waits for: hot rows grow chains of thousands of dead versions.  CREATE INDEX CONCURRENTLY also
 * waits for old snapshots.
 *
 * The server lets only procedures release their snapshot.  But if a statement's plan is a single
 * call without tables, nothing uses the snapshot again, so we can replace it while the function
 * runs.  The portal, the executor and the active snapshot stack each hold a reference; they get a
 * snapshot that sees nothing and retains nothing.  We also do this while sending a row to a client
 * that is not reading.
 *
 * All other callers keep their snapshot: statements that also read tables, functions, DO blocks,
 * and transactions that use one snapshot throughout.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "executor/execdesc.h"
#include "node/sql/release_snapshot.h"
#include "tcop/pquery.h"
#include "utils/portal.h"
#include "utils/resowner.h"
#include "utils/snapmgr.h"

/* Does a plan consist of a call of this function and nothing else? */
static bool
plan_is_call(const PlannedStmt *stmt, Oid function)
{
	List	   *targets = stmt->planTree->targetlist;
	Expr	   *expr;

	if (stmt->commandType != CMD_SELECT || stmt->subplans != NIL || list_length(targets) != 1)
		return false;
	foreach_node(RangeTblEntry, rte, stmt->rtable)
	{
		if (rte->rtekind != RTE_RESULT)
			return false;
	}
	expr = linitial_node(TargetEntry, targets)->expr;
	return IsA(expr, FuncExpr) && ((FuncExpr *) expr)->funcid == function;
}

/*
 * Replace the statement's snapshot with a fresh one, or with one that sees and retains nothing.
 * Does nothing unless that is safe.
 */
static void
replace_snapshot(FunctionCallInfo fcinfo, bool fresh)
{
	/* with xmax 0, every transaction counts as still running */
	static SnapshotData nothing = {.snapshot_type = SNAPSHOT_MVCC};
	QueryDesc  *query = ActivePortal != NULL ? ActivePortal->queryDesc : NULL;

	/* it must be the portal's own SELECT, with a snapshot of its own, and we its only call */
	if (query == NULL || query->estate == NULL || ActivePortal->strategy != PORTAL_ONE_SELECT ||
		CurrentResourceOwner != ActivePortal->resowner ||
		IsolationUsesXactSnapshot() || IsInParallelMode() ||
		!ActiveSnapshotSet() || GetActiveSnapshot() != query->snapshot ||
		query->estate->es_snapshot != query->snapshot ||
		!plan_is_call(query->plannedstmt, fcinfo->flinfo->fn_oid))
		return;

	/* the old snapshot is released only when all references to it are gone */
	PopActiveSnapshot();
	UnregisterSnapshot(query->estate->es_snapshot);
	UnregisterSnapshot(query->snapshot);
	query->snapshot = query->estate->es_snapshot = InvalidSnapshot;
	InvalidateCatalogSnapshot();

	query->snapshot = RegisterSnapshot(fresh ? GetTransactionSnapshot() : &nothing);
	query->estate->es_snapshot = RegisterSnapshot(query->snapshot);
	PushActiveSnapshot(query->snapshot);
}

void
cvg_snapshot_give_back(FunctionCallInfo fcinfo)
{
	replace_snapshot(fcinfo, false);
}

void
cvg_snapshot_renew(FunctionCallInfo fcinfo)
{
	replace_snapshot(fcinfo, true);
}
