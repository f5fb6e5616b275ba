/*-------------------------------------------------------------------------
 *
 * free_values.h
 *	  Suggesting unused values with which a quarantined or lost row can be inserted again.
 *
 * A *blocker* is a visible row that has the same value in a unique index (row_sql.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_FREE_VALUES_H
#define CVG_MEND_FREE_VALUES_H

#include "node/compat.h"

#include "storage/rows/row_texts.h"

/* What the searches for all rows of one table share, so that no two rows get the same value. */
typedef struct CvgValueSearch
{
	Relation	relation;
	List	   *indexes;		/* of CvgUniqueIndex */
	MemoryContext mcxt;			/* of "taken" */
	List	   *taken;			/* String nodes for the index values suggested so far */
} CvgValueSearch;

/* The suggestion for one row. */
typedef struct CvgFreeValues
{
	const char *changes;		/* the new values, as JSON for converge.restore() */
	const char *updates;		/* UPDATEs to run first, each followed by a space */
	bool		changes_key;	/* a column of the row's key is among the changes */
	bool		only_draws_key; /* the table generates a new key, and all else stays */
} CvgFreeValues;

/*
 * Find values with which a row no longer conflicts with its CvgBlockers, and fill *result.  Returns
 * false if there are none.  "key" is the row's key as JSON.  A value that does not fit its column
 * raises an error.  SPI must be connected.
 */
extern bool cvg_find_free_values(CvgValueSearch *search, const CvgRowTexts *row, const char *key,
								 List *blockers, CvgFreeValues *result);

#endif							/* CVG_MEND_FREE_VALUES_H */
