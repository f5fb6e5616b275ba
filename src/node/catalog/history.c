/*-------------------------------------------------------------------------
 *
 * history.c
 *	  The former names and columns of replicated tables.
 *
 * This file owns converge.column_history (former names and types of columns), former_columns (see
 * upgrade/stored_formats/readded_columns.c), table_history (former names of tables) and
 * gone_tables.  See history.h for what each exported function does.
 *
 * table_history refers to tables by OID, which means nothing in another database.  A node that is
 * restored from a dump reads gone_tables instead, which has only names, since its peers' logs may
 * still hold changes to those tables.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.  The cvg_trusted_*() functions first connect SPI and
 * become the superuser.  cvg_trusted_text() returns the first value, or NULL.  cvg_foreach_row()
 * scans one of our tables without SPI: the rows about the given relation, or all for InvalidOid.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "catalog/catalog.h"
#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/shmem.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"
#include "utils/timestamp.h"

static uint64 changes_recorded = 0;

uint64
cvg_history_changes(void)
{
	return changes_recorded;
}

/* ----------------------------------------------------------------
 *		Columns
 * ----------------------------------------------------------------
 */

/* Columns of converge.column_history. */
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
	COLUMN_NUMBER
};

CvgPastColumn *
cvg_history_columns(Oid rootid, int *n)
{
	CvgPastColumn *columns = NULL;

	*n = 0;
	cvg_foreach_row(rows, CVG_T_COLUMN_HISTORY, rootid, AccessShareLock)
	{
		Datum		fill = cvg_rows_get(&rows, COLUMN_FILL);
		Datum		derived = cvg_rows_get(&rows, COLUMN_DERIVED);

		columns = cvg_grow(columns, *n, sizeof(CvgPastColumn));
		columns[(*n)++] = (CvgPastColumn) {
			.attnum = DatumGetInt16(cvg_rows_get(&rows, COLUMN_ATTNUM)),
			.name = cvg_rows_get_name(&rows, COLUMN_ATTNAME),
			.type_name = cvg_rows_get_text(&rows, COLUMN_TYPE_NAME),
			.unit = (uint32) DatumGetInt64(cvg_rows_get(&rows, COLUMN_UNIT)),
			.since = DatumGetInt64(cvg_rows_get(&rows, COLUMN_SINCE)),
			.fill = fill != 0 ? cvg_datum_slice_copy(fill) : cvg_slice(NULL, 0),
			.derived = derived != 0 ? TextDatumGetCString(derived) : NULL,
			.number = DatumGetInt32(cvg_rows_get(&rows, COLUMN_NUMBER))
		};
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
cvg_history_add_column(Oid rootid, const CvgPastColumn *column)
{
	changes_recorded++;
	cvg_history_complete_column(rootid, column);
}

void
cvg_history_replace_default(Oid rootid, const CvgPastColumn *column)
{
	cvg_foreach_row(rows, CVG_T_COLUMN_HISTORY, rootid, RowExclusiveLock)
	{
		if (DatumGetInt16(cvg_rows_get(&rows, COLUMN_ATTNUM)) == column->attnum &&
			DatumGetInt64(cvg_rows_get(&rows, COLUMN_SINCE)) == column->since)
			cvg_rows_set(&rows, COLUMN_DERIVED, CStringGetTextDatum(column->derived));
	}
	CommandCounterIncrement();
}

void
cvg_history_complete_column(Oid rootid, const CvgPastColumn *column)
{
	Datum		fill = column->fill.len > 0 ? cvg_varlena_copy(column->fill) : (Datum) 0;
	Datum		derived = column->derived != NULL ? CStringGetTextDatum(column->derived) :
													(Datum) 0;

	cvg_rows_add(CVG_T_COLUMN_HISTORY,
				 CVG_ROW(ObjectIdGetDatum(rootid), Int16GetDatum(column->attnum),
						 cvg_name_datum(column->name), cvg_varlena_copy(column->type_name),
						 Int64GetDatum(column->unit), Int64GetDatum(column->since), fill, derived,
						 Int32GetDatum(column->number)));
}

void
cvg_history_raise_number(Oid rootid, const char *column, int number)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(rootid, &npast);
	const CvgPastColumn *last = cvg_past_last(past, npast, get_attnum(rootid, column));
	CvgPastColumn numbered;

	/* cvg_past_next_number() returns the number that the column has under this name */
	if (last == NULL ||
		number <= cvg_past_next_number(past, npast, last->attnum, cvg_slice_cstring(column), false))
		return;

	/* the new record comes just after the last one */
	numbered = *last;
	numbered.since++;
	numbered.number = number;
	numbered.derived = NULL;
	cvg_history_add_column(rootid, &numbered);
	CacheInvalidateRelcacheByRelid(rootid);
	CommandCounterIncrement();
}

AttrNumber
cvg_history_renumber_column(Oid rootid, const char *column)
{
	CvgSlice	name = cvg_slice_cstring(column);
	int			npast;
	CvgPastColumn *past = cvg_history_columns(rootid, &npast);
	CvgPastColumn dropped = {0};
	AttrNumber	unused = MaxHeapAttributeNumber + 1;
	AttrNumber	attnum;

	/* find the column with the highest number, and an attnum that no real column can have */
	for (int i = 0; i < npast; i++)
	{
		unused = Max(unused, past[i].attnum + 1);
		if (cvg_slice_eq(past[i].name, name) && past[i].number > dropped.number)
			dropped = past[i];
	}
	attnum = dropped.attnum;
	cvg_foreach_row(rows, CVG_T_COLUMN_HISTORY, rootid, RowExclusiveLock)
	{
		if (DatumGetInt16(cvg_rows_get(&rows, COLUMN_ATTNUM)) == attnum &&
			cvg_slice_eq(cvg_rows_get_name(&rows, COLUMN_ATTNAME), name))
			cvg_rows_delete(&rows);
	}

	/* write each deleted record again with the next number, after a made-up column and its drop */
	for (CvgPastColumn *record = past; record < past + npast; record++)
	{
		if (record->attnum != attnum || !cvg_slice_eq(record->name, name))
			continue;
		dropped = (CvgPastColumn) {unused++, name, record->type_name, record->unit, record->number,
		record->since - 2};
		cvg_history_add_column(rootid, &dropped);
		cvg_history_add_column(rootid,
							   &(CvgPastColumn) {.attnum = dropped.attnum,
												.since = dropped.since + 1});
		record->number++;
		/* the id of a unit is derived from the name and the number */
		record->unit = cvg_unit_id(cvg_numbered_name(name, record->number));
		cvg_history_add_column(rootid, record);
	}
	CommandCounterIncrement();
	return attnum;
}

void
cvg_history_admit_type(Oid rootid, AttrNumber attnum, CvgSlice type_name)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(rootid, &npast);
	const CvgPastColumn *last = cvg_past_last(past, npast, attnum);
	CvgPastColumn record;

	if (last == NULL || cvg_type_same(last->type_name, type_name))
		return;

	/* record a change to that type, and a change back */
	record = (CvgPastColumn) {attnum, last->name, type_name, last->unit, last->number,
	last->since + 1};
	cvg_history_add_column(rootid, &record);
	record.type_name = last->type_name;
	record.since++;
	cvg_history_add_column(rootid, &record);
	CommandCounterIncrement();
}

