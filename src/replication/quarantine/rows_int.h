/*-------------------------------------------------------------------------
 *
 * rows_int.h
 *	  Functions of rows.c and ranks.c that contest.c uses.
 *
 * A quarantined row *wants* the values that it would have in unique indexes and exclusion
 * constraints.  A *target* is the table or leaf partition of a row (replication/apply/rowstore.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_QUARANTINE_ROWS_INT_H
#define CVG_QUARANTINE_ROWS_INT_H

#include "node/compat.h"

#include "replication/apply/apply_int.h"

/* Append a key hash to the CvgHashes that "arg" points to. */
extern void cvg_hashes_add(int64 keyhash, void *arg);

/*
 * Set *hash to the hash of a row's values in the constraint target->rivals[rival].  Returns false
 * if the constraint does not apply to the row.
 */
extern bool cvg_target_wanted_hash(CvgTarget *target, int rival, TupleTableSlot *slot, int64 *hash);

/*
 * Call fn with the key hash of each quarantined row that may want one of this row's unique values.
 */
extern void cvg_each_wanting(CvgTarget *target, TupleTableSlot *slot,
							 void (*fn) (int64 keyhash, void *arg), void *arg);

/*
 * Load a quarantined row into the slot "fresh" of its target, and return the target.  Returns NULL
 * if the row violates a constraint regardless of other rows, such as a CHECK.
 */
extern CvgTarget *cvg_load_contender(CvgApply *ap, CvgStore *store, const CvgShelved *row);

/*
 * Begin a scan of a table's tombstones or quarantined rows with key hashes from "first" to "last".
 * The scan sees this transaction's changes.  Returns its snapshot, which the caller unregisters.
 */
extern Snapshot cvg_begin_shelf_scan(CvgShelfScan *scan, CvgStore *store, CvgShelf shelf,
									 int64 first, int64 last);

/*
 * Must the age of a row's values be compared for each constraint separately?  That is so if the
 * constraints depend on different columns, and all members run a release that compares them that
 * way.
 */
extern bool cvg_ranks_differ(const CvgTarget *target);

#endif							/* CVG_QUARANTINE_ROWS_INT_H */
