/*-------------------------------------------------------------------------
 *
 * batch.c
 *	  Writing and reading rows of the change log that hold one transaction or a batch of them.
 *
 * Apply puts many small entries of other nodes into one local transaction.  A row and an index
 * entry for each would take more WAL than the entry itself.  So entries are buffered until they
 * fill a page, this process searches the log, or the transaction is about to commit; no other
 * process could see them sooner anyway.  The buffered entries of each origin then become one
 * compressed row.
 *
 * Such a row has the seq and stamp of its last entry, so that searches for a seq and for the end of
 * the log find it.  Its column "spill" holds the number of its entries, negated.  Its body is:
 *
 *	  u8 version | (varint seq | varint (seq - prev_seq) | varint stamp | slice sealed body)*
 *
 * where seq and stamp are differences from the previous entry, modulo 2^64.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "node/backend/arming.h"
#include "node/backend/varlena.h"
#include "node/catalog/log_tables.h"
#include "node/shmem/own_commits.h"
#include "storage/log/batch.h"
#include "utils/memutils.h"
#include "utils/rel.h"

#define BATCH_VERSION	1

/* Limits of the buffer, so that a batch fits into a page. */
#define WAITING_ENTRIES	64
#define WAITING_BYTES	(BLCKSZ - 2048)

/* The entries that this transaction has added to the log, but not yet written. */
static struct
{
	MemoryContext mcxt;			/* child of TopTransactionContext */
	MemoryContextCallback forget;	/* resets this struct when the transaction ends */
	Relation	rel;			/* the log table; open while n > 0 */
	int			n;
	Size		bytes;			/* total length of the bodies */
	int32		origins[WAITING_ENTRIES];	/* of each entry; 0 once form_row() has used it */
	CvgLogRow	entries[WAITING_ENTRIES];
}			waiting;

/* Empty the buffer when the transaction's memory is freed. */
static void
forget_waiting(void *arg)
{
	waiting.mcxt = NULL;
	waiting.n = 0;
}

/*
 * Build a row of the log from buffered entry "first" and from the later
 * entries of the same origin.  Marks those entries as used.
 */
static HeapTuple
form_row(int first)
{
	int32		origin = waiting.origins[first];
	CvgLogRow	last = {0};
	CvgBuf		body;
	int			n = 0;

	Assert(first < waiting.n && waiting.origins[first] != 0);
	cvg_varlena_begin(&body);
	cvg_put_u8(&body, BATCH_VERSION);
	for (int i = first; i < waiting.n; i++)
	{
		const CvgLogRow *entry = &waiting.entries[i];

		if (waiting.origins[i] != origin)
			continue;
		cvg_put_varint(&body, (uint64) entry->seq - (uint64) last.seq);
		cvg_put_varint(&body, (uint64) entry->seq - (uint64) entry->prev_seq);
		cvg_put_varint(&body, (uint64) entry->stamp - (uint64) last.stamp);
		cvg_put_slice(&body, entry->body);
		last = *entry;
		waiting.origins[i] = 0;
		n++;
	}
	if (n == 1)
		return cvg_log_form_tuple(waiting.rel, origin, last.seq, 0, last.prev_seq, last.stamp, 0,
								  last.body);
	return cvg_log_tuple_of(waiting.rel, origin, last.seq, 0, 0, last.stamp, -n,
							cvg_varlena_compress(cvg_varlena_finish(&body)));
}

bool
cvg_log_flush(void)
{
	MemoryContext old;

	CVG_ASSERT_ARMED(waiting.n > 0);
	if (waiting.n == 0)
		return false;
	old = MemoryContextSwitchTo(waiting.mcxt);
	for (int i = 0; i < waiting.n; i++)
	{
		if (waiting.origins[i] != 0)
			cvg_meta_insert_tuple(waiting.rel, form_row(i));
	}
	table_close(waiting.rel, NoLock);
	MemoryContextSwitchTo(old);
	MemoryContextReset(waiting.mcxt);
	waiting.n = 0;
	return true;
}

