/*-------------------------------------------------------------------------
 *
 * run_step.c
 *	  Running a step of another node's migration as it was ruled.
 *
 * A step without rivals runs as it is.  Otherwise what it ousts is dropped, its things get their
 * old names back for a moment, and the subcommands that are to be skipped are taken out.  All of
 * that is done by commands of the step's role.
 *
 * Rows name their tables and columns by numbers, which count the uses of a name.  Where a thing is
 * ousted, the winner is the second of its name.  So it gets the next number on the other side too,
 * where the loser is never made.  Rows that were under way for either are then passed over alike,
 * and the winner's are sent again.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "nodes/makefuncs.h"
#include "parser/parse_type.h"
#include "schema/notes/recreated.h"
#include "schema/notes/replicated_again.h"
#include "schema/notes/things.h"
#include "schema/run/dropped_values.h"
#include "schema/run/run_command.h"
#include "schema/run/run_step.h"
#include "storage/log/attach.h"
#include "storage/table/typeform.h"
#include "storage/table/user_tables.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

typedef struct Run
{
	const CvgCommand *command;
	const CvgRecord *record;
	const CvgStep *step;
	const CvgRuling *ruling;
	int			accept;
} Run;

#define foreach_fate(run, touch, fate) \
	for (const CvgTouch *touch = (run)->step->touches; \
		 touch < (run)->step->touches + (run)->step->ntouches; touch++) \
		for (const CvgTouchFate *fate = &(run)->ruling->fates[touch - (run)->step->touches]; \
			 fate != NULL; fate = NULL)

/* In the transaction's memory. */
static List *won = NIL;

static void
run_text(const Run *run, const char *text)
{
	CvgCommand	command = *run->command;

	command.text = text;
	cvg_command_run(&command, run->accept);
}

/* ----------------------------------------------------------------
 *		Steps that lose
 * ----------------------------------------------------------------
 */

static void
forget(void *arg)
{
	won = NIL;
}

List *
cvg_columns_won(void)
{
	List	   *columns = won;

	won = NIL;
	return columns;
}

static void
note_won(const Run *run, Oid relid, AttrNumber attnum)
{
	MemoryContext old;
	MemoryContextCallback *callback;
	CvgWonColumn *column;

	if (attnum <= 0 || run->ruling->rival == NULL ||
		strcmp(cvg_command_author(run->ruling->rival->command), cvg_db()->node_name) != 0)
		return;
	old = MemoryContextSwitchTo(TopTransactionContext);
	callback = palloc0_object(MemoryContextCallback);
	callback->func = forget;
	MemoryContextRegisterResetCallback(TopTransactionContext, callback);
	column = palloc_object(CvgWonColumn);
	*column = (CvgWonColumn) {relid, attnum};
	won = lappend(won, column);
	MemoryContextSwitchTo(old);
}

/* The replicated table of a thing, locked; or InvalidOid. */
static Oid
lock_replicated(CvgThing thing)
{
	Oid			relid = cvg_thing_has_values(thing) ? cvg_thing_table(thing) : InvalidOid;

	if (!OidIsValid(relid) || !cvg_registration_find(relid, NULL))
		return InvalidOid;
	(void) cvg_lock_for_migration(relid);
	return relid;
}

/* The touch would have given a name that something else keeps. */
static void
use_up_name(const Run *run, const CvgTouch *touch, const CvgTouchFate *fate)
{
	const char *given = touch->kind == CVG_RENAMES ? touch->detail : NULL;
	CvgThing	winner = touch->thing.part[0] != '\0' ?
		(CvgThing) {fate->now.object, given != NULL ? given : touch->thing.part} :
		(CvgThing) {given != NULL ? given : touch->thing.object, ""};
	Oid			relid = lock_replicated(winner);

	if (!OidIsValid(relid))
		return;
	if (winner.part[0] != '\0')
		note_won(run, relid, cvg_history_renumber_column(relid, cvg_thing_column(winner)));
	else
	{
		cvg_history_renumber_table(relid);
		cvg_send_rows_again(relid);
	}
	cvg_invalidate_tree(relid);
	CommandCounterIncrement();
}

