/*-------------------------------------------------------------------------
 *
 * fetch_ahead.h
 *	  Fetching rows before apply asks for them: how many, and which entries may use them.
 *
 * A change whose base is missing needs the whole row from the peer, which takes a round trip.
 * Such changes tend to come in numbers, after a restore or when updates meet a large delete.  So
 * while they do, the rows of the next changes are fetched with the one that is needed.
 *
 * A fetched row must include the change that it is used for.  That is certain for the entries that
 * had been received when it was fetched, since a peer sends only what it has applied.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_FETCH_AHEAD_H
#define CVG_CORE_STREAM_FETCH_AHEAD_H

#include "core/log/entry.h"

#define CVG_FETCH_AHEAD_FIRST	16
#define CVG_FETCH_AHEAD_MAX		256

/* The memory for rows that were fetched ahead. */
#define CVG_FETCH_AHEAD_BYTES	(4 * 1024 * 1024)

/* What came of one round trip. */
typedef struct CvgFetchRound
{
	int			limit;			/* rows that could be fetched ahead */
	int			extra;			/* rows that were ... */
	int			used;			/* ... and how many of them apply has asked for since */
	int64		row_bytes;		/* of an answer, on average */
	int64		first_us;		/* until the first row had arrived */
	int64		extra_us;		/* from then until the last */
} CvgFetchRound;

/* How many rows to fetch ahead, "gap" changes after the last round. */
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

/* Add an entry that has been received to a clock of seqs, which starts as an empty slice. */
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

/* May an entry use rows that were fetched when that clock was made? */
static inline bool
cvg_fetch_ahead_serves(CvgSlice received, const CvgEntryHeader *header)
{
	return received.len > 0 && header->origin.len > 0 &&
		cvg_vclock_get(received, header->origin) >= header->seq;
}

#endif							/* CVG_CORE_STREAM_FETCH_AHEAD_H */
