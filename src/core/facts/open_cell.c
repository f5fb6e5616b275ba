/*-------------------------------------------------------------------------
 *
 * open_cell.c
 *	  What all shapes do with the facts of a decoded cell.
 *
 * open_cell.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/facts/open_cell.h"

/* How many removals a cell keeps, without and with CVG_FACT_LASTING. */
static const int kept_removals[] = {32, 1000};

/* The oldest are among them, since a node may have got their items just before it went away. */
#define KEPT_OLDEST		8

/* --- facts --- */

int
cvg_strand_cmp(const CvgFact *a, const CvgFact *b)
{
	if (a->key != b->key)
		return CVG_SIGN_OF(a->key, b->key);
	if (a->kind != b->kind)
		return CVG_SIGN_OF(a->kind, b->kind);
	if (a->by != b->by)
		return CVG_SIGN_OF(a->by, b->by);
	return a->slot != b->slot ? CVG_SIGN_OF(a->slot, b->slot) : cvg_dots_cmp(a->dot, b->dot);
}

/* Order the facts of a cell. */
static int
fact_cmp(const CvgFact *a, const CvgFact *b)
{
	int			c = cvg_strand_cmp(a, b);

	if (c != 0)
		return c;
	return a->from != b->from ? CVG_SIGN_OF(a->from, b->from) :
		CVG_SIGN_OF(a->flags & CVG_FACT_STORED_FLAGS, b->flags & CVG_FACT_STORED_FLAGS);
}

#define ST_SORT sort_any_facts
#define ST_ELEMENT_TYPE CvgFact
#define ST_COMPARE(a, b) ((a)->key != (b)->key ? CVG_SIGN_OF((a)->key, (b)->key) : fact_cmp(a, b))
#define ST_SCOPE static
#define ST_DEFINE
#include "lib/sort_template.h"

CvgFact
cvg_fact_take(CvgShape shape, CvgFact *fact, uint32 n)
{
	CvgFact		first = *fact;

	Assert(n <= fact->len);
	first.len = n;
	if (n < fact->len && fact->bytes.len > 0)
	{
		first.bytes.len = shape == CVG_SHAPE_TEXT ? n : 0;
		for (uint32 i = 0; shape == CVG_SHAPE_LIST && i < n; i++)
			first.bytes.len += strlen((const char *) first.bytes.data + first.bytes.len) + 1;
		fact->bytes = cvg_slice(first.bytes.data + first.bytes.len,
								fact->bytes.len - first.bytes.len);
	}
	fact->from += n;
	fact->position += n;
	fact->len -= n;
	return first;
}

/* Sort facts.  Usually a few were appended to many that are sorted. */
static void
sort_facts(CvgArena *mem, CvgFact *facts, int n)
{
	int			nhead = 1;
	int			ntail;
	CvgFact    *tail;

	while (nhead < n && fact_cmp(&facts[nhead - 1], &facts[nhead]) <= 0)
		nhead++;
	if (nhead >= n)
		return;
	ntail = n - nhead;
	if (ntail > nhead)
	{
		sort_any_facts(facts, n);
		return;
	}
	tail = cvg_arena_bytes(mem, sizeof(CvgFact) * ntail);
	sort_any_facts(memcpy(tail, facts + nhead, sizeof(CvgFact) * ntail), ntail);
	while (ntail > 0)
		facts[--n] = nhead > 0 && fact_cmp(&facts[nhead - 1], &tail[ntail - 1]) > 0 ?
			facts[--nhead] : tail[--ntail];
}

void
cvg_cell_sort(CvgOpenCell *cell)
{
	CvgFact    *facts = cell->facts.at;
	int			n = 0;

	sort_facts(cell->mem, facts, cell->facts.n);
	cvg_vector_foreach(CvgFact, f, cell->facts)
	{
		uint32		end = n > 0 ? facts[n - 1].from + facts[n - 1].len : 0;

		if (end > f->from && facts[n - 1].key == f->key && cvg_strand_cmp(&facts[n - 1], f) == 0)
			(void) cvg_fact_take(cell->shape, f, Min(end - f->from, f->len));
		if (f != &facts[n])
			facts[n] = *f;
		n += f->len > 0;
	}
	cell->facts.n = n;
}

