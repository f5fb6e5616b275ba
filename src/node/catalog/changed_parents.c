/*-------------------------------------------------------------------------
 *
 * changed_parents.c
 *	  The table converge.changed_parents.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/changed_parents.h"
#include "node/catalog/meta.h"
#include "node/catalog/versions.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

/* Its columns. */
enum
{
	NOTE_RELID = 1,
	NOTE_CHANGED_AT,
	NOTE_SEQ,
	NOTE_WRITER,
	NOTE_FORMER,
	NOTE_PRESENT
};

void
cvg_changed_parent_add(const CvgChangedParent *note)
{
	if (cvg_installed(CVG_CAP_CHANGED_PARENTS))
		cvg_rows_add(CVG_T_CHANGED_PARENTS,
					 CVG_ROW(ObjectIdGetDatum(note->relid), Int64GetDatum(note->changed_at),
							 Int64GetDatum(note->seq), CStringGetTextDatum(note->writer),
							 note->former, note->present));
}

List *
cvg_changed_parents(void)
{
	List	   *notes = NIL;
	SnapshotData dirty;
	CvgRows		rows;

	if (!cvg_installed(CVG_CAP_CHANGED_PARENTS))
		return NIL;
	InitDirtySnapshot(dirty);
	cvg_rows_read(&rows, CVG_T_CHANGED_PARENTS, &dirty);
	while (cvg_rows_next(&rows))
	{
		CvgChangedParent *note = palloc_object(CvgChangedParent);

		*note = (CvgChangedParent) {
			DatumGetObjectId(cvg_rows_get(&rows, NOTE_RELID)),
			DatumGetInt64(cvg_rows_get(&rows, NOTE_CHANGED_AT)),
			DatumGetInt64(cvg_rows_get(&rows, NOTE_SEQ)),
			TextDatumGetCString(cvg_rows_get(&rows, NOTE_WRITER)),
			PointerGetDatum(PG_DETOAST_DATUM_COPY(cvg_rows_get(&rows, NOTE_FORMER))),
			PointerGetDatum(PG_DETOAST_DATUM_COPY(cvg_rows_get(&rows, NOTE_PRESENT)))
		};
		notes = lappend(notes, note);
	}
	cvg_rows_end(&rows);
	return notes;
}

void
cvg_changed_parents_trim(CvgStamp stable)
{
	if (cvg_installed(CVG_CAP_CHANGED_PARENTS))
		(void) cvg_sql("DELETE FROM converge.changed_parents WHERE changed_at <= $1", "l", stable);
}
