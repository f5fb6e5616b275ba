/*-------------------------------------------------------------------------
 *
 * vclock_type.c
 *	  Type converge.vclock: the core's bytes in a varlena.
 *
 * Stored values are canonical, so equality and hashing look at bytes only.
 * All functions are strict: NULL in, NULL out.
 *
 * The causal operators (< <= > >=) are a partial order and therefore cannot
 * serve a btree; its operator class has operators of its own (*< *<= *>=
 * *>), as the server has for record images.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "mb/pg_wchar.h"
#include "utils/builtins.h"
#include "utils/jsonb.h"
#include "utils/numeric.h"

#include "core/base/vclock.h"
#include "node/backend/errors.h"
#include "types/types.h"

#define TYPE_NAME "converge.vclock"

CVG_FUNCTION(vclock_in)
{
	char	   *text = PG_GETARG_CSTRING(0);
	CvgBuf		buf = cvg_new_varlena();
	CvgError	err;

	if (cvg_vclock_parse(text, &buf, &err) != CVG_OK)
	{
		cvg_report_input_error(&err, TYPE_NAME, text, fcinfo->context);
		PG_RETURN_NULL();
	}
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}

CVG_FUNCTION(vclock_out)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_vclock_print(PG_GETARG_CVG_SLICE(0), &buf);
	cvg_put_u8(&buf, '\0');
	PG_RETURN_CSTRING((char *) buf.data);
}

/*
 * Core reads no bytes at all as the empty clock; here that would be a second
 * form of it.  Core also takes any high byte in a replica id, since states
 * travel between encodings, but what a user sends must be text.
 */
CVG_FUNCTION(vclock_recv)
{
	CvgSlice	bytes = cvg_recv_slice((StringInfo) PG_GETARG_POINTER(0));
	CvgError	err = {CVG_E_TRUNCATED, 0};

	if (bytes.len == 0 || cvg_vclock_validate(bytes, &err) != CVG_OK)
		cvg_report_input_error(&err, TYPE_NAME, NULL, NULL);
	cvg_vclock_foreach(e, bytes)
		(void) pg_verifymbstr((const char *) e.id.data, (int) e.id.len, false);
	return cvg_varlena_copy(bytes);
}

CVG_BYTES_FUNCTIONS(vclock);

static void
report_bad_id(CvgSlice id)
{
	ereport(ERROR,
			(errcode(cvg_errcode_input(CVG_E_BAD_ID)),
			 errmsg("invalid replica id \"%.*s\"",
					CVG_SLICE_ARGS(id)),
			 errdetail("A replica id must be 1 to %d bytes long and contain only letters, "
					   "digits, \"_\", \"-\", \".\", and \"~\".",
					   CVG_MAX_REPLICA_ID)));
}

static void
report_too_large(void)
{
	ereport(ERROR,
			(errcode(cvg_errcode_input(CVG_E_LIMIT)),
			 errmsg("vector clock would have too many entries"),
			 errdetail("A vector clock can have at most %d entries.",
					   CVG_MAX_CLOCK)));
}

CVG_FUNCTION(vclock_increment)
{
	CvgSlice	clock = PG_GETARG_CVG_SLICE(0);
	CvgSlice	id = PG_GETARG_CVG_SLICE(1);
	int64		by = PG_GETARG_INT64(2);
	CvgBuf		buf = cvg_new_varlena();
	CvgStatus	status = cvg_vclock_increment(clock, id, by, &buf);

	if (status == CVG_E_BAD_ID)
		report_bad_id(id);
	if (status == CVG_E_LIMIT)
		report_too_large();
	if (status == CVG_E_OVERFLOW)
		ereport(ERROR,
				(errcode(cvg_errcode_input(status)),
				 errmsg("vector clock entry out of range"),
				 errdetail("Entry \"%s\" cannot be incremented by %lld.", cvg_slice_string(id), (long long) by)));
	if (status == CVG_E_FORBIDDEN)
		ereport(ERROR,
				(errcode(cvg_errcode_input(status)),
				 errmsg("cannot increment a vector clock by a negative number"),
				 errdetail("The increment for entry \"%s\" was %lld.", cvg_slice_string(id), (long long) by)));
	if (status != CVG_OK)
		elog(ERROR, "unexpected vector clock status %d", (int) status);
	return cvg_varlena_finish(&buf);
}

/* Usually one side covers the other, and is returned without a copy, so an aggregate keeps its state. */
CVG_FUNCTION(vclock_merge)
{
	CvgSlice	a = PG_GETARG_CVG_SLICE(0);
	CvgSlice	b = PG_GETARG_CVG_SLICE(1);
	CvgOrder	order = cvg_vclock_compare(a, b);
	CvgBuf		buf;

	if (order != CVG_CONCURRENT)
		return PG_GETARG_DATUM(order == CVG_BEFORE ? 1 : 0);
	cvg_varlena_begin(&buf);
	if (cvg_vclock_join(a, b, &buf) != CVG_OK)
		report_too_large();
	return cvg_varlena_finish(&buf);
}

