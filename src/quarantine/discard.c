/*-------------------------------------------------------------------------
 *
 * discard.c
 *	  Quarantined rows: how they are shown, and how converge.discard() and converge.unite() end
 *	  them.
 *
 * Discarding a row is not a write: on nodes where it is visible, it stays.  It is logged as a
 * delete with the row's unchanged state, which no ordinary delete has.  A node that has the row
 * quarantined, with no later write to it, moves it to the tombstones as it is.  There it is
 * ignored, a later write from a node where it is visible brings it back, and it is
 * forgotten like any tombstone.
 *
 * To unite a row with the visible one that is in its way, the caller's ordinary UPDATEs make
 * whatever refers to the first refer to the second, and the first is discarded.
 *
 * Tables that fill themselves, such as a list of tags, often get two rows for one thing; and late
 * rows for a partition that was dropped for its age would wait for ever.  The owner sets a rule
 * for these once, and the manager then calls the same functions in the owner's name.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/relation.h"
#include "catalog/descriptors.h"
#include "catalog/pg_type.h"
#include "catalog/sql.h"
#include "catalog/try_catch.h"
#include "catalog/versions.h"
#include "log/attach.h"
#include "log/xactlog.h"
#include "quarantine/quarantine.h"
#include "table/relinfo.h"
#include "table/rowjson.h"
#include "table/user_tables.h"
#include "tombstone/tombstone.h"
#include "types/types.h"
#include "utils/fmgroids.h"
#include "utils/fmgrprotos.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

static Datum
show_image(Relation relation, CvgRel *rel, CvgSlice image)
{
	CvgReader	reader = cvg_reader(image);

	return cvg_image_json(relation, rel, image, cvg_descriptor_lookup(cvg_get_u64(&reader)));
}

static void
discard_row(CvgDb *db, CvgRel *rel, const CvgShelved *row)
{
	ItemPointerData tid = row->tid;
	CvgStamp	latest = cvg_rowstate_latest(row->state, cvg_slice_cstring(db->replica_id));
	CvgBuf	   *change;
	CvgKey		key;

	cvg_key_of_bytes(rel, row->key, &key);
	(void) cvg_xactlog_stamp(db);
	cvg_deleters_join(db, rel->rootid);
	if (!cvg_shelf_delete(CVG_QUARANTINE, &tid))
		elog(ERROR, "quarantined row disappeared while it was locked");
	cvg_shelf_insert(CVG_TOMBSTONES, rel, &key, row->state, row->image, NULL, NULL);

	change = cvg_xactlog_begin(rel->desc->hash, rel->desc_bytes, CVG_OP_DELETE, row->state);
	if (!(rel->desc->flags & CVG_DESC_KEYLESS))
		cvg_put_bytes(change, row->key.data, row->key.len);
	if (rel->desc->merges)
		cvg_change_back(change, latest, latest);
	cvg_change_columns(change, 0);
	cvg_xactlog_end();
}

/*
 * Builds the condition that a visible row w and a quarantined row q have the same value in some
 * unique index.  Plain columns are compared directly, so that the index can be used.
 */
static const char rivals_query[] =
"SELECT pg_catalog.string_agg(CASE WHEN i.indexprs IS NULL AND i.indpred IS NULL THEN"
"   (SELECT pg_catalog.string_agg(pg_catalog.format('w.%1$I = q.%1$I', a.attname), ' AND ')"
"      FROM pg_catalog.pg_attribute a WHERE a.attrelid = i.indrelid "
"AND a.attnum = ANY (i.indkey[0:i.indnkeyatts - 1]))"
"  ELSE (SELECT pg_catalog.format('(SELECT ROW(%1$s) FROM (SELECT w.*) x "
"WHERE %2$s) = (SELECT ROW(%1$s) FROM (SELECT q.*) x WHERE %2$s)',"
"           pg_catalog.string_agg(pg_catalog.pg_get_indexdef(i.indexrelid, n, false), ', ' "
"ORDER BY n),"
"           coalesce(pg_catalog.pg_get_expr(i.indpred, i.indrelid), 'true'))"
"      FROM pg_catalog.generate_series(1, i.indnkeyatts) n) END, ' OR ')"
"  FROM pg_catalog.pg_index i WHERE i.indrelid = $1 AND i.indisunique AND NOT i.indisprimary";

/*
 * Builds the UPDATEs that redirect references from q to w, for foreign keys and for the columns
 * that were named.
 */
