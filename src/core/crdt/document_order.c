/*-------------------------------------------------------------------------
 *
 * document_order.c
 *	  Collaborative text: the tree, and the order of the text.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document_order.h"

static int
child_cmp(const void *pa, const void *pb)
{
	const CvgDocChild *a = pa;
	const CvgDocChild *b = pb;

	if (a->hunk != b->hunk)
		return a->hunk < b->hunk ? -1 : 1;
	if (a->offset != b->offset)
		return a->offset < b->offset ? -1 : 1;
	if (a->after != b->after)
		return a->after ? 1 : -1;
	if (a->stamp != b->stamp)
		return a->stamp < b->stamp ? -1 : 1;
	if (a->replica != b->replica)
		return a->replica < b->replica ? -1 : 1;
	return a->start < b->start ? -1 : (a->start > b->start ? 1 : 0);
}

/* The hunk of a write that has this offset. */
static int
hunk_at(const CvgDocOrder *o, const CvgDocWrite *w, uint32 offset)
{
	int			low = w->hunk;
	int			high = w->hunk + w->nhunks - 1;

	while (low < high)
	{
		int			middle = low + (high - low + 1) / 2;

		if (o->nodes[middle].start <= offset)
			low = middle;
		else
			high = middle - 1;
	}
	return low;
}

/* Begin the walk of the hunks of a write at the right places in it. */
static void
make_nodes(CvgDocOrder *o, int write)
{
	const CvgDoc *doc = o->doc;
	const CvgDocWrite *w = &doc->writes[write];
	CvgDocNode	node = {w->text.data, write, -1, 0, w->dead, 0, false};
	int			h;

	node.ascii = w->text.len == cvg_doc_live(doc, w);
	for (h = w->hunk; h < w->hunk + w->nhunks; h++)
	{
		uint32		end = node.start + doc->hunks[h].len;
		uint32		live = doc->hunks[h].len;

		o->nodes[h] = node;
		if (h == w->hunk + w->nhunks - 1)
			break;
		for (; node.dead < w->dead + w->ndead; node.dead++)
		{
			const CvgDocRange *d = &doc->dead[node.dead];

			if (d->from < end)
				live -= Min(d->to, end) - Max(d->from, node.start);
			if (d->to > end)
				break;
		}
		if (live > 0)
			node.text = node.ascii ? node.text + live : cvg_utf8_skip(node.text, live);
		node.start = end;
	}
}

/* Instead of the number of a parent */
#define AT_START		(-1)
#define NOT_THERE		(-2)	/* or this hunk continues one */

/* The hunk that this one hangs on. */
static int
parent_of(const CvgDocOrder *o, const CvgDocHunk *hunk)
{
	int			w;

	if (hunk->place == CVG_DOC_START)
		return AT_START;
	w = cvg_doc_find(o->doc, hunk->replica, hunk->stamp);
	if (w < 0 || hunk->offset >= o->doc->writes[w].len)
		return NOT_THERE;
	return hunk_at(o, &o->doc->writes[w], hunk->offset);
}

/* What each hunk hangs on, or continues; how many children each has is in "child". */
static int *
find_parents(CvgDocOrder *o, int *at_start)
{
	const CvgDoc *doc = o->doc;
	int		   *parents = palloc_extended(sizeof(int) * ((size_t) doc->nhunks + 1), MCXT_ALLOC_HUGE);
	int			h;

	*at_start = 0;
	for (h = 0; h < doc->nhunks; h++)
	{
		int			write = o->nodes[h].write;
		int			before = doc->writes[write].hunk - 1;

		parents[h] = NOT_THERE;
		if (cvg_doc_hunk_follows(doc, write, &doc->hunks[h]) && o->nodes[before].next < 0)
		{
			o->nodes[before].next = h;
			continue;
		}
		parents[h] = parent_of(o, &doc->hunks[h]);
		if (parents[h] >= 0)
			o->nodes[parents[h]].child++;
		else if (parents[h] == AT_START)
			(*at_start)++;
	}
	return parents;
}

