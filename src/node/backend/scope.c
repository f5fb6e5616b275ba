/*-------------------------------------------------------------------------
 *
 * scope.c
 *	  Temporarily suspending a part of what pg_converge's triggers and hooks do.
 *
 * The state is local to the process, and has two parts: what the open scopes have suspended or
 * resumed, and what the transaction has suspended.  See scope.h for what each exported function
 * does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/scope.h"
#include "steps.h"

int			cvg_suspended_now = 0;

static CvgScope scope = {0};
static int	in_transaction = 0; /* what the transaction suspends */

/* Recompute cvg_suspended_now.  The open scopes take precedence over the transaction. */
static void
recompute(void)
{
	cvg_suspended_now = scope.suspended | (in_transaction & ~scope.resumed);
}

CvgScope
cvg_scope_begin(int suspend, int resume)
{
	CvgScope	outer = scope;

	Assert((suspend & resume) == 0);
	scope.suspended = (scope.suspended | suspend) & ~resume;
	scope.resumed = (scope.resumed | resume) & ~suspend;
	recompute();
	return outer;
}

void
cvg_scope_end(CvgScope outer)
{
	scope = outer;
	recompute();
}

void
cvg_suspend_in_transaction(CvgSuspendable what, bool suspend)
{
	Assert(IsTransactionState());
	in_transaction = suspend ? in_transaction | what : in_transaction & ~what;
	cvg_arm(CVG_ON_ROWS);
	recompute();
}

/* At the end of a transaction, resume what it has suspended.  Called from src/steps.c. */
void
cvg_scope_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(in_transaction != 0);
	in_transaction = 0;
	recompute();
}
