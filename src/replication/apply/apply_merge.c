/*-------------------------------------------------------------------------
 *
 * apply_merge.c
 *	  Merging the states of a row, and what follows for its values.
 *
 * The merge folds the inputs into the local state one after the other and
 * remembers for each unit who had the larger dot.  A unit whose winner does
 * not carry its value is FROM_NOWHERE; a unit that the sender's table does
 * not have stays with a row that is alive, or takes its default.  Columns of CRDT
 * types, and units with a cell in the state, have sections of their own here.
 *
 * Key columns have no unit.  Equal keys may be spelled differently (1.0 and
 * 1.00): the insert with the larger dot, the birth, decides.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/catalog/terms.h"
#include "replication/apply/apply_values.h"
#include "storage/history/stored_rows.h"
#include "storage/merge/contents.h"
#include "storage/merge/fact_columns.h"
#include "storage/merge/old_edited.h"
#include "storage/merge/old_paths.h"
#include "storage/merge/unit_value.h"
#include "storage/rows/relog.h"
#include "utils/timestamp.h"

/*
 * Is this a tombstone from before a migration, of which the change leaves no value?  Then it is not
 * converted, since the function or type for that may have been dropped.
 */
static bool
is_replaced_old_row(RowWork *w, const CvgShelved *row)
{
	return w->at.location == CVG_ROW_TOMBSTONE && w->at.is_insert && w->ninputs == 1 && w->map->complete &&
		cvg_image_definition(w->rel, row->image) != w->rel->desc &&
		!w->rel->desc->merges && !cvg_rowstate_has_cells(row->state) && !cvg_rowstate_has_cells(w->change->state) &&
		cvg_insert_replaces(w->change->state, row->state, w->at.policy);
}

/* Read the image of a shelved row, and note the units whose values it lacks. */
static void
read_local_image(RowWork *w)
{
	const CvgShelved *row;

	w->local = (RowInput) {0};
	if (w->at.location != CVG_ROW_TOMBSTONE && w->at.location != CVG_ROW_QUARANTINED)
		return;
	row = &w->shelved[w->at.location];
	if (!is_replaced_old_row(w, row))
		w->local = cvg_values_of_image(w->ap, w->map->store, row->state, row->image, false);
	for (int i = 0; i < w->rel->nunits; i++)
	{
		if (w->local.map == NULL || (w->local.map->has_unit[i] && !w->local.carries[i]))
			w->source[i] = FROM_NOWHERE;
	}
}

/* ----------------------------------------------------------------
 *		Columns that merge by their type
 *
 * Their values are lattices of their own: whole values are merged whatever
 * the order of the row clocks.  A delta is not a whole value: it may be merged
 * only into one that has its base, or else the row would claim with its
 * clock what the value lacks.  A value that is less than the row's clock says
 * is "not known", like that of a unit which nobody carried.
 * ----------------------------------------------------------------
 */

/* Our column for a column of an input, if it merges by its type; otherwise -1. */
static int
merged_column(RowWork *w, CvgMap *map, int col)
{
	int			at = map->local[col];

	return at >= 0 && w->rel->columns[at].crdt != NULL ? at : -1;
}

/* A value that came as bytes; checked, as it may have come from anywhere. */
static CvgCrdtValue
wire_value(RowWork *w, int at, CvgValue value)
{
	bool		isnull;

	if (value.kind == CVG_VALUE_NULL)
		return cvg_slice(NULL, 0);
	return cvg_varlena_slice((struct varlena *) DatumGetPointer(cvg_codec_get_base(&w->rel->columns[at].codec, value, &isnull)));
}

