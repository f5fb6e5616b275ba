/*
 * check_quarantined.c: what must hold of rows that exclude each other.
 *
 * From the writes alone, as in check.c: which rows are alive, what they claim,
 * and since when.  A row may be visible if it fails no CHECK, and no row that
 * has claimed one of its values earlier may be.  Where rows come before each other in a circle, some
 * row must be in the way of each that is quarantined; that it is the same on all nodes is
 * checked at the end.
 */
#include "contest.h"

const Row *
whole_row(const Db *db, int key)
{
	return db->live[key].present ? &db->live[key] : &db->quarantined[key].row;
}

bool
quarantined_anywhere(void)
{
	int			i;
	int			k;

	for (i = 0; i < MAX_NODES && w.cfg.rivals != 0; i++)
	{
		for (k = 0; k < w.cfg.nkeys && w.nodes[i].running; k++)
		{
			if (w.nodes[i].mem.quarantined[k].row.present)
				return true;
		}
	}
	return false;
}

/* A row that is quarantined is what its writes make it, and alive. */
static void
check_quarantined_row(Node *node, int key)
{
	const Quarantined *quarantined = &node->mem.quarantined[key];
	int			values[NCOLS];
	Op		   *last;
	Op		   *claims[NCOLS];

	if (!quarantined->row.present || is_confused(key, &node->mem.seen[key]))
		return;
	COUNT(checks);
	if (!oracle(key, &quarantined->writes, values, &last, claims))
		fail(key, "%s: row %d is quarantined, and should be dead: %s", node->name, key,
			 show_row(key, &quarantined->row));
	else if (memcmp(values, quarantined->row.values, sizeof(values)) != 0)
		fail(key, "%s: row %d, quarantined, is %s, and should be x=%d y=%d z=%d", node->name, key,
			 show_row(key, &quarantined->row), values[0], values[1], values[2]);
}

/* Two visible rows of one value, or one that fails the CHECK? */
static void
check_constraints(Node *node, int key)
{
	const Row  *row = &node->mem.live[key];
	int			k;

	if (!row->present)
		return;
	if (fails_check(node, key, row))
		fail(key, "%s: row %d is visible, and fails a CHECK: %s", node->name, key, show_row(key, row));
	for (k = 0; k < w.cfg.nkeys; k++)
	{
		const Row  *other = &node->mem.live[k];

		if (k != key && RIVAL(k) && other->present && same_claims(other->values, row->values) != 0)
			fail(key, "%s: rows %d and %d are both visible: %s / %s", node->name, key, k,
				 show_row(key, row), show_row(k, other));
	}
}

typedef struct Alive
{
	int			key;
	int			values[NCOLS];
	Op		   *claims[NCOLS];
	bool		barred;
} Alive;

static bool
is_before(const Op *a, const Op *b, int column)
{
	if (a->ahead[column] != b->ahead[column])
		return a->ahead[column] > b->ahead[column];
	return cvg_dot_cmp(a->stamp, w.ids[a->id].slice, b->stamp, w.ids[b->id].slice) < 0;
}

void
check_is_ahead(Txn *t, int key, const Row *row, Op *op)
{
	for (int c = 0; c < unique_columns(); c++)
	{
		int			ahead = 0;

		for (int k = 0; k < w.cfg.nkeys && (op->columns & (1 << c)); k++)
		{
			const Quarantined *waiting = txn_quarantined(t, k);
			int			values[NCOLS];
			Op		   *last;
			Op		   *claims[NCOLS];

			if (RIVAL(k) && k != key && waiting->row.present && waiting->row.values[c] == row->values[c] &&
				oracle(k, &waiting->writes, values, &last, claims) && is_before(claims[c], op, c))
				ahead = Max(ahead, claims[c]->ahead[c] + 1);
		}
		for (int i = 0; i < NCOLS; i++)
		{
			if (w.descs[key].columns[1 + i].unit == w.descs[key].columns[1 + c].unit)
				op->ahead[i] = Max(op->ahead[i], ahead);
		}
	}
}

