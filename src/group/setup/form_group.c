/*-------------------------------------------------------------------------
 *
 * form_group.c
 *	  form_group(): make a manually configured node a member of a group with its peers.
 *
 * The setup worker runs cvg_form_group() (runner.c), on each node.  Only a superuser of a node can
 * consent to the DDL of others, so one node cannot do it for all.  The node gets what
 * create_group() or join_group() would have given it, and keeps its rows and links:
 *
 * 1. a sequence offset, unless it has one;
 * 2. row states outside of its tables, one table in each transaction;
 * 3. the settings of a group, and replication of future tables.  Tables that are local stay so;
 * 4. on the last node, replication of the tables of migration tools.
 *
 * Each step notices if it was done before, so the call can be repeated after any failure.  The
 * members then agree on a group id by themselves (core/members/group_id.h).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/members/membership_calls.h"
#include "group/members/old_name.h"
#include "group/setup/setup.h"
#include "node/backend/json_fields.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/catalog/tool_tables.h"
#include "node/guc.h"
#include "node/peer/peer_list.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/replicate/replicate.h"
#include "schema/run/rights.h"
#include "schema/send/send_call.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/*
 * The application's schemas as "n", each with its permanent tables that are not replicated as "c".
 */
#define LOCAL_TABLES \
	" FROM pg_namespace n LEFT JOIN pg_class c ON c.relnamespace = n.oid" \
	"   AND c.relkind IN ('r', 'p') AND c.relpersistence = 'p' AND NOT c.relispartition" \
	"   AND c.oid NOT IN (SELECT \"table\"::oid FROM converge.tables)" \
	"   AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = c.tableoid" \
	"     AND d.objid = c.oid AND d.deptype = 'e')" \
	" WHERE n.nspname !~ '^(pg_|converge(_internal)?$|information_schema$)'" \
	"   AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = n.tableoid" \
	"     AND d.objid = n.oid AND d.deptype = 'e')"

/* Return the node, after raising one error that lists all obstacles, if there are any. */
static CvgNewNode
checked_node(const char *args)
{
	char	   *listed = cvg_peer_list_find(cvg_node_name);
	CvgNewNode	node = {0};

	if (cvg_node_name[0] == '\0' || !cvg_has_members())
		cvg_obstacle(&node, "This database has met no other node. Call converge.create_group() or "
					 "converge.join_group() instead.");
	else if (listed == NULL && cvg_json_get(args, "conninfo") == NULL)
		cvg_obstacle(&node, "The node's own address is not in converge.peers. Pass it as "
					 "\"conninfo\".");
	else
		node = cvg_new_node(cvg_trusted_text("SELECT jsonb_build_object('name', $1, 'conninfo', $2)"
											 " || $3::jsonb", "sss", cvg_node_name, listed, args));
	if (cvg_own_state() != CVG_NODE_UNLISTED && cvg_own_state() != CVG_NODE_ACTIVE)
		cvg_obstacle(&node, "This node is joining a group, has left one, or is a witness.");
	if (cvg_lacks_own_past())
		cvg_obstacle(&node, "This node has not caught up with its peers yet.");
	cvg_check_exchange(&node);
	cvg_refuse_if_obstacles(&node, "form a group");
	return node;
}

/* Move the row states of a table outside.  The argument is its OID as text. */
static void
move_states(void *relid)
{
	cvg_lock_politely(cvg_want_locks(NIL, cvg_table_tree(atooid(relid), NoLock),
									 AccessExclusiveLock));
	(void) cvg_trusted_sql("SELECT converge.move_state($1, 'outside')", "o", atooid(relid));
}

/* Do step 2.  A table whose column is in use, as by a view, keeps it. */
static void
drop_state_columns(void)
{
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT \"table\"::oid, \"table\" FROM converge.tables"
								 " WHERE state = 'column' AND key IS NOT NULL ORDER BY 1", ""))
	{
		ErrorData  *error = cvg_attempt(move_states, row[0]);

		cvg_rethrow_if_canceled(error);
		if (error != NULL)
			ereport(WARNING,
					(errmsg("table %s keeps its column _converge: %s", row[1], error->message),
					 error->detail != NULL ? errdetail_internal("%s", error->detail) : 0,
					 errhint("Remove the cause, and call converge.form_group() again.")));
		cvg_step_commit();
		cvg_step_begin();
	}
}

/* Have the future tables of all schemas replicated, and exclude those that are local now. */
static void
replicate_future_tables(void)
{
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT n.nspname, array_remove(array_agg(c.relname), NULL), n.oid"
								 LOCAL_TABLES " GROUP BY 1, 3 ORDER BY 1", ""))
	{
		if (!cvg_schema_note(atooid(row[2])).found)
			(void) cvg_trusted_sql("SELECT converge.replicate_schema($1::name, $2::name[], true)",
								   "ss", row[0], row[1]);
	}
}

