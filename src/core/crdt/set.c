/*-------------------------------------------------------------------------
 *
 * set.c
 *	  What the four set types have in common.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/set.h"

#include "common/int.h"

#include "core/base/json.h"

CvgSetIter
cvg_set_iter(CvgSlice set)
{
	CvgSetIter	it = {cvg_crdt_ops_of(set)->set, cvg_crdt_body(set), NULL, 0};

	if (it.ops->begin != NULL)
		it.ops->begin(&it.reader);
	return it;
}

CvgSetIter
cvg_elements_iter(const CvgSlice *elements, int n)
{
	return (CvgSetIter) {.elements = elements, .left = n};
}

bool
cvg_set_next(CvgSetIter *it, CvgSlice *element)
{
	bool		present;

	if (it->ops == NULL)
	{
		if (it->left == 0)
			return false;
		it->left--;
		*element = *it->elements++;
		return true;
	}
	while (it->ops->next(&it->reader, element, &present))
	{
		if (present)
			return true;
	}
	return false;
}

int
cvg_set_cardinality(CvgSlice set)
{
	CvgSetIter	it = cvg_set_iter(set);
	CvgSlice	element;
	int			n = 0;

	while (cvg_set_next(&it, &element))
		n++;
	return n;
}

bool
cvg_set_has(CvgSlice set, CvgSlice element)
{
	return cvg_set_covers(cvg_set_iter(set), cvg_elements_iter(&element, 1));
}

/* Does a have all elements of b, or any of them? */
static bool
has_elements(CvgSetIter a, CvgSetIter b, bool all)
{
	CvgSlice	ea;
	CvgSlice	eb;
	bool		has_a = cvg_set_next(&a, &ea);

	while (cvg_set_next(&b, &eb))
	{
		while (has_a && cvg_slice_cmp(ea, eb) < 0)
			has_a = cvg_set_next(&a, &ea);
		if (!has_a)
			return false;
		if (cvg_slice_eq(ea, eb) != all)
			return !all;
	}
	return all;
}

bool
cvg_set_covers(CvgSetIter a, CvgSetIter b)
{
	return has_elements(a, b, true);
}

bool
cvg_set_overlaps(CvgSetIter a, CvgSetIter b)
{
	return has_elements(a, b, false);
}

/* --- changes ------------------------------------------------------------- */

bool
cvg_set_needs_dots(CvgSlice set, const CvgSetChange *changes, int n)
{
	const CvgSetOps *ops = cvg_crdt_ops_of(set)->set;

	for (int i = 0; i < n; i++)
	{
		if (changes[i].remove ? ops->remove_has_dot : ops->add_has_dot)
			return true;
	}
	return false;
}

CvgStatus
cvg_set_change(CvgSlice set, CvgDot dot, const CvgSetChange *changes, int n,
			   CvgBuf *out)
{
	const CvgSetOps *ops = cvg_crdt_ops_of(set)->set;
	size_t		start = out->len;

	for (int i = 0; i < n; i++)
	{
		CvgSlice	e = changes[i].element;

		Assert(i == 0 || cvg_slice_cmp(changes[i - 1].element, e) < 0);
		if (changes[i].remove && !ops->can_remove)
			return CVG_E_FORBIDDEN;
		if (e.len > 0 && memchr(e.data, '\0', e.len) != NULL)
			return CVG_E_MALFORMED;
		if (e.len > CVG_CRDT_MAX_BYTES)
			return CVG_E_LIMIT; /* it could not be read again */
	}
	if (cvg_set_needs_dots(set, changes, n))
	{
		int64		last;

		if (!cvg_replica_id_valid(dot.replica))
			return CVG_E_BAD_ID;
		if (dot.stamp <= cvg_crdt_latest(set))
			return CVG_E_FORBIDDEN;
		if (pg_add_s64_overflow(dot.stamp, n - 1, &last))
			return CVG_E_OVERFLOW;
	}
	cvg_crdt_put_header_of(set, out);
	ops->change(set, dot, changes, n, out);
	return cvg_crdt_finish(CVG_OK, start, out);
}

CvgStatus
cvg_set_change_to(CvgSlice set, CvgSetIter new, CvgDotSupply *dots, CvgBuf *out)
{
	CvgSetIter	old = cvg_set_iter(set);
	int			n = 0;
	int			max = 0;
	CvgSetChange *changes = cvg_array_reserve(NULL, 0, &max, 0, sizeof(CvgSetChange));
	CvgSlice	is;
	CvgSlice	want;
	bool		has_is = cvg_set_next(&old, &is);
	bool		has_want = cvg_set_next(&new, &want);
	CvgStatus	status;

	while (has_is || has_want)
	{
		int			c = !has_is ? 1 : !has_want ? -1 : cvg_slice_cmp(is, want);

		if (c != 0)
			*CVG_PUSH(changes, n, max) = (CvgSetChange) {c < 0 ? is : want, c < 0};
		if (c <= 0)
			has_is = cvg_set_next(&old, &is);
		if (c >= 0)
			has_want = cvg_set_next(&new, &want);
	}
	status = cvg_set_change(set, cvg_set_needs_dots(set, changes, n) ? dots->next(dots, n) : CVG_NO_DOT,
							changes, n, out);
	pfree(changes);
	return status;
}

