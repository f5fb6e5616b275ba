/*-------------------------------------------------------------------------
 *
 * counter.c
 *	  Grow-only counter and up-and-down counter, with reset.
 *
 * Recent updates carry a reset mark although the reset has a stamp.  If a
 * value was copied and merged back, an update in the other branch may have a
 * smaller stamp than a reset that never saw it.  So the reset's stamp only
 * decides about the base.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/counter.h"

#include "common/int.h"

#include "core/base/json.h"
#include "core/crdt/parts.h"

/* CvgCount.kind of an update that was reset; otherwise it is 0. */
#define WAS_RESET	1

/* A prefix of a replica's updates: the last one's stamp, and the total. */
typedef struct Prefix
{
	CvgStamp	stamp;			/* 0: none */
	int64		total;
} Prefix;

typedef struct Totals
{
	Prefix		base;
	Prefix		reset;
} Totals;

/* --- one replica's part -------------------------------------------------- */

static inline int
prefix_cmp(Prefix a, Prefix b)
{
	if (a.stamp != b.stamp)
		return a.stamp < b.stamp ? -1 : 1;
	return a.total < b.total ? -1 : (a.total > b.total ? 1 : 0);
}

static inline Prefix
prefix_max(Prefix a, Prefix b)
{
	return prefix_cmp(a, b) >= 0 ? a : b;
}

static Prefix
get_prefix(CvgReader *r)
{
	Prefix		p = {0, 0};

	p.stamp = cvg_get_stamp(r);
	if (p.stamp != 0)
		p.total = cvg_get_signed(r);
	return p;
}

static void
put_prefix(CvgBuf *out, Prefix p)
{
	cvg_put_varint(out, (uint64) p.stamp);
	if (p.stamp != 0)
		cvg_put_signed(out, p.total);
}

static Totals
totals_of(const CvgPart *part)
{
	CvgReader	r = part->totals;
	Totals		t;

	t.base = get_prefix(&r);
	t.reset = get_prefix(&r);
	return t;
}

/* Returns the stamp of the base. */
static CvgStamp
put_totals(CvgBuf *out, Prefix base, Prefix reset)
{
	put_prefix(out, base);
	put_prefix(out, reset);
	return base.stamp;
}

static void
read_totals(CvgReader *r, CvgPart *part)
{
	part->base = get_prefix(r).stamp;
	part->latest = get_prefix(r).stamp;
}

static CvgStamp
merge_totals(const CvgPart *pa, const CvgPart *pb, CvgBuf *out)
{
	Totals		a = totals_of(pa);
	Totals		b = totals_of(pb);

	return put_totals(out, prefix_max(a.base, b.base), prefix_max(a.reset, b.reset));
}

static bool
delta_totals(const CvgPart *po, const CvgPart *pn, CvgStamp *last, CvgBuf *out)
{
	Totals		old = totals_of(po);
	Totals		new = totals_of(pn);
	Prefix		none = {0, 0};
	Prefix		reset = prefix_cmp(new.reset, old.reset) > 0 ? new.reset : none;

	*last = put_totals(out, prefix_cmp(new.base, old.base) > 0 ? new.base : none, reset);
	return *last != 0 || reset.stamp != 0;
}

static bool
next_update(CvgRecent *it)
{
	uint64		code = cvg_get_varint(&it->r);
	CvgStamp	step = (CvgStamp) (code >> 1);

	if (code == 0)
		return false;
	it->u.kind = (int) (code & WAS_RESET);
	it->u.amount = cvg_get_signed(&it->r);
	if (step == 0 || it->u.amount == 0)
		cvg_reader_fail(&it->r, CVG_E_NOT_CANONICAL);
	if (pg_add_s64_overflow(it->u.stamp, step, &it->u.stamp))
		cvg_reader_fail(&it->r, CVG_E_OVERFLOW);
	return cvg_reader_ok(&it->r);
}

static void
put_update(CvgStamp step, const CvgCount *u, CvgBuf *out)
{
	cvg_put_varint(out, (uint64) step << 1 | u->kind);
	cvg_put_signed(out, u->amount);
}

