/*-------------------------------------------------------------------------
 *
 * old_cells.c
 *	  Merging the cells of 0.8.0 and earlier in a row state, and continuing their histories.
 *
 * old_cells.h says when that is needed.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/old_cells.h"

/* --- writes --- */

/*
 * Store a cell with its history after a write, and free it.  A write that knows nothing of edits
 * begins a new history.  "dot" is the null dot for the birth.
 */
void
cvg_old_edits_write(CvgRowParts *parts, const CvgRowParts *seen, CvgDot dot,
					const CvgCellWrite *write, CvgCell *cell)
{
	CvgBuf		rest = cvg_new_buf();
	CvgBuf		written = cvg_new_buf();

	if (write->seen.len > 0 && cell->edits.len > 0)
	{
		cvg_edits_forget(cell->edits, write->seen, &rest);
		cell->edits = cvg_buf_slice(&rest);
	}
	if (write->edit != NULL || write->seen.len == 0)
	{
		cvg_edits_write(cell->edits, cvg_row_unit_dot(seen, write->unit),
						dot.stamp != 0 ? dot : cvg_row_public_dot(parts, parts->birth),
						write->edit != NULL ? write->edit : &(CvgEditWrite) {.whole = true},
						&written);
		cell->edits = cvg_buf_slice(&written);
	}
	cvg_row_close_cell(parts, write->unit, cell);
	cvg_buf_free(&written);
	cvg_buf_free(&rest);
}

void
cvg_rowstate_brief(CvgSlice state, const uint32 *units, const uint8 *forms, int nunits, CvgBuf *out)
{
	CvgRowParts parts;

	(void) cvg_row_load(state, &parts);
	for (int i = 0; i < nunits; i++)
	{
		CvgCell		cell;
		CvgBuf		brief;

		if (forms[i] == CVG_BRIEF_NONE)
			continue;
		cvg_buf_init(&brief);
		cvg_row_open_cell(&parts, units[i], &cell);
		cvg_edits_brief(cell.edits, (CvgBriefForm) forms[i], &brief);
		cell.edits = cvg_buf_slice(&brief);
		cvg_row_close_cell(&parts, units[i], &cell);
		cvg_buf_free(&brief);
	}
	cvg_row_encode(&parts, out);
	cvg_row_free(&parts);
}

/* --- merges --- */

/* Prepare one side for cvg_leaves_merge(); false if its document is not available. */
static bool
open_document(const CvgCellSide *side, CvgRowMerge *merge, int at, CvgSide which, CvgLeafSide *out)
{
	CvgLeaves	leaves = {0};
	bool		known = at >= 0 && merge->leaves != NULL &&
		merge->leaves(merge->arg, which, at, &leaves);

	*out = (CvgLeafSide) {side->dot, side->whole, side->cell.nmarks,
						 side->cell.marks, leaves.n, leaves.leaves};
	return known;
}

/*
 * Merge two documents neither of which contains the other; or one (the other is NULL) with the
 * deletes that are news to it.
 */
static CvgSide
merge_documents(const CvgCellSide *sa, const CvgCellSide *sb, CvgRowMerge *merge, int at,
				CvgCell *cell)
{
	CvgLeafSide ended = {.unit = merge->ended,.whole = merge->ended};
	CvgLeafSide a = ended;
	CvgLeafSide b = ended;
	CvgLeafSide out;
	bool		has_a = sa == NULL || open_document(sa, merge, at, CVG_SIDE_A, &a);
	bool		has_b = sb == NULL || open_document(sb, merge, at, CVG_SIDE_B, &b);

	cvg_leaves_merge(&a, &b, &out);
	if (sa != NULL && sb != NULL && cvg_dots_cmp(merge->ended, out.whole) > 0)
	{
		a = out;
		cvg_leaves_merge(&a, &ended, &out);
		pfree(a.leaves);
		pfree(a.marks);
	}
	cell->by_path = cvg_dots_cmp(out.whole, out.unit) != 0;
	if (cell->by_path)
		cell->whole = out.whole;
	cell->marks = out.marks;
	cell->nmarks = out.nmarks;
	merge->too_many |= cell->nmarks > CVG_MAX_MARKS;
	if (has_a && has_b)
	{
		merge->documents[at] = (CvgLeaves) {out.n, out.leaves};
		return CVG_SIDE_DOCUMENT;
	}
	pfree(out.leaves);
	cvg_note_missing(merge, at);
	return CVG_SIDE_FOLD;
}

static bool
same_cells(const CvgCell *a, const CvgCell *b)
{
	CvgBuf		bytes_a = cvg_new_buf();
	CvgBuf		bytes_b = cvg_new_buf();
	bool		same;

	cvg_cell_put(a, &bytes_a);
	cvg_cell_put(b, &bytes_b);
	same = cvg_slice_eq(cvg_buf_slice(&bytes_a), cvg_buf_slice(&bytes_b));
	cvg_buf_free(&bytes_a);
	cvg_buf_free(&bytes_b);
	return same;
}

