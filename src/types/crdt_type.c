/*-------------------------------------------------------------------------
 *
 * crdt_type.c
 *	  What the SQL functions of all CRDT types share.
 *
 * A value is the bytes of core in a varlena.  Input makes sure that they are
 * valid and canonical, so comparing and hashing states need only look at bytes.
 *
 * Text inside a value (replica ids, strings, jsonb) is in the database
 * encoding.  The payload of a register is a jsonb as the server prints it,
 * which is the same bytes on every node.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "catalog/namespace.h"
#include "catalog/pg_type.h"
#include "mb/pg_wchar.h"
#include "utils/syscache.h"
#include "utils/tuplestore.h"

#include "node/backend/errors.h"
#include "types/crdt_type.h"
#include "types/local_dots.h"

const CvgCrdtOps *
cvg_crdt_type_ops(Oid type)
{
	HeapTuple	tuple = SearchSysCache1(TYPEOID, ObjectIdGetDatum(type));
	const CvgCrdtOps *ops = NULL;
	Form_pg_type form;

	if (!HeapTupleIsValid(tuple))
		return NULL;
	form = (Form_pg_type) GETSTRUCT(tuple);
	if (form->typtype == TYPTYPE_BASE && form->typnamespace == get_namespace_oid("converge", true))
		ops = cvg_crdt_ops_by_name(cvg_slice_cstring(NameStr(form->typname)));
	ReleaseSysCache(tuple);
	return ops;
}

const char *
cvg_crdt_type_name(CvgSlice value)
{
	return psprintf("converge.%s", cvg_crdt_ops_of(value)->name);
}

/* --- dots ---------------------------------------------------------------- */

bool		(*cvg_dot_source) (CvgStamp after, int n, CvgDot *dot) = NULL;

CvgDot
cvg_dots_after(CvgStamp after, int n)
{
	CvgDot		dot;

	if (cvg_dot_source != NULL && cvg_dot_source(after, n, &dot))
		return dot;
	return cvg_local_dots(after, n);
}

static CvgDot
next_dots(CvgDotSupply *supply, int n)
{
	return cvg_dots_after(supply->after, n);
}

CvgDotSupply
cvg_dot_supply(CvgStamp after)
{
	return (CvgDotSupply) {next_dots, after};
}

/* --- results ------------------------------------------------------------- */

void
cvg_crdt_check_status(CvgStatus status, CvgSlice value)
{
	if (status == CVG_E_OVERFLOW)
		ereport(ERROR,
				(errcode(cvg_errcode_input(status)),
				 errmsg("bigint out of range")));
	if (status == CVG_E_LIMIT)
		ereport(ERROR,
				(errcode(cvg_errcode_input(status)),
				 errmsg("value of type %s would be too large", cvg_crdt_type_name(value)),
				 errdetail("A value can be at most %zu bytes.", CVG_CRDT_MAX_BYTES)));
	if (status == CVG_E_MALFORMED)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("value of type %s is inconsistent", cvg_crdt_type_name(value)),
				 errdetail("Two of its parts claim to come from the same write."),
				 errhint("Create a new value from its content.")));
	if (status != CVG_OK)
		elog(ERROR, "unexpected status %d of an operation on type %s", (int) status,
			 cvg_crdt_type_name(value));
}

Datum
cvg_crdt_result(CvgStatus status, CvgSlice value, CvgBuf *buf)
{
	cvg_crdt_check_status(status, value);
	return cvg_varlena_finish(buf);
}

Datum
cvg_crdt_unchanged(CvgSlice value)
{
	return cvg_crdt_flagged(cvg_varlena_copy(value), cvg_crdt_is_made(value) ? CVG_CRDT_MADE : 0);
}

Datum
cvg_crdt_flagged(Datum value, uint8 flags)
{
	((uint8 *) VARDATA_ANY(DatumGetPointer(value)))[2] = flags;
	return value;
}

CvgSlice
cvg_jsonb_text(Jsonb *json)
{
	StringInfoData text;

	initStringInfo(&text);
	(void) JsonbToCString(&text, &json->root, VARSIZE(json));
	return cvg_slice(text.data, text.len);
}

Datum
cvg_text_jsonb(CvgSlice json)
{
	return DirectFunctionCall1(jsonb_in, CStringGetDatum(cvg_slice_string(json)));
}

Datum
cvg_value_jsonb(CvgSlice value)
{
	CvgBuf		json = cvg_new_buf();

	cvg_crdt_print_plain(value, &json);
	return cvg_text_jsonb(cvg_buf_slice(&json));
}

ReturnSetInfo *
cvg_srf_begin(FunctionCallInfo fcinfo)
{
	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	return (ReturnSetInfo *) fcinfo->resultinfo;
}

void
cvg_srf_put(ReturnSetInfo *rsi, Datum *values)
{
	bool		nulls[8] = {false};

	Assert(rsi->setDesc->natts <= lengthof(nulls));
	tuplestore_putvalues(rsi->setResult, rsi->setDesc, values, nulls);
}

Datum
cvg_srf_texts(FunctionCallInfo fcinfo, CvgSetIter it)
{
	ReturnSetInfo *rsi = cvg_srf_begin(fcinfo);
	CvgSlice	element;

	while (cvg_set_next(&it, &element))
	{
		Datum		value = cvg_varlena_copy(element);

		cvg_srf_put(rsi, &value);
		pfree(DatumGetPointer(value));
	}
	return (Datum) 0;
}

void
cvg_require_utf8(void)
{
	if (GetDatabaseEncoding() != PG_UTF8)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("type %s requires database encoding UTF8",
						"converge.document"),
				 errdetail("The encoding of this database is %s.",
						   GetDatabaseEncodingName())));
}

/* --- the lattice --------------------------------------------------------- */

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
	return cvg_crdt_result(cvg_crdt_merge(a, b, &buf), a, &buf);
}

Datum
cvg_crdt_delta_args(FunctionCallInfo fcinfo)
{
	CvgSlice	old = PG_GETARG_CVG_SLICE(0);
	CvgSlice	new = PG_GETARG_CVG_SLICE(1);
	CvgBuf		buf = cvg_new_varlena();

	return cvg_crdt_result(cvg_crdt_delta(old, new, &buf), old, &buf);
}

Datum
cvg_crdt_reset_arg(FunctionCallInfo fcinfo)
{
	CvgSlice	value = PG_GETARG_CVG_SLICE(0);
	CvgBuf		buf = cvg_new_varlena();

	return cvg_crdt_result(cvg_crdt_reset(value, &buf), value, &buf);
}

bool
cvg_draw_again(CvgDraw *draw, CvgStatus status)
{
	if (status != CVG_E_FORBIDDEN || draw->again)
		return false;
	draw->dot = cvg_draw_dots(draw->value, draw->n);
	draw->again = true;
	return true;
}
