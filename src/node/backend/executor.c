/*-------------------------------------------------------------------------
 *
 * executor.c
 *	  Our hooks into the executor, and the steps that they run.
 *
 * Each hook packs its arguments into a CvgExecution and starts the first step.  After the last
 * step, a call_*() function unpacks them for the next extension's hook or the server.  The exported
 * functions are described in executor.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/executor.h"

static const CvgExecutorSteps *steps = NULL;

/* The hook of another extension, or else the server's own function. */
static ExecutorStart_hook_type next_start;
static ExecutorRun_hook_type next_run;
static ExecutorFinish_hook_type next_finish;
static ExecutorEnd_hook_type next_end;

/* Pass ExecutorStart() on to the next extension or the server. */
static pg_attribute_hot void
call_start(CvgExecution *e)
{
	next_start(e->query, e->eflags);
}

/* Pass ExecutorRun() on to the next extension or the server. */
static pg_attribute_hot void
call_run(CvgExecution *e)
{
	next_run(e->query, e->direction, e->count CVG_RUN_ONCE_ARG(e->execute_once));
}

/* Pass ExecutorFinish() on to the next extension or the server. */
static pg_attribute_hot void
call_finish(CvgExecution *e)
{
	next_finish(e->query);
}

/* Pass ExecutorEnd() on to the next extension or the server. */
static pg_attribute_hot void
call_end(CvgExecution *e)
{
	next_end(e->query);
}

pg_attribute_hot void
cvg_executor_go_on(CvgExecution *e)
{
	const PlannedStmt *plan = e->query->plannedstmt;
	int			armed = cvg_armed | CVG_ALWAYS;

	if (cvg_plan_writes(plan))
		armed |= CVG_ON_WRITE;
	if (plan->relationOids == NIL)
		armed |= CVG_ON_NO_TABLE;
	while (e->next->run != NULL && !cvg_step_runs(e->next->concerns, armed))
		e->next++;
	if (e->next->run != NULL)
		(e->next++)->run(e);
	else
	{
		cvg_steps_done();
		e->call_server(e);
	}
}

/* Run the steps of ExecutorStart_hook. */
static pg_attribute_hot void
executor_start(QueryDesc *query, int eflags)
{
	cvg_executor_go_on(&(CvgExecution) {query, eflags, steps->start, call_start});
}

/* Run the steps of ExecutorRun_hook. */
static pg_attribute_hot void
executor_run(QueryDesc *query, ScanDirection direction, uint64 count CVG_RUN_ONCE_PARAM)
{
	CvgExecution e = {query, 0, steps->run, call_run, direction, count CVG_RUN_ONCE_ARG(once)};

	cvg_executor_go_on(&e);
}

/* Run the steps of ExecutorFinish_hook. */
static pg_attribute_hot void
executor_finish(QueryDesc *query)
{
	cvg_executor_go_on(&(CvgExecution) {query, 0, steps->finish, call_finish});
}

/* Run the steps of ExecutorEnd_hook. */
static pg_attribute_hot void
executor_end(QueryDesc *query)
{
	cvg_executor_go_on(&(CvgExecution) {query, 0, steps->end, call_end});
}

void
cvg_executor_init(const CvgExecutorSteps *all_steps)
{
	Assert(steps == NULL);
	steps = all_steps;
	next_start = ExecutorStart_hook != NULL ? ExecutorStart_hook : standard_ExecutorStart;
	ExecutorStart_hook = executor_start;
	next_run = ExecutorRun_hook != NULL ? ExecutorRun_hook : standard_ExecutorRun;
	ExecutorRun_hook = executor_run;
	next_finish = ExecutorFinish_hook != NULL ? ExecutorFinish_hook : standard_ExecutorFinish;
	ExecutorFinish_hook = executor_finish;
	next_end = ExecutorEnd_hook != NULL ? ExecutorEnd_hook : standard_ExecutorEnd;
	ExecutorEnd_hook = executor_end;
}
