/*
 * Where two nodes differ: core/copy/difference.h, core/copy/sums.h.
 */
#include "recode.h"
#include "core/copy/difference.h"
#include "core/copy/sums.h"

static CvgBuf kept[200];
static int	nkept = 0;

static CvgBuf *
keep(void)
{
	if (nkept == lengthof(kept))
		abort();
	cvg_buf_init(&kept[nkept]);
	return &kept[nkept++];
}

static CvgSlice
clock_of(const char *text)
{
	CvgBuf	   *buf = keep();

	if (cvg_vclock_parse(text, buf, NULL) != CVG_OK)
		abort();
	return cvg_buf_slice(buf);
}

/* The state after a write by a replica. */
static CvgSlice
written(CvgSlice old, const char *replica, CvgStamp stamp)
{
	CvgBuf	   *buf = keep();

	if ((old.len == 0 ? cvg_rowstate_insert(old, cvg_slice_cstring(replica), stamp, false, buf) :
		 cvg_rowstate_update(old, cvg_slice_cstring(replica), stamp, NULL, 0, buf)) != CVG_OK)
		abort();
	return cvg_buf_slice(buf);
}

static CvgRowView
sight(const char *horizon, CvgSlice state, const char *stable)
{
	CvgRowView	s = {.horizon = clock_of(horizon),.state = state,.stable = clock_of(stable)};

	return s;
}

static void
test_difference(void)
{
	CvgSlice	none = {NULL, 0};
	CvgSlice	first = written(none, "a", 10);
	CvgSlice	later = written(first, "b", 20);
	CvgSlice	other = written(first, "a", 30);
	CvgBuf	   *buf = keep();
	CvgRowView	old = sight("{a:15,b:15}", first, "{a:1}");
	CvgRowView	new = sight("{a:25,b:25}", later, "{a:1}");
	CvgRowView	blind = sight("{a:25,b:25}", first, "{a:1}");
	CvgRowView	absent = sight("{a:25,b:25}", none, "{a:1}");
	CvgRowView	forgetful = sight("{a:25,b:25}", none, "{a:15,b:25}");
	CvgRowView	elsewhere = sight("{a:35,b:35}", other, "{a:1}");
	CvgRowView	dead = sight("{a:25,b:25}", none, "{a:1}");

	CHECK(cvg_row_difference(&new, &new) == CVG_ROWS_EQUAL);
	CHECK(cvg_row_difference(&old, &new) == CVG_ROWS_IN_FLIGHT, "b:20 is on its way");
	CHECK(cvg_row_difference(&new, &old) == CVG_ROWS_IN_FLIGHT);
	CHECK(cvg_row_difference(&blind, &new) == CVG_LOST_FIRST, "b:20 was here");
	CHECK(cvg_row_difference(&new, &blind) == CVG_LOST_SECOND);
	CHECK(cvg_row_difference(&absent, &new) == CVG_LOST_FIRST, "no row, and nothing was forgotten");
	CHECK(cvg_row_difference(&new, &elsewhere) == CVG_ROWS_IN_FLIGHT,
		  "a:30 is on its way, whatever is lost there");
	new.horizon = elsewhere.horizon;
	CHECK(cvg_row_difference(&new, &elsewhere) == CVG_LOST_BOTH);

	/* a row that was forgotten: who has it must have been looked at last */
	CHECK(cvg_row_difference(&forgetful, &new) == CVG_GONE);
	CHECK(cvg_row_difference(&new, &forgetful) == CVG_ROWS_IN_FLIGHT);
	CHECK(cvg_row_difference(&forgetful, &absent) == CVG_ROWS_EQUAL);

	/* it may have come after the first look, and be stable by the second */
	absent.horizon = clock_of("{a:5,b:5}");
	new.stable = clock_of("{a:15,b:25}");
	CHECK(cvg_row_difference(&absent, &new) == CVG_ROWS_IN_FLIGHT);
	absent.horizon = clock_of("{a:25,b:25}");

	/* a tombstone that is stable at one side is none */
	if (cvg_rowstate_delete(first, cvg_slice_cstring("a"), 12, buf) != CVG_OK)
		abort();
	dead.state = cvg_buf_slice(buf);
	dead.deleted = true;
	new.state = written(dead.state, "b", 30);
	new.stable = clock_of("{a:35,b:35}");
	CHECK(cvg_row_difference(&dead, &new) == CVG_ROWS_IN_FLIGHT,
		  "it was written over the tombstone");
	new.state = written(none, "b", 30);
	CHECK(cvg_row_difference(&dead, &new) == CVG_ROWS_IN_FLIGHT,
		  "it was inserted after that was forgotten");
	CHECK(cvg_row_difference(&new, &dead) == CVG_ROWS_IN_FLIGHT,
		  "it may have been deleted before the other one was");
	new.state = first;
	CHECK(cvg_row_difference(&dead, &new) == CVG_GONE, "it was deleted, and is still there");
	CHECK(cvg_row_difference(&dead, &absent) == CVG_LOST_SECOND, "it lost the tombstone");
	CHECK(cvg_row_difference(&dead, &forgetful) == CVG_ROWS_EQUAL);
}

