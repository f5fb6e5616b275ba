/*-------------------------------------------------------------------------
 *
 * first_value.c
 *	  The values that existing rows get in a column that is added, or whose type changes.
 *
 * Each node adds a column, or changes its type, separately.  If the column merges, the values that
 * the server computes from a default or a USING clause carry dots of the computing node.  The nodes
 * would then differ for good, and a merge would count all their values.  So such a value is rebuilt
 * from its plain reading, with dots that are the same on all nodes.  They belong to the replica
 * that inserted the row, and their stamps are a hash of the row's birth and the column's name,
 * below any stamp that a clock gives.  Thus no two rows or columns share a dot, every update has a
 * larger one, and the rights of a bounded counter are with one node.
 *
 * To every version of the extension, values with such dots are ordinary values.
 *
 * Defaults such as now() and gen_random_uuid() would also give the existing rows different values
 * everywhere.  Instead, these rows get what they would have got if the column had existed when they
 * were inserted: now() is the time of the row's birth, and random values are a hash of the birth,
 * the key and the column's name, which all nodes know.  Such a "derived" default is kept as SQL in
 * converge.column_history, because a migration may drop it again at once.
 *
 * A row from a node without the column takes the default in the same way, and that node will
 * compute the same value when it adds the column.  So what counts is the name and the type that the
 * column had at first.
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
#include "catalog/pg_proc.h"
#include "catalog/pg_type.h"
#include "core/crdt/bcounter.h"
#include "core/row/rowstate.h"
#include "executor/executor.h"
#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/catalog/replicated.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/optimizer.h"
#include "parser/parse_coerce.h"
#include "parser/parse_collate.h"
#include "rewrite/rewriteHandler.h"
#include "schema/history/alter_type_using.h"
#include "schema/history/first_value.h"
#include "storage/table/crdt_column.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/table/restamp.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/ruleutils.h"
#include "utils/syscache.h"
#include "utils/timestamp.h"
#include "utils/uuid.h"

/* Stamps below this one are of 2004 and before. */
#define STAMP_BITS	47

/* since 17, random() is overloaded */
#ifndef F_RANDOM
#define F_RANDOM	F_RANDOM_
#endif

#define MAX_SOURCES		16

/* A default, prepared for any number of rows. */
typedef struct CvgDerived
{
	CvgSlice	name;
	ParamListInfo params;		/* one for each call whose result differs between nodes */
	bool		timed[MAX_SOURCES]; /* that parameter is a UUID of version 7, rather than 4 */
	ExprContext *econtext;
	ExprState  *expr;
} CvgDerived;

/* ----------------------------------------------------------------
 *		Derived defaults
 * ----------------------------------------------------------------
 */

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
		return psprintf("nextval(%s)",
						quote_literal_cstr(cvg_qualified_name(((NextValueExpr *) expr)->seqid)));
	nest = cvg_codec_enter();
	/* only this records a precision */
	text = deparse_expression(expr, NIL, false, exprTypmod(expr) >= 0);
	cvg_codec_leave(nest);
	return text;
}

/* The parameter that replaces a call: a time, a random number or a UUID, according to its type. */
static Node *
add_source(CvgDerived *derived, Oid type)
{
	ParamListInfo params = derived->params;

	if (params->numParams == MAX_SOURCES)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("default of column \"%.*s\" has more than %d calls of volatile functions",
						CVG_SLICE_ARGS(derived->name), MAX_SOURCES)));
	params->params[params->numParams++] = (ParamExternData) {.pflags = PARAM_FLAG_CONST,
															.ptype = type};
	return cvg_make_param(params->numParams, type, -1, InvalidOid);
}

static Node *
replace_sources(Node *node, void *arg)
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
			fresh = add_source(derived, call->funcresulttype);
		else if (call->funcresulttype == UUIDOID && call->args == NIL &&
				 func_volatile(call->funcid) == PROVOLATILE_VOLATILE)
		{
			fresh = add_source(derived, UUIDOID);
			derived->timed[derived->params->numParams - 1] = strchr(get_func_name(call->funcid),
																	'7') != NULL;
		}
	}
	else if (IsA(node, SQLValueFunction) &&
			 ((SQLValueFunction *) node)->op <= SVFOP_LOCALTIMESTAMP_N)
	{
		/* CURRENT_DATE and the like become a cast of the time */
		fresh = coerce_to_target_type(NULL, add_source(derived, TIMESTAMPTZOID), TIMESTAMPTZOID,
									  exprType(node), exprTypmod(node), COERCION_EXPLICIT,
									  COERCE_EXPLICIT_CAST, -1);
	}
	return fresh != NULL ? fresh : expression_tree_mutator(node, replace_sources, derived);
}

