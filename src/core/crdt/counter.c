/*-------------------------------------------------------------------------
 *
 * counter.c
 *	  What all counters share: the walk through their parts.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/counter.h"

#define ops_of(body)	(cvg_crdt_ops(cvg_crdt_tag(body))->counter)

CvgBound
cvg_get_bound(CvgReader *body)
{
	uint8		flag = cvg_crdt_tag(body) == CVG_CRDT_BCOUNTER ? cvg_get_u8(body) : 0;

	cvg_reader_fail_if(body, flag > 1, CVG_E_MALFORMED);
	return (CvgBound) {flag == 1, flag == 1 ? cvg_get_signed(body) : 0};
}

static void
put_bound(CvgCrdtTag tag, CvgBound bound, CvgBuf *out)
{
	if (tag == CVG_CRDT_BCOUNTER)
		cvg_put_u8(out, bound.given);
	if (bound.given)
		cvg_put_signed(out, bound.value);
}

bool
cvg_next_part(CvgReader *r, CvgPart *part)
{
	const CvgCounterOps *ops = ops_of(r);
	size_t		start = r->pos;
	CvgRecent	it;

	if (!cvg_reader_has_more(r))
		return false;
	part->id = cvg_get_replica_id(r);
	part->totals = *r;
	ops->read_totals(r, part);
	part->totals.len = r->pos;
	part->recent = it = (CvgRecent) {*r, part->id, {part->base}};
	for (part->nrecent = 0; ops->next(&it);)
		part->nrecent++;
	*r = it.r;
	part->latest = Max(part->latest, it.u.stamp);
	cvg_reader_fail_if(r, part->latest == 0, CVG_E_NOT_CANONICAL);
	part->bytes = cvg_slice(r->data + start, r->pos - start);
	return cvg_reader_ok(r);
}

void
cvg_counter_check(CvgReader *r)
{
	CvgSlice	previous = {NULL, 0};
	CvgPart		part;

	for ((void) cvg_get_bound(r); cvg_next_part(r, &part); previous = part.id)
		cvg_reader_fail_if(r, cvg_slice_cmp(previous, part.id) >= 0, CVG_E_NOT_CANONICAL);
}

CvgStamp
cvg_counter_latest(CvgReader r)
{
	CvgStamp	latest = 0;
	CvgPart		part;

	for ((void) cvg_get_bound(&r); cvg_next_part(&r, &part);)
		latest = Max(latest, part.latest);
	return latest;
}

int128
cvg_counter_sum(CvgReader body)
{
	int128		sum = cvg_get_bound(&body).value;
	CvgPart		part;

	while (cvg_next_part(&body, &part))
		sum += ops_of(&body)->value(&part);
	return sum;
}

CvgStatus
cvg_counter_value(CvgSlice counter, int64 *value)
{
	int128		sum = cvg_counter_sum(cvg_crdt_body(counter));

	*value = cvg_clamp_int64(sum);
	return cvg_fits_int64(sum) ? CVG_OK : CVG_E_OVERFLOW;
}

bool
cvg_counter_next(CvgReader *r, CvgSlice *replica, int64 *amount)
{
	CvgPart		part;
	int128		value;

	if (!cvg_next_part(r, &part))
		return false;
	value = ops_of(r)->value(&part);
	*replica = part.id;
	*amount = cvg_clamp_int64(value);
	cvg_reader_fail_if(r, !cvg_fits_int64(value), CVG_E_OVERFLOW);
	return cvg_reader_ok(r);
}

/* --- merge and delta ----------------------------------------------------- */

/* *last is the stamp of the update before, or the base; it becomes this one's. */
static void
put_update(const CvgCounterOps *ops, CvgStamp *last, const CvgCount *u, CvgBuf *out)
{
	ops->put(u->stamp - *last, u, out);
	*last = u->stamp;
}

