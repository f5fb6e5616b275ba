/*-------------------------------------------------------------------------
 *
 * duplicates.c
 *	  Merging the fact cells of different rows, for converge.unite_latest().
 *
 * duplicates.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/facts/duplicates.h"

#include <xxhash.h>

#include "core/facts/changes.h"
#include "core/facts/inserts.h"
#include "core/facts/layout.h"
#include "core/facts/members.h"

/* Give a replica the name that it has as a writer of one row. */
static void
rename_writer(CvgArena *mem, uint64 row, CvgSlice *replica)
{
	char		name[2 * sizeof(uint64) + 1];

	if (replica->len == 0)
		return;
	snprintf(name, sizeof(name), "%016llx",
			 (unsigned long long) XXH3_64bits_withSeed(replica->data, replica->len, row));
	*replica = cvg_arena_copy(mem, cvg_slice_cstring(name));
}

bool
cvg_duplicate_has_era(CvgArena *mem, CvgStoredCell cell)
{
	CvgOpenCell open;
	bool		has = false;

	if (cell.bytes.len == 0 || !cvg_cell_decode(mem, cell, &open))
		return false;
	cvg_vector_foreach(const CvgPassage, p, open.passages)
		has |= p->parent == CVG_NO_PARENT && p->number != 0;
	return has;
}

/*
 * Make a cell forget that its row has replaced an earlier one with the same key.  That delete, or
 * the insert itself, counts as a whole write, which would override the other row too.
 */
static void
forget_earlier_row(CvgOpenCell *cell, CvgDuplicateRow row)
{
	CvgDot		birth = cell->birth;
	bool		is_whole = cvg_dots_cmp(cell->clock.whole, birth) == 0;
	CvgStamp	from = cvg_clock_has_forgotten(&cell->clock, birth) ? CVG_SPAN_FLOOR : birth.stamp;

	if (cell->clock.whole.stamp > row.born_at)
		return;
	cell->clock.whole = CVG_NO_DOT;
	cell->shape = row.shape;
	if (is_whole)
		cvg_clock_add(cell->mem, &cell->clock, (CvgSpan) {birth.replica, from, birth.stamp});
}

bool
cvg_duplicate_rename(CvgArena *mem, CvgDuplicateRow row, CvgStoredCell *cell)
{
	CvgOpenCell open;

	if (cell->bytes.len == 0 || !cvg_cell_decode(mem, *cell, &open) ||
		cvg_duplicate_has_era(mem, *cell))
		return false;
	forget_earlier_row(&open, row);
	cvg_vector_foreach(CvgPassage, p, open.passages)
		rename_writer(mem, row.number, &p->dot.replica);
	cvg_vector_foreach(CvgFact, f, open.facts)
		rename_writer(mem, row.number, &f->dot.replica);
	cvg_vector_foreach(CvgInsert, insert, open.inserts)
		rename_writer(mem, row.number, &insert->dot.replica);
	cvg_vector_foreach(CvgSpan, s, open.clock.spans)
		rename_writer(mem, row.number, &s->replica);
	rename_writer(mem, row.number, &open.clock.whole.replica);
	rename_writer(mem, row.number, &open.birth.replica);
	rename_writer(mem, row.number, &cell->written.replica);
	open.planned = CVG_NO_DOT;
	open.plan.len = 0;

	/* the new names have another order */
	cvg_clock_join(mem, &open.clock, &(CvgFactClock) {0});
	cvg_cell_sort(&open);
	cell->bytes = cvg_cell_bytes(&open);
	return cvg_cell_decode(mem, *cell, &open);
}

/* A CvgSeenFn by which nothing is forgotten. */
static CvgSlice
nothing_is_seen(bool at_once)
{
	return (CvgSlice) {0};
}

void
cvg_duplicate_write(CvgArena *mem, CvgShape shape, CvgDuplicateCell *d, CvgDot dot,
					CvgContent content)
{
	CvgBuf		out = cvg_new_buf();
	CvgFactWrite write = {content.is_opaque ? CVG_FACTS_WHOLE : CVG_FACTS_UPDATE, shape,
						  .seen = nothing_is_seen, .old = d->content.bytes, .new = content.bytes,
						  .inserted = d->content.bytes};

	cvg_fact_cell_write(d->cell, CVG_NO_DOT, dot, &write, &out);
	*d = (CvgDuplicateCell) {{cvg_arena_copy(mem, cvg_buf_slice(&out)), dot}, content};
	cvg_buf_free(&out);
}

/* The argument of the callbacks of a merge. */
typedef struct Duplicates
{
	const CvgDuplicateCell *sides;
	CvgOpenCell cells[2];
} Duplicates;

/* CvgFactMerge.read */
static bool
read_duplicate(void *arg, int side, CvgShape shape, CvgContent *out)
{
	*out = ((const Duplicates *) arg)->sides[side].content;
	return true;
}

