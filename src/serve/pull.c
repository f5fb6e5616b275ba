/*-------------------------------------------------------------------------
 *
 * pull.c
 *	  converge.pull() and follow(): a peer acknowledges, and gets what it does
 *	  not have.
 *
 * Rows are made one by one, so a response is never held in memory as a whole.  Each row comes from a scan of its
 * own with a fresh snapshot, and the statement's snapshot is given back whenever we wait or return a row.  So a
 * slow reader holds back nothing.
 *
 * What may be sent.  Our own entries go up to the watermark, which is read and flushed before the snapshot is
 * taken.  Entries of other origins go up to their committed progress here, after those commits are flushed: apply
 * commits asynchronously, and we must not hand out what a crash could take from us.
 *
 * Our own entries have no stored prev_seq, including those of earlier incarnations.  It is the entry sent before,
 * or the requester's position, which request.c has found in our history.
 *
 * Entries of several origins are sent in the order of their stamps, so causes come before their effects.  Sent
 * origin by origin, an entry could depend on one that comes only with a later response.
 *
 * The log may be cut while we read.  The janitor raises the floor before it truncates, and we check the floor
 * after each scan: a scan that began above it is complete.  Asking for an own entry below the floor is an error.
 * For other origins we just stop, and the requester sees from our progress that something is missing.
 *
 * Waiting.  With nothing to send we sleep on db->news, holding no lock.  An empty response goes out when the
 * requester's time is up, or at once after a kick.  Applying an entry wakes only the backends whose peer asks us
 * for that origin (CvgDb.wants).  In a full mesh none does, so a commit costs in proportion to the number of
 * nodes and not to its square.
 *
 * Following.  A request costs more than an answer, because of its flush and its reports.  So under steady load
 * follow() gives several answers to one request.  Each ends with a head, and the requester applies it while we
 * wait for more.  It acknowledges when we end the series: soon (core/gossip/pace.h), and at once after a kick or
 * when a commit waits for other nodes (CvgDb.waiting).  The series also ends if this node gets another replica id,
 * which the requester has to check first.
 *
 * Pacing.  Sending and applying an answer costs as much as ten transactions.  So under steady load answers are a
 * few milliseconds apart, and committing sessions need not wake us.  There is no delay for the first entry after a
 * pause, for a backlog, or while a commit waits for other nodes.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xlog.h"
#include "catalog/snapshot.h"
#include "catalog/versions.h"
#include "core/base/backoff.h"
#include "core/gossip/pace.h"
#include "core/gossip/progress.h"
#include "funcapi.h"
#include "log/attach.h"
#include "log/changelog.h"
#include "serve/request.h"
#include "serve/requester.h"
#include "serve/serve.h"
#include "serve/smart_stop.h"
#include "utils/hsearch.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"
#include "varlena.h"
#include "wait_event.h"

/* Size at which a message with entries is closed. */
#define MESSAGE_BYTES	(64 * 1024)

/* Responses with fewer entries than this are kept apart. */
#define PACE_ENTRIES	64

/* A requester cannot make us wait, or collect, more than this. */
#define MAX_WAIT_MS		3600000

/* Entries of one origin that are still to be sent. */
typedef struct Range
{
	int			index;			/* of its slot */
	int32		origin;
	char		replica_id[CVG_NAME_LEN];
	bool		own;
	int64		next;			/* seq to look from */
	int64		until;			/* last seq that may be sent */
	int64		prev;			/* own: entry before the next one */
	CvgStamp	stamp;			/* the next entry is not stamped below */
} Range;

/* A response in the making; lives in the function's multi-call memory. */
typedef struct Response
{
	CvgDb	   *db;
	CvgRequest	req;
	int			norigins;		/* of those known when it came, ... */
	uint64		wants;			/* ... it wants these; bits as in CvgDb.wants */
	MemoryContext mcxt;
	FunctionCallInfo call;		/* the one at hand */
	int			room;			/* for so many origins: see make_room() */
	int			nranges;
	Range	   *ranges;
	int64	   *sent;			/* by slot: the last entry, 0 none */
	CvgSent		last_own;		/* seq 0: none was sent */
	bool		more;
	bool		finished;

	/* follow() */
	bool		follows;
	int32		own_origin;		/* ours when the request came */
	bool		goes_on;		/* the answer that was made last is not the last one */
	TimestampTz since;			/* see cvg_follow() */
	TimestampTz deadline;		/* to wait for more */

	CvgMessages messages;
} Response;

