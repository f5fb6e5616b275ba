/*-------------------------------------------------------------------------
 *
 * undumped.c
 *	  What a full dump has, and a dump of the schema by the peers' role lacks.
 *
 * join_group() copies the schema with pg_dump, as the role that peers log in as, which can read no
 * table.  It then sends the membership request "undumped" to the member (setup/schema_dump.c), and
 * this file has both sides.
 *
 * Extensions mark tables whose rows belong in a dump: projections in PostGIS, partition sets in
 * pg_partman.  These are not replicated, but a new node gets their rows once.  Values travel as
 * text and by column name, because it may have another version of the extension.
 *
 * Secrets and jobs stay with the member, which only names them.  The views in undumped.sql decide
 * what is sent.  Afterwards, converge.check() compares digests of these tables between the nodes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/undumped.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/sql/internal_schema.h"
#include "node/sql/try_catch.h"
#include "storage/lmgr.h"
#include "storage/table/relrow.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"

/* Return a column of an SPI result as text.  Later statements may have replaced SPI_tuptable. */
static char *
text_at(const SPITupleTable *result, uint64 row, int column)
{
	return SPI_getvalue(result->vals[row], result->tupdesc, column);
}

/* ----------------------------------------------------------------
 *		The member
 * ----------------------------------------------------------------
 */

/*
 * Return the JSON object for an extension's table, with its rows that meet "condition", a WHERE
 * clause.  If "withheld" gives a reason, that is sent in place of the rows.  Returns NULL if there
 * are no such rows.
 */
static char *
describe_table(Oid relid, const char *condition, const char *withheld)
{
	char	   *name = cvg_qualified_name(relid);
	char	   *values = cvg_trusted_text("SELECT string_agg(format('%1$I::text AS %1$I', attname),"
										  " ', ') FROM pg_attribute WHERE attrelid = $1 AND"
										  " attnum > 0 AND NOT attisdropped AND attgenerated = ''",
										  "o", relid);
	bool		sent = withheld == NULL && values != NULL;
	char	   *rows = cvg_ask_table(psprintf("SELECT pg_catalog.json_agg(r.*) FROM (SELECT %s"
											  " FROM (SELECT * FROM ONLY %s %s\n) t LIMIT %s) r",
											  sent ? values : "", name, condition,
											  sent ? "ALL" : "1"), relid);

	return rows == NULL ? NULL :
		cvg_trusted_text("SELECT json_build_object('name', $1, 'withheld', $2, 'rows', $3::json)",
						 "sss", name, withheld, sent ? rows : NULL);
}

char *
cvg_undumped_describe(void)
{
	CvgTrusted	caller = cvg_trusted_begin();
	SPITupleTable *tables;
	StringInfoData items;
	char	   *answer;

	Assert(IsTransactionState());
	initStringInfo(&items);
	(void) cvg_sql("SELECT relid, condition, withheld FROM converge_internal.extension_tables", "");
	tables = SPI_tuptable;
	for (uint64 i = 0; i < tables->numvals; i++)
	{
		char	   *item = describe_table(atooid(text_at(tables, i, 1)), text_at(tables, i, 2),
										  text_at(tables, i, 3));

		if (item != NULL)
			appendStringInfo(&items, "%s%s", items.len > 0 ? "," : "", item);
	}
	(void) cvg_sql("SELECT json_build_object('tables', $1::json, 'objects',"
				   " ARRAY(SELECT o FROM converge_internal.uncopied_objects o))",
				   "s", psprintf("[%s]", items.data));
	answer = MemoryContextStrdup(caller.mcxt, cvg_sql_text(0, 1));
	cvg_trusted_end(&caller);
	return answer;
}

/* ----------------------------------------------------------------
 *		The new node
 * ----------------------------------------------------------------
 */

/*
 * A query that returns the INSERT for adding the JSON rows $2 to table $1, except those that the
 * table has.  Rows that the extension itself has put there are updated, since users may have
 * changed them on the member.
 */
static const char insert_query[] =
"SELECT format('INSERT INTO %1$s (%2$s) OVERRIDING SYSTEM VALUE SELECT %3$s FROM ("
"      SELECT * FROM pg_catalog.json_to_recordset($1::json) r (%4$s)"
"      EXCEPT ALL SELECT %5$s FROM ONLY %1$s) r ON CONFLICT %6$s', $1::regclass,"
"    string_agg(quote_ident(attname), ', '),"
"    string_agg(format('%I::%s', attname, format_type(atttypid, atttypmod)), ', '),"
"    string_agg(format('%I text', attname), ', '),"
"    string_agg(format('%I::text', attname), ', '),"
"    coalesce((SELECT format('ON CONSTRAINT %I DO UPDATE SET ', conname) FROM pg_constraint"
"        WHERE conrelid = $1 AND contype = 'p')"
"      || string_agg(format('%1$I = excluded.%1$I', attname), ', ')"
"        FILTER (WHERE attidentity = ''), 'DO NOTHING'))"
" FROM pg_attribute WHERE attrelid = $1"
"   AND attname IN (SELECT json_object_keys($2::json -> 0))";

/* An extension's table, and its rows on the member as a JSON array. */
typedef struct ExtensionTable
{
	Oid			relid;
	char	   *rows;
} ExtensionTable;

/*
 * Insert the rows of an ExtensionTable, as its owner.  Tables come in any order, so foreign keys
 * are not checked.
 */
