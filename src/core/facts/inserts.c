/*-------------------------------------------------------------------------
 *
 * inserts.c
 *	  Letting equal inserts of a set or document count once.
 *
 * inserts.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/facts/inserts.h"

#include <xxhash.h>

/* Has a cell seen nothing but an insert, whose hash it lacks? */
static bool
lacks_hash(const CvgOpenCell *cell)
{
	return cell->inserts.n == 1 && cell->inserts.at->hash == 0;
}

bool
cvg_fact_cell_is_as_inserted(CvgStoredCell cell)
{
	CvgArena	mem = {0};
	CvgOpenCell open;
	bool		is = cell.bytes.len > 0 && (cell.bytes.data[0] & CVG_FORM_INSERTS) &&
		(cell.bytes.len == 1 || (cvg_cell_decode_head(&mem, cell, &open) && lacks_hash(&open)));

	cvg_arena_free(&mem);
	return is;
}

void
cvg_inserts_hash(CvgOpenCell *cell, CvgSlice content)
{
	CVG_VECTOR(uint64) path = {0};
	uint32		sum = 0;

	if (!lacks_hash(cell))
		return;

	/* a sum, because the order of members does not count */
	for (CvgReader r = cvg_reader(content); cvg_reader_has_more(&r);)
	{
		size_t		start = r.pos;
		CvgSlice	name;
		CvgSlice	value;
		int			depth = cvg_get_member(&r, &name, &value);
		uint64		hash = XXH3_64bits_withSeed(r.data + start, r.pos - start,
												depth > 0 && depth <= path.n ? path.at[depth - 1] :
																			   0);

		path.n = Min(depth, path.n);
		*CVG_APPEND(cell->mem, path) = hash;
		sum += (uint32) hash;
	}
	cell->inserts.at->hash = Max(sum, 1);
}

/* Return the insert with a dot, or NULL. */
static CvgInsert *
find_insert(const CvgOpenCell *cell, CvgDot dot)
{
	cvg_vector_foreach(CvgInsert, insert, cell->inserts)
	{
		if (cvg_dots_cmp(insert->dot, dot) == 0)
			return insert;
	}
	return NULL;
}

bool
cvg_has_insert(const CvgOpenCell *cell, CvgDot dot)
{
	return find_insert(cell, dot) != NULL;
}

bool
cvg_has_edited_inserts(const CvgOpenCell *cell)
{
	bool		is_edited = cell->clock.spans.n != cell->inserts.n;

	cvg_vector_foreach(const CvgSpan, s, cell->clock.spans)
		is_edited |= s->from != s->to;
	return is_edited && cell->inserts.n > 1;
}

/* qsort() comparator: order inserts by their dots. */
static int
insert_cmp(const void *a, const void *b)
{
	return cvg_dots_cmp(((const CvgInsert *) a)->dot, ((const CvgInsert *) b)->dot);
}

void
cvg_inserts_join(CvgOpenCell *cell, const CvgOpenCell *other)
{
	cvg_vector_foreach(const CvgInsert, insert, other->inserts)
	{
		CvgInsert  *known = find_insert(cell, insert->dot);

		/* one side may lack the hash, or have taken it after a migration changed the value */
		if (known != NULL)
			known->hash = Max(known->hash, insert->hash);
		else if (cvg_dots_cmp(insert->dot, cell->clock.whole) > 0)
			*CVG_APPEND(cell->mem, cell->inserts) = *insert;
	}
	CVG_VECTOR_SORT(cell->inserts, insert_cmp);
}

bool
cvg_is_repeated_loser(const CvgOpenCell *cell, const CvgFact *f)
{
	const CvgInsert *first = f->flags & CVG_FACT_HIDDEN ? cvg_first_equal_insert(cell, f->dot) :
		NULL;

	return first != NULL && cvg_dots_cmp(first->dot, f->dot) != 0;
}

bool
cvg_inserts_are_unsettled(const CvgOpenCell *cell, CvgSeenFn seen)
{
	bool		has_loser = false;

	for (int i = 0; cell->inserts.n > 1 && !has_loser && i < cell->facts.n; i++)
		has_loser = cvg_is_repeated_loser(cell, &cell->facts.at[i]);
	for (int i = 0; has_loser && i < cell->inserts.n; i++)
	{
		if (!cvg_is_seen(seen(true), cell->inserts.at[i].dot))
			return true;
	}
	return false;
}

const CvgInsert *
cvg_first_equal_insert(const CvgOpenCell *cell, CvgDot dot)
{
	const CvgInsert *own = cell->inserts.n > 1 ? find_insert(cell, dot) : NULL;

	for (int i = 0; own != NULL && i < cell->inserts.n; i++)
	{
		const CvgInsert *other = &cell->inserts.at[i];

		if (other != own && other->hash == own->hash)
			return Min(other, own);
	}
	return NULL;
}
