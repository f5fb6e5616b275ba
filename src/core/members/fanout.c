/*-------------------------------------------------------------------------
 *
 * fanout.c
 *	  To which of its peers a node keeps links, if not to all.
 *
 * fanout.h has the rules, and describes the exported functions.  Node 0 is this node.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/fanout.h"

#include "port/pg_bitutils.h"

/* So many nodes of each datacenter keep links with other datacenters. */
#define GATEWAYS			2

/* In heartbeats: how long the map may lack a way by being old, and how long a visit may take. */
#define LOST_HEARTBEATS		2
#define VISIT_HEARTBEATS	15

/* A peer that does not answer takes seconds, so this many are visited at once. */
#define MAX_VISITS			3

/* A peer with so many links more than the fan-out is crowded. */
#define CROWD_LINKS			3

/* A way may be so much longer than short before a link is opened, so that links do not flap. */
#define SLACK_HOPS			2

/* In heartbeats: how long a doubted route stays so. */
#define DOUBT_HEARTBEATS	10

/*
 * A node is stuck after a stall of two heartbeats and this time, and stays so for so many times as
 * long.  So one that stalls again and again does not make links come and go.
 */
#define STALL_US			INT64CONST(3000000)
#define STUCK_STALLS		12

int
cvg_fanout_of(int setting, int peers)
{
	int			fanout = setting != CVG_FANOUT_AUTO ? setting :
		peers < CVG_FULL_MESH_NODES ? CVG_FANOUT_ALL : CVG_USUAL_FANOUT;

	return fanout < peers ? fanout : CVG_FANOUT_ALL;
}

/* ----------------------------------------------------------------
 *		The map
 * ----------------------------------------------------------------
 */

/* Return what node i says about node j; nothing if it is silent. */
static int
remark_of(const CvgLinkMap *map, int i, int j)
{
	if (i == 0)
		return map->nodes[j].choice.remark |
			(map->remarks[j] & (CVG_REMARK_HEARS | CVG_REMARK_PULLS));
	return map->nodes[i].is_up ? map->remarks[i * map->n + j] : 0;
}

/* Does node i get changes directly from node j? */
static bool
pulls(const CvgLinkMap *map, int i, int j)
{
	return (remark_of(map, i, j) & CVG_REMARK_PULLS) != 0;
}

/* Are stuck nodes few enough to go around them? */
static bool
avoids_stuck(const CvgLinkMap *map)
{
	int			up = 0;
	int			stuck = 0;

	for (const CvgMapNode *node = map->nodes; node < map->nodes + map->n; node++)
	{
		up += node->is_up;
		stuck += node->is_up && node->is_stuck;
	}
	return 2 * stuck <= up;
}

/* Is node j another node, which is not relied on to pass on changes? */
static bool
is_avoided(const CvgLinkMap *map, int j)
{
	return j != 0 && map->nodes[j].is_stuck && avoids_stuck(map);
}

static uint64
mix(uint64 x)
{
	x = (x ^ (x >> 30)) * UINT64CONST(0xbf58476d1ce4e5b9);
	x = (x ^ (x >> 27)) * UINT64CONST(0x94d049bb133111eb);
	return x ^ (x >> 31);
}

/* Return the rank of the link between two nodes, which is the same in both directions. */
static uint64
rank_of(const CvgLinkMap *map, int i, int j)
{
	return mix(map->nodes[i].hash + map->nodes[j].hash);
}

/* Will the link between two nodes outlast ours with node "other", which is not chosen? */
static bool
outlasts(const CvgLinkMap *map, int i, int j, int other)
{
	return ((remark_of(map, i, j) | remark_of(map, j, i)) & CVG_REMARK_CHOSEN) != 0 ||
		rank_of(map, i, j) > rank_of(map, 0, other);
}

/*
 * Fill via[] as cvg_fanout_routes() does, for ways of at most max_hops links.  Unless "other" is 0,
 * use only the links that outlast ours with that node.
 */
