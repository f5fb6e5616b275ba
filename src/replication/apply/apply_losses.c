/*-------------------------------------------------------------------------
 *
 * apply_losses.c
 *	  Deciding whether a conflict has cost a user data, and recording that as a *loss*.
 *
 * Most conflicts lose nothing: the writes were to different columns, a strategy has kept both, or
 * the values only tell the time of their writes.  For the others we record a loss
 * (node/catalog/losses.h), which stays until a user acknowledges it.  The dots of the two row
 * states say exactly which writes were concurrent.  Types, constraints and values decide the rest
 * (storage/loss/column_roles.h), and names never do.  Equal values are no loss unless they are
 * quantities that have changed: two nodes that each take one from 10 both write 9.
 *
 * apply_conflict.c calls cvg_losses_of_conflict() for each conflict.  Some losses show only in two
 * changes of one transaction together.  So changes leave *traces*, and apply_row.c calls
 * cvg_losses_note_change() for every change.  Traces reveal these cases:
 *
 * - A row that both nodes have deleted is inserted again under a new key.  This is how ORMs save a
 *   list, and if both nodes have done it, the old items are there twice.
 * - Both nodes have written a number, and a row of another table with that number is quarantined as
 *   a duplicate.  Then the column is a counter that gives out numbers, such as invoice numbers.
 * - A row is deleted and inserted again as it was.  Then the delete has lost nothing.
 *
 * All of this runs as the owner of the table, in the memory context of the row.  "Here" is the
 * local version of a row, and "there" the one that arrives.  Columns are numbered as in the table's
 * descriptor.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/row/assignments.h"
#include "core/row/move_marks.h"
#include "node/backend/varlena.h"
#include "node/catalog/losses.h"
#include "node/catalog/meta.h"
#include "replication/apply/handed_rows.h"
#include "replication/apply/merge_losses.h"
#include "replication/apply/misdirected_rows.h"
#include "replication/apply/unchecked_rows.h"
#include "storage/loss/column_roles.h"
#include "storage/loss/rowjson.h"
#include "storage/rows/row_texts.h"
#include "utils/builtins.h"
#include "utils/datum.h"
#include "utils/jsonb.h"
#include "utils/lsyscache.h"

/* One entry leaves at most this many traces of each kind. */
#define MAX_TRACES	200

/* The trace of a row that the entry has deleted. */
typedef struct DeleteTrace
{
	CvgLoss		loss;			/* relid is InvalidOid once an insert has matched */
	int64		id;				/* of the recorded loss, which a matching insert retracts; if 0,
								 * such an insert records the loss */
	CvgRowTexts *row;			/* the values that the row had here */
} DeleteTrace;

/*
 * The trace of a number that both nodes have written, or that a quarantined row has in a unique
 * index.
 */
typedef struct NumberTrace
{
	CvgLoss		loss;
	int64		value;
} NumberTrace;

/* The traces that the changes of one entry have left so far. */
typedef struct CvgTraces
{
	MemoryContext mcxt;			/* holds the lists; NULL until it is needed */
	const CvgApplyOrigin *origin;	/* this and "seq" identify the entry */
	int64		seq;
	bool		has_inserted;
	bool		has_updated;
	bool		has_removed;	/* deleted or quarantined a row */
	List	   *deleted;		/* of DeleteTrace */
	List	   *drawn;			/* NumberTraces of numbers that both nodes have written */
	List	   *taken;			/* NumberTraces of numbers in quarantined rows */
} CvgTraces;

/* ----------------------------------------------------------------
 *		Columns and rows
 * ----------------------------------------------------------------
 */

/*
 * Does a version of the row include the write "dot"?  False if the dot is empty, as for a row
 * without a state: that was never sent, so no other node has seen it.
 */
static bool
has_seen(const RowVersion *side, CvgDot dot)
{
	return dot.stamp != 0 && side->state.len > 0 &&
		cvg_rowstate_latest(side->state, dot.replica) >= dot.stamp;
}

/* Return the dot of the insert in one version of the row, or zeroes if it has no state. */
static CvgDot
birth_of(const RowVersion *side)
{
	return side->state.len > 0 ? cvg_rowstate_birth(side->state) : (CvgDot) {0};
}