static CvgDocChild
make_child(const CvgDocOrder *o, int h, int parent)
{
	const CvgDocHunk *hunk = &o->doc->hunks[h];
	const CvgDocWrite *w = &o->doc->writes[o->nodes[h].write];

	return (CvgDocChild) {.stamp = w->stamp, .replica = w->replica,
		.start = o->nodes[h].start, .hunk = parent, .offset = hunk->offset,
		.after = hunk->place != CVG_DOC_BEFORE, .child = h};
}

/*
 * All children by parent.  As each parent knows how many it has, they go to their
 * place at once, and only those of one parent are left to be sorted.
 */
static void
make_children(CvgDocOrder *o)
{
	int			start;
	int		   *parents = find_parents(o, &start);
	int			h;
	int			i;
	int			n = start;

	for (h = 0; h < o->doc->nhunks; h++)
	{
		n += o->nodes[h].child;
		o->nodes[h].child = n;
	}
	o->nchildren = n;
	o->children = palloc_extended(sizeof(CvgDocChild) * ((size_t) n + 1), MCXT_ALLOC_HUGE);
	for (h = o->doc->nhunks - 1; h >= 0; h--)
	{
		if (parents[h] != NOT_THERE)
			o->children[parents[h] == AT_START ? --start : --o->nodes[parents[h]].child] =
				make_child(o, h, parents[h]);
	}
	pfree(parents);
	for (i = 0; i < o->nchildren; i += n)
	{
		for (n = 1; i + n < o->nchildren && o->children[i + n].hunk == o->children[i].hunk;)
			n++;
		if (n > 1)
			qsort(&o->children[i], n, sizeof(CvgDocChild), child_cmp);
	}
}

static void
make_tree(CvgDocOrder *o)
{
	int			i;

	o->nodes = palloc_extended(sizeof(CvgDocNode) * ((size_t) o->doc->nhunks + 1),
							   MCXT_ALLOC_HUGE);
	for (i = 0; i < o->doc->nwrites; i++)
		make_nodes(o, i);
	make_children(o);
}

static void
add_span(CvgDocOrder *o, int write, uint32 from, uint32 len, const uint8 *text,
		 uint32 nbytes)
{
	CvgDocSpan *s = o->nspans > 0 ? &o->spans[o->nspans - 1] : NULL;

	if (len == 0)
		return;
	if (s == NULL || s->write != write || s->from + s->len != from ||
		(s->text == NULL) != (text == NULL))
	{
		s = CVG_PUSH(o->spans, o->nspans, o->max_spans);
		s->write = write;
		s->from = from;
		s->text = text;
		s->len = 0;
		s->nbytes = 0;
		s->number = o->total;
		s->position = o->length;
	}
	s->len += len;
	s->nbytes += nbytes;
	o->total += len;
	if (text != NULL)
		o->length += len;
}

/* These characters of a hunk come next in the text. */
static void
walk_chars(CvgDocOrder *o, int hunk, uint32 from, uint32 to)
{
	CvgDocNode *node = &o->nodes[hunk];
	const CvgDoc *doc = o->doc;
	const CvgDocWrite *w = &doc->writes[node->write];

	while (from < to)
	{
		const CvgDocRange *d = &doc->dead[node->dead];
		bool		dead = node->dead < w->dead + w->ndead;
		uint32		end;

		if (dead && d->to <= from)
		{
			node->dead++;
			continue;
		}
		if (dead && d->from <= from)
		{
			end = Min(d->to, to);
			add_span(o, node->write, from, end - from, NULL, 0);
		}
		else
		{
			const uint8 *p = node->text;

			end = dead ? Min(d->from, to) : to;
			node->text = node->ascii ? p + (end - from) : cvg_utf8_skip(p, end - from);
			add_span(o, node->write, from, end - from, p, node->text - p);
		}
		from = end;
	}
}

static inline void
push(CvgDocOrder *o, int hunk, uint32 from, bool single)
{
	CvgDocTask *t = CVG_PUSH(o->stack, o->depth, o->max_depth);

	t->hunk = hunk;
	t->from = from;
	t->single = single;
}

static inline bool
is_child(const CvgDocOrder *o, int c, int hunk)
{
	return c < o->nchildren && o->children[c].hunk == hunk;
}

/*
 * What to do at a character with children other than its continuation, last
 * first: left children, itself, right children with the continuation among
 * them.
 */
