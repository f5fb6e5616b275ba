/*-------------------------------------------------------------------------
 *
 * write.c
 *	  The steps that all local writes share: computing the row's new state, storing its tombstone,
 *	  and logging the change.
 *
 * stamp.c and capture.c call these functions for each row, and so do the files for special cases.
 * capture_int.h has more on the exported ones.  To *log* a change is to add it to the transaction's
 * record in the change log, from which other nodes get it (storage/log/xactlog.h).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/tableam.h"
#include "core/row/assignments.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/meta.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/stamps.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "replication/capture/truncated_rows.h"
#include "replication/capture/written_tables.h"
#include "replication/reports/reports.h"
#include "replication/schema_calls.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/log/xactlog.h"
#include "storage/merge/crdt_column.h"
#include "storage/merge/fact_columns.h"
#include "storage/merge/old_edited.h"
#include "storage/merge/strategy.h"
#include "storage/quarantine/guarded.h"
#include "storage/rows/lineage.h"
#include "storage/rows/restamp.h"
#include "storage/table/relcache.h"
#include "storage/tombstone/tombstone.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/*
 * Check that a function was called as a trigger, and return its replicated table.  Returns NULL if
 * our triggers are to ignore this process, or if the table comes from a dump and the database is
 * not a node yet.
 */
CvgRel *
cvg_trigger_rel(FunctionCallInfo fcinfo, const char *function)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;
	CvgRel	   *rel;

	if (!CALLED_AS_TRIGGER(fcinfo))
		cvg_report_not_trigger(function);
	if (cvg_passes_over(trigdata->tg_relation->trigdesc))
		return NULL;
	rel = cvg_rel(trigdata->tg_relation);
	if (rel == NULL && cvg_has_own_name() && !cvg_group_is_unfinished())
		cvg_report_not_replicated(RelationGetRelationName(trigdata->tg_relation),
								  "It was restored from a dump. "
								  "Call converge.replicate(), "
								  "or converge.unreplicate() to make it an ordinary table.");
	return rel;
}

/*
 * Is there nothing to do before a row of this table is written?  That is so if its states are
 * outside, and it has neither CRDT columns nor guards, the indexes that are kept unique across
 * nodes.
 */
bool
cvg_needs_no_stamp(Relation relation, const CvgRel *rel)
{
	return rel != NULL && rel->state_attnum == 0 && !rel->desc->merges &&
		cvg_guards_of(relation) == NULL;
}

/* Do two versions of a row differ in the key, by which all nodes identify the row? */
bool
cvg_key_changed(CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		if (!cvg_slot_same(oldslot, newslot, rel->columns[rel->desc->keycols[i]].attnum))
			return true;
	}
	return false;
}

/* ----------------------------------------------------------------
 *		States
 * ----------------------------------------------------------------
 */

/* Raise an ERROR about a damaged row state, unless the status is CVG_OK. */
void
cvg_check_state(CvgStatus status, CvgRel *rel)
{
	if (status == CVG_OK)
		return;
	ereport(ERROR,
			(errcode(ERRCODE_DATA_CORRUPTED),
			 errmsg("column \"%s\" of a row of table \"%s\" is damaged: %s",
					CVG_STATE_COLUMN, get_rel_name(rel->relid),
					cvg_status_message(status))));
}

/* Return the merge of two states, either of which may be empty. */
CvgSlice
cvg_join_states(CvgRel *rel, CvgSlice a, CvgSlice b)
{
	CvgBuf		both;

	if (a.len == 0 || b.len == 0)
		return a.len == 0 ? b : a;
	cvg_buf_init(&both);
	cvg_check_state(cvg_rowstate_merge(a, b, &both), rel);
	return cvg_buf_slice(&both);
}

/* Return a new timestamp for a write of this transaction.  A callback of CvgStamper. */
static CvgStamp
next_stamp(void *db)
{
	return cvg_xactlog_stamp(db);
}

