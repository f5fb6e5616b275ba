/*-------------------------------------------------------------------------
 *
 * first_value.c
 *	  Giving existing rows the same values on all nodes when a column is added or changes its type.
 *
 * Each node runs ALTER TABLE separately, and the values that the server computes for existing rows
 * are not replicated.  Our event trigger (schema/ddl/ddl.c) therefore replaces the values that
 * would differ between nodes.  The apply code calls this file for rows from a node without the
 * column.
 *
 * There are two cases.
 *
 * CRDT columns.  A value that the server computes from a default or a USING clause carries dots of
 * the computing node.  The nodes would differ for good, and a merge would count the values of all
 * of them.  So such a value is rebuilt from its plain reading, with dots that are the same on all
 * nodes.  These dots belong to the replica that inserted the row.  Their timestamps are a hash of
 * the row's birth and the column's name, below any timestamp that a clock returns.  Thus no two
 * rows or columns share a dot, every update has a larger dot, and the rights of a bounded counter
 * are with one node.  To every version of the extension, the results are ordinary values.  The
 * plain values of which a default makes its CRDT are treated like any other default.
 *
 * Defaults such as random() and gen_random_uuid().  Random values are a hash of the row's birth and
 * its key, keyed with a secret of the column (secret.h).  For a column without one, such as those
 * of releases before 2.0.0, the hash has the column's name instead, and anybody can compute it.
 * Such a "derived" default is stored as SQL in converge.column_history, together with the secret,
 * because a migration may drop the default again at once.  The time and the like have normally
 * become constants before we see the default (sent_defaults.c).  They have not if each node runs
 * the command by itself, or if it is from a release before 0.7.0.  Then the only time that all
 * nodes know is that of the row's birth, and dates are in UTC.
 *
 * When a row arrives from a node without the column, its value is computed in the same way, and
 * that node will compute the same value when it adds the column.  That is why the computation uses
 * the name and the type that the column had when it was added.
 *
 * cvg_codec_enter() pins the settings that affect the text of values, such as DateStyle, so that it
 * is the same on all nodes; cvg_codec_leave() restores them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/htup_details.h"
#include "access/table.h"
#include "catalog/heap.h"
#include "catalog/indexing.h"
#include "catalog/pg_class.h"
#include "catalog/pg_language.h"
#include "catalog/pg_proc.h"
#include "catalog/pg_type.h"
#include "core/crdt/bcounter.h"
#include "core/row/rowstate.h"
#include "executor/executor.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/sql/try_catch.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/optimizer.h"
#include "parser/parse_coerce.h"
#include "parser/parse_collate.h"
#include "port/pg_bswap.h"
#include "rewrite/rewriteHandler.h"
#include "storage/history/alter_type_using.h"
#include "storage/history/first_value.h"
#include "storage/history/secret.h"
#include "storage/log/attach.h"
#include "storage/merge/crdt_column.h"
#include "storage/rows/restamp.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/ruleutils.h"
#include "utils/syscache.h"
#include "utils/timestamp.h"
#include "utils/uuid.h"

/* The width of hashed timestamps.  All timestamps that fit are of 2004 or earlier. */
#define STAMP_BITS	47

/* since 17, random() is overloaded */
#ifndef F_RANDOM
#define F_RANDOM	F_RANDOM_
#endif

/* The largest number of calls such as now() and random() in one default. */
#define MAX_PARAMETERS	16

/* A derived default, prepared for evaluation on any number of rows. */
typedef struct CvgDerived
{
	CvgSlice	name;			/* of the column; it goes into the hashes, unless there is */
	const char *secret;			/* a key for them */
	ParamListInfo params;		/* one for each call whose result differs between nodes */
	bool		timed[MAX_PARAMETERS]; /* that parameter is a UUID of version 7, rather than 4 */
	bool		any_uuid_function;	/* see generates_uuid() */
	ExprContext *econtext;
	ExprState  *expr;			/* the default, with parameters in place of those calls */
} CvgDerived;

/* ----------------------------------------------------------------
 *		Derived defaults
 * ----------------------------------------------------------------
 */

