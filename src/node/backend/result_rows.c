/*-------------------------------------------------------------------------
 *
 * result_rows.c
 *	  Helpers for building the result rows of our SQL functions.
 *
 * The exported functions are described in result_rows.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <math.h>

#include "access/htup_details.h"
#include "catalog/pg_type.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/timestamp.h"
#include "utils/tuplestore.h"

#define MAX_COLUMNS		32

/* Form a tuple from the first desc->natts of the n columns.  Too few columns are an error. */
static HeapTuple
form_row(TupleDesc desc, const NullableDatum *columns, int n)
{
	Datum		values[MAX_COLUMNS];
	bool		nulls[MAX_COLUMNS];

	if (desc->natts > Min(n, MAX_COLUMNS))
		elog(ERROR, "function is declared with %d columns, but returns %d", desc->natts, n);
	for (int i = 0; i < desc->natts; i++)
	{
		values[i] = columns[i].value;
		nulls[i] = columns[i].isnull;
	}
	return heap_form_tuple(desc, values, nulls);
}

void
cvg_put_columns(FunctionCallInfo fcinfo, const NullableDatum *columns, int n)
{
	ReturnSetInfo *rsinfo = (ReturnSetInfo *) fcinfo->resultinfo;
	HeapTuple	row = form_row(rsinfo->setDesc, columns, n);

	tuplestore_puttuple(rsinfo->setResult, row);
	heap_freetuple(row);
}

Datum
cvg_return_columns(FunctionCallInfo fcinfo, const NullableDatum *columns, int n)
{
	TupleDesc	desc;

	if (get_call_result_type(fcinfo, NULL, &desc) != TYPEFUNC_COMPOSITE)
		elog(ERROR, "return type must be a row type");
	return HeapTupleGetDatum(form_row(BlessTupleDesc(desc), columns, n));
}

CvgDb *
cvg_begin_stats(FunctionCallInfo fcinfo)
{
	cvg_require_preload();
	InitMaterializedSRF(fcinfo, 0);
	return cvg_db_find(MyDatabaseId);
}

NullableDatum
cvg_col_pointer(Datum value)
{
	return cvg_col_if(value != (Datum) 0, value);
}

NullableDatum
cvg_col_text(const char *value)
{
	return cvg_col_pointer(value != NULL && value[0] != '\0' ? CStringGetTextDatum(value) :
															   (Datum) 0);
}

NullableDatum
cvg_col_time(TimestampTz value)
{
	return cvg_col_if(value != 0, TimestampTzGetDatum(value));
}

NullableDatum
cvg_col_ms(double us, int64 samples)
{
	return cvg_col_if(samples != 0, Float8GetDatum(rint(us) / 1000));
}

int64
cvg_interval_us(const Interval *interval)
{
	TimestampTz now = GetCurrentTimestamp();

	return DatumGetTimestampTz(DirectFunctionCall2(timestamptz_pl_interval,
												   TimestampTzGetDatum(now),
												   IntervalPGetDatum(interval))) -
		now;
}

void
cvg_names_add(CvgNames *list, const char *name)
{
	strlcpy(list->names[list->n++], name, CVG_NAME_LEN);
}

NullableDatum
cvg_col_names(const CvgNames *list)
{
	Datum		elems[CVG_MAX_MEMBERS + 1];

	for (int i = 0; i < list->n; i++)
		elems[i] = CStringGetTextDatum(list->names[i]);
	return cvg_col(
		PointerGetDatum(construct_array(elems, list->n, TEXTOID, -1, false, TYPALIGN_INT)));
}
