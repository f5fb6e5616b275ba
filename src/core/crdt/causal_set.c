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
 * An empty set always prints its "seen", to tell it from an empty array.  The
 * bytes are described in causal_items.h.  Operations are linear in the size of
 * the sets.  An update is made as a small set, which is then merged in.
 *
 * Bieniusa et al. 2012; Almeida, Shoker, Baquero 2018, section 7.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/causal_items.h"
#include "core/crdt/set.h"

static void
causal_begin(CvgReader *r)
{
	CvgItemsHead head;

	cvg_items_head(r, &head);
}

/* In an orset no dot is of a remove, so one rule does for both. */
static bool
causal_next(CvgReader *r, CvgSlice *element, bool *present)
{
	uint64		code;

	if (!cvg_item_read(r, element))
		return false;
	*present = true;
	do
	{
		code = cvg_get_varint(r);
		(void) cvg_get_varint(r);
		if (code & CVG_MARK_REMOVE)
			*present = false;
	} while ((code & CVG_MARK_MORE) && cvg_reader_ok(r));
	return cvg_reader_ok(r);
}

static void
skip_names(CvgReader *r)
{
	CvgItemsHead head;

	cvg_items_names(r, &head);
}

static bool
skip_item(CvgReader *r)
{
	CvgSlice	element;
	bool		present;

	return causal_next(r, &element, &present);
}

static bool
causal_trim(CvgSlice *a, CvgSlice *b, CvgBuf *small)
{
	return cvg_causal_trim(a, b, skip_names, skip_item, small);
}

/* --- checking --------------------------------------------------------------- */

/* Read the replica ids of the head, which must be sorted. */
static CvgSlice *
check_names(CvgReader *r, const CvgItemsHead *head)
{
	CvgReader	names = head->names;
	CvgSlice   *ids = cvg_array_alloc(head->nnames, sizeof(CvgSlice));
	int			i;

	if (head->nnames == 0)
		cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
	for (i = 0; i < head->nnames; i++)
	{
		ids[i] = cvg_get_replica_id(&names);
		if (i > 0 && cvg_slice_cmp(ids[i - 1], ids[i]) >= 0)
			cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
	}
	return ids;
}

/* Check the dots of one entry, noting the replicas used and the smallest stamp. */
static void
check_marks(CvgReader *r, const CvgItemsHead *head, const CvgNames *names,
			const CvgDead *dead, bool *used, CvgStamp *smallest)
{
	CvgMark		previous = {0, 0, false};
	CvgMark		mark;
	bool		more;

	do
	{
		more = cvg_mark_read(r, head->base, &mark);
		if (!cvg_reader_ok(r))
			return;
		if (mark.replica >= (uint32) names->n || (mark.remove && cvg_crdt_tag(r) == CVG_CRDT_ORSET))
		{
			cvg_reader_fail(r, CVG_E_MALFORMED);
			return;
		}
		if (cvg_mark_cmp(&previous, &mark) >= 0 || cvg_mark_is_dead(dead, names, &mark))
			cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
		used[mark.replica] = true;
		*smallest = Min(*smallest, mark.stamp);
		previous = mark;
	} while (more && cvg_reader_ok(r));
}

static void
causal_check(CvgReader *r)
{
	CvgReader	set = *r;
	CvgItemsHead head;
	CvgNames	names;
	CvgDead		dead;
	bool	   *used;
	CvgSlice	previous = {NULL, 0};
	CvgSlice	element;
	CvgStamp	smallest = PG_INT64_MAX;
	int			i;

	cvg_dotset_check(r);
	if (!cvg_reader_ok(r) || cvg_reader_at_end(r))
		return;
	*r = set;
	cvg_items_head(r, &head);
	if (!cvg_reader_ok(r))
		return;
	names.ids = check_names(r, &head);
	names.n = head.nnames;
	cvg_dead_load(&dead, set);
	used = cvg_array_alloc(names.n, sizeof(bool));
	while (cvg_item_read(r, &element) &&
		   cvg_set_check_element(r, element, &previous))
		check_marks(r, &head, &names, &dead, used, &smallest);
	for (i = 0; i < names.n; i++)
	{
		if (!used[i])
			cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
	}
	if (head.base == 0 || smallest != head.base)
		cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
	pfree(used);
	pfree(dead.ranges);
	pfree(names.ids);
}

