/*-------------------------------------------------------------------------
 *
 * receive.c
 *	  The loop of a receiver.
 *
 *-------------------------------------------------------------------------
 */
#include "core/stream/receive.h"

/* After this many answers in a row with nothing new, there are pauses. */
#define BARREN_FREE			8

/*
 * The pause after an empty answer, and the least limit for the pause after one with known entries.
 */
#define EMPTY_PAUSE_US		250
#define BARREN_PAUSE_MAX_MS	100

void
cvg_receive_init(CvgReceive *r, bool failed)
{
	memset(r, 0, sizeof(*r));
	cvg_pass_init(&r->pass, failed);
	r->restart = true;
}

bool
cvg_receive_takes(CvgReceive *r, int64 request)
{
	r->stale = request < r->restarted;
	return !r->stale;
}

/* Wait for the next answer, which may lack entries that were dropped from the previous one. */
static void
hear(CvgReceive *r)
{
	cvg_pass_reset(&r->pass, !r->streams && (r->ahead || r->goes_on));
	r->step = CVG_RECEIVE_HEAR;
}

static void
apply(CvgReceive *r, int64 now)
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

static void
next_answer(CvgReceive *r, int heartbeat_ms, int64 now)
{
	/* whatever the peer says, it hears from us once in a heartbeat */
	if (r->streams && (r->restart || now - r->requested_at > heartbeat_ms * INT64CONST(1000)))
		r->goes_on = false;
	if (r->goes_on)
		r->asked_at = now;
	if (r->ahead || r->goes_on)
		hear(r);
	else
		r->step = CVG_RECEIVE_ASK;
}

/*
 * How long after its request should the next answer be looked at?  A peer with nothing new waits
 * before it says so, unless somebody there waits for our next request, so an empty answer is always
 * followed up quickly.  A peer that keeps sending entries that we have must not keep us busy, so
 * those pauses grow.  Not in a stream, where they are what another link has brought while they were
 * in flight, and what follows them waits.
 */
static int64
pace_us(CvgReceive *r, int heartbeat_ms)
{
	r->barren = r->pass.applied > 0 ? 0 : Min(r->barren, BARREN_FREE + 15) + 1;
	if (r->barren <= BARREN_FREE)
		return 0;
	if (r->pass.nunits == 0 || r->streams)
		return EMPTY_PAUSE_US;
	return Min(1 << (r->barren - BARREN_FREE), Max(heartbeat_ms, BARREN_PAUSE_MAX_MS)) *
		INT64CONST(1000);
}

static void
keep_pace(CvgReceive *r, int heartbeat_ms, int64 now)
{
	/* a clock that was set back does not make it longer */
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
				apply(r, now);
			else
				hear(r);
			break;
		case CVG_RECEIVE_HEAR:
			Assert(false);
			break;
		case CVG_RECEIVE_CHECK:
			r->ahead = !r->streams && !r->goes_on && cvg_pass_may_ask_ahead(&r->pass, r->more);
			if (r->ahead)
				r->step = CVG_RECEIVE_ASK;
			else
				apply(r, now);
			break;
		case CVG_RECEIVE_APPLY:
			Assert(r->pass.step == CVG_PASS_IDLE);
			r->restart |= cvg_pass_has_dropped(&r->pass);
			r->step = CVG_RECEIVE_TAKE;
			break;
		case CVG_RECEIVE_TAKE:
			r->pace_us = pace_us(r, heartbeat_ms);
			keep_pace(r, heartbeat_ms, now);
			break;
		case CVG_RECEIVE_PAUSE:
			keep_pace(r, heartbeat_ms, now);
			break;
	}
}
