/*
 * merged_row.h: a row with one set, document, list or text, as the server writes, sends and merges
 * it.  For test_merges.c, the simulator (test/sim/merges.c) and the fuzzer.
 *
 * Rows are values, whose bytes stay until row_memory is freed.
 */
#ifndef CVG_UNIT_MERGED_ROW_H
#define CVG_UNIT_MERGED_ROW_H

#include "core/base/text_diff.h"
#include "core/facts/layout.h"
#include "core/facts/members.h"
#include "core/row/old_convert.h"
#include "core/row/row_facts.h"
#include "core/row/rowstate.h"
#include "old_paths.h"

static const uint32 the_unit = 7;
static CvgArena row_memory;
static CvgShape row_shape;

typedef struct Row
{
	CvgSlice	state;
	CvgContent	content;
	bool		has_value;		/* a change may lack it */
} Row;

/* Keep the bytes of a buffer, and free it. */
static inline CvgSlice
kept_bytes(CvgBuf *buf)
{
	CvgSlice	bytes = cvg_arena_copy(&row_memory, cvg_buf_slice(buf));

	cvg_buf_free(buf);
	return bytes;
}

/* Return the content that stands for NULL. */
static inline CvgContent
null_content(void)
{
	return (CvgContent) {cvg_slice("\n", row_shape == CVG_SHAPE_TEXT), true};
}

/* Return the cell of a row, without its arrays. */
static inline CvgCell
cell_of(Row row)
{
	CvgRowParts parts;
	CvgCell		cell;

	(void) cvg_row_load(row.state, &parts);
	cvg_row_open_cell(&parts, the_unit, &cell);
	cvg_cell_free(&cell);
	cvg_row_free(&parts);
	return (CvgCell) {.edits = cell.edits, .facts = cell.facts};
}

/* Return a row after a write that gives it this content.  "cell" may be NULL. */
static inline Row
row_after(Row row, CvgDot dot, CvgOp op, const CvgCellWrite *cell, CvgContent content)
{
	bool		moves_dot = cell != NULL &&
		(cell->facts == NULL || cell->facts->op != CVG_FACTS_FORGET);
	CvgBuf		state = cvg_new_buf();

	if (cvg_rowstate_write_at(&(CvgLocalWrite) {op, op == CVG_OP_DELETE, &the_unit, moves_dot, cell,
											   cell != NULL},
							  row.state, dot.replica, dot.stamp, &state) != CVG_OK)
		abort();
	return (Row) {kept_bytes(&state), content, true};
}

/* Return a row after a write to its fact cell. */
static inline Row
row_written(Row row, CvgDot dot, CvgFactWrite write, CvgContent content)
{
	CvgOp		op = write.op == CVG_FACTS_INSERT ? CVG_OP_INSERT : CVG_OP_UPDATE;

	if (op == CVG_OP_INSERT && content.is_opaque)
		write.op = CVG_FACTS_INSERT_NULL;
	write.shape = row_shape;
	write.old = write.inserted = row.content.bytes;
	write.new = content.bytes;
	if (!cvg_is_sequence(row_shape) && write.op == CVG_FACTS_FORGET)
		write.old.len = write.new.len = 0;
	return row_after(row, dot, op, &(CvgCellWrite) {the_unit, .facts = &write}, content);
}

/* --- values as tests write them --- */

/* Two concurrent writes with an edit, a move, a removal and an addition. */
#define SAMPLE_BASE		"one two|b|c|d|e=1"
#define SAMPLE_OURS		"one 2|c|d|b|e=2"
#define SAMPLE_THEIRS	"d|one too|b|f|e=3"

/*
 * Return the content of a value whose lines, elements or members are separated by "|".  A member of
 * a document is name=value, or a name for an object, after a ">" for each object that it is in.
 */
static inline CvgContent
content_from(const char *value)
{
	CvgBuf		out = cvg_new_buf();

	for (bool more = *value != '\0' || row_shape == CVG_SHAPE_TEXT; more; more = *value++ != '\0')
	{
		size_t		len = strcspn(value, "|");
		size_t		depth = strspn(value, ">");
		size_t		end = strcspn(value, "=|");

		if (row_shape == CVG_SHAPE_SET)
			cvg_put_member(&out, 0, cvg_slice(value, len), cvg_slice("x", 1));
		else if (row_shape == CVG_SHAPE_JSON)
			cvg_put_member(&out, (int) depth, cvg_slice(value + depth, end - depth),
						   cvg_slice(value + end, len - end));
		else
		{
			cvg_put_bytes(&out, value, len);
			cvg_put_u8(&out, row_shape == CVG_SHAPE_TEXT ? '\n' : '\0');
		}
		value += len;
	}
	return (CvgContent) {kept_bytes(&out)};
}

static inline CvgSlice
nothing_seen(bool at_once)
{
	return (CvgSlice) {0};
}

