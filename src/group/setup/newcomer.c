/*-------------------------------------------------------------------------
 *
 * newcomer.c
 *	  Asking a member about its group, and checking that this database can join it.
 *
 * This is the first step of join_group.c.  Nothing here changes the database.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/facts.h"
#include "group/members/membership_calls.h"
#include "group/setup/newcomer.h"
#include "group/setup/owner_code.h"
#include "group/setup/restored.h"
#include "node/backend/json_fields.h"
#include "node/catalog/dumped_schema.h"
#include "node/catalog/inbound_roles.h"
#include "node/catalog/roster.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/peer_list.h"
#include "node/shmem/auto_join_state.h"
#include "node/sql/sql.h"

void
cvg_newcomer_ask_description(CvgNewcomer *j, CvgDetail detail)
{
	char	   *shown = j->member != NULL ? j->member : cvg_conninfo_location(j->member_conninfo);
	const char *const needed[] = {"tables", "ddl", "commands", "sequences"};
	char	   *request = cvg_membership_request("describe", j->node.name,
												 detail == CVG_BRIEF ? "{\"brief\": true}" : NULL);
	bool		is_complete;

	Assert(IsTransactionState());
	if (j->answer == NULL)
		cvg_check_release_of_member(shown != NULL ? shown : "member", j->member_conninfo);
	j->answer = cvg_membership_ask(shown != NULL ? shown : "member", j->member_conninfo, request,
								   NULL);
	j->member = cvg_json_get(j->answer, "name");
	j->group = cvg_json_get(j->answer, "group");
	is_complete = j->member != NULL && cvg_node_name_problem(j->member) == NULL &&
		(detail == CVG_BRIEF || cvg_json_get(j->group, "schema_version") != NULL);
	for (int i = 0; is_complete && i < lengthof(needed); i++)
		is_complete = cvg_json_get(j->group, needed[i]) != NULL;
	if (!is_complete)
		cvg_report_bad_answer(shown != NULL ? shown : "member", NULL);
}

void
cvg_newcomer_ask_admission(const CvgNewcomer *j, bool dry_run)
{
	char		role[NAMEDATALEN];
	char	   *fields = cvg_trusted_text("SELECT jsonb_build_object('location', $1, 'database', "
										  "$2, 'witness', $3, 'dry_run', $4, 'inbound', $5, "
										  "'joining', $6, 'release', $7)",
										  "ssbbbbs", cvg_conninfo_location(j->node.conninfo),
										  cvg_database_identity(), j->witness, dry_run,
										  cvg_conninfo_inbound_role(j->node.conninfo, role),
										  j->resumed || cvg_own_state() == CVG_NODE_JOINING,
										  cvg_release_name(cvg_own_release()));

	Assert(j->member != NULL);
	(void) cvg_membership_ask(j->member, j->member_conninfo,
							  cvg_membership_request("admit", j->node.name, fields), NULL);
}

/* Return the names and OIDs of the group's tables that exist here, as rows of cvg_json_rows(). */
static List *
tables_here(const CvgNewcomer *j)
{
	return cvg_json_rows("SELECT to_regclass(t), to_regclass(t)::oid"
						 " FROM jsonb_array_elements_text($1::jsonb -> 'tables') t"
						 " WHERE to_regclass(t) IS NOT NULL ORDER BY t", j->group);
}

bool
cvg_newcomer_needs_schema(const CvgNewcomer *j)
{
	if (tables_here(j) != NIL)
		return false;
	return strcmp(cvg_json_get(j->group, "tables"), "[]") != 0 ||
		cvg_trusted_sql("SELECT FROM (SELECT classid, objid FROM pg_depend"
						"   WHERE refclassid = 'pg_namespace'::regclass AND objid >= 16384"
						"     AND classid <> 'pg_extension'::regclass"
						"   UNION ALL SELECT tableoid, oid FROM pg_namespace WHERE oid >= 16384"
						"     AND nspname !~ '^(pg_|converge(_internal)?$|public$)'"
						"     AND oid NOT IN (SELECT extnamespace FROM pg_extension)"
						"   EXCEPT SELECT classid, objid FROM pg_depend "
						"WHERE deptype IN ('e', 'i')) o LIMIT 1", "") == 0;
}

bool
cvg_newcomer_may_lack_schema(const CvgNewcomer *j)
{
	return strcmp(cvg_json_get(j->group, "tables"), "[]") == 0 &&
		cvg_trusted_sql("SELECT FROM pg_shdepend s JOIN pg_database d ON d.oid = s.dbid"
						"   JOIN pg_roles r ON r.oid = s.refobjid"
						" WHERE datname = current_database() AND deptype = 'o' AND NOT rolsuper"
						"   AND classid NOT IN ('pg_namespace'::regclass,"
						"     'pg_default_acl'::regclass) LIMIT 1", "") == 0;
}

