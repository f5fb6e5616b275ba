/*-------------------------------------------------------------------------
 *
 * write_times.h
 *	  When the values of a row were written, for converge.unite_latest().
 *
 * The row's state tells that, except after an earlier repair.  Say that rows A, B and C got their
 * values at 1, 2 and 3 o'clock, and that B's value is copied into A at 5.  It must still lose to
 * C's.  So we note in converge.united_times that the write of 5 o'clock stands for one of 2
 * o'clock.  The note has no effect once the column is written again.  Only the repairing node has
 * it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_WRITE_TIMES_H
#define CVG_MEND_WRITE_TIMES_H

#include "node/compat.h"

#include "api/mend/row_sql.h"
#include "storage/table/relinfo.h"

/* Return the state of the visible row that equals "row" in an index; empty if it has none. */
extern CvgSlice cvg_visible_state(const CvgRowTexts *row, const CvgUniqueIndex *index);

/* Return a hash of a row's birth and key.  Rows from before converge.replicate() share a birth. */
extern int64 cvg_row_hash(const CvgRowTexts *row, CvgSlice state);

/* Return a time for each of rel->units, and after these that of the row's last write. */
extern CvgStamp *cvg_write_times(const CvgRel *rel, const CvgRowTexts *row, CvgSlice state);

/* Have cvg_write_times() return these times for a state. */
extern void cvg_write_times_keep(const CvgRel *rel, const CvgRowTexts *row, CvgSlice state,
								 const CvgStamp *times);

#endif							/* CVG_MEND_WRITE_TIMES_H */