CvgOpenCell
cvg_cell_copy(const CvgOpenCell *cell)
{
	CvgOpenCell copy = *cell;

	copy.facts.max = copy.facts.n;
	copy.facts.at = cvg_arena_grow(cell->mem, copy.facts.at, &copy.facts.max, sizeof(CvgFact));
	copy.passages.max = copy.passages.n;
	copy.passages.at = cvg_arena_grow(cell->mem, copy.passages.at, &copy.passages.max,
										sizeof(CvgPassage));
	return copy;
}

bool
cvg_fact_pairs_next(CvgFactPairs *pairs)
{
	CvgFact    *rest = pairs->rest;
	uint32		most = CVG_MAX_ITEMS;
	int			c;

	for (int i = 0; i < 2; i++)
	{
		if (rest[i].len == 0 && pairs->next[i] < pairs->cells[i]->facts.n)
			rest[i] = pairs->cells[i]->facts.at[pairs->next[i]++];
		pairs->part[i].len = 0;
	}
	if (rest[0].len == 0 && rest[1].len == 0)
		return false;
	c = rest[0].len == 0 ? 1 : rest[1].len == 0 ? -1 : cvg_strand_cmp(&rest[0], &rest[1]);
	if (c == 0)
	{
		c = CVG_SIGN_OF(rest[0].from, rest[1].from);
		most = c == 0 ? Min(rest[0].len, rest[1].len) : rest[c < 0].from - rest[c > 0].from;
	}
	for (int i = c > 0; i <= (c >= 0); i++)
		pairs->part[i] = cvg_fact_take(pairs->cells[i]->shape, &rest[i], Min(most, rest[i].len));
	return true;
}

/* qsort() comparator: order pointers to facts by their writes. */
static int
age_cmp(const void *a, const void *b)
{
	return cvg_writes_cmp((*(CvgFact *const *) a)->dot, (*(CvgFact *const *) b)->dot);
}

void
cvg_cell_expire_removals(CvgOpenCell *cell, CvgDot dot, int limit)
{
	CVG_VECTOR(CvgFact *) removals[lengthof(kept_removals)] = {0};

	cvg_vector_foreach(CvgFact, f, cell->facts)
	{
		if (f->kind == CVG_FACT_REMOVED && f->by == 0 && f->key != CVG_VERDICT_KEY &&
			f->from != CVG_KEEPER_ITEM && cvg_dots_cmp(f->dot, dot) != 0)
			/* NOLINTNEXTLINE */
			*CVG_APPEND(cell->mem, removals[(f->flags & CVG_FACT_LASTING) != 0]) = f;
	}
	for (int i = 0; i < (int) lengthof(removals); i++)
	{
		int			excess = Min(removals[i].n - kept_removals[i], limit);

		if (excess > 0)
			/* NOLINTNEXTLINE */
			CVG_VECTOR_SORT(removals[i], age_cmp);
		for (int k = 0; k < excess; k++)
			removals[i].at[KEPT_OLDEST + k]->len = 0;
	}
}

/* --- passages --- */

int
cvg_passage_cmp(const CvgPassage *a, const CvgPassage *b)
{
	int			c = (b->parent == CVG_NO_PARENT) - (a->parent == CVG_NO_PARENT);

	c = c != 0 ? c : cvg_dots_cmp(a->dot, b->dot);
	return c != 0 ? c : CVG_SIGN_OF(a->number, b->number);
}

/* Make the facts refer to the new index of each passage; drop them where that is negative. */
static void
renumber_facts(CvgOpenCell *cell, const int *indexes)
{
	int			n = 0;

	cvg_vector_foreach(CvgFact, f, cell->facts)
	{
		int			key = indexes[f->key];

		f->key = key;
		f->by = f->by != 0 ? indexes[f->by] : 0;
		if (key >= 0 && f->by >= 0)
			cell->facts.at[n++] = *f;
	}
	cell->facts.n = n;
}