/* ----------------------------------------------------------------
 *		Nodes that may still use a dropped column whose name was reused
 * ----------------------------------------------------------------
 */

/* Columns of converge.former_columns. */
enum
{
	FORMER_RELID = 1,
	FORMER_ATTNUM,
	FORMER_REPLICA,
	FORMER_SINCE,
	FORMER_RENEWED
};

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

/* ----------------------------------------------------------------
 *		Names of tables
 * ----------------------------------------------------------------
 */

/* Columns of converge.table_history.  "passed" counts the skipped changes to a gone table. */
enum
{
	TABLE_RELID = 1,
	TABLE_SCHEMA_NAME,
	TABLE_TABLE_NAME,
	TABLE_SINCE,
	TABLE_GONE,
	TABLE_PASSED,
	TABLE_NUMBER
};

#define GONE_NAME	"schema_name = $1::name AND table_name = $2::name"

/*
 * Run a statement on converge.gone_tables, with a schema as $1, a table name as $2 and a timestamp
 * as $3.  Returns the first value of its result, or NULL.
 */
static char *
gone_sql(const char *query, CvgSlice schema, CvgSlice table, CvgStamp stamp)
{
	return cvg_trusted_text(query, "ssl", cvg_slice_string(schema), cvg_slice_string(table), stamp);
}

