/*-------------------------------------------------------------------------
 *
 * worker.h
 *	  What a node of a shard does in the background.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHARDS_WORKER_H
#define CVG_SHARDS_WORKER_H

#include "node/compat.h"

/* Register the shared state, and the manager's task.  Called from _PG_init(). */
extern void cvg_shards_init(void);

extern PGDLLEXPORT void cvg_shard_worker_main(Datum arg);

#endif							/* CVG_SHARDS_WORKER_H */
