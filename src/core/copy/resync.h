/*-------------------------------------------------------------------------
 *
 * resync.h
 *	  Catching up without a log: when a node merges a peer's rows, and which rows are sent.
 *
 * This file has the rules and messages; group/copy/resync*.c and missing_rows.c do the work.
 * A CvgJoinStart describes a snapshot of the peer, by its progress, horizon and stable clock.
 *
 * If no log has the entries that a node lacks, their effects are still in the rows of a peer.  Row
 * states can be merged, so in a *resync* the node applies the peer's rows, tombstones and
 * quarantined rows like any other change, and then adopts the peer's progress.
 *
 * Atomicity.  The rows are first stored in a table, the *spool*, and then merged in the transaction
 * that adopts the progress.  So no row is ever ahead of progress: readers, local writers, third
 * nodes, tokens and quorums see the resync as one long entry.  That needs a snapshot of the peer
 * whose rows are exactly those of its progress (cvg_resync_snapshot()).
 *
 * What is sent.  The request has a clock, "known", up to which the node has every write.  A row
 * that this clock covers is not sent.  The others are sent in the order of their latest write that
 * it does not cover, so one timestamp, the *position*, says how far a transfer has come.  If the
 * connection breaks, that timestamp raises "known", and the next request gets the rest from a later
 * snapshot.  The spool then has several segments, each with the stable clock of its own snapshot.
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
	CvgSlice	progress;		/* the peer has applied the entries up to these seqs */
	CvgSlice	floor;			/* its log has the entries after these seqs */
	CvgSlice	stable;			/* its stable clock */
} CvgLogBounds;

/* Append the answer of converge.log_bounds(). */
extern void cvg_log_bounds_encode(const CvgLogBounds *bounds, CvgBuf *out);

/* Decode the answer of converge.log_bounds().  The clocks point into the bytes. */
extern CvgStatus cvg_log_bounds_decode(CvgSlice bytes, CvgLogBounds *bounds);

/*
 * A *gap*: a peer has applied the next entry that we need of an origin, but its log no longer has
 * it.
 */
typedef struct CvgLogGap
{
	char		origin[CVG_MAX_REPLICA_ID + 1]; /* "": there is no gap */
	int64		here;			/* our progress in that origin */
	int64		since;			/* when we found the gap at this progress */
} CvgLogGap;

/*
 * Update *gap from the bounds of a peer's log, and return whether there is a gap.  If another link
 * has advanced the origin in *gap, go on to the next origin that has a gap.  "self" is our replica
 * id, and progress() returns our progress.
 */
extern bool cvg_gap_update(CvgLogGap *gap, const CvgLogBounds *peer, CvgSlice self,
						 CvgProgressFn progress, void *arg, int64 now);

/* The link to another peer, whose log might have the missing entries. */
typedef struct CvgOtherLink
{
	bool		connected;
	bool		has_gap;		/* it has found a gap too */
	bool		has_more;		/* its peer may have applied the entry that we lack */
} CvgOtherLink;

/* Heartbeats to wait for a peer that is not connected, and for one that should have the entry. */
#define CVG_GAP_AWAIT_ABSENT	3
#define CVG_GAP_AWAIT_PRESENT	60

/*
 * Is it time for a resync, because the other links have had long enough to fill the gap?  Times are
 * in microseconds.
 */
extern bool cvg_gap_is_final(const CvgLogGap *gap, const CvgOtherLink *rivals, int nrivals,
							 int64 heartbeat, int64 now);

/* ---- the node that sends ---- */

/* The sender's access to its database, implemented by the server and by the simulator. */
typedef struct CvgResyncSource
{
	/* Record up to which timestamps all writes are visible. */
	void		(*horizon) (void *arg);

	/* Return a seq up to which all our own entries are visible, or never will be. */
	int64		(*watermark) (void *arg);

	/* Take a snapshot in place of the previous one, and record what our entries may depend on. */
	void		(*snapshot) (void *arg);

	/* Count our entries after the watermark in the snapshot.  If there are any, set *last. */
	int64		(*count_after) (void *arg, int64 watermark, int64 *last);

	/* Does the snapshot's progress cover the dependencies that were recorded with it? */
	bool		(*has_dependencies) (void *arg);
} CvgResyncSource;

/*
 * Take a snapshot, and set *until to the seq up to which it has all our own entries.  The caller
 * must flush before it sends anything.
 *
 * Returns false if the snapshot is not *exact*, that is, its rows may not be those of its progress,
 * and the caller should try again.  That is so if it shows one of our entries without an earlier
 * one.  It is also so if one of our entries may name a dependency that the snapshot does not show,
 * since later entries would not name that dependency again.
 */
extern bool cvg_resync_snapshot(const CvgResyncSource *source, void *arg, int64 *until);

/*
 * Return the position in the transfer of the row with this state: its latest timestamp that "known"
 * does not cover.  Returns 0 if the row need not be sent.
 */
