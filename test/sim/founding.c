/*
 * founding.c: servers with converge.auto_join start, crash and lose their disks, in any order.
 *
 * Each step of a node asks one other node or commits one thing, as group/setup/auto_join.c does, so
 * answers are old when they are used.  Meanwhile tables come and go on candidates.  The nodes of a
 * *core* list one another, directly or through others; the rest list one of the earlier nodes.
 *
 * What must hold: no group is founded while a node that the core lists has one, none by a node
 * outside of the core, and none while two have tables.  When the faults end, all nodes become
 * members of one group, which has the tables.  If the core is then lost, it founds no second group
 * while a member calls one of its nodes, or if these may only join.
 */
#include "seeds.h"

#include "core/members/founding.h"

#define NODES		5
#define STEPS		400

/* How far a node is in one attempt. */
typedef enum Phase
{
	IDLE,
	ASKING,
	ASKING_AGAIN,				/* it answers that it is founding */
	CREATING,
	INTRODUCING,				/* it answers that it is joining, and asks the member */
	COPYING
} Phase;

typedef struct Node
{
	char		name[4];
	int			nlisted;
	int			listed[NODES];
	bool		witness;
	bool		inbound;		/* it and the first node list each other */
	bool		join_only;
	bool		up;

	/* on disk */
	uint64		life;
	bool		has_tables;
	int			group;			/* 0 if it has none */
	bool		active;
	bool		trusts;			/* the operator lets it join through the inbound node */

	/* in memory */
	Phase		phase;
	int			caller;			/* a member outside of the core that calls it, or 0 */
	int			source;			/* the member that it joins through */
	int			told_group;		/* what that member has said */
	int			nknown;
	int			nasked;
	int			known[NODES];	/* the node behind each candidate */
	CvgCandidate candidates[NODES];
	int			nfirst;			/* the answers of the first round */
	CvgCandidate first[NODES];
} Node;

static Node nodes[NODES];
static int	ncore;
static int	groups;

/* Return the index under which a node knows another, which it learns of if necessary. */
static int
get_to_know(Node *node, int other)
{
	for (int i = 0; i < node->nknown; i++)
	{
		if (node->known[i] == other)
			return i;
	}
	node->known[node->nknown] = other;
	node->candidates[node->nknown] = (CvgCandidate) {nodes[other].name};
	node->candidates[node->nknown].inbound = nodes[other].inbound;
	return node->nknown++;
}

/* What a node answers: group/members/candidacy.c. */
static CvgCandidacy
state_of(const Node *node)
{
	if (!node->up)
		return CVG_CANDIDACY_SILENT;
	if (node->active)
		return CVG_CANDIDACY_MEMBER;
	if (node->group != 0 || node->phase >= INTRODUCING)
		return CVG_CANDIDACY_JOINING;
	return node->phase >= ASKING_AGAIN ? CVG_CANDIDACY_FOUNDING : CVG_CANDIDACY_FREE;
}

/* Ask the next node, which at first is the node itself. */
static void
ask_next(Node *node)
{
	CvgCandidate *answer = &node->candidates[node->nasked];
	const Node *other = &nodes[node->known[node->nasked++]];

	answer->state = state_of(other);
	if (answer->state == CVG_CANDIDACY_SILENT)
		return;

	/* in some histories an installer has put a table into each database, which stays local */
	answer->all_local = ncore % 2 == 1 && !other->has_tables;
	answer->has_tables = other->has_tables || answer->all_local;
	answer->witness = other->witness;
	answer->join_only = other->join_only;
	answer->called = other->caller != 0;
	answer->trusted = other->inbound && node->trusts;
	answer->life = other->inbound ? 0 : other->life;
	for (int k = 0; k < other->nlisted && !other->active && (other == node || !other->inbound); k++)
		answer->listed[answer->nlisted++] = get_to_know(node, other->listed[k]);
	if (other == node && node->caller != 0)
		(void) get_to_know(node, node->caller);
}

static void
begin_asking(Node *node, Phase phase)
{
	node->phase = phase;
	node->nknown = node->nasked = 0;
	(void) get_to_know(node, node - nodes);
}

