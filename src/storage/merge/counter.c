/*-------------------------------------------------------------------------
 *
 * counter.c
 *	  The strategy "counter": recording a write as a contribution, and showing the sum.
 *
 * A contribution is the difference between the value assigned and the value that the row showed.
 * Each replica's total, its *amount*, is an int8 for the integer types, and otherwise a numeric or
 * float8 in send format.  Amounts are added to the *base*, the value of the latest whole write, in
 * the order of replica ids, so that float8 rounds alike everywhere.
 *
 * A sum beyond the column's type or simple bounds (bounds.h) is not lost, but shows as the nearest
 * value that the column can hold.
 *
 * Without a concurrent write, the column must show exactly what was assigned.  That takes two more
 * forms:
 *
 * - NULL is a whole write, whose base is two nulls in a row.  It hides concurrent contributions,
 *   as NULL + 1 is NULL.  A number that replaces it is a base of 0 and a contribution, so two of
 *   them add up.  A base of one null counts as 0.
 * - A sum can differ from the assigned value by the rounding of float8, or by the scale of a
 *   numeric.  The amount is then followed by a *note* of the sum and that value.  The note of the
 *   latest contribution applies as long as the sum is the same.
 *
 * counter_share.h has the bytes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <math.h>

#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "storage/log/attach.h"
#include "storage/merge/bounds.h"
#include "storage/merge/counter.h"
#include "storage/merge/counter_seeds.h"
#include "storage/merge/counter_share.h"
#include "storage/merge/unit_value.h"
#include "storage/merge/united_counts.h"
#include "utils/datum.h"
#include "utils/fmgrprotos.h"
#include "utils/lsyscache.h"
#include "utils/numeric.h"

/* Infinity and NaN could never be subtracted again. */
static void
check_amount(Oid type, Datum amount, CvgSlice column)
{
	if ((type == FLOAT8OID && !isfinite(DatumGetFloat8(amount))) ||
		(type == NUMERICOID && (numeric_is_nan(DatumGetNumeric(amount)) ||
								numeric_is_inf(DatumGetNumeric(amount)))))
		ereport(ERROR,
				(errcode(ERRCODE_NUMERIC_VALUE_OUT_OF_RANGE),
				 errmsg("counter column \"%.*s\" cannot be infinity or NaN",
						CVG_SLICE_ARGS(column))));
}

char *
cvg_counter_share_text(Oid type, const CvgCellView *view, int share)
{
	Datum		amount = cvg_add_amounts(type, cvg_bytes_amount(type, view->amounts[share]),
									 cvg_bytes_amount(type, view->floors[share]), true);

	return cvg_amount_text(type, amount);
}

/* Return the encoding of a base that hides all contributions. */
static CvgSlice
null_base(void)
{
	CvgBuf		out = cvg_new_buf();

	cvg_put_value(&out, CVG_VALUE_NULL, NULL, 0);
	cvg_put_value(&out, CVG_VALUE_NULL, NULL, 0);
	return cvg_buf_slice(&out);
}

/* ----------------------------------------------------------------
 *		Sums
 * ----------------------------------------------------------------
 */

/* The base and all contributions of a cell. */
typedef struct Sum
{
	int128		exact;			/* for the integer types */
	Datum		amount;			/* the nearest value of the type of the amounts */
} Sum;

char *
cvg_counter_united_text(Oid type, const CvgCellView *view)
{
	char	   *text = "";

	foreach_ptr(CvgUnitedCount, count, cvg_share_items(type, view, view->amounts))
	{
		if (cvg_split_share(type, count->amount).seed.len == 0 &&
			!cvg_united_count_of(cvg_share_items(type, view, view->floors), count->duplicate))
			text = psprintf("%s, carried over (%s)", text,
							cvg_amount_text(type, cvg_bytes_amount(type, count->amount)));
	}
	return text;
}

/* Add an amount to a sum, less what a reset has taken back of it. */
static void
add_to_sum(Oid type, Sum *sum, CvgSlice amount_bytes, CvgSlice floor_bytes)
{
	Datum		amount = cvg_bytes_amount(type, amount_bytes);
	Datum		floor = cvg_bytes_amount(type, floor_bytes);

	if (cvg_amount_type(type) == INT8OID)
		sum->exact += (int128) DatumGetInt64(amount) - DatumGetInt64(floor);
	else if (amount_bytes.len > 0)
		sum->amount = cvg_add_amounts(type, sum->amount, cvg_add_amounts(type, amount, floor, true),
									  false);
}

