/*-------------------------------------------------------------------------
 *
 * upserts.c
 *	  Knowing whether an inserted count comes from an upsert that would have added to it.
 *
 * An *upsert* is an INSERT with ON CONFLICT DO UPDATE, or a MERGE that can update.  If it assigns a
 * counter an expression that reads the counter, its count is meant to add up with that of another
 * node's insert.  Any other count is a seed (storage/merge/counter_seeds.h).  Rows are captured by
 * triggers, which do not see the statement, so we keep a list of the running upserts.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "executor/executor.h"
#include "nodes/execnodes.h"
#include "nodes/nodeFuncs.h"
#include "replication/capture/capture_int.h"
#include "storage/loss/foreign_keys.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/* A running upsert.  It lives as long as its query. */
typedef struct Upsert
{
	dlist_node	link;
	Oid			relid;			/* as the statement names it; may be a partition */
	const ModifyTableState *state;
	MemoryContextCallback forget;
} Upsert;

static dlist_head upserts = DLIST_STATIC_INIT(upserts);

/* Remove an Upsert from the list.  Called when the memory of its query is freed. */
static void
forget_upsert(void *arg)
{
	dlist_delete(&((Upsert *) arg)->link);
}

void
cvg_note_upsert(ModifyTableState *mtstate)
{
	MemoryContext mcxt = mtstate->ps.state->es_query_cxt;
	Upsert	   *upsert;

	if (((ModifyTable *) mtstate->ps.plan)->onConflictAction != ONCONFLICT_UPDATE &&
		(mtstate->mt_merge_subcommands & MERGE_UPDATE) == 0)
		return;
	upsert = MemoryContextAlloc(mcxt, sizeof(Upsert));
	upsert->relid = RelationGetRelid(mtstate->rootResultRelInfo->ri_RelationDesc);
	upsert->state = mtstate;
	upsert->forget = (MemoryContextCallback) {forget_upsert, upsert};
	dlist_push_head(&upserts, &upsert->link);
	MemoryContextRegisterResetCallback(mcxt, &upsert->forget);
}

/* Does a planned expression read the column *arg of the updated row?  A tree walker. */
static bool
reads_column(Node *node, void *arg)
{
	const Var  *var = (const Var *) node;

	if (node == NULL || !IsA(node, Var))
		return expression_tree_walker(node, reads_column, arg);

	/* the proposed row, and the source of a MERGE, have a special number */
	return !IS_SPECIAL_VARNO(var->varno) &&
		(var->varattno == *(AttrNumber *) arg || var->varattno == InvalidAttrNumber);
}

/*
 * Does a planned SET list compute a column from itself?  "columns" are those that it assigns.  The
 * subquery of SET (a, b) = (SELECT ...) is a further entry.
 */
static bool
computes_from_itself(List *entries, List *columns, AttrNumber attnum)
{
	int			i = 0;

	foreach_node(TargetEntry, entry, list_member_int(columns, attnum) ? entries : NIL)
	{
		if ((entry->resjunk || list_nth_int(columns, i++) == attnum) &&
			reads_column((Node *) entry->expr, &attnum))
			return true;
	}
	return false;
}

/* Would an upsert compute a column of an existing row from itself? */
static bool
adds_to(const Upsert *upsert, const CvgRel *rel, AttrNumber attnum)
{
	const ModifyTable *plan = (const ModifyTable *) upsert->state->ps.plan;
	Oid			first = exec_rt_fetch(linitial_int(plan->resultRelations),
									  upsert->state->ps.state)->relid;

	if (first != rel->relid)
		attnum = get_attnum(first, get_attname(rel->relid, attnum, false));
	foreach_node(MergeAction, action,
				 plan->mergeActionLists != NIL ? (List *) linitial(plan->mergeActionLists) : NIL)
	{
		if (action->commandType == CMD_UPDATE &&
			computes_from_itself(action->targetList, action->updateColnos, attnum))
			return true;
	}
	return computes_from_itself(plan->onConflictSet, plan->onConflictCols, attnum);
}

bool
cvg_inserts_seed(const CvgRel *rel, int column)
{
	dlist_iter	iter;

	dlist_foreach(iter, &upserts)
	{
		const Upsert *upsert = dlist_container(Upsert, link, iter.cur);

		if ((upsert->relid == rel->rootid || upsert->relid == rel->relid ||
			 (rel->relid != rel->rootid && cvg_root_table(upsert->relid) == rel->rootid)) &&
			adds_to(upsert, rel, rel->columns[column].attnum))
			return false;
	}
	return true;
}
