/*-------------------------------------------------------------------------
 *
 * ring.h
 *	  Consistent hashing: choosing the nodes that own a key.
 *
 * Each node has 150 points on a ring of 64-bit numbers, and a key has one point.  The nodes that
 * follow the key's point are its *owners*; a datacenter, and then a rack, that has no owner yet is
 * preferred.  Nodes that know the same members and locations compute the same ring, and a new
 * member changes the owners of only its part of the keys.
 *
 * The ring does not place data: all nodes keep all rows.  It lets every node name the same few
 * nodes for a key, without asking anybody.  For key-value stores, the owners are the nodes that
 * must confirm a write and are asked in a read (storage/log/key_owners.c).  So reads and writes of
 * a key meet on the same nodes.  shards/map.c uses the ring too, to choose one of a list of names.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_RING_H
#define CVG_CORE_MEMBERS_RING_H

#include "core/base/base.h"

#define CVG_RING_POINTS	150		/* of each node */

/* A node and its location. */
typedef struct CvgRingNode
{
	CvgSlice	name;			/* at most CVG_MAX_REPLICA_ID bytes */
	CvgSlice	datacenter;		/* may be empty */
	CvgSlice	rack;			/* within the datacenter */
} CvgRingNode;

/* One of a node's points. */
typedef struct CvgRingPoint
{
	uint64		at;				/* position on the ring */
	int			node;			/* index into CvgRing.nodes */
} CvgRingPoint;

/* A ring, which points to the caller's arrays. */
typedef struct CvgRing
{
	int			nnodes;
	const CvgRingNode *nodes;
	int			npoints;
	CvgRingPoint *points;		/* ascending */
} CvgRing;

/*
 * Build the ring of these nodes.  "points" must have room for CVG_RING_POINTS per node.  Both
 * arrays must live as long as the ring.
 */
extern void cvg_ring_make(CvgRing *ring, const CvgRingNode *nodes, int nnodes,
						  CvgRingPoint *points);

/*
 * Store the indexes of a key's owners in "owners", in order of preference.  Returns their number,
 * which is "copies" unless there are fewer nodes.
 */
extern int	cvg_ring_owners(const CvgRing *ring, CvgSlice key, int copies, int *owners);

/* Return the fraction of all keys whose first owner is this node. */
extern double cvg_ring_share(const CvgRing *ring, int node);

#endif							/* CVG_CORE_MEMBERS_RING_H */