/* Read the values of an image or insert, by our columns.  Those that it leaves out are not known. */
static void
whole_values(RowWork *w, const RowInput *in, RowMerged *out)
{
	/* a column that their table lacks has the bottom value there */
	for (int i = 0; i < w->rel->desc->ncolumns; i++)
		out[i].known = true;
	for (int i = 0; i < in->map->desc->ncolumns; i++)
	{
		if (merged_column(w, in->map, i) >= 0)
			out[in->map->local[i]].known = false;
	}
	for (int i = 0; i < in->ncolumns; i++)
	{
		int			at = merged_column(w, in->map, in->cols[i]);

		if (at < 0)
			continue;
		out[at].value = wire_value(w, at, in->values[i]);
		out[at].known = true;
	}
}

/* What the row has here before anything is folded in. */
static void
begin_merged(RowWork *w)
{
	/* a live row without a state was never sent, so the arriving values replace its own */
	bool		unknown = w->at.location == CVG_ROW_LIVE && w->at.found.state.len == 0;
	int			n = w->rel->desc->ncolumns;

	w->merged = NULL;
	w->merged_unknown = false;
	if (!w->rel->desc->merges)
		return;
	w->merged = palloc0(n * sizeof(RowMerged));
	for (int i = 0; i < n; i++)
	{
		w->merged[i].known = w->at.location == CVG_ROW_LIVE || w->at.location == CVG_ROW_ABSENT;
		w->merged[i].in_row = w->at.location == CVG_ROW_LIVE && !unknown && w->rel->columns[i].crdt != NULL;
		w->merged[i].changed = unknown;
	}
	if (w->local.map != NULL)
		whole_values(w, &w->local, w->merged);
}

/* Prepare to fold something into a column.  Its value is only read now, because it may be large. */
static RowMerged *
open_merged(RowWork *w, int at)
{
	RowMerged  *m = &w->merged[at];

	if (m->in_row)
		m->value = cvg_crdt_slot_value(&w->target->info->columns[at], w->target->found);
	m->in_row = false;
	return m;
}

static void
set_merged(RowMerged *m, CvgCrdtValue value)
{
	m->changed |= !cvg_slice_eq(m->value, value);
	m->value = value;
	m->known = true;
}

/* Two values that merge by their type, and the result. */
typedef struct ValueMerge
{
	CvgCrdtValue a;
	CvgCrdtValue b;
	CvgCrdtValue result;
} ValueMerge;

static void
merge_two_values(void *arg)
{
	ValueMerge *merge = arg;

	merge->result = cvg_crdt_merge_values(merge->a, merge->b);
}

/* Will the row be dead once all inputs are merged? */
static bool
ends_dead(RowWork *w)
{
	CvgSlice	state = w->state;

	for (int i = w->merging + 1; i < w->ninputs; i++)
	{
		CvgBuf		both = cvg_new_buf();

		if (cvg_rowstate_merge(state, w->inputs[i].state, &both) != CVG_OK)
			return false;
		state = cvg_buf_slice(&both);
	}
	return !cvg_rowstate_alive(state, w->rel->desc->on_delete);
}

/*
 * Merge another value into a column.  If the result is too large, a dead row does without the
 * value, so that deleting the row is a way out.
 */
static void
merge_into(RowWork *w, RowMerged *m, CvgCrdtValue other)
{
	ValueMerge	merge = {m->value, other};

	if (m->value.len + other.len <= CVG_CRDT_MAX_BYTES / 2 || !ends_dead(w))
		merge_two_values(&merge);
	else if (cvg_invalid_attempt(merge_two_values, &merge) != NULL)
	{
		m->known = false;
		return;
	}
	set_merged(m, merge.result);
}

/* Fold a whole row into the values.  "order" compares our row's clock with that of the input. */
static void
fold_whole(RowWork *w, RowInput *in, CvgOrder order)
{
	RowMerged  *theirs = palloc0(w->rel->desc->ncolumns * sizeof(RowMerged));

	whole_values(w, in, theirs);
	for (int i = 0; i < w->rel->desc->ncolumns; i++)
	{
		CvgFolding	folding;
		RowMerged  *m;

		if (w->rel->columns[i].crdt == NULL)
			continue;
		m = open_merged(w, i);
		folding = cvg_fold_whole(m->known, theirs[i].known, order);
		if (folding == CVG_FOLD_MERGE)
			merge_into(w, m, theirs[i].value);
		else if (folding == CVG_FOLD_TAKE)
			set_merged(m, theirs[i].value);
		m->known &= folding != CVG_FOLD_UNKNOWN;
	}
}

