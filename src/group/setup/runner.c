/*-------------------------------------------------------------------------
 *
 * runner.c
 *	  Running create_group(), join_group() and leave_group() in a background worker.
 *
 * Each of them commits, waits for our other processes, and goes on.  A function cannot commit, so
 * it starts a worker, which sends its notices and errors back over a queue as a parallel worker
 * does.  Like a replication slot, the result outlives the caller's transaction, so that transaction
 * must not be one that the client could roll back, or that has changes which the worker could not
 * see.
 *
 * Canceling the caller cancels the worker, whose side is in task_worker.c.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "access/xact.h"
#include "funcapi.h"
#include "group/setup/setup.h"
#include "group/setup/task_order.h"
#include "libpq/pqformat.h"
#include "libpq/pqmq.h"
#include "node/peer/worker_main.h"
#include "node/shmem/lead.h"
#include "node/sql/db_settings.h"
#include "node/sql/release_snapshot.h"
#include "node/sql/share_range.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/ipc.h"
#include "storage/lock.h"
#include "storage/proc.h"
#include "storage/shm_mq.h"
#include "utils/builtins.h"
#include "utils/inval.h"
#include "utils/json.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

#define LOOK_MS			500		/* between two looks at whether the worker waits for its caller */
#define STOP_MS			10000	/* for a canceled worker to clean up */

/* A session's handle on the worker that carries out its call. */
typedef struct Run
{
	const char *function;		/* the name of the SQL function */
	dsm_segment *segment;
	shm_mq_handle *queue;		/* for the worker's messages */
	BackgroundWorkerHandle *worker;
} Run;

/* Has this transaction written anything, or may the client roll it back? */
static bool
in_transaction_block(void)
{
	bool		block = IsTransactionBlock();

	/* several statements in one message form an implicit block, which nobody can roll back */
	if (block && !IsSubTransaction())
	{
		EndImplicitTransactionBlock();
		block = IsTransactionBlock();
		if (!block)
			BeginImplicitTransactionBlock();
	}
	return block || TransactionIdIsValid(GetTopTransactionIdIfAny());
}

/*
 * Return the task and the arguments of a call as a JSON object of their text forms, without the
 * nulls.  The session's converge.id_share_range is added, because the worker would not see a SET.
 */
static char *
arguments_as_json(FunctionCallInfo fcinfo, CvgGroupTask task)
{
	HeapTuple	proc = SearchSysCacheCopy1(PROCOID, ObjectIdGetDatum(fcinfo->flinfo->fn_oid));
	Oid		   *types;
	char	  **names;
	char	   *modes;
	int			n = get_func_arg_info(proc, &types, &names, &modes);
	StringInfoData json;

	initStringInfo(&json);
	appendStringInfo(&json, "\"task\":%d,\"id_share_range\":", task);
	escape_json(&json, cvg_latest_setting(CVG_SHARE_RANGE_SETTING));
	for (int i = 0; i < n; i++)
	{
		Oid			output;
		bool		varlena;

		if (PG_ARGISNULL(i))
			continue;
		getTypeOutputInfo(types[i], &output, &varlena);
		appendStringInfo(&json, ",\"%s\":", names[i]);
		escape_json(&json, OidOutputFunctionCall(output, PG_GETARG_DATUM(i)));
	}
	return psprintf("{%s}", json.data);
}

/* Create the shared memory segment with the queue and the task, and start the worker. */
static void
start_worker(Run *run, const char *entry_point, const char *args)
{
	BackgroundWorker worker;
	dsm_handle	handle;
	shm_mq	   *queue;

	run->segment = dsm_create(CVG_TASK_QUEUE_SIZE + strlen(args) + 1, 0);
	queue = shm_mq_create(dsm_segment_address(run->segment), CVG_TASK_QUEUE_SIZE);
	memcpy((char *) queue + CVG_TASK_QUEUE_SIZE, args, strlen(args) + 1);
	shm_mq_set_receiver(queue, MyProc);

	cvg_worker_init(&worker, entry_point, "setup", run->function, MyDatabaseId);
	worker.bgw_notify_pid = MyProcPid;
	handle = dsm_segment_handle(run->segment);
	memcpy(worker.bgw_extra, &handle, sizeof(handle));
	if (!RegisterDynamicBackgroundWorker(&worker, &run->worker))
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_RESOURCES),
				 errmsg("no background worker slot is free to run converge.%s()", run->function),
				 errhint("Increase max_worker_processes.")));
	run->queue = shm_mq_attach(queue, run->segment, run->worker);
}

/* Cancel the worker and its children, and give it time to clean up.  Never raises an error. */
static void
cancel_worker(int code, Datum arg)
{
	Run		   *run = (Run *) DatumGetPointer(arg);
	pid_t		pid;

	shm_mq_detach(run->queue);
	if (GetBackgroundWorkerPid(run->worker, &pid) != BGWH_STARTED)
		TerminateBackgroundWorker(run->worker);
	else if (kill(-pid, SIGINT) != 0)
		(void) kill(pid, SIGINT);
	for (int waited = 0; waited < STOP_MS && !proc_exit_inprogress; waited += 10)
	{
		if (GetBackgroundWorkerPid(run->worker, &pid) == BGWH_STOPPED)
			break;
		(void) WaitLatch(NULL, WL_TIMEOUT | WL_EXIT_ON_PM_DEATH, 10, PG_WAIT_EXTENSION);
	}
}

