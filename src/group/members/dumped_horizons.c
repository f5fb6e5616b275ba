/*-------------------------------------------------------------------------
 *
 * dumped_horizons.c
 *	  What an office had when it was dumped.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/dumped_horizons.h"
#include "node/sql/sql.h"
#include "storage/table/relrow.h"
#include "utils/builtins.h"

void
cvg_dumped_horizons_adopt(void)
{
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT to_regclass(t)::oid"
								 " FROM converge.dumped_horizons, unnest(filled) t", ""))
	{
		if (row[0] == NULL || !cvg_has_rows(atooid(row[0]), "true"))
			return;
	}
	(void) cvg_trusted_sql("UPDATE converge.dumped_horizons SET adopted = horizons IS NOT NULL",
						   "");
}

char *
cvg_dumped_horizons(void)
{
	return cvg_trusted_text("SELECT converge.merge(horizons)::text FROM converge.dumped_horizons"
							" WHERE adopted HAVING count(*) > 0", "");
}

char *
cvg_dumped_stable(void)
{
	return cvg_trusted_text("SELECT converge.merge(stable)::text FROM converge.dumped_horizons"
						 " HAVING count(stable) > 0", "");
}

CvgStamp
cvg_dumped_at(void)
{
	return pg_strtoint64(cvg_trusted_text("SELECT coalesce(max(dumped_at), 0)"
									   " FROM converge.dumped_horizons", ""));
}
