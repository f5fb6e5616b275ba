/*-------------------------------------------------------------------------
 *
 * advice.c
 *	  Warnings about the parts of an application that will not work as before with replication.
 *
 * The checks themselves are SQL views and functions, such as converge_internal.row_advice.  After
 * converge.replicate() or create_group(), the cvg_ functions here run them and turn each finding
 * into a WARNING; replicate.h describes these functions.  The two SQL-callable functions supply
 * those views with data from other extensions, which a view cannot name because they may be
 * missing.
 *
 * A "finding" is one problem that a check reports.  _converge is the column in which a table may
 * keep the replication metadata of its rows.  Between cvg_trusted_begin() and cvg_trusted_end(),
 * SQL runs as the superuser.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/dependency.h"
#include "catalog/pg_class.h"
#include "catalog/pg_type.h"
#include "commands/extension.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "nodes/value.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/value_code.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/*
 * While this is set, converge_internal.statements() returns nothing.  There may be many statements
 * and many tables, so replicate() judges by the definitions of tables alone.
 */
static bool definitions_only = false;

/* Return a finding, which our views show as a clause, with a capital letter and a period. */
static char *
as_sentence(const char *finding)
{
	return psprintf("%c%s.", pg_ascii_toupper(finding[0]), finding + 1);
}

/*
 * This has to pass whatever the rules of api/advise/rules/unsafe_columns.sql find by definitions.
 */
bool
cvg_may_need_advice(Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	bool		may = cvg_values_come_from_code(rel);

	cvg_foreach_column(att, rel)
	{
		Oid			type = getBaseType(att->atttypid);

		may |= type == OIDOID ||
			((type == INT4OID || type == INT8OID || type == NUMERICOID) &&
			 (pg_strncasecmp(NameStr(att->attname), "next", 4) == 0 ||
			  pg_strncasecmp(NameStr(att->attname), "seq", 3) == 0));
	}
	table_close(rel, AccessShareLock);
	return may;
}

void
cvg_advise_rows(List *tables)
{
	CvgTrusted	caller = cvg_trusted_begin();

	definitions_only = true;
	PG_TRY();
	{
		(void) cvg_sql("SELECT column_name, finding, suggestion, relid::int8 "
					   "FROM converge_internal.row_advice WHERE relid = ANY ($1) "
					   "ORDER BY relid, attnum",
					   "O", tables);
	}
	PG_FINALLY();
	{
		definitions_only = false;
	}
	PG_END_TRY();
	for (uint64 i = 0; i < SPI_processed; i++)
		ereport(WARNING,
				(errmsg("column \"%s\" of table \"%s\" is not safe for writes on several nodes",
						cvg_sql_text(i, 1), get_rel_name((Oid) cvg_sql_int64(i, 4))),
				 errdetail_internal("%s", as_sentence(cvg_sql_text(i, 2))),
				 errhint("%s", cvg_sql_text(i, 3))));
	cvg_trusted_end(&caller);
}

void
cvg_advise_tables(List *tables)
{
	List	   *with_column = NIL;
	uint64		n;

	foreach_oid(relid, tables)
	{
		if (cvg_has_state_column(relid))
			with_column = lappend_oid(with_column, relid);
	}
	if (with_column == NIL)
		return;
	SPI_connect();
	n = cvg_sql("SELECT k.*, t::pg_catalog.int8 FROM pg_catalog.unnest($1) t, "
				"converge.table_risks(t) k ORDER BY t", "O", with_column);
	for (uint64 i = 0; i < n; i++)
		ereport(WARNING,
				(errmsg("%s will not work as before with replicated table \"%s\"",
						cvg_sql_text(i, 1), get_rel_name((Oid) cvg_sql_int64(i, 4))),
				 errdetail_internal("%s", as_sentence(cvg_sql_text(i, 2))),
				 errhint("Suggested change: %s", cvg_sql_text(i, 3))));
	SPI_finish();
}

