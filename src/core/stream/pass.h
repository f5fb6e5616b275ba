/*-------------------------------------------------------------------------
 *
 * pass.h
 *	  From a peer's answer to local transactions: what is tried when and in which
 *	  transaction, what waits, and what is retried.
 *
 * This is a state machine without tables, locks or clocks.  "step" says what to do
 * next; the driver does it and reports the result.  The server's receiver and the
 * simulator's drive the same machine.
 *
 * An answer holds units: table descriptors, and entries of several origins, each
 * origin's in order.
 *
 *	 begin -> try .. try -> commit -> begin ..		a pass: once through what is left
 *	   ^         |            |
 *	   +- pause -+------------+						the transaction has failed
 *
 *	 pass -> look -> await -> pass ..				as long as dependencies arrive
 *						|
 *						+--> idle					the answer is done with
 *
 * An entry that has to wait blocks the rest of its origin and nothing else (links.h).
 * A transaction ends when it is large enough, when somebody waits for it, or before a
 * unit that must not be tried together with others.  If it fails for a reason that may
 * pass, it is repeated as if it had never run, except that a second failure for an
 * invalid value is final.
 *
 * The retry holds only the entries before the one that failed, which then comes first in the next
 * transaction.  Each success doubles the number of entries.  After an exchange that ended with an
 * error we begin with one entry, so that only the bad one stays unapplied.  Users go first, so we
 * do not wait long for a lock; but an entry of many rows waits twice as long with each retry.
 * contention.h sees to it that every entry gets through in the end.
 *
 * Large entries.  A spilled entry comes last, and is only tried once all its parts are stored
 * here (parts.h).  It has a transaction to itself, which is repeated like any other.  An older
 * peer first sends it without its parts; if it could be applied ("look"), they are requested.
 *
 * Concurrency.  Other receivers commit at any time, also entries of the same origins.
 * So whether an entry may be applied is decided in the transaction that applies it
 * (progress.h).  A block is only ever a reason not to try: it costs time, never an entry.
 * We wait for an origin that another receiver holds only while our transaction is empty
 * (CVG_BUSY), so two receivers never wait for each other.
 *
 * Crashes.  Nothing here survives one, and nothing needs to.  Before a commit nothing has
 * happened; after it, progress covers the entries, since it is in the same transaction.
 * Units that were not applied are not covered, and come again with a later answer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_PASS_H
#define CVG_CORE_STREAM_PASS_H

#include "core/stream/links.h"

/* How long a transaction of one entry waits for a lock at first. */
#define CVG_LOCK_TIMEOUT_ONE_MS	500

/* An entry of more rows is expensive to repeat. */
#define CVG_LARGE_ENTRY_ROWS	1000

typedef enum CvgUnitState
{
	CVG_UNIT_NEW = 0,
	CVG_UNIT_TRIED,				/* done if the open transaction commits */
	CVG_UNIT_DONE
} CvgUnitState;

/* A table descriptor or an entry. */
typedef struct CvgUnit
{
	CvgUnitState state;
	bool		is_descriptor;
	CvgSlice	bytes;			/* the descriptor, or the entry's body */
	CvgEntryHeader header;
	int64		nchanges;
	int64		nparts;			/* 0 unless it is large */
	bool		stored;			/* all of them are here */
} CvgUnit;

typedef enum CvgPassStep
{
	CVG_PASS_IDLE = 0,			/* the answer is incomplete, or finished */
	CVG_PASS_BEGIN,				/* begin a transaction: lock_timeout_ms, invalid values */
	CVG_PASS_TRY,				/* units[at] in it: cvg_pass_tried() */
	CVG_PASS_COMMIT,			/* nentries are in it */
	CVG_PASS_PAUSE,				/* for wait_ms */
	CVG_PASS_LOOK,				/* could units[at] be applied now?  cvg_pass_tried() */
	CVG_PASS_AWAIT,				/* wait up to wait_ms for others to commit */
	CVG_PASS_END				/* the exchange cannot continue */
} CvgPassStep;

/* Why a transaction failed. */
typedef enum CvgFailure
{
	CVG_FAIL_CONFLICT,			/* with another transaction, so a retry may succeed */
	CVG_FAIL_VALUE,			/* a column cannot have a value */
	CVG_FAIL_ERROR				/* anything else */
} CvgFailure;

