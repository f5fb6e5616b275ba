/*-------------------------------------------------------------------------
 *
 * stamps.h
 *	  The node's hybrid logical clock, from which stamps are drawn.
 *
 * Only cvg_wall_clock_check() takes CvgDb.lock; the others may be called under any lock.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_STAMPS_H
#define CVG_SHMEM_STAMPS_H

#include "node/compat.h"

#include "node/shmem.h"

extern CvgDbArea cvg_stamps_area;

/* Stamps.  All of them bump hlc; never an error. */
extern CvgStamp cvg_stamps_draw(CvgDb *db, TimestampTz now, int n);	/* the first of n */
extern void cvg_stamp_observe(CvgDb *db, CvgStamp seen);

/* The largest stamp that we accept from others now: converge.max_clock_skew ahead of our clock. */
extern CvgStamp cvg_latest_stamp(void);

/* A stamp for something other than a write. */
extern CvgStamp cvg_stamp_draw(CvgDb *db);
extern CvgStamp cvg_stamp_draw_at(CvgDb *db, TimestampTz believed);

/*
 * The wall clock, without leaps that are in doubt (core/base/wall_clock.h).  Use it for all that
 * cannot be taken back: promises, and dropping what is old.
 */
extern TimestampTz cvg_believed_time(CvgDb *db);
extern void cvg_wall_clock_heard(CvgDb *db, TimestampTz peer_time);
extern void cvg_wall_clock_check(CvgDb *db);	/* by the manager */

/* The last stamp that was drawn or seen. */
extern CvgStamp cvg_last_stamp(CvgDb *db);

extern CvgStamp cvg_stamp_draw_for_report(CvgDb *db);
extern CvgStamp cvg_stamp_now(CvgDb *db);
extern bool cvg_stamps_were_drawn(CvgDb *db);

/* No horizon above the ceiling is told to other nodes. */
extern CvgStamp cvg_stamp_ceiling(CvgDb *db);

/* Publish a ceiling, which must be durable by now. */
extern void cvg_stamp_ceiling_set(CvgDb *db, CvgStamp ceiling);

#endif							/* CVG_SHMEM_STAMPS_H */
