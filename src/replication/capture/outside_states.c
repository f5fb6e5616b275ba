/*-------------------------------------------------------------------------
 *
 * outside_states.c
 *	  Capturing writes to tables whose row states are outside the table.
 *
 * The states of such a table are in converge.states (storage/state/states.h).  There is no state to
 * put into the row before it is written, so all is done afterwards, called from capture.c: we then
 * have the row locked, and with it its stored state.  Only CRDT columns and some counters
 * (assigned_counts.c) get their values beforehand.
 *
 * An insert looks for a tombstone once its key is in the index, as tombstone.c requires: by then a
 * concurrent delete of that key has committed.
 *
 * Order of events.  AFTER ROW triggers fire when all rows of a statement are written, and a user's
 * trigger may write to a row before ours has fired for it.  So the *events* of a row do not reach
 * us in the order of its versions, and its state describes what was captured, not the version at
 * hand.  These rules make the two agree in the end:
 *
 * - A change is logged with the values that the row has by now.  So the last event in which a
 *   column differs has its last value, whichever event that is.
 * - A row that is deleted by now has an event of its own for that.  What its other events change
 *   goes into its tombstone (late_events.c).
 * - If the key of a deleted row exists again, the new row stays.  If it has CRDT columns, it is
 *   logged as deleted and inserted once more (late_events.c).
 *
 * Rows without a stored state.  Such a row has the table's default state, from when the table was
 * first replicated.  But if this transaction has written it, its insert was not captured yet or
 * never will be, and we treat it as new.
 *
 * capture_int.h has more on the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/xact.h"
#include "replication/capture/capture_int.h"
#include "replication/capture/tenures.h"
#include "storage/merge/crdt_column.h"
#include "storage/rows/lookup.h"
#include "utils/snapmgr.h"

/* Has this transaction created this version of a row? */
static bool
is_written_here(TupleTableSlot *slot)
{
	return TransactionIdIsCurrentTransactionId(
		HeapTupleHeaderGetXmin(ExecFetchSlotHeapTuple(slot, false, NULL)->t_data));
}

/*
 * Update the row once more if any column has to get another value.  *slot becomes the new version.
 */
static void
replace_values(const CvgWriter *w, CvgReplaced *replaced, TupleTableSlot **slot)
{
	if (replaced->n > 0)
		cvg_write_again(w, cvg_slice(NULL, 0), replaced, slot);
}

/*
 * Make the CRDT columns of an inserted row continue from those of an earlier row of its key, which
 * has this image.
 */
static void
inherit_crdt_values(const CvgWriter *w, CvgSlice image, TupleTableSlot **slot)
{
	CvgReplaced replaced;

	if (!w->rel->desc->merges || image.len == 0)
		return;
	cvg_replaced_init(&replaced, w->rel);
	cvg_crdt_insert_columns(w->rel, *slot, image, true, &replaced);
	replace_values(w, &replaced, slot);
}

/*
 * Clear the flags in the CRDT values of a row that our triggers have not seen before.  The flags
 * say that a value stems from a literal.  That matters only when it is assigned, and stored values
 * must not have them.  May write the row again.
 */
static void
normalize_crdt_values(const CvgWriter *w, TupleTableSlot **slot)
{
	CvgReplaced replaced;

	if (!w->rel->desc->merges)
		return;
	cvg_replaced_init(&replaced, w->rel);
	cvg_crdt_keep_columns(w->rel, *slot, &replaced);
	replace_values(w, &replaced, slot);
}

/*
 * Remove the tombstone of a key, and return it in *grave.  Returns false if there is none.  Sets
 * *seen if cvg_outside_stamp() has based the row's CRDT values on that tombstone already.
 */
static bool
take_tombstone(const CvgWriter *w, const CvgKey *key, CvgShelved *grave, bool *seen)
{
	/* look again if another transaction has replaced the tombstone */
	for (;;)
	{
		*seen = w->rel->desc->merges &&
			cvg_tombstone_recall(w->rel, key, cvg_slice(NULL, 0), grave);
		if (!*seen && !cvg_find_tombstone(w, key, grave))
			return false;
		cvg_vacate(w, key, grave);
		if (cvg_shelf_delete(CVG_TOMBSTONES, &grave->tid))
			return true;
	}
}

/*
 * Store and return the first state of a new row, without searching for a stored state.  This is the
 * fast path for a key that has never been used.  Returns an empty slice, with nothing stored, if
 * the key may have a stored state or the fast path does not apply.
 */
static CvgSlice
try_first_state(const CvgWriter *w, const CvgKey *key, TupleTableSlot *slot)
{
	CvgSlice	none = {NULL, 0};
	CvgSlice	state;

	/* a transaction that has written many states buffers them, and then a search costs little */
	if (w->rel->has_strategies || !cvg_states_few())
		return none;
	state = cvg_write_insert(w, none, slot, NULL);
	return cvg_state_add(w->rel, key, state) ? state : none;
}

/*
 * Capture a row as inserted, and return its state.  *slot is advanced if the row has to be written
 * again.
 *
 * The state builds on whatever is known of the key: a tombstone, which is removed; a quarantined
 * row, which stays, and is merged with this row in the background; or a stored state whose row was
 * deleted without our noticing.
 */
