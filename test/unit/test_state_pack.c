/*
 * Packs of row states: core/row/state_pack.h.
 */
#include "unit.h"
#include "core/row/rowstate.h"
#include "core/row/state_pack.h"
#include "port/pg_bswap.h"

#define MAX_ROWS	1500

static CvgPackRow rows[MAX_ROWS];
static int	nrows = 0;

static void
clear_rows(void)
{
	while (nrows > 0)
		pfree(unconstify(uint8 *, rows[--nrows].bytes));
}

static void
add_row(int64 keyhash, CvgSlice key, CvgSlice state)
{
	CvgBuf		bytes = cvg_new_buf();

	cvg_put_bytes(&bytes, key.data, key.len);
	cvg_put_bytes(&bytes, state.data, state.len);
	rows[nrows++] = (CvgPackRow) {keyhash, bytes.data, key.len, state.len};
}

static int
by_hash(const void *a, const void *b)
{
	int64		x = ((const CvgPackRow *) a)->keyhash;
	int64		y = ((const CvgPackRow *) b)->keyhash;

	return (x > y) - (x < y);
}

static bool
is_same_row(const CvgPackRow *a, const CvgPackRow *b)
{
	return a->keyhash == b->keyhash && cvg_slice_eq(cvg_pack_row_key(a), cvg_pack_row_key(b)) &&
		cvg_slice_eq(cvg_pack_row_state(a), cvg_pack_row_state(b));
}

/* Whatever is accepted must be read within its bytes, which the sanitizers check. */
static void
try_damaged(CvgSlice bytes, int64 first, int64 last)
{
	size_t		len = unit_below(2) ? bytes.len : (size_t) unit_below((int) bytes.len);
	uint8	   *copy = memcpy(palloc(len), bytes.data, len);
	CvgStatePack pack;

	if (len == bytes.len)
		copy[unit_below(unit_below(2) ? (int) len : Min((int) len, 40))] ^= 1 << unit_below(8);
	if (cvg_state_pack_open(cvg_slice(copy, len), first, last, &pack) == CVG_OK)
	{
		CHECK(len == bytes.len, "a pack that is cut short is refused");
		CHECK(cvg_state_pack_seek(&pack, last) <= pack.n);
		for (int i = 0; i < pack.n; i++)
			pfree(unconstify(uint8 *, cvg_state_pack_row(&pack, i).bytes));
		cvg_state_pack_close(&pack);
	}
	pfree(copy);
}

static void
check_pack(CvgSlice bytes, const CvgPackRow *in, int n)
{
	CvgStatePack pack;
	bool		same_hashes = false;

	CHECK(cvg_state_pack_open(bytes, in[0].keyhash, in[n - 1].keyhash ^ 1, &pack) != CVG_OK);
	CHECK(cvg_state_pack_open(bytes, in[0].keyhash, in[n - 1].keyhash, &pack) == CVG_OK);
	CHECK(pack.n == n);
	for (int i = 0, first = 0; i < pack.n; i++)
	{
		CvgPackRow	row = cvg_state_pack_row(&pack, i);
		bool		begins = i == 0 || in[i - 1].keyhash != in[i].keyhash;

		first = begins ? i : first;
		same_hashes |= !begins;
		CHECK(is_same_row(&row, &in[i]), "row %d", i);
		CHECK(cvg_state_pack_seek(&pack, in[i].keyhash) == first);
		if (begins && i > 0)
			CHECK(cvg_state_pack_seek(&pack, in[i - 1].keyhash + 1) == i);
		pfree(unconstify(uint8 *, row.bytes));
	}
	cvg_state_pack_close(&pack);
	CHECK(same_hashes || (n <= CVG_STATE_PACK_ROWS && bytes.len <= CVG_STATE_PACK_BYTES));
	for (int i = 0; i < 4; i++)
		try_damaged(bytes, in[0].keyhash, in[n - 1].keyhash);
}

/* Pack all rows, read them again, and return the bytes for each. */
static double
round_trip(void)
{
	size_t		size = 0;
	int			total = nrows;

	qsort(rows, nrows, sizeof(CvgPackRow), by_hash);
	for (int at = 0, n; at < nrows; at += n)
	{
		CvgBuf		out = cvg_new_buf();

		n = cvg_state_pack_write(rows + at, nrows - at, &out);
		CHECK(at + n == nrows || rows[at + n].keyhash != rows[at + n - 1].keyhash,
			  "rows of one hash stay together");
		check_pack(cvg_buf_slice(&out), rows + at, n);
		size += out.len;
		cvg_buf_free(&out);
	}
	clear_rows();
	return (double) size / total;
}

