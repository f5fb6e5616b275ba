/*-------------------------------------------------------------------------
 *
 * hold_requests.h
 *	  Putting the holds that a migration asks for on this node's relations.  For holds.c only.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_HOLD_REQUESTS_H
#define CVG_TURNS_HOLD_REQUESTS_H

#include "node/compat.h"

#include "node/shmem/turn_state.h"

/* The state that the manager has read at the start of one pass over the migrators. */
typedef struct CvgHoldScene
{
	CvgDb	   *db;
	List	   *nodes;			/* CvgNodeTurn *, this node first */
	List	   *waiters;		/* CvgWaiter *, the sessions that wait for a migration */
	pid_t		runner;			/* the worker that runs background commands, or 0 */
} CvgHoldScene;

/*
 * Put or advance the holds that a running migrator of "node" asks for, and return this node's
 * answer to it.  Call in a transaction; it may be committed, and another one begun.
 */
extern CvgHoldAnswer cvg_serve_migrator(const CvgHoldScene *scene, const CvgNodeTurn *node,
										const CvgMigrator *migrator);

/* Forget the migrators that were not served since the last call. */
extern void cvg_forget_idle_requests(void);

/* Remove the hold at this index of the shared array.  The last hold moves into its place. */
extern void cvg_remove_hold(CvgDb *db, int position);

#endif							/* CVG_TURNS_HOLD_REQUESTS_H */
