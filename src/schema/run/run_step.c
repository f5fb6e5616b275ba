/*-------------------------------------------------------------------------
 *
 * run_step.c
 *	  Running one command of a received migration, adapted to concurrent migrations of this node.
 *
 * arrival.c and converge.settle_migration() call this file with a ruling
 * (core/schema/migrations.h).  A step without rivals runs as it is.  Otherwise we drop the objects
 * that it ousts, rename its objects to the names that the command uses, remove the subcommands that
 * are to be skipped, run the command, and rename the objects back.  All of that is done by SQL
 * commands of the step's role.
 *
 * For example, london adds a column to "item" while paris renames the table to "product".  Paris
 * renames it to "item", adds the column, and renames it to "product" again.
 *
 * Replicated rows identify a table or column by its name and a number, which counts the uses of
 * that name.  Where an object is ousted, the winner is the second of its name.  So the winner gets
 * the next number on the other node too, where the loser is never created.  Both nodes then skip
 * the rows that were in transit for either object, and the winner's rows are sent again.
 *
 * The *fate* of a touch is what the ruling says about it, such as to skip it.  To *oust* is to drop
 * the loser of two things that concurrent steps have given one name.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/transaction_list.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "nodes/makefuncs.h"
#include "parser/parse_type.h"
#include "schema/notes/object_names.h"
#include "schema/notes/recreated.h"
#include "schema/notes/replicated_again.h"
#include "schema/run/dropped_values.h"
#include "schema/run/run_command.h"
#include "schema/run/run_step.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"
#include "storage/value/typeform.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* A step that is being run, with its ruling. */
typedef struct StepRun
{
	const CvgCommand *command;
	const CvgRecord *record;	/* of its migration */
	const CvgStep *step;
	const CvgRuling *ruling;
	int			accept;			/* a value of converge.accept_ddl */
} StepRun;

/* Loop over the touches of a step, each with its fate.  "break" does not end this loop. */
#define foreach_fate(run, touch, fate) \
	for (const CvgTouch *touch = (run)->step->touches; \
		 touch < (run)->step->touches + (run)->step->ntouches; touch++) \
		for (const CvgTouchFate *fate = &(run)->ruling->fates[touch - (run)->step->touches]; \
			 fate != NULL; fate = NULL)

/* The result for cvg_columns_won(), in TopTransactionContext. */
static List *won = NIL;

/* Run another SQL text with the role and the settings of the step's command. */
static void
run_text(const StepRun *run, const char *text)
{
	CvgCommand	command = *run->command;

	command.text = text;
	cvg_command_run(&command, run->accept);
}

/* ----------------------------------------------------------------
 *		Steps that lose
 * ----------------------------------------------------------------
 */

List *
cvg_columns_won(void)
{
	List	   *columns = won;

	won = NIL;
	return columns;
}

/*
 * Note that a column's values have to be sent again, if this node has issued the winning rival.
 * Does nothing unless attnum is positive.
 */
static void
note_won(const StepRun *run, Oid relid, AttrNumber attnum)
{
	MemoryContext old;
	CvgWonColumn *column;

	if (attnum <= 0 || run->ruling->rival == NULL ||
		strcmp(cvg_command_author(run->ruling->rival->command), cvg_db()->node_name) != 0)
		return;
	old = cvg_enter_transaction_list(&won);
	column = palloc_object(CvgWonColumn);
	*column = (CvgWonColumn) {relid, attnum};
	won = lappend(won, column);
	MemoryContextSwitchTo(old);
}

/*
 * If a thing is a replicated table or one of its columns, lock the table exclusively and return its
 * OID.  Otherwise return InvalidOid.
 */
static Oid
lock_replicated(CvgThing thing)
{
	Oid			relid = cvg_thing_has_values(thing) ? cvg_thing_table(thing) : InvalidOid;

	if (!OidIsValid(relid) || !cvg_registration_find(relid, NULL))
		return InvalidOid;
	(void) cvg_lock_for_migration(relid);
	return relid;
}

/*
 * Handle a touch that loses the name it would give to a table or column: the winner, which keeps
 * the name, gets the next number and has its values sent again.
 */
static void
renumber_winner(const StepRun *run, const CvgTouch *touch, const CvgTouchFate *fate)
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

/*
 * Handle an ALTER COLUMN TYPE that is skipped because a later change of the type wins.  Values of
 * the skipped type may still arrive, so add that type to the column's history.
 */
static void
admit_type(const StepRun *run, const CvgTouch *touch, const CvgTouchFate *fate,
		   const AlterTableCmd *cmd)
{
	Oid			relid = get_attnum(cvg_thing_table(fate->now), cvg_thing_column(fate->now)) > 0 ?
		lock_replicated(fate->now) : InvalidOid;
	Oid			type = LookupTypeNameOid(NULL, castNode(ColumnDef, cmd->def)->typeName, true);
	const char *column = cvg_thing_column(fate->now);

	if (!OidIsValid(relid))
		return;

	/*
	 * A conversion (USING that is more than a cast) has given the column its next number on the
	 * issuing node.
	 */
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

/*
 * Is the subcommand behind a touch to be left out?  Either the ruling says so, or it was a DROP ...
 * IF EXISTS that found nothing on its node, and must not drop what a rival has created.
 */
static bool
is_skipped(const StepRun *run, const CvgTouch *touch, const CvgTouchFate *fate)
{
	return touch->element != CVG_BY_DEPENDENCY &&
		(fate->skip || (run->ruling->has_rivals && strcmp(touch->detail, CVG_NOTHING) == 0));
}

/* Apply the ruling to one subcommand of ALTER TABLE.  Returns false if it is to be left out. */
static bool
edit_subcommand(const StepRun *run, const CvgTouch *touch, const CvgTouchFate *fate,
				AlterTableCmd *cmd)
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

	/* the values have been converted here already, so replace USING with a plain cast */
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
		cmd->num = 0;			/* nor does it get another number */
	}
	return true;
}

