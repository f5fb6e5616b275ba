/*-------------------------------------------------------------------------
 *
 * wire.c
 *	  Codec of the messages between two nodes.
 *
 * Formats not given in wire.h ("clock" is a slice holding a vclock, the empty
 * one included; stamps of wall clocks are u64 in two's complement, as a clock
 * may be set before 2000):
 *
 * hello:     u32 protocol | slice node name | slice replica id | u64 boot id |
 *			  u64 now | varint last_seq | clock progress | clock past |
 *			  slice version
 * request:   u32 protocol | slice replica id | u64 boot id | u8 want |
 *			  varint nexcept | slice replica id * | varint max_bytes |
 *			  varint wait_ms | clock progress | clock position |
 *			  clock parts | varint anchor_stamp | varint nreports | report *
 * head:	  'H' | u64 now | u8 more | clock progress | varint nreports |
 *			  report *
 * report:	  slice node name | slice replica id | varint generation |
 *			  varint last_seq | clock progress | clock horizon |
 *			  u64 obituaries | u8 flags
 * entry header: slice origin | varint seq | varint seq - prev_seq |
 *			  varint stamp | u32 seal: the XXH32 of all that
 *
 * The protocol version comes first, and a decoder that meets another one
 * stores it before it returns CVG_E_VERSION, so that the error can name it.
 *
 * Decoders check every clock, state and name, so that what they return may be
 * used without another look; the bytes of bodies, images and descriptors have
 * decoders of their own (entry.h).  Arrays are allocated only after the bytes
 * that are left have been found to have room for that many elements.  They are
 * NULL if empty, and are the caller's to free, even on failure.
 *
 *-------------------------------------------------------------------------
 */
#include "core/log/wire.h"

#define FETCH_VERSION		1
#define VERSIONS_VERSION	1
#define FOLLOW_VERSION		1
#define JOIN_VERSION		1
#define STREAM_VERSION		1

#define STREAM_RESTART		0x01
#define STREAM_COMPRESS		0x02

/* Longest version text of a peer that is shown. */
#define MAX_VERSION_TEXT	64

/* a length and a byte */
#define MIN_ID_SIZE			2

/* a name, two varints */
#define MIN_RUNS_SIZE		(MIN_ID_SIZE + 2)

/* two ids, two varints, two empty clocks with their length, hash, flags */
#define MIN_REPORT_SIZE		(2 * MIN_ID_SIZE + 2 + 2 * 3 + 8 + 1)

#define FOUND_ABSENT		0
#define FOUND_TOMBSTONE		2

/* ----------
 * Fields that several messages have
 * ----------
 */

/* An empty slice is the empty clock, which has one form on the wire. */
void
cvg_put_clock(CvgBuf *out, CvgSlice clock)
{
	static const uint8 empty[2] = {CVG_VCLOCK_VERSION, 0};

	if (clock.len == 0)
		clock = cvg_slice(empty, sizeof(empty));
	cvg_put_slice(out, clock);
}

CvgSlice
cvg_get_clock(CvgReader *r)
{
	CvgSlice	clock = cvg_get_slice(r, r->len);

	cvg_reader_fail_if(r, clock.len == 0, CVG_E_NOT_CANONICAL);
	cvg_reader_validate(r, clock, cvg_vclock_validate);
	return clock;
}

/* A byte that must be 0 or 1. */
static bool
get_bool(CvgReader *r)
{
	uint8		b = cvg_get_u8(r);

	cvg_reader_fail_if(r, b > 1, CVG_E_MALFORMED);
	return b != 0;
}

/* A node name is a replica id without the mark of an incarnation. */
static CvgSlice
get_node_name(CvgReader *r)
{
	CvgSlice	name = cvg_get_replica_id(r);

	if (cvg_reader_ok(r) && memchr(name.data, '~', name.len) != NULL)
		cvg_reader_fail(r, CVG_E_BAD_ID);
	return name;
}

