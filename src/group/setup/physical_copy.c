/*-------------------------------------------------------------------------
 *
 * physical_copy.c
 *	  join_group() on a copy of a member's files: a base backup, a disk snapshot, a promoted
 *	  standby.
 *
 * join_group.c calls this file for such a *copy*; the node that it was taken from is the
 * *original*.  The copy has the schema, the rows, and the progress that goes with them.  So it only
 * needs a name, for which the manager makes a new identity (storage/log/identity.c), and an id
 * share.  The rest reaches it like any node that was disconnected: through the log, or by a resync.
 * It takes no writes until it has all that the member had, since the others may have forgotten
 * deletes that it lacks.
 *
 * The same call on the original would take a node out of its group.  So it is refused without
 * evidence that another server has the name.
 *
 * Until the call, a copy tries to connect under the original's name, and is refused while the
 * original lives (replication/reports/duplicates.c).  With converge.exchange off it tries nothing;
 * then the call ends when the name is changed, and is repeated with the setting on.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/membership_calls.h"
#include "group/setup/setup.h"
#include "node/backend/json_fields.h"
#include "node/backend/wait_event.h"
#include "node/catalog/copied_tables.h"
#include "node/catalog/node.h"
#include "node/catalog/origins.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/peer_list.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define LOOK_MS		20
#define RENAME_MS	60000		/* for the manager to take the new name */

/*
 * Was this database's first identity that of another node?  Origins are numbered as a database
 * meets them, so origin 1 of a copy is the original's.
 */
static bool
began_under_other_name(void)
{
	CvgOriginSlot *origins = palloc_array(CvgOriginSlot, CVG_MAX_ORIGINS);
	int			n = cvg_origins_read(GetActiveSnapshot(), origins);

	Assert(ActiveSnapshotSet());
	for (int i = 0; i < n; i++)
	{
		if (origins[i].id == 1)
			return strcmp(origins[i].replica_id, cvg_node_name) != 0;
	}
	return false;
}

bool
cvg_joins_as_copy(const char *name)
{
	CvgNodeState state = cvg_own_state();

	if (cvg_node_name[0] == '\0' || !cvg_node_read(NULL, NULL))
		return false;
	if (state == CVG_NODE_JOINING)
		return strcmp(cvg_node_name, name) == 0 && began_under_other_name();

	/* an unlisted node is one that was configured manually */
	return strcmp(cvg_node_name, name) != 0 &&
		(state == CVG_NODE_ACTIVE || (state == CVG_NODE_UNLISTED && cvg_has_members()));
}

/* ----------------------------------------------------------------
 *		Is it a copy?
 * ----------------------------------------------------------------
 */

/* Does this address lead to another database that has our present name? */
static bool
leads_to_original(const char *conninfo)
{
	char		role[NAMEDATALEN];
	CvgDestination found;

	if (conninfo == NULL || cvg_conninfo_inbound_role(conninfo, role))
		return false;
	found = cvg_try_address(cvg_node_name, conninfo);
	return found.problem == NULL && !found.is_self && strcmp(found.node_name, cvg_node_name) == 0;
}

/*
 * Is there evidence that another server has our present name?  Either the member's answer has
 * another replica id for the name, which works even if the original is down or behind NAT, or an
 * address leads to the original.
 */
static bool
has_original(const char *member_conninfo, const char *answer)
{
	char	   *known = cvg_json_get(cvg_json_part(answer, "replica_ids"), cvg_node_name);

	return (known != NULL && strcmp(known, cvg_db()->replica_id) != 0) ||
		leads_to_original(member_conninfo) ||
		leads_to_original(cvg_peer_list_find(cvg_node_name));
}

void
cvg_check_copy(CvgNewNode *node, const char *member_conninfo, const char *answer)
{
	char	   *member = cvg_json_get(answer, "name");
	char	   *members = cvg_json_part(answer, "members");
	char	   *removed = cvg_json_get(members, cvg_node_name);

	if (cvg_own_state() == CVG_NODE_JOINING)
		return;
	if (!has_original(member_conninfo, answer))
		cvg_obstacle(node,
					 "This database is or was node \"%s\" of a group. A node must join with a new "
					 "database, or with a copy of a node's files. If this is such a copy, start "
					 "the original first.", cvg_node_name);
	else if (strcmp(member, cvg_node_name) != 0 && (removed == NULL || removed[0] == 't'))
		cvg_obstacle(node,
					 "This database is a copy of node \"%s\", which is not in the group of node "
					 "\"%s\".", cvg_node_name, member);
	if (cvg_json_part(members, node->name) != NULL)
		cvg_obstacle(node, "Node name \"%s\" is or was in use. A copy needs a new name.",
					 node->name);
}

