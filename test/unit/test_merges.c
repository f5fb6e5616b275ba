/*
 * What two concurrent saves of a set, document, list or text give, and whether that is reported.
 * Both nodes must find the same, whether they get a whole row or a brief.  test/sim/merges.c has
 * the long histories.
 */
#include "unit.h"

#include "merged_row.h"

/* Values are written as content_from() reads them. */
typedef struct Case
{
	const char *base;			/* NULL if both nodes insert the row */
	const char *earlier;
	const char *later;
	const char *result;
	bool		is_reported;
} Case;

static const Case sets[] = {
	{"a|b", "a", "a|b|c", "a|c"},
	{"a", "a|b", "a|b", "a|b"},
	{"a|b", "a", "b", ""},
	{NULL, "a", "b", "a|b"},
	{"a", "a|b", NULL, NULL, true},
};

static const Case documents[] = {
	{"a=1|b=1", "a=2|b=1", "a=1|b=2", "a=2|b=2"},
	{"a=1", "a=2", "a=3", "a=3", true},
	{"a=1|b=1", "a=2|b=1", "b=1", "b=1", true},
	{"a=1|b=1", "b=1", "a=2|b=1", "a=2|b=1", true},
	{"", "p|>a=1", "p|>b=1", "p|>a=1|>b=1"},
	{"items|>pen=1|>ink=1", "items|>pen=1", "items|>ink=1", "items"},
	{"line|>n=1|>price=5", "", "line|>n=2|>price=5", "", true},
	{"p|>q|>>a=1", "p|>q|>>a=1|>>b=1", "", "p|>q|>>b=1", true},
	{"p|>a=1", "", "p|>a=1|>b", "p|>b", true},
	{"p|>a=1", "p|>a=1|>b=1", "p=0", "p=0", true},
};

static const Case lists[] = {
	{"a", "a|b", "a|b", "a|b|b"},
	{"a|b", "a|x", "a|y", "a|x|y", true},
	{"a|b", "a|x", "a|x", "a|x"},
	{"d|c|b|a", "a|b|c|d", "a|b|c|d", "a|b|c|d"},
	{"a|b|c|d|e", "b|c|a|d|e", "b|c|d|e|a", "b|c|d|e|a"},
	{"a|b|c|d", "b|c|d", "b|c|a|d", "b|c|d"},
	{"a|b|c|d", "b|c|d", "b|c|d|a", "b|c|d|a", true},
	{"70|72|71", "72|71|70", "72|71|75", "72|71|70|75", true},
	{"70|72|71", "72|71|70", "72|71|70", "72|71|70", true},
	{"70|72|71", "72|71|70", "80|81|82", "80|81|82", true},
	{"1|2|3|4|5", "3|4|5|2|1", "3|4|5|7|8", "3|4|5|2|1|7|8", true},
	{"a|b|c|d|e", "e|d|c|b|a", "a|e", "e|a"},
	{"a|b|c", "", "c|b|a", ""},
	{"a|b|c|d", "b|c|d|a", "a|b|x|c|d", "b|x|c|d|a"},
	{NULL, "a", "b", "a|b"},
	{NULL, "a|b", "a|b", "a|b"},
	{NULL, "a|b", "a|b|c", "a|b|a|b|c", true},
	{"a|b|c", "b|c|a", "A|b|c", "b|c|A"},
	{"0|0|0", "1|0|0", "0|1|0", "1|1|0"},
	{"0|1|0|0|0", "1|1|1|0|0", "0|1|0|1|0", "1|1|1|1|0"},
	{"-|-|-|-|-", "Ann|-|Cy|-|-|more", "-|-|-|Bob|-", "Ann|-|Cy|Bob|-|more"},
};