/* The peer's version, shown to people: printable ASCII. */
static CvgSlice
get_version_text(CvgReader *r)
{
	CvgSlice	text = cvg_get_slice(r, MAX_VERSION_TEXT);

	for (size_t i = 0; i < text.len; i++)
		cvg_reader_fail_if(r, text.data[i] < ' ' || text.data[i] > '~', CVG_E_MALFORMED);
	return text;
}

static uint32
get_protocol(CvgReader *r)
{
	uint32		protocol = cvg_get_u32(r);

	cvg_reader_fail_if(r, protocol != CVG_PROTOCOL_VERSION, CVG_E_VERSION);
	return protocol;
}

/* ----------
 * Reports
 * ----------
 */

void
cvg_report_encode(const CvgReport *report, CvgBuf *out)
{
	Assert(report->generation >= 0 && report->last_seq >= 0);
	cvg_put_slice(out, report->node_name);
	cvg_put_slice(out, report->replica_id);
	cvg_put_varint(out, (uint64) report->generation);
	cvg_put_varint(out, (uint64) report->last_seq);
	cvg_put_clock(out, report->progress);
	cvg_put_clock(out, report->horizon);
	cvg_put_u64(out, report->obituaries);
	cvg_put_u8(out, report->flags);
}

CvgStatus
cvg_report_decode(CvgReader *r, CvgReport *report)
{
	report->node_name = get_node_name(r);
	report->replica_id = cvg_get_replica_id(r);
	report->generation = cvg_get_int64(r);
	report->last_seq = cvg_get_int64(r);
	report->progress = cvg_get_clock(r);
	report->horizon = cvg_get_clock(r);
	report->obituaries = cvg_get_u64(r);
	report->flags = cvg_get_u8(r);
	cvg_reader_fail_if(r, (report->flags & ~CVG_REPORT_FLAGS) != 0, CVG_E_VERSION);
	return r->status;
}

static void
put_reports(CvgBuf *out, const CvgReport *reports, int nreports)
{
	cvg_put_varint(out, (uint64) nreports);
	for (int i = 0; i < nreports; i++)
		cvg_report_encode(&reports[i], out);
}

/* The reports that end a message; palloc'ed even on failure, NULL if there are none. */
static CvgReport *
get_reports(CvgReader *r, int *nreports)
{
	CvgReport  *reports;

	*nreports = cvg_get_count(r, MIN_REPORT_SIZE, CVG_MAX_REPORTS);
	reports = *nreports > 0 ? palloc0(sizeof(CvgReport) * *nreports) : NULL;
	for (int i = 0; i < *nreports; i++)
		(void) cvg_report_decode(r, &reports[i]);
	return reports;
}

/* ----------
 * hello
 * ----------
 */

void
cvg_hello_encode(const CvgHello *hello, CvgBuf *out)
{
	Assert(hello->last_seq >= 0);
	Assert(hello->version.len <= MAX_VERSION_TEXT);
	cvg_put_u32(out, hello->protocol);
	cvg_put_slice(out, hello->node_name);
	cvg_put_slice(out, hello->replica_id);
	cvg_put_u64(out, hello->boot_id);
	cvg_put_u64(out, (uint64) hello->now);
	cvg_put_varint(out, (uint64) hello->last_seq);
	cvg_put_clock(out, hello->progress);
	cvg_put_clock(out, hello->past);
	cvg_put_slice(out, hello->version);
}

CvgStatus
cvg_hello_decode(CvgSlice bytes, CvgHello *hello, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);

	hello->protocol = get_protocol(&r);
	hello->node_name = get_node_name(&r);
	hello->replica_id = cvg_get_replica_id(&r);
	hello->boot_id = cvg_get_u64(&r);
	hello->now = (CvgStamp) cvg_get_u64(&r);
	hello->last_seq = cvg_get_int64(&r);
	hello->progress = cvg_get_clock(&r);
	hello->past = cvg_get_clock(&r);
	hello->version = get_version_text(&r);
	return cvg_reader_finish(&r, err);
}

