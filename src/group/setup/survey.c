/*-------------------------------------------------------------------------
 *
 * survey.c
 *	  Asking the nodes that converge.auto_join concerns whether they have a group.
 *
 * core/members/founding.h decides what follows from the answers, and group/members/candidacy.h has
 * their format.  This file also puts the decision into words.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "common/hashfn.h"
#include "group/members/candidacy.h"
#include "group/members/membership_calls.h"
#include "group/setup/survey.h"
#include "node/backend/error_causes.h"
#include "node/backend/json_fields.h"
#include "node/catalog/inbound_roles.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/fixed_queries.h"
#include "node/peer/peer_list.h"
#include "node/sql/try_catch.h"
#include "port/pg_bitutils.h"

/* One call of another node. */
typedef struct Question
{
	const char *name;
	const char *address;
	const char *request;
	char	   *answer;
	char	   *database;		/* cvg_database_identity() there */
} Question;

/* Report that a survey has no room for all nodes. */
static void
refuse_long_lists(void)
{
	ereport(ERROR,
			(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
			 errmsg("the servers list more than %d nodes in converge.peers", CVG_MAX_CANDIDATES),
			 errhint("List fewer until this node is a member. A hub that has lost its database "
					 "should keep its inbound items, "
					 "and wait for one of those nodes to connect.")));
}

/* Return the index of the node with this name, which is added if it is new. */
static int
node_index(CvgSurvey *s, const char *name)
{
	for (int i = 0; i < s->n; i++)
	{
		if (strcmp(s->nodes[i].name, name) == 0)
			return i;
	}
	if (s->n == CVG_MAX_CANDIDATES)
		refuse_long_lists();
	s->nodes[s->n].name = name;
	return s->n++;
}

/* Enter the node with this name into the list of another, and return its index. */
static int
add_listed(CvgSurvey *s, int lister, const char *name)
{
	CvgCandidate *node = &s->nodes[lister];
	int			i = node_index(s, name);

	Assert(node->nlisted < CVG_MAX_PEERS);
	node->listed[node->nlisted++] = i;
	return i;
}

/*
 * Take the list from the answer of node i.  A node that only others list is asked with our login
 * for the first of them, if converge.accept_peers allows that.  A witness or inbound node founds
 * nothing, so it asks only those that it lists itself.
 */
static void
follow_list(CvgSurvey *s, int i, const char *answer)
{
	if (s->nodes[0].witness || s->nodes[0].inbound || s->is_partial)
	{
		(void) add_listed(s, i, s->nodes[i].name);
		(void) add_listed(s, i, s->nodes[0].name);
		return;
	}
	foreach_ptr(char, peer, cvg_json_elements(cvg_json_part(answer, "peers")))
	{
		char	   *name = cvg_json_get(peer, "name");
		char	   *address = cvg_json_get(peer, "location");
		char	   *location = address != NULL ? cvg_conninfo_location(address) : NULL;
		int			k;

		if (name == NULL || s->nodes[i].nlisted == CVG_MAX_PEERS)
			continue;
		if (cvg_node_name_problem(name) != NULL)
			cvg_report_bad_answer(s->nodes[i].name, NULL);
		k = add_listed(s, i, name);
		if (k == 0 || s->addresses[k] != NULL || s->nodes[k].state != CVG_CANDIDACY_SILENT)
			continue;
		if (cvg_json_part(peer, "inbound") != NULL)
		{
			s->nodes[k].inbound = true;
			cvg_candidate_read(peer, &s->nodes[k]);
		}
		else if (!s->nodes[k].inbound && location != NULL && cvg_peer_list_accepts(location, true))
			s->addresses[k] = cvg_conninfo_combine(location, s->addresses[i]);
	}
}

/* The cause of the error that our role may not call the node's functions. */
#define NO_PEER_ROLE	"converge_no_peer_role"