static const Case texts[] = {
	/* equal changes */
	{"Do sign the form.", "Do not sign the forms.", "Do not sign the forms.",
	 "Do not sign the forms."},
	{"a|b|c", "a|new|b|c|end", "top|a|new|b|c", "top|a|new|b|c|end"},
	{"Open on Monday|Ring once|", "Open on Friday\r|Ring once\r|", "Open on Monday\r|Ring twice\r|",
	 "Open on Friday\r|Ring twice\r|"},

	/* lines that move, or are split, joined or removed */
	{"[ ] milk|[ ] eggs|[ ] tea", "[ ] milk|[x] eggs|[ ] tea", "[ ] eggs|[ ] tea|[ ] rice",
	 "[x] eggs|[ ] tea|[ ] rice"},
	{"It costs 20 euros.|b|c", "It costs 25 euros.|b|c", "b|c|It costs 20 euros.",
	 "b|c|It costs 25 euros."},
	{"We open at nine. We close at five.", "We open at nine.||We close at five.",
	 "We open at ten. We close at six.", "We open at ten.||We close at six."},
	{"We open at nine and|close at five.", "We open at nine and close at five.",
	 "We open at ten and|close at five.", "We open at ten and close at five."},
	{"a|It costs 20 euros.|c", "a|c", "a|It costs 25 euros.|c", "a|c", true},
	{"Pay 20 euros now|b|c", "Pay 20 euros|now|b|c", "b|c|Pay 20 euros now",
	 "b|c|Pay 20 euros|now"},
	{"A|a1|B|b1|b2", "B|b1|b2|A|a1", "A|a1|a2|B|b1|b2", "B|b1|b2|A|a1|a2"},

	/* lines that are replaced */
	{"70|72|71", "72|71|70", "80|81|82", "80|81|82", true},
	{"open|shut|jam|reset|open|", "open|open|shut|jam|reset|", "fire|open|shut|jam|reset|",
	 "fire|open|open|shut|jam|reset|", true},
	{"a|b|c", "some new words|b|c", "a|b|c|d", "some new words|b|c|d"},
	{"free|free|free|free", "Ann|free|free|free", "free|free|Bob|free", "Ann|free|Bob|free"},
	{"a|b|c|d", "one|two|c|d", "a|two|three|d", "one|two|three|d"},
	{"a|b|c|d", "one|c|d", "a|two|d", "one|two|d", true},
	{"a|red small cheap", "a|blue large cheap", "a|red small dear", "a|blue large dear", true},
	{"Pay 20 euros to Bo|b", "PAY 20 EUROS to BO|b", "Pay 25 euros to Bo|b",
	 "PAY 25 EUROS to BO|b"},
	{"[ ] milk|b", "[ ] rice|b", "[x] milk|b", "[ ] rice|b", true},
	{"[ ] call Ann|b", "[ ] call Bob|b", "[x] call Ann|b", "[x] call Bob|b", true},
	{"Leeds|b", "York|b", "Leeds, Yorkshire|b", "York, Yorkshire|b", true},
	{"Leeds\r|b", "Leeds, UK\r|b", "Bad Tölz\r|\r|b", "Bad Tölz, UK\r|\r|b", true},
	{"It is|broken.|b", "All|works|now.|b", "Hall: It is|broken. Call Bo.|b",
	 "Hall: All|works|now. Call Bo.|b", true},

	/* words that meet */
	{"Owner: Ann|b", "Owner: Bob|b", "New Owner: Ann|b", "New Owner: Bob|b"},
	{"Grüße: 晴れ|b", "Grüße: 雨|b", "Viele Grüße: 晴れ|b", "Viele Grüße: 雨|b"},
	{"OPEN: milk|b", "OPEN: rice|b", "DONE: milk|b", "DONE: rice|b", true},
	{"[ ] call: Ann|b", "[ ] call: Bob|b", "[x] call: Ann|b", "[x] call: Bob|b", true},
	{"Do sign it", "Do not sign it", "Do not send it", "Do not not send it", true},
	{"Pay 100 euros", "Pay 120 euros", "Pay 150 euros", "Pay 150 euros", true},
	{"Pay 100 euros", "Pay 120 euros", "Pay 150 dollars", "Pay 150 dollars", true},
	{"Price: ", "Price: 120", "Price: 150", "Price: 120150", true},
	{"On 2027-01-15", "On 2027-01-30", "On 2027-02-15", "On 2027-02-15", true},
	{"", "first ", "second ", "first second "},
	{"今天喝茶", "明天喝茶", "今天喝水", "明天喝水", true},

	/* whole values */
	{NULL, "Call the roofer.", "", "Call the roofer."},
	{NULL, "Same", "Same", "Same"},
	{NULL, "Mine", "Yours", "Yours", true},
	{"Gone", NULL, "Gone soon", NULL, true},
};

