/*-------------------------------------------------------------------------
 *
 * turn_wait.h
 *	  How a migrator waits for all nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_TURN_WAIT_H
#define CVG_TURNS_TURN_WAIT_H

#include "node/compat.h"

#include "core/schema/turns.h"
#include "node/shmem.h"

/* Options of cvg_turn_await(). */
#define CVG_AWAIT_ROWS			0x01	/* also for all that the other nodes have written so far */
#define CVG_AWAIT_MIGRATIONS	0x02	/* also, for a short time, for their unrelated migrations */
#define CVG_AWAIT_NOWAIT		0x04	/* ERROR at once if a lock is in the way */
#define CVG_AWAIT_MAY_FAIL		0x08	/* return false if our own locks keep rows from arriving */
#define CVG_AWAIT_QUIETLY		0x10	/* the caller deals with nodes that are passed over */

/* What a migrator has learned about how quickly the nodes answer. */
typedef struct CvgPace
{
	TimestampTz held_at;		/* when its last attempt succeeded */
	int			lag_ms;			/* the longest that a member took to catch up, when last asked */
} CvgPace;

/* One wait for the claims that are not granted yet. */
typedef struct CvgAwait
{
	CvgDb	   *db;
	CvgMigrator *migrator;		/* in shared memory */
	CvgPace    *pace;
	void		(*requeue) (void);
	int			options;		/* CVG_AWAIT_... */
	bool		needs_holds;
	bool		guards_rows;	/* it matters if rows are written beside the migration */

	/* the result */
	List	   *absent;			/* the names (String) of the members that were passed over */
	const char *why_absent;		/* a predicate for the first of them */
} CvgAwait;

/*
 * Wait until each node is clear or passed over; the caller then grants the claims.  Returns false
 * only with CVG_AWAIT_MAY_FAIL.
 */
extern bool cvg_await_nodes(CvgAwait *await);

/* Is a migration of a member known to be in the way of the claims that are not granted yet? */
extern bool cvg_claims_have_rival(CvgDb *db, const CvgMigrator *migrator);

#endif							/* CVG_TURNS_TURN_WAIT_H */