CvgStatus
cvg_set_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out)
{
	size_t		start = out->len;
	CvgStatus	status = cvg_set_change_to(old, cvg_set_iter(new), dots, out);

	/* a twopset does not take an element back that it has lost */
	if (status == CVG_OK && old.data[1] == CVG_CRDT_TWOPSET &&
		!cvg_set_covers(cvg_set_iter(cvg_slice(out->data + start, out->len - start)),
						cvg_set_iter(new)))
		status = CVG_E_FORBIDDEN;
	return cvg_crdt_finish(status, start, out);
}

/* --- for the types --------------------------------------------------------- */

bool
cvg_set_check_element(CvgReader *r, CvgSlice bytes, CvgSlice *previous)
{
	if (!cvg_reader_ok(r))
		return false;
	cvg_reader_fail_if(r, bytes.len > 0 && memchr(bytes.data, '\0', bytes.len) != NULL, CVG_E_MALFORMED);

	/* the first has no predecessor, and may be the empty text */
	cvg_reader_fail_if(r, previous->data != NULL && cvg_slice_cmp(*previous, bytes) >= 0, CVG_E_NOT_CANONICAL);
	*previous = bytes;
	return cvg_reader_ok(r);
}

/* The mark of a removal, which is not the beginning or the whole of the next replica id. */
static bool
scan_removal(CvgScanner *s)
{
	CvgScanner	ahead = *s;

	return cvg_scan_word(&ahead, "-") && !cvg_scan_char(&ahead, '@') && cvg_scan_char(s, '-');
}

/* Read a list in brackets: each element with the given function, then its dots if ops has any. */
static void
scan_list(const CvgSetOps *ops, CvgScanner *s, const char *brackets, void (*scan) (CvgScanner *s, CvgBuf *out),
		  CvgScannedSet *set)
{
	cvg_scan_each(s, brackets[0], brackets[1])
	{
		CvgScannedElement *e = CVG_PUSH(set->elements, set->n, set->max);
		size_t		start = set->texts.len;

		*e = (CvgScannedElement) {.removed = set->has_removed, .at = cvg_scan_spaces(s), .first_dot = set->ndots};
		scan(s, &set->texts);
		e->text.len = set->texts.len - start;
		if (e->text.len > CVG_CRDT_MAX_BYTES)
			(void) cvg_scan_fail(s, CVG_E_LIMIT, e->at);
		for (bool more = ops != NULL && ops->add_has_dot; more; more = cvg_scan_in_item(s))
		{
			CvgSetDot  *d = CVG_PUSH(set->dots, set->ndots, set->max_dots);

			d->dot = cvg_scan_dot(s);
			d->remove = ops->remove_has_dot && scan_removal(s);
		}
		e->end_dot = set->ndots;
	}
}

static int
scanned_qsort_cmp(const void *a, const void *b)
{
	const CvgScannedElement *x = a;
	const CvgScannedElement *y = b;
	int			c = cvg_slice_cmp(x->text, y->text);

	return c != 0 ? c : CVG_SIGN_OF(x->at, y->at);
}

bool
cvg_set_scan(const CvgSetOps *ops, CvgScanner *s, CvgScannedSet *set)
{
	size_t		offset = 0;

	*set = (CvgScannedSet) {.texts = cvg_new_buf()};
	scan_list(ops, s, "{}", cvg_scan_text, set);
	set->has_removed = ops->can_remove && cvg_scan_word(s, "removed");
	if (set->has_removed)
		scan_list(ops, s, "{}", cvg_scan_text, set);
	if (!cvg_scan_ok(s))
		return false;
	for (int i = 0; i < set->n; offset += set->elements[i++].text.len)
		set->elements[i].text.data = set->texts.data + offset;
	if (set->n > 0)
		qsort(set->elements, set->n, sizeof(CvgScannedElement), scanned_qsort_cmp);
	for (int i = 1; i < set->n; i++)
	{
		if (cvg_slice_eq(set->elements[i - 1].text, set->elements[i].text))
			return cvg_scan_fail(s, CVG_E_DUPLICATE, set->elements[i].at);
	}
	return true;
}

void
cvg_set_scan_free(CvgScannedSet *set)
{
	if (set->elements != NULL)
		pfree(set->elements);
	if (set->dots != NULL)
		pfree(set->dots);
	cvg_buf_free(&set->texts);
}

/* --- JSON -------------------------------------------------------------------- */

void
cvg_set_print_json(CvgSlice value, CvgBuf *out)
{
	CvgSetIter	it = cvg_set_iter(value);
	CvgSlice	element;

	cvg_put_u8(out, '[');
	while (cvg_set_next(&it, &element))
	{
		cvg_print_comma(out);
		cvg_json_print_string(out, element);
	}
	cvg_put_u8(out, ']');
}

CvgStatus
cvg_set_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots, CvgBuf *out)
{
	CvgScannedSet set = {.texts = cvg_new_buf()};
	CvgScanner	s;
	size_t		offset = 0;
	CvgSlice   *elements;
	CvgStatus	status = CVG_E_MALFORMED;

	cvg_scan_init(&s, json);
	scan_list(NULL, &s, "[]", cvg_json_scan_string, &set);
	elements = cvg_array_alloc(set.n, sizeof(CvgSlice));
	for (int i = 0; i < set.n; offset += elements[i++].len)
		elements[i] = cvg_slice(set.texts.data + offset, set.elements[i].text.len);
	if (cvg_scan_finish(&s))
		status = cvg_set_change_to(ops->bottom,
								   cvg_elements_iter(elements, cvg_slices_sort(elements, set.n)),
								   dots, out);
	pfree(elements);
	cvg_set_scan_free(&set);
	return status;
}
