/*-------------------------------------------------------------------------
 *
 * reading.c
 *	  Comparing CRDT values, by state or by what they read as.
 *
 * Between two values with a history, operators compare states: they are equal
 * if they know the same updates.  But in "stock >= '3'", or with a parameter
 * whose type the server infers, the 3 becomes a value of the column's type
 * that only stands for what it reads as.  So if one side is plain, readings
 * are compared, as their plain types would be; sets by containment.
 *
 * Sorting and btree need a total order.  It goes by readings and then by
 * states, so that equality is that of states.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "catalog/pg_type.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "nodes/pathnodes.h"
#include "nodes/supportnodes.h"
#include "parser/parsetree.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/timestamp.h"

#include "core/crdt/document.h"
#include "core/crdt/extremum.h"
#include "types/crdt_type.h"
#include "types/plain_input.h"

/* Order of readings.  An extremum's own order is that of its values. */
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
 * Compare the contents of two values of which at least one is plain.  An infinite extremum counts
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

static bool
is_empty_extremum(CvgSlice value)
{
	return cvg_is_extremum(value) && cvg_extremum_get(value).kind == CVG_EXTREMUM_EMPTY;
}

/* Is argument "low" below or equal to argument "high"? */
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

static int
states_differ(CvgSlice a, CvgSlice b)
{
	return !cvg_crdt_eq(a, b);
}

/* Equality of states, whatever the flags are. */
bool
cvg_crdt_eq_args(FunctionCallInfo fcinfo)
{
	return cvg_compare_args(fcinfo, states_differ) == 0;
}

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
 * Is an argument certain to be compared as a state?  That holds for a table's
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
 * Indexes and joins only know OPERATOR(converge.=), the equality of states.  It
 * replaces a call where the two mean the same.
 */
static Node *
states_equal(const SupportRequestSimplify *request)
{
	List	   *args = request->fcall->args;
	Oid			type = exprType(linitial(args));
	Oid			op = OpernameGetOprid(list_make2(makeString("converge"), makeString("=")), type,
									  type);
	OpExpr	   *result;

	if (!OidIsValid(op))
		return NULL;
	result = (OpExpr *) make_opclause(op, BOOLOID, false, linitial(args), lsecond(args), InvalidOid,
									  InvalidOid);
	set_opfuncid(result);
	return (Node *) result;
}

CVG_FUNCTION(value_eq_support)
{
	Node	   *node = (Node *) PG_GETARG_POINTER(0);
	SupportRequestSimplify *request = (SupportRequestSimplify *) node;

	if (!IsA(node, SupportRequestSimplify) ||
		!is_state(request->root, linitial(request->fcall->args)) ||
		!is_state(request->root, lsecond(request->fcall->args)))
		PG_RETURN_POINTER(NULL);
	PG_RETURN_POINTER(states_equal(request));
}

/* Row states are never plain. */
CVG_FUNCTION(row_state_eq_support)
{
	Node	   *node = (Node *) PG_GETARG_POINTER(0);

	PG_RETURN_POINTER(IsA(node, SupportRequestSimplify) ?
					  states_equal((SupportRequestSimplify *) node) : NULL);
}

/* --- with plain values of the server's types ------------------------------------ */

static int
compare_jsonb(CvgSlice value, Datum json, bool *isnull)
{
	return DatumGetInt32(DirectFunctionCall2(jsonb_cmp, cvg_value_jsonb(value), json));
}

CVG_EQUALITY(crdt, jsonb, compare_jsonb);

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
	CvgSlice	other = cvg_datum_slice(cvg_crdt_from_text(cvg_crdt_ops_of(reg), str, NULL));
	CvgExtremum e = cvg_extremum_get(reg);
	Datum		time;

	(void) cvg_check_immutable_input(fcinfo, other, str);
	if (e.kind == CVG_EXTREMUM_TIME && cvg_extremum_get(other).kind == CVG_EXTREMUM_NUMBER &&
		!cvg_call_reads_text_column(fcinfo) && cvg_try_input(TIMESTAMPTZOID, str, &time) == NULL)
		return timestamp_cmp_internal(e.time, DatumGetTimestampTz(time));
	fcinfo->isnull = is_empty_extremum(reg) || is_empty_extremum(other);
	return compare_with_plain(reg, other);
}

#define COMPARE_EXTREMUM(reg, given, isnull)	compare_extremum(fcinfo, reg, given)

CVG_ORDERING(extremum, text, COMPARE_EXTREMUM);

/*
 * Planner support for these comparisons: make the call stable if its text is a constant whose
 * meaning depends on the session, such as '2026-03-01' or 'today'.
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

/* --- one order of all values ---------------------------------------------------- */

/* Sorts and indexes free nothing between comparisons. */
static int
sort_order(CvgSlice a, CvgSlice b)
{
	if (!cvg_crdt_eq(a, b))
	{
		MemoryContext scratch = cvg_scratch_context();
		MemoryContext old = MemoryContextSwitchTo(scratch);
		int			c = compare_readings(a, b);

		MemoryContextSwitchTo(old);
		MemoryContextDelete(scratch);
		if (c != 0)
			return c;
	}
	return cvg_slice_cmp(cvg_reader_rest(cvg_crdt_body(a)), cvg_reader_rest(cvg_crdt_body(b)));
}

CVG_SORT_FUNCTIONS(crdt, sort_order);
