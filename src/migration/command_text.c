/*-------------------------------------------------------------------------
 *
 * command_text.c
 *	  The text of a replicated command: the settings it depends on, and what concurrent commands
 *	  leave of it.
 *
 * A command carries some settings of the session that issued it, so that its names and constants
 * mean the same everywhere.  Only the settings listed below are accepted.
 *
 * Two nodes may concurrently change one column's type, default or name, or replace one function.
 * The command with the later stamp in its id wins, in whatever order they arrive.  If a command
 * arrives after a later one has run here, it was issued without knowledge of that one, or it would
 * have come first.  So whatever both set is removed from it.  On the other node the later command
 * runs last and simply takes effect, though the earlier one may have renamed its column.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include <xxhash.h>

#include "catalog/history.h"
#include "catalog/namespace.h"
#include "common/keywords.h"
#include "migration/run_command.h"
#include "parser/parse_type.h"
#include "parser/scanner.h"
#include "tcop/tcopprot.h"
#include "utils/builtins.h"
#include "utils/formatting.h"
#include "utils/lsyscache.h"

/* How long users may have to wait behind a command that waits for a lock. */
#define LOCK_TIMEOUT	"200ms"

static const char *const setting_names[] = {
	"search_path", "timezone", "datestyle", "intervalstyle", "standard_conforming_strings",
	"converge.replicate_ddl",	/* which new tables are replicated: ddl/schema_tables.c */
	/* nodes before 0.4.0 ignore the rest */
	"array_nulls", "backslash_quote", "bytea_output", "extra_float_digits",
	"timezone_abbreviations", "transform_null_equals", "xmlbinary", "xmloption",
	"default_table_access_method", "row_security"
};

/* The last place of a command's settings has one of these. */
static const char *const new_table_settings[] = {
	[CVG_NEW_TABLE_UNSAID] = "",
	[CVG_NEW_TABLE_REPLICATED] = "new_table=replicated",
	[CVG_NEW_TABLE_LOCAL] = "new_table=local"
};

StaticAssertDecl(lengthof(setting_names) + 1 == CVG_COMMAND_SETTINGS, "a place for each setting");

/* The effective search path, because "$user" means something else on another node. */
static char *
present_path(void)
{
	StringInfoData path;

	initStringInfo(&path);
	foreach_oid(schema, fetch_search_path(false))
	{
		char	   *name = get_namespace_name(schema);

		if (name != NULL && !isAnyTempNamespace(schema))
			appendStringInfo(&path, "%s%s", path.len > 0 ? ", " : "", quote_identifier(name));
	}
	return path.data;
}

void
cvg_command_settings(char **settings, CvgNewTable new_table)
{
	settings[0] = psprintf("%s=%s", setting_names[0], present_path());
	for (int i = 1; i < lengthof(setting_names); i++)
		settings[i] = psprintf("%s=%s", setting_names[i],
							   GetConfigOption(setting_names[i], false, false));
	settings[lengthof(setting_names)] = pstrdup(new_table_settings[new_table]);
}

CvgNewTable
cvg_command_says_of_table(const CvgCommand *command)
{
	for (int i = 0; i < lengthof(new_table_settings); i++)
	{
		if (strcmp(command->settings[lengthof(setting_names)], new_table_settings[i]) == 0)
			return i;
	}
	return CVG_NEW_TABLE_UNSAID;
}

/* Why a statement cannot be sent; NULL if it can. */
static const char *
why_not(Node *stmt)
{
	if ((IsA(stmt, SelectStmt) && ((SelectStmt *) stmt)->intoClause != NULL) ||
		(IsA(stmt, CreateTableAsStmt) && ((CreateTableAsStmt *) stmt)->objtype == OBJECT_TABLE &&
		 !((CreateTableAsStmt *) stmt)->into->skipData))
		return "Each node would insert its own copy of the rows. Create the table first, then "
			   "insert the rows.";
	switch (nodeTag(stmt))
	{
		case T_InsertStmt:
		case T_UpdateStmt:
		case T_DeleteStmt:
		case T_MergeStmt:
		case T_TruncateStmt:
		case T_CopyStmt:
			return "Row changes are replicated automatically.";
		case T_TransactionStmt:
		case T_VariableSetStmt:
			return "It would have no effect on the other nodes.";
		default:
			return NULL;
	}
}

/* Make error positions refer to the command, rather than to the statement that contains it. */
static void
parse_error_context(void *arg)
{
	int			position = geterrposition();

	if (position <= 0)
		return;
	errposition(0);
	internalerrposition(position);
	internalerrquery(arg);
}