/* Return a row after a node has saved such a value, or NULL.  An empty row is inserted. */
static inline Row
row_saved(Row row, const char *node, CvgStamp stamp, const char *value)
{
	CvgFactOp	op = row.state.len == 0 ? CVG_FACTS_INSERT :
		value == NULL ? CVG_FACTS_WHOLE :
										  CVG_FACTS_UPDATE;

	return row_written(row, (CvgDot) {cvg_slice_cstring(node), stamp},
					   (CvgFactWrite) {op, .seen = nothing_seen},
					   value != NULL ? content_from(value) : null_content());
}

/* Return a content in which the members of a set or document have a fixed order. */
static inline CvgSlice
in_fixed_order(CvgArena *mem, CvgSlice content)
{
	CvgOpenCell cell = {mem, row_shape};

	if (cvg_is_sequence(row_shape))
		return content;
	cvg_members_attach(&cell, content, false);
	return cvg_members_show(&cell);
}

/* --- as 0.8.0 does it, for values without objects in them --- */

static inline CvgLeaves
leaves_of(CvgSlice content)
{
	CvgLeaves	leaves = {0, CVG_ARENA_ARRAY(&row_memory, CvgLeaf, content.len / 4)};

	for (CvgReader r = cvg_reader(content); cvg_reader_has_more(&r); leaves.n++)
	{
		CvgLeaf    *leaf = &leaves.leaves[leaves.n];

		(void) cvg_get_member(&r, &leaf->path, &leaf->value);
		leaf->path = cvg_slice(leaf->path.data - 1, leaf->path.len + 1);
	}
	qsort(leaves.leaves, leaves.n, sizeof(CvgLeaf), cvg_leaf_cmp);
	return leaves;
}

static inline CvgIndexedContent
items_in(CvgSlice content)
{
	content.len -= row_shape == CVG_SHAPE_TEXT && content.len > 0;
	return cvg_content_index(&(CvgOpenCell) {&row_memory, row_shape}, content);
}

/* Return a row after a write to its path cell. */
static inline Row
row_written_by_paths(Row row, CvgDot dot, CvgContent content)
{
	CvgLeaves	a = leaves_of(row.content.bytes);
	CvgLeaves	b = leaves_of(content.bytes);
	PathWrite	write = {the_unit,.insert = row.state.len == 0};
	CvgMark    *marks = cvg_leaves_changed(a.leaves, a.n, b.leaves, b.n, write.insert,
										   &write.nmarks);
	CvgBuf		state = cvg_new_buf();

	write.marks = marks;
	if (write_by_paths(row.state, dot, &write, &state) != CVG_OK)
		abort();
	pfree(marks);
	return (Row) {kept_bytes(&state), content, true};
}

/* Return a row after a write to its old cell, which forgets what "seen" covers. */
static inline Row
row_written_as_before(Row row, CvgDot dot, CvgSlice seen, CvgContent content)
{
	CvgOp		op = row.state.len > 0 ? CVG_OP_UPDATE : CVG_OP_INSERT;
	CvgEditWrite edit = {op == CVG_OP_INSERT, row_shape == CVG_SHAPE_TEXT};
	CvgDiff    *script = NULL;
	CvgIndexedContent a;
	CvgIndexedContent b;

	if (!cvg_is_sequence(row_shape))
		return row_written_by_paths(row, dot, content);
	a = items_in(row.content.bytes);
	b = items_in(content.bytes);
	edit.old = (CvgItemSum) {a.length, cvg_content_hash(row_shape, row.content.bytes)};
	edit.new = (CvgItemSum) {b.length, cvg_content_hash(row_shape, content.bytes)};
	edit.n = edit.exclusive ? cvg_diff_text(a.bytes, b.bytes, &script) :
		cvg_diff_items(&(CvgItems) {a.bytes.data, a.starts, (int) a.length},
					   &(CvgItems) {b.bytes.data, b.starts, (int) b.length}, &script);
	edit.script = script;
	edit.hashes = CVG_ARENA_ARRAY(&row_memory, uint32, edit.n);
	row = row_after(row, dot, op, &(CvgCellWrite) {the_unit,.edit = &edit,.seen = seen}, content);
	pfree(script);
	return row;
}

/* --- changes --- */

typedef struct Sending
{
	Row			rows[2];
	bool		in_part;
	Row			change;
} Sending;

static inline CvgSlice
sent_content(void *arg, bool is_new, CvgShape shape)
{
	return ((Sending *) arg)->rows[is_new].content.bytes;
}

static inline bool
make_brief(void *arg, uint32 unit, CvgBriefing *b, CvgBuf *out)
{
	Sending    *s = arg;
	CvgArena	mem = {0};
	bool		is_made;

	b->read = sent_content;
	b->arg = s;
	b->sent = !s->change.has_value ? CVG_SENT_NOTHING :
		s->in_part && cvg_is_sequence(row_shape) ? CVG_SENT_INSERTED : CVG_SENT_WHOLE;
	is_made = cvg_fact_cell_brief(&mem, b, out);
	if (is_made && b->sent == CVG_SENT_INSERTED)
		s->change.content.bytes = cvg_arena_copy(&row_memory, b->inserted);
	cvg_arena_free(&mem);
	return is_made;
}

