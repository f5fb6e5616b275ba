/*-------------------------------------------------------------------------
 *
 * sides.c
 *	  Letting only one side of a split network deploy.
 *
 * core/schema/sides.h has the rule, and deeds.c finds out what a migration has done.  Our side is
 * the nodes that have taken part in the migration, and this file finds their ranks.
 *
 * A node that is behind NAT or read-only *stands aside*.  It says so in its reports.  Those are not
 * stored, so its peers also go by their lists and by its last facts.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/gossip.h"
#include "core/members/quorum.h"
#include "node/catalog/members.h"
#include "node/catalog/notes.h"
#include "node/catalog/refusals.h"
#include "node/catalog/roster.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/peer_list.h"
#include "node/shmem/absence.h"
#include "node/shmem/lead.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/db_settings.h"
#include "schema/notes/note_kinds.h"
#include "schema/send/own_steps.h"
#include "schema/send/send_command.h"
#include "schema/turns/deeds.h"
#include "schema/turns/sides.h"
#include "schema/turns/turn.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "utils/builtins.h"
#include "utils/json.h"
#include "utils/lsyscache.h"

/* The side on which this transaction is. */
typedef struct Side
{
	CvgSideVerdict verdict;
	CvgLeadView leader;
	const char *first_missed;
	List	   *missed;			/* names (String) of the absent nodes that count */
} Side;

/* ----------------------------------------------------------------
 *		Ranks
 * ----------------------------------------------------------------
 */

/* Does our list of peers have a node, which may be this one, as behind NAT? */
static bool
is_listed_inbound(const char *name)
{
	const char *item = cvg_peer_list_find(name);
	char		role[NAMEDATALEN];

	return item != NULL && cvg_conninfo_inbound_role(item, role);
}

bool
cvg_stands_aside(CvgDb *db)
{
	const char *stored = cvg_db_setting("default_transaction_read_only");
	bool		is_on;

	return (stored != NULL && parse_bool(stored, &is_on) && is_on) ||
		is_listed_inbound(db->node_name);
}

char *
cvg_inbound_names(void)
{
	StringInfoData json;
	char		role[NAMEDATALEN];

	initStringInfo(&json);
	foreach_ptr(CvgPeerSpec, peer, cvg_peer_list())
	{
		if (!cvg_conninfo_inbound_role(peer->conninfo, role))
			continue;
		appendStringInfoString(&json, json.len > 0 ? ", " : "");
		escape_json(&json, peer->name);
	}
	return psprintf("[%s]", json.data);
}

/* May a node be away, by the setting as it is now?  This session may be older than that. */
static bool
may_be_away(const char *name)
{
	return cvg_allowance_in(cvg_latest_setting("converge.max_absence"), name) > 0;
}

char *
cvg_away_names(CvgDb *db)
{
	StringInfoData json;
	int			n;
	CvgMemberSlot *members = cvg_members_get(db, &n);

	initStringInfo(&json);
	for (const CvgMemberSlot *m = members; m < members + n; m++)
	{
		if (!cvg_member_counts(m) || !may_be_away(m->node_name))
			continue;
		appendStringInfoString(&json, json.len > 0 ? ", " : "");
		escape_json(&json, m->node_name);
	}
	return psprintf("[%s]", json.data);
}

/*
 * Is a node known to stand aside?  "status" is what it has last reported, or 0 if it has not since
 * this server started.
 */
static bool
is_aside(const char *name, int64 status)
{
	return (status & CVG_STATUS_ASIDE) != 0 || is_listed_inbound(name) ||
		cvg_peer_facts_say_aside(name, status == 0);
}

/* Return the rank of this node.  It is no higher than any peer takes it to be. */
static CvgSideRank
own_rank(CvgDb *db)
{
	if (cvg_stands_aside(db) || is_aside(db->node_name, CVG_STATUS_KNOWN))
		return CVG_RANK_ASIDE;
	return may_be_away(db->node_name) || cvg_peer_facts_say_away(db->node_name) ?
		CVG_RANK_MAY_BE_AWAY : CVG_RANK_FULL;
}

/* Return the rank of a member. */
static CvgSideRank
rank_of(CvgDb *db, const CvgMemberSlot *m)
{
	/* a node may be in the list of a group's member long before it joins */
	if (cvg_node_state(m->node_name) == CVG_NODE_JOINING ||
		(m->expected && cvg_own_state() == CVG_NODE_ACTIVE && !cvg_roster_has_joined(m->node_name)))
		return CVG_RANK_JOINING;
	if (is_aside(m->node_name, m->status))
		return CVG_RANK_ASIDE;
	return may_be_away(m->node_name) && cvg_member_has(db, m->node_name, CVG_CAP_AWAY_RANK) ?
		CVG_RANK_MAY_BE_AWAY : CVG_RANK_FULL;
}

/* Return our side, which has all nodes but those that this migration has gone on without. */
static Side
find_side(void)
{
	Side		side = {CVG_SIDE_DEPLOYS};
	CvgDb	   *db = cvg_db();
	CvgMemberSlot *members;
	CvgSideNode *nodes;
	const CvgSideNode *missed;
	int			nmembers;
	int			n = 0;

	/* a removed node is on no side, and gets a better error from cvg_removal_before_commit() */
	if (cvg_turn_absent() == NIL || cvg_is_removed())
		return side;
	members = cvg_members_get(db, &nmembers);
	nodes = palloc_array(CvgSideNode, nmembers + 1);
	nodes[n++] = (CvgSideNode) {db->node_name, true, own_rank(db)};
	for (CvgMemberSlot *m = members; m < members + nmembers; m++)
	{
		if (cvg_member_counts(m))
			nodes[n++] = (CvgSideNode) {
				m->node_name, !list_member(cvg_turn_absent(), makeString(m->node_name)),
				rank_of(db, m)
			};
	}
	side.leader = cvg_lead_view();

	/* just after a start, the appointment is yet to be read, and the name must not decide */
	side.leader.exists = side.leader.exists || cvg_note_kind_exists(CVG_LEADER_NOTE);
	side.verdict = cvg_side_verdict(nodes, n, (CvgSideLeader) {
		side.leader.exists ? NameStr(side.leader.name) : NULL, side.leader.serves
	}, &missed);
	for (int i = 0; i < n && side.verdict != CVG_SIDE_DEPLOYS; i++)
	{
		side.first_missed = missed->name;
		if (!nodes[i].is_present && nodes[i].rank == missed->rank)
			side.missed = lappend(side.missed, makeString(pstrdup(nodes[i].name)));
	}
	return side;
}

