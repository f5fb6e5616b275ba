/*-------------------------------------------------------------------------
 *
 * id_shares.h
 *	  Which share of the ids a joining node may take.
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
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_ID_SHARES_H
#define CVG_CORE_MEMBERS_ID_SHARES_H

#include "core/base/base.h"

/* The share of a node is the low bits of next_id(). */
#define CVG_ID_SHARE_BITS	12
#define CVG_MAX_ID_SHARES	((1 << CVG_ID_SHARE_BITS) - 1)

#define CVG_SHARE_UNKNOWN	(-1)

/* What the newcomer knows of another node; once for each number that it is said to have. */
typedef struct CvgShareHolder
{
	int			number;			/* 0: it has none; or CVG_SHARE_UNKNOWN */
	bool		answered;		/* it was reached */
	bool		confirmed;		/* it has said that this is its number */
	bool		removed;
} CvgShareHolder;

/* Is the number ours, now that all holders that answered have granted it? */
extern bool cvg_share_is_safe(const CvgShareHolder *holders, int nholders, int number);

/* The number to reserve next, from 1 to total; 0 if none is both free and safe. */
extern int	cvg_share_choose(const CvgShareHolder *holders, int nholders, int total);

#endif							/* CVG_CORE_MEMBERS_ID_SHARES_H */