static void
find_ways(const CvgLinkMap *map, int other, int max_hops, int *via)
{
	int		   *queue = palloc(sizeof(int) * 2 * map->n);
	int		   *hops = queue + map->n;
	int			n = 1;

	for (int i = 1; i < map->n; i++)
		via[i] = -1;
	queue[0] = via[0] = hops[0] = 0;
	for (int next = 0; next < n && hops[queue[next]] < max_hops; next++)
	{
		int			i = queue[next];

		if (is_avoided(map, i))
			continue;
		for (int j = 1; j < map->n; j++)
		{
			if (via[j] >= 0 || !pulls(map, i, j) || (other != 0 && !outlasts(map, i, j, other)))
				continue;
			via[j] = i == 0 ? j : via[i];
			hops[j] = hops[i] + 1;
			queue[n++] = j;
		}
	}
	pfree(queue);
}

void
cvg_fanout_routes(const CvgLinkMap *map, int *via)
{
	find_ways(map, 0, map->n, via);
}

/* Return the most links of a way that is short. */
static int
short_way(const CvgLinkMap *map)
{
	return pg_leftmost_one_pos32(map->n) + 3;
}

/* ----------------------------------------------------------------
 *		Choosing
 * ----------------------------------------------------------------
 */

/* A peer that may be chosen.  The one with the lower keys is better, and the first counts most. */
typedef struct Candidate
{
	int			node;
	uint64		keys[9];
} Candidate;

static int
links_of(const CvgLinkMap *map, int j)
{
	int			links = 0;

	for (int k = 0; k < map->n; k++)
		links += pulls(map, j, k);
	return links;
}

/*
 * Return from how many links on a peer is crowded, as the one is that all have joined through.
 * None is unless most of several peers have fewer: shops must not all run from one hub to the
 * other.
 */
static int
crowd_limit(const CvgLinkMap *map, int fanout)
{
	int			limit = fanout + CROWD_LINKS;
	int			peers = 0;
	int			roomy = 0;

	for (int j = 1; j < map->n; j++)
	{
		if (map->nodes[j].link == CVG_OWN_LINK_BARRED || !map->nodes[j].is_up)
			continue;
		peers++;
		roomy += links_of(map, j) < limit;
	}
	return roomy > fanout + 1 && 2 * roomy > peers ? limit : map->n;
}

static Candidate
make_candidate(const CvgLinkMap *map, int j, int crowd)
{
	const CvgMapNode *node = &map->nodes[j];
	bool		works = node->link == CVG_OWN_LINK_WORKS;
	bool		chooses_us = (remark_of(map, j, 0) & CVG_REMARK_CHOSEN) != 0;
	bool		is_useful = (works || node->is_up) && !is_avoided(map, j);
	int			links = links_of(map, j);

	return (Candidate) {j, {
			node->link == CVG_OWN_LINK_FAILED ? 2 : !is_useful,
			node->datacenter != map->nodes[0].datacenter,
			links >= crowd && !chooses_us,
			!node->is_near,
			!works,
			!chooses_us,
			!chooses_us && (node->choice.remark & CVG_REMARK_CHOSEN) == 0,
			links,
			~rank_of(map, 0, j)
	}};
}

static int
compare_candidates(const void *a, const void *b)
{
	const uint64 *x = ((const Candidate *) a)->keys;
	const uint64 *y = ((const Candidate *) b)->keys;

	for (int i = 0; i < lengthof(((Candidate *) NULL)->keys); i++)
	{
		if (x[i] != y[i])
			return x[i] < y[i] ? -1 : 1;
	}
	return 0;
}

/* Is this node one of the gateways of its datacenter? */
static bool
is_gateway(const CvgLinkMap *map)
{
	int			before = 0;

	for (const CvgMapNode *node = map->nodes + 1; node < map->nodes + map->n; node++)
		before += node->is_up && node->datacenter == map->nodes[0].datacenter &&
			node->hash > map->nodes[0].hash && !is_avoided(map, (int) (node - map->nodes));
	return before < GATEWAYS;
}

