/*-------------------------------------------------------------------------
 *
 * rowhash.h
 *	  Hashing the rows of a table so that all nodes get the same result.
 *
 * A row is hashed in its portable form (what would be sent to a peer): key, row clock,
 * and the stored columns by name, so that neither encodings nor the order of columns nor
 * partitioning matter.  Generated columns are not part of it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_ROWHASH_H
#define CVG_TABLE_ROWHASH_H

#include "node/compat.h"

#include "core/base/base.h"
#include "utils/snapshot.h"

#include <xxhash.h>

/* key is encoded as in a change, or is the row's birth if the table has no key. */
typedef void (*CvgRowHashFn) (CvgSlice key, XXH128_hash_t hash, void *arg);

/*
 * Call fn for each visible row of a replicated table, its partitions included, in a
 * context that is reset after each.  The caller has a lock on the table.  With gives_way
 * it ends with an error (55P03) as soon as a command waits for that lock.
 */
extern void cvg_rows_hash(Relation root, Snapshot snapshot, bool gives_way, CvgRowHashFn fn,
						  void *arg);

/* A hash of the names and types of the columns that are hashed. */
extern uint64 cvg_columns_hash(Relation root);

#endif							/* CVG_TABLE_ROWHASH_H */