/* Any bytes, of few or many lengths, alike or not; hashes are dense, far apart or equal. */
static void
test_random(void)
{
	int			n = 1 + unit_below(unit_below(4) ? 600 : 5);
	int			lengths = 1 + unit_below(unit_below(2) ? 3 : 400);
	int			noise = unit_below(30);
	int			shift = unit_below(64);
	uint64		base = unit_below(4) ? unit_rand() : (uint64) PG_INT64_MAX - 3;
	uint8		bytes[900];

	for (int i = 0; i < n; i++)
	{
		int			key_len = 1 + unit_below(lengths);
		int			state_len = unit_below(8) ? 9 + unit_below(lengths) : 0;

		memset(bytes, 7, sizeof(bytes));
		for (int k = unit_below(noise + 1); k > 0; k--)
			bytes[unit_below(key_len + state_len)] = (uint8) unit_rand();
		add_row((int64) (base + (unit_rand() >> shift)), cvg_slice(bytes, key_len),
				cvg_slice(bytes + key_len, state_len));
	}
	(void) round_trip();
}

/* Seven rows have each hash, so a full pack would end among them. */
static void
test_equal_hashes(void)
{
	for (int i = 0; i < MAX_ROWS; i++)
		add_row(i / 7, cvg_slice(&i, sizeof(i)), cvg_slice("s", 1));
	(void) round_trip();
}

/* The bytes for a row, of so many that were written this many microseconds apart. */
static double
usual_size(bool uuids, int64 apart, int nwriters, int updated_of_10)
{
	static const char *const writers[] = {"berlin", "tokyo", "virginia"};

	for (int i = 0; i < MAX_ROWS; i++)
	{
		CvgSlice	writer = cvg_slice_cstring(writers[unit_below(nwriters)]);
		CvgStamp	stamp = INT64CONST(850000000000000) + i * apart + unit_below((int) apart);
		uint64		key[2] = {uuids ? unit_rand() : pg_hton64(i), unit_rand()};
		CvgBuf		born = cvg_new_buf();
		CvgBuf		updated = cvg_new_buf();

		if (cvg_rowstate_insert(cvg_slice(NULL, 0), writer, stamp, false, &born) != CVG_OK ||
			cvg_rowstate_write_at(&(CvgLocalWrite) {CVG_OP_UPDATE, false, (uint32[]) {77}, 1},
								  cvg_buf_slice(&born), writer, stamp + 1 + unit_below(100000000),
								  &updated) != CVG_OK)
			abort();

		/* these are neighbours among a million */
		add_row(uuids ? (int64) (key[0] / (1000000 / MAX_ROWS)) : i, cvg_slice(key, uuids ? 16 : 8),
				cvg_buf_slice(unit_below(10) < updated_of_10 ? &updated : &born));
		cvg_buf_free(&born);
		cvg_buf_free(&updated);
	}
	return round_trip();
}

static void
test_sizes(void)
{
	CHECK(usual_size(false, 1, 1, 0) < 6, "a load");
	CHECK(usual_size(false, 1000000, 1, 0) < 9, "one row a second");
	CHECK(usual_size(false, 1000, 3, 3) < 11, "three writers, and some updates");
	CHECK(usual_size(true, 1000, 1, 0) < 28, "uuids");
}

/* The state that a search finds for a key, which may be spelled in two ways; 0 if none. */
static int
search(const CvgPackRow *in, int n, int64 keyhash, int key)
{
	for (int i = 0; i < n; i++)
	{
		if (in[i].keyhash == keyhash && in[i].bytes[0] / 2 == key)
			return in[i].state_len > 0 ? in[i].bytes[1] : 0;
	}
	return 0;
}

static void
test_settle(void)
{
	CvgPackRow	settled[40];
	int			n;

	for (int i = 0; i < lengthof(settled); i++)
		add_row(i / 5, cvg_slice(&(uint8) {unit_below(4)}, 1),
				cvg_slice(&(uint8) {1 + i}, unit_below(3) > 0));
	n = cvg_pack_rows_prune(memcpy(settled, rows, sizeof(settled)), nrows);
	for (int i = 0; i < 2 * nrows / 5; i++)
		CHECK(search(settled, n, i / 2, i % 2) == search(rows, nrows, i / 2, i % 2));
	for (int i = 0; i < n; i++)
	{
		int			k = i + 1;

		for (; k < n && settled[k].keyhash == settled[i].keyhash; k++)
			CHECK(settled[k].bytes[0] != settled[i].bytes[0], "no key is there twice");
		CHECK(settled[k - 1].state_len > 0, "a deleted row that hides nothing is gone");
	}
	clear_rows();
}

int
main(void)
{
	unit_start(unit_env_seed());
	test_sizes();
	test_equal_hashes();
	for (int i = 0; i < unit_env_cases(2000) / 10; i++)
	{
		test_random();
		test_settle();
	}
	return unit_done();
}