/* Choose the best peer in each of up to "fanout" other datacenters, of n sorted candidates. */
static void
choose_abroad(CvgLinkMap *map, const Candidate *candidates, int n, int fanout)
{
	int		   *covered = palloc(sizeof(int) * (fanout + 1));
	int			ncovered = 1;

	covered[0] = map->nodes[0].datacenter;
	for (int i = 0; i < n && ncovered <= fanout && candidates[i].keys[0] == 0; i++)
	{
		CvgMapNode *node = &map->nodes[candidates[i].node];
		bool		is_new = true;

		for (int k = 0; k < ncovered; k++)
			is_new &= covered[k] != node->datacenter;
		if (!is_new)
			continue;
		covered[ncovered++] = node->datacenter;
		node->choice.remark |= CVG_REMARK_CHOSEN;
	}
	pfree(covered);
}

/*
 * Mark the chosen peers, and no others, in their remarks.  A link that works stays chosen until a
 * better one works too.
 */
static void
choose_best(CvgLinkMap *map, int fanout)
{
	Candidate  *candidates = palloc(sizeof(Candidate) * map->n);
	int			n = 0;
	int			working = 0;
	int			crowd = crowd_limit(map, fanout);

	for (int j = 1; j < map->n; j++)
	{
		if (map->nodes[j].link != CVG_OWN_LINK_BARRED)
			candidates[n++] = make_candidate(map, j, crowd);
	}
	qsort(candidates, n, sizeof(Candidate), compare_candidates);
	for (int j = 1; j < map->n; j++)
		map->nodes[j].choice.remark = 0;
	for (int i = 0; i < n; i++)
	{
		CvgMapNode *node = &map->nodes[candidates[i].node];

		if ((node->link == CVG_OWN_LINK_WORKS && working++ < fanout) || i < fanout)
			node->choice.remark = CVG_REMARK_CHOSEN;
	}

	/* a node that is to have one link cannot be a gateway */
	if (fanout > 1 && is_gateway(map))
		choose_abroad(map, candidates, n, fanout);
	pfree(candidates);
}

/* Is our link with node j a bridge, or would it be if it were not being opened again? */
static bool
is_bridge(const CvgLinkMap *map, int j, int *via)
{
	const CvgMapNode *node = &map->nodes[j];

	if (!node->choice.wanted || (remark_of(map, j, 0) & CVG_REMARK_CHOSEN) != 0 ||
		(node->link != CVG_OWN_LINK_WORKS && (node->link != CVG_OWN_LINK_IDLE || !node->is_up)))
		return false;
	find_ways(map, j, short_way(map), via);
	return via[j] < 0;
}

/* Has the map had no short way from a peer to us, for longer than it is usually behind? */
static bool
is_lost(const CvgLinkMap *map, const CvgMapNode *node)
{
	return node->choice.lost_at != 0 &&
		map->now - node->choice.lost_at >= LOST_HEARTBEATS * map->heartbeat;
}

/*
 * Does node j have a link with us that needs one back?  A node without a fan-out does not say so.
 */
static bool
is_linked_back(const CvgLinkMap *map, int j)
{
	return (remark_of(map, j, 0) & CVG_REMARK_KEEPS) != 0 ||
		(pulls(map, j, 0) && is_lost(map, &map->nodes[j]));
}

/* ----------------------------------------------------------------
 *		Visiting
 * ----------------------------------------------------------------
 */

/* End the visits that have shown enough, and return how many go on. */
static int
end_visits(CvgLinkMap *map)
{
	int			going_on = 0;

	for (CvgMapNode *node = map->nodes + 1; node < map->nodes + map->n; node++)
	{
		int64		lasted = map->now - node->choice.visited_at;

		if (node->choice.visited_at == 0)
			continue;
		if (node->link != CVG_OWN_LINK_WORKS && node->link != CVG_OWN_LINK_BARRED &&
			node->may_try && lasted < VISIT_HEARTBEATS * map->heartbeat)
			going_on++;
		else
			node->choice.visited_at = 0;
	}
	return going_on;
}