/* Advance our clock past a timestamp that was found in a row.  A callback of CvgStamper. */
static void
observe_stamp(void *db, CvgStamp seen)
{
	cvg_stamp_observe(db, seen);
}

/*
 * Return the state that results from a local write to a row with the state "old", which may be
 * empty.
 */
static CvgSlice
write_state(const CvgWriter *w, const CvgLocalWrite *write, CvgSlice old)
{
	CvgStamper	stamper = {cvg_writer_id(w), next_stamp, observe_stamp, w->db};
	CvgBuf		state = cvg_new_buf();

	cvg_check_state(cvg_rowstate_write(write, old, &stamper, &state), w->rel);
	return cvg_buf_slice(&state);
}

CvgSlice
cvg_write_passively(const CvgWriter *w, CvgSlice state)
{
	return write_state(w, &(CvgLocalWrite) {CVG_OP_UPDATE, true}, state);
}

CvgSlice
cvg_write_marks(const CvgWriter *w, CvgSlice state)
{
	if (likely(w->lineage == NULL && w->leaving == CVG_LEAVING_NONE))
		return state;
	return cvg_mark_move(state, w->lineage, w->leaving,
						 &(CvgStamper) {cvg_writer_id(w), next_stamp, observe_stamp, w->db});
}

/* Return the clock up to which a cell may forget.  A CvgSeenFn. */
static CvgSlice
seen_by_all(bool at_once)
{
	CvgSlice	seen = cvg_stable_clock(cvg_db());

	if (at_once && cvg_members_known_soon(cvg_db()))
		(void) cvg_members_stable(cvg_db(), PG_INT64_MAX, &seen);
	return seen;
}

/*
 * Return the state after a local write to a table whose columns have or had strategies.  Those
 * decide what the state records about the write, such as the increment of a counter.  Columns that
 * must then show another value than they have in "shown" are added to "replaced".
 */
static CvgSlice
write_state_with_strategies(const CvgWriter *w, CvgLocalWrite *write, CvgSlice old,
			   TupleTableSlot *oldslot, TupleTableSlot *newslot, TupleTableSlot *shown,
			   CvgReplaced *replaced)
{
	int			nestlevel = cvg_rel_codec_enter(w->rel);
	int			nreplaced = replaced->n;
	CvgRecorder by = {cvg_writer_id(w), seen_by_all, shown,
					  cvg_inserts_seed, w->moved};
	CvgRecorded rec;
	CvgSlice	state;

	cvg_strategy_record(w->rel, old, &by, oldslot, newslot, write->units, write->nunits, &rec);
	write->units = rec.units;
	write->nunits = rec.nunits;
	write->cells = rec.cells;
	write->ncells = rec.ncells;
	state = write_state(w, write, old);
	if (w->rel->has_strategies)
		cvg_strategy_show_counts(w->rel, state, shown, replaced);
	if (replaced->n > nreplaced && cvg_strategy_amend(w->rel, state, oldslot, newslot, &rec))
	{
		replaced->n = nreplaced;
		state = write_state(w, write, old);
		cvg_strategy_show_counts(w->rel, state, shown, replaced);
	}
	cvg_codec_leave(nestlevel);
	return state;
}

/*
 * Return the state for a row that is inserted now.  "old" is that of an earlier row of its key, or
 * empty.
 */
CvgSlice
cvg_write_insert(const CvgWriter *w, CvgSlice old, TupleTableSlot *slot,
				 CvgReplaced *replaced)
{
	CvgLocalWrite write = {CVG_OP_INSERT};
	CvgSlice	state;

	/* a repair does not go through cvg_vacate(), but cannot be the row that has left either */
	if (unlikely(cvg_rowstate_ever_deleted(old) && cvg_rowstate_has_left(old)))
	{
		CvgBuf		vacated = cvg_new_buf();

		(void) cvg_rowstate_vacate(old, &vacated);
		old = cvg_buf_slice(&vacated);
	}

	/*
	 * Under delete_wins, mark an insert that follows a delete.  The writes that lose against the
	 * delete are then kept out of the new row, too.  So are the values that a bare tombstone lacks.
	 */
	write.marked = cvg_rowstate_ever_deleted(old) &&
		(w->rel->desc->on_delete == CVG_ON_DELETE_DELETE_WINS || cvg_rowstate_is_bare(old));
	if (w->rel->has_strategies || cvg_rowstate_has_cells(old))
		state = write_state_with_strategies(w, &write, old, NULL, slot, slot, replaced);
	else
		state = write_state(w, &write, old);
	if (unlikely(write.marked) && cvg_split_place(w->rel) >= 0)
		state = cvg_mark_successor(state, old, &(CvgStamper) {cvg_writer_id(w), next_stamp,
															  observe_stamp, w->db});
	return cvg_write_marks(w, state);
}

