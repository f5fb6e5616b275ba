/*-------------------------------------------------------------------------
 *
 * commit_wait.h
 *	  Making COMMIT wait until enough nodes have the transaction.
 *
 * This implements converge.write_consistency.  xactlog.c calls it around each commit that has
 * replicated changes.  The functions that count nodes also serve reads and DDL that wait for other
 * nodes.  key_owners.c implements the first two functions.
 *
 * The level of a *put*, a write to a key-value store (api/replicate/store.c), counts only the
 * *owners* of its key.  They are a few nodes chosen by consistent hashing, so that reads know whom
 * to ask.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COMMIT_WAIT_H
#define CVG_COMMIT_WAIT_H

#include "node/compat.h"

#include "core/members/quorum.h"
#include "core/members/ring.h"
#include "node/shmem.h"
#include "node/shmem/member_slots.h"

#define CVG_SELF	(-1)		/* this node, which has no slot among the members */

/* The nodes that own a key. */
typedef struct CvgOwners
{
	int			n;
	int			members[CVG_MAX_MEMBERS + 1];	/* indexes in CvgMemberTable, or CVG_SELF */
} CvgOwners;

/* ---- key_owners.c ---- */

/* Fill in *owners with up to "copies" owners of a key, in order of preference. */
extern void cvg_owners(CvgDb *db, CvgSlice key, int copies, CvgOwners *owners);

/*
 * Return the hash ring of the currently known nodes.  It is valid until the next call of this
 * function or of cvg_owners().
 */
extern const CvgRing *cvg_ring(CvgDb *db);

/* ---- commit_wait.c ---- */

/* The latest commit of this session that had replicated changes. */
typedef struct CvgLastWrite
{
	int32		origin;			/* origins.id; 0: there was none */
	int64		seq;
	CvgLevel	asked;			/* the strictest level that was requested for it */
} CvgLastWrite;

extern CvgLastWrite cvg_last_write;

/* Has cvg_last_write reached its level by now, including the levels of its puts? */
extern bool cvg_last_write_reached(CvgDb *db);

/* Request the shared memory of this file and of acks.c; called while the library is preloaded. */
extern void cvg_reach_init(void);

/*
 * Is any commit waiting for other nodes?  If so, senders do not hold back entries to batch them.
 * Needs no lock.
 */
extern bool cvg_commits_wait(CvgDb *db);

/* Return a copy of the state of level "adaptive".  Takes CvgDb.lock. */
extern CvgAdaptive cvg_adaptive_get(CvgDb *db);

/* ---- for xactlog.c ---- */

/* Before a commit, raise an ERROR if the group has too few nodes for the session's level. */
extern void cvg_reach_check(CvgDb *db);

/*
 * At the commit of this many changed rows, raise an ERROR if so many nodes are known to be down
 * that it cannot reach its levels.  Takes CvgDb.lock.
 */
extern void cvg_reach_check_nodes(CvgDb *db, int64 changes);

/*
 * Record that the transaction has committed as this entry, with this many changed rows.  The wait
 * itself comes later, after the transaction's locks are released.  Raises no error.
 */
extern void cvg_reach_committed(CvgDb *db, int32 origin, int64 seq, int64 changes);

/*
 * Forget the puts of a subtransaction that was rolled back.  "changes" is the number of changed
 * rows that the transaction has left.
 */
extern void cvg_reach_undone(int64 changes);

/* ---- for others ---- */

/*
 * Register a put, which is to reach level "asked" among these owners.  "from" and "until" are the
 * numbers of rows that the transaction had changed before and after the put.  The session's level
 * applies to all changes outside of puts.
 */
extern void cvg_reach_put(CvgDb *db, CvgLevel asked, const CvgOwners *owners, int64 from,
						  int64 until);

/*
 * Is the level reached if only the owners count?  The last three arguments come from cvg_voters().
 */
extern bool cvg_owners_reached(CvgDb *db, CvgLevel level, const CvgOwners *owners,
							   const CvgVoter *voters, const CvgMemberSlot **members, int nvoters);

/* Wake the sessions that wait for a seq up to "progress", which another node has just reported. */
extern void cvg_reach_wake(CvgDb *db, int64 progress);

/* Does a member have what the caller of cvg_voters() is waiting for?  Called under CvgDb.lock. */
typedef bool (*CvgHasFn) (CvgDb *db, const CvgMemberSlot *member, const void *arg);

/*
 * Fill in voters[] with this node, followed by all members that count, and return their number,
 * which is at most CVG_MAX_MEMBERS + 1.  The flag "has" is true for this node; for a member it is
 * the result of has(), or false if that is NULL.  If "members" is given, members[i] is set to the
 * slot of voters[i], or NULL for this node.  The caller holds CvgDb.lock.
 */
extern int	cvg_voters(CvgDb *db, CvgHasFn has, const void *arg, CvgVoter *voters,
					   const CvgMemberSlot **members);

/*
 * Return the level to wait for now.  That is "asked", except that "adaptive" becomes "quorum" or
 * "one".  Call it once for each commit, or for each statement with commit = false, because it also
 * counts those that "adaptive" does not make wait.
 */
extern CvgLevel cvg_level_now(CvgDb *db, CvgLevel asked, bool commit);

/*
 * Add a wait of "us" microseconds to the statistics of level "asked".  Level "adaptive" learns from
 * the outcome, and may change its meaning.
 */
extern void cvg_level_count(CvgDb *db, CvgLevel asked, bool commit, bool reached, int64 us);

/* Does a member have the transaction that "arg", a CvgLastWrite, names?  For cvg_voters(). */
extern bool cvg_has_write(CvgDb *db, const CvgMemberSlot *member, const void *arg);

#endif							/* CVG_COMMIT_WAIT_H */