/* Return how urgent a visit to a peer is: not at all (0), due by chance, or a search for it. */
static int
urgency_of_visit(const CvgLinkMap *map, const CvgMapNode *node, bool by_chance)
{
	if (node->link == CVG_OWN_LINK_BARRED || node->choice.wanted || !node->may_try)
		return 0;
	if (!is_lost(map, node))
		return by_chance;

	/* one that reports, and yet has no way to us, is the most likely to answer */
	return node->is_up ? 3 : 2;
}

/* Begin a visit if one is due, at most one in a heartbeat. */
static void
begin_visit(CvgLinkMap *map, int64 *visited_at)
{
	int64		period = CVG_VISIT_HEARTBEATS * map->heartbeat;
	int64		since = map->now - *visited_at;
	bool		by_chance = since >=
		period / 2 + (int64) (mix(map->nodes[0].hash + *visited_at) % period);
	CvgMapNode *best = NULL;
	uint64		best_score = 0;

	for (int j = 1; j < map->n && since >= map->heartbeat; j++)
	{
		uint64		urgency = urgency_of_visit(map, &map->nodes[j], by_chance);
		uint64		score = urgency << 32 | (uint32) mix(map->nodes[j].hash + map->random);

		if (urgency > 0 && score > best_score)
		{
			best = &map->nodes[j];
			best_score = score;
		}
	}
	if (best == NULL)
		return;
	best->choice.visited_at = *visited_at = map->now;
	best->choice.wanted = true;
}

void
cvg_fanout_choose(CvgLinkMap *map, int fanout, int64 *visited_at)
{
	int		   *via = palloc(sizeof(int) * map->n);
	int			visits = end_visits(map);

	Assert(fanout > 0);
	if (*visited_at == 0)
		*visited_at = map->now;
	choose_best(map, fanout);
	for (int j = 1; j < map->n; j++)
	{
		const CvgMapNode *node = &map->nodes[j];
		CvgLinkChoice *choice = &map->nodes[j].choice;
		bool		lingers;

		if (node->link == CVG_OWN_LINK_BARRED)
		{
			*choice = (CvgLinkChoice) {0};
			continue;
		}
		if (choice->remark != 0 || is_bridge(map, j, via))
			choice->remark |= CVG_REMARK_KEEPS;
		if (choice->remark != 0 || is_linked_back(map, j) || choice->visited_at != 0)
			choice->needed_at = map->now;
		lingers = choice->wanted && node->link != CVG_OWN_LINK_FAILED &&
			map->now - choice->needed_at < CVG_LINGER_HEARTBEATS * map->heartbeat;
		choice->wanted = choice->needed_at == map->now || lingers;
	}
	find_ways(map, 0, short_way(map) + SLACK_HOPS, via);
	for (int j = 1; j < map->n; j++)
	{
		CvgLinkChoice *choice = &map->nodes[j].choice;

		choice->lost_at = via[j] >= 0 ? 0 : choice->lost_at != 0 ? choice->lost_at : map->now;
	}
	if (visits < MAX_VISITS)
		begin_visit(map, visited_at);
	pfree(via);
}

bool
cvg_fanout_is_stuck(int64 *until, int64 stalled, int64 now, int64 heartbeat)
{
	int64		patience = 2 * heartbeat + STALL_US;

	if (stalled >= patience)
		*until = now + STUCK_STALLS * patience;
	return now < *until;
}

bool
cvg_route_is_doubted(CvgDoubt *doubt, int64 here, int64 there, int64 now, int64 heartbeat)
{
	if (there <= here || here != doubt->here || doubt->behind_at == 0)
		doubt->behind_at = there > here ? now : 0;
	else if (now - doubt->behind_at >= heartbeat)
		doubt->until = now + DOUBT_HEARTBEATS * heartbeat;
	doubt->here = here;
	return now < doubt->until;
}
