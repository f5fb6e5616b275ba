/*-------------------------------------------------------------------------
 *
 * orphans.c
 *	  Showing orphans: rows whose foreign key refers to a parent that does not exist.
 *
 * converge.orphans() lists such rows, and converge.check() reports the tables that have them.
 *
 * The functions for converge.check() reveal no rows, so anybody may call them.  They wait for no
 * lock, and read only small tables.  For the others they go by what group/worker/orphan_worker.c
 * has recorded, and look only whether the orphans that it has found are still there.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_type.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/catalog/orphan_searches.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/loss/foreign_keys.h"
#include "storage/loss/orphan_keys.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

#define FETCH_ROWS	1000

/* A daily search is overdue after this time. */
#define OVERDUE_US	(2 * USECS_PER_DAY)

/* ----------------------------------------------------------------
 *		converge.orphans()
 * ----------------------------------------------------------------
 */

/* Return the quarantined rows of a table or of its root, as the text of a JSON array. */
static Datum
quarantined_rows(Oid relid)
{
	CvgTrusted	caller = cvg_trusted_begin();
	char	   *rows = MemoryContextStrdup(caller.mcxt,
										   cvg_quarantine_shown(cvg_root_table(relid)));

	cvg_trusted_end(&caller);
	return CStringGetTextDatum(rows);
}

/*
 * Add a result row for each orphan of one foreign key: its own key, its parent's key, and whether
 * the parent is quarantined or missing.  own_key comes from cvg_row_key_sql().
 */
static void
put_orphans(FunctionCallInfo fcinfo, const CvgOrphanKey *key, const char *own_key)
{
	CvgAsOwner	outer;
	Datum		arg = quarantined_rows(key->parent);
	Datum		name = DirectFunctionCall1(namein, CStringGetDatum(key->name));
	char	   *query = psprintf("SELECT %s, pg_catalog.jsonb_build_object(%s),"
								 " CASE WHEN EXISTS (SELECT "
								 "FROM pg_catalog.jsonb_array_elements($1::pg_catalog.jsonb) q "
								 "WHERE q OPERATOR(pg_catalog.@>) "
								 "pg_catalog.jsonb_build_object(%s)) THEN 'quarantined' ELSE "
								 "'missing' END %s",
								 own_key, key->parent_key, key->parent_key,
								 cvg_orphan_clauses(key));
	Portal		portal = cvg_orphan_cursor(key, query, 1, (Oid[]) {TEXTOID}, &arg, &outer);

	do
	{
		SPI_cursor_fetch(portal, true, FETCH_ROWS);
		for (uint64 i = 0; i < SPI_processed; i++)
		{
			NullableDatum row;
			NullableDatum parent;

			row.value = SPI_getbinval(SPI_tuptable->vals[i], SPI_tuptable->tupdesc, 1, &row.isnull);
			parent.value = SPI_getbinval(SPI_tuptable->vals[i], SPI_tuptable->tupdesc, 2,
										 &parent.isnull);
			cvg_put_row(fcinfo, cvg_col(name), row, cvg_col(ObjectIdGetDatum(key->parent)), parent,
						cvg_col_text(cvg_sql_text(i, 3)));
		}
		SPI_freetuptable(SPI_tuptable);
	} while (SPI_processed > 0);
	cvg_orphan_cursor_close(portal, &outer);
}

