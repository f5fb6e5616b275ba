/*-------------------------------------------------------------------------
 *
 * brief.c
 *	  The brief form of requests and heads, which says only what differs from the last message.
 *
 * brief.h has the format, and describes the exported functions.  Differences wrap around, so that
 * every number has one.
 *
 *-------------------------------------------------------------------------
 */
#include "core/log/brief.h"

#include "common/hashfn.h"

/* More ids, or reports of more members, end the connection.  The next one begins with none. */
#define MAX_IDS			8192
#define MAX_REPORTERS	(2 * CVG_MAX_REPORTS)

/* The most that the restored clocks of one message may take. */
#define MAX_RESTORED	(64 * 1024 * 1024)

#define BUCKETS			256

#define ID_NEW			0
#define ID_ONCE			1
#define ID_NUMBERED		2

/* Bits of REQUEST_FLAGS. */
#define RESTARTS		0x01
#define COMPRESSES		0x02
#define WANTS_EXCEPT	0x04
#define OWN_PROGRESS	0x08	/* the message's progress is that of its first report */

/* A bit of HEAD_FLAGS, besides OWN_PROGRESS. */
#define HAS_MORE		0x01

/* A bit of REPORT_FLAGS, above those of the report. */
#define IS_DATED		0x100

/* The fields of each kind of record.  Those that change often are first, for a short mask. */
enum
{
	PROGRESS, HORIZON, NREPORT_CLOCKS,
	POSITION = HORIZON, PARTS, EXCEPT, MAX_CLOCKS
};

enum
{
	GENERATION, MADE, LAST_SEQ, REPORT_FLAGS, OBITUARIES, REPORTER, NREPORT_NUMBERS
};

enum
{
	HEARD, SENT, RECEIVED, WINDOW, MAX_BYTES, ANCHOR, REQUEST_FLAGS, WAIT_MS, BOOT_ID, REQUESTER,
	MAX_NUMBERS
};

enum
{
	NOW, HEAD_FLAGS, NHEAD_NUMBERS
};

/* How many fields a kind of record has. */
typedef struct Shape
{
	int			nclocks;
	int			nnumbers;
} Shape;

static const Shape report_shape = {NREPORT_CLOCKS, NREPORT_NUMBERS};
static const Shape request_shape = {MAX_CLOCKS, MAX_NUMBERS};
static const Shape head_shape = {1, NHEAD_NUMBERS};

/* The fields of a message or report. */
typedef struct Record
{
	CvgSlice	clocks[MAX_CLOCKS]; /* an empty clock may be an empty slice */
	uint64		numbers[MAX_NUMBERS];
	CvgSlice	replica_id;		/* goes with its number, REPORTER or REQUESTER, when that changes */
} Record;

/* An id that has a number. */
typedef struct Id
{
	struct Id  *next;			/* in its bucket */
	int			number;
	uint64		last[MAX_CLOCKS];	/* its last value in each kind of clock */
	Record	   *report;			/* the last one of the member with this name, or NULL */
	CvgSlice	text;
	uint8		bytes[CVG_MAX_REPLICA_ID];
} Id;

typedef struct CvgSaid
{
	CvgAllocFn	alloc;
	Record		message;		/* the last one */
	int			nreporters;
	int			nids;
	int			max_ids;
	Id		  **ids;
	Id		   *buckets[BUCKETS];
} CvgSaid;

/* One record of a message, while that is encoded or decoded. */
typedef struct Change
{
	const Shape *shape;
	Id		   *member;			/* whose report it is; NULL for the message itself */
	Record	   *kept;			/* as it was last; brought up to date field by field */
	Record		now;			/* as it is to be; only for encoding */
	uint64		mask;
} Change;

/* ----------------------------------------------------------------
 *		What is remembered
 * ----------------------------------------------------------------
 */

static void *
alloc_zeroed(CvgAllocFn alloc, size_t size)
{
	return memset(alloc(size), 0, size);
}

static CvgSaid *
said_in(CvgBriefs *briefs)
{
	if (briefs->said == NULL)
	{
		briefs->said = alloc_zeroed(briefs->alloc, sizeof(CvgSaid));
		briefs->said->alloc = briefs->alloc;
	}
	return briefs->said;
}

