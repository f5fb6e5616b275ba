/*-------------------------------------------------------------------------
 *
 * command_runner.c
 *	  The worker that runs other nodes' DDL commands in the background.
 *
 * Some commands, such as CREATE INDEX CONCURRENTLY, are not run by the receiver that gets them,
 * since replication would stop meanwhile.  The receiver stores them as *pending* commands
 * (schema/run/background.c).  The manager starts one process of this file for each attempt at the
 * first pending command.  Refreshes get theirs at once, since rows wait until they have begun.
 * Postponed refreshes (schema/run/postponed_views.c) are tried in rounds, one at a time.
 *
 * A command with CONCURRENTLY commits several times, and its row of converge.pending_commands is
 * removed by the last of these transactions.  So after a crash or an error the command is still
 * pending, and the next attempt deals with what the earlier ones have left:
 *
 * - An invalid index is dropped.  The transaction that creates it also records its OID.
 * - A partition that is half detached is finalized.
 * - An index that is half dropped needs nothing: the command can be repeated.
 *
 * Rows that were written here before a unique index arrived may violate it.  They must be
 * quarantined in the transaction that creates the index, so after such an error the command is run
 * without CONCURRENTLY.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "catalog/objectaccess.h"
#include "core/base/backoff.h"
#include "group/worker/queued_refresh.h"
#include "group/worker/workers.h"
#include "node/backend/scope.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/pending_commands.h"
#include "node/guc.h"
#include "node/peer/worker_main.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/refreshes.h"
#include "node/shmem/report_requests.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/apply/apply.h"
#include "schema/ddl/ddl.h"
#include "schema/notes/record.h"
#include "schema/notes/removed_partitions.h"
#include "schema/run/background.h"
#include "schema/run/chosen_names.h"
#include "schema/run/detached_rows.h"
#include "schema/run/dropped_values.h"
#include "schema/run/postponed_views.h"
#include "schema/run/rights.h"
#include "schema/run/session_settings.h"
#include "steps.h"
#include "storage/log/xactlog.h"
#include "storage/rights/owner_calls.h"
#include "storage/table/user_tables.h"
#include "tcop/pquery.h"
#include "tcop/utility.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define RETRY_BASE_MS	500
#define RETRY_MAX_MS	60000
#define PAUSE_FACTOR	2		/* see retry_postponed() */
#define MAX_RUNNERS		3		/* further refreshes get their snapshots from the keeper */

/* ----------------------------------------------------------------
 *		Manager
 * ----------------------------------------------------------------
 */

/* The attempts at one pending command. */
typedef struct Runner
{
	uint32		number;			/* of the command */
	int			tries;			/* 0 if this Runner is unused */
	TimestampTz retry_at;
	BackgroundWorkerHandle *worker; /* NULL between attempts */
} Runner;

static Runner runners[MAX_RUNNERS];
static BackgroundWorkerHandle *keeper = NULL;	/* see snapshot_keeper.c */

/* The rounds of attempts at the postponed refreshes. */
static struct
{
	int			count;			/* of the rounds that have ended */
	TimestampTz began_at;		/* 0 between rounds */
	TimestampTz ended_at;
	int64		pause_ms;
	List	   *tried;			/* numbers of the commands, in TopMemoryContext */
	BackgroundWorkerHandle *worker;
}			rounds;

#define foreach_runner(r)	for (Runner *r = runners; r < runners + MAX_RUNNERS; r++)

/* Free the handle of a worker if that has ended. */
static void
forget_if_ended(BackgroundWorkerHandle **worker)
{
	pid_t		pid;

	if (*worker != NULL && GetBackgroundWorkerPid(*worker, &pid) == BGWH_STOPPED)
	{
		pfree(*worker);
		*worker = NULL;
	}
}

/* Forget the workers that have ended, and the commands that are no longer in this queue. */
static void
free_runners(List *queue)
{
	foreach_runner(r)
	{
		bool		is_pending = false;

		forget_if_ended(&r->worker);
		foreach_ptr(CvgPendingCommand, pending, queue)
			is_pending |= cvg_pending_number(pending) == r->number;
		if (r->worker == NULL && !is_pending)
			r->tries = 0;
	}
}

