/*-------------------------------------------------------------------------
 *
 * execstamp.c
 *	  Stamping the rows of an UPDATE without the BEFORE ROW trigger.
 *
 * Before BEFORE ROW UPDATE triggers the server locks the row, which is a WAL
 * record and a fifth of the cost of a small UPDATE, and around our trigger it
 * forms the row twice.  So for UPDATEs that plans execute, the state is put
 * into the new row where that is made: the projection which combines the old
 * row with the plan's output is followed by our function, and the trigger is
 * taken off the executor's copy of the table's trigger list.
 *
 * This is left to the trigger, which is always there: MERGE, ON CONFLICT DO
 * UPDATE, tables with other BEFORE ROW UPDATE triggers (they may change the
 * row after the projection), and whatever updates rows without a plan.
 *
 * Concurrency.  The stamp is drawn before the row is locked.  Still the stamps
 * of the writes to a row ascend in the order in which they happen: the update
 * succeeds only if the row version that the projection read is still the
 * latest, so nobody has written the row since.  If it is not, the server reads
 * the new version and projects again (READ COMMITTED), and that draws a new
 * stamp, or fails.  A neighbour that had updated the row and rolled back has
 * left nothing; locks that others held change nothing.
 *
 * The executor builds the projection at the first row.  We build it at the
 * start, as the executor would, because there is no hook in between, and put
 * our function in front of its evaluation function, which it calls.
 * That pointer may change at the first evaluation (checks that are made
 * once, compiled code), so it is put back for the time of the call.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/tableam.h"
#include "catalog/pg_class.h"
#include "catalog/pg_trigger.h"
#include "executor/executor.h"
#include "node/guc.h"
#include "nodes/execnodes.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "replication/capture/labels.h"
#include "steps.h"
#include "storage/table/relcache.h"
#include "utils/rel.h"

/* One projection with our function in it; lives as long as the query. */
typedef struct StampedProjection
{
	CvgStandIn	standin;
	ExprStateEvalFunc evaluate; /* what our function stands in front of */
	Relation	rel;			/* the query's */
} StampedProjection;

/* Evaluate, then stamp the row that came out. */
static Datum
evaluate_and_stamp(ExprState *state, ExprContext *econtext, bool *isnull)
{
	StampedProjection *p = cvg_standin_find(state);
	TupleTableSlot *slot = state->resultslot;
	Datum		result;

	state->evalfunc = p->evaluate;
	result = state->evalfunc(state, econtext, isnull);
	p->evaluate = state->evalfunc;
	state->evalfunc = evaluate_and_stamp;

	/* as ExecProject() is about to */
	slot->tts_flags &= ~TTS_FLAG_EMPTY;
	slot->tts_nvalid = slot->tts_tupleDescriptor->natts;
	cvg_stamp(p->rel, econtext->ecxt_scantuple, slot);
	p->standin.rows++;
	return result;
}

/* What the executor does at the first row of this table. */
static void
build_projection(ModifyTableState *mtstate, ResultRelInfo *rri, int which)
{
	EState	   *estate = mtstate->ps.state;
	List	   *colnos = list_nth(cvg_update_colnos_lists(mtstate), which);

	rri->ri_oldTupleSlot = table_slot_create(rri->ri_RelationDesc, &estate->es_tupleTable);
	rri->ri_newTupleSlot = table_slot_create(rri->ri_RelationDesc, &estate->es_tupleTable);
	if (mtstate->ps.ps_ExprContext == NULL)
		ExecAssignExprContext(estate, &mtstate->ps);
	rri->ri_projectNew = ExecBuildUpdateProjection(outerPlan(mtstate->ps.plan)->targetlist,
												   false, colnos,
												   RelationGetDescr(rri->ri_RelationDesc),
												   mtstate->ps.ps_ExprContext,
												   rri->ri_newTupleSlot, &mtstate->ps);
	rri->ri_projectNewInfoValid = true;
}

static void
take_over(ModifyTableState *mtstate, ResultRelInfo *rri, int which)
{
	EState	   *estate = mtstate->ps.state;
	CvgRel	   *info;
	ExprState  *state;
	StampedProjection *p;
	MemoryContext old;

	if (rri->ri_projectNewInfoValid ||
		rri->ri_RelationDesc->rd_rel->relkind != RELKIND_RELATION ||
		!cvg_is_only_trigger(rri, CVG_TRIGGER_STAMP, TRIGGER_TYPE_BEFORE, TRIGGER_TYPE_UPDATE) ||
		(info = cvg_rel(rri->ri_RelationDesc)) == NULL)
		return;
	if (cvg_needs_no_stamp(rri->ri_RelationDesc, info) && !cvg_has_counters(info))
	{
		rri->ri_TrigDesc->trig_update_before_row = false;
		cvg_watch_scan(mtstate, rri);
		return;
	}
	old = MemoryContextSwitchTo(estate->es_query_cxt);
	build_projection(mtstate, rri, which);
	state = &rri->ri_projectNew->pi_state;
	p = cvg_standin_make(estate, state, sizeof(StampedProjection));
	p->evaluate = state->evalfunc;
	p->rel = rri->ri_RelationDesc;
	p->standin.counted = mtstate->canSetTag && mtstate->mt_nrels == 1 ? p->rel : NULL;
	p->standin.may_repeat = true;
	state->evalfunc = evaluate_and_stamp;
	rri->ri_TrigDesc->trig_update_before_row = false;
	MemoryContextSwitchTo(old);
	cvg_watch_scan(mtstate, rri);
}

