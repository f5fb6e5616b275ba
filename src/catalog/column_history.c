/*-------------------------------------------------------------------------
 *
 * column_history.c
 *	  The past of replicated columns: converge.column_history has their former names and types, and
 *	  converge.former_columns the nodes that may still use a dropped column whose name was reused.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "catalog/column_history.h"
#include "catalog/rows.h"
#include "catalog/versions.h"
#include "utils/builtins.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"
#include "varlena.h"

enum
{
	COLUMN_RELID = 1,
	COLUMN_ATTNUM,
	COLUMN_ATTNAME,
	COLUMN_TYPE_NAME,
	COLUMN_UNIT,
	COLUMN_SINCE,
	COLUMN_FILL,
	COLUMN_DERIVED,
	COLUMN_NUMBER				/* since 0.3.0 */
};

static CvgPastColumn
read_column(const CvgRows *rows)
{
	Datum		fill = cvg_rows_get(rows, COLUMN_FILL);
	Datum		derived = cvg_rows_get(rows, COLUMN_DERIVED);

	return (CvgPastColumn) {
		.attnum = DatumGetInt16(cvg_rows_get(rows, COLUMN_ATTNUM)),
		.name = cvg_rows_get_name(rows, COLUMN_ATTNAME),
		.type_name = cvg_rows_get_text(rows, COLUMN_TYPE_NAME),
		.unit = (uint32) DatumGetInt64(cvg_rows_get(rows, COLUMN_UNIT)),
		.since = DatumGetInt64(cvg_rows_get(rows, COLUMN_SINCE)),
		.fill = fill != 0 ? cvg_datum_slice_copy(fill) : cvg_slice(NULL, 0),
		.derived = derived != 0 ? TextDatumGetCString(derived) : NULL,
		.number = DatumGetInt32(cvg_rows_get(rows, COLUMN_NUMBER))
	};
}

bool
cvg_history_has_columns(void)
{
	return cvg_table_exists(CVG_T_COLUMN_HISTORY);
}

CvgPastColumn *
cvg_history_columns(Oid rootid, int *n)
{
	CvgPastColumn *columns = NULL;

	*n = 0;
	cvg_foreach_row(rows, CVG_T_COLUMN_HISTORY, rootid, AccessShareLock)
	{
		columns = cvg_grow(columns, *n, sizeof(CvgPastColumn));
		columns[(*n)++] = read_column(&rows);
	}
	return columns;
}

CvgStamp
cvg_history_began(Oid rootid)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(rootid, &npast);

	return cvg_past_began(past, npast);
}

const CvgPastColumn *
cvg_history_first(Oid rootid, AttrNumber attnum)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(rootid, &npast);

	return cvg_past_first(past, npast, attnum);
}

void
cvg_history_forget_columns(Oid rootid)
{
	cvg_rows_delete_all(CVG_T_COLUMN_HISTORY, rootid);
}

void
cvg_history_add_column(Oid rootid, const CvgPastColumn *column)
{
	Datum		fill = column->fill.len > 0 ? cvg_varlena_copy(column->fill) : (Datum) 0;
	Datum		derived = column->derived != NULL ? CStringGetTextDatum(column->derived) : (Datum) 0;

	cvg_rows_add(CVG_T_COLUMN_HISTORY,
				 CVG_ROW(ObjectIdGetDatum(rootid), Int16GetDatum(column->attnum), cvg_name_datum(column->name),
						 cvg_varlena_copy(column->type_name), Int64GetDatum(column->unit), Int64GetDatum(column->since),
						 fill, derived, Int32GetDatum(column->number)));
}

bool
cvg_history_counts(void)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	return db != NULL && cvg_history_has_columns() && cvg_all_run(db, CVG_RELEASE_NUMBERS, NULL);
}

void
cvg_history_raise_number(Oid rootid, const char *column, int number)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(rootid, &npast);
	const CvgPastColumn *last = cvg_past_last(past, npast, get_attnum(rootid, column));
	CvgPastColumn numbered;

	if (last == NULL || number <= cvg_past_next_number(past, npast, last->attnum, cvg_slice_cstring(column), false))
		return;
	numbered = *last;
	numbered.since++;
	numbered.number = number;
	numbered.derived = NULL;
	cvg_history_add_column(rootid, &numbered);
	CacheInvalidateRelcacheByRelid(rootid);
	CommandCounterIncrement();
}

/* ----------------------------------------------------------------
 *		Reused names
 * ----------------------------------------------------------------
 */

enum
{
	FORMER_RELID = 1,
	FORMER_ATTNUM,
	FORMER_REPLICA,
	FORMER_SINCE,
	FORMER_RENEWED
};

void
cvg_former_add(Oid rootid, const CvgFormer *former)
{
	cvg_rows_add(CVG_T_FORMER_COLUMNS,
				 CVG_ROW(ObjectIdGetDatum(rootid), Int16GetDatum(former->attnum), cvg_varlena_copy(former->replica),
						 Int64GetDatum(former->since), BoolGetDatum(former->renewed)));
	CacheInvalidateRelcacheByRelid(rootid);
}

void
cvg_former_end(Oid rootid, AttrNumber attnum, CvgSlice replica)
{
	bool		deleted = false;

	cvg_foreach_row(rows, CVG_T_FORMER_COLUMNS, rootid, RowExclusiveLock)
	{
		if ((attnum == 0 || DatumGetInt16(cvg_rows_get(&rows, FORMER_ATTNUM)) == attnum) &&
			(replica.len == 0 || cvg_slice_eq(cvg_rows_get_text(&rows, FORMER_REPLICA), replica)))
		{
			cvg_rows_delete(&rows);
			deleted = true;
		}
	}
	if (deleted && SearchSysCacheExists1(RELOID, ObjectIdGetDatum(rootid)))
		CacheInvalidateRelcacheByRelid(rootid);
}

bool
cvg_former_any(Oid rootid)
{
	return cvg_rows_any(CVG_T_FORMER_COLUMNS, rootid);
}

List *
cvg_formers(Oid rootid)
{
	List	   *result = NIL;

	cvg_foreach_row(rows, CVG_T_FORMER_COLUMNS, rootid, AccessShareLock)
	{
		CvgFormer  *former = palloc(sizeof(CvgFormer));

		former->attnum = DatumGetInt16(cvg_rows_get(&rows, FORMER_ATTNUM));
		former->replica = cvg_rows_get_text(&rows, FORMER_REPLICA);
		former->since = DatumGetInt64(cvg_rows_get(&rows, FORMER_SINCE));
		former->renewed = DatumGetBool(cvg_rows_get(&rows, FORMER_RENEWED));
		result = lappend(result, former);
	}
	return result;
}
