/*-------------------------------------------------------------------------
 *
 * advice.c
 *	  What replicate() says of the application around a table.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "api/advice.h"
#include "api/columns.h"
#include "catalog/meta.h"
#include "catalog/namespace.h"
#include "catalog/sql.h"
#include "funcapi.h"
#include "nodes/value.h"
#include "parser/parse_func.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* Statements are many, and replicate() may have to look at hundreds of tables: it goes by the definitions. */
static bool definitions_only = false;

/* What two nodes make of the table's ids, and what does not travel. */
static void
warn_of_rows(List *tables)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql("SELECT column_name, finding, suggestion, relid::int8 FROM converge.row_advice "
							"WHERE relid = ANY ($1) ORDER BY relid, attnum", "O", tables);

	for (uint64 i = 0; i < n; i++)
		ereport(WARNING,
				(errmsg("column \"%s\" of table \"%s\" is not fit for several nodes",
						cvg_sql_text(i, 1), get_rel_name((Oid) cvg_sql_int64(i, 4))),
				 errdetail("In short: %s.", cvg_sql_text(i, 2)),
				 errhint("%s", cvg_sql_text(i, 3))));
	cvg_trusted_end(&caller);
}

void
cvg_advise_rows(List *tables)
{
	/* not there before ALTER EXTENSION UPDATE */
	if (!OidIsValid(get_relname_relid("row_advice", get_namespace_oid(CVG_SCHEMA, false))))
		return;
	definitions_only = true;
	PG_TRY();
	{
		warn_of_rows(tables);
	}
	PG_FINALLY();
	{
		definitions_only = false;
	}
	PG_END_TRY();
}

void
cvg_advise_tables(List *tables)
{
	Oid			argtype = REGCLASSOID;
	List	   *name = list_make2(makeString(CVG_SCHEMA), makeString("table_risks"));
	List	   *with_column = NIL;
	uint64		n;
	ListCell   *lc;

	/* not there before ALTER EXTENSION UPDATE */
	if (!OidIsValid(LookupFuncName(name, 1, &argtype, true)))
		return;
	foreach(lc, tables)
	{
		if (get_attnum(lfirst_oid(lc), CVG_STATE_COLUMN) != InvalidAttrNumber)
			with_column = lappend_oid(with_column, lfirst_oid(lc));
	}
	SPI_connect();
	n = cvg_sql("SELECT k.*, t::pg_catalog.int8 FROM pg_catalog.unnest($1) t, converge.table_risks(t) k ORDER BY t", "O", with_column);
	for (uint64 i = 0; i < n; i++)
		ereport(WARNING,
				(errmsg("%s will not work with the replicated table \"%s\" as before",
						cvg_sql_text(i, 1), get_rel_name((Oid) cvg_sql_int64(i, 4))),
				 errdetail("In short: %s.", cvg_sql_text(i, 2)),
				 errhint("Write instead: %s", cvg_sql_text(i, 3))));
	SPI_finish();
}

/* What pg_stat_statements has seen of writes in this database; as who calls, who may see those of a few roles only. */
CVG_FUNCTION(statements)
{
	uint64		n;

	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	if (definitions_only)
		return (Datum) 0;
	SPI_connect();
	/* the setting is there if the library is loaded */
	n = cvg_sql("SELECT n.nspname FROM pg_catalog.pg_extension e JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) e.extnamespace "
				"JOIN pg_catalog.pg_settings s ON s.name OPERATOR(pg_catalog.=) 'pg_stat_statements.max' "
				"WHERE e.extname OPERATOR(pg_catalog.=) 'pg_stat_statements'", "");
	if (n > 0)
		n = cvg_sql(psprintf("SELECT s.query FROM %s.pg_stat_statements s JOIN pg_catalog.pg_database d ON d.oid OPERATOR(pg_catalog.=) s.dbid "
							 "WHERE d.datname OPERATOR(pg_catalog.=) pg_catalog.current_database() "
							 "AND s.query OPERATOR(pg_catalog.~*) '^\\W*(with|select|insert|update)\\M.*\\m(set|max|skip|pg_(try_)?advisory_(xact_)?lock)\\M'",
							 quote_identifier(cvg_sql_text(0, 1))), "");
	for (uint64 i = 0; i < n; i++)
		cvg_put_row(fcinfo, cvg_col_text(cvg_sql_text(i, 1)));
	SPI_finish();
	return (Datum) 0;
}