bool
cvg_gone_was_here(CvgSlice schema, CvgSlice table)
{
	return cvg_trusted_indexed_sql("SELECT FROM converge.gone_tables WHERE " GONE_NAME, "ss",
								cvg_slice_string(schema), cvg_slice_string(table)) > 0;
}

CvgStamp
cvg_history_now(void)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	return db != NULL ? cvg_stamp_draw(db) : GetCurrentTimestamp();
}

/* Is the current row of a scan of converge.table_history about this name? */
static bool
has_name(CvgRows *rows, CvgSlice schema, CvgSlice table)
{
	return cvg_slice_eq(cvg_rows_get_name(rows, TABLE_SCHEMA_NAME), schema) &&
		cvg_slice_eq(cvg_rows_get_name(rows, TABLE_TABLE_NAME), table);
}

/* Return the current row of a scan of converge.table_history. */
static CvgPastName
get_name(CvgRows *rows)
{
	return (CvgPastName) {
		.id = DatumGetObjectId(cvg_rows_get(rows, TABLE_RELID)),
		.schema = cvg_rows_get_name(rows, TABLE_SCHEMA_NAME),
		.table = cvg_rows_get_name(rows, TABLE_TABLE_NAME),
		.since = DatumGetInt64(cvg_rows_get(rows, TABLE_SINCE)),
		.gone = DatumGetInt64(cvg_rows_get(rows, TABLE_GONE)),
		.number = DatumGetInt32(cvg_rows_get(rows, TABLE_NUMBER))
	};
}

/*
 * Append the current row of a scan of converge.table_history to an array of n names, and return the
 * new length.
 */
static int
append_name(CvgRows *rows, CvgPastName **names, int n)
{
	*names = cvg_grow(*names, n, sizeof(CvgPastName));
	(*names)[n] = get_name(rows);
	return n + 1;
}

int
cvg_history_names(Oid rootid, CvgPastName **names)
{
	int			n = 0;

	*names = NULL;
	cvg_foreach_row(rows, CVG_T_TABLE_HISTORY, rootid, AccessShareLock)
		n = append_name(&rows, names, n);
	return n;
}

/*
 * Which of the tables that have had one name are wanted.  A job that keeps re-creating a table
 * leaves many records, so callers read no more than they need.
 */
typedef enum NameRecords
{
	ALL_RECORDS,
	REPLICATED_RECORDS,			/* only those that are not gone */
	LAST_GONE,					/* at least the one that has gone last */
	FIRST_TWO					/* any two */
} NameRecords;

/*
 * Set *names to records of the tables that have had a name, and return how many there are.  If the
 * index on names was dropped, the whole table is read, in no order.
 */
static int
read_name_records(CvgSlice schema, CvgSlice table, NameRecords which, CvgPastName **names)
{
	ScanKeyData keys[3];
	CvgRows		rows;
	bool		ordered;
	int			n = 0;

	*names = NULL;
	ScanKeyInit(&keys[0], TABLE_SCHEMA_NAME, BTEqualStrategyNumber, F_NAMEEQ,
				cvg_name_datum(schema));
	ScanKeyInit(&keys[1], TABLE_TABLE_NAME, BTEqualStrategyNumber, F_NAMEEQ, cvg_name_datum(table));
	ScanKeyInit(&keys[2], TABLE_GONE, BTEqualStrategyNumber, F_INT8EQ, Int64GetDatum(0));
	ordered = cvg_rows_scan_by(&rows, CVG_T_TABLE_HISTORY, "table_history_name_idx",
							   which == REPLICATED_RECORDS ? 3 : 2, keys);
	while (!(which == LAST_GONE && ordered && n > 0) && !(which == FIRST_TWO && n == 2) &&
		   cvg_rows_next(&rows))
		n = append_name(&rows, names, n);
	cvg_rows_end(&rows);
	return n;
}

