/*-------------------------------------------------------------------------
 *
 * diff.c
 *	  Shortest edit script between two texts.
 *
 * reach[d][i] is the largest x such that (x, x - k), on diagonal
 * k = 2 * i - d, can be reached with d insertions and deletions; -1 if none.
 * Rows are kept, one after the other, to find the way back.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/diff.h"

/* Bytes that are compared at once. */
#define BLOCK	256

size_t
cvg_common_start(const uint8 *a, const uint8 *b, size_t len)
{
	size_t		n = 0;

	while (n + BLOCK <= len && memcmp(a + n, b + n, BLOCK) == 0)
		n += BLOCK;
	while (n < len && a[n] == b[n])
		n++;
	return n;
}

size_t
cvg_common_end(const uint8 *a, const uint8 *b, size_t len)
{
	size_t		n = 0;

	while (n + BLOCK <= len && memcmp(a - n - BLOCK, b - n - BLOCK, BLOCK) == 0)
		n += BLOCK;
	while (n < len && a[-1 - (ptrdiff_t) n] == b[-1 - (ptrdiff_t) n])
		n++;
	return n;
}

typedef struct Diff
{
	const uint32 *a;
	const uint32 *b;
	int			na;
	int			nb;
	int		   *reach;
	int64		steps;			/* left to do */
} Diff;

static inline int *
row(const Diff *diff, int d)
{
	return diff->reach + (size_t) d * (d + 1) / 2;
}

/* The x at which the last of d steps to diagonal i ends, before any equal run; and whether it is an insertion. */
static int
last_step(const Diff *diff, int d, int i, bool *insertion)
{
	const int  *before = row(diff, d - 1);
	int			k = 2 * i - d;
	int			down = i < d ? before[i] : -1;
	int			right = i > 0 ? before[i - 1] : -1;

	if (down - k > diff->nb)
		down = -1;
	if (right >= 0)
		right = right < diff->na ? right + 1 : -1;
	*insertion = down >= right;
	return Max(down, right);
}

/* The number of steps needed, -1 if there are too many. */
static int
distance(Diff *diff)
{
	bool		insertion;

	for (int d = 0; d <= CVG_DIFF_MAX_DISTANCE; d++)
	{
		for (int i = 0; i <= d; i++)
		{
			int			x = d == 0 ? 0 : last_step(diff, d, i, &insertion);
			int			y = x - (2 * i - d);
			int			start = x;

			while (x >= 0 && x < diff->na && y < diff->nb &&
				   diff->a[x] == diff->b[y])
			{
				x++;
				y++;
			}
			row(diff, d)[i] = x;
			if (x == diff->na && y == diff->nb)
				return d;
			diff->steps -= 1 + x - start;
		}
		if (diff->steps < 0)
			break;
	}
	return -1;
}

/* Walk the d steps backwards, building the script downwards from "end".  Returns its first edit. */
static CvgDiff *
backtrack(const Diff *diff, int d, CvgDiff *end)
{
	CvgDiff    *first = end;

	for (int i = (diff->na - diff->nb + d) / 2; d > 0; d--)
	{
		bool		insertion;
		int			x = last_step(diff, d, i, &insertion);
		int			y = x - (2 * i - d);

		if (first == end || first->a != x || first->b != y)
			*--first = (CvgDiff) {x, 0, y, 0};
		if (insertion)
			*first = (CvgDiff) {x, first->alen, y - 1, first->blen + 1};
		else
			*first = (CvgDiff) {x - 1, first->alen + 1, y, first->blen};
		i -= !insertion;
	}
	return first;
}

int
cvg_diff(const uint32 *a, int na, const uint32 *b, int nb, CvgDiff **script)
{
	Diff		diff;
	CvgDiff    *edits = palloc(sizeof(CvgDiff) * (CVG_DIFF_MAX_DISTANCE + 1));
	CvgDiff    *end = edits + CVG_DIFF_MAX_DISTANCE + 1;
	CvgDiff    *first = end;
	int			head = 0;

	while (head < Min(na, nb) && a[head] == b[head])
		head++;
	for (; Min(na, nb) > head && a[na - 1] == b[nb - 1]; nb--)
		na--;
	diff = (Diff) {a + head, b + head, na - head, nb - head, NULL, CVG_DIFF_MAX_STEPS};
	if (diff.na > 0 && diff.nb > 0 && abs(diff.na - diff.nb) <= CVG_DIFF_MAX_DISTANCE)
	{
		diff.reach = palloc(sizeof(int) * (CVG_DIFF_MAX_DISTANCE + 1) * (CVG_DIFF_MAX_DISTANCE + 2) / 2);
		first = backtrack(&diff, distance(&diff), end);
		pfree(diff.reach);
	}
	/* without a script, replace all that lies between the common ends */
	if (first == end && (diff.na > 0 || diff.nb > 0))
		*--first = (CvgDiff) {0, diff.na, 0, diff.nb};
	for (int i = 0; i < end - first; i++)
		edits[i] = (CvgDiff) {head + first[i].a, first[i].alen, head + first[i].b, first[i].blen};
	*script = edits;
	return end - first;
}
