/*
 * What a branch is not sent: notes for offices, drafts, and the past of an opened table.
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

/* The tables of the entries below. */
enum
{
	ROWS,
	NOTES,
	COMMANDS
};

/*
 * Append a change without columns to the row with this key.  It gets a write at a stamp, or none.
 */
static void
put_change(CvgBuf *out, int table, const char *id, CvgOp op, CvgSlice *state, CvgStamp stamp)
{
	CvgBuf		written = cvg_new_buf();
	CvgSlice	key = key_of(id);
	size_t		start;

	if (stamp != 0)
	{
		CHECK(cvg_rowstate_write_at(&(CvgLocalWrite) {op}, *state, cvg_slice_cstring("n0~a0"),
									stamp, &written) == CVG_OK,
			  "a state takes a write");
		*state = cvg_buf_slice(&written);
	}
	start = cvg_change_start(out, op, table, *state);
	cvg_put_bytes(out, key.data, key.len);
	cvg_change_columns(out, 0);
	cvg_change_finish(out, start);
}

/* Return how many of an entry's changes are kept.  With "since", its first note opens ROWS. */
static uint64
count_kept(const CvgBuf *changes, CvgStamp since)
{
	CvgSlice	ours = cvg_slice_cstring("converge");
	CvgDescriptor rows = {.nkeys = 1};
	CvgDescriptor notes = {.schema = ours,.table = cvg_slice_cstring("notes"),.nkeys = 1};
	CvgDescriptor commands = {.schema = ours,.table = cvg_slice_cstring("commands"),.nkeys = 1};
	CvgRule		rules[3] = {[ROWS] = {CVG_REACH_ALL},[COMMANDS] = {CVG_REACH_ALL}};
	CvgOpened	opened[3] = {{rules[ROWS], 1, {cvg_slice_cstring("n0~a0"), since}}};
	CvgStripper stripper = {rules, (const CvgDescriptor *[]) {&rows, &notes, &commands}, 3};
	CvgBuf		out = cvg_new_buf();

	cvg_survey_changes(&stripper, cvg_buf_slice(changes));
	cvg_survey_changes_end(&stripper);
	if (since != 0)
	{
		rules[ROWS].read = CVG_REACH_NONE;
		stripper.opened = opened;
	}
	cvg_strip(&stripper, cvg_buf_slice(changes), &out);
	return stripper.kept;
}

static void
test_opened(void)
{
	CvgBuf		changes = cvg_new_buf();

	put_change(&changes, ROWS, "before", CVG_OP_INSERT, &(CvgSlice) {0}, 100);
	put_change(&changes, NOTES, "n:0101", CVG_OP_INSERT, &(CvgSlice) {0}, 101);
	CHECK(count_kept(&changes, 100) == 0, "a change before an opening is removed");
	put_change(&changes, ROWS, "old", CVG_OP_INSERT, &(CvgSlice) {0}, 99);
	CHECK(count_kept(&changes, 100) == 0, "so is one to a row of an earlier transaction");
	put_change(&changes, ROWS, "new", CVG_OP_INSERT, &(CvgSlice) {0}, 102);
	CHECK(count_kept(&changes, 100) == 1, "a new row is kept");
}

static void
test_late_restatement(void)
{
	CvgBuf		changes = cvg_new_buf();
	CvgSlice	state = {0};

	put_change(&changes, ROWS, "row", CVG_OP_INSERT, &state, 100);
	put_change(&changes, ROWS, "row", CVG_OP_UPDATE, &state, 101);
	put_change(&changes, ROWS, "row", CVG_OP_INSERT, &state, 0);
	put_change(&changes, COMMANDS, "n:102", CVG_OP_INSERT, &(CvgSlice) {0}, 102);
	put_change(&changes, ROWS, "row", CVG_OP_UPDATE, &state, 103);
	put_change(&changes, ROWS, "row", CVG_OP_INSERT, &state, 0);
	put_change(&changes, ROWS, "row", CVG_OP_INSERT, &state, 0);
	CHECK(count_kept(&changes, 0) == 3, "a late restatement replaces all earlier versions");
}

int
main(void)
{
	unit_start(unit_env_seed());
	test_reads();
	test_strip();
	test_opened();
	test_late_restatement();
	return unit_done();
}
