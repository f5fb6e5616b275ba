/*-------------------------------------------------------------------------
 *
 * same_group.h
 *	  Refusing connections to the nodes of another group.  core/members/group_id.h has the rules.
 *
 * Each group of nodes has an id, converge.group_id, and no node connects to a node that has
 * another.  A group from before 0.5.0 has to agree on an id while it runs; until then its ids are
 * not "final".  A node that has no final id yet adopts that of a peer, unless the peer is a
 * "stranger": it has the name of a member (a node of our group), but does not list this node in
 * converge.peers.
 *
 * connect.c calls these functions while it sets up a session.  Neither needs a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_SAME_GROUP_H
#define CVG_PEER_SAME_GROUP_H

#include "node/compat.h"

/*
 * Do we have to ask a peer with this group id whether it lists this node?  That is so if the answer
 * decides whether the peer is refused, and we know the peer as a member.  Takes CvgDb.lock.
 */
extern bool cvg_may_be_stranger(const char *peer, const char *group_id);

/* While this is set, the caller decides about a peer that has another final group id. */
extern bool cvg_other_group_is_checked_later;

/* Raise an ERROR if a peer with this group id belongs to another group. */
extern void cvg_check_same_group(const char *peer, const char *group_id, bool stranger);

/*
 * Return a query that tells a peer with this group id that our group has a member of its name, or
 * NULL if it has our id or is no member (group/members/candidacy.h).
 */
extern char *cvg_claim_query(const char *peer, const char *group_id);

/* Is this peer a member, and not just a configured one that has never answered? */
extern bool cvg_peer_is_member(const char *peer);

#endif							/* CVG_PEER_SAME_GROUP_H */
