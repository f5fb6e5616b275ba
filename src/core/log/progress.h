/*-------------------------------------------------------------------------
 *
 * progress.h
 *	  How far an origin is applied here, whether its next entry may be, and how much of the log may go.
 *
 * The entries of an origin form a chain by prev_seq, and progress is the last link applied here.  An entry is
 * admitted if it is the next link and progress covers all it depends on.  The catalog, shared memory and the
 * transaction that applies entries each keep a CvgReached for an origin.
 *
 * Two receivers may be offered the same entries, so a transaction locks the origin until it ends, and checks
 * progress again under that lock.  While it holds one origin's lock it does not wait for another's, which
 * could deadlock: it commits what it has and tries again.
 *
 * When an entry is applied, the stable clock S must be at least what its author, and the authors of its
 * dependencies, had announced.  Another receiver may have applied those since this transaction began, so S is
 * read again for each entry, after the decision; progress and S are published together.  Otherwise a tombstone
 * that the author had forgotten would be merged with its new row here and nowhere else.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LOG_PROGRESS_H
#define CVG_CORE_LOG_PROGRESS_H

#include "core/log/wire.h"

/* How far one origin is applied. */
typedef struct CvgReached
{
	int64		seq;
	CvgStamp	stamp;			/* of that entry */
	CvgStamp	horizon;
	int64		own_seq;		/* the last of our entries that it is known to have */
} CvgReached;

/* An entry of the origin has been applied; self: our replica id. */
extern void cvg_reached_entry(CvgReached *r, const CvgEntryHeader *header,
							  const CvgBody *body, CvgSlice self);

/* Publish what a transaction has reached.  Heartbeats may have moved the horizon further meanwhile. */
extern void cvg_reached_publish(CvgReached *to, const CvgReached *from);

/*
 * An entry carries its dependencies and S.  Entries of an origin are applied in order, so each carries only
 * what has changed since the earlier ones.  Both clocks have versions: "moved" is the version in which a
 * clock entry last grew, and "said" the one up to which committed entries have carried everything, or 0.
 */
static inline bool
cvg_is_unsaid(uint64 moved, uint64 said)
{
	return said == 0 || moved > said;
}

/* ---- may this transaction apply an entry? ---- */

typedef enum CvgVerdict
{
	CVG_ADMIT = 0,				/* apply it */
	CVG_COVERED,				/* already applied: skip */
	CVG_WAIT_GAP,				/* an entry between progress and this one is missing */
	CVG_WAIT_DEPS,				/* a dependency is not applied here yet */
	CVG_WAIT_CLOCK,				/* stamped too far in the future: hold back */
	CVG_FORKED,					/* its origin has two histories */
	CVG_BUSY					/* it has to wait for a lock, which this transaction may not */
} CvgVerdict;

typedef struct CvgAdmission
{
	CvgSlice	self;			/* our replica id */
	CvgStamp	now;
	int64		max_skew;		/* how far a stamp may be ahead of now, in microseconds */
	bool		holds;			/* entries of its origin are in the transaction */
	bool		has_locks;		/* it has locked any origin */
	CvgProgressFn progress;		/* as the transaction has it */
	int64		(*last_own) (void *arg);	/* seq of our last entry */

	/*
	 * Lock the origin until the end of the transaction; false if another one has it.
	 * A caller that cannot sleep here returns false too, and later decides again with
	 * "waited" set: the entry was admitted except for the lock.
	 */
	bool		(*lock) (CvgSlice origin, bool wait, void *arg);
	bool		waited;
	void		(*refresh) (void *arg); /* join S as others have published it */
	void	   *arg;
} CvgAdmission;

/* Decide without a lock, so the verdict may change.  On CVG_WAIT_DEPS, *missing (may be NULL) is the first one. */
extern CvgVerdict cvg_admission_look(const CvgAdmission *a, const CvgEntryHeader *header,
									 CvgSlice deps, CvgClockEntry *missing);

/* The decision; after CVG_ADMIT the transaction has the origin. */
extern CvgVerdict cvg_admission_decide(const CvgAdmission *a, const CvgEntryHeader *header,
									   CvgSlice deps, CvgClockEntry *missing);

/* ---- S in a transaction that applies ---- */

typedef struct CvgStableView
{
	CvgSlice	clock;			/* S as this transaction has it */
	bool		grew;			/* by what entries brought: to be published */
} CvgStableView;

/*
 * Join a clock into the view, which then points into out if anything changed.  The clock comes from an entry, or was
 * published by others.  CVG_E_LIMIT if the result has too many entries.
 */
extern CvgStatus cvg_stable_adopt(CvgStableView *view, CvgSlice clock, bool from_entry,
								  CvgBuf *out);

/* ---- the log ---- */

/* Does the log still have all entries after "position"?  The floor is the largest seq that may have been cut. */
static inline bool
cvg_floor_serves(int64 floor, int64 position)
{
	return position >= floor;
}

/* What a part of the log holds of one origin. */
typedef struct CvgHeld
{
	int64		last;			/* largest seq, 0: nothing */
	CvgStamp	stamp;			/* of that */
	int64		acknowledged;	/* every member has entries up to it */
} CvgHeld;

/* That part may go if everybody has it, if all of it is older than "oldest", or if the log is too large. */
extern bool cvg_log_may_go(const CvgHeld *held, int n, CvgStamp oldest, bool too_large);

/*
 * The log is a ring of segments.  However full or large it is, it moves on to the next segment, and empties
 * that, at most this often.  So an entry stays for at least one round less one turn, which
 * core/log/incarnation.h relies on.
 */
#define CVG_LOG_TURN_US		INT64CONST(2000000)

/* *turned_at is when this process last moved on, or 0 right after its start. */
static inline bool
cvg_log_may_turn(CvgStamp *turned_at, CvgStamp now, int64 turn)
{
	if (*turned_at == 0 || *turned_at > now)
		*turned_at = now;
	return now - *turned_at >= turn;
}

#endif							/* CVG_CORE_LOG_PROGRESS_H */
