/*-------------------------------------------------------------------------
 *
 * pncounter.c
 *	  The CRDTs gcounter (grow-only) and pncounter (up and down), with reset.
 *
 * counter.c has what all counters share, and calls the functions here through CvgCounterOps
 * (counter.h).  Other code uses the types through CvgCrdtOps (crdt.h).  Every update has a
 * timestamp, the "stamp" below.
 *
 * Both types have one structure; a gcounter has no negative amounts.  A counter has a *part* for
 * each replica, with:
 *	  recent  (stamp, amount, reset?) of its latest updates
 *	  base    stamp and total of the older ones, reset or not
 *	  reset   stamp and total of what the latest reset saw of this replica
 *
 * The value is the sum of the recent amounts not marked reset, plus for each
 * base its total less the total of the reset, or nothing if the reset
 * reaches beyond the base.  A reset never subtracts from the total.  That way
 * a concurrent update keeps its meaning, two concurrent resets count once, and
 * an update that a reset did not see survives it.
 *
 * Merge: per replica, the larger base, the larger reset, the union of recent
 * updates above the base, reset if either side says so.
 *
 * Recent updates carry a reset mark although the reset has a stamp.  If a
 * value was copied and merged back, an update in the other branch may have a
 * smaller stamp than a reset that never saw it.  So the reset's stamp only
 * decides about the base.
 *
 * Body: per replica, in strictly ascending id order up to the end:
 *	  varint id length, id
 *	  varint base stamp; if it is not 0: signed total
 *	  varint reset stamp; if it is not 0: signed total
 *	  recent, by ascending stamp: varint (stamp - the one before) * 2 + reset?,
 *	  signed amount, not 0; the first counts from the base
 *	  varint 0
 * A replica without base, reset and recent updates is not there.
 *
 * Text: value and what it is made of,
 *	  8 {london 5@770000000000001 3@770000000000002, paris sum 40@7.. reset 40@7..}
 * with a "!" after a recent update that was reset.
 *
 * Shapiro et al. 2011, 3.1.3; resets after Almeida and Baquero 2019.
 *
 * A CvgCount is one update, a CvgPart one replica's part, and a CvgRecent an iterator over the
 * recent updates of a part.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/counter.h"

#include "common/int.h"

#include "core/base/json.h"
#include "core/base/vclock.h"

/* CvgCount.kind of an update that was reset; otherwise it is 0. */
#define WAS_RESET	1

/* A prefix of a replica's updates: the timestamp of the last one, and their total. */
typedef struct Prefix
{
	CvgStamp	stamp;			/* 0: none */
	int64		total;
} Prefix;

/* The fields of a part that come before its recent updates. */
typedef struct Totals
{
	Prefix		base;			/* the updates that are no longer listed one by one */
	Prefix		reset;			/* the updates that the latest reset has seen */
} Totals;

/* --- one replica's part -------------------------------------------------- */

/* Compare two prefixes by timestamp, and then by total. */
static inline int
prefix_cmp(Prefix a, Prefix b)
{
	return a.stamp != b.stamp ? CVG_SIGN_OF(a.stamp, b.stamp) : CVG_SIGN_OF(a.total, b.total);
}

/* Return the later of two prefixes. */
static inline Prefix
prefix_max(Prefix a, Prefix b)
{
	return prefix_cmp(a, b) >= 0 ? a : b;
}

/* Read a prefix. */
static Prefix
get_prefix(CvgReader *r)
{
	CvgStamp	stamp = cvg_get_stamp(r);

	return (Prefix) {stamp, stamp != 0 ? cvg_get_signed(r) : 0};
}

/* Append a prefix. */
static void
put_prefix(CvgBuf *out, Prefix p)
{
	cvg_put_varint(out, (uint64) p.stamp);
	if (p.stamp != 0)
		cvg_put_signed(out, p.total);
}

/* Return the base and the reset of a part. */
static Totals
totals_of(const CvgPart *part)
{
	CvgReader	r = part->totals;
	Prefix		base = get_prefix(&r);

	return (Totals) {base, get_prefix(&r)};
}

/* Append the base and the reset of a part, and return the timestamp of the base. */
static CvgStamp
put_totals(CvgBuf *out, Prefix base, Prefix reset)
{
	put_prefix(out, base);
	put_prefix(out, reset);
	return base.stamp;
}

/*
 * Read past the base and the reset of a part, and set part->base and part->latest to their
 * timestamps.
 */
static void
read_totals(CvgReader *r, CvgPart *part)
{
	part->base = get_prefix(r).stamp;
	part->latest = get_prefix(r).stamp;
}

