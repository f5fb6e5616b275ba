/*-------------------------------------------------------------------------
 *
 * clashes.c
 *	  What the writers of a merged value should hear of.
 *
 * clashes.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/facts/clashes.h"

#include <xxhash.h>

#include "core/facts/changes.h"
#include "core/facts/members.h"

/* Return the side from which a fact comes; ours if both had it. */
static int
side_of(const CvgFact *f)
{
	return f->flags & CVG_FACT_THEIRS ? CVG_THEIRS : CVG_OURS;
}

/* Is it a fact that had effect on its side, and that the other side had not seen? */
static bool
is_news(const CvgFact *f)
{
	return (f->flags & (CVG_FACT_FRESH | CVG_FACT_HAD_LOST)) == CVG_FACT_FRESH;
}

void
cvg_clash_lost(CvgFactMerge *merge, int side, CvgDot dot)
{
	if (dot.stamp != 0 && !merge->has_seen(merge->arg, 1 - side, cvg_write_of(dot)))
		*CVG_APPEND(merge->mem, merge->clashes) = (CvgClash) {CVG_CLASH_LOST, side,
															 cvg_write_of(dot)};
}

/* --- members --- */

/* Report what has become of one fact, given the winner of its key. */
static void
judge_member(CvgFactMerge *merge, const CvgFact *f, const CvgFact *winner, const CvgDot *births)
{
	int			side = side_of(f);
	bool		is_shown = winner->kind == CVG_FACT_VALUE && !(winner->flags & CVG_FACT_HIDDEN);
	CvgClash	clash = {CVG_CLASH_LOST,
						 side,
						 f->dot.stamp != 0 ? cvg_write_of(f->dot) : merge->sides[side].written,
						 cvg_member_value(f),
						 is_shown ? cvg_member_value(winner) : (CvgSlice) {0},
						 cvg_write_of(winner->dot)};

	if (!(f->flags & CVG_FACT_HIDDEN))
	{
		/* an insert sets all members, and changes none in particular */
		clash.kind = CVG_CLASH_SAME;
		if (merge->shape != CVG_SHAPE_JSON || !is_news(winner) || side_of(winner) == side ||
			f->dot.stamp == 0 || cvg_dots_cmp(f->dot, births[side]) == 0 ||
			cvg_dots_cmp(winner->dot, births[1 - side]) == 0)
			return;
	}
	else if (!is_shown && (f->kind == CVG_FACT_REMOVED || f->dot.stamp == 0))
		return;
	*CVG_APPEND(merge->mem, merge->clashes) = clash;
}

void
cvg_member_clashes(CvgFactMerge *merge, const CvgOpenCell *cell, const CvgDot *births)
{
	for (CvgFact *f = cell->facts.at, *winner; f != NULL && f < cell->facts.at + cell->facts.n;)
	{
		for (const CvgFact *end = cvg_member_facts(cell, f, &winner); f < end; f++)
		{
			if (is_news(f))
				judge_member(merge, f, winner, births);
		}
	}
}

/* --- words that nobody has written --- */

/* Return the hash of the stretch without white space around *at, or 0; and set *at to its end. */
static uint32
hash_around(CvgSlice text, size_t *at)
{
	size_t		start = *at;

	while (start > 0 && !cvg_is_space(text.data[start - 1]))
		start--;
	while (*at < text.len && !cvg_is_space(text.data[*at]))
		(*at)++;
	return *at > start ? (uint32) XXH3_64bits(text.data + start, *at - start) | 1 : 0;
}

/* qsort() comparator: order runs by their positions. */
static int
run_cmp(const void *a, const void *b)
{
	return CVG_SIGN_OF(((const CvgRun *) a)->position, ((const CvgRun *) b)->position);
}

CvgHashList
cvg_seams(CvgArena *mem, CvgSlice text, CvgRunList runs)
{
	CvgHashList seams = {0};
	int64		expected = 0;
	int64		done = -1;

	*CVG_APPEND(mem, runs) = (CvgRun) {(int64) text.len, -1};
	CVG_VECTOR_SORT(runs, run_cmp);
	cvg_vector_foreach(const CvgRun, run, runs)
	{
		size_t		at = Min((size_t) run->position, text.len);
		uint32		hash = (run->former < 0 || run->former != expected) && run->position > done ?
			hash_around(text, &at) : 0;

		if (hash != 0)
		{
			*CVG_APPEND(mem, seams) = hash;
			done = (int64) at;
		}
		expected = run->former < 0 ? -1 : run->former + run->len;
	}
	return seams;
}

/* Hashes that are looked for. */
typedef struct Wanted
{
	CvgHashList hashes;			/* sorted */
	bool	   *is_found;
	int			left;
} Wanted;

/* Note that some side has a stretch with this hash. */
static void
strike(Wanted *w, uint32 hash)
{
	const uint32 *found = bsearch(&hash, w->hashes.at, w->hashes.n, sizeof(uint32), cvg_uint32_cmp);

	if (found == NULL)
		return;
	w->left -= !w->is_found[found - w->hashes.at];
	w->is_found[found - w->hashes.at] = true;
}

