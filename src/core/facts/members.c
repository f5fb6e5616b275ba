/*-------------------------------------------------------------------------
 *
 * members.c
 *	  The facts of sets and JSON documents.
 *
 * members.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/facts/members.h"

#include <xxhash.h>

/* The key of the value itself, as the object of its members. */
#define TOP_KEY		0

/* Return the dot of the facts that are not stored. */
static CvgDot
unstored_dot(const CvgOpenCell *cell)
{
	return cvg_clock_has_forgotten(&cell->clock, cell->birth) ? CVG_NO_DOT : cell->birth;
}

/* Is it a value whose bytes are in the row? */
static bool
is_in_row(const CvgFact *f)
{
	return f->kind == CVG_FACT_VALUE && !(f->flags & (CVG_FACT_HIDDEN | CVG_FACT_GONE));
}

/* --- from a value to its facts --- */

CvgFactList
cvg_members_of(CvgArena *mem, CvgSlice content, CvgDot dot)
{
	CVG_VECTOR(uint64) path = {0};
	CvgFactList members = {0};
	CvgSlice	name;
	CvgSlice	value;

	for (CvgReader r = cvg_reader(content); cvg_reader_has_more(&r); members.max++)
		(void) cvg_get_member(&r, &name, &value);
	members.at = cvg_arena_bytes(mem, sizeof(CvgFact) * members.max);
	for (CvgReader r = cvg_reader(content); members.n < members.max; members.n++)
	{
		size_t		start = r.pos;
		int			depth = cvg_get_member(&r, &name, &value);
		uint64		object = depth > 0 && depth <= path.n ? path.at[depth - 1] : TOP_KEY;
		uint64		key = XXH3_64bits_withSeed(name.data, name.len, object);

		Assert(depth <= path.n && cvg_reader_ok(&r));
		key += key == TOP_KEY;
		path.n = depth;
		*CVG_APPEND(mem, path) = key;
		start += cvg_varint_size(depth);
		members.at[members.n] = (CvgFact) {key, .len = 1, .position = object, .dot = dot,
										   .bytes = {r.data + start, r.pos - start}};
	}
	return members;
}

/* Return a cell that has only a value fact for each member of a content. */
static CvgOpenCell
cell_of(const CvgOpenCell *like, CvgSlice content, CvgDot dot)
{
	CvgOpenCell cell = {like->mem, like->shape, .facts = cvg_members_of(like->mem, content, dot)};

	cvg_cell_sort(&cell);
	return cell;
}

void
cvg_members_attach(CvgOpenCell *cell, CvgSlice content, bool is_brief)
{
	CvgFactList members = cell_of(cell, content, unstored_dot(cell)).facts;
	int			at = 0;

	cvg_vector_foreach(CvgFact, f, cell->facts)
	{
		CvgFact    *member;

		/* NOLINTNEXTLINE */
		while (at < members.n && members.at[at].key < f->key)
			at++;
		/* NOLINTNEXTLINE */
		member = at < members.n && members.at[at].key == f->key ? &members.at[at] : NULL;
		if (member != NULL)
			member->len = 0;
		if (is_in_row(f) && member != NULL)
		{
			f->bytes = member->bytes;
			f->position = member->position;
		}
		else if (is_in_row(f))
			f->len = 0;			/* the value was changed behind our back */
	}
	if (!is_brief)
	{
		cvg_vector_foreach(const CvgFact, f, cell->facts)
			*CVG_APPEND(cell->mem, members) = *f;
		cell->facts = members;
	}
	cvg_cell_sort(cell);
}

/* --- from facts to their value --- */

CvgFact *
cvg_member_facts(const CvgOpenCell *cell, CvgFact *first, CvgFact **winner)
{
	CvgFact    *f = *winner = first;

	while (++f < cell->facts.at + cell->facts.n && f->key == first->key)
	{
		int			c = ((*winner)->flags & CVG_FACT_OVERRIDDEN) - (f->flags & CVG_FACT_OVERRIDDEN);

		if (c != 0 ? c > 0 : cvg_writes_cmp(f->dot, (*winner)->dot) > 0)
			*winner = f;
	}
	return f;
}