/* ----------------------------------------------------------------
 *		Refusing
 * ----------------------------------------------------------------
 */

/* Return a sentence that says why a side may not deploy. */
static char *
explain(const Side *side)
{
	const char *leader = NameStr(side->leader.name);

	switch (side->verdict)
	{
		case CVG_SIDE_LACKS_LEADER:
			if (leader[0] == '\0')
				return "This side has only half of the nodes, and has yet to learn who leads.";
			return psprintf("This side has only half of the nodes, and not the leader, \"%s\".",
							leader);
		case CVG_SIDE_LEADER_WAITS:
			return psprintf("This side has only half of the nodes, and the leader, \"%s\", does "
							"not serve.", leader);
		case CVG_SIDE_LACKS_FIRST_NAME:
			return "This side has only half of the nodes, and not the one whose name sorts first.";
		default:
			return "This side has less than half of the nodes.";
	}
}

/*
 * Return a sentence that advises taking the lead, or "".  A leader that is merely silent may be
 * serving on the other side, so its host must have said that no server runs.
 */
static char *
advise_force(const Side *side)
{
	CvgDb	   *db = cvg_db();
	CvgPeerSlot link;

	if (side->verdict != CVG_SIDE_LACKS_LEADER)
		return "";
	link = cvg_peer_get(db, NameStr(side->leader.name));
	return !link.is_down || link.paused || link.unlinked ? "" :
		psprintf("The leader is down; to lead in its place, run SELECT converge.set_leader(%s, "
				 "force => true). ", quote_literal_cstr(db->node_name));
}

/* ERROR if these deeds need a side that may deploy, which ours is not. */
static void
check_deeds(const Side *side, CvgDeeds deeds)
{
	CvgSideNeed need = cvg_side_need(deeds.what);
	const char *node = side->first_missed;

	Assert(side->verdict != CVG_SIDE_DEPLOYS);
	if (need == CVG_NEEDS_NO_SIDE)
		return;
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 need == CVG_NEEDS_SIDE_TO_FILL ?
			 errmsg("cannot commit a migration that writes rows of table \"%s\" without node "
					"\"%s\"", get_rel_name(deeds.filled), node) :
			 need == CVG_NEEDS_SIDE_TO_RECORD ?
			 errmsg("cannot record a migration in table \"%s\" without node \"%s\"",
					get_rel_name(deeds.versions), node) :
			 errmsg("cannot begin a migration of the tool that has read table \"%s\" without node "
					"\"%s\"", get_rel_name(deeds.versions), node),
			 errdetail("%s The other side may run the same migration meanwhile.", explain(side)),
			 errhint("%sRun the migration on the other side, or when that node is back. If no "
					 "other node will run it, use SET converge.ddl_consistency = 'one', or start "
					 "the tool with PGOPTIONS='-c converge.ddl_consistency=one', or with "
					 "options=-c%%20converge.ddl_consistency%%3Done in its URL.",
					 advise_force(side))));
}

/*
 * Utility hook step: ERROR if a command, which has its claims, is a tool's step that cannot be
 * refused at its commit, and our side may not deploy.
 */
void
cvg_sides_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	Side		side = {CVG_SIDE_DEPLOYS};

	if (cvg_has_turn() && cvg_ddl_level != CVG_LEVEL_ONE && cvg_command_may_be_sent() &&
		u->context != PROCESS_UTILITY_SUBCOMMAND &&
		cvg_side_need(cvg_deeds_of_command(stmt, NIL).what) != CVG_NEEDS_NO_SIDE)
		side = find_side();
	if (side.verdict != CVG_SIDE_DEPLOYS)
		check_deeds(&side, cvg_deeds_of_command(stmt, side.missed));
	cvg_utility_go_on(u);
}

/* Before a commit: ERROR if this is a migration that our side may not run. */
void
cvg_sides_before_commit(void)
{
	Side		side = {CVG_SIDE_DEPLOYS};
	CvgDeeds	deeds = {0};

	CVG_ASSERT_ARMED(cvg_has_turn());
	if (cvg_has_turn() && cvg_ddl_level != CVG_LEVEL_ONE)
		deeds = cvg_deeds_of_transaction(NIL);
	if (deeds.what.records || cvg_side_need(deeds.what) != CVG_NEEDS_NO_SIDE)
	{
		/* the network may have split since the last command */
		(void) cvg_turn_await(0);
		side = find_side();
	}
	if (side.verdict != CVG_SIDE_DEPLOYS)
	{
		deeds = cvg_deeds_of_transaction(side.missed);
		check_deeds(&side, deeds);
	}

	/* a command with CONCURRENTLY is sent by a transaction that has no turn */
	if (cvg_has_turn() || cvg_steps_touches() != NIL)
		cvg_deeds_remember(side.verdict != CVG_SIDE_DEPLOYS && deeds.what.records);
}
