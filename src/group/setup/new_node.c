/*-------------------------------------------------------------------------
 *
 * new_node.c
 *	  What create_group() and join_group() have in common: their first arguments, and the settings.
 *
 * Both calls check all that they can before they change anything.  Each problem becomes an
 * *obstacle*, and all obstacles are reported in one error.  setup.h describes the exported
 * functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/membership_calls.h"
#include "group/setup/setup.h"
#include "node/backend/json_fields.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/peer/conninfo.h"
#include "node/peer/host_list.h"
#include "node/peer/peer_list.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "parser/scansup.h"
#include "utils/builtins.h"

void
cvg_obstacle(CvgNewNode *node, const char *format,...)
{
	StringInfoData text;

	initStringInfo(&text);
	for (int needed = 1; needed > 0;)
	{
		va_list		args;

		enlargeStringInfo(&text, needed);
		va_start(args, format);
		needed = appendStringInfoVA(&text, format, args);
		va_end(args);
	}
	node->obstacles = lappend(node->obstacles, text.data);
}

void
cvg_refuse_if_obstacles(const CvgNewNode *node, const char *what)
{
	int			n = list_length(node->obstacles);
	StringInfoData lines;

	if (n == 0)
		return;
	initStringInfo(&lines);
	foreach_ptr(char, obstacle, node->obstacles)
		appendStringInfo(&lines, "%s%s", lines.len > 0 ? "\n" : "", obstacle);
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg_plural("cannot %s because of %d problem", "cannot %s because of %d problems",
						   n, what, n),
			 errdetail_internal("%s", lines.data),
			 errhint("Nothing was changed.")));
}

bool
cvg_argument_is_true(const char *args, const char *name)
{
	char	   *value = cvg_json_get(args, name);

	return value != NULL && value[0] == 't';
}

char *
cvg_trimmed(const char *text)
{
	size_t		len;

	if (text == NULL)
		return pstrdup("");
	while (scanner_isspace(*text))
		text++;

	/* in a connection string, a backslash makes a space part of the value */
	len = strlen(text);
	while (len > 1 && scanner_isspace(text[len - 1]) && text[len - 2] != '\\')
		len--;
	return pnstrdup(text, len);
}

char *
cvg_address_problem(const char *conninfo)
{
	char	   *problem;
	size_t		offset;
	const char *lookalike;
	char		role[NAMEDATALEN];

	if (conninfo == NULL || conninfo[strspn(conninfo, " \t\r\n")] == '\0')
		return "is empty.";

	/* a character that only looks like a space or a quote, as after pasting from a document */
	lookalike = cvg_find_lookalike(conninfo, &offset);
	if (lookalike != NULL)
		return psprintf("has %s at byte %zu.", lookalike, offset + 1);
	if (cvg_conninfo_check(conninfo) == CVG_CONNINFO_BAD_INBOUND)
		return cvg_conninfo_is_branch(conninfo) ?
			"is invalid: \"branch\" must be followed by a role, and nothing else. "
			"Example: 'branch user=leeds'." :
			"is invalid: \"inbound\" must be followed by a role, and nothing else. "
			"Example: 'inbound user=replicator'.";
	problem = cvg_conninfo_inbound_role(conninfo, role) ? NULL : cvg_conninfo_problem(conninfo);
	if (problem != NULL)
		return psprintf("is invalid: %s. Example: 'host=paris.example dbname=shop "
						"user=replicator'.",
						problem);
	if (cvg_conninfo_check(conninfo) == CVG_CONNINFO_PASSWORD)
		return "contains a password, which every user could read. Put it in the password file of "
			   "the server's operating system user.";
	return NULL;
}

