/*-------------------------------------------------------------------------
 *
 * traffic.h
 *	  Counting the bytes that this node exchanges with each peer.
 *
 * The node that makes a call counts it and its rows, with the bytes that the protocol of PostgreSQL
 * adds.  Its receiver tells the peer the sums with each request, so both nodes count all calls.
 * None of these functions takes a lock, or raises an error.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_TRAFFIC_H
#define CVG_PEER_TRAFFIC_H

#include "node/compat.h"

#include "core/log/wire.h"

/* Count a call of a function, or a statement, that we send to a peer, and the end of its result. */
extern void cvg_traffic_call(const char *peer, bool relayed, const char *text, size_t arg_len);

/* Count a row of such a result. */
extern void cvg_traffic_row(const char *peer, bool relayed, size_t len);

/* Move the bytes of our calls that the peer has not been told of into a request. */
extern void cvg_traffic_tell(const char *peer, CvgRequest *req);

/* Count the bytes of the calls that a peer's request tells of. */
extern void cvg_traffic_take(const char *peer, const CvgRequest *req);

#endif							/* CVG_PEER_TRAFFIC_H */
