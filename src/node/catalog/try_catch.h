/*-------------------------------------------------------------------------
 *
 * try_catch.h
 *	  Catching an error and carrying on.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TRY_CATCH_H
#define CVG_TRY_CATCH_H

#include "node/compat.h"

/*
 * Call fn(arg) in a subtransaction, in the current memory context.  Returns NULL, or its error
 * after rolling back.
 */
typedef void (*CvgAttemptFn) (void *arg);
extern ErrorData *cvg_attempt(CvgAttemptFn fn, void *arg);

/* Rethrow the error if it is a cancel or shutdown request, which must not be swallowed. */
extern void cvg_attempt_obey(ErrorData *error);

/* Like cvg_attempt(), but always rolls back: it only finds out whether fn would fail. */
extern ErrorData *cvg_attempt_undone(CvgAttemptFn fn, void *arg);

/*
 * Recover from an error caught in a worker: abort the transaction, and discard pending timeouts and
 * cancels, which were meant for the work that failed.
 */
extern void cvg_worker_recover(void);

/*
 * Call fn(arg) in a worker, outside a transaction.  Returns NULL, or its error after recovering
 * from it.
 */
extern ErrorData *cvg_worker_attempt(CvgAttemptFn fn, void *arg);

#endif							/* CVG_TRY_CATCH_H */
