/*-------------------------------------------------------------------------
 *
 * record_index.c
 *	  Finding the few records of migrations that a step depends on.
 *
 * record_index.h describes the index and the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/record_index.h"

#include "common/hashfn.h"

/* ----------------------------------------------------------------
 *		Keys
 * ----------------------------------------------------------------
 */

/* A growing array of index keys. */
typedef struct Keys
{
	int			n;
	int			room;
	uint64	   *keys;
} Keys;

/*
 * Return a hash of a key and a letter for its use.  The index stays on its node, so the hash may
 * depend on the machine.
 */
static uint64
derive_key(uint64 key, char use)
{
	return hash_bytes_extended((const unsigned char *) &key, sizeof(key), (uint64) use);
}

uint64
cvg_index_key(uint64 key, bool changes)
{
	return derive_key(key, changes ? 'c' : 'u');
}

uint64
cvg_index_drop_key(uint64 object_id)
{
	return derive_key(object_id, 'd');
}

/* Append a key to the array, unless it is 0. */
static void
add_key(Keys *keys, uint64 key)
{
	if (key != 0)
		*CVG_PUSH(keys->keys, keys->n, keys->room) = key;
}

/* Callback of cvg_step_keys(): add the index key under which the step's own record is listed. */
static void
add_own_key(uint64 key, bool changes, void *keys)
{
	add_key(keys, cvg_index_key(key, changes));
}

/*
 * Callback of cvg_step_keys(): add the index keys of the records that are related to the step by
 * this key.  Two steps that only use it are not related.
 */
static void
add_related_keys(uint64 key, bool changes, void *keys)
{
	add_key(keys, cvg_index_key(key, true));
	if (changes)
		add_key(keys, cvg_index_key(key, false));
}

/* Callback of cvg_step_keys(): add the index key of the records that change this key. */
static void
add_changing_key(uint64 key, bool changes, void *keys)
{
	add_key(keys, cvg_index_key(key, true));
}

/* qsort() comparator for uint64. */
static int
compare_keys(const void *a, const void *b)
{
	return (*(const uint64 *) a > *(const uint64 *) b) -
		(*(const uint64 *) a < *(const uint64 *) b);
}

/* Sort the keys, and remove duplicates. */
static void
sort_keys(Keys *keys)
{
	int			n = 0;

	if (keys->n > 0)
		qsort(keys->keys, keys->n, sizeof(uint64), compare_keys);
	for (int i = 0; i < keys->n; i++)
	{
		if (n == 0 || keys->keys[i] != keys->keys[n - 1])
			keys->keys[n++] = keys->keys[i];
	}
	keys->n = n;
}

