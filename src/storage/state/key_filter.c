/*-------------------------------------------------------------------------
 *
 * key_filter.c
 *	  Filters in shared memory that say which keys one of our tables cannot have.
 *
 * A filter has a bit for each key, chosen by its hash, and one for each replicated table.  A bit
 * that is not set spares a search of the index.  A bit that is set proves nothing, so a filter that
 * is full costs time, and never gives a wrong answer.  A filter covers only the latest rows: an
 * older snapshot may see deleted rows that the filter no longer has.
 *
 * Order.  A writer sets the bits after it has stored the row, and before it does anything that
 * relies on the row, such as a commit.  So to others, a bit that is not set is the same as a row
 * that is not stored yet.
 *
 * Building.  Bits are never cleared one by one.  The manager clears all of them, and then reads the
 * table, including uncommitted rows.  A row that was stored before the bits were cleared is there
 * to be read, and a later one sets its own bits.  So the manager waits for no writer, and can read
 * the table in many short transactions.  The manager starts over if the table has been rewritten
 * into a new file, since rows may have moved from the unread part to the part that was read.
 *
 * Version.  The version is odd while the filter is complete, and never repeats.  A process that
 * finds a bit cleared reads the version once more, because a build may just have begun.
 *
 * Ageing.  Rows are deleted or rolled back, and their bits stay.  Such bits cause searches that
 * find nothing (*misses*).  Once there have been more misses than the last build read keys and
 * blocks, another build is cheap in comparison.
 *
 * Crash and standbys.  Shared memory starts with no filter complete, and only the manager completes
 * one.  A standby has no manager until it is promoted, so rows that WAL replay stores need no bits.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "access/xlog.h"
#include "common/hashfn.h"
#include "node/backend/worker_xact.h"
#include "port/pg_bitutils.h"
#include "steps.h"
#include "storage/ipc.h"
#include "storage/shmem.h"
#include "storage/state/key_filter.h"

/* Bits for keys.  The filter of single states grows with shared_buffers. */
#define MIN_KEY_BITS		(2 * 1024 * 1024)
#define MAX_KEY_BITS		(32 * 1024 * 1024)
#define KEY_BITS_PER_BUFFER 64

/* Bits for tables. */
#define TABLE_BITS			(64 * 1024)

/* The bits of this many consecutive hashes share a cache line. */
#define LINE_SHIFT			9
#define LINE_BITS			(1 << LINE_SHIFT)

/* Up to this many misses never cause a new build. */
#define MIN_MISSES			1000

/* The manager builds for this long in one call, and checks the time after this many blocks. */
#define BUILD_BUDGET_US		(200 * 1000)
#define BLOCKS_AT_ONCE		64

/* The version and counters of one filter of one database. */
typedef struct FilterHead
{
	pg_atomic_uint64 version CVG_NEW_CACHE_LINE;
	int64		cost;			/* of the last build; only the manager uses it */
	pg_atomic_uint64 misses CVG_NEW_CACHE_LINE; /* since the last build */
} FilterHead;

/* The bits of all databases.  Their memory is not touched before a filter is used. */
typedef struct FilterBits
{
	uint32		key_bits;		/* of each database; a power of two */
	pg_atomic_uint32 *words;	/* for each database the bits of tables, then those of keys */
} FilterBits;

static FilterBits filter_bits[CVG_NUM_FILTERS];

static void distrust_all(void *heads);

#define HEADS_SIZE	(CVG_NUM_FILTERS * sizeof(FilterHead))

/* The heads outlast a change of the database in their slot, so that no version repeats. */
CvgDbArea	cvg_key_filters_area = {
	"pg_converge key filter versions", HEADS_SIZE, HEADS_SIZE, distrust_all
};

/* ----------------------------------------------------------------
 *		Shared memory
 * ----------------------------------------------------------------
 */

/* Return the number of words that a filter has for one database. */
static inline Size
words_per_db(CvgKeyFilter filter)
{
	return (TABLE_BITS + filter_bits[filter].key_bits) / 32;
}

/* Choose the sizes of the filters, and return the bytes of all their bits. */
static Size
choose_sizes(void)
{
	uint64		scaled = pg_prevpower2_64((uint64) NBuffers * KEY_BITS_PER_BUFFER);

	filter_bits[CVG_FILTER_TOMBSTONES].key_bits = MIN_KEY_BITS;
	filter_bits[CVG_FILTER_SINGLES].key_bits = Min(Max(scaled, MIN_KEY_BITS), MAX_KEY_BITS);
	return (words_per_db(CVG_FILTER_TOMBSTONES) + words_per_db(CVG_FILTER_SINGLES)) *
		CVG_MAX_DATABASES * sizeof(pg_atomic_uint32);
}