static void
check_case(const Case *c)
{
	Row			base = c->base != NULL ? row_saved((Row) {0}, "a", 1, c->base) : (Row) {0};
	Row			rows[] = {row_saved(base, "a", 2, c->earlier), row_saved(base, "b", 3, c->later)};
	CvgContent	right = c->result != NULL ? content_from(c->result) : null_content();
	CvgSlice	state = row_merged(rows[0], rows[1], 0, false).row.state;

	/* each side merges the other's row, its brief with the value, and its brief without */
	for (int way = 0; way < (c->base != NULL ? 6 : 2); way++)
	{
		Row			other = rows[1 - way % 2];
		Merged		m = row_merged(rows[way % 2],
								   way < 2 ? other : row_change(base, other, way >= 4), 0, true);
		CvgSlice	got = in_fixed_order(&row_memory, m.row.content.bytes);

		CHECK(cvg_slice_eq(got, in_fixed_order(&row_memory, right.bytes)) &&
				  m.row.content.is_opaque == right.is_opaque,
			  "\"%s\" and \"%s\" give \"%.*s\"", c->earlier, c->later, (int) got.len, got.data);
		CHECK(m.is_reported == c->is_reported, "\"%s\" and \"%s\", way %d", c->earlier, c->later,
			  way);
		CHECK(cvg_slice_eq(m.row.state, state), "\"%s\" and \"%s\", way %d", c->earlier, c->later,
			  way);
	}
	cvg_arena_free(&row_memory);
}

/* A node inserts NULL, and then hears of an earlier insert of the key, and of its delete. */
static void
check_null_stays(void)
{
	Row			first = row_saved((Row) {0}, "a", 1, "old=1");
	Row			gone = row_after(first, (CvgDot) {cvg_slice("a", 1), 2}, CVG_OP_DELETE, NULL,
								 first.content);
	Row			null = row_saved((Row) {0}, "b", 3, NULL);
	Row			both = row_merged(null, first, 0, false).row;

	CHECK(!both.content.is_opaque, "shape %d", row_shape);
	CHECK(row_merged(both, gone, 0, false).row.content.is_opaque, "shape %d", row_shape);
	CHECK(row_merged(gone, null, 0, false).row.content.is_opaque, "shape %d", row_shape);
}

/* Both nodes add a line, and one takes it back.  A retried save looks the same. */
static void
check_undone_twin(void)
{
	Row			base = row_saved((Row) {0}, "a", 1, "milk");
	Row			added = row_saved(base, "a", 2, "milk|eggs");
	Row			undone = row_saved(row_saved(base, "b", 3, "milk|eggs"), "b", 4, "milk");

	CHECK(row_merged(added, undone, 0, false).is_reported);
	CHECK(row_merged(undone, added, 0, false).is_reported);
	cvg_arena_free(&row_memory);
}

/* A row state with marks has a form that 0.9.0 rejects, so that it cannot misread them. */
static void
check_form_of_marks(void)
{
	Row			inserted = row_saved((Row) {0}, "a", 1, "a|b|c");
	Row			rows[] = {inserted, row_saved(inserted, "a", 2, "b|c|a")};

	for (int i = 0; i < (int) lengthof(rows); i++)
	{
		CvgCellView view;

		CHECK(cvg_rowstate_cell(rows[i].state, the_unit, &view));
		CHECK(view.facts.bytes.data[-1] == (i == 0 ? 0x20 : 0x60));
	}
	cvg_arena_free(&row_memory);
}

