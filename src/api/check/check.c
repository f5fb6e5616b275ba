/*-------------------------------------------------------------------------
 *
 * check.c
 *	  converge.check() and converge.diagnostics: ask the peers, then run the queries in findings/.
 *
 * A *finding* is one problem, with a code, a level (ok, warn or fail) and a remedy.  The row "sync"
 * is the finding that says whether the nodes are in sync (check/sync_status.c).  Many findings
 * use *facts*: what the peers say about their tables and settings.
 *
 * The receivers, the workers that apply the peers' changes, store the facts in converge.peer_facts
 * while we wait, so the snapshot of the calling statement cannot see them.  The findings are
 * therefore read with a new snapshot, also in a REPEATABLE READ transaction.
 *
 * The rows are sorted by how serious they are, so that the first one can serve as the headline.
 * The row "sync" is always among them, but comes first only if nothing is worse.
 *
 * A standby has neither connections to peers nor the shared memory that findings read.  It only
 * tests whether it could log in to its peers after a promotion.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "access/xlog.h"
#include "api/check/new_logins.h"
#include "api/check/sync_status.h"
#include "catalog/pg_authid.h"
#include "funcapi.h"
#include "group/setup/peer_logins.h"
#include "node/backend/result_rows.h"
#include "node/backend/scope.h"
#include "node/catalog/branch_users.h"
#include "node/catalog/replicated.h"
#include "node/catalog/tool_tables.h"
#include "node/guc.h"
#include "node/sql/internal_schema.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "storage/lmgr.h"
#include "storage/log/identity.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/* How long check() waits for changes that are in transit. */
#define PATIENCE_US			(500 * 1000)

/* The view converge.findings does not ask the peers, and uses facts up to this age. */
#define MAX_FACTS_AGE_US	(5 * USECS_PER_SEC)

/* When the running diagnose() began to ask the peers; 0 outside of it. */
static TimestampTz asked_at = 0;

/* Columns of findings_query, and of the view of each finding. */
enum
{
	FINDING_CODE = 1,
	FINDING_LEVEL,
	FINDING_SUBJECT,
	FINDING_TEXT,
	FINDING_HINT,
	FINDING_COMMAND
};

/*
 * Selects the findings, the most serious first.  Within a level, what has happened to tables is
 * more serious than what a setting might cause.
 */
static const char findings_query[] =
"SELECT code, level, subject, finding, what_to_do, command FROM converge_internal.current_findings"
" ORDER BY pg_catalog.array_position(ARRAY['fail', 'warn'], level),"
"   NOT pg_catalog.starts_with(subject, 'table '), pg_catalog.starts_with(subject, 'setting '),"
"   subject, finding";

/* Add the row "sync" to the result. */
static void
put_sync(FunctionCallInfo fcinfo, const CvgSyncFinding *sync)
{
	cvg_put_row(fcinfo, cvg_col_text(sync->code), cvg_col_text(sync->level), cvg_col_text("sync"),
				cvg_col_text(sync->finding),
				cvg_col_text(cvg_remedy_here((CvgRemedy) {sync->hint}).hint), cvg_col_text(NULL));
}

/* Does a finding of this level come before the row "sync"?  Lag is the mildest of all warnings. */
static bool
precedes_sync(const char *level, const CvgSyncFinding *sync)
{
	return strcmp(sync->level, "fail") != 0 && strcmp(level, "ok") != 0;
}

/*
 * Add the rows of converge_internal.current_findings, read as the calling user with a new snapshot,
 * to the result.  The row "sync" is inserted at its place among them.
 */
