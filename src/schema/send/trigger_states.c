/*-------------------------------------------------------------------------
 *
 * trigger_states.c
 *	  Sending to the other nodes which of the application's triggers are disabled.
 *
 * An ALTER TABLE that only enables or disables triggers is not sent itself.  It may also concern
 * the triggers of foreign keys, which only a superuser may touch, and a load that enables its
 * triggers again before it commits concerns no other node.  So we note the state that each trigger
 * had, and at the commit send a command of the table's owner for each that has been disabled, or
 * that fires for the application again.
 *
 * ALWAYS and REPLICA say what a node does with the rows of others.  They stay on the node that has
 * chosen them (schema/run/trigger_roles.c).
 *
 * pg_restore --disable-triggers commits its DISABLE TRIGGER ALL, but means only its own rows.  That
 * is not sent, and its ENABLE TRIGGER ALL is never refused.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "node/backend/replica_role.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "schema/run/rights.h"
#include "schema/run/trigger_roles.h"
#include "schema/send/command_objects.h"
#include "schema/send/send_as.h"
#include "schema/send/trigger_states.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/table/user_tables.h"
#include "utils/snapmgr.h"

/*
 * The triggers (OIDs) that this transaction may have changed, and those of them that did not fire
 * for the application before.  In TopTransactionContext.
 */
static List *watched = NIL;
static List *were_disabled = NIL;

/* The triggers whose state a command has set that was sent itself.  Likewise. */
static List *set_elsewhere = NIL;

/*
 * Of the triggers in $1, with those in $2 disabled at first, a command for each that has changed or
 * is in $3, its table, and the opposite command.  One command stands for the partitions too, if
 * they all have the same state.
 */
static const char changes_query[] =
"WITH changed AS MATERIALIZED (SELECT t.oid, tgrelid, tgname, tgparentid, "
"tgenabled = 'D' AS is_off,"
"     NOT EXISTS (SELECT FROM pg_partition_tree(t.tgrelid) JOIN pg_trigger p ON p.tgrelid = relid"
"       WHERE p.tgname = t.tgname AND (p.tgenabled = 'D') <> (t.tgenabled = 'D')) AS is_uniform"
"   FROM pg_trigger t WHERE t.oid = ANY ($1) AND tgenabled <> 'R'"
"     AND ((tgenabled = 'D') <> (t.oid = ANY ($2)) OR t.oid = ANY ($3)))"
" SELECT concat(head, CASE WHEN is_off THEN 'DISABLE' ELSE 'ENABLE' END, tail), tgrelid,"
"     concat(head, CASE WHEN is_off THEN 'ENABLE' ELSE 'DISABLE' END, tail)"
"   FROM changed, format(' TRIGGER %I " CVG_KEEPS_TRIGGER_ROLES "', tgname) tail,"
"     format('ALTER TABLE %s%s ', CASE WHEN NOT is_uniform THEN 'ONLY ' END, tgrelid::regclass)"
"       head"
"   WHERE tgparentid NOT IN (SELECT oid FROM changed WHERE is_uniform) ORDER BY oid";

bool
cvg_switches_triggers(const AlterTableCmd *cmd)
{
	return cmd->subtype == AT_EnableTrig || cmd->subtype == AT_DisableTrig ||
		cmd->subtype == AT_EnableTrigAll || cmd->subtype == AT_DisableTrigAll ||
		cmd->subtype == AT_EnableTrigUser || cmd->subtype == AT_DisableTrigUser;
}

bool
cvg_sets_trigger_role(const AlterTableCmd *cmd)
{
	return cmd->subtype == AT_EnableAlwaysTrig || cmd->subtype == AT_EnableReplicaTrig;
}

const char *
cvg_text_keeping_trigger_roles(Node *stmt, const char *text)
{
	bool		switches = false;

	foreach_node(AlterTableCmd, cmd,
				 IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->cmds : NIL)
	{
		if (cvg_sets_trigger_role(cmd))
			return text;
		switches |= cvg_switches_triggers(cmd);
	}
	return switches ? psprintf("%s\n%s", text, CVG_KEEPS_TRIGGER_ROLES) : text;
}

/* Does a statement change triggers in a way that may concern other nodes? */
static bool
is_of_interest(Node *stmt)
{
	foreach_node(AlterTableCmd, cmd,
				 IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->cmds : NIL)
	{
		if (cmd->subtype == AT_DisableTrigAll ? !cvg_has_dump_settings() :
			cvg_switches_triggers(cmd) || cvg_sets_trigger_role(cmd))
			return cvg_own_branch() == NULL && !cvg_acts_as_replica();
	}
	return false;
}

