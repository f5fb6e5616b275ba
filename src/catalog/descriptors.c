/*-------------------------------------------------------------------------
 *
 * descriptors.c
 *	  converge.descriptors: table descriptions that log entries refer to.
 *
 * The cache may know a descriptor that a rolled-back transaction had stored; "stored" says whether the
 * table has it too.  Two transactions may both insert the same one: the index is not unique, and a
 * duplicate is harmless.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "catalog/descriptors.h"
#include "catalog/meta.h"
#include "utils/fmgroids.h"
#include "utils/hsearch.h"
#include "utils/memutils.h"
#include "varlena.h"

/* Columns. */
enum
{
	DESCRIPTOR_HASH = 1,
	DESCRIPTOR_BODY
};

typedef struct DescriptorEntry
{
	uint64		hash;			/* key */
	CvgDescriptor *desc;
	CvgSlice	bytes;
	bool		stored;			/* the table has it */
	bool		in_xact;		/* stored by the current transaction */
} DescriptorEntry;

static HTAB *descriptors = NULL;
static Oid	descriptors_table = InvalidOid; /* the table that "stored" refers to */
static MemoryContext descriptors_context = NULL;
static bool stored_in_xact = false;

/* Settle the entries that this transaction has stored.  With "all", the table is empty, whoever stored them. */
static void
forget_stored(bool commit, bool all)
{
	HASH_SEQ_STATUS seq;
	DescriptorEntry *entry;

	stored_in_xact = false;
	hash_seq_init(&seq, descriptors);
	while ((entry = hash_seq_search(&seq)) != NULL)
	{
		if (all || (entry->in_xact && !commit))
			entry->stored = false;
		entry->in_xact = false;
	}
}

static void
descriptors_xact_callback(XactEvent event, void *arg)
{
	if (stored_in_xact && (event == XACT_EVENT_COMMIT || event == XACT_EVENT_ABORT))
		forget_stored(event == XACT_EVENT_COMMIT, false);
}

static void
descriptors_subxact_callback(SubXactEvent event, SubTransactionId mySubid,
							 SubTransactionId parentSubid, void *arg)
{
	/* we do not know which subtransaction stored them, so store them again when needed */
	if (event == SUBXACT_EVENT_ABORT_SUB && stored_in_xact)
		forget_stored(false, false);
}

static void
init_descriptors(void)
{
	HASHCTL		ctl;

	if (descriptors != NULL)
		return;
	RegisterXactCallback(descriptors_xact_callback, NULL);
	RegisterSubXactCallback(descriptors_subxact_callback, NULL);
	descriptors_context = AllocSetContextCreate(CacheMemoryContext,
										 "pg_converge descriptors",
										 ALLOCSET_SMALL_SIZES);
	ctl.keysize = sizeof(uint64);
	ctl.entrysize = sizeof(DescriptorEntry);
	ctl.hcxt = descriptors_context;
	descriptors = hash_create("pg_converge descriptors", 64, &ctl,
							  HASH_ELEM | HASH_BLOBS | HASH_CONTEXT);
}

/* Bytes of a descriptor in the table, copied to descriptors_context; empty if absent. */
static CvgSlice
read_descriptor(uint64 hash)
{
	CvgSlice	result = {NULL, 0};
	ScanKeyData key;
	CvgRows		rows;

	ScanKeyInit(&key, DESCRIPTOR_HASH, BTEqualStrategyNumber, F_INT8EQ, Int64GetDatum((int64) hash));
	cvg_rows_search(&rows, CVG_T_DESCRIPTORS, &key, AccessShareLock);
	if (cvg_rows_next(&rows))
	{
		MemoryContext old = MemoryContextSwitchTo(descriptors_context);

		result = cvg_datum_slice_copy(cvg_rows_get(&rows, DESCRIPTOR_BODY));
		MemoryContextSwitchTo(old);
	}
	cvg_rows_end(&rows);
	return result;
}

/* Cache entry of a descriptor, NULL when neither cache nor table has it. */
static DescriptorEntry *
find_descriptor(uint64 hash)
{
	Oid			table = cvg_table_oid(CVG_T_DESCRIPTORS);
	DescriptorEntry *entry;
	CvgDescriptor *desc;
	CvgSlice	bytes;
	MemoryContext old;

	init_descriptors();
	/* if the extension was dropped and recreated, nothing is stored any more */
	if (table != descriptors_table)
		forget_stored(false, true);
	descriptors_table = table;
	entry = hash_search(descriptors, &hash, HASH_FIND, NULL);
	if (entry != NULL)
		return entry;
	bytes = read_descriptor(hash);
	if (bytes.len == 0)
		return NULL;

	old = MemoryContextSwitchTo(descriptors_context);
	desc = palloc0(sizeof(CvgDescriptor));
	if (cvg_descriptor_decode(bytes, desc, NULL) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("table description %016llx in converge.descriptors is damaged",
						(unsigned long long) hash)));
	MemoryContextSwitchTo(old);
	entry = hash_search(descriptors, &hash, HASH_ENTER, NULL);
	*entry = (DescriptorEntry) {hash, desc, bytes,.stored = true};
	return entry;
}

const CvgDescriptor *
cvg_descriptor_lookup(uint64 hash)
{
	DescriptorEntry *entry = find_descriptor(hash);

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

	if (entry != NULL && entry->stored)
		return;
	if (entry == NULL && cvg_descriptor_decode(bytes, &check, &err) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("invalid table description: %s", cvg_status_message(err.status)),
				 errdetail("The error is at byte %zu.", err.offset)));

	cvg_rows_add(CVG_T_DESCRIPTORS, CVG_ROW(Int64GetDatum((int64) hash), cvg_varlena_copy(bytes)));

	entry = find_descriptor(hash);
	if (entry == NULL)
		elog(ERROR, "descriptor just stored is not there");
	entry->stored = true;
	entry->in_xact = true;
	stored_in_xact = true;
}