/* Return the change of an update. */
static inline Row
row_change(Row old, Row new, bool in_part)
{
	Sending		s = {{old, new}, in_part, new};
	CvgBuf		state = cvg_new_buf();

	s.change.has_value = old.content.bytes.data != new.content.bytes.data ||
		cvg_dots_cmp(cvg_rowstate_unit_dot(old.state, the_unit),
					 cvg_rowstate_unit_dot(new.state, the_unit)) != 0;
	if (!cvg_row_facts_brief(old.state, new.state, make_brief, &s, &state))
		cvg_put_bytes(&state, new.state.data, new.state.len);
	s.change.state = kept_bytes(&state);
	return s.change;
}

/* --- merges --- */

typedef struct Merged
{
	Row			sides[2];
	Row			row;			/* has no value if the other row has to be fetched */
	bool		is_reported;
	bool		is_repeated;	/* an insert is on record that asks for no review */
	bool		is_irregular;
} Merged;

static inline bool
read_side(void *arg, CvgSide side, int unit, CvgShape shape, CvgContent *out)
{
	const Row  *row = &((Merged *) arg)->sides[side];

	*out = !row->has_value ? (CvgContent) {0} :
		shape == row_shape ? row->content :
							 (CvgContent) {.is_foreign = true};
	return row->has_value;
}

static inline CvgSlice
note_merge(void *arg, int unit, const CvgFactMerge *merge)
{
	Merged	   *m = arg;
	CvgBuf		content = cvg_new_buf();

	m->row.content.is_opaque = merge->value == CVG_MERGED_NULL;
	m->is_irregular = merge->is_irregular;
	cvg_vector_foreach(const CvgClash, clash, merge->clashes)
	{
		m->is_reported |= clash->kind >= CVG_CLASH_OVERLAP;
		m->is_repeated |= clash->kind == CVG_CLASH_REPEATED;
	}
	cvg_put_bytes(&content, merge->content.data, merge->content.len);
	if (row_shape == CVG_SHAPE_TEXT && (content.len == 0 || content.data[content.len - 1] != '\n'))
		cvg_put_u8(&content, '\n');
	return kept_bytes(&content);
}

static inline CvgShape
shape_of_unit(void *arg, int unit, bool has_history)
{
	return has_history == cvg_is_sequence(row_shape) ? row_shape :
		has_history ? CVG_SHAPE_LIST :
													   CVG_SHAPE_SET;
}

static inline bool
read_leaves(void *arg, CvgSide side, int unit, CvgLeaves *out)
{
	*out = leaves_of(((Merged *) arg)->sides[side].content.bytes);
	return true;
}

static inline CvgSpliced
splice_sides(void *arg, int unit, const CvgSplice *how, CvgSlice *out)
{
	const Row  *sides = ((Merged *) arg)->sides;
	CvgIndexedContent items[] = {items_in(sides[0].content.bytes),
								 items_in(sides[1].content.bytes)};
	CvgBuf		content = cvg_new_buf();

	for (int i = 0; i < how->n; i++)
	{
		CvgSlice	bytes = cvg_content_items(&items[how->pieces[i].side], how->pieces[i].from,
											  how->pieces[i].len);

		cvg_put_bytes(&content, bytes.data, bytes.len);
	}
	cvg_put_bytes(&content, "\n", row_shape == CVG_SHAPE_TEXT);
	*out = kept_bytes(&content);
	return CVG_SPLICED;
}

/* Merge a row or a change into a row. */
static inline Merged
row_merged(Row ours, Row theirs, CvgStamp started, bool is_fetched)
{
	static const CvgFactValues values = {read_side, note_merge, shape_of_unit};
	Merged		m = {{ours, theirs}};
	CvgBuf		state = cvg_new_buf();
	CvgSide		side = CVG_SIDE_FOLD;
	CvgLeaves	leaves = {0};
	CvgRowMerge merge = {&the_unit,
						 1,
						 &side,
						 &m.row.content.bytes,
						 .arg = &m,
						 .leaves = read_leaves,
						 .documents = &leaves,
						 .splice = splice_sides,
						 .facts = &values,
						 started,
						 is_fetched};

	(void) cvg_rowstate_merge_cells(ours.state, theirs.state, &merge, &state);
	m.row.has_value = side != CVG_SIDE_FOLD;
	if (side <= CVG_SIDE_B)
		m.row = m.sides[side];
	else if (side == CVG_SIDE_DOCUMENT)
	{
		CvgBuf		content = cvg_new_buf();

		for (const CvgLeaf *leaf = leaves.leaves; leaf < leaves.leaves + leaves.n; leaf++)
			cvg_put_member(&content, 0, cvg_slice(leaf->path.data + 1, leaf->path.len - 1),
						   leaf->value);
		m.row.content.bytes = kept_bytes(&content);
		pfree(leaves.leaves);
	}
	m.row.state = kept_bytes(&state);
	return m;
}

#endif