/* ----------
 * pull: the request
 * ----------
 */

void
cvg_request_encode(const CvgRequest *req, CvgBuf *out)
{
	Assert(req->max_bytes >= 0 && req->wait_ms >= 0 && req->anchor_stamp >= 0);
	Assert(req->want != CVG_WANT_OWN || req->nexcept == 0);
	cvg_put_u32(out, req->protocol);
	cvg_put_slice(out, req->replica_id);
	cvg_put_u64(out, req->boot_id);
	cvg_put_u8(out, (uint8) req->want);
	cvg_put_varint(out, (uint64) req->nexcept);
	for (int i = 0; i < req->nexcept; i++)
		cvg_put_slice(out, req->except[i]);
	cvg_put_varint(out, (uint64) req->max_bytes);
	cvg_put_varint(out, (uint64) req->wait_ms);
	cvg_put_clock(out, req->progress);
	cvg_put_clock(out, req->position);
	cvg_put_clock(out, req->parts);
	cvg_put_varint(out, (uint64) req->anchor_stamp);
	put_reports(out, req->reports, req->nreports);
}

/* What is wanted, and for "except" the list of replica ids. */
static void
get_want(CvgReader *r, CvgRequest *req)
{
	uint8		want = cvg_get_u8(r);

	req->nexcept = cvg_get_count(r, MIN_ID_SIZE, CVG_MAX_CLOCK);
	cvg_reader_fail_if(r, want > CVG_WANT_EXCEPT || (want == CVG_WANT_OWN && req->nexcept > 0),
					   CVG_E_MALFORMED);
	req->want = (CvgWant) want;
	req->except = req->nexcept > 0 ? palloc(sizeof(CvgSlice) * req->nexcept) : NULL;
	for (int i = 0; i < req->nexcept; i++)
		req->except[i] = cvg_get_replica_id(r);
}

CvgStatus
cvg_request_decode(CvgSlice bytes, CvgRequest *req, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);

	req->protocol = get_protocol(&r);
	req->replica_id = cvg_get_replica_id(&r);
	req->boot_id = cvg_get_u64(&r);
	get_want(&r, req);
	req->max_bytes = cvg_get_int64(&r);
	req->wait_ms = (int) cvg_get_varint_max(&r, PG_INT32_MAX);
	req->progress = cvg_get_clock(&r);
	req->position = cvg_get_clock(&r);
	req->parts = cvg_get_clock(&r);
	req->anchor_stamp = cvg_get_int64(&r);
	req->reports = get_reports(&r, &req->nreports);
	return cvg_reader_finish(&r, err);
}

void
cvg_follow_encode(const CvgRequest *req, CvgBuf *out)
{
	cvg_put_u8(out, FOLLOW_VERSION);
	cvg_request_encode(req, out);
}

/* The request that ends a message, unless what came before it was invalid. */
static CvgStatus
get_request(CvgReader *r, CvgRequest *req, CvgError *err)
{
	if (cvg_reader_ok(r))
		return cvg_request_decode(cvg_reader_rest(*r), req, err);
	memset(req, 0, sizeof(*req));
	req->protocol = CVG_PROTOCOL_VERSION;	/* so that the error does not blame the protocol */
	return cvg_reader_finish(r, err);
}

CvgStatus
cvg_follow_decode(CvgSlice bytes, CvgRequest *req, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);

	cvg_get_version(&r, FOLLOW_VERSION);
	return get_request(&r, req, err);
}

void
cvg_stream_encode(const CvgRequest *req, CvgBuf *out)
{
	cvg_put_u8(out, STREAM_VERSION);
	cvg_put_u8(out, (req->restart ? STREAM_RESTART : 0) | (req->compress ? STREAM_COMPRESS : 0));
	cvg_put_varint(out, (uint64) req->heard);
	cvg_put_varint(out, (uint64) req->window);
	for (int i = 0; i < CVG_PART_SLOTS && req->restart; i++)
		cvg_held_encode(&req->held[i], out);
	cvg_request_encode(req, out);
}

