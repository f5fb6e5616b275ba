/*-------------------------------------------------------------------------
 *
 * stale_tables.c
 *	  converge.stale_tables: the tables that this branch has to copy again.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_class.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/stale_tables.h"
#include "utils/lsyscache.h"

/* Columns of converge.stale_tables. */
enum
{
	STALE_RELID = 1,
	STALE_MARKED_AT
};

void
cvg_stale_table_mark(Oid rootid)
{
	cvg_rows_add(CVG_T_STALE_TABLES,
				 CVG_ROW(ObjectIdGetDatum(rootid), Int64GetDatum(cvg_history_now())));
}

bool
cvg_has_stale_tables(void)
{
	return cvg_rows_any(CVG_T_STALE_TABLES, InvalidOid);
}

/* Order two marks by their timestamps, for list_sort(). */
static int
compare_marks(const ListCell *a, const ListCell *b)
{
	CvgStamp	first = ((const CvgStaleMark *) lfirst(a))->marked_at;
	CvgStamp	second = ((const CvgStaleMark *) lfirst(b))->marked_at;

	return (first > second) - (first < second);
}

/* Return the marks of materialized views, or else the others. */
static List *
read_marks(bool of_views)
{
	List	   *marks = NIL;

	cvg_foreach_row(rows, CVG_T_STALE_TABLES, InvalidOid, AccessShareLock)
	{
		CvgStaleMark *mark = palloc_object(CvgStaleMark);

		mark->relid = DatumGetObjectId(cvg_rows_get(&rows, STALE_RELID));
		mark->marked_at = DatumGetInt64(cvg_rows_get(&rows, STALE_MARKED_AT));
		if ((get_rel_relkind(mark->relid) == RELKIND_MATVIEW) == of_views)
			marks = lappend(marks, mark);
	}
	list_sort(marks, compare_marks);
	return marks;
}

List *
cvg_stale_marks(void)
{
	return read_marks(false);
}

List *
cvg_stale_view_marks(void)
{
	return read_marks(true);
}

void
cvg_stale_marks_delete(List *marks)
{
	foreach_ptr(CvgStaleMark, mark, marks)
	{
		cvg_foreach_row(rows, CVG_T_STALE_TABLES, mark->relid, RowExclusiveLock)
		{
			if (DatumGetInt64(cvg_rows_get(&rows, STALE_MARKED_AT)) == mark->marked_at)
				cvg_rows_delete(&rows);
		}
	}
}