/* Ask the server for shared memory for the bits. */
void
cvg_key_filters_request(void)
{
	RequestAddinShmemSpace(choose_sizes());
}

/* Allocate the bits.  They need no initial value, because each build clears them. */
void
cvg_key_filters_startup(void)
{
	pg_atomic_uint32 *words;
	bool		found;

	LWLockAcquire(AddinShmemInitLock, LW_EXCLUSIVE);
	words = ShmemInitStruct("pg_converge key filters", choose_sizes(), &found);
	LWLockRelease(AddinShmemInitLock);
	for (int filter = 0; filter < CVG_NUM_FILTERS; filter++)
	{
		filter_bits[filter].words = words;
		words += words_per_db(filter) * CVG_MAX_DATABASES;
	}
}

/* Return the version and counters of a database's filter. */
static inline FilterHead *
head_of(const CvgDb *db, CvgKeyFilter filter)
{
	return (FilterHead *) cvg_db_area(&cvg_key_filters_area, db) + filter;
}

/* Return the bits of a database's filter. */
static inline pg_atomic_uint32 *
words_of(const CvgDb *db, CvgKeyFilter filter)
{
	return filter_bits[filter].words + (db - cvg_shared->db) * words_per_db(filter);
}

/* ----------------------------------------------------------------
 *		Versions
 * ----------------------------------------------------------------
 */

/* May a filter with this version be used? */
static inline bool
is_complete(uint64 version)
{
	return (version & 1) != 0;
}

/* Mark a filter as incomplete by giving it a new, even version, and return that version. */
static uint64
distrust(FilterHead *head)
{
	uint64		version = pg_atomic_read_u64(&head->version);

	while (!pg_atomic_compare_exchange_u64(&head->version, &version, (version | 1) + 1))
		;
	return (version | 1) + 1;
}

/* Mark all filters of a CvgDb as incomplete, when a database takes or releases that slot. */
static void
distrust_all(void *heads)
{
	for (int filter = 0; filter < CVG_NUM_FILTERS; filter++)
		(void) distrust((FilterHead *) heads + filter);
}

/*
 * Stop the use of a filter until a build that begins after this call has ended.  This is for rows
 * that were stored without cvg_key_filter_add().  Call it after storing them, and before the
 * commit.
 */
void
cvg_key_filter_distrust(CvgDb *db, CvgKeyFilter filter)
{
	(void) distrust(head_of(db, filter));
}

/* Return a number that changes before a filter forgets any key. */
uint64
cvg_key_filter_version(CvgDb *db, CvgKeyFilter filter)
{
	uint64		version;

	pg_memory_barrier();
	version = pg_atomic_read_u64(&head_of(db, filter)->version);
	pg_read_barrier();
	return version;
}

/* ----------------------------------------------------------------
 *		Keys
 * ----------------------------------------------------------------
 */

/*
 * Return the bit of a key among nbits, which is a power of two.  Keys that are numbers are their
 * own hashes, and neighbours are often written together, so these get the bits of one cache line.
 */
uint32
cvg_key_filter_bit(Oid relid, int64 keyhash, uint32 nbits)
{
	uint64		high = (uint64) keyhash >> LINE_SHIFT;
	uint64		line = hash_bytes_uint32_extended((uint32) high, (high >> 32) << 32 | relid);

	Assert(nbits >= LINE_BITS && (nbits & (nbits - 1)) == 0);
	return ((uint32) line * LINE_BITS + ((uint32) keyhash ^ (uint32) (line >> 32)) % LINE_BITS) &
		(nbits - 1);
}

/* Return the position of a key's bit in the words of a filter. */
static inline uint32
key_bit(CvgKeyFilter filter, Oid relid, int64 keyhash)
{
	return TABLE_BITS + cvg_key_filter_bit(relid, keyhash, filter_bits[filter].key_bits);
}

/* Is the bit at this position set? */
static inline bool
is_set(pg_atomic_uint32 *words, uint32 bit)
{
	return (pg_atomic_read_u32(&words[bit / 32]) >> (bit % 32) & 1) != 0;
}

/* Set the bit at this position.  That is a full memory barrier, even if it was set already. */
static inline void
set_bit(pg_atomic_uint32 *words, uint32 bit)
{
	pg_atomic_fetch_or_u32(&words[bit / 32], (uint32) 1 << (bit % 32));
}