/* Has the merged text a stretch without white space that neither side has? */
static bool
has_new_word(const CvgFactMerge *merge, const CvgLayout *l, const CvgSlice *contents,
			 CvgHashList seams)
{
	CvgRunList	runs = {0};
	Wanted		w = {0};

	for (int i = 0; i < l->nshown; i++)
	{
		const CvgSegment *s = l->shown[i];
		bool		is_new = (s->value->flags & (CVG_FACT_THEIRS | CVG_FACT_HIDDEN)) != 0;

		*CVG_APPEND(merge->mem, runs) =
			(CvgRun) {s->position,
					 is_new ? -1 : (int64) s->value->position + s->from - s->value->from, s->len};
	}
	w.hashes = cvg_seams(merge->mem, merge->content, runs);
	w.is_found = CVG_ARENA_ARRAY(merge->mem, bool, w.hashes.n);
	CVG_VECTOR_SORT(w.hashes, cvg_uint32_cmp);
	for (int i = 0; i < w.hashes.n; i++)
		w.left += i == 0 || w.hashes.at[i] != w.hashes.at[i - 1];
	for (int i = 0; w.left > 0 && i < seams.n; i++)
		strike(&w, seams.at[i]);
	for (int side = CVG_THEIRS; side >= CVG_OURS; side--)
	{
		for (size_t at = 0; w.left > 0 && at < contents[side].len; at++)
			strike(&w, hash_around(contents[side], &at));
	}
	return w.left > 0;
}

/* --- items --- */

/* Has one side replaced items that the other has removed, or inserted others amid them? */
static bool
has_overlap(const CvgLayout *l)
{
	const CvgOpenCell *cell = l->cell;
	const CvgFact **removals[2];
	int		   *writers = CVG_ARENA_ARRAY(cell->mem, int, cell->passages.n);	/* a bit by side */

	for (int side = 0; side < 2; side++)
		removals[side] = CVG_ARENA_ARRAY(cell->mem, const CvgFact *, l->nsegments);
	cvg_vector_foreach(const CvgFact, f, cell->facts)
	{
		if (f->kind == CVG_FACT_VALUE && (cell->shape == CVG_SHAPE_LIST || !cvg_is_blank(f->bytes)))
			writers[l->laid[f->key].earliest] |= is_news(f) ? 1 << side_of(f) : 3;
		if (f->kind != CVG_FACT_REMOVED || !is_news(f))
			continue;
		cvg_segments_foreach(s, l, f)
			removals[side_of(f)][s - l->segments] = f;
	}
	for (int side = 0; side < 2; side++)
	{
		const CvgFact **others = removals[1 - side];

		for (int i = 0; i < l->nsegments; i++)
		{
			int			by = removals[side][i] != NULL ? l->laid[removals[side][i]->by].earliest :
														 0;

			if (by != 0 && others[i] != NULL && writers[by] == 1 << side &&
				l->laid[by].alive_at != 0)
				return true;
		}
		for (int i = 0; i < cell->passages.n; i++)
		{
			const CvgPassage *p = &cell->passages.at[i];
			int			on = writers[i] != 1 << side || p->parent == CVG_NO_PARENT ||
					l->laid[i].alive_at == 0 ?
				0 :
				(int) (cvg_layout_segment(l, p->parent, p->item) - l->segments);

			if (others[on] != NULL && others[cvg_hangs_before(p->hang) ? on - 1 : on + 1] != NULL &&
				removals[side][on] == NULL && cell->shape == CVG_SHAPE_TEXT)
				return true;
		}
	}
	return false;
}

void
cvg_item_clashes(CvgFactMerge *merge, const CvgLayout *layout, const CvgSlice *contents,
				 CvgHashList seams)
{
	bool		has_lost[2] = {false, false};

	for (const CvgSegment *s = layout->segments; s < layout->segments + layout->nsegments; s++)
	{
		if (!s->is_live || s->is_shown || (s->value->flags & CVG_FACT_HAD_LOST) ||
			cvg_is_blank(s->bytes) || has_lost[side_of(s->value)])
			continue;
		has_lost[side_of(s->value)] = true;
		*CVG_APPEND(merge->mem, merge->clashes) =
			(CvgClash) {CVG_CLASH_LOST, side_of(s->value), cvg_write_of(s->value->dot)};
	}
	if (merge->clashes.n == 0 && !cvg_slice_eq(contents[CVG_OURS], contents[CVG_THEIRS]) &&
		(has_overlap(layout) ||
		 (merge->shape == CVG_SHAPE_TEXT && has_new_word(merge, layout, contents, seams))))
		*CVG_APPEND(merge->mem, merge->clashes) = (CvgClash) {CVG_CLASH_OVERLAP, CVG_OURS,
															 merge->sides[CVG_OURS].written};
}
