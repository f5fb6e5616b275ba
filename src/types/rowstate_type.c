/*-------------------------------------------------------------------------
 *
 * rowstate_type.c
 *	  Type converge.row_state: the bytes of core/row/rowstate.h in a varlena.
 *
 * Nobody writes a row state by hand: the text form is the bytes in hex, so
 * that a dump can be restored, and converge.describe() is what people read.
 * converge.row_version has the same bytes; row_state.sql says how the two compare.
 * All functions are strict: NULL in, NULL out.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "mb/pg_wchar.h"
#include "utils/builtins.h"
#include "utils/timestamp.h"

#include "core/base/json.h"
#include "core/row/rowstate.h"
#include "types/types.h"

#define TYPE_NAME "converge.row_state"

/*
 * Check bytes from outside; false after a soft error.  Core takes no bytes at
 * all for "no row", which is not a value of the type.  Ids must be text in this
 * database's encoding.
 */
static bool
accept_state(CvgSlice state, Node *escontext)
{
	CvgError	err = {CVG_E_TRUNCATED, 0};
	CvgBuf		buf = cvg_new_buf();

	if (state.len == 0 || cvg_rowstate_validate(state, &err) != CVG_OK)
	{
		cvg_report_input_error(&err, TYPE_NAME, NULL, escontext);
		return false;
	}
	cvg_rowstate_print(state, &buf);
	(void) pg_verifymbstr((char *) buf.data, (int) buf.len, false);
	cvg_buf_free(&buf);
	return true;
}

/* Append the bytes of \x... */
static CvgStatus
parse_hex(const char *text, CvgBuf *out, CvgError *err)
{
	const char *p = text;

	if (p[0] != '\\' || p[1] != 'x')
		return cvg_fail(err, CVG_E_SYNTAX, 0);
	for (p += 2; *p != '\0'; p += 2)
	{
		int			high = cvg_hex_digit(p[0]);
		int			low = high < 0 ? -1 : cvg_hex_digit(p[1]);

		if (low < 0)
			return cvg_fail(err, CVG_E_SYNTAX, (high < 0 ? p : p + 1) - text);
		cvg_put_u8(out, (uint8) (high << 4 | low));
	}
	return CVG_OK;
}

CVG_FUNCTION(row_state_in)
{
	char	   *text = PG_GETARG_CSTRING(0);
	CvgBuf		buf = cvg_new_varlena();
	CvgError	err;

	if (parse_hex(text, &buf, &err) != CVG_OK)
		cvg_report_input_error(&err, TYPE_NAME, text, fcinfo->context);
	else if (accept_state(cvg_slice(buf.data + VARHDRSZ, buf.len - VARHDRSZ), fcinfo->context))
		return cvg_varlena_finish(&buf);
	PG_RETURN_NULL();
}

CVG_FUNCTION(row_state_out)
{
	CvgSlice	state = PG_GETARG_CVG_SLICE(0);
	char	   *hex = palloc0(2 + state.len * 2 + 1);

	hex[0] = '\\';
	hex[1] = 'x';
	(void) hex_encode((const char *) state.data, state.len, hex + 2);
	PG_RETURN_CSTRING(hex);
}

CVG_FUNCTION(row_state_recv)
{
	CvgSlice	state = cvg_recv_slice((StringInfo) PG_GETARG_POINTER(0));

	(void) accept_state(state, NULL);
	PG_RETURN_DATUM(cvg_varlena_copy(state));
}

CVG_BYTES_FUNCTIONS(row_state);

/* What a function of core appends for the argument, as a varlena. */
static Datum
derived(FunctionCallInfo fcinfo, void (*append) (CvgSlice state, CvgBuf *out))
{
	CvgBuf		buf = cvg_new_varlena();

	append(PG_GETARG_CVG_SLICE(0), &buf);
	return cvg_varlena_finish(&buf);
}

CVG_EXPRESSION(row_state_describe, derived(fcinfo, cvg_rowstate_print));
CVG_EXPRESSION(row_state_clock, derived(fcinfo, cvg_rowstate_clock));
CVG_EXPRESSION(row_state_birth, derived(fcinfo, cvg_rowstate_birth_bytes));

/* NULL for a state without any write. */
CVG_FUNCTION(row_state_writer)
{
	CvgDot		dot = cvg_rowstate_last_write(PG_GETARG_CVG_SLICE(0));

	if (dot.stamp == 0)
		PG_RETURN_NULL();
	return cvg_varlena_copy(dot.replica);
}

/* A stamp is a timestamptz, but has a larger range. */
CVG_FUNCTION(row_state_changed_at)
{
	CvgDot		dot = cvg_rowstate_last_write(PG_GETARG_CVG_SLICE(0));

	if (dot.stamp == 0)
		PG_RETURN_NULL();
	if (!IS_VALID_TIMESTAMP(dot.stamp))
		ereport(ERROR,
				(errcode(ERRCODE_DATETIME_VALUE_OUT_OF_RANGE),
				 errmsg("timestamp out of range"),
				 errdetail("The timestamp of the latest write is %lld.",
						   (long long) dot.stamp)));
	PG_RETURN_TIMESTAMPTZ(dot.stamp);
}

CVG_PREDICATE(row_state_eq, cvg_compare_args(fcinfo, cvg_slice_cmp) == 0);
CVG_PREDICATE(row_state_ne, cvg_compare_args(fcinfo, cvg_slice_cmp) != 0);

/* Any order will do for telling states apart. */
CVG_SORT_FUNCTIONS(row_state, cvg_slice_cmp);

/* The default operator classes of row_state, under which all values are equal. */
CVG_EXPRESSION(alike_sort_cmp, Int32GetDatum(0));
CVG_PREDICATE(alike_sort_lt, false);
CVG_PREDICATE(alike_sort_le, true);
CVG_PREDICATE(alike_sort_gt, false);
CVG_PREDICATE(alike_sort_ge, true);
CVG_EXPRESSION(alike_hash, Int32GetDatum(0));
CVG_EXPRESSION(alike_hash_extended, Int64GetDatum(0));

/* Compare a row_version with a row_state. */
static int
compare_version(CvgSlice version, Datum state, bool *isnull)
{
	return cvg_slice_cmp(version, cvg_datum_slice(state));
}

CVG_EXPRESSION(row_version_in, row_state_in(fcinfo));
CVG_EXPRESSION(row_version_out, row_state_out(fcinfo));
CVG_EXPRESSION(row_version_recv, row_state_recv(fcinfo));
CVG_EXPRESSION(row_version_eq, row_state_eq(fcinfo));
CVG_EXPRESSION(row_version_ne, row_state_ne(fcinfo));
CVG_BYTES_FUNCTIONS(row_version);
CVG_EQUALITY(row_version, row_state, compare_version);
