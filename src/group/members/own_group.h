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

/* Return a new, final group id; palloc'ed. */
extern char *cvg_group_id_generate(void);

/*
 * Adopt the id of a peer that a receiver has connected to, if the rules say so.  Call outside a
 * transaction.
 */
extern void cvg_group_id_learn(const char *peer, const char *theirs);

/*
 * Adopt the id in a peer's facts (JSON), or propose an id, or make ours final, as the rules say.
 * Call outside a transaction.
 */
extern void cvg_group_id_agree(const char *facts);

#endif							/* CVG_GROUP_OWN_GROUP_H */