/*
 * Prepare a default in the current context; name and codec are the column's.  If its values cannot
 * be made equal on all nodes, ERROR, or NULL if missing_ok.
 */
static CvgDerived *
derived_prepare(const char *text, CvgSlice name, const CvgCodec *codec, bool missing_ok)
{
	CvgDerived *derived = palloc0(sizeof(CvgDerived));
	int			nest = cvg_codec_enter();
	Node	   *expr;

	derived->name = name;
	derived->params = makeParamList(MAX_SOURCES);
	derived->params->numParams = 0;

	/*
	 * in a history from a peer it is the present default (history.c), which may not fit a former
	 * type
	 */
	expr = cookDefault(make_parsestate(NULL), cvg_parse_expression(text), InvalidOid, -1, NULL,
					   '\0');
	expr = coerce_to_target_type(NULL, expr, exprType(expr), codec->type, codec->typmod,
								 COERCION_ASSIGNMENT, COERCE_IMPLICIT_CAST, -1);
	assign_expr_collations(NULL, expr);
	expr = replace_sources(expr, derived);
	if (expr == NULL || cvg_differs_by_node(expr, NULL))
	{
		if (!missing_ok)
			ereport(ERROR,
					(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
					 errmsg("default of column \"%.*s\" would give existing rows different values "
							"on each node",
							CVG_SLICE_ARGS(name)),
					 errdetail("The default expression is %s.", text),
					 errhint("Add the column without a default on every node, "
							 "fill it with an UPDATE on one node, and then set the default.")));
		cvg_codec_leave(nest);
		return NULL;
	}
	derived->econtext = CreateStandaloneExprContext();
	derived->econtext->ecxt_param_list_info = derived->params;
	derived->expr = ExecInitExprWithParams(cvg_plan_expression((Expr *) expr), derived->params);
	cvg_codec_leave(nest);
	return derived;
}

static uint64
chance(const CvgDerived *derived, CvgSlice row, uint64 seed)
{
	return XXH64(row.data, row.len, XXH64(derived->name.data, derived->name.len, seed));
}

/* The value of parameter i for a row that was born at this time. */
static Datum
make_source(const CvgDerived *derived, int i, CvgSlice row, TimestampTz time)
{
	uint64		halves[2] = {chance(derived, row, 2 * i), chance(derived, row, 2 * i + 1)};
	int64		milliseconds = time / 1000 +
		(int64) (POSTGRES_EPOCH_JDATE - UNIX_EPOCH_JDATE) * SECS_PER_DAY * 1000;
	pg_uuid_t  *uuid;

	if (derived->params->params[i].ptype == TIMESTAMPTZOID)
		return TimestampTzGetDatum(time);
	if (derived->params->params[i].ptype == FLOAT8OID)
		return Float8GetDatum((double) (halves[0] >> 11) / ((uint64) 1 << 53));
	uuid = palloc(sizeof(pg_uuid_t));
	memcpy(uuid->data, halves, sizeof(halves));
	for (int k = 0; k < 6 && derived->timed[i]; k++)
		uuid->data[k] = (unsigned char) (milliseconds >> (40 - 8 * k));
	uuid->data[6] = (uuid->data[6] & 0x0f) | (derived->timed[i] ? 0x70 : 0x40);
	uuid->data[8] = (uuid->data[8] & 0x3f) | 0x80;
	return UUIDPGetDatum(uuid);
}

/*
 * The value for the row with this state.  Rows may share a birth, so it also depends on the text of
 * the key.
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
		derived->params->params[i].value = make_source(derived, i, cvg_buf_slice(&row),
													   cvg_rowstate_birth(state).stamp);
	result = cvg_run_expression(derived->expr, derived->econtext, isnull);
	cvg_codec_leave(nest);
	return result;
}

/* ----------------------------------------------------------------
 *		Values that merge, and rows that arrive
 * ----------------------------------------------------------------
 */

static CvgDot
next_dots(CvgDotSupply *supply, int n)
{
	CvgDot		dot = {*(CvgSlice *) supply->arg, supply->after + 1};

	supply->after += n;
	return dot;
}

static Datum
first_value(const CvgCrdtOps *ops, CvgSlice column, CvgSlice state, Datum datum, bool isnull)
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
	/* a value with its own history is a literal, and the same everywhere */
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
	return first_value(rel->columns[i].crdt, rel->desc->columns[i].name, state, datum, isnull);
}

