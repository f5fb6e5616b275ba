/*-------------------------------------------------------------------------
 *
 * descriptors.c
 *	  converge.descriptors: the table definitions that entries of the change log refer to.
 *
 * The cache may keep a descriptor whose row was rolled back, or was lost with a dropped extension.
 * So after either event, we check the table again before we rely on its having the row.  Two
 * transactions may both insert the same descriptor: the index is not unique, and a duplicate is
 * harmless.
 *
 * The descriptors of dropped tables are deleted after longer than the log has to be kept.  Another
 * node that asks for such an old entry is told that the log is damaged, and catches up by copying
 * rows.
 *
 * cvg_foreach_row() scans one of our tables without SPI: the rows about the given relation, or all
 * for InvalidOid.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/varlena.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/meta.h"
#include "steps.h"
#include "utils/fmgroids.h"
#include "utils/hsearch.h"
#include "utils/inval.h"

/* A cache with at least this many entries drops those that have not been used for an hour. */
#define SMALL_CACHE		1024

/* Columns of converge.descriptors. */
enum
{
	DESCRIPTOR_HASH = 1,
	DESCRIPTOR_BODY
};

/* A cached descriptor. */
typedef struct DescriptorEntry
{
	uint64		hash;			/* key */
	CvgDescriptor *desc;
	CvgSlice	bytes;
	uint64		stored_in;		/* the value of "generation" when the table was last known to have
								 * it */
	TimestampTz used_at;		/* start of the last transaction that used it */
	MemoryContext mcxt;			/* contains desc and bytes */
} DescriptorEntry;

static HTAB *descriptors = NULL;
static DescriptorEntry *recent[64]; /* by hash: each commit asks for the same few */
static MemoryContext descriptors_context = NULL;
static Oid	descriptors_table = InvalidOid;
static uint64 generation = 0;	/* incremented when rows may have vanished */
static uint64 meta_version = 0; /* cvg_meta_version at the last lookup */
static bool stored_in_xact = false; /* has this transaction inserted a row? */
static int64 swept_at_size = SMALL_CACHE;	/* size at which the cache is next swept */

/*
 * Drop the cached descriptors that have not been used for an hour, and choose the size for the next
 * sweep.
 */
static void
sweep_cache(void)
{
	HASH_SEQ_STATUS seq;
	DescriptorEntry *entry;

	Assert(descriptors != NULL);
	memset(recent, 0, sizeof(recent));
	hash_seq_init(&seq, descriptors);
	while ((entry = hash_seq_search(&seq)) != NULL)
	{
		if (GetCurrentTransactionStartTimestamp() - entry->used_at < USECS_PER_HOUR)
			continue;
		MemoryContextDelete(entry->mcxt);
		(void) hash_search(descriptors, &entry->hash, HASH_REMOVE, NULL);
	}
	swept_at_size = Max(2 * hash_get_num_entries(descriptors), SMALL_CACHE);
}

/*
 * At the end of a transaction, distrust the cache if inserted rows may have been rolled back, and
 * sweep it if it has grown large.  Called from src/steps.c.
 */
void
cvg_descriptors_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(stored_in_xact);
	if (end != CVG_COMMITTED && stored_in_xact)
		generation++;
	stored_in_xact = false;
	if (descriptors != NULL && hash_get_num_entries(descriptors) >= swept_at_size)
		sweep_cache();
}

/*
 * Distrust the cache if an aborted subtransaction may have inserted rows.  Called from src/steps.c.
 */
void
cvg_descriptors_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent)
{
	if (event == SUBXACT_EVENT_ABORT_SUB && stored_in_xact)
		generation++;
}

/* Read an encoded descriptor from the table.  The result is empty if the table does not have it. */
static CvgSlice
read_descriptor(uint64 hash)
{
	ScanKeyData key;

	ScanKeyInit(&key, DESCRIPTOR_HASH, BTEqualStrategyNumber, F_INT8EQ,
				Int64GetDatum((int64) hash));
	return cvg_rows_lookup(CVG_T_DESCRIPTORS, &key, DESCRIPTOR_BODY);
}

/*
 * Return the cache entry of a descriptor, loading it from the table if necessary.  Returns NULL if
 * neither the cache nor the table has it.
 */
