/*-------------------------------------------------------------------------
 *
 * channel.h
 *	  Calling a peer over a connection that this peer has opened to us.
 *
 * A peer is another node that this one replicates with.  An "inbound" peer can connect to us, but
 * we cannot connect to it, for example because it is behind NAT (see inbound.c).  It keeps an idle
 * connection open, whose backend here, the "relay", only passes packets on.  A channel takes that
 * connection, and calls the peer's functions through it.
 *
 * Only conn.c uses this file, to make an inbound peer look like any other.  Every failure is an
 * ERROR.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_CHANNEL_H
#define CVG_PEER_CHANNEL_H

#include "node/compat.h"

#include "core/base/base.h"

typedef struct CvgChannel CvgChannel;

/*
 * Create a channel in a memory context of its own; cvg_channel_poll_open() then opens it.  "name"
 * is the peer's, and "role" is the role that it has to connect as.  "function", or NULL, is the one
 * that the caller wants to call.  timeout_ms, or converge.connect_timeout if that is longer, limits
 * the wait for a connection.
 */
extern CvgChannel *cvg_channel_create(const char *name, const char *role, const char *function,
									  int timeout_ms);

/* Free a channel in any state, which ends its session with the peer.  Never raises an error. */
extern void cvg_channel_free(CvgChannel *c);

/*
 * Continue to open a channel, without waiting.  Returns true when it is open, and then sets
 * *has_function to whether the peer has the wanted function.  Raises an ERROR if no connection from
 * the peer is to be expected.
 */
extern bool cvg_channel_poll_open(CvgChannel *c, bool *has_function);

/* Return the name of the peer's database encoding, or NULL if the channel is not open yet. */
extern const char *cvg_channel_encoding(const CvgChannel *c);

/*
 * Has the peer listed this function when the channel was opened?  An argument list in parentheses
 * after the name is ignored.
 */
extern bool cvg_channel_has_function(const CvgChannel *c, const char *function);

/*
 * Send a call of a function with one bytea argument, without waiting.  Returns the number of the
 * call; the first is 1.
 */
extern int64 cvg_channel_call(CvgChannel *c, const char *function, CvgSlice arg);

/*
 * Get the next result row of the calls up to number "last": set *row to its palloc'ed bytes, and
 * *call to the number of its call.  Returns false when those calls have ended; if timeout_ms is 0,
 * also when no row has arrived yet.  Otherwise, receiving nothing for timeout_ms is an ERROR.
 * on_piece, unless it is NULL, is called whenever a part of a long row has arrived.
 */
extern bool cvg_channel_next(CvgChannel *c, int64 last, int timeout_ms, CvgSlice *row, int64 *call,
							 void (*on_piece) (void *arg), void *arg);

/* Is the channel waiting for a connection, or for the end of a call? */
extern bool cvg_channel_is_busy(const CvgChannel *c);

/* Poll a busy channel at least this often.  Arriving packets also set the latch. */
#define CVG_CHANNEL_POLL_MS		20

#endif							/* CVG_PEER_CHANNEL_H */
