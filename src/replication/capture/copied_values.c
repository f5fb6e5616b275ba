/*-------------------------------------------------------------------------
 *
 * copied_values.c
 *	  Recognizing assignments that copy a CRDT value from another row.
 *
 * Examples are UPDATE t SET n = s.n FROM s, and ON CONFLICT DO UPDATE SET n = excluded.n.
 *
 * A CRDT is a data type of ours, such as a counter, whose concurrent updates on different nodes are
 * merged.  To that end a value carries the history of its updates.  When one is assigned to a
 * column, we have to know whether it was derived from the column's own value, as in n = n + 1, or
 * is to replace it (see "Assignment" in core/crdt/crdt.h).  The history usually shows that, but not
 * always: one row can have begun as a copy of the other, some types record too little, and an empty
 * value has no history.
 *
 * The statement does show it.  So our planner hook wraps an expression that is just a column of
 * another row in a call of converge.copied().  That function marks the value as *plain*: only what
 * it reads as counts, as for a literal.  An expression that computes something from a column, or
 * takes a parameter, is left alone, and there the value's history decides.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/namespace.h"
#include "catalog/pg_proc.h"
#include "catalog/pg_type.h"
#include "node/backend/scope.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/planner.h"
#include "parser/parsetree.h"
#include "replication/capture/capture_int.h"
#include "steps.h"
#include "storage/log/xactlog.h"
#include "storage/merge/crdt_column.h"
#include "storage/table/relcache.h"
#include "utils/builtins.h"
#include "utils/syscache.h"

static bool is_column(Query *query, Index target, Node *expr);

/*
 * Is the output column "attno" of a subquery, or of its RETURNING list, just a column of a table?
 */
static bool
output_is_column(Query *query, AttrNumber attno)
{
	List	   *targets = query->commandType == CMD_SELECT ?
		query->targetList : query->returningList;
	TargetEntry *entry = get_tle_by_resno(targets, attno);

	return entry != NULL && is_column(query, 0, (Node *) entry->expr);
}

/*
 * Is the output column "attno" of the WITH query that "rte" names just a column of a table?  False
 * for a WITH query of an outer level.
 */
static bool
is_column_of_cte(Query *query, const RangeTblEntry *rte, AttrNumber attno)
{
	Assert(rte->rtekind == RTE_CTE);
	foreach_node(CommonTableExpr, cte, query->cteList)
	{
		if (rte->ctelevelsup == 0 && strcmp(cte->ctename, rte->ctename) == 0)
			return output_is_column(castNode(Query, cte->ctequery), attno);
	}
	return false;
}

/*
 * Does a Var stand for a column of a table other than the range table entry "target"?  Follows
 * subqueries, WITH queries and joins.
 */
static bool
is_column_var(Query *query, Index target, const Var *var)
{
	RangeTblEntry *rte;

	if (var->varlevelsup != 0 || var->varattno <= 0 || var->varno == target)
		return false;
	rte = rt_fetch(var->varno, query->rtable);
	switch (rte->rtekind)
	{
		case RTE_RELATION:
			return true;
		case RTE_SUBQUERY:
			return output_is_column(rte->subquery, var->varattno);
		case RTE_CTE:
			return is_column_of_cte(query, rte, var->varattno);
		case RTE_JOIN:
			return is_column(query, target, list_nth(rte->joinaliasvars, var->varattno - 1));
		default:
			return false;
	}
}

/*
 * Does a parameter of SET (a, b) = (SELECT ...) stand for a column of a table?  Its id has the
 * number of the subquery in the upper half, and that of the output column in the lower.
 */
static bool
is_multiexpr_column(Query *query, const Param *param)
{
	Assert(param->paramkind == PARAM_MULTIEXPR);
	foreach_node(TargetEntry, entry, query->targetList)
	{
		SubLink    *link = (SubLink *) entry->expr;

		if (IsA(link, SubLink) && link->subLinkType == MULTIEXPR_SUBLINK &&
			link->subLinkId == param->paramid >> 16)
			return output_is_column(castNode(Query, link->subselect), param->paramid & 0xFFFF);
	}
	return false;
}

/*
 * Is an expression just the unchanged value of a table's column?  Columns of the range table entry
 * "target", which is being updated, do not count; pass 0 if there is none.
 */
