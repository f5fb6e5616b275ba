/*-------------------------------------------------------------------------
 *
 * capture.c
 *	  After a row is written: its change goes into the log.
 *
 * An insert looks for a tombstone a second time here.  It may have waited in the unique index for a transaction that
 * deleted its key.  The new row then knows nothing of that tombstone, and its dot may even be older than the
 * delete's.  So if there is a tombstone that the row does not cover, the row's state is written again on top of
 * it.  Nobody else can write to the key meanwhile, because we hold it.  The second look is skipped if no delete has
 * been under way since the first (storage/tombstone/deleters.c).
 *
 * A quarantined row is in no index of its table either, and the insert may have waited for the very transaction that
 * quarantined it.  So we look there too (core/row/arrival.h), and wait for anyone who is changing such a row.
 * Whoever does so after that look finds our row before committing, and merges the two.
 *
 * Our triggers do nothing during apply, which writes states itself, nor for a process that acts as a replica
 * (uncaptured.c).  COPY (copy_from.c), plain INSERTs (execinserted.c) and plain UPDATEs and DELETEs (execwritten.c)
 * come here without them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/row/arrival.h"
#include "node/backend/scope.h"
#include "node/catalog/meta.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "replication/capture/labels.h"
#include "replication/capture/tenures.h"
#include "replication/capture/truncated_rows.h"
#include "replication/schema_calls.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/loss/lost_row.h"
#include "storage/merge/crdt_column.h"
#include "storage/table/relcache.h"
#include "storage/tombstone/tombstone.h"
#include "utils/lsyscache.h"

/*
 * The state in a row just written must be the one that stamp() gave it.  In a load no trigger comes between.  A row
 * that was offered an old state, and could not be put back after all, is written over its tombstone.
 */
static CvgSlice
own_state(const CvgWriter *w, TupleTableSlot *slot)
{
	CvgSlice	state = cvg_rel_state(w->rel, slot);

	if (state.len == 0 || !(w->loading || cvg_is_own_state(w, state) || cvg_old_states_offered))
		ereport(ERROR,
				(errcode(ERRCODE_E_R_I_E_TRIGGER_PROTOCOL_VIOLATED),
				 errmsg("column \"%s\" of table \"%s\" was not set by pg_converge",
						CVG_STATE_COLUMN, get_rel_name(w->rel->relid)),
				 errdetail("Another BEFORE trigger changed it, or the pg_converge trigger did not fire."),
				 errhint("BEFORE ROW triggers must sort by name before \"~~converge_stamp\".")));
	return state;
}

/* ----------------------------------------------------------------
 *		Inserted rows
 * ----------------------------------------------------------------
 */

typedef struct Inserted
{
	CvgLocalInsert at;				/* first */
	const CvgWriter *w;
	TupleTableSlot **slot;
	CvgKey		key;
	CvgShelved	found;
} Inserted;

static bool
delete_possible(CvgLocalInsert *i)
{
	const CvgWriter *w = ((Inserted *) i)->w;

	return cvg_deleters_since_look(w->db, w->rel->rootid);
}

static bool
find_tombstone(CvgLocalInsert *i, bool *known)
{
	Inserted   *in = (Inserted *) i;

	*known = cvg_tombstone_recall(in->w->rel, &in->key, i->state, &in->found);
	if (!*known && !cvg_find_tombstone(in->w, &in->key, &in->found))
		return false;
	if (!*known)
		cvg_vacate(in->w, &in->key, &in->found);
	i->found = in->found.state;
	return true;
}

static bool
take_tombstone(CvgLocalInsert *i)
{
	return cvg_shelf_delete(CVG_TOMBSTONES, &((Inserted *) i)->found.tid);
}

static bool
find_quarantined(CvgLocalInsert *i)
{
	Inserted   *in = (Inserted *) i;

	if (!cvg_find_quarantined(in->w, &in->key, &in->found))
		return false;
	i->found = in->found.state;
	return true;
}

