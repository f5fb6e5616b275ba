/*-------------------------------------------------------------------------
 *
 * crdt_io.c
 *	  The input, output and receive functions of the CRDT types.
 *
 * CVG_CRDT_TYPE() in crdt_type.h defines each type's SQL functions as calls of these.  A *state* is
 * a CRDT value with its history, such as "8 {london 5@7 3@9}".  Its *plain value* is what it means
 * to an application, here 8, and belongs to the *plain type*, here bigint.  A value that was read
 * from a plain one is flagged as plain, which says that its history is made up: only its content
 * counts when it is compared or assigned.
 *
 * Input is either a state, in the form that output gives it, or a value of the plain type
 * (plain_input.c).  Whatever is a valid state is taken for one, and all else is plain.
 *
 * Releases before 0.6.0 print two states in a way that is also a plain value with another meaning:
 * [] for an mvreg that was never written, and an unquoted NULL for that word in a gset.  We call
 * these "legacy literals".  They now mean the plain value, except in a dump, in values and commands
 * from other nodes that need the old meaning, and with converge.legacy_literals.
 *
 * We print those states as "[] seen {}" and with quotes, which all releases read.  Only values that
 * travel between nodes keep the legacy form, because nodes compare them byte by byte.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "mb/pg_wchar.h"
#include "utils/fmgroids.h"

#include "core/crdt/ormap.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "types/crdt_type.h"
#include "types/local_dots.h"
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
 * Append a register with its JSON payloads as the server prints jsonb.  In a text form they may be
 * spelled in any way.  In binary input they must be canonical already, or this raises an error.
 * from_text points to a bool that says which it was.
 */
static void
canonize_register(CvgSlice reg, void *from_text, CvgBuf *out)
{
	CvgReader	r = cvg_dotted_begin(reg);
	CvgDotted	item;

	Assert(reg.data[1] == CVG_CRDT_LWWREG || reg.data[1] == CVG_CRDT_MVREG);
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

/*
 * Return the datum for a state that was input, after the checks that core cannot make: its JSON
 * payloads, and the database encoding for documents.  Raises an error if it is invalid.
 */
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

	/* rewriting the payloads may have made the value too large, which raises an error */
	return cvg_crdt_result(cvg_crdt_finish(CVG_OK, VARHDRSZ, &buf), value, &buf);
}

/*
 * Raise an error unless all text inside a state from binary input is valid in this database's
 * encoding.
 *
 * We check the printed value, which has all of that text and is otherwise ASCII.  Documents are
 * large, and core has checked all but the replica ids at their start, so we print only those.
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

/*
 * Is "state", which was parsed from "text", the state without updates, and spelled like an empty
 * JSON array or object?
 */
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

/* Is the value a gset that has the word NULL as an element? */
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

/* Do the legacy literals mean states at the moment, as they did before 0.6.0? */
bool
cvg_reads_legacy_literals(void)
{
	/*
	 * By the setting, within our own code that asks for it, or in what looks like a pg_dump script.
	 */
	return cvg_legacy_literals || cvg_is_suspended(CVG_PLAIN_LITERALS) || cvg_has_dump_settings();
}

/* Does a text that can be read as this state mean a plain value instead? */
static bool
means_plain(CvgSlice state, char *text)
{
	if (cvg_reads_legacy_literals())
		return false;
	if (state.data[1] == CVG_CRDT_MVREG)
		return is_empty_json(state, text);

	/* every text form of a gset is a valid array */
	return is_gset_with_null_word(state) &&
		array_contains_nulls(
			DatumGetArrayTypeP(OidInputFunctionCall(F_ARRAY_IN, text, TEXTOID, -1)));
}

/* Append the text form of a gset, with the word NULL in double quotes. */
static void
print_gset_with_quotes(CvgSlice gset, CvgBuf *out)
{
	CvgSlice	element;

	Assert(gset.data[1] == CVG_CRDT_GSET);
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
 * Should "state", which was parsed from "text", be flagged as plain?  It is then compared and
 * assigned by its content, and not by its history.
 *
 * The text form of a flagged value ends in a space; without that space, a dumped CHECK (n <> '5')
 * would change its meaning.  A maxreg or minreg has no history and needs no space.  Nor does {} for
 * a map or cart, so that assigning it empties a column.
 */
static bool
is_marked_plain(CvgSlice state, const char *text)
{
	if (cvg_is_extremum(state) || text[strlen(text) - 1] == ' ')
		return true;
	return (state.data[1] == CVG_CRDT_ORMAP || state.data[1] == CVG_CRDT_CART) &&
		is_empty_json(state, text);
}

/*
 * Parse a text as a state or else as a plain value, and return a value of the type "ops".  Invalid
 * input raises an error, or is saved in escontext, and then the result is 0.
 */
Datum
cvg_crdt_from_text(const CvgCrdtOps *ops, char *text, CvgDotSupply *dots, Node *escontext)
{
	CvgBuf		buf = cvg_new_buf();
	CvgError	err = {CVG_OK, 0};
	Datum		result;

	if (ops->tag == CVG_CRDT_DOCUMENT)
		cvg_require_utf8();
	if (cvg_crdt_parse(ops, cvg_slice_cstring(text), &buf, &err) != CVG_OK ||
		means_plain(cvg_buf_slice(&buf), text))
		result = cvg_plain_from_text(ops, text, &err, dots, escontext);
	else
	{
		if (is_marked_plain(cvg_buf_slice(&buf), text))
			cvg_crdt_set_plain(&buf, 0);
		result = accept_value(cvg_buf_slice(&buf), true);
	}
	cvg_buf_free(&buf);
	return result;
}

/*
 * Do the work of a type's input function.  For a maxreg or minreg this also refuses a time that
 * would make the function mutable (plain_input.c).
 */
Datum
cvg_crdt_in_arg(FunctionCallInfo fcinfo, const CvgCrdtOps *ops)
{
	char	   *text = PG_GETARG_CSTRING(0);

	/* the parser, unlike the executor, passes no expression */
	bool		is_literal = fcinfo->flinfo == NULL || fcinfo->flinfo->fn_expr == NULL;
	CvgDotSupply dots = is_literal && cvg_is_defining() ?
		cvg_fixed_dots(cvg_slice_cstring(text)) : cvg_dot_supply(0);
	Datum		result = cvg_crdt_from_text(ops, text, &dots, fcinfo->context);

	if (result != (Datum) 0 && cvg_is_extremum(ops->bottom) &&
		!cvg_check_immutable_input(fcinfo, cvg_datum_slice(result), text))
		result = (Datum) 0;
	fcinfo->isnull = result == (Datum) 0;
	return result;
}

/* Return the text form of a value, with the space that is_marked_plain() looks for. */
static char *
text_form(CvgSlice value)
{
	CvgBuf		buf = cvg_new_buf();

	/* this is suspended while values are printed for other nodes */
	if (cvg_is_suspended(CVG_UNAMBIGUOUS_OUTPUT))
		cvg_crdt_print(value, &buf);
	else
		print_unambiguously(value, &buf);
	if (cvg_crdt_is_plain(value) && !cvg_is_extremum(value))
		cvg_put_u8(&buf, ' ');
	cvg_put_u8(&buf, '\0');
	return (char *) buf.data;
}

/* Do the work of a type's output function. */
Datum
cvg_crdt_out_arg(FunctionCallInfo fcinfo)
{
	PG_RETURN_CSTRING(text_form(PG_GETARG_CVG_SLICE(0)));
}

/* --- bytes --------------------------------------------------------------- */

/*
 * Do the work of a type's receive function: read a state, or else the binary form of a plain value.
 */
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
