/*-------------------------------------------------------------------------
 *
 * apply_values.c
 *	  Collecting the values of a row that a change is applied to, from where
 *	  the merge says that each is current.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/varlena.h"
#include "node/catalog/descriptors.h"
#include "replication/apply/apply_values.h"
#include "storage/history/translate.h"
#include "storage/merge/fact_columns.h"
#include "storage/table/relrow.h"

void
cvg_values_note_carried(RowInput *in)
{
	CvgRel	   *rel = in->map->store->info;

	in->carries = palloc0(sizeof(bool) * Max(rel->nunits, 1));
	for (int i = 0; i < in->ncolumns; i++)
	{
		int			at = in->map->local[in->cols[i]];

		if (at >= 0 && rel->columns[at].unit >= 0)
			in->carries[rel->columns[at].unit] = true;
	}
}

RowInput
cvg_values_of_image(CvgApply *ap, CvgStore *store, CvgSlice state, CvgSlice bytes, bool fetched)
{
	RowInput	in = {.state = state,.has_keys = bytes.len > 0,.whole = true};
	CvgImage   *image;
	const CvgDescriptor *desc;

	if (bytes.len == 0)
		return in;
	image = palloc(sizeof(CvgImage));
	if (cvg_image_decode(bytes, image, NULL) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("stored row image is damaged")));
	desc = cvg_descriptor_lookup(image->hash);
	if (desc == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("stored row image refers to unknown table description %016llx",
						(unsigned long long) image->hash)));
	for (int i = 0; i < image->ncolumns; i++)
	{
		if (image->cols[i] >= desc->ncolumns)
			ereport(ERROR,
					(errcode(ERRCODE_DATA_CORRUPTED),
					 errmsg("stored row image does not match its table description")));
	}
	in.map = cvg_map_loose(ap, desc, store, fetched);
	if (in.map->translation != NULL)
		cvg_translate_image(in.map->translation, state, image);
	in.ncolumns = image->ncolumns;
	in.cols = image->cols;
	in.values = image->values;
	cvg_values_note_carried(&in);
	return in;
}

void
cvg_values_add_image(RowWork *w, CvgSlice state, CvgSlice bytes, bool fetched)
{
	RowInput	change = w->inputs[w->ninputs - 1];
	RowInput   *in = &w->inputs[w->ninputs - 1];

	if (w->ninputs >= MAX_INPUTS)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("could not apply a change to a row due to concurrent updates")));
	*in = cvg_values_of_image(w->ap, w->map->store, state, bytes, fetched);
	if (in->map == NULL)
	{
		in->map = w->map;
		cvg_values_note_carried(in);
	}
	w->inputs[w->ninputs++] = change;
}

/* ----------------------------------------------------------------
 *		Filling a row
 * ----------------------------------------------------------------
 */

/* Does this input supply column "at" of ours? */
static inline bool
supplies(RowWork *w, int number, int at)
{
	int			unit = w->rel->columns[at].unit;

	if (unit >= 0)
		return w->source[unit] == number;
	if (w->rel->columns[at].crdt != NULL)
		return false;
	return w->key_from == number &&
		w->rel->desc->columns[at].keypos > 0;
}

/* Does the table of any input, or of the local image, have our column "at"? */
static bool
is_anywhere(RowWork *w, int at)
{
	for (int i = FROM_LOCAL; i < w->ninputs; i++)
	{
		const CvgMap *map = cvg_values_input(w, i)->map;

		for (int j = 0; map != NULL && j < map->desc->ncolumns; j++)
		{
			if (map->local[j] == at)
				return true;
		}
	}
	return false;
}

static inline void
set_column(CvgColumnValue *row, CvgInvalid **invalid, CvgRel *rel, int at, CvgValue value)
{
	row[at].value = cvg_invalid_get(invalid, rel, at, value, &row[at].isnull);
	row[at].set = true;
}

/* Set the key columns to the key by which the row was looked for. */
static void
collect_key(RowWork *w, CvgColumnValue *row)
{
	const CvgDescriptor *desc = w->rel->desc;
	CvgReader	r = {0};

	if (w->unreadable != NULL)
		r = cvg_reader(cvg_rel_unreadable_key_values(w->key.bytes));
	for (int i = 0; i < desc->nkeys; i++)
	{
		if (w->unreadable != NULL)
			set_column(row, &w->invalid, w->rel, desc->keycols[i], cvg_get_value(&r));
		else
			row[desc->keycols[i]] = (CvgColumnValue) {true, false, w->key.values[i]};
	}
}

