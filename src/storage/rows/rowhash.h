/*-------------------------------------------------------------------------
 *
 * rowhash.h
 *	  Hashing the rows of a table so that all nodes get the same result.
 *
 * Nodes compare their tables by these hashes (api/compare, replication/serve/digests.c).  A row is
 * hashed in the form in which it would be sent to a peer: its key, its clock, and the stored
 * columns sorted by name.  So neither encodings, nor the order of columns, nor partitioning matter.
 * Generated columns are left out.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_ROWHASH_H
#define CVG_ROWS_ROWHASH_H

#include "node/compat.h"

#include "core/base/base.h"
#include "storage/rows/row_filter.h"
#include "utils/snapshot.h"

#include <xxhash.h>

/*
 * Receives the hash of a row.  "key" is encoded as in a change, or is the row's birth if the table
 * has no key.
 */
typedef void (*CvgRowHashFn) (CvgSlice key, XXH128_hash_t hash, void *arg);

/*
 * Call fn for each row that the snapshot sees in a replicated table and its partitions, and that
 * the filter lets through, in a memory context that is reset after each.  The caller has locked the
 * table.  With gives_way, the scan ends with an error (55P03) soon after another command begins to
 * wait for that lock.
 */
extern void cvg_rows_hash(Relation root, Snapshot snapshot, CvgRowFilter filter, bool gives_way,
						  CvgRowHashFn fn, void *arg);

/* Return a hash of the names and types of the columns that go into the hashes of rows. */
extern uint64 cvg_columns_hash(Relation root);

#endif							/* CVG_ROWS_ROWHASH_H */
