/*-------------------------------------------------------------------------
 *
 * rename.c
 *	  Passing what a member has under its name on to its new name.
 *
 * To the others, a renamed node is a new member.  It tells them its address like any other, and
 * they link to it (group/members/membership_calls.c).  If it was the leader, it appoints itself
 * again (leader/upkeep.c).
 *
 * A copy of a member can be given a name in the same way.  It gets nothing, since the offset and
 * the address are still the original's.  A node that has left or was removed stays out under any
 * name.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/setup/rename.h"
#include "group/setup/setup.h"
#include "node/catalog/node.h"
#include "node/catalog/own_lead.h"
#include "node/catalog/refusals.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/peer_list.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"

/* Is this the database that the group has known under the former name? */
static bool
is_original(const CvgNodeRow *former)
{
	CvgDestination found = cvg_try_listed_address(former->node_name);

	if (found.problem == NULL || !cvg_exchange)
		return found.is_self;

	/* a copy has a new replica id, whose entries nobody has fetched */
	return strcmp(former->replica_id, former->node_name) == 0 || former->confirmed_seq > 0;
}

/* Give the current name what the former one has. */
static void
pass_on(const CvgNodeRow *former)
{
	CvgNodeState state = cvg_node_state(former->node_name);
	char	   *address = cvg_peer_list_find(former->node_name);
	char	   *listed = cvg_peer_list_find(cvg_node_name);

	if (state == CVG_NODE_UNLISTED || state == CVG_NODE_JOINING)
		return;
	if (state == CVG_NODE_LEFT || cvg_is_removed())
	{
		cvg_own_state_write(cvg_node_name, CVG_NODE_LEFT);
		return;
	}

	/* the new name may be that of another member, by mistake */
	if ((listed != NULL && !cvg_try_listed_address(cvg_node_name).is_self) || !is_original(former))
		return;
	cvg_peer_list_set(cvg_node_name, listed != NULL ? listed : address);
	cvg_peer_list_set(former->node_name, NULL);
	cvg_own_state_write(cvg_node_name, state);
	cvg_roster_note_listed(former->node_name);
	cvg_own_numbers_rename(former->node_name);
	cvg_former_name_write(former->node_name);

	/* have the receivers tell our address as soon as they are connected */
	cvg_figures(cvg_db_find(MyDatabaseId))->facts_wanted_at = GetCurrentTimestamp();
}

void
cvg_follow_rename(void)
{
	MemoryContext mcxt = CurrentMemoryContext;
	CvgNodeRow	former;

	cvg_sql_begin();

	/* join_group() renames a copy itself, and a manually configured node has only its settings */
	if (cvg_node_read(NULL, &former) && strcmp(former.node_name, cvg_node_name) != 0 &&
		former.where.database_oid == MyDatabaseId && cvg_own_state() != CVG_NODE_JOINING &&
		cvg_db_setting("converge.accept_peers") != NULL)
		pass_on(&former);
	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
}
