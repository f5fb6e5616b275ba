/*-------------------------------------------------------------------------
 *
 * arrival.c
 *	  Running or skipping a command that was received from another node, and recording the result.
 *
 * apply_command.c calls this file for each command that is not left to the background.
 *
 * A migration runs completely or not at all.  Its rows are written between its commands, outside
 * any subtransaction, so it cannot be rolled back by itself.  If a command fails after others have
 * run, we remember the migration and abort the transaction.  The retry then skips all its commands.
 *
 * A materialized view that this node cannot compute is no such failure (postponed_views.c), unless
 * a later command of the migration reads it (outdated_views.c).
 *
 * Nor is a security label, whose provider this node may lack.  No row depends on it.
 *
 * Neither is a command that converge.accept_ddl does not allow: the issuing node has been
 * told, and somebody may still approve the command here with converge.run_ddl().
 *
 * cvg_attempt() calls a function (a CvgAttemptFn) in a subtransaction, and returns its error or
 * NULL.
 *
 * *Deferred work* is what a command has asked to be done after the rest of its transaction.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/scope.h"
#include "node/guc.h"
#include "node/shmem.h"
#include "node/sql/sql.h"
#include "nodes/makefuncs.h"
#include "schema/history/converted_key.h"
#include "schema/run/arrival.h"
#include "schema/run/detached_rows.h"
#include "schema/run/dropped_values.h"
#include "schema/run/late_rows.h"
#include "schema/run/outdated_views.h"
#include "schema/run/postponed_views.h"
#include "schema/run/run_command.h"
#include "schema/run/run_step.h"
#include "schema/run/twin_defaults.h"
#include "upgrade/stored_formats/overtaken_commands.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* How long the failure of a migration is remembered.  Its cause may have been corrected. */
#define REMEMBER_US		(5 * USECS_PER_SEC)

/* A migration of which one command has failed, so that none may run. */
typedef struct FailedMigration
{
	char	   *record;			/* id of the migration's record */
	char	   *command;		/* id of the command that has failed */
	char	   *error;			/* the error of that command */
} FailedMigration;

/* The failed migrations (FailedMigration *).  One transaction of a resync may have several. */
static MemoryContext failed_mcxt = NULL;
static List *failed_migrations = NIL;
static int64 failed_at;			/* time of the latest failure, by cvg_boot_clock() */
static TimestampTz last_read_in;	/* start of the last transaction that read the list */

/* The argument of attempt_command(). */
typedef struct Attempt
{
	const CvgCommand *command;
	const CvgArrivedStep *arrived;	/* NULL if its node has sent no record */
	const CvgRecord *record;	/* NULL to look it up */
	const CvgPendingCommand *source;	/* see cvg_view_attempted() */

	/* what find_view() has found out */
	Oid			view;			/* the materialized view that it refreshes or has created */
	bool		is_refresh;
	bool		if_not_exists;
	bool		fills_view;		/* it is a REFRESH or a CREATE, with data */
	bool		is_label;		/* it is a SECURITY LABEL */

	bool		is_postponed;	/* it is a REFRESH, and has no result yet */
} Attempt;

/* Return the remembered failure of a migration, or NULL. */
static const FailedMigration *
find_failed_migration(const CvgRecord *record)
{
	/* expire the list only between transactions, so that all steps of a migration fare alike */
	if (failed_migrations != NIL && last_read_in != GetCurrentTransactionStartTimestamp() &&
		cvg_boot_clock() - failed_at > REMEMBER_US)
	{
		failed_migrations = NIL;
		MemoryContextReset(failed_mcxt);
	}
	last_read_in = GetCurrentTransactionStartTimestamp();
	foreach_ptr(FailedMigration, migration, failed_migrations)
	{
		if (strcmp(migration->record, record->id) == 0)
			return migration;
	}
	return NULL;
}

/*
 * Remember that a step has failed, so that all steps of its migration are skipped.  Unless it is
 * the first step, raise an ERROR that undoes the earlier ones and has the transaction retried.
 */
