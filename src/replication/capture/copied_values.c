/*-------------------------------------------------------------------------
 *
 * copied_values.c
 *	  Assignments that copy a value from another row.
 *
 * UPDATE t SET n = s.n FROM s, ON CONFLICT DO UPDATE SET n = excluded.n: what is
 * assigned is the value of another row as it stands.  A value says by its
 * updates whether it goes back to that of the column it is assigned to (see
 * "Assignment" in core/crdt/crdt.h), but not always: one row can have begun as a copy
 * of the other, the values of some types do not tell, and an empty one cannot.
 * The statement does.  So before it is planned, such an expression is put into a
 * call of converge.copied(), which marks the value as a plain one.
 *
 * An expression that computes something from a column, or takes a parameter, is
 * left alone: there the value decides.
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
#include "steps.h"
#include "storage/log/xactlog.h"
#include "storage/table/crdt_column.h"
#include "storage/table/relcache.h"
#include "utils/builtins.h"
#include "utils/syscache.h"

static bool is_column(Query *query, Index target, Node *expr);

/* Is the first column of a subquery, or that with this number, a column of a table? */
static bool
is_column_of(Query *query, AttrNumber attno)
{
	List	   *targets = query->commandType == CMD_SELECT ?
		query->targetList : query->returningList;
	TargetEntry *entry = get_tle_by_resno(targets, attno);

	return entry != NULL && is_column(query, 0, (Node *) entry->expr);
}

static bool
is_column_of_cte(Query *query, const RangeTblEntry *rte, AttrNumber attno)
{
	foreach_node(CommonTableExpr, cte, query->cteList)
	{
		if (rte->ctelevelsup == 0 && strcmp(cte->ctename, rte->ctename) == 0)
			return is_column_of(castNode(Query, cte->ctequery), attno);
	}
	return false;
}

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
			return is_column_of(rte->subquery, var->varattno);
		case RTE_CTE:
			return is_column_of_cte(query, rte, var->varattno);
		case RTE_JOIN:
			return is_column(query, target, list_nth(rte->joinaliasvars, var->varattno - 1));
		default:
			return false;
	}
}

/* SET (a, b) = (SELECT ...): a parameter names the subquery and its column. */
static bool
is_multiexpr_column(Query *query, const Param *param)
{
	foreach_node(TargetEntry, entry, query->targetList)
	{
		SubLink    *link = (SubLink *) entry->expr;

		if (IsA(link, SubLink) && link->subLinkType == MULTIEXPR_SUBLINK &&
			link->subLinkId == param->paramid >> 16)
			return is_column_of(castNode(Query, link->subselect), param->paramid & 0xFFFF);
	}
	return false;
}

/* Is this the column of a table, not of the target, as it stands? */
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
		return is_column_of(castNode(Query, ((SubLink *) expr)->subselect), 1);
	if (IsA(expr, Param) && ((Param *) expr)->paramkind == PARAM_MULTIEXPR)
		return is_multiexpr_column(query, (Param *) expr);
	return IsA(expr, Var) && is_column_var(query, target, (Var *) expr);
}

/* converge.copied(); an older install script does not have it. */
static Oid
copied_function(void)
{
	Oid			argtype = ANYELEMENTOID;
	oidvector  *args = buildoidvector(&argtype, 1);

	return GetSysCacheOid3(PROCNAMEARGSNSP, Anum_pg_proc_oid, CStringGetDatum("copied"),
						   PointerGetDatum(args),
						   ObjectIdGetDatum(get_namespace_oid(CVG_SCHEMA, true)));
}

static void
mark_copies(Query *query, List *targets)
{
	Oid			function = InvalidOid;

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

static bool
is_replicated(Query *query)
{
	RangeTblEntry *rte = rt_fetch(query->resultRelation, query->rtable);
	Relation	relation;
	bool		result;

	if (rte->rtekind != RTE_RELATION ||
		(rte->relkind != RELKIND_RELATION && rte->relkind != RELKIND_PARTITIONED_TABLE))
		return false;
	relation = table_open(rte->relid, AccessShareLock);
	result = cvg_rel(relation) != NULL;
	table_close(relation, NoLock);
	return result;
}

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
 * The value of another row, assigned to a column: what counts is what it reads
 * as.  A set that only grows takes it in, as it does with a literal.
 */
CVG_FUNCTION(copied)
{
	const CvgCrdtOps *ops = cvg_crdt_of_type(get_fn_expr_argtype(fcinfo->flinfo, 0));
	CvgBuf		buf;

	if (ops == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("argument of converge.copied() must have a mergeable type")));
	if (ops->tag == CVG_CRDT_GSET)
		PG_RETURN_DATUM(PG_GETARG_DATUM(0));
	cvg_varlena_begin(&buf);
	cvg_crdt_put_unflagged(cvg_datum_slice(PG_GETARG_DATUM(0)), &buf);
	cvg_crdt_set_plain(&buf, VARHDRSZ);
	return cvg_varlena_finish(&buf);
}

Query *
cvg_copied_values_planner(Query *parse)
{
	/* its input may be used again, but what is done to it is done once */
	if (parse->commandType != CMD_UTILITY && !cvg_is_applying() &&
		(parse->commandType != CMD_SELECT || parse->hasModifyingCTE))
		examine_query(parse);
	return parse;
}
