/*-------------------------------------------------------------------------
 *
 * migrations.c
 *	  Deciding what becomes of migrations that were run without knowledge of each other.
 *
 * migrations.h defines steps, touches, twins, series and rivals, and describes the exported
 * functions.  The known steps are kept in a hash table, in which each step is listed under several
 * keys.
 *
 * The hashes in this file are part of what is sent, and must stay as they are.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/migrations.h"

#include <xxhash.h>

#include "port/pg_bswap.h"

/* How far a loss is followed: an index goes with its column, and a comment with the index. */
#define MAX_DEPTH	4

/*
 * An entry of the hash table.  A step is listed under its digest and its identity.  Each of its
 * touches is listed under the id of its object, and under the name that it gives, if any.
 */
typedef struct Link
{
	uint64		key;
	const CvgStep *step;
	const CvgTouch *touch;		/* NULL under the digest and the identity */
	struct Link *next;			/* in its bucket */
} Link;

/* The hash table of known steps. */
struct CvgKnown
{
	int			nlinks;
	int			nbuckets;
	Link	  **buckets;
	CvgSeriesFn	fetch;			/* NULL if all related steps have been added */
	void	   *fetch_arg;
};

/* ----------------------------------------------------------------
 *		Finding steps
 * ----------------------------------------------------------------
 */

/* Return the hash of a string. */
static uint64
hash_name(const char *name, uint64 seed)
{
	return XXH64(name, strlen(name), seed);
}

/* Return the hash of a number, which is the same on machines of either byte order. */
static uint64
hash_number(uint64 number, uint64 seed)
{
	number = pg_hton64(number);
	return XXH64(&number, sizeof(number), seed);
}

/* Is the touch about a whole object, and not about a part? */
static bool
is_whole(const CvgTouch *touch)
{
	return touch->thing.part[0] == '\0';
}

/* Does the touch give its thing a name, by creating or renaming it? */
static bool
gives_name(const CvgTouch *touch)
{
	return touch->kind == CVG_MAKES || touch->kind == CVG_RENAMES;
}

/* Return the name that the thing has after the touch: of the part, or else of the object. */
static const char *
name_given(const CvgTouch *touch)
{
	return touch->kind == CVG_RENAMES ? touch->detail :
		is_whole(touch) ? touch->thing.object : touch->thing.part;
}

/*
 * Return the key for the name that the thing has after the touch.  Until a known step gives a thing
 * its name, this key is also the thing's id.
 */
static uint64
name_key(const CvgTouch *touch)
{
	return hash_name(name_given(touch), is_whole(touch) ? 0 : touch->object_id);
}

/* Return the id of the thing of a touch: that of the part, or else of the object. */
static uint64
thing_id(const CvgTouch *touch)
{
	return is_whole(touch) ? touch->object_id : touch->part_id;
}

/* Return the first entry with this key in a bucket's chain, from "link" on; or NULL. */
static const Link *
skip_to_key(const Link *link, uint64 key)
{
	while (link != NULL && link->key != key)
		link = link->next;
	return link;
}

/* Loop over the entries under a key. */
#define foreach_link(link, known, wanted) \
	for (const Link *link = skip_to_key((known)->buckets[(wanted) % (known)->nbuckets], wanted); \
		 link != NULL; link = skip_to_key(link->next, link->key))

/*
 * Loop over the touches of an object and its parts.  The key of a name can equal the object's id.
 */
#define foreach_touch(link, known, id) \
	foreach_link(link, known, id) \
		if (link->touch != NULL && link->touch->object_id == link->key)

/* Loop over the touches that give a name. */
#define foreach_giver(link, known, key_of_name) \
	foreach_link(link, known, key_of_name) \
		if (link->touch != NULL && gives_name(link->touch) && name_key(link->touch) == link->key)

/* Insert an entry into its bucket. */
static void
put_link(CvgKnown *known, Link *link)
{
	Link	  **bucket = &known->buckets[link->key % known->nbuckets];

	link->next = *bucket;
	*bucket = link;
}