bool
cvg_builds_crdt(Node *node)
{
	Oid			function = IsA(node, FuncExpr) ? ((FuncExpr *) node)->funcid :
		IsA(node, OpExpr) ? get_opcode(((OpExpr *) node)->opno) : InvalidOid;

	if (OidIsValid(function) ? !cvg_is_own_schema(get_func_namespace(function)) :
		!IsA(node, CoerceViaIO) && !IsA(node, CoerceToDomain) && !IsA(node, RelabelType))
		return IsA(node, List);
	return cvg_crdt_of_type(getBaseType(exprType(node))) != NULL;
}

/* Does a default have a part that is not immutable, apart from the dots of a CRDT?  A walker. */
static bool
has_mutable_part(Node *node, void *arg)
{
	return node != NULL && (cvg_builds_crdt(node) ?
							expression_tree_walker(node, has_mutable_part, arg) :
							contain_mutable_functions(node));
}

bool
cvg_default_is_mutable(Node *expr)
{
	return has_mutable_part(expr, NULL);
}

/* Like cvg_differs_by_node(), but the dots of a CRDT do not count. */
static bool
default_differs_by_node(Node *node, void *arg)
{
	return node != NULL && (cvg_builds_crdt(node) ?
							expression_tree_walker(node, default_differs_by_node, arg) :
							cvg_differs_by_node(node, arg));
}

char *
cvg_derived_text(Relation rel, AttrNumber attnum)
{
	Node	   *expr;
	int			nest;
	char	   *text;

	if (TupleDescAttr(RelationGetDescr(rel), attnum - 1)->attgenerated != '\0')
		return NULL;
	expr = build_column_default(rel, attnum);
	if (!cvg_default_is_mutable(expr))
		return NULL;
	if (IsA(expr, NextValueExpr))	/* of an identity column */
		return psprintf("nextval(%s)",
						quote_literal_cstr(cvg_qualified_name(((NextValueExpr *) expr)->seqid)));
	nest = cvg_codec_enter();
	/* show implicit casts if they apply a precision, which would otherwise be lost */
	text = deparse_expression(expr, NIL, false, exprTypmod(expr) >= 0);
	cvg_codec_leave(nest);
	return text;
}

/*
 * Add a parameter to a derived default, and return its Param node.  The type says what the
 * parameter stands for: a time, a random number or a UUID.
 */
static Node *
add_parameter(CvgDerived *derived, Oid type)
{
	ParamListInfo params = derived->params;

	if (params->numParams == MAX_PARAMETERS)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("default of column \"%.*s\" has more than %d calls of volatile functions",
						CVG_SLICE_ARGS(derived->name), MAX_PARAMETERS)));
	params->params[params->numParams++] = (ParamExternData) {.pflags = PARAM_FLAG_CONST,
															.ptype = type};
	return cvg_make_param(params->numParams, type, -1, InvalidOid);
}

/*
 * Does a call return a new UUID each time?  Generators come from many extensions.  But functions
 * are volatile unless they say otherwise, so one of the application may return anything.  Releases
 * before 0.7.0 took those for generators too, and their commands and histories still do.
 */
static bool
generates_uuid(const FuncExpr *call, bool any_uuid_function)
{
	Oid			language;

	if (call->funcresulttype != UUIDOID || call->args != NIL ||
		func_volatile(call->funcid) != PROVOLATILE_VOLATILE)
		return false;
	language = GetSysCacheOid1(PROCOID, Anum_pg_proc_prolang, ObjectIdGetDatum(call->funcid));
	return any_uuid_function || language == ClanguageId || language == INTERNALlanguageId;
}

/* Does a generator make UUIDs of version 7?  Only its name shows that. */
static bool
generates_timed_uuid(const FuncExpr *call)
{
	return strchr(get_func_name(call->funcid), '7') != NULL;
}

/* Raise the CvgChance in arg to that of the calls in an expression.  A tree walker. */
static bool
find_chance(Node *node, void *arg)
{
	CvgChance  *chance = arg;
	const FuncExpr *call = node != NULL && IsA(node, FuncExpr) ? (FuncExpr *) node : NULL;

	if (call != NULL && call->funcid == F_RANDOM)
		*chance = CVG_RANDOM;
	else if (call != NULL && generates_uuid(call, false))
		*chance = Max(*chance, generates_timed_uuid(call) ? CVG_TIMED_UUID : CVG_RANDOM);
	return expression_tree_walker(node, find_chance, arg);
}