/* A late default row has the entry that the other node has moved, but does not add it again. */
static void
check_move_and_equal_insert(void)
{
	Row			moved = row_saved(row_saved((Row) {0}, "a", 1, "a|b|c"), "a", 2, "b|c|a");
	Row			late = row_saved((Row) {0}, "b", 3, "a|b|c");

	CHECK(!row_merged(moved, late, 0, false).is_reported);
	CHECK(!row_merged(late, moved, 0, false).is_reported);
	cvg_arena_free(&row_memory);
}

/* All of an insert was replaced.  An equal one is on record, and leaves nothing to review. */
static void
check_replaced_insert(const char *inserted, const char *replaced)
{
	Row			none = {0};
	Row			rows[] = {row_saved(row_saved(none, "a", 1, inserted), "a", 2, replaced),
						  row_saved(none, "b", 3, inserted)};

	for (int side = 0; side < 2; side++)
	{
		Merged		m = row_merged(rows[side], rows[1 - side], 0, false);

		CHECK(cvg_slice_eq(m.row.content.bytes, rows[0].content.bytes), "%s", inserted);
		CHECK(m.is_repeated && !m.is_reported, "%s", inserted);
	}
	cvg_arena_free(&row_memory);
}

/* A CvgSeenFn by which all nodes have the writes up to 4 of node b, and none of node a. */
static CvgSlice
only_b_is_seen(bool at_once)
{
	CvgBuf		clock = cvg_new_buf();

	(void) cvg_vclock_set((CvgSlice) {0}, cvg_slice_cstring("b"), 4, &clock);
	return kept_bytes(&clock);
}

/* A node that has seen both twins keeps nothing of its own that could be left over. */
static void
check_own_twin(void)
{
	Row			base = row_saved((Row) {0}, "a", 1, "x|");
	Row			a = row_saved(base, "a", 2, "x|write to Ann|");
	Row			b = row_saved(row_saved(base, "b", 3, "x|write to Ann|"), "b", 4, "x|write 2 Ann|");
	CvgContent	added = content_from("x|write 2 Ann|Take it|");

	a = row_written(row_merged(a, b, 0, false).row, (CvgDot) {cvg_slice_cstring("a"), 5},
					(CvgFactWrite) {CVG_FACTS_UPDATE, .seen = only_b_is_seen}, added);
	a = row_merged(a, row_saved(b, "b", 6, "x|"), 0, false).row;
	CHECK(cvg_slice_eq(a.content.bytes, content_from("x|Take it|").bytes), "%.*s",
		  (int) a.content.bytes.len, a.content.bytes.data);
	cvg_arena_free(&row_memory);
}

/* Return a list with an entry for each of these letters. */
static const char *
list_of(const char *letters)
{
	char	   *list = cvg_arena_bytes(&row_memory, 2 * strlen(letters));

	for (int i = 0; letters[i] != '\0'; i++)
	{
		list[2 * i] = letters[i];
		list[2 * i + 1] = letters[i + 1] != '\0' ? '|' : '\0';
	}
	return list;
}

/* Two nodes each add a reading to the last five, at the front or at the end. */
static void
check_readings(const char *last, const char *added, bool at_front)
{
	Row			base = row_saved((Row) {0}, "a", 1, list_of(last));
	const char *kept = at_front ? last : last + 1;
	Row			rows[2];
	Merged		merged;
	int			lacking[3] = {0};

	for (int i = 0; i < 2; i++)
	{
		char		saved[6];

		snprintf(saved, sizeof(saved), "%.*s%.4s%.*s", at_front, added + i, kept, !at_front,
				 added + i);

		/* nothing shows such a save, or tells it from the same correction on both nodes */
		if (strcmp(saved, last) == 0 || added[0] == added[1])
			return;
		rows[i] = row_saved(base, i == 0 ? "a" : "b", 2 + i, list_of(saved));
		lacking[added[i] - 'x']++;
	}
	for (int i = 0; i < 4; i++)
		lacking[kept[i] - 'x']++;
	merged = row_merged(rows[0], rows[1], 0, false);
	for (size_t i = 0; i < merged.row.content.bytes.len; i += 2)
		lacking[merged.row.content.bytes.data[i] - 'x']--;
	CHECK(merged.is_reported || Max(lacking[0], Max(lacking[1], lacking[2])) <= 0,
		  "%.2s added to %s at the %s", added, last, at_front ? "front" : "end");
}