static bool
is_there(CvgLocalInsert *i)
{
	return cvg_find_current(((Inserted *) i)->w, ((Inserted *) i)->slot);
}

static void
write_over(CvgLocalInsert *i, CvgSlice old)
{
	Inserted   *in = (Inserted *) i;
	CvgWriter	plain = {in->w->db, in->w->relation, in->w->rel};	/* moved counts come later */
	CvgReplaced replaced;

	cvg_replaced_init(&replaced, in->w->rel);
	if (in->w->rel->desc->merges)
		cvg_crdt_insert_columns(in->w->rel, *in->slot, in->found.image, true, &replaced);
	i->state = cvg_write_insert(&plain, old, *in->slot, &replaced);
	cvg_write_again(in->w, i->state, &replaced, in->slot);
}

static const CvgLocalInsertOps inserted_ops = {
	.delete_possible = delete_possible,
	.find_tombstone = find_tombstone,
	.take_tombstone = take_tombstone,
	.find_quarantined = find_quarantined,
	.is_there = is_there,
	.write_over = write_over,
};

/* Give a row the counts and the lineage of its former key, which its stamp has not known of. */
static CvgSlice
take_along(const CvgWriter *w, CvgSlice state, TupleTableSlot **slot)
{
	CvgReplaced replaced;

	(void) cvg_find_current(w, slot);
	cvg_replaced_init(&replaced, w->rel);
	state = w->moved.len > 0 ? cvg_write_insert(w, state, *slot, &replaced) :
		cvg_write_marks(w, state);
	cvg_write_again(w, state, &replaced, slot);
	return state;
}

/* Returns the row's state.  If the row had to be written again, *slot becomes its new version. */
static CvgSlice
capture_insert(const CvgWriter *w, TupleTableSlot **slot)
{
	Inserted	in;				/* large: not cleared for each row */

	in.at = (CvgLocalInsert) {&inserted_ops, own_state(w, *slot)};
	in.w = w;
	in.slot = slot;

	/* without a key the row is known by its birth, of which nobody else has heard */
	if (!(w->rel->desc->flags & CVG_DESC_KEYLESS))
	{
		cvg_key_of_row(w->rel, *slot, in.at.state, &in.key);
		cvg_check_state(cvg_inserted_settle(&in.at), w->rel);
		if (w->moved.len > 0 || w->lineage != NULL)
			in.at.state = take_along(w, in.at.state, slot);
	}
	cvg_log_inserted(w, *slot, in.at.state);
	return in.at.state;
}

/* ----------------------------------------------------------------
 *		All rows
 * ----------------------------------------------------------------
 */

/* Returns the row's state. */
static CvgSlice
capture_update(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	CvgSlice	old = cvg_rel_state(w->rel, oldslot);
	CvgSlice	state = own_state(w, newslot);

	if (old.len == 0)
		cvg_log_inserted(w, newslot, state);
	else
		cvg_log_updated(w, old, oldslot, newslot, state, state);
	return state;
}

/* Returns the row's state, unless the row has changed again. */
static CvgSlice
capture_written(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *slot)
{
	TupleTableSlot *last = slot;
	CvgSlice	state;

	if (oldslot == NULL)
		cvg_note_inserted(slot);
	if (!cvg_find_current(w, &last))
	{
		cvg_captured_late(w, oldslot, slot, last);
		return cvg_slice(NULL, 0);
	}
	if (w->rel->state_attnum == 0)
	{
		state = cvg_outside_written(w, oldslot, slot, &last);
		slot = last;
	}
	else
		state = oldslot == NULL ? capture_insert(w, &slot) : capture_update(w, oldslot, slot);
	cvg_overtake(w, slot, state);
	return state;
}

