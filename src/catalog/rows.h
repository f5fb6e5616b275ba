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

/* Rows as they are by now.  The lock on the table stays to the end of the transaction. */
typedef struct CvgRows
{
	Relation	rel;
	Snapshot	snapshot;
	SysScanDesc scan;
	HeapTuple	tuple;			/* the row at hand */
} CvgRows;

/* All of a table, or if there is a key for its first column, those that have it. */
extern void cvg_rows_search(CvgRows *rows, CvgTable table, ScanKey key, LOCKMODE lockmode);

/* The first column is the OID of a user's table: those about that one, or if relid is invalid, all. */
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

/*
 * Delete the row at hand.  Somebody else may do so at the same time; that it is gone
 * is all we want.
 */
extern void cvg_rows_delete(const CvgRows *rows);

/* All rows about a table. */
extern void cvg_rows_delete_all(CvgTable table, Oid relid);

/* The next table of a user, after one, that there are rows about; InvalidOid: none. */
extern Oid	cvg_rows_next_relid(CvgTable table, Oid after);

/* A value for a column of type name. */
extern Datum cvg_name_datum(CvgSlice name);

/* Insert a row and make it visible.  Columns that the table does not have yet are left out. */
extern void cvg_rows_add(CvgTable table, Datum *values, bool *nulls, int ncolumns);

#endif							/* CVG_CATALOG_ROWS_H */
