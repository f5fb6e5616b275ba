/*-------------------------------------------------------------------------
 *
 * causal_set.c
 *	  orset and rwset: elements with the dots of the updates behind them.
 *
 * A change of an element replaces all the dots it has.  A merge keeps a dot
 * unless it is dead on the other side (dotset.h).
 *
 * In an orset, an add leaves a new dot and a remove leaves none.  An element
 * is present while it has a dot, so an add survives a remove that has not seen
 * it.  Nothing is kept of a removed element but its dead dots.
 *	Text: {apple london@7, pear london@8 paris@9} seen {london 3-5}
 *
 * In an rwset, a remove leaves a dot too, and an element is present while it
 * has dots and none is of a remove.  So a remove beats concurrent adds, and
 * only an add that has seen it brings the element back.  A removed element is
 * therefore kept until it is added again or the set is reset, even if it was
 * never present: someone may be adding it.
 *	Text: {apple london@7} removed {pear paris@9 -} seen {london 3-5}
 *
 * An empty set always prints its "seen", to tell it from an empty array.
 *
 * Body: dotset of the dead; nothing else if there are no elements; else
 *	  head: varint number of replicas with live dots, their ids ascending
 *	  (varint length, id); varint smallest live stamp, the base
 *	  entries in order of elements: varint length, bytes, and dots ascending by
 *	  replica, stamp, kind: varint replica * 4 + remove? * 2 + more?, varint
 *	  stamp - base
 * A short element that was added within an hour of the oldest one takes 7
 * bytes more than its text.
 *
 * Operations are linear in the size of the sets.  They read a set as one sorted
 * stream of dots, each with its element.  An update is made as a small set,
 * which is then merged in.
 *
 * Bieniusa et al. 2012; Almeida, Shoker, Baquero 2018, section 7.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/set.h"

#include "common/int.h"

#include "core/crdt/dotset.h"

/* In the code before a stamp. */
#define CODE_MORE		1
#define CODE_REMOVE		2
#define CODE_REPLICA	4		/* factor */

typedef struct Head
{
	CvgSlice   *ids;			/* palloc'ed; the ids themselves are borrowed */
	int			n;
	CvgStamp	base;			/* 0 in an empty set */
} Head;

/* A set being read, at one dot of an element. */
typedef struct Cursor
{
	CvgReader	r;				/* past the dot */
	Head		head;
	bool		has;			/* false at the end */
	CvgSlice	element;
	CvgSetDot	mark;
	int			replica;		/* index into head.ids */
	bool		first;			/* is it the element's first dot? */
	bool		more;			/* does another follow? */
	size_t		entry_at;		/* where the entry begins in the reader */
	size_t		dot_at;
} Cursor;

/*
 * A set being written.  The head comes before the entries but depends on all of
 * them, so it is guessed, and everything is written again if the guess was
 * wrong.  Runs of unchanged entries are copied at once.
 */
typedef struct Writer
{
	Head		head;			/* has at least the ids needed, and no larger a base */
	bool	   *used;			/* by id */
	CvgStamp	smallest;
	CvgBuf	   *out;
	size_t		start;			/* of the head in out */
	CvgSlice	run;			/* entries yet to be copied */
	CvgSlice	element;		/* of the last dot */
	size_t		dot_size;		/* bytes of that dot; 0 before the first */
} Writer;

/* --- reading ------------------------------------------------------------- */

/* With keep_ids, the result's ids must be freed. */
static Head
read_head(CvgReader *r, bool keep_ids)
{
	bool		empty = !cvg_reader_has_more(r);

	/* an id takes at least two bytes */
	int			n = empty ? 0 : (int) cvg_get_varint_max(r, (r->len - r->pos) / 2);
	CvgSlice   *ids = keep_ids ? cvg_array_alloc(n, sizeof(CvgSlice)) : NULL;

	for (int i = 0; i < n; i++)
	{
		CvgSlice	id = cvg_get_replica_id(r);

		if (keep_ids)
			ids[i] = id;
	}
	return (Head) {ids, n, empty ? 0 : cvg_get_stamp(r)};
}

