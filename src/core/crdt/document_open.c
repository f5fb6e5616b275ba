/*-------------------------------------------------------------------------
 *
 * document_open.c
 *	  Collaborative text: edits of an open document.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document_open.h"

#include "core/base/diff.h"

/* An edit adds no more than this to a value, beside its text. */
#define MOST_BYTES_OF_EDIT	64

/* A character, in a write. */
typedef struct CharId
{
	int			replica;
	CvgStamp	stamp;
	uint32		offset;
} CharId;

/* Who writes: the dot of a new write, and how many characters have it already. */
typedef struct Writer
{
	CvgDot		dot;
	uint32		used;
	CvgDocumentPens *pens;
} Writer;

void
cvg_doc_open(CvgOpenDoc *o, CvgSlice document, CvgDocVersion *v)
{
	CvgReader	r = cvg_crdt_body(document);
	CvgDocPiece all;
	int			i;

	memset(o, 0, sizeof(*o));
	memset(v, 0, sizeof(*v));
	o->document = document;
	cvg_doc_read(&r, &o->base);
	cvg_doc_order(&o->order, &o->base);
	for (i = 0; i < o->base.nids; i++)
		*CVG_PUSH(o->ids, o->nids, o->max_ids) = o->base.ids[i];
	for (i = 0; i < o->base.nwrites; i++)
		v->latest = Max(v->latest, o->base.writes[i].stamp);
	v->most_bytes = document.len;
	if (o->order.nspans == 0)
		return;
	all = cvg_piece(o, CVG_DOC_BASE, 0, o->order.total, false);
	v->pieces = cvg_pieces_join(o, NULL, &all, NULL);
}

void
cvg_doc_close(CvgOpenDoc *o)
{
	int			i;

	for (i = 0; i < o->ninsertions; i++)
		cvg_buf_free(&o->insertions[i].text);
	for (i = 0; i < o->nblocks; i++)
		pfree(o->blocks[i]);
	if (o->insertions != NULL)
		pfree(o->insertions);
	if (o->blocks != NULL)
		pfree(o->blocks);
	for (i = o->base.nids; i < o->nids; i++)
		pfree((void *) o->ids[i].data);
	if (o->ids != NULL)
		pfree(o->ids);
	cvg_doc_order_free(&o->order);
	cvg_doc_free(&o->base);
}

/* The limit is a multiple of what reopening costs, so that is amortized over the edits. */
bool
cvg_doc_is_used_up(const CvgOpenDoc *o)
{
	return o->spent > 1024 * 1024 + 8 * (o->document.len + sizeof(CvgDocNode) * o->base.nhunks);
}

/* --- reads --------------------------------------------------------------------- */

CvgSlice
cvg_doc_inserted(CvgDocInsertion *insertion, uint32 from, uint32 to)
{
	const uint8 *text = insertion->text.data;
	const uint8 *start;

	if (insertion->text.len == insertion->len)
		return cvg_slice(text + from, to - from);
	if (from < insertion->at)
		insertion->at = insertion->byte = 0;
	start = cvg_utf8_skip(text + insertion->byte, from - insertion->at);
	insertion->at = to;
	insertion->byte = cvg_utf8_skip(start, to - from) - text;
	return cvg_slice(start, text + insertion->byte - start);
}

/* Where in the text of the base a reader is: it only goes forward. */
typedef struct Reader
{
	int			span;
	uint32		chars;			/* of the span that are passed */
	const uint8 *p;				/* and where they end; NULL: none yet */
} Reader;

/* Past the characters of a span up to an offset. */
static void
skip_to(Reader *r, const CvgDocSpan *s, uint32 offset)
{
	if (r->p == NULL)
		r->p = s->text;
	r->p = s->nbytes == s->len ? s->text + offset :
		cvg_utf8_skip(r->p, offset - r->chars);
	r->chars = offset;
}

static void
read_base(const CvgDocOrder *order, Reader *r, int64 from, int64 to, CvgBuf *out)
{
	while (from < to)
	{
		const CvgDocSpan *s = &order->spans[r->span];
		int64		end = s->number + s->len;
		const uint8 *start;

		if (from >= end)
		{
			r->span++;
			r->chars = 0;
			r->p = NULL;
			continue;
		}
		if (s->text != NULL)
		{
			skip_to(r, s, (uint32) (from - s->number));
			start = r->p;
			skip_to(r, s, (uint32) (Min(to, end) - s->number));
			cvg_put_bytes(out, start, r->p - start);
		}
		from = end;
	}
}

