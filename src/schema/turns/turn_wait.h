/*-------------------------------------------------------------------------
 *
 * turn_wait.h
 *	  Waiting until all nodes agree to a migration's claims, and have put its holds.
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
#define CVG_AWAIT_BRIEFLY		0x20	/* return false if another migrator does not end soon */

/* What a migrator has learned about how quickly the nodes answer; kept between its waits. */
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
	void		(*requeue) (void);	/* gives the pending claims a new ticket, to break a deadlock */
	int			options;		/* CVG_AWAIT_... */
	bool		needs_holds;	/* some pending claim has a hold */
	bool		guards_rows;	/* concurrent writes of other nodes matter to the migration */
	bool		stops_writers;	/* it has a hold already that stops the writers of a table */

	/* the result */
	List	   *absent;			/* the names (String) of the members that were passed over */
	const char *missed;			/* the first of them that is not just away, as was declared */
	const char *why_missed;		/* such as "is not reachable" */
} CvgAwait;

/*
 * Wait until each node has agreed to the pending claims or has been passed over; the caller then
 * grants them.  Returns false only with CVG_AWAIT_MAY_FAIL or CVG_AWAIT_BRIEFLY.  ERROR at
 * lock_timeout, in a deadlock, or if too many members are passed over for
 * converge.ddl_consistency.
 */
extern bool cvg_await_nodes(CvgAwait *await);

/* Is a migration of a member known to be in the way of the claims that are not granted yet? */
extern bool cvg_claims_have_rival(CvgDb *db, const CvgMigrator *migrator);

#endif							/* CVG_TURNS_TURN_WAIT_H */
