/*-------------------------------------------------------------------------
 *
 * decisions.c
 *	  Deciding which kinds of DDL are replicated; execute_ddl(), run_ddl() and settle_migration().
 *
 * With converge.replicate_ddl on, our utility hook passes each statement to cvg_auto_ddl_utility().
 * A statement that succeeds here must neither stop replication nor change the application on this
 * node only.  So the table in this file has a decision for every command tag of the server: send
 * the command to the other nodes, keep it local with a NOTICE, or ignore it.  Some forms of
 * commands that are otherwise sent stay local, too.
 *
 * Whether a particular command of a kind that is sent can run on the other nodes is decided in
 * send_command.c.
 *
 * cvg_is_suspended() tells in which context a statement runs.  CVG_DDL_TRACKING is suspended for
 * the commands with which each node maintains its own tables.  While CVG_DDL_OPT_IN is suspended,
 * DDL is sent even if converge.replicate_ddl is off.
 *
 * A command is *barred* if the other nodes could only run it as a superuser, which is not allowed.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "node/backend/replica_role.h"
#include "node/backend/scope.h"
#include "node/catalog/history.h"
#include "node/catalog/recovery.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/shmem/stuck_entry.h"
#include "node/sql/sql.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/replicate.h"
#include "schema/run/background.h"
#include "schema/run/dropped_values.h"
#include "schema/run/rights.h"
#include "schema/run/run_command.h"
#include "schema/run/run_step.h"
#include "schema/send/admin_commands.h"
#include "schema/send/issue_command.h"
#include "schema/send/peer_objects.h"
#include "schema/send/send_call.h"
#include "schema/send/send_command.h"
#include "schema/send/send_detach.h"
#include "schema/send/trigger_states.h"
#include "schema/turns/statement_claims.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/user_tables.h"
#include "tcop/cmdtag.h"
#include "tcop/utility.h"
#include "utils/builtins.h"

#define REPLICA_ROLE	"Nothing is replicated while session_replication_role is \"replica\"."
#define TABLESPACES		"Objects must be moved to another tablespace on each node."

/* converge.execute_ddl(command): run a command here, send it to all nodes, and return its id. */
CVG_FUNCTION(execute_ddl)
{
	char	   *command = text_to_cstring(PG_GETARG_TEXT_PP(0));
	RawStmt    *raw = cvg_command_parse(command);
	Node	   *sent = raw->stmt;

	if (cvg_is_applying() || cvg_acts_as_replica())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot replicate a command in this context"),
				 cvg_is_applying() ? errdetail("It was called by a replicated command from another "
										  "node.") :
				 errdetail(REPLICA_ROLE)));
	if (cvg_command_is_concurrent(raw->stmt))
		ereport(NOTICE,
				(errmsg("ignoring CONCURRENTLY in a replicated command"),
				 errdetail("On this node, the command runs inside a transaction.")));

	/* wait for conflicting migrations, and stop the users of its tables on all nodes */
	if (cvg_concurrent_detach(sent) != NULL)
		(void) cvg_as_whole_detach(&sent, false);
	cvg_migration_prepare(sent, command, true);
	PG_RETURN_TEXT_P(cstring_to_text(cvg_send_explicit(command, raw)));
}

/*
 * converge.run_ddl(id): run a received command that has failed or was skipped on this node,
 * whatever converge.accept_ddl says.
 */
CVG_FUNCTION(run_ddl)
{
	char	   *id = text_to_cstring(PG_GETARG_TEXT_PP(0));
	CvgCommand	command;

	if (!cvg_command_find(id, &command))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("replicated command \"%s\" does not exist", id),
				 errhint("See converge.commands for the known commands.")));
	cvg_keep_before_command(id, cvg_record_of_command(id));
	cvg_command_run(&command, CVG_ACCEPT_ALL);
	cvg_command_set_result(id, NULL);
	PG_RETURN_VOID();
}

/*
 * converge.settle_migration(id): let this node resolve a command's conflict with a concurrent one.
 *
 * If the conflict has stopped replication, the command is not in converge.commands yet, and its
 * entry is retried now.  If the command was recorded as failed, it is run here.
 */