CvgChance
cvg_default_chance(Node *expr)
{
	CvgChance	chance = CVG_NO_CHANCE;

	(void) find_chance(expr, &chance);
	return chance;
}

CvgChance
cvg_column_chance(Oid relid, AttrNumber attnum)
{
	Relation	rel = table_open(relid, NoLock);
	CvgChance	chance = cvg_default_chance(build_column_default(rel, attnum));

	table_close(rel, NoLock);
	return chance;
}

/*
 * Return a copy of a default in which calls that return the current time, a random number or a new
 * UUID are replaced with parameters.  A tree mutator; arg is the CvgDerived.
 */
static Node *
replace_unstable_calls(Node *node, void *arg)
{
	CvgDerived *derived = arg;
	Node	   *fresh = NULL;

	if (node == NULL)
		return NULL;
	if (IsA(node, FuncExpr))
	{
		FuncExpr   *call = (FuncExpr *) node;

		if (call->funcid == F_NOW || call->funcid == F_TRANSACTION_TIMESTAMP ||
			call->funcid == F_STATEMENT_TIMESTAMP || call->funcid == F_CLOCK_TIMESTAMP ||
			call->funcid == F_RANDOM)
			fresh = add_parameter(derived, call->funcresulttype);
		else if (generates_uuid(call, derived->any_uuid_function))
		{
			fresh = add_parameter(derived, UUIDOID);
			derived->timed[derived->params->numParams - 1] = generates_timed_uuid(call);
		}
	}
	else if (IsA(node, SQLValueFunction) &&
			 ((SQLValueFunction *) node)->op <= SVFOP_LOCALTIMESTAMP_N)
	{
		/* CURRENT_DATE and the like become a cast of the time */
		fresh = coerce_to_target_type(NULL, add_parameter(derived, TIMESTAMPTZOID), TIMESTAMPTZOID,
									  exprType(node), exprTypmod(node), COERCION_EXPLICIT,
									  COERCE_EXPLICIT_CAST, -1);
	}
	return fresh != NULL ? fresh : expression_tree_mutator(node, replace_unstable_calls, derived);
}

/*
 * Return a CvgDerived that has no parameters yet.  If the column's secret is not known here, its
 * values cannot be those of the other nodes, but they can still be secret.
 */
static CvgDerived *
derived_new(CvgSlice name, const char *secret, bool any_uuid_function)
{
	CvgDerived *derived = palloc0(sizeof(CvgDerived));

	derived->name = name;
	derived->secret = secret != NULL && secret[0] == '\0' ? cvg_secret_draw() : secret;
	derived->any_uuid_function = any_uuid_function;
	derived->params = makeParamList(MAX_PARAMETERS);
	derived->params->numParams = 0;
	return derived;
}

/* Set the text that *arg points to to NULL if it calls an unsafe function.  A CvgAttemptFn. */
static void
forget_if_unsafe(void *arg)
{
	const char **text = arg;
	int			nest = cvg_codec_enter();
	Node	   *expr = cookDefault(make_parsestate(NULL), cvg_parse_expression(*text), InvalidOid,
								   -1, NULL, '\0');

	expr = replace_unstable_calls(expr, derived_new(cvg_slice_cstring(""), NULL, true));
	if (cvg_calls_unsafe_function(expr, NULL))
		*text = NULL;
	cvg_codec_leave(nest);
}

bool
cvg_derived_is_safe(const char *text)
{
	ErrorData  *error = cvg_attempt(forget_if_unsafe, &text);

	cvg_rethrow_if_canceled(error);
	return error == NULL && text != NULL;
}

/* Raise the error for a default whose values cannot be made equal. */
pg_noreturn static void
report_differing_default(CvgSlice column, const char *text)
{
	ereport(ERROR,
			(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
			 errmsg("default of column \"%.*s\" would give existing rows different values on each "
					"node", CVG_SLICE_ARGS(column)),
			 errdetail("The default expression is %s.", text),
			 errhint("Add the column without a default on every node, "
					 "fill it with an UPDATE on one node, and then set the default.")));
}

/*
 * Prepare the SQL text of a default for derived_value(), in the current memory context.  codec is
 * that of the column.  If the default would still produce different values on each node, raise an
 * error, or return NULL if missing_ok.
 */
