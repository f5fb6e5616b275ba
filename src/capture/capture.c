/*-------------------------------------------------------------------------
 *
 * capture.c
 *	  Triggers on replicated tables: stamp() before a row is written,
 *	  capture() after.
 *
 * The stamp of an UPDATE is drawn when the row is locked, as the server does before BEFORE ROW
 * triggers run, and that of a DELETE when the row is gone.  So the stamps of the writes to
 * one row ascend in the order in which they happen.  Most UPDATEs and DELETEs do
 * without these triggers: see execstamp.c and execdelete.c.
 *
 * INSERT is different: there is no row to lock yet.  BEFORE ROW looks for a
 * tombstone of the key and builds on it; then the insert may have to wait in
 * the unique index for a transaction that deletes the key.  When that
 * commits, there is a tombstone that the new row knows nothing of, and the
 * row's dot may even be smaller than the delete's.  So AFTER ROW looks again, with
 * a fresh snapshot, and when there is a tombstone that the row does not
 * cover, writes the row's state anew over it.  Nobody else can write to the
 * key in between: we hold it.  The second look is skipped when no delete has been
 * under way since the first (CvgDb.deleters): a deleting transaction is counted
 * before its first tombstone, and uncounted after its end is visible.
 *
 * A row of the key that is quarantined is in no index of the table either, and the insert may have waited for the
 * very transaction that quarantined it.  So AFTER ROW looks there, too (core/row/inserted.h), and waits for who is
 * just changing such a row.  Who does so after that look finds ours before it commits, and merges the two.
 *
 * AFTER ROW triggers of one statement fire row by row, so those of the user may
 * have updated or deleted a row before ours hears of its insert.  Then what the
 * row does not know goes into its current version, or into its tombstone: see late.c.
 *
 * Both triggers do nothing while an apply runs (it writes the state itself),
 * and do not fire at all under session_replication_role = replica.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/tableam.h"
#include "capture/capture.h"
#include "capture/capture_int.h"
#include "capture/guarded.h"
#include "catalog/descriptors.h"
#include "catalog/meta.h"
#include "catalog/versions.h"
#include "commands/trigger.h"
#include "core/row/inserted.h"
#include "errors.h"
#include "executor/executor.h"
#include "guc.h"
#include "log/attach.h"
#include "log/node_name.h"
#include "log/xactlog.h"
#include "merge/strategy.h"
#include "optimizer/optimizer.h"
#include "table/crdt_column.h"
#include "table/relcache.h"
#include "table/relkey.h"
#include "table/relrow.h"
#include "table/restamp.h"
#include "table/strategy_name.h"
#include "table/tombstone.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/partcache.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

static CvgSlice
self_id(CvgDb *db)
{
	return cvg_slice_cstring(db->replica_id);
}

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

/*
 * A delete that beats what it did not see beats it for the row that is inserted
 * after it, too.
 */
static bool
begins_anew(CvgDb *db, CvgRel *rel, CvgSlice old)
{
	return rel->desc->on_delete == CVG_ON_DELETE_DELETE_WINS && cvg_rowstate_ever_deleted(old) &&
		cvg_all_run(db, CVG_RELEASE_ANEW, NULL);
}

/* What a delete has seen counts no more in a row that is inserted without knowing of it. */
static bool
ends_all(CvgDb *db, CvgRel *rel)
{
	return (rel->has_strategies || rel->desc->merges) && cvg_all_run(db, CVG_RELEASE(0, 3, 0), NULL);
}

static CvgStamp
draw_stamp(void *db)
{
	return cvg_xactlog_stamp(db);
}

static void
observe_stamp(void *db, CvgStamp seen)
{
	cvg_stamp_observe(db, seen);
}

static void
write_state(CvgDb *db, CvgRel *rel, const CvgLocalWrite *write, CvgSlice old, CvgBuf *out)
{
	CvgStamper	stamper = {self_id(db), draw_stamp, observe_stamp, db};

	cvg_check_state(cvg_rowstate_write(write, old, &stamper, out), rel);
}

