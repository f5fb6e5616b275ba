/*-------------------------------------------------------------------------
 *
 * base.c
 *	  Status texts, the rule for replica ids, unit ids, and arrays.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/base.h"

#include <xxhash.h>

/* Text for a status: lower case, no period, fit to follow a colon. */
const char *
cvg_status_message(CvgStatus status)
{
	static const char *const messages[] = {
		[CVG_OK] = "no error",
		[CVG_E_TRUNCATED] = "unexpected end of data",
		[CVG_E_TRAILING] = "unexpected data after the end",
		[CVG_E_VERSION] = "unknown format version",
		[CVG_E_MALFORMED] = "malformed data",
		[CVG_E_NOT_CANONICAL] = "data is not in canonical form",
		[CVG_E_LIMIT] = "size limit exceeded",
		[CVG_E_OVERFLOW] = "value out of range",
		[CVG_E_BAD_ID] = "invalid replica id",
		[CVG_E_SYNTAX] = "syntax error",
		[CVG_E_DUPLICATE] = "duplicate name",
		[CVG_E_FORBIDDEN] = "not allowed here",
		[CVG_E_CHECKSUM] = "checksum mismatch"
	};

	return (size_t) status < lengthof(messages) ? messages[status] : "unknown status";
}

/* Name of a relation between clocks, as vclock_compare() returns it. */
const char *
cvg_order_name(CvgOrder order)
{
	static const char *const names[] = {
		[CVG_EQUAL] = "equal",
		[CVG_BEFORE] = "before",
		[CVG_AFTER] = "after",
		[CVG_CONCURRENT] = "concurrent"
	};

	return (size_t) order < lengthof(names) ? names[order] : "unknown";
}

/*
 * A replica id is 1 to 63 bytes: letters, digits, '_', '-', '.', '~' of
 * ASCII, or any byte with the high bit set, so that names in other scripts
 * work in whatever encoding the database has.  Everything that needs quoting
 * in the text form of a clock, in a conninfo list or in a log line is out.
 */
bool
cvg_replica_id_valid(CvgSlice id)
{
	/* a table, since each row state that is read has such an id */
	static const bool is_allowed[256] = {
		['a' ... 'z'] = true, ['A' ... 'Z'] = true, ['0' ... '9'] = true,
		['_'] = true, ['-'] = true, ['.'] = true, ['~'] = true, [0x80 ... 0xff] = true
	};

	if (id.len < 1 || id.len > CVG_MAX_REPLICA_ID)
		return false;
	for (size_t i = 0; i < id.len; i++)
	{
		if (!is_allowed[id.data[i]])
			return false;
	}
	return true;
}

/* A replica id is the node's name, followed by '~' and more from the second life on. */
bool
cvg_is_incarnation(CvgSlice replica_id, CvgSlice node_name)
{
	return replica_id.len >= node_name.len &&
		cvg_slice_eq(cvg_slice(replica_id.data, node_name.len), node_name) &&
		(replica_id.len == node_name.len || replica_id.data[node_name.len] == '~');
}

CvgSlice
cvg_incarnation_node(CvgSlice replica_id)
{
	const uint8 *end = replica_id.len > 0 ? memchr(replica_id.data, '~', replica_id.len) : NULL;

	return end == NULL ? replica_id : cvg_slice(replica_id.data, end - replica_id.data);
}

uint32
cvg_unit_id(CvgSlice name)
{
	uint32		id = XXH32(name.data, name.len, 0);

	return id == 0 ? 1 : id;
}

CvgSlice
cvg_slice_copy(CvgSlice s)
{
	uint8	   *data = palloc(s.len + 1);

	if (s.len > 0)
		memcpy(data, s.data, s.len);
	data[s.len] = '\0';
	return cvg_slice(data, s.len);
}

void
cvg_id_copy(char *dst, CvgSlice id)
{
	size_t		len = Min(id.len, CVG_MAX_REPLICA_ID);

	memcpy(dst, id.data, len);
	dst[len] = '\0';
}

int
cvg_uint32_cmp(const void *a, const void *b)
{
	return CVG_SIGN_OF(*(const uint32 *) a, *(const uint32 *) b);
}

int
cvg_int64_cmp(const void *a, const void *b)
{
	return CVG_SIGN_OF(*(const int64 *) a, *(const int64 *) b);
}

/* The capacity is not stored: it is the next power of two, and at least 4. */
void *
cvg_grow(void *array, size_t n, size_t size)
{
	if (n == 0)
		return palloc(4 * size);
	return n >= 4 && (n & (n - 1)) == 0 ? repalloc(array, 2 * n * size) : array;
}

static int
slice_qsort_cmp(const void *a, const void *b)
{
	return cvg_slice_cmp(*(const CvgSlice *) a, *(const CvgSlice *) b);
}

int
cvg_slices_sort(CvgSlice *slices, int n)
{
	int			kept = 0;

	if (n > 1)
		qsort(slices, n, sizeof(CvgSlice), slice_qsort_cmp);
	for (int i = 0; i < n; i++)
	{
		if (kept == 0 || !cvg_slice_eq(slices[kept - 1], slices[i]))
			slices[kept++] = slices[i];
	}
	return kept;
}

int
cvg_slices_find(const CvgSlice *sorted, int n, CvgSlice slice)
{
	int			low = 0;

	while (low < n)
	{
		int			mid = low + (n - low) / 2;

		if (cvg_slice_cmp(sorted[mid], slice) < 0)
			low = mid + 1;
		else
			n = mid;
	}
	return low;
}

void *
cvg_array_alloc(size_t n, size_t width)
{
	return palloc_extended(width * (n + 1), MCXT_ALLOC_HUGE | MCXT_ALLOC_ZERO);
}

void *
cvg_array_reserve(void *array, int used, int *max, uint64 more, size_t width)
{
	void	   *larger;

	if (array != NULL && used + more <= *max)
		return array;
	*max = (int) Max(used + more, Max(2 * (uint64) *max, 16));
	larger = palloc_extended(width * *max, MCXT_ALLOC_HUGE);
	if (array != NULL)
	{
		memcpy(larger, array, width * used);
		pfree(array);
	}
	return larger;
}
