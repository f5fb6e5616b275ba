/*-------------------------------------------------------------------------
 *
 * same_group.h
 *	  Refusing connections to the nodes of another group.  core/members/group_id.h has the rules.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_SAME_GROUP_H
#define CVG_PEER_SAME_GROUP_H

#include "node/compat.h"

/* Does it matter whether a peer with this converge.group_id lists this node?  Takes CvgDb.lock. */
extern bool cvg_may_be_stranger(const char *peer, const char *group_id);

/* ERROR if the peer belongs to another group.  Neither function needs a transaction. */
extern void cvg_check_same_group(const char *peer, const char *group_id, bool stranger);

#endif							/* CVG_PEER_SAME_GROUP_H */
