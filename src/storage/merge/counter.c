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
 * forms, which are written only when all nodes run 0.7.0:
 *
 * - NULL is a whole write, whose base is two nulls in a row.  It hides concurrent contributions,
 *   as NULL + 1 is NULL.  A number that replaces it is a base of 0 and a contribution, so two of
 *   them add up.  A base of one null counts as 0.
 * - A sum can differ from the assigned value by the rounding of float8, or by the scale of a
 *   numeric.  The amount is then followed by a *note*: slice sum | slice value.  The note of the
 *   latest contribution applies as long as the sum is the same.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <math.h>

#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/catalog/versions.h"
#include "storage/log/attach.h"
#include "storage/merge/bounds.h"
#include "storage/merge/counter.h"
#include "storage/merge/unit_value.h"
#include "storage/value/typeform.h"
#include "utils/datum.h"
#include "utils/fmgrprotos.h"
#include "utils/lsyscache.h"
#include "utils/numeric.h"

/* ----------------------------------------------------------------
 *		Amounts
 * ----------------------------------------------------------------
 */

/* Return the type in which a column's contributions are kept. */
static Oid
amount_type(Oid column_type)
{
	return column_type == NUMERICOID || column_type == FLOAT8OID ? column_type : INT8OID;
}

/* A column's value as an amount. */
static Datum
to_amount(Oid type, Datum value, bool isnull)
{
	switch (type)
	{
		case INT2OID:
			return Int64GetDatum(isnull ? 0 : DatumGetInt16(value));
		case INT4OID:
			return Int64GetDatum(isnull ? 0 : DatumGetInt32(value));
		case INT8OID:
			return Int64GetDatum(isnull ? 0 : DatumGetInt64(value));
		case FLOAT8OID:
			return Float8GetDatum(isnull ? 0 : DatumGetFloat8(value));
		default:
			return isnull ? NumericGetDatum(int64_to_numeric(0)) : value;
	}
}

/* Encode an amount for a column of this type. */
static CvgSlice
amount_bytes(Oid type, Datum amount)
{
	CvgBuf		out;

	if (amount_type(type) != INT8OID)
		return cvg_datum_slice(DirectFunctionCall1(type == FLOAT8OID ? float8send : numeric_send,
												   amount));
	cvg_buf_init(&out);
	cvg_put_signed(&out, DatumGetInt64(amount));
	return cvg_buf_slice(&out);
}

/* Decode an amount, and ignore a note after it.  Empty bytes are zero. */
static Datum
bytes_amount(Oid type, CvgSlice bytes)
{
	StringInfoData buf;

	if (bytes.len == 0)
		return to_amount(type, (Datum) 0, true);
	if (amount_type(type) == INT8OID)
	{
		CvgReader	r = cvg_reader(bytes);
		int64		n;

		n = cvg_get_signed(&r);
		if (cvg_reader_finish(&r, NULL) != CVG_OK)
			ereport(ERROR,
					(errcode(ERRCODE_DATA_CORRUPTED),
					 errmsg("counter amount in a row state is damaged")));
		return Int64GetDatum(n);
	}
	initStringInfo(&buf);
	appendBinaryStringInfo(&buf, (const char *) bytes.data, (int) bytes.len);
	if (type == FLOAT8OID)
		return DirectFunctionCall1(float8recv, PointerGetDatum(&buf));
	return DirectFunctionCall3(numeric_recv, PointerGetDatum(&buf),
							   ObjectIdGetDatum(InvalidOid), Int32GetDatum(-1));
}

/* a + b, or a - b */
static Datum
add_amounts(Oid type, Datum a, Datum b, bool subtract)
{
	if (type == FLOAT8OID)
		return Float8GetDatum(subtract ? DatumGetFloat8(a) - DatumGetFloat8(b) :
							  DatumGetFloat8(a) + DatumGetFloat8(b));
	if (type == NUMERICOID)
		return DirectFunctionCall2(subtract ? numeric_sub : numeric_add, a, b);
	return DirectFunctionCall2(subtract ? int8mi : int8pl, a, b);
}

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
	Datum		amount = add_amounts(type, bytes_amount(type, view->amounts[share]),
									 bytes_amount(type, view->floors[share]), true);

	return OidOutputFunctionCall(cvg_type_row(amount_type(type)).typoutput, amount);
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

/* Add all contributions to a base. */
static Sum
sum_of(Oid type, const CvgCellView *view, NullableDatum base)
{
	bool		is_integer = amount_type(type) == INT8OID;
	Sum			sum = {0, to_amount(type, base.value, base.isnull)};

	sum.exact = is_integer ? DatumGetInt64(sum.amount) : 0;
	for (int i = 0; i < view->nshares; i++)
	{
		Datum		amount = bytes_amount(type, view->amounts[i]);
		Datum		floor = bytes_amount(type, view->floors[i]);

		if (is_integer)
			sum.exact += (int128) DatumGetInt64(amount) - DatumGetInt64(floor);
		else if (view->amounts[i].len > 0)
			sum.amount = add_amounts(type, sum.amount, add_amounts(type, amount, floor, true),
									 false);
	}
	if (is_integer)
		sum.amount = cvg_nearest_int(INT8OID, sum.exact);
	return sum;
}

