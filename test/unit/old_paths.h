/*
 * old_paths.h: writing the path cells of 0.8.0 and earlier (core/row/old_leaves.h).
 *
 * The extension only reads, merges and converts them, so the tests have to make their own.
 */
#ifndef CVG_UNIT_OLD_PATHS_H
#define CVG_UNIT_OLD_PATHS_H

#include "core/row/old_cells.h"
#include "core/row/rowstate.h"

/* An insert or update of a document whose unit has no values, counts or edits. */
typedef struct PathWrite
{
	uint32		unit;
	const CvgMark *marks;		/* from cvg_leaves_changed() */
	int			nmarks;
	bool		insert;
	bool		anew;			/* as for cvg_rowstate_insert() */
} PathWrite;

/*
 * Add the marks of a write with this dot to those of a cell, and return how many are to be stored
 * now.  "out" has room for both.  "unit" is the dot that derived marks had before the write.
 */
static inline int
add_marks(const CvgCell *cell, const PathWrite *write, CvgDot dot, CvgDot unit, CvgMark *out)
{
	int			n = 0;
	int			all;
	int			i = 0;
	int			j = 0;

	while (i < cell->nmarks || j < write->nmarks)
	{
		int			c = i == cell->nmarks ? 1 : j == write->nmarks ? -1 :
			cvg_mark_cmp(&cell->marks[i], &write->marks[j]);

		out[n] = c < 0 ? cell->marks[i] : write->marks[j];
		if (c >= 0)
			out[n].dot = !write->marks[j].kept ? dot : c == 0 ? cell->marks[i].dot : unit;
		n++;
		i += c <= 0;
		j += c >= 0;
	}
	all = cvg_marks_prune(out, n, cell->whole);
	for (i = n = 0; i < all; i++)
	{
		/* what a whole write has set needs no mark */
		if (!out[i].derived && !(out[i].kept && cvg_dots_cmp(out[i].dot, cell->whole) == 0))
			out[n++] = out[i];
	}
	return n;
}

/*
 * Store a document's cell in "parts", which was "seen" before the write.  In an insert, derived
 * marks get the new birth as their dot, and earlier deletes count as a write of the whole document.
 */
static inline void
store_path_cell(CvgRowParts *parts, const CvgRowParts *seen, CvgDot dot, const PathWrite *write)
{
	CvgCell		cell;
	CvgMark    *marks;

	cvg_row_open_cell(seen, write->unit, &cell);
	Assert(!cell.multi && cell.nshares == 0 && cell.edits.len == 0);
	marks = palloc(sizeof(CvgMark) * (cell.nmarks + write->nmarks + 1));
	cell.whole = cvg_row_whole_dot(seen, write->unit, &cell);
	if (write->insert && seen->nended > 0)
		cell.whole = cvg_dot_later(cell.whole,
								   cvg_row_public_dot(seen, seen->ended[seen->nended - 1].dot));
	cell.nmarks = add_marks(&cell, write, dot, cvg_row_unit_dot(seen, write->unit), marks);
	if (cell.marks != NULL)
		pfree(cell.marks);
	cell.marks = marks;
	cell.by_path |= write->insert;
	if (!cell.by_path)
		cell.whole.stamp = 0;
	cvg_row_close_cell(parts, write->unit, &cell);
}

/* Append the state after such a write.  An update does not move the unit's dot. */
static inline CvgStatus
write_by_paths(CvgSlice old, CvgDot dot, const PathWrite *write, CvgBuf *out)
{
	CvgLocalWrite of_row = {write->insert ? CVG_OP_INSERT : CVG_OP_UPDATE,
							write->insert && write->anew};
	CvgBuf		plain = cvg_new_buf();
	CvgStatus	status = cvg_rowstate_write_at(&of_row, old, dot.replica, dot.stamp, &plain);

	if (status == CVG_OK)
	{
		CvgRowParts seen;
		CvgRowParts parts;

		(void) cvg_row_load(old, &seen);
		(void) cvg_row_load(cvg_buf_slice(&plain), &parts);
		store_path_cell(&parts, &seen, dot, write);
		cvg_row_encode(&parts, out);
		cvg_row_free(&parts);
		cvg_row_free(&seen);
	}
	cvg_buf_free(&plain);
	return status;
}

#endif
