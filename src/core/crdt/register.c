/*-------------------------------------------------------------------------
 *
 * register.c
 *	  The CRDT registers (lwwreg, mvreg) and flags (ewflag, dwflag).
 *
 * register.h describes the four types, their bytes and text forms, and the exported functions.  The
 * static functions implement CvgCrdtOps (crdt.h).  Those that take a CvgReader work on the body of
 * a value, and append only a body.
 *
 * A *dot* is the replica id and timestamp of a write, and an *item* (CvgDotted) is a dot with what
 * was written, its *payload*.  An lwwreg has one item at most.  The other three types, called
 * "dotted" here, have a set of *dead* dots, of writes that were replaced, and a list of live items.
 *
 * The *body* of a value follows its header, whose second byte is the type.  A *delta* has only what
 * is new in a value, and "bottom" is the value without writes.  cvg_causal_items() skips the dead
 * dots of a body, to reach its items.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/register.h"

/* The payloads of a flag. */
#define ENABLED		cvg_slice(NULL, 0)
#define DISABLED	cvg_slice_cstring("-")

CvgReader
cvg_dotted_begin(CvgSlice value)
{
	CvgReader	r = cvg_crdt_body(value);

	return value.data[1] == CVG_CRDT_LWWREG ? r : cvg_causal_items(r);
}

bool
cvg_dotted_next(CvgReader *items, CvgDotted *item)
{
	if (!cvg_reader_has_more(items))
		return false;
	item->dot.replica = cvg_get_replica_id(items);
	item->dot.stamp = cvg_get_stamp(items);
	item->payload = cvg_get_slice(items, CVG_CRDT_MAX_BYTES);
	return cvg_reader_ok(items);
}

void
cvg_dots_put(CvgBuf *out, CvgPayload kind, const CvgDotted *item)
{
	cvg_put_slice(out, item->dot.replica);
	cvg_put_varint(out, (uint64) item->dot.stamp);
	if (kind != CVG_PAYLOAD_NONE)
		cvg_put_slice(out, item->payload);
}

/*
 * Append the item for a dot that both sides of a merge have.  Snapshots, the CRDT values that a map
 * stores under its dots, are merged.  Other payloads differ only in damaged values, and the larger
 * is taken.
 */
static void
put_joined(CvgBuf *out, CvgPayload kind, const CvgDotted *a, const CvgDotted *b)
{
	int			c = cvg_slice_cmp(a->payload, b->payload);
	CvgBuf		merged;

	if (c == 0 || kind != CVG_PAYLOAD_SNAPSHOT)
	{
		cvg_dots_put(out, kind, c >= 0 ? a : b);
		return;
	}
	cvg_buf_init(&merged);
	cvg_crdt_put_merged(a->payload, b->payload, &merged);
	cvg_dots_put(out, kind, &(CvgDotted) {a->dot, cvg_buf_slice(&merged)});
	cvg_buf_free(&merged);
}

int
cvg_dots_merge(CvgPayload kind, CvgReader a, CvgReader b, const CvgDead *dead_a,
			   const CvgDead *dead_b, CvgBuf *out)
{
	CvgDotted	ia;
	CvgDotted	ib;
	bool		has_a = cvg_dots_next(&a, kind, &ia);
	bool		has_b = cvg_dots_next(&b, kind, &ib);
	int			kept = 0;

	while (has_a || has_b)
	{
		int			c = !has_a ? 1 : !has_b ? -1 : cvg_dot_id_cmp(ia.dot, ib.dot);
		size_t		before = out->len;

		if (c == 0)
			put_joined(out, kind, &ia, &ib);
		else if (c < 0 ? !cvg_is_dead(dead_b, ia.dot) : !cvg_is_dead(dead_a, ib.dot))
			cvg_dots_put(out, kind, c < 0 ? &ia : &ib);
		kept += out->len > before;
		if (c <= 0)
			has_a = cvg_dots_next(&a, kind, &ia);
		if (c >= 0)
			has_b = cvg_dots_next(&b, kind, &ib);
	}
	return kept;
}

