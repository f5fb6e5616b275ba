/*-------------------------------------------------------------------------
 *
 * pull.c
 *	  converge.follow(): a peer acknowledges, and gets what it does
 *	  not have.
 *
 * It serves peers that connect through a pooler; others use stream.c.
 *
 * Following.  A request costs more than an answer, because of its flush and its reports.  So under steady load
 * follow() gives several answers to one request.  Each ends with a head, and the requester applies it while we
 * wait for more.  It acknowledges when we end the series: soon (core/stream/pace.h), and at once after a kick or
 * when a commit waits for other nodes (cvg_commits_wait()).  The series also ends if this node gets another replica id,
 * which the requester has to check first.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/stream/pace.h"
#include "node/backend/varlena.h"
#include "node/backend/wait_event.h"
#include "node/peer/callers.h"
#include "node/sql/release_snapshot.h"
#include "replication/serve/answer.h"
#include "replication/serve/request.h"
#include "replication/serve/requester.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/* A requester cannot make us wait longer than this. */
#define MAX_WAIT_MS		3600000

/* A response in the making; lives in the function's multi-call memory. */
typedef struct Response
{
	CvgAnswer	answer;
	bool		finished;

	bool		goes_on;		/* the answer that was made last is not the last one */
	TimestampTz since;			/* see cvg_follow() */
	TimestampTz deadline;		/* to wait for more */
} Response;

/* One part of the spilled entry that was sent last. */
static void
queue_part(Response *rs)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());

	cvg_message_put_part(&rs->answer.messages, snapshot);
	UnregisterSnapshot(snapshot);
}

/* May another answer to this request follow? */
static bool
may_go_on(Response *rs)
{
	CvgAnswer  *a = &rs->answer;

	return a->db->origin == a->own_origin && !cvg_answer_is_urgent(a, true) &&
		cvg_follow(&rs->since, cvg_serving.sent_at, GetCurrentTimestamp(), cvg_serving.gap_us, &rs->deadline);
}

/* What ends an answer. */
static void
queue_head(Response *rs)
{
	bool		more = cvg_answer_has_more(&rs->answer);

	rs->goes_on = rs->answer.messages.bytes > 0 && !more && may_go_on(rs);
	rs->finished = !rs->goes_on;
	cvg_serving.responding = rs->goes_on;
	cvg_answer_put_head(&rs->answer, more, rs->goes_on);
}

/* Wait until there is something to say; see the head of answer.c. */
static void
wait_for_news(Response *rs)
{
	CvgAnswer  *a = &rs->answer;
	int64		most_ms = Min(a->req.wait_ms, MAX_WAIT_MS) + CVG_FOLLOW_MAX * cvg_serving.gap_us / 1000;

	cvg_answer_pace(a);
	for (;;)
	{
		long		left;

		/* scans may use condition variables too, so prepare every time */
		ConditionVariablePrepareToSleep(&a->db->news);
		cvg_check_serving(a->db, false);
		if (cvg_answer_look(a) || cvg_answer_is_urgent(a, rs->goes_on))
			break;
		left = cvg_left_ms(rs->deadline, GetCurrentTimestamp(), most_ms);
		if (left <= 0)
			break;
		cvg_snapshot_give_back(a->call);
		(void) ConditionVariableTimedSleep(&a->db->news, left,
										   cvg_wait_event(CVG_WAIT_PULL));
	}
	ConditionVariableCancelSleep();
}

static Response *
begin_response(FunctionCallInfo call)
{
	Response   *rs = palloc0(sizeof(Response));
	CvgAnswer  *a = &rs->answer;

	cvg_answer_begin(a, call, cvg_follow_decode);
	cvg_answer_restart(a);
	cvg_serving.streaming = false;
	cvg_request_record(a->db, &a->req, a->wants, cvg_serving.kick, cvg_serving.head_at);
	rs->deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(),
											   Min(a->req.wait_ms, MAX_WAIT_MS));
	wait_for_news(rs);
	return rs;
}

/* Queue what comes next; the head ends the answer. */
static void
go_on(Response *rs)
{
	CvgAnswer  *a = &rs->answer;

	if (rs->goes_on)
	{
		cvg_requester->flush();
		wait_for_news(rs);
		rs->goes_on = false;
	}
	if (a->messages.n > 0)
		 /* queued */ ;
	else if (cvg_message_has_parts(&a->messages))
		queue_part(rs);
	else if (a->more || a->messages.bytes >= a->req.max_bytes || !cvg_answer_add_entries(a))
		queue_head(rs);
}

CVG_FUNCTION(follow)
{
	FuncCallContext *funcctx;
	Response   *rs;
	bytea	   *message;

	if (SRF_IS_FIRSTCALL())
	{
		MemoryContext old;

		cvg_check_peer("follow");
		funcctx = SRF_FIRSTCALL_INIT();
		old = MemoryContextSwitchTo(funcctx->multi_call_memory_ctx);
		funcctx->user_fctx = begin_response(fcinfo);
		MemoryContextSwitchTo(old);
	}
	funcctx = SRF_PERCALL_SETUP();
	rs = funcctx->user_fctx;
	rs->answer.call = fcinfo;
	message = cvg_message_take(&rs->answer.messages);
	if (message == NULL && !rs->finished)
	{
		go_on(rs);
		message = cvg_message_take(&rs->answer.messages);
	}

	/* the client may take its time to read it */
	cvg_snapshot_give_back(fcinfo);
	if (message == NULL)
	{
		cvg_answer_end();
		SRF_RETURN_DONE(funcctx);
	}
	SRF_RETURN_NEXT(funcctx, PointerGetDatum(message));
}
