/*-------------------------------------------------------------------------
 *
 * stamp.c
 *	  Before a row is written: it gets its new state.
 *
 * The stamp of an UPDATE is drawn when the row is locked, which the server does before BEFORE ROW
 * triggers run, and that of a DELETE when the row is gone.  So the stamps of the writes to one row
 * ascend in the order in which they happen.  Most UPDATEs do without the trigger: see execstamp.c.
 *
 * An INSERT has no row to lock yet.  It builds on the tombstone that it finds here, and capture.c
 * looks again.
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
#include "replication/capture/truncated_rows.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/crdt_column.h"
#include "storage/table/relcache.h"
#include "storage/tombstone/tombstone.h"
#include "utils/partcache.h"
#include "utils/rel.h"

/* Find the tombstone of the row's key.  The second look notices if it has gone since. */
static bool
first_look(const CvgWriter *w, TupleTableSlot *slot, CvgKey *key, CvgShelved *grave)
{
	cvg_deleters_note_look(w->db, w->rel->rootid);
	if (w->rel->desc->flags & CVG_DESC_KEYLESS)
		return false;			/* its key is its birth, which is new */
	cvg_key_of_row(w->rel, slot, cvg_slice(NULL, 0), key);
	return cvg_tombstone_first_look(w->rel, key, grave) &&
		(cvg_tombstone_counts(w, key, grave) || cvg_find_tombstone(w, key, grave));
}

/*
 * A new row goes on from the deleted one of its key, and so do its columns that merge by their
 * type.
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
	if (w->rel->desc->merges)
		cvg_crdt_insert_columns(w->rel, slot, grave.image, false, replaced);
	state = cvg_write_insert(w, grave.state, grave.image, slot, replaced);
	if (found)
		cvg_tombstone_remember(w->rel, &key, &grave, state);
	return state;
}

static CvgSlice
state_of_update(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
				CvgReplaced *replaced)
{
	CvgSlice	old = cvg_rel_state(w->rel, oldslot);

	if (w->rel->desc->merges)
		cvg_crdt_update_columns(w->rel, oldslot, newslot, old.len == 0, replaced);

	/* a row that was written while our triggers were off begins to exist now */
	if (old.len == 0)
		return cvg_write_insert(w, old, cvg_slice(NULL, 0), newslot, replaced);
	return cvg_write_update(w, old, oldslot, newslot, newslot, replaced);
}

/* The values that a row gets before it is written.  oldslot is NULL for an insert. */
static void
stamp_row(Relation relation, CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot,
		  CvgReplaced *replaced)
{
	CvgWriter	w = {cvg_db(), relation, rel};

	cvg_replaced_init(replaced, rel);
	if (oldslot != NULL && cvg_key_changed(rel, oldslot, newslot))
		oldslot = NULL;
	if (rel->state_attnum == 0)
		cvg_outside_stamp(&w, oldslot, newslot, replaced);
	else
		cvg_replaced_state(replaced, rel->state_attnum,
						   oldslot == NULL ? state_of_insert(&w, newslot, replaced) :
											 state_of_update(&w, oldslot, newslot, replaced));
}

/*
 * The server refuses a row that does not belong in its partition, but with another message and
 * SQLSTATE if a trigger has changed it.  So we leave such a row alone.
 */
static bool
fits_partition(CvgRel *rel, Relation relation, TupleTableSlot *slot)
{
	if (likely(!relation->rd_rel->relispartition))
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

/* Is it the insert of a row that this transaction has truncated?  Then "replaced" is set. */
static inline bool
is_put_back(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot,
			CvgReplaced *replaced)
{
	return unlikely(cvg_rows_truncated) && oldslot == NULL &&
		fits_partition(cvg_rel(relation), relation, newslot) &&
		cvg_put_back_offer(&(CvgWriter) {cvg_db(), relation, cvg_rel(relation)}, newslot, replaced);
}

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
	if (rel == NULL)
		return PointerGetDatum(cvg_restored_stamp(relation, tuple));
	if (!is_put_back(relation, oldslot, newslot, &replaced))
	{
		cvg_guard_write(relation, oldslot, newslot);
		if ((rel->state_attnum == 0 && !rel->desc->merges) ||
			(!update && !fits_partition(rel, relation, newslot)))
			return PointerGetDatum(tuple);
		stamp_row(relation, rel, oldslot, newslot, &replaced);
	}
	return PointerGetDatum(heap_modify_tuple_by_cols(tuple, RelationGetDescr(relation), replaced.n,
													 replaced.attnums, replaced.values,
													 replaced.nulls));
}
