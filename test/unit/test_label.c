/*
 * The text of labels, how those of several parents combine, and what they let a branch do.
 */
#include "unit.h"
#include "core/log/label.h"
#include "core/log/subset.h"

/* Buffers belong to a memory context in the server. */
const char *__asan_default_options(void);
const char *
__asan_default_options(void)
{
	return "detect_leaks=0";
}

static CvgLabel
parse(const char *text)
{
	return cvg_label_parse(cvg_slice_cstring(text));
}

static bool
prints_as(CvgLabel label, const char *text)
{
	CvgBuf		out = cvg_new_buf();

	cvg_label_put(&out, label);
	return cvg_slice_eq(cvg_buf_slice(&out), cvg_slice_cstring(text));
}

static void
test_text(void)
{
	static const char *const elements[][2] = {
		{"7", "7"}, {"-1", "-1"}, {"", "\"\""}, {"NULL", "\"NULL\""}, {"nuLl", "\"nuLl\""},
		{"nulls", "nulls"}, {"a,b", "\"a,b\""}, {"a b", "\"a b\""}, {"a\vb", "\"a\vb\""},
		{"{", "\"{\""}, {"}", "\"}\""}, {"\"", "\"\\\"\""}, {"\\", "\"\\\\\""}, {"o'k", "o'k"}
	};
	static const char *const invalid[] = {
		"", "7", "{", "{7", "{7} ", "{ 7}", "{\"7\"}", "{null}", "{NULL,}", "{7,NULL}", "{7,}",
		"{,7}", "{,}", "{7,8,9}", "{{7}}", "{7}}", "{\"a b}", "{\"a b\"c}", "{\"a\\ b\"}",
		"{\"\\\"}", "{\"}", "{a\\b}", "[1:1]={7}"
	};

	for (int i = 0; i < lengthof(elements); i++)
	{
		const char *text = psprintf("{%s,%s}", elements[i][1], elements[i][1]);
		CvgLabel	label = parse(text);
		CvgBuf		out = cvg_new_buf();

		cvg_label_put_element(&out, cvg_slice_cstring(elements[i][0]));
		CHECK(cvg_slice_eq(label.owner, cvg_buf_slice(&out)) &&
			  cvg_slice_eq(label.reader, label.owner) && prints_as(label, text), "%s", text);
	}
	for (int i = 0; i < lengthof(invalid); i++)
		CHECK(parse(invalid[i]).kind == CVG_LABEL_INVALID, "%s is nobody's", invalid[i]);
	CHECK(parse("{}").kind == CVG_LABEL_OFFICES && parse("{NULL}").kind == CVG_LABEL_NULL,
		  "two labels have no owner");
}

static void
test_combine(void)
{
	static const char *const cases[][3] = {
		{"{7}", "{7}", "{7}"}, {"{7}", "{8}", "{}"}, {"{7}", "{}", "{}"}, {"{7}", "x", "{}"},
		{"{7,9}", "{7,9}", "{7,9}"}, {"{7,9}", "{7,8}", "{7}"}, {"{7,9}", "{7}", "{7}"},
		{"{7,9}", "{9,7}", "{}"}, {"{NULL}", "{7,9}", "{7,9}"}, {"{NULL}", "{NULL}", "{NULL}"},
		{"{NULL}", "{}", "{}"}, {"{NULL}", "x", "{}"}, {"{NULL,9}", "{NULL}", "{NULL,9}"},
		{"{NULL,9}", "{NULL,9}", "{NULL,9}"}, {"{NULL,9}", "{NULL,8}", "{}"},
		{"{NULL,9}", "{9}", "{}"}, {"{NULL,9}", "{}", "{}"}
	};

	for (int i = 0; i < lengthof(cases); i++)
	{
		CvgLabel	a = parse(cases[i][0]);
		CvgLabel	b = parse(cases[i][1]);

		CHECK(prints_as(cvg_label_combine(a, b), cases[i][2]) &&
			  prints_as(cvg_label_combine(b, a), cases[i][2]), "%s and %s", cases[i][0],
			  cases[i][1]);
	}
}

