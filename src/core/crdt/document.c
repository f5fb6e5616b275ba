/*-------------------------------------------------------------------------
 *
 * document.c
 *	  Collaborative text: the state and its bytes.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/document.h"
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
	int			i;

	for (i = 0; i < doc->ntexts; i++)
		cvg_buf_free(&doc->texts[i]);
	if (doc->texts != NULL)
		pfree(doc->texts);
	if (doc->ids != NULL)
		pfree(doc->ids);
	pfree(doc->writes);
	pfree(doc->hunks);
	pfree(doc->dead);
	memset(doc, 0, sizeof(*doc));
}

void
cvg_doc_begin_write(CvgDoc *doc, int replica, CvgStamp stamp)
{
	CvgDocWrite *w = CVG_PUSH(doc->writes, doc->nwrites, doc->max_writes);

	w->stamp = stamp;
	w->replica = replica;
	w->len = 0;
	w->hunk = doc->nhunks;
	w->nhunks = 0;
	w->dead = doc->ndead;
	w->ndead = 0;
	w->text = cvg_slice(NULL, 0);
}

void
cvg_doc_add_hunk(CvgDoc *doc, const CvgDocHunk *hunk)
{
	CvgDocWrite *w = &doc->writes[doc->nwrites - 1];
	CvgDocHunk *added = CVG_PUSH(doc->hunks, doc->nhunks, doc->max_hunks);

	*added = *hunk;
	w->nhunks++;
	w->len += hunk->len;
}

void
cvg_doc_add_dead(CvgDoc *doc, uint32 from, uint32 to)
{
	CvgDocWrite *w = &doc->writes[doc->nwrites - 1];
	CvgDocRange *added;

	if (w->ndead > 0 && doc->dead[doc->ndead - 1].to >= from)
	{
		added = &doc->dead[doc->ndead - 1];
		added->to = Max(added->to, to);
		return;
	}
	added = CVG_PUSH(doc->dead, doc->ndead, doc->max_dead);
	added->from = from;
	added->to = to;
	w->ndead++;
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
	int			i;

	if (*p < 0x80)
		return *p == 0 ? 0 : 1;
	if (*p < 0xc2 || *p > 0xf4 || end - p < len)
		return 0;
	for (i = 1; i < len; i++)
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
		int			len;

		while (end - p >= 8 && cvg_is_ascii_word(p))
		{
			p += 8;
			n += 8;
		}
		if (p == end)
			break;
		len = utf8_char(p, end);
		if (len == 0)
			return -1;
		p += len;
		n++;
	}
	return n;
}

int
cvg_doc_find(const CvgDoc *doc, int replica, CvgStamp stamp)
{
	int			low = 0;
	int			n = doc->nwrites;

	while (n > 0)
	{
		const CvgDocWrite *w = &doc->writes[low + n / 2];

		if (w->replica == replica && w->stamp == stamp)
			return low + n / 2;
		if (w->replica < replica ||
			(w->replica == replica && w->stamp < stamp))
		{
			low += n / 2 + 1;
			n -= n / 2 + 1;
		}
		else
			n /= 2;
	}
	return -1;
}

bool
cvg_doc_hunk_follows(const CvgDoc *doc, int write, const CvgDocHunk *hunk)
{
	const CvgDocWrite *before;

	if (write == 0 || hunk->place != CVG_DOC_AFTER)
		return false;
	before = &doc->writes[write - 1];
	return before->nhunks > 0 &&
		before->replica == doc->writes[write].replica &&
		before->replica == hunk->replica && before->stamp == hunk->stamp &&
		before->len - 1 == hunk->offset;
}

uint32
cvg_doc_live(const CvgDoc *doc, const CvgDocWrite *w)
{
	uint32		live = w->len;
	int			i;

	for (i = w->dead; i < w->dead + w->ndead; i++)
	{
		const CvgDocRange *d = &doc->dead[i];

		if (d->from < w->len)
			live -= Min(d->to, w->len) - d->from;
	}
	return live;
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

		if (doc->nids > 0 && cvg_slice_cmp(doc->ids[doc->nids - 1], id) >= 0)
			cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
		*CVG_PUSH(doc->ids, doc->nids, max) = id;
	}
}

/* Where the write that is being read hangs if it is typed, else false. */
static bool
typed_place(const CvgDoc *doc, CvgDocHunk *hunk)
{
	const CvgDocWrite *w = &doc->writes[doc->nwrites - 1];
	const CvgDocWrite *before = w - 1;

	if (doc->nwrites < 2 || before->replica != w->replica ||
		before->nhunks == 0)
		return false;
	hunk->place = CVG_DOC_AFTER;
	hunk->replica = before->replica;
	hunk->stamp = before->stamp;
	hunk->offset = before->len - 1;
	return true;
}

