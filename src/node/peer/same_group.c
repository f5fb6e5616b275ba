/*-------------------------------------------------------------------------
 *
 * same_group.c
 *	  Refusing connections to the nodes of another group.
 *
 * The node that connects makes this check, before it calls anything.  So the check covers every
 * request between nodes, and the other end learns only that we have a member of its name.  It
 * guards against mistakes; keeping attackers out is the job of roles.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/members/group_id.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/fixed_queries.h"
#include "node/peer/inbound.h"
#include "node/peer/same_group.h"
#include "node/shmem/member_slots.h"
#include "node/sql/db_settings.h"
#include "utils/builtins.h"
#include "utils/inval.h"
#include "utils/json.h"

bool		cvg_other_group_is_checked_later = false;

bool
cvg_peer_is_member(const char *peer)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgMemberSlot member;

	return db != NULL && cvg_member_get(db, peer, &member) && !member.expected;
}

bool
cvg_may_be_stranger(const char *peer, const char *group_id)
{
	/* the verdict is to keep our id, adopt theirs or refuse; does "stranger" change it? */
	if (cvg_group_id_verdict(cvg_group_id, group_id, true) ==
		cvg_group_id_verdict(cvg_group_id, group_id, false))
		return false;
	return cvg_peer_is_member(peer);
}

void
cvg_check_same_group(const char *peer, const char *group_id, bool stranger)
{
	if (cvg_other_group_is_checked_later && cvg_group_id_is_valid(group_id) &&
		cvg_group_id_is_final(group_id))
		return;

	/*
	 * since our statement began, this node may have connected to the peer and adopted its id; so
	 * load the settings of the database again
	 */
	if (stranger && IsTransactionState())
	{
		AcceptInvalidationMessages();
		cvg_db_settings_follow();
	}
	if (cvg_group_id_verdict(cvg_group_id, group_id, stranger) == CVG_GROUP_REFUSE)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("peer \"%s\" belongs to a different group", peer),
				 errdetail("Its converge.group_id is not that of this node."),
				 errhint("Check its address. A node that has lost its data must call "
						 "converge.join_group() in a new database, not converge.create_group().")));
}

char *
cvg_claim_query(const char *peer, const char *group_id)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgMemberSlot member;
	StringInfoData request;
	char	   *own;
	char	   *location;
	char	   *hex;
	char		role[NAMEDATALEN];

	if (!cvg_group_id_is_final(cvg_group_id) || strcmp(cvg_group_id, group_id) == 0 || db == NULL ||
		!cvg_member_get(db, peer, &member) || member.expected || !cvg_member_votes(&member))
		return NULL;
	own = cvg_peer_conninfo(cvg_node_name, true);
	location = own != NULL ? cvg_conninfo_location(own) : NULL;

	/* a member that has lost its database cannot ask us to dial, but may want to join through us */
	if (group_id[0] == '\0' && own != NULL && cvg_conninfo_inbound_role(own, role) &&
		!cvg_dial_is_wanted(db, peer))
		cvg_dial_set_wanted(db, peer, true);

	/* node names and group ids need no escapes */
	initStringInfo(&request);
	appendStringInfo(&request, "{\"action\": \"identify\", \"name\": \"%s\", \"claim\": \"%s\","
					 " \"group_id\": \"%s\", \"location\": ", cvg_node_name, peer, cvg_group_id);
	escape_json(&request, location != NULL ? location : "");
	appendStringInfoChar(&request, '}');
	hex = palloc0((Size) request.len * 2 + 1);
	(void) hex_encode(request.data, request.len, hex);
	return psprintf(CVG_QUERY_CLAIM, hex);
}