CvgSlice
cvg_member_value(const CvgFact *fact)
{
	CvgReader	r = cvg_reader(fact->bytes);

	(void) cvg_get_slice(&r, r.len);
	return cvg_get_slice(&r, r.len);
}

/* A value that wins, and is shown if its object is. */
typedef struct Winner
{
	CvgFact    *fact;
	struct Winner *object;
	struct Winner *first;		/* of its members */
	struct Winner *next;		/* in its object */
} Winner;

/* bsearch() comparator: compare a key with that of a Winner. */
static int
winner_cmp(const void *key, const void *winner)
{
	return CVG_SIGN_OF(*(const uint64 *) key, ((const Winner *) winner)->fact->key);
}

/*
 * Hide all values, and arrange those that win under "top".  Returns an upper bound of their size.
 */
static size_t
arrange(CvgOpenCell *cell, Winner *top)
{
	Winner	   *winners = CVG_ARENA_ARRAY(cell->mem, Winner, cell->facts.n);
	size_t		size = 0;
	int			n = 0;

	for (CvgFact *f = cell->facts.at, *best; f != NULL && f < cell->facts.at + cell->facts.n;)
	{
		f = cvg_member_facts(cell, f, &best);
		if (best->bytes.len > 0 && !(best->flags & CVG_FACT_OVERRIDDEN))
			winners[n++].fact = best;
		best->flags = best->kind == CVG_FACT_VALUE ? best->flags | CVG_FACT_HIDDEN :
			best->flags & ~CVG_FACT_HIDDEN;
	}
	for (Winner *w = winners; w < winners + n; w++)
	{
		w->object = w->fact->position == TOP_KEY ? top :
			bsearch(&w->fact->position, winners, n, sizeof(Winner), winner_cmp);
		if (w->object == NULL || (w->object != top && cvg_member_value(w->object->fact).len > 0))
			continue;
		w->next = w->object->first;
		w->object->first = w;
		size += CVG_MAX_VARINT_SIZE + w->fact->bytes.len;
	}
	return size;
}

CvgSlice
cvg_members_show(CvgOpenCell *cell)
{
	Winner		top = {0};
	uint8	   *content = cvg_arena_bytes(cell->mem, arrange(cell, &top));
	uint8	   *to = content;
	int			depth = 0;

	for (const Winner *w = top.first; w != NULL;)
	{
		w->fact->flags &= ~CVG_FACT_HIDDEN;
		to = cvg_store_bytes(cvg_store_varint(to, depth), w->fact->bytes.data, w->fact->bytes.len);
		if (w->first != NULL)
		{
			w = w->first;
			depth++;
			continue;
		}
		for (; w->next == NULL && depth > 0; depth--)
			w = w->object;
		w = w->next;
	}

	/* a fact that says the same as the winner shares its fate */
	for (CvgFact *f = cell->facts.at, *best; f != NULL && f < cell->facts.at + cell->facts.n;)
	{
		for (const CvgFact *end = cvg_member_facts(cell, f, &best); f < end; f++)
			f->flags = (f->flags & ~CVG_FACT_HIDDEN) |
				(cvg_slice_eq(f->bytes, best->bytes) ? best->flags & CVG_FACT_HIDDEN :
													   CVG_FACT_HIDDEN);
	}
	return cvg_slice(content, to - content);
}

/* --- forgetting --- */

void
cvg_members_age(CvgOpenCell *cell, const CvgFactClock *clock)
{
	cvg_vector_foreach(CvgFact, f, cell->facts)
	{
		if (f->dot.stamp == 0 || (f->flags & CVG_FACT_OVERRIDDEN) ||
			!cvg_clock_has_forgotten(clock, f->dot))
			continue;
		f->dot = CVG_NO_DOT;
		f->flags &= ~CVG_FACT_LASTING;
		f->len = is_in_row(f) ? f->len : 0;
	}
	cvg_cell_sort(cell);
}