static const char references_query[] =
"SELECT pg_catalog.format('UPDATE %s c SET (%s) = (SELECT %s "
"FROM pg_catalog.jsonb_populate_record(NULL::%s, $2) w) "
"FROM pg_catalog.jsonb_populate_record(NULL::%4$s, $1) q WHERE %s', r.child::pg_catalog.regclass,"
"   pg_catalog.string_agg(pg_catalog.quote_ident(r.given), ', ' ORDER BY r.n),"
"   pg_catalog.string_agg(pg_catalog.format('w.%I', r.wanted), ', ' "
"ORDER BY r.n), $1::pg_catalog.regclass,"
"   pg_catalog.string_agg(pg_catalog.format('c.%I = q.%I', r.given, r.wanted), ' AND '))"
"  FROM (SELECT k.oid::text AS name, k.conrelid AS child, ca.attname AS given, "
"pa.attname AS wanted, u.n"
"          FROM pg_catalog.pg_constraint k CROSS JOIN LATERAL ROWS "
"FROM (pg_catalog.unnest(k.conkey), pg_catalog.unnest(k.confkey)) WITH ORDINALITY u(c, p, n)"
"          JOIN pg_catalog.pg_attribute ca ON ca.attrelid = k.conrelid AND ca.attnum = u.c"
"          JOIN pg_catalog.pg_attribute pa ON pa.attrelid = k.confrelid AND pa.attnum = u.p"
"         WHERE k.contype = 'f' AND k.confrelid = $1 AND k.conparentid = 0"
"        UNION ALL SELECT p.named, p.child, p.given, pa.attname, 1 "
"FROM (SELECT named, i[pg_catalog.cardinality(i)] AS given,"
"               (SELECT pg_catalog.string_agg(pg_catalog.quote_ident(x), '.' "
"ORDER BY n)::pg_catalog.regclass"
"                  FROM pg_catalog.unnest(i[:pg_catalog.cardinality(i) - 1]) WITH ORDINALITY y(x, "
"n)) AS child"
"            FROM pg_catalog.unnest($2) named, pg_catalog.parse_ident(named) i) p, "
"pg_catalog.pg_index i"
"          JOIN pg_catalog.pg_attribute pa ON pa.attrelid = i.indrelid AND pa.attnum = i.indkey[0]"
"         WHERE i.indrelid = $1 AND i.indisprimary AND i.indnkeyatts = 1) r"
" GROUP BY r.name, r.child";

/* Run a query with one or two arguments. */
static uint64
run(const char *query, Oid type1, Datum arg1, Oid type2, Datum arg2)
{
	Oid			types[2] = {type1, type2};
	Datum		args[2] = {arg1, arg2};

	if (SPI_execute_with_args(query, OidIsValid(type2) ? 2 : 1, types, args, NULL, false, 0) < 0)
		elog(ERROR, "could not execute query: %s", query);
	return SPI_processed;
}

/*
 * Redirect what refers to a quarantined row, given as JSON.  Returns how many referring rows were
 * changed.
 */
static int64
unite_row(Relation relation, Datum shown, Datum columns)
{
	const char *table = cvg_qualified_name(RelationGetRelid(relation));
	char	   *rivals;
	SPITupleTable *updates;
	Datum		winner;
	bool		isnull;
	int64		moved = 0;

	SPI_connect();
	(void) cvg_sql(rivals_query, "o", RelationGetRelid(relation));
	rivals = cvg_sql_text(0, 1);
	if (rivals == NULL ||
		run(psprintf("SELECT pg_catalog.to_jsonb(w) FROM %s w, "
					 "pg_catalog.jsonb_populate_record(NULL::%s, $1) q WHERE %s",
					 cvg_own_rows(RelationGetRelid(relation)), table, rivals),
			JSONBOID, shown, InvalidOid, (Datum) 0) != 1)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("quarantined row does not conflict with exactly one row of table \"%s\"",
						RelationGetRelationName(relation)),
				 errhint("Use converge.discard() to remove the quarantined row without uniting it "
						 "with another row.")));
	winner = SPI_getbinval(SPI_tuptable->vals[0], SPI_tuptable->tupdesc, 1, &isnull);
	(void) run(references_query, OIDOID, ObjectIdGetDatum(RelationGetRelid(relation)), TEXTARRAYOID,
			   columns);
	updates = SPI_tuptable;
	for (uint64 i = 0; i < updates->numvals; i++)
		moved += run(SPI_getvalue(updates->vals[i], updates->tupdesc, 1), JSONBOID, shown, JSONBOID,
					 winner);
	SPI_finish();
	return moved;
}

/*
 * End the quarantined rows whose key contains this JSON; in a table without a key, whose row does.
 * Unless columns is 0, unite them first.  Returns how many rows were discarded, or how many
 * references were changed.
 */
