/*-------------------------------------------------------------------------
 *
 * unit_moves.c
 *	  From units of former definitions of a table to the present ones.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/column_history.h"
#include "table/relrow.h"
#include "utils/lsyscache.h"

/*
 * The unit that a column of the root is in now; 0 when it is dropped, or in
 * none.  Numbers of columns in "rel" may be those of a partition.
 */
static uint32
present_unit(const CvgRel *rel, AttrNumber attnum)
{
	char	   *name = get_attname(rel->rootid, attnum, true);
	int			i;

	for (i = 0; name != NULL && i < rel->desc->ncolumns; i++)
	{
		if (cvg_slice_eq(rel->desc->columns[i].name, cvg_slice_cstring(name)))
			return rel->desc->columns[i].unit;
	}
	return 0;
}

/*
 * Since when a unit is what it is: 0 if no column is in it now.  What was
 * written to it before that was written to another column of its name.
 */
static CvgStamp
unit_since(const CvgRel *rel, uint32 unit, const CvgPastColumn *past, int npast)
{
	CvgStamp	since = 0;
	int			i;

	for (i = 0; i < npast; i++)
	{
		if (past[i].unit == unit && present_unit(rel, past[i].attnum) == unit &&
			(since == 0 || past[i].since < since))
			since = past[i].since;
	}
	return since;
}

/* Is it among the moves already? */
static bool
has_move(const CvgUnitMove *moves, int n, CvgUnitMove move)
{
	int			i;

	for (i = 0; i < n; i++)
	{
		if (moves[i].from == move.from && moves[i].to == move.to)
			return true;
	}
	return false;
}

/*
 * States are written back after moving, and then read again: no move may begin
 * where another ends.  So where two columns have exchanged their names, what was
 * written before stays with the names until each is written again.
 */
static int
drop_circles(CvgUnitMove *moves, int n)
{
	int			kept = 0;
	int			i;
	int			j;

	for (i = 0; i < n; i++)
	{
		for (j = 0; j < n; j++)
		{
			if (moves[i].to != 0 && moves[j].from == moves[i].to)
				break;
		}
		if (j == n)
			moves[kept++] = moves[i];
	}
	return kept;
}

static int
by_before(const void *a, const void *b)
{
	return (((const CvgUnitMove *) a)->before != 0) - (((const CvgUnitMove *) b)->before != 0);
}

CvgUnitMove *
cvg_history_moves(const CvgRel *rel, int *n)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(rel->rootid, &npast);
	CvgUnitMove *moves = npast > 0 ? palloc(sizeof(CvgUnitMove) * npast) : NULL;
	int			i;

	*n = 0;
	for (i = 0; i < npast; i++)
	{
		CvgUnitMove move = {past[i].unit, present_unit(rel, past[i].attnum), 0};

		if (move.from == 0 || move.from == move.to)
			continue;
		move.before = unit_since(rel, move.from, past, npast);
		/* of a dropped column whose name nobody has: it does no harm */
		if (move.to == 0 && move.before == 0)
			continue;
		/* the unit is as old as this: nothing was written before */
		if (move.before != 0 && move.before <= past[i].since)
			continue;
		if (!has_move(moves, *n, move))
			moves[(*n)++] = move;
	}
	*n = drop_circles(moves, *n);
	if (*n > 1)
		qsort(moves, *n, sizeof(CvgUnitMove), by_before);
	return *n > 0 ? moves : NULL;
}