/* Fold the deltas of a change; before: the row's state so far. */
static void
fold_deltas(RowWork *w, RowInput *in, CvgSlice before, CvgOrder order)
{
	CvgFolding	folding = cvg_fold_delta(before, in->state, w->ap->header.origin, w->change->back, order);

	for (int i = 0; i < w->rel->desc->ncolumns; i++)
		w->merged[i].known &= folding != CVG_FOLD_UNKNOWN;
	for (int i = 0; i < in->ncolumns && folding == CVG_FOLD_MERGE; i++)
	{
		int			at = merged_column(w, in->map, in->cols[i]);
		RowMerged  *m;

		if (at < 0 || !w->merged[at].known)
			continue;
		m = open_merged(w, at);
		merge_into(w, m, wire_value(w, at, in->values[i]));
	}
}

/* The row was inserted again after a delete: what the delete had seen no longer counts. */
static void
fold_undone(RowWork *w, const CvgRowMerge *merge)
{
	for (int i = 0; i < w->rel->desc->ncolumns && merge->nundone > 0; i++)
	{
		if (w->rel->columns[i].crdt == NULL || !w->merged[i].known)
			continue;
		for (int k = 0; k < merge->nundone; k++)
		{
			CvgCrdtValue undone = cvg_crdt_undone_of(w->rel, i, merge->undone[k]);
			RowMerged  *m = open_merged(w, i);

			if (undone.len > 0 && m->known)
				merge_into(w, m, undone);
		}
	}
}

static void
fold_merged(RowWork *w, RowInput *in, CvgSlice before, const CvgRowMerge *merge)
{
	CvgOrder	order = merge->order;

	if (w->merged == NULL || merge->births == CVG_AFTER)
		return;
	if (merge->births == CVG_BEFORE)
	{
		/* the key has passed to another row: nothing that ours had counts */
		for (int i = 0; i < w->rel->desc->ncolumns; i++)
		{
			if (w->rel->columns[i].crdt != NULL)
				w->merged[i] = (RowMerged) {.changed = true};
		}
		order = CVG_BEFORE;
	}
	if (in->whole)
		fold_whole(w, in, order);
	else
		fold_deltas(w, in, before, order);
	fold_undone(w, merge);
}

/* ----------------------------------------------------------------
 *		Units with cells
 *
 * A unit of which several values are kept, or that is counted in, has a cell
 * in the state.  The merge of states may need values that stand in the rows,
 * to keep them; and what such a unit shows in the end comes from the state.
 * ----------------------------------------------------------------
 */

/* Bytes of a unit in an image or change; false if it is not there. */
static bool
value_in_columns(RowWork *w, const RowInput *in, int unit, CvgSlice *out)
{
	CvgRel	   *rel = w->rel;
	const CvgValue **mine = palloc0(sizeof(CvgValue *) * rel->desc->ncolumns);

	for (int i = 0; i < in->ncolumns; i++)
	{
		int			at = in->map->local[in->cols[i]];

		if (at >= 0)
			mine[at] = &in->values[i];
	}
	*out = cvg_unit_value_of(rel, unit, mine);
	return out->len > 0;
}

/* CvgRowMerge.value: side A is what has been merged so far. */
static bool
unit_value(void *arg, CvgSide side, int unit, CvgSlice *out)
{
	RowWork    *w = arg;
	int			source = side == CVG_SIDE_B ? w->merging : w->source[unit];

	if (source == FROM_STATE)
	{
		*out = w->kept[unit];
		return true;
	}
	if (source == FROM_LOCAL && w->at.location == CVG_ROW_LIVE)
	{
		*out = cvg_unit_value(w->target->info, unit, w->target->found);
		return true;
	}
	return source >= FROM_LOCAL && value_in_columns(w, cvg_values_input(w, source), unit, out);
}