static void
decide(Node *node)
{
	CvgFoundingStep step = cvg_founding_step(node->candidates, node->nknown);
	int			i = below(node->nknown);

	if (step.action == CVG_FOUNDING_FOUND && node->phase == ASKING)
	{
		node->nfirst = node->nknown;
		memcpy(node->first, node->candidates, sizeof(node->first));
		begin_asking(node, ASKING_AGAIN);
	}
	else if (step.action == CVG_FOUNDING_FOUND &&
			 cvg_founding_same_lives(node->first, node->nfirst, node->candidates, node->nknown))
		node->phase = CREATING;
	else if (step.action == CVG_FOUNDING_JOIN)
	{
		while ((step.nodes & CVG_NODE_BIT(i)) == 0)
			i = (i + 1) % node->nknown;
		node->source = node->known[i];
		if (nodes[node->source].inbound && !node->trusts)
			fail("%s joins through an inbound node without consent", node->name);
		node->told_group = 0;
		node->phase = INTRODUCING;
	}
	else
	{
		/* the operator makes the call that converge.check() prints */
		node->trusts = node == nodes && step.action == CVG_FOUNDING_NO_SOURCE;
		node->phase = IDLE;
	}
}

static void
create_group(Node *node)
{
	for (const Node *other = nodes; other < nodes + NODES; other++)
	{
		if (other >= nodes + ncore && !other->inbound)
			continue;
		if (other->group != 0 || (other->phase == INTRODUCING && other->told_group != 0))
			fail("%s founds a group, although %s has one", node->name, other->name);
	}
	if (node - nodes >= ncore || node->witness)
		fail("%s must not be the founder", node->name);
	node->group = ++groups;
	node->active = true;
}

/* The steps of join_group(): ask the member, commit its group, and finish with it. */
static void
join_group(Node *node)
{
	const Node *source = &nodes[node->source];
	bool		admits = source->up && source->active &&
		(node->group == 0 || node->group == source->group);

	if (node->phase == INTRODUCING && node->told_group != 0)
	{
		node->group = node->told_group;
		node->phase = COPYING;
	}
	else if (!admits)
		node->phase = IDLE;
	else if (node->phase == INTRODUCING)
		node->told_group = source->group;
	else
	{
		node->has_tables = source->has_tables;
		node->active = true;
	}
}

static void
work(Node *node)
{
	if (!node->up || node->active)
		return;
	if (node->phase == IDLE)
		begin_asking(node, ASKING);
	else if (node->phase == CREATING)
		create_group(node);
	else if (node->phase >= INTRODUCING)
		join_group(node);
	else if (node->nasked < node->nknown)
		ask_next(node);
	else
		decide(node);
}

static void
add_to_list(Node *node, int other)
{
	int			at = below(node->nlisted + 1);

	for (int k = 0; k < node->nlisted; k++)
	{
		if (node->listed[k] == other)
			return;
	}
	node->listed[node->nlisted++] = node->listed[at];
	node->listed[at] = other;
}

/* The core is a ring with some more lists.  Names come in any order. */
static void
write_files(void)
{
	int			shift = below(NODES);

	memset(nodes, 0, sizeof(nodes));
	groups = 0;
	ncore = 2 + below(NODES - 1);
	for (int i = 0; i < NODES; i++)
	{
		snprintf(nodes[i].name, sizeof(nodes[i].name), "n%d", (i + shift) % NODES);
		add_to_list(&nodes[i], i);
		add_to_list(&nodes[i], i < ncore ? (i + 1) % ncore : below(i));
		for (int more = below(NODES); more > 0 && i < ncore; more--)
			add_to_list(&nodes[i], below(ncore));
	}

	if (ncore < NODES && below(3) == 0)
	{
		nodes[NODES - 1].inbound = true;
		nodes[NODES - 1].nlisted = 0;
		add_to_list(&nodes[NODES - 1], NODES - 1);
		add_to_list(&nodes[NODES - 1], 0);
		add_to_list(&nodes[0], NODES - 1);
	}

	/* those that list a witness list a node with data too */
	if (below(3) == 0)
	{
		nodes[1].witness = true;
		for (int i = 0; i < NODES; i++)
			add_to_list(&nodes[i], i == 0 ? 2 % ncore : 0);
	}
}

/* What is 0 to 2 changes a node's tables, 3 destroys its disk, and 4 stops it. */
static void
disturb(Node *node, int what)
{
	if (what < 3 && node->group == 0)
		node->has_tables = !node->has_tables && below(2) == 0;
	if (what == 3)
	{
		node->group = node->active = node->has_tables = false;
		node->life++;
	}
	if (what == 3 || what == 4)
	{
		node->up = false;
		node->phase = IDLE;
	}
}

