/*-------------------------------------------------------------------------
 *
 * commands.c
 *	  Sending commands to other nodes: execute_ddl(), run_ddl(), and the setting converge.replicate_ddl.
 *
 * A command is sent as a row of converge.commands.  That row is written before the command runs, so whatever
 * the command or the rest of the transaction writes follows it in the log entry.  If the command fails here,
 * the row is rolled back with it.  A command that runs CONCURRENTLY has several transactions, and is sent in
 * the last one, once it has succeeded.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "api/tables.h"
#include "catalog/history.h"
#include "catalog/namespace.h"
#include "catalog/objectaddress.h"
#include "catalog/pg_class.h"
#include "catalog/versions.h"
#include "commands/extension.h"
#include "commands/trigger.h"
#include "guc.h"
#include "init.h"
#include "log/attach.h"
#include "log/xactlog.h"
#include "past/commands.h"
#include "tcop/cmdtag.h"
#include "tcop/utility.h"
#include "utils/builtins.h"

/* ERROR if this session cannot send commands now, or an older node could not receive them. */
static void
check(void)
{
	if (cvg_applying || SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("a command cannot be sent from here"),
				 cvg_applying ? errdetail("It is run by a command of another node.") :
				 errdetail("Nothing travels that is done while session_replication_role is \"replica\".")));
	/* an older node would stop at the row: it does not have the table */
	cvg_require_release(cvg_db(), CVG_RELEASE_COMMANDS, "commands cannot be sent");
}

/* Write the command, parsed as stmt, into the log entry of this transaction, before it is run here.  Returns its id. */
static const char *
send_command(const char *text, Node *stmt)
{
	CvgDb	   *db = cvg_db();
	CvgCommand	sent = {.text = text,.role = GetUserNameFromId(GetUserId(), false)};

	if (cvg_command_needs_superuser(stmt))
		ereport(WARNING,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("the other nodes will not run this command"),
				 errdetail("They run nothing as a superuser, and it is for role \"%s\".", sent.role),
				 errhint("Use SET ROLE, and let a role that is not a superuser own the tables.")));
	sent.id = psprintf("%s:" INT64_FORMAT, db->replica_id, cvg_stamp_draw(db));
	cvg_command_settings(sent.settings);
	cvg_command_write(&sent);
	cvg_command_note(sent.id, NULL);
	return sent.id;
}

CVG_FUNCTION(execute_ddl)
{
	char	   *command = text_to_cstring(PG_GETARG_TEXT_PP(0));
	RawStmt    *raw = cvg_command_parse(command);
	const char *id;

	check();
	id = send_command(command, raw->stmt);
	if (cvg_command_is_concurrent(raw->stmt))
		ereport(NOTICE,
				(errmsg("CONCURRENTLY is left out"),
				 errdetail("The command is part of a transaction, here and on the other nodes.")));
	cvg_command_execute(command, raw);
	PG_RETURN_TEXT_P(cstring_to_text(id));
}

CVG_FUNCTION(run_ddl)
{
	char	   *id = text_to_cstring(PG_GETARG_TEXT_PP(0));
	CvgCommand	command;

	if (!cvg_command_find(id, &command))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("there is no command \"%s\"", id),
				 errhint("The table converge.commands has all of them.")));
	cvg_command_run(&command, CVG_ACCEPT_ALL);
	cvg_command_note(id, NULL);
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		Which commands travel with converge.replicate_ddl
 * ----------------------------------------------------------------
 */

/* Whether a kind of command is sent to other nodes, and if not, why. */
typedef struct Traveler
{
	const char *tag;
	const char *stays;			/* NULL if it is sent; empty if no explanation is needed */
	bool		too;			/* it is sent only once all nodes run 0.3.0 */
} Traveler;

#define TRAVELS		NULL, false
#define TRAVELS_TOO	NULL, true
#define SILENT		"", false
#define INSTALLED	"Extensions, and what only a superuser can make, are installed on each node.", false
#define COPIES		"Each node would copy rows of its own. Create the table, and then insert them.", false
#define LINKS		"Connections to other servers belong to one node.", false
#define OWNED		"What a role owns may be something else on each node.", false

/*
 * Every command that event triggers know, sorted; test/t/ddl/command_tags.pl checks that.  A tag that is not
 * listed is looked up again without its ALTER, CREATE or DROP.
 */
