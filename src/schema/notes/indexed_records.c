/*-------------------------------------------------------------------------
 *
 * indexed_records.c
 *	  This node's index of the records of migrations; see core/schema/record_index.h.
 *
 * A migration's record is a row of converge.notes that says which objects the commands touch
 * (record.c).  A record is identified by its "origin", the replica id (roughly, the name) of the
 * node that ran the migration, and by a timestamp.  The index, in converge.record_keys, lists each
 * record under "keys": hashes of what its commands touch.  It is used to compare a new migration
 * with earlier ones (schema/send/own_steps.c, schema/run/rulings.c), and to delete old records
 * (group/worker/forgetting.c).
 *
 * Records are stored in many ways: by a commit here, from the change log, by copying a peer's rows
 * (a resync or a join), or by an earlier release.  So nobody indexes a record when it is stored.
 * Whoever needs the index first adds the missing records.  These are the latest of each origin,
 * since an origin's records are stored in the order of their timestamps.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/record_keys.h"
#include "schema/notes/indexed_records.h"
#include "utils/hsearch.h"
#include "utils/memutils.h"

/* How many records of one origin are read at a time. */
#define BATCH		200

/* The identity of a record. */
typedef struct RecordId
{
	char		origin[CVG_MAX_REPLICA_ID + 1];
	CvgStamp	stamp;
} RecordId;

/* A record that has been looked up in converge.notes. */
typedef struct CachedRecord
{
	RecordId	id;				/* hash key */
	CvgRecord  *record;			/* NULL if it has been deleted */
	int			nkeys;
	uint64	   *keys;			/* sorted; the table may list it under keys of deleted steps too */
} CachedRecord;

/* The server's implementation of CvgRecordIndex. */
typedef struct StoredIndex
{
	CvgRecordIndex index;		/* first, so that find_records() can cast it */
	HTAB	   *cache;			/* of CachedRecord */
} StoredIndex;

/* ----------------------------------------------------------------
 *		Adding
 * ----------------------------------------------------------------
 */

/* Store the first timestamp of a scan in *result, and end the scan. */
static bool
take_first_stamp(CvgStamp stamp, void *result)
{
	*(CvgStamp *) result = stamp;
	return false;
}

/*
 * Index the next batch of an origin's records.  "last" is the timestamp of its latest record.
 * Returns whether more may remain.
 */
static bool
index_batch(CvgSlice origin, CvgStamp last)
{
	CvgStamp	indexed = 0;
	List	   *records;

	/* find the origin's latest indexed record; all are listed under the key CVG_EVERY_RECORD */
	cvg_record_keys_scan(&(CvgRecordRange) {CVG_EVERY_RECORD, origin, 0, PG_INT64_MAX, true},
						 take_first_stamp, &indexed);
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

/*
 * Index one batch for each origin in "latest", a vector clock with the timestamp of each origin's
 * latest record.  Returns whether more may remain.
 */
static bool
index_next_batches(CvgSlice latest)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge records",
											   ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);
	bool		more = false;

	Assert(IsTransactionState());

	cvg_vclock_foreach(entry, latest)
		more |= index_batch(entry.id, entry.value);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
	return more;
}

bool
cvg_record_index_advance(void)
{
	return index_next_batches(cvg_latest_record_stamps());
}

/* ----------------------------------------------------------------
 *		Finding
 * ----------------------------------------------------------------
 */

/*
 * Return the cache entry of a record, creating it if need be.  A new entry gets "record", or if
 * that is NULL, the record in converge.notes.
 */
static const CachedRecord *
look_up(StoredIndex *stored, CvgSlice origin, CvgStamp stamp, CvgRecord *record)
{
	RecordId	id;
	bool		found;
	CachedRecord *cached;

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

/* Does a cached record still have this key?  A deleted record has no keys. */
static bool
has_key(const CachedRecord *cached, uint64 key)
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

/* The state of one call of find_records(). */
typedef struct RecordSearch
{
	StoredIndex *stored;
	const CvgRecordRange *range;
	int			n;				/* used length of "found" */
	int			room;			/* allocated length of "found" */
	const CvgMigration **found;
} RecordSearch;

/*
 * Add the record with this timestamp to a RecordSearch, unless its row in the index is outdated.
 * Returns whether the scan should continue.
 */
static bool
collect_record(CvgStamp stamp, void *arg)
{
	RecordSearch *f = arg;
	const CachedRecord *cached = look_up(f->stored, f->range->origin, stamp, NULL);

	if (has_key(cached, f->range->key))
		*CVG_PUSH(f->found, f->n, f->room) = &cached->record->migration;	/* NOLINT */
	return f->n < f->range->limit;
}

/* Set *found to the records in a range, and return their number.  This is CvgRecordIndex.find. */
static int
find_records(CvgRecordIndex *index, const CvgRecordRange *range, const CvgMigration ***found)
{
	RecordSearch f = {(StoredIndex *) index, range};

	cvg_record_keys_scan(range, collect_record, &f);
	*found = f.found;
	return f.n;
}

CvgRecordIndex *
cvg_record_index(void)
{
	static CvgTwinMark marks[CVG_TWIN_MARKS];
	StoredIndex *stored = palloc_object(StoredIndex);

	stored->index = (CvgRecordIndex) {cvg_latest_record_stamps(), find_records, marks};
	stored->cache = CVG_HASH_CREATE("pg_converge records", RecordId, CachedRecord,
									CurrentMemoryContext);
	while (index_next_batches(stored->index.latest))
		CHECK_FOR_INTERRUPTS();
	return &stored->index;
}

CvgRecord *
cvg_record_index_share(CvgRecordIndex *index, CvgRecord *record)
{
	return look_up((StoredIndex *) index, record->migration.origin, record->migration.stamp,
				   record)->record;
}