bool
cvg_fill_prepare(CvgFill *fill, CvgRel *rel, int column, const CvgPastColumn *first,
				 CvgCodec *codec)
{
	CvgReader	reader = cvg_reader(first->fill);

	/* null if there is none */
	*fill = (CvgFill) {rel, column, first->name, codec,.value = cvg_get_value(&reader)};
	if (first->derived != NULL)
		fill->derived = derived_prepare(first->derived, first->name, codec, true);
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
	{
		value = cvg_crdt_datum(fill->value.bytes, &isnull);
		value = first_value(column->crdt, fill->name, state, value, isnull);
	}
	else
		return fill->value;
	cvg_buf_init(&buf);
	cvg_codec_put(fill->codec, value, isnull, &buf);
	reader = cvg_reader(cvg_buf_slice(&buf));
	return cvg_get_value(&reader);
}

/* ----------------------------------------------------------------
 *		After ALTER TABLE
 * ----------------------------------------------------------------
 */

/* Rows that get first values of a column. */
typedef struct Settling
{
	CvgRestamp *restamp;
	int			column;
	CvgDerived *derived;		/* each row derives its own; or NULL */
} Settling;

static bool
settle_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Settling   *settling = arg;
	const CvgRelColumn *col = &rel->columns[settling->column];
	CvgSlice	state = cvg_rel_state(rel, slot);
	bool		isnull = false;
	CvgReplaced replaced;
	CvgCrdtValue made;
	CvgKey		key;
	Datum		value;

	if (state.len == 0)
		return true;
	if (settling->derived != NULL)
	{
		cvg_key_of_row(rel, slot, state, &key);
		value = derived_value(settling->derived, rel, state, key.bytes, &isnull);
	}
	else
	{
		made = cvg_crdt_slot_value(col, slot);
		if (made.len == 0 || !cvg_crdt_is_made(made))
			return true;
		value = cvg_first_value(rel, settling->column, state,
								slot_getattr(slot, col->attnum, &isnull), isnull);
	}
	cvg_replaced_init(&replaced, rel);
	cvg_replaced_add(&replaced, col->attnum, value, isnull);
	cvg_restamp_row(settling->restamp, slot, state, &replaced);
	return true;
}

/* Replace the value that the server keeps for all rows that were written without the column. */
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
 * Must the rows be written to give them their values of a merging column?  If the server did not
 * rewrite them, it has one value for all, which will do if it is empty.
 */
static bool
must_write(Relation relation, const CvgRelColumn *col)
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
	if (!cvg_crdt_eq(value, col->crdt->bottom))
		return true;
	set_missing(relation, col->attnum, cvg_crdt_datum(cvg_crdt_kept(value), &isnull));
	return false;
}

static bool
is_there(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	return false;
}

/* text: the default, if each row derives its value; else NULL. */
static void
settle_relation(Oid relid, const char *column, const char *text)
{
	Relation	relation = table_open(relid, NoLock);
	CvgRel	   *rel = relation->rd_rel->relkind == RELKIND_RELATION ? cvg_rel(relation) : NULL;
	Settling	settling = {
		.column = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1};

	if (settling.column >= 0 && text != NULL && !cvg_rel_each_row(rel, relation, is_there, NULL))
	{
		settling.derived = derived_prepare(text, cvg_slice_cstring(column),
										   &rel->columns[settling.column].codec, false);
		ereport(NOTICE,
				(errmsg("existing rows of table \"%s\" get values for column \"%s\" that are "
						"derived from their insertion time and node",
						RelationGetRelationName(relation), column),
				 errdetail("The values are the same on all nodes but are not secret: "
						   "anyone who can read the rows can compute them. The default is %s.",
						   text)));
	}
	if (settling.derived != NULL ||
		(settling.column >= 0 && rel->columns[settling.column].crdt != NULL &&
		 must_write(relation, &rel->columns[settling.column])))
	{
		settling.restamp = cvg_restamp_begin(relation, rel->state_attnum, false);
		(void) cvg_rel_each_row(rel, relation, settle_row, &settling);
		cvg_restamp_end(settling.restamp);
	}
	table_close(relation, NoLock);
}

static void
settle_column(Oid relid, const char *column, bool added)
{
	Relation	root = table_open(relid, NoLock);
	CvgRel	   *rel = cvg_rel(root);
	int			i = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1;
	char	   *text = NULL;

	if (added && i >= 0 && rel->columns[i].crdt == NULL)
		text = cvg_derived_text(root, rel->columns[i].attnum);
	table_close(root, NoLock);
	if (i < 0)
		return;
	foreach_oid(child, cvg_table_tree(relid, NoLock))
		settle_relation(child, column, text);
}

/*
 * Did the table have the column before that time?  Its history may be recorded in the middle of a
 * command.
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
		settle_column(column->relid, column->name, column->added);
}