RawStmt *
cvg_command_parse(const char *text)
{
	ErrorContextCallback callback = {error_context_stack, parse_error_context,
									 unconstify(char *, text)};
	List	   *stmts;
	RawStmt    *raw;
	const char *why;

	error_context_stack = &callback;
	stmts = pg_parse_query(text);
	error_context_stack = callback.previous;
	if (list_length(stmts) != 1)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("expected one command, but found %d", list_length(stmts)),
				 errhint("Call converge.execute_ddl() once for each command.")));
	raw = linitial_node(RawStmt, stmts);
	why = why_not(raw->stmt);
	if (why != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot replicate this command"),
				 errdetail("%s", why)));
	return raw;
}

/* The scanner ends the token at hand with a NUL, in its own copy of the text. */
uint64
cvg_command_digest(const char *text)
{
	const char *path = present_path();
	uint64		digest = XXH64(path, strlen(path), 0);
	core_yy_extra_type extra;
	core_yyscan_t scanner = scanner_init(text, &extra, &ScanKeywords, ScanKeywordTokens);
	core_YYSTYPE value;
	YYLTYPE		place;
	int			token;

	extra.escape_string_warning = false;
	while ((token = core_yylex(&value, &place, scanner)) != 0)
	{
		const char *word = extra.scanbuf + place;

		if (strpbrk(word, "'\"$") == NULL)
			word = asc_tolower(word, strlen(word));
		if (token != ';')
			digest = XXH64(word, strlen(word), digest);
	}
	scanner_finish(scanner);
	return digest;
}

static void
set_option(const char *name, const char *value)
{
	(void) set_config_option(name, value, PGC_SUSET, PGC_S_SESSION, GUC_ACTION_SAVE, true, 0,
							 false);
}

/* Only the settings that we know are adopted, whatever else a peer may send. */
int
cvg_command_enter(const CvgCommand *command)
{
	int			nest = NewGUCNestLevel();

	for (int i = 0; i < lengthof(setting_names); i++)
	{
		size_t		len = strlen(setting_names[i]);

		if (strncmp(command->settings[i], setting_names[i], len) == 0 &&
			command->settings[i][len] == '=')
			set_option(setting_names[i], command->settings[i] + len + 1);
	}
	/* the issuing node has checked them if it was to, and they may name its temporary tables */
	set_option("check_function_bodies", "off");
	set_option("session_replication_role", "origin");
	set_option("lock_timeout", LOCK_TIMEOUT);
	return nest;
}

/* ----------------------------------------------------------------
 *		Concurrent commands
 * ----------------------------------------------------------------
 */

/* The column with this name, or else the last one that had it if that still exists; otherwise 0. */
static AttrNumber
column_named(Oid relid, const char *name)
{
	AttrNumber	attnum = get_attnum(relid, name);
	const CvgPastColumn *last = NULL;
	int			npast;
	CvgPastColumn *past;

	if (attnum != InvalidAttrNumber)
		return attnum;
	past = cvg_history_columns(relid, &npast);
	for (int i = 0; i < npast; i++)
	{
		if (cvg_slice_eq(past[i].name, cvg_slice_cstring(name)) &&
			(last == NULL || last->since < past[i].since))
			last = &past[i];
	}
	return last != NULL && get_attname(relid, last->attnum, true) != NULL ? last->attnum :
																			InvalidAttrNumber;
}

/* A key for what an ALTER TABLE subcommand sets, or NULL if commands do not compete for it. */
static char *
altered(Oid relid, const AlterTableCmd *cmd)
{
	AlterTableType what = cmd->subtype == AT_DropNotNull ? AT_SetNotNull : cmd->subtype;

	if (cmd->name == NULL ||
		(what != AT_AlterColumnType && what != AT_ColumnDefault && what != AT_SetNotNull &&
		 what != AT_SetStatistics && what != AT_SetStorage))
		return NULL;
	return psprintf("property %d of %u.%d", what, relid, column_named(relid, cmd->name));
}

