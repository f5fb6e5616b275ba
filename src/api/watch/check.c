/*-------------------------------------------------------------------------
 *
 * check.c
 *	  converge.check() and converge.diagnostics: ask the peers, then run the queries in findings/.
 *
 * Receivers store the peers' answers in converge.peer_facts while we wait, so the snapshot of the
 * calling statement cannot see them.  The findings are therefore read with a new snapshot, also in
 * a REPEATABLE READ transaction.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "api/monitor/sync_status.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/backend/scope.h"
#include "node/catalog/replicated.h"
#include "node/catalog/sql.h"
#include "storage/lmgr.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/* How long check() waits for changes that are in transit. */
#define PATIENCE_US			(500 * 1000)

/* The view converge.findings asks nobody, and takes facts up to this age. */
#define MAX_FACTS_AGE_US	(5 * USECS_PER_SEC)

/* When the running diagnose() began to ask the peers; 0 outside of it. */
static TimestampTz asked_at = 0;

static const char findings_query[] =
"SELECT code, level, subject, finding, what_to_do, command FROM converge.current_findings"
" ORDER BY pg_catalog.array_position(ARRAY['fail', 'warn'], level), subject, finding";

/* Add the rows of converge.current_findings to the result, as the calling user. */
static void
put_findings(FunctionCallInfo fcinfo)
{
	ReturnSetInfo *result = (ReturnSetInfo *) fcinfo->resultinfo;
	SPIPlanPtr	plan;

	SPI_connect();
	plan = SPI_prepare(findings_query, 0, NULL);
	if (plan == NULL ||
		SPI_execute_snapshot(plan, NULL, NULL, GetLatestSnapshot(), InvalidSnapshot,
							 false, true, 0) != SPI_OK_SELECT)
		elog(ERROR, "could not read converge.current_findings");
	for (uint64 i = 0; i < SPI_processed; i++)
		tuplestore_puttuple(result->setResult, SPI_tuptable->vals[i]);
	SPI_finish();
}

CVG_FUNCTION(diagnose)
{
	TimestampTz start = GetCurrentTimestamp();
	CvgSyncFinding sync;
	const char *level;
	bool		on_standby;
	CvgScope	outer;

	InitMaterializedSRF(fcinfo, 0);
	sync = cvg_sync_finding(PATIENCE_US);
	on_standby = strcmp(sync.code, "standby") == 0;
	level = on_standby || strcmp(sync.state, "converged") == 0 ? "ok" :
		strcmp(sync.state, "syncing") == 0 ? "warn" : "fail";
	cvg_put_row(fcinfo, cvg_col_text(sync.code), cvg_col_text(level), cvg_col_text("sync"),
				cvg_col_text(sync.finding), cvg_col_text(sync.hint), cvg_col_text(NULL));
	if (on_standby)
		return (Datum) 0;		/* findings need the primary's shared memory */
	asked_at = start;
	outer = cvg_scope_begin(CVG_HOLDS, 0);
	PG_TRY();
	{
		put_findings(fcinfo);
	}
	PG_FINALLY();
	{
		cvg_scope_end(outer);
		asked_at = 0;
	}
	PG_END_TRY();
	return (Datum) 0;
}

CVG_FUNCTION(facts_valid_since)
{
	PG_RETURN_TIMESTAMPTZ(asked_at != 0 ? asked_at : GetCurrentTimestamp() - MAX_FACTS_AGE_US);
}

/*
 * Is it a table that the application may expect to be replicated?  Not if a migration tool keeps
 * its records there.  False also while it is locked: check() waits for no migration.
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

/* For the SQL objects of 0.4.0, until ALTER EXTENSION UPDATE. */
CVG_FUNCTION(unite_commands)
{
	PG_RETURN_NULL();
}
