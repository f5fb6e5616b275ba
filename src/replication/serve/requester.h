/*-------------------------------------------------------------------------
 *
 * requester.h
 *	  The caller of converge.stream(), as the function sees it.
 *
 * converge.stream() sends our change log to another node, and returns rows until the next call
 * arrives.  Its caller, the *requester*, is usually the session's client.  In a *sender*, our
 * worker for a node that cannot connect to us (sender.c), it is at the other end of a connection
 * that this node has opened.  This interface hides the difference.
 *
 * The client uses libpq's pipeline mode, and sends nothing after such a call before the next one
 * (cvg_conn_queue_open()).  So any input is the sign to return.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SERVE_REQUESTER_H
#define CVG_SERVE_REQUESTER_H

#include "node/compat.h"

typedef struct CvgRequester
{
	/* Send the rows that have been returned so far. */
	void		(*flush) (void);

	/*
	 * Sleep until the next call arrives, the latch is set or the timeout has passed; with 0, do not
	 * sleep.  Resets the latch and serves interrupts.  Returns true if the next call has arrived,
	 * or the requester has disconnected.
	 */
	bool		(*wait) (long timeout_ms);
} CvgRequester;

/* The requester of this process: the session's client, unless sender.c has replaced it. */
extern const CvgRequester *cvg_requester;

#endif							/* CVG_SERVE_REQUESTER_H */
