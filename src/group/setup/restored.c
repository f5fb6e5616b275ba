/*-------------------------------------------------------------------------
 *
 * restored.c
 *	  What converge.auto_join does with a database that has come from a dump.
 *
 * It waits for the end of the restore (restoring.c), and removes the identity that
 * pg_dump --create has brought.  If there is no group, the database founds one, like any with
 * tables.
 *
 * Otherwise it joins.  Its *restored tables*, those that were replicated when they were dumped, get
 * the group's rows in place of their own, and all others stay as they are.  That must lose nothing,
 * so the member must have applied each write of the dump, and its schema must not be
 * newer.  The dump's rows never enter an existing group this way.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "commands/trigger.h"
#include "group/members/copy_writes.h"
#include "group/members/membership_calls.h"
#include "group/setup/dump_statements.h"
#include "group/setup/restored.h"
#include "group/setup/survey.h"
#include "node/backend/json_fields.h"
#include "node/catalog/commands.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/shmem/restore_state.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "parser/parsetree.h"
#include "replication/capture/capture.h"
#include "storage/lmgr.h"
#include "storage/log/identity.h"
#include "storage/loss/foreign_keys.h"
#include "storage/state/states.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

#define START_AGAIN_HINT \
	"To join with the group's data, replace this database with an empty one that has the extension."

/* Return a table that has got its row states from a dump, but not yet our triggers, or NULL. */
static char *
half_restored_table(void)
{
	foreach_ptr(CvgColumnText, row,
				cvg_json_rows("SELECT oid, oid::regclass FROM pg_class WHERE relkind = 'r'"
							  " AND NOT relhastriggers AND oid >= 16384"
							  " AND relnamespace <> $1::regnamespace", CVG_SCHEMA))
	{
		if (cvg_states_outside(atooid(row[0]), NULL))
			return row[1];
	}
	return NULL;
}

/* Remove the settings that made the dumped database a node, so that the server's count. */
static void
forget_dumped_identity(void)
{
	foreach_ptr(char, name, CVG_IDENTITY_SETTINGS)
		cvg_db_setting_store(name, NULL);
	ereport(LOG,
			(errmsg("pg_converge: the server's settings replace the node name and peers of a "
					"restored dump")));
}

bool
cvg_restored_is_ready(void)
{
	char	   *table;

	if (cvg_restore_is_running())
		cvg_auto_join_report("waiting for the restore of a dump to end", NULL,
							 "End the session that has loaded the dump. After table definitions "
							 "alone, rows or indexes are awaited for ten minutes.");
	else if ((table = half_restored_table()) != NULL)
		cvg_auto_join_report("waiting for the rest of a dump",
							 psprintf("Table %s lacks the section post-data.", table),
							 "If the restore was interrupted, repeat it in a new database.");
	else if (cvg_name_is_dumped())
		forget_dumped_identity();
	else
		return true;
	return false;
}

void
cvg_check_no_restore(void)
{
	if (cvg_restore_is_running())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("a dump is being restored into this database")));
}

/* Return the OIDs of the restored tables, if this database is a candidate. */
static List *
restored_tables(void)
{
	List	   *tables = NIL;

	if (cvg_wish() == NULL || cvg_own_state() != CVG_NODE_UNLISTED)
		return NIL;
	foreach_ptr(CvgColumnText, row,
				cvg_json_rows("SELECT c.oid FROM pg_trigger t JOIN pg_class c ON c.oid = t.tgrelid"
							  " WHERE t.tgname = $1 AND NOT c.relispartition"
							  "   AND c.relnamespace <> 'converge'::regnamespace"
							  " ORDER BY 1", CVG_TRIGGER_CAPTURE))
		tables = lappend_oid(tables, atooid(row[0]));
	return list_difference_oid(tables, cvg_registered_tables());
}

/* ERROR if this is a restored table.  In replica mode, as in our hint, rows may go. */
static void
check_may_delete(Oid relid)
{
	if (OidIsValid(relid) && SessionReplicationRole != SESSION_REPLICATION_ROLE_REPLICA &&
		MyBackendType == B_BACKEND &&
		OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_CAPTURE, true)) &&
		list_member_oid(restored_tables(), cvg_root_table(relid)))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot delete from restored table \"%s\" before this database is in a "
						"group", get_rel_name(relid)),
				 errdetail("The rows would come back if it joins one."),
				 errhint("Wait until converge.ready() is true, or see converge.check().")));
}

