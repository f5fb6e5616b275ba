/*
 * compare.c: two nodes are compared in a row while everybody writes.  Nothing is ever
 * lost in here but with a disk, so whoever finds a difference between others is wrong.
 *
 * At the end somebody writes past the extension: what is done about it then.
 */
#include "sim.h"
#include "../unit/cell.h"

#define COMPARE_EVERY	(15 * MS)

typedef struct Look
{
	Node	   *node;
	uint32		epoch;
	int			key;
	bool		two_places;		/* quarantined, and used again: no verdict yet */
	CvgStamp	horizon[MAX_IDS];
	Fetched		seen;
} Look;

/* Random numbers of its own: a history is the same whether it is looked at or not. */
static uint64
dice(void)
{
	static uint64 state;
	static int64 at;
	uint64		z;

	if (at != w.now)
		state = w.cfg.seed + (uint64) w.now;
	at = w.now;
	z = (state += UINT64CONST(0x9e3779b97f4a7c15));
	z = (z ^ (z >> 30)) * UINT64CONST(0xbf58476d1ce4e5b9);
	return z ^ (z >> 31);
}

static void
read_horizon(Look *look)
{
	memcpy(look->horizon, look->node->shm.horizon, sizeof(look->horizon));
	look->horizon[look->node->mem.self] = visible_horizon(look->node);
}

static void
look_at_row(Look *look, Node *node, int key)
{
	const Db   *db = &node->mem;

	look->node = node;
	look->epoch = node->epoch;
	look->key = key;
	read_horizon(look);
	fetch_answer(node, key, &look->seen);
	look->two_places = db->quarantined[key].row.present &&
		(db->live[key].present || db->tomb[key].present);
}

static CvgRowView
sight_of(const Look *look)
{
	CvgRowView	sight = {.horizon = clock_bytes(look->horizon),.deleted = look->seen.found == 2,
	.stable = clock_bytes(look->seen.stable)};

	if (look->seen.found != 0)
		sight.state = look->seen.row.state;
	return sight;
}

static bool
can_be_asked(Node *node)
{
	return node->exists && node->shm.ready && !node->set_back && !node->past_lost && !node->joined;
}

static void
compare(void *arg)
{
	Look	   *first = arg;
	Look		second;
	Node	   *node = &w.nodes[dice() % MAX_NODES];
	CvgRowView	a;
	CvgRowView	b;
	CvgDifference difference;

	if (node == first->node || !can_be_asked(node) || first->node->epoch != first->epoch ||
		is_confused(first->key, &first->seen.seen))
		return;
	look_at_row(&second, node, first->key);
	if (first->two_places || second.two_places || is_confused(first->key, &second.seen.seen))
		return;
	if (MUTANT(M_LATE_HORIZON))
		read_horizon(first);
	a = sight_of(first);
	b = sight_of(&second);
	difference = cvg_row_difference(&a, &b);
	COUNT(compared);
	if (difference == CVG_ROWS_IN_FLIGHT)
		COUNT(undecided);
	else if (difference != CVG_ROWS_EQUAL)
		fail(first->key, "%s and %s are said to differ in row %d (%d): %s / %s", first->node->name,
			 node->name, first->key, (int) difference, show_row(first->key, &first->seen.row),
			 show_row(first->key, &second.seen.row));
}

/* ---- what is done about a difference ---- */

#define NCOPIES	3

/* A row on one node. */
typedef struct Copy
{
	int			value;			/* 0: it is not there */
	CvgSlice	state;			/* empty: it was written past the extension */
	CvgSlice	grave;			/* its tombstone; beside the row if somebody has put that back */
} Copy;

typedef enum Damage
{
	PUT_BACK,					/* a row over its tombstone, with the state that it had */
	PUT_BACK_BARE,				/* ... with none */
	DELETE_LOST,				/* the row is there, and only others have its tombstone */
	DELETE_FORGOTTEN,			/* ... and nobody has it */
	BARE_FORGOTTEN,				/* nor has the row a state, like one that was never replicated */
	DEFAULT_FORGOTTEN,			/* ... but the default one */
	ROW_LOST,
	UPDATE_LOST,
	OLD_ROW_LOST,				/* so old that it could have been deleted and forgotten */
	VALUE_FLIPPED,
	NDAMAGES
} Damage;