/* Replace a remembered clock with a copy of another. */
static void
keep_clock(const CvgSaid *said, CvgSlice *kept, CvgSlice clock)
{
	void	   *copy = clock.len > 0 ? memcpy(said->alloc(clock.len), clock.data, clock.len) : NULL;

	if (kept->data != NULL)
		pfree(unconstify(uint8 *, kept->data));
	*kept = cvg_slice(copy, clock.len);
}

static void
forget_clocks(const CvgSaid *said, Record *record)
{
	for (int i = 0; i < MAX_CLOCKS; i++)
		keep_clock(said, &record->clocks[i], cvg_slice(NULL, 0));
}

void
cvg_briefs_reset(CvgBriefs *briefs)
{
	CvgSaid    *said = briefs->said;

	if (said == NULL)
		return;
	for (int i = 0; i < said->nids; i++)
	{
		if (said->ids[i]->report != NULL)
		{
			forget_clocks(said, said->ids[i]->report);
			pfree(said->ids[i]->report);
		}
		pfree(said->ids[i]);
	}
	forget_clocks(said, &said->message);
	if (said->ids != NULL)
		pfree(said->ids);
	pfree(said);
	briefs->said = NULL;
}

static Id **
bucket_of(CvgSaid *said, CvgSlice text)
{
	return &said->buckets[hash_bytes(text.data, (int) text.len) % BUCKETS];
}

/* Give an id the next number. */
static Id  *
add_id(CvgSaid *said, CvgSlice text)
{
	Id		   *id;

	Assert(text.len <= CVG_MAX_REPLICA_ID);
	if (said->nids == said->max_ids)
	{
		int			max = Max(2 * said->max_ids, 32);

		said->ids = said->ids == NULL ? said->alloc(max * sizeof(Id *)) :
			repalloc(said->ids, max * sizeof(Id *));
		said->max_ids = max;
	}
	id = alloc_zeroed(said->alloc, sizeof(Id));
	if (text.data != NULL)
		memcpy(id->bytes, text.data, text.len);
	id->text = cvg_slice(id->bytes, text.len);
	id->number = said->nids;
	id->next = *bucket_of(said, text);
	*bucket_of(said, text) = said->ids[said->nids++] = id;
	return id;
}

/* Return the last report of a member, which is all zeroes if there was none. */
static Record *
report_of(CvgSaid *said, Id *member)
{
	if (member->report == NULL)
	{
		member->report = alloc_zeroed(said->alloc, sizeof(Record));
		said->nreporters++;
	}
	return member->report;
}

/* Return what the value of an id in clock i of a record is compared with.  id may be NULL. */
static uint64
expected_value(const Change *c, int i, const Id *id)
{
	if (id == NULL)
		return 0;
	if (c->member != NULL && i == HORIZON && cvg_slice_eq(id->text, c->kept->replica_id))
		return c->kept->numbers[GENERATION];
	return id->last[i];
}

/* Does number i of a record stand for its replica id? */
static bool
is_replica_id(const Change *c, int i)
{
	return i == (c->shape == &report_shape ? REPORTER : REQUESTER);
}

/* ----------------------------------------------------------------
 *		Encoding
 * ----------------------------------------------------------------
 */

/* Append an id, and return it with its number, which it gets if it has none. */
static Id  *
put_id(CvgSaid *said, CvgSlice text, CvgBuf *out)
{
	for (Id *id = *bucket_of(said, text); id != NULL; id = id->next)
	{
		if (cvg_slice_eq(id->text, text))
		{
			cvg_put_varint(out, ID_NUMBERED + id->number);
			return id;
		}
	}
	cvg_put_varint(out, ID_NEW);
	cvg_put_slice(out, text);
	return add_id(said, text);
}

/*
 * Append one entry of clock i, whose value is 0 if it is gone.  The pieces of a turn, whose ids
 * begin with "~~" and are seldom the same twice, get no number.
 */
static void
put_entry(CvgSaid *said, const Change *c, int i, CvgClockEntry entry, CvgBuf *out)
{
	Id		   *id = NULL;

	if (entry.id.len > 1 && memcmp(entry.id.data, "~~", 2) == 0)
	{
		cvg_put_varint(out, ID_ONCE);
		cvg_put_slice(out, entry.id);
	}
	else
		id = put_id(said, entry.id, out);
	cvg_put_varint(out, entry.value == 0 ? 0 :
				   1 + cvg_zigzag((int64) ((uint64) entry.value - expected_value(c, i, id))));
	if (id != NULL && entry.value != 0)
		id->last[i] = (uint64) entry.value;
}

