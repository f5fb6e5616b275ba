/*
 * turns.c: nodes that can talk migrate at random moments, while all of them write.
 *
 * A node has a log of entries, and knows of the others only from their reports, which are late and
 * may be lost.  A migration claims one or two tables, in any order, and each with or without a
 * hold.  Its steps are those of core/schema/turns.h.  What must hold is what holds on one server:
 *
 * - No two migrations have claims on a table at once, and each has all earlier ones of that table.
 * - A migration waits for no other that has only different tables.
 * - While a migration has its hold, it has all that was ever written to the table.
 * - Nobody writes to the table without having all migrations that have held it.
 * - All of it ends, though migrations deadlock and transactions make attempts fail.
 */
#include "seeds.h"

#include "core/schema/turn_formats.h"

#define NODES		3
#define TABLES		2
#define STEPS		2000

typedef enum Phase
{
	IDLE, RUNNING, ASKING, ATTEMPTING
} Phase;

typedef struct Report
{
	CvgTurn		turn;
	int64		last_seq;
	int64		applied[NODES];
} Report;

typedef struct Hold
{
	int64		migrator;		/* 0: there is none */
	CvgTurnClaim claim;
	int64		needed;
} Hold;

typedef struct Node
{
	CvgTurn		own;
	CvgMigrator *migrator;
	Phase		phase;
	bool		writing[TABLES];
	int64		applied[NODES]; /* its own is its last entry */
	int64		last_write[TABLES];
	int64		last_migration[TABLES];
	int64		last_held[TABLES];	/* the last migration that has held the table */
	int64		needed[NODES];
	Hold		holds[NODES][TABLES];
	Report		heard[NODES];
	Report		on_the_way[NODES];
} Node;

static Node nodes[NODES];
static CvgStamp now;

/* The claims come last, and there are only a few. */
static void
copy_report(Report *to, const Report *from)
{
	memcpy(&to->turn, &from->turn,
		   offsetof(CvgTurn, claims) + from->turn.nclaims * sizeof(CvgTurnClaim));
	to->last_seq = from->last_seq;
	memcpy(to->applied, from->applied, sizeof(to->applied));
}

/* A report goes through the clock that carries it. */
static void
pass_report(int from, int to)
{
	Node	   *node = &nodes[to];
	Report	   *next = &node->on_the_way[from];

	if (below(4) > 0)
		copy_report(&node->heard[from], next);
	(void) cvg_turn_hear(&node->own, &node->heard[from].turn);
	cvg_turn_decode(cvg_turn_extract(cvg_turn_encode(&nodes[from].own)), &next->turn);
	next->last_seq = nodes[from].applied[from];
	memcpy(next->applied, nodes[from].applied, sizeof(next->applied));
}

/* The claim of the node's running migration on a table, or NULL. */
static const CvgTurnClaim *
claim_on(const Node *node, int table)
{
	for (int i = 0; node->phase != IDLE && i < node->own.nclaims; i++)
	{
		const CvgTurnClaim *claim = &node->own.claims[i];

		if (claim->name == (uint32) table + 1 &&
			&node->own.migrators[claim->migrator] == node->migrator)
			return claim;
	}
	return NULL;
}

static bool
is_granted(const Node *node, int table, bool with_hold)
{
	const CvgTurnClaim *claim = claim_on(node, table);

	return claim != NULL && cvg_claim_is_granted(&node->own, claim) &&
		(!with_hold || claim->lock_mode != 0);
}