/* converge.orphans(table): list the orphans of a table and its partitions. */
CVG_FUNCTION(orphans)
{
	Oid			relid = PG_GETARG_OID(0);

	cvg_check_owner_of_all_rows(relid);
	InitMaterializedSRF(fcinfo, 0);
	foreach_ptr(CvgOrphanKey, key, cvg_orphan_keys(relid))
		put_orphans(fcinfo, key, cvg_row_key_sql(cvg_root_table(relid)));
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		For converge.check()
 * ----------------------------------------------------------------
 */

/* What converge.check() has to say about a foreign key. */
typedef struct KeyFinding
{
	const CvgOrphanKey *key;
	bool		has_orphans;
	const char *obstacle;		/* why that is not known, as findings/rows.sql names it; or NULL */
	const char *sqlstate;		/* of a search that has failed */
	TimestampTz searched_at;	/* of a large table; 0 for never */
} KeyFinding;

/* Two findings share one examination.  The first leaves it here, in the transaction's memory. */
static List *left_findings = NIL;
static LocalTransactionId left_in = InvalidLocalTransactionId;
static TimestampTz left_by_statement = 0;

/* Examine a key whose tables are too large to be read now. */
static void
examine_large(KeyFinding *f, const CvgOrphanRecord *record)
{
	ErrorData  *error = NULL;

	f->searched_at = record->searched_at;
	f->has_orphans = record->found != NULL && cvg_orphans_remain(f->key, record->found, &error);
	if (f->has_orphans)
		return;
	f->sqlstate = record->sqlstate;
	if (error != NULL && cvg_error_is_of_lock(error))
		f->obstacle = "locked";
	else if (record->sqlstate != NULL)
		f->obstacle = "failed";
	else if (record->searched_at != 0 && GetCurrentTimestamp() - record->searched_at > OVERDUE_US)
		f->obstacle = "overdue";
	else if (record->found != NULL || cvg_orphan_record_in_doubt(record))
		f->obstacle = "pending";
	else if (!record->can_probe)
		f->obstacle = "no index";
}

/* Return a KeyFinding for each foreign key of the replicated tables. */
static List *
examine_keys(void)
{
	int			nest = cvg_codec_enter();	/* not under the caller's search_path */
	List	   *records = cvg_orphan_records();
	List	   *findings = NIL;

	foreach_ptr(CvgOrphanKey, key, cvg_sized_orphan_keys())
	{
		KeyFinding *f = palloc0_object(KeyFinding);
		ErrorData  *error = NULL;

		f->key = key;
		if (key->size == CVG_KEY_LOCKED)
			f->obstacle = "locked";
		else if (key->size == CVG_KEY_LARGE)
			examine_large(f, cvg_orphan_record_of(records, key->id));
		else
			f->has_orphans = cvg_has_orphans(key, &error);
		if (error != NULL)
		{
			f->obstacle = "failed";
			f->sqlstate = pstrdup(unpack_sql_state(error->sqlerrcode));
		}
		findings = lappend(findings, f);
	}
	cvg_codec_leave(nest);
	return findings;
}

/* Return the result of examine_keys() that was left in this statement, or else a new one. */
static List *
take_findings(void)
{
	bool		is_left = left_in == CVG_MY_LXID() &&
		left_by_statement == GetCurrentStatementStartTimestamp();

	left_in = InvalidLocalTransactionId;
	return is_left ? left_findings : examine_keys();
}

/* Leave a copy of the findings that have an obstacle for take_findings(). */
static void
leave_findings(List *findings)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	left_findings = NIL;
	foreach_ptr(KeyFinding, f, findings)
	{
		KeyFinding *copy;
		CvgOrphanKey *key;

		if (f->obstacle == NULL)
			continue;
		key = palloc_object(CvgOrphanKey);
		*key = (CvgOrphanKey) {pstrdup(f->key->name), f->key->table, f->key->parent};
		copy = palloc_object(KeyFinding);
		*copy = (KeyFinding) {key, false, f->obstacle,
		f->sqlstate != NULL ? pstrdup(f->sqlstate) : NULL, f->searched_at};
		left_findings = lappend(left_findings, copy);
	}
	left_in = CVG_MY_LXID();
	left_by_statement = GetCurrentStatementStartTimestamp();
	MemoryContextSwitchTo(old);
}

/*
 * converge_internal.tables_with_orphans(): list the foreign keys of replicated tables that are
 * known to be violated.  Those of a partition are listed under its root.
 */
CVG_FUNCTION(tables_with_orphans)
{
	List	   *findings = examine_keys();

	InitMaterializedSRF(fcinfo, 0);
	foreach_ptr(KeyFinding, f, findings)
	{
		if (f->has_orphans)
			cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(cvg_root_table(f->key->table))),
						cvg_col(DirectFunctionCall1(namein, CStringGetDatum(f->key->name))),
						cvg_col(ObjectIdGetDatum(f->key->parent)));
	}
	leave_findings(findings);
	return (Datum) 0;
}

/* converge_internal.unexamined_keys(): list those that may be violated without our knowing it. */
CVG_FUNCTION(unexamined_keys)
{
	List	   *findings = take_findings();

	InitMaterializedSRF(fcinfo, 0);
	foreach_ptr(KeyFinding, f, findings)
	{
		if (f->obstacle != NULL)
			cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(cvg_root_table(f->key->table))),
						cvg_col(DirectFunctionCall1(namein, CStringGetDatum(f->key->name))),
						cvg_col_text(f->obstacle), cvg_col_text(f->sqlstate),
						cvg_col_time(f->searched_at));
	}
	return (Datum) 0;
}