/* The amounts differ only in damaged values. */
static CvgCount
join_updates(const CvgCount *a, const CvgCount *b)
{
	return (CvgCount) {a->stamp, a->kind | b->kind, Max(a->amount, b->amount)};
}

/* What the reset has left of the base. */
static int128
base_value(Totals t)
{
	if (t.base.stamp == 0 || t.reset.stamp > t.base.stamp)
		return 0;
	return (int128) t.base.total - t.reset.total;
}

static int128
part_value(const CvgPart *part)
{
	int128		sum = base_value(totals_of(part));

	for (CvgRecent it = part->recent; next_update(&it);)
		sum += it.u.kind == WAS_RESET ? 0 : it.u.amount;
	return sum;
}

/*
 * The base must gain exactly the value of the updates that are folded into
 * it, and does where there is a single line of history.  Otherwise an update
 * that the latest reset did not see may have an earlier stamp than that reset.
 * Folding then goes on past the reset, and corrects its total.  If that is
 * impossible, or a total would overflow, nothing is folded, which is always
 * correct.
 */
static void
fold(CvgPart *part, CvgBuf *out)
{
	Totals		before = totals_of(part);
	Totals		t = before;
	CvgRecent	it = part->recent;
	int128		worth = base_value(t);
	int			left = part->nrecent;

	while (part->nrecent >= CVG_CRDT_RECENT && next_update(&it))
	{
		t.base.stamp = it.u.stamp;
		if (pg_add_s64_overflow(t.base.total, it.u.amount, &t.base.total))
			break;
		if (it.u.kind != WAS_RESET)
			worth += it.u.amount;
		if (--left >= CVG_CRDT_RECENT)
			continue;
		if (base_value(t) != worth)
		{
			Prefix		fixed = {t.base.stamp, cvg_clamp_int64(t.base.total - worth)};

			if (!cvg_fits_int64(t.base.total - worth))
				break;
			if (prefix_cmp(fixed, t.reset) < 0)
				continue;
			t.reset = fixed;
		}
		part->recent = it;
		(void) put_totals(out, t.base, t.reset);
		return;
	}
	(void) put_totals(out, before.base, before.reset);
}

static void
print_amount(CvgBuf *out, const char *before, int64 amount, CvgStamp stamp)
{
	cvg_print_string(out, before);
	cvg_print_int64(out, amount);
	cvg_put_u8(out, '@');
	cvg_print_int64(out, stamp);
}

static void
print_part(const CvgPart *part, CvgBuf *out)
{
	Totals		t = totals_of(part);

	if (t.base.stamp != 0)
		print_amount(out, " sum ", t.base.total, t.base.stamp);
	if (t.reset.stamp != 0)
		print_amount(out, " reset ", t.reset.total, t.reset.stamp);
	for (CvgRecent it = part->recent; next_update(&it);)
	{
		print_amount(out, " ", it.u.amount, it.u.stamp);
		if (it.u.kind == WAS_RESET)
			cvg_put_u8(out, '!');
	}
}

static Prefix
scan_prefix(CvgScanner *s, const char *word)
{
	Prefix		p = {0, 0};

	if (cvg_scan_word(s, word))
	{
		p.total = cvg_scan_int64(s);
		p.stamp = cvg_scan_at_stamp(s);
	}
	return p;
}

static CvgStamp
scan_totals(CvgScanner *s, CvgBuf *out)
{
	Prefix		base = scan_prefix(s, "sum");

	return put_totals(out, base, scan_prefix(s, "reset"));
}

static void
scan_update(CvgScanner *s, CvgCount *u)
{
	u->amount = cvg_scan_int64(s);
	u->stamp = cvg_scan_at_stamp(s);
	u->kind = cvg_scan_char(s, '!') ? WAS_RESET : 0;
}

static const CvgPartOps parts = {
	read_totals, merge_totals, delta_totals, fold, next_update, put_update,
	join_updates, part_value, print_part, scan_totals, scan_update
};

