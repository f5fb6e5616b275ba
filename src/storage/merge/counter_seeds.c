/*-------------------------------------------------------------------------
 *
 * counter_seeds.c
 *	  Writing and finding the seeds that counter_seeds.h describes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "core/row/share_stamps.h"
#include "storage/merge/counter_seeds.h"
#include "storage/merge/counter_share.h"
#include "storage/merge/united_counts.h"
#include "utils/numeric.h"

/* Is an amount zero, in whatever scale? */
static bool
is_zero(Oid type, Datum amount)
{
	if (type == NUMERICOID)
		return strcmp(numeric_normalize(DatumGetNumeric(amount)), "0") == 0;
	return type == FLOAT8OID ? DatumGetFloat8(amount) == 0 : DatumGetInt64(amount) == 0;
}

CvgSlice
cvg_seed_after(Oid type, CvgSlice earlier, Datum amount)
{
	CvgReader	r = cvg_reader(earlier);
	CvgSlice	bytes;
	CvgBuf		out;

	if (is_zero(type, amount))
		return earlier;
	bytes = cvg_amount_bytes(type, amount);
	cvg_buf_init(&out);
	cvg_put_varint(&out, earlier.len > 0 ? cvg_get_varint(&r) + 1 : 0);
	cvg_put_bytes(&out, bytes.data, bytes.len);
	return cvg_buf_slice(&out);
}

/* Order two CvgSeeds by time, for list_sort(). */
static int
compare_seeds(const ListCell *a, const ListCell *b)
{
	return cvg_dots_cmp(((CvgSeed *) lfirst(a))->start, ((CvgSeed *) lfirst(b))->start);
}

List *
cvg_counter_seeds(CvgRel *rel, int column, CvgSlice state)
{
	Oid			type = rel->columns[column].codec.base;
	uint32		unit = rel->units[rel->columns[column].unit];
	List	   *seeds = NIL;
	CvgCellView view;

	(void) cvg_rowstate_cell(state, unit, &view);
	for (int i = 0; i < view.nshares; i++)
	{
		CvgSlice	bytes = cvg_split_share(type, view.amounts[i]).seed;
		CvgReader	r = cvg_reader(bytes);
		CvgSeed    *seed;

		if (bytes.len == 0 || cvg_slice_eq(bytes, cvg_split_share(type, view.floors[i]).seed))
			continue;
		seed = palloc_object(CvgSeed);
		seed->start = (CvgDot) {view.replicas[i], cvg_rowstate_share_stamps(state, unit)[i].start};
		seed->id = XXH64(bytes.data, bytes.len,
						 XXH64(view.replicas[i].data, view.replicas[i].len, seed->start.stamp));
		(void) cvg_get_varint(&r);
		seed->amount = cvg_amount_text(type, cvg_bytes_amount(type, cvg_reader_rest(r)));
		if (cvg_united_count_of(cvg_share_items(type, &view, view.amounts), seed->id) == NULL)
			seeds = lappend(seeds, seed);
	}
	list_sort(seeds, compare_seeds);
	return seeds;
}

/* Is a seed in a list? */
static bool
has_seed(List *seeds, const CvgSeed *seed)
{
	foreach_ptr(CvgSeed, other, seeds)
	{
		if (other->id == seed->id)
			return true;
	}
	return false;
}

/* Return the first of the seeds that are in both lists, or NULL. */
static const CvgSeed *
first_seed(List *seeds, List *among)
{
	foreach_ptr(CvgSeed, seed, seeds)
	{
		if (has_seed(among, seed))
			return seed;
	}
	return NULL;
}

const CvgSeed *
cvg_surplus_seed(CvgRel *rel, int column, CvgSlice a, CvgSlice b, CvgSlice merged)
{
	List	   *all = cvg_counter_seeds(rel, column, merged);
	List	   *of_a;
	List	   *of_b;
	const CvgSeed *x;
	const CvgSeed *y;

	if (list_length(all) < 2)
		return NULL;
	of_a = cvg_counter_seeds(rel, column, a);
	of_b = cvg_counter_seeds(rel, column, b);
	x = first_seed(all, of_a);
	y = first_seed(all, of_b);
	if (x == NULL || y == NULL || has_seed(of_b, x) || has_seed(of_a, y))
		return NULL;
	return cvg_dots_cmp(x->start, y->start) > 0 ? x : y;
}