static void
read_pieces(CvgOpenDoc *o, Reader *r, const CvgDocPiece *p, CvgBuf *out)
{
	if (p == NULL || p->live == 0)
		return;
	read_pieces(o, r, p->left, out);
	if (!p->dead && p->source == CVG_DOC_BASE)
		read_base(&o->order, r, p->from, p->to, out);
	else if (!p->dead)
		cvg_print_slice(out, cvg_doc_inserted(&o->insertions[p->source],
											  (uint32) p->from, (uint32) p->to));
	read_pieces(o, r, p->right, out);
}

void
cvg_doc_read_text(CvgOpenDoc *o, const CvgDocVersion *v, CvgBuf *out)
{
	Reader		r = {0};

	read_pieces(o, &r, v->pieces, out);
}

/* --- insertions ------------------------------------------------------------------ */

static CharId
char_at(const CvgOpenDoc *o, const CvgDocPiece *p, int64 number)
{
	const CvgDocInsertion *insertion;
	const CvgDocWrite *w;
	const CvgDocSpan *s;

	if (p->source != CVG_DOC_BASE)
	{
		insertion = &o->insertions[p->source];
		return (CharId) {insertion->replica, insertion->stamp,
			insertion->offset + (uint32) number};
	}
	s = &o->order.spans[cvg_doc_span_at(&o->order, number)];
	w = &o->base.writes[s->write];
	return (CharId) {w->replica, w->stamp, s->from + (uint32) (number - s->number)};
}

/* Does anything hang on the right of the last character of this piece? */
static bool
has_right(const CvgOpenDoc *o, const CvgDocPiece *last)
{
	const CvgDocSpan *s;

	if (last->has_right || last->source != CVG_DOC_BASE)
		return last->has_right;
	s = &o->order.spans[cvg_doc_span_at(&o->order, last->to - 1)];
	return cvg_doc_has_right_child(&o->order, &o->base.writes[s->write],
								   s->from + (uint32) (last->to - 1 - s->number));
}

static CvgDocHunk
hang_on(CvgDocPlace place, CharId parent)
{
	return (CvgDocHunk) {.place = place, .replica = parent.replica,
		.stamp = parent.stamp, .offset = parent.offset};
}

static int
replica_number(CvgOpenDoc *o, CvgSlice id)
{
	uint8	   *copy;
	int			i;

	/* new ones are at the end, and few */
	for (i = o->nids - 1; i >= 0; i--)
	{
		if (cvg_slice_eq(o->ids[i], id))
			return i;
	}
	/* the caller's may not live as long */
	copy = palloc(id.len);
	memcpy(copy, id.data, id.len);
	*CVG_PUSH(o->ids, o->nids, o->max_ids) = cvg_slice(copy, id.len);
	return o->nids - 1;
}

/* The pen whose write ends with this character and may be extended by len; or NULL. */
static CvgDocumentPen *
pen_of(const CvgOpenDoc *o, const Writer *writer, CharId last, uint32 len)
{
	int			i;

	if (writer->pens == NULL || !cvg_slice_eq(o->ids[last.replica], writer->dot.replica))
		return NULL;
	for (i = 0; i < CVG_DOCUMENT_PENS; i++)
	{
		CvgDocumentPen *pen = &writer->pens->pens[i];

		if (pen->stamp == last.stamp && pen->used == last.offset + 1 &&
			pen->used + len <= CVG_DOCUMENT_TYPED_CHARS &&
			writer->dot.stamp - pen->stamp <= CVG_DOCUMENT_TYPED_TIME &&
			cvg_slice_eq(cvg_slice(pen->replica, pen->replica_len), writer->dot.replica))
			return pen;
	}
	return NULL;
}

/* If there is a new write, keep a pen for it. */
static void
finish_write(CvgDocVersion *v, const Writer *writer)
{
	CvgDocumentPen *pen;

	if (writer->used == 0)
		return;
	v->latest = writer->dot.stamp;
	if (writer->pens == NULL)
		return;
	pen = &writer->pens->pens[writer->pens->next];
	writer->pens->next = (writer->pens->next + 1) % CVG_DOCUMENT_PENS;
	pen->stamp = writer->dot.stamp;
	pen->used = writer->used;
	pen->replica_len = (uint8) writer->dot.replica.len;
	memcpy(pen->replica, writer->dot.replica.data, writer->dot.replica.len);
}

static void
add_text(CvgOpenDoc *o, CvgDocInsertion *insertion, CvgSlice text, uint32 len)
{
	cvg_print_slice(&insertion->text, text);
	insertion->len += len;
	o->spent += text.len;
}

static CvgDocPiece
new_insertion(CvgOpenDoc *o, CharId first, const CvgDocHunk *hunk, CvgSlice text, uint32 len)
{
	CvgDocInsertion *insertion = CVG_PUSH(o->insertions, o->ninsertions, o->max_insertions);

	memset(insertion, 0, sizeof(*insertion));
	insertion->replica = first.replica;
	insertion->stamp = first.stamp;
	insertion->offset = first.offset;
	insertion->goes_on = hunk == NULL;
	if (hunk != NULL)
		insertion->hunk = *hunk;
	cvg_buf_init(&insertion->text);
	o->spent += sizeof(*insertion) + insertion->text.size;
	add_text(o, insertion, text, len);
	return cvg_piece(o, o->ninsertions - 1, 0, len, false);
}

