/*-------------------------------------------------------------------------
 *
 * holds.h
 *	  Holding this node's writers for the migrations of other nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MIGRATION_HOLDS_H
#define CVG_MIGRATION_HOLDS_H

#include "compat.h"

#include "shmem.h"

/*
 * For the manager, outside a transaction: put, advance and end holds, and answer the requests for
 * them.  Never waits.  Returns true if it is to be called again soon.
 */
extern bool cvg_holds_tend(CvgDb *db);

#endif							/* CVG_MIGRATION_HOLDS_H */
