/*-------------------------------------------------------------------------
 *
 * column_lists.c
 *	  INSERT and COPY without a column list, on a table that has the column _converge.
 *
 * converge.replicate() may add the column _converge to a table, for the "row state": the
 * replication metadata of each row.  Applications do not know of that column.  src/steps.c calls
 * this file after parse analysis, and from the utility hook.
 *
 * Columns that were added after replicate() come after _converge.  Values given by position then
 * land one column too far to the left, and if one is null or an untyped parameter, nobody would
 * notice.  So we refuse an INSERT that gives _converge a value, unless the value is a row state, as
 * in a dump or when whole rows are copied; such a state is ignored.  DEFAULT is refused unless a
 * column list says that it is meant for _converge.  We check when the statement is analyzed,
 * because later the server has filled in the columns that were left out.
 *
 * Files and programs from before replicate() know nothing of _converge, so "COPY t FROM" and "COPY
 * t TO" mean all columns but that one: we add the column list.  A COPY whose own list names
 * _converge does include it.
 *
 * The same holds for the columns of a label (node/catalog/label_columns.h), except that an ORM may
 * name them in a column list with any value.  Nor may "*" put a label into another column.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "funcapi.h"
#include "node/catalog/label_columns.h"
#include "nodes/nodeFuncs.h"
#include "nodes/parsenodes.h"
#include "nodes/value.h"
#include "parser/analyze.h"
#include "parser/parser.h"
#include "parser/parsetree.h"
#include "schema/ddl/column_lists.h"
#include "schema/replicate/table_check.h"
#include "steps.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/* A search for one value in a raw parse tree. */
typedef struct ValueSearch
{
	int			location;		/* its position in the source text */
	bool		listed;			/* result: does its INSERT have a column list? */
} ValueSearch;

/*
 * Return a raw statement itself, or the statement inside PREPARE or EXPLAIN.  Returns NULL for a
 * kind that raw_expression_tree_walker() cannot handle.
 */
static Node *
statement_within(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_PrepareStmt:
			return ((PrepareStmt *) stmt)->query;
		case T_ExplainStmt:
			return ((ExplainStmt *) stmt)->query;
		case T_InsertStmt:
		case T_UpdateStmt:
		case T_DeleteStmt:
		case T_MergeStmt:
		case T_SelectStmt:
			return stmt;
		default:
			return NULL;
	}
}

/* Search a raw parse tree for the value in arg, a ValueSearch.  Returns whether it was found. */
static bool
find_value(Node *node, void *arg)
{
	ValueSearch *wanted = arg;
	bool		outer = wanted->listed;

	if (node == NULL)
		return false;
	if (exprLocation(node) == wanted->location)
		return true;
	if (IsA(node, InsertStmt))
		wanted->listed = ((InsertStmt *) node)->cols != NIL;
	else if (IsA(node, MergeWhenClause))
		wanted->listed = ((MergeWhenClause *) node)->targetList != NIL;
	if (raw_expression_tree_walker(node, find_value, arg))
		return true;
	wanted->listed = outer;
	return false;
}

/* The analyzed statement does not say, so its source text is parsed again. */
CvgColumnList
cvg_column_list_at(const char *source, int location)
{
	ValueSearch wanted = {location, true};

	foreach_node(RawStmt, raw, location >= 0 ? raw_parser(source, RAW_PARSE_DEFAULT) : NIL)
	{
		if (find_value(statement_within(raw->stmt), &wanted))
			return wanted.listed ? CVG_COLUMNS_LISTED : CVG_COLUMNS_BY_POSITION;
	}
	return CVG_COLUMNS_UNKNOWN;
}

/*
 * Is the expression that an INSERT assigns to _converge really meant for that column, rather than a
 * value that happens to be in its position?  source is the text of the statement, or NULL if the
 * statement has a value for every column, including _converge.
 */
static bool
is_meant_as_state(const Query *query, const Expr *expr, const char *source)
{
	const Var  *var = (const Var *) expr;
	const RangeTblEntry *values;

	if (IsA(expr, SetToDefault))
		return source == NULL ||
			cvg_column_list_at(source, exprLocation((const Node *) expr)) !=
			CVG_COLUMNS_BY_POSITION;

	/* a literal has passed the input function of row_state, but a null could be anything */
	if (IsA(expr, Const))
		return !((const Const *) expr)->constisnull;
	if (!IsA(expr, Var) || var->varlevelsup > 0)
		return !IsA(expr, Param) && !IsA(expr, CoerceViaIO);

	/* with several rows in VALUES, each row must pass */
	values = rt_fetch(var->varno, query->rtable);
	if (values->rtekind != RTE_VALUES)
		return true;
	foreach_node(List, row, values->values_lists)
	{
		if (!is_meant_as_state(query, list_nth(row, var->varattno - 1), source))
			return false;
	}
	return true;
}

