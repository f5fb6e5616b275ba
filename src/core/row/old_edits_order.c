/*-------------------------------------------------------------------------
 *
 * old_edits_order.c
 *	  Histories of edits: the order of the items, local writes, and forgetting.
 *
 * A view is a document (core/crdt/document.h) with one replica, and a write for each source.  The
 * stamp of that write is the source plus 1, so that concurrent insertions are ordered by their
 * dots.
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/vclock.h"
#include "core/row/old_edits_state.h"

/* --- views --- */

/* A part that replaces items. */
typedef struct Replacement
{
	CvgEditRange old;			/* the first of them; "to" is their number */
	CvgEditRange new;
	uint32		hash;
} Replacement;

/* qsort() comparator: order ranges by source and offsets. */
static int
range_cmp(const void *pa, const void *pb)
{
	const CvgEditRange *a = pa;
	const CvgEditRange *b = pb;

	if (a->source != b->source)
		return CVG_SIGN_OF(a->source, b->source);
	return a->from != b->from ? CVG_SIGN_OF(a->from, b->from) : CVG_SIGN_OF(a->to, b->to);
}

/* qsort() comparator: order replacements by what they replace, and then by their edit. */
static int
replacement_cmp(const void *pa, const void *pb)
{
	const Replacement *a = pa;
	const Replacement *b = pb;
	int			c = range_cmp(&a->old, &b->old);

	return c != 0 ? c : range_cmp(&a->new, &b->new);
}

/*
 * Append to "dead" the new items of n replacements that later ones hide; returns how many ranges.
 */
static int
add_hidden(const CvgEdits *h, Replacement *all, int n, CvgEditRange *dead)
{
	int			nhidden = 0;

	qsort(all, n, sizeof(Replacement), replacement_cmp);
	for (int i = 0; i < n; i++)
	{
		bool		hidden = false;

		for (int k = i + 1; k < n && !hidden && range_cmp(&all[i].old, &all[k].old) == 0; k++)
			hidden = h->edits[all[k].new.source].exclusive || all[k].hash == all[i].hash;
		if (hidden)
			dead[nhidden++] = all[i].new;
	}
	return nhidden;
}

/* Return the sorted ranges that some edits delete or hide, and their number in *ndead. */
static CvgEditRange *
dead_ranges(const CvgEdits *h, const bool *in, int *ndead)
{
	CvgEditRange *dead = cvg_array_alloc((size_t) h->nranges + h->nparts, sizeof(CvgEditRange));
	Replacement *replacements = cvg_array_alloc(h->nparts, sizeof(Replacement));
	int			n = 0;

	*ndead = 0;
	for (int i = 1; i < h->n; i++)
	{
		const CvgEditPart *first = &h->parts[h->edits[i].part];
		const CvgEditPart *end = in == NULL || in[i] ? first + h->edits[i].nparts : first;
		uint32		offset = 0;

		for (const CvgEditPart *p = first; p < end; offset += p->diff.blen, p++)
		{
			const CvgEditRange *ranges = &h->ranges[p->range];

			memcpy(dead + *ndead, ranges, sizeof(CvgEditRange) * p->nranges);
			*ndead += p->nranges;
			if (p->nranges > 0 && p->diff.blen > 0)
				replacements[n++] = (Replacement) {{ranges->source, ranges->from, p->diff.alen},
												   {i, offset, offset + p->diff.blen}, p->hash};
		}
	}
	*ndead += add_hidden(h, replacements, n, dead + *ndead);
	pfree(replacements);
	qsort(dead, *ndead, sizeof(CvgEditRange), range_cmp);
	return dead;
}

/* Add the insertions of a source to the last write of a document. */
static void
add_hunks(CvgDoc *doc, const CvgEdits *h, int source)
{
	const CvgEditPart *first = &h->parts[h->edits[source].part];

	if (source == 0 && h->length > 0)
		cvg_doc_add_hunk(doc, &(CvgDocHunk) {.len = h->length, .place = CVG_DOC_START});
	for (const CvgEditPart *p = first; p < first + h->edits[source].nparts; p++)
	{
		if (p->diff.blen > 0)
			cvg_doc_add_hunk(doc, &(CvgDocHunk) {p->source + 1, p->offset, 0, p->diff.blen,
												 p->place});
	}
}

