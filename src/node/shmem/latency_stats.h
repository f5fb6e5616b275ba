/*-------------------------------------------------------------------------
 *
 * latency_stats.h
 *	  Statistics of replication lag, and whether members respond and make progress.
 *
 * The statistics ("figures", CvgFigures in shmem.h) are updated by code that applies entries or
 * receives reports, at places that hold a lock anyway.  There are two measurements:
 *
 * Lag of incoming changes ("here").  When another node's entry is committed here, we count its age
 * by the clock of the node that wrote it; the links have measured the offset between that clock and
 * ours.  An entry's timestamp can be ahead of its node's clock, if the node had seen a write from a
 * node with a faster clock.  Then the entry counts as being as old as the message that brought it.
 *
 * Lag of our own changes ("everywhere").  One own entry at a time is watched, from its commit until
 * the last member has reported having it, including the report's way back.  Other commits only
 * check that an entry is being watched.  While a member is disconnected nothing is counted; the
 * whole delay is counted when the member reconnects.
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

/*
 * Start watching an own entry that was committed at the given time, unless another entry is being
 * watched.  Takes CvgDb.commit_lock; cannot fail.
 */
extern void cvg_figures_watch(CvgDb *db, int64 seq, TimestampTz at);

/* Is an own entry being watched?  Needs no lock. */
static inline bool
cvg_figures_is_watching(CvgDb *db)
{
	return pg_atomic_read_u64(&cvg_figures(db)->probe_seq) != 0;
}

/*
 * Update the statistics after a member's new report: note whether replication to and from the
 * member advances, and end the watch if all members have the watched entry.  The caller holds
 * CvgDb.lock exclusively.
 */
extern void cvg_figures_reported(CvgDb *db, CvgMemberSlot *member, TimestampTz now);

/* What cvg_figures_applied() needs to count the entries of one origin. */
typedef struct CvgOriginFigures
{
	CvgHistogram *delays;		/* in shared memory; NULL if the origin or the offset of its clock
								 * is unknown */
	CvgClockOf	clock;			/* offset of the clock of the node that writes the entries; its name
								 * is not set */
} CvgOriginFigures;

/*
 * Return when a peer sent a message, by our clock.  "there" is that time by the peer's clock, or 0
 * if the message's header has not arrived.  Returns "now" if the time or the offset between the
 * clocks is unknown.  The caller holds CvgDb.lock.
 */
extern TimestampTz cvg_figures_sent(CvgDb *db, const char *peer_name, CvgStamp there,
									TimestampTz now);

/*
 * Look up the lag histogram and the clock offset of an origin, for cvg_figures_applied().  The
 * caller holds CvgDb.lock for as long as it uses the result.
 */
extern CvgOriginFigures cvg_figures_of(CvgDb *db, CvgSlice origin);

/*
 * Count the lag of an entry that has just been committed here.  "stamp" is the entry's timestamp,
 * and "sent" is the result of cvg_figures_sent() for the message that brought it.
 */
extern void cvg_figures_applied(CvgOriginFigures *of, CvgStamp stamp, TimestampTz sent,
								TimestampTz now);

/* How many entries this node and a member each lack of those that the other has. */
typedef struct CvgGap
{
	int64		there;			/* entries that the member lacks */
	int64		here;			/* entries that this node lacks */
	int64		sum_there;		/* the member's progress, summed over all origins */
	int64		sum_here;		/* this node's progress, summed over all origins */
} CvgGap;

/*
 * Compare this node's progress with what a member has reported.  "ours" is the progress that the
 * member is expected to reach, indexed like the origin slots, or NULL for our current progress.
 * The caller holds CvgDb.lock.
 */
extern CvgGap cvg_figures_gap(CvgDb *db, const CvgMemberSlot *member, const int64 *ours);

/* A node that is up sends a report within the heartbeat interval plus this margin. */
#define CVG_SILENT_MS	5000

/*
 * Has a node reported so recently that it counts as up?  "at" is when its last report arrived, or
 * 0.  The caller has read "at" earlier, so it is in the future only if the clock was set back.
 */
static inline bool
cvg_reported_lately(TimestampTz at)
{
	return at != 0 &&
		!cvg_has_passed(at, GetCurrentTimestamp(), cvg_heartbeat_interval_ms + CVG_SILENT_MS);
}

/*
 * Is a peer known to be unreachable, so that a user's statement should not wait for it?  Returns
 * false if its link is paused, or has yet to be tried.  Takes CvgDb.lock.
 */
extern bool cvg_peer_is_silent(CvgDb *db, const char *name);

/*
 * Is a member a peer that is up, and that we only have no link with because of a fan-out?  Whoever
 * waits for all peers waits for it too, and it answers kicks.  The caller holds CvgDb.lock.
 */
extern bool cvg_peer_is_relayed(CvgDb *db, const CvgMemberSlot *member);

/*
 * Record that part of a transaction has reached a member (to_it), or has come from it, so that a
 * large transaction does not look like stalled replication.  Takes CvgDb.lock.
 */
extern void cvg_figures_moved(CvgDb *db, const char *node_name, bool to_it);

/*
 * Record the size of a large batch of entries that is being sent to a member.  The member is then
 * given more time to acknowledge it before replication counts as stalled.  Takes CvgDb.lock.
 */
extern void cvg_figures_large_answer(CvgDb *db, const char *node_name, int64 bytes);

#endif							/* CVG_SHMEM_LATENCY_STATS_H */
