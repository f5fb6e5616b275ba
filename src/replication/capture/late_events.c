/*-------------------------------------------------------------------------
 *
 * late_events.c
 *	  Capturing a write to a row that the transaction has since written again.
 *
 * We capture a write, for the change log, in an AFTER ROW trigger (capture.c).  Those triggers fire
 * when all rows of the statement are written.  Before ours fires for a row, a user's trigger or a
 * function in the statement may write to the same row.  Those later writes are captured first, and
 * the *event* of the earlier write comes *late*.
 *
 * For example, an UPDATE changes rows 1 and 2, and a trigger for row 1 deletes row 2.  We capture
 * the delete of row 2 before its update.  The update must still be logged, for the row may come
 * back to life if some node has changed it without knowing of the delete, and every write that a
 * row state mentions has to be in the log.  So the tombstone has all of the row's last values, and
 * the late event says which of them it has changed.  It is logged as an update that leaves the row
 * deleted.
 *
 * A delete comes late, too, if such a function has inserted the key again.  That insert found no
 * tombstone, and is in the log already.  So we log one delete that covers both rows.  The new row,
 * its *successor*, is then logged as inserted once more, if it is still there.
 *
 * capture_int.h has more on the exported functions.
 *
 * To *entomb* a row is to store its tombstone; to *bury* it is to log its delete as well.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "replication/capture/capture_int.h"
#include "storage/merge/crdt_column.h"
#include "storage/rows/lookup.h"
#include "storage/rows/restamp.h"
#include "utils/snapmgr.h"

/* Return the heap tuple header of a stored row. */
static HeapTupleHeader
header_of(TupleTableSlot *slot)
{
	return ExecFetchSlotHeapTuple(slot, false, NULL)->t_data;
}

/* Has this transaction neither updated nor deleted this row version? */
static bool
version_is_current(HeapTupleHeader header)
{
	return (header->t_infomask & HEAP_XMAX_INVALID) != 0 ||
		HEAP_XMAX_IS_LOCKED_ONLY(header->t_infomask) ||
		!TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetUpdateXid(header));
}

/* Has this transaction updated or deleted this version of a row? */
bool
cvg_is_replaced_here(TupleTableSlot *slot)
{
	return !version_is_current(header_of(slot));
}

/*
 * Advance *slot to the last version of its row that has the same key, following this transaction's
 * updates.  Returns false if that version was deleted or got another key.
 */
bool
cvg_find_current(const CvgWriter *w, TupleTableSlot **slot)
{
	TupleTableSlot *next = NULL;
	HeapTupleHeader header;

	if (TTS_IS_VIRTUAL(*slot))
		return true;			/* a row of copy_from.c, which nobody can write before its
								 * capture */
	while (!version_is_current(header = header_of(*slot)))
	{
		ItemPointerData tid = header->t_ctid;

		if (HeapTupleHeaderIndicatesMovedPartitions(header) ||
			ItemPointerEquals(&tid, &(*slot)->tts_tid))
			break;				/* deleted */
		if (next == NULL)
			next = table_slot_create(w->relation, NULL);
		if (!table_tuple_fetch_row_version(w->relation, &tid, SnapshotAny, next) ||
			cvg_key_changed(w->rel, *slot, next))
			break;
		*slot = cvg_copy_row(w->relation, next);
	}
	if (next != NULL)
		ExecDropSingleTupleTableSlot(next);
	return version_is_current(header);
}

/*
 * Find the tombstone of the row in "slot".  Returns false if its key has none, or has that of a
 * later row, which we recognize by its different values.
 */
static bool
find_own_tombstone(CvgRel *rel, const CvgKey *key, TupleTableSlot *slot, CvgShelved *grave)
{
	CvgBuf		image;

	if (!cvg_shelf_find(CVG_TOMBSTONES, rel, key, NULL, grave))
		return false;
	cvg_buf_init(&image);
	cvg_rel_put_image(rel, slot, NULL, &image);
	return cvg_slice_eq(cvg_buf_slice(&image), grave->image);
}

/*
 * Capture a write to a row that this transaction has deleted since: add it to the tombstone's
 * state, and log it.  oldslot is NULL for an insert, and "last" is the row's last version.
 */
