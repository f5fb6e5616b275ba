/*-------------------------------------------------------------------------
 *
 * session.c
 *	  The session that a router has opened in a shard.
 *
 * Such a session is known by the setting ROUTER_SETTING, which the router's foreign server passes.
 *
 * Only the shard's host takes these sessions (host.c).  Any other node says that it is read-only,
 * so libpq tries the next one of the connection string.  A node that is no longer the host ends a
 * session at the start of its next transaction, and postgres_fdw then connects anew by itself.
 *
 * postgres_fdw sets a search path and formats of its own, under which the application's triggers
 * and policies would fail or compute other values.  So each transaction gets the role's default
 * search path back, and takes other settings from the router's client where the router sends them.
 * The client's path is not among them: it might lead to the router again, or let the client choose
 * what code runs as the role of a user mapping.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_type.h"
#include "node/catalog/branch_users.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "shards/host.h"
#include "shards/router.h"
#include "steps.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/varlena.h"

/* Its prefix is not ours, since a release that does not know the name would refuse it then. */
#define ROUTER_SETTING	"converge_router.session"

/*
 * The client's settings that the application's code may depend on, besides custom ones.
 * postgres_fdw needs its own for the values that it sends and receives, so these hold only in the
 * executor.
 */
static const char *const formats[] = {
	"TimeZone", "DateStyle", "IntervalStyle", "extra_float_digits", "bytea_output", "lc_monetary",
	"lc_numeric", "lc_time", "default_text_search_config"
};

static bool is_router_session = false;
static bool is_read_only = false;	/* by the defaults of its role or database */
static int	executor_depth = 0;

/* In TopTransactionContext: the client's formats, and the tables that triggers have written. */
static char *client_formats[lengthof(formats)];
static List *side_effects = NIL;

/* Is this a setting that the application has made up, such as app.tenant? */
static bool
is_custom(const char *name)
{
	return strchr(name, '.') != NULL &&
		(GetConfigOption(name, true, false) == NULL ||
		 (GetConfigOptionFlags(name, true) & GUC_CUSTOM_PLACEHOLDER) != 0);
}

/* Append the name and the value of a setting to a text array. */
static ArrayBuildState *
add_setting(ArrayBuildState *array, const char *name)
{
	const char *value = GetConfigOption(name, false, false);

	array = accumArrayResult(array, CStringGetTextDatum(name), false, TEXTOID,
							 CurrentMemoryContext);
	return accumArrayResult(array, CStringGetTextDatum(value != NULL ? value : ""), false, TEXTOID,
							CurrentMemoryContext);
}

Datum
cvg_shard_session_settings(void)
{
	ArrayBuildState *array = NULL;
	int			n;
	struct config_generic **settings = cvg_all_options(&n);

	for (int i = 0; i < lengthof(formats); i++)
		array = add_setting(array, formats[i]);
	for (int i = 0; i < n; i++)
	{
		if ((settings[i]->flags & GUC_CUSTOM_PLACEHOLDER) != 0)
			array = add_setting(array, settings[i]->name);
	}
	return makeArrayResult(array, CurrentMemoryContext);
}

/* Raise an error unless a router has opened this session.  Else a call has not reached a shard. */
static void
require_router_session(void)
{
	if (!is_router_session)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this session was not opened by a router"),
				 errhint("The foreign servers of a router need pg_converge in their option "
						 "\"extensions\".")));
}

/* Change a setting as any user could; a null value resets it. */
static void
set_option(const char *name, const char *value, GucAction action)
{
	(void) set_config_option(name, value, PGC_USERSET, PGC_S_SESSION, action, true, ERROR, false);
}

/*
 * converge_internal.adopt_settings(anything, settings): use the result of
 * cvg_shard_session_settings() on a router until the transaction ends.  Anybody can make a router
 * send this call, so no other settings are accepted.
 */
CVG_FUNCTION(adopt_settings)
{
	Datum	   *texts;
	int			n;

	cvg_check_office(CVG_TASK_SHARDS);
	require_router_session();
	deconstruct_array(PG_GETARG_ARRAYTYPE_P(1), TEXTOID, -1, false, TYPALIGN_INT, &texts, NULL, &n);
	for (int i = 0; i + 1 < n; i += 2)
	{
		char	   *name = TextDatumGetCString(texts[i]);
		char	   *value = TextDatumGetCString(texts[i + 1]);

		if (is_custom(name))
			set_option(name, value, GUC_ACTION_LOCAL);
		for (int f = 0; f < lengthof(formats); f++)
		{
			if (strcmp(name, formats[f]) == 0)
			{
				cvg_arm(CVG_ON_SHARDS);
				client_formats[f] = MemoryContextStrdup(TopTransactionContext, value);
			}
		}
	}
	PG_RETURN_BOOL(true);
}

