/*-------------------------------------------------------------------------
 *
 * crdt_io.c
 *	  Input and output of the CRDT types.
 *
 * Input is either a state, in the form that output gives it, or a value of the plain type
 * (plain_input.c).  Whatever is a valid state is taken for one, and all else is plain.
 *
 * Two forms that releases before 0.6.0 print are also plain values with another meaning: [] for an
 * mvreg that was never written, and a bare NULL for that word in a gset.  We print these states as
 * "[] seen {}" and with quotes, which all releases read.  The former spellings mean the plain
 * value, except where only a node can have written them: in the script of a dump, and in values
 * that travel between nodes.  The latter are also still printed in that way, since nodes compare
 * them by their bytes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "mb/pg_wchar.h"
#include "utils/fmgroids.h"
#include "utils/json.h"

#include "core/crdt/ormap.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/sql.h"
#include "node/guc.h"
#include "types/crdt_type.h"
#include "types/plain_input.h"

/* --- states from outside ------------------------------------------------- */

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

/* --- texts with two meanings --------------------------------------------- */

/* Is this the state without updates, spelled as an empty JSON array or object? */
static bool
is_empty_json(CvgSlice state, const char *text)
{
	return cvg_crdt_eq(state, cvg_crdt_ops_of(state)->bottom) && strstr(text, "seen") == NULL;
}

/* Would an array take this element for a null, unless it is quoted? */
static bool
is_null_word(CvgSlice element)
{
	return element.len == 4 && pg_strncasecmp((const char *) element.data, "null", 4) == 0;
}

static bool
is_gset_with_null_word(CvgSlice value)
{
	CvgSlice	element;

	if (value.data[1] != CVG_CRDT_GSET)
		return false;
	for (CvgSetIter it = cvg_set_iter(value); cvg_set_next(&it, &element);)
	{
		if (is_null_word(element))
			return true;
	}
	return false;
}

/* Does a text that can be read as this state mean a plain value instead? */
static bool
means_plain(CvgSlice state, char *text)
{
	if (cvg_is_suspended(CVG_PLAIN_TEXTS) || cvg_has_dump_settings())
		return false;
	if (state.data[1] == CVG_CRDT_MVREG)
		return is_empty_json(state, text);

	/* every text form of a gset is a valid array */
	return is_gset_with_null_word(state) &&
		array_contains_nulls(
			DatumGetArrayTypeP(OidInputFunctionCall(F_ARRAY_IN, text, TEXTOID, -1)));
}

static void
print_gset_with_quotes(CvgSlice gset, CvgBuf *out)
{
	CvgSlice	element;

	cvg_put_u8(out, '{');
	for (CvgSetIter it = cvg_set_iter(gset); cvg_set_next(&it, &element);)
	{
		cvg_print_comma(out);
		if (is_null_word(element))
			cvg_print_string(out, psprintf("\"%.*s\"", CVG_SLICE_ARGS(element)));
		else
			cvg_print_text(out, element);
	}
	cvg_put_u8(out, '}');
}

/* Append the text form of a state, so that means_plain() does not hold for it. */
static void
print_unambiguously(CvgSlice value, CvgBuf *out)
{
	if (cvg_crdt_eq(value, cvg_mvreg_ops.bottom))
		cvg_print_string(out, "[] seen {}");
	else if (is_gset_with_null_word(value))
		print_gset_with_quotes(value, out);
	else
		cvg_crdt_print(value, out);
}

/* --- text ---------------------------------------------------------------- */

/*
 * Is this the text form of a value that stands for what it reads as?
 *
 * Such a form ends in a space; without that mark, a dumped CHECK (n <> '5') would change its
 * meaning.  An extremum has no history and needs no mark.  Nor does {} for a map or cart, so that
 * assigning it empties a column.
 */
static bool
is_marked_plain(CvgSlice state, const char *text)
{
	if (cvg_is_extremum(state) || text[strlen(text) - 1] == ' ')
		return true;
	return (state.data[1] == CVG_CRDT_ORMAP || state.data[1] == CVG_CRDT_CART) &&
		is_empty_json(state, text);
}

Datum
cvg_crdt_from_text(const CvgCrdtOps *ops, char *text, Node *escontext)
{
	CvgBuf		buf = cvg_new_buf();
	CvgError	err = {CVG_OK, 0};
	Datum		result;

	if (ops->tag == CVG_CRDT_DOCUMENT)
		cvg_require_utf8();
	if (cvg_crdt_parse(ops, cvg_slice_cstring(text), &buf, &err) != CVG_OK ||
		means_plain(cvg_buf_slice(&buf), text))
		result = cvg_plain_from_text(ops, text, &err, escontext);
	else
	{
		if (is_marked_plain(cvg_buf_slice(&buf), text))
			cvg_crdt_set_plain(&buf, 0);
		result = accept_value(cvg_buf_slice(&buf), true);
	}
	cvg_buf_free(&buf);
	return result;
}

Datum
cvg_crdt_in_arg(FunctionCallInfo fcinfo, const CvgCrdtOps *ops)
{
	Datum		result = cvg_crdt_from_text(ops, PG_GETARG_CSTRING(0), fcinfo->context);

	fcinfo->isnull = result == (Datum) 0;
	return result;
}

/* Return the text form of a value, with the mark that is_marked_plain() looks for. */
static char *
text_form(CvgSlice value)
{
	CvgBuf		buf = cvg_new_buf();

	if (cvg_is_suspended(CVG_PLAIN_TEXTS))
		cvg_crdt_print(value, &buf);
	else
		print_unambiguously(value, &buf);
	if (cvg_crdt_is_plain(value) && !cvg_is_extremum(value))
		cvg_put_u8(&buf, ' ');
	cvg_put_u8(&buf, '\0');
	return (char *) buf.data;
}

Datum
cvg_crdt_out_arg(FunctionCallInfo fcinfo)
{
	PG_RETURN_CSTRING(text_form(PG_GETARG_CVG_SLICE(0)));
}

/* --- bytes and JSON ------------------------------------------------------ */

Datum
cvg_crdt_recv_arg(FunctionCallInfo fcinfo, const CvgCrdtOps *ops)
{
	StringInfo	message = (StringInfo) PG_GETARG_POINTER(0);
	int			start = message->cursor;
	CvgSlice	bytes = cvg_recv_slice(message);
	CvgError	err;

	if (ops->tag == CVG_CRDT_DOCUMENT)
		cvg_require_utf8();
	if (cvg_crdt_validate(ops, bytes, &err) != CVG_OK)
	{
		message->cursor = start;
		return cvg_plain_from_binary(ops, message, &err);
	}
	verify_encoding(bytes);
	return accept_value(bytes, false);
}

/*
 * The cast to json, which gives what a value reads as.
 *
 * to_json() and its relatives also call it, though not through an expression.  Programs rely on
 * them to keep the state, as in jsonb_populate_record(NULL::t, to_jsonb(OLD)).  So they get the
 * text form as a string, as for a type without this cast, unless converge.plain_json is on.
 */
CVG_FUNCTION(crdt_to_json)
{
	CvgSlice	value = PG_GETARG_CVG_SLICE(0);
	CvgBuf		json = cvg_new_varlena();

	if (cvg_plain_json || OidIsValid(get_fn_expr_rettype(fcinfo->flinfo)))
		cvg_crdt_print_plain(value, &json);
	else
	{
		StringInfoData string;

		initStringInfo(&string);
		escape_json(&string, text_form(value));
		cvg_put_bytes(&json, string.data, string.len);
	}
	return cvg_varlena_finish(&json);
}
