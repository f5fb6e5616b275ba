/*
 * fanout.c: nodes choose their links (core/members/fanout.h), while others die and the network
 * splits.
 *
 * Each history has a group of some shape (network.h), and a few faults.  What must hold:
 *
 * - Soon after a fault, changes reach every node from all that a chain of listed peers leads to.
 * - A node whose peer has died has another within seconds.
 * - While nothing fails, that stays so at every moment, although links come and go.
 * - In the end nodes have few links, which go both ways, are near, join the datacenters, and hardly
 *   change.
 * - Ways are short, and following the routes leads to each origin.
 * - Changes go around a node that answers but cannot apply.  Nodes that stall now and then, or all
 *   at once, do not make links come and go.
 */
#include "network.h"

#include "port/pg_bitutils.h"

#define MAX_NODES	32

/* In heartbeats: the time to mend a fault, which allows for the pauses between attempts. */
#define MENDED		90
#define SETTLED		60

static enum
{
	ALL_LISTED, DATACENTERS, CONTINENTS, SHOPS, FEW_LISTED, SHAPES
}			shape;
static int	fanout;

/* Do the changes of node j have a chain of listed peers to node i?  Sets can[j]. */
static void
find_reachable(int i, bool *can)
{
	can[i] = true;
	for (int j = 0; j < net.n; j++)
	{
		const NetLink *link = &net.nodes[i].links[j];

		if (can[j] || !link->is_listed || link->is_blocked || !net.nodes[j].is_up)
			continue;
		can[j] = true;
		if (net.nodes[j].stalled_at == 0)
			find_reachable(j, can);
	}
}

/* Return whether all nodes are connected that could be.  If not, and "when" is given, fail. */
static bool
is_connected(const char *when)
{
	for (int i = 0; i < net.n; i++)
	{
		bool		can[MAX_NODES] = {false};
		int			hops[MAX_NODES];

		if (!net.nodes[i].is_up)
			continue;
		find_reachable(i, can);
		net_hops(i, hops);
		for (int j = 0; j < net.n; j++)
		{
			if (!can[j] || hops[j] >= 0)
				continue;
			if (when != NULL)
				fail("%s, node %d does not get the changes of node %d (shape %d, fan-out %d)", when,
					 i, j, shape, fanout);
			return false;
		}
	}
	return true;
}

static void
make_group(void)
{
	shape = below(SHAPES);
	fanout = shape == SHOPS ? 1 : shape == FEW_LISTED ? 1 + below(3) : 2 + below(2);
	net_begin(10 + below(MAX_NODES - 9), fanout);
	for (int i = 0; i < net.n; i++)
	{
		net.nodes[i].datacenter = shape == DATACENTERS ? i % 2 : 0;
		net.nodes[i].fanout = shape == SHOPS && i < 2 ? CVG_FANOUT_AUTO : fanout;
		for (int j = 0; j < net.n; j++)
		{
			NetLink    *link = &net.nodes[i].links[j];

			link->is_far = shape == CONTINENTS && (i + j) % 2 == 1;
			link->is_measured = shape == CONTINENTS;
			if (shape == SHOPS)
				link->is_listed &= i < 2 || j < 2;
			else if (shape == FEW_LISTED)
				link->is_listed &= below(4) == 0;
		}
	}
	for (int i = 0; i < net.n; i++)
	{
		NetLink    *first = &net.nodes[i].links[0];

		/* each joins through the first node */
		net.nodes[i].is_up = true;
		first->works = first->is_measured = first->choice.wanted = first->is_listed;
		net_run(below(3));
	}
}

/* Wait until a fault is mended, and see that it stays so. */
static void
await_mending(const char *fault)
{
	net_run(MENDED);
	for (int t = 0; t < SETTLED && is_connected(fault); t++)
		net_run(1);
}

static void
block(int i, int j, bool blocked)
{
	net.nodes[i].links[j].is_blocked = net.nodes[j].links[i].is_blocked = blocked;
}

static void
heal(void)
{
	for (int i = 0; i < net.n; i++)
	{
		if (!net.nodes[i].is_up)
			net_start(i);
		for (int j = 0; j < net.n; j++)
			block(i, j, false);
	}
}

/* One node dies, and all others replace it at once. */
static void
kill_one(void)
{
	int			dead = below(shape == SHOPS ? 2 : net.n);

	net_stop(dead);
	net_run(5);
	for (int i = 0; i < net.n && shape != FEW_LISTED; i++)
	{
		if (i != dead && net_links(i) < fanout)
			fail("node %d has not replaced its link with node %d", i, dead);
	}
}

static void
inject_fault(void)
{
	int			what = below(4);
	int			side[MAX_NODES];

	for (int i = 0; i < net.n; i++)
	{
		side[i] = below(2);
		if (what == 0 && below(3) == 0)
			net_stop(i);
		for (int j = 0; j < i; j++)
		{
			if ((what == 1 && side[i] != side[j]) || (what == 2 && below(3) > 0))
				block(i, j, true);
		}
	}
	if (what == 3)
		kill_one();
}

