/*-------------------------------------------------------------------------
 *
 * unit_value.c
 *	  Encoding and decoding the column values that are kept in a row's state.
 *
 * A cell holds a column's value in the same form as a change does: a varint of kind and length,
 * then the bytes.  For a unit of several columns it holds a u32 id and a value for each column, by
 * ascending id.  The id is the hash of the column's name.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/entry.h"
#include "storage/merge/unit_value.h"
#include "storage/value/typeform.h"

Datum
cvg_nearest_int(Oid type, int128 sum)
{
	if (type == INT2OID)
		return Int16GetDatum((int16) Max(Min(sum, PG_INT16_MAX), PG_INT16_MIN));
	if (type == INT4OID)
		return Int32GetDatum((int32) Max(Min(sum, PG_INT32_MAX), PG_INT32_MIN));
	return Int64GetDatum((int64) Max(Min(sum, (int128) PG_INT64_MAX), (int128) PG_INT64_MIN));
}

/* Does a unit have more than one column?  Then each value in it is preceded by the column's id. */
static bool
is_several(const CvgRel *rel, int unit)
{
	return rel->first_member[unit + 1] - rel->first_member[unit] > 1;
}

CvgSlice
cvg_unit_value(CvgRel *rel, int unit, TupleTableSlot *slot)
{
	CvgBuf		out = cvg_new_buf();

	Assert(unit >= 0 && unit < rel->nunits);
	for (int m = rel->first_member[unit]; m < rel->first_member[unit + 1]; m++)
	{
		CvgRelColumn *col = &rel->columns[rel->members[m]];
		bool		isnull;
		Datum		value = slot_getattr(slot, col->attnum, &isnull);

		if (is_several(rel, unit))
			cvg_put_u32(&out, col->id);
		cvg_codec_put(&col->codec, value, isnull, &out);
	}
	return cvg_buf_slice(&out);
}

CvgSlice
cvg_unit_value_of(CvgRel *rel, int unit, const CvgValue **values)
{
	CvgBuf		out = cvg_new_buf();

	for (int m = rel->first_member[unit]; m < rel->first_member[unit + 1]; m++)
	{
		int			column = rel->members[m];
		const CvgValue *v = values[column];

		if (v == NULL)
			continue;
		if (is_several(rel, unit))
			cvg_put_u32(&out, rel->columns[column].id);
		cvg_put_value(&out, v->kind, v->bytes.data, v->bytes.len);
	}
	return cvg_buf_slice(&out);
}

/*
 * Decode one column's value from a cell.  An integer may have been written when the column had
 * another integer type, and is then clamped to the present one.  A text may be too long for the
 * column, which is for cvg_invalid_fit() to find.
 */
static Datum
get_value(CvgRelColumn *col, CvgValue value, bool *isnull)
{
	size_t		len = value.bytes.len;

	if (col->codec.base == VARCHAROID)
	{
		CvgCodec	unlimited = col->codec;

		unlimited.typmod = -1;
		return cvg_codec_get_base(&unlimited, value, isnull);
	}
	if (value.kind != CVG_VALUE_BINARY || !cvg_is_integer_type(col->codec.base) ||
		len == col->codec.typlen ||
		(len != sizeof(int16) && len != sizeof(int32) && len != sizeof(int64)))
		return cvg_codec_get_base(&col->codec, value, isnull);
	*isnull = false;
	return cvg_nearest_int(col->codec.base, cvg_sent_integer(value.bytes));
}

bool
cvg_unit_value_is_current(const CvgRel *rel, int unit, CvgSlice bytes)
{
	CvgReader	r = cvg_reader(bytes);
	uint32		id;

	if (bytes.len == 0 || !is_several(rel, unit))
		return true;
	id = cvg_get_u32(&r);
	(void) cvg_get_value(&r);
	for (int m = rel->first_member[unit]; m < rel->first_member[unit + 1]; m++)
	{
		if (rel->columns[rel->members[m]].id == id)
			return cvg_reader_ok(&r);
	}
	return false;
}

Datum
cvg_unit_column(CvgRel *rel, int column, CvgSlice bytes, bool *isnull)
{
	bool		several = is_several(rel, rel->columns[column].unit);
	uint32		wanted = rel->columns[column].id;
	CvgReader	r = cvg_reader(bytes);

	while (cvg_reader_has_more(&r))
	{
		uint32		id = several ? cvg_get_u32(&r) : wanted;
		CvgValue	value = cvg_get_value(&r);

		if (cvg_reader_ok(&r) && id == wanted)
			return get_value(&rel->columns[column], value, isnull);
	}
	if (!cvg_reader_ok(&r))
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("value in a row state is damaged")));
	*isnull = true;
	return (Datum) 0;
}
