/*-------------------------------------------------------------------------
 *
 * receive.h
 *	  The loop of a receiver: greet a peer, ask it for entries, apply what comes,
 *	  ask again.
 *
 * This is a state machine like pass.h, which is the part of it that applies an answer.  "step" says
 * what to do next, and the driver reports the result.  The server's receiver and the simulator's
 * drive the same machine.
 *
 *	 greet -> ask -> hear -> check -> (ask ahead) -> apply -> take -> pause -+
 *			   ^	  ^														 |
 *			   |	  +-- asked ahead, or the peer goes on --+				 |
 *			   +-------------------------------------------- (look for what lacks)
 *
 * A peer of this release *streams* (flight.h): it sends without waiting for requests, and says with
 * each answer whether it wants one.  Answers that have piled up are applied as one.  It sends
 * nothing twice, so if entries had to be dropped, the next request restarts the stream.  The
 * answers to earlier requests that are still on their way are then stale: their entries would not
 * follow ours, and are passed over.
 *
 * An older peer, or one behind a pooler, stops after an answer or a few.
 * If it has more than fits into an answer, the next request goes out before this answer is applied.
 * Its position says where to continue, while its progress acknowledges only what is applied and
 * flushed here.  Otherwise the request follows the application, so that the acknowledgement is
 * prompt.  The peer then answers when it has something, or after the heartbeat interval.
 *
 * While entries come one after the other, a request and a flush for every few would cost more than
 * they do.  So a peer may *go on*: it answers one request several times, whenever it has something
 * new.  It stops after a short silence, after a while (pace.h), or when somebody there waits for an
 * acknowledgement.  Each such answer continues the previous one, so entries that were dropped come
 * again only after the next request.
 *
 * Concurrency.  By the time an answer comes, other receivers may have applied its entries, or may
 * not yet have applied their dependencies.  Neither matters, since each entry is admitted when it
 * is tried.  What an answer says about members counts only once its entries are applied ("take"),
 * because it was written after them.  The peer may have changed its identity or been forgotten
 * since the greeting, so each answer is checked ("check").
 *
 * Crashes.  No state of this machine needs to survive.  Each commit records its progress, and a
 * request acknowledges only what is flushed.  A request whose answer is lost is made again, from
 * progress.
 *
 * Errors.  A failure that the pass does not retry ends the exchange.  The next one starts afresh,
 * with one entry per transaction, after a pause that grows with consecutive failures.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_RECEIVE_H
#define CVG_CORE_STREAM_RECEIVE_H

#include "core/stream/pass.h"

typedef enum CvgReceiveStep
{
	CVG_RECEIVE_GREET = 0,		/* connect and greet; then set the rules of the pass */
	CVG_RECEIVE_ASK,			/* ahead: for what comes after the answer at hand */
	CVG_RECEIVE_HEAR,			/* the next answer: cvg_receive_answered() */
	CVG_RECEIVE_CHECK,			/* is the peer who it was, and may it still talk to us? */
	CVG_RECEIVE_APPLY,			/* drive the pass until it is idle */
	CVG_RECEIVE_TAKE,			/* take in the head's reports */
	CVG_RECEIVE_PAUSE,			/* for wait_us */
	CVG_RECEIVE_LACK			/* does the peer keep back what it has?  cvg_lack_look() */
} CvgReceiveStep;

typedef struct CvgReceive
{
	CvgReceiveStep step;
	CvgPass		pass;
	bool		ahead;			/* the latest request goes, or went, out before an answer was
								 * applied */
	int64		wait_us;
	bool		more;			/* the peer has more than it has sent */
	bool		goes_on;		/* it answers the latest request once more */
	int64		asked_at;		/* the latest request, or answer if the peer goes on */
	int			barren;			/* answers in a row with nothing new */
	int64		pace_us;		/* from a request to the next answer that is looked at */

	/* a stream; requests are numbered from 1 */
	bool		streams;		/* set by the driver when it has greeted */
	bool		restart;		/* the next request restarts it; the driver may set this too */
	int64		requests;
	int64		restarted;		/* the latest request that did */
	int64		requested_at;
	bool		stale;			/* the answer at hand is */
} CvgReceive;

/* A new exchange; failed: as for cvg_pass_init(). */
extern void cvg_receive_init(CvgReceive *r, bool failed);

/* A message of a stream has come, made after this request.  Are its entries and parts of use? */
extern bool cvg_receive_takes(CvgReceive *r, int64 request);

/* An answer is complete; its units are in the pass.  more, goes_on: as its head says. */
extern void cvg_receive_answered(CvgReceive *r, bool more, bool goes_on);

/* Any other step was done.  now: wall clock. */
extern void cvg_receive_done(CvgReceive *r, int heartbeat_ms, int64 now);

#endif							/* CVG_CORE_STREAM_RECEIVE_H */
