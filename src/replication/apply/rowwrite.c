/*-------------------------------------------------------------------------
 *
 * rowwrite.c
 *	  Insert, update, delete one row; insert many.
 *
 * An insert is speculative: other inserters of its key wait for our token,
 * and if the key is there already the insert is undone without a
 * subtransaction and the caller finds the row that is in the way.
 *
 * Failed CHECKs, and rows that are in the way in other unique indexes, are looked for before
 * anything is written (rowcheck.c).  If such a row appears in between, an insert looks again, and an
 * update is a serialization failure, after which the whole transaction is retried.  The index of a
 * deferrable constraint reports no conflict but asks for a later check, which the server would make
 * in a trigger that does not fire here; we treat that as a conflict too.
 *
 * A bulk insert looks for nothing beforehand.  If an index reports a conflict, all its rows are
 * deleted again, and no other transaction ever sees them.
 *
 * Crash.  Nothing here outlives the transaction.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_trigger.h"
#include "node/backend/scope.h"
#include "node/backend/varlena.h"
#include "replication/apply/rowstore.h"
#include "replication/schema_calls.h"
#include "storage/history/first_value.h"
#include "storage/lmgr.h"
#include "storage/table/relrow.h"
#include "storage/table/repack_log.h"
#include "utils/snapmgr.h"

static void
begin_write(CvgTarget *target)
{
	Assert(cvg_runs_as_owner(target->store->relid));
	ResetPerTupleExprContext(target->estate);
	target->estate->es_output_cid = GetCurrentCommandId(true);
}

/* ----------------------------------------------------------------
 *		States
 * ----------------------------------------------------------------
 */

static void
look_up_state(CvgTarget *target, CvgKey *key)
{
	cvg_key_of_row(target->info, target->found, cvg_slice(NULL, 0), key);
	if (!target->looked_up)
		cvg_rel_find_state(target->info, key, NULL, &target->lookup);
	target->looked_up = true;
}

CvgSlice
cvg_row_state(CvgTarget *target)
{
	CvgKey		key;

	if (target->info->state_attnum != 0)
		return cvg_rel_state(target->info, target->found);
	look_up_state(target, &key);
	return target->lookup.state;
}

void
cvg_row_set_state(CvgTarget *target, Datum state)
{
	cvg_rel_set_state(target->info, target->fresh, state);
	target->state = cvg_varlena_slice((struct varlena *) DatumGetPointer(state));
}

/* After a write, update a state that is outside the table.  The row was in target->found. */
static void
write_state(CvgTarget *target, bool deleted)
{
	bool		found_early = target->looked_up;
	CvgKey		key;

	if (target->info->state_attnum != 0)
		return;
	look_up_state(target, &key);
	if (found_early)
		cvg_state_confirm(target->info, &key, &target->lookup);
	if (deleted)
		cvg_state_delete(target->info, &key, &target->lookup);
	else
		cvg_state_write(target->info, &key, &target->lookup, target->state);
	target->looked_up = false;
}

/* ----------------------------------------------------------------
 *		Rows
 * ----------------------------------------------------------------
 */

pg_noinline static void
raise_rival_appeared(CvgTarget *target)
{
	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("could not write a row of table \"%s\" due to a concurrent write of the same unique value",
					RelationGetRelationName(target->rel))));
}

/* Make the index entries of a new row; false if another row is in the way. */
static bool
index_new_row(CvgTarget *target, TupleTableSlot *slot)
{
	bool		conflict = false;

	return cvg_insert_index_tuples(target->rri, slot, target->estate, false, true, &conflict, NIL, false) == NIL && !conflict;
}

/* false when the key, or another unique value, is there already */
static bool
insert_speculatively(CvgTarget *target)
{
	TransactionId xid = GetCurrentTransactionId();
	uint32		token = SpeculativeInsertionLockAcquire(xid);
	bool		inserted;

	table_tuple_insert_speculative(target->rel, target->fresh,
								   target->estate->es_output_cid, 0, NULL, token);
	inserted = index_new_row(target, target->fresh);
	table_tuple_complete_speculative(target->rel, target->fresh, token, inserted);
	SpeculativeInsertionLockRelease(xid);
	return inserted;
}

/* Tell the table's sequences of a row that is to be inserted, while its entry is being applied. */
void
cvg_row_announce(CvgTarget *target, TupleTableSlot *slot)
{
	cvg_ids_row_arrived(target->rel, target->info->rootid, NULL, slot);
}

