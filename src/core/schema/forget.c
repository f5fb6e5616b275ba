/*-------------------------------------------------------------------------
 *
 * forget.c
 *	  Which steps of migrations can be forgotten.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/forget.h"

/* Of the old records under one key, we read only the latest.  More pile up only if they stay. */
#define MAX_PER_KEY		1000

#define NBUCKETS		4096

/* What is known about an object, or about another key whose records have been read. */
typedef struct Life
{
	uint64		id;
	bool		is_read;
	bool		is_made;		/* by a step, and not along with something else */
	bool		is_needed;		/* a step that stays has touched it */
	const CvgStep *end;			/* the last step that drops it and may be void, or NULL */
	struct Life *next;			/* in its bucket */
} Life;

typedef struct Candidate
{
	const CvgStep *step;
	bool		is_void;		/* as far as we know by now */
	bool		is_repeated;
} Candidate;

typedef struct Search
{
	CvgRecordIndex *index;
	CvgStamp	until;
	CvgKnown   *known;
	int			n;
	int			room;
	Candidate  *candidates;		/* all steps that have been read */
	Life	   *lives[NBUCKETS];
} Search;

#define foreach_step_touch(touch, step) \
	for (const CvgTouch *touch = (step)->touches; touch < (step)->touches + (step)->ntouches; \
		 touch++)

static Life *
life_of(Search *s, uint64 id)
{
	Life	  **place = &s->lives[id % NBUCKETS];

	while (*place != NULL && (*place)->id != id)
		place = &(*place)->next;
	if (*place == NULL)
	{
		*place = palloc0(sizeof(Life));
		(*place)->id = id;
	}
	return *place;
}

static bool
is_old(const Search *s, const CvgStep *step)
{
	return step->migration->stamp <= s->until;
}

/* Does the step do no more than it would do if it ran again? */
static bool
is_repeatable(const CvgStep *step)
{
	bool		replaces = step->ntouches == 0 && pg_strncasecmp(step->text, "refresh ", 8) == 0;

	foreach_step_touch(touch, step)
	{
		if (touch->kind == CVG_USES)
			continue;
		if (touch->kind != CVG_SETS || (strcmp(touch->detail, CVG_PROPERTY_ALL) != 0 &&
										strcmp(touch->detail, CVG_PROPERTY_COMMENT) != 0))
			return false;
		replaces = true;
	}
	return replaces;
}

/* ----------------------------------------------------------------
 *		Reading records
 * ----------------------------------------------------------------
 */

static void
add_record(Search *s, const CvgMigration *record)
{
	for (int i = cvg_known_add_all(s->known, record) ? 0 : record->nsteps; i < record->nsteps; i++)
	{
		const CvgStep *step = &record->steps[i];

		*CVG_PUSH(s->candidates, s->n, s->room) = (Candidate) {step, is_old(s, step)};
		foreach_step_touch(touch, step) life_of(s, touch->object_id)->is_made |=
			touch->kind == CVG_MAKES && touch->part_id == 0;
	}
}

static int
add_range(Search *s, CvgRecordRange range)
{
	const CvgMigration **found;
	int			n = s->index->find(s->index, &range, &found);

	for (int i = 0; i < n; i++)
		add_record(s, found[i]);
	return n;
}

/*
 * Read the old records under a key.  Of the others, each origin's first one is enough: if that has
 * seen a step, so have the rest.
 */
static void
read_key(Search *s, uint64 key)
{
	if (life_of(s, key)->is_read)
		return;
	life_of(s, key)->is_read = true;
	cvg_vclock_foreach(entry, s->index->latest)
	{
		(void) add_range(s, (CvgRecordRange) {key, entry.id, 0, s->until, true, MAX_PER_KEY});
		(void) add_range(s, (CvgRecordRange) {key, entry.id, s->until, PG_INT64_MAX, false, 1});
	}
}

/* Has an old step dropped the object?  One such step is then read. */
static bool
was_dropped(Search *s, uint64 id)
{
	uint64		key = cvg_index_drop_key(id);
	int			n = 0;

	cvg_vclock_foreach(entry, s->index->latest)
		n += add_range(s, (CvgRecordRange) {key, entry.id, 0, s->until, true, 1});
	return n > 0;
}

/* Read what it takes to decide about an old step.  Returns whether any of its objects is gone. */
static bool
read_around(Search *s, const CvgStep *step)
{
	bool		any_dropped = false;

	foreach_step_touch(touch, step)
	{
		if (!was_dropped(s, touch->object_id))
			continue;
		any_dropped = true;
		read_key(s, cvg_index_key(touch->object_id, true));
		read_key(s, cvg_index_key(touch->object_id, false));
		if (cvg_name_series(touch) != 0)
			read_key(s, cvg_name_series(touch));
	}
	return any_dropped;
}

/* ----------------------------------------------------------------
 *		Deciding
 * ----------------------------------------------------------------
 */

