/*-------------------------------------------------------------------------
 *
 * dotset.c
 *	  Causal context: the dots that a value has seen but no longer contains.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/dotset.h"

#include "common/int.h"

#include "core/base/diff.h"

/* Reads ranges in order; initialize it with a reader, and the rest zero. */
typedef struct Ranges
{
	CvgReader	reader;
	CvgSlice	id;				/* of the current replica, empty before it */
	CvgStamp	last;			/* end of the range before */
	bool		first;			/* the current range is the replica's first */
} Ranges;

/* The next range of the current replica; false behind the last. */
static bool
next_of_replica(Ranges *it, CvgDotRange *range)
{
	CvgReader  *r = &it->reader;
	uint64		code = cvg_get_varint(r);
	int64		more = 0;

	if (code == 0 || !cvg_reader_ok(r))
		return false;
	if (code & 1)
	{
		more = cvg_get_stamp(r);
		if (more == 0)
			cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
	}
	range->id = it->id;
	range->hi = 0;
	if (pg_add_s64_overflow(it->last, (int64) (code >> 1), &range->lo) ||
		pg_add_s64_overflow(range->lo, more, &range->hi))
		cvg_reader_fail(r, CVG_E_OVERFLOW);
	it->last = range->hi;
	return cvg_reader_ok(r);
}

/* False at the end, when the reader stands behind the set, or on failure. */
static bool
next_range(Ranges *it, CvgDotRange *range)
{
	CvgReader  *r = &it->reader;

	if (!cvg_reader_ok(r))
		return false;
	it->first = false;
	if (it->id.len > 0 && next_of_replica(it, range))
		return true;
	it->id.len = 0;
	it->last = 0;
	if (!cvg_reader_ok(r))
		return false;
	if (r->pos < r->len && r->data[r->pos] == 0)
	{
		r->pos++;
		return false;
	}
	it->id = cvg_get_replica_id(r);
	it->first = true;
	if (next_of_replica(it, range))
		return true;
	cvg_reader_fail(r, CVG_E_NOT_CANONICAL);	/* a replica without ranges */
	return false;
}

/* Beyond what next_range() checks: the order, and that no ranges touch. */
void
cvg_dotset_check(CvgReader *r)
{
	Ranges		it = {*r};
	CvgDotRange range;
	CvgDotRange previous = {{NULL, 0}, 0, 0};

	while (next_range(&it, &range))
	{
		int			c = cvg_slice_cmp(previous.id, range.id);

		if (c > 0 || range.lo < 1 || (c == 0 && range.lo - previous.hi < 2))
			cvg_reader_fail(&it.reader, CVG_E_NOT_CANONICAL);
		if (c == 0 && it.first)
			cvg_reader_fail(&it.reader, CVG_E_NOT_CANONICAL);
		previous = range;
	}
	*r = it.reader;
}

CvgSlice
cvg_dotset_skip(CvgReader *r)
{
	size_t		start = r->pos;
	Ranges		it = {*r};
	CvgDotRange range;

	while (next_range(&it, &range))
		 /* nothing */ ;
	*r = it.reader;
	return cvg_slice(r->data + start, r->pos - start);
}

/* A set being written; ranges come in order of (id, lo) and may overlap. */
typedef struct Writer
{
	CvgBuf	   *out;
	CvgDotRange open;			/* not written yet; id empty: none */
	CvgSlice	id;				/* replica that is being written */
	CvgStamp	last;
} Writer;

static void
writer_flush(Writer *w)
{
	CvgDotRange *o = &w->open;
	bool		more = o->hi > o->lo;

	if (o->id.len == 0)
		return;
	if (w->id.len == 0 || !cvg_slice_eq(w->id, o->id))
	{
		if (w->id.len > 0)
			cvg_put_varint(w->out, 0);
		cvg_put_slice(w->out, o->id);
		w->id = o->id;
		w->last = 0;
	}
	cvg_put_varint(w->out, (uint64) (o->lo - w->last) << 1 | (more ? 1 : 0));
	if (more)
		cvg_put_varint(w->out, (uint64) (o->hi - o->lo));
	w->last = o->hi;
	o->id.len = 0;
}

static void
writer_put(Writer *w, const CvgDotRange *range)
{
	CvgDotRange *o = &w->open;

	if (o->id.len > 0 && cvg_slice_eq(o->id, range->id) &&
		range->lo - 1 <= o->hi)
	{
		o->hi = Max(o->hi, range->hi);
		return;
	}
	writer_flush(w);
	*o = *range;
}

