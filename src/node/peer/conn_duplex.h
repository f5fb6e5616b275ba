/*-------------------------------------------------------------------------
 *
 * conn_duplex.h
 *	  A client connection to a peer's converge.relay(), on which both sides send packets.
 *
 * This is the connection that a node opens to a peer, another node, which cannot connect to it, as
 * when this node is behind NAT and so is an "inbound" peer there (see inbound.c).  It is in COPY
 * BOTH mode: the peer sends calls, and this node's worker (replication/serve/sender.c) sends their
 * results.  core/stream/relay.h describes the packets.
 *
 * Every failure is an ERROR.  The connection is closed only when the process exits.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_CONN_DUPLEX_H
#define CVG_PEER_CONN_DUPLEX_H

#include "node/compat.h"

#include "core/base/base.h"

typedef struct CvgDuplex CvgDuplex;

/*
 * Connect to the peer "name", and return the connection, in the current memory context.  A
 * connection through a pooler is refused.
 */
extern CvgDuplex *cvg_duplex_open(const char *name, const char *conninfo,
								  const char *application_name);

/* Return the role that we have connected as. */
extern const char *cvg_duplex_user(const CvgDuplex *d);

/* Call converge.relay() on the peer with the given argument, and wait until packets can be sent. */
extern void cvg_duplex_begin(CvgDuplex *d, CvgSlice request);

/* Send a packet, and wait until the socket has taken it. */
extern void cvg_duplex_send(CvgDuplex *d, CvgSlice packet);

/*
 * Get the next packet without waiting.  Its bytes are valid until the next call.  Returns false if
 * none has arrived.
 */
extern bool cvg_duplex_receive(CvgDuplex *d, CvgSlice *packet);

/* Wait until bytes arrive, the latch is set or the time is up.  Resets the latch. */
extern void cvg_duplex_wait(CvgDuplex *d, long timeout_ms);

/* Has the connection failed?  This tells its errors from those of the caller's other work. */
extern bool cvg_duplex_is_broken(const CvgDuplex *d);

#endif							/* CVG_PEER_CONN_DUPLEX_H */
