/*-------------------------------------------------------------------------
 *
 * progress.c
 *	  converge.progress: last entry of each origin that is applied here.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/tableam.h"
#include "catalog/progress.h"
#include "catalog/rows.h"
#include "catalog/sql.h"
#include "utils/fmgroids.h"

/* Columns. */
enum
{
	PROGRESS_ORIGIN = 1,
	PROGRESS_SEQ,
	PROGRESS_STAMP,
	PROGRESS_HORIZON,
	PROGRESS_FLOOR,
	PROGRESS_OWN_SEQ,
	PROGRESS_COLUMNS = PROGRESS_OWN_SEQ
};

static CvgProgressRow
read_row(const CvgRows *rows)
{
	return (CvgProgressRow) {
		.origin = DatumGetInt32(cvg_rows_get(rows, PROGRESS_ORIGIN)),
		.reached.seq = DatumGetInt64(cvg_rows_get(rows, PROGRESS_SEQ)),
		.reached.stamp = DatumGetInt64(cvg_rows_get(rows, PROGRESS_STAMP)),
		.reached.horizon = DatumGetInt64(cvg_rows_get(rows, PROGRESS_HORIZON)),
		.reached.own_seq = DatumGetInt64(cvg_rows_get(rows, PROGRESS_OWN_SEQ)),
		.floor = DatumGetInt64(cvg_rows_get(rows, PROGRESS_FLOOR))
	};
}

int
cvg_progress_read(Snapshot snapshot, CvgProgressRow **rows)
{
	CvgRows		scan;
	int			n = 0;

	cvg_rows_read(&scan, CVG_T_PROGRESS, snapshot);
	*rows = cvg_grow(NULL, 0, sizeof(CvgProgressRow));
	while (cvg_rows_next(&scan))
	{
		(*rows)[n++] = read_row(&scan);
		*rows = cvg_grow(*rows, n, sizeof(CvgProgressRow));
	}
	cvg_rows_end(&scan);
	return n;
}

void
cvg_progress_open(CvgProgressTable *table)
{
	table->rel = table_open(cvg_table_oid(CVG_T_PROGRESS), RowExclusiveLock);
	table->slot = table_slot_create(table->rel, NULL);
}

void
cvg_progress_close(CvgProgressTable *table)
{
	ExecDropSingleTupleTableSlot(table->slot);
	table_close(table->rel, NoLock);
}

void
cvg_progress_put(CvgProgressTable *table, int32 origin, CvgReached *reached, int64 floor)
{
	int			columns[] = {PROGRESS_ORIGIN, PROGRESS_SEQ, PROGRESS_STAMP, PROGRESS_HORIZON, PROGRESS_FLOOR, PROGRESS_OWN_SEQ};
	Relation	rel = table->rel;
	Datum		values[PROGRESS_COLUMNS];
	bool		nulls[PROGRESS_COLUMNS] = {false};
	CvgProgressRow row = {.origin = origin};
	ScanKeyData key;
	HeapTuple	tuple;

	ScanKeyInit(&key, PROGRESS_ORIGIN, BTEqualStrategyNumber, F_INT4EQ, Int32GetDatum(origin));
	tuple = cvg_meta_lock_row(rel, cvg_index_oid(CVG_T_PROGRESS), &key, table->slot);
	if (tuple != NULL)
		row = read_row(&(CvgRows) {.rel = rel,.tuple = tuple});
	cvg_reached_publish(&row.reached, reached);
	values[PROGRESS_ORIGIN - 1] = Int32GetDatum(origin);
	values[PROGRESS_SEQ - 1] = Int64GetDatum(row.reached.seq);
	values[PROGRESS_STAMP - 1] = Int64GetDatum(row.reached.stamp);
	values[PROGRESS_HORIZON - 1] = Int64GetDatum(row.reached.horizon);
	values[PROGRESS_FLOOR - 1] = Int64GetDatum(Max(row.floor, floor));
	values[PROGRESS_OWN_SEQ - 1] = Int64GetDatum(row.reached.own_seq);
	if (tuple == NULL)
		cvg_meta_insert(rel, values, nulls, PROGRESS_COLUMNS);
	else						/* preserve any columns that this library does not know */
		cvg_meta_update_tuple(rel, &tuple->t_self,
							  heap_modify_tuple_by_cols(tuple, RelationGetDescr(rel), PROGRESS_COLUMNS, columns, values, nulls));
	*reached = row.reached;
	ExecClearTuple(table->slot);
}

void
cvg_progress_add(int32 origin)
{
	cvg_sql("INSERT INTO converge.progress VALUES ($1, 0, 0, 0, 0, 0) ON CONFLICT DO NOTHING", "i", origin);
}

/* Resets own_seq everywhere, because those confirmations were for our former identity. */
void
cvg_progress_retire(int32 origin, int64 seq, CvgStamp stamp, CvgStamp horizon)
{
	cvg_sql("UPDATE converge.progress SET own_seq = 0 WHERE own_seq <> 0", "");
	cvg_sql("INSERT INTO converge.progress AS p VALUES ($1, $2, $3, $4, 0, 0) "
			"ON CONFLICT (origin) DO UPDATE SET "
			"seq = GREATEST(excluded.seq, p.floor), "
			"stamp = excluded.stamp, horizon = excluded.horizon",
			"illl", origin, seq, stamp, horizon);
}

void
cvg_progress_renumber(int32 origin, int32 next)
{
	cvg_sql("UPDATE converge.progress SET origin = $2, seq = 0, floor = GREATEST(floor, seq) "
			"WHERE origin = $1", "ii", origin, next);
}

void
cvg_progress_raise_floor(int32 origin, int64 seq)
{
	cvg_sql("UPDATE converge.progress SET floor = GREATEST(floor, $2) WHERE origin = $1",
			"il", origin, seq);
}