/* Is this a column that pg_converge has added to its table? */
static bool
is_own_column(Form_pg_attribute att)
{
	return cvg_is_label_column(att) || cvg_is_row_id_column(att) ||
		(strcmp(NameStr(att->attname), CVG_STATE_COLUMN) == 0 &&
		 att->atttypid == cvg_row_state_oid());
}

/*
 * Raise the error for a value that was not meant for a column of ours.  "grown" says that one of
 * the user's columns comes after it.
 */
pg_noinline static void
refuse_positional_value(Relation rel, const char *column, bool grown)
{
	StringInfoData list;

	initStringInfo(&list);
	cvg_foreach_column(att, rel)
	{
		if (!is_own_column(att))
			appendStringInfo(&list, "%s%s", list.len > 0 ? ", " : "",
							 quote_identifier(NameStr(att->attname)));
	}
	ereport(ERROR,
			(errcode(ERRCODE_DATATYPE_MISMATCH),
			 errmsg("cannot insert a value into column \"%s\" of table \"%s\"",
					column, RelationGetRelationName(rel)),
			 grown ? errdetail("Columns that were added after the table was %s follow this "
							   "column, so values without a column list would go into the wrong "
							   "columns.",
							   strcmp(column, CVG_STATE_COLUMN) == 0 ? "replicated" : "split") :
			 errdetail("The column is maintained by pg_converge. "
					   "The statement might have more values than the table has other columns."),
			 errhint("Specify a column list, as in INSERT INTO %s (%s).",
					 quote_identifier(RelationGetRelationName(rel)), list.data)));
}

/* Does a raw parse tree have an INSERT without a column list into the table named arg? */
static bool
inserts_by_position(Node *node, void *arg)
{
	if (node == NULL)
		return false;
	if (IsA(node, InsertStmt) && ((InsertStmt *) node)->cols == NIL &&
		strcmp(((InsertStmt *) node)->relation->relname, arg) == 0)
		return true;
	if (IsA(node, MergeWhenClause) && ((MergeWhenClause *) node)->values != NIL &&
		((MergeWhenClause *) node)->targetList == NIL)
		return true;
	return raw_expression_tree_walker(node, inserts_by_position, arg);
}

/* Does the text of a statement show that its values for a table are given by position? */
static bool
is_positional(Relation rel, List *columns, List *targets, const char *source)
{
	/* most column lists differ from the table's first columns, which spares parsing again */
	for (int i = 0; i < Min(list_length(targets), list_length(columns)); i++)
	{
		if (list_nth_node(TargetEntry, targets, i)->resno !=
			((Form_pg_attribute) list_nth(columns, i))->attnum)
			return false;
	}
	foreach_node(RawStmt, raw, raw_parser(source, RAW_PARSE_DEFAULT))
	{
		if (inserts_by_position(statement_within(raw->stmt), RelationGetRelationName(rel)))
			return true;
	}
	return false;
}

/* Is a value of an INSERT taken from a column of labels? */
static bool
is_label_value(const Query *query, Node *value)
{
	Node	   *expr = strip_implicit_coercions(value);
	const Var  *var = (const Var *) expr;
	RangeTblEntry *from;
	TupleDesc	row;

	if (IsA(expr, FieldSelect) && ((FieldSelect *) expr)->resultcollid == CVG_LABEL_COLLATION)
		return (row = get_expr_result_tupdesc((Node *) ((FieldSelect *) expr)->arg, true)) &&
			cvg_is_label_column(TupleDescAttr(row, ((FieldSelect *) expr)->fieldnum - 1));
	if (!IsA(expr, Var) || var->varcollid != CVG_LABEL_COLLATION || var->varlevelsup > 0)
		return false;
	from = rt_fetch(var->varno, query->rtable);
	return strcmp(get_rte_attribute_name(from, var->varattno), CVG_LABEL_COLUMN) == 0;
}

/* Raise the error for a label that "*" has put into this column of a table. */
pg_noinline static void
refuse_stray_label(Oid relid, const char *column)
{
	ereport(ERROR,
			(errcode(ERRCODE_DATATYPE_MISMATCH),
			 errmsg("cannot insert a label into column \"%s\" of table \"%s\"", column,
					get_rel_name(relid)),
			 errdetail("\"*\" includes the column \"%s\", which was added when its table was "
					   "split.", CVG_LABEL_COLUMN),
			 errhint("Name the columns instead.")));
}

/*
 * ERROR if an INSERT puts a label into another column without naming it, or has a value for the
 * label only because it gives fewer values than the table has columns, by position.  The arguments
 * are those of check_state().
 */
