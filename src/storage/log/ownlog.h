/*-------------------------------------------------------------------------
 *
 * ownlog.h
 *	  Entries of our own transactions: tables converge.own_0 .. own_7, kept
 *	  in order without an index.  For xactlog.c and changelog.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_OWNLOG_H
#define CVG_LOG_OWNLOG_H

#include "node/compat.h"

#include "node/catalog/meta.h"
#include "node/shmem.h"

/* A place in the log for one entry. */
typedef struct CvgOwnPlace
{
	Relation	rel;			/* locked until the transaction ends */
	int			segment;
	BlockNumber existing;		/* blocks of rel when it was opened */
	BlockNumber block;			/* set by reserve */
	bool		extend;			/* that block is not known to be there */
} CvgOwnPlace;

/* Open the current segment; before commit_lock is taken. */
extern void cvg_ownlog_open(CvgDb *db, CvgOwnPlace *place);

/*
 * Reserve room for an entry whose body has up to so many bytes.  Under
 * commit_lock, with the seq; false if the segment is no longer the current
 * one: close the table, and begin again.
 */
extern bool cvg_ownlog_reserve(CvgDb *db, CvgOwnPlace *place, Size body_len,
							   bool spilled);

/* Insert the entry into the place reserved for it, and close the table. */
extern void cvg_ownlog_insert(CvgDb *db, CvgOwnPlace *place, int64 seq,
							  CvgStamp stamp, int64 spill, CvgSlice body);

/*
 * The segment that has all entries of ours from this one on, of those that have
 * their seq by now; -1 if that is not known.
 */
extern int	cvg_ownlog_segment(CvgDb *db, int32 origin, int64 from_seq);

/*
 * Entries of an origin in one segment, ascending by seq, from_seq to
 * until_seq, as a snapshot sees them.  Next returns a tuple that lives until
 * the next call, or NULL at the end.  With db, which may be NULL, the end of the current segment is found sooner.
 */
typedef struct CvgOwnScan CvgOwnScan;

extern CvgOwnScan *cvg_ownlog_scan_begin(CvgDb *db, Relation rel, int32 origin, int64 from_seq,
										 int64 until_seq, Snapshot snapshot);
extern HeapTuple cvg_ownlog_scan_next(CvgOwnScan *scan);
extern void cvg_ownlog_scan_end(CvgOwnScan *scan);

/* The last seq of an origin in one segment; if there is one, *stamp is set to its stamp. */
extern int64 cvg_ownlog_last(Relation rel, int32 origin, Snapshot snapshot, CvgStamp *stamp);

/*
 * Bytes of the log that entries of an origin take, from one on.  Changes of large
 * transactions, which are not in these tables, do not count.
 */
extern int64 cvg_ownlog_size_from(int32 origin, int64 from_seq);

extern CvgDbArea cvg_ownlog_area;

/* A new incarnation has been given no place yet.  The caller holds commit_lock. */
extern void cvg_ownlog_forget_segment(CvgDb *db);

#endif							/* CVG_LOG_OWNLOG_H */