/* Add all contributions to a base. */
static Sum
sum_of(Oid type, const CvgCellView *view, NullableDatum base)
{
	bool		is_integer = cvg_amount_type(type) == INT8OID;
	Sum			sum = {0, cvg_to_amount(type, base.value, base.isnull)};
	List	   *reset = cvg_share_items(type, view, view->floors);

	sum.exact = is_integer ? DatumGetInt64(sum.amount) : 0;
	for (int i = 0; i < view->nshares; i++)
		add_to_sum(type, &sum, view->amounts[i], view->floors[i]);
	foreach_ptr(CvgUnitedCount, count, cvg_share_items(type, view, view->amounts))
	{
		const CvgUnitedCount *floor = cvg_united_count_of(reset, count->duplicate);

		add_to_sum(type, &sum, count->amount, floor != NULL ? floor->amount : cvg_slice(NULL, 0));
	}
	if (is_integer)
		sum.amount = cvg_nearest_int(INT8OID, sum.exact);
	return sum;
}

NullableDatum
cvg_counter_latest_base(CvgRel *rel, int column, const CvgCellView *view)
{
	NullableDatum base = {.isnull = true};

	if (view->npairs > 0)
		base.value = cvg_unit_column(rel, column, view->values[view->npairs - 1], &base.isnull);
	return base;
}

/* Does a cell, whose values merge to "base", show NULL? */
static bool
is_nulled(const CvgCellView *view, NullableDatum base)
{
	return base.isnull && view->npairs > 0 &&
		cvg_slice_eq(view->values[view->npairs - 1], null_base());
}

/* Return the value that the latest contribution has meant by a sum, or else the sum. */
static Datum
meant_value(Oid type, const CvgCellView *view, Datum sum)
{
	CvgShare	latest;

	if (cvg_amount_type(type) == INT8OID || view->latest_share < 0)
		return sum;
	latest = cvg_split_share(type, view->amounts[view->latest_share]);
	return latest.noted_sum.len > 0 && cvg_slice_eq(latest.noted_sum, cvg_amount_bytes(type, sum)) ?
		cvg_bytes_amount(type, latest.noted_value) : sum;
}

/* Read the simple bounds of a column into the memory of its table. */
static CvgBounds
read_bounds(CvgRel *rel, int column)
{
	const char *name = cvg_slice_string(rel->desc->columns[column].name);
	CvgBounds	read = cvg_column_bounds(rel->rootid, get_attnum(rel->rootid, name), false);
	MemoryContext outer = MemoryContextSwitchTo(rel->mcxt);
	bool		is_numeric = rel->columns[column].codec.base == NUMERICOID;

	read.all = read.others = NIL;
	if (is_numeric && !read.low.isnull)
		read.low.value = datumCopy(read.low.value, false, -1);
	if (is_numeric && !read.high.isnull)
		read.high.value = datumCopy(read.high.value, false, -1);
	MemoryContextSwitchTo(outer);
	return read;
}

/* Return the simple bounds of a column, which are read at their first use. */
static const CvgBounds *
bounds_of(CvgRel *rel, int column)
{
	CvgRelColumn *col = &rel->columns[column];

	if (col->bounds == NULL)
	{
		CvgBounds	read = read_bounds(rel, column);

		col->bounds = memcpy(MemoryContextAlloc(rel->mcxt, sizeof(read)), &read, sizeof(read));
	}
	return col->bounds;
}

/* Return the simple bound that an amount is beyond, or NULL. */
static const NullableDatum *
passed_bound(CvgRel *rel, int column, Datum amount)
{
	const CvgBounds *bounds = bounds_of(rel, column);
	Oid			type = rel->columns[column].codec.base;

	if (!bounds->low.isnull && cvg_bound_cmp(type, amount, bounds->low.value) < 0)
		return &bounds->low;
	if (!bounds->high.isnull && cvg_bound_cmp(type, amount, bounds->high.value) > 0)
		return &bounds->high;
	return NULL;
}

bool
cvg_counter_refuses(CvgRel *rel, int column, Datum value)
{
	Oid			type = rel->columns[column].codec.base;

	return passed_bound(rel, column, cvg_to_amount(type, value, false)) != NULL;
}