/* Send the request of the Question "arg" over a connection. */
static void
put_question(CvgConn *conn, void *arg)
{
	Question   *q = arg;
	char	   *answer;

	/* a new database grants this only after a moment; asking first keeps errors out of its log */
	if (strcmp(cvg_conn_query(conn, CVG_QUERY_IS_PEER_ROLE, CVG_SLOW_ANSWER_MS), "t") != 0)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 cvg_errcause(NO_PEER_ROLE),
				 errmsg("role is not a peer role on node \"%s\"", q->name)));
	answer = cvg_membership_call(conn, q->name, q->request);
	q->database = cvg_json_get(answer, "database");
	q->answer = cvg_json_get(answer, "candidate");
}

/* Connect for the Question "arg", and put it. */
static void
connect_and_ask(void *arg)
{
	Question   *q = arg;

	cvg_conn_use(q->name, q->address, "pg_converge auto_join", put_question, q);
}

/* Ask node i, and store its answer or why there is none. */
static void
ask_node(CvgSurvey *s, int i, const char *request)
{
	CvgCandidate *node = &s->nodes[i];
	Question	q = {node->name, s->addresses[i], request};
	ErrorData  *error = cvg_attempt(connect_and_ask, &q);
	char	   *name = q.answer != NULL ? cvg_json_get(q.answer, "name") : NULL;

	if (error != NULL && cvg_error_is(error, NO_PEER_ROLE))
		s->problems[i] = "Its database does not have converge.auto_join, "
			"or expects another role than that of this address.";
	else if (error != NULL)
		s->problems[i] = psprintf("The error was: %s%s%s", error->message,
								  error->detail != NULL ? ": " : ".",
								  error->detail != NULL ? error->detail : "");
	else if (name != NULL && name[0] != '\0' && strcmp(name, node->name) != 0)
	{
		s->problems[i] = psprintf("Its address leads to node \"%s\".", name);
		s->hint = "Give each server the converge.node_name that converge.peers has for its "
			"address, and reload.";
	}
	else if (cvg_json_is(q.answer, "misconfigured", "true"))
	{
		s->problems[i] = "A line of its configuration is not in effect.";
		s->hint = "See converge.check() there.";
	}
	else if (q.answer == NULL)
		s->problems[i] = "Its release of pg_converge is too old for this one.";
	else
		cvg_candidate_read(q.answer, node);
	if (error != NULL && cvg_error_is(error, CVG_CAUSE_LOGIN_REFUSED))
		s->hint = "Check the role and pg_hba.conf on that server, and the password file of this "
			"one's system user, which must have the mode 0600.";
	if (error != NULL && cvg_error_is(error, CVG_CAUSE_HANDSHAKE))
		s->hint = "Make the TLS options of that address in converge.peers agree with the setting "
			"ssl, the certificate and pg_hba.conf of that server, and reload.";
	if (q.database != NULL)
		node->life = hash_bytes_extended((unsigned char *) q.database, (int) strlen(q.database), 0);
	if (node->state == CVG_CANDIDACY_APART)
		s->problems[i] = "Its database does not have converge.auto_join, or has left its group, "
			"or was removed from it.";
	else if (node->state != CVG_CANDIDACY_SILENT && node->state != CVG_CANDIDACY_MEMBER)
		follow_list(s, i, q.answer);
}

/* Is a node among these callers? */
static bool
is_caller(List *callers, const char *name)
{
	foreach_ptr(CvgCaller, caller, callers)
	{
		if (strcmp(caller->name, name) == 0)
			return true;
	}
	return false;
}

/*
 * Begin a survey with this node, as it describes itself in "self", and the items of the wish.
 *
 * A hub may have more inbound items than fit.  To join, it needs only the one that the operator
 * trusts, and some that call it, for the operator to choose from.
 */