static void
fail_migration(const CvgArrivedStep *arrived, const char *error)
{
	MemoryContext old;
	FailedMigration *migration;

	Assert(error != NULL);
	Assert(arrived->record->migration.nsteps > 1);
	if (failed_mcxt == NULL)
		failed_mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge failed migrations",
											ALLOCSET_SMALL_SIZES);
	old = MemoryContextSwitchTo(failed_mcxt);
	migration = palloc_object(FailedMigration);
	*migration = (FailedMigration) {pstrdup(arrived->record->id), pstrdup(arrived->step->command),
	pstrdup(error)};
	failed_migrations = lappend(failed_migrations, migration);
	failed_at = cvg_boot_clock();
	MemoryContextSwitchTo(old);
	if (arrived->step != arrived->record->migration.steps)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("undoing a replicated migration because one of its commands has failed"),
				 errdetail_internal("%s", error)));
}

/*
 * Run the command of an Attempt.  A command without a record, as releases before 0.5.0 wrote it,
 * cannot be ruled on; it loses the parts that later commands have overridden.  A CvgAttemptFn.
 */
static void
attempt_command(void *arg)
{
	const Attempt *attempt = arg;

	if (attempt->arrived != NULL)
		cvg_step_run(attempt->command, attempt->arrived, cvg_accept_ddl);
	else
	{
		cvg_keep_before_command(attempt->command->id, attempt->record);
		cvg_command_run_recorded(attempt->command, attempt->record, cvg_accept_ddl,
								 cvg_leave_out_overtaken,
								 unconstify(CvgCommand *, attempt->command));
	}
}

/*
 * Note in an Attempt whether its command is about a materialized view or a label.  A CvgAttemptFn.
 */
static void
find_view(void *arg)
{
	Attempt    *attempt = arg;
	int			nest = cvg_command_enter(attempt->command);
	Node	   *stmt = cvg_command_parse(attempt->command->text)->stmt;
	RangeVar   *name = NULL;

	attempt->is_label = IsA(stmt, SecLabelStmt);
	if (IsA(stmt, RefreshMatViewStmt))
	{
		name = ((RefreshMatViewStmt *) stmt)->relation;
		attempt->is_refresh = true;
		attempt->fills_view = !((RefreshMatViewStmt *) stmt)->skipData;
	}
	else if (IsA(stmt, CreateTableAsStmt) &&
			 ((CreateTableAsStmt *) stmt)->objtype == OBJECT_MATVIEW)
	{
		name = ((CreateTableAsStmt *) stmt)->into->rel;
		attempt->fills_view = !((CreateTableAsStmt *) stmt)->into->skipData;
		attempt->if_not_exists = ((CreateTableAsStmt *) stmt)->if_not_exists;
	}
	if (name != NULL)
		attempt->view = RangeVarGetRelid(makeRangeVar(name->schemaname, name->relname, -1), NoLock,
										 true);
	if (get_rel_relkind(attempt->view) != RELKIND_MATVIEW)
		attempt->view = InvalidOid;
	AtEOXact_GUC(false, nest);
}

/*
 * If the command of an Attempt is about a materialized view, postpone its filling where that is
 * needed.  "error" is the command's, or NULL.  Returns the error that is left.
 */
static ErrorData *
postpone_view(Attempt *attempt, ErrorData *error)
{
	CvgCommand	empty = *attempt->command;
	Attempt		again = {&empty, attempt->arrived, attempt->record};
	ErrorData  *left;

	if (error != NULL && cvg_error_is_of_lock(error))
		return error;
	cvg_rethrow_if_canceled(cvg_attempt(find_view, attempt));
	if (error != NULL && attempt->fills_view && !attempt->is_refresh)
	{
		/* later commands need the view itself */
		empty.without_data = true;
		if ((left = cvg_attempt(attempt_command, &again)) != NULL)
			return left;
		cvg_rethrow_if_canceled(cvg_attempt(find_view, attempt));
	}
	if (!OidIsValid(attempt->view) || (attempt->if_not_exists && error == NULL))
		return error;
	if (attempt->fills_view &&
		cvg_view_attempted(attempt->command->id, attempt->view, error, attempt->source))
	{
		attempt->is_postponed = attempt->is_refresh;
		return NULL;
	}
	if (error != NULL && attempt->fills_view)
		return cvg_view_failed(attempt->command->id, attempt->view, error);
	if (attempt->is_refresh && error == NULL)
		(void) cvg_postponed_drop(attempt->view);
	return error;
}

