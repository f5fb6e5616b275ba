/*-------------------------------------------------------------------------
 *
 * rowscan.h
 *	  Reading all that a snapshot has of replicated tables: rows, tombstones and quarantined rows.
 *
 * The scan can be left between any two rows, so a set-returning function can drive it.  Call it
 * inside cvg_codec_enter().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_ROWSCAN_H
#define CVG_TABLE_ROWSCAN_H

#include "node/compat.h"

#include "core/row/arrival.h"
#include "storage/table/relinfo.h"
#include "utils/snapshot.h"

typedef struct CvgRowScan CvgRowScan;

/* The row at hand.  All of it is valid until the next one is read. */
typedef struct CvgScannedRow
{
	CvgRowPlace place;
	bool		detached;		/* it is live, but in a table that is not replicated */
	CvgRel	   *info;			/* its partition if it is live, otherwise its table */
	CvgSlice	state;
	uint64		descriptor;		/* hash of the description that its values go by */
} CvgScannedRow;

/* Called before the live rows of each table. */
typedef void (*CvgTableFn) (CvgRel *root, void *arg);

/*
 * Lock tables (OIDs of roots) and their partitions for reading, with cvg_lock_together().  Do that
 * before taking the snapshot: a command that rewrites a table, or moves its states, would hide the
 * rows from it.
 */
extern void cvg_row_scan_lock(List *tables);

/* Begin a scan in the current memory context.  begin_table may be NULL. */
extern CvgRowScan *cvg_row_scan_begin(List *tables, Snapshot snapshot, CvgTableFn begin_table,
									  void *arg);

/* Begin a scan of the live rows of one locked heap relation, in their order, from a block on. */
extern CvgRowScan *cvg_row_scan_begin_at(Oid relid, Snapshot snapshot, BlockNumber block);

/* Before its first row: have it also read these, which cvg_detached_tables() has locked. */
extern void cvg_row_scan_add_detached(CvgRowScan *scan, List *tables);

/*
 * The next row, or NULL after the last, when all is closed again but for the locks.  Rows that were
 * written while triggers were off have no state, and are left out.
 */
extern CvgScannedRow *cvg_row_scan_next(CvgRowScan *scan);

/* The tuple of the row at hand; NULL unless it is live, in a heap relation. */
extern HeapTuple cvg_row_scan_tuple(CvgRowScan *scan);

/* The description that the row at hand goes by. */
extern const CvgDescriptor *cvg_row_scan_descriptor(CvgRowScan *scan);

/* Its key, as in a change; empty in a table without one. */
extern CvgSlice cvg_row_scan_key(CvgRowScan *scan);

/* Append a change that inserts it with its present state. */
extern void cvg_row_scan_put_insert(CvgRowScan *scan, CvgBuf *out);

/* Append a change that deletes it, with this state; "back" is as in core/log/entry.h. */
extern void cvg_row_scan_put_delete(CvgRowScan *scan, CvgSlice state, CvgStamp back, CvgBuf *out);

#endif							/* CVG_TABLE_ROWSCAN_H */
