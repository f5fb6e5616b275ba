/*-------------------------------------------------------------------------
 *
 * claim_ages.c
 *	  Since when has a row had its values in the unique indexes and exclusion constraints of its
 *	  table?
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/versions.h"
#include "replication/quarantine/rows_int.h"
#include "storage/quarantine/quarantine.h"

/* Units of the columns that one constraint, or any, depends on. */
static int
claimed_units(const CvgTarget *target, int rival, uint32 *units)
{
	CvgRel	   *rel = target->info;
	int			n = 0;

	for (int j = 0; j < rel->desc->ncolumns; j++)
	{
		bool		claims = false;

		for (int i = 0; i < target->nrivals && rel->columns[j].unit >= 0; i++)
			claims |= (rival < 0 || rival == i) &&
				bms_is_member(rel->columns[j].attnum - FirstLowInvalidHeapAttributeNumber,
							  target->rivals[i].attrs);
		if (claims && n < CVG_MAX_UNITS)
			units[n++] = rel->desc->columns[j].unit;
	}
	return n;
}

CvgRank
cvg_claimed_since(const CvgTarget *target, int rival, CvgSlice state)
{
	uint32		units[CVG_MAX_UNITS];
	int			n = claimed_units(target, rival, units);

	return cvg_claim_rank(state, units, n);
}

bool
cvg_claims_differ_in_age(CvgDb *db, const CvgTarget *target)
{
	uint32		all[CVG_MAX_UNITS];
	uint32		units[CVG_MAX_UNITS];
	int			nall = claimed_units(target, -1, all);

	for (int i = 0; i < target->nrivals; i++)
	{
		/* in the order of the columns, so equal sets are equal bytes */
		if (claimed_units(target, i, units) != nall ||
			memcmp(all, units, nall * sizeof(uint32)) != 0)
			return cvg_all_run(db, CVG_RELEASE_CLAIMS, NULL);
	}
	return false;
}
