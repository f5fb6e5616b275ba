/*-------------------------------------------------------------------------
 *
 * executor.h
 *	  Our hooks into the executor, and the steps that they run.
 *
 * There is one hook for each of the executor's four phases, and src/steps.c lists its steps, in
 * order.  Each step does its part and calls cvg_executor_go_on(), so it runs both before and after
 * all later ones.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_EXECUTOR_H
#define CVG_BACKEND_EXECUTOR_H

#include "node/compat.h"

#include "executor/executor.h"

typedef struct CvgExecution CvgExecution;
typedef void (*CvgExecutorStep) (CvgExecution *e);

/* One call of the executor, on its way through the steps. */
struct CvgExecution
{
	QueryDesc  *query;
	int			eflags;			/* for ExecutorStart() only */

	/* private to executor.c */
	const CvgExecutorStep *next;
	CvgExecutorStep call_server;
	ScanDirection direction;
	uint64		count;
	bool		execute_once;
};

/* Each list ends with NULL. */
typedef struct CvgExecutorSteps
{
	const CvgExecutorStep *start;
	const CvgExecutorStep *run;
	const CvgExecutorStep *finish;
	const CvgExecutorStep *end;
} CvgExecutorSteps;

/* Run the later steps, then the hooks of other extensions, and then the executor. */
static inline void
cvg_executor_go_on(CvgExecution *e)
{
	CvgExecutorStep step = *e->next != NULL ? *e->next++ : e->call_server;

	step(e);
}

/* Install the hooks.  Call once, from _PG_init(). */
extern void cvg_executor_init(const CvgExecutorSteps *steps);

#endif							/* CVG_BACKEND_EXECUTOR_H */