CvgStatus
cvg_stream_decode(CvgSlice bytes, CvgRequest *req, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);
	uint8		flags;

	cvg_get_version(&r, STREAM_VERSION);
	flags = cvg_get_u8(&r);
	cvg_reader_fail_if(&r, (flags & ~(STREAM_RESTART | STREAM_COMPRESS)) != 0, CVG_E_VERSION);
	req->restart = (flags & STREAM_RESTART) != 0;
	req->compress = (flags & STREAM_COMPRESS) != 0;
	req->heard = cvg_get_int64(&r);
	req->window = cvg_get_int64(&r);
	for (int i = 0; i < CVG_PART_SLOTS && req->restart; i++)
		cvg_held_decode(&r, &req->held[i]);
	return get_request(&r, req, err);
}

/* ----------
 * pull: the answer
 * ----------
 */

void
cvg_head_encode(const CvgHead *head, CvgBuf *out)
{
	cvg_put_u8(out, head->goes_on ? CVG_MESSAGE_GOES_ON : CVG_MESSAGE_HEAD);
	cvg_put_u64(out, (uint64) head->now);
	cvg_put_u8(out, head->more ? 1 : 0);
	cvg_put_clock(out, head->progress);
	put_reports(out, head->reports, head->nreports);
}

CvgStatus
cvg_head_decode(CvgSlice bytes, CvgHead *head, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);
	uint8		tag;

	tag = cvg_get_u8(&r);
	head->now = (CvgStamp) cvg_get_u64(&r);
	head->more = get_bool(&r);
	cvg_reader_fail_if(&r, tag != CVG_MESSAGE_HEAD && tag != CVG_MESSAGE_GOES_ON, CVG_E_MALFORMED);
	head->goes_on = tag == CVG_MESSAGE_GOES_ON;
	head->progress = cvg_get_clock(&r);
	head->reports = get_reports(&r, &head->nreports);
	return cvg_reader_finish(&r, err);
}

void
cvg_entry_header_encode(const CvgEntryHeader *h, CvgBuf *out)
{
	size_t		start = out->len;
	uint32		seal = 0;

	Assert(h->prev_seq >= 0 && h->seq > h->prev_seq && h->stamp > 0);
	cvg_put_slice(out, h->origin);
	cvg_put_varint(out, (uint64) h->seq);
	cvg_put_varint(out, (uint64) (h->seq - h->prev_seq));
	cvg_put_varint(out, (uint64) h->stamp);
	cvg_seal(out, start, &seal);
}

CvgStatus
cvg_entry_header_decode(CvgReader *r, CvgEntryHeader *h)
{
	size_t		start = r->pos;
	uint32		seal = 0;
	CvgSlice	bytes;
	int64		step;

	h->origin = cvg_get_replica_id(r);
	h->seq = cvg_get_int64(r);
	step = cvg_get_int64(r);
	h->prev_seq = h->seq - step;
	h->stamp = cvg_get_int64(r);
	(void) cvg_get_u32(r);
	bytes = cvg_slice(r->data + start, r->pos - start);
	cvg_reader_fail_if(r, step < 1 || step > h->seq || h->stamp < 1, CVG_E_MALFORMED);
	if (cvg_reader_ok(r))
		r->status = cvg_unseal(&bytes, &seal, NULL);
	return r->status;
}

bool
cvg_entries_next(CvgReader *r, CvgEntryHeader *h, CvgSlice *body)
{
	if (cvg_reader_at_end(r) || cvg_entry_header_decode(r, h) != CVG_OK)
		return false;
	*body = cvg_get_slice(r, CVG_MAX_BODY);
	return cvg_reader_ok(r);
}

/* ----------
 * fetch
 * ----------
 */

