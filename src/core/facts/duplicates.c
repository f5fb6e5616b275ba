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

#include "core/facts/inserts.h"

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
cvg_duplicate_rename(CvgArena *mem, uint64 row, CvgStoredCell *cell)
{
	CvgOpenCell open;

	if (cell->bytes.len == 0 || !cvg_cell_decode(mem, *cell, &open))
		return false;
	cvg_vector_foreach(CvgPassage, p, open.passages)
	{
		if (p->parent == CVG_NO_PARENT && p->number != 0)
			return false;
		rename_writer(mem, row, &p->dot.replica);
	}
	cvg_vector_foreach(CvgFact, f, open.facts)
		rename_writer(mem, row, &f->dot.replica);
	cvg_vector_foreach(CvgInsert, insert, open.inserts)
		rename_writer(mem, row, &insert->dot.replica);
	cvg_vector_foreach(CvgSpan, s, open.clock.spans)
		rename_writer(mem, row, &s->replica);
	rename_writer(mem, row, &open.clock.whole.replica);
	rename_writer(mem, row, &open.birth.replica);
	rename_writer(mem, row, &cell->written.replica);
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
 * longer has the facts by which its edits would beat the members of that insert.
 */
static void
absorb_equal_insert(CvgOpenCell *ours, CvgOpenCell *theirs, CvgSlice their_content)
{
	cvg_inserts_hash(theirs, their_content);
	cvg_vector_foreach(const CvgInsert, own, ours->inserts)
	{
		cvg_vector_foreach(const CvgInsert, other, theirs->inserts)
		{
			if (own->hash == other->hash && cvg_clock_has_forgotten(&ours->clock, own->dot))
				cvg_clock_add(ours->mem, &ours->clock,
							  (CvgSpan) {other->dot.replica, other->dot.stamp, other->dot.stamp});
		}
	}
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
	absorb_equal_insert(&d.cells[CVG_OURS], &d.cells[CVG_THEIRS], sides[CVG_THEIRS].content.bytes);
	merge->sides[CVG_OURS].bytes = cvg_cell_bytes(&d.cells[CVG_OURS]);
	cvg_fact_cell_merge(merge, &out);
	merge->arg = NULL;
	merged = (CvgStoredCell) {cvg_arena_copy(mem, cvg_buf_slice(&out)),
							  cvg_dot_later(merge->sides[0].written, merge->sides[1].written)};
	cvg_buf_free(&out);
	return merged;
}
