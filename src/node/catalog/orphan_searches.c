/*-------------------------------------------------------------------------
 *
 * orphan_searches.c
 *	  What is known about the orphans of large tables: the table converge.orphan_searches.
 *
 * orphan_searches.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/orphan_searches.h"
#include "node/sql/sql.h"
#include "utils/timestamp.h"

List *
cvg_orphan_records(void)
{
	List	   *records = NIL;
	CvgTrusted	caller;
	uint64		n;

	caller = cvg_trusted_begin();
	n = cvg_sql("SELECT foreign_key::int8, found, last_sqlstate, can_probe, searched_at, search_ms,"
				" probed_at, probe_after, doubted_at, settled, search_after"
				" FROM converge.orphan_searches", "");
	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		CvgOrphanRecord *record = palloc_object(CvgOrphanRecord);

		*record = (CvgOrphanRecord) {
			.foreign_key = (Oid) cvg_sql_int64(i, 1),
			.found = cvg_sql_text(i, 2),
			.sqlstate = cvg_sql_text(i, 3),
			.can_probe = cvg_sql_bool(i, 4),
			.searched_at = cvg_sql_int64(i, 5),
			.search_ms = cvg_sql_int64(i, 6),
			.probed_at = cvg_sql_int64(i, 7),
			.probe_after = cvg_sql_int64(i, 8),
			.doubted_at = cvg_sql_int64(i, 9),
			.settled = cvg_sql_bytes(i, 10),
			.search_after = cvg_sql_int64(i, 11)
		};
		records = lappend(records, record);
	}
	cvg_trusted_end(&caller);
	return records;
}

CvgOrphanRecord *
cvg_orphan_record_of(List *records, Oid foreign_key)
{
	CvgOrphanRecord *fresh;

	foreach_ptr(CvgOrphanRecord, record, records)
	{
		if (record->foreign_key == foreign_key)
			return record;
	}
	fresh = palloc_object(CvgOrphanRecord);
	*fresh = (CvgOrphanRecord) {.foreign_key = foreign_key,.settled = cvg_slice_cstring("")};
	return fresh;
}

void
cvg_orphan_record_store(const CvgOrphanRecord *r)
{
	(void) cvg_trusted_sql("INSERT INTO converge.orphan_searches AS s"
						   " VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)"
						   " ON CONFLICT (foreign_key) DO UPDATE SET found = $2,"
						   "   last_sqlstate = $3, can_probe = $4, searched_at = $5,"
						   "   search_ms = $6, probed_at = $7, probe_after = $8,"
						   "   settled = $10, search_after = $11,"
						   "   doubted_at = CASE WHEN s.doubted_at <= clock_timestamp()"
						   "     THEN GREATEST(s.doubted_at, $9) ELSE $9 END",
						   "ossbtltttyt", r->foreign_key, r->found, r->sqlstate, r->can_probe,
						   r->searched_at, r->search_ms, r->probed_at, r->probe_after,
						   r->doubted_at, &r->settled, r->search_after);
}

void
cvg_orphan_record_doubt(Oid foreign_key)
{
	(void) cvg_trusted_sql("UPDATE converge.orphan_searches SET doubted_at = clock_timestamp()"
						   " WHERE foreign_key = $1 AND found IS NULL", "o", foreign_key);
}

void
cvg_orphan_records_prune(List *foreign_keys)
{
	(void) cvg_trusted_sql("DELETE FROM converge.orphan_searches WHERE foreign_key <> ALL ($1)",
						   "O", foreign_keys);
}