/* Return the Runner of a command, or else an unused one, or else NULL. */
static Runner *
find_runner(uint32 number)
{
	Runner	   *unused = NULL;

	foreach_runner(r)
	{
		if (r->tries > 0 && r->number == number)
			return r;
		if (r->tries == 0 && unused == NULL)
			unused = r;
	}
	return unused;
}

/* Register a worker for the command with this number.  Returns false if no slot is free. */
static bool
launch_runner(CvgDb *db, uint32 number, BackgroundWorkerHandle **worker)
{
	return cvg_worker_launch_with("cvg_command_runner_main", "command runner", db->node_name,
								  MyDatabaseId, &number, sizeof(number), worker);
}

/*
 * Start a worker for a pending command, unless it has one or the last attempt was too recent.  The
 * pause grows with each attempt.  Returns whether it has a worker now.
 */
static bool
start_worker(CvgDb *db, const CvgPendingCommand *pending)
{
	Runner	   *r = find_runner(cvg_pending_number(pending));
	TimestampTz now = GetCurrentTimestamp();

	Assert(IsTransactionState());
	if (r == NULL || r->worker != NULL)
		return r != NULL;
	if (r->tries > 0 && !cvg_has_come(r->retry_at, now, RETRY_MAX_MS))
		return false;
	r->number = cvg_pending_number(pending);
	r->retry_at = TimestampTzPlusMilliseconds(now, cvg_backoff_ms(++r->tries, RETRY_BASE_MS,
																  RETRY_MAX_MS, 0));
	if (launch_runner(db, r->number, &r->worker))
		return true;
	r->tries = 1;				/* one of our other workers may free its slot at any moment */
	cvg_pending_update(pending, "no background worker slot is free; increase max_worker_processes");
	return false;
}

/* Give each refresh in the queue a worker, or else a kept snapshot.  Is there any? */
static bool
start_refreshes(CvgDb *db, List *queue)
{
	bool		any = false;
	bool		may_start = true;

	foreach_ptr(CvgPendingCommand, pending, queue)
	{
		uint32		number = cvg_pending_number(pending);
		CvgKeptState state = cvg_kept_find(db, number).state;
		Runner	   *r = find_runner(number);

		if (!cvg_pending_is_refresh(pending))
			continue;
		any = true;
		if (state == CVG_KEPT_TAKEN && pending->seen != CVG_PENDING_BEGUN)
		{
			pending->seen = CVG_PENDING_BEGUN;
			cvg_pending_update(pending, NULL);
		}

		/* a later refresh may wait for this one, and so must not take its worker */
		may_start = may_start && state != CVG_KEPT_WANTED && start_worker(db, pending);
		if (pending->seen != CVG_PENDING_BEGUN && (r == NULL || r->worker == NULL))
			cvg_kept_ask(db, number);
	}
	return any;
}

/*
 * Start a worker for the next postponed refresh of this round, or else end the round.  An attempt
 * locks its view, so the pause after a slow round is longer than that round.
 */
static void
retry_postponed(CvgDb *db, List *postponed)
{
	TimestampTz now = GetCurrentTimestamp();
	MemoryContext old;

	forget_if_ended(&rounds.worker);
	if (postponed == NIL)
		rounds.count = rounds.pause_ms = 0;
	if (rounds.worker != NULL ||
		(rounds.began_at == 0 && !cvg_has_passed(rounds.ended_at, now, rounds.pause_ms)))
		return;
	foreach_ptr(CvgPendingCommand, pending, postponed)
	{
		uint32		number = cvg_pending_number(pending);

		if (list_member_oid(rounds.tried, number) || cvg_postponed_source(pending) != NULL)
			continue;
		rounds.began_at = rounds.began_at != 0 ? rounds.began_at : now;
		old = MemoryContextSwitchTo(TopMemoryContext);
		rounds.tried = lappend_oid(rounds.tried, number);
		MemoryContextSwitchTo(old);
		(void) launch_runner(db, number, &rounds.worker);
		return;
	}
	if (rounds.began_at == 0)
		return;
	rounds.pause_ms = cvg_backoff_ms(++rounds.count, RETRY_BASE_MS, RETRY_MAX_MS, 0) +
		PAUSE_FACTOR * TimestampDifferenceMilliseconds(rounds.began_at, now);
	rounds.began_at = 0;
	rounds.ended_at = now;
	list_free(rounds.tried);
	rounds.tried = NIL;
}

