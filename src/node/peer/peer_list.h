/*-------------------------------------------------------------------------
 *
 * peer_list.h
 *	  Editing converge.peers, and which addresses other nodes may add to it.
 *
 * All functions need a transaction, and allocate their results in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_PEER_LIST_H
#define CVG_PEER_PEER_LIST_H

#include "node/compat.h"

#include "core/members/peers.h"

/* Return the entries (CvgPeerSpec *) as new sessions get them, including this node's own. */
extern List *cvg_peer_list(void);

/* Return those entries, followed by the ones that the server lists for converge.auto_join. */
extern List *cvg_peer_list_with_wish(void);

/* Remember the role of this peer, or with NULL of each, if it is inbound in one of those lists. */
extern void cvg_peer_list_note_roles(const char *name);

/* Store a member as removed, and shut its roles out.  Call after cvg_member_rows_lock(). */
extern void cvg_member_expel(const char *name, const char *replica_id);

/* Return the connection string of the named node, or NULL if it is not listed. */
extern char *cvg_peer_list_find(const char *name);

/* Add or replace an entry, or remove it if conninfo is NULL.  Locks the database's settings. */
extern void cvg_peer_list_set(const char *name, const char *conninfo);

/*
 * Return a connection string for a location, with the login that this node uses for its other
 * peers.
 */
extern char *cvg_peer_list_conninfo(const char *location);

/*
 * Does converge.accept_peers let the client of this session add this location?  vouched: it comes
 * from the member that this node was told to join, which is as good as a caller's own address.
 */
extern bool cvg_peer_list_accepts(const char *location, bool vouched);

/*
 * May the client of this session become a member under that name?  Yes if the name is listed, if
 * converge.accept_peers covers the client's address, or if the database is manually configured.
 */
extern bool cvg_peer_list_admits(const char *name);

/*
 * Remove the entries of removed members, unless converge.accept_peers is empty, which means that
 * the list is kept manually.  For the manager.  Returns false if it must be tried again, because
 * somebody is changing settings.
 */
extern bool cvg_peer_list_prune(const char *const *forgotten, int n);

#endif							/* CVG_PEER_PEER_LIST_H */
