/*-------------------------------------------------------------------------
 *
 * outdated_views.c
 *	  Keeping a migration from computing with a materialized view that this node could not refresh.
 *
 * A conversion, a default or a check can call a function that reads a materialized view.  Each node
 * computes these by itself, so a node whose view is outdated would get other values.  Such a
 * command has to wait, and all later rows with it, for as long as the view keeps failing.
 *
 * So we do not guess from the command's text.  The command runs, and is stopped only when one of
 * its queries is about to read the view.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/pending_commands.h"
#include "schema/run/background.h"
#include "schema/run/outdated_views.h"
#include "steps.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* The views (OIDs) whose refresh has failed for good in a transaction, in that one's memory. */
static List *failed_views = NIL;
static LocalTransactionId failed_in = InvalidLocalTransactionId;

/* What the running statement must not read. */
typedef struct Guard
{
	List	   *postponed;		/* of CvgPendingCommand */
	List	   *failed;			/* of OIDs */
	Oid			refused;		/* the view that it has tried to read */
} Guard;

static Guard *guard = NULL;

/* Return the views whose refresh has failed for good in this transaction. */
static List *
failed_here(void)
{
	return failed_in == CVG_MY_LXID() ? failed_views : NIL;
}

void
cvg_outdated_add_failed(Oid view)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	failed_views = lappend_oid(failed_here(), view);
	failed_in = CVG_MY_LXID();
	MemoryContextSwitchTo(old);
}

/* Raise the ERROR for reading a relation, if it is an outdated view. */
static void
check_relation(Guard *g, Oid relid)
{
	foreach_ptr(CvgPendingCommand, refresh, g->postponed)
	{
		if (refresh->relid != relid)
			continue;
		g->refused = relid;
		cvg_background_report(refresh);
	}
	if (!list_member_oid(g->failed, relid))
		return;
	g->refused = relid;
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("command reads materialized view \"%s\", which could not be refreshed",
					get_rel_name(relid)),
			 errhint("Correct the problem, and run the refresh and this command with "
					 "converge.run_ddl().")));
}

/* Step at the start of a query: refuse it if a guarded statement would read an outdated view. */
void
cvg_outdated_views_executor_start(CvgExecution *e)
{
	CVG_ASSERT_ARMED(guard != NULL);
	foreach_node(RangeTblEntry, entry, guard != NULL ? e->query->plannedstmt->rtable : NIL)
	{
		if (entry->rtekind == RTE_RELATION)
			check_relation(guard, entry->relid);
	}
	cvg_executor_go_on(e);
}

/*
 * Does a statement evaluate expressions for the rows of tables, in the order of the log?  No row
 * depends on those that run in the background, and views have postponed_views.c.
 */
static bool
computes_with_rows(Node *stmt)
{
	return (IsA(stmt, AlterTableStmt) || IsA(stmt, AlterDomainStmt) || IsA(stmt, IndexStmt)) &&
		!cvg_belongs_in_background(stmt);
}

void
cvg_outdated_guard(CvgUtility *u)
{
	Guard	   *own;

	if (guard != NULL || !computes_with_rows(u->statement->utilityStmt))
	{
		cvg_utility_go_on(u);
		return;
	}
	own = palloc_object(Guard);
	*own = (Guard) {cvg_pending_postponed(), failed_here()};
	cvg_arm(CVG_ON_DDL);
	guard = own;
	PG_TRY();
	{
		cvg_utility_go_on(u);
	}
	PG_FINALLY();
	{
		guard = NULL;
	}
	PG_END_TRY();

	/* a function may have caught the error, and returned some other value */
	if (OidIsValid(own->refused))
		check_relation(own, own->refused);
}
