/*-------------------------------------------------------------------------
 *
 * table_history.c
 *	  Former names of replicated tables (converge.table_history) and of dropped ones (gone_tables).
 *
 * table_history refers to tables by OID, which means nothing in another database.  A node restored from a
 * dump reads gone_tables instead, since its peers' logs may hold entries for those tables.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "catalog/catalog.h"
#include "catalog/column_history.h"
#include "catalog/pg_class.h"
#include "catalog/replicated.h"
#include "catalog/rows.h"
#include "catalog/sql.h"
#include "catalog/table_history.h"
#include "shmem.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"

enum
{
	TABLE_RELID = 1,
	TABLE_SCHEMA_NAME,
	TABLE_TABLE_NAME,
	TABLE_SINCE,
	TABLE_GONE,
	TABLE_PASSED,
	TABLE_NUMBER				/* since 0.3.0 */
};

#define GONE_NAME	"schema_name = $1::name AND table_name = $2::name"

/*
 * Run a statement on converge.gone_tables, with a name as $1 and $2 and a stamp as $3.  Returns the first
 * value of its result, or NULL.  The table is missing before ALTER EXTENSION UPDATE.
 */
static char *
gone_sql(const char *query, CvgSlice schema, CvgSlice table, CvgStamp stamp)
{
	if (!cvg_table_exists(CVG_T_GONE_TABLES))
		return NULL;
	return cvg_trusted_text(query, "ssl", cvg_slice_string(schema), cvg_slice_string(table), stamp);
}

bool
cvg_gone_was_here(CvgSlice schema, CvgSlice table)
{
	return gone_sql("SELECT true FROM converge.gone_tables WHERE " GONE_NAME, schema, table, 0) != NULL;
}

CvgStamp
cvg_history_now(void)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	return db != NULL ? cvg_stamp_draw(db) : GetCurrentTimestamp();
}

static bool
has_name(CvgRows *rows, CvgSlice schema, CvgSlice table)
{
	return cvg_slice_eq(cvg_rows_get_name(rows, TABLE_SCHEMA_NAME), schema) &&
		cvg_slice_eq(cvg_rows_get_name(rows, TABLE_TABLE_NAME), table);
}

/* The names of one table or, if rootid is invalid, all records of one name. */
static int
read_names(Oid rootid, CvgSlice schema, CvgSlice table, CvgPastName **names)
{
	int			n = 0;

	*names = NULL;
	cvg_foreach_row(rows, CVG_T_TABLE_HISTORY, rootid, AccessShareLock)
	{
		if (!OidIsValid(rootid) && !has_name(&rows, schema, table))
			continue;
		*names = cvg_grow(*names, n, sizeof(CvgPastName));
		(*names)[n++] = (CvgPastName) {
			.id = DatumGetObjectId(cvg_rows_get(&rows, TABLE_RELID)),
			.schema = cvg_rows_get_name(&rows, TABLE_SCHEMA_NAME),
			.table = cvg_rows_get_name(&rows, TABLE_TABLE_NAME),
			.since = DatumGetInt64(cvg_rows_get(&rows, TABLE_SINCE)),
			.gone = DatumGetInt64(cvg_rows_get(&rows, TABLE_GONE)),
			.number = DatumGetInt32(cvg_rows_get(&rows, TABLE_NUMBER))
		};
	}
	return n;
}

int
cvg_history_names(Oid rootid, CvgPastName **names)
{
	return read_names(rootid, cvg_slice(NULL, 0), cvg_slice(NULL, 0), names);
}

void
cvg_history_forget_names(Oid rootid)
{
	cvg_rows_delete_all(CVG_T_TABLE_HISTORY, rootid);
}

void
cvg_history_add_name(Oid rootid, const CvgPastName *name)
{
	cvg_rows_add(CVG_T_TABLE_HISTORY,
				 CVG_ROW(ObjectIdGetDatum(rootid), cvg_name_datum(name->schema), cvg_name_datum(name->table),
						 Int64GetDatum(name->since), Int64GetDatum(name->gone), Int64GetDatum(0), Int32GetDatum(name->number)));
}