void
cvg_edits_view(CvgEditsView *view, const CvgEdits *h, const bool *in)
{
	CvgDoc	   *doc = &view->doc;
	int			ndead;
	CvgEditRange *dead = dead_ranges(h, in, &ndead);
	uint32		longest = 0;

	cvg_doc_init(doc);
	for (int i = 0, k = 0; i < h->n; i++)
	{
		const CvgDocWrite *w = cvg_doc_begin_write(doc, 0, i + 1);

		if (in == NULL || in[i])
			add_hunks(doc, h, i);
		for (; k < ndead && dead[k].source == i; k++)
			cvg_doc_add_dead(doc, dead[k].from, dead[k].to);
		longest = Max(longest, w->len);
	}
	pfree(dead);

	/* a text with as many bytes as characters is never looked at */
	view->blank = palloc((size_t) longest + 1);
	for (CvgDocWrite *w = doc->writes; w < doc->writes + doc->nwrites; w++)
		w->text = cvg_slice(view->blank, cvg_doc_live(doc, w));
	view->by_source = NULL;
	cvg_doc_order(&view->order, doc);
}

void
cvg_edits_close_view(CvgEditsView *view)
{
	cvg_doc_order_free(&view->order);
	cvg_doc_free(&view->doc);
	pfree(view->blank);
	if (view->by_source != NULL)
		pfree(view->by_source);
}

/* qsort() and bsearch() comparator: order spans by source and offset; those that meet are equal. */
static int
span_cmp(const void *pa, const void *pb)
{
	const CvgDocSpan *a = pa;
	const CvgDocSpan *b = pb;

	if (a->write != b->write)
		return CVG_SIGN_OF(a->write, b->write);
	return (a->from >= b->from + b->len) - (b->from >= a->from + a->len);
}

const CvgDocSpan *
cvg_edits_span(CvgEditsView *view, int source, uint32 offset)
{
	int			n = view->order.nspans;

	if (view->by_source == NULL)
	{
		view->by_source = cvg_array_alloc(n, sizeof(CvgDocSpan));
		for (int i = 0; i < n; i++)
			view->by_source[i] = view->order.spans[i];
		qsort(view->by_source, n, sizeof(CvgDocSpan), span_cmp);
	}
	return bsearch(&(CvgDocSpan) {.write = source, .from = offset, .len = 1}, view->by_source, n,
				   sizeof(CvgDocSpan), span_cmp);
}

void
cvg_edits_mark_ancestors(const CvgEdits *h, bool *in)
{
	for (int i = h->n - 1; i > 0; i--)
	{
		for (int k = 0; in[i] && k < h->edits[i].nparents; k++)
			in[h->parents[h->edits[i].parent + k]] = true;
	}
}

/* --- local writes --- */

void
cvg_edits_add_script(CvgEdits *h, const CvgEditsView *view, const CvgEditWrite *write)
{
	const CvgDocOrder *order = &view->order;

	for (int i = 0; i < write->n; i++)
	{
		CvgDiff		d = write->script[i];
		CvgDocHunk	hunk = d.blen > 0 ? cvg_doc_place_at(order, d.a) : (CvgDocHunk) {0};
		int64		end = d.a + d.alen;

		Assert(end <= order->length);
		cvg_edits_add_part(h, (CvgEditPart) {d, write->hashes[i], hunk.place,
											 (int) Max(hunk.stamp - 1, 0), hunk.offset});
		for (int64 at = d.a; at < end;)
		{
			const CvgDocSpan *s = &order->spans[cvg_doc_span_with(order, at)];
			int64		to = Min(end, s->position + s->len);

			cvg_edits_add_range(h, (CvgEditRange) {s->write, s->from + (uint32) (at - s->position),
												   s->from + (uint32) (to - s->position)});
			at = to;
		}
	}
}

/* Add a local write to a history as an edit, or return false if it describes another value. */
static bool
add_edit(CvgEdits *h, CvgDot dot, const CvgEditWrite *write)
{
	CvgEditsView view;
	int			last = h->n - 1;
	bool		fits;

	cvg_edits_view(&view, h, NULL);
	cvg_edits_begin(h, dot, write->new.hash, write->exclusive);
	for (int i = 0; i <= last; i++)
	{
		if (!h->edits[i].is_parent)
			cvg_edits_add_parent(h, i);
	}

	/* the value that several heads have left has no hash yet */
	fits = view.order.length == write->old.length && dot.stamp > h->edits[last].dot.stamp &&
		(h->edits[last + 1].nparents > 1 || h->edits[last].hash == write->old.hash);
	if (fits)
		cvg_edits_add_script(h, &view, write);
	cvg_edits_close_view(&view);
	return fits;
}

void
cvg_edits_write(CvgSlice history, CvgDot former, CvgDot dot, const CvgEditWrite *write, CvgBuf *out)
{
	CvgEdits	h;
	bool		edits = !write->whole;

	if (edits && history.len > 0)
		edits = cvg_edits_read(history, &h) && h.n <= CVG_MAX_EDITS;
	else
		cvg_edits_init(&h, former, write->old);
	if (!edits || !add_edit(&h, dot, write))
	{
		cvg_edits_free(&h);
		cvg_edits_init(&h, dot, write->new);
	}
	cvg_edits_encode(&h, out);
	cvg_edits_free(&h);
}

