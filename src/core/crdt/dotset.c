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

/* The next range of the current replica; false after the last. */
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
		cvg_reader_fail_if(r, more == 0, CVG_E_NOT_CANONICAL);
	}
	range->id = it->id;
	range->hi = 0;
	if (pg_add_s64_overflow(it->last, (int64) (code >> 1), &range->lo) ||
		pg_add_s64_overflow(range->lo, more, &range->hi))
		cvg_reader_fail(r, CVG_E_OVERFLOW);
	it->last = range->hi;
	return cvg_reader_ok(r);
}

/* False at the end, when the reader stands after the set, or on failure. */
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

CvgReader
cvg_causal_items(CvgReader body)
{
	Ranges		it = {body};
	CvgDotRange range;

	while (next_range(&it, &range))
		 /* nothing */ ;
	return it.reader;
}

/* A set being written.  Ranges come in order of (id, lo) and may overlap. */
typedef struct Writer
{
	CvgBuf	   *out;
	CvgDotRange open;			/* not written yet; its id is empty at first */
	CvgStamp	last;			/* end of the replica's range before it */
} Writer;

/* Add a range.  One with an empty id ends the set. */
static void
writer_put(Writer *w, CvgDotRange range)
{
	CvgDotRange *o = &w->open;
	bool		same_replica = o->id.len > 0 && cvg_slice_eq(o->id, range.id);

	if (same_replica && range.lo - 1 <= o->hi)
	{
		o->hi = Max(o->hi, range.hi);
		return;
	}
	if (o->id.len > 0)
	{
		cvg_put_varint(w->out, (uint64) (o->lo - w->last) << 1 | (o->hi > o->lo));
		if (o->hi > o->lo)
			cvg_put_varint(w->out, (uint64) (o->hi - o->lo));
		if (!same_replica)
			cvg_put_varint(w->out, 0);
	}
	if (!same_replica)
		cvg_put_slice(w->out, range.id);
	w->last = same_replica ? o->hi : 0;
	*o = range;
}

#define writer_finish(w)	writer_put(w, (CvgDotRange) {{NULL, 0}})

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
	return cvg_dot_id_cmp((CvgDot) {a->id, a->lo}, (CvgDot) {b->id, b->lo});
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
			writer_put(&w, ra);
			has_a = next_range(&ia, &ra);
		}
		else
		{
			writer_put(&w, rb);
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
					writer_put(&w, before);
				remains = rb.hi < ra.hi;
				if (remains)
					ra.lo = rb.hi + 1;
			}
			/* the same range of b may reach into the next one of a */
			if (remains)
				has_b = next_range(&ib, &rb);
		}
		if (remains)
			writer_put(&w, ra);
	}
	writer_finish(&w);
}

/* Beyond what next_range() checks: the order, and that no ranges touch. */
CvgDead
cvg_dead_load(CvgReader *r)
{
	int			max = 0;
	CvgDead		dead = {cvg_array_reserve(NULL, 0, &max, 0, sizeof(CvgDotRange)), 0, PG_INT64_MAX, 0};
	Ranges		it = {*r};
	CvgDotRange range;

	for (CvgDotRange previous = {{NULL, 0}}; next_range(&it, &range); previous = range)
	{
		if (it.first ? cvg_slice_cmp(previous.id, range.id) >= 0 || range.lo < 1 : range.lo - previous.hi < 2)
			cvg_reader_fail(&it.reader, CVG_E_NOT_CANONICAL);
		*CVG_PUSH(dead.ranges, dead.n, max) = range;
		dead.first = Min(dead.first, range.lo);
		dead.last = Max(dead.last, range.hi);
	}
	*r = it.reader;
	return dead;
}

/* The first range that begins after a dot. */
static int
range_after(const CvgDotRange *ranges, int n, CvgDot dot)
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
	int			i = range_after(dead->ranges, dead->n, dot) - 1;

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

	/* with few ranges nothing is joined, so the gaps do not matter */
	while (n > CVG_CRDT_RECENT && next_live != NULL && next_live(arg, &dot))
	{
		/* shortcut: many dots lie in the same gap */
		if (i > 0 && i < n && gaps[i - 1] && dot.stamp > ranges[i - 1].hi && dot.stamp < ranges[i].lo &&
			cvg_slice_eq(ranges[i - 1].id, dot.replica) && cvg_slice_eq(ranges[i].id, dot.replica))
			continue;
		i = range_after(ranges, n, dot);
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
		writer_put(w, joined);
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

	if (n > 1)
		qsort(dots, n, sizeof(CvgDot), dot_qsort_cmp);
	for (int i = 0; i < n; i++)
		writer_put(&w, (CvgDotRange) {dots[i].replica, dots[i].stamp, dots[i].stamp});
	writer_finish(&w);
}

void
cvg_dotset_add(CvgReader set, CvgReader dying, CvgNextDot next_live, void *arg, CvgBuf *out)
{
	CvgBuf		all = cvg_new_buf();
	Writer		w = {out};
	CvgDead		dead;
	bool	   *gaps;
	int			end;

	cvg_dotset_union(set, dying, &all);
	dead = cvg_dead_load(&(CvgReader) {all.data, all.len});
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
			writer_put(w, range);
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

/* --- values with a causal context ---------------------------------------- */

static inline size_t
left(const CvgReader *r)
{
	return r->len - r->pos;
}

/* Does the dotset of a have a dot that is live in b? */
static bool
has_killed(CvgSlice a, CvgSlice b)
{
	CvgBuf		rest = cvg_new_buf();
	bool		result;

	cvg_crdt_put_merged(cvg_slice(a.data, cvg_causal_items(cvg_crdt_body(a)).pos), b, &rest);
	result = !cvg_slice_eq(cvg_reader_rest(cvg_causal_items(cvg_crdt_body(cvg_buf_slice(&rest)))),
						   cvg_reader_rest(cvg_causal_items(cvg_crdt_body(b))));
	cvg_buf_free(&rest);
	return result;
}

bool
cvg_causal_akin(CvgSlice a, CvgSlice b)
{
	CvgBuf		rest = cvg_new_buf();
	bool		result;

	/* what is live, or dead, in both */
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
