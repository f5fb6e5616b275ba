/*-------------------------------------------------------------------------
 *
 * diff.h
 *	  An edit script between two sequences.
 *
 * The common prefix and suffix are set aside.  For the rest, the greedy algorithm of Myers 1986
 * finds the fewest insertions and deletions, in time O(length * their number).  If there are more
 * than CVG_DIFF_MAX_DISTANCE, or finding them takes more than CVG_DIFF_MAX_STEPS, the sequences are
 * cut at *anchors*: runs of items that both have, in the same order.  What lies between anchors is
 * compared again, with shorter runs as anchors.  So the script may be longer than necessary, but
 * long unchanged passages stay out of it, and the time is O(length * log length).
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

/* Strings that lie one after the other.  Item i is data[starts[i] .. starts[i + 1] - 1]. */
typedef struct CvgItems
{
	const uint8 *data;
	uint32	   *starts;			/* n + 1 of them */
	int			n;
} CvgItems;

/* Like cvg_diff(), for items that are equal if their bytes are. */
extern int	cvg_diff_items(const CvgItems *a, const CvgItems *b, CvgDiff **script);

/* Keep a longest ascending sequence of the n partners that are not 0, and set the others to 0. */
extern void cvg_keep_ascending(int *partners, int n);

/* An edit script that is being built. */
typedef struct CvgScript
{
	CvgDiff    *edits;
	int			n;
	int			max;
} CvgScript;

/* Append an edit unless it is empty.  If at most "gap" items separate it from the last, join them. */
extern void cvg_script_add(CvgScript *script, CvgDiff edit, int gap);

#endif							/* CVG_CORE_BASE_DIFF_H */