/* Append how clock i has changed, and remember it. */
static void
put_clock(CvgSaid *said, const Change *c, int i, CvgBuf *out)
{
	CvgClockIter before = cvg_vclock_begin(c->kept->clocks[i]);
	CvgClockIter after = cvg_vclock_begin(c->now.clocks[i]);
	CvgClockEntry old = {0};
	CvgClockEntry new = {0};
	bool		has_old = cvg_vclock_next(&before, &old);
	bool		has_new = cvg_vclock_next(&after, &new);
	size_t		count_at = out->len;
	uint64		count = 0;

	cvg_put_u8(out, 0);
	while (has_old || has_new)
	{
		int			order = !has_old ? 1 : !has_new ? -1 : cvg_slice_cmp(old.id, new.id);

		if (order != 0 || old.value != new.value)
		{
			put_entry(said, c, i, order < 0 ? (CvgClockEntry) {old.id, 0} : new, out);
			count++;
		}
		if (order <= 0)
			has_old = cvg_vclock_next(&before, &old);
		if (order >= 0)
			has_new = cvg_vclock_next(&after, &new);
	}
	cvg_set_varint(out, count_at, count);
	keep_clock(said, &c->kept->clocks[i], c->now.clocks[i]);
}

/* Find out which fields have changed, and append the mask. */
static void
put_mask(Change *c, CvgBuf *out)
{
	c->mask = 0;
	for (int i = 0; i < c->shape->nclocks; i++)
	{
		if (!cvg_slice_eq(c->now.clocks[i], c->kept->clocks[i]))
			c->mask |= 1 << i;
	}
	for (int i = 0; i < c->shape->nnumbers; i++)
	{
		if (is_replica_id(c, i) ? !cvg_slice_eq(c->now.replica_id, c->kept->replica_id) :
			c->now.numbers[i] != c->kept->numbers[i])
			c->mask |= 1 << (c->shape->nclocks + i);
	}
	cvg_put_varint(out, c->mask);
}

static void
put_numbers(CvgSaid *said, const Change *c, CvgBuf *out)
{
	for (int i = 0; i < c->shape->nnumbers; i++)
	{
		if ((c->mask >> (c->shape->nclocks + i) & 1) == 0)
			continue;
		if (is_replica_id(c, i))
			c->kept->replica_id = put_id(said, c->now.replica_id, out)->text;
		else
			cvg_put_signed(out, (int64) (c->now.numbers[i] - c->kept->numbers[i]));
		c->kept->numbers[i] = c->now.numbers[i];
	}
}

static void
put_clocks(CvgSaid *said, const Change *c, CvgBuf *out)
{
	for (int i = 0; i < c->shape->nclocks; i++)
	{
		if (c->mask >> i & 1)
			put_clock(said, c, i, out);
	}
}

/* Append the record of the message itself. */
static void
put_message(CvgSaid *said, const Shape *shape, const Record *now, CvgBuf *out)
{
	Change		c = {shape, NULL, &said->message, *now};

	put_mask(&c, out);
	put_numbers(said, &c, out);
	put_clocks(said, &c, out);
}

/* Return the record of a report.  "kept" is the last one of its member. */
static Record
record_of_report(const CvgReport *report, const Record *kept)
{
	int64		ticks = report->made / CVG_BRIEF_TICK_US - (report->made % CVG_BRIEF_TICK_US < 0);

	Assert(!report->same_clocks || kept->replica_id.len > 0);
	return (Record) {
		.clocks[PROGRESS] = report->same_clocks ? kept->clocks[PROGRESS] : report->progress,
		.clocks[HORIZON] = report->same_clocks ? kept->clocks[HORIZON] : report->horizon,
		.numbers[GENERATION] = (uint64) report->generation,
		.numbers[MADE] = report->dated ? (uint64) ticks : 0,
		.numbers[LAST_SEQ] = (uint64) report->last_seq,
		.numbers[REPORT_FLAGS] = report->flags | (report->dated ? IS_DATED : 0),
		.numbers[OBITUARIES] = report->obituaries,
		.replica_id = report->replica_id
	};
}

