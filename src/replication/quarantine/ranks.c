/*-------------------------------------------------------------------------
 *
 * ranks.c
 *	  Computing since when a row has had its values in unique indexes and exclusion constraints.
 *
 * When rows from different nodes have the same unique value, the row with the earlier rank is
 * visible, and the others are quarantined outside the table (core/row/claims.h).  contest.c and
 * rows.c get the ages from here.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "replication/quarantine/rows_int.h"
#include "storage/quarantine/quarantine.h"

/*
 * Store in "units" the unit of each column that the constraint target->rivals[rival] depends on, in
 * the order of the columns, and return their number.  If "rival" is -1, all constraints count.
 */
static int
ranking_units(const CvgTarget *target, int rival, uint32 *units)
{
	CvgRel	   *rel = target->info;
	int			n = 0;

	Assert(rival >= -1 && rival < target->nrivals);
	for (int j = 0; j < rel->desc->ncolumns; j++)
	{
		bool		counts = false;

		for (int i = 0; i < target->nrivals && rel->columns[j].unit >= 0; i++)
			counts |= (rival < 0 || rival == i) &&
				bms_is_member(rel->columns[j].attnum - FirstLowInvalidHeapAttributeNumber,
							  target->rivals[i].attrs);
		if (counts && n < CVG_MAX_UNITS)
			units[n++] = rel->desc->columns[j].unit;
	}
	return n;
}

/*
 * Return the rank that a row with this state has in the constraint
 * target->rivals[rival].  If "rival" is -1, return its latest rank in any constraint,
 * which is the rank of the row.
 */
CvgRank
cvg_rank_in(const CvgTarget *target, int rival, CvgSlice state)
{
	uint32		units[CVG_MAX_UNITS];
	int			n = ranking_units(target, rival, units);

	return cvg_claim_rank(state, units, n);
}

/*
 * Must a row's ranks be compared for each constraint separately?  That is so if the
 * constraints depend on different units.
 */
bool
cvg_ranks_differ(const CvgTarget *target)
{
	uint32		all[CVG_MAX_UNITS];
	uint32		units[CVG_MAX_UNITS];
	int			nall = ranking_units(target, -1, all);

	for (int i = 0; i < target->nrivals; i++)
	{
		/* both arrays are in the order of the columns, so equal sets are equal bytes */
		if (ranking_units(target, i, units) != nall ||
			memcmp(all, units, nall * sizeof(uint32)) != 0)
			return true;
	}
	return false;
}