/*
 * The state of an inserted or updated row in a table whose columns have strategies, or had, which say how the write
 * is recorded.  For an insert oldslot is NULL, and image is that of the row that was deleted before.  Columns
 * that count may come out with another value than "shown" has.
 */
static void
write_recorded(CvgDb *db, CvgRel *rel, CvgSlice old, CvgSlice image,
			   TupleTableSlot *oldslot, TupleTableSlot *newslot, TupleTableSlot *shown,
			   const uint32 *units, int nunits, CvgBuf *out, CvgReplaced *replaced)
{
	int			nestlevel = rel->has_text ? cvg_codec_enter() : 0;
	CvgLocalWrite write = {oldslot == NULL ? CVG_OP_INSERT : CVG_OP_UPDATE};
	CvgRecorded rec;

	cvg_strategy_record(rel, old, image, self_id(db), oldslot, newslot, units, nunits, &rec);
	write.marked = oldslot == NULL && begins_anew(db, rel, old);
	write.units = rec.units;
	write.nunits = rec.nunits;
	write.cells = rec.cells;
	write.ncells = rec.ncells;
	write_state(db, rel, &write, old, out);
	cvg_strategy_show_counts(rel, cvg_buf_slice(out), shown, replaced);
	if (rel->has_text)
		cvg_codec_leave(nestlevel);
}

void
cvg_write_insert(CvgDb *db, CvgRel *rel, CvgSlice old, CvgSlice image, TupleTableSlot *slot,
			 CvgBuf *out, CvgReplaced *replaced)
{
	if (rel->has_strategies)
		write_recorded(db, rel, old, image, NULL, slot, slot, NULL, 0, out, replaced);
	else
		write_state(db, rel, &(CvgLocalWrite) {CVG_OP_INSERT, begins_anew(db, rel, old)}, old, out);
}

CvgRel *
cvg_trigger_rel(FunctionCallInfo fcinfo, const char *function)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;
	CvgRel	   *rel;

	if (!CALLED_AS_TRIGGER(fcinfo))
		cvg_report_not_trigger(function);
	rel = cvg_rel(trigdata->tg_relation);
	if (rel == NULL && cvg_node_name[0] != '\0' && !cvg_name_is_dumped())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" is not replicated",
						RelationGetRelationName(trigdata->tg_relation)),
				 errhint("It comes from a dump: call converge.replicate(), or converge.unreplicate() to make it an ordinary table.")));
	return rel;
}

/* ----------------------------------------------------------------
 *		Tombstones of a key
 * ----------------------------------------------------------------
 */

static bool
counts(CvgDb *db, CvgRel *rel, const CvgKey *key, CvgShelved *out)
{
	if (!cvg_tombstone_forgotten(db, rel->rootid, cvg_key_hash(rel, key), out->state))
		return true;
	cvg_shelf_delete(CVG_TOMBSTONES, &out->tid);
	return false;
}

bool
cvg_find_tombstone(CvgDb *db, CvgRel *rel, const CvgKey *key, CvgShelved *out)
{
	return cvg_shelf_find(CVG_TOMBSTONES, rel, key, NULL, out) && counts(db, rel, key, out);
}

/* The first look of an insert.  It remembers what it finds for the second, which finds out if that has gone since. */
static bool
find_and_remember(CvgDb *db, CvgRel *rel, const CvgKey *key, CvgShelved *out)
{
	if (!cvg_tombstone_first_look(rel, key, out) ||
		(!counts(db, rel, key, out) && !cvg_find_tombstone(db, rel, key, out)))
		return false;
	cvg_tombstone_remember(rel, key, &out->tid);
	return true;
}

