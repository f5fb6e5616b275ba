/*-------------------------------------------------------------------------
 *
 * marked_set.c
 *	  gset and twopset: elements, some of them marked as removed.
 *
 * An element goes from absent to present to removed, and never back, so a
 * merge takes whichever is further, and no dots are needed.  Adding a removed
 * element changes nothing, nor does removing an absent one.  A gset has no
 * removed elements.
 *
 * Body: entries in order: varint length * 2 + removed?, bytes.
 * Text: {apple, "red, green"}; a twopset always has both lists, as in {apple}
 * removed {pear}.
 *
 * Shapiro et al. 2011, 3.3.1 and 3.3.2.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/set.h"

static bool
next_entry(CvgReader *r, CvgSlice *element, bool *present)
{
	uint64		code;

	if (!cvg_reader_has_more(r))
		return false;
	code = cvg_get_varint_max(r, (uint64) CVG_CRDT_MAX_BYTES * 2);
	*element = cvg_get_bytes(r, (size_t) (code >> 1));
	*present = (code & 1) == 0;
	return cvg_reader_ok(r);
}

static void
put_entry(CvgBuf *out, CvgSlice element, bool present)
{
	cvg_put_varint(out, (uint64) element.len << 1 | (present ? 0 : 1));
	cvg_print_slice(out, element);
}

static void
marked_check(CvgReader *r)
{
	CvgSlice	previous = {NULL, 0};
	CvgSlice	element;
	bool		present;

	while (next_entry(r, &element, &present) && cvg_set_check_element(r, element, &previous))
		cvg_reader_fail_if(r, !present && cvg_crdt_tag(r) == CVG_CRDT_GSET, CVG_E_MALFORMED);
}

static void
marked_merge(CvgReader a, CvgReader b, CvgBuf *out)
{
	CvgSlice	ea;
	CvgSlice	eb;
	bool		in_a = false;
	bool		in_b = false;
	bool		has_a = next_entry(&a, &ea, &in_a);
	bool		has_b = next_entry(&b, &eb, &in_b);

	while (has_a || has_b)
	{
		int			c = !has_a ? 1 : !has_b ? -1 : cvg_slice_cmp(ea, eb);

		if (c <= 0)
			put_entry(out, ea, in_a && (c < 0 || in_b));
		else
			put_entry(out, eb, in_b);
		if (c <= 0)
			has_a = next_entry(&a, &ea, &in_a);
		if (c >= 0)
			has_b = next_entry(&b, &eb, &in_b);
	}
}

static void
marked_delta(CvgReader old, CvgReader new, CvgBuf *out)
{
	CvgSlice	eo;
	CvgSlice	en;
	bool		in_old;
	bool		in_new;
	bool		has_old = next_entry(&old, &eo, &in_old);

	while (next_entry(&new, &en, &in_new))
	{
		while (has_old && cvg_slice_cmp(eo, en) < 0)
			has_old = next_entry(&old, &eo, &in_old);
		if (!has_old || !cvg_slice_eq(eo, en) || (in_old && !in_new))
			put_entry(out, en, in_new);
	}
}

static void
marked_change(CvgSlice set, CvgDot dot, const CvgSetChange *changes, int n, CvgBuf *out)
{
	CvgReader	r = cvg_crdt_body(set);
	CvgSlice	element;
	bool		present;
	bool		has = next_entry(&r, &element, &present);
	int			i = 0;

	while (has || i < n)
	{
		int			c = !has ? 1 : i >= n ? -1 : cvg_slice_cmp(element, changes[i].element);

		if (c <= 0)
			put_entry(out, element, present && (c < 0 || !changes[i].remove));
		else if (!changes[i].remove)
			put_entry(out, changes[i].element, true);
		if (c <= 0)
			has = next_entry(&r, &element, &present);
		if (c >= 0)
			i++;
	}
}

/* The elements that are present, or those that were removed. */
static void
print_list(CvgReader r, bool wanted, CvgBuf *out)
{
	CvgSlice	element;
	bool		present;

	cvg_put_u8(out, '{');
	while (next_entry(&r, &element, &present))
	{
		if (present != wanted)
			continue;
		cvg_print_comma(out);
		cvg_print_text(out, element);
	}
	cvg_put_u8(out, '}');
}

static void
marked_print(CvgReader r, CvgBuf *out)
{
	print_list(r, true, out);
	if (cvg_crdt_tag(&r) == CVG_CRDT_TWOPSET)
	{
		cvg_print_string(out, " removed ");
		print_list(r, false, out);
	}
}

static void
marked_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out)
{
	CvgScannedSet set;

	if (cvg_set_scan(ops->set, s, &set) && ops->set->can_remove && !set.has_removed)
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, s->p);
	for (int i = 0; i < set.n && cvg_scan_ok(s); i++)
		put_entry(out, set.elements[i].text, !set.elements[i].removed);
	cvg_set_scan_free(&set);
}

static const CvgSetOps gset = {.next = next_entry, .change = marked_change};
static const CvgSetOps twopset = {.can_remove = true, .next = next_entry, .change = marked_change};

#define MARKED_OPS \
	CVG_SET_OPS, \
	.check = marked_check, \
	.merge = marked_merge, \
	.delta = marked_delta, \
	.print = marked_print, \
	.parse = marked_parse

const CvgCrdtOps cvg_gset_ops = {CVG_CRDT_NAMED(CVG_CRDT_GSET, "gset", 0), MARKED_OPS, .set = &gset};
const CvgCrdtOps cvg_twopset_ops = {CVG_CRDT_NAMED(CVG_CRDT_TWOPSET, "twopset", 0), MARKED_OPS, .set = &twopset};
