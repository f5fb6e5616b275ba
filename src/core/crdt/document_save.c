/*-------------------------------------------------------------------------
 *
 * document_save.c
 *	  Collaborative text: an open document back to bytes.
 *
 * The edits since it was opened are made into a document of their own, which is
 * merged with the base.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document_open.h"

/* Part of a write that was inserted, or deleted, since the document was opened. */
typedef struct Change
{
	int			replica;
	CvgStamp	stamp;
	uint32		from;
	uint32		to;
	bool		dead;
	CvgDocInsertion *insertion; /* NULL: in the base */
} Change;

typedef struct Save
{
	CvgOpenDoc *o;
	CvgDoc		delta;
	Change	   *changes;
	int			nchanges;
	int			max_changes;
} Save;

static void
add_change(Save *save, Change change)
{
	*CVG_PUSH(save->changes, save->nchanges, save->max_changes) = change;
}

/* Characters of the base that are deleted now; some may have been already. */
static void
collect_deleted(Save *save, int64 from, int64 to)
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

static void
collect_changes(Save *save, const CvgDocPiece *p)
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

/* The hunks that the write had in the base, of which the last may have grown, and new ones. */
static void
put_hunks(Save *save, CvgDocWrite *w, const CvgDocWrite *base, const Change *c, const Change *end)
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

/* The deletions in the base, and the new ones. */
static void
put_dead(Save *save, const CvgDocWrite *base, const Change *c, const Change *end)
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

static CvgSlice
text_of(const Change *c)
{
	return cvg_doc_inserted(c->insertion, c->from - c->insertion->offset,
							c->to - c->insertion->offset);
}

static void
put_text(Save *save, CvgDocWrite *w, const CvgDocWrite *base, const Change *c, const Change *end)
{
	CvgBuf	   *text;

	/* a long text most often comes in one piece */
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
 * All changes of one write.  A write of the base that was extended is included
 * whole, so that the merge prefers it to the shorter one.
 */
static void
put_write(Save *save, const Change *c, const Change *end)
{
	const CvgDoc *doc = &save->o->base;
	CvgDocWrite *w = cvg_doc_begin_write(&save->delta, c->replica, c->stamp);
	const CvgDocWrite *base = NULL;
	const Change *inserted = c;

	while (inserted < end && inserted->insertion == NULL)
		inserted++;
	if (inserted < end && inserted->insertion->goes_on)
		base = &doc->writes[cvg_doc_find(doc, c->replica, c->stamp)];
	put_hunks(save, w, base, c, end);
	put_dead(save, base, c, end);
	if (inserted < end)
		put_text(save, w, base, c, end);
}

static void
make_delta(Save *save, const CvgDocPiece *pieces)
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
	Save		save = {.o = o};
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
