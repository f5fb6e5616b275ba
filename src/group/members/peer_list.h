/*-------------------------------------------------------------------------
 *
 * peer_list.h
 *	  Editing converge.peers, and which addresses other nodes may add to it.
 *
 * All functions need a transaction, and allocate their results in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_PEER_LIST_H
#define CVG_GROUP_PEER_LIST_H

#include "node/compat.h"

#include "core/members/peers.h"

/* The entries (CvgPeerSpec *) as new sessions get them, including this node's own. */
extern List *cvg_peer_list(void);

/* The connection string of one entry; NULL if there is none. */
extern char *cvg_peer_list_find(const char *name);

/* Add or replace an entry, or remove it if conninfo is NULL.  Locks the database's settings. */
extern void cvg_peer_list_set(const char *name, const char *conninfo);

/* How this node would connect to a location: with the login that it uses for its other peers. */
extern char *cvg_peer_list_conninfo(const char *location);

/*
 * Does converge.accept_peers let the client of this session add this location?  vouched: it comes
 * from the member that this node was told to join, which is as good as a caller's own address.
 */
extern bool cvg_peer_list_accepts(const char *location, bool vouched);

/*
 * May the client of this session become a member under that name?  Yes if the name is listed, if
 * converge.accept_peers covers the client's address, or if the database is configured by hand.
 */
extern bool cvg_peer_list_admits(const char *name);

/*
 * Remove the entries of forgotten members, unless the list is kept by hand.  For the manager.
 * Returns false if it must be tried again, because somebody is changing settings.
 */
extern bool cvg_peer_list_prune(const char *const *forgotten, int n);

#endif							/* CVG_GROUP_PEER_LIST_H */
