/*-------------------------------------------------------------------------
 *
 * task_worker.c
 *	  The background worker that runner.c starts.
 *
 * The worker carries out one call of create_group(), join_group() or leave_group(), or reserves a
 * sequence offset for join(), and exits.  Its notices and errors go to the calling session through
 * a shared memory queue.  An advisory lock lets only one such worker run in a database at a time.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/setup/setup.h"
#include "group/setup/task_order.h"
#include "libpq/pqformat.h"
#include "libpq/pqmq.h"
#include "mb/pg_wchar.h"
#include "miscadmin.h"
#include "node/backend/json_fields.h"
#include "node/catalog/node.h"
#include "node/peer/worker_main.h"
#include "node/sql/try_catch.h"
#include "storage/ipc.h"
#include "storage/lock.h"
#include "storage/proc.h"
#include "storage/shm_mq.h"
#include "utils/memutils.h"

void
cvg_exclude_other_tasks(void)
{
	cvg_step_begin();
	if (LockAcquire(&(LOCKTAG) {.locktag_field1 = MyDatabaseId,
					.locktag_field2 = cvg_node_table(),.locktag_field4 = 1000,
					.locktag_type = LOCKTAG_ADVISORY,.locktag_lockmethodid = USER_LOCKMETHOD},
					ExclusiveLock, true, true) == LOCKACQUIRE_NOT_AVAIL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("another session is changing the membership of this database"),
				 errhint("Wait for that session to finish, or cancel it.")));
	cvg_step_commit();
}

/* Carry out the task that the arguments name. */
static void
run_task(const char *args)
{
	static void (*const tasks[]) (const char *) = {
		[CVG_TASK_CREATE] = cvg_create_group,
		[CVG_TASK_JOIN] = cvg_join_group,
		[CVG_TASK_LEAVE] = cvg_leave_group,
		[CVG_TASK_FORM] = cvg_form_group,
		[CVG_TASK_DETACH] = cvg_detach_copy,
		[CVG_TASK_ID_SHARE] = cvg_join_id_share
	};

	Assert(!IsTransactionOrTransactionBlock());
	cvg_exclude_other_tasks();
	tasks[atoi(cvg_json_get(args, "task"))] (args);
}

void
cvg_group_main(Datum arg)
{
	cvg_task_serve(DatumGetObjectId(arg), run_task);
}

void
cvg_task_serve(Oid dboid, void (*task) (const char *args))
{
	dsm_handle	handle;
	dsm_segment *segment;
	shm_mq	   *queue;

	memcpy(&handle, MyBgworkerEntry->bgw_extra, sizeof(handle));
	segment = dsm_attach(handle);
	if (segment == NULL)
		proc_exit(0);			/* the caller has given up already */
	queue = dsm_segment_address(segment);
	shm_mq_set_sender(queue, MyProc);
	pq_redirect_to_shm_mq(segment, shm_mq_attach(queue, segment, NULL));
	cvg_worker_start(dboid);
	cvg_worker_session(false);
	cvg_worker_set("client_encoding", GetDatabaseEncodingName());
	cvg_worker_set("client_min_messages", "notice");
	cvg_worker_set("converge.replicate_ddl", "off");
	PG_TRY();
	{
		task((char *) queue + CVG_TASK_QUEUE_SIZE);
		pq_putemptymessage(CVG_TASK_DONE);
	}
	PG_CATCH();
	{
		HOLD_INTERRUPTS();
		EmitErrorReport();
		cvg_worker_recover();
		RESUME_INTERRUPTS();
		MemoryContextSwitchTo(TopMemoryContext);
		cvg_steps_undo();
	}
	PG_END_TRY();
	proc_exit(0);
}
