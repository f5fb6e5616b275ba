/*-------------------------------------------------------------------------
 *
 * resync.h
 *	  Catching up without a log: when a node merges a peer's state, and which rows that takes.
 *
 * If no log has the entries that a node lacks, their effects are still in the rows of a peer.  Row
 * states merge, so the node applies the peer's rows, tombstones and quarantined rows like any other
 * change, and then takes over the peer's progress.
 *
 * Atomicity.  The rows are first stored in a spool, and then merged in the transaction that takes
 * over the progress.  So no row is ever ahead of progress: readers, local writers, third nodes,
 * tokens and quorums see the resync as one long entry.  That needs a snapshot of the peer whose
 * rows are exactly those of its progress (cvg_resync_snapshot()).
 *
 * What is sent.  The request has a clock, "known", up to which the node has every write.  A row
 * that this clock covers is not sent.  The others are sent in the order of their latest write that
 * it does not cover, so one stamp says how far a transfer has come.  If the line breaks, that stamp
 * raises "known", and the next request gets the rest from a later snapshot.  The spool then has
 * several segments, each with the stable clock of its own snapshot.
 *
 * Deletes.  The peer cannot forget a tombstone that this node lacks, since this node is a member.
 * This node may forget one while the spool has the row from before the delete, so rows that our
 * stable clock covers are skipped.  Only a node that was restored from a backup can have rows that
 * the others have deleted and forgotten; census.h finds those.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_RESYNC_H
#define CVG_CORE_COPY_RESYNC_H

#include "core/log/progress.h"

/* ---- when to begin ---- */

/* The answer of converge.log_bounds(): u8 version | clock progress | clock floor | clock stable. */
typedef struct CvgLogBounds
{
	CvgSlice	progress;		/* the peer has applied entries up to these seqs, */
	CvgSlice	floor;			/* and its log has those after these */
	CvgSlice	stable;
} CvgLogBounds;

extern void cvg_log_bounds_encode(const CvgLogBounds *bounds, CvgBuf *out);
extern CvgStatus cvg_log_bounds_decode(CvgSlice bytes, CvgLogBounds *bounds);

/* An origin whose next entry a peer has applied, but cannot send. */
typedef struct CvgLogGap
{
	char		origin[CVG_MAX_REPLICA_ID + 1]; /* "": there is no gap */
	int64		here;			/* our progress, */
	int64		since;			/* unchanged since then */
} CvgLogGap;

/*
 * Update *gap from a peer's bounds, and return whether there is one.  If the origin that it names
 * has advanced through another link, the next origin with a gap takes its turn.
 */
extern bool cvg_gap_look(CvgLogGap *gap, const CvgLogBounds *peer, CvgSlice self,
						 CvgProgressFn progress, void *arg, int64 now);

/* One of the other links, which might bring the entries from its peer's log. */
typedef struct CvgGapRival
{
	bool		connected;
	bool		has_gap;		/* it has found a gap too */
	bool		has_more;		/* its peer may have applied the entry that we lack */
} CvgGapRival;

/* Heartbeats to wait for a peer that is not connected, and for one that should have the entry. */
#define CVG_GAP_AWAIT_ABSENT	3
#define CVG_GAP_AWAIT_PRESENT	60

/* Have the other links had their chance?  Times are in microseconds. */
extern bool cvg_gap_is_final(const CvgLogGap *gap, const CvgGapRival *rivals, int nrivals,
							 int64 heartbeat, int64 now);

/* ---- the node that sends ---- */

/* Implemented by the server and by the simulator. */
typedef struct CvgResyncSource
{
	/* Note up to which stamps all writes are visible. */
	void		(*horizon) (void *arg);

	/* Own entries up to this seq are visible, or never will be. */
	int64		(*watermark) (void *arg);

	/* Take a snapshot in place of the previous one; note what own entries may depend on by then. */
	void		(*snapshot) (void *arg);

	/* How many own entries after the watermark does it show?  *last is set if there are any. */
	int64		(*count_after) (void *arg, int64 watermark, int64 *last);

	/* Does its progress cover what was noted with it? */
	bool		(*has_dependencies) (void *arg);
} CvgResyncSource;