/* ----------------------------------------------------------------
 *		What there is to send
 * ----------------------------------------------------------------
 */

static bool
is_excepted(const CvgRequest *req, CvgSlice id)
{
	if (cvg_slice_eq(id, req->replica_id))
		return true;
	for (int i = 0; i < req->nexcept; i++)
	{
		if (cvg_slice_eq(id, req->except[i]))
			return true;
	}
	return false;
}

/* Find the origins to send.  Doing this once per request keeps the wait cheap, however many nodes there are. */
static void
list_wanted(Response *rs)
{
	CvgDb	   *db = rs->db;

	rs->wants = PG_UINT64_MAX;	/* those still to come, too */
	LWLockAcquire(&db->lock, LW_SHARED);
	rs->norigins = db->norigins;
	for (int i = 0; i < rs->norigins; i++)
	{
		if (i < CVG_OWN_BITS &&
			is_excepted(&rs->req, cvg_slice_cstring(db->origins[i].replica_id)))
			rs->wants &= ~cvg_origin_bit(i);
	}
	LWLockRelease(&db->lock);
}

/* Is the i-th origin wanted?  The caller has CvgDb.lock. */
static bool
is_wanted(const Response *rs, int i)
{
	if (i < Min(rs->norigins, CVG_OWN_BITS))
		return (rs->wants & cvg_origin_bit(i)) != 0;
	return !is_excepted(&rs->req, cvg_slice_cstring(rs->db->origins[i].replica_id));
}

/* What the requester has of the i-th origin, and this name. */
static int64
position_of(const Response *rs, int i, CvgSlice id)
{
	return Max(Max(cvg_vclock_get(rs->req.progress, id), cvg_vclock_get(rs->req.position, id)),
			   i >= 0 && i < rs->room ? rs->sent[i] : 0);
}

static int64
own_position(const Response *rs)
{
	return position_of(rs, cvg_own_slot(rs->db), cvg_slice_cstring(rs->db->replica_id));
}

static void
add_range(Response *rs, const CvgOriginSlot *slot, bool own, int64 position,
		  int64 next, int64 until)
{
	Range	   *range = &rs->ranges[rs->nranges];

	if (next > until)
		return;
	*range = (Range) {slot - rs->db->origins, slot->id,.own = own,.next = next,.until = until,.prev = position};
	strlcpy(range->replica_id, slot->replica_id, CVG_NAME_LEN);
	rs->nranges++;
}

/* First own seq after a position that may have an entry. */
static int64
skip_holes(int64 position)
{
	if (position >= cvg_serving.holes_from && position < cvg_serving.holes_until)
		return cvg_serving.holes_until + 1;
	return position + 1;
}

/* For all origins that are known by now. */
static void
make_room(Response *rs)
{
	int			room = rs->db->norigins;
	int64	   *sent;

	if (room <= rs->room)
		return;
	room += 4;
	rs->ranges = MemoryContextAlloc(rs->mcxt, sizeof(Range) * room);
	sent = MemoryContextAllocZero(rs->mcxt, sizeof(int64) * room);
	if (rs->room > 0)
		memcpy(sent, rs->sent, sizeof(int64) * rs->room);
	rs->sent = sent;
	rs->room = room;
}

/* Fill in the ranges; returns the position to flush to before they are sent. */
static XLogRecPtr
find_ranges(Response *rs, int64 watermark)
{
	CvgDb	   *db = rs->db;
	XLogRecPtr	lsn = InvalidXLogRecPtr;

	rs->nranges = 0;
	for (;;)
	{
		make_room(rs);
		LWLockAcquire(&db->lock, LW_SHARED);
		if (db->norigins <= rs->room)
			break;
		LWLockRelease(&db->lock);
	}
	for (int i = 0; i < db->norigins; i++)
	{
		CvgOriginSlot *slot = &db->origins[i];
		int64		position;

		if (slot->uncommitted != 0 || !is_wanted(rs, i))
			continue;
		position = position_of(rs, i, cvg_slice_cstring(slot->replica_id));
		if (slot->id == db->origin)
			add_range(rs, slot, true, position, skip_holes(position), watermark);
		else if (rs->req.want != CVG_WANT_OWN && cvg_floor_serves(slot->floor, position))
		{
			add_range(rs, slot, false, position, position + 1, slot->seq);
			lsn = db->apply_lsn;
		}
	}
	LWLockRelease(&db->lock);
	return lsn;
}

