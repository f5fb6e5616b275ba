/*-------------------------------------------------------------------------
 *
 * set_lists.c
 *	  Finding the columns that an update writes although their values stay the same.
 *
 * core/row/assignments.h says why, and which statements count.  A *SET list* is that of an UPDATE,
 * of ON CONFLICT DO UPDATE, or of one action of a MERGE.  It *assigns* a column if the expression
 * does not read that column: coalesce($1, mail) may well mean "leave it alone".
 *
 * Only the query shows that, since the planner folds such an expression to a constant.  So our
 * planner hook labels the list's entries, in the two fields in which a SELECT has the origin of an
 * output column.  They stay with the plan, and mean nothing to the executor.
 *
 * Rows are stamped and captured by triggers, which do not see the statement, so we keep the lists
 * of the running statements.  Before a row is written, its statement is the innermost one.
 * Afterwards the row's command id tells, since the triggers of a foreign key's cascade fire in the
 * outer statement.
 *
 * If a statement has several lists for a table, we are not told which has written a row.  The
 * changed columns may rule some out, and a column counts if all the others assign it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/xact.h"
#include "catalog/index.h"
#include "core/row/assignments.h"
#include "node/catalog/meta.h"
#include "node/catalog/versions.h"
#include "nodes/nodeFuncs.h"
#include "parser/parsetree.h"
#include "replication/capture/capture_int.h"
#include "storage/loss/column_roles.h"
#include "storage/loss/foreign_keys.h"
#include "storage/quarantine/quarantine.h"
#include "utils/lsyscache.h"

/* ----------------------------------------------------------------
 *		Planning
 * ----------------------------------------------------------------
 */

/* The state of reads_column(). */
typedef struct ColumnSearch
{
	const Query *query;
	Oid			relid;			/* the table that it writes to */
	AttrNumber	attnum;
	Index		depth;			/* of the subquery that is being searched */
} ColumnSearch;

/*
 * Does an expression read the column of a ColumnSearch, or the whole row?  A self-join counts, and
 * the row that an upsert would have inserted does not.  A tree walker.
 */
static bool
reads_column(Node *node, void *arg)
{
	ColumnSearch *s = arg;
	const Var  *var = (Var *) node;
	bool		found;

	if (node == NULL)
		return false;
	if (IsA(node, Var))
		return var->varlevelsup == s->depth &&
			(var->varattno == s->attnum || var->varattno == InvalidAttrNumber) &&
			rt_fetch(var->varno, s->query->rtable)->relid == s->relid &&
			(s->query->onConflict == NULL || var->varno != s->query->onConflict->exclRelIndex);
	if (!IsA(node, Query))
		return expression_tree_walker(node, reads_column, s);
	s->depth++;
	found = query_tree_walker((Query *) node, reads_column, s, 0);
	s->depth--;
	return found;
}

void
cvg_label_set_list(const Query *query, List *targets)
{
	Oid			relid = rt_fetch(query->resultRelation, query->rtable)->relid;

	foreach_node(TargetEntry, entry, targets)
	{
		ColumnSearch search = {query, relid, entry->resno};
		bool		reads;

		if (entry->resjunk)
			continue;
		reads = reads_column((Node *) entry->expr, &search);

		/* SET (a, b) = (SELECT ...) has its subquery in an entry of its own, after the others */
		for (int i = list_length(targets) - 1; list_nth_node(TargetEntry, targets, i)->resjunk; i--)
			reads |= reads_column(list_nth(targets, i), &search);
		entry->resorigtbl = relid;
		entry->resorigcol = (AttrNumber) (reads ? -entry->resno : entry->resno);
	}
}

/* Has an entry of a plan's SET list a label? */
static inline bool
is_labeled(const TargetEntry *entry)
{
	return !entry->resjunk && OidIsValid(entry->resorigtbl);
}

/* Does the label of such an entry say that it assigns its column? */
static inline bool
assigns(const TargetEntry *entry)
{
	return is_labeled(entry) && entry->resorigcol > 0;
}

/* ----------------------------------------------------------------
 *		Running statements
 * ----------------------------------------------------------------
 */

/* A SET list of a running statement.  It lives as long as its query. */
struct CvgSetList
{
	dlist_node	link;
	const ModifyTableState *node;
	List	   *targets;
	SubTransactionId subxact;	/* its memory may outlive an error */
	MemoryContextCallback forget;

	/* what it means for the table "rootid", in indexes into CvgRel.units */
	Oid			rootid;
	bool		is_for_table;
	Bitmapset  *named;
	Bitmapset  *assigned;		/* empty if it may be a save */

	bool		has_asked;		/* is the next field set? */
	bool		is_understood;	/* do all members know the marks of unchanged numbers? */
};

/* The innermost statement comes first. */
static dlist_head set_lists = DLIST_STATIC_INIT(set_lists);

/* Remove a CvgSetList from the list.  Called when the memory of its query is freed. */
static void
forget_set_list(void *arg)
{
	dlist_delete(&((CvgSetList *) arg)->link);
}

