/*-------------------------------------------------------------------------
 *
 * indexed_records.c
 *	  The records of this node, as core/schema/record_index.h finds them.
 *
 * Records come in many ways: from a commit here, the log, a resync, a join, or an earlier release.
 * So nobody indexes a record when it is stored.  Whoever needs the index first adds what it lacks,
 * which are the last records of each origin, since these are stored in the order of their stamps.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/record_keys.h"
#include "schema/notes/indexed_records.h"
#include "utils/hsearch.h"
#include "utils/memutils.h"

/* So many records of an origin are read at a time. */
#define BATCH		200

typedef struct RecordId
{
	char		origin[CVG_MAX_REPLICA_ID + 1];
	CvgStamp	stamp;
} RecordId;

/* A record that has been looked for. */
typedef struct Cached
{
	RecordId	id;				/* hash key */
	CvgRecord  *record;			/* NULL if it has been forgotten */
	int			nkeys;
	uint64	   *keys;			/* fewer than it is listed under, if steps have been forgotten */
} Cached;

typedef struct StoredIndex
{
	CvgRecordIndex index;		/* first, so that the callback finds the rest */
	HTAB	   *cache;
} StoredIndex;

/* ----------------------------------------------------------------
 *		Adding
 * ----------------------------------------------------------------
 */

/* A CvgStampFn. */
static bool
take_first(CvgStamp stamp, void *result)
{
	*(CvgStamp *) result = stamp;
	return false;
}

/* Index the next records of an origin whose last one has this stamp.  False if all are indexed. */
static bool
index_batch(CvgSlice origin, CvgStamp last)
{
	CvgStamp	indexed = 0;
	List	   *records;

	cvg_record_keys_scan(&(CvgRecordRange) {CVG_EVERY_RECORD, origin, 0, PG_INT64_MAX, true},
						 take_first, &indexed);
	if (indexed >= last)
		return false;
	records = cvg_records_of_rows(cvg_record_rows_of(cvg_slice_string(origin), indexed, BATCH));
	foreach_ptr(CvgMigration, migration, records)
	{
		uint64	   *keys;

		/* only a damaged id can be out of order */
		if (migration->stamp <= indexed)
			return false;
		indexed = migration->stamp;
		for (int n = cvg_index_keys(migration, &keys); n > 0; n--)
			cvg_record_key_add(keys[n - 1], origin, indexed);
		cvg_record_key_add(CVG_EVERY_RECORD, origin, indexed);
	}
	return list_length(records) == BATCH;
}

static bool
advance(CvgSlice latest)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge records",
											   ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);
	bool		more = false;

	cvg_vclock_foreach(entry, latest)
		more |= index_batch(entry.id, entry.value);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
	return more;
}

bool
cvg_record_index_advance(void)
{
	return cvg_record_keys_exist() && advance(cvg_latest_record_stamps());
}

/* ----------------------------------------------------------------
 *		Finding
 * ----------------------------------------------------------------
 */

/* The cache entry of a record.  A new one gets "record", or else what converge.notes has. */
static const Cached *
look_up(StoredIndex *stored, CvgSlice origin, CvgStamp stamp, CvgRecord *record)
{
	RecordId	id;
	bool		found;
	Cached	   *cached;

	memset(&id, 0, sizeof(id));
	memcpy(id.origin, origin.data, Min(origin.len, CVG_MAX_REPLICA_ID));
	id.stamp = stamp;
	cached = hash_search(stored->cache, &id, HASH_ENTER, &found);
	if (found)
		return cached;
	if (record == NULL)
	{
		CvgNoteRow *row = cvg_note_row_find(psprintf("%s:" INT64_FORMAT, id.origin, stamp));

		record = row != NULL ? cvg_record_decode(row) : NULL;
	}
	cached->record = record;
	cached->nkeys = record != NULL ? cvg_index_keys(&record->migration, &cached->keys) : 0;
	return cached;
}

static bool
has_key(const Cached *cached, uint64 key)
{
	int			low = 0;
	int			high = cached->nkeys;

	while (low < high)
	{
		int			middle = low + (high - low) / 2;

		if (cached->keys[middle] < key)
			low = middle + 1;
		else
			high = middle;
	}
	return low < cached->nkeys && cached->keys[low] == key;
}

typedef struct Finding
{
	StoredIndex *stored;
	const CvgRecordRange *range;
	int			n;
	int			room;
	const CvgMigration **found;
} Finding;

/* A CvgStampFn. */
static bool
take_record(CvgStamp stamp, void *arg)
{
	Finding    *f = arg;
	const Cached *cached = look_up(f->stored, f->range->origin, stamp, NULL);

	if (has_key(cached, f->range->key))
		*CVG_PUSH(f->found, f->n, f->room) = &cached->record->migration;	/* NOLINT */
	return f->n < f->range->limit;
}

static int
find_records(CvgRecordIndex *index, const CvgRecordRange *range, const CvgMigration ***found)
{
	Finding		f = {(StoredIndex *) index, range};

	cvg_record_keys_scan(range, take_record, &f);
	*found = f.found;
	return f.n;
}

CvgRecordIndex *
cvg_record_index(void)
{
	StoredIndex *stored;

	if (!cvg_record_keys_exist())
		return NULL;
	stored = palloc_object(StoredIndex);
	stored->index = (CvgRecordIndex) {cvg_latest_record_stamps(), find_records};
	stored->cache = CVG_HASH_CREATE("pg_converge records", RecordId, Cached, CurrentMemoryContext);
	while (advance(stored->index.latest))
		CHECK_FOR_INTERRUPTS();
	return &stored->index;
}

CvgRecord *
cvg_record_index_share(CvgRecordIndex *index, CvgRecord *record)
{
	return look_up((StoredIndex *) index, record->migration.origin, record->migration.stamp,
				   record)->record;
}
