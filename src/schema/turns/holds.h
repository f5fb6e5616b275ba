/*-------------------------------------------------------------------------
 *
 * holds.h
 *	  Holding the relations of this node for the migrators of all nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_HOLDS_H
#define CVG_TURNS_HOLDS_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * For the manager, outside a transaction: put, advance and end holds, and answer the migrators.
 * runner is the process that runs pending commands, or 0.  Never waits.  Returns after how many
 * milliseconds it is to be called again, or 0 if that does not matter.
 */
extern int	cvg_holds_tend(CvgDb *db, pid_t runner);

#endif							/* CVG_TURNS_HOLDS_H */
