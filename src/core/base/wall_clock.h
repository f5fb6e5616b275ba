/*-------------------------------------------------------------------------
 *
 * wall_clock.h
 *	  Keeping a wall clock that jumps ahead out of the stamps.
 *
 * Stamps never go back.  One reading of a clock that is a year ahead would put all later writes of
 * the node a year into the future, where peers hold them back.  So the wall clock is compared with
 * the time since boot, which cannot be set.  If it leaps by more than peers would accept, it is
 * doubted, and stamps go on from where they were, at the pace of the other clock.
 *
 * The leap may be a correction.  It is believed as soon as the stamps of a peer are there too.
 * It is also believed when it has lasted CVG_CLOCK_DOUBT_US, counted from the last time that a
 * peer's wall clock disagreed.  So nodes that all jump together, and return, take no harm either.
 *
 * After a start there is only the last stamp to compare with, and a leap mostly means that the
 * server was down.  It is believed as soon as any peer's wall clock agrees, or if there is no peer.
 * Until then it stays out of horizons and reports, which would promise a future.  Writes use it
 * unless it exceeds CVG_CLOCK_DOWNTIME_US, since a backdated write loses conflicts.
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

/* All zeroes at a start. */
typedef struct CvgWallClock
{
	bool		known;			/* offset is set */
	bool		believed;		/* the wall clock has been, at some time since the start */
	int64		offset;			/* believed time less the time since boot */
	bool		doubted;
	int64		doubted_offset; /* what the wall clock would make the offset */
	int64		doubted_at;		/* since boot: when it leapt, or a peer last disagreed */
} CvgWallClock;

/* The clocks of a node at one moment. */
typedef struct CvgClockReading
{
	CvgStamp	wall;
	int64		boot;
	CvgStamp	last;			/* stamp drawn or seen; 0 if that is not known yet */
	int64		max_skew;
} CvgClockReading;

/* Is the wall clock so near the last stamp that nothing else need be looked at? */
static inline bool
cvg_wall_is_near(CvgStamp wall, CvgStamp last, int64 max_skew)
{
	return last == 0 || wall - max_skew <= last;
}

/* The time to draw a stamp from. */
extern CvgStamp cvg_wall_time(CvgWallClock *c, const CvgClockReading *r, bool for_write);

/*
 * Follow the wall clock, or doubt it; call about once a second.  peers_stamp is the latest stamp in
 * any peer's report; alone: the node has no peers.
 */
extern void cvg_wall_check(CvgWallClock *c, const CvgClockReading *r, CvgStamp peers_stamp,
						   bool alone);

/* A peer has just told us the time by its wall clock. */
extern void cvg_wall_heard(CvgWallClock *c, const CvgClockReading *r, CvgStamp peer_wall);

#endif							/* CVG_CORE_BASE_WALL_CLOCK_H */