/* Append the reports, of which no two are of the same member. */
static void
put_reports(CvgSaid *said, const CvgReport *reports, int n, CvgBuf *out)
{
	Change	   *changes = palloc(sizeof(Change) * Max(n, 1));

	cvg_put_varint(out, (uint64) n);
	for (int i = 0; i < n; i++)
	{
		Id		   *member = put_id(said, reports[i].node_name, out);
		Record	   *kept = report_of(said, member);

		changes[i] = (Change) {&report_shape, member, kept, record_of_report(&reports[i], kept)};
	}
	for (int i = 0; i < n; i++)
		put_mask(&changes[i], out);
	for (int i = 0; i < n; i++)
		put_numbers(said, &changes[i], out);
	for (int i = 0; i < n; i++)
		put_clocks(said, &changes[i], out);
	pfree(changes);
}

/* Is a message's progress that of its first report? */
static bool
is_own_progress(CvgSlice progress, const CvgReport *reports, int nreports)
{
	return nreports > 0 && !reports[0].same_clocks && cvg_slice_eq(progress, reports[0].progress);
}

/* Append a clock that has the ids which a request leaves out. */
static void
make_except_clock(const CvgRequest *req, CvgBuf *out)
{
	CvgClockEntry *entries = palloc(sizeof(CvgClockEntry) * Max(req->nexcept, 1));
	int			n = 0;

	for (int i = 0; i < req->nexcept; i++)
	{
		bool		repeated = false;

		for (int k = 0; k < n && !repeated; k++)
			repeated = cvg_slice_eq(entries[k].id, req->except[i]);
		if (!repeated)
			entries[n++] = (CvgClockEntry) {req->except[i], 1};
	}
	(void) cvg_vclock_from_entries(entries, n, out);
	pfree(entries);
}

void
cvg_brief_request_encode(CvgBriefs *briefs, const CvgRequest *req, CvgBuf *out)
{
	bool		own = is_own_progress(req->progress, req->reports, req->nreports);
	CvgBuf		except = cvg_new_buf();
	Record		now = {
		.clocks[PROGRESS] = own ? cvg_slice(NULL, 0) : req->progress,
		.clocks[POSITION] = req->position,
		.clocks[PARTS] = req->parts,
		.numbers[HEARD] = (uint64) req->heard,
		.numbers[SENT] = (uint64) req->sent,
		.numbers[RECEIVED] = (uint64) req->received,
		.numbers[WINDOW] = (uint64) req->window,
		.numbers[MAX_BYTES] = (uint64) req->max_bytes,
		.numbers[ANCHOR] = (uint64) req->anchor_stamp,
		.numbers[REQUEST_FLAGS] = (req->restart ? RESTARTS : 0) | (req->compress ? COMPRESSES : 0) |
			(req->want == CVG_WANT_EXCEPT ? WANTS_EXCEPT : 0) | (own ? OWN_PROGRESS : 0),
		.numbers[WAIT_MS] = (uint64) req->wait_ms,
		.numbers[BOOT_ID] = req->boot_id,
		.replica_id = req->replica_id
	};

	make_except_clock(req, &except);
	now.clocks[EXCEPT] = cvg_buf_slice(&except);
	cvg_put_u8(out, CVG_BRIEF_VERSION);
	cvg_put_u8(out, briefs->said == NULL);
	put_message(said_in(briefs), &request_shape, &now, out);
	for (int i = 0; i < CVG_PART_SLOTS && req->restart; i++)
		cvg_held_encode(&req->held[i], out);
	put_reports(briefs->said, req->reports, req->nreports, out);
	cvg_buf_free(&except);
}

void
cvg_brief_head_encode(CvgBriefs *briefs, const CvgHead *head, CvgBuf *out)
{
	bool		own = is_own_progress(head->progress, head->reports, head->nreports);
	Record		now = {
		.clocks[PROGRESS] = own ? cvg_slice(NULL, 0) : head->progress,
		.numbers[NOW] = (uint64) head->now,
		.numbers[HEAD_FLAGS] = (head->more ? HAS_MORE : 0) | (own ? OWN_PROGRESS : 0)
	};

	cvg_put_u8(out, head->goes_on ? CVG_MESSAGE_GOES_ON : CVG_MESSAGE_HEAD);
	put_message(said_in(briefs), &head_shape, &now, out);
	put_reports(briefs->said, head->reports, head->nreports, out);
}

/* ----------------------------------------------------------------
 *		Decoding
 * ----------------------------------------------------------------
 */

/*
 * Read an id, and set *text.  Returns NULL on failure, and for an id without a number, which is
 * allowed only if "once" is.
 */