/* CvgFactMerge.has_seen.  A whole write has seen nothing of another row. */
static bool
duplicate_has_seen(void *arg, int side, CvgDot dot)
{
	CvgFactClock clock = ((const Duplicates *) arg)->cells[side].clock;

	if (cvg_dots_cmp(dot, clock.whole) == 0)
		return true;
	clock.whole = CVG_NO_DOT;
	return cvg_clock_covers(&clock, dot);
}

/*
 * Let our set or document count as having seen an insert that equals one under its floor.  It no
 * longer has the facts by which its edits would beat the members of that insert.  Returns
 * whether there is such an insert.
 */
static bool
absorb_equal_insert(CvgOpenCell *ours, CvgOpenCell *theirs, CvgSlice their_content)
{
	bool		found = false;

	cvg_inserts_hash(theirs, their_content);
	cvg_vector_foreach(const CvgInsert, own, ours->inserts)
	{
		cvg_vector_foreach(const CvgInsert, other, theirs->inserts)
		{
			if (own->hash != other->hash || !cvg_clock_has_forgotten(&ours->clock, own->dot))
				continue;
			cvg_clock_add(ours->mem, &ours->clock,
						  (CvgSpan) {other->dot.replica, other->dot.stamp, other->dot.stamp});
			found = true;
		}
	}
	return found;
}

CvgStoredCell
cvg_duplicates_merge(CvgArena *mem, const CvgDuplicateCell *sides, CvgFactMerge *merge)
{
	Duplicates	d = {sides};
	CvgBuf		out = cvg_new_buf();
	CvgStoredCell merged;

	*merge = (CvgFactMerge) {mem, {sides[CVG_OURS].cell, sides[CVG_THEIRS].cell},
							 .read = read_duplicate, .has_seen = duplicate_has_seen, .arg = &d};
	for (int side = CVG_OURS; side <= CVG_THEIRS; side++)
		(void) cvg_cell_decode(mem, sides[side].cell, &d.cells[side]);
	if (absorb_equal_insert(&d.cells[CVG_OURS], &d.cells[CVG_THEIRS],
							sides[CVG_THEIRS].content.bytes))
		*CVG_APPEND(mem, merge->clashes) = (CvgClash) {CVG_CLASH_REPEATED, CVG_THEIRS};
	merge->sides[CVG_OURS].bytes = cvg_cell_bytes(&d.cells[CVG_OURS]);
	cvg_fact_cell_merge(merge, &out);
	merge->arg = NULL;
	merged = (CvgStoredCell) {cvg_arena_copy(mem, cvg_buf_slice(&out)),
							  cvg_dot_later(merge->sides[0].written, merge->sides[1].written)};
	cvg_buf_free(&out);
	return merged;
}

bool
cvg_duplicate_follows_edit(CvgArena *mem, const CvgDuplicateCell *sides)
{
	CvgOpenCell cells[2];
	int			later;
	const CvgOpenCell *old;
	bool		follows = false;

	for (int side = CVG_OURS; side <= CVG_THEIRS; side++)
		(void) cvg_cell_decode(mem, sides[side].cell, &cells[side]);
	later = cvg_writes_cmp(cells[CVG_THEIRS].birth, cells[CVG_OURS].birth) > 0;
	old = &cells[1 - later];
	cvg_vector_foreach(const CvgFact, f, old->facts)
	{
		follows |= cvg_writes_cmp(f->dot, old->birth) > 0 &&
			cvg_writes_cmp(f->dot, cells[later].birth) < 0;
	}
	return follows || cvg_clock_has_forgotten(&old->clock, old->birth);
}

/* --- comparing and joining values without regard to their edits --- */

/* A member, an element or a line. */
typedef struct Part
{
	CvgSlice	bytes;
	uint64		key;			/* of a member */
	bool		is_added;		/* by an update, so that it repeats no other */
	bool		is_matched;		/* the other value has it too */
} Part;

typedef CVG_VECTOR(Part) PartList;

/* Return the parts of a content, in their order. */
static PartList
parts_of(CvgArena *mem, CvgShape shape, CvgSlice content)
{
	PartList	parts = {0};
	uint8		end = shape == CVG_SHAPE_TEXT ? '\n' : '\0';

	if (!cvg_is_sequence(shape))
	{
		CvgFactList members = cvg_members_of(mem, content, CVG_NO_DOT);

		cvg_vector_foreach(const CvgFact, f, members)
			*CVG_APPEND(mem, parts) = (Part) {f->bytes, f->key};
		return parts;
	}
	for (size_t from = 0, to = 1; to <= content.len; to++)
	{
		if (content.data[to - 1] != end)
			continue;
		*CVG_APPEND(mem, parts) = (Part) {cvg_slice(content.data + from, to - from)};
		from = to;
	}
	return parts;
}