CvgSlice
cvg_write_delete(const CvgWriter *w, CvgSlice old, TupleTableSlot *slot)
{
	/*
	 * the merged values that this delete has seen must not show in a row that another node inserts
	 * without knowing of the delete
	 */
	CvgLocalWrite write = {CVG_OP_DELETE, w->rel->has_strategies || w->rel->desc->merges};

	if (w->rel->desc->merges)
		write.undone = cvg_crdt_undone(w->rel, slot);
	write.leaves = w->leaving == CVG_LEAVING_MOVED && w->rel->desc->on_delete == CVG_ON_DELETE_LWW;
	return write_state(w, &write, cvg_write_marks(w, old));
}

/* Set changed[], which is indexed like rel->units, for the units that have a changed column. */
static void
find_changed_units(CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot, bool *changed)
{
	memset(changed, false, rel->nunits * sizeof(bool));
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		CvgRelColumn *col = &rel->columns[i];

		if (col->unit >= 0 && !changed[col->unit])
			changed[col->unit] = !cvg_slot_same(oldslot, newslot, col->attnum);
	}
}

/*
 * Return the state for a row with the state "old" that is updated now, from oldslot to newslot.
 * "shown" is its current version.
 */
CvgSlice
cvg_write_update(const CvgWriter *w, CvgSlice old, TupleTableSlot *oldslot, TupleTableSlot *newslot,
				 TupleTableSlot *shown, CvgReplaced *replaced)
{
	uint32		units[CVG_MAX_UNITS];
	uint32		marks[CVG_MAX_ASSIGNMENTS];
	bool		written[CVG_MAX_UNITS];
	CvgLocalWrite write = {CVG_OP_UPDATE, false, units, .marks = marks};

	find_changed_units(w->rel, oldslot, newslot, written);
	if (w->statement != NULL)
		write.nmarks = cvg_add_assigned_units(w, written, marks);
	for (int i = 0; i < w->rel->nunits; i++)
	{
		if (written[i])
			units[write.nunits++] = w->rel->units[i];
	}

	/* a rewrite (rewrite_row.c) also writes units whose values stay the same */
	if (cvg_rewriting.mode != CVG_REWRITE_NONE)
		write.nunits = cvg_strategy_add_kept(w->rel, old, units, write.nunits);
	if (w->rel->has_strategies || cvg_rowstate_has_cells(old))
		return write_state_with_strategies(w, &write, old, oldslot, newslot,
										   shown, replaced);
	return write_state(w, &write, old);
}

/* ----------------------------------------------------------------
 *		Rows with other values
 * ----------------------------------------------------------------
 */

/* Put the replaced values into a virtual slot. */
void
cvg_set_values(TupleTableSlot *slot, const CvgReplaced *replaced)
{
	for (int i = 0; i < replaced->n; i++)
	{
		slot->tts_values[replaced->attnums[i] - 1] = replaced->values[i];
		slot->tts_isnull[replaced->attnums[i] - 1] = replaced->nulls[i];
	}
}

/* Return a virtual copy of a slot, with the replaced values. */
TupleTableSlot *
cvg_with_values(Relation relation, TupleTableSlot *slot, const CvgReplaced *replaced)
{
	TupleTableSlot *copy = MakeSingleTupleTableSlot(CreateTupleDescCopy(RelationGetDescr(relation)),
													&TTSOpsVirtual);

	cvg_set_values(ExecCopySlot(copy, slot), replaced);
	return copy;
}