/* --- the counter --------------------------------------------------------- */

static bool
has_negative(const CvgPart *part)
{
	Totals		t = totals_of(part);

	for (CvgRecent it = part->recent; next_update(&it);)
	{
		if (it.u.amount < 0)
			return true;
	}
	return t.base.total < 0 || t.reset.total < 0;
}

static void
counter_check(CvgReader *r)
{
	CvgReader	again = *r;
	CvgPart		part;

	cvg_parts_check(&parts, r);
	while (cvg_crdt_tag(r) == CVG_CRDT_GCOUNTER && cvg_parts_next(&parts, &again, &part))
	{
		if (has_negative(&part))
			cvg_reader_fail(r, CVG_E_MALFORMED);
	}
}

static int128
value_of(CvgSlice counter)
{
	return cvg_parts_value(&parts, cvg_crdt_body(counter));
}

CvgStatus
cvg_counter_add(CvgSlice counter, CvgSlice replica, CvgStamp stamp, int64 n,
				CvgBuf *out)
{
	size_t		start = out->len;
	CvgCount	u = {stamp, 0, n};

	if (n == 0)
		return cvg_crdt_put_unchanged(counter, out);
	if (!cvg_replica_id_valid(replica))
		return CVG_E_BAD_ID;
	if (n < 0 && counter.data[1] == CVG_CRDT_GCOUNTER)
		return CVG_E_FORBIDDEN;
	if (!cvg_fits_int64(value_of(counter) + n))
		return CVG_E_OVERFLOW;
	cvg_crdt_put_header_of(counter, out);
	return cvg_crdt_finish(cvg_parts_add(&parts, cvg_crdt_body(counter), replica, &u, out), start, out);
}

/* Nothing is subtracted: every update in this state is marked, and a concurrent one is not. */
static void
counter_reset(CvgReader r, CvgBuf *out)
{
	CvgPart		part;

	while (cvg_parts_next(&parts, &r, &part))
	{
		Totals		t = totals_of(&part);
		CvgRecent	it = part.recent;
		int128		seen = t.base.total;
		CvgStamp	last;

		while (next_update(&it))
			seen += it.u.amount;
		cvg_put_slice(out, part.id);
		last = put_totals(out, t.base, prefix_max(t.reset, (Prefix) {it.u.stamp, cvg_clamp_int64(seen)}));
		for (it = part.recent; next_update(&it); last = it.u.stamp)
		{
			it.u.kind = WAS_RESET;
			put_update(it.u.stamp - last, &it.u, out);
		}
		cvg_put_u8(out, 0);
	}
}

CvgStatus
cvg_counter_value(CvgSlice counter, int64 *value)
{
	int128		sum = value_of(counter);

	*value = cvg_clamp_int64(sum);
	return cvg_fits_int64(sum) ? CVG_OK : CVG_E_OVERFLOW;
}

bool
cvg_counter_next(CvgReader *r, CvgSlice *replica, int64 *amount)
{
	CvgPart		part;
	int128		value;

	if (!cvg_parts_next(&parts, r, &part))
		return false;
	value = part_value(&part);
	*replica = part.id;
	*amount = cvg_clamp_int64(value);
	if (!cvg_fits_int64(value))
		cvg_reader_fail(r, CVG_E_OVERFLOW);
	return cvg_reader_ok(r);
}

static CvgStamp
counter_latest(CvgReader r)
{
	return cvg_parts_latest(&parts, r);
}

static void
counter_merge(CvgReader a, CvgReader b, CvgBuf *out)
{
	cvg_parts_merge(&parts, a, b, out);
}

static void
counter_delta(CvgReader old, CvgReader new, CvgBuf *out)
{
	cvg_parts_delta(&parts, old, new, out);
}

static void
counter_print(CvgReader r, CvgBuf *out)
{
	cvg_print_int128(out, cvg_parts_value(&parts, r));
	cvg_parts_print(&parts, r, out);
}

