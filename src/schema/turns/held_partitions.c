/*-------------------------------------------------------------------------
 *
 * held_partitions.c
 *	  Making a statement on a parent table wait for the held partitions that it reaches.
 *
 * A hold on a partition must not stop the users of the other partitions.  But a statement names
 * only the parent, and the server locks the partitions later, without calling a hook: in the
 * planner those that it cannot prune, and in the executor those to which it routes rows.  So while
 * such a hold exists, we find out beforehand, and wait (held_statements.c) with only the parent
 * locked, as on a single server:
 *
 * - A query is planned on trial, in a subtransaction whose locks are released again.
 * - Each row of an INSERT is compared with the bounds of the held partitions.
 * - A MERGE, an UPDATE of the partition key and a COPY wait for all held partitions.
 *
 * A statement that began before the hold, and only then routes a row to the partition, fails when
 * that row is captured.  hold_requests.c gives short statements the time to get there first.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/partition.h"
#include "catalog/pg_inherits.h"
#include "node/shmem/turn_state.h"
#include "node/sql/try_catch.h"
#include "partitioning/partbounds.h"
#include "replication/capture/capture_int.h"
#include "schema/turns/held_statements.h"
#include "schema/turns/statement_locks.h"
#include "steps.h"
#include "utils/builtins.h"
#include "utils/syscache.h"

/* ----------------------------------------------------------------
 *		Planning
 * ----------------------------------------------------------------
 */

/* A trial run of the planner. */
typedef struct Trial
{
	const CvgPlanning *planning;
	PlannedStmt *plan;			/* the result */
} Trial;

/* Plan a copy of the query of a Trial.  A CvgAttemptFn. */
static void
plan_on_trial(void *arg)
{
	Trial	   *trial = arg;

	trial->plan = cvg_plan_copy(trial->planning);
}

/* Does a query name a table together with its partitions or children? */
static bool
names_parent(Query *query)
{
	foreach_ptr(RangeTblEntry, entry, cvg_query_relations((Node *) query))
	{
		if (entry->inh && entry->relid >= FirstNormalObjectId && has_subclass(entry->relid))
			return true;
	}
	return false;
}

/* Before a query is planned: wait for the holds on the partitions and children that it needs. */
void
cvg_held_partitions_planning(const CvgPlanning *planning)
{
	Trial		trial = {planning};
	List	   *locks = NIL;
	ErrorData  *error;

	if (!cvg_obeys_holds(false) || cvg_held_children() == NIL || !names_parent(planning->query))
		return;
	if ((error = cvg_attempt_undone(plan_on_trial, &trial)) != NULL)
		ReThrowError(error);
	foreach_node(RangeTblEntry, entry, trial.plan->rtable)
	{
		if (entry->rtekind == RTE_RELATION && list_member_oid(cvg_held_children(), entry->relid))
			locks = cvg_add_lock(locks, (CvgRelationLock) {entry->relid, entry->rellockmode});
	}
	(void) cvg_await_holds(locks, 0);
}

/* ----------------------------------------------------------------
 *		Routing
 * ----------------------------------------------------------------
 */

/* Our stand-in for the executor node from which an INSERT gets its rows. */
typedef struct WatchedRows
{
	CvgStandIn	standin;
	ExecProcNodeMtd next_row;	/* the node's own function */
	ExprContext *econtext;
	List	   *partitions;		/* the OIDs of the held ones */
	List	   *bounds;			/* for each, an ExprState that is true for its rows */
} WatchedRows;

/*
 * Return the conditions under which a row of "root" is routed to one of its partitions.  The
 * partition itself is not opened, since a migration of this node may have locked it.
 */