/*
 * Run the immediate foreign key checks for a row that we have written a second time.  The server
 * skips those of the first version, since it has been replaced.  Checks that can be deferred, and
 * those of a COPY, are queued instead (restamp.c).
 */
static void
check_references(Relation relation, TupleTableSlot *slot)
{
	TupleTableSlot *row = NULL;

	for (int i = 0; relation->trigdesc != NULL && i < relation->trigdesc->numtriggers; i++)
	{
		LOCAL_FCINFO(fcinfo, 0);
		TriggerData trigdata = {T_TriggerData, TRIGGER_EVENT_INSERT | TRIGGER_EVENT_ROW, relation};
		FmgrInfo	function;

		trigdata.tg_trigger = &relation->trigdesc->triggers[i];
		if (trigdata.tg_trigger->tgfoid != F_RI_FKEY_CHECK_INS ||
			trigdata.tg_trigger->tgdeferrable || !cvg_trigger_fires(trigdata.tg_trigger))
			continue;
		if (row == NULL)
		{
			row = table_slot_create(relation, NULL);
			(void) table_tuple_fetch_row_version(relation, &slot->tts_tid, SnapshotSelf, row);
		}
		trigdata.tg_trigslot = row;
		trigdata.tg_trigtuple = ExecFetchSlotHeapTuple(row, false, NULL);
		fmgr_info(F_RI_FKEY_CHECK_INS, &function);
		InitFunctionCallInfoData(*fcinfo, &function, 0, InvalidOid, (Node *) &trigdata, NULL);
		(void) FunctionCallInvoke(fcinfo);
	}
	if (row != NULL)
		ExecDropSingleTupleTableSlot(row);
}

/*
 * Update a row that this transaction has written, to give it another state or other values.  *slot
 * becomes its new version.
 */
void
cvg_write_again(const CvgWriter *w, CvgSlice state, CvgReplaced *replaced, TupleTableSlot **slot)
{
	CvgRestamp *restamp = cvg_restamp_begin(w->relation, w->rel->state_attnum, true);

	cvg_restamp_row(restamp, *slot, state, replaced);
	*slot = cvg_restamp_end_with(restamp);
	if (!w->loading)
		check_references(w->relation, *slot);
}

/* ----------------------------------------------------------------
 *		Changes in the log
 * ----------------------------------------------------------------
 */

/*
 * Begin a change in the log with its operation, state and key, and return the buffer to which the
 * caller appends the columns.  "old" is the row's state before the write, on which the deltas of
 * CRDT columns build.  If "key" is NULL, the key is taken from the slot.
 */
static CvgBuf *
begin_change(const CvgWriter *w, CvgOp op, CvgSlice old, CvgSlice state, TupleTableSlot *slot,
			 const CvgKey *key)
{
	CvgRel	   *rel = w->rel;
	CvgBuf	   *out;

	/*
	 * ERROR if replicated DDL, such as a change of the table's primary key, has stopped its writers
	 */
	if (unlikely(rel->has_holds) && !cvg_is_applying())
		rel->has_holds = cvg_holds_check(rel->rootid);
	out = cvg_xactlog_begin(rel->desc->hash, rel->desc_bytes, op, state);

	/* the rows that a partition brings along are not new; a row with a changed key is */
	if (!w->is_wholesale || rel->relid == rel->rootid || op == CVG_OP_UPDATE)
		cvg_written_note(rel->rootid, !w->is_wholesale &&
						 (w->deleted == NULL || op == CVG_OP_INSERT) &&
						 !cvg_is_suspended(CVG_DDL_SENDING), op);
	if (key == NULL || (rel->desc->flags & CVG_DESC_KEYLESS))
		cvg_rel_put_key(rel, slot, out);
	else
		cvg_put_bytes(out, key->bytes.data, key->bytes.len);

	/* say which of our writes to the row came before, so that peers notice if they lack it */
	if (rel->desc->merges && op != CVG_OP_INSERT)
		cvg_change_back(out, cvg_rowstate_latest(state, cvg_writer_id(w)),
						cvg_rowstate_latest(old, cvg_writer_id(w)));
	return out;
}

