/*-------------------------------------------------------------------------
 *
 * column_limits.c
 *	  How far a sequence can go before a column that takes its values is too narrow.
 *
 * After a restore or failover, a sequence "leaps" over the values that may have been used
 * (leaps.c).  A bigint sequence may feed a column that holds far less, and the leap must leave room
 * there.  So leaps.c asks cvg_narrowest_limit(), which leaps.h describes.  Values "count up" here:
 * those of a descending sequence are negated (cvg_upward()).  CVG_ID_EXHAUSTED, the largest bigint,
 * stands for no limit.
 *
 * A column is limited by its type, by the checks of its domains and its table, by the last range
 * partition, and by the digits that its default leaves for the number.  The columns that refer to
 * it by a foreign key count too.  No table is locked and no user's code is run, since the node
 * accepts no writes until it has leapt.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/pg_attrdef.h"
#include "catalog/pg_constraint.h"
#include "catalog/pg_inherits.h"
#include "catalog/pg_partitioned_table.h"
#include "catalog/pg_type.h"
#include "common/int.h"
#include "mb/pg_wchar.h"
#include "node/backend/relcache_watch.h"
#include "node/sql/sql.h"
#include "nodes/nodeFuncs.h"
#include "schema/ids/calls.h"
#include "schema/ids/leaps.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/*
 * More range partitions will be added, so we count on this many times the room that is left in the
 * existing ones.
 */
#define PARTITION_ROOM	4

/* ----------------------------------------------------------------
 *		The columns of all sequences
 * ----------------------------------------------------------------
 */

/* Lists each sequence with the columns that use it, and with those that refer to such a column. */
static const char columns_query[] =
"SELECT d.sequence::int8, c.relid::int8, c.attnum::int8 FROM converge_internal.drawn_sequences d,"
"  LATERAL (SELECT d.relid, d.attnum"
"    UNION ALL SELECT f.conrelid, f.conkey[array_position(f.confkey, d.attnum::int2)]"
"    FROM pg_depend e JOIN pg_constraint f ON f.oid = e.objid AND f.confrelid = d.relid"
"    WHERE e.refclassid = 'pg_class'::regclass AND e.refobjid = d.relid"
"      AND e.refobjsubid = d.attnum AND e.classid = 'pg_constraint'::regclass) c";

/* A column that stores values of a sequence. */
typedef struct FedColumn
{
	Oid			sequence;
	Oid			relid;
	AttrNumber	attnum;
} FedColumn;

/* The cached result of columns_query, in TopMemoryContext. */
static FedColumn *fed_columns = NULL;
static uint64 nfed_columns = 0;
static bool fed_columns_valid = false;

/* Invalidate fed_columns.  A relcache callback. */
static void
relation_changed(Datum arg, Oid relid)
{
	fed_columns_valid = false;
}

/*
 * Fill fed_columns.  The query reads whole catalogs, so its result is kept until a relation
 * changes.
 */
static void
find_columns(void)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql(columns_query, "");
	FedColumn  *found = MemoryContextAlloc(TopMemoryContext, n * sizeof(FedColumn));

	for (uint64 i = 0; i < n; i++)
		found[i] = (FedColumn) {(Oid) cvg_sql_int64(i, 1), (Oid) cvg_sql_int64(i, 2),
								(AttrNumber) cvg_sql_int64(i, 3)};
	if (fed_columns != NULL)
		pfree(fed_columns);
	else
		cvg_watch_relcache(relation_changed);
	fed_columns = found;
	nfed_columns = n;
	fed_columns_valid = true;
	cvg_trusted_end(&caller);
}

/* ----------------------------------------------------------------
 *		The limits of one column
 * ----------------------------------------------------------------
 */

/* The state of one call of cvg_narrowest_limit(). */
typedef struct LimitSearch
{
	const CvgSequence *seq;
	int64		reached;		/* limits before this value are ignored */
	int64		narrowest;		/* the result so far */
	FedColumn	column;			/* that is being examined */
	bool		in_default;		/* the column's default calls nextval() itself */
} LimitSearch;

/* Lower the result to a limit, unless the sequence is past that limit already. */
static void
apply_limit(LimitSearch *s, int64 limit)
{
	if (limit >= s->reached)
		s->narrowest = Min(s->narrowest, limit);
}

