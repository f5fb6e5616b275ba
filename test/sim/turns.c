/*
 * turns.c: nodes that can talk migrate at random moments, while all of them write.
 *
 * A node has a log of entries, and knows of the others only from their reports, which are late and
 * may be lost.  Its steps are those of core/schema/turns.h.  What must hold is what holds on one
 * server:
 *
 * - No two migrations run at once, and each has all earlier ones.
 * - While a migration has its hold, it has all that was ever written to the table.
 * - Nobody writes to the table without having all migrations that have held it.
 * - All of it ends.
 */
#include "seeds.h"

#include "core/schema/turns.h"

#define NODES		3
#define STEPS		3000
#define TABLE		7

typedef enum Phase
{
	IDLE, QUEUED, RUNNING, ASKING, HOLDING
} Phase;

typedef struct Report
{
	CvgTurn		turn;
	int64		last_seq;
} Report;

typedef struct Hold
{
	CvgStamp	asked;			/* 0: there is none */
	int64		needed;
} Hold;

typedef struct Node
{
	CvgTurn		own;
	Phase		phase;
	bool		writing;
	int64		applied[NODES]; /* its own is its last entry */
	int64		last_write;
	int64		last_migration;
	int64		last_held;		/* the last migration that has held the table */
	int64		needed[NODES];
	Hold		holds[NODES];
	Report		heard[NODES];
	Report		on_the_way[NODES];
} Node;

static Node nodes[NODES];
static CvgStamp now;

/* A report goes through the clock that carries it. */
static void
pass_report(int from, int to)
{
	Node	   *node = &nodes[to];

	if (below(4) > 0)
		node->heard[from] = node->on_the_way[from];
	(void) cvg_turn_hear(&node->own, &node->heard[from].turn);
	cvg_turn_decode(cvg_turn_encode(&nodes[from].own, cvg_slice(NULL, 0)),
					&node->on_the_way[from].turn);
	node->on_the_way[from].last_seq = nodes[from].applied[from];
}

/* Raise, answer or end a hold for another node. */
static void
serve(Node *node, int other)
{
	const Report *report = &node->heard[other];
	Hold	   *hold = &node->holds[other];
	bool		asks = cvg_turn_asks_for(&report->turn, TABLE);

	if (asks && hold->asked != report->turn.asked && node->applied[other] >= report->last_seq)
		*hold = (Hold) {report->turn.asked, -1};
	if (hold->asked != 0 &&
		cvg_hold_is_over(&report->turn, asks, node->applied[other], &hold->needed))
		hold->asked = 0;
	if (!asks || hold->asked != report->turn.asked)
		return;
	node->own.answers = hold->asked;
	node->own.answer = node->writing ? CVG_HOLD_DRAINING : CVG_HOLD_HELD;
}

static void
write_table(int n)
{
	Node	   *node = &nodes[n];

	if (node->writing)
	{
		node->last_write = ++node->applied[n];
		node->writing = false;
		return;
	}
	for (int i = 0; i < NODES; i++)
	{
		if (node->holds[i].asked != 0 || node->phase == HOLDING)
			return;
	}
	for (int i = 0; i < NODES; i++)
	{
		if (node->applied[i] < nodes[i].last_held || nodes[i].phase == HOLDING)
			fail("node %d writes beside a migration of node %d", n, i);
	}
	node->writing = true;
}

static bool
is_clear(int n)
{
	Node	   *node = &nodes[n];
	bool		clear = true;

	for (int i = 0; i < NODES; i++)
	{
		const Report *report = &node->heard[i];

		if (i != n && node->phase == QUEUED)
			clear &= cvg_turn_wait(&node->own, &report->turn, n < i, node->applied[i]) ==
				CVG_TURN_CLEAR;
		else if (i != n)
			clear &= cvg_hold_wait(&node->own, node->own.asked, &report->turn, report->last_seq,
								   node->applied[i], &node->needed[i]) == CVG_TURN_CLEAR;
	}
	return clear;
}

static void
check_alone(int n)
{
	for (int i = 0; i < NODES; i++)
	{
		if (i != n && (nodes[i].phase > QUEUED || nodes[n].applied[i] < nodes[i].last_migration))
			fail("node %d migrates beside node %d", n, i);
		if (i != n && nodes[n].phase == HOLDING &&
			(nodes[i].writing || nodes[n].applied[i] < nodes[i].last_write))
			fail("the migration of node %d lacks rows of node %d", n, i);
	}
}

static void
end_migration(int n, bool commits)
{
	Node	   *node = &nodes[n];

	if (commits)
		node->own.migrated = node->last_migration = ++node->applied[n];
	if (commits && node->phase == HOLDING)
		node->last_held = node->last_migration;
	node->own.ticket = node->own.running = node->own.asked = node->own.ntables = 0;
	node->phase = IDLE;
}

static void
migrate(int n, bool may_begin)
{
	Node	   *node = &nodes[n];

	if (node->phase == IDLE && may_begin)
	{
		/* clocks differ, and tickets may be equal */
		cvg_turn_want(&node->own, 1 + (now + below(60)) / 20);
		node->phase = QUEUED;
	}
	else if ((node->phase == QUEUED || (node->phase == ASKING && !node->writing)) && is_clear(n))
	{
		node->own.running = 1;
		node->phase++;
		check_alone(n);
	}
	else if (node->phase == RUNNING && below(3) > 0)
	{
		node->own.asked = now;
		node->own.tables[node->own.ntables++] = TABLE;
		for (int i = 0; i < NODES; i++)
			node->needed[i] = PG_INT64_MAX;
		node->phase = ASKING;
	}
	else if (node->phase == RUNNING || node->phase == HOLDING)
		end_migration(n, below(5) > 0);
	else if (may_begin && below(50) == 0)
		end_migration(n, false);	/* it is canceled */
}

static void
step(bool busy)
{
	int			n = below(NODES);
	int			other = (n + 1 + below(NODES - 1)) % NODES;
	int			what = below(10);

	now++;
	if (what < 4)
		pass_report(other, n);
	else if (what < 6)
		serve(&nodes[n], other);
	else if (what < 8 && below(3) == 0)
		nodes[n].applied[other] = nodes[other].applied[other];
	else if (what == 8 && (busy || nodes[n].writing))
		write_table(n);
	else if (what == 9)
		migrate(n, busy);
}

void
run_history(void)
{
	memset(nodes, 0, sizeof(nodes));
	now = 0;
	for (int i = 0; i < 2 * STEPS && !has_failed(); i++)
		step(i < STEPS);
	for (int i = 0; i < NODES * NODES; i++)
	{
		if (nodes[i / NODES].phase != IDLE || nodes[i / NODES].holds[i % NODES].asked != 0)
			fail("node %d waits for ever", i / NODES);
	}
}
