/*-------------------------------------------------------------------------
 *
 * id_shares.h
 *	  Which share of the ids a node may take.
 *
 * Node k of n generates the ids k, k + n, k + 2n, ...  No two nodes may have the same k, also when
 * they join at the same time through different members, and while other members are down.
 *
 * A newcomer reserves its number at every member that it can reach, in the order of their names.  A
 * member refuses a number that it knows another node to have.  That is enough if any two newcomers
 * that want the same number ask a common member, so one of these must be among those who grant it:
 *
 * - the node that has number k / 2, the dealer of k.  Every node deals two numbers, so a group
 *   usually has a free number whose dealer is up;
 * - all members, which includes the dealer if there is one.  Only a node that has its own number
 *   knows who they are: another newcomer answers too, but may know nobody yet.
 *
 * The numbers of removed nodes are used last, and need all members.
 *
 * A group can be limited to a range of the numbers, so that its ids differ from those of other
 * groups.  Dealers are then counted from the start of the range: the node at position p deals the
 * positions 2p and 2p + 1.
 *
 * When an existing group gets a range, the members that are outside of it move in.  They take the
 * free numbers in the order of their names, so they can move at the same time or in any order.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_ID_SHARES_H
#define CVG_CORE_MEMBERS_ID_SHARES_H

#include "core/base/base.h"

/* The share of a node is the low bits of next_id(). */
#define CVG_ID_SHARE_BITS	12
#define CVG_MAX_ID_SHARES	((1 << CVG_ID_SHARE_BITS) - 1)

#define CVG_SHARE_UNKNOWN	(-1)

/* The id shares that a group may use, from "first" to "last".  Both are 0 if it may use all. */
typedef struct CvgShareRange
{
	int			first;
	int			last;
} CvgShareRange;

/*
 * Parse a range such as "9-16", "9 .. 16", "9 to 16" or "9".  A blank text means no range.  Returns
 * false if the text is invalid.
 */
extern bool cvg_share_range_parse(const char *text, CvgShareRange *range);

/* Does the range allow this id share? */
static inline bool
cvg_share_range_has(CvgShareRange range, int number)
{
	return range.first == 0 || (number >= range.first && number <= range.last);
}

static inline bool
cvg_share_range_equals(CvgShareRange a, CvgShareRange b)
{
	return a.first == b.first && a.last == b.last;
}

/* The shares, out of "total", that a group with this range can use.  "first" is never 0. */
static inline CvgShareRange
cvg_share_range_usable(CvgShareRange range, int total)
{
	return range.first == 0 ? (CvgShareRange) {1, total} :
		(CvgShareRange) {range.first, Min(range.last, total)};
}

/* What the newcomer knows of another node; once for each number that it is said to have. */
typedef struct CvgShareHolder
{
	int			number;			/* 0: it has none; or CVG_SHARE_UNKNOWN */
	bool		answered;		/* it was reached */
	bool		confirmed;		/* it has said that this is its number */
	bool		removed;
	bool		precedes;		/* its name sorts before ours */
} CvgShareHolder;

/* Is the number ours, now that all holders that answered have granted it? */
extern bool cvg_share_is_safe(const CvgShareHolder *holders, int nholders, CvgShareRange usable,
							  int number);

/* The number to reserve next; 0 if none of the usable ones is both free and safe. */
extern int	cvg_share_choose(const CvgShareHolder *holders, int nholders, CvgShareRange usable);

/*
 * The number that a member outside of the range moves to; 0 if none is left for it.  All other
 * members must have answered.
 */
extern int	cvg_share_move_target(const CvgShareHolder *holders, int nholders,
								  CvgShareRange usable);

#endif							/* CVG_CORE_MEMBERS_ID_SHARES_H */