static void
put_findings(FunctionCallInfo fcinfo, CvgSyncFinding sync)
{
	Tuplestorestate *result = ((ReturnSetInfo *) fcinfo->resultinfo)->setResult;
	SPIPlanPtr	plan;
	uint64		row = 0;

	SPI_connect();
	plan = SPI_prepare(findings_query, 0, NULL);
	if (plan == NULL ||
		SPI_execute_snapshot(plan, NULL, NULL, GetLatestSnapshot(), InvalidSnapshot,
							 false, true, 0) != SPI_OK_SELECT)
		elog(ERROR, "could not read converge_internal.current_findings");

	/* after a failure, such as rows that differ, "in sync" would promise too much */
	if (strcmp(sync.code, "in_sync") == 0 && SPI_processed > 0 &&
		strcmp(cvg_sql_text(0, FINDING_LEVEL), "fail") == 0)
		sync.finding = "all nodes are reachable, and no transaction is in transit";
	for (; row < SPI_processed && precedes_sync(cvg_sql_text(row, FINDING_LEVEL), &sync); row++)
		tuplestore_puttuple(result, SPI_tuptable->vals[row]);
	put_sync(fcinfo, &sync);
	for (; row < SPI_processed; row++)
	{
		if (strcmp(cvg_sql_text(row, FINDING_CODE), sync.code) != 0)
			tuplestore_puttuple(result, SPI_tuptable->vals[row]);
	}
	SPI_finish();
}

/*
 * Add the findings of a standby to the result: what would keep it from replicating after a
 * promotion, and then the row "sync".
 */
static void
put_standby_findings(FunctionCallInfo fcinfo, CvgSyncFinding sync)
{
	/* as in converge.stat_peers, an error may name hosts and files */
	bool		sees_errors = has_privs_of_role(GetUserId(), ROLE_PG_READ_ALL_STATS);
	List	   *logins = cvg_exchange ? cvg_try_peer_logins(cvg_outbound_peers()) : NIL;
	bool		all_work = logins != NIL;

	if (!cvg_exchange)
		cvg_put_row(fcinfo, cvg_col_text("exchange_off"), cvg_col_text("fail"),
					cvg_col_text("setting converge.exchange"),
					cvg_col_text("replication would be turned off after a promotion"),
					cvg_col_text("Unless this server is a test copy, set converge.exchange to on "
								 "and reload."),
					cvg_col_text(NULL));
	foreach_ptr(CvgPeerLogin, login, logins)
	{
		if (login->problem == NULL)
			continue;
		all_work = false;
		cvg_put_row(fcinfo, cvg_col_text("standby_login_failed"), cvg_col_text("fail"),
					cvg_col_text(psprintf("peer %s", login->name)),
					cvg_col_text(psprintf("this standby cannot log in to the peer, so it would "
										  "receive no changes from it after a promotion. %s",
										  sees_errors ? login->problem :
										  "Only members of pg_read_all_stats can see the cause.")),
					cvg_col_text("If the peer is running, copy the password file and certificates "
								 "from the primary, and admit this host in pg_hba.conf of the "
								 "peer. See docs/start/setup.md."),
					cvg_col_text(NULL));
	}
	if (all_work)
		sync.finding = psprintf("%s, and can log in to its peers", sync.finding);
	put_sync(fcinfo, &sync);
}

/* converge_internal.diagnose(): list all rows of converge.diagnostics, the most serious first. */
CVG_FUNCTION(diagnose)
{
	TimestampTz start = GetCurrentTimestamp();
	CvgSyncFinding sync;
	CvgScope	outer;

	InitMaterializedSRF(fcinfo, 0);
	cvg_try_new_logins(PATIENCE_US / 1000);
	sync = cvg_sync_finding(PATIENCE_US);
	if (strcmp(sync.code, "standby") == 0)
	{
		put_standby_findings(fcinfo, sync);
		return (Datum) 0;
	}
	if (RecoveryInProgress() && cvg_has_own_name())
	{
		/* its node is out of the group, so a promotion would not help */
		put_sync(fcinfo, &sync);
		return (Datum) 0;
	}
	asked_at = start;

	/*
	 * A *hold* makes statements on a table wait for the DDL of any node.  check() must answer
	 * meanwhile, so suspend that waiting.
	 */
	outer = cvg_scope_begin(CVG_HOLDS, 0);
	PG_TRY();
	{
		put_findings(fcinfo, sync);
	}
	PG_FINALLY();
	{
		cvg_scope_end(outer);
		asked_at = 0;
	}
	PG_END_TRY();
	return (Datum) 0;
}

