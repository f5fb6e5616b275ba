/*-------------------------------------------------------------------------
 *
 * candidacy.c
 *	  What this database answers when a node with converge.auto_join asks whether it has a group.
 *
 * See candidacy.h for the format, and for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/group_id.h"
#include "group/members/candidacy.h"
#include "group/members/chosen_tables.h"
#include "node/backend/json_fields.h"
#include "node/catalog/members.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/join_options.h"
#include "node/peer/peer_list.h"
#include "node/shmem/restore_state.h"
#include "node/sql/config_problems.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "storage/log/identity.h"
#include "utils/inval.h"

/* The states as they are sent. */
static const char *const state_names[] = {
	[CVG_CANDIDACY_SILENT] = "silent",
	[CVG_CANDIDACY_APART] = "apart",
	[CVG_CANDIDACY_FREE] = "free",
	[CVG_CANDIDACY_FOUNDING] = "founding",
	[CVG_CANDIDACY_JOINING] = "joining",
	[CVG_CANDIDACY_MEMBER] = "member"
};

CvgCandidacy
cvg_own_candidacy(const CvgWish *wish)
{
	CvgNodeState state = cvg_own_state();

	if (state == CVG_NODE_JOINING)
		return CVG_CANDIDACY_JOINING;
	if (state == CVG_NODE_ACTIVE || state == CVG_NODE_WITNESS)
		return CVG_CANDIDACY_MEMBER;
	if (state == CVG_NODE_LEFT || cvg_is_detached())
		return CVG_CANDIDACY_APART;

	/* before 0.8.0, nodes were turned into a group by giving them its settings one by one */
	if (cvg_has_own_name() && cvg_has_members())
		return cvg_group_id[0] != '\0' && cvg_db_setting("converge.accept_peers") != NULL ?
			CVG_CANDIDACY_MEMBER : CVG_CANDIDACY_APART;
	return wish != NULL ? CVG_CANDIDACY_FREE : CVG_CANDIDACY_APART;
}

/* Return a JSON object with what any node may tell of another, and one more key. */
static char *
node_object(const CvgCandidate *node, const char *key, const char *json)
{
	return cvg_trusted_text("SELECT jsonb_build_object('name', $1, 'state', $2, 'has_tables', $3,"
							" 'all_local', $4, 'witness', $5, $6, $7::jsonb)",
							"ssbbbss", node->name, state_names[node->state], node->has_tables,
							node->all_local, node->witness, key, json);
}

/*
 * Would a group that this database creates replicate any of its tables?  If a JSON array of names
 * is given, only those count.
 */
static bool
has_wanted_tables(const char *names)
{
	CvgJoinOptions options = cvg_join_options();

	return cvg_trusted_sql("SELECT" FROM_WANTED_TABLES
						   " AND ($2 IS NULL OR $2::jsonb ? t.oid::regclass::text) LIMIT 1", "ss",
						   cvg_trusted_text("SELECT jsonb_strip_nulls(jsonb_build_object("
											"'schemas', $1, 'exclude', $2))", "ss", options.schemas,
											options.exclude), names) > 0;
}

/*
 * Return a JSON array with the names of this database's first tables, as many as an installer has.
 */
static char *
table_names(void)
{
	return cvg_trusted_text("SELECT to_jsonb(ARRAY(SELECT t.oid::regclass::text"
							" FROM (" TABLES ") t ORDER BY t.oid LIMIT 100))", "s", "{}");
}

bool
cvg_may_have_group(const CvgWish *wish, const CvgPeerSpec *peer)
{
	return !cvg_conninfo_is_branch(peer->conninfo) || strcmp(peer->name, wish->name) == 0;
}

/* Return the items of a wish, which may be NULL, as the JSON array "peers". */
static char *
peers_array(const CvgWish *wish)
{
	StringInfoData items;
	char		role[NAMEDATALEN];

	initStringInfo(&items);
	for (int i = 0; wish != NULL && i < wish->npeers; i++)
	{
		const CvgPeerSpec *peer = &wish->peers[i];
		CvgCandidate node = {peer->name};

		if (!cvg_may_have_group(wish, peer))
			continue;
		appendStringInfoString(&items, items.len > 0 ? "," : "");
		cvg_inbound_candidate_get(&node);
		appendStringInfoString(&items, cvg_conninfo_inbound_role(peer->conninfo, role) ?
							   node_object(&node, "inbound", "true") :
							   cvg_trusted_text("SELECT jsonb_build_object('name', $1,"
												" 'location', $2)", "ss", peer->name,
												cvg_conninfo_location(peer->conninfo)));
	}
	return psprintf("[%s]", items.data);
}

