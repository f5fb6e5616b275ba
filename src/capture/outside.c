/*-------------------------------------------------------------------------
 *
 * outside.c
 *	  Capture in tables whose row states are outside (table/states.h).
 *
 * There is no state to put into the row before it is written, so all is done after:
 * the row is ours then, and with it its entry.  Only columns that merge by their type
 * get their values before.  A local insert looks for a tombstone once its key is in the
 * index, as tombstone.c wants it.
 *
 * Order.  AFTER ROW triggers of one statement fire when all of its rows are written, and
 * those of the user may write to a row whose own event is still to come.  So events of a
 * row do not come in the order of its versions, and the state speaks of what was captured
 * and not of the version at hand.  What keeps the two together at the end:
 *	 - a change is logged with the values that the row has by now.  So the last event in
 *	   which a column differs has its last value, whichever event that is;
 *	 - a row that has gone by now has an event of its own for that, and what the others
 *	   say of it goes into its tombstone (late.c);
 *	 - a deleted row that is there again stays.
 *
 * No entry.  A row without one is as old as the table's first state, or, if this
 * transaction wrote it, one whose insert was not captured yet or never will be: then it
 * begins to exist now.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/htup_details.h"
#include "access/xact.h"
#include "capture/capture_int.h"
#include "log/xactlog.h"
#include "table/crdt_column.h"
#include "table/lookup.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/* Where something was written. */
typedef struct Event
{
	CvgDb	   *db;
	Relation	relation;
	CvgRel	   *rel;
} Event;

static bool
is_written_here(TupleTableSlot *slot)
{
	return TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(ExecFetchSlotHeapTuple(slot, false, NULL)->t_data));
}

/* Columns come out with other values: the row is written once more. */
static void
replace_values(const Event *e, CvgReplaced *replaced, TupleTableSlot **slot)
{
	if (replaced->n > 0)
		cvg_write_again(e->relation, e->rel, cvg_slice(NULL, 0), replaced, slot);
}

/* Columns that merge by their type go on from those of a row that was there before. */
static void
take_values(const Event *e, CvgSlice image, TupleTableSlot **slot)
{
	CvgReplaced replaced;

	if (!e->rel->desc->merges || image.len == 0)
		return;
	cvg_replaced_init(&replaced, e->rel);
	cvg_crdt_insert_columns(e->rel, *slot, image, true, &replaced);
	replace_values(e, &replaced, slot);
}

/* What merges by its type becomes such as rows have, where no trigger of ours has seen to it. */
static void
keep_values(const Event *e, TupleTableSlot **slot)
{
	CvgReplaced replaced;

	if (!e->rel->desc->merges)
		return;
	cvg_replaced_init(&replaced, e->rel);
	cvg_crdt_keep_columns(e->rel, *slot, &replaced);
	replace_values(e, &replaced, slot);
}

/* Take the tombstone of a key away.  *seen: the row's values were made with it in view. */
static bool
take_tombstone(const Event *e, const CvgKey *key, CvgShelved *grave, bool *seen)
{
	for (;;)
	{
		*seen = e->rel->desc->merges && cvg_tombstone_recall(e->rel, key, grave);
		if (!*seen && !cvg_find_tombstone(e->db, e->rel, key, grave))
			return false;
		if (cvg_shelf_delete(CVG_TOMBSTONES, &grave->tid))
			return true;
	}
}

/*
 * A row begins to exist, over whatever there was of its key: a tombstone, a quarantined
 * row, which stays for those who quarantined it, or an entry whose row went without our
 * hearing of it.
 */
static void
row_begins(const Event *e, TupleTableSlot *slot)
{
	CvgStateEntry entry;
	CvgShelved	other;
	CvgSlice	old = {NULL, 0};
	CvgSlice	image = {NULL, 0};
	CvgReplaced replaced;
	CvgKey		key;
	CvgBuf		state;
	bool		seen;

	cvg_key_of_row(e->rel, slot, old, &key);
	cvg_rel_find_entry(e->rel, &key, NULL, &entry);
	if (ItemPointerIsValid(&entry.tid))
		old = entry.state;
	if (take_tombstone(e, &key, &other, &seen))
	{
		old = cvg_join_states(e->rel, old, other.state);
		image = other.image;
		if (!seen)
			take_values(e, image, &slot);
	}
	if (cvg_shelf_any_quarantined(e->rel->rootid, &e->rel->none_quarantined) &&
		cvg_find_quarantined(e->db, e->rel, &key, &other))
	{
		old = cvg_join_states(e->rel, old, other.state);
		image = other.image;
		take_values(e, image, &slot);
	}
	cvg_buf_init(&state);
	cvg_replaced_init(&replaced, e->rel);
	cvg_write_insert(e->db, e->rel, old, image, slot, &state, &replaced);
	replace_values(e, &replaced, &slot);
	cvg_state_write(e->rel, &key, &entry, cvg_buf_slice(&state));
	cvg_captured_insert(e->rel, slot, cvg_buf_slice(&state), &key);
	cvg_overtake(e->db, e->relation, e->rel, slot, cvg_buf_slice(&state));
}

