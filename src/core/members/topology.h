/*-------------------------------------------------------------------------
 *
 * topology.h
 *	  Checking that the nodes of a group still get one another's changes after some of them leave.
 *
 * group/setup/may_leave.c collects the links of all nodes, and calls this before a node leaves.
 *
 * A *link* is the connection over which a node pulls changes from a peer.  Nodes relay changes,
 * except for a *witness*, which only votes and stores no data.  So a node gets those of every node
 * that a chain of links leads to.  A link counts only if it works, since an entry of converge.peers
 * may have a wrong address or a refused login.  A link to a node that is down cannot work, and
 * counts if it is configured; that node is assumed to have a link back.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_TOPOLOGY_H
#define CVG_CORE_MEMBERS_TOPOLOGY_H

#include "core/base/base.h"

/* What a node says of its link to another one. */
typedef enum CvgLinkReport
{
	CVG_LINK_ABSENT,			/* it has none */
	CVG_LINK_LISTED,			/* it is configured, but does not work now */
	CVG_LINK_WORKS
} CvgLinkReport;

/* One node of the group. */
typedef struct CvgLinkedNode
{
	bool		answered;		/* if not, its links are unknown */
	bool		witness;		/* it neither has nor relays changes */
	bool		leaves;			/* it is about to leave the group */
	CvgLinkReport *links;		/* its link to each node, by index */
} CvgLinkedNode;

/*
 * Would the departures disconnect two nodes that stay?  If so, return true and set *to to the index
 * of a node that would stop getting the changes of node *from.
 */
extern bool cvg_topology_find_cut(const CvgLinkedNode *nodes, int n, int *to, int *from);

#endif							/* CVG_CORE_MEMBERS_TOPOLOGY_H */
