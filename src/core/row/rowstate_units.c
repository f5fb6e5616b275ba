/*-------------------------------------------------------------------------
 *
 * rowstate_units.c
 *	  A row state that was written under another definition of its table, as
 *	  one under today's.
 *
 * Units are named after columns.  When a column is renamed, or joins others in
 * a group, what a state says of it is found under the former name: a move
 * brings it to the present one.  The clocks are left alone, so a state and what
 * becomes of it are equal in every order; and since a dot is moved by taking
 * the larger one, moving is a homomorphism of merging: it does not matter
 * whether states are merged before or after.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/rowstate.h"

#include "core/row/rowstate_parts.h"

/* Give a unit this dot, unless it has a later one. */
static void
raise_unit(CvgRowParts *parts, uint32 id, CvgRowDot dot)
{
	bool		found;
	int			at = cvg_row_find_unit(parts, id, &found);

	if (found)
	{
		if (cvg_row_dot_cmp(parts->units[at].dot, dot) < 0)
			parts->units[at].dot = dot;
		return;
	}
	cvg_row_reserve(parts, 0, parts->nunits + 1);
	memmove(&parts->units[at + 1], &parts->units[at],
			sizeof(CvgRowUnit) * (parts->nunits - at));
	parts->units[at].id = id;
	parts->units[at].dot = dot;
	parts->nunits++;
}

/* When the unit was last written, or was born. */
static CvgRowDot
dot_of_unit(const CvgRowParts *parts, uint32 id)
{
	bool		found;
	int			at = cvg_row_find_unit(parts, id, &found);

	return found ? parts->units[at].dot : parts->birth;
}

/* Is there anything to move? */
static bool
concerns(const CvgRowParts *parts, const CvgUnitMove *move)
{
	bool		unit;
	bool		cell;

	(void) cvg_row_find_unit(parts, move->from, &unit);
	(void) cvg_row_find_cell(parts, move->from, &cell);
	return (unit || cell) &&
		(move->before == 0 || dot_of_unit(parts, move->from).stamp < move->before);
}

static void
take_away(CvgRowParts *parts, uint32 id)
{
	bool		found;
	int			at = cvg_row_find_unit(parts, id, &found);

	if (found)
	{
		parts->nunits--;
		memmove(&parts->units[at], &parts->units[at + 1],
				sizeof(CvgRowUnit) * (parts->nunits - at));
	}
	cvg_row_set_cell(parts, id, NULL);
}

/* The dot, and the cell unless the unit that it comes to has one. */
static void
bring(CvgRowParts *parts, const CvgRowParts *old, const CvgUnitMove *move)
{
	bool		found;
	int			at = cvg_row_find_unit(old, move->from, &found);
	CvgBuf		body;

	if (found)
		raise_unit(parts, move->to, old->units[at].dot);
	at = cvg_row_find_cell(old, move->from, &found);
	if (!found)
		return;
	(void) cvg_row_find_cell(parts, move->to, &found);
	if (found)
		return;
	cvg_buf_init(&body);
	cvg_put_bytes(&body, old->cells[at].body.data, old->cells[at].body.len);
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
	int			i;

	*moved = false;
	if (status != CVG_OK)
		return status;
	for (i = 0; i < n && state.len > 0; i++)
		*moved |= concerns(&old, &moves[i]);
	if (*moved)
	{
		(void) cvg_row_load(state, &parts);
		for (i = 0; i < n; i++)
		{
			if (concerns(&old, &moves[i]))
				take_away(&parts, moves[i].from);
		}
		for (i = 0; i < n; i++)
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