/* Is a column a number that nodes may add to, as opposed to one that identifies something? */
static bool
is_quantity(const ConflictContext *j, int column)
{
	Form_pg_attribute att = cvg_conflict_attribute(j, column);

	return cvg_type_is_quantity(att->atttypid) &&
		!cvg_column_is_reference(j->relation, att->attnum) &&
		!cvg_column_is_unique(j->relation, att->attnum);
}

/* Return the values that cvg_conflict_slot() finds, as texts. */
static CvgRowTexts *
texts_of(RowWork *w, bool here, bool there)
{
	CvgRowTexts *row = cvg_texts_new(w->rel->rootid);
	bool	   *include;
	TupleTableSlot *slot = cvg_conflict_slot(w, here, there, &include);

	cvg_texts_set_slot(row, slot, include);
	ExecDropSingleTupleTableSlot(slot);
	return row;
}

/* ----------------------------------------------------------------
 *		Traces
 * ----------------------------------------------------------------
 */

/*
 * Return the traces of the current entry, and discard those of an earlier one.  Returns NULL in a
 * join or a resync, where rows do not arrive by transaction.
 *
 * The traces are not in ap->xact_mcxt, which lasts for only one change while that is applied in a
 * subtransaction.
 */
static CvgTraces *
traces_of(CvgApply *ap)
{
	CvgTraces  *t = ap->traces;

	if (ap->joining || ap->resyncing)
		return NULL;
	if (t == NULL)
		t = ap->traces = MemoryContextAllocZero(TopTransactionContext, sizeof(CvgTraces));
	if (t->origin != ap->origin || t->seq != ap->header.seq)
	{
		if (t->mcxt != NULL)
			MemoryContextDelete(t->mcxt);
		*t = (CvgTraces) {.origin = ap->origin, .seq = ap->header.seq};
	}
	return t;
}

/* Switch to the memory context of the traces, and return the previous one. */
static MemoryContext
enter_traces(CvgApply *ap)
{
	Assert(ap->traces != NULL);
	if (ap->traces->mcxt == NULL)
		ap->traces->mcxt = AllocSetContextCreate(TopTransactionContext, "pg_converge traces",
												 ALLOCSET_SMALL_SIZES);
	return MemoryContextSwitchTo(ap->traces->mcxt);
}

/* Return a copy of a jsonb value, or 0 for 0. */
static Datum
copy_json(Datum json)
{
	return json != (Datum) 0 ? datumCopy(json, false, -1) : json;
}

/* Return a deep copy of a loss, without its "texts". */
static CvgLoss
copy_loss(CvgLoss loss)
{
	loss.key = copy_json(loss.key);
	loss.lost = copy_json(loss.lost);
	loss.kept = copy_json(loss.kept);
	loss.texts = loss.belongs_to = (Datum) 0;
	loss.column = loss.column != NULL ? pstrdup(loss.column) : NULL;
	loss.lost_write.replica = cvg_slice_copy(loss.lost_write.replica);
	loss.local_state = cvg_slice_copy(loss.local_state);
	loss.remote_state = cvg_slice_copy(loss.remote_state);
	return loss;
}

/*
 * Leave a trace of the deleted row, to be compared with the entry's later inserts.  "id" is that of
 * the loss if it is recorded already, and otherwise 0.
 */
static void
trace_delete(const ConflictContext *j, const CvgLoss *loss, int64 id)
{
	CvgApply   *ap = j->w->ap;
	CvgTraces  *t = traces_of(ap);
	MemoryContext old;
	DeleteTrace    *deleted;

	if (t == NULL || list_length(t->deleted) >= MAX_TRACES)
		return;
	old = enter_traces(ap);
	deleted = palloc_object(DeleteTrace);
	*deleted = (DeleteTrace) {copy_loss(*loss), id, texts_of(j->w, true, false)};
	t->deleted = lappend(t->deleted, deleted);
	MemoryContextSwitchTo(old);
	ap->bulk_off = true;		/* inserts in batches would bypass cvg_losses_note_change() */
}

/*
 * Leave a trace of a number: one that both nodes have written (was_drawn), or one in a quarantined
 * row.  If the other list has the same number from another table, record that the number was given
 * out twice.  "value" may be NULL.
 */
