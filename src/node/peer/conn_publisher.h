/*-------------------------------------------------------------------------
 *
 * conn_publisher.h
 *	  Asking the publisher of a logical replication subscription, which need not have pg_converge.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_CONN_PUBLISHER_H
#define CVG_PEER_CONN_PUBLISHER_H

#include "node/compat.h"

/*
 * Connect, run a query, and return its first value, palloc'ed.  Returns NULL if there is none, if
 * anything fails, or after a few seconds, since the caller may have tables locked.
 */
extern char *cvg_ask_publisher(const char *conninfo, const char *query);

#endif							/* CVG_PEER_CONN_PUBLISHER_H */
