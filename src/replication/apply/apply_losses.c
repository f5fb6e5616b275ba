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
 * quantities: two nodes that each take one from 10 both write 9.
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

#include "core/crdt/counter.h"
#include "core/crdt/document.h"
#include "node/backend/varlena.h"
#include "node/catalog/capabilities.h"
#include "node/catalog/losses.h"
#include "node/catalog/meta.h"
#include "replication/apply/apply_values.h"
#include "replication/apply/unchecked_rows.h"
#include "storage/loss/column_roles.h"
#include "storage/loss/rowjson.h"
#include "storage/merge/counter.h"
#include "storage/merge/lost_writes.h"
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

/* One of the two versions of the row in a conflict. */
typedef struct RowVersion
{
	CvgSlice	state;			/* empty if the row has none */
	Datum		row;			/* jsonb, or 0; for a change, only the columns that it has
								 * written */
} RowVersion;

/* The conflict that is being examined. */
typedef struct ConflictContext
{
	RowWork    *w;
	CvgRel	   *rel;			/* of the row's table or leaf partition */
	Relation	relation;
	RowVersion		here;
	RowVersion		there;
	CvgLoss		loss;			/* what all losses of the conflict have in common */
	NullableDatum *values[2];	/* of "there" and "here", once version_of() has read them */
} ConflictContext;

/* ----------------------------------------------------------------
 *		Columns and rows
 * ----------------------------------------------------------------
 */

/* The value of one column in one version of the row. */
typedef struct ColumnValue
{
	Datum		json;			/* 0 if that version does not have the column */
	CvgTimedValue written;		/* as text; empty unless it is a string or number */
	CvgDot		dot;			/* the write that has set it; zeroes if unknown */
} ColumnValue;

/* Return the pg_attribute row of a column. */
static Form_pg_attribute
attribute(const ConflictContext *j, int column)
{
	Assert(column >= 0 && column < j->rel->desc->ncolumns);
	return TupleDescAttr(RelationGetDescr(j->relation), j->rel->columns[column].attnum - 1);
}

/* Return the value that a column has in one version of the row. */
static ColumnValue
value_of(const ConflictContext *j, const RowVersion *side, int column)
{
	const char *name = NameStr(attribute(j, column)->attname);
	int			unit = j->rel->columns[column].unit;
	JsonbValue *found = side->row == (Datum) 0 ? NULL :
		getKeyJsonValueFromContainer(&DatumGetJsonbP(side->row)->root, name, (int) strlen(name),
									 NULL);
	ColumnValue		value = {0};

	if (found == NULL)
		return value;
	value.json = JsonbPGetDatum(JsonbValueToJsonb(found));
	if (unit >= 0 && side->state.len > 0)
		value.dot = cvg_rowstate_unit_dot(side->state, j->rel->units[unit]);
	value.written.at = value.dot.stamp;
	if (found->type == jbvString)
		value.written.value = pnstrdup(found->val.string.val, found->val.string.len);
	else if (found->type == jbvNumeric)
		value.written.value =
			DatumGetCString(DirectFunctionCall1(numeric_out, NumericGetDatum(found->val.numeric)));
	else if (found->type != jbvNull)
		value.written.value = "";
	return value;
}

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
	Form_pg_attribute att = attribute(j, column);

	return cvg_type_is_quantity(att->atttypid) &&
		!cvg_column_is_reference(j->relation, att->attnum) &&
		!cvg_column_is_unique(j->relation, att->attnum);
}

/*
 * Return a new slot with the values of the local version, those of the change, or with both flags
 * the change written over the local version.  include[attnum - 1] is set for those that are known.
 */
static TupleTableSlot *
slot_of(RowWork *w, bool here, bool there, bool **include)
{
	TupleDesc	desc = RelationGetDescr(w->target->rel);
	TupleTableSlot *slot = ExecStoreAllNullTuple(MakeSingleTupleTableSlot(desc, &TTSOpsVirtual));

	*include = palloc0(sizeof(bool) * desc->natts);
	if (here && w->at.location == CVG_ROW_LIVE)
	{
		slot_getallattrs(w->target->found);
		memcpy(slot->tts_values, w->target->found->tts_values, sizeof(Datum) * desc->natts);
		memcpy(slot->tts_isnull, w->target->found->tts_isnull, sizeof(bool) * desc->natts);
		memset(*include, true, sizeof(bool) * desc->natts);
	}
	else if (here && w->local.map != NULL)
		cvg_values_put_input(w->target->info, &w->local, slot, *include);
	if (there)
	{
		bool	   *written = palloc0(sizeof(bool) * desc->natts);

		cvg_values_put_input(w->target->info, &w->inputs[w->ninputs - 1], slot, written);
		cvg_values_put_counts(w, slot, written);
		for (int i = 0; i < desc->natts; i++)
			(*include)[i] |= written[i];
	}
	return slot;
}