void
cvg_captured_late(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
				  TupleTableSlot *last)
{
	CvgReplaced replaced;
	CvgShelved	grave;
	CvgKey		key;
	CvgSlice	state;

	/* no other node knows of this keyless row, so none can bring it back */
	if (oldslot == NULL && (w->rel->desc->flags & CVG_DESC_KEYLESS) != 0)
		return;
	cvg_key_of_row(w->rel, last, cvg_rel_state(w->rel, last), &key);
	if (!find_own_tombstone(w->rel, &key, last, &grave))
		return;
	cvg_replaced_init(&replaced, w->rel);
	state = oldslot == NULL ? cvg_write_insert(w, grave.state, last, &replaced) :
		cvg_write_update(w, grave.state, oldslot, cvg_counts_as_assigned(w, oldslot, newslot), last,
						 &replaced);
	last = cvg_with_values(w->relation, last, &replaced);
	(void) cvg_shelf_delete(CVG_TOMBSTONES, &grave.tid);
	cvg_log_updated(w, grave.state, oldslot, last, state, cvg_entomb(w, last, state, &key));
}

/* ----------------------------------------------------------------
 *		Deletes
 * ----------------------------------------------------------------
 */

/*
 * The last transaction that has captured an insert, and the latest command of such an insert.  A
 * delete by that command or a later one has no successor, which saves most deletes a search.
 */
static TransactionId inserting_xid = InvalidTransactionId;
static CommandId inserting_command;

/* Note the command that has inserted this row.  Called for each insert that is captured. */
void
cvg_note_inserted(TupleTableSlot *slot)
{
	/* rows of COPY may have no header, or a frozen one; the current command is an upper bound */
	bool		tells = !TTS_IS_VIRTUAL(slot) &&
		TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(header_of(slot)));
	CommandId	command = tells ? HeapTupleHeaderGetCmin(header_of(slot)) :
								  GetCurrentCommandId(false);

	if (inserting_xid != GetTopTransactionId() || command > inserting_command)
		inserting_command = command;
	inserting_xid = GetTopTransactionId();
}

/*
 * Return the row that a later command of this transaction has inserted under the key of the deleted
 * row in "slot", and set *key.  Returns NULL if there is none.
 */
static TupleTableSlot *
find_successor(const CvgWriter *w, TupleTableSlot *slot, CvgKey *key)
{
	CommandId	deleted_by;

	if (inserting_xid != GetTopTransactionId() || (w->rel->desc->flags & CVG_DESC_KEYLESS) ||
		!cvg_is_replaced_here(slot))
		return NULL;
	deleted_by = HeapTupleHeaderGetCmax(header_of(slot));
	if (inserting_command <= deleted_by)
		return NULL;
	cvg_key_of_row(w->rel, slot, cvg_slice(NULL, 0), key);
	return cvg_row_written_since(w->relation, w->rel, key, deleted_by + 1);
}

/*
 * Return a copy of "later" whose CRDT columns are merged with those of "earlier".  That is the row
 * that other nodes have after applying the second insert.
 */
static TupleTableSlot *
merge_crdt_columns(const CvgWriter *w, TupleTableSlot *earlier, TupleTableSlot *later)
{
	CvgReplaced replaced;

	cvg_replaced_init(&replaced, w->rel);
	for (const CvgRelColumn *col = w->rel->columns; col < w->rel->columns + w->rel->desc->ncolumns;
		 col++)
	{
		bool		isnull;
		Datum		value;

		if (col->crdt == NULL)
			continue;
		value = cvg_crdt_datum(cvg_crdt_merge_values(cvg_crdt_slot_value(col, earlier),
													 cvg_crdt_slot_value(col, later)),
							   &isnull);
		cvg_replaced_add(&replaced, col->attnum, value, isnull);
	}
	return cvg_with_values(w->relation, later, &replaced);
}

/*
 * Log one delete for the deleted row in "slot" and its successor; "state" covers both.  Returns the
 * successor if it still exists, or NULL.
 */
TupleTableSlot *
cvg_bury_both(const CvgWriter *w, TupleTableSlot *slot, TupleTableSlot *successor,
			  const CvgKey *key, CvgSlice state)
{
	state = cvg_join_states(w->rel, state, cvg_take_tombstones(w, key).state);
	(void) cvg_bury(w, merge_crdt_columns(w, slot, successor), state);
	return cvg_is_replaced_here(successor) ? NULL : successor;
}

/*
 * Capture a delete in a table that has its states in a column.  Returns a successor whose insert
 * has to be captured once more, or NULL.
 */
TupleTableSlot *
cvg_captured_delete(const CvgWriter *w, TupleTableSlot *slot)
{
	CvgSlice	state = cvg_rel_state(w->rel, slot);
	CvgKey		key;
	TupleTableSlot *successor = state.len > 0 ? find_successor(w, slot, &key) : NULL;

	if (successor != NULL)
		return cvg_bury_both(w, slot, successor, &key,
							 cvg_join_states(w->rel, state, cvg_rel_state(w->rel, successor)));
	(void) cvg_bury(w, slot, state);
	return NULL;
}
