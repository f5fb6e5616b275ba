/*-------------------------------------------------------------------------
 *
 * commit_wait.h
 *	  Making COMMIT wait until enough nodes have the transaction.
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

typedef struct CvgOwners
{
	int			n;
	int			members[CVG_MAX_MEMBERS + 1];	/* indexes in CvgMemberTable, or CVG_SELF */
} CvgOwners;

/* ---- key_owners.c ---- */

/* Find up to "copies" owners of a key, in order of preference. */
extern void cvg_owners(CvgDb *db, CvgSlice key, int copies, CvgOwners *owners);

/* The ring of the members as they are known now; it lives until the next call here. */
extern const CvgRing *cvg_ring(CvgDb *db);

/* ---- commit_wait.c ---- */

/* The latest commit of this session that has an entry. */
typedef struct CvgLastWrite
{
	int32		origin;			/* origins.id; 0: there was none */
	int64		seq;
	CvgLevel	asked;
} CvgLastWrite;

extern CvgLastWrite cvg_last_write;

/* Has it reached its level by now, also among the owners of each key that it put? */
extern bool cvg_last_write_reached(CvgDb *db);

extern void cvg_reach_init(void);

/* Does a commit wait for other nodes?  Meanwhile nothing pauses.  Needs no lock. */
extern bool cvg_commits_wait(CvgDb *db);

/* The state of level "adaptive".  Takes CvgDb.lock. */
extern CvgAdaptive cvg_adaptive_get(CvgDb *db);

/* ---- for xactlog.c ---- */

/* ERROR if there are too few nodes for this session's write level. */
extern void cvg_reach_check(CvgDb *db);

/* The transaction has committed as this entry.  We wait for it once its locks are released. */
extern void cvg_reach_committed(CvgDb *db, int32 origin, int64 seq, int64 changes);

/* A subtransaction was rolled back, and this many changes are left. */
extern void cvg_reach_undone(int64 changes);

/* ---- for others ---- */

/*
 * The transaction's changes after the first "from", up to "until", are to reach a level among the
 * owners of their key.  The session's level applies to all other changes.
 */
extern void cvg_reach_put(CvgDb *db, CvgLevel asked, const CvgOwners *owners, int64 from,
						  int64 until);

/* Is the level reached among those voters (see cvg_voters()) that are owners? */
extern bool cvg_owners_reached(CvgDb *db, CvgLevel level, const CvgOwners *owners,
							   const CvgVoter *voters, const CvgMemberSlot **members, int nvoters);

/* Another node has our entries up to this one: wake the sessions that wait for that. */
extern void cvg_reach_tell(CvgDb *db, int64 progress);

/* Does a member have what is asked about?  Under CvgDb.lock. */
typedef bool (*CvgHasFn) (CvgDb *db, const CvgMemberSlot *member, const void *arg);

/*
 * List this node, which counts as having it, and all members that were not removed: at most
 * CVG_MAX_MEMBERS + 1. If members is given, members[i] is the slot of voters[i], or NULL for this
 * node.  The caller holds CvgDb.lock.
 */
extern int	cvg_voters(CvgDb *db, CvgHasFn has, const void *arg, CvgVoter *voters,
					   const CvgMemberSlot **members);

/*
 * The level to wait for now; it differs from the one asked for only with "adaptive".  The second
 * function counts the outcome of a wait, from which "adaptive" learns.
 */
extern CvgLevel cvg_level_now(CvgDb *db, CvgLevel asked, bool commit);
extern void cvg_level_count(CvgDb *db, CvgLevel asked, bool commit, bool reached, int64 us);

/* A CvgHasFn: the entry that a CvgLastWrite names. */
extern bool cvg_has_write(CvgDb *db, const CvgMemberSlot *member, const void *arg);

#endif							/* CVG_COMMIT_WAIT_H */
