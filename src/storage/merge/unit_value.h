/*-------------------------------------------------------------------------
 *
 * unit_value.h
 *	  Values of units as they are kept in the state of a row.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_UNIT_VALUE_H
#define CVG_MERGE_UNIT_VALUE_H

#include "node/compat.h"

#include "catalog/pg_type.h"
#include "core/row/rowstate.h"
#include "storage/table/relinfo.h"

static inline bool
cvg_is_integer_type(Oid type)
{
	return type == INT2OID || type == INT4OID || type == INT8OID;
}

/* An integer of 2, 4 or 8 bytes, in send format. */
static inline int64
cvg_sent_integer(CvgSlice bytes)
{
	int64		n = (int8) bytes.data[0];

	for (size_t i = 1; i < bytes.len; i++)
		n = (int64) (((uint64) n << 8) | bytes.data[i]);
	return n;
}

/* Bytes of the value of a unit in a row, as they are kept in a cell. */
extern CvgSlice cvg_unit_value(CvgRel *rel, int unit, TupleTableSlot *slot);

/*
 * Those bytes, made from the values of a change or image, indexed by our columns; NULL is left out.
 */
extern CvgSlice cvg_unit_value_of(CvgRel *rel, int unit, const CvgValue **values);

/* Value of one column of a unit whose value is these bytes. */
extern Datum cvg_unit_column(CvgRel *rel, int column, CvgSlice value, bool *isnull);

/* A sum of integers, as the nearest value of an integer type. */
extern Datum cvg_nearest_int(Oid type, int128 sum);

/* ---- json_paths.c ---- */

/*
 * Record an update, or an insert if oldslot is NULL, by the paths that it changes.  The arguments
 * are as for cvg_strategy_record().  False if it has to count as a write of the whole document.
 */
extern bool cvg_json_record(CvgRel *rel, int column, const CvgCellView *view, CvgSlice old_state,
							CvgSlice image, TupleTableSlot *oldslot, TupleTableSlot *newslot,
							CvgCellWrite *out);

/*
 * The leaves of a document, in order; false if it is not an object.  And the document of some
 * leaves.
 */
extern bool cvg_json_leaves(NullableDatum doc, CvgLeaves *out);
extern NullableDatum cvg_json_document(const CvgLeaves *leaves);

#endif							/* CVG_MERGE_UNIT_VALUE_H */