/*
 * Start the keeper if a snapshot is wanted, or else refuse that.  It must leave a worker slot for
 * its refreshes.  If two runners are busy, one of them has a refresh and will free its slot;
 * otherwise a runner without a command shows that there is one.
 */
static void
start_keeper(CvgDb *db)
{
	BackgroundWorkerHandle *spare = NULL;
	int			busy = 0;

	forget_if_ended(&keeper);
	if (keeper != NULL || cvg_kept_wanted(db).state == CVG_KEPT_NONE)
		return;
	foreach_runner(r)
		busy += r->worker != NULL;
	if ((busy < 2 && !launch_runner(db, 0, &spare)) ||
		!cvg_worker_launch("cvg_snapshot_keeper_main", "snapshot keeper", db->node_name,
						   MyDatabaseId, NULL, &keeper))
		cvg_kept_forget(db, CVG_KEPT_WANTED);
	if (spare != NULL)
		pfree(spare);
}

void
cvg_command_runner_tend(CvgDb *db)
{
	static bool any = true;
	static uint32 orders_seen = 0;
	uint32		orders = cvg_orders_given(db);
	uint32		refreshes = cvg_refreshes_before_look(db);
	bool		is_refreshing;
	List	   *queue;
	List	   *postponed;

	/*
	 * Whoever adds a pending command also increments a counter in shared memory, that of the orders
	 * to the manager.  So an idle node need not read the table.
	 */
	if (!any && orders == orders_seen && !cvg_may_be_refreshing(db))
		return;
	cvg_sql_begin();
	queue = cvg_pending_all();
	postponed = cvg_pending_postponed();
	any = queue != NIL || postponed != NIL;
	free_runners(queue);
	if (queue != NIL && !cvg_pending_is_refresh(linitial(queue)))
		(void) start_worker(db, linitial(queue));
	is_refreshing = start_refreshes(db, queue);
	retry_postponed(db, postponed);
	cvg_sql_end();
	start_keeper(db);
	if (cvg_refreshes_note_postponed(db, postponed != NIL))
		(void) cvg_kick(db);
	if (!is_refreshing && cvg_may_be_refreshing(db))
	{
		cvg_refreshes_found_none(db, refreshes);
		(void) cvg_kick(db);	/* a peer may be waiting for our report */
	}
	orders_seen = orders;
}

void
cvg_command_runner_stop(void)
{
	if (keeper != NULL)
		TerminateBackgroundWorker(keeper);
	if (rounds.worker != NULL)
		TerminateBackgroundWorker(rounds.worker);
	foreach_runner(r)
	{
		if (r->worker != NULL)
			TerminateBackgroundWorker(r->worker);
	}
}

pid_t
cvg_command_runner_pid(void)
{
	pid_t		pid;

	foreach_runner(r)
	{
		if (r->worker != NULL && GetBackgroundWorkerPid(r->worker, &pid) == BGWH_STARTED)
			return pid;
	}
	return 0;
}

/* ----------------------------------------------------------------
 *		Commands with several transactions
 * ----------------------------------------------------------------
 */

/*
 * The one command that this process runs: its row of converge.pending_commands, and its text and
 * settings.  Both are allocated in TopMemoryContext.
 */
static CvgPendingCommand job;
static CvgCommand command;