static void
counter_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out)
{
	cvg_parts_parse(&parts, s, cvg_scan_number(s), 0, out);
}

/* Add n, drawing a dot only if there is something to add. */
static CvgStatus
add(CvgSlice counter, int64 n, CvgDotSupply *dots, CvgBuf *out)
{
	CvgDot		dot = n != 0 ? cvg_next_dot(dots) : CVG_NO_DOT;

	return cvg_counter_add(counter, dot.replica, dot.stamp, n, out);
}

static CvgStatus
counter_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out)
{
	int128		n = value_of(new) - value_of(old);

	return cvg_fits_int64(n) ? add(old, (int64) n, dots, out) : CVG_E_OVERFLOW;
}

/* Is an update in both parts, or perhaps in the base of one? */
static bool
parts_akin(const CvgPart *pa, const CvgPart *pb)
{
	CvgRecent	a = pa->recent;
	CvgRecent	b = pb->recent;
	bool		has_a = next_update(&a);
	bool		has_b = next_update(&b);

	if ((pa->base != 0 && pb->base != 0) ||
		(has_a && a.u.stamp <= pb->base) || (has_b && b.u.stamp <= pa->base))
		return true;
	while (has_a && has_b && a.u.stamp != b.u.stamp)
	{
		if (a.u.stamp < b.u.stamp)
			has_a = next_update(&a);
		else
			has_b = next_update(&b);
	}
	return has_a && has_b;
}

static bool
counter_akin(CvgSlice va, CvgSlice vb)
{
	CvgReader	ra = cvg_crdt_body(va);
	CvgReader	rb = cvg_crdt_body(vb);
	CvgPart		a;
	CvgPart		b;
	bool		has_a = cvg_parts_next(&parts, &ra, &a);

	while (cvg_parts_next(&parts, &rb, &b))
	{
		while (has_a && cvg_slice_cmp(a.id, b.id) < 0)
			has_a = cvg_parts_next(&parts, &ra, &a);
		if (has_a && cvg_slice_eq(a.id, b.id) && parts_akin(&a, &b))
			return true;
	}
	return false;
}

/* The plain form is a number. */
static CvgStatus
counter_parse_plain(const CvgCrdtOps *ops, CvgScanner *s, CvgDotSupply *dots, CvgBuf *out)
{
	int64		n = cvg_scan_int64(s);

	return cvg_scan_ok(s) && cvg_scan_at_end(s) ? add(ops->bottom, n, dots, out) : CVG_E_SYNTAX;
}

/* The text form begins with the value, which may be beyond int64. */
void
cvg_counter_print_json(CvgSlice value, CvgBuf *out)
{
	size_t		start = out->len;
	size_t		i;

	cvg_crdt_print(value, out);
	for (i = start; i < out->len && out->data[i] != ' '; i++)
		 /* to the end of the number */ ;
	out->len = i;
}

static CvgStatus
counter_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots, CvgBuf *out)
{
	int64		n;

	if (!cvg_json_integer(json, &n) || (n < 0 && ops->tag == CVG_CRDT_GCOUNTER))
		return CVG_E_MALFORMED;
	return add(ops->bottom, n, dots, out);
}

#define COUNTER_OPS \
	.check = counter_check, \
	.merge = counter_merge, \
	.delta = counter_delta, \
	.latest = counter_latest, \
	.reset = counter_reset, \
	.print = counter_print, \
	.parse = counter_parse, \
	.assign = counter_assign, \
	.akin = counter_akin, \
	.parse_plain = counter_parse_plain, \
	.from_json = counter_from_json, \
	.print_json = cvg_counter_print_json

const CvgCrdtOps cvg_gcounter_ops = {CVG_CRDT_NAMED(CVG_CRDT_GCOUNTER, "gcounter", 0), COUNTER_OPS};
const CvgCrdtOps cvg_pncounter_ops = {CVG_CRDT_NAMED(CVG_CRDT_PNCOUNTER, "pncounter", 0), COUNTER_OPS};
