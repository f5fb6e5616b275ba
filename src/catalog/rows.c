/*-------------------------------------------------------------------------
 *
 * rows.c
 *	  Reading and writing rows of our tables without SPI.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/rows.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

static void
begin_scan(CvgRows *rows, CvgTable table, Snapshot snapshot, int nkeys, ScanKey keys)
{
	rows->scan = systable_beginscan(rows->rel, nkeys > 0 ? cvg_index_oid(table) : InvalidOid, nkeys > 0, snapshot, nkeys, keys);
}

void
cvg_rows_scan(CvgRows *rows, CvgTable table, Snapshot snapshot, int nkeys, ScanKey keys, LOCKMODE lockmode)
{
	*rows = (CvgRows) {table_open(cvg_table_oid(table), lockmode)};
	begin_scan(rows, table, snapshot, nkeys, keys);
}

void
cvg_rows_read(CvgRows *rows, CvgTable table, Snapshot snapshot)
{
	cvg_rows_scan(rows, table, snapshot, 0, NULL, AccessShareLock);
	rows->unlock = AccessShareLock;
}

void
cvg_rows_search(CvgRows *rows, CvgTable table, ScanKey key, LOCKMODE lockmode)
{
	*rows = (CvgRows) {table_open(cvg_table_oid(table), lockmode)};
	rows->snapshot = RegisterSnapshot(GetLatestSnapshot());
	begin_scan(rows, table, rows->snapshot, key != NULL ? 1 : 0, key);
}

void
cvg_rows_begin(CvgRows *rows, CvgTable table, Oid relid, LOCKMODE lockmode)
{
	ScanKeyData key;

	ScanKeyInit(&key, cvg_search_column(table), BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(relid));
	cvg_rows_search(rows, table, OidIsValid(relid) ? &key : NULL, lockmode);
}

bool
cvg_rows_next(CvgRows *rows)
{
	rows->tuple = systable_getnext(rows->scan);
	return HeapTupleIsValid(rows->tuple);
}

void
cvg_rows_end(CvgRows *rows)
{
	systable_endscan(rows->scan);
	UnregisterSnapshot(rows->snapshot);
	table_close(rows->rel, rows->unlock);
}

bool
cvg_rows_step(CvgRows *rows, CvgTable table, Oid relid, LOCKMODE lockmode)
{
	if (rows->rel == NULL)
	{
		if (!cvg_table_exists(table))
			return false;
		cvg_rows_begin(rows, table, relid, lockmode);
	}
	if (cvg_rows_next(rows))
		return true;
	cvg_rows_end(rows);
	return false;
}

bool
cvg_rows_any(CvgTable table, Oid relid)
{
	CvgRows		rows = {NULL};

	if (!cvg_rows_step(&rows, table, relid, AccessShareLock))
		return false;
	cvg_rows_end(&rows);
	return true;
}

Datum
cvg_rows_get(const CvgRows *rows, AttrNumber attnum)
{
	TupleDesc	desc = RelationGetDescr(rows->rel);
	bool		isnull;

	return attnum <= desc->natts ? heap_getattr(rows->tuple, attnum, desc, &isnull) : (Datum) 0;
}

CvgSlice
cvg_rows_get_name(const CvgRows *rows, AttrNumber attnum)
{
	return cvg_slice_cstring(pstrdup(NameStr(*DatumGetName(cvg_rows_get(rows, attnum)))));
}

CvgSlice
cvg_rows_get_text(const CvgRows *rows, AttrNumber attnum)
{
	return cvg_slice_cstring(TextDatumGetCString(cvg_rows_get(rows, attnum)));
}

void
cvg_rows_set(const CvgRows *rows, int attnum, Datum value)
{
	bool		isnull = false;

	cvg_meta_update_tuple(rows->rel, &rows->tuple->t_self,
						  heap_modify_tuple_by_cols(rows->tuple, RelationGetDescr(rows->rel), 1, &attnum, &value, &isnull));
}

void
cvg_rows_delete(const CvgRows *rows)
{
	TM_FailureData failure;

	(void) cvg_heap_delete(rows->rel, &rows->tuple->t_self, GetCurrentCommandId(true), &failure);
}

void
cvg_rows_delete_all(CvgTable table, Oid relid)
{
	cvg_foreach_row(rows, table, relid, RowExclusiveLock)
		cvg_rows_delete(&rows);
}

Oid
cvg_rows_next_relid(CvgTable table, Oid after)
{
	Relation	rel = table_open(cvg_table_oid(table), AccessShareLock);
	Relation	index = index_open(cvg_index_oid(table), AccessShareLock);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	Oid			result = InvalidOid;
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;
	bool		isnull;

	ScanKeyInit(&key, 1, BTGreaterStrategyNumber, F_OIDGT, ObjectIdGetDatum(after));
	scan = systable_beginscan_ordered(rel, index, snapshot, 1, &key);
	tuple = systable_getnext_ordered(scan, ForwardScanDirection);
	if (HeapTupleIsValid(tuple))
		result = DatumGetObjectId(heap_getattr(tuple, 1, RelationGetDescr(rel), &isnull));
	systable_endscan_ordered(scan);
	UnregisterSnapshot(snapshot);
	index_close(index, AccessShareLock);
	table_close(rel, AccessShareLock);
	return result;
}

Datum
cvg_name_datum(CvgSlice name)
{
	Name		result = palloc(NAMEDATALEN);

	namestrcpy(result, cvg_slice_string(name));
	return NameGetDatum(result);
}

void
cvg_rows_add(CvgTable table, Datum *values, bool *nulls, int ncolumns)
{
	Relation	rel = table_open(cvg_table_oid(table), RowExclusiveLock);

	cvg_meta_insert(rel, values, nulls, Min(ncolumns, RelationGetNumberOfAttributes(rel)));
	table_close(rel, NoLock);
	CommandCounterIncrement();
}
