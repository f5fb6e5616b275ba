/*-------------------------------------------------------------------------
 *
 * group_id.h
 *	  Whether two nodes belong to the same group.
 *
 * A name and an address do not show that: a first node that is set up again has both.  So
 * create_group() draws an id, newcomers take it, and no node connects to one that has another.
 *
 * A group from before 0.5.0 has to agree on an id while it runs.  A node that has none *proposes*
 * one, and the smallest proposal spreads.  It becomes final on a node that has seen it on all
 * members.  A node's proposals only get smaller, so two cannot both become final.  Nodes that are
 * configured by hand propose nothing, because such groups may be linked up at any time.
 *
 * A node without a final id takes that of a peer, unless the peer is a *stranger*: it has a
 * member's name, but does not list this node as a peer.  test/sim/group_id.c has a model of this.
 *
 * An id is 32 hexadecimal digits, and begins with the time at which it was drawn, so that a node
 * that is restored from an old backup upsets nothing.  The empty string means that there is none.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_GROUP_ID_H
#define CVG_CORE_MEMBERS_GROUP_ID_H

#include "core/base/base.h"

#define CVG_GROUP_ID_DIGITS	32
#define CVG_GROUP_PROPOSED	" (proposed)"	/* follows an id that is not final */

typedef enum CvgGroupVerdict
{
	CVG_GROUP_KEEP,
	CVG_GROUP_ADOPT,			/* take the id of the peer */
	CVG_GROUP_REFUSE
} CvgGroupVerdict;

extern bool cvg_group_id_is_valid(const char *id);
extern bool cvg_group_id_is_final(const char *id);

/* What a node does about the id of a peer, which may be any text. */
extern CvgGroupVerdict cvg_group_meet(const char *ours, const char *theirs, bool stranger);

/* May our proposal become final?  "told" has what each other member has said last, or "". */
extern bool cvg_group_has_agreed(const char *ours, const char *const *told, int n);

#endif							/* CVG_CORE_MEMBERS_GROUP_ID_H */