/* Two parts of one replica. */
static void
merge_part(const CvgCounterOps *ops, const CvgPart *pa, const CvgPart *pb, CvgBuf *out)
{
	CvgRecent	a = pa->recent;
	CvgRecent	b = pb->recent;
	bool		has_a = ops->next(&a);
	bool		has_b = ops->next(&b);
	CvgStamp	last;

	cvg_put_slice(out, pa->id);
	last = ops->merge_totals(pa, pb, out);
	while (has_a || has_b)
	{
		bool		take_a = has_a && (!has_b || a.u.stamp <= b.u.stamp);
		bool		take_b = has_b && (!has_a || b.u.stamp <= a.u.stamp);
		CvgCount	u = take_a && take_b ? ops->join(&a.u, &b.u) : take_a ? a.u : b.u;

		if (u.stamp > last)
			put_update(ops, &last, &u, out);
		if (take_a)
			has_a = ops->next(&a);
		if (take_b)
			has_b = ops->next(&b);
	}
	cvg_put_u8(out, 0);
}

void
cvg_counter_merge(CvgReader ra, CvgReader rb, CvgBuf *out)
{
	CvgBound	ba = cvg_get_bound(&ra);
	CvgBound	bb = cvg_get_bound(&rb);
	CvgPart		a;
	CvgPart		b;
	bool		has_a = cvg_next_part(&ra, &a);
	bool		has_b = cvg_next_part(&rb, &b);

	put_bound(cvg_crdt_tag(&ra), !bb.given || (ba.given && ba.value >= bb.value) ? ba : bb, out);
	while (has_a || has_b)
	{
		int			cmp = !has_a ? 1 : (!has_b ? -1 : cvg_slice_cmp(a.id, b.id));

		if (cmp == 0 && !cvg_slice_eq(a.bytes, b.bytes))
			merge_part(ops_of(&ra), &a, &b, out);
		else
			cvg_print_slice(out, cmp <= 0 ? a.bytes : b.bytes);
		if (cmp <= 0)
			has_a = cvg_next_part(&ra, &a);
		if (cmp >= 0)
			has_b = cvg_next_part(&rb, &b);
	}
}

/* Would merging the second version of an update into the first change nothing? */
static bool
covers(const CvgCounterOps *ops, const CvgCount *a, const CvgCount *b)
{
	CvgCount	joined = ops->join(a, b);

	return joined.kind == a->kind && joined.amount == a->amount && cvg_slice_eq(joined.to, a->to);
}

/* Append what a replica's new part has beyond its old one, if anything. */
static void
delta_part(const CvgCounterOps *ops, const CvgPart *po, const CvgPart *pn, CvgBuf *out)
{
	size_t		start = out->len;
	CvgRecent	old = po->recent;
	CvgRecent	new = pn->recent;
	bool		has_old = ops->next(&old);
	CvgStamp	last;
	bool		any;

	cvg_put_slice(out, pn->id);
	any = ops->delta_totals(po, pn, &last, out);
	while (ops->next(&new))
	{
		while (has_old && old.u.stamp < new.u.stamp)
			has_old = ops->next(&old);
		if (new.u.stamp <= po->base || (has_old && old.u.stamp == new.u.stamp && covers(ops, &old.u, &new.u)))
			continue;
		put_update(ops, &last, &new.u, out);
		any = true;
	}
	cvg_put_u8(out, 0);
	if (!any)
		out->len = start;
}

void
cvg_counter_delta(CvgReader ro, CvgReader rn, CvgBuf *out)
{
	CvgBound	bo = cvg_get_bound(&ro);
	CvgBound	bn = cvg_get_bound(&rn);
	CvgPart		old;
	CvgPart		new;
	bool		has_old = cvg_next_part(&ro, &old);

	put_bound(cvg_crdt_tag(&rn), bo.given && bn.value <= bo.value ? (CvgBound) {false} : bn, out);
	while (cvg_next_part(&rn, &new))
	{
		while (has_old && cvg_slice_cmp(old.id, new.id) < 0)
			has_old = cvg_next_part(&ro, &old);
		if (!has_old || !cvg_slice_eq(old.id, new.id))
			cvg_print_slice(out, new.bytes);
		else if (!cvg_slice_eq(old.bytes, new.bytes))
			delta_part(ops_of(&rn), &old, &new, out);
	}
}

/* --- updates ------------------------------------------------------------- */

