/*-------------------------------------------------------------------------
 *
 * rowstate_units.c
 *	  Converting a row state that was written under an earlier definition of its table.
 *
 * Units are named after columns.  When a column is renamed, or joins others in
 * a group, a state still has it under the former name, and a move brings it to
 * the present one.  The clocks are left alone, so a state compares equal to its
 * conversion.  Where dots meet, the larger one is taken, so it does not matter
 * whether states are merged before or after the conversion.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/rowstate.h"

#include "core/row/rowstate_parts.h"

/* Is there anything to move? */
static bool
concerns(const CvgRowParts *parts, const CvgUnitMove *move)
{
	return (cvg_row_unit(parts, move->from) != NULL || cvg_row_cell(parts, move->from) != NULL) &&
		(move->before == 0 || cvg_row_unit_dot(parts, move->from).stamp < move->before);
}

static void
take_away(CvgRowParts *parts, uint32 id)
{
	CvgRowUnit *unit = cvg_row_unit(parts, id);

	if (unit != NULL)
	{
		parts->nunits--;
		memmove(unit, unit + 1, sizeof(CvgRowUnit) * (parts->units + parts->nunits - unit));
	}
	cvg_row_set_cell(parts, id, NULL);
}

/* Bring the dot unless the target has a later one, and the cell unless the target has one. */
static void
bring(CvgRowParts *parts, const CvgRowParts *old, const CvgUnitMove *move)
{
	const CvgRowUnit *from = cvg_row_unit(old, move->from);
	const CvgRowCell *cell = cvg_row_cell(old, move->from);
	CvgRowUnit *to = from != NULL ? cvg_row_enter_unit(parts, move->to, 1) : NULL;
	CvgBuf		body;

	if (to != NULL && cvg_row_dot_cmp(to->dot, from->dot) < 0)
		to->dot = from->dot;
	if (cell == NULL || cvg_row_cell(parts, move->to) != NULL)
		return;
	cvg_buf_init(&body);
	cvg_put_bytes(&body, cell->body.data, cell->body.len);
	cvg_row_set_cell(parts, move->to, &body);
}

/*
 * All moves start from the state as it was, so that columns may have exchanged
 * their names.
 */
CvgStatus
cvg_rowstate_move_units(CvgSlice state, const CvgUnitMove *moves, int n,
						bool *moved, CvgBuf *out)
{
	CvgRowParts old;
	CvgRowParts parts;
	CvgStatus	status = cvg_row_load(state, &old);

	*moved = false;
	if (status != CVG_OK)
		return status;
	for (int i = 0; i < n && state.len > 0; i++)
		*moved |= concerns(&old, &moves[i]);
	if (*moved)
	{
		(void) cvg_row_load(state, &parts);
		for (int i = 0; i < n; i++)
		{
			if (concerns(&old, &moves[i]))
				take_away(&parts, moves[i].from);
		}
		for (int i = 0; i < n; i++)
		{
			if (moves[i].to != 0 && concerns(&old, &moves[i]))
				bring(&parts, &old, &moves[i]);
		}
		cvg_row_encode(&parts, out);
		cvg_row_free(&parts);
	}
	cvg_row_free(&old);
	return CVG_OK;
}
