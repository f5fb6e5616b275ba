/*-------------------------------------------------------------------------
 *
 * stream.c
 *	  converge.stream(): sending change log entries without waiting for requests.
 *
 * This runs in the backend that a peer's receiver has connected to.  The peer calls the function
 * again and again without waiting for results (libpq's pipeline mode).  Each call brings one
 * *request*, which acknowledges what has arrived, and returns *answers* until the next call has
 * arrived.  An answer is some messages, one per row, and ends with a *head*, a message with our
 * status.  The position of the stream is kept in the session, so the next call continues at once.
 * Being ordinary statements, the calls keep no transaction open for long.
 *
 * core/stream/flight.h decides how much may be sent (the *window*), and answer.c which entries.
 * The parts of a large entry are sent before it, into one of the receiver's *slots*, files in which
 * it keeps them until the entry comes (core/log/parts.h).  When there is nothing else to do, we
 * also send the parts of transactions that are still running, except to a branch.
 *
 * The *flight* is the answers that are not acknowledged yet.  An *open spill* is the parts that a
 * running transaction has written so far.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/compress.h"
#include "core/stream/flight.h"
#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/backend/wait_event.h"
#include "node/guc.h"
#include "node/peer/callers.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/report_requests.h"
#include "node/sql/release_snapshot.h"
#include "replication/serve/answer.h"
#include "replication/serve/request.h"
#include "replication/serve/requester.h"
#include "storage/log/changelog.h"
#include "storage/log/open_spills.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* We wake up at least this often, to check that the database still serves peers. */
#define IDLE_MS		10000

/* On a slow network link, an answer of this size takes seconds. */
#define LARGE_ANSWER	(64 * 1024)

/* A transaction whose parts are being sent. */
typedef struct Transfer
{
	int			slot;			/* the receiver's slot that takes the parts */
	int64		nparts;			/* 0: there is no such transaction */

	/* a committed entry: what cvg_log_read_part() needs, ... */
	int32		origin;
	int64		spill_key;
	int64		seq;
	uint32		seal;			/* of its last part */
	bool		is_stripped;	/* the parts come from cvg_stripped_part() instead */

	/* ... or a running transaction */
	uint64		serial;			/* identifies it (storage/log/open_spills.h); 0 for a committed
								 * entry */
	CvgSpillCursor cursor;
	int64		sent;			/* bytes sent so far */
} Transfer;

/*
 * The stream of this session.  It is zeroed after the handshake, converge.hello(), and after a call
 * that has failed.
 */
static struct
{
	CvgFlight	flight;
	CvgPartSlots slots;
	Transfer	entry;			/* the committed entry whose parts are being sent */
	Transfer	running[CVG_OPEN_SPILLS];
	bool		more;			/* the last answer said that entries remain */
}			stream;

static CvgCompressor compressor;

/* What the requests and our heads have said so far, if they have the brief form. */
static CvgBriefs requests = {cvg_alloc_for_briefs};
static CvgBriefs heads = {cvg_alloc_for_briefs};

/* The state of one call of converge.stream(). */
typedef struct StreamCall
{
	CvgAnswer	answer;			/* must be first: see parts_are_sent() */
	bool		answering;		/* an answer has begun */
	bool		blocked;		/* the answer has reached stream.entry, whose parts go first */
	int64		part_bytes;		/* bytes of parts in this answer */
	bool		ended;			/* the next call has arrived */
} StreamCall;

/* ----------------------------------------------------------------
 *		Parts
 * ----------------------------------------------------------------
 */

/*
 * The part that was read last.  A large part takes many answers, and is kept from one to the next.
 */
static struct
{
	MemoryContext mcxt;
	const Transfer *transfer;	/* NULL: there is none */
	int64		part;
	CvgSlice	bytes;
}			kept;

/* Free the part that was read last. */
static void
drop_kept_part(void)
{
	kept.transfer = NULL;
	if (kept.mcxt != NULL)
		MemoryContextReset(kept.mcxt);
}

/* Read a part of a committed entry from the log.  ERROR if it has been removed. */
static CvgSlice
read_logged_part(const Transfer *t, int64 part)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgSlice	bytes = {0};
	bool		found = cvg_log_read_part(t->origin, t->spill_key, (int) part, snapshot, &bytes);

	Assert(t->serial == 0);
	UnregisterSnapshot(snapshot);
	if (!found)
		cvg_report_missing_part((int) part, t->seq);
	return bytes;
}