static CvgDerived *
derived_prepare(CvgDerived *derived, const char *text, const CvgCodec *codec, bool missing_ok)
{
	int			nest = cvg_codec_enter();
	Node	   *expr;

	/*
	 * In a history that came from a peer, the text may be the column's current default (history.c),
	 * which may not fit the type that the column had at first.  So the cast is allowed to fail.
	 */
	expr = cookDefault(make_parsestate(NULL), cvg_parse_expression(text), InvalidOid, -1, NULL,
					   '\0');
	expr = coerce_to_target_type(NULL, expr, exprType(expr), codec->type, codec->typmod,
								 COERCION_ASSIGNMENT, COERCE_IMPLICIT_CAST, -1);
	assign_expr_collations(NULL, expr);
	expr = replace_unstable_calls(expr, derived);
	if (expr == NULL || default_differs_by_node(expr, NULL))
	{
		if (!missing_ok)
			report_differing_default(derived->name, text);
		cvg_codec_leave(nest);
		return NULL;
	}
	derived->econtext = CreateStandaloneExprContext();
	derived->econtext->ecxt_param_list_info = derived->params;
	derived->expr = ExecInitExprWithParams(cvg_plan_expression((Expr *) expr), derived->params);
	cvg_codec_leave(nest);
	return derived;
}

/* Compute the 128 bits that a row's identity gives to parameter i, in place of random ones. */
static void
hash_row(const CvgDerived *derived, int i, CvgSlice row, uint64 halves[2])
{
	uint8		hash[PG_SHA256_DIGEST_LENGTH];
	CvgBuf		message;

	if (derived->secret == NULL)
	{
		for (int k = 0; k < 2; k++)
			halves[k] = XXH64(row.data, row.len,
							  XXH64(derived->name.data, derived->name.len, 2 * i + k));
		return;
	}
	message = cvg_new_buf();
	cvg_put_u8(&message, (uint8) i);
	cvg_put_bytes(&message, row.data, row.len);
	cvg_secret_hash(derived->secret, cvg_buf_slice(&message), hash);
	memcpy(halves, hash, 2 * sizeof(uint64));
}

/*
 * Return the value of parameter i of a derived default, for one row.  "row" is the row's identity
 * (its birth and key), and "time" is when it was inserted.
 */
static Datum
parameter_value(const CvgDerived *derived, int i, CvgSlice row, TimestampTz time)
{
	uint64		halves[2];
	int64		milliseconds = time / 1000 +
		(int64) (POSTGRES_EPOCH_JDATE - UNIX_EPOCH_JDATE) * SECS_PER_DAY * 1000;
	pg_uuid_t  *uuid;

	Assert(i >= 0 && i < derived->params->numParams);

	if (derived->params->params[i].ptype == TIMESTAMPTZOID)
		return TimestampTzGetDatum(time);
	hash_row(derived, i, row, halves);
	if (derived->params->params[i].ptype == FLOAT8OID)
	{
		/* a keyed hash is a string of bytes, and the other kind a number */
		uint64		bits = derived->secret != NULL ? pg_ntoh64(halves[0]) : halves[0];

		return Float8GetDatum((double) (bits >> 11) / ((uint64) 1 << 53));
	}

	/* a UUID of RFC 9562: version 7 begins with the time; then set the version and the variant */
	uuid = palloc(sizeof(pg_uuid_t));
	memcpy(uuid->data, halves, sizeof(halves));
	for (int k = 0; k < 6 && derived->timed[i]; k++)
		uuid->data[k] = (unsigned char) (milliseconds >> (40 - 8 * k));
	uuid->data[6] = (uuid->data[6] & 0x0f) | (derived->timed[i] ? 0x70 : 0x40);
	uuid->data[8] = (uuid->data[8] & 0x3f) | 0x80;
	return UUIDPGetDatum(uuid);
}

/*
 * Evaluate a derived default for the row with this state and key.  Several rows may share a birth,
 * so the result also depends on the text of the key.
 */
static Datum
derived_value(CvgDerived *derived, CvgRel *rel, CvgSlice state, CvgSlice key, bool *isnull)
{
	CvgSlice	text = cvg_rel_key_text(rel, key);
	int			nest = cvg_codec_enter();	/* dates are in UTC */
	CvgBuf		row = cvg_new_buf();
	Datum		result;

	cvg_rowstate_birth_bytes(state, &row);
	cvg_put_bytes(&row, text.data, text.len);
	for (int i = 0; i < derived->params->numParams; i++)
		derived->params->params[i].value = parameter_value(derived, i, cvg_buf_slice(&row),
														   cvg_rowstate_birth(state).stamp);
	result = cvg_run_expression(derived->expr, derived->econtext, isnull);
	cvg_codec_leave(nest);
	return result;
}

