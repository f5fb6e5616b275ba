/*
 * Which rows are visible: rows are written at random, and those quarantined looked at
 * by the rule of claims.h; what comes out must be the definition.  And what a node
 * with quarantined rows may say of its horizon.
 */
#include "recode.h"
#include "core/row/claims.h"

#define MAX_ROWS	8

typedef struct TestRow
{
	bool		alive;
	int64		stamp;			/* of its claim */
	int			u;				/* two unique columns */
	int			v;
	bool		fails_check;
	bool		quarantined;
	uint32		reason_of;		/* rows, as bits */
} TestRow;

static TestRow rows[MAX_ROWS];
static const uint8 keys[MAX_ROWS] = {0, 1, 2, 3, 4, 5, 6, 7};
static CvgClaimQueue queue;

static CvgClaim
claim_of(int i)
{
	CvgClaim	claim = {{{cvg_slice_cstring("r"), rows[i].stamp}}, cvg_slice(&keys[i], 1)};

	return claim;
}

static bool
exclude(int i, int j)
{
	return i != j && rows[i].alive && rows[j].alive &&
		(rows[i].u == rows[j].u || rows[i].v == rows[j].v);
}

static bool
before(int i, int j)
{
	return rows[i].stamp != rows[j].stamp ? rows[i].stamp < rows[j].stamp : i < j;
}

/* The definition: visible iff no visible row of smaller rank is in its way. */
static bool
should_be_visible(int i)
{
	int			j;

	if (!rows[i].alive || rows[i].fails_check)
		return false;
	for (j = 0; j < MAX_ROWS; j++)
	{
		if (exclude(i, j) && before(j, i) && should_be_visible(j))
			return false;
	}
	return true;
}

static void
note(uint32 which)
{
	int			i;

	for (i = 0; i < MAX_ROWS; i++)
	{
		CvgClaim	claim = claim_of(i);

		if ((which & (1u << i)) && rows[i].alive && rows[i].quarantined)
			cvg_claims_put(&queue, &claim);
	}
}

static void
quarantine(int i)
{
	rows[i].quarantined = true;
	note(1u << i | rows[i].reason_of);
}

/* Look at a row that is quarantined. */
static void
look(int i)
{
	int			j;

	if (!rows[i].quarantined || rows[i].fails_check)
		return;
	for (j = 0; j < MAX_ROWS; j++)
	{
		if (exclude(i, j) && !rows[j].quarantined && before(j, i))
		{
			rows[j].reason_of |= 1u << i;
			return;
		}
	}
	for (j = 0; j < MAX_ROWS; j++)
	{
		if (exclude(i, j) && !rows[j].quarantined)
			quarantine(j);
	}
	rows[i].quarantined = false;
}

/* Insert, update or delete a row as apply does. */
static void
write_row(int i, int64 stamp)
{
	TestRow    *row = &rows[i];
	bool		was_visible = row->alive && !row->quarantined;
	int			j;

	row->alive = unit_below(4) != 0;
	row->stamp = stamp;
	if (unit_below(4) != 0)		/* or it claims the same anew */
	{
		row->u = unit_below(4);
		row->v = 10 + unit_below(5);
		row->fails_check = unit_below(6) == 0;
	}
	if (was_visible)
		note(row->reason_of);
	if (!row->alive)
	{
		row->quarantined = false;
		return;
	}
	row->quarantined |= row->fails_check;
	for (j = 0; j < MAX_ROWS; j++)
		row->quarantined |= exclude(i, j) && !rows[j].quarantined;
	if (row->quarantined)
		quarantine(i);
}

static void
test_random(void)
{
	CvgClaim	claim;
	bool		same = true;
	bool		ordered = true;
	int			writes = 1 + unit_below(3);
	int			step;
	int			i;

	memset(rows, 0, sizeof(rows));
	for (step = 1; step < 20 && same; step++)
	{
		/* concurrent writes do not come in the order of their stamps */
		for (i = 0; i < writes; i++)
			write_row(unit_below(MAX_ROWS), 1 + unit_below(10 * step));
		while (cvg_claims_take(&queue, &claim))
		{
			ordered &= queue.n == 0 || cvg_claim_cmp(&claim, &queue.claims[0]) <= 0;
			look(*claim.key.data);
		}
		for (i = 0; i < MAX_ROWS; i++)
			same &= (rows[i].alive && !rows[i].quarantined) == should_be_visible(i);
	}
	CHECK(same, "the visible set is the one by definition");
	CHECK(ordered, "the earliest claim comes first");
}

/* ---- claims of different ages ---- */

#define NCLAIMS		3

typedef struct Claimant
{
	int			values[NCLAIMS];
	int64		since[NCLAIMS];
	uint8		key;
} Claimant;

