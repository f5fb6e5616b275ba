/*-------------------------------------------------------------------------
 *
 * receive.h
 *	  The loop of a receiver: greet a peer, ask it for entries, apply what comes,
 *	  ask again.
 *
 * A state machine, as pass.h, which is the part of it that applies an answer:
 * "step" says what is to be done next, and whoever drives it tells what came of
 * that.  The server's receiver and the simulator's drive the same one.
 *
 *	 greet -> ask -> hear -> check -> (ask ahead) -> apply -> take -> pause -+
 *			   ^	  ^														 |
 *			   |	  +-- asked ahead, or the peer goes on --+				 |
 *			   +-------------------------------------------- (look for what lacks)
 *
 * When the peer has more than fits an answer, the next request is sent before
 * the answer at hand is applied; pass.h says when.  Its position says where to
 * go on, its progress acknowledges only what is applied and flushed here.  When
 * there is nothing more, the next request follows the application, so that the
 * acknowledgement is prompt; the peer then answers when it has something, at the
 * latest after the heartbeat interval.
 *
 * While entries come one after the other, a request for each few of them, with
 * its flush, would cost more than they do.  So a peer that can do it goes on: it
 * answers one request several times, each time when it has something new, and ends
 * that when it has had nothing for a moment, or has done so for a while (pace.h), or when
 * somebody there waits for an acknowledgement.  A later answer goes on after
 * the one before, as one that was asked for ahead does.  What was dropped of that one
 * therefore comes again only with the next request.
 *
 * What can come between.  A request speaks of one moment, and its answer comes at
 * another: other receivers have applied entries that are in it, or not yet
 * what it builds on.  Neither matters, since each entry is decided about when it
 * is tried.  What an answer says of members ("take") counts only once its
 * entries are applied, for it was made after them.  The peer may have become
 * another one, or may have been forgotten, between greeting and answer: that
 * is looked at ("check") with each.
 *
 * Crashes.  At no step is anything of this needed again.  Before the answer is
 * applied nothing has happened; after each commit progress says so.  What is
 * acknowledged in a request was flushed before it was sent.  A request that went
 * out and whose answer nobody hears is asked again, from progress.
 *
 * Errors.  Whatever fails and is not repeated by the pass ends the exchange.  The next
 * one begins anew, after a pause that grows with failures in a row, and with one
 * entry at a time.  Nothing is kept: no block, no position, no count.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_GOSSIP_RECEIVE_H
#define CVG_CORE_GOSSIP_RECEIVE_H

#include "core/gossip/pass.h"

typedef enum CvgReceiveStep
{
	CVG_RECEIVE_GREET = 0,		/* connect and greet; then set the rules of the pass */
	CVG_RECEIVE_ASK,			/* ahead: for what comes after the answer at hand */
	CVG_RECEIVE_HEAR,			/* the next answer: cvg_receive_answered() */
	CVG_RECEIVE_CHECK,			/* is the peer who it was, and may it still talk to us? */
	CVG_RECEIVE_APPLY,			/* drive the pass until it is idle */
	CVG_RECEIVE_TAKE,			/* what the head says of members */
	CVG_RECEIVE_PAUSE,			/* for wait_us */
	CVG_RECEIVE_LACK			/* does the peer keep back what it has?  cvg_lack_look() */
} CvgReceiveStep;

typedef struct CvgReceive
{
	CvgReceiveStep step;
	CvgPass		pass;
	bool		ahead;			/* the latest request goes, or went, out before an answer was applied */
	int64		wait_us;
	bool		more;			/* the peer has more than it has sent */
	bool		goes_on;		/* it answers the latest request once more */
	int64		asked_at;		/* the latest request, or answer if the peer goes on */
	int			barren;			/* answers in a row with nothing new */
	int64		pace_us;		/* from a request to the next answer that is looked at */
} CvgReceive;

/* A new exchange; failed, invalid: as for cvg_pass_init(). */
extern void cvg_receive_init(CvgReceive *r, bool failed, bool invalid);

/* An answer is complete; its units are in the pass.  more, goes_on: as its head says. */
extern void cvg_receive_answered(CvgReceive *r, bool more, bool goes_on);

/* Any other step was done.  now: wall clock. */
extern void cvg_receive_done(CvgReceive *r, int heartbeat_ms, int64 now);

#endif							/* CVG_CORE_GOSSIP_RECEIVE_H */
