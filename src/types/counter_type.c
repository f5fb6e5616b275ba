/*-------------------------------------------------------------------------
 *
 * counter_type.c
 *	  Types converge.gcounter, converge.pncounter and converge.bcounter.
 *
 * Reads and merges are immutable.  An update draws a new dot, so it is
 * volatile.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/crdt/bcounter.h"
#include "node/backend/errors.h"
#include "types/crdt_type.h"
#include "types/holders.h"

/* At most this many holders of rights are named in an error message. */
#define MAX_NAMED	20

CVG_CRDT_TYPE(gcounter);
CVG_CRDT_TYPE(pncounter);
CVG_CRDT_TYPE(bcounter);

/* "london 3, paris 4": who holds rights, cut short if they are many. */
static char *
describe_holders(CvgSlice counter)
{
	StringInfoData text;
	int			n;
	CvgRights  *rights = cvg_bcounter_rights(counter, &n);
	int			named = 0;

	initStringInfo(&text);
	for (int i = 0; i < n; i++)
	{
		if (rights[i].held == 0)
			continue;
		if (named++ >= MAX_NAMED)
		{
			appendStringInfoString(&text, ", ...");
			break;
		}
		appendStringInfo(&text, "%s%.*s " INT64_FORMAT, named > 1 ? ", " : "",
						 CVG_SLICE_ARGS(rights[i].replica),
						 cvg_clamp_int64(rights[i].held));
	}
	return named > 0 ? text.data : "nobody";
}

/* Raise an error unless this node holds n rights. */
static void
require_rights(CvgSlice counter, CvgSlice replica, int64 n)
{
	int128		held = cvg_bcounter_rights_of(counter, replica).usable;

	if (held >= n)
		return;
	cvg_wish_rights(counter, n);
	ereport(ERROR,
			(errcode(ERRCODE_CHECK_VIOLATION),
			 errmsg("node \"%.*s\" cannot subtract " INT64_FORMAT " from the bounded counter because it holds rights to only " INT64_FORMAT,
					CVG_SLICE_ARGS(replica), n, cvg_clamp_int64(held)),
			 errdetail("The bound is " INT64_FORMAT ". The rights to the amount above it are held by: %s.",
					   cvg_bcounter_bound(counter), describe_holders(counter)),
			 errhint("Use converge.transfer() on a node that holds rights to move some to this node.")));
}

static int64
negated(int64 n)
{
	if (n == PG_INT64_MIN)
		cvg_crdt_check_status(CVG_E_OVERFLOW, cvg_pncounter_ops.bottom);
	return -n;
}

/* Add n, which may be negative, to a counter of any type. */
static Datum
counter_add(CvgSlice counter, int64 n)
{
	CvgDot		dot;
	CvgBuf		buf = cvg_new_varlena();

	if (n < 0 && counter.data[1] == CVG_CRDT_GCOUNTER)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("cannot add a negative number to a grow-only counter"),
				 errhint("Use type converge.pncounter for a counter that can decrease.")));
	if (n == 0)
		return cvg_crdt_unchanged(counter);
	dot = cvg_draw_dots(counter, 1);
	if (n < 0 && counter.data[1] == CVG_CRDT_BCOUNTER)
		require_rights(counter, dot.replica, negated(n));
	return cvg_crdt_result(cvg_counter_add(counter, dot.replica, dot.stamp, n, &buf), counter, &buf);
}

static int64
value_of(CvgSlice counter)
{
	int64		value;

	cvg_crdt_check_status(cvg_counter_value(counter, &value), counter);
	return value;
}

static int
compare_bigint(CvgSlice counter, Datum n, bool *isnull)
{
	int64		value = value_of(counter);

	return CVG_SIGN_OF(value, DatumGetInt64(n));
}

