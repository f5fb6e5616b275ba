/*-------------------------------------------------------------------------
 *
 * column_strategies.c
 *	  converge.column_strategies: each column's strategy, and which node set it when.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "catalog/column_strategies.h"
#include "catalog/rows.h"
#include "utils/builtins.h"
#include "varlena.h"

enum
{
	STRATEGY_RELID = 1,
	STRATEGY_ATTNAME,
	STRATEGY_STRATEGY,
	STRATEGY_REPLICA,
	STRATEGY_STAMP,
	STRATEGY_ATTNUM,
	STRATEGY_NATTS = STRATEGY_ATTNUM
};

int
cvg_column_strategies(Oid relid, CvgStrategyRow **list)
{
	int			n = 0;

	*list = NULL;
	cvg_foreach_row(rows, CVG_T_COLUMN_STRATEGIES, relid, AccessShareLock)
	{
		CvgStrategyRow *row;

		*list = cvg_grow(*list, n, sizeof(CvgStrategyRow));
		row = &(*list)[n++];
		row->column = (const char *) cvg_rows_get_name(&rows, STRATEGY_ATTNAME).data;
		row->attnum = DatumGetInt16(cvg_rows_get(&rows, STRATEGY_ATTNUM));
		row->strategy = cvg_rows_get_text(&rows, STRATEGY_STRATEGY);
		row->set_by = cvg_rows_get_text(&rows, STRATEGY_REPLICA);
		row->set_at = DatumGetInt64(cvg_rows_get(&rows, STRATEGY_STAMP));
	}
	return n;
}

void
cvg_strategies_delete(Oid relid, const char *column)
{
	cvg_foreach_row(rows, CVG_T_COLUMN_STRATEGIES, relid, RowExclusiveLock)
	{
		if (column == NULL ||
			strcmp(NameStr(*DatumGetName(cvg_rows_get(&rows, STRATEGY_ATTNAME))), column) == 0)
			cvg_rows_delete(&rows);
	}
	CommandCounterIncrement();
}

void
cvg_column_strategy_insert(Oid relid, const CvgStrategyRow *row)
{
	Datum		values[STRATEGY_NATTS];
	bool		nulls[STRATEGY_NATTS] = {false};

	values[STRATEGY_RELID - 1] = ObjectIdGetDatum(relid);
	values[STRATEGY_ATTNAME - 1] = cvg_name_datum(cvg_slice_cstring(row->column));
	values[STRATEGY_STRATEGY - 1] = cvg_varlena_copy(row->strategy);
	values[STRATEGY_REPLICA - 1] = cvg_varlena_copy(row->set_by);
	values[STRATEGY_STAMP - 1] = Int64GetDatum(row->set_at);
	values[STRATEGY_ATTNUM - 1] = Int16GetDatum(row->attnum);
	cvg_rows_add(CVG_T_COLUMN_STRATEGIES, values, nulls, STRATEGY_NATTS);
}
