/*-------------------------------------------------------------------------
 *
 * forget.c
 *	  Deciding which steps of old migrations can be forgotten.
 *
 * forget.h says which steps are void, and describes the exported functions.
 *
 * We read the given records and those about the same objects, and begin by assuming that every old
 * step is void.  Then we take that back for each step that has to stay, until nothing changes.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/forget.h"

/* How many of the latest old records under one key we read.  Only steps that stay can pile up. */
#define MAX_PER_KEY		1000

#define NBUCKETS		4096

/*
 * What is known about one object.  An entry may also stand for an index key, and then only is_read
 * is used.
 */
typedef struct ObjectInfo
{
	uint64		id;				/* the object's id, or the index key */
	bool		is_read;		/* the records under this key have been read */
	bool		is_made;		/* a step has created it, and not just along with something else */
	bool		is_needed;		/* a step that stays has touched it */
	const CvgStep *end;			/* the last step that drops it and may be void, or NULL */
	struct ObjectInfo *next;	/* in its bucket */
} ObjectInfo;

/* A step that has been read. */
typedef struct Candidate
{
	const CvgStep *step;
	bool		is_void;		/* as far as we know by now */
	bool		is_repeated;	/* it is void because the same command was run again */
} Candidate;

/* The state of cvg_find_void_steps(). */
typedef struct Search
{
	CvgRecordIndex *index;
	CvgStamp	until;			/* records up to this timestamp are old */
	CvgKnown   *known;			/* all steps that have been read */
	int			n;				/* number of candidates */
	int			room;			/* their allocated number */
	Candidate  *candidates;		/* one for each step that has been read */
	ObjectInfo *objects[NBUCKETS];	/* hash table by id */
} Search;

#define foreach_step_touch(touch, step) \
	for (const CvgTouch *touch = (step)->touches; touch < (step)->touches + (step)->ntouches; \
		 touch++)

/* Return the entry for an object id or index key, creating it if it is missing. */
static ObjectInfo *
object_info(Search *s, uint64 id)
{
	ObjectInfo **link = &s->objects[id % NBUCKETS];

	while (*link != NULL && (*link)->id != id)
		link = &(*link)->next;
	if (*link == NULL)
	{
		*link = palloc0(sizeof(ObjectInfo));
		(*link)->id = id;
	}
	return *link;
}

/* Is the step old enough to be forgotten? */
static bool
is_old(const Search *s, const CvgStep *step)
{
	return step->migration->stamp <= s->until;
}

/*
 * Would running the step again replace its whole effect?  That holds for a REFRESH, and for a step
 * that only replaces definitions or comments.
 */
static bool
is_repeatable(const CvgStep *step)
{
	bool		replaces = step->ntouches == 0 && pg_strncasecmp(step->text, "refresh ", 8) == 0;

	foreach_step_touch(touch, step)
	{
		if (touch->kind == CVG_USES)
			continue;

		/* CVG_PROPERTY_ALL is what CREATE OR REPLACE sets: the whole definition */
		if (touch->kind != CVG_SETS || (strcmp(touch->detail, CVG_PROPERTY_ALL) != 0 &&
										strcmp(touch->detail, CVG_PROPERTY_COMMENT) != 0 &&
										strcmp(touch->detail, CVG_PROPERTY_ENABLED) != 0))
			return false;
		replaces = true;
	}
	return replaces;
}

/* ----------------------------------------------------------------
 *		Reading records
 * ----------------------------------------------------------------
 */

/*
 * Make the steps of a record candidates, unless it was added before, and note the objects that they
 * create.
 */
static void
add_record(Search *s, const CvgMigration *record)
{
	/* cvg_known_add_all() returns false for a record that is known, and then the loop is skipped */
	for (int i = cvg_known_add_all(s->known, record) ? 0 : record->nsteps; i < record->nsteps; i++)
	{
		const CvgStep *step = &record->steps[i];

		*CVG_PUSH(s->candidates, s->n, s->room) = (Candidate) {step, is_old(s, step)};
		foreach_step_touch(touch, step)
			object_info(s, touch->object_id)->is_made |=
				touch->kind == CVG_MAKES && touch->part_id == 0;
	}
}

/* Add the records in a range of the index, and return their number. */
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
 * Add the old records under an index key, unless that was done before.  Of the newer records, each
 * origin's first is enough: if that has seen a step, so have the later ones.
 */
static void
read_key(Search *s, uint64 key)
{
	if (object_info(s, key)->is_read)
		return;
	object_info(s, key)->is_read = true;
	cvg_vclock_foreach(entry, s->index->latest)
	{
		(void) add_range(s, (CvgRecordRange) {key, entry.id, 0, s->until, true, MAX_PER_KEY});
		(void) add_range(s, (CvgRecordRange) {key, entry.id, s->until, PG_INT64_MAX, false, 1});
	}
}

