/*-------------------------------------------------------------------------
 *
 * own_past.h
 *	  The state by which a node notices that it has lost entries that it once wrote.
 *
 * A node that is restored from a backup or a snapshot has lost its latest entries, which peers may
 * still have.  It must not use their seqs again for other changes.  So it compares what peers have
 * of its log with its own log, and takes a new replica id if it finds a loss.
 * storage/log/identity.c acts on this state, which is in shared memory and covered by CvgDb.lock.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_OWN_PAST_H
#define CVG_SHMEM_OWN_PAST_H

#include "node/compat.h"

#include "node/shmem.h"

/* What one database knows about the entries that it has written. */
typedef struct CvgOwnPast
{
	int64		boot_seq;		/* our last seq when this server started */
	int64		lost_seq;		/* smallest own seq for which a peer has an entry that we lack; 0 if
								 * no loss is known */
	int64		confirmed_seq;	/* a peer is known to have our entries up to this seq */
	bool		renewing;		/* the manager is switching to a new replica id */
	volatile bool is_behind;	/* writers wait; see group/members/catch_up.c */
	bool		was_noticed;	/* this replica id was taken since the server's start, and before
								 * any report under the former one */
	bool		out_of_ids;		/* no replica id is left for this node */
} CvgOwnPast;

extern CvgDbArea cvg_past_area;

/* Return the CvgOwnPast of a database.  The caller holds CvgDb.lock. */
static inline CvgOwnPast *
cvg_db_past(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_past_area, db);
}

/* Return the CvgOwnPast without the lock, for polling a field whose value may be out of date. */
static inline CvgOwnPast *
cvg_db_past_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_past_area, db);
}

#endif							/* CVG_SHMEM_OWN_PAST_H */
