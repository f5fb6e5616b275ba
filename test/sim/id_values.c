/*
 * id_values.c: nodes draw from one sequence while they import, fail over, are restored and go back.
 *
 * The model has what core/schema/id_values.h relies on: marks that are written with the draws,
 * entries that arrive late, and a tail that is lost with its node.  No node gets further ahead of
 * its standby, or of its entries that have left it, than the least margin, or than one and a half
 * of the busiest day that those have seen.  An import reaches all nodes before they draw again.  An
 * owner who goes back names a value after those that nobody has heard of, and has deleted the rows
 * beyond it.  The values that other nodes' rows make a node skip count for its standby's lag.
 *
 * What must hold: no id is used twice, an id is larger than those that its node has applied, and a
 * leap is no longer than the sequence's use explains.
 */
#include "seeds.h"

#include "core/schema/id_values.h"

#define NODES		3
#define STEPS		300
#define LEAST		32			/* the least margin, in calls of nextval() */
#define BURST		(8 * LEAST)
#define DAYS		30
#define MAX_USES	(STEPS * BURST)
#define MAX_STRETCHES	32

typedef struct Entry
{
	int			node;
	int			life;
	bool		is_import;
	int64		first;			/* of the imported ids */
	int64		last;			/* of these, or of the reserved values */
	CvgIdDay	busiest;		/* of the marks so far */
	int			most_draws;
	int64		row;			/* the highest id of its drawn rows; 0: none */
} Entry;

/* What a backup or a standby has. */
typedef struct Disk
{
	int64		next;
	int			applied;
	int64		applied_id;		/* the highest of the rows that exist */
	int64		reserved;		/* by the latest mark */
	CvgIdDay	days[DAYS];		/* as the marks count them */
	int			most_draws;		/* that there really were on one day */
	CvgIdStretch stretches[MAX_STRETCHES];
	int			nstretches;
} Disk;

