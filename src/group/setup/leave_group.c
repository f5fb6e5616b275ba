/*-------------------------------------------------------------------------
 *
 * leave_group.c
 *	  leave_group(): take this node out of its group without losing a write.
 *
 * The setup worker runs cvg_leave_group() (runner.c).  While the node waits for the others, it
 * refuses writes by a flag in shared memory, so a call that is canceled, or a crash, leaves it a
 * full member.  Only when the others have everything does it record that it has left, and ask them
 * to forget it.  One member that does so is enough: gossip tells the rest.
 *
 * A member that is offline is not waited for if another has everything and stays: that one passes
 * it on.  A node that leaves says so before it asks the others, so two never rely on each other.
 *
 * Entries of other origins keep arriving during that wait.  If their origin is lost, this node may
 * have the only copy.  So for a last wait the node is *closed*: its receivers are stopped, and what
 * it has no longer grows.  It still hears how far the members are, from their requests.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/members/membership_calls.h"
#include "group/setup/setup.h"
#include "node/backend/json_fields.h"
#include "node/backend/wait_event.h"
#include "node/catalog/losses.h"
#include "node/catalog/refusals.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/peer_list.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/lead.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/report_requests.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "replication/session/read_wait.h"
#include "storage/ipc.h"
#include "storage/log/attach.h"
#include "utils/builtins.h"

#define LOOK_MS			50
#define CLOSED_WAIT_MS	5000
#define FIRST_NOTICE_MS	2000
#define NOTICE_MS		30000

/* Have the manager stop all receivers, or start them again. */
static void
set_closed(CvgDb *db, bool closed)
{
	cvg_standing(db)->closed = closed;
	cvg_wake_manager(db);
}

/*
 * Accept writes and entries again.  This exit callback runs however the worker ends, unless the
 * node has left.
 */
static void
cancel_leaving(int code, Datum arg)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	if (db == NULL)
		return;
	cvg_standing(db)->leaving = false;
	set_closed(db, false);
}

/* Has a transaction begun to write to replicated tables, and not ended yet? */
static bool
has_writers(CvgDb *db)
{
	pg_memory_barrier();
	for (int i = cvg_inflight_used() - 1; i >= 0; i--)
	{
		CvgInflight *slot = &cvg_shared->inflight[i];

		if (pg_atomic_read_u64(&slot->first_stamp) != 0 && &cvg_shared->db[slot->db] == db)
			return true;
	}
	return false;
}

/*
 * Set "names" to the members that lack some of the entries up to this clock.  Those that are
 * offline are left out if one of "staying" (String) has all.  Takes CvgDb.lock.
 */
static void
list_lagging(CvgDb *db, CvgSlice entries, List *staying, StringInfo names)
{
	bool		is_kept = false;

	resetStringInfo(names);
	enlargeStringInfo(names, CVG_MAX_MEMBERS * (CVG_NAME_LEN + 4));
	LWLockAcquire(&db->lock, LW_SHARED);
	foreach_node(String, name, staying)
	{
		const CvgMemberSlot *m = cvg_member_slot(db, cvg_slice_cstring(strVal(name)));

		is_kept |= m != NULL && cvg_member_counts(m) && cvg_clock_is_there(db, m, entries);
	}
	cvg_foreach_member(m, db)
	{
		if (cvg_member_counts(m) && !cvg_clock_is_there(db, m, entries) &&
			(!is_kept || cvg_reported_lately(m->received_at)))
			appendStringInfo(names, "%s\"%s\"", names->len > 0 ? ", " : "", m->node_name);
	}
	LWLockRelease(&db->lock);
}

/* Should the caller be told what we wait for, after this long? */
static bool
is_time_for_notice(int64 waited_ms)
{
	return waited_ms % NOTICE_MS == FIRST_NOTICE_MS;
}

/* Wait for the transactions that began to write before the node refused writes. */
static void
await_writers(CvgDb *db)
{
	for (int64 waited = 0; has_writers(db); waited += LOOK_MS)
	{
		if (is_time_for_notice(waited))
			ereport(NOTICE, (errmsg("waiting for open transactions on this node to finish")));
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
	}
}

/* Stop all receivers, and wait until they have exited. */
static void
close_node(CvgDb *db)
{
	set_closed(db, true);
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		while (cvg_peer_get_at(db, i).pid != 0)
			(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
	}
}

/* ERROR if this node was removed, since no member will then take what it lacks. */
static void
check_not_removed(CvgDb *db)
{
	cvg_step_begin();
	if (cvg_is_removed())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("node \"%s\" cannot leave because it was removed from its group",
						db->node_name),
				 errdetail("The members take none of its changes any more."),
				 errhint("Save what was written only here, and then drop this database.")));
	cvg_step_commit();
}

/*
 * Wait until list_lagging() finds no member that lacks what this node has now.  Returns false after
 * limit_ms.
 */
static bool
await_copies(CvgDb *db, List *staying, int64 limit_ms)
{
	StringInfoData lagging;
	CvgSlice	entries = cvg_progress_clock(db);
	int64		waited = 0;

	Assert(!IsTransactionOrTransactionBlock());
	initStringInfo(&lagging);

	/* have the members say at once how far they are */
	(void) cvg_kick(db);
	for (list_lagging(db, entries, staying, &lagging); lagging.len > 0; waited += LOOK_MS)
	{
		if (waited > limit_ms)
			return false;
		if (is_time_for_notice(waited))
		{
			check_not_removed(db);
			ereport(NOTICE,
					(errmsg("waiting for these nodes to catch up: %s", lagging.data),
					 errhint("If a node is permanently lost, call converge.forget_peer() for it. "
							 "Cancel this statement to stay in the group.")));
		}
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
		list_lagging(db, entries, staying, &lagging);
	}
	return true;
}

