/*-------------------------------------------------------------------------
 *
 * receive.h
 *	  The state machine of a receiver: greet a peer, request entries, apply them, and repeat.
 *
 * The receiver pulls entries from one peer.  It sends *requests*, and the peer sends *answers*; all
 * of those on one connection are an *exchange*.  "step" says what to do next, and the driver does
 * that and reports the result.  The drivers are replication/receive/receiver.c and the simulator.
 * pass.h is the part that applies one answer.  It *drops* entries that cannot be applied yet, and
 * these must be requested again.
 *
 *	 greet -> ask -> hear -> check -> (ask ahead) -> apply -> take -> pause -+
 *			   ^	  ^														 |
 *			   |	  +-- asked ahead, or the peer goes on --+				 |
 *			   +-------------------------------------------- (look for what lacks)
 *
 * A peer of this release *streams* (flight.h): it sends without waiting for requests, and says with
 * each answer whether it wants one.  Answers that have piled up are applied as one.  The peer sends
 * nothing twice, so if entries had to be dropped, the next request restarts the stream.  Answers to
 * earlier requests that are still in flight are then *stale*: their entries would not follow those
 * that we have, and are skipped.
 *
 * A peer behind a pooler stops after an answer or a few.  If it has more than fits
 * into an answer, we *ask ahead*: the next request is sent before this answer is applied.  The
 * request's position says where to continue, while its progress acknowledges only what is applied
 * and flushed here.  Otherwise the request is sent after applying, so that the acknowledgement is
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
 * is tried.  The members' reports at the end of an answer count only once its entries are applied
 * ("take"), because they were written after those.  The peer may have changed its identity or been
 * removed since the greeting, so each answer is checked ("check").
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

/* What the driver has to do next.  Unless noted, it then calls cvg_receive_done(). */
typedef enum CvgReceiveStep
{
	CVG_RECEIVE_GREET = 0,		/* connect and greet; then set the rules of the pass */
	CVG_RECEIVE_ASK,			/* send a request; if "ahead", for what follows this answer */
	CVG_RECEIVE_HEAR,			/* read the next answer; then call cvg_receive_answered() */
	CVG_RECEIVE_CHECK,			/* check that the peer is still the same, and still accepted */
	CVG_RECEIVE_APPLY,			/* drive the pass until it is idle */
	CVG_RECEIVE_TAKE,			/* process the reports in the answer */
	CVG_RECEIVE_PAUSE,			/* sleep for wait_us */
	CVG_RECEIVE_LACK			/* check whether the peer has entries that it does not send:
								 * cvg_lack_look() */
} CvgReceiveStep;

/* The state of the machine. */
typedef struct CvgReceive
{
	CvgReceiveStep step;
	CvgPass		pass;
	bool		ahead;			/* the latest request asks ahead */
	int64		wait_us;		/* length of CVG_RECEIVE_PAUSE */
	bool		more;			/* the peer has more than it has sent */
	bool		goes_on;		/* it will answer the latest request once more */
	int64		asked_at;		/* time of the latest request, or answer if the peer goes on */
	int			barren;			/* answers in a row without a new entry */
	int64		pace_us;		/* least time from asked_at until we go on to the next answer */

	/* a stream; requests are numbered from 1 */
	bool		streams;		/* does the peer stream?  The driver sets it after the greeting */
	bool		restart;		/* the next request restarts it; the driver may set this too */
	int64		requests;		/* number of the latest request */
	int64		restarted;		/* number of the latest request that has restarted the stream */
	int64		requested_at;	/* time of the latest request */
	bool		stale;			/* the current answer is from before the restart */
} CvgReceive;

/*
 * Initialize the machine for a new exchange.  "failed" says that the previous one ended with an
 * error.
 */
extern void cvg_receive_init(CvgReceive *r, bool failed);

/*
 * Are the entries and parts in a message of the stream usable?  "request" is the number of the
 * request that the message answers.  Also sets r->stale, to the opposite.
 */
extern bool cvg_receive_accept(CvgReceive *r, int64 request);

/*
 * Report that CVG_RECEIVE_HEAR is done, and the answer's units are in r->pass.  "more" and goes_on
 * are from its CvgHead.
 */
extern void cvg_receive_answered(CvgReceive *r, bool more, bool goes_on);

/*
 * Report that a step other than CVG_RECEIVE_HEAR is done, and choose the next.  "now" is the wall
 * clock.
 */
extern void cvg_receive_done(CvgReceive *r, int heartbeat_ms, int64 now);

#endif							/* CVG_CORE_STREAM_RECEIVE_H */
