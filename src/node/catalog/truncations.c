/*-------------------------------------------------------------------------
 *
 * truncations.c
 *	  converge.truncations: the latest TRUNCATE of each table that has left no tombstones.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/group_id.h"
#include "node/catalog/meta.h"
#include "node/catalog/truncations.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "utils/inval.h"

enum
{
	RELID_COLUMN = 1,
	NOTE_COLUMN,
	STAMP_COLUMN,
	HAD_COLUMN
};

List *
cvg_truncation_rows(Oid relid)
{
	List	   *found = NIL;

	cvg_foreach_row(rows, CVG_T_TRUNCATIONS, relid, AccessShareLock)
	{
		CvgTruncationRow *row = palloc_object(CvgTruncationRow);

		*row = (CvgTruncationRow) {DatumGetObjectId(cvg_rows_get(&rows, RELID_COLUMN)),
								   cvg_slice_string(cvg_rows_get_text(&rows, NOTE_COLUMN)),
								   DatumGetInt64(cvg_rows_get(&rows, STAMP_COLUMN)),
								   cvg_slice_string(cvg_rows_get_text(&rows, HAD_COLUMN))};
		found = lappend(found, row);
	}
	return found;
}

CvgTruncation
cvg_truncation_of_row(const CvgTruncationRow *row)
{
	CvgBuf		had = cvg_new_buf();

	if (cvg_vclock_parse(row->had, &had, NULL) != CVG_OK)
		elog(ERROR, "invalid clock in the truncation \"%s\"", row->note);
	return (CvgTruncation) {row->at, cvg_buf_slice(&had), cvg_group_id_stamp(cvg_group_id)};
}

void
cvg_truncation_store(const CvgTruncationRow *row)
{
	(void) cvg_trusted_sql("INSERT INTO converge.truncations AS t VALUES ($1, $2, $3, $4)"
						   " ON CONFLICT (relid) DO UPDATE SET note = $2, stamp = $3, had = $4"
						   " WHERE t.stamp < $3", "osls", row->relid, row->note, row->at, row->had);
	CacheInvalidateRelcacheByRelid(row->relid);
}

void
cvg_truncations_forget(Oid rootid)
{
	if (cvg_truncation_rows(InvalidOid) != NIL)
		(void) cvg_trusted_sql("DELETE FROM converge.truncations"
							   " WHERE $1 IN (relid, pg_partition_root(relid)::oid)"
							   "   AND relid IN (SELECT oid FROM pg_class)", "o", rootid);
}

List *
cvg_truncations_prune(void)
{
	List	   *notes = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("DELETE FROM converge.truncations WHERE relid IN ("
								 "  SELECT relid FROM converge.truncations"
								 "  WHERE NOT EXISTS (SELECT FROM pg_class WHERE oid = relid)"
								 "  FOR UPDATE SKIP LOCKED) RETURNING note", ""))
		notes = lappend(notes, unconstify(char *, (const char *) row[0]));
	return notes;
}
