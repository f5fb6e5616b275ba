/*-------------------------------------------------------------------------
 *
 * diff.h
 *	  Shortest edit script between two texts.
 *
 * The common prefix and suffix are set aside.  For the rest, the greedy
 * algorithm of Myers 1986 finds the fewest insertions and deletions, in time
 * O(length * their number).  If there are more than CVG_DIFF_MAX_DISTANCE, or
 * finding them takes more than CVG_DIFF_MAX_STEPS, the rest is replaced as a
 * whole: for texts so different, the shortest script would mean little and
 * take seconds to find.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_BASE_DIFF_H
#define CVG_CORE_BASE_DIFF_H

#include "core/base/base.h"

#define CVG_DIFF_MAX_DISTANCE	1024
#define CVG_DIFF_MAX_STEPS		10000000

/* The length of the common bytes that begin, or end, at a and b; at most len. */
extern size_t cvg_common_start(const uint8 *a, const uint8 *b, size_t len);
extern size_t cvg_common_end(const uint8 *a, const uint8 *b, size_t len);

/* Replace a[a .. a + alen - 1] by b[b .. b + blen - 1]. */
typedef struct CvgDiff
{
	int			a;
	int			alen;
	int			b;
	int			blen;
} CvgDiff;

/* Set *script (palloc'ed) to the edits, in order and never adjacent, and return their number. */
extern int	cvg_diff(const uint32 *a, int na, const uint32 *b, int nb,
					 CvgDiff **script);

#endif							/* CVG_CORE_BASE_DIFF_H */
