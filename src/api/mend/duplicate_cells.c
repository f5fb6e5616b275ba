/*-------------------------------------------------------------------------
 *
 * duplicate_cells.c
 *	  Merging a set, document, list or text of two duplicates, for converge.unite_latest().
 *
 * duplicate_cells.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "api/mend/duplicate_cells.h"
#include "core/facts/duplicates.h"
#include "core/row/rowstate.h"
#include "node/catalog/united_times.h"
#include "storage/merge/contents.h"
#include "storage/merge/fact_columns.h"

/* Return the number under which the merged cell is noted. */
static int64
note_hash(const CvgCellPairing *pair)
{
	char	   *name = psprintf("%u %d", pair->rel->units[pair->unit], (int) pair->shape);

	return (int64) XXH64(name, strlen(name), (uint64) pair->rows[CVG_OURS]);
}

/* Note a merged cell: slice cell | slice replica | u64 stamp | u8 is_opaque | slice content. */
static void
store_note(const CvgCellPairing *pair, CvgDuplicateCell merged)
{
	CvgBuf		note = cvg_new_buf();

	cvg_put_slice(&note, merged.cell.bytes);
	cvg_put_slice(&note, merged.cell.written.replica);
	cvg_put_u64(&note, merged.cell.written.stamp);
	cvg_put_u8(&note, merged.content.is_opaque);
	cvg_put_slice(&note, merged.content.bytes);
	cvg_united_cell_store(pair->rel->rootid, note_hash(pair), cvg_buf_slice(&note));
	cvg_buf_free(&note);
}

/* Read the cell that an earlier merge has noted; false if there is none. */
static bool
read_note(const CvgCellPairing *pair, CvgDuplicateCell *out)
{
	CvgReader	r = cvg_reader(cvg_united_cell(pair->rel->rootid, note_hash(pair)));

	*out = (CvgDuplicateCell) {0};
	out->cell.bytes = cvg_get_slice(&r, r.len);
	out->cell.written.replica = cvg_get_slice(&r, r.len);
	out->cell.written.stamp = (CvgStamp) cvg_get_u64(&r);
	out->content.is_opaque = cvg_get_u8(&r) != 0;
	out->content.bytes = cvg_get_slice(&r, r.len);
	return cvg_reader_ok(&r);
}

/* Get the cell and the value of one row; false if it has no cell that can be merged. */
static bool
open_row(const CvgCellPairing *pair, const CvgRelColumn *col, CvgArena *mem, int side,
		 CvgDuplicateCell *out)
{
	CvgContent	content = cvg_content_of(col, pair->shape, pair->values[side]);
	CvgDuplicateRow row = {(uint64) pair->rows[side], cvg_rowstate_born_at(pair->states[side]),
						   pair->shape};
	CvgCellView view;
	CvgShape	shape;

	if (!cvg_rowstate_cell(pair->states[side], pair->rel->units[pair->unit], &view))
		return false;
	shape = cvg_fact_cell_shape(view.facts.bytes);
	if (shape != CVG_SHAPE_NONE && shape != pair->shape)
		return false;

	/* a row that undo_unite() has inserted again is in the note already, under another name */
	if (side == CVG_THEIRS || !read_note(pair, out) ||
		(pair->lived_apart &&
		 out->cell.written.stamp < cvg_rowstate_born_at(pair->states[CVG_THEIRS])))
	{
		*out = (CvgDuplicateCell) {view.facts, content};
		return (side == CVG_THEIRS ||
				!(pair->was_merged[CVG_OURS] || pair->was_merged[CVG_THEIRS])) &&
			cvg_duplicate_rename(mem, row, &out->cell);
	}

	/* no renamed cell has the real name of a writer */
	if (out->content.is_opaque != content.is_opaque ||
		!cvg_slice_eq(out->content.bytes, content.bytes))
		cvg_duplicate_write(mem, pair->shape, out,
							(CvgDot) {view.facts.written.replica,
									  Max(view.facts.written.stamp, out->cell.written.stamp + 1)},
							content);
	return true;
}