static Id  *
get_id(CvgSaid *said, CvgReader *r, bool once, CvgSlice *text)
{
	uint64		code = cvg_get_varint_max(r, ID_NUMBERED + (uint64) said->nids - 1);
	Id		   *id = NULL;

	*text = code < ID_NUMBERED ? cvg_get_replica_id(r) : cvg_slice(NULL, 0);
	cvg_reader_fail_if(r, code == ID_ONCE && !once, CVG_E_MALFORMED);
	cvg_reader_fail_if(r, code == ID_NEW && said->nids == MAX_IDS, CVG_E_LIMIT);
	if (cvg_reader_ok(r) && code != ID_ONCE)
	{
		id = code == ID_NEW ? add_id(said, *text) : said->ids[code - ID_NUMBERED];
		*text = id->text;
	}
	return id;
}

/* Read one changed entry of clock i.  Its value is 0 if it is gone. */
static CvgClockEntry
get_entry(CvgSaid *said, const Change *c, int i, CvgReader *r)
{
	CvgClockEntry entry = {0};
	Id		   *id = get_id(said, r, true, &entry.id);
	uint64		code = cvg_get_varint(r);

	if (code-- == 0)
		return entry;
	entry.value = (int64) (expected_value(c, i, id) + ((code >> 1) ^ (0 - (code & 1))));
	cvg_reader_fail_if(r, entry.value <= 0, CVG_E_MALFORMED);
	if (id != NULL)
		id->last[i] = (uint64) entry.value;
	return entry;
}

/* Append an entry to the bytes of a clock, unless its value is 0.  Returns how many it appended. */
static int
restore_entry(CvgClockEntry entry, CvgBuf *clock)
{
	if (entry.value == 0)
		return 0;
	cvg_put_slice(clock, entry.id);
	cvg_put_varint(clock, (uint64) entry.value);
	return 1;
}

/* Read how clock i has changed, and remember the result. */
static void
get_clock(CvgSaid *said, const Change *c, int i, CvgReader *r)
{
	CvgClockIter before = cvg_vclock_begin(c->kept->clocks[i]);
	CvgClockEntry old = {0};
	bool		has_old = cvg_vclock_next(&before, &old);
	CvgBuf		clock = cvg_new_buf();
	int			count = 0;

	cvg_put_u8(&clock, CVG_VCLOCK_VERSION);
	cvg_put_u8(&clock, 0);
	for (int n = cvg_get_count(r, 2, 2 * CVG_MAX_CLOCK); n > 0 && cvg_reader_ok(r); n--)
	{
		CvgClockEntry new = get_entry(said, c, i, r);
		int			order;

		while (cvg_reader_ok(r) && has_old && (order = cvg_slice_cmp(old.id, new.id)) <= 0)
		{
			count += order < 0 ? restore_entry(old, &clock) : 0;
			has_old = cvg_vclock_next(&before, &old);
		}
		count += cvg_reader_ok(r) ? restore_entry(new, &clock) : 0;
	}
	for (; has_old; has_old = cvg_vclock_next(&before, &old))
		count += restore_entry(old, &clock);
	cvg_set_varint(&clock, 1, (uint64) count);
	if (cvg_reader_ok(r))
		r->status = cvg_vclock_validate(cvg_buf_slice(&clock), NULL);
	if (cvg_reader_ok(r))
		keep_clock(said, &c->kept->clocks[i], cvg_buf_slice(&clock));
	cvg_buf_free(&clock);
}

static void
get_mask(Change *c, CvgReader *r)
{
	c->mask = cvg_get_varint(r);
	cvg_reader_fail_if(r, c->mask >> (c->shape->nclocks + c->shape->nnumbers) != 0, CVG_E_VERSION);
}

static void
get_numbers(CvgSaid *said, const Change *c, CvgReader *r)
{
	for (int i = 0; i < c->shape->nnumbers; i++)
	{
		const Id   *id;
		CvgSlice	text;

		if ((c->mask >> (c->shape->nclocks + i) & 1) == 0)
			continue;
		if (!is_replica_id(c, i))
			c->kept->numbers[i] += (uint64) cvg_get_signed(r);
		else if ((id = get_id(said, r, false, &text)) != NULL)
			c->kept->replica_id = id->text;
	}
}

static void
get_clocks(CvgSaid *said, const Change *c, CvgReader *r)
{
	for (int i = 0; i < c->shape->nclocks && cvg_reader_ok(r); i++)
	{
		if (c->mask >> i & 1)
			get_clock(said, c, i, r);
	}
}

