/*-------------------------------------------------------------------------
 *
 * held_subscriptions.c
 *	  Making the worker of a logical replication subscription wait, where a client would.
 *
 * Such a worker passes no hook before it locks a table and writes.  So it cannot wait for a hold
 * (held_statements.c), or for a restored node to catch up, and meets the errors that ask a client
 * to retry.  Any error would count as a failure of the subscription, and with disable_on_error turn
 * it off.  So we do what a client does: the worker rolls back, waits without a lock until the
 * reason is gone, and exits.  The server starts another, and the publisher sends the transaction
 * again.  That is how the server's workers react to a change of their options.
 *
 * Our code runs in such a worker in trigger functions, which we watch with fmgr_hook, and at the
 * end of a transaction.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "access/xact.h"
#include "catalog/pg_type.h"
#include "core/base/backoff.h"
#include "node/backend/wait_event.h"
#include "node/peer/worker_main.h"
#include "node/shmem/own_past.h"
#include "node/sql/db_settings.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "replication/capture/missed_rows.h"
#include "replication/logicalworker.h"
#include "replication/origin.h"
#include "schema/turns/held_statements.h"
#include "schema/turns/statement_locks.h"
#include "steps.h"
#include "storage/ipc.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/log/xactlog.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* Wait until the holds and the catching up that may have stopped this worker are over. */
static void
await_writability(void)
{
	CvgRelationLock lock = {cvg_table_checked_last(), RowExclusiveLock,.has_partitions = true};

	cvg_worker_set("lock_timeout", "0");
	StartTransactionCommand();
	(void) cvg_await_catch_up(cvg_db());
	if (OidIsValid(lock.relid))
		(void) cvg_await_holds(list_make1(&lock), 0);
	AbortCurrentTransaction();

	/* no successor would be started sooner, and a subscription without a worker looks broken */
	while (!cvg_has_passed(MyStartTimestamp, GetCurrentTimestamp(), wal_retrieve_retry_interval))
		(void) cvg_wait_latch(100, CVG_WAIT_MIGRATION);
}

/*
 * Keep a transaction that fails from counting as applied.  The worker notes its position before the
 * commit, and the abort, or the commit that disables the subscription, would store that.
 */
static void
forget_position(void)
{
	cvg_replorigin_set(InvalidRepOriginId);
}

/*
 * If the error that is being handled asks for a retry, end this worker so that its transaction is
 * applied again.  Otherwise return.
 */
static void
restart_if_asked(void)
{
	ErrorData  *error;
	pid_t		leader;

	if (ERRCODE_TO_CATEGORY(geterrcode()) != ERRCODE_TRANSACTION_ROLLBACK)
		return;
	forget_position();
	MemoryContextSwitchTo(TopMemoryContext);
	error = CopyErrorData();
	FlushErrorState();
	error_context_stack = NULL;

	/* the callers' state is about to be freed, so no error may return to them */
	ExitOnAnyError = true;
	ereport(LOG,
			(errmsg("pg_converge: logical replication worker will wait and restart"),
			 errdetail("Its transaction was rolled back: %s.", error->message)));

	/* the leader of a parallel apply worker would fail if we ended first; it takes us along */
	leader = cvg_apply_leader_pid();
	if (leader != InvalidPid)
	{
		(void) kill(leader, SIGTERM);
		for (;;)
			(void) cvg_wait_latch(100, CVG_WAIT_MIGRATION);
	}
	AbortOutOfAnyTransaction();
	await_writability();
	proc_exit(0);
}

/* Deal with an error before the commit or PREPARE TRANSACTION of a subscription's worker. */
void
cvg_subscriber_fails(void)
{
	forget_position();
	restart_if_asked();
}

/*
 * Is this node catching up after a restore, and are the rows of this worker's subscription passed
 * on?  Then the rows that it is to update may have yet to come back, and it would skip them.
 */
static bool
must_catch_up(void)
{
	CvgDb	   *db = cvg_db_peek();

	if (!cvg_has_own_name() || (db != NULL && db->ready && !cvg_db_past_unlocked(db)->is_behind))
		return false;
	return cvg_trusted_sql("SELECT FROM converge.subscribed_tables t JOIN pg_stat_subscription w"
						   " ON w.subname = t.subscription WHERE w.pid = $1 AND t.captured LIMIT 1",
						   "i", MyProcPid) > 0 && cvg_db_past_unlocked(cvg_db())->is_behind;
}

/*
 * Check a transaction of a subscription's worker, before its commit or PREPARE TRANSACTION.  The
 * worker commits once before it applies anything, so it waits for a restored node in time.
 */
void
cvg_subscriber_finishes(bool prepares)
{
	if (cvg_shared == NULL || !IsNormalProcessingMode() || !cvg_extension_exists())
		return;
	if (must_catch_up())
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("this node has not caught up since it was restored or promoted")));
	cvg_missed_rows_check();
	if (prepares && cvg_xactlog_pending())
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("subscription cannot PREPARE a transaction that has modified replicated "
						"tables"),
				 errdetail("A prepared transaction cannot be passed on to other nodes."),
				 errhint("On the publisher, copy the subscription's slot with "
						 "pg_copy_logical_replication_slot(); the copy sends transactions when "
						 "they have committed. Then run ALTER SUBSCRIPTION ... SET (slot_name = "
						 "...) here, and drop the old slot.")));
}

/* In the worker of a subscription, watch all trigger functions. */
bool
cvg_subscriber_watches_function(Oid function)
{
	return IsLogicalWorker() && get_func_rettype(function) == TRIGGEROID;
}

/* Is this the function of one of our two triggers for each row, which scan no table of users? */
static bool
is_row_trigger(Oid function)
{
	return cvg_is_own_schema(get_func_namespace(function)) &&
		(strcmp(get_func_name(function), "stamp") == 0 ||
		 strcmp(get_func_name(function), "capture") == 0);
}

/* Our step around the calls of watched functions. */
void
cvg_subscriber_function_call(FmgrHookEventType event, FmgrInfo *flinfo, Datum *private)
{
	static int	depth = 0;

	if (!cvg_subscriber_watches_function(flinfo->fn_oid))
		return;
	if (event == FHET_ABORT)
	{
		depth--;
		restart_if_asked();
		return;
	}

	/* the worker may be older than the group */
	if (event == FHET_START)
		cvg_db_settings_follow();
	if ((event == FHET_START ? depth++ : --depth) == 0 && !is_row_trigger(flinfo->fn_oid) &&
		cvg_extension_exists())
		cvg_missed_rows_trigger(event == FHET_START);
}