typedef struct Node
{
	CvgIdShare	share;
	Disk		disk;
	Disk		standby;
	Disk		backup;
	int			life;
	int			born;			/* entries before this one are older than this life */
	int64		reserved;		/* by this life */
	int64		ids_today;		/* likewise */
	int			draws_today;
	int			lagging_draws;	/* that the standby lacks */
	int64		unsent_mark;	/* 0: none */
	int64		unsent_row;		/* likewise */
	int			unsent_draws;
	int			heard_draws;	/* most_draws when it last sent a mark */
	bool		is_heard;		/* a mark has left it since it last leapt */
	int64		highest;		/* value that any of its lives has drawn */
	int64		vouched;		/* its owner does not go back before this */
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
static int	today;
static int64 after_imports;
static CvgIdMargins margins;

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

static CvgIdStretches
stretches_of(Node *node)
{
	return (CvgIdStretches) {node->disk.stretches, node->disk.nstretches};
}

/* Where there is no room, the node forgets what it has skipped, as it may at any time. */
static void
add_stretch(Node *node, CvgIdStretch stretch)
{
	Disk	   *disk = &node->disk;
	int			kept = 0;

	for (int i = 0; i < disk->nstretches; i++)
	{
		CvgIdStretch old = disk->stretches[i];
		bool		within = old.first >= stretch.first && old.until <= stretch.until;
		bool		is_spare = old.kind != CVG_IDS_DRAWN && disk->nstretches == MAX_STRETCHES;

		if (!is_spare && !(within && stretch.kind == CVG_IDS_DRAWN))
			disk->stretches[kept++] = old;
	}
	disk->stretches[kept] = stretch;
	disk->nstretches = kept + 1;
}

static int
margin_of(const Node *node)
{
	return cvg_id_margin_of(margins, cvg_id_busiest(node->disk.days, DAYS), 0);
}

static void
count_day(Node *node, CvgIdDay day)
{
	CvgIdDay   *known = &node->disk.days[day.day];

	*known = (CvgIdDay) {day.day, Max(known->ids, day.ids)};
}

static void
update_standby(Node *node)
{
	node->standby = node->disk;
	node->lagging_draws = 0;
}

static void
send_mark(Node *node)
{
	if (node->unsent_mark != 0 || node->unsent_row != 0)
		entries[nentries++] = (Entry) {node - nodes, node->life, false, 0, node->unsent_mark,
									   {today, cvg_id_busiest(node->disk.days, DAYS)},
									   node->disk.most_draws, node->unsent_row};
	if (node->unsent_mark != 0)
	{
		node->is_heard = true;
		node->heard_draws = node->disk.most_draws;
	}
	node->unsent_mark = node->unsent_row = node->unsent_draws = 0;
}

/* What the node has sent does not tell where it draws from now on. */
static void
note_jump(Node *node)
{
	send_mark(node);
	node->is_heard = false;
	node->reserved = 0;
}

static void
reserve(Node *node, int64 value)
{
	int64		busiest = cvg_id_busiest(node->disk.days, DAYS);
	CvgIdRun	run = {value, cvg_id_reserve(&node->share, value, margins, busiest)};

	node->ids_today += cvg_id_count(&node->share, run);
	count_day(node, (CvgIdDay) {today, node->ids_today});
	node->unsent_mark = node->reserved = node->disk.reserved = run.last;
}

/* How many draws may be lost with a node. */
static int
allowed_lag(int most_draws)
{
	return Max(LEAST, most_draws * 3 / 2);
}

static int64
next_value(Node *node)
{
	int64		value = node->disk.next;

	if (node->lagging_draws >= allowed_lag(node->standby.most_draws))
		update_standby(node);
	if (node->unsent_draws >= allowed_lag(node->heard_draws))
		send_mark(node);
	while (cvg_id_pass_drawn(stretches_of(node), value) != value)
	{
		move(node, cvg_id_pass_drawn(stretches_of(node), value));
		note_jump(node);
		value = node->disk.next;
	}
	node->lagging_draws++;
	node->unsent_draws++;
	node->draws_today++;
	node->disk.most_draws = Max(node->disk.most_draws, node->draws_today);
	node->highest = Max(node->highest, value);
	move(node, value + 1);
	if (value > node->reserved)
		reserve(node, value);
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
	if (uses[nuses - 1].first <= node->disk.applied_id)
		fail("id " INT64_FORMAT " after a row with " INT64_FORMAT, uses[nuses - 1].first,
			 node->disk.applied_id);
	node->unsent_row = uses[nuses - 1].last;
}

static void
leap(Node *node, int64 known)
{
	int64		next = node->disk.next;
	int			margin = margin_of(node);

	if (margin > Max(LEAST, 4 * node->disk.most_draws) * step)
		fail("a margin of %d ids after %d draws a day", margin, node->disk.most_draws);
	known = cvg_id_leap_start(&node->share, stretches_of(node), known, margin);
	move(node, cvg_id_leap(&node->share, next, known, margin, clock_ms));
	if (node->disk.next > next)
		add_stretch(node, (CvgIdStretch) {Max(next, known), node->disk.next, CVG_IDS_LEAPT});
}

/* As schema/ids/applied_ids.c does before a commit. */
static void
pass_rows(Node *node, const CvgAppliedIds *ids)
{
	int64		next;

	if (ids->replayed != CVG_ID_NO_BOUND)
	{
		leap(node, ids->replayed);
		add_stretch(node, (CvgIdStretch) {CVG_ID_NO_BOUND, ids->replayed, CVG_IDS_DRAWN});
	}
	next = node->disk.next;
	move(node, ids->bound);
	if (cvg_id_follows_jump(&node->share, next, ids))
		add_stretch(node, (CvgIdStretch) {next, ids->bound, CVG_IDS_LEAPT});
}

static void
apply(Node *node)
{
	bool		replayed = node->disk.applied < node->born;
	const Entry *entry = &entries[node->disk.applied++];
	const CvgIdShare *share = &node->share;
	int64		before = node->disk.next;
	CvgAppliedIds ids = CVG_NO_APPLIED_IDS;

	for (int64 id = entry->first; entry->is_import && id <= entry->last; id++)
		cvg_id_note_applied(share, &ids, id, replayed);
	if (entry->row != 0 && entry->node != node - nodes)
	{
		cvg_id_note_applied(share, &ids, entry->row, replayed);
		node->disk.applied_id = Max(node->disk.applied_id, entry->row);
	}
	pass_rows(node, &ids);
	if (entry->last != 0 && entry->node == node - nodes && entry->life != node->life)
	{
		int64		known = cvg_id_after_value(share, entry->last);

		count_day(node, entry->busiest);
		node->disk.most_draws = Max(node->disk.most_draws, entry->most_draws);
		leap(node, known);
		add_stretch(node, (CvgIdStretch) {CVG_ID_NO_BOUND, known, CVG_IDS_DRAWN});
	}
	if (replayed && node->disk.next != before)
	{
		note_jump(node);
		update_standby(node);
	}
	else
		node->lagging_draws += (node->disk.next - before) / share->stride;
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
	int64		first = largest + 1 + below(2) * below(5 * LEAST * NODES * step);

	for (Node *node = nodes; node < nodes + NODES; node++)
		send_mark(node);
	use(first, first + below(40));
	entries[nentries++] = (Entry) {-1, 0, true, first, largest};
	after_imports = cvg_id_after_row(&nodes[0].share, largest);
	for (Node *node = nodes; node < nodes + NODES; node++)
	{
		catch_up(node);
		update_standby(node);
	}
}

static void
begin_life(Node *node, Disk from)
{
	if (node->unsent_draws > 0)
		node->vouched = node->highest + 1;
	node->disk = from;
	node->life++;
	node->born = nentries;
	node->reserved = node->unsent_mark = node->unsent_row = node->unsent_draws = 0;
	node->ids_today = node->draws_today = 0;
	node->is_heard = false;
	leap(node, Max(from.next, cvg_id_after_value(&node->share, from.reserved)));
	update_standby(node);
}

/* Two copies of the standby are promoted in turn, and nobody hears of the first. */
static void
promote_twice(Node *node)
{
	Disk		copy = node->standby;

	clock_ms = below(CVG_LEAP_PERIOD_MS / 2);
	begin_life(node, copy);
	for (int i = 0; i < LEAST / 4 - 1; i++)
		draw(node);
	clock_ms += CVG_LEAP_PERIOD_MS / 4;
	begin_life(node, copy);
}

static void
go_back(Node *node)
{
	CvgIdStretch room[2 * MAX_STRETCHES + 1];
	CvgIdStretches after;
	int64		bound = node->disk.next - below(8 * margin_of(node) * NODES);
	int64		to;

	catch_up(node);
	bound = Max(Max(bound, node->vouched), after_imports);
	to = cvg_id_first_skipped(&node->share, stretches_of(node), bound);
	if (to >= node->disk.next || node->disk.nstretches > MAX_STRETCHES / 4)
		return;
	after = cvg_id_go_back(stretches_of(node), node->disk.next, to, room);
	memcpy(node->disk.stretches, room, after.n * sizeof(CvgIdStretch));
	node->disk.nstretches = after.n;
	node->disk.next = to;
	node->disk.reserved = node->disk.applied_id = 0;
	note_jump(node);
	update_standby(node);
}

static void
begin_day(void)
{
	today++;
	for (Node *node = nodes; node < nodes + NODES; node++)
		node->ids_today = node->draws_today = 0;
}

static void
act(Node *node)
{
	int			what = below(23);

	clock_ms = below(2) * below(CVG_LEAP_PERIOD_MS);
	if (what < 9)
	{
		for (int n = below(below(8) == 0 ? BURST : LEAST); n > 0; n--)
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
	else if (what < 20)
		go_back(node);
	else if (what == 20 && today < DAYS - 1)
		begin_day();
	else if (node->is_heard)
	{
		begin_life(node, node->backup);
		catch_up(node);
		update_standby(node);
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
	margins = (CvgIdMargins) {LEAST * step, CVG_ID_MARGIN_DEFAULT};
	largest = after_imports = nentries = nuses = today = 0;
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
