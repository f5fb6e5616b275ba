/*-------------------------------------------------------------------------
 *
 * stars.c
 *	  Leaving the column _converge out of a "*" that feeds an INSERT or MERGE.
 *
 * On one server, the source of INSERT INTO item SELECT * FROM staging has no such column.  So after
 * parse analysis we take a row state out of the values, and move the later ones one column to the
 * left.  A state stays if the statement names it, or if it lands in a column for states.
 *
 * The server has no hook before the analysis.  So a statement still fails if the state is one value
 * too many, or if a value cannot be assigned to the column in which it has landed first
 * (types/row_state.sql has casts for the usual types).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "funcapi.h"
#include "node/catalog/meta.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "parser/parse_coerce.h"
#include "parser/parse_collate.h"
#include "parser/parsetree.h"
#include "schema/ddl/column_lists.h"
#include "steps.h"
#include "tcop/utility.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* An INSERT, or the INSERT action of a MERGE. */
typedef struct Insert
{
	ParseState *pstate;
	Query	   *query;
	List	   *targets;		/* of TargetEntry: a column and its value */
	RangeTblEntry *select;		/* the SELECT that gives the values, or NULL */
	RangeTblEntry *rows;		/* or else their VALUES, if that has several rows */
} Insert;

/* Return the number of values that an INSERT has. */
static inline int
count_values(const Insert *insert)
{
	return list_length(insert->targets);
}

/* Return value i as the statement has written it.  "row" counts in a VALUES with several. */
static Node *
written_value(const Insert *insert, int row, int i)
{
	if (insert->select != NULL)
		return (Node *) list_nth_node(TargetEntry, insert->select->subquery->targetList, i)->expr;
	return strip_implicit_coercions(insert->rows != NULL ?
									list_nth(list_nth(insert->rows->values_lists, row), i) :
									(Node *) list_nth_node(TargetEntry, insert->targets, i)->expr);
}

/* Return the name of the column or field that value i is taken from, or NULL. */
static const char *
source_name(const Insert *insert, int row, int i)
{
	Node	   *value = written_value(insert, row, i);
	TupleDesc	fields;

	if (insert->select != NULL)
		return list_nth_node(TargetEntry, insert->select->subquery->targetList, i)->resname;
	if (IsA(value, Var) && ((Var *) value)->varlevelsup == 0)
		return get_rte_attribute_name(rt_fetch(((Var *) value)->varno, insert->query->rtable),
									  ((Var *) value)->varattno);
	fields = IsA(value, FieldSelect) ?
		get_expr_result_tupdesc((Node *) ((FieldSelect *) value)->arg, true) : NULL;
	return fields == NULL ? NULL :
		NameStr(TupleDescAttr(fields, ((FieldSelect *) value)->fieldnum - 1)->attname);
}

/* Is value i a column _converge that a "*" has brought?  It then shares its place in the text. */
static bool
is_state_from_star(const Insert *insert, int row, int i)
{
	Node	   *value = written_value(insert, row, i);
	const char *name;
	int			place;

	if (exprType(value) != cvg_row_state_oid() || (name = source_name(insert, row, i)) == NULL ||
		strcmp(name, CVG_STATE_COLUMN) != 0)
		return false;
	place = exprLocation(value);	/* -1 for all columns of TABLE t */
	return (i > 0 && exprLocation(written_value(insert, row, i - 1)) == place) ||
		(i + 1 < count_values(insert) && exprLocation(written_value(insert, row, i + 1)) == place);
}

/* Raise the error for value i, a state that cannot be left out. */
pg_noreturn static void
refuse_star(const Insert *insert, int i)
{
	ereport(ERROR,
			(errcode(ERRCODE_DATATYPE_MISMATCH),
			 errmsg("cannot insert a row state into column \"%s\" of table \"%s\"",
					list_nth_node(TargetEntry, insert->targets, i)->resname,
					get_rel_name(rt_fetch(insert->query->resultRelation,
										  insert->query->rtable)->relid)),
			 errdetail("\"*\" includes the column \"%s\", which was added when its table became "
					   "replicated.", CVG_STATE_COLUMN),
			 errhint("Name the columns instead.")));
}

