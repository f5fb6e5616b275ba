/*-------------------------------------------------------------------------
 *
 * alter_type_using.c
 *	  Recording how ALTER COLUMN TYPE has converted a column, and repeating that conversion.
 *
 * Nodes run a DDL command one after another.  A value that arrives from a node that still has the
 * old type must be converted here just as the command will convert it there.  So our event trigger
 * (schema/ddl/ddl.c) examines each conversion before it runs, history.c stores it, and translate.c
 * repeats it on incoming values.
 *
 * A single cast need not be stored, unless it is hidden or depends on settings such as the time
 * zone.  Any other conversion is stored in converge.column_history.derived as five lines of text:
 * the old type (its "form", a name that is alike on all nodes), the session's values of the three
 * settings below, and the USING expression, in which $1 stands for the old value.  The expression
 * rounds as the new type does, but sets no limit on the size: a late value that is too large may
 * fit once the column is wider again.
 *
 * cvg_codec_enter() pins the settings that affect the text of values, such as DateStyle, so that it
 * is the same on all nodes; cvg_codec_leave() restores them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_proc.h"
#include "catalog/pg_type.h"
#include "node/catalog/replicated.h"
#include "node/catalog/versions.h"
#include "node/sql/sql.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/optimizer.h"
#include "parser/parse_coerce.h"
#include "parser/parse_collate.h"
#include "parser/parse_expr.h"
#include "parser/parse_param.h"
#include "parser/parse_relation.h"
#include "parser/parse_type.h"
#include "parser/parser.h"
#include "storage/history/alter_type_using.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/value/typeform.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/numeric.h"
#include "utils/rel.h"
#include "utils/ruleutils.h"

/* The settings that are stored with a conversion, in the order of their lines. */
static const char *const setting_names[] = {"TimeZone", "DateStyle", "IntervalStyle"};

/* The conversion of one column by the current command. */
typedef struct Conversion
{
	Oid			relid;
	AttrNumber	attnum;
	bool		anew;			/* it computes new values, rather than only changing their type */
	char	   *text;			/* in the stored form */
} Conversion;

/* The conversions (Conversion *) of the current command, and the memory that holds them. */
static List *conversions = NIL;
static MemoryContext conversions_mcxt = NULL;

void
cvg_using_forget(void)
{
	conversions = NIL;
	if (conversions_mcxt != NULL)
		MemoryContextReset(conversions_mcxt);
}

char *
cvg_using_text(Oid relid, AttrNumber attnum, bool *anew)
{
	*anew = false;
	foreach_ptr(Conversion, item, conversions)
	{
		if (item->relid == relid && item->attnum == attnum)
		{
			*anew = item->anew;
			return item->text;
		}
	}
	return NULL;
}

/* ----------------------------------------------------------------
 *		Examining a command
 * ----------------------------------------------------------------
 */

/*
 * Return a modifier for the base type that rounds as a type and its modifier do, but refuses
 * nothing; -1 if they do not round.
 */
static int32
rounding_of(Oid type, int32 typmod)
{
	Oid			base = getBaseTypeAndTypmod(type, &typmod);
	Oid			element = type_is_array(base) ? get_element_type(base) : base;

	if (typmod < 0)
		return -1;

	/* as in numeric.c, the precision is in the upper half */
	if (element == NUMERICOID)
		return ((NUMERIC_MAX_PRECISION << 16) | ((typmod - VARHDRSZ) & 0xffff)) + VARHDRSZ;
	return TypeCategory(element) == TYPCATEGORY_DATETIME || element == INTERVALOID ? typmod : -1;
}

bool
cvg_cast_keeps_text(Oid from, Oid to)
{
	if (to == TEXTOID || to == VARCHAROID)
		return cvg_is_integer_type(from) || from == UUIDOID || from == TEXTOID ||
			from == VARCHAROID;
	return cvg_is_integer_type(from) && cvg_is_integer_type(to);
}

