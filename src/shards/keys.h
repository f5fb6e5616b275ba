/*-------------------------------------------------------------------------
 *
 * keys.h
 *	  The bucket of a key that an application passes to one of our functions.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHARDS_KEYS_H
#define CVG_SHARDS_KEYS_H

#include "node/compat.h"

/* Return the bucket for the arguments of a call, which are (key) or (table, key). */
extern int	cvg_shard_argument_bucket(FunctionCallInfo fcinfo);

#endif							/* CVG_SHARDS_KEYS_H */