/* Does a plan's SET list assign a column, and name few enough for that to count? */
static bool
may_matter(List *targets)
{
	bool		any = false;
	int			named = 0;

	foreach_node(TargetEntry, entry, targets)
	{
		if (is_labeled(entry) && ++named > CVG_MAX_ASSIGNMENTS)
			return false;
		any |= assigns(entry);
	}
	return any;
}

/* Keep a SET list of a plan's node, unless neither it nor a list beside or around it matters. */
static void
note_set_list(const ModifyTableState *node, List *targets)
{
	const EState *estate = node->ps.state;
	CvgSetList *list;

	if (dlist_is_empty(&set_lists) && node->operation != CMD_MERGE &&
		!estate->es_plannedstmt->hasModifyingCTE && !may_matter(targets))
		return;
	list = MemoryContextAlloc(estate->es_query_cxt, sizeof(CvgSetList));
	*list = (CvgSetList) {.node = node,.targets = targets,.subxact = GetCurrentSubTransactionId(),
						  .forget = {forget_set_list, list}};
	dlist_push_head(&set_lists, &list->link);
	MemoryContextRegisterResetCallback(estate->es_query_cxt, &list->forget);
}

void
cvg_note_set_lists(const ModifyTableState *node)
{
	const ModifyTable *plan = (ModifyTable *) node->ps.plan;

	if (node->operation == CMD_UPDATE)
		note_set_list(node, outerPlan(plan)->targetlist);
	else if (plan->onConflictAction == ONCONFLICT_UPDATE)
		note_set_list(node, plan->onConflictSet);
	else if (plan->mergeActionLists != NIL)
	{
		/* the lists of all partitions have the same labels */
		foreach_node(MergeAction, action, linitial(plan->mergeActionLists))
		{
			if (action->commandType == CMD_UPDATE)
				note_set_list(node, action->targetList);
		}
	}
}

CvgSetList *
cvg_updating_statement(TupleTableSlot *written)
{
	dlist_iter	iter;

	dlist_foreach(iter, &set_lists)
	{
		CvgSetList *list = dlist_container(CvgSetList, link, iter.cur);
		const EState *estate = list->node->ps.state;

		if (SubTransactionIsActive(list->subxact) && !estate->es_finished &&
			(written == NULL || estate->es_output_cid ==
			 HeapTupleHeaderGetCmin(ExecFetchSlotHeapTuple(written, false, NULL)->t_data)))
			return list;
	}
	return NULL;
}

/* ----------------------------------------------------------------
 *		Rows
 * ----------------------------------------------------------------
 */

/* Can a SET list, whose labels name the table "relid", write to the rows of a replicated table? */
static bool
is_for_table(const CvgSetList *list, Oid relid, const CvgRel *rel)
{
	if (relid == rel->relid || relid == rel->rootid)
		return true;

	/* it may name a table that this one inherits from, or a partition that has partitions */
	for (int i = 0; i < list->node->mt_nrels; i++)
	{
		if (RelationGetRelid(list->node->resultRelInfo[i].ri_RelationDesc) == rel->relid)
			return true;
	}
	return cvg_root_table(relid) == rel->rootid;
}

/* Return the attribute number that the column of a labeled entry has in a table or partition. */
static AttrNumber
attnum_in(const CvgRel *rel, const TargetEntry *entry)
{
	AttrNumber	attnum = (AttrNumber) abs(entry->resorigcol);

	return entry->resorigtbl == rel->relid ? attnum :
		get_attnum(rel->relid, get_attname(entry->resorigtbl, attnum, false));
}

/* Does the later write to a column win, whatever becomes of the other columns? */
static bool
wins_alone(const CvgRel *rel, const CvgRelColumn *col)
{
	return col->unit >= 0 && rel->first_member[col->unit + 1] == rel->first_member[col->unit] + 1 &&
		(col->strategy == NULL || col->strategy->kind == CVG_STRATEGY_LWW);
}

/* Is column i neither in the key nor generated?  Hidden columns are in the key, or unknown here. */
static bool
is_data(const CvgRel *rel, int i)
{
	return rel->desc->columns[i].keypos == 0 && !(rel->desc->columns[i].flags & CVG_COL_GENERATED);
}

/* Find the units of a table that a SET list names and assigns. */
static void
find_units(CvgSetList *list, const CvgRel *rel)
{
	int			named = 0;
	int			named_data = 0;
	int			all_data = 0;

	foreach_node(TargetEntry, entry, list->targets)
	{
		AttrNumber	attnum = is_labeled(entry) ? attnum_in(rel, entry) : InvalidAttrNumber;

		named += is_labeled(entry);
		for (int i = 0; attnum != InvalidAttrNumber && i < rel->desc->ncolumns; i++)
		{
			const CvgRelColumn *col = &rel->columns[i];

			if (col->attnum != attnum)
				continue;
			named_data += is_data(rel, i);
			if (col->unit >= 0)
				list->named = bms_add_member(list->named, col->unit);
			if (assigns(entry) && wins_alone(rel, col))
				list->assigned = bms_add_member(list->assigned, col->unit);
			break;
		}
	}
	for (int i = 0; i < rel->desc->ncolumns; i++)
		all_data += is_data(rel, i);

	/* the statements about our own tables are written for the rule that only changes count */
	if (cvg_may_be_save(named, named_data, all_data) ||
		cvg_slice_eq(rel->desc->schema, cvg_slice_cstring(CVG_SCHEMA)))
		list->assigned = NULL;
}

