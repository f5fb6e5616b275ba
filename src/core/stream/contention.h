/*-------------------------------------------------------------------------
 *
 * contention.h
 *	  Deciding who gives way when apply and local transactions want the same rows.
 *
 * The receiver calls these functions from replication/receive/intake.c and lock_wait.c.
 *
 * Local transactions go first: the receiver is the victim of a deadlock, and waits only briefly for
 * a lock while it holds row locks.  But an entry has committed at its origin and has to be applied
 * in the end, so it gives way less with each failure.
 *
 * Lock timeouts.  After a timeout the receiver rolls back, and waits for the holder of the lock
 * with no rows locked.  So an idle session holds up other users once, and briefly.  Each timeout
 * doubles the next one, until the entry outlasts the transactions in its way.
 *
 * Deadlocks.  On a busy node, a large entry would be the victim in every attempt.  So after its
 * first deadlock it gets *priority*: a local transaction becomes the victim, as it could if the
 * statement had run here.  A small entry is cheap to repeat, and gets priority only when the
 * receiver has been the victim of deadlocks for some time.  Of two entries with priority, the one
 * that got it first wins.
 *
 * Unless a name ends in "_ms", times are microseconds of a monotonic clock.
 *
 * An entry is *large* if it has many rows, or is so big that it is sent in parts (nparts).  A
 * CvgPass is the state of applying some entries.  Its "large" says that the open transaction is for
 * an entry in parts, and it has a lock timeout of its own, which we may raise.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_CONTENTION_H
#define CVG_CORE_STREAM_CONTENTION_H

#include "core/stream/pass.h"

/* Small entries get priority after the link has lost deadlocks for this long, by default. */
#define CVG_CONTENTION_PATIENCE_MS	10000

/* The failed attempts to apply one entry. */
typedef struct CvgContention
{
	char		origin[CVG_MAX_REPLICA_ID + 1];	/* with seq, identifies the entry */
	int64		seq;
	int			timeouts;		/* lock timeouts so far, up to a limit */
	int			deadlocks;		/* deadlocks so far, up to a limit */
	int64		priority_since;	/* when it got priority; 0 if it has none */
} CvgContention;

/* The current series of deadlocks that a receiver has lost, with any entries. */
typedef struct CvgDeadlockSeries
{
	int64		first_at;		/* time of the first deadlock */
	int64		last_at;		/* time of the latest one; 0 if there was none */
} CvgDeadlockSeries;

/*
 * Return the failed attempts of an entry: c if it is about this entry, and otherwise an empty
 * record.
 */
extern const CvgContention *cvg_contention_of(const CvgContention *c, const CvgEntryHeader *entry);

/*
 * Record in c that a transaction with this single entry has hit its lock timeout.  What c says
 * about any other entry is discarded.
 */
extern void cvg_contention_timed_out(CvgContention *c, const CvgUnit *entry);

/*
 * Record in c and "losses" that a transaction with this single entry was the victim of a deadlock,
 * and give the entry priority if that is due.  A small entry gets it after a series of patience_ms.
 * What c says about any other entry is discarded.
 */
extern void cvg_contention_deadlocked(CvgContention *c, CvgDeadlockSeries *losses,
									  const CvgUnit *entry, int64 now, int patience_ms);

/* Return the lock timeout for a transaction with a single entry, which has worked for worked_ms. */
extern int	cvg_contention_lock_timeout_ms(const CvgContention *c, const CvgPass *pass,
										   int64 worked_ms);

/*
 * May one transaction make another the victim of a deadlock?  The arguments are their
 * priority_since.
 */
extern bool cvg_contention_outranks(int64 priority_since, int64 other);

#endif							/* CVG_CORE_STREAM_CONTENTION_H */
