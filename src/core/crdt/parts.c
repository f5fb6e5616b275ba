/*-------------------------------------------------------------------------
 *
 * parts.c
 *	  What all counters are made of: a part for each replica.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/parts.h"

bool
cvg_parts_next(const CvgPartOps *ops, CvgReader *r, CvgPart *part)
{
	size_t		start = r->pos;
	CvgRecent	it;

	if (!cvg_reader_ok(r) || cvg_reader_at_end(r))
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
	if (part->latest == 0)
		cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
	part->bytes = cvg_slice(r->data + start, r->pos - start);
	return cvg_reader_ok(r);
}

void
cvg_parts_check(const CvgPartOps *ops, CvgReader *r)
{
	CvgSlice	previous = {NULL, 0};
	CvgPart		part;

	while (cvg_parts_next(ops, r, &part))
	{
		if (cvg_slice_cmp(previous, part.id) >= 0)
			cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
		previous = part.id;
	}
}

CvgStamp
cvg_parts_latest(const CvgPartOps *ops, CvgReader r)
{
	CvgStamp	latest = 0;
	CvgPart		part;

	while (cvg_parts_next(ops, &r, &part))
		latest = Max(latest, part.latest);
	return latest;
}

int128
cvg_parts_value(const CvgPartOps *ops, CvgReader r)
{
	int128		sum = 0;
	CvgPart		part;

	while (cvg_parts_next(ops, &r, &part))
		sum += ops->value(&part);
	return sum;
}

/* *last is the stamp of the update before, or the base; it becomes this one's. */
static void
put_update(const CvgPartOps *ops, CvgStamp *last, const CvgCount *u, CvgBuf *out)
{
	ops->put(u->stamp - *last, u, out);
	*last = u->stamp;
}

/* Two parts of one replica. */
static void
merge_part(const CvgPartOps *ops, const CvgPart *pa, const CvgPart *pb, CvgBuf *out)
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
cvg_parts_merge(const CvgPartOps *ops, CvgReader ra, CvgReader rb, CvgBuf *out)
{
	CvgPart		a;
	CvgPart		b;
	bool		has_a = cvg_parts_next(ops, &ra, &a);
	bool		has_b = cvg_parts_next(ops, &rb, &b);

	while (has_a || has_b)
	{
		int			cmp = !has_a ? 1 : (!has_b ? -1 : cvg_slice_cmp(a.id, b.id));

		if (cmp == 0 && !cvg_slice_eq(a.bytes, b.bytes))
			merge_part(ops, &a, &b, out);
		else
			cvg_print_slice(out, cmp <= 0 ? a.bytes : b.bytes);
		if (cmp <= 0)
			has_a = cvg_parts_next(ops, &ra, &a);
		if (cmp >= 0)
			has_b = cvg_parts_next(ops, &rb, &b);
	}
}

/* Would merging the second version of an update into the first change nothing? */
static bool
covers(const CvgPartOps *ops, const CvgCount *a, const CvgCount *b)
{
	CvgCount	joined = ops->join(a, b);

	return joined.kind == a->kind && joined.amount == a->amount && cvg_slice_eq(joined.to, a->to);
}

/* Append what a replica's new part has beyond its old one, if anything. */
static void
delta_part(const CvgPartOps *ops, const CvgPart *po, const CvgPart *pn, CvgBuf *out)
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
cvg_parts_delta(const CvgPartOps *ops, CvgReader ro, CvgReader rn, CvgBuf *out)
{
	CvgPart		old;
	CvgPart		new;
	bool		has_old = cvg_parts_next(ops, &ro, &old);

	while (cvg_parts_next(ops, &rn, &new))
	{
		while (has_old && cvg_slice_cmp(old.id, new.id) < 0)
			has_old = cvg_parts_next(ops, &ro, &old);
		if (!has_old || !cvg_slice_eq(old.id, new.id))
			cvg_print_slice(out, new.bytes);
		else if (!cvg_slice_eq(old.bytes, new.bytes))
			delta_part(ops, &old, &new, out);
	}
}

static void
put_added(const CvgPartOps *ops, CvgPart part, const CvgCount *u, CvgBuf *out)
{
	CvgStamp	last;

	cvg_put_slice(out, part.id);
	ops->fold(&part, out);
	last = part.recent.u.stamp;
	while (ops->next(&part.recent))
		put_update(ops, &last, &part.recent.u, out);
	put_update(ops, &last, u, out);
	cvg_put_u8(out, 0);
}

CvgStatus
cvg_parts_add(const CvgPartOps *ops, CvgReader r, CvgSlice replica, const CvgCount *u, CvgBuf *out)
{
	CvgPart		own = {.id = replica};
	CvgPart		part;
	size_t		rest = r.pos;	/* the first part with a larger id */

	while (cvg_parts_next(ops, &r, &part) && cvg_slice_cmp(part.id, replica) <= 0)
	{
		if (!cvg_slice_eq(part.id, replica))
			cvg_print_slice(out, part.bytes);
		else if (u->stamp <= part.latest)
			return CVG_E_FORBIDDEN;
		else
			own = part;
		rest = r.pos;
	}
	put_added(ops, own, u, out);
	cvg_put_bytes(out, r.data + rest, r.len - rest);
	return CVG_OK;
}

void
cvg_parts_print(const CvgPartOps *ops, CvgReader r, CvgBuf *out)
{
	CvgPart		part;

	cvg_print_string(out, " {");
	while (cvg_parts_next(ops, &r, &part))
	{
		cvg_print_comma(out);
		cvg_print_slice(out, part.id);
		ops->print(&part, out);
	}
	cvg_put_u8(out, '}');
}

static void
scan_part(const CvgPartOps *ops, CvgScanner *s, CvgBuf *out)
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

void
cvg_parts_parse(const CvgPartOps *ops, CvgScanner *s, CvgSlice number, int64 bound, CvgBuf *out)
{
	size_t		start = out->len;
	CvgBuf		sum;
	CvgReader	r;

	cvg_scan_each(s, '{', '}')
		scan_part(ops, s, out);
	if (!cvg_scan_ok(s))
		return;
	cvg_reader_init(&r, cvg_slice(out->data + start, out->len - start));
	cvg_buf_init(&sum);
	cvg_print_int128(&sum, bound + cvg_parts_value(ops, r));
	if (!cvg_slice_eq(number, cvg_buf_slice(&sum)))
		(void) cvg_scan_fail(s, CVG_E_MALFORMED, (const char *) number.data);
	cvg_buf_free(&sum);
}
