/*-------------------------------------------------------------------------
 *
 * bounds.h
 *	  The range of numbers that a column can hold, and its constraints that are no such range.
 *
 * A *simple bound* compares the column with a constant, as in CHECK (stock >= 0).  It may be part
 * of an AND, follow "IS NULL OR", or belong to the column's domain.  Only the constraints of a
 * partition tree's root count, since a row is merged before its partition is known.  One that is
 * NOT VALID is no bound, since a single write from before it may have left any value.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_BOUNDS_H
#define CVG_MERGE_BOUNDS_H

#include "node/compat.h"

/* What the constraints of a column allow. */
typedef struct CvgBounds
{
	/* inclusive, and null if there is none; int8 for the integer types, else of the base type */
	NullableDatum low;
	NullableDatum high;
	List	   *all;			/* names of the column's CHECK constraints */
	List	   *others;			/* those of them that ask for more than these bounds */
} CvgBounds;

/*
 * Read the bounds of a column from its CHECK constraints, its domains and the precision of a
 * numeric.  This reads only catalogs, and takes no lock on the table.  A constraint that is NOT
 * VALID is a bound only with with_unvalidated.
 */
extern CvgBounds cvg_column_bounds(Oid relid, AttrNumber attnum, bool with_unvalidated);

/* Compare two values of the type in which the bounds of a column with this base type are. */
extern int	cvg_bound_cmp(Oid type, Datum a, Datum b);

#endif							/* CVG_MERGE_BOUNDS_H */