bool
cvg_history_note_name(Oid rootid, const CvgPastName *name)
{
	CvgPastName now = *name;
	bool		noted = false;
	CvgPastName *names;
	int			n;

	cvg_foreach_row(rows, CVG_T_TABLE_HISTORY, rootid, RowExclusiveLock)
	{
		if (DatumGetInt64(cvg_rows_get(&rows, TABLE_GONE)) != 0)
			cvg_rows_set(&rows, TABLE_GONE, Int64GetDatum(0));
		noted |= has_name(&rows, name->schema, name->table);
	}
	CommandCounterIncrement();
	(void) gone_sql("DELETE FROM converge.gone_tables WHERE " GONE_NAME, name->schema, name->table, 0);
	if (noted)
		return false;
	n = read_names(InvalidOid, name->schema, name->table, &names);
	now.number = cvg_history_counts() ? cvg_past_name_number(names, n, rootid) : 0;
	cvg_history_add_name(rootid, &now);
	return true;
}

int
cvg_history_table_number(Oid rootid)
{
	CvgSlice	schema = cvg_slice_cstring(get_namespace_name(get_rel_namespace(rootid)));
	CvgSlice	table = cvg_slice_cstring(get_rel_name(rootid));
	CvgPastName *names;
	int			n = cvg_history_names(rootid, &names);

	while (n-- > 0)
	{
		if (names[n].number != 0 && cvg_slice_eq(names[n].schema, schema) && cvg_slice_eq(names[n].table, table))
			return abs(names[n].number);
	}
	n = read_names(InvalidOid, schema, table, &names);
	return cvg_past_name_number(names, n, rootid);
}

void
cvg_history_count_tables(void)
{
	if (get_attnum(cvg_table_oid(CVG_T_TABLE_HISTORY), "number") != InvalidAttrNumber)
		(void) cvg_trusted_sql("UPDATE converge.table_history t SET number = - o.number "
							   "FROM (SELECT ctid, 1 + count(*) FILTER (WHERE gone = 0) OVER (PARTITION BY schema_name, table_name "
							   "ORDER BY since ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS number "
							   "FROM converge.table_history) o WHERE t.ctid = o.ctid AND t.number = 0", "");
}

void
cvg_history_set_table_number(Oid rootid, int number)
{
	CvgSlice	schema = cvg_slice_cstring(get_namespace_name(get_rel_namespace(rootid)));
	CvgSlice	table = cvg_slice_cstring(get_rel_name(rootid));

	cvg_foreach_row(rows, CVG_T_TABLE_HISTORY, rootid, RowExclusiveLock)
	{
		if (has_name(&rows, schema, table))
			cvg_rows_set(&rows, TABLE_NUMBER, Int32GetDatum(number));
	}
	CommandCounterIncrement();
	CacheInvalidateRelcacheByRelid(rootid);
}

void
cvg_history_end(Oid rootid)
{
	CvgStamp	stamp;

	if (!cvg_table_exists(CVG_T_TABLE_HISTORY))
		return;
	stamp = cvg_history_now();
	cvg_foreach_row(rows, CVG_T_TABLE_HISTORY, rootid, RowExclusiveLock)
	{
		cvg_rows_set(&rows, TABLE_GONE, Int64GetDatum(stamp));
		(void) gone_sql("INSERT INTO converge.gone_tables VALUES ($1, $2, $3) "
						"ON CONFLICT (schema_name, table_name) DO UPDATE SET gone = excluded.gone",
						cvg_rows_get_name(&rows, TABLE_SCHEMA_NAME), cvg_rows_get_name(&rows, TABLE_TABLE_NAME), stamp);
	}
	CommandCounterIncrement();
}