/* Fill in what a SET list means for a replicated table, and return whether it is for that table. */
static bool
resolve(CvgSetList *list, const CvgRel *rel)
{
	const TargetEntry *first = linitial(list->targets);
	MemoryContext caller;

	if (likely(list->rootid == rel->rootid))
		return list->is_for_table;
	caller = MemoryContextSwitchTo(list->node->ps.state->es_query_cxt);
	list->named = list->assigned = NULL;
	list->is_for_table = is_labeled(first) && is_for_table(list, first->resorigtbl, rel);
	if (list->is_for_table)
		find_units(list, rel);
	list->rootid = rel->rootid;
	MemoryContextSwitchTo(caller);
	return list->is_for_table;
}

/* Return the next SET list of the same statement, or NULL. */
static CvgSetList *
next_of_statement(CvgSetList *list)
{
	CvgSetList *next = dlist_has_next(&set_lists, &list->link) ?
		dlist_container(CvgSetList, link, dlist_next_node(&set_lists, &list->link)) : NULL;

	return next != NULL && next->node->ps.state == list->node->ps.state ? next : NULL;
}

/* Return the units that the writer's statement assigns in a row, given which units have changed. */
static const Bitmapset *
assigned_units(const CvgWriter *w, const bool *changed)
{
	Bitmapset  *evident = NULL;
	const Bitmapset *assigned = NULL;
	bool		is_first = true;

	if (likely(next_of_statement(w->statement) == NULL))
		return resolve(w->statement, w->rel) ? w->statement->assigned : NULL;

	/* a change of a column that no list names is a trigger's, and rules none out */
	for (CvgSetList *list = w->statement; list != NULL; list = next_of_statement(list))
	{
		for (int u = -1; resolve(list, w->rel) && (u = bms_next_member(list->named, u)) >= 0;)
			evident = changed[u] ? bms_add_member(evident, u) : evident;
	}
	for (CvgSetList *list = w->statement; list != NULL; list = next_of_statement(list))
	{
		if (!list->is_for_table || !bms_is_subset(evident, list->named))
			continue;
		assigned = is_first ? list->assigned : bms_intersect(assigned, list->assigned);
		is_first = false;
	}
	return assigned;
}

/*
 * Does a unique index or an exclusion constraint depend on a column?  Writing it would cost the row
 * the age of its claim (core/row/claims.h).
 */
static bool
is_claimed(const CvgWriter *w, const CvgRelColumn *col)
{
	CvgRel	   *rel = w->rel;

	foreach_oid(oid, rel->knows_claimed ? NIL : RelationGetIndexList(w->relation))
	{
		Relation	index = index_open(oid, AccessShareLock);
		Bitmapset  *attrs = index->rd_index->indisunique || index->rd_index->indisexclusion ?
			cvg_index_attrs(BuildIndexInfo(index)) : NULL;
		MemoryContext caller = MemoryContextSwitchTo(rel->mcxt);

		rel->claimed = bms_add_members(rel->claimed, attrs);
		MemoryContextSwitchTo(caller);
		index_close(index, AccessShareLock);
	}
	rel->knows_claimed = true;
	return bms_is_member(col->attnum - FirstLowInvalidHeapAttributeNumber, rel->claimed);
}

/* Do all members follow this rule?  An older one would report unchanged numbers as miscounted. */
static bool
is_understood(const CvgWriter *w)
{
	if (!w->statement->has_asked)
		w->statement->is_understood = cvg_all_have(w->db, CVG_CAP_ASSIGNMENTS, NULL);
	w->statement->has_asked = true;
	return w->statement->is_understood;
}

int
cvg_add_assigned_units(const CvgWriter *w, bool *written, uint32 *marks)
{
	const CvgRel *rel = w->rel;
	const Bitmapset *assigned = assigned_units(w, written);
	int			nmarks = 0;

	for (int u = -1; (u = bms_next_member(assigned, u)) >= 0;)
	{
		const CvgRelColumn *col = &rel->columns[rel->members[rel->first_member[u]]];

		if (written[u] || is_claimed(w, col) || !is_understood(w))
			continue;
		written[u] = true;

		/* the state of a very wide table has no room for a mark on each unit */
		if (cvg_type_is_quantity(col->codec.base) && rel->nunits < CVG_MAX_UNITS / 3)
			marks[nmarks++] = cvg_unchanged_mark(rel->units[u]);
	}
	Assert(nmarks <= CVG_MAX_ASSIGNMENTS);
	return nmarks;
}
