/*-------------------------------------------------------------------------
 *
 * pass.h
 *	  The state machine that applies one answer of a peer in local transactions.
 *
 * It decides what is tried when and in which transaction, what waits, and what is retried.  It has
 * no tables, locks or clocks: "step" says what to do next, and the *driver* does that and reports
 * the result.  The drivers are replication/receive/intake.c and the simulator.
 *
 * An *answer* is what the peer has sent for a request.  It consists of *units*: table descriptors,
 * and entries of several origins, each origin's in order.  A *pass* goes once through the units
 * that are not applied yet.  The *verdict* on an entry is CVG_ADMIT (apply it), CVG_COVERED (it is
 * applied already), CVG_BUSY (see below), or a reason to wait: a dependency (CVG_WAIT_DEPS), a
 * *gap* before it, a timestamp too far ahead, or a *fork*, two histories of its origin.
 *
 *	 begin -> try .. try -> commit -> begin ..		a pass: once through what is left
 *	   ^         |            |
 *	   +- pause -+------------+						the transaction has failed
 *
 *	 pass -> look -> await -> pass ..				as long as dependencies arrive
 *						|
 *						+--> idle					the answer is done with
 *
 * An entry that has to wait, as for a dependency, *blocks* the later entries of its origin and
 * nothing else (links.h).  Entries that are still blocked at the end are *dropped*, and requested
 * again later.
 *
 * A transaction ends when it is large enough, when somebody waits for it, or before a unit that
 * must not be tried together with others.  If it fails for a reason that may go away, it is
 * repeated as if it had never run, except that a second failure for an invalid value is final.
 *
 * The retry contains only the entries before the one that failed, which then comes first in the
 * next transaction.  Each success doubles the number of entries.  After an exchange that ended with
 * an error we begin with one entry, so that only the bad one stays unapplied.  Users go first, so
 * we do not wait long for a lock; but an entry of many rows waits twice as long with each retry.
 * contention.h makes sure that every entry is applied in the end.
 *
 * Large entries.  A *spilled* entry is one so large that it is sent in parts.  It comes last in its
 * answer, and is only tried once all its parts are stored here (parts.h).  It has a transaction to
 * itself, which is repeated like any other.  follow() first sends it without its parts; if it
 * could be applied ("look"), they are requested.
 *
 * Concurrency.  Other receivers commit at any time, also entries of the same origins.
 * So whether an entry may be applied is decided in the transaction that applies it
 * (progress.h).  A block is only ever a reason not to try: it costs time, never an entry.
 * We wait for an origin that another receiver holds only while our transaction is empty
 * (CVG_BUSY), so two receivers never wait for each other.
 *
 * Crashes.  This state does not survive a crash, and need not.  The progress of an origin is stored
 * in the transaction that applies its entries.  Units that were not applied are not covered by it,
 * and come again with a later answer.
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

/* How far a unit has come. */
typedef enum CvgUnitState
{
	CVG_UNIT_NEW = 0,			/* not applied */
	CVG_UNIT_TRIED,				/* done if the open transaction commits */
	CVG_UNIT_DONE				/* applied, or found to be applied already */
} CvgUnitState;

/* A table descriptor or an entry. */
typedef struct CvgUnit
{
	CvgUnitState state;
	bool		is_descriptor;
	CvgSlice	bytes;			/* the descriptor, or the entry's body */
	CvgEntryHeader header;		/* of an entry */
	int64		nchanges;		/* the rows that it changes */
	int64		nparts;			/* 0 unless it is spilled */
	bool		stored;			/* all its parts are stored here */
} CvgUnit;

/* What the driver has to do next.  Unless noted, it then calls cvg_pass_done(). */
typedef enum CvgPassStep
{
	CVG_PASS_IDLE = 0,			/* nothing: the answer is incomplete, or finished */
	CVG_PASS_BEGIN,				/* begin a transaction, as lock_timeout_ms and "invalid" say */
	CVG_PASS_TRY,				/* try to apply units[at]; then call cvg_pass_tried() */
	CVG_PASS_COMMIT,			/* commit the transaction */
	CVG_PASS_PAUSE,				/* sleep for wait_ms before a retry */
	CVG_PASS_LOOK,				/* check if units[at] could be applied; call cvg_pass_tried() */
	CVG_PASS_AWAIT,				/* wait up to wait_ms for other receivers to commit */
	CVG_PASS_END				/* give up: the exchange cannot continue */
} CvgPassStep;

/* Why a transaction failed. */
typedef enum CvgFailure
{
	CVG_FAIL_CONFLICT,			/* with another transaction, so a retry may succeed */
	CVG_FAIL_VALUE,				/* a value is invalid for its column here */
	CVG_FAIL_ERROR				/* anything else */
} CvgFailure;

