/*-------------------------------------------------------------------------
 *
 * sessions.c
 *	  Keeping the sessions that ask for the leader on one node: converge.require_leader.
 *
 * On the node that serves, such a session is *admitted*: it has a slot in shared memory, by which
 * it is ended when the reign is over (node/shmem/lead.h).  Each of its transactions is *let in* at
 * its first statement, unless a switchover holds that back, and the session is *busy* until it
 * ends.  That costs a few reads of shared memory, and no look at the statement.
 *
 * On any other node the session is read-only, so that drivers pass on (group/setup/clients.c).  It
 * is ended if it *uses* the database: the application's tables or sequences, advisory locks, or
 * notifications.  What our own functions do is no use, so they work there too.
 *
 * Other extensions' background workers, such as the jobs of pg_cron, are admitted only once they
 * use the database.  Their own tables do not count, so that a scheduler goes on running on each
 * node.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/parallel.h"
#include "access/xact.h"
#include "catalog/dependency.h"
#include "catalog/namespace.h"
#include "catalog/pg_class.h"
#include "catalog/pg_proc.h"
#include "commands/extension.h"
#include "group/setup/clients.h"
#include "group/setup/dump_scope.h"
#include "leader/leader.h"
#include "miscadmin.h"
#include "node/backend/worker_xact.h"
#include "node/guc.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "replication/logicalworker.h"
#include "replication/reports/db_state.h"
#include "steps.h"
#include "storage/ipc.h"
#include "tcop/cmdtag.h"
#include "utils/fmgroids.h"
#include "utils/guc.h"
#include "utils/lsyscache.h"

#define LOOK_MS		100

/* How the application_name of connections between nodes and shards begins. */
#define OWN_PREFIX	"pg_converge"

static bool is_required = false;

/* Has the setting been turned on since the last commit? */
static bool is_newly_required = false;

/* Have we made this session read-only? */
static bool is_held = false;

/* This session's slot, once it has been admitted; else NULL. */
static CvgLeadSession *slot = NULL;

/* Does the session wait for a call that may move the lead? */
static bool is_spared = false;

/* How many watched functions are running, and at which depth the outermost of ours is, or 0. */
static int	call_depth = 0;
static int	own_call_depth = 0;

/* Arm our steps while the setting is on.  They disarm themselves. */
static void
assign_setting(bool on, void *extra)
{
	is_newly_required = on && (is_newly_required || !is_required);
	if (on)
		cvg_arm_lastingly(CVG_ON_LEADER);
}

void
cvg_leader_define(void)
{
	DefineCustomBoolVariable(CVG_REQUIRE_LEADER,
							 "Keeps the session from using any node but the leader of its group.",
							 NULL, &is_required, false, PGC_USERSET, 0, NULL, assign_setting, NULL);
}

/* Is this a session that asks for the leader, and is bound by that? */
static inline bool
asks(void)
{
	if (!is_required || cvg_lead_sessions == NULL)
		return false;
	if (MyBackendType == B_BACKEND)
		return strncmp(application_name, OWN_PREFIX, strlen(OWN_PREFIX)) != 0 && !cvg_may_be_dump();
	return MyBackendType == B_BG_WORKER && OidIsValid(MyDatabaseId) && !cvg_is_worker() &&
		!IsParallelWorker() && !IsLogicalWorker();
}

bool
cvg_asks_for_leader(void)
{
	return asks();
}

/* converge_internal.leader_was_asked(): has a session asked here since the server's start? */
CVG_FUNCTION(leader_was_asked)
{
	CvgDb	   *db = cvg_db_peek();

	PG_RETURN_BOOL(db != NULL && cvg_db_lead_unlocked(db)->was_asked);
}

/* ----------------------------------------------------------------
 *		Admitting sessions
 * ----------------------------------------------------------------
 */

/* Give up this session's slot.  This also serves as an exit callback, after its locks are gone. */
static void
leave_slot(int code, Datum arg)
{
	if (slot == NULL)
		return;
	pg_write_barrier();
	slot->is_busy = false;
	pg_atomic_write_u64(&slot->reign, 0);
	slot = NULL;
}

/* Enter this session in its slot, for the present reign. */
static void
take_slot(CvgLead *lead)
{
	static bool has_callback = false;

	if (!has_callback)
		on_shmem_exit(leave_slot, (Datum) 0);
	has_callback = true;
	slot = &cvg_lead_sessions[CVG_MY_SLOT()];
	slot->is_spared = false;
	slot->asks_by_default = cvg_find_option(CVG_REQUIRE_LEADER)->source < PGC_S_CLIENT;
	slot->dboid = MyDatabaseId;
	slot->login = GetAuthenticatedUserId();
	slot->pid = MyProcPid;
	pg_write_barrier();
	pg_atomic_write_u64(&slot->reign, pg_atomic_read_u64(&lead->reign));
}

