/*
 * key_barrier.c: nodes change the key of a table while all of them write to it.
 *
 * The model has what core/schema/key_barrier.h relies on: logs with dependencies, horizons, table
 * locks, and transactions that stay open, abort, or are lost with their node.  What must hold: no
 * node gets a change under another key than it has; and in the end all can write.
 *
 * Node 0 has created the table, and another may have been away since before.  That one alone may be
 * excused, and then its writes may come late, as long as it has not applied the request.
 */
#include "seeds.h"

#include "core/schema/key_barrier.h"

#define NODES		3
#define ENTRIES		600
#define STEPS		600

typedef enum Kind
{
	WRITE, REQUEST, ANSWER, CHANGE
} Kind;

typedef struct Entry
{
	Kind		kind;
	int			key;			/* the one that a write uses, or that a change replaces */
	CvgStamp	barrier;		/* of the other kinds; unique in the group */
	int			needs[NODES];	/* what its node had applied */
	bool		may_be_late;
} Entry;

typedef struct Node
{
	bool		lost;			/* for good, and removed from the group */
	bool		joining;
	bool		away;			/* it has no links, and has never had the table */
	bool		was_away;
	CvgStamp	heard_at[NODES];
	CvgStamp	join_holds[NODES];	/* the latest of each node; 0: none */
	int			key;			/* counts the changes */
	Entry		log[ENTRIES];
	int			applied[NODES]; /* by origin; of itself, what it has committed */
	CvgStamp	horizon[NODES];
	CvgStamp	holds[NODES][ENTRIES];	/* by origin and entry; 0: none */
	bool		writing;		/* a transaction has written, and is open */

	/* the migrating transaction */
	CvgStamp	barrier;		/* 0: there is none */
	bool		requested;
	CvgKeyAnswer answers[NODES];
	bool		excused[NODES];
	bool		changed;		/* it has locked the table, and changed the key */
} Node;

static Node nodes[NODES];
static CvgStamp now;

#define CREATED_AT	2

static void
commit(int n, Kind kind, CvgStamp barrier)
{
	Node	   *node = &nodes[n];
	Entry	   *entry = &node->log[node->applied[n]];

	*entry = (Entry) {kind, node->key, barrier};
	entry->may_be_late = kind == WRITE && node->was_away;
	memcpy(entry->needs, node->applied, sizeof(entry->needs));
	node->applied[n]++;
}

/* Does a hold stop a transaction that has this complete barrier, or none? */
static bool
is_held(const Node *node, CvgStamp own)
{
	for (int origin = 0; origin < NODES; origin++)
	{
		for (int i = 0; i < node->applied[origin]; i++)
		{
			CvgStamp	hold = node->holds[origin][i];

			if (hold != 0 && cvg_key_hold_binds(hold, own) &&
				!cvg_key_hold_is_over(hold, node->horizon[origin], !nodes[origin].lost))
				return true;
		}
	}
	return false;
}

/* A join can end at any time, however little the node has applied, unless a hold is on it. */
static void
step_join(Node *node)
{
	node->joining = false;
	for (int m = 0; m < NODES; m++)
		node->joining |= node->join_holds[m] != 0 &&
			!cvg_key_hold_is_over(node->join_holds[m], node->horizon[m], !nodes[m].lost);
}

/* ---- sessions ---- */

static void
step_writer(int n)
{
	Node	   *node = &nodes[n];

	if (node->writing)
		commit(n, WRITE, 0);
	node->writing = !node->writing && !node->changed && !is_held(node, 0);
}

static bool
all_hold(int n)
{
	for (int m = 0; m < NODES; m++)
	{
		if (m != n && !nodes[m].lost && nodes[m].join_holds[n] != nodes[n].barrier &&
			!nodes[n].excused[m] &&
			!cvg_key_answer_allows(nodes[n].answers[m], true))
			return false;
	}
	return true;
}

static void
end_migration(Node *node)
{
	node->barrier = 0;
	node->requested = node->changed = false;
	memset(node->answers, 0, sizeof(node->answers));
	memset(node->excused, 0, sizeof(node->excused));
}