static void
trace_number(CvgApply *ap, const CvgLoss *loss, const char *value, bool was_drawn)
{
	CvgTraces  *t = traces_of(ap);
	MemoryContext old;
	NumberTrace	   *number;
	List	  **list;

	if (t == NULL || value == NULL)
		return;
	list = was_drawn ? &t->drawn : &t->taken;
	if (list_length(*list) >= MAX_TRACES)
		return;
	old = enter_traces(ap);
	number = palloc_object(NumberTrace);
	*number = (NumberTrace) {copy_loss(*loss), strtoi64(value, NULL, 10)};
	*list = lappend(*list, number);
	MemoryContextSwitchTo(old);
	foreach_ptr(NumberTrace, other, was_drawn ? t->taken : t->drawn)
	{
		const NumberTrace *taken = was_drawn ? other : number;
		CvgLoss		reused = was_drawn ? number->loss : other->loss;

		if (other->value != number->value || other->loss.relid == loss->relid)
			continue;
		reused.kind = CVG_LOSS_NUMBER_REUSED;
		reused.strategy = "max";
		reused.numbered_relid = taken->loss.relid;
		reused.numbered_key = taken->loss.key;
		(void) cvg_loss_record(&reused);
	}
}

/*
 * Leave a trace of the integer that the row, which is being quarantined, has in each unique index.
 * That is the last one that refers to no other row, since the earlier columns usually group it, as
 * in (customer, invoice_number).
 */
static void
trace_taken_numbers(const ConflictContext *j)
{
	CvgTarget  *target = j->w->target;
	Bitmapset  *numbers = NULL;

	for (int i = 0; i < target->nrivals; i++)
	{
		const IndexInfo *index = target->rivals[i].info;

		for (int k = index->ii_NumIndexKeyAttrs - 1; k >= 0; k--)
		{
			AttrNumber	attnum = index->ii_IndexAttrNumbers[k];

			if (attnum <= 0 || cvg_column_is_reference(j->relation, attnum) ||
				!cvg_type_is_integer(get_atttype(RelationGetRelid(j->relation), attnum)))
				continue;
			numbers = bms_add_member(numbers, attnum);
			break;
		}
	}
	for (int i = 0; i < j->rel->desc->ncolumns; i++)
	{
		if (bms_is_member(cvg_conflict_attribute(j, i)->attnum, numbers))
			trace_number(j->w->ap, &j->loss, cvg_conflict_value(j, &j->there, i).written.value,
						 false);
	}
}

/*
 * Do two rows have the same values in all columns that are known of "a"?  Timestamps do not count,
 * nor other values of the new row "b" that tell the time of its insert.  Key columns count only if
 * with_key.  False if no column agrees.
 */
static bool
is_same_content(RowWork *w, const CvgRowTexts *a, const CvgRowTexts *b, bool with_key)
{
	bool		any = false;

	for (int i = 0; i < w->rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &w->rel->columns[i];
		CvgTimedValue new = {b->values[col->attnum], cvg_rowstate_born_at(w->change->state)};

		if (!a->known[col->attnum] || (!with_key && col->unit < 0))
			continue;
		if (cvg_texts_agree(a, b, col->attnum))
			any = true;
		else if (col->codec.base != TIMESTAMPOID && col->codec.base != TIMESTAMPTZOID &&
				 !cvg_values_follow_clock(col->codec.base, new, (CvgTimedValue) {0}))
			return false;
	}
	return any;
}

/*
 * Compare the row that was just inserted with the rows that the entry has deleted.  For the first
 * that has the same content, retract the loss of its delete, or record that the row is now there
 * twice.
 */
static void
match_deleted_rows(RowWork *w, CvgTraces *t)
{
	CvgRowTexts *row = NULL;

	foreach_ptr(DeleteTrace, deleted, t->deleted)
	{
		if (deleted->loss.relid != w->rel->rootid)
			continue;
		if (row == NULL)
			row = texts_of(w, false, true);
		if (!is_same_content(w, deleted->row, row, deleted->id != 0))
			continue;
		if (deleted->id != 0)
			cvg_loss_retract(deleted->id);
		else if (w->at.location == CVG_ROW_ABSENT)
			(void) cvg_loss_record(&deleted->loss);
		deleted->loss.relid = InvalidOid;
		return;
	}
}

/*
 * Update the traces after a change was applied, whether or not it had a conflict.  "refused" says
 * that the row was quarantined.
 */
