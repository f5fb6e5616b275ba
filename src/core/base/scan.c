/*-------------------------------------------------------------------------
 *
 * scan.c
 *	  Reading and writing the text forms of CRDT values.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/scan.h"

#include "common/int.h"

void
cvg_scan_init(CvgScanner *s, CvgSlice text)
{
	const char *start = (const char *) text.data;

	*s = (CvgScanner) {.start = start,.p = start,.end = start + text.len};
}

bool
cvg_scan_fail(CvgScanner *s, CvgStatus status, const char *at)
{
	if (s->status == CVG_OK)
	{
		s->status = status;
		s->offset = at - s->start;
	}
	return false;
}

static inline bool
is_space(char c)
{
	return c == ' ' || (c >= '\t' && c <= '\r');
}

const char *
cvg_scan_spaces(CvgScanner *s)
{
	while (s->p < s->end && is_space(*s->p))
		s->p++;
	return s->p;
}

bool
cvg_scan_at_end(CvgScanner *s)
{
	return cvg_scan_spaces(s) >= s->end;
}

bool
cvg_scan_finish(CvgScanner *s)
{
	return cvg_scan_ok(s) && (cvg_scan_at_end(s) || cvg_scan_fail(s, CVG_E_SYNTAX, s->p));
}

bool
cvg_scan_in_item(CvgScanner *s)
{
	return cvg_scan_ok(s) && !cvg_scan_at_end(s) && *s->p != ',' && *s->p != '}';
}

bool
cvg_scan_char(CvgScanner *s, char c)
{
	if (s->status != CVG_OK || cvg_scan_at_end(s) || *s->p != c)
		return false;
	s->p++;
	return true;
}

/* A word ends where a replica id would. */
bool
cvg_scan_word(CvgScanner *s, const char *word)
{
	size_t		len = strlen(word);

	if (s->status != CVG_OK || cvg_scan_at_end(s) ||
		(size_t) (s->end - s->p) < len || memcmp(s->p, word, len) != 0)
		return false;
	if (s->p + len < s->end && cvg_replica_id_valid(cvg_slice(s->p + len, 1)))
		return false;
	s->p += len;
	return true;
}

bool
cvg_scan_expect(CvgScanner *s, char c)
{
	return cvg_scan_char(s, c) || cvg_scan_fail(s, CVG_E_SYNTAX, s->p);
}

bool
cvg_scan_expect_word(CvgScanner *s, const char *word)
{
	return cvg_scan_word(s, word) || cvg_scan_fail(s, CVG_E_SYNTAX, s->p);
}

CvgSlice
cvg_scan_id(CvgScanner *s)
{
	const char *start = cvg_scan_spaces(s);

	while (s->p < s->end && cvg_replica_id_valid(cvg_slice(s->p, 1)))
		s->p++;
	if (s->p == start || s->p - start > CVG_MAX_REPLICA_ID)
		(void) cvg_scan_fail(s, s->p == start ? CVG_E_SYNTAX : CVG_E_BAD_ID, start);
	return cvg_slice(start, s->p - start);
}

int64
cvg_scan_int64(CvgScanner *s)
{
	const char *start = cvg_scan_spaces(s);
	bool		negative = cvg_scan_char(s, '-');
	bool		overflow = false;
	int64		v = 0;

	if (!negative)
		(void) cvg_scan_char(s, '+');
	if (s->p >= s->end || !cvg_is_digit(*s->p))
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, s->p);

	/* count downwards, since the smallest number has no opposite */
	for (; s->p < s->end && cvg_is_digit(*s->p) && !overflow; s->p++)
		overflow = pg_mul_s64_overflow(v, 10, &v) || pg_sub_s64_overflow(v, *s->p - '0', &v);
	if (!overflow && (negative || !pg_sub_s64_overflow(0, v, &v)))
		return v;
	(void) cvg_scan_fail(s, CVG_E_OVERFLOW, start);
	return 0;
}

CvgStamp
cvg_scan_stamp(CvgScanner *s)
{
	const char *start = cvg_scan_spaces(s);
	int64		v = cvg_scan_int64(s);

	if (v <= 0)
		(void) cvg_scan_fail(s, CVG_E_OVERFLOW, start);
	return v;
}

CvgStamp
cvg_scan_at_stamp(CvgScanner *s)
{
	return cvg_scan_expect(s, '@') ? cvg_scan_stamp(s) : 0;
}

