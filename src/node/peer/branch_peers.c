/*-------------------------------------------------------------------------
 *
 * branch_peers.c
 *	  Which nodes, and which callers, are branches.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/terms.h"
#include "node/peer/branch_peers.h"
#include "node/peer/conninfo.h"
#include "node/peer/peer_list.h"
#include "node/shmem.h"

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
