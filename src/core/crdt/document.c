/*-------------------------------------------------------------------------
 *
 * document.c
 *	  Collaborative text: the state and its bytes.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document_state.h"

#define PLACE_TYPED		3

/* The arrays are never NULL, so that pointers into them can be formed. */
void
cvg_doc_init(CvgDoc *doc)
{
	memset(doc, 0, sizeof(*doc));
	doc->writes = cvg_array_reserve(NULL, 0, &doc->max_writes, 0, sizeof(CvgDocWrite));
	doc->hunks = cvg_array_reserve(NULL, 0, &doc->max_hunks, 0, sizeof(CvgDocHunk));
	doc->dead = cvg_array_reserve(NULL, 0, &doc->max_dead, 0, sizeof(CvgDocRange));
}

void
cvg_doc_free(CvgDoc *doc)
{
	for (int i = 0; i < doc->ntexts; i++)
		cvg_buf_free(&doc->texts[i]);
	if (doc->texts != NULL)
		pfree(doc->texts);
	if (doc->ids != NULL)
		pfree(doc->ids);
	pfree(doc->writes);
	pfree(doc->hunks);
	pfree(doc->dead);
}

void
cvg_doc_add_ids(CvgDoc *doc, const CvgSlice *ids, int n)
{
	CvgSlice   *all = cvg_array_alloc((size_t) doc->nids + n, sizeof(CvgSlice));
	int		   *number = cvg_array_alloc(doc->nids, sizeof(int));
	bool		moved = false;

	for (int i = 0; i < doc->nids + n; i++)
		all[i] = i < doc->nids ? doc->ids[i] : ids[i - doc->nids];
	n = cvg_slices_sort(all, doc->nids + n);
	for (int i = 0; i < doc->nids; i++)
	{
		number[i] = cvg_slices_find(all, n, doc->ids[i]);
		moved |= number[i] != i;
	}
	for (int i = 0; moved && i < doc->nwrites; i++)
		doc->writes[i].replica = number[doc->writes[i].replica];
	for (int i = 0; moved && i < doc->nhunks; i++)
		doc->hunks[i].replica = doc->hunks[i].place != CVG_DOC_START ? number[doc->hunks[i].replica] : 0;
	if (doc->ids != NULL)
		pfree(doc->ids);
	pfree(number);
	doc->ids = all;
	doc->nids = n;
}

CvgDocWrite *
cvg_doc_begin_write(CvgDoc *doc, int replica, CvgStamp stamp)
{
	CvgDocWrite *w = CVG_PUSH(doc->writes, doc->nwrites, doc->max_writes);

	*w = (CvgDocWrite) {.stamp = stamp, .replica = replica, .hunk = doc->nhunks, .dead = doc->ndead};
	return w;
}

void
cvg_doc_add_hunk(CvgDoc *doc, const CvgDocHunk *hunk)
{
	CvgDocWrite *w = &doc->writes[doc->nwrites - 1];

	*CVG_PUSH(doc->hunks, doc->nhunks, doc->max_hunks) = *hunk;
	w->nhunks++;
	w->len += hunk->len;
}

void
cvg_doc_add_dead(CvgDoc *doc, uint32 from, uint32 to)
{
	CvgDocWrite *w = &doc->writes[doc->nwrites - 1];

	if (w->ndead > 0 && doc->dead[doc->ndead - 1].to >= from)
		doc->dead[doc->ndead - 1].to = Max(doc->dead[doc->ndead - 1].to, to);
	else
	{
		*CVG_PUSH(doc->dead, doc->ndead, doc->max_dead) = (CvgDocRange) {from, to};
		w->ndead++;
	}
}

CvgBuf *
cvg_doc_add_text(CvgDoc *doc)
{
	CvgBuf	   *buf = CVG_PUSH(doc->texts, doc->ntexts, doc->max_texts);

	cvg_buf_init(buf);
	return buf;
}

/* Length of the well-formed character at p, 0 if there is none. */
static int
utf8_char(const uint8 *p, const uint8 *end)
{
	int			len = cvg_utf8_len(*p);

	if (*p < 0x80)
		return *p == 0 ? 0 : 1;
	if (*p < 0xc2 || *p > 0xf4 || end - p < len)
		return 0;
	for (int i = 1; i < len; i++)
	{
		if ((p[i] & 0xc0) != 0x80)
			return 0;
	}
	/* overlong forms, surrogates, beyond U+10FFFF */
	if ((*p == 0xe0 && p[1] < 0xa0) || (*p == 0xed && p[1] > 0x9f) ||
		(*p == 0xf0 && p[1] < 0x90) || (*p == 0xf4 && p[1] > 0x8f))
		return 0;
	return len;
}

