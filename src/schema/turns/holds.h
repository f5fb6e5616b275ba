/*-------------------------------------------------------------------------
 *
 * holds.h
 *	  The manager's periodic work on the holds that migrations of all nodes need on this node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_HOLDS_H
#define CVG_TURNS_HOLDS_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Put, advance and end holds, answer the migrators, and break their deadlocks.  Never waits for a
 * session.  Returns after how many milliseconds to call again, or 0 if that does not matter.
 *
 * Call in the manager, outside a transaction.  runner is the process that runs background commands
 * (schema/run/background.c), or 0.
 */
extern int	cvg_holds_tend(CvgDb *db, pid_t runner);

#endif							/* CVG_TURNS_HOLDS_H */
