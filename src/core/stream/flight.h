/*-------------------------------------------------------------------------
 *
 * flight.h
 *	  What a stream has in flight: how much may be sent, and when to ask for an acknowledgement.
 *
 * The sender of a stream does not stop for requests.  They travel beside its answers, and each
 * says how many answers have arrived, and how many bytes may be on their way: the window.
 *
 * An answer that ends with 'H' asks for a request, and one that ends with 'G' does not (wire.h).
 * Every series of 'G' ends with an 'H' soon, an empty one if need be (pace.h).  So a sender whose
 * window is full always has a request to come.
 *
 * The window follows the pace at which the receiver takes answers.  A long line is kept full, yet
 * on a thin line, or before a slow receiver, only some seconds' worth is queued.  That bounds both
 * the wait of an urgent answer and what is sent in vain when a stream restarts.
 *
 * Bytes are counted before compression.  Times are microseconds of a clock that cannot be set.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_FLIGHT_H
#define CVG_CORE_STREAM_FLIGHT_H

#include "core/log/wire.h"

/* At most this many answers are in flight. */
#define CVG_MAX_IN_FLIGHT	256

/* ---- the sender ---- */

/* As of the end of an answer. */
typedef struct CvgFlightMark
{
	int64		bytes;			/* all that was sent, */
	int64		part_bytes;		/* and how much of it was parts of entries */
	uint64		kick;			/* a request that follows the answer is younger than this kick, */
	int64		at;				/* and than this time */
} CvgFlightMark;

/* Zeroes at the start of a connection. */
typedef struct CvgFlight
{
	int64		answers;
	int64		heard;			/* those that have arrived */
	int64		window;
	int64		since;			/* see cvg_follow() */
	int64		sent_at;		/* the last answer that was not empty */
	int64		deadline;		/* for the next answer; PG_INT64_MAX while a request is to come */
	CvgFlightMark marks[CVG_MAX_IN_FLIGHT + 1];
} CvgFlight;

/* Take in a request; false if it counts answers that were not sent. */
extern bool cvg_flight_request(CvgFlight *f, const CvgRequest *req, int64 now);

/* The mark of the last answer that has arrived. */
extern const CvgFlightMark *cvg_flight_heard(const CvgFlight *f);

/* May an empty answer be sent?  One with entries?  One with parts that may never commit? */
extern bool cvg_flight_may_answer(const CvgFlight *f);
extern bool cvg_flight_has_room(const CvgFlight *f);
extern bool cvg_flight_is_idle(const CvgFlight *f);

/*
 * An answer ends.  "answer" has its own bytes, not the totals.  "ask" says that a request is
 * wanted at once, and "gap" is as in pace.h.  Returns CvgHead.goes_on.
 */
extern bool cvg_flight_answered(CvgFlight *f, CvgFlightMark answer, bool ask, int64 gap);

/* ---- the receiver ---- */

typedef struct CvgWindow
{
	double		taken;			/* bytes of about the last two seconds ... */
	int64		at;				/* ... before this */
} CvgWindow;

/* Set window and max_bytes of a request.  "taken" has come since the last one. */
extern void cvg_window_request(CvgWindow *w, int64 taken, int64 pull_size, int64 now,
							   CvgRequest *req);

#endif							/* CVG_CORE_STREAM_FLIGHT_H */
