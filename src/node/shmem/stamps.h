/*-------------------------------------------------------------------------
 *
 * stamps.h
 *	  The node's hybrid logical clock, which generates the timestamps of writes and reports.
 *
 * A timestamp (CvgStamp) is the wall clock in microseconds, but always larger than every timestamp
 * that this node has generated or seen before.  The "draw" functions generate timestamps; they
 * advance the clock, and never raise an error.  A forward jump of the wall clock is ignored until
 * it is confirmed (core/base/wall_clock.h).
 *
 * Only cvg_wall_clock_check() takes CvgDb.lock; the other functions may be called under any lock.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_STAMPS_H
#define CVG_SHMEM_STAMPS_H

#include "node/compat.h"

#include "node/shmem.h"

extern CvgDbArea cvg_stamps_area;

/* Generate n consecutive timestamps for writes, and return the first.  "now" is the wall clock. */
extern CvgStamp cvg_stamps_draw(CvgDb *db, TimestampTz now, int n);

/* Advance the clock to a timestamp that was seen elsewhere, unless the clock is past it. */
extern void cvg_stamp_observe(CvgDb *db, CvgStamp seen);

/*
 * Return the largest timestamp that we accept from other nodes now: the wall clock plus
 * converge.max_clock_skew.
 */
extern CvgStamp cvg_latest_stamp(void);

/* Generate a timestamp for something other than a write. */
extern CvgStamp cvg_stamp_draw(CvgDb *db);

/*
 * Generate a timestamp like cvg_stamp_draw(), for a caller that has called cvg_believed_time()
 * before it took a lock.
 */
extern CvgStamp cvg_stamp_draw_at(CvgDb *db, TimestampTz believed);

/*
 * Return the wall clock, without forward jumps that are still in doubt.  Use it for all that cannot
 * be taken back: promises to other nodes, and deleting what is old.
 */
extern TimestampTz cvg_believed_time(CvgDb *db);

/*
 * Take note of the time at which a peer has just sent a message, by the peer's wall clock.  That
 * may confirm or contradict a jump of our own.
 */
extern void cvg_wall_clock_heard(CvgDb *db, TimestampTz peer_time);

/*
 * Check the wall clock for a forward jump, decide whether to believe it, and warn when a new jump
 * is doubted.  The manager calls this periodically.  Takes CvgDb.lock.
 */
extern void cvg_wall_clock_check(CvgDb *db);

/* Return the last timestamp that was generated or seen. */
extern CvgStamp cvg_last_stamp(CvgDb *db);

/*
 * Generate a timestamp that only orders this node's reports.  It does not cause the manager to
 * advance the ceiling, and on an idle node it may be a minute old (core/log/ceiling.h).
 */
extern CvgStamp cvg_stamp_draw_for_report(CvgDb *db);

/*
 * Return the present time as a timestamp, for information that nodes exchange at intervals and
 * compare by age.  It does not cause the manager to advance the ceiling, so later timestamps may be
 * lower after a crash.
 */
extern CvgStamp cvg_stamp_now(CvgDb *db);

/*
 * Has a timestamp been generated since the last call, apart from those for reports?  Only the
 * manager calls this, to decide whether to advance the ceiling.  A later cvg_last_stamp() covers
 * all the timestamps that the answer is about.
 */
extern bool cvg_stamps_were_drawn(CvgDb *db);

/* Return the ceiling. */
extern CvgStamp cvg_stamp_ceiling(CvgDb *db);

/* Publish a new ceiling, which must be durable by now. */
extern void cvg_stamp_ceiling_set(CvgDb *db, CvgStamp ceiling);

#endif							/* CVG_SHMEM_STAMPS_H */
