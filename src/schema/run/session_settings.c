/*-------------------------------------------------------------------------
 *
 * session_settings.c
 *	  Carrying the settings that a command's session has changed to the other nodes.
 *
 * Any setting can decide what a command does: an index may need more memory than the default, and
 * a policy may hide rows from a materialized view.  So a command takes along whatever differs from
 * the server's own configuration, provided that every role may set it.  What concerns the session
 * or the machine rather than the command stays behind.  Both nodes apply that rule, so a peer can
 * set nothing else.
 *
 * A custom setting, whose name has a dot, may hold a secret such as a token.  These go only with
 * commands that can read them.  All are sent in the migration's record (schema/notes/record.c),
 * which no view shows, and never in converge.commands.
 *
 * A value that the session only has as a default, from its role or its database, does not replace
 * a default that the other node has.  Such a setting follows an item that has only its name.
 *
 * The server cannot forget a custom setting: where it was NULL, it is '' afterwards.  So a worker
 * that adopts a new one keeps the value for the rest of that transaction, and then ends.
 *
 * The exported functions are described in session_settings.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/peer/worker_main.h"
#include "node/sql/db_settings.h"
#include "nodes/value.h"
#include "postmaster/bgworker.h"
#include "schema/run/session_settings.h"

/* The groups of settings that are sent, by the beginnings of their names in pg_settings. */
static const char *const groups[] = {
	"Resource Usage", "Query Tuning", "Client Connection Defaults", "Version and Platform",
	"Customized"
};

/* A setting of these groups stays behind if its name contains one of these. */
static const char *const words_of_session[] = {
	"timeout", "transaction", "tablespace", "client_", "preload"
};

/* May a setting go with a command? */
static bool
may_travel(const struct config_generic *setting)
{
	const char *group = config_group_names[setting->group];
	bool		may = false;

	if (setting->context != PGC_USERSET || (setting->flags & GUC_SUPERUSER_ONLY) != 0 ||
		pg_strncasecmp(setting->name, "converge.", strlen("converge.")) == 0)
		return false;
	if ((setting->flags & GUC_CUSTOM_PLACEHOLDER) != 0)
		return true;
	for (int i = 0; i < lengthof(groups); i++)
		may |= strncmp(group, groups[i], strlen(groups[i])) == 0;
	for (int i = 0; i < lengthof(words_of_session); i++)
		may &= strstr(setting->name, words_of_session[i]) == NULL;
	return may;
}

List *
cvg_changed_settings(bool custom)
{
	int			n;
	struct config_generic **all = cvg_all_options(&n);
	List	   *settings = NIL;

	for (int i = 0; i < n; i++)
	{
		const char *name = all[i]->name;

		/* the search path is sent in another form (command_text.c) */
		if (all[i]->source < PGC_S_GLOBAL || (strchr(name, '.') != NULL) != custom ||
			!may_travel(all[i]) || strcmp(name, "search_path") == 0)
			continue;
		if (all[i]->source < PGC_S_CLIENT)
			settings = lappend(settings, makeString(pstrdup(name)));
		settings = lappend(settings, makeString(psprintf("%s=%s", name,
														 GetConfigOption(name, false, false))));
	}
	return settings;
}

/* Is a raw expression more than a literal, with or without a cast? */
static bool
is_computed(const Node *expr)
{
	while (expr != NULL && IsA(expr, TypeCast))
		expr = ((const TypeCast *) expr)->arg;
	return expr != NULL && !IsA(expr, A_Const);
}

/* Does the server evaluate an expression for the existing rows when it adds this constraint? */
static bool
constraint_evaluates(const Constraint *constraint)
{
	return constraint->contype == CONSTR_EXCLUSION ||
		(is_computed(constraint->raw_expr) && !constraint->skip_validation);
}