/*
 * Take a snapshot, and set *until to the seq up to which it has all own entries.  False if it is
 * not exact, and the caller should try again: it shows an own entry without an earlier one, or an
 * own entry may name a dependency that it does not show.  Later entries would not name that again.
 * The caller flushes before it sends anything.
 */
extern bool cvg_resync_snapshot(const CvgResyncSource *source, void *arg, int64 *until);

/* The place of a row in the transfer: its latest stamp that "known" does not cover; 0: not sent. */
extern CvgStamp cvg_resync_position(CvgSlice state, CvgSlice known);

/* ---- the node that merges ---- */

/*
 * Append the clock for the next request, after all rows up to a position have arrived.  "known" is
 * that of the request, and "horizon" that of its snapshot.  What the node has applied since the
 * first request must be left out: a row is sent whole or not at all, and its latest write may have
 * come by another link while an earlier, concurrent one is still missing.
 */
extern CvgStatus cvg_resync_resume(CvgSlice known, CvgSlice horizon, CvgStamp position,
								   CvgBuf *out);

/* Is a row of the spool merged?  "stable" is ours, and must not grow before the row is written. */
extern bool cvg_resync_merges(CvgSlice state, CvgSlice stable);

/*
 * Append a clock such that the snapshot has every write of ours that it covers.  "here" is our
 * progress.  Horizons lag behind entries, which need not matter if the peer has all of those.
 */
extern CvgStatus cvg_resync_seen(const CvgJoinStart *start, CvgSlice here, CvgBuf *out);

/*
 * Does the merge advance an origin that is applied up to "here"?  Then set *reached; the log has
 * nothing up to its seq.  Other links may have brought more than the snapshot has.
 */
extern bool cvg_resync_advances(const CvgJoinStart *start, CvgSlice origin, CvgSlice self,
								int64 here, CvgReached *reached);

/* ---- messages ---- */

/*
 * converge.missing_rows().  Request: u8 version | clock known | the census, if any
 * (resync_census.h).  The answer has 'S', 'D', 'R' and 'Z' as for converge.snapshot() (wire.h),
 * and:
 *	 'W' working	 varint rows found so far
 *	 'C' checkpoint	 u64 position: all rows up to it have been sent
 *	 'U' unapplied	 slice schema | slice table: the peer has skipped changes to that table
 *	 'K' keys		 resync_census.h
 * In 'R', a delete whose state is alive is a quarantined row that was discarded.
 *
 * A request to 0.5.0 or later goes on with: u8 detached | clock whole_known | (slice schema | slice
 * table)*.  For these tables that clock takes the place of "known".  Its answer also has:
 *	 'H' promise	 slice schema | slice table, as in the request: that table is sent whole
 *	 'L' live rows	 as 'R', with rows that are visible at the peer
 *	 'A' detached	 as 'R', with rows of a partition that was detached, under its own name
 */
#define CVG_MESSAGE_WORKING		'W'
#define CVG_MESSAGE_CHECKPOINT	'C'
#define CVG_MESSAGE_UNAPPLIED	'U'
#define CVG_MESSAGE_KEYS		'K'
#define CVG_MESSAGE_PROMISE		'H'
#define CVG_MESSAGE_LIVE_ROWS	'L'
#define CVG_MESSAGE_DETACHED	'A'

#define CVG_RESYNC_VERSION		1

typedef struct CvgResyncRequest
{
	CvgSlice	known;
	CvgSlice	census;			/* empty: none */
	bool		compress;		/* messages may be frames (core/base/compress.h) */
	bool		extended;		/* it has the rest */
	bool		detached;		/* rows of detached partitions are wanted */
	CvgSlice	whole_known;
	CvgSlice	whole_tables;	/* their names; validated */
} CvgResyncRequest;

extern void cvg_resync_request_encode(const CvgResyncRequest *req, CvgBuf *out);
extern CvgStatus cvg_resync_request_decode(CvgSlice bytes, CvgResyncRequest *req);

/* One change of an 'R' message. */
typedef struct CvgSpooledRow
{
	CvgSlice	bytes;			/* all of it */
	CvgSlice	state;			/* validated */
	bool		discarded;
} CvgSpooledRow;

/* Read the next one; false at the end, or with an error in the reader. */
extern bool cvg_resync_next_row(CvgReader *r, CvgSpooledRow *row);

#endif							/* CVG_CORE_COPY_RESYNC_H */