/* ----------------------------------------------------------------
 *		CRDT values, and rows that arrive
 * ----------------------------------------------------------------
 */

/* Reserve n consecutive dots, and return the first.  supply->arg points to their replica id. */
static CvgDot
next_dots(CvgDotSupply *supply, int n)
{
	CvgDot		dot = {*(CvgSlice *) supply->arg, supply->after + 1};

	supply->after += n;
	return dot;
}

/*
 * Return a CRDT value with the same plain reading as "datum", but with dots that depend only on the
 * column's name and the row's state.  A null, or a value that is no CRDT (ops is NULL), is returned
 * unchanged.
 */
static Datum
rebuild_crdt_value(const CvgCrdtOps *ops, CvgSlice column, CvgSlice state, Datum datum, bool isnull)
{
	CvgDotSupply dots = {next_dots};
	CvgCrdtValue value;
	CvgDot		birth;
	CvgBuf		start;
	CvgBuf		out;

	if (isnull || ops == NULL)
		return datum;
	value = cvg_datum_slice(datum);
	birth = cvg_rowstate_birth(state);

	/* a value that was not built from a plain value is a literal with dots, equal on all nodes */
	if (value.len == 0 || !cvg_crdt_is_made(value) || birth.replica.len == 0)
		return cvg_crdt_datum(value, &isnull);
	dots.after = (CvgStamp) (XXH64(column.data, column.len, (uint64) birth.stamp) >>
							 (64 - STAMP_BITS));
	dots.arg = &birth.replica;
	cvg_buf_init(&start);
	cvg_buf_init(&out);
	/* start from the initial value; only the bound of a bounded counter is carried over */
	if (ops->tag == CVG_CRDT_BCOUNTER && value.data[CVG_CRDT_HEADER] != 0)
		(void) cvg_bcounter_new(cvg_bcounter_bound(value), &start);
	else
		cvg_crdt_bottom(ops, &start);
	if (cvg_crdt_assign(cvg_buf_slice(&start), value, true, &dots, &out) != CVG_OK)
		elog(ERROR, "could not regenerate a value of type %s", ops->name);
	return cvg_crdt_datum(cvg_buf_slice(&out), &isnull);
}

Datum
cvg_first_value(CvgRel *rel, int i, CvgSlice state, Datum datum, bool isnull)
{
	Assert(i >= 0 && i < rel->desc->ncolumns);

	return rebuild_crdt_value(rel->columns[i].crdt, rel->desc->columns[i].name, state, datum,
							  isnull);
}

bool
cvg_fill_prepare(CvgFill *fill, CvgRel *rel, int column, const CvgPastColumn *first,
				 CvgCodec *codec)
{
	CvgReader	reader = cvg_reader(first->fill);

	/* the value is null if the record has no fill */
	*fill = (CvgFill) {rel, column, first->name, codec,.value = cvg_get_value(&reader)};
	if (first->derived != NULL)
		fill->derived = derived_prepare(derived_new(first->name, cvg_derived_secret(first->derived),
													true),
										cvg_derived_expression(first->derived), codec, true);
	return first->derived == NULL || fill->derived != NULL;
}

CvgValue
cvg_fill_value(const CvgFill *fill, CvgSlice state, CvgSlice key)
{
	CvgRelColumn *column = &fill->rel->columns[fill->column];
	CvgReader	reader;
	CvgBuf		buf;
	Datum		value;
	bool		isnull;

	if (fill->derived != NULL)
		value = derived_value(fill->derived, fill->rel, state, key, &isnull);
	else if (column->crdt != NULL)
		value = cvg_crdt_datum(fill->value.bytes, &isnull);
	else
		return fill->value;
	if (cvg_crdt_of_type(fill->codec->base) != NULL || fill->derived == NULL)
		value = rebuild_crdt_value(column->crdt, fill->name, state, value, isnull);
	cvg_buf_init(&buf);
	cvg_codec_put(fill->codec, value, isnull, &buf);
	reader = cvg_reader(cvg_buf_slice(&buf));
	return cvg_get_value(&reader);
}

