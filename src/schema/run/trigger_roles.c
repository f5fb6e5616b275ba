/*-------------------------------------------------------------------------
 *
 * trigger_roles.c
 *	  Keeping this node's ALWAYS and REPLICA when another node enables or disables a trigger.
 *
 * Such a trigger fires for the rows that arrive from other nodes, as for a cache or a feed that
 * only this node keeps.  A trigger has a single state, so a DISABLE and ENABLE from elsewhere would
 * end that.  The command runs all the same, for the sake of its other triggers and partitions, and
 * we put those states back afterwards.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "common/string.h"
#include "node/backend/scope.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "schema/run/trigger_roles.h"

List *
cvg_users_triggers(Oid relid)
{
	List	   *triggers = NIL;
	List	   *tree = OidIsValid(relid) ? cvg_table_tree(relid, AccessShareLock) : NIL;
	CvgTrusted	caller = cvg_trusted_begin_indexed();
	uint64		n = cvg_indexed_sql("SELECT oid, tgname, tgenabled FROM pg_trigger"
									" WHERE tgrelid = ANY ($1) AND NOT tgisinternal"
									"   AND tgname !~ '^([~!]+converge_|~branch(_children)?$)'",
									"O", tree);

	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		CvgTriggerState *trigger = palloc_object(CvgTriggerState);

		*trigger = (CvgTriggerState) {(Oid) cvg_sql_int64(i, 1), cvg_sql_text(i, 2),
			cvg_sql_text(i, 3)[0]};
		triggers = lappend(triggers, trigger);
	}
	cvg_trusted_end(&caller);
	return triggers;
}

bool
cvg_keeps_trigger_roles(const Node *stmt, const char *text)
{
	return IsA(stmt, AlterTableStmt) && pg_str_endswith(text, CVG_KEEPS_TRIGGER_ROLES);
}

bool
cvg_is_trigger_switch(const Node *stmt, const char *text)
{
	List	   *cmds = cvg_keeps_trigger_roles(stmt, text) ? ((AlterTableStmt *) stmt)->cmds : NIL;
	AlterTableCmd *cmd = list_length(cmds) == 1 ? linitial(cmds) : NULL;

	return cmd != NULL && (cmd->subtype == AT_EnableTrig || cmd->subtype == AT_DisableTrig);
}

List *
cvg_trigger_roles_note(AlterTableStmt *stmt)
{
	Oid			relid = RangeVarGetRelid(stmt->relation, NoLock, true);
	List	   *kept = NIL;

	foreach_node(AlterTableCmd, cmd, OidIsValid(relid) ? list_copy(stmt->cmds) : NIL)
	{
		if ((cmd->subtype == AT_EnableTrig || cmd->subtype == AT_DisableTrig) &&
			!OidIsValid(get_trigger_oid(relid, cmd->name, true)))
			stmt->cmds = list_delete_ptr(stmt->cmds, cmd);
	}
	foreach_ptr(CvgTriggerState, trigger, cvg_users_triggers(relid))
	{
		if (trigger->enabled == TRIGGER_FIRES_ALWAYS ||
			trigger->enabled == TRIGGER_FIRES_ON_REPLICA)
			kept = lappend(kept, trigger);
	}
	return kept;
}

void
cvg_trigger_roles_restore(List *triggers)
{
	foreach_ptr(CvgTriggerState, trigger, triggers)
	{
		char	   *command = cvg_trusted_text(
			"SELECT format('ALTER TABLE ONLY %s ENABLE %s TRIGGER %I', tgrelid::regclass, $2,"
			"   tgname) FROM pg_trigger WHERE oid = $1 AND tgenabled IN ('O', 'D')",
			"os", trigger->oid, trigger->enabled == TRIGGER_FIRES_ALWAYS ? "ALWAYS" : "REPLICA");

		CVG_SUSPEND(CVG_DDL_TRACKING);
		{
			if (command != NULL)
				(void) cvg_trusted_sql(command, "");
		}
		CVG_END_SCOPE();
	}
}