static int64
end_rows(Oid relid, Datum key, Datum columns)
{
	Relation	relation = relation_open(relid, RowExclusiveLock);
	CvgRel	   *rel = cvg_check_replicated(relation);
	List	   *rows = NIL;
	int64		n = 0;
	Snapshot	snapshot;
	CvgShelfScan scan;

	cvg_check_owner_of_all_rows(relid);
	cvg_require_release(cvg_db(), CVG_RELEASE_CLAIMS, "cannot discard rows");
	cvg_shelf_lock_quarantined(rel->rootid);
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	cvg_shelf_begin(&scan, CVG_QUARANTINE, rel->rootid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		CvgShelved *row = palloc_object(CvgShelved);
		Datum		shown;

		cvg_shelf_row(&scan, row);
		shown = rel->desc->nkeys > 0 ? cvg_key_json(relation, rel, row->key) :
									   show_image(relation, rel, row->image);
		if (shown != (Datum) 0 && DatumGetBool(DirectFunctionCall2(jsonb_contains, shown, key)))
			rows = lappend(rows, row);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	foreach_ptr(CvgShelved, row, rows)
	{
		n += columns == (Datum) 0 ?
			1 :
			unite_row(relation, show_image(relation, rel, row->image), columns);
		discard_row(cvg_db(), rel, row);
	}
	relation_close(relation, NoLock);
	return n;
}

CVG_FUNCTION(discard)
{
	PG_RETURN_INT64(end_rows(PG_GETARG_OID(0), PG_GETARG_DATUM(1), (Datum) 0));
}

CVG_FUNCTION(unite)
{
	PG_RETURN_INT64(end_rows(PG_GETARG_OID(0), PG_GETARG_DATUM(1), PG_GETARG_DATUM(2)));
}

/* ----------------------------------------------------------------
 *		Rules that end rows automatically
 * ----------------------------------------------------------------
 */

/*
 * The arguments are the table and the rule's value, which is NULL to remove it.  out is the value's
 * output function.
 */
static void
change_rule(FunctionCallInfo fcinfo, void (*set) (Oid relid, const char *value), Oid out)
{
	Oid			relid = PG_GETARG_OID(0);
	Relation	relation;
	CvgTrusted	caller;

	cvg_check_argument(fcinfo, 0, "table");
	relation = relation_open(relid, AccessShareLock);
	(void) cvg_check_replicated(relation);
	relation_close(relation, NoLock);
	cvg_check_owner(relid);
	caller = cvg_trusted_begin();
	set(relid, PG_ARGISNULL(1) ? NULL : OidOutputFunctionCall(out, PG_GETARG_DATUM(1)));
	cvg_trusted_end(&caller);
}

CVG_FUNCTION(unite_always)
{
	change_rule(fcinfo, cvg_quarantine_rule_unite, F_ARRAY_OUT);
	PG_RETURN_VOID();
}

CVG_FUNCTION(discard_after)
{
	change_rule(fcinfo, cvg_quarantine_rule_discard, F_INTERVAL_OUT);
	PG_RETURN_VOID();
}

/* Runs as the owner of the table. */
static void
end_row(void *arg)
{
	const CvgEndedRow *row = arg;

	if (row->columns != NULL)
		(void) cvg_sql("SELECT converge.unite($1, $2::jsonb, $3::text[])", "oss", row->relid,
					   row->key, row->columns);
	else
		(void) cvg_sql("SELECT converge.discard($1, $2::jsonb)", "os", row->relid, row->key);
}

/* Apply the rules, for the manager.  Returns how many rows have ended. */
CVG_FUNCTION(end_quarantined)
{
	CvgTrusted	caller = cvg_trusted_begin();
	CvgEndedRow *rows;
	int			nrows = cvg_quarantine_rule_rows(&rows);
	int			ended = 0;

	for (int i = 0; i < nrows; i++)
	{
		CvgAsOwner	outer = cvg_as_owner_of_all_rows(rows[i].owner);
		ErrorData  *error;

		cvg_pin_user_path(&outer.nest, get_rel_namespace(rows[i].relid));	/* for triggers */
		error = cvg_attempt(end_row, &rows[i]);
		cvg_as_owner_end(&outer);
		if (error == NULL)
			ended++;
		else
			ereport(DEBUG1,
					(errcode(error->sqlerrcode),
					 errmsg("could not remove a quarantined row of table \"%s\": %s",
							get_rel_name(rows[i].relid), error->message)));
	}
	cvg_trusted_end(&caller);
	PG_RETURN_INT32(ended);
}

/* ----------------------------------------------------------------
 *		Keys and rows as JSON, for the view converge.quarantined_rows
 * ----------------------------------------------------------------
 */

/* NULL for a table that is gone, or is not replicated any more. */
static Datum
show(FunctionCallInfo fcinfo, bool is_key)
{
	CvgSlice	bytes = PG_GETARG_CVG_SLICE(1);
	Relation	relation = try_relation_open(PG_GETARG_OID(0), AccessShareLock);
	CvgRel	   *rel;
	Datum		result = (Datum) 0;

	if (relation == NULL)
		PG_RETURN_NULL();
	rel = cvg_rel(relation);
	if (rel != NULL && (is_key || bytes.len > sizeof(uint64)))
	{
		CvgAsOwner	outer = cvg_as_owner_begin(rel->owner);

		result = is_key ? cvg_key_json(relation, rel, bytes) : show_image(relation, rel, bytes);
		cvg_as_owner_end(&outer);
	}
	relation_close(relation, NoLock);
	fcinfo->isnull = result == (Datum) 0;
	return result;
}

CVG_FUNCTION(show_key)
{
	return show(fcinfo, true);
}

CVG_FUNCTION(show_row)
{
	return show(fcinfo, false);
}