/* However the readings of a capped list repeat, none is lost in silence. */
static void
check_capped_lists(void)
{
	/* the first reading is x, without loss of generality */
	for (int n = 0; n < 2 * 729; n++)
	{
		char		letters[8] = "x";

		for (int i = 1, digits = n / 2; i < 7; i++, digits /= 3)
			letters[i] = (char) ('x' + digits % 3);
		check_readings(letters + 2, letters, n % 2);
		cvg_arena_free(&row_memory);
	}
}

/*
 * Several saves by the nodes a, b and c.  A step is "a:value" for a save, or "a<b" if a merges the
 * row of b.  In the end, all merge all.
 */
typedef struct Story
{
	CvgShape	shape;
	const char *result;
	const char *steps[13];
} Story;

static const Story stories[] = {
	/* three entries that begin alike */
	{CVG_SHAPE_TEXT, "x|- tea|- rice|- jam",
	 {"a:x", "b<a", "c<a", "a:x|- ", "b:x|- ", "c:x|- ", "a:x|- tea", "b:x|- rice", "c:x|- jam"}},

	/* b goes on typing between the arrivals of a's saves */
	{CVG_SHAPE_TEXT, "x|New paper|Ring Bo today",
	 {"a:x", "b<a", "a:x|New task", "b:x|New task", "b:x|Ring Bo", "b<a", "b:x|Ring Bo today",
	  "a:x|New paper"}},

	/* an entry that both have seen as one stays one */
	{CVG_SHAPE_TEXT, "x|Pay 25 euros to Ann now",
	 {"a:x", "b<a", "a:x|Pay 20 euros to Bo", "b:x|Pay 20 euros to Bo",
	  "b:x|Pay 20 euros to Bo now", "a<b", "b<a", "a:x|Pay 25 euros to Bo now",
	  "b:x|Pay 20 euros to Ann now"}},

	/* each goes on from its twin, although one hangs that beside it */
	{CVG_SHAPE_TEXT, "x y The pump The door",
	 {"a:x", "a:x y", "b<a", "a:x y The", "b:x y The", "a:x y The pump", "b:x y The door"}},

	/* a renewed line keeps its writer's edit, and goes if somebody has seen it */
	{CVG_SHAPE_TEXT, "b|c|Pay 25 euros",
	 {"a:Pay 20 euros|b|c", "b<a", "a:b|c|Pay 20 euros", "a:b|c|Pay 25 euros", "b:b|c"}},
	{CVG_SHAPE_LIST, "b|c|d", {"a:a|b|c", "a:b|c|a", "b<a", "b:b|c", "a:b|c|a|d"}},

	/* a reading that has followed equal ones falls out, and is read again */
	{CVG_SHAPE_LIST, "2|3|1|5", {"a:0|0|0", "a:0|0|1", "a:1|2|3", "b<a", "a:2|3|1", "b:2|3|5"}},

	/* a twin that parts is whole, also if its lead was corrected twice, or within a correction */
	{CVG_SHAPE_TEXT, "x|Take mg daily|Take 20 mg daily|Check",
	 {"a:x", "b<a", "a:x|Take 20 mg daily", "b:x|Take 20 mg daily", "a<b", "a:x|Take 25 mg daily",
	  "a:x|Take mg daily", "b:x|Take 20 mg daily|Check"}},
	{CVG_SHAPE_TEXT, "x|Take 30 mg daily|Take 25 mg daily now",
	 {"a:x", "b<a", "a:x|Take 20 mg daily", "b:x|Take 20 mg daily", "a:x|Take 25 mg daily",
	  "b:x|Take 25 mg daily", "a<b", "a:x|Take 30 mg daily", "b:x|Take 25 mg daily now"}},

	/* the word that was kept for a twin goes with its line */
	{CVG_SHAPE_TEXT, "x|Take 20 mg daily",
	 {"a:x", "b<a", "a:Take 20 mg daily|x", "b:Take 20 mg daily|x", "a<b", "a:Take 25 mg daily|x",
	  "a:x", "b:x|Take 20 mg daily"}},

	/* whoever has seen all twins removes them all */
	{CVG_SHAPE_TEXT, "x|Check",
	 {"a:x", "b<a", "c<a", "a:x|Take it", "b:x|Take it", "c:x|Take it", "a<b", "a<c", "a:x",
	  "b:x|Take it|Check"}},

	/* two equal moves are twins; dropping the earlier moves no other line */
	{CVG_SHAPE_TEXT, "c|b|new|",
	 {"a:a|b|c|", "b<a", "a:a|b|c|old|", "a:b|c|old|", "a:c|b|old|", "b:b|c|", "b:c|b|", "a<b",
	  "b<a", "a:c|b|", "b:c|b|old|new|"}},

	/* no item of an insert is left, although no writer has seen that */
	{CVG_SHAPE_LIST, "", {"a:x|y", "c<a", "a:x", "c:y", "a<c", "c<a", "b:x|y"}},

	/* a key that is gone again keeps no object */
	{CVG_SHAPE_JSON, "", {"a:p|>q|>>a=1", "b<a", "b:", "a:p|>q|>>a=1|>>b=1", "a:p|>q|>>a=1"}},

	/* only equal inserts count once, also where they meet before the edit */
	{CVG_SHAPE_SET, "news", {"a:ads|news", "c<a", "a:news", "b:news|ads", "c<b"}},
	{CVG_SHAPE_SET, "ads|news|x", {"a:ads|news", "a:news", "b:ads|news|x"}},
	{CVG_SHAPE_JSON, "b=2", {"a:p|>a=1|b=1", "a:b=2", "b:p|>a=1|b=1"}},

	/* what has lost with an object stays out of a new one, also while inserts are unsettled */
	{CVG_SHAPE_JSON, "s=2|p|>b=1|x=1|y=1",
	 {"a:s=1|p|>a=1", "a:s=2|p|>a=1", "b:s=1|p|>a=1", "a<b", "b<a", "a:s=2", "b:s=2|p|>a=2", "a<b",
	  "a:s=2|p|>b=1", "b<a", "a:s=2|p|>b=1|x=1", "b:s=2|p|>b=1|y=1"}},
	{CVG_SHAPE_JSON, "p|>b=1|x=1|y=1",
	 {"a:p|>a=1", "b:p=0", "c:p|>a=1", "a<b", "a<c", "a:p|>b=1", "b<a", "a:p|>b=1|x=1",
	  "b:p|>b=1|y=1"}},
};

