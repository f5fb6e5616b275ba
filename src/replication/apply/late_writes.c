/*-------------------------------------------------------------------------
 *
 * late_writes.c
 *	  Recording the writes that have crossed a move of their row (core/row/move_marks.h).
 *
 * Such a write is *late*: it meets the tombstone of the old key, and loses (core/row/rowstate.h).
 * It does not follow the row, or a branch could write another's row for ever.  So it is recorded
 * with the row's tag, and a person can repeat it (api/mend/moved_rows.c).  If a row of a split
 * table has kept its owner, the office does that (repeated_writes.c).
 *
 * This runs as the owner of the table, in the memory context of the row.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/terms.h"
#include "replication/apply/late_writes.h"
#include "replication/apply/merge_losses.h"
#include "replication/apply/struck_rows.h"
#include "storage/merge/counter.h"
#include "storage/merge/counter_share.h"
#include "storage/rows/lineage.h"
#include "storage/rows/row_texts.h"
#include "utils/datum.h"

/* The last record of a row that two nodes have moved.  The insert of the move comes next. */
static struct
{
	int64		loss;			/* 0 if there is none */
	CvgMoveTag	tag;
}			moved_twice;

/* Return what a replica has contributed to a counter in a state, as an amount. */
static Datum
contribution(Oid type, const CvgCellView *view, CvgSlice replica)
{
	for (int i = 0; i < view->nshares; i++)
	{
		if (cvg_slice_eq(view->replicas[i], replica))
			return cvg_add_amounts(type, cvg_bytes_amount(type, view->amounts[i]),
								   cvg_bytes_amount(type, view->floors[i]), true);
	}
	return cvg_bytes_amount(type, cvg_slice(NULL, 0));
}

/*
 * Return "+" and what the late writer has added to a counter.  Returns NULL if it has set the
 * counter instead, or if the tombstone does not tell.
 */
static char *
late_addition(const CvgRelColumn *col, uint32 unit, CvgSlice late, CvgSlice moved)
{
	CvgDot		base = cvg_rowstate_unit_dot(late, unit);
	Oid			type = col->codec.base;
	Datum		sum = cvg_bytes_amount(type, cvg_slice(NULL, 0));
	CvgCellView after;
	CvgCellView before;

	if (base.stamp > cvg_rowstate_latest(moved, base.replica) || cvg_rowstate_is_bare(moved) ||
		!cvg_rowstate_cell(late, unit, &after))
		return NULL;
	(void) cvg_rowstate_cell(moved, unit, &before);
	for (int i = 0; i < after.nshares; i++)
	{
		CvgSlice	replica = after.replicas[i];

		if (cvg_rowstate_latest(late, replica) <= cvg_rowstate_latest(moved, replica))
			continue;
		sum = cvg_add_amounts(type, sum, contribution(type, &after, replica), false);
		sum = cvg_add_amounts(type, sum, contribution(type, &before, replica), true);
	}
	return psprintf("+%s", cvg_amount_text(type, sum));
}

/*
 * Return the key and the columns that the late version has written, or NULL if it has written none
 * but the times of its writes.  The state does not say whether a column of a CRDT type was written,
 * so we assume it.
 */
static CvgRowTexts *
late_columns(const ConflictContext *j, const RowVersion *late, const RowVersion *moved)
{
	CvgRowTexts *row = cvg_texts_new(j->rel->rootid);
	const CvgRel *root = j->w->rel;
	bool	   *include;
	TupleTableSlot *slot = cvg_conflict_slot(j->w, true, late == &j->there, &include);
	bool		has_data = false;

	cvg_texts_set_slot(row, slot, include);
	ExecDropSingleTupleTableSlot(slot);
	for (int i = 0; i < j->rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &j->rel->columns[i];
		ColumnValue value = cvg_conflict_value(j, late, i);
		AttrNumber	attnum = root->columns[i].attnum;
		char	   *added;

		if (j->rel->desc->columns[i].keypos != 0)
			continue;
		if (value.json == (Datum) 0 ||
			(col->crdt == NULL &&
			 (col->unit < 0 ||
			  cvg_rowstate_knows_unit(moved->state, late->state, j->rel->units[col->unit]))))
		{
			row->known[attnum] = false;
			continue;
		}
		has_data |= !cvg_values_follow_clock(col->codec.base, value.written, (CvgTimedValue) {0});
		added = !cvg_column_is_counter(col) ? NULL :
			late_addition(col, j->rel->units[col->unit], late->state, moved->state);
		row->values[attnum] = added != NULL ? added : row->values[attnum];
	}
	return has_data ? row : NULL;
}

