/*-------------------------------------------------------------------------
 *
 * requester.h
 *	  The other end of a call that returns rows until the next call arrives.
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
	 * Sleep until the next call arrives, the latch is set or the time is up; with 0, only look.
	 * Resets the latch and serves interrupts.  Returns whether the call is there, or the requester
	 * has gone.
	 */
	bool		(*wait) (long timeout_ms);
} CvgRequester;

/* The session's client, unless the process has put another one here. */
extern const CvgRequester *cvg_requester;

#endif							/* CVG_SERVE_REQUESTER_H */
