/*-------------------------------------------------------------------------
 *
 * transaction.c
 *	  Our one callback for transactions, and the steps that it runs.
 *
 * The exported functions are described in transaction.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/transaction.h"
#include "replication/logicalworker.h"
#include "utils/resowner.h"

static const CvgXactSteps *steps = NULL;

/* The concerns of the transaction that has ended last. */
static int	ended_with = 0;

/*
 * Advance "step" from the head of its list to the first step that runs with the concerns "armed".
 * A session's transactions are mostly alike, so each use remembers its last answer.
 */
#define SKIP_IDLE_STEPS(step, armed) \
	do { \
		static typeof(step) list, first; \
		static int	armed_then; \
\
		if (unlikely(list != (step) || armed_then != (armed))) \
		{ \
			list = first = (step); \
			armed_then = (armed); \
			while (first->run != NULL && !cvg_step_runs(first->concerns, armed_then)) \
				first++; \
		} \
		(step) = first; \
	} while (0)

/* Run a list of steps before a commit or a PREPARE TRANSACTION.  One may arm later ones. */
static pg_attribute_hot void
run_finish_steps(const CvgFinishStep *step)
{
	if (!cvg_step_runs(CVG_ALL_CONCERNS, cvg_armed))
		return;
	SKIP_IDLE_STEPS(step, cvg_armed);
	for (; step->run != NULL; step++)
	{
		if (cvg_step_runs(step->concerns, cvg_armed))
			step->run();
	}
	cvg_steps_done();
}

/* Run such a list in the worker of a subscription. */
static pg_noinline void
finish_for_subscriber(const CvgFinishStep *step)
{
	PG_TRY();
	{
		steps->subscriber_finishes(step == steps->before_prepare);
		run_finish_steps(step);
	}
	PG_CATCH();
	{
		steps->subscriber_fails();
		PG_RE_THROW();
	}
	PG_END_TRY();
}

/* Run the steps for the end of a transaction.  What they arm also counts for the next one. */
static pg_attribute_hot void
run_end_steps(CvgXactEnd end)
{
	const CvgEndStep *step = steps->at_end;

	ended_with = end == CVG_COMMITTED ? cvg_armed : CVG_ALL_CONCERNS;

	/* a prepared transaction leaves some of its work to the session's next commit */
	if (end != CVG_PREPARED)
		cvg_armed = cvg_armed_lastingly;
	if (!cvg_step_runs(CVG_ALL_CONCERNS, ended_with))
		return;
	SKIP_IDLE_STEPS(step, ended_with | cvg_armed);
	for (; step->run != NULL; step++)
	{
		if (cvg_step_runs(step->concerns, ended_with | cvg_armed))
			step->run(end);
	}
	cvg_steps_done();
}

/* Run the steps that belong to a transaction event. */
static pg_attribute_hot void
xact_callback(XactEvent event, void *arg)
{
	const CvgFinishStep *finish;

	switch (event)
	{
		case XACT_EVENT_PRE_COMMIT:
		case XACT_EVENT_PRE_PREPARE:
			finish = event == XACT_EVENT_PRE_COMMIT ? steps->before_commit : steps->before_prepare;
			if (unlikely(IsLogicalWorker()))
				finish_for_subscriber(finish);
			else
				run_finish_steps(finish);
			break;
		case XACT_EVENT_COMMIT:
			run_end_steps(CVG_COMMITTED);
			break;
		case XACT_EVENT_ABORT:
			run_end_steps(CVG_ABORTED);
			break;
		case XACT_EVENT_PREPARE:
			run_end_steps(CVG_PREPARED);
			break;
		case XACT_EVENT_PARALLEL_PRE_COMMIT:
		case XACT_EVENT_PARALLEL_COMMIT:
		case XACT_EVENT_PARALLEL_ABORT:
			break;
	}
}

/* Pass a subtransaction event to all steps for subtransactions. */
static void
subxact_callback(SubXactEvent event, SubTransactionId subid, SubTransactionId parent, void *arg)
{
	for (const CvgSubxactStep *step = steps->subxact; *step != NULL; step++)
		(*step) (event, subid, parent);
}

/*
 * Run the after_locks steps when a top-level transaction has released its locks.  This is a
 * resource release callback, because transaction callbacks run while the locks are still held.
 */
static pg_attribute_hot void
release_callback(ResourceReleasePhase phase, bool is_commit, bool is_top_level, void *arg)
{
	if (phase != RESOURCE_RELEASE_AFTER_LOCKS || !is_top_level ||
		!cvg_step_runs(CVG_ALL_CONCERNS, ended_with))
		return;
	for (const CvgReleaseStep *step = steps->after_locks; step->run != NULL; step++)
	{
		if (cvg_step_runs(step->concerns, ended_with))
			step->run(is_commit);
	}
	cvg_steps_done();
}

void
cvg_transaction_init(const CvgXactSteps *all_steps)
{
	Assert(steps == NULL);
	steps = all_steps;
	RegisterXactCallback(xact_callback, NULL);
	RegisterSubXactCallback(subxact_callback, NULL);
	RegisterResourceReleaseCallback(release_callback, NULL);
}