static void
test_follows(void)
{
	/* a child, its parent before the move, its other parents, all parents now, and the answer */
	static const char *const cases[][5] = {
		{"{7}", "{7,9}", "{NULL}", "{8}", "yes"}, {"{7}", "{7}", "{7}", "{}", "yes"},
		{"{}", "{7}", "{8}", "{8}", "yes"}, {"{7}", "{NULL}", "{7}", "{}", "yes"},
		{"{NULL}", "{NULL}", "{7}", "{7}", "yes"}, {"{7}", "{8}", "{NULL}", "{7,9}", "yes"},
		{"{7}", "{8}", "{NULL}", "{9}", "no"}, {"{7}", "{8}", "{NULL}", "{}", "no"},
		{"{7}", "{8}", "{7}", "{}", "no"}, {"{7}", "{NULL}", "{NULL}", "{}", "no"}
	};

	for (int i = 0; i < lengthof(cases); i++)
		CHECK(cvg_label_follows(parse(cases[i][0]), parse(cases[i][1]), parse(cases[i][2]),
								parse(cases[i][3])) == (cases[i][4][0] == 'y'), "case %d", i);
}

static void
test_rights(void)
{
	static const struct
	{
		const char *label;
		CvgNulls	nulls;
		bool		has_reader;
		bool		reads;
		bool		writes;
	}			cases[] = {
		{"{7}", CVG_NULLS_NONE, false, true, true},
		{"{8}", CVG_NULLS_WRITE, true, false, false},
		{"7", CVG_NULLS_WRITE, true, false, false},
		{"{07}", CVG_NULLS_WRITE, true, false, false},
		{"{}", CVG_NULLS_WRITE, true, false, false},
		{"{7,8}", CVG_NULLS_NONE, true, true, true},
		{"{7,8}", CVG_NULLS_NONE, false, true, false},
		{"{8,7}", CVG_NULLS_NONE, true, true, false},
		{"{8,7}", CVG_NULLS_NONE, false, false, false},
		{"{NULL,7}", CVG_NULLS_WRITE, true, true, false},
		{"{NULL,7}", CVG_NULLS_WRITE, false, false, false},
		{"{NULL,8}", CVG_NULLS_WRITE, true, false, false},
		{"{NULL}", CVG_NULLS_NONE, true, false, false},
		{"{NULL}", CVG_NULLS_OWN, true, false, false},
		{"{NULL}", CVG_NULLS_READ, true, true, false},
		{"{NULL}", CVG_NULLS_WRITE, true, true, true}
	};
	CvgSlice	value = cvg_slice_cstring("7");

	for (int i = 0; i < lengthof(cases); i++)
	{
		CvgRule		rule = {CVG_REACH_OWN, CVG_REACH_OWN, true, 1, CVG_SPLIT_LABEL, {1, &value},
		.nulls = cases[i].nulls,.has_reader = cases[i].has_reader};
		CvgRule		trusting = cvg_rule_trusting(rule);
		CvgBuf		key = cvg_new_buf();

		cvg_put_value(&key, CVG_VALUE_BINARY, (const uint8 *) cases[i].label,
					  strlen(cases[i].label));
		CHECK(cvg_rule_reads(&rule, cvg_buf_slice(&key)) == cases[i].reads, "case %d reads", i);
		CHECK(cvg_rule_writes(&rule, cvg_buf_slice(&key)) == cases[i].writes, "case %d writes", i);
		CHECK(cvg_rule_writes(&trusting, cvg_buf_slice(&key)) == cases[i].reads,
			  "in case %d a named branch hands in what it reads", i);
	}
}

int
main(void)
{
	unit_start(unit_env_seed());
	test_text();
	test_combine();
	test_follows();
	test_rights();
	return unit_done();
}