/*
 * Return the latest delete in a state that "other" has not seen; its stamp is 0 if there is none.
 */
static CvgDeparture
unseen_delete(CvgSlice state, CvgSlice other)
{
	CvgDeparture found = {CVG_NO_DOT};
	int			n;
	CvgDeparture *all = cvg_departures(state, &n);

	for (int i = 0; i < n; i++)
	{
		if (all[i].dot.stamp > Max(cvg_rowstate_latest(other, all[i].dot.replica), found.dot.stamp))
			found = all[i];
	}
	return found;
}

/* Is a row's move the only delete in its state, and have we made it under our present id? */
static bool
is_our_move(const CvgApply *ap, CvgSlice state)
{
	int			n;
	const CvgDeparture *departures = cvg_departures(state, &n);

	return n == 1 && cvg_slice_eq(departures[0].dot.replica, cvg_slice_cstring(ap->db->replica_id));
}

/* Fill in the rows of a late update, in the current memory context. */
static void
describe_update(CvgLateWrite *late, const ConflictContext *j, const CvgRowTexts *written)
{
	CvgRowTexts *overwritten = cvg_texts_new(late->rootid);
	bool	   *include;
	TupleTableSlot *slot = cvg_conflict_slot(j->w, true, false, &include);

	cvg_texts_set_slot(overwritten, slot, include);
	ExecDropSingleTupleTableSlot(slot);
	for (int i = 0; i < j->rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &j->rel->columns[i];
		AttrNumber	attnum = j->w->rel->columns[i].attnum;

		if (col->unit >= 0 &&
			!cvg_rowstate_knows_unit(j->there.state, j->here.state, j->rel->units[col->unit]))
			overwritten->known[attnum] = false;
		if (cvg_values_follow_clock(col->codec.base, cvg_conflict_value(j, &j->there, i).written,
									(CvgTimedValue) {0}) && written->values[attnum] != NULL)
			late->times = bms_add_member(late->times, attnum);
	}
	late->written = cvg_texts_to_array(written);
	late->overwritten = cvg_texts_to_array(overwritten);
}

/*
 * Leave a change to repeated_writes.c if it has lost to our own move of a row that may have a
 * reader.  "loss" is the id of its record, and "written" its values, or NULL for a delete.
 */
static void
note_late_write(const ConflictContext *j, const CvgMoveTag *tag, int64 loss,
				const CvgRowTexts *written)
{
	CvgApply   *ap = j->w->ap;
	CvgLateWrite	late = {j->w->rel->rootid, j->w->change->key, *tag, loss};
	MemoryContext old;

	/* only these changes are sure to be followed by the end of their entry */
	if (!cvg_is_arriving(j->w) || ap->joining || ap->resyncing || ap->isolated || ap->sifting ||
		cvg_own_branch() != NULL || !cvg_table_access(late.rootid).has_reader ||
		!is_our_move(ap, j->here.state))
		return;
	cvg_refuse_ahead(ap->ahead, "a write has missed its row");
	if (written != NULL)
		describe_update(&late, j, written);
	old = MemoryContextSwitchTo(ap->xact_mcxt);
	late.key = cvg_slice_copy(late.key);
	late.times = bms_copy(late.times);
	if (written != NULL)
	{
		late.written = datumCopy(late.written, false, -1);
		late.overwritten = datumCopy(late.overwritten, false, -1);
	}
	ap->late_writes = lappend(ap->late_writes, memcpy(palloc(sizeof(late)), &late, sizeof(late)));
	MemoryContextSwitchTo(old);
}

