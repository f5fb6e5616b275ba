/*-------------------------------------------------------------------------
 *
 * contention.h
 *	  Who gives way when an entry and local transactions want the same rows.
 *
 * Local transactions go first: the receiver is the victim of a deadlock, and waits only briefly
 * for a lock while it holds rows.  But an entry is committed at its origin and has to be applied
 * in the end, so it gives way less and less.
 *
 * Lock timeouts.  After a timeout the receiver rolls back, and waits for the holder of the lock
 * with no rows locked.  So an idle session holds up other users once, and briefly.  Each timeout
 * doubles the next one, until the entry outlasts the transactions that it meets.
 *
 * Deadlocks.  A large entry would lose one in every attempt on a busy node.  So after the first
 * it gets priority: a local transaction is the victim, as it could be if the statement had run
 * here.  A small entry is cheap to repeat, and gets priority only when the link has been losing
 * deadlocks for some time.  Of two entries with priority, the one that got it first wins.
 *
 * All times are microseconds of a clock that cannot be set.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_CONTENTION_H
#define CVG_CORE_STREAM_CONTENTION_H

#include "core/stream/pass.h"

/* Small entries get priority after the link has lost deadlocks for this long, by default. */
#define CVG_CONTENTION_PATIENCE_MS	10000

/* What one entry has been through. */
typedef struct CvgContention
{
	char		origin[CVG_MAX_REPLICA_ID + 1];
	int64		seq;
	int			timeouts;
	int			deadlocks;
	int64		priority_since; /* 0: it gives way */
} CvgContention;

/* The current series of deadlocks that a link has lost, whatever the entries. */
typedef struct CvgLosses
{
	int64		first_at;
	int64		last_at;
} CvgLosses;

/* The history of an entry: c if that is about it, or else an empty one. */
extern const CvgContention *cvg_contention_of(const CvgContention *c, const CvgEntryHeader *entry);

/* Note why a transaction of this one entry has failed.  The history of any other is forgotten. */
extern void cvg_contention_timed_out(CvgContention *c, const CvgUnit *entry);
extern void cvg_contention_deadlocked(CvgContention *c, CvgLosses *losses, const CvgUnit *entry,
									  int64 now, int patience_ms);

/* How long may a transaction of one entry wait for a lock, after working for worked_ms? */
extern int	cvg_contention_lock_timeout_ms(const CvgContention *c, const CvgPass *pass,
										   int64 worked_ms);

/* May a transaction make another one the victim of a deadlock?  Both by their priority_since. */
extern bool cvg_contention_outranks(int64 priority_since, int64 other);

#endif							/* CVG_CORE_STREAM_CONTENTION_H */
