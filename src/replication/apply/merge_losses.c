/*-------------------------------------------------------------------------
 *
 * merge_losses.c
 *	  Recording what the merge of a column by its strategy or type has not kept.
 *
 * Example: a text is "Pay 100".  This node saves "Pay 120", and a peer then saves "Pay 150".
 *
 * 1. The merge of the cells hides "120", and notes a clash of our side (core/facts/clashes.c).
 * 2. apply_merge.c keeps the worst clash of each side as that side's *fate*: ours is overwritten.
 * 3. cvg_judge_clashes() records a loss of the kind "overwritten", with our value as "lost" and the
 *    merged one as "kept".  The peer finds the same clash, as one of the other side.
 *
 * Had both added their numbers to "Pay ", nothing would be hidden.  But nobody has written the word
 * "120150", so the kind is "overlapped".
 *
 * Only fact cells find their own clashes.  For other strategies and for CRDT types, the fate
 * follows from comparing each side with the result (storage/merge/lost_writes.h).
 *
 * merge_losses.h describes the functions, and apply_losses.c says when they run.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/crdt/counter.h"
#include "core/crdt/document.h"
#include "node/backend/varlena.h"
#include "replication/apply/merge_losses.h"
#include "storage/loss/rowjson.h"
#include "storage/merge/counter.h"
#include "storage/merge/counter_seeds.h"
#include "storage/merge/lost_writes.h"
#include "utils/builtins.h"
#include "utils/jsonb.h"

static const CvgLossKind kind_of_fate[] = {
	[CVG_WRITE_REPEATS] = CVG_LOSS_OVERWRITTEN,
	[CVG_WRITE_COINCIDES] = CVG_LOSS_MISCOUNTED,
	[CVG_WRITE_OVERLAPS] = CVG_LOSS_OVERLAPPED,
	[CVG_WRITE_OVERWRITTEN] = CVG_LOSS_OVERWRITTEN
};

Form_pg_attribute
cvg_conflict_attribute(const ConflictContext *j, int column)
{
	Assert(column >= 0 && column < j->rel->desc->ncolumns);
	return TupleDescAttr(RelationGetDescr(j->relation), j->rel->columns[column].attnum - 1);
}

ColumnValue
cvg_conflict_value(const ConflictContext *j, const RowVersion *side, int column)
{
	const char *name = NameStr(cvg_conflict_attribute(j, column)->attname);
	int			unit = j->rel->columns[column].unit;
	JsonbValue *found = side->row == (Datum) 0 ? NULL :
		getKeyJsonValueFromContainer(&DatumGetJsonbP(side->row)->root, name, (int) strlen(name),
									 NULL);
	ColumnValue		value = {0};

	if (found == NULL)
		return value;
	value.json = JsonbPGetDatum(JsonbValueToJsonb(found));

	/* a column outside of all units has no dot, nor has a row without a state */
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

TupleTableSlot *
cvg_conflict_slot(RowWork *w, bool here, bool there, bool **include)
{
	TupleDesc	desc = RelationGetDescr(w->target->rel);
	TupleTableSlot *slot = ExecStoreAllNullTuple(MakeSingleTupleTableSlot(desc, &TTSOpsVirtual));

	*include = palloc0(sizeof(bool) * desc->natts);

	/* a row that is not in its table may still have values, as in the quarantine */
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

/* Return a value of a column as jsonb. */
static Datum
json_of(const ConflictContext *j, int column, NullableDatum value)
{
	AttrNumber	attnum = cvg_conflict_attribute(j, column)->attnum;
	bool	   *include;
	TupleTableSlot *slot = cvg_conflict_slot(j->w, false, false, &include);
	RowVersion	row = {0};

	slot->tts_values[attnum - 1] = value.value;
	slot->tts_isnull[attnum - 1] = value.isnull;
	include[attnum - 1] = true;
	row.row = cvg_conflict_row(j->relation, slot, include);
	ExecDropSingleTupleTableSlot(slot);
	return cvg_conflict_value(j, &row, column).json;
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
		TupleTableSlot *slot = cvg_conflict_slot(j->w, here, !here, &include);

		*values = palloc_array(NullableDatum, slot->tts_nvalid);
		for (int i = 0; i < slot->tts_nvalid; i++)
			(*values)[i] = (NullableDatum) {slot->tts_values[i], slot->tts_isnull[i]};
		ExecDropSingleTupleTableSlot(slot);
	}
	return (CvgColumnVersion) {here ? j->here.state : j->there.state,
							   (*values)[cvg_conflict_attribute(j, column)->attnum - 1]};
}

