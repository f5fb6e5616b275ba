/*-------------------------------------------------------------------------
 *
 * reach.h
 *	  Making COMMIT wait until enough nodes have the transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_REACH_H
#define CVG_LOG_REACH_H

#include "compat.h"

#include "core/gossip/quorum.h"
#include "core/gossip/ring.h"
#include "shmem.h"

#define CVG_SELF	(-1)		/* this node, which has no slot among the members */

typedef struct CvgOwners
{
	int			n;
	int			members[CVG_MAX_MEMBERS + 1];	/* indexes in CvgDb.members, or CVG_SELF */
} CvgOwners;

/* The nodes that answer for a key, in the order of preference; at most so many. */
extern void cvg_owners(CvgDb *db, CvgSlice key, int copies, CvgOwners *owners);

/* The ring of the members as they are known now; it lives until the next call here. */
extern const CvgRing *cvg_ring(CvgDb *db);

/* The latest commit of this session that has an entry. */
typedef struct CvgLastWrite
{
	int32		origin;			/* origins.id; 0: there was none */
	int64		seq;
	CvgLevel	asked;
} CvgLastWrite;

extern CvgLastWrite cvg_last_write;

/* Has it reached by now what it was to reach, at each node that answers for a key? */
extern bool cvg_last_write_reached(CvgDb *db);

extern void cvg_reach_init(void);

/* ---- for xactlog.c ---- */

/* ERROR if there are not as many nodes as this session's commits are to reach. */
extern void cvg_reach_check(CvgDb *db);

/*
 * The transaction is committed as this entry, with so many changes; it is waited for when the
 * locks are gone.
 */
extern void cvg_reach_committed(CvgDb *db, int32 origin, int64 seq, int64 changes);

/* A subtransaction was rolled back, and so many changes are left. */
extern void cvg_reach_undone(int64 changes);

/* ---- for others ---- */

/*
 * The transaction's changes after the first "from", up to "until", are to reach a level among the
 * owners of their key.  The session's level applies to all other changes.
 */
extern void cvg_reach_put(CvgDb *db, CvgLevel level, const CvgOwners *owners, int64 from,
						  int64 until);

/* Whether those that have it, among some of the voters, suffice; see cvg_voters(). */
extern bool cvg_owners_reached(CvgDb *db, CvgLevel level, const CvgOwners *owners,
							   const CvgVoter *voters, const CvgMemberSlot **members, int nvoters);

/* Another node has our entries up to this one: wake who waits for that. */
extern void cvg_reach_tell(CvgDb *db, int64 progress);

/* Does a member have what is asked about?  Under CvgDb.lock. */
typedef bool (*CvgHasFn) (CvgDb *db, const CvgMemberSlot *member, const void *arg);

/*
 * This node, which has it, and all members that were not forgotten; at most
 * CVG_MAX_MEMBERS + 1.  members[i] is who voters[i] is, NULL for this node, and may be NULL
 * as a whole.  The caller has CvgDb.lock.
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

#endif							/* CVG_LOG_REACH_H */
