/*-------------------------------------------------------------------------
 *
 * branch_peers.c
 *	  Which nodes, and which callers, are branches.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/buf.h"
#include "core/log/incarnation.h"
#include "node/catalog/inbound_roles.h"
#include "node/catalog/terms.h"
#include "node/peer/branch_peers.h"
#include "node/peer/conninfo.h"
#include "node/peer/peer_list.h"
#include "node/shmem/origin_slots.h"
#include "node/sql/sql.h"

/* How many replica ids a branch may have besides its first. */
#define MAX_NEW_IDS		4

bool
cvg_node_is_branch(const char *name)
{
	if (cvg_branch_find(name) != NULL)
		return true;
	foreach_ptr(CvgPeerSpec, item, cvg_peer_list_with_wish())
	{
		if (strcmp(item->name, name) == 0 && cvg_conninfo_is_branch(item->conninfo))
			return true;
	}
	return false;
}

const char *
cvg_caller_branch(void)
{
	static char name[CVG_NAME_LEN];
	static uint64 version = 0;
	char		role[NAMEDATALEN];

	if (MyBackendType == B_BG_WORKER)
		return NULL;
	if (name[0] == '\0' && version != cvg_terms_version())
	{
		foreach_ptr(CvgPeerSpec, item, cvg_peer_list_with_wish())
		{
			if (cvg_conninfo_inbound_role(item->conninfo, role) && cvg_node_is_branch(item->name) &&
				strcmp(role, GetUserNameFromId(GetSessionUserId(), false)) == 0)
				strlcpy(name, item->name, sizeof(name));
		}
		version = cvg_terms_version();
	}
	return name[0] != '\0' ? name : NULL;
}

void
cvg_branch_end_sessions(const char *name)
{
	cvg_peer_list_note_roles(name);
	foreach_oid(role, cvg_inbound_peer_roles(name))
	{
		if (!superuser_arg(role))
			(void) cvg_trusted_sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
								   " WHERE usesysid = $1 AND datname = current_database()"
								   "   AND pid <> pg_backend_pid()", "o", role);
	}
}

void
cvg_branch_check_id(CvgDb *db, const char *name, CvgSlice replica_id)
{
	int			nids = 0;
	bool		is_known;

	if (!cvg_is_incarnation(replica_id, cvg_slice_cstring(name)))
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("replica id \"%s\" does not belong to branch \"%s\"",
						cvg_slice_string(replica_id), name)));
	LWLockAcquire(&db->lock, LW_SHARED);
	is_known = cvg_origin_slot_by_name(db, replica_id) != NULL;
	for (int i = 0; !is_known && i < cvg_db_origins(db)->n; i++)
		nids += cvg_is_incarnation(cvg_slice_cstring(cvg_db_origins(db)->slots[i].replica_id),
								   cvg_slice_cstring(name));
	LWLockRelease(&db->lock);
	if (nids > MAX_NEW_IDS)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("branch \"%s\" has taken too many new replica ids", name),
				 errdetail("An office accepts %d new replica ids of a branch.", MAX_NEW_IDS),
				 errhint("Remove the branch with converge.expel_peer(), "
						 "and let it join under a new name.")));
}
