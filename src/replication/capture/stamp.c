/*-------------------------------------------------------------------------
 *
 * stamp.c
 *	  Giving a row its new state before it is written.
 *
 * This is the first of the two steps of a local write; capture.c has the second.  To *stamp* a row
 * is to compute its new state, which has a timestamp for this write, and the values of its CRDT
 * columns.  The BEFORE ROW trigger function stamp() does that.  Faster paths call cvg_stamp()
 * instead: execstamp.c for most UPDATEs, execinserted.c and copy_from.c.
 *
 * An UPDATE gets its timestamp when the row is locked, which the server does before BEFORE ROW
 * triggers run, and a DELETE when the row is gone.  So the timestamps of the writes to one row
 * ascend in the order in which they happen.
 *
 * An INSERT has no row to lock yet.  Its state builds on the tombstone that it finds at this *first
 * look*.  A concurrent delete may write one after that, so capture.c takes a *second look* once the
 * key is in the index.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "executor/executor.h"
#include "node/backend/scope.h"
#include "optimizer/optimizer.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "replication/capture/tenures.h"
#include "replication/capture/truncated_rows.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/merge/crdt_column.h"
#include "storage/table/relcache.h"
#include "storage/tombstone/tombstone.h"
#include "utils/partcache.h"
#include "utils/rel.h"

/*
 * Compute the key of a row that is about to be inserted, and find its tombstone.  Returns false if
 * there is none.  The second look notices if the tombstone has been replaced since.
 */
static bool
first_look(const CvgWriter *w, TupleTableSlot *slot, CvgKey *key, CvgShelved *grave)
{
	/* so that we can tell later whether anybody has deleted from the table since */
	cvg_deleters_note_look(w->db, w->rel->rootid);
	if (w->rel->desc->flags & CVG_DESC_KEYLESS)
		return false;			/* a keyless row has a new birth, and so no tombstone */
	cvg_key_of_row(w->rel, slot, cvg_slice(NULL, 0), key);

	/* a tombstone does not count once all nodes may have removed theirs; look for another then */
	return cvg_tombstone_first_look(w->rel, key, grave) &&
		(cvg_tombstone_counts(w, key, grave) || cvg_find_tombstone(w, key, grave));
}

/*
 * Return the state for a row that is about to be inserted, and add the values of its CRDT columns
 * to "replaced".  Both continue from the deleted row of its key, if this is that row again.
 */
static CvgSlice
state_of_insert(const CvgWriter *w, TupleTableSlot *slot, CvgReplaced *replaced)
{
	CvgShelved	grave;
	CvgKey		key;
	bool		found = first_look(w, slot, &key, &grave);
	CvgSlice	state;

	if (!found)
		grave.state = grave.image = cvg_slice(NULL, 0);
	else
		cvg_vacate(w, &key, &grave);
	if (w->rel->desc->merges)
		cvg_crdt_insert_columns(w->rel, slot, grave.image, false, replaced);
	state = cvg_write_insert(w, grave.state, slot, replaced);

	/* tell the second look which tombstone the row builds on */
	if (found)
		cvg_tombstone_remember(w->rel, &key, &grave, state);
	return state;
}

/*
 * Return the state for the new version of an updated row, and add the values of its CRDT columns to
 * "replaced".
 */
static CvgSlice
state_of_update(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
				CvgReplaced *replaced)
{
	CvgSlice	old = cvg_rel_state(w->rel, oldslot);

	if (w->rel->desc->merges)
		cvg_crdt_update_columns(w->rel, oldslot, newslot, old.len == 0, replaced);

	/* a row that was written with our triggers disabled has no state, and counts as new */
	if (old.len == 0)
		return cvg_write_insert(w, old, newslot, replaced);
	return cvg_write_update(w, old, oldslot, newslot, newslot, replaced);
}

/*
 * Set "replaced" to the values that a row must get before it is written: its state, if that is in a
 * column, and its CRDT columns.  oldslot is NULL for an insert.
 */