static void
writer_finish(Writer *w)
{
	writer_flush(w);
	if (w->id.len > 0)
		cvg_put_varint(w->out, 0);
	cvg_put_u8(w->out, 0);
}

void
cvg_dotset_empty(CvgBuf *out)
{
	cvg_put_u8(out, 0);
}

CvgStamp
cvg_dotset_latest(CvgReader set)
{
	CvgStamp	latest = 0;
	Ranges		it = {set};
	CvgDotRange range;

	while (next_range(&it, &range))
		latest = Max(latest, range.hi);
	return latest;
}

static int
range_cmp(const CvgDotRange *a, const CvgDotRange *b)
{
	int			c = cvg_slice_cmp(a->id, b->id);

	if (c != 0)
		return c;
	return a->lo < b->lo ? -1 : (a->lo > b->lo ? 1 : 0);
}

void
cvg_dotset_union(CvgReader a, CvgReader b, CvgBuf *out)
{
	Ranges		ia = {a};
	Ranges		ib = {b};
	CvgDotRange ra;
	CvgDotRange rb;
	bool		has_a = next_range(&ia, &ra);
	bool		has_b = next_range(&ib, &rb);
	Writer		w = {out};

	while (has_a || has_b)
	{
		if (has_a && (!has_b || range_cmp(&ra, &rb) <= 0))
		{
			writer_put(&w, &ra);
			has_a = next_range(&ia, &ra);
		}
		else
		{
			writer_put(&w, &rb);
			has_b = next_range(&ib, &rb);
		}
	}
	writer_finish(&w);
}

void
cvg_dotset_minus(CvgReader a, CvgReader b, CvgBuf *out)
{
	Ranges		ia = {a};
	Ranges		ib = {b};
	CvgDotRange ra;
	CvgDotRange rb;
	bool		has_b = next_range(&ib, &rb);
	Writer		w = {out};

	while (next_range(&ia, &ra))
	{
		bool		remains = true; /* is anything left of ra? */

		while (has_b && remains)
		{
			int			c = cvg_slice_cmp(rb.id, ra.id);
			CvgDotRange before = ra;

			if (c > 0 || (c == 0 && rb.lo > ra.hi))
				break;
			if (c == 0 && rb.hi >= ra.lo)
			{
				before.hi = rb.lo - 1;
				if (before.hi >= before.lo)
					writer_put(&w, &before);
				remains = rb.hi < ra.hi;
				if (remains)
					ra.lo = rb.hi + 1;
			}
			/* the same range of b may reach into the next one of a */
			if (remains)
				has_b = next_range(&ib, &rb);
		}
		if (remains)
			writer_put(&w, &ra);
	}
	writer_finish(&w);
}

void
cvg_dead_load(CvgDead *dead, CvgReader set)
{
	CvgDotRange range;
	int			n = 0;

	for (Ranges it = {set}; next_range(&it, &range);)
		n++;
	*dead = (CvgDead) {palloc_extended(sizeof(CvgDotRange) * ((size_t) n + 1), MCXT_ALLOC_HUGE), 0, PG_INT64_MAX, 0};
	for (Ranges it = {set}; next_range(&it, &range);)
	{
		dead->ranges[dead->n++] = range;
		dead->first = Min(dead->first, range.lo);
		dead->last = Max(dead->last, range.hi);
	}
}

bool
cvg_dotset_contains(CvgReader set, CvgDot dot)
{
	Ranges		it = {set};
	CvgDotRange range;

	while (next_range(&it, &range))
	{
		int			c = cvg_slice_cmp(range.id, dot.replica);

		if (c > 0 || (c == 0 && range.lo > dot.stamp))
			return false;
		if (c == 0 && range.hi >= dot.stamp)
			return true;
	}
	return false;
}

/* The first range that begins behind a dot. */
static int
range_behind(const CvgDotRange *ranges, int n, CvgDot dot)
{
	CvgDotRange at = {dot.replica, dot.stamp, dot.stamp};
	int			low = 0;

	while (low < n)
	{
		int			mid = low + (n - low) / 2;

		if (range_cmp(&ranges[mid], &at) <= 0)
			low = mid + 1;
		else
			n = mid;
	}
	return low;
}

bool
cvg_dead_search(const CvgDead *dead, CvgDot dot)
{
	int			i = range_behind(dead->ranges, dead->n, dot) - 1;

	return i >= 0 && dead->ranges[i].hi >= dot.stamp && cvg_slice_eq(dead->ranges[i].id, dot.replica);
}

/*
 * For each range, whether a live dot lies between it and the next one of its
 * replica.
 */
