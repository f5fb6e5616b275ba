/*-------------------------------------------------------------------------
 *
 * crdt_type.c
 *	  What the SQL functions of all CRDT types share.
 *
 * A value is the bytes of core in a varlena.  Input makes sure that they are
 * valid and canonical, so equality and hashing need only look at bytes.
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
#include "common/hashfn.h"
#include "mb/pg_wchar.h"
#include "utils/syscache.h"
#include "utils/tuplestore.h"

#include "core/crdt/ormap.h"
#include "node/backend/errors.h"
#include "types/crdt_type.h"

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

void		(*cvg_dot_source) (CvgStamp after, int n, CvgDot *dot) = NULL;

CvgDot
cvg_dots_after(CvgStamp after, int n)
{
	CvgDot		dot;

	if (cvg_dot_source == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("pg_converge must be loaded via shared_preload_libraries"),
				 errdetail("Updating a mergeable data type requires the identity and the clock of this node."),
				 errhint("Add pg_converge to shared_preload_libraries and restart the server.")));
	cvg_dot_source(after, n, &dot);
	return dot;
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
		elog(ERROR, "unexpected status %d of an operation on type %s", (int) status, cvg_crdt_type_name(value));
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

/* --- input and output ---------------------------------------------------- */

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

/* Raise an error for a document, at any depth of a map, unless the database is UTF-8. */
static void
check_documents(CvgSlice value)
{
	CvgMapEntry e;

	if (value.data[1] == CVG_CRDT_DOCUMENT)
		cvg_require_utf8();
	if (value.data[1] != CVG_CRDT_ORMAP || GetDatabaseEncoding() == PG_UTF8)
		return;
	for (CvgReader r = cvg_map_begin(value); cvg_map_next(&r, &e);)
		check_documents(e.ops == &cvg_ormap_ops ? e.value : e.ops->bottom);
}

/*
 * Append a register with its payloads as the server prints them.  In a text
 * form they may be spelled in any way; in bytes they must be right already.
 */
static void
canonize_register(CvgSlice reg, void *from_text, CvgBuf *out)
{
	CvgReader	r = cvg_dotted_begin(reg);
	CvgDotted	item;

	cvg_put_bytes(out, reg.data, r.pos);
	while (cvg_dotted_next(&r, &item))
	{
		MemoryContext scratch = cvg_scratch_context();
		MemoryContext old = MemoryContextSwitchTo(scratch);
		CvgSlice	canonical = cvg_jsonb_text(DatumGetJsonbP(cvg_text_jsonb(item.payload)));
		CvgError	err = {CVG_E_NOT_CANONICAL, item.payload.data - reg.data};

		MemoryContextSwitchTo(old);
		if (!*(bool *) from_text && !cvg_slice_eq(item.payload, canonical))
			cvg_report_input_error(&err, cvg_crdt_type_name(reg), NULL, NULL);
		item.payload = canonical;
		cvg_dotted_put(out, &item);
		MemoryContextDelete(scratch);
	}
}

/* The datum for a value from outside, after checking what is opaque to core. */
static Datum
accept_value(CvgSlice value, bool from_text)
{
	CvgBuf		buf = cvg_new_varlena();

	check_documents(value);
	if (value.data[1] == CVG_CRDT_LWWREG || value.data[1] == CVG_CRDT_MVREG)
		canonize_register(value, &from_text, &buf);
	else if (value.data[1] == CVG_CRDT_ORMAP)
		cvg_map_rewrite_registers(value, canonize_register, &from_text, &buf);
	else
		cvg_print_slice(&buf, value);
	return cvg_crdt_result(cvg_crdt_finish(CVG_OK, VARHDRSZ, &buf), value, &buf);
}

/*
 * The text form of some empty values is also a plain form ({} for a cart).  It
 * is taken as plain, so that assigning it empties a column, unless the type has
 * no reset and would refuse that.
 */
static bool
is_plain_empty(const CvgCrdtOps *ops, CvgSlice text, CvgSlice value)
{
	CvgDotSupply dots = cvg_dummy_dots();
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
 * A text form or a plain form.  If it is neither, the error is about the first.
 *
 * A text form that ends in a space is of a plain value.  Without that mark, a
 * dumped CHECK (n <> '5') would change its meaning.  An extremum has no history
 * and needs no mark: its text form is the plain value.
 */
Datum
cvg_crdt_in_arg(FunctionCallInfo fcinfo, const CvgCrdtOps *ops)
{
	CvgSlice	text = cvg_slice_cstring(PG_GETARG_CSTRING(0));
	CvgDotSupply dots = cvg_dot_supply(0);
	CvgStatus	status;
	CvgError	err;
	CvgBuf		buf = cvg_new_buf();
	Datum		result;

	status = cvg_crdt_parse(ops, text, &buf, &err);
	/* a long number looks like a bad replica id, and an array may repeat an element */
	if (status == CVG_E_SYNTAX || status == CVG_E_BAD_ID || status == CVG_E_DUPLICATE)
		status = cvg_crdt_parse_plain(ops, text, &dots, &buf, NULL);
	else if (status == CVG_OK && is_plain_empty(ops, text, cvg_buf_slice(&buf)))
		cvg_crdt_set_plain(&buf, 0);
	if (status != CVG_OK)
	{
		cvg_report_input_error(&err, cvg_crdt_type_name(ops->bottom), PG_GETARG_CSTRING(0), fcinfo->context);
		PG_RETURN_NULL();
	}
	if (cvg_is_extremum(ops->bottom) || (text.len > 0 && text.data[text.len - 1] == ' '))
		cvg_crdt_set_plain(&buf, 0);
	result = accept_value(cvg_buf_slice(&buf), true);
	cvg_buf_free(&buf);
	return result;
}

Datum
cvg_crdt_out_arg(FunctionCallInfo fcinfo)
{
	CvgSlice	value = PG_GETARG_CVG_SLICE(0);
	CvgBuf		buf = cvg_new_buf();

	cvg_crdt_print(value, &buf);
	if (cvg_crdt_is_plain(value) && !cvg_is_extremum(value))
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
	CvgBuf		buf = cvg_new_buf();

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
cvg_crdt_recv_arg(FunctionCallInfo fcinfo, const CvgCrdtOps *ops)
{
	CvgSlice	bytes = cvg_recv_slice((StringInfo) PG_GETARG_POINTER(0));
	CvgError	err;

	if (cvg_crdt_validate(ops, bytes, &err) != CVG_OK)
		cvg_report_input_error(&err, cvg_crdt_type_name(ops->bottom), NULL, NULL);
	verify_encoding(bytes);
	return accept_value(bytes, false);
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

/* Hashes tag and body; flags do not count. */
uint64
cvg_crdt_hash_arg(FunctionCallInfo fcinfo, uint64 seed)
{
	CvgSlice	value = PG_GETARG_CVG_SLICE(0);

	return DatumGetUInt64(hash_any_extended(value.data + CVG_CRDT_HEADER, (int) (value.len - CVG_CRDT_HEADER),
											seed + value.data[1]));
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