/* Order parts by their values. */
static int
part_cmp(const Part *a, const Part *b)
{
	return a->key != b->key ? CVG_SIGN_OF(a->key, b->key) : cvg_slice_cmp(a->bytes, b->bytes);
}

/* qsort() comparator: order pointers to the parts of one value likewise, and then by position. */
static int
part_and_position_cmp(const void *pa, const void *pb)
{
	const Part *a = *(const Part *const *) pa;
	const Part *b = *(const Part *const *) pb;
	int			c = part_cmp(a, b);

	return c != 0 ? c : CVG_SIGN_OF(a, b);
}

/* Pair off the equal parts of two values, except those that were added. */
static void
match_parts(CvgArena *mem, const PartList *parts)
{
	CVG_VECTOR(Part *) sorted[2] = {0};

	for (int side = 0; side < 2; side++)
	{
		cvg_vector_foreach(Part, p, parts[side])
		{
			if (!p->is_added)
				*CVG_APPEND(mem, sorted[side]) = p;	/* NOLINT: of pointers */
		}
		CVG_VECTOR_SORT(sorted[side], part_and_position_cmp);	/* NOLINT: of pointers */
	}
	for (int i = 0, k = 0; i < sorted[0].n && k < sorted[1].n;)
	{
		int			c = part_cmp(sorted[0].at[i], sorted[1].at[k]);

		sorted[0].at[i]->is_matched = sorted[1].at[k]->is_matched = c == 0;
		i += c <= 0;
		k += c >= 0;
	}
}

bool
cvg_duplicate_is_shown(CvgArena *mem, CvgShape shape, CvgSlice content, CvgSlice shown)
{
	PartList	parts[] = {parts_of(mem, shape, content), parts_of(mem, shape, shown)};
	bool		is_shown = true;

	match_parts(mem, parts);
	cvg_vector_foreach(const Part, p, parts[0])
		is_shown &= p->is_matched || (shape == CVG_SHAPE_TEXT && cvg_is_blank(p->bytes));
	return is_shown;
}

/* Flag the elements or lines that updates have added, as far as a cell tells. */
static void
find_added(CvgArena *mem, CvgShape shape, const CvgDuplicateCell *d, PartList parts)
{
	CvgOpenCell cell;
	CvgLayout	layout;

	if (d->cell.bytes.len == 0 || !cvg_cell_decode(mem, d->cell, &cell) || cell.shape != shape ||
		!cvg_items_attach(&cell, d->content.bytes))
		return;
	layout = cvg_layout(&cell, CVG_NO_DOT);
	cvg_vector_foreach(Part, p, parts)
	{
		const CvgSegment *s = cvg_layout_item(&layout, shape == CVG_SHAPE_LIST ? p - parts.at :
											  p->bytes.data - d->content.bytes.data).segment;
		const CvgPassage *passage = s != NULL ? &cell.passages.at[s->passage] : NULL;

		p->is_added = passage != NULL && passage->parent != CVG_NO_PARENT &&
			(passage->hang == CVG_HANG_BEFORE || passage->hang == CVG_HANG_AFTER);
	}
}

CvgSlice
cvg_duplicates_join(CvgArena *mem, CvgShape shape, const CvgDuplicateCell *sides)
{
	PartList	parts[2];
	CvgBuf		out = cvg_new_buf();
	CvgSlice	joined;
	bool		ends_with_feed = false;

	/* with an era on both sides, any element may have been added */
	bool		keeps_all = shape == CVG_SHAPE_LIST && cvg_duplicate_has_era(mem, sides[0].cell) &&
		cvg_duplicate_has_era(mem, sides[1].cell);

	Assert(cvg_is_sequence(shape));
	for (int side = 0; side < 2; side++)
	{
		PartList   *own = &parts[side];

		*own = parts_of(mem, shape, sides[side].content.bytes);
		if (shape == CVG_SHAPE_TEXT && own->n > 0 && own->at[own->n - 1].bytes.len == 1)
			ends_with_feed |= --own->n > 0;
		find_added(mem, shape, &sides[side], *own);
	}
	if (!keeps_all)
		match_parts(mem, parts);
	for (int side = 0; side < 2; side++)
	{
		cvg_vector_foreach(const Part, p, parts[side])
			cvg_put_bytes(&out, p->bytes.data, side == 0 || !p->is_matched ? p->bytes.len : 0);
	}
	cvg_put_bytes(&out, "\n", shape == CVG_SHAPE_TEXT && (ends_with_feed || out.len == 0));
	joined = cvg_arena_copy(mem, cvg_buf_slice(&out));
	cvg_buf_free(&out);
	return joined;
}