static bool
claims_before(const Alive *a, const Alive *b)
{
	uint32		same = same_claims(a->values, b->values);

	for (int c = 0; c < NCOLS; c++)
	{
		if ((same & (1u << c)) && is_before(a->claims[c], b->claims[c], c))
			return true;
	}
	return false;
}

/* Does a row come before itself, by way of others? */
static bool
in_a_circle(const Alive *rows, int n, int at, uint32 path)
{
	for (int i = 0; i < n; i++)
	{
		if (i != at && claims_before(&rows[i], &rows[at]) &&
			((path & (1u << i)) || in_a_circle(rows, n, i, path | (1u << i))))
			return true;
	}
	return false;
}

/* The definition, where there is no circle. */
static bool
should_be_visible(const Alive *rows, int n, int at)
{
	int			i;

	if (rows[at].barred)
		return false;
	for (i = 0; i < n; i++)
	{
		if (i != at && claims_before(&rows[i], &rows[at]) && should_be_visible(rows, n, i))
			return false;
	}
	return true;
}

/* ... and where there is. */
static bool
has_no_visible_rival(const Node *node, const Alive *rows, int n, int at)
{
	for (int i = 0; i < n; i++)
	{
		if (i != at && same_claims(rows[i].values, rows[at].values) != 0 && node->mem.live[rows[i].key].present)
			return false;
	}
	return !rows[at].barred;
}

/* Of the writes applied here: who should be visible is, and who should not is quarantined. */
void
check_visible_set(Node *node)
{
	Alive		rows[MAX_KEYS];
	int			n = 0;
	int			i;
	int			k;

	for (k = 0; k < w.cfg.nkeys; k++)
	{
		int			values[NCOLS];
		Op		   *last;
		Row			row = {0};

		/* such a row may be in the way of others even if it should be dead */
		if (RIVAL(k) && is_confused(k, &node->mem.seen[k]))
			return;
		if (!RIVAL(k) || !oracle(k, &node->mem.seen[k], values, &last, rows[n].claims))
			continue;
		memcpy(row.values, values, sizeof(values));
		memcpy(rows[n].values, values, sizeof(values));
		rows[n].key = k;
		rows[n++].barred = fails_check(node, k, &row);
	}
	COUNT(decided);
	for (i = 0; i < n; i++)
	{
		bool		visible = in_a_circle(rows, n, i, 1u << i) ? has_no_visible_rival(node, rows, n, i) :
			should_be_visible(rows, n, i);
		int			key = rows[i].key;

		if (node->mem.live[key].present != visible)
			fail(key, "%s: row %d, x=%d, should %sbe visible", node->name, key, rows[i].values[0],
				 visible ? "" : "not ");
		if (node->mem.quarantined[key].row.present == visible)
			fail(key, "%s: row %d, x=%d, is %s", node->name, key, rows[i].values[0],
				 visible ? "quarantined and visible" : "nowhere");
	}
}

/*
 * A commit has become visible.  Once all that is quarantined has been looked at, all
 * is where it should be after each commit that applies something, until
 * somebody writes locally.  Nothing is said when others have written since it was
 * decided; but if they have applied something too, it must be so after the next.
 */
void
check_rivals(Node *node, const Record *r)
{
	uint32		written = (r->live_set | r->quarantined_set) & w.cfg.rivals;
	bool		alone = r->rivals_seen == node->rivals_changed;
	int			k;

	if (r->swept && alone)
		node->rivals_settled = true;
	else if (written != 0 && r->rivals_seen < 0)
		node->rivals_settled = nothing_quarantined(node);
	if (written == 0)
		return;
	for (k = 0; k < w.cfg.nkeys && w.failure == NULL; k++)
	{
		if ((written & (1u << k)) == 0)
			continue;
		check_quarantined_row(node, k);
		check_constraints(node, k);
	}
	if (w.failure == NULL && alone && node->rivals_settled)
		check_visible_set(node);
	node->rivals_changed++;
}
