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

#include "core/facts/inserts.h"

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

/* Is it the value fact of a JSON object? */
static bool
is_object(const CvgFact *f)
{
	return f->bytes.len > 0 && cvg_member_value(f).len == 0;
}

/* Return the dot by which a fact competes with the others of its key. */
static CvgDot
competing_dot(const CvgOpenCell *cell, const CvgFact *f)
{
	const CvgInsert *first = cvg_first_equal_insert(cell, f->dot);

	/* it was stated only for the sake of a member that is gone again */
	if ((f->flags & CVG_FACT_EMPTY) && (f->flags & CVG_FACT_RENEWED))
		return CVG_NO_DOT;
	return first != NULL ? first->dot : f->dot;
}

/* Does a fact count as later than another of its key? */
static bool
is_later(const CvgOpenCell *cell, const CvgFact *a, const CvgFact *b)
{
	int			c = (b->flags & CVG_FACT_OVERRIDDEN) - (a->flags & CVG_FACT_OVERRIDDEN);

	c = c != 0 ? c : cvg_writes_cmp(competing_dot(cell, a), competing_dot(cell, b));
	return (c != 0 ? c : cvg_writes_cmp(a->dot, b->dot)) > 0;
}

CvgFact *
cvg_member_facts(const CvgOpenCell *cell, CvgFact *first, CvgFact **winner)
{
	CvgFact    *end = *winner = first;

	while (++end < cell->facts.at + cell->facts.n && end->key == first->key)
	{
		if (is_later(cell, end, *winner))
			*winner = end;
	}
	if ((*winner)->kind != CVG_FACT_REMOVED || !((*winner)->flags & CVG_FACT_PRUNES))
		return end;

	/* the remover has not seen an object that is still stated, unless that is under the floor */
	for (CvgFact *f = first; f < end; f++)
	{
		if (is_object(f) && f->dot.stamp != 0 &&
			!(f->flags & (CVG_FACT_EMPTY | CVG_FACT_OVERRIDDEN)))
			*winner = f;
	}
	return end;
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
	bool		has_rivals;		/* other facts of its key */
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

/* Flag the objects that have beaten other facts and are empty; return whether any is new. */
static bool
flag_empty_objects(const Winner *winners, int n)
{
	bool		has_new = false;

	for (const Winner *w = winners; w < winners + n; w++)
	{
		if (!w->has_rivals || w->first != NULL || !is_object(w->fact))
			continue;
		has_new |= !(w->fact->flags & CVG_FACT_EMPTY);
		w->fact->flags |= CVG_FACT_EMPTY;
	}
	return has_new;
}

/*
 * Hide all values, and arrange those that win under "top".  Returns how many they are, and sets
 * *size to an upper bound of their bytes.
 */
static int
arrange(CvgOpenCell *cell, Winner *winners, Winner *top, size_t *size)
{
	int			n = 0;

	*top = (Winner) {0};
	*size = 0;
	for (CvgFact *f = cell->facts.at, *best; f != NULL && f < cell->facts.at + cell->facts.n;)
	{
		const CvgFact *first = f;

		f = cvg_member_facts(cell, f, &best);
		if (best->bytes.len > 0 && !(best->flags & CVG_FACT_OVERRIDDEN))
			winners[n++] = (Winner) {best, f > first + 1};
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
		*size += CVG_MAX_VARINT_SIZE + w->fact->bytes.len;
	}
	return n;
}

CvgSlice
cvg_members_show(CvgOpenCell *cell)
{
	Winner	   *winners = cvg_arena_bytes(cell->mem, sizeof(Winner) * cell->facts.n);
	Winner		top;
	size_t		size;
	uint8	   *content;
	uint8	   *to;
	int			depth = 0;

	/* an empty object may lose after all, and leave the one around it empty */
	while (flag_empty_objects(winners, arrange(cell, winners, &top, &size)))
		;
	to = content = cvg_arena_bytes(cell->mem, size);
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
		f->flags &= ~(CVG_FACT_LASTING | CVG_FACT_RENEWED);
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

	/* a loser that stays would replace a winner that has no dot */
	if (cell->facts.n == 0 || cvg_inserts_are_unsettled(cell, seen))
		return false;
	stable = seen(cell->facts.n >= CVG_MANY_FACTS);
	for (int i = cell->facts.n - 1; i >= 0 && cell->facts.at[i].key == CVG_VERDICT_KEY; i--)
	{
		if (!cvg_is_seen(stable, cell->facts.at[i].dot))
			return false;
	}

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

/* bsearch() comparator: compare a key with that of a fact. */
static int
member_key_cmp(const void *key, const void *fact)
{
	return CVG_SIGN_OF(*(const uint64 *) key, ((const CvgFact *) fact)->key);
}

/* Return the fact with a key in a result of cell_of(), or NULL. */
static CvgFact *
find_member(const CvgOpenCell *cell, uint64 key)
{
	return bsearch(&key, cell->facts.at, cell->facts.n, sizeof(CvgFact), member_key_cmp);
}

/* Flag the objects of the new value that have a new member, at any depth. */
static void
renew_objects(const CvgOpenCell *old, const CvgOpenCell *new)
{
	cvg_vector_foreach(const CvgFact, f, new->facts)
	{
		if (f->position == TOP_KEY || find_member(old, f->key) != NULL)
			continue;
		for (CvgFact *object = find_member(new, f->position);
			 object != NULL && !(object->flags & CVG_FACT_RENEWED);
			 object = find_member(new, object->position))
			object->flags |= CVG_FACT_RENEWED;
	}
}

/* Is a fact hidden that may have won on another node, as on one that knows a further insert? */
static bool
needs_verdict(const CvgOpenCell *cell)
{
	int			flags = 0;		/* of the facts of one key */

	cvg_vector_foreach(const CvgFact, f, cell->facts)
	{
		flags = f->flags | (f > cell->facts.at && f[-1].key == f->key ? flags : 0);
		if ((flags & CVG_FACT_HIDDEN) && ((flags & CVG_FACT_MARK) || cell->inserts.n > 1))
			return true;
	}
	return false;
}

/* Keep all facts of each key for which a repeated insert has lost (inserts.h). */
static void
keep_unsettled_losers(CvgOpenCell *cell)
{
	for (CvgFact *f = cell->facts.at, *best; f < cell->facts.at + cell->facts.n;)
	{
		const CvgFact *end = cvg_member_facts(cell, f, &best);
		bool		is_unsettled = false;

		for (const CvgFact *rival = f; rival < end; rival++)
			is_unsettled |= cvg_is_repeated_loser(cell, rival);
		for (; f < end; f++)
			f->len |= is_unsettled;
	}
}

/*
 * Drop the losers that the next merge would show, because the removal that beat them has expired,
 * or because the new value has an object with the name of theirs.
 */
static void
drop_unbeaten_losers(CvgOpenCell *cell, const CvgOpenCell *new)
{
	for (CvgFact *f = cell->facts.at, *best; f != NULL && f < cell->facts.at + cell->facts.n;)
	{
		const CvgFact *end = cvg_member_facts(cell, f, &best);
		const CvgFact *object = find_member(new, f->position);
		bool		would_show = f->position == TOP_KEY || (object != NULL && is_object(object));

		for (const CvgFact *rival = f; rival < end; rival++)
			would_show &= (rival->flags & CVG_FACT_HIDDEN) != 0;
		for (; f < end; f++)
			f->len = !would_show;
	}
	cvg_cell_sort(cell);
}

void
cvg_members_write(CvgOpenCell *cell, CvgDot dot, const CvgFactWrite *write)
{
	CvgOpenCell old = cell_of(cell, write->old, dot);
	CvgOpenCell new = cell_of(cell, write->new, dot);
	CvgFactPairs pairs = {{&old, &new}};
	int			nstored = cell->facts.n;
	CvgSlice	seen = nstored > 0 ? write->seen(true) : (CvgSlice) {0};
	bool		has_verdict = needs_verdict(cell);
	bool		keeps_losers = cvg_inserts_are_unsettled(cell, write->seen);
	int			at = 0;

	if (!has_verdict)
		(void) cvg_members_raise_floor(cell, write->seen);
	if (cell->shape == CVG_SHAPE_JSON && !write->is_unmarked)
		renew_objects(&old, &new);
	cvg_vector_foreach(CvgFact, f, cell->facts)
		f->len = !(f->flags & CVG_FACT_HIDDEN) && !(has_verdict && f->key == CVG_VERDICT_KEY);
	if (keeps_losers)
		keep_unsettled_losers(cell);
	if (has_verdict)
		*CVG_APPEND(cell->mem, cell->facts) =
			(CvgFact) {CVG_VERDICT_KEY, .len = 1, .kind = CVG_FACT_REMOVED, .dot = dot};
	while (cvg_fact_pairs_next(&pairs))
	{
		const CvgFact *was = &pairs.part[0];
		CvgFact		fact = pairs.part[1];
		bool		is_stored = false;

		if (was->len == 0 || fact.len == 0 || !cvg_slice_eq(was->bytes, fact.bytes))
			fact.flags = 0;		/* it is stated for its own sake */
		else if (!(fact.flags & CVG_FACT_RENEWED))
			continue;
		if (fact.len == 0)
			fact = (CvgFact) {was->key, .len = 1, .kind = CVG_FACT_REMOVED, .dot = dot};
		if (fact.kind == CVG_FACT_REMOVED && !write->is_unmarked && is_object(was))
			fact.flags = CVG_FACT_PRUNES;
		for (; at < nstored && cell->facts.at[at].key <= fact.key; at++)
		{
			CvgFact    *stored = &cell->facts.at[at];

			if (stored->key < fact.key)
				continue;

			/* an absent node may have a member from an equal insert of its own */
			if (stored->dot.stamp < write->started || (stored->flags & CVG_FACT_LASTING) ||
				cvg_is_seen(seen, stored->dot) || cvg_has_insert(cell, stored->dot))
				fact.flags |= CVG_FACT_LASTING;
			stored->len = 0;
			is_stored = true;
		}
		if (was->len > 0 && !is_stored)
			fact.flags |= CVG_FACT_LASTING;
		/* NOLINTNEXTLINE */
		*CVG_APPEND(cell->mem, cell->facts) = fact;
	}
	cvg_cell_expire_removals(cell, dot, PG_INT32_MAX);
	cvg_members_age(cell, &cell->clock);
	if (keeps_losers)
		drop_unbeaten_losers(cell, &new);
	cvg_members_detach(cell);
}