/* --- forgetting --- */

/* Return how many items of a view come before an item, or with "after" before the next one. */
static uint32
position_of(CvgEditsView *view, int source, uint32 offset, bool after)
{
	const CvgDocSpan *s = cvg_edits_span(view, source, offset);

	if (s == NULL)
		return 0;
	return (uint32) s->position + (s->text != NULL ? offset - s->from + after : 0);
}

/*
 * Copy a part to a history whose base is the value in "view".  sources[] has the new number of each
 * source, which is 0 for those in the view.
 *
 * All later insertions between the same two items of the base are siblings, wherever they hang
 * among the deleted items there.  So their order stays if all come to hang on the second item.
 */
static void
rebase_part(const CvgEdits *h, const CvgEditPart *old, CvgEditsView *view, const int *sources,
			CvgEdits *out)
{
	CvgEditPart part = *old;

	part.source = Max(sources[old->source], 0);
	if (part.source == 0 && part.diff.blen > 0)
	{
		part.offset = position_of(view, old->source, old->offset, old->place == CVG_DOC_AFTER);
		part.place = part.offset < out->length ? CVG_DOC_BEFORE :
			out->length > 0 ? CVG_DOC_AFTER : CVG_DOC_START;
		part.offset -= part.place == CVG_DOC_AFTER;
	}
	cvg_edits_add_part(out, part);
	for (int i = old->range; i < old->range + old->nranges; i++)
	{
		CvgEditRange r = h->ranges[i];
		int			source = Max(sources[r.source], 0);
		uint32		from = source > 0 ? r.from : position_of(view, r.source, r.from, false);

		cvg_edits_add_range(out, (CvgEditRange) {source, from, from + (r.to - r.from)});
	}
}

bool
cvg_edits_rebase(const CvgEdits *h, int base, CvgEdits *out)
{
	bool	   *in = cvg_array_alloc(h->n, sizeof(bool));
	int		   *sources = cvg_array_alloc(h->n, sizeof(int));
	bool		keeps_all = true;
	CvgEditsView view;

	in[base] = true;
	cvg_edits_mark_ancestors(h, in);
	cvg_edits_view(&view, h, in);
	cvg_edits_init(out, h->edits[base].dot,
				   (CvgItemSum) {(uint32) view.order.length, h->edits[base].hash});
	for (int i = 1; i < h->n; i++)
	{
		const CvgEdit *edit = &h->edits[i];
		const int  *parents = &h->parents[edit->parent];
		bool		stays = !in[i];

		for (int k = 0; k < edit->nparents; k++)
			stays &= parents[k] == base || sources[parents[k]] > 0;
		keeps_all &= stays || in[i];
		if (!stays)
			continue;
		sources[i] = out->n;
		cvg_edits_begin(out, edit->dot, edit->hash, edit->exclusive);
		for (int k = 0; k < edit->nparents; k++)
			cvg_edits_add_parent(out, sources[parents[k]]);
		for (int k = 0; k < edit->nparts; k++)
			rebase_part(h, &h->parts[edit->part + k], &view, sources, out);
	}
	cvg_edits_close_view(&view);
	pfree(sources);
	pfree(in);
	return keeps_all;
}

/* Return the last source up to which all are seen, and that is concurrent with no edit. */
static int
next_base(const CvgEdits *h, CvgSlice seen)
{
	int			last = 0;
	int			reach = h->n;	/* the earliest parent of the edits after i */

	/* an edit that is nobody's parent is concurrent with all later ones */
	while (last + 1 < h->n && h->edits[last].is_parent &&
		   cvg_vclock_get(seen, h->edits[last + 1].dot.replica) >= h->edits[last + 1].dot.stamp)
		last++;
	for (int i = h->n - 1; i > 0; i--)
	{
		if (i <= last && reach >= i)
			return i;
		for (int k = 0; k < h->edits[i].nparents; k++)
			reach = Min(reach, h->parents[h->edits[i].parent + k]);
	}
	return 0;
}

void
cvg_edits_forget(CvgSlice history, CvgSlice seen, CvgBuf *out)
{
	CvgEdits	h;
	CvgEdits	rest;
	int			base = cvg_edits_read(history, &h) ? next_base(&h, seen) : 0;

	if (base == 0)
		cvg_put_bytes(out, history.data, history.len);
	else
	{
		(void) cvg_edits_rebase(&h, base, &rest);
		cvg_edits_encode(&rest, out);
		cvg_edits_free(&rest);
	}
	cvg_edits_free(&h);
}