static void
skip_head(CvgReader *r)
{
	(void) read_head(r, false);
}

static void
causal_begin(CvgReader *r)
{
	*r = cvg_causal_items(*r);
	skip_head(r);
}

/* An orset has no dots of removes, so one rule does for both types. */
static bool
causal_next(CvgReader *r, CvgSlice *element, bool *present)
{
	uint64		code = CODE_MORE;

	if (!cvg_reader_has_more(r))
		return false;
	*element = cvg_get_slice(r, CVG_CRDT_MAX_BYTES);
	for (*present = true; code & CODE_MORE; (void) cvg_get_varint(r))
	{
		code = cvg_get_varint(r);
		*present &= (code & CODE_REMOVE) == 0;
	}
	return cvg_reader_ok(r);
}

static bool
skip_entry(CvgReader *r)
{
	CvgSlice	element;
	bool		present;

	return causal_next(r, &element, &present);
}

static bool
causal_trim(CvgSlice *a, CvgSlice *b, CvgBuf *small)
{
	return cvg_causal_trim(a, b, skip_head, skip_entry, small);
}

static pg_attribute_always_inline void
read_dot(Cursor *c)
{
	uint64		code;

	c->dot_at = c->r.pos;
	code = cvg_get_varint(&c->r);
	cvg_reader_fail_if(&c->r, pg_add_s64_overflow(c->head.base, cvg_get_stamp(&c->r), &c->mark.dot.stamp),
					   CVG_E_OVERFLOW);
	cvg_reader_fail_if(&c->r, code / CODE_REPLICA >= (uint64) c->head.n, CVG_E_MALFORMED);
	c->has = cvg_reader_ok(&c->r);
	c->replica = c->has ? (int) (code / CODE_REPLICA) : 0;
	c->mark.dot.replica = c->head.ids[c->replica];
	c->mark.remove = (code & CODE_REMOVE) != 0;
	c->more = (code & CODE_MORE) != 0;
}

static pg_attribute_always_inline void
advance(Cursor *c)
{
	c->first = !c->more;
	if (c->first)
	{
		c->has = !cvg_reader_at_end(&c->r);
		if (!c->has)
			return;
		c->entry_at = c->r.pos;
		c->element = cvg_get_slice(&c->r, CVG_CRDT_MAX_BYTES);
	}
	read_dot(c);
}

/* A cursor at the first dot; r stands at the head.  Free its head.ids. */
static Cursor
open_cursor(CvgReader r)
{
	Cursor		c = {r};

	c.head = read_head(&c.r, true);
	advance(&c);
	return c;
}

static inline int
mark_cmp(const void *a, const void *b)
{
	const CvgSetDot *x = a;
	const CvgSetDot *y = b;
	int			c = cvg_dot_id_cmp(x->dot, y->dot);

	return c != 0 ? c : x->remove - y->remove;
}

/* A cursor at its end comes last. */
static inline int
cursor_cmp(const Cursor *a, const Cursor *b)
{
	int			c = !a->has ? 1 : !b->has ? -1 : cvg_slice_cmp(a->element, b->element);

	return c != 0 ? c : mark_cmp(&a->mark, &b->mark);
}

