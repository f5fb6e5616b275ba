/*-------------------------------------------------------------------------
 *
 * reading.c
 *	  Comparison operators of the CRDT types, and their planner support.
 *
 * A value's *state* is its whole history of updates.  Its *reading* is what it means to an
 * application, such as the number of a counter.  A value is *plain* if it was made from a reading,
 * as a literal is, and has no history of its own.  An *extremum* is a maxreg or minreg.
 *
 * The operator =, and the default operator classes, go by readings.  The operators in the schema
 * converge compare states, as do the classes that indexes of earlier releases have.  But in
 * "stock OPERATOR(converge.>=) '3'" the 3 becomes a plain value of the column's type.  So if one
 * side is plain, <= and >= compare readings, as their built-in types would; sets are compared by
 * containment.
 *
 * The order of states goes by readings first, and that must stay so.  A dump cannot name the class
 * of a unique constraint, so pg_upgrade gives such an index the default one without rebuilding it.
 *
 * States are only partly ordered: cvg_crdt_compare() returns CVG_BEFORE if the second has all
 * updates of the first, and more.  The second byte of a value is its type.
 *
 * CVG_PREDICATE defines an SQL function that returns a boolean.  From a comparator, CVG_EQUALITY
 * defines those for = and <> with a built-in type on either side, CVG_ORDERING those for <, <=, >
 * and >=, and CVG_SORT_FUNCTIONS those of a btree operator class.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "catalog/pg_type.h"
#include "common/hashfn.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "nodes/pathnodes.h"
#include "nodes/supportnodes.h"
#include "parser/parse_func.h"
#include "parser/parsetree.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/sortsupport.h"
#include "utils/timestamp.h"

#include "core/crdt/counter.h"
#include "core/crdt/document.h"
#include "core/crdt/extremum.h"
#include "types/crdt_type.h"
#include "types/plain_input.h"

/*
 * Compare the readings of two values of one type, and return a number below, at or above 0.  They
 * are compared as jsonb, except for extrema, whose order of states is already that of their
 * readings, or its reverse.
 */
static int
compare_readings(CvgSlice a, CvgSlice b)
{
	CvgOrder	order;

	if (!cvg_is_extremum(a))
		return DatumGetInt32(
			DirectFunctionCall2(jsonb_cmp, cvg_value_jsonb(a), cvg_value_jsonb(b)));
	order = cvg_crdt_compare(a, b);
	return order == CVG_EQUAL ? 0 :
		(order == CVG_BEFORE) == (a.data[1] == CVG_CRDT_MAXREG) ? -1 :
																  1;
}

/*
 * Compare the readings of two values of which at least one is plain.  An infinite extremum counts
 * as a number or as a time, whichever the other value is.
 */
static int
compare_with_plain(CvgSlice a, CvgSlice b)
{
	if (cvg_is_extremum(a))
	{
		b = cvg_extremum_like(b, a);
		a = cvg_extremum_like(a, b);
	}
	return compare_readings(a, b);
}

/* Is the value a maxreg or minreg that holds nothing? */
static bool
is_empty_extremum(CvgSlice value)
{
	return cvg_is_extremum(value) && cvg_extremum_get(value).kind == CVG_EXTREMUM_EMPTY;
}

/*
 * Is argument "low" less than or equal to argument "high"?  For two states that means that the
 * second contains all updates of the first.
 */
bool
cvg_crdt_le_args(FunctionCallInfo fcinfo, int low, int high)
{
	CvgSlice	a = PG_GETARG_CVG_SLICE(low);
	CvgSlice	b = PG_GETARG_CVG_SLICE(high);

	if (cvg_crdt_eq(a, b))
		return true;
	if (!cvg_crdt_is_plain(a) && !cvg_crdt_is_plain(b))
		return cvg_crdt_compare(a, b) == CVG_BEFORE;
	if (cvg_crdt_ops_of(a)->set != NULL)
		return cvg_set_covers(cvg_set_iter(b), cvg_set_iter(a));
	if (is_empty_extremum(a) || is_empty_extremum(b))
		return false;			/* as with NULL */
	return compare_with_plain(a, b) <= 0;
}

/*
 * Return 0 if two states are equal, and otherwise 1.  This is a comparator for cvg_compare_args().
 */
static int
states_differ(CvgSlice a, CvgSlice b)
{
	return !cvg_crdt_eq(a, b);
}

/* Are the states of the two arguments equal, whether or not they are flagged as plain? */
bool
cvg_crdt_eq_args(FunctionCallInfo fcinfo)
{
	return cvg_compare_args(fcinfo, states_differ) == 0;
}

