/*
 * id_values.c: nodes draw from one sequence while they import, fail over and are restored.
 *
 * The model has what core/schema/id_values.h relies on: marks that are written with the draws,
 * entries that arrive late, and a tail that is lost with its node.  No node gets further than the
 * margin ahead of its standby, or of its entries that have left it.  An import reaches all nodes
 * before they draw again.  What must hold: no id is used twice.
 */
#include "seeds.h"

#include "core/schema/id_values.h"

#define NODES		3
#define STEPS		300
#define VALUES		64			/* the margin, in calls of nextval() */
#define MAX_USES	(STEPS * VALUES)

typedef struct Entry
{
	int			node;
	int			life;
	bool		is_import;
	int64		first;			/* of the imported ids */
	int64		last;			/* of these, or the marked value */
} Entry;

/* What a backup or a standby has. */
typedef struct Disk
{
	int64		next;
	int			applied;
} Disk;

typedef struct Node
{
	CvgIdShare	share;
	Disk		disk;
	Disk		standby;
	Disk		backup;
	int			life;
	int			born;			/* entries before this one are older than this life */
	int64		covered;
	int64		unsent_mark;	/* 0: none */
	int			unsent_draws;
	bool		is_heard;		/* a mark has left it since it last leapt */
} Node;

typedef struct Use
{
	int64		first;
	int64		last;
} Use;

static Node nodes[NODES];
static Entry entries[MAX_USES];
static Use	uses[MAX_USES];
static int	nentries;
static int	nuses;
static int64 largest;
static int	step;
static int	reach;				/* how far a block begins before its value */
static int64 clock_ms;

static void
use(int64 first, int64 last)
{
	uses[nuses++] = (Use) {first, last};
	largest = Max(largest, last);
}

static void
move(Node *node, int64 bound)
{
	node->disk.next = cvg_id_next(&node->share, Max(node->disk.next, bound));
}

static void
send_mark(Node *node)
{
	if (node->unsent_mark != 0)
	{
		entries[nentries++] = (Entry) {node - nodes, node->life, false, 0, node->unsent_mark};
		node->is_heard = true;
	}
	node->unsent_mark = node->unsent_draws = 0;
}

static int64
next_value(Node *node)
{
	int64		value = node->disk.next;

	if (value >= node->standby.next + VALUES * node->share.stride)
		node->standby = node->disk;
	if (node->unsent_draws == VALUES)
		send_mark(node);
	node->unsent_draws++;
	move(node, value + 1);
	if (value > node->covered)
	{
		node->unsent_mark = value;
		node->covered = cvg_id_covered(&node->share, value, VALUES * step);
	}
	return value;
}

/* As Hibernate does. */
static void
draw(Node *node)
{
	int64		value = next_value(node);

	if (reach > 0 && value == 1)
		use(value, next_value(node) - reach + step - 1);
	else
		use(value - reach, value - reach + step - 1);
}

static void
apply(Node *node)
{
	bool		replayed = node->disk.applied < node->born;
	const Entry *entry = &entries[node->disk.applied++];
	const CvgIdShare *share = &node->share;
	int64		before = node->disk.next;

	for (int64 id = entry->first; entry->is_import && id <= entry->last; id++)
	{
		if (cvg_id_is_in_share(share, id))
			move(node, cvg_id_after_import(share, node->disk.next, cvg_id_after_row(share, id),
										   replayed, VALUES * step, clock_ms));
	}
	if (!entry->is_import && entry->node == node - nodes && entry->life != node->life)
		move(node, cvg_id_after_mark(share, node->disk.next, entry->last, VALUES * step, clock_ms));
	if (replayed && node->disk.next != before)
	{
		send_mark(node);
		node->is_heard = false;
	}
}

static void
catch_up(Node *node)
{
	while (node->disk.applied < nentries)
		apply(node);
}

static void
import(void)
{
	int64		first = largest + 1 + below(2) * below(5 * VALUES * NODES * step);

	use(first, first + below(40));
	entries[nentries++] = (Entry) {-1, 0, true, first, largest};
	for (Node *node = nodes; node < nodes + NODES; node++)
	{
		catch_up(node);
		node->standby = node->disk;
	}
}

static void
begin_life(Node *node, Disk from)
{
	node->disk = from;
	node->life++;
	node->born = nentries;
	node->covered = node->unsent_mark = node->unsent_draws = 0;
	node->is_heard = false;
	move(node, cvg_id_leap(&node->share, from.next, from.next, VALUES * step, clock_ms));
	node->standby = node->disk;
}

/* Two copies of the standby are promoted in turn, and nobody hears of the first. */
static void
promote_twice(Node *node)
{
	Disk		copy = node->standby;

	clock_ms = below(CVG_LEAP_PERIOD_MS / 2);
	begin_life(node, copy);
	for (int i = 0; i < VALUES / 4; i++)
		draw(node);
	clock_ms += CVG_LEAP_PERIOD_MS / 4;
	begin_life(node, copy);
}

static void
act(Node *node)
{
	int			what = below(20);

	clock_ms = below(2) * below(CVG_LEAP_PERIOD_MS);
	if (what < 9)
	{
		for (int n = below(VALUES); n > 0; n--)
			draw(node);
	}
	else if (what < 12 && node->disk.applied < nentries)
		apply(node);
	else if (what < 14)
		send_mark(node);
	else if (what == 14)
		import();
	else if (what == 15)
		node->backup = node->disk;
	else if (what == 16)
		begin_life(node, node->standby);
	else if (what == 17)
		promote_twice(node);
	else if (node->is_heard)
	{
		begin_life(node, node->backup);
		catch_up(node);
		node->standby = node->disk;
	}
}

static int
compare_uses(const void *a, const void *b)
{
	int64		x = ((const Use *) a)->first;
	int64		y = ((const Use *) b)->first;

	return (x > y) - (x < y);
}

void
run_history(void)
{
	step = below(2) == 0 ? 1 : 2 + below(49);
	reach = step == 1 || below(3) == 0 ? 0 : step - below(2);
	largest = nentries = nuses = 0;
	memset(nodes, 0, sizeof(nodes));
	for (Node *node = nodes; node < nodes + NODES; node++)
	{
		(void) cvg_id_share_init(&node->share, 1, PG_INT64_MAX, 1, step, node - nodes + 1, NODES);
		move(node, CVG_ID_NO_BOUND);
		node->backup = node->standby = node->disk;
	}
	for (int i = 0; i < STEPS; i++)
		act(&nodes[below(NODES)]);
	qsort(uses, nuses, sizeof(Use), compare_uses);
	for (int i = 1; i < nuses && !has_failed(); i++)
	{
		if (uses[i].first <= uses[i - 1].last)
			fail("id " INT64_FORMAT " is used twice, with step %d", uses[i].first, step);
	}
}
