/*
 * When a resync begins, which snapshot it takes, and which rows it sends: core/copy/resync.h.
 */
#include "recode.h"
#include "core/copy/resync.h"

#define ID(text)	cvg_slice_cstring(text)

static CvgSlice
clock_of(const char *text)
{
	CvgBuf		buf = cvg_new_buf();

	CHECK(cvg_vclock_parse(text, &buf, NULL) == CVG_OK);
	return gen_take(&buf);
}

static int64
progress_of(CvgSlice origin, void *arg)
{
	return *(int64 *) arg;
}

static void
test_gap(void)
{
	CvgLogBounds bounds = {clock_of("{b:5}"), clock_of("{b:5}")};
	CvgOtherLink away = {.connected = false};
	CvgLogGap	gap = {{0}};

	CHECK(!cvg_gap_update(&gap, &bounds, ID("a"), progress_of, &(int64) {5}, 100));
	CHECK(cvg_gap_update(&gap, &bounds, ID("a"), progress_of, &(int64) {4}, 100), "of one entry");
	CHECK(!cvg_gap_is_final(&gap, &away, 1, 10, 110), "a peer that is away may have it");
	CHECK(cvg_gap_is_final(&gap, &away, 1, 10, 100 + 10 * CVG_GAP_AWAIT_ABSENT), "or stay away");
}

/* A peer whose watermark is 10, and whose snapshot shows entry 12 and so many in all after 10. */
typedef struct Peer
{
	int64		visible;
	bool		has_snapshot;
} Peer;

static void
read_horizon(void *arg)
{
	CHECK(!((Peer *) arg)->has_snapshot, "a later one covers writes that the rows lack");
}

static int64
read_watermark(void *arg)
{
	CHECK(!((Peer *) arg)->has_snapshot);
	return 10;
}

static void
take_snapshot(void *arg)
{
	((Peer *) arg)->has_snapshot = true;
}

static int64
count_after(void *arg, int64 watermark, int64 *last)
{
	*last = 12;
	return ((Peer *) arg)->visible;
}

static bool
has_dependencies(void *arg)
{
	return true;
}

static void
test_snapshot(void)
{
	CvgResyncSource source = {
		read_horizon, read_watermark, take_snapshot, count_after, has_dependencies
	};
	int64		until;

	CHECK(cvg_resync_snapshot(&source, &(Peer) {2}, &until) && until == 12);
	CHECK(!cvg_resync_snapshot(&source, &(Peer) {1}, &until) && until == 10, "11 may yet commit");
}

static void
test_rows(void)
{
	CvgBuf		first = cvg_new_buf();
	CvgBuf		second = cvg_new_buf();
	CvgBuf		both = cvg_new_buf();
	CvgBuf		known = cvg_new_buf();
	CvgSlice	row;

	CHECK(cvg_rowstate_insert(cvg_slice(NULL, 0), ID("b"), 5, false, &first) == CVG_OK);
	CHECK(cvg_rowstate_insert(cvg_slice(NULL, 0), ID("c"), 9, false, &second) == CVG_OK);
	CHECK(cvg_rowstate_merge(gen_take(&first), gen_take(&second), &both) == CVG_OK);
	row = gen_take(&both);
	CHECK(cvg_resync_position(row, clock_of("{b:5,c:9}")) == 0);
	CHECK(cvg_resync_position(row, clock_of("{b:4,c:9}")) == 5, "an earlier write is missing");

	CHECK(cvg_resync_resume(clock_of("{a:8}"), clock_of("{a:9,b:3,c:9}"), 5, &known) == CVG_OK);
	CHECK(cvg_slice_eq(gen_take(&known), clock_of("{a:8,b:3,c:5}")), "what had come for certain");
}

static void
test_progress(void)
{
	CvgJoinStart start = {.progress = clock_of("{a:3,b:5}")};
	CvgReached	reached;

	CHECK(cvg_resync_advances(&start, ID("b"), ID("a"), 4, &reached) && reached.seq == 5);
	CHECK(!cvg_resync_advances(&start, ID("b"), ID("a"), 6, &reached), "another link was faster");
	CHECK(!cvg_resync_advances(&start, ID("a"), ID("a"), 0, &reached), "our own");
}

static bool
has_seen(const char *here, const char *expected)
{
	CvgJoinStart start = {.latest = 90,.progress = clock_of("{a:3,b:5}"),
	.horizon = clock_of("{a:30,b:80}"),.stable = clock_of("{c:10}")};
	CvgBuf		seen = cvg_new_buf();

	return cvg_resync_seen(&start, clock_of(here), &seen) == CVG_OK &&
		cvg_slice_eq(gen_take(&seen), clock_of(expected));
}

static void
test_seen(void)
{
	CHECK(has_seen("{a:3,b:1}", "{a:90,b:90,c:10}"), "the peer has all that we have");
	CHECK(has_seen("{a:4,b:1}", "{a:30,b:80,c:10}"), "it lacks an entry of ours");
	CHECK(has_seen("{a:3,d:1}", "{a:30,b:80,c:10}"), "or one that may have moved from a to d");
}

static void
test_request(void)
{
	static const char names[] = "\6public\3t\0002";
	CvgResyncRequest req = {clock_of("{a:7}"),.whole_known = clock_of("{a:2}"),
	.whole_tables = cvg_slice(names, sizeof(names) - 1)};
	CvgResyncRequest read;
	CvgBuf		buf = cvg_new_buf();
	CvgSlice	bytes;

	req.only_whole = true;
	cvg_resync_request_encode(&req, &buf);
	bytes = gen_take(&buf);
	CHECK(cvg_resync_request_decode(bytes, &read) == CVG_OK, "the second table of its name");
	CHECK(read.only_whole && cvg_slice_eq(read.whole_known, req.whole_known) &&
		  cvg_slice_eq(read.whole_tables, req.whole_tables));
	CHECK(cvg_resync_request_decode(cvg_slice(bytes.data, bytes.len - 1), &read) != CVG_OK);
}

int
main(void)
{
	test_gap();
	test_snapshot();
	test_rows();
	test_progress();
	test_seen();
	test_request();
	return unit_done();
}
