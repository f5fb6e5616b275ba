/*-------------------------------------------------------------------------
 *
 * document_merge.c
 *	  Collaborative text: merge and difference of two states.
 *
 * Both walk the writes of the two sides in order.  Writes with the same dot are
 * joined as document.h says: the larger structure, the union of the deletions,
 * and then the text.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document_state.h"

/* A write of one of the two documents. */
typedef struct Side
{
	const CvgDoc *doc;
	const CvgDocWrite *w;
} Side;

#define dead_of(side)	((side).doc->dead + (side).w->dead)

/* The total order of structures; one without hunks is the least. */
static int
structure_order(Side a, Side b)
{
	if (a.w->nhunks != b.w->nhunks)
		return CVG_SIGN_OF(a.w->nhunks, b.w->nhunks);
	for (int i = 0; i < a.w->nhunks; i++)
	{
		const CvgDocHunk *x = &a.doc->hunks[a.w->hunk + i];
		const CvgDocHunk *y = &b.doc->hunks[b.w->hunk + i];

		if (x->len != y->len)
			return CVG_SIGN_OF(x->len, y->len);
		if (x->place != y->place)
			return CVG_SIGN_OF(x->place, y->place);
		if (x->stamp != y->stamp)
			return CVG_SIGN_OF(x->stamp, y->stamp);
		if (x->offset != y->offset)
			return CVG_SIGN_OF(x->offset, y->offset);
		if (x->place != CVG_DOC_START && x->replica != y->replica)
			return CVG_SIGN_OF(x->replica, y->replica);
	}
	return 0;
}

static bool
same_dead(Side a, Side b)
{
	return a.w->ndead == b.w->ndead && memcmp(dead_of(a), dead_of(b), sizeof(CvgDocRange) * a.w->ndead) == 0;
}

/* For writes of the same structure: are they equal? */
static bool
same_content(Side a, Side b)
{
	return same_dead(a, b) && cvg_slice_eq(a.w->text, b.w->text);
}

/* Begin a write with the structure and text of a, and the deletions of both. */
static CvgDocWrite *
put_write(CvgDoc *out, Side a, Side b)
{
	CvgDocWrite *w = cvg_doc_begin_write(out, a.w->replica, a.w->stamp);
	const CvgDocRange *x = dead_of(a);
	const CvgDocRange *xend = x + a.w->ndead;
	const CvgDocRange *y = dead_of(b);
	const CvgDocRange *yend = y + b.w->ndead;

	for (int i = 0; i < a.w->nhunks; i++)
		cvg_doc_add_hunk(out, &a.doc->hunks[a.w->hunk + i]);
	while (x < xend || y < yend)
	{
		const CvgDocRange *next = y >= yend || (x < xend && x->from <= y->from) ? x++ : y++;

		cvg_doc_add_dead(out, next->from, next->to);
	}
	w->text = a.w->text;
	return w;
}

/* Replace each character of a by that of b if it is larger.  They have as many characters. */
static void
larger_text(CvgBuf *a, const CvgBuf *b)
{
	CvgBuf		out = cvg_new_buf();
	const uint8 *p = a->data;
	const uint8 *q = b->data;

	while (p < a->data + a->len && q < b->data + b->len)
	{
		int			m = cvg_utf8_len(*p);
		int			n = cvg_utf8_len(*q);

		if (cvg_slice_cmp(cvg_slice(p, m), cvg_slice(q, n)) >= 0)
			cvg_put_bytes(&out, p, m);
		else
			cvg_put_bytes(&out, q, n);
		p += m;
		q += n;
	}
	cvg_buf_free(a);
	*a = out;
}