/*
 * Does a change carry column i?  An insert (take_unit is NULL) has all columns that are not
 * generated.  An update has those of the units that it wrote, as take_unit says.  It has CRDT
 * columns and those that are merged by paths if they differ from oldslot's.
 */
static bool
change_has_column(CvgRel *rel, int i, TupleTableSlot *slot, TupleTableSlot *oldslot,
			 const bool *take_unit)
{
	CvgRelColumn *col = &rel->columns[i];

	if (rel->desc->columns[i].flags & CVG_COL_GENERATED)
		return false;
	if (take_unit == NULL)
		return true;
	if (col->unit >= 0 && take_unit[col->unit])
		return true;
	if (oldslot != NULL && (col->crdt != NULL || cvg_strategy_marks_paths(col->strategy)))
		return !cvg_slot_same(slot, oldslot, col->attnum);
	return col->crdt != NULL;
}

/*
 * Append the columns of a change to "out".  take_unit is NULL for an insert, and otherwise says
 * which units were written.  An update has only the deltas of CRDT columns, and of a unit
 * with a value in inserted[], which may be NULL, only that.
 */
static void
put_columns(CvgRel *rel, TupleTableSlot *slot, TupleTableSlot *oldslot, CvgBuf *out,
			const bool *take_unit, const Datum *inserted)
{
	int			taken[MaxTupleAttributeNumber];
	int			n = 0;

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		if (change_has_column(rel, i, slot, oldslot, take_unit))
			taken[n++] = i;
	}
	if (take_unit != NULL)
		cvg_written_update(rel->desc, taken, n);
	cvg_change_columns(out, n);
	for (int i = 0; i < n; i++)
	{
		CvgRelColumn *col = &rel->columns[taken[i]];
		bool		isnull;
		Datum		value;

		cvg_put_varint(out, taken[i]);
		if (take_unit != NULL && col->crdt != NULL)
		{
			cvg_crdt_put_delta(rel, taken[i], oldslot, slot, out);
			continue;
		}
		value = slot_getattr(slot, col->attnum, &isnull);
		if (inserted != NULL && col->unit >= 0 && inserted[col->unit] != (Datum) 0)
			value = inserted[col->unit];
		cvg_codec_put(&col->codec, value, isnull, out);
	}
}

/* Log the insert of a row with this state. */
void
cvg_log_inserted(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state)
{
	put_columns(w->rel, slot, NULL,
				begin_change(w, CVG_OP_INSERT, cvg_slice(NULL, 0), state, slot, NULL), NULL, NULL);
	cvg_xactlog_end();
}

/*
 * Must a write to a row with the state "old" be followed by a *restatement*, an insert with the
 * row's new state?  That lets an office strip the versions that never commit (core/log/stripper.h).
 */
bool
cvg_needs_restatement(const CvgWriter *w, CvgSlice old)
{
	return unlikely(cvg_branches() != NIL) &&
		cvg_xactlog_is_own(cvg_rowstate_latest(old, cvg_writer_id(w))) &&
		!cvg_slice_eq(w->rel->desc->schema, cvg_slice_cstring(CVG_SCHEMA));
}

/* Log the restatement of a deleted row, which has no columns. */
static void
restate_deleted(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state, const CvgKey *key)
{
	cvg_change_columns(begin_change(w, CVG_OP_INSERT, cvg_slice(NULL, 0), state, slot, key), 0);
	cvg_xactlog_end();
}

/*
 * Log an update from the state "old" to "written", with the values in "slot".  The change carries
 * "state", which differs from "written" if the row was deleted since.
 */