/* Add an obstacle unless other nodes can log in as the role that our own address names. */
static void
check_role(CvgNewNode *node)
{
	char	   *login;

	if (node->role == NULL)
	{
		cvg_obstacle(node,
					 "The node's own address does not specify the role that peers connect as. Add "
					 "user= to it.");
		return;
	}
	login = cvg_trusted_text("SELECT rolcanlogin FROM pg_roles WHERE rolname = $1", "s",
							 node->role);
	if (login == NULL)
		cvg_obstacle(node,
					 "Peer role \"%s\" does not exist. Run CREATE ROLE %s LOGIN PASSWORD '...'.",
					 node->role, quote_identifier(node->role));
	else if (login[0] != 't')
		cvg_obstacle(node, "Peer role \"%s\" is not permitted to log in. Run ALTER ROLE %s LOGIN.",
					 node->role, quote_identifier(node->role));
}

CvgNewNode
cvg_new_node(const char *args)
{
	CvgNewNode	node = {
		.name = cvg_trimmed(cvg_json_get(args, "name")),
		.conninfo = cvg_trimmed(cvg_json_get(args, "conninfo")),
		.accept_peers = cvg_trimmed(cvg_json_get(args, "accept_peers")),
		.ddl = cvg_argument_is_true(args, "ddl")
	};
	const char *problem;
	CvgNodeRow	original;

	Assert(IsTransactionState());
	problem = cvg_host_list_problem(node.accept_peers);
	if (problem != NULL)
		cvg_obstacle(&node, "%s", problem);
	problem = cvg_node_name_problem(node.name);
	if (problem != NULL)
		cvg_obstacle(&node, "Node name \"%s\" is invalid. %s", node.name, problem);
	problem = cvg_address_problem(node.conninfo);
	if (problem != NULL)
		cvg_obstacle(&node, "The node's own address %s", problem);
	else
	{
		node.role = cvg_conninfo_user(node.conninfo);
		check_role(&node);
	}
	if (cvg_trusted_sql("SELECT FROM pg_database WHERE datname = current_database()"
						" AND datistemplate", "") > 0)
		cvg_obstacle(&node, "A template database cannot be a node.");
	if (cvg_node_read(NULL, &original) && cvg_is_ordinary_copy() &&
		(cvg_is_detached() || cvg_has_members()))
	{
		cvg_obstacle(&node, "This database is a copy of node \"%s\" that does not replicate. Join "
					 "with an empty database, or create a group from a dump of this one.",
					 original.node_name);
		cvg_refuse_if_obstacles(&node, "make this database a node");
	}
	return node;
}

void
cvg_check_exchange(CvgNewNode *node)
{
	if (!cvg_exchange)
		cvg_obstacle(node, "Parameter converge.exchange is off on this server.");
}

void
cvg_new_node_set(const char *name, const char *value)
{
	Assert(IsTransactionState());
	cvg_db_setting_store(name, value);
	SetConfigOption(name, value, PGC_SUSET, PGC_S_OVERRIDE);
}

void
cvg_new_node_replicate_ddl(void)
{
	cvg_db_setting_store("converge.accept_ddl", "all");
	cvg_db_setting_store("converge.replicate_ddl", "on");
}

void
cvg_new_node_configure(const CvgNewNode *node)
{
	cvg_new_node_set("converge.accept_peers", node->accept_peers);
	cvg_peer_list_set(node->name, node->conninfo);
	if (node->ddl)
		cvg_new_node_replicate_ddl();
	if (node->accept_ddl != NULL)
		cvg_db_setting_store("converge.accept_ddl", node->accept_ddl);
	cvg_db_settings_announce();
}

void
cvg_new_node_activate(const CvgNewNode *node, bool all_schemas)
{
	cvg_db_setting_store("converge.default_state", "outside");
	cvg_db_setting_store("converge.new_schemas", all_schemas ? "replicated" : "local");
	if (cvg_find_option("converge.fanout")->source == PGC_S_DEFAULT)
		cvg_db_setting_store("converge.fanout", "-1");
	cvg_new_node_configure(node);
	cvg_own_state_write(node->name, CVG_NODE_ACTIVE);
}
