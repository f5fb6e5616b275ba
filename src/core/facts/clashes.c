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

#include "core/base/text_diff.h"
#include "core/facts/changes.h"
#include "core/facts/inserts.h"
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

/* Note that a value of an insert is not shown, because that repeats an earlier insert. */
static void
note_repeated(CvgFactMerge *merge, const CvgFact *f)
{
	*CVG_APPEND(merge->mem, merge->clashes) = (CvgClash) {CVG_CLASH_REPEATED, side_of(f),
														 cvg_write_of(f->dot)};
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
		return;					/* both have removed it, or nobody has written it lately */
	else if (f->kind == CVG_FACT_VALUE && (f->flags & CVG_FACT_RENEWED))
		return;					/* its new members are judged by themselves */
	else if (f->kind == CVG_FACT_REMOVED && (f->flags & CVG_FACT_PRUNES) && clash.kept.len == 0)
		clash.kind = CVG_CLASH_OVERLAP; /* the object stays, but may be a fragment */
	*CVG_APPEND(merge->mem, merge->clashes) = clash;
}

void
cvg_member_clashes(CvgFactMerge *merge, const CvgOpenCell *cell, const CvgDot *births)
{
	for (CvgFact *f = cell->facts.at, *winner; f != NULL && f < cell->facts.at + cell->facts.n;)
	{
		for (const CvgFact *end = cvg_member_facts(cell, f, &winner); f < end; f++)
		{
			if (!is_news(f))
				continue;

			/* whoever has edited one of equal inserts has seen what the others say */
			if (cvg_first_equal_insert(cell, f->dot) == NULL || cvg_has_insert(cell, winner->dot))
				judge_member(merge, f, winner, births);
			else if (cvg_is_repeated_loser(cell, f))
				note_repeated(merge, f);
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
	return CVG_SIGN_OF(((const CvgItemRun *) a)->position, ((const CvgItemRun *) b)->position);
}

CvgHashList
cvg_seams(CvgArena *mem, CvgSlice text, CvgRunList runs)
{
	CvgHashList seams = {0};
	int64		expected = 0;
	int64		done = -1;

	*CVG_APPEND(mem, runs) = (CvgItemRun) {(int64) text.len, -1};
	CVG_VECTOR_SORT(runs, run_cmp);
	cvg_vector_foreach(const CvgItemRun, run, runs)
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

		/* one fact may be cut where its writer has seen no seam; a new run needs only its start */
		if (is_new && i > 0 && l->shown[i - 1] == s - 1 && s[-1].value == s->value)
			continue;
		*CVG_APPEND(merge->mem, runs) =
			(CvgItemRun) {s->position,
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

#define BOTH_SIDES	(1 << CVG_OURS | 1 << CVG_THEIRS)

/* Return for each passage a bit for each side that has it, unless it is blank. */
static int *
find_writers(const CvgLayout *l)
{
	int		   *writers = CVG_ARENA_ARRAY(l->cell->mem, int, l->cell->passages.n);

	cvg_vector_foreach(const CvgFact, f, l->cell->facts)
	{
		if (f->kind == CVG_FACT_VALUE && f->from != CVG_KEEPER_ITEM &&
			(l->cell->shape == CVG_SHAPE_LIST || !cvg_is_blank(f->bytes)))
			writers[l->laid[f->key].earliest] |=
				is_news(f) && !(f->flags & CVG_FACT_RENEWED) ? 1 << side_of(f) : BOTH_SIDES;
	}
	return writers;
}

/* Has one side taken back an insertion, which the other has made too? */
static bool
has_undone_twin(const CvgLayout *l)
{
	cvg_vector_foreach(const CvgFact, f, l->cell->facts)
	{
		const CvgLaidPassage *laid = &l->laid[l->laid[f->key].earliest];

		if (f->kind != CVG_FACT_VALUE || !is_news(f) || laid->depth == 0 || laid->alive_at != 0)
			continue;
		cvg_segments_foreach(s, l, f)
		{
			if (s->removal != NULL && s->removal->by == 0 && !cvg_is_blank(s->bytes))
				return true;
		}
	}
	return false;
}

/* Has one side not seen a passage? */
static bool
is_new_passage(const CvgFactMerge *merge, const CvgLayout *l, int passage)
{
	CvgDot		dot = l->cell->passages.at[passage].dot;

	return !merge->has_seen(merge->arg, CVG_OURS, dot) ||
		!merge->has_seen(merge->arg, CVG_THEIRS, dot);
}

/* Does something stay only in doubt: a twin that has parted, or what was rescued or renewed? */
static bool
has_survivor(const CvgFactMerge *merge, const CvgLayout *l, const int *writers)
{
	for (int i = 0; i < l->cell->passages.n; i++)
	{
		int			lead = l->laid[i].parted_from;

		/* nobody minds a second blank line */
		if (lead != 0 && (writers[i] | writers[l->laid[lead].earliest]) != 0 &&
			(is_new_passage(merge, l, i) || is_new_passage(merge, l, lead)))
			return true;
		if (l->laid[i].is_rescued && l->laid[i].alive_at != 0 && is_new_passage(merge, l, i))
			return true;
	}
	for (int i = 0; l->has_renewed && i < l->nshown; i++)
	{
		const CvgSegment *s = l->shown[i];

		if (s->is_renewed && s->removal != NULL && (is_news(s->value) || is_news(s->removal)))
			return true;
	}
	return false;
}

/* Does a fact put other lines or elements in the place of some, rather than edit one? */
static bool
replaces_entries(const CvgOpenCell *cell, const CvgFact *f)
{
	return f->kind == CVG_FACT_REMOVED && f->by != 0 &&
		!cvg_hangs_inline(cell->passages.at[f->by].hang) &&
		(cell->shape == CVG_SHAPE_LIST || (f->flags & CVG_FACT_LINES));
}

/*
 * Is an entry missing, if a renewed one was really new?  It is if both sides have renewed the same
 * one, or if the other side has put others in its place.
 */
static bool
may_lack_entry(const CvgLayout *l)
{
	int		   *sides = CVG_ARENA_ARRAY(l->cell->mem, int, l->nsegments);

	cvg_vector_foreach(const CvgFact, f, l->cell->facts)
	{
		bool		renews = f->kind == CVG_FACT_VALUE && (f->flags & CVG_FACT_RENEWED);

		if (!is_news(f) || !(renews || replaces_entries(l->cell, f)))
			continue;
		cvg_segments_foreach(s, l, f)
		{
			sides[s - l->segments] |= 1 << side_of(f);
			if (s->is_renewed && sides[s - l->segments] == BOTH_SIDES)
				return true;
		}
	}
	return false;
}

/* Take the first or last entry off a content, each of whose entries ends with the byte "end". */
static CvgSlice
take_entry(CvgSlice *content, uint8 end, bool is_first)
{
	const uint8 *data = content->data;
	size_t		len = 0;

	/* a text's last line break begins no entry */
	if (end == '\n' && content->len > 1 && data[content->len - 2] == end)
		content->len--;
	while (len < content->len &&
		   (len == 0 || data[is_first ? len - 1 : content->len - len - 1] != end))
		len++;
	content->len -= len;
	content->data += is_first ? len : 0;
	return cvg_slice(is_first ? data : data + content->len, len);
}

/*
 * May both sides have added an entry to a capped list, of which the result has only one?  If its
 * entries repeat, such a save looks like an edit or a move: 8,7,7 becomes 7,7,7.  The two values
 * then differ only in that new entry.
 */
static bool
may_lack_repeated_entry(const CvgFactMerge *merge, const CvgSlice *contents, bool is_first)
{
	uint8		end = merge->shape == CVG_SHAPE_TEXT ? '\n' : '\0';
	CvgSlice	rests[] = {contents[CVG_OURS], contents[CVG_THEIRS]};
	CvgSlice	added[] = {take_entry(&rests[0], end, is_first),
						   take_entry(&rests[1], end, is_first)};
	bool		repeats = false;

	if (!cvg_slice_eq(rests[0], rests[1]) ||
		merge->content.len >= contents[CVG_OURS].len + added[CVG_THEIRS].len)
		return false;
	while (!repeats && rests[0].len > 0)
	{
		CvgSlice	entry = take_entry(&rests[0], end, true);

		repeats = !cvg_is_blank(entry) &&
			(cvg_slice_eq(entry, added[0]) || cvg_slice_eq(entry, added[1]));
	}
	return repeats;
}

/* Has one side edited a line of which the other may have made another one? */
static bool
has_edit_of_rewritten(const CvgLayout *l, const int *writers)
{
	bool	   *rewrites = CVG_ARENA_ARRAY(l->cell->mem, bool, l->cell->passages.n);
	bool		is_rewritten = false;
	int			sides = 0;

	cvg_vector_foreach(const CvgFact, f, l->cell->facts)
		rewrites[f->by] |= f->by != 0 && (f->flags & CVG_FACT_REWRITES);
	for (int i = 0; i < l->nshown; i++)
	{
		const CvgSegment *s = l->shown[i];

		if (writers[s->passage] != BOTH_SIDES)
		{
			sides |= writers[s->passage];
			is_rewritten |= rewrites[s->passage];
		}
		if (is_rewritten && sides == BOTH_SIDES)
			return true;
		if (memchr(s->bytes.data, '\n', s->bytes.len) != NULL)
			sides = is_rewritten = false;
	}
	return false;
}

/* Does one of two texts begin or end with the words of the other? */
static bool
repeats(CvgSlice a, CvgSlice b)
{
	CvgDiff		e = cvg_changed_words(a, b);
	int			shorter = (int) Min(a.len, b.len);

	return !cvg_is_blank(a) && !cvg_is_blank(b) && Min(e.alen, e.blen) == 0 &&
		(e.a == 0 || e.a == shorter);
}

/* Have both sides inserted the same at one place of a text, but in different steps? */
static bool
has_repeated_words(const CvgLayout *l, const int *writers, CvgSlice text)
{
	CvgSlice	before = text;

	before.len = 0;
	for (int i = 0; i < l->nshown;)
	{
		int			side = writers[l->shown[i]->passage];
		CvgSlice	run = cvg_slice(text.data + l->shown[i]->position, 0);

		for (; i < l->nshown && writers[l->shown[i]->passage] == side; i++)
			run.len += side != 0 && side != BOTH_SIDES ? l->shown[i]->len : 0;
		if (repeats(before, run))
			return true;
		before = run;
	}
	return false;
}

/* Have both sides inserted the row, with different lists that share an element? */
static bool
has_repeated_element(const CvgLayout *l, const int *writers)
{
	CvgHashList hashes[2] = {0};

	cvg_vector_foreach(const CvgFact, f, l->cell->facts)
	{
		if (f->kind != CVG_FACT_VALUE || l->cell->passages.at[f->key].parent != CVG_NO_PARENT ||
			f->from == CVG_KEEPER_ITEM || writers[f->key] != 1 << side_of(f))
			continue;
		for (CvgFact rest = *f; rest.len > 0;)
			*CVG_APPEND(l->cell->mem, hashes[side_of(f)]) =
				cvg_content_hash(CVG_SHAPE_LIST, cvg_fact_take(CVG_SHAPE_LIST, &rest, 1).bytes);
	}
	CVG_VECTOR_SORT(hashes[0], cvg_uint32_cmp);
	for (int i = 0; hashes[0].n > 0 && i < hashes[1].n; i++)
	{
		if (bsearch(&hashes[1].at[i], hashes[0].at, hashes[0].n, sizeof(uint32), cvg_uint32_cmp) !=
			NULL)
			return true;
	}
	return false;
}

/* Has one side replaced items that the other has removed, or inserted others amid them? */
static bool
has_overlap(const CvgLayout *l, const int *writers)
{
	const CvgOpenCell *cell = l->cell;
	const CvgFact **removals[2];

	for (int side = 0; side < 2; side++)
		removals[side] = CVG_ARENA_ARRAY(cell->mem, const CvgFact *, l->nsegments);
	cvg_vector_foreach(const CvgFact, f, cell->facts)
	{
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

/* May the result be wrong, although no edit has lost to another? */
static bool
is_doubtful(const CvgFactMerge *merge, const CvgLayout *l, const CvgSlice *contents,
			CvgHashList seams)
{
	const int  *writers = find_writers(l);

	if (l->has_renewed && may_lack_entry(l))
		return true;
	if (cvg_slice_eq(contents[CVG_OURS], contents[CVG_THEIRS]) &&
		cvg_slice_eq(contents[CVG_OURS], merge->content))
		return false;
	if (has_overlap(l, writers) || has_undone_twin(l) || has_survivor(merge, l, writers) ||
		may_lack_repeated_entry(merge, contents, true) ||
		may_lack_repeated_entry(merge, contents, false))
		return true;
	if (merge->shape == CVG_SHAPE_LIST)
		return has_repeated_element(l, writers);
	return has_edit_of_rewritten(l, writers) || has_repeated_words(l, writers, merge->content) ||
		has_new_word(merge, l, contents, seams);
}

/* Note the roots that are later twins, and have items that an edit of the earlier has removed. */
static void
find_repeated_roots(CvgFactMerge *merge, const CvgLayout *l)
{
	cvg_vector_foreach(const CvgFact, f, l->cell->facts)
	{
		bool		is_shown = true;

		if (l->cell->passages.at[f->key].parent != CVG_NO_PARENT)
			break;
		if (f->kind != CVG_FACT_VALUE || !is_news(f) || l->laid[f->key].earliest == (int) f->key)
			continue;
		cvg_segments_foreach(s, l, f)
			is_shown &= s->is_live;
		if (!is_shown)
			note_repeated(merge, f);
	}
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
	if (merge->clashes.n == 0 && is_doubtful(merge, layout, contents, seams))
		*CVG_APPEND(merge->mem, merge->clashes) = (CvgClash) {CVG_CLASH_OVERLAP, CVG_OURS,
															 merge->sides[CVG_OURS].written};
	find_repeated_roots(merge, layout);
}
