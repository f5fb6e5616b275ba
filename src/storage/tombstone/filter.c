/*-------------------------------------------------------------------------
 *
 * filter.c
 *	  Which keys have no tombstone, without a look at the table.
 *
 * Every insert has to know whether its key was deleted.  Most were not, so
 * shared memory has a bit for each key, by its hash, that is set if there may be a
 * tombstone: an unset one spares the look into the index.  Each table has such a bit too, so that
 * millions of deletes in one table cost nothing in those that have had none.
 *
 * Order.  Whoever writes a tombstone sets its bit when the row is in, and before
 * doing anything that relies on it: before it looks for a live row, and before the
 * commit.  So to others an unset bit is the same as a row that is not in yet,
 * and what storage/tombstone/storage.c and capture.c say of two who write to one key stays true.
 *
 * Learning.  Bits are never unset one by one.  The manager makes the filter after
 * the start of the server: it unsets all bits, then reads the table, uncommitted
 * rows too.  A row that was in before it began is there to be read; one that came
 * later has its bit set after all were unset.  So nobody has to be waited for, and
 * the table can be read in pieces.  It begins again when the table has got another
 * file, since rows may have moved from what is still to be read to what has been.
 *
 * Until it is through the version is even, and everybody looks into the index.
 * A process that finds a bit unset looks at the version again: it may have been unset
 * just now.
 *
 * Tombstones go, and their bits stay, as do those of aborted transactions.  When
 * more looks were in vain than the table had rows, reading it again is cheap
 * against that.
 *
 * Place.  Keys that are numbers have these as hashes, and neighbours are often
 * written to together: 512 of them share a cache line, and have a bit each.
 *
 * Surveys.  After millions of deletes most bits are set, and so are those of keys that have come
 * back.  A transaction that has looked in vain very often therefore reads the table's tombstones
 * into a larger filter of its own.  It gives up when that costs more than its looks have, and tries
 * again after twice as many.  New keys mostly lie above the old ones, so the first survey leaves
 * out what is below all keys so far.  A survey holds while no other transaction deletes
 * (deleters.c) and no subtransaction is rolled back, which may bring tombstones back.  Whoever
 * rewrites a table's tombstones has a lock that keeps its writers out.
 *
 * Crash: shared memory begins anew, without a filter.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "common/hashfn.h"
#include "miscadmin.h"
#include "node/backend/worker_xact.h"
#include "steps.h"
#include "storage/bufmgr.h"
#include "storage/log/attach.h"
#include "storage/tombstone/storage.h"
#include "storage/tombstone/tombstone.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

#define LINE_SHIFT		9
#define LINE_BITS		(1 << LINE_SHIFT)

/* So many looks in vain are nothing. */
#define VAIN_MIN		1000

/* The manager reads for so long at a time. */
#define LEARN_BUDGET_MS	200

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

/* How far the manager is. */
static struct
{
	bool		running;
	bool		packs;			/* which table is being read: that of packs comes first */
	Oid			file;			/* number of the table's file */
	BlockNumber next;
	BlockNumber nblocks;
	uint32		rows;
}			learning;

static CvgGraves *
graves_of(CvgDb *db)
{
	return &cvg_graves[db - cvg_shared->db];
}

static bool
is_complete(uint32 version)
{
	return (version & 1) != 0;
}

/* The bit of a key in a filter whose size is a power of two. */
static uint32
bit_of(Oid relid, int64 keyhash, uint32 nbits)
{
	uint64		high = (uint64) keyhash >> LINE_SHIFT;
	uint64		line = hash_bytes_uint32_extended((uint32) high, (high >> 32) << 32 | relid);

	return ((uint32) line * LINE_BITS + ((uint32) keyhash ^ (uint32) (line >> 32)) % LINE_BITS) &
		(nbits - 1);
}

static uint32
mask_of(uint32 bit)
{
	return (uint32) 1 << (bit % 32);
}

static uint32
table_bit_of(Oid relid)
{
	return CVG_GRAVE_BITS + relid % CVG_GRAVE_TABLES;
}

static bool
is_set(CvgGraves *graves, uint32 bit)
{
	return (pg_atomic_read_u32(&graves->bits[bit / 32]) & mask_of(bit)) != 0;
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
	uint32		bit = bit_of(row->relid, row->keyhash, survey->nbits);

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
	bit = bit_of(key->relid, key->keyhash, survey->nbits);
	return (survey->bits[bit / 32] & mask_of(bit)) != 0;
}

