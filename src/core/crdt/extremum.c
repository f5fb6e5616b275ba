/*-------------------------------------------------------------------------
 *
 * extremum.c
 *	  Registers that keep the largest or the smallest value seen.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/extremum.h"

#include "core/base/json.h"

/* What a timestamptz can be: 4714-11-24 BC up to, but not including, 294277. */
#define TIME_MIN		INT64CONST(-211813488000000000)
#define TIME_END		INT64CONST(9223371331200000000)
#define TIME_INFINITY	PG_INT64_MAX
#define TIME_MINUS_INFINITY PG_INT64_MIN

#define USECS_PER_SEC_	INT64CONST(1000000)
#define USECS_PER_DAY_	(INT64CONST(86400) * USECS_PER_SEC_)

/* Days from 0000-03-01 to 2000-01-01. */
#define DAYS_TO_2000	730425

/* --- decimal numbers ----------------------------------------------------- */

/* The values that are not finite, and where they sort among the others, which have rank 0. */
static const struct
{
	const char *name;
	int			rank;
}			specials[] = {{"NaN", 2}, {"Infinity", 1}, {"-Infinity", -1}};

static int
special_number(CvgSlice text)
{
	for (int i = 0; i < lengthof(specials); i++)
	{
		if (cvg_slice_eq(text, cvg_slice_cstring(specials[i].name)))
			return specials[i].rank;
	}
	return 0;
}

static const uint8 *
skip_digits(const uint8 *p, const uint8 *end)
{
	while (p < end && cvg_is_digit(*p))
		p++;
	return p;
}

bool
cvg_decimal_canonical(CvgSlice text, CvgBuf *out)
{
	const uint8 *end = text.data + text.len;
	const uint8 *whole = text.data + (text.len > 0 && (text.data[0] == '-' || text.data[0] == '+'));
	const uint8 *point = skip_digits(whole, end);

	if (special_number(text) != 0)
	{
		cvg_print_slice(out, text);
		return true;
	}
	if (point == whole || (point < end && (*point != '.' || point + 1 == end || skip_digits(point + 1, end) != end)))
		return false;
	while (whole < point - 1 && *whole == '0')
		whole++;
	while (end > point && (end[-1] == '0' || end[-1] == '.'))
		end--;
	if (text.data[0] == '-' && !(end == whole + 1 && *whole == '0'))
		cvg_put_u8(out, '-');
	cvg_put_bytes(out, whole, end - whole);
	return true;
}

/* Order of two canonical numbers. */
static int
decimal_cmp(CvgSlice a, CvgSlice b)
{
	int			sa = special_number(a);
	int			sb = special_number(b);
	bool		minus = a.data[0] == '-';
	int			c;

	if (sa != 0 || sb != 0)
		return CVG_SIGN_OF(sa, sb);
	if (minus != (b.data[0] == '-'))
		return minus ? -1 : 1;

	/* with as many digits before the point, the bytes decide */
	c = (int) ((skip_digits(a.data + minus, a.data + a.len) - a.data) - (skip_digits(b.data + minus, b.data + b.len) - b.data));
	if (c == 0)
		c = cvg_slice_cmp(a, b);
	return minus ? -c : c;
}

/* --- times --------------------------------------------------------------- */

static bool
time_valid(int64 t)
{
	return t == TIME_INFINITY || t == TIME_MINUS_INFINITY ||
		(t >= TIME_MIN && t < TIME_END);
}

/*
 * The calendar is the proleptic Gregorian one.  Years are taken to begin in
 * March, so that the leap day comes last, and month m begins on day
 * (153 m + 2) / 5 of its year.
 */