CVG_FUNCTION(settle_migration)
{
	char	   *id = text_to_cstring(PG_GETARG_TEXT_PP(0));
	const CvgArrivedStep *arrived;
	CvgCommand	command;

	if (cvg_command_stamp(id) <= 0)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid id of a replicated command: \"%s\"", id),
				 errhint("See converge.check() for the conflicts, and the call for each.")));
	if (!cvg_command_find(id, &command) && !cvg_recovery_mentions(id) &&
		cvg_trusted_sql("SELECT FROM converge.stuck_entries WHERE strpos(error, $1) > 0",
						"s", psprintf("\"%s\"", id)) == 0)
		ereport(WARNING,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("replicated command \"%s\" is not known on this node", id),
				 errdetail("If it arrives later and conflicts with another, it is settled then."),
				 errhint("See converge.check() for the conflicts, and the call for each.")));
	cvg_records_lock();			/* so that the entry waits for our commit */
	cvg_command_settle(id);

	/* have the links that have failed retry at once */
	cvg_stuck_retry_now(cvg_db());
	if (!cvg_command_has_failed(id) || !cvg_command_find(id, &command))
		PG_RETURN_VOID();
	arrived = cvg_ruling_again(id);
	if (arrived == NULL || arrived->ruling.rival == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("replicated command \"%s\" does not conflict with another", id),
				 errhint("To run it, use converge.run_ddl().")));
	cvg_step_run(&command, arrived, CVG_ACCEPT_ALL);
	cvg_command_set_result(id, NULL);
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		The decision for each kind of command
 * ----------------------------------------------------------------
 */

/* What happens to commands of one kind. */
typedef enum Handling
{
	SEND,						/* run it on all nodes */
	KEEP_LOCAL,					/* run it here, with a NOTICE */
	PASS						/* it changes no definition that the nodes share */
} Handling;

/* How the commands with one tag are handled. */
typedef struct Decision
{
	const char *tag;
	Handling	handling;
	const char *why_local;		/* for KEEP_LOCAL */
} Decision;

/* Abbreviations for the fields of a Decision after its tag. */
#define SENT			SEND, NULL
#define PACKAGES		KEEP_LOCAL, "Extensions must be altered on each node."
#define EVENTS			KEEP_LOCAL, "Event triggers must be managed on each node."
#define LARGE_OBJECTS	KEEP_LOCAL, "Large objects are not replicated."
#define LINKS			KEEP_LOCAL, "Connections to foreign servers are specific to each node."
#define FEEDS			KEEP_LOCAL, "Each node has its own publications and subscriptions."
#define ROLES			KEEP_LOCAL, "Roles belong to a server and must be managed on each node."
#define CONTAINER		PASS, NULL	/* the statements that it runs are decided one by one */
#define MAINTENANCE		PASS, NULL	/* changes only how this node stores its data */
#define ROWS			PASS, NULL	/* the changed rows are replicated */
#define SERVER			PASS, NULL	/* concerns the server, not the contents of a database */
#define SESSION			PASS, NULL	/* concerns this session or transaction */
#define TWO_PHASE		PASS, NULL	/* xactlog.c refuses to prepare replicated changes */

/*
 * Every command tag, sorted, as in docs/reference/commands.md; test/t/ddl/command_tags.pl checks
 * that.  A tag that is not listed is looked up again without its ALTER, CREATE or DROP.
 */
