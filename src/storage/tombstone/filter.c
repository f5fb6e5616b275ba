/*-------------------------------------------------------------------------
 *
 * filter.c
 *	  Which keys have no tombstone, without a look at the table.
 *
 * Every insert has to know whether its key was deleted.  Most were not, and a filter in shared
 * memory (storage/table/key_filter.c) spares those the search of the index.
 *
 * Order.  Whoever writes a tombstone adds it to the filter when the row is in, and before it looks
 * for a live row.  So what storage/tombstone/storage.c and capture.c say of two who write to one
 * key stays true.
 *
 * Surveys.  After millions of deletes most bits are set, and so are those of keys that have come
 * back.  A transaction that has looked in vain very often therefore reads the table's tombstones
 * into a larger filter of its own.  It gives up when that costs more than its looks have, and tries
 * again after twice as many.  New keys mostly lie above the old ones, so the first survey leaves
 * out what is below all keys so far.  A survey holds while no other transaction deletes
 * (deleters.c) and no subtransaction is rolled back, which may bring tombstones back.  Whoever
 * rewrites a table's tombstones has a lock that keeps its writers out.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/cache_check.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/table/key_filter.h"
#include "storage/tombstone/storage.h"
#include "storage/tombstone/tombstone.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/*
 * Looks in vain before the first survey of a table, and how many tombstones can be read in the time
 * of one look.
 */
#define SURVEY_AFTER	256
#define READ_PER_LOOK	64

/* Bits for each tombstone that a survey may read, and the most that it takes. */
#define SURVEY_BITS_EACH	16
#define SURVEY_MAX_BITS		(1 << 28)

typedef struct Survey
{
	Oid			relid;
	uint64		calm;			/* cvg_deleters_calm() before the first of these looks */
	int64		first;			/* the lowest hash of these looks, or with bits the lowest that they
								 * speak of */
	uint64		vain;
	uint32		nbits;
	uint32	   *bits;			/* NULL until the table has been read to its end */
} Survey;

static struct
{
	MemoryContext mcxt;			/* child of TopTransactionContext; NULL if there are no surveys */
	MemoryContextCallback forget;
	List	   *tables;
}			surveys;

static uint32
mask_of(uint32 bit)
{
	return (uint32) 1 << (bit % 32);
}

/* ----------------------------------------------------------------
 *		Surveys
 * ----------------------------------------------------------------
 */

static void
forget_surveys(void *arg)
{
	memset(&surveys, 0, sizeof(surveys));
}

void
cvg_graves_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent)
{
	if (event == SUBXACT_EVENT_ABORT_SUB && surveys.mcxt != NULL)
		MemoryContextDelete(surveys.mcxt);
}

static Survey *
survey_of(Oid relid)
{
	foreach_ptr(Survey, survey, surveys.tables)
	{
		if (survey->relid == relid)
			return survey;
	}
	return NULL;
}

static Survey *
begin_survey(Oid relid)
{
	MemoryContext old;
	Survey	   *survey;

	if (surveys.mcxt == NULL)
	{
		surveys.mcxt = AllocSetContextCreate(TopTransactionContext,
											 "pg_converge surveys of tombstones",
											 ALLOCSET_SMALL_SIZES);
		surveys.forget.func = forget_surveys;
		MemoryContextRegisterResetCallback(surveys.mcxt, &surveys.forget);
	}
	old = MemoryContextSwitchTo(surveys.mcxt);
	survey = palloc0(sizeof(Survey));
	survey->relid = relid;
	surveys.tables = lappend(surveys.tables, survey);
	MemoryContextSwitchTo(old);
	return survey;
}

static bool
survey_key(const CvgKeyedRow *row, void *arg)
{
	Survey	   *survey = arg;
	uint32		bit = cvg_key_filter_bit(row->relid, row->keyhash, survey->nbits);

	survey->bits[bit / 32] |= mask_of(bit);
	return true;
}

/* Replace the table's filter by a larger one, unless there are too many tombstones to read. */
static void
make_survey(Survey *survey)
{
	uint64		most = survey->vain * READ_PER_LOOK;
	Survey		made = *survey;

	if (survey->bits != NULL)
		made.first = PG_INT64_MIN;
	made.nbits = Min(most * SURVEY_BITS_EACH, SURVEY_MAX_BITS);
	made.bits = MemoryContextAllocZero(surveys.mcxt, made.nbits / BITS_PER_BYTE);
	if (!cvg_tombstones_survey(survey->relid, made.first, most, survey_key, &made))
	{
		pfree(made.bits);
		return;
	}
	if (survey->bits != NULL)
		pfree(survey->bits);
	*survey = made;
}

static bool
survey_allows(const CvgShelfKey *key)
{
	const Survey *survey = survey_of(key->relid);
	uint32		bit;

	if (survey == NULL || survey->bits == NULL || key->keyhash < survey->first ||
		survey->calm != key->calm)
		return true;
	bit = cvg_key_filter_bit(key->relid, key->keyhash, survey->nbits);
	return (survey->bits[bit / 32] & mask_of(bit)) != 0;
}

/* ----------------------------------------------------------------
 *		Keys
 * ----------------------------------------------------------------
 */

/*
 * Return the hash under which the shared filter has a key.  All unreadable keys of a table share
 * one, so that the filter can say that there are none.
 */
static inline int64
filter_hash(int64 keyhash)
{
	return keyhash >= CVG_ODD_KEYHASH && keyhash <= CVG_ODD_KEYHASH_END ? CVG_ODD_KEYHASH : keyhash;
}

