/*-------------------------------------------------------------------------
 *
 * arrival.c
 *	  What becomes of a command that has arrived.
 *
 * A migration runs whole or not at all.  Its rows are written between its commands, and outside any
 * subtransaction.  So if a command fails after others have run, the transaction is tried again, and
 * we remember to run none of them then.  A command that this node's converge.accept_ddl does not
 * allow is no such failure: its node has been told, and somebody may approve it here.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/guc.h"
#include "node/shmem.h"
#include "schema/run/arrival.h"
#include "schema/run/late_rows.h"
#include "schema/run/run_command.h"
#include "schema/run/run_step.h"
#include "upgrade/legacy/overtaken_commands.h"
#include "utils/memutils.h"

/* How long the failure of a migration is remembered.  Its cause may have been corrected. */
#define REMEMBER_US		(5 * USECS_PER_SEC)

/* A migration of which nothing is to run.  A resync may bring several. */
typedef struct Doomed
{
	char	   *record;
	char	   *command;		/* that has failed */
	char	   *error;
} Doomed;

static MemoryContext doomed_mcxt = NULL;
static List *doomed = NIL;
static int64 doomed_at;
static TimestampTz looked_in;	/* the transaction that has last looked at them */

typedef struct Attempt
{
	const CvgCommand *command;
	const CvgArrivedStep *arrived;	/* NULL if its node has sent no record */
} Attempt;

static const Doomed *
find_doomed(const CvgRecord *record)
{
	if (doomed != NIL && looked_in != GetCurrentTransactionStartTimestamp() &&
		cvg_boot_clock() - doomed_at > REMEMBER_US)
	{
		doomed = NIL;
		MemoryContextReset(doomed_mcxt);
	}
	looked_in = GetCurrentTransactionStartTimestamp();
	foreach_ptr(Doomed, migration, doomed)
	{
		if (strcmp(migration->record, record->id) == 0)
			return migration;
	}
	return NULL;
}

static void
doom(const CvgArrivedStep *arrived, const char *error)
{
	MemoryContext old;
	Doomed	   *migration;

	if (doomed_mcxt == NULL)
		doomed_mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge failed migrations",
											ALLOCSET_SMALL_SIZES);
	old = MemoryContextSwitchTo(doomed_mcxt);
	migration = palloc_object(Doomed);
	*migration = (Doomed) {pstrdup(arrived->record->id), pstrdup(arrived->step->command),
	pstrdup(error)};
	doomed = lappend(doomed, migration);
	doomed_at = cvg_boot_clock();
	MemoryContextSwitchTo(old);
	if (arrived->step != arrived->record->migration.steps)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("undoing a replicated migration because one of its commands has failed"),
				 errdetail_internal("%s", error)));
}

/* A CvgAttemptFn. */
static void
attempt_command(void *arg)
{
	const Attempt *attempt = arg;

	if (attempt->arrived != NULL)
		cvg_step_run(attempt->command, attempt->arrived, cvg_accept_ddl);
	else
		cvg_command_run_edited(attempt->command, cvg_accept_ddl, cvg_leave_out_overtaken,
							   unconstify(CvgCommand *, attempt->command));
}

/* Returns NULL, or the error as it is to be recorded. */
static const char *
run(const CvgCommand *command, const CvgArrivedStep *arrived, const CvgRecord *record)
{
	Attempt		attempt = {command, arrived};
	int			nleft = cvg_command_left();
	ErrorData  *error = cvg_attempt(attempt_command, &attempt);

	if (error != NULL && cvg_command_is_accepted(command))
	{
		int			nest = cvg_command_enter(command);

		cvg_command_take_back(nleft);
		error = cvg_run_without_late_rows(cvg_command_parse(command->text)->stmt, record, error,
										  attempt_command, &attempt);
		AtEOXact_GUC(false, nest);
	}
	if (error == NULL)
		return NULL;
	cvg_command_take_back(nleft);
	if (cvg_command_may_retry(error))
		ThrowErrorData(error);
	return cvg_command_describe_error(command, error);
}

static const char *
run_step(const CvgCommand *command, const CvgArrivedStep *arrived)
{
	const Doomed *migration = find_doomed(arrived->record);
	const char *error;

	if (migration != NULL)
		return strcmp(migration->command, command->id) == 0 ? migration->error :
			psprintf("command skipped: command \"%s\" of its migration has failed: %s",
					 migration->command, migration->error);
	if (arrived->conflict != NULL)
		return arrived->conflict;
	error = run(command, arrived, arrived->record);
	if (error != NULL && arrived->record->migration.nsteps > 1 && cvg_command_is_accepted(command))
		doom(arrived, error);
	return error;
}

bool
cvg_command_arrived(const CvgCommand *command)
{
	const CvgArrivedStep *arrived;

	if (cvg_accept_ddl == CVG_ACCEPT_OFF)
	{
		cvg_command_record(command, "command skipped: converge.accept_ddl is off");
		return true;
	}
	arrived = cvg_ruling_on(command->id);
	if (arrived != NULL && arrived->ruling.is_twin)
	{
		cvg_command_record(command, NULL);
		return false;
	}
	cvg_command_record(command, arrived != NULL ? run_step(command, arrived) :
					   run(command, NULL, NULL));
	return true;
}

void
cvg_command_is_due(const CvgCommand *command)
{
	cvg_command_record(command, run(command, NULL, cvg_record_of_command(command->id)));
}
