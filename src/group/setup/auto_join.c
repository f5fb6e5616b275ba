/*-------------------------------------------------------------------------
 *
 * auto_join.c
 *	  converge.auto_join: making a database a member of a group by the server's settings alone.
 *
 * The launcher starts this worker in the database of the *wish* (node/shmem/auto_join_state.h), at
 * its start and after each reload, and again until the database is a member
 * (group/worker/auto_join_starter.c).  The worker makes one attempt: it asks the other nodes
 * (survey.c), and then runs the code of create_group() or join_group(), or says what it waits for.
 * Both can be repeated after any failure, so an attempt needs to know nothing of earlier ones.  A
 * manually configured node has its peers and rows already, and runs form_group() instead.
 *
 * Until then the server's converge.node_name and converge.peers are in effect in no database
 * (node/guc.c), so all of them are ordinary.  Afterwards the database has these settings for
 * itself, as any member has.  Its list has the members that it links to, and the server's list only
 * overrides their addresses.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_authid.h"
#include "common/pg_prng.h"
#include "group/members/candidacy.h"
#include "group/members/copy_writes.h"
#include "group/members/membership_calls.h"
#include "group/setup/auto_join.h"
#include "group/setup/restored.h"
#include "group/setup/setup.h"
#include "group/setup/survey.h"
#include "node/catalog/inbound_roles.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/join_options.h"
#include "node/peer/peer_list.h"
#include "node/peer/worker_main.h"
#include "node/sql/config_problems.h"
#include "node/sql/db_settings.h"
#include "node/sql/share_range.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "port/pg_bitutils.h"
#include "replication/reports/admission.h"
#include "storage/ipc.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "utils/acl.h"
#include "utils/builtins.h"

/* The default of create_group(). */
#define DEFAULT_ID_SHARES	16

/* The state of an attempt. */
typedef struct Attempt
{
	CvgWish    *wish;
	const char *goal;			/* what it is doing, to follow "could not" */
} Attempt;

/* Withdraw the intent, as the worker exits. */
static void
end_intent(int code, Datum arg)
{
	LWLockReleaseAll();
	cvg_source_set("");
	cvg_intent_set(CVG_CANDIDACY_FREE);
}

/*
 * Become the only process that changes the membership of this database, and tell those who ask what
 * it is about to do.  Call outside a transaction.
 */
static void
declare_intent(CvgCandidacy intent)
{
	cvg_exclude_other_tasks();
	before_shmem_exit(end_intent, (Datum) 0);
	cvg_intent_set(intent);
	cvg_check_no_restore();
}

/* Return the arguments for create_group(), or with a member's address for join_group(). */
static char *
call_arguments(const CvgWish *wish, const char *member)
{
	CvgJoinOptions options = cvg_join_options();

	return cvg_trusted_text("SELECT jsonb_strip_nulls(jsonb_build_object('name', $1,"
							" 'conninfo', $2, 'member_conninfo', $3, 'accept_peers', $4,"
							" 'ddl', true, 'witness', $5, 'id_share', nullif($6, 0),"
							" 'id_shares', $7, 'schemas', $8, 'exclude', $9,"
							" 'exclude_future', true, 'id_share_range', $10))", "ssssbiisss",
							wish->name, cvg_wished_address(wish, wish->name), member,
							cvg_wished_hosts(wish), options.witness, options.id_share,
							options.id_shares != 0 ? options.id_shares : DEFAULT_ID_SHARES,
							options.schemas, options.exclude,
							cvg_latest_setting(CVG_SHARE_RANGE_SETTING));
}

/* Let the role of an address log in as a peer, unless it may already, or does not exist. */
static void
grant_role(const char *address)
{
	(void) cvg_trusted_sql("SELECT converge.grant_peer(rolname) FROM pg_roles WHERE rolname = $1"
						   " AND NOT has_function_privilege(oid, 'converge.hello(bytea)',"
						   " 'EXECUTE')", "s", cvg_conninfo_user(address));
}

/* Let the listed inbound nodes log in that have not joined yet.  db is NULL for a candidate. */
static void
grant_inbound_roles(const CvgWish *wish, CvgDb *db)
{
	char		role[NAMEDATALEN];

	for (const CvgPeerSpec *peer = wish->peers; peer < wish->peers + wish->npeers; peer++)
	{
		if (cvg_conninfo_inbound_role(peer->conninfo, role) &&
			(db == NULL || cvg_acquaintance(db, peer->name) == CVG_NAME_UNKNOWN))
			grant_role(peer->conninfo);
	}
}

