/*-------------------------------------------------------------------------
 *
 * diff.c
 *	  An edit script between two sequences.
 *
 * reach[d][i] is the largest x such that (x, x - k), on diagonal
 * k = 2 * i - d, can be reached with d insertions and deletions; -1 if none.
 * Rows are kept, one after the other, to find the way back.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/diff.h"

#include <xxhash.h>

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

void
cvg_script_add(CvgScript *script, CvgDiff edit, int gap)
{
	CvgDiff    *last = script->n > 0 ? &script->edits[script->n - 1] : NULL;

	if (edit.alen == 0 && edit.blen == 0)
		return;
	if (last == NULL || edit.a - (last->a + last->alen) > gap)
		*CVG_PUSH(script->edits, script->n, script->max) = edit;
	else
		*last = (CvgDiff) {last->a, edit.a + edit.alen - last->a,
						   last->b, edit.b + edit.blen - last->b};
}

/* Add the shortest script for a range of a and b, or return false if it is too long. */
static bool
add_shortest(CvgScript *script, const uint32 *a, const uint32 *b, CvgDiff range)
{
	Diff		diff = {a + range.a, b + range.b, range.alen, range.blen, NULL, CVG_DIFF_MAX_STEPS};
	size_t		most = Min((size_t) range.alen + range.blen, CVG_DIFF_MAX_DISTANCE) + 1;
	CvgDiff    *edits;
	int			d;

	if (abs(range.alen - range.blen) > CVG_DIFF_MAX_DISTANCE)
		return false;
	diff.reach = palloc(sizeof(int) * most * (most + 1) / 2);
	edits = palloc(sizeof(CvgDiff) * most);
	d = distance(&diff);
	for (const CvgDiff *e = backtrack(&diff, d, edits + most); e < edits + most; e++)
		cvg_script_add(script, (CvgDiff) {range.a + e->a, e->alen, range.b + e->b, e->blen}, 0);
	pfree(edits);
	pfree(diff.reach);
	return d >= 0;
}

/* --- anchors --- */

/* The lengths of the runs that serve as anchors, in the order in which they are tried. */
static const int anchor_runs[] = {16, 4, 1};

/* A run of items, and where it begins. */
typedef struct Run
{
	uint32		hash;
	int			at;
} Run;

/* qsort() comparator: order runs by their hash, and then by their position. */
static int
run_cmp(const void *pa, const void *pb)
{
	const Run  *a = pa;
	const Run  *b = pb;

	return a->hash != b->hash ? CVG_SIGN_OF(a->hash, b->hash) : CVG_SIGN_OF(a->at, b->at);
}

/* Return the n runs of "len" items that begin at items[0 .. n - 1], sorted. */
static Run *
sorted_runs(const uint32 *items, int n, int len)
{
	Run		   *runs = cvg_array_alloc(n, sizeof(Run));

	for (int i = 0; i < n; i++)
		runs[i] = (Run) {(uint32) XXH3_64bits(items + i, sizeof(uint32) * len), i};
	qsort(runs, n, sizeof(Run), run_cmp);
	return runs;
}

/*
 * Pair the k-th occurrence of each run in a with its k-th in b.  Returns, for each position in a,
 * that in b plus 1, or 0.
 */
static int *
pair_runs(const uint32 *a, int na, const uint32 *b, int nb, int len)
{
	int		   *partners = cvg_array_alloc(na, sizeof(int));
	Run		   *x;
	Run		   *y;

	if (na < len || nb < len)
		return partners;
	x = sorted_runs(a, na - len + 1, len);
	y = sorted_runs(b, nb - len + 1, len);
	for (int i = 0, j = 0; i <= na - len && j <= nb - len;)
	{
		int			c = CVG_SIGN_OF(x[i].hash, y[j].hash);

		if (c == 0 && a[x[i].at] == b[y[j].at])
			partners[x[i].at] = y[j].at + 1;
		i += c <= 0;
		j += c >= 0;
	}
	pfree(x);
	pfree(y);
	return partners;
}

