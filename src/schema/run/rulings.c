/*-------------------------------------------------------------------------
 *
 * rulings.c
 *	  What is to become of the commands of other nodes' migrations.
 *
 * A record comes after its commands, but is needed before the first of them.  So whoever applies
 * rows of converge.notes shows them to us in advance.
 *
 * A conflict needs the consent of a person on each node, converge.settle_migration().  If it is
 * about a table or column, the rows that follow would go to the wrong one, and so the migration's
 * entry waits; likewise if there are more commands, since a migration runs whole.  A single command
 * about anything else is only recorded as failed.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/commands.h"
#include "schema/notes/indexed_records.h"
#include "schema/notes/things.h"
#include "schema/run/rulings.h"
#include "utils/builtins.h"
#include "utils/memutils.h"

typedef struct Foreseen
{
	CvgRecord  *record;
	CvgArrivedStep *steps;		/* NULL until they are ruled on */
	int			next;			/* the steps before this one have come */
} Foreseen;

/* In the transaction's memory. */
static List *foreseen = NIL;

static void
forget(void *arg)
{
	foreseen = NIL;
}

void
cvg_foresee_note(const CvgNoteRow *row)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	CvgRecord  *record = cvg_record_decode(row);

	if (record != NULL)
	{
		MemoryContextCallback *callback = palloc0_object(MemoryContextCallback);
		Foreseen   *migration = palloc0_object(Foreseen);

		callback->func = forget;
		MemoryContextRegisterResetCallback(TopTransactionContext, callback);
		migration->record = record;
		foreseen = lappend(foreseen, migration);
	}
	MemoryContextSwitchTo(old);
}

/* Has any step of a migration been ruled a twin? */
static bool
has_twin(const Foreseen *migration)
{
	for (int i = 0; migration->steps != NULL && i < migration->record->migration.nsteps; i++)
	{
		if (migration->steps[i].ruling.is_twin)
			return true;
	}
	return false;
}

const CvgRecord *
cvg_note_has_arrived(const char *id, bool *is_repeated)
{
	*is_repeated = false;
	foreach_ptr(Foreseen, migration, foreseen)
	{
		if (strcmp(migration->record->id, id) != 0)
			continue;
		foreseen = list_delete_ptr(foreseen, migration);
		*is_repeated = has_twin(migration);
		return migration->record;
	}
	return NULL;
}

/* The finding migration_conflict reads these texts. */
static void
ask_for_consent(CvgArrivedStep *arrived)
{
	const CvgStep *step = arrived->step;
	const CvgStep *rival = arrived->ruling.rival;
	char	   *message;
	char	   *detail;
	bool		waits = step->migration->nsteps > 1;

	if (cvg_command_is_settled(step->command) || cvg_command_is_settled(rival->command))
		return;
	message = psprintf("migration \"%s\" conflicts with \"%s\" about %s", step->command,
					   rival->command, cvg_thing_describe(arrived->ruling.about));
	detail = psprintf("Node \"%s\" has run \"%s\", and node \"%s\" has run \"%s\".",
					  cvg_command_author(step->command), step->text,
					  cvg_command_author(rival->command), rival->text);
	for (int i = 0; i < step->ntouches; i++)
		waits |= step->touches[i].kind != CVG_USES && cvg_thing_has_values(step->touches[i].thing);
	if (waits)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg_internal("%s", message),
				 errdetail_internal("%s", detail),
				 errhint("To settle the conflict, use SELECT converge.settle_migration(%s).",
						 quote_literal_cstr(step->command))));
	arrived->conflict = psprintf("%s: %s", message, detail);
}

static CvgArrivedStep *
rule_on_steps(const CvgRecord *record, List *others)
{
	const CvgMigration *migration = &record->migration;
	CvgArrivedStep *steps = palloc0_array(CvgArrivedStep, migration->nsteps);
	CvgKnown   *known = cvg_records_known(others);

	for (int i = 0; i < migration->nsteps; i++)
	{
		steps[i] = (CvgArrivedStep) {record, &migration->steps[i],
		cvg_step_rule(known, &migration->steps[i])};
		if (steps[i].ruling.rival != NULL)
			ask_for_consent(&steps[i]);
	}
	return steps;
}

/* In a resync, migrations of two nodes may be under way at once. */
static void
rule_on_foreseen(Foreseen *migration)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	List	   *others = NIL;
	CvgRecordIndex *index;

	cvg_records_lock();
	foreach_ptr(Foreseen, other, foreseen)
	{
		if (other->steps != NULL)
			others = lappend(others, other->record);
	}
	index = others == NIL ? cvg_record_index() : NULL;
	if (index == NULL || cvg_may_have_rivals(index, &migration->record->migration))
		others = list_concat(cvg_records_related(migration->record), others);
	migration->steps = rule_on_steps(migration->record, others);
	MemoryContextSwitchTo(old);
}

/* The place of a command among the steps from "first" on, or -1. */
static int
find_step(const CvgRecord *record, int first, const char *command)
{
	for (int i = first; i < record->migration.nsteps; i++)
	{
		if (strcmp(record->migration.steps[i].command, command) == 0)
			return i;
	}
	return -1;
}

const CvgArrivedStep *
cvg_ruling_on(const char *command)
{
	foreach_ptr(Foreseen, migration, foreseen)
	{
		int			at = find_step(migration->record, migration->next, command);

		if (at < 0)
			continue;
		if (migration->steps == NULL)
			rule_on_foreseen(migration);
		migration->next = at;
		return &migration->steps[at];
	}
	return NULL;
}

bool
cvg_foreseen_has_twin(void)
{
	Foreseen   *migration = foreseen != NIL ? llast(foreseen) : NULL;

	if (migration == NULL || migration->steps != NULL ||
		cvg_command_was_seen(migration->record->id))
		return false;
	rule_on_foreseen(migration);
	return has_twin(migration);
}

const CvgArrivedStep *
cvg_ruling_again(const char *command)
{
	CvgRecord  *record = cvg_record_of_command(command);
	int			at = record != NULL ? find_step(record, 0, command) : -1;

	return at >= 0 ? &rule_on_steps(record, cvg_records_related(record))[at] : NULL;
}
