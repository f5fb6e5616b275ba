/*-------------------------------------------------------------------------
 *
 * event_triggers.c
 *	  Making users' event triggers fire only on the node where a replicated command is issued.
 *
 * The rows that such a trigger writes, and the commands that it runs, are replicated like any
 * others.  So it must not fire again when the command runs on another node, nor for the commands
 * with which we maintain tables, which each node runs for itself.
 *
 * A trigger that is enabled ALWAYS is meant for local work, like reloading a cache.  It fires on
 * every node, and the commands that it runs are not sent.
 *
 * session_replication_role would tell the two kinds apart, but our own event triggers and the rest
 * of a command need it to be "origin".  So we intercept the call of the trigger's function, through
 * needs_fmgr_hook and fmgr_hook (steps.c).  A scope (node/backend/scope.h) around the call controls
 * whether the trigger's own DDL is sent.
 *
 * A login trigger that writes to a replicated table would keep everybody out of a node that takes
 * no writes, such as one that is joining.  There, that refusal is only a warning.  The trigger
 * still runs, since it may be meant to turn logins away.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_event_trigger.h"
#include "catalog/pg_type.h"
#include "commands/trigger.h"
#include "miscadmin.h"
#include "node/backend/scope.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/roster.h"
#include "node/shmem/join_state.h"
#include "node/shmem/member_slots.h"
#include "node/sql/try_catch.h"
#include "schema/run/run_command.h"
#include "schema/send/issue_command.h"
#include "schema/send/send_call.h"
#include "schema/send/send_command.h"
#include "steps.h"
#include "storage/table/user_tables.h"
#include "tcop/tcopprot.h"
#include "utils/fmgroids.h"

/* A call of an event trigger's function that is in progress. */
typedef struct TriggerCall
{
	const FmgrInfo *call;		/* identifies the call */
	CvgScope	outer;			/* the scope to restore at its end */
} TriggerCall;

static List *open_calls = NIL;	/* the innermost call first; in TopMemoryContext */

/*
 * Was the running command issued by no user of this node?  It is then another node's command, our
 * own maintenance, or run by one of our workers.
 */
static bool
is_unissued(void)
{
	return cvg_is_suspended(CVG_DDL_TRACKING) ||
		(cvg_is_suspended(CVG_DDL_SENDING) && !cvg_command_is_issued()) ||
		cvg_is_worker();
}

/*
 * Is this a session that has not sent a statement, so that only its login triggers can be running?
 */
static bool
is_login(void)
{
	return debug_query_string == NULL && MyBackendType == B_BACKEND;
}

/*
 * Is the function an event trigger function, other than ours?  If so, *always is set to whether
 * some trigger that calls it is enabled ALWAYS.
 */
static bool
is_users_trigger(Oid function, bool *always)
{
	Relation	rel;
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;

	if (get_func_rettype(function) != EVENT_TRIGGEROID ||
		get_func_namespace(function) == get_namespace_oid(CVG_SCHEMA, true))
		return false;
	rel = table_open(EventTriggerRelationId, AccessShareLock);
	ScanKeyInit(&key, Anum_pg_event_trigger_evtfoid, BTEqualStrategyNumber, F_OIDEQ, function);
	scan = systable_beginscan(rel, InvalidOid, false, NULL, 1, &key);
	*always = false;
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
		*always |= ((Form_pg_event_trigger) GETSTRUCT(tuple))->evtenabled == TRIGGER_FIRES_ALWAYS;
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
	return true;
}

/*
 * needs_fmgr_hook step: is this a user's event trigger function, called for a command that we may
 * send, for one that no user of this node has issued, or for a login?
 */
bool
cvg_event_triggers_watches_function(Oid function)
{
	bool		always;

	return (cvg_command_is_issued() || is_unissued() || is_login()) &&
		is_users_trigger(function, &always);
}

/* Stand in for the function of an event trigger that must not fire. */
static Datum
do_nothing(PG_FUNCTION_ARGS)
{
	PG_RETURN_NULL();
}

/* The function of the login trigger that is being called. */
static PGFunction login_function;

/* Call that function; arg is its FunctionCallInfo. */
static void
call_login_function(void *arg)
{
	(void) login_function(arg);
}

/* Stand in for the function of a login trigger on a node that takes no writes. */
static Datum
tolerate_refusal(PG_FUNCTION_ARGS)
{
	ErrorData  *error = cvg_attempt(call_login_function, fcinfo);

	if (error != NULL && error->sqlerrcode != ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE)
		ReThrowError(error);
	if (error != NULL)
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("login trigger was rolled back: %s", error->message)));
	PG_RETURN_NULL();
}

/* Is this database a node that is joining or leaving, or has left? */
static bool
takes_no_writes(void)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgNodeState state = cvg_extension_exists() ? cvg_own_state() : CVG_NODE_ACTIVE;

	return state == CVG_NODE_JOINING || state == CVG_NODE_LEFT ||
		(db != NULL && (cvg_join_state(db) != CVG_JOIN_NONE || cvg_standing(db)->leaving));
}

/*
 * Prepare the call of a user's event trigger: disable it if it must not fire here, and open the
 * scope that decides whether its commands are sent.  The server looks the function up for each
 * event, so our change of flinfo affects this call only.
 */
static void
begin_call(FmgrInfo *flinfo, bool always)
{
	MemoryContext old;
	TriggerCall *trigger_call;
	bool		issued = !is_unissued();

	/* a command that has created something is sent now, ahead of what the trigger writes */
	if (issued)
		cvg_command_before_trigger();
	else if (!always)
		flinfo->fn_addr = do_nothing;

	old = MemoryContextSwitchTo(TopMemoryContext);
	trigger_call = palloc_object(TriggerCall);
	open_calls = lcons(trigger_call, open_calls);
	MemoryContextSwitchTo(old);

	trigger_call->call = flinfo;
	if (always)
		trigger_call->outer = cvg_scope_begin(CVG_DDL_SENDING, 0);
	else if (issued && cvg_is_suspended(CVG_DDL_SENDING))
	{
		/* execute_ddl() sends nothing else that its command runs, since the other nodes run it */
		trigger_call->outer = cvg_scope_begin(CVG_DDL_OPT_IN, CVG_DDL_SENDING);
	}
	else
		trigger_call->outer = cvg_scope_begin(0, 0);
}

/* Close the scope of the innermost call, which has returned or failed. */
static void
end_call(void)
{
	TriggerCall *trigger_call = linitial(open_calls);

	cvg_scope_end(trigger_call->outer);
	open_calls = list_delete_first(open_calls);
	pfree(trigger_call);
}

/* fmgr_hook step: call begin_call() and end_call() around a user's event trigger. */
void
cvg_event_triggers_function_call(FmgrHookEventType event, FmgrInfo *flinfo, Datum *private)
{
	bool		always;

	if (event == FHET_START && (cvg_command_is_issued() || is_unissued()) &&
		is_users_trigger(flinfo->fn_oid, &always))
		begin_call(flinfo, always);
	else if (event == FHET_START && is_login() && is_users_trigger(flinfo->fn_oid, &always) &&
			 takes_no_writes())
	{
		login_function = flinfo->fn_addr;
		flinfo->fn_addr = tolerate_refusal;
	}
	else if (event != FHET_START && open_calls != NIL &&
			 ((TriggerCall *) linitial(open_calls))->call == flinfo)
		end_call();
}
