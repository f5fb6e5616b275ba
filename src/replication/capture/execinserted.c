/*-------------------------------------------------------------------------
 *
 * execinserted.c
 *	  Capturing the rows of a plain INSERT without triggers.
 *
 * Our AFTER ROW trigger *captures* each row for the change log, and our BEFORE ROW trigger *stamps*
 * it with its state.  For an AFTER ROW trigger the server queues an event, fetches the row again,
 * and looks up the trigger's function; around a BEFORE ROW trigger it forms the row twice.  Where
 * ours are the only row triggers, execstamp.c calls cvg_watch_insert() to avoid that.  We then
 * *stand in* for a node of the plan: the executor calls our function, which calls the node's own
 * (standins.c).  execwritten.c does so for UPDATE and DELETE.
 *
 * - Without RETURNING, we stand in for the node that yields the rows.  When it is asked for the
 *   next row and the statement's row count has gone up, the previous row has been inserted, and we
 *   capture it.
 * - With RETURNING, we stand in for the ModifyTable node, which returns after each row.  Its caller
 *   may stop after any of them.
 *
 * Where states are kept outside the table, rows usually need no stamp.  But a table without a key
 * has its states in a column.  Its rows are stamped by the stand-in for the node that yields them.
 *
 * The row is captured from the executor's own slot, which would not show a later version.  So no
 * user code may write to the table between the insert and the capture.
 *
 * The triggers remain for everything else: ON CONFLICT, rows that are routed to partitions, WITH
 * queries that write, RETURNING with expressions, row security, and views with a check option.
 * They also remain for tables that have other row triggers (those of foreign keys included),
 * indexes that are kept unique across nodes, CRDT columns, merge strategies, or both a key and the
 * column for states.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_trigger.h"
#include "executor/executor.h"
#include "node/backend/scope.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "storage/quarantine/guarded.h"

/* The state of a stand-in for one plan node.  It lives as long as the query. */
typedef struct WatchedInsert
{
	CvgStandIn	standin;
	ExecProcNodeMtd proceed;	/* the node's own function */
	ModifyTableState *insert;
	bool		captures;		/* false if the stand-in of another node does that */
	uint64		captured;		/* the statement's row count at the last capture */
	TupleTableSlot *stamped;	/* holds a row with its state; NULL if we do not stamp */
} WatchedInsert;

/* Capture the row that the statement has inserted since the last call, if there is one. */
static void
capture_inserted(WatchedInsert *watched)
{
	EState	   *estate = watched->insert->ps.state;
	ResultRelInfo *rri = watched->insert->resultRelInfo;
	TupleTableSlot *slot;
	MemoryContext old;

	if (!watched->captures || watched->captured == estate->es_processed)
		return;
	watched->captured = estate->es_processed;
	watched->standin.rows++;

	/* the executor inserts the plan's slot if that is of the table's kind, and otherwise a copy */
	slot = watched->insert->mt_epqstate.origslot;
	if (rri->ri_projectNew != NULL || slot->tts_ops != rri->ri_newTupleSlot->tts_ops)
		slot = rri->ri_newTupleSlot;
	Assert(slot->tts_tableOid == RelationGetRelid(rri->ri_RelationDesc));

	/* the server resets this context for each row */
	old = MemoryContextSwitchTo(GetPerTupleMemoryContext(estate));
	cvg_capture(rri->ri_RelationDesc, NULL, slot);
	MemoryContextSwitchTo(old);
}

/* Return a copy of a row of the plan, in our own slot, with its state filled in. */
static TupleTableSlot *
stamp_row(WatchedInsert *watched, TupleTableSlot *row)
{
	TupleTableSlot *stamped = ExecClearTuple(watched->stamped);
	int			natts = stamped->tts_tupleDescriptor->natts;
	MemoryContext old;

	Assert(watched->stamped != NULL);

	/* the planner gives an INSERT a value for each column of the table, in their order */
	Assert(row->tts_tupleDescriptor->natts >= natts);
	slot_getsomeattrs(row, natts);
	memcpy(stamped->tts_values, row->tts_values, natts * sizeof(Datum));
	memcpy(stamped->tts_isnull, row->tts_isnull, natts * sizeof(bool));
	old = MemoryContextSwitchTo(GetPerTupleMemoryContext(watched->insert->ps.state));
	cvg_stamp(watched->insert->resultRelInfo->ri_RelationDesc, NULL,
			  ExecStoreVirtualTuple(stamped));
	MemoryContextSwitchTo(old);
	return stamped;
}