static bool is_first_transaction = false;	/* are we in the command's first transaction? */
static Oid	created = InvalidOid;	/* the index that the command has created */

/*
 * Remember the first relation that a command with CONCURRENTLY creates, which is its index.  Called
 * from the object access hook.
 */
void
cvg_runner_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid, void *arg)
{
	if (is_first_transaction && access == OAT_POST_CREATE && classid == RelationRelationId &&
		subid == 0 && !OidIsValid(created))
		created = objid;
}

/*
 * Before the command's first commit, record which index it is building, so that a later attempt can
 * drop the index.
 */
void
cvg_runner_before_commit(void)
{
	CVG_ASSERT_ARMED(is_first_transaction);
	if (!is_first_transaction || !OidIsValid(created))
		return;
	job.new_index = created;
	cvg_pending_update(&job, NULL);
}

/*
 * Leave the security-restricted operation when the command's first transaction has committed, since
 * no transaction can begin in one.  In the later transactions the server restricts what it runs for
 * an index, and cvg_define_for_owner() restricts all other functions of users.
 */
void
cvg_runner_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(is_first_transaction);
	if (is_first_transaction && end == CVG_COMMITTED)
		SetUserIdAndSecContext(GetUserId(), 0);
	is_first_transaction = false;
}

/* A utility statement, as text and as a parse tree. */
typedef struct Statement
{
	const char *text;
	Node	   *stmt;
} Statement;

/*
 * Run a Statement in a portal, as if a client had sent it, so that it may commit.  It can therefore
 * end in another transaction than it began in.
 */
static void
run_at_top_level(void *arg)
{
	const Statement *s = arg;
	MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);
	PlannedStmt *planned = makeNode(PlannedStmt);
	Portal		portal = CreatePortal("", true, true);

	Assert(IsTransactionState());
	planned->commandType = CMD_UTILITY;
	planned->canSetTag = true;
	planned->utilityStmt = s->stmt;
	portal->visible = false;
	PortalDefineQuery(portal, NULL, s->text, CreateCommandTag(s->stmt), list_make1(planned), NULL);
	cvg_worker_activity(s->text);
	PortalStart(portal, NULL, 0, InvalidSnapshot);
	(void) cvg_portal_run(portal, None_Receiver);
	PortalDrop(portal, false);
	MemoryContextSwitchTo(old);
}

/* Begin a transaction, and allocate in TopMemoryContext so that the results survive its commit. */
static void
begin_transaction(void)
{
	cvg_worker_begin();
	MemoryContextSwitchTo(TopMemoryContext);
}

/*
 * Drop the invalid index that an earlier attempt at the command has left, if there is one.  Begins
 * and commits its own transactions.
 */
static void
drop_invalid_index(void *arg)
{
	begin_transaction();
	if (cvg_trusted_sql("SELECT FROM pg_index WHERE indexrelid = $1 AND NOT indisvalid", "o",
						job.new_index) > 0)
	{
		char	   *text = psprintf("DROP INDEX CONCURRENTLY %s",
									cvg_qualified_name(job.new_index));

		/* the drop concerns only this node */
		CVG_SUSPEND(CVG_DDL_TRACKING);
		{
			run_at_top_level(&(Statement) {text, cvg_command_parse(text)->stmt});
		}
		CVG_END_SCOPE();
	}
	cvg_worker_commit();
}

/*
 * Make the settings that the command was issued with those of this session.  cvg_command_enter()
 * alone would not do, since the first commit would undo its settings.
 */
static void
adopt_settings(void)
{
	char	   *settings[CVG_COMMAND_SETTINGS];
	int			nest = cvg_command_enter(&command);

	Assert(IsTransactionState());
	cvg_command_settings(settings, CVG_NEW_TABLE_UNSAID);
	AtEOXact_GUC(false, nest);
	cvg_settings_adopt(cvg_step_details(NULL, command.id).settings, command.role, GUC_ACTION_SET);
	for (int i = 0; i < CVG_COMMAND_SETTINGS; i++)
	{
		char	   *value = strchr(settings[i], '=');

		if (value != NULL)
			SetConfigOption(pnstrdup(settings[i], value - settings[i]), value + 1, PGC_SUSET,
							PGC_S_SESSION);
	}
}