CvgSlice
cvg_join_states(CvgRel *rel, CvgSlice a, CvgSlice b)
{
	CvgBuf		both;

	if (a.len == 0 || b.len == 0)
		return a.len == 0 ? b : a;
	cvg_buf_init(&both);
	cvg_check_state(cvg_rowstate_merge(a, b, NULL, 0, NULL, NULL, &both), rel);
	return cvg_buf_slice(&both);
}

/*
 * A row of this transaction is deleted, perhaps before its insert was captured: the tombstone that it
 * was written over goes, for it gets one of its own, which knows of that one in any case.
 */
static void
take_graves(CvgDb *db, Relation relation, CvgRel *rel, const CvgKey *key, CvgSlice *state, TupleTableSlot **slot)
{
	CvgShelved	grave;
	CvgReplaced replaced;

	if ((rel->desc->flags & CVG_DESC_KEYLESS) || !cvg_xactlog_is_own(cvg_rowstate_birth(*state).stamp) ||
		!(cvg_rowstate_ever_deleted(*state) || cvg_xactlog_delete_possible(db)))
		return;
	while (cvg_shelf_find(CVG_TOMBSTONES, rel, key, NULL, &grave))
	{
		if (!cvg_shelf_delete(CVG_TOMBSTONES, &grave.tid) || cvg_rowstate_knows(*state, grave.state))
			continue;
		*state = cvg_join_states(rel, *state, grave.state);
		cvg_replaced_init(&replaced, rel);
		if (rel->desc->merges)
			cvg_crdt_insert_columns(rel, *slot, grave.image, true, &replaced);
		*slot = cvg_with_values(relation, *slot, &replaced);
	}
}

CvgSlice
cvg_entomb(CvgDb *db, Relation relation, CvgRel *rel, TupleTableSlot *slot, CvgSlice old_state,
		   const CvgKey *key)
{
	CvgLocalWrite write = {CVG_OP_DELETE, ends_all(db, rel)};
	CvgBuf		state;
	CvgBuf		image;

	take_graves(db, relation, rel, key, &old_state, &slot);
	if (write.marked && rel->desc->merges)
		write.undone = cvg_crdt_undone(rel, slot);
	cvg_buf_init(&state);
	write_state(db, rel, &write, old_state, &state);
	cvg_xactlog_note_delete(db);
	cvg_buf_init(&image);
	cvg_rel_put_image(rel, slot, NULL, &image);
	cvg_tombstone_insert(rel, key, cvg_buf_slice(&state), cvg_buf_slice(&image), cvg_xactlog_changes());
	return cvg_buf_slice(&state);
}

void
cvg_bury(CvgDb *db, Relation relation, CvgRel *rel, TupleTableSlot *slot, CvgSlice old_state)
{
	CvgKey		key;
	CvgSlice	state;
	CvgBuf	   *change;

	cvg_key_of_row(rel, slot, old_state, &key);
	state = cvg_entomb(db, relation, rel, slot, old_state, &key);
	change = cvg_xactlog_begin(rel->desc->hash, rel->desc_bytes, CVG_OP_DELETE, state);
	if (!(rel->desc->flags & CVG_DESC_KEYLESS))
		cvg_put_bytes(change, key.bytes.data, key.bytes.len);
	if (rel->desc->merges)
		cvg_change_back(change, cvg_rowstate_latest(state, self_id(db)),
						cvg_rowstate_latest(old_state, self_id(db)));
	cvg_change_columns(change, 0);
	cvg_xactlog_end();
}

/* ----------------------------------------------------------------
 *		BEFORE ROW: stamp
 * ----------------------------------------------------------------
 */

bool
cvg_key_changed(CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	int			i;

	for (i = 0; i < rel->desc->nkeys; i++)
	{
		if (!cvg_slot_same(oldslot, newslot, rel->columns[rel->desc->keycols[i]].attnum))
			return true;
	}
	return false;
}

