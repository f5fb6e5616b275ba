/*-------------------------------------------------------------------------
 *
 * derived.c
 *	  Defaults that give each row its own value, the same on every node.
 *
 * Each node adds a column separately, at a different time, so now() and gen_random_uuid() would give the
 * existing rows different values everywhere.  Instead, these rows get what they would have got if the
 * column had existed when they were inserted: now() is the time of the row's birth, and random values are
 * a hash of the birth, the key and the column's name, which all nodes know.  A row that arrives later from
 * a node without the column gets its value in the same way.  The default is kept as SQL in
 * converge.column_history, because a migration may drop it again at once.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include <xxhash.h>

#include "catalog/heap.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_proc.h"
#include "catalog/pg_type.h"
#include "core/row/rowstate.h"
#include "executor/executor.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/optimizer.h"
#include "parser/parse_coerce.h"
#include "parser/parse_node.h"
#include "parser/parser.h"
#include "past/derived.h"
#include "rewrite/rewriteHandler.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/ruleutils.h"
#include "utils/timestamp.h"
#include "utils/uuid.h"

/* since 17, random() is overloaded */
#ifndef F_RANDOM
#define F_RANDOM	F_RANDOM_
#endif

/* What replaces a call of a function whose result differs between nodes. */
typedef enum Source
{
	FROM_TIME,
	FROM_CHANCE,
	FROM_CHANCE_UUID,			/* version 4 */
	FROM_TIME_UUID				/* version 7 */
} Source;

#define MAX_SOURCES		16

struct CvgDerived
{
	CvgSlice	name;
	int			nsources;
	Source		sources[MAX_SOURCES];
	ParamListInfo params;		/* by source */
	ExprContext *econtext;
	ExprState  *expr;
};

char *
cvg_derived_text(Relation rel, AttrNumber attnum)
{
	Node	   *expr;
	int			nest;
	char	   *text;

	if (TupleDescAttr(RelationGetDescr(rel), attnum - 1)->attgenerated != '\0')
		return NULL;
	expr = build_column_default(rel, attnum);
	if (expr == NULL || !contain_mutable_functions(expr))
		return NULL;
	if (IsA(expr, NextValueExpr))	/* of an identity column */
	{
		Oid			sequence = ((NextValueExpr *) expr)->seqid;
		char	   *schema = get_namespace_name(get_rel_namespace(sequence));

		text = quote_qualified_identifier(schema, get_rel_name(sequence));
		return psprintf("nextval(%s)", quote_literal_cstr(text));
	}
	nest = cvg_codec_enter();
	text = deparse_expression(expr, NIL, false, false);
	cvg_codec_leave(nest);
	return text;
}

/* ----------------------------------------------------------------
 *		Preparing
 * ----------------------------------------------------------------
 */

static Node *
add_source(CvgDerived *derived, Source source, Oid type)
{
	Param	   *param = makeNode(Param);

	if (derived->nsources == MAX_SOURCES)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("default of column \"%.*s\" has more than %d calls of volatile functions",
						(int) derived->name.len, (const char *) derived->name.data, MAX_SOURCES)));
	derived->params->params[derived->nsources] = (ParamExternData) {.pflags = PARAM_FLAG_CONST,.ptype = type};
	derived->sources[derived->nsources++] = source;
	param->paramkind = PARAM_EXTERN;
	param->paramid = derived->nsources;
	param->paramtype = type;
	param->paramtypmod = -1;
	param->location = -1;
	return (Node *) param;
}

static Node *
replace_function(CvgDerived *derived, FuncExpr *call)
{
	switch (call->funcid)
	{
		case F_NOW:
		case F_TRANSACTION_TIMESTAMP:
		case F_STATEMENT_TIMESTAMP:
		case F_CLOCK_TIMESTAMP:
			return add_source(derived, FROM_TIME, TIMESTAMPTZOID);
		case F_RANDOM:
			return add_source(derived, FROM_CHANCE, FLOAT8OID);
		default:
			if (call->funcresulttype != UUIDOID || call->args != NIL ||
				func_volatile(call->funcid) != PROVOLATILE_VOLATILE)
				return NULL;
			return add_source(derived, strchr(get_func_name(call->funcid), '7') != NULL ?
							  FROM_TIME_UUID : FROM_CHANCE_UUID, UUIDOID);
	}
}

/* CURRENT_DATE and the like become a cast of the time. */
static Node *
replace_value(CvgDerived *derived, SQLValueFunction *value)
{
	if (value->op > SVFOP_LOCALTIMESTAMP_N)
		return NULL;
	return coerce_to_target_type(NULL, add_source(derived, FROM_TIME, TIMESTAMPTZOID),
								 TIMESTAMPTZOID, value->type, value->typmod,
								 COERCION_EXPLICIT, COERCE_EXPLICIT_CAST, -1);
}

static Node *
replace_sources(Node *node, void *derived)
{
	Node	   *fresh = NULL;

	if (node == NULL)
		return NULL;
	if (IsA(node, FuncExpr))
		fresh = replace_function(derived, (FuncExpr *) node);
	else if (IsA(node, SQLValueFunction))
		fresh = replace_value(derived, (SQLValueFunction *) node);
	return fresh != NULL ? fresh : expression_tree_mutator(node, replace_sources, derived);
}

/*
 * Might a function give different results on different nodes, given the same settings?  Built-in stable
 * functions that take a date, a time or a value of any type merely convert it, using settings that we pin.
 * Other stable functions, and all those of users, may depend on the session, the transaction or the
 * server.
 */
