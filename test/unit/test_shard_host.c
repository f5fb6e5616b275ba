/*
 * Which node of a shard takes the statements of routers: core/members/shard_host.h.
 *
 * A seeded simulation.  Rows travel in order, with any delay; clocks differ; ranks change; nodes
 * stop and start again.  Each host adds to a counter, which travels with its row.
 */
#include "unit.h"
#include "core/members/shard_host.h"

#define NODES		3
#define STEPS		1500
#define SETTLING	60

/* A version of a node's row, with the last value of the counter that the node has written. */
typedef struct Version
{
	CvgHostRow	row;
	int			counter;
} Version;

typedef struct Node
{
	CvgHostSelf self;
	int64		skew;
	int64		drawn_at;
	bool		is_down;
	bool		serves;
	Version		log[STEPS + SETTLING + 1];
	int			written;		/* index of the last version */
	int			arrived[NODES]; /* for each node, the index of its last version that is here */
} Node;

static Node nodes[NODES];
static int	counter;
static int64 now;

static void
set_rank(int i, int kind)
{
	nodes[i].self.is_ready = kind >= 2;
	nodes[i].self.rank = kind == 0 ? 0 :
		CVG_HOST_IN_SERVICE + CVG_HOST_LISTED + (kind >= 2 ? CVG_HOST_READY : 0) - i;
}

/* Let all that the nodes have written arrive everywhere. */
static void
deliver_all(void)
{
	for (int i = 0; i < NODES * NODES; i++)
		nodes[i / NODES].arrived[i % NODES] = nodes[i % NODES].written;
}

static void
take_step(int i)
{
	Node	   *node = &nodes[i];
	CvgHostRow	rows[NODES];
	CvgHostStep step;
	int			known = 0;

	if (node->is_down)
		return;
	node->arrived[i] = node->written;
	for (int j = 0; j < NODES; j++)
	{
		rows[j] = nodes[j].log[node->arrived[j]].row;
		rows[j].presence = nodes[j].is_down ? CVG_HOST_ABSENT : CVG_HOST_PRESENT;
		known = Max(known, nodes[j].log[node->arrived[j]].counter);
	}
	node->self.now = now + node->skew;
	node->self.ticket_age = now - node->drawn_at;
	step = cvg_host_step(rows, NODES, &node->self);
	if (step.row.ticket != rows[i].ticket)
		node->drawn_at = now;
	CHECK(!node->serves || step.resigns || step.row.ticket == rows[i].ticket,
		  "a host ends its writers before it draws again");
	node->self.has_restarted = false;
	node->serves = step.verdict == CVG_HOST_HERE;
	node->log[node->written + 1] = (Version) {step.row, node->log[node->written].counter};
	node->written++;
	if (!node->serves)
		return;
	CHECK(node->self.rank != 0, "a node that is out of service is not the host");
	CHECK(known == counter, "a host has all writes of earlier hosts");
	node->log[node->written].counter = ++counter;
	for (int j = 0; j < NODES; j++)
		CHECK(j == i || !nodes[j].serves, "there is one host at a time");
}

/*
 * Stop a node, whose commits have all been sent, or start it again.  It is down for longer than the
 * clocks differ.  What the others have written meanwhile has not arrived when it starts.
 */
static void
stop_or_start(int i)
{
	int			up = 0;

	for (int j = 0; j < NODES; j++)
		up += !nodes[j].is_down;
	if (!nodes[i].is_down && up < NODES)
		return;
	if (!nodes[i].is_down)
		deliver_all();
	now += 1000000;
	nodes[i].is_down = !nodes[i].is_down;
	nodes[i].serves = false;
	nodes[i].self.has_restarted = true;
}

static void
run_history(void)
{
	int			best = 0;

	memset(nodes, 0, sizeof(nodes));
	counter = 0;
	now = 10000000;
	for (int i = 0; i < NODES; i++)
	{
		nodes[i].self.index = i;
		nodes[i].skew = unit_below(500000);
		set_rank(i, 2);
	}
	for (int s = 0; s < STEPS; s++)
	{
		int			i = unit_below(NODES);
		int			j = unit_below(NODES);
		int			event = unit_below(100);

		now += unit_below(20000);
		if (event < 50)
			take_step(i);
		else if (event < 90 && !nodes[i].is_down)
			nodes[i].arrived[j] += unit_below(nodes[j].written - nodes[i].arrived[j] + 1);
		else if (event >= 98)
			stop_or_start(i);
		else if (event >= 95)
			set_rank(i, unit_below(4));
		else
			nodes[i].self.lingers = unit_below(2) == 0;
	}
	for (int s = 0; s < SETTLING; s++)
	{
		deliver_all();
		nodes[s % NODES].self.lingers = false;
		take_step(s % NODES);
	}
	for (int i = 0; i < NODES; i++)
	{
		if (nodes[best].is_down ||
			(!nodes[i].is_down && nodes[i].self.rank > nodes[best].self.rank))
			best = i;
	}
	CHECK(nodes[best].serves == (nodes[best].self.rank != 0), "the fittest node ends as the host");
}

/* A host that was cut off, and replaced, gives way when it hears of that. */
static void
test_passed_over(void)
{
	CvgHostRow	rows[2] = {{10, 10, 3000}, {20, 20, 3000}};
	CvgHostStep step = cvg_host_step(rows, 2, &(CvgHostSelf) {0, 3000, true, .now = 30});

	CHECK(step.resigns && step.was_passed_over && step.verdict == CVG_HOST_ELSEWHERE, "old host");
	step = cvg_host_step(rows, 2, &(CvgHostSelf) {1, 3000, true, .now = 30});
	CHECK(!step.resigns && step.verdict == CVG_HOST_HERE, "new host");
}

/* A router that tries the nodes in turn is not sent away by both while the first takes over. */
static void
test_taking_over(int64 ahead)
{
	CvgHostRow	rows[2] = {{ahead + 30, ahead + 10, 2999}, {ahead + 20, ahead + 20, 3998}};
	CvgHostSelf self = {0, 2999, .now = 40, .ticket_age = 10};

	CHECK(cvg_host_step(rows, 2, &self).verdict == CVG_HOST_ELSEWHERE, "while it is not ready");
	self = (CvgHostSelf) {0, 3999, true, .now = 50, .ticket_age = 20};
	CHECK(cvg_host_step(rows, 2, &self).verdict == CVG_HOST_UNDECIDED, "when it has become ready");
	self.ticket_age += 10000000;
	CHECK(cvg_host_step(rows, 2, &self).verdict == CVG_HOST_ELSEWHERE, "if the host lingers");
	self.has_restarted = true;
	CHECK(cvg_host_step(rows, 2, &self).verdict == CVG_HOST_UNDECIDED, "with a new ticket");
	self = (CvgHostSelf) {0, 2999, .now = 60, .ticket_age = 10000000};
	CHECK(cvg_host_step(rows, 2, &self).row.ticket > rows[0].ticket, "an unready node draws again");
}

int
main(void)
{
	for (int i = 0; i < unit_env_cases(10000) / 10; i++)
	{
		unit_start(unit_env_seed() + i);
		run_history();
	}
	test_passed_over();
	test_taking_over(0);
	test_taking_over(INT64CONST(86400000000));	/* a clock was a day ahead for a moment */
	return unit_done();
}