static void
print_time(CvgBuf *out, int64 t)
{
	int64		usecs = (t % USECS_PER_DAY_ + USECS_PER_DAY_) % USECS_PER_DAY_;
	int			secs = (int) (usecs / USECS_PER_SEC_);
	int			d = (int) (t / USECS_PER_DAY_) - (t % USECS_PER_DAY_ < 0) + DAYS_TO_2000;
	int			era = (d >= 0 ? d : d - 146096) / 146097;
	int			doe = d - era * 146097;
	int			yoe = (doe - doe / 1460 + doe / 36524 - doe / 146096) / 365;
	int			doy = doe - (365 * yoe + yoe / 4 - yoe / 100);
	int			m = (5 * doy + 2) / 153;
	int			year = yoe + era * 400 + (m >= 10 ? 1 : 0);
	char		text[64];

	if (t == TIME_INFINITY || t == TIME_MINUS_INFINITY)
	{
		cvg_print_string(out, t > 0 ? "infinity" : "-infinity");
		return;
	}
	snprintf(text, sizeof(text), "%s%04d-%02d-%02dT%02d:%02d:%02d.%06d", year < 0 ? "-" : "", abs(year),
			 m < 10 ? m + 3 : m - 9, doy - (153 * m + 2) / 5 + 1,
			 secs / 3600, secs / 60 % 60, secs % 60, (int) (usecs % USECS_PER_SEC_));
	cvg_print_string(out, text);
	while (out->data[out->len - 1] == '0')
		out->len--;
	if (out->data[out->len - 1] == '.')
		out->len--;
	cvg_put_u8(out, 'Z');
}

static int64
days_of_date(int64 year, int64 month, int64 day)
{
	int64		y = month > 2 ? year : year - 1;
	int64		m = month > 2 ? month - 3 : month + 9;
	int64		era = (y >= 0 ? y : y - 399) / 400;
	int64		yoe = y - era * 400;

	return era * 146097 + yoe * 365 + yoe / 4 - yoe / 100 +
		(153 * m + 2) / 5 + day - 1 - DAYS_TO_2000;
}

/* Digits, at least "min" and at most "max" of them. */
static int64
scan_digits(CvgScanner *s, int min, int max)
{
	const char *start = s->p;
	int64		v = 0;

	while (s->p < s->end && s->p - start < max && cvg_is_digit(*s->p))
		v = v * 10 + (*s->p++ - '0');
	if (s->p - start < min)
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, s->p);
	return v;
}

/* No spaces are allowed inside a time. */
static void
expect_char(CvgScanner *s, char c)
{
	if (s->p < s->end && *s->p == c)
		s->p++;
	else
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, s->p);
}

/* Read what print_time() writes.  An impossible day or hour counts as out of range. */
static int64
scan_time(CvgScanner *s)
{
	const char *start = s->p;
	bool		bc = cvg_scan_char(s, '-');
	int64		year = scan_digits(s, 4, 6);
	int64		month = (expect_char(s, '-'), scan_digits(s, 2, 2));
	int64		day = (expect_char(s, '-'), scan_digits(s, 2, 2));
	int64		hour = (expect_char(s, 'T'), scan_digits(s, 2, 2));
	int64		min = (expect_char(s, ':'), scan_digits(s, 2, 2));
	int64		sec = (expect_char(s, ':'), scan_digits(s, 2, 2));
	int64		usecs = 0;
	int64		t;
	CvgBuf		again;

	if (s->p < s->end && *s->p == '.')
	{
		const char *fraction = ++s->p;

		usecs = scan_digits(s, 1, 6);
		for (int i = (int) (s->p - fraction); i < 6; i++)
			usecs *= 10;
	}
	expect_char(s, 'Z');
	if (!cvg_scan_ok(s))
		return 0;
	t = days_of_date(bc ? -year : year, month, day);
	if (month < 1 || month > 12 || t < TIME_MIN / USECS_PER_DAY_ - 1 || t > TIME_END / USECS_PER_DAY_ - 1)
	{
		(void) cvg_scan_fail(s, CVG_E_OVERFLOW, start);
		return 0;
	}
	t = t * USECS_PER_DAY_ + ((hour * 60 + min) * 60 + sec) * USECS_PER_SEC_ + usecs;

	/* the 30th of February, second 60 and -0000 would be printed differently */
	cvg_buf_init(&again);
	print_time(&again, t);
	if (!time_valid(t) || again.len < 19 || (size_t) (s->p - start) < 19 ||
		memcmp(again.data, start, 19) != 0)
		(void) cvg_scan_fail(s, CVG_E_OVERFLOW, start);
	cvg_buf_free(&again);
	return t;
}

/* --- registers ----------------------------------------------------------- */

