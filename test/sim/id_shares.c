/*
 * id_shares.c: nodes join at the same time, through different members, and each takes a sequence
 * offset.
 *
 * The model has what core/members/id_shares.h relies on: rosters that spread slowly, members that
 * grant a number once, and messages that fail.  Newcomers become members and deal numbers
 * themselves, and members leave.  What must hold: no two nodes have the same share; and when all
 * answer, every newcomer gets one while there are enough.  Half of the groups have a range of
 * shares, which no node may leave.
 */
#include "seeds.h"

#include "core/members/id_shares.h"

#define NODES		8
#define STEPS		400

/* What one node knows of another, or of itself. */
typedef struct Row
{
	bool		listed;			/* in its roster */
	bool		member;			/* it has had a report of it */
	bool		removed;
	int			number;
	int			stamp;
} Row;

typedef struct View
{
	Row			rows[NODES];
} View;

typedef enum State
{
	OUTSIDE, ASKING, RESERVING, MEMBER, LEFT
} State;

typedef struct Node
{
	State		state;
	bool		down;
	View		view;

	/* while it joins */
	bool		contacts[NODES];	/* those that have answered every message so far, */
	View		answers[NODES]; /* and what they said last */
	int			next;			/* to be asked */
	int			tries;
	int			wanted;
	int			stamp;
} Node;

static Node nodes[NODES];
static int	total;			/* shares in the range */
static CvgShareRange range;
static int	now;
static bool faults;

/* A node answers from its first attempt to join until it leaves. */
static bool
answers(int m)
{
	return nodes[m].view.rows[m].listed && nodes[m].state != LEFT &&
		!(faults && (nodes[m].down || below(12) == 0));
}

static bool
reaches(int m)
{
	return nodes[m].state == MEMBER && answers(m);
}

/* ---- members ---- */

static void
take_reports(int n, const View *from)
{
	for (int m = 0; m < NODES; m++)
	{
		nodes[n].view.rows[m].member |= from->rows[m].member;
		nodes[n].view.rows[m].removed |= from->rows[m].removed;
	}
}

/* As cvg_roster_merge(). */
static void
take_roster(int n, const View *from)
{
	for (int m = 0; m < NODES; m++)
	{
		Row		   *row = &nodes[n].view.rows[m];

		if (m == n || from->rows[m].stamp <= row->stamp)
			continue;
		row->listed = true;
		row->number = from->rows[m].number;
		row->stamp = from->rows[m].stamp;
	}
}

/* As cvg_roster_reserve(). */
static bool
grant(View *view, int n)
{
	for (int m = 0; m < NODES; m++)
	{
		if (m != n && !view->rows[m].removed && view->rows[m].number == nodes[n].wanted)
			return false;
	}
	view->rows[n].listed = true;
	view->rows[n].number = nodes[n].wanted;
	view->rows[n].stamp = nodes[n].stamp;
	return true;
}

/*
 * A member hands over to all that it knows before it leaves; one of them learns that it has left.
 */
static void
leave(int n)
{
	int			heir = -1;

	for (int m = 0; m < NODES; m++)
	{
		if (m == n || nodes[m].state != MEMBER || !nodes[n].view.rows[m].member)
			continue;
		take_reports(m, &nodes[n].view);
		take_roster(m, &nodes[n].view);
		heir = m;
	}
	if (heir < 0)
		return;
	nodes[n].state = LEFT;
	nodes[heir].view.rows[n].removed = true;
}

/* ---- newcomers: group/setup/id_share.c ---- */

/* One holder for each answer that names a node's number, or the node without one. */
static int
survey(int n, CvgShareHolder *holders)
{
	const Node *node = &nodes[n];
	int			nholders = 0;

	for (int m = 0; m < NODES; m++)
	{
		int			first = nholders;
		Row			all = {0};

		for (int by = 0; by < NODES && m != n; by++)
		{
			const Row  *row = &node->answers[by].rows[m];

			if (!node->contacts[by])
				continue;
			all.member |= row->member;
			all.removed |= row->removed;
			if (row->listed)
				holders[nholders++] = (CvgShareHolder) {row->number, node->contacts[m], by == m};
		}
		if (all.member && nholders == first)
			holders[nholders++] = (CvgShareHolder) {CVG_SHARE_UNKNOWN, node->contacts[m]};
		for (int i = first; i < nholders; i++)
			holders[i].removed = all.removed;
	}
	return nholders;
}