/*
 * Run the command of an Attempt in a subtransaction.  Returns NULL on success, or else the error
 * text to record.  A transient error is rethrown.
 */
static const char *
try_command(Attempt *attempt)
{
	const CvgCommand *command = attempt->command;
	const CvgRecord *record = attempt->record;
	int			ndeferred = cvg_command_deferred_count();
	ErrorData  *error = cvg_attempt(attempt_command, attempt);

	/* rows that the issuing node had not seen may be the cause; if so, retry without them */
	if (error != NULL && cvg_command_is_accepted(command))
	{
		List	   *settings = cvg_step_details(record, command->id).settings;
		int			nest = cvg_command_enter(cvg_command_with(command, settings));

		cvg_command_discard_deferred(ndeferred);
		error = cvg_run_without_late_rows(cvg_command_parse(command->text)->stmt, record, error,
										  attempt_command, attempt);
		AtEOXact_GUC(false, nest);
	}
	cvg_collisions_send(record != NULL ? record->seen : cvg_slice(NULL, 0));
	error = postpone_view(attempt, error);
	if (error == NULL)
		return NULL;
	cvg_command_discard_deferred(ndeferred);
	if (cvg_command_may_retry(error))
		ThrowErrorData(error);
	return cvg_command_describe_error(command, error);
}

/*
 * Run one step of a migration, unless the migration has failed before or the step has a conflict
 * that nobody has settled with converge.settle_migration().  Returns NULL on success, or else the
 * error text to record.
 */
static const char *
run_step(Attempt *attempt)
{
	const CvgCommand *command = attempt->command;
	const CvgArrivedStep *arrived = attempt->arrived;
	const FailedMigration *migration = find_failed_migration(arrived->record);
	const char *error;

	Assert(!arrived->ruling.is_twin);
	if (migration != NULL)
		return strcmp(migration->command, command->id) == 0 ? migration->error :
			psprintf("command skipped: command \"%s\" of its migration has failed: %s",
					 migration->command, migration->error);
	if (arrived->conflict != NULL)
		return arrived->conflict;
	error = try_command(attempt);
	if (error != NULL && attempt->is_refresh)
		cvg_outdated_add_failed(attempt->view);
	else if (error != NULL && !attempt->is_label && arrived->record->migration.nsteps > 1 &&
			 !cvg_takes_lost_items() && cvg_command_is_accepted(command))
		fail_migration(arrived, error);
	return error;
}

/* Run the command of an Attempt, and record its result if it has one. */
static void
run_and_record(Attempt *attempt)
{
	const char *error = attempt->arrived != NULL ? run_step(attempt) : try_command(attempt);

	if (!attempt->is_postponed)
		cvg_command_record(attempt->command, error);
}

bool
cvg_command_arrived(const CvgCommand *command)
{
	const CvgArrivedStep *arrived;

	Assert(IsTransactionState());
	if (cvg_accept_ddl == CVG_ACCEPT_OFF)
	{
		cvg_command_record(command, "command skipped: converge.accept_ddl is off");
		return true;
	}
	arrived = cvg_ruling_on(command->id);

	/* a recovery that has stopped in a migration has sent its record ahead (group/recovery) */
	if (arrived == NULL)
		arrived = cvg_ruling_again(command->id);
	if (arrived != NULL && arrived->ruling.is_twin)
	{
		cvg_twin_defaults_merge(arrived);
		cvg_complete_after_twin(arrived->step, arrived->record);
		cvg_command_record(command, NULL);
		return false;
	}
	run_and_record(&(Attempt) {command, arrived, arrived != NULL ? arrived->record : NULL});
	return true;
}

void
cvg_command_run_pending(const CvgCommand *command)
{
	Assert(IsTransactionState());
	run_and_record(&(Attempt) {command, NULL, cvg_record_of_command(command->id)});
}

void
cvg_command_conclude_refresh(const CvgCommand *command, ErrorData *error,
							 const CvgPendingCommand *source)
{
	Attempt		attempt = {command,.source = source};

	Assert(IsTransactionState());
	error = postpone_view(&attempt, error);
	if (!attempt.is_postponed)
		cvg_command_record(command, error ? cvg_command_describe_error(command, error) : NULL);
}