typedef struct Scene
{
	CvgOnDelete policy;
	CvgStamp	latest;
	CvgSlice	horizon;		/* all have everything */
	CvgSlice	stable;
	Copy		copies[NCOPIES];
	bool		by_hand;		/* a person has caused the damage, and that is on record */
	CvgSlice	by_default;		/* the table's default state, if it has one */
} Scene;

static CvgSlice
write_to(Scene *s, char op, CvgSlice old, int id)
{
	static CvgBuf out;
	CvgSlice	replica = w.ids[id].slice;
	uint32		unit = 1;
	CvgStatus	status;

	cvg_buf_reset(&out);
	s->latest++;
	if (op == 'I')
		status = cvg_rowstate_insert(old, replica, s->latest,
									 s->policy == CVG_ON_DELETE_DELETE_WINS &&
										 cvg_rowstate_ever_deleted(old),
									 &out);
	else if (op == 'D')
		status = cvg_rowstate_delete(old, replica, s->latest, &out);
	else
		status = cvg_rowstate_update(old, replica, s->latest, &unit, 1, &out);
	if (status != CVG_OK)
		fail(-1, "a row that was damaged cannot be written");
	return sim_keep(cvg_buf_slice(&out));
}

static CvgSlice
join_states(CvgSlice a, CvgSlice b)
{
	static CvgBuf out;

	if (a.len == 0 || b.len == 0)
		return a.len == 0 ? b : a;
	cvg_buf_reset(&out);
	if (cvg_rowstate_merge(a, b, &out) != CVG_OK)
		fail(-1, "the states of a row that was damaged do not merge");
	return sim_keep(cvg_buf_slice(&out));
}

static void
set_horizons(Scene *s, bool forgotten)
{
	CvgStamp	all[MAX_IDS] = {0};

	for (int i = 0; i < w.nids; i++)
		all[i] = s->latest;
	s->horizon = clock_bytes(all);
	if (!forgotten)
		memset(all, 0, sizeof(all));
	s->stable = clock_bytes(all);
}

static void
damage(Scene *s, Damage what, Copy *it)
{
	CvgSlice	inserted = write_to(s, 'I', (CvgSlice) {NULL, 0}, 0);
	CvgSlice	updated = write_to(s, 'U', inserted, 1);
	bool		deleted = what < ROW_LOST;
	Copy		usual = {deleted ? 0 : 2, updated, {NULL, 0}};

	if (deleted)
		usual = (Copy) {.grave = write_to(s, 'D', updated, (int) (dice() % 2))};
	for (int i = 0; i < NCOPIES; i++)
		s->copies[i] = usual;
	set_horizons(s,
				 (what >= DELETE_FORGOTTEN && what <= DEFAULT_FORGOTTEN) || what == OLD_ROW_LOST);
	if (what == DEFAULT_FORGOTTEN || what == VALUE_FLIPPED)
		s->by_default = what == VALUE_FLIPPED ? updated : inserted;
	if (what == ROW_LOST || what == OLD_ROW_LOST)
		*it = (Copy) {0};
	else if (what == VALUE_FLIPPED)
		it->value = 1;
	else
	{
		it->value = 1;
		it->state = what == PUT_BACK_BARE || what == BARE_FORGOTTEN ? (CvgSlice) {NULL, 0} :
																	  inserted;
	}
	if (what == DELETE_LOST)
		it->grave.len = 0;
}

/* As api/compare/differences.c; a peer does not tell of a tombstone beside a row. */
static CvgRowView
sight_of_copy(const Scene *s, const Copy *copy, bool here)
{
	CvgRowView	sight = {.horizon = s->horizon,.stable = s->stable};
	bool		buried = copy->grave.len > 0 && !cvg_rowstate_covered(copy->grave, s->stable);

	sight.vouches = !s->by_hand;
	sight.by_default = copy->state.len > 0 && cvg_slice_eq(copy->state, s->by_default);
	sight.by_hand = copy->value != 0 && (copy->state.len == 0 || buried);
	sight.deleted = buried && (copy->value == 0 || here);
	if (sight.deleted)
		sight.state = copy->grave;
	else if (copy->value != 0 && !sight.by_hand)
		sight.state = copy->state;
	return sight;
}

/* All nodes get what one of them has of the row. */
static void
tell_all(Scene *s, const Copy *from)
{
	Copy		told = *from;
	CvgSlice	news = told.value != 0 ? told.state : told.grave;

	for (int i = 0; i < NCOPIES; i++)
	{
		Copy	   *copy = &s->copies[i];
		CvgSlice	old = copy->value != 0 ? copy->state : copy->grave;
		CvgSlice	both = join_states(old, news);

		if (!cvg_rowstate_alive(both, s->policy))
			*copy = (Copy) {.grave = both};
		else if (old.len == 0 || cvg_rowstate_compare(news, old) != CVG_BEFORE)
			*copy = (Copy) {told.value,both};
	}
}