/* List a step, or one of its touches, under a key.  The table grows as needed. */
static void
add_link(CvgKnown *known, uint64 key, const CvgStep *step, const CvgTouch *touch)
{
	Link	   *link = palloc(sizeof(Link));

	if (known->nlinks++ == known->nbuckets)
	{
		Link	  **old = known->buckets;
		int			nold = known->nbuckets;

		known->nbuckets *= 4;
		known->buckets = palloc0(sizeof(Link *) * known->nbuckets);
		for (int i = 0; i < nold; i++)
		{
			for (Link *next, *moved = old[i]; moved != NULL; moved = next)
			{
				next = moved->next;
				put_link(known, moved);
			}
		}
		pfree(old);
	}
	*link = (Link) {key, step, touch};
	put_link(known, link);
}

CvgKnown *
cvg_known_new(void)
{
	CvgKnown   *known = palloc0(sizeof(CvgKnown));

	known->nbuckets = 16;
	known->buckets = palloc0(sizeof(Link *) * known->nbuckets);
	return known;
}

void
cvg_known_add(CvgKnown *known, const CvgStep *step)
{
	add_link(known, step->digest, step, NULL);
	add_link(known, step->identity, step, NULL);
	for (const CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
	{
		add_link(known, touch->object_id, step, touch);
		if (gives_name(touch) && name_key(touch) != touch->object_id)
			add_link(known, name_key(touch), step, touch);
	}
}

bool
cvg_known_add_all(CvgKnown *known, const CvgMigration *migration)
{
	if (migration->nsteps == 0)
		return false;
	foreach_link(link, known, migration->steps[0].identity)
	{
		if (link->step == migration->steps)
			return false;
	}
	for (int i = 0; i < migration->nsteps; i++)
		cvg_known_add(known, &migration->steps[i]);
	return true;
}

void
cvg_known_set_fetch(CvgKnown *known, CvgSeriesFn fn, void *arg)
{
	known->fetch = fn;
	known->fetch_arg = arg;
}

/* Make sure that the steps of a series are known, if they are loaded on demand. */
static void
fetch_series(CvgKnown *known, uint64 series)
{
	if (known->fetch != NULL)
		known->fetch(known, series, known->fetch_arg);
}

void
cvg_step_keys(const CvgStep *step, CvgKeyFn fn, void *arg)
{
	if (step->ntouches > 0)
		fn(step->digest, true, arg);
	for (const CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
	{
		fn(hash_name(touch->thing.object, 0), touch->kind != CVG_USES, arg);
		if (touch->kind == CVG_RENAMES && is_whole(touch))
			fn(name_key(touch), true, arg);
		if (touch->object_id != 0)
			fn(touch->object_id, touch->kind != CVG_USES, arg);
	}
}

/* ----------------------------------------------------------------
 *		Order
 * ----------------------------------------------------------------
 */

bool
cvg_step_is_later(const CvgStep *a, const CvgStep *b)
{
	if (a->migration == b->migration)
		return a > b;
	if (a->migration->stamp != b->migration->stamp)
		return a->migration->stamp > b->migration->stamp;
	return cvg_slice_cmp(a->migration->origin, b->migration->origin) > 0;
}

/* Did the node that ran "step" have "other", or a twin of it, at that time? */
static bool
has_seen(const CvgKnown *known, const CvgStep *step, const CvgStep *other)
{
	foreach_link(twin, known, other->identity)
	{
		const CvgMigration *its = twin->step->migration;

		if (twin->step->identity == other->identity &&
			(its == step->migration ? twin->step < step :
			 its->stamp <= cvg_vclock_get(step->migration->base, its->origin)))
			return true;
	}
	return false;
}

/* Are two steps concurrent, and not twins? */
static bool
are_rivals(const CvgKnown *known, const CvgStep *a, const CvgStep *b)
{
	return a->identity != b->identity && !has_seen(known, a, b) && !has_seen(known, b, a);
}

/*
 * Does step a win over step b, if both give a name to the same thing?  It does if it has seen b, or
 * is the later of two rivals.
 */
static bool
overrides(const CvgKnown *known, const CvgStep *a, const CvgStep *b)
{
	return are_rivals(known, a, b) ? cvg_step_is_later(a, b) :
		a->identity != b->identity && has_seen(known, a, b);
}

/*
 * Does the thing of a keep a name that a rival b has given to another thing?  A renamed thing wins
 * over a new one; otherwise the later step wins.
 */
static bool
ousts(const Link *a, const Link *b)
{
	Assert(gives_name(a->touch) && gives_name(b->touch));
	return a->touch->kind != b->touch->kind ? a->touch->kind == CVG_RENAMES :
		cvg_step_is_later(a->step, b->step);
}

/* ----------------------------------------------------------------
 *		On the migrating node
 * ----------------------------------------------------------------
 */

/* qsort() comparator: order pointers to entries by their steps, earliest first. */
static int
compare_links(const void *a, const void *b)
{
	const CvgStep *x = (*(const Link *const *) a)->step;
	const CvgStep *y = (*(const Link *const *) b)->step;

	return cvg_step_is_later(x, y) - cvg_step_is_later(y, x);
}

/*
 * Return the id of the thing whose name has this key, or the key itself if no known step has given
 * the name.
 *
 * If rivals have given the name, it is the thing that was not ousted.  Among three, that may depend
 * on the order in which they are compared, so we sort them first.
 */
static uint64
look_up_id(CvgKnown *known, uint64 key)
{
	const Link **givers = NULL;
	const Link *last = NULL;
	int			n = 0;
	int			room = 0;

	fetch_series(known, key);
	foreach_giver(link, known, key)
		*CVG_PUSH(givers, n, room) = link;	/* NOLINT */
	if (n > 1)
		qsort(givers, n, sizeof(Link *), compare_links);
	for (int i = 0; i < n; i++)
	{
		if (last == NULL ||
			(are_rivals(known, givers[i]->step, last->step) ? ousts(givers[i], last) :
			 overrides(known, givers[i]->step, last->step)))
			last = givers[i];
	}
	return last != NULL ? thing_id(last->touch) : key;
}

/*
 * Does the touch change the definition of its thing?  Using it does not, nor does setting any
 * property but its type.
 */
static bool
defines(const CvgTouch *touch)
{
	return touch->kind != CVG_USES &&
		(touch->kind != CVG_SETS || strcmp(touch->detail, CVG_PROPERTY_TYPE) == 0);
}

/* Do both touches set the same property? */
static bool
sets_same(const CvgTouch *a, const CvgTouch *b)
{
	return a->kind == CVG_SETS && b->kind == CVG_SETS && strcmp(a->detail, b->detail) == 0;
}

uint64
cvg_name_series(const CvgTouch *touch)
{
	return gives_name(touch) ? name_key(touch) : 0;
}

uint64
cvg_definition_series(uint64 object_id, uint64 part_id)
{
	return hash_number(part_id, object_id);
}

uint64
cvg_change_series(const CvgTouch *touch)
{
	uint64		definition = cvg_definition_series(touch->object_id, touch->part_id);

	return touch->kind == CVG_USES ? 0 :
		defines(touch) ? definition : hash_name(touch->detail, definition);
}

/*
 * Is the step a member of this series?  That can differ between twins, since they may drop
 * different things along the way.
 */
static bool
belongs_to(const CvgStep *step, uint64 series)
{
	bool		belongs = step->digest == series;

	for (int i = 0; i < step->ntouches && !belongs; i++)
		belongs = cvg_change_series(&step->touches[i]) == series;
	return belongs;
}

/* Add the identity of a step to *sum, unless a later twin in the series is counted in its place. */
static void
count_step(const CvgKnown *known, const CvgStep *step, uint64 series, uint64 *sum)
{
	foreach_link(twin, known, step->identity)
	{
		if (twin->step->identity == step->identity && cvg_step_is_later(twin->step, step) &&
			belongs_to(twin->step, series))
			return;
	}
	*sum += step->identity;
}

/*
 * Does this entry make its step a member of the series?  An entry without a touch does so if it is
 * under the step's digest.
 */
static bool
is_in_series(const Link *link, uint64 series)
{
	return link->touch == NULL ? link->key == series :
		link->touch->object_id == link->key && cvg_change_series(link->touch) == series;
}

/*
 * Find each origin's last step of a series, among the steps that supersede earlier ones.  The
 * series is listed under "key".  Sets *ends to a palloc'ed array, and returns its length.
 */
static int
find_ends(const CvgKnown *known, uint64 key, uint64 series, const CvgStep ***ends)
{
	int			n = 0;
	int			room = 0;

	foreach_link(link, known, key)
	{
		const CvgMigration *migration = link->step->migration;
		int			i = 0;

		if (!migration->supersedes || !is_in_series(link, series))
			continue;
		while (i < n && !cvg_slice_eq((*ends)[i]->migration->origin, migration->origin))
			i++;
		if (i == n)
			*CVG_PUSH(*ends, n, room) = link->step;	/* NOLINT */
		else if (cvg_step_is_later(link->step, (*ends)[i]))
			(*ends)[i] = link->step;
	}
	return n;
}

/*
 * Return the sum of the identities of a series' steps that are not superseded.  The series is
 * listed under "key".  A sum does not depend on the order in which the steps have arrived.
 */
static uint64
sum_series(CvgKnown *known, uint64 key, uint64 series)
{
	const CvgStep **ends = NULL;
	uint64		sum = 0;
	int			nends;

	fetch_series(known, series);
	nends = find_ends(known, key, series, &ends);
	foreach_link(link, known, key)
	{
		bool		counts = is_in_series(link, series);

		for (int i = 0; i < nends && counts; i++)
			counts = ends[i]->identity == link->step->identity ||
				!has_seen(known, ends[i], link->step);
		if (counts)
			count_step(known, link->step, series, &sum);
	}
	return sum;
}

/*
 * Set the ids of a touch, and return its part of the step's identity: a hash of the steps that have
 * defined its thing, or set the same property.
 */
static uint64
number_touch(CvgKnown *known, CvgTouch *touch)
{
	uint64		sum;

	touch->object_id = look_up_id(known, hash_name(touch->thing.object, 0));
	if (!is_whole(touch))
		touch->part_id = look_up_id(known, hash_name(touch->thing.part, touch->object_id));
	if (touch->element == CVG_BY_DEPENDENCY)
		return 0;
	sum = sum_series(known, touch->object_id,
					 cvg_definition_series(touch->object_id, touch->part_id));
	if (touch->kind == CVG_SETS && !defines(touch))
		sum += sum_series(known, touch->object_id, cvg_change_series(touch));

	/*
	 * a rename after the name was used and freed is no twin of one that would clash with that use
	 */
	if (touch->kind == CVG_RENAMES)
		sum += look_up_id(known, name_key(touch)) - name_key(touch);
	return hash_number(sum, thing_id(touch));
}

void
cvg_step_number(CvgKnown *known, CvgStep *step)
{
	uint64		sum = 0;

	if (step->ntouches > 0)
		sum = sum_series(known, step->digest, step->digest);
	for (CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
		sum += number_touch(known, touch);
	step->identity = hash_number(sum, step->digest);

	/* what the step creates gets a new id, derived from the identity */
	for (CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
	{
		if (touch->kind == CVG_MAKES)
			*(is_whole(touch) ? &touch->object_id : &touch->part_id) =
				hash_name(name_given(touch), step->identity);
	}
	cvg_known_add(known, step);
}

/* ----------------------------------------------------------------
 *		What is left of a thing
 * ----------------------------------------------------------------
 */

/* Is touch a about the same thing as touch b, or about the object of which that is a part? */
static bool
covers(const CvgTouch *a, const CvgTouch *b)
{
	return a->object_id == b->object_id && (is_whole(a) || a->part_id == b->part_id);
}

/*
 * Return a rival's touch that gives another thing the same name as "giver" does, or NULL.  With
 * "stronger", return only one that ousts the thing of "giver".
 */
static const Link *
find_namesake(const CvgKnown *known, const Link *giver, bool stronger)
{
	Assert(gives_name(giver->touch));
	foreach_giver(other, known, name_key(giver->touch))
	{
		if (thing_id(other->touch) != thing_id(giver->touch) &&
			(!stronger || ousts(other, giver)) && are_rivals(known, giver->step, other->step))
			return other;
	}
	return NULL;
}

static bool is_lost(const CvgKnown *known, const CvgTouch *touch, int depth);

/* Return the touch by which a rival of "step" drops the thing of "touch" or its object, or NULL. */
static const Link *
find_drop(const CvgKnown *known, const CvgStep *step, const CvgTouch *touch)
{
	foreach_touch(link, known, touch->object_id)
	{
		if (link->touch->kind == CVG_DROPS && covers(link->touch, touch) &&
			are_rivals(known, step, link->step))
			return link;
	}
	return NULL;
}

/*
 * Is something gone that the step used, so that what the step created is gone too?  "depth" counts
 * the dependencies that were followed so far.
 */
static bool
lacks_base(const CvgKnown *known, const CvgStep *step, int depth)
{
	for (const CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
	{
		if (touch->kind == CVG_USES && depth < MAX_DEPTH &&
			(find_drop(known, step, touch) != NULL || is_lost(known, touch, depth + 1)))
			return true;
	}
	return false;
}

/*
 * Is the thing of a touch gone because of a conflict?  It is if it or its object was ousted, or
 * depends on something that is gone.  Pass 0 for "depth".
 */
static bool
is_lost(const CvgKnown *known, const CvgTouch *touch, int depth)
{
	foreach_touch(link, known, touch->object_id)
	{
		if (gives_name(link->touch) && covers(link->touch, touch) &&
			(find_namesake(known, link, true) != NULL ||
			 (link->touch->kind == CVG_MAKES && lacks_base(known, link->step, depth))))
			return true;
	}
	return false;
}

/* Has any known step dropped the thing of a touch, or its object? */
static bool
is_dropped(const CvgKnown *known, const CvgTouch *touch)
{
	foreach_touch(link, known, touch->object_id)
	{
		if (link->touch->kind == CVG_DROPS && covers(link->touch, touch))
			return true;
	}
	return false;
}

bool
cvg_step_has_namesake(const CvgKnown *known, const CvgStep *step)
{
	for (const CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
	{
		if (gives_name(touch) && find_namesake(known, &(Link) {0, step, touch}, false) != NULL)
			return true;
	}
	return false;
}

/* Return what the thing of a touch is called after all known steps. */
static CvgThing
present_names(const CvgKnown *known, const CvgTouch *touch)
{
	const Link *last[2] = {NULL, NULL};	/* of the part, and of the object */

	foreach_touch(link, known, touch->object_id)
	{
		const Link **best = &last[is_whole(link->touch)];

		if (gives_name(link->touch) && covers(link->touch, touch) &&
			(*best == NULL || overrides(known, link->step, (*best)->step)))
			*best = link;
	}
	return (CvgThing) {last[1] != NULL ? name_given(last[1]->touch) : touch->thing.object,
	last[0] != NULL ? name_given(last[0]->touch) : touch->thing.part};
}

bool
cvg_thing_remains(const CvgKnown *known, const CvgTouch *touch, CvgThing *now)
{
	if (is_dropped(known, touch) || is_lost(known, touch, 0))
		return false;
	*now = present_names(known, touch);
	return true;
}

/* ----------------------------------------------------------------
 *		On the other nodes
 * ----------------------------------------------------------------
 */

/*
 * Record in the ruling that a touch conflicts with that of a rival, unless it has a conflict
 * already.
 */
static void
note_conflict(CvgRuling *ruling, const Link *rival, const CvgTouch *touch)
{
	if (ruling->rival != NULL)
		return;
	ruling->rival = rival->step;
	ruling->has_rivals = true;
	ruling->about = touch->thing;

	/* a conflict over a name is reported under the new name */
	if (touch->kind == CVG_RENAMES && gives_name(rival->touch))
		*(is_whole(touch) ? &ruling->about.object : &ruling->about.part) = touch->detail;
}

/* Does the touch change the type of a column, with or without converting its values? */
static bool
sets_type(const CvgTouch *touch)
{
	return touch->kind == CVG_CONVERTS || (touch->kind == CVG_SETS && defines(touch));
}

/* Does the touch set this property? */
static bool
sets(const CvgTouch *touch, const char *property)
{
	return touch->kind == CVG_SETS && strcmp(touch->detail, property) == 0;
}

/*
 * Compare a touch of "step" with a rival's touch of the same object, and update the fate and the
 * ruling.  The thing of "touch" must still exist.
 */
static void
rule_on_rival(const CvgStep *step, const CvgTouch *touch, const Link *rival, CvgTouchFate *fate,
			  CvgRuling *ruling)
{
	const CvgTouch *other = rival->touch;

	Assert(touch->object_id == other->object_id);
	if (touch->kind == CVG_DROPS && covers(touch, other) && other->kind != CVG_DROPS &&
		!sets(other, CVG_PROPERTY_ENABLED))
	{
		note_conflict(ruling, rival, touch);
		fate->cascade = true;
	}
	else if (touch->part_id != other->part_id)
		return;
	else if (sets_same(touch, other))
		fate->skip |= cvg_step_is_later(rival->step, step);
	else if (sets(touch, CVG_PROPERTY_ENABLED))
		fate->skip |= sets(other, CVG_PROPERTY_ALL);
	else if (sets_type(touch) && sets_type(other))
	{
		note_conflict(ruling, rival, touch);
		fate->skip |= cvg_step_is_later(rival->step, step);
		fate->converted |= other->kind == CVG_CONVERTS;
		fate->values_differ = true;
	}
}

/*
 * Find the rivals that have given another thing the name that the touch "self" gives.  Record the
 * conflict, and set the fields of "fate" that say which thing is ousted.
 */
static void
rule_on_namesakes(const CvgKnown *known, const Link *self, CvgTouchFate *fate, CvgRuling *ruling)
{
	const Link *stronger = find_namesake(known, self, true);
	int			room = 0;

	foreach_giver(other, known, name_key(self->touch))
	{
		if (thing_id(other->touch) == thing_id(self->touch) ||
			!are_rivals(known, self->step, other->step))
			continue;
		note_conflict(ruling, other, self->touch);
		if (!ousts(self, other) || is_dropped(known, other->touch) ||
			is_lost(known, other->touch, 0))
			continue;
		*CVG_PUSH(fate->ousted, fate->nousted, room) = present_names(known, other->touch);
	}
	fate->skip = fate->yields = stronger != NULL;
	fate->loses = stronger != NULL && self->touch->kind == CVG_RENAMES;
}

/*
 * Return the fate of one touch of a step, except for its field "then", and record any conflict in
 * the ruling.
 */
static CvgTouchFate
rule_on_touch(const CvgKnown *known, const CvgStep *step, const CvgTouch *touch, CvgRuling *ruling)
{
	const Link *drop = find_drop(known, step, touch);
	CvgTouchFate fate = {.now = present_names(known, touch)};

	/* CREATE OR REPLACE brings back a thing that was lost */
	bool		is_gone = drop != NULL ||
		(strcmp(touch->detail, CVG_PROPERTY_ALL) != 0 && is_lost(known, touch, 0));

	if (drop != NULL && touch->kind != CVG_DROPS && !sets(touch, CVG_PROPERTY_ENABLED))
		note_conflict(ruling, drop, touch);
	if (gives_name(touch))
		rule_on_namesakes(known, &(Link) {0, step, touch}, &fate, ruling);
	fate.loses &= !is_gone;
	foreach_touch(link, known, touch->object_id)
	{
		if (!are_rivals(known, step, link->step))
			continue;
		ruling->has_rivals |= link->touch->kind != CVG_USES;
		if (!is_gone)
			rule_on_rival(step, touch, link, &fate, ruling);
	}
	fate.skip |= is_gone;
	return fate;
}

CvgRuling
cvg_step_rule(CvgKnown *known, const CvgStep *step)
{
	CvgRuling	ruling = {0};

	foreach_link(link, known, step->identity)
		ruling.is_twin |= step->ntouches > 0 && link->step->identity == step->identity;
	if (!ruling.is_twin)
		ruling.fates = palloc(sizeof(CvgTouchFate) * Max(step->ntouches, 1));
	for (int i = 0; i < step->ntouches && !ruling.is_twin; i++)
		ruling.fates[i] = rule_on_touch(known, step, &step->touches[i], &ruling);

	/* the names after the step can be looked up once the step is known */
	cvg_known_add(known, step);
	for (int i = 0; i < step->ntouches && !ruling.is_twin; i++)
		ruling.fates[i].then = present_names(known, &step->touches[i]);
	return ruling;
}