/*
 * The range whose next entry may have the smallest stamp, NULL at the end; *limit
 * is how far it may go before another one's turn comes.
 */
static Range *
next_range(Response *rs, CvgStamp *limit)
{
	Range	   *best = NULL;

	*limit = PG_INT64_MAX;
	for (int i = 0; i < rs->nranges; i++)
	{
		Range	   *range = &rs->ranges[i];

		if (range->next > range->until)
			continue;
		if (best == NULL)
			best = range;
		else if (range->stamp < best->stamp)
		{
			*limit = Min(*limit, best->stamp);
			best = range;
		}
		else
			*limit = Min(*limit, range->stamp);
	}
	return best;
}

/*
 * Add an entry of a range to a message; false if it should be the last one
 * there.
 */
static bool
add_entry(Response *rs, Range *range, const CvgLogRow *row, CvgBuf *out)
{
	CvgEntryHeader header = cvg_log_header(row, range->replica_id);
	int64		nparts;

	if (range->own || row->prev_seq == 0)
		header.prev_seq = range->prev;
	nparts = cvg_message_add_entry(&rs->messages, &header, row->body, out);
	range->prev = rs->sent[range->index] = row->seq;
	range->next = row->seq + 1;
	range->stamp = row->stamp + 1;
	if (range->own)
		rs->last_own = (CvgSent) {range->origin, row->seq, row->stamp};

	/* a response ends with a spilled entry, which keeps the requester busy; its parts follow if they were asked for */
	rs->more |= nparts > 0;
	if (nparts > 0 && cvg_vclock_get(rs->req.parts, header.origin) == header.seq)
		rs->messages.parts = (CvgParts) {header, range->origin, row->spill_key, nparts};
	return out->len < MESSAGE_BYTES && nparts == 0;
}

/*
 * Add entries of a range to a message, up to the size of one, and up to a
 * stamp.  Nothing is added if the log was cut below us meanwhile.
 */
static void
fill_from_range(Response *rs, Range *range, CvgStamp limit, CvgBuf *out)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgLogScan *scan = range->own ?
		cvg_log_scan_begin_own(rs->db, range->origin, range->next, range->until, snapshot) :
		cvg_log_scan_begin(range->origin, range->next, range->until, snapshot);
	int64		begin = range->prev;
	size_t		start = out->len;
	CvgLogRow	row;
	bool		exhausted = true;

	while (exhausted && cvg_log_scan_next(scan, &row))
	{
		if (row.stamp <= limit)
			exhausted = add_entry(rs, range, &row, out);
		else
		{
			range->next = row.seq;
			range->stamp = row.stamp;
			exhausted = false;
		}
	}
	cvg_log_scan_end(scan);
	UnregisterSnapshot(snapshot);

	if (!cvg_floor_serves(cvg_request_floor(rs->db, range->origin), begin))
	{
		rs->sent[range->index] = begin;
		if (range->own)
			cvg_request_removed(rs->db, begin);
		out->len = start;
		rs->messages.parts.n = 0;
		rs->more = false;
		exhausted = true;
	}
	if (exhausted)
		range->next = range->until + 1;
}

/* Queue one message of entries, with the descriptors it needs before it. */
static bool
queue_entries(Response *rs)
{
	CvgBuf		buf = cvg_message_begin(CVG_MESSAGE_ENTRIES);
	Range	   *range;
	CvgStamp	limit;
	bool		any;

	while (buf.len < MESSAGE_BYTES && !rs->more && (range = next_range(rs, &limit)) != NULL)
		fill_from_range(rs, range, limit, &buf);
	any = buf.len > 1;
	if (any)
		cvg_message_put(&rs->messages, &buf);
	else
		cvg_buf_free(&buf);
	return any;
}

