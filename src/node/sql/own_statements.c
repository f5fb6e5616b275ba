/*-------------------------------------------------------------------------
 *
 * own_statements.c
 *	  Running our own statements so that monitoring tools do not take them for the application's.
 *
 * Statements that we run through SPI pass through the same hooks as those of users.  An idle node
 * runs some each second, and create_group() runs several for each table, each with a different
 * text.
 *
 * - pg_stat_statements, and whatever builds on it, ignores a statement whose query id is 0.  So we
 *   clear the query ids of our statements.
 * - A statement of ours is "bookkeeping" if it uses only our tables and the catalogs.  pgaudit is
 *   turned off while the server checks its permissions, which is when pgaudit would log it.  What a
 *   session writes to our tables is audited all the same, since a user or a peer has asked for
 *   that.  So is all DDL, and whatever concerns a user's table.
 * - pg_stat_statements and auto_explain report a statement from its timer in the QueryDesc.  We
 *   remove the timer from bookkeeping, and from the calls of peers (other nodes), which spend their
 *   time waiting for changes.
 *
 * A peer polls for changes with the same call at each heartbeat, by default every second.  The
 * audit log gets the first such call of a session, and then one an hour.  Calls that change
 * something, or ask for particular rows, are always audited.
 *
 * All this happens between the hooks of those libraries and the server, or before those hooks look
 * at the statement, so the order of shared_preload_libraries does not matter.
 *
 * We recognize our statement by the address of its text, which nobody can imitate.  Users' triggers
 * and functions that it runs stay audited.  Only a superuser's reads within bookkeeping, which are
 * those of our functions in SQL, count as a part of it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_namespace.h"
#include "catalog/pg_type.h"
#include "common/hashfn.h"
#include "core/base/backoff.h"
#include "miscadmin.h"
#include "node/backend/worker_xact.h"
#include "node/sql/internal_schema.h"
#include "node/sql/own_statements.h"
#include "nodes/nodeFuncs.h"
#include "steps.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* A peer's polling is audited once in this time. */
#define AUDIT_POLLS_MS	(SECS_PER_HOUR * 1000)

/* A statement of ours that is running in SPI. */
typedef struct OwnStatement
{
	const char *text;
	bool		is_bookkeeping; /* known once the executor has started */
	int			nest;			/* GUC nest level at which pgaudit is turned off for it, or 0 */
} OwnStatement;

static OwnStatement *running = NULL;	/* the innermost one */

/* ----------------------------------------------------------------
 *		Running
 * ----------------------------------------------------------------
 */

/* Undo suspend_audit(), given its result.  After an error the abort does that instead. */
static void
resume_audit(int nest)
{
	if (nest != 0)
		AtEOXact_GUC(true, nest);
}

int
cvg_spi_execute(const char *text, int nargs, Oid *types, Datum *values, const char *nulls,
				bool read_only, long count)
{
	OwnStatement statement = {text};
	OwnStatement *outer = running;
	volatile int result = 0;

	running = &statement;
	cvg_arm(CVG_ON_OWN_SQL);
	PG_TRY();
	{
		result = SPI_execute_with_args(statement.text, nargs, types, values, nulls, read_only,
									   count);
		resume_audit(statement.nest);
	}
	PG_FINALLY();
	{
		running = outer;
	}
	PG_END_TRY();
	return result;
}

SPIPlanPtr
cvg_spi_prepare(const char *text, int nargs, Oid *types, int options)
{
	OwnStatement statement = {text};
	OwnStatement *outer = running;
	volatile SPIPlanPtr plan = NULL;

	running = &statement;
	cvg_arm(CVG_ON_OWN_SQL);
	PG_TRY();
	{
		plan = SPI_prepare_cursor(statement.text, nargs, types, options);
		resume_audit(statement.nest);
	}
	PG_FINALLY();
	{
		running = outer;
	}
	PG_END_TRY();
	return plan;
}

/* The plan that is kept for a statement of cvg_spi_execute_indexed(). */
typedef struct KeptPlan
{
	uint64		hash;			/* of the text; the key */
	SPIPlanPtr	plan;			/* NULL until it has been prepared */
} KeptPlan;