/* Following the routes from each node leads to each origin, on a shortest way. */
static void
check_routes(void)
{
	int			hops[MAX_NODES][MAX_NODES];
	int			via[MAX_NODES];

	for (int i = 0; i < net.n; i++)
		net_hops(i, hops[i]);
	for (int i = 0; i < net.n; i++)
	{
		net_routes(i, via);
		for (int j = 0; j < net.n; j++)
		{
			if (hops[i][j] > 0 && (via[j] < 0 || hops[via[j]][j] != hops[i][j] - 1))
				fail("node %d expects the changes of node %d from node %d", i, j, via[j]);
			if (shape == ALL_LISTED && hops[i][j] > pg_leftmost_one_pos32(net.n) + 5)
				fail("the changes of node %d take %d links to node %d", j, hops[i][j], i);
		}
	}
}

static void
check_links(void)
{
	int			links = 0;
	int			far = 0;

	for (int i = 0; i < net.n; i++)
	{
		links += net_links(i);
		if (shape == ALL_LISTED && net_links(i) > fanout + 4)
			fail("node %d has %d links with a fan-out of %d", i, net_links(i), fanout);
		for (int j = 0; j < net.n; j++)
		{
			const NetLink *link = &net.nodes[i].links[j];

			far += link->works && (i + j) % 2 == 1;
			if (link->works && (link->choice.remark & CVG_REMARK_KEEPS) != 0 &&
				net.nodes[j].links[i].is_listed && !net.nodes[j].links[i].works)
				fail("node %d keeps a link with node %d, which has none back", i, j);
		}
	}

	/* the links of gateways come on top of the fan-out */
	if (links - (shape == DATACENTERS ? far : 0) >
		net.n * (shape == FEW_LISTED ? 2 * fanout + 1 : fanout + 1) + (shape == SHOPS ? 4 : 0))
		fail("%d nodes have %d links with a fan-out of %d (shape %d)", net.n, links, fanout, shape);
	if (shape == DATACENTERS && (far < 4 || far > 12))
		fail("%d links join the datacenters", far);
	if (shape == CONTINENTS && 4 * far > links)
		fail("%d of %d links are far", far, links);
}

/* One node answers, but applies nothing.  The others replace it, and connect without it. */
static void
stall_one(void)
{
	int			stuck = below(shape == SHOPS ? 2 : net.n);

	net.nodes[stuck].stalled_at = net.tick;
	net_run(12);
	for (int i = 0; i < net.n && shape != FEW_LISTED; i++)
	{
		if (i != stuck && net_links(i) - net.nodes[i].links[stuck].works < fanout)
			fail("node %d has not replaced its link with the stuck node %d", i, stuck);
	}
	await_mending("beside a stuck node");
	for (int i = 2; i < net.n && shape == SHOPS; i++)
	{
		if (net.nodes[i].links[stuck].choice.remark != 0)
			fail("shop %d keeps its stuck hub", i);
	}
	net.nodes[stuck].stalled_at = 0;
}

/* For a while, the first "busy" nodes stall for so many heartbeats, and then work for as long. */
static void
run_busy(int busy, int stall, int heartbeats)
{
	for (int t = 0; t < heartbeats; t++)
	{
		for (int i = 0; i < busy; i++)
		{
			NetNode    *node = &net.nodes[i];

			if ((net.tick / TICKS / stall + i) % 2 == 0)
				node->stalled_at = 0;
			else if (node->stalled_at == 0)
				node->stalled_at = net.tick;
		}
		net_run(1);
	}
}

/* In a busy group, links come to rest: about one for each visit is opened, and they stay few. */
static void
keep_busy(void)
{
	int			busy = shape == SHOPS || below(2) == 0 ? 2 : net.n;
	int			stall = 2 + below(14);
	int			opened;
	int			links = 0;

	run_busy(busy, stall, 2 * SETTLED);
	opened = net.opened;
	run_busy(busy, stall, 2 * SETTLED);
	for (int i = 0; i < net.n; i++)
		links += net_links(i);
	if (net.opened - opened > 2 * net.n || links > net.n * (2 * fanout + 2))
		fail("%d busy nodes have opened %d links, and have %d (shape %d, fan-out %d)", net.n,
			 net.opened - opened, links, shape, fanout);
}

void
run_history(void)
{
	int			opened;
	bool		is_still = false;

	make_group();
	await_mending("after the start");
	for (int faults = below(3); faults > 0 && !has_failed(); faults--)
	{
		inject_fault();
		await_mending("after a fault");
		heal();
		await_mending("after the end of a fault");
	}

	/* some visit is going on most of the time; judge the group between two */
	opened = net.opened;
	for (int t = 0; t < 20 && !is_still; t++)
	{
		int			before = net.opened;

		net_run(3 * CVG_LINGER_HEARTBEATS);
		is_still = net.opened == before;
	}
	if (net.opened - opened > 4 * net.n)
		fail("%d nodes have opened %d links without a fault (shape %d, fan-out %d)", net.n,
			 net.opened - opened, shape, fanout);
	if (is_still)
	{
		check_links();
		check_routes();
	}
	if (below(2) == 0)
		stall_one();
	else
		keep_busy();
}