/* Put and end the holds for a node, which may be this one, and answer it. */
static void
serve(int n, int other)
{
	Node	   *node = &nodes[n];
	const CvgTurn *turn = other == n ? &node->own : &node->heard[other].turn;
	bool		is_behind = other != n && node->applied[other] < node->heard[other].last_seq;
	CvgHoldAnswer *answer = &node->own.answers[other];

	node->own.nanswers = NODES;
	*answer = (CvgHoldAnswer) {1};
	for (Hold *hold = node->holds[other]; hold < node->holds[other] + TABLES; hold++)
	{
		if (hold->migrator != 0 &&
			cvg_hold_is_over(turn, hold->migrator, &hold->claim, node->applied[other],
							 &hold->needed))
			hold->migrator = 0;
	}
	for (const CvgTurnClaim *claim = turn->claims; claim < turn->claims + turn->nclaims; claim++)
	{
		const CvgMigrator *migrator = &turn->migrators[claim->migrator];
		Hold	   *hold = &node->holds[other][claim->name - 1];

		if (!cvg_migrator_runs(migrator) || claim->lock_mode == 0)
			continue;
		if (answer->migrator != migrator->id)
			*answer = (CvgHoldAnswer) {migrator->id, migrator->asked, CVG_HOLD_HELD};
		if (is_behind)
			answer->state = CVG_HOLD_BEHIND;
		else if (!cvg_claim_needs_hold(turn, claim))
			answer->state = CVG_HOLD_READY;
		else
			*hold = (Hold) {migrator->id, *claim, -1};
		if (!is_behind && node->writing[claim->name - 1])
			answer->state = below(4) == 0 ? CVG_HOLD_BUSY : CVG_HOLD_DRAINING;
	}
}

static void
write_table(int n, int table)
{
	Node	   *node = &nodes[n];

	if (node->writing[table])
	{
		node->last_write[table] = ++node->applied[n];
		node->writing[table] = false;
		return;
	}
	for (int i = 0; i < NODES; i++)
	{
		if (node->holds[i][table].migrator != 0)
			return;
	}
	for (int i = 0; i < NODES; i++)
	{
		if (node->applied[i] < nodes[i].last_held[table] || is_granted(&nodes[i], table, true))
			fail("node %d writes beside a migration of node %d", n, i);
	}
	node->writing[table] = true;
}

static void
check_alone(int n, int table)
{
	for (int i = 0; i < NODES && is_granted(&nodes[n], table, false); i++)
	{
		if (i != n && (is_granted(&nodes[i], table, false) ||
					   nodes[n].applied[i] < nodes[i].last_migration[table]))
			fail("node %d migrates beside node %d", n, i);
		if (is_granted(&nodes[n], table, true) &&
			(nodes[i].writing[table] || nodes[n].applied[i] < nodes[i].last_write[table]))
			fail("the migration of node %d lacks rows of node %d", n, i);
	}
}

static void
begin_round(Node *node, Phase phase)
{
	node->phase = phase;
	node->migrator->asked = now;
	node->migrator->attempt_ms = phase == ATTEMPTING;
	node->migrator->is_waiting = 1;
	node->migrator->waits_for = 0;
	for (int i = 0; i < NODES; i++)
		node->needed[i] = PG_INT64_MAX;
}

/* Give the last claim a new ticket.  Clocks differ, and tickets may be equal. */
static void
queue_up(Node *node)
{
	node->own.claims[node->own.nclaims - 1].ticket =
		cvg_turn_new_ticket(&node->own, node->migrator, 1 + (now + below(60)) / 20);
	begin_round(node, ASKING);
}

static void
end_migration(int n, bool commits)
{
	Node	   *node = &nodes[n];

	node->applied[n] += commits;
	for (int table = 0; commits && table < TABLES; table++)
	{
		if (is_granted(node, table, false))
			node->last_migration[table] = node->applied[n];
		if (is_granted(node, table, true))
			node->last_held[table] = node->applied[n];
	}
	cvg_turn_leave(&node->own, node->migrator, commits ? node->applied[n] : 0);
	node->phase = IDLE;
}

/* What the node's migration waits for, as far as another node or itself is concerned. */
static CvgTurnWait
look_at(int n, int i, const CvgTurnClaim *claim)
{
	Node	   *node = &nodes[n];
	const CvgTurn *turn = i == n ? &node->own : &node->heard[i].turn;
	CvgTurnObstacle obstacle = {0};
	CvgTurnWait what = i == n ? CVG_TURN_CLEAR :
		cvg_claims_wait(&node->own, node->migrator, turn, n < i, node->applied[i], &obstacle);
	bool		is_related = false;

	if (what == CVG_TURN_OTHER)
	{
		node->migrator->waits_for = obstacle.migrator;
		node->migrator->waits_behind = obstacle.ticket;
		for (int k = 0; k < turn->nclaims; k++)
			is_related |= turn->claims[k].name == claim->name;
		if (!is_related)
			fail("node %d waits for an unrelated migration of node %d", n, i);
	}
	if (claim->lock_mode == 0)
		return what;
	if (what == CVG_TURN_CLEAR)
		what = cvg_hold_wait(node->migrator, turn, &obstacle);
	return cvg_rows_wait(what, node->heard[i].last_seq, node->applied[i], &node->needed[i]);
}

