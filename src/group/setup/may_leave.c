/*-------------------------------------------------------------------------
 *
 * may_leave.c
 *	  Whether the other nodes can do without this one: its data, its vote, and its links.
 *
 * leave_group() calls cvg_check_may_leave() before the node refuses writes, and again before it
 * stops receiving.  A node may leave if another node has the data, if it is not a voter, if no
 * member has quarantined changes, and if all other nodes still get each other's changes without it
 * (core/members/topology.h).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/topology.h"
#include "group/majority/listing.h"
#include "group/members/membership_calls.h"
#include "group/setup/setup.h"
#include "node/backend/json_fields.h"
#include "node/backend/wait_event.h"
#include "node/catalog/roster.h"
#include "node/shmem/member_slots.h"
#include "node/sql/sql.h"
#include "utils/memutils.h"

/* A link may be about to work, as after a restart or add_peer(). */
#define LINK_TRIES		5
#define LINK_PAUSE_MS	500

/*
 * A query for the members, with the fields of a CvgLinkedNode, from the JSON array of answers in
 * $1, of which ours is the first.  Each link is a digit, a CvgLinkReport.
 */
static const char nodes_query[] =
"WITH nodes AS (SELECT n.*, a FROM converge.nodes n"
"   LEFT JOIN jsonb_array_elements($1::jsonb) a ON a ->> 'name' = n.node_name)"
" SELECT node_name, a IS NOT NULL, witness, is_local OR (a -> 'roster' @> jsonb_build_array("
"     jsonb_build_object('node_name', node_name, 'state', 'leaving'))) IS TRUE,"
"   (SELECT string_agg(CASE WHEN n.a -> 'links' ? o.node_name THEN '2'"
"       WHEN n.a -> 'peers' ? o.node_name THEN '1' ELSE '0' END, '' ORDER BY o.node_name)"
"     FROM nodes o)"
" FROM nodes n ORDER BY node_name";

/* Raise an error if no other node that stays has the data, or if this node is a voter. */
static void
check_data_and_vote(CvgDb *db)
{
	if (cvg_trusted_sql("SELECT FROM converge.nodes WHERE node_name <> $1 AND NOT witness"
						" AND state NOT IN ('joining', 'leaving')", "s", db->node_name) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("node \"%s\" cannot leave because no other node has the data",
						db->node_name),
				 errhint("To stop using pg_converge, call converge.unreplicate() for each table, "
						 "and drop the extension.")));
	if (cvg_is_still_voter(db, db->node_name))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("node \"%s\" cannot leave while it is a voter", db->node_name),
				 errhint("Choose other voters first, for example with SELECT "
						 "converge.set_voters(%s);",
						 cvg_trusted_text("SELECT quote_literal(array_agg(node_name))"
										  " FROM (SELECT node_name FROM converge.nodes"
										  "   WHERE node_name <> $1 ORDER BY NOT voter, 1"
										  "   LIMIT (SELECT count(*) FROM converge.nodes"
										  "     WHERE voter)) v", "s", db->node_name))));
}

/*
 * Return the nodes that answer, directly or through others, and commit their rosters.  Raises an
 * error if none answers, or if check_data_and_vote() does.
 */
static List *
reach_members(CvgDb *db, List *contacts)
{
	List	   *reached = cvg_contacts_reach(db, contacts);
	ErrorData  *first = contacts != NIL ? ((CvgContact *) linitial(contacts))->error : NULL;

	Assert(IsTransactionState());
	foreach_ptr(CvgContact, contact, reached)
		cvg_roster_merge(db, cvg_json_get(contact->answer, "roster"));
	cvg_step_commit();			/* other nodes must not wait for our lock on the roster */
	cvg_step_begin();
	check_data_and_vote(db);
	if (reached == NIL)
		ereport(ERROR,
				(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
				 errmsg("node \"%s\" cannot leave because none of its peers is reachable",
						db->node_name),
				 first != NULL ? errdetail("The first error was: %s.", first->message) : 0,
				 errhint("See converge.stat_peers.")));
	return reached;
}

/*
 * Raise an error if a member has quarantined changes.  It counts those as applied, but their rows
 * may exist only here.
 */
static void
check_all_applied(CvgDb *db, List *reached)
{
	foreach_ptr(CvgContact, contact, reached)
	{
		if (cvg_argument_is_true(contact->answer, "quarantined") && !cvg_standing(db)->witness)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("node \"%s\" cannot leave while node \"%s\" has changes set aside",
							db->node_name, contact->name),
					 errhint("On that node, correct the errors in converge.quarantined_changes, "
							 "and call converge.retry_quarantined().")));
	}
}

/*
 * Does a node get the changes of another only through this one?  If so, set *to and *from to their
 * names.
 */
static bool
find_cut(CvgDb *db, List *reached, char **to, char **from)
{
	char	   *answers = cvg_own_view(db);
	List	   *rows;
	CvgLinkedNode *nodes;
	int			n = 0;
	int			ends[2];

	foreach_ptr(CvgContact, contact, reached)
		answers = psprintf("%s,%s", answers, contact->answer);
	rows = cvg_json_rows(nodes_query, psprintf("[%s]", answers));
	nodes = palloc(sizeof(CvgLinkedNode) * list_length(rows));
	foreach_ptr(CvgColumnText, row, rows)
	{
		CvgLinkReport *links = palloc(sizeof(CvgLinkReport) * list_length(rows));

		for (int i = 0; i < list_length(rows); i++)
			links[i] = (CvgLinkReport) (row[4][i] - '0');
		nodes[n++] = (CvgLinkedNode) {row[1][0] == 't', row[2][0] == 't', row[3][0] == 't', links};
	}
	if (!cvg_topology_find_cut(nodes, n, &ends[0], &ends[1]))
		return false;
	*to = ((char **) list_nth(rows, ends[0]))[0];
	*from = ((char **) list_nth(rows, ends[1]))[0];
	return true;
}

/* Return the names (String) of those among the nodes that are full members, and not leaving. */
static List *
staying(List *reached)
{
	List	   *names = NIL;

	foreach_ptr(CvgContact, contact, reached)
	{
		if (cvg_trusted_sql("SELECT FROM converge.nodes WHERE node_name = $1 AND NOT witness"
							" AND state = 'active' AND ($2::jsonb -> 'roster' @> jsonb_build_array("
							"  jsonb_build_object('node_name', $1, 'state', "
							"'leaving'))) IS NOT TRUE",
							"ss", contact->name, contact->answer) > 0)
		{
			MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);

			names = lappend(names, makeString(pstrdup(contact->name)));
			MemoryContextSwitchTo(old);
		}
	}
	return names;
}

List *
cvg_check_may_leave(CvgDb *db, List *contacts)
{
	char	   *to = NULL;
	char	   *from = NULL;

	for (int tries = 0; tries < LINK_TRIES; tries++)
	{
		List	   *reached = reach_members(db, contacts);

		check_all_applied(db, reached);
		if (!find_cut(db, reached, &to, &from))
			return staying(reached);
		(void) cvg_wait_latch(LINK_PAUSE_MS, CVG_WAIT_SYNC);
	}
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_IN_USE),
			 errmsg("node \"%s\" cannot leave because it connects other nodes", db->node_name),
			 errdetail("Node \"%s\" would have no working link that brings the changes of node "
					   "\"%s\".", to, from),
			 errhint("Link those nodes with converge.add_peer() first, and see converge.stat_peers "
					 "there.")));
}
