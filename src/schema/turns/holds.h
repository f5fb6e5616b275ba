/*-------------------------------------------------------------------------
 *
 * holds.h
 *	  Holding this node's writers for the migrations of other nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_TURNS_HOLDS_H
#define CVG_SCHEMA_TURNS_HOLDS_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * For the manager, outside a transaction: put, advance and end holds, and answer the requests for
 * them.  Never waits.  Returns true if it is to be called again soon.
 */
extern bool cvg_holds_tend(CvgDb *db);

#endif							/* CVG_SCHEMA_TURNS_HOLDS_H */