CvgStatus
cvg_counter_put(CvgSlice counter, CvgSlice replica, const CvgCount *u, CvgBuf *out)
{
	CvgReader	r = cvg_crdt_body(counter);
	const CvgCounterOps *ops = ops_of(&r);
	size_t		start = out->len;
	CvgPart		own = {.id = replica};
	CvgPart		part;
	CvgStamp	last;

	cvg_crdt_put_header_of(counter, out);
	put_bound(cvg_crdt_tag(&r), cvg_get_bound(&r), out);
	for (CvgReader next = r; cvg_next_part(&next, &part) && cvg_slice_cmp(part.id, replica) <= 0; r = next)
	{
		if (!cvg_slice_eq(part.id, replica))
			cvg_print_slice(out, part.bytes);
		else if (u->stamp <= part.latest)
			return cvg_crdt_finish(CVG_E_FORBIDDEN, start, out);
		else
			own = part;
	}
	cvg_put_slice(out, replica);
	ops->fold(&own, out);
	for (last = own.recent.u.stamp; ops->next(&own.recent);)
		put_update(ops, &last, &own.recent.u, out);
	put_update(ops, &last, u, out);
	cvg_put_u8(out, 0);
	cvg_print_slice(out, cvg_reader_rest(r));
	return cvg_crdt_finish(CVG_OK, start, out);
}

CvgStatus
cvg_counter_add(CvgSlice counter, CvgSlice replica, CvgStamp stamp, int64 n, CvgBuf *out)
{
	if (n == 0)
		return cvg_crdt_put_unchanged(counter, out);
	if (!cvg_replica_id_valid(replica))
		return CVG_E_BAD_ID;
	return cvg_crdt_ops_of(counter)->counter->add(counter, (CvgDot) {replica, stamp}, n, out);
}

CvgStatus
cvg_counter_change(CvgSlice counter, int64 n, CvgDotSupply *dots, CvgBuf *out)
{
	CvgDot		dot = n != 0 ? cvg_next_dot(dots) : CVG_NO_DOT;

	return cvg_counter_add(counter, dot.replica, dot.stamp, n, out);
}

/* --- text ---------------------------------------------------------------- */

void
cvg_counter_print(CvgReader r, CvgBuf *out)
{
	CvgBound	bound;
	CvgPart		part;

	cvg_print_int128(out, cvg_counter_sum(r));
	bound = cvg_get_bound(&r);
	if (bound.given)
	{
		cvg_print_string(out, " >= ");
		cvg_print_int64(out, bound.value);
	}
	cvg_print_string(out, " {");
	while (cvg_next_part(&r, &part))
	{
		cvg_print_comma(out);
		cvg_print_slice(out, part.id);
		ops_of(&r)->print(&part, out);
	}
	cvg_put_u8(out, '}');
}

void
cvg_counter_print_json(CvgSlice value, CvgBuf *out)
{
	cvg_print_int128(out, cvg_counter_sum(cvg_crdt_body(value)));
}

static void
scan_part(const CvgCounterOps *ops, CvgScanner *s, CvgBuf *out)
{
	CvgStamp	last;

	cvg_put_slice(out, cvg_scan_id(s));
	last = ops->scan_totals(s, out);
	while (cvg_scan_in_item(s))
	{
		const char *at = s->p;
		CvgCount	u = {0};

		ops->scan_update(s, &u);
		if (u.stamp <= last)
			(void) cvg_scan_fail(s, CVG_E_NOT_CANONICAL, at);
		if (cvg_scan_ok(s))
			put_update(ops, &last, &u, out);
	}
	cvg_put_u8(out, 0);
}

/* The number in front must be the sum of the rest. */
void
cvg_counter_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out)
{
	size_t		header = out->len - CVG_CRDT_HEADER;
	CvgSlice	number = cvg_scan_number(s);
	CvgBound	bound = {ops->tag == CVG_CRDT_BCOUNTER && cvg_scan_char(s, '>')};
	CvgBuf		sum = cvg_new_buf();

	if (bound.given && cvg_scan_expect(s, '='))
		bound.value = cvg_scan_int64(s);
	put_bound(ops->tag, bound, out);
	cvg_scan_each(s, '{', '}')
		scan_part(ops->counter, s, out);
	cvg_counter_print_json(cvg_reader_rest(cvg_reader_since(out, header)), &sum);
	if (cvg_scan_ok(s) && !cvg_slice_eq(number, cvg_buf_slice(&sum)))
		(void) cvg_scan_fail(s, CVG_E_MALFORMED, (const char *) number.data);
	cvg_buf_free(&sum);
}
