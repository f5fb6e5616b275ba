/*-------------------------------------------------------------------------
 *
 * outside_states.c
 *	  Capture in tables whose row states are outside (storage/table/states.h).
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
 *	   say of it goes into its tombstone (late_events.c);
 *	 - a deleted row that is there again stays.  If its values merge, it is deleted and inserted
 *	   once more (late_events.c).
 *
 * No entry.  A row without one is as old as the table's first state, or, if this
 * transaction wrote it, one whose insert was not captured yet or never will be: then it
 * begins to exist now.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/xact.h"
#include "replication/capture/capture_int.h"
#include "storage/table/crdt_column.h"
#include "storage/table/lookup.h"
#include "utils/snapmgr.h"

static bool
is_written_here(TupleTableSlot *slot)
{
	return TransactionIdIsCurrentTransactionId(
		HeapTupleHeaderGetXmin(ExecFetchSlotHeapTuple(slot, false, NULL)->t_data));
}

/* Columns come out with other values: the row is written once more. */
static void
replace_values(const CvgWriter *w, CvgReplaced *replaced, TupleTableSlot **slot)
{
	if (replaced->n > 0)
		cvg_write_again(w, cvg_slice(NULL, 0), replaced, slot);
}

/* Columns that merge by their type go on from those of a row that was there before. */
static void
take_values(const CvgWriter *w, CvgSlice image, TupleTableSlot **slot)
{
	CvgReplaced replaced;

	if (!w->rel->desc->merges || image.len == 0)
		return;
	cvg_replaced_init(&replaced, w->rel);
	cvg_crdt_insert_columns(w->rel, *slot, image, true, &replaced);
	replace_values(w, &replaced, slot);
}

/* What merges by its type becomes such as rows have, where no trigger of ours has seen to it. */
static void
keep_values(const CvgWriter *w, TupleTableSlot **slot)
{
	CvgReplaced replaced;

	if (!w->rel->desc->merges)
		return;
	cvg_replaced_init(&replaced, w->rel);
	cvg_crdt_keep_columns(w->rel, *slot, &replaced);
	replace_values(w, &replaced, slot);
}

/* Take the tombstone of a key away.  *seen: the row's values were made with it in view. */
static bool
take_tombstone(const CvgWriter *w, const CvgKey *key, CvgShelved *grave, bool *seen)
{
	for (;;)
	{
		*seen = w->rel->desc->merges &&
			cvg_tombstone_recall(w->rel, key, cvg_slice(NULL, 0), grave);
		if (!*seen && !cvg_find_tombstone(w, key, grave))
			return false;
		if (cvg_shelf_delete(CVG_TOMBSTONES, &grave->tid))
			return true;
	}
}

/*
 * The state of a row whose key has no past, as most have not; or an empty one if it has an entry.
 */
static CvgSlice
try_first_state(const CvgWriter *w, const CvgKey *key, TupleTableSlot *slot)
{
	CvgSlice	none = {NULL, 0};
	CvgSlice	state;

	if (w->rel->has_strategies || !cvg_states_few())
		return none;
	state = cvg_write_insert(w, none, none, slot, NULL);
	return cvg_state_add(w->rel, key, state) ? state : none;
}

/*
 * A row begins to exist, over whatever there was of its key: a tombstone, a quarantined
 * row, which stays for those who quarantined it, or an entry whose row went without our
 * hearing of it.
 */
static CvgSlice
row_begins(const CvgWriter *w, TupleTableSlot **slot)
{
	CvgStateEntry entry;
	CvgShelved	other;
	CvgSlice	old = {NULL, 0};
	CvgSlice	image = {NULL, 0};
	CvgReplaced replaced;
	CvgKey		key;
	CvgSlice	state = {NULL, 0};
	bool		seen;

	cvg_key_of_row(w->rel, *slot, old, &key);
	if (take_tombstone(w, &key, &other, &seen))
	{
		old = other.state;
		image = other.image;
		if (!seen)
			take_values(w, image, slot);
	}
	if (cvg_find_quarantined(w, &key, &other))
	{
		old = cvg_join_states(w->rel, old, other.state);
		image = other.image;
		take_values(w, image, slot);
	}
	if (old.len == 0)
		state = try_first_state(w, &key, *slot);
	if (state.len == 0)
	{
		cvg_rel_find_entry(w->rel, &key, NULL, &entry);
		if (entry.exists)
			old = cvg_join_states(w->rel, entry.state, old);
		cvg_replaced_init(&replaced, w->rel);
		state = cvg_write_insert(w, old, image, *slot, &replaced);
		replace_values(w, &replaced, slot);
		cvg_state_write(w->rel, &key, &entry, state);
	}
	cvg_log_inserted(w, *slot, state);
	return state;
}

