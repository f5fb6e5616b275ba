/*-------------------------------------------------------------------------
 *
 * host_list.h
 *	  The syntax of converge.accept_peers.  Results are in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_HOST_LIST_H
#define CVG_PEER_HOST_LIST_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* The items (char *) of a list, which may be written like an array. */
extern List *cvg_host_list_items(const char *list);

/* Sentences about the first item that could match no host; NULL if there is none. */
extern char *cvg_host_list_problem(const char *list);

#endif							/* CVG_PEER_HOST_LIST_H */