/* One part of the spilled entry that was sent last. */
static void
queue_part(Response *rs)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());

	cvg_message_put_part(&rs->messages, snapshot);
	UnregisterSnapshot(snapshot);
}

/* Is somebody waiting for the requester's next report, or for ours?  "have" says that it has been sent something. */
static bool
is_urgent(CvgDb *db, bool have)
{
	return pg_atomic_read_u64(&db->kick) != cvg_serving.kick ||
		cvg_echoes_told(db, &db->members[cvg_serving.member]) != cvg_serving.passed.told ||
		(have && pg_atomic_read_u32(&db->waiting) != 0);
}

/* May another answer to this request follow? */
static bool
may_go_on(Response *rs, TimestampTz now)
{
	return rs->follows && rs->db->origin == rs->own_origin && !is_urgent(rs->db, true) &&
		cvg_follow(&rs->since, cvg_serving.sent_at, now, cvg_serving.gap_us, &rs->deadline);
}

/* What ends an answer. */
static void
queue_head(Response *rs)
{
	CvgHead		head = {0};
	CvgStamp	limit;
	CvgBuf		buf = cvg_new_buf();

	cvg_request_sent(&rs->last_own);
	head.now = GetCurrentTimestamp();
	head.more = rs->more || next_range(rs, &limit) != NULL;
	if (rs->messages.bytes > 0)
	{
		head.goes_on = !head.more && may_go_on(rs, head.now);
		cvg_serving.sent_at = head.now;
	}
	rs->goes_on = head.goes_on;
	rs->finished = !head.goes_on;
	if (rs->finished)
	{
		cvg_serving.kick = pg_atomic_read_u64(&rs->db->kick);
		cvg_serving.head_at = cvg_boot_clock();
		cvg_serving.responding = false;
	}
	head.reports = cvg_member_reports(rs->db, cvg_serving.node_name, &cvg_serving.passed,
									  &head.nreports);
	head.progress = head.reports[0].progress;
	cvg_head_encode(&head, &buf);
	cvg_message_put(&rs->messages, &buf);
}

/* ----------------------------------------------------------------
 *		Waiting
 * ----------------------------------------------------------------
 */

/* Is there anything to send?  Then the first message is queued. */
static bool
begin_sending(Response *rs)
{
	int64		watermark = cvg_log_own_watermark(rs->db);
	XLogRecPtr	lsn = find_ranges(rs, watermark);

	if (rs->nranges == 0)
		return false;
	if (!XLogRecPtrIsInvalid(lsn))
		XLogFlush(lsn);
	if (queue_entries(rs))
		return true;

	/* all seqs that we looked at are holes: not to be looked at again */
	if (!is_excepted(&rs->req, cvg_slice_cstring(rs->db->replica_id)))
	{
		cvg_serving.holes_from = own_position(rs);
		cvg_serving.holes_until = Max(watermark, cvg_serving.holes_from);
	}
	rs->nranges = 0;
	return false;
}

/* Let some more entries gather; see the head of this file. */
static void
pace(Response *rs)
{
	CvgDb	   *db = rs->db;
	long		left = cvg_left_ms(cvg_serving.sent_at + cvg_serving.gap_us, GetCurrentTimestamp(), CVG_GAP_MAX_US / 1000);

	if (left == 0 || is_urgent(db, true) || cvg_log_own_watermark(db) - own_position(rs) >= PACE_ENTRIES)
		return;
	cvg_snapshot_give_back(rs->call);
	ConditionVariablePrepareToSleep(&db->hurry);
	if (!is_urgent(db, true))
		(void) ConditionVariableTimedSleep(&db->hurry, left, cvg_wait_event(CVG_WAIT_PULL));
	ConditionVariableCancelSleep();
}