CvgWrite
cvg_row_insert(CvgTarget *target, CvgViolation *violation)
{
	cvg_row_announce(target, target->fresh);
	begin_write(target);
	if (TRIGGER_FOR_INSERT(target->fires_before) &&
		!ExecBRInsertTriggers(target->estate, target->rri, target->fresh))
		return CVG_WRITE_SKIPPED;
	if (!cvg_row_complete(target, true, violation) || cvg_row_violates(target, false, violation))
		return CVG_WRITE_VIOLATES;

	if (!target->has_unique)
	{
		table_tuple_insert(target->rel, target->fresh, target->estate->es_output_cid, 0, NULL);
		if (cvg_insert_index_tuples(target->rri, target->fresh, target->estate, false, false, NULL, NIL, false) != NIL)
			raise_rival_appeared(target);
	}
	else if (!insert_speculatively(target))
	{
		CommandCounterIncrement();
		return CVG_WRITE_RETRY;
	}
	if (target->info->state_attnum == 0)
		cvg_states_write_rows(target->info, &target->fresh, &target->state, 1);
	if (target->fires_after)
		ExecARInsertTriggers(target->estate, target->rri, target->fresh, NIL, NULL);
	CommandCounterIncrement();
	return CVG_WRITE_OK;
}

/* Delete rows that we have just inserted. */
static void
take_back(CvgTarget *target, TupleTableSlot **slots, int n)
{
	begin_write(target);
	for (int i = 0; i < n; i++)
	{
		TM_Result	result = cvg_table_tuple_delete(target->rel, &slots[i]->tts_tid, target->estate->es_output_cid,
													GetActiveSnapshot());

		if (result != TM_Ok)
			elog(ERROR, "unexpected result %d while removing a speculatively written row", (int) result);
	}
	CommandCounterIncrement();
}

bool
cvg_rows_insert(CvgTarget *target, TupleTableSlot **slots, const CvgSlice *states, int n,
				bool (*refuse) (void *arg), void *arg)
{
	bool		ok = true;

	begin_write(target);
	for (int i = 0; i < n; i++)
	{
		ResetPerTupleExprContext(target->estate);
		cvg_row_generate(target, slots[i]);
		if (cvg_row_failed_check(target, slots[i]) != NULL)
			return false;
	}
	table_multi_insert(target->rel, slots, n, target->estate->es_output_cid, 0, NULL);
	for (int i = 0; i < n && ok; i++)
	{
		ResetPerTupleExprContext(target->estate);
		ok = index_new_row(target, slots[i]);
	}
	CommandCounterIncrement();
	ok = ok && !refuse(arg);
	if (!ok)
		take_back(target, slots, n);
	else if (target->info->state_attnum == 0)
		cvg_states_write_rows(target->info, slots, states, n);
	return ok;
}

/* Turn the table AM's result into OK or RETRY, or raise an error. */
static CvgWrite
write_result(CvgTarget *target, TM_Result result)
{
	if (result == TM_SelfModified)
		ereport(ERROR,
				(errcode(ERRCODE_TRIGGERED_DATA_CHANGE_VIOLATION),
				 errmsg("row of table \"%s\" was modified by a trigger fired by its replicated change",
						RelationGetRelationName(target->rel))));
	if (result != TM_Ok && result != TM_Updated && result != TM_Deleted)
		elog(ERROR, "unexpected result %d while writing a row", (int) result);
	return result == TM_Ok ? CVG_WRITE_OK : CVG_WRITE_RETRY;
}

/* Lock the row that was found, and fire the user's BEFORE triggers: for an update to slot, or else for a delete. */
static CvgWrite
fire_before(CvgTarget *target, TupleTableSlot *slot)
{
	ItemPointerData tid = target->found->tts_tid;
	TM_FailureData tmfd;
	TM_Result	locked = table_tuple_lock(target->rel, &tid, GetActiveSnapshot(), target->other, GetCurrentCommandId(true),
										  LockTupleExclusive, LockWaitBlock, 0, &tmfd);

	ExecClearTuple(target->other);
	if (locked != TM_Ok)
		return CVG_WRITE_RETRY;
	return cvg_fire_before_row(target->estate, target->rri, &tid, slot) ? CVG_WRITE_OK : CVG_WRITE_SKIPPED;
}

