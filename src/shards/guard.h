/*-------------------------------------------------------------------------
 *
 * guard.h
 *	  The triggers of a sharded table, which refuse rows that belong to another shard.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHARDS_GUARD_H
#define CVG_SHARDS_GUARD_H

#include "node/compat.h"

/* Has this transaction written to a sharded table of this node, or locked one of its keys? */
extern bool cvg_shard_guard_has_locks(void);

#endif							/* CVG_SHARDS_GUARD_H */
