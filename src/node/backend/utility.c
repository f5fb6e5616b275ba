/*-------------------------------------------------------------------------
 *
 * utility.c
 *	  Our ProcessUtility hook, and the steps that it runs.
 *
 * The exported functions are described in utility.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "tcop/pquery.h"

#include "node/backend/utility.h"

static const CvgUtilityStep *first_step = NULL;
static const CvgUtilityStep *first_transaction_step = NULL;
static ProcessUtility_hook_type next_hook = NULL;

/* The start of the client's statement that has loaded the library; 0 if it was preloaded. */
static TimestampTz loaded_in = 0;

void
cvg_utility_go_on(CvgUtility *u)
{
	if (*u->next != NULL)
	{
		CvgUtilityStep step = *u->next++;

		step(u);
		return;
	}
	(next_hook != NULL ? next_hook : standard_ProcessUtility)(u->statement, u->text,
															  u->read_only_tree, u->context,
															  u->params, u->environment, u->dest,
															  u->completion);
	u->statement = NULL;
	u->text = NULL;
}

bool
cvg_utility_is_last(void)
{
	return next_hook == NULL;
}

const Node *
cvg_utility_unseen(void)
{
	if (ActivePortal == NULL || ActivePortal->stmts == NIL ||
		GetCurrentStatementStartTimestamp() != loaded_in)
		return NULL;
	return linitial_node(PlannedStmt, ActivePortal->stmts)->utilityStmt;
}

/* Start a utility statement on its way through the steps.  This is our ProcessUtility_hook. */
static void
process_utility(PlannedStmt *statement, const char *text, bool read_only_tree,
		ProcessUtilityContext context, ParamListInfo params, QueryEnvironment *environment,
		DestReceiver *dest, QueryCompletion *completion)
{
	CvgUtility	u = {statement, text, read_only_tree, context, params,
					 environment, dest, completion, first_step};

	if (IsA(statement->utilityStmt, TransactionStmt))
		u.next = first_transaction_step;
	cvg_utility_go_on(&u);
}

void
cvg_utility_init(const CvgUtilityStep *steps, const CvgUtilityStep *transaction_steps)
{
	Assert(first_step == NULL);
	first_step = steps;
	first_transaction_step = transaction_steps;
	loaded_in = GetCurrentStatementStartTimestamp();
	next_hook = ProcessUtility_hook;
	ProcessUtility_hook = process_utility;
}