char *
cvg_candidate_describe(void)
{
	/* first, because the intent ends only after the commit that it has announced */
	CvgCandidacy intent = cvg_intent();
	CvgCandidate self = {0};
	CvgWish    *wish;
	char	   *object;

	AcceptInvalidationMessages();
	cvg_db_settings_follow();
	wish = cvg_wish();
	self.state = cvg_db_state() == CVG_DB_REMOVED ? CVG_CANDIDACY_APART : cvg_own_candidacy(wish);
	self.name = pstrdup(self.state == CVG_CANDIDACY_FREE ? wish->name : cvg_node_name);
	self.witness = cvg_own_state() == CVG_NODE_WITNESS;
	if (self.state == CVG_CANDIDACY_FREE)
	{
		self.state = intent;
		if (cvg_config_problems() != NIL)
			self.state = CVG_CANDIDACY_SILENT;
		self.witness = cvg_join_options().witness;
		self.has_tables = cvg_restore_is_running() || cvg_has_user_tables();
		self.all_local = self.has_tables && !cvg_restore_is_running() && !has_wanted_tables(NULL);
	}
	object = node_object(&self, "peers",
						 peers_array(self.state != CVG_CANDIDACY_MEMBER ? wish : NULL));
	return cvg_trusted_text("SELECT $1::jsonb || jsonb_build_object('join_only', $2, 'called', $3,"
							" 'misconfigured', $4, 'tables', $5::jsonb)", "sbbbs", object,
							cvg_join_options().join_only, cvg_callers() != NIL,
							self.state == CVG_CANDIDACY_SILENT,
							self.all_local ? table_names() : "[]");
}

void
cvg_candidate_read(const char *json, CvgCandidate *node)
{
	char	   *state = cvg_json_get(json, "state");
	char	   *tables = cvg_json_get(json, "tables");

	node->state = CVG_CANDIDACY_SILENT;
	for (int i = 0; i < lengthof(state_names) && state != NULL; i++)
	{
		if (strcmp(state, state_names[i]) == 0)
			node->state = i;
	}
	node->has_tables = cvg_json_is(json, "has_tables", "true");

	/* that node could not join if we replicated one of its tables, for want of its options */
	node->all_local = cvg_json_is(json, "all_local", "true") &&
		(tables == NULL || !has_wanted_tables(tables));
	node->witness = cvg_json_is(json, "witness", "true");
	node->join_only = cvg_json_is(json, "join_only", "true");
	node->called = cvg_json_is(json, "called", "true");
}

void
cvg_candidate_hear(const char *name, const char *json)
{
	CvgWish    *wish = cvg_wish();
	char	   *address = cvg_wished_address(wish, name);
	CvgCandidate node = {name};
	char		role[NAMEDATALEN];

	if (address == NULL || !cvg_conninfo_inbound_role(address, role) ||
		strcmp(role, GetUserNameFromId(GetUserId(), false)) != 0 ||
		cvg_own_candidacy(wish) != CVG_CANDIDACY_FREE)
		return;
	cvg_candidate_read(json, &node);
	cvg_inbound_candidate_note(&node);
}

void
cvg_claim_hear(const char *name, const char *request)
{
	CvgWish    *wish = cvg_wish();
	bool		is_free = wish != NULL && cvg_own_candidacy(wish) == CVG_CANDIDACY_FREE;
	char	   *group_id = cvg_json_get(request, "group_id");
	char	   *told = cvg_json_get(request, "location");
	char	   *location = told != NULL ? cvg_conninfo_location(told) : NULL;
	CvgCaller	caller = {.dboid = MyDatabaseId,.at = GetCurrentTimestamp()};

	if (cvg_shared == NULL || group_id == NULL ||
		!cvg_json_is(request, "claim", pstrdup(is_free ? wish->name : cvg_node_name)))
		return;
	strlcpy(caller.name, name, sizeof(caller.name));
	if (is_free)
	{
		(void) set_config_option("converge.accept_peers", cvg_wished_hosts(wish), PGC_SUSET,
								 PGC_S_SESSION, GUC_ACTION_LOCAL, true, 0, false);
		if (location != NULL && strlen(location) < sizeof(caller.location) &&
			cvg_peer_list_accepts(location, false))
			strlcpy(caller.location, location, sizeof(caller.location));
	}
	else if (cvg_group_id_is_final(cvg_group_id))
		caller.rivalry = strcmp(group_id, cvg_group_id);	/* an id begins with its time */
	cvg_caller_note(&caller);
}
