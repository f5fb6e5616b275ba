/*-------------------------------------------------------------------------
 *
 * vclock.c
 *	  Version vectors over their canonical bytes.
 *
 * Nothing is decoded into an array: comparing, joining and looking up walk
 * the bytes of one or two clocks once, in id order, and allocate nothing but
 * what the output buffer needs.  An entry that is taken over unchanged is
 * copied as it stands, so a join is a merge of two sorted lists of byte runs.
 *
 * The readers here are private and inline: a clock is walked for every row
 * that is written or applied, and a call per byte would show.  They check
 * every bound all the same, since bytes may come from a damaged page.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/vclock.h"

#include "common/int.h"

#include "core/base/scan.h"

/* An iterator that stands at an entry, and knows where the entry's bytes are. */
typedef struct Cursor
{
	CvgClockEntry entry;
	const uint8 *start;			/* first byte of the entry */
	CvgClockIter rest;			/* the entries after it */
	bool		valid;			/* false when past the last one */
} Cursor;

/* Read the varint at p and return the byte after it; NULL if it runs past the end or past 64 bits. */
static inline const uint8 *
read_varint(const uint8 *p, const uint8 *end, uint64 *value)
{
	uint64		v = 0;

	for (int shift = 0; shift < 64 && p < end; shift += 7)
	{
		uint8		b = *p++;

		v |= (uint64) (b & 0x7f) << shift;
		if ((b & 0x80) == 0)
		{
			*value = v;
			return p;
		}
	}
	return NULL;
}

/* A clock whose header cannot be right counts as empty. */
inline CvgClockIter
cvg_vclock_begin(CvgSlice clock)
{
	CvgClockIter it = {0};

	if (clock.len < 2 || clock.data[0] != CVG_VCLOCK_VERSION)
		return it;
	it.end = clock.data + clock.len;
	it.next = read_varint(clock.data + 1, it.end, &it.left);
	if (it.left > CVG_MAX_CLOCK)
		it.left = 0;
	return it;
}

inline bool
cvg_vclock_next(CvgClockIter *it, CvgClockEntry *entry)
{
	const uint8 *p = it->next;
	uint64		value;

	/* the length of an id is always one byte */
	if (it->left == 0 || p >= it->end || *p >= it->end - p)
		return false;
	entry->id = cvg_slice(p + 1, *p);
	p = read_varint(p + 1 + *p, it->end, &value);
	if (p == NULL)
		return false;
	entry->value = (int64) value;
	it->next = p;
	it->left--;
	return true;
}

static inline void
cursor_next(Cursor *c)
{
	c->start = c->rest.next;
	c->valid = cvg_vclock_next(&c->rest, &c->entry);
}

static inline Cursor
cursor_begin(CvgSlice clock)
{
	Cursor		c = {.rest = cvg_vclock_begin(clock)};

	cursor_next(&c);
	return c;
}

/* Advance the cursor that is at the smaller id, or both; cmp is how their ids compare. */
static inline void
cursors_next(Cursor *a, Cursor *b, int cmp)
{
	if (cmp <= 0)
		cursor_next(a);
	if (cmp >= 0)
		cursor_next(b);
}

/* Which cursor is at the smaller id; one past the end counts as largest. */
static inline int
cursor_cmp(const Cursor *a, const Cursor *b)
{
	if (!a->valid || !b->valid)
		return (a->valid ? -1 : 0) + (b->valid ? 1 : 0);
	return cvg_slice_cmp(a->entry.id, b->entry.id);
}

/* A clock being written.  Its count comes first but is known last. */
typedef struct Writer
{
	CvgBuf	   *out;
	size_t		start;			/* out->len before the clock */
	uint64		count;
} Writer;

/* bytes: room to reserve for the entries. */
static Writer
writer_begin(CvgBuf *out, size_t bytes)
{
	Writer		w = {out, out->len, 0};

	cvg_buf_reserve(out, 2 + bytes);
	cvg_vclock_empty(out);
	return w;
}