/* --- operations of the lattice -------------------------------------------------- */

/* Two sets with one list of names, and what is made of them. */
typedef struct Pair
{
	CvgNames	names;
	CvgItems	a;
	CvgItems	b;
	bool		alike;			/* are equal entries equal bytes? */
	CvgItemsWriter out;
} Pair;

static const CvgItems no_item = {.has_mark = false};

static void
begin_pair(Pair *p, CvgReader a, CvgReader b, CvgBuf *out)
{
	CvgItemsHead ha;
	CvgItemsHead hb;

	cvg_items_head(&a, &ha);
	cvg_items_head(&b, &hb);
	cvg_names_join(&ha, &hb, &p->names);
	cvg_items_begin(&p->a, a, &ha, &p->names);
	cvg_items_begin(&p->b, b, &hb, &p->names);
	p->alike = ha.base == hb.base && ha.nnames == p->names.n && hb.nnames == p->names.n;

	/* an empty set has no smallest stamp */
	cvg_items_write(&p->out, &p->names, ha.base == 0 || (hb.base > 0 && hb.base < ha.base) ?
					hb.base : ha.base, out);
}

static void
end_pair(Pair *p)
{
	cvg_items_finish(&p->out);
	pfree(p->a.places);
	pfree(p->b.places);
	pfree(p->names.ids);
}

static inline bool
is_same_item(const Pair *p)
{
	return p->alike && cvg_slice_eq(p->a.bytes, p->b.bytes);
}

/* The dots of one element, of which one side may know nothing. */
static void
merge_item(Pair *p, CvgItems a, CvgItems b, const CvgDead *dead_a, const CvgDead *dead_b)
{
	CvgSlice	text = a.has_mark ? a.text : b.text;

	while (a.has_mark || b.has_mark)
	{
		int			c = !a.has_mark ? 1 : !b.has_mark ? -1 : cvg_mark_cmp(&a.mark, &b.mark);

		if (c == 0 || (c < 0 && !cvg_mark_is_dead(dead_b, &p->names, &a.mark)))
			cvg_items_put(&p->out, text, &a.mark);
		else if (c > 0 && !cvg_mark_is_dead(dead_a, &p->names, &b.mark))
			cvg_items_put(&p->out, text, &b.mark);
		if (c <= 0)
			cvg_items_next_mark(&a);
		if (c >= 0)
			cvg_items_next_mark(&b);
	}
}

/* Most elements have one dot, and nobody has removed them. */
static inline bool
stays(const Pair *p, const CvgItems *it, const CvgDead *dead)
{
	return !it->more && !cvg_mark_is_dead(dead, &p->names, &it->mark);
}

/* Everything behind the dotset. */
static void
merge_items(CvgReader a, CvgReader b, CvgBuf *out)
{
	CvgDead		dead_a;
	CvgDead		dead_b;
	Pair		p;

	cvg_dead_load(&dead_a, a);
	cvg_dead_load(&dead_b, b);
	begin_pair(&p, a, b, out);
	while (p.a.has || p.b.has)
	{
		int			c = !p.a.has ? 1 : !p.b.has ? -1 : cvg_slice_cmp(p.a.text, p.b.text);

		if (c < 0 ? stays(&p, &p.a, &dead_b) : c == 0 && is_same_item(&p))
			cvg_items_copy(&p.out, &p.a);
		else if (c > 0 && stays(&p, &p.b, &dead_a))
			cvg_items_copy(&p.out, &p.b);
		else
			merge_item(&p, c <= 0 ? p.a : no_item, c >= 0 ? p.b : no_item, &dead_a, &dead_b);
		if (c <= 0)
			cvg_items_next(&p.a);
		if (c >= 0)
			cvg_items_next(&p.b);
	}
	end_pair(&p);
	pfree(dead_a.ranges);
	pfree(dead_b.ranges);
}