static void
read_typed(CvgReader *r, CvgDoc *doc)
{
	CvgDocWrite *w = &doc->writes[doc->nwrites - 1];
	CvgDocHunk	hunk = {.len = 1};
	const uint8 *p = r->data + r->pos;

	if (cvg_reader_at_end(r))
		cvg_reader_fail(r, CVG_E_TRUNCATED);
	else if (!typed_place(doc, &hunk))
		cvg_reader_fail(r, CVG_E_MALFORMED);
	if (!cvg_reader_ok(r))
		return;
	cvg_doc_add_hunk(doc, &hunk);
	if (*p == 0)
	{
		r->pos++;
		cvg_doc_add_dead(doc, 0, 1);
	}
	else
	{
		w->text = cvg_get_bytes(r, utf8_char(p, r->data + r->len));
		if (w->text.len == 0)
			cvg_reader_fail(r, CVG_E_MALFORMED);
	}
}

static void
read_hunk(CvgReader *r, CvgDoc *doc)
{
	const CvgDocWrite *w = &doc->writes[doc->nwrites - 1];
	uint64		code = cvg_get_varint(r);
	CvgDocHunk	hunk = {.place = (CvgDocPlace) (code & 3)};

	if (code >> 2 < 1 || code >> 2 > CVG_DOC_MAX_CHARS - w->len)
	{
		cvg_reader_fail(r, CVG_E_LIMIT);
		return;
	}
	hunk.len = (uint32) (code >> 2);
	if ((code & 3) == PLACE_TYPED)
	{
		if (!typed_place(doc, &hunk))
			cvg_reader_fail(r, CVG_E_MALFORMED);
	}
	else if (hunk.place != CVG_DOC_START)
	{
		hunk.replica = (int) cvg_get_varint_max(r, doc->nids - 1);
		hunk.stamp = w->stamp - cvg_get_stamp(r);
		hunk.offset = (uint32) cvg_get_varint_max(r, CVG_DOC_MAX_CHARS - 1);
		if (hunk.stamp >= w->stamp || hunk.stamp < 1)
			cvg_reader_fail(r, CVG_E_MALFORMED);
		if (cvg_doc_hunk_follows(doc, doc->nwrites - 1, &hunk))
			cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
	}
	if (cvg_reader_ok(r))
		cvg_doc_add_hunk(doc, &hunk);
}

static void
read_dead(CvgReader *r, CvgDoc *doc)
{
	uint64		n = cvg_get_varint(r);
	uint32		at = 0;
	bool		first = true;

	if (n == 0)
		cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
	while (n-- > 0 && cvg_reader_ok(r))
	{
		uint32		gap = (uint32) cvg_get_varint_max(r, CVG_DOC_MAX_CHARS - at);
		uint32		len = (uint32) cvg_get_varint_max(r, CVG_DOC_MAX_CHARS - at - gap);

		if (len == 0 || (gap == 0 && !first))
			cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
		if (!cvg_reader_ok(r))
			return;
		cvg_doc_add_dead(doc, at + gap, at + gap + len);
		at += gap + len;
		first = false;
	}
}

/* Would the write that was read last be written as a typed character? */
static bool
is_typed(const CvgDoc *doc, int write)
{
	const CvgDocWrite *w = &doc->writes[write];

	if (w->nhunks != 1 || w->len != 1 || w->ndead > 1)
		return false;
	if (w->ndead == 1 &&
		(doc->dead[w->dead].from != 0 || doc->dead[w->dead].to != 1))
		return false;
	return cvg_doc_hunk_follows(doc, write, &doc->hunks[w->hunk]);
}