static CvgSurvey *
begin_survey(const CvgWish *wish, const char *self, const char *first)
{
	CvgSurvey  *s = palloc0_object(CvgSurvey);
	char	   *source = cvg_trusted_source();
	List	   *callers = list_truncate(cvg_callers(), CVG_MAX_CANDIDATES / 2);
	char		role[NAMEDATALEN];
	int			nasked = 0;

	for (int i = 0; i < wish->npeers; i++)
		nasked += cvg_may_have_group(wish, &wish->peers[i]);
	s->is_partial = nasked > CVG_MAX_CANDIDATES;
	(void) node_index(s, wish->name);
	if (first != NULL && cvg_wished_address(wish, first) != NULL)
		(void) node_index(s, first);
	for (const CvgPeerSpec *peer = wish->peers; peer < wish->peers + wish->npeers; peer++)
	{
		bool		is_inbound = cvg_conninfo_inbound_role(peer->conninfo, role);
		int			i;

		if (!cvg_may_have_group(wish, peer))
			continue;
		if (s->is_partial && is_inbound && strcmp(peer->name, wish->name) != 0 &&
			!is_caller(callers, peer->name) && (source == NULL || strcmp(peer->name, source) != 0))
			continue;
		i = add_listed(s, 0, peer->name);
		s->nodes[i].inbound = is_inbound;
		if (is_inbound)
			cvg_inbound_candidate_get(&s->nodes[i]);
		else
			s->addresses[i] = peer->conninfo;
	}
	cvg_candidate_read(self, &s->nodes[0]);
	return s;
}

/*
 * Ask a node that no list may name, and return its state.  It enters the survey only if we can join
 * through it, since the others choose the founder without it.
 */
static CvgCandidacy
ask_outsider(CvgSurvey *s, const char *name, char *address, const char *request)
{
	CvgSurvey  *aside = palloc0_object(CvgSurvey);
	int			i;

	for (i = 0; i < s->n; i++)
	{
		if (strcmp(s->nodes[i].name, name) == 0)
			return s->nodes[i].state;
	}
	if (address == NULL)
		return CVG_CANDIDACY_SILENT;
	(void) node_index(aside, s->nodes[0].name);
	aside->addresses[node_index(aside, name)] = address;
	ask_node(aside, 1, request);
	if (cvg_candidate_admits(&aside->nodes[1]))
	{
		i = node_index(s, name);
		s->nodes[i] = aside->nodes[1];
		s->addresses[i] = address;
	}
	return aside->nodes[1].state;
}

/*
 * Ask the members that have called us, with the login of our own item, and forget those that are in
 * no group any more.  A join through one of them that was interrupted goes on through our peers.
 */
static void
ask_callers(CvgSurvey *s, const char *request)
{
	foreach_ptr(CvgCaller, caller, cvg_callers())
	{
		char	   *address = caller->location[0] == '\0' || s->addresses[0] == NULL ? NULL :
			cvg_conninfo_combine(caller->location, s->addresses[0]);
		CvgCandidacy state = ask_outsider(s, caller->name, address, request);

		if (state == CVG_CANDIDACY_APART || state == CVG_CANDIDACY_FREE)
		{
			caller->at = 0;
			cvg_caller_note(caller);
		}
		else
			s->problems[0] = psprintf("Node \"%s\" calls it as a member.", caller->name);
	}
	s->nodes[0].called = s->problems[0] != NULL;
	foreach_ptr(CvgPeerSpec, peer,
				s->nodes[0].state == CVG_CANDIDACY_JOINING ? cvg_peer_list() : NIL)
	{
		if (cvg_conninfo_location(peer->conninfo) != NULL)
			(void) ask_outsider(s, peer->name, peer->conninfo, request);
	}
}

/*
 * Note which of our inbound peers are members.  They say so by calling, but only until we have
 * begun to join.
 */
static void
hear_inbound_members(CvgSurvey *s)
{
	char	   *source = cvg_trusted_source();
	List	   *callers = cvg_callers();

	for (int k = 0; k < s->nodes[0].nlisted; k++)
	{
		int			i = s->nodes[0].listed[k];
		CvgCandidate *node = &s->nodes[i];

		if (i == 0 || !node->inbound || node->state != CVG_CANDIDACY_SILENT)
			continue;
		node->trusted = source != NULL && strcmp(source, node->name) == 0;
		if (is_caller(callers, node->name) ||
			(node->trusted && s->nodes[0].state == CVG_CANDIDACY_JOINING))
		{
			node->state = CVG_CANDIDACY_MEMBER;
			s->calling |= CVG_NODE_BIT(i);
		}
	}
}

