/*-------------------------------------------------------------------------
 *
 * document_open.c
 *	  Collaborative text: reads and edits of an open document.
 *
 * document_open.h defines the base, pieces and versions, and describes the exported functions.
 *
 * A *pen* (document.h) lets a session that is typing extend its previous write, in place of making
 * a new write for each character.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document_open.h"

#include "core/base/text_diff.h"

/* An edit adds no more than this many bytes to a saved value, apart from its text. */
#define MOST_BYTES_OF_EDIT	64

/* The id of a character: the dot of its write, and its offset in that write. */
typedef struct CharId
{
	int			replica;		/* index into the ids of the base */
	CvgStamp	stamp;
	uint32		offset;
} CharId;

/* The write that an edit is making. */
typedef struct Writer
{
	CvgDot		dot;
	uint32		used;			/* characters that it has so far */
	CvgDocumentPens *pens;		/* the session's pens, or NULL */
} Writer;

void
cvg_doc_open(CvgOpenDoc *o, CvgSlice document, CvgDocVersion *v)
{
	CvgReader	r = cvg_crdt_body(document);
	CvgDocPiece all;

	memset(o, 0, sizeof(*o));
	memset(v, 0, sizeof(*v));
	o->document = document;
	cvg_doc_read(&r, &o->base);
	cvg_doc_order(&o->order, &o->base);
	for (int i = 0; i < o->base.nwrites; i++)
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
	for (int i = 0; i < o->ninsertions; i++)
		cvg_buf_free(&o->insertions[i].text);
	for (int i = 0; i < o->nblocks; i++)
		pfree(o->blocks[i]);
	if (o->insertions != NULL)
		pfree(o->insertions);
	if (o->blocks != NULL)
		pfree(o->blocks);
	cvg_doc_order_free(&o->order);
	cvg_doc_free(&o->base);
}

bool
cvg_doc_is_used_up(const CvgOpenDoc *o)
{
	/* the limit is a multiple of what reopening costs, so that cost is amortized over the edits */
	return o->spent > 1024 * 1024 + 8 * (o->document.len + sizeof(CvgDocNode) * o->base.nhunks);
}

/* --- reads --------------------------------------------------------------------- */

/*
 * Return the characters from .. to - 1 of a UTF-8 text that has "len" characters.  *pos remembers
 * where the last call ended, which makes reading forwards linear.
 */
static CvgSlice
text_range(CvgSlice text, uint32 len, CvgTextPos *pos, uint32 from, uint32 to)
{
	const uint8 *start;

	Assert(from <= to && to <= len);

	/* ASCII */
	if (text.len == len)
		return cvg_slice(text.data + from, to - from);
	if (from < pos->chars)
		*pos = (CvgTextPos) {0, 0};
	start = cvg_utf8_skip(text.data + pos->bytes, from - pos->chars);
	*pos = (CvgTextPos) {to, cvg_utf8_skip(start, to - from) - text.data};
	return cvg_slice(start, text.data + pos->bytes - start);
}

CvgSlice
cvg_doc_inserted(CvgDocInsertion *insertion, uint32 from, uint32 to)
{
	return text_range(cvg_buf_slice(&insertion->text), insertion->len, &insertion->read, from, to);
}

/* A position in the text of the base.  It only moves forward. */
typedef struct BaseCursor
{
	int			span;			/* index into CvgDocOrder.spans */
	CvgTextPos	pos;			/* within that span */
} BaseCursor;

/* Append the characters of the base with the numbers from .. to - 1, except deleted ones. */
static void
read_base(const CvgDocOrder *order, BaseCursor *r, int64 from, int64 to, CvgBuf *out)
{
	while (from < to)
	{
		const CvgDocSpan *s = &order->spans[r->span];
		int64		end = Min(to, s->number + s->len);

		if (from >= end)
			*r = (BaseCursor) {r->span + 1};
		else if (s->text != NULL)
			cvg_print_slice(out,
							text_range(cvg_slice(s->text, s->nbytes), s->len, &r->pos,
									   (uint32) (from - s->number), (uint32) (end - s->number)));
		from = Max(from, end);
	}
}

/* Append the text of the tree p, without deleted characters. */
static void
read_pieces(CvgOpenDoc *o, BaseCursor *r, const CvgDocPiece *p, CvgBuf *out)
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
	read_pieces(o, &(BaseCursor) {0}, v->pieces, out);
}

/* --- insertions ------------------------------------------------------------------ */

/*
 * Return the id of a character of piece p.  "number" counts in the piece's source, as p->from does.
 */
