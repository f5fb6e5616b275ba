/*-------------------------------------------------------------------------
 *
 * eras.h
 *	  How the cell of a list or text forgets its passages.
 *
 * A much edited value consists of many passages.  An *era* replaces them by one root, in two steps:
 *
 * 1. A write makes a *plan*: a copy of its cell, which is kept in the cell.
 * 2. Once all nodes have seen that, a write *carries it out*.  What the plan shows becomes a root,
 *    whose number is the plan's stamp, and all later facts are translated to the items of that
 *    root.
 *
 * A write that is concurrent with the second step has the plan, so it can be translated in the same
 * way.  While there is a plan, a brief has its facts in both forms.  Of concurrent plans the later
 * stays, and is known everywhere before it is carried out.  The next plan waits until all nodes
 * have seen the second step, so that nothing is translated twice.
 *
 * A node that is restored from before the plan sends edits that the others cannot translate.  They
 * report them as lost, but leave them out of their clocks.  If the node then gets the plan from
 * their logs, it translates its edits itself, and sends its row; otherwise it hides them.  To make
 * that rare, a small cell has no eras, and a plan waits for the retention or for many more edits,
 * unless very many have piled up before it.
 *
 * A plan that begins with CVG_PLAN_HISTORY is the history from which the cell was converted
 * (core/row/old_convert.h).  To carry that out is to drop it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_FACTS_ERAS_H
#define CVG_CORE_FACTS_ERAS_H

#include "core/facts/open_cell.h"

#define CVG_PLAN_HISTORY	0

/* Has a cell a plan for an era? */
static inline bool
cvg_has_plan(const CvgOpenCell *cell)
{
	return cell->plan.len > 0 && cell->plan.data[0] != CVG_PLAN_HISTORY;
}

/* Is it time for the next step? */
extern bool cvg_era_is_due(const CvgOpenCell *cell, CvgSeenFn seen);

/* Return the plan of the write that had this clock, provided that the cell still has its facts. */
extern CvgSlice cvg_era_plan(const CvgOpenCell *cell, const CvgFactClock *clock);

/* Is a cell in the era that was planned by this write? */
extern bool cvg_is_in_era(const CvgOpenCell *cell, CvgDot planned);

/* Translate a cell by its plan, which stays in it. */
extern void cvg_era_translate(CvgOpenCell *cell);

#endif							/* CVG_CORE_FACTS_ERAS_H */