/* Read a side's value of a unit that has one column; false if it is not there. */
static bool
column_value(RowWork *w, CvgSide side, int unit, NullableDatum *out)
{
	int			column = w->rel->members[w->rel->first_member[unit]];
	CvgSlice	bytes;

	if (side == CVG_SIDE_A && w->source[unit] == FROM_LOCAL && w->at.location == CVG_ROW_LIVE)
		out->value = slot_getattr(w->target->found, w->target->info->columns[column].attnum, &out->isnull);
	else if (unit_value(w, side, unit, &bytes))
		out->value = cvg_unit_column(w->rel, column, bytes, &out->isnull);
	else
		return false;
	return true;
}

/* Read a side's value as the content of a fact cell; false if it is not there. */
static bool
read_content(void *arg, CvgSide side, int unit, CvgShape shape, CvgContent *out)
{
	RowWork    *w = arg;
	const CvgRelColumn *col = cvg_shaped_column(w->rel, unit, shape);
	NullableDatum value;

	if (!column_value(w, side, unit, &value))
		return false;
	*out = col != NULL ? cvg_content_of(col, shape, value) : (CvgContent) {.is_foreign = true};
	return true;
}

/* Return whether a unit with a cell of 0.8.0 is a set, document, list or text. */
static CvgShape
shape_of_unit(void *arg, int unit, bool has_history)
{
	const CvgRel *rel = ((RowWork *) arg)->rel;
	CvgShape	shape = cvg_column_shape(&rel->columns[rel->members[rel->first_member[unit]]], has_history);

	return shape != CVG_SHAPE_NONE ? shape : has_history ? CVG_SHAPE_LIST : CVG_SHAPE_SET;
}

/* Keep the worst clash of each side of a fact cell, for apply_losses.c. */
static void
note_clashes(RowWork *w, int unit, const CvgFactMerge *merge)
{
	UnitClash  *worst;

	if (w->clashes == NULL)
		w->clashes = palloc0_array(UnitClash, w->rel->nunits);
	worst = &w->clashes[unit];

	/* a change repeats the clash of the row that was fetched for it */
	if (worst->fates[CVG_THEIRS] != CVG_WRITE_KEPT)
		return;
	cvg_vector_foreach(const CvgClash, clash, merge->clashes)
	{
		CvgWriteFate fate = cvg_clash_fate(clash);

		if (fate <= worst->fates[clash->side])
			continue;
		worst->fates[clash->side] = fate;

		/* the name may be in the merge's arena, which is freed before losses are recorded */
		worst->dots[clash->side] = clash->dot;
		worst->dots[clash->side].replica = cvg_slice_copy(clash->dot.replica);
	}
	if (merge->their_content.len > 0)
		worst->theirs = (NullableDatum) {
			cvg_content_value(cvg_shaped_column(w->rel, unit, merge->shape), merge->shape, merge->their_content)
		};
	else if (!column_value(w, CVG_SIDE_B, unit, &worst->theirs))
		worst->fates[CVG_THEIRS] = CVG_WRITE_KEPT;
}

/* CvgFactValues.merged.  Of the nodes with an irregular result, the row's writers send theirs. */
static CvgSlice
facts_merged(void *arg, int unit, const CvgFactMerge *merge)
{
	RowWork    *w = arg;
	CvgRelColumn *col;
	CvgBuf		encoded;
	bool		is_null = merge->value == CVG_MERGED_NULL;

	w->is_irregular |= merge->is_irregular &&
		(merge->shape == CVG_SHAPE_NONE || cvg_rowstate_latest(w->state, cvg_slice_cstring(w->ap->db->replica_id)) != 0);
	if (merge->clashes.n > 0)
		note_clashes(w, unit, merge);
	if (merge->value != CVG_MERGED_CONTENT && !is_null)
		return cvg_slice(NULL, 0);
	col = cvg_shaped_column(w->rel, unit, merge->shape);
	cvg_buf_init(&encoded);
	cvg_codec_put(&col->codec, is_null ? (Datum) 0 : cvg_content_value(col, merge->shape, merge->content),
				  is_null, &encoded);
	w->paths_merged = true;
	return cvg_buf_slice(&encoded);
}

