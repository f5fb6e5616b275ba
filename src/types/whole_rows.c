/*-------------------------------------------------------------------------
 *
 * whole_rows.c
 *	  Telling a query that compares whole rows from one that compares their states.
 *
 * The operator = compares two row states, whereas all states are equal under the default operator
 * classes (row_state.sql).  That is mostly what users mean: they write = for states, and the server
 * takes the classes for DISTINCT *, EXCEPT and values of a row type.  After parse analysis, we
 * exchange the operators in the other cases:
 *
 * - The server expands NATURAL JOIN and ROW(a.*) = ROW(b.*) into one = for each column.
 * - Whoever groups by nothing but a state wants to tell the rows apart.
 *
 * A natural join also leaves out the labels of branches (node/catalog/label_columns.h).
 *
 * A view is dumped as it was expanded, so we must recognize that form too.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "catalog/pg_operator.h"
#include "node/catalog/label_columns.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "parser/parsetree.h"
#include "steps.h"
#include "tcop/utility.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/* Return an operator on two row states; invalid if the SQL objects do not have it yet. */
static Oid
state_operator(char *schema, char *name)
{
	Datum		type = ObjectIdGetDatum(cvg_row_state_oid());

	return GetSysCacheOid4(OPERNAMENSP, Anum_pg_operator_oid, CStringGetDatum(name), type, type,
						   ObjectIdGetDatum(get_namespace_oid(schema, true)));
}

/* Is this a call of an operator with two arguments, or an IS DISTINCT FROM? */
static bool
is_comparison(const Node *node)
{
	return (IsA(node, OpExpr) || IsA(node, DistinctExpr)) &&
		list_length(((const OpExpr *) node)->args) == 2;
}

/* Is this a comparison whose left argument is a row state? */
static bool
compares_state(const Node *node)
{
	return is_comparison(node) &&
		exprType(linitial(((OpExpr *) node)->args)) == cvg_row_state_oid();
}

/* Make an = or <> of two row states take them for equal. */
static void
ignore_states(OpExpr *call)
{
	Oid			alike = state_operator("converge_internal", "=");

	if (!OidIsValid(alike))
		return;
	if (call->opno == state_operator("pg_catalog", "="))
		call->opno = alike;
	else if (call->opno == state_operator("pg_catalog", "<>"))
		call->opno = get_negator(alike);
	call->opfuncid = get_opcode(call->opno);
}

/* Return the comparisons under an AND or OR.  IS DISTINCT FROM nests them in pairs. */
static List *
comparisons_in(Node *node)
{
	List	   *found = NIL;

	if (!IsA(node, BoolExpr))
		return is_comparison(node) ? list_make1(node) : NIL;
	foreach_ptr(Node, arg, ((BoolExpr *) node)->args)
		found = list_concat(found, comparisons_in(arg));
	return found;
}

/*
 * Does one argument of a comparison come from a "*"?  It then has the same place in the text as
 * that of another column's comparison in the condition.
 */
static bool
is_from_star(const OpExpr *call, int argument, Node *condition)
{
	int			place = exprLocation(list_nth(call->args, argument));

	foreach_ptr(OpExpr, other, comparisons_in(condition))
	{
		if (place >= 0 && !compares_state((Node *) other) &&
			exprLocation(list_nth(other->args, argument)) == place)
			return true;
	}
	return false;
}

/*
 * Ignore the states among the comparisons of two whole rows.  IN and IS DISTINCT FROM are dumped
 * without their operators, so we mark such a state by a COALESCE with one argument.
 */
static void
compare_rows(Node *condition)
{
	foreach_ptr(OpExpr, call, ((BoolExpr *) condition)->args)
	{
		Node	   *left;
		Param	   *right;

		if (!compares_state((Node *) call))
			continue;
		left = linitial(call->args);
		right = lsecond(call->args);
		if (IsA(left, CoalesceExpr) && list_length(((CoalesceExpr *) left)->args) == 1)
			ignore_states(call);
		else if (is_from_star(call, 0, condition) &&
				 ((IsA(right, Param) && right->paramkind == PARAM_SUBLINK) ||
				  is_from_star(call, 1, condition)))
		{
			CoalesceExpr *mark = makeNode(CoalesceExpr);

			mark->coalescetype = exprType(left);
			mark->args = list_make1(left);
			mark->location = -1;
			linitial(call->args) = mark;
			ignore_states(call);
		}
	}
}

