/*-------------------------------------------------------------------------
 *
 * unit_value.h
 *	  Encoding and decoding the column values that are kept in a row's state.
 *
 * To merge concurrent writes to a column with a strategy, a node keeps the written values in the
 * row's state.  strategy.c and merge_function.c convert them with these functions.
 *
 * Terms:
 * - row state: the metadata that records which writes a row contains.
 * - strategy: the rule that merges concurrent writes to a column, such as "max" or "counter".
 * - unit: columns that win or lose a conflict together; usually a single column.
 * - image: all values of a row, in bytes that every node can read.
 * - change: the insert, update or delete of one row, as it is logged and sent to other nodes.
 * - cell: the values of one unit in a row state, each with the write that it came from.
 * - codec: converts a column's values to and from the bytes that are sent between nodes.
 * - CvgRel: a backend's cached data on a replicated table.  The columns of unit u are its members[]
 *   from first_member[u] up to first_member[u + 1].
 * - kind: whether an encoded value is null, text, or in the binary send format.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_UNIT_VALUE_H
#define CVG_MERGE_UNIT_VALUE_H

#include "node/compat.h"

#include "catalog/pg_type.h"
#include "core/row/rowstate.h"
#include "storage/table/relinfo.h"

/* Is the type smallint, integer or bigint?  A domain over one of them is not. */
static inline bool
cvg_is_integer_type(Oid type)
{
	return type == INT2OID || type == INT4OID || type == INT8OID;
}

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