static const Traveler travelers[] = {
	{"ACCESS METHOD", INSTALLED},
	{"AGGREGATE", TRAVELS_TOO},
	{"CAST", TRAVELS_TOO},
	{"COLLATION", TRAVELS_TOO},
	{"COMMENT", TRAVELS_TOO},
	{"CONSTRAINT", TRAVELS_TOO},
	{"CONVERSION", TRAVELS_TOO},
	{"CREATE DOMAIN", TRAVELS},
	{"DEFAULT PRIVILEGES", TRAVELS_TOO},
	{"DOMAIN", TRAVELS_TOO},
	{"EXTENSION", INSTALLED},
	{"FOREIGN DATA WRAPPER", LINKS},
	{"FOREIGN TABLE", LINKS},
	{"FUNCTION", TRAVELS_TOO},
	{"GRANT", TRAVELS_TOO},
	{"IMPORT FOREIGN SCHEMA", LINKS},
	{"INDEX", TRAVELS},
	{"LANGUAGE", INSTALLED},
	{"LARGE OBJECT", SILENT},
	{"LOGIN", SILENT},			/* an event, not a command */
	{"MATERIALIZED VIEW", TRAVELS_TOO},
	{"OPERATOR", TRAVELS_TOO},
	{"OPERATOR CLASS", INSTALLED},
	{"OPERATOR FAMILY", INSTALLED},
	{"OWNED", OWNED},
	{"POLICY", TRAVELS_TOO},
	{"PROCEDURE", TRAVELS_TOO},
	{"PUBLICATION", LINKS},
	{"REFRESH MATERIALIZED VIEW", SILENT},
	{"REINDEX", SILENT},
	{"REVOKE", TRAVELS_TOO},
	{"ROUTINE", TRAVELS_TOO},
	{"RULE", TRAVELS_TOO},
	{"SCHEMA", TRAVELS_TOO},
	{"SECURITY LABEL", SILENT},
	{"SELECT INTO", COPIES},
	{"SEQUENCE", TRAVELS},
	{"SERVER", LINKS},
	{"STATISTICS", TRAVELS_TOO},
	{"SUBSCRIPTION", LINKS},
	{"TABLE", TRAVELS},
	{"TABLE AS", COPIES},
	{"TEXT SEARCH CONFIGURATION", TRAVELS_TOO},
	{"TEXT SEARCH DICTIONARY", TRAVELS_TOO},
	{"TEXT SEARCH PARSER", INSTALLED},
	{"TEXT SEARCH TEMPLATE", INSTALLED},
	{"TRANSFORM", INSTALLED},
	{"TRIGGER", TRAVELS_TOO},
	{"TYPE", TRAVELS},
	{"USER MAPPING", LINKS},
	{"VIEW", TRAVELS_TOO},
};

/* ----------------------------------------------------------------
 *		Does it change anything on other nodes?
 *
 * It does not if it is about temporary objects or our own, or if IF [NOT] EXISTS makes it do nothing.
 * ----------------------------------------------------------------
 */

static bool
is_common_schema(Oid schema)
{
	return !isAnyTempNamespace(schema) && schema != get_namespace_oid(CVG_SCHEMA, true);
}

static bool
makes_relation(const RangeVar *name, bool if_not_exists)
{
	Oid			schema;

	if (name->relpersistence == RELPERSISTENCE_TEMP)
		return false;
	schema = RangeVarGetCreationNamespace(name);
	return is_common_schema(schema) && !(if_not_exists && OidIsValid(get_relname_relid(name->relname, schema)));
}

static bool
makes_object(List *names)
{
	char	   *name;

	return is_common_schema(QualifiedNameGetCreationNamespace(names, &name));
}

static bool
makes_schema(const CreateSchemaStmt *stmt)
{
	const char *name = stmt->schemaname != NULL ? stmt->schemaname : get_rolespec_name(stmt->authrole);

	return !(stmt->if_not_exists && OidIsValid(get_namespace_oid(name, true)));
}

/* Does the relation exist, and is it neither temporary nor ours? */
static bool
is_common(const RangeVar *name)
{
	Oid			relid = RangeVarGetRelid(name, NoLock, true);

	return OidIsValid(relid) && is_common_schema(get_rel_namespace(relid));
}

static bool
makes_index(const IndexStmt *stmt)
{
	Oid			schema = get_rel_namespace(RangeVarGetRelid(stmt->relation, NoLock, true));

	return is_common(stmt->relation) &&
		!(stmt->if_not_exists && stmt->idxname != NULL && OidIsValid(get_relname_relid(stmt->idxname, schema)));
}

