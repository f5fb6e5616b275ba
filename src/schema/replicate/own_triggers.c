/*-------------------------------------------------------------------------
 *
 * own_triggers.c
 *	  The triggers that pg_converge puts on a replicated table, and when they fire.
 *
 * A replicated table has three triggers.  The "stamp" trigger gives a row its new row state, its
 * replication metadata.  The "capture" trigger records the change for the other nodes; if the
 * table's key is not its primary key, the key's columns are the trigger's arguments.  The third
 * trigger handles TRUNCATE.  Their functions are in replication/capture.  This file creates the
 * triggers, for converge.replicate(), and keeps users from disabling them by accident.
 *
 * The server decides by the catalog alone whether a trigger fires under session_replication_role =
 * replica.  So ours are ENABLE ALWAYS, and their functions decide (cvg_passes_over()).  The
 * triggers of a table are in one of three forms:
 *
 * 	form                        enabled   argument of stamp()      captures under that role
 * 	default                     ALWAYS    'except subscriptions'   as converge.always_capture says
 * 	for subscriptions           ALWAYS    none                     everything
 * 	made before release 0.6.0   ordinary  none                     nothing
 *
 * The argument marks the default form (cvg_excepts_subscriptions() tests for it), because the other
 * two are in existing databases and dumps.  ALTER EXTENSION UPDATE leaves the old form alone, since
 * it would have to lock every table.  A second argument says that a user has chosen the default
 * form, so that a new subscription keeps it (schema/ddl/subscriptions.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/namespace.h"
#include "catalog/pg_trigger.h"
#include "commands/tablecmds.h"
#include "node/backend/replica_role.h"
#include "node/backend/scope.h"
#include "node/catalog/comparisons.h"
#include "node/catalog/meta.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "parser/parser.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/subscribers.h"
#include "schema/run/background.h"
#include "schema/run/run_command.h"
#include "schema/send/send_call.h"
#include "storage/lmgr.h"
#include "storage/rights/owner_calls.h"
#include "storage/table/label_sources.h"
#include "storage/table/repack_log.h"
#include "tcop/utility.h"

/* ----------------------------------------------------------------
 *		Creating the triggers
 * ----------------------------------------------------------------
 */

/* The arguments of the stamp trigger, by their number. */
enum
{
	CAPTURING, BY_DEFAULT, BY_CHOICE
};
static const char *const stamp_arguments[] = {
	"", "'except subscriptions'", "'except subscriptions', 'by choice'"
};

/* Returns the parse tree of a CREATE TRIGGER command. */
static CreateTrigStmt *
parse_trigger(const char *command)
{
	return castNode(CreateTrigStmt,
					linitial_node(RawStmt, raw_parser(command, RAW_PARSE_DEFAULT))->stmt);
}

/*
 * Return the statement that creates or replaces our trigger of this name.  "arguments" is the SQL
 * text of the trigger's arguments.
 */
static CreateTrigStmt *
trigger_statement(const char *name, Oid relid, const char *arguments)
{
	const char *events = "BEFORE TRUNCATE";
	const char *action = "STATEMENT EXECUTE FUNCTION converge.capture_truncate";

	if (strcmp(name, CVG_TRIGGER_STAMP) == 0)
	{
		events = "BEFORE INSERT OR UPDATE OR DELETE";
		action = "ROW EXECUTE FUNCTION converge.stamp";
	}
	else if (strcmp(name, CVG_TRIGGER_CAPTURE) == 0)
	{
		events = "AFTER INSERT OR UPDATE OR DELETE";
		action = "ROW EXECUTE FUNCTION converge.capture";
	}
	else
		Assert(strcmp(name, CVG_TRIGGER_TRUNCATE) == 0);
	return parse_trigger(psprintf("CREATE OR REPLACE TRIGGER \"%s\" %s ON %s FOR EACH %s(%s)",
								  name, events, cvg_qualified_name(relid), action, arguments));
}

CreateTrigStmt *
cvg_default_trigger(const char *name, Oid relid)
{
	bool		is_marked = strcmp(name, CVG_TRIGGER_STAMP) == 0;

	return trigger_statement(name, relid, is_marked ? stamp_arguments[BY_DEFAULT] : "");
}