/*
 * Raise an error if the worker waits for a lock on which this session has a hold.  The server
 * cannot see that deadlock, because we wait for the queue and not for a lock.
 */
static void
check_deadlock(const Run *run)
{
	pid_t		pid;

	if (GetBackgroundWorkerPid(run->worker, &pid) != BGWH_STARTED)
		return;
	for (BlockedProcsData *data = GetBlockerStatusData(pid); data->nprocs > 0; data->nprocs = 0)
	{
		for (int i = 0; i < data->nlocks; i++)
		{
			if (data->locks[i].pid == MyProcPid && data->locks[i].holdMask != 0)
				ereport(ERROR,
						(errcode(ERRCODE_T_R_DEADLOCK_DETECTED),
						 errmsg("converge.%s() requires a lock that the calling transaction holds",
								run->function),
						 errhint("Call it in a separate statement.")));
		}
	}
}

/*
 * Pass on the worker's notices until it has ended.  Returns its error, or NULL.  Sets *done if it
 * has completed its task.
 */
static ErrorData *
relay_messages(Run *run, FunctionCallInfo fcinfo, bool *done)
{
	ErrorData  *error = NULL;

	for (;;)
	{
		Size		len;
		void	   *data;
		shm_mq_result result = shm_mq_receive(run->queue, &len, &data, true);
		StringInfoData message;
		ErrorData	edata;
		char		type;

		if (result == SHM_MQ_DETACHED)
			return error;
		if (result == SHM_MQ_WOULD_BLOCK)
		{
			/* the snapshot of our statement must hold back nothing while we wait */
			cvg_snapshot_give_back(fcinfo);
			if (!cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC))
				check_deadlock(run);
			continue;
		}
		initStringInfo(&message);
		appendBinaryStringInfo(&message, data, (int) len);
		type = (char) pq_getmsgbyte(&message);
		*done |= type == CVG_TASK_DONE;
		if (type != 'E' && type != 'N')
			continue;
		pq_parse_errornotice(&message, &edata);
		edata.elevel = Min(edata.elevel, ERROR);
		if (edata.elevel < ERROR)
			ThrowErrorData(&edata);
		else if (error == NULL)
			error = memcpy(palloc(sizeof(edata)), &edata, sizeof(edata));
	}
}

/* Stop sparing this session, and cancel the worker.  "arg" is the Run. */
static void
abandon_run(int code, Datum arg)
{
	cancel_worker(code, arg);
	cvg_lead_calls->spare(false);
}

/* Have a worker carry out a call, and raise its error.  Only our own callers may be in a block. */
static void
run_call(FunctionCallInfo fcinfo, const char *entry_point, const char *args, bool may_be_in_block)
{
	Run			run = {get_func_name(fcinfo->flinfo->fn_oid)};
	ErrorData  *volatile error = NULL;
	bool		done = false;

	Assert(IsTransactionState());
	PreventCommandDuringRecovery(psprintf("converge.%s()", run.function));
	if (!may_be_in_block && in_transaction_block())
		ereport(ERROR,
				(errcode(ERRCODE_ACTIVE_SQL_TRANSACTION),
				 errmsg("converge.%s() cannot run inside a transaction block", run.function),
				 errhint("Call it in a separate statement, with autocommit on.")));
	start_worker(&run, entry_point, args);
	cvg_lead_calls->spare(true);
	PG_ENSURE_ERROR_CLEANUP(abandon_run, PointerGetDatum(&run));
	{
		error = relay_messages(&run, fcinfo, &done);
	}
	PG_END_ENSURE_ERROR_CLEANUP(abandon_run, PointerGetDatum(&run));
	cvg_lead_calls->spare(false);
	dsm_detach(run.segment);
	(void) WaitForBackgroundWorkerShutdown(run.worker);

	/* see what the worker has committed: rows, catalogs and settings of the database */
	cvg_snapshot_renew(fcinfo);
	AcceptInvalidationMessages();
	cvg_db_settings_follow();
	if (error != NULL)
		ThrowErrorData(error);
	if (!done)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("background worker of converge.%s() exited unexpectedly", run.function),
				 errhint("See the server log, and call the function again.")));
}

void
cvg_group_run(FunctionCallInfo fcinfo, CvgGroupTask task)
{
	cvg_require_preload();
	if (!superuser())
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("must be superuser to call converge.%s()",
						get_func_name(fcinfo->flinfo->fn_oid))));

	/* join() starts a worker only if its transaction has written nothing */
	run_call(fcinfo, "cvg_group_main", arguments_as_json(fcinfo, task), task == CVG_TASK_ID_SHARE);
}

void
cvg_task_run(FunctionCallInfo fcinfo, const char *entry_point, const char *args, bool is_of_peer)
{
	cvg_require_preload();
	run_call(fcinfo, entry_point, args, is_of_peer);
}
