/*-------------------------------------------------------------------------
 *
 * changelog.h
 *	  The log of committed transactions: insert, read in order, cut.
 *
 * Two tables per segment, of which eight make a ring: converge.own_N has the
 * entries of our own transactions (ownlog.c), converge.log_N those of other
 * origins, and parts: the changes of a spilled entry, under the entry's
 * (origin, seq) and part 1..n or, for an own transaction, under (origin,
 * -spill), because they are written before the seq is known.  Entries have
 * part 0, or null in own_N.  Entries of other origins may share a row (batch.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_CHANGELOG_H
#define CVG_LOG_CHANGELOG_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "core/log/wire.h"
#include "storage/log/batch.h"
#include "utils/relcache.h"
#include "utils/snapshot.h"

/*
 * Insert an entry of another origin, or a part, into the current segment;
 * transactional.
 */
extern void cvg_log_insert(CvgDb *db, int32 origin, int64 seq, int part,
						   int64 prev_seq, CvgStamp stamp, int64 spill,
						   CvgSlice body);

/* The head of an entry, for the seal. */
static inline CvgEntryHeader
cvg_log_header(const CvgLogRow *row, const char *replica_id)
{
	CvgEntryHeader header = {cvg_slice_cstring(replica_id), row->seq, row->prev_seq, row->stamp};

	return header;
}

typedef struct CvgLogScan CvgLogScan;

/*
 * Entries (part 0) of one origin with seq >= from_seq in seq order, as the
 * given snapshot sees them.  Ends at until_seq inclusive.
 */
extern CvgLogScan *cvg_log_scan_begin(int32 origin, int64 from_seq,
									  int64 until_seq, Snapshot snapshot);

/* Likewise for this node's own entries up to the watermark, the latest of which are in one segment. */
extern CvgLogScan *cvg_log_scan_begin_own(CvgDb *db, int32 origin, int64 from_seq,
										  int64 until_seq, Snapshot snapshot);

/* The body lives until the next call for this scan. */
extern bool cvg_log_scan_next(CvgLogScan *scan, CvgLogRow *row);
extern void cvg_log_scan_end(CvgLogScan *scan);

/* Is there this entry, and with which stamp? */
extern bool cvg_log_find(int32 origin, int64 seq, CvgStamp *stamp);

/* Return the horizon that an entry states, or 0 if it is not in the log. */
extern CvgStamp cvg_log_horizon_at(int32 origin, const char *replica_id, int64 seq);

/* One part of a spilled entry; false if absent. */
extern bool cvg_log_read_part(int32 origin, int64 spill_key, int part,
							  Snapshot snapshot, CvgSlice *bytes);

/* Largest seq of an origin in one segment, and its stamp; 0 if none. */
extern int64 cvg_log_segment_last(int segment, int32 origin, Snapshot snapshot,
								  CvgStamp *stamp);

/* Largest seq of an origin in the whole log, in a snapshot or as it is now. */
extern int64 cvg_log_last(int32 origin, Snapshot snapshot, CvgStamp *stamp);
extern int64 cvg_log_last_now(int32 origin, CvgStamp *stamp);

/*
 * Up to where own entries are final: every seq at or below has committed or
 * aborted, visibly and flushed (this flushes WAL if it must).  Take the
 * snapshot for reading after this call.
 */
extern int64 cvg_log_own_watermark(CvgDb *db);

/* Flush all own writes that are visible.  Call this between reading rows and sending them. */
extern void cvg_log_flush_own(CvgDb *db);

/*
 * Go on as if an own entry had been written and the log cut after it, so that whoever reads the log
 * has to resync.  If the transaction aborts, that holds until the next restart, and does no harm.
 */
extern void cvg_log_skip_entry(CvgDb *db);

#endif							/* CVG_LOG_CHANGELOG_H */
