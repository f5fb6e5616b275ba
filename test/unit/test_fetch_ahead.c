/*
 * How many rows are fetched ahead, and for which entries: core/stream/fetch_ahead.h.
 */
#include "unit.h"
#include "core/stream/fetch_ahead.h"

static void
test_limit(void)
{
	CvgFetchRound far = {.row_bytes = 100,.first_us = 100000};
	CvgFetchRound near = {.limit = 16,.extra = 16,.row_bytes = 100,.first_us = 100,.extra_us = 800};

	/* it grows while rows are missing, and starts again after a while without */
	CHECK(cvg_fetch_ahead_limit(&far, 1) == 16);
	far.limit = far.extra = 16;
	far.extra_us = 800;
	CHECK(cvg_fetch_ahead_limit(&far, 100) == 64);
	far.limit = 256;
	CHECK(cvg_fetch_ahead_limit(&far, 257) == 256);
	CHECK(cvg_fetch_ahead_limit(&far, 1000) == 0);
	far.row_bytes = CVG_FETCH_AHEAD_BYTES / 10;
	CHECK(cvg_fetch_ahead_limit(&far, 1) == 10);

	/* where a round trip is cheap, only rows that were used make it grow */
	CHECK(cvg_fetch_ahead_limit(&near, 100) == 2);
	near.used = 16;
	CHECK(cvg_fetch_ahead_limit(&near, 17) == 64);
}

static bool
serves(CvgSlice received, const char *origin, int64 seq)
{
	return cvg_fetch_ahead_serves(received, &(CvgEntryHeader) {cvg_slice_cstring(origin), seq});
}

static void
test_serves(void)
{
	CvgBuf		none;
	CvgSlice	received;

	CHECK(!serves(cvg_slice(NULL, 0), "a", 1));
	cvg_buf_init(&none);
	cvg_vclock_empty(&none);
	received = cvg_fetch_ahead_received(cvg_buf_slice(&none),
										&(CvgEntryHeader) {cvg_slice_cstring("a"), 7});
	CHECK(serves(received, "a", 6) && serves(received, "a", 7));
	CHECK(!serves(received, "a", 8) && !serves(received, "b", 1));
	cvg_buf_free(&none);
	pfree(unconstify(uint8 *, received.data));
}

int
main(void)
{
	unit_start(1);
	test_limit();
	test_serves();
	return unit_done();
}