void
cvg_losses_note_change(RowWork *w, bool refused)
{
	CvgTraces  *t = w->as_it_is ? NULL : traces_of(w->ap);

	cvg_record_if_misdirected(w);
	if (t == NULL)
		return;
	if (cvg_is_handed_in(w->ap, w->change))
		cvg_note_handed_change(w);

	/*
	 * a row with a duplicate number will be renumbered, whereas another duplicate will be removed
	 */
	t->has_removed |= w->at.is_delete || (refused && t->taken == NIL);
	t->has_inserted |= w->at.is_insert;
	t->has_updated |= !w->at.is_insert && !w->at.is_delete;
	if (t->deleted != NIL && w->at.is_insert && w->target != NULL && !refused)
		match_deleted_rows(w, t);
}

/* ----------------------------------------------------------------
 *		Two writes
 * ----------------------------------------------------------------
 */

/*
 * Guess whether both nodes have increased a count.  We assume so if both values are positive,
 * unless the entry has so far removed a row, or has updated rows and inserted none.
 */
static bool
was_raised(const ConflictContext *j, const ColumnValue *here, const ColumnValue *there)
{
	const CvgTraces *t = traces_of(j->w->ap);

	return here->written.value != NULL && strtod(here->written.value, NULL) > 0 &&
		there->written.value != NULL && strtod(there->written.value, NULL) > 0 &&
		t != NULL && !t->has_removed && (t->has_inserted || !t->has_updated);
}

/* May both nodes have changed a column, rather than set it to the value that it had? */
static bool
both_changed(const ConflictContext *j, int column)
{
	return cvg_changes_coincide(j->here.state, j->there.state,
								j->rel->units[j->rel->columns[column].unit], j->w->at.is_insert);
}

/*
 * Is it a loss that both nodes have written this same value?  It is for a quantity, since two
 * changes may then count as one, unless both have run the same migration.  If both have inserted
 * the row, only a 1 is a loss, and only in a column that was seen to count.
 */
static bool
same_value_is_loss(const ConflictContext *j, int column, const char *value, bool inserted)
{
	return value != NULL && is_quantity(j, column) && !j->w->ap->twin_entry &&
		both_changed(j, column) &&
		(!inserted ||
		 (strcmp(value, "1") == 0 &&
		  cvg_column_was_miscounted(j->loss.relid,
									NameStr(cvg_conflict_attribute(j, column)->attname))));
}

/*
 * Return a loss for two concurrent values of a column, with the lost and the kept value but no
 * kind.  The merged state says which has won.
 */
static CvgLoss
loss_of_value(const ConflictContext *j, int column, const ColumnValue *here,
			  const ColumnValue *there)
{
	uint32		unit = j->rel->units[j->rel->columns[column].unit];
	CvgLoss		loss = j->loss;

	Assert(j->rel->columns[column].unit >= 0);
	loss.column = NameStr(cvg_conflict_attribute(j, column)->attname);
	loss.was_here = cvg_dots_cmp(cvg_rowstate_unit_dot(j->w->state, unit), here->dot) != 0;
	loss.stamp_here = here->dot.stamp;
	loss.lost = loss.was_here ? here->json : there->json;
	loss.kept = loss.was_here ? there->json : here->json;
	loss.lost_write = loss.was_here ? here->dot : there->dot;
	return loss;
}

/* Leave a trace of an integer that both nodes have written to a column. */
static void
trace_drawn_number(const ConflictContext *j, int column, const ColumnValue *here,
				   const ColumnValue *there)
{
	uint32		unit = j->rel->units[j->rel->columns[column].unit];
	CvgLoss		loss;

	if (!cvg_type_is_integer(cvg_conflict_attribute(j, column)->atttypid) ||
		!is_quantity(j, column) || !both_changed(j, column) ||
		(j->here.state.len > 0 && cvg_rowstate_knows_unit(j->there.state, j->here.state, unit)))
		return;
	loss = loss_of_value(j, column, here, there);
	trace_number(j->w->ap, &loss, there->written.value, true);
}

/*
 * Record the loss, if any, from two writes to a column without a strategy.  Returns true if a value
 * was overwritten.
 *
 * "inserted" says that both nodes have inserted the row.  Then only quantities are recorded here,
 * and the caller records the row as a whole.
 */
