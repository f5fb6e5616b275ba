/*-------------------------------------------------------------------------
 *
 * scan.h
 *	  Reading and writing the text forms of CRDT values.
 *
 * Like a CvgReader, a scanner remembers its first failure and where it was,
 * and matches nothing afterwards, so a parser need only check once per loop.
 * Spaces are allowed before every token.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_BASE_SCAN_H
#define CVG_CORE_BASE_SCAN_H

#include "core/base/buf.h"

#ifndef HAVE_INT128
#error "pg_converge requires a compiler with 128-bit integers"
#endif

typedef struct CvgScanner
{
	const char *start;
	const char *p;				/* first byte not read yet */
	const char *end;
	CvgStatus	status;			/* first failure, CVG_OK until then */
	size_t		offset;			/* of that failure */
} CvgScanner;

extern void cvg_scan_init(CvgScanner *s, CvgSlice text);

/* Fail at a place in the text; always returns false. */
extern bool cvg_scan_fail(CvgScanner *s, CvgStatus status, const char *at);

/* Skip spaces; returns the position behind them. */
extern const char *cvg_scan_spaces(CvgScanner *s);
extern bool cvg_scan_at_end(CvgScanner *s);

/* Fail unless only spaces are left; returns whether all went well. */
extern bool cvg_scan_finish(CvgScanner *s);

/* Take this character, or this whole word, if it comes next. */
extern bool cvg_scan_char(CvgScanner *s, char c);
extern bool cvg_scan_word(CvgScanner *s, const char *word);

/* Take this character or word; it is a syntax error if it is not there. */
extern bool cvg_scan_expect(CvgScanner *s, char c);
extern bool cvg_scan_expect_word(CvgScanner *s, const char *word);

/* Run the statement that follows for each item of a bracketed list with commas. */
#define cvg_scan_each(s, open, close) \
	for (bool more_items = cvg_scan_expect(s, open) && !cvg_scan_char(s, close); more_items; \
		 more_items = cvg_scan_char(s, ',') || (cvg_scan_expect(s, close), false))

/* Does the current item of a list in braces go on? */
extern bool cvg_scan_in_item(CvgScanner *s);

/* A bare replica id; points into the text. */
extern CvgSlice cvg_scan_id(CvgScanner *s);

/* Decimal integer with an optional sign. */
extern int64 cvg_scan_int64(CvgScanner *s);

/* A stamp: > 0.  With cvg_scan_at_stamp, after a '@'. */
extern CvgStamp cvg_scan_stamp(CvgScanner *s);
extern CvgStamp cvg_scan_at_stamp(CvgScanner *s);

/* An optional minus sign and digits, of any length, perhaps none. */
extern CvgSlice cvg_scan_number(CvgScanner *s);

/*
 * One JSON value, without the spaces around it.  Only brackets and quotes are
 * looked at; the SQL layer checks the rest.
 */
extern CvgSlice cvg_scan_json(CvgScanner *s);

/*
 * Any text.  It is quoted, with a backslash before quotes and backslashes, if
 * it is empty or has spaces or punctuation that the text forms use.
 */
extern void cvg_scan_text(CvgScanner *s, CvgBuf *out);
extern void cvg_print_text(CvgBuf *out, CvgSlice text);

static inline bool
cvg_scan_ok(const CvgScanner *s)
{
	return s->status == CVG_OK;
}

static inline bool
cvg_is_digit(char c)
{
	return c >= '0' && c <= '9';
}

extern void cvg_print_string(CvgBuf *out, const char *str);
extern void cvg_print_int64(CvgBuf *out, int64 value);

/* A sum that may be beyond int64, as merges of large counters can be. */
extern void cvg_print_int128(CvgBuf *out, int128 value);
extern void cvg_print_slice(CvgBuf *out, CvgSlice s);

/* Begin an item of a list: a comma, unless the opening bracket came last. */
extern void cvg_print_comma(CvgBuf *out);

/* id@stamp */
extern void cvg_print_dot(CvgBuf *out, CvgSlice id, CvgStamp stamp);

#endif							/* CVG_CORE_BASE_SCAN_H */
