/*-------------------------------------------------------------------------
 *
 * channel.h
 *	  A connection that a peer has opened to us, used to call that peer.  For conn.c only.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_CHANNEL_H
#define CVG_PEER_CHANNEL_H

#include "node/compat.h"

#include "core/base/base.h"

typedef struct CvgChannel CvgChannel;

/* Create a channel in a memory context of its own.  Arguments as for cvg_connector_create(). */
extern CvgChannel *cvg_channel_create(const char *name, const char *role, const char *function,
									  int timeout_ms);

/* Free it in any state, which ends the peer's session.  Never raises an error. */
extern void cvg_channel_free(CvgChannel *c);

/* As cvg_conn_poll_start().  ERROR if no connection is to be expected. */
extern bool cvg_channel_poll_open(CvgChannel *c, bool *has_function);

/* What the peer has said of itself.  The name of a function ends at a parenthesis, if any. */
extern const char *cvg_channel_encoding(const CvgChannel *c);
extern bool cvg_channel_has_function(const CvgChannel *c, const char *function);

/* Send a call, without waiting, and return its number.  They count from 1. */
extern int64 cvg_channel_call(CvgChannel *c, const char *function, CvgSlice arg);

/*
 * As cvg_conn_next(), for the calls up to last.  on_piece, or NULL, is called when a part of a long
 * row has arrived.
 */
extern bool cvg_channel_next(CvgChannel *c, int64 last, int timeout_ms, CvgSlice *row, int64 *call,
							 void (*on_piece) (void *arg), void *arg);

/* Is it waiting for a connection, or for the end of a call? */
extern bool cvg_channel_is_busy(const CvgChannel *c);

/* While it is, look again at least this often.  Packets also set the latch. */
#define CVG_CHANNEL_POLL_MS		20

#endif							/* CVG_PEER_CHANNEL_H */
