/*-------------------------------------------------------------------------
 *
 * subset_scan.h
 *	  Scanning the rows of one relation that may be in a branch's subset (core/log/subset.h).
 *
 * An office has the rows of all shops.  If it read them all for each, a chain would cost the square
 * of its size.  So the scan takes an index that begins with the split column, if there is one.  It
 * may return other rows too, and the caller has to test each.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_SUBSET_SCAN_H
#define CVG_ROWS_SUBSET_SCAN_H

#include "node/compat.h"

#include "core/log/subset.h"
#include "executor/tuptable.h"
#include "utils/rel.h"
#include "utils/snapshot.h"

typedef struct CvgSubsetScan CvgSubsetScan;

/*
 * Begin a scan of a locked, replicated relation for a rule, with an MVCC snapshot.  Unless "first"
 * is InvalidBlockNumber, it must be a heap, and the rows come in physical order from that block.
 */
extern CvgSubsetScan *cvg_subset_scan_begin(Relation rel, const CvgRule *rule, Snapshot snapshot,
											BlockNumber first);

/* Put the next row into a slot of the relation.  Returns false after the last. */
extern bool cvg_subset_scan_next(CvgSubsetScan *scan, TupleTableSlot *slot);

/* End a scan, and free it. */
extern void cvg_subset_scan_end(CvgSubsetScan *scan);

#endif							/* CVG_ROWS_SUBSET_SCAN_H */