/* The arguments of create_trigger(). */
typedef struct NewTrigger
{
	CreateTrigStmt *stmt;
	Oid			relid;
	char		firing;
} NewTrigger;

/* Have the server create the NewTrigger in arg. */
static void
define_trigger(void *arg)
{
	const NewTrigger *t = arg;

	(void) CreateTriggerFiringOn(t->stmt, NULL, t->relid, InvalidOid, InvalidOid, InvalidOid,
								 InvalidOid, InvalidOid, NULL, false, false, t->firing);
}

/*
 * Create a trigger with the given pg_trigger.tgenabled.  The server clones a row trigger to the
 * partitions.  We call the server directly because SQL would need a second command, ALTER TABLE ...
 * ENABLE ALWAYS, which refuses a table that is in use.
 */
static void
create_trigger(CreateTrigStmt *stmt, Oid relid, char firing)
{
	PreventCommandIfReadOnly("CREATE TRIGGER");
	CVG_SUSPEND(CVG_DDL_TRACKING);
	{
		cvg_alter_for_owner(relid, define_trigger, &(NewTrigger) {stmt, relid, firing});
	}
	CVG_END_SCOPE();
	CommandCounterIncrement();
}

void
cvg_create_trigger(const char *command, Oid relid)
{
	create_trigger(parse_trigger(command), relid, TRIGGER_FIRES_ALWAYS);
}

void
cvg_create_parsed_trigger(CreateTrigStmt *stmt, Oid relid)
{
	create_trigger(stmt, relid, TRIGGER_FIRES_ALWAYS);
}

/* Create the capture trigger of a replicated table, with the columns of its key as arguments. */
static void
create_capture_trigger(Oid relid, char firing)
{
	create_trigger(trigger_statement(CVG_TRIGGER_CAPTURE, relid, cvg_key_arguments(relid)), relid,
				   firing);
}

/* Create the TRUNCATE trigger on each member of a tree. */
static void
create_truncate_triggers(List *tree, char firing)
{
	foreach_oid(member, tree)
		create_trigger(trigger_statement(CVG_TRIGGER_TRUNCATE, member, ""), member, firing);
}

/* Create all triggers of a replicated table, with this index in stamp_arguments. */
static void
create_triggers(List *tree, int form)
{
	Oid			relid = linitial_oid(tree);

	cvg_check_subscribers_later(relid);
	create_trigger(trigger_statement(CVG_TRIGGER_STAMP, relid, stamp_arguments[form]), relid,
				   TRIGGER_FIRES_ALWAYS);
	create_capture_trigger(relid, TRIGGER_FIRES_ALWAYS);
	create_truncate_triggers(tree, TRIGGER_FIRES_ALWAYS);
}

/* Return the index in stamp_arguments for a table.  The oldest form counts as the default. */
static int
stamp_form(Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	const Trigger *stamp = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_STAMP);
	int			form = stamp != NULL && stamp->tgenabled == TRIGGER_FIRES_ALWAYS ?
		Min(stamp->tgnargs, BY_CHOICE) : BY_DEFAULT;

	table_close(rel, NoLock);
	return form;
}

void
cvg_create_own_triggers(List *tree, Oid model)
{
	foreach_oid(member, tree)
		cvg_check_none_leaving(member);
	create_triggers(tree, OidIsValid(model) ? stamp_form(model) : BY_DEFAULT);
}

void
cvg_hand_over_subscription(Oid relid, Oid root)
{
	if (stamp_form(relid) == CAPTURING && stamp_form(root) == BY_DEFAULT &&
		cvg_trusted_sql("SELECT FROM converge.subscribed_tables"
						" HAVING bool_or(\"table\"::oid = $1) AND NOT bool_or(\"table\"::oid = $2)",
						"oo", relid, root) > 0)
		create_triggers(cvg_table_tree(root, ShareRowExclusiveLock), CAPTURING);
}

/* Returns pg_trigger.tgenabled of a table's capture trigger; TRIGGER_DISABLED if there is none. */
static char
capture_firing(Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	const Trigger *capture = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_CAPTURE);
	char		firing = capture != NULL ? capture->tgenabled : TRIGGER_DISABLED;

	table_close(rel, NoLock);
	return firing;
}

