/*-------------------------------------------------------------------------
 *
 * restamp.c
 *	  Giving rows a new state without changing anything else.
 *
 * An UPDATE statement would fire triggers.  session_replication_role does not help: ALWAYS triggers would
 * still fire, under a setting that their owner could not have chosen.  So we write the row through the table
 * and executor functions.  The only user code that runs is in the expressions of indexes, constraints and
 * generated columns, as the table's owner and security-restricted, like in VACUUM and CREATE INDEX.
 *
 * If only the state changes, the constraints still hold, since none of them mentions it.  If other columns
 * change too, we compute generated columns, check constraints, and refuse a move to another partition.
 * A constraint that is NOT VALID counts only for the row of a user's write, as stored rows need not meet it.
 *
 * The server checks foreign keys and deferrable unique constraints in its own triggers, perhaps at commit.
 * These skip a row version that has been replaced, because whoever replaced it has queued a check of the new
 * one.  So we queue those triggers, as an UPDATE does, and no others: the user's triggers get the version that
 * their statement wrote.  If no check is pending and no checked column changes, we queue nothing, for a pending
 * check would make the next ALTER TABLE of the transaction fail.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/xact.h"
#include "executor/nodeModifyTable.h"
#include "storage/rows/restamp.h"
#include "storage/table/guarantees.h"
#include "storage/table/relcache.h"
#include "storage/table/relinfo.h"
#include "storage/table/repack_log.h"
#include "utils/fmgroids.h"
#include "utils/snapmgr.h"

struct CvgRestamp
{
	Relation	rel;
	AttrNumber	state_attnum;
	CvgRel	   *outside;			/* set if the states are not in the rows */
	EState	   *estate;
	ResultRelInfo *rri;
	TupleTableSlot *slot;		/* the new version */
	bool		in_trigger;		/* checks are queued with those of the statement */
	bool		checks_pending; /* the server may have yet to check the rows that we replace */
	List	   *valid_checks;	/* ExprStates of the valid CHECK constraints, once they are needed */
};

/* Reduce our copy of the triggers to those with which the server checks an updated row. */
static void
keep_checks(ResultRelInfo *rri)
{
	TriggerDesc *desc = rri->ri_TrigDesc;
	int			n = 0;

	if (desc == NULL)
		return;
	for (int i = 0; i < desc->numtriggers; i++)
	{
		Oid			function = desc->triggers[i].tgfoid;

		if (function == F_RI_FKEY_CHECK_UPD || function == F_UNIQUE_KEY_RECHECK)
			desc->triggers[n++] = desc->triggers[i];
	}
	desc->numtriggers = n;
	if (n == 0)
		rri->ri_TrigDesc = NULL;
}

CvgRestamp *
cvg_restamp_begin(Relation rel, AttrNumber state_attnum, bool in_trigger)
{
	CvgRestamp *restamp = palloc0(sizeof(CvgRestamp));
	CvgAsOwner	outer;

	restamp->rel = rel;
	restamp->state_attnum = state_attnum;
	restamp->outside = state_attnum == 0 ? cvg_rel(rel) : NULL;
	restamp->slot = table_slot_create(rel, NULL);
	restamp->estate = CreateExecutorState();
	restamp->rri = makeNode(ResultRelInfo);
	InitResultRelInfo(restamp->rri, rel, 0, NULL, 0);
	keep_checks(restamp->rri);
	restamp->estate->es_opened_result_relations = list_make1(restamp->rri);
	outer = cvg_as_owner_of(rel, CVG_SETTINGS_IF_CODE);
	ExecOpenIndices(restamp->rri, false);	/* simplifies expressions, which may run them */
	cvg_as_owner_end(&outer);
	restamp->in_trigger = in_trigger;
	restamp->checks_pending = in_trigger || AfterTriggerPendingOnRel(RelationGetRelid(rel));
	if (!in_trigger)
		AfterTriggerBeginQuery();
	return restamp;
}

void
cvg_restamp_skip_indexes(CvgRestamp *restamp)
{
	for (int i = 0; i < restamp->rri->ri_NumIndices; i++)
		restamp->rri->ri_IndexRelationInfo[i]->ii_ReadyForInserts = false;
}

/* Put the row with its new state into restamp->slot. */
static void
form_row(CvgRestamp *restamp, TupleTableSlot *slot, CvgSlice state, CvgReplaced *replaced)
{
	HeapTuple	old = ExecCopySlotHeapTuple(slot);
	int			attnum;
	Datum		value;
	bool		isnull;
	CvgReplaced own = {0, &attnum, &value, &isnull};
	CvgReplaced *r = replaced != NULL ? replaced : &own;
	HeapTuple	fresh;

	if (restamp->outside == NULL && state.len == 0)
		cvg_replaced_add(r, restamp->state_attnum, (Datum) 0, true);
	else if (restamp->outside == NULL)
		cvg_replaced_state(r, restamp->state_attnum, state);
	fresh = heap_modify_tuple_by_cols(old, RelationGetDescr(restamp->rel),
									  r->n, r->attnums, r->values, r->nulls);
	heap_freetuple(old);
	if (restamp->outside == NULL && state.len > 0)
		pfree(DatumGetPointer(r->values[r->n - 1]));
	fresh->t_tableOid = RelationGetRelid(restamp->rel);
	ExecForceStoreHeapTuple(fresh, restamp->slot, true);
	restamp->slot->tts_tableOid = RelationGetRelid(restamp->rel);	/* expressions may read it */
}