void
cvg_keep_ascending(int *partners, int n)
{
	int		   *ends = cvg_array_alloc(n, sizeof(int));	/* the least end of each length */
	int		   *lengths = cvg_array_alloc(n, sizeof(int));
	int			longest = 0;

	for (int i = 0; i < n; i++)
	{
		int			low = 0;

		if (partners[i] == 0)
			continue;
		for (int high = longest; low < high;)
		{
			int			middle = low + (high - low) / 2;

			if (ends[middle] < partners[i])
				low = middle + 1;
			else
				high = middle;
		}
		ends[low] = partners[i];
		lengths[i] = low + 1;
		longest = Max(longest, low + 1);
	}
	for (int i = n - 1; i >= 0; i--)
	{
		if (longest > 0 && lengths[i] == longest)
			longest--;
		else
			partners[i] = 0;
	}
	pfree(ends);
	pfree(lengths);
}

/* Return a range without the items that are equal at its ends. */
static CvgDiff
trimmed(const uint32 *a, const uint32 *b, CvgDiff r)
{
	while (r.alen > 0 && r.blen > 0 && a[r.a] == b[r.b])
		r = (CvgDiff) {r.a + 1, r.alen - 1, r.b + 1, r.blen - 1};
	while (r.alen > 0 && r.blen > 0 && a[r.a + r.alen - 1] == b[r.b + r.blen - 1])
		r = (CvgDiff) {r.a, r.alen - 1, r.b, r.blen - 1};
	return r;
}

/* Add the edits for a range of a and b.  "level" says which anchors are tried next. */
static void
add_edits(CvgScript *script, const uint32 *a, const uint32 *b, CvgDiff range, int level)
{
	CvgDiff		r = trimmed(a, b, range);
	int			i = 0;
	int			j = 0;
	int		   *partners;

	if (r.alen > 0 && r.blen > 0 && add_shortest(script, a, b, r))
		return;
	if (r.alen == 0 || r.blen == 0 || level == lengthof(anchor_runs))
	{
		cvg_script_add(script, r, 0);
		return;
	}
	partners = pair_runs(a + r.a, r.alen, b + r.b, r.blen, anchor_runs[level]);
	cvg_keep_ascending(partners, r.alen);
	partners[r.alen] = r.blen + 1;	/* the end is an anchor too */
	for (int k = 0; k <= r.alen; k++)
	{
		if (partners[k] == 0)
			continue;
		add_edits(script, a, b, (CvgDiff) {r.a + i, k - i, r.b + j, partners[k] - 1 - j},
				  level + 1);
		i = k + 1;
		j = partners[k];
	}
	pfree(partners);
}

int
cvg_diff(const uint32 *a, int na, const uint32 *b, int nb, CvgDiff **script)
{
	CvgScript	out = {palloc(sizeof(CvgDiff)), 0, 1};

	add_edits(&out, a, b, (CvgDiff) {0, na, 0, nb}, 0);
	*script = out.edits;
	return out.n;
}

/* --- items --- */

/* Return item i of a, followed by b. */
static inline CvgSlice
item_of(const CvgItems *a, const CvgItems *b, int i)
{
	const CvgItems *items = i < a->n ? a : b;
	const uint32 *start = &items->starts[i < a->n ? i : i - a->n];

	return cvg_slice(items->data + start[0], start[1] - start[0]);
}

int
cvg_diff_items(const CvgItems *a, const CvgItems *b, CvgDiff **script)
{
	int			n = a->n + b->n;
	size_t		nslots = (size_t) n * 2 + 1;
	uint32	   *slots = cvg_array_alloc(nslots, sizeof(uint32));
	uint32	   *numbers = cvg_array_alloc(n, sizeof(uint32));

	/* an item's number is the index of its first occurrence, plus 1 */
	for (int i = 0; i < n; i++)
	{
		CvgSlice	item = item_of(a, b, i);
		size_t		at = XXH3_64bits(item.data, item.len) % nslots;

		while (slots[at] != 0 && !cvg_slice_eq(item_of(a, b, (int) slots[at] - 1), item))
			at = (at + 1) % nslots;
		if (slots[at] == 0)
			slots[at] = i + 1;
		numbers[i] = slots[at];
	}
	pfree(slots);
	n = cvg_diff(numbers, a->n, numbers + a->n, b->n, script);
	pfree(numbers);
	return n;
}
