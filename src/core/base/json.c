/*-------------------------------------------------------------------------
 *
 * json.c
 *	  The little JSON that core needs.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/json.h"

/* The characters that have a short escape, and the letter for each. */
static const char escaped[] = "\"\\\b\f\n\r\t";
static const char letters[] = "\"\\bfnrt";

CvgJsonKind
cvg_json_kind(CvgSlice json)
{
	switch (json.len > 0 ? json.data[0] : 'n')
	{
		case '"':
			return CVG_JSON_STRING;
		case '[':
			return CVG_JSON_ARRAY;
		case '{':
			return CVG_JSON_OBJECT;
		case 't':
		case 'f':
			return CVG_JSON_BOOLEAN;
		case 'n':
			return CVG_JSON_NULL;
		default:
			return CVG_JSON_NUMBER;
	}
}

void
cvg_json_print_string(CvgBuf *out, CvgSlice text)
{
	cvg_put_u8(out, '"');
	for (size_t i = 0; i < text.len; i++)
	{
		uint8		c = text.data[i];
		const char *e = c != '\0' ? strchr(escaped, c) : NULL;
		char		code[8];

		if (e != NULL)
			cvg_put_bytes(out, (char[]) {'\\', letters[e - escaped]}, 2);
		else if (c < ' ')
			cvg_put_bytes(out, code, snprintf(code, sizeof(code), "\\u%04x", c));
		else
			cvg_put_u8(out, c);
	}
	cvg_put_u8(out, '"');
}

int
cvg_hex_digit(char c)
{
	if (c >= '0' && c <= '9')
		return c - '0';
	if (c >= 'a' && c <= 'f')
		return c - 'a' + 10;
	if (c >= 'A' && c <= 'F')
		return c - 'A' + 10;
	return -1;
}

/* Read what follows a backslash; returns the character, or 0 if it is invalid. */
static uint8
scan_escape(CvgScanner *s)
{
	const char *e;
	int			code = 0;

	if (s->p >= s->end)
		return 0;
	if (*s->p == '/')
		return (uint8) *s->p++;
	if (*s->p == 'u')
	{
		if (s->end - s->p < 5)
			return 0;
		for (int i = 1; i < 5; i++)
		{
			int			digit = cvg_hex_digit(s->p[i]);

			if (digit < 0)
				return 0;
			code = code * 16 + digit;
		}
		s->p += 5;
		return code < 0x80 ? (uint8) code : 0;
	}
	e = *s->p != '\0' ? strchr(letters, *s->p) : NULL;
	if (e == NULL)
		return 0;
	s->p++;
	return (uint8) escaped[e - letters];
}

void
cvg_json_scan_string(CvgScanner *s, CvgBuf *out)
{
	const char *start;

	if (!cvg_scan_expect(s, '"'))
		return;
	start = s->p - 1;
	while (cvg_scan_ok(s) && s->p < s->end && *s->p != '"')
	{
		const char *at = s->p;
		uint8		c = (uint8) *s->p++;

		if (c == '\\')
			c = scan_escape(s);
		else if (c < ' ')
			c = 0;
		if (c == 0)
			(void) cvg_scan_fail(s, CVG_E_SYNTAX, at);
		else
			cvg_put_u8(out, c);
	}
	if (!cvg_scan_char(s, '"'))
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, start);
}

static int
member_cmp(const void *a, const void *b)
{
	return cvg_slice_cmp(((const CvgJsonMember *) a)->name,
						 ((const CvgJsonMember *) b)->name);
}

CvgStatus
cvg_json_members(CvgSlice json, CvgBuf *names, CvgJsonMember **members, int *n)
{
	bool		object = cvg_json_kind(json) == CVG_JSON_OBJECT;
	size_t		offset = names->len;
	int			max = 0;
	CvgScanner	s;

	*members = cvg_array_reserve(NULL, 0, &max, 0, sizeof(CvgJsonMember));
	*n = 0;
	cvg_scan_init(&s, json);
	cvg_scan_each(&s, object ? '{' : '[', object ? '}' : ']')
	{
		CvgJsonMember *m = CVG_PUSH(*members, *n, max);
		size_t		start = names->len;

		if (object)
		{
			cvg_json_scan_string(&s, names);
			(void) cvg_scan_expect(&s, ':');
		}
		m->name = cvg_slice(NULL, names->len - start);
		m->value = cvg_scan_json(&s);
	}
	if (!cvg_scan_finish(&s) || !object)
		return s.status;

	/* point at the names, now that their buffer no longer moves */
	for (int i = 0; i < *n; offset += (*members)[i++].name.len)
		(*members)[i].name.data = names->data + offset;
	qsort(*members, *n, sizeof(CvgJsonMember), member_cmp);
	for (int i = 1; i < *n; i++)
	{
		if (member_cmp(&(*members)[i - 1], &(*members)[i]) == 0)
			return CVG_E_DUPLICATE;
	}
	return CVG_OK;
}

bool
cvg_json_integer(CvgSlice json, int64 *n)
{
	CvgScanner	s;

	cvg_scan_init(&s, json);
	*n = cvg_scan_int64(&s);
	if (cvg_scan_ok(&s) && s.p < s.end && *s.p == '.')
	{
		while (++s.p < s.end && *s.p == '0')
			 /* to the end of the zeros */ ;
	}
	return cvg_scan_ok(&s) && s.p == s.end;
}