/*
 * Bring the settings of a node up to date with the wish.  A listed node that is not among its peers
 * is added only if it is a member that has never been there, so that remove_peer() lasts.
 */
static void
follow_wish(const CvgWish *wish)
{
	CvgDb	   *db = cvg_db();
	char	   *accepted = cvg_db_setting("converge.accept_peers");

	cvg_await_members(db);
	cvg_inbound_candidates_forget();
	grant_inbound_roles(wish, db);
	if (cvg_own_state() == CVG_NODE_ACTIVE && cvg_trusted_source() != NULL)
		cvg_trusted_source_write(NULL);
	if (wish->accept_peers[0] != '\0' &&
		(accepted == NULL || strcmp(accepted, wish->accept_peers) != 0))
	{
		cvg_db_setting_store("converge.accept_peers", wish->accept_peers);
		cvg_db_settings_announce();
	}
	for (const CvgPeerSpec *peer = wish->peers; peer < wish->peers + wish->npeers; peer++)
	{
		char	   *stored = cvg_peer_list_find(peer->name);

		if (stored != NULL ? strcmp(stored, peer->conninfo) == 0 :
			cvg_own_state() == CVG_NODE_JOINING || cvg_roster_was_listed(peer->name) ||
			cvg_acquaintance(db, peer->name) != CVG_NAME_OF_MEMBER)
			continue;
		cvg_peer_list_set(peer->name, peer->conninfo);
		ereport(LOG,
				(errmsg("pg_converge: node \"%s\" now has the address from converge.peers of the "
						"server", peer->name)));
	}
}

/*
 * Has this witness yet to finish join_group()?  It has its state from the start of the call.  The
 * end is recorded as its own name having been listed, which has no other meaning.
 */
static bool
is_unfinished_witness(void)
{
	return cvg_own_state() == CVG_NODE_WITNESS && cvg_join_options().witness &&
		!cvg_roster_was_listed(cvg_node_name);
}

/*
 * Return the member to ask first: the one whose rows are being copied, or else any listed node, so
 * that one which refuses us is not the only one that is ever tried.
 */
static const char *
preferred_source(const CvgWish *wish)
{
	char	   *peer = cvg_trusted_text("SELECT peer FROM converge.stat_join", "");

	return peer != NULL ? peer :
		wish->peers[pg_prng_uint32(&pg_global_prng_state) % wish->npeers].name;
}

/* Ask the other nodes.  The group id of a database that is in no group says nothing about them. */
static CvgSurvey *
survey_nodes(const CvgWish *wish)
{
	bool		has_group = cvg_own_state() != CVG_NODE_UNLISTED;
	int			nest = NewGUCNestLevel();
	CvgSurvey  *survey;

	(void) set_config_option("converge.accept_peers", cvg_wished_hosts(wish), PGC_SUSET,
							 PGC_S_SESSION, GUC_ACTION_SAVE, true, 0, false);
	if (!has_group)
		(void) set_config_option("converge.group_id", "", PGC_SUSET, PGC_S_SESSION,
								 GUC_ACTION_SAVE, true, 0, false);
	survey = cvg_survey(wish, has_group ? preferred_source(wish) : NULL);
	AtEOXact_GUC(true, nest);
	return survey;
}

/* Commit the current step, run join_group() through a member of the survey, and begin another. */
static void
join_group(Attempt *a, const CvgSurvey *survey)
{
	int			source = pg_rightmost_one_pos64(survey->step.nodes);
	const char *member = survey->nodes[source].name;
	bool		is_inbound = survey->nodes[source].inbound;
	char	   *address = is_inbound ? cvg_wished_address(a->wish, member) :
		survey->addresses[source];
	char	   *args = call_arguments(a->wish, address);

	a->goal = psprintf("join the group through node \"%s\"", member);

	/* a server that was started under its new name is meant to join, with all that it writes */
	if (cvg_own_state() != CVG_NODE_JOINING && cvg_joins_as_copy(a->wish->name) &&
		cvg_copy_has_own_writes(member, address, a->wish->name_is_new))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this database has writes that the group has not accepted"),
				 errdetail("Only a call of converge.join_group() sends them to all nodes."),
				 errhint("On a test copy, run SELECT converge.detach_copy();")));
	(void) cvg_join_status_set(psprintf("joining the group through node \"%s\"", member), NULL,
							   "If this lasts, see converge.stat_join and the server log.");
	cvg_step_commit();
	declare_intent(CVG_CANDIDACY_JOINING);
	cvg_source_set(is_inbound ? member : "");
	cvg_join_group(args);
	cvg_step_begin();
	if (is_unfinished_witness())
	{
		if (cvg_trusted_sql("SELECT FROM converge.nodes WHERE is_local AND voter", "") == 0)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("this witness is no voter yet"),
					 errhint("Start all nodes, or call converge.set_voters() on one that has links "
							 "to all.")));
		cvg_roster_note_listed(cvg_node_name);
	}
}

