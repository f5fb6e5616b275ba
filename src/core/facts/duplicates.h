/*-------------------------------------------------------------------------
 *
 * duplicates.h
 *	  Merging the fact cells of different rows, for converge.unite_latest().
 *
 * The cells of two duplicates are those that two inserts of one key would have left, with all later
 * edits.  But one node may have written both rows, and its write to one has not seen that to the
 * other.  So each row's writers get names of their own before the cells are merged.  Such a cell
 * never goes into a row state.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_FACTS_DUPLICATES_H
#define CVG_CORE_FACTS_DUPLICATES_H

#include "core/facts/fact_cell.h"

/* A cell with renamed writers, and the value that it describes. */
typedef struct CvgDuplicateCell
{
	CvgStoredCell cell;
	CvgContent	content;
} CvgDuplicateCell;

/*
 * Rename the writers of a cell after the number of its row.  Returns false if it cannot be merged,
 * because it is damaged, or because an era has made it forget how its value came about.
 */
extern bool cvg_duplicate_rename(CvgArena *mem, uint64 row, CvgStoredCell *cell);

/* Edit a renamed cell so that it describes another value, as of the write "dot". */
extern void cvg_duplicate_write(CvgArena *mem, CvgShape shape, CvgDuplicateCell *d, CvgDot dot,
								CvgContent content);

/* Merge two renamed cells, and return the result.  *merge gets the value and the clashes. */
extern CvgStoredCell cvg_duplicates_merge(CvgArena *mem, const CvgDuplicateCell *sides,
										  CvgFactMerge *merge);

#endif							/* CVG_CORE_FACTS_DUPLICATES_H */
