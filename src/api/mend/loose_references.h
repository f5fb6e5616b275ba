/*-------------------------------------------------------------------------
 *
 * loose_references.h
 *	  Looking for loose references: columns that may refer to a table without a foreign key.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_LOOSE_REFERENCES_H
#define CVG_MEND_LOOSE_REFERENCES_H

#include "node/compat.h"

#include "utils/timestamp.h"

/*
 * The result of the search.  The lists contain column names as converge.unite() takes them:
 * schema.table.column.
 */
typedef struct CvgLooseReferences
{
	List	   *likely;			/* named like the table or its key, and not known to lack the
								 * keys */
	List	   *possible;		/* other columns that hold one of the keys */
	bool		is_complete;	/* all columns that could hold a key were searched */
} CvgLooseReferences;

/*
 * Return the columns that may refer to "rows", a list of CvgRowTexts of one table.  Only rows that
 * were written at "since" or later are searched.  Large and locked tables are left out, and those
 * that the current user cannot read in full.  Nothing is searched for a key of several columns.
 * SPI must be connected.
 */
extern CvgLooseReferences cvg_find_loose_references(Oid relid, List *rows, TimestampTz since);

#endif							/* CVG_MEND_LOOSE_REFERENCES_H */
