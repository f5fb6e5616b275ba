/*-------------------------------------------------------------------------
 *
 * row_facts.h
 *	  The fact cells (core/facts/fact_cell.h) of a row state.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_ROW_FACTS_H
#define CVG_CORE_ROW_ROW_FACTS_H

#include "core/row/cell_ops.h"
#include "core/row/rowcell.h"

/* Record a write in the state "parts", which was "seen" before it.  Without facts it is whole. */
extern void cvg_row_facts_write(CvgRowParts *parts, const CvgRowParts *seen, CvgDot dot,
								const CvgCellWrite *write);

/*
 * Append the merged cell of units[at], of which at least one side has facts, and return where its
 * value is.  Appends nothing if side A is to keep its old cell.
 */
extern CvgSide cvg_row_facts_merge(const CvgCellSide *a, const CvgCellSide *b, CvgRowMerge *merge,
								   int at, CvgBuf *out);

/* Is cvg_fact_cell_may_differ() true for any unit of two states? */
extern bool cvg_row_facts_may_differ(CvgSlice state, CvgSlice other);

/* Complete the briefing of a unit, and call cvg_fact_cell_brief(); false if it is sent whole. */
typedef bool (*CvgBriefFn) (void *arg, uint32 unit, CvgBriefing *briefing, CvgBuf *out);

/* Append a state as the update from "old" sends it, or return false if it is sent as it is. */
extern bool cvg_row_facts_brief(CvgSlice old, CvgSlice state, CvgBriefFn brief, void *arg,
								CvgBuf *out);

#endif							/* CVG_CORE_ROW_ROW_FACTS_H */
