/*-------------------------------------------------------------------------
 *
 * wall_clock.h
 *	  Keeping a wall clock that jumps ahead out of the timestamps of writes.
 *
 * node/shmem/stamps.c reads the clocks, keeps a CvgWallClock in shared memory, and calls these
 * functions under its lock.
 *
 * The timestamps of a node (CvgStamp) never go back.  One reading of a clock that is a year ahead
 * would put all later writes of the node a year into the future, and peers would not apply them:
 * they hold back a transaction that is too far ahead of their own clock.  So the wall clock is
 * compared with the time since boot, which cannot be set.  If it jumps by more than peers would
 * accept, it is *doubted*: timestamps continue from where they were, and advance with the time
 * since boot.  Otherwise it is *believed*, and timestamps follow it.
 *
 * The jump may be a correction.  It is believed as soon as the timestamps of a peer have reached
 * the new time too.  It is also believed when it has lasted CVG_CLOCK_DOUBT_US, counted from the
 * last time that a peer's wall clock disagreed.  So no harm is done either if the clocks of all
 * nodes jump together and then return.
 *
 * After a server start there is only the last timestamp to compare with, and a jump mostly means
 * that the server was down.  It is believed as soon as any peer's wall clock agrees, or if there is
 * no peer.  Until then the new time is not used in the status reports to peers, since a report
 * promises that this node makes no more writes with earlier timestamps.  Writes do use it, because
 * a backdated write loses conflicts, unless the jump exceeds CVG_CLOCK_DOWNTIME_US.
 *
 * All times are in microseconds.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_BASE_WALL_CLOCK_H
#define CVG_CORE_BASE_WALL_CLOCK_H

#include "core/base/base.h"

#define CVG_CLOCK_DOUBT_US		(INT64CONST(1000000) * 5 * 60)
#define CVG_CLOCK_DOWNTIME_US	(INT64CONST(1000000) * 30 * 24 * 3600)

/* What a node thinks of its wall clock.  It is all zeroes when the server starts. */
typedef struct CvgWallClock
{
	bool		known;			/* is "offset" set? */
	bool		believed;		/* has the wall clock ever been believed since the start? */
	int64		offset;			/* the believed time minus the time since boot */
	bool		doubted;		/* is the wall clock doubted now? */
	int64		doubted_offset;	/* the wall clock minus the time since boot, at the jump */
	int64		doubted_at;		/* time since boot of the jump, or when a peer last disagreed */
} CvgWallClock;

/* The clocks of a node at one moment. */
typedef struct CvgClockReading
{
	CvgStamp	wall;			/* the wall clock */
	int64		boot;			/* the time since boot */
	CvgStamp	last;			/* the latest timestamp generated or seen; 0 if not known yet */
	int64		max_skew;		/* how far ahead a timestamp may be for a peer to accept it */
} CvgClockReading;

/*
 * Is the wall clock at most max_skew ahead of the last timestamp?  Then the caller can use it as it
 * is, and needs neither cvg_wall_time() nor a lock.
 */
static inline bool
cvg_wall_is_near(CvgStamp wall, CvgStamp last, int64 max_skew)
{
	return last == 0 || wall - max_skew <= last;
}

/*
 * Return the time on which to base a new timestamp: the wall clock, or the expected time if the
 * wall clock has jumped.  for_write is false for the timestamp of a report.
 */
extern CvgStamp cvg_wall_time(CvgWallClock *c, const CvgClockReading *r, bool for_write);

/*
 * Decide whether to believe or to doubt the wall clock.  Call this about once a second.
 * peers_stamp is the latest timestamp in any peer's report, and "alone" says that the node has no
 * peers.
 */
extern void cvg_wall_check(CvgWallClock *c, const CvgClockReading *r, CvgStamp peers_stamp,
						   bool alone);

/*
 * Compare our wall clock with that of a peer, which has just sent peer_wall.  Disagreement prolongs
 * a doubt.  Agreement ends it only if our clock has not been believed since the start.
 */
extern void cvg_wall_heard(CvgWallClock *c, const CvgClockReading *r, CvgStamp peer_wall);

#endif							/* CVG_CORE_BASE_WALL_CLOCK_H */