bool
cvg_conversion_is_hidden(Oid relid, const AlterTableCmd *cmd)
{
	const ColumnDef *def = castNode(ColumnDef, cmd->def);
	AttrNumber	attnum = get_attnum(relid, cmd->name);
	int			npast;
	CvgPastColumn *past;
	CvgStamp	had_since = PG_INT64_MAX;
	Oid			type,
				old_type,
				collation;
	int32		typmod,
				old_typmod;

	if (attnum <= 0 || get_attgenerated(relid, attnum) || !cvg_registration_find(relid, NULL) ||
		!OidIsValid(LookupTypeNameOid(NULL, def->typeName, true)))
		return false;
	typenameTypeIdAndMod(NULL, def->typeName, &type, &typmod);
	get_atttypetypmodcoll(relid, attnum, &old_type, &old_typmod, &collation);
	if (rounding_of(type, typmod) >= 0 &&
		(getBaseType(type) != getBaseType(old_type) ||
		 rounding_of(type, typmod) != rounding_of(old_type, old_typmod)))
		return true;
	for (Node *n = def->raw_default; n != NULL && IsA(n, TypeCast); n = ((TypeCast *) n)->arg)
	{
		if (((TypeCast *) n)->typeName->typmods != NIL)
			return true;
	}

	past = cvg_history_columns(relid, &npast);
	for (const CvgPastColumn *p = past; p < past + npast; p++)
	{
		if (p->attnum == attnum && cvg_type_same(p->type_name, cvg_type_form(type)))
			had_since = Min(had_since, p->since);
	}
	for (const CvgPastColumn *p = past; type != old_type && p < past + npast; p++)
	{
		Oid			between = p->attnum == attnum && p->since > had_since ?
			cvg_type_of_form(p->type_name) : getBaseType(type);

		if (between != getBaseType(type) && !cvg_cast_keeps_text(getBaseType(type), between))
			return true;
	}
	return false;
}

/*
 * Might a function return different results on different nodes, given the same settings?  A
 * built-in stable function that takes a date, a time or a value of any type is assumed only to
 * convert that value, using settings that we store.  Other stable functions, including all those of
 * users, may depend on the session, the transaction or the server.
 */
static bool
function_differs_by_node(Oid function, void *context)
{
	Oid		   *types;
	int			n;

	if (func_volatile(function) == PROVOLATILE_IMMUTABLE)
		return false;
	if (func_volatile(function) == PROVOLATILE_VOLATILE ||
		get_func_namespace(function) != PG_CATALOG_NAMESPACE || function == F_AGE_TIMESTAMP ||
		function == F_AGE_TIMESTAMPTZ)
		return true;
	(void) get_func_signature(function, &types, &n);
	for (int i = 0; i < n; i++)
	{
		TYPCATEGORY category = TypeCategory(types[i]);

		if (category == TYPCATEGORY_DATETIME || category == TYPCATEGORY_TIMESPAN ||
			category == TYPCATEGORY_PSEUDOTYPE)
			return false;
	}
	return true;
}

bool
cvg_differs_by_node(Node *node, void *context)
{
	if (node == NULL)
		return false;
	return IsA(node, SQLValueFunction) || IsA(node, NextValueExpr) ||
		check_functions_in_node(node, function_differs_by_node, NULL) ||
		expression_tree_walker(node, cvg_differs_by_node, context);
}

Node *
cvg_parse_expression(const char *text)
{
	RawStmt    *raw = linitial_node(RawStmt, raw_parser(text, RAW_PARSE_PLPGSQL_EXPR));

	return linitial_node(ResTarget, castNode(SelectStmt, raw->stmt)->targetList)->val;
}

Node *
cvg_make_param(int id, Oid type, int32 typmod, Oid collation)
{
	Param	   *param = makeNode(Param);

	param->paramkind = PARAM_EXTERN;
	param->paramid = id;
	param->paramtype = type;
	param->paramtypmod = typmod;
	param->paramcollid = collation;
	param->location = -1;
	return (Node *) param;
}