/* An invalid id is simply absent. */
CVG_EXPRESSION(vclock_value, Int64GetDatum(cvg_vclock_get(PG_GETARG_CVG_SLICE(0), PG_GETARG_CVG_SLICE(1))));

static int
causal_order(CvgSlice a, CvgSlice b)
{
	return (int) cvg_vclock_compare(a, b);
}

#define ORDER		((CvgOrder) cvg_compare_args(fcinfo, causal_order))

static bool
is_or_equal(CvgOrder order, CvgOrder wanted)
{
	return order == wanted || order == CVG_EQUAL;
}

CVG_EXPRESSION(vclock_compare, CStringGetTextDatum(cvg_order_name(ORDER)));
CVG_PREDICATE(vclock_eq, ORDER == CVG_EQUAL);
CVG_PREDICATE(vclock_ne, ORDER != CVG_EQUAL);
CVG_PREDICATE(vclock_lt, ORDER == CVG_BEFORE);
CVG_PREDICATE(vclock_gt, ORDER == CVG_AFTER);
CVG_PREDICATE(vclock_le, is_or_equal(ORDER, CVG_BEFORE));
CVG_PREDICATE(vclock_ge, is_or_equal(ORDER, CVG_AFTER));
CVG_PREDICATE(vclock_concurrent, ORDER == CVG_CONCURRENT);

CVG_SORT_FUNCTIONS(vclock, cvg_vclock_cmp_total);

/* {"london": 5, "paris": 3} */
CVG_FUNCTION(vclock_to_jsonb)
{
	CvgJsonbState state = {0};

	cvg_push_jsonb_value(&state, WJB_BEGIN_OBJECT, NULL);
	cvg_vclock_foreach(e, PG_GETARG_CVG_SLICE(0))
	{
		JsonbValue	key = {jbvString, {.string = {(int) e.id.len, (char *) e.id.data}}};
		JsonbValue	value = {jbvNumeric, {.numeric = int64_to_numeric(e.value)}};

		cvg_push_jsonb_value(&state, WJB_KEY, &key);
		cvg_push_jsonb_value(&state, WJB_VALUE, &value);
	}
	cvg_push_jsonb_value(&state, WJB_END_OBJECT, NULL);
	PG_RETURN_JSONB_P(JsonbValueToJsonb(state.result));
}

/* The number as 0 .. 2^63-1, or an error that names the key. */
static int64
jsonb_clock_value(CvgSlice id, const JsonbValue *v)
{
	Datum		number = v->type == jbvNumeric ? NumericGetDatum(v->val.numeric) : (Datum) 0;
	Datum		zero = NumericGetDatum(int64_to_numeric(0));
	Datum		max = NumericGetDatum(int64_to_numeric(PG_INT64_MAX));

	if (v->type != jbvNumeric ||
		DatumGetBool(DirectFunctionCall2(numeric_ne, number, DirectFunctionCall2(numeric_trunc, number, Int32GetDatum(0)))))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("cannot cast jsonb to type %s", TYPE_NAME),
				 errdetail("The value of key \"%.*s\" is not an integer.", CVG_SLICE_ARGS(id))));
	if (DatumGetBool(DirectFunctionCall2(numeric_lt, number, zero)) ||
		DatumGetBool(DirectFunctionCall2(numeric_gt, number, max)))
		ereport(ERROR,
				(errcode(ERRCODE_NUMERIC_VALUE_OUT_OF_RANGE),
				 errmsg("value out of range for type %s", TYPE_NAME),
				 errdetail("The value of key \"%.*s\" is not between 0 and %lld.",
						   CVG_SLICE_ARGS(id),
						   (long long) PG_INT64_MAX)));
	return DatumGetInt64(DirectFunctionCall1(numeric_int8, number));
}

CVG_FUNCTION(vclock_from_jsonb)
{
	Jsonb	   *json = PG_GETARG_JSONB_P(0);
	JsonbIterator *it = JsonbIteratorInit(&json->root);
	CvgClockEntry *entries = cvg_array_alloc(JB_ROOT_COUNT(json), sizeof(CvgClockEntry));
	CvgBuf		buf = cvg_new_varlena();
	JsonbValue	v;
	int			n;

	if (!JB_ROOT_IS_OBJECT(json))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("cannot cast jsonb to type %s", TYPE_NAME),
				 errdetail("The value is not an object.")));
	(void) JsonbIteratorNext(&it, &v, true);	/* the opening brace */
	for (n = 0; JsonbIteratorNext(&it, &v, true) == WJB_KEY; n++)
	{
		entries[n].id = cvg_slice(v.val.string.val, v.val.string.len);
		if (!cvg_replica_id_valid(entries[n].id))
			report_bad_id(entries[n].id);
		(void) JsonbIteratorNext(&it, &v, true);
		entries[n].value = jsonb_clock_value(entries[n].id, &v);
	}

	/* ids and values are checked, keys of an object are unique */
	if (cvg_vclock_from_entries(entries, n, &buf) != CVG_OK)
		report_too_large();
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}