static CvgExtremum
read_body(CvgReader *r)
{
	CvgExtremum e = {CVG_EXTREMUM_EMPTY};

	if (cvg_reader_at_end(r))
		return e;
	e.kind = (CvgExtremumKind) cvg_get_u8(r);
	if (e.kind == CVG_EXTREMUM_NUMBER)
		e.number = cvg_get_bytes(r, r->len - r->pos);
	else if (e.kind == CVG_EXTREMUM_TIME)
		e.time = (int64) cvg_get_u64(r);
	return e;
}

static void
put_body(CvgBuf *out, CvgExtremum e)
{
	if (e.kind == CVG_EXTREMUM_EMPTY)
		return;
	cvg_put_u8(out, (uint8) e.kind);
	if (e.kind == CVG_EXTREMUM_NUMBER)
		cvg_print_slice(out, e.number);
	else
		cvg_put_u64(out, (uint64) e.time);
}

static void
extremum_check(CvgReader *r)
{
	bool		empty = cvg_reader_at_end(r);
	CvgExtremum e = read_body(r);
	CvgBuf		canonical = cvg_new_buf();

	if (e.kind == CVG_EXTREMUM_TIME)
		cvg_reader_fail_if(r, !time_valid(e.time), CVG_E_OVERFLOW);
	else if (e.kind == CVG_EXTREMUM_NUMBER && cvg_decimal_canonical(e.number, &canonical))
		cvg_reader_fail_if(r, !cvg_slice_eq(e.number, cvg_buf_slice(&canonical)), CVG_E_NOT_CANONICAL);
	else
		cvg_reader_fail_if(r, !empty, CVG_E_MALFORMED);
	cvg_buf_free(&canonical);
}

/* Does b replace a in a register of this type? */
static bool
is_further(CvgCrdtTag tag, CvgExtremum a, CvgExtremum b)
{
	int			c;

	if (a.kind == CVG_EXTREMUM_EMPTY || b.kind == CVG_EXTREMUM_EMPTY)
		return b.kind != CVG_EXTREMUM_EMPTY;
	if (a.kind != b.kind)
		c = CVG_SIGN_OF(a.kind, b.kind);
	else
		c = a.kind == CVG_EXTREMUM_NUMBER ? decimal_cmp(a.number, b.number) : CVG_SIGN_OF(a.time, b.time);
	return tag == CVG_CRDT_MAXREG ? c < 0 : c > 0;
}

static void
extremum_merge(CvgReader ra, CvgReader rb, CvgBuf *out)
{
	CvgExtremum a = read_body(&ra);
	CvgExtremum b = read_body(&rb);

	put_body(out, is_further(cvg_crdt_tag(&ra), a, b) ? b : a);
}

static void
extremum_delta(CvgReader old, CvgReader rn, CvgBuf *out)
{
	CvgExtremum new = read_body(&rn);

	if (is_further(cvg_crdt_tag(&rn), read_body(&old), new))
		put_body(out, new);
}

CvgExtremum
cvg_extremum_get(CvgSlice reg)
{
	CvgReader	r = cvg_crdt_body(reg);

	return read_body(&r);
}

static CvgStatus
see(CvgSlice reg, CvgExtremum seen, CvgBuf *out)
{
	CvgExtremum old = cvg_extremum_get(reg);
	size_t		start = out->len;

	if (old.kind != CVG_EXTREMUM_EMPTY && old.kind != seen.kind)
		return CVG_E_FORBIDDEN;
	cvg_crdt_put_header_of(reg, out);
	put_body(out, is_further(reg.data[1], old, seen) ? seen : old);
	return cvg_crdt_finish(CVG_OK, start, out);
}

CvgStatus
cvg_extremum_see_number(CvgSlice reg, CvgSlice text, CvgBuf *out)
{
	CvgStatus	status = CVG_E_SYNTAX;
	CvgBuf		canonical = cvg_new_buf();

	if (cvg_decimal_canonical(text, &canonical))
		status = see(reg, (CvgExtremum) {CVG_EXTREMUM_NUMBER, cvg_buf_slice(&canonical)}, out);
	cvg_buf_free(&canonical);
	return status;
}

