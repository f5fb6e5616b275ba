/*-------------------------------------------------------------------------
 *
 * unrouted.c
 *	  Making up for calls of the server's own setval().
 *
 * From a shared sequence, each node must generate only the values of its own sequence offset (2 of
 * 16 has 2, 18, 34, ...), so that ids never collide.  So calls of setval() are normally rerouted to
 * our function (reroute.c), which keeps to that offset.  They are not if they come through the
 * fast-path interface.  Such a call may leave a sequence at a value of another node.
 *
 * The object access hook (commands.c) tells us that there was a call, but not for which sequence.
 * So after the statement, all shared sequences are moved on to a value of this node.  calls.h
 * describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/scope.h"
#include "node/catalog/meta.h"
#include "schema/ids/calls.h"
#include "schema/ids/sequence.h"
#include "steps.h"
#include "storage/table/user_tables.h"
#include "utils/fmgroids.h"

/* Set if an expression that calls setval() was initialized since we last checked the sequences. */
static bool setval_may_have_run = false;

void
cvg_unrouted_note_call(Oid function)
{
	if (function != F_SETVAL_REGCLASS_INT8 && function != F_SETVAL_REGCLASS_INT8_BOOL)
		return;
	setval_may_have_run = true;
	cvg_arm_lastingly(CVG_ON_SETVAL);
}

void
cvg_unrouted_realign(void)
{
	/* CVG_DDL_TRACKING is suspended while we run a command of our own */
	if (likely(!setval_may_have_run) || cvg_is_suspended(CVG_DDL_TRACKING))
		return;
	setval_may_have_run = false;
	if (XactReadOnly || IsInParallelMode() || !cvg_extension_exists())
		return;

	/* without a bound, a sequence moves only if its next value is not one of ours */
	foreach_ptr(CvgSequence, seq, cvg_sequences())
		cvg_sequence_move(seq, CVG_ID_NO_BOUND);
}

/*
 * End a statement, and then realign the sequences if it has called the server's setval().  A step
 * of the ExecutorEnd hook.
 */
void
cvg_ids_executor_end(CvgExecution *e)
{
	const PlannedStmt *stmt = e->query->plannedstmt;

	CVG_ASSERT_ARMED(setval_may_have_run);
	/* a statement within the arguments of setval() may have cleared the flag, so set it again */
	if (stmt->commandType == CMD_SELECT && stmt->planTree != NULL)
	{
		foreach_ptr(TargetEntry, target, stmt->planTree->targetlist)
		{
			if (target->expr != NULL && IsA(target->expr, FuncExpr))
				cvg_unrouted_note_call(((FuncExpr *) target->expr)->funcid);
		}
	}
	cvg_executor_go_on(e);
	cvg_unrouted_realign();
}