/* Return the kept plan of a statement, preparing it at its first use. */
static SPIPlanPtr
kept_plan(const char *text, int nargs, Oid *types)
{
	static HTAB *plans = NULL;
	uint64		hash = hash_bytes_extended((const unsigned char *) text, (int) strlen(text), 0);
	KeptPlan   *kept;
	bool		found;

	if (plans == NULL)
		plans = CVG_HASH_CREATE("pg_converge plans", uint64, KeptPlan, TopMemoryContext);
	kept = hash_search(plans, &hash, HASH_ENTER, &found);
	if (!found)
		kept->plan = NULL;
	if (kept->plan == NULL)
	{
		SPIPlanPtr	plan = cvg_spi_prepare(text, nargs, types, CURSOR_OPT_GENERIC_PLAN);

		if (plan == NULL || SPI_keepplan(plan) != 0)
			elog(ERROR, "could not prepare \"%s\"", text);
		kept->plan = plan;
	}
	return kept->plan;
}

int
cvg_spi_execute_indexed(const char *text, int nargs, Oid *types, Datum *values, const char *nulls,
						bool read_only)
{
	static const char *const not_wanted[] = {
		"enable_seqscan", "enable_hashjoin", "enable_mergejoin", "enable_material", "jit"
	};
	SPIPlanPtr	plan = kept_plan(text, nargs, types);
	const CachedPlanSource *source = linitial(SPI_plan_get_plan_sources(plan));
	OwnStatement statement = {source->query_string};
	OwnStatement *outer = running;
	int			nest = NewGUCNestLevel();
	volatile int result = 0;

	/* the server makes the plan again when it is outdated, which may be in any call */
	for (int i = 0; i < lengthof(not_wanted); i++)
		(void) set_config_option(not_wanted[i], "off", PGC_USERSET, PGC_S_SESSION, GUC_ACTION_SAVE,
								 true, 0, false);
	running = &statement;
	cvg_arm(CVG_ON_OWN_SQL);
	PG_TRY();
	{
		result = SPI_execute_plan(plan, values, nulls, read_only, 0);
	}
	PG_FINALLY();
	{
		running = outer;
	}
	PG_END_TRY();
	AtEOXact_GUC(true, nest);
	return result;
}

/* ----------------------------------------------------------------
 *		Which statements
 * ----------------------------------------------------------------
 */

/* Is this the text of our statement that is running, by its address? */
static bool
is_own(const char *text)
{
	return running != NULL && running->text == text;
}

/* Is the current statement nested in bookkeeping, and run by a superuser? */
static bool
is_within_bookkeeping(void)
{
	return running != NULL && running->is_bookkeeping && superuser();
}

/*
 * Is a query bookkeeping?  It must use only our tables and the catalogs, and be either our own
 * statement, or a read that is nested in bookkeeping.  A write counts only in our background
 * workers.
 */
static bool
is_bookkeeping(const QueryDesc *query)
{
	const PlannedStmt *plan = query->plannedstmt;
	bool		writes = cvg_plan_writes(plan);

	if (is_own(query->sourceText) ? writes && !cvg_is_worker() : writes || !is_within_bookkeeping())
		return false;
	foreach_node(RangeTblEntry, entry, plan->rtable)
	{
		Oid			schema;

		if (!OidIsValid(entry->relid))
			continue;
		schema = get_rel_namespace(entry->relid);
		if (schema != PG_CATALOG_NAMESPACE && !cvg_is_own_schema(schema))
			return false;
	}
	return true;
}

/* Are all these tables (RangeVar) ours? */
static bool
are_own_tables(List *tables)
{
	foreach_node(RangeVar, table, tables)
	{
		if (table->schemaname == NULL || strcmp(table->schemaname, CVG_SCHEMA) != 0)
			return false;
	}
	return true;
}

/*
 * Is a utility statement of ours bookkeeping?  SET LOCAL and LOCK on our tables are, and in a
 * background worker TRUNCATE of our tables.
 */
static bool
is_bookkeeping_command(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_VariableSetStmt:
			return ((VariableSetStmt *) stmt)->is_local;
		case T_LockStmt:
			return are_own_tables(((LockStmt *) stmt)->relations);
		case T_TruncateStmt:
			return cvg_is_worker() && are_own_tables(((TruncateStmt *) stmt)->relations);
		default:
			return false;
	}
}

/*
 * If a plan does nothing but call a function of the peer protocol, return the function's OID;
 * otherwise InvalidOid.  The protocol consists of our functions from bytea to bytea.
 */
