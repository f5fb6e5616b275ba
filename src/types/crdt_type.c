/*-------------------------------------------------------------------------
 *
 * crdt_type.c
 *	  SQL functions that every CRDT type has.
 *
 * A value is the core's bytes in a varlena.  Stored values are valid and
 * canonical, so equality and hashing look at bytes only.
 *
 * Text inside a value (replica ids, strings, jsonb) is in the encoding of
 * the database; output and input check nothing but that it is text there.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "common/hashfn.h"
#include "mb/pg_wchar.h"
#include "utils/builtins.h"
#include "utils/tuplestore.h"

#include "errors.h"
#include "types/crdt_type.h"

static const char *
qualified_name(const CvgCrdtOps *ops)
{
	return psprintf("converge.%s", ops->name);
}

const char *
cvg_crdt_type_name(CvgSlice value)
{
	return qualified_name(cvg_crdt_ops(value.data[1]));
}

/* Dots for what is only looked at. */
static CvgDot
next_dummy(CvgDotSupply *supply, int n)
{
	CvgDot		dot = {cvg_slice_cstring("parsed"), supply->after + 1};

	supply->after += n;
	return dot;
}

/*
 * Some types write their empty value as a plain one ({} for a cart).  It is
 * taken for that, so that assigning it empties a column; but not where the
 * type cannot go back, and so the plain value would be refused.
 */
static bool
is_plain_empty(const CvgCrdtOps *ops, CvgSlice text, CvgSlice value)
{
	CvgDotSupply dots = {next_dummy, 0};
	CvgBuf		buf;
	bool		result;

	if (ops->reset == NULL || cvg_crdt_latest(value) != 0)
		return false;
	cvg_buf_init(&buf);
	result = cvg_crdt_parse_plain(ops, text, &dots, &buf, NULL) == CVG_OK &&
		cvg_crdt_eq(cvg_buf_slice(&buf), value);
	cvg_buf_free(&buf);
	return result;
}

/*
 * A state, or a plain form.  What is wrong with a text that is neither is
 * said about the state.
 */
static bool
parse_value(const CvgCrdtOps *ops, CvgSlice text, CvgBuf *buf, CvgError *err)
{
	CvgDotSupply dots = cvg_dot_supply(0);
	size_t		start = buf->len;
	CvgStatus	status = cvg_crdt_parse(ops, text, buf, err);

	if (status == CVG_E_SYNTAX)
		status = cvg_crdt_parse_plain(ops, text, &dots, buf, NULL);
	else if (status == CVG_OK &&
			 is_plain_empty(ops, text, cvg_slice(buf->data + start, buf->len - start)))
		cvg_crdt_set_plain(buf, start);
	return status == CVG_OK;
}

Datum
cvg_crdt_plain(Datum value)
{
	((uint8 *) VARDATA_ANY(DatumGetPointer(value)))[2] = CVG_CRDT_PLAIN;
	return value;
}

Datum
cvg_crdt_unchanged(CvgSlice value)
{
	CvgBuf		buf;

	cvg_varlena_begin(&buf);
	cvg_crdt_put_unchanged(value, &buf);
	return cvg_varlena_finish(&buf);
}

/*
 * How a value was made is part of its text, or a dumped CHECK (n <> '5') would mean
 * another thing: a space at the end says that it is plain.  Types without a history
 * need no mark: the text of a state is the plain value.
 */
static bool
is_its_text(const CvgCrdtOps *ops)
{
	return ops->tag == CVG_CRDT_MAXREG || ops->tag == CVG_CRDT_MINREG;
}

Datum
cvg_crdt_in_arg(FunctionCallInfo fcinfo, const CvgCrdtOps *ops,
				CvgCrdtCanonize canonize)
{
	char	   *text = PG_GETARG_CSTRING(0);
	size_t		len = strlen(text);
	CvgBuf		buf;
	CvgError	err;

	cvg_varlena_begin(&buf);
	if (!parse_value(ops, cvg_slice_cstring(text), &buf, &err))
	{
		cvg_report_input_error(&err, qualified_name(ops), text,
							   fcinfo->context);
		PG_RETURN_NULL();
	}
	if (canonize != NULL)
		canonize(&buf, text);
	if (is_its_text(ops) || (len > 0 && text[len - 1] == ' '))
		cvg_crdt_set_plain(&buf, VARHDRSZ);
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}