/* Record it if the counts of both sides together are more than the column can show. */
static void
judge_sum(const ConflictContext *j, int column, const CvgColumnVersion *merged)
{
	CvgLoss		loss = j->loss;
	CvgCellView view;

	/* only a number with a cell has a sum, and that usually fits */
	if (!cvg_is_countable(j->rel->columns[column].codec.base) ||
		!cvg_rowstate_cell(merged->state, j->rel->units[j->rel->columns[column].unit], &view) ||
		(loss.lost = cvg_counter_excess(j->w->rel, column, &view)) == (Datum) 0)
		return;
	loss.kind = CVG_LOSS_OUT_OF_RANGE;
	loss.column = NameStr(cvg_conflict_attribute(j, column)->attname);
	loss.lost = JsonbPGetDatum(JsonbValueToJsonb(
		&(JsonbValue) {.type = jbvNumeric, .val.numeric = DatumGetNumeric(loss.lost)}));
	loss.kept = json_of(j, column, merged->value);
	loss.lost_write = cvg_rowstate_last_write(j->there.state);
	(void) cvg_loss_record(&loss);
}

/* Return the seed that a change has made one too many in a column, or NULL. */
static const CvgSeed *
surplus_seed(RowWork *w, int column)
{
	if (!cvg_column_is_counter(&w->rel->columns[column]))
		return NULL;
	return cvg_surplus_seed(w->rel, column, w->at.found.state, w->change->state, w->state);
}

bool
cvg_seeds_meet(RowWork *w)
{
	for (int i = 0; i < w->rel->desc->ncolumns; i++)
	{
		if (surplus_seed(w, i) != NULL)
			return true;
	}
	return false;
}

void
cvg_judge_seeds(const ConflictContext *j)
{
	for (int i = 0; i < j->rel->desc->ncolumns; i++)
	{
		const CvgSeed *seed = surplus_seed(j->w, i);
		CvgFold		fold = {.rel = j->rel,.state = j->w->state};
		CvgLoss		loss = j->loss;
		NullableDatum sum;

		if (seed == NULL)
			continue;
		sum.value = cvg_strategy_fold(&fold, i, &sum.isnull);
		loss.kind = CVG_LOSS_COUNTED_TWICE;
		loss.column = NameStr(cvg_conflict_attribute(j, i)->attname);
		loss.lost = DirectFunctionCall1(jsonb_in, CStringGetDatum(seed->amount));
		loss.kept = json_of(j, i, sum);
		loss.lost_write = seed->start;
		(void) cvg_loss_record(&loss);
	}
}

/*
 * Record that a counter, which was not negative for the other writer, has become so in the merge.
 */
static void
judge_sign(const ConflictContext *j, int column, Datum before, Datum after)
{
	CvgLoss		loss = j->loss;

	loss.column = NameStr(cvg_conflict_attribute(j, column)->attname);

	/* a writer that has made it negative knows that, and a limit says how low it may go */
	if (cvg_is_negative(before) || !cvg_is_negative(after) ||
		cvg_has_lower_limit(loss.relid, loss.column, j->rel->columns[column].crdt != NULL))
		return;
	loss.kind = CVG_LOSS_BELOW_ZERO;
	loss.lost = before;
	loss.kept = after;
	loss.lost_write = cvg_rowstate_last_write(j->there.state);
	(void) cvg_loss_record(&loss);
}

/* Record that the merge of a column has not kept a write, which had left the value "lost". */
static void
record_fate(const ConflictContext *j, int column, CvgWriteFate fate, CvgLoss loss,
			NullableDatum lost, NullableDatum kept)
{
	loss.kind = kind_of_fate[fate];
	loss.column = NameStr(cvg_conflict_attribute(j, column)->attname);
	loss.lost = json_of(j, column, lost);
	loss.kept = json_of(j, column, kept);
	loss.acknowledged |= fate == CVG_WRITE_REPEATS;

	/* a write that loses to an equal one has lost nothing */
	if (loss.kind != CVG_LOSS_OVERWRITTEN ||
		!cvg_slice_eq(cvg_datum_slice(loss.lost), cvg_datum_slice(loss.kept)))
		(void) cvg_loss_record(&loss);
}