/*
 * What is inserted behind a character hangs on it, or, if that has right
 * children, on what follows it, deleted or not.  Either is the same place in
 * the text.
 */
static CvgDocHunk
place_between(const CvgOpenDoc *o, const CvgDocPiece *last, const CvgDocPiece *right)
{
	const CvgDocPiece *first;

	if (last != NULL && !has_right(o, last))
		return hang_on(CVG_DOC_AFTER, char_at(o, last, last->to - 1));
	if (right == NULL)
		return (CvgDocHunk) {.place = CVG_DOC_START};
	first = cvg_pieces_first(right);
	return hang_on(CVG_DOC_BEFORE, char_at(o, first, first->from));
}

static const CvgDocPiece *
insert_between(CvgOpenDoc *o, Writer *writer, const CvgDocPiece *left,
			   const CvgDocPiece *right, CvgSlice text, uint32 len)
{
	CharId		id = {replica_number(o, writer->dot.replica), writer->dot.stamp, writer->used};
	CvgDocumentPen *pen = NULL;
	CvgDocPiece last = {.height = 0};
	CvgDocPiece new;
	CvgDocHunk	hunk;

	if (left != NULL)
	{
		left = cvg_pieces_pop(o, left, &last);
		if (!has_right(o, &last))
			pen = pen_of(o, writer, char_at(o, &last, last.to - 1), len);
	}
	if (pen != NULL)
		pen->used += len;
	else
		writer->used += len;
	if (pen != NULL && last.source != CVG_DOC_BASE)
	{
		add_text(o, &o->insertions[last.source], text, len);
		last.to += len;
		last.live += len;
		return cvg_pieces_join(o, left, &last, right);
	}
	if (pen != NULL)
	{
		id = char_at(o, &last, last.to - 1);
		id.offset++;
	}
	else
		hunk = place_between(o, last.to > 0 ? &last : NULL, right);
	new = new_insertion(o, id, pen == NULL ? &hunk : NULL, text, len);
	if (last.to > 0)
	{
		last.has_right = true;
		left = cvg_pieces_join(o, left, &last, NULL);
	}
	return cvg_pieces_join(o, left, &new, right);
}

/* --- edits ------------------------------------------------------------------------ */

static void
insert_at(CvgOpenDoc *o, CvgDocVersion *v, Writer *writer, int64 position,
		  CvgSlice text, uint32 len)
{
	const CvgDocPiece *left = NULL;
	const CvgDocPiece *right = v->pieces;

	if (position > 0)
		cvg_pieces_split(o, v->pieces, position - 1, true, &left, &right);
	v->pieces = insert_between(o, writer, left, right, text, len);
	v->most_bytes += text.len + MOST_BYTES_OF_EDIT;
}

static void
delete_at(CvgOpenDoc *o, CvgDocVersion *v, int64 position, int64 len)
{
	const CvgDocPiece *left;
	const CvgDocPiece *middle;
	const CvgDocPiece *right;

	if (len == 0)
		return;
	cvg_pieces_split(o, v->pieces, position, false, &left, &right);
	cvg_pieces_split(o, right, len - 1, true, &middle, &right);
	middle = cvg_pieces_kill(o, middle);
	v->pieces = cvg_pieces_concat(o, cvg_pieces_concat(o, left, middle), right);
	v->most_bytes += MOST_BYTES_OF_EDIT;
}

static CvgStatus
check_writer(const CvgDocVersion *v, CvgDot dot)
{
	if (!cvg_replica_id_valid(dot.replica))
		return CVG_E_BAD_ID;
	return v->latest >= dot.stamp ? CVG_E_FORBIDDEN : CVG_OK;
}

CvgStatus
cvg_doc_insert(CvgOpenDoc *o, CvgDocVersion *v, CvgDot dot, CvgDocumentPens *pens,
			   int64 position, CvgSlice text)
{
	int64		len = cvg_utf8_count(text);
	Writer		writer = {dot, 0, pens};
	CvgStatus	status;

	if (len < 0)
		return CVG_E_SYNTAX;
	if (position < 0 || position > cvg_doc_length(v))
		return CVG_E_OVERFLOW;
	if (text.len > CVG_CRDT_MAX_BYTES)
		return CVG_E_LIMIT;
	if (len == 0)
		return CVG_OK;
	status = check_writer(v, dot);
	if (status != CVG_OK)
		return status;
	insert_at(o, v, &writer, position, text, (uint32) len);
	finish_write(v, &writer);
	return CVG_OK;
}

