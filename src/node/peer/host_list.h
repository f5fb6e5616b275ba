/*-------------------------------------------------------------------------
 *
 * host_list.h
 *	  Parsing and checking the setting converge.accept_peers.
 *
 * The setting lists the hosts that this node may connect to when it learns of a new node.  An item
 * is a host name, an address, a domain such as .example.com, a network such as 10.1.0.0/16, a
 * socket directory, "caller" (the host that the calling session is connected from) or "all".
 * node/peer/peer_list.c matches hosts against the items.
 *
 * Results are in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_HOST_LIST_H
#define CVG_PEER_HOST_LIST_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/*
 * Split a list into its items (char *).  Commas and white space separate them; quotes and braces do
 * too, so that the list may be written like an array.
 */
extern List *cvg_host_list_items(const char *list);

/* Return a message about the first item that could never match a host, or NULL if all are valid. */
extern char *cvg_host_list_problem(const char *list);

#endif							/* CVG_PEER_HOST_LIST_H */