/* Does a join with USING go by all columns that its sides have in common, as NATURAL does? */
static bool
is_natural(const JoinExpr *join, const Query *query)
{
	List	   *names = NIL;

	foreach_node(String, name, rt_fetch(join->rtindex, query->rtable)->eref->colnames)
	{
		if (list_member(names, name))
			return false;
		names = lappend(names, name);
	}
	return true;
}

/* Return the place of a join's condition on two labels of branches, or -1. */
static int
place_of_labels(const JoinExpr *join)
{
	List	   *conditions = make_ands_implicit((Expr *) join->quals);

	for (int i = 0; i < Min(list_length(join->usingClause), list_length(conditions)); i++)
	{
		if (strcmp(strVal(list_nth(join->usingClause, i)), CVG_LABEL_COLUMN) == 0 &&
			IsA(list_nth(conditions, i), OpExpr) &&
			list_nth_node(OpExpr, conditions, i)->inputcollid == CVG_LABEL_COLLATION)
			return i;
	}
	return -1;
}

/* Ignore the labels in a natural join, and the states unless it has no other condition. */
static void
join_rows(JoinExpr *join, const Query *query)
{
	int			labels = place_of_labels(join);

	if (labels >= 0 && join->isNatural && list_length(join->usingClause) == 1)
		join->quals = makeBoolConst(true, false);
	if (list_length(join->usingClause) < 2 || !is_andclause(join->quals))
		return;
	if (labels >= 0 && is_natural(join, query))
		lfirst(list_nth_cell(((BoolExpr *) join->quals)->args, labels)) =
			makeBoolConst(true, false);
	foreach_ptr(OpExpr, call, ((BoolExpr *) join->quals)->args)
	{
		if (compares_state((Node *) call) && is_natural(join, query))
			ignore_states(call);
	}
}

/* Is a row state the only one of these SortGroupClauses? */
static bool
is_lone_state(List *keys)
{
	return list_length(keys) == 1 &&
		linitial_node(SortGroupClause, keys)->eqop == state_operator("converge_internal", "=");
}

/* Make those of some SortGroupClauses that are row states tell them apart. */
static void
tell_states_apart(List *keys)
{
	foreach_node(SortGroupClause, key, keys)
	{
		bool		descends = key->sortop == state_operator("converge_internal", ">");

		if (key->eqop != state_operator("converge_internal", "="))
			continue;
		key->eqop = state_operator(CVG_SCHEMA, "=");
		key->sortop = state_operator(CVG_SCHEMA, descends ? "*>" : "*<");
	}
}

/* Exchange the operators in a part of a query, which is "arg".  A tree walker. */
static bool
adapt(Node *node, void *arg)
{
	if (node == NULL)
		return false;
	if (IsA(node, Query))
	{
		Query	   *query = (Query *) node;

		if (is_lone_state(query->groupClause) || is_lone_state(query->distinctClause))
			tell_states_apart(list_concat(list_concat_copy(query->groupClause, query->sortClause),
										  query->distinctClause));
		foreach_node(WindowClause, window, query->windowClause)
		{
			if (is_lone_state(window->partitionClause))
				tell_states_apart(window->partitionClause);
		}
		return query_tree_walker(query, adapt, query, QTW_IGNORE_JOINALIASES);
	}
	if (IsA(node, BoolExpr))
		compare_rows(node);
	else if (IsA(node, JoinExpr))
		join_rows((JoinExpr *) node, arg);
	else if (IsA(node, Aggref) && is_lone_state(((Aggref *) node)->aggdistinct))
		tell_states_apart(list_concat_copy(((Aggref *) node)->aggdistinct,
										   ((Aggref *) node)->aggorder));
	else if (IsA(node, SetOperationStmt) &&
			 is_lone_state(((SetOperationStmt *) node)->groupClauses))
		tell_states_apart(((SetOperationStmt *) node)->groupClauses);
	return expression_tree_walker(node, adapt, arg);
}

/* Choose the operators with which a query compares row states.  A step after parse analysis. */
void
cvg_whole_rows_analyzed(ParseState *pstate, Query *query)
{
	if (query->commandType == CMD_UTILITY)
		query = UtilityContainsQuery(query->utilityStmt);
	if (query != NULL && OidIsValid(cvg_row_state_oid()))
		(void) adapt((Node *) query, query);
}