static bool
judge_plain_column(const ConflictContext *j, int column, const ColumnValue *here,
				   const ColumnValue *there, bool inserted)
{
	Oid			type = cvg_conflict_attribute(j, column)->atttypid;
	CvgLoss		loss = loss_of_value(j, column, here, there);
	bool		differ;

	if (!inserted && (has_seen(&j->there, here->dot) || has_seen(&j->here, there->dot)))
		return false;
	differ = !DatumGetBool(DirectFunctionCall2(jsonb_eq, here->json, there->json));
	if ((!differ && !same_value_is_loss(j, column, here->written.value, inserted)) ||
		cvg_values_follow_clock(type, here->written, there->written))
		return false;
	loss.kind = differ ? CVG_LOSS_OVERWRITTEN : CVG_LOSS_MISCOUNTED;
	loss.was_raised = cvg_type_is_integer(type) && was_raised(j, here, there);
	if (!inserted || is_quantity(j, column))
		(void) cvg_loss_record(&loss);
	return differ;
}

/*
 * Record the losses from two writes to one column.  Returns true if a value without a strategy was
 * overwritten.  Whoever has set the strategy "lww" has accepted that.
 */
static bool
judge_column(const ConflictContext *j, int column, bool inserted)
{
	const CvgStrategy *strategy = cvg_unit_strategy(j->rel, j->rel->columns[column].unit);
	ColumnValue there = cvg_conflict_value(j, &j->there, column);
	ColumnValue here = there.json != (Datum) 0 ? cvg_conflict_value(j, &j->here, column) : there;
	CvgCellView view;

	if (strategy != NULL && strategy->kind != CVG_STRATEGY_LWW &&
		cvg_rowstate_cell(j->w->state, j->rel->units[j->rel->columns[column].unit], &view) &&
		view.facts.bytes.len > 0)
	{
		if (j->w->clashes != NULL && !j->w->incomplete)
			cvg_judge_clashes(j, column);
		return false;
	}
	if (here.json == (Datum) 0 && cvg_strategy_edits(strategy) && j->w->at.fetched)
		cvg_judge_merged_column(j, column, false);
	if (here.json == (Datum) 0)
		return false;
	trace_drawn_number(j, column, &here, &there);
	if (strategy == NULL)
		return judge_plain_column(j, column, &here, &there, inserted);
	if (strategy->kind != CVG_STRATEGY_LWW)
		cvg_judge_merged_column(j, column, true);
	return false;
}

/* Does a column combine concurrent writes, by its strategy or its type? */
static bool
merges(const ConflictContext *j, int column)
{
	const CvgRelColumn *col = &j->rel->columns[column];

	return col->crdt != NULL || (col->strategy != NULL && col->strategy->kind != CVG_STRATEGY_LWW);
}

/* Return the version of which nothing counts, since another row has got its key; or NULL. */
static const RowVersion *
canceled_version(const ConflictContext *j)
{
	return cvg_rowstate_cancels(j->w->state, j->here.state) ? &j->here :
		cvg_rowstate_cancels(j->w->state, j->there.state) ? &j->there : NULL;
}

/*
 * Has the canceled version a write to a merging column that the other has not seen, and another
 * value there?  The row's state does not say whether a CRDT type was written, so we assume it.
 */
static bool
misses_merge(const ConflictContext *j, int column, const RowVersion *canceled)
{
	const RowVersion *other = canceled == &j->here ? &j->there : &j->here;
	int			unit = j->rel->columns[column].unit;
	Datum		lost = cvg_conflict_value(j, canceled, column).json;
	Datum		kept = cvg_conflict_value(j, other, column).json;

	if (unit >= 0 ? cvg_rowstate_knows_unit(other->state, canceled->state, j->rel->units[unit]) :
		lost == (Datum) 0)
		return false;
	return lost == (Datum) 0 || kept == (Datum) 0 ||
		!DatumGetBool(DirectFunctionCall2(jsonb_eq, lost, kept));
}

/* Return the loss of what one version has written, to a delete that has not seen it. */
static CvgLoss
loss_to_delete(const ConflictContext *j, bool written_here)
{
	const RowVersion *writer = written_here ? &j->here : &j->there;
	CvgLoss		loss = j->loss;

	loss.kind = CVG_LOSS_DELETED;
	loss.lost = writer->row;
	loss.lost_write = cvg_rowstate_last_write(writer->state);
	loss.texts = cvg_texts_to_array(texts_of(j->w, true, !written_here));
	return loss;
}