int
cvg_dots_delta(CvgPayload kind, CvgReader old, CvgReader new, CvgBuf *out)
{
	CvgDotted	io = {0};
	CvgDotted	in;
	bool		has_old = cvg_dots_next(&old, kind, &io);
	int			n = 0;

	while (cvg_dots_next(&new, kind, &in))
	{
		int			c;

		while (has_old && cvg_dot_id_cmp(io.dot, in.dot) < 0)
			has_old = cvg_dots_next(&old, kind, &io);
		c = has_old && cvg_dot_id_cmp(io.dot, in.dot) == 0 ? cvg_slice_cmp(io.payload, in.payload) :
															 -1;
		if (c == 0 || (c > 0 && kind != CVG_PAYLOAD_SNAPSHOT))
			continue;
		cvg_dots_put(out, kind, &in);
		n++;
	}
	return n;
}

/* --- the last write wins ------------------------------------------------- */

/* Validate the body of an lwwreg; errors go into the reader. */
static void
lwwreg_check(CvgReader *r)
{
	CvgDotted	item;

	if (cvg_dotted_next(r, &item) &&
		(item.dot.stamp == 0 || item.payload.len == 0))
		cvg_reader_fail(r, CVG_E_MALFORMED);
}

/* Does item a lose to item b?  Only damaged values have different payloads under one dot. */
static bool
loses_to(CvgDotted a, CvgDotted b)
{
	int			c = cvg_dots_cmp(a.dot, b.dot);

	return (c != 0 ? c : cvg_slice_cmp(a.payload, b.payload)) < 0;
}

/* Return the item of an lwwreg; it has the null dot if nothing was written. */
static CvgDotted
lwwreg_item(CvgReader r)
{
	CvgDotted	item = {CVG_NO_DOT};

	(void) cvg_dotted_next(&r, &item);
	return item;
}

/* Append the merge of two lwwregs, which is the one with the later write. */
static void
lwwreg_merge(CvgReader a, CvgReader b, CvgBuf *out)
{
	cvg_print_slice(out, cvg_reader_rest(loses_to(lwwreg_item(a), lwwreg_item(b)) ? b : a));
}

/* Append the delta of an lwwreg: all of "new" if it is later than "old", and otherwise nothing. */
static void
lwwreg_delta(CvgReader old, CvgReader new, CvgBuf *out)
{
	if (loses_to(lwwreg_item(old), lwwreg_item(new)))
		cvg_print_slice(out, cvg_reader_rest(new));
}

/* Return the timestamp of an lwwreg's write, or 0. */
static CvgStamp
lwwreg_latest(CvgReader r)
{
	return lwwreg_item(r).dot.stamp;
}

/* Append the text form of an item: its dot, and its payload if it has one. */
static void
print_item(CvgDotted item, CvgBuf *out)
{
	cvg_print_dot(out, item.dot.replica, item.dot.stamp);
	if (item.payload.len > 0)
		cvg_put_u8(out, ' ');
	cvg_print_slice(out, item.payload);
}

/* Append the text form of an lwwreg. */
static void
lwwreg_print(CvgReader r, CvgBuf *out)
{
	if (cvg_reader_at_end(&r))
		cvg_print_string(out, "unset");
	else
		print_item(lwwreg_item(r), out);
}

/* Parse the text form of an lwwreg, and append its body.  Errors go into the scanner. */
static void
lwwreg_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out)
{
	CvgScanner	before = *s;
	CvgDotted	item;

	/* "unset" could also be a replica id */
	if (cvg_scan_word(s, "unset") && (cvg_scan_at_end(s) || *s->p != '@'))
		return;
	*s = before;
	item.dot = cvg_scan_dot(s);
	item.payload = cvg_scan_json(s);
	cvg_dotted_put(out, &item);
}

/* --- concurrent writes are kept ------------------------------------------ */

/* May a value of this dotted type have this payload? */
static bool
payload_valid(CvgCrdtTag tag, CvgSlice payload)
{
	if (tag == CVG_CRDT_MVREG)
		return payload.len > 0;
	return payload.len == 0 || (tag == CVG_CRDT_DWFLAG && cvg_slice_eq(payload, DISABLED));
}

