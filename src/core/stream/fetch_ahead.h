/*-------------------------------------------------------------------------
 *
 * fetch_ahead.h
 *	  Prefetching rows from a peer: how many, and which transactions may use them.
 *
 * A peer's change to a row may contain only some columns, or a delta: what is new in a CRDT value.
 * If the row that it builds on is missing here, apply has to fetch the whole row from the peer,
 * which takes a round trip.  Such changes tend to come in numbers, after a restore or when updates
 * are concurrent with a large delete.  So while they do, replication/receive/fetching.c fetches the
 * rows of the next changes along with the one that is needed.
 *
 * A fetched row must include the change that it is used for.  That is certain for the entries
 * (remote transactions) that had been received when the row was fetched, since a peer sends only
 * what it has applied.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_FETCH_AHEAD_H
#define CVG_CORE_STREAM_FETCH_AHEAD_H

#include "core/log/entry.h"

/* The number of extra rows starts at the first of these, and quadruples up to the second. */
#define CVG_FETCH_AHEAD_FIRST	16
#define CVG_FETCH_AHEAD_MAX		256

/* The memory for rows that were fetched ahead. */
#define CVG_FETCH_AHEAD_BYTES	(4 * 1024 * 1024)

/* The measurements of one round trip. */
typedef struct CvgFetchRound
{
	int			limit;			/* how many extra rows were allowed */
	int			extra;			/* how many were fetched */
	int			used;			/* how many of those apply has asked for since */
	int64		row_bytes;		/* average size of a fetched row */
	int64		first_us;		/* time until the first row had arrived */
	int64		extra_us;		/* time from then until the last row */
} CvgFetchRound;

/*
 * Return how many extra rows to fetch in the next round trip.  "gap" is the number of changes since
 * the last one; after a long gap, no extra rows are fetched.
 */
static inline int
cvg_fetch_ahead_limit(const CvgFetchRound *last, uint64 gap)
{
	int64		limit = Min(Max(last->limit * 4, CVG_FETCH_AHEAD_FIRST), CVG_FETCH_AHEAD_MAX);

	if (gap > 2 * CVG_FETCH_AHEAD_MAX)
		return 0;

	/* unless they turn out to be needed, the extra rows may take as long as one round trip */
	if (last->extra > 0)
		limit = Min(limit, Max(last->first_us * last->extra / Max(last->extra_us, 1),
							   last->used * 4));
	return (int) Min(limit, CVG_FETCH_AHEAD_BYTES / Max(last->row_bytes, 1));
}

/*
 * Return the vector clock "received", advanced to cover the seq of this entry.  Start with an empty
 * slice.  The result is the argument, or palloc'ed.
 */
static inline CvgSlice
cvg_fetch_ahead_received(CvgSlice received, const CvgEntryHeader *header)
{
	CvgBuf		buf;

	if (received.len == 0)
	{
		cvg_buf_init(&buf);
		cvg_vclock_empty(&buf);
		received = cvg_buf_slice(&buf);
	}
	if (cvg_vclock_get(received, header->origin) >= header->seq)
		return received;
	cvg_buf_init(&buf);
	return cvg_vclock_set(received, header->origin, header->seq, &buf) == CVG_OK ?
		cvg_buf_slice(&buf) : received;
}

/*
 * May this entry use prefetched rows?  "received" covers the entries that had been received when
 * they were fetched.
 */
static inline bool
cvg_fetch_ahead_serves(CvgSlice received, const CvgEntryHeader *header)
{
	return received.len > 0 && header->origin.len > 0 &&
		cvg_vclock_get(received, header->origin) >= header->seq;
}

#endif							/* CVG_CORE_STREAM_FETCH_AHEAD_H */