/* The cursor's entry, unchanged. */
static inline void
writer_copy(Writer *w, const Cursor *c)
{
	cvg_put_bytes(w->out, c->start, c->rest.next - c->start);
	w->count++;
}

static inline void
writer_put(Writer *w, CvgSlice id, int64 value)
{
	cvg_put_slice(w->out, id);
	cvg_put_varint(w->out, (uint64) value);
	w->count++;
}

/* Fill in the count; takes the clock back when it has become too large. */
static CvgStatus
writer_finish(Writer *w)
{
	if (w->count > CVG_MAX_CLOCK)
	{
		w->out->len = w->start;
		return CVG_E_LIMIT;
	}
	cvg_set_varint(w->out, w->start + 1, w->count);
	return CVG_OK;
}

/*
 * Are these the bytes of a clock?  Everything that another function here
 * relies on is checked: version, bounds, order, ranges, nothing after the end.
 * The offset in *err is that of the field that is wrong.
 */
CvgStatus
cvg_vclock_validate(CvgSlice clock, CvgError *err)
{
	CvgReader	r;
	CvgSlice	previous = {NULL, 0};
	uint64		count;

	if (clock.len == 0)
		return CVG_OK;
	r = cvg_reader(clock);
	if (cvg_get_u8(&r) != CVG_VCLOCK_VERSION)
		return cvg_fail(err, CVG_E_VERSION, 0);
	count = cvg_get_varint_max(&r, CVG_MAX_CLOCK);
	if (!cvg_reader_ok(&r))
		return cvg_fail(err, r.status, 1);

	for (uint64 i = 0; i < count; i++)
	{
		size_t		at = r.pos;
		CvgSlice	id = cvg_get_replica_id(&r);
		uint64		value;

		cvg_reader_fail_if(&r, cvg_slice_cmp(previous, id) >= 0, CVG_E_NOT_CANONICAL);
		if (!cvg_reader_ok(&r))
			return cvg_fail(err, r.status, at);
		previous = id;

		at = r.pos;
		value = cvg_get_varint(&r);
		cvg_reader_fail_if(&r, value == 0, CVG_E_NOT_CANONICAL);
		cvg_reader_fail_if(&r, value > (uint64) PG_INT64_MAX, CVG_E_OVERFLOW);
		if (!cvg_reader_ok(&r))
			return cvg_fail(err, r.status, at);
	}
	return cvg_reader_finish(&r, err);
}

/* An upper bound if the bytes are damaged. */
int
cvg_vclock_count(CvgSlice clock)
{
	return (int) cvg_vclock_begin(clock).left;
}

int64
cvg_vclock_get(CvgSlice clock, CvgSlice id)
{
	cvg_vclock_foreach(entry, clock)
	{
		int			cmp = cvg_slice_cmp(entry.id, id);

		if (cmp >= 0)
			return cmp == 0 ? entry.value : 0;
	}
	return 0;
}

CvgOrder
cvg_vclock_compare(CvgSlice a, CvgSlice b)
{
	Cursor		ca;
	Cursor		cb;
	bool		a_ahead = false;
	bool		b_ahead = false;

	if (cvg_slice_eq(a, b))
		return CVG_EQUAL;
	ca = cursor_begin(a);
	cb = cursor_begin(b);
	while ((ca.valid || cb.valid) && !(a_ahead && b_ahead))
	{
		int			cmp = cursor_cmp(&ca, &cb);

		a_ahead |= cmp < 0 || (cmp == 0 && ca.entry.value > cb.entry.value);
		b_ahead |= cmp > 0 || (cmp == 0 && ca.entry.value < cb.entry.value);
		cursors_next(&ca, &cb, cmp);
	}
	return cvg_order_of(a_ahead, b_ahead);
}

bool
cvg_vclock_covered(CvgSlice a, CvgSlice b)
{
	CvgOrder	order = cvg_vclock_compare(a, b);

	return order == CVG_EQUAL || order == CVG_BEFORE;
}