void
cvg_restored_check_deletes(const Query *query)
{
	bool		deletes = query->commandType == CMD_DELETE;

	foreach_node(MergeAction, action, query->mergeActionList)
		deletes |= action->commandType == CMD_DELETE;
	if (deletes)
		check_may_delete(rt_fetch(query->resultRelation, query->rtable)->relid);
	foreach_node(CommonTableExpr, cte, query->cteList)
		cvg_restored_check_deletes((Query *) cte->ctequery);
	if (query->utilityStmt == NULL || !IsA(query->utilityStmt, TruncateStmt))
		return;
	foreach_node(RangeVar, table, ((TruncateStmt *) query->utilityStmt)->relations)
	{
		Oid			relid = RangeVarGetRelid(table, NoLock, true);

		/* a parallel restore may empty a partition that has only its parent's triggers yet */
		if (!cvg_has_dump_settings() ||
			OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_TRUNCATE, true)))
			check_may_delete(relid);
	}
}

/* Has the member run a replicated command that the dump does not include? */
static bool
lacks_commands(const char *answer)
{
	char	   *group = cvg_json_get(answer, "group");
	char	   *deleted_until = cvg_json_get(answer, "commands_deleted_until");

	foreach_ptr(char, id, cvg_json_elements(cvg_json_part(group, "commands")))
	{
		if (!cvg_command_was_seen(cvg_json_unquote(id)))
			return true;
	}
	return deleted_until != NULL && pg_strtoint64(deleted_until) > cvg_latest_seen_command();
}

/* Add an obstacle unless the member replicates a restored table, and has all writes to its rows. */
static void
check_table(CvgNewNode *node, const char *answer, Oid relid, bool is_of_group)
{
	char	   *name = cvg_trusted_text("SELECT $1::regclass", "o", relid);
	char	   *horizon = cvg_json_get(answer, "horizon");
	Oid			leaf = llast_oid(cvg_table_tree(relid, NoLock));
	char	   *unknown = "true";

	if (horizon != NULL && (cvg_states_outside(leaf, NULL) || cvg_has_state_column(relid)))
		unknown = psprintf("converge.vclock_le(converge.clock(converge.state(%s.*)), %s)"
						   " IS NOT TRUE", quote_identifier(get_rel_name(relid)),
						   quote_literal_cstr(horizon));
	if (!is_of_group)
		cvg_obstacle(node, "The group does not replicate the restored table %s. "
					 START_AGAIN_HINT, name);
	else if (cvg_has_rows(relid, unknown))
		cvg_obstacle(node,
					 "Restored table %s has writes that node \"%s\" may lack. Save those rows, to "
					 "write them again after the join, and run: SET session_replication_role = "
					 "replica; DELETE FROM %s WHERE %s;", name, cvg_json_get(answer, "name"),
					 cvg_own_rows(relid), unknown);
}

List *
cvg_restored_check(CvgNewNode *node, const char *answer, List *of_group)
{
	List	   *tables = restored_tables();
	bool		has_data = tables != NIL && cvg_latest_seen_command() > 0;

	foreach_oid(relid, tables)
	{
		LockRelationOid(relid, ShareLock);
		(void) cvg_table_tree(relid, ShareLock);
		has_data = has_data || cvg_has_rows(relid, "true");
	}
	if (has_data && lacks_commands(answer))
		cvg_obstacle(node, "The group has run migrations that the restored dump may lack. "
					 START_AGAIN_HINT);
	else if (tables != NIL)
	{
		const char *problem = cvg_dump_unsent_problem(cvg_json_get(answer, "progress"));

		if (problem != NULL)
			cvg_obstacle(node, "%s", problem);
		foreach_oid(relid, has_data ? tables : NIL)
			check_table(node, answer, relid, list_member_oid(of_group, relid));
	}
	return tables;
}

void
cvg_restored_empty(void)
{
	CvgTrusted	caller = cvg_trusted_begin();

	/* the application's triggers are not to take this for a TRUNCATE */
	cvg_pin_setting(&caller.nest, false, "session_replication_role", "replica");
	foreach_oid(root, restored_tables())
	{
		foreach_oid(relid, cvg_table_tree(root, AccessExclusiveLock))
		{
			if (get_rel_relkind(relid) == RELKIND_RELATION)
				cvg_truncate(relid);
			if (cvg_states_outside(relid, NULL))
				cvg_states_clear(relid);
		}
	}
	cvg_trusted_end(&caller);
}