static const Decision decisions[] = {
	{"ACCESS METHOD", SENT},
	{"AGGREGATE", SENT},
	{"ALTER EXTENSION", PACKAGES},
	{"ANALYZE", MAINTENANCE},
	{"BEGIN", SESSION},
	{"CALL", CONTAINER},
	{"CAST", SENT},
	{"CHECKPOINT", MAINTENANCE},
	{"CLOSE", SESSION},
	{"CLOSE CURSOR", SESSION},
	{"CLOSE CURSOR ALL", SESSION},
	{"CLUSTER", MAINTENANCE},
	{"COLLATION", SENT},
	{"COMMENT", SENT},
	{"COMMIT", SESSION},
	{"COMMIT PREPARED", TWO_PHASE},
	{"CONSTRAINT", SENT},
	{"CONVERSION", SENT},
	{"COPY", ROWS},
	{"COPY FROM", ROWS},
	{"DATABASE", SERVER},
	{"DEALLOCATE", SESSION},
	{"DEALLOCATE ALL", SESSION},
	{"DECLARE CURSOR", CONTAINER},
	{"DEFAULT PRIVILEGES", SENT},
	{"DELETE", ROWS},
	{"DISCARD", SESSION},
	{"DISCARD ALL", SESSION},
	{"DISCARD PLANS", SESSION},
	{"DISCARD SEQUENCES", SESSION},
	{"DISCARD TEMP", SESSION},
	{"DO", CONTAINER},
	{"DOMAIN", SENT},
	{"EVENT TRIGGER", EVENTS},
	{"EXECUTE", CONTAINER},
	{"EXPLAIN", CONTAINER},
	{"EXTENSION", SENT},
	{"FETCH", CONTAINER},
	{"FOREIGN DATA WRAPPER", LINKS},
	{"FOREIGN TABLE", LINKS},
	{"FUNCTION", SENT},
	{"GRANT", SENT},
	{"GRANT ROLE", ROLES},
	{"IMPORT FOREIGN SCHEMA", LINKS},
	{"INDEX", SENT},
	{"INSERT", ROWS},
	{"LANGUAGE", SENT},
	{"LARGE OBJECT", LARGE_OBJECTS},
	{"LISTEN", SESSION},
	{"LOAD", SESSION},
	{"LOCK TABLE", SESSION},
	{"LOGIN", SESSION},
	{"MATERIALIZED VIEW", SENT},
	{"MERGE", ROWS},
	{"MOVE", CONTAINER},
	{"NOTIFY", SESSION},
	{"OPERATOR", SENT},
	{"OPERATOR CLASS", SENT},
	{"OPERATOR FAMILY", SENT},
	{"OWNED", SENT},
	{"POLICY", SENT},
	{"PREPARE", SESSION},
	{"PREPARE TRANSACTION", TWO_PHASE},
	{"PROCEDURE", SENT},
	{"PUBLICATION", FEEDS},
	{"REASSIGN OWNED", SENT},
	{"REFRESH MATERIALIZED VIEW", SENT},
	{"REINDEX", MAINTENANCE},
	{"RELEASE", SESSION},
	{"RESET", SESSION},
	{"REVOKE", SENT},
	{"REVOKE ROLE", ROLES},
	{"ROLE", ROLES},
	{"ROLLBACK", SESSION},
	{"ROLLBACK PREPARED", TWO_PHASE},
	{"ROUTINE", SENT},
	{"RULE", SENT},
	{"SAVEPOINT", SESSION},
	{"SCHEMA", SENT},
	{"SECURITY LABEL", SENT},
	{"SELECT", CONTAINER},
	{"SELECT FOR KEY SHARE", CONTAINER},
	{"SELECT FOR NO KEY UPDATE", CONTAINER},
	{"SELECT FOR SHARE", CONTAINER},
	{"SELECT FOR UPDATE", CONTAINER},
	{"SELECT INTO", SENT},
	{"SEQUENCE", SENT},
	{"SERVER", LINKS},
	{"SET", SESSION},
	{"SET CONSTRAINTS", SESSION},
	{"SHOW", SESSION},
	{"START TRANSACTION", SESSION},
	{"STATISTICS", SENT},
	{"SUBSCRIPTION", FEEDS},
	{"SYSTEM", SERVER},
	{"TABLE", SENT},
	{"TABLE AS", SENT},
	{"TABLESPACE", SERVER},
	{"TEXT SEARCH CONFIGURATION", SENT},
	{"TEXT SEARCH DICTIONARY", SENT},
	{"TEXT SEARCH PARSER", SENT},
	{"TEXT SEARCH TEMPLATE", SENT},
	{"TRANSFORM", SENT},
	{"TRIGGER", SENT},
	{"TRUNCATE TABLE", ROWS},
	{"TYPE", SENT},
	{"UNLISTEN", SESSION},
	{"UPDATE", ROWS},
	{"USER MAPPING", LINKS},
	{"VACUUM", MAINTENANCE},
	{"VIEW", SENT},
};

/* bsearch() comparator: compare a command tag with that of a Decision. */
static int
compare_tag(const void *tag, const void *decision)
{
	return strcmp(tag, ((const Decision *) decision)->tag);
}

/*
 * Return the decision for a statement's command tag.  A tag that we do not know, from a later
 * server version, stays local with a NOTICE.
 */
static const Decision *
find_decision(Node *stmt)
{
	static const Decision unknown = {"", KEEP_LOCAL, "Commands of this kind are not replicated."};
	static const char *const verbs[] = {"", "ALTER ", "CREATE ", "DROP "};
	const char *tag = GetCommandTagName(CreateCommandTag(stmt));
	const Decision *found = NULL;

	for (int i = 0; i < lengthof(verbs) && found == NULL; i++)
	{
		if (strncmp(tag, verbs[i], strlen(verbs[i])) == 0)
			found = bsearch(tag + strlen(verbs[i]), decisions, lengthof(decisions),
							sizeof(Decision), compare_tag);
	}
	return found != NULL ? found : &unknown;
}

/* ----------------------------------------------------------------
 *		Forms of a command that stay on this node
 *
 * The why_...() functions return NULL if the statement is to be sent.  Otherwise they return the
 * detail of the NOTICE, or "" if the statement stays local without one.
 * ----------------------------------------------------------------
 */