bool
cvg_newcomer_dropped_schema(const CvgNewcomer *j)
{
	return cvg_own_state() == CVG_NODE_JOINING && !j->is_copy && cvg_schema_drop_script() == NULL &&
		cvg_newcomer_needs_schema(j);
}

void
cvg_newcomer_check_empty(CvgNewcomer *j)
{
	List	   *tables = tables_here(j);
	List	   *relids = NIL;
	List	   *restored;

	foreach_ptr(CvgColumnText, row, tables)
		relids = lappend_oid(relids, atooid(row[1]));
	restored = cvg_restored_check(&j->node, j->answer, relids);
	foreach_ptr(CvgColumnText, row, tables)
	{
		(void) cvg_trusted_sql(psprintf("LOCK TABLE %s IN SHARE MODE", row[0]), "");
		if (!list_member_oid(restored, atooid(row[1])) && cvg_owner_finds_rows(row[0]))
			cvg_obstacle(&j->node, "Table %s is not empty. A node must join with empty tables.",
						 row[0]);
	}
}

/*
 * Add an obstacle if the lock table is too small for the group's tables.  They are all created in
 * one transaction, and replicated in another, which takes half as many locks.
 */
static void
check_lock_space(CvgNewcomer *j)
{
	char	   *locks = cvg_json_get(j->group, "locks");

	cvg_check_lock_space(&j->node,
						 locks != NULL ? atoi(locks) / (cvg_newcomer_needs_schema(j) ? 1 : 2) : 0);
}

/* Note an obstacle if this database has a range of sequence offsets that is not the group's. */
static void
check_range(CvgNewcomer *j)
{
	CvgShareRange theirs = cvg_share_range_from_text(cvg_json_get(j->answer, "id_share_range"));

	if (j->range.first != 0 && !cvg_share_range_equals(j->range, theirs))
		cvg_obstacle(&j->node,
					 "Setting converge.id_share_range is \"%s\" in this database, but \"%s\" on "
					 "node \"%s\". Reset it to take the group's value.",
					 cvg_share_range_to_text(j->range), cvg_share_range_to_text(theirs), j->member);
}

/* Add an obstacle for each of the group's tables that a schema which the user has loaded lacks. */
static void
check_loaded_schema(CvgNewcomer *j)
{
	List	   *missing = cvg_json_rows("SELECT t FROM jsonb_array_elements_text($1::jsonb ->"
										" 'tables') t WHERE to_regclass(t) IS NULL ORDER BY 1",
										j->group);

	/* first, since a finding has little room; the table may be from a template */
	if (missing != NIL)
		cvg_obstacle(&j->node,
					 "This database already has table %s, which the group replicates. "
					 "Drop it here, or call converge.unreplicate() for it in the group.",
					 ((CvgColumnText *) linitial(tables_here(j)))[0]);
	foreach_ptr(CvgColumnText, row, missing)
		cvg_obstacle(&j->node, "Table %s is missing. Load the whole schema, or none of it.",
					 row[0]);
}

/*
 * Add an obstacle for each way in which this database does not fit the member's description: its
 * name, tables, locale, roles and extensions, among others.
 */
static void
check_requirements(CvgNewcomer *j)
{
	char	   *state = cvg_json_get(j->group, "state");
	char	   *twin = cvg_trusted_text("SELECT min(n) FROM (SELECT $1::jsonb ->> 'name' UNION"
										"   SELECT key FROM jsonb_each($1::jsonb -> 'members')"
										"   WHERE value = 'false') m (n)"
										" WHERE lower(n) = lower($2) HAVING every(n <> $2)",
										"ss", j->answer, j->node.name);

	if (state == NULL || strcmp(state, "active") != 0)
		cvg_obstacle(&j->node, "Node \"%s\" is %s. Join through another member.", j->member,
					 state != NULL ? state : "not active");
	if (twin != NULL)
		cvg_obstacle(&j->node, "Node name \"%s\" differs only in case from that of node \"%s\".",
					 j->node.name, twin);
	if (j->is_copy)
		cvg_check_copy(&j->node, j->member_conninfo, j->answer);
	if (j->witness || j->is_copy ||
		(cvg_own_state() == CVG_NODE_JOINING && !cvg_newcomer_dropped_schema(j)))
		return;
	check_range(j);
	check_lock_space(j);
	cvg_newcomer_check_empty(j);
	cvg_check_locale(&j->node, j->group, !cvg_newcomer_needs_schema(j));
	if (!cvg_newcomer_needs_schema(j))
	{
		check_loaded_schema(j);
		return;
	}
	foreach_ptr(CvgColumnText, row,
				cvg_json_rows("SELECT r, quote_ident(r)"
							  " FROM jsonb_array_elements_text($1::jsonb -> 'roles') r"
							  " WHERE r NOT IN (SELECT rolname FROM pg_roles) ORDER BY 1",
							  j->group))
	{
		if (j->node.role == NULL || strcmp(row[0], j->node.role) != 0)
			cvg_obstacle(
				&j->node,
				"Role \"%s\", which owns or has privileges on objects of the group, does not "
				"exist. Run CREATE ROLE %s, with the options that it has on node \"%s\".",
				row[0], row[1], j->member);
	}
	foreach_ptr(CvgColumnText, row,
				cvg_json_rows("SELECT e FROM jsonb_array_elements_text($1::jsonb -> 'extensions') e"
							  " WHERE e NOT IN (SELECT name FROM pg_available_extensions)"
							  " ORDER BY 1", j->group))
		cvg_obstacle(&j->node, "Extension \"%s\" is not installed on this server.", row[0]);
}

