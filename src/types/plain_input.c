/*-------------------------------------------------------------------------
 *
 * plain_input.c
 *	  Reading a value of a CRDT type from the text or bytes of its plain type.
 *
 * We know no syntax here.  The plain type's own input or receive function reads the value, so every
 * spelling that the server accepts means the same for us, under the same settings.
 *
 * An extremum has two plain types.  What can be a numeric is one, and all else a timestamptz.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"

#include "core/crdt/counter.h"
#include "core/crdt/document.h"
#include "core/crdt/extremum.h"
#include "types/crdt_type.h"
#include "types/plain_input.h"

/* Return the plain type of one of ours; for an extremum, the first of the two. */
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

/* Append a new value that reads as a plain one.  CVG_E_MALFORMED if the type cannot hold that. */
static CvgStatus
build_value(const CvgCrdtOps *ops, Oid type, Datum plain, CvgBuf *out)
{
	CvgDotSupply dots = cvg_dot_supply(0);

	switch (type)
	{
		case INT8OID:
			if (DatumGetInt64(plain) < 0 && ops->tag != CVG_CRDT_PNCOUNTER)
				return CVG_E_MALFORMED;
			return cvg_counter_change(ops->bottom, DatumGetInt64(plain), &dots, out);
		case TEXTARRAYOID:
			if (array_contains_nulls(DatumGetArrayTypeP(plain)))
				return CVG_E_MALFORMED;
			return cvg_set_change_to(ops->bottom,
									 cvg_array_elements(DatumGetArrayTypeP(plain), NULL), &dots,
									 out);
		case NUMERICOID:
			plain = DirectFunctionCall1(numeric_out, plain);
			return cvg_extremum_see_number(ops->bottom, cvg_slice_cstring(DatumGetCString(plain)),
										   out);
		case TIMESTAMPTZOID:
			return cvg_extremum_see_time(ops->bottom, DatumGetTimestampTz(plain), out);
		case BOOLOID:
			return cvg_crdt_from_json(
				ops, cvg_slice_cstring(DatumGetBool(plain) ? "true" : "false"), &dots, out);
		case TEXTOID:
			return cvg_document_new(cvg_datum_slice(plain), &dots, out);
		default:
			Assert(type == JSONBOID);
			return cvg_crdt_from_json(ops, cvg_jsonb_text(DatumGetJsonbP(plain)), &dots, out);
	}
}

/* Return a sentence on the plain values that a type cannot hold. */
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

/* Return the datum for a plain value, or report it.  text is the input, or NULL for bytes. */
static Datum
convert(const CvgCrdtOps *ops, Oid type, Datum plain, const char *text, Node *escontext)
{
	CvgBuf		buf = cvg_new_varlena();
	CvgError	err = {build_value(ops, type, plain, &buf), 0};

	if (err.status == CVG_OK)
		return cvg_crdt_plain(cvg_varlena_finish(&buf));
	if (err.status == CVG_E_MALFORMED)
		cvg_report_invalid_value(cvg_crdt_type_name(ops->bottom), text, describe_restriction(ops),
								 escontext);
	else
		cvg_report_input_error(&err, cvg_crdt_type_name(ops->bottom), text, escontext);
	return (Datum) 0;
}

/* --- text ---------------------------------------------------------------- */

/*
 * Before PostgreSQL 16, an input function can only object by raising an error.  We catch it without
 * a subtransaction, which a parallel worker could not start.  That is safe because the functions of
 * our plain types hold nothing but memory when they find fault with a text.
 */
ErrorData *
cvg_try_input(Oid type, char *text, Datum *value)
{
	MemoryContext mcxt = CurrentMemoryContext;
	uint32		interrupt_holdoff = InterruptHoldoffCount;
	uint32		cancel_holdoff = QueryCancelHoldoffCount;
	ErrorData  *volatile error = NULL;
	Oid			function;
	Oid			ioparam;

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
		InterruptHoldoffCount = interrupt_holdoff;
		QueryCancelHoldoffCount = cancel_holdoff;
	}
	PG_END_TRY();
	return error;
}

static bool
is_syntax_error(const ErrorData *error)
{
	return error->sqlerrcode == ERRCODE_INVALID_TEXT_REPRESENTATION ||
		error->sqlerrcode == ERRCODE_INVALID_DATETIME_FORMAT;
}

/*
 * Report a text that is neither a state nor a plain value.  It was meant as a state if it has a
 * dot, or if the syntax of one was right.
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
								 psprintf("The text is neither a state nor a value of type %s%s.",
										  format_type_be(plain_type(ops)),
										  cvg_is_extremum(ops->bottom) ? " or timestamptz" : ""),
								 escontext);
}

Datum
cvg_plain_from_text(const CvgCrdtOps *ops, char *text, const CvgError *as_state, Node *escontext)
{
	Oid			type = plain_type(ops);
	ErrorData  *error;
	Datum		plain;

	/* most times have a colon, which saves raising an error for each */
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
		return convert(ops, type, plain, text, escontext);
	report_neither(ops, text, as_state, error, escontext);
	return (Datum) 0;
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

	/* any eight bytes would do for a number or time, so keep a damaged state from becoming one */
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

	if (!OidIsValid(type))
		cvg_report_input_error(as_state, cvg_crdt_type_name(ops->bottom), NULL, NULL);
	getTypeBinaryInputInfo(type, &function, &ioparam);
	return convert(ops, type, OidReceiveFunctionCall(function, message, ioparam, -1), NULL, NULL);
}