/* Append the later base and the later reset of two parts, and return the timestamp of that base. */
static CvgStamp
merge_totals(const CvgPart *pa, const CvgPart *pb, CvgBuf *out)
{
	Totals		a = totals_of(pa);
	Totals		b = totals_of(pb);

	return put_totals(out, prefix_max(a.base, b.base), prefix_max(a.reset, b.reset));
}

/*
 * Append the base and the reset of the new part pn, each only if it is later than in the old part
 * po.  Sets *last to the timestamp of the base that was written, or 0.  Returns false if neither is
 * later.
 */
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

/* Read and check the next recent update into it->u.  Returns false at the end or on error. */
static bool
next_update(CvgRecent *it)
{
	uint64		code = cvg_get_varint(&it->r);
	CvgStamp	step = (CvgStamp) (code >> 1);

	if (code == 0)
		return false;
	it->u.kind = (int) (code & WAS_RESET);
	it->u.amount = cvg_get_signed(&it->r);
	cvg_reader_fail_if(&it->r, step == 0 || it->u.amount == 0, CVG_E_NOT_CANONICAL);
	cvg_reader_fail_if(&it->r, pg_add_s64_overflow(it->u.stamp, step, &it->u.stamp),
					   CVG_E_OVERFLOW);
	return cvg_reader_ok(&it->r);
}

/* Append a recent update whose timestamp is "step" after that of the previous one. */
static void
put_update(CvgStamp step, const CvgCount *u, CvgBuf *out)
{
	cvg_put_varint(out, (uint64) step << 1 | u->kind);
	cvg_put_signed(out, u->amount);
}

/*
 * Merge two copies of one update: it is reset if either is.  Their amounts differ only in damaged
 * values.
 */
static CvgCount
join_updates(const CvgCount *a, const CvgCount *b)
{
	return (CvgCount) {a->stamp, a->kind | b->kind, Max(a->amount, b->amount)};
}

/* Return what the base adds to the counter's value, after the reset. */
static int128
base_value(Totals t)
{
	if (t.base.stamp == 0 || t.reset.stamp > t.base.stamp)
		return 0;
	return (int128) t.base.total - t.reset.total;
}

/* Return what a replica's part adds to the counter's value. */
static int128
part_value(const CvgPart *part)
{
	int128		sum = base_value(totals_of(part));

	for (CvgRecent it = part->recent; next_update(&it);)
		sum += it.u.kind == WAS_RESET ? 0 : it.u.amount;
	return sum;
}

/*
 * Make room for one more recent update, by moving the oldest ones into the base if there are
 * CVG_CRDT_RECENT (32) or more.  Appends the resulting base and reset, and advances part->recent
 * past the updates that were moved.
 *
 * The base must gain exactly the value of those updates.  It does unless the value was copied and
 * both copies were updated (crdt.h).  In that case, an update that the latest reset did not see may
 * have an earlier timestamp than that reset.  Folding then goes on past the reset, and corrects its
 * total.  If that is impossible, or a total would overflow, nothing is folded, which is always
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

/* Append the string "before", and then amount@stamp. */
static void
print_amount(CvgBuf *out, const char *before, int64 amount, CvgStamp stamp)
{
	cvg_print_string(out, before);
	cvg_print_int64(out, amount);
	cvg_put_u8(out, '@');
	cvg_print_int64(out, stamp);
}

/* Append the text form of a part, without its replica id. */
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

/* Parse "word total@stamp".  If the word does not come next, return the empty prefix. */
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

/* Parse the base and the reset of a part, and append their bytes.  Returns the base's timestamp. */
static CvgStamp
scan_totals(CvgScanner *s, CvgBuf *out)
{
	Prefix		base = scan_prefix(s, "sum");

	return put_totals(out, base, scan_prefix(s, "reset"));
}

/* Parse one recent update into *u. */
static void
scan_update(CvgScanner *s, CvgCount *u)
{
	u->amount = cvg_scan_int64(s);
	u->stamp = cvg_scan_at_stamp(s);
	u->kind = cvg_scan_char(s, '!') ? WAS_RESET : 0;
}

/* --- the counter --------------------------------------------------------- */

/* Does a part have a negative amount or total? */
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

/*
 * Validate the body of a counter; errors go into the reader.  A gcounter must have nothing
 * negative.
 */
static void
counter_check(CvgReader *r)
{
	CvgReader	again = *r;
	CvgPart		part;

	cvg_counter_check(r);
	while (cvg_crdt_tag(r) == CVG_CRDT_GCOUNTER && cvg_next_part(&again, &part))
		cvg_reader_fail_if(r, has_negative(&part), CVG_E_MALFORMED);
}

/*
 * Append the counter with an update that adds n.  Returns CVG_E_FORBIDDEN if n is negative in a
 * gcounter, and CVG_E_OVERFLOW if the value would not fit an int64.
 */