/* +, -, the value, and comparisons; gcounter and pncounter share theirs. */
#define COUNTER_FUNCTIONS(name) \
	CVG_EXPRESSION(name##_plus, counter_add(PG_GETARG_CVG_SLICE(0), PG_GETARG_INT64(1))); \
	CVG_EXPRESSION(name##_minus, counter_add(PG_GETARG_CVG_SLICE(0), negated(PG_GETARG_INT64(1)))); \
	CVG_EXPRESSION(name##_value, Int64GetDatum(value_of(PG_GETARG_CVG_SLICE(0)))); \
	CVG_EQUALITY(name, bigint, compare_bigint); \
	CVG_ORDERING(name, bigint, compare_bigint)

COUNTER_FUNCTIONS(counter);
COUNTER_FUNCTIONS(bcounter);

#define CASTS(type) \
	CVG_EXPRESSION(type##_from_bigint, cvg_crdt_plain(counter_add(cvg_##type##_ops.bottom, PG_GETARG_INT64(0)))); \
	CVG_EXPRESSION(type##_from_integer, cvg_crdt_plain(counter_add(cvg_##type##_ops.bottom, PG_GETARG_INT32(0))))

CASTS(gcounter);
CASTS(pncounter);
CASTS(bcounter);

CVG_EXPRESSION(counter_reset, cvg_crdt_reset_arg(fcinfo));

CVG_FUNCTION(counter_contributions)
{
	CvgSlice	counter = PG_GETARG_CVG_SLICE(0);
	CvgReader	r = cvg_crdt_body(counter);
	ReturnSetInfo *rsi = cvg_srf_begin(fcinfo);
	CvgSlice	id;
	int64		amount;

	while (cvg_counter_next(&r, &id, &amount))
		cvg_srf_put(rsi, (Datum[]) {cvg_varlena_copy(id), Int64GetDatum(amount)});
	cvg_crdt_check_status(r.status, counter);
	return (Datum) 0;
}

/* --- aggregates ---------------------------------------------------------- */

/* The transition of sum() and avg(). */
CVG_FUNCTION(counter_accum)
{
	NullableDatum value = {(Datum) 0, PG_ARGISNULL(1)};

	if (!value.isnull)
		value.value = Int64GetDatum(value_of(PG_GETARG_CVG_SLICE(1)));
	return cvg_call_transition(fcinfo, int8_avg_accum, value);
}

/* The transition of min() and max(): apply "choose" to the state and a counter, ignoring NULLs. */
static Datum
choose_value(FunctionCallInfo fcinfo, PGFunction choose)
{
	Datum		value;

	if (PG_ARGISNULL(1))
	{
		fcinfo->isnull = PG_ARGISNULL(0);
		return PG_GETARG_DATUM(0);
	}
	value = Int64GetDatum(value_of(PG_GETARG_CVG_SLICE(1)));
	return PG_ARGISNULL(0) ? value : DirectFunctionCall2(choose, PG_GETARG_DATUM(0), value);
}

CVG_EXPRESSION(counter_larger, choose_value(fcinfo, int8larger));
CVG_EXPRESSION(counter_smaller, choose_value(fcinfo, int8smaller));

/* --- bounds and rights --------------------------------------------------- */

/* The result is not plain, since a number could not carry its bound. */
CVG_FUNCTION(bcounter_new)
{
	CvgBuf		buf = cvg_new_varlena();

	(void) cvg_bcounter_new(PG_GETARG_INT64(0), &buf);
	return cvg_crdt_flagged(cvg_varlena_finish(&buf), CVG_CRDT_MADE);
}

CVG_EXPRESSION(bcounter_bound, Int64GetDatum(cvg_bcounter_bound(PG_GETARG_CVG_SLICE(0))));

CVG_FUNCTION(bcounter_transfer)
{
	CvgSlice	counter = PG_GETARG_CVG_SLICE(0);
	CvgSlice	to = cvg_present_id(PG_GETARG_CVG_SLICE(1));
	int64		n = PG_GETARG_INT64(2);
	CvgDot		dot;
	CvgBuf		buf = cvg_new_varlena();

	if (!cvg_replica_id_valid(to))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid replica id \"%.*s\"", CVG_SLICE_ARGS(to))));
	if (n <= 0)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("number of rights to transfer must be positive")));
	dot = cvg_draw_dots(counter, 1);
	if (cvg_slice_eq(to, dot.replica))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("cannot transfer rights from node \"%.*s\" to itself", CVG_SLICE_ARGS(to))));
	require_rights(counter, dot.replica, n);
	return cvg_crdt_result(cvg_bcounter_transfer(counter, dot, to, n, &buf), counter, &buf);
}

CVG_FUNCTION(bcounter_take_rights)
{
	CvgSlice	counter = PG_GETARG_CVG_SLICE(0);
	CvgSlice	from = PG_GETARG_CVG_SLICE(1);
	CvgBuf		buf = cvg_new_varlena();

	if (!cvg_replica_id_valid(from))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid replica id \"%.*s\"", CVG_SLICE_ARGS(from))));
	if (cvg_id_is_in_use(from))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot take the rights of node \"%.*s\" because it is a member", CVG_SLICE_ARGS(from)),
				 errhint("Use converge.transfer() on that node. If it is lost for good, call converge.forget_peer().")));
	return cvg_crdt_result(cvg_bcounter_inherit(counter, from, cvg_draw_dots(counter, 1), &buf), counter, &buf);
}

CVG_FUNCTION(bcounter_rights)
{
	CvgSlice	counter = PG_GETARG_CVG_SLICE(0);
	ReturnSetInfo *rsi = cvg_srf_begin(fcinfo);
	int			n;
	CvgRights  *rights = cvg_bcounter_rights(counter, &n);

	for (int i = 0; i < n; i++)
	{
		/* the id under which a duplicate's count was added has handed its rights on */
		if (rights[i].held == 0 && rights[i].replica.len > 0 && rights[i].replica.data[0] == '~')
			continue;
		if (!cvg_fits_int64(rights[i].held))
			cvg_crdt_check_status(CVG_E_OVERFLOW, counter);
		cvg_srf_put(rsi, (Datum[]) {cvg_varlena_copy(rights[i].replica), Int64GetDatum((int64) rights[i].held)});
	}
	return (Datum) 0;
}
