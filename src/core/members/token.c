/*-------------------------------------------------------------------------
 *
 * token.c
 *	  Session tokens: what a session has written and what it may have seen, as text.
 *
 * token.h describes the format and the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/token.h"

#define DDL_FIELD	";ddl"

/*
 * Parse the part of a token between the offsets "from" and "to", and append it to "clock".  The
 * offset in *err refers to the whole token.
 */
static CvgStatus
parse_clock(const char *text, size_t from, size_t to, CvgBuf *clock, CvgError *err)
{
	char	   *part = cvg_slice_string(cvg_slice(text + from, to - from));
	CvgError	inner = {CVG_OK, 0};
	CvgStatus	status = cvg_vclock_parse(part, clock, &inner);

	Assert(from <= to);
	pfree(part);
	return status == CVG_OK ? CVG_OK : cvg_fail(err, status, from + inner.offset);
}

CvgStatus
cvg_token_parse(const char *text, CvgBuf *wrote, CvgBuf *seen, CvgError *err)
{
	size_t		start = strspn(text, " \t\r\n");
	size_t		version = strspn(text + start, "0123456789");
	size_t		middle;
	size_t		end;
	const char *third;
	CvgStatus	status;

	if (text[start] == '\0')
	{
		cvg_vclock_empty(wrote);
		cvg_vclock_empty(seen);
		return CVG_OK;
	}
	if (version == 0 || text[start + version] != ';')
		return cvg_fail(err, CVG_E_SYNTAX, start + version);
	if (version != 1 || text[start] != '1')
		return cvg_fail(err, CVG_E_VERSION, start);
	start += 2;
	middle = start + strcspn(text + start, ";");
	if (text[middle] != ';')
		return cvg_fail(err, CVG_E_SYNTAX, middle);
	status = parse_clock(text, start, middle, wrote, err);
	third = strstr(text + middle + 1, DDL_FIELD);
	end = third != NULL ? (size_t) (third - text) : strlen(text);
	if (status == CVG_OK)
		status = parse_clock(text, middle + 1, end, seen, err);
	if (status == CVG_OK && third != NULL)
	{
		CvgBuf		ddl = cvg_new_buf();

		status = parse_clock(text, end + strlen(DDL_FIELD), strlen(text), &ddl, err);
		cvg_buf_free(&ddl);
	}
	return status;
}

void
cvg_token_parse_ddl(const char *text, CvgBuf *ddl)
{
	const char *third = strstr(text, DDL_FIELD);

	if (third == NULL || cvg_vclock_parse(third + strlen(DDL_FIELD), ddl, NULL) != CVG_OK)
		cvg_vclock_empty(ddl);
}

void
cvg_token_print_ddl(CvgSlice ddl, CvgBuf *out)
{
	if (out->len == 0 || cvg_vclock_count(ddl) == 0)
		return;
	cvg_put_bytes(out, DDL_FIELD, strlen(DDL_FIELD));
	cvg_vclock_print(ddl, out);
}

void
cvg_token_print(CvgSlice wrote, CvgSlice seen, CvgBuf *out)
{
	if (cvg_vclock_count(wrote) == 0 && cvg_vclock_count(seen) == 0)
		return;
	cvg_put_bytes(out, "1;", 2);
	cvg_vclock_print(wrote, out);
	cvg_put_u8(out, ';');
	cvg_vclock_print(seen, out);
}

CvgStatus
cvg_token_needs(int guarantees, bool reads, bool writes, CvgSlice wrote, CvgSlice seen, CvgBuf *out)
{
	int			wants_wrote = (reads ? CVG_READ_YOUR_WRITES : 0) |
		(writes ? CVG_MONOTONIC_WRITES : 0);
	int			wants_seen = (reads ? CVG_MONOTONIC_READS : 0) |
		(writes ? CVG_WRITES_FOLLOW_READS : 0);

	/* the join of two clocks has the larger seq for each replica id */
	return cvg_vclock_join((guarantees & wants_wrote) != 0 ? wrote : cvg_slice(NULL, 0),
						   (guarantees & wants_seen) != 0 ? seen : cvg_slice(NULL, 0), out);
}

bool
cvg_clock_is_applied(CvgSlice clock, CvgProgressFn progress, void *arg)
{
	cvg_vclock_foreach(entry, clock)
	{
		if (progress(entry.id, arg) < entry.value)
			return false;
	}
	return true;
}