/*
 * Merge a document with paths.  If one side has seen all that the other has, its document is taken,
 * and neither needs to be read.  Only damaged states can each seem to contain the other and yet
 * differ.  The delete of an earlier row counts as a whole write that left nothing.
 */
CvgSide
cvg_old_paths_merge(const CvgCellSide *sa, const CvgCellSide *sb, CvgRowMerge *merge, int at,
					CvgCell *cell)
{
	bool		b_in_a = cvg_row_covers_cell(sa->clock, &sb->cell);
	bool		a_in_b = cvg_row_covers_cell(sb->clock, &sa->cell);

	if (a_in_b && b_in_a)
		a_in_b = b_in_a = same_cells(&sa->cell, &sb->cell);
	if ((a_in_b || b_in_a) && cvg_dots_cmp(merge->ended, b_in_a ? sa->whole : sb->whole) <= 0)
		return b_in_a ? CVG_SIDE_A : CVG_SIDE_B;
	return merge_documents(a_in_b && !b_in_a ? NULL : sa, b_in_a ? NULL : sb, merge, at, cell);
}

bool
cvg_old_edits_are_brief(CvgSlice history)
{
	return history.len > 0 &&
		cvg_edits_head(&(CvgReader) {history.data, history.len}).form != CVG_BRIEF_NONE;
}

/* Return the latest write in a history. */
static CvgDot
latest_edit(CvgSlice history)
{
	return cvg_edits_head(&(CvgReader) {history.data, history.len}).latest;
}

CvgSide
cvg_old_edits_merge(const CvgCellSide *sa, const CvgCellSide *sb, CvgRowMerge *merge, int at,
			CvgBuf *history)
{
	CvgEditsSide a = {sa->cell.edits, sa->dot, sa->clock};
	CvgEditsSide b = {sb->cell.edits, sb->dot, sb->clock};
	CvgSplice	splice;
	CvgSide		side = cvg_edits_merge(&a, &b, &splice, history);
	CvgSpliced	spliced = side == CVG_SIDE_VALUE && at >= 0 && merge->splice != NULL ?
		merge->splice(merge->arg, at, &splice, &merge->values[at]) : CVG_SPLICE_LACKS;

	if (splice.pieces != NULL)
		pfree(splice.pieces);

	/* a value was changed behind our back, so the later one wins; the next write begins anew */
	if (spliced == CVG_SPLICE_MISFITS && !cvg_old_edits_are_brief(b.history))
		return cvg_dots_cmp(latest_edit(a.history), latest_edit(b.history)) >= 0 ?
			CVG_SIDE_A : CVG_SIDE_B;
	if (side == CVG_SIDE_A || side == CVG_SIDE_B || spliced == CVG_SPLICED)
		return side;
	cvg_note_missing(merge, at);
	return CVG_SIDE_FOLD;
}

/* --- questions --- */

CvgLeafSide
cvg_rowstate_document(CvgSlice state, uint32 unit)
{
	CvgRowParts parts;
	CvgCell		cell;
	CvgLeafSide side;

	(void) cvg_row_load(state, &parts);
	cvg_row_open_cell(&parts, unit, &cell);
	side = (CvgLeafSide) {cvg_row_unit_dot(&parts, unit), cvg_row_whole_dot(&parts, unit, &cell),
						  cell.nmarks, cell.marks};
	cell.marks = NULL;
	cvg_cell_free(&cell);
	cvg_row_free(&parts);
	return side;
}

/* Load a state into *parts, and return its history of a unit. */
static CvgEditsSide
edits_side(CvgSlice state, uint32 unit, CvgRowParts *parts)
{
	CvgCell		cell;
	CvgEditsSide side;

	(void) cvg_row_load(state, parts);
	cvg_row_open_cell(parts, unit, &cell);
	side = (CvgEditsSide) {cell.edits, cvg_row_unit_dot(parts, unit), parts};
	for (int i = 0; i < cell.nmarks; i++)
		side.dot = cvg_dot_later(side.dot, cell.marks[i].dot);
	cvg_cell_free(&cell);
	return side;
}

bool
cvg_rowstate_edits_clash(CvgSlice mine, CvgSlice other, CvgSlice merged, uint32 unit, CvgDot *dot)
{
	CvgRowParts parts[3];
	CvgEditsSide sides[3] = {edits_side(mine, unit, &parts[0]), edits_side(other, unit, &parts[1]),
							 edits_side(merged, unit, &parts[2])};
	bool		found = cvg_edits_clash(&sides[0], &sides[1], sides[2].history, dot);

	for (int i = 0; i < (int) lengthof(parts); i++)
		cvg_row_free(&parts[i]);
	return found;
}
