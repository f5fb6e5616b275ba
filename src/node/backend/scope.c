/*-------------------------------------------------------------------------
 *
 * scope.c
 *	  Suspending a part of what pg_converge normally does, for a while.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/scope.h"
#include "steps.h"

int			cvg_suspended_now = 0;

static CvgScope scope = {0};
static int	in_transaction = 0; /* what the transaction suspends */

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
	recompute();
}

/* Resume what the transaction has suspended. */
void
cvg_scope_at_end(CvgXactEnd end)
{
	in_transaction = 0;
	recompute();
}