static void
check_story(const Story *story)
{
	static const char *const names[] = {"a", "b", "c"};
	Row			rows[lengthof(names)] = {0};

	row_shape = story->shape;
	for (int i = 0; story->steps[i] != NULL; i++)
	{
		const char *step = story->steps[i];
		int			node = step[0] - 'a';

		rows[node] = step[1] == ':' ? row_saved(rows[node], names[node], i + 1, step + 2) :
			row_merged(rows[node], rows[step[2] - 'a'], 0, false).row;
	}
	for (int first = 0; first < (int) lengthof(rows); first++)
	{
		Row			row = rows[first];
		CvgSlice	got;

		for (int i = 0; i < (int) lengthof(rows); i++)
			row = rows[i].has_value ? row_merged(row, rows[i], 0, false).row : row;
		got = in_fixed_order(&row_memory, row.content.bytes);
		CHECK(cvg_slice_eq(got, in_fixed_order(&row_memory, content_from(story->result).bytes)),
			  "\"%.*s\" instead of \"%s\"", (int) got.len, got.data, story->result);
	}
	cvg_arena_free(&row_memory);
}

/* Return the members of a flat document as content_from() reads them, with another value of "t". */
static const char *
members_of(Row row, const char *t)
{
	static char text[400];
	int			len = 0;

	for (CvgReader r = cvg_reader(row.content.bytes); cvg_reader_has_more(&r);)
	{
		CvgSlice	name;
		CvgSlice	value;

		(void) cvg_get_member(&r, &name, &value);
		if (t != NULL && cvg_slice_eq(name, cvg_slice_cstring("t")))
			value = cvg_slice_cstring(t);
		len += sprintf(text + len, "%.*s%.*s|", (int) name.len, name.data, (int) value.len,
					   value.data);
	}
	text[Max(len - 1, 0)] = '\0';
	return text;
}

