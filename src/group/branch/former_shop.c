/*-------------------------------------------------------------------------
 *
 * former_shop.c
 *	  Removing what a shop that had all rows keeps of those that it may no longer read.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/branch/former_shop.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/rights/as_owner.h"
#include "storage/table/user_tables.h"
#include "utils/snapmgr.h"

/*
 * The populated materialized views that read a table of which a branch lacks rows, or that call a
 * user's function, which might.  Each comes after those that it reads.
 */
static const char views_query[] =
"WITH RECURSIVE reads (top, classid, objid) AS ("
"   SELECT oid, tableoid, oid FROM pg_class WHERE relkind = 'm' AND relispopulated"
"   UNION SELECT top, d.refclassid, d.refobjid FROM reads"
"     JOIN pg_rewrite r ON r.ev_class = reads.objid AND reads.classid = 'pg_class'::regclass"
"     JOIN pg_depend d ON d.classid = r.tableoid AND d.objid = r.oid)"
" SELECT top FROM reads GROUP BY top HAVING bool_or(CASE classid"
"   WHEN 'pg_class'::regclass THEN COALESCE(pg_partition_root(objid), objid)"
"     IN (SELECT \"table\" FROM converge.branch_tables WHERE read <> 'all')"
"   WHEN 'pg_proc'::regclass THEN (SELECT provolatile <> 'i' FROM pg_proc WHERE oid = objid) END)"
" ORDER BY count(*), top";

void
cvg_forget_foreign_records(void)
{
	static const char *const records[][2] = {
		{"conflict_log", "coalesce(r.key -> t.by, r.local_row -> t.by, r.remote_row -> t.by)"},
		{"loss_log", "coalesce(r.key -> t.by, r.lost -> t.by, r.belongs_to -> t.by)"},
		{"key_updates", "NULL::jsonb"},
		{"united_changes", "NULL::jsonb"}
	};

	for (int i = 0; i < lengthof(records); i++)
		(void) cvg_trusted_sql(psprintf("DELETE FROM converge.%s r WHERE NOT EXISTS (SELECT"
										" FROM converge.branch_tables t WHERE t.\"table\" = r.relid"
										" AND (t.read = 'all' OR t.read = 'own'"
										"   AND %s #>> '{}' = ANY ($1::text[])))",
										records[i][0], records[i][1]),
							   "s", cvg_array_text(cvg_own_branch()->owns));
}

/* Refresh a view as its owner, and only here.  "how" is the end of the statement. */
static void
refresh(Oid view, const char *how)
{
	CvgAsOwner	outer = cvg_as_owner(view, CVG_ALL_SETTINGS);

	CVG_SUSPEND(CVG_DDL_TRACKING);
	{
		PushActiveSnapshot(GetTransactionSnapshot());
		SPI_connect();
		(void) cvg_sql(psprintf("REFRESH MATERIALIZED VIEW %s %s", cvg_qualified_name(view), how),
					   "");
		SPI_finish();
		PopActiveSnapshot();
	}
	CVG_END_SCOPE();
	cvg_as_owner_end(&outer);
}

/* Fill the view whose OID is at "arg".  A CvgAttemptFn. */
static void
fill(void *arg)
{
	refresh(*(Oid *) arg, "WITH DATA");
}

void
cvg_forget_foreign_figures(void)
{
	List	   *views = NIL;

	/* all are emptied first, since a function can hide that one reads another */
	foreach_ptr(CvgColumnText, row, cvg_trusted_rows(views_query, ""))
	{
		views = lappend_oid(views, atooid(row[0]));
		refresh(llast_oid(views), "WITH NO DATA");
	}
	foreach_oid(view, views)
	{
		ErrorData  *error = cvg_attempt(fill, &view);

		cvg_rethrow_if_canceled(error);
		if (error != NULL && cvg_error_is_of_lock(error))
			ReThrowError(error);
		if (error != NULL)
			ereport(WARNING,
					(errcode(error->sqlerrcode),
					 errmsg("materialized view %s stays unpopulated at this branch: %s",
							cvg_qualified_name(view), error->message)));
	}
}