/* Lower the result to the largest number with this many decimal digits. */
static void
limit_to_digits(LimitSearch *s, int digits)
{
	int64		power = 1;

	while (digits-- > 0)
	{
		if (pg_mul_s64_overflow(power, 10, &power))
			return;
	}
	apply_limit(s, power - 1);
}

/* If an expression is a constant number, set *value to it, counting up, and return true. */
static bool
read_constant(const LimitSearch *s, Node *expr, int64 *value)
{
	const Const *constant = (Const *) cvg_without_casts(expr);

	if (!IsA(constant, Const) || constant->constisnull || !cvg_is_id_type(constant->consttype) ||
		!cvg_read_id(constant->constvalue, constant->consttype, value))
		return false;
	*value = cvg_upward(s->seq->descends, *value);
	return true;
}

/* Return the value of a constant of type text, or "" for any other expression. */
static const char *
constant_text(Node *expr)
{
	const Const *constant = (Const *) cvg_without_casts(expr);

	return IsA(constant, Const) && !constant->constisnull && constant->consttype == TEXTOID ?
		TextDatumGetCString(constant->constvalue) : "";
}

/* Is this expression of a CHECK the column that we examine, or the VALUE of its domain? */
static bool
is_checked_value(const LimitSearch *s, Node *expr)
{
	expr = cvg_without_casts(expr);
	return IsA(expr, CoerceToDomainValue) ||
		(IsA(expr, Var) && ((Var *) expr)->varattno == s->column.attnum);
}

/*
 * Apply the limits in a CHECK expression: comparisons such as "column < constant", alone or under
 * AND.  For a descending sequence, lower limits count instead.
 */
static void
limit_by_check(LimitSearch *s, Node *check)
{
	const OpExpr *op = (OpExpr *) check;
	const char *name;
	int64		limit;
	bool		on_left;

	if (is_andclause(check))
	{
		foreach_ptr(Node, part, ((BoolExpr *) check)->args)
			limit_by_check(s, part);
	}
	if (!IsA(check, OpExpr) || list_length(op->args) != 2 || (name = get_opname(op->opno)) == NULL)
		return;
	on_left = is_checked_value(s, linitial(op->args));
	if ((on_left || is_checked_value(s, lsecond(op->args))) &&
		name[0] == (on_left != s->seq->descends ? '<' : '>') &&
		(name[1] == '\0' || strcmp(name + 1, "=") == 0) &&
		read_constant(s, on_left ? lsecond(op->args) : linitial(op->args), &limit))
		apply_limit(s, limit);
}

/*
 * Apply the limits in all CHECK constraints of a table or domain.  "index" is the index of
 * pg_constraint by which to find them, attnum its first column, and "object" the OID to look for.
 */
static void
limit_by_checks(LimitSearch *s, Oid index, AttrNumber attnum, Oid object)
{
	Relation	catalog = table_open(ConstraintRelationId, AccessShareLock);
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;

	ScanKeyInit(&key, attnum, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(object));
	scan = systable_beginscan(catalog, index, true, NULL, 1, &key);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		bool		isnull;
		Datum		check = heap_getattr(tuple, Anum_pg_constraint_conbin,
										 RelationGetDescr(catalog), &isnull);

		if (!isnull)
			limit_by_check(s, stringToNode(TextDatumGetCString(check)));
	}
	systable_endscan(scan);
	table_close(catalog, AccessShareLock);
}

/* Return how many characters a char(n) or varchar(n) holds, also under a domain; otherwise 0. */
static int
characters_of(Oid type, int32 typmod)
{
	type = getBaseTypeAndTypmod(type, &typmod);
	return (type == VARCHAROID || type == BPCHAROID) && typmod >= VARHDRSZ ? typmod - VARHDRSZ : 0;
}