/* A later change of the column's type counts, but values of this one's type may still arrive. */
static void
admit_type(const Run *run, const CvgTouch *touch, const CvgTouchFate *fate,
		   const AlterTableCmd *cmd)
{
	Oid			relid = get_attnum(cvg_thing_table(fate->now), cvg_thing_column(fate->now)) > 0 ?
		lock_replicated(fate->now) : InvalidOid;
	Oid			type = LookupTypeNameOid(NULL, castNode(ColumnDef, cmd->def)->typeName, true);
	const char *column = cvg_thing_column(fate->now);

	if (!OidIsValid(relid))
		return;
	if (touch->kind == CVG_CONVERTS && !fate->converted)
		cvg_history_raise_number(relid, column, cvg_thing_number(fate->now) + 1);
	if (OidIsValid(type))
		cvg_history_admit_type(relid, get_attnum(relid, column), cvg_type_form(type));
	cvg_invalidate_tree(relid);
	if (fate->values_differ)
		note_won(run, relid, get_attnum(relid, column));
}

/* ----------------------------------------------------------------
 *		Subcommands
 * ----------------------------------------------------------------
 */

static bool
is_skipped(const Run *run, const CvgTouch *touch, const CvgTouchFate *fate)
{
	return touch->element != CVG_BY_THE_WAY &&
		(fate->skip || (run->ruling->has_rivals && strcmp(touch->detail, CVG_NOTHING) == 0));
}

/* Change a subcommand as its touch is to fare; false if it is to be left out. */
static bool
edit_subcommand(const Run *run, const CvgTouch *touch, const CvgTouchFate *fate, AlterTableCmd *cmd)
{
	bool		retypes = cmd->subtype == AT_AlterColumnType && cvg_thing_column(fate->now) != NULL;

	if (is_skipped(run, touch, fate))
	{
		if (retypes)
			admit_type(run, touch, fate, cmd);
		return false;
	}
	if (fate->cascade)
		cmd->behavior = DROP_CASCADE;
	if (retypes && fate->converted)
	{
		ColumnDef  *def = castNode(ColumnDef, cmd->def);
		ColumnRef  *column = makeNode(ColumnRef);
		TypeCast   *cast = makeNode(TypeCast);

		column->fields = list_make1(makeString(cmd->name));
		cast->arg = (Node *) column;
		cast->typeName = copyObject(def->typeName);
		column->location = cast->location = -1;
		def->raw_default = (Node *) cast;
	}
	return true;
}

/* A CvgEditFn. */
static CvgEdited
edit_statement(RawStmt *raw, void *arg)
{
	const Run  *run = arg;
	AlterTableStmt *stmt = (AlterTableStmt *) raw->stmt;
	List	   *all;

	if (!IsA(stmt, AlterTableStmt) || !run->ruling->has_rivals)
		return CVG_EDITED_NOTHING;
	all = list_copy(stmt->cmds);
	foreach_fate(run, touch, fate)
	{
		AlterTableCmd *cmd = touch->element >= 0 && touch->element < list_length(all) ?
			list_nth(all, touch->element) : NULL;

		if (cmd != NULL && !edit_subcommand(run, touch, fate, cmd))
			stmt->cmds = list_delete_ptr(stmt->cmds, cmd);
	}
	return stmt->cmds != NIL ? CVG_EDITED_SOME : CVG_EDITED_AWAY;
}

/* ----------------------------------------------------------------
 *		Names
 * ----------------------------------------------------------------
 */

static void
rename_thing(const Run *run, CvgThing from, CvgThing to)
{
	foreach_ptr(char, text, cvg_thing_rename_texts(from, to))
		run_text(run, text);
}

/* Is it the first touch of its object, or of its part, among those that are to be done? */
static bool
is_first(const Run *run, const CvgTouch *touch, bool of_part)
{
	foreach_fate(run, other, fate)
	{
		if (other->element != CVG_BY_THE_WAY && !is_skipped(run, other, fate) &&
			other->object_id == touch->object_id && (!of_part || other->part_id == touch->part_id))
			return other == touch;
	}
	return false;
}

