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

CvgSlice
cvg_moved_seed(const CvgSeed *seed, int64 key_tag)
{
	CvgBuf		out = cvg_new_buf();

	cvg_put_slice(&out, seed->start.replica);
	cvg_put_varint(&out, (uint64) seed->start.stamp);
	cvg_put_slice(&out, cvg_slice_cstring(seed->amount));
	cvg_put_bytes(&out, seed->former_keys.data, seed->former_keys.len);
	cvg_put_u32(&out, (uint32) key_tag);
	return cvg_buf_slice(&out);
}

bool
cvg_seed_had_key(const CvgSeed *seed, int64 key_tag)
{
	CvgReader	r = cvg_reader(seed->former_keys);

	while (cvg_reader_has_more(&r))
	{
		if (cvg_get_u32(&r) == (uint32) key_tag)
			return true;
	}
	return false;
}

/* Return the CvgSeeds that count among the items of a cell. */
static List *
moved_seeds(Oid type, const CvgCellView *view)
{
	List	   *floors = cvg_share_items(type, view, view->floors);
	List	   *seeds = NIL;

	foreach_ptr(CvgUnitedCount, item, cvg_share_items(type, view, view->amounts))
	{
		CvgReader	r = cvg_reader(cvg_split_share(type, item->amount).seed);
		CvgSeed		seed = {.id = item->duplicate};
		CvgSlice	amount;

		if (r.len == 0 || cvg_united_count_of(floors, item->duplicate) != NULL)
			continue;
		seed.start.replica = cvg_get_slice(&r, r.len);
		seed.start.stamp = cvg_get_int64(&r);
		amount = cvg_get_slice(&r, r.len);
		if (!cvg_reader_ok(&r))
			continue;
		seed.amount = pnstrdup((const char *) amount.data, amount.len);
		seed.former_keys = cvg_reader_rest(r);
		seeds = lappend(seeds, memcpy(palloc_object(CvgSeed), &seed, sizeof(seed)));
	}
	return seeds;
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
	List	   *seeds;
	CvgCellView view;

	(void) cvg_rowstate_cell(state, unit, &view);
	seeds = moved_seeds(type, &view);
	for (int i = 0; i < view.nshares; i++)
	{
		CvgSlice	bytes = cvg_split_share(type, view.amounts[i]).seed;
		CvgReader	r = cvg_reader(bytes);
		CvgSeed    *seed;

		if (bytes.len == 0 || cvg_slice_eq(bytes, cvg_split_share(type, view.floors[i]).seed))
			continue;
		seed = palloc0_object(CvgSeed);
		seed->start = (CvgDot) {view.replicas[i], cvg_rowstate_share_stamps(state, unit)[i].start};
		seed->id = XXH64(bytes.data, bytes.len,
						 XXH64(view.replicas[i].data, view.replicas[i].len, seed->start.stamp));
		seed->id &= ~CVG_AGE_MASK;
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
