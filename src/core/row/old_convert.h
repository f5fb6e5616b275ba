/*-------------------------------------------------------------------------
 *
 * old_convert.h
 *	  Turning the cells of 0.8.0 and earlier into fact cells.
 *
 * Once all members can read facts, a write converts its cell.  A node that has not heard of that
 * goes on writing the old one, perhaps for weeks, and a merge then converts its side.  The same old
 * write becomes the same facts wherever that happens, so none is lost or doubled.
 *
 * Paths.  Each member gets the dot of its mark, and the clock is the row's.
 *
 * Edits.  A write converts a history only when all nodes have seen all of it, so that concurrent
 * conversions agree.  Its value becomes the root, as if the latest edit had written it whole.  In a
 * merge, each later edit becomes passages on that root.  A short history is kept for a while, since
 * a node may be restored from before its end.
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_OLD_CONVERT_H
#define CVG_CORE_ROW_OLD_CONVERT_H

#include "core/row/old_cells.h"

/* Return the latest write to a unit, with or without such a cell. */
extern CvgDot cvg_old_cell_written(const CvgCellSide *old);

/* May a write convert this history, which may be empty? */
extern bool cvg_old_edits_can_convert(CvgSlice history, CvgSeenFn seen);

/* Return the fact cell on which a write builds.  May set write->plan. */
extern CvgStoredCell cvg_old_cell_before_write(CvgArena *mem, const CvgCellSide *old,
											   CvgFactWrite *write, CvgRecodeFn recode);

/*
 * Like cvg_fact_cell_merge(), if one side has an old cell of this shape.  Appends nothing if that
 * is ours, and a value is missing.
 */
extern void cvg_old_cell_merge(CvgFactMerge *merge, int side, const CvgCellSide *old,
							   CvgShape shape, CvgRecodeFn recode, CvgBuf *out);

#endif							/* CVG_CORE_ROW_OLD_CONVERT_H */
