/*-------------------------------------------------------------------------
 *
 * filter.c
 *	  Knowing which keys have no tombstone, without searching for one.
 *
 * Every insert has to know whether its key was deleted, and so has a tombstone.  Most were not, and
 * a *filter*, a bitmap of hashes in shared memory (storage/state/key_filter.c), spares those the
 * search of the index.  tombstone.c asks here before it searches.
 *
 * Order.  Whoever writes a tombstone adds it to the filter when the row is in, and before it looks
 * for a live row.  An insert looks for a tombstone again after it has stored its row.  So of two
 * concurrent writers of a key, at least one still sees the other (storage.c).
 *
 * Surveys.  After millions of deletes most bits are set, and so are those of keys that have come
 * back.  A transaction with many *looks in vain*, searches that find nothing, therefore reads the
 * table's tombstones into a larger bitmap of its own, a *survey*.  It gives up when that costs more
 * than its looks have, and tries again after twice as many.  New keys mostly lie above the old
 * ones, so the first survey leaves out what is below all keys so far.  A survey holds while no
 * other transaction deletes (deleters.c) and no subtransaction is rolled back, which may bring
 * tombstones back.  Whoever rewrites a table's tombstones has a lock that keeps its writers out.
 *
 * deleters.c explains the number "calm", which is taken before each search.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/cache_check.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/state/key_filter.h"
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

/* This transaction's looks in vain for one table, and its survey once there is one. */
typedef struct Survey
{
	Oid			relid;
	uint64		calm;			/* cvg_deleters_calm() before the first of these looks */
	int64		first;			/* the lowest hash of these looks, or with bits the lowest that they
								 * speak of */
	uint64		vain;			/* number of looks in vain */
	uint32		nbits;
	uint32	   *bits;			/* NULL until the table has been read to its end */
} Survey;

/* The surveys of the current transaction. */
static struct
{
	MemoryContext mcxt;			/* child of TopTransactionContext; NULL if there are no surveys */
	MemoryContextCallback forget;
	List	   *tables;
}			surveys;

/* Return the mask for a bit within its word of a bitmap. */
static uint32
mask_of(uint32 bit)
{
	return (uint32) 1 << (bit % 32);
}

/* ----------------------------------------------------------------
 *		Surveys
 * ----------------------------------------------------------------
 */

/* Reset "surveys" when its memory context is deleted. */
static void
forget_surveys(void *arg)
{
	memset(&surveys, 0, sizeof(surveys));
}

/* Drop all surveys when a subtransaction is rolled back, since that may bring tombstones back. */
void
cvg_graves_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent)
{
	if (event == SUBXACT_EVENT_ABORT_SUB && surveys.mcxt != NULL)
		MemoryContextDelete(surveys.mcxt);
}

/* Return this transaction's Survey of a table, or NULL. */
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

/* Create and return a Survey for a table, without bits. */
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

/* Set the bit of a tombstone in the Survey at "arg".  The result is ignored. */
static bool
survey_key(const CvgKeyedRow *row, void *arg)
{
	Survey	   *survey = arg;
	uint32		bit = cvg_key_filter_bit(row->relid, row->keyhash, survey->nbits);

	survey->bits[bit / 32] |= mask_of(bit);
	return true;
}

/* Read the table's tombstones into a new, larger bitmap.  Changes nothing if there are too many. */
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

/* May the key have a tombstone, as far as this transaction's survey knows? */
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

/*
 * Add a tombstone that has just been stored to the shared filter, and to this transaction's survey.
 */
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

/* May the key have a stored tombstone, committed or not?  If not, the caller need not search. */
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

/*
 * May a table have a tombstone of an unreadable key?  The filter covers all of those, since they
 * are stored at once and never buffered until the commit.
 */
bool
cvg_unreadable_grave_possible(CvgDb *db, Oid relid)
{
	if (!cvg_key_filter_excludes(db, CVG_FILTER_TOMBSTONES, relid, CVG_ODD_KEYHASH))
		return true;
	if (unlikely(cvg_check_caches))
		check_no_unreadable(db, relid);
	return false;
}

/*
 * Count a search that the filter did not spare, and that has found nothing.  Makes a survey after
 * enough of them, and starts counting again if another transaction has written tombstones.
 */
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

/* Call cvg_grave_note() for a tombstone that storage.c has written.  The result is ignored. */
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

/* The argument of add_key(). */
typedef struct BlockKeys
{
	CvgDb	   *db;
	int64		count;
} BlockKeys;

/* Add a tombstone to the filter, and count it in the BlockKeys at "arg". */
static bool
add_key(const CvgKeyedRow *row, void *arg)
{
	BlockKeys  *keys = arg;

	cvg_key_filter_add(keys->db, CVG_FILTER_TOMBSTONES, row->relid, filter_hash(row->keyhash));
	keys->count++;
	return true;
}

/* Open a table for a build of the filter: 0 is that of packs, and 1 that of single tombstones. */
static Relation
open_table(int table)
{
	return cvg_tombstones_open(table == 0);
}

/* Add the tombstones in a block of either table to the filter, and return their number. */
static int64
add_block(CvgDb *db, Relation rel, BlockNumber block, BufferAccessStrategy strategy)
{
	BlockKeys	keys = {db};

	cvg_tombstones_read_block(rel, block, strategy, add_key, &keys);
	return keys.count;
}

/*
 * Build the shared filter if there is none, or it has caused many looks in vain.  For the manager.
 */
void
cvg_graves_learn(CvgDb *db)
{
	static CvgFilterBuild build = {CVG_FILTER_TOMBSTONES, 2, open_table, add_block};

	cvg_key_filter_tend(db, &build);
}
