/*-------------------------------------------------------------------------
 *
 * counter_share.c
 *	  Reading and writing the amounts and shares that counter_share.h describes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/varlena.h"
#include "storage/merge/counter_share.h"
#include "storage/merge/united_counts.h"
#include "storage/value/typeform.h"
#include "utils/fmgrprotos.h"
#include "utils/numeric.h"

Oid
cvg_amount_type(Oid type)
{
	return type == NUMERICOID || type == FLOAT8OID ? type : INT8OID;
}

Datum
cvg_to_amount(Oid type, Datum value, bool isnull)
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

CvgSlice
cvg_amount_bytes(Oid type, Datum amount)
{
	CvgBuf		out;

	if (cvg_amount_type(type) != INT8OID)
		return cvg_datum_slice(DirectFunctionCall1(type == FLOAT8OID ? float8send : numeric_send,
												   amount));
	cvg_buf_init(&out);
	cvg_put_signed(&out, DatumGetInt64(amount));
	return cvg_buf_slice(&out);
}

Datum
cvg_bytes_amount(Oid type, CvgSlice bytes)
{
	StringInfoData buf;

	if (bytes.len == 0)
		return cvg_to_amount(type, (Datum) 0, true);
	if (cvg_amount_type(type) == INT8OID)
	{
		CvgReader	r = cvg_reader(cvg_split_share(type, bytes).total);

		return Int64GetDatum(cvg_get_signed(&r));
	}
	initStringInfo(&buf);
	appendBinaryStringInfo(&buf, (const char *) bytes.data, (int) bytes.len);
	if (type == FLOAT8OID)
		return DirectFunctionCall1(float8recv, PointerGetDatum(&buf));
	return DirectFunctionCall3(numeric_recv, PointerGetDatum(&buf),
							   ObjectIdGetDatum(InvalidOid), Int32GetDatum(-1));
}

Datum
cvg_add_amounts(Oid type, Datum a, Datum b, bool subtract)
{
	if (type == FLOAT8OID)
		return Float8GetDatum(subtract ? DatumGetFloat8(a) - DatumGetFloat8(b) :
							  DatumGetFloat8(a) + DatumGetFloat8(b));
	if (type == NUMERICOID)
		return DirectFunctionCall2(subtract ? numeric_sub : numeric_add, a, b);
	return DirectFunctionCall2(subtract ? int8mi : int8pl, a, b);
}

char *
cvg_amount_text(Oid type, Datum amount)
{
	return OidOutputFunctionCall(cvg_type_row(cvg_amount_type(type)).typoutput, amount);
}

/* Read the bytes of the amount with which a reader begins. */
static CvgSlice
get_amount(Oid type, CvgReader *r)
{
	/* a numeric has eight bytes that begin with the number of its two-byte digits */
	if (cvg_amount_type(type) == INT8OID)
		(void) cvg_get_signed(r);
	else if (cvg_get_bytes(r, sizeof(int64)).len > 0 && type == NUMERICOID)
		(void) cvg_get_bytes(r, sizeof(int16) * (r->data[0] << 8 | r->data[1]));
	return cvg_slice(r->data, r->pos);
}

CvgShare
cvg_split_share(Oid type, CvgSlice bytes)
{
	CvgReader	r = cvg_reader(bytes);
	CvgReader	note = cvg_reader(cvg_slice(NULL, 0));
	CvgShare	share = {bytes};

	if (bytes.len == 0)
		return share;
	share.total = get_amount(type, &r);
	if (cvg_reader_has_more(&r))
	{
		share.noted_sum = cvg_get_slice(&r, r.len);
		note = cvg_reader(cvg_get_slice(&r, r.len));
		if (share.noted_sum.len > 0)
			share.noted_value = get_amount(type, &note);
		if (note.data != NULL && cvg_reader_has_more(&note))
			share.seed = cvg_reader_rest(note);
		share.united = cvg_reader_rest(r);
	}
	if (!cvg_reader_ok(&r) || !cvg_reader_ok(&note))
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("counter amount in a row state is damaged")));
	return share;
}

CvgSlice
cvg_join_share(const CvgShare *share)
{
	CvgBuf		out;

	if (share->noted_sum.len == 0 && share->seed.len == 0 && share->united.len == 0)
		return share->total;
	cvg_buf_init(&out);
	cvg_put_bytes(&out, share->total.data, share->total.len);
	cvg_put_slice(&out, share->noted_sum);
	cvg_put_varint(&out, share->noted_value.len + share->seed.len);
	cvg_put_bytes(&out, share->noted_value.data, share->noted_value.len);
	cvg_put_bytes(&out, share->seed.data, share->seed.len);
	cvg_put_bytes(&out, share->united.data, share->united.len);
	return cvg_buf_slice(&out);
}

CvgSlice
cvg_moved_amount(Oid type, Datum amount, CvgSlice seed)
{
	CvgShare	share = {cvg_amount_bytes(type, amount)};

	share.seed = seed;
	share.united = cvg_slice_cstring("\1");
	return cvg_join_share(&share);
}

/* Has an item come with a change of the key? */
static bool
is_moved(Oid type, const CvgUnitedCount *item)
{
	return cvg_split_share(type, item->amount).united.len > 0;
}

CvgSlice
cvg_unmoved_items(Oid type, CvgSlice items)
{
	CvgBuf		out = cvg_new_buf();

	foreach_ptr(CvgUnitedCount, item, cvg_united_counts_add(NIL, items))
	{
		if (!is_moved(type, item))
			cvg_united_counts_put((CvgSlice) {0}, item, &out);
	}
	return cvg_buf_slice(&out);
}

/* Return the items in the bytes of one share. */
static List *
items_in(Oid type, CvgSlice share)
{
	return cvg_united_counts_add(NIL, cvg_split_share(type, share).united);
}

List *
cvg_share_items(Oid type, const CvgCellView *view, const CvgSlice *shares)
{
	List	   *counts = NIL;

	for (int i = 0; i < view->nshares; i++)
	{
		List	   *items = items_in(type, shares[i]);
		List	   *kept = items == NIL || view->over[i] ? NIL :
			shares == view->amounts ? items : items_in(type, view->amounts[i]);

		foreach_ptr(CvgUnitedCount, item, items)
		{
			if (!is_moved(type, item) || cvg_united_count_of(kept, item->duplicate) != NULL)
				counts = cvg_united_count_add(counts, item);
		}
	}
	return counts;
}
