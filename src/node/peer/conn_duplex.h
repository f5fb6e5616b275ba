/*-------------------------------------------------------------------------
 *
 * conn_duplex.h
 *	  A client connection to a peer's converge.relay(), on which both sides send packets.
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

/* Connect.  The result is in the current memory context.  name is the peer's. */
extern CvgDuplex *cvg_duplex_open(const char *name, const char *conninfo,
								  const char *application_name);

/* The role that we have connected as. */
extern const char *cvg_duplex_user(const CvgDuplex *d);

/* Call converge.relay(), and wait until packets can be sent. */
extern void cvg_duplex_begin(CvgDuplex *d, CvgSlice request);

/* Send a packet, and wait until the socket has taken it. */
extern void cvg_duplex_send(CvgDuplex *d, CvgSlice packet);

/* Get a packet, which is valid until the next call; false if none has arrived. */
extern bool cvg_duplex_receive(CvgDuplex *d, CvgSlice *packet);

/* Wait until bytes arrive, the latch is set or the time is up.  Resets the latch. */
extern void cvg_duplex_wait(CvgDuplex *d, long timeout_ms);

/* Has one of these functions failed? */
extern bool cvg_duplex_is_broken(const CvgDuplex *d);

#endif							/* CVG_PEER_CONN_DUPLEX_H */
