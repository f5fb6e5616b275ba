/*-------------------------------------------------------------------------
 *
 * numbers.c
 *	  The UPDATEs that correct a column which two nodes have raised.
 *
 * Each can be run twice, or on two nodes, and then does no more than once: a maximum is only ever
 * raised, and a counter is only changed if it still has the value that we saw.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/propose.h"
#include "api/mend/row_sql.h"
#include "node/catalog/sql.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/*
 * What a counter lacks must be added once.  It is the strategy that tells us that this was done,
 * so there is no such command for a column that cannot get one.
 */
static const char rows_query[] =
"SELECT l.condition, CASE n.strategy WHEN 'max' THEN l.highest END, l.missing"
" FROM converge.raised_numbers n JOIN converge.lost_numbers l USING (relid, column_name)"
" WHERE relid = $1 AND column_name = $2 AND (n.strategy = 'max'"
"   OR l.missing > 0 AND NOT n.has_strategy AND NOT EXISTS (SELECT FROM converge.judged_columns c"
"     WHERE c.relid = $1 AND c.name = $2 AND c.is_grouped))"
" ORDER BY l.condition LIMIT 1000";

/* A CvgProposeFn for the name of a column. */
static void
propose_updates(Relation relation, void *arg, StringInfo commands)
{
	Oid			relid = RelationGetRelid(relation);
	const char *table = cvg_qualified_name(relid);
	const char *column = quote_identifier(arg);

	foreach_ptr(CvgTextRow, row, cvg_catalog_rows(rows_query, relid, arg))
	{
		const char *wanted = row[1] != NULL ? row[1] : psprintf("%s + %s", column, row[2]);

		if (cvg_sql(psprintf("SELECT %s, %s FROM %s WHERE %s AND %s < %s", column, wanted, table,
							 row[0], column, wanted), "") != 1)
			continue;
		cvg_add_command(commands,
						psprintf("UPDATE %s SET %s = %s WHERE %s AND %s %s %s", table, column,
								 cvg_sql_text(0, 2), row[0], column, row[1] != NULL ? "<" : "=",
								 row[1] != NULL ? row[1] : cvg_sql_text(0, 1)));
	}
}

CVG_FUNCTION(number_commands)
{
	return cvg_propose(fcinfo, propose_updates, text_to_cstring(PG_GETARG_TEXT_PP(1)));
}
