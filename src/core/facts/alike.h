/*-------------------------------------------------------------------------
 *
 * alike.h
 *	  Which of the changed lines of a text are versions of one another.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_FACTS_ALIKE_H
#define CVG_CORE_FACTS_ALIKE_H

#include "core/base/diff.h"
#include "core/base/arena.h"

/* Lines without their ends. */
typedef struct CvgLines
{
	const CvgSlice *at;
	const bool *has_moved;
	int			n;
} CvgLines;

/*
 * For each new line in a range, return 1 plus the index of its old version, or 0; these ascend.
 * Returns NULL if the range has much the same words, and lines were split or joined.
 */
extern int *cvg_pair_alike(CvgArena *mem, const CvgLines *old, const CvgLines *new, CvgDiff range);

#endif							/* CVG_CORE_FACTS_ALIKE_H */
