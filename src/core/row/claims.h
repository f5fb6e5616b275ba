/*-------------------------------------------------------------------------
 *
 * claims.h
 *	  Deciding which of the rows that exclude each other are visible.
 *
 * The result must not depend on the order in which changes arrived, so it is a function
 * of the states of all rows, including quarantined ones.
 *
 * A row claims a value in each unique constraint.  The claim dates from the last write to
 * that constraint's columns: the largest dot among their units.  Of two rows that want one
 * value, the older claim comes first.  A row is visible unless it fails a constraint on its
 * own, or a visible row that comes first is in its way.  So a later row displaces nobody,
 * and writing a row's other columns does not cost it the values that it has.
 *
 * That is for rows that did not know of each other.  A row that replaces the holder of a
 * value, say by DELETE and INSERT, comes before those that waited for it (CvgRank).
 *
 * Rows can be in each other's way in a circle, each first in one constraint and later in
 * another.  Then the row whose latest claim is earliest comes first, and the rest follows
 * from that (cvg_claims_decide()).  Only in a circle does a quarantined row affect others, so that
 * they must be decided again when it changes or goes.
 *
 * That latest claim is the row's *rank*.  If all constraints have the same claims (there is
 * only one, or rows are written as a whole), rank alone orders the rows, and there is no need
 * to look at all of them.  Visible rows never exclude each other, since the constraints hold.
 * So the right rows are visible if each quarantined row has a reason: it fails a constraint on
 * its own, or a visible row of lower rank is in its way.  (Take the first row that is in the
 * wrong place.  If it is visible, an earlier row that should be in its way is not; if it is
 * quarantined, its reason is visible and should not be.  Either is an earlier row in the wrong
 * place.)  It is therefore enough to look at a row, in order of rank, when it is quarantined
 * and when a visible row with its value changes.  In other cases, all rows that want each
 * other's values, directly or indirectly, are decided together.
 *
 * A visible row that fails a constraint on its own (one added NOT VALID) stays.
 *
 * Concurrency.  cvg_visible_decide() runs before a transaction that may have changed the result commits, under
 * the lock on the table's quarantined rows.  A quarantined row records what it wants before it looks for visible
 * rows, and a writer changes a visible row before it asks who wants its old values, so one of them sees the
 * other.  Local writers are not held up: if they change a row between our look and our write, we look again, or
 * the transaction fails and is retried.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_CLAIMS_H
#define CVG_CORE_ROW_CLAIMS_H

#include "core/row/rowstate.h"

/*
 * The age of a claim.  A row that takes a value while quarantined rows are known to want it comes before
 * them, however old they are: its "ahead" is larger than theirs.  Nothing is written to those rows, which
 * others may be deleting.
 */
typedef struct CvgRank
{
	CvgDot		dot;
	int			ahead;
} CvgRank;

typedef struct CvgClaim
{
	CvgRank		rank;
	CvgSlice	key;
} CvgClaim;

/*
 * Append the state after its writer has put the row's claim to these units "ahead" of others.  That is recorded as
 * a later write, by the same replica, to units that no column has.  It holds until the value is written again.
 */
extern CvgStatus cvg_claim_go_ahead(CvgSlice state, CvgSlice replica, CvgStamp stamp, const uint32 *units,
									int nunits, int ahead, CvgBuf *out);

extern int	cvg_rank_cmp(const CvgRank *a, const CvgRank *b);

/* How far ahead must a row that has just taken a value be, to come before one that waits for it? */
static inline int
cvg_claim_overtakes(const CvgRank *waiting, const CvgRank *own, int ahead)
{
	return cvg_rank_cmp(waiting, own) < 0 ? Max(ahead, waiting->ahead + 1) : ahead;
}

/* The age of a row's claim to these units: their largest dot, or the birth if there are no units. */
extern CvgRank cvg_claim_rank(CvgSlice state, const uint32 *units, int nunits);

/* Negative if a comes first. */
extern int	cvg_claim_cmp(const CvgClaim *a, const CvgClaim *b);

/* Quarantined rows that are to be looked at, the earliest claim first. */
typedef struct CvgClaimQueue
{
	CvgClaim   *claims;			/* a heap */
	int			n;
	int			size;
} CvgClaimQueue;

/* What a claim refers to must live as long as it is in the queue. */
extern void cvg_claims_put(CvgClaimQueue *queue, const CvgClaim *claim);
extern bool cvg_claims_take(CvgClaimQueue *queue, CvgClaim *claim);

/* The rows that want each other's values are decided together, in a contest. */
typedef enum CvgFate
{
	CVG_FATE_OPEN = 0,
	CVG_FATE_VISIBLE,
	CVG_FATE_QUARANTINED
} CvgFate;

typedef struct CvgContender
{
	CvgClaim	claim;			/* with its rank */
	CvgFate		fate;			/* quarantined from the start: fails a constraint of its own */
} CvgContender;

/* Do rows a and b want the same value in some constraint, with a's claim first? */
typedef bool (*CvgComesFirstFn) (int a, int b, void *arg);

/* Decide the fate of all open rows. */
extern void cvg_claims_decide(CvgContender *rows, int n, CvgComesFirstFn first, void *arg);

/* Where a row of the contest is now. */
typedef struct CvgContestant
{
	bool		visible;		/* it is in the table, with this version: */
	uint64		version;
	void	   *row;			/* the caller's */
} CvgContestant;

typedef struct CvgVisible CvgVisible;

typedef struct CvgVisibleOps
{
	/* Queue the rows that were noted since the last call. */
	void		(*queue_noted) (CvgVisible *v);

	/*
	 * Look at a quarantined row, merge it with what a local transaction has made of its key, and add it to the
	 * contest.  False: it is elsewhere by now, or fails a constraint of its own.
	 */
	bool		(*begin) (CvgVisible *v, CvgSlice key);

	/*
	 * If the row is quarantined, record the values it wants and add the visible rows that have them.  With by_column,
	 * also add quarantined rows that want its values.  False: one of them was merged with another row of its key.
	 */
	bool		(*add_neighbours) (CvgVisible *v, int at);

	/* A row's claim in one constraint, or NULL; and whether two rows want the same value there. */
	const CvgClaim *(*claim) (CvgVisible *v, int at, int constraint);
	bool		(*same) (CvgVisible *v, int constraint, int a, int b);

	/* Can a row be in the table at all? */
	bool		(*is_writable) (CvgVisible *v, int at);

	/* cvg_row_displace(), cvg_row_release() */
	bool		(*displace) (CvgVisible *v, int at);
	bool		(*release) (CvgVisible *v, int at);

	/* All rows of the contest are where they belong, so the quarantined ones need no further look. */
	void		(*decided) (CvgVisible *v);
} CvgVisibleOps;

struct CvgVisible
{
	const CvgVisibleOps *ops;
	CvgClaimQueue queue;
	int			attempts;		/* consecutive failures */

	/* the contest that a row is in */
	bool		by_column;		/* claims of one row can differ in age */
	int			nconstraints;
	int			n;
	CvgContender *contenders;
	CvgContestant *rows;
};

/* Add a row to the contest. */
extern void cvg_visible_add(CvgVisible *v, const CvgClaim *claim, CvgContestant row);

/* Look at all rows in the queue.  False: it cannot be decided due to concurrent writes. */
extern bool cvg_visible_decide(CvgVisible *v);

#endif							/* CVG_CORE_ROW_CLAIMS_H */
