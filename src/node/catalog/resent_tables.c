/*-------------------------------------------------------------------------
 *
 * resent_tables.c
 *	  converge.resent_tables: who has replaced missing rows of which partitioned table here.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/meta.h"
#include "node/catalog/resent_tables.h"
#include "utils/builtins.h"

#define SENDER_COLUMN	2

/* Is there a record for a table and a sender?  With "take", it is deleted. */
static bool
find_record(Oid rootid, CvgSlice sender, bool take)
{
	bool		found = false;

	cvg_foreach_row(rows, CVG_T_RESENT_TABLES, rootid, RowExclusiveLock)
	{
		if (!cvg_slice_eq(cvg_rows_get_text(&rows, SENDER_COLUMN), sender))
			continue;
		found = true;
		if (take)
			cvg_rows_delete(&rows);
	}
	return found;
}

void
cvg_resent_note(Oid rootid, CvgSlice sender)
{
	if (!find_record(rootid, sender, false))
		cvg_rows_add(CVG_T_RESENT_TABLES, CVG_ROW(ObjectIdGetDatum(rootid),
												  CStringGetTextDatum(cvg_slice_string(sender))));
}

bool
cvg_resent_take(Oid rootid, CvgSlice sender)
{
	return find_record(rootid, sender, true);
}
