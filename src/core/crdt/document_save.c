/*-------------------------------------------------------------------------
 *
 * document_save.c
 *	  Collaborative text: encoding a version of an open document as a value.
 *
 * The edits since the document was opened are made into a document of their own, the *delta*, which
 * is merged with the base.  cvg_doc_save(), which document_open.h describes, appends the result.
 *
 * document_open.h explains bases, pieces and spans.  A session that is typing may extend the last
 * hunk of its write ("goes_on").  A character's *number* counts all before it in the base, deleted
 * or not.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document_open.h"

/*
 * A range of the characters of one write, which was inserted or deleted since the document was
 * opened.
 */
typedef struct Change
{
	int			replica;		/* with "stamp", identifies the write */
	CvgStamp	stamp;
	uint32		from;			/* offsets in the write: from .. to - 1 */
	uint32		to;
	bool		dead;			/* the characters are deleted */
	CvgDocInsertion *insertion;	/* where they come from; NULL if from the base */
} Change;

/* The state of cvg_doc_save(). */
typedef struct SaveState
{
	CvgOpenDoc *o;
	CvgDoc		delta;			/* the document that is being built from the changes */
	Change	   *changes;
	int			nchanges;
	int			max_changes;
} SaveState;

/* Append a change to save->changes. */
static void
add_change(SaveState *save, Change change)
{
	*CVG_PUSH(save->changes, save->nchanges, save->max_changes) = change;
}

/*
 * Add changes for the deletion of the base's characters with the numbers from .. to - 1.  Those
 * that were deleted in the base already are skipped.
 */
static void
collect_deleted(SaveState *save, int64 from, int64 to)
{
	const CvgDocOrder *order = &save->o->order;

	for (int i = cvg_doc_span_at(order, from); from < to; i++)
	{
		const CvgDocSpan *s = &order->spans[i];
		const CvgDocWrite *w = &save->o->base.writes[s->write];
		int64		end = Min(to, s->number + s->len);

		if (s->text != NULL)
			add_change(save, (Change) {w->replica, w->stamp, s->from + (uint32) (from - s->number),
					   s->from + (uint32) (end - s->number), true});
		from = end;
	}
}

/* Add changes for all inserted or deleted pieces of the tree p. */
static void
collect_changes(SaveState *save, const CvgDocPiece *p)
{
	if (p == NULL)
		return;
	collect_changes(save, p->left);
	if (p->source != CVG_DOC_BASE)
	{
		CvgDocInsertion *insertion = &save->o->insertions[p->source];

		add_change(save,
				   (Change) {insertion->replica, insertion->stamp,
							insertion->offset + (uint32) p->from,
							insertion->offset + (uint32) p->to, p->dead, insertion});
	}
	else if (p->dead)
		collect_deleted(save, p->from, p->to);
	collect_changes(save, p->right);
}

/*
 * qsort() comparator: order changes by their write, and then by offset.  No two changes are equal.
 */
static int
change_cmp(const void *pa, const void *pb)
{
	const Change *a = pa;
	const Change *b = pb;

	if (a->replica != b->replica)
		return a->replica < b->replica ? -1 : 1;
	if (a->stamp != b->stamp)
		return a->stamp < b->stamp ? -1 : 1;
	return a->from < b->from ? -1 : 1;
}

/* --- one write ------------------------------------------------------------------- */

/*
 * Add the hunks of the write w to the delta: first those of "base", of which the last may have
 * grown, and then those that the changes c .. end - 1 insert.  "base" is the write as it is in the
 * base if it was extended, and otherwise NULL.
 */
static void
put_hunks(SaveState *save, CvgDocWrite *w, const CvgDocWrite *base, const Change *c,
		  const Change *end)
{
	for (int i = 0; base != NULL && i < base->nhunks; i++)
		cvg_doc_add_hunk(&save->delta, &save->o->base.hunks[base->hunk + i]);
	for (; c < end; c++)
	{
		if (c->insertion == NULL)
			continue;
		if (c->from == c->insertion->offset && !c->insertion->goes_on)
			cvg_doc_add_hunk(&save->delta, &c->insertion->hunk);	/* with no length yet */
		save->delta.hunks[save->delta.nhunks - 1].len += c->to - c->from;
		w->len += c->to - c->from;
	}
}

