/*-------------------------------------------------------------------------
 *
 * executor.h
 *	  Our hooks into the executor, and the steps that they run.
 *
 * pg_converge installs one hook for each of the executor's four phases: start, run, finish and end.
 * A hook runs a list of our functions, called steps, which src/steps.c lists in order.  The steps
 * nest like chained hooks: each calls cvg_executor_go_on() to run the later steps and the executor,
 * and can do its own work before or after that call.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_EXECUTOR_H
#define CVG_BACKEND_EXECUTOR_H

#include "node/compat.h"

#include "executor/executor.h"

typedef struct CvgExecution CvgExecution;
typedef void (*CvgExecutorStep) (CvgExecution *e);

/* The arguments of one call of an executor hook, and how far that call is through the steps. */
struct CvgExecution
{
	QueryDesc  *query;
	int			eflags;			/* for ExecutorStart() only */

	/* private to executor.c */
	const CvgExecutorStep *next;	/* the next step to run */
	CvgExecutorStep call_server;	/* runs after the last step */
	ScanDirection direction;	/* this and the next two: for ExecutorRun() only */
	uint64		count;
	bool		execute_once;
};

/* The steps of each phase.  Each list ends with NULL. */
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
