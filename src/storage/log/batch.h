/*-------------------------------------------------------------------------
 *
 * batch.h
 *	  Rows of the change log, which hold one entry or a batch of them.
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
	int64		prev_seq;		/* 0 for own entries: the reader has it from the row before */
	CvgStamp	stamp;
	int64		spill_key;		/* seq under which parts are found */
	CvgSlice	body;			/* sealed */
} CvgLogRow;

/*
 * Add an entry of another origin to the log.  It is written together with others, by
 * cvg_log_flush() or at the end of the transaction.  Not in a subtransaction.
 */
extern void cvg_log_add(CvgDb *db, int32 origin, int64 seq, int64 prev_seq, CvgStamp stamp,
						CvgSlice body);

/* False if none was waiting. */
extern bool cvg_log_flush(void);

/* Reads the entries in one row of the log, in order.  The tuple has to stay until it is closed. */
typedef struct CvgBatchReader
{
	Datum		body;			/* of the row */
	void	   *copy;			/* of that, if it was compressed or out of line */
	CvgReader	rest;
	int64		left;
	bool		is_batch;
	CvgLogRow	entry;			/* the one at hand; has its body only after cvg_batch_entry() */
} CvgBatchReader;

extern void cvg_batch_open(CvgBatchReader *reader, Relation rel, HeapTuple tuple);
extern bool cvg_batch_next(CvgBatchReader *reader);
extern const CvgLogRow *cvg_batch_entry(CvgBatchReader *reader);
extern void cvg_batch_close(CvgBatchReader *reader);

#endif							/* CVG_LOG_BATCH_H */
