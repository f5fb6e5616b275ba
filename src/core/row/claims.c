/*-------------------------------------------------------------------------
 *
 * claims.c
 *	  Which of the rows that exclude each other are visible.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/claims.h"

#include <xxhash.h>

/* How often we look at a row again because of concurrent local writes. */
#define MAX_ATTEMPTS	10

/*
 * The pseudo-unit that records that a replica's write to a unit was put ahead of others this many times.
 * Each replica has its own, since of two that do so at once only one ends up with its value in the row.
 */
static uint32
ahead_unit(uint32 unit, CvgSlice replica, int times)
{
	uint32		id = (uint32) XXH3_64bits_withSeed(replica.data, replica.len, (uint64) times << 32 | unit);

	return id != 0 ? id : 1;
}

/* Were the units put ahead so many times, by the write that gave them their value? */
static bool
is_ahead(CvgSlice state, const uint32 *units, int nunits, CvgDot value, int times)
{
	for (int i = 0; i < nunits; i++)
	{
		if (cvg_rowstate_unit_dot(state, ahead_unit(units[i], value.replica, times)).stamp > value.stamp)
			return true;
	}
	return false;
}

CvgRank
cvg_claim_rank(CvgSlice state, const uint32 *units, int nunits)
{
	CvgRank		rank = {.dot = CVG_NO_DOT};

	for (int i = 0; i < nunits; i++)
		rank.dot = cvg_dot_later(rank.dot, cvg_rowstate_unit_dot(state, units[i]));
	if (nunits == 0)
		rank.dot = cvg_rowstate_birth(state);
	while (is_ahead(state, units, nunits, rank.dot, rank.ahead + 1))
		rank.ahead++;
	return rank;
}

CvgStatus
cvg_claim_go_ahead(CvgSlice state, CvgSlice replica, CvgStamp stamp, const uint32 *units, int nunits,
				   int ahead, CvgBuf *out)
{
	uint32		written[CVG_MAX_UNITS];
	int			n = 0;

	for (int times = 1; times <= ahead; times++)
	{
		for (int i = 0; i < nunits; i++)
		{
			if (n == CVG_MAX_UNITS)
				return CVG_E_LIMIT;
			written[n++] = ahead_unit(units[i], replica, times);
		}
	}
	qsort(written, n, sizeof(uint32), cvg_uint32_cmp);
	return cvg_rowstate_write_at(&(CvgLocalWrite) {.op = CVG_OP_UPDATE,.units = written,.nunits = n},
								 state, replica, stamp, out);
}

int
cvg_rank_cmp(const CvgRank *a, const CvgRank *b)
{
	if (a->ahead != b->ahead)
		return a->ahead > b->ahead ? -1 : 1;
	return cvg_dots_cmp(a->dot, b->dot);
}

int
cvg_claim_cmp(const CvgClaim *a, const CvgClaim *b)
{
	int			c = cvg_rank_cmp(&a->rank, &b->rank);

	return c != 0 ? c : cvg_slice_cmp(a->key, b->key);
}

void
cvg_claims_put(CvgClaimQueue *queue, const CvgClaim *claim)
{
	int			at = queue->n++;

	if (queue->n > queue->size)
	{
		queue->size = Max(queue->size * 2, 16);
		queue->claims = queue->claims == NULL ? palloc(queue->size * sizeof(CvgClaim)) :
			repalloc(queue->claims, queue->size * sizeof(CvgClaim));
	}
	while (at > 0 && cvg_claim_cmp(claim, &queue->claims[(at - 1) / 2]) < 0)
	{
		queue->claims[at] = queue->claims[(at - 1) / 2];
		at = (at - 1) / 2;
	}
	queue->claims[at] = *claim;
}

bool
cvg_claims_take(CvgClaimQueue *queue, CvgClaim *claim)
{
	const CvgClaim *last;
	int			at = 0;

	if (queue->n == 0)
		return false;
	*claim = queue->claims[0];
	last = &queue->claims[--queue->n];
	for (;;)
	{
		int			next = at * 2 + 1;

		if (next + 1 < queue->n &&
			cvg_claim_cmp(&queue->claims[next + 1], &queue->claims[next]) < 0)
			next++;
		if (next >= queue->n || cvg_claim_cmp(last, &queue->claims[next]) <= 0)
			break;
		queue->claims[at] = queue->claims[next];
		at = next;
	}
	queue->claims[at] = *last;
	return true;
}

/* May a row that comes first still become visible? */
static bool
must_wait(const CvgContender *rows, int n, int at, CvgComesFirstFn first, void *arg)
{
	for (int i = 0; i < n; i++)
	{
		if (rows[i].fate == CVG_FATE_OPEN && i != at && first(i, at, arg))
			return true;
	}
	return false;
}