/* The row of each node, as the node that writes has last merged it. */
static const Row *heard;

/* A CvgSeenFn for that node. */
static CvgSlice
seen_in_heard(bool at_once)
{
	CvgSlice	common = {0};

	for (int i = 0; i < 3; i++)
	{
		CvgBuf		clock = cvg_new_buf();
		CvgBuf		both = cvg_new_buf();
		CvgSlice	own;

		if (heard[i].has_value)
			cvg_rowstate_clock(heard[i].state, &clock);
		own = kept_bytes(&clock);
		if (!heard[i].has_value)
			common = nothing_seen(at_once);
		else if (cvg_vclock_meet(i == 0 ? own : common, own, &both) == CVG_OK)
			common = cvg_arena_copy(&row_memory, cvg_buf_slice(&both));
		cvg_buf_free(&both);
	}
	return common;
}

/* Three nodes insert a document, of which some are equal, and edit it.  Nobody removes a key. */
static void
check_inserted_key_stays(uint64 seed)
{
	static const char *const names[] = {"a", "b", "c"};
	static const char *const edits[] = {"=a", "=b", "=c"};
	Row			rows[3][3] = {0};	/* what each node has of each */
	Row			all = {0};

	unit_start(seed);
	row_shape = CVG_SHAPE_JSON;
	for (int step = 1; step <= 24; step++)
	{
		int			node = unit_below(3);
		int			other = unit_below(3);
		Row		   *row = &rows[node][node];
		char		value[450];

		if (!row->has_value)
			sprintf(value, "t=%d", unit_below(3) / 2);
		else if (other != node && rows[other][other].has_value && unit_below(4) > 0)
		{
			rows[node][other] = rows[other][other];
			*row = row_merged(*row, rows[node][other], 0, false).row;
			continue;
		}
		else if (step <= 4)
			strcpy(value, members_of(*row, edits[node]));
		else
			sprintf(value, "%s|k%d=1", members_of(*row, NULL), step);
		heard = rows[node];
		*row = row_written(*row, (CvgDot) {cvg_slice_cstring(names[node]), step},
						   (CvgFactWrite) {row->has_value ? CVG_FACTS_UPDATE : CVG_FACTS_INSERT,
										   .seen = seen_in_heard}, content_from(value));
	}
	for (int i = 0; i < 3; i++)
	{
		if (rows[i][i].has_value)
			all = all.has_value ? row_merged(all, rows[i][i], 0, false).row : rows[i][i];
	}
	CHECK(strstr(members_of(all, NULL), "t=") != NULL);
	cvg_arena_free(&row_memory);
}

/* Return a row after a and b have each saved it, and merged the two. */
static Row
saved_by_both(Row row, CvgStamp stamp, const char *ours, const char *theirs)
{
	return row_merged(row_saved(row, "a", stamp, ours), row_saved(row, "b", stamp + 1, theirs), 0,
					  false).row;
}