/* Check the entries, and that the head has just what they need. */
static void
check_entries(Cursor *c, const CvgDead *dead)
{
	CvgReader  *r = &c->r;
	bool	   *used = cvg_array_alloc(c->head.n, sizeof(bool));
	CvgSlice	element = {NULL, 0};
	CvgSetDot	previous = {0};
	CvgStamp	smallest = PG_INT64_MAX;

	while (cvg_reader_ok(r) && (c->more || !cvg_reader_at_end(r)))
	{
		c->first = !c->more;
		if (c->first)
			(void) cvg_set_check_element(r, cvg_get_slice(r, CVG_CRDT_MAX_BYTES), &element);
		read_dot(c);
		cvg_reader_fail_if(r, c->mark.remove && cvg_crdt_tag(r) == CVG_CRDT_ORSET, CVG_E_MALFORMED);
		cvg_reader_fail_if(r, c->mark.dot.stamp == 0 || (!c->first && mark_cmp(&previous, &c->mark) >= 0) ||
						   cvg_is_dead(dead, c->mark.dot), CVG_E_NOT_CANONICAL);
		used[c->replica] = true;
		smallest = Min(smallest, c->mark.dot.stamp);
		previous = c->mark;
	}
	cvg_reader_fail_if(r, memchr(used, false, c->head.n) != NULL || smallest != c->head.base, CVG_E_NOT_CANONICAL);
	pfree(used);
}

static void
causal_check(CvgReader *r)
{
	CvgDead		dead = cvg_dead_load(r);
	bool		empty = !cvg_reader_has_more(r);
	Cursor		c = {.head = read_head(r, true)};

	cvg_reader_fail_if(r, !empty && c.head.n == 0, CVG_E_NOT_CANONICAL);
	for (int i = 1; i < c.head.n; i++)
		cvg_reader_fail_if(r, cvg_slice_cmp(c.head.ids[i - 1], c.head.ids[i]) >= 0, CVG_E_NOT_CANONICAL);
	c.r = *r;
	if (!empty)
		check_entries(&c, &dead);
	*r = c.r;
	pfree(dead.ranges);
	pfree(c.head.ids);
}

static CvgStamp
causal_latest(CvgReader r)
{
	CvgStamp	latest = cvg_dotset_latest(r);
	Cursor		c = open_cursor(cvg_causal_items(r));

	for (; c.has; advance(&c))
		latest = Max(latest, c.mark.dot.stamp);
	pfree(c.head.ids);
	return latest;
}

/* --- writing ------------------------------------------------------------- */

static Writer
begin_writing(Head head, CvgBuf *out)
{
	Writer		w = {head, cvg_array_alloc(head.n, sizeof(bool)), PG_INT64_MAX, out, out->len};

	cvg_put_varint(out, head.n);
	for (int i = 0; i < head.n; i++)
		cvg_put_slice(out, head.ids[i]);
	cvg_put_varint(out, (uint64) head.base);
	return w;
}

static void
put_code(CvgBuf *out, int replica, const CvgSetDot *mark, CvgStamp base)
{
	cvg_put_varint(out, (uint64) replica * CODE_REPLICA + (mark->remove ? CODE_REMOVE : 0));
	cvg_put_varint(out, (uint64) (mark->dot.stamp - base));
}

static inline void
flush_run(Writer *w)
{
	cvg_put_bytes(w->out, w->run.data, w->run.len);
	w->run = cvg_slice(NULL, 0);
}

static inline bool
continues_entry(const Writer *w, CvgSlice element)
{
	return w->dot_size > 0 && cvg_slice_eq(w->element, element);
}

static inline void
note_dot(Writer *w, CvgSlice element, int replica, CvgStamp stamp, size_t size)
{
	w->used[replica] = true;
	w->smallest = Min(w->smallest, stamp);
	w->element = element;
	w->dot_size = size;
}

/* Append a dot of an element.  replica is its index in the writer's head, or -1 if not known. */
static void
put_dot(Writer *w, CvgSlice element, const CvgSetDot *mark, int replica)
{
	size_t		start;

	flush_run(w);
	if (continues_entry(w, element))
		w->out->data[w->out->len - w->dot_size] |= CODE_MORE;
	else
		cvg_put_slice(w->out, element);
	if (replica < 0)
		replica = cvg_slices_find(w->head.ids, w->head.n, mark->dot.replica);
	start = w->out->len;
	put_code(w->out, replica, mark, w->head.base);
	note_dot(w, element, replica, mark->dot.stamp, w->out->len - start);
}

