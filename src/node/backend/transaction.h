/*-------------------------------------------------------------------------
 *
 * transaction.h
 *	  Our one callback for transactions, and the steps that it runs.
 *
 * src/steps.c lists the steps of each phase, in order.  They run in every process and for every
 * transaction, so each begins by looking whether it has anything to do.  None runs in a parallel
 * worker, which writes nothing.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_TRANSACTION_H
#define CVG_BACKEND_TRANSACTION_H

#include "node/compat.h"

#include "access/xact.h"

typedef enum CvgXactEnd
{
	CVG_COMMITTED,
	CVG_ABORTED,
	CVG_PREPARED				/* it has left this session, and may still go either way */
} CvgXactEnd;

typedef void (*CvgFinishStep) (void);
typedef void (*CvgEndStep) (CvgXactEnd end);
typedef void (*CvgReleaseStep) (bool committed);
typedef void (*CvgSubxactStep) (SubXactEvent event, SubTransactionId subid,
								SubTransactionId parent);

/* Each list ends with NULL. */
typedef struct CvgXactSteps
{
	/* Deferred triggers have fired.  These may write, and an error aborts the transaction. */
	const CvgFinishStep *before_commit;
	const CvgFinishStep *before_prepare;

	/* The outcome is decided, and locks are still held.  These must not fail. */
	const CvgEndStep *at_end;

	/*
	 * Locks are released, so these can wait without being in anybody's way.  They must not fail,
	 * and are called once for each resource owner of the transaction.
	 */
	const CvgReleaseStep *after_locks;

	const CvgSubxactStep *subxact;
} CvgXactSteps;

/* Register the callbacks.  Call once, from _PG_init(). */
extern void cvg_transaction_init(const CvgXactSteps *steps);

#endif							/* CVG_BACKEND_TRANSACTION_H */
