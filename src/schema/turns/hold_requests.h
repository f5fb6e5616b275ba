/*-------------------------------------------------------------------------
 *
 * hold_requests.h
 *	  What the manager does for each migrator that asks for holds.  For holds.c only.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_HOLD_REQUESTS_H
#define CVG_TURNS_HOLD_REQUESTS_H

#include "node/compat.h"

#include "node/shmem/turn_state.h"

/* What the manager has found out at the start of its turn. */
typedef struct CvgHoldScene
{
	CvgDb	   *db;
	List	   *nodes;			/* CvgNodeTurn *, this node first */
	List	   *waiters;		/* CvgWaiter * */
	pid_t		runner;
} CvgHoldScene;

/* Put and advance the holds of a running migrator, and return our answer.  Commits and begins. */
extern CvgHoldAnswer cvg_serve_migrator(const CvgHoldScene *scene, const CvgNodeTurn *node,
										const CvgMigrator *migrator);

/* Forget the migrators that were not served since the last call. */
extern void cvg_forget_idle_requests(void);

/* Remove the hold at this place.  The last one takes the place. */
extern void cvg_remove_hold(CvgDb *db, int place);

#endif							/* CVG_TURNS_HOLD_REQUESTS_H */