/* Read the record of the message itself, and return it. */
static const Record *
get_message(CvgSaid *said, const Shape *shape, CvgReader *r)
{
	Change		c = {shape, NULL, &said->message};

	get_mask(&c, r);
	get_numbers(said, &c, r);
	get_clocks(said, &c, r);
	return c.kept;
}

/* Return number i of a record.  The reader fails if it exceeds max. */
static int64
number_of(const Record *record, int i, uint64 max, CvgReader *r)
{
	cvg_reader_fail_if(r, record->numbers[i] > max, CVG_E_LIMIT);
	return (int64) Min(record->numbers[i], max);
}

/* Return a copy of clock i of a record, and add its length to *size. */
static CvgSlice
clock_of(const Record *record, int i, size_t *size, CvgReader *r)
{
	static const uint8 empty[] = {CVG_VCLOCK_VERSION, 0};

	*size += record->clocks[i].len;
	cvg_reader_fail_if(r, *size > MAX_RESTORED, CVG_E_LIMIT);
	return cvg_reader_ok(r) && record->clocks[i].len > sizeof(empty) ?
		cvg_slice_copy(record->clocks[i]) : cvg_slice(empty, sizeof(empty));
}

/* Return the report whose changes were just read. */
static CvgReport
restore_report(const Change *c, size_t *size, CvgReader *r)
{
	const Record *record = c->kept;
	int64		ticks = (int64) record->numbers[MADE];
	CvgReport	report = {c->member->text, record->replica_id};

	cvg_reader_fail_if(r, record->replica_id.len == 0 || ticks > PG_INT32_MAX ||
					   ticks < PG_INT32_MIN * INT64CONST(1000), CVG_E_MALFORMED);
	cvg_reader_fail_if(r, (record->numbers[REPORT_FLAGS] & ~(CVG_REPORT_FLAGS | IS_DATED)) != 0,
					   CVG_E_VERSION);
	report.generation = number_of(record, GENERATION, PG_INT64_MAX, r);
	report.last_seq = number_of(record, LAST_SEQ, PG_INT64_MAX, r);
	report.progress = clock_of(record, PROGRESS, size, r);
	report.horizon = clock_of(record, HORIZON, size, r);
	report.obituaries = record->numbers[OBITUARIES];
	report.flags = (uint8) record->numbers[REPORT_FLAGS];
	report.dated = (record->numbers[REPORT_FLAGS] & IS_DATED) != 0;
	report.made = cvg_reader_ok(r) ? ticks * CVG_BRIEF_TICK_US : 0;
	return report;
}

/* Read the name of a member whose report follows, and begin *c for it. */
static void
get_reporter(CvgSaid *said, CvgReader *r, Change *c)
{
	CvgSlice	name;
	Id		   *member = get_id(said, r, false, &name);

	if (member == NULL)
		return;
	cvg_reader_fail_if(r, memchr(name.data, '~', name.len) != NULL, CVG_E_BAD_ID);
	*c = (Change) {&report_shape, member, report_of(said, member)};
	cvg_reader_fail_if(r, said->nreporters > MAX_REPORTERS, CVG_E_LIMIT);
}

/* Read the reports that end a message.  Returns NULL if there are none, or on failure. */
static CvgReport *
get_reports(CvgSaid *said, CvgReader *r, int *nreports, size_t *size)
{
	int			n = cvg_get_count(r, 2, CVG_MAX_REPORTS);
	Change	   *changes = palloc(sizeof(Change) * Max(n, 1));
	CvgReport  *reports;

	for (int i = 0; i < n && cvg_reader_ok(r); i++)
		get_reporter(said, r, &changes[i]);
	for (int i = 0; i < n && cvg_reader_ok(r); i++)
		get_mask(&changes[i], r);
	for (int i = 0; i < n && cvg_reader_ok(r); i++)
		get_numbers(said, &changes[i], r);
	for (int i = 0; i < n && cvg_reader_ok(r); i++)
		get_clocks(said, &changes[i], r);
	*nreports = cvg_reader_ok(r) ? n : 0;
	reports = *nreports > 0 ? palloc(sizeof(CvgReport) * n) : NULL;
	for (int i = 0; i < *nreports; i++)
		reports[i] = restore_report(&changes[i], size, r);
	pfree(changes);
	return reports;
}