/*
 * Validate the body of a dotted type: its items are sorted, not dead, and have valid payloads.
 * Errors go into the reader.
 */
static void
dotted_check(CvgReader *r)
{
	CvgDead		dead = cvg_dead_load(r);
	CvgDot		previous = CVG_NO_DOT;
	CvgDotted	item;

	for (; cvg_dotted_next(r, &item); previous = item.dot)
	{
		if (item.dot.stamp == 0 || cvg_dot_id_cmp(previous, item.dot) >= 0 ||
			cvg_is_dead(&dead, item.dot))
			cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
		cvg_reader_fail_if(r, !payload_valid(cvg_crdt_tag(r), item.payload), CVG_E_MALFORMED);
	}
	pfree(dead.ranges);
}

/* Append the merge of two dotted values: the dead dots of both, and the items dead in neither. */
static void
dotted_merge(CvgReader a, CvgReader b, CvgBuf *out)
{
	CvgDead		dead_a;
	CvgDead		dead_b;

	cvg_dotset_union(a, b, out);
	dead_a = cvg_dead_load(&a);
	dead_b = cvg_dead_load(&b);
	(void) cvg_dots_merge(CVG_PAYLOAD_OPAQUE, a, b, &dead_a, &dead_b, out);
	pfree(dead_a.ranges);
	pfree(dead_b.ranges);
}

/* Append the delta of a dotted value: the dots that have died since "old", and the new items. */
static void
dotted_delta(CvgReader old, CvgReader new, CvgBuf *out)
{
	cvg_dotset_minus(new, old, out);
	(void) cvg_dots_delta(CVG_PAYLOAD_OPAQUE, cvg_causal_items(old), cvg_causal_items(new), out);
}

/* Return the largest timestamp of any dead or live dot, or 0. */
static CvgStamp
dotted_latest(CvgReader r)
{
	CvgStamp	latest = cvg_dotset_latest(r);
	CvgDotted	item;

	for (r = cvg_causal_items(r); cvg_dotted_next(&r, &item);)
		latest = Max(latest, item.dot.stamp);
	return latest;
}

/* Append the body of a dotted value after a reset: all its dots are dead, and it has no items. */
static void
dotted_reset(CvgReader r, CvgBuf *out)
{
	CvgReader	items = cvg_causal_items(r);
	CvgBuf		dots = cvg_new_buf();
	CvgBuf		small = cvg_new_buf();
	CvgDotted	item;

	while (cvg_dotted_next(&items, &item))
		cvg_put_bytes(&dots, &item.dot, sizeof(CvgDot));
	cvg_dotset_of((CvgDot *) dots.data, (int) (dots.len / sizeof(CvgDot)), &small);
	cvg_dotset_add(r, cvg_reader_since(&small, 0), NULL, NULL, out);
	cvg_buf_free(&small);
	cvg_buf_free(&dots);
}

/* Append the text form of a dotted value: its items in brackets, and then its dead dots. */
static void
dotted_print(CvgReader r, CvgBuf *out)
{
	CvgReader	items = cvg_causal_items(r);
	CvgDotted	item;

	cvg_put_u8(out, '[');
	while (cvg_dotted_next(&items, &item))
	{
		cvg_print_comma(out);
		print_item(item, out);
	}
	cvg_put_u8(out, ']');
	cvg_dotset_print(r, out);
}

/* Parse what dotted_print() prints, and append the body.  Errors go into the scanner. */
static void
dotted_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out)
{
	CvgBuf		items = cvg_new_buf();
	CvgDotted	item;

	cvg_scan_each(s, '[', ']')
	{
		item.dot = cvg_scan_dot(s);
		if (ops->tag == CVG_CRDT_MVREG)
			item.payload = cvg_scan_json(s);
		else
			item.payload = cvg_scan_char(s, '-') ? DISABLED : ENABLED;
		cvg_dotted_put(&items, &item);
	}

	/* the dead dots come last in the text, but first in the body */
	(void) cvg_dotset_scan(s, out);
	cvg_put_bytes(out, items.data, items.len);
	cvg_buf_free(&items);
}

