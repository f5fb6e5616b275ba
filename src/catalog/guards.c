/*-------------------------------------------------------------------------
 *
 * guards.c
 *	  converge.guards: the unique indexes that a majority guards.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/guards.h"
#include "catalog/namespace.h"
#include "catalog/rows.h"
#include "catalog/sql.h"
#include "utils/builtins.h"

enum
{
	GUARDS_TABLE_NAME = 1,
	GUARDS_INDEX_NAME,
	GUARDS_DEFINITION
};

bool
cvg_guards_exist(void)
{
	return cvg_rows_any(CVG_T_GUARDS, InvalidOid);
}

/* There are few rows, so a scan is faster than the index. */
List *
cvg_guard_rows(const char *table)
{
	List	   *found = NIL;

	cvg_foreach_row(rows, CVG_T_GUARDS, InvalidOid, AccessShareLock)
	{
		CvgGuardRow *row = palloc(sizeof(CvgGuardRow));

		row->table = TextDatumGetCString(cvg_rows_get(&rows, GUARDS_TABLE_NAME));
		row->index = TextDatumGetCString(cvg_rows_get(&rows, GUARDS_INDEX_NAME));
		row->definition = TextDatumGetCString(cvg_rows_get(&rows, GUARDS_DEFINITION));
		if (table == NULL || strcmp(row->table, table) == 0)
			found = lappend(found, row);
	}
	return found;
}

bool
cvg_guard_find(const char *index, CvgGuardRow *row, Oid *relid)
{
	RangeVar   *wanted = makeRangeVarFromNameList(cvg_name_list(index));

	foreach_ptr(CvgGuardRow, guard, cvg_guard_rows(NULL))
	{
		RangeVar   *table = makeRangeVarFromNameList(cvg_name_list(guard->table));

		*row = *guard;
		if (strcmp(row->index, wanted->relname) == 0 &&
			(wanted->schemaname == NULL || strcmp(wanted->schemaname, table->schemaname) == 0))
		{
			*relid = RangeVarGetRelid(table, NoLock, true);
			return true;
		}
	}
	return false;
}

void
cvg_guard_add(const char *table, const char *index, const char *definition)
{
	(void) cvg_sql("INSERT INTO converge.guards AS g (table_name, index_name, definition) VALUES ($1, $2, $3) "
				   "ON CONFLICT (table_name, index_name) DO UPDATE SET definition = excluded.definition "
				   "WHERE g.definition <> excluded.definition", "sss", table, index, definition);
}

void
cvg_guard_remove(const CvgGuardRow *row)
{
	(void) cvg_trusted_sql("DELETE FROM converge.guards WHERE table_name = $1 AND index_name = $2", "ss", row->table, row->index);
}

Oid
cvg_guards_oid(void)
{
	return cvg_table_exists(CVG_T_GUARDS) ? cvg_table_oid(CVG_T_GUARDS) : InvalidOid;
}