/* The values of the merged row: for a live row those that replace its own, otherwise all that are known. */
static CvgColumnValue *
collect(RowWork *w, bool live)
{
	CvgRel	   *rel = live ? w->target->info : w->rel;
	CvgColumnValue *row = palloc0(sizeof(CvgColumnValue) * rel->desc->ncolumns);

	if (w->shown != NULL)
		memcpy(row, w->shown, sizeof(CvgColumnValue) * rel->desc->ncolumns);
	if (!live)
		collect_key(w, row);
	for (int i = FROM_LOCAL; i < w->ninputs; i++)
	{
		RowInput   *in = cvg_values_input(w, i);

		for (int j = 0; j < in->ncolumns; j++)
		{
			int			at = in->map->local[in->cols[j]];

			if (at >= 0 && supplies(w, i, at))
				set_column(row, &w->invalid, rel, at, in->values[j]);
		}
	}
	for (int i = 0; w->merged != NULL && i < rel->desc->ncolumns; i++)
	{
		const RowMerged *m = &w->merged[i];

		if (rel->columns[i].crdt == NULL || !(live ? m->changed : m->known && (m->value.len > 0 || is_anywhere(w, i))))
			continue;
		if (live && m->value.len > 0)
			row[i] = (CvgColumnValue) {.value = cvg_crdt_updated(&rel->columns[i], w->target->fresh, m->value)};
		else
			row[i].value = cvg_crdt_datum(m->value, &row[i].isnull);
		row[i].value = cvg_invalid_fit(&w->invalid, rel, i, row[i].value, &row[i].isnull);
		row[i].set = true;
	}

	/* the key by which the row was looked for may not fit its columns */
	if (!live && w->unreadable == NULL && w->key_from == FROM_LOCAL && w->local.map == NULL)
	{
		for (int i = 0; i < rel->desc->nkeys; i++)
		{
			int			at = rel->desc->keycols[i];

			row[at].value = cvg_invalid_fit(&w->invalid, rel, at, row[at].value, &row[at].isnull);
		}
	}
	return row;
}

Bitmapset *
cvg_values_fill_live(RowWork *w)
{
	CvgTarget  *target = w->target;
	const CvgColumnValue *row = collect(w, true);
	TupleTableSlot *fresh = ExecClearTuple(target->fresh);
	int			natts = fresh->tts_tupleDescriptor->natts;
	Bitmapset  *changed = NULL;

	slot_getallattrs(target->found);
	memcpy(fresh->tts_values, target->found->tts_values, natts * sizeof(Datum));
	memcpy(fresh->tts_isnull, target->found->tts_isnull, natts * sizeof(bool));
	for (int i = 0; i < target->info->desc->ncolumns; i++)
	{
		AttrNumber	attnum = target->info->columns[i].attnum;

		if (!row[i].set)
			continue;
		fresh->tts_values[attnum - 1] = row[i].value;
		fresh->tts_isnull[attnum - 1] = row[i].isnull;
		if (target->rri->ri_TrigDesc != NULL)
			changed = bms_add_member(changed, attnum - FirstLowInvalidHeapAttributeNumber);
	}
	cvg_row_set_state(target, w->state_datum);
	ExecStoreVirtualTuple(fresh);
	target->invalid = w->invalid;
	return changed;
}

/* Put a new row into the target's fresh slot; columns that are not set get their defaults. */
static void
fill_new(CvgTarget *target, const CvgColumnValue *row, CvgInvalid *invalid, Datum state)
{
	CvgRel	   *rel = target->info;
	TupleTableSlot *fresh = ExecStoreAllNullTuple(target->fresh);

	cvg_row_set_state(target, state);
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		if (row[i].set)
		{
			fresh->tts_values[rel->columns[i].attnum - 1] = row[i].value;
			fresh->tts_isnull[rel->columns[i].attnum - 1] = row[i].isnull;
		}
		else
			cvg_row_set_default(target, fresh, i, target->state);
	}
	target->invalid = invalid;
}

void
cvg_values_fill_absent(RowWork *w)
{
	const CvgColumnValue *row = collect(w, false);

	if (w->target == NULL)
		w->target = cvg_store_route(w->map->store, NULL, row);
	fill_new(w->target, row, w->invalid, w->state_datum);
}

/* A column whose values are merged, and what came of it. */
typedef struct Folding
{
	CvgFold    *fold;
	int			column;
	Datum		value;
	bool		isnull;
} Folding;

/* Read the kept values of all columns in the unit.  After an error, kept->column is the one to blame. */
static void
read_kept(void *arg)
{
	Folding    *kept = arg;
	CvgRel	   *rel = kept->fold->rel;
	int			unit = rel->columns[kept->column].unit;

	for (int m = rel->first_member[unit]; m < rel->first_member[unit + 1]; m++)
	{
		kept->column = rel->members[m];
		cvg_strategy_read_kept(kept->fold, kept->column);
	}
}