/* ----------------------------------------------------------------
 *		After ALTER TABLE
 * ----------------------------------------------------------------
 */

/* The state of a scan that overwrites one column in all rows of a relation. */
typedef struct ColumnRewrite
{
	CvgRestamp *restamp;		/* writes the new row versions, without logging them */
	int			column;			/* index in CvgRel.columns */
	CvgDerived *derived;		/* the derived default; may be NULL for a CRDT column */
} ColumnRewrite;

/*
 * Overwrite the column in one row, with the derived default or the rebuilt CRDT value.  A row
 * without a row state is skipped.  arg is the ColumnRewrite.  Returns true, to continue the scan.
 */
static bool
rewrite_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	ColumnRewrite *rewrite = arg;
	const CvgRelColumn *col = &rel->columns[rewrite->column];
	CvgSlice	state = cvg_rel_state(rel, slot);
	bool		isnull = false;
	CvgReplaced replaced;
	CvgCrdtValue made;
	CvgKey		key;
	Datum		value;

	if (state.len == 0)
		return true;
	if (rewrite->derived != NULL)
	{
		cvg_key_of_row(rel, slot, state, &key);
		value = derived_value(rewrite->derived, rel, state, key.bytes, &isnull);
		value = cvg_first_value(rel, rewrite->column, state, value, isnull);
	}
	else
	{
		made = cvg_crdt_slot_value(col, slot);
		if (made.len == 0 || !cvg_crdt_is_made(made))
			return true;
		value = cvg_first_value(rel, rewrite->column, state,
								slot_getattr(slot, col->attnum, &isnull), isnull);
	}
	cvg_replaced_init(&replaced, rel);
	cvg_replaced_add(&replaced, col->attnum, value, isnull);
	cvg_restamp_row(rewrite->restamp, slot, state, &replaced);
	return true;
}

/* Replace pg_attribute.attmissingval: the value of all rows that were stored without the column. */
static void
set_missing(Relation relation, AttrNumber attnum, Datum value)
{
	Form_pg_attribute att = TupleDescAttr(RelationGetDescr(relation), attnum - 1);
	Relation	attributes = table_open(AttributeRelationId, RowExclusiveLock);
	HeapTuple	tuple = SearchSysCacheCopy2(ATTNUM, ObjectIdGetDatum(RelationGetRelid(relation)),
											Int16GetDatum(attnum));
	int			column = Anum_pg_attribute_attmissingval;
	bool		isnull = false;
	Datum		array;

	if (!HeapTupleIsValid(tuple))
		elog(ERROR, "cache lookup failed for attribute %d of relation %u", attnum,
			 RelationGetRelid(relation));
	array = PointerGetDatum(
		construct_array(&value, 1, att->atttypid, att->attlen, att->attbyval, att->attalign));
	tuple = heap_modify_tuple_by_cols(tuple, RelationGetDescr(attributes), 1, &column, &array,
									  &isnull);
	CatalogTupleUpdate(attributes, &tuple->t_self, tuple);
	table_close(attributes, RowExclusiveLock);
	CommandCounterIncrement();
}

/*
 * Must each row be rewritten to give it its value of a CRDT column?
 *
 * If the server has not rewritten the table, all rows share the column's attmissingval.  That value
 * can stay if it is a literal or the type's empty value.  For the empty value, this function
 * updates attmissingval to the form in which rows store it, which lacks the flag "made".
 */
static bool
needs_rewrite(Relation relation, const CvgRelColumn *col)
{
	TupleDesc	desc = RelationGetDescr(relation);
	CvgCrdtValue value;
	Datum		datum;
	bool		isnull;

	if (!TupleDescAttr(desc, col->attnum - 1)->atthasmissing)
		return true;
	datum = getmissingattr(desc, col->attnum, &isnull);
	value = isnull ? cvg_slice(NULL, 0) : cvg_datum_slice(datum);
	if (value.len == 0 || !cvg_crdt_is_made(value))
		return false;

	/* "bottom" is the empty value */
	if (!cvg_crdt_eq(value, col->crdt->bottom))
		return true;
	set_missing(relation, col->attnum, cvg_crdt_datum(cvg_crdt_kept(value), &isnull));
	return false;
}

