/*-------------------------------------------------------------------------
 *
 * candidates.c
 *	  Which nodes can lead.
 *
 * A *candidate* is a member of a group that has all rows, has finished joining, and accepts
 * connections.  leader.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "leader/leader.h"
#include "node/catalog/roster.h"
#include "node/peer/conninfo.h"
#include "node/peer/peer_list.h"
#include "storage/log/attach.h"

/*
 * Return the end of a sentence on why a node cannot lead, or NULL.  "member" is NULL for this one.
 */
static const char *
obstacle(CvgDb *db, const char *name, const CvgMemberSlot *member)
{
	CvgNodeState state = cvg_node_state(name);
	const char *address = cvg_peer_list_find(name);
	char		role[NAMEDATALEN];

	if (member != NULL ? member->branch != 0 : cvg_standing(db)->branch)
		return "is a branch";
	if (state == CVG_NODE_WITNESS)
		return "is a witness";
	if (state == CVG_NODE_UNLISTED)
		return "was configured manually, and needs converge.form_group()";
	if (state == CVG_NODE_LEFT)
		return "has left the group";
	if (state != CVG_NODE_ACTIVE || (member != NULL && !cvg_roster_has_joined(name)))
		return "has not finished joining";
	return address != NULL && cvg_conninfo_inbound_role(address, role) ? "accepts no connections" :
																		 NULL;
}

char *
cvg_candidate_problem(CvgDb *db, const char *name)
{
	CvgMemberSlot member;
	const char *problem = "is not a member of the group";

	if (strcmp(name, db->node_name) == 0)
		problem = obstacle(db, name, NULL);
	else if (cvg_member_get(db, name, &member) && cvg_member_is_current(&member))
		problem = obstacle(db, name, &member);
	return problem != NULL ? psprintf("Node \"%s\" %s.", name, problem) : NULL;
}

/* Compare two members by name, for list_sort(). */
static int
compare_names(const ListCell *a, const ListCell *b)
{
	return strcmp(((CvgMemberSlot *) lfirst(a))->node_name,
				  ((CvgMemberSlot *) lfirst(b))->node_name);
}

List *
cvg_candidates(CvgDb *db)
{
	int			n;
	CvgMemberSlot *members = cvg_members_get(db, &n);
	List	   *candidates = NIL;

	for (CvgMemberSlot *m = members; m < members + n; m++)
	{
		if (cvg_member_counts(m) && obstacle(db, m->node_name, m) == NULL)
			candidates = lappend(candidates, m);
	}
	list_sort(candidates, compare_names);
	return candidates;
}

/* converge_internal.can_lead(): is this node a candidate? */
CVG_FUNCTION(can_lead)
{
	CvgDb	   *db = cvg_db();

	PG_RETURN_BOOL(cvg_candidate_problem(db, db->node_name) == NULL);
}