/* Return a passage with the new index of its parent. */
static CvgPassage
renumbered(CvgPassage passage, const int *indexes)
{
	if (passage.parent != CVG_NO_PARENT)
		passage.parent = indexes[passage.parent];
	return passage;
}

bool
cvg_cells_share_passages(CvgOpenCell *a, CvgOpenCell *b)
{
	int			na = a->passages.n;
	int			nb = b->passages.n;
	int		   *of_a = CVG_ARENA_ARRAY(a->mem, int, na);
	int		   *of_b = CVG_ARENA_ARRAY(a->mem, int, nb);
	CvgPassage *all = cvg_arena_bytes(a->mem, sizeof(CvgPassage) * ((size_t) na + nb));
	bool		agree = true;
	int			n = 0;

	for (int i = 0, j = 0; i < na || j < nb; n++)
	{
		const CvgPassage *x = i < na ? &a->passages.at[i] : NULL;
		const CvgPassage *y = j < nb ? &b->passages.at[j] : NULL;
		int			c = x == NULL ? 1 : y == NULL ? -1 : cvg_passage_cmp(x, y);

		/* with a restored node, one side may have brought a passage into a later era */
		all[n] = c < 0 || (c == 0 && x->rank.own >= y->rank.own) ? renumbered(*x, of_a) :
			/* NOLINTNEXTLINE */
			renumbered(*y, of_b);
		agree &= c != 0 || x->parent != CVG_NO_PARENT || x->twin[0] == y->twin[0];
		if (c <= 0)
			of_a[i++] = n;
		if (c >= 0)
			of_b[j++] = n;
	}
	renumber_facts(a, of_a);
	renumber_facts(b, of_b);
	a->passages.at = all;
	a->passages.n = a->passages.max = n;
	b->passages = a->passages;
	return agree;
}

bool
cvg_root_is_stale(const CvgOpenCell *cell, const CvgPassage *root)
{
	const CvgPassage *end = cell->passages.at + cell->passages.n;

	for (const CvgPassage *p = root + 1; p < end && p->parent == CVG_NO_PARENT; p++)
	{
		if (p->number > root->number)
			return true;
	}
	return false;
}

void
cvg_cell_drop_passages(CvgOpenCell *cell)
{
	CvgPassage *all = cell->passages.at;
	int		   *indexes = CVG_ARENA_ARRAY(cell->mem, int, cell->passages.n);
	bool	   *is_over = CVG_ARENA_ARRAY(cell->mem, bool, cell->passages.n);
	bool	   *is_needed = CVG_ARENA_ARRAY(cell->mem, bool, cell->passages.n);
	int			n = 0;

	for (int i = 0; i < cell->passages.n; i++)
		is_over[i] = all[i].parent != CVG_NO_PARENT ? is_over[all[i].parent] :
			cvg_dots_cmp(all[i].dot, cell->clock.whole) < 0;
	cvg_vector_foreach(const CvgFact, f, cell->facts)
	{
		uint64		by = f->by != 0 ? (uint64) f->by : f->key;

		if (!is_over[f->key] && !is_over[by])
			is_needed[f->key] = is_needed[by] = true;
	}
	for (int i = cell->passages.n - 1; i >= 0; i--)
	{
		if (all[i].parent != CVG_NO_PARENT)
			is_needed[all[i].parent] |= is_needed[i];
		else
			is_needed[i] |= !is_over[i] && !cvg_root_is_stale(cell, &all[i]);
	}
	for (int i = 0; i < cell->passages.n; i++)
	{
		indexes[i] = is_needed[i] ? n : -1;
		if (is_needed[i])
			all[n++] = renumbered(all[i], indexes);
	}
	if (n < cell->passages.n)
		renumber_facts(cell, indexes);
	cell->passages.n = n;
}
