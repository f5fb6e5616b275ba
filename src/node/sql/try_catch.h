/*-------------------------------------------------------------------------
 *
 * try_catch.h
 *	  Catching an error and carrying on.
 *
 * The cvg_attempt*() functions are for code inside a transaction, and use a subtransaction.  The
 * cvg_worker_*() functions are for the top level of our background workers, and abort the whole
 * transaction.  A returned error is allocated in the caller's memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SQL_TRY_CATCH_H
#define CVG_SQL_TRY_CATCH_H

#include "node/compat.h"

/* A function whose errors are to be caught. */
typedef void (*CvgAttemptFn) (void *arg);

/*
 * Call fn(arg) in a subtransaction, in the current memory context.  Returns NULL if it succeeds.
 * Otherwise the subtransaction is rolled back, and the error is returned.
 */
extern ErrorData *cvg_attempt(CvgAttemptFn fn, void *arg);

/*
 * Rethrow a caught error if it is a cancel or shutdown request, which must not be swallowed.
 * "error" may be NULL.
 */
extern void cvg_rethrow_if_canceled(ErrorData *error);

/* Is this error a lock timeout or a deadlock? */
extern bool cvg_error_is_of_lock(const ErrorData *error);

/*
 * Call fn(arg) like cvg_attempt(), but always roll back.  This only finds out whether fn would
 * fail.
 */
extern ErrorData *cvg_attempt_undone(CvgAttemptFn fn, void *arg);

/*
 * Recover from an error caught in a worker: abort the transaction, and discard pending timeouts and
 * cancels, which were meant for the work that failed.
 */
extern void cvg_worker_recover(void);

/*
 * Call fn(arg) in a background worker, outside a transaction; fn may run transactions of its own.
 * Returns NULL if it succeeds, or else its error, after cvg_worker_recover().
 */
extern ErrorData *cvg_worker_attempt(CvgAttemptFn fn, void *arg);

#endif							/* CVG_SQL_TRY_CATCH_H */