/*
 * Return why an ALTER TABLE stays local, or NULL.  It does if all its subcommands enable or disable
 * triggers, set the tablespace, or are an ADD COLUMN IF NOT EXISTS that has nothing to do.  What it
 * has done to triggers is sent later (trigger_states.c).
 */
static const char *
why_table_stays(const AlterTableStmt *stmt)
{
	Oid			relid = RangeVarGetRelid(stmt->relation, NoLock, true);
	const char *why = "";

	foreach_node(AlterTableCmd, cmd, stmt->cmds)
	{
		if (cvg_sets_trigger_role(cmd))
			why = "Each node has its own ALWAYS and REPLICA for triggers.";
		else if (cvg_switches_triggers(cmd))
			why = cvg_own_branch() != NULL ? "A branch switches triggers for itself." : why;
		else if (cmd->subtype == AT_SetTableSpace)
		{
			if (OidIsValid(relid) && get_rel_persistence(relid) != RELPERSISTENCE_TEMP)
				why = TABLESPACES;
		}
		else if (cmd->subtype != AT_AddColumn || !cmd->missing_ok ||
				 get_attnum(relid, castNode(ColumnDef, cmd->def)->colname) == InvalidAttrNumber)
			return NULL;
	}
	return why;
}

/*
 * Return why an ALTER SEQUENCE stays local, or NULL.  Changes of the type and the owning column are
 * always sent.  Other options are sent if the other nodes will run the command; the value of a
 * RESTART WITH reaches them in any case (schema/ids).
 */
static const char *
why_sequence_stays(const AlterSeqStmt *stmt)
{
	const char *hint;
	bool		more = false;

	foreach_ptr(DefElem, option, stmt->options)
		more |= strcmp(option->defname, "owned_by") != 0 && strcmp(option->defname, "as") != 0;
	if (!more)
		return NULL;
	return superuser() ? NULL : cvg_peers_objection(false, &hint);
}

/*
 * Return why a GRANT or REVOKE stays local, or NULL.  It does if its objects are of a kind that is
 * not replicated.  Our own statements, which we recognize by their search path, get no NOTICE.
 */
static const char *
why_grant_stays(const GrantStmt *stmt)
{
	if (stmt->objtype != OBJECT_DATABASE && stmt->objtype != OBJECT_TABLESPACE &&
		stmt->objtype != OBJECT_PARAMETER_ACL && stmt->objtype != OBJECT_LARGEOBJECT)
		return NULL;
	return cvg_path_is_pinned() ? "" : "Privileges on databases, tablespaces, parameters and "
		"large objects must be managed on each node.";
}

/* Return why a SECURITY LABEL stays local, or NULL. */
static const char *
why_label_stays(const SecLabelStmt *stmt)
{
	/* the provider can be left out only if ours is the only one */
	if (stmt->provider == NULL || strcmp(stmt->provider, "pg_converge") == 0)
		return "Each node has its own security labels for pg_converge.";
	return NULL;
}

/* Is there a relation of this name in the schema of the given table? */
static bool
name_is_taken(const char *name, const RangeVar *table)
{
	Oid			schema = get_rel_namespace(RangeVarGetRelid(table, NoLock, true));

	return name != NULL && OidIsValid(get_relname_relid(name, schema));
}

/* Return why this form of a statement stays local although its kind is sent, or NULL. */
static const char *
why_form_stays(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_AlterTableStmt:
			return why_table_stays((AlterTableStmt *) stmt);
		case T_AlterSeqStmt:
			return why_sequence_stays((AlterSeqStmt *) stmt);
		case T_AlterTableMoveAllStmt:
			return TABLESPACES;
		case T_GrantStmt:
			return why_grant_stays((GrantStmt *) stmt);
		case T_CommentStmt:
			/* on a node that has joined, a superuser owns the extension */
			return ((CommentStmt *) stmt)->objtype == OBJECT_EXTENSION ? "" : NULL;
		case T_SecLabelStmt:
			return why_label_stays((SecLabelStmt *) stmt);
		case T_CreateStmt:
			{
				const CreateStmt *create = (CreateStmt *) stmt;

				return create->if_not_exists &&
					OidIsValid(get_relname_relid(create->relation->relname,
												 RangeVarGetCreationNamespace(create->relation))) ?
					"" : NULL;
			}
		case T_IndexStmt:
			{
				const IndexStmt *index = (IndexStmt *) stmt;

				return index->if_not_exists && name_is_taken(index->idxname, index->relation) ?
					"" : NULL;
			}
		case T_RefreshMatViewStmt:
			return cvg_own_branch() != NULL ? "" : NULL;
		default:
			return NULL;
	}
}

