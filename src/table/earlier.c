/*-------------------------------------------------------------------------
 *
 * earlier.c
 *	  Following columns and units from earlier definitions of a table to the present one.
 *
 * Tombstones, quarantined rows and row states outlive migrations.  The name that a column has in them
 * may belong to another column by now, so it is followed through the history of the table.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/column_history.h"
#include "catalog/descriptors.h"
#include "table/earlier.h"
#include "table/relrow.h"
#include "utils/lsyscache.h"

/* The last answer is kept, since rows that were deleted together often come back together. */
static struct
{
	Oid			rootid;
	uint64		present;
	uint64		earlier;
	int16		column[CVG_MAX_COLUMNS];	/* present, by earlier column; -1: dropped */
}			followed;

static void
follow(const CvgRel *rel, const CvgDescriptor *earlier)
{
	const CvgPastColumn **then = palloc0(sizeof(CvgPastColumn *) * (earlier->ncolumns + 1));
	int			npast;
	CvgPastColumn *past = cvg_history_columns(rel->rootid, &npast);

	followed.rootid = InvalidOid;
	if (npast > 0)
		cvg_past_find(past, npast, earlier, then);
	for (int i = 0; i < earlier->ncolumns; i++)
	{
		char	   *name = then[i] != NULL ? get_attname(rel->rootid, then[i]->attnum, true) : NULL;

		followed.column[i] = cvg_descriptor_column(rel->desc, name != NULL ? cvg_slice_cstring(name) : earlier->columns[i].name);
	}
	followed.present = rel->desc->hash;
	followed.earlier = earlier->hash;
	followed.rootid = rel->rootid;
}

const CvgValue *
cvg_earlier_value(const CvgRel *rel, int column, const CvgImage *image)
{
	bool		same = image->hash == rel->desc->hash;
	const CvgDescriptor *earlier = same ? rel->desc : cvg_descriptor_lookup(image->hash);

	if (earlier == NULL)
		return NULL;
	if (!same && (followed.rootid != rel->rootid || followed.present != rel->desc->hash || followed.earlier != earlier->hash))
		follow(rel, earlier);
	for (int i = 0; i < image->ncolumns && image->cols[i] < earlier->ncolumns; i++)
	{
		int			then = image->cols[i];

		if ((same ? then : followed.column[then]) == column)
			return cvg_slice_eq(earlier->columns[then].type_name, rel->desc->columns[column].type_name) ? &image->values[i] : NULL;
	}
	return NULL;
}

bool
cvg_earlier_unit(const CvgRel *rel, int column, uint32 unit)
{
	uint32		present = rel->desc->columns[column].unit;

	for (int i = 0; i < rel->nmoves; i++)
	{
		if (rel->moves[i].from == unit && rel->moves[i].to == present)
			return true;
	}
	return unit == present;
}

/* ----------------------------------------------------------------
 *		From former units to the present ones
 * ----------------------------------------------------------------
 */

/*
 * The unit that a column of the root is in now; 0 when it is dropped, or in
 * none.  Numbers of columns in "rel" may be those of a partition.
 */
static uint32
present_unit(const CvgRel *rel, AttrNumber attnum)
{
	char	   *name = get_attname(rel->rootid, attnum, true);
	int			i = name != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(name)) : -1;

	return i >= 0 ? rel->desc->columns[i].unit : 0;
}

/*
 * Since when the unit has had its present column; 0 if it has none.  Earlier writes to it belong to
 * another column of the same name.
 */
static CvgStamp
unit_since(const CvgRel *rel, uint32 unit, const CvgPastColumn *past, int npast)
{
	CvgStamp	since = 0;

	for (int i = 0; i < npast; i++)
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
	for (int i = 0; i < n; i++)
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
	int			j;

	for (int i = 0; i < n; i++)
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

	*n = 0;
	for (int i = 0; i < npast; i++)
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
