/*-------------------------------------------------------------------------
 *
 * united_times.h
 *	  Access to converge.united_times.
 *
 * For a row that converge.unite_latest() has kept, the table has notes on when its values were
 * first written (api/mend/write_times.h), and the merged cells of its sets, documents, lists and
 * texts (api/mend/duplicate_cells.h).  They expire like conflicts.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_UNITED_TIMES_H
#define CVG_CATALOG_UNITED_TIMES_H

#include "node/compat.h"

#include "core/base/base.h"
#include "datatype/timestamp.h"

/* Return the notes of a row, or NULL; and replace them. */
extern char *cvg_united_times(Oid relid, int64 row_hash);
extern void cvg_united_times_store(Oid relid, int64 row_hash, const char *notes);

/* Likewise for a cell, which is empty if there is none.  "hash" is that of no row. */
extern CvgSlice cvg_united_cell(Oid relid, int64 hash);
extern void cvg_united_cell_store(Oid relid, int64 hash, CvgSlice cell);

/* Delete all cells of a table.  An erasure does that, since they have values. */
extern void cvg_united_cells_erase(Oid relid);

/* Delete the notes from before a time.  Needs SPI and a superuser. */
extern void cvg_united_times_trim(TimestampTz oldest);

#endif							/* CVG_CATALOG_UNITED_TIMES_H */