int64
cvg_utf8_count(CvgSlice s)
{
	const uint8 *p = s.data;
	const uint8 *end = p + s.len;
	int64		n = 0;

	while (p < end)
	{
		bool		word = end - p >= 8 && cvg_is_ascii_word(p);
		int			len = word ? 8 : utf8_char(p, end);

		if (len == 0)
			return -1;
		p += len;
		n += word ? 8 : 1;
	}
	return n;
}

static inline int
write_cmp(const void *a, const void *b)
{
	return cvg_doc_write_cmp(a, b);
}

int
cvg_doc_find(const CvgDoc *doc, int replica, CvgStamp stamp)
{
	const CvgDocWrite *w = bsearch(&(CvgDocWrite) {stamp, replica}, doc->writes, doc->nwrites, sizeof(*w), write_cmp);

	return w != NULL ? (int) (w - doc->writes) : -1;
}

/* The replica's write before this one; NULL if there is none, or it is not in the value. */
static inline const CvgDocWrite *
write_before(const CvgDoc *doc, int write)
{
	const CvgDocWrite *w = &doc->writes[write];

	return write > 0 && w[-1].replica == w->replica && w[-1].nhunks > 0 ? w - 1 : NULL;
}

bool
cvg_doc_hunk_follows(const CvgDoc *doc, int write, const CvgDocHunk *hunk)
{
	const CvgDocWrite *before = write_before(doc, write);

	return before != NULL && hunk->place == CVG_DOC_AFTER && hunk->replica == before->replica &&
		hunk->stamp == before->stamp && hunk->offset == before->len - 1;
}

uint32
cvg_doc_live(const CvgDoc *doc, const CvgDocWrite *w)
{
	uint32		live = w->len;

	for (int i = w->dead; i < w->dead + w->ndead; i++)
		live -= Min(doc->dead[i].to, w->len) - Min(doc->dead[i].from, w->len);
	return live;
}

void
cvg_doc_live_text(const CvgDoc *doc, const CvgDocWrite *w, const CvgDocRange *dead, int ndead, CvgBuf *text)
{
	CvgDocCursor c = cvg_doc_cursor(doc, w);

	for (int i = 0; c.at < w->len; i++)
	{
		uint32		from = i < ndead ? Min(dead[i].from, w->len) : w->len;
		uint32		to = i < ndead ? Min(dead[i].to, w->len) : w->len;

		while (c.at < from)
			cvg_print_slice(text, cvg_doc_next_run(&c, from));
		while (c.at < to)
			(void) cvg_doc_next_run(&c, to);
	}
}

/* --- bytes ----------------------------------------------------------------- */

static void
read_ids(CvgReader *r, CvgDoc *doc)
{
	uint64		n = cvg_get_varint(r);
	int			max = 0;

	while (n-- > 0 && cvg_reader_ok(r))
	{
		CvgSlice	id = cvg_get_replica_id(r);

		cvg_reader_fail_if(r, doc->nids > 0 && cvg_slice_cmp(doc->ids[doc->nids - 1], id) >= 0, CVG_E_NOT_CANONICAL);
		*CVG_PUSH(doc->ids, doc->nids, max) = id;
	}
}

/* A hunk that hangs on the end of the write before the one that is being read. */
static CvgDocHunk
typed_hunk(CvgReader *r, const CvgDoc *doc, uint32 len)
{
	const CvgDocWrite *before = write_before(doc, doc->nwrites - 1);

	if (before != NULL)
		return (CvgDocHunk) {before->stamp, before->len - 1, before->replica, len, CVG_DOC_AFTER};
	cvg_reader_fail(r, CVG_E_MALFORMED);
	return (CvgDocHunk) {0};
}

static void
read_typed(CvgReader *r, CvgDoc *doc, CvgDocWrite *w)
{
	const uint8 *p = r->data + r->pos;
	CvgDocHunk	hunk;

	(void) cvg_reader_need(r, 1);
	hunk = typed_hunk(r, doc, 1);
	if (!cvg_reader_ok(r))
		return;
	cvg_doc_add_hunk(doc, &hunk);
	if (*p == 0)
	{
		r->pos++;
		cvg_doc_add_dead(doc, 0, 1);
		return;
	}
	w->text = cvg_get_bytes(r, utf8_char(p, r->data + r->len));
	cvg_reader_fail_if(r, w->text.len == 0, CVG_E_MALFORMED);
}