/* The argument of read_part(). */
typedef struct PartReader
{
	CvgDb	   *db;
	Transfer   *transfer;
} PartReader;

/*
 * Return the bytes of a part, which are valid until the next call.  They are empty if the part's
 * transaction is no longer running.  "arg" is a PartReader.
 */
static CvgSlice
read_part(int64 part, void *arg)
{
	PartReader    *r = arg;
	Transfer   *t = r->transfer;
	MemoryContext old;

	if (kept.transfer == t && kept.part == part)
		return kept.bytes;
	drop_kept_part();
	if (kept.mcxt == NULL)
		kept.mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge part being sent",
										  ALLOCSET_DEFAULT_SIZES);
	old = MemoryContextSwitchTo(kept.mcxt);
	kept.bytes = t->serial != 0 ? cvg_open_spill_read(r->db, t->serial, part, &t->cursor) :
		t->is_stripped ? cvg_stripped_part(part) : read_logged_part(t, part);
	MemoryContextSwitchTo(old);
	kept.transfer = kept.bytes.len > 0 ? t : NULL;
	kept.part = part;
	return kept.bytes;
}

/* Choose the receiver's slot for a transfer, and cancel any other transfer that uses that slot. */
static void
begin_transfer(CvgDb *db, Transfer *t)
{
	PartReader		reading = {db, t};

	drop_kept_part();
	t->slot = cvg_parts_choose(&stream.slots, &(CvgPartSource) {t->nparts, read_part, &reading});
	for (int i = 0; i <= CVG_OPEN_SPILLS; i++)
	{
		Transfer   *other = i < CVG_OPEN_SPILLS ? &stream.running[i] : &stream.entry;

		/*
		 * a running transaction keeps its serial number, so that its transfer does not begin again
		 */
		if (other != t && other->slot == t->slot)
			other->nparts = 0;
	}
}

/*
 * Queue messages with the next pieces of a transfer, until the answer is full.  Returns their size,
 * which is 0 if nothing is left to send.
 */
static int64
send_parts(StreamCall *c, Transfer *t)
{
	CvgMessages *m = &c->answer.messages;
	PartReader		reading = {c->answer.db, t};
	CvgPartSource source = {t->nparts, read_part, &reading};
	int64		before = m->bytes;
	CvgBuf		buf = cvg_new_buf();

	/* send at least one message, even if the answer is full already */
	while ((m->bytes == before || m->bytes < c->answer.req.max_bytes) &&
		   cvg_parts_send(&stream.slots, t->slot, &source, CVG_MESSAGE_BYTES, &buf))
	{
		cvg_message_put(m, &buf);
		buf = cvg_new_buf();
	}
	cvg_buf_free(&buf);
	if (cvg_held_reaches(&stream.slots.held[t->slot], kept.part))
		drop_kept_part();
	return m->bytes - before;
}

/*
 * Have all parts of this large entry been sent?  answer.c asks before it adds the entry.  If not,
 * make the entry the current transfer and mark the call as blocked.  If so, end its transfer.
 */
static bool
parts_are_sent(CvgAnswer *a, const CvgServedEntry *e)
{
	Transfer   *t = &stream.entry;
	CvgHeldParts *held;

	/* the parts for a branch change with its terms */
	if (t->nparts == 0 || t->origin != e->origin || t->seq != e->header.seq ||
		t->seal != e->body.parts_seal || t->is_stripped != e->is_stripped)
	{
		*t = (Transfer) {0, e->body.nparts, e->origin, e->spill_key, e->header.seq,
		e->body.parts_seal, e->is_stripped};
		begin_transfer(a->db, t);
	}
	held = &stream.slots.held[t->slot];
	((StreamCall *) a)->blocked = !cvg_held_reaches(held, t->nparts);
	if (((StreamCall *) a)->blocked)
		return false;
	if (!cvg_held_completes(held, &e->body))
		cvg_report_damaged_entry(&e->header, "its parts belong to a different entry");

	/* the receiver empties the slot when it has applied the entry, or else restarts the stream */
	*held = (CvgHeldParts) {0};
	t->nparts = 0;
	return true;
}

/*
 * Queue parts of a local transaction that has not committed yet.  Returns false if there are none
 * to send.
 */
