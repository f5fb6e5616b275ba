/*-------------------------------------------------------------------------
 *
 * owners.h
 *	  The members that own a key.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_OWNERS_H
#define CVG_LOG_OWNERS_H

#include "compat.h"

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

#endif							/* CVG_LOG_OWNERS_H */