CvgSlice
cvg_scan_number(CvgScanner *s)
{
	const char *start = cvg_scan_spaces(s);

	(void) cvg_scan_char(s, '-');
	while (s->p < s->end && cvg_is_digit(*s->p))
		s->p++;
	return cvg_slice(start, s->p - start);
}

/* Skip a JSON string that begins here. */
static void
skip_json_string(CvgScanner *s)
{
	const char *start = s->p++;

	while (s->p < s->end && *s->p != '"')
		s->p += *s->p == '\\' && s->p + 1 < s->end ? 2 : 1;
	if (!cvg_scan_char(s, '"'))
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, start);
}

CvgSlice
cvg_scan_json(CvgScanner *s)
{
	const char *start = cvg_scan_spaces(s);
	int			depth = 0;

	while (s->p < s->end && s->status == CVG_OK)
	{
		char		c = *s->p;

		if (c == '"')
		{
			skip_json_string(s);
			if (depth == 0)
				break;
			continue;
		}
		/* a bare word or number ends at anything that cannot be in one */
		if (depth == 0 && s->p > start &&
			(c == ',' || c == ']' || c == '}' || is_space(c)))
			break;
		if (c == '[' || c == '{')
			depth++;
		else if ((c == ']' || c == '}') && --depth < 0)
			break;
		s->p++;
		if (depth == 0 && (c == ']' || c == '}'))
			break;
	}
	if (s->p == start || depth != 0)
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, start);
	return cvg_slice(start, s->p - start);
}

/* May this character appear in a text without quotes? */
static inline bool
is_bare(char c)
{
	return (uint8) c > ' ' && c != 0x7f && strchr("{}[]()<>,:;=@\"\\", c) == NULL;
}

void
cvg_scan_text(CvgScanner *s, CvgBuf *out)
{
	const char *start;

	if (cvg_scan_char(s, '"'))
	{
		while (s->p < s->end && *s->p != '"')
		{
			s->p += *s->p == '\\';
			if (s->p < s->end)
				cvg_put_u8(out, (uint8) *s->p++);
		}
		(void) cvg_scan_expect(s, '"');
		return;
	}
	start = s->p;
	while (cvg_scan_ok(s) && s->p < s->end && is_bare(*s->p))
		s->p++;
	if (s->p == start)
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, start);
	cvg_put_bytes(out, start, s->p - start);
}

void
cvg_print_text(CvgBuf *out, CvgSlice text)
{
	bool		bare = text.len > 0;

	for (size_t i = 0; i < text.len && bare; i++)
		bare = is_bare((char) text.data[i]);
	if (bare)
	{
		cvg_print_slice(out, text);
		return;
	}
	cvg_put_u8(out, '"');
	for (size_t i = 0; i < text.len; i++)
	{
		if (text.data[i] == '"' || text.data[i] == '\\')
			cvg_put_u8(out, '\\');
		cvg_put_u8(out, text.data[i]);
	}
	cvg_put_u8(out, '"');
}

void
cvg_print_string(CvgBuf *out, const char *str)
{
	cvg_put_bytes(out, str, strlen(str));
}

void
cvg_print_slice(CvgBuf *out, CvgSlice s)
{
	cvg_put_bytes(out, s.data, s.len);
}

void
cvg_print_int64(CvgBuf *out, int64 value)
{
	cvg_print_int128(out, value);
}

void
cvg_print_int128(CvgBuf *out, int128 value)
{
	char		digits[40];
	int			i = sizeof(digits);
	uint128		wide = value < 0 ? (uint128) 0 - (uint128) value : (uint128) value;

	/* 128-bit division is slow, so switch to 64 bits as soon as the rest fits */
	for (; wide > PG_UINT64_MAX; wide /= 10)
		digits[--i] = (char) ('0' + (int) (wide % 10));
	for (uint64 v = (uint64) wide; v > 0 || i == sizeof(digits); v /= 10)
		digits[--i] = (char) ('0' + v % 10);
	if (value < 0)
		digits[--i] = '-';
	cvg_put_bytes(out, digits + i, sizeof(digits) - i);
}

void
cvg_print_comma(CvgBuf *out)
{
	if (out->data[out->len - 1] != '{' && out->data[out->len - 1] != '[')
		cvg_print_string(out, ", ");
}

void
cvg_print_dot(CvgBuf *out, CvgSlice id, CvgStamp stamp)
{
	cvg_print_slice(out, id);
	cvg_put_u8(out, '@');
	cvg_print_int64(out, stamp);
}
