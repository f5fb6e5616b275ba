/*-------------------------------------------------------------------------
 *
 * plain_input.c
 *	  Reading a value of a CRDT type from the text or bytes of its plain type.
 *
 * plain_input.h defines plain types and states, and describes the exported functions.
 *
 * This file parses nothing itself.  The plain type's own input or receive function reads the value,
 * so every spelling that the server accepts means the same for our types, under the same settings.
 *
 * An extremum (maxreg or minreg) has two plain types.  Its input is read as a numeric if possible,
 * and otherwise as a timestamptz.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/optimizer.h"
#include "utils/builtins.h"
#include "utils/datetime.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"

#include "core/crdt/counter.h"
#include "core/crdt/document.h"
#include "core/crdt/extremum.h"
#include "types/crdt_type.h"
#include "types/mangled.h"
#include "types/plain_input.h"

/* Return the plain type of a CRDT type.  For an extremum that is numeric. */
static Oid
plain_type(const CvgCrdtOps *ops)
{
	if (ops->counter != NULL)
		return INT8OID;
	if (ops->set != NULL)
		return TEXTARRAYOID;
	if (cvg_is_extremum(ops->bottom))
		return NUMERICOID;
	if (ops->tag == CVG_CRDT_EWFLAG || ops->tag == CVG_CRDT_DWFLAG)
		return BOOLOID;
	return ops->tag == CVG_CRDT_DOCUMENT ? TEXTOID : JSONBOID;
}

/* --- from a plain value to ours ------------------------------------------ */

/*
 * Append to "out" a new CRDT value whose content is "plain", a datum of the plain type "type".
 * Returns CVG_E_MALFORMED if the CRDT type cannot hold that content.
 */
static CvgStatus
build_value(const CvgCrdtOps *ops, Oid type, Datum plain, CvgDotSupply *dots, CvgBuf *out)
{
	switch (type)
	{
		case INT8OID:
			/* of the counters, only a pncounter can be negative */
			if (DatumGetInt64(plain) < 0 && ops->tag != CVG_CRDT_PNCOUNTER)
				return CVG_E_MALFORMED;
			return cvg_counter_change(ops->bottom, DatumGetInt64(plain), dots, out);
		case TEXTARRAYOID:
			if (array_contains_nulls(DatumGetArrayTypeP(plain)))
				return CVG_E_MALFORMED;
			return cvg_set_change_to(ops->bottom,
									 cvg_array_elements(DatumGetArrayTypeP(plain), NULL), dots,
									 out);
		case NUMERICOID:
			plain = DirectFunctionCall1(numeric_out, plain);
			return cvg_extremum_see_number(ops->bottom, cvg_slice_cstring(DatumGetCString(plain)),
										   out);
		case TIMESTAMPTZOID:
			return cvg_extremum_see_time(ops->bottom, DatumGetTimestampTz(plain), out);
		case BOOLOID:
			return cvg_crdt_from_json(
				ops, cvg_slice_cstring(DatumGetBool(plain) ? "true" : "false"), dots, out);
		case TEXTOID:
			return cvg_document_new(cvg_datum_slice(plain), dots, out);
		default:
			Assert(type == JSONBOID);
			return cvg_crdt_from_json(ops, cvg_jsonb_text(DatumGetJsonbP(plain)), dots, out);
	}
}

/* Return the error detail that says which plain values a CRDT type can hold. */
static const char *
describe_restriction(const CvgCrdtOps *ops)
{
	if (ops->counter != NULL)
		return "The value must not be negative.";
	if (ops->set != NULL)
		return "Elements must not be null. The word NULL needs double quotes.";
	if (ops->tag == CVG_CRDT_CART)
		return "The value must be an object whose values are non-negative integers.";
	return "The value must be an object.";
}

/* Check that a datum of the plain type "type" has no history in it (mangled.h). */
static bool
check_content(const CvgCrdtOps *ops, Oid type, Datum plain, Node *escontext)
{
	if (type == TEXTARRAYOID)
		return cvg_check_elements(ops, cvg_array_elements(DatumGetArrayTypeP(plain), NULL),
								  escontext);
	if (type == TEXTOID)
		return cvg_check_text(cvg_datum_slice(plain), escontext);
	return type != JSONBOID || cvg_check_json(ops, DatumGetJsonbP(plain), escontext);
}