static bool
send_running(StreamCall *c)
{
	CvgOpenSpill spills[CVG_OPEN_SPILLS];

	if (c->answer.branch != NULL || !cvg_answer_wants_own(&c->answer))
		return false;
	cvg_open_spills(c->answer.db, spills);
	for (int i = 0; i < CVG_OPEN_SPILLS; i++)
	{
		Transfer   *t = &stream.running[i];
		int64		bytes;

		if (spills[i].nparts == 0)
			continue;
		if (t->serial != spills[i].serial)
		{
			*t = (Transfer) {.nparts = spills[i].nparts,.serial = spills[i].serial};
			begin_transfer(c->answer.db, t);
		}

		/* what may roll back must not fill the peer's disk */
		if (t->nparts == 0 || t->sent >= cvg_max_log_size_mb * INT64CONST(1024) * 1024)
			continue;
		t->nparts = spills[i].nparts;
		bytes = send_parts(c, t);
		t->sent += bytes;
		c->part_bytes += bytes;
		if (bytes > 0)
			return true;
	}
	return false;
}

/* ----------------------------------------------------------------
 *		Answers
 * ----------------------------------------------------------------
 */

/*
 * End the current answer by queueing its head, which may ask the peer for a request.  "full" says
 * that there may be entries for which the window has no room.
 */
static void
end_answer(StreamCall *c, bool full)
{
	CvgAnswer  *a = &c->answer;
	CvgFlightTotals totals = {a->messages.bytes, c->part_bytes,
	cvg_kicks(a->db), cvg_boot_clock()};
	bool		ask;

	stream.more = full || cvg_answer_has_more(a);

	/* a request is also needed if this node has changed its replica id since the last one */
	ask = stream.more || a->db->origin != a->own_origin || cvg_answer_is_urgent(a, true);
	cvg_answer_put_head(a, stream.more,
						cvg_flight_answered(&stream.flight, totals, ask, cvg_serving.gap_us));
	c->answering = c->blocked = false;
	c->part_bytes = 0;
}

/*
 * Begin an answer if there is something to send.  Otherwise queue an empty answer if one is urgent
 * or due.  Returns false if it has done neither.
 */
static bool
begin_answer(StreamCall *c)
{
	CvgAnswer  *a = &c->answer;
	CvgFlight  *f = &stream.flight;
	bool		room = cvg_flight_has_room(f);

	Assert(!c->answering);

	/* without room in the window only an empty answer may go out, and even those are limited */
	if (!cvg_flight_may_answer(f))
		return false;
	c->answering = room && (cvg_answer_look(a) || (cvg_flight_is_idle(f) && send_running(c)));
	if (c->answering)
		return true;
	if (cvg_flight_is_idle(f))
		drop_kept_part();		/* its transaction may have rolled back */

	/* an empty answer at the deadline is the heartbeat */
	if (!cvg_answer_is_urgent(a, f->since != 0) && cvg_boot_clock() < f->deadline)
		return false;
	end_answer(c, !room);
	return true;
}

/* Between two answers, wait until the next one has begun or the next call has arrived. */
static void
await_answer(StreamCall *c)
{
	CvgDb	   *db = c->answer.db;
	CvgFlight  *f = &stream.flight;

	cvg_requester->flush();
	if (!stream.more)
		cvg_answer_pace(&c->answer);
	c->ended = cvg_requester->wait(0);
	while (!c->ended)
	{
		int64		left_us = IDLE_MS * INT64CONST(1000);

		/*
		 * Join the wait queue of db->news: for the first time, after a wakeup, or after a scan has
		 * used another condition variable.  Calling ConditionVariablePrepareToSleep() again would
		 * not do.  In PostgreSQL 15 that hands our wakeup on to the next in the queue, and the
		 * backends would wake one another for ever.
		 */
		(void) ConditionVariableTimedSleep(&db->news, 0, cvg_wait_event(CVG_WAIT_PULL));
		cvg_check_serving(db, false);
		if (begin_answer(c))
			break;
		if (cvg_flight_may_answer(f))
			left_us = Min(left_us, Max(f->deadline - cvg_boot_clock(), 0));
		cvg_snapshot_give_back(c->answer.call);
		c->ended = cvg_requester->wait((long) ((left_us + 999) / 1000));
	}
	ConditionVariableCancelSleep();
}

/*
 * Advance the stream by one step: wait for an answer to begin, add a message to the current one, or
 * end it.
 */
static void
go_on(StreamCall *c)
{
	CvgAnswer  *a = &c->answer;

	Assert(!c->ended);
	if (!c->answering)
		await_answer(c);
	else if (c->blocked)
	{
		c->part_bytes += send_parts(c, &stream.entry);
		end_answer(c, false);
	}
	else if (a->more || a->messages.bytes >= a->req.max_bytes ||
			 (!cvg_answer_add_entries(a) && !c->blocked))
		end_answer(c, false);
}

