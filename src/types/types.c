/*-------------------------------------------------------------------------
 *
 * types.c
 *	  What all SQL types share, and type converge.relation.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "common/hashfn.h"
#include "libpq/pqformat.h"
#include "mb/pg_wchar.h"
#include "utils/builtins.h"

#include "errors.h"
#include "types/types.h"

/* So much of bad input is quoted in an error message. */
#define MAX_QUOTED_BYTES	200

/* The status text as a sentence, with the place. */
static char *
error_detail(const CvgError *err)
{
	char	   *detail = psprintf("%s at byte offset %zu.",
								  cvg_status_message(err->status), err->offset);

	detail[0] = pg_toupper((unsigned char) detail[0]);
	return detail;
}

/* The text in quotes, or its beginning when it is long. */
static char *
quoted_text(const char *text)
{
	int			len = (int) strlen(text);
	int			clipped = pg_mbcliplen(text, len, MAX_QUOTED_BYTES);

	return psprintf("\"%.*s%s\"", clipped, text, clipped < len ? "..." : "");
}

void
cvg_report_input_error(const CvgError *err, const char *type_name,
					   const char *text, Node *escontext)
{
	int			code = cvg_errcode_input(err->status);

	/* an id is text, but here it came in bytes */
	if (text == NULL && err->status == CVG_E_BAD_ID)
		code = ERRCODE_INVALID_BINARY_REPRESENTATION;

	/* and what is wrong with the value that a text describes is in the text */
	if (text != NULL && code == ERRCODE_INVALID_BINARY_REPRESENTATION)
		code = ERRCODE_INVALID_TEXT_REPRESENTATION;

	if (text == NULL)
		errsave(escontext,
				(errcode(code),
				 errmsg("invalid binary data for type %s", type_name),
				 errdetail_internal("%s", error_detail(err))));
	else if (err->status == CVG_E_OVERFLOW)
		errsave(escontext,
				(errcode(code),
				 errmsg("value out of range for type %s: %s",
						type_name, quoted_text(text)),
				 errdetail_internal("%s", error_detail(err))));
	else if (err->status == CVG_E_LIMIT)
		errsave(escontext,
				(errcode(code),
				 errmsg("value too large for type %s: %s",
						type_name, quoted_text(text)),
				 errdetail_internal("%s", error_detail(err))));
	else
		errsave(escontext,
				(errcode(code),
				 errmsg("invalid input syntax for type %s: %s",
						type_name, quoted_text(text)),
				 errdetail_internal("%s", error_detail(err))));
}

CvgSlice
cvg_recv_slice(StringInfo message)
{
	int			len = message->len - message->cursor;

	return cvg_slice(pq_getmsgbytes(message, len), len);
}

Datum
cvg_hash_arg(FunctionCallInfo fcinfo)
{
	struct varlena *v = PG_GETARG_VARLENA_PP(0);
	CvgSlice	s = cvg_varlena_slice(v);
	Datum		hash = hash_any(s.data, (int) s.len);

	PG_FREE_IF_COPY(v, 0);
	return hash;
}

Datum
cvg_hash_extended_arg(FunctionCallInfo fcinfo)
{
	struct varlena *v = PG_GETARG_VARLENA_PP(0);
	CvgSlice	s = cvg_varlena_slice(v);
	Datum		hash = hash_any_extended(s.data, (int) s.len,
										 (uint64) PG_GETARG_INT64(1));

	PG_FREE_IF_COPY(v, 0);
	return hash;
}

/*
 * converge.relation is the OID of a table, written as its name, so that a dump
 * of our catalog finds the tables of another database.  Unlike with regclass,
 * an unknown name is 0 and no error: a table that was left out of a dump must
 * not keep the rows of all others from being restored.  A number, which is how
 * a dropped table was written, is 0 as well.
 */
CVG_FUNCTION(relation_in)
{
	const char *name = PG_GETARG_CSTRING(0);
	LOCAL_FCINFO(call, 1);
	Datum		oid;

	if (strspn(name, "-0123456789") == strlen(name))
		PG_RETURN_OID(InvalidOid);
	InitFunctionCallInfoData(*call, NULL, 1, InvalidOid, NULL, NULL);
	call->args[0].value = PointerGetDatum(cstring_to_text(name));
	call->args[0].isnull = false;
	oid = to_regclass(call);
	PG_RETURN_OID(call->isnull ? InvalidOid : DatumGetObjectId(oid));
}