/* Does the reign in which this session was admitted still last? */
static inline bool
is_served(const CvgDb *db)
{
	return db != NULL && cvg_lead_serves(db) &&
		(slot == NULL ||
		 pg_atomic_read_u64(&slot->reign) == pg_atomic_read_u64(&cvg_db_lead_unlocked(db)->reign));
}

/* Let in the transaction of an admitted session, if that needs no wait.  Is it in? */
static inline bool
let_in(void)
{
	CvgDb	   *db = slot != NULL ? cvg_db_peek() : NULL;

	if (db == NULL)
		return false;
	if (slot->is_busy)
		return is_served(db);

	/* a switchover first holds back, and then looks who is busy */
	slot->is_busy = true;
	pg_memory_barrier();
	if (!cvg_db_lead_unlocked(db)->is_holding_back && is_served(db))
		return true;
	slot->is_busy = false;
	return false;
}

/*
 * Admit this session and let its transaction in, waiting for a switchover if there is one.  Returns
 * false if this node does not serve it.
 */
static bool
admit(void)
{
	CvgDb	   *db = cvg_db_peek();
	bool		is_new = slot == NULL;
	bool		is_in = false;

	if (is_new && db != NULL)
		cvg_db_lead_unlocked(db)->was_asked = true;
	while (!is_in && is_served(db))
	{
		CvgLead    *lead = cvg_db_lead_unlocked(db);

		if (is_new)
			take_slot(lead);
		is_in = let_in();

		/* one that waits here has nothing to lose, and a driver takes its end for a failure */
		if (!is_in && is_new)
			leave_slot(0, (Datum) 0);
		if (!is_in)
			(void) ConditionVariableTimedSleep(&lead->changed, LOOK_MS,
											   cvg_wait_event(CVG_WAIT_LEADER));
	}
	ConditionVariableCancelSleep();
	return is_in;
}

/* Make this session read-only for drivers, or end that. */
static void
set_held(bool hold)
{
	if (hold != is_held)
		cvg_client_hold(hold);
	is_held = hold;
}

/* End this session, since this node does not serve it. */
pg_noreturn static void
end_session(void)
{
	CvgDb	   *db = cvg_db_peek();
	CvgLeadFacts facts = {0};
	char	   *reason = cvg_lead_reason(db != NULL ? cvg_lead_settle(db, &facts) : CVG_LEAD_NOBODY,
										 &facts);

	ereport(FATAL,
			(errcode(ERRCODE_CANNOT_CONNECT_NOW),
			 errmsg("terminating connection because this node does not serve as the leader"),
			 errdetail_internal("%s", reason != NULL ? reason :
								"Another node may have led since the transaction began."),
			 errhint("Connect to the leader, or turn %s off in the session.", CVG_REQUIRE_LEADER)));
}

/* Is this session restoring a dump, which may have set the setting, where there is no group yet? */
static bool
restores_dump(void)
{
	return cvg_has_dump_settings() &&
		(cvg_db_state() == CVG_DB_NO_NODE || cvg_db_state() == CVG_DB_WAITING);
}

/* The session is about to use the database, and has not been let in.  Admit it, or end it. */
static void
use_database(void)
{
	bool		is_new = slot == NULL;

	if (own_call_depth > 0 || is_spared || creating_extension || IsInParallelMode())
		return;
	if (!admit() && !restores_dump())
		end_session();

	/* an earlier snapshot lacks the last commits of the old leader */
	if (is_new && slot != NULL && IsolationUsesXactSnapshot() &&
		GetCurrentTransactionStartTimestamp() < cvg_db_lead_unlocked(cvg_db_peek())->reign_began)
		end_session();
	set_held(false);
}

void
cvg_lead_spare(bool spares)
{
	is_spared = spares;
	if (slot == NULL)
		return;
	slot->is_spared = spares;
	pg_memory_barrier();

	/* from now on it counts as a session on another node */
	if (!spares && !is_served(cvg_db_peek()))
	{
		leave_slot(0, (Datum) 0);
		is_newly_required = true;
	}
}

/* ----------------------------------------------------------------
 *		What counts as using the database
 * ----------------------------------------------------------------
 */

/* Is this a relation of the application? */
static bool
is_used(Oid relid)
{
	return cvg_is_application_relation(relid) &&
		(MyBackendType == B_BACKEND ||
		 !OidIsValid(getExtensionOfObject(RelationRelationId, relid)));
}

/* Before a query: let its transaction in, or check that it does not use the database. */
void
cvg_leader_executor_start(CvgExecution *e)
{
	CVG_ASSERT_ARMED(is_required || slot != NULL);
	if (!asks())
		leave_slot(0, (Datum) 0);
	else if (!let_in())
	{
		foreach_node(RangeTblEntry, entry, e->query->plannedstmt->rtable)
		{
			if (entry->rtekind != RTE_RELATION || !is_used(entry->relid))
				continue;
			use_database();
			break;
		}
	}
	cvg_executor_go_on(e);
}