/* What is done about a row; the simulator has more of what comes of it. */
static void
test_mend(void)
{
	CvgSlice	none = {NULL, 0};
	CvgSlice	first = written(none, "a", 10);
	CvgBuf	   *buf = keep();
	CvgRowView	live = sight("{a:25}", first, "{a:1}");
	CvgRowView	absent = sight("{a:25}", none, "{a:1}");
	CvgRowView	dead = absent;
	CvgRowView	bare = absent;
	CvgRowView	back;

	if (cvg_rowstate_delete(first, cvg_slice_cstring("a"), 12, buf) != CVG_OK)
		abort();
	dead.state = cvg_buf_slice(buf);
	dead.deleted = true;
	back = dead;
	back.by_hand = bare.by_hand = true;

	CHECK(cvg_row_difference(&back, &dead) == CVG_LOST_SECOND &&
		  cvg_row_difference(&absent, &bare) == CVG_LOST_FIRST);
	CHECK(cvg_row_difference(&back, &live) == CVG_ROWS_EQUAL, "both have the row: values decide");
	live.state = written(none, "b", 30);
	CHECK(cvg_row_difference(&bare, &live) == CVG_ROWS_IN_FLIGHT, "b:30 is on its way");

	/* nobody is asked */
	CHECK(cvg_row_repair_actions(CVG_LOST_FIRST, &absent, &live, CVG_KEEP_PROVEN) ==
		  CVG_REPAIR_RELOG_THERE);
	CHECK(cvg_row_repair_actions(CVG_LOST_SECOND, &dead, &live, CVG_KEEP_PROVEN) ==
			  CVG_REPAIR_RELOG_HERE,
		  "a delete was lost");
	CHECK(cvg_row_repair_actions(CVG_LOST_SECOND, &back, &dead, CVG_KEEP_PROVEN) == 0,
		  "nothing automatic undoes a delete");
	CHECK(cvg_row_repair_actions(CVG_LOST_FIRST, &dead, &bare, CVG_KEEP_PROVEN) == 0);
	CHECK(cvg_row_repair_actions(CVG_LOST_SECOND, &bare, &absent, CVG_KEEP_PROVEN) == 0,
		  "nobody knows");
	CHECK(cvg_row_repair_actions(CVG_GONE, &live, &absent, CVG_KEEP_PROVEN) == 0);

	/* somebody asks for what is known: his own rows are sent, but not over a delete */
	CHECK(cvg_row_repair_actions(CVG_LOST_SECOND, &bare, &absent, CVG_KEEP_KNOWN) ==
		  CVG_REPAIR_WRITE);
	CHECK(cvg_row_repair_actions(CVG_LOST_SECOND, &bare, &dead, CVG_KEEP_KNOWN) == 0);
	CHECK(cvg_row_repair_actions(CVG_LOST_FIRST, &absent, &bare, CVG_KEEP_KNOWN) ==
		  CVG_REPAIR_ON_PEER);
	CHECK(cvg_row_repair_actions(CVG_DIFFERS_CONTENT, &live, &live, CVG_KEEP_KNOWN) == 0);

	/* or for one side */
	CHECK(cvg_row_repair_actions(CVG_LOST_SECOND, &dead, &live, CVG_KEEP_HERE) ==
		  CVG_REPAIR_RELOG_HERE);
	CHECK(cvg_row_repair_actions(CVG_LOST_SECOND, &dead, &live, CVG_KEEP_THERE) ==
			  (CVG_REPAIR_TAKE | CVG_REPAIR_WRITE),
		  "the row comes back");
	CHECK(cvg_row_repair_actions(CVG_LOST_FIRST, &absent, &live, CVG_KEEP_HERE) ==
			  CVG_REPAIR_BURY,
		  "the row goes");
	CHECK(cvg_row_repair_actions(CVG_LOST_FIRST, &absent, &live, CVG_KEEP_THERE) ==
		  CVG_REPAIR_RELOG_THERE);
	CHECK(cvg_row_repair_actions(CVG_LOST_SECOND, &back, &dead, CVG_KEEP_HERE) == CVG_REPAIR_WRITE);
	CHECK(cvg_row_repair_actions(CVG_LOST_SECOND, &back, &dead, CVG_KEEP_THERE) ==
		  CVG_REPAIR_DELETE);
	CHECK(cvg_row_repair_actions(CVG_LOST_FIRST, &live, &live, CVG_KEEP_HERE) == CVG_REPAIR_WRITE,
		  "over what was lost here");
	CHECK(cvg_row_repair_actions(CVG_GONE, &live, &absent, CVG_KEEP_THERE) == CVG_REPAIR_DELETE);
	CHECK(cvg_row_repair_actions(CVG_DIFFERS_CONTENT, &live, &live, CVG_KEEP_THERE) ==
		  (CVG_REPAIR_TAKE | CVG_REPAIR_WRITE));

	/* a row beside its tombstone was put back by somebody, or else by damage */
	CHECK(cvg_row_repair_actions(CVG_LOST_SECOND, &back, &dead, CVG_KEEP_KNOWN) ==
		  CVG_REPAIR_WRITE);
	CHECK(!cvg_row_is_vote(CVG_DIFFERS_CONTENT, &live, &live), "nobody vouches for the table");
	back.vouches = dead.vouches = bare.vouches = live.vouches = absent.vouches = true;
	CHECK(cvg_row_repair_actions(CVG_LOST_SECOND, &back, &dead, CVG_KEEP_KNOWN) == CVG_REPAIR_TAKE);
	CHECK(cvg_row_repair_actions(CVG_LOST_FIRST, &dead, &bare, CVG_KEEP_KNOWN) == CVG_REPAIR_BURY);

	/* votes */
	CHECK(cvg_row_is_vote(CVG_DIFFERS_CONTENT, &live, &live) &&
		  cvg_row_is_vote(CVG_GONE, &absent, &live) &&
		  cvg_row_is_vote(CVG_LOST_SECOND, &back, &dead));
	CHECK(!cvg_row_is_vote(CVG_GONE, &dead, &live), "no vote undoes a delete");
	CHECK(!cvg_row_is_vote(CVG_DIFFERS_CONTENT, &live, &bare), "a row without a state has none");
	CHECK(!cvg_row_is_vote(CVG_DIFFERS_CONTENT, &bare, &live) &&
		  !cvg_row_is_vote(CVG_LOST_SECOND, &bare, &absent), "nor is it outvoted");
	CHECK(cvg_row_is_missing(&absent, &live) && !cvg_row_is_missing(&dead, &live) &&
		  !cvg_row_is_missing(&bare, &live) && !cvg_row_is_missing(&absent, &bare));
	CHECK(!cvg_votes_decide(1, 2) && cvg_votes_decide(2, 3) && !cvg_votes_decide(2, 4));
	CHECK(cvg_may_be_accident(100, 100) && !cvg_may_be_accident(101, 400) &&
		  !cvg_may_be_accident(1001, 1000000));
}