CvgStatus
cvg_doc_delete(CvgOpenDoc *o, CvgDocVersion *v, int64 position, int64 len)
{
	if (position < 0 || position > cvg_doc_length(v) || len < 0)
		return CVG_E_OVERFLOW;
	delete_at(o, v, position, Min(len, cvg_doc_length(v) - position));
	return CVG_OK;
}

/* The characters of a text as numbers, to be compared. */
static uint32 *
code_points(CvgSlice text, int64 n)
{
	uint32	   *points = cvg_array_alloc((size_t) n, sizeof(uint32));
	const uint8 *p = text.data;
	int64		i;

	for (i = 0; i < n; i++)
	{
		int			len = cvg_utf8_len(*p);

		points[i] = *p++;
		while (--len > 0)
			points[i] = points[i] << 8 | *p++;
	}
	return points;
}

/* Cut off the common prefix and suffix of two texts; returns the prefix's length in characters. */
static int
cut_equal_ends(CvgSlice *a, CvgSlice *b)
{
	size_t		start = cvg_common_start(a->data, b->data, Min(a->len, b->len));
	size_t		end = cvg_common_end(a->data + a->len, b->data + b->len, Min(a->len, b->len) - start);
	int			chars;

	/* whole characters only */
	while (start > 0 && ((start < a->len && (a->data[start] & 0xc0) == 0x80) ||
						 (start < b->len && (b->data[start] & 0xc0) == 0x80)))
		start--;
	while (end > 0 && (a->data[a->len - end] & 0xc0) == 0x80)
		end--;
	chars = (int) cvg_utf8_count(cvg_slice(a->data, start));
	*a = cvg_slice(a->data + start, a->len - end - start);
	*b = cvg_slice(b->data + start, b->len - end - start);
	return chars;
}

/* What leads from the text of this version to another one. */
static int
find_difference(CvgOpenDoc *o, const CvgDocVersion *v, CvgSlice text, CvgDiff **script)
{
	CvgBuf		plain;
	CvgSlice	was;
	uint32	   *old;
	uint32	   *new;
	int			start;
	int			nold;
	int			nnew;
	int			n;
	int			i;

	cvg_buf_init(&plain);
	cvg_doc_read_text(o, v, &plain);
	was = cvg_buf_slice(&plain);
	start = cut_equal_ends(&was, &text);
	nold = (int) cvg_utf8_count(was);
	nnew = (int) cvg_utf8_count(text);

	/* if one side is empty, the diff does not look at the other's characters */
	old = code_points(was, nnew > 0 ? nold : 0);
	new = code_points(text, nold > 0 ? nnew : 0);
	n = cvg_diff(old, nold, new, nnew, script);
	for (i = 0; i < n; i++)
	{
		(*script)[i].a += start;
		(*script)[i].b += start;
	}
	pfree(old);
	pfree(new);
	cvg_buf_free(&plain);
	return n;
}

/*
 * Equal text separates the hunks, so none hangs on another of this write, which
 * would break the rule that a parent has a smaller stamp.
 */
static void
apply_difference(CvgOpenDoc *o, CvgDocVersion *v, Writer *writer, CvgSlice text,
				 const CvgDiff *script, int n)
{
	const uint8 *p = text.data;
	int			at = 0;			/* where p is */
	int64		shift = 0;
	int			i;

	for (i = 0; i < n; i++)
	{
		const CvgDiff *d = &script[i];

		if (d->blen > 0)
		{
			const uint8 *from = cvg_utf8_skip(p, d->b - at);

			at = d->b + d->blen;
			p = cvg_utf8_skip(from, d->blen);
			insert_at(o, v, writer, d->a + shift, cvg_slice(from, p - from), d->blen);
		}
		delete_at(o, v, d->a + shift + d->blen, d->alen);
		shift += d->blen - d->alen;
	}
}

CvgStatus
cvg_doc_edit(CvgOpenDoc *o, CvgDocVersion *v, CvgDot dot, CvgDocumentPens *pens,
			 CvgSlice text)
{
	Writer		writer = {dot, 0, pens};
	CvgStatus	status = CVG_OK;
	bool		inserts = false;
	CvgDiff    *script;
	int			n;
	int			i;

	if (cvg_utf8_count(text) < 0)
		return CVG_E_SYNTAX;
	if (text.len > CVG_CRDT_MAX_BYTES)
		return CVG_E_LIMIT;
	n = find_difference(o, v, text, &script);
	for (i = 0; i < n; i++)
		inserts |= script[i].blen > 0;
	if (inserts)
		status = check_writer(v, dot);
	if (status == CVG_OK)
	{
		apply_difference(o, v, &writer, text, script, n);
		finish_write(v, &writer);
	}
	pfree(script);
	return status;
}