void
cvg_fetch_request_encode(const CvgFetchRequest *req, CvgBuf *out)
{
	cvg_put_u8(out, FETCH_VERSION);
	cvg_put_slice(out, req->schema);
	cvg_put_slice(out, req->table);
	cvg_put_slice(out, req->key);
}

CvgStatus
cvg_fetch_request_decode(CvgSlice bytes, CvgFetchRequest *req, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);

	cvg_get_version(&r, FETCH_VERSION);
	req->schema = cvg_get_object_name(&r);
	req->table = cvg_get_slice(&r, CVG_MAX_NAME);
	req->key = cvg_get_slice(&r, CVG_MAX_BODY);
	cvg_reader_fail_if(&r, req->key.len == 0, CVG_E_MALFORMED);
	return cvg_reader_finish(&r, err);
}

/* An absent row has no state, image or descriptor. */
void
cvg_fetch_answer_encode(const CvgFetchAnswer *ans, CvgBuf *out)
{
	CvgSlice	none = {NULL, 0};
	bool		absent = ans->found == FOUND_ABSENT;

	cvg_put_u8(out, FETCH_VERSION);
	cvg_put_u8(out, (uint8) ans->found);
	cvg_put_slice(out, absent ? none : ans->state);
	cvg_put_slice(out, absent ? none : ans->image);
	cvg_put_slice(out, absent ? none : ans->descriptor);
	cvg_put_clock(out, ans->stable);
}

/* The state of a row that was found is valid; the rest is for its decoders. */
CvgStatus
cvg_fetch_answer_decode(CvgSlice bytes, CvgFetchAnswer *ans, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);

	cvg_get_version(&r, FETCH_VERSION);
	ans->found = cvg_get_u8(&r);
	cvg_reader_fail_if(&r, ans->found > FOUND_TOMBSTONE, CVG_E_MALFORMED);
	ans->state = cvg_get_slice(&r, CVG_MAX_BODY);
	cvg_reader_fail_if(&r, (ans->found == FOUND_ABSENT) != (ans->state.len == 0), CVG_E_MALFORMED);
	if (ans->state.len > 0)
		cvg_reader_validate(&r, ans->state, cvg_rowstate_validate);
	ans->image = cvg_get_slice(&r, CVG_MAX_BODY);
	ans->descriptor = cvg_get_slice(&r, CVG_MAX_BODY);
	cvg_reader_fail_if(&r, ans->found == FOUND_ABSENT && ans->image.len + ans->descriptor.len > 0,
					   CVG_E_MALFORMED);
	ans->stable = cvg_get_clock(&r);
	return cvg_reader_finish(&r, err);
}

/* ----------
 * versions
 * ----------
 */

int
cvg_release_parse(const char *text)
{
	int			release = 0;

	for (int field = 0; field < 3; field++)
	{
		int			value = 0;
		int			digits = 0;

		while (*text >= '0' && *text <= '9' && digits++ < 3)
			value = value * 10 + (*text++ - '0');
		if (digits == 0 || *text != (field < 2 ? '.' : '\0'))
			return -1;
		text++;
		release = release * 1000 + value;
	}
	return release;
}

void
cvg_versions_encode(const CvgRuns *runs, int n, CvgBuf *out)
{
	cvg_put_u8(out, VERSIONS_VERSION);
	cvg_put_varint(out, (uint64) n);
	for (int i = 0; i < n; i++)
	{
		Assert(runs[i].release >= 0 && runs[i].stamp >= 0);
		cvg_put_slice(out, runs[i].node_name);
		cvg_put_varint(out, (uint64) runs[i].release);
		cvg_put_varint(out, (uint64) runs[i].stamp);
	}
}