static bool
is_column(Query *query, Index target, Node *expr)
{
	check_stack_depth();
	if (expr == NULL)
		return false;
	if (IsA(expr, RelabelType))
		return is_column(query, target, (Node *) ((RelabelType *) expr)->arg);
	if (IsA(expr, CoerceToDomain))
		return is_column(query, target, (Node *) ((CoerceToDomain *) expr)->arg);
	if (IsA(expr, SubLink) && ((SubLink *) expr)->subLinkType == EXPR_SUBLINK)
		return output_is_column(castNode(Query, ((SubLink *) expr)->subselect), 1);
	if (IsA(expr, Param) && ((Param *) expr)->paramkind == PARAM_MULTIEXPR)
		return is_multiexpr_column(query, (Param *) expr);
	return IsA(expr, Var) && is_column_var(query, target, (Var *) expr);
}

/* Return the OID of converge.copied(), or InvalidOid if the installed version lacks it. */
static Oid
copied_function(void)
{
	Oid			argtype = ANYELEMENTOID;
	oidvector  *args = buildoidvector(&argtype, 1);

	return GetSysCacheOid3(PROCNAMEARGSNSP, Anum_pg_proc_oid, CStringGetDatum("copied"),
						   PointerGetDatum(args),
						   ObjectIdGetDatum(get_namespace_oid(CVG_SCHEMA, true)));
}

/*
 * Wrap each assignment in "targets" that copies a CRDT column of another row in a call of
 * converge.copied().  Also have the list labeled for set_lists.c.
 */
static void
mark_copies(Query *query, List *targets)
{
	Oid			function = InvalidOid;

	cvg_label_set_list(query, targets);
	foreach_node(TargetEntry, entry, targets)
	{
		Oid			type;

		if (entry->resjunk || !is_column(query, query->resultRelation, (Node *) entry->expr))
			continue;
		type = exprType((Node *) entry->expr);
		if (cvg_crdt_of_type(type) == NULL)
			continue;
		if (!OidIsValid(function))
			function = copied_function();
		if (OidIsValid(function))
			entry->expr = (Expr *) makeFuncExpr(function, type, list_make1(entry->expr),
												InvalidOid, InvalidOid, COERCE_EXPLICIT_CALL);
	}
}

/* Is the table that a query writes to replicated? */
static bool
is_replicated(Query *query)
{
	RangeTblEntry *rte = rt_fetch(query->resultRelation, query->rtable);
	Relation	relation;
	bool		result;

	Assert(query->resultRelation > 0);
	if (rte->rtekind != RTE_RELATION ||
		(rte->relkind != RELKIND_RELATION && rte->relkind != RELKIND_PARTITIONED_TABLE))
		return false;
	relation = table_open(rte->relid, AccessShareLock);
	result = cvg_rel(relation) != NULL;
	table_close(relation, NoLock);
	return result;
}

/*
 * Mark the copied values in all SET lists of a query that writes to a replicated table, and in
 * those of its WITH queries.
 */
static void
examine_query(Query *query)
{
	foreach_node(CommonTableExpr, cte, query->cteList)
	{
		if (IsA(cte->ctequery, Query) && ((Query *) cte->ctequery)->commandType != CMD_SELECT)
			examine_query((Query *) cte->ctequery);
	}
	if (query->resultRelation == 0 || !is_replicated(query))
		return;
	if (query->commandType == CMD_UPDATE)
		mark_copies(query, query->targetList);
	if (query->onConflict != NULL)
		mark_copies(query, query->onConflict->onConflictSet);
	foreach_node(MergeAction, action, query->mergeActionList)
	{
		if (action->commandType == CMD_UPDATE)
			mark_copies(query, action->targetList);
	}
}

/*
 * converge.copied(): return a CRDT value marked as plain.  A grow-only set is returned unchanged,
 * since a column takes in its elements anyway, as it does those of a literal.
 */
CVG_FUNCTION(copied)
{
	const CvgCrdtOps *ops = cvg_crdt_of_type(get_fn_expr_argtype(fcinfo->flinfo, 0));
	CvgBuf		buf;

	if (ops == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("argument of converge.copied() must have a CRDT type")));
	if (ops->tag == CVG_CRDT_GSET)
		PG_RETURN_DATUM(PG_GETARG_DATUM(0));
	cvg_varlena_begin(&buf);
	cvg_crdt_put_unflagged(cvg_datum_slice(PG_GETARG_DATUM(0)), &buf);
	cvg_crdt_set_plain(&buf, VARHDRSZ);
	return cvg_varlena_finish(&buf);
}

/*
 * Our step in the planner hook: mark the copied values of a query in place, and return the query.
 */
Query *
cvg_copied_values_planner(Query *parse)
{
	/*
	 * Nothing is marked while we apply other nodes' changes.  A query may be planned again, but an
	 * expression that is wrapped is not wrapped twice.
	 */
	if (parse->commandType != CMD_UTILITY && !cvg_is_applying() &&
		(parse->commandType != CMD_SELECT || parse->hasModifyingCTE))
		examine_query(parse);
	return parse;
}
