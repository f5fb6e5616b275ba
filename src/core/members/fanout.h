/*-------------------------------------------------------------------------
 *
 * fanout.h
 *	  To which of its peers a node keeps links, if not to all.
 *
 * Each node's report lists its links (gossip.h), so every node has a map of the group that is a few
 * heartbeats old.  The manager calls cvg_fanout_choose() with that map several times a second.  A
 * node wants a link with a peer for one of these reasons.
 *
 * It has *chosen* the peer, as one of its best "fanout" peers.  The best are near, not crowded, and
 * linked with us already, above all by their own choice; of the others, those with few links.  So
 * nodes have little more than "fanout" links, which form a random graph whose diameter grows as
 * log N.  Two *gateways* of each datacenter also choose peers in other datacenters.
 *
 * The link is a *bridge*: without it, the peer's changes would have no *short* way to us, one of
 * little more than log N links.  Only chosen links, and those of a higher *rank*, count as another
 * way.  All nodes agree on the ranks, so if several drop links at once, a spanning tree remains.
 *
 * The peer *keeps* its link with us for one of these two reasons, and we link back.
 *
 * We *visit* the peer, because the map has no such way from it: it may be down, or on an island.
 * A link that joins an island is a bridge, and stays.  If all are reached, we visit a random peer
 * now and then, which also shows whether it is nearer than the ones we have.
 *
 * A link that is no longer wanted *lingers* for a few heartbeats.  By then the map shows what the
 * other nodes have decided at the same time, and other links bring what this one brought.
 *
 * A node passes on only what it has applied.  If it cannot apply, it reports that it is *stuck*.
 * It is then chosen only for want of others, and ways may begin at it, but do not lead through it.
 * If most nodes are stuck, the cause is not theirs and other links cannot help, so that is ignored.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_FANOUT_H
#define CVG_CORE_MEMBERS_FANOUT_H

#include "core/members/gossip.h"

/* Values of converge.fanout, besides a number of links. */
#define CVG_FANOUT_AUTO		(-1)
#define CVG_FANOUT_ALL		0

/* With CVG_FANOUT_AUTO, up to so many nodes are all linked, and more have this fan-out. */
#define CVG_FULL_MESH_NODES	8
#define CVG_USUAL_FANOUT	3

/* In heartbeats: how long a link lingers, and the mean time between visits to a random peer. */
#define CVG_LINGER_HEARTBEATS	6
#define CVG_VISIT_HEARTBEATS	600

/* What is known of our own link with a node. */
typedef enum CvgOwnLink
{
	CVG_OWN_LINK_BARRED,		/* we cannot open one: the node is not listed, paused or inbound */
	CVG_OWN_LINK_IDLE,			/* there is none, or it is being opened */
	CVG_OWN_LINK_FAILED,		/* the node has not answered lately */
	CVG_OWN_LINK_WORKS
} CvgOwnLink;

/* What is remembered of a peer from one decision to the next.  It begins as zeroes. */
typedef struct CvgLinkChoice
{
	bool		wanted;			/* the link is to run */
	uint8		remark;			/* CVG_REMARK_CHOSEN and CVG_REMARK_KEEPS, for our reports */
	int64		needed_at;		/* when there last was a reason for it */
	int64		lost_at;		/* since when the map has had no short way from it, or 0 */
	int64		visited_at;		/* when the present visit began, or 0 */
} CvgLinkChoice;

/* A node with data, on the map. */
typedef struct CvgMapNode
{
	uint64		hash;			/* of its name */
	int			datacenter;
	bool		is_up;			/* it has reported lately; if not, its remarks do not count */
	CvgOwnLink	link;
	bool		is_near;		/* a round trip to it was measured, and was short */
	bool		may_try;		/* the pause after the last failure of our link is over */
	CvgLinkChoice choice;
	bool		is_stuck;		/* by its own report */
} CvgMapNode;

/* The group as one node sees it.  Times are in microseconds. */
typedef struct CvgLinkMap
{
	int			n;
	CvgMapNode *nodes;			/* the first is this node */
	uint8	   *remarks;		/* [i * n + j]: what node i says about node j */
	int64		now;
	int64		heartbeat;
	uint32		random;			/* any 32 random bits */
} CvgLinkMap;

/* Return how many links a node wants that can open them to so many peers; 0 if it wants all. */
extern int	cvg_fanout_of(int setting, int peers);

/*
 * Update the choice for each node.  *visited_at is when the last visit began, and is kept
 * for the next call; it begins as 0.
 */
extern void cvg_fanout_choose(CvgLinkMap *map, int fanout, int64 *visited_at);

/*
 * Set via[i] to the node whose link with us is on a shortest way from node i, or to -1 if there is
 * no way.  That is i itself if our own link with it works.
 */
extern void cvg_fanout_routes(const CvgLinkMap *map, int *via);

/*
 * Is this node to report that it is stuck?  "stalled" is for how long one of its links has had a
 * transaction at hand without getting any further, or 0.  *until is kept for the next call, and
 * begins as 0.
 */
extern bool cvg_fanout_is_stuck(int64 *until, int64 stalled, int64 now, int64 heartbeat);

/* Whether the link that should bring an origin's entries is doubted.  It begins as zeroes. */
typedef struct CvgDoubt
{
	int64		here;			/* the origin's last entry that was applied when ... */
	int64		behind_at;		/* ... another peer was first seen to have more; or 0 */
	int64		until;			/* that peer is asked for the origin until then */
} CvgDoubt;

/*
 * Is a peer to be asked for an origin although another link should bring it?  It is for a while if
 * it has had entries for a heartbeat, of which none has come.  "here" and "there" are the progress
 * of this node and of the peer.
 */
extern bool cvg_route_is_doubted(CvgDoubt *doubt, int64 here, int64 there, int64 now,
								 int64 heartbeat);

#endif							/* CVG_CORE_MEMBERS_FANOUT_H */