static void
await_nodes(int n)
{
	Node	   *node = &nodes[n];
	const CvgTurnClaim *claim = &node->own.claims[node->own.nclaims - 1];
	const CvgTurn *turns[NODES];
	bool		is_clear = true;
	bool		has_failed_attempt = false;
	CvgCycle	cycle;

	node->migrator->waits_for = 0;
	for (int i = 0; i < NODES; i++)
	{
		CvgTurnWait what = look_at(n, i, claim);

		is_clear &= what == CVG_TURN_CLEAR;
		has_failed_attempt |= node->phase == ATTEMPTING &&
			(what == CVG_TURN_BUSY || what == CVG_TURN_OTHER);
		turns[i] = i == n ? &node->own : &node->heard[i].turn;
	}
	cycle = cvg_turn_cycle(turns, NODES, node->migrator);
	if (cycle == CVG_CYCLE_FAIL)
		end_migration(n, false);
	else if (cycle == CVG_CYCLE_REQUEUE)
		queue_up(node);
	else if (has_failed_attempt || (is_clear && node->phase == ASKING && claim->lock_mode != 0))
		begin_round(node, has_failed_attempt ? ASKING : ATTEMPTING);
	else if (is_clear)
	{
		cvg_turn_grant(&node->own, node->migrator);
		node->migrator->is_waiting = 0;
		node->phase = RUNNING;
		check_alone(n, (int) claim->name - 1);
	}
}

static void
migrate(int n, bool may_begin)
{
	Node	   *node = &nodes[n];
	int			table = below(TABLES);

	if (node->phase == IDLE && may_begin)
	{
		node->migrator = cvg_turn_enter(&node->own, 1 + now / 20, n);
		node->phase = node->migrator != NULL ? RUNNING : IDLE;
	}
	if (node->phase == RUNNING && claim_on(node, table) == NULL)
	{
		node->own.claims[node->own.nclaims++] =
			(CvgTurnClaim) {0, table + 1, node->migrator - node->own.migrators, CVG_CLAIM_CHANGES,
						   below(3) > 0 ? 8 : 0};
		queue_up(node);
	}
	else if (node->phase == RUNNING)
		end_migration(n, below(5) > 0);
	else if (node->phase != IDLE && may_begin && below(100) == 0)
		end_migration(n, false);	/* it is canceled */
	else if (node->phase != IDLE)
		await_nodes(n);
}

/* Stop listing the migrations that all nodes have, and now and then others, for lack of room. */
static void
retire(int n)
{
	int64		everywhere = PG_INT64_MAX;

	for (int i = 0; i < NODES && below(10) > 0; i++)
		everywhere = i == n ? everywhere : Min(everywhere, nodes[n].heard[i].applied[n]);
	(void) cvg_turn_retire(&nodes[n].own, everywhere);
}

static void
step(bool busy)
{
	int			n = below(NODES);
	int			other = (n + 1 + below(NODES - 1)) % NODES;
	int			table = below(TABLES);
	int			what = below(14);

	now++;
	if (what < 4)
		pass_report(other, n);
	else if (what < 8)
		serve(n, below(NODES));
	else if (what < 10 && below(3) == 0)
		nodes[n].applied[other] = nodes[other].applied[other];
	else if (what == 10 && (busy || nodes[n].writing[table]))
		write_table(n, table);
	else if (what == 11)
		retire(n);
	else if (what > 11)
		migrate(n, busy);
}

/* A node that is not done yet, or -1. */
static int
find_waiting(void)
{
	for (int i = 0; i < NODES * NODES * TABLES; i++)
	{
		if (nodes[i % NODES].phase != IDLE ||
			nodes[i % NODES].holds[i / NODES % NODES][i / NODES / NODES].migrator != 0)
			return i % NODES;
	}
	return -1;
}

void
run_history(void)
{
	memset(nodes, 0, sizeof(nodes));
	now = 0;
	for (int i = 0; i < 50 * STEPS && !has_failed() && (i < STEPS || find_waiting() >= 0); i++)
		step(i < STEPS);
	if (find_waiting() >= 0)
		fail("node %d waits for ever", find_waiting());
}