/* Does a utility statement use the database?  Those that only look after this node do not. */
static bool
statement_uses(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_CopyStmt:
			return ((CopyStmt *) stmt)->relation != NULL &&
				is_used(RangeVarGetRelid(((CopyStmt *) stmt)->relation, NoLock, true));
		case T_CreateExtensionStmt:
			return strcmp(((CreateExtensionStmt *) stmt)->extname, "pg_converge") != 0;
		case T_AlterExtensionStmt:
			return strcmp(((AlterExtensionStmt *) stmt)->extname, "pg_converge") != 0;
		case T_GrantStmt:
		case T_ReindexStmt:
			return false;
		case T_ListenStmt:
		case T_LockStmt:
		case T_NotifyStmt:
		case T_TruncateStmt:
			return true;
		default:
			return command_tag_event_trigger_ok(CreateCommandTag(stmt));
	}
}

/* Do the same before a utility statement.  Drivers ask SHOW whether the session is read-only. */
void
cvg_leader_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;

	if (asks() && !IsA(stmt, VariableShowStmt) && !IsA(stmt, TransactionStmt) && !let_in())
	{
		if (statement_uses(stmt))
			use_database();
		else
			cvg_client_release_transaction();
	}
	cvg_utility_go_on(u);
}

/* Does a function take an advisory lock, use a sequence, or notify? */
static bool
function_uses(Oid function)
{
	switch (function)
	{
		case F_NEXTVAL:
		case F_SETVAL_REGCLASS_INT8:
		case F_SETVAL_REGCLASS_INT8_BOOL:
		case F_PG_NOTIFY:
			return true;
		default:
			break;
	}
	if (func_volatile(function) != PROVOLATILE_VOLATILE)
		return false;
	if (function < FirstNormalObjectId)
		return strstr(get_func_name(function), "_advisory_") != NULL &&
			strstr(get_func_name(function), "_unlock") == NULL;

	/* schema/ids/reroute.c has put these in place of the server's */
	return cvg_is_own_schema(get_func_namespace(function)) &&
		(strcmp(get_func_name(function), "shared_nextval") == 0 ||
		 strcmp(get_func_name(function), "shared_setval") == 0);
}

/* Do the same when an expression is about to call a function. */
void
cvg_leader_object_access(ObjectAccessType access, Oid classid, Oid function, int subid, void *arg)
{
	if (is_required && (slot == NULL || !slot->is_busy) && asks() && function_uses(function) &&
		!let_in())
		use_database();
}

/* Is this one of our functions that may run statements? */
static bool
is_own_call(Oid function)
{
	return cvg_is_own_schema(get_func_namespace(function)) &&
		func_volatile(function) != PROVOLATILE_IMMUTABLE;
}

/* Watch the calls of our functions in a transaction that has not been let in. */
bool
cvg_leader_watches_function(Oid function)
{
	return is_required && (slot == NULL || !slot->is_busy) && own_call_depth == 0 && asks() &&
		is_own_call(function);
}

/* Around the call of a watched function: note whether one of ours runs, and let that write. */
void
cvg_leader_function_call(FmgrHookEventType event, FmgrInfo *flinfo, Datum *private)
{
	if (event != FHET_START)
	{
		if (own_call_depth == call_depth--)
			own_call_depth = 0;
		return;
	}
	if (cvg_leader_watches_function(flinfo->fn_oid))
	{
		if (!IsInParallelMode())
			cvg_client_release_transaction();
		own_call_depth = call_depth + 1;
	}
	call_depth++;
}

/* ----------------------------------------------------------------
 *		The end of a transaction
 * ----------------------------------------------------------------
 */

/*
 * Refuse a write whose reign has ended.  At the end of a login, and of the SET that turns the
 * setting on, admit the session or make it read-only.
 */
void
cvg_leader_before_commit(void)
{
	bool		is_new = is_newly_required || !IsNormalProcessingMode();

	CVG_ASSERT_ARMED(is_required || is_held);
	is_newly_required = false;
	if (slot != NULL && slot->is_busy)
	{
		if (TransactionIdIsValid(GetTopTransactionIdIfAny()) && asks() && !proc_exit_inprogress &&
			!let_in())
			end_session();
	}
	else if (proc_exit_inprogress || IsInParallelMode())
		return;
	else if (!asks())
		set_held(false);
	else if (MyBackendType == B_BACKEND && own_call_depth == 0 &&
			 (is_new || (is_held && is_served(cvg_db_peek()))))
		set_held(!admit());
}

/* At the end of a transaction, the session is no longer busy.  It may no longer ask, either. */
void
cvg_leader_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(slot != NULL);
	if (slot != NULL)
	{
		pg_write_barrier();
		slot->is_busy = false;

		/* the links of peers go on, whatever their application_name is */
		if (!asks() || cvg_my_inflight()->peer_pid == MyProcPid)
			leave_slot(0, (Datum) 0);
	}
	if (!is_required && !is_held)
		cvg_disarm(CVG_ON_LEADER);
}