Datum
cvg_crdt_out_arg(FunctionCallInfo fcinfo)
{
	CvgSlice	value = PG_GETARG_CVG_SLICE(0);
	CvgBuf		buf;

	cvg_buf_init(&buf);
	cvg_crdt_print(value, &buf);
	if (cvg_crdt_is_plain(value) && !is_its_text(cvg_crdt_ops(value.data[1])))
		cvg_put_u8(&buf, ' ');
	cvg_put_u8(&buf, '\0');
	PG_RETURN_CSTRING((char *) buf.data);
}

/*
 * Text inside bytes from outside must be valid in this database's encoding.
 * The printed value has all of that text, and is otherwise ASCII.  Documents
 * are large, and core has checked all but the replica ids at their start.
 */
static void
verify_encoding(CvgSlice value)
{
	CvgReader	r = cvg_crdt_body(value);
	CvgBuf		buf;

	cvg_buf_init(&buf);
	if (value.data[1] != CVG_CRDT_DOCUMENT || GetDatabaseEncoding() != PG_UTF8)
		cvg_crdt_print(value, &buf);
	else
	{
		for (uint64 n = cvg_get_varint(&r); n > 0; n--)
			cvg_print_dot(&buf, cvg_get_replica_id(&r), 0);
	}
	(void) pg_verifymbstr((const char *) buf.data, (int) buf.len, false);
	cvg_buf_free(&buf);
}

Datum
cvg_crdt_recv_arg(FunctionCallInfo fcinfo, const CvgCrdtOps *ops,
				  CvgCrdtCanonize canonize)
{
	CvgSlice	bytes = cvg_recv_slice((StringInfo) PG_GETARG_POINTER(0));
	CvgBuf		buf;
	CvgError	err;

	if (cvg_crdt_validate(ops, bytes, &err) != CVG_OK)
		cvg_report_input_error(&err, qualified_name(ops), NULL, NULL);
	verify_encoding(bytes);
	cvg_varlena_begin(&buf);
	cvg_put_bytes(&buf, bytes.data, bytes.len);
	if (canonize != NULL)
		canonize(&buf, NULL);
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}

Datum
cvg_crdt_send_arg(FunctionCallInfo fcinfo)
{
	CvgBuf		buf;

	/* how a value was made stays here */
	cvg_varlena_begin(&buf);
	cvg_crdt_put_unflagged(PG_GETARG_CVG_SLICE(0), &buf);
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}

Datum
cvg_crdt_empty(const CvgCrdtOps *ops)
{
	CvgBuf		buf;

	cvg_varlena_begin(&buf);
	cvg_crdt_bottom(ops, &buf);
	return cvg_crdt_plain(cvg_varlena_finish(&buf));
}

CvgSlice
cvg_crdt_empty_slice(const CvgCrdtOps *ops)
{
	return cvg_varlena_slice((struct varlena *)
							 DatumGetPointer(cvg_crdt_empty(ops)));
}

void
cvg_crdt_check_status(CvgStatus status, CvgSlice value)
{
	switch (status)
	{
		case CVG_OK:
			break;
		case CVG_E_OVERFLOW:
			ereport(ERROR,
					(errcode(cvg_errcode_input(status)),
					 errmsg("bigint out of range")));
			break;
		case CVG_E_LIMIT:
			ereport(ERROR,
					(errcode(cvg_errcode_input(status)),
					 errmsg("value of type %s would be too large",
							cvg_crdt_type_name(value)),
					 errdetail("A value has at most %zu bytes.",
							   CVG_CRDT_MAX_BYTES)));
			break;
		default:
			elog(ERROR, "unexpected status %d of an operation on type %s",
				 (int) status, cvg_crdt_type_name(value));
	}
}

