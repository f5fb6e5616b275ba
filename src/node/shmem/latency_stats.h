/*-------------------------------------------------------------------------
 *
 * latency_stats.h
 *	  Measuring how long changes take to arrive, at places that hold a lock anyway.
 *
 * Here.  When an entry is committed here we count its age by the clock of the node that wrote it;
 * the links have measured how far that clock is from ours.  A stamp can be ahead of its node's
 * clock, if the node had seen a write from a faster one.  Then the entry counts as old as the
 * answer that brought it.
 *
 * Everywhere.  One own entry at a time is watched, from its commit until the last member has
 * reported it, including the report's way back.  Other commits only check that one is being
 * watched.  While a member is away nothing is counted; its absence counts when it returns.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_LATENCY_STATS_H
#define CVG_SHMEM_LATENCY_STATS_H

#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/members/facts.h"
#include "node/guc.h"
#include "node/shmem.h"
#include "node/shmem/member_slots.h"
#include "utils/timestamp.h"

/* An own entry was committed at this time.  Takes commit_lock; cannot fail. */
extern void cvg_figures_watch(CvgDb *db, int64 seq, TimestampTz at);

static inline bool
cvg_figures_is_watching(CvgDb *db)
{
	return pg_atomic_read_u64(&cvg_figures(db)->probe_seq) != 0;
}

/* A member has reported progress.  Under CvgDb.lock. */
extern void cvg_figures_reported(CvgDb *db, CvgMemberSlot *member, TimestampTz now);

/* What is known of the entries of an origin; delays is NULL if that is too little. */
typedef struct CvgOriginFigures
{
	CvgHistogram *delays;
	CvgClockOf	clock;			/* of the node that writes them, without its name */
} CvgOriginFigures;

/*
 * When did a peer send an answer, by our clock?  "there" is the time by its own clock, or 0 if the
 * head of the answer has not arrived.  Under CvgDb.lock.
 */
extern TimestampTz cvg_figures_sent(CvgDb *db, const char *peer_name, CvgStamp there,
									TimestampTz now);

/* The result is valid while the caller holds CvgDb.lock. */
extern CvgOriginFigures cvg_figures_of(CvgDb *db, CvgSlice origin);

/* Count an entry that has just been committed here. */
extern void cvg_figures_applied(CvgOriginFigures *of, CvgStamp stamp, TimestampTz sent,
								TimestampTz now);

/* How many entries this node and a member lack of what the other has. */
typedef struct CvgGap
{
	int64		there;			/* lacking there, and here */
	int64		here;
	int64		sum_there;		/* of progress */
	int64		sum_here;
} CvgGap;

/*
 * Compare with what a member has reported.  ours: by origin, indexed like the origin slots, or
 * NULL for what we have now.  Under CvgDb.lock.
 */
extern CvgGap cvg_figures_gap(CvgDb *db, const CvgMemberSlot *member, const int64 *ours);

/* A node that is up is heard from within the heartbeat interval plus this. */
#define CVG_SILENT_MS	5000

/*
 * Is a node up, given when it last reported?  "at" was read earlier, so it is in the future only if
 * the clock was set back.
 */
static inline bool
cvg_reported_lately(TimestampTz at)
{
	return at != 0 &&
		!cvg_has_passed(at, GetCurrentTimestamp(), cvg_heartbeat_interval_ms + CVG_SILENT_MS);
}

/*
 * Is a peer known not to answer?  Then a user's statement should not wait for it.  That is not
 * known of one whose link is paused, or has yet to be tried.  Takes CvgDb.lock.
 */
extern bool cvg_peer_is_silent(CvgDb *db, const char *name);

/*
 * Part of a transaction has got to a member, or come from it: that is no stall.  Takes CvgDb.lock.
 */
extern void cvg_figures_moved(CvgDb *db, const char *node_name, bool to_it);

/* A member is sent an answer that it may take long to acknowledge.  Takes CvgDb.lock. */
extern void cvg_figures_large_answer(CvgDb *db, const char *node_name, int64 bytes);

#endif							/* CVG_SHMEM_LATENCY_STATS_H */
