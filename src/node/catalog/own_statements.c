/*-------------------------------------------------------------------------
 *
 * own_statements.c
 *	  Running our own statements so that monitoring tools do not take them for the application's.
 *
 * Statements that we run through SPI pass the same hooks as those of users.  An idle node runs some
 * each second, and create_group() several for each table, each with a text of its own.
 *
 * - pg_stat_statements, and whatever builds on it, ignores a statement whose query id is 0.  None
 *   of ours has one.
 * - A statement of ours is "bookkeeping" if it uses only our tables and the catalogs.  pgaudit is
 *   turned off while the server checks its permissions, which is when pgaudit would log it.  What
 *   a session writes to our tables is audited all the same, since a user or a peer has asked for
 *   that.  So is all DDL, and whatever concerns a table of users.
 * - pg_stat_statements and auto_explain report a statement from its timer.  We take the timer away
 *   from bookkeeping, and from the calls of peers, which spend their time waiting for changes.
 *
 * A peer polls with the same call at each heartbeat.  The audit gets the first one of a session,
 * and then one an hour.  Calls that change something, or ask for particular rows, are always
 * audited.
 *
 * All this happens between the hooks of these libraries and the server, or before they look, so the
 * order of shared_preload_libraries does not matter.
 *
 * We know our statement by the address of its text, which nobody can imitate.  The triggers and
 * functions of users that it runs stay audited: only a superuser's reads within bookkeeping, which
 * are those of our functions in SQL, count as a part of it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_namespace.h"
#include "catalog/pg_type.h"
#include "core/base/backoff.h"
#include "miscadmin.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/internal_schema.h"
#include "node/catalog/meta.h"
#include "node/catalog/own_statements.h"
#include "nodes/nodeFuncs.h"
#include "steps.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"

/* A peer's polling is audited once in this time. */
#define AUDIT_POLLS_MS	(SECS_PER_HOUR * 1000)

typedef struct OwnStatement
{
	const char *text;
	bool		is_bookkeeping; /* known once the executor has started */
	int			nest;			/* level of the settings that it runs under, or 0 */
} OwnStatement;

static OwnStatement *running = NULL;	/* the innermost one */

/* ----------------------------------------------------------------
 *		Running
 * ----------------------------------------------------------------
 */

/* Restore the settings of a level, if there is one.  After an error the abort does that. */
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
	OwnStatement statement = {cvg_locate_internal_names(text)};
	OwnStatement *outer = running;
	volatile int result = 0;

	running = &statement;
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
	OwnStatement statement = {cvg_locate_internal_names(text)};
	OwnStatement *outer = running;
	volatile SPIPlanPtr plan = NULL;

	running = &statement;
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

/* ----------------------------------------------------------------
 *		Which statements
 * ----------------------------------------------------------------
 */

/* Is it the text of the statement that we are running? */
static bool
is_own(const char *text)
{
	return running != NULL && running->text == text;
}

/* Is the current statement nested in bookkeeping, and not that of an ordinary role? */
static bool
is_within_bookkeeping(void)
{
	return running != NULL && running->is_bookkeeping && superuser();
}

/* Is the query bookkeeping, as the comment at the top of this file defines it? */
static bool
is_bookkeeping(const QueryDesc *query)
{
	const PlannedStmt *plan = query->plannedstmt;
	bool		writes = plan->commandType != CMD_SELECT || plan->hasModifyingCTE;

	if (is_own(query->sourceText) ? writes && !cvg_is_worker() : writes || !is_within_bookkeeping())
		return false;
	foreach_node(RangeTblEntry, entry, plan->rtable)
	{
		Oid			schema = OidIsValid(entry->relid) ? get_rel_namespace(entry->relid) :
														InvalidOid;

		if (OidIsValid(entry->relid) && schema != PG_CATALOG_NAMESPACE &&
			!cvg_is_own_schema(schema))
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

/* Is a utility statement of ours bookkeeping? */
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
 * If the plan does nothing but call a function of the peer protocol, return that; else InvalidOid.
 * Those are our functions from bytea to bytea.
 */
static Oid
peer_function(const PlannedStmt *stmt)
{
	const Plan *top = stmt->planTree;
	const Plan *source = IsA(top, ProjectSet) ? top->lefttree : top;
	FuncExpr   *call;
	Node	   *argument;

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

/* Is it a peer's polling call, of a function that was audited in this session within the hour? */
static bool
is_repeated_poll(const PlannedStmt *stmt)
{
	static const char *const polls[] = {
		"stream", "follow", "pull", "facts", "versions", "wants_relay"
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
 *		Steps
 * ----------------------------------------------------------------
 */

/* Turn pgaudit off.  Returns the level for resume_audit(), which is 0 if it is not loaded. */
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
 * Take the query id from a statement of ours.  pgaudit logs a utility statement when it has ended,
 * so for one that is bookkeeping, and all of its text, it stays off until SPI returns.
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

/* Start bookkeeping, or a repeated poll, without an audit. */
void
cvg_own_statements_executor_start(CvgExecution *e)
{
	bool		bookkeeping = is_bookkeeping(e->query);
	int			nest = bookkeeping || is_repeated_poll(e->query->plannedstmt) ? suspend_audit() : 0;

	if (is_own(e->query->sourceText))
		running->is_bookkeeping = bookkeeping;
	cvg_executor_go_on(e);
	resume_audit(nest);
}

/* Drop the timer of bookkeeping or of a peer's call, before ExecutorEnd() hooks read it. */
void
cvg_own_statements_executor_finish(CvgExecution *e)
{
	cvg_executor_go_on(e);
	if (cvg_query_timer(e->query) != NULL &&
		(is_bookkeeping(e->query) || OidIsValid(peer_function(e->query->plannedstmt))))
		cvg_query_timer(e->query) = NULL;
}
