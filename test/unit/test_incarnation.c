/*
 * Where the certain past of a former self ends, and what is made of the rest.
 */
#include "recode.h"
#include "core/log/entry.h"
#include "core/log/incarnation.h"

static void
test_certain(void)
{
	CHECK(cvg_past_certain(0, 0, 9, 0) == 0, "nobody has had anything");
	CHECK(cvg_past_certain(0, 4, 9, 0) == 4, "whoever has 4 has what there is below");
	CHECK(cvg_past_certain(5, 4, 9, 0) == 5, "the log was cut, everybody has 5");
	CHECK(cvg_past_certain(0, 4, 9, 20) == 4, "5 was written after nobody knows when");
	CHECK(cvg_past_certain(0, 12, 9, 20) == 9, "what was confirmed in this life is of this life");
	CHECK(cvg_past_certain(10, 4, 9, 20) == 10, "what is cut is gone");
	CHECK(cvg_past_certain(0, 8, 9, 7) == 6, "7 is another entry at a peer");
	CHECK(cvg_past_certain(0, 4, 9, 7) == 4, "and 5 and 6 may be");
}

static void
test_shared(void)
{
	CHECK(cvg_past_is_shared(true, 50, 50), "the same entry");
	CHECK(cvg_past_is_shared(true, 50, 0), "it has forgotten the stamp");
	CHECK(!cvg_past_is_shared(true, 50, 51), "another entry under the same number");
	CHECK(!cvg_past_is_shared(false, 0, 0), "there is none");
}

static void
test_claims(void)
{
	CHECK(cvg_past_claim(5, 5, 0) == 0, "as much as we have");
	CHECK(cvg_past_claim(6, 5, 0) == 6, "more than we have");
	CHECK(cvg_past_claim(6, 9, 6) == 6, "and it stays so when we write more");
	CHECK(cvg_past_claim(9, 5, 6) == 6 && cvg_past_claim(9, 5, 12) == 9, "the smallest counts");
}

static void
test_lives(void)
{
#define OTHER_LIFE(a, b) cvg_is_other_life(cvg_slice_cstring(a), cvg_slice_cstring(b))
	CHECK(OTHER_LIFE("n", "n~ab") && OTHER_LIFE("n~ab", "n") && OTHER_LIFE("n~ab", "n~cd"), "one node");
	CHECK(!OTHER_LIFE("n~ab", "n~ab") && !OTHER_LIFE("n", "n"), "the same life");
	CHECK(!OTHER_LIFE("n", "n1") && !OTHER_LIFE("n1~ab", "n"), "two nodes");
}

/* ---- an id that is taken back ---- */

static void
test_done(void)
{
	CvgFormerSelf former = {cvg_slice_cstring("n~ab"), 7, 9, 50, false};

	CHECK(cvg_former_is_done(&former, 51, PG_INT64_MAX), "nothing is left of it");
	CHECK(!cvg_former_is_done(&former, 50, PG_INT64_MAX), "it may be only away");
	CHECK(cvg_former_is_done(&former, 51, 7) && !cvg_former_is_done(&former, 51, 6), "entries with its numbers move");
	former.in_log = true;
	CHECK(!cvg_former_is_done(&former, 51, PG_INT64_MAX), "somebody may want its entries");
	former.in_log = false;
	former.moved_seq = PG_INT64_MAX;
	CHECK(!cvg_former_is_done(&former, 51, PG_INT64_MAX), "it had lost its past");
}

static CvgSlice
clock_of(CvgBuf *buf, int n, const char *other, int64 seq)
{
	CvgClockEntry entries[] = {
		{cvg_slice_cstring("m"), 30}, {cvg_slice_cstring("n"), 4}, {cvg_slice_cstring("n~ab"), n},
		{cvg_slice_cstring(other), seq}
	};

	cvg_buf_reset(buf);
	CHECK(cvg_vclock_from_entries(entries, lengthof(entries), buf) == CVG_OK);
	return cvg_buf_slice(buf);
}

static void
test_done_at(void)
{
	CvgFormerSelf former = {cvg_slice_cstring("n~ab"), 7, 0, 50, false};
	CvgSlice	latest = cvg_slice_cstring("n~cd");
	CvgBuf		a;
	CvgBuf		b;

	cvg_buf_init(&a);
	cvg_buf_init(&b);
#define DONE(n, other, seq) \
	cvg_former_is_done_at(&former, latest, clock_of(&a, n, other, seq), clock_of(&b, 7, "n~cd", 20))
	CHECK(DONE(7, "n~cd", 20), "a member has what we have");
	CHECK(DONE(7, "n~cd", 25), "or more of the life that ends");
	CHECK(!DONE(6, "n~cd", 20), "it lacks an entry");
	CHECK(!DONE(8, "n~cd", 20), "it has one that we do not know");
	CHECK(!DONE(7, "n~ef", 1), "it knows a life that we do not know");
	CHECK(!DONE(7, "o", 1), "or another node");
	cvg_buf_free(&a);
	cvg_buf_free(&b);
}

