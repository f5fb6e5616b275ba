/*-------------------------------------------------------------------------
 *
 * gravefilter.c
 *	  Which keys have no tombstone, without a look at the table.
 *
 * Every insert has to know whether its key was deleted.  Most were not, so
 * shared memory has a bit for each key, by its hash, that is set if there may be a
 * tombstone: an unset one spares the look into the index.
 *
 * Order.  Whoever writes a tombstone sets its bit when the row is in, and before
 * doing anything that relies on it: before it looks for a live row, and before the
 * commit.  So to others an unset bit is the same as a row that is not in yet,
 * and what catalog/shelves.c and capture.c say of two who write to one key stays true.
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
 * Crash: shared memory begins anew, without a filter.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/heapam.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/shelves.h"
#include "common/hashfn.h"
#include "log/attach.h"
#include "miscadmin.h"
#include "storage/bufmgr.h"
#include "table/gravefilter.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define LINE_SHIFT		9
#define LINE_BITS		(1 << LINE_SHIFT)

/* So many looks in vain are nothing. */
#define VAIN_MIN		1000

/* The manager reads for so long at a time. */
#define LEARN_BUDGET_MS	200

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

/* The word that has the bit of a key; *mask is the bit. */
static pg_atomic_uint32 *
word_of(CvgGraves *graves, Oid relid, int64 keyhash, uint32 *mask)
{
	uint64		high = (uint64) keyhash >> LINE_SHIFT;
	uint64		line = hash_bytes_uint32_extended((uint32) high, (high >> 32) << 32 | relid);
	uint32		bit = ((uint32) keyhash ^ (uint32) (line >> 32)) % LINE_BITS;

	*mask = (uint32) 1 << (bit % 32);
	return &graves->bits[(line % (CVG_GRAVE_BITS / LINE_BITS)) * (LINE_BITS / 32) + bit / 32];
}

void
cvg_grave_note(CvgDb *db, Oid relid, int64 keyhash)
{
	uint32		mask;
	pg_atomic_uint32 *word = word_of(graves_of(db), relid, keyhash, &mask);

	/* a barrier, whether it is set or not: the row is in before, what follows is after */
	pg_atomic_fetch_or_u32(word, mask);
}

bool
cvg_grave_possible(CvgDb *db, Oid relid, int64 keyhash)
{
	CvgGraves  *graves = graves_of(db);
	uint32		version;
	uint32		mask;
	pg_atomic_uint32 *word = word_of(graves, relid, keyhash, &mask);

	pg_memory_barrier();
	version = pg_atomic_read_u32(&graves->version);
	if (!is_complete(version))
		return true;
	pg_read_barrier();
	if ((pg_atomic_read_u32(word) & mask) != 0)
		return true;
	pg_read_barrier();
	return pg_atomic_read_u32(&graves->version) != version;
}

void
cvg_grave_missed(CvgDb *db)
{
	pg_atomic_fetch_add_u32(&graves_of(db)->vain, 1);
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
cvg_grave_written(const CvgBuried *row, void *arg)
{
	cvg_grave_note(cvg_db(), row->relid, row->keyhash);
	return true;
}

static bool
learn_key(const CvgBuried *row, void *arg)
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
	StartTransactionCommand();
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
	CommitTransactionCommand();
}