static const CvgFactValues fact_values = {read_content, facts_merged, shape_of_unit, cvg_content_recode};

/* CvgRowMerge.leaves.  This and the next three functions are for old cells (core/row/old_cells.h). */
static bool
unit_leaves(void *arg, CvgSide side, int unit, CvgLeaves *out)
{
	RowWork    *w = arg;
	int			column = cvg_paths_column(w->rel, unit);
	NullableDatum json;

	if (column < 0 || !column_value(w, side, unit, &json))
		return false;
	(void) cvg_paths_split(&w->rel->columns[column], json, out);
	return true;
}

/* CvgRowMerge.splice */
static CvgSpliced
splice_unit(void *arg, int unit, const CvgSplice *how, CvgSlice *out)
{
	RowWork    *w = arg;
	int			column = w->rel->members[w->rel->first_member[unit]];
	CvgRelColumn *col = &w->rel->columns[column];
	CvgBuf		encoded = cvg_new_buf();
	NullableDatum sides[2];
	Datum		value;

	if (w->rel->first_member[unit + 1] > w->rel->first_member[unit] + 1 ||
		(!cvg_is_text(col->codec.base) && !cvg_is_list(col->codec.base)))
		return CVG_SPLICE_MISFITS;
	if (!column_value(w, CVG_SIDE_A, unit, &sides[0]) || !column_value(w, CVG_SIDE_B, unit, &sides[1]))
		return CVG_SPLICE_LACKS;
	if (!cvg_edited_splice(col, sides, how, &value))
		return CVG_SPLICE_MISFITS;
	cvg_codec_put(&col->codec, value, false, &encoded);
	*out = cvg_buf_slice(&encoded);
	w->paths_merged = true;
	return CVG_SPLICED;
}

/* A document that was merged by its paths is kept like a value of the state. */
static void
keep_document(RowWork *w, int unit, const CvgLeaves *leaves)
{
	CvgRelColumn *col = &w->rel->columns[cvg_paths_column(w->rel, unit)];
	NullableDatum json = cvg_paths_join(col, leaves);
	CvgBuf		out = cvg_new_buf();

	cvg_codec_put(&col->codec, json.value, json.isnull, &out);
	w->source[unit] = FROM_STATE;
	w->kept[unit] = cvg_buf_slice(&out);
	w->paths_merged = true;
}

/*
 * Return where a document that was merged by its paths comes from.  If one side has added nothing
 * to the other's cell, the other's value stays as it is; storage/merge/old_paths.c says why.
 */
static CvgSide
side_of_document(RowWork *w, int unit, CvgSlice before, CvgSlice input)
{
	if (before.len > 0 && cvg_rowstate_same_write(w->state, before, w->rel->units[unit]))
		return CVG_SIDE_A;
	return cvg_rowstate_same_write(w->state, input, w->rel->units[unit]) ? CVG_SIDE_B :
		CVG_SIDE_DOCUMENT;
}

