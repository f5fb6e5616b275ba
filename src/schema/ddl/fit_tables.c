/*-------------------------------------------------------------------------
 *
 * fit_tables.c
 *	  Starting to replicate a table when a command makes it eligible.
 *
 * A new table is "eligible", and is replicated automatically, if converge.replicate_schema() has
 * asked for the future tables of its schema, and it is neither unlogged nor typed.  SET LOGGED, NOT
 * OF and SET SCHEMA can make a table eligible later.  It is then replicated with its rows.  A table
 * that was eligible before stays as it is: if it is not replicated, somebody has made it local.
 *
 * The node that issues the command decides.  It calls converge.replicate(), and that call is sent
 * to the other nodes right after the command.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "commands/extension.h"
#include "node/backend/scope.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "schema/ddl/ddl.h"
#include "schema/replicate/table_check.h"
#include "schema/send/send_call.h"
#include "schema/send/send_command.h"
#include "steps.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/* Return the table that a statement may make eligible, or NULL. */
static const RangeVar *
changed_table(Node *stmt)
{
	if (IsA(stmt, AlterObjectSchemaStmt))
		return ((AlterObjectSchemaStmt *) stmt)->relation;
	foreach_node(AlterTableCmd, cmd,
				 IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->cmds : NIL)
	{
		if (cmd->subtype == AT_SetLogged || cmd->subtype == AT_DropOf)
			return ((AlterTableStmt *) stmt)->relation;
	}
	return NULL;
}

/*
 * Replicate a table that has just become eligible; ERROR if that fails.  If the other nodes will
 * not run the same command, only warn.
 */
static void
replicate_eligible_table(Oid relid)
{
	ObjectAddress table = {RelationRelationId, relid};

	/* cvg_sends_commands(): will our call of converge.replicate() be sent as well? */
	if (cvg_command_is_issued() ? !cvg_command_is_sent() || !cvg_sends_commands() :
		!cvg_command_is_for_all_nodes())
	{
		ereport(WARNING,
				(errmsg("table \"%s\" is not replicated", get_rel_name(relid)),
				 errhint("Call converge.replicate() on every node, once all have the table.")));
		return;
	}

	/* all nodes run the command, so record that they all have the table */
	if (cvg_command_is_sent())
	{
		cvg_check_empty_on_peers(relid);
		cvg_common_objects_add(list_make1(&table), false);
	}
	SPI_connect();
	(void) cvg_sql("SELECT converge.replicate($1::pg_catalog.regclass)", "o", relid);
	SPI_finish();
	ereport(NOTICE, (errmsg("table \"%s\" is now replicated", get_rel_name(relid))));
}

/* Run a statement, and replicate its table if that has become eligible.  A utility hook step. */
void
cvg_fit_tables_utility(CvgUtility *u)
{
	const RangeVar *name = changed_table(u->statement->utilityStmt);
	Oid			relid = InvalidOid;
	bool		was_ineligible;

	/*
	 * Skip our own maintenance commands (CVG_DDL_TRACKING), and those of another node
	 * (CVG_DDL_SENDING without being issued), since that node decides.
	 */
	if (name != NULL && u->context != PROCESS_UTILITY_SUBCOMMAND && !creating_extension &&
		!cvg_is_suspended(CVG_DDL_TRACKING) &&
		(!cvg_is_suspended(CVG_DDL_SENDING) || cvg_command_is_issued()) &&
		cvg_node_name[0] != '\0' && cvg_extension_exists())
		relid = RangeVarGetRelid(name, NoLock, true);
	was_ineligible = OidIsValid(relid) && !cvg_schema_wants_table(relid);
	cvg_utility_go_on(u);
	if (!was_ineligible)
		return;
	CommandCounterIncrement();
	if (cvg_schema_wants_table(relid) && !cvg_registration_find(relid, NULL))
		replicate_eligible_table(relid);
}