void
cvg_log_updated(const CvgWriter *w, CvgSlice old, TupleTableSlot *oldslot, TupleTableSlot *slot,
				CvgSlice written, CvgSlice state)
{
	bool		take[CVG_MAX_UNITS];
	Datum	   *inserted = NULL;
	bool		is_deleted = written.data != state.data;

	(void) cvg_rowstate_written(written, cvg_writer_id(w), w->rel->units, w->rel->nunits, take);
	if (w->rel->has_shapes && !is_deleted)
	{
		inserted = palloc0_array(Datum, w->rel->nunits);
		state = cvg_fact_columns_brief(&(CvgLoggedUpdate) {w->rel, {oldslot, slot}, take, inserted},
									   old, state);
		state = cvg_edited_brief(w->rel, state, slot, take, inserted);
	}
	put_columns(w->rel, slot, oldslot, begin_change(w, CVG_OP_UPDATE, old, state, slot, NULL),
				take, inserted);
	cvg_xactlog_end();
	if (is_deleted && cvg_needs_restatement(w, written))
		restate_deleted(w, slot, state, NULL);
	else if (!is_deleted && cvg_needs_restatement(w, old) && !cvg_restate_late(w, slot, written))
		cvg_log_inserted(w, slot, written);
}

void
cvg_write_crdt_value(Relation leaf, TupleTableSlot *slot, AttrNumber attnum, Datum value)
{
	CvgWriter	w = {cvg_db(), leaf, cvg_rel(leaf)};
	int			nest = cvg_rel_codec_enter(w.rel);
	CvgSlice	old = cvg_slice_copy(cvg_rel_state(w.rel, slot));
	CvgSlice	state = write_state(&w, &(CvgLocalWrite) {CVG_OP_UPDATE, true}, old);
	CvgRestamp *restamp = cvg_restamp_begin(leaf, w.rel->state_attnum, false);
	CvgReplaced replaced;

	cvg_replaced_init(&replaced, w.rel);
	cvg_replaced_add(&replaced, attnum, value, false);
	cvg_log_updated(&w, old, slot, cvg_with_values(leaf, slot, &replaced), state, state);
	cvg_restamp_row(restamp, slot, state, &replaced);
	cvg_restamp_end(restamp);
	cvg_codec_leave(nest);
}

/* ----------------------------------------------------------------
 *		Deleted and quarantined rows
 * ----------------------------------------------------------------
 */

/*
 * Does a tombstone still count?  One that is waiting in the memory of this transaction does.  One
 * that all nodes may have removed (*forgotten*) does not, and is deleted here too.
 */
bool
cvg_tombstone_counts(const CvgWriter *w, const CvgKey *key, CvgShelved *grave)
{
	if (cvg_tombstone_waits(&grave->tid) ||
		!cvg_tombstone_forgotten(w->db, w->rel->rootid, cvg_key_hash(w->rel, key), grave->state))
		return true;
	cvg_shelf_delete(CVG_TOMBSTONES, &grave->tid);
	return false;
}

/* Find the tombstone of a key.  Returns false if there is none that counts. */
bool
cvg_find_tombstone(const CvgWriter *w, const CvgKey *key, CvgShelved *out)
{
	return cvg_shelf_find(CVG_TOMBSTONES, w->rel, key, NULL, out) &&
		cvg_tombstone_counts(w, key, out);
}

/*
 * Find a quarantined row of this key.  Also finds a quarantined row or tombstone that was stored
 * while the key was *unreadable*: no valid value here, like an enum label that we lacked.
 */
bool
cvg_find_quarantined(const CvgWriter *w, const CvgKey *key, CvgShelved *out)
{
	CvgRel	   *rel = w->rel;
	CvgKey		unreadable;

	if (!cvg_shelf_any_quarantined(rel->rootid, &rel->none_quarantined))
		return false;
	if (cvg_shelf_find(CVG_QUARANTINE, rel, key, NULL, out))
		return true;
	unreadable.bytes = cvg_rel_unreadable_key(rel, key->bytes);
	return cvg_shelf_find(CVG_QUARANTINE, rel, &unreadable, NULL, out) ||
		(cvg_shelf_find(CVG_TOMBSTONES, rel, &unreadable, NULL, out) &&
		 !cvg_tombstone_forgotten(w->db, rel->rootid, cvg_key_hash(rel, &unreadable), out->state));
}