static DescriptorEntry *
find_descriptor(uint64 hash)
{
	Oid			table = cvg_table_oid(CVG_T_DESCRIPTORS);
	DescriptorEntry *entry;
	CvgDescriptor *desc;
	CvgSlice	bytes;
	MemoryContext mcxt;
	MemoryContext old;

	if (descriptors == NULL)
	{
		descriptors_context = AllocSetContextCreate(CacheMemoryContext, "pg_converge descriptors",
													ALLOCSET_SMALL_SIZES);
		descriptors = CVG_HASH_CREATE("pg_converge descriptors", uint64, DescriptorEntry,
									  TopMemoryContext);
	}

	/*
	 * The extension was recreated, or rows may have been deleted: cvg_meta_version grows when one
	 * of our tables gets a relcache invalidation, as from cvg_descriptors_delete().
	 */
	if (table != descriptors_table || meta_version != cvg_meta_version)
		generation++;
	descriptors_table = table;
	meta_version = cvg_meta_version;
	entry = recent[hash % lengthof(recent)];
	if (entry == NULL || entry->hash != hash)
		entry = recent[hash % lengthof(recent)] = hash_search(descriptors, &hash, HASH_FIND, NULL);
	if (entry != NULL)
	{
		entry->used_at = GetCurrentTransactionStartTimestamp();
		return entry;
	}
	bytes = read_descriptor(hash);
	if (bytes.len == 0)
		return NULL;

	/* the context joins the cache only at the end, so that an error leaks nothing */
	mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge descriptor",
								 ALLOCSET_SMALL_SIZES);
	old = MemoryContextSwitchTo(mcxt);
	bytes = cvg_slice_copy(bytes);
	desc = palloc0(sizeof(CvgDescriptor));
	if (cvg_descriptor_decode(bytes, desc, NULL) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("table description %016llx in converge.descriptors is damaged",
						(unsigned long long) hash)));
	MemoryContextSwitchTo(old);
	entry = hash_search(descriptors, &hash, HASH_ENTER, NULL);
	cvg_arm(CVG_ON_ROWS);
	*entry = (DescriptorEntry) {hash, desc, bytes, generation,
	GetCurrentTransactionStartTimestamp(), mcxt};
	MemoryContextSetParent(mcxt, descriptors_context);
	return entry;
}

const CvgDescriptor *
cvg_descriptor_lookup(uint64 hash)
{
	DescriptorEntry *entry = find_descriptor(hash);

	return entry ? entry->desc : NULL;
}

const CvgDescriptor *
cvg_descriptor_of_image(CvgSlice image)
{
	CvgReader	reader = cvg_reader(image);

	return image.len > sizeof(uint64) ? cvg_descriptor_lookup(cvg_get_u64(&reader)) : NULL;
}

const CvgDescriptor *
cvg_descriptor_use(uint64 hash)
{
	DescriptorEntry *entry = find_descriptor(hash);

	if (entry != NULL && entry->stored_in != generation)
		cvg_descriptor_store(entry->bytes);
	return entry ? entry->desc : NULL;
}

CvgSlice
cvg_descriptor_bytes(uint64 hash)
{
	DescriptorEntry *entry = find_descriptor(hash);

	return entry ? entry->bytes : cvg_slice(NULL, 0);
}

void
cvg_descriptor_store(CvgSlice bytes)
{
	uint64		hash = cvg_descriptor_hash(bytes);
	DescriptorEntry *entry = find_descriptor(hash);
	CvgDescriptor check;
	CvgError	err;

	/* a branch can forge a collision, and rows would then be taken for those of another table */
	if (entry != NULL && !cvg_slice_eq(entry->bytes, bytes))
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("two table descriptions have the hash " INT64_FORMAT, (int64) hash),
				 errhint("If a branch has forged the one in converge.descriptors, expel the "
						 "branch, delete that row, and restart the server.")));
	if (entry != NULL && (entry->stored_in == generation || read_descriptor(hash).len > 0))
	{
		entry->stored_in = generation;
		return;
	}
	if (entry == NULL && cvg_descriptor_decode(bytes, &check, &err) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("invalid table description: %s", cvg_status_message(err.status)),
				 errdetail("The error is at byte %zu.", err.offset)));
	stored_in_xact = true;
	cvg_arm(CVG_ON_ROWS);
	cvg_rows_add(CVG_T_DESCRIPTORS, CVG_ROW(Int64GetDatum((int64) hash), cvg_varlena_copy(bytes)));

	/* cache it now, so that it is still known after a rollback */
	entry = find_descriptor(hash);
	if (entry == NULL)
		elog(ERROR, "could not find the table description that was just stored");
	entry->stored_in = generation;
}

void
cvg_descriptors_delete(bool (*is_outdated) (const CvgDescriptor *desc, void *arg), void *arg)
{
	cvg_foreach_row(rows, CVG_T_DESCRIPTORS, InvalidOid, RowExclusiveLock)
	{
		CvgDescriptor desc;

		if (cvg_descriptor_decode(cvg_datum_slice(cvg_rows_get(&rows, DESCRIPTOR_BODY)), &desc,
								  NULL) == CVG_OK && is_outdated(&desc, arg))
			cvg_rows_delete(&rows);
	}
	CacheInvalidateRelcacheByRelid(cvg_table_oid(CVG_T_DESCRIPTORS));
}
