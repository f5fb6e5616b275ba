/*
 * Levels of consistency and datacenters: core/members/quorum.h.  All memberships
 * of up to 7 nodes in up to 3 datacenters, and who of them has something.
 */
#include "unit.h"
#include "core/members/quorum.h"

#define MAX_NODES		7
#define DATACENTERS		3

typedef struct Group
{
	int			n;
	CvgVoter	voters[MAX_NODES];
} Group;

static int
power(int base, int exponent)
{
	return exponent == 0 ? 1 : base * power(base, exponent - 1);
}

/* The which-th way to put n nodes into datacenters. */
static Group
group_of(int n, int which)
{
	Group		g = {n};
	int			i;

	for (i = 0; i < n; i++)
	{
		g.voters[i].datacenter = which % DATACENTERS;
		which /= DATACENTERS;
	}
	return g;
}

/* Those of a set have it. */
static void
give(Group *g, uint32 set)
{
	int			i;

	for (i = 0; i < g->n; i++)
		g->voters[i].has = (set >> i & 1) != 0;
}

static int
count(const Group *g, int datacenter, bool have)
{
	int			n = 0;
	int			i;

	for (i = 0; i < g->n; i++)
		n += (datacenter < 0 || g->voters[i].datacenter == datacenter) &&
			(!have || g->voters[i].has);
	return n;
}

/* What the manual says, counted anew. */
static bool
expected(CvgLevel level, const Group *g)
{
	int			d;

	switch (level)
	{
		case CVG_LEVEL_TWO:
			return count(g, -1, true) >= 2;
		case CVG_LEVEL_THREE:
			return count(g, -1, true) >= 3;
		case CVG_LEVEL_QUORUM:
			return count(g, -1, true) >= g->n / 2 + 1;
		case CVG_LEVEL_LOCAL_QUORUM:
			d = g->voters[0].datacenter;
			return count(g, d, true) >= count(g, d, false) / 2 + 1;
		case CVG_LEVEL_EACH_QUORUM:
			for (d = 0; d < DATACENTERS; d++)
			{
				if (count(g, d, false) > 0 && count(g, d, true) < count(g, d, false) / 2 + 1)
					return false;
			}
			return true;
		case CVG_LEVEL_ALL:
			return count(g, -1, true) == g->n;
		default:
			return g->voters[0].has;
	}
}

static void
test_levels(void)
{
	bool		wrong[CVG_NUM_LEVELS] = {false};
	bool		impossible[CVG_NUM_LEVELS] = {false};

	for (int n = 1; n <= MAX_NODES; n++)
		for (int which = 0; which < power(DATACENTERS, n); which++)
		{
			Group		g = group_of(n, which);

			for (int level = 0; level < CVG_LEVEL_ADAPTIVE; level++)
			{
				for (uint32 set = 0; set < 1U << n; set++)
				{
					give(&g, set);
					wrong[level] |= cvg_level_reached(level, g.voters, n) != expected(level, &g);
				}
				/* the last set was all of them */
				impossible[level] |= cvg_level_possible(level, n) !=
					cvg_level_reached(level, g.voters, n);
			}
		}
	for (int level = 0; level < CVG_LEVEL_ADAPTIVE; level++)
		CHECK(!wrong[level] && !impossible[level], "level %d", level);
}

/* Who reads from there asks those of another set: as seen from the first of it. */
static bool
reached_from(CvgLevel level, const Group *g, uint32 set, int reader)
{
	Group		seen = *g;
	CvgVoter	self;

	give(&seen, set);
	self = seen.voters[reader];
	seen.voters[reader] = seen.voters[0];
	seen.voters[0] = self;
	return cvg_level_reached(level, seen.voters, g->n);
}

/* Do any two sets that suffice, one for a write and one for a read, have a node in common? */
static bool
always_meet(CvgLevel write, CvgLevel read, int n)
{
	for (int which = 0; which < power(DATACENTERS, n); which++)
	{
		Group		g = group_of(n, which);

		for (uint32 w = 0; w < 1U << n; w++)
		{
			uint32		others = ~w & ((1U << n) - 1);

			/* more nodes never suffice less, so all that have nothing of it are the worst case */
			if (!reached_from(write, &g, w, 0))
				continue;
			for (int reader = 0; reader < n; reader++)
			{
				if ((others >> reader & 1) != 0 && reached_from(read, &g, others, reader))
					return false;
			}
		}
	}
	return true;
}