/*
 * Check the merged value of rows that have lived apart.  An edit of one was not meant for the
 * other, so whatever is gone needs a review.  And an insert may have brought back on purpose what
 * an earlier edit had removed.
 */
static void
judge_apart(CvgCellPairing *pair, const CvgDuplicateCell *sides, const CvgFactMerge *merge,
			CvgSlice merged)
{
	for (int side = CVG_OURS; side <= CVG_THEIRS; side++)
	{
		if (cvg_duplicate_is_shown(merge->mem, pair->shape, sides[side].content.bytes, merged))
			continue;
		pair->has_clashed = true;
		cvg_vector_foreach(const CvgClash, clash, merge->clashes)
			pair->is_no_repetition |= clash->kind == CVG_CLASH_REPEATED && clash->side == side;
	}
	pair->is_no_repetition = pair->is_no_repetition &&
		cvg_duplicate_follows_edit(merge->mem, sides);
}

bool
cvg_merge_duplicate_cells(CvgCellPairing *pair)
{
	const CvgRelColumn *col = cvg_shaped_column(pair->rel, pair->unit, pair->shape);
	CvgArena	mem = {0};
	CvgFactMerge merge = {.value = CVG_MERGED_MISSING};
	CvgDuplicateCell sides[2];
	CvgStoredCell cell = {0};

	if (col != NULL && open_row(pair, col, &mem, CVG_OURS, &sides[CVG_OURS]) &&
		open_row(pair, col, &mem, CVG_THEIRS, &sides[CVG_THEIRS]))
		cell = cvg_duplicates_merge(&mem, sides, &merge);
	pair->merged = (NullableDatum) {.isnull = true};
	if (merge.value == CVG_MERGED_OURS || merge.value == CVG_MERGED_THEIRS)
		pair->merged = pair->values[merge.value];
	else if (merge.value == CVG_MERGED_CONTENT)
		pair->merged = (NullableDatum) {cvg_content_value(col, pair->shape, merge.content)};
	pair->has_clashed = merge.is_irregular;
	cvg_vector_foreach(const CvgClash, clash, merge.clashes)
		pair->has_clashed |= clash->kind >= CVG_CLASH_OVERLAP;
	if (merge.value != CVG_MERGED_MISSING)
	{
		CvgContent	content = cvg_content_of(col, pair->shape, pair->merged);

		if (pair->lived_apart)
			judge_apart(pair, sides, &merge, content.bytes);
		if (!pair->is_no_repetition)
			store_note(pair, (CvgDuplicateCell) {cell, content});
	}
	cvg_arena_free(&mem);
	return merge.value != CVG_MERGED_MISSING && !pair->is_no_repetition;
}

bool
cvg_join_duplicate_values(CvgCellPairing *pair, int first)
{
	const CvgRelColumn *col = cvg_shaped_column(pair->rel, pair->unit, pair->shape);
	CvgArena	mem = {0};
	CvgDuplicateCell sides[2] = {0};
	bool		joins = pair->shape == CVG_SHAPE_LIST || pair->is_no_repetition;

	if (col == NULL || cvg_is_opaque(col, pair->shape, pair->values[CVG_OURS]) ||
		cvg_is_opaque(col, pair->shape, pair->values[CVG_THEIRS]))
		return false;
	for (int side = CVG_OURS; side <= CVG_THEIRS; side++)
	{
		CvgDuplicateCell *d = &sides[side != first];
		CvgCellView view;

		d->content = cvg_content_of(col, pair->shape, pair->values[side]);
		if (pair->states[side].len == 0 ||
			!cvg_rowstate_cell(pair->states[side], pair->rel->units[pair->unit], &view))
			continue;
		joins |= cvg_duplicate_has_era(&mem, view.facts);
		if (!pair->was_merged[side])
			d->cell = view.facts;
	}
	if (joins)
		pair->merged = (NullableDatum) {
			cvg_content_value(col, pair->shape, cvg_duplicates_join(&mem, pair->shape, sides))
		};
	cvg_arena_free(&mem);
	return joins;
}
