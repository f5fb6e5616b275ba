/*-------------------------------------------------------------------------
 *
 * overtaken_commands.c
 *	  Resolving concurrent DDL commands by timestamp, in a group with members before 0.5.0.
 *
 * Since 0.5.0, replicated DDL comes with a record of what it affects (core/schema/migrations.h).
 * schema/run/arrival.c uses this file for commands without one.
 *
 * Two nodes may concurrently change one column's type, default or name, or replace one function.
 * The command with the later timestamp in its id wins, in whatever order they arrive.  If a command
 * arrives after a later one has run here, it was issued without knowledge of that one, or it would
 * have come first.  It has been "overtaken", and whatever both commands set is removed from it.  On
 * the other node the later command runs last and simply takes effect, though the earlier one may
 * have renamed its column.
 *
 * What a command sets is described by keys: strings such as "name of 16400.3", which are equal for
 * commands that compete.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "node/catalog/history.h"
#include "parser/parse_type.h"
#include "upgrade/stored_formats/overtaken_commands.h"
#include "utils/lsyscache.h"

/*
 * Return the number of the column with this name, or else of the last column that had the name, if
 * it still exists.  Otherwise return InvalidAttrNumber.
 */
static AttrNumber
column_named(Oid relid, const char *name)
{
	AttrNumber	attnum = get_attnum(relid, name);
	const CvgPastColumn *last = NULL;
	int			npast;
	CvgPastColumn *past;

	if (attnum != InvalidAttrNumber)
		return attnum;

	/* the table's history has an item for each name that a column has had, and since when */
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

/*
 * Return the key for what an ALTER TABLE subcommand sets, or NULL if commands do not compete for
 * it.
 */
static char *
subcommand_key(Oid relid, const AlterTableCmd *cmd)
{
	AlterTableType what = cmd->subtype == AT_DropNotNull ? AT_SetNotNull : cmd->subtype;

	if (cmd->name == NULL ||
		(what != AT_AlterColumnType && what != AT_ColumnDefault && what != AT_SetNotNull &&
		 what != AT_SetStatistics && what != AT_SetStorage))
		return NULL;
	return psprintf("property %d of %u.%d", what, relid, column_named(relid, cmd->name));
}

/*
 * Return the key for what a RENAME COLUMN or a CREATE OR REPLACE sets; NULL for other statements.
 */
static char *
statement_key(Node *stmt)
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
add_keys(List *keys, Node *stmt)
{
	char	   *property = statement_key(stmt);

	if (property != NULL)
		keys = lappend(keys, makeString(property));
	if (IsA(stmt, AlterTableStmt))
	{
		Oid			relid = RangeVarGetRelid(((AlterTableStmt *) stmt)->relation, NoLock, true);

		foreach_node(AlterTableCmd, cmd, ((AlterTableStmt *) stmt)->cmds)
		{
			property = subcommand_key(relid, cmd);
			if (property != NULL)
				keys = lappend(keys, makeString(property));
		}
	}
	return keys;
}

/* Is a key, which may be NULL, in a list of keys? */
static bool
has_key(List *keys, char *property)
{
	return property != NULL && list_member(keys, makeString(property));
}

/*
 * Return the keys of all that is set by commands that have run here and are later than this one.
 * Each is parsed under the settings that it was issued with, such as its search path.
 */
static List *
later_keys(const CvgCommand *command)
{
	const char *colon = strrchr(command->id, ':');	/* its stamp follows */
	List	   *keys = NIL;

	foreach_ptr(CvgCommand, later,
				cvg_commands_after(colon != NULL ? strtoll(colon + 1, NULL, 10) : 0))
	{
		int			nest = cvg_command_enter(later);

		keys = add_keys(keys, cvg_command_parse(later->text)->stmt);
		AtEOXact_GUC(false, nest);
	}
	return keys;
}

/* Replace a column's former name in *name with its current one.  Returns true if it changed. */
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

/*
 * Remove the subcommands of an ALTER TABLE whose keys are in "keys", and update the column names in
 * the other competing ones.  Returns how much has changed.
 */
static CvgEdited
edit_alter_table(AlterTableStmt *stmt, List *keys)
{
	Oid			relid = RangeVarGetRelid(stmt->relation, NoLock, true);
	List	   *kept = NIL;
	bool		changed = false;

	foreach_node(AlterTableCmd, cmd, stmt->cmds)
	{
		char	   *property = subcommand_key(relid, cmd);

		if (has_key(keys, property))
			continue;
		if (property != NULL)
			changed |= follow_name(relid, &cmd->name);
		kept = lappend(kept, cmd);
	}
	if (kept == NIL)
		return CVG_EDITED_AWAY;
	changed |= list_length(kept) < list_length(stmt->cmds);
	stmt->cmds = kept;
	return changed ? CVG_EDITED_SOME : CVG_EDITED_NOTHING;
}

CvgEdited
cvg_leave_out_overtaken(RawStmt *raw, void *command)
{
	List	   *keys;

	if (add_keys(NIL, raw->stmt) == NIL)
		return CVG_EDITED_NOTHING;
	keys = later_keys(command);
	if (IsA(raw->stmt, AlterTableStmt))
		return edit_alter_table((AlterTableStmt *) raw->stmt, keys);
	if (has_key(keys, statement_key(raw->stmt)))
		return CVG_EDITED_AWAY;
	if (IsA(raw->stmt, RenameStmt))
	{
		RenameStmt *rename = (RenameStmt *) raw->stmt;

		if (follow_name(RangeVarGetRelid(rename->relation, NoLock, true), &rename->subname))
			return CVG_EDITED_SOME;
	}
	return CVG_EDITED_NOTHING;
}