/*
 * Return a datum of the plain type "type" as a value of the CRDT type, flagged as plain.  If the
 * CRDT cannot hold it, raise an error, or save it in escontext and return 0.  "text" is the input,
 * for the error message, or NULL if the input was binary.
 */
static Datum
convert(const CvgCrdtOps *ops, Oid type, Datum plain, const char *text, CvgDotSupply *dots,
		Node *escontext)
{
	CvgBuf		buf = cvg_new_varlena();
	CvgError	err = {build_value(ops, type, plain, dots, &buf), 0};

	if (err.status == CVG_OK)
		return check_content(ops, type, plain, escontext) ?
			cvg_crdt_plain(cvg_varlena_finish(&buf)) : (Datum) 0;
	if (err.status == CVG_E_MALFORMED)
		cvg_report_invalid_value(cvg_crdt_type_name(ops->bottom), text, describe_restriction(ops),
								 escontext);
	else
		cvg_report_input_error(&err, cvg_crdt_type_name(ops->bottom), text, escontext);
	return (Datum) 0;
}

Datum
cvg_plain_value(const CvgCrdtOps *ops, Datum plain, CvgDotSupply *dots)
{
	return convert(ops, plain_type(ops), plain, NULL, dots, NULL);
}

/* --- text ---------------------------------------------------------------- */

ErrorData *
cvg_try_input(Oid type, char *text, Datum *value)
{
	MemoryContext mcxt = CurrentMemoryContext;
	uint32		interrupt_holdoff = InterruptHoldoffCount;
	uint32		cancel_holdoff = QueryCancelHoldoffCount;
	ErrorData  *volatile error = NULL;
	Oid			function;
	Oid			ioparam;

	/*
	 * Before PostgreSQL 16, an input function has no way to report an error but to raise it.  We
	 * catch it without a subtransaction, which a parallel worker could not start.  That is safe
	 * because the functions of our plain types hold nothing but memory when they reject a text.
	 */
	*value = (Datum) 0;
	getTypeInputInfo(type, &function, &ioparam);
	PG_TRY();
	{
		*value = OidInputFunctionCall(function, text, ioparam, -1);
	}
	PG_CATCH();
	{
		if (ERRCODE_TO_CATEGORY(geterrcode()) != ERRCODE_DATA_EXCEPTION)
			PG_RE_THROW();
		MemoryContextSwitchTo(mcxt);
		error = CopyErrorData();
		FlushErrorState();

		/* raising the error has reset these counters, and no abort follows */
		InterruptHoldoffCount = interrupt_holdoff;
		QueryCancelHoldoffCount = cancel_holdoff;
	}
	PG_END_TRY();
	return error;
}

/* Is the error about the syntax of a text, and not about the range of its value? */
static bool
is_syntax_error(const ErrorData *error)
{
	return error->sqlerrcode == ERRCODE_INVALID_TEXT_REPRESENTATION ||
		error->sqlerrcode == ERRCODE_INVALID_DATETIME_FORMAT;
}

/*
 * Report a text that is neither a state nor a plain value, with the more helpful of the two errors.
 * We assume that a state was meant if the text has an "@", as in "london@5", or if it has the
 * syntax of a state and only its content is wrong.
 */
static void
report_neither(const CvgCrdtOps *ops, const char *text, const CvgError *as_state,
			   const ErrorData *as_plain, Node *escontext)
{
	const char *type_name = cvg_crdt_type_name(ops->bottom);

	if (as_state->status != CVG_OK &&
		(strchr(text, '@') != NULL ||
		 (as_state->status != CVG_E_SYNTAX && as_state->status != CVG_E_BAD_ID)))
		cvg_report_input_error(as_state, type_name, text, escontext);
	else if (!is_syntax_error(as_plain))
		errsave(escontext,
				(errcode(as_plain->sqlerrcode), errmsg_internal("%s", as_plain->message),
				 as_plain->detail != NULL ? errdetail_internal("%s", as_plain->detail) : 0,
				 as_plain->hint != NULL ? errhint("%s", as_plain->hint) : 0));
	else if (as_plain->detail != NULL)
		cvg_report_invalid_value(type_name, text, as_plain->detail, escontext);
	else
		cvg_report_invalid_value(type_name, text,
								 psprintf("The text is neither a CRDT state nor a value "
										  "of type %s%s.",
										  format_type_be(plain_type(ops)),
										  cvg_is_extremum(ops->bottom) ? " or timestamptz" : ""),
								 escontext);
}

