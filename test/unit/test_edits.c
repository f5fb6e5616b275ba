/*
 * test_edits.c: texts and lists that are merged by their histories (old_edits.h).
 *
 * Three nodes edit a list of distinct letters.  They send briefs in causal order, or whole rows,
 * and forget what all have seen.  Each has a twin that gets only whole rows and never forgets, and
 * must have the same value.  In the end the value has what was inserted and not deleted, in an
 * order that every writer has seen.  With whole writes the nodes must still agree, and their states
 * even if one forgets too early.
 *
 *	CASES=n histories, SEED=first seed.
 */
#include "gen.h"
#include "core/row/old_cells.h"
#include "core/row/old_edits.h"

#define NNODES		3
#define MAX_WRITES	30
#define UNIT		0x51

/* A row.  Each byte of the value is an item. */
typedef struct Row
{
	CvgSlice	state;
	CvgSlice	value;
} Row;

typedef struct Write
{
	int			node;
	uint32		seen;			/* writes, as bits */
	Row			row;
	Row			change;
	Row			twin;
	uint32		before[NNODES]; /* what each node had written when it got this */
} Write;

typedef struct World
{
	bool		exclusive;
	bool		has_whole_writes;
	bool		is_hasty;		/* one write may forget what the others have not seen */
	bool		was_hasty;
	Row			rows[NNODES];
	Row			twins[NNODES];
	uint32		has[NNODES];
	uint32		wrote[NNODES];
	Write		log[MAX_WRITES];
	int			n;
	int			letters;
	bool		deleted[256];
} World;

static const char *const names[NNODES] = {"a", "b", "c"};
static const uint32 unit = UNIT;
static int	forgotten = 0;
static int	fetched = 0;
static int	disagreed = 0;

static CvgItemSum
sum_of(CvgSlice value)
{
	return (CvgItemSum) {(uint32) value.len, value.len > 0 ? cvg_unit_id(value) : 1};
}

static CvgEditsHead
head_of(CvgSlice state)
{
	CvgCellView view;
	CvgReader	r;

	if (!cvg_rowstate_cell(state, UNIT, &view))
		return (CvgEditsHead) {0};
	pfree(view.dots);
	pfree(view.values);
	pfree(view.replicas);
	pfree(view.amounts);
	pfree(view.floors);
	pfree(view.over);
	r = cvg_reader(view.edits);
	return cvg_edits_head(&r);
}

static CvgSpliced
splice(void *arg, int at, const CvgSplice *how, CvgSlice *out)
{
	const Row  *sides = arg;
	CvgBuf		value;

	if (sides[0].value.len != how->lengths[0] || sides[1].value.len != how->lengths[1])
		return CVG_SPLICE_MISFITS;
	cvg_buf_init(&value);
	for (int i = 0; i < how->n; i++)
		cvg_put_bytes(&value, sides[how->pieces[i].side].value.data + how->pieces[i].from,
					  how->pieces[i].len);
	*out = gen_take(&value);
	return how->has_hash && sum_of(*out).hash != how->hash ? CVG_SPLICE_MISFITS : CVG_SPLICED;
}

/* Merge a row or change into a row; false if its value is missing. */
static bool
merge(Row *row, Row other)
{
	Row			sides[2] = {*row, other};
	CvgBuf		out = cvg_new_buf();
	CvgSide		side;
	CvgSlice	value;
	bool		missing = false;
	CvgRowMerge m = {&unit, 1, &side, &value, &missing, .arg = sides, .splice = splice};
	CvgStatus	status = cvg_rowstate_merge_cells(row->state, other.state, &m, &out);
	CvgSlice	state = gen_take(&out);

	if (status != CVG_OK || missing)
		return false;
	*row = (Row) {state, side == CVG_SIDE_VALUE ? value : sides[side].value};
	return true;
}

/* Return the clock of what all nodes have, and have written nothing before that this one lacks. */
static CvgSlice
seen_by_all(World *w, int node)
{
	CvgClockEntry entries[NNODES];
	bool		stopped[NNODES] = {0};
	bool		hasty = w->is_hasty && !w->was_hasty && gen_chance(10);
	CvgBuf		out = cvg_new_buf();

	w->was_hasty |= hasty;
	for (int i = 0; i < NNODES; i++)
		entries[i] = (CvgClockEntry) {cvg_slice_cstring(names[i]), 1};
	for (int k = 0; k < w->n; k++)
	{
		for (int i = 0; i < NNODES && !hasty; i++)
			stopped[w->log[k].node] |= !(w->has[i] >> k & 1) ||
				(w->log[k].before[i] & ~w->has[node]);
		if (!stopped[w->log[k].node])
			entries[w->log[k].node].value = k + 10;
	}
	CHECK(cvg_vclock_from_entries(entries, NNODES, &out) == CVG_OK);
	return gen_take(&out);
}