/* ----------------------------------------------------------------
 *		Keys
 * ----------------------------------------------------------------
 */

void
cvg_grave_note(CvgDb *db, Oid relid, int64 keyhash)
{
	uint32		bit = bit_of(relid, keyhash, CVG_GRAVE_BITS);
	Survey	   *survey = survey_of(relid);

	if (survey != NULL && survey->bits != NULL)
		(void) survey_key(&(CvgKeyedRow) {keyhash, relid}, survey);

	/* a barrier, whether it is set or not: the row is in before, what follows is after */
	pg_atomic_fetch_or_u32(&graves_of(db)->bits[bit / 32], mask_of(bit));
	bit = table_bit_of(relid);
	if (!is_set(graves_of(db), bit))
		pg_atomic_fetch_or_u32(&graves_of(db)->bits[bit / 32], mask_of(bit));
}

bool
cvg_grave_possible(CvgDb *db, const CvgShelfKey *key)
{
	CvgGraves  *graves = graves_of(db);
	uint32		version;

	pg_memory_barrier();
	version = pg_atomic_read_u32(&graves->version);
	pg_read_barrier();
	if (!is_complete(version) ||
		(is_set(graves, table_bit_of(key->relid)) &&
		 is_set(graves, bit_of(key->relid, key->keyhash, CVG_GRAVE_BITS))))
		return survey_allows(key);
	pg_read_barrier();
	return pg_atomic_read_u32(&graves->version) != version;
}

void
cvg_grave_missed(CvgDb *db, const CvgShelfKey *key)
{
	Survey	   *survey;

	pg_atomic_fetch_add_u32(&graves_of(db)->vain, 1);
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

/* ----------------------------------------------------------------
 *		Learning
 * ----------------------------------------------------------------
 */

static void
begin_learning(CvgGraves *graves)
{
	cvg_graves_distrust(graves);
	for (int i = 0; i < lengthof(graves->bits); i++)
		pg_atomic_write_u32(&graves->bits[i], 0);
	pg_memory_barrier();
	learning.running = learning.packs = true;
	learning.file = InvalidOid;
	learning.rows = 0;
}

bool
cvg_grave_written(const CvgKeyedRow *row, void *arg)
{
	cvg_grave_note(cvg_db(), row->relid, row->keyhash);
	return true;
}

static bool
learn_key(const CvgKeyedRow *row, void *arg)
{
	cvg_grave_note(arg, row->relid, row->keyhash);
	learning.rows++;
	return true;
}

/* Go on reading the table for a while; true when it is through. */
static bool
learn_on(CvgDb *db, Relation rel)
{
	TimestampTz enough = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), LEARN_BUDGET_MS);
	BufferAccessStrategy strategy = GetAccessStrategy(BAS_BULKREAD);

	if (learning.file != CVG_FILE_NUMBER(rel))
	{
		learning.file = CVG_FILE_NUMBER(rel);
		learning.next = 0;
		learning.nblocks = RelationGetNumberOfBlocks(rel);
	}
	while (learning.next < learning.nblocks)
	{
		CHECK_FOR_INTERRUPTS();
		cvg_tombstones_read_block(rel, learning.next, strategy, learn_key, db);
		learning.next++;
		if (learning.next % 64 == 0 && GetCurrentTimestamp() >= enough)
			break;
	}
	FreeAccessStrategy(strategy);
	return learning.next >= learning.nblocks;
}

void
cvg_graves_learn(CvgDb *db)
{
	CvgGraves  *graves = graves_of(db);
	Relation	rel;

	if (!learning.running)
	{
		if (is_complete(pg_atomic_read_u32(&graves->version)) &&
			pg_atomic_read_u32(&graves->vain) <= Max(VAIN_MIN, graves->rows))
			return;
		begin_learning(graves);
	}
	cvg_worker_begin();
	if (learning.packs)
	{
		rel = cvg_tombstones_open(true);
		learning.packs = rel != NULL && !learn_on(db, rel);
		if (rel != NULL)
			table_close(rel, AccessShareLock);
	}
	rel = cvg_tombstones_open(false);
	if (!learning.packs && learn_on(db, rel))
	{
		learning.running = false;
		graves->rows = learning.rows;
		pg_atomic_write_u32(&graves->vain, 0);
		pg_atomic_fetch_add_u32(&graves->version, 1);
	}
	table_close(rel, AccessShareLock);
	cvg_worker_commit();
}
