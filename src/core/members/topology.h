/*-------------------------------------------------------------------------
 *
 * topology.h
 *	  Whether the nodes of a group still get one another's changes when some of them leave.
 *
 * Nodes relay changes, so a node gets those of all that a chain of links leads to.  A link counts
 * only if it works: an entry of converge.peers may have a wrong address, or a refused login.
 * A link to a node that is down cannot work, and is taken on trust; that node is assumed to have a
 * link back.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_TOPOLOGY_H
#define CVG_CORE_MEMBERS_TOPOLOGY_H

#include "core/base/base.h"

/* What a node says of its link to another one. */
typedef enum CvgLinkReport
{
	CVG_LINK_ABSENT,
	CVG_LINK_LISTED,
	CVG_LINK_WORKS
} CvgLinkReport;

typedef struct CvgLinkedNode
{
	bool		answered;		/* else its links are unknown */
	bool		witness;		/* it neither has nor relays changes */
	bool		leaves;
	CvgLinkReport *links;		/* to each node */
} CvgLinkedNode;

/* Find two nodes that stay, of which *to would stop getting the changes of *from. */
extern bool cvg_topology_find_cut(const CvgLinkedNode *nodes, int n, int *to, int *from);

#endif							/* CVG_CORE_MEMBERS_TOPOLOGY_H */