/* Return value i, converted for the column of another entry; NULL if that is not possible. */
static Expr *
moved_value(const Insert *insert, int i, const TargetEntry *to)
{
	Node	   *from = (Node *) list_nth_node(TargetEntry, insert->targets, i)->expr;
	Node	   *value = written_value(insert, 0, i);
	Oid			type;
	int32		typmod;
	Oid			collation;

	get_atttypetypmodcoll(rt_fetch(insert->query->resultRelation, insert->query->rtable)->relid,
						  to->resno, &type, &typmod, &collation);
	if (IsA(value, SetToDefault))
		return memcpy(palloc_object(SetToDefault),
					  &(SetToDefault) {{T_SetToDefault}, type, typmod, collation,
					  exprLocation(value)}, sizeof(SetToDefault));

	/* except for a literal, the value of a SELECT is a reference to its column */
	if (insert->select != NULL && exprType(value) != UNKNOWNOID)
		value = strip_implicit_coercions(from);

	/* in VALUES, a literal has been read as a value of the wrong column */
	if (insert->select == NULL && IsA(value, Const) &&
		exprType(value) == getBaseType(exprType(from)))
	{
		if (((Const *) value)->constisnull)
			value = (Node *) makeNullConst(getBaseType(type), -1, collation);
		else if (TypeCategory(exprType(value)) != TypeCategory(type))
			return NULL;
	}
	value = coerce_to_target_type(insert->pstate, value, exprType(value), type, typmod,
								  COERCION_ASSIGNMENT, COERCE_IMPLICIT_CAST, -1);
	assign_expr_collations(insert->pstate, value);
	return (Expr *) value;
}

/* Does an entry assign only an element or a field of its column? */
static bool
assigns_part(const TargetEntry *entry)
{
	Node	   *value = strip_implicit_coercions((Node *) entry->expr);

	return IsA(value, FieldStore) ||
		(IsA(value, SubscriptingRef) && ((SubscriptingRef *) value)->refassgnexpr != NULL);
}

/*
 * Is value i a state that is to be left out, now that it would land in the column of "to"?  ERROR
 * if only some rows of a VALUES have one.
 */
static bool
is_stray_state(const Insert *insert, int i, const TargetEntry *to)
{
	int			nrows = insert->rows != NULL ? list_length(insert->rows->values_lists) : 1;
	int			nstates = 0;

	for (int row = 0; row < nrows; row++)
		nstates += is_state_from_star(insert, row, i);
	if (likely(nstates == 0) || exprType((Node *) to->expr) == cvg_row_state_oid())
		return false;
	if (nstates < nrows)
		refuse_star(insert, i);
	return true;
}

/* Return the entries of an INSERT without the states that a "*" has put into other columns. */
static List *
without_states(const Insert *insert)
{
	List	   *kept = NIL;
	int			first = -1;		/* the first state that is left out */

	for (int i = 0; i < count_values(insert); i++)
	{
		TargetEntry *to = list_nth(insert->targets, first < 0 ? i : list_length(kept));

		if (is_stray_state(insert, i, to))
		{
			if (first < 0)
				kept = list_truncate(list_copy(insert->targets), first = i);
		}
		else if (first >= 0)
		{
			to = flatCopyTargetEntry(to);
			if (insert->rows != NULL || assigns_part(list_nth(insert->targets, i)) ||
				assigns_part(to) || (to->expr = moved_value(insert, i, to)) == NULL)
				refuse_star(insert, first);
			kept = lappend(kept, to);
		}
	}
	if (likely(first < 0))
		return insert->targets;
	if (cvg_column_list_at(insert->pstate->p_sourcetext,
						   exprLocation(written_value(insert, 0, first))) == CVG_COLUMNS_LISTED)
		ereport(ERROR,
				(errcode(ERRCODE_SYNTAX_ERROR),
				 errmsg("INSERT has more target columns than expressions"),
				 errdetail("\"*\" leaves out the column \"%s\".", CVG_STATE_COLUMN)));
	return kept;
}

/* Leave the states out of each INSERT in a query, including those of MERGE and WITH. */
static void
adapt_query(ParseState *pstate, Query *query)
{
	if (query->commandType == CMD_INSERT)
	{
		Insert		insert = {pstate, query, query->targetList};

		foreach_node(RangeTblRef, from, query->jointree->fromlist)
		{
			RangeTblEntry *entry = rt_fetch(from->rtindex, query->rtable);

			insert.select = entry->rtekind == RTE_SUBQUERY ? entry : NULL;
			insert.rows = entry->rtekind == RTE_VALUES ? entry : NULL;
		}
		query->targetList = without_states(&insert);
	}
	foreach_node(MergeAction, action, query->mergeActionList)
	{
		if (action->commandType == CMD_INSERT)
			action->targetList = without_states(&(Insert) {pstate, query, action->targetList});
	}
	foreach_node(CommonTableExpr, cte, query->cteList)
	{
		if (IsA(cte->ctequery, Query))
			adapt_query(pstate, (Query *) cte->ctequery);
	}
}

/* Keep a "*" from inserting row states into the user's columns.  A step after parse analysis. */
void
cvg_stars_analyzed(ParseState *pstate, Query *query)
{
	if (query->commandType == CMD_UTILITY)
		query = UtilityContainsQuery(query->utilityStmt);
	if (query != NULL && pstate->p_sourcetext != NULL &&
		(query->commandType != CMD_SELECT || query->hasModifyingCTE) &&
		OidIsValid(cvg_row_state_oid()))
		adapt_query(pstate, query);
}