/*
 * Wait until the members have all that this node has, and return with the node closed.
 *
 * It stays closed only for a limited time, because its rows grow stale and others may be waiting
 * for it, such as a second node that leaves.  The limit doubles with each attempt, so that slow
 * links let us go in the end.
 */
static void
hand_over(CvgDb *db, List *contacts, List *staying)
{
	Assert(!IsTransactionState());
	await_writers(db);
	for (int64 limit_ms = CLOSED_WAIT_MS;; limit_ms *= 2)
	{
		(void) await_copies(db, staying, PG_INT64_MAX);

		/* a member may have set our last changes aside after an error, or be leaving, too */
		cvg_step_begin();
		staying = cvg_check_may_leave(db, contacts);
		cvg_step_commit();

		cvg_lead_calls->give_up(db);
		close_node(db);
		if (await_copies(db, staying, limit_ms))
			return;
		set_closed(db, false);
	}
}

/* Ask the members to remove this node.  Raises an error if none of them does. */
static void
ask_to_be_forgotten(CvgDb *db, List *contacts)
{
	char	   *fields = cvg_trusted_text("SELECT jsonb_build_object('replica_id', $1,"
										  " 'last_seq', $2)", "sl",
										  db->replica_id, cvg_committed_seq(db));

	if (cvg_contacts_ask(contacts, cvg_membership_request("forget", db->node_name, fields)) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
				 errmsg("could not notify any member that node \"%s\" has left", db->node_name),
				 errdetail("The members have all of its changes, and it no longer accepts writes."),
				 errhint("Call converge.leave_group() again.")));
	foreach_ptr(CvgContact, contact, contacts)
	{
		if (cvg_json_part(cvg_json_part(contact->answer, "peers"), db->node_name) != NULL)
			ereport(WARNING,
					(errmsg("node \"%s\" still lists this node as a peer", contact->name),
					 errhint("On node \"%s\", edit converge.peers, or run SELECT "
							 "converge.remove_peer(%s);",
							 contact->name, quote_literal_cstr(db->node_name))));
	}
}

/*
 * Warn if this node has recorded losses in conflicts that nobody has acknowledged.  A node that got
 * the merged row by a resync has no record of them.
 */
static void
warn_of_losses(CvgDb *db)
{
	if (cvg_losses_are_open())
		ereport(WARNING,
				(errmsg("node \"%s\" has recorded losses that nobody has acknowledged",
						db->node_name),
				 errdetail("The other nodes may have no record of them."),
				 errhint("Look at converge.losses before you drop this database.")));
}

/* Tell the caller that the node has left, and which members have yet to get its changes. */
static void
report_departure(CvgDb *db)
{
	StringInfoData offline;

	initStringInfo(&offline);
	list_lagging(db, cvg_progress_clock(db), NIL, &offline);
	ereport(NOTICE,
			(errmsg("node \"%s\" has left its group", db->node_name),
			 errdetail("%s Its replicated tables can still be read.",
					   offline.len == 0 ? "The other nodes have all of its changes." :
					   psprintf("These offline nodes will get its changes from the others: %s.",
								offline.data))));
}

void
cvg_leave_group(const char *args)
{
	CvgDb	   *db;
	List	   *contacts;
	List	   *staying = NIL;
	bool		has_left;

	Assert(!IsTransactionOrTransactionBlock());
	cvg_step_begin();
	db = cvg_db();
	cvg_await_members(db);
	contacts = cvg_contacts();
	has_left = cvg_own_state() == CVG_NODE_LEFT;
	if (!has_left)
		staying = cvg_check_may_leave(db, contacts);
	else if (contacts == NIL)
		warn_of_losses(db);
	cvg_step_commit();
	if (has_left && contacts == NIL)
	{
		ereport(NOTICE, (errmsg("node \"%s\" has already left, skipping", db->node_name)));
		return;
	}

	if (!has_left)
	{
		cvg_lead_calls->hand_on(db);
		before_shmem_exit(cancel_leaving, (Datum) 0);
		cvg_standing(db)->leaving = true;
		hand_over(db, contacts, staying);

		/* the flag stays set, for transactions that have read the node's state already */
		cvg_step_begin();
		cvg_own_state_write(db->node_name, CVG_NODE_LEFT);
		HOLD_INTERRUPTS();
		cvg_step_commit();
		cancel_before_shmem_exit(cancel_leaving, (Datum) 0);
		RESUME_INTERRUPTS();
	}

	cvg_step_begin();
	ask_to_be_forgotten(db, contacts);
	cvg_db_setting_store("converge.peers", "");
	cvg_db_setting_store("converge.accept_peers", "");
	cvg_db_settings_announce();
	warn_of_losses(db);
	cvg_step_commit();
	report_departure(db);
}

/* converge.leave_group(): have the setup worker run cvg_leave_group(). */
CVG_FUNCTION(leave_group)
{
	cvg_group_run(fcinfo, CVG_TASK_LEAVE);
	PG_RETURN_VOID();
}