Oid
cvg_history_oid(CvgSlice schema, CvgSlice table)
{
	CvgPastTable past;

	return cvg_history_table(schema, table, &past) && past.replicated ? past.relid : InvalidOid;
}

Oid
cvg_replicated_table(CvgSlice schema, CvgSlice table)
{
	Oid			relid = cvg_history_oid(schema, table);

	if (!OidIsValid(relid))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_TABLE),
				 errmsg("table \"%.*s.%.*s\" is not replicated here",
						(int) schema.len, (const char *) schema.data,
						(int) table.len, (const char *) table.data)));
	return relid;
}

void
cvg_history_passed(Oid rootid, int64 changes)
{
	CvgRows		rows;

	cvg_rows_begin(&rows, CVG_T_TABLE_HISTORY, rootid, RowExclusiveLock);
	if (cvg_rows_next(&rows))
		cvg_rows_set(&rows, TABLE_PASSED, Int64GetDatum(DatumGetInt64(cvg_rows_get(&rows, TABLE_PASSED)) + changes));
	cvg_rows_end(&rows);
	CommandCounterIncrement();
}

bool
cvg_history_left(Oid rootid, int64 *missed)
{
	bool		left = false;

	*missed = 0;
	cvg_foreach_row(rows, CVG_T_TABLE_HISTORY, rootid, AccessShareLock)
	{
		if (DatumGetInt64(cvg_rows_get(&rows, TABLE_GONE)) == 0)
			continue;
		left = true;
		*missed += DatumGetInt64(cvg_rows_get(&rows, TABLE_PASSED));
	}
	return left;
}

/* The OID of the unreplicated table that now has the name, or else an unused OID. */
static Oid
find_or_make_oid(CvgSlice schema, CvgSlice table)
{
	Oid			relid = cvg_relation_named(cvg_slice_string(schema), cvg_slice_string(table));
	Relation	rel;

	if (OidIsValid(relid) && !cvg_registration_find(relid, NULL))
		return relid;
	rel = table_open(RelationRelationId, AccessShareLock);
	relid = GetNewOidWithIndex(rel, ClassOidIndexId, Anum_pg_class_oid);
	table_close(rel, AccessShareLock);
	return relid;
}

void
cvg_history_pass_over(CvgSlice schema, CvgSlice table, CvgStamp since, CvgPastTable *past)
{
	CvgPastName name = {.schema = schema,.table = table,.since = since,.gone = since};

	name.number = cvg_name_number(&name.table);
	*past = (CvgPastTable) {.relid = find_or_make_oid(schema, table),.gone = since};
	cvg_history_add_name(past->relid, &name);
}

/* Adopt a table that had been dropped before the dump that this database was restored from, unless its name is in use. */
static bool
adopt_gone(CvgSlice schema, CvgSlice table, CvgPastTable *past)
{
	char	   *gone = gone_sql("SELECT gone FROM converge.gone_tables WHERE " GONE_NAME
								" AND pg_catalog.to_regclass(pg_catalog.format('%I.%I', $1, $2)) IS NULL", schema, table, 0);
	CvgStamp	since = gone != NULL ? strtoll(gone, NULL, 10) : 0;

	if (since != 0)
		cvg_history_pass_over(schema, table, since, past);
	return since != 0;
}

bool
cvg_history_table(CvgSlice schema, CvgSlice table, CvgPastTable *past)
{
	int			number = cvg_name_number(&table);
	Oid			present = cvg_replicated_oid(schema, table);
	const CvgPastName *found;
	CvgPastName *names;
	int			n;

	*past = (CvgPastTable) {.relid = present,.replicated = true};
	if (OidIsValid(present) && cvg_history_table_number(present) == number)
		return true;
	n = read_names(InvalidOid, schema, table, &names);
	found = cvg_past_name_find(names, n, present, number);
	if (found == NULL)
		return !OidIsValid(present) && adopt_gone(schema, table, past);
	*past = (CvgPastTable) {found->id, found->gone == 0, found->gone};
	return true;
}
