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
 * Nothing tells whether the writer of one row had seen the other.  It had not if their inserts have
 * collided.  But rows that an update has made duplicates may have *lived apart* for years.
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

/* The row and column of a cell. */
typedef struct CvgDuplicateRow
{
	uint64		number;			/* that the other rows do not have */
	CvgStamp	born_at;
	CvgShape	shape;
} CvgDuplicateRow;

/*
 * Rename the writers of a cell after the number of its row.  Returns false if it cannot be merged,
 * because it is damaged, or because an era has made it forget how its value came about.
 */
extern bool cvg_duplicate_rename(CvgArena *mem, CvgDuplicateRow row, CvgStoredCell *cell);

/* Edit a renamed cell so that it describes another value, as of the write "dot". */
extern void cvg_duplicate_write(CvgArena *mem, CvgShape shape, CvgDuplicateCell *d, CvgDot dot,
								CvgContent content);

/*
 * Merge two renamed cells, and return the result.  *merge gets the value and the clashes, among
 * them CVG_CLASH_REPEATED if an insert may have lost something as a repetition.
 */
extern CvgStoredCell cvg_duplicates_merge(CvgArena *mem, const CvgDuplicateCell *sides,
										  CvgFactMerge *merge);

/* May the later of two inserts have been made after an edit of the other cell? */
extern bool cvg_duplicate_follows_edit(CvgArena *mem, const CvgDuplicateCell *sides);

/* Has a content all members, elements or lines of another, and as often? */
extern bool cvg_duplicate_is_shown(CvgArena *mem, CvgShape shape, CvgSlice content, CvgSlice shown);

/* Has an era made the cell of a list or text forget what was inserted? */
extern bool cvg_duplicate_has_era(CvgArena *mem, CvgStoredCell cell);

/*
 * Join two lists or texts whose cells cannot be merged: the first, and then what the second has
 * beyond that.  An element or line that may stem from both inserts is there as often as in the one
 * that has it more often.  One that an update has added stays anyway, if its cell is not empty.
 */
extern CvgSlice cvg_duplicates_join(CvgArena *mem, CvgShape shape, const CvgDuplicateCell *sides);

#endif							/* CVG_CORE_FACTS_DUPLICATES_H */
