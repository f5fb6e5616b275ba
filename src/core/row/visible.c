/*-------------------------------------------------------------------------
 *
 * visible.c
 *	  Which rows are visible.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/visible.h"

/* Concurrent local writes make us look again; not for ever. */
#define MAX_ATTEMPTS	10

void
cvg_visible_add(CvgVisible *v, const CvgClaim *claim, CvgContestant row)
{
	v->contenders = cvg_grow(v->contenders, v->n, sizeof(CvgContender));
	v->rows = cvg_grow(v->rows, v->n, sizeof(CvgContestant));
	v->contenders[v->n] = (CvgContender) {*claim, CVG_FATE_OPEN};
	v->rows[v->n++] = row;
}

static void
end_contest(CvgVisible *v)
{
	if (v->rows != NULL)
	{
		pfree(v->contenders);
		pfree(v->rows);
	}
	v->rows = NULL;
	v->n = 0;
}

/* A CvgComesFirstFn. */
static bool
comes_first(int a, int b, void *arg)
{
	CvgVisible *v = arg;

	/* those that are visible are not in each other's way */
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

static void
decide(CvgVisible *v)
{
	do
	{
		for (int i = 0; i < v->n; i++)
			v->contenders[i].fate = CVG_FATE_OPEN;
		cvg_claims_decide(v->contenders, v->n, comes_first, v);
	} while (!all_writable(v));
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

/* False to look at the row again. */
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
	decide(v);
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

		end_contest(v);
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