/* Units with a changed column, as ascending unit ids; returns how many. */
static int
changed_units(CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot,
			  uint32 *units)
{
	bool		changed[CVG_MAX_UNITS] = {false};
	int			n = 0;
	int			i;

	for (i = 0; i < rel->desc->ncolumns; i++)
	{
		CvgRelColumn *col = &rel->columns[i];

		if (col->unit >= 0 && !changed[col->unit] &&
			!cvg_slot_same(oldslot, newslot, col->attnum))
			changed[col->unit] = true;
	}
	for (i = 0; i < rel->nunits; i++)
	{
		if (changed[i])
			units[n++] = rel->units[i];
	}
	return n;
}

/*
 * State of a new row: over the tombstone of its key if there is one.  Columns
 * that merge by their type go on from what they were there.
 */
static void
state_of_insert(CvgDb *db, CvgRel *rel, TupleTableSlot *slot, CvgBuf *out,
				CvgReplaced *replaced)
{
	CvgShelved	grave;
	CvgSlice	old = {NULL, 0};
	CvgSlice	image = {NULL, 0};
	CvgKey		key;

	cvg_xactlog_note_lookup(db);
	if (!(rel->desc->flags & CVG_DESC_KEYLESS)) /* a new birth has none */
	{
		cvg_key_of_row(rel, slot, old, &key);
		if (find_and_remember(db, rel, &key, &grave))
		{
			old = grave.state;
			image = grave.image;
		}
	}
	if (rel->desc->merges)
		cvg_crdt_insert_columns(rel, slot, image, false, replaced);
	cvg_write_insert(db, rel, old, image, slot, out, replaced);
}

void
cvg_write_update(CvgDb *db, CvgRel *rel, CvgSlice old, TupleTableSlot *oldslot,
				 TupleTableSlot *newslot, TupleTableSlot *shown, CvgBuf *out, CvgReplaced *replaced)
{
	uint32		units[CVG_MAX_UNITS];
	int			n = changed_units(rel, oldslot, newslot, units);

	if (cvg_rewriting.mode != CVG_REWRITE_NONE)
		n = cvg_strategy_add_kept(rel, old, units, n);
	if (rel->has_strategies)
		write_recorded(db, rel, old, cvg_slice(NULL, 0), oldslot, newslot, shown, units, n, out,
					   replaced);
	else
		write_state(db, rel, &(CvgLocalWrite) {CVG_OP_UPDATE, false, units, n}, old, out);
}

static void
state_of_update(CvgDb *db, CvgRel *rel, TupleTableSlot *oldslot,
				TupleTableSlot *newslot, CvgBuf *out, CvgReplaced *replaced)
{
	CvgSlice	old = cvg_rel_state(rel, oldslot);

	if (cvg_key_changed(rel, oldslot, newslot))
	{
		state_of_insert(db, rel, newslot, out, replaced);
		return;
	}
	if (rel->desc->merges)
		cvg_crdt_update_columns(rel, oldslot, newslot, old.len == 0, replaced);
	if (old.len == 0)
	{
		/* written while our triggers were off: it begins to exist now */
		cvg_write_insert(db, rel, old, cvg_slice(NULL, 0), newslot, out, replaced);
	}
	else
		cvg_write_update(db, rel, old, oldslot, newslot, newslot, out, replaced);
}

/* What a row gets before it is written: inserted if there is no oldslot. */
static void
stamp_row(CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot, CvgReplaced *replaced)
{
	CvgDb	   *db = cvg_db();
	CvgBuf		state;

	cvg_replaced_init(replaced, rel);
	if (rel->state_attnum == 0)
	{
		cvg_outside_stamp(db, rel, oldslot, newslot, replaced);
		return;
	}
	cvg_buf_init(&state);
	if (oldslot != NULL)
		state_of_update(db, rel, oldslot, newslot, &state, replaced);
	else
		state_of_insert(db, rel, newslot, &state, replaced);
	cvg_replaced_state(replaced, rel->state_attnum, cvg_buf_slice(&state));
}