/*
 * converge_internal.statements(): return the texts in pg_stat_statements for this database that may
 * be unsafe with several nodes: those with SET, max(), SKIP LOCKED or an advisory lock.  The
 * caller's privileges apply.  Returns nothing unless that extension is installed and loaded.
 */
CVG_FUNCTION(statements)
{
	uint64		n;

	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	if (definitions_only)
		return (Datum) 0;
	SPI_connect();

	/* find the extension's schema; its setting exists only if its library is loaded */
	n = cvg_sql("SELECT n.nspname FROM pg_catalog.pg_extension e "
				"JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) e.extnamespace "
				"JOIN pg_catalog.pg_settings s ON s.name OPERATOR(pg_catalog.=) "
				"'pg_stat_statements.max' WHERE e.extname OPERATOR(pg_catalog.=) "
				"'pg_stat_statements'", "");
	if (n > 0)
		n = cvg_sql(psprintf("SELECT s.query FROM %s.pg_stat_statements s "
							 "JOIN pg_catalog.pg_database d ON d.oid OPERATOR(pg_catalog.=) s.dbid "
							 "WHERE d.datname OPERATOR(pg_catalog.=) pg_catalog.current_database() "
							 "AND s.query OPERATOR(pg_catalog.~*) "
							 "'^\\W*(with|select|insert|update)\\M.*\\m(set|max|skip|pg_(try_)?"
							 "advisory_(xact_)?lock)\\M'",
							 quote_identifier(cvg_sql_text(0, 1))),
					"");
	for (uint64 i = 0; i < n; i++)
		cvg_put_row(fcinfo, cvg_col_text(cvg_sql_text(i, 1)));
	SPI_finish();
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		Subscriptions, whose workers write as replicas and so bypass our triggers
 * ----------------------------------------------------------------
 */

void
cvg_warn_of_subscriptions(List *tables)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n;

	n = cvg_sql("SELECT \"table\", subscription FROM converge.subscribed_tables "
				"WHERE NOT captured AND \"table\" IS NOT NULL AND ($1 = '{}' "
				"OR \"table\"::oid = ANY ($1))", "O", tables);
	for (uint64 i = 0; i < n; i++)
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("rows that subscription \"%s\" writes to table \"%s\" are not replicated",
						cvg_sql_text(i, 2), cvg_sql_text(i, 1)),
				 errdetail("Logical replication applies them without firing the pg_converge "
						   "triggers."),
				 errhint("Call converge.capture_subscriptions() for the table, "
						 "unless every node has such a subscription. "
						 "Use converge.repair() to send the existing rows.")));
	cvg_trusted_end(&caller);
}

/*
 * converge_internal.pglogical_tables(): return each pglogical subscription with the OID of each
 * table that it has copied, or with null if it has copied none.  The provider decides which other
 * tables a subscription writes to, and pglogical does not record them.
 */
CVG_FUNCTION(pglogical_tables)
{
	ReturnSetInfo *rsinfo = (ReturnSetInfo *) fcinfo->resultinfo;
	Oid			extension = get_extension_oid("pglogical", true);
	CvgTrusted	caller;
	uint64		n;

	InitMaterializedSRF(fcinfo, 0);
	/* its table must exist, and really be part of the extension */
	if (!OidIsValid(extension) ||
		getExtensionOfObject(RelationRelationId, cvg_relation_named("pglogical", "subscription")) !=
			extension)
		return (Datum) 0;
	caller = cvg_trusted_begin();
	n = cvg_sql("SELECT s.sub_name::text, c.oid FROM pglogical.subscription s "
				"LEFT JOIN (pglogical.local_sync_status t "
				"JOIN pg_namespace n ON n.nspname = t.sync_nspname "
				"JOIN pg_class c ON c.relnamespace = n.oid AND c.relname = t.sync_relname) "
				"ON t.sync_subid = s.sub_id", "");
	for (uint64 i = 0; i < n; i++)
		tuplestore_puttuple(rsinfo->setResult, SPI_tuptable->vals[i]);
	cvg_trusted_end(&caller);
	return (Datum) 0;
}
