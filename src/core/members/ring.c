/*-------------------------------------------------------------------------
 *
 * ring.c
 *	  Consistent hashing: choosing the nodes that own a key.
 *
 * ring.h describes the ring and the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/ring.h"

#include <xxhash.h>

/* Return the position of a node's point with this number.  All releases must compute the same. */
static uint64
hash_point(CvgSlice name, int number)
{
	char		text[CVG_MAX_REPLICA_ID + 16];
	int			len = snprintf(text, sizeof(text), "%.*s:%d", (int) name.len,
							   (const char *) name.data, number);

	Assert(name.len <= CVG_MAX_REPLICA_ID);
	return XXH3_64bits(text, len);
}

/* qsort() comparator: order points by position, and then by node. */
static int
compare_points(const void *a, const void *b)
{
	const CvgRingPoint *x = a;
	const CvgRingPoint *y = b;

	if (x->at != y->at)
		return x->at < y->at ? -1 : 1;
	return x->node - y->node;
}

void
cvg_ring_make(CvgRing *ring, const CvgRingNode *nodes, int nnodes, CvgRingPoint *points)
{
	*ring = (CvgRing) {.nnodes = nnodes,.nodes = nodes,.points = points};
	for (int i = 0; i < nnodes; i++)
	{
		for (int k = 0; k < CVG_RING_POINTS; k++)
			points[ring->npoints++] = (CvgRingPoint) {hash_point(nodes[i].name, k), i};
	}
	qsort(points, ring->npoints, sizeof(CvgRingPoint), compare_points);
}

/* Return the index of the first point at or after a position, wrapping around at the end. */
static int
find_point(const CvgRing *ring, uint64 at)
{
	int			low = 0;
	int			high = ring->npoints;

	while (low < high)
	{
		int			middle = low + (high - low) / 2;

		if (ring->points[middle].at < at)
			low = middle + 1;
		else
			high = middle;
	}
	return low == ring->npoints ? 0 : low;
}

/*
 * Return a penalty for adding "node" to the n owners chosen so far.  It grows with the owners in
 * the node's datacenter and, less strongly, with those in its rack.
 */
static int
crowding(const CvgRing *ring, int node, const int *owners, int n)
{
	int			together = 0;
	int			next_to = 0;

	for (int i = 0; i < n; i++)
	{
		if (!cvg_slice_eq(ring->nodes[owners[i]].datacenter, ring->nodes[node].datacenter))
			continue;
		together++;
		next_to += cvg_slice_eq(ring->nodes[owners[i]].rack, ring->nodes[node].rack);
	}
	return together * (ring->nnodes + 1) + next_to;
}

/* Store the indexes of all nodes in "order", as they follow the point "from" on the ring. */
static void
follow_ring(const CvgRing *ring, int from, int *order)
{
	bool	   *seen = palloc0(sizeof(bool) * ring->nnodes);
	int			n = 0;

	Assert(from >= 0 && from < ring->npoints);
	for (int i = from; n < ring->nnodes; i = i + 1 == ring->npoints ? 0 : i + 1)
	{
		int			node = ring->points[i].node;

		if (!seen[node])
			order[n++] = node;
		seen[node] = true;
	}
	pfree(seen);
}

int
cvg_ring_owners(const CvgRing *ring, CvgSlice key, int copies, int *owners)
{
	int			wanted = Min(copies, ring->nnodes);
	int		   *order;

	if (wanted <= 0)
		return 0;
	order = palloc(sizeof(int) * ring->nnodes);
	follow_ring(ring, find_point(ring, XXH3_64bits(key.data, key.len)), order);

	/* take the first of the least crowded nodes each time; -1 marks those that are taken */
	for (int n = 0; n < wanted; n++)
	{
		int			best = 0;
		int			least = PG_INT32_MAX;

		for (int i = 0; i < ring->nnodes && least > 0; i++)
		{
			int			here = order[i] < 0 ? PG_INT32_MAX : crowding(ring, order[i], owners, n);

			if (here < least)
				best = i;
			least = Min(least, here);
		}
		owners[n] = order[best];
		order[best] = -1;
	}
	pfree(order);
	return wanted;
}

double
cvg_ring_share(const CvgRing *ring, int node)
{
	double		share = 0;

	for (int i = 0; i < ring->npoints; i++)
	{
		uint64		before = ring->points[i == 0 ? ring->npoints - 1 : i - 1].at;

		if (ring->points[i].node == node)
			share += (double) (ring->points[i].at - before);
	}

	/* the circumference is 2^64 */
	return share / 18446744073709551616.0;
}
