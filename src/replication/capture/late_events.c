/*-------------------------------------------------------------------------
 *
 * late_events.c
 *	  Events of rows that were written again before we hear of them.
 *
 * AFTER ROW triggers of one statement fire when all of its rows are written, and those of
 * the user, or functions in the statement, may write to a row whose own event is still to
 * come.  Its later versions are captured first then.
 *
 * Whatever a state speaks of has to be in the log, for the row may come back to life: some
 * node has changed it without knowing of the delete.  So when a row has gone, its tombstone
 * has all of its last values, and each event that comes late says what it changed of them.
 * It is logged as an update that leaves the row deleted.
 *
 * A delete comes late, too, if such a function has inserted the key again.  That insert found no
 * tombstone, and is in the log already.  So the delete covers both rows, and the new one, if it is
 * still there, is inserted once more.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "replication/capture/capture_int.h"
#include "storage/table/crdt_column.h"
#include "storage/table/lookup.h"
#include "storage/table/restamp.h"
#include "utils/snapmgr.h"

static HeapTupleHeader
header_of(TupleTableSlot *slot)
{
	return ExecFetchSlotHeapTuple(slot, false, NULL)->t_data;
}

static bool
is_current(HeapTupleHeader header)
{
	return (header->t_infomask & HEAP_XMAX_INVALID) != 0 ||
		HEAP_XMAX_IS_LOCKED_ONLY(header->t_infomask) ||
		!TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetUpdateXid(header));
}

bool
cvg_is_replaced_here(TupleTableSlot *slot)
{
	return !is_current(header_of(slot));
}

bool
cvg_find_current(const CvgWriter *w, TupleTableSlot **slot)
{
	TupleTableSlot *next = NULL;
	HeapTupleHeader header;

	if (TTS_IS_VIRTUAL(*slot))
		return true;			/* of copy_from.c, where nobody writes in between */
	while (!is_current(header = header_of(*slot)))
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
	return is_current(header);
}

/* The tombstone of this very row: one of a later row of the key has other values. */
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

void
cvg_captured_late(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
				  TupleTableSlot *last)
{
	CvgReplaced replaced;
	CvgShelved	grave;
	CvgKey		key;
	CvgSlice	state;

	/* nobody else can write to a row without a key that nobody has heard of */
	if (oldslot == NULL && (w->rel->desc->flags & CVG_DESC_KEYLESS) != 0)
		return;
	cvg_key_of_row(w->rel, last, cvg_rel_state(w->rel, last), &key);
	if (!find_own_tombstone(w->rel, &key, last, &grave))
		return;
	cvg_replaced_init(&replaced, w->rel);
	state = oldslot == NULL ? cvg_write_insert(w, grave.state, grave.image, last, &replaced) :
		cvg_write_update(w, grave.state, oldslot, newslot, last, &replaced);
	last = cvg_with_values(w->relation, last, &replaced);
	(void) cvg_shelf_delete(CVG_TOMBSTONES, &grave.tid);
	cvg_log_updated(w, grave.state, oldslot, last, state, cvg_entomb(w, last, state, &key));
}

/* ----------------------------------------------------------------
 *		Deletes
 * ----------------------------------------------------------------
 */

/* The latest command whose insert was captured, which spares most deletes a search. */
static TransactionId inserting_xid = InvalidTransactionId;
static CommandId inserting_command;

void
cvg_note_inserted(TupleTableSlot *slot)
{
	/* rows of COPY may have no header, or a frozen one */
	bool		tells = !TTS_IS_VIRTUAL(slot) &&
		TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(header_of(slot)));
	CommandId	command = tells ? HeapTupleHeaderGetCmin(header_of(slot)) :
								  GetCurrentCommandId(false);

	if (inserting_xid != GetTopTransactionId() || command > inserting_command)
		inserting_command = command;
	inserting_xid = GetTopTransactionId();
}

/* The row that a later command has inserted in the place of a deleted one, or NULL. */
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

/* The row that other nodes have made of the two. */
static TupleTableSlot *
merge_rows(const CvgWriter *w, TupleTableSlot *earlier, TupleTableSlot *later)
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

TupleTableSlot *
cvg_bury_both(const CvgWriter *w, TupleTableSlot *slot, TupleTableSlot *successor,
			  const CvgKey *key, CvgSlice state)
{
	state = cvg_join_states(w->rel, state, cvg_take_tombstones(w, key).state);
	(void) cvg_bury(w, merge_rows(w, slot, successor), state);
	return cvg_is_replaced_here(successor) ? NULL : successor;
}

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
