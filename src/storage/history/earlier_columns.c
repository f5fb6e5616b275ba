/*-------------------------------------------------------------------------
 *
 * earlier_columns.c
 *	  Matching the columns of earlier definitions of a table with its present columns.
 *
 * Row states, and the stored values of deleted and quarantined rows, outlive ALTER TABLE.  They
 * identify columns by name, and a name may belong to another column by now.  So the name is
 * followed through the recorded history of the table's columns (CvgPastColumn).  relcache.c
 * computes the moves when it caches a table.  relrow.h declares the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "storage/table/relrow.h"
#include "utils/lsyscache.h"

/*
 * The latest mapping from an earlier descriptor to the present one.  It is cached, since rows that
 * were deleted together often come back together.
 */
static struct
{
	Oid			rootid;			/* InvalidOid if nothing is cached */
	uint64		present;		/* hashes of the two descriptors */
	uint64		earlier;
	int16		column[CVG_MAX_COLUMNS];	/* for each earlier column the present one, or -1 */
}			followed;

/*
 * Fill in "followed" for an earlier descriptor.  A column that the history lacks is matched by
 * name.
 */
static void
map_earlier_columns(const CvgRel *rel, const CvgDescriptor *earlier)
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

		followed.column[i] = cvg_descriptor_column(rel->desc,
												   name != NULL ? cvg_slice_cstring(name) :
																  earlier->columns[i].name);
	}
	followed.present = rel->desc->hash;
	followed.earlier = earlier->hash;
	followed.rootid = rel->rootid;
}

/* Return an image's value for a present column, or NULL if it has none of the present type. */
const CvgValue *
cvg_earlier_value(const CvgRel *rel, int column, const CvgImage *image)
{
	bool		same = image->hash == rel->desc->hash;
	const CvgDescriptor *earlier = same ? rel->desc : cvg_descriptor_lookup(image->hash);

	if (earlier == NULL)
		return NULL;
	if (!same &&
		(followed.rootid != rel->rootid || followed.present != rel->desc->hash ||
		 followed.earlier != earlier->hash))
		map_earlier_columns(rel, earlier);
	for (int i = 0; i < image->ncolumns && image->cols[i] < earlier->ncolumns; i++)
	{
		int			then = image->cols[i];

		if ((same ? then : followed.column[then]) == column)
			return cvg_slice_eq(earlier->columns[then].type_name,
								rel->desc->columns[column].type_name) ?
				&image->values[i] :
				NULL;
	}
	return NULL;
}

/* Return the present unit id of the root's column attnum; 0 if it is dropped or has no unit. */
static uint32
present_unit(const CvgRel *rel, AttrNumber attnum)
{
	char	   *name;
	int			i;

	/* a partition may number its columns differently, so only the root can do without the name */
	for (i = 0; rel->relid == rel->rootid && i < rel->desc->ncolumns; i++)
	{
		if (rel->columns[i].attnum == attnum)
			return rel->desc->columns[i].unit;
	}
	name = get_attname(rel->rootid, attnum, true);
	i = name != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(name)) : -1;
	return i >= 0 ? rel->desc->columns[i].unit : 0;
}

/*
 * Return the time since which a unit id has stood for its present column, or 0 if it stands for
 * none.  Earlier writes to that id belong to another column of the same name.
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

/* Is there a move from unit "from" to unit *to, or to any unit if "to" is NULL? */
static bool
has_move(const CvgUnitMove *moves, int n, uint32 from, const uint32 *to)
{
	for (int i = 0; i < n; i++)
	{
		if (moves[i].from == from && (to == NULL || moves[i].to == *to))
			return true;
	}
	return false;
}

/* Is this the unit id of a column, or one that the column had under an earlier name? */
bool
cvg_earlier_unit(const CvgRel *rel, int column, uint32 unit)
{
	uint32		present = rel->desc->columns[column].unit;

	return unit == present || has_move(rel->moves, rel->nmoves, unit, &present);
}

/* Compare moves for qsort(), so that those without a time limit ("before") come first. */
static int
by_before(const void *a, const void *b)
{
	return (((const CvgUnitMove *) a)->before != 0) - (((const CvgUnitMove *) b)->before != 0);
}

/*
 * Return the moves from former unit ids to the present ones, or NULL, and set *n.  A move to unit 0
 * drops what a state says of the unit.  If "before" is set, only writes before that time move.
 */
CvgUnitMove *
cvg_history_moves(const CvgRel *rel, const CvgPastColumn *past, int npast, int *n)
{
	CvgUnitMove *moves = palloc(sizeof(CvgUnitMove) * npast);
	int			found = 0;

	for (int i = 0; i < npast; i++)
	{
		CvgUnitMove move = {past[i].unit, present_unit(rel, past[i].attnum), 0};

		if (move.from == 0 || move.from == move.to)
			continue;
		move.before = unit_since(rel, move.from, past, npast);
		/* the unit of a dropped column is harmless until its name is reused */
		if (move.to == 0 && move.before == 0)
			continue;
		/* the present column had the unit first, so there are no earlier writes */
		if (move.before != 0 && move.before <= past[i].since)
			continue;
		if (!has_move(moves, found, move.from, &move.to))
			moves[found++] = move;
	}

	/*
	 * States are written back after moving, and then read again, so no move may begin where another
	 * ends.  If two columns have exchanged names, earlier writes stay with the names until each
	 * column is written again.
	 */
	*n = 0;
	for (int i = 0; i < found; i++)
	{
		if (moves[i].to == 0 || !has_move(moves, found, moves[i].to, NULL))
			moves[(*n)++] = moves[i];
	}
	qsort(moves, *n, sizeof(CvgUnitMove), by_before);
	return *n > 0 ? moves : NULL;
}