static bool
differs_by_node(Oid function, void *context)
{
	Oid		   *types;
	int			n;

	if (func_volatile(function) == PROVOLATILE_IMMUTABLE)
		return false;
	if (func_volatile(function) == PROVOLATILE_VOLATILE || get_func_namespace(function) != PG_CATALOG_NAMESPACE ||
		function == F_AGE_TIMESTAMP || function == F_AGE_TIMESTAMPTZ)
		return true;
	(void) get_func_signature(function, &types, &n);
	for (int i = 0; i < n; i++)
	{
		char		category;
		bool		preferred;

		get_type_category_preferred(types[i], &category, &preferred);
		if (category == TYPCATEGORY_DATETIME || category == TYPCATEGORY_TIMESPAN || category == TYPCATEGORY_PSEUDOTYPE)
			return false;
	}
	return true;
}

static bool
has_difference(Node *node, void *context)
{
	if (node == NULL)
		return false;
	return IsA(node, SQLValueFunction) || IsA(node, NextValueExpr) ||
		check_functions_in_node(node, differs_by_node, NULL) ||
		expression_tree_walker(node, has_difference, context);
}

bool
cvg_derived_differs(Node *expr)
{
	return has_difference(expr, NULL);
}

Node *
cvg_derived_parse(const char *text)
{
	RawStmt    *raw = linitial_node(RawStmt, raw_parser(text, RAW_PARSE_PLPGSQL_EXPR));

	return linitial_node(ResTarget, castNode(SelectStmt, raw->stmt)->targetList)->val;
}

CvgDerived *
cvg_derived_prepare(const char *text, CvgSlice name, const CvgCodec *codec, bool missing_ok)
{
	CvgDerived *derived = palloc0(sizeof(CvgDerived));
	int			nest = cvg_codec_enter();
	Node	   *expr;

	derived->name = name;
	derived->params = makeParamList(MAX_SOURCES);
	expr = cookDefault(make_parsestate(NULL), cvg_derived_parse(text), codec->type, codec->typmod, cvg_slice_string(name), '\0');
	expr = replace_sources(expr, derived);
	derived->params->numParams = derived->nsources;
	if (cvg_derived_differs(expr))
	{
		if (!missing_ok)
			ereport(ERROR,
					(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
					 errmsg("the default of column \"%.*s\" would give each node other values for the rows that are there",
							(int) name.len, (const char *) name.data),
					 errdetail("Its expression is %s.", text),
					 errhint("Add the column without a default on every node, fill it by an UPDATE on one of them, and set the default then.")));
		cvg_codec_leave(nest);
		return NULL;
	}
	derived->econtext = CreateStandaloneExprContext();
	derived->econtext->ecxt_param_list_info = derived->params;
	derived->expr = ExecInitExprWithParams(expression_planner((Expr *) expr), derived->params);
	cvg_codec_leave(nest);
	return derived;
}

/* ----------------------------------------------------------------
 *		Values
 * ----------------------------------------------------------------
 */

static uint64
chance(const CvgDerived *derived, CvgSlice row, uint64 seed)
{
	return XXH64(row.data, row.len, XXH64(derived->name.data, derived->name.len, seed));
}

static pg_uuid_t *
make_uuid(const CvgDerived *derived, CvgSlice row, uint64 seed, int version, int64 milliseconds)
{
	pg_uuid_t  *uuid = palloc(sizeof(pg_uuid_t));
	uint64		halves[2] = {chance(derived, row, seed), chance(derived, row, seed + 1)};

	memcpy(uuid->data, halves, sizeof(halves));
	if (version == 7)
	{
		for (int i = 0; i < 6; i++)
			uuid->data[i] = (unsigned char) (milliseconds >> (40 - 8 * i));
	}
	uuid->data[6] = (uuid->data[6] & 0x0f) | (version << 4);
	uuid->data[8] = (uuid->data[8] & 0x3f) | 0x80;
	return uuid;
}

static Datum
make_source(const CvgDerived *derived, int i, CvgSlice row, TimestampTz time)
{
	uint64		seed = 2 * i;
	int64		milliseconds = time / 1000 +
		(int64) (POSTGRES_EPOCH_JDATE - UNIX_EPOCH_JDATE) * SECS_PER_DAY * 1000;

	switch (derived->sources[i])
	{
		case FROM_TIME:
			return TimestampTzGetDatum(time);
		case FROM_CHANCE:
			return Float8GetDatum((double) (chance(derived, row, seed) >> 11) / ((uint64) 1 << 53));
		case FROM_CHANCE_UUID:
			return UUIDPGetDatum(make_uuid(derived, row, seed, 4, 0));
		case FROM_TIME_UUID:
			return UUIDPGetDatum(make_uuid(derived, row, seed, 7, milliseconds));
	}
	return (Datum) 0;
}

Datum
cvg_derived_value(CvgDerived *derived, CvgSlice state, CvgSlice key, bool *isnull)
{
	int			nest = cvg_codec_enter();	/* dates are in UTC */
	CvgBuf		row;
	Datum		result;

	cvg_buf_init(&row);
	cvg_rowstate_birth_bytes(state, &row);
	cvg_put_bytes(&row, key.data, key.len);
	for (int i = 0; i < derived->nsources; i++)
		derived->params->params[i].value = make_source(derived, i, cvg_buf_slice(&row), cvg_rowstate_birth(state).stamp);
	result = ExecEvalExpr(derived->expr, derived->econtext, isnull);
	cvg_codec_leave(nest);
	return result;
}