void
cvg_grave_note(CvgDb *db, Oid relid, int64 keyhash)
{
	Survey	   *survey = survey_of(relid);

	if (survey != NULL && survey->bits != NULL)
		(void) survey_key(&(CvgKeyedRow) {keyhash, relid}, survey);
	cvg_key_filter_add(db, CVG_FILTER_TOMBSTONES, relid, filter_hash(keyhash));
}

/* Does the shared filter, or a survey of this transaction, say that the key has no tombstone? */
static inline bool
is_excluded(CvgDb *db, const CvgShelfKey *key)
{
	return cvg_key_filter_excludes(db, CVG_FILTER_TOMBSTONES, key->relid,
								   filter_hash(key->keyhash)) || !survey_allows(key);
}

/*
 * For converge.check_caches: search for the tombstone of an excluded key.  One that another
 * transaction has written since the answer is no mistake, so the question is asked again.
 */
static void
check_excluded(CvgDb *db, CvgShelfKey key)
{
	uint64		version = cvg_key_filter_version(db, CVG_FILTER_TOMBSTONES);
	CvgShelved	found;

	if (!cvg_shelf_search(CVG_TOMBSTONES, &key, NULL, &found))
		return;
	key.calm = cvg_deleters_calm(db, key.relid);
	if (is_excluded(db, &key) && version == cvg_key_filter_version(db, CVG_FILTER_TOMBSTONES))
		cvg_report_wrong_cache("filter of tombstones", key.relid,
							   psprintf("The key with hash " INT64_FORMAT " has a tombstone.",
										key.keyhash));
}

bool
cvg_grave_possible(CvgDb *db, const CvgShelfKey *key)
{
	if (!is_excluded(db, key))
		return true;
	if (unlikely(cvg_check_caches))
		check_excluded(db, *key);
	return false;
}

/* For converge.check_caches: search for the tombstones of a table's unreadable keys. */
static void
check_no_unreadable(CvgDb *db, Oid relid)
{
	uint64		version = cvg_key_filter_version(db, CVG_FILTER_TOMBSTONES);
	CvgShelfScan scan;
	bool		found;

	cvg_shelf_begin(&scan, CVG_TOMBSTONES, relid, CVG_ODD_KEYHASH, CVG_ODD_KEYHASH_END,
					SnapshotSelf);
	found = cvg_shelf_next(&scan);
	cvg_shelf_end(&scan);
	if (found && cvg_key_filter_excludes(db, CVG_FILTER_TOMBSTONES, relid, CVG_ODD_KEYHASH) &&
		version == cvg_key_filter_version(db, CVG_FILTER_TOMBSTONES))
		cvg_report_wrong_cache("filter of tombstones", relid, "An unreadable key has a tombstone.");
}

/* May a table have a tombstone of an unreadable key?  Such a tombstone never waits in memory. */
bool
cvg_unreadable_grave_possible(CvgDb *db, Oid relid)
{
	if (!cvg_key_filter_excludes(db, CVG_FILTER_TOMBSTONES, relid, CVG_ODD_KEYHASH))
		return true;
	if (unlikely(cvg_check_caches))
		check_no_unreadable(db, relid);
	return false;
}

void
cvg_grave_missed(CvgDb *db, const CvgShelfKey *key)
{
	Survey	   *survey;

	cvg_key_filter_missed(db, CVG_FILTER_TOMBSTONES);
	if (key->calm == 0)
		return;
	survey = survey_of(key->relid);
	if (survey == NULL)
		survey = begin_survey(key->relid);
	if (survey->calm != key->calm)
	{
		if (survey->bits != NULL)
			pfree(survey->bits);
		*survey = (Survey) {key->relid, key->calm, key->keyhash};
	}
	if (survey->bits == NULL)
		survey->first = Min(survey->first, key->keyhash);

	/* at each power of two */
	if (++survey->vain >= SURVEY_AFTER && (survey->vain & (survey->vain - 1)) == 0)
		make_survey(survey);
}

bool
cvg_grave_written(const CvgKeyedRow *row, void *arg)
{
	cvg_grave_note(cvg_db(), row->relid, row->keyhash);
	return true;
}

/* ----------------------------------------------------------------
 *		Building the shared filter
 * ----------------------------------------------------------------
 */

typedef struct BlockKeys
{
	CvgDb	   *db;
	int64		count;
} BlockKeys;

/* Add a tombstone to the filter, and count it.  A CvgKeyedRowFn. */
static bool
add_key(const CvgKeyedRow *row, void *arg)
{
	BlockKeys  *keys = arg;

	cvg_key_filter_add(keys->db, CVG_FILTER_TOMBSTONES, row->relid, filter_hash(row->keyhash));
	keys->count++;
	return true;
}

/* Open the table of packs first, and then that of single tombstones.  A CvgFilterOpenFn. */
static Relation
open_table(int table)
{
	return cvg_tombstones_open(table == 0);
}

/* Add the tombstones in a block of either table to the filter.  A CvgFilterBlockFn. */
static int64
add_block(CvgDb *db, Relation rel, BlockNumber block, BufferAccessStrategy strategy)
{
	BlockKeys	keys = {db};

	cvg_tombstones_read_block(rel, block, strategy, add_key, &keys);
	return keys.count;
}

void
cvg_graves_learn(CvgDb *db)
{
	static CvgFilterBuild build = {CVG_FILTER_TOMBSTONES, 2, open_table, add_block};

	cvg_key_filter_tend(db, &build);
}
