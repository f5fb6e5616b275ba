/*-------------------------------------------------------------------------
 *
 * bounds.c
 *	  Reading the range of numbers that a column can hold from its constraints.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/stratnum.h"
#include "access/table.h"
#include "catalog/pg_constraint.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/optimizer.h"
#include "storage/merge/bounds.h"
#include "storage/merge/unit_value.h"
#include "storage/table/guarantees.h"
#include "storage/table/relcache.h"
#include "storage/value/typeform.h"
#include "utils/builtins.h"
#include "utils/float.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/typcache.h"

/* The column whose constraints are being read. */
typedef struct BoundSearch
{
	AttrNumber	attnum;
	Oid			type;			/* below its domains */
	NullableDatum step;			/* the distance between its values, if that is constant */
	bool		with_unvalidated;
	CvgBounds	bounds;
} BoundSearch;

int
cvg_bound_cmp(Oid type, Datum a, Datum b)
{
	if (type == FLOAT8OID)
		return float8_cmp_internal(DatumGetFloat8(a), DatumGetFloat8(b));
	return DatumGetInt32(DirectFunctionCall2(type == NUMERICOID ? numeric_cmp : btint8cmp, a, b));
}

/* Narrow the range to values from, or up to, this one. */
static void
narrow(BoundSearch *search, bool is_low, Datum value)
{
	NullableDatum *bound = is_low ? &search->bounds.low : &search->bounds.high;

	if (bound->isnull || (cvg_bound_cmp(search->type, value, bound->value) > 0) == is_low)
		*bound = (NullableDatum) {value};
}

/* Is an expression the column itself, or the value of its domain? */
static bool
is_column(const BoundSearch *search, const Node *node)
{
	while (IsA(node, RelabelType))
		node = (const Node *) ((const RelabelType *) node)->arg;
	return IsA(node, CoerceToDomainValue) ||
		(IsA(node, Var) && ((const Var *) node)->varattno == search->attnum);
}

/* Return a constant in the type of the bounds; null if it is none, or has another type. */
static NullableDatum
bound_value(const BoundSearch *search, Node *node)
{
	const Const *c = (Const *) eval_const_expressions(NULL, node);

	if (!IsA(c, Const) || c->constisnull)
		return (NullableDatum) {.isnull = true};
	if (!cvg_is_integer_type(search->type) || !cvg_is_integer_type(c->consttype))
		return (NullableDatum) {c->constvalue, c->consttype != search->type};
	return (NullableDatum) {Int64GetDatum(c->consttype == INT2OID ? DatumGetInt16(c->constvalue) :
										  c->consttype == INT4OID ? DatumGetInt32(c->constvalue) :
										  DatumGetInt64(c->constvalue))};
}

/* Narrow the range by a comparison; false if it is no simple bound. */
static bool
read_comparison(BoundSearch *search, const OpExpr *op)
{
	Oid			family = lookup_type_cache(search->type, TYPECACHE_BTREE_OPFAMILY)->btree_opf;
	int			strategy = get_op_opfamily_strategy(op->opno, family);
	NullableDatum value;
	bool		is_left;
	bool		is_low;

	if (strategy == InvalidStrategy || strategy == BTEqualStrategyNumber)
		return false;
	is_left = is_column(search, linitial(op->args));
	if (!is_left && !is_column(search, lsecond(op->args)))
		return false;
	value = bound_value(search, is_left ? lsecond(op->args) : linitial(op->args));
	is_low = is_left == (strategy > BTEqualStrategyNumber);
	if (value.isnull)
		return false;
	if (strategy == BTLessStrategyNumber || strategy == BTGreaterStrategyNumber)
	{
		PGFunction	add = search->type == NUMERICOID ? numeric_add : int8pl;
		PGFunction	subtract = search->type == NUMERICOID ? numeric_sub : int8mi;

		if (search->step.isnull)
			return false;
		value.value = DirectFunctionCall2(is_low ? add : subtract, value.value, search->step.value);
	}
	narrow(search, is_low, value.value);
	return true;
}

