/*-------------------------------------------------------------------------
 *
 * group_id.h
 *	  Deciding whether two nodes belong to the same group.
 *
 * A *group* is the nodes that replicate with one another, its *members*.  A name and an address do
 * not show who belongs to it: a first node that is set up again has both.  So create_group()
 * generates a group id, joining nodes adopt it, and no node connects to one that has another id.
 * node/peer/same_group.c checks connections, and group/members/own_group.c maintains the node's own
 * id.
 *
 * A group from before 0.5.0 has to agree on an id while it runs.  A node that has none *proposes*
 * one, and the smallest proposal spreads.  It becomes *final* on a node that has seen it on all
 * members.  A node's proposals only get smaller, so two cannot both become final.  Nodes whose
 * peers were configured by hand propose nothing, because their groups may be connected to each
 * other at any time.
 *
 * A node without a final id adopts that of a peer, unless the peer is a *stranger*: it has a
 * member's name, but does not list this node as a peer.  test/sim/group_id.c has a model of this.
 *
 * An id is 32 hexadecimal digits.  It begins with the time at which it was generated, so a node
 * that is restored from an old backup makes a larger proposal, which displaces nothing.  The empty
 * string means that there is no id.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_GROUP_ID_H
#define CVG_CORE_MEMBERS_GROUP_ID_H

#include "core/base/base.h"

#define CVG_GROUP_ID_DIGITS	32
#define CVG_GROUP_PROPOSED	" (proposed)"	/* follows an id that is not final */

/* What a node does when it learns the group id of a peer. */
typedef enum CvgGroupVerdict
{
	CVG_GROUP_KEEP,				/* accept the peer, and keep our id */
	CVG_GROUP_ADOPT,			/* accept the peer, and adopt its id */
	CVG_GROUP_REFUSE			/* the peer is of another group, or its id is invalid */
} CvgGroupVerdict;

/* Is the text a final id, a proposed id, or empty? */
extern bool cvg_group_id_is_valid(const char *id);

/* Is this valid id final, that is, neither proposed nor empty? */
extern bool cvg_group_id_is_final(const char *id);

/* Return when a valid id was generated, or 0 if it is empty. */
extern CvgStamp cvg_group_id_stamp(const char *id);

/* Compare our group id with a peer's, and return what to do.  "theirs" may be any text. */
extern CvgGroupVerdict cvg_group_id_verdict(const char *ours, const char *theirs, bool stranger);

/*
 * May our proposal become final, because all n other members have it too?  told[i] is the id that a
 * member has last reported, or "".
 */
extern bool cvg_group_has_agreed(const char *ours, const char *const *told, int n);

#endif							/* CVG_CORE_MEMBERS_GROUP_ID_H */