/* Wait until there is something to say; see the head of this file. */
static void
wait_for_news(Response *rs)
{
	CvgDb	   *db = rs->db;
	int64		most_ms = Min(rs->req.wait_ms, MAX_WAIT_MS) + CVG_FOLLOW_MAX * cvg_serving.gap_us / 1000;

	for (;;)
	{
		long		left;

		/* scans may use condition variables too, so prepare every time */
		ConditionVariablePrepareToSleep(&db->news);
		cvg_check_serving(db, false);
		if (begin_sending(rs) || is_urgent(db, rs->goes_on))
			break;
		left = cvg_left_ms(rs->deadline, GetCurrentTimestamp(), most_ms);
		if (left <= 0)
			break;
		cvg_snapshot_give_back(rs->call);
		(void) ConditionVariableTimedSleep(&db->news, left,
										   cvg_wait_event(CVG_WAIT_PULL));
	}
	ConditionVariableCancelSleep();
}

/* Descriptors sent on this connection; none if a response was cut off. */
static void
prepare_descriptors(void)
{
	CvgServing *s = &cvg_serving;

	if (s->descriptors != NULL && s->responding)
	{
		hash_destroy(s->descriptors);
		s->descriptors = NULL;
	}
	if (s->descriptors == NULL)
		s->descriptors = CVG_HASH_CREATE("pg_converge descriptors sent", uint64, uint64, TopMemoryContext);
	s->responding = true;
}

static Response *
begin_response(FunctionCallInfo call, FuncCallContext *funcctx, bool follows)
{
	CvgSlice	request = cvg_datum_slice_copy(call->args[0].value);
	Response   *rs = palloc0(sizeof(Response));
	CvgDb	   *db = cvg_db();
	CvgStatus	status;

	cvg_smart_stop_mark();
	rs->db = db;
	rs->call = call;
	rs->mcxt = rs->messages.mcxt = funcctx->multi_call_memory_ctx;
	cvg_check_serving(db, true);
	status = (follows ? cvg_follow_decode : cvg_request_decode) (request, &rs->req, NULL);
	if (status != CVG_OK)
		cvg_report_bad_request("request", status, rs->req.protocol);
	rs->follows = follows;
	rs->own_origin = db->origin;
	cvg_request_check(db, &rs->req);
	list_wanted(rs);
	cvg_request_take(db, &rs->req, rs->wants);
	prepare_descriptors();
	rs->messages.descriptors = cvg_serving.descriptors;
	rs->deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(),
											   Min(rs->req.wait_ms, MAX_WAIT_MS));
	pace(rs);
	wait_for_news(rs);
	return rs;
}

/* An answer is complete, and there will be another one. */
static void
begin_next_answer(Response *rs)
{
	rs->messages.bytes = 0;
	rs->last_own.seq = 0;
	cvg_requester->flush();
	pace(rs);
	wait_for_news(rs);
	rs->goes_on = false;
}

/* Queue what comes next; the head ends the answer. */
static void
go_on(Response *rs)
{
	if (rs->goes_on)
		begin_next_answer(rs);
	if (rs->messages.n > 0)
		 /* queued */ ;
	else if (cvg_message_has_parts(&rs->messages))
		queue_part(rs);
	else if (rs->more || rs->messages.bytes >= rs->req.max_bytes || !queue_entries(rs))
		queue_head(rs);
}

static Datum
answer(FunctionCallInfo fcinfo, bool follows)
{
	FuncCallContext *funcctx;
	Response   *rs;
	bytea	   *message;

	if (SRF_IS_FIRSTCALL())
	{
		MemoryContext old;

		funcctx = SRF_FIRSTCALL_INIT();
		old = MemoryContextSwitchTo(funcctx->multi_call_memory_ctx);
		funcctx->user_fctx = begin_response(fcinfo, funcctx, follows);
		MemoryContextSwitchTo(old);
	}
	funcctx = SRF_PERCALL_SETUP();
	rs = funcctx->user_fctx;
	rs->call = fcinfo;
	message = cvg_message_take(&rs->messages);
	if (message == NULL && !rs->finished)
	{
		go_on(rs);
		message = cvg_message_take(&rs->messages);
	}

	/* the client may take its time to read it */
	cvg_snapshot_give_back(fcinfo);
	if (message == NULL)
		SRF_RETURN_DONE(funcctx);
	SRF_RETURN_NEXT(funcctx, PointerGetDatum(message));
}

CVG_FUNCTION(pull)
{
	return answer(fcinfo, false);
}

CVG_FUNCTION(follow)
{
	if (SRF_IS_FIRSTCALL())
		cvg_check_peer("follow");
	return answer(fcinfo, true);
}
