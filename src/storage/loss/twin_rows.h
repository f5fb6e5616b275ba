/*-------------------------------------------------------------------------
 *
 * twin_rows.h
 *	  Deciding whether two rows with the same unique value are one thing, inserted twice.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOSS_TWIN_ROWS_H
#define CVG_LOSS_TWIN_ROWS_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/* The values of a row, and its state. */
typedef struct CvgStatedRow
{
	TupleTableSlot *slot;
	CvgSlice	state;
} CvgStatedRow;

/*
 * Are two rows of a leaf equal, but for generated ids and times?  They conflict in a unique index
 * on the attributes "unique", which are offset by FirstLowInvalidHeapAttributeNumber.
 */
extern bool cvg_rows_are_twins(Relation leaf, const Bitmapset *unique, CvgStatedRow a,
							   CvgStatedRow b);

#endif							/* CVG_LOSS_TWIN_ROWS_H */