/*
 * Run a Statement.  Unless the current role is a superuser, cvg_define_for_owner() sees to it that
 * the functions which the server evaluates meanwhile run as that role.
 */
static void
run_for_current_role(void *statement)
{
	if (superuser())
		run_at_top_level(statement);
	else
		cvg_define_for_owner(GetUserNameFromId(GetUserId(), false), run_at_top_level, statement);
}

/*
 * Run another node's command, which commits as it goes, as the given role.  The command is not sent
 * to other nodes again, and the objects that it creates get the names that they have on the node
 * that issued it.  Returns in an open transaction, as the session's role.
 */
static void
run_as(Oid role, Statement *s)
{
	Assert(IsTransactionState());
	is_first_transaction = true;
	cvg_arm(CVG_ON_DDL);

	/* what the command writes stays out of the change log, since every node runs it */
	cvg_suspend_in_transaction(CVG_CAPTURE, true);
	SetUserIdAndSecContext(role, SECURITY_LOCAL_USERID_CHANGE | SECURITY_RESTRICTED_OPERATION);
	(void) cvg_set_transaction_time(cvg_command_time(&command, s->stmt));
	CVG_SUSPEND(CVG_DDL_SENDING);
	{
		cvg_run_with_names(command.id, NULL, s->stmt, run_for_current_role, s);
	}
	CVG_END_SCOPE();
	is_first_transaction = false;
	SetUserIdAndSecContext(GetSessionUserId(), 0);
}

/*
 * Run the pending command with CONCURRENTLY, and record its success.  Begins and commits its own
 * transactions.
 */
static void
run_concurrently(void *arg)
{
	Statement	s = {command.text};
	AlterTableCmd *detach;
	CvgDetaching table = {};
	Oid			role;

	begin_transaction();
	adopt_settings();
	cvg_worker_commit();

	begin_transaction();
	s.stmt = cvg_command_parse(command.text)->stmt;
	role = cvg_command_role(&command, s.stmt, cvg_accept_ddl);
	if ((detach = cvg_concurrent_detach(s.stmt)) != NULL)
	{
		bool		begun = OidIsValid(cvg_detached_by(s.stmt)) &&
			cvg_leaving_partition(job.relid) == cvg_detached_by(s.stmt);

		/* an earlier attempt, or a user of this node, may have left the partition half detached */
		detach->subtype = begun ? AT_DetachPartitionFinalize : AT_DetachPartition;
		castNode(PartitionCmd, detach->def)->concurrent = !begun;
		table = cvg_detaching(cvg_detached_by(s.stmt), job.relid, true);
		table.hidden_by = !begun ? ReadNextTransactionId() :
			atooid(cvg_trusted_text("SELECT xmin FROM pg_inherits WHERE inhrelid = $1", "o",
									table.relid));
	}
	cvg_command_begins(&command, NULL);
	run_as(role, &s);

	PushActiveSnapshot(GetTransactionSnapshot());
	if (detach != NULL)
	{
		CommandCounterIncrement();
		cvg_keep_detached_rows(job.relid, table.relid, cvg_record_of_command(job.id));
		cvg_complete_detached(table, cvg_detached_bounds(), cvg_record_of_command(job.id));
		cvg_partition_removed_since(job.relid, job.seen);
	}
	cvg_pending_remove(job.id);
	cvg_command_set_result(job.id, NULL);
	PopActiveSnapshot();
	cvg_worker_commit();
}

/* ----------------------------------------------------------------
 *		Worker
 * ----------------------------------------------------------------
 */

/*
 * Run the pending command in a single transaction, as a receiver does, and remove it from the
 * pending ones.  A session may have done that already (schema/send/trigger_states.c).
 */