/*
 * Are the two arguments equal, by their states or, if either is plain, by their readings?  This is
 * the operator = in the indexes and views of releases before 2.0.0, until their update.
 */
static bool
equal_args(FunctionCallInfo fcinfo)
{
	CvgSlice	a = PG_GETARG_CVG_SLICE(0);
	CvgSlice	b = PG_GETARG_CVG_SLICE(1);

	if (cvg_crdt_eq(a, b))
		return true;
	return (cvg_crdt_is_plain(a) || cvg_crdt_is_plain(b)) && compare_with_plain(a, b) == 0;
}

CVG_PREDICATE(crdt_value_eq, equal_args(fcinfo));
CVG_PREDICATE(crdt_value_ne, !equal_args(fcinfo));

/*
 * Is an argument of an operator certain to be compared as a state?  That holds for a table's
 * column, and for a constant that is not plain.
 */
static bool
is_state(PlannerInfo *root, Node *arg)
{
	Const	   *c = (Const *) arg;

	if (IsA(arg, Var) && root != NULL && ((Var *) arg)->varlevelsup == 0)
		return planner_rt_fetch(((Var *) arg)->varno, root)->rtekind == RTE_RELATION;
	return IsA(arg, Const) && !c->constisnull &&
		!cvg_crdt_is_plain(cvg_datum_slice(c->constvalue));
}

/*
 * Return an expression that applies OPERATOR(converge.=), the equality of states, to the two
 * arguments of the call in "request"; NULL if their type has no such operator.  Only that operator
 * can use indexes, hash joins and merge joins.
 */
static Node *
make_state_equality(const SupportRequestSimplify *request)
{
	List	   *args = request->fcall->args;
	Oid			type = exprType(linitial(args));
	Oid			op = OpernameGetOprid(list_make2(makeString("converge"), makeString("=")), type,
									  type);
	OpExpr	   *result;

	Assert(list_length(args) == 2);
	if (!OidIsValid(op))
		return NULL;
	result = (OpExpr *) make_opclause(op, BOOLOID, false, linitial(args), lsecond(args), InvalidOid,
									  InvalidOid);
	set_opfuncid(result);
	return (Node *) result;
}

/*
 * Planner support for || (concat.c): replace the call by converge.merge(), if neither argument can
 * be plain.  A table that is not replicated stores plain values as they are.
 */
CVG_FUNCTION(concat_support)
{
	SupportRequestSimplify *request = (SupportRequestSimplify *) PG_GETARG_POINTER(0);
	FuncExpr   *call;
	Oid			types[2];

	if (!IsA(request, SupportRequestSimplify) ||
		!is_state(request->root, linitial(request->fcall->args)) ||
		!is_state(request->root, lsecond(request->fcall->args)))
		PG_RETURN_POINTER(NULL);
	call = (FuncExpr *) copyObjectImpl(request->fcall);
	types[0] = types[1] = call->funcresulttype;
	call->funcid = LookupFuncName(list_make2(makeString("converge"), makeString("merge")), 2, types,
								  false);
	PG_RETURN_POINTER(call);
}

/*
 * Planner support for the equality of row versions and of vector clocks: always replace the call by
 * OPERATOR(converge.=), since they are never plain.
 */
CVG_FUNCTION(row_state_eq_support)
{
	Node	   *node = (Node *) PG_GETARG_POINTER(0);

	PG_RETURN_POINTER(IsA(node, SupportRequestSimplify) ?
					  make_state_equality((SupportRequestSimplify *) node) : NULL);
}

/* --- with plain values of the server's types ------------------------------------ */

/* Compare the reading of a value with a jsonb. */
static int
compare_jsonb(CvgSlice value, Datum json, bool *isnull)
{
	return DatumGetInt32(DirectFunctionCall2(jsonb_cmp, cvg_value_jsonb(value), json));
}

CVG_EQUALITY(crdt, jsonb, compare_jsonb);

/* Compare the text of a document with a text, byte by byte. */
static int
compare_document(CvgSlice document, Datum text, bool *isnull)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_document_text(document, &buf);
	return cvg_slice_cmp(cvg_buf_slice(&buf), cvg_datum_slice(text));
}

CVG_EQUALITY(document, text, compare_document);

/*
 * Compare a maxreg or minreg with a text, which is read as a value of the same type.  The result of
 * the call is NULL if either is empty.
 *
 * A text such as 20260301 is both a number and a date.  It is read as a date if the register holds
 * a time, unless it comes from a column: a date depends on the session's time zone.
 */
