/*-------------------------------------------------------------------------
 *
 * key_owners.c
 *	  Finding the nodes that own a key of a key-value store.
 *
 * A write to a store (api/replicate/store.c) waits only for a few nodes, the *owners* of its key.
 * All nodes still keep all rows, but a read then knows which few to ask.  Owners are chosen by
 * consistent hashing, on a *ring* of the nodes (core/members/ring.h), so that all nodes choose the
 * same ones, and a new node changes the owners of only some keys.  commit_wait.h declares the
 * functions.
 *
 * The ring is built from this node, from all other nodes (*members*) that store data and were not
 * removed, reachable or not, and from the datacenters and racks in converge.topology.  A backend
 * caches the ring until the members or that setting change.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "storage/log/attach.h"
#include "storage/log/commit_wait.h"

#define MAX_NODES	(CVG_MAX_MEMBERS + 1)

/* This backend's ring, and the versions that it was built from. */
static struct CachedRing
{
	CvgDb	   *db;
	uint64		members_version;
	uint32		topology_version;
	CvgRing		ring;
	CvgRingNode nodes[MAX_NODES];
	int			members[MAX_NODES]; /* of each node: index in CvgMemberTable, or CVG_SELF */
	char		names[MAX_NODES][CVG_NAME_LEN];
	CvgRingPoint points[MAX_NODES * CVG_RING_POINTS];
}		   *known = NULL;

/* Set node i of the cached ring, with the datacenter and rack that converge.topology gives it. */
static void
add_node(int i, const char *name, int member)
{
	CvgRingNode *node = &known->nodes[i];

	Assert(i < MAX_NODES);
	known->members[i] = member;
	strlcpy(known->names[i], name, CVG_NAME_LEN);
	*node = (CvgRingNode) {.name = cvg_slice_cstring(known->names[i])};
	for (int k = 0; k < cvg_topology.nlocations; k++)
	{
		const CvgNodeLocation *location = &cvg_topology.locations[k];

		if (strcmp(location->node, name) == 0)
		{
			node->datacenter = cvg_slice_cstring(location->datacenter);
			node->rack = cvg_slice_cstring(location->rack);
		}
	}
}

/* Return the ring of the currently known nodes.  It is valid until the next call. */
const CvgRing *
cvg_ring(CvgDb *db)
{
	uint64		version;
	int			n = 0;

	cvg_await_members(db);
	version = cvg_members_version(db);
	if (known != NULL && known->db == db && known->members_version == version &&
		known->topology_version == cvg_topology_version)
		return &known->ring;
	if (known == NULL)
		known = MemoryContextAllocZero(TopMemoryContext, sizeof(struct CachedRing));
	known->db = NULL;			/* in case of an error */
	LWLockAcquire(&db->lock, LW_SHARED);
	add_node(n++, db->node_name, CVG_SELF);
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		if (cvg_member_counts(&cvg_db_members(db)->slots[i]))
			add_node(n++, cvg_db_members(db)->slots[i].node_name, i);
	}
	LWLockRelease(&db->lock);
	cvg_ring_make(&known->ring, known->nodes, n, known->points);
	known->members_version = version;
	known->topology_version = cvg_topology_version;
	known->db = db;
	return &known->ring;
}

/*
 * Fill in *owners with up to "copies" owners of a key, in order of preference.  Each is an index in
 * the shared table of members, or CVG_SELF for this node.
 */
void
cvg_owners(CvgDb *db, CvgSlice key, int copies, CvgOwners *owners)
{
	owners->n = cvg_ring_owners(cvg_ring(db), key, copies, owners->members);

	/* convert the ring's node numbers to member indexes */
	for (int i = 0; i < owners->n; i++)
		owners->members[i] = known->members[owners->members[i]];
}