int
cvg_vclock_cmp_total(CvgSlice a, CvgSlice b)
{
	Cursor		ca = cursor_begin(a);
	Cursor		cb = cursor_begin(b);

	for (; ca.valid && cb.valid; cursors_next(&ca, &cb, 0))
	{
		int			cmp = cvg_slice_cmp(ca.entry.id, cb.entry.id);

		if (cmp != 0)
			return cmp < 0 ? -1 : 1;
		if (ca.entry.value != cb.entry.value)
			return ca.entry.value < cb.entry.value ? -1 : 1;
	}
	return (ca.valid ? 1 : 0) - (cb.valid ? 1 : 0);
}

void
cvg_vclock_empty(CvgBuf *out)
{
	cvg_put_u8(out, CVG_VCLOCK_VERSION);
	cvg_put_u8(out, 0);
}

/* Take the larger or the smaller value for each id; an absent id has the value 0. */
static inline CvgStatus
combine(CvgSlice a, CvgSlice b, bool larger, CvgBuf *out)
{
	Cursor		ca = cursor_begin(a);
	Cursor		cb = cursor_begin(b);
	Writer		w = writer_begin(out, a.len + b.len);

	while (ca.valid || cb.valid)
	{
		int			cmp = cursor_cmp(&ca, &cb);

		if (cmp == 0)
			writer_copy(&w, (ca.entry.value > cb.entry.value) == larger ? &ca : &cb);
		else if (larger)
			writer_copy(&w, cmp < 0 ? &ca : &cb);
		cursors_next(&ca, &cb, cmp);
	}
	return writer_finish(&w);
}

CvgStatus
cvg_vclock_join(CvgSlice a, CvgSlice b, CvgBuf *out)
{
	return combine(a, b, true, out);
}

CvgStatus
cvg_vclock_meet(CvgSlice a, CvgSlice b, CvgBuf *out)
{
	return combine(a, b, false, out);
}

/*
 * The clock with one entry replaced; 0 removes it.  CVG_E_BAD_ID,
 * CVG_E_OVERFLOW for a negative value, CVG_E_LIMIT.
 */
CvgStatus
cvg_vclock_set(CvgSlice a, CvgSlice id, int64 value, CvgBuf *out)
{
	Cursor		c;
	Writer		w;

	if (!cvg_replica_id_valid(id))
		return CVG_E_BAD_ID;
	if (value < 0)
		return CVG_E_OVERFLOW;

	w = writer_begin(out, a.len + 1 + id.len + CVG_MAX_VARINT_SIZE);
	for (c = cursor_begin(a); c.valid && cvg_slice_cmp(c.entry.id, id) < 0; cursor_next(&c))
		writer_copy(&w, &c);
	if (value > 0)
		writer_put(&w, id, value);
	if (c.valid && cvg_slice_eq(c.entry.id, id))
		cursor_next(&c);
	for (; c.valid; cursor_next(&c))
		writer_copy(&w, &c);
	return writer_finish(&w);
}

/*
 * The clock with "by" added to one entry.  A clock never goes back, so a
 * negative "by" is CVG_E_FORBIDDEN.
 */
CvgStatus
cvg_vclock_increment(CvgSlice a, CvgSlice id, int64 by, CvgBuf *out)
{
	int64		value;

	if (!cvg_replica_id_valid(id))
		return CVG_E_BAD_ID;
	if (by < 0)
		return CVG_E_FORBIDDEN;
	if (pg_add_s64_overflow(cvg_vclock_get(a, id), by, &value))
		return CVG_E_OVERFLOW;
	return cvg_vclock_set(a, id, value, out);
}

static int
entry_cmp(const void *a, const void *b)
{
	return cvg_slice_cmp(((const CvgClockEntry *) a)->id,
						 ((const CvgClockEntry *) b)->id);
}

