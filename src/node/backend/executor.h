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
#include "node/backend/arming.h"

typedef struct CvgExecution CvgExecution;

/* A step, with the set of CvgConcern for which it runs. */
typedef struct CvgExecutorStep
{
	void		(*run) (CvgExecution *e);
	int			concerns;
} CvgExecutorStep;

/* The arguments of one call of an executor hook, and how far that call is through the steps. */
struct CvgExecution
{
	QueryDesc  *query;
	int			eflags;			/* for ExecutorStart() only */

	/* private to executor.c */
	const CvgExecutorStep *next;	/* the next step to run */
	void		(*call_server) (CvgExecution *e);	/* runs after the last step */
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

/* Does a plan write to a table by itself, rather than in the functions that it calls? */
static inline bool
cvg_plan_writes(const PlannedStmt *plan)
{
	return plan->commandType != CMD_SELECT || plan->hasModifyingCTE;
}

/* Run the later steps, then the hooks of other extensions, and then the executor. */
extern void cvg_executor_go_on(CvgExecution *e);

/* Install the hooks.  Call once, from _PG_init(). */
extern void cvg_executor_init(const CvgExecutorSteps *steps);

#endif							/* CVG_BACKEND_EXECUTOR_H */