bool
cvg_history_has_namesake(Oid relid)
{
	CvgSlice	schema = cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid)));
	CvgPastName *names;
	int			n = read_name_records(schema, cvg_slice_cstring(get_rel_name(relid)), FIRST_TWO,
									  &names);

	return n > 1 || (n == 1 && names[0].id != relid);
}

/* Return the number that a table has under a name, or would get if it took that name. */
static int
number_under(Oid rootid, CvgSlice schema, CvgSlice table)
{
	CvgPastName *names;
	int			n = read_name_records(schema, table, REPLICATED_RECORDS, &names);

	/* a table that is gone keeps the number that it had */
	cvg_foreach_row(rows, CVG_T_TABLE_HISTORY, rootid, AccessShareLock)
	{
		if (DatumGetInt64(cvg_rows_get(&rows, TABLE_GONE)) != 0 && has_name(&rows, schema, table))
			n = append_name(&rows, &names, n);
	}
	return cvg_past_name_number(names, n, rootid);
}

void
cvg_history_forget(Oid rootid)
{
	cvg_rows_delete_all(CVG_T_COLUMN_HISTORY, rootid);
	cvg_rows_delete_all(CVG_T_TABLE_HISTORY, rootid);
	CommandCounterIncrement();
}

void
cvg_history_add_name(Oid rootid, const CvgPastName *name)
{
	changes_recorded++;
	cvg_rows_add(CVG_T_TABLE_HISTORY,
				 CVG_ROW(ObjectIdGetDatum(rootid), cvg_name_datum(name->schema),
						 cvg_name_datum(name->table), Int64GetDatum(name->since),
						 Int64GetDatum(name->gone), Int64GetDatum(0), Int32GetDatum(name->number)));
}

bool
cvg_history_note_name(Oid rootid, const CvgPastName *name)
{
	CvgPastName now = *name;
	bool		noted = false;

	cvg_foreach_row(rows, CVG_T_TABLE_HISTORY, rootid, RowExclusiveLock)
	{
		if (DatumGetInt64(cvg_rows_get(&rows, TABLE_GONE)) != 0)
			cvg_rows_set(&rows, TABLE_GONE, Int64GetDatum(0));
		noted |= has_name(&rows, name->schema, name->table);
	}
	CommandCounterIncrement();
	if (cvg_gone_was_here(name->schema, name->table))
		(void) gone_sql("DELETE FROM converge.gone_tables WHERE " GONE_NAME, name->schema,
						name->table, 0);
	if (noted)
		return false;
	now.number = number_under(rootid, name->schema, name->table);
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
		if (names[n].number != 0 && cvg_slice_eq(names[n].schema, schema) &&
			cvg_slice_eq(names[n].table, table))
			return abs(names[n].number);
	}
	return number_under(rootid, schema, table);
}

void
cvg_history_count_tables(void)
{
	CvgTrusted	caller;
	uint64		n;

	caller = cvg_trusted_begin();
	n = cvg_sql("SELECT relid::int8, schema_name::text, table_name::text, counted "
				"FROM (SELECT *, 1 + count(*) FILTER (WHERE gone = 0) OVER (PARTITION BY "
				"schema_name, table_name ORDER BY since ROWS BETWEEN UNBOUNDED PRECEDING "
				"AND 1 PRECEDING) AS counted FROM converge.table_history) o WHERE number = 0", "");

	/*
	 * We do not use UPDATE, which the server would refuse if a publication includes this table.
	 * The number is negated to show that the record was created without one.
	 */
	for (uint64 i = 0; i < n; i++)
	{
		cvg_foreach_row(rows, CVG_T_TABLE_HISTORY, (Oid) cvg_sql_int64(i, 1), RowExclusiveLock)
		{
			if (has_name(&rows, cvg_slice_cstring(cvg_sql_text(i, 2)),
						 cvg_slice_cstring(cvg_sql_text(i, 3))))
				cvg_rows_set(&rows, TABLE_NUMBER, Int32GetDatum(-cvg_sql_int64(i, 4)));
		}
		CommandCounterIncrement();
	}
	if (n > 0)
		CacheInvalidateRelcacheAll();
	cvg_trusted_end(&caller);
}

