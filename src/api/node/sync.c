/*-------------------------------------------------------------------------
 *
 * sync.c
 *	  converge.wait_for_sync(): wait until the other nodes have our changes, and we have theirs.
 *
 * We wait for every node that is connected to this one, in either direction.  Its *reports* say how
 * many of our transactions it has applied, and the number (*seq*) of its own last transaction.  A
 * working link in one direction proves nothing about the other direction, which may be stuck on an
 * error or a lock.
 *
 * To get fresh reports we call cvg_kick().  That ends every long poll that peers have open here,
 * and their next requests carry reports.  Peers that do not pull from us report with their next
 * answers, within two heartbeats.  We are done when each node has sent a report after the kick that
 * covers our commits, and we have applied the transactions that the report announces.
 *
 * An *order* tells the manager that a commit has changed our settings or peers.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xlog.h"
#include "core/base/backoff.h"
#include "core/log/incarnation.h"
#include "core/members/gossip.h"
#include "lib/stringinfo.h"
#include "node/backend/result_rows.h"
#include "node/backend/wait_event.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/report_requests.h"
#include "node/sql/release_snapshot.h"
#include "replication/session/read_wait.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "utils/timestamp.h"

/* Whether a node is connected to this one. */
typedef enum Contact
{
	CONTACT_NONE = 0,
	CONTACT_UNDECIDED,			/* connecting for the first time */
	CONTACT_YES
} Contact;

/*
 * Return whether our link to a peer is up; "peer" may be NULL.  A link that failed after the peer
 * had answered our handshake ("greeted") counts as up: the peer is there, we lack some of its
 * changes, and we will retry.
 */
static Contact
link_contact(const CvgPeerSlot *peer)
{
	if (peer == NULL || peer->paused || !cvg_exchange)
		return CONTACT_NONE;
	if (peer->state == CVG_PEER_STREAMING || peer->greeted)
		return CONTACT_YES;
	return peer->failures == 0 && peer->last_error_at == 0 ? CONTACT_UNDECIDED : CONTACT_NONE;
}

/* Return whether a member is connected.  With a fan-out, a peer may be so through other nodes. */
static Contact
member_contact(CvgDb *db, const CvgMemberSlot *m)
{
	const CvgPeerSlot *peer = cvg_peer_slot(db, m->node_name);

	if (m->server_pid != 0 || (cvg_exchange && cvg_peer_is_relayed(db, m)))
		return CONTACT_YES;
	if (peer == NULL || !peer->optional || !cvg_exchange)
		return link_contact(peer);

	/* just after our start, its first report may be on its way */
	return m->received_at == 0 &&
			!cvg_has_passed(cvg_db_reset_at(db), cvg_boot_clock(),
							cvg_heartbeat_interval_ms + CVG_SILENT_MS) ?
		CONTACT_UNDECIDED :
		CONTACT_NONE;
}

/*
 * Does a member have transactions that this node wrote under an earlier replica id, and has lost,
 * as by a restore from a backup?
 */
static bool
has_our_lost_entries(CvgDb *db, const CvgMemberSlot *m)
{
	Assert(LWLockHeldByMe(&db->lock));
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		const CvgOriginSlot *origin = &cvg_db_origins(db)->slots[i];

		if (origin->id != 0 && origin->id != db->origin && m->progress[i] > origin->seq &&
			cvg_is_incarnation(cvg_slice_cstring(origin->replica_id),
							   cvg_slice_cstring(db->node_name)))
			return true;
	}
	return false;
}

/*
 * Return a phrase that says why we still wait for a connected member; NULL if each of us has the
 * other's changes.  own_seq is our last commit that it must have, and its report must be newer than
 * "kick".
 */
static const char *
why_behind(CvgDb *db, const CvgMemberSlot *m, int64 own_seq, uint64 kick)
{
	const CvgOriginSlot *origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(m->replica_id));
	int			own = cvg_own_slot(db);

	Assert(LWLockHeldByMe(&db->lock));
	if (m->witness || cvg_standing(db)->witness)
		return NULL;			/* no changes pass between the two */
	if (own >= 0 && m->progress[own] < own_seq)
		return "has not applied all changes of this node";
	if ((origin != NULL ? origin->seq : 0) < m->last_seq || has_our_lost_entries(db, m))
		return "has changes that this node has not applied";
	if ((m->status & CVG_STATUS_REFRESHES) != 0)
		return "has yet to refresh a materialized view";
	return m->heard.kick < kick ? "has not answered yet" : NULL;
}

/*
 * Put a description of what we still wait for into "behind", which is empty if we are done.
 * Returns whether any member is connected.  "orders" is cvg_orders_given() at the start of the
 * wait: the manager must have followed that many orders before the list of members counts.
 */
static bool
list_awaited_members(CvgDb *db, uint32 orders, int64 own_seq, uint64 kick, StringInfo behind)
{
	bool		reachable = false;

	resetStringInfo(behind);
	/* room for everything that may be appended: no allocation under the lock */
	enlargeStringInfo(behind, CVG_MAX_MEMBERS * (CVG_NAME_LEN + 64));
	if ((!cvg_members_are_read(db) || cvg_orders_are_pending(db, orders)) && !RecoveryInProgress())
	{
		appendStringInfoString(
			behind, "the pg_converge manager of this node to read the list of peers");
		return false;
	}
	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
	{
		Contact		contact = !m->in_use ? CONTACT_NONE : member_contact(db, m);
		const char *why = contact == CONTACT_YES ? why_behind(db, m, own_seq, kick) :
											   "connection in progress";

		reachable |= contact == CONTACT_YES;
		if (contact != CONTACT_NONE && why != NULL)
			appendStringInfo(behind, "%s\"%s\" (%s)", behind->len > 0 ? ", " : "", m->node_name,
							 why);
	}
	LWLockRelease(&db->lock);
	return reachable;
}

