/*-------------------------------------------------------------------------
 *
 * founding.c
 *	  Deciding whether a database with converge.auto_join joins a group, founds one, or waits.
 *
 * founding.h has the rules.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/founding.h"

/* Return the nodes that are in this state. */
static CvgNodeSet
in_state(const CvgCandidate *nodes, int n, CvgCandidacy state)
{
	CvgNodeSet	set = 0;

	for (int i = 0; i < n; i++)
		set |= nodes[i].state == state ? CVG_NODE_BIT(i) : 0;
	return set;
}

/* Can a node be the founder? */
static bool
can_found(const CvgCandidate *node)
{
	return !node->witness && !node->inbound && !node->join_only;
}

/* Return the nodes in our own list that could be voters, and are not members yet. */
static CvgNodeSet
missing_voters(const CvgCandidate *nodes)
{
	CvgNodeSet	set = 0;

	for (int k = 0; k < nodes[0].nlisted; k++)
	{
		int			i = nodes[0].listed[k];

		if (!nodes[i].witness && !nodes[i].inbound && nodes[i].state != CVG_CANDIDACY_MEMBER)
			set |= CVG_NODE_BIT(i);
	}
	return set;
}

/* Return the nodes from which no chain of lists leads to us.  Inbound nodes tell no lists. */
static CvgNodeSet
unaware_of_us(const CvgCandidate *nodes, int n)
{
	CvgNodeSet	aware = CVG_NODE_BIT(0);
	CvgNodeSet	unaware = 0;

	for (CvgNodeSet before = 0; before != aware;)
	{
		before = aware;
		for (int i = 0; i < n; i++)
		{
			for (int k = 0; k < nodes[i].nlisted; k++)
				aware |= (aware & CVG_NODE_BIT(nodes[i].listed[k])) != 0 ? CVG_NODE_BIT(i) : 0;
		}
	}
	for (int i = 0; i < n; i++)
		unaware |= nodes[i].inbound ? 0 : CVG_NODE_BIT(i) & ~aware;
	return unaware;
}

/* Return the founder of a group without tables, or -1 if no node can be that. */
static int
first_node(const CvgCandidate *nodes, int n)
{
	const CvgCandidate *smallest = NULL;

	for (const CvgCandidate *node = nodes; node < nodes + n; node++)
	{
		if (can_found(node) && (smallest == NULL || strcmp(node->name, smallest->name) < 0))
			smallest = node;
	}
	for (int k = 0; smallest != NULL && k < smallest->nlisted; k++)
	{
		if (can_found(&nodes[smallest->listed[k]]))
			return smallest->listed[k];
	}
	return -1;
}

/* Choose the founder among nodes that are all candidates, with or without their local tables. */
static CvgFoundingStep
choose_founder(const CvgCandidate *nodes, int n, bool local_counts)
{
	CvgNodeSet	filled = 0;
	int			founder = first_node(nodes, n);

	for (int i = 0; i < n; i++)
	{
		if (nodes[i].has_tables && !nodes[i].witness && (local_counts || !nodes[i].all_local))
		{
			filled |= CVG_NODE_BIT(i);
			founder = i;
		}
	}
	if ((filled & (filled - 1)) != 0)
		return (CvgFoundingStep) {CVG_FOUNDING_MANY_FILLED, filled};
	if (founder < 0 || !can_found(&nodes[founder]))
		return (CvgFoundingStep) {CVG_FOUNDING_NO_FOUNDER, filled};
	return (CvgFoundingStep) {founder == 0 ? CVG_FOUNDING_FOUND : CVG_FOUNDING_AWAIT_FOUNDER,
							  CVG_NODE_BIT(founder)};
}

CvgFoundingStep
cvg_founding_step(const CvgCandidate *nodes, int n)
{
	CvgNodeSet	sources = 0;
	CvgNodeSet	called = 0;
	CvgNodeSet	silent = in_state(nodes, n, CVG_CANDIDACY_SILENT) |
		in_state(nodes, n, CVG_CANDIDACY_APART);
	CvgNodeSet	taken = in_state(nodes, n, CVG_CANDIDACY_MEMBER) |
		in_state(nodes, n, CVG_CANDIDACY_JOINING);
	CvgNodeSet	rivals = in_state(nodes, n, CVG_CANDIDACY_FOUNDING) & ~CVG_NODE_BIT(0);
	CvgNodeSet	unaware = unaware_of_us(nodes, n);
	CvgFoundingStep step;

	Assert(n >= 1 && n <= CVG_MAX_CANDIDATES);
	for (int i = 1; i < n; i++)
		sources |= cvg_candidate_admits(&nodes[i]) ? CVG_NODE_BIT(i) : 0;
	for (int i = 0; i < n; i++)
		called |= nodes[i].called ? CVG_NODE_BIT(i) : 0;
	if (sources != 0 && nodes[0].witness && missing_voters(nodes) != 0)
		return (CvgFoundingStep) {CVG_FOUNDING_AWAIT_JOINS, missing_voters(nodes)};
	if (sources != 0)
		return (CvgFoundingStep) {CVG_FOUNDING_JOIN, sources};
	if (silent != 0)
		return (CvgFoundingStep) {CVG_FOUNDING_AWAIT_ANSWERS, silent};
	if (rivals != 0)
		return (CvgFoundingStep) {CVG_FOUNDING_AWAIT_FOUNDER, rivals};
	if (taken != 0)
		return (CvgFoundingStep) {CVG_FOUNDING_NO_SOURCE, taken};
	if (called != 0)
		return (CvgFoundingStep) {CVG_FOUNDING_CALLED, called};
	if (unaware != 0 && !nodes[0].inbound)
		return (CvgFoundingStep) {CVG_FOUNDING_NOT_LISTED, unaware};
	step = choose_founder(nodes, n, true);
	return step.action == CVG_FOUNDING_MANY_FILLED ? choose_founder(nodes, n, false) : step;
}

bool
cvg_founding_same_lives(const CvgCandidate *first, int nfirst, const CvgCandidate *second,
						int nsecond)
{
	bool		same = nfirst == nsecond;

	for (int i = 0; i < nfirst && same; i++)
		same = strcmp(first[i].name, second[i].name) == 0 && first[i].life == second[i].life;
	return same;
}