void
cvg_stamp(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	CvgReplaced replaced;

	cvg_guard_write(relation, oldslot, newslot);
	stamp_row(cvg_rel(relation), oldslot, newslot, &replaced);
	for (int i = 0; i < replaced.n; i++)
	{
		newslot->tts_values[replaced.attnums[i] - 1] = replaced.values[i];
		newslot->tts_isnull[replaced.attnums[i] - 1] = replaced.nulls[i];
	}
}

/*
 * A row that does not belong in its partition is returned as it came.  The server refuses it in
 * any case, but of one that a trigger has changed it says another thing, with another SQLSTATE.
 */
static bool
fits_partition(CvgRel *rel, Relation relation, TupleTableSlot *slot)
{
	if (likely(!relation->rd_rel->relispartition))
		return true;
	if (rel->partition_context == NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(rel->mcxt);

		rel->partition_check = ExecInitCheck((List *) expression_planner((Expr *) RelationGetPartitionQual(relation)), NULL);
		rel->partition_context = CreateStandaloneExprContext();
		MemoryContextSwitchTo(old);
	}
	ResetExprContext(rel->partition_context);
	rel->partition_context->ecxt_scantuple = slot;
	return ExecCheck(rel->partition_check, rel->partition_context);
}

CVG_FUNCTION(stamp)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;
	CvgRel	   *rel = cvg_trigger_rel(fcinfo, "stamp");
	bool		update = TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event);
	HeapTuple	tuple = update ? trigdata->tg_newtuple : trigdata->tg_trigtuple;
	CvgReplaced replaced;

	if (cvg_applying || TRIGGER_FIRED_BY_DELETE(trigdata->tg_event))
		return PointerGetDatum(tuple);
	if (rel == NULL)
		return PointerGetDatum(cvg_restored_stamp(trigdata->tg_relation, tuple));
	cvg_guard_write(trigdata->tg_relation, update ? trigdata->tg_trigslot : NULL,
					update ? trigdata->tg_newslot : trigdata->tg_trigslot);
	if (rel->state_attnum == 0 && !rel->desc->merges)
		return PointerGetDatum(tuple);	/* capture() does all of it */
	if (!update && !fits_partition(rel, trigdata->tg_relation, trigdata->tg_trigslot))
		return PointerGetDatum(tuple);
	if (update)
		stamp_row(rel, trigdata->tg_trigslot, trigdata->tg_newslot, &replaced);
	else
		stamp_row(rel, NULL, trigdata->tg_trigslot, &replaced);
	return PointerGetDatum(heap_modify_tuple_by_cols(tuple,
													 RelationGetDescr(trigdata->tg_relation),
													 replaced.n, replaced.attnums,
													 replaced.values, replaced.nulls));
}

/* ----------------------------------------------------------------
 *		AFTER ROW: capture
 * ----------------------------------------------------------------
 */

/* The state in a row just written must be the one that stamp() gave it. */
static CvgSlice
own_state(CvgDb *db, CvgRel *rel, TupleTableSlot *slot)
{
	CvgSlice	state = cvg_rel_state(rel, slot);

	if (state.len == 0 ||
		!cvg_xactlog_is_own(cvg_rowstate_latest(state, self_id(db))))
		ereport(ERROR,
				(errcode(ERRCODE_E_R_I_E_TRIGGER_PROTOCOL_VIOLATED),
				 errmsg("column \"%s\" of table \"%s\" was not set by pg_converge",
						CVG_STATE_COLUMN, get_rel_name(rel->relid)),
				 errdetail("Another BEFORE trigger changed it, or the converge trigger did not fire."),
				 errhint("BEFORE ROW triggers must sort by name before \"~~converge_stamp\".")));
	return state;
}

/*
 * The columns of a change: of an insert (take_unit NULL) all, key columns
 * too; of an update those of the units that were written, and deltas of the
 * columns that merge by their type and differ from oldslot's.
 */