void
cvg_create_partition_triggers(Oid root, List *tree)
{
	create_truncate_triggers(tree, capture_firing(root) == TRIGGER_FIRES_ALWAYS ?
							 TRIGGER_FIRES_ALWAYS : TRIGGER_FIRES_ON_ORIGIN);
}

void
cvg_key_columns_changed(Oid relid)
{
	Relation	rel = table_open(relid, NoLock);
	const Trigger *capture = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_CAPTURE);
	bool		had_arguments = capture != NULL && capture->tgnargs > 0;
	char		firing = capture_firing(relid);

	Assert(CheckRelationLockedByMe(rel, ShareRowExclusiveLock, true));

	table_close(rel, NoLock);
	if ((firing == TRIGGER_FIRES_ON_ORIGIN || firing == TRIGGER_FIRES_ALWAYS) &&
		(had_arguments || *cvg_key_arguments(relid) != '\0'))
		create_capture_trigger(relid, firing);
}

/*
 * Lock a table and its partitions against writers, and return their OIDs.  ERROR unless the table
 * is replicated and the current user owns it.
 */
static List *
lock_own_tree(Oid relid)
{
	relation_close(cvg_open_own_table(relid, ShareRowExclusiveLock), NoLock);
	cvg_check_registered(relid, NULL);
	return cvg_table_tree(relid, ShareRowExclusiveLock);
}

/* converge.capture_subscriptions(): set whether the rows that subscriptions write are captured. */
CVG_FUNCTION(capture_subscriptions)
{
	List	   *tree = lock_own_tree(PG_GETARG_OID(0));

	create_triggers(tree, PG_GETARG_BOOL(1) ? CAPTURING : BY_CHOICE);
	PG_RETURN_VOID();
}

