/*-------------------------------------------------------------------------
 *
 * overtaken_commands.c
 *	  Concurrent commands that come without a record, in a group with members before 0.5.0.
 *
 * Two nodes may concurrently change one column's type, default or name, or replace one function.
 * The command with the later stamp in its id wins, in whatever order they arrive.  If a command
 * arrives after a later one has run here, it was issued without knowledge of that one, or it would
 * have come first.  So whatever both set is removed from it.  On the other node the later command
 * runs last and simply takes effect, though the earlier one may have renamed its column.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "node/catalog/history.h"
#include "parser/parse_type.h"
#include "upgrade/legacy/overtaken_commands.h"
#include "utils/lsyscache.h"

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

static CvgEdited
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
		return CVG_EDITED_AWAY;
	changed |= list_length(kept) < list_length(stmt->cmds);
	stmt->cmds = kept;
	return changed ? CVG_EDITED_SOME : CVG_EDITED_NOTHING;
}

CvgEdited
cvg_leave_out_overtaken(RawStmt *raw, void *command)
{
	List	   *sets;

	if (add_sets(NIL, raw->stmt) == NIL)
		return CVG_EDITED_NOTHING;
	sets = later_sets(command);
	if (IsA(raw->stmt, AlterTableStmt))
		return look_at_table((AlterTableStmt *) raw->stmt, sets);
	if (has_set(sets, replaced(raw->stmt)))
		return CVG_EDITED_AWAY;
	if (IsA(raw->stmt, RenameStmt))
	{
		RenameStmt *rename = (RenameStmt *) raw->stmt;

		if (follow_name(RangeVarGetRelid(rename->relation, NoLock, true), &rename->subname))
			return CVG_EDITED_SOME;
	}
	return CVG_EDITED_NOTHING;
}