/* How far an earlier call has got with a database that has the requested name and state. */
typedef enum EarlierJoin
{
	JOINED_ELSEWHERE,			/* the database belongs to another group than the member's */
	JOINED_PARTLY,
	JOINED_FULLY
} EarlierJoin;

/*
 * Find out how far this database has joined the member's group.  Only a witness can have joined
 * partly, because it has its state from the start, and becomes a voter last.
 */
static EarlierJoin
earlier_join(const CvgNewcomer *j)
{
	if (cvg_trusted_sql("SELECT FROM converge.nodes WHERE node_name = $1", "s", j->member) > 0)
	{
		if (j->witness &&
			cvg_trusted_sql("SELECT FROM converge.nodes WHERE is_local AND voter", "") == 0)
			return JOINED_PARTLY;
		return JOINED_FULLY;
	}
	if (j->witness && cvg_trusted_sql("SELECT FROM converge.nodes WHERE NOT is_local", "") == 0)
		return JOINED_PARTLY;
	return JOINED_ELSEWHERE;
}

bool
cvg_newcomer_check(CvgNewcomer *j)
{
	CvgNodeState state = cvg_own_state();
	bool		same_name = strcmp(cvg_node_name, j->node.name) == 0;
	const char *problem = cvg_address_problem(j->member_conninfo);
	char		role[NAMEDATALEN];

	if (problem == NULL && cvg_conninfo_inbound_role(j->member_conninfo, role))
	{
		j->member = cvg_trusted_source();
		j->member_is_inbound = true;
		if (j->member == NULL || !cvg_is_source(j->member))
			problem = "is inbound. Join through a member that accepts connections. If there is "
				"none, turn on converge.auto_join, and call converge.join_through().";
	}
	else if (problem == NULL && (state == CVG_NODE_UNLISTED || j->is_copy) &&
		cvg_try_address("member", j->member_conninfo).is_self)
		problem = "leads to this database. Give the node's own address first, then a member's.";
	if (problem != NULL)
		cvg_obstacle(&j->node, "The member's address %s", problem);
	if (same_name && state == (j->witness ? CVG_NODE_WITNESS : CVG_NODE_ACTIVE) && problem == NULL)
	{
		EarlierJoin earlier;

		cvg_newcomer_ask_description(j, CVG_BRIEF);
		earlier = earlier_join(j);
		if (earlier == JOINED_FULLY)
			return false;
		j->resumed = earlier == JOINED_PARTLY;
	}
	if (state == CVG_NODE_JOINING && (!same_name || j->witness))
		cvg_obstacle(&j->node,
					 "This database has already started to join as node \"%s\". Use that name, or "
					 "start again with a new database.",
					 cvg_node_name);
	else if (state != CVG_NODE_JOINING && !j->is_copy && !j->resumed &&
			 (state != CVG_NODE_UNLISTED || cvg_trusted_sql("SELECT FROM converge.tables", "") > 0))
		cvg_obstacle(
			&j->node,
			"This database is or was node \"%s\" of a group. A node must join with a new database.",
			cvg_node_name);
	else if (cvg_node_name[0] != '\0' && !same_name && !j->is_copy)
		cvg_obstacle(&j->node,
					 "This database already has the node name \"%s\". Use that name, or reset "
					 "converge.node_name.",
					 cvg_node_name);
	if (problem == NULL && cvg_node_name_problem(j->node.name) == NULL)
	{
		cvg_newcomer_ask_description(j, CVG_BRIEF);
		check_requirements(j);
	}
	cvg_refuse_if_obstacles(&j->node, "join the group");
	return true;
}
