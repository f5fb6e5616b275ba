/*-------------------------------------------------------------------------
 *
 * sides.c
 *	  Deciding which side of a split network may deploy; see sides.h.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/sides.h"

/* Decide between two halves of a group that has a leader. */
static CvgSideVerdict
break_tie(const CvgSideNode *nodes, int nnodes, CvgSideLeader leader)
{
	for (const CvgSideNode *node = nodes; node < nodes + nnodes; node++)
	{
		if (node->is_present && strcmp(node->name, leader.name) == 0)
			return leader.serves ? CVG_SIDE_DEPLOYS : CVG_SIDE_LEADER_WAITS;
	}
	return CVG_SIDE_LACKS_LEADER;
}

CvgSideVerdict
cvg_side_verdict(const CvgSideNode *nodes, int nnodes, CvgSideLeader leader,
				 const CvgSideNode **missed)
{
	const CvgSideNode *first = NULL;
	CvgSideRank highest = CVG_RANK_JOINING;
	int			margin = 0;		/* present nodes less absent ones */

	*missed = NULL;
	for (const CvgSideNode *node = nodes; node < nodes + nnodes; node++)
		highest = Max(highest, node->rank);
	for (const CvgSideNode *node = nodes; node < nodes + nnodes; node++)
	{
		if (node->rank < highest)
			continue;
		margin += node->is_present ? 1 : -1;
		if (first == NULL || strcmp(node->name, first->name) < 0)
			first = node;
		if (!node->is_present && (*missed == NULL || strcmp(node->name, (*missed)->name) < 0))
			*missed = node;
	}
	if (margin != 0)
		return margin > 0 ? CVG_SIDE_DEPLOYS : CVG_SIDE_IS_SMALLER;
	if (leader.name != NULL)
		return break_tie(nodes, nnodes, leader);
	return *missed != first ? CVG_SIDE_DEPLOYS : CVG_SIDE_LACKS_FIRST_NAME;
}

CvgSideNeed
cvg_side_need(CvgSideDeeds deeds)
{
	if (deeds.fills)
		return CVG_NEEDS_SIDE_TO_FILL;
	if (deeds.follows_step || deeds.has_begun)
		return CVG_NEEDS_NO_SIDE;
	if (deeds.records)
		return CVG_NEEDS_SIDE_TO_RECORD;
	return deeds.reshapes && deeds.is_of_tool ? CVG_NEEDS_SIDE_TO_BEGIN : CVG_NEEDS_NO_SIDE;
}
