/*-------------------------------------------------------------------------
 *
 * worker_xact.c
 *	  Beginning and ending the transactions of our background workers.
 *
 * StartTransactionCommand() and CommitTransactionCommand() are only a part of what the server does
 * for a client.  The rest is in its main loop, PostgresMain(), which a background worker does not
 * run.  So it is done here, and lint lets no other file call those functions:
 *
 * - The clock is read for now() and statement_timestamp(), which users' constraints, defaults and
 *   triggers see.
 * - pg_stat_activity says whether the process is active, and since when.
 * - Counts of rows reach the cumulative statistics, on which autovacuum depends.
 * - An idle process reads the queue of cache invalidations when it is asked to.
 *
 * Notifications are sent by the commit itself.  The timeouts are turned off once and for all
 * (node/peer/worker_main.c), as they are for autovacuum.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "jit/jit.h"
#include "miscadmin.h"
#include "node/backend/worker_xact.h"
#include "pgstat.h"
#include "postmaster/bgworker.h"
#include "storage/condition_variable.h"
#include "storage/lwlock.h"
#include "storage/sinval.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* How long an idle worker may delay flushing its statistics.  The server flushes no more often. */
#define FLUSH_DELAY_MS	1000

static bool has_activity = false;	/* cvg_worker_activity() has set a text */
static TimestampTz unflushed_since = 0; /* 0 if no counts are pending */

/*
 * Try to flush this process's pending statistics, and remember since when some have been left.
 * Without "force", the server may put the flush off.
 */
static void
flush_stats(bool force)
{
	if (pgstat_report_stat(force) == 0)
		unflushed_since = 0;
	else if (unflushed_since == 0)
		unflushed_since = GetCurrentTimestamp();
}

/* Reset the memory context and the state in pg_stat_activity, after a commit or an abort. */
static void
end_transaction(void)
{
	/* versions of the server differ in which context they leave */
	MemoryContextSwitchTo(TopMemoryContext);
	if (!has_activity)
		pgstat_report_activity(STATE_IDLE, NULL);
}

bool
cvg_is_worker(void)
{
	return MyBgworkerEntry != NULL && strcmp(MyBgworkerEntry->bgw_library_name, "pg_converge") == 0;
}

void
cvg_worker_begin(void)
{
	Assert(cvg_is_worker() && !IsTransactionOrTransactionBlock());
	SetCurrentStatementStartTimestamp();
	if (!has_activity)
		pgstat_report_activity(STATE_RUNNING, MyBgworkerEntry->bgw_name);
	StartTransactionCommand();

	/*
	 * the worker has overridden the defaults at its start, but users' code may have SET them in an
	 * earlier transaction
	 */
	XactIsoLevel = XACT_READ_COMMITTED;
	XactReadOnly = false;
}

void
cvg_worker_commit(void)
{
	Assert(cvg_is_worker());
	CommitTransactionCommand();
	end_transaction();
	flush_stats(false);
}

void
cvg_worker_abort(void)
{
	AbortOutOfAnyTransaction();

	/* if the error was raised outside a transaction, no abort has done these */
	LWLockReleaseAll();
	ConditionVariableCancelSleep();
	pgstat_report_wait_end();
	jit_reset_after_error();
	end_transaction();
}

void
cvg_worker_next_statement(void)
{
	SetCurrentStatementStartTimestamp();
}

void
cvg_worker_activity(const char *text)
{
	has_activity = true;
	SetCurrentStatementStartTimestamp();
	pgstat_report_activity(STATE_RUNNING, text);
}

void
cvg_worker_idle(void)
{
	MemoryContext mcxt = CurrentMemoryContext;

	if (has_activity)
		pgstat_report_activity(STATE_IDLE, NULL);
	has_activity = false;
	if (catchupInterruptPending)
	{
		SetCurrentStatementStartTimestamp();
		ProcessCatchupInterrupt();
		MemoryContextSwitchTo(mcxt);
	}

	/*
	 * The server decides whether a flush is due by the time of the last commit.  That stands still
	 * in an idle worker, so the flush has to be forced.
	 */
	flush_stats(unflushed_since != 0 &&
				TimestampDifferenceExceeds(unflushed_since, GetCurrentTimestamp(), FLUSH_DELAY_MS));
}

void
cvg_worker_flush_stats(void)
{
	flush_stats(true);
}