static bool
takes_column(CvgRel *rel, int i, TupleTableSlot *slot, TupleTableSlot *oldslot,
			 const bool *take_unit)
{
	CvgRelColumn *col = &rel->columns[i];

	if (rel->desc->columns[i].flags & CVG_COL_GENERATED)
		return false;
	if (take_unit == NULL)
		return true;
	if (oldslot != NULL && col->crdt != NULL)
		return !cvg_slot_same(slot, oldslot, col->attnum);
	if (oldslot != NULL && col->strategy != NULL && col->strategy->kind == CVG_STRATEGY_JSONB_MERGE)
		return !cvg_slot_same(slot, oldslot, col->attnum);
	return col->unit >= 0 ? take_unit[col->unit] : col->crdt != NULL;
}

static void
put_columns(CvgRel *rel, TupleTableSlot *slot, TupleTableSlot *oldslot, CvgBuf *out,
			const bool *take_unit)
{
	int			taken[MaxTupleAttributeNumber];
	int			n = 0;

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		if (takes_column(rel, i, slot, oldslot, take_unit))
			taken[n++] = i;
	}
	cvg_change_columns(out, n);
	for (int i = 0; i < n; i++)
	{
		CvgRelColumn *col = &rel->columns[taken[i]];
		bool		isnull;
		Datum		value;

		cvg_put_varint(out, taken[i]);
		if (take_unit != NULL && col->crdt != NULL)
		{
			cvg_crdt_put_delta(oldslot != NULL ? cvg_crdt_slot_value(col, oldslot) : cvg_slice(NULL, 0),
							   cvg_crdt_slot_value(col, slot), out);
			continue;
		}
		value = slot_getattr(slot, col->attnum, &isnull);
		cvg_codec_put(&col->codec, value, isnull, out);
	}
}

void
cvg_captured_insert(CvgRel *rel, TupleTableSlot *slot, CvgSlice state, const CvgKey *key)
{
	CvgBuf	   *out = cvg_xactlog_begin(rel->desc->hash, rel->desc_bytes, CVG_OP_INSERT, state);

	if (!(rel->desc->flags & CVG_DESC_KEYLESS))
		cvg_put_bytes(out, key->bytes.data, key->bytes.len);
	put_columns(rel, slot, NULL, out, NULL);
	cvg_xactlog_end();
}

void
cvg_captured_update(CvgDb *db, CvgRel *rel, CvgSlice old, TupleTableSlot *oldslot, TupleTableSlot *slot,
					CvgSlice written, CvgSlice state)
{
	bool		take[CVG_MAX_UNITS];
	CvgBuf	   *out;

	(void) cvg_rowstate_written(written, self_id(db), rel->units, rel->nunits, take);
	out = cvg_xactlog_begin(rel->desc->hash, rel->desc_bytes, CVG_OP_UPDATE, state);
	if (!(rel->desc->flags & CVG_DESC_KEYLESS))
		cvg_rel_put_key(rel, slot, out);
	if (rel->desc->merges)
		cvg_change_back(out, cvg_rowstate_latest(state, self_id(db)),
						cvg_rowstate_latest(old, self_id(db)));
	put_columns(rel, slot, oldslot, out, take);
	cvg_xactlog_end();
}

