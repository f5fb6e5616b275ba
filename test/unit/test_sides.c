/*
 * Which side of a split network may deploy: core/schema/sides.h.  All splits of up to five nodes,
 * with all ranks and leaders; and all short releases of a tool, with the cut at each point.
 */
#include "unit.h"
#include "core/schema/sides.h"

#define MAX_NODES	5
#define NO_LEADER	(-1)
#define NRANKS		(CVG_RANK_FULL + 1)

/* A group as one side sees it. */
typedef struct Group
{
	int			n;
	CvgSideRank ranks[MAX_NODES];
	int			leader;
	bool		serves;
} Group;

/* Return the verdict on the side with this set of nodes. */
static CvgSideVerdict
verdict(const Group *g, uint32 side)
{
	/* the first name is not that of the first node */
	static const char *const names[MAX_NODES] = {"d", "e", "a", "c", "b"};
	CvgSideLeader leader = {g->leader != NO_LEADER ? names[g->leader] : NULL, g->serves};
	CvgSideNode nodes[MAX_NODES];
	const CvgSideNode *missed;
	CvgSideVerdict result;

	for (int i = 0; i < g->n; i++)
		nodes[i] = (CvgSideNode) {names[i], side >> i & 1, g->ranks[i]};
	result = cvg_side_verdict(nodes, g->n, leader, &missed);
	if (result != CVG_SIDE_DEPLOYS && (missed == NULL || missed->is_present))
		CHECK(false, "a side that may not deploy misses a node");
	return result;
}

/* May that side deploy? */
static bool
may(const Group *g, uint32 side)
{
	return verdict(g, side) == CVG_SIDE_DEPLOYS;
}

/* Can two disjoint sides of a group both deploy? */
static bool
both_may(const Group *g)
{
	for (uint32 all = (1U << g->n) - 1, side = 1; side <= all; side++)
	{
		uint32		rest = may(g, side) ? all & ~side : 0;
		CvgSideRank highest = CVG_RANK_JOINING;
		Group		unaware = *g;

		/* the other side may not know that some of our nodes do not count */
		for (int i = 0; i < g->n; i++)
			highest = Max(highest, g->ranks[i]);
		for (int i = 0; i < g->n; i++)
			unaware.ranks[i] = side >> i & 1 ? highest : g->ranks[i];
		for (uint32 other = rest; other != 0; other = (other - 1) & rest)
		{
			if (may(g, other) || may(&unaware, other))
				return true;
		}
	}
	return false;
}

/* Is there a split into two sides of which neither may deploy? */
static bool
neither_may(const Group *g)
{
	for (uint32 all = (1U << g->n) - 1, side = 0; side <= all; side++)
	{
		if (!may(g, side) && !may(g, all & ~side))
			return true;
	}
	return false;
}

static void
test_all_splits(void)
{
	bool		both = false;
	bool		neither = false;

	for (int n = 1, ways = NRANKS; n <= MAX_NODES; n++, ways *= NRANKS)
		for (int way = 0; way < ways; way++)
			for (int leader = NO_LEADER; leader < Min(n, 2); leader++)
			{
				Group		g = {n,.leader = leader,.serves = true};

				for (int i = 0, rest = way; i < n; i++, rest /= NRANKS)
					g.ranks[i] = rest % NRANKS;
				both |= both_may(&g);
				neither |= neither_may(&g);
			}
	CHECK(!both, "no two disjoint sides may both deploy");
	CHECK(!neither, "one of two sides may, unless a leader does not serve");
}

