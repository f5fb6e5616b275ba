/*-------------------------------------------------------------------------
 *
 * descriptor.c
 *	  Table descriptors: what a change needs to know of its table where it
 *	  was made.
 *
 * A descriptor is sent once per connection, stored for good and named by the
 * hash of its bytes, so its bytes must be canonical: each fact has one place
 * and one form.  Names become C strings in the server; a NUL byte in one is
 * refused here.
 *
 *-------------------------------------------------------------------------
 */
#include "core/log/entry.h"

#include <xxhash.h>

/* two names of a byte, unit, keypos, flags */
#define MIN_COLUMN_SIZE		(2 + 2 + 4 + 1 + 1)

#define DESC_KNOWN_FLAGS	(CVG_DESC_KEYLESS | CVG_DESC_NUMBER)
#define COL_KNOWN_FLAGS		(CVG_COL_GENERATED | CVG_COL_MERGED | CVG_COL_STRATEGY | CVG_COL_NUMBER)

uint64
cvg_descriptor_hash(CvgSlice bytes)
{
	return XXH3_64bits(bytes.data, bytes.len);
}

void
cvg_descriptor_encode(const CvgDescriptor *desc, CvgBuf *out)
{
	cvg_put_u8(out, CVG_DESCRIPTOR_VERSION);
	cvg_put_u8(out, (uint8) desc->on_delete);
	cvg_put_u8(out, (uint8) desc->granularity);
	cvg_put_u8(out, desc->flags | (desc->number > 1 ? CVG_DESC_NUMBER : 0));
	cvg_put_slice(out, desc->schema);
	cvg_put_slice(out, desc->table);
	if (desc->number > 1)
		cvg_put_varint(out, (uint64) desc->number);
	cvg_put_varint(out, (uint64) desc->ncolumns);
	for (int i = 0; i < desc->ncolumns; i++)
	{
		const CvgColumn *col = &desc->columns[i];

		cvg_put_slice(out, col->name);
		cvg_put_slice(out, col->type_name);
		cvg_put_u32(out, col->unit);
		cvg_put_varint(out, (uint64) col->keypos);
		cvg_put_u8(out, col->flags | (col->number > 1 ? CVG_COL_NUMBER : 0));
		if (col->flags & CVG_COL_STRATEGY)
		{
			cvg_put_slice(out, col->strategy);
			cvg_put_slice(out, col->set_by);
			cvg_put_varint(out, (uint64) col->set_at);
		}
		if (col->number > 1)
			cvg_put_varint(out, (uint64) col->number);
	}
}

CvgSlice
cvg_get_object_name(CvgReader *r)
{
	CvgSlice	name = cvg_get_slice(r, CVG_MAX_NAME);

	cvg_reader_fail_if(r, name.len == 0 || memchr(name.data, '\0', name.len) != NULL, CVG_E_MALFORMED);
	return name;
}

/* The number of a table or column (columns.h).  Number 1 is not written. */
static int
get_number(CvgReader *r, bool written, int max)
{
	int			number = written ? (int) cvg_get_varint_max(r, max) : 1;

	cvg_reader_fail_if(r, written && number < 2, CVG_E_MALFORMED);
	return number;
}

/*
 * The fields before the columns.  A tag that is not known is malformed; a
 * flag that is not known was set by a later version.
 */
static void
get_head(CvgReader *r, CvgDescriptor *desc)
{
	uint8		version = cvg_get_u8(r);
	uint8		on_delete = cvg_get_u8(r);
	uint8		granularity = cvg_get_u8(r);

	desc->flags = cvg_get_u8(r);
	cvg_reader_fail_if(r, version != CVG_DESCRIPTOR_VERSION || (desc->flags & ~DESC_KNOWN_FLAGS) != 0, CVG_E_VERSION);
	cvg_reader_fail_if(r, on_delete > CVG_ON_DELETE_UPDATE_WINS || granularity > CVG_GRANULARITY_ROW, CVG_E_MALFORMED);
	desc->on_delete = (CvgOnDelete) on_delete;
	desc->granularity = (CvgGranularity) granularity;
	desc->schema = cvg_get_object_name(r);
	desc->table = cvg_get_object_name(r);
	desc->number = get_number(r, (desc->flags & CVG_DESC_NUMBER) != 0, CVG_MAX_TABLE_NUMBER);
	desc->flags &= ~CVG_DESC_NUMBER;
}

/*
 * One column.  A key column has no unit, and every other column that is sent has one.  The unit of a
 * generated column, which is not sent, means nothing.
 */