CvgStatus
cvg_versions_decode(CvgSlice bytes, CvgRuns **runs, int *n, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);

	cvg_get_version(&r, VERSIONS_VERSION);
	*n = cvg_get_count(&r, MIN_RUNS_SIZE, CVG_MAX_REPORTS);
	*runs = *n > 0 ? palloc0(sizeof(CvgRuns) * *n) : NULL;
	for (int i = 0; i < *n; i++)
	{
		(*runs)[i].node_name = get_node_name(&r);
		(*runs)[i].release = (int) cvg_get_varint_max(&r, PG_INT32_MAX);
		(*runs)[i].stamp = cvg_get_int64(&r);
	}
	return cvg_reader_finish(&r, err);
}

/* ----------
 * snapshot
 * ----------
 */

void
cvg_join_request_encode(CvgBuf *out)
{
	cvg_put_u8(out, JOIN_VERSION);
	cvg_put_u8(out, 1);
	cvg_put_varint(out, 0);
}

CvgStatus
cvg_join_request_decode(CvgSlice bytes, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);

	cvg_get_version(&r, JOIN_VERSION);
	cvg_reader_fail_if(&r, !get_bool(&r), CVG_E_MALFORMED);
	(void) cvg_get_int64(&r);
	return cvg_reader_finish(&r, err);
}

void
cvg_join_start_encode(const CvgJoinStart *start, CvgBuf *out)
{
	cvg_put_u8(out, CVG_MESSAGE_START);
	cvg_put_varint(out, (uint64) start->last_seq);
	cvg_put_u64(out, (uint64) start->latest);
	cvg_put_clock(out, start->progress);
	cvg_put_clock(out, start->stamps);
	cvg_put_clock(out, start->horizon);
	cvg_put_clock(out, start->floor);
	cvg_put_clock(out, start->stable);
}

CvgStatus
cvg_join_start_decode(CvgSlice bytes, CvgJoinStart *start, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);

	cvg_reader_fail_if(&r, cvg_get_u8(&r) != CVG_MESSAGE_START, CVG_E_MALFORMED);
	start->last_seq = cvg_get_int64(&r);
	start->latest = (CvgStamp) cvg_get_u64(&r);
	start->progress = cvg_get_clock(&r);
	start->stamps = cvg_get_clock(&r);
	start->horizon = cvg_get_clock(&r);
	start->floor = cvg_get_clock(&r);
	start->stable = cvg_get_clock(&r);
	return cvg_reader_finish(&r, err);
}

void
cvg_join_table_encode(const CvgJoinTable *table, CvgBuf *out)
{
	cvg_put_u8(out, CVG_MESSAGE_TABLE);
	cvg_put_slice(out, table->schema);
	cvg_put_slice(out, table->table);
	cvg_put_slice(out, table->key_index);
	cvg_put_u8(out, (uint8) table->granularity);
	cvg_put_u8(out, (uint8) table->on_delete);
	cvg_put_slice(out, table->history);
	cvg_put_varint(out, 0);		/* an empty slice, which has no meaning */
}

CvgStatus
cvg_join_table_decode(CvgSlice bytes, CvgJoinTable *table, CvgError *err)
{
	CvgReader	r = cvg_reader(bytes);

	cvg_reader_fail_if(&r, cvg_get_u8(&r) != CVG_MESSAGE_TABLE, CVG_E_MALFORMED);
	table->schema = cvg_get_object_name(&r);
	table->table = cvg_get_object_name(&r);
	table->key_index = cvg_get_slice(&r, CVG_MAX_NAME);
	if (cvg_reader_ok(&r) && memchr(table->key_index.data, '\0', table->key_index.len) != NULL)
		cvg_reader_fail(&r, CVG_E_MALFORMED);
	table->granularity = cvg_get_u8(&r);
	table->on_delete = cvg_get_u8(&r);
	if (table->granularity > CVG_GRANULARITY_ROW || table->on_delete > CVG_ON_DELETE_UPDATE_WINS)
		cvg_reader_fail(&r, CVG_E_MALFORMED);
	table->history = cvg_get_slice(&r, bytes.len);
	(void) cvg_get_slice(&r, bytes.len);
	return cvg_reader_finish(&r, err);
}