/* As api/compare/votes.c. */
static void
vote(Scene *s, Copy *here)
{
	CvgRowView	ours = sight_of_copy(s, here, true);
	const Copy *first = NULL;
	int			votes = 0;

	for (const Copy *there = s->copies; there < s->copies + NCOPIES; there++)
	{
		CvgRowView	theirs = sight_of_copy(s, there, false);
		CvgDifference difference = cvg_row_difference(&ours, &theirs);

		/* with the row read last, as the second pass of a comparison does */
		if (difference == CVG_ROWS_IN_FLIGHT && cvg_row_difference(&theirs, &ours) == CVG_GONE)
			difference = CVG_GONE;
		if (difference == CVG_ROWS_EQUAL && here->value != 0 && there->value != here->value)
			difference = CVG_DIFFERS_CONTENT;
		if (there == here || !cvg_row_is_vote(difference, &ours, &theirs))
			continue;
		first = first != NULL ? first : there;
		votes += there->value == first->value;
	}
	if (first != NULL && cvg_votes_decide(votes, NCOPIES))
		*here = (Copy) {first->value, first->state, here->grave};
}

static void
mend(Scene *s, Copy *here, Copy *there)
{
	CvgRowView	a = sight_of_copy(s, here, true);
	CvgRowView	b = sight_of_copy(s, there, false);
	CvgDifference difference = cvg_row_difference(&a, &b);
	int			what = cvg_row_repair_actions(difference, &a, &b, CVG_KEEP_PROVEN);

	if (what & CVG_REPAIR_RELOG_HERE)
		tell_all(s, here);
	if (what & CVG_REPAIR_RELOG_THERE)
		tell_all(s, there);
	if (what & ~(CVG_REPAIR_RELOG_HERE | CVG_REPAIR_RELOG_THERE))
		fail(-1, "a row is written or deleted without being asked");
	if (what == 0)
		vote(s, here);
}

/* No healthy node changes.  The damaged one ends like them, unless it may differ on purpose. */
static void
check_mended(const Scene *s, Damage what, int it)
{
	bool		clocks_decide = what == DELETE_LOST || what == ROW_LOST || what == UPDATE_LOST;

	for (int i = 0; i < NCOPIES; i++)
	{
		int			expected = what < ROW_LOST ? 0 : 2;

		if (i == it && (s->by_hand || what == BARE_FORGOTTEN || what == DEFAULT_FORGOTTEN) &&
			!clocks_decide)
			expected = what == OLD_ROW_LOST ? 0 : 1;
		if (s->copies[i].value != expected)
			fail(-1,
				 "damage %d at node %d, on_delete %d: node %d has %d when all have compared the "
				 "row, and should have %d",
				 (int) what, it, (int) s->policy, i, s->copies[i].value, expected);
	}
}

static void
check_mending(void)
{
	for (int i = 0; i < NDAMAGES * 6; i++)
	{
		Scene		s = {.policy = (CvgOnDelete) (i / NDAMAGES % 3),.latest = 1000,
						 .by_hand = i >= NDAMAGES * 3};
		Damage		what = (Damage) (i % NDAMAGES);
		int			it = (int) (dice() % NCOPIES);
		int			first = (int) (dice() % NCOPIES);

		damage(&s, what, &s.copies[it]);
		for (int k = 0; k < 2 * NCOPIES * NCOPIES; k++)
		{
			int			here = (first + k) % NCOPIES;
			int			there = (here + 1 + k / NCOPIES % (NCOPIES - 1)) % NCOPIES;

			mend(&s, &s.copies[here], &s.copies[there]);
		}
		check_mended(&s, what, it);
	}
}

void
compare_later(void *arg)
{
	Node	   *node = &w.nodes[dice() % MAX_NODES];

	if (w.quiet)
	{
		check_mending();
		return;
	}
	if (can_be_asked(node))
	{
		Look	   *look = sim_alloc(sizeof(Look));

		look_at_row(look, node, (int) (dice() % w.cfg.nkeys));
		at(1 + (int64) (dice() % (30 * MS)), compare, look);
	}
	at(COMPARE_EVERY, compare_later, NULL);
}