/* Apply the ruling to the subcommands of an ALTER TABLE that has rivals.  A CvgEditFn. */
static CvgEdited
edit_statement(RawStmt *raw, void *arg)
{
	const StepRun *run = arg;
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

/* Rename an object or a part of one, as the step's role. */
static void
rename_thing(const StepRun *run, CvgThing from, CvgThing to)
{
	foreach_ptr(char, text, cvg_thing_rename_texts(from, to))
		run_text(run, text);
}

/*
 * Is this the first touch of its object (with of_part: of its part) that is not skipped?  An object
 * is renamed only once, however many touches it has.
 */
static bool
is_first_touch(const StepRun *run, const CvgTouch *touch, bool of_part)
{
	foreach_fate(run, other, fate)
	{
		if (other->element != CVG_BY_DEPENDENCY && !is_skipped(run, other, fate) &&
			other->object_id == touch->object_id && (!of_part || other->part_id == touch->part_id))
			return other == touch;
	}
	return false;
}

/*
 * Rename the step's objects, or with of_parts their parts.  Before the command, they get the names
 * that its text uses.  Afterwards they get the names that they are to keep on this node.
 */
static void
exchange_names(const StepRun *run, bool of_parts, bool before)
{
	foreach_fate(run, touch, fate)
	{
		CvgThing	there = {touch->thing.object, of_parts ? touch->thing.part : ""};
		CvgThing	here = before ? fate->now : fate->then;

		here = of_parts ? (CvgThing) {there.object, here.part} : (CvgThing) {here.object, ""};
		if (cvg_things_equal(here, there) || !is_first_touch(run, touch, of_parts) ||
			(!before && of_parts && touch->kind == CVG_DROPS))
			continue;
		rename_thing(run, before ? here : there, before ? there : here);
	}
}

/*
 * Run a RENAME step that has rivals, and leave the thing with the name that wins.  Rows may arrive
 * under the step's new name, so the thing has that name too for a moment, which puts it into the
 * table's history.
 */
static void
run_rename(const StepRun *run, const CvgTouch *touch, const CvgTouchFate *fate)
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

/* Drop a thing that has lost its name to another, after saving its values in converge.conflicts. */
static void
oust(const StepRun *run, CvgThing thing)
{
	Oid			table = thing.part[0] == '\0' ? lock_replicated(thing) : InvalidOid;

	cvg_keep_dropped_values(thing, NULL);
	cvg_keep_partition_rows(thing, run->record, NIL);
	run_text(run, cvg_thing_drop_text(thing, true));

	/* no later table of that name may get its number, so that its rows in transit are skipped */
	if (OidIsValid(table))
		cvg_retire_table_numbers(table);
}

/*
 * ERROR if the table or column that a touch drops or converts has another number here than on the
 * issuing node.  It was then replaced manually on one of them, and is not what the step means.
 */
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

/*
 * Prepare for a step: drop the losers of name conflicts, and save the values that the step will
 * drop.  Returns false if the ruling skips the whole command.
 */
static bool
prepare_step(const StepRun *run)
{
	bool		must_run = true;
	List	   *dropped = NIL;

	foreach_fate(run, touch, fate)
	{
		/*
		 * The "ousted" lose their name to the thing.  If it "loses", it is ousted itself.  If it
		 * "yields", another thing keeps the name that the step would give.
		 */
		for (int i = 0; i < fate->nousted; i++)
			oust(run, fate->ousted[i]);
		if (fate->loses)
			oust(run, fate->now);
		if (fate->yields)
			renumber_winner(run, touch, fate);
		must_run &= !fate->skip || touch->element != CVG_WHOLE_COMMAND;
		if (!fate->skip)
			dropped = cvg_add_dropped_table(dropped, touch, fate->now);
	}
	foreach_fate(run, touch, fate)
	{
		if (!run->ruling->has_rivals)
			check_number(touch);
		if (must_run && touch->kind == CVG_DROPS && !fate->skip)
			cvg_keep_dropped_values(fate->now, fate->cascade ? NULL : run->record);
		if (must_run && cvg_may_remove_partition(touch) && !fate->skip)
			cvg_keep_partition_rows(fate->now, run->record, dropped);
	}
	return must_run;
}

void
cvg_step_run(const CvgCommand *command, const CvgArrivedStep *arrived, int accept)
{
	StepRun		run = {command, arrived->record, arrived->step, &arrived->ruling, accept};

	Assert(IsTransactionState());
	Assert(!arrived->ruling.is_twin);
	if (!prepare_step(&run))
		return;
	if (!run.ruling->has_rivals)
		cvg_command_run_recorded(command, run.record, accept, edit_statement, &run);
	else if (run.step->touches[0].kind == CVG_RENAMES)
		run_rename(&run, &run.step->touches[0], &run.ruling->fates[0]);
	else if (IsA(cvg_command_parse(command->text)->stmt, DropStmt))
	{
		/* drop each object under its present name, with what rivals have added to it */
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