Datum
cvg_plain_from_text(const CvgCrdtOps *ops, char *text, const CvgError *as_state,
					CvgDotSupply *dots, Node *escontext)
{
	Oid			type = plain_type(ops);
	ErrorData  *error;
	Datum		plain;

	/* most times have a colon and no number does, so this saves a failed attempt for each */
	if (type == NUMERICOID && strchr(text, ':') != NULL)
		type = TIMESTAMPTZOID;
	error = cvg_try_input(type, text, &plain);
	if (error != NULL && type == NUMERICOID && is_syntax_error(error))
	{
		FreeErrorData(error);
		type = TIMESTAMPTZOID;
		error = cvg_try_input(type, text, &plain);
	}
	if (error == NULL)
		return convert(ops, type, plain, text, dots, escontext);
	report_neither(ops, text, as_state, error, escontext);
	return (Datum) 0;
}

/* --- times that depend on the session ------------------------------------ */

/*
 * The input functions of maxreg and minreg, and their comparisons with a text, are immutable, and
 * indexes and generated columns rely on that.  But what '2026-03-01' or 'today' means depends on
 * the session.  So we refuse such a time if its text comes from a column.  Literals, parameters and
 * COPY are read once, before anything is stored, and may use any spelling.
 */

/* Is the text a date that begins with its year, followed by a time and an offset from UTC? */
static bool
is_iso_time_with_offset(const char *text)
{
	char		buffer[MAXDATELEN + MAXDATEFIELDS];
	char	   *fields[MAXDATEFIELDS];
	int			kinds[MAXDATEFIELDS];
	int			nfields;
	bool		has_offset = false;

	if (ParseDateTime(text, buffer, sizeof(buffer), fields, kinds, MAXDATEFIELDS, &nfields) != 0 ||
		nfields == 0 || kinds[0] != DTK_DATE || strspn(fields[0], "0123456789") < 4)
		return false;
	for (int i = 1; i < nfields; i++)
	{
		if (kinds[i] == DTK_TZ || strcmp(fields[i], "z") == 0 || strcmp(fields[i], "utc") == 0)
			has_offset = true;
		else if (kinds[i] != DTK_TIME && strcmp(fields[i], "t") != 0 &&
				 strcmp(fields[i], "bc") != 0)
			return false;
	}
	return has_offset;
}

bool
cvg_extremum_text_is_mutable(char *text)
{
	CvgBuf		state = cvg_new_buf();
	Datum		number;

	return cvg_crdt_parse(&cvg_maxreg_ops, cvg_slice_cstring(text), &state, NULL) != CVG_OK &&
		!is_iso_time_with_offset(text) && cvg_try_input(NUMERICOID, text, &number) != NULL;
}

bool
cvg_call_reads_text_column(FunctionCallInfo fcinfo)
{
	Node	   *call = fcinfo->flinfo != NULL ? fcinfo->flinfo->fn_expr : NULL;
	List	   *args = NIL;

	if (call == NULL)
		return false;
	if (IsA(call, CoerceViaIO))
	{
		CoerceViaIO *cast = (CoerceViaIO *) call;

		/* the cast of an array gets each element in a CaseTestExpr */
		return contain_var_clause((Node *) cast->arg) ||
			(IsA(cast->arg, CaseTestExpr) && cast->coerceformat == COERCE_EXPLICIT_CAST);
	}
	if (IsA(call, FuncExpr))
		args = ((FuncExpr *) call)->args;
	else if (IsA(call, OpExpr))
		args = ((OpExpr *) call)->args;
	foreach_ptr(Node, arg, args)
	{
		if ((exprType(arg) == TEXTOID || exprType(arg) == CSTRINGOID) && contain_var_clause(arg))
			return true;
	}
	return false;
}

