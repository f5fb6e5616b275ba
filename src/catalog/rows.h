/*-------------------------------------------------------------------------
 *
 * rows.h
 *	  Reading and writing rows of our tables without SPI.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_ROWS_H
#define CVG_CATALOG_ROWS_H

#include "compat.h"

#include "access/genam.h"
#include "catalog/meta.h"
#include "core/base/base.h"

/* A scan.  Unless noted otherwise, it uses the latest snapshot, and its lock lasts until the transaction ends. */
typedef struct CvgRows
{
	Relation	rel;
	LOCKMODE	unlock;			/* the lock to release at its end */
	Snapshot	snapshot;		/* NULL if the caller has provided one */
	SysScanDesc scan;
	HeapTuple	tuple;			/* the current row */
} CvgRows;

/* Scan the rows that match keys on the first index columns, or all rows if nkeys is 0, with the caller's snapshot. */
extern void cvg_rows_scan(CvgRows *rows, CvgTable table, Snapshot snapshot, int nkeys, ScanKey keys, LOCKMODE lockmode);

/* Scan all rows that a snapshot sees, and unlock the table afterwards. */
extern void cvg_rows_read(CvgRows *rows, CvgTable table, Snapshot snapshot);

/* Scan the rows that match a key on the first index column, or all rows if key is NULL. */
extern void cvg_rows_search(CvgRows *rows, CvgTable table, ScanKey key, LOCKMODE lockmode);

/* Scan the rows about a user's table, or all rows if relid is invalid. */
extern void cvg_rows_begin(CvgRows *rows, CvgTable table, Oid relid, LOCKMODE lockmode);

extern bool cvg_rows_next(CvgRows *rows);
extern void cvg_rows_end(CvgRows *rows);

/*
 * Loop over the rows that cvg_rows_begin() finds.  Do not leave the loop early: its
 * last step ends the scan.  A table that ALTER EXTENSION UPDATE has yet to create is empty.
 */
#define cvg_foreach_row(rows, table, relid, lockmode) \
	for (CvgRows rows = {NULL}; cvg_rows_step(&rows, table, relid, lockmode);)
extern bool cvg_rows_step(CvgRows *rows, CvgTable table, Oid relid, LOCKMODE lockmode);

/* Would that loop find a row? */
extern bool cvg_rows_any(CvgTable table, Oid relid);

/* A column of the current row; 0 if it is null or does not exist yet.  Names and texts are palloc'ed. */
extern Datum cvg_rows_get(const CvgRows *rows, AttrNumber attnum);
extern CvgSlice cvg_rows_get_name(const CvgRows *rows, AttrNumber attnum);
extern CvgSlice cvg_rows_get_text(const CvgRows *rows, AttrNumber attnum);

/* Change one column of the current row. */
extern void cvg_rows_set(const CvgRows *rows, int attnum, Datum value);

/* Delete the current row.  A concurrent delete is not an error. */
extern void cvg_rows_delete(const CvgRows *rows);

/* Delete all rows about a user's table. */
extern void cvg_rows_delete_all(CvgTable table, Oid relid);

/* The next larger OID of a user's table that has rows here, or InvalidOid. */
extern Oid	cvg_rows_next_relid(CvgTable table, Oid after);

/* A value for a column of type name. */
extern Datum cvg_name_datum(CvgSlice name);

/* Insert a row and make it visible.  Columns that the table does not have yet are left out. */
extern void cvg_rows_add(CvgTable table, Datum *values, bool *nulls, int ncolumns);

#endif							/* CVG_CATALOG_ROWS_H */
