/*-------------------------------------------------------------------------
 *
 * rulings.c
 *	  Deciding whether the steps of a received migration run, are skipped, or conflict.
 *
 * This file finds the stored records that a received migration has to be compared with, and has
 * core/schema/migrations.h rule on its steps.  arrival.c and background.c ask for the results.
 *
 * A record is sent after its commands, but is needed before the first of them runs.  So the apply
 * code scans ahead, and announces ("foresees") each note with cvg_foresee_note().
 *
 * A conflict has to be settled by a person on each node, with converge.settle_migration().  If it
 * is about a table or column, the rows that follow would go to the wrong one, so replication stops
 * at the migration until then.  It also stops if the migration has several commands, which run
 * together or not at all.  A single command about anything else is only recorded as failed.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/transaction_list.h"
#include "node/catalog/commands.h"
#include "schema/notes/indexed_records.h"
#include "schema/notes/object_names.h"
#include "schema/run/rulings.h"
#include "utils/builtins.h"
#include "utils/memutils.h"

/* A migration whose record has been announced, but not applied yet. */
typedef struct ForeseenMigration
{
	CvgRecord  *record;
	CvgArrivedStep *steps;		/* NULL until they are ruled on */
	int			next;			/* where to search for the next command; they come in order */
} ForeseenMigration;

/* The announced migrations (ForeseenMigration *), in TopTransactionContext. */
static List *foreseen = NIL;

void
cvg_foresee_note(const CvgNoteRow *row)
{
	MemoryContext old = cvg_enter_transaction_list(&foreseen);
	CvgRecord  *record = cvg_record_decode(row);

	if (record != NULL)
	{
		ForeseenMigration *migration = palloc0_object(ForeseenMigration);

		migration->record = record;
		foreseen = lappend(foreseen, migration);
	}
	MemoryContextSwitchTo(old);
}

/* Has any step of a migration been ruled a twin? */
static bool
has_twin(const ForeseenMigration *migration)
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
	foreach_ptr(ForeseenMigration, migration, foreseen)
	{
		if (strcmp(migration->record->id, id) != 0)
			continue;
		foreseen = list_delete_ptr(foreseen, migration);
		*is_repeated = has_twin(migration);
		return migration->record;
	}
	return NULL;
}

/*
 * Report the conflict of a step with its rival, unless somebody has settled it.  Raises an ERROR if
 * replication has to wait, and otherwise sets arrived->conflict.
 *
 * The finding migration_conflict of converge.check() parses these messages.
 */
static void
report_conflict(CvgArrivedStep *arrived)
{
	const CvgStep *step = arrived->step;
	const CvgStep *rival = arrived->ruling.rival;
	char	   *message;
	char	   *detail;
	bool		waits = step->migration->nsteps > 1;

	Assert(rival != NULL);
	if (cvg_command_is_settled(step->command) || cvg_command_is_settled(rival->command))
		return;

	/* this is stored, and conflicting_command() in api/check/check.sql reads its beginning */
	message = psprintf("migration \"%s\" conflicts with \"%s\" about %s", step->command,
					   rival->command, cvg_thing_describe(arrived->ruling.about));
	detail = psprintf("Node \"%s\" has run \"%s\", and node \"%s\" has run \"%s\".",
					  cvg_command_author(step->command), step->text,
					  cvg_command_author(rival->command), rival->text);

	/* replication also waits if the step does more than use a table or column */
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

/*
 * Rule on each step of a migration, against the known steps.  Returns an
 * array with an element for each step.  ERROR for a conflict that replication has to wait for.
 */
static CvgArrivedStep *
rule_on_steps(const CvgRecord *record, CvgKnown *known)
{
	const CvgMigration *migration = &record->migration;
	CvgArrivedStep *steps = palloc0_array(CvgArrivedStep, migration->nsteps);

	for (int i = 0; i < migration->nsteps; i++)
	{
		steps[i] = (CvgArrivedStep) {record, &migration->steps[i],
		cvg_step_rule(known, &migration->steps[i])};
		if (steps[i].ruling.rival != NULL)
			report_conflict(&steps[i]);
	}
	return steps;
}

/* Return the records (CvgRecord *) of the migrations that are half applied, as in a resync. */
static List *
records_under_way(void)
{
	List	   *records = NIL;

	foreach_ptr(ForeseenMigration, migration, foreseen)
	{
		if (migration->steps != NULL)
			records = lappend(records, migration->record);
	}
	return records;
}

bool
cvg_migration_is_under_way(void)
{
	return records_under_way() != NIL;
}

/*
 * Rule on an announced migration, and set migration->steps.  The records stay locked until the
 * transaction ends.
 */
static void
rule_on_foreseen(ForeseenMigration *migration)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	List	   *others = records_under_way();
	CvgRecordIndex *index;
	CvgKnown   *known;

	Assert(migration->steps == NULL);
	cvg_records_lock();
	index = cvg_record_index();
	known = others != NIL ? cvg_known_related(index, &migration->record->migration) :
		cvg_known_for_ruling(index, &migration->record->migration);
	foreach_ptr(CvgMigration, other, others)
		(void) cvg_known_add_all(known, other);
	migration->steps = rule_on_steps(migration->record, known);
	MemoryContextSwitchTo(old);
}

/* Return the index of a command among a record's steps, searching from "first"; or -1. */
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
	foreach_ptr(ForeseenMigration, migration, foreseen)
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
	ForeseenMigration *migration = foreseen != NIL ? llast(foreseen) : NULL;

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

	if (at < 0)
		return NULL;
	cvg_records_lock();
	return &rule_on_steps(record, cvg_known_related(cvg_record_index(), &record->migration))[at];
}
