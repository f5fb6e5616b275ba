/*-------------------------------------------------------------------------
 *
 * host.h
 *	  Whether this node is the host of its shard: the one that all routers use.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHARDS_HOST_H
#define CVG_SHARDS_HOST_H

#include "node/compat.h"

#include "node/shmem.h"

extern CvgDbArea cvg_shard_host_area;

/* Does this node take writes, and is neither joining nor leaving?  Needs a transaction. */
extern bool cvg_shard_node_is_active(CvgDb *db);

/*
 * Take this node's next step in the choice of a host.  "conninfo" is that of its shard, or NULL if
 * it is in none.  For the manager, outside a transaction.
 */
extern void cvg_shard_host_tend(CvgDb *db, const char *conninfo);

/* Is a session waiting for cvg_shard_host_tend()? */
extern bool cvg_shard_host_is_asked(CvgDb *db);

/* Is this node the host?  If the nodes are just choosing one, wait a few seconds for that. */
extern bool cvg_shard_host_await(void);

/* Keep this node the host until the transaction ends, or raise error 40001 if it is not. */
extern void cvg_shard_host_lock(void);

#endif							/* CVG_SHARDS_HOST_H */