/* A key for what a whole statement replaces, or NULL. */
static char *
replaced(Node *stmt)
{
	StringInfoData key;

	if (IsA(stmt, RenameStmt))
	{
		const RenameStmt *rename = (RenameStmt *) stmt;
		Oid			relid = rename->relation != NULL ?
			RangeVarGetRelid(rename->relation, NoLock, true) :
			InvalidOid;

		return rename->renameType == OBJECT_COLUMN && OidIsValid(relid) ?
			psprintf("name of %u.%d", relid, column_named(relid, rename->subname)) : NULL;
	}
	if (IsA(stmt, ViewStmt) && ((ViewStmt *) stmt)->replace)
		return psprintf("view %u", RangeVarGetRelid(((ViewStmt *) stmt)->view, NoLock, true));
	if (IsA(stmt, CreateTrigStmt) && ((CreateTrigStmt *) stmt)->replace)
		return psprintf("trigger %s of %u", ((CreateTrigStmt *) stmt)->trigname,
						RangeVarGetRelid(((CreateTrigStmt *) stmt)->relation, NoLock, true));
	if (!IsA(stmt, CreateFunctionStmt) || !((CreateFunctionStmt *) stmt)->replace)
		return NULL;
	initStringInfo(&key);
	appendStringInfo(&key, "function %s",
					 NameListToString(((CreateFunctionStmt *) stmt)->funcname));
	foreach_node(FunctionParameter, param, ((CreateFunctionStmt *) stmt)->parameters)
	{
		if (param->mode != FUNC_PARAM_OUT && param->mode != FUNC_PARAM_TABLE)
			appendStringInfo(&key, ",%u", LookupTypeNameOid(NULL, param->argType, true));
	}
	return key.data;
}

/* Append the keys (String) of all that a statement sets. */
static List *
add_sets(List *sets, Node *stmt)
{
	char	   *set = replaced(stmt);

	if (set != NULL)
		sets = lappend(sets, makeString(set));
	if (IsA(stmt, AlterTableStmt))
	{
		Oid			relid = RangeVarGetRelid(((AlterTableStmt *) stmt)->relation, NoLock, true);

		foreach_node(AlterTableCmd, cmd, ((AlterTableStmt *) stmt)->cmds)
		{
			set = altered(relid, cmd);
			if (set != NULL)
				sets = lappend(sets, makeString(set));
		}
	}
	return sets;
}

static bool
has_set(List *sets, char *set)
{
	return set != NULL && list_member(sets, makeString(set));
}

/* The keys of all that was set by later commands that have run here. */
static List *
later_sets(const CvgCommand *command)
{
	const char *colon = strrchr(command->id, ':');	/* its stamp follows */
	List	   *sets = NIL;

	foreach_ptr(CvgCommand, later,
				cvg_commands_after(colon != NULL ? strtoll(colon + 1, NULL, 10) : 0))
	{
		int			nest = cvg_command_enter(later);

		sets = add_sets(sets, cvg_command_parse(later->text)->stmt);
		AtEOXact_GUC(false, nest);
	}
	return sets;
}

/* Replace a column's name with its current one; true if that differs. */
static bool
follow_name(Oid relid, char **name)
{
	AttrNumber	attnum = *name != NULL && OidIsValid(relid) ? column_named(relid, *name) :
															  InvalidAttrNumber;
	char	   *present = attnum > 0 ? get_attname(relid, attnum, true) : NULL;

	if (present == NULL || strcmp(present, *name) == 0)
		return false;
	*name = present;
	return true;
}

static CvgLater
look_at_table(AlterTableStmt *stmt, List *sets)
{
	Oid			relid = RangeVarGetRelid(stmt->relation, NoLock, true);
	List	   *kept = NIL;
	bool		changed = false;

	foreach_node(AlterTableCmd, cmd, stmt->cmds)
	{
		char	   *set = altered(relid, cmd);

		if (has_set(sets, set))
			continue;
		if (set != NULL)
			changed |= follow_name(relid, &cmd->name);
		kept = lappend(kept, cmd);
	}
	if (kept == NIL)
		return CVG_LATER_ALL;
	changed |= list_length(kept) < list_length(stmt->cmds);
	stmt->cmds = kept;
	return changed ? CVG_LATER_CHANGED : CVG_LATER_NONE;
}

CvgLater
cvg_later_look(const CvgCommand *command, RawStmt *raw)
{
	List	   *sets;

	if (add_sets(NIL, raw->stmt) == NIL)
		return CVG_LATER_NONE;
	sets = later_sets(command);
	if (IsA(raw->stmt, AlterTableStmt))
		return look_at_table((AlterTableStmt *) raw->stmt, sets);
	if (has_set(sets, replaced(raw->stmt)))
		return CVG_LATER_ALL;
	if (IsA(raw->stmt, RenameStmt))
	{
		RenameStmt *rename = (RenameStmt *) raw->stmt;

		if (follow_name(RangeVarGetRelid(rename->relation, NoLock, true), &rename->subname))
			return CVG_LATER_CHANGED;
	}
	return CVG_LATER_NONE;
}