static bool
alters_table(const AlterTableStmt *stmt)
{
	if (!is_common(stmt->relation))
		return false;
	foreach_node(AlterTableCmd, cmd, stmt->cmds)
	{
		switch (cmd->subtype)
		{
			case AT_EnableTrig:
			case AT_EnableAlwaysTrig:
			case AT_EnableReplicaTrig:
			case AT_DisableTrig:
			case AT_EnableTrigAll:
			case AT_DisableTrigAll:
			case AT_EnableTrigUser:
			case AT_DisableTrigUser:
			case AT_ClusterOn:
			case AT_DropCluster:
			case AT_SetTableSpace:
				break;
			case AT_AddColumn:
				if (!cmd->missing_ok ||
					get_attnum(RangeVarGetRelid(stmt->relation, NoLock, true),
							   castNode(ColumnDef, cmd->def)->colname) == InvalidAttrNumber)
					return true;
				break;
			default:
				return true;
		}
	}
	return false;
}

/* Each node has its own values for a sequence.  Only changes of its type or owning column are sent. */
static bool
alters_sequence(const AlterSeqStmt *stmt)
{
	foreach_ptr(DefElem, option, stmt->options)
	{
		if (strcmp(option->defname, "owned_by") != 0 && strcmp(option->defname, "as") != 0)
			return false;
	}
	return is_common(stmt->sequence);
}

static bool
is_droppable(ObjectType type, Node *object)
{
	Relation	relation = NULL;
	ObjectAddress address;
	Oid			schema;

	switch (type)
	{
		case OBJECT_TABLE:
		case OBJECT_INDEX:
		case OBJECT_SEQUENCE:
		case OBJECT_VIEW:
		case OBJECT_MATVIEW:
			return is_common(makeRangeVarFromNameList(castNode(List, object)));
		default:
			address = get_object_address(type, object, &relation, AccessShareLock, true);
	}
	if (!OidIsValid(address.objectId))
		return false;
	if (relation == NULL)
		schema = get_object_namespace(&address);
	else
	{
		schema = RelationGetNamespace(relation);
		relation_close(relation, NoLock);
	}
	return !OidIsValid(schema) || is_common_schema(schema);
}

/* False for objects that belong to the server, since they have other names on other nodes. */
static bool
is_of_database(ObjectType type)
{
	return type != OBJECT_DATABASE && type != OBJECT_TABLESPACE && type != OBJECT_ROLE &&
		type != OBJECT_LARGEOBJECT && type != OBJECT_EXTENSION && type != OBJECT_EVENT_TRIGGER;
}

static bool
grants_something(const GrantStmt *stmt)
{
	if (stmt->targtype != ACL_TARGET_OBJECT || (stmt->objtype != OBJECT_TABLE && stmt->objtype != OBJECT_SEQUENCE))
		return is_of_database(stmt->objtype);
	foreach_node(RangeVar, name, stmt->objects)
	{
		if (is_common(name))
			return true;
	}
	return false;
}

static bool
comments_on_something(const CommentStmt *stmt)
{
	List	   *names;

	if (stmt->objtype != OBJECT_TABLE && stmt->objtype != OBJECT_COLUMN)
		return is_of_database(stmt->objtype);
	names = castNode(List, stmt->object);
	if (stmt->objtype == OBJECT_COLUMN)
		names = list_truncate(list_copy(names), list_length(names) - 1);
	return is_common(makeRangeVarFromNameList(names));
}

static bool
changes_something(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_CreateStmt:
			return makes_relation(((CreateStmt *) stmt)->relation, ((CreateStmt *) stmt)->if_not_exists);
		case T_CreateSeqStmt:
			return makes_relation(((CreateSeqStmt *) stmt)->sequence, ((CreateSeqStmt *) stmt)->if_not_exists);
		case T_CreateTableAsStmt:
			return makes_relation(((CreateTableAsStmt *) stmt)->into->rel, ((CreateTableAsStmt *) stmt)->if_not_exists);
		case T_ViewStmt:
			return makes_relation(((ViewStmt *) stmt)->view, false);
		case T_CompositeTypeStmt:
			return makes_relation(((CompositeTypeStmt *) stmt)->typevar, false);
		case T_CreateSchemaStmt:
			return makes_schema((CreateSchemaStmt *) stmt);
		case T_CreateFunctionStmt:
			return makes_object(((CreateFunctionStmt *) stmt)->funcname);
		case T_CreateEnumStmt:
			return makes_object(((CreateEnumStmt *) stmt)->typeName);
		case T_CreateDomainStmt:
			return makes_object(((CreateDomainStmt *) stmt)->domainname);
		case T_CreateRangeStmt:
			return makes_object(((CreateRangeStmt *) stmt)->typeName);
		case T_DefineStmt:
			return makes_object(((DefineStmt *) stmt)->defnames);
		case T_IndexStmt:
			return makes_index((IndexStmt *) stmt);
		case T_AlterTableStmt:
			return alters_table((AlterTableStmt *) stmt);
		case T_AlterSeqStmt:
			return alters_sequence((AlterSeqStmt *) stmt);
		case T_DropStmt:
			foreach_ptr(Node, object, ((DropStmt *) stmt)->objects)
			{
				if (is_droppable(((DropStmt *) stmt)->removeType, object))
					return true;
			}
			return false;
		case T_GrantStmt:
			return grants_something((GrantStmt *) stmt);
		case T_CommentStmt:
			return comments_on_something((CommentStmt *) stmt);
		case T_CreateTrigStmt:
			return is_common(((CreateTrigStmt *) stmt)->relation);
		case T_CreatePolicyStmt:
			return is_common(((CreatePolicyStmt *) stmt)->table);
		case T_AlterPolicyStmt:
			return is_common(((AlterPolicyStmt *) stmt)->table);
		case T_RuleStmt:
			return is_common(((RuleStmt *) stmt)->relation);
		case T_RenameStmt:
			return ((RenameStmt *) stmt)->relation == NULL || is_common(((RenameStmt *) stmt)->relation);
		case T_AlterObjectSchemaStmt:
			return ((AlterObjectSchemaStmt *) stmt)->relation == NULL || is_common(((AlterObjectSchemaStmt *) stmt)->relation);
		default:
			return true;
	}
}

