/*-------------------------------------------------------------------------
 *
 * free_values.h
 *	  Finding values with which a row can come back beside the rows that are in its way.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_FREE_VALUES_H
#define CVG_MEND_FREE_VALUES_H

#include "node/compat.h"

#include "storage/table/row_texts.h"

/* The search for the rows of one table.  No two of them get the same value. */
typedef struct CvgValueSearch
{
	Relation	relation;
	List	   *indexes;		/* cvg_unique_indexes() */
	MemoryContext mcxt;			/* of "taken" */
	List	   *taken;			/* texts that stand for the values of earlier rows */
} CvgValueSearch;

typedef struct CvgFreeValues
{
	const char *changes;		/* JSON, as converge.restore() takes it */
	const char *updates;		/* to be run before it, each followed by a space */
	bool		changes_key;
	bool		only_draws_key; /* the table generates a new key, and all else stays */
} CvgFreeValues;

/*
 * Find values that get a row past its CvgBlockers; false if there are none.  "key" is the row's key
 * as JSON.  A value that does not fit its column raises an error.  SPI must be connected.
 */
extern bool cvg_free_values(CvgValueSearch *search, const CvgRowTexts *row, const char *key,
							List *blockers, CvgFreeValues *result);

#endif							/* CVG_MEND_FREE_VALUES_H */