static void
read_hunk(CvgReader *r, CvgDoc *doc, const CvgDocWrite *w)
{
	uint64		code = cvg_get_varint(r);
	CvgDocHunk	hunk = {.len = (uint32) (code >> 2), .place = (CvgDocPlace) (code & 3)};

	cvg_reader_fail_if(r, code >> 2 < 1 || code >> 2 > CVG_DOC_MAX_CHARS - w->len, CVG_E_LIMIT);
	if ((code & 3) == PLACE_TYPED)
		hunk = typed_hunk(r, doc, hunk.len);
	else if (hunk.place != CVG_DOC_START)
	{
		hunk.replica = (int) cvg_get_varint_max(r, doc->nids - 1);
		hunk.stamp = w->stamp - cvg_get_stamp(r);
		hunk.offset = (uint32) cvg_get_varint_max(r, CVG_DOC_MAX_CHARS - 1);
		cvg_reader_fail_if(r, hunk.stamp >= w->stamp || hunk.stamp < 1, CVG_E_MALFORMED);
		cvg_reader_fail_if(r, cvg_doc_hunk_follows(doc, doc->nwrites - 1, &hunk), CVG_E_NOT_CANONICAL);
	}
	if (cvg_reader_ok(r))
		cvg_doc_add_hunk(doc, &hunk);
}

static void
read_dead(CvgReader *r, CvgDoc *doc)
{
	uint64		n = cvg_get_varint(r);
	uint32		at = 0;

	cvg_reader_fail_if(r, n == 0, CVG_E_NOT_CANONICAL);
	while (n-- > 0 && cvg_reader_ok(r))
	{
		uint32		gap = (uint32) cvg_get_varint_max(r, CVG_DOC_MAX_CHARS - at);
		uint32		len = (uint32) cvg_get_varint_max(r, CVG_DOC_MAX_CHARS - at - gap);

		cvg_reader_fail_if(r, len == 0 || (gap == 0 && at > 0), CVG_E_NOT_CANONICAL);
		if (!cvg_reader_ok(r))
			return;
		cvg_doc_add_dead(doc, at + gap, at + gap + len);
		at += gap + len;
	}
}

/* Is a write encoded as a typed character? */
static bool
is_typed(const CvgDoc *doc, int write)
{
	const CvgDocWrite *w = &doc->writes[write];

	if (w->nhunks != 1 || w->len != 1 || w->ndead > 1)
		return false;
	return (w->ndead == 0 || doc->dead[w->dead].to == 1) && cvg_doc_hunk_follows(doc, write, &doc->hunks[w->hunk]);
}

static void
read_general(CvgReader *r, CvgDoc *doc, CvgDocWrite *w)
{
	uint64		code = cvg_get_varint(r);
	uint32		live;

	cvg_reader_fail_if(r, code == 0, CVG_E_NOT_CANONICAL);
	for (uint64 n = code >> 1; n > 0 && cvg_reader_ok(r); n--)
		read_hunk(r, doc, w);
	if ((code & 1) && cvg_reader_ok(r))
		read_dead(r, doc);
	if (!cvg_reader_ok(r))
		return;
	live = cvg_doc_live(doc, w);
	if (live > 0)
	{
		w->text = cvg_get_slice(r, CVG_CRDT_MAX_BYTES);
		cvg_reader_fail_if(r, cvg_reader_ok(r) && cvg_utf8_count(w->text) != live, CVG_E_MALFORMED);
	}
	cvg_reader_fail_if(r, is_typed(doc, doc->nwrites - 1), CVG_E_NOT_CANONICAL);
}

/* Number the ids that a write or the parent of a hunk names; the others get -1.  Returns their count. */
static int
number_used_ids(const CvgDoc *doc, int *number)
{
	int			n = 0;

	for (int i = 0; i < doc->nwrites; i++)
		number[doc->writes[i].replica] = 1;
	for (int i = 0; i < doc->nhunks; i++)
	{
		if (doc->hunks[i].place != CVG_DOC_START)
			number[doc->hunks[i].replica] = 1;
	}
	for (int i = 0; i < doc->nids; i++)
		number[i] = number[i] ? n++ : -1;
	return n;
}

void
cvg_doc_read(CvgReader *r, CvgDoc *doc)
{
	int		   *number;

	cvg_doc_init(doc);
	read_ids(r, doc);
	for (int replica = 0; replica < doc->nids && cvg_reader_ok(r); replica++)
	{
		uint64		n = cvg_get_varint_max(r, (r->len - r->pos) / 2);
		CvgStamp	stamp = 0;

		doc->writes = cvg_array_reserve(doc->writes, doc->nwrites, &doc->max_writes,
									  n, sizeof(CvgDocWrite));
		doc->hunks = cvg_array_reserve(doc->hunks, doc->nhunks, &doc->max_hunks,
									 n, sizeof(CvgDocHunk));
		while (n-- > 0 && cvg_reader_ok(r))
		{
			uint64		code = cvg_get_varint(r);

			cvg_reader_fail_if(r, code >> 1 == 0, CVG_E_NOT_CANONICAL);
			cvg_reader_fail_if(r, code >> 1 > (uint64) (PG_INT64_MAX - stamp), CVG_E_OVERFLOW);
			if (!cvg_reader_ok(r))
				break;
			stamp += (CvgStamp) (code >> 1);
			if (code & 1)
				read_typed(r, doc, cvg_doc_begin_write(doc, replica, stamp));
			else
				read_general(r, doc, cvg_doc_begin_write(doc, replica, stamp));
		}
	}
	number = cvg_array_alloc(doc->nids, sizeof(int));
	cvg_reader_fail_if(r, number_used_ids(doc, number) < doc->nids, CVG_E_NOT_CANONICAL);
	pfree(number);
}