/* Apply the limit of a type: its range, precision or length, and for a domain its checks. */
static void
limit_by_type(LimitSearch *s, Oid type, int32 typmod)
{
	HeapTuple	tuple = SearchSysCache1(TYPEOID, ObjectIdGetDatum(type));
	FormData_pg_type form;

	if (!HeapTupleIsValid(tuple))
		return;
	memcpy(&form, GETSTRUCT(tuple), sizeof(form));
	ReleaseSysCache(tuple);
	if (form.typtype == TYPTYPE_DOMAIN)
	{
		limit_by_checks(s, ConstraintTypidIndexId, Anum_pg_constraint_contypid, type);
		limit_by_type(s, form.typbasetype, form.typtypmod);
	}
	else if (type == INT2OID || type == INT4OID)
		apply_limit(s, type == INT2OID ? PG_INT16_MAX : PG_INT32_MAX);
	else if (type == NUMERICOID && typmod >= VARHDRSZ)
	{
		/* the precision is in the upper half, and the scale in the lowest 11 bits, with a sign */
		int			packed = typmod - VARHDRSZ;

		limit_to_digits(s, (packed >> 16) - (((packed & 0x7ff) ^ 0x400) - 0x400));
	}
	else if (characters_of(type, typmod) > 0)
		limit_to_digits(s, characters_of(type, typmod));
}

/* Return the value at which a range partition ends, or CVG_ID_EXHAUSTED if it has no such end. */
static int64
end_of_partition(const LimitSearch *s, Oid relid)
{
	HeapTuple	tuple = SearchSysCache1(RELOID, ObjectIdGetDatum(relid));
	const PartitionBoundSpec *spec = NULL;
	const PartitionRangeDatum *end;
	int64		bound;

	if (HeapTupleIsValid(tuple))
	{
		bool		isnull;
		Datum		stored = SysCacheGetAttr(RELOID, tuple, Anum_pg_class_relpartbound, &isnull);

		spec = isnull ? NULL : stringToNode(TextDatumGetCString(stored));
		ReleaseSysCache(tuple);
	}
	if (spec == NULL || spec->is_default)
		return CVG_ID_EXHAUSTED;
	end = linitial(s->seq->descends ? spec->lowerdatums : spec->upperdatums);
	return end->kind == PARTITION_RANGE_DATUM_VALUE && read_constant(s, end->value, &bound) ?
		bound : CVG_ID_EXHAUSTED;
}

/*
 * If the table is partitioned by a range of the column, apply the end of its last partition, with
 * PARTITION_ROOM times the room.
 */
static void
limit_by_partitions(LimitSearch *s)
{
	HeapTuple	tuple = SearchSysCache1(PARTRELID, ObjectIdGetDatum(s->column.relid));
	Form_pg_partitioned_table form;
	int64		end = CVG_ID_NO_BOUND;
	int64		room;
	bool		by_column;

	if (!HeapTupleIsValid(tuple))
		return;
	form = (Form_pg_partitioned_table) GETSTRUCT(tuple);
	by_column = form->partstrat == PARTITION_STRATEGY_RANGE &&
		form->partattrs.values[0] == s->column.attnum;
	ReleaseSysCache(tuple);
	foreach_oid(child, by_column ? find_inheritance_children(s->column.relid, NoLock) : NIL)
	{
		int64		its_end = end_of_partition(s, child);

		end = Max(end, its_end);
	}
	if (end > s->reached && !pg_sub_s64_overflow(end, s->reached, &room) &&
		!pg_mul_s64_overflow(room, PARTITION_ROOM, &room) &&
		!pg_add_s64_overflow(s->reached, room, &end))
		apply_limit(s, end);
}

/*
 * Is this expression the next value of the sequence that we examine, perhaps cast to another type?
 */
static bool
is_sequence_value(const LimitSearch *s, Node *expr)
{
	return cvg_nextval_sequence(expr, get_rel_namespace(s->column.relid)) == s->seq->relid;
}

/*
 * Apply the limit of a default such as 'INV-' || nextval(...), whose result must fit into so many
 * characters.
 */
static void
limit_by_concatenation(LimitSearch *s, Node *expr, int characters)
{
	OpExpr	   *op = (OpExpr *) cvg_without_casts(expr);

	if (is_sequence_value(s, expr))
		limit_to_digits(s, characters);
	else if (IsA(op, OpExpr) && (op->opfuncid == F_TEXTCAT || op->opfuncid == F_TEXTANYCAT ||
								 op->opfuncid == F_ANYTEXTCAT))
	{
		Node	   *left = linitial(op->args);
		Node	   *right = lsecond(op->args);

		limit_by_concatenation(s, left, characters - pg_mbstrlen(constant_text(right)));
		limit_by_concatenation(s, right, characters - pg_mbstrlen(constant_text(left)));
	}
}

