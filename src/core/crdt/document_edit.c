/*-------------------------------------------------------------------------
 *
 * document_edit.c
 *	  Collaborative text: reads and updates of a value.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document.h"

#include "core/base/json.h"
#include "core/crdt/document_open.h"
#include "core/crdt/dotset.h"

/* --- reads ------------------------------------------------------------------- */

static void
read_document(CvgSlice document, CvgDoc *doc)
{
	CvgReader	r = cvg_crdt_body(document);

	cvg_doc_read(&r, doc);
}

void
cvg_document_text(CvgSlice document, CvgBuf *out)
{
	CvgDoc		doc;

	read_document(document, &doc);
	cvg_doc_plain(&doc, out);
	cvg_doc_free(&doc);
}

CvgDocumentRun *
cvg_document_authors(CvgSlice document, int *n, CvgBuf *text)
{
	CvgDocumentRun *runs = NULL;
	CvgDocumentRun *run = NULL;
	CvgDoc		doc;
	CvgDocOrder o;
	int64		position = 0;
	int			max = 0;
	int			i;

	*n = 0;
	read_document(document, &doc);
	cvg_doc_order(&o, &doc);
	for (i = 0; i < o.nspans; i++)
	{
		const CvgDocSpan *s = &o.spans[i];
		const CvgDocWrite *w = &doc.writes[s->write];
		CvgSlice	id = doc.ids[w->replica];

		if (s->text == NULL)
			continue;
		if (run == NULL || !cvg_slice_eq(run->replica, id))
		{
			run = CVG_PUSH(runs, *n, max);
			memset(run, 0, sizeof(*run));
			run->replica = id;
			run->position = position;
			run->byte = text->len;
		}
		run->stamp = Max(run->stamp, w->stamp);
		run->len += s->len;
		run->nbytes += s->nbytes;
		position += s->len;
		cvg_put_bytes(text, s->text, s->nbytes);
	}
	cvg_doc_order_free(&o);
	cvg_doc_free(&doc);
	return runs;
}

/* --- updates ------------------------------------------------------------------ */

/* One write of one hunk.  It borrows the text, which may be large. */
CvgStatus
cvg_document_new(CvgSlice text, CvgDotSupply *dots, CvgBuf *out)
{
	int64		len = cvg_utf8_count(text);
	size_t		start = out->len;
	CvgDoc		doc;
	CvgDot		dot;

	if (len == 0)
		return cvg_crdt_put_unchanged(cvg_document_ops.bottom, out);
	if (len < 0 || text.len > CVG_CRDT_MAX_BYTES)
		return len < 0 ? CVG_E_SYNTAX : CVG_E_LIMIT;
	dot = cvg_next_dot(dots);
	cvg_doc_init(&doc);
	doc.ids = palloc(sizeof(CvgSlice));
	doc.ids[doc.nids++] = dot.replica;
	cvg_doc_begin_write(&doc, 0, dot.stamp);
	cvg_doc_add_hunk(&doc, &(CvgDocHunk) {.place = CVG_DOC_START, .len = (uint32) len});
	doc.writes[0].text = text;
	cvg_crdt_put_header(&cvg_document_ops, out);
	cvg_doc_write(&doc, out);
	cvg_doc_free(&doc);
	return cvg_crdt_finish(CVG_OK, start, out);
}

CvgStatus
cvg_document_edit(CvgSlice document, CvgDot dot, CvgSlice text, CvgBuf *out)
{
	CvgOpenDoc	o;
	CvgDocVersion v;
	CvgStatus	status;

	cvg_doc_open(&o, document, &v);
	status = cvg_doc_edit(&o, &v, dot, NULL, text);
	if (status == CVG_OK)
		status = cvg_doc_save(&o, &v, out);
	cvg_doc_close(&o);
	return status;
}

/* --- plain texts -------------------------------------------------------------- */

CvgStatus
cvg_doc_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out)
{
	CvgStatus	status;
	CvgBuf		is;
	CvgBuf		wanted;

	cvg_buf_init(&is);
	cvg_buf_init(&wanted);
	cvg_document_text(old, &is);
	cvg_document_text(new, &wanted);
	if (cvg_slice_eq(cvg_buf_slice(&is), cvg_buf_slice(&wanted)))
		status = cvg_crdt_put_unchanged(old, out);
	else if (cvg_crdt_eq(old, cvg_document_ops.bottom))
		status = cvg_document_new(cvg_buf_slice(&wanted), dots, out);
	else
		status = cvg_document_edit(old, cvg_next_dot(dots),
								   cvg_buf_slice(&wanted), out);
	cvg_buf_free(&is);
	cvg_buf_free(&wanted);
	return status;
}

/* A write is remembered for ever, so this is exact. */
bool
cvg_doc_akin(CvgSlice a, CvgSlice b)
{
	CvgDoc		da;
	CvgDoc		db;
	bool		result = false;
	int			i = 0;
	int			j = 0;

	read_document(a, &da);
	read_document(b, &db);
	while (!result && i < da.nwrites && j < db.nwrites)
	{
		int			c = cvg_dot_id_cmp((CvgDot) {da.ids[da.writes[i].replica], da.writes[i].stamp},
									   (CvgDot) {db.ids[db.writes[j].replica], db.writes[j].stamp});

		result = c == 0;
		if (c <= 0)
			i++;
		if (c >= 0)
			j++;
	}
	cvg_doc_free(&db);
	cvg_doc_free(&da);
	return result;
}

/*
 * Any text is a plain form, unless it begins like the text form of a state: a
 * damaged state must raise an error and not become the new content.
 */
CvgStatus
cvg_doc_parse_plain(const CvgCrdtOps *ops, CvgScanner *s, CvgDotSupply *dots, CvgBuf *out)
{
	CvgSlice	text = cvg_slice(s->p, s->end - s->p);

	s->p = s->end;
	return cvg_doc_looks_like_state(text) ? CVG_E_SYNTAX : cvg_document_new(text, dots, out);
}

void
cvg_doc_print_json(CvgSlice value, CvgBuf *out)
{
	CvgBuf		text;

	cvg_buf_init(&text);
	cvg_document_text(value, &text);
	cvg_json_print_string(out, cvg_buf_slice(&text));
	cvg_buf_free(&text);
}

CvgStatus
cvg_doc_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots, CvgBuf *out)
{
	CvgScanner	s;
	CvgBuf		text;
	CvgStatus	status;

	cvg_buf_init(&text);
	cvg_scan_init(&s, json);
	cvg_json_scan_string(&s, &text);
	status = cvg_scan_ok(&s) ? cvg_document_new(cvg_buf_slice(&text), dots, out) : s.status;
	cvg_buf_free(&text);
	return status == CVG_E_SYNTAX ? CVG_E_MALFORMED : status;
}
