/*-------------------------------------------------------------------------
 *
 * split_keys.h
 *	  Giving a table the key and the options that a split needs.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_REPLICATE_SPLIT_KEYS_H
#define CVG_API_REPLICATE_SPLIT_KEYS_H

#include "node/compat.h"

#include "access/attnum.h"

/* Does a table have the key and the on_delete that a split by this column needs? */
extern bool cvg_split_is_prepared(Oid relid, AttrNumber column);

/* Give them to a locked table, on all nodes. */
extern void cvg_prepare_split(Oid relid, AttrNumber column);

#endif							/* CVG_API_REPLICATE_SPLIT_KEYS_H */