void
cvg_capture(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	CvgWriter	w = {NULL, relation, cvg_rel(relation), newslot != NULL && TTS_IS_VIRTUAL(newslot)};
	int			nestlevel;

	if (cvg_is_applying() || w.rel == NULL)
		return;
	if (unlikely(w.rel->truncated_file == CVG_FILE_NUMBER(relation)) && TransactionIdIsCurrentTransactionId(w.rel->truncated_by))
	{
		if (newslot == NULL)
			return;				/* the row is logged as deleted already */
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("cannot write to replicated table \"%s\" while it is being truncated", RelationGetRelationName(relation)),
				 errdetail("The change would be lost on this node but kept on the others."),
				 errhint("List this table last in TRUNCATE, or use an AFTER TRUNCATE trigger.")));
	}
	w.db = cvg_db();
	if (newslot != NULL)
	{
		bool		put_back = unlikely(cvg_rows_truncated) && oldslot == NULL && cvg_put_back(&w, newslot);

		if (!put_back)
			cvg_guard_written(relation, oldslot, newslot);
		cvg_ids_row_written(relation, w.rel->rootid, oldslot, newslot);
		if (put_back)
			return;
	}
	if (unlikely(w.rel->oid_columns != NIL))
		cvg_note_large_objects(w.rel, oldslot, newslot);
	if (unlikely(w.rel->has_children) && newslot != NULL)
		cvg_relabel_waiting(relation, oldslot, newslot);
	nestlevel = cvg_rel_codec_enter(w.rel);
	if (newslot == NULL && unlikely(cvg_is_suspended(CVG_PLAIN_DELETES)))
		cvg_keep_removed(w.rel, oldslot);

	/* a change of the key is a delete and an insert */
	if (oldslot != NULL && (newslot == NULL || cvg_key_changed(w.rel, oldslot, newslot)))
	{
		CvgSlice	state = newslot == NULL ? cvg_state_for_twins(&w, oldslot) : cvg_slice(NULL, 0);
		TupleTableSlot *again;

		cvg_key_given_up(&w, oldslot, newslot != NULL);
		again = w.rel->state_attnum == 0 ? cvg_outside_deleted(&w, oldslot) : cvg_captured_delete(&w, oldslot);
		w.lineage = NULL;
		w.leaving = CVG_LEAVING_NONE;
		if (again != NULL)
			(void) capture_written(&w, NULL, again);
		w.deleted = oldslot;
		cvg_delete_twins(&w, oldslot, state, false);
		oldslot = NULL;
	}
	if (oldslot != NULL)
	{
		w.statement = cvg_updating_statement(newslot);
		(void) capture_written(&w, oldslot, newslot);
	}
	else if (newslot != NULL)
	{
		cvg_key_arrives(&w, newslot);
		cvg_key_taken(&w, newslot, capture_written(&w, NULL, newslot));
	}
	cvg_codec_leave(nestlevel);
}

void
cvg_capture_truncated(const CvgWriter *w, TupleTableSlot *slot)
{
	CvgSlice	state = cvg_state_for_twins(w, slot);
	bool		may_come_back = cvg_bury_truncated(w, slot);

	cvg_delete_twins(&(CvgWriter) {w->db, w->relation, w->rel, .deleted = slot}, slot, state, may_come_back);
	if (may_come_back && cvg_truncated_has_duplicates())
		cvg_truncated_set_json(cvg_identifying_json(w, slot));
}

/* Nothing needs to be freed: the server calls triggers in a memory context that it resets for each row. */
CVG_FUNCTION(capture)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;
	CvgRel	   *rel = cvg_trigger_rel(fcinfo, "capture");

	if (cvg_is_applying())
		return PointerGetDatum(NULL);
	if (rel == NULL && cvg_passes_over(trigdata->tg_relation->trigdesc))
		cvg_uncaptured_row(trigdata->tg_relation);
	else if (rel == NULL)
		cvg_restored_written(trigdata);
	else if (TRIGGER_FIRED_BY_INSERT(trigdata->tg_event))
		cvg_capture(trigdata->tg_relation, NULL, trigdata->tg_trigslot);
	else
		cvg_capture(trigdata->tg_relation, trigdata->tg_trigslot,
					TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event) ? trigdata->tg_newslot : NULL);
	return PointerGetDatum(NULL);
}