extern CvgStamp cvg_resync_position(CvgSlice state, CvgSlice known);

/* ---- the node that merges ---- */

/*
 * Append the clock "known" for the next request, after all rows up to "position" have arrived.  The
 * argument "known" is that of the last request, and "horizon" that of its snapshot.
 *
 * What the node has applied since the first request must be left out: a row is sent whole or not at
 * all, and its latest write may have come by another link while an earlier, concurrent one is still
 * missing.
 */
extern CvgStatus cvg_resync_resume(CvgSlice known, CvgSlice horizon, CvgStamp position,
								   CvgBuf *out);

/*
 * Must the spooled row with this state be merged?  "stable" is our stable clock, and must not
 * advance before the row is written.
 */
extern bool cvg_resync_merges(CvgSlice state, CvgSlice stable);

/*
 * Append a clock of timestamps such that the peer's snapshot "start" includes every write on this
 * node that the clock covers.  "here" is our progress.  The result is the snapshot's horizon and
 * stable clock, or more if the peer has all the entries that we have: horizons lag behind entries.
 */
extern CvgStatus cvg_resync_seen(const CvgJoinStart *start, CvgSlice here, CvgBuf *out);

/*
 * Does merging the snapshot "start" advance our progress in an origin, which is "here" now?  It
 * need not, since other links may have brought more than the snapshot has.  *reached is set to the
 * new progress; our log will have no entries up to its seq.  "self" is our replica id.
 */
extern bool cvg_resync_advances(const CvgJoinStart *start, CvgSlice origin, CvgSlice self,
								int64 here, CvgReached *reached);

/* ---- messages ---- */

/*
 * converge.missing_rows().  Request: u8 version | clock known | the census, if any
 * (resync_census.h).  The answer has 'S' (the CvgJoinStart), 'D' (the definition of a table), 'R'
 * (rows) and 'Z' (the end) as for converge.snapshot() (wire.h), and:
 *	 'W' working	 varint rows found so far
 *	 'C' checkpoint	 u64 position: all rows up to it have been sent
 *	 'U' unapplied	 slice schema | slice table: the peer has skipped changes to that table
 *	 'K' keys		 the answer to the census (resync_census.h)
 * In 'R', a delete whose state is alive is a quarantined row that was discarded.
 *
 * The request goes on with: u8 flags | clock whole_known | (slice schema | slice
 * table)*.  For these tables that clock takes the place of "known".  They are sent *whole*, because
 * after a DDL command their rows cannot be matched with the earlier ones.  Its answer also has:
 *	 'H' promise	 slice schema | slice table, as in the request: that table is sent whole
 *	 'L' live rows	 as 'R', with rows that are visible at the peer
 * The flag 2 is "only_whole", which only a branch sets.  The flag 1 is ignored, and so are the
 * messages with the letter 'A' that releases before 2.0.0 have left in a spool.
 */
#define CVG_MESSAGE_WORKING		'W'
#define CVG_MESSAGE_CHECKPOINT	'C'
#define CVG_MESSAGE_UNAPPLIED	'U'
#define CVG_MESSAGE_KEYS		'K'
#define CVG_MESSAGE_PROMISE		'H'
#define CVG_MESSAGE_LIVE_ROWS	'L'
#define CVG_MESSAGE_DETACHED	'A'

#define CVG_RESYNC_VERSION		1

/* The request of converge.missing_rows(). */
typedef struct CvgResyncRequest
{
	CvgSlice	known;			/* send the rows that this clock does not cover */
	CvgSlice	census;			/* empty: none */
	bool		compress;		/* messages may be frames (core/base/compress.h) */
	bool		only_whole;		/* of the other tables, only commands and notes are wanted */
	CvgSlice	whole_known;	/* takes the place of "known" for whole_tables */
	CvgSlice	whole_tables;	/* (slice schema | slice table)*, validated when decoded */
} CvgResyncRequest;

/* Append a request of converge.missing_rows(). */
extern void cvg_resync_request_encode(const CvgResyncRequest *req, CvgBuf *out);

/* Decode a request of converge.missing_rows().  The slices point into the bytes. */
extern CvgStatus cvg_resync_request_decode(CvgSlice bytes, CvgResyncRequest *req);

/* One change of an 'R' message. */
typedef struct CvgSpooledRow
{
	CvgSlice	bytes;			/* the whole change, with its length */
	CvgSlice	state;			/* its row state, validated */
	bool		discarded;		/* it is a quarantined row that was discarded */
} CvgSpooledRow;

/*
 * Read the next change of an 'R' message into *row.  Returns false at the end, or with an error in
 * the reader.  The values of the change are checked only when it is applied.
 */
extern bool cvg_resync_next_row(CvgReader *r, CvgSpooledRow *row);

#endif							/* CVG_CORE_COPY_RESYNC_H */
