/*-------------------------------------------------------------------------
 *
 * relog.h
 *	  Logging existing rows again, for nodes that have lost them.
 *
 * This serves the repair of tables, and tables whose key or replication has changed.
 *
 * A row is put into the change log, which other nodes read and apply, as an insert with its present
 * row state, which records no new write.  On a node that already has all of that state, the insert
 * does nothing.  The transaction depends on everything that is applied here, so it cannot arrive
 * too early.  Two rules keep this safe, and the simulator has a mutation for each
 * (test/sim/relog.c):
 *
 * - We take a timestamp first, which holds our horizon back, then lock the row, and then read it.
 *   Otherwise the row could be deleted meanwhile, all nodes could remove its tombstone, and the row
 *   would come back.
 * - A node that has already removed a tombstone skips it when it is logged again.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_RELOG_H
#define CVG_ROWS_RELOG_H

#include "node/compat.h"

#include "storage/rows/rowscan.h"
#include "storage/table/relinfo.h"

/*
 * Log the row of a key, whether live, quarantined or deleted.  Returns false if there is no such
 * row, or it has no state because it was written while triggers were off.  The key may be in either
 * of the forms in which tombstones and quarantined rows store it (relkey.h).
 */
extern bool cvg_relog_row(CvgRel *root, CvgSlice key);

/* Likewise for a list of keys (CvgSlice *) of a replicated table, which the caller has locked. */
extern void cvg_relog_rows(Oid root, List *keys);

/* Log the current row of a scan.  The caller holds a lock that keeps writers out. */
extern void cvg_relog_scanned(CvgRowScan *scan, const CvgScannedRow *row);

/* Likewise for a row that such a scan has read earlier. */
extern void cvg_relog_image(const CvgRel *rel, uint64 descriptor, CvgSlice state, CvgSlice key,
							CvgSlice image);

/*
 * Log all rows of a table and its partitions: live, quarantined and deleted.  The caller holds a
 * lock that keeps writers out.
 */
extern void cvg_relog_table(Oid rootid);

#endif							/* CVG_ROWS_RELOG_H */
