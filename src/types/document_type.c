/*-------------------------------------------------------------------------
 *
 * document_type.c
 *	  Type converge.document: collaborative text.
 *
 * The text of a document is UTF-8, so that a value is the same bytes on every
 * node.  A database with another encoding could not show all of it, so the type
 * is refused there.  Positions count characters from 1, as in substr().
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "core/crdt/document.h"
#include "utils/builtins.h"

#include "types/crdt_type.h"
#include "types/document_value.h"

CVG_CRDT_TYPE(document);

static inline CvgSlice
text_slice(text *t)
{
	cvg_require_utf8();
	return cvg_slice(VARDATA_ANY(t), VARSIZE_ANY_EXHDR(t));
}

/*
 * Typed characters extend the write before them.  Only the session that drew a
 * dot may extend its write, so the pens are local to the session.
 */
static CvgDocumentPens pens;

/*
 * The dot of an update that inserts this text: none is drawn, and no node
 * is needed, if there is nothing to insert.
 */
static CvgDot
insertion_dot(const CvgDocumentValue *value, CvgSlice inserted)
{
	CvgDotSupply dots = cvg_dot_supply(value->version.latest);

	return inserted.len > 0 ? cvg_next_dot(&dots) : CVG_NO_DOT;
}

/* Leave the document's memory context, and return the edit's result or raise its error. */
static Datum
finish_edit(FunctionCallInfo fcinfo, CvgDocumentValue *value, MemoryContext old,
			CvgStatus status, int32 position)
{
	MemoryContextSwitchTo(old);
	if (status == CVG_E_OVERFLOW)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("position %d is not in the document", position),
				 errdetail("Its text has %lld characters, and the first is at position 1.",
						   (long long) cvg_doc_length(&value->version))));
	cvg_crdt_check_status(status, value->doc->document);
	return cvg_document_finish(fcinfo, value);
}

CVG_FUNCTION(document_insert)
{
	int32		position = PG_GETARG_INT32(1);
	CvgSlice	inserted = text_slice(PG_GETARG_TEXT_PP(2));
	CvgDocumentValue value;
	MemoryContext old;
	CvgStatus	status;
	CvgDot		dot;

	cvg_document_begin(fcinfo, &value);
	dot = insertion_dot(&value, inserted);
	old = MemoryContextSwitchTo(cvg_document_context(&value));
	status = cvg_doc_insert(value.doc, &value.version, dot, &pens, (int64) position - 1, inserted);
	return finish_edit(fcinfo, &value, old, status, position);
}

/*
 * A text that is the text form of a document is that document: clients read
 * the one and send it back as a parameter of type text.
 */
CVG_FUNCTION(document_from_text)
{
	CvgSlice	given = text_slice(PG_GETARG_TEXT_PP(0));
	CvgDotSupply dots = cvg_dot_supply(0);
	CvgBuf		buf;

	cvg_varlena_begin(&buf);
	if (cvg_doc_looks_like_state(given) &&
		cvg_crdt_parse(&cvg_document_ops, given, &buf, NULL) == CVG_OK)
		return cvg_varlena_finish(&buf);
	return cvg_crdt_plain(cvg_crdt_result(cvg_document_new(given, &dots, &buf), cvg_document_ops.bottom, &buf));
}

CVG_FUNCTION(document_delete)
{
	int32		position = PG_GETARG_INT32(1);
	int32		len = PG_GETARG_INT32(2);
	CvgDocumentValue value;
	MemoryContext old;
	CvgStatus	status;

	if (len < 0)
		ereport(ERROR,
				(errcode(ERRCODE_SUBSTRING_ERROR),
				 errmsg("cannot delete a negative number of characters")));
	cvg_document_begin(fcinfo, &value);
	old = MemoryContextSwitchTo(cvg_document_context(&value));
	status = cvg_doc_delete(value.doc, &value.version, (int64) position - 1, len);
	return finish_edit(fcinfo, &value, old, status, position);
}

CVG_FUNCTION(document_edit)
{
	CvgSlice	wanted = text_slice(PG_GETARG_TEXT_PP(1));
	CvgDocumentValue value;
	MemoryContext old;
	CvgStatus	status;
	CvgDot		dot;

	cvg_document_begin(fcinfo, &value);
	dot = insertion_dot(&value, wanted);
	old = MemoryContextSwitchTo(cvg_document_context(&value));
	status = cvg_doc_edit(value.doc, &value.version, dot, &pens, wanted);
	return finish_edit(fcinfo, &value, old, status, 0);
}

CVG_FUNCTION(document_value)
{
	CvgDocumentValue value;
	CvgBuf		buf;

	cvg_document_read(fcinfo, &value);
	cvg_varlena_begin(&buf);
	cvg_doc_read_text(value.doc, &value.version, &buf);
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}

CVG_FUNCTION(document_length)
{
	CvgDocumentValue value;

	cvg_document_read(fcinfo, &value);
	PG_RETURN_INT32((int32) cvg_doc_length(&value.version));
}

/* Stamps count microseconds from the same day as timestamptz. */
CVG_FUNCTION(document_authors)
{
	CvgSlice	document = PG_GETARG_CVG_SLICE(0);
	ReturnSetInfo *rsi = cvg_srf_begin(fcinfo);
	CvgDocumentRun *runs;
	CvgBuf		text;
	int			n;
	int			i;

	cvg_buf_init(&text);
	runs = cvg_document_authors(document, &n, &text);
	for (i = 0; i < n; i++)
	{
		Datum		values[5];

		values[0] = cvg_varlena_copy(runs[i].replica);
		values[1] = Int32GetDatum((int32) runs[i].position + 1);
		values[2] = Int32GetDatum((int32) runs[i].len);
		values[3] = cvg_varlena_copy(cvg_slice(text.data + runs[i].byte, runs[i].nbytes));
		values[4] = Int64GetDatum(runs[i].stamp);
		cvg_srf_put(rsi, values);
	}
	cvg_buf_free(&text);
	return (Datum) 0;
}