/* Whose value of each unit is current after an input was merged? */
static void
note_sources(RowWork *w, int number, CvgSlice before, const CvgRowMerge *merge)
{
	RowInput   *in = &w->inputs[number];

	for (int i = 0; i < w->rel->nunits; i++)
	{
		if (w->sides[i] == CVG_SIDE_DOCUMENT)
			w->sides[i] = side_of_document(w, i, before, in->state);
		switch (w->sides[i])
		{
			case CVG_SIDE_A:
				if (w->source[i] == FROM_NOWHERE && in->carries[i] &&
					cvg_rowstate_same_write(before, in->state, w->rel->units[i]))
					w->source[i] = number;
				break;
			case CVG_SIDE_B:
				if (in->carries[i])
					w->source[i] = number;
				else if (in->map->has_unit[i])
					w->source[i] = FROM_NOWHERE;
				break;
			case CVG_SIDE_VALUE:
				w->source[i] = FROM_STATE;
				w->kept[i] = merge->values[i];
				break;
			case CVG_SIDE_FOLD:
				w->source[i] = merge->missing[i] ? FROM_NOWHERE : FROM_FOLD;
				w->merged_unknown |= merge->missing[i];
				break;
			case CVG_SIDE_DOCUMENT:
				keep_document(w, i, &merge->documents[i]);
				break;
		}

		/* nobody will send what their table lacks, and a new row has nothing of a deleted one: take the default */
		if (in->whole && !in->map->has_unit[i] &&
			(w->source[i] == FROM_NOWHERE || (w->sides[i] == CVG_SIDE_B && w->at.location == CVG_ROW_TOMBSTONE)))
			w->source[i] = number;
	}
}

/* Key of the merged row, spelled as it will be there. */
static const Datum *
merged_key(RowWork *w)
{
	const CvgDescriptor *desc = w->rel->desc;
	const RowInput *in = cvg_values_input(w, w->key_from);
	Datum	   *keys = palloc(sizeof(Datum) * Max(desc->nkeys, 1));

	memcpy(keys, w->key.values, sizeof(Datum) * desc->nkeys);
	if (w->key_from == FROM_LOCAL && w->at.location == CVG_ROW_LIVE)
		cvg_rel_key_values(w->target->info, w->target->found, keys);
	for (int i = 0; i < in->ncolumns; i++)
	{
		for (int k = 0; k < desc->nkeys; k++)
		{
			if (in->map->local[in->cols[i]] == desc->keycols[k])
				keys[k] = cvg_rel_key_datum(w->rel, k, in->values[i]);
		}
	}
	return keys;
}

/* Compute what units show whose value comes from the state. */
static void
show_units(RowWork *w)
{
	CvgRel	   *rel = w->rel;
	CvgFold		fold = {.rel = rel,.state = w->state};

	w->any_remote = true;
	if (w->unreadable == NULL)
		fold.keys = merged_key(w);
	w->shown = palloc0(sizeof(CvgColumnValue) * rel->desc->ncolumns);
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		int			unit = rel->columns[i].unit;
		CvgColumnValue *shown = &w->shown[i];

		if (unit < 0 || (w->source[unit] != FROM_STATE && w->source[unit] != FROM_FOLD))
			continue;
		shown->set = true;
		if (w->source[unit] == FROM_STATE)
			shown->value = cvg_invalid_fit(&w->invalid, rel, i, cvg_unit_column(rel, i, w->kept[unit], &shown->isnull), &shown->isnull);
		else if (w->unreadable != NULL)
			shown->isnull = true;	/* it is computed when the row comes back */
		else
			shown->value = cvg_values_fold(&fold, i, &w->invalid, &shown->isnull);
	}
}