/* May a subcommand of ALTER TABLE evaluate an expression of the user? */
static bool
subcommand_evaluates(const AlterTableCmd *cmd)
{
	switch (cmd->subtype)
	{
		case AT_AddColumn:
			foreach_node(Constraint, constraint, castNode(ColumnDef, cmd->def)->constraints)
			{
				if (constraint_evaluates(constraint))
					return true;
			}
			return false;
		case AT_AddConstraint:
			return constraint_evaluates(castNode(Constraint, cmd->def));
		case AT_AlterColumnType:
		case AT_AttachPartition:
		case AT_ValidateConstraint:
			return true;
		default:
			return false;
	}
}

bool
cvg_evaluates_expressions(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_AlterDomainStmt:
			/* ADD CONSTRAINT and VALIDATE CONSTRAINT */
			return strchr("CV", ((AlterDomainStmt *) stmt)->subtype) != NULL;
		case T_AlterTableStmt:
			foreach_node(AlterTableCmd, cmd, ((AlterTableStmt *) stmt)->cmds)
			{
				if (subcommand_evaluates(cmd))
					return true;
			}
			return false;
		case T_CreateTableAsStmt:
			/* the rows of a table are sent instead */
			return ((CreateTableAsStmt *) stmt)->objtype == OBJECT_MATVIEW &&
				!((CreateTableAsStmt *) stmt)->into->skipData;
		case T_IndexStmt:
			foreach_node(IndexElem, column, ((IndexStmt *) stmt)->indexParams)
			{
				if (column->expr != NULL)
					return true;
			}
			return ((IndexStmt *) stmt)->whereClause != NULL;
		case T_RefreshMatViewStmt:
			return !((RefreshMatViewStmt *) stmt)->skipData;
		default:
			return false;
	}
}

/*
 * Return the default that this node has for a setting in a session of a role, or NULL.  The
 * server's configuration counts only for a custom setting, since it has a value for all others.
 */
static const char *
own_default(const char *name, Oid role)
{
	const Oid	scopes[][2] = {
		{MyDatabaseId, role}, {InvalidOid, role}, {MyDatabaseId, InvalidOid},
		{InvalidOid, InvalidOid}
	};

	for (int i = 0; i < lengthof(scopes); i++)
	{
		foreach_node(DefElem, stored, cvg_stored_settings(scopes[i][0], scopes[i][1], name))
		{
			if (pg_strcasecmp(stored->defname, name) == 0)
				return strVal(stored->arg);
		}
	}
	if (strchr(name, '.') != NULL && GetConfigOption(name, true, false) != NULL &&
		cvg_find_option(name)->reset_source == PGC_S_FILE)
		return pstrdup(GetConfigOptionResetString(name));
	return NULL;
}

/*
 * Change a setting.  No role is given, so that a library which defines the setting later checks it
 * as if anybody had set it.  A complaint would show the value, so it goes to the lowest level.
 */
static void
set_quietly(const char *name, const char *value, GucSource source, GucAction action)
{
	(void) set_config_option_ext(name, value, PGC_USERSET, source, InvalidOid, action, true, DEBUG5,
								 false);
}

void
cvg_settings_adopt(List *settings, const char *role, GucAction action)
{
	const char *previous = "";

	foreach_node(String, setting, settings)
	{
		char	   *name = pnstrdup(strVal(setting), strcspn(strVal(setting), "="));
		const char *value = strchr(strVal(setting), '=');
		bool		is_default = strcmp(name, previous) == 0;
		bool		is_new = GetConfigOption(name, true, false) == NULL;
		const char *own;

		previous = strVal(setting);
		if (value == NULL ||
			(is_new ? strchr(name, '.') == NULL : !may_travel(cvg_find_option(name))))
			continue;
		own = is_default ? own_default(name, role != NULL ? get_role_oid(role, true) : 0) : NULL;
		value = own != NULL ? own : value + 1;
		if (is_new && MyBgworkerEntry != NULL)
		{
			set_quietly(name, value, PGC_S_CLIENT, GUC_ACTION_SET);
			cvg_worker_is_spent = true;
		}
		set_quietly(name, value, PGC_S_SESSION, action);
	}
}
