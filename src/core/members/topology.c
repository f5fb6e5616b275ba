/*-------------------------------------------------------------------------
 *
 * topology.c
 *	  Whether the nodes of a group still get one another's changes when some of them leave.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/topology.h"

static bool
pulls(const CvgLinkedNode *nodes, int to, int from)
{
	if (!nodes[to].answered)
		return nodes[from].answered && nodes[from].links[to] != CVG_LINK_ABSENT;
	return nodes[to].links[from] >= (nodes[from].answered ? CVG_LINK_WORKS : CVG_LINK_LISTED);
}

/* Mark the nodes whose changes reach one node: now, or after the departures. */
static void
mark_sources(const CvgLinkedNode *nodes, int n, int to, bool after, bool *marked)
{
	marked[to] = true;
	for (int from = 0; from < n; from++)
	{
		if (!marked[from] && !nodes[from].witness && !(after && nodes[from].leaves) &&
			pulls(nodes, to, from))
			mark_sources(nodes, n, from, after, marked);
	}
}

/* A node whose changes this one would stop getting, or -1. */
static int
lost_source(const CvgLinkedNode *nodes, int n, int to)
{
	bool	   *now = palloc0(sizeof(bool) * 2 * n);
	bool	   *after = now + n;
	int			lost = -1;

	mark_sources(nodes, n, to, false, now);
	mark_sources(nodes, n, to, true, after);
	for (int from = 0; from < n && lost < 0; from++)
	{
		if (now[from] && !after[from] && !nodes[from].leaves)
			lost = from;
	}
	pfree(now);
	return lost;
}

bool
cvg_topology_find_cut(const CvgLinkedNode *nodes, int n, int *to, int *from)
{
	for (*to = 0; *to < n; (*to)++)
	{
		*from = nodes[*to].leaves ? -1 : lost_source(nodes, n, *to);
		if (*from >= 0)
			return true;
	}
	return false;
}
