/*-------------------------------------------------------------------------
 *
 * document_order.c
 *	  Collaborative text: the tree, and the order of the text.
 *
 * The tree is walked hunk by hunk.  A hunk is a chain of right children, so
 * only what hangs on it elsewhere interrupts the walk; a write that goes on
 * where the one before it ended continues the chain.  Neither the depth of
 * the tree nor the number of characters matters, only the number of hunks.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document_state.h"

/* Order of children by parent and side alone. */
static inline int
place_cmp(const void *pa, const void *pb)
{
	const CvgDocChild *a = pa;
	const CvgDocChild *b = pb;

	if (a->hunk != b->hunk)
		return CVG_SIGN_OF(a->hunk, b->hunk);
	return a->offset != b->offset ? CVG_SIGN_OF(a->offset, b->offset) : CVG_SIGN_OF(a->after, b->after);
}

static int
child_cmp(const void *pa, const void *pb)
{
	const CvgDocChild *a = pa;
	const CvgDocChild *b = pb;
	int			c = place_cmp(a, b);

	if (c != 0)
		return c;
	if (a->stamp != b->stamp)
		return CVG_SIGN_OF(a->stamp, b->stamp);
	if (a->replica != b->replica)
		return CVG_SIGN_OF(a->replica, b->replica);
	return CVG_SIGN_OF(a->start, b->start);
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

/* A node for each hunk, with a cursor at its first character. */
static void
make_nodes(CvgDocOrder *o)
{
	const CvgDoc *doc = o->doc;

	o->nodes = palloc_extended(sizeof(CvgDocNode) * ((size_t) doc->nhunks + 1), MCXT_ALLOC_HUGE);
	for (int i = 0; i < doc->nwrites; i++)
	{
		const CvgDocWrite *w = &doc->writes[i];
		CvgDocCursor c = cvg_doc_cursor(doc, w);
		uint32		start = 0;

		for (int h = w->hunk; h < w->hunk + w->nhunks; start += doc->hunks[h++].len)
		{
			while (c.at < start)
				(void) cvg_doc_next_run(&c, start);
			o->nodes[h] = (CvgDocNode) {.chars = c, .write = i, .next = -1, .start = start};
		}
	}
}

/* In place of a parent's index */
#define AT_START		(-1)
#define NOT_THERE		(-2)	/* also for a hunk that continues another */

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

/* Find what each hunk hangs on or continues, and count each node's children in "child". */
static int *
find_parents(CvgDocOrder *o, int *at_start)
{
	const CvgDoc *doc = o->doc;
	int		   *parents = palloc_extended(sizeof(int) * ((size_t) doc->nhunks + 1), MCXT_ALLOC_HUGE);

	*at_start = 0;
	for (int h = 0; h < doc->nhunks; h++)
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

/*
 * Sort all children by parent, with a counting sort.  Only the children of one
 * parent are then left to be compared.
 */
static void
make_children(CvgDocOrder *o)
{
	int			start;
	int		   *parents = find_parents(o, &start);
	int			n = start;

	for (int h = 0; h < o->doc->nhunks; h++)
	{
		n += o->nodes[h].child;
		o->nodes[h].child = n;
	}
	o->nchildren = n;
	o->children = palloc_extended(sizeof(CvgDocChild) * ((size_t) n + 1), MCXT_ALLOC_HUGE);
	for (int h = o->doc->nhunks - 1; h >= 0; h--)
	{
		const CvgDocHunk *hunk = &o->doc->hunks[h];
		const CvgDocWrite *w = &o->doc->writes[o->nodes[h].write];

		if (parents[h] != NOT_THERE)
			o->children[parents[h] == AT_START ? --start : --o->nodes[parents[h]].child] = (CvgDocChild)
			{w->stamp, w->replica, o->nodes[h].start, parents[h], hunk->offset, hunk->place != CVG_DOC_BEFORE, h};
	}
	pfree(parents);
	for (int i = 0; i < o->nchildren; i += n)
	{
		for (n = 1; i + n < o->nchildren && o->children[i + n].hunk == o->children[i].hunk;)
			n++;
		if (n > 1)
			qsort(&o->children[i], n, sizeof(CvgDocChild), child_cmp);
	}
}

/* The characters of a hunk up to an offset come next in the text. */
static void
walk_chars(CvgDocOrder *o, CvgDocNode *node, uint32 to)
{
	for (uint32 from = node->chars.at; from < to; from = node->chars.at)
	{
		CvgSlice	text = cvg_doc_next_run(&node->chars, to);
		uint32		len = node->chars.at - from;
		CvgDocSpan *s = o->nspans > 0 ? &o->spans[o->nspans - 1] : NULL;

		if (s == NULL || s->write != node->write || s->from + s->len != from || (s->text == NULL) != (text.data == NULL))
		{
			s = CVG_PUSH(o->spans, o->nspans, o->max_spans);
			*s = (CvgDocSpan) {.text = text.data, .from = from, .write = node->write, .number = o->total, .position = o->length};
		}
		s->len += len;
		s->nbytes += text.len;
		o->total += len;
		o->length += text.data != NULL ? len : 0;
	}
}

static inline void
push(CvgDocOrder *o, int hunk, bool single)
{
	*CVG_PUSH(o->stack, o->depth, o->max_depth) = (CvgDocTask) {hunk, single};
}

static inline bool
is_child(const CvgDocOrder *o, int c, int hunk)
{
	return c < o->nchildren && o->children[c].hunk == hunk;
}

/*
 * At a character with children other than its continuation, the walk takes the
 * left children, the character, and the right children with the continuation
 * among them.  Push these in reverse.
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
			push(o, goes_on.child, false);
			goes_on.child = -1;
		}
		push(o, o->children[c].child, false);
	}
	if (goes_on.child >= 0)
		push(o, goes_on.child, false);
	push(o, hunk, true);
	for (; c >= first; c--)
		push(o, o->children[c].child, false);
}

/* A hunk up to the first character with children, and what continues it. */
static void
walk_hunk(CvgDocOrder *o, int hunk)
{
	for (; hunk >= 0; hunk = o->nodes[hunk].next)
	{
		CvgDocNode *node = &o->nodes[hunk];

		if (is_child(o, node->child, hunk))
		{
			walk_chars(o, node, o->children[node->child].offset);
			push_char(o, hunk, o->children[node->child].offset);
			return;
		}
		walk_chars(o, node, node->start + o->doc->hunks[hunk].len);
	}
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
	make_nodes(o);
	make_children(o);
	while (is_child(o, n, -1))
		n++;
	while (n-- > 0)
		push(o, o->children[n].child, false);
	while (o->depth > 0)
	{
		CvgDocTask	t = o->stack[--o->depth];

		if (t.single)
			walk_chars(o, &o->nodes[t.hunk], o->nodes[t.hunk].chars.at + 1);
		else
			walk_hunk(o, t.hunk);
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
	CvgDocChild right = {.hunk = hunk_at(o, w, offset), .offset = offset, .after = true};
	const CvgDocNode *node = &o->nodes[right.hunk];

	return offset + 1 < node->start + o->doc->hunks[right.hunk].len || node->next >= 0 ||
		bsearch(&right, o->children, o->nchildren, sizeof(right), place_cmp) != NULL;
}

/*
 * Return the index of the last span that begins at or before the character "at".  That is a number
 * if deleted_too is set, and otherwise a position.
 */
static inline int
last_span(const CvgDocOrder *order, int64 at, bool deleted_too)
{
	int			low = 0;
	int			high = order->nspans - 1;

	while (low < high)
	{
		int			middle = low + (high - low + 1) / 2;
		const CvgDocSpan *s = &order->spans[middle];

		if ((deleted_too ? s->number : s->position) <= at)
			low = middle;
		else
			high = middle - 1;
	}
	return low;
}

int
cvg_doc_span_at(const CvgDocOrder *o, int64 number)
{
	return last_span(o, number, true);
}

int
cvg_doc_span_with(const CvgDocOrder *o, int64 position)
{
	/* deleted spans may begin at the same position; the last one is the one with text */
	return last_span(o, position, false);
}

CvgDocHunk
cvg_doc_place_at(const CvgDocOrder *o, int64 position)
{
	const CvgDocSpan *s;
	CvgDocPlace place = CVG_DOC_BEFORE;
	uint32		offset;

	if (o->nspans == 0)
		return (CvgDocHunk) {.place = CVG_DOC_START};
	s = &o->spans[position > 0 ? cvg_doc_span_with(o, position - 1) : 0];
	offset = s->from + (uint32) (position > 0 ? position - 1 - s->position : 0);
	if (position > 0 && !cvg_doc_has_right_child(o, &o->doc->writes[s->write], offset))
		place = CVG_DOC_AFTER;
	else if (position > 0 && ++offset == s->from + s->len)
		offset = (++s)->from;
	return (CvgDocHunk) {o->doc->writes[s->write].stamp, offset, o->doc->writes[s->write].replica,
						 0, place};
}

void
cvg_doc_plain(const CvgDoc *doc, CvgBuf *out)
{
	CvgDocOrder o;

	cvg_doc_order(&o, doc);
	for (int i = 0; i < o.nspans; i++)
		cvg_put_bytes(out, o.spans[i].text, o.spans[i].nbytes);
	cvg_doc_order_free(&o);
}
