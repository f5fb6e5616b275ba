/*-------------------------------------------------------------------------
 *
 * unit_value.h
 *	  Encoding and decoding the column values that are kept in a row's state.
 *
 * To merge concurrent writes to a column with a strategy, a node keeps the written values in the
 * row's state.  strategy.c and merge_function.c convert them with these functions.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_UNIT_VALUE_H
#define CVG_MERGE_UNIT_VALUE_H

#include "node/compat.h"

#include "catalog/pg_type.h"
#include "core/row/rowstate.h"
#include "storage/table/relinfo.h"

/* Decode an integer of 2, 4 or 8 bytes in the binary send format. */
static inline int64
cvg_sent_integer(CvgSlice bytes)
{
	int64		n = (int8) bytes.data[0];

	for (size_t i = 1; i < bytes.len; i++)
		n = (int64) (((uint64) n << 8) | bytes.data[i]);
	return n;
}

/* Return the values that a row has in a unit's columns, encoded for a cell. */
extern CvgSlice cvg_unit_value(CvgRel *rel, int unit, TupleTableSlot *slot);

/*
 * Return a unit's value for a cell, given the encoded values of a change or an image.  values[] is
 * indexed like rel->columns; columns for which it has a NULL pointer are left out.
 */
extern CvgSlice cvg_unit_value_of(CvgRel *rel, int unit, const CvgValue **values);

/*
 * Decode one column from its unit's value in a cell.  The result is null if the column is missing.
 */
extern Datum cvg_unit_column(CvgRel *rel, int column, CvgSlice value, bool *isnull);

/* Return a sum as a Datum of an integer type, clamped to that type's range. */
extern Datum cvg_nearest_int(Oid type, int128 sum);

/* Could this be a value of the unit as it is now, and not from before its columns were grouped? */
extern bool cvg_unit_value_is_current(const CvgRel *rel, int unit, CvgSlice bytes);

#endif							/* CVG_MERGE_UNIT_VALUE_H */