static CvgSlice
written(CvgSlice state, int node, int stamp, const CvgCellWrite *cell)
{
	CvgLocalWrite write = {CVG_OP_UPDATE, false, &unit, cell->edit != NULL, cell, 1};
	CvgBuf		out = cvg_new_buf();

	CHECK(cvg_rowstate_write_at(&write, state, cvg_slice_cstring(names[node]), stamp, &out) ==
		  CVG_OK);
	return gen_take(&out);
}

/* Make up an edit of a value, and put the new value and the inserted items into two buffers. */
static void
make_edit(World *w, CvgSlice old, CvgEditWrite *edit, CvgBuf *value, CvgBuf *inserted)
{
	CvgDiff    *script = gen_alloc(sizeof(CvgDiff) * 2);
	uint32	   *hashes = gen_alloc(sizeof(uint32) * 2);
	int			at = 0;

	*edit = (CvgEditWrite) {w->has_whole_writes && gen_chance(10), w->exclusive, sum_of(old),
		.script = script, .hashes = hashes};
	for (int i = 0; i < 2 && at + i <= old.len; i++)
	{
		CvgDiff		d = {gen_chance(30) ? old.len : at + i + unit_below(old.len - at - i + 1)};

		d.alen = unit_below(Min(3, old.len - d.a + 1));
		d.blen = unit_below(3) + (d.alen == 0);
		cvg_put_bytes(value, old.data + at, d.a - at);
		d.b = value->len;
		for (int k = 0; k < d.blen; k++)
		{
			cvg_put_u8(value, ++w->letters);
			cvg_put_u8(inserted, w->letters);
		}
		for (at = d.a; at < d.a + d.alen; at++)
			w->deleted[old.data[at]] = true;
		hashes[edit->n] = w->letters;
		script[edit->n++] = d;
	}
	cvg_put_bytes(value, old.data + at, old.len - at);
	edit->new = sum_of(cvg_buf_slice(value));
}

/* Edit the value, or write another column. */
static void
write_row(World *w, int node)
{
	Write	   *write = &w->log[w->n];
	Row		   *row = &w->rows[node];
	int			nedits = head_of(row->state).nedits;
	CvgCellWrite cell = {UNIT, .seen = seen_by_all(w, node)};
	uint8		form = CVG_BRIEF_UNCHANGED;
	CvgBuf		value = cvg_new_buf();
	CvgBuf		inserted = cvg_new_buf();
	CvgBuf		brief = cvg_new_buf();
	CvgEditWrite edit = {0};

	if (nedits == 0 || gen_chance(80))
	{
		make_edit(w, row->value, &edit, &value, &inserted);
		cell.edit = &edit;
		row->value = w->twins[node].value = gen_copy(cvg_buf_slice(&value));
		form = gen_chance(70) && !edit.whole ? CVG_BRIEF_INSERTED : CVG_BRIEF_VALUE;
	}
	row->state = written(row->state, node, w->n + 10, &cell);
	forgotten += head_of(row->state).nedits < nedits && (cell.edit == NULL || !edit.whole);
	if (cell.edit != NULL && head_of(row->state).nedits == 0)
	{
		CHECK(edit.whole || w->was_hasty, "it is an edit");
		form = CVG_BRIEF_VALUE;
	}
	cell.seen = gen_clock(0);
	w->twins[node].state = written(w->twins[node].state, node, w->n + 10, &cell);
	cvg_rowstate_brief(row->state, &unit, &form, 1, &brief);
	*write = (Write) {node, w->has[node], *row, {gen_take(&brief), row->value}, w->twins[node]};
	if (form == CVG_BRIEF_INSERTED)
		write->change.value = gen_copy(cvg_buf_slice(&inserted));
	CHECK(write->change.state.len < 120, "a change is small");
	write->before[node] = w->wrote[node];
	w->wrote[node] |= 1U << w->n;
	w->has[node] |= 1U << w->n++;
	cvg_buf_free(&value);
	cvg_buf_free(&inserted);
}