/* Replace the row that was found with target->fresh.  "fires" says whether the user's triggers do. */
static CvgWrite
update_row(CvgTarget *target, Bitmapset *changed, bool fires, CvgViolation *violation)
{
	ItemPointerData tid = target->found->tts_tid;
	TU_UpdateIndexes update_indexes;
	List	   *recheck = NIL;
	CvgWrite	result;

	cvg_ids_row_arrived(target->rel, target->info->rootid, target->found, target->fresh);
	begin_write(target);
	if (target->rri->ri_TrigDesc != NULL)
		cvg_set_updated_cols(target->estate, changed);
	if (fires && TRIGGER_FOR_UPDATE(target->fires_before) && (result = fire_before(target, target->fresh)) != CVG_WRITE_OK)
		return result;
	if (!cvg_row_complete(target, true, violation) || cvg_row_violates(target, true, violation))
		return CVG_WRITE_VIOLATES;

	/* a key says where its row belongs; other rows go through quarantine, from which they are routed again before the commit */
	if ((target->info->desc->flags & CVG_DESC_KEYLESS) && target->rel->rd_rel->relispartition &&
		!ExecPartitionCheck(target->rri, target->fresh, target->estate, false))
	{
		*violation = (CvgViolation) {RelationGetRelationName(target->rel), true};
		return CVG_WRITE_VIOLATES;
	}
	result = write_result(target, cvg_table_tuple_update(target->rel, &tid, target->fresh, target->estate->es_output_cid,
														 GetActiveSnapshot(), &update_indexes));
	if (result != CVG_WRITE_OK)
		return result;
	if (update_indexes != TU_None && target->rri->ri_NumIndices > 0)
	{
		bool		conflict = false;

		recheck = cvg_insert_index_tuples(target->rri, target->fresh, target->estate,
										  true, target->nrivals > 0, &conflict, NIL,
										  update_indexes == TU_Summarizing);
		for (int i = 0; recheck != NIL && i < target->nrivals && !conflict; i++)
			conflict = list_member_oid(recheck, RelationGetRelid(target->rivals[i].index)) &&
				cvg_rival_changed(target, &target->rivals[i]);
		if (conflict)
			raise_rival_appeared(target);
	}
	write_state(target, false);
	if (!fires)
		cvg_repack_log(target->rel, target->found, target->fresh);
	else if (target->fires_after)
		ExecARUpdateTriggers(target->estate, target->rri, NULL, NULL, &tid, NULL,
							 target->fresh, recheck, NULL, false);
	list_free(recheck);
	CommandCounterIncrement();
	return CVG_WRITE_OK;
}

CvgWrite
cvg_row_update(CvgTarget *target, Bitmapset *changed, CvgViolation *violation)
{
	return update_row(target, changed, true, violation);
}

CvgWrite
cvg_row_update_passively(CvgTarget *target, CvgViolation *violation)
{
	volatile CvgWrite result;

	CVG_SUSPEND(CVG_UNPROVEN_CONSTRAINTS);
	{
		result = update_row(target, NULL, false, violation);
	}
	CVG_END_SCOPE();
	return result;
}

CvgWrite
cvg_row_delete(CvgTarget *target)
{
	ItemPointerData tid = target->found->tts_tid;
	CvgWrite	result;

	begin_write(target);
	if (TRIGGER_FOR_DELETE(target->fires_before) && (result = fire_before(target, NULL)) != CVG_WRITE_OK)
		return result;
	result = write_result(target, cvg_table_tuple_delete(target->rel, &tid, target->estate->es_output_cid,
														 GetActiveSnapshot()));
	if (result != CVG_WRITE_OK)
		return result;
	write_state(target, true);
	if (target->fires_after)
		ExecARDeleteTriggers(target->estate, target->rri, &tid, NULL, NULL, false);
	CommandCounterIncrement();
	return CVG_WRITE_OK;
}

void
cvg_row_set_default(CvgTarget *target, TupleTableSlot *slot, int column, CvgSlice state)
{
	int			att = target->info->columns[column].attnum - 1;
	Datum		value = (Datum) 0;

	if (target->info->desc->columns[column].flags & CVG_COL_GENERATED)
		return;
	if (target->defaults == NULL)
		target->defaults = MemoryContextAllocZero(target->store->mcxt,
												  RelationGetDescr(target->rel)->natts * sizeof(ExprState *));
	if (target->defaults[att] == NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(target->store->mcxt);
		Expr	   *expr = (Expr *) build_column_default(target->rel, att + 1);

		if (expr != NULL)
			target->defaults[att] = ExecInitExpr(cvg_plan_expression(expr), NULL);
		MemoryContextSwitchTo(old);
	}
	slot->tts_isnull[att] = true;
	if (target->defaults[att] != NULL)
	{
		int			nest = 0;

		cvg_pin_formats(&nest); /* the same value on every node */
		value = cvg_run_expression(target->defaults[att], GetPerTupleExprContext(target->estate), &slot->tts_isnull[att]);
		cvg_codec_leave(nest);
	}
	slot->tts_values[att] = cvg_first_value(target->info, column, state, value, slot->tts_isnull[att]);
}