/* Commit the current step, run create_group(), and begin another. */
static void
create_group(Attempt *a)
{
	char	   *args = call_arguments(a->wish, NULL);

	a->goal = "create the group";
	(void) cvg_join_status_set("creating the group", NULL,
							   "If this lasts, look for an open transaction that uses a table.");
	cvg_step_commit();
	cvg_create_group(args);
	cvg_step_begin();
}

/* Commit the current step, run form_group() for a manually configured node, and begin another. */
static void
run_form_group(Attempt *a)
{
	char	   *args = call_arguments(a->wish, NULL);

	a->goal = "form a group with the peers of this node";
	cvg_step_commit();
	cvg_exclude_other_tasks();
	cvg_form_group(args);
	cvg_step_begin();
}

/* Is all of the server's configuration in effect?  If not, publish what is not. */
static bool
is_configured(void)
{
	List	   *problems = cvg_config_problems();
	const CvgConfigProblem *first = problems != NIL ? linitial(problems) : NULL;

	if (first != NULL)
		cvg_auto_join_report(psprintf("not looking for a group while %s", first->finding), NULL,
							 first->hint);
	return first == NULL;
}

/* Join or create a group if the answers of the other nodes allow it, and return whether they do. */
static bool
find_group(Attempt *a)
{
	CvgSurvey  *survey;

	grant_role(cvg_wished_address(a->wish, a->wish->name));
	grant_inbound_roles(a->wish, NULL);
	cvg_peer_list_note_roles(NULL);

	/* a manually configured node that has met no other must not do so before it is a member */
	if (cvg_own_state() == CVG_NODE_UNLISTED && cvg_has_own_name() && cvg_peer_list() != NIL)
	{
		cvg_new_node_set("converge.peers", "");
		cvg_db_settings_announce();
	}
	cvg_step_commit();
	cvg_step_begin();
	if (!is_configured())
		return false;
	survey = survey_nodes(a->wish);
	if (survey->step.action == CVG_FOUNDING_FOUND)
	{
		const CvgSurvey *first = survey;

		cvg_step_commit();
		declare_intent(CVG_CANDIDACY_FOUNDING);
		cvg_step_begin();
		survey = survey_nodes(a->wish);
		if (!cvg_founding_same_lives(first->nodes, first->n, survey->nodes, survey->n))
			return false;
	}
	if (survey->step.action == CVG_FOUNDING_FOUND)
		create_group(a);
	else if (survey->step.action == CVG_FOUNDING_JOIN)
		join_group(a, survey);
	else
	{
		cvg_survey_report(survey);
		return false;
	}
	return true;
}

/* Do what the state of the database needs, and return whether it is a member now. */
static bool
pursue_wish(Attempt *a)
{
	CvgCandidacy state = cvg_own_candidacy(a->wish);
	bool		is_renamed = cvg_own_state() == CVG_NODE_ACTIVE &&
		strcmp(cvg_node_name, a->wish->name) != 0;

	/* a copy of a node's files must take its new name before it may exchange anything */
	if (!cvg_exchange && !is_renamed)
	{
		if (state == CVG_CANDIDACY_MEMBER)
			return true;
		cvg_auto_join_report("not looking for a group while converge.exchange is off", NULL,
							 "Unless this server is a test copy, turn it on and reload.");
		return false;
	}
	if (state == CVG_CANDIDACY_FREE && !cvg_restored_is_ready())
		return false;
	if (state == CVG_CANDIDACY_APART && strcmp(cvg_node_name, a->wish->name) != 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this database already has the node name \"%s\"", cvg_node_name)));
	if (state != CVG_CANDIDACY_FREE && !is_renamed)
		follow_wish(a->wish);
	if (state == CVG_CANDIDACY_APART)
	{
		if (!is_configured())
			return false;
		run_form_group(a);
		return true;
	}
	if (state == CVG_CANDIDACY_MEMBER && !is_renamed && !is_unfinished_witness())
		return true;
	if (!find_group(a))
		return false;
	follow_wish(a->wish);
	return true;
}