/* Does the new version meet the CHECK and NOT NULL constraints that all stored rows meet? */
static bool
meets_valid_constraints(CvgRestamp *restamp)
{
	TupleDesc	desc = RelationGetDescr(restamp->rel);
	ExprContext *context = GetPerTupleExprContext(restamp->estate);

	for (int i = 0; i < desc->natts; i++)
	{
		if (cvg_column_has_no_nulls(desc, i) && slot_attisnull(restamp->slot, i + 1))
			return false;
	}
	if (restamp->valid_checks == NIL)
	{
		MemoryContext old = MemoryContextSwitchTo(restamp->estate->es_query_cxt);

		for (int i = 0; i < desc->constr->num_check; i++)
		{
			ConstrCheck *check = &desc->constr->check[i];
			Expr	   *expr = check->ccvalid ? cvg_check_expression(restamp->rel, check) : NULL;

			restamp->valid_checks = lappend(restamp->valid_checks,
											ExecPrepareExpr(expr, restamp->estate));
		}
		MemoryContextSwitchTo(old);
	}
	context->ecxt_scantuple = restamp->slot;
	foreach_ptr(ExprState, check, restamp->valid_checks)
	{
		if (!ExecCheck(check, context))
			return false;
	}
	return true;
}

/* Other columns than the state have changed: compute generated columns, and check constraints. */
static void
complete_row(CvgRestamp *restamp)
{
	TupleConstr *constr = RelationGetDescr(restamp->rel)->constr;

	if (constr != NULL && constr->has_generated_stored)
		ExecComputeStoredGenerated(restamp->rri, restamp->estate, restamp->slot, CMD_INSERT);
	if (constr != NULL && (restamp->in_trigger || !meets_valid_constraints(restamp)))
		ExecConstraints(restamp->rri, restamp->slot, restamp->estate);
	if (restamp->rel->rd_rel->relispartition &&
		!ExecPartitionCheck(restamp->rri, restamp->slot, restamp->estate, false))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("row of partition \"%s\" would have to move to another partition",
						RelationGetRelationName(restamp->rel)),
				 errdetail("Its concurrent versions belong to different partitions, and the new strategy selects a different version."),
				 errhint("Resolve its conflict with converge.resolve() first.")));
}

/* May these new values change a column of one of the table's foreign keys? */
static bool
changes_reference(Relation rel, const CvgReplaced *replaced)
{
	foreach_node(ForeignKeyCacheInfo, key, RelationGetFKeyList(rel))
	{
		for (int i = 0; i < key->nkeys; i++)
		{
			bool		changes = TupleDescAttr(RelationGetDescr(rel), key->conkey[i] - 1)->attgenerated;

			for (int k = 0; k < replaced->n; k++)
				changes |= replaced->attnums[k] == key->conkey[i];
			if (changes)
				return true;
		}
	}
	return false;
}

void
cvg_restamp_row(CvgRestamp *restamp, TupleTableSlot *slot, CvgSlice state,
				CvgReplaced *replaced)
{
	bool		others = replaced != NULL && replaced->n > 0;
	Snapshot	snapshot;
	List	   *recheck;
	CvgAsOwner	outer;

	if (restamp->outside != NULL && state.len > 0)
	{
		CvgStateLookup lookup;
		CvgKey		key;

		cvg_key_of_row(restamp->outside, slot, cvg_slice(NULL, 0), &key);
		cvg_state_find(restamp->outside, &key, NULL, &lookup);
		if (!cvg_slice_eq(lookup.state, state))
			cvg_state_write(restamp->outside, &key, &lookup, state);
	}
	if (restamp->outside != NULL && !others)
		return;
	/* the row may have been inserted by the command that we are in */
	CommandCounterIncrement();
	form_row(restamp, slot, state, replaced);

	outer = cvg_as_owner_of(restamp->rel, CVG_SETTINGS_IF_CODE);
	if (others)
		complete_row(restamp);
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	recheck = cvg_update_row(restamp->rri, restamp->estate, &slot->tts_tid, restamp->slot,
							 snapshot);
	UnregisterSnapshot(snapshot);
	cvg_as_owner_end(&outer);
	if (restamp->checks_pending || (others && (recheck != NIL || changes_reference(restamp->rel, replaced))))
		ExecARUpdateTriggers(restamp->estate, restamp->rri, NULL, NULL, &slot->tts_tid, NULL,
							 restamp->slot, recheck, NULL, false);
	list_free(recheck);
	if (restamp->in_trigger)
		cvg_repack_log_later(restamp->rel, &restamp->slot->tts_tid);
	else
		cvg_repack_log(restamp->rel, slot, restamp->slot);

	ResetPerTupleExprContext(restamp->estate);
	CommandCounterIncrement();
}

TupleTableSlot *
cvg_restamp_written(CvgRestamp *restamp)
{
	return restamp->slot;
}

void
cvg_restamp_end(CvgRestamp *restamp)
{
	if (!restamp->in_trigger)
		AfterTriggerEndQuery(restamp->estate);
	ExecCloseIndices(restamp->rri);
	ExecResetTupleTable(restamp->estate->es_tupleTable, false);
	ExecDropSingleTupleTableSlot(restamp->slot);
	FreeExecutorState(restamp->estate);
	pfree(restamp->rri);
	pfree(restamp);
}

TupleTableSlot *
cvg_copy_row(Relation rel, TupleTableSlot *slot)
{
	/* with a description of its own, the slot goes with the memory context */
	TupleDesc	desc = CreateTupleDescCopy(RelationGetDescr(rel));
	TupleTableSlot *copy = MakeSingleTupleTableSlot(desc, &TTSOpsHeapTuple);

	ExecStoreHeapTuple(ExecCopySlotHeapTuple(slot), copy, false);
	copy->tts_tid = slot->tts_tid;
	return copy;
}

TupleTableSlot *
cvg_restamp_end_with(CvgRestamp *restamp)
{
	TupleTableSlot *copy = cvg_copy_row(restamp->rel, restamp->slot);

	cvg_restamp_end(restamp);
	return copy;
}