/* --- registers ----------------------------------------------------------- */

int
cvg_register_count(CvgSlice reg)
{
	CvgReader	items = cvg_dotted_begin(reg);
	CvgDotted	item;
	int			n = 0;

	while (cvg_dotted_next(&items, &item))
		n++;
	return n;
}

bool
cvg_register_get(CvgSlice reg, CvgDotted *item)
{
	CvgReader	items = cvg_dotted_begin(reg);
	CvgDotted	next;
	bool		found = false;

	while (cvg_dotted_next(&items, &next))
	{
		if (!found || cvg_dots_cmp(next.dot, item->dot) > 0)
			*item = next;
		found = true;
	}
	return found;
}

CvgStatus
cvg_register_set(CvgSlice reg, CvgDot dot, CvgSlice payload, CvgBuf *out)
{
	bool		lww = reg.data[1] == CVG_CRDT_LWWREG;
	size_t		start = out->len;
	CvgDotted	new = {dot, payload};
	CvgDotted	old;

	if (!cvg_replica_id_valid(dot.replica))
		return CVG_E_BAD_ID;
	if (lww ? cvg_register_get(reg, &old) && !loses_to(old, new) :
			  dot.stamp <= cvg_crdt_latest(reg))
		return CVG_E_FORBIDDEN;
	cvg_crdt_put_header_of(reg, out);
	if (!lww)
		dotted_reset(cvg_crdt_body(reg), out);
	cvg_dotted_put(out, &new);

	/* this fails if the value has become too large */
	return cvg_crdt_finish(CVG_OK, start, out);
}

/*
 * Append the register "old", updated so that it has just the latest value of "new".  If "new" is
 * empty, "old" is reset.
 */
static CvgStatus
register_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out)
{
	CvgDotted	is;
	CvgDotted	wanted;

	/* an lwwreg has no reset, so emptying one fails */
	if (!cvg_register_get(new, &wanted))
		return cvg_register_count(old) > 0 ? cvg_crdt_reset(old, out) :
											 cvg_crdt_put_unchanged(old, out);
	if (cvg_register_count(old) == 1 && cvg_register_get(old, &is) &&
		cvg_slice_eq(is.payload, wanted.payload))
		return cvg_crdt_put_unchanged(old, out);
	return cvg_register_set(old, cvg_next_dot(dots), wanted.payload, out);
}

/* Append a new register with this JSON text as its value; CVG_E_MALFORMED if it is not JSON. */
static CvgStatus
register_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots, CvgBuf *out)
{
	CvgScanner	s;
	CvgSlice	payload;

	cvg_scan_init(&s, json);
	payload = cvg_scan_json(&s);
	if (!cvg_scan_finish(&s))
		return CVG_E_MALFORMED;
	return cvg_register_set(ops->bottom, cvg_next_dot(dots), payload, out);
}

/* Append the latest value of a register as JSON, or null if it has none. */
static void
register_print_json(CvgSlice value, CvgBuf *out)
{
	CvgDotted	item;

	cvg_print_slice(out, cvg_register_get(value, &item) ? item.payload : cvg_slice_cstring("null"));
}

/* --- flags --------------------------------------------------------------- */

CvgStatus
cvg_flag_set(CvgSlice flag, CvgDot dot, bool enable, CvgBuf *out)
{
	if (!enable && flag.data[1] == CVG_CRDT_EWFLAG)
		return cvg_crdt_reset(flag, out);
	return cvg_register_set(flag, dot, enable ? ENABLED : DISABLED, out);
}

/*
 * Is the flag with this body true, that is, does it have an enable and no disable?  This rule
 * serves for both types of flag, since an ewflag keeps no disables.
 */
static bool
is_enabled(CvgReader body)
{
	CvgReader	items = cvg_causal_items(body);
	bool		enabled = false;
	CvgDotted	item;

	while (cvg_dotted_next(&items, &item))
	{
		if (item.payload.len > 0)
			return false;
		enabled = true;
	}
	return enabled;
}

bool
cvg_flag_value(CvgSlice flag)
{
	return is_enabled(cvg_crdt_body(flag));
}