/*
 * Add the deleted ranges of the current write to the delta, in ascending order: those of "base",
 * which may be NULL, and those of the changes c .. end - 1.
 */
static void
put_dead(SaveState *save, const CvgDocWrite *base, const Change *c, const Change *end)
{
	const CvgDocRange *d = base != NULL ? save->o->base.dead + base->dead : NULL;
	const CvgDocRange *dend = base != NULL ? d + base->ndead : NULL;

	while (c < end || d < dend)
	{
		if (c < end && !c->dead)
			c++;
		else if (d >= dend || (c < end && c->from < d->from))
		{
			cvg_doc_add_dead(&save->delta, c->from, c->to);
			c++;
		}
		else
		{
			cvg_doc_add_dead(&save->delta, d->from, d->to);
			d++;
		}
	}
}

/* Return the text of a change that comes from an insertion. */
static CvgSlice
text_of(const Change *c)
{
	Assert(c->insertion != NULL);
	return cvg_doc_inserted(c->insertion, c->from - c->insertion->offset,
							c->to - c->insertion->offset);
}

/*
 * Set the text of the write w of the delta: what is not deleted of "base", which may be NULL, and
 * of the insertions among the changes c .. end - 1.  Call put_dead() first.
 */
static void
put_text(SaveState *save, CvgDocWrite *w, const CvgDocWrite *base, const Change *c,
		 const Change *end)
{
	CvgBuf	   *text;

	/* avoid a copy if the text is in one piece, as a long one mostly is */
	if (base == NULL && end - c == 1 && c->insertion != NULL && !c->dead)
	{
		w->text = text_of(c);
		return;
	}
	text = cvg_doc_add_text(&save->delta);
	if (base != NULL)
		cvg_doc_live_text(&save->o->base, base, save->delta.dead + w->dead, w->ndead, text);
	for (; c < end; c++)
	{
		if (c->insertion != NULL && !c->dead)
			cvg_print_slice(text, text_of(c));
	}
	w->text = cvg_buf_slice(text);
}

/*
 * Add a write to the delta, with its changes c .. end - 1.  A write of the base that was extended
 * is included whole, so that the merge prefers it to the shorter one.
 */
static void
put_write(SaveState *save, const Change *c, const Change *end)
{
	const CvgDoc *doc = &save->o->base;
	CvgDocWrite *w = cvg_doc_begin_write(&save->delta, c->replica, c->stamp);
	const CvgDocWrite *base = NULL;
	const Change *inserted = c;

	Assert(c < end);
	while (inserted < end && inserted->insertion == NULL)
		inserted++;
	if (inserted < end && inserted->insertion->goes_on)
		base = &doc->writes[cvg_doc_find(doc, c->replica, c->stamp)];
	put_hunks(save, w, base, c, end);
	put_dead(save, base, c, end);
	if (inserted < end)
		put_text(save, w, base, c, end);
}

/* Build save->delta from the edits in a tree of pieces. */
static void
make_delta(SaveState *save, const CvgDocPiece *pieces)
{
	int			end;

	cvg_doc_init(&save->delta);
	cvg_doc_add_ids(&save->delta, save->o->base.ids, save->o->base.nids);
	collect_changes(save, pieces);
	if (save->nchanges > 1)
		qsort(save->changes, save->nchanges, sizeof(Change), change_cmp);
	for (int i = 0; i < save->nchanges; i = end)
	{
		const Change *c = &save->changes[i];

		for (end = i + 1; end < save->nchanges && c->replica == save->changes[end].replica &&
			 c->stamp == save->changes[end].stamp;)
			end++;
		put_write(save, c, &save->changes[end]);
	}
}

CvgStatus
cvg_doc_save(CvgOpenDoc *o, const CvgDocVersion *v, CvgBuf *out)
{
	SaveState	save = {.o = o};
	size_t		start = out->len;
	CvgDoc		new;

	make_delta(&save, v->pieces);
	if (save.nchanges == 0)
		cvg_crdt_put_unchanged(o->document, out);
	else
	{
		cvg_doc_merge(&o->base, &save.delta, &new);
		cvg_crdt_put_header_of(o->document, out);
		cvg_doc_write(&new, out);
		cvg_doc_free(&new);
		pfree(save.changes);
	}
	cvg_doc_free(&save.delta);
	return cvg_crdt_finish(CVG_OK, start, out);
}
