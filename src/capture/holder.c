/*-------------------------------------------------------------------------
 *
 * holder.c
 *	  What the statement does that wants a guarded value which another row has.
 *
 * The server's own index refuses it, so that programs get what they know.  All that is added is a hint that says
 * which node has the value.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "capture/capture_int.h"
#include "capture/holder.h"
#include "core/row/claims.h"
#include "executor/executor.h"
#include "shmem.h"
#include "table/relrow.h"
#include "utils/lsyscache.h"

bool		cvg_on_conflict = false;

static ExecutorRun_hook_type prev_executor_run = NULL;
static char holder[CVG_NAME_LEN];	/* a node, or "" */
static char holder_index[NAMEDATALEN];

void
cvg_holder_note(CvgRel *rel, const CvgGuarded *guarded, TupleTableSlot *slot)
{
	uint32		units[CVG_MAX_UNITS];
	CvgRank		rank;
	CvgSlice	state = cvg_rel_state(rel, slot);

	holder[0] = '\0';
	if (state.len == 0)
		return;					/* it was written while triggers were off */
	rank = cvg_claim_rank(state, units, cvg_units_of(rel, guarded->attrs, units));

	/* a node has one name in all its lives */
	strlcpy(holder, pnstrdup((const char *) rank.dot.replica.data, rank.dot.replica.len), CVG_NAME_LEN);
	holder[strcspn(holder, "~")] = '\0';
	strlcpy(holder_index, get_rel_name(guarded->index), NAMEDATALEN);
}

static void
run(QueryDesc *query, ScanDirection direction, uint64 count CVG_RUN_ONCE_PARAM)
{
	if (prev_executor_run)
		prev_executor_run(query, direction, count CVG_RUN_ONCE_ARG);
	else
		standard_ExecutorRun(query, direction, count CVG_RUN_ONCE_ARG);
}

static void
explain_refusal(MemoryContext mcxt)
{
	ErrorData  *error;

	if (holder[0] == '\0' || geterrcode() != ERRCODE_UNIQUE_VIOLATION)
		return;
	MemoryContextSwitchTo(mcxt);
	error = CopyErrorData();
	if (error->hint != NULL || error->constraint_name == NULL || strcmp(error->constraint_name, holder_index) != 0)
		return;
	FlushErrorState();
	error->hint = psprintf("It was taken on node \"%s\".", holder);
	holder[0] = '\0';
	ReThrowError(error);
}

static void
holder_executor_run(QueryDesc *query, ScanDirection direction, uint64 count CVG_RUN_ONCE_PARAM)
{
	MemoryContext mcxt = CurrentMemoryContext;
	const Plan *plan = query->plannedstmt->planTree;
	bool		outer = cvg_on_conflict;

	if (likely(cvg_guards_none) || query->operation == CMD_SELECT)
	{
		run(query, direction, count CVG_RUN_ONCE_ARG);
		return;
	}
	holder[0] = '\0';
	cvg_on_conflict = IsA(plan, ModifyTable) && ((const ModifyTable *) plan)->onConflictAction != ONCONFLICT_NONE;
	PG_TRY();
	{
		run(query, direction, count CVG_RUN_ONCE_ARG);
	}
	PG_CATCH();
	{
		cvg_on_conflict = outer;
		explain_refusal(mcxt);
		PG_RE_THROW();
	}
	PG_END_TRY();
	cvg_on_conflict = outer;
}

void
cvg_holder_init(void)
{
	prev_executor_run = ExecutorRun_hook;
	ExecutorRun_hook = holder_executor_run;
}