static void
become_member(int n)
{
	Node	   *node = &nodes[n];

	if (node->wanted < range.first || node->wanted > range.last)
		fail("node %d has sequence offset %d, outside of %d-%d", n, node->wanted, range.first,
			 range.last);
	for (int m = 0; m < NODES; m++)
	{
		if (nodes[m].state == MEMBER && nodes[m].view.rows[m].number == node->wanted)
			fail("nodes %d and %d both have sequence offset %d of %d", m, n, node->wanted, total);
		if (!node->contacts[m])
			continue;
		take_reports(n, &node->answers[m]);
		take_roster(n, &node->answers[m]);
	}
	node->view.rows[n] = (Row) {true, true, false, node->wanted, ++now};
	node->state = MEMBER;
}

/* All contacts have been asked, or one has refused.  Without a number, the join fails. */
static void
end_round(int n, bool granted)
{
	Node	   *node = &nodes[n];
	CvgShareHolder holders[NODES * NODES];
	int			nholders = survey(n, holders);

	if (granted && nholders > 0 && cvg_share_is_safe(holders, nholders, range, node->wanted))
	{
		become_member(n);
		return;
	}
	node->wanted = 0;
	if (nholders > 0 && node->tries++ < total + NODES)
		node->wanted = cvg_share_choose(holders, nholders, range);
	node->stamp = ++now;
	node->next = 0;
	node->state = node->wanted != 0 ? RESERVING : OUTSIDE;
}

/* The member that admits a newcomer tells it whom to ask. */
static void
begin_join(int n, int through)
{
	View	   *view = &nodes[through].view;

	if (!reaches(through))
		return;
	view->rows[n].listed = nodes[n].view.rows[n].listed = true;
	for (int m = 0; m < NODES; m++)
	{
		const Row  *row = &view->rows[m];

		nodes[n].contacts[m] = m != n && (row->member || row->listed) && !row->removed;
	}
	nodes[n].next = nodes[n].tries = 0;
	nodes[n].state = ASKING;
}

/* One message and its answer. */
static void
step_newcomer(int n)
{
	Node	   *node = &nodes[n];
	bool		granted = true;
	int			m = node->next;

	while (m < NODES && !node->contacts[m])
		m++;
	node->next = m + 1;
	if (m == NODES)
	{
		end_round(n, node->state == RESERVING);
		return;
	}
	node->contacts[m] = answers(m);
	if (node->contacts[m] && node->state == RESERVING)
		granted = grant(&nodes[m].view, n);
	node->answers[m] = nodes[m].view;
	if (!granted)
		end_round(n, false);
}

/* ---- a run ---- */

static void
step(int n)
{
	int			m = below(NODES);
	int			what = below(40);

	if (nodes[n].state == OUTSIDE)
		begin_join(n, m);
	else if (nodes[n].state < MEMBER)
		step_newcomer(n);
	else if (nodes[n].state == LEFT)
		return;
	else if (what < 3)
		nodes[n].down = what == 0;
	else if (what == 3 && below(4) == 0)
		leave(n);
	else if (what < 20 && reaches(n) && reaches(m))
		take_reports(m, &nodes[n].view);
	else if (what < 30 && reaches(n) && reaches(m))
		take_roster(m, &nodes[n].view);
}

static void
tell_everybody(void)
{
	for (int i = 0; i < NODES * NODES; i++)
	{
		if (!reaches(i / NODES) || !reaches(i % NODES))
			continue;
		take_reports(i / NODES, &nodes[i % NODES].view);
		take_roster(i / NODES, &nodes[i % NODES].view);
	}
}

/* Without faults, one newcomer after the other tries again.  Returns how many have no share. */
static int
join_rest(void)
{
	int			outside = 0;

	for (int n = 0; n < NODES; n++)
	{
		tell_everybody();
		for (int m = 0; m < NODES && nodes[n].state == OUTSIDE; m++)
			begin_join(n, m);
		while (nodes[n].state == ASKING || nodes[n].state == RESERVING)
			step_newcomer(n);
		outside += nodes[n].state == OUTSIDE;
	}
	return outside;
}

void
run_history(void)
{
	int			outside = NODES;

	memset(nodes, 0, sizeof(nodes));
	total = below(2) == 0 ? 3 + below(6) : 1 << NODES;
	range.first = 1 + below(2) * below(20);
	range.last = range.first + total - 1;
	now = 1;
	nodes[0].state = MEMBER;
	nodes[0].view.rows[0] = (Row) {true, true, false, range.first, now};
	faults = true;
	for (int i = 0; i < STEPS && !has_failed(); i++)
		step(below(NODES));
	faults = false;
	for (int i = 0; i < NODES && outside > 0; i++)
		outside = join_rest();
	if (outside > 0 && total > NODES)
		fail("%d nodes get no sequence offset, though all members answer", outside);
}