static void
check_label(const Query *query, List *targets, const char *source)
{
	Oid			relid = rt_fetch(query->resultRelation, query->rtable)->relid;

	foreach_node(TargetEntry, entry, targets)
	{
		Relation	rel;
		List	   *columns;

		if (entry->resname == NULL || strcmp(entry->resname, CVG_LABEL_COLUMN) != 0)
		{
			if (is_label_value(query, (Node *) entry->expr) && !strstr(source, CVG_LABEL_COLUMN))
				refuse_stray_label(relid, entry->resname);
			continue;
		}
		rel = table_open(relid, NoLock);
		columns = cvg_live_columns(rel);
		while (columns != NIL && is_own_column(llast(columns)))
			columns = list_delete_last(columns);
		if (list_length(targets) < list_length(columns) &&
			cvg_is_label_column(TupleDescAttr(RelationGetDescr(rel), entry->resno - 1)) &&
			is_positional(rel, columns, targets, source))
			refuse_positional_value(rel, CVG_LABEL_COLUMN, true);
		table_close(rel, NoLock);
	}
}

/*
 * ERROR if an INSERT, or the INSERT action of a MERGE, puts a value into _converge by mistake.
 * "targets" is its target list, and source the text of the statement.
 */
static void
check_state(const Query *query, List *targets, const char *source)
{
	Oid			relid = rt_fetch(query->resultRelation, query->rtable)->relid;
	AttrNumber	state = get_attnum(relid, CVG_STATE_COLUMN);
	TargetEntry *entry = get_tle_by_resno(targets, state);
	Relation	rel;
	List	   *columns;
	bool		grown;			/* one of the user's columns comes after ours */
	bool		converted;

	if (entry == NULL)
		return;
	rel = table_open(relid, NoLock);
	columns = cvg_live_columns(rel);
	grown = ((Form_pg_attribute) llast(columns))->attnum > state;
	/* a value that the server has converted from another type was meant for another column */
	converted = IsA(entry->expr, CoerceViaIO) &&
		((CoerceViaIO *) entry->expr)->coerceformat == COERCE_IMPLICIT_CAST;

	/* the last test makes sure that the column is ours, by its type */
	if ((grown || converted) &&
		!is_meant_as_state(query, entry->expr,
						   list_length(targets) == list_length(columns) ? NULL : source) &&
		cvg_check_state_column(rel) == state)
		refuse_positional_value(rel, CVG_STATE_COLUMN, grown);
	table_close(rel, NoLock);
}

/* Do both of these checks. */
static void
check_insert(const Query *query, List *targets, const char *source)
{
	check_state(query, targets, source);
	check_label(query, targets, source);
}

/* Apply check_insert() to each INSERT in a query, including those of MERGE and WITH. */
static void
check_query(const Query *query, const char *source)
{
	if (query->commandType == CMD_INSERT)
		check_insert(query, query->targetList, source);
	foreach_node(MergeAction, action, query->mergeActionList)
	{
		if (action->commandType == CMD_INSERT)
			check_insert(query, action->targetList, source);
	}
	foreach_node(CommonTableExpr, cte, query->cteList)
	{
		if (IsA(cte->ctequery, Query))
			check_query((const Query *) cte->ctequery, source);
	}
}

/* Refuse a query that inserts a value into _converge by mistake.  A step after parse analysis. */
void
cvg_column_lists_analyzed(ParseState *pstate, Query *query)
{
	check_query(query, pstate->p_sourcetext);
}

/* ----------------------------------------------------------------
 *		COPY
 * ----------------------------------------------------------------
 */

/*
 * Return the column list (of String) to add to a COPY that has none: all columns that it would
 * copy, except _converge.  Returns NIL for any other statement, and if the table has no such
 * column.
 */
static List *
missing_column_list(Node *stmt)
{
	CopyStmt   *copy = (CopyStmt *) stmt;
	List	   *columns = NIL;
	bool		replicated = false;
	Oid			relid;
	Relation	rel;

	if (!IsA(stmt, CopyStmt) || copy->relation == NULL || copy->attlist != NIL ||
		!OidIsValid(cvg_row_state_oid()))
		return NIL;
	relid = RangeVarGetRelid(copy->relation, AccessShareLock, true);
	if (get_rel_relkind(relid) != RELKIND_RELATION &&
		get_rel_relkind(relid) != RELKIND_PARTITIONED_TABLE)
		return NIL;				/* if it is missing, COPY itself says so */
	rel = table_open(relid, NoLock);
	cvg_foreach_column(att, rel)
	{
		if (att->attgenerated)
			continue;
		if (is_own_column(att))
			replicated = true;
		else
			columns = lappend(columns, makeString(pstrdup(NameStr(att->attname))));
	}
	table_close(rel, NoLock);
	return replicated ? columns : NIL;
}

/* Run a statement; give a COPY a column list without _converge first.  A utility hook step. */
void
cvg_copy_utility(CvgUtility *u)
{
	List	   *columns = missing_column_list(u->statement->utilityStmt);

	if (columns != NIL)
	{
		/* the tree may be cached, and is then read-only */
		u->statement = copyObject(u->statement);
		((CopyStmt *) u->statement->utilityStmt)->attlist = columns;
	}
	cvg_utility_go_on(u);
}
