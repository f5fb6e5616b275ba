/*-------------------------------------------------------------------------
 *
 * sums.c
 *	  Finding where two copies of a table differ, without sending the table.
 *
 * sums.h explains leaves, groups and the messages, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/copy/sums.h"

#include <xxhash.h>

#define VERSION		1

int
cvg_sums_leaf(CvgSlice key)
{
	return (int) (XXH3_64bits(key.data, key.len) >> 48);
}

void
cvg_sums_add(CvgSums *sums, CvgSlice key, uint64 hash)
{
	sums->leaves[cvg_sums_leaf(key)] += hash;
	sums->rows++;
}

/* Return the sum of n leaves, beginning with "first". */
static uint64
sum_of(const CvgSums *sums, int first, int n)
{
	uint64		sum = 0;

	Assert(first >= 0 && first + n <= CVG_SUM_LEAVES);
	for (int i = 0; i < n; i++)
		sum += sums->leaves[first + i];
	return sum;
}

uint64
cvg_sums_total(const CvgSums *sums)
{
	return sum_of(sums, 0, CVG_SUM_LEAVES);
}

uint64
cvg_sums_group(const CvgSums *sums, int group)
{
	return sum_of(sums, group * CVG_SUM_SPREAD, CVG_SUM_SPREAD);
}

void
cvg_sums_request_encode(const CvgSumsRequest *req, CvgBuf *out)
{
	cvg_put_u8(out, VERSION);
	cvg_put_u8(out, (uint8) req->what);
	cvg_put_slice(out, req->schema);
	cvg_put_slice(out, req->table);
	cvg_put_varint(out, (uint64) req->n);
	for (int i = 0; i < req->n; i++)
	{
		if (req->what == CVG_SUMS_KEYS)
			cvg_put_slice(out, req->keys[i]);
		else
			cvg_put_varint(out, (uint64) req->numbers[i]);
	}
}

/*
 * Read the numbers of groups or leaves into req->numbers.  They must be ascending and below "max".
 */
static void
get_numbers(CvgReader *r, CvgSumsRequest *req, int max)
{
	req->n = (int) cvg_get_varint_max(r, (uint64) max);
	req->numbers = req->n > 0 ? palloc(sizeof(int) * req->n) : NULL;
	for (int i = 0; i < req->n; i++)
	{
		req->numbers[i] = (int) cvg_get_varint_max(r, (uint64) max - 1);
		cvg_reader_fail_if(r, i > 0 && req->numbers[i] <= req->numbers[i - 1], CVG_E_NOT_CANONICAL);
	}
}

/* Read the keys of a 'K' request into req->keys. */
static void
get_keys(CvgReader *r, CvgSumsRequest *req)
{
	/* a key takes at least two bytes, which bounds the allocation */
	req->n = (int) cvg_get_varint_max(r, (r->len - r->pos) / 2);
	req->keys = req->n > 0 ? palloc(sizeof(CvgSlice) * req->n) : NULL;
	for (int i = 0; i < req->n; i++)
	{
		req->keys[i] = cvg_get_slice(r, CVG_MAX_BODY);
		cvg_reader_fail_if(r, req->keys[i].len == 0, CVG_E_MALFORMED);
	}
}

CvgStatus
cvg_sums_request_decode(CvgSlice bytes, CvgSumsRequest *req, CvgError *err)
{
	CvgReader	r;

	memset(req, 0, sizeof(*req));
	r = cvg_reader(bytes);
	cvg_get_version(&r, VERSION);
	req->what = (CvgSumsWhat) cvg_get_u8(&r);
	req->schema = cvg_get_slice(&r, CVG_MAX_NAME);
	req->table = cvg_get_slice(&r, CVG_MAX_NAME);
	if (req->what == CVG_SUMS_KEYS)
		get_keys(&r, req);
	else if (req->what == CVG_SUMS_LEAVES || req->what == CVG_SUMS_ROWS)
		get_numbers(&r, req, req->what == CVG_SUMS_LEAVES ? CVG_SUM_GROUPS : CVG_SUM_LEAVES);
	else if (req->what == CVG_SUMS_TOTAL)
		get_numbers(&r, req, 0);
	else
		cvg_reader_fail(&r, CVG_E_MALFORMED);
	return cvg_reader_finish(&r, err);
}

void
cvg_sums_put_row(const CvgFetchAnswer *row, CvgSlice *descriptor, CvgBuf *out)
{
	bool		same = cvg_slice_eq(row->descriptor, *descriptor);

	cvg_put_u8(out, (uint8) row->found);
	cvg_put_slice(out, row->state);
	cvg_put_slice(out, row->image);
	cvg_put_slice(out, same ? cvg_slice(NULL, 0) : row->descriptor);
	if (row->descriptor.len > 0)
		*descriptor = row->descriptor;
}

void
cvg_sums_get_row(CvgReader *r, CvgSlice *descriptor, CvgFetchAnswer *row)
{
	memset(row, 0, sizeof(*row));
	row->found = (int) cvg_get_u8(r);
	row->state = cvg_get_slice(r, CVG_MAX_BODY);
	row->image = cvg_get_slice(r, CVG_MAX_BODY);
	row->descriptor = cvg_get_slice(r, CVG_MAX_BODY);

	/* "found" is 0 for an absent row, 1 for a live one, and 2 for the tombstone of a deleted one */
	if (row->found > 2 ||
		(row->state.len > 0 && cvg_rowstate_validate(row->state, NULL) != CVG_OK))
		cvg_reader_fail(r, CVG_E_MALFORMED);
	if (row->descriptor.len > 0)
		*descriptor = row->descriptor;
	else
		row->descriptor = *descriptor;
}