/* Nothing was captured of this row since it came to be. */
static bool
is_new(const Event *e, TupleTableSlot *oldslot, const CvgKey *key, const CvgStateEntry *entry)
{
	CvgShelved	grave;

	return entry->state.len == 0 ||
		(!ItemPointerIsValid(&entry->tid) &&
		 (is_written_here(oldslot) || cvg_find_tombstone(e->db, e->rel, key, &grave)));
}

static void
row_ends(const Event *e, TupleTableSlot *slot)
{
	CvgStateEntry entry;
	CvgShelved	grave;
	CvgKey		key;

	cvg_key_of_row(e->rel, slot, cvg_slice(NULL, 0), &key);
	cvg_rel_find_entry(e->rel, &key, NULL, &entry);
	if (entry.state.len == 0 ||
		(!ItemPointerIsValid(&entry.tid) && cvg_find_tombstone(e->db, e->rel, &key, &grave)) ||
		(entry.ours && cvg_row_is_there(e->relation, e->rel, &key, SnapshotSelf)))
		return;
	cvg_state_delete(&entry);
	cvg_bury(e->db, e->relation, e->rel, slot, entry.state);
}

static void
row_changes(const Event *e, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	TupleTableSlot *slot = newslot;
	CvgStateEntry entry;
	CvgReplaced replaced;
	CvgSlice	old;
	CvgKey		key;
	CvgBuf		state;

	if (!cvg_find_current(e->relation, e->rel, &slot))
	{
		cvg_captured_late(e->db, e->relation, e->rel, oldslot, newslot, slot);
		return;
	}
	cvg_key_of_row(e->rel, slot, cvg_slice(NULL, 0), &key);
	cvg_rel_find_entry(e->rel, &key, NULL, &entry);
	if (!ItemPointerIsValid(&entry.tid))
		keep_values(e, &slot);
	if (is_new(e, oldslot, &key, &entry))
	{
		row_begins(e, slot);
		return;
	}
	old = entry.state;
	cvg_buf_init(&state);
	cvg_replaced_init(&replaced, e->rel);
	cvg_write_update(e->db, e->rel, old, oldslot, newslot, slot, &state, &replaced);
	replace_values(e, &replaced, &slot);
	cvg_state_write(e->rel, &key, &entry, cvg_buf_slice(&state));
	cvg_captured_update(e->db, e->rel, old, oldslot, slot, cvg_buf_slice(&state), cvg_buf_slice(&state));
	cvg_overtake(e->db, e->relation, e->rel, slot, cvg_buf_slice(&state));
}

void
cvg_outside_capture(CvgDb *db, CvgRel *rel, TriggerData *trigdata)
{
	Event		e = {db, trigdata->tg_relation, rel};
	TupleTableSlot *slot = trigdata->tg_trigslot;

	if (TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event) &&
		!cvg_key_changed(rel, slot, trigdata->tg_newslot))
	{
		row_changes(&e, slot, trigdata->tg_newslot);
		return;
	}
	if (!TRIGGER_FIRED_BY_INSERT(trigdata->tg_event))
		row_ends(&e, slot);
	if (TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event))
		slot = trigdata->tg_newslot;
	if (TRIGGER_FIRED_BY_DELETE(trigdata->tg_event))
		return;
	if (cvg_find_current(e.relation, rel, &slot))
		row_begins(&e, slot);
	else
		cvg_captured_late(db, e.relation, rel, NULL, slot, slot);
}

/* ----------------------------------------------------------------
 *		Before a row is written
 * ----------------------------------------------------------------
 */

void
cvg_outside_stamp(CvgDb *db, CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot,
				 CvgReplaced *replaced)
{
	CvgSlice	image = {NULL, 0};
	CvgShelved	grave;
	CvgKey		key;

	if (oldslot != NULL && !cvg_key_changed(rel, oldslot, newslot))
	{
		cvg_crdt_update_columns(rel, oldslot, newslot, false, replaced);
		return;
	}
	cvg_key_of_row(rel, newslot, image, &key);
	if (cvg_find_tombstone(db, rel, &key, &grave))
	{
		cvg_tombstone_remember(rel, &key, &grave.tid);
		image = grave.image;
	}
	cvg_crdt_insert_columns(rel, newslot, image, false, replaced);
}