/* Return the progress of a message with these flags and reports. */
static CvgSlice
progress_of(const Record *record, int64 flags, const CvgReport *reports, size_t *size, CvgReader *r)
{
	if ((flags & OWN_PROGRESS) != 0 && reports != NULL)
		return reports[0].progress;
	cvg_reader_fail_if(r, (flags & OWN_PROGRESS) != 0, CVG_E_MALFORMED);
	return clock_of(record, PROGRESS, size, r);
}

/* Fill in the ids that a request leaves out, from a clock that has them. */
static void
restore_except(CvgSlice clock, CvgRequest *req, CvgReader *r)
{
	int			n = cvg_vclock_count(clock);

	cvg_reader_fail_if(r, req->want == CVG_WANT_OWN && n > 0, CVG_E_MALFORMED);
	if (n <= 0)
		return;
	req->except = palloc(sizeof(CvgSlice) * n);
	cvg_vclock_foreach(entry, clock)
		req->except[req->nexcept++] = entry.id;
}

CvgStatus
cvg_brief_request_decode(CvgBriefs *briefs, CvgSlice bytes, CvgRequest *req, bool *begins)
{
	CvgReader	r = cvg_reader(bytes);
	const Record *record;
	size_t		size = 0;
	int64		flags;

	cvg_get_version(&r, CVG_BRIEF_VERSION);
	*begins = cvg_get_varint_max(&r, 1) != 0;
	if (*begins)
		cvg_briefs_reset(briefs);
	cvg_reader_fail_if(&r, !*begins && briefs->said == NULL, CVG_E_MALFORMED);
	record = get_message(said_in(briefs), &request_shape, &r);
	flags = number_of(record, REQUEST_FLAGS, 2 * OWN_PROGRESS - 1, &r);
	*req = (CvgRequest) {
		.protocol = CVG_PROTOCOL_VERSION,
		.replica_id = record->replica_id,
		.boot_id = record->numbers[BOOT_ID],
		.want = (flags & WANTS_EXCEPT) != 0 ? CVG_WANT_EXCEPT : CVG_WANT_OWN,
		.restart = (flags & RESTARTS) != 0,
		.compress = (flags & COMPRESSES) != 0
	};
	cvg_reader_fail_if(&r, record->replica_id.len == 0, CVG_E_MALFORMED);
	req->max_bytes = number_of(record, MAX_BYTES, PG_INT64_MAX, &r);
	req->wait_ms = (int) number_of(record, WAIT_MS, PG_INT32_MAX, &r);
	req->anchor_stamp = number_of(record, ANCHOR, PG_INT64_MAX, &r);
	req->heard = number_of(record, HEARD, PG_INT64_MAX, &r);
	req->sent = number_of(record, SENT, PG_INT64_MAX, &r);
	req->received = number_of(record, RECEIVED, PG_INT64_MAX, &r);
	req->window = number_of(record, WINDOW, PG_INT64_MAX, &r);
	req->position = clock_of(record, POSITION, &size, &r);
	req->parts = clock_of(record, PARTS, &size, &r);
	restore_except(clock_of(record, EXCEPT, &size, &r), req, &r);
	for (int i = 0; i < CVG_PART_SLOTS && req->restart; i++)
		cvg_held_decode(&r, &req->held[i]);
	req->reports = get_reports(briefs->said, &r, &req->nreports, &size);
	req->progress = progress_of(record, flags, req->reports, &size, &r);
	return cvg_reader_finish(&r, NULL);
}

CvgStatus
cvg_brief_head_decode(CvgBriefs *briefs, CvgSlice bytes, CvgHead *head, size_t *size)
{
	CvgReader	r = cvg_reader(bytes);
	uint8		letter = cvg_get_u8(&r);
	const Record *record;
	uint64		flags;

	cvg_reader_fail_if(&r, !cvg_is_head(bytes), CVG_E_MALFORMED);
	record = get_message(said_in(briefs), &head_shape, &r);
	flags = record->numbers[HEAD_FLAGS];
	cvg_reader_fail_if(&r, (flags & ~(HAS_MORE | OWN_PROGRESS)) != 0, CVG_E_VERSION);
	*head = (CvgHead) {(CvgStamp) record->numbers[NOW], (flags & HAS_MORE) != 0,
					   letter == CVG_MESSAGE_GOES_ON};
	*size = 0;
	head->reports = get_reports(briefs->said, &r, &head->nreports, size);
	head->progress = progress_of(record, (int64) flags, head->reports, size, &r);
	return cvg_reader_finish(&r, NULL);
}