CvgSurvey *
cvg_survey(const CvgWish *wish, const char *first)
{
	char	   *self = cvg_candidate_describe();
	char	   *request = cvg_membership_request("identify", wish->name,
												 psprintf("{\"candidate\": %s}", self));
	CvgSurvey  *s = begin_survey(wish, self, first);
	CvgNodeSet	asked = CVG_NODE_BIT(0);

	/* an answer may add nodes, or tell the address of one that was passed over */
	for (int i = 1; i < s->n; i++)
	{
		if (s->addresses[i] == NULL || (asked & CVG_NODE_BIT(i)) != 0)
			continue;
		asked |= CVG_NODE_BIT(i);
		ask_node(s, i, request);
		if (cvg_founding_step(s->nodes, s->n).action == CVG_FOUNDING_JOIN)
			break;
		i = 0;
	}
	if (cvg_founding_step(s->nodes, s->n).action != CVG_FOUNDING_JOIN)
		ask_callers(s, request);
	if (cvg_founding_step(s->nodes, s->n).action != CVG_FOUNDING_JOIN)
		hear_inbound_members(s);
	s->step = cvg_founding_step(s->nodes, s->n);
	if (s->is_partial && s->step.action != CVG_FOUNDING_JOIN && s->calling == 0)
		refuse_long_lists();
	return s;
}

/* ----------------------------------------------------------------
 *		In words
 * ----------------------------------------------------------------
 */

void
cvg_auto_join_report(const char *finding, const char *cause, const char *hint)
{
	if (cvg_join_status_set(finding, cause, hint))
		ereport(LOG,
				(errmsg("pg_converge: %s", finding),
				 cause != NULL ? errdetail_internal("%s", cause) : 0,
				 hint != NULL ? errhint("%s", hint) : 0));
}

/* Return some nodes in words: node "a", or nodes "a", "b" and "c". */
static char *
list_nodes(const CvgSurvey *s, CvgNodeSet nodes)
{
	CvgNodeSet	left = nodes;
	StringInfoData text;

	initStringInfo(&text);
	appendStringInfoString(&text, (left & (left - 1)) == 0 ? "node " : "nodes ");
	for (int i = 0; i < s->n; i++)
	{
		bool		is_first = left == nodes;

		if ((left & CVG_NODE_BIT(i)) == 0)
			continue;
		left &= ~CVG_NODE_BIT(i);
		appendStringInfo(&text, "%s\"%s\"", is_first ? "" : left == 0 ? " and " : ", ",
						 s->nodes[i].name);
	}
	return text.data;
}

/* Return why the nodes of the decision have not answered, or NULL if all have. */
static char *
list_problems(const CvgSurvey *s)
{
	StringInfoData text;

	initStringInfo(&text);
	for (int i = 0; i < s->n; i++)
	{
		const char *problem = s->problems[i];

		if (s->addresses[i] == NULL && s->nodes[i].state == CVG_CANDIDACY_SILENT)
			problem = s->nodes[i].inbound ? "It is inbound, and has not connected." :
				"Only other nodes list it, and this node may not use their address for it.";
		if ((s->step.nodes & CVG_NODE_BIT(i)) != 0 && problem != NULL)
			appendStringInfo(&text, "%sNode \"%s\": %s", text.len > 0 ? "\n" : "",
							 s->nodes[i].name, problem);
	}
	return text.len > 0 ? text.data : NULL;
}

/* Report that inbound members call this node, and how to join through one of them. */
static void
report_calling(const CvgSurvey *s)
{
	const char *first = s->nodes[pg_rightmost_one_pos64(s->calling)].name;

	cvg_auto_join_report(psprintf("waiting for node \"%s\" or another member to be chosen to "
								  "rebuild this node from", first),
						 psprintf("It is called from behind NAT by %s.", list_nodes(s, s->calling)),
						 psprintf("Start a member that accepts connections, if there is one. "
								  "Otherwise run SELECT converge.join_through('%s'); That trusts "
								  "whoever has that node's server or password: its schema is run "
								  "here as a superuser, and its rows are taken.", first));
}

