/*-------------------------------------------------------------------------
 *
 * detach_copy.c
 *	  detach_copy(): turn a physical copy of a node into an ordinary database.
 *
 * One transaction takes the name and the peers from the database, and records in converge.node that
 * it is the home of no node (cvg_is_detached()).  From then on its tables count as not replicated,
 * and converge.auto_join leaves it alone.  It also gets a group id of its own, so that it could not
 * reach the group even if somebody gave it a name again.  No other node is told anything.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/own_group.h"
#include "group/setup/setup.h"
#include "node/backend/wait_event.h"
#include "node/catalog/node.h"
#include "node/catalog/refusals.h"
#include "node/catalog/roster.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/shmem/lead.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "storage/log/attach.h"
#include "utils/inval.h"

#define LOOK_MS		20
#define STOP_MS		10000		/* for the manager to end */

/* Does a member fetch changes from this server?  Takes CvgDb.lock. */
static bool
serves_a_member(CvgDb *db)
{
	bool		serves = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		serves |= m->server_pid != 0;
	LWLockRelease(&db->lock);
	return serves;
}

/* Could this server be the one that the group knows under our name? */
static bool
may_be_the_node(CvgDb *db)
{
	CvgDestination found;

	if (!cvg_exchange || cvg_own_state() == CVG_NODE_LEFT || cvg_is_removed())
		return false;
	if (serves_a_member(db))
		return true;
	found = cvg_try_listed_address(cvg_node_name);

	/* files that were never copied or restored still have their first replica id */
	return found.problem == NULL ? found.is_self : strcmp(db->replica_id, db->node_name) == 0;
}

/* Raise an error unless this database is a copy of a node, or a node that is in no group now. */
static void
check_is_copy(void)
{
	if (!cvg_node_read(NULL, NULL))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this database is not a physical copy of a node")));
	if (cvg_node_name[0] != '\0' && !cvg_is_ordinary_copy() && may_be_the_node(cvg_db()))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this database seems to be node \"%s\" itself, and not a copy",
						cvg_node_name),
				 errhint("A node leaves with converge.leave_group(). If this is a copy, turn "
						 "converge.exchange off, reload, and try again.")));
}

/* Wait until the manager has stopped all links, and has released the database's slot. */
static void
await_manager_end(void)
{
	CvgDb	   *db;

	for (int ms = 0; ms < STOP_MS && (db = cvg_db_find(MyDatabaseId)) != NULL; ms += LOOK_MS)
	{
		cvg_wake_manager(db);
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
	}
}

/* Does the server, this database or a role have sessions ask for the leader? */
static bool
asks_for_leader(void)
{
	return cvg_trusted_sql("SELECT FROM converge_internal.leader_defaults WHERE asks", "") > 0;
}

void
cvg_detach_copy(const char *args)
{
	bool		asks;

	cvg_step_begin();
	check_is_copy();
	asks = cvg_installed(CVG_CAP_LEADER) && asks_for_leader();

	/* values are stored and not reset, since the server's must not come into effect */
	cvg_db_setting_store("converge.node_name", "");
	cvg_db_setting_store("converge.peers", "");
	cvg_db_setting_store("converge.accept_peers", "");
	cvg_db_setting_store("converge.replicate_ddl", "off");
	cvg_db_setting_store("converge.group_id", cvg_group_id_generate());
	cvg_lead_calls->drop();
	cvg_node_detach();
	cvg_db_settings_announce();
	CacheInvalidateRelcacheAll();
	ForceSyncCommit();
	cvg_step_commit();
	await_manager_end();
	ereport(NOTICE,
			(errmsg("this database is now an ordinary one, and replicates nothing"),
			 asks ? errhint("It has no leader, so that no client of the group uses it by mistake. "
							"To use it, turn converge.require_leader off.") : 0));
}

/* converge.detach_copy(): have the setup worker run cvg_detach_copy(). */
CVG_FUNCTION(detach_copy)
{
	cvg_group_run(fcinfo, CVG_TASK_DETACH);
	PG_RETURN_VOID();
}