static void
read_general(CvgReader *r, CvgDoc *doc)
{
	CvgDocWrite *w = &doc->writes[doc->nwrites - 1];
	uint64		code = cvg_get_varint(r);
	uint64		n;
	uint32		live;

	if (code == 0)
		cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
	for (n = code >> 1; n > 0 && cvg_reader_ok(r); n--)
		read_hunk(r, doc);
	if ((code & 1) && cvg_reader_ok(r))
		read_dead(r, doc);
	if (!cvg_reader_ok(r))
		return;
	live = cvg_doc_live(doc, w);
	if (live > 0)
	{
		w->text = cvg_get_slice(r, CVG_CRDT_MAX_BYTES);
		if (cvg_reader_ok(r) && cvg_utf8_count(w->text) != live)
			cvg_reader_fail(r, CVG_E_MALFORMED);
	}
	if (is_typed(doc, doc->nwrites - 1))
		cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
}

/* For each replica id, 1 if a write or the parent of a hunk names it, else 0; palloc'ed. */
static int *
used_ids(const CvgDoc *doc)
{
	int		   *used = cvg_array_alloc(doc->nids, sizeof(int));

	for (int i = 0; i < doc->nwrites; i++)
		used[doc->writes[i].replica] = 1;
	for (int i = 0; i < doc->nhunks; i++)
	{
		if (doc->hunks[i].place != CVG_DOC_START)
			used[doc->hunks[i].replica] = 1;
	}
	return used;
}

static void
check_ids_used(CvgReader *r, const CvgDoc *doc)
{
	int		   *used = used_ids(doc);

	for (int i = 0; i < doc->nids; i++)
	{
		if (!used[i])
			cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
	}
	pfree(used);
}

void
cvg_doc_read(CvgReader *r, CvgDoc *doc)
{
	int			replica;

	cvg_doc_init(doc);
	read_ids(r, doc);
	for (replica = 0; replica < doc->nids && cvg_reader_ok(r); replica++)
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

			if (code >> 1 == 0)
				cvg_reader_fail(r, CVG_E_NOT_CANONICAL);
			if (code >> 1 > (uint64) (PG_INT64_MAX - stamp))
				cvg_reader_fail(r, CVG_E_OVERFLOW);
			if (!cvg_reader_ok(r))
				break;
			stamp += (CvgStamp) (code >> 1);
			cvg_doc_begin_write(doc, replica, stamp);
			if (code & 1)
				read_typed(r, doc);
			else
				read_general(r, doc);
		}
	}
	if (cvg_reader_ok(r))
		check_ids_used(r, doc);
}

static void
write_general(const CvgDoc *doc, int write, const int *renumber, CvgBuf *out)
{
	const CvgDocWrite *w = &doc->writes[write];
	uint32		at = 0;
	int			i;

	cvg_put_varint(out, (uint64) w->nhunks * 2 + (w->ndead > 0));
	for (i = w->hunk; i < w->hunk + w->nhunks; i++)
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
	for (i = w->dead; i < w->dead + w->ndead; i++)
	{
		cvg_put_varint(out, doc->dead[i].from - at);
		cvg_put_varint(out, doc->dead[i].to - doc->dead[i].from);
		at = doc->dead[i].to;
	}
	if (w->text.len > 0)
		cvg_put_slice(out, w->text);
}

/* Append the ids that are in use; returns the new number of each id, or -1. */
static int *
write_ids(const CvgDoc *doc, CvgBuf *out)
{
	int		   *number = used_ids(doc);
	int			n = 0;
	int			i;

	for (i = 0; i < doc->nids; i++)
		number[i] = number[i] ? n++ : -1;
	cvg_put_varint(out, n);
	for (i = 0; i < doc->nids; i++)
	{
		if (number[i] >= 0)
			cvg_put_slice(out, doc->ids[i]);
	}
	return number;
}