static int
compare_extremum(FunctionCallInfo fcinfo, CvgSlice reg, Datum given)
{
	char	   *str = TextDatumGetCString(given);
	CvgSlice	other = cvg_datum_slice(cvg_crdt_from_text(cvg_crdt_ops_of(reg), str, NULL, NULL));
	CvgExtremum e = cvg_extremum_get(reg);
	Datum		time;

	Assert(cvg_is_extremum(reg));
	(void) cvg_check_immutable_input(fcinfo, other, str);
	if (e.kind == CVG_EXTREMUM_TIME && cvg_extremum_get(other).kind == CVG_EXTREMUM_NUMBER &&
		!cvg_call_reads_text_column(fcinfo) && cvg_try_input(TIMESTAMPTZOID, str, &time) == NULL)
		return timestamp_cmp_internal(e.time, DatumGetTimestampTz(time));
	fcinfo->isnull = is_empty_extremum(reg) || is_empty_extremum(other);
	return compare_with_plain(reg, other);
}

/* Adapt compare_extremum() to CVG_ORDERING, whose functions have fcinfo in scope. */
#define COMPARE_EXTREMUM(reg, given, isnull)	compare_extremum(fcinfo, reg, given)

CVG_ORDERING(extremum, text, COMPARE_EXTREMUM);

/*
 * Planner support for comparisons of an extremum with a text: make the call stable if the text is a
 * constant whose meaning depends on the session, such as '2026-03-01' or 'today'.
 *
 * The functions are immutable, since indexes have conditions such as top > '5'.  Passing the
 * constant through concat(), which is stable, keeps it out of such conditions.
 */
CVG_FUNCTION(extremum_text_support)
{
	SupportRequestSimplify *request = (SupportRequestSimplify *) PG_GETARG_POINTER(0);
	FuncExpr   *call;
	Const	   *given;
	int			at;

	if (!IsA(request, SupportRequestSimplify))
		PG_RETURN_POINTER(NULL);
	at = exprType(linitial(request->fcall->args)) == TEXTOID ? 0 : 1;
	given = list_nth(request->fcall->args, at);
	if (!IsA(given, Const) || given->consttype != TEXTOID || given->constisnull ||
		!cvg_extremum_text_is_mutable(TextDatumGetCString(given->constvalue)))
		PG_RETURN_POINTER(NULL);
	call = (FuncExpr *) copyObjectImpl(request->fcall);
	lfirst(list_nth_cell(call->args, at)) =
		makeFuncExpr(F_CONCAT, TEXTOID, list_make1(given), given->constcollid, given->constcollid,
					 COERCE_EXPLICIT_CALL);
	PG_RETURN_POINTER(call);
}

/* --- operator classes ----------------------------------------------------------- */

/* Compare two values with a function that allocates.  Sorts and indexes free nothing meanwhile. */
static int
compare_in_scratch(CvgSlice a, CvgSlice b, int (*compare) (CvgSlice a, CvgSlice b))
{
	MemoryContext scratch = cvg_scratch_context();
	MemoryContext old = MemoryContextSwitchTo(scratch);
	int			c = compare(a, b);

	MemoryContextSwitchTo(old);
	MemoryContextDelete(scratch);
	return c;
}

/* Compare two values in the total order of states: by readings, and then by their bytes. */
static int
state_order(CvgSlice a, CvgSlice b)
{
	int			c = cvg_crdt_eq(a, b) ? 0 : compare_in_scratch(a, b, compare_readings);

	return c != 0 ? c :
		cvg_slice_cmp(cvg_reader_rest(cvg_crdt_body(a)), cvg_reader_rest(cvg_crdt_body(b)));
}

CVG_SORT_FUNCTIONS(crdt, state_order);

/* Is the value a maxreg or minreg that holds NaN? */
static bool
is_nan(CvgSlice value)
{
	return cvg_is_extremum(value) && cvg_extremum_get(value).kind == CVG_EXTREMUM_NUMBER &&
		cvg_slice_eq(cvg_extremum_get(value).number, cvg_slice_cstring("NaN"));
}

/* Compare two values in the total order of readings. */
static int
reading_order(CvgSlice a, CvgSlice b)
{
	if (cvg_crdt_ops_of(a)->counter != NULL)
	{
		int128		x = cvg_counter_sum(cvg_crdt_body(a));
		int128		y = cvg_counter_sum(cvg_crdt_body(b));

		return (x > y) - (x < y);
	}

	/* NaN is above infinity, and so has to be above all times too */
	if (is_nan(a) != is_nan(b) && !is_empty_extremum(a) && !is_empty_extremum(b))
		return is_nan(a) ? 1 : -1;
	return cvg_crdt_eq(a, b) ? 0 : compare_in_scratch(a, b, compare_with_plain);
}