bool
cvg_history_predecessor(Oid relid, CvgPastName *dropped)
{
	CvgSlice	schema = cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid)));
	CvgSlice	table = cvg_slice_cstring(get_rel_name(relid));
	CvgPastName *names;
	bool		had_name = false;

	*dropped = (CvgPastName) {0};
	cvg_foreach_row(rows, CVG_T_TABLE_HISTORY, relid, AccessShareLock)
		had_name |= has_name(&rows, schema, table);
	for (int n = had_name ? 0 : read_name_records(schema, table, LAST_GONE, &names); n > 0; n--)
	{
		if (names[n - 1].gone > dropped->gone)
			*dropped = names[n - 1];
	}
	return dropped->gone != 0;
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

	stamp = cvg_history_now();
	changes_recorded++;
	cvg_foreach_row(rows, CVG_T_TABLE_HISTORY, rootid, RowExclusiveLock)
	{
		cvg_rows_set(&rows, TABLE_GONE, Int64GetDatum(stamp));
		(void) gone_sql("INSERT INTO converge.gone_tables VALUES ($1, $2, $3) "
						"ON CONFLICT (schema_name, table_name) DO UPDATE SET gone = excluded.gone",
						cvg_rows_get_name(&rows, TABLE_SCHEMA_NAME),
						cvg_rows_get_name(&rows, TABLE_TABLE_NAME), stamp);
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
				 errmsg("table \"%.*s.%.*s\" is not replicated on this node",
						CVG_SLICE_ARGS(schema), CVG_SLICE_ARGS(table))));
	return relid;
}

void
cvg_history_count_skipped(Oid rootid, int64 changes)
{
	CvgRows		rows;

	cvg_rows_begin(&rows, CVG_T_TABLE_HISTORY, rootid, RowExclusiveLock);
	if (cvg_rows_next(&rows))
		cvg_rows_set(&rows, TABLE_PASSED,
					 Int64GetDatum(DatumGetInt64(cvg_rows_get(&rows, TABLE_PASSED)) + changes));
	cvg_rows_end(&rows);
	CommandCounterIncrement();
}