CvgStatus
cvg_vclock_from_entries(CvgClockEntry *entries, int n, CvgBuf *out)
{
	Writer		w;

	for (int i = 0; i < n; i++)
	{
		if (!cvg_replica_id_valid(entries[i].id))
			return CVG_E_BAD_ID;
		if (entries[i].value < 0)
			return CVG_E_OVERFLOW;
	}
	if (n > 1)
		qsort(entries, n, sizeof(CvgClockEntry), entry_cmp);
	for (int i = 1; i < n; i++)
	{
		if (cvg_slice_eq(entries[i - 1].id, entries[i].id))
			return CVG_E_DUPLICATE;
	}

	w = writer_begin(out, 0);
	for (int i = 0; i < n; i++)
	{
		if (entries[i].value > 0)
			writer_put(&w, entries[i].id, entries[i].value);
	}
	return writer_finish(&w);
}

/* A replica id, bare or in double quotes; the slice points into the text. */
static CvgSlice
scan_id(CvgScanner *s)
{
	CvgSlice	id;

	if (!cvg_scan_char(s, '"'))
		return cvg_scan_id(s);
	id = cvg_slice(s->p, strcspn(s->p, "\""));
	s->p += id.len;
	if (cvg_scan_expect(s, '"') && !cvg_replica_id_valid(id))
		(void) cvg_scan_fail(s, CVG_E_BAD_ID, (const char *) id.data);
	return id;
}

/* A decimal integer from 0 to 2^63-1, without a plus sign. */
static int64
scan_value(CvgScanner *s)
{
	const char *start = cvg_scan_spaces(s);
	int64		value;

	if (*start == '+')
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, start);
	value = cvg_scan_int64(s);
	if (value < 0)
		(void) cvg_scan_fail(s, CVG_E_OVERFLOW, start);
	return value;
}

/* Where the second of two entries with the same id stands in the text. */
static const uint8 *
find_duplicate(const CvgClockEntry *sorted, int n)
{
	const uint8 *at = NULL;

	for (int i = 1; i < n; i++)
	{
		const uint8 *later = Max(sorted[i - 1].id.data, sorted[i].id.data);

		if (cvg_slice_eq(sorted[i - 1].id, sorted[i].id) &&
			(at == NULL || later < at))
			at = later;
	}
	return at;
}

CvgStatus
cvg_vclock_parse(const char *text, CvgBuf *out, CvgError *err)
{
	CvgClockEntry *entries = NULL;
	int			n = 0;
	int			max = 0;
	CvgScanner	s;

	cvg_scan_init(&s, cvg_slice_cstring(text));
	cvg_scan_each(&s, '{', '}')
	{
		CvgClockEntry *e = CVG_PUSH(entries, n, max);

		e->id = scan_id(&s);
		e->value = cvg_scan_expect(&s, ':') ? scan_value(&s) : 0;
		if (n > CVG_MAX_CLOCK)
			(void) cvg_scan_fail(&s, CVG_E_LIMIT, (const char *) e->id.data);
	}

	/* a duplicate is the only fault that scanning has not found */
	if (cvg_scan_finish(&s) && cvg_vclock_from_entries(entries, n, out) != CVG_OK)
		(void) cvg_scan_fail(&s, CVG_E_DUPLICATE, (const char *) find_duplicate(entries, n));
	if (entries != NULL)
		pfree(entries);
	return cvg_scan_ok(&s) ? CVG_OK : cvg_fail(err, s.status, s.offset);
}

void
cvg_vclock_print(CvgSlice clock, CvgBuf *out)
{
	const char *separator = "";

	cvg_put_u8(out, '{');
	cvg_vclock_foreach(entry, clock)
	{
		cvg_print_string(out, separator);
		cvg_print_slice(out, entry.id);
		cvg_put_u8(out, ':');
		cvg_print_int64(out, entry.value & PG_INT64_MAX);
		separator = ",";
	}
	cvg_put_u8(out, '}');
}