/* Make the Attempt "arg". */
static void
attempt(void *arg)
{
	Attempt    *a = arg;
	bool		done;

	cvg_step_begin();
	a->wish = cvg_extension_exists() ? cvg_wish() : NULL;
	done = a->wish == NULL || cvg_own_state() == CVG_NODE_LEFT || cvg_is_detached() ||
		pursue_wish(a);
	cvg_step_commit();
	if (!done)
		return;
	(void) cvg_join_status_set(NULL, NULL, NULL);
	(void) cvg_join_outcome_swap(CVG_OUTCOME_DONE);
}

void
cvg_auto_join_main(Datum arg)
{
	Attempt		a = {.goal = "follow converge.auto_join"};
	ErrorData  *error;

	cvg_worker_start(DatumGetObjectId(arg));
	(void) cvg_worker_reload();
	cvg_worker_session(false);
	cvg_worker_set("converge.replicate_ddl", "off");
	MemoryContextSwitchTo(TopMemoryContext);
	error = cvg_worker_attempt(attempt, &a);
	if (error != NULL)
	{
		MemoryContextSwitchTo(TopMemoryContext);
		cvg_auto_join_report(psprintf("could not %s", a.goal),
							 psprintf("The error was: %s%s%s", error->message,
									  error->detail != NULL ? ": " : ".",
									  error->detail != NULL ? error->detail : ""),
							 psprintf("%s%sIt is tried again by itself, "
									  "and at once after a reload.",
									  error->hint != NULL ? error->hint : "",
									  error->hint != NULL ? "\n" : ""));
		(void) cvg_join_outcome_swap(CVG_OUTCOME_FAILED);
		cvg_steps_undo();
	}
	proc_exit(0);
}

/* Append to a finding how far the copy of the rows is, if one is under way. */
static void
add_progress(CvgJoinStatus *status)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	char	   *progress = db == NULL || !cvg_db_is_current(db) ? NULL :
		cvg_trusted_text("SELECT CASE state WHEN 'copying' THEN format('%s rows (%s) are copied',"
						 "   rows, pg_size_pretty(bytes)) || coalesce(', ' || tables_done || ' of '"
						 "   || tables || ' tables are complete', '')"
						 "   || coalesce(', about ' || time_left || ' to go', '')"
						 " WHEN 'catching up' THEN 'all rows are copied, catching up' END"
						 " FROM converge.stat_join", "");

	if (progress != NULL)
		strlcat(status->finding, psprintf("; %s", progress), sizeof(status->finding));
}

CvgJoinStatus *
cvg_auto_join_status(void)
{
	CvgWish    *wish = cvg_wish();
	CvgCandidacy state = wish != NULL ? cvg_own_candidacy(wish) : CVG_CANDIDACY_APART;
	CvgJoinStatus *status;

	if (state != CVG_CANDIDACY_FREE && state != CVG_CANDIDACY_JOINING)
		return NULL;
	status = cvg_join_status();
	if (status->finding[0] == '\0')
		strlcpy(status->finding, "asking the listed nodes whether there is a group",
				sizeof(status->finding));
	if (state == CVG_CANDIDACY_JOINING)
		add_progress(status);
	if (status->cause[0] != '\0' && !has_privs_of_role(GetUserId(), ROLE_PG_READ_ALL_STATS))
		strlcpy(status->cause, "Only members of pg_read_all_stats can see the cause.",
				sizeof(status->cause));
	return status;
}

/* converge.join_through(): let the next attempts join through an inbound peer. */
CVG_FUNCTION(join_through)
{
	char	   *name = cvg_trimmed(text_to_cstring(PG_GETARG_TEXT_PP(0)));
	CvgWish    *wish = cvg_wish();
	char	   *item = cvg_wished_address(wish, name);
	char		role[NAMEDATALEN];

	if (!superuser())
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("must be superuser to call converge.join_through()")));
	if (wish == NULL || cvg_auto_join_status() == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this database is not waiting to join a group"),
				 errhint("Use a new database, on a server that has converge.node_name, "
						 "converge.peers and converge.auto_join.")));
	if (item == NULL || !cvg_conninfo_inbound_role(item, role) || strcmp(name, wish->name) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("node \"%s\" is not an inbound peer of node \"%s\"", name, wish->name),
				 errhint("Name a node that the server's converge.peers lists as inbound.")));
	(void) get_role_oid(role, false);
	cvg_inbound_role_note(name, role);
	cvg_trusted_source_write(name);
	ereport(NOTICE,
			(errmsg("this node will join through node \"%s\" when that calls", name),
			 errhint("Wait until converge.ready() is true, or see converge.check().")));
	PG_RETURN_VOID();
}