/* Equal arguments are common, and then nothing is copied. */
Datum
cvg_crdt_merge_args(FunctionCallInfo fcinfo)
{
	CvgSlice	a = PG_GETARG_CVG_SLICE(0);
	CvgSlice	b = PG_GETARG_CVG_SLICE(1);
	CvgBuf		buf;

	if (cvg_slice_eq(a, b) && !cvg_crdt_is_plain(a))
		PG_RETURN_DATUM(PG_GETARG_DATUM(0));
	cvg_varlena_begin(&buf);
	cvg_crdt_check_status(cvg_crdt_merge(a, b, &buf), a);
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}

Datum
cvg_crdt_delta_args(FunctionCallInfo fcinfo)
{
	CvgSlice	old = PG_GETARG_CVG_SLICE(0);
	CvgSlice	new = PG_GETARG_CVG_SLICE(1);
	CvgBuf		buf;

	cvg_varlena_begin(&buf);
	cvg_crdt_check_status(cvg_crdt_delta(old, new, &buf), old);
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}

/*
 * Is argument "low" below or equal to argument "high" in the lattice?  A plain value
 * is compared as such.
 */
bool
cvg_crdt_le_args(FunctionCallInfo fcinfo, int low, int high)
{
	CvgSlice	a = PG_GETARG_CVG_SLICE(low);
	CvgSlice	b = PG_GETARG_CVG_SLICE(high);
	CvgOrder	order;

	if (cvg_crdt_is_plain(a) || cvg_crdt_is_plain(b))
		return cvg_crdt_reads_le(a, b);
	order = cvg_crdt_compare(a, b);
	return order == CVG_EQUAL || order == CVG_BEFORE;
}

bool
cvg_crdt_eq_args(FunctionCallInfo fcinfo)
{
	struct varlena *a = PG_GETARG_VARLENA_PP(0);
	struct varlena *b = PG_GETARG_VARLENA_PP(1);
	bool		equal = cvg_crdt_eq(cvg_varlena_slice(a),
									cvg_varlena_slice(b));

	PG_FREE_IF_COPY(a, 0);
	PG_FREE_IF_COPY(b, 1);
	return equal;
}

/* Tag and body: the flags do not count. */
static uint64
hash_state(CvgSlice value, uint64 seed)
{
	return DatumGetUInt64(hash_any_extended(value.data + CVG_CRDT_HEADER,
											(int) (value.len - CVG_CRDT_HEADER),
											seed + value.data[1]));
}

Datum
cvg_crdt_hash_arg(FunctionCallInfo fcinfo)
{
	PG_RETURN_INT32((int32) hash_state(PG_GETARG_CVG_SLICE(0), 0));
}

Datum
cvg_crdt_hash_extended_arg(FunctionCallInfo fcinfo)
{
	PG_RETURN_INT64((int64) hash_state(PG_GETARG_CVG_SLICE(0),
									   (uint64) PG_GETARG_INT64(1)));
}

Datum
cvg_crdt_reset_arg(FunctionCallInfo fcinfo)
{
	CvgSlice	value = PG_GETARG_CVG_SLICE(0);
	CvgBuf		buf;

	cvg_varlena_begin(&buf);
	cvg_crdt_check_status(cvg_crdt_reset(value, &buf), value);
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}

ReturnSetInfo *
cvg_srf_begin(FunctionCallInfo fcinfo)
{
	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	return (ReturnSetInfo *) fcinfo->resultinfo;
}

void
cvg_srf_put(ReturnSetInfo *rsi, const Datum *values, const bool *nulls)
{
	static const bool no_nulls[8] = {false};

	Assert(nulls != NULL || rsi->setDesc->natts <= lengthof(no_nulls));
	tuplestore_putvalues(rsi->setResult, rsi->setDesc, (Datum *) values,
						 (bool *) (nulls != NULL ? nulls : no_nulls));
}

Datum
cvg_id_text(CvgSlice id)
{
	return PointerGetDatum(cstring_to_text_with_len((const char *) id.data,
													(int) id.len));
}