/* Return the latest base of a cell, which is the one that the strategy "counter" builds on. */
static NullableDatum
latest_base(CvgRel *rel, int column, const CvgCellView *view)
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
	CvgReader	r;

	if (amount_type(type) == INT8OID || view->latest_share < 0)
		return sum;
	r = cvg_reader(view->amounts[view->latest_share]);

	/* a numeric has eight bytes that begin with the number of its two-byte digits */
	r.pos = sizeof(int64);
	if (type == NUMERICOID && r.len >= r.pos)
		r.pos += sizeof(int16) * (r.data[0] << 8 | r.data[1]);
	if (r.pos >= r.len || !cvg_slice_eq(cvg_get_slice(&r, r.len), amount_bytes(type, sum)))
		return sum;
	return bytes_amount(type, cvg_get_slice(&r, r.len));
}

/* Return the simple bounds of a column, which are read at their first use. */
static const CvgBounds *
bounds_of(CvgRel *rel, int column)
{
	CvgRelColumn *col = &rel->columns[column];

	if (col->bounds == NULL)
	{
		const char *name = cvg_slice_string(rel->desc->columns[column].name);
		CvgBounds	read = cvg_column_bounds(rel->rootid, get_attnum(rel->rootid, name));
		MemoryContext outer = MemoryContextSwitchTo(rel->mcxt);

		read.all = read.others = NIL;
		if (col->codec.base == NUMERICOID && !read.low.isnull)
			read.low.value = datumCopy(read.low.value, false, -1);
		if (col->codec.base == NUMERICOID && !read.high.isnull)
			read.high.value = datumCopy(read.high.value, false, -1);
		col->bounds = memcpy(palloc_object(CvgBounds), &read, sizeof(read));
		MemoryContextSwitchTo(outer);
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

	return passed_bound(rel, column, to_amount(type, value, false)) != NULL;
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

	/* an older node quarantines the row, so all do until it is upgraded */
	if (bound != NULL && !cvg_member_is_known_to_lack(cvg_db(), CVG_CAP_COUNTER_BOUNDS))
		amount = bound->value;
	if (amount_type(type) == INT8OID)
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

	if (!view->counted || is_nulled(view, base = latest_base(rel, column, view)))
		return (Datum) 0;
	sum = sum_of(type, view, base);
	sum.amount = meant_value(type, view, sum.amount);
	if (amount_type(type) == INT8OID)
		return passed_bound(rel, column, sum.amount) != NULL ||
			DatumGetInt64(to_amount(type, cvg_nearest_int(type, sum.exact), false)) != sum.exact ?
			exact_numeric(sum.exact) : (Datum) 0;
	if (passed_bound(rel, column, sum.amount) == NULL)
		return (Datum) 0;
	return type == FLOAT8OID ? DirectFunctionCall1(float8_numeric, sum.amount) : sum.amount;
}

/* ----------------------------------------------------------------
 *		Recording
 * ----------------------------------------------------------------
 */

/* Return the amount of a replica, which is empty if it has not contributed. */
static CvgSlice
own_total(const CvgCellView *view, CvgSlice self)
{
	for (int i = 0; i < view->nshares; i++)
	{
		if (cvg_slice_eq(view->replicas[i], self))
			return view->amounts[i];
	}
	return cvg_slice(NULL, 0);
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

/* Return the contribution that leads from one value to another.  A null counts as 0. */
static CvgCellWrite
contribution(const CvgCounterWrite *write, NullableDatum from, NullableDatum to)
{
	const CvgRelColumn *col = &write->rel->columns[write->column];
	CvgSlice	name = write->rel->desc->columns[write->column].name;
	Oid			type = col->codec.base;
	CvgCellWrite cell = {.unit = write->rel->units[col->unit], .count = true};
	Datum		amount = to_amount(type, to.value, to.isnull);

	check_amount(type, amount, name);
	if (!from.isnull)
		amount = add_amounts(type, amount, to_amount(type, from.value, false), true);
	amount = add_amounts(type, bytes_amount(type, own_total(write->view, write->self)), amount,
						 false);
	check_amount(type, amount, name);
	cell.amount = amount_bytes(type, amount);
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
	if (new.isnull && cvg_all_have(cvg_db(), CVG_CAP_COUNTER_BOUNDS, NULL))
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

		cvg_codec_put(&col->codec, to_amount(col->codec.base, (Datum) 0, true), false, &zero);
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
		slot_attisnull(slot, rel->columns[rel->members[first]].attnum) &&
		cvg_all_have(cvg_db(), CVG_CAP_COUNTER_BOUNDS, NULL))
		return null_base();
	return cvg_unit_value(rel, unit, slot);
}

bool
cvg_counter_amend(const CvgCounterWrite *write, const CvgCellView *after, CvgCellWrite *cell)
{
	Oid			type = write->rel->columns[write->column].codec.base;
	NullableDatum new = value_in(write, write->newslot);
	CvgBuf		noted = cvg_new_buf();
	CvgSlice	sum;

	/* a column that has shown a bound goes on from the exact sum */
	if (amount_type(type) == INT8OID || new.isnull ||
		(write->oldslot != NULL &&
		 cvg_counter_excess(write->rel, write->column, write->view) != (Datum) 0))
		return false;
	sum = amount_bytes(type,
					   sum_of(type, after, latest_base(write->rel, write->column, after)).amount);
	if (cvg_slice_eq(sum, amount_bytes(type, new.value)) ||
		!cvg_all_have(cvg_db(), CVG_CAP_COUNTER_BOUNDS, NULL))
		return false;
	cvg_put_bytes(&noted, cell->amount.data, cell->amount.len);
	cvg_put_slice(&noted, sum);
	cvg_put_slice(&noted, amount_bytes(type, new.value));
	cell->amount = cvg_buf_slice(&noted);
	return true;
}