/*
 * Return how many casts to another base type an expression applies to a column, or -1 if the
 * expression is anything but a column with casts.
 */
static int
count_casts(Node *expr)
{
	int			n = 0;

	while (!IsA(expr, Var))
	{
		Oid			type = getBaseType(exprType(expr));

		if (IsA(expr, RelabelType))
			expr = (Node *) ((RelabelType *) expr)->arg;
		else if (IsA(expr, CoerceViaIO))
			expr = (Node *) ((CoerceViaIO *) expr)->arg;
		else if (IsA(expr, ArrayCoerceExpr))
			expr = (Node *) ((ArrayCoerceExpr *) expr)->arg;
		else if (IsA(expr, CoerceToDomain))
			expr = (Node *) ((CoerceToDomain *) expr)->arg;
		else if (IsA(expr, CollateExpr))
			expr = (Node *) ((CollateExpr *) expr)->arg;
		else if (IsA(expr, FuncExpr) && ((FuncExpr *) expr)->args != NIL &&
				 (((FuncExpr *) expr)->funcformat == COERCE_EXPLICIT_CAST ||
				  ((FuncExpr *) expr)->funcformat == COERCE_IMPLICIT_CAST))
			expr = linitial(((FuncExpr *) expr)->args);
		else
			return -1;
		n += type != getBaseType(exprType(expr));
	}
	return n;
}

/* Does an expression refer to any column other than attnum? */
static bool
uses_other_columns(Node *expr, AttrNumber attnum)
{
	Bitmapset  *columns = NULL;

	pull_varattnos(expr, 1, &columns);
	columns = bms_del_member(columns, attnum - FirstLowInvalidHeapAttributeNumber);
	return !bms_is_empty(columns);
}

/* Return a copy of an expression in which the column is replaced with $1.  A tree mutator. */
static Node *
replace_column(Node *node, void *context)
{
	if (node != NULL && IsA(node, Var))
		return cvg_make_param(1, exprType(node), exprTypmod(node), exprCollation(node));
	return expression_tree_mutator(node, replace_column, context);
}

/*
 * Return the analyzed USING expression of a column, without the cast to the new type.  If there is
 * no USING clause, that is the column itself.
 */
static Node *
analyze_using(Relation rel, AttrNumber attnum, const ColumnDef *def, ParseState *pstate)
{
	Form_pg_attribute att = TupleDescAttr(RelationGetDescr(rel), attnum - 1);
	ParseNamespaceItem *item = addRangeTableEntryForRelation(pstate, rel, AccessShareLock, NULL,
															 false, true);
	Node	   *expr;

	addNSItemToQuery(pstate, item, false, true, true);
	if (def->raw_default == NULL)
		return (Node *) makeVar(1, attnum, att->atttypid, att->atttypmod, att->attcollation, 0);
	expr = transformExpr(pstate, copyObject(def->raw_default), EXPR_KIND_ALTER_COL_TRANSFORM);
	assign_expr_collations(pstate, expr);
	return expr;
}

/* Raise the error for a conversion whose results would differ between nodes. */
pg_noinline static void
refuse_using(Relation rel, const char *column, const char *detail)
{
	ereport(ERROR,
			(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
			 errmsg("column \"%s\" of table \"%s\" would get different values on each node",
					column, RelationGetRelationName(rel)),
			 errdetail("%s", detail),
			 errhint("Add a new column on every node, fill it with an UPDATE on one node, "
					 "and then drop the old column.")));
}

/* Return the stored form of a conversion; see the head of this file. */
static char *
encode_conversion(Relation rel, AttrNumber attnum, Node *expr)
{
	CvgSlice	type = cvg_type_form(TupleDescAttr(RelationGetDescr(rel), attnum - 1)->atttypid);
	StringInfoData text;
	int			nest;

	initStringInfo(&text);
	appendBinaryStringInfo(&text, (const char *) type.data, type.len);
	for (int i = 0; i < lengthof(setting_names); i++)
		appendStringInfo(&text, "\n%s", GetConfigOption(setting_names[i], false, false));
	nest = cvg_codec_enter();
	appendStringInfo(&text, "\n%s",
					 deparse_expression(replace_column(expr, NULL), NIL, false, false));
	cvg_codec_leave(nest);
	return text.data;
}