/* End a scan at its first row, so that cvg_rel_each_row() returns whether the table is empty. */
static bool
stop_at_first_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	return false;
}

/*
 * Give all rows of one table or partition their values of a column, unless the server's values are
 * already the same on all nodes.  "text" is the derived default, or NULL if there is none,
 * and "secret" is that of the column.
 */
static void
give_values_in_relation(Oid relid, const char *column, const char *text, const char *secret)
{
	Relation	relation = table_open(relid, NoLock);
	CvgRel	   *rel = relation->rd_rel->relkind == RELKIND_RELATION ? cvg_rel(relation) : NULL;
	ColumnRewrite rewrite = {
		.column = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1};

	/* an empty table may get any default, even one that cannot be derived */
	if (rewrite.column >= 0 && text != NULL &&
		!cvg_rel_each_row(rel, relation, stop_at_first_row, NULL))
	{
		/* this is how another node's command runs (schema/run/run_command.c) */
		bool		is_received = cvg_is_suspended(CVG_DDL_SENDING) &&
			InSecurityRestrictedOperation();
		CvgAsOwner	outer = cvg_as_owner_of(relation, CVG_NO_SETTINGS);

		rewrite.derived =
			derived_prepare(derived_new(cvg_slice_cstring(column), secret, is_received), text,
							&rel->columns[rewrite.column].codec, false);
		cvg_as_owner_end(&outer);
	}
	if (rewrite.derived != NULL ||
		(rewrite.column >= 0 && rel->columns[rewrite.column].crdt != NULL &&
		 needs_rewrite(relation, &rel->columns[rewrite.column])))
	{
		rewrite.restamp = cvg_restamp_begin(relation, rel->state_attnum, false);
		(void) cvg_rel_each_row(rel, relation, rewrite_row, &rewrite);
		cvg_restamp_end(rewrite.restamp);
	}
	table_close(relation, NoLock);
}

/*
 * Give the rows of a replicated table and its partitions their values of a column that was added,
 * or whose type has changed.  Does nothing for a table or column that is not replicated.
 */
static void
give_values_in_tree(Oid relid, const char *column, bool added)
{
	Relation	root = table_open(relid, NoLock);
	CvgRel	   *rel = cvg_rel(root);
	int			i = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1;
	char	   *text = NULL;
	const CvgPastColumn *first;

	if (added && i >= 0)
		text = cvg_derived_text(root, rel->columns[i].attnum);
	table_close(root, NoLock);
	if (i < 0)
		return;
	first = text != NULL ? cvg_history_first(relid, get_attnum(relid, column)) : NULL;
	foreach_oid(child, cvg_table_tree(relid, NoLock))
		give_values_in_relation(child, column, text,
								first != NULL ? cvg_derived_secret(first->derived) : NULL);
}

/*
 * Did the table have this column before the time "began"?  It is not enough that the history has
 * the column, because the history may be recorded in the middle of a command.
 */
static bool
existed_before(Oid relid, const char *column, CvgStamp began)
{
	const CvgPastColumn *first = cvg_history_first(relid, get_attnum(relid, column));

	return first != NULL && first->since < began;
}

List *
cvg_first_values_wanted(const AlterTableStmt *stmt, CvgStamp began)
{
	Oid			named = RangeVarGetRelid(stmt->relation, NoLock, true);
	List	   *result = NIL;

	/* ALTER TYPE of a composite type is the same statement */
	if (stmt->objtype != OBJECT_TABLE || !OidIsValid(named))
		return NIL;
	foreach_oid(relid, cvg_inheritance_tree(named))
	{
		foreach_node(AlterTableCmd, cmd, stmt->cmds)
		{
			CvgNewColumn column = {relid, cmd->name, cmd->subtype == AT_AddColumn};

			if (column.added)
				column.name = castNode(ColumnDef, cmd->def)->colname;

			/* an existing column keeps its values: with IF NOT EXISTS, or in a child that had it */
			if (cmd->subtype == AT_AlterColumnType ||
				(column.added && !existed_before(relid, column.name, began)))
				result = lappend(result,
								 memcpy(palloc_object(CvgNewColumn), &column, sizeof(column)));
		}
	}
	return result;
}

void
cvg_first_values_give(List *wanted)
{
	foreach_ptr(CvgNewColumn, column, wanted)
		give_values_in_tree(column->relid, column->name, column->added);
}