static CharId
char_at(const CvgOpenDoc *o, const CvgDocPiece *p, int64 number)
{
	const CvgDocInsertion *insertion;
	const CvgDocWrite *w;
	const CvgDocSpan *s;

	Assert(number >= p->from && number < p->to);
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

/* Does the last character of this piece have a right child? */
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

/* Return a hunk, without a length, that hangs before or after the character "parent". */
static CvgDocHunk
hang_on(CvgDocPlace place, CharId parent)
{
	return (CvgDocHunk) {.place = place, .replica = parent.replica,
		.stamp = parent.stamp, .offset = parent.offset};
}

/*
 * Return the index of a replica id in the base, adding the id if it is new.  That renumbers the ids
 * that sort after it.
 */
static int
enter_replica(CvgOpenDoc *o, CvgSlice id)
{
	int			n = cvg_slices_find(o->base.ids, o->base.nids, id);
	CvgBuf	   *copy;

	if (n < o->base.nids && cvg_slice_eq(o->base.ids[n], id))
		return n;
	copy = cvg_doc_add_text(&o->base);
	cvg_print_slice(copy, id);
	cvg_doc_add_ids(&o->base, &(CvgSlice) {copy->data, copy->len}, 1);
	for (int i = 0; i < o->ninsertions; i++)
	{
		o->insertions[i].replica += o->insertions[i].replica >= n;
		o->insertions[i].hunk.replica += o->insertions[i].hunk.replica >= n;
	}
	return n;
}

/* Return the pen whose write ends with the character "last" and may take "len" more; or NULL. */
static CvgDocumentPen *
pen_of(const CvgOpenDoc *o, const Writer *writer, CharId last, uint32 len)
{
	if (writer->pens == NULL || !cvg_slice_eq(o->base.ids[last.replica], writer->dot.replica))
		return NULL;
	for (int i = 0; i < CVG_DOCUMENT_PENS; i++)
	{
		CvgDocumentPen *pen = &writer->pens->pens[i];

		/* a write is extended only up to a length, and only for a time after it began */
		if (pen->stamp == last.stamp && pen->used == last.offset + 1 &&
			pen->used + len <= CVG_DOCUMENT_TYPED_CHARS &&
			writer->dot.stamp - pen->stamp <= CVG_DOCUMENT_TYPED_TIME &&
			cvg_slice_eq(cvg_slice_cstring(pen->replica), writer->dot.replica))
			return pen;
	}
	return NULL;
}

/* End an edit.  If it has made a new write, record its timestamp, and give it the oldest pen. */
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
	cvg_id_copy(pen->replica, writer->dot.replica);
}

/* Append a text of "len" characters to an insertion. */
static void
add_text(CvgOpenDoc *o, CvgDocInsertion *insertion, CvgSlice text, uint32 len)
{
	cvg_print_slice(&insertion->text, text);
	insertion->len += len;
	o->spent += text.len;
}

/*
 * Record an insertion of "len" characters, of which the first has the id "first", and return a
 * piece for it.  "hunk" says where it hangs, or is NULL if it extends a write of the base.
 */
static CvgDocPiece
new_insertion(CvgOpenDoc *o, CharId first, const CvgDocHunk *hunk, CvgSlice text, uint32 len)
{
	CvgDocInsertion new = {first.replica, first.stamp, first.offset, .goes_on = hunk == NULL,
						   .text = cvg_new_buf()};
	CvgDocInsertion *insertion = CVG_PUSH(o->insertions, o->ninsertions, o->max_insertions);

	*insertion = new;
	if (hunk != NULL)
		insertion->hunk = *hunk;
	o->spent += sizeof(*insertion) + insertion->text.size;
	add_text(o, insertion, text, len);
	return cvg_piece(o, o->ninsertions - 1, 0, len, false);
}

/*
 * Return where to hang text that is inserted between the piece "last" and the tree "right".  Either
 * may be NULL.
 *
 * The text becomes the right child of the character before it.  If that has right children already,
 * the text becomes the left child of the character that follows, deleted or not.  Both are the same
 * place in the text.
 */
static CvgDocHunk
place_between(const CvgOpenDoc *o, const CvgDocPiece *last, const CvgDocPiece *right)
{
	const CvgDocPiece *first = right;

	if (last != NULL && !has_right(o, last))
		return hang_on(CVG_DOC_AFTER, char_at(o, last, last->to - 1));
	if (right == NULL)
		return (CvgDocHunk) {.place = CVG_DOC_START};
	while (first->left != NULL)
		first = first->left;
	return hang_on(CVG_DOC_BEFORE, char_at(o, first, first->from));
}

/*
 * Insert a text of "len" characters at a valid position, and update *v.  The characters extend the
 * write of a pen if possible, and otherwise are added to the writer's.
 */