/* ---- entries that move ---- */

typedef struct Have
{
	const char *id;
	int64		seq;
	CvgStamp	stamp;
} Have;

static bool
has_entry(CvgSlice origin, int64 seq, CvgStamp stamp, void *arg)
{
	Have	   *have = arg;

	return cvg_slice_eq(origin, cvg_slice_cstring(have->id)) && seq == have->seq &&
		stamp == have->stamp;
}

static bool
is_known(const CvgEntryHeader *header, CvgSlice sealed, const char *id, int64 seq, CvgStamp of)
{
	Have		have = {id, seq, of};
	CvgBody		body;

	CHECK(cvg_sealed_body_decode(header, sealed, &body, NULL) == CVG_OK);
	return cvg_moved_is_known(&body, header->stamp, has_entry, &have);
}

/* A body that depends on one more entry, and is otherwise as it was. */
static void
test_moved_body(void)
{
	CvgBody		body = {0};
	CvgBody		after;
	CvgBuf		sealed;
	CvgBuf		out;
	CvgBuf		twice;
	CvgEntryHeader b = {cvg_slice_cstring("b"), 8, 6, 5};
	CvgEntryHeader b1 = {cvg_slice_cstring("b~1"), 8, 6, 5};
	CvgEntryHeader b2 = {cvg_slice_cstring("b~2"), 8, 6, 5};

	cvg_buf_init(&sealed);
	cvg_buf_init(&out);
	cvg_buf_init(&twice);
	body.horizon_lag = 77;
	cvg_body_encode(&body, NULL, &sealed);
	cvg_body_seal(&sealed, &b);
	CHECK(!is_known(&b, cvg_buf_slice(&sealed), "b", 8, 5), "it had no other number");

	CHECK(cvg_sealed_body_move(&b, cvg_buf_slice(&sealed), b1.origin, true, 7, &out) == CVG_OK);
	CHECK(cvg_sealed_body_decode(&b1, cvg_buf_slice(&out), &after, NULL) == CVG_OK);
	CHECK(cvg_vclock_get(after.deps, b.origin) == 7 && cvg_vclock_count(after.deps) == 1);
	CHECK(cvg_vclock_get(after.moved, b.origin) == 8 && cvg_vclock_count(after.moved) == 1);
	CHECK(after.horizon_lag == 77 && after.nchanges == 0);
	CHECK(is_known(&b1, cvg_buf_slice(&out), "b", 8, 5), "applied under its former number");
	CHECK(!is_known(&b1, cvg_buf_slice(&out), "b", 8, 6), "that was another entry");
	CHECK(!is_known(&b1, cvg_buf_slice(&out), "b", 7, 5), "that one came before it");
	CHECK(cvg_sealed_body_decode(&b, cvg_buf_slice(&out), &after, NULL) == CVG_E_CHECKSUM,
		  "it is not the former one's any more");

	CHECK(cvg_sealed_body_move(&b1, cvg_buf_slice(&out), b2.origin, true, 0, &twice) == CVG_OK);
	CHECK(cvg_sealed_body_decode(&b2, cvg_buf_slice(&twice), &after, NULL) == CVG_OK);
	CHECK(cvg_vclock_count(after.deps) == 1 && cvg_vclock_count(after.moved) == 2, "moved again");
	CHECK(is_known(&b2, cvg_buf_slice(&twice), "b", 8, 5) && is_known(&b2, cvg_buf_slice(&twice), "b~1", 8, 5));

	cvg_buf_reset(&twice);
	CHECK(cvg_sealed_body_move(&b, cvg_buf_slice(&sealed), b.origin, false, 0, &twice) == CVG_OK);
	CHECK(cvg_slice_eq(cvg_buf_slice(&twice), cvg_buf_slice(&sealed)), "neither");

	cvg_buf_reset(&out);
	b.stamp++;
	CHECK(cvg_sealed_body_move(&b, cvg_buf_slice(&sealed), b1.origin, true, 0, &out) != CVG_OK, "not its head");
	b.stamp--;
	sealed.data[0] ^= 1;
	CHECK(cvg_sealed_body_move(&b, cvg_buf_slice(&sealed), b1.origin, true, 0, &out) != CVG_OK, "damage is noticed");
	CHECK(out.len == 0);
	cvg_buf_free(&sealed);
	cvg_buf_free(&out);
	cvg_buf_free(&twice);
}

static void
test_brought(void)
{
	CHECK(cvg_past_brought(9, 0) == 9);
	CHECK(cvg_past_brought(9, true) > 1000000, "nobody has what was written since");
}

int
main(void)
{
	unit_start(unit_env_seed());
	test_certain();
	test_shared();
	test_claims();
	test_lives();
	test_done();
	test_done_at();
	test_moved_body();
	test_brought();
	return unit_done();
}