static void
push_char(CvgDocOrder *o, int hunk, uint32 at)
{
	CvgDocNode *node = &o->nodes[hunk];
	uint32		end = node->start + o->doc->hunks[hunk].len;
	const CvgDocWrite *w;
	CvgDocChild goes_on = {.hunk = hunk, .offset = at, .after = true, .child = -1};
	int			first = node->child;
	int			c = first;

	if (at + 1 < end || node->next >= 0)
	{
		goes_on.child = at + 1 < end ? hunk : node->next;
		goes_on.start = at + 1 < end ? at + 1 : o->nodes[node->next].start;
		w = &o->doc->writes[o->nodes[goes_on.child].write];
		goes_on.stamp = w->stamp;
		goes_on.replica = w->replica;
	}
	while (is_child(o, c, hunk) && o->children[c].offset == at)
		c++;
	node->child = c;
	while (--c >= first && o->children[c].after)
	{
		if (goes_on.child >= 0 && child_cmp(&o->children[c], &goes_on) < 0)
		{
			push(o, goes_on.child, goes_on.start, false);
			goes_on.child = -1;
		}
		push(o, o->children[c].child, o->children[c].start, false);
	}
	if (goes_on.child >= 0)
		push(o, goes_on.child, goes_on.start, false);
	push(o, hunk, at, true);
	for (; c >= first; c--)
		push(o, o->children[c].child, o->children[c].start, false);
}

/* A hunk up to the first character with children, and what continues it. */
static void
walk_hunk(CvgDocOrder *o, int hunk, uint32 from)
{
	while (!is_child(o, o->nodes[hunk].child, hunk))
	{
		walk_chars(o, hunk, from, o->nodes[hunk].start + o->doc->hunks[hunk].len);
		hunk = o->nodes[hunk].next;
		if (hunk < 0)
			return;
		from = o->nodes[hunk].start;
	}
	walk_chars(o, hunk, from, o->children[o->nodes[hunk].child].offset);
	push_char(o, hunk, o->children[o->nodes[hunk].child].offset);
}

void
cvg_doc_order(CvgDocOrder *o, const CvgDoc *doc)
{
	int			n = 0;

	memset(o, 0, sizeof(*o));
	o->doc = doc;
	o->spans = cvg_array_reserve(o->spans, 0, &o->max_spans,
							   (uint64) doc->nhunks + 2 * (uint64) doc->ndead,
							   sizeof(CvgDocSpan));
	make_tree(o);
	while (is_child(o, n, -1))
		n++;
	while (n-- > 0)
		push(o, o->children[n].child, o->children[n].start, false);
	while (o->depth > 0)
	{
		CvgDocTask	t = o->stack[--o->depth];

		if (t.single)
			walk_chars(o, t.hunk, t.from, t.from + 1);
		else
			walk_hunk(o, t.hunk, t.from);
	}
}

void
cvg_doc_order_free(CvgDocOrder *o)
{
	pfree(o->nodes);
	pfree(o->children);
	pfree(o->spans);
	if (o->stack != NULL)
		pfree(o->stack);
}

bool
cvg_doc_has_right_child(const CvgDocOrder *o, const CvgDocWrite *w, uint32 offset)
{
	int			hunk = hunk_at(o, w, offset);
	const CvgDocNode *node = &o->nodes[hunk];
	int			low = 0;
	int			n = o->nchildren;

	if (offset + 1 < node->start + o->doc->hunks[hunk].len || node->next >= 0)
		return true;
	/* the first child that is not before the right ones of this character */
	while (n > 0)
	{
		const CvgDocChild *c = &o->children[low + n / 2];

		if (c->hunk < hunk || (c->hunk == hunk &&
							   (c->offset < offset || (c->offset == offset && !c->after))))
		{
			low += n / 2 + 1;
			n -= n / 2 + 1;
		}
		else
			n /= 2;
	}
	return is_child(o, low, hunk) && o->children[low].offset == offset;
}

void
cvg_doc_plain(const CvgDoc *doc, CvgBuf *out)
{
	CvgDocOrder o;
	int			i;

	cvg_doc_order(&o, doc);
	for (i = 0; i < o.nspans; i++)
	{
		if (o.spans[i].text != NULL)
			cvg_put_bytes(out, o.spans[i].text, o.spans[i].nbytes);
	}
	cvg_doc_order_free(&o);
}
