/*-------------------------------------------------------------------------
 *
 * try_catch.c
 *	  Catching an error and carrying on.
 *
 * The exported functions are described in try_catch.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/worker_xact.h"
#include "node/sql/try_catch.h"
#include "utils/resowner.h"
#include "utils/timeout.h"

/*
 * Call fn(arg) in a subtransaction, and return its error or NULL.  The subtransaction is committed
 * only if fn succeeds and "keep" is true.
 */
static ErrorData *
attempt(CvgAttemptFn fn, void *arg, bool keep)
{
	MemoryContext mcxt = CurrentMemoryContext;
	ResourceOwner owner = CurrentResourceOwner;
	ErrorData  *volatile error = NULL;

	BeginInternalSubTransaction(NULL);
	MemoryContextSwitchTo(mcxt);
	PG_TRY();
	{
		fn(arg);
		if (keep)
			ReleaseCurrentSubTransaction();
		else
			RollbackAndReleaseCurrentSubTransaction();
	}
	PG_CATCH();
	{
		MemoryContextSwitchTo(mcxt);
		error = CopyErrorData();
		FlushErrorState();
		RollbackAndReleaseCurrentSubTransaction();
	}
	PG_END_TRY();
	MemoryContextSwitchTo(mcxt);
	CurrentResourceOwner = owner;
	return error;
}

ErrorData *
cvg_attempt(CvgAttemptFn fn, void *arg)
{
	return attempt(fn, arg, true);
}

void
cvg_rethrow_if_canceled(ErrorData *error)
{
	if (error != NULL && ERRCODE_TO_CATEGORY(error->sqlerrcode) == ERRCODE_OPERATOR_INTERVENTION)
		ReThrowError(error);
}

bool
cvg_error_is_of_lock(const ErrorData *error)
{
	return error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ||
		error->sqlerrcode == ERRCODE_T_R_DEADLOCK_DETECTED;
}

ErrorData *
cvg_attempt_undone(CvgAttemptFn fn, void *arg)
{
	return attempt(fn, arg, false);
}

void
cvg_worker_recover(void)
{
	HOLD_INTERRUPTS();
	disable_all_timeouts(false);	/* first, or another could fire */
	QueryCancelPending = false;
	FlushErrorState();
	cvg_worker_abort();
	RESUME_INTERRUPTS();
}

ErrorData *
cvg_worker_attempt(CvgAttemptFn fn, void *arg)
{
	MemoryContext mcxt = CurrentMemoryContext;
	ErrorData  *volatile error = NULL;

	PG_TRY();
	{
		fn(arg);
	}
	PG_CATCH();
	{
		MemoryContextSwitchTo(mcxt);
		error = CopyErrorData();
		cvg_worker_recover();
	}
	PG_END_TRY();
	MemoryContextSwitchTo(mcxt);
	return error;
}