/* Do two steps do the same to the same things, without being twins? */
static bool
is_repetition(const CvgStep *a, const CvgStep *b)
{
	bool		same = a->digest == b->digest && a->ntouches == b->ntouches &&
		(a->ntouches == 0 || a->identity != b->identity);

	for (int i = 0; i < a->ntouches && same; i++)
		same = a->touches[i].object_id == b->touches[i].object_id &&
			a->touches[i].part_id == b->touches[i].part_id;
	return same;
}

/* The first of its kind stays, because it may have made the thing that other steps then use. */
static bool
is_between_repetitions(Search *s, const CvgStep *step)
{
	bool		has_earlier = step->ntouches == 0;
	bool		has_later = false;

	read_key(s, step->digest);
	for (int i = 0; i < s->n && !(has_earlier && has_later); i++)
	{
		const CvgStep *other = s->candidates[i].step;

		if (other == step || !is_repetition(step, other))
			continue;
		has_earlier |= cvg_step_is_later(step, other);
		has_later |= cvg_step_is_later(other, step) && other->migration->supersedes;
	}
	return has_earlier && has_later;
}

/* What a step is about: what it changes, or else the table that it alters, or else what it uses. */
static int
weight_of(const CvgTouch *touch)
{
	return touch->kind != CVG_USES ? 2 : touch->element >= 0;
}

/* An object that no step has made has the same id whenever it is there. */
static bool
has_ended(Search *s, const CvgStep *step, const CvgTouch *touch)
{
	const Life *life = life_of(s, touch->object_id);

	return life->end != NULL &&
		(life->is_made ? !life->is_needed : !cvg_step_is_later(step, life->end));
}

/* Is the step only about objects whose end is void? */
static bool
is_about_the_past(Search *s, const CvgStep *step)
{
	int			weight = -1;

	foreach_step_touch(touch, step)
	{
		if (touch->element != CVG_BY_THE_WAY)
			weight = Max(weight, weight_of(touch));
	}
	foreach_step_touch(touch, step)
	{
		if (weight_of(touch) >= weight && !has_ended(s, step, touch))
			return false;
	}
	return weight >= 0;
}

/* A restored node could not tell that an object which no step has made is to be dropped. */
static void
find_ends(Search *s)
{
	for (const Candidate *c = s->candidates; c < s->candidates + s->n; c++)
	{
		foreach_step_touch(touch, c->step)
			life_of(s, touch->object_id)->end = NULL;
	}
	for (const Candidate *c = s->candidates; c < s->candidates + s->n; c++)
	{
		foreach_step_touch(touch, c->step)
		{
			Life	   *life = life_of(s, touch->object_id);

			life->is_needed |= !c->is_void;
			if (c->is_void && touch->kind == CVG_DROPS && touch->part_id == 0 &&
				(life->is_made || touch->element == CVG_BY_THE_WAY) &&
				(life->end == NULL || cvg_step_is_later(c->step, life->end)))
				life->end = c->step;
		}
	}
}

/* Each step that turns out to stay may keep others. */
static void
sort_out(Search *s)
{
	for (bool changed = true; changed;)
	{
		changed = false;
		find_ends(s);
		for (Candidate *c = s->candidates; c < s->candidates + s->n; c++)
		{
			if (!c->is_void || c->is_repeated || is_about_the_past(s, c->step))
				continue;
			c->is_void = false;
			changed = true;
		}
	}
}

int
cvg_find_void_steps(CvgRecordIndex *index, const CvgMigration *const *records, int nrecords,
					CvgStamp until, const CvgStep ***steps)
{
	Search	   *s = palloc0(sizeof(Search));
	int			n = 0;
	int			room = 0;

	s->index = index;
	s->until = until;
	s->known = cvg_known_new();
	for (int i = 0; i < nrecords; i++)
		add_record(s, records[i]);

	/* the array grows, and moves, as we go */
	for (int i = 0; i < s->n; i++)
	{
		const CvgStep *step = s->candidates[i].step;
		bool		is_repeated = is_old(s, step) && !read_around(s, step) && is_repeatable(step) &&
			is_between_repetitions(s, step);

		s->candidates[i].is_repeated = is_repeated;
	}
	sort_out(s);
	for (Candidate *c = s->candidates; c < s->candidates + s->n; c++)
		c->is_void = c->is_void && !cvg_step_has_namesake(s->known, c->step);
	sort_out(s);

	*steps = NULL;
	for (const Candidate *c = s->candidates; c < s->candidates + s->n; c++)
	{
		if (c->is_void)
			*CVG_PUSH(*steps, n, room) = c->step;	/* NOLINT */
	}
	return n;
}

bool
cvg_find_leftover(const CvgKnown *known, const CvgStep *step, CvgThing *object)
{
	foreach_step_touch(touch, step)
	{
		if (touch->kind == CVG_MAKES && touch->part_id == 0)
			return cvg_thing_remains(known, touch, object);
	}
	return false;
}
