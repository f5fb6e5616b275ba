/*-------------------------------------------------------------------------
 *
 * offer.c
 *	  What a branch sends to an office that is recovering from it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/branch/offer.h"
#include "miscadmin.h"
#include "node/backend/json_fields.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "storage/rows/rowscan.h"
#include "storage/table/relcache.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/*
 * Return the element of "counts" for a table, or NULL if it has nothing to count.  "had" and
 * "backup" say up to when the office has the writes of each origin, and of all origins.
 */
static char *
count_later_rows(Oid relid, CvgSlice had, CvgStamp backup)
{
	CvgRowScan *scan;
	CvgScannedRow *row;
	int64		rows = 0;
	int64		deletes = 0;

	cvg_row_scan_lock(list_make1_oid(relid));
	PushActiveSnapshot(GetLatestSnapshot());
	scan = cvg_row_scan_begin(list_make1_oid(relid), GetActiveSnapshot(), CVG_ALL_ROWS, NULL, NULL);
	while ((row = cvg_row_scan_next(scan)) != NULL)
	{
		CvgDot		last = cvg_rowstate_last_dot(row->state);

		CHECK_FOR_INTERRUPTS();
		if (last.stamp > Max(backup, cvg_vclock_get(had, last.replica)))
			*(row->location == CVG_ROW_TOMBSTONE ? &deletes : &rows) += 1;
	}
	PopActiveSnapshot();
	return rows + deletes == 0 ? NULL :
		cvg_trusted_text("SELECT jsonb_build_object('table', $1, 'rows', $2, 'deletes', $3)", "sll",
						 cvg_qualified_name(relid), rows, deletes);
}

char *
cvg_offer_make(const char *answer)
{
	char	   *backup = cvg_json_get(answer, "backup_at");
	CvgBuf		had = cvg_new_buf();
	List	   *strategies = NIL;
	List	   *counts = NIL;
	int			nest = cvg_codec_enter();

	if (backup != NULL)
		(void) cvg_vclock_parse(cvg_json_get(answer, "had"), &had, NULL);
	foreach_oid(relid, cvg_registered_tables())
	{
		const CvgRel *rel = cvg_rel_by_oid(relid);
		CvgDescriptor desc;
		char	   *count;

		if (rel == NULL || cvg_slice_eq(rel->desc->schema, cvg_slice_cstring(CVG_SCHEMA)))
			continue;
		if (cvg_descriptor_decode(rel->desc_bytes, &desc, NULL) == CVG_OK && desc.has_strategies)
		{
			char	   *hex = palloc0(2 * rel->desc_bytes.len + 1);

			(void) hex_encode((const char *) rel->desc_bytes.data, rel->desc_bytes.len, hex);
			strategies = lappend(strategies, hex);
		}
		count = backup != NULL ?
			count_later_rows(relid, cvg_buf_slice(&had), pg_strtoint64(backup)) : NULL;
		if (count != NULL)
			counts = lappend(counts, count);
	}
	cvg_codec_leave(nest);
	return cvg_trusted_text("SELECT converge_internal.offered_rows($1::jsonb -> 'unseen') ||"
							" jsonb_build_object('strategies', $2::text[],"
							"   'counts', $3::text[]::jsonb[])", "sss", answer,
							cvg_array_text(strategies), cvg_array_text(counts));
}