static void
run_in_one_transaction(void *arg)
{
	cvg_worker_activity(command.text);
	cvg_apply_begin();
	PushActiveSnapshot(GetTransactionSnapshot());
	if (cvg_pending_remove(job.id))
		cvg_apply_pending(&command);
	PopActiveSnapshot();
	(void) cvg_apply_commit();
}

/* Run the pending command, which is a REFRESH. */
static void
run_refresh(void *arg)
{
	cvg_worker_activity(command.text);
	if (job.seen == CVG_PENDING_POSTPONED)
		cvg_run_postponed_refresh(&job, &command);
	else
		cvg_run_queued_refresh(&job, &command);
}

/*
 * Call fn, and return its error or NULL.  Afterwards restore the role and search_path, which the
 * command may have left changed.
 */
static ErrorData *
attempt(CvgAttemptFn fn)
{
	ErrorData  *error;

	Assert(!IsTransactionOrTransactionBlock());
	MemoryContextSwitchTo(TopMemoryContext);
	error = cvg_worker_attempt(fn, NULL);
	SetUserIdAndSecContext(GetSessionUserId(), 0);
	SetConfigOption("search_path", "", PGC_SUSET, PGC_S_SESSION);
	return error;
}

/*
 * Clean up after a failed attempt, and log the error.  The command stays pending if another attempt
 * may succeed; otherwise it is recorded as failed.
 */
static void
handle_error(ErrorData *error)
{
	const char *text = error->detail == NULL ? error->message :
		psprintf("%s: %s", error->message, error->detail);
	bool		is_postponed = job.seen == CVG_PENDING_POSTPONED;
	bool		again = attempt(drop_invalid_index) != NULL ||
		(is_postponed ? cvg_view_may_retry(error) : cvg_command_may_retry(error));

	/* a DETACH cannot be given up: the partition stays hidden, and rows will come for it */
	again |= job.detaches && error->sqlerrcode == ERRCODE_QUERY_CANCELED;

	/* rows violate the new index, and only a single transaction can quarantine them */
	if (job.concurrent &&
		ERRCODE_TO_CATEGORY(error->sqlerrcode) == ERRCODE_INTEGRITY_CONSTRAINT_VIOLATION)
	{
		job.concurrent = false;
		again = true;
	}
	ereport(error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ? DEBUG1 : LOG,
			(errmsg("could not apply replicated command \"%s\": %s", job.id, text),
			 again ? errdetail("It will be tried again.") : 0));
	cvg_sql_begin();
	if (again)
		cvg_pending_update(&job, text);
	else
	{
		cvg_pending_remove(job.id);
		if (is_postponed && cvg_view_failed(job.id, job.relid, error) == NULL)
			text = NULL;
		cvg_command_set_result(job.id, text);
	}
	cvg_sql_end();
}

PGDLLEXPORT void cvg_command_runner_main(Datum arg);

/*
 * Main function of the worker: make one attempt at the pending command whose number is in its
 * bgw_extra.  "arg" is the OID of the database.
 */
void
cvg_command_runner_main(Datum arg)
{
	CvgAttemptFn run = NULL;
	uint32		number;
	ErrorData  *error;

	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(false);
	begin_transaction();
	memcpy(&number, MyBgworkerEntry->bgw_extra, sizeof(number));
	foreach_ptr(CvgPendingCommand, pending, list_concat(cvg_pending_all(), cvg_pending_postponed()))
	{
		if (run != NULL || cvg_pending_number(pending) != number)
			continue;
		job = *pending;
		run = job.concurrent ? run_concurrently :
			cvg_pending_is_refresh(&job) || job.seen == CVG_PENDING_POSTPONED ? run_refresh :
			run_in_one_transaction;
		if (!cvg_command_find(job.id, &command))
			cvg_pending_remove(job.id);
	}
	cvg_worker_commit();
	if (command.id == NULL)
		return;

	error = attempt(drop_invalid_index);
	if (error == NULL)
		error = attempt(run);
	if (error != NULL)
		handle_error(error);
}