/* Append the text form of a flag: its value, and then its items and dead dots. */
static void
flag_print(CvgReader r, CvgBuf *out)
{
	cvg_print_string(out, is_enabled(r) ? "true " : "false ");
	dotted_print(r, out);
}

/*
 * Parse the text form of a flag, and append its body.  The word "true" or "false" in front must
 * agree with the items.  Errors go into the scanner.
 */
static void
flag_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out)
{
	const char *at = cvg_scan_spaces(s);
	size_t		start = out->len;
	bool		given = cvg_scan_word(s, "true");

	if (!given)
		(void) cvg_scan_expect_word(s, "false");
	dotted_parse(ops, s, out);
	if (cvg_scan_ok(s) && is_enabled(cvg_reader_since(out, start)) != given)
		(void) cvg_scan_fail(s, CVG_E_MALFORMED, at);
}

/*
 * Append a flag set to "wanted", or unchanged if it has that value already.  Disabling an ewflag
 * takes no dot.
 */
static CvgStatus
change_flag(CvgSlice flag, bool wanted, CvgDotSupply *dots, CvgBuf *out)
{
	if (cvg_flag_value(flag) == wanted)
		return cvg_crdt_put_unchanged(flag, out);
	return cvg_flag_set(flag,
						wanted || flag.data[1] == CVG_CRDT_DWFLAG ? cvg_next_dot(dots) : CVG_NO_DOT,
						wanted, out);
}

/* Append the flag "old", updated to the value of "new". */
static CvgStatus
flag_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out)
{
	return change_flag(old, cvg_flag_value(new), dots, out);
}

/* Append the value of a flag as JSON. */
static void
flag_print_json(CvgSlice value, CvgBuf *out)
{
	cvg_print_string(out, cvg_flag_value(value) ? "true" : "false");
}

/* Append a new flag with the value of a JSON boolean; CVG_E_MALFORMED for any other JSON. */
static CvgStatus
flag_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots, CvgBuf *out)
{
	CvgScanner	s;
	bool		enabled;

	cvg_scan_init(&s, json);
	enabled = cvg_scan_word(&s, "true");
	if (!enabled)
		(void) cvg_scan_expect_word(&s, "false");
	return cvg_scan_finish(&s) ? change_flag(ops->bottom, enabled, dots, out) : CVG_E_MALFORMED;
}

/* --- the types ----------------------------------------------------------- */

#define DOTTED_OPS \
	.check = dotted_check, \
	.merge = dotted_merge, \
	.delta = dotted_delta, \
	.latest = dotted_latest, \
	.reset = dotted_reset, \
	.akin = cvg_causal_akin

#define REGISTER_OPS \
	.assign = register_assign, \
	.from_json = register_from_json, \
	.print_json = register_print_json

#define FLAG_OPS \
	.print = flag_print, \
	.parse = flag_parse, \
	.assign = flag_assign, \
	.from_json = flag_from_json, \
	.print_json = flag_print_json

const CvgCrdtOps cvg_lwwreg_ops = {
	CVG_CRDT_NAMED(CVG_CRDT_LWWREG, "lwwreg", 0),
	REGISTER_OPS,
	.check = lwwreg_check,
	.merge = lwwreg_merge,
	.delta = lwwreg_delta,
	.latest = lwwreg_latest,
	.print = lwwreg_print,
	.parse = lwwreg_parse,
};

const CvgCrdtOps cvg_mvreg_ops = {
	CVG_CRDT_NAMED(CVG_CRDT_MVREG, "mvreg", 1),
	DOTTED_OPS,
	REGISTER_OPS,
	.print = dotted_print,
	.parse = dotted_parse,
};

const CvgCrdtOps cvg_ewflag_ops = {CVG_CRDT_NAMED(CVG_CRDT_EWFLAG, "ewflag", 1), DOTTED_OPS,
								   FLAG_OPS};
const CvgCrdtOps cvg_dwflag_ops = {CVG_CRDT_NAMED(CVG_CRDT_DWFLAG, "dwflag", 1), DOTTED_OPS,
								   FLAG_OPS};