static void
make_visible(CvgContender *rows, int n, int at, CvgComesFirstFn first, void *arg)
{
	rows[at].fate = CVG_FATE_VISIBLE;
	for (int i = 0; i < n; i++)
	{
		if (rows[i].fate == CVG_FATE_OPEN && (first(at, i, arg) || first(i, at, arg)))
			rows[i].fate = CVG_FATE_QUARANTINED;
	}
}

void
cvg_claims_decide(CvgContender *rows, int n, CvgComesFirstFn first, void *arg)
{
	for (;;)
	{
		int			earliest = -1;
		bool		any = false;

		for (int i = 0; i < n; i++)
		{
			if (rows[i].fate != CVG_FATE_OPEN)
				continue;
			if (!must_wait(rows, n, i, first, arg))
			{
				make_visible(rows, n, i, first, arg);
				any = true;
			}
			else if (earliest < 0 || cvg_claim_cmp(&rows[i].claim, &rows[earliest].claim) < 0)
				earliest = i;
		}
		if (earliest < 0)
			return;
		if (!any)				/* the open rows wait for each other in a circle */
			make_visible(rows, n, earliest, first, arg);
	}
}

/* ----------------------------------------------------------------
 *		Moving rows to where they belong
 * ----------------------------------------------------------------
 */

void
cvg_visible_add(CvgVisible *v, const CvgClaim *claim, CvgContestant row)
{
	v->contenders = cvg_grow(v->contenders, v->n, sizeof(CvgContender));
	v->rows = cvg_grow(v->rows, v->n, sizeof(CvgContestant));
	v->contenders[v->n] = (CvgContender) {*claim, CVG_FATE_OPEN};
	v->rows[v->n++] = row;
}

/* A CvgComesFirstFn. */
static bool
comes_first(int a, int b, void *arg)
{
	CvgVisible *v = arg;

	/* visible rows are never in each other's way */
	if (!v->by_column)
		return v->rows[a].visible != v->rows[b].visible && cvg_claim_cmp(&v->contenders[a].claim, &v->contenders[b].claim) < 0;
	for (int i = 0; i < v->nconstraints; i++)
	{
		const CvgClaim *x = v->ops->claim(v, a, i);
		const CvgClaim *y = v->ops->claim(v, b, i);

		if (x != NULL && y != NULL && cvg_claim_cmp(x, y) < 0 && v->ops->same(v, i, a, b))
			return true;
	}
	return false;
}

/* Drop rows that would become visible but cannot be written, so that they block nobody.  False if there were any. */
static bool
all_writable(CvgVisible *v)
{
	int			kept = 0;
	int			n = v->n;

	for (int i = 0; i < n; i++)
	{
		if (!v->rows[i].visible && v->contenders[i].fate == CVG_FATE_VISIBLE && !v->ops->is_writable(v, i))
			continue;
		v->contenders[kept] = v->contenders[i];
		v->rows[kept++] = v->rows[i];
	}
	v->n = kept;
	return kept == n;
}

/* Quarantine the losers first, to make room for the winners. */
static bool
move_rows(CvgVisible *v)
{
	for (int i = 0; i < v->n; i++)
	{
		if (v->rows[i].visible && v->contenders[i].fate == CVG_FATE_QUARANTINED && !v->ops->displace(v, i))
			return false;
	}
	for (int i = 0; i < v->n; i++)
	{
		if (!v->rows[i].visible && v->contenders[i].fate == CVG_FATE_VISIBLE && !v->ops->release(v, i))
			return false;
	}
	return true;
}

/* Decide the contest that a quarantined row is in.  False: the row must be looked at again. */
static bool
look_at_row(CvgVisible *v, CvgSlice key)
{
	if (!v->ops->begin(v, key))
		return true;
	for (int i = 0; i < (v->by_column ? v->n : 1); i++)
	{
		if (v->ops->add_neighbours(v, i))
			continue;
		v->attempts = 0;		/* there is one row less */
		return false;
	}
	do
	{
		for (int i = 0; i < v->n; i++)
			v->contenders[i].fate = CVG_FATE_OPEN;
		cvg_claims_decide(v->contenders, v->n, comes_first, v);
	} while (!all_writable(v));
	if (!move_rows(v))
		return false;
	if (v->by_column)
		v->ops->decided(v);
	return true;
}

bool
cvg_visible_decide(CvgVisible *v)
{
	CvgClaim	claim;

	while (cvg_claims_take(&v->queue, &claim))
	{
		bool		done = look_at_row(v, claim.key);

		if (v->rows != NULL)
		{
			pfree(v->contenders);
			pfree(v->rows);
		}
		v->rows = NULL;
		v->n = 0;
		if (done)
			v->attempts = 0;
		else if (++v->attempts == MAX_ATTEMPTS)
			return false;
		else
			cvg_claims_put(&v->queue, &claim);
		v->ops->queue_noted(v);
	}
	return true;
}
