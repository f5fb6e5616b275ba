/*-------------------------------------------------------------------------
 *
 * retired_replicas.c
 *	  Replica ids that no node uses any more.
 *
 * A node gets a new replica id after a restore or failover.  replication/session/unique_values.c
 * asks here whether an id is gone for good, and the manager whether this node may reuse an old one.
 * This node can take back one of its former ids if no member needs it.  To find out, it greets the
 * members under that id.  A member that has removed the id, serves another node with it, or has
 * more of its entries than we do, turns us away or shows that by its progress; this works with all
 * releases.  A member that cannot be asked may need the id.  So all must be in converge.peers, and
 * must answer quickly, because sessions are waiting to write.
 *
 * A forgotten member is *settled* once all other members know that it was removed, and this node
 * has all that they have from it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/wire.h"
#include "core/members/membership.h"
#include "node/catalog/members.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "replication/reports/reports.h"

#define CONSENT_MS	3000

/*
 * Might a replica id be newer than the one that we know of its node?  That is so if we have never
 * heard from the id, and its node has not reported since the kick.  Takes CvgDb.lock.
 */
static bool
may_be_new(CvgDb *db, CvgSlice id, uint64 kick)
{
	const CvgOriginSlot *origin;
	bool		unasked = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	origin = cvg_origin_slot_by_name(db, id);
	if (origin == NULL || (origin->seq == 0 && origin->horizon == 0))
	{
		cvg_foreach_member(m, db)
			unasked |= cvg_member_has_data(m) && m->heard.kick < kick &&
				strcmp(m->node_name, db->node_name) != 0 &&
				cvg_is_incarnation(id, cvg_slice_cstring(m->node_name));
	}
	LWLockRelease(&db->lock);
	return unasked;
}

/*
 * Is a replica id gone for good, with no member holding entries of it that we lack?  Only reports
 * after the kick count, which the caller makes once it has seen the id.
 */
bool
cvg_incarnation_has_ended(CvgDb *db, const char *replica_id, uint64 kick)
{
	CvgSlice	id = cvg_slice_cstring(replica_id);
	int			nmembers;
	CvgMember  *members;
	CvgSlice	progress;

	/* a member may come back under a former id, and we need all that the reports have named */
	if (cvg_is_former_id(db, replica_id) || !cvg_covers_members(db, kick) ||
		may_be_new(db, id, kick))
		return false;
	members = cvg_members_known(db, &nmembers);
	progress = cvg_progress_clock(db);
	for (int i = 0; i < nmembers; i++)
	{
		const CvgReport *r = &members[i].report;

		if (cvg_slice_eq(r->replica_id, id))
			return (r->flags & CVG_REPORT_FORGOTTEN) != 0 &&
				cvg_member_settled(&members[i], members, nmembers, progress);
	}
	for (int i = 0; i < nmembers; i++)
	{
		const CvgReport *r = &members[i].report;

		if ((r->flags & CVG_REPORT_FORGOTTEN) == 0 &&
			((r->flags & CVG_REPORT_PARTIAL) != 0 ||
			 cvg_vclock_get(r->progress, id) > cvg_vclock_get(progress, id)))
			return false;
	}
	return true;
}

/* ----------------------------------------------------------------
 *		A former replica id of this node
 * ----------------------------------------------------------------
 */

/* Is each member among these peers, apart from this node and removed members? */
static bool
know_all(const CvgPeerSpec *peers, int npeers)
{
	uint64		n;
	const CvgMemberRow *members = cvg_member_rows(&n);

	for (uint64 i = 0; i < n; i++)
	{
		bool		found = members[i].forgotten ||
			strcmp(members[i].node_name, cvg_node_name) == 0;

		for (int j = 0; j < npeers && !found; j++)
			found = strcmp(peers[j].name, members[i].node_name) == 0;
		if (!found)
			return false;
	}
	return true;
}

/*
 * Greet all peers under a former replica id of this node, and return whether all of them allow its
 * reuse.  Returns false if a member cannot be asked.
 */
bool
cvg_members_let_take_back(const CvgFormerQuestion *question)
{
	CvgReport	self = {
		.node_name = cvg_slice_cstring(cvg_node_name),
		.replica_id = question->former.replica_id,
		.last_seq = question->former.seq,
		.progress = question->progress
	};
	CvgSlice	greeting =
		cvg_member_greeting(&self, (uint64) MyProcPid << 32 | (uint32) MyStartTimestamp | 1,
							question->past);
	CvgPeerSpec *peers;
	int			npeers = cvg_peers_now(&peers);
	bool		all = true;

	if (!cvg_exchange || npeers == 0 || !know_all(peers, npeers))
		return false;
	for (int i = 0; i < npeers && all; i++)
	{
		ErrorData  *error;
		CvgSlice	answer;
		CvgHello	hello;

		if (strcmp(peers[i].name, cvg_node_name) == 0)
			continue;
		answer = cvg_ask_peer(peers[i].name, peers[i].conninfo, "pg_converge manager",
							  "converge.hello", greeting, CONSENT_MS, &error);
		all = cvg_hello_decode(answer, &hello, NULL) == CVG_OK &&
			cvg_slice_eq(hello.node_name, cvg_slice_cstring(peers[i].name)) &&
			cvg_former_is_done_at(&question->former, question->latest, hello.progress,
								  question->progress);
		if (error != NULL)
			ereport(LOG,
					(errmsg("pg_converge: could not ask peer \"%s\" whether a former replica id of "
							"this node can be reused",
							peers[i].name),
					 errdetail("Reason: %s.", error->message),
					 errhint("The node uses a different replica id.")));
	}
	return all;
}