/* The settings and callbacks that the driver supplies.  Times are in microseconds. */
typedef struct CvgPassRules
{
	CvgSlice	peer;			/* the peer's replica id */
	CvgProgressFn progress;		/* returns an origin's last seq that is committed here */
	void	   *arg;			/* for progress() */
	int64		max_skew;		/* how far ahead the timestamp of an entry may be */
	int64		broken_retry;	/* how often to ask again for an origin with a gap or fork */
	int64		batch_rows;		/* rows per transaction, roughly */

	/* in a stream: does another link bring the entries of this origin? */
	bool		(*is_brought) (CvgSlice origin, void *receiver);
	void	   *receiver;		/* for is_brought() */
} CvgPassRules;

/* The state of the machine. */
typedef struct CvgPass
{
	CvgPassStep step;
	CvgPassRules rules;

	/* the answer, in the driver's memory */
	CvgUnit    *units;
	int			nunits;
	bool		ahead;			/* it was requested before the previous one was applied */
	bool		backlog;		/* the stream has more entries waiting */
	int64		applied;		/* number of entries that were applied, and new */

	/* the arguments of the current step */
	int			at;				/* index of the current unit */
	int			lock_timeout_ms;
	bool		invalid;		/* quarantine rows with invalid values, instead of failing */
	int64		wait_ms;

	/* the open transaction */
	int			start;			/* index of its first unit */
	int			nentries;		/* entries applied in it */
	int64		rows;			/* rows that they have changed */
	int			nblocked;		/* origins that were blocked when it began */
	bool		large;			/* it is for a spilled entry */

	int64		waiting_since;	/* when the wait for dependencies began, or 0 */
	int			patience_ms;	/* how long that wait may last */

	/* a spilled entry whose parts are to be requested; parts_seq is 0 if there is none */
	char		parts_origin[CVG_MAX_REPLICA_ID + 1];
	int64		parts_seq;

	/* kept from answer to answer */
	CvgBlocks	blocks;			/* the blocked origins */
	int			max_entries;	/* in a transaction; 0: no limit */
	int			retries;		/* failed transactions in a row */
	int			longer_waits;	/* how often the lock timeout for a single entry was doubled */
} CvgPass;

/*
 * Initialize the machine for a new exchange.  "failed" says that the previous one ended with an
 * error.  The caller then sets p->rules, and again whenever they change.
 */
extern void cvg_pass_init(CvgPass *p, bool failed);

/* Prepare for the next answer, to which the caller then adds units.  "ahead" is for p->ahead. */
extern void cvg_pass_reset(CvgPass *p, bool ahead);

/*
 * Begin to apply the answer, which has all its units.  In all functions of this file, "now" is the
 * wall clock.
 */
extern void cvg_pass_start(CvgPass *p, int64 now);

/*
 * Report the outcome of CVG_PASS_TRY or CVG_PASS_LOOK, and choose the next step.  Returns what the
 * caller should tell the user about a blocked origin; after CVG_BLOCK_END there is no next step.
 *
 * The verdict on a descriptor is CVG_COVERED once it is known.  With CVG_WAIT_DEPS, "missing" is
 * the dependency.  "awaited" says that somebody waits for the transaction to end.
 */
extern CvgBlockKind cvg_pass_tried(CvgPass *p, CvgVerdict verdict, const CvgClockEntry *missing,
								   bool awaited, int64 now);

/* Report that CVG_PASS_BEGIN, _COMMIT, _PAUSE or _AWAIT is done, and choose the next step. */
extern void cvg_pass_done(CvgPass *p, int64 now);

/*
 * Report, instead of CVG_PASS_BEGIN, that helpers have committed the n entries from units[at] on
 * (batches.h).  They may only be asked while no entry is being retried.
 */
extern void cvg_pass_helped(CvgPass *p, int n, int64 now);

/*
 * Report that the open transaction has failed, and prepare its retry.  Returns false if there is to
 * be none, and the exchange ends with the error.  "random" is any 32 random bits, for the pause.
 */
extern bool cvg_pass_failed(CvgPass *p, CvgFailure why, uint32 random);

/* Unblock the origins that need not wait any longer.  Returns whether a dependency has arrived. */
extern bool cvg_pass_unblock(CvgPass *p, int64 now);

/*
 * May the next request be sent before this answer is applied?  "more" says that the peer has more.
 *
 * Such a request continues after what has been received, so entries dropped from this answer come
 * again only after an ordinary request.  A peer that always has more would postpone that for ever,
 * so we do not ask ahead while an origin is blocked.
 */
extern bool cvg_pass_may_ask_ahead(const CvgPass *p, bool more);

/* Is any unit of the answer not applied?  After the last pass, those units are dropped. */
extern bool cvg_pass_has_dropped(const CvgPass *p);

/* Is the last unit a spilled entry?  No other unit may be added then. */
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

/*
 * Append a vector clock with each origin's last seq in the answer, for a request that asks ahead.
 */
extern CvgStatus cvg_pass_position(const CvgPass *p, CvgBuf *out);

#endif							/* CVG_CORE_STREAM_PASS_H */