static void
step_migration(int n)
{
	Node	   *node = &nodes[n];

	if (node->barrier == 0)
		node->barrier = below(6) == 0 ? ++now : 0;
	else if (below(25) == 0)
		end_migration(node);	/* it times out, is rolled back, or its server crashes */
	else if (!node->requested)
	{
		for (int m = 0; m < NODES; m++)
		{
			if (nodes[m].joining && below(4) != 0)
				nodes[m].join_holds[n] = node->barrier;
		}
		commit(n, REQUEST, node->barrier);
		node->requested = true;
	}
	else if (!node->changed)
	{
		int			silent = below(NODES);	/* any member can seem unreachable */

		if (node->answers[silent] == CVG_KEY_SILENT && below(8) == 0)
			node->excused[silent] |=
				cvg_key_member_is_excused(node->heard_at[silent], n == 0 ? CREATED_AT : 0);
		node->changed = all_hold(n) && !node->writing && !is_held(node, node->barrier);
	}
	else
	{
		commit(n, CHANGE, node->barrier);
		node->key++;
		end_migration(node);
	}
}

/* ---- receivers ---- */

/* Can the entry be applied: is all there that it depends on, and are its locks free? */
static bool
is_ready(const Node *node, const Entry *entry)
{
	for (int m = 0; m < NODES; m++)
	{
		if (node->applied[m] < entry->needs[m])
			return false;
	}
	return entry->kind == ANSWER || (!node->changed && (entry->kind == WRITE || !node->writing));
}

/* Apply the origin's next entry, or learn its horizon; false if there was no entry. */
static bool
step_receiver(int n, int origin)
{
	Node	   *node = &nodes[n];
	const Node *from = &nodes[origin];
	int			at = node->applied[origin];
	const Entry *entry = &from->log[at];

	if (node->away || from->away)
		return false;
	node->heard_at[origin] = now;
	if (at == from->applied[origin])
	{
		if (!from->lost)
			node->horizon[origin] = from->barrier != 0 ? from->barrier - 1 : now;
		return false;
	}
	if (!is_ready(node, entry))
		return false;
	if ((entry->kind == WRITE || entry->kind == CHANGE) && entry->key != node->key &&
		!(entry->may_be_late && entry->key < node->key))
		fail("node %d has key %d, and gets a change under key %d", n, node->key, entry->key);
	node->applied[origin]++;
	if (entry->kind == REQUEST)
	{
		node->holds[origin][at] = entry->barrier;
		commit(n, ANSWER, entry->barrier);
	}
	else if (entry->kind == ANSWER && entry->barrier == node->barrier)
		node->answers[origin] = CVG_KEY_HELD;
	else if (entry->kind == CHANGE)
	{
		node->key++;
		for (int i = 0; i < at; i++)
			node->holds[origin][i] *= node->holds[origin][i] != entry->barrier;
	}
	return true;
}

/* ---- a run ---- */

/* A node is removed only when the others have all that it wrote, as the manual asks. */
static void
lose(int n)
{
	for (int m = 0; m < NODES; m++)
	{
		if (nodes[m].lost || nodes[m].applied[n] < nodes[n].applied[n])
			return;
	}
	nodes[n].lost = true;
}

/* End all transactions, and exchange everything. */
static void
settle(void)
{
	bool		moved = true;

	for (int n = 0; n < NODES; n++)
	{
		nodes[n].writing = nodes[n].away = false;
		end_migration(&nodes[n]);
	}
	while (moved && !has_failed())
	{
		moved = false;
		for (int i = 0; i < NODES * NODES; i++)
		{
			if (i / NODES != i % NODES && !nodes[i / NODES].lost)
				moved |= step_receiver(i / NODES, i % NODES);
		}
	}
}

void
run_history(void)
{
	memset(nodes, 0, sizeof(nodes));
	now = CREATED_AT + 1;
	nodes[NODES - 1].joining = below(2) == 0;
	nodes[1].away = nodes[1].was_away = below(3) == 0;
	for (int i = 0; i < NODES * NODES; i++)
		nodes[i / NODES].heard_at[i % NODES] = nodes[i % NODES].away ? CREATED_AT - 1 : now;
	for (int i = 0; i < STEPS && !has_failed(); i++)
	{
		int			n = below(NODES);
		int			what = below(8);

		if (nodes[n].lost)
			continue;
		if (below(300) == 0)
			lose(n);
		else if (nodes[n].away)
			nodes[n].away = below(60) != 0;
		else if (nodes[n].joining)
		{
			if (below(40) == 0)
				step_join(&nodes[n]);
			else if (what == 0)
				(void) step_receiver(n, below(NODES - 1));
		}
		else if (what == 0)
			step_writer(n);
		else if (what == 1)
			step_migration(n);
		else
			(void) step_receiver(n, (n + 1 + below(NODES - 1)) % NODES);
	}
	settle();
	for (int n = 0; n < NODES && !has_failed(); n++)
	{
		step_join(&nodes[n]);
		if (!nodes[n].lost && (nodes[n].joining || is_held(&nodes[n], 0)))
			fail("node %d takes no writes for ever", n);
	}
}