static void
fold_column(void *arg)
{
	Folding    *f = arg;
	MemoryContext mcxt = CurrentMemoryContext;

	PG_TRY();
	{
		f->value = cvg_strategy_fold(f->fold, f->column, &f->isnull);
	}
	PG_CATCH();
	{
		ErrorData  *error;

		if (cvg_invalid_is_not(geterrcode()))
			PG_RE_THROW();
		MemoryContextSwitchTo(mcxt);
		error = CopyErrorData();
		FlushErrorState();
		error->sqlerrcode = ERRCODE_EXTERNAL_ROUTINE_EXCEPTION;
		ReThrowError(error);
	}
	PG_END_TRY();
}

/*
 * The kept values may be invalid too, and the function that merges them may fail.  They are read in
 * a separate step, because an invalid one may belong to another column of the unit.
 */
Datum
cvg_values_fold(CvgFold *fold, int at, CvgInvalid **invalid, bool *isnull)
{
	static const CvgValue unknown = {CVG_VALUE_NULL, {NULL, 0}};
	Folding		kept = {fold, at};
	Folding		folding = {fold, at};
	const ErrorData *error = NULL;

	if (!cvg_invalid_allowed)
		fold_column(&folding);
	else if ((error = cvg_invalid_attempt(read_kept, &kept)) == NULL)
	{
		kept.column = at;
		error = cvg_invalid_attempt(fold_column, &folding);
	}
	if (error != NULL)
	{
		if (kept.column != at)
			cvg_invalid_add(invalid, fold->rel, at, unknown, error->message);
		cvg_invalid_add(invalid, fold->rel, kept.column, unknown, error->message);
		*isnull = true;
		return (Datum) 0;
	}
	*isnull = folding.isnull;
	return cvg_invalid_fit(invalid, fold->rel, at, folding.value, isnull);
}

bool
cvg_row_from_image(CvgApply *ap, CvgStore *store, CvgSlice key, CvgSlice state,
				   CvgSlice bytes, CvgTarget **target)
{
	CvgRel	   *rel = store->info;
	RowInput	in = cvg_values_of_image(ap, store, state, bytes, false);
	CvgColumnValue *row = palloc0(sizeof(CvgColumnValue) * rel->desc->ncolumns);
	CvgInvalid *invalid = NULL;
	Datum		keys[CVG_MAX_KEY_COLUMNS];
	CvgFold		fold = {.rel = rel,.keys = keys};

	if (in.map == NULL)
		return false;
	state = fold.state = cvg_rel_present_state(rel, state);
	if (rel->desc->nkeys > 0)
		cvg_rel_decode_key(rel, key, keys);
	for (int i = 0; i < in.ncolumns; i++)
	{
		int			at = in.map->local[in.cols[i]];

		if (at < 0)
			continue;

		/* what comes from the state is computed again: the strategy or its function may have changed */
		row[at].set = true;
		row[at].value = cvg_strategy_folds(&fold, at) ? cvg_values_fold(&fold, at, &invalid, &row[at].isnull) :
			cvg_invalid_get(&invalid, rel, at, in.values[i], &row[at].isnull);
	}
	*target = cvg_store_route(store, keys, rel->desc->nkeys > 0 ? NULL : row);
	fill_new(*target, row, invalid, cvg_varlena_copy(state));
	return true;
}

/* ----------------------------------------------------------------
 *		Images of dead rows
 * ----------------------------------------------------------------
 */

/* Is the value of a column part of the image?  One that merges is, even if invalid: a later insert goes on from it. */
static bool
in_image(RowWork *w, CvgRel *rel, int at)
{
	int			unit = rel->columns[at].unit;

	if (rel->desc->columns[at].flags & CVG_COL_GENERATED)
		return false;
	if (rel->columns[at].crdt != NULL)
		return w->merged[at].known;
	return cvg_invalid_of(w->invalid, at) == NULL && (unit < 0 || w->source[unit] != FROM_NOWHERE);
}

/* The image of a live row in a slot, or else of collected values. */
static CvgSlice
make_image(RowWork *w, TupleTableSlot *slot, const CvgColumnValue *row)
{
	CvgRel	   *rel = row == NULL ? w->target->info : w->rel;
	CvgBuf		out = cvg_new_buf();
	int			n = 0;

	for (int i = 0; i < rel->desc->ncolumns; i++)
		n += (row == NULL || row[i].set) && in_image(w, rel, i);
	cvg_image_start(&out, rel->desc->hash, n);
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgInvalid *invalid = cvg_invalid_of(w->invalid, i);
		bool		isnull = row != NULL && row[i].isnull;
		Datum		value;

		if ((row != NULL && !row[i].set) || !in_image(w, rel, i))
			continue;
		value = row == NULL ? slot_getattr(slot, rel->columns[i].attnum, &isnull) : row[i].value;
		cvg_put_varint(&out, i);
		if (invalid != NULL)
			cvg_put_value(&out, invalid->value.kind, invalid->value.bytes.data, invalid->value.bytes.len);
		else
			cvg_codec_put(&rel->columns[i].codec, value, isnull, &out);
	}
	return cvg_buf_slice(&out);
}