/* Have both nodes inserted the row, other than by moving the same row? */
static bool
are_two_inserts(const ConflictContext *j)
{
	return j->w->is_reborn ||
		(j->w->at.is_insert && !has_seen(&j->there, birth_of(&j->here)) &&
		 !has_seen(&j->here, birth_of(&j->there)) &&
		 !cvg_is_same_move(j->here.state, j->there.state));
}

/*
 * Record the losses of a conflict in which the row is alive in both versions: one for each column,
 * or one for the whole row if both nodes have inserted it.
 *
 * If one node has deleted the row and inserted it again, nothing is merged.  A write to a merging
 * column is then lost to that delete, which is also what its writer records.
 */
static void
judge_writes(const ConflictContext *j)
{
	bool		inserted = are_two_inserts(j);
	bool		differ = j->w->is_reborn && (j->rel->has_strategies || j->rel->desc->merges);
	const RowVersion *canceled = canceled_version(j);
	bool		is_missed = false;
	CvgLoss		loss = j->loss;

	for (int i = 0; i < j->rel->desc->ncolumns; i++)
	{
		if (canceled != NULL && merges(j, i))
			is_missed |= misses_merge(j, i, canceled);
		else if (j->rel->columns[i].unit >= 0)
			differ |= judge_column(j, i, inserted);
		else if (j->rel->columns[i].crdt != NULL && !j->w->incomplete)
			cvg_judge_crdt_column(j, i, inserted);
	}
	if (is_missed && !inserted)
	{
		loss = loss_to_delete(j, canceled == &j->here);
		loss.kept = canceled == &j->here ? j->there.row : j->here.row;
		(void) cvg_loss_record(&loss);
	}
	if (!inserted || !(differ || is_missed))
		return;
	loss.kind = CVG_LOSS_REPLACED;
	loss.was_here = cvg_dots_cmp(cvg_rowstate_birth(j->w->state), birth_of(&j->here)) != 0;
	loss.lost = loss.was_here ? j->here.row : j->there.row;
	loss.kept = loss.was_here ? j->there.row : j->here.row;
	loss.lost_write = birth_of(loss.was_here ? &j->here : &j->there);
	loss.texts = cvg_texts_to_array(texts_of(j->w, loss.was_here, !loss.was_here));
	(void) cvg_loss_record(&loss);
}

/* ----------------------------------------------------------------
 *		Deletes
 * ----------------------------------------------------------------
 */

/*
 * Has the writer inserted the row or changed its data, without the deleter having seen that?
 * Timestamps of the write itself do not count.  The row's state does not say whether a column of a
 * CRDT type was written, so we assume it.
 */
static bool
has_unseen_data(const ConflictContext *j, const RowVersion *writer, const RowVersion *deleter)
{
	if (!has_seen(deleter, birth_of(writer)))
		return true;
	for (int i = 0; i < j->rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &j->rel->columns[i];
		ColumnValue value = cvg_conflict_value(j, writer, i);

		if (value.json == (Datum) 0)
			continue;
		if (col->crdt != NULL ||
			(col->unit >= 0 &&
			 !cvg_rowstate_knows_unit(deleter->state, writer->state, j->rel->units[col->unit]) &&
			 !cvg_values_follow_clock(col->codec.base, value.written, (CvgTimedValue) {0})))
			return true;
	}
	return false;
}

bool
cvg_may_be_moved(const RowWork *w)
{
	return w->rel->partitioned && w->at.location == CVG_ROW_TOMBSTONE && !w->ap->resyncing;
}

/* Is a new row the deleted one, moved?  We assume so if all values are the same. */
static bool
was_moved(const ConflictContext *j, const RowVersion *writer, const RowVersion *deleter)
{
	return cvg_may_be_moved(j->w) && writer->row != (Datum) 0 && deleter->row != (Datum) 0 &&
		DatumGetBool(DirectFunctionCall2(jsonb_eq, writer->row, deleter->row));
}

/*
 * Record the loss from a write and a concurrent delete: the delete if the row survives, and
 * otherwise the written data.  written_here says which of the two is local.
 */