/*
 * The server checks foreign keys of the version that the statement wrote, and passes it over if that
 * has been replaced.  Its successor is checked at the same moment; only checks that may be
 * deferred are queued (restamp.c).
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
		if (trigdata.tg_trigger->tgfoid != F_RI_FKEY_CHECK_INS || trigdata.tg_trigger->tgdeferrable ||
			!cvg_trigger_fires(trigdata.tg_trigger))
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

void
cvg_write_again(Relation relation, CvgRel *rel, CvgSlice state, CvgReplaced *replaced, TupleTableSlot **slot)
{
	CvgRestamp *restamp = cvg_restamp_begin(relation, rel->state_attnum, true);

	cvg_restamp_row(restamp, *slot, state, replaced);
	*slot = cvg_restamp_end_with(restamp);
	check_references(relation, *slot);
}

/* On the shelf, or on one under the unreadable form of the key (relkey.h). */
bool
cvg_find_quarantined(CvgDb *db, CvgRel *rel, const CvgKey *key, CvgShelved *out)
{
	CvgKey		unreadable;

	if (cvg_shelf_find(CVG_QUARANTINE, rel, key, NULL, out))
		return true;
	unreadable.bytes = cvg_rel_unreadable_key(rel, key->bytes);
	return cvg_shelf_find(CVG_QUARANTINE, rel, &unreadable, NULL, out) ||
		(cvg_shelf_find(CVG_TOMBSTONES, rel, &unreadable, NULL, out) &&
		 !cvg_tombstone_forgotten(db, rel->rootid, cvg_key_hash(rel, &unreadable), out->state));
}

/* A row that was inserted, for core/row/inserted.h. */
typedef struct Inserted
{
	CvgInserted at;				/* first */
	CvgDb	   *db;
	Relation	relation;
	CvgRel	   *rel;
	const CvgKey *key;
	TupleTableSlot *slot;
	CvgShelved	found;
} Inserted;

static bool
delete_possible(CvgInserted *i)
{
	return cvg_xactlog_delete_possible(((Inserted *) i)->db);
}

static bool
find_tombstone(CvgInserted *i, bool *known)
{
	Inserted   *in = (Inserted *) i;

	*known = cvg_tombstone_recall(in->rel, in->key, &in->found);
	if (!*known && !cvg_find_tombstone(in->db, in->rel, in->key, &in->found))
		return false;
	i->found = in->found.state;
	return true;
}

static bool
take_tombstone(CvgInserted *i)
{
	return cvg_shelf_delete(CVG_TOMBSTONES, &((Inserted *) i)->found.tid);
}

static bool
find_quarantined(CvgInserted *i)
{
	Inserted   *in = (Inserted *) i;

	if (!cvg_shelf_any_quarantined(in->rel->rootid, &in->rel->none_quarantined) ||
		!cvg_find_quarantined(in->db, in->rel, in->key, &in->found))
		return false;
	i->found = in->found.state;
	return true;
}

static bool
is_there(CvgInserted *i)
{
	Inserted   *in = (Inserted *) i;

	return cvg_find_current(in->relation, in->rel, &in->slot);
}

/* The row's new version is then in the slot. */
static void
write_over(CvgInserted *i, CvgSlice old)
{
	Inserted   *in = (Inserted *) i;
	CvgReplaced replaced;
	CvgBuf		fresh;

	cvg_buf_init(&fresh);
	cvg_replaced_init(&replaced, in->rel);
	if (in->rel->desc->merges)
		cvg_crdt_insert_columns(in->rel, in->slot, in->found.image, true, &replaced);
	cvg_write_insert(in->db, in->rel, old, in->found.image, in->slot, &fresh, &replaced);
	i->state = cvg_buf_slice(&fresh);
	cvg_write_again(in->relation, in->rel, i->state, &replaced, &in->slot);
}

static const CvgInsertedOps inserted_ops = {
	.delete_possible = delete_possible,
	.find_tombstone = find_tombstone,
	.take_tombstone = take_tombstone,
	.find_quarantined = find_quarantined,
	.is_there = is_there,
	.write_over = write_over,
};

/* A row is in: what it does not know of goes into it now.  A new birth nobody knows. */
static void
capture_insert(CvgDb *db, Relation relation, CvgRel *rel, TupleTableSlot *slot)
{
	TupleTableSlot *last = slot;
	Inserted	inserted;
	CvgSlice	state;
	CvgKey		key;

	if (!cvg_find_current(relation, rel, &last))
	{
		cvg_captured_late(db, relation, rel, NULL, slot, last);
		return;
	}
	state = own_state(db, rel, slot);
	if (!(rel->desc->flags & CVG_DESC_KEYLESS))
	{
		cvg_key_of_row(rel, slot, state, &key);
		inserted = (Inserted) {{&inserted_ops, state}, db, relation, rel, &key, slot};
		cvg_check_state(cvg_inserted_settle(&inserted.at), rel);
		state = inserted.at.state;
		slot = inserted.slot;
	}
	cvg_captured_insert(rel, slot, state, &key);
	cvg_overtake(db, relation, rel, slot, state);
}