static void
causal_merge(CvgReader a, CvgReader b, CvgBuf *out)
{
	cvg_dotset_union(a, b, out);
	merge_items(a, b, out);
}

/* Dots of an element of b that it does not have in a. */
static void
minus_item(Pair *p, CvgItems a, CvgItems b)
{
	for (; b.has_mark; cvg_items_next_mark(&b))
	{
		while (a.has_mark && cvg_mark_cmp(&a.mark, &b.mark) < 0)
			cvg_items_next_mark(&a);
		if (!a.has_mark || cvg_mark_cmp(&a.mark, &b.mark) != 0)
			cvg_items_put(&p->out, b.text, &b.mark);
	}
}

static void
causal_delta(CvgReader old, CvgReader new, CvgBuf *out)
{
	Pair		p;

	cvg_dotset_minus(new, old, out);
	begin_pair(&p, old, new, out);
	for (; p.b.has; cvg_items_next(&p.b))
	{
		int			c = -1;

		while (p.a.has && (c = cvg_slice_cmp(p.a.text, p.b.text)) < 0)
			cvg_items_next(&p.a);
		if (!p.a.has || c != 0)
			minus_item(&p, no_item, p.b);
		else if (!is_same_item(&p))
			minus_item(&p, p.a, p.b);
	}
	end_pair(&p);
}

static CvgStamp
causal_latest(CvgReader r)
{
	CvgStamp	latest = cvg_dotset_latest(r);
	CvgItemsHead head;
	CvgSlice	element;
	CvgMark		mark;
	bool		more;

	cvg_items_head(&r, &head);
	while (cvg_item_read(&r, &element))
	{
		do
		{
			more = cvg_mark_read(&r, head.base, &mark);
			latest = Max(latest, mark.stamp);
		} while (more);
	}
	return latest;
}

/* --- updates ------------------------------------------------------------------ */

/* The place of a replica among the names of a set, -1 if it is not there. */
static int
place_of(const CvgItemsHead *head, CvgSlice replica)
{
	CvgReader	names = head->names;
	int			i;

	for (i = 0; i < head->nnames; i++)
	{
		if (cvg_slice_eq(cvg_get_slice(&names, CVG_MAX_REPLICA_ID), replica))
			return i;
	}
	return -1;
}

/* Past the elements before this one; false if it is there. */
static bool
find_place(CvgReader *r, CvgSlice element)
{
	CvgReader	next = *r;
	CvgSlice	other;
	bool		present;

	while (causal_next(&next, &other, &present))
	{
		int			c = cvg_slice_cmp(other, element);

		if (c >= 0)
			return c > 0;
		*r = next;
	}
	return true;
}

/*
 * Shortcut for a change of one element that is not in the set.  No dot dies, so
 * if the replica is already named in the head, the entry is just inserted.
 * Returns false if it is not that simple.
 */
static bool
put_between(CvgReader body, CvgDot dot, const CvgSetChange *change, bool dots,
			CvgBuf *out)
{
	CvgReader	r = body;
	CvgItemsHead head;
	int			place;

	cvg_items_head(&r, &head);
	place = dots ? place_of(&head, dot.replica) : 0;
	if (place < 0 || !find_place(&r, change->element))
		return false;
	cvg_put_bytes(out, body.data + body.pos, r.pos - body.pos);
	if (dots)
	{
		cvg_put_slice(out, change->element);
		cvg_put_varint(out, (uint64) place * CVG_MARK_REPLICA +
					   (change->remove ? CVG_MARK_REMOVE : 0));
		cvg_put_varint(out, (uint64) (dot.stamp - head.base));
	}
	cvg_put_bytes(out, r.data + r.pos, r.len - r.pos);
	return true;
}

