/*-------------------------------------------------------------------------
 *
 * own_past.h
 *	  What this node knows of its earlier entries, by which it notices that it has lost some.
 *
 * Covered by CvgDb.lock.  storage/log/identity.c acts on it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_OWN_PAST_H
#define CVG_SHMEM_OWN_PAST_H

#include "node/compat.h"

#include "node/shmem.h"

typedef struct CvgOwnPast
{
	int64		boot_seq;		/* own last seq when this server started */
	int64		claimed_seq;	/* smallest own seq of which a peer has an entry that we lack, or
								 * 0 */
	int64		confirmed_seq;	/* an own entry that a peer has, and all before it */
	bool		renewing;		/* the manager is making a new incarnation */
	bool		out_of_ids;		/* no replica id is left for this node */
} CvgOwnPast;

extern CvgDbArea cvg_past_area;

/* The caller holds CvgDb.lock. */
static inline CvgOwnPast *
cvg_db_past(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_past_area, db);
}

/* For flags that are polled, and whose value may be out of date. */
static inline CvgOwnPast *
cvg_db_past_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_past_area, db);
}

#endif							/* CVG_SHMEM_OWN_PAST_H */