List *
cvg_history_passed_tables(void)
{
	List	   *tables = NIL;

	cvg_foreach_row(rows, CVG_T_TABLE_HISTORY, InvalidOid, AccessShareLock)
	{
		CvgPastName *names;

		if (DatumGetInt64(cvg_rows_get(&rows, TABLE_GONE)) != 0 &&
			DatumGetInt64(cvg_rows_get(&rows, TABLE_PASSED)) > 0 &&
			cvg_history_names(DatumGetObjectId(cvg_rows_get(&rows, TABLE_RELID)), &names) > 0)
			tables = lappend(tables, names);
	}
	return tables;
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

void
cvg_history_pass_over(CvgSlice schema, CvgSlice table, CvgStamp since, CvgPastTable *past)
{
	CvgPastName name = {.schema = schema,.table = table,.since = since,.gone = since};
	Oid			relid = cvg_relation_named(cvg_slice_string(schema), cvg_slice_string(table));

	/* use the OID of the unreplicated table that now has the name, or else an unused one */
	if (!OidIsValid(relid) || cvg_registration_find(relid, NULL))
	{
		Relation	rel = table_open(RelationRelationId, AccessShareLock);

		relid = GetNewOidWithIndex(rel, ClassOidIndexId, Anum_pg_class_oid);
		table_close(rel, AccessShareLock);
	}
	name.number = cvg_split_numbered_name(&name.table);
	*past = (CvgPastTable) {.relid = relid,.gone = since};
	cvg_history_add_name(relid, &name);
}

/*
 * Add a record for a table that was dropped before the dump from which this database was restored,
 * and that only converge.gone_tables still lists.  Returns false if there is no such table, or if
 * its name is in use.
 */
static bool
adopt_gone(CvgSlice schema, CvgSlice table, CvgPastTable *past)
{
	char	   *gone =
		gone_sql("SELECT gone FROM converge.gone_tables WHERE gone <> 0 AND " GONE_NAME
				 " AND pg_catalog.to_regclass(pg_catalog.format('%I.%I', $1, "
				 "$2)) IS NULL",
				 schema, table, 0);

	if (gone != NULL)
		cvg_history_pass_over(schema, table, strtoll(gone, NULL, 10), past);
	return gone != NULL;
}

bool
cvg_history_table(CvgSlice schema, CvgSlice table, CvgPastTable *past)
{
	int			number = cvg_split_numbered_name(&table);
	Oid			present = cvg_replicated_oid(schema, table);
	const CvgPastName *found;
	CvgPastName *names;
	int			n;

	*past = (CvgPastTable) {.relid = present,.replicated = true};
	if (OidIsValid(present) && cvg_history_table_number(present) == number)
		return true;
	n = read_name_records(schema, table, ALL_RECORDS, &names);
	/* among several, this prefers "present", then a replicated table, then the latest */
	found = cvg_past_name_find(names, n, present, number);
	if (found == NULL)
		return !OidIsValid(present) && adopt_gone(schema, table, past);
	*past = (CvgPastTable) {found->id, found->gone == 0, found->gone};
	return true;
}

void
cvg_history_renumber_table(Oid rootid)
{
	int			number = cvg_history_table_number(rootid);
	CvgPastTable dropped;

	cvg_history_set_table_number(rootid, number + 1);
	cvg_history_pass_over(cvg_slice_cstring(get_namespace_name(get_rel_namespace(rootid))),
						  cvg_numbered_name(cvg_slice_cstring(get_rel_name(rootid)), number),
						  cvg_history_now(), &dropped);
	CommandCounterIncrement();
}

/* ----------------------------------------------------------------
 *		Deleting old history
 * ----------------------------------------------------------------
 */

const char *
cvg_names_in_use_query(void)
{
	return "SELECT schema_name, table_name FROM converge.table_history WHERE gone = 0";
}

/* A WITH clause for the tables in the JSON array $1, with the highest number of each name. */
#define RETIRED \
	"WITH retired AS (SELECT r.schema::name AS schema_name, r.table::name AS table_name," \
	"     max(r.number) AS highest" \
	"   FROM jsonb_to_recordset($1::jsonb) r (schema text, \"table\" text, number int8)" \
	"   GROUP BY 1, 2) "

List *
cvg_history_outdated(const char *retired, CvgStamp until)
{
	CvgTrusted	caller = cvg_trusted_begin();
	List	   *relids = NIL;
	uint64		n;

	(void) cvg_sql(RETIRED "DELETE FROM converge.gone_tables g USING retired r"
				   " WHERE (g.schema_name, g.table_name) = (r.schema_name, r.table_name)"
				   " AND NOT EXISTS (SELECT FROM converge.table_history h WHERE number > highest"
				   "   AND (h.schema_name, h.table_name) = (r.schema_name, r.table_name))",
				   "s", retired);
	n = cvg_sql(RETIRED "SELECT relid::int8 FROM converge.table_history"
				" LEFT JOIN retired USING (schema_name, table_name)"
				" WHERE gone <> 0 AND NOT EXISTS (SELECT FROM pg_class c WHERE c.oid = relid)"
				" GROUP BY relid HAVING bool_and(coalesce(abs(number) <= highest, false))"
				"   OR max(gone) <= $2 AND sum(passed) = 0", "sl", retired, until);
	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
		relids = lappend_oid(relids, (Oid) cvg_sql_int64(i, 1));
	cvg_trusted_end(&caller);
	return relids;
}

bool
cvg_history_has_bearer(const CvgPastName *name)
{
	return cvg_trusted_sql("SELECT FROM converge.table_history WHERE " GONE_NAME
						   " AND (number <= 0 OR number = $3) LIMIT 1", "ssi",
						   cvg_slice_string(name->schema), cvg_slice_string(name->table),
						   abs(name->number)) > 0;
}