static bool
comes_first(int a, int b, void *arg)
{
	const Claimant *all = arg;

	for (int c = 0; c < NCLAIMS; c++)
	{
		if (all[a].values[c] == all[b].values[c] && all[a].since[c] < all[b].since[c])
			return true;
	}
	return false;
}

/* Does a row stand in its own way, by those that come before it? */
static bool
in_a_circle(const Claimant *all, int n, int at, uint32 path)
{
	for (int i = 0; i < n; i++)
	{
		if (i != at && comes_first(i, at, unconstify(Claimant *, all)) &&
			((path & (1u << i)) || in_a_circle(all, n, i, path | 1u << i)))
			return true;
	}
	return false;
}

/* The visible rows, as keys in bits. */
static uint32
decide(const Claimant *all, int n)
{
	CvgContender contenders[MAX_ROWS];
	uint32		visible = 0;

	for (int i = 0; i < n; i++)
	{
		int64		latest = Max(Max(all[i].since[0], all[i].since[1]), all[i].since[2]);

		contenders[i] = (CvgContender) {{{{cvg_slice_cstring("r"), latest}}, cvg_slice(&all[i].key, 1)}, CVG_FATE_OPEN};
	}
	cvg_claims_decide(contenders, n, comes_first, unconstify(Claimant *, all));
	for (int i = 0; i < n; i++)
		visible |= contenders[i].fate == CVG_FATE_VISIBLE ? 1u << all[i].key : 0;
	return visible;
}

static void
test_decide(void)
{
	Claimant	all[MAX_ROWS];
	Claimant	turned[MAX_ROWS];
	int			n = 2 + unit_below(MAX_ROWS - 1);
	bool		right = true;
	uint32		visible;

	for (int i = 0; i < n; i++)
	{
		all[i].key = i;
		for (int c = 0; c < NCLAIMS; c++)
		{
			all[i].values[c] = unit_below(4);
			all[i].since[c] = 1 + unit_below(100) * MAX_ROWS + i;
		}
	}
	for (int i = 0; i < n; i++)
		turned[i] = all[n - 1 - i];
	visible = decide(all, n);
	CHECK(visible == decide(turned, n), "the order in which rows are looked at does not matter");
	for (int i = 0; i < n; i++)
	{
		bool		first = false;
		bool		any = false;

		for (int j = 0; j < n; j++)
		{
			if (i == j || !(visible & (1u << j)))
				continue;
			first |= comes_first(j, i, all);
			any |= comes_first(j, i, all) || comes_first(i, j, all);
		}
		right &= ((visible & (1u << i)) != 0) == !any;
		if (!in_a_circle(all, n, i, 1u << i))
			right &= ((visible & (1u << i)) != 0) == !first;
	}
	CHECK(right, "visible are those, and all of those, in whose way no visible row is that comes first");
}

/* Three rows, each first with one value and second with another. */
static void
test_circle(void)
{
	Claimant	all[3] = {
		{{1, 2, 7}, {10, 90, 5}, 0},	/* the one that has moved last */
		{{8, 2, 3}, {1, 40, 50}, 1},
		{{1, 9, 3}, {20, 2, 30}, 2},
	};

	CHECK(decide(all, 3) == 1u << 2, "the latest claim of the third row is the earliest");
}

static void
test_rank(void)
{
	CvgBuf		born;
	CvgBuf		state;
	uint32		units[2] = {7, 9};
	uint32		other = 11;
	CvgRank		rank;

	cvg_buf_init(&born);
	cvg_buf_init(&state);
	cvg_rowstate_insert(cvg_slice(NULL, 0), cvg_slice_cstring("a"), 10, false, &born);
	rank = cvg_claim_rank(cvg_buf_slice(&born), units, 2);
	CHECK(rank.dot.stamp == 10, "the claim of an insert");
	cvg_rowstate_update(cvg_buf_slice(&born), cvg_slice_cstring("b"), 20, units + 1, 1, &state);
	CHECK(cvg_claim_rank(cvg_buf_slice(&state), units, 2).dot.stamp == 20, "a claim by an update");
	CHECK(cvg_claim_rank(cvg_buf_slice(&state), units, 1).dot.stamp == 10, "of another column");
	CHECK(cvg_claim_rank(cvg_buf_slice(&state), &other, 1).dot.stamp == 10);
	CHECK(cvg_claim_rank(cvg_buf_slice(&state), NULL, 0).dot.stamp == 10, "no claims: as old as the row");
	cvg_buf_free(&born);
	cvg_buf_free(&state);
}

int
main(void)
{
	int			i;

	unit_start(1);
	test_rank();
	test_circle();
	for (i = 0; i < 20000; i++)
	{
		test_random();
		test_decide();
	}
	if (queue.claims != NULL)
		pfree(queue.claims);
	return unit_done();
}