static Oid
peer_function(const PlannedStmt *stmt)
{
	const Plan *top = stmt->planTree;
	const Plan *source = IsA(top, ProjectSet) ? top->lefttree : top;
	FuncExpr   *call;
	Node	   *argument;

	if (stmt->relationOids != NIL)
		return InvalidOid;
	if (!IsA(source, Result) || source->lefttree != NULL || source->qual != NIL ||
		((const Result *) source)->resconstantqual != NULL || stmt->subplans != NIL ||
		list_length(top->targetlist) != 1)
		return InvalidOid;
	call = (FuncExpr *) linitial_node(TargetEntry, top->targetlist)->expr;
	if (!IsA(call, FuncExpr) || call->funcresulttype != BYTEAOID || list_length(call->args) != 1)
		return InvalidOid;
	argument = linitial(call->args);
	if ((!IsA(argument, Param) && !IsA(argument, Const)) || exprType(argument) != BYTEAOID ||
		get_func_namespace(call->funcid) != get_namespace_oid(CVG_SCHEMA, true))
		return InvalidOid;
	return call->funcid;
}

/*
 * Is a plan a peer's polling call, of a function that this session has had audited within the last
 * hour?  If it is a polling call that is due for an audit, the hour starts again.
 */
static bool
is_repeated_poll(const PlannedStmt *stmt)
{
	static const char *const polls[] = {
		"stream", "follow", "facts", "versions", "wants_relay"
	};
	static TimestampTz audited_at[lengthof(polls)];
	Oid			function = peer_function(stmt);
	const char *name = OidIsValid(function) ? get_func_name(function) : NULL;

	for (int i = 0; name != NULL && i < lengthof(polls); i++)
	{
		if (strcmp(name, polls[i]) != 0)
			continue;
		if (!cvg_has_passed(audited_at[i], GetCurrentTimestamp(), AUDIT_POLLS_MS))
			return true;
		audited_at[i] = GetCurrentTimestamp();
	}
	return false;
}

/* ----------------------------------------------------------------
 *		Steps of our hooks, called from src/steps.c
 * ----------------------------------------------------------------
 */

/*
 * Turn pgaudit off.  Returns the GUC nest level for resume_audit(), or 0 if pgaudit is not loaded.
 */
static int
suspend_audit(void)
{
	int			nest;

	if (GetConfigOption("pgaudit.log", true, false) == NULL)
		return 0;
	nest = NewGUCNestLevel();
	(void) set_config_option("pgaudit.log", "none", PGC_SUSET, PGC_S_SESSION, GUC_ACTION_SAVE,
							 true, 0, false);
	(void) set_config_option("pgaudit.role", "", PGC_SUSET, PGC_S_SESSION, GUC_ACTION_SAVE,
							 true, 0, false);
	return nest;
}

/*
 * After parse analysis, clear the query id of a statement of ours.  Also turn pgaudit off for a
 * utility statement that is bookkeeping, if the text has no other statement.  pgaudit logs such a
 * statement when it has ended, so it stays off until SPI returns.
 */
void
cvg_own_statements_analyzed(ParseState *pstate, Query *query)
{
	bool		own = is_own(pstate->p_sourcetext);

	if (own || is_within_bookkeeping())
		query->queryId = 0;
	if (own && running->nest == 0 && query->utilityStmt != NULL &&
		strchr(running->text, ';') == NULL && is_bookkeeping_command(query->utilityStmt))
		running->nest = suspend_audit();
}

/* Run ExecutorStart(), with pgaudit turned off if the query is bookkeeping or a repeated poll. */
void
cvg_own_statements_executor_start(CvgExecution *e)
{
	bool		bookkeeping = is_bookkeeping(e->query);
	int			nest = bookkeeping || is_repeated_poll(e->query->plannedstmt) ? suspend_audit() : 0;

	CVG_ASSERT_ARMED(running != NULL || OidIsValid(peer_function(e->query->plannedstmt)));
	if (is_own(e->query->sourceText))
		running->is_bookkeeping = bookkeeping;
	cvg_executor_go_on(e);		/* the later hooks, and the executor */
	resume_audit(nest);
}

/*
 * Run ExecutorFinish(), and then remove the timer of bookkeeping or of a peer's call, before the
 * ExecutorEnd() hooks of other extensions read it.
 */
void
cvg_own_statements_executor_finish(CvgExecution *e)
{
	CVG_ASSERT_ARMED(running != NULL || OidIsValid(peer_function(e->query->plannedstmt)));
	cvg_executor_go_on(e);
	if (cvg_query_timer(e->query) != NULL &&
		(is_bookkeeping(e->query) || OidIsValid(peer_function(e->query->plannedstmt))))
		cvg_query_timer(e->query) = NULL;
}