/* Check the conversion of an existing column, and add it to "conversions" if it must be stored. */
static void
examine_conversion(Relation rel, AttrNumber attnum, const AlterTableCmd *cmd, bool anew)
{
	const ColumnDef *def = castNode(ColumnDef, cmd->def);
	ParseState *pstate = make_parsestate(NULL);
	Node	   *expr = analyze_using(rel, attnum, def, pstate);
	Node	   *converted;
	MemoryContext old;
	Conversion *item;
	int32		typmod;
	Oid			type;
	int			casts;
	bool		is_one_cast;

	typenameTypeIdAndMod(pstate, def->typeName, &type, &typmod);
	converted = coerce_to_target_type(pstate, expr, exprType(expr), type, typmod,
									  COERCION_ASSIGNMENT, COERCE_IMPLICIT_CAST, -1);
	if (converted == NULL)
		return;					/* the server will report that */
	casts = count_casts(converted);

	if (!cvg_is_only_member(cvg_db()))
	{
		if (uses_other_columns(expr, attnum))
			refuse_using(rel, cmd->name,
						 "It would be computed from other columns, "
						 "which are missing from the changes of nodes that are not migrated yet.");
		if (casts < 0 && cvg_differs_by_node(expr, NULL))
			refuse_using(rel, cmd->name,
						 "The expression depends on the node, the session, or the time.");
	}

	/* one immutable cast needs no record, and the use of other columns cannot be repeated */
	is_one_cast = (casts == 0 || casts == 1) && !contain_mutable_functions(converted);
	if ((is_one_cast && !anew) || uses_other_columns(expr, attnum))
		return;
	if (rounding_of(type, typmod) >= 0)
		expr = coerce_to_target_type(pstate, expr, exprType(expr), getBaseType(type),
									 rounding_of(type, typmod), COERCION_EXPLICIT,
									 COERCE_EXPLICIT_CAST, -1);
	if (conversions_mcxt == NULL)
		conversions_mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge USING",
												 ALLOCSET_SMALL_SIZES);
	old = MemoryContextSwitchTo(conversions_mcxt);
	item = palloc(sizeof(Conversion));
	item->relid = RelationGetRelid(rel);
	item->attnum = attnum;
	/* casts that end at the original type may change values, and nothing else would show it */
	item->anew = anew || casts < 0 ||
		(casts > 1 && type == get_atttype(RelationGetRelid(rel), attnum));
	item->text = psprintf("%s%s", encode_conversion(rel, attnum, expr),
						  is_one_cast ? CVG_ONLY_CAST : "");
	conversions = lappend(conversions, item);
	MemoryContextSwitchTo(old);
}

void
cvg_using_examine(Oid relid, const AlterTableCmd *cmd, bool anew)
{
	Relation	rel = table_open(relid, NoLock);
	AttrNumber	attnum = get_attnum(relid, cmd->name);

	Assert(cmd->subtype == AT_AlterColumnType);
	Assert(CheckRelationLockedByMe(rel, AccessExclusiveLock, false));

	if (attnum > 0)
		examine_conversion(rel, attnum, cmd, anew);
	table_close(rel, NoLock);
}

/* ----------------------------------------------------------------
 *		Repeating a conversion
 * ----------------------------------------------------------------
 */

/* Return the rest of a stored conversion after its first n lines.  ERROR if it has too few. */
static const char *
after_lines(const char *text, int n)
{
	while (n-- > 0 && (text = strchr(text, '\n')) != NULL)
		text++;
	if (text == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("could not find the conversion that ALTER COLUMN TYPE applied to a "
						"column")));
	return text;
}

