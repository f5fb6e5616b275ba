/*-------------------------------------------------------------------------
 *
 * receive.c
 *	  The state machine of a receiver: greet a peer, request entries, apply them, and repeat.
 *
 * receive.h shows the steps and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/stream/receive.h"

/* After this many answers in a row without a new entry, we begin to pause between answers. */
#define BARREN_FREE			8

/* The pause after an empty answer. */
#define EMPTY_PAUSE_US		250

/*
 * After answers with known entries, pauses grow to this or to the heartbeat, whichever is longer.
 */
#define BARREN_PAUSE_MAX_MS	100

void
cvg_receive_init(CvgReceive *r, bool failed)
{
	memset(r, 0, sizeof(*r));
	cvg_pass_init(&r->pass, failed);
	r->restart = true;
}

bool
cvg_receive_accept(CvgReceive *r, int64 request)
{
	r->stale = request < r->restarted;
	return !r->stale;
}

/*
 * Make the next step the reading of an answer.  If that answer continues the previous one, tell the
 * pass so: entries that were dropped from the previous one then leave a harmless gap.
 */
static void
expect_answer(CvgReceive *r)
{
	cvg_pass_reset(&r->pass, !r->streams && (r->ahead || r->goes_on));
	r->step = CVG_RECEIVE_HEAR;
}

/* Start the pass over the current answer, and make driving it the next step. */
static void
begin_apply(CvgReceive *r, int64 now)
{
	cvg_pass_start(&r->pass, now);
	r->step = CVG_RECEIVE_APPLY;
}

void
cvg_receive_answered(CvgReceive *r, bool more, bool goes_on)
{
	Assert(r->step == CVG_RECEIVE_HEAR);
	r->more = more;
	r->pass.backlog = r->streams && (more || r->stale);
	r->goes_on = goes_on;
	r->step = CVG_RECEIVE_CHECK;
}

/*
 * Choose how to get the next answer: just read it if one is coming anyway, or else send a request.
 */
static void
next_answer(CvgReceive *r, int heartbeat_ms, int64 now)
{
	/* whatever the peer says, send a request for a restart, and at least once per heartbeat */
	if (r->streams && (r->restart || now - r->requested_at > heartbeat_ms * INT64CONST(1000)))
		r->goes_on = false;
	if (r->goes_on)
		r->asked_at = now;
	if (r->ahead || r->goes_on)
		expect_answer(r);
	else
		r->step = CVG_RECEIVE_ASK;
}

/*
 * Count an answer without new entries, and return the least time from its request until we go on to
 * the next answer.
 *
 * A peer with nothing new waits before it answers, unless somebody there waits for our next
 * request.  So an empty answer is always followed up quickly.  A peer that keeps sending entries
 * that we have must not keep us busy, so those pauses grow.  They do not in a stream: there, such
 * entries were brought by another link while they were in flight, and new ones wait behind them.
 */
static int64
update_pace(CvgReceive *r, int heartbeat_ms)
{
	r->barren = r->pass.applied > 0 ? 0 : Min(r->barren, BARREN_FREE + 15) + 1;
	if (r->barren <= BARREN_FREE)
		return 0;
	if (r->pass.nunits == 0 || r->streams)
		return EMPTY_PAUSE_US;
	return Min(1 << (r->barren - BARREN_FREE), Max(heartbeat_ms, BARREN_PAUSE_MAX_MS)) *
		INT64CONST(1000);
}

/*
 * Choose the step after an answer is done: pause for the rest of r->pace_us, check for entries that
 * the peer does not send, or get the next answer.
 */
static void
keep_pace(CvgReceive *r, int heartbeat_ms, int64 now)
{
	/* a clock that was set back must not lengthen the pause */
	if (r->asked_at > now)
		r->asked_at = now;
	r->wait_us = r->pace_us - (now - r->asked_at);
	if (r->wait_us > 0)
		r->step = CVG_RECEIVE_PAUSE;
	else if (!r->pass.ahead && !r->more && !r->stale)
		r->step = CVG_RECEIVE_LACK;
	else
		next_answer(r, heartbeat_ms, now);
}

void
cvg_receive_done(CvgReceive *r, int heartbeat_ms, int64 now)
{
	switch (r->step)
	{
		case CVG_RECEIVE_GREET:
			r->step = CVG_RECEIVE_ASK;
			break;
		case CVG_RECEIVE_LACK:
			next_answer(r, heartbeat_ms, now);
			break;
		case CVG_RECEIVE_ASK:
			r->asked_at = r->requested_at = now;
			r->requests++;
			if (r->restart)
				r->restarted = r->requests;
			r->restart = r->goes_on = false;
			if (r->ahead)
				begin_apply(r, now);
			else
				expect_answer(r);
			break;
		case CVG_RECEIVE_HEAR:
			Assert(false);
			break;
		case CVG_RECEIVE_CHECK:
			r->ahead = !r->streams && !r->goes_on && cvg_pass_may_ask_ahead(&r->pass, r->more);
			if (r->ahead)
				r->step = CVG_RECEIVE_ASK;
			else
				begin_apply(r, now);
			break;
		case CVG_RECEIVE_APPLY:
			Assert(r->pass.step == CVG_PASS_IDLE);

			/* a stream sends dropped entries again only after a restart */
			r->restart |= cvg_pass_has_dropped(&r->pass);
			r->step = CVG_RECEIVE_TAKE;
			break;
		case CVG_RECEIVE_TAKE:
			r->pace_us = update_pace(r, heartbeat_ms);
			keep_pace(r, heartbeat_ms, now);
			break;
		case CVG_RECEIVE_PAUSE:
			keep_pace(r, heartbeat_ms, now);
			break;
	}
}