/* Return the number of digits before the decimal point in a format of to_char(). */
static int
digits_of_format(const char *format)
{
	bool		quoted = false;
	int			digits = 0;

	for (const char *c = format; *c != '\0' && (quoted || strchr(".Dd", *c) == NULL); c++)
	{
		quoted ^= *c == '"';
		digits += !quoted && (*c == '0' || *c == '9');
	}
	return digits;
}

/*
 * Apply the limits within a default: casts of the sequence's value, to_char() and lpad().  Sets
 * in_default if the default uses the sequence.  A tree walker; arg is the LimitSearch.
 */
static bool
default_walker(Node *node, void *arg)
{
	LimitSearch *s = arg;
	const FuncExpr *call = (FuncExpr *) node;
	int64		width;

	if (node == NULL)
		return false;
	if (is_sequence_value(s, node))
	{
		s->in_default = true;
		limit_by_type(s, exprType(node), exprTypmod(node));
	}
	else if (IsA(node, FuncExpr) && list_length(call->args) >= 2 &&
			 is_sequence_value(s, linitial(call->args)))
	{
		if (call->funcid == F_TO_CHAR_INT8_TEXT || call->funcid == F_TO_CHAR_INT4_TEXT ||
			call->funcid == F_TO_CHAR_NUMERIC_TEXT)
			limit_to_digits(s, digits_of_format(constant_text(lsecond(call->args))));
		else if ((call->funcid == F_LPAD_TEXT_INT4_TEXT || call->funcid == F_LPAD_TEXT_INT4) &&
				 read_constant(s, lsecond(call->args), &width))
			limit_to_digits(s, (int) cvg_upward(s->seq->descends, width));
	}
	return expression_tree_walker(node, default_walker, s);
}

/*
 * Return a column's own default, or NULL.  This reads pg_attrdef, so that the table is not locked.
 */
static Node *
default_of(const FedColumn *column)
{
	Relation	catalog = table_open(AttrDefaultRelationId, AccessShareLock);
	ScanKeyData keys[2];
	SysScanDesc scan;
	HeapTuple	tuple;
	Node	   *expr = NULL;
	bool		isnull;

	ScanKeyInit(&keys[0], Anum_pg_attrdef_adrelid, BTEqualStrategyNumber, F_OIDEQ,
				ObjectIdGetDatum(column->relid));
	ScanKeyInit(&keys[1], Anum_pg_attrdef_adnum, BTEqualStrategyNumber, F_INT2EQ,
				Int16GetDatum(column->attnum));
	scan = systable_beginscan(catalog, AttrDefaultIndexId, true, NULL, 2, keys);
	if (HeapTupleIsValid(tuple = systable_getnext(scan)))
		expr = stringToNode(TextDatumGetCString(heap_getattr(tuple, Anum_pg_attrdef_adbin,
															 RelationGetDescr(catalog), &isnull)));
	systable_endscan(scan);
	table_close(catalog, AccessShareLock);
	return expr;
}

/* Apply all limits of the column s->column. */
static void
limit_by_column(LimitSearch *s)
{
	HeapTuple	tuple = SearchSysCacheCopyAttNum(s->column.relid, s->column.attnum);
	Node	   *expr = default_of(&s->column);
	Form_pg_attribute att;

	if (!HeapTupleIsValid(tuple))
		return;
	att = (Form_pg_attribute) GETSTRUCT(tuple);
	s->in_default = false;
	(void) default_walker(expr, s);
	if (s->in_default && characters_of(att->atttypid, att->atttypmod) > 0)
		limit_by_concatenation(s, expr, characters_of(att->atttypid, att->atttypmod));
	if (s->in_default && !is_sequence_value(s, expr))
		return;					/* the column holds something that is computed from the value */
	limit_by_type(s, att->atttypid, att->atttypmod);

	/* the ids that one partition or child does not take are meant for the next one */
	if (has_superclass(s->column.relid))
		return;
	limit_by_checks(s, ConstraintRelidTypidNameIndexId, Anum_pg_constraint_conrelid,
					s->column.relid);
	limit_by_partitions(s);
}

int64
cvg_narrowest_limit(const CvgSequence *seq, int64 reached)
{
	LimitSearch	s = {seq, reached, CVG_ID_EXHAUSTED};

	if (!fed_columns_valid)
		find_columns();
	for (uint64 i = 0; i < nfed_columns; i++)
	{
		s.column = fed_columns[i];
		if (s.column.sequence == seq->relid)
			limit_by_column(&s);
	}
	return s.narrowest;
}