/* Stand in for the node that yields the rows: capture the previous row, and return the next. */
static TupleTableSlot *
capture_and_yield(PlanState *node)
{
	WatchedInsert *watched = cvg_standin_find(node);
	TupleTableSlot *row;

	capture_inserted(watched);
	row = watched->proceed(node);
	return watched->stamped == NULL || TupIsNull(row) ? row : stamp_row(watched, row);
}

/* Stand in for an INSERT with RETURNING: insert a row, capture it, and return its values. */
static TupleTableSlot *
insert_and_capture(PlanState *node)
{
	WatchedInsert *watched = cvg_standin_find(node);
	TupleTableSlot *returned = watched->proceed(node);

	capture_inserted(watched);
	return returned;
}

/* Does a RETURNING list, which may be empty, have nothing but columns? */
static bool
returns_only_columns(List *returning)
{
	foreach_node(TargetEntry, entry, returning)
	{
		if (!IsA(entry->expr, Var))
			return false;
	}
	return true;
}

/* Does the statement do nothing but insert each row of its plan into one table? */
static bool
is_plain(const ModifyTableState *mtstate, const ResultRelInfo *rri)
{
	return mtstate->canSetTag && !mtstate->ps.state->es_plannedstmt->hasModifyingCTE &&
		((ModifyTable *) mtstate->ps.plan)->onConflictAction == ONCONFLICT_NONE &&
		rri->ri_WithCheckOptions == NIL && returns_only_columns(rri->ri_returningList);
}

/* Is this a table without a key whose rows need nothing but a state before they are inserted? */
static bool
needs_only_state(Relation relation, const CvgRel *rel)
{
	return (rel->desc->flags & CVG_DESC_KEYLESS) && !rel->desc->merges && !cvg_is_applying() &&
		!relation->rd_rel->relispartition && cvg_guards_of(relation) == NULL;
}

/*
 * Make the executor call "function" in place of a node of an INSERT, and return the stand-in's
 * state.
 */
static WatchedInsert *
stand_in(ModifyTableState *mtstate, PlanState *node, ExecProcNodeMtd function, bool captures)
{
	WatchedInsert *watched = cvg_standin_make(mtstate->ps.state, node, sizeof(WatchedInsert));

	watched->proceed = node->ExecProcNodeReal;
	watched->insert = mtstate;
	watched->captures = captures;
	watched->standin.counted = captures ? mtstate->resultRelInfo->ri_RelationDesc : NULL;
	ExecSetExecProcNode(node, function);
	return watched;
}

/*
 * Install stand-ins for our triggers in a started INSERT, as far as the statement and the table
 * allow.  The caller has checked that ours is the only BEFORE ROW trigger.
 */
void
cvg_watch_insert(ModifyTableState *mtstate, ResultRelInfo *rri, const CvgRel *rel)
{
	Relation	relation = rri->ri_RelationDesc;
	bool		stamps = !cvg_needs_no_stamp(relation, rel);
	bool		returns = rri->ri_projectReturning != NULL;

	Assert(mtstate->operation == CMD_INSERT && rri == mtstate->resultRelInfo);

	/* ri_TrigDesc is this statement's own copy, so we can turn triggers off in it */
	rri->ri_TrigDesc->trig_insert_before_row = stamps;

	/* a column with a strategy may make the capture write the row a second time */
	if (rel->has_strategies || (stamps && !needs_only_state(relation, rel)) ||
		!is_plain(mtstate, rri) ||
		!cvg_is_only_trigger(rri, CVG_TRIGGER_CAPTURE, TRIGGER_TYPE_AFTER, TRIGGER_TYPE_INSERT))
		return;
	if (returns)
		(void) stand_in(mtstate, &mtstate->ps, insert_and_capture, true);
	if (stamps || !returns)
	{
		EState	   *estate = mtstate->ps.state;
		MemoryContext old = MemoryContextSwitchTo(estate->es_query_cxt);
		WatchedInsert *source = stand_in(mtstate, outerPlanState(mtstate), capture_and_yield,
										 !returns);

		if (stamps)
			source->stamped = ExecInitExtraTupleSlot(estate, RelationGetDescr(relation),
													 &TTSOpsVirtual);
		MemoryContextSwitchTo(old);
	}
	rri->ri_TrigDesc->trig_insert_before_row = rri->ri_TrigDesc->trig_insert_after_row = false;
}