static List *
routing_conditions(Relation root, Oid partition)
{
	List	   *conditions = NIL;

	while (partition != RelationGetRelid(root))
	{
		HeapTuple	tuple = SearchSysCacheCopy1(RELOID, ObjectIdGetDatum(partition));
		Relation	parent = table_open(get_partition_parent(partition, true), AccessShareLock);
		bool		isnull = true;
		Datum		bound = tuple == NULL ? (Datum) 0 :
			SysCacheGetAttr(RELOID, tuple, Anum_pg_class_relpartbound, &isnull);
		List	   *own = isnull ? NIL :
			get_qual_from_partbound(parent, stringToNode(TextDatumGetCString(bound)));

		conditions = list_concat(conditions, map_partition_varattnos(own, 1, root, parent));
		partition = RelationGetRelid(parent);
		table_close(parent, AccessShareLock);
	}
	return conditions;
}

/* Return the next row of an INSERT, once no hold is in its way.  An ExecProcNodeMtd. */
static TupleTableSlot *
next_row_not_held(PlanState *node)
{
	WatchedRows *watched = cvg_standin_find(&node->plan);
	TupleTableSlot *row = watched->next_row(node);
	MemoryContext old = MemoryContextSwitchTo(watched->econtext->ecxt_per_tuple_memory);

	watched->econtext->ecxt_scantuple = row;
	for (int i = 0; !TupIsNull(row) && i < list_length(watched->bounds); i++)
	{
		CvgRelationLock lock = {list_nth_oid(watched->partitions, i), RowExclusiveLock};

		if (cvg_obeys_holds(false) && ExecCheck(list_nth(watched->bounds, i), watched->econtext))
			(void) cvg_await_holds(list_make1(&lock), CVG_HELD_RUNS);
	}
	MemoryContextSwitchTo(old);
	ResetExprContext(watched->econtext);
	return row;
}

/* Have the rows of an INSERT into a partitioned table compared with its held partitions. */
static void
watch_rows(ModifyTableState *insert, Relation root)
{
	EState	   *estate = insert->ps.state;
	PlanState  *source = outerPlanState(insert);
	MemoryContext old = MemoryContextSwitchTo(estate->es_query_cxt);

	/* the node itself may be the key of another stand-in */
	WatchedRows *watched = cvg_standin_make(estate, &source->plan, sizeof(WatchedRows));

	watched->econtext = CreateExprContext(estate);
	watched->partitions = cvg_held_partitions_of(RelationGetRelid(root));
	foreach_oid(partition, watched->partitions)
		watched->bounds = lappend(watched->bounds,
								  ExecPrepareCheck(routing_conditions(root, partition), estate));
	watched->next_row = source->ExecProcNodeReal;
	ExecSetExecProcNode(source, next_row_not_held);
	MemoryContextSwitchTo(old);
}

/* Keep a node of a started query, which may be any, from routing rows to held partitions. */
static void
watch_routing(PlanState *node)
{
	ModifyTableState *modify = (ModifyTableState *) node;
	Relation	root;

	if (!IsA(node, ModifyTableState))
		return;
	root = modify->rootResultRelInfo->ri_RelationDesc;
	if (cvg_held_partitions_of(RelationGetRelid(root)) == NIL)
		return;
	if (modify->operation == CMD_INSERT)
		watch_rows(modify, root);
	else if (modify->operation == CMD_MERGE || ((ModifyTable *) node->plan)->partColsUpdated)
	{
		CvgRelationLock lock = {RelationGetRelid(root), RowExclusiveLock,.has_partitions = true};

		(void) cvg_await_holds(list_make1(&lock), CVG_HELD_RUNS);
	}
}

/* Start a query, and keep it from routing rows to held partitions. */
void
cvg_held_partitions_executor_start(CvgExecution *e)
{
	CVG_ASSERT_ARMED(cvg_plan_writes(e->query->plannedstmt));
	cvg_executor_go_on(e);
	if (likely(!cvg_obeys_holds(false)) || (e->eflags & EXEC_FLAG_EXPLAIN_ONLY) != 0)
		return;
	watch_routing(e->query->planstate);
	foreach_ptr(PlanState, node, e->query->estate->es_auxmodifytables)
		watch_routing(node);
}
