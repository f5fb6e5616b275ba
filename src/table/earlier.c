/*-------------------------------------------------------------------------
 *
 * earlier.c
 *	  Finding a column in what was stored under an earlier definition of its table.
 *
 * Tombstones and quarantined rows outlive migrations.  The name that a column has in them may
 * belong to another column by now, so it is followed through the history of the table.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/column_history.h"
#include "catalog/descriptors.h"
#include "table/earlier.h"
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