/* ----------------------------------------------------------------
 *		Becoming another node
 * ----------------------------------------------------------------
 */

void
cvg_copy_leave_original(void)
{
	/* peers are stored again once the member has admitted us, with this node's login */
	cvg_new_node_set("converge.peers", "");
	cvg_own_numbers_forget();
}

/* Has the manager made the identity for the new name, and read the members?  Takes db->lock. */
static bool
has_new_identity(CvgDb *db)
{
	bool		renamed;

	LWLockAcquire(&db->lock, LW_SHARED);
	renamed = db->ready && strcmp(db->node_name, cvg_node_name) == 0;
	LWLockRelease(&db->lock);
	return renamed && cvg_members_are_read(db);
}

void
cvg_copy_await_identity(void)
{
	CvgDb	   *db = cvg_db_acquire(MyDatabaseId);

	Assert(!IsTransactionOrTransactionBlock());
	for (int waited = 0; !has_new_identity(db); waited += LOOK_MS)
	{
		if (waited >= RENAME_MS)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("node \"%s\" has not started under its new name", cvg_node_name),
					 errhint("Check the server log for messages from \"pg_converge manager\", "
							 "and call converge.join_group() again.")));
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_ATTACH);
	}
	if (!cvg_exchange)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("node \"%s\" cannot finish joining while converge.exchange is off",
						cvg_node_name),
				 errdetail("This database has its new name, and can no longer be taken for the "
						   "original."),
				 errhint("When all nodes of this server have new names, turn converge.exchange on, "
						 "reload the configuration, and call converge.join_group() again.")));
}

/* ----------------------------------------------------------------
 *		Catching up
 * ----------------------------------------------------------------
 */

/*
 * Copy a member's report to *report and return true, if it has arrived after "since" and names only
 * origins that are known here.  Takes CvgDb.lock.
 */
static bool
has_reported(CvgDb *db, const char *member, TimestampTz since, CvgMemberSlot *report)
{
	static CvgMemberClocks clocks;
	const CvgMemberSlot *slot;
	bool		reported;

	LWLockAcquire(&db->lock, LW_SHARED);
	slot = cvg_member_slot(db, cvg_slice_cstring(member));
	reported = slot != NULL && slot->received_at >= since && !(slot->flags & CVG_REPORT_PARTIAL);
	if (reported)
		cvg_member_copy(report, slot, &clocks, cvg_db_origins(db)->n);
	LWLockRelease(&db->lock);
	return reported;
}

/* Have we applied all entries that a member had at the time of this report?  Takes CvgDb.lock. */
static bool
has_all_of(CvgDb *db, const CvgMemberSlot *report)
{
	bool		has = cvg_intake_progress(cvg_slice_cstring(report->replica_id), db) >=
		report->last_seq;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_origins(db)->n && has; i++)
	{
		const CvgOriginSlot *origin = &cvg_db_origins(db)->slots[i];

		has = origin->id == db->origin || origin->seq >= report->progress[i];
	}
	LWLockRelease(&db->lock);
	return has;
}

/*
 * Raise an error if the link to the member is paused, and pass on a new error of the link as a
 * notice.  The link is retried, or leads to a resync.  last_error, of CVG_ERROR_LEN bytes, keeps
 * the error that was shown last.
 */
static void
watch_link(CvgDb *db, const char *member, char *last_error)
{
	CvgPeerSlot link = cvg_peer_get(db, member);

	if (link.paused)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot catch up with node \"%s\" because it is paused", member),
				 errhint("Call converge.peer_resume(%s), and then converge.join_group() again.",
						 quote_literal_cstr(member))));
	if (link.state != CVG_PEER_FAILED || strcmp(link.last_error, last_error) == 0)
		return;
	strlcpy(last_error, link.last_error, CVG_ERROR_LEN);
	ereport(NOTICE,
			(errmsg("still catching up with node \"%s\"", member),
			 errdetail("The link has reported: %s", last_error),
			 errhint("If that takes long, see converge.check().")));
}

void
cvg_copy_catch_up(CvgDb *db, const char *member)
{
	CvgMemberSlot *report = palloc0_object(CvgMemberSlot);
	char		last_error[CVG_ERROR_LEN] = "";
	TimestampTz since = GetCurrentTimestamp();
	bool		reported = false;

	Assert(!IsTransactionOrTransactionBlock());
	cvg_sql_begin();
	foreach_oid(relid, cvg_tables_to_confirm())
		cvg_copied_add(relid, "");
	cvg_sql_end();
	cvg_orders_give(db);
	ereport(NOTICE, (errmsg("catching up with node \"%s\"", member)));
	for (;;)
	{
		reported = reported || has_reported(db, member, since, report);
		if (reported && has_all_of(db, report))
			return;
		watch_link(db, member, last_error);
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
	}
}