/* Has an old step dropped the object with this id?  If so, add a record with such a step. */
static bool
read_drop(Search *s, uint64 id)
{
	uint64		key = cvg_index_drop_key(id);
	int			n = 0;

	cvg_vclock_foreach(entry, s->index->latest)
		n += add_range(s, (CvgRecordRange) {key, entry.id, 0, s->until, true, 1});
	return n > 0;
}

/*
 * For each object of an old step that has been dropped, add the records about that object and about
 * the name that the step gives.  Returns whether there was such an object.
 */
static bool
read_dropped_objects(Search *s, const CvgStep *step)
{
	bool		any_dropped = false;

	foreach_step_touch(touch, step)
	{
		if (!read_drop(s, touch->object_id))
			continue;
		any_dropped = true;

		/*
		 * The records that change the object, those that use it, and those that give the same name.
		 */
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

/*
 * Is there both an earlier and a later repetition of the step?  This adds the records with the same
 * text.  The first of a series stays, because it may have created the thing that other steps then
 * use; only a step that touches nothing needs no earlier one.
 */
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

		/* a migration supersedes nothing if a member ran a release that counts every step */
		has_later |= cvg_step_is_later(other, step) && other->migration->supersedes;
	}
	return has_earlier && has_later;
}

/*
 * Rank a touch by how much its step is about it: 2 for what the step changes, 1 for the table that
 * a subcommand alters, and 0 for what it only uses.
 */
static int
weight_of(const CvgTouch *touch)
{
	return touch->kind != CVG_USES ? 2 : touch->element >= 0;
}

/*
 * Is the object of this touch gone, so that it gives no reason to keep the step?
 *
 * An object that a step has created must have a void DROP, and no step that stays.  Any other
 * object has the same id each time it exists, so there the step must not be later than the DROP.
 */
static bool
has_ended(Search *s, const CvgStep *step, const CvgTouch *touch)
{
	const ObjectInfo *info = object_info(s, touch->object_id);

	return info->end != NULL &&
		(info->is_made ? !info->is_needed : !cvg_step_is_later(step, info->end));
}

/* Are all objects that the step is mainly about (weight_of()) gone for good? */
static bool
is_about_dropped_objects(Search *s, const CvgStep *step)
{
	int			weight = -1;

	foreach_step_touch(touch, step)
	{
		if (touch->element != CVG_BY_DEPENDENCY)
			weight = Max(weight, weight_of(touch));
	}
	foreach_step_touch(touch, step)
	{
		if (weight_of(touch) >= weight && !has_ended(s, step, touch))
			return false;
	}
	return weight >= 0;
}

/*
 * Recompute, from the steps that are still taken for void, each object's last void DROP and whether
 * a step that stays needs the object.
 *
 * A DROP does not count if it names an object that no step has created: without it, a restored node
 * could not tell that the object is to be dropped.
 */
static void
find_ends(Search *s)
{
	for (const Candidate *c = s->candidates; c < s->candidates + s->n; c++)
	{
		foreach_step_touch(touch, c->step)
			object_info(s, touch->object_id)->end = NULL;
	}
	for (const Candidate *c = s->candidates; c < s->candidates + s->n; c++)
	{
		foreach_step_touch(touch, c->step)
		{
			ObjectInfo *info = object_info(s, touch->object_id);

			info->is_needed |= !c->is_void;
			if (c->is_void && touch->kind == CVG_DROPS && touch->part_id == 0 &&
				(info->is_made || touch->element == CVG_BY_DEPENDENCY) &&
				(info->end == NULL || cvg_step_is_later(c->step, info->end)))
				info->end = c->step;
		}
	}
}

/*
 * Clear is_void for the steps that have to stay.  Each of those may make others stay, so repeat
 * until nothing changes.
 */
static void
keep_needed_steps(Search *s)
{
	for (bool changed = true; changed;)
	{
		changed = false;
		find_ends(s);
		for (Candidate *c = s->candidates; c < s->candidates + s->n; c++)
		{
			if (!c->is_void || c->is_repeated || is_about_dropped_objects(s, c->step))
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

	/* reading adds candidates, so the array grows and moves during this loop */
	for (int i = 0; i < s->n; i++)
	{
		const CvgStep *step = s->candidates[i].step;
		bool		is_repeated = is_old(s, step) && !read_dropped_objects(s, step) &&
			is_repeatable(step) && is_between_repetitions(s, step);

		s->candidates[i].is_repeated = is_repeated;
	}
	keep_needed_steps(s);

	/*
	 * Steps stay if a concurrent one has given their name to another thing, and may make more steps
	 * stay.
	 */
	for (Candidate *c = s->candidates; c < s->candidates + s->n; c++)
		c->is_void = c->is_void && !cvg_step_has_namesake(s->known, c->step);
	keep_needed_steps(s);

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