CvgStatus
cvg_extremum_see_time(CvgSlice reg, int64 time, CvgBuf *out)
{
	return time_valid(time) ? see(reg, (CvgExtremum) {CVG_EXTREMUM_TIME, .time = time}, out) : CVG_E_OVERFLOW;
}

static void
extremum_print(CvgReader r, CvgBuf *out)
{
	CvgExtremum e = read_body(&r);

	if (e.kind == CVG_EXTREMUM_EMPTY)
		cvg_print_string(out, "empty");
	else if (e.kind == CVG_EXTREMUM_NUMBER)
		cvg_print_slice(out, e.number);
	else
		print_time(out, e.time);
}

/* A special value, or all bytes that could belong to a number. */
static CvgSlice
scan_number(CvgScanner *s)
{
	const char *start = s->p;

	for (int i = 0; i < lengthof(specials); i++)
	{
		if (cvg_scan_word(s, specials[i].name))
			return cvg_slice_cstring(specials[i].name);
	}
	while (s->p < s->end && *s->p != 0 && strchr("0123456789+-.", *s->p) != NULL)
		s->p++;
	return cvg_slice(start, s->p - start);
}

/* Is this a time?  A number has no minus after its first digits. */
static bool
looks_like_time(const CvgScanner *s)
{
	const uint8 *end = (const uint8 *) s->end;
	const uint8 *p = skip_digits((const uint8 *) s->p + (s->p < s->end && *s->p == '-'), end);

	return p < end && *p == '-';
}

static void
extremum_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out)
{
	CvgExtremum e = {CVG_EXTREMUM_TIME};
	const char *at = s->p;

	if (cvg_scan_word(s, "empty"))
		return;
	if (cvg_scan_word(s, "infinity"))
		e.time = TIME_INFINITY;
	else if (cvg_scan_word(s, "-infinity"))
		e.time = TIME_MINUS_INFINITY;
	else if (looks_like_time(s))
		e.time = scan_time(s);
	else
	{
		cvg_put_u8(out, CVG_EXTREMUM_NUMBER);
		if (!cvg_decimal_canonical(scan_number(s), out))
			(void) cvg_scan_fail(s, CVG_E_SYNTAX, at);
		return;
	}
	put_body(out, e);
}

/* NaN, the infinities and times are strings.  Their text needs no escapes. */
static void
extremum_print_json(CvgSlice value, CvgBuf *out)
{
	CvgExtremum e = cvg_extremum_get(value);

	if (e.kind == CVG_EXTREMUM_EMPTY)
		cvg_print_string(out, "null");
	else if (e.kind == CVG_EXTREMUM_NUMBER && special_number(e.number) == 0)
		cvg_print_slice(out, e.number);
	else
	{
		cvg_put_u8(out, '"');
		cvg_crdt_print(value, out);
		cvg_put_u8(out, '"');
	}
}

/* A number as it stands, or a string with one of the text forms. */
static CvgStatus
extremum_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots,
				   CvgBuf *out)
{
	CvgBuf		text = cvg_new_buf();
	CvgScanner	s;
	bool		ok;

	cvg_scan_init(&s, json);
	if (cvg_json_kind(json) == CVG_JSON_NUMBER)
		cvg_print_slice(&text, json);
	else
		cvg_json_scan_string(&s, &text);
	ok = cvg_scan_ok(&s) && cvg_crdt_parse(ops, cvg_buf_slice(&text), out, NULL) == CVG_OK;
	cvg_buf_free(&text);
	return ok ? CVG_OK : CVG_E_MALFORMED;
}

#define EXTREMUM_OPS \
	.check = extremum_check, \
	.merge = extremum_merge, \
	.delta = extremum_delta, \
	.print = extremum_print, \
	.parse = extremum_parse, \
	.from_json = extremum_from_json, \
	.print_json = extremum_print_json

const CvgCrdtOps cvg_maxreg_ops = {CVG_CRDT_NAMED(CVG_CRDT_MAXREG, "maxreg", 0), EXTREMUM_OPS};
const CvgCrdtOps cvg_minreg_ops = {CVG_CRDT_NAMED(CVG_CRDT_MINREG, "minreg", 0), EXTREMUM_OPS};