/* Return the values that slot_of() finds, as texts. */
static CvgRowTexts *
texts_of(RowWork *w, bool here, bool there)
{
	CvgRowTexts *row = cvg_texts_new(w->rel->rootid);
	bool	   *include;
	TupleTableSlot *slot = slot_of(w, here, there, &include);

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
		if (bms_is_member(attribute(j, i)->attnum, numbers))
			trace_number(j->w->ap, &j->loss, value_of(j, &j->there, i).written.value, false);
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

	if (t == NULL)
		return;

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

/*
 * Is it a loss that both nodes have written this same value?  It is for a quantity, since two
 * changes may then count as one, unless both have run the same migration.  If both have inserted
 * the row, only a 1 is a loss, and only in a column that was seen to count.
 */
static bool
same_value_is_loss(const ConflictContext *j, int column, const char *value, bool inserted)
{
	return value != NULL && is_quantity(j, column) && !j->w->ap->twin_entry &&
		(!inserted ||
		 (strcmp(value, "1") == 0 &&
		  cvg_column_was_miscounted(j->loss.relid, NameStr(attribute(j, column)->attname))));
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
	loss.column = NameStr(attribute(j, column)->attname);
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

	if (!cvg_type_is_integer(attribute(j, column)->atttypid) || !is_quantity(j, column) ||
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
	Oid			type = attribute(j, column)->atttypid;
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

/* Return a value of a column as jsonb. */
static Datum
json_of(const ConflictContext *j, int column, NullableDatum value)
{
	AttrNumber	attnum = attribute(j, column)->attnum;
	bool	   *include;
	TupleTableSlot *slot = slot_of(j->w, false, false, &include);
	RowVersion	row = {0};

	slot->tts_values[attnum - 1] = value.value;
	slot->tts_isnull[attnum - 1] = value.isnull;
	include[attnum - 1] = true;
	row.row = cvg_conflict_row(j->relation, slot, include);
	ExecDropSingleTupleTableSlot(slot);
	return value_of(j, &row, column).json;
}

/*
 * Return a column in the local version of the row, or in the change.  Reading a version takes all
 * its columns, so it is done once.
 */
static CvgColumnVersion
version_of(const ConflictContext *j, int column, bool here)
{
	NullableDatum **values = &unconstify(ConflictContext *, j)->values[here];

	if (*values == NULL)
	{
		bool	   *include;
		TupleTableSlot *slot = slot_of(j->w, here, !here, &include);

		*values = palloc_array(NullableDatum, slot->tts_nvalid);
		for (int i = 0; i < slot->tts_nvalid; i++)
			(*values)[i] = (NullableDatum) {slot->tts_values[i], slot->tts_isnull[i]};
		ExecDropSingleTupleTableSlot(slot);
	}
	return (CvgColumnVersion) {here ? j->here.state : j->there.state,
							   (*values)[attribute(j, column)->attnum - 1]};
}

/* Record it if the counts of both sides together are more than the column can show. */
static void
judge_sum(const ConflictContext *j, int column, const CvgColumnVersion *merged)
{
	CvgLoss		loss = j->loss;
	CvgCellView view;

	if (!cvg_is_countable(j->rel->columns[column].codec.base) ||
		!cvg_rowstate_cell(merged->state, j->rel->units[j->rel->columns[column].unit], &view) ||
		(loss.lost = cvg_counter_excess(j->w->rel, column, &view)) == (Datum) 0)
		return;
	loss.kind = CVG_LOSS_OUT_OF_RANGE;
	loss.column = NameStr(attribute(j, column)->attname);
	loss.lost = JsonbPGetDatum(JsonbValueToJsonb(
		&(JsonbValue) {.type = jbvNumeric, .val.numeric = DatumGetNumeric(loss.lost)}));
	loss.kept = json_of(j, column, merged->value);
	loss.lost_write = cvg_rowstate_last_write(j->there.state);
	(void) cvg_loss_record(&loss);
}

/*
 * Record that a counter, which was not negative for the other writer, has become so in the merge.
 */
static void
judge_sign(const ConflictContext *j, int column, Datum before, Datum after)
{
	CvgLoss		loss = j->loss;

	loss.column = NameStr(attribute(j, column)->attname);
	if (cvg_is_negative(before) || !cvg_is_negative(after) ||
		cvg_has_lower_limit(loss.relid, loss.column, j->rel->columns[column].crdt != NULL))
		return;
	loss.kind = CVG_LOSS_BELOW_ZERO;
	loss.lost = before;
	loss.kept = after;
	loss.lost_write = cvg_rowstate_last_write(j->there.state);
	(void) cvg_loss_record(&loss);
}

/*
 * Record what the merge of a column with a strategy other than "lww" has not kept of each side.  If
 * the change lacks the column, the local value can lose only to the base of a text or list.
 */
static void
judge_merged_column(const ConflictContext *j, int column, bool is_in_change)
{
	RowWork    *w = j->w;
	uint32		unit = j->rel->units[j->rel->columns[column].unit];
	CvgColumnVersion sides[2];
	CvgColumnVersion merged;

	if (j->here.state.len == 0 || w->incomplete || cvg_invalid_of(w->invalid, column) != NULL ||
		cvg_rowstate_knows_unit(j->there.state, j->here.state, unit) ||
		(is_in_change && cvg_rowstate_knows_unit(j->here.state, j->there.state, unit)))
		return;
	sides[0] = version_of(j, column, true);
	sides[1] = version_of(j, column, false);
	merged = (CvgColumnVersion) {w->state, sides[0].value};
	(void) cvg_values_replacing(w, column, &merged.value);
	judge_sum(j, column, &merged);
	if (cvg_unit_strategy(j->rel, j->rel->columns[column].unit)->kind == CVG_STRATEGY_COUNTER &&
		!cvg_is_negative(json_of(j, column, sides[1].value)))
		judge_sign(j, column, json_of(j, column, sides[0].value), json_of(j, column, merged.value));
	for (int i = 0; i < 1 + is_in_change; i++)
	{
		CvgLoss		loss = j->loss;
		CvgWriteFate fate = cvg_write_fate(w->rel, column, &sides[i], &sides[1 - i], &merged,
										   &loss.lost_write);

		if (fate == CVG_WRITE_KEPT)
			continue;
		loss.kind = fate == CVG_WRITE_COINCIDES ? CVG_LOSS_MISCOUNTED : CVG_LOSS_OVERWRITTEN;
		loss.column = NameStr(attribute(j, column)->attname);
		loss.was_here = i == 0;
		loss.lost = json_of(j, column, sides[i].value);
		loss.kept = json_of(j, column, merged.value);
		(void) cvg_loss_record(&loss);
	}
}

/* Record a negative pncounter, hidden values of an ormap, and edits of a document that overlap. */
static void
judge_crdt_column(const ConflictContext *j, int column, bool inserted)
{
	const RowMerged *merged = &j->w->merged[column];
	int			tag = j->rel->columns[column].crdt->tag;
	CvgColumnVersion sides[2];
	CvgBuf		seen = cvg_new_buf();

	if ((tag != CVG_CRDT_ORMAP && tag != CVG_CRDT_PNCOUNTER &&
		 (tag != CVG_CRDT_DOCUMENT || j->w->at.is_insert)) ||
		j->here.state.len == 0 || !merged->known || !merged->changed ||
		value_of(j, &j->there, column).json == (Datum) 0)
		return;
	sides[0] = version_of(j, column, true);
	sides[1] = version_of(j, column, false);
	cvg_rowstate_clock(j->there.state, &seen);
	if (sides[0].value.isnull || sides[1].value.isnull)
		return;
	if (tag == CVG_CRDT_PNCOUNTER)
	{
		if (!cvg_pncounter_was_negative(merged->value, cvg_buf_slice(&seen)))
			judge_sign(j, column, cvg_plain_jsonb(cvg_datum_slice(sides[0].value.value)),
					   cvg_plain_jsonb(merged->value));
		return;
	}
	for (int i = 0; i < lengthof(sides); i++)
	{
		CvgSlice	value = cvg_datum_slice(sides[i].value.value);
		CvgLoss		loss = j->loss;
		CvgWriteFate fate = CVG_WRITE_KEPT;

		/* a delta has no text, so each node records its own */
		if (tag == CVG_CRDT_ORMAP)
			fate = cvg_map_fate(value, sides[1 - i].state, merged->value, &loss.lost_write,
								&loss.lost);
		else if (i == 0 && cvg_document_overlaps(value, cvg_datum_slice(sides[1].value.value),
												 cvg_buf_slice(&seen)))
		{
			fate = CVG_WRITE_OVERWRITTEN;
			loss.lost_write = cvg_rowstate_last_write(j->here.state);
			loss.lost = cvg_plain_jsonb(value);
		}
		if (fate == CVG_WRITE_KEPT || (fate == CVG_WRITE_COINCIDES && inserted))
			continue;
		loss.kind = fate == CVG_WRITE_COINCIDES ? CVG_LOSS_MISCOUNTED : CVG_LOSS_OVERWRITTEN;
		loss.column = NameStr(attribute(j, column)->attname);
		loss.was_here = i == 0;
		loss.kept = cvg_plain_jsonb(merged->value);
		(void) cvg_loss_record(&loss);
	}
}

/*
 * Record the losses from two writes to one column.  Returns true if a value without a strategy was
 * overwritten.  Whoever has set the strategy "lww" has accepted that.
 */
static bool
judge_column(const ConflictContext *j, int column, bool inserted)
{
	const CvgStrategy *strategy = cvg_unit_strategy(j->rel, j->rel->columns[column].unit);
	ColumnValue there = value_of(j, &j->there, column);
	ColumnValue here = there.json != (Datum) 0 ? value_of(j, &j->here, column) : there;

	if (here.json == (Datum) 0 && cvg_strategy_edits(strategy) && j->w->at.fetched)
		judge_merged_column(j, column, false);
	if (here.json == (Datum) 0)
		return false;
	trace_drawn_number(j, column, &here, &there);
	if (strategy == NULL)
		return judge_plain_column(j, column, &here, &there, inserted);
	if (strategy->kind != CVG_STRATEGY_LWW)
		judge_merged_column(j, column, true);
	return false;
}

/*
 * Record the losses of a conflict in which the row is alive in both versions: one for each column,
 * or one for the whole row if both nodes have inserted it.
 */
static void
judge_writes(const ConflictContext *j)
{
	bool		inserted = j->w->is_reborn ||
		(j->w->at.is_insert && !has_seen(&j->there, birth_of(&j->here)) &&
		 !has_seen(&j->here, birth_of(&j->there)));
	bool		differ = j->w->is_reborn && (j->rel->has_strategies || j->rel->desc->merges);
	CvgLoss		loss = j->loss;

	for (int i = 0; i < j->rel->desc->ncolumns; i++)
	{
		if (j->rel->columns[i].unit >= 0)
			differ |= judge_column(j, i, inserted);
		else if (j->rel->columns[i].crdt != NULL && !j->w->incomplete)
			judge_crdt_column(j, i, inserted);
	}
	if (!inserted || !differ)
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
		ColumnValue value = value_of(j, writer, i);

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
		if (has_seen(deleter, cvg_rowstate_birth(j->w->state)) || cvg_is_unchecked(j->w))
			(void) cvg_loss_record(&loss);
		return;
	}
	if (!has_unseen_data(j, writer, deleter))
		return;
	loss.kind = CVG_LOSS_DELETED;
	loss.lost = writer->row;
	loss.lost_write = cvg_rowstate_last_write(writer->state);
	loss.texts = cvg_texts_to_array(texts_of(j->w, true, !written_here));
	id = cvg_loss_record(&loss);
	if (written_here)
		trace_delete(j, &loss, id);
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

	if (w->as_it_is || w->unreadable != NULL || !cvg_installed(CVG_CAP_LOSSES) ||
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
	if (alive_here && alive_there)
		judge_writes(&j);
	else if (!alive_here && !alive_there)
		judge_two_deletes(&j);
	else if (j.here.state.len > 0)
		judge_write_and_delete(&j, alive_here);
}