static void
test_meet(void)
{
	for (int n = 1; n <= MAX_NODES; n++)
	{
		CHECK(always_meet(CVG_LEVEL_QUORUM, CVG_LEVEL_QUORUM, n), "%d nodes", n);
		CHECK(always_meet(CVG_LEVEL_EACH_QUORUM, CVG_LEVEL_LOCAL_QUORUM, n), "%d nodes", n);
		CHECK(always_meet(CVG_LEVEL_LOCAL_QUORUM, CVG_LEVEL_EACH_QUORUM, n), "%d nodes", n);
		CHECK(always_meet(CVG_LEVEL_ALL, CVG_LEVEL_ONE, n), "%d nodes", n);
		CHECK(always_meet(CVG_LEVEL_ONE, CVG_LEVEL_ALL, n), "%d nodes", n);
	}
	CHECK(!always_meet(CVG_LEVEL_ONE, CVG_LEVEL_QUORUM, 3), "this would see a mistake");
	CHECK(!always_meet(CVG_LEVEL_LOCAL_QUORUM, CVG_LEVEL_LOCAL_QUORUM, 4), "of two datacenters");
}

/* ---- where nodes are ---- */

static CvgTopology topology;

static CvgStatus
parse(const char *text, size_t *offset)
{
	CvgError	err = {CVG_OK, 0};
	CvgStatus	status = cvg_topology_parse(text, &topology, &err);

	*offset = err.offset;
	return status;
}

static void
test_topology(void)
{
	size_t		at;
	int			eu;

	CHECK(parse("paris=eu:r1, london=eu:r2, tokyo=asia:r1", &at) == CVG_OK &&
		  topology.nlocations == 3);
	CHECK(strcmp(topology.locations[1].rack, "r2") == 0 &&
		  strcmp(topology.locations[2].datacenter, "asia") == 0);
	eu = cvg_topology_datacenter(&topology, "paris");
	CHECK(eu != 0 && eu == cvg_topology_datacenter(&topology, "london"));
	CHECK(eu != cvg_topology_datacenter(&topology, "tokyo") &&
		  cvg_topology_datacenter(&topology, "tokyo") != 0);
	CHECK(cvg_topology_datacenter(&topology, "oslo") == 0, "not named");

	CHECK(parse(" \"paris\" = 'eu' ,\n london=EU:r2,", &at) == CVG_OK && topology.nlocations == 2);
	CHECK(cvg_topology_datacenter(&topology, "Paris") ==
			  cvg_topology_datacenter(&topology, "LONDON"),
		  "cases");
	CHECK(parse("A=x, a=y", &at) == CVG_OK &&
			  cvg_topology_datacenter(&topology, "a") != cvg_topology_datacenter(&topology, "A"),
		  "two nodes");
	CHECK(parse("", &at) == CVG_OK && topology.nlocations == 0);

	CHECK(parse("paris", &at) == CVG_E_SYNTAX && at == 5);
	CHECK(parse("paris=", &at) == CVG_E_SYNTAX && at == 6);
	CHECK(parse("paris=eu london=eu", &at) == CVG_E_SYNTAX && at == 9);
	CHECK(parse("paris=eu:r1:x", &at) == CVG_E_SYNTAX && at == 11);
	CHECK(parse("\"paris=eu", &at) == CVG_E_SYNTAX && at == 1);
	CHECK(parse("pa/ris=eu", &at) == CVG_E_BAD_ID && at == 0);
	CHECK(parse("paris=eu, paris=asia", &at) == CVG_E_DUPLICATE && at == 10);
}

/* Levels among the nodes that answer for a key; this one may be none of them. */
static void
test_reached_by(void)
{
	CvgVoter	v[3] = {{1, false}, {2, true}, {2, false}};

	CHECK(cvg_level_reached_by(CVG_LEVEL_ANY, v, 1, 0), "this node has it");
	CHECK(!cvg_level_reached_by(CVG_LEVEL_ONE, v, 1, 0) &&
			  cvg_level_reached_by(CVG_LEVEL_ONE, v, 2, 0),
		  "one of them has");
	CHECK(!cvg_level_reached_by(CVG_LEVEL_QUORUM, v, 3, 0));
	CHECK(!cvg_level_reached_by(CVG_LEVEL_LOCAL_QUORUM, v, 3, 2), "one of two is no majority");
	CHECK(!cvg_level_reached_by(CVG_LEVEL_LOCAL_QUORUM, v, 3, 9),
		  "none is in our datacenter: all count");
	v[0].has = true;
	CHECK(cvg_level_reached_by(CVG_LEVEL_LOCAL_QUORUM, v, 3, 9) &&
		  cvg_level_reached_by(CVG_LEVEL_QUORUM, v, 3, 0));
	CHECK(cvg_level_reached_by(CVG_LEVEL_LOCAL_QUORUM, v, 3, 1) &&
		  !cvg_level_reached_by(CVG_LEVEL_ALL, v, 3, 0));
}

static void
test_acknowledged(void)
{
	CHECK(cvg_has_acknowledged(5, 5, 5, 0) && !cvg_has_acknowledged(5, 4, 5, 0));
	CHECK(!cvg_has_acknowledged(5, 9, 4, 0), "its entry 5 may be of a past that we have lost");
	CHECK(!cvg_has_acknowledged(5, 9, 5, 9), "we know that we have lost one");
}

int
main(void)
{
	unit_start(1);
	test_levels();
	test_meet();
	test_topology();
	test_reached_by();
	test_acknowledged();
	return unit_done();
}
