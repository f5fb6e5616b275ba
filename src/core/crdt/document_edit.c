/*-------------------------------------------------------------------------
 *
 * document_edit.c
 *	  Collaborative text: reads and updates of a value, and the type's operations.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document.h"

#include "core/base/json.h"
#include "core/crdt/document_open.h"

/* --- reads ------------------------------------------------------------------- */

void
cvg_document_text(CvgSlice document, CvgBuf *out)
{
	CvgReader	r = cvg_crdt_body(document);
	CvgDoc		doc;

	cvg_doc_read(&r, &doc);
	cvg_doc_plain(&doc, out);
	cvg_doc_free(&doc);
}

CvgDocumentRun *
cvg_document_authors(CvgSlice document, int *n, CvgBuf *text)
{
	CvgReader	r = cvg_crdt_body(document);
	CvgDocumentRun *runs = NULL;
	CvgDocumentRun *run = NULL;
	CvgDoc		doc;
	CvgDocOrder o;
	int			max = 0;

	*n = 0;
	cvg_doc_read(&r, &doc);
	cvg_doc_order(&o, &doc);
	for (int i = 0; i < o.nspans; i++)
	{
		const CvgDocSpan *s = &o.spans[i];
		const CvgDocWrite *w = &doc.writes[s->write];
		CvgSlice	id = doc.ids[w->replica];

		if (s->text == NULL)
			continue;
		if (run == NULL || !cvg_slice_eq(run->replica, id))
		{
			run = CVG_PUSH(runs, *n, max);
			*run = (CvgDocumentRun) {.replica = id, .position = s->position, .byte = text->len};
		}
		run->stamp = Max(run->stamp, w->stamp);
		run->len += s->len;
		run->nbytes += s->nbytes;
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
	cvg_doc_add_ids(&doc, &dot.replica, 1);
	cvg_doc_begin_write(&doc, 0, dot.stamp)->text = text;
	cvg_doc_add_hunk(&doc, &(CvgDocHunk) {.place = CVG_DOC_START, .len = (uint32) len});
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

/* --- the functions of CvgCrdtOps --------------------------------------------- */

static void
document_check(CvgReader *r)
{
	CvgDoc		doc;

	cvg_doc_read(r, &doc);
	cvg_doc_free(&doc);
}

/* Decode two bodies, and give them the same ids. */
static void
read_pair(CvgReader ra, CvgReader rb, CvgDoc *a, CvgDoc *b)
{
	cvg_doc_read(&ra, a);
	cvg_doc_read(&rb, b);
	cvg_doc_add_ids(a, b->ids, b->nids);
	cvg_doc_add_ids(b, a->ids, a->nids);
}

/* Encode what a function makes of two documents, and free them. */
static void
combine(CvgDoc *a, CvgDoc *b, void (*how) (const CvgDoc *a, const CvgDoc *b, CvgDoc *out), CvgBuf *out)
{
	CvgDoc		result;

	how(a, b, &result);
	cvg_doc_write(&result, out);
	cvg_doc_free(&result);
	cvg_doc_free(a);
	cvg_doc_free(b);
}

static void
document_merge(CvgReader ra, CvgReader rb, CvgBuf *out)
{
	CvgDoc		a;
	CvgDoc		b;

	read_pair(ra, rb, &a, &b);
	combine(&a, &b, cvg_doc_merge, out);
}

static void
document_delta(CvgReader ro, CvgReader rn, CvgBuf *out)
{
	CvgDoc		old;
	CvgDoc		new;

	read_pair(ro, rn, &old, &new);
	combine(&old, &new, cvg_doc_delta, out);
}

/* Delete every character of every write, visible or not. */
static void
document_reset(CvgReader r, CvgBuf *out)
{
	CvgDoc		doc;
	CvgDoc		deletions;

	cvg_doc_read(&r, &doc);
	cvg_doc_init(&deletions);
	cvg_doc_add_ids(&deletions, doc.ids, doc.nids);
	for (const CvgDocWrite *w = doc.writes; w < doc.writes + doc.nwrites; w++)
	{
		(void) cvg_doc_begin_write(&deletions, w->replica, w->stamp);
		if (w->len > 0)
			cvg_doc_add_dead(&deletions, 0, w->len);
	}
	combine(&doc, &deletions, cvg_doc_merge, out);
}

static CvgStatus
document_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out)
{
	CvgStatus	status;
	CvgBuf		is = cvg_new_buf();
	CvgBuf		wanted = cvg_new_buf();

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
static bool
document_akin(CvgSlice a, CvgSlice b)
{
	CvgDoc		da;
	CvgDoc		db;
	bool		result = false;

	read_pair(cvg_crdt_body(a), cvg_crdt_body(b), &da, &db);
	for (int i = 0; i < db.nwrites && !result; i++)
		result = cvg_doc_find(&da, db.writes[i].replica, db.writes[i].stamp) >= 0;
	cvg_doc_free(&db);
	cvg_doc_free(&da);
	return result;
}

static void
document_print_json(CvgSlice value, CvgBuf *out)
{
	CvgBuf		text = cvg_new_buf();

	cvg_document_text(value, &text);
	cvg_json_print_string(out, cvg_buf_slice(&text));
	cvg_buf_free(&text);
}

static CvgStatus
document_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots, CvgBuf *out)
{
	CvgScanner	s;
	CvgBuf		text = cvg_new_buf();
	CvgStatus	status;

	cvg_scan_init(&s, json);
	cvg_json_scan_string(&s, &text);
	status = cvg_scan_ok(&s) ? cvg_document_new(cvg_buf_slice(&text), dots, out) : s.status;
	cvg_buf_free(&text);
	return status == CVG_E_SYNTAX ? CVG_E_MALFORMED : status;
}

const CvgCrdtOps cvg_document_ops = {
	CVG_CRDT_NAMED(CVG_CRDT_DOCUMENT, "document", 1),
	.check = document_check,
	.merge = document_merge,
	.delta = document_delta,
	.latest = cvg_doc_latest,
	.reset = document_reset,
	.print = cvg_doc_print,
	.parse = cvg_doc_parse,
	.assign = document_assign,
	.akin = document_akin,
	.from_json = document_from_json,
	.print_json = document_print_json,
};