/* Nothing was captured of this row since it came to be. */
static bool
is_new(const CvgWriter *w, TupleTableSlot *oldslot, const CvgKey *key, const CvgStateEntry *entry)
{
	CvgShelved	grave;

	return entry->state.len == 0 ||
		(!entry->exists &&
		 (is_written_here(oldslot) || cvg_find_tombstone(w, key, &grave)));
}

/*
 * The key was inserted again.  Other nodes would merge the new row's values with those of the
 * deleted one.
 */
static TupleTableSlot *
deleted_late(const CvgWriter *w, TupleTableSlot *slot, const CvgKey *key, CvgStateEntry *entry)
{
	CvgSlice	state = entry->exists ? entry->state : cvg_slice(NULL, 0);
	TupleTableSlot *successor;

	if (!w->rel->desc->merges || !cvg_is_replaced_here(slot))
		return NULL;
	successor = cvg_row_written_since(w->relation, w->rel, key,
									  HeapTupleHeaderGetCmax(
										  ExecFetchSlotHeapTuple(slot, false, NULL)->t_data));
	if (successor == NULL)
		return NULL;
	cvg_state_delete(w->rel, key, entry);
	return cvg_bury_both(w, slot, successor, key, state);
}

TupleTableSlot *
cvg_outside_deleted(const CvgWriter *w, TupleTableSlot *slot)
{
	CvgStateEntry entry;
	CvgShelved	grave;
	CvgKey		key;

	cvg_key_of_row(w->rel, slot, cvg_slice(NULL, 0), &key);
	cvg_rel_find_entry(w->rel, &key, NULL, &entry);
	if ((!entry.exists && cvg_find_tombstone(w, &key, &grave)) ||
		(entry.ours && cvg_row_is_there(w->relation, w->rel, &key, SnapshotSelf)))
		return deleted_late(w, slot, &key, &entry);
	if (entry.state.len == 0)
		return NULL;
	cvg_state_delete(w->rel, &key, &entry);
	(void) cvg_bury(w, slot, entry.state);
	return NULL;
}

CvgSlice
cvg_outside_written(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
					TupleTableSlot **last)
{
	CvgStateEntry entry;
	CvgReplaced replaced;
	CvgKey		key;
	CvgSlice	old;
	CvgSlice	state;

	if (oldslot == NULL)
		return row_begins(w, last);
	cvg_key_of_row(w->rel, *last, cvg_slice(NULL, 0), &key);
	cvg_rel_find_entry(w->rel, &key, NULL, &entry);
	if (!entry.exists)
		keep_values(w, last);
	if (is_new(w, oldslot, &key, &entry))
		return row_begins(w, last);
	old = entry.state;
	cvg_replaced_init(&replaced, w->rel);
	state = cvg_write_update(w, old, oldslot, newslot, *last, &replaced);
	replace_values(w, &replaced, last);
	cvg_state_write(w->rel, &key, &entry, state);
	cvg_log_updated(w, old, oldslot, *last, state, state);
	return state;
}

void
cvg_outside_stamp(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
				  CvgReplaced *replaced)
{
	CvgRel	   *rel = w->rel;
	CvgSlice	image = {NULL, 0};
	CvgShelved	grave;
	CvgKey		key;

	if (!rel->desc->merges)
		return;
	if (oldslot != NULL)
	{
		cvg_crdt_update_columns(rel, oldslot, newslot, false, replaced);
		return;
	}
	cvg_key_of_row(rel, newslot, image, &key);
	if (cvg_find_tombstone(w, &key, &grave))
	{
		cvg_tombstone_remember(rel, &key, &grave, cvg_slice(NULL, 0));
		image = grave.image;
	}
	cvg_crdt_insert_columns(rel, newslot, image, false, replaced);
}
