/*-------------------------------------------------------------------------
 *
 * attempt.h
 *	  Something that may fail, and leave the transaction as it was.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_ATTEMPT_H
#define CVG_CATALOG_ATTEMPT_H

#include "compat.h"

/*
 * Call fn(arg) in a subtransaction and the current memory context.  NULL, or the
 * error that it ended with, palloc'ed; then nothing of it is left.
 */
typedef void (*CvgAttemptFn) (void *arg);
extern ErrorData *cvg_attempt(CvgAttemptFn fn, void *arg);

/* Raise the error again if it says that somebody wants the statement to end, whatever was attempted. */
extern void cvg_attempt_obey(ErrorData *error);

/* The same as cvg_attempt() to see whether it would fail: nothing of it is left in any case. */
extern ErrorData *cvg_attempt_undone(CvgAttemptFn fn, void *arg);

/*
 * A process of ours goes on after an error that was caught: ends the transaction.
 * A timeout or a cancel that was on its way is for what failed, and not for what
 * comes next.
 */
extern void cvg_worker_recover(void);

/* Call fn(arg) in a worker, outside a transaction.  Returns NULL, or its error after recovering from it. */
extern ErrorData *cvg_worker_attempt(CvgAttemptFn fn, void *arg);

#endif							/* CVG_CATALOG_ATTEMPT_H */