/* Are all nodes of the decision inbound? */
static bool
are_all_inbound(const CvgSurvey *s)
{
	for (int i = 0; i < s->n; i++)
	{
		if ((s->step.nodes & CVG_NODE_BIT(i)) != 0 && !s->nodes[i].inbound)
			return false;
	}
	return true;
}

void
cvg_survey_report(const CvgSurvey *s)
{
	/* the finding is "before", the nodes, and "after" */
	static const struct
	{
		const char *before;
		const char *after;
		const char *hint;
	}			words[] =
	{
		[CVG_FOUNDING_AWAIT_ANSWERS] = {"waiting for ", " to answer whether there is a group",
			"Start each listed server with converge.auto_join = on, and run CREATE EXTENSION "
			"pg_converge in its database. To go on without a node that has never been a member, "
			"take it out of converge.peers on all servers, and reload."},
		[CVG_FOUNDING_AWAIT_FOUNDER] = {"waiting for ", " to create the group",
			"If this lasts, see converge.check() there."},
		[CVG_FOUNDING_AWAIT_JOINS] = {"this witness is waiting for ", " to join first",
			"If this lasts, see converge.check() there."},
		[CVG_FOUNDING_NO_SOURCE] = {"waiting for a member to join through, other than ", "",
			"No node can join through a witness, an inbound node, or one that is still joining. "
			"Add another member to converge.peers, and reload. If the group has lost all others, "
			"drop the databases of these nodes, and create them again."},
		[CVG_FOUNDING_CALLED] = {"waiting to join the group that still counts on ", "",
			"Add a member of that group to converge.peers, and reload. To give that group up, stop "
			"its remaining nodes."},
		[CVG_FOUNDING_NOT_LISTED] = {"waiting for a group, since this node is not listed by ", "",
			"If this node has the data, add it to converge.peers there, and reload. Otherwise see "
			"converge.check() there."},
		[CVG_FOUNDING_MANY_FILLED] = {"cannot create a group because ", " all have tables",
			"Choose the node whose tables the group is to have. On the others, save what you need, "
			"and then drop all tables, or replace the database with an empty one. Tables do not "
			"count if the option schemas or exclude in converge.auto_join_options leaves them out "
			"on all servers."},
		[CVG_FOUNDING_NO_FOUNDER] = {"cannot create a group because only inbound ", " has tables",
			"No node can copy from an inbound node. Move its tables to a node that accepts "
			"connections, before you create the extension there."}
	};
	CvgFoundingAction action = s->step.action;
	const char *hint = words[action].hint;
	const char *declining = NULL;

	Assert(action != CVG_FOUNDING_JOIN && action != CVG_FOUNDING_FOUND);
	for (int i = 0; i < s->n && action == CVG_FOUNDING_NO_FOUNDER; i++)
	{
		if (s->nodes[i].join_only && (s->step.nodes & ~CVG_NODE_BIT(i)) == 0)
			declining = s->nodes[i].name;
	}
	if (action == CVG_FOUNDING_AWAIT_ANSWERS && s->hint != NULL)
		hint = s->hint;
	if (action == CVG_FOUNDING_AWAIT_ANSWERS && are_all_inbound(s))
		hint = "If this node has lost its database, keep the list, and see converge.check() on "
			"these nodes: they have the group, and must be able to log in here. To create a new "
			"group before they are installed, take them out of converge.peers and reload; put them "
			"back once converge.ready() is true.";
	if (s->calling != 0)
		report_calling(s);
	else if (declining != NULL)
		cvg_auto_join_report(psprintf("waiting for a group, since node \"%s\" has the option "
									  "join_only", declining), NULL,
							 "Add a member to converge.peers, and reload. To create a new group, "
							 "take the option out of converge.auto_join_options there.");
	else if (s->step.nodes == 0)
		cvg_auto_join_report("cannot create a group of only witnesses and inbound nodes", NULL,
							 "Add another node to converge.peers, and reload.");
	else
		cvg_auto_join_report(psprintf("%s%s%s", words[action].before,
									  list_nodes(s, s->step.nodes),
									  words[action].after), list_problems(s), hint);
}
