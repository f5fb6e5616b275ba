/*-------------------------------------------------------------------------
 *
 * rows_int.h
 *	  What contest.c needs of rows.c and claim_ages.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_QUARANTINE_ROWS_INT_H
#define CVG_QUARANTINE_ROWS_INT_H

#include "node/compat.h"

#include "replication/apply/apply_int.h"

/* Append to a CvgHashes. */
extern void cvg_hashes_add(int64 keyhash, void *arg);

/* Hash of what a slot has in a constraint; false if it has nothing there. */
extern bool cvg_target_wanted_hash(CvgTarget *target, int rival, TupleTableSlot *slot, int64 *hash);

/* Call fn for the quarantined rows that want what a row has. */
extern void cvg_each_wanting(CvgTarget *target, TupleTableSlot *slot,
							 void (*fn) (int64 keyhash, void *arg), void *arg);

/* Put a quarantined row into "fresh" of its target.  NULL if it fails a constraint of its own. */
extern CvgTarget *cvg_load_contender(CvgApply *ap, CvgStore *store, const CvgShelved *row);

/*
 * Scan a table's rows on a shelf within a range of key hashes, own changes included.  The caller
 * unregisters the snapshot.
 */
extern Snapshot cvg_begin_shelf_scan(CvgShelfScan *scan, CvgStore *store, CvgShelf shelf,
									 int64 first, int64 last);

/*
 * Can the claims of one row differ in age between constraints, and do all members take that into
 * account?
 */
extern bool cvg_claims_differ_in_age(CvgDb *db, const CvgTarget *target);

#endif							/* CVG_QUARANTINE_ROWS_INT_H */
