/*-------------------------------------------------------------------------
 *
 * twin_references.h
 *	  Keeping track of the values that a twin's default replaces (twin_defaults.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RUN_TWIN_REFERENCES_H
#define CVG_RUN_TWIN_REFERENCES_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/* The replaced values of one column. */
typedef struct CvgNewValues CvgNewValues;

/* Start on a column of a locked table, in the current context. */
extern CvgNewValues *cvg_new_values_begin(Oid rootid, const char *column, bool is_random);

/* Note that a row is about to get another value in the column.  Call this as the table's owner. */
extern void cvg_new_value(CvgNewValues *values, CvgRel *rel, TupleTableSlot *slot, Datum value,
						  bool isnull);

/* Write the new values into the rows that refer to the old ones. */
extern void cvg_new_values_end(CvgNewValues *values);

#endif							/* CVG_RUN_TWIN_REFERENCES_H */
