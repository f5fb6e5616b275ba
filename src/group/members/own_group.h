/*-------------------------------------------------------------------------
 *
 * own_group.h
 *	  Getting and keeping converge.group_id.  core/members/group_id.h has the rules.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_OWN_GROUP_H
#define CVG_GROUP_OWN_GROUP_H

#include "node/compat.h"

/* A new, final id; palloc'ed. */
extern char *cvg_group_id_draw(void);

/* For a receiver, outside a transaction: take the id of a peer that it has connected to, if due. */
extern void cvg_group_id_learn(const char *theirs);

/* Likewise for the facts that a peer has just told; also propose an id, or make it final. */
extern void cvg_group_id_agree(const char *facts);

#endif							/* CVG_GROUP_OWN_GROUP_H */