/* Leave out our triggers of an INSERT into a replicated table, as far as possible. */
static void
take_over_insert(ModifyTableState *mtstate, ResultRelInfo *rri)
{
	CvgRel	   *info;

	if (rri->ri_RelationDesc->rd_rel->relkind == RELKIND_RELATION &&
		cvg_is_only_trigger(rri, CVG_TRIGGER_STAMP, TRIGGER_TYPE_BEFORE, TRIGGER_TYPE_INSERT) &&
		(info = cvg_rel(rri->ri_RelationDesc)) != NULL)
		cvg_watch_insert(mtstate, rri, info);
}

static void
take_over_node(PlanState *node)
{
	ModifyTableState *mtstate = (ModifyTableState *) node;

	if (node == NULL || !IsA(node, ModifyTableState))
		return;
	cvg_note_upsert(mtstate);
	cvg_note_set_lists(mtstate);
	if (mtstate->operation == CMD_INSERT || (mtstate->mt_merge_subcommands & MERGE_INSERT) != 0)
		cvg_note_insert_into(mtstate->rootResultRelInfo->ri_RelationDesc,
							 node->state->es_plannedstmt->hasModifyingCTE);
	for (int i = 0; i < mtstate->mt_nrels; i++)
	{
		ResultRelInfo *rri = &mtstate->resultRelInfo[i];

		cvg_uncaptured_check(rri->ri_RelationDesc, rri->ri_TrigDesc);
		if (!cvg_fast_capture)
			continue;
		if (mtstate->operation == CMD_UPDATE)
			take_over(mtstate, rri, i);
		else if (mtstate->operation == CMD_INSERT)
			take_over_insert(mtstate, rri);
		else if (mtstate->operation == CMD_DELETE && cvg_is_only_trigger(rri, CVG_TRIGGER_STAMP, TRIGGER_TYPE_BEFORE, TRIGGER_TYPE_DELETE))
		{
			/* before a row is deleted ours has nothing to do, and the server would lock the row for it */
			rri->ri_TrigDesc->trig_delete_before_row = false;
			cvg_watch_scan(mtstate, rri);
		}
	}
}

void
cvg_stamp_executor_start(CvgExecution *e)
{
	QueryDesc  *queryDesc = e->query;
	PlannedStmt *stmt = queryDesc->plannedstmt;

	CVG_ASSERT_ARMED(cvg_plan_writes(stmt));
	cvg_executor_go_on(e);
	if ((stmt->commandType == CMD_SELECT && !stmt->hasModifyingCTE) ||
		(e->eflags & EXEC_FLAG_EXPLAIN_ONLY) != 0)
		return;
	take_over_node(queryDesc->planstate);
	foreach_ptr(PlanState, node, queryDesc->estate->es_auxmodifytables)
		take_over_node(node);
}

/* A statement which writes has ended, with its triggers: check its row count, and tell the row states. */
void
cvg_stamp_executor_finish(CvgExecution *e)
{
	QueryDesc  *queryDesc = e->query;

	CVG_ASSERT_ARMED(cvg_plan_writes(queryDesc->plannedstmt));
	cvg_executor_go_on(e);
	if (queryDesc->operation == CMD_SELECT && !queryDesc->plannedstmt->hasModifyingCTE)
		return;
	cvg_standins_check(queryDesc->estate);

	/* a foreign key's cascade leaves its triggers to the outer statement */
	if ((queryDesc->estate->es_top_eflags & EXEC_FLAG_SKIP_TRIGGERS) == 0)
		cvg_relabel_pending();
	cvg_states_statement_ends(queryDesc->estate->es_output_cid);
	if (queryDesc->operation == CMD_DELETE && !queryDesc->plannedstmt->hasModifyingCTE)
		return;
	foreach_ptr(ResultRelInfo, rri, queryDesc->estate->es_opened_result_relations)
	{
		if (strcmp(RelationGetRelationName(rri->ri_RelationDesc), CVG_STATES_TABLE_NAME) == 0)
			cvg_states_written_by_sql(RelationGetRelid(rri->ri_RelationDesc));
	}
}