/* Fold one input into w->state. */
static void
merge_input(RowWork *w, int number)
{
	RowInput   *in = &w->inputs[number];
	CvgSlice	before = w->state;
	CvgBuf		out;
	static CvgSlice values[CVG_MAX_UNITS];
	static bool missing[CVG_MAX_UNITS];
	static CvgLeaves documents[CVG_MAX_UNITS];
	CvgRowMerge merge = {
		.units = w->rel->units,
		.nunits = w->rel->nunits,
		.sides = w->sides,
		.values = values,
		.missing = missing,
		.value = unit_value,
		.leaves = unit_leaves,
		.documents = documents,
		.arg = w,
		.splice = splice_unit,
		.facts = &fact_values,
		.started = PgStartTime,
		.is_fetched = w->at.fetched,
	};

	memset(missing, false, w->rel->nunits);
	w->merging = number;
	cvg_varlena_begin(&out);
	if (cvg_rowstate_merge_cells(before, in->state, &merge, &out) != CVG_OK)
		cvg_report_damaged_state();
	w->state_datum = cvg_varlena_finish(&out);
	w->state = cvg_slice(out.data + VARHDRSZ, out.len - VARHDRSZ);
	w->order = merge.order;
	note_sources(w, number, before, &merge);
	fold_merged(w, in, before, &merge);
	if (in->has_keys && cvg_dots_cmp(cvg_rowstate_birth(w->state), cvg_rowstate_birth(before)) != 0)
		w->key_from = number;
}

/*
 * Does the change insert a key for the first time, and lose to a row that is older?  Its writer may
 * then have lost that row or its tombstone, and would not learn of it otherwise.
 */
static bool
loses_to_older_row(const RowWork *w)
{
	return w->at.is_insert && !cvg_rowstate_ever_deleted(w->at.change) &&
		cvg_rowstate_tenure(w->at.found.state) != 0 &&
		cvg_rowstate_born_at(w->at.change) > cvg_rowstate_born_at(w->at.found.state);
}

void
cvg_values_merge(RowWork *w)
{
	bool		from_state = false;
	bool		only_deletes = w->at.follows && w->ninputs == 1 && !w->rel->desc->merges;

	for (int i = 0; i < w->rel->nunits; i++)
		w->source[i] = FROM_LOCAL;
	w->state = w->at.found.state;
	w->key_from = FROM_LOCAL;
	w->paths_merged = w->is_irregular = false;
	w->clashes = NULL;
	w->invalid = NULL;
	read_local_image(w);
	begin_merged(w);
	for (int i = 0; i < w->ninputs && !only_deletes; i++)
		merge_input(w, i);
	if (only_deletes)
	{
		w->state = w->at.change;
		w->order = CVG_BEFORE;
	}

	/* a row that was fetched for a brief includes the change, which may still conflict */
	if (w->at.fetched && w->rel->has_shapes && w->at.location == CVG_ROW_LIVE)
		w->order = cvg_rowstate_compare(w->at.found.state, w->change->state);
	if (unlikely(loses_to_older_row(w)))
	{
		w->order = CVG_CONCURRENT;
		w->is_irregular |= cvg_own_branch() == NULL;
	}
	w->is_irregular = w->is_irregular && !cvg_slice_eq(w->state, w->at.found.state);
	w->at.alive = !only_deletes && cvg_rowstate_alive(w->state, w->rel->desc->on_delete);
	w->incomplete = false;
	w->any_remote = w->key_from != FROM_LOCAL;
	w->shown = NULL;
	for (int i = 0; i < w->rel->nunits; i++)
	{
		w->incomplete |= w->source[i] == FROM_NOWHERE;
		w->any_remote |= w->source[i] >= 0;
		from_state |= w->source[i] == FROM_STATE || w->source[i] == FROM_FOLD;
	}
	for (int i = 0; w->merged != NULL && i < w->rel->desc->ncolumns; i++)
	{
		w->merged_unknown |= w->rel->columns[i].crdt != NULL && !w->merged[i].known;
		w->any_remote |= w->rel->columns[i].crdt != NULL && w->merged[i].changed;
	}
	w->incomplete |= w->merged_unknown;
	if (from_state && !w->incomplete)
		show_units(w);
}

void
cvg_relog_if_irregular(RowWork *w)
{
	if (likely(!w->is_irregular) || (w->ap->resyncing && !w->is_disputed))
		return;
	cvg_owner_pause(w->ap);
	CommandCounterIncrement();
	(void) cvg_relog_row(w->rel, w->key.bytes);
	cvg_owner_resume(w->ap);
}