static bool *
find_live_gaps(const CvgDotRange *ranges, int n, CvgNextDot next_live, void *arg)
{
	bool	   *gaps = palloc0(n + 1);
	CvgDot		dot;
	int			i = 0;

	/* few ranges are not joined, whatever lies between them */
	while (n > CVG_CRDT_RECENT && next_live(arg, &dot))
	{
		/* many lie in one gap */
		if (i > 0 && i < n && gaps[i - 1] && dot.stamp > ranges[i - 1].hi && dot.stamp < ranges[i].lo &&
			cvg_slice_eq(ranges[i - 1].id, dot.replica) && cvg_slice_eq(ranges[i].id, dot.replica))
			continue;
		i = range_behind(ranges, n, dot);
		if (i > 0 && ranges[i - 1].hi < dot.stamp && cvg_slice_eq(ranges[i - 1].id, dot.replica))
			gaps[i - 1] = true;
	}
	return gaps;
}

/* Join the oldest ranges of one replica until few enough are left. */
static void
write_joined(Writer *w, const CvgDotRange *ranges, const bool *gaps, int n)
{
	int			excess = n - CVG_CRDT_RECENT;
	int			i = 0;

	while (i < n)
	{
		CvgDotRange joined = ranges[i++];

		while (i < n && excess > 0 && !gaps[i - 1])
		{
			joined.hi = ranges[i++].hi;
			excess--;
		}
		writer_put(w, &joined);
	}
}

static int
dot_qsort_cmp(const void *a, const void *b)
{
	return cvg_dot_id_cmp(*(const CvgDot *) a, *(const CvgDot *) b);
}

void
cvg_dotset_of(CvgDot *dots, int n, CvgBuf *out)
{
	Writer		w = {out};
	int			i;

	if (n > 1)
		qsort(dots, n, sizeof(CvgDot), dot_qsort_cmp);
	for (i = 0; i < n; i++)
	{
		CvgDotRange r = {dots[i].replica, dots[i].stamp, dots[i].stamp};

		writer_put(&w, &r);
	}
	writer_finish(&w);
}

void
cvg_dotset_add(CvgReader set, CvgReader dying, CvgNextDot next_live, void *arg, CvgBuf *out)
{
	CvgBuf		all;
	CvgReader	r;
	Writer		w = {out};
	CvgDead		dead;
	bool	   *gaps;
	int			end;

	cvg_buf_init(&all);
	cvg_dotset_union(set, dying, &all);
	cvg_reader_init(&r, cvg_buf_slice(&all));
	cvg_dead_load(&dead, r);
	gaps = find_live_gaps(dead.ranges, dead.n, next_live, arg);
	for (int start = 0; start < dead.n; start = end)
	{
		for (end = start + 1; end < dead.n && cvg_slice_eq(dead.ranges[end].id, dead.ranges[start].id); end++)
			 /* to the end of this replica */ ;
		write_joined(&w, dead.ranges + start, gaps + start, end - start);
	}
	writer_finish(&w);
	pfree(gaps);
	pfree(dead.ranges);
	cvg_buf_free(&all);
}

void
cvg_dotset_print(CvgReader set, CvgBuf *out)
{
	Ranges		it = {set};
	CvgDotRange range;

	if (set.data[set.pos] == 0)
		return;
	cvg_print_string(out, " seen {");
	while (next_range(&it, &range))
	{
		if (it.first)
		{
			cvg_print_comma(out);
			cvg_print_slice(out, range.id);
		}
		cvg_put_u8(out, ' ');
		cvg_print_int64(out, range.lo);
		if (range.hi > range.lo)
		{
			cvg_put_u8(out, '-');
			cvg_print_int64(out, range.hi);
		}
	}
	cvg_put_u8(out, '}');
}

/* A replica and its ranges, which must be in the order in which they are printed. */
static void
scan_replica(CvgScanner *s, CvgSlice *previous, Writer *w)
{
	CvgDotRange range = {cvg_scan_id(s), 0, 0};

	if (cvg_slice_cmp(*previous, range.id) >= 0)
		(void) cvg_scan_fail(s, CVG_E_NOT_CANONICAL, (const char *) range.id.data);
	*previous = range.id;
	do
	{
		const char *at = cvg_scan_spaces(s);
		CvgStamp	last = range.hi;

		range.lo = cvg_scan_stamp(s);
		range.hi = cvg_scan_char(s, '-') ? cvg_scan_stamp(s) : range.lo;
		if (range.lo <= last || range.hi < range.lo)
			(void) cvg_scan_fail(s, CVG_E_NOT_CANONICAL, at);
		if (cvg_scan_ok(s))
			writer_put(w, &range);
	} while (cvg_scan_in_item(s));
}

