/*-------------------------------------------------------------------------
 *
 * flight.h
 *	  Flow control of a stream: how much may be sent, and when to ask for an acknowledgement.
 *
 * In a stream, the sender (replication/serve/stream.c) sends *answers* with entries.  The receiver
 * (replication/receive/stream.c) sends *requests*.  The sender does not stop for requests.  They
 * travel at the same time as its answers, and each says how many answers have arrived, and how many
 * bytes may be in flight: the *window*.
 *
 * An answer that ends with the message 'H' asks for a request, and one that ends with 'G' does not
 * (wire.h).  Every series of 'G' answers soon ends with an 'H' answer, an empty one if need be
 * (pace.h).  So a sender whose window is full can always expect a request.
 *
 * The window follows the rate at which the receiver consumes answers.  A network link with a long
 * round trip is kept full, yet on a slow one, or with a slow receiver, only some seconds' worth of
 * data is queued.  That bounds both the delay of an urgent answer and what is sent in vain when a
 * stream restarts.
 *
 * Bytes are counted before compression.  Times are microseconds of a monotonic clock.
 *
 * An answer may end with reports, so even an empty one is of use.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_FLIGHT_H
#define CVG_CORE_STREAM_FLIGHT_H

#include "core/log/wire.h"

/* At most this many answers are in flight. */
#define CVG_MAX_IN_FLIGHT	256

/* ---- the sender ---- */

/* The sender's position at the end of an answer. */
typedef struct CvgFlightTotals
{
	int64		bytes;			/* all bytes sent so far */
	int64		part_bytes;		/* of those, the bytes of parts of large entries */
	uint64		kick;			/* the kick counter (members/heard.h) at the answer */
	int64		at;				/* its time.  A request that acknowledges the answer is newer than
								 * both */
} CvgFlightTotals;

/* The sender's state.  It is all zeroes at the start of a connection. */
typedef struct CvgFlight
{
	int64		answers;		/* number of answers sent */
	int64		heard;			/* number of answers acknowledged */
	int64		window;			/* in bytes, from the latest request */
	int64		since;			/* when the current series of 'G' answers began, or 0 */
	int64		sent_at;		/* time of the last answer that was not empty */
	int64		deadline;		/* when the next answer is due; PG_INT64_MAX if we wait for a
								 * request */
	CvgFlightTotals totals[CVG_MAX_IN_FLIGHT + 1];	/* ring buffer, by number of answer */
} CvgFlight;

/*
 * Record the acknowledgement and window of a request.  Returns false if the request is invalid: it
 * acknowledges answers that were not sent, or fewer than before.
 */
extern bool cvg_flight_request(CvgFlight *f, const CvgRequest *req, int64 now);

/* Return the totals of the last answer that the receiver has acknowledged. */
extern const CvgFlightTotals *cvg_flight_heard(const CvgFlight *f);

/* May another answer be sent, if only an empty one? */
extern bool cvg_flight_may_answer(const CvgFlight *f);

/* Has the window room for an answer with entries? */
extern bool cvg_flight_has_room(const CvgFlight *f);

/* Is so little in flight that we may send parts of a transaction that has not committed yet? */
extern bool cvg_flight_is_idle(const CvgFlight *f);

/*
 * Record the end of an answer.  Returns true if another answer may follow without a request, which
 * is CvgHead.goes_on.
 *
 * "answer" has the bytes of this answer alone, not the totals.  "ask" says that a request is wanted
 * at once, and "gap" is the interval between answers (pace.h).
 */
extern bool cvg_flight_answered(CvgFlight *f, CvgFlightTotals answer, bool ask, int64 gap);

/* ---- the receiver ---- */

/* The rate at which the receiver consumes answers. */
typedef struct CvgWindow
{
	double		taken;			/* bytes consumed in about the two seconds before "at" */
	int64		at;				/* time of the last request */
} CvgWindow;

/*
 * Set "window" and max_bytes of a request.  "taken" is the number of bytes consumed since the last
 * request, and pull_size is converge.pull_size in bytes.
 */
extern void cvg_window_request(CvgWindow *w, int64 taken, int64 pull_size, int64 now,
							   CvgRequest *req);

#endif							/* CVG_CORE_STREAM_FLIGHT_H */
