/*-------------------------------------------------------------------------
 *
 * rowscan.h
 *	  Scanning all that a snapshot has of replicated tables: rows, tombstones and quarantined rows.
 *
 * This serves the code that copies rows to a node that joins or has fallen too far behind
 * (group/copy).  A scan returns the live rows of all its tables first, then their tombstones, and
 * then their quarantined rows.  It can be suspended between any two rows, so a set-returning
 * function can drive it.  It returns only the rows that its filter lets through.  Call it inside
 * cvg_codec_enter().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_ROWSCAN_H
#define CVG_ROWS_ROWSCAN_H

#include "node/compat.h"

#include "core/row/arrival.h"
#include "storage/rows/row_filter.h"
#include "storage/table/relinfo.h"
#include "utils/snapshot.h"

typedef struct CvgRowScan CvgRowScan;

/* The current row of a scan.  All of it is valid until the next row is read. */
typedef struct CvgScannedRow
{
	CvgRowLocation location;	/* is it live, a tombstone, or quarantined? */
	CvgRel	   *info;			/* its partition if it is live, otherwise its table */
	CvgSlice	state;
	uint64		descriptor;		/* hash of the descriptor under which its values are encoded */
} CvgScannedRow;

/* Called before the live rows of each table. */
typedef void (*CvgTableFn) (CvgRel *root, void *arg);

/*
 * Lock tables (OIDs of roots) and their partitions for reading, without waiting for one while
 * holding another.  Do that before taking the snapshot: a command that rewrites a table, or moves
 * its states, would hide the rows from it.
 */
extern void cvg_row_scan_lock(List *tables);

/*
 * Begin a scan of tables (OIDs of roots) in the current memory context.  begin_table may be NULL.
 */
extern CvgRowScan *cvg_row_scan_begin(List *tables, Snapshot snapshot, CvgRowFilter filter,
									  CvgTableFn begin_table, void *arg);

/*
 * Begin a scan of only the live rows of one locked heap relation, in physical order from "block".
 */
extern CvgRowScan *cvg_row_scan_begin_at(Oid relid, Snapshot snapshot, CvgRowFilter filter,
										 BlockNumber block);

/* Have a new scan also return the rows that were written while triggers were off. */
extern void cvg_row_scan_add_stateless(CvgRowScan *scan);

/*
 * Return the next row, or NULL after the last; by then all relations are closed, but stay locked.
 * Rows that were written while triggers were off have no state, and are skipped.
 */
extern CvgScannedRow *cvg_row_scan_next(CvgRowScan *scan);

/*
 * Go on like cvg_row_scan_next(), but also stop at a row that the filter hides, and then set *row
 * to NULL.  Returns false after the last row.  This is for callers that must not be silent for
 * long.
 */
extern bool cvg_row_scan_step(CvgRowScan *scan, CvgScannedRow **row);

/* Return the tuple of the current row, or NULL unless the row is live and in a heap relation. */
extern HeapTuple cvg_row_scan_tuple(CvgRowScan *scan);

/*
 * Return the descriptor of the current row's values, or the table's present one if that is unknown.
 */
extern const CvgDescriptor *cvg_row_scan_descriptor(CvgRowScan *scan);

/* Go on as if the current row had no values, if it is a tombstone from before a migration. */
extern void cvg_row_scan_ignore_old_values(CvgRowScan *scan);

/* Return the current row's key, encoded as in a change; it is empty in a table without a key. */
extern CvgSlice cvg_row_scan_key(CvgRowScan *scan);

/*
 * Return the key of a tombstone or quarantined row as its image has it, or else "stored", the key
 * that the row is stored under.  The key of an insert must agree with its columns, but the stored
 * one may be spelled differently (1.0, 1.00), or have been converted since the definition "desc".
 */
extern CvgSlice cvg_key_of_image(CvgSlice image, const CvgDescriptor *desc, CvgSlice stored);

/* Return the image of the current row.  That of a tombstone may be empty. */
extern CvgSlice cvg_row_scan_image(CvgRowScan *scan);

/* Append a change that inserts the current row with its present state. */
extern void cvg_row_scan_put_insert(CvgRowScan *scan, CvgBuf *out);

/*
 * Append a change that deletes the current row, with this state.  "back" is the distance to the
 * deleting node's previous write to the row (core/log/entry.h).
 */
extern void cvg_row_scan_put_delete(CvgRowScan *scan, CvgSlice state, CvgStamp back, CvgBuf *out);

/* ---- removing rows from locked tables: no trigger fires, and nothing is logged ---- */

/* Delete the row in a slot, with its state. */
extern void cvg_remove_row(Relation relation, CvgRel *rel, TupleTableSlot *slot);

/* Delete the current row of a scan, wherever it is. */
extern void cvg_row_scan_remove(CvgRowScan *scan);

#endif							/* CVG_ROWS_ROWSCAN_H */