void
cvg_members_detach(CvgOpenCell *cell)
{
	CvgDot		unstored = unstored_dot(cell);
	CvgFact    *facts = cell->facts.at;
	int			n = 0;

	for (CvgFact *f = facts, *best; f != NULL && f < facts + cell->facts.n;)
	{
		const CvgFact *end = cvg_member_facts(cell, f, &best);
		bool		has_dot = best->dot.stamp != 0;
		int			first = n;

		for (; f < end; f++)
		{
			if (!(f->flags & CVG_FACT_OVERRIDDEN) && (f->dot.stamp != 0 || !has_dot))
				facts[n++] = *f;
		}
		if (n == first + 1 && is_in_row(&facts[first]) &&
			cvg_dots_cmp(facts[first].dot, unstored) == 0)
			n--;
	}
	cell->facts.n = n;
}

bool
cvg_members_raise_floor(CvgOpenCell *cell, CvgSeenFn seen)
{
	CvgFactClock floor = {0};
	CvgSlice	stable;

	if (cell->facts.n == 0)
		return false;
	stable = seen(cell->facts.n >= CVG_MANY_FACTS);

	/* a floor is the dot of a write, so that other cells can be asked whether they have seen it */
	for (int i = 0; i <= cell->facts.n; i++)
	{
		CvgDot		dot = cvg_write_of(i < cell->facts.n ? cell->facts.at[i].dot : cell->birth);

		if (dot.stamp != 0 && cvg_is_seen(stable, dot) &&
			(i < cell->facts.n ? cvg_dots_cmp(dot, cell->clock.whole) > 0 : floor.spans.n > 0))
			*CVG_APPEND(cell->mem, floor.spans) =
				(CvgSpan) {dot.replica, CVG_SPAN_FLOOR, dot.stamp};
	}

	/* while the members of the birth have a dot, those without one would have to be stored */
	if (floor.spans.n == 0 ||
		(unstored_dot(cell).stamp != 0 && !cvg_is_seen(stable, cell->birth) &&
		 cvg_writes_cmp(cell->birth, cell->clock.whole) > 0))
		return false;
	cvg_clock_join(cell->mem, &cell->clock, &floor);
	return true;
}

/* --- writes --- */

void
cvg_members_write(CvgOpenCell *cell, CvgDot dot, const CvgFactWrite *write)
{
	CvgOpenCell old = cell_of(cell, write->old, dot);
	CvgOpenCell new = cell_of(cell, write->new, dot);
	CvgFactPairs pairs = {{&old, &new}};
	int			nstored = cell->facts.n;
	CvgSlice	seen = nstored > 0 ? write->seen(true) : (CvgSlice) {0};
	int			at = 0;

	(void) cvg_members_raise_floor(cell, write->seen);
	cvg_vector_foreach(CvgFact, f, cell->facts)
		f->len = !(f->flags & CVG_FACT_HIDDEN);
	while (cvg_fact_pairs_next(&pairs))
	{
		const CvgFact *was = &pairs.part[0];
		CvgFact		fact = pairs.part[1];
		bool		is_stored = false;

		if (was->len > 0 && fact.len > 0 && cvg_slice_eq(was->bytes, fact.bytes))
			continue;
		if (fact.len == 0)
			fact = (CvgFact) {was->key, .len = 1, .kind = CVG_FACT_REMOVED, .dot = dot};
		for (; at < nstored && cell->facts.at[at].key <= fact.key; at++)
		{
			CvgFact    *stored = &cell->facts.at[at];

			if (stored->key < fact.key)
				continue;
			if (stored->dot.stamp < write->started || (stored->flags & CVG_FACT_LASTING) ||
				cvg_is_seen(seen, stored->dot))
				fact.flags = CVG_FACT_LASTING;
			stored->len = 0;
			is_stored = true;
		}
		if (was->len > 0 && !is_stored)
			fact.flags = CVG_FACT_LASTING;
		/* NOLINTNEXTLINE */
		*CVG_APPEND(cell->mem, cell->facts) = fact;
	}
	cvg_cell_expire_removals(cell, dot, PG_INT32_MAX);
	cvg_members_age(cell, &cell->clock);
	cvg_members_detach(cell);
}