static void
insert_at(CvgOpenDoc *o, CvgDocVersion *v, Writer *writer, int64 position, CvgSlice text,
		  uint32 len)
{
	const CvgDocPiece *left = NULL;
	const CvgDocPiece *right = v->pieces;
	CharId		id = {enter_replica(o, writer->dot.replica), writer->dot.stamp, writer->used};
	CvgDocumentPen *pen = NULL;
	CvgDocPiece last = {.height = 0};
	CvgDocPiece new;
	CvgDocHunk	hunk;

	Assert(position >= 0 && position <= cvg_doc_length(v));
	v->most_bytes += text.len + MOST_BYTES_OF_EDIT;
	if (position > 0)
	{
		cvg_pieces_split(o, v->pieces, position - 1, true, &left, &right);
		left = cvg_pieces_pop(o, left, &last);
		if (!has_right(o, &last))
			pen = pen_of(o, writer, char_at(o, &last, last.to - 1), len);
	}
	if (pen != NULL)
		pen->used += len;
	else
		writer->used += len;

	/* typing at the end of an insertion just lengthens that insertion and its piece */
	if (pen != NULL && last.source != CVG_DOC_BASE)
	{
		add_text(o, &o->insertions[last.source], text, len);
		last.to += len;
		last.live += len;
		v->pieces = cvg_pieces_join(o, left, &last, right);
		return;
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
	v->pieces = cvg_pieces_join(o, left, &new, right);
}

/* --- edits ------------------------------------------------------------------------ */

/* Delete "len" characters from a position on, and update *v.  They must all exist. */
static void
delete_at(CvgOpenDoc *o, CvgDocVersion *v, int64 position, int64 len)
{
	const CvgDocPiece *left;
	const CvgDocPiece *middle;
	const CvgDocPiece *right;

	Assert(position >= 0 && len >= 0 && position + len <= cvg_doc_length(v));
	if (len == 0)
		return;
	cvg_pieces_split(o, v->pieces, position, false, &left, &right);
	cvg_pieces_split(o, right, len - 1, true, &middle, &right);
	middle = cvg_pieces_mark_deleted(o, middle);
	v->pieces = cvg_pieces_concat(o, cvg_pieces_concat(o, left, middle), right);
	v->most_bytes += MOST_BYTES_OF_EDIT;
}

/*
 * Check that a dot can identify a new write: its replica id is valid, and it is later than all
 * writes.
 */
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

/* Return the number of characters in "len" bytes of a valid text, from "start" on. */
static int64
characters_in(CvgSlice text, int start, int len)
{
	return len == 0 ? 0 : cvg_utf8_count(cvg_slice(text.data + start, len));
}

/*
 * Apply to *v, whose text is "was", the n edits of a script that leads to "text".
 *
 * Unchanged text separates the edits, so no hunk hangs on another one of this write, which would
 * break the rule that a parent has a smaller timestamp.
 */
static void
apply_difference(CvgOpenDoc *o, CvgDocVersion *v, Writer *writer, CvgSlice was, CvgSlice text,
				 const CvgDiff *script, int n)
{
	int64		position = 0;
	int			done = 0;		/* the bytes of "text" before that position */

	for (const CvgDiff *d = script; d < script + n; d++)
	{
		int64		len = characters_in(text, d->b, d->blen);

		position += characters_in(text, done, d->b - done);
		if (len > 0)
			insert_at(o, v, writer, position, cvg_slice(text.data + d->b, d->blen), (uint32) len);
		position += len;
		done = d->b + d->blen;
		delete_at(o, v, position, characters_in(was, d->a, d->alen));
	}
}

CvgStatus
cvg_doc_edit(CvgOpenDoc *o, CvgDocVersion *v, CvgDot dot, CvgDocumentPens *pens,
			 CvgSlice text)
{
	Writer		writer = {dot, 0, pens};
	CvgStatus	status = CVG_OK;
	bool		inserts = false;
	CvgBuf		was;
	CvgDiff    *script;
	int			n;

	if (cvg_utf8_count(text) < 0)
		return CVG_E_SYNTAX;
	if (text.len > CVG_CRDT_MAX_BYTES)
		return CVG_E_LIMIT;
	cvg_buf_init(&was);
	cvg_doc_read_text(o, v, &was);
	n = cvg_diff_text(cvg_buf_slice(&was), text, &script);
	for (int i = 0; i < n; i++)
		inserts |= script[i].blen > 0;
	if (inserts)
		status = check_writer(v, dot);
	if (status == CVG_OK)
	{
		apply_difference(o, v, &writer, cvg_buf_slice(&was), text, script, n);
		finish_write(v, &writer);
	}
	pfree(script);
	cvg_buf_free(&was);
	return status;
}