/* Add the key of a row that has just been stored. */
void
cvg_key_filter_add(CvgDb *db, CvgKeyFilter filter, Oid relid, int64 keyhash)
{
	pg_atomic_uint32 *words = words_of(db, filter);

	set_bit(words, key_bit(filter, relid, keyhash));
	if (!is_set(words, relid % TABLE_BITS))
		set_bit(words, relid % TABLE_BITS);
}

/*
 * Is it certain that no row has this key?  That covers all rows that are committed, and all that
 * were added by transactions in progress.
 */
bool
cvg_key_filter_excludes(CvgDb *db, CvgKeyFilter filter, Oid relid, int64 keyhash)
{
	pg_atomic_uint32 *words = words_of(db, filter);
	uint64		version = cvg_key_filter_version(db, filter);

	if (!is_complete(version) || db->dboid != MyDatabaseId ||
		(is_set(words, relid % TABLE_BITS) && is_set(words, key_bit(filter, relid, keyhash))))
		return false;
	pg_read_barrier();
	return pg_atomic_read_u64(&head_of(db, filter)->version) == version;
}

/* Count a search that the filter did not spare, and that has found nothing. */
void
cvg_key_filter_missed(CvgDb *db, CvgKeyFilter filter)
{
	pg_atomic_fetch_add_u64(&head_of(db, filter)->misses, 1);
}

/* ----------------------------------------------------------------
 *		Building
 * ----------------------------------------------------------------
 */

/* Stop the use of a filter, and clear its bits. */
static void
begin_build(CvgDb *db, CvgFilterBuild *build)
{
	pg_atomic_uint32 *words = words_of(db, build->filter);

	build->version = distrust(head_of(db, build->filter));
	for (Size i = 0, n = words_per_db(build->filter); i < n; i++)
		pg_atomic_write_u32(&words[i], 0);
	pg_memory_barrier();
	build->table = 0;
	build->file = InvalidOid;
	build->cost = 0;
}

/*
 * Continue reading the build's current table until a deadline.  Returns true at the end of the
 * table.
 */
static bool
read_table(CvgDb *db, CvgFilterBuild *build, int64 deadline)
{
	Relation	rel = build->open_table(build->table);
	BufferAccessStrategy strategy = GetAccessStrategy(BAS_BULKREAD);

	if (build->file != CVG_FILE_NUMBER(rel))
	{
		build->file = CVG_FILE_NUMBER(rel);
		build->next = 0;
		build->end = MaxBlockNumber;
	}

	/* VACUUM may have cut off empty blocks since the last call; new blocks have only new rows */
	build->end = Min(build->end, RelationGetNumberOfBlocks(rel));
	while (build->next < build->end)
	{
		CHECK_FOR_INTERRUPTS();
		build->cost += 1 + build->add_block(db, rel, build->next, strategy);
		if (++build->next % BLOCKS_AT_ONCE == 0 && cvg_boot_clock() >= deadline)
			break;
	}
	FreeAccessStrategy(strategy);
	table_close(rel, AccessShareLock);
	return build->next >= build->end;
}

/* Put a filter into use, unless somebody has distrusted it since its build began. */
static void
end_build(FilterHead *head, CvgFilterBuild *build)
{
	Assert(build->table == build->ntables && !is_complete(build->version));
	head->cost = build->cost;
	pg_atomic_write_u64(&head->misses, 0);
	(void) pg_atomic_compare_exchange_u64(&head->version, &build->version, build->version + 1);
	build->version = 0;
}

/*
 * Build a filter if it is not complete, or if it has caused many misses.  The manager calls this
 * often, outside a transaction; each call works for a limited time.
 */
void
cvg_key_filter_tend(CvgDb *db, CvgFilterBuild *build)
{
	FilterHead *head = head_of(db, build->filter);
	uint64		version = cvg_key_filter_version(db, build->filter);
	int64		deadline;

	Assert(!IsTransactionState() && !RecoveryInProgress());
	if (is_complete(version) && pg_atomic_read_u64(&head->misses) <= Max(MIN_MISSES, head->cost))
		return;
	if (build->version == 0 || build->version != version)
		begin_build(db, build);
	deadline = cvg_boot_clock() + BUILD_BUDGET_US;
	cvg_worker_begin();
	while (build->table < build->ntables && read_table(db, build, deadline))
	{
		build->table++;
		build->file = InvalidOid;
	}
	cvg_worker_commit();
	if (build->table == build->ntables)
		end_build(head, build);
}