static void
insert_rows(void *arg)
{
	const ExtensionTable *table = arg;
	char	   *insert = cvg_trusted_text(insert_query, "os", table->relid, table->rows);
	Relation	rel = table_open(table->relid, RowExclusiveLock);
	CvgAsOwner	outer = cvg_as_owner_of(rel, CVG_ALL_SETTINGS);

	cvg_pin_input_formats(&outer.nest);
	(void) set_config_option("session_replication_role", "replica", PGC_SUSET, PGC_S_SESSION,
							 GUC_ACTION_SAVE, true, 0, false);
	(void) cvg_sql(insert, "s", table->rows);
	cvg_as_owner_end(&outer);
	table_close(rel, NoLock);
}

/*
 * Copy rows into the named table, and return NULL, or else the reason why that failed.  The table
 * must be one that an extension here has marked for dumps, whatever the member says.
 */
static const char *
take_table(const char *name, char *rows)
{
	char	   *relid = cvg_trusted_text("SELECT relid FROM converge_internal.extension_tables"
										 " WHERE relid = to_regclass($1)", "s", name);
	ErrorData  *error;

	if (relid == NULL)
		return "No extension on this node has that table.";
	error = cvg_attempt(insert_rows, &(ExtensionTable) {atooid(relid), rows});
	cvg_rethrow_if_canceled(error);
	return error != NULL ? error->message : NULL;
}

/* Copy the rows of all tables in the member's answer, and warn of each table that is not copied. */
static void
take_tables(const char *member, const char *answer)
{
	SPITupleTable *tables;

	(void) cvg_sql("SELECT name, withheld, rows, replace(name, $2, $3)"
				   " FROM json_to_recordset($1::json -> 'tables')"
				   "   t (name text, withheld text, rows json) WHERE name IS NOT NULL",
				   "sss", answer, "'", "'\\''");
	tables = SPI_tuptable;
	for (uint64 i = 0; i < tables->numvals; i++)
	{
		char	   *name = text_at(tables, i, 1);
		char	   *rows = text_at(tables, i, 3);
		const char *why = rows != NULL ? take_table(name, rows) : text_at(tables, i, 2);

		if (why != NULL)
			ereport(WARNING,
					(errmsg("rows of table %s, which belongs to an extension, were not copied",
							name),
					 errdetail_internal("%s", why),
					 errhint("If this node needs them, run pg_dump --data-only --table='%s' on "
							 "node \"%s\", and load the output here.",
							 text_at(tables, i, 4), member)));
	}
}

void
cvg_undumped_take(const char *member, const char *answer)
{
	CvgTrusted	caller;
	uint64		n;

	Assert(IsTransactionState());
	caller = cvg_trusted_begin();
	take_tables(member, answer);
	n = cvg_sql("SELECT what, hint FROM json_to_recordset($1::json -> 'objects')"
				" o (what text, hint text) WHERE o IS NOT NULL"
				" EXCEPT SELECT what, hint FROM converge_internal.uncopied_objects ORDER BY 1",
				"s", answer);
	for (uint64 i = 0; i < n; i++)
		ereport(WARNING,
				(errmsg("did not copy %s from node \"%s\"", cvg_sql_text(i, 1), member),
				 errhint("%s", cvg_sql_text(i, 2))));
	cvg_trusted_end(&caller);
}

/* ----------------------------------------------------------------
 *		Comparing
 * ----------------------------------------------------------------
 */

/* Peers ask about once a minute, so larger tables are not compared. */
#define MAX_COMPARED_BYTES	(16 * 1024 * 1024)

/*
 * Return the number of rows and a digest of an extension's table, as a text array.  The arguments
 * are the table, a WHERE clause, and whether to leave out all columns.  Times and OIDs are always
 * left out, since they record what has happened on one node.  Returns NULL if the table is locked
 * or too large.
 */
CVG_FUNCTION(extension_digest)
{
	Oid			relid = PG_GETARG_OID(0);
	char	   *columns;
	char	   *digest;
	int			nest;

	if (!ConditionalLockRelationOid(relid, AccessShareLock) ||
		cvg_trusted_sql("SELECT WHERE pg_table_size($1) <= $2", "oi", relid,
						MAX_COMPARED_BYTES) == 0)
		PG_RETURN_NULL();
	columns = cvg_trusted_text("SELECT string_agg(format('%I::text', attname), ', ' "
							   "ORDER BY attnum) FROM pg_attribute "
							   "WHERE attrelid = $1 AND attnum > 0 AND NOT attisdropped AND NOT $2 "
							   "AND atttypid <> ALL ('{timestamp,timestamptz,oid}'::regtype[])",
							   "ob", relid, PG_GETARG_BOOL(2));
	nest = cvg_codec_enter();
	digest = cvg_ask_table(psprintf("SELECT ARRAY[count(*)::text, md5(string_agg(r, '' "
									"ORDER BY r))] FROM (SELECT NULLIF(ROW(%s)::text, "
									"'()') COLLATE \"C\" AS r FROM ONLY %s %s\n) t",
									columns != NULL ? columns : "", cvg_qualified_name(relid),
									text_to_cstring(PG_GETARG_TEXT_PP(1))),
						   relid);
	cvg_codec_leave(nest);
	return OidInputFunctionCall(F_ARRAY_IN, digest, TEXTOID, -1);
}
