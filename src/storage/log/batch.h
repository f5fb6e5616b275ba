/*-------------------------------------------------------------------------
 *
 * batch.h
 *	  Writing and reading rows of the change log that hold one transaction or a batch of them.
 *
 * A node keeps the transactions that it applies in its own change log, to relay them to other
 * nodes.  Apply adds them with cvg_log_add().  Scans of the log (changelog.c) read each row with a
 * CvgBatchReader, whether or not it is a batch.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_BATCH_H
#define CVG_LOG_BATCH_H

#include "node/compat.h"

#include "access/htup.h"
#include "core/base/buf.h"
#include "node/shmem.h"
#include "utils/relcache.h"

/* An entry that was read from the log. */
typedef struct CvgLogRow
{
	int64		seq;
	int64		prev_seq;		/* of the origin's previous entry; 0 for this node's own entries,
								 * where the reader takes it from the row before */
	CvgStamp	stamp;			/* of the commit */
	int64		spill_key;		/* the value of column "seq" in the rows of its parts */
	CvgSlice	body;			/* the encoded transaction, sealed */
} CvgLogRow;

/*
 * Add an entry of another origin to the log.  The entry is buffered, and written together with
 * others by cvg_log_flush() or just before the commit.  A rollback to a savepoint would not remove
 * it from the buffer, so do not call this in a subtransaction.
 */
extern void cvg_log_add(CvgDb *db, int32 origin, int64 seq, int64 prev_seq, CvgStamp stamp,
						CvgSlice body);

/* Write the buffered entries to the log.  Returns false if there were none. */
extern bool cvg_log_flush(void);

/* An iterator over the entries in one row of the log, in the order of their seqs. */
typedef struct CvgBatchReader
{
	Datum		body;			/* the row's column "body" */
	void	   *copy;			/* its detoasted copy, or NULL if none was needed */
	CvgReader	rest;			/* the unread bytes of a batch */
	int64		left;			/* number of unread entries */
	bool		is_batch;
	CvgLogRow	entry;			/* the current entry; its body is set by cvg_batch_entry() */
} CvgBatchReader;

/* Begin reading a row of the log.  The tuple must stay valid until the reader is closed. */
extern void cvg_batch_open(CvgBatchReader *reader, Relation rel, HeapTuple tuple);

/* Advance to the next entry.  Returns false after the last one. */
extern bool cvg_batch_next(CvgBatchReader *reader);

/* Return the current entry with its body, which is detoasted only now if the row is no batch. */
extern const CvgLogRow *cvg_batch_entry(CvgBatchReader *reader);

/* Free what the reader has allocated, including the bodies of the entries that it returned. */
extern void cvg_batch_close(CvgBatchReader *reader);

#endif							/* CVG_LOG_BATCH_H */