/* Record what the version "late" has lost to the move in the version "moved". */
static void
judge_late_write(const ConflictContext *j, const RowVersion *late, const RowVersion *moved,
				 const CvgMoveTag *tag)
{
	CvgDeparture deleted = unseen_delete(late->state, moved->state);
	CvgLoss		loss = j->loss;
	CvgRowTexts *written = NULL;
	int64		id;

	/* an office has anticipated a move that it had lost */
	if (deleted.leaving != CVG_LEAVING_NONE &&
		(deleted.leaving == CVG_LEAVING_REMOVED ||
		 unseen_delete(moved->state, late->state).leaving == CVG_LEAVING_REMOVED))
		return;
	if (deleted.dot.stamp != 0)
	{
		cvg_loss_of_move(&loss, deleted.leaving == CVG_LEAVING_MOVED ? CVG_MOVE_TWICE :
						 CVG_MOVE_LATE_DELETE, tag);
		loss.lost_write = deleted.dot;
		loss.kept = j->w->keyless ? j->here.row : 0;
	}
	else if ((written = late_columns(j, late, moved)) != NULL)
	{
		/* the delete before this insert was only half of an update */
		if (late == &j->there && j->w->at.is_insert && cvg_rowstate_ever_deleted(late->state) &&
			!cvg_have_same_birth(late->state, moved->state))
		{
			cvg_loss_of_move(&loss, CVG_MOVE_LATE_DELETE, tag);
			loss.lost_write = cvg_rowstate_birth(late->state);
			cvg_losses_retract_like(&loss);
		}
		cvg_loss_of_move(&loss, CVG_MOVE_LATE_UPDATE, tag);
		loss.lost = late->row;
		loss.lost_write = cvg_rowstate_last_write(late->state);
		loss.texts = cvg_texts_to_array(written);
	}
	else
		return;
	id = cvg_loss_record(&loss);
	if (deleted.leaving == CVG_LEAVING_MOVED && cvg_split_place(j->w->rel) < 0)
	{
		moved_twice.loss = id;
		moved_twice.tag = *tag;
	}
	if (late == &j->there && deleted.leaving == CVG_LEAVING_NONE)
		note_late_write(j, tag, id, written);
}

/* Retract the record of a row that two nodes have moved, if both have given it the same key. */
static void
notice_same_move(const ConflictContext *j)
{
	CvgLineage	lineage;

	if (moved_twice.loss == 0 || !j->w->at.is_insert ||
		!cvg_is_same_move(j->here.state, j->there.state) ||
		!cvg_stored_lineage(j->there.state, &lineage) ||
		!cvg_move_tags_equal(&lineage.tag, &moved_twice.tag))
		return;
	cvg_loss_retract(moved_twice.loss);
	moved_twice.loss = 0;
}

/* Has a version the birth of another, or a later one that was inserted over it? */
static bool
continues(const RowVersion *version, const RowVersion *other)
{
	CvgDot		birth = cvg_rowstate_birth(other->state);

	return cvg_rowstate_latest(version->state, birth.replica) >= birth.stamp;
}

/* Are both versions of one row?  Under lww, a transaction may have deleted and inserted it. */
static bool
is_same_row(const ConflictContext *j)
{
	return cvg_have_same_birth(j->here.state, j->there.state) ||
		(j->w->at.policy == CVG_ON_DELETE_LWW &&
		 cvg_rowstate_tenure(j->here.state) == cvg_rowstate_tenure(j->there.state) &&
		 (continues(&j->here, &j->there) || continues(&j->there, &j->here)));
}

bool
cvg_losses_of_move(RowWork *w, const CvgConflict *conflict)
{
	ConflictContext j = {
		w, w->target->info, w->target->rel,
		{conflict->local_state, conflict->local_row},
		{conflict->remote_state, conflict->remote_row},
		{.relid = conflict->relid, .key = conflict->key, .local_state = conflict->local_state,
		 .remote_state = conflict->remote_state}
	};
	const RowVersion *moved;
	CvgLineage	lineage;

	notice_same_move(&j);
	if (w->as_it_is || w->unreadable != NULL || w->at.alive || j.here.state.len == 0 ||
		w->at.location == CVG_ROW_ABSENT || w->order != CVG_CONCURRENT)
		return false;
	moved = cvg_has_moved_away(j.here.state, j.there.state) ? &j.here :
		cvg_has_moved_away(j.there.state, j.here.state) ? &j.there : NULL;
	if (moved != NULL &&
		cvg_strike_is_undone(w, moved->state, moved == &j.here ? j.there.state : j.here.state))
		return true;

	/* another row of that key was really deleted */
	if (moved == NULL || !cvg_stored_lineage(moved->state, &lineage) || !is_same_row(&j))
		return false;
	judge_late_write(&j, moved == &j.here ? &j.there : &j.here, moved, &lineage.tag);
	return true;
}
