/*-------------------------------------------------------------------------
 *
 * flight.c
 *	  Flow control of a stream: how much may be sent, and when to ask for an acknowledgement.
 *
 * flight.h explains answers, requests and the window, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/stream/flight.h"

#include "core/stream/pace.h"

/* So many of the answers in flight are kept for empty ones, which carry reports. */
#define RESERVED_ANSWERS	64

/* A requester cannot make us wait longer than this. */
#define MAX_WAIT_MS			3600000

/* The window is between one and so many times converge.pull_size, and never above the limit. */
#define MAX_WINDOW_PULLS	32
#define MAX_WINDOW			(256 * 1024 * 1024)

/* The period over which the receiver's rate is measured. */
#define WINDOW_MEMORY_US	2000000.0

/* One answer takes at most this part of the window. */
#define ANSWERS_PER_WINDOW	8

/* Bytes that have come quickly count at most this many times toward the window. */
#define MAX_GROWTH			12

/* The totals of the answer with this number. */
#define TOTALS(f, answer)		((f)->totals[(answer) % lengthof((f)->totals)])

bool
cvg_flight_request(CvgFlight *f, const CvgRequest *req, int64 now)
{
	if (req->heard < f->heard || req->heard > f->answers)
		return false;
	f->heard = req->heard;
	f->window = req->window;

	/* a series of answers keeps its own deadline */
	if (f->since == 0)
		f->deadline = now + Min(req->wait_ms, MAX_WAIT_MS) * INT64CONST(1000);
	return true;
}

const CvgFlightTotals *
cvg_flight_heard(const CvgFlight *f)
{
	return &TOTALS(f, f->heard);
}

/* Return the bytes of the answers that have been sent, but not acknowledged. */
static int64
bytes_in_flight(const CvgFlight *f)
{
	Assert(f->heard <= f->answers && f->answers - f->heard <= CVG_MAX_IN_FLIGHT);
	return TOTALS(f, f->answers).bytes - TOTALS(f, f->heard).bytes;
}

bool
cvg_flight_may_answer(const CvgFlight *f)
{
	return f->answers - f->heard < CVG_MAX_IN_FLIGHT;
}

bool
cvg_flight_has_room(const CvgFlight *f)
{
	return f->answers - f->heard < CVG_MAX_IN_FLIGHT - RESERVED_ANSWERS &&
		bytes_in_flight(f) < f->window;
}

bool
cvg_flight_is_idle(const CvgFlight *f)
{
	return cvg_flight_has_room(f) && bytes_in_flight(f) <= f->window / 4;
}

bool
cvg_flight_answered(CvgFlight *f, CvgFlightTotals answer, bool ask, int64 gap)
{
	/* cvg_follow() lets a series go on for a limited time, and sets its start and next deadline */
	bool		goes_on = answer.bytes > 0 && !ask &&
		cvg_follow(&f->since, f->sent_at, answer.at, gap, &f->deadline);

	Assert(cvg_flight_may_answer(f));
	if (answer.bytes > 0)
		f->sent_at = answer.at;
	if (!goes_on)
	{
		f->since = 0;
		f->deadline = PG_INT64_MAX;
	}
	answer.bytes += TOTALS(f, f->answers).bytes;
	answer.part_bytes += TOTALS(f, f->answers).part_bytes;
	f->answers++;
	TOTALS(f, f->answers) = answer;
	return goes_on;
}

void
cvg_window_request(CvgWindow *w, int64 taken, int64 pull_size, int64 now, CvgRequest *req)
{
	double		elapsed = (double) Max(now - w->at, 1);
	double		at_pace = (double) taken * Min(WINDOW_MEMORY_US / elapsed, MAX_GROWTH);

	w->taken = w->taken * Max(1 - elapsed / WINDOW_MEMORY_US, 0) + (double) taken;
	w->at = now;

	/*
	 * Each answer that is consumed makes room for itself and two more.  If it has come quickly, it
	 * makes room for as many as come in two seconds at that rate.  So a network link with a long
	 * round trip is full after two round trips.
	 */
	req->window = pull_size + (int64) Max(2 * w->taken, at_pace);
	req->window = Min(req->window, Min(pull_size * MAX_WINDOW_PULLS, MAX_WINDOW));
	req->max_bytes = Min(req->window / ANSWERS_PER_WINDOW, pull_size);
}