static void
test_sums(void)
{
	CvgSums    *one = palloc0(sizeof(CvgSums));
	CvgSums    *other = palloc0(sizeof(CvgSums));
	int			leaf;

	for (int i = 0; i < 1000; i++)
	{
		cvg_sums_add(one, cvg_slice(&i, sizeof(i)), (uint64) i * 7);
		leaf = 999 - i;
		cvg_sums_add(other, cvg_slice(&leaf, sizeof(leaf)), (uint64) leaf * 7);
	}
	CHECK(memcmp(one, other, sizeof(CvgSums)) == 0, "whatever the order");
	leaf = 5;
	cvg_sums_add(one, cvg_slice(&leaf, sizeof(leaf)), 1);
	leaf = cvg_sums_leaf(cvg_slice(&leaf, sizeof(leaf)));
	CHECK(one->leaves[leaf] == other->leaves[leaf] + 1);
	CHECK(cvg_sums_total(one) == cvg_sums_total(other) + 1);
	for (int i = 0; i < CVG_SUM_GROUPS; i++)
		CHECK(cvg_sums_group(one, i) == cvg_sums_group(other, i) + (i == leaf / CVG_SUM_SPREAD));
	pfree(one);
	pfree(other);
}

static void
test_requests(void)
{
	int			numbers[] = {0, 7, CVG_SUM_LEAVES - 1};
	CvgSlice	keys[] = {{(const uint8 *) "k", 1}, {(const uint8 *) "key", 3}};
	CvgSumsRequest req =
		{CVG_SUMS_ROWS, cvg_slice_cstring("public"), cvg_slice_cstring("t"), 3, numbers, NULL};
	CvgSumsRequest back;
	CvgBuf	   *buf = keep();

	cvg_sums_request_encode(&req, buf);
	CHECK(cvg_sums_request_decode(cvg_buf_slice(buf), &back, NULL) == CVG_OK && back.n == 3 &&
		  memcmp(back.numbers, numbers, sizeof(numbers)) == 0);
	pfree(back.numbers);
	numbers[1] = CVG_SUM_LEAVES;
	cvg_buf_reset(buf);
	cvg_sums_request_encode(&req, buf);
	CHECK(cvg_sums_request_decode(cvg_buf_slice(buf), &back, NULL) != CVG_OK,
		  "there is no such leaf");
	pfree(back.numbers);
	req.what = CVG_SUMS_KEYS;
	req.keys = keys;
	req.n = 2;
	cvg_buf_reset(buf);
	cvg_sums_request_encode(&req, buf);
	CHECK(cvg_sums_request_decode(cvg_buf_slice(buf), &back, NULL) == CVG_OK &&
		  cvg_slice_eq(back.keys[1], keys[1]));
	pfree(back.keys);
	for (size_t len = 0; len < buf->len; len++)
	{
		CHECK(cvg_sums_request_decode(cvg_slice(buf->data, len), &back, NULL) != CVG_OK,
			  "%zu bytes", len);
		if (back.keys != NULL)
			pfree(back.keys);
	}
}

int
main(void)
{
	test_difference();
	test_mend();
	test_sums();
	test_requests();
	while (nkept > 0)
		cvg_buf_free(&kept[--nkept]);
	return unit_done();
}
