/*-------------------------------------------------------------------------
 *
 * types.c
 *	  What all SQL types share, and type converge.relation.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "libpq/pqformat.h"
#include "mb/pg_wchar.h"
#include "utils/builtins.h"

#include "node/backend/errors.h"
#include "types/types.h"

/* At most this much of bad input is quoted in an error message. */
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

	/* the SQLSTATE goes by the form of the input, not by the kind of fault */
	if (text == NULL && err->status == CVG_E_BAD_ID)
		code = ERRCODE_INVALID_BINARY_REPRESENTATION;
	if (text != NULL && code == ERRCODE_INVALID_BINARY_REPRESENTATION)
		code = ERRCODE_INVALID_TEXT_REPRESENTATION;

	errsave(escontext,
			(errcode(code),
			 text == NULL ? errmsg("invalid binary data for type %s", type_name) :
			 err->status == CVG_E_OVERFLOW ? errmsg("value out of range for type %s: %s", type_name, quoted_text(text)) :
			 err->status == CVG_E_LIMIT ? errmsg("value too large for type %s: %s", type_name, quoted_text(text)) :
			 errmsg("invalid input syntax for type %s: %s", type_name, quoted_text(text)),
			 errdetail_internal("%s", error_detail(err))));
}

void
cvg_report_invalid_value(const char *type_name, const char *text, const char *detail,
						 Node *escontext)
{
	errsave(escontext,
			(errcode(text == NULL ? ERRCODE_INVALID_BINARY_REPRESENTATION : ERRCODE_INVALID_TEXT_REPRESENTATION),
			 text == NULL ? errmsg("invalid binary data for type %s", type_name) :
			 errmsg("invalid input syntax for type %s: %s", type_name, quoted_text(text)),
			 errdetail_internal("%s", detail)));
}

CvgSlice
cvg_recv_slice(StringInfo message)
{
	int			len = message->len - message->cursor;

	return cvg_slice(pq_getmsgbytes(message, len), len);
}

int
cvg_compare_args(FunctionCallInfo fcinfo, int (*compare) (CvgSlice a, CvgSlice b))
{
	struct varlena *a = PG_GETARG_VARLENA_PP(0);
	struct varlena *b = PG_GETARG_VARLENA_PP(1);
	int			result = compare(cvg_varlena_slice(a), cvg_varlena_slice(b));

	PG_FREE_IF_COPY(a, 0);
	PG_FREE_IF_COPY(b, 1);
	return result;
}

Datum
cvg_call_nullable(PGFunction function, int nargs, const Datum *args, bool *isnull)
{
	LOCAL_FCINFO(call, 2);
	Datum		result;

	InitFunctionCallInfoData(*call, NULL, nargs, InvalidOid, NULL, NULL);
	for (int i = 0; i < nargs; i++)
		call->args[i] = (NullableDatum) {args[i], false};
	result = function(call);
	*isnull = call->isnull;
	return result;
}

Datum
cvg_call_transition(FunctionCallInfo fcinfo, PGFunction transition, NullableDatum value)
{
	LOCAL_FCINFO(call, 2);

	InitFunctionCallInfoData(*call, NULL, 2, InvalidOid, fcinfo->context, NULL);
	call->args[0] = fcinfo->args[0];
	call->args[1] = value;
	return transition(call);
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
	bool		unknown;
	Datum		oid;

	if (strspn(name, "-0123456789") == strlen(name))
		PG_RETURN_OID(InvalidOid);
	oid = cvg_call_nullable(to_regclass, 1, (Datum[]) {CStringGetTextDatum(name)}, &unknown);
	PG_RETURN_OID(unknown ? InvalidOid : DatumGetObjectId(oid));
}