/* Run a query with the statement's snapshot, and free its plan.  Returns the number of rows. */
static uint64
run_query(const char *query)
{
	if (cvg_spi_execute(query, 0, NULL, NULL, NULL, true, 0) != SPI_OK_SELECT)
		elog(ERROR, "could not run query: %s", query);
	return SPI_processed;
}

/* Return the names of the views of those findings that have what they need. */
static List *
views_to_read(void)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = run_query("SELECT needs, string_agg(name, ' ') FROM converge_internal.finding"
							  " GROUP BY needs");
	SPITupleTable *groups = SPI_tuptable;
	List	   *views = NIL;

	for (uint64 i = 0; i < n; i++)
	{
		char	   *needs = SPI_getvalue(groups->vals[i], groups->tupdesc, 1);
		char	   *names = SPI_getvalue(groups->vals[i], groups->tupdesc, 2);
		MemoryContext old;

		if (needs != NULL && run_query(psprintf("SELECT FROM %s LIMIT 1", needs)) == 0)
			continue;
		old = MemoryContextSwitchTo(caller.mcxt);
		for (char *name = strtok(names, " "); name != NULL; name = strtok(NULL, " "))
			views = lappend(views, pstrdup(name));
		MemoryContextSwitchTo(old);
	}
	cvg_trusted_end(&caller);
	return views;
}

/*
 * Add a row of a finding's view to the result, with a remedy that this node may follow.  Findings
 * about branches say themselves what is to be done where.
 */
static void
put_finding(FunctionCallInfo fcinfo, uint64 row)
{
	const char *code = cvg_sql_text(row, FINDING_CODE);
	CvgRemedy	remedy = {cvg_sql_text(row, FINDING_HINT), cvg_sql_text(row, FINDING_COMMAND)};

	if (strncmp(code, "branch_", strlen("branch_")) != 0)
		remedy = cvg_remedy_here(remedy);
	cvg_put_row(fcinfo, cvg_col_text(code), cvg_col_text(cvg_sql_text(row, FINDING_LEVEL)),
				cvg_col_text(cvg_sql_text(row, FINDING_SUBJECT)),
				cvg_col_text(cvg_sql_text(row, FINDING_TEXT)), cvg_col_text(remedy.hint),
				cvg_col_text(remedy.command));
}

/*
 * converge_internal.run_findings(): list the rows of each finding's view, as the calling user.  One
 * plan for all of them would take hundreds of megabytes.
 */
CVG_FUNCTION(run_findings)
{
	List	   *views = views_to_read();

	InitMaterializedSRF(fcinfo, 0);
	SPI_connect();
	foreach_ptr(char, view, views)
	{
		uint64		n = run_query(psprintf("SELECT * FROM %s", view));

		for (uint64 row = 0; row < n; row++)
			put_finding(fcinfo, row);
		SPI_freetuptable(SPI_tuptable);
	}
	SPI_finish();
	return (Datum) 0;
}

/*
 * converge_internal.facts_valid_since(): return the time since which a peer must have reported its
 * facts for findings to use them.
 */
CVG_FUNCTION(facts_valid_since)
{
	PG_RETURN_TIMESTAMPTZ(asked_at != 0 ? asked_at : GetCurrentTimestamp() - MAX_FACTS_AGE_US);
}

/* converge_internal.name_is_dumped(): has this database the node name of another, from a copy? */
CVG_FUNCTION(name_is_dumped)
{
	PG_RETURN_BOOL(cvg_name_is_dumped());
}

/*
 * converge_internal.is_application_table(table): may the application expect this table to be
 * replicated?  Not if a migration tool keeps its records there.  False also while the table is
 * locked, because check() waits for no migration.
 */
CVG_FUNCTION(is_application_table)
{
	Oid			relid = PG_GETARG_OID(0);
	bool		result;

	if (!ConditionalLockRelationOid(relid, AccessShareLock))
		PG_RETURN_BOOL(false);
	result = get_rel_name(relid) != NULL && !cvg_is_migration_table(relid);
	UnlockRelationOid(relid, AccessShareLock);
	PG_RETURN_BOOL(result);
}