/* Give objects or their parts the step's names, or else the names that they are to keep. */
static void
exchange_names(const Run *run, bool of_parts, bool before)
{
	foreach_fate(run, touch, fate)
	{
		CvgThing	there = {touch->thing.object, of_parts ? touch->thing.part : ""};
		CvgThing	here = before ? fate->now : fate->then;

		here = of_parts ? (CvgThing) {there.object, here.part} : (CvgThing) {here.object, ""};
		if (cvg_things_equal(here, there) || !is_first(run, touch, of_parts) ||
			(!before && of_parts && touch->kind == CVG_DROPS))
			continue;
		rename_thing(run, before ? here : there, before ? there : here);
	}
}

/* Rows may arrive under the step's name, so the thing has that one too, if only for a moment. */
static void
run_rename(const Run *run, const CvgTouch *touch, const CvgTouchFate *fate)
{
	CvgThing	given = touch->thing.part[0] != '\0' ?
		(CvgThing) {fate->now.object, touch->detail} : (CvgThing) {touch->detail, ""};

	rename_thing(run, fate->now, given);
	rename_thing(run, given, fate->then);
}

/* ----------------------------------------------------------------
 *		Steps
 * ----------------------------------------------------------------
 */

static void
oust(const Run *run, CvgThing thing)
{
	Oid			table = thing.part[0] == '\0' ? lock_replicated(thing) : InvalidOid;

	cvg_keep_dropped_values(thing, NULL);
	run_text(run, cvg_thing_drop_text(thing, true));
	if (OidIsValid(table))
		cvg_retire_table_numbers(table);
}

/* A table or column that was replaced here by hand is not what the step's node has seen. */
static void
check_number(const CvgTouch *touch)
{
	int			number = touch->number > 0 ? cvg_thing_number(touch->thing) : 0;

	if (number > 0 && number != touch->number)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("%s is not the one that the command was written for",
						cvg_thing_describe(touch->thing)),
				 errdetail("On one of the nodes, it was replaced or converted by a command that "
						   "did not run on the other.")));
}

/* Do what comes before the command; false if nothing of it is left then. */
static bool
make_room(const Run *run)
{
	bool		is_left = true;

	foreach_fate(run, touch, fate)
	{
		for (int i = 0; i < fate->nousted; i++)
			oust(run, fate->ousted[i]);
		if (fate->loses)
			oust(run, fate->now);
		if (fate->yields)
			use_up_name(run, touch, fate);
		is_left &= !fate->skip || touch->element != CVG_WHOLE_COMMAND;
	}
	foreach_fate(run, touch, fate)
	{
		if (!run->ruling->has_rivals)
			check_number(touch);
		if (is_left && touch->kind == CVG_DROPS && !fate->skip)
			cvg_keep_dropped_values(fate->now, fate->cascade ? NULL : run->record);
	}
	return is_left;
}

void
cvg_step_run(const CvgCommand *command, const CvgArrivedStep *arrived, int accept)
{
	Run			run = {command, arrived->record, arrived->step, &arrived->ruling, accept};

	if (!make_room(&run))
		return;
	if (!run.ruling->has_rivals)
		cvg_command_run_recorded(command, run.record, accept, edit_statement, &run);
	else if (run.step->touches[0].kind == CVG_RENAMES)
		run_rename(&run, &run.step->touches[0], &run.ruling->fates[0]);
	else if (IsA(cvg_command_parse(command->text)->stmt, DropStmt))
	{
		foreach_fate(&run, touch, fate)
		{
			if (!fate->skip)
				run_text(&run, cvg_thing_drop_text(fate->now, true));
		}
	}
	else
	{
		exchange_names(&run, false, true);
		exchange_names(&run, true, true);
		cvg_command_run_recorded(command, run.record, accept, edit_statement, &run);
		exchange_names(&run, true, false);
		exchange_names(&run, false, false);
	}
}
