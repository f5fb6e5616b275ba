/*-------------------------------------------------------------------------
 *
 * unit_value.h
 *	  Values of units as they are kept in the state of a row.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_UNIT_VALUE_H
#define CVG_MERGE_UNIT_VALUE_H

#include "compat.h"

#include "catalog/pg_type.h"
#include "table/relinfo.h"

static inline bool
cvg_is_integer_type(Oid type)
{
	return type == INT2OID || type == INT4OID || type == INT8OID;
}

/* Bytes of the value of a unit in a row, as they are kept in a cell. */
extern CvgSlice cvg_unit_value(CvgRel *rel, int unit, TupleTableSlot *slot);

/* Those bytes, made from the values of a change or image, indexed by our columns; NULL is left out. */
extern CvgSlice cvg_unit_value_of(CvgRel *rel, int unit, const CvgValue **values);

/* Value of one column of a unit whose value is these bytes. */
extern Datum cvg_unit_column(CvgRel *rel, int column, CvgSlice value, bool *isnull);

/* A sum of integers, as the nearest value of an integer type. */
extern Datum cvg_nearest_int(Oid type, int128 sum);

#endif							/* CVG_MERGE_UNIT_VALUE_H */