void
cvg_capture_inserted(Relation relation, TupleTableSlot *slot)
{
	cvg_guard_written(relation, NULL, slot);
	capture_insert(cvg_db(), relation, cvg_rel(relation), slot);
}

static void
capture_delete(CvgDb *db, Relation relation, CvgRel *rel, TupleTableSlot *slot)
{
	CvgSlice	state = cvg_rel_state(rel, slot);

	if (state.len > 0)
		cvg_bury(db, relation, rel, slot, state);
}

void
cvg_capture_deleted(Relation relation, TupleTableSlot *slot)
{
	CvgRel	   *rel = cvg_rel(relation);
	int			nestlevel;

	if (cvg_applying || rel == NULL)
		return;
	nestlevel = rel->has_text ? cvg_codec_enter() : 0;
	capture_delete(cvg_db(), relation, rel, slot);
	if (rel->has_text)
		cvg_codec_leave(nestlevel);
}

static void
capture_update(CvgDb *db, Relation relation, CvgRel *rel,
			   TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	CvgSlice	old = cvg_rel_state(rel, oldslot);
	TupleTableSlot *last = newslot;

	if (cvg_key_changed(rel, oldslot, newslot))
	{
		capture_delete(db, relation, rel, oldslot);
		capture_insert(db, relation, rel, newslot);
	}
	else if (!cvg_find_current(relation, rel, &last))
		cvg_captured_late(db, relation, rel, oldslot, newslot, last);
	else if (old.len == 0)
	{
		CvgSlice	state = own_state(db, rel, newslot);
		CvgKey		key;

		cvg_key_of_row(rel, newslot, state, &key);
		cvg_captured_insert(rel, newslot, state, &key);
	}
	else
	{
		CvgSlice	state = own_state(db, rel, newslot);

		cvg_captured_update(db, rel, old, oldslot, newslot, state, state);
		cvg_overtake(db, relation, rel, newslot, state);
	}
}

/*
 * What this allocates goes with the row: the server calls triggers in a context
 * for one row, and each query that fires triggers has one of its own.
 */
CVG_FUNCTION(capture)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;
	CvgRel	   *rel = cvg_trigger_rel(fcinfo, "capture");
	Relation	relation = trigdata->tg_relation;
	CvgDb	   *db;
	int			nestlevel = 0;

	if (rel == NULL && !cvg_applying)
		cvg_restored_written(trigdata);
	if (cvg_applying || rel == NULL)
		return PointerGetDatum(NULL);
	db = cvg_db();
	if (!TRIGGER_FIRED_BY_DELETE(trigdata->tg_event))
		cvg_guard_written(relation, TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event) ? trigdata->tg_trigslot : NULL,
						  TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event) ? trigdata->tg_newslot : trigdata->tg_trigslot);
	if (rel->has_text)
		nestlevel = cvg_codec_enter();
	if (rel->state_attnum == 0)
		cvg_outside_capture(db, rel, trigdata);
	else if (TRIGGER_FIRED_BY_INSERT(trigdata->tg_event))
		capture_insert(db, relation, rel, trigdata->tg_trigslot);
	else if (TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event))
		capture_update(db, relation, rel, trigdata->tg_trigslot, trigdata->tg_newslot);
	else
		capture_delete(db, relation, rel, trigdata->tg_trigslot);
	if (rel->has_text)
		cvg_codec_leave(nestlevel);
	return PointerGetDatum(NULL);
}