void
cvg_log_add(CvgDb *db, int32 origin, int64 seq, int64 prev_seq, CvgStamp stamp, CvgSlice body)
{
	CvgLogRow  *entry;

	Assert(IsTransactionState());
	Assert(origin != 0);
	if (waiting.n == WAITING_ENTRIES || waiting.bytes + body.len > WAITING_BYTES)
		(void) cvg_log_flush();
	if (waiting.mcxt == NULL)
	{
		waiting.mcxt = AllocSetContextCreate(TopTransactionContext, "pg_converge entries to write",
											 ALLOCSET_DEFAULT_SIZES);
		waiting.forget.func = forget_waiting;
		MemoryContextRegisterResetCallback(TopTransactionContext, &waiting.forget);
	}
	if (waiting.n == 0)
	{
		waiting.rel = cvg_log_open(cvg_current_segment(db), false, RowExclusiveLock);
		waiting.bytes = 0;
	}
	entry = &waiting.entries[waiting.n];
	*entry = (CvgLogRow) {seq, prev_seq, stamp, seq, body};
	waiting.origins[waiting.n++] = origin;
	cvg_arm(CVG_ON_ROWS);
	waiting.bytes += body.len;
	if (body.len > WAITING_BYTES)
		(void) cvg_log_flush();	/* it is alone, and not worth a copy */
	else
		entry->body.data = memcpy(MemoryContextAlloc(waiting.mcxt, body.len), body.data, body.len);
}

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

/* Return the body of the reader's row, and detoast it on the first call. */
static CvgSlice
whole_body(CvgBatchReader *reader)
{
	struct varlena *body = PG_DETOAST_DATUM_PACKED(reader->body);

	if (PointerGetDatum(body) != reader->body)
		reader->body = PointerGetDatum(reader->copy = body);
	return cvg_varlena_slice(body);
}

void
cvg_batch_open(CvgBatchReader *reader, Relation rel, HeapTuple tuple)
{
	int64		spill = cvg_log_number(rel, tuple, CVG_LOG_SPILL);
	bool		isnull;

	*reader = (CvgBatchReader) {
		.body = heap_getattr(tuple, CVG_LOG_BODY, RelationGetDescr(rel), &isnull),
		.is_batch = spill < 0,
		.left = spill < 0 ? -spill : 1
	};
	if (reader->is_batch)
	{
		reader->rest = cvg_reader(whole_body(reader));
		cvg_get_version(&reader->rest, BATCH_VERSION);
		return;
	}
	reader->entry.seq = cvg_log_number(rel, tuple, CVG_LOG_SEQ);
	reader->entry.prev_seq = cvg_log_number(rel, tuple, CVG_LOG_PREV_SEQ);
	reader->entry.stamp = cvg_log_number(rel, tuple, CVG_LOG_STAMP);

	/* a positive "spill" is the number under which the parts are stored, with a negative seq */
	reader->entry.spill_key = spill != 0 ? -spill : reader->entry.seq;
}

bool
cvg_batch_next(CvgBatchReader *reader)
{
	CvgLogRow  *entry = &reader->entry;
	CvgReader  *r = &reader->rest;

	if (reader->left == 0)
		return false;
	reader->left--;
	if (!reader->is_batch)
		return true;
	entry->spill_key = entry->seq = (int64) ((uint64) entry->seq + cvg_get_varint(r));
	entry->prev_seq = (int64) ((uint64) entry->seq - cvg_get_varint(r));
	entry->stamp = (CvgStamp) ((uint64) entry->stamp + cvg_get_varint(r));
	entry->body = cvg_get_slice(r, r->len);
	if ((reader->left == 0 ? cvg_reader_finish(r, NULL) : r->status) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("row of the change log is damaged: %s", cvg_status_message(r->status)),
				 errdetail("It contains several entries from another node, near entry " INT64_FORMAT
						   ".",
						   entry->seq)));
	return true;
}

const CvgLogRow *
cvg_batch_entry(CvgBatchReader *reader)
{
	if (!reader->is_batch)
		reader->entry.body = whole_body(reader);
	return &reader->entry;
}

void
cvg_batch_close(CvgBatchReader *reader)
{
	if (reader->copy != NULL)
		pfree(reader->copy);
	reader->copy = NULL;
	reader->left = 0;
}
