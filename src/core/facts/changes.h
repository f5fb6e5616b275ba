/*-------------------------------------------------------------------------
 *
 * changes.h
 *	  What the writer of a list or text has changed, judged from the old and the new value.
 *
 * Lines are compared first, without regard to CR; the elements of a list count as lines.  A line
 * that is there once, before and after, is never edited into another: at most it has moved.  Words
 * are compared only between lines that are alike, or that were split or joined.
 *
 * Only the writer runs this, so a release may change it.  But equal changes on two nodes count once
 * only if both find the same hunks.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_FACTS_CHANGES_H
#define CVG_CORE_FACTS_CHANGES_H

#include "core/base/diff.h"
#include "core/facts/open_cell.h"

/* One place that has changed.  Positions and lengths are in items. */
typedef struct CvgHunk
{
	CvgDiff		range;
	CvgHang		hang;			/* on the item before it, after it, or on its last old one */
	bool		removes_lines;
	bool		rewrites;		/* so much of a line that it may be another one now */
	CVG_VECTOR(CvgDiff) removed;	/* those of its old items that have not moved */
	CVG_VECTOR(CvgDiff) moved;	/* those of its new lines that have */
} CvgHunk;

typedef CVG_VECTOR(CvgHunk) CvgHunkList;

/* Return the hunks between two contents, in order. */
extern CvgHunkList cvg_find_changes(const CvgOpenCell *cell, CvgSlice old, CvgSlice new,
									bool with_moves);

/* Has a text nothing but white space? */
extern bool cvg_is_blank(CvgSlice text);

static inline bool
cvg_is_space(uint8 c)
{
	return c == ' ' || (c >= '\t' && c <= '\r');
}

#endif							/* CVG_CORE_FACTS_CHANGES_H */