/*
 * Remove the earlier tombstones of a row that is being deleted, and merge them into *state and
 * *slot.
 *
 * Usually there are none.  But a row that this transaction has inserted may be deleted before its
 * insert is captured, and the tombstone that it was written over is then still there.  So is that
 * of a truncated row whose state it was offered (put_back.c), which has the row's own values.
 */
static void
absorb_tombstones(const CvgWriter *w, const CvgKey *key, CvgSlice *state, TupleTableSlot **slot)
{
	CvgRel	   *rel = w->rel;
	bool		offered = unlikely(cvg_old_states_offered) && cvg_truncated_has(rel->rootid);
	CvgShelved	grave;
	CvgReplaced replaced;

	/*
	 * Apart from such an offer, a row has an earlier tombstone only if this transaction has
	 * inserted it, and either over a deleted row or while somebody has deleted from the table.
	 */
	if (!offered &&
		((rel->desc->flags & CVG_DESC_KEYLESS) ||
		 !cvg_xactlog_is_own(cvg_rowstate_born_at(*state)) ||
		 !(cvg_rowstate_ever_deleted(*state) || cvg_deleters_since_look(w->db, rel->rootid))))
		return;
	while (cvg_shelf_find(CVG_TOMBSTONES, rel, key, NULL, &grave))
	{
		bool		same_row = offered &&
			cvg_rowstate_born_at(*state) == cvg_rowstate_born_at(grave.state);

		if (!cvg_shelf_delete(CVG_TOMBSTONES, &grave.tid) ||
			cvg_rowstate_knows(*state, grave.state))
			continue;
		*state = cvg_join_states(rel, *state, grave.state);
		if (same_row)
			continue;
		cvg_replaced_init(&replaced, rel);
		if (rel->desc->merges)
			cvg_crdt_insert_columns(rel, *slot, grave.image, true, &replaced);
		*slot = cvg_with_values(w->relation, *slot, &replaced);
	}
}

/*
 * Store the tombstone of a deleted row that had the state "old", and return the state after the
 * delete.  Nothing is logged.
 */
CvgSlice
cvg_entomb(const CvgWriter *w, TupleTableSlot *slot, CvgSlice old, const CvgKey *key)
{
	CvgRel	   *rel = w->rel;
	CvgSlice	state;
	CvgBuf		image = cvg_new_buf();

	absorb_tombstones(w, key, &old, &slot);
	state = cvg_write_delete(w, old, slot);

	/* tell concurrent inserts that they have to look for tombstones again */
	cvg_deleters_join(w->db, rel->rootid);
	cvg_rel_put_image(rel, slot, NULL, &image);
	cvg_tombstone_insert(rel, key, state, cvg_buf_slice(&image), cvg_xactlog_changes());
	return state;
}

CvgSlice
cvg_bury_key(const CvgWriter *w, TupleTableSlot *slot, CvgSlice old, const CvgKey *key)
{
	CvgSlice	state = cvg_entomb(w, slot, old, key);

	cvg_change_columns(begin_change(w, CVG_OP_DELETE, old, state, slot, key), 0);
	cvg_xactlog_end();
	if (cvg_needs_restatement(w, old))
		restate_deleted(w, slot, state, key);
	return state;
}

/*
 * Store the tombstone of a deleted row, log the delete, and return the state after it.  A row
 * without a state was never replicated, and is ignored.
 */
CvgSlice
cvg_bury(const CvgWriter *w, TupleTableSlot *slot, CvgSlice old)
{
	CvgKey		key;

	if (old.len == 0)
		return old;
	cvg_key_of_row(w->rel, slot, old, &key);
	return cvg_bury_key(w, slot, old, &key);
}