void
cvg_judge_clashes(const ConflictContext *j, int column)
{
	const UnitClash *clash = &j->w->clashes[j->rel->columns[column].unit];

	for (int side = CVG_OURS; side <= CVG_THEIRS; side++)
	{
		CvgLoss		loss = j->loss;
		NullableDatum ours;
		NullableDatum merged;

		/* an invalid value cannot be shown */
		if (clash->fates[side] == CVG_WRITE_KEPT || cvg_invalid_of(j->w->invalid, column) != NULL)
			continue;
		merged = ours = version_of(j, column, true).value;
		(void) cvg_values_replacing(j->w, column, &merged);
		loss.was_here = side == CVG_OURS;
		loss.lost_write = clash->dots[side];
		record_fate(j, column, clash->fates[side], loss, loss.was_here ? ours : clash->theirs,
					merged);
	}
}

void
cvg_judge_merged_column(const ConflictContext *j, int column, bool is_in_change)
{
	RowWork    *w = j->w;
	uint32		unit = j->rel->units[j->rel->columns[column].unit];
	CvgColumnVersion sides[2];
	CvgColumnVersion merged;

	/* without two versions and a valid result, there is nothing to compare */
	if (j->here.state.len == 0 || w->incomplete || cvg_invalid_of(w->invalid, column) != NULL)
		return;

	/* if one writer had seen the other's value, the conflict is about other columns */
	if (cvg_rowstate_knows_unit(j->there.state, j->here.state, unit) ||
		(is_in_change && cvg_rowstate_knows_unit(j->here.state, j->there.state, unit)))
		return;
	sides[0] = version_of(j, column, true);
	sides[1] = version_of(j, column, false);
	merged = (CvgColumnVersion) {w->state, sides[0].value};
	(void) cvg_values_replacing(w, column, &merged.value);
	judge_sum(j, column, &merged);

	/* the merge is to blame only if neither side was negative */
	if (cvg_unit_strategy(j->rel, j->rel->columns[column].unit)->kind == CVG_STRATEGY_COUNTER &&
		!cvg_is_negative(json_of(j, column, sides[1].value)))
		judge_sign(j, column, json_of(j, column, sides[0].value), json_of(j, column, merged.value));
	for (int i = 0; i < 1 + is_in_change; i++)
	{
		CvgLoss		loss = j->loss;
		CvgWriteFate fate = cvg_write_fate(w->rel, column, &sides[i], &sides[1 - i], &merged,
										   &loss.lost_write);

		loss.was_here = i == 0;
		if (fate != CVG_WRITE_KEPT)
			record_fate(j, column, fate, loss, sides[i].value, merged.value);
	}
}

void
cvg_judge_crdt_column(const ConflictContext *j, int column, bool inserted)
{
	const RowMerged *merged = &j->w->merged[column];
	int			tag = j->rel->columns[column].crdt->tag;
	CvgColumnVersion sides[2];
	CvgBuf		seen = cvg_new_buf();

	/* other types merge as they promise, and an inserted document has edited nothing of ours */
	if (tag != CVG_CRDT_ORMAP && tag != CVG_CRDT_PNCOUNTER &&
		(tag != CVG_CRDT_DOCUMENT || j->w->at.is_insert))
		return;

	/* two values have met only if the change has brought something new to one that was here */
	if (j->here.state.len == 0 || !merged->known || !merged->changed ||
		cvg_conflict_value(j, &j->there, column).json == (Datum) 0)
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
			fate = CVG_WRITE_OVERLAPS;
			loss.lost_write = cvg_rowstate_last_write(j->here.state);
			loss.lost = cvg_plain_jsonb(value);
		}

		/* equal numbers in two inserts are initial values, and no counts */
		if (fate == CVG_WRITE_KEPT || (fate == CVG_WRITE_COINCIDES && inserted))
			continue;
		loss.kind = kind_of_fate[fate];
		loss.column = NameStr(cvg_conflict_attribute(j, column)->attname);
		loss.was_here = i == 0;
		loss.kept = cvg_plain_jsonb(merged->value);
		(void) cvg_loss_record(&loss);
	}
}