bool
cvg_counter_is_at_limit(CvgRel *rel, int column, Datum value)
{
	const CvgBounds *bounds = bounds_of(rel, column);
	Oid			type = rel->columns[column].codec.base;
	Datum		amount = cvg_to_amount(type, value, false);

	return (!bounds->low.isnull && cvg_bound_cmp(type, amount, bounds->low.value) == 0) ||
		(!bounds->high.isnull && cvg_bound_cmp(type, amount, bounds->high.value) == 0) ||
		(cvg_amount_type(type) == INT8OID && DatumGetInt64(amount) != 0 &&
		 amount == cvg_to_amount(type, cvg_nearest_int(type, DatumGetInt64(amount) > 0 ?
												   PG_INT64_MAX : PG_INT64_MIN), false));
}

NullableDatum
cvg_counter_fold(CvgRel *rel, int column, const CvgCellView *view, NullableDatum base)
{
	Oid			type = rel->columns[column].codec.base;
	const NullableDatum *bound;
	Datum		amount;

	Assert(view->counted);
	if (is_nulled(view, base))
		return base;
	amount = meant_value(type, view, sum_of(type, view, base).amount);
	bound = passed_bound(rel, column, amount);
	if (bound != NULL)
		amount = bound->value;
	if (cvg_amount_type(type) == INT8OID)
		amount = cvg_nearest_int(type, DatumGetInt64(amount));
	return (NullableDatum) {amount};
}

/* Return an int128 as a numeric. */
static Datum
exact_numeric(int128 n)
{
	int64		unit = INT64CONST(1) << 32;
	Datum		high = DirectFunctionCall2(numeric_mul,
										   NumericGetDatum(int64_to_numeric((int64) (n / unit))),
										   NumericGetDatum(int64_to_numeric(unit)));

	return DirectFunctionCall2(numeric_add, high,
							   NumericGetDatum(int64_to_numeric((int64) (n % unit))));
}

Datum
cvg_counter_excess(CvgRel *rel, int column, const CvgCellView *view)
{
	Oid			type = rel->columns[column].codec.base;
	NullableDatum base;
	Sum			sum;

	if (!view->counted || is_nulled(view, base = cvg_counter_latest_base(rel, column, view)))
		return (Datum) 0;
	sum = sum_of(type, view, base);
	sum.amount = meant_value(type, view, sum.amount);
	if (cvg_amount_type(type) == INT8OID)
		return passed_bound(rel, column, sum.amount) != NULL ||
				DatumGetInt64(cvg_to_amount(type, cvg_nearest_int(type, sum.exact), false)) !=
					sum.exact ?
			exact_numeric(sum.exact) :
			(Datum) 0;
	if (passed_bound(rel, column, sum.amount) == NULL)
		return (Datum) 0;
	return type == FLOAT8OID ? DirectFunctionCall1(float8_numeric, sum.amount) : sum.amount;
}

/* ----------------------------------------------------------------
 *		Recording
 * ----------------------------------------------------------------
 */

/*
 * Return the share of the writer, which is empty if it has not contributed.  Moved items that a
 * delete has ended are left out (counter_moves.h).
 */
static CvgShare
own_share(const CvgCounterWrite *write, Oid type)
{
	const CvgCellView *view = write->view;
	CvgShare	own = {0};

	for (int i = 0; i < view->nshares; i++)
	{
		if (!cvg_slice_eq(view->replicas[i], write->self))
			continue;
		own = cvg_split_share(type, view->amounts[i]);
		if (view->over[i] || write->oldslot == NULL)
			own.united = cvg_unmoved_items(type, own.united);
	}
	return own;
}

/* Return the value of the written column in a row; null if there is no row. */
static NullableDatum
value_in(const CvgCounterWrite *write, TupleTableSlot *slot)
{
	NullableDatum v = {.isnull = true};

	if (slot != NULL)
		v.value = slot_getattr(slot, write->rel->columns[write->column].attnum, &v.isnull);
	return v;
}

/* Return a replica's counts of duplicates, after converge.unite() has added an amount. */
static CvgSlice
add_united(const CvgCounterWrite *write, Oid type, CvgSlice items, Datum amount)
{
	CvgUnitedCount count = {cvg_uniting.duplicate, cvg_uniting.version};
	const CvgUnitedCount *earlier =
		cvg_united_count_of(cvg_share_items(type, write->view, write->view->amounts),
							count.duplicate);
	CvgBuf		out = cvg_new_buf();

	if (earlier != NULL && cvg_uniting.continues)
		amount = cvg_add_amounts(type, cvg_bytes_amount(type, earlier->amount), amount, false);
	count.amount = cvg_amount_bytes(type, amount);
	cvg_united_counts_put(items, &count, &out);
	return cvg_buf_slice(&out);
}