/* What the caller knows; times in microseconds. */
typedef struct CvgPassRules
{
	CvgSlice	peer;			/* its replica id */
	CvgProgressFn progress;		/* what is committed here */
	void	   *arg;
	int64		max_skew;
	int64		broken_retry;	/* interval between requests for a broken history */
	int64		batch_rows;		/* rows per transaction, roughly */

	/* in a stream: does another link bring the entries of this origin? */
	bool		(*is_brought) (CvgSlice origin, void *receiver);
	void	   *receiver;
} CvgPassRules;

typedef struct CvgPass
{
	CvgPassStep step;
	CvgPassRules rules;

	/* the answer; the caller's memory */
	CvgUnit    *units;
	int			nunits;
	bool		ahead;			/* it was asked for while another was applied */
	bool		backlog;		/* its stream has more */
	int64		applied;		/* entries that were new */

	/* what the step is about */
	int			at;
	int			lock_timeout_ms;
	bool		invalid;		/* rows with values that do not fit are quarantined */
	int64		wait_ms;

	/* the open transaction */
	int			start;			/* first unit */
	int			nentries;
	int64		rows;
	int			nblocked;		/* origins that were blocked when it began */
	bool		large;			/* it is for a spilled entry */

	int64		waiting_since;
	int			patience_ms;

	/* a large entry that is to come with its parts; 0: none is known */
	char		parts_origin[CVG_MAX_REPLICA_ID + 1];
	int64		parts_seq;

	/* kept from answer to answer */
	CvgBlocks	blocks;
	int			max_entries;	/* in a transaction; 0: no limit */
	int			retries;		/* in a row */
	int			longer_waits;	/* how often the lock timeout for a single entry was doubled */
} CvgPass;

/*
 * Begin an exchange.  failed: the previous one ended with an error.  The caller sets the rules,
 * now and whenever they change.
 */
extern void cvg_pass_init(CvgPass *p, bool failed);

/* A new answer: it has no units yet. */
extern void cvg_pass_reset(CvgPass *p, bool ahead);

/* All units are in; now: wall clock, here and below. */
extern void cvg_pass_start(CvgPass *p, int64 now);

/*
 * Report the verdict after CVG_PASS_TRY or CVG_PASS_LOOK; a descriptor is CVG_COVERED once it is
 * known.  "missing" goes with CVG_WAIT_DEPS, and "awaited" says that somebody waits for the
 * transaction to end.  Returns what the caller should report; after CVG_BLOCK_END there is no next
 * step.
 */
extern CvgBlockKind cvg_pass_tried(CvgPass *p, CvgVerdict verdict, const CvgClockEntry *missing,
								   bool awaited, int64 now);

/* Any other step was done. */
extern void cvg_pass_done(CvgPass *p, int64 now);

/*
 * The open transaction was rolled back.  False: it is not to be repeated, and
 * the exchange ends with its error.  random: any 32 random bits.
 */
extern bool cvg_pass_failed(CvgPass *p, CvgFailure why, uint32 random);

/* Forget blocks that have gone; returns whether a dependency has arrived. */
extern bool cvg_pass_unblock(CvgPass *p, int64 now);

/*
 * May the next request go out before this answer is applied?  Its position is what has been
 * received, so entries dropped from this answer come again only after a request without a position.
 * A peer that always has more would postpone that for ever, so we do not ask ahead while an origin
 * waits.
 */
extern bool cvg_pass_may_ask_ahead(const CvgPass *p, bool more);

/* When the pass has ended: has it dropped any entry? */
extern bool cvg_pass_has_dropped(const CvgPass *p);

/* Is the last unit a spilled entry?  No other may follow it then. */
static inline bool
cvg_pass_ends_large(const CvgPass *p)
{
	return p->nunits > 0 && p->units[p->nunits - 1].nparts > 0;
}

/* Is the open transaction for one entry only? */
static inline bool
cvg_pass_is_single(const CvgPass *p)
{
	return p->large || p->max_entries == 1;
}

/* What has been received, as a clock. */
extern CvgStatus cvg_pass_position(const CvgPass *p, CvgBuf *out);

#endif							/* CVG_CORE_STREAM_PASS_H */
