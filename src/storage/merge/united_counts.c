/*-------------------------------------------------------------------------
 *
 * united_counts.c
 *	  Reading and writing the items that united_counts.h describes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "storage/merge/united_counts.h"

CvgUniting	cvg_uniting = {InvalidOid};

/* Read the next item; false at the end.  ERROR if it is damaged. */
static bool
next_item(CvgReader *r, CvgUnitedCount *count)
{
	if (cvg_reader_at_end(r))
		return false;
	count->duplicate = cvg_get_u64(r);
	count->version = cvg_get_int64(r);
	count->amount = cvg_get_slice(r, r->len);
	if (!cvg_reader_ok(r))
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("counter amount in a row state is damaged")));
	return true;
}

/* Append one item. */
static void
put_item(const CvgUnitedCount *count, CvgBuf *out)
{
	cvg_put_u64(out, count->duplicate);
	cvg_put_varint(out, (uint64) count->version);
	cvg_put_slice(out, count->amount);
}

CvgUnitedCount *
cvg_united_count_of(List *counts, uint64 duplicate)
{
	foreach_ptr(CvgUnitedCount, count, counts)
	{
		if (count->duplicate == duplicate)
			return count;
	}
	return NULL;
}

List *
cvg_united_count_add(List *counts, const CvgUnitedCount *count)
{
	CvgUnitedCount *known = cvg_united_count_of(counts, count->duplicate);

	if (known == NULL)
		return lappend(counts, memcpy(palloc_object(CvgUnitedCount), count, sizeof(*count)));
	if (count->version > known->version ||
		(count->version == known->version && cvg_slice_cmp(count->amount, known->amount) > 0))
		*known = *count;
	return counts;
}

List *
cvg_united_counts_add(List *counts, CvgSlice items)
{
	CvgReader	r = cvg_reader(items);
	CvgUnitedCount count;

	while (next_item(&r, &count))
		counts = cvg_united_count_add(counts, &count);
	return counts;
}

void
cvg_united_counts_put(CvgSlice items, const CvgUnitedCount *count, CvgBuf *out)
{
	CvgReader	r = cvg_reader(items);
	CvgUnitedCount other;

	while (next_item(&r, &other))
	{
		if (other.duplicate != count->duplicate)
			put_item(&other, out);
	}
	put_item(count, out);
}
