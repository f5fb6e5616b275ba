/*-------------------------------------------------------------------------
 *
 * record_keys.c
 *	  converge.record_keys: an index for finding the records of migrations.
 *
 * The exported functions are described in record_keys.h.
 *
 * cvg_trusted_sql() runs a statement as the superuser, and returns its row count; its second
 * argument has a letter for the type of each parameter.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/table.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/catalog/notes.h"
#include "node/catalog/record_keys.h"
#include "node/sql/sql.h"
#include "utils/fmgroids.h"
#include "utils/snapmgr.h"

/* Columns of converge.record_keys, and of its index. */
enum
{
	KEYS_KEY = 1,
	KEYS_ORIGIN,
	KEYS_STAMP
};

void
cvg_record_key_add(uint64 key, CvgSlice origin, CvgStamp stamp)
{
	cvg_rows_add(CVG_T_RECORD_KEYS, CVG_ROW(Int64GetDatum((int64) key), cvg_varlena_copy(origin),
											Int64GetDatum(stamp)));
}

void
cvg_record_keys_scan(const CvgRecordRange *range, CvgStampFn fn, void *arg)
{
	Relation	rel = table_open(cvg_table_oid(CVG_T_RECORD_KEYS), AccessShareLock);
	Relation	index = index_open(cvg_index_oid(CVG_T_RECORD_KEYS), AccessShareLock);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	ScanDirection direction = range->latest_first ? BackwardScanDirection : ForwardScanDirection;
	ScanKeyData keys[4];
	SysScanDesc scan;
	HeapTuple	tuple;
	bool		isnull;

	ScanKeyInit(&keys[0], KEYS_KEY, BTEqualStrategyNumber, F_INT8EQ,
				Int64GetDatum((int64) range->key));
	ScanKeyInit(&keys[1], KEYS_ORIGIN, BTEqualStrategyNumber, F_TEXTEQ,
				cvg_varlena_copy(range->origin));
	ScanKeyInit(&keys[2], KEYS_STAMP, BTGreaterStrategyNumber, F_INT8GT,
				Int64GetDatum(range->after));
	ScanKeyInit(&keys[3], KEYS_STAMP, BTLessEqualStrategyNumber, F_INT8LE,
				Int64GetDatum(range->until));
	scan = systable_beginscan_ordered(rel, index, snapshot, lengthof(keys), keys);
	while ((tuple = systable_getnext_ordered(scan, direction)) != NULL &&
		   fn(DatumGetInt64(heap_getattr(tuple, KEYS_STAMP, RelationGetDescr(rel), &isnull)), arg))
		CHECK_FOR_INTERRUPTS();
	systable_endscan_ordered(scan);
	UnregisterSnapshot(snapshot);
	index_close(index, NoLock);
	table_close(rel, NoLock);
}

void
cvg_record_keys_trim(CvgStamp until)
{
	(void) cvg_trusted_sql("DELETE FROM converge.record_keys WHERE stamp <= $1"
						   " AND NOT EXISTS (SELECT FROM (" CVG_NOTE_IDS ") n"
						   "   WHERE n.id = (origin || ':' || stamp) COLLATE \"default\")",
						   "l", until);
}