/* The next live dot, for cvg_dotset_add(). */
static bool
next_live(void *arg, CvgDot *dot)
{
	CvgItems   *it = arg;

	if (it->has && !it->has_mark)
		cvg_items_next(it);
	if (!it->has)
		return false;
	*dot = cvg_mark_dot(it->names, &it->mark);
	cvg_items_next_mark(it);
	return true;
}

/* The dots that some elements, sorted, have; or all, if changes is NULL. */
static void
find_dots(CvgItems it, const CvgSetChange *changes, int n, CvgBuf *dots)
{
	CvgDot		dot;
	int			k = 0;

	while (it.has && (changes == NULL || k < n))
	{
		int			c = changes == NULL ? 0 : cvg_slice_cmp(changes[k].element, it.text);

		for (; c == 0 && it.has_mark; cvg_items_next_mark(&it))
		{
			dot = cvg_mark_dot(it.names, &it.mark);
			cvg_put_bytes(dots, &dot, sizeof(dot));
		}
		if (c <= 0)
			k++;
		if (c >= 0)
			cvg_items_next(&it);
	}
}

/* Append the set after some changes, or without any elements if changes is NULL. */
static void
update(CvgReader r, CvgDot dot, const CvgSetChange *changes, int n, CvgBuf *out)
{
	CvgReader	items = r;
	CvgReader	added;
	CvgItemsHead head;
	CvgNames	names;
	CvgNames	own = {&dot.replica, 1};
	CvgItems	it;
	CvgItemsWriter w;
	CvgBuf		dead;
	CvgBuf		small;

	cvg_items_head(&items, &head);
	cvg_names_join(&head, NULL, &names);
	cvg_items_begin(&it, items, &head, &names);
	cvg_buf_init(&dead);
	cvg_buf_init(&small);
	find_dots(it, changes, n, &dead);
	cvg_dotset_of((CvgDot *) dead.data, (int) (dead.len / sizeof(CvgDot)), &small);
	cvg_items_write(&w, &own, dot.stamp, &small);
	for (int k = 0; k < n; k++)
	{
		CvgMark		mark = {dot.stamp + k, 0, changes[k].remove};

		if (!mark.remove || cvg_crdt_tag(&r) == CVG_CRDT_RWSET)
			cvg_items_put(&w, changes[k].element, &mark);
	}
	cvg_items_finish(&w);
	cvg_reader_init(&added, cvg_buf_slice(&small));
	cvg_dotset_add(r, added, next_live, &it, out);
	merge_items(r, added, out);
	cvg_buf_free(&small);
	cvg_buf_free(&dead);
	pfree(it.places);
	pfree(names.ids);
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

/* --- text ----------------------------------------------------------------------- */

static void
print_marks(CvgItems it, CvgBuf *out)
{
	for (; it.has_mark; cvg_items_next_mark(&it))
	{
		cvg_put_u8(out, ' ');
		cvg_print_dot(out, it.names->ids[it.mark.replica], it.mark.stamp);
		if (it.mark.remove)
			cvg_print_string(out, " -");
	}
}

static bool
is_present(CvgItems it)
{
	while (it.has_mark && !it.mark.remove)
		cvg_items_next_mark(&it);
	return !it.has_mark;
}

/* One of the two lists; returns whether the other has elements. */
static bool
print_list(CvgItems it, bool wanted, CvgBuf *out)
{
	bool		others = false;

	cvg_put_u8(out, '{');
	for (; it.has; cvg_items_next(&it))
	{
		if (is_present(it) != wanted)
		{
			others = true;
			continue;
		}
		cvg_print_comma(out);
		cvg_print_text(out, it.text);
		print_marks(it, out);
	}
	cvg_put_u8(out, '}');
	return others;
}

static void
causal_print(CvgReader r, CvgBuf *out)
{
	CvgReader	dead = r;
	CvgItemsHead head;
	CvgNames	names;
	CvgItems	it;

	cvg_items_head(&r, &head);
	cvg_names_join(&head, NULL, &names);
	cvg_items_begin(&it, r, &head, &names);
	if (print_list(it, true, out))
	{
		cvg_print_string(out, " removed ");
		(void) print_list(it, false, out);
	}
	if (head.dead.len == 1 && !it.has)
		cvg_print_string(out, " seen {}");
	cvg_dotset_print(dead, out);
	pfree(it.places);
	pfree(names.ids);
}

/* A dot as it stands in a text. */
typedef struct ScannedDot
{
	CvgDot		dot;
	bool		remove;
	int			element;		/* index of the element it follows */
} ScannedDot;

typedef struct ScannedDots
{
	ScannedDot *dots;
	int			n;
	int			size;
	int			elements;
	bool		removes;
} ScannedDots;

/* The dots behind one element: one or more. */
static void
scan_dots(CvgScanner *s, void *arg)
{
	ScannedDots *scan = arg;

	do
	{
		ScannedDot *d = CVG_PUSH(scan->dots, scan->n, scan->size);

		d->dot.replica = cvg_scan_id(s);
		d->dot.stamp = cvg_scan_at_stamp(s);
		d->remove = scan->removes && cvg_scan_char(s, '-');
		d->element = scan->elements;
	} while (cvg_scan_in_item(s));
	scan->elements++;
}

static int
scanned_cmp(const void *a, const void *b)
{
	const ScannedDot *x = a;
	const ScannedDot *y = b;
	int			c = cvg_dot_id_cmp(x->dot, y->dot);

	return c != 0 ? c : (int) x->remove - (int) y->remove;
}

/*
 * The set of what was scanned.  An element must be in the list that its dots
 * say; anything else that is wrong is found by the check.
 */
static void
put_scanned(CvgScanner *s, const CvgScannedSet *elements,
			const ScannedDots *scan, CvgBuf *out)
{
	int		   *first = cvg_array_alloc(elements->n, sizeof(int));
	CvgNames	names = {cvg_array_alloc(scan->n, sizeof(CvgSlice))};
	CvgItemsWriter w;
	int			i;
	int			k;

	for (k = 0; k < scan->n; k++)
		names.ids[k] = scan->dots[k].dot.replica;
	names.n = cvg_slices_sort(names.ids, scan->n);
	cvg_items_write(&w, &names, 0, out);
	first[elements->n] = scan->n;
	for (k = scan->n - 1; k >= 0; k--)
		first[scan->dots[k].element] = k;
	for (i = 0; i < elements->n; i++)
	{
		const CvgScannedElement *e = &elements->elements[i];
		int			end = first[e->index + 1];
		bool		removed = false;

		k = first[e->index];
		qsort(&scan->dots[k], end - k, sizeof(ScannedDot), scanned_cmp);
		for (; k < end; k++)
		{
			const ScannedDot *d = &scan->dots[k];
			CvgMark		mark = {d->dot.stamp, cvg_slices_find(names.ids, names.n, d->dot.replica), d->remove};

			cvg_items_put(&w, e->text, &mark);
			removed = removed || mark.remove;
		}
		if (removed != e->removed)
			(void) cvg_scan_fail(s, CVG_E_MALFORMED, e->at);
	}
	cvg_items_finish(&w);
	pfree(names.ids);
	pfree(first);
}

static void
causal_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out)
{
	ScannedDots scan = {palloc(sizeof(ScannedDot) * 16), 0, 16, 0, ops->set->remove_has_dot};
	CvgScannedSet elements;

	if (cvg_set_scan(s, &elements, scan.removes, scan_dots, &scan) && !cvg_dotset_scan(s, out) && elements.n == 0)
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, s->p);
	if (cvg_scan_ok(s))
		put_scanned(s, &elements, &scan, out);
	cvg_set_scan_free(&elements);
	pfree(scan.dots);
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