/*
 * Return the name of a branch that is being reinitialized, and is this node or connected; or NULL.
 */
static const char *
find_order(CvgDb *db)
{
	cvg_terms_refresh();
	foreach_ptr(CvgBranch, branch, cvg_branches())
	{
		const CvgMemberSlot *m;
		bool		is_awaited = branch == cvg_own_branch();

		if (!cvg_branch_has_order(branch))
			continue;
		LWLockAcquire(&db->lock, LW_SHARED);
		m = cvg_member_slot(db, cvg_slice_cstring(branch->name));
		is_awaited |= m != NULL && cvg_member_is_current(m) &&
			member_contact(db, m) != CONTACT_NONE;
		LWLockRelease(&db->lock);
		if (is_awaited)
			return branch->name;
	}
	return NULL;
}

/*
 * Raise a NOTICE for each configured peer that was not waited for, because it is paused or
 * unreachable.
 */
static void
report_unreachable(CvgDb *db)
{
	for (int i = 0; i < cvg_peer_slots_used(db); i++)
	{
		CvgPeerSlot peer;
		const CvgMemberSlot *m;
		Contact		contact;

		LWLockAcquire(&db->lock, LW_SHARED);
		peer = cvg_db_peers(db)->slots[i];
		m = cvg_member_slot(db, cvg_slice_cstring(peer.name));
		contact = m != NULL ? member_contact(db, m) : link_contact(&peer);
		LWLockRelease(&db->lock);
		if (peer.in_use && (peer.paused || contact == CONTACT_NONE))
			ereport(NOTICE,
					(peer.paused || !cvg_exchange ? errmsg("peer \"%s\" is paused", peer.name) :
					 errmsg("peer \"%s\" is not reachable", peer.name)));
	}
}

/*
 * converge.wait_for_sync(timeout): wait until this node and all connected members have each other's
 * commits, all materialized views show them, and a branch has the rows of its present terms.
 * Returns false if no member is connected.  ERROR after the timeout.
 */
CVG_FUNCTION(wait_for_sync)
{
	CvgDb	   *db = cvg_db();
	int64		timeout_ms = cvg_interval_us(PG_GETARG_INTERVAL_P(0)) / 1000;
	TimestampTz deadline = GetCurrentTimestamp() + timeout_ms * 1000;
	int64		own_seq = cvg_committed_seq(db);	/* peers must have our commits up to this */
	int32		origin = db->origin;
	uint32		orders = cvg_orders_given(db);	/* a peer that was added just now counts */
	uint64		kick;			/* their reports must be made after this */
	StringInfoData behind;
	const char *ordered;
	bool		reachable;

	if (cvg_xactlog_pending())
		ereport(ERROR,
				(errcode(ERRCODE_ACTIVE_SQL_TRANSACTION),
				 errmsg("cannot wait for peers in a transaction that has modified replicated "
						"tables"),
				 errhint("Changes are sent at commit. Call converge.wait_for_sync() after "
						 "committing.")));
	initStringInfo(&behind);
	kick = cvg_kick(db);
	ConditionVariablePrepareToSleep(&db->changed);
	for (;;)
	{
		int64		left = cvg_left_ms(deadline, GetCurrentTimestamp(), timeout_ms);

		/* under a new replica id, the entries that we wait for have other numbers */
		if (db->origin != origin && db->ready)
		{
			origin = db->origin;
			own_seq = cvg_committed_seq(db);
		}
		cvg_note_wait(db);
		reachable = list_awaited_members(db, orders, own_seq, kick, &behind);
		if (behind.len == 0)
		{
			cvg_snapshot_renew(fcinfo);
			if (OidIsValid(cvg_refreshes_await(NIL, 0)) || cvg_pending_postponed() != NIL)
				appendStringInfoString(&behind, "this node to refresh a materialized view");
			else if (reachable && cvg_own_branch() != NULL && cvg_has_stale_tables())
				appendStringInfoString(&behind,
									   "this branch to copy tables whose terms have changed");
			else if (reachable && (ordered = find_order(db)) != NULL)
				appendStringInfo(&behind, "branch \"%s\" to be reinitialized", ordered);
		}
		if (behind.len == 0 || left == 0)
			break;
		cvg_snapshot_give_back(fcinfo);
		ConditionVariableTimedSleep(&db->changed, Min(left, 100), cvg_wait_event(CVG_WAIT_SYNC));
	}
	ConditionVariableCancelSleep();
	if (behind.len > 0)
		ereport(ERROR,
				(errcode(ERRCODE_QUERY_CANCELED),
				 errmsg("timeout while waiting for peers"),
				 errdetail("Still waiting for %s.", behind.data),
				 errhint("See converge.stat_peers and converge.pending_commands.")));
	report_unreachable(db);
	PG_RETURN_BOOL(reachable);
}