static CvgSlice
capture_new_row(const CvgWriter *w, TupleTableSlot **slot)
{
	CvgStateLookup lookup;
	CvgShelved	other;
	CvgSlice	old = {NULL, 0};
	CvgReplaced replaced;
	CvgKey		key;
	CvgSlice	state = {NULL, 0};
	bool		seen;

	cvg_key_of_row(w->rel, *slot, old, &key);
	if (take_tombstone(w, &key, &other, &seen))
	{
		old = other.state;
		if (!seen)
			inherit_crdt_values(w, other.image, slot);
	}
	if (cvg_find_quarantined(w, &key, &other))
	{
		old = cvg_join_states(w->rel, old, other.state);
		inherit_crdt_values(w, other.image, slot);
	}
	if (old.len == 0)
		state = try_first_state(w, &key, *slot);
	if (state.len == 0)
	{
		cvg_rel_find_state(w->rel, &key, NULL, &lookup);
		if (lookup.exists)
			old = cvg_join_states(w->rel, lookup.state, old);
		cvg_replaced_init(&replaced, w->rel);
		state = cvg_write_insert(w, old, *slot, &replaced);
		replace_values(w, &replaced, slot);
		cvg_state_write(w->rel, &key, &lookup, state);
	}
	cvg_log_inserted(w, *slot, state);
	return state;
}

/*
 * Must an updated row be captured as inserted, because no insert of it was captured?  That is so if
 * it has no state at all.  It is also so if it has no stored state, and either this transaction has
 * written its old version or its key has a tombstone.
 */
static bool
is_new(const CvgWriter *w, TupleTableSlot *oldslot, const CvgKey *key, const CvgStateLookup *lookup)
{
	CvgShelved	grave;

	return lookup->state.len == 0 ||
		(!lookup->exists &&
		 (is_written_here(oldslot) || cvg_find_tombstone(w, key, &grave)));
}

/*
 * Capture the delete of a row whose key this transaction has inserted again since.  That needs no
 * change unless the table has CRDT columns, where other nodes would merge the new row's values with
 * the deleted one's.  Returns the new row if it has to be captured once more, or NULL.
 */
static TupleTableSlot *
capture_late_delete(const CvgWriter *w, TupleTableSlot *slot, const CvgKey *key,
					CvgStateLookup *lookup)
{
	CvgSlice	state = lookup->exists ? lookup->state : cvg_slice(NULL, 0);
	TupleTableSlot *successor;

	if (!w->rel->desc->merges || !cvg_is_replaced_here(slot))
		return NULL;
	successor = cvg_row_written_since(w->relation, w->rel, key,
									  HeapTupleHeaderGetCmax(
										  ExecFetchSlotHeapTuple(slot, false, NULL)->t_data));
	if (successor == NULL)
		return NULL;
	cvg_state_delete(w->rel, key, lookup);
	return cvg_bury_both(w, slot, successor, key, state);
}

/*
 * Capture a delete.  Returns a later row of the same key whose insert has to be captured once more,
 * or NULL.
 */
TupleTableSlot *
cvg_outside_deleted(const CvgWriter *w, TupleTableSlot *slot)
{
	CvgStateLookup lookup;
	CvgShelved	grave;
	CvgKey		key;

	Assert(w->rel->state_attnum == 0);
	cvg_key_of_row(w->rel, slot, cvg_slice(NULL, 0), &key);
	cvg_rel_find_state(w->rel, &key, NULL, &lookup);

	/* has a later write to this key been captured already? */
	if ((!lookup.exists && cvg_find_tombstone(w, &key, &grave)) ||
		(lookup.ours && cvg_row_is_there(w->relation, w->rel, &key, SnapshotSelf)))
		return capture_late_delete(w, slot, &key, &lookup);
	if (lookup.state.len == 0)
		return NULL;
	cvg_state_delete(w->rel, &key, &lookup);
	(void) cvg_bury_key(w, slot, lookup.state, &key);
	return NULL;
}

/*
 * Capture an insert (oldslot is NULL) or update, and return the row's new state.  *last is the
 * row's current version, and is advanced if the row has to be written again.
 */
CvgSlice
cvg_outside_written(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
					TupleTableSlot **last)
{
	CvgStateLookup lookup;
	CvgReplaced replaced;
	CvgKey		key;
	CvgSlice	old;
	CvgSlice	state;

	Assert(w->rel->state_attnum == 0);
	if (oldslot == NULL)
		return capture_new_row(w, last);
	cvg_key_of_row(w->rel, *last, cvg_slice(NULL, 0), &key);
	cvg_rel_find_state(w->rel, &key, NULL, &lookup);
	if (!lookup.exists)
		normalize_crdt_values(w, last);
	if (is_new(w, oldslot, &key, &lookup))
		return capture_new_row(w, last);
	old = lookup.state;
	cvg_replaced_init(&replaced, w->rel);
	newslot = cvg_counts_as_assigned(w, oldslot, newslot);
	state = cvg_write_update(w, old, oldslot, newslot, *last, &replaced);
	replace_values(w, &replaced, last);
	cvg_state_write(w->rel, &key, &lookup, state);
	cvg_log_updated(w, old, oldslot, *last, state, state);
	return state;
}

/*
 * Before a row is written, add the values of its CRDT columns to "replaced".  Those of an insert
 * continue from the tombstone of its key, which is remembered for take_tombstone().
 */
void
cvg_outside_stamp(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
				  CvgReplaced *replaced)
{
	CvgRel	   *rel = w->rel;
	CvgSlice	image = {NULL, 0};
	CvgShelved	grave;
	CvgKey		key;

	Assert(rel->state_attnum == 0);
	if (oldslot != NULL && rel->has_strategies)
		cvg_counts_foresee(w, oldslot, newslot, replaced);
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
		cvg_vacate(w, &key, &grave);
		image = grave.image;
	}
	cvg_crdt_insert_columns(rel, newslot, image, false, replaced);
}
