/*-------------------------------------------------------------------------
 *
 * truncations.h
 *	  converge.truncations: the latest TRUNCATE of each table that has left no tombstones.
 *
 * core/row/truncation.h says what it is kept for.  A row belongs to the OID of a plain table or
 * leaf partition, so it follows a rename, and says nothing of a table that is restored from a dump.
 *
 * The functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_TRUNCATIONS_H
#define CVG_CATALOG_TRUNCATIONS_H

#include "node/compat.h"

#include "core/row/truncation.h"
#include "nodes/pg_list.h"

/* A row of converge.truncations. */
typedef struct CvgTruncationRow
{
	Oid			relid;
	const char *note;			/* the id of the note that has brought it */
	CvgStamp	at;
	const char *had;			/* as text */
} CvgTruncationRow;

/* Return the rows (CvgTruncationRow *) of one table, or of all for InvalidOid. */
extern List *cvg_truncation_rows(Oid relid);

/* Return the truncation that a row stands for.  ERROR if its clock is malformed. */
extern CvgTruncation cvg_truncation_of_row(const CvgTruncationRow *row);

/* Store a row, unless its table has a later one.  The caller has locked that table. */
extern void cvg_truncation_store(const CvgTruncationRow *row);

/* Delete the rows of a table and its partitions. */
extern void cvg_truncations_forget(Oid rootid);

/* Delete the rows of the tables that are gone, and return the ids (char *) of their notes. */
extern List *cvg_truncations_prune(void);

#endif							/* CVG_CATALOG_TRUNCATIONS_H */