/* Have all contacts answered that they are members of a group? */
static bool
all_are_members(List *contacts)
{
	char	   *request = cvg_membership_request("identify", cvg_node_name, "{\"candidate\": {}}");

	foreach_ptr(CvgContact, contact, contacts)
	{
		ErrorData  *error;
		char	   *answer = cvg_membership_ask(contact->name, contact->conninfo, request, &error);
		CvgCandidate node = {contact->name};

		cvg_candidate_read(cvg_json_get(answer, "candidate"), &node);
		if (node.state != CVG_CANDIDACY_MEMBER)
			return false;
	}
	return true;
}

/* Return why the table of a tool cannot be replicated by a command now, as a sentence; or NULL. */
static const char *
tool_table_problem(Oid relid, Oid owner)
{
	if (superuser_arg(owner) && !cvg_accepts_superusers())
		return "A superuser owns it.";
	if (cvg_trusted_sql("SELECT FROM jsonb_array_elements($1::jsonb) p "
						"WHERE NOT p -> 'filled' ? $2",
						"ss", cvg_ask_about_peers("for its tables"), cvg_qualified_name(relid)) > 0)
		return "A peer lacks it, or has no rows in it.";
	return NULL;
}

/*
 * Do step 4 for one table.  Otherwise a tool would run each migration a second time on another
 * node.  The nodes have recorded the same migrations, but at different times, so the others take
 * our rows.
 */
static void
replicate_tool_table(Oid relid)
{
	char	   *name = cvg_qualified_name(relid);
	Oid			owner = atooid(cvg_trusted_text("SELECT relowner FROM pg_class WHERE oid = $1", "o",
												relid));
	const char *problem = tool_table_problem(relid, owner);
	char	   *call = psprintf("SELECT converge.replicate_from(%s, %s)", quote_literal_cstr(name),
								quote_literal_cstr(cvg_node_name));

	if (problem != NULL)
	{
		ereport(WARNING,
				(errmsg("table %s of a migration tool is not replicated", name),
				 errdetail_internal("%s", problem),
				 errhint("Run the tool on one node only, or remove the cause and call "
						 "converge.form_group() again.")));
		return;
	}
	(void) cvg_send_text(call, owner, CVG_NEW_TABLE_UNSAID);
	(void) cvg_trusted_sql(call, "");
}

/* Do step 4, and name the other tables that stay local. */
static void
settle_local_tables(const CvgNewNode *node)
{
	bool		all_formed = all_are_members(cvg_contacts());

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT c.oid" LOCAL_TABLES " AND c.oid IS NOT NULL ORDER BY 1",
								 ""))
	{
		if (!cvg_is_migration_table(atooid(row[0])))
			ereport(NOTICE, (errmsg("table %s stays local", cvg_qualified_name(atooid(row[0])))));
		else if (node->ddl && all_formed)
			replicate_tool_table(atooid(row[0]));
	}
	ereport(NOTICE,
			(errmsg("node \"%s\" is a member of a group", node->name),
			 all_formed ? 0 : errhint("Make the same call on each of the other nodes.")));
}

void
cvg_form_group(const char *args)
{
	CvgNewNode	node;
	CvgDb	   *db;
	char	   *id_shares;

	Assert(!IsTransactionOrTransactionBlock());
	cvg_step_begin();
	node = checked_node(args);
	db = cvg_db();
	cvg_await_members(db);
	id_shares = cvg_json_get(args, "id_shares");
	cvg_take_or_begin_id_share(db, cvg_contacts(), id_shares != NULL ? atoi(id_shares) : 0);
	cvg_step_commit();

	cvg_step_begin();
	drop_state_columns();
	replicate_future_tables();
	(void) cvg_trusted_sql("SELECT converge.grant_peer($1::name)", "s", node.role);
	if (cvg_own_state() == CVG_NODE_UNLISTED)
	{
		/* the list first, while it may still be the server's */
		cvg_peer_list_set(node.name, node.conninfo);
		cvg_db_setting_store("converge.node_name", node.name);
		cvg_new_node_activate(&node, true);
	}
	cvg_step_commit();

	cvg_step_begin();
	if (node.ddl)
		cvg_warn_of_superusers(NULL);
	settle_local_tables(&node);
	cvg_step_commit();
}

/* converge.form_group(): have the setup worker run cvg_form_group(). */
CVG_FUNCTION(form_group)
{
	cvg_group_run(fcinfo, CVG_TASK_FORM);
	PG_RETURN_VOID();
}