static void
test_examples(void)
{
	const CvgSideRank full = CVG_RANK_FULL;
	const CvgSideRank away = CVG_RANK_MAY_BE_AWAY;
	Group		four = {4, {full, full, full, full}, NO_LEADER};

	CHECK(may(&four, 0x06) && verdict(&four, 0x09) == CVG_SIDE_LACKS_FIRST_NAME,
		  "without a leader, the first name decides");
	four.leader = 0;
	CHECK(verdict(&four, 0x09) == CVG_SIDE_LEADER_WAITS, "a leader has to serve");
	CHECK(verdict(&four, 0x06) == CVG_SIDE_LACKS_LEADER, "the name does not stand in for it");
	CHECK(may(&four, 0x07) && may(&four, 0x0e), "a majority needs no leader");
	four.serves = true;
	CHECK(may(&four, 0x09) && !may(&four, 0x06), "the leader decides between two halves");
	CHECK(verdict(&four, 0x01) == CVG_SIDE_IS_SMALLER, "a leader is not enough");
	CHECK(may(&(Group) {3, {full, away, CVG_RANK_ASIDE}, NO_LEADER}, 0x01), "a hub needs no shop");
	CHECK(may(&(Group) {3, {away, CVG_RANK_ASIDE, CVG_RANK_ASIDE}, NO_LEADER}, 0x01),
		  "nor does a hub that may be away itself");
	CHECK(may(&(Group) {3, {CVG_RANK_ASIDE, CVG_RANK_JOINING, CVG_RANK_JOINING}, NO_LEADER}, 0x01),
		  "a node that has not joined does not count");
}

/* The ways in which a tool runs a migration that fills nothing. */
typedef enum Habit
{
	ONLY_RECORDS,				/* it changes no table, or marks a version as dirty */
	RECORDS_WITH_IT,
	RESHAPES_THEN_RECORDS,
	WRITES_THEN_RECORDS,		/* as an application might */
	NHABITS
} Habit;

#define MIGRATIONS	3

/*
 * Run a release whose commits from number cut_at on are on the side that may not deploy.  Returns
 * how many of those have succeeded, and sets *is_refused.
 */
static int
run_release(const Habit *habits, int cut_at, bool *is_refused)
{
	CvgSideDeeds session = {.is_of_tool = true};
	int			ncommits = 0;

	for (int i = 0; i < MIGRATIONS; i++)
	{
		for (int left = habits[i] <= RECORDS_WITH_IT ? 1 : 2; left > 0; left--)
		{
			CvgSideDeeds deeds = session;
			bool		is_cut = ncommits >= cut_at;

			deeds.records = left == 1;
			deeds.reshapes = habits[i] == (left == 1 ? RECORDS_WITH_IT : RESHAPES_THEN_RECORDS);
			*is_refused = is_cut && cvg_side_need(deeds) != CVG_NEEDS_NO_SIDE;
			if (*is_refused)
			{
				if (session.follows_step)
					CHECK(false, "no step is left without its record");
				return ncommits - cut_at;
			}
			ncommits++;
			session.is_of_tool = deeds.records;
			session.follows_step = !deeds.records;
			session.has_begun |= is_cut && deeds.records;
		}
	}
	return ncommits - cut_at;
}

static void
test_releases(void)
{
	bool		stops_halfway = false;
	bool		begins = false;

	for (int way = 0; way < NHABITS * NHABITS * NHABITS; way++)
		for (int cut_at = 0; cut_at < 2 * MIGRATIONS; cut_at++)
		{
			Habit		habits[] = {way % NHABITS, way / NHABITS % NHABITS,
									way / NHABITS / NHABITS};
			bool		is_refused;
			int			ncommits = run_release(habits, cut_at, &is_refused);

			stops_halfway |= is_refused && ncommits > 0;
			begins |= cut_at == 0 && habits[0] != WRITES_THEN_RECORDS && !is_refused;
		}
	CHECK(!stops_halfway, "a tool is refused before its first commit on that side, or not at all");
	CHECK(!begins, "a release that can be told from an application's work does not begin");
	CHECK(cvg_side_need((CvgSideDeeds) {.fills = true,.has_begun = true}) == CVG_NEEDS_SIDE_TO_FILL,
		  "rows are never written twice");
	CHECK(cvg_side_need((CvgSideDeeds) {.reshapes = true}) == CVG_NEEDS_NO_SIDE &&
		  cvg_side_need((CvgSideDeeds) {.is_of_tool = true}) == CVG_NEEDS_NO_SIDE,
		  "an application's DDL, and a tool with nothing to do, need no side");
}

int
main(void)
{
	unit_start(1);
	test_all_splits();
	test_examples();
	test_releases();
	return unit_done();
}
