/*-------------------------------------------------------------------------
 *
 * topology.c
 *	  Checking that the nodes of a group still get one another's changes after some of them leave.
 *
 * topology.h says which links count, and describes the exported function.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/topology.h"

/* Does node "to" get changes directly from node "from"? */
static bool
pulls(const CvgLinkedNode *nodes, int to, int from)
{
	if (!nodes[to].answered)
		return nodes[from].answered && nodes[from].links[to] != CVG_LINK_ABSENT;
	return nodes[to].links[from] >= (nodes[from].answered ? CVG_LINK_WORKS : CVG_LINK_LISTED);
}

/*
 * Set marked[] for node "to" and for all nodes whose changes reach it.  With "after", leave out the
 * nodes that are leaving.
 */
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

/* Return a node that stays, but whose changes node "to" would stop getting; -1 if there is none. */
static int
lost_source(const CvgLinkedNode *nodes, int n, int to)
{
	bool	   *now = palloc0(sizeof(bool) * 2 * n);
	bool	   *after = now + n;
	int			lost = -1;

	Assert(to >= 0 && to < n && !nodes[to].leaves);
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