static void
get_column(CvgReader *r, CvgColumn *col)
{
	bool		generated;

	col->name = cvg_get_object_name(r);
	col->type_name = cvg_get_object_name(r);
	col->unit = cvg_get_u32(r);
	col->keypos = (int) cvg_get_varint_max(r, CVG_MAX_KEY_COLUMNS);
	col->flags = cvg_get_u8(r);
	generated = (col->flags & CVG_COL_GENERATED) != 0;
	cvg_reader_fail_if(r, (col->flags & ~COL_KNOWN_FLAGS) != 0, CVG_E_VERSION);
	cvg_reader_fail_if(r, col->keypos > 0 ? col->unit != 0 : (col->unit == 0 && !generated), CVG_E_MALFORMED);
	if (col->flags & (CVG_COL_MERGED | CVG_COL_STRATEGY))
		cvg_reader_fail_if(r, col->keypos > 0 || generated, CVG_E_MALFORMED);
	if (col->flags & CVG_COL_STRATEGY)
	{
		col->strategy = cvg_get_object_name(r);
		col->set_by = cvg_get_replica_id(r);
		col->set_at = cvg_get_int64(r);
		cvg_reader_fail_if(r, col->set_at == 0 ||
						   ((col->flags & CVG_COL_MERGED) && !cvg_is_rights_strategy(col->strategy)), CVG_E_MALFORMED);
	}
	col->number = get_number(r, (col->flags & CVG_COL_NUMBER) != 0, PG_INT16_MAX);
	col->flags &= ~CVG_COL_NUMBER;
}

/*
 * Fill keycols from the columns' places: 1 to nkeys, each once, and none at
 * all exactly when the table is flagged as keyless.
 */
static CvgStatus
find_key(CvgDescriptor *desc)
{
	int			max = 0;

	for (int i = 0; i < CVG_MAX_KEY_COLUMNS; i++)
		desc->keycols[i] = -1;
	for (int i = 0; i < desc->ncolumns; i++)
	{
		int			keypos = desc->columns[i].keypos;

		if (keypos == 0)
			continue;
		if (desc->keycols[keypos - 1] >= 0)
			return CVG_E_DUPLICATE;
		desc->keycols[keypos - 1] = i;
		desc->nkeys++;
		max = Max(max, keypos);
	}
	if (max != desc->nkeys ||
		(desc->nkeys == 0) != ((desc->flags & CVG_DESC_KEYLESS) != 0))
		return CVG_E_MALFORMED;
	return CVG_OK;
}

/* The names are borrowed from the bytes.  desc->columns is the caller's to free, even on failure. */
CvgStatus
cvg_descriptor_decode(CvgSlice bytes, CvgDescriptor *desc, CvgError *err)
{
	CvgReader	r;
	CvgSlice   *names;

	*desc = (CvgDescriptor) {.hash = cvg_descriptor_hash(bytes)};
	r = cvg_reader(bytes);
	get_head(&r, desc);
	desc->ncolumns = cvg_get_count(&r, MIN_COLUMN_SIZE, CVG_MAX_COLUMNS);
	desc->columns = palloc0(sizeof(CvgColumn) * (desc->ncolumns + 1));
	names = palloc(sizeof(CvgSlice) * (desc->ncolumns + 1));
	for (int i = 0; i < desc->ncolumns; i++)
	{
		get_column(&r, &desc->columns[i]);
		desc->merges |= (desc->columns[i].flags & CVG_COL_MERGED) != 0;
		desc->has_strategies |= (desc->columns[i].flags & CVG_COL_STRATEGY) != 0;
		names[i] = desc->columns[i].name;
	}
	cvg_reader_fail(&r, find_key(desc));
	cvg_reader_fail_if(&r, cvg_slices_sort(names, desc->ncolumns) < desc->ncolumns, CVG_E_DUPLICATE);
	pfree(names);
	return cvg_reader_finish(&r, err);
}

int
cvg_descriptor_column(const CvgDescriptor *desc, CvgSlice name)
{
	return cvg_descriptor_column_near(desc, name, 0);
}

int
cvg_descriptor_column_near(const CvgDescriptor *desc, CvgSlice name, int near)
{
	for (int n = 0; n < desc->ncolumns; n++)
	{
		int			i = (near + n) % desc->ncolumns;

		if (cvg_slice_eq(desc->columns[i].name, name))
			return i;
	}
	return -1;
}
