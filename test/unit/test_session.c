/*
 * What a session takes along as text, and when it goes on waiting for others:
 * core/members/token.h, core/members/quorum.h.
 */
#include "unit.h"
#include "core/members/quorum.h"
#include "core/members/token.h"

static CvgBuf wrote;
static CvgBuf seen;

static CvgStatus
parse(const char *text, size_t *at)
{
	CvgError	err = {CVG_OK, 0};
	CvgStatus	status;

	cvg_buf_reset(&wrote);
	cvg_buf_reset(&seen);
	status = cvg_token_parse(text, &wrote, &seen, &err);
	*at = err.offset;
	return status;
}

static bool
comes_back(const char *text)
{
	CvgBuf		out;
	size_t		at;
	bool		same;

	if (parse(text, &at) != CVG_OK)
		return false;
	cvg_buf_init(&out);
	cvg_token_print(cvg_buf_slice(&wrote), cvg_buf_slice(&seen), &out);
	cvg_buf_reset(&seen);
	cvg_token_parse_ddl(text, &seen);
	cvg_token_print_ddl(cvg_buf_slice(&seen), &out);
	same = cvg_slice_eq(cvg_buf_slice(&out), cvg_slice_cstring(text));
	cvg_buf_free(&out);
	return same;
}

static void
test_token(void)
{
	size_t		at;

	cvg_buf_init(&wrote);
	cvg_buf_init(&seen);
	CHECK(comes_back(""));
	CHECK(comes_back("1;{a:5};{a:5,b:9}"));
	CHECK(comes_back("1;{};{b:9}"));
	CHECK(comes_back("1;{a:5};{a:5,b:9};ddl{a:4}"));
	CHECK(parse("1;{};{};ddl{a:x}", &at) != CVG_OK && at == 14);
	CHECK(parse("  1;{ a : 5 };{}  ", &at) == CVG_OK &&
		  cvg_vclock_get(cvg_buf_slice(&wrote), cvg_slice_cstring("a")) == 5);
	CHECK(parse("2;{a:5};{}", &at) == CVG_E_VERSION && at == 0);
	CHECK(parse("11;{a:5};{}", &at) == CVG_E_VERSION);
	CHECK(parse("{a:5}", &at) == CVG_E_SYNTAX && at == 0);
	CHECK(parse("1;{a:5}", &at) == CVG_E_SYNTAX && at == 7);
	CHECK(parse("1;{a:5};{b:x}", &at) != CVG_OK && at == 11);
	CHECK(parse("1;{a:5};{b:1};{c:1}", &at) != CVG_OK);
	cvg_buf_free(&wrote);
	cvg_buf_free(&seen);
}

/* A CvgProgressFn. */
static int64
has_four(CvgSlice origin, void *arg)
{
	return 4;
}

/* What a statement needs of a session that has written a:3 and seen b:5. */
static bool
needs(int guarantees, bool reads, bool writes, int64 wrote_a, int64 seen_b)
{
	size_t		at;
	CvgBuf		out;
	bool		same;

	cvg_buf_init(&wrote);
	cvg_buf_init(&seen);
	cvg_buf_init(&out);
	CHECK(parse("1;{a:3};{b:5}", &at) == CVG_OK);
	CHECK(cvg_token_needs(guarantees, reads, writes, cvg_buf_slice(&wrote), cvg_buf_slice(&seen),
						  &out) == CVG_OK);
	same = cvg_vclock_get(cvg_buf_slice(&out), cvg_slice_cstring("a")) == wrote_a &&
		cvg_vclock_get(cvg_buf_slice(&out), cvg_slice_cstring("b")) == seen_b &&
		cvg_clock_is_applied(cvg_buf_slice(&out), has_four, NULL) == (seen_b == 0);
	cvg_buf_free(&out);
	cvg_buf_free(&wrote);
	cvg_buf_free(&seen);
	return same;
}

static void
test_needs(void)
{
	CHECK(needs(0, true, true, 0, 0));
	CHECK(needs(CVG_READ_YOUR_WRITES, true, false, 3, 0) &&
		  needs(CVG_READ_YOUR_WRITES, false, true, 0, 0));
	CHECK(needs(CVG_MONOTONIC_READS, true, false, 0, 5) &&
		  needs(CVG_MONOTONIC_READS, false, true, 0, 0));
	CHECK(needs(CVG_MONOTONIC_WRITES, false, true, 3, 0) &&
		  needs(CVG_MONOTONIC_WRITES, true, false, 0, 0));
	CHECK(needs(CVG_WRITES_FOLLOW_READS, false, true, 0, 5) &&
		  needs(CVG_WRITES_FOLLOW_READS, true, false, 0, 0));
	CHECK(needs(CVG_CAUSAL, true, false, 3, 5));
}

/* ---- whether to go on ---- */

#define SECOND	INT64CONST(1000000)

/* n waits alike, one after the other; the change that came of them. */
static CvgAdaptiveChange
add(CvgAdaptive *a, int n, int64 us, bool failed, int64 *now)
{
	CvgAdaptiveChange change = CVG_ADAPTIVE_STAYS;

	while (n-- > 0 && change == CVG_ADAPTIVE_STAYS)
		change = cvg_adaptive_add(a, us, failed, *now += us);
	return change;
}

static int
waiting(CvgAdaptive *a, int commits)
{
	int			n = 0;

	while (commits-- > 0)
		n += cvg_adaptive_next_waits(a);
	return n;
}

static void
test_adaptive(void)
{
	CvgAdaptive a = {0};
	int64		now = 100 * SECOND;

	CHECK(waiting(&a, 100) == 100);
	CHECK(add(&a, 1000, 500, false, &now) == CVG_ADAPTIVE_STAYS);
	CHECK(add(&a, 2, 200000, false, &now) == CVG_ADAPTIVE_STAYS,
		  "two of 200 are not more than one in a hundred");
	CHECK(add(&a, 1, 200000, false, &now) == CVG_ADAPTIVE_SLOW && a.one);
	CHECK(waiting(&a, 100) == 2, "one in fifty is measured");
	CHECK(add(&a, 150, 500, false, &now) == CVG_ADAPTIVE_STAYS, "not within ten seconds");
	now += 10 * SECOND;
	CHECK(add(&a, 1, 500, false, &now) == CVG_ADAPTIVE_BACK && !a.one);
	now += 10 * SECOND;
	CHECK(add(&a, 19, SECOND, true, &now) == CVG_ADAPTIVE_STAYS, "too few to know");
	CHECK(add(&a, 1, SECOND, true, &now) == CVG_ADAPTIVE_FAILING && a.one);
	now += 10 * SECOND;
	CHECK(add(&a, 300, 50000, false, &now) == CVG_ADAPTIVE_STAYS,
		  "between the two it stays as it is");
	CHECK(add(&a, 200, 10000, false, &now) == CVG_ADAPTIVE_BACK);
	CHECK(add(&a, 200, 50000, false, &now) == CVG_ADAPTIVE_STAYS);
	CHECK(a.changes[CVG_ADAPTIVE_SLOW] == 1 && a.changes[CVG_ADAPTIVE_FAILING] == 1 &&
		  a.changes[CVG_ADAPTIVE_BACK] == 2);
}

int
main(void)
{
	unit_start(1);
	test_token();
	test_needs();
	test_adaptive();
	return unit_done();
}
