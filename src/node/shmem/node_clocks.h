/*-------------------------------------------------------------------------
 *
 * node_clocks.h
 *	  The vector clocks of this node, made from shared memory: progress, horizons, S.
 *
 * Stamps and the own horizon.  The own horizon h promises that every write
 * of ours stamped <= h is in an entry already taken.  A backend therefore
 * publishes a lower bound of its stamps in its in-flight slot *before* it
 * draws the first one, and a reader of the horizon reads hlc *before* it scans
 * the slots, with full barriers in between on both sides:
 *	 - the backend published before the scan: the bound is seen;
 *	 - it published after the scan: its draw comes later still, so its stamp
 *	   is larger than the hlc value the reader started from.
 * The slot is cleared only after the commit is visible (and an entry is told
 * to anybody only after it is flushed).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_NODE_CLOCKS_H
#define CVG_SHMEM_NODE_CLOCKS_H

#include "node/compat.h"

#include "core/log/horizon.h"
#include "node/shmem.h"

/* Clock of some entries, palloc'ed; sorts them. */
extern CvgSlice cvg_make_clock(CvgClockEntry *entries, int n);

/* Which transactions in progress hold back a horizon of our own stamps. */
typedef enum CvgHeldBack
{
	CVG_ALL_WRITERS,			/* those that have no seq yet */
	CVG_OTHER_WRITERS,			/* the same, except for the caller's, which is about to take one */
	CVG_UNSEEN_WRITERS			/* all, since their rows may not be visible yet */
} CvgHeldBack;

extern void cvg_horizon_inflight(CvgDb *db, CvgHeldBack by, CvgHorizon *own);

/*
 * Clocks of the node, palloc'ed vclock bytes; they take db->lock (and
 * commit_lock for the own origin) themselves.
 */
extern CvgSlice cvg_progress_clock(CvgDb *db);	/* with own last committed seq */
extern CvgSlice cvg_horizon_clock(CvgDb *db, int64 *own_last_seq);
extern CvgSlice cvg_stable_clock(CvgDb *db);

/* The entries of S that have grown since this version; see cvg_is_unsaid(). */
extern CvgSlice cvg_stable_news(CvgDb *db, uint64 said);

/*
 * For each origin, a stamp up to which every write is visible from now on, or never will be.  Must
 * not be sent as a horizon, because it does not say which entries hold those writes.
 */
extern CvgSlice cvg_visible_clock(CvgDb *db);

/*
 * How far entries of our former replica ids were moved to later ones (core/log/incarnation.h).
 */
extern CvgSlice cvg_past_clock(CvgDb *db);

/*
 * The highest horizon among the replica ids of a node, and whether it is a member with data.  Takes
 * CvgDb.lock.
 */
extern CvgStamp cvg_horizon_of_node(CvgDb *db, const char *node, bool *is_member);

/*
 * Has every member the writes that a clock of stamps covers?  Takes CvgDb.lock.
 */
extern bool cvg_clock_is_everywhere(CvgDb *db, CvgSlice clock);

#endif							/* CVG_SHMEM_NODE_CLOCKS_H */
