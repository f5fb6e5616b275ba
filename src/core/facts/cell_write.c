/*-------------------------------------------------------------------------
 *
 * cell_write.c
 *	  Local writes to a fact cell.
 *
 * fact_cell.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/facts/edit.h"
#include "core/facts/eras.h"
#include "core/facts/inserts.h"
#include "core/facts/layout.h"
#include "core/facts/members.h"

/* So many facts make each write dear, even if one edit has stated them all. */
#define PILE_OF_FACTS	2000

/*
 * Set up the cell of an inserted row.  The delete of an earlier row counts as a whole write that
 * has left nothing.  Returns false if it has not seen all writes to that row.
 */
static bool
insert(CvgOpenCell *cell, CvgStoredCell old, CvgDot ended, CvgDot dot)
{
	CvgOpenCell deleted;

	cell->clock.whole = ended;
	cell->birth = dot;
	cvg_clock_advance(cell->mem, &cell->clock, dot, 0);
	return cvg_cell_decode_head(cell->mem, old, &deleted) &&
		cvg_dots_cmp(cvg_clock_latest(&deleted.clock), ended) < 0;
}

/* Edit a list or text, and then take the next step to an era; false if the cell does not fit. */
static bool
write_items(CvgOpenCell *cell, CvgDot dot, const CvgFactWrite *write)
{
	bool		is_due = cvg_era_is_due(cell, write->seen);
	CvgFactWrite done = *write;

	cvg_clock_advance(cell->mem, &cell->clock, dot, write->started);
	if (!cvg_items_attach(cell, write->old) || !cvg_edit_items(cell, dot, write))
		return false;
	cell->edits = Min(cell->edits + (write->op == CVG_FACTS_UPDATE), CVG_PILE_OF_EDITS);
	if (cell->facts.n >= PILE_OF_FACTS)
		cell->edits = CVG_PILE_OF_EDITS;
	if (!is_due && write->plan.len == 0)
		return true;
	if (cell->plan.len == 0)
	{
		cell->plan = write->plan.len > 0 ? write->plan : cvg_era_plan(cell, &cell->clock);
		cell->planned = dot;
		cell->edits = Min(cell->edits, Max(cell->passages.n, cell->facts.n / 8)) ==
				CVG_PILE_OF_EDITS ?
			CVG_MANY_FACTS :
			0;
		return true;
	}
	cvg_era_translate(cell);
	cell->plan.len = 0;
	cell->planned = dot;
	done.old = done.new;
	return cvg_edit_items(cell, dot, &done);
}

/* Set up the cell after an update or CVG_FACTS_FORGET; false if it describes another value. */
static bool
update(CvgOpenCell *cell, CvgStoredCell old, CvgDot dot, const CvgFactWrite *write)
{
	CvgShape	shape = cvg_fact_cell_shape(old.bytes);

	/* under another strategy, the value counts as written whole */
	if (shape != CVG_SHAPE_NONE && shape != write->shape)
		old.bytes.len = 0;
	if (!cvg_cell_decode(cell->mem, old, cell) || cell->birth.stamp == 0)
		return false;
	cell->shape = write->shape;
	if (cvg_is_sequence(cell->shape))
		return write_items(cell, dot, write);
	cvg_inserts_hash(cell, write->inserted);
	cvg_clock_advance(cell->mem, &cell->clock, dot, write->started);
	cvg_members_write(cell, dot, write);
	return true;
}

void
cvg_fact_cell_write(CvgStoredCell old, CvgDot ended, CvgDot dot, const CvgFactWrite *write,
					CvgBuf *out)
{
	CvgArena	mem = {0};
	CvgOpenCell cell = {&mem, write->shape, .is_born_null = write->op == CVG_FACTS_INSERT_NULL};
	bool		is_insert = write->op == CVG_FACTS_INSERT || cell.is_born_null;
	CvgInsert	mark = {dot};

	cell.inserts.at = &mark;
	cell.inserts.n = cell.inserts.max = write->op == CVG_FACTS_INSERT && !write->is_unmarked &&
		!cvg_is_sequence(cell.shape);
	if (is_insert && old.written.stamp == 0)
		cvg_put_u8(out, CVG_FORM_SHORT | cell.shape | (cell.is_born_null ? CVG_FORM_BORN_NULL : 0) |
				   (cell.inserts.n > 0 ? CVG_FORM_INSERTS | CVG_FORM_MARKED : 0));
	else if (is_insert ? insert(&cell, old, ended, dot) :
			 write->op != CVG_FACTS_WHOLE && update(&cell, old, dot, write))
		cvg_cell_encode(&cell, CVG_NO_DOT, out);
	else if (write->op == CVG_FACTS_FORGET)
		cvg_put_bytes(out, old.bytes.data, old.bytes.len);
	else
		cvg_put_u8(out, CVG_FORM_SHORT);
	cvg_arena_free(&mem);
}

bool
cvg_fact_cell_can_forget(CvgStoredCell cell, CvgSeenFn seen)
{
	/* less is not worth a write of its own */
	const size_t small = 128;
	CvgArena	mem = {0};
	CvgOpenCell open;
	bool		can = cell.bytes.len > small && cvg_cell_decode(&mem, cell, &open) &&
		(cvg_is_sequence(open.shape) ? cvg_era_is_due(&open, seen) :
									   cvg_members_raise_floor(&open, seen));

	cvg_arena_free(&mem);
	return can;
}