static void
stamp_row(Relation relation, CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot,
		  CvgReplaced *replaced)
{
	CvgWriter	w = {cvg_db(), relation, rel};

	cvg_replaced_init(replaced, rel);

	/* all nodes identify a row by its key, so a change of the key is a delete and an insert */
	if (oldslot != NULL && cvg_key_changed(rel, oldslot, newslot))
		oldslot = NULL;
	if (oldslot != NULL && rel->state_attnum != 0)
		w.statement = cvg_updating_statement(NULL);

	/* state_attnum is 0 if the states are outside the table */
	if (rel->state_attnum == 0)
		cvg_outside_stamp(&w, oldslot, newslot, replaced);
	else
		cvg_replaced_state(replaced, rel->state_attnum,
						   oldslot == NULL ? state_of_insert(&w, newslot, replaced) :
											 state_of_update(&w, oldslot, newslot, replaced));
}

/*
 * Does a row satisfy the partition constraint of this relation, if it has one?
 *
 * We leave a row alone that does not.  The server refuses it in any case, but with another message
 * and SQLSTATE if a trigger has changed it.
 */
bool
cvg_fits_partition(Relation relation, TupleTableSlot *slot)
{
	CvgRel	   *rel = relation->rd_rel->relispartition ? cvg_rel(relation) : NULL;

	if (likely(rel == NULL))
		return true;
	if (rel->partition_context == NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(rel->mcxt);

		rel->partition_check =
			ExecInitCheck((List *) expression_planner((Expr *) RelationGetPartitionQual(relation)),
						  NULL);
		rel->partition_context = CreateStandaloneExprContext();
		MemoryContextSwitchTo(old);
	}
	ResetExprContext(rel->partition_context);
	rel->partition_context->ecxt_scantuple = slot;
	return ExecCheck(rel->partition_check, rel->partition_context);
}

/*
 * Is this the insert of a row that the transaction has truncated, with the same values
 * (put_back.c)?  If so, "replaced" is set to give the row its former state.
 */
static inline bool
is_put_back(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot,
			CvgReplaced *replaced)
{
	return unlikely(cvg_rows_truncated) && oldslot == NULL &&
		cvg_fits_partition(relation, newslot) &&
		cvg_put_back_offer(&(CvgWriter) {cvg_db(), relation, cvg_rel(relation)}, newslot, replaced);
}

/*
 * Stamp a new row version in place, and reserve its values in indexes that are unique across nodes,
 * as the trigger does.  newslot must be virtual; its new values are allocated in the current
 * context.  oldslot is NULL for an insert.
 */
void
cvg_stamp(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	CvgReplaced replaced;

	if (!is_put_back(relation, oldslot, newslot, &replaced))
	{
		cvg_guard_write(relation, oldslot, newslot);
		stamp_row(relation, cvg_rel(relation), oldslot, newslot, &replaced);
	}
	cvg_set_values(newslot, &replaced);
}

/*
 * BEFORE ROW trigger function: reserve the row's values in indexes that are unique across nodes,
 * and return the row with its new state.  Does nothing for a delete, during apply, or if
 * session_replication_role keeps the write local (cvg_passes_over()).
 */
CVG_FUNCTION(stamp)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;
	CvgRel	   *rel = cvg_trigger_rel(fcinfo, "stamp");
	Relation	relation = trigdata->tg_relation;
	bool		update = TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event);
	HeapTuple	tuple = update ? trigdata->tg_newtuple : trigdata->tg_trigtuple;
	TupleTableSlot *oldslot = update ? trigdata->tg_trigslot : NULL;
	TupleTableSlot *newslot = update ? trigdata->tg_newslot : trigdata->tg_trigslot;
	CvgReplaced replaced;

	if (cvg_is_applying() || TRIGGER_FIRED_BY_DELETE(trigdata->tg_event) ||
		cvg_passes_over(relation->trigdesc))
		return PointerGetDatum(tuple);

	/* the table comes from a dump, and is not replicated yet */
	if (rel == NULL)
		return PointerGetDatum(cvg_restored_stamp(trigdata));
	if (!is_put_back(relation, oldslot, newslot, &replaced))
	{
		cvg_guard_write(relation, oldslot, newslot);
		if ((rel->state_attnum == 0 && !rel->desc->merges && !(update && cvg_has_counters(rel))) ||
			(!update && !cvg_fits_partition(relation, newslot)))
			return PointerGetDatum(tuple);
		stamp_row(relation, rel, oldslot, newslot, &replaced);
	}
	return PointerGetDatum(heap_modify_tuple_by_cols(tuple, RelationGetDescr(relation), replaced.n,
													 replaced.attnums, replaced.values,
													 replaced.nulls));
}