bool
cvg_dotset_scan(CvgScanner *s, CvgBuf *out)
{
	bool		seen = cvg_scan_word(s, "seen");
	CvgSlice	previous = {NULL, 0};
	Writer		w = {out};

	if (seen)
	{
		cvg_scan_each(s, '{', '}')
			scan_replica(s, &previous, &w);
	}
	writer_finish(&w);
	return seen;
}

/* ----------------------------------------------------------------
 *		Values with a causal context
 * ----------------------------------------------------------------
 */

CvgReader
cvg_causal_items(CvgReader body)
{
	(void) cvg_dotset_skip(&body);
	return body;
}

static inline size_t
left(const CvgReader *r)
{
	return r->len - r->pos;
}

static CvgSlice
live_part(CvgSlice value)
{
	CvgReader	r = cvg_causal_items(cvg_crdt_body(value));

	return cvg_slice(r.data + r.pos, left(&r));
}

/* Has a seen the end of something that is live in b? */
static bool
has_killed(CvgSlice a, CvgSlice b)
{
	CvgBuf		dead;
	CvgBuf		rest;
	CvgReader	r = cvg_crdt_body(a);
	bool		result;

	cvg_buf_init(&dead);
	cvg_buf_init(&rest);
	cvg_crdt_put_header_of(a, &dead);
	cvg_print_slice(&dead, cvg_dotset_skip(&r));
	(void) cvg_crdt_merge(cvg_buf_slice(&dead), b, &rest);
	result = !cvg_slice_eq(live_part(cvg_buf_slice(&rest)), live_part(b));
	cvg_buf_free(&rest);
	cvg_buf_free(&dead);
	return result;
}

bool
cvg_causal_akin(CvgSlice a, CvgSlice b)
{
	CvgBuf		rest;
	bool		result;

	/* what is live, or dead, in both */
	cvg_buf_init(&rest);
	(void) cvg_crdt_delta(a, b, &rest);
	result = !cvg_crdt_eq(cvg_buf_slice(&rest), b);
	cvg_buf_free(&rest);
	return result || has_killed(a, b) || has_killed(b, a);
}

/* Move both readers to the first entry that differs. */
static void
skip_equal(bool (*skip) (CvgReader *r), CvgReader *a, CvgReader *b)
{
	size_t		same = a->pos + cvg_common_start(a->data + a->pos, b->data + b->pos, Min(left(a), left(b)));
	size_t		start = a->pos;
	CvgReader	next = *a;

	while (next.pos < same && skip(&next) && next.pos <= same)
		a->pos = next.pos;
	b->pos += a->pos - start;
}

/* Move both readers to the entry from which on all are equal. */
static void
skip_different(bool (*skip) (CvgReader *r), CvgReader *a, CvgReader *b)
{
	size_t		same = cvg_common_end(a->data + a->len, b->data + b->len, Min(left(a), left(b)));

	while (left(a) != left(b) || left(a) > same)
		(void) skip(left(a) >= left(b) ? a : b);
}

/*
 * An edit of a large value leaves the bytes before and after one place alone.
 * Comparing bytes is far cheaper than decoding entries, so these are only
 * walked to find out where one begins.
 */
bool
cvg_causal_trim(CvgSlice *a, CvgSlice *b, void (*skip_head) (CvgReader *r),
				bool (*skip_entry) (CvgReader *r), CvgBuf *small)
{
	CvgReader	r[2] = {cvg_causal_items(cvg_crdt_body(*a)), cvg_causal_items(cvg_crdt_body(*b))};
	CvgReader	end[2];
	CvgSlice	head[2];
	size_t		entries[2];
	size_t		stop[2];

	for (int i = 0; i < 2; i++)
	{
		size_t		start = r[i].pos;

		if (skip_head != NULL)
			skip_head(&r[i]);
		head[i] = cvg_slice(r[i].data + start, r[i].pos - start);
		entries[i] = r[i].pos;
	}
	if (!cvg_slice_eq(head[0], head[1]))
		return false;
	skip_equal(skip_entry, &r[0], &r[1]);
	memcpy(end, r, sizeof(end));
	skip_different(skip_entry, &end[0], &end[1]);
	for (int i = 0; i < 2; i++)
	{
		cvg_put_bytes(small, r[i].data, entries[i]);
		cvg_put_bytes(small, r[i].data + r[i].pos, end[i].pos - r[i].pos);
		stop[i] = small->len;
	}
	*a = cvg_slice(small->data, stop[0]);
	*b = cvg_slice(small->data + stop[0], stop[1] - stop[0]);
	return true;
}
