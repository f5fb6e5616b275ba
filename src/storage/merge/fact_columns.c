/*-------------------------------------------------------------------------
 *
 * fact_columns.c
 *	  Writes to columns with the strategies "set", "jsonb_merge", "list" and "text".
 *
 * fact_columns.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "access/detoast.h"
#include "core/row/old_convert.h"
#include "core/row/row_facts.h"
#include "storage/log/attach.h"
#include "storage/merge/contents.h"
#include "storage/merge/fact_columns.h"
#include "storage/merge/old_edited.h"
#include "utils/timestamp.h"

/* A larger list or text is written whole. */
#define MAX_EDITED_BYTES	(64 * 1024 * 1024)

/* A value of up to this many bytes is sent whole, so that the record of a conflict can show it. */
#define SMALL_VALUE			256

/* A brief would be no smaller than such a cell, if the cell has changed and if it has not. */
#define SMALL_CELL			160
#define TINY_CELL			48

CvgRelColumn *
cvg_shaped_column(CvgRel *rel, int unit, CvgShape shape)
{
	CvgRelColumn *col = &rel->columns[rel->members[rel->first_member[unit]]];

	return shape != CVG_SHAPE_NONE && rel->first_member[unit + 1] == rel->first_member[unit] + 1 &&
		cvg_column_shape(col, cvg_is_sequence(shape)) == shape ? col : NULL;
}

/* Return a column's value in a row, detoasted if asked for. */
static NullableDatum
value_in(const CvgRelColumn *col, TupleTableSlot *slot, bool detoast)
{
	NullableDatum value;

	value.value = slot_getattr(slot, col->attnum, &value.isnull);
	if (detoast && !value.isnull)
		value.value = PointerGetDatum(PG_DETOAST_DATUM(value.value));
	return value;
}

/* Give the write to a cell its facts, and return them. */
static CvgFactWrite *
begin_write(const CvgColumnWrite *write, CvgFactOp op, CvgShape shape, CvgCellWrite *out)
{
	CvgFactWrite *facts = palloc_object(CvgFactWrite);

	*facts = (CvgFactWrite) {op, shape, PgStartTime, write->seen};
	out->facts = facts;
	out->recode = cvg_content_recode;
	return facts;
}

bool
cvg_fact_column_record(const CvgColumnWrite *write, const CvgStrategy *strategy, bool is_whole,
					   CvgCellWrite *out)
{
	const CvgCellView *view = write->view;
	CvgShape	shape = cvg_strategy_shape(strategy);
	const CvgRelColumn *col = cvg_shaped_column(write->rel, write->unit, shape);
	bool		is_insert = write->oldslot == NULL;
	NullableDatum values[2] = {{.isnull = true}};
	CvgFactWrite *facts;

	if (col == NULL || view->multi || view->counted ||
		(!is_insert && !cvg_old_edits_can_convert(view->edits, write->seen)))
		return false;
	facts = begin_write(write, CVG_FACTS_WHOLE, shape, out);
	values[0] = is_insert ? values[0] : value_in(col, write->oldslot, true);
	values[1] = value_in(col, write->newslot, !is_insert);
	for (int i = 0; i < lengthof(values); i++)
		is_whole |= values[i].isnull ? i == 1 && !is_insert : cvg_is_opaque(col, shape, values[i]);
	if (!is_whole && !is_insert)
		cvg_contents_to_write(col, values, view->nmarks > 0, facts);
	if (!is_whole && !is_insert && cvg_fact_cell_is_as_inserted(view->facts))
		facts->inserted = cvg_content_of(col, shape, values[0]).bytes;
	if (!is_whole &&
		(!cvg_is_sequence(shape) || Max(facts->old.len, facts->new.len) <= MAX_EDITED_BYTES + 1))
		facts->op = !is_insert ? CVG_FACTS_UPDATE :
			values[1].isnull ? CVG_FACTS_INSERT_NULL : CVG_FACTS_INSERT;
	return true;
}