bool
cvg_check_immutable_input(FunctionCallInfo fcinfo, CvgSlice value, char *text)
{
	Assert(cvg_is_extremum(value));
	if (cvg_extremum_get(value).kind != CVG_EXTREMUM_TIME || !cvg_call_reads_text_column(fcinfo) ||
		!cvg_extremum_text_is_mutable(text))
		return true;
	errsave(fcinfo->context,
			(errcode(ERRCODE_INVALID_TEXT_REPRESENTATION),
			 errmsg("cannot read time \"%s\" from a text column as type %s", text,
					cvg_crdt_type_name(value)),
			 errdetail("This conversion is immutable, so a time must be in ISO format and have an "
					   "offset from UTC."),
			 errhint("Cast the column to timestamptz first.")));
	return false;
}

/* --- bytes --------------------------------------------------------------- */

/*
 * Do the bytes have the shape of a numeric?  That is four 16-bit words (the number of digits,
 * weight, sign and scale), and the digits.  Without digits it is as long as a timestamptz, so the
 * other words must then be those of zero, NaN or an infinity.
 */
static bool
is_binary_numeric(CvgSlice bytes)
{
	CvgReader	r = cvg_reader(bytes);
	uint32		ndigits_weight = cvg_get_u32(&r);
	uint32		sign_scale = cvg_get_u32(&r);
	uint32		sign = sign_scale >> 16;

	if (!cvg_reader_ok(&r) || bytes.len != 8 + 2 * (size_t) (ndigits_weight >> 16))
		return false;
	if (bytes.len > 8)
		return true;

	/* JDBC gives zero the weight -1 */
	return (ndigits_weight == 0 || ndigits_weight == 0xFFFF) && (sign_scale & 0xC000) == 0 &&
		(sign == 0 || sign == 0xC000 || sign == 0xD000 || sign == 0xF000);
}

/* Return the plain type whose binary form the bytes seem to be, or InvalidOid. */
static Oid
binary_type(const CvgCrdtOps *ops, CvgSlice bytes)
{
	Oid			type = plain_type(ops);
	bool		has_zero = memchr(bytes.data, 0, bytes.len) != NULL;

	/* any eight bytes are a valid bigint or time, so exclude those that begin like a state */
	bool		is_int64 = bytes.len == 8 &&
		memcmp(bytes.data, ops->bottom.data, CVG_CRDT_HEADER) != 0;

	switch (type)
	{
		case INT8OID:
			return is_int64 ? type : InvalidOid;
		case NUMERICOID:
			return is_binary_numeric(bytes) ? type : is_int64 ? TIMESTAMPTZOID : InvalidOid;
		case BOOLOID:
			return bytes.len == 1 ? type : InvalidOid;
		case TEXTARRAYOID:		/* begins with its number of dimensions */
			return bytes.len >= 12 && bytes.data[0] == 0 ? type : InvalidOid;
		case JSONBOID:			/* a version and a text */
			return bytes.len > 1 && !has_zero ? type : InvalidOid;
		default:
			Assert(type == TEXTOID);
			return !has_zero ? type : InvalidOid;
	}
}

Datum
cvg_plain_from_binary(const CvgCrdtOps *ops, StringInfo message, const CvgError *as_state)
{
	Oid			type = binary_type(ops, cvg_slice(message->data + message->cursor,
												  message->len - message->cursor));
	Oid			function;
	Oid			ioparam;
	CvgDotSupply dots = cvg_dot_supply(0);

	if (!OidIsValid(type))
		cvg_report_input_error(as_state, cvg_crdt_type_name(ops->bottom), NULL, NULL);
	getTypeBinaryInputInfo(type, &function, &ioparam);
	return convert(ops, type, OidReceiveFunctionCall(function, message, ioparam, -1), NULL, &dots,
				   NULL);
}
