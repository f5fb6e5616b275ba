/*-------------------------------------------------------------------------
 *
 * extremum_type.c
 *	  Types converge.maxreg and converge.minreg.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "utils/numeric.h"
#include "utils/timestamp.h"

#include "core/crdt/extremum.h"
#include "types/crdt_type.h"

CVG_CRDT_TYPE(maxreg);
CVG_CRDT_TYPE(minreg);

/* A register's value, which must be of this kind or empty. */
static CvgExtremum
get_kind(CvgSlice reg, CvgExtremumKind kind, bool *empty)
{
	static const char *const names[] = {[CVG_EXTREMUM_NUMBER] = "numeric", [CVG_EXTREMUM_TIME] = "timestamp with time zone"};
	CvgExtremum e = cvg_extremum_get(reg);

	*empty = e.kind == CVG_EXTREMUM_EMPTY;
	if (!*empty && e.kind != kind)
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("value of type %s holds a %s, not a %s",
						cvg_crdt_type_name(reg), names[e.kind], names[kind])));
	return e;
}

static Datum
see_numeric(CvgSlice reg, Datum number)
{
	char	   *text = DatumGetCString(DirectFunctionCall1(numeric_out, number));
	bool		empty;
	CvgBuf		buf = cvg_new_varlena();

	(void) get_kind(reg, CVG_EXTREMUM_NUMBER, &empty);
	return cvg_crdt_result(cvg_extremum_see_number(reg, cvg_slice_cstring(text), &buf), reg, &buf);
}

static Datum
see_time(CvgSlice reg, TimestampTz time)
{
	bool		empty;
	CvgBuf		buf = cvg_new_varlena();

	(void) get_kind(reg, CVG_EXTREMUM_TIME, &empty);
	return cvg_crdt_result(cvg_extremum_see_time(reg, time, &buf), reg, &buf);
}

CVG_EXPRESSION(extremum_set_numeric, see_numeric(PG_GETARG_CVG_SLICE(0), PG_GETARG_DATUM(1)));
CVG_EXPRESSION(extremum_set_timestamptz, see_time(PG_GETARG_CVG_SLICE(0), PG_GETARG_TIMESTAMPTZ(1)));

/* Constructors from plain values.  The result compares as a state. */
#define CONSTRUCTOR(type, plain, see, value) \
	CVG_EXPRESSION(type##_from_##plain, cvg_crdt_flagged(see(cvg_##type##_ops.bottom, value), CVG_CRDT_MADE))

#define CONSTRUCTORS(type) \
	CONSTRUCTOR(type, numeric, see_numeric, PG_GETARG_DATUM(0)); \
	CONSTRUCTOR(type, bigint, see_numeric, NumericGetDatum(int64_to_numeric(PG_GETARG_INT64(0)))); \
	CONSTRUCTOR(type, integer, see_numeric, NumericGetDatum(int64_to_numeric(PG_GETARG_INT32(0)))); \
	CONSTRUCTOR(type, timestamptz, see_time, PG_GETARG_TIMESTAMPTZ(0))

CONSTRUCTORS(maxreg);
CONSTRUCTORS(minreg);

/* An empty register reads and compares as NULL. */
static Datum
get_numeric(CvgSlice reg, bool *isnull)
{
	CvgExtremum e = get_kind(reg, CVG_EXTREMUM_NUMBER, isnull);

	if (*isnull)
		return (Datum) 0;
	return DirectFunctionCall3(numeric_in, CStringGetDatum(cvg_slice_string(e.number)),
							   ObjectIdGetDatum(InvalidOid), Int32GetDatum(-1));
}

CVG_EXPRESSION(extremum_to_numeric, get_numeric(PG_GETARG_CVG_SLICE(0), &fcinfo->isnull));
CVG_EXPRESSION(extremum_to_timestamptz, TimestampTzGetDatum(get_kind(PG_GETARG_CVG_SLICE(0), CVG_EXTREMUM_TIME, &fcinfo->isnull).time));

static int
compare_numeric(CvgSlice reg, Datum number, bool *isnull)
{
	Datum		value = get_numeric(reg, isnull);

	return *isnull ? 0 : DatumGetInt32(DirectFunctionCall2(numeric_cmp, value, number));
}

static int
compare_time(CvgSlice reg, Datum time, bool *isnull)
{
	return timestamp_cmp_internal(get_kind(reg, CVG_EXTREMUM_TIME, isnull).time, DatumGetTimestampTz(time));
}

CVG_EQUALITY(extremum, numeric, compare_numeric);
CVG_ORDERING(extremum, numeric, compare_numeric);
CVG_EQUALITY(extremum, timestamptz, compare_time);
CVG_ORDERING(extremum, timestamptz, compare_time);
