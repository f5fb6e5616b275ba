/*-------------------------------------------------------------------------
 *
 * unrouted.c
 *	  setval() that has not gone through draw.c.
 *
 * That is every call until ALTER EXTENSION UPDATE, and later one through the fast-path interface.
 * The object access hook tells that there was a call, but not for which sequence.  So after the
 * statement all are put back into this node's share.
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

/* An expression that calls setval() was initialized since we last checked the sequences. */
static bool setval_ready = false;

void
cvg_unrouted_note_call(Oid function)
{
	setval_ready |= function == F_SETVAL_REGCLASS_INT8 || function == F_SETVAL_REGCLASS_INT8_BOOL;
}

void
cvg_unrouted_mend(void)
{
	if (likely(!setval_ready) || cvg_is_suspended(CVG_DDL_TRACKING))
		return;
	setval_ready = false;
	if (XactReadOnly || IsInParallelMode() || !cvg_extension_exists())
		return;
	foreach_ptr(CvgSequence, seq, cvg_sequences())
		cvg_sequence_move(seq, CVG_ID_NO_BOUND);
}

/*
 * Follow up the calls of setval() that the statement has made past our planner step.  Statements in
 * the arguments of a call in the select list may have cleared setval_ready.
 */
void
cvg_ids_executor_end(CvgExecution *e)
{
	const PlannedStmt *stmt = e->query->plannedstmt;

	if (stmt->commandType == CMD_SELECT && stmt->planTree != NULL)
	{
		foreach_ptr(TargetEntry, target, stmt->planTree->targetlist)
		{
			if (target->expr != NULL && IsA(target->expr, FuncExpr))
				cvg_unrouted_note_call(((FuncExpr *) target->expr)->funcid);
		}
	}
	cvg_executor_go_on(e);
	cvg_unrouted_mend();
}