static CvgStatus
counter_add(CvgSlice counter, CvgDot dot, int64 n, CvgBuf *out)
{
	if (n < 0 && counter.data[1] == CVG_CRDT_GCOUNTER)
		return CVG_E_FORBIDDEN;
	if (!cvg_fits_int64(cvg_counter_sum(cvg_crdt_body(counter)) + n))
		return CVG_E_OVERFLOW;
	return cvg_counter_put(counter, dot.replica, &(CvgCount) {dot.stamp, 0, n}, out);
}

/*
 * Append the body of the counter after a reset to 0.  Nothing is subtracted: every update that the
 * counter has is marked as reset, so a concurrent update still counts.
 */
static void
counter_reset(CvgReader r, CvgBuf *out)
{
	CvgPart		part;

	while (cvg_next_part(&r, &part))
	{
		Totals		t = totals_of(&part);
		CvgRecent	it = part.recent;
		int128		seen = t.base.total;
		CvgStamp	last;

		while (next_update(&it))
			seen += it.u.amount;
		cvg_put_slice(out, part.id);
		last = put_totals(out, t.base,
						  prefix_max(t.reset, (Prefix) {it.u.stamp, cvg_clamp_int64(seen)}));
		for (it = part.recent; next_update(&it); last = it.u.stamp)
		{
			it.u.kind = WAS_RESET;
			put_update(it.u.stamp - last, &it.u, out);
		}
		cvg_put_u8(out, 0);
	}
}

/* Append the counter "old" with one update that makes its value that of "new", if they differ. */
static CvgStatus
counter_assign(CvgSlice old, CvgSlice new, CvgDotSupply *dots, CvgBuf *out)
{
	int128		n = cvg_counter_sum(cvg_crdt_body(new)) - cvg_counter_sum(cvg_crdt_body(old));

	return cvg_fits_int64(n) ? cvg_counter_change(old, (int64) n, dots, out) : CVG_E_OVERFLOW;
}

/*
 * May two parts of one replica have an update in common?  They may if both list it, or if it could
 * be in the base of one.
 */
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

/* May two counters have an update in common, so that one may be derived from the other? */
static bool
counter_akin(CvgSlice va, CvgSlice vb)
{
	CvgReader	ra = cvg_crdt_body(va);
	CvgReader	rb = cvg_crdt_body(vb);
	CvgPart		a;
	CvgPart		b;
	bool		has_a = cvg_next_part(&ra, &a);

	while (cvg_next_part(&rb, &b))
	{
		while (has_a && cvg_slice_cmp(a.id, b.id) < 0)
			has_a = cvg_next_part(&ra, &a);
		if (has_a && cvg_slice_eq(a.id, b.id) && parts_akin(&a, &b))
			return true;
	}
	return false;
}

/* Append a new counter with the value of a JSON integer; CVG_E_MALFORMED if it cannot have that. */
static CvgStatus
counter_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots, CvgBuf *out)
{
	int64		n;

	if (!cvg_json_integer(json, &n) || (n < 0 && ops->tag == CVG_CRDT_GCOUNTER))
		return CVG_E_MALFORMED;
	return cvg_counter_change(ops->bottom, n, dots, out);
}

bool
cvg_pncounter_was_negative(CvgSlice counter, CvgSlice seen)
{
	CvgReader	body = cvg_crdt_body(counter);
	int128		sum = cvg_counter_sum(body);
	CvgPart		part;

	while (cvg_next_part(&body, &part))
	{
		CvgStamp	last = cvg_vclock_get(seen, part.id);

		if (part.base > last)
			return false;
		while (next_update(&part.recent))
			sum -= part.recent.u.stamp > last && part.recent.u.kind != WAS_RESET ?
				part.recent.u.amount : 0;
	}
	return sum < 0;
}

static const CvgCounterOps parts = {
	read_totals, merge_totals, delta_totals, fold, next_update, put_update,
	join_updates, counter_add, part_value, print_part, scan_totals, scan_update
};

#define COUNTER_OPS \
	CVG_COUNTER_OPS, \
	.check = counter_check, \
	.reset = counter_reset, \
	.assign = counter_assign, \
	.akin = counter_akin, \
	.from_json = counter_from_json, \
	.counter = &parts

const CvgCrdtOps cvg_gcounter_ops = {CVG_CRDT_NAMED(CVG_CRDT_GCOUNTER, "gcounter", 0), COUNTER_OPS};
const CvgCrdtOps cvg_pncounter_ops = {CVG_CRDT_NAMED(CVG_CRDT_PNCOUNTER, "pncounter", 0),
									  COUNTER_OPS};