static void
judge_write_and_delete(const ConflictContext *j, bool written_here)
{
	const RowVersion *writer = written_here ? &j->here : &j->there;
	const RowVersion *deleter = written_here ? &j->there : &j->here;
	CvgLoss		loss = j->loss;
	int64		id;

	if (j->w->at.alive)
	{
		/* a new row with the same key is not the one that was deleted, unless it is a copy */
		loss.kind = CVG_LOSS_REVIVED;
		loss.kept = writer->row;
		loss.lost_write = cvg_rowstate_last_write(deleter->state);
		if (has_seen(deleter, cvg_rowstate_birth(j->w->state)) || cvg_is_unchecked(j->w) ||
			was_moved(j, writer, deleter))
			(void) cvg_loss_record(&loss);
		return;
	}
	if (!has_unseen_data(j, writer, deleter))
		return;
	loss = loss_to_delete(j, written_here);
	id = cvg_loss_record(&loss);
	if (written_here)
		trace_delete(j, &loss, id);
}

/*
 * Record what was written to a row whose key has passed to another row, the "holder", which may be
 * deleted by now.  No value of the holder may get into what converge.restore() inserts.
 */
static void
judge_former_holder(const ConflictContext *j, const RowVersion *former, const RowVersion *holder)
{
	bool		is_here = former == &j->here;
	CvgLoss		loss = loss_to_delete(j, is_here);

	/* the delete has arrived before the insert, and our write seemed to have won */
	if (is_here && cvg_rowstate_ever_deleted(former->state))
		cvg_losses_retract_like(&(CvgLoss) {loss.relid, CVG_LOSS_REVIVED, loss.key});
	if (!has_unseen_data(j, former, holder))
		return;
	if (!is_here)
		loss.texts = j->w->at.is_insert ? cvg_texts_to_array(texts_of(j->w, false, true)) : 0;
	loss.kept = j->w->at.alive ? holder->row : 0;
	(void) cvg_loss_record(&loss);
}

/*
 * Leave a trace of a row that both nodes have deleted, in case both insert it again under new keys.
 * Not for a key of several columns, which is a natural one, under which the same row cannot be
 * there twice.
 */
static void
judge_two_deletes(const ConflictContext *j)
{
	CvgLoss		loss = j->loss;

	loss.kind = CVG_LOSS_DOUBLED;
	loss.kept = j->here.row;
	if (j->rel->desc->nkeys <= 1 && j->here.row != (Datum) 0)
		trace_delete(j, &loss, 0);
}

/*
 * Record what a conflict has lost, if anything.  Call after the two versions were merged in *w.
 * Our own tables are ignored, and so are rows that were only moved or whose key cannot be read.
 */
void
cvg_losses_of_conflict(RowWork *w, const CvgConflict *conflict)
{
	CvgOnDelete policy = w->rel->desc->on_delete;
	ConflictContext		j = {
		w, w->target->info, w->target->rel,
		{conflict->local_state, conflict->local_row},
		{conflict->remote_state, conflict->remote_row},
		{.relid = conflict->relid, .key = conflict->key, .local_state = conflict->local_state,
		 .remote_state = conflict->remote_state, .belongs_to = w->keyless ? conflict->local_row : 0}
	};
	bool		alive_here = w->at.location != CVG_ROW_TOMBSTONE;
	bool		alive_there;
	CvgStamp	tenures;

	if (w->as_it_is || w->unreadable != NULL ||
		strcmp(get_namespace_name(RelationGetNamespace(j.relation)), CVG_SCHEMA) == 0)
		return;

	/* the row was quarantined because another row is in its way, and not for a CHECK */
	if (conflict->decision == CVG_CD_SET_ASIDE && !w->violation.check)
		trace_taken_numbers(&j);
	if (w->at.location == CVG_ROW_ABSENT || (j.here.state.len > 0 && w->order != CVG_CONCURRENT))
		return;

	/* a tombstone whose state is alive belongs to a row that a user has discarded */
	if (!alive_here && cvg_rowstate_alive(j.here.state, policy))
		return;
	alive_there = cvg_rowstate_alive(j.there.state, policy);
	if (w->at.alive)
		cvg_judge_seeds(&j);
	tenures = cvg_rowstate_tenure(j.here.state) - cvg_rowstate_tenure(j.there.state);
	if (tenures != 0 && (tenures < 0 ? alive_here && j.here.state.len > 0 : alive_there) &&
		!(w->at.alive && are_two_inserts(&j)))
		judge_former_holder(&j, tenures < 0 ? &j.here : &j.there, tenures < 0 ? &j.there : &j.here);
	else if (alive_here && alive_there)
		judge_writes(&j);
	else if (!alive_here && !alive_there)
		judge_two_deletes(&j);
	else if (j.here.state.len > 0)
		judge_write_and_delete(&j, alive_here);
}