/* Does a raw expression compare values by their order?  A tree walker; context is not used. */
static bool
uses_order(Node *node, void *context)
{
	const char *op = node != NULL && IsA(node, A_Expr) ? strVal(llast(((A_Expr *) node)->name)) :
														 "";

	return node != NULL &&
		(IsA(node, MinMaxExpr) || (strpbrk(op, "<>") != NULL && strcmp(op, "<>") != 0) ||
		 raw_expression_tree_walker(node, uses_order, context));
}

/*
 * Replace the types in a raw expression that have been dropped by text, as cvg_former_type() does.
 * A tree walker; context is not used.
 */
static bool
replace_dropped_types(Node *node, void *context)
{
	if (node != NULL && IsA(node, TypeName) &&
		!OidIsValid(LookupTypeNameOid(NULL, (TypeName *) node, true)))
		((TypeName *) node)->names = SystemTypeName("text")->names;
	return node != NULL && raw_expression_tree_walker(node, replace_dropped_types, context);
}

/* Return the analyzed expression of a stored conversion, with $1 for the old value. */
static Node *
parse_using(const char *text)
{
	ParseState *pstate = make_parsestate(NULL);
	Oid			takes = cvg_former_type(cvg_slice(text, strcspn(text, "\n")));
	int			nest = cvg_codec_enter();
	Node	   *expr = cvg_parse_expression(after_lines(text, 1 + lengthof(setting_names)));

	/* the labels of a dropped enum are equal as texts are, but they were in another order */
	if (!uses_order(expr, NULL))
		(void) replace_dropped_types(expr, NULL);
	setup_parse_fixed_parameters(pstate, &takes, 1);
	expr = transformExpr(pstate, expr, EXPR_KIND_ALTER_COL_TRANSFORM);
	assign_expr_collations(pstate, expr);
	cvg_codec_leave(nest);
	return expr;
}

/* Is a function volatile, or not built in?  A peer must not make us call such a function. */
static bool
is_unsafe_function(Oid function, void *context)
{
	return get_func_namespace(function) != PG_CATALOG_NAMESPACE ||
		func_volatile(function) == PROVOLATILE_VOLATILE;
}

bool
cvg_calls_unsafe_function(Node *node, void *context)
{
	return node != NULL &&
		(check_functions_in_node(node, is_unsafe_function, NULL) ||
		 expression_tree_walker(node, cvg_calls_unsafe_function, context));
}

char *
cvg_using_of_peer(const char *text)
{
	return pstrdup(cvg_calls_unsafe_function(parse_using(text), NULL) ? "?" : text);
}

/* Return a copy of an expression with "value" in place of each $1.  A tree mutator. */
static Node *
replace_param(Node *node, void *value)
{
	return node != NULL && IsA(node, Param) ? copyObject(value) :
											  expression_tree_mutator(node, replace_param, value);
}

/* Return an expression cast to a type, if need be through text, as in a PL/pgSQL assignment. */
static Node *
coerce_to(Node *value, Oid type, int32 typmod)
{
	return coerce_to_target_type(NULL, value, exprType(value), type, typmod, COERCION_PLPGSQL,
								 COERCE_IMPLICIT_CAST, -1);
}

Node *
cvg_using_apply(const CvgPastColumn *step, Node *value, const char **settings)
{
	Oid			takes = cvg_former_type(cvg_slice(step->derived, strcspn(step->derived, "\n")));
	Oid			gives = cvg_former_type(step->type_name);

	*settings = after_lines(step->derived, 1);
	value = coerce_to(value, takes, -1);
	return value != NULL ? coerce_to(replace_param(parse_using(step->derived), value), gives, -1) :
						   NULL;
}

int
cvg_using_enter(const char *settings)
{
	int			nest = cvg_codec_enter();

	for (int i = 0; settings != NULL && i < lengthof(setting_names); i++)
	{
		size_t		len = strcspn(settings, "\n");

		cvg_pin_setting(&nest, false, setting_names[i], pnstrdup(settings, len));
		settings += len + 1;
	}
	return nest;
}