CvgSlice
cvg_values_dead_image(RowWork *w)
{
	/* our own images refer to our descriptor: it must be in the table */
	if (w->at.location == CVG_ROW_LIVE)
	{
		cvg_descriptor_store(w->target->info->desc_bytes);
		if (!w->any_remote)
			return make_image(w, w->target->found, NULL);
		(void) cvg_values_fill_live(w);
		return make_image(w, w->target->fresh, NULL);
	}
	if (w->at.location == CVG_ROW_ABSENT && !w->any_remote)
		return cvg_slice(NULL, 0);
	if (!w->any_remote && !w->incomplete)
		return w->shelved[w->at.location].image;
	cvg_descriptor_store(w->rel->desc_bytes);
	return make_image(w, NULL, collect(w, false));
}

/* ----------------------------------------------------------------
 *		Values for the record of a conflict
 * ----------------------------------------------------------------
 */

void
cvg_values_put_input(CvgRel *rel, const RowInput *in, TupleTableSlot *slot, bool *include)
{
	CvgInvalid *invalid = NULL;

	for (int i = 0; i < in->ncolumns; i++)
	{
		int			at = in->map->local[in->cols[i]];
		bool		isnull;
		Datum		value;

		if (at < 0 || (rel->desc->columns[at].flags & CVG_COL_GENERATED) ||
			(!in->whole && cvg_column_is_partial(rel, at, in->state)))
			continue;
		value = cvg_invalid_get(&invalid, rel, at, in->values[i], &isnull);
		if (cvg_invalid_of(invalid, at) != NULL)
			continue;			/* a key column keeps the value that it has in the slot */
		slot->tts_values[rel->columns[at].attnum - 1] = value;
		slot->tts_isnull[rel->columns[at].attnum - 1] = isnull;
		include[rel->columns[at].attnum - 1] = true;
	}
}

bool
cvg_values_replacing(RowWork *w, int column, NullableDatum *out)
{
	int			source = w->source[w->rel->columns[column].unit];
	CvgInvalid *invalid = NULL;

	if (w->shown != NULL && w->shown[column].set)
	{
		*out = (NullableDatum) {w->shown[column].value, w->shown[column].isnull};
		return true;
	}
	for (int i = 0; source >= 0 && i < w->inputs[source].ncolumns; i++)
	{
		const RowInput *in = &w->inputs[source];

		if (in->map->local[in->cols[i]] != column)
			continue;
		out->value = cvg_invalid_get(&invalid, w->rel, column, in->values[i], &out->isnull);
		return invalid == NULL;
	}
	return false;
}

/* Find a whole value to show for a column of which the change has only the inserted items. */
static bool
stand_in_for_part(RowWork *w, int column, NullableDatum *out)
{
	const UnitClash *clash = w->clashes != NULL ? &w->clashes[w->rel->columns[column].unit] : NULL;

	if (clash == NULL || clash->fates[CVG_THEIRS] == CVG_WRITE_KEPT)
		return cvg_values_replacing(w, column, out);
	*out = clash->theirs;
	return true;
}

void
cvg_values_put_counts(RowWork *w, TupleTableSlot *slot, bool *include)
{
	CvgRel	   *rel = w->target->info;
	CvgFold		fold = {.rel = rel,.state = w->change->state};

	for (int i = 0; rel->has_strategies && i < rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &rel->columns[i];
		int			at = col->attnum - 1;
		NullableDatum merged;

		if (!w->as_it_is && cvg_column_is_partial(rel, i, fold.state) && stand_in_for_part(w, i, &merged))
		{
			slot->tts_values[at] = merged.value;
			slot->tts_isnull[at] = merged.isnull;
			include[at] = true;
		}
		if (include[at] || col->strategy == NULL || col->strategy->kind != CVG_STRATEGY_COUNTER ||
			!cvg_strategy_folds(&fold, i) ||
			(w->at.found.state.len > 0 &&
			 cvg_rowstate_knows_unit(w->at.found.state, fold.state, rel->units[col->unit])))
			continue;
		slot->tts_values[at] = cvg_strategy_fold(&fold, i, &slot->tts_isnull[at]);
		include[at] = true;
	}
}
