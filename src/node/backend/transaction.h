/*-------------------------------------------------------------------------
 *
 * transaction.h
 *	  Our one callback for transactions, and the steps that it runs.
 *
 * pg_converge registers one transaction callback, one subtransaction callback and one resource
 * release callback.  They run lists of our functions, called steps; src/steps.c has the list of
 * each phase, in order.  arming.h says which of them run.  The steps before and at the end of a
 * transaction do not run in a parallel worker, which writes nothing.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_TRANSACTION_H
#define CVG_BACKEND_TRANSACTION_H

#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/arming.h"

/* How a transaction has ended. */
typedef enum CvgXactEnd
{
	CVG_COMMITTED,
	CVG_ABORTED,
	CVG_PREPARED				/* it has left this session, and may yet commit or abort */
} CvgXactEnd;

/* Each of these steps has the set of CvgConcern for which it runs. */
typedef struct CvgFinishStep
{
	void		(*run) (void);
	int			concerns;
} CvgFinishStep;

typedef struct CvgEndStep
{
	void		(*run) (CvgXactEnd end);
	int			concerns;
} CvgEndStep;

typedef struct CvgReleaseStep
{
	void		(*run) (bool committed);
	int			concerns;
} CvgReleaseStep;

typedef void (*CvgSubxactStep) (SubXactEvent event, SubTransactionId subid,
								SubTransactionId parent);

/* The steps of each phase of a transaction.  Each list ends with NULL. */
typedef struct CvgXactSteps
{
	/* Deferred triggers have fired.  These steps may write, and an error aborts the transaction. */
	const CvgFinishStep *before_commit;
	const CvgFinishStep *before_prepare;

	/* The outcome is decided, and locks are still held.  These steps must not fail. */
	const CvgEndStep *at_end;

	/*
	 * Locks are released, so these steps can wait without blocking anybody.  They must not fail,
	 * and are called once for each resource owner of the transaction.
	 */
	const CvgReleaseStep *after_locks;

	/* A subtransaction starts, commits or aborts. */
	const CvgSubxactStep *subxact;

	/*
	 * In the worker of a subscription, the first comes before the steps for a commit or PREPARE
	 * TRANSACTION.  The second is called while an error of those is being handled.
	 */
	void		(*subscriber_finishes) (bool prepares);
	void		(*subscriber_fails) (void);
} CvgXactSteps;

/* Register the callbacks.  Call once, from _PG_init(). */
extern void cvg_transaction_init(const CvgXactSteps *steps);

#endif							/* CVG_BACKEND_TRANSACTION_H */
