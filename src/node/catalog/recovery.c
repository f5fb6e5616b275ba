/*-------------------------------------------------------------------------
 *
 * recovery.c
 *	  The branches from which this office is recovering, and what they have offered.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "node/catalog/notes.h"
#include "node/catalog/commands.h"
#include "node/catalog/recovery.h"
#include "node/catalog/terms.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

void
cvg_recovery_begin(const char *name, CvgStamp at)
{
	(void) cvg_trusted_sql("INSERT INTO converge.recoveries VALUES ($1, $2)"
						   " ON CONFLICT (node_name) DO UPDATE SET named_at = $2,"
						   "   is_ordered = false, problem = NULL", "sl", name, at);
}

bool
cvg_recovery_note_order(const CvgNamedBranch *branch)
{
	return cvg_trusted_sql("UPDATE converge.recoveries SET is_ordered = true, problem = NULL"
						   " WHERE node_name = $1 AND named_at = $2", "sl", branch->name,
						   branch->named_at) > 0;
}

void
cvg_recovery_end(const char *name, CvgStamp at)
{
	(void) cvg_trusted_sql("WITH r AS (DELETE FROM converge.recoveries"
						   "   WHERE node_name = $1 AND $2 IN (0, named_at) RETURNING *)"
						   " DELETE FROM converge.offers"
						   " WHERE node_name = $1 AND ($2 = 0 OR EXISTS (TABLE r))", "sl",
						   name, at);
}

List *
cvg_named_branches(void)
{
	List	   *branches = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT node_name, named_at, is_ordered,"
								 "   coalesce(offered_at > named_at, false)"
								 " FROM converge.recoveries LEFT JOIN converge.offers"
								 "   USING (node_name) ORDER BY 1", ""))
	{
		CvgNamedBranch *branch = palloc_object(CvgNamedBranch);

		*branch = (CvgNamedBranch) {row[0], pg_strtoint64(row[1]), *row[2] == 't', *row[3] == 't'};
		branches = lappend(branches, branch);
	}
	return branches;
}

bool
cvg_recovery_precedes_order(const char *name)
{
	return cvg_trusted_sql("SELECT FROM converge.recoveries "
						   "WHERE node_name = $1 AND NOT is_ordered",
						"s", name) > 0;
}

void
cvg_recovery_set_delay(const char *name, CvgDelay delay)
{
	(void) cvg_trusted_sql("UPDATE converge.recoveries"
						   " SET (problem, remedy, query, details, item) = ($2, $3, $4, $5, $6)"
						   " WHERE node_name = $1 AND (problem, remedy, query, details, item)"
						   "   IS DISTINCT FROM ($2, $3, $4, $5, $6)", "ssssss", name,
						   delay.problem, delay.remedy, delay.query, delay.details, delay.item);
}

bool
cvg_recovery_has_news(CvgStamp after)
{
	foreach_ptr(CvgColumnText, row, cvg_trusted_rows("SELECT named_at, item"
													 " FROM converge.recoveries", ""))
	{
		if (pg_strtoint64(row[0]) > after || (row[1] != NULL && cvg_command_is_settled(row[1])))
			return true;
	}
	return false;
}

bool
cvg_recovery_mentions(const char *id)
{
	return cvg_trusted_sql("SELECT FROM converge.recoveries "
						"WHERE item = $1 OR strpos(details, $1) > 0",
						"s", id) > 0;
}

void
cvg_offer_store(const char *name, const char *offer, CvgStamp at)
{
	(void) cvg_trusted_sql("INSERT INTO converge.offers VALUES ($1, $2, $3::jsonb)"
						   " ON CONFLICT (node_name) DO UPDATE SET offered_at = $2,"
						   "   offer = excluded.offer", "sls", name, at, offer);
}

char *
cvg_offer_read(const char *name, CvgStamp after)
{
	CvgTrusted	caller = cvg_trusted_begin();
	char	   *offer = NULL;

	/* the caller may be waiting for it, under any isolation level */
	PushActiveSnapshot(GetLatestSnapshot());
	if (cvg_spi_execute("SELECT offer FROM converge.offers "
						"WHERE node_name = $1 AND offered_at > $2",
						2, (Oid[]) {TEXTOID, INT8OID},
						(Datum[]) {CStringGetTextDatum(name), Int64GetDatum(after)}, NULL, true,
						0) != SPI_OK_SELECT)
		elog(ERROR, "could not read converge.offers");
	PopActiveSnapshot();
	MemoryContextSwitchTo(caller.mcxt);
	if (SPI_processed > 0)
		offer = cvg_sql_text(0, 1);
	cvg_trusted_end(&caller);
	return offer;
}

bool
cvg_branch_is_named(const char *name)
{
	const CvgBranch *branch = cvg_branch_find(name);

	/* the names of nodes need no escapes */
	return cvg_branch_has_order(branch) &&
		cvg_note_rows(CVG_NAMED_ORDER_NOTE,
					  psprintf("[{\"branch\": \"%s\", \"ordered_at\": " INT64_FORMAT "}]", name,
							   branch->order.ordered_at)) != NIL;
}