void
cvg_triggers_watch(Node *stmt)
{
	Oid			relid;
	List	   *rows;
	MemoryContext old;

	if (!is_of_interest(stmt))
		return;
	relid = RangeVarGetRelid(((AlterTableStmt *) stmt)->relation, NoLock, true);
	if (!OidIsValid(relid) || !cvg_class_ownercheck(relid, GetUserId()) ||
		cvg_object_is_private(&(ObjectAddress) {RelationRelationId, relid}))
		return;

	/* the statement takes this lock too, which keeps others from changing the triggers */
	LockRelationOid(relid, ShareRowExclusiveLock);
	rows = cvg_users_triggers(relid);
	old = MemoryContextSwitchTo(TopTransactionContext);
	foreach_ptr(CvgTriggerState, trigger, rows)
	{
		if (list_member_oid(watched, trigger->oid))
			continue;
		watched = lappend_oid(watched, trigger->oid);
		if (trigger->enabled == TRIGGER_DISABLED)
			were_disabled = lappend_oid(were_disabled, trigger->oid);
	}
	MemoryContextSwitchTo(old);
	cvg_arm(CVG_ON_DDL);
}

/* Add the trigger of a table with this name to set_elsewhere, or all for NULL. */
static void
note_set_elsewhere(const RangeVar *table, const char *name)
{
	foreach_ptr(CvgTriggerState, trigger, cvg_users_triggers(RangeVarGetRelid(table, NoLock, true)))
	{
		MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

		if (name == NULL || strcmp(name, trigger->name) == 0)
			set_elsewhere = lappend_oid(set_elsewhere, trigger->oid);
		MemoryContextSwitchTo(old);
		cvg_arm(CVG_ON_DDL);
	}
}

void
cvg_triggers_note_sent(Node *stmt)
{
	if (IsA(stmt, CreateTrigStmt) && ((CreateTrigStmt *) stmt)->replace)
		note_set_elsewhere(((CreateTrigStmt *) stmt)->relation,
						   ((CreateTrigStmt *) stmt)->trigname);
	foreach_node(AlterTableCmd, cmd,
				 IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->cmds : NIL)
	{
		if (cvg_switches_triggers(cmd) || cvg_sets_trigger_role(cmd))
			note_set_elsewhere(((AlterTableStmt *) stmt)->relation, cmd->name);
	}
}

/*
 * Count the queued commands of other nodes with one of these texts as done.  Ours comes after them
 * on all other nodes (schema/run/background.c).
 */
static void
supersede_pending(const char *text, const char *opposite)
{
	foreach_ptr(CvgPendingCommand, pending, cvg_pending_all())
	{
		CvgCommand	command;

		if (cvg_command_find(pending->id, &command) &&
			(strcmp(command.text, text) == 0 || strcmp(command.text, opposite) == 0) &&
			cvg_pending_remove(pending->id))
			cvg_command_set_result(pending->id, NULL);
	}
}

/*
 * Send a command about a trigger of a table, unless only this node has that, and return whether it
 * was sent.  ERROR if we cannot.
 */
static bool
send_change(const char *text, Oid relid)
{
	ObjectAddress table = {RelationRelationId, relid};
	CvgUnsent  *unsent;

	if (cvg_why_only_here(&table, true) != NULL)
		return false;
	unsent = cvg_send_as(cvg_object_owner(&table), text, NIL);
	if (unsent == NULL || !cvg_has_other_nodes())
		return unsent == NULL;
	if (cvg_has_dump_settings())
		cvg_report_local(unsent->why, unsent->hint);
	else
		cvg_refuse_command(psprintf("The transaction enables or disables a trigger of table "
									"\"%s\". %s", get_rel_name(relid), unsent->why), unsent->hint);
	return false;
}

/*
 * Send the changes that this transaction has made to the states of triggers.  Returns a table for
 * which something was sent, or InvalidOid.
 */
static Oid
send_changes(void)
{
	Oid			sent = InvalidOid;

	if (watched == NIL || !cvg_extension_exists())
		return InvalidOid;
	CommandCounterIncrement();
	PushActiveSnapshot(GetTransactionSnapshot());
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows(changes_query, "OOO", watched, were_disabled, set_elsewhere))
	{
		supersede_pending(row[0], row[2]);
		if (send_change(row[0], atooid(row[1])))
			sent = atooid(row[1]);
	}
	PopActiveSnapshot();
	return sent;
}

/* Send which triggers this transaction has enabled or disabled. */
void
cvg_triggers_before_commit(void)
{
	CVG_ASSERT_ARMED(watched != NIL);
	(void) send_changes();
}

/* ERROR if there is any such change to send, since a prepared transaction can write no entry. */
void
cvg_triggers_before_prepare(void)
{
	Oid			relid;

	CVG_ASSERT_ARMED(watched != NIL);
	if (OidIsValid(relid = send_changes()))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot PREPARE a transaction that has enabled or disabled a trigger of "
						"table \"%s\"", get_rel_name(relid)),
				 errdetail("That change is replicated."),
				 errhint("Change the trigger back before PREPARE TRANSACTION, or change it in a "
						 "transaction of its own.")));
}

/* Forget the triggers, whose memory goes with the transaction. */
void
cvg_triggers_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(watched != NIL || set_elsewhere != NIL);
	watched = were_disabled = set_elsewhere = NIL;
}
