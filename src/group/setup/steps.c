/*-------------------------------------------------------------------------
 *
 * steps.c
 *	  The transactions of a task, and what is undone if it fails.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/setup/setup.h"
#include "node/backend/worker_xact.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

static void (*undo_task) (void) = NULL;

/* Switches to TopMemoryContext, and does not switch back. */
void
cvg_step_begin(void)
{
	cvg_worker_begin();
	PushActiveSnapshot(GetTransactionSnapshot());
	MemoryContextSwitchTo(TopMemoryContext);
}

/* Switches to TopMemoryContext, and does not switch back. */
void
cvg_step_commit(void)
{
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
	if (undo_task != NULL)
		undo_task();
}