/*
 * Do what the messages advise: if the group has lost all its nodes with data, or there is none yet,
 * begin again with one filled database.  Databases of an earlier group are made again, too.
 */
static int
mend(void)
{
	int			filled = -1;
	bool		alive = false;

	for (const Node *node = nodes; node < nodes + ncore; node++)
		alive |= node->active && !node->witness;
	for (Node *node = nodes; node < nodes + NODES; node++)
	{
		node->up = true;
		node->phase = IDLE;
		if (!alive || node->group != groups)
			node->group = node->active = node->has_tables = false;
	}
	if (!alive && below(2) == 0)
	{
		filled = below(ncore);
		filled = nodes[filled].witness ? 0 : filled;
		nodes[filled].has_tables = true;
	}
	return filled;
}

/* Let all nodes work, without faults, until they have done what they can. */
static void
settle(void)
{
	for (int i = 0; i < 5 * STEPS; i++)
		work(&nodes[below(NODES)]);
}

/* While a second node of the core has tables, no group may be founded. */
static void
try_second_filled(int filled)
{
	Node	   *second = &nodes[(filled + 1) % ncore];
	int			before = groups;

	if (second->witness)
		return;
	second->has_tables = true;
	settle();
	if (groups != before)
		fail("a group is founded without the tables of one of two nodes");
	second->has_tables = false;
}

/* Let one node do so many steps. */
static void
work_alone(int i, int steps)
{
	while (steps-- > 0)
		work(&nodes[i]);
}

/* A history that chance does not find: a group passes behind the back of a slow node that asks. */
static void
evade_the_first(void)
{
	memset(nodes, 0, sizeof(nodes));
	ncore = 3;
	for (int i = 0; i < ncore; i++)
		nodes[i] = (Node) {{'n', '0' + i}, 3, {0, 1, 2},.up = true};
	work_alone(0, 1 + ncore);	/* it has all answers of the first round */
	nodes[2].has_tables = true;
	work_alone(2, STEPS);
	work_alone(0, 3);			/* in the second round it has asked node 1, and not node 2 */
	work_alone(1, STEPS);
	disturb(&nodes[2], 3);
	nodes[2].up = true;
	work_alone(0, STEPS);
}

/* The core is rebuilt empty, and the group lives on in a node that no list of the core names. */
static void
lose_the_core(void)
{
	int			before = groups;
	bool		join_only = below(2) == 0;
	Node	   *called = &nodes[below(ncore)];

	for (Node *node = nodes; node < nodes + ncore; node++)
	{
		disturb(node, 3);
		node->up = true;
		node->join_only = join_only;
	}
	if (join_only)
		settle();
	called->caller = ncore;

	/* the others are quicker than the node that is called */
	for (int i = 0; i < ncore; i++)
		work_alone(i, &nodes[i] != called ? STEPS : 0);
	settle();
	if (groups != before)
		fail("a second group is founded beside %s", nodes[ncore].name);
	if (!called->witness && !called->active)
		fail("%s does not join the member that calls it", called->name);
}

void
run_history(void)
{
	int			calm = 5 + below(60);
	int			filled;

	if (below(50) == 0)
		evade_the_first();
	write_files();
	for (int i = below(STEPS); i > 0 && !has_failed(); i--)
	{
		Node	   *node = &nodes[below(NODES)];

		if (below(20 * calm) == 0)
		{
			/* a whole site fails, and at most the inbound node keeps its disk */
			for (int k = 0; k < NODES; k++)
				disturb(&nodes[k], k < ncore ? 3 : 4);
		}
		else if (below(calm) == 0)
			disturb(node, below(6));
		else if (!node->up)
			node->up = below(2) == 0;
		for (int k = below(4); k > 0; k--)
			work(node);
	}
	filled = mend();
	if (filled >= 0 && below(4) == 0)
		try_second_filled(filled);
	settle();
	for (const Node *node = nodes; node < nodes + NODES; node++)
	{
		if (!node->active || node->group != groups)
			fail("%s does not end in the group", node->name);
		if (filled >= 0 && !node->has_tables)
			fail("%s lacks the tables of %s", node->name, nodes[filled].name);
	}
	if (ncore < NODES && !nodes[ncore].inbound && !has_failed())
		lose_the_core();
}