void
cvg_doc_write(const CvgDoc *doc, CvgBuf *out)
{
	int		   *number = write_ids(doc, out);
	int			i = 0;
	int			replica;

	for (replica = 0; replica < doc->nids; replica++)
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

/* --- the functions of CvgCrdtOps --------------------------------------------- */

static void
document_check(CvgReader *r)
{
	CvgDoc		doc;

	cvg_doc_read(r, &doc);
	cvg_doc_free(&doc);
}

/* Decode two bodies, combine them, and encode the result. */
static void
combine(CvgReader a, CvgReader b, void (*how) (const CvgDoc *a, const CvgDoc *b, CvgDoc *out), CvgBuf *out)
{
	CvgDoc		da;
	CvgDoc		db;
	CvgDoc		result;

	cvg_doc_read(&a, &da);
	cvg_doc_read(&b, &db);
	how(&da, &db, &result);
	cvg_doc_write(&result, out);
	cvg_doc_free(&result);
	cvg_doc_free(&da);
	cvg_doc_free(&db);
}

static void
document_merge(CvgReader a, CvgReader b, CvgBuf *out)
{
	combine(a, b, cvg_doc_merge, out);
}

static void
document_delta(CvgReader old, CvgReader new, CvgBuf *out)
{
	combine(old, new, cvg_doc_delta, out);
}

/* Past a write that is not a typed character. */
static void
skip_general(CvgReader *r)
{
	uint64		code = cvg_get_varint(r);
	uint64		hunks = code >> 1;
	uint64		live = 0;
	uint64		len;
	uint64		at = 0;
	uint64		n;

	while (hunks-- > 0)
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
	for (n = (code & 1) ? cvg_get_varint(r) : 0; n > 0; n--)
	{
		uint64		from = at + cvg_get_varint(r);

		at = from + cvg_get_varint(r);
		live -= Min(at, len) - Min(from, len);
	}
	if (live > 0)
		(void) cvg_get_slice(r, CVG_CRDT_MAX_BYTES);
}

/* Called before every update, so it allocates nothing. */
static CvgStamp
document_latest(CvgReader r)
{
	uint64		replicas = cvg_get_varint(&r);
	CvgStamp	latest = 0;
	uint64		i;

	for (i = 0; i < replicas; i++)
		(void) cvg_get_slice(&r, CVG_MAX_REPLICA_ID);
	while (replicas-- > 0)
	{
		CvgStamp	stamp = 0;

		for (i = cvg_get_varint(&r); i > 0; i--)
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

/* Delete every character of every write, visible or not. */
static void
document_reset(CvgReader r, CvgBuf *out)
{
	CvgDoc		doc;
	CvgDoc		reset;
	int			i;
	int			j;

	cvg_doc_read(&r, &doc);
	cvg_doc_init(&reset);
	reset.ids = cvg_array_alloc(doc.nids, sizeof(CvgSlice));
	for (i = 0; i < doc.nids; i++)
		reset.ids[reset.nids++] = doc.ids[i];
	for (i = 0; i < doc.nwrites; i++)
	{
		const CvgDocWrite *w = &doc.writes[i];

		cvg_doc_begin_write(&reset, w->replica, w->stamp);
		for (j = 0; j < w->nhunks; j++)
			cvg_doc_add_hunk(&reset, &doc.hunks[w->hunk + j]);
		if (w->len > 0)
			cvg_doc_add_dead(&reset, 0, w->len);
		for (j = w->dead; j < w->dead + w->ndead; j++)
			cvg_doc_add_dead(&reset, doc.dead[j].from, doc.dead[j].to);
	}
	cvg_doc_write(&reset, out);
	cvg_doc_free(&reset);
	cvg_doc_free(&doc);
}

const CvgCrdtOps cvg_document_ops = {
	CVG_CRDT_NAMED(CVG_CRDT_DOCUMENT, "document", 1),
	.print_json = cvg_doc_print_json,
	.from_json = cvg_doc_from_json,
	.check = document_check,
	.merge = document_merge,
	.delta = document_delta,
	.latest = document_latest,
	.reset = document_reset,
	.print = cvg_doc_print,
	.parse = cvg_doc_parse,
	.assign = cvg_doc_assign,
	.akin = cvg_doc_akin,
	.parse_plain = cvg_doc_parse_plain,
};