static const Traveler *
find_traveler(const char *tag)
{
	static const char *const verbs[] = {"", "ALTER ", "CREATE ", "DROP "};

	for (int i = 0; i < lengthof(verbs); i++)
	{
		int			len = strlen(verbs[i]);

		for (int k = 0; k < lengthof(travelers) && strncmp(tag, verbs[i], len) == 0; k++)
		{
			if (strcmp(tag + len, travelers[k].tag) == 0)
				return &travelers[k];
		}
	}
	return NULL;
}

/*
 * Is the statement to be sent to other nodes?  If it is not, and the user might expect it to be, *why_not
 * says why.
 */
static bool
travels(Node *stmt, const char **why_not)
{
	const Traveler *found = find_traveler(GetCommandTagName(CreateCommandTag(stmt)));

	*why_not = NULL;
	if (found == NULL || !changes_something(stmt))
		return false;
	if (found->stays != NULL && found->stays[0] != '\0')
		*why_not = found->stays;
	else if (found->too && !cvg_all_run(cvg_db(), CVG_RELEASE_NUMBERS, NULL))
		*why_not = "Commands of this kind travel once all nodes run pg_converge 0.3.0 or later.";
	else if (found->too && cvg_command_needs_superuser(stmt))
		*why_not = "Other nodes run nothing as a superuser. Use SET ROLE for what is meant for them.";
	return found->stays == NULL && *why_not == NULL;
}

/* ----------------------------------------------------------------
 *		The hook
 * ----------------------------------------------------------------
 */

/* Is it a user's own command, and not part of another one? */
static bool
is_plain(ProcessUtilityContext context)
{
	return context != PROCESS_UTILITY_SUBCOMMAND && IsTransactionState() && !XactReadOnly &&
		!cvg_applying && !cvg_running_command && !cvg_command_running && !creating_extension &&
		SessionReplicationRole != SESSION_REPLICATION_ROLE_REPLICA &&
		cvg_node_name[0] != '\0' && cvg_extension_exists();
}

/* This statement's part of the query string. */
static char *
own_text(const CvgUtility *u)
{
	const char *text = u->text + Max(u->statement->stmt_location, 0);
	int			len = u->statement->stmt_len;

	while (isspace((unsigned char) *text))
	{
		text++;
		len--;
	}
	return len > 0 ? pnstrdup(text, len) : pstrdup(text);
}

void
cvg_auto_ddl_utility(CvgUtility *u)
{
	const char *why_not = NULL;
	Node	   *later = NULL;
	char	   *text = NULL;

	if (cvg_replicate_ddl && is_plain(u->context) && travels(u->statement->utilityStmt, &why_not))
	{
		check();
		text = own_text(u);
		if (cvg_command_is_concurrent(u->statement->utilityStmt))
		{
			/* it commits on its own, which frees this transaction's memory */
			MemoryContext old = MemoryContextSwitchTo(PortalContext);

			later = copyObject(u->statement->utilityStmt);
			text = pstrdup(text);
			MemoryContextSwitchTo(old);
		}
		else
			(void) send_command(text, u->statement->utilityStmt);
	}
	cvg_utility_go_on(u);
	if (later != NULL)
		(void) send_command(text, later);
	if (why_not != NULL)
		ereport(NOTICE,
				(errmsg("this command was run on this node only"),
				 errdetail("%s", why_not)));
}