/* Append a cursor's dot.  One of the two heads has all ids of the other. */
static pg_attribute_always_inline void
copy_dot(Writer *w, const Cursor *c)
{
	bool		same_ids = c->head.n == w->head.n;
	const uint8 *entry = c->r.data + c->entry_at;

	/* most elements have one dot, and follow the one that was copied last */
	bool		in_run = w->run.len > 0 && w->run.data + w->run.len == entry;

	if (!same_ids || c->head.base != w->head.base || !c->first || c->more ||
		(!in_run && continues_entry(w, c->element)))
	{
		put_dot(w, c->element, &c->mark, same_ids ? c->replica : -1);
		return;
	}
	if (!in_run)
	{
		flush_run(w);
		w->run.data = entry;
	}
	w->run.len += c->r.pos - c->entry_at;
	note_dot(w, c->element, c->replica, c->mark.dot.stamp, c->r.pos - c->dot_at);
}

/* Correct the head if need be.  Overwrites the array of ids that the writer was given. */
static void
finish_writing(Writer *w)
{
	Head		right = {w->head.ids, 0, w->smallest};

	flush_run(w);
	for (int i = 0; i < w->head.n; i++)
	{
		if (w->used[i])
			right.ids[right.n++] = w->head.ids[i];
	}
	if (right.n == 0)
		w->out->len = w->start;
	else if (right.n < w->head.n || right.base > w->head.base)
	{
		CvgBuf		first = cvg_new_buf();
		Cursor		c;
		Writer		again;

		cvg_put_bytes(&first, w->out->data + w->start, w->out->len - w->start);
		w->out->len = w->start;
		again = begin_writing(right, w->out);
		for (c = open_cursor(cvg_reader_since(&first, 0)); c.has; advance(&c))
			copy_dot(&again, &c);
		finish_writing(&again);
		pfree(c.head.ids);
		cvg_buf_free(&first);
	}
	pfree(w->used);
}

/* --- merge and delta ----------------------------------------------------- */

/* Append the head and entries of a merge, or with "delta" only the dots of b that a lacks. */
static void
combine(CvgReader ra, CvgReader rb, bool delta, CvgBuf *out)
{
	CvgDead		dead_a = cvg_dead_load(&ra);
	CvgDead		dead_b = cvg_dead_load(&rb);
	Cursor		a = open_cursor(ra);
	Cursor		b = open_cursor(rb);
	Head		head = {cvg_array_alloc((size_t) a.head.n + b.head.n, sizeof(CvgSlice))};
	Writer		w;

	memcpy(head.ids, a.head.ids, a.head.n * sizeof(CvgSlice));
	memcpy(head.ids + a.head.n, b.head.ids, b.head.n * sizeof(CvgSlice));
	head.n = cvg_slices_sort(head.ids, a.head.n + b.head.n);
	head.base = a.head.base == 0 || (b.head.base > 0 && b.head.base < a.head.base) ? b.head.base : a.head.base;
	w = begin_writing(head, out);
	while (a.has || b.has)
	{
		int			c = cursor_cmp(&a, &b);

		if (c > 0 && (delta || !cvg_is_dead(&dead_a, b.mark.dot)))
			copy_dot(&w, &b);
		else if (c <= 0 && !delta && (c == 0 || !cvg_is_dead(&dead_b, a.mark.dot)))
			copy_dot(&w, &a);
		if (c <= 0)
			advance(&a);
		if (c >= 0)
			advance(&b);
	}
	finish_writing(&w);
	pfree(dead_a.ranges);
	pfree(dead_b.ranges);
	pfree(head.ids);
	pfree(a.head.ids);
	pfree(b.head.ids);
}

static void
causal_merge(CvgReader a, CvgReader b, CvgBuf *out)
{
	cvg_dotset_union(a, b, out);
	combine(a, b, false, out);
}

