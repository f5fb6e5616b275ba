/*
 * Notes that only offices get are removed from what a branch is sent.
 */
#include "unit.h"
#include "core/log/stripper.h"

/* Buffers belong to a memory context in the server. */
const char *__asan_default_options(void);
const char *
__asan_default_options(void)
{
	return "detect_leaks=0";
}

static CvgSlice
key_of(const char *id)
{
	CvgBuf		key = cvg_new_buf();

	cvg_put_value(&key, CVG_VALUE_BINARY, (const uint8 *) id, strlen(id));
	return cvg_buf_slice(&key);
}

/* Append a change of the first table, with no state and only this key. */
static void
put_note(CvgBuf *out, const char *id)
{
	CvgSlice	key = key_of(id);

	cvg_put_varint(out, 2 + key.len);
	cvg_put_varint(out, 0);
	cvg_put_varint(out, 0);
	cvg_put_bytes(out, key.data, key.len);
}

static void
test_reads(void)
{
	CvgRule		notes = {.read = CVG_REACH_ALL,.withholds = true};
	CvgRule		other = {.read = CVG_REACH_ALL};

	CHECK(cvg_rule_reads(&notes, key_of("n0~a0:1000")), "an ordinary note is read");
	CHECK(!cvg_rule_reads(&notes, key_of("n0~a0:01000")), "a marked one is not");
	CHECK(!cvg_rule_reads(&notes, cvg_slice(key_of("n:1").data, 2)), "nor is a damaged key");
	CHECK(cvg_rule_reads(&other, key_of("n:01000")), "the mark means nothing in other tables");
	CHECK(!cvg_rule_reads_all(&notes) && cvg_rule_reads_all(&other), "notes take no shortcut");
}

static void
test_strip(void)
{
	CvgRule		notes = {.read = CVG_REACH_ALL,.withholds = true};
	CvgDescriptor desc = {.nkeys = 1};
	CvgBuf		all = cvg_new_buf();
	CvgBuf		kept = cvg_new_buf();

	put_note(&all, "n:100");
	put_note(&all, "n:0101");
	put_note(&all, "n:102");
	put_note(&kept, "n:100");
	put_note(&kept, "n:102");
	for (size_t cut = 0; cut <= all.len; cut++)
	{
		CvgStripper stripper = {&notes, (const CvgDescriptor *[]) {&desc}, 1};
		CvgBuf		out = cvg_new_buf();

		cvg_strip(&stripper, cvg_slice(all.data, cut), &out);
		cvg_strip(&stripper, cvg_slice(all.data + cut, all.len - cut), &out);
		CHECK(stripper.kept == 2 && cvg_slice_eq(cvg_buf_slice(&out), cvg_buf_slice(&kept)),
			  "only the marked note is removed, wherever a part ends");
	}
}

int
main(void)
{
	unit_start(unit_env_seed());
	test_reads();
	test_strip();
	return unit_done();
}