/* converge.upgrade_triggers(): bring a table's triggers from the old form into the default form. */
CVG_FUNCTION(upgrade_triggers)
{
	List	   *tree = lock_own_tree(PG_GETARG_OID(0));

	if (capture_firing(linitial_oid(tree)) == TRIGGER_FIRES_ON_ORIGIN)
		cvg_create_own_triggers(tree, InvalidOid);
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		ENABLE TRIGGER and DISABLE TRIGGER
 *
 * Whoever disables ALL or USER triggers means foreign keys and the application's triggers.  With
 * ours disabled too, the rows that are written next would stay on this node.  And ENABLE TRIGGER
 * would turn an ALWAYS trigger into an ordinary one.  So we follow such a subcommand with further
 * subcommands that restore our triggers.  These reach the same partitions as the user's subcommand.
 * The triggers of labels never stop firing, since a row without a label would reach no branch.
 * ----------------------------------------------------------------
 */

/* May this subcommand of ALTER TABLE change one of our triggers unintentionally? */
static bool
may_change_own_triggers(const AlterTableCmd *cmd)
{
	return cmd->subtype == AT_DisableTrigAll || cmd->subtype == AT_DisableTrigUser ||
		cmd->subtype == AT_EnableTrigAll || cmd->subtype == AT_EnableTrigUser ||
		cmd->subtype == AT_EnableTrig ||
		(cmd->subtype >= AT_EnableTrig && cmd->subtype <= AT_DisableTrig &&
		 cvg_is_label_trigger(cmd->name));
}

/*
 * Should our triggers stay enabled in spite of this DISABLE TRIGGER ALL or USER?  On the
 * extension's own tables they never do, so that pg_restore can fill those without sending their
 * rows again.
 */
static bool
is_exempt(Relation rel, const AlterTableCmd *cmd)
{
	if (RelationGetNamespace(rel) == get_namespace_oid(CVG_SCHEMA, false))
		return false;

	/* they do in another node's command, and for USER if this session replicates its DDL */
	return cvg_always_capture || cvg_command_is_foreign() ||
		(cmd->subtype == AT_DisableTrigUser && cvg_sends_commands());
}

/* Returns the subcommand that restores one of our triggers after cmd, or NULL if none is needed. */
static AlterTableCmd *
restoring_command(Relation rel, const AlterTableCmd *cmd, const char *name)
{
	const Trigger *trigger = cvg_find_trigger(rel->trigdesc, name);
	AlterTableCmd *restoring = makeNode(AlterTableCmd);
	bool		needed;

	Assert(may_change_own_triggers(cmd));

	if (trigger == NULL)
		return NULL;
	restoring->subtype = AT_EnableAlwaysTrig;
	restoring->name = pstrdup(name);
	if (cvg_is_label_trigger(name))
		needed = cmd->name == NULL || strcmp(cmd->name, name) == 0;
	else if (cmd->name != NULL)
		needed = cmd->subtype == AT_EnableTrig && strcmp(cmd->name, name) == 0 &&
			cvg_excepts_subscriptions(rel->trigdesc);
	else if (cmd->subtype == AT_EnableTrigAll || cmd->subtype == AT_EnableTrigUser)
		needed = trigger->tgenabled == TRIGGER_FIRES_ALWAYS ||
			cvg_excepts_subscriptions(rel->trigdesc);
	else
	{
		needed = (trigger->tgenabled == TRIGGER_FIRES_ALWAYS ||
				  trigger->tgenabled == TRIGGER_FIRES_ON_ORIGIN) && is_exempt(rel, cmd);
		if (trigger->tgenabled == TRIGGER_FIRES_ON_ORIGIN)
			restoring->subtype = AT_EnableTrig;
	}
	return needed ? restoring : NULL;
}

/* Returns the subcommands of an ALTER TABLE, each followed by those that restore our triggers. */
static List *
add_restoring_commands(Relation rel, List *cmds)
{
	List	   *names = list_concat(CVG_OWN_TRIGGERS,
									list_make2(CVG_TRIGGER_LABEL, CVG_TRIGGER_CHILDREN));
	List	   *result = NIL;

	foreach_node(AlterTableCmd, cmd, cmds)
	{
		result = lappend(result, cmd);
		foreach_ptr(char, name, may_change_own_triggers(cmd) ? names : NIL)
		{
			AlterTableCmd *restoring = restoring_command(rel, cmd, name);

			if (restoring != NULL)
				result = lappend(result, restoring);
		}
	}
	return result;
}

void
cvg_spare_own_triggers(CvgUtility *u)
{
	AlterTableStmt *stmt = castNode(AlterTableStmt, u->statement->utilityStmt);
	bool		concerned = false;
	Oid			relid;
	Relation	rel;

	foreach_node(AlterTableCmd, cmd, stmt->cmds)
		concerned |= may_change_own_triggers(cmd);
	if (!concerned || !cvg_extension_exists())
		return;
	relid = RangeVarGetRelid(stmt->relation, NoLock, true);
	if (!OidIsValid(relid) || !OidIsValid(cvg_registered_root(relid)) ||
		!cvg_class_ownercheck(relid, GetUserId()))
		return;
	rel = try_relation_open(relid, AlterTableGetLockLevel(stmt->cmds));
	if (rel == NULL)
		return;
	u->statement = copyObject(u->statement);	/* the tree may be cached */
	stmt = (AlterTableStmt *) u->statement->utilityStmt;
	stmt->cmds = add_restoring_commands(rel, stmt->cmds);
	relation_close(rel, NoLock);
}

void
cvg_warn_of_replica_trigger(Oid relid, const AlterTableCmd *cmd)
{
	Relation	rel;
	const Trigger *trigger;

	if ((cmd->subtype != AT_EnableAlwaysTrig && cmd->subtype != AT_EnableReplicaTrig) ||
		!OidIsValid(relid) || !OidIsValid(cvg_registered_root(relid)))
		return;
	rel = table_open(relid, AccessShareLock);
	trigger = cvg_find_trigger(rel->trigdesc, cmd->name);

	/* for a deferred trigger the command is refused (table_check.c); repack.c checks pg_repack's */
	if (trigger != NULL && TRIGGER_FOR_ROW(trigger->tgtype) && !trigger->tginitdeferred &&
		strcmp(cmd->name, CVG_REPACK_TRIGGER) != 0 &&
		!cvg_is_own_schema(get_func_namespace(trigger->tgfoid)))
		ereport(WARNING,
				(errmsg("trigger \"%s\" now fires for rows that other nodes write to table \"%s\"",
						cmd->name, RelationGetRelationName(rel)),
				 errdetail("If it writes to a replicated table, replication to this node stops at "
						   "the next such row."),
				 errhint("If it writes only to local tables, leave it as it is. Otherwise use "
						 "ENABLE TRIGGER, since the rows that it writes are replicated.")));
	table_close(rel, NoLock);
}