/* Return the contribution that leads from one value to another.  A null counts as 0. */
static CvgCellWrite
contribution(const CvgCounterWrite *write, NullableDatum from, NullableDatum to)
{
	const CvgRelColumn *col = &write->rel->columns[write->column];
	CvgSlice	name = write->rel->desc->columns[write->column].name;
	Oid			type = col->codec.base;
	CvgCellWrite cell = {.unit = write->rel->units[col->unit], .count = true};
	Datum		amount = cvg_to_amount(type, to.value, to.isnull);
	CvgShare	own = own_share(write, type);
	CvgShare	share = {.seed = own.seed, .united = own.united};

	check_amount(type, amount, name);
	if (!from.isnull)
		amount = cvg_add_amounts(type, amount, cvg_to_amount(type, from.value, false), true);
	if (write->moved.shown.len > 0)
	{
		/* the writer's earlier items are those of a deleted row, and count no more */
		amount = cvg_add_amounts(type, amount, cvg_bytes_amount(type, write->moved.shown), true);
		share.united = write->moved.items;
	}
	else if (write->may_seed)
		share.seed = cvg_seed_after(type, own.seed, amount);
	if (cvg_uniting.rootid == write->rel->rootid && write->oldslot != NULL)
	{
		share.united = add_united(write, type, share.united, amount);
		amount = cvg_to_amount(type, (Datum) 0, true);
	}
	amount = cvg_add_amounts(type, cvg_bytes_amount(type, own.total), amount, false);
	check_amount(type, amount, name);
	share.total = cvg_amount_bytes(type, amount);
	cell.amount = cvg_join_share(&share);
	if (write->oldslot != NULL && !write->view->counted)
		cell.value = cvg_unit_value(write->rel, col->unit, write->oldslot);
	return cell;
}

int
cvg_counter_record(const CvgCounterWrite *write, CvgCellWrite *cells, bool *sets_base)
{
	CvgRelColumn *col = &write->rel->columns[write->column];
	CvgCellWrite whole = {.unit = write->rel->units[col->unit]};
	NullableDatum old = value_in(write, write->oldslot);
	NullableDatum new = value_in(write, write->newslot);
	bool		counted = write->view->counted;
	int			n = 0;

	*sets_base = false;
	if (new.isnull && write->oldslot == NULL && !counted)
		return 0;				/* the row needs no cell yet */
	if (new.isnull)
	{
		/* only a cell with a contribution stores its base */
		if (!counted)
			cells[n++] = contribution(write, new, new);
		whole.value = null_base();
		cells[n++] = whole;
		*sets_base = true;
		return n;
	}
	if (old.isnull && write->oldslot != NULL && counted)
	{
		CvgBuf		zero = cvg_new_buf();

		cvg_codec_put(&col->codec, cvg_to_amount(col->codec.base, (Datum) 0, true), false, &zero);
		whole.value = cvg_buf_slice(&zero);
		cells[n++] = whole;
		*sets_base = true;
	}
	cells[n++] = contribution(write, old, new);
	return n;
}

CvgSlice
cvg_counter_base(CvgRel *rel, int unit, TupleTableSlot *slot)
{
	int			first = rel->first_member[unit];

	if (rel->first_member[unit + 1] == first + 1 &&
		slot_attisnull(slot, rel->columns[rel->members[first]].attnum))
		return null_base();
	return cvg_unit_value(rel, unit, slot);
}

bool
cvg_counter_amend(const CvgCounterWrite *write, const CvgCellView *after, CvgCellWrite *cell)
{
	Oid			type = write->rel->columns[write->column].codec.base;
	NullableDatum new = value_in(write, write->newslot);
	CvgShare	share = cvg_split_share(type, cell->amount);
	CvgSlice	sum;

	/* a column that has shown a bound goes on from the exact sum, and a duplicate counts once */
	if (cvg_amount_type(type) == INT8OID || new.isnull ||
		cvg_uniting.rootid == write->rel->rootid ||
		(write->oldslot != NULL &&
		 cvg_counter_excess(write->rel, write->column, write->view) != (Datum) 0))
		return false;
	sum = cvg_amount_bytes(type,
						   sum_of(type, after,
								  cvg_counter_latest_base(write->rel, write->column, after))
							   .amount);
	if (cvg_slice_eq(sum, cvg_amount_bytes(type, new.value)))
		return false;
	share.noted_sum = sum;
	share.noted_value = cvg_amount_bytes(type, new.value);
	cell->amount = cvg_join_share(&share);
	return true;
}