int
cvg_index_keys(const CvgMigration *migration, uint64 **result)
{
	Keys		keys = {0};

	for (const CvgStep *step = migration->steps; step < migration->steps + migration->nsteps;
		 step++)
	{
		add_key(&keys, step->digest);
		add_key(&keys, step->ntouches > 0 ? step->identity : 0);
		cvg_step_keys(step, add_own_key, &keys);
		for (const CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
		{
			add_key(&keys, cvg_name_series(touch));
			add_key(&keys, cvg_change_series(touch));
			if (touch->kind == CVG_DROPS && touch->part_id == 0)
				add_key(&keys, cvg_index_drop_key(touch->object_id));
		}
	}
	sort_keys(&keys);
	*result = keys.keys;
	return keys.n;
}

/* ----------------------------------------------------------------
 *		The end of a series
 * ----------------------------------------------------------------
 */

/*
 * Return the first or, with "last", the last record of an origin under a key that is later than
 * "after"; or NULL.
 */
static const CvgMigration *
find_one(CvgRecordIndex *index, uint64 key, CvgSlice origin, CvgStamp after, bool last)
{
	CvgRecordRange range = {key, origin, after, PG_INT64_MAX, last, 1};
	const CvgMigration **found;

	return index->find(index, &range, &found) > 0 ? found[0] : NULL;
}

/*
 * Add to "known" the records of a series that "clock" does not cover.  Returns the clock, lowered
 * to what all of those records have seen.
 */
static CvgSlice
fetch_beyond(CvgKnown *known, CvgRecordIndex *index, uint64 series, CvgSlice clock)
{
	CvgSlice	seen = clock;

	cvg_vclock_foreach(entry, index->latest)
	{
		CvgRecordRange range = {series, entry.id, cvg_vclock_get(clock, entry.id), PG_INT64_MAX,
		false, PG_INT32_MAX};
		const CvgMigration **found;
		int			n = index->find(index, &range, &found);
		CvgBuf		less = cvg_new_buf();

		for (int i = 0; i < n; i++)
			(void) cvg_known_add_all(known, found[i]);

		/* an origin's later records have seen more */
		if (n > 0 && cvg_vclock_meet(seen, found[0]->base, &less) == CVG_OK)
			seen = cvg_buf_slice(&less);
	}
	return seen;
}

/*
 * Add to "known" the end of a series, that is, at least its steps that are not superseded.  This is
 * the CvgSeriesFn of cvg_known_by_index(), and "arg" is the index.
 *
 * What the latest record of the series has seen is superseded.  But a record that it has not seen
 * may be the twin of one that it has, so we go back to a point that all later records have seen.
 */
static void
fetch_end(CvgKnown *known, uint64 series, void *arg)
{
	CvgRecordIndex *index = arg;
	const CvgMigration *latest = NULL;
	CvgSlice	before;
	CvgSlice	seen;

	cvg_vclock_foreach(entry, index->latest)
	{
		const CvgMigration *later = find_one(index, series, entry.id,
											 latest != NULL ? latest->stamp : 0, true);

		latest = later != NULL ? later : latest;
	}
	if (latest == NULL)
		return;

	/* a record supersedes nothing if a member ran a release that counts every step */
	seen = latest->supersedes ? latest->base : cvg_slice(NULL, 0);
	do
	{
		before = seen;
		seen = fetch_beyond(known, index, series, before);
	} while (!cvg_vclock_covered(before, seen));
}

CvgKnown *
cvg_known_by_index(CvgRecordIndex *index)
{
	CvgKnown   *known = cvg_known_new();

	cvg_known_set_fetch(known, fetch_end, index);
	return known;
}

/* ----------------------------------------------------------------
 *		Rivals
 * ----------------------------------------------------------------
 */

/*
 * Add the index keys of the records that could make a thing disappear without touching it.  A thing
 * is lost with what it was created from, or to another thing that has got one of its names.  So
 * these are the records that change any key of the records which define the thing.
 */
static void
add_base_keys(CvgRecordIndex *index, uint64 object_id, uint64 part_id, Keys *keys)
{
	cvg_vclock_foreach(entry, index->latest)
	{
		CvgRecordRange range = {cvg_definition_series(object_id, part_id), entry.id, 0,
		PG_INT64_MAX, false, PG_INT32_MAX};
		const CvgMigration **found;

		for (int n = index->find(index, &range, &found); n > 0; n--)
		{
			for (int i = 0; i < found[n - 1]->nsteps; i++)
				cvg_step_keys(&found[n - 1]->steps[i], add_changing_key, keys);
		}
	}
}

/* Return another record with a twin of a step, among those that a vector clock covers; or NULL. */
static const CvgMigration *
find_twin(CvgRecordIndex *index, const CvgStep *step, CvgSlice clock)
{
	cvg_vclock_foreach(entry, clock)
	{
		const CvgMigration *twin = cvg_slice_eq(entry.id, step->migration->origin) ? NULL :
			find_one(index, step->identity, entry.id, 0, false);

		if (twin != NULL && twin->stamp <= entry.value)
			return twin;
	}
	return NULL;
}

/* Has each step of a record such a twin?  Adds their records to "known", unless that is NULL. */
static bool
has_twins(CvgRecordIndex *index, const CvgMigration *migration, CvgSlice clock, CvgKnown *known)
{
	for (int i = 0; i < migration->nsteps; i++)
	{
		const CvgStep *step = &migration->steps[i];
		const CvgMigration *twin = step->ntouches > 0 ? find_twin(index, step, clock) : NULL;

		if (twin == NULL && step->ntouches > 0)
			return false;
		if (twin != NULL && known != NULL)
			(void) cvg_known_add_all(known, twin);
	}
	return true;
}

/* Did the node of a migration have all records of an origin under a key, or twins of them? */
static bool
had_all(CvgRecordIndex *index, const CvgMigration *migration, uint64 key, CvgSlice origin)
{
	uint64		id = hash_bytes_extended(origin.data, (int) origin.len, key) +
		hash_bytes_extended(migration->origin.data, (int) migration->origin.len, 0);
	CvgTwinMark *mark = &index->marks[id % CVG_TWIN_MARKS];
	CvgStamp	had = cvg_vclock_get(migration->base, origin);

	if (mark->id == id && mark->since <= migration->stamp)
		had = Max(had, mark->until);
	for (const CvgMigration *next; (next = find_one(index, key, origin, had, false)) != NULL;)
	{
		if (!has_twins(index, next, migration->base, NULL))
			return false;
		had = next->stamp;
		*mark = (CvgTwinMark) {id, migration->stamp, had};
	}
	return true;
}

/* Is there a record that the node of this migration did not have, and that may affect it? */
static bool
may_have_rivals(CvgRecordIndex *index, const CvgMigration *migration)
{
	Keys		keys = {0};

	for (const CvgStep *step = migration->steps; step < migration->steps + migration->nsteps;
		 step++)
	{
		cvg_step_keys(step, add_related_keys, &keys);
		for (const CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
		{
			if (touch->element == CVG_BY_DEPENDENCY)
				continue;
			add_base_keys(index, touch->object_id, 0, &keys);
			if (touch->part_id != 0)
				add_base_keys(index, touch->object_id, touch->part_id, &keys);
		}
	}
	sort_keys(&keys);
	cvg_vclock_foreach(entry, index->latest)
	{
		CvgStamp	had = cvg_vclock_get(migration->base, entry.id);

		for (int i = 0; i < keys.n && had < entry.value; i++)
		{
			if (!had_all(index, migration, keys.keys[i], entry.id))
				return true;
		}
	}
	return false;
}

/* Add the index keys of the records that change an object or a name of this one. */
static void
add_object_keys(const CvgMigration *migration, Keys *keys)
{
	for (int i = 0; i < migration->nsteps; i++)
		cvg_step_keys(&migration->steps[i], add_changing_key, keys);
}

/* Add the records under some keys to "known", but for one, and return their add_object_keys(). */
static Keys
add_records(CvgRecordIndex *index, Keys keys, const CvgMigration *except, CvgKnown *known)
{
	Keys		objects = {0};

	sort_keys(&keys);
	cvg_vclock_foreach(entry, index->latest)
	{
		CvgStamp	skipped = cvg_slice_eq(entry.id, except->origin) ? except->stamp : 0;

		for (int i = 0; i < keys.n; i++)
		{
			CvgRecordRange range = {keys.keys[i], entry.id, 0, PG_INT64_MAX, false, PG_INT32_MAX};
			const CvgMigration **found;

			for (int k = 0, n = index->find(index, &range, &found); k < n; k++)
			{
				if (found[k]->stamp != skipped && cvg_known_add_all(known, found[k]))
					add_object_keys(found[k], &objects);
			}
		}
	}
	return objects;
}

CvgKnown *
cvg_known_related(CvgRecordIndex *index, const CvgMigration *migration)
{
	CvgKnown   *known = cvg_known_new();
	Keys		keys = {0};

	for (int i = 0; i < migration->nsteps; i++)
		cvg_step_keys(&migration->steps[i], add_related_keys, &keys);
	while (keys.n > 0)
		keys = add_records(index, keys, migration, known);
	return known;
}

CvgKnown *
cvg_known_for_ruling(CvgRecordIndex *index, const CvgMigration *migration)
{
	CvgKnown   *twins = cvg_known_new();

	/* usually, the migration's node had all of our records */
	if (cvg_vclock_covered(index->latest, migration->base) ||
		has_twins(index, migration, index->latest, twins))
		return twins;
	return may_have_rivals(index, migration) ? cvg_known_related(index, migration) : twins;
}