/* A set is cleared, and then inserted again.  It has more members than removals are kept. */
static void
check_expired_removals(void)
{
	char	   *all = cvg_arena_bytes(&row_memory, 8000);
	Row			row;

	row_shape = CVG_SHAPE_SET;
	for (int i = 0, len = 0; i < 1100; i++)
		len += sprintf(all + len, "%sm%d", i > 0 ? "|" : "", i);
	row = row_saved(row_saved((Row) {0}, "a", 1, all), "a", 2, "");
	row = row_merged(row, row_saved((Row) {0}, "b", 3, all), 0, false).row;
	row = saved_by_both(row_saved(row, "a", 4, "w"), 5, "w|x", "w|y");
	CHECK(cvg_slice_eq(in_fixed_order(&row_memory, row.content.bytes),
					   in_fixed_order(&row_memory, content_from("w|x|y").bytes)));
	cvg_arena_free(&row_memory);
}

/* Three equal inserts.  A node that lacks the third makes many removals after that of "ads". */
static void
check_removal_lasts(void)
{
	Row			inserts[3];
	Row			row;
	Row			other;

	row_shape = CVG_SHAPE_SET;
	for (int i = 0; i < 3; i++)
		inserts[i] = row_saved((Row) {0}, (const char *[]) {"a", "b", "c"}[i], 1 + i, "ads|news");
	row = other = row_merged(inserts[0], inserts[1], 0, false).row;
	for (int i = 0; i < 60; i++)
	{
		char		value[40];

		sprintf(value, "%snews|m%d", i < 10 ? "ads|" : "", i);
		row = row_saved(row, "b", 10 + i, value);
		if (i == 10)
			other = row_saved(row_merged(row, inserts[2], 0, false).row, "a", 21, "news|m10|x");
	}
	row = row_merged(row, other, 0, false).row;
	CHECK(cvg_slice_eq(in_fixed_order(&row_memory, row.content.bytes),
					   in_fixed_order(&row_memory, content_from("news|m59|x").bytes)));
	cvg_arena_free(&row_memory);
}

/* While inserts are unsettled, the losers of later conflicts do not pile up. */
static void
check_unsettled_size(void)
{
	Row			row;

	row_shape = CVG_SHAPE_JSON;
	row = row_saved(row_saved((Row) {0}, "a", 1, "s=1"), "a", 2, "s=2");
	row = row_merged(row, row_saved((Row) {0}, "b", 3, "s=1"), 0, false).row;
	for (int i = 0; i < 200; i++)
	{
		char		value[40];
		int			len = sprintf(value, "s=2|job%d|>log=0", i);

		row = row_saved(row, "a", 10 + 3 * i, value);
		value[len - 1] = '1';
		row = saved_by_both(row, 11 + 3 * i, "s=2", value);
	}
	CHECK(row.state.len < 1000, "%zu bytes", row.state.len);
	cvg_arena_free(&row_memory);
}

static void
check_cases(CvgShape shape, const Case *cases, int n)
{
	row_shape = shape;
	check_null_stays();
	for (int i = 0; i < n; i++)
		check_case(&cases[i]);
}

int
main(void)
{
	check_cases(CVG_SHAPE_SET, sets, lengthof(sets));
	check_cases(CVG_SHAPE_JSON, documents, lengthof(documents));
	check_cases(CVG_SHAPE_LIST, lists, lengthof(lists));
	check_form_of_marks();
	check_move_and_equal_insert();
	check_replaced_insert("draft", "sent");
	check_replaced_insert("a|b", "");
	check_capped_lists();
	check_cases(CVG_SHAPE_TEXT, texts, lengthof(texts));
	check_capped_lists();
	check_undone_twin();
	check_own_twin();
	check_replaced_insert("one two|three four", "red|blue");
	check_replaced_insert("one two|three four|", "red|blue|");
	for (int i = 0; i < (int) lengthof(stories); i++)
		check_story(&stories[i]);
	for (int i = 0; i < 10 * unit_env_cases(300); i++)
		check_inserted_key_stays(unit_env_seed() + i);

	/* here a floor rises, after a write has dropped the winner of another node */
	check_inserted_key_stays(14031);

	/* here the winner is an edit that another node has seen lose */
	check_inserted_key_stays(10798);
	check_expired_removals();
	check_removal_lasts();
	check_unsettled_size();
	return unit_done();
}