/* Bring a write to a node: as a change if it has all before, or sometimes with the whole row. */
static void
deliver(World *w, int node, int k)
{
	const Write *write = &w->log[k];
	bool		in_order = (write->seen & ~w->has[node]) == 0;
	uint32		news = (write->seen | 1U << k) & ~w->has[node];
	bool		is_forced = gen_chance(10);

	if (!in_order && !gen_chance(10))
		return;
	if (is_forced || !merge(&w->rows[node], write->change))
	{
		fetched += in_order && !is_forced;
		CHECK(merge(&w->rows[node], write->row), "a whole row lacks nothing");
	}
	CHECK(merge(&w->rows[node], write->change), "a change can come twice");
	(void) merge(&w->twins[node], write->twin);
	CHECK(w->was_hasty || cvg_slice_eq(w->rows[node].value, w->twins[node].value),
		  "forgetting and briefs change no result");
	for (int i = 0; i < w->n; i++)
		w->log[i].before[node] = news >> i & 1 ? w->wrote[node] : w->log[i].before[node];
	w->has[node] |= news;
}

/* Check that a value has the letters that nobody has deleted, in the order that each writer saw. */
static void
check_value(const World *w, CvgSlice value)
{
	int			positions[256] = {0};

	for (int i = 0; i < value.len; i++)
	{
		CHECK(positions[value.data[i]] == 0, "nothing is doubled");
		positions[value.data[i]] = i + 1;
	}
	for (int i = 1; i <= w->letters && !w->has_whole_writes; i++)
		CHECK(w->deleted[i] ? positions[i] == 0 : positions[i] > 0 || w->exclusive);
	for (const Write *write = w->log; write < w->log + w->n; write++)
	{
		for (int i = 0, last = 0; i < write->row.value.len; i++)
		{
			int			position = positions[write->row.value.data[i]];

			CHECK(position == 0 || position > last, "the order stays");
			last = Max(last, position);
		}
	}
}

/* A damaged row or change may be refused, or lack its value, but is read within its bounds. */
static void
merge_damaged(const World *w)
{
	const Write *write = &w->log[unit_below(w->n)];
	Row			other = gen_chance(50) ? write->row : write->change;
	Row			row = w->log[unit_below(w->n)].row;

	other.state = gen_copy(other.state);
	if (other.state.len == 0)
		return;
	((uint8 *) other.state.data)[unit_below(other.state.len)] ^= 1 << unit_below(8);
	if (gen_chance(50))
		(void) merge(&row, other);
	else
		(void) merge(&other, row);
}

static void
test_history(void)
{
	World		w = {gen_chance(50), gen_chance(25), gen_chance(25), .letters = 4};
	CvgBuf		first = cvg_new_buf();
	int			eagerness = 1 + unit_below(30);
	bool		agree;

	CHECK(cvg_rowstate_insert(cvg_slice(NULL, 0), cvg_slice_cstring("a"), 1, false, &first) ==
		  CVG_OK);
	w.rows[0] = (Row) {gen_take(&first), cvg_slice_cstring("\1\2\3\4")};
	for (int i = 0; i < NNODES; i++)
		w.rows[i] = w.twins[i] = w.rows[0];
	while (w.n < MAX_WRITES)
	{
		write_row(&w, unit_below(NNODES));
		for (int i = unit_below(eagerness); i > 0; i--)
		{
			int			node = unit_below(NNODES);
			int			k = unit_below(w.n);

			while (k > 0 && gen_chance(90) && (~w.has[node] & ((1U << k) - 1)) != 0)
				k--;
			deliver(&w, node, k);
		}
	}
	for (int i = 0; i < NNODES * w.n; i++)
		deliver(&w, i / w.n, i % w.n);
	for (int i = 1; i < NNODES; i++)
		CHECK(cvg_slice_eq(w.rows[i].state, w.rows[0].state), "the states agree");
	agree = cvg_slice_eq(w.rows[1].value, w.rows[0].value) &&
		cvg_slice_eq(w.rows[2].value, w.rows[0].value);
	CHECK(agree || w.was_hasty, "the values agree");
	disagreed += !agree;
	if (!w.was_hasty)
		check_value(&w, w.rows[0].value);
	for (int i = 0; i < 10; i++)
		merge_damaged(&w);
	gen_reset();
}

int
main(void)
{
	int			cases = unit_env_cases(10000) / 20;

	for (int i = 0; i < cases; i++)
	{
		unit_start(unit_env_seed() + i);
		test_history();
	}
	CHECK(forgotten >= cases, "histories have forgotten: %d times", forgotten);
	CHECK(fetched <= cases * MAX_WRITES / 2, "briefs suffice: %d rows were sent whole", fetched);
	CHECK(disagreed <= cases / 100, "forgetting too early rarely needs a repair: %d", disagreed);
	return unit_done();
}
