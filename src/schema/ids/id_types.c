/*-------------------------------------------------------------------------
 *
 * id_types.c
 *	  The types of columns that hold plain values of sequences.
 *
 * Sequences are moved past the ids that rows contain (adopt.c, rows.c), and those ids are compared
 * with constants in constraints (column_limits.c).  That works only for columns of the integer
 * types and numeric.  calls.h describes the two functions, which take base types and not domains.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "schema/ids/calls.h"
#include "utils/fmgrprotos.h"
#include "utils/numeric.h"

bool
cvg_is_id_type(Oid type)
{
	return type == INT2OID || type == INT4OID || type == INT8OID || type == NUMERICOID;
}

bool
cvg_read_id(Datum value, Oid type, int64 *id)
{
	Assert(cvg_is_id_type(type));

	if (type == NUMERICOID)
	{
		/* this also rules out NaN and infinity, for which the conversion would fail */
		if (DatumGetBool(DirectFunctionCall2(numeric_gt, DirectFunctionCall1(numeric_abs, value),
											 NumericGetDatum(int64_to_numeric(PG_INT64_MAX)))))
			return false;
		value = DirectFunctionCall1(numeric_int8, value);
	}
	*id = type == INT4OID ? DatumGetInt32(value) :
		type == INT2OID ? DatumGetInt16(value) : DatumGetInt64(value);
	return true;
}