/* ----------------------------------------------------------------
 *		The function
 * ----------------------------------------------------------------
 */

/* Decode a request in either form: a CvgRequestDecoder.  The heads take the same form. */
static CvgStatus
decode_request(CvgSlice bytes, CvgRequest *req, CvgError *err)
{
	bool		was_streaming = cvg_serving.streaming;
	bool		begins;
	CvgStatus	status;

	if (!cvg_request_is_brief(bytes))
	{
		cvg_briefs_reset(&requests);
		return cvg_stream_decode(bytes, req, err);
	}
	if (!was_streaming)
		cvg_briefs_reset(&requests);

	/* if this fails, no later request may build on it */
	cvg_serving.streaming = false;
	status = cvg_brief_request_decode(&requests, bytes, req, &begins);
	cvg_serving.streaming = was_streaming && status == CVG_OK;
	if (begins)
	{
		cvg_briefs_reset(&heads);
		memset(&cvg_serving.passed, 0, sizeof(cvg_serving.passed));
	}
	return status;
}

/*
 * Process the request of a new call, and return the call's state.  Call in the multi-call memory
 * context.
 */
static StreamCall *
begin_call(FunctionCallInfo fcinfo)
{
	StreamCall	   *c = palloc0(sizeof(StreamCall));
	CvgAnswer  *a = &c->answer;
	const CvgFlightTotals *heard;
	int64		part_bytes;

	cvg_check_peer("stream");
	cvg_answer_begin(a, fcinfo, decode_request);
	a->briefs = requests.said != NULL ? &heads : NULL;
	a->parts_are_sent = parts_are_sent;

	/* the peer counts on nothing that an earlier stream, or a call that has failed, has sent */
	if (!cvg_serving.streaming)
	{
		memset(&stream, 0, sizeof(stream));
		compressor.begun = false;
	}
	part_bytes = cvg_flight_heard(&stream.flight)->part_bytes;
	if ((!cvg_serving.streaming && !a->req.restart) ||
		!cvg_flight_request(&stream.flight, &a->req, cvg_boot_clock()))
		cvg_report_bad_request("request", CVG_E_MALFORMED, CVG_PROTOCOL_VERSION);

	/* this stays false if the call fails */
	cvg_serving.streaming = false;

	/* start again after what the peer has applied; it says which parts it still has */
	if (a->req.restart)
	{
		cvg_answer_restart(a);
		memcpy(stream.slots.held, a->req.held, sizeof(a->req.held));
		memset(stream.running, 0, sizeof(stream.running));
		stream.entry.nparts = 0;
	}
	heard = cvg_flight_heard(&stream.flight);
	cvg_request_record(a->db, &a->req, a->wants, heard->kick, heard->at);

	/* parts have arrived, so monitoring must not report the link as stalled */
	if (heard->part_bytes > part_bytes)
		cvg_figures_moved(a->db, cvg_serving.node_name, true);
	return c;
}

/*
 * converge.stream(): return messages with entries, one per row, until the peer's next call arrives.
 */
CVG_FUNCTION(converge_stream)
{
	FuncCallContext *funcctx;
	StreamCall	   *c;
	bytea	   *message;

	if (SRF_IS_FIRSTCALL())
	{
		MemoryContext old;

		funcctx = SRF_FIRSTCALL_INIT();
		old = MemoryContextSwitchTo(funcctx->multi_call_memory_ctx);
		funcctx->user_fctx = begin_call(fcinfo);
		MemoryContextSwitchTo(old);
	}
	funcctx = SRF_PERCALL_SETUP();
	c = funcctx->user_fctx;
	c->answer.call = fcinfo;
	while ((message = cvg_message_take(&c->answer.messages)) == NULL && !c->ended)
		go_on(c);

	/* hold no snapshot while the row is sent, since the client may be slow to read it */
	cvg_snapshot_give_back(fcinfo);
	if (message == NULL)
	{
		cvg_serving.streaming = true;
		cvg_serving.responding = false;
		cvg_answer_end();
		SRF_RETURN_DONE(funcctx);
	}
	if (c->answer.messages.bytes >= LARGE_ANSWER)
		cvg_figures_large_answer(c->answer.db, cvg_serving.node_name, c->answer.messages.bytes);
	if (c->answer.req.compress)
		message = cvg_message_compress(&compressor, message);
	SRF_RETURN_NEXT(funcctx, PointerGetDatum(message));
}