static void
write_general(const CvgDoc *doc, int write, const int *renumber, CvgBuf *out)
{
	const CvgDocWrite *w = &doc->writes[write];
	uint32		at = 0;

	cvg_put_varint(out, (uint64) w->nhunks * 2 + (w->ndead > 0));
	for (int i = w->hunk; i < w->hunk + w->nhunks; i++)
	{
		const CvgDocHunk *h = &doc->hunks[i];
		bool		typed = cvg_doc_hunk_follows(doc, write, h);

		cvg_put_varint(out, (uint64) h->len * 4 + (typed ? PLACE_TYPED : h->place));
		if (typed || h->place == CVG_DOC_START)
			continue;
		cvg_put_varint(out, renumber[h->replica]);
		cvg_put_varint(out, (uint64) (w->stamp - h->stamp));
		cvg_put_varint(out, h->offset);
	}
	if (w->ndead > 0)
		cvg_put_varint(out, w->ndead);
	for (int i = w->dead; i < w->dead + w->ndead; i++)
	{
		cvg_put_varint(out, doc->dead[i].from - at);
		cvg_put_varint(out, doc->dead[i].to - doc->dead[i].from);
		at = doc->dead[i].to;
	}
	if (w->text.len > 0)
		cvg_put_slice(out, w->text);
}

void
cvg_doc_write(const CvgDoc *doc, CvgBuf *out)
{
	int		   *number = cvg_array_alloc(doc->nids, sizeof(int));
	int			i = 0;

	cvg_put_varint(out, number_used_ids(doc, number));
	for (int replica = 0; replica < doc->nids; replica++)
	{
		if (number[replica] >= 0)
			cvg_put_slice(out, doc->ids[replica]);
	}
	for (int replica = 0; replica < doc->nids; replica++)
	{
		CvgStamp	stamp = 0;
		int			end = i;

		if (number[replica] < 0)
			continue;
		while (end < doc->nwrites && doc->writes[end].replica == replica)
			end++;
		cvg_put_varint(out, end - i);
		for (; i < end; i++)
		{
			const CvgDocWrite *w = &doc->writes[i];
			bool		typed = is_typed(doc, i);

			cvg_put_varint(out, (uint64) (w->stamp - stamp) * 2 + typed);
			stamp = w->stamp;
			if (!typed)
				write_general(doc, i, number, out);
			else if (w->ndead > 0)
				cvg_put_u8(out, 0);
			else
				cvg_put_bytes(out, w->text.data, w->text.len);
		}
	}
	pfree(number);
}

/* Skip a write that is not a typed character. */
static void
skip_general(CvgReader *r)
{
	uint64		code = cvg_get_varint(r);
	uint64		live = 0;
	uint64		len;
	uint64		at = 0;

	for (uint64 n = code >> 1; n > 0; n--)
	{
		uint64		hunk = cvg_get_varint(r);

		live += hunk >> 2;
		if ((hunk & 3) == CVG_DOC_START || (hunk & 3) == PLACE_TYPED)
			continue;
		(void) cvg_get_varint(r);
		(void) cvg_get_varint(r);
		(void) cvg_get_varint(r);
	}
	len = live;
	for (uint64 n = (code & 1) ? cvg_get_varint(r) : 0; n > 0; n--)
	{
		uint64		from = at + cvg_get_varint(r);

		at = from + cvg_get_varint(r);
		live -= Min(at, len) - Min(from, len);
	}
	if (live > 0)
		(void) cvg_get_slice(r, CVG_CRDT_MAX_BYTES);
}

/* Called before every update, so it allocates nothing. */
CvgStamp
cvg_doc_latest(CvgReader r)
{
	uint64		replicas = cvg_get_varint(&r);
	CvgStamp	latest = 0;

	for (uint64 i = 0; i < replicas; i++)
		(void) cvg_get_slice(&r, CVG_MAX_REPLICA_ID);
	while (replicas-- > 0)
	{
		CvgStamp	stamp = 0;

		for (uint64 i = cvg_get_varint(&r); i > 0; i--)
		{
			uint64		code = cvg_get_varint(&r);

			stamp += (CvgStamp) (code >> 1);
			if (code & 1)
				r.pos += cvg_utf8_len(r.data[r.pos]);
			else
				skip_general(&r);
		}
		latest = Max(latest, stamp);
	}
	return latest;
}