/* Narrow the range by a condition; false if that asks for more than simple bounds. */
static bool
read_condition(BoundSearch *search, Node *node)
{
	bool		is_simple = true;
	List	   *parts = NIL;

	check_stack_depth();
	if (IsA(node, OpExpr))
		return read_comparison(search, (OpExpr *) node);
	if (IsA(node, NullTest))
		return ((NullTest *) node)->nulltesttype == IS_NOT_NULL;
	if (!is_andclause(node) && !is_orclause(node))
		return false;
	foreach_ptr(Node, part, ((BoolExpr *) node)->args)
	{
		if (is_andclause(node) || !IsA(part, NullTest) ||
			((NullTest *) part)->nulltesttype != IS_NULL ||
			!is_column(search, (Node *) ((NullTest *) part)->arg))
			parts = lappend(parts, part);
	}
	if (is_orclause(node) && list_length(parts) != 1)
		return false;
	foreach_ptr(Node, part, parts)
		is_simple &= read_condition(search, part);
	return is_simple;
}

/* Read the CHECK constraints of a table that use the column, or all those of a domain. */
static void
read_checks(BoundSearch *search, Oid relid, Oid domain)
{
	Relation	catalog = table_open(ConstraintRelationId, AccessShareLock);
	ScanKeyData keys[2];
	SysScanDesc scan;
	HeapTuple	tuple;

	ScanKeyInit(&keys[0], Anum_pg_constraint_conrelid, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(relid));
	ScanKeyInit(&keys[1], Anum_pg_constraint_contypid, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(domain));
	scan = systable_beginscan(catalog, ConstraintRelidTypidNameIndexId, true, NULL, 2, keys);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		Form_pg_constraint check = (Form_pg_constraint) GETSTRUCT(tuple);
		TupleDesc	desc = RelationGetDescr(catalog);
		Bitmapset  *used = NULL;
		Node	   *condition;
		bool		isnull;

		if (check->contype != CONSTRAINT_CHECK || !cvg_constraint_is_enforced(catalog, tuple))
			continue;
		condition = stringToNode(TextDatumGetCString(heap_getattr(tuple, Anum_pg_constraint_conbin,
																  desc, &isnull)));
		pull_varattnos(condition, 1, &used);
		if (!OidIsValid(domain) &&
			!bms_is_member(search->attnum - FirstLowInvalidHeapAttributeNumber, used))
			continue;
		search->bounds.all = lappend(search->bounds.all, pstrdup(NameStr(check->conname)));
		if (!cvg_is_countable(search->type) ||
			(!check->convalidated && !search->with_unvalidated) ||
			!read_condition(search, condition))
			search->bounds.others = lappend(search->bounds.others, llast(search->bounds.all));
	}
	systable_endscan(scan);
	table_close(catalog, AccessShareLock);
}

/* Return 10 to the power of "exponent", as a numeric. */
static Datum
power_of_ten(int exponent)
{
	return DirectFunctionCall3(numeric_in, CStringGetDatum(psprintf("1e%d", exponent)),
							   ObjectIdGetDatum(InvalidOid), Int32GetDatum(-1));
}

/* Narrow the range to that of a numeric with this typmod, which numeric.c describes. */
static void
read_precision(BoundSearch *search, int32 typmod)
{
	int			precision = ((typmod - VARHDRSZ) >> 16) & 0xffff;
	int			scale = (((typmod - VARHDRSZ) & 0x7ff) ^ 1024) - 1024;
	Datum		most;

	search->step = (NullableDatum) {power_of_ten(-scale)};
	most = DirectFunctionCall2(numeric_sub, power_of_ten(precision - scale), search->step.value);
	narrow(search, false, most);
	narrow(search, true, DirectFunctionCall1(numeric_uminus, most));
}

CvgBounds
cvg_column_bounds(Oid relid, AttrNumber attnum, bool with_unvalidated)
{
	BoundSearch search = {attnum, .with_unvalidated = with_unvalidated,
						  .bounds = {{.isnull = true}, {.isnull = true}}};
	Oid			type;
	int32		typmod;
	Oid			collation;

	get_atttypetypmodcoll(relid, attnum, &type, &typmod, &collation);
	search.type = getBaseTypeAndTypmod(type, &typmod);
	search.step = (NullableDatum) {Int64GetDatum(1), !cvg_is_integer_type(search.type)};
	if (search.type == NUMERICOID && typmod >= VARHDRSZ)
		read_precision(&search, typmod);
	read_checks(&search, relid, InvalidOid);
	for (; type != search.type; type = cvg_type_row(type).typbasetype)
		read_checks(&search, InvalidOid, type);
	return search.bounds;
}
