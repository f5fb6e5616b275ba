/*-------------------------------------------------------------------------
 *
 * uncaptured.c
 *	  converge.uncaptured: replicated tables that were written to while their triggers
 *	  were disabled.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/table.h"
#include "catalog/rows.h"
#include "catalog/uncaptured.h"
#include "utils/timestamp.h"

enum
{
	UNCAPTURED_RELID = 1,
	UNCAPTURED_SINCE,
	UNCAPTURED_COLUMNS = UNCAPTURED_SINCE
};

/* Does the table have a note?  With take, delete it.  There are few, so scan them all. */
static bool
find_note(Oid root, bool take)
{
	bool		found = false;

	cvg_foreach_row(rows, CVG_T_UNCAPTURED, InvalidOid, RowExclusiveLock)
	{
		if (DatumGetObjectId(cvg_rows_get(&rows, UNCAPTURED_RELID)) != root)
			continue;
		found = true;
		if (take)
			cvg_rows_delete(&rows);
	}
	return found;
}

/*
 * Two transactions may both note the same table.  We must not increment the command counter here, because
 * the running statement already has its command id.
 */
void
cvg_uncaptured_note(Oid root)
{
	Datum		values[UNCAPTURED_COLUMNS] = {ObjectIdGetDatum(root), TimestampTzGetDatum(GetCurrentTimestamp())};
	bool		nulls[UNCAPTURED_COLUMNS] = {false};
	Relation	notes;

	/* not there before ALTER EXTENSION UPDATE */
	if (!cvg_table_exists(CVG_T_UNCAPTURED) || find_note(root, false))
		return;
	notes = table_open(cvg_table_oid(CVG_T_UNCAPTURED), RowExclusiveLock);
	cvg_meta_insert(notes, values, nulls, UNCAPTURED_COLUMNS);
	table_close(notes, NoLock);
}

bool
cvg_uncaptured_forget(Oid root)
{
	return find_note(root, true);
}