static void
causal_delta(CvgReader old, CvgReader new, CvgBuf *out)
{
	cvg_dotset_minus(new, old, out);
	combine(old, new, true, out);
}

/* --- updates ------------------------------------------------------------- */

/*
 * Shortcut for a change of one element that is not in the set.  No dot dies, so
 * if the replica is already named in the head, the entry is just inserted.
 * Returns false if it is not that simple.
 */
static bool
put_between(CvgReader body, CvgDot dot, const CvgSetChange *change, bool has_dot, CvgBuf *out)
{
	CvgReader	r = cvg_causal_items(body);
	Head		head = read_head(&r, true);
	int			replica = cvg_slices_find(head.ids, head.n, dot.replica);
	bool		named = replica < head.n && cvg_slice_eq(head.ids[replica], dot.replica);
	CvgSlice	element;
	bool		present;
	int			c = -1;

	pfree(head.ids);
	if (has_dot && !named)
		return false;
	for (CvgReader next = r; causal_next(&next, &element, &present) && (c = cvg_slice_cmp(element, change->element)) < 0;)
		r = next;
	if (c == 0)
		return false;
	cvg_put_bytes(out, body.data + body.pos, r.pos - body.pos);
	if (has_dot)
	{
		cvg_put_slice(out, change->element);
		put_code(out, replica, &(CvgSetDot) {dot, change->remove}, head.base);
	}
	cvg_print_slice(out, cvg_reader_rest(r));
	return true;
}

/* The next live dot, for cvg_dotset_add(). */
static bool
next_live(void *arg, CvgDot *dot)
{
	Cursor	   *c = arg;

	if (!c->has)
		return false;
	*dot = c->mark.dot;
	advance(c);
	return true;
}

/* Append the set after some changes, or without any elements if changes is NULL. */
static void
update(CvgReader r, CvgDot dot, const CvgSetChange *changes, int n, CvgBuf *out)
{
	Cursor		old = open_cursor(cvg_causal_items(r));
	CvgBuf		dying = cvg_new_buf();
	CvgBuf		small = cvg_new_buf();
	Writer		w;
	int			k = 0;

	for (Cursor c = old; c.has && (changes == NULL || k < n);)
	{
		int			order = changes == NULL ? 0 : cvg_slice_cmp(changes[k].element, c.element);

		if (order == 0)
			cvg_put_bytes(&dying, &c.mark.dot, sizeof(CvgDot));
		if (order >= 0)
			advance(&c);
		else
			k++;
	}
	cvg_dotset_of((CvgDot *) dying.data, (int) (dying.len / sizeof(CvgDot)), &small);
	w = begin_writing((Head) {&dot.replica, 1, dot.stamp}, &small);
	for (k = 0; k < n; k++)
	{
		if (!changes[k].remove || cvg_crdt_tag(&r) == CVG_CRDT_RWSET)
			put_dot(&w, changes[k].element, &(CvgSetDot) {{dot.replica, dot.stamp + k}, changes[k].remove}, 0);
	}
	finish_writing(&w);
	cvg_dotset_add(r, cvg_reader_since(&small, 0), next_live, &old, out);
	combine(r, cvg_reader_since(&small, 0), false, out);
	cvg_buf_free(&small);
	cvg_buf_free(&dying);
	pfree(old.head.ids);
}

static void
causal_change(CvgSlice set, CvgDot dot, const CvgSetChange *changes, int n, CvgBuf *out)
{
	CvgReader	r = cvg_crdt_body(set);

	if (n != 1 || !put_between(r, dot, changes, cvg_set_needs_dots(set, changes, n), out))
		update(r, dot, changes, n, out);
}

static void
causal_reset(CvgReader r, CvgBuf *out)
{
	update(r, CVG_NO_DOT, NULL, 0, out);
}

