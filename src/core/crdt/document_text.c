/*-------------------------------------------------------------------------
 *
 * document_text.c
 *	  Collaborative text: the text form of a state (document.h).
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document_state.h"

/* Characters that are escaped in a string, and what follows the backslash for each. */
static const char raw[] = "\"\\\n\r\t";
static const char escaped[] = "\"\\nrt";

static void
print_quoted(CvgBuf *out, CvgSlice text)
{
	cvg_put_u8(out, '"');
	for (const uint8 *p = text.data; p < text.data + text.len; p++)
	{
		const char *special = *p == '"' || *p == '\\' || (*p != 0 && *p < ' ') ? strchr(raw, *p) : NULL;

		if (special != NULL)
			cvg_put_u8(out, '\\');
		cvg_put_u8(out, special != NULL ? (uint8) escaped[special - raw] : *p);
	}
	cvg_put_u8(out, '"');
}

static void
print_place(const CvgDoc *doc, const CvgDocHunk *hunk, CvgBuf *out)
{
	if (hunk->place == CVG_DOC_START)
	{
		cvg_print_string(out, " start");
		return;
	}
	cvg_print_string(out, hunk->place == CVG_DOC_AFTER ? " after " : " before ");
	cvg_print_dot(out, doc->ids[hunk->replica], hunk->stamp);
	cvg_put_u8(out, ':');
	cvg_print_int64(out, hunk->offset);
}

/* The hunks of a write: what is there in quotes, what is deleted counted. */
static void
print_hunks(const CvgDoc *doc, const CvgDocWrite *w, CvgBuf *out)
{
	CvgDocCursor c = cvg_doc_cursor(doc, w);

	for (int h = w->hunk; h < w->hunk + w->nhunks; h++)
	{
		uint32		end = c.at + doc->hunks[h].len;

		print_place(doc, &doc->hunks[h], out);
		for (uint32 from = c.at; from < end; from = c.at)
		{
			CvgSlice	text = cvg_doc_next_run(&c, end);

			cvg_put_u8(out, ' ');
			if (text.data != NULL)
				print_quoted(out, text);
			else
				cvg_print_int64(out, (int64) from - c.at);
		}
	}

	/* deletions of what is not in the value */
	if (c.ndead > 0)
		cvg_print_string(out, " deleted");
	for (int i = 0; i < c.ndead; i++)
	{
		uint32		from = Max(c.dead[i].from, w->len);

		cvg_put_u8(out, ' ');
		cvg_print_int64(out, from);
		if (c.dead[i].to - 1 > from)
		{
			cvg_put_u8(out, '-');
			cvg_print_int64(out, c.dead[i].to - 1);
		}
	}
}

void
cvg_doc_print(CvgReader r, CvgBuf *out)
{
	CvgDoc		doc;
	CvgBuf		plain = cvg_new_buf();

	cvg_doc_read(&r, &doc);
	cvg_doc_plain(&doc, &plain);
	cvg_print_string(out, "document ");
	print_quoted(out, cvg_buf_slice(&plain));
	cvg_buf_free(&plain);
	cvg_print_string(out, " {");
	for (int i = 0; i < doc.nwrites; i++)
	{
		const CvgDocWrite *w = &doc.writes[i];

		cvg_print_comma(out);
		cvg_print_dot(out, doc.ids[w->replica], w->stamp);
		print_hunks(&doc, w, out);
	}
	cvg_put_u8(out, '}');
	cvg_doc_free(&doc);
}

/* Replicas are numbered as they come, and sorted when all have been seen. */
typedef struct Parse
{
	CvgScanner *s;
	CvgDoc		doc;
	int			max_ids;
	CvgBuf	   *text;			/* of all writes, one after the other */
} Parse;

static int
id_number(Parse *parse, CvgSlice id)
{
	CvgDoc	   *doc = &parse->doc;

	if (doc->nids > 0 && cvg_slice_eq(doc->ids[doc->nids - 1], id))
		return doc->nids - 1;
	*CVG_PUSH(doc->ids, doc->nids, parse->max_ids) = id;
	return doc->nids - 1;
}

/* Read a quoted string and append its content. */
static void
scan_quoted(CvgScanner *s, CvgBuf *text)
{
	const char *start = cvg_scan_spaces(s);

	if (!cvg_scan_expect(s, '"'))
		return;
	while (s->p < s->end && *s->p != '"')
	{
		char		c = *s->p++;

		if (c == '\\')
		{
			const char *special = s->p < s->end ? memchr(escaped, *s->p++, sizeof(escaped) - 1) : NULL;

			if (special == NULL)
			{
				(void) cvg_scan_fail(s, CVG_E_SYNTAX, s->p - 1);
				return;
			}
			c = raw[special - escaped];
		}
		cvg_put_u8(text, (uint8) c);
	}
	if (!cvg_scan_char(s, '"'))
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, start);
}

/* A number of characters, or an offset. */
static uint32
scan_count(CvgScanner *s, uint32 least, uint32 most)
{
	const char *at = cvg_scan_spaces(s);
	int64		n = cvg_scan_int64(s);

	if (cvg_scan_ok(s) && (n < least || n > most))
		(void) cvg_scan_fail(s, CVG_E_LIMIT, at);
	return cvg_scan_ok(s) ? (uint32) n : least;
}