/* Put the client's formats into effect. */
static void
use_client_formats(GucAction action)
{
	for (int i = 0; i < lengthof(formats); i++)
	{
		if (client_formats[i] != NULL &&
			strcmp(client_formats[i], GetConfigOption(formats[i], false, false)) != 0)
			set_option(formats[i], client_formats[i], action);
	}
}

/*
 * converge_internal.was_written_by_trigger(anything, table): has a trigger or a foreign key written
 * to the table with this qualified name, in this transaction of a router?
 */
CVG_FUNCTION(was_written_by_trigger)
{
	List	   *name = textToQualifiedNameList(PG_GETARG_TEXT_PP(1));

	require_router_session();
	PG_RETURN_BOOL(list_member_oid(side_effects,
								   RangeVarGetRelid(makeRangeVarFromNameList(name), NoLock, true)));
}

/* Remember the tables that a nested statement writes. */
static void
note_side_effects(const PlannedStmt *plan)
{
	foreach_node(RangeTblEntry, rte, plan->rtable)
	{
		if (rte->rtekind == RTE_RELATION && rte->rellockmode >= RowExclusiveLock)
		{
			Oid			root = get_rel_relispartition(rte->relid) ?
				llast_oid(cvg_ancestors(rte->relid)) : rte->relid;
			MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

			side_effects = list_append_unique_oid(side_effects, root);
			MemoryContextSwitchTo(old);
		}
	}
}

/* ----------------------------------------------------------------
 *		Steps
 * ----------------------------------------------------------------
 */

/*
 * At the end of the transaction in which a router's session starts, tell the client whether this
 * node is the host.  The server reports default_transaction_read_only right afterwards.
 */
void
cvg_shard_session_before_commit(void)
{
	CVG_ASSERT_ARMED(!IsNormalProcessingMode() && MyProcPort != NULL);
	if (IsNormalProcessingMode() || cvg_shared == NULL || MyProcPort == NULL ||
		GetConfigOption(ROUTER_SETTING, true, false) == NULL || RecoveryInProgress())
		return;
	is_router_session = true;
	cvg_arm_lastingly(CVG_ON_SHARDS);
	is_read_only = DefaultXactReadOnly;
	SetConfigOption("default_transaction_read_only", cvg_shard_host_await() ? "off" : "on",
					PGC_USERSET, PGC_S_OVERRIDE);
}

/* Set up each transaction of a router's session, and the formats for its deferred triggers. */
void
cvg_shard_session_utility(CvgUtility *u)
{
	TransactionStmt *stmt = (TransactionStmt *) u->statement->utilityStmt;
	bool		is_ours = is_router_session && IsA(stmt, TransactionStmt);
	bool		starts = is_ours && stmt->kind == TRANS_STMT_START;

	if (starts && !cvg_shard_host_await())
		ereport(FATAL,
				(errcode(ERRCODE_CONNECTION_FAILURE),
				 errmsg("terminating connection of a router because this node is no longer the "
						"host of its shard")));
	if (is_ours && stmt->kind == TRANS_STMT_COMMIT && IsTransactionState())
		use_client_formats(GUC_ACTION_LOCAL);
	cvg_utility_go_on(u);
	if (!starts)
		return;
	set_option("search_path", NULL, GUC_ACTION_LOCAL);
	set_option("TimeZone", NULL, GUC_ACTION_LOCAL);
	if (is_read_only)
		set_option("transaction_read_only", "on", GUC_ACTION_LOCAL);
}

/* Before a router's session writes or locks rows, make sure that this node stays the host. */
void
cvg_shard_session_executor_start(CvgExecution *e)
{
	const PlannedStmt *plan = e->query->plannedstmt;

	CVG_ASSERT_ARMED(is_router_session);
	if (is_router_session && executor_depth > 0)
		note_side_effects(plan);
	else if (is_router_session && (plan->commandType != CMD_SELECT || plan->rowMarks != NIL))
		cvg_shard_host_lock();
	cvg_executor_go_on(e);
}

/* Run or finish a statement of a router's session under the client's formats. */
void
cvg_shard_session_executor_run(CvgExecution *e)
{
	int			nestlevel;

	CVG_ASSERT_ARMED(is_router_session);
	if (!is_router_session || executor_depth > 0)
	{
		cvg_executor_go_on(e);
		return;
	}
	nestlevel = NewGUCNestLevel();
	use_client_formats(GUC_ACTION_SAVE);
	executor_depth++;
	PG_TRY();
	{
		cvg_executor_go_on(e);
	}
	PG_FINALLY();
	{
		executor_depth--;
	}
	PG_END_TRY();
	AtEOXact_GUC(true, nestlevel);
}

/* Reset the state of this file at the end of a transaction. */
void
cvg_shard_session_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(is_router_session);
	memset(client_formats, 0, sizeof(client_formats));
	side_effects = NIL;
}