/* --- text ---------------------------------------------------------------- */

/* Print the elements that are present, or the removed ones; returns whether there are others. */
static bool
print_list(Cursor c, bool wanted, CvgBuf *out)
{
	bool		others = false;
	bool		present = true;

	cvg_put_u8(out, '{');
	for (; c.has; advance(&c))
	{
		CvgReader	entry = {c.r.data, c.r.len, c.entry_at};

		if (c.first && causal_next(&entry, &c.element, &present) && present == wanted)
		{
			cvg_print_comma(out);
			cvg_print_text(out, c.element);
		}
		others |= present != wanted;
		if (present != wanted)
			continue;
		cvg_put_u8(out, ' ');
		cvg_print_dot(out, c.mark.dot.replica, c.mark.dot.stamp);
		if (c.mark.remove)
			cvg_print_string(out, " -");
	}
	cvg_put_u8(out, '}');
	return others;
}

static void
causal_print(CvgReader r, CvgBuf *out)
{
	Cursor		c = open_cursor(cvg_causal_items(r));

	if (print_list(c, true, out))
	{
		cvg_print_string(out, " removed ");
		(void) print_list(c, false, out);
	}
	if (cvg_reader_rest(r).len == 1)
		cvg_print_string(out, " seen {}");
	cvg_dotset_print(r, out);
	pfree(c.head.ids);
}

/* An element must be in the list that its dots say.  Anything else that is wrong is found by the check. */
static void
put_scanned(CvgScanner *s, const CvgScannedSet *set, CvgBuf *out)
{
	CvgSlice   *ids = cvg_array_alloc(set->ndots, sizeof(CvgSlice));
	Writer		w;

	for (int k = 0; k < set->ndots; k++)
		ids[k] = set->dots[k].dot.replica;
	w = begin_writing((Head) {ids, cvg_slices_sort(ids, set->ndots), 0}, out);
	for (int i = 0; i < set->n; i++)
	{
		const CvgScannedElement *e = &set->elements[i];
		bool		removed = false;

		qsort(&set->dots[e->first_dot], e->end_dot - e->first_dot, sizeof(CvgSetDot), mark_cmp);
		for (int k = e->first_dot; k < e->end_dot; k++)
		{
			put_dot(&w, e->text, &set->dots[k], -1);
			removed |= set->dots[k].remove;
		}
		if (removed != e->removed)
			(void) cvg_scan_fail(s, CVG_E_MALFORMED, e->at);
	}
	finish_writing(&w);
	pfree(ids);
}

static void
causal_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out)
{
	CvgScannedSet set;

	if (cvg_set_scan(ops->set, s, &set) && !cvg_dotset_scan(s, out) && set.n == 0)
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, s->p);
	if (cvg_scan_ok(s))
		put_scanned(s, &set, out);
	cvg_set_scan_free(&set);
}

#define CAUSAL_SET \
	.add_has_dot = true, \
	.can_remove = true, \
	.begin = causal_begin, \
	.next = causal_next, \
	.change = causal_change

static const CvgSetOps orset = {CAUSAL_SET};
static const CvgSetOps rwset = {CAUSAL_SET, .remove_has_dot = true};

#define CAUSAL_OPS \
	CVG_SET_OPS, \
	.check = causal_check, \
	.merge = causal_merge, \
	.delta = causal_delta, \
	.latest = causal_latest, \
	.reset = causal_reset, \
	.print = causal_print, \
	.parse = causal_parse, \
	.akin = cvg_causal_akin, \
	.trim = causal_trim

const CvgCrdtOps cvg_orset_ops = {CVG_CRDT_NAMED(CVG_CRDT_ORSET, "orset", 1), CAUSAL_OPS, .set = &orset};
const CvgCrdtOps cvg_rwset_ops = {CVG_CRDT_NAMED(CVG_CRDT_RWSET, "rwset", 1), CAUSAL_OPS, .set = &rwset};