/* A dot that both sides have.  The text comes from the larger structure, or from both if they are equal. */
static CvgDocWrite *
put_join(CvgDoc *out, Side a, Side b)
{
	int			order = structure_order(a, b);
	Side		larger = order >= 0 ? a : b;
	CvgDocWrite *w = put_write(out, larger, order >= 0 ? b : a);
	CvgBuf	   *text;

	if (order == 0 ? same_content(a, b) : same_dead((Side) {out, w}, larger))
		return w;
	w->text = cvg_slice(NULL, 0);
	if (cvg_doc_live(out, w) == 0)
		return w;
	text = cvg_doc_add_text(out);
	cvg_doc_live_text(larger.doc, larger.w, out->dead + w->dead, w->ndead, text);
	if (order == 0)
	{
		CvgBuf		other = cvg_new_buf();

		cvg_doc_live_text(b.doc, b.w, out->dead + w->dead, w->ndead, &other);
		if (!cvg_slice_eq(cvg_buf_slice(text), cvg_buf_slice(&other)))
			larger_text(text, &other);
		cvg_buf_free(&other);
	}
	w->text = cvg_buf_slice(text);
	return w;
}

void
cvg_doc_merge(const CvgDoc *da, const CvgDoc *db, CvgDoc *out)
{
	Side		a = {da, da->writes};
	Side		b = {db, db->writes};
	const CvgDocWrite *aend = a.w + da->nwrites;
	const CvgDocWrite *bend = b.w + db->nwrites;

	cvg_doc_init(out);
	cvg_doc_add_ids(out, da->ids, da->nids);
	out->writes = cvg_array_reserve(out->writes, 0, &out->max_writes, (uint64) da->nwrites + db->nwrites, sizeof(CvgDocWrite));
	out->hunks = cvg_array_reserve(out->hunks, 0, &out->max_hunks, (uint64) da->nhunks + db->nhunks, sizeof(CvgDocHunk));
	while (a.w < aend || b.w < bend)
	{
		int			c = a.w == aend ? 1 : b.w == bend ? -1 : cvg_doc_write_cmp(a.w, b.w);
		Side		only = c < 0 ? a : b;

		(void) (c == 0 ? put_join(out, a, b) : put_write(out, only, only));
		a.w += c <= 0;
		b.w += c >= 0;
	}
}

/* A write without hunks, of what is deleted in new and not in old; nothing if that is empty. */
static void
put_deletions(CvgDoc *out, Side old, Side new)
{
	const CvgDocWrite *w = cvg_doc_begin_write(out, new.w->replica, new.w->stamp);
	const CvgDocRange *x = dead_of(old);
	const CvgDocRange *xend = x + old.w->ndead;

	for (int i = 0; i < new.w->ndead; i++)
	{
		CvgDocRange left = dead_of(new)[i];

		for (; x < xend && x->from < left.to; x++)
		{
			if (x->from > left.from)
				cvg_doc_add_dead(out, left.from, x->from);
			left.from = Max(left.from, x->to);
			if (x->to > left.to)
				break;
		}
		if (left.from < left.to)
			cvg_doc_add_dead(out, left.from, left.to);
	}
	if (w->ndead == 0)
		out->nwrites--;
}

/* For writes of the same structure: would a merge replace any character of old? */
static bool
has_larger_text(Side old, Side new)
{
	CvgBuf		own = cvg_new_buf();
	CvgDoc		joined;
	CvgDocWrite *w;
	bool		result;

	cvg_doc_init(&joined);
	w = put_join(&joined, old, new);
	cvg_doc_live_text(old.doc, old.w, joined.dead, w->ndead, &own);
	result = !cvg_slice_eq(w->text, cvg_buf_slice(&own));
	cvg_buf_free(&own);
	cvg_doc_free(&joined);
	return result;
}

/* A write goes into the delta whole if it is new or larger, and otherwise only its new deletions. */
void
cvg_doc_delta(const CvgDoc *old, const CvgDoc *new, CvgDoc *delta)
{
	Side		a = {old, old->writes};
	const CvgDocWrite *aend = a.w + old->nwrites;

	cvg_doc_init(delta);
	cvg_doc_add_ids(delta, new->ids, new->nids);
	for (Side b = {new, new->writes}; b.w < new->writes + new->nwrites; b.w++)
	{
		int			order;

		while (a.w < aend && cvg_doc_write_cmp(a.w, b.w) < 0)
			a.w++;
		order = a.w < aend && cvg_doc_write_cmp(a.w, b.w) == 0 ? structure_order(a, b) : -1;
		if (order == 0 && same_content(a, b))
			continue;
		if (order < 0 || (order == 0 && has_larger_text(a, b)))
			(void) put_write(delta, b, b);
		else
			put_deletions(delta, a, b);
	}
}
