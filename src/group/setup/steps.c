/*-------------------------------------------------------------------------
 *
 * steps.c
 *	  The transactions of a task, and what is undone if it fails.
 *
 * A *task* is a call such as join_group() that the setup worker carries out (task_worker.c), and a
 * *step* is one of its transactions.  setup.h describes these functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/setup/setup.h"
#include "node/backend/worker_xact.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* The function to call if the task fails, or NULL. */
static void (*undo_task) (void) = NULL;

void
cvg_step_begin(void)
{
	cvg_worker_begin();
	PushActiveSnapshot(GetTransactionSnapshot());
	MemoryContextSwitchTo(TopMemoryContext);
}

void
cvg_step_commit(void)
{
	Assert(IsTransactionState());
	Assert(ActiveSnapshotSet());
	PopActiveSnapshot();
	cvg_worker_commit();
}

void
cvg_step_on_failure(void (*undo) (void))
{
	undo_task = undo;
}

void
cvg_steps_undo(void)
{
	Assert(!IsTransactionOrTransactionBlock());
	if (undo_task != NULL)
		undo_task();
}
