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

/* Return 1 or -1 for an infinite number or time, and 0 for any other value. */
static int
infinite_sign(CvgExtremum e)
{
	if (e.kind == CVG_EXTREMUM_TIME)
		return TIMESTAMP_IS_NOEND(e.time) - TIMESTAMP_IS_NOBEGIN(e.time);
	return cvg_slice_eq(e.number, cvg_slice_cstring("Infinity")) -
		cvg_slice_eq(e.number, cvg_slice_cstring("-Infinity"));
}

/* If a register holds an infinity, return it as a number or time ("kind"); else as it is. */
static CvgSlice
as_kind(CvgSlice reg, CvgExtremumKind kind)
{
	CvgExtremum e = cvg_extremum_get(reg);
	CvgSlice	empty = cvg_crdt_ops_of(reg)->bottom;
	int			sign = e.kind == kind || kind == CVG_EXTREMUM_EMPTY ? 0 : infinite_sign(e);
	CvgBuf		buf;

	if (sign == 0)
		return reg;
	cvg_buf_init(&buf);
	if (kind == CVG_EXTREMUM_TIME)
		(void) cvg_extremum_see_time(empty, sign > 0 ? DT_NOEND : DT_NOBEGIN, &buf);
	else
		(void) cvg_extremum_see_number(empty, cvg_slice_cstring(sign > 0 ? "Infinity" : "-Infinity"), &buf);
	cvg_crdt_set_plain(&buf, 0);
	return cvg_buf_slice(&buf);
}

CvgSlice
cvg_extremum_like(CvgSlice value, CvgSlice other)
{
	return as_kind(value, cvg_extremum_get(other).kind);
}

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

CvgSlice
cvg_extremum_assigned(CvgSlice old, CvgSlice new)
{
	CvgExtremumKind kind;
	bool		empty;

	new = cvg_extremum_like(new, old);
	kind = cvg_extremum_get(new).kind;

	/* an infinity in the column may be of the other kind, if the new value replaces it */
	if (kind != CVG_EXTREMUM_EMPTY &&
		(infinite_sign(cvg_extremum_get(old)) == 0 || cvg_crdt_compare(old, new) != CVG_BEFORE))
		(void) get_kind(old, kind, &empty);
	return new;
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
	CvgExtremum e = get_kind(as_kind(reg, CVG_EXTREMUM_NUMBER), CVG_EXTREMUM_NUMBER, isnull);

	if (*isnull)
		return (Datum) 0;
	return DirectFunctionCall3(numeric_in, CStringGetDatum(cvg_slice_string(e.number)),
							   ObjectIdGetDatum(InvalidOid), Int32GetDatum(-1));
}

static TimestampTz
get_time(CvgSlice reg, bool *isnull)
{
	return get_kind(as_kind(reg, CVG_EXTREMUM_TIME), CVG_EXTREMUM_TIME, isnull).time;
}

CVG_EXPRESSION(extremum_to_numeric, get_numeric(PG_GETARG_CVG_SLICE(0), &fcinfo->isnull));
CVG_EXPRESSION(extremum_to_timestamptz, TimestampTzGetDatum(get_time(PG_GETARG_CVG_SLICE(0), &fcinfo->isnull)));

static int
compare_numeric(CvgSlice reg, Datum number, bool *isnull)
{
	Datum		value = get_numeric(reg, isnull);

	return *isnull ? 0 : DatumGetInt32(DirectFunctionCall2(numeric_cmp, value, number));
}

static int
compare_time(CvgSlice reg, Datum time, bool *isnull)
{
	return timestamp_cmp_internal(get_time(reg, isnull), DatumGetTimestampTz(time));
}

CVG_EQUALITY(extremum, numeric, compare_numeric);
CVG_ORDERING(extremum, numeric, compare_numeric);
CVG_EQUALITY(extremum, timestamptz, compare_time);
CVG_ORDERING(extremum, timestamptz, compare_time);

/* The transition of sum() and avg().  An empty register is left out, as NULL is. */
CVG_FUNCTION(extremum_accum)
{
	NullableDatum value = {(Datum) 0, PG_ARGISNULL(1)};

	if (!value.isnull)
		value.value = get_numeric(PG_GETARG_CVG_SLICE(1), &value.isnull);
	return cvg_call_transition(fcinfo, numeric_avg_accum, value);
}
