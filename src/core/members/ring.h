/*-------------------------------------------------------------------------
 *
 * ring.h
 *	  Which nodes answer for a key: consistent hashing.
 *
 * Each node has 150 points on a ring of 64-bit numbers, and a key has one.  The nodes that follow
 * the key's point answer for it, preferring a datacenter, and then a rack, that is not chosen yet.
 * Nodes that know the same members and places have the same ring, and a new member changes the
 * answer only for its share of the keys.
 *
 * All nodes keep all rows.  The ring says who must confirm and who is asked.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_RING_H
#define CVG_CORE_MEMBERS_RING_H

#include "core/base/base.h"

#define CVG_RING_POINTS	150		/* of each node */

typedef struct CvgRingNode
{
	CvgSlice	name;
	CvgSlice	datacenter;		/* equal ones are together; may be empty */
	CvgSlice	rack;			/* within the datacenter */
} CvgRingNode;

typedef struct CvgRingPoint
{
	uint64		at;
	int			node;
} CvgRingPoint;

typedef struct CvgRing
{
	int			nnodes;
	const CvgRingNode *nodes;
	int			npoints;
	CvgRingPoint *points;		/* ascending */
} CvgRing;

/* points has room for CVG_RING_POINTS of each node; both arrays are the caller's. */
extern void cvg_ring_make(CvgRing *ring, const CvgRingNode *nodes, int nnodes,
						  CvgRingPoint *points);

/*
 * The nodes that answer for a key, as indexes, in the order of preference; returns how
 * many: copies, or all that there are.
 */
extern int	cvg_ring_owners(const CvgRing *ring, CvgSlice key, int copies, int *owners);

/* The part of all keys that a node answers for first. */
extern double cvg_ring_share(const CvgRing *ring, int node);

#endif							/* CVG_CORE_MEMBERS_RING_H */
