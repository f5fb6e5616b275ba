/*-------------------------------------------------------------------------
 *
 * old_cells.h
 *	  The cells by which 0.8.0 and earlier merge sets, documents, lists and texts.
 *
 * They have the marks of paths (old_leaves.h), or a history of edits (old_edits.h).  They are read
 * until their values are next written (old_convert.h).  Only a history is still added to, until all
 * nodes have seen it.  All that only they need is in the files named old_*, here and in
 * storage/merge.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_OLD_CELLS_H
#define CVG_CORE_ROW_OLD_CELLS_H

#include "core/row/cell_ops.h"
#include "core/row/rowcell.h"

/* Is it such a cell? */
static inline bool
cvg_cell_is_old(const CvgCell *cell)
{
	return cell->by_path || cell->nmarks > 0 || cell->edits.len > 0;
}

/* Record a write in the state "parts", which was "seen" before it. */
extern void cvg_old_edits_write(CvgRowParts *parts, const CvgRowParts *seen, CvgDot dot,
								const CvgCellWrite *write, CvgCell *cell);

/* Merge units[at], of which at least one side has paths, or a history. */
extern CvgSide cvg_old_paths_merge(const CvgCellSide *sa, const CvgCellSide *sb, CvgRowMerge *merge,
								   int at, CvgCell *cell);
extern CvgSide cvg_old_edits_merge(const CvgCellSide *sa, const CvgCellSide *sb, CvgRowMerge *merge,
								   int at, CvgBuf *history);

/* Is a history only a brief, which says too little to describe a value by itself? */
extern bool cvg_old_edits_are_brief(CvgSlice history);

/* Describe the writes to a document, without its leaves.  The marks are palloc'ed. */
extern CvgLeafSide cvg_rowstate_document(CvgSlice state, uint32 unit);

/*
 * Has the merge of an edited unit dropped a write of "mine", or found an overlap?  See old_edits.h.
 */
extern bool cvg_rowstate_edits_clash(CvgSlice mine, CvgSlice other, CvgSlice merged, uint32 unit,
									 CvgDot *dot);

/*
 * Append a state as an update sends it, with briefs in place of histories.  forms[] has the
 * CvgBriefForm of each of the units.
 */
extern void cvg_rowstate_brief(CvgSlice state, const uint32 *units, const uint8 *forms, int nunits,
							   CvgBuf *out);

#endif							/* CVG_CORE_ROW_OLD_CELLS_H */
