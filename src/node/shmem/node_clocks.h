/*-------------------------------------------------------------------------
 *
 * node_clocks.h
 *	  Building this node's vector clocks from shared memory, for reports and entries.
 *
 * A vector clock maps replica ids to numbers, either seqs or timestamps.  The functions here return
 * it in its encoded form, as palloc'ed bytes.
 *
 * This node's own horizon h promises that each of its writes with a timestamp <= h is in an entry
 * that already has its seq.  A backend therefore publishes a lower bound of its timestamps in its
 * in-flight slot (CvgInflight in shmem.h) *before* it generates the first one.  A reader of the
 * horizon reads the hybrid logical clock *before* it scans the slots.  With full barriers in
 * between on both sides, there are two cases:
 *
 * - The backend published before the scan, and the reader sees the bound.
 * - The backend published after the scan.  It generates its timestamp later still, so that is
 *   larger than the clock value from which the reader started.
 *
 * The slot is cleared only after the commit is visible, and other nodes learn of an entry only
 * after it is flushed.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_NODE_CLOCKS_H
#define CVG_SHMEM_NODE_CLOCKS_H

#include "node/compat.h"

#include "core/log/horizon.h"
#include "node/shmem.h"

/* Return the encoded vector clock of n pairs of replica id and value.  Sorts the array. */
extern CvgSlice cvg_make_clock(CvgClockEntry *entries, int n);

/* Which running transactions hold back the horizon of our own writes. */
typedef enum CvgHeldBack
{
	CVG_ALL_WRITERS,			/* those that have no seq yet */
	CVG_OTHER_WRITERS,			/* those without a seq, except the caller's, which is about to take
								 * one */
	CVG_UNSEEN_WRITERS			/* all, since their rows may not be visible yet */
} CvgHeldBack;

/*
 * Compute into *own the horizon of our own writes, and the first seq in flight, from the in-flight
 * slots.  No lock is needed; own_commits.h says what may be concluded from the scan.
 */
extern void cvg_horizon_inflight(CvgDb *db, CvgHeldBack by, CvgHorizon *own);

/* Return this node's progress, including its own last committed seq.  Takes CvgDb.lock. */
extern CvgSlice cvg_progress_clock(CvgDb *db);

/*
 * Return the horizon that this node may report; its own part does not exceed the ceiling.  Unless
 * own_last_seq is NULL, set it to the own seq up to which a peer needs our entries in order to have
 * all our writes up to that horizon.  Takes CvgDb.lock, and for own_last_seq also commit_lock.
 */
extern CvgSlice cvg_horizon_clock(CvgDb *db, int64 *own_last_seq);

/*
 * Likewise for our reports in a group of so many nodes, in which it may lag
 * (core/members/gossip.h).
 */
extern CvgSlice cvg_reported_horizon(CvgDb *db, int nodes, int64 *own_last_seq);

/* Return the stable clock.  Takes CvgDb.lock. */
extern CvgSlice cvg_stable_clock(CvgDb *db);

/*
 * Return the elements of the stable clock that have grown since its version counter,
 * cvg_stable_version(), was "said"; all of them if that is 0.  An entry carries only these, since
 * earlier entries have carried the rest.  Takes CvgDb.lock.
 */
extern CvgSlice cvg_stable_news(CvgDb *db, uint64 said);

/*
 * Return, for each origin, a timestamp up to which every write is visible from now on, or never
 * will be.  The result must not be sent as a horizon, because it does not say which entries hold
 * those writes.  Takes CvgDb.lock.
 */
extern CvgSlice cvg_visible_clock(CvgDb *db);

/*
 * Return, for each former replica id of this node, the seq up to which its entries were moved to a
 * later replica id.  A restored node reissues under its new id the entries that no peer is known to
 * have (core/log/incarnation.h).  Takes CvgDb.lock.
 */
extern CvgSlice cvg_past_clock(CvgDb *db);

/*
 * Return the highest horizon among all replica ids of the named node, or 0.  Sets *is_member to
 * whether the node is a member with data.  Takes CvgDb.lock.
 */
extern CvgStamp cvg_horizon_of_node(CvgDb *db, const char *node, bool *is_member);

/*
 * Does every member with data have the writes that a vector clock of timestamps covers?  Takes
 * CvgDb.lock.
 */
extern bool cvg_clock_is_everywhere(CvgDb *db, CvgSlice clock);

/* Likewise, leaving out branches. */
extern bool cvg_clock_is_at_offices(CvgDb *db, CvgSlice clock);

/* Has the member with this replica id the writes that a clock covers?  True if there is none. */
extern bool cvg_clock_is_at(CvgDb *db, CvgSlice clock, const char *replica_id);

#endif							/* CVG_SHMEM_NODE_CLOCKS_H */