CVG_SORT_FUNCTIONS(reading, reading_order);
CVG_PREDICATE(reading_eq, cvg_compare_args(fcinfo, reading_order) == 0);
CVG_PREDICATE(reading_ne, cvg_compare_args(fcinfo, reading_order) != 0);

/* Return the value of a counter, and leave no memory allocated. */
static int128
sum_of(Datum counter)
{
	struct varlena *whole = PG_DETOAST_DATUM_PACKED(counter);
	int128		sum = cvg_counter_sum(cvg_crdt_body(cvg_varlena_slice(whole)));

	if (PointerGetDatum(whole) != counter)
		pfree(whole);
	return sum;
}

/* Compare two counters as reading_order() does. */
static int
compare_sums(Datum a, Datum b, SortSupport support)
{
	int128		x = sum_of(a);
	int128		y = sum_of(b);

	return CVG_SIGN_OF(x, y);
}

/* Return the key by which a counter is sorted first: the nearest number that a Datum can hold. */
static Datum
abbreviate_sum(Datum counter, SortSupport support)
{
	int128		sum = sum_of(counter);

	return (Datum) (intptr_t) Max(Min(sum, INTPTR_MAX), INTPTR_MIN);
}

/* Compare two such keys. */
static int
compare_abbreviated(Datum a, Datum b, SortSupport support)
{
	return CVG_SIGN_OF((intptr_t) a, (intptr_t) b);
}

/* Should a sort do without those keys?  No, since each costs only half a comparison. */
static bool
never_abort(int rows, SortSupport support)
{
	return false;
}

/* Sort support for the default B-tree classes of counters. */
CVG_FUNCTION(counter_sort_support)
{
	SortSupport support = (SortSupport) PG_GETARG_POINTER(0);

	support->comparator = compare_sums;
	if (support->abbreviate)
	{
		support->comparator = compare_abbreviated;
		support->abbrev_converter = abbreviate_sum;
		support->abbrev_abort = never_abort;
		support->abbrev_full_comparator = compare_sums;
	}
	PG_RETURN_VOID();
}

/* Hash the type and the state of a value; its flags do not count. */
static uint64
hash_state(CvgSlice value, uint64 seed)
{
	return hash_bytes_extended(value.data + CVG_CRDT_HEADER, (int) (value.len - CVG_CRDT_HEADER),
							   seed + value.data[1]);
}

uint64
cvg_crdt_hash_arg(FunctionCallInfo fcinfo, uint64 seed)
{
	return hash_state(PG_GETARG_CVG_SLICE(0), seed);
}

/*
 * Hash the reading of a value.  Types without a history hash as their states do, so that the rows
 * in a dump of an earlier release still belong to their hash partitions.
 */
static uint64
hash_reading(CvgSlice value, int64 seed)
{
	const CvgCrdtOps *ops = cvg_crdt_ops_of(value);

	if (cvg_is_extremum(value))
	{
		CvgBuf		number = cvg_new_buf();

		/* an infinite time is equal to the infinite number */
		(void) cvg_extremum_see_number(ops->bottom, cvg_slice_cstring("0"), &number);
		return hash_state(cvg_extremum_like(value, cvg_buf_slice(&number)), seed);
	}
	if (ops->tag == CVG_CRDT_GSET)
		return hash_state(value, seed);
	return DatumGetUInt64(ops->counter != NULL ?
		DirectFunctionCall2(hashint8extended,
							Int64GetDatum(cvg_clamp_int64(cvg_counter_sum(cvg_crdt_body(value)))),
							Int64GetDatum(seed)) :
		DirectFunctionCall2(jsonb_hash_extended, cvg_value_jsonb(value), Int64GetDatum(seed)));
}

/* Hash the reading of the first argument, and leave no memory allocated. */
static uint64
hash_reading_arg(FunctionCallInfo fcinfo, int64 seed)
{
	MemoryContext scratch = cvg_scratch_context();
	MemoryContext old = MemoryContextSwitchTo(scratch);
	uint64		hash = hash_reading(PG_GETARG_CVG_SLICE(0), seed);

	MemoryContextSwitchTo(old);
	MemoryContextDelete(scratch);
	return hash;
}

CVG_EXPRESSION(reading_hash, Int32GetDatum((int32) hash_reading_arg(fcinfo, 0)));
CVG_EXPRESSION(reading_hash_extended, UInt64GetDatum(hash_reading_arg(fcinfo, PG_GETARG_INT64(1))));