bool
cvg_fact_column_forget(const CvgColumnWrite *write, CvgCellWrite *out)
{
	CvgShape	shape = cvg_fact_cell_shape(write->view->facts.bytes);
	const CvgRelColumn *col = cvg_shaped_column(write->rel, write->unit, shape);
	CvgFactWrite *facts;

	if (col == NULL || !write->rel->has_shapes ||
		!cvg_fact_cell_can_forget(write->view->facts, write->seen))
		return false;
	facts = begin_write(write, CVG_FACTS_FORGET, shape, out);
	facts->is_unmarked = true;	/* no user has added anything */
	if (cvg_is_sequence(shape))
		facts->old = facts->new =
			cvg_content_of(col, shape, value_in(col, write->newslot, false)).bytes;
	return true;
}

/* ----------------------------------------------------------------
 *		Changes
 * ----------------------------------------------------------------
 */

/* The argument of read_content(). */
typedef struct BriefedColumn
{
	const CvgLoggedUpdate *update;
	const CvgRelColumn *col;
} BriefedColumn;

/* CvgBriefing.read */
static CvgSlice
read_content(void *arg, bool is_new, CvgShape shape)
{
	const BriefedColumn *c = arg;

	return cvg_content_of(c->col, shape, value_in(c->col, c->update->slots[is_new], false)).bytes;
}

/* A CvgBriefFn; "arg" is the CvgLoggedUpdate. */
static bool
brief_unit(void *arg, uint32 id, CvgBriefing *briefing, CvgBuf *out)
{
	CvgLoggedUpdate *update = arg;
	CvgRel	   *rel = update->rel;
	const uint32 *listed = bsearch(&id, rel->units, rel->nunits, sizeof(uint32), cvg_uint32_cmp);
	int			unit = listed != NULL ? (int) (listed - rel->units) : -1;
	CvgShape	shape = cvg_fact_cell_shape(briefing->new.bytes);
	BriefedColumn c = {update, unit >= 0 ? cvg_shaped_column(rel, unit, shape) : NULL};
	CvgArena	mem = {0};
	NullableDatum value;
	bool		is_made;

	if (c.col == NULL || update->slots[0] == NULL)
		return false;
	value = value_in(c.col, update->slots[1], false);
	briefing->sent = !update->written[unit] ? CVG_SENT_NOTHING :
		cvg_is_sequence(shape) && !value.isnull && toast_raw_datum_size(value.value) > SMALL_VALUE ?
		CVG_SENT_INSERTED : CVG_SENT_WHOLE;
	if (briefing->sent == CVG_SENT_WHOLE && briefing->new.bytes.len <= SMALL_CELL)
		return false;
	if (briefing->new.bytes.len <= TINY_CELL &&
		cvg_slice_eq(briefing->old.bytes, briefing->new.bytes))
		return false;
	briefing->read = read_content;
	briefing->arg = &c;
	is_made = cvg_fact_cell_brief(&mem, briefing, out);
	if (is_made && briefing->sent == CVG_SENT_INSERTED)
		update->inserted[unit] = cvg_content_value(c.col, shape, briefing->inserted);
	briefing->arg = NULL;
	cvg_arena_free(&mem);
	return is_made;
}

CvgSlice
cvg_fact_columns_brief(CvgLoggedUpdate *update, CvgSlice old, CvgSlice state)
{
	CvgBuf		out = cvg_new_buf();

	return cvg_row_facts_brief(old, state, brief_unit, update, &out) ? cvg_buf_slice(&out) : state;
}

bool
cvg_column_is_partial(CvgRel *rel, int column, CvgSlice state)
{
	const CvgRelColumn *col = &rel->columns[column];
	CvgCellView view;

	return col->unit >= 0 && cvg_rowstate_cell(state, rel->units[col->unit], &view) &&
		(cvg_fact_cell_is_partial(view.facts.bytes) ||
		 cvg_edited_head(&view).form == CVG_BRIEF_INSERTED);
}