/* Return why a statement stays local, for any reason that this file knows; or NULL. */
static const char *
why_local(const Decision *decision, Node *stmt)
{
	const char *why = decision->handling == KEEP_LOCAL ? decision->why_local : why_form_stays(stmt);

	Assert(decision->handling != PASS);
	if (why != NULL)
		return why;
	return cvg_acts_as_replica() ? REPLICA_ROLE : NULL;
}

/* ----------------------------------------------------------------
 *		The hook
 * ----------------------------------------------------------------
 */

Node *
cvg_effective_statement(Node *stmt)
{
	Node	   *inner = IsA(stmt, ExplainStmt) ? ((ExplainStmt *) stmt)->query : NULL;

	if (inner != NULL && IsA(inner, Query))
		inner = ((Query *) inner)->utilityStmt;
	return inner != NULL && IsA(inner, CreateTableAsStmt) ? inner : stmt;
}

/* Is it a REINDEX that moves indexes to another tablespace? */
static bool
moves_indexes(Node *stmt)
{
	foreach_node(DefElem, option, IsA(stmt, ReindexStmt) ? ((ReindexStmt *) stmt)->params : NIL)
	{
		if (strcmp(option->defname, "tablespace") == 0)
			return true;
	}
	return false;
}

/*
 * Return the decision for a statement: that of its command tag, except for some forms of commands
 * that are otherwise passed over in silence.  A user may expect these to reach all nodes.
 */
static const Decision *
decision_for(Node *stmt)
{
	static const Decision new_tablespace = {"REINDEX", KEEP_LOCAL, TABLESPACES};
	static const Decision new_owner =
		{"DATABASE", KEEP_LOCAL,
		 "The owner of a database or tablespace must be changed on each node."};

	if (moves_indexes(stmt))
		return &new_tablespace;
	if (IsA(stmt, AlterOwnerStmt) && (((AlterOwnerStmt *) stmt)->objectType == OBJECT_DATABASE ||
									  ((AlterOwnerStmt *) stmt)->objectType == OBJECT_TABLESPACE))
		return &new_owner;
	return find_decision(stmt);
}

/*
 * Utility hook step: run a statement, and send it to the other nodes if converge.replicate_ddl and
 * its kind call for that.  For a received command, record the objects that it creates instead.
 */
void
cvg_auto_ddl_utility(CvgUtility *u)
{
	Node	   *stmt = cvg_effective_statement(u->statement->utilityStmt);
	bool		is_whole_statement = u->context != PROCESS_UTILITY_SUBCOMMAND;
	const Decision *decision = NULL;
	const char *text;
	const char *why;

	/* our own triggers must go on firing, whichever triggers the command enables or disables */
	if (is_whole_statement && IsA(stmt, AlterTableStmt) && !cvg_is_suspended(CVG_DDL_TRACKING))
		cvg_spare_own_triggers(u);
	if (is_whole_statement && cvg_command_is_foreign() && !cvg_is_suspended(CVG_DDL_TRACKING))
	{
		cvg_run_received(u);
		return;
	}
	if (is_whole_statement && (cvg_replicate_ddl || cvg_is_suspended(CVG_DDL_OPT_IN)))
		decision = decision_for(stmt);
	/* the update of an extension, ours included, is a matter of its scripts */
	if (decision == NULL || decision->handling == PASS || IsA(stmt, AlterExtensionStmt) ||
		!cvg_sends_commands())
	{
		cvg_utility_go_on(u);
		return;
	}
	if (cvg_is_concurrent_refresh(stmt) && why_local(decision, stmt) == NULL)
	{
		cvg_send_concurrent_refresh(u);
		return;
	}

	if (cvg_concurrent_detach(stmt) != NULL && !cvg_command_is_concurrent(stmt))
		text = cvg_as_whole_detach(&stmt,
								   !IsInTransactionBlock(u->context == PROCESS_UTILITY_TOPLEVEL));
	else
		text = cvg_own_text(u);

	/*
	 * Wait for conflicting migrations of other nodes.  These may change the answer of why_local(),
	 * so it is asked again afterwards.
	 */
	if (why_local(decision, stmt) == NULL && cvg_own_branch() == NULL &&
		(!cvg_command_is_barred(stmt) || cvg_is_admin_command(stmt)))
		cvg_migration_prepare(stmt, text, u->context != PROCESS_UTILITY_TOPLEVEL);
	if ((why = why_local(decision, stmt)) != NULL)
		cvg_triggers_watch(stmt);
	cvg_send_statement(u, stmt, text, why);
}