static bool
scan_place(Parse *parse, CvgStamp stamp, CvgDocHunk *hunk)
{
	CvgScanner *s = parse->s;
	const char *at = cvg_scan_spaces(s);

	memset(hunk, 0, sizeof(*hunk));
	if (cvg_scan_word(s, "start"))
		return true;
	if (cvg_scan_word(s, "after"))
		hunk->place = CVG_DOC_AFTER;
	else if (cvg_scan_word(s, "before"))
		hunk->place = CVG_DOC_BEFORE;
	else
		return false;
	hunk->replica = id_number(parse, cvg_scan_id(s));
	hunk->stamp = cvg_scan_at_stamp(s);
	(void) cvg_scan_expect(s, ':');
	hunk->offset = scan_count(s, 0, CVG_DOC_MAX_CHARS - 1);
	if (cvg_scan_ok(s) && hunk->stamp >= stamp)
		(void) cvg_scan_fail(s, CVG_E_MALFORMED, at);
	return true;
}

/* The pieces of a hunk that begins at this offset; returns its length. */
static uint32
scan_pieces(CvgScanner *s, uint32 at, CvgBuf *text, CvgDoc *doc)
{
	uint32		start = at;

	while (cvg_scan_ok(s) && !cvg_scan_at_end(s))
	{
		const char *place = s->p;

		if (*s->p == '"')
		{
			size_t		before = text->len;
			int64		n;

			scan_quoted(s, text);
			n = cvg_utf8_count(cvg_slice(text->data + before, text->len - before));
			if (n < 0 || n > CVG_DOC_MAX_CHARS - at)
				(void) cvg_scan_fail(s, n < 0 ? CVG_E_MALFORMED : CVG_E_LIMIT, place);
			else
				at += (uint32) n;
		}
		else if (cvg_scan_char(s, '-'))
		{
			uint32		n = scan_count(s, 1, CVG_DOC_MAX_CHARS - at);

			cvg_doc_add_dead(doc, at, at + n);
			at += n;
		}
		else
			break;
	}
	if (cvg_scan_ok(s) && at == start)
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, s->p);
	return at - start;
}

static void
scan_beyond(CvgScanner *s, uint32 len, CvgDoc *doc)
{
	uint32		next = len;

	do
	{
		uint32		from = scan_count(s, next, CVG_DOC_MAX_CHARS - 1);
		uint32		to = from;

		if (cvg_scan_char(s, '-'))
			to = scan_count(s, from, CVG_DOC_MAX_CHARS - 1);
		if (cvg_scan_ok(s))
			cvg_doc_add_dead(doc, from, to + 1);
		next = to + 1;
	} while (cvg_scan_ok(s) && !cvg_scan_at_end(s) && cvg_is_digit(*s->p));
}

static void
scan_write(Parse *parse)
{
	CvgScanner *s = parse->s;
	CvgDot		dot = cvg_scan_dot(s);
	CvgDocWrite *w = cvg_doc_begin_write(&parse->doc, id_number(parse, dot.replica), dot.stamp);
	size_t		start = parse->text->len;
	CvgDocHunk	hunk;

	while (cvg_scan_ok(s) && scan_place(parse, dot.stamp, &hunk))
	{
		hunk.len = scan_pieces(s, w->len, parse->text, &parse->doc);
		cvg_doc_add_hunk(&parse->doc, &hunk);
	}
	if (cvg_scan_word(s, "deleted"))
		scan_beyond(s, w->len, &parse->doc);
	else if (w->len == 0)
		(void) cvg_scan_fail(s, CVG_E_SYNTAX, s->p);
	w->text.len = parse->text->len - start;
}

/* The writes must be in order, and the text in front must be what they say. */
static void
finish_parse(Parse *parse, const char *at, const CvgBuf *given, CvgBuf *out)
{
	CvgDoc	   *doc = &parse->doc;
	const uint8 *p = parse->text->data;
	CvgBuf		plain;

	cvg_doc_add_ids(doc, NULL, 0);
	for (int i = 0; i < doc->nwrites; p += doc->writes[i++].text.len)
	{
		doc->writes[i].text.data = p;
		if (i > 0 && cvg_doc_write_cmp(&doc->writes[i - 1], &doc->writes[i]) >= 0)
			(void) cvg_scan_fail(parse->s, CVG_E_NOT_CANONICAL, at);
	}
	if (!cvg_scan_ok(parse->s))
		return;
	cvg_buf_init(&plain);
	cvg_doc_plain(doc, &plain);
	if (!cvg_slice_eq(cvg_buf_slice(&plain), cvg_buf_slice(given)))
		(void) cvg_scan_fail(parse->s, CVG_E_MALFORMED, at);
	cvg_buf_free(&plain);
	cvg_doc_write(doc, out);
}

void
cvg_doc_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out)
{
	const char *at = cvg_scan_spaces(s);
	Parse		parse = {.s = s};
	CvgBuf		given = cvg_new_buf();

	cvg_doc_init(&parse.doc);
	parse.text = cvg_doc_add_text(&parse.doc);
	if (cvg_scan_expect_word(s, "document"))
		scan_quoted(s, &given);
	cvg_scan_each(s, '{', '}')
		scan_write(&parse);
	finish_parse(&parse, at, &given, out);
	cvg_buf_free(&given);
	cvg_doc_free(&parse.doc);
}
