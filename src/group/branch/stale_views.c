/*-------------------------------------------------------------------------
 *
 * stale_views.c
 *	  Computing a branch's materialized views again after it has copied their tables.
 *
 * A branch runs the commands that follow new terms before it copies the table, so a view may have
 * been computed without the rows.  The copy therefore marks the views, as their table was marked
 * (node/catalog/stale_tables.h).  They are refreshed afterwards, since writers wait for the copy.
 *
 * A restored office marks views too, since it runs lost commands before their rows are back.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/branch/stale_views.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/replicated.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/rights/as_owner.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/snapmgr.h"

/*
 * The materialized views that read one of the tables $1, or that call a user's function, which
 * might.  Each comes after those that it reads.
 */
static const char views_query[] =
"WITH RECURSIVE reads (top, classid, objid) AS ("
"   SELECT oid, tableoid, oid FROM pg_class WHERE relkind = 'm'"
"   UNION SELECT top, d.refclassid, d.refobjid FROM reads"
"     JOIN pg_rewrite r ON r.ev_class = reads.objid AND reads.classid = 'pg_class'::regclass"
"     JOIN pg_depend d ON d.classid = r.tableoid AND d.objid = r.oid)"
" SELECT top FROM reads GROUP BY top HAVING bool_or(CASE classid"
"   WHEN 'pg_class'::regclass THEN COALESCE(pg_partition_root(objid), objid) = ANY ($1)"
"   WHEN 'pg_proc'::regclass THEN (SELECT provolatile <> 'i' FROM pg_proc WHERE oid = objid) END)"
" ORDER BY count(*), top";

/* Return the materialized views that may read any of these tables, as views_query finds them. */
static List *
views_of(List *tables)
{
	List	   *views = NIL;

	foreach_ptr(CvgColumnText, row,
				tables != NIL ? cvg_trusted_rows(views_query, "O", tables) : NIL)
		views = lappend_oid(views, atooid(row[0]));
	return views;
}

/* Does a materialized view have data? */
static bool
is_populated(Oid view)
{
	return cvg_trusted_sql("SELECT FROM pg_class WHERE oid = $1 AND relispopulated", "o", view) > 0;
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
cvg_pass_marks_to_views(List *marks)
{
	List	   *tables = NIL;

	cvg_stale_marks_delete(marks);
	foreach_ptr(CvgStaleMark, mark, marks)
	{
		if (cvg_registration_find(mark->relid, NULL) && cvg_has_rows(mark->relid, "true"))
			tables = list_append_unique_oid(tables, mark->relid);
	}
	foreach_oid(view, views_of(tables))
		cvg_stale_table_mark(view);
}

/* Is a refresh queued?  It may have a snapshot from before the copy. */
static bool
is_refresh_queued(void)
{
	foreach_ptr(CvgPendingCommand, pending, cvg_pending_all())
	{
		if (cvg_pending_is_refresh(pending))
			return true;
	}
	return false;
}

bool
cvg_refresh_stale_view(void)
{
	List	   *marks = cvg_stale_view_marks();
	CvgStaleMark *mark = marks != NIL && !is_refresh_queued() ? linitial(marks) : NULL;
	ErrorData  *error = NULL;
	int			nest;

	if (mark == NULL)
		return false;
	nest = cvg_limit_lock_waits();
	if (is_populated(mark->relid))
		error = cvg_attempt(fill, &mark->relid);
	AtEOXact_GUC(true, nest);
	cvg_rethrow_if_canceled(error);
	if (error != NULL && cvg_error_is_of_lock(error))
		return false;
	if (error != NULL)
		ereport(WARNING,
				(errcode(error->sqlerrcode),
				 errmsg("could not refresh materialized view %s after copying its tables: %s",
						cvg_qualified_name(mark->relid), error->message)));
	cvg_stale_marks_delete(list_make1(mark));
	return true;
}

void
cvg_forget_foreign_figures(void)
{
	List	   *tables = NIL;
	List	   *views = NIL;

	foreach_oid(relid, cvg_registered_tables())
	{
		if (cvg_table_access(relid).read != CVG_REACH_ALL)
			tables = lappend_oid(tables, relid);
	}

	/* all are emptied first, since a function can hide that one reads another */
	foreach_oid(view, views_of(tables))
	{
		if (!is_populated(view))
			continue;
		views = lappend_oid(views, view);
		refresh(view, "WITH NO DATA");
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
