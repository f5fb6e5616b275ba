/*-------------------------------------------------------------------------
 *
 * event_triggers.c
 *	  Users' event triggers fire where a command is issued, and what they do travels.
 *
 * The rows that such a trigger writes, and the commands that it runs, are replicated like any
 * others.  So it must not fire again for the command on another node, nor for the commands with
 * which we maintain tables, which each node runs for itself.
 *
 * A trigger that is enabled ALWAYS is for the business of one node, like a reload of a cache.  It
 * fires on every node, and the commands that it runs are not sent.
 *
 * session_replication_role would tell the two kinds apart, but our own event triggers and the rest
 * of a command need it to be "origin".  So we step in where the server calls a trigger's function,
 * through the hook that it has for security modules.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_event_trigger.h"
#include "catalog/pg_type.h"
#include "commands/trigger.h"
#include "node/backend/scope.h"
#include "node/backend/worker_xact.h"
#include "schema/run/run_command.h"
#include "schema/send/issue_command.h"
#include "schema/send/send_call.h"
#include "schema/send/send_command.h"
#include "steps.h"
#include "storage/table/user_tables.h"
#include "utils/fmgroids.h"

/* What we have changed for the time of a call. */
typedef struct Saved
{
	const FmgrInfo *call;
	CvgScope	outer;
} Saved;

static List *saved = NIL;		/* the innermost call first; in TopMemoryContext */

/* Is the running command one that nobody has issued on this node? */
static bool
is_unissued(void)
{
	return cvg_is_suspended(CVG_DDL_TRACKING) ||
		(cvg_is_suspended(CVG_DDL_SENDING) && !cvg_command_is_issued()) ||
		cvg_is_worker();
}

/* Is it the function of a user's event trigger?  *always: one that is to fire on every node. */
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

/* Is it a user's event trigger that fires for a command which we send or run? */
bool
cvg_event_triggers_watches_function(Oid function)
{
	bool		always;

	return (cvg_command_is_issued() || is_unissued()) && is_users_trigger(function, &always);
}

static Datum
do_nothing(PG_FUNCTION_ARGS)
{
	PG_RETURN_NULL();
}

/* The server looks the function up for each event, so flinfo serves this call only. */
static void
begin_call(FmgrInfo *flinfo, bool always)
{
	MemoryContext old;
	Saved	   *before;
	bool		issued = !is_unissued();

	if (issued)
		cvg_command_before_trigger();
	else if (!always)
		flinfo->fn_addr = do_nothing;

	old = MemoryContextSwitchTo(TopMemoryContext);
	before = palloc_object(Saved);
	saved = lcons(before, saved);
	MemoryContextSwitchTo(old);

	before->call = flinfo;
	if (always)
		before->outer = cvg_scope_begin(CVG_DDL_SENDING, 0);
	else if (issued && cvg_is_suspended(CVG_DDL_SENDING))
	{
		/* execute_ddl() sends nothing else that its command runs, since the other nodes run it */
		before->outer = cvg_scope_begin(CVG_DDL_OPT_IN, CVG_DDL_SENDING);
	}
	else
		before->outer = cvg_scope_begin(0, 0);
}

static void
end_call(void)
{
	Saved	   *before = linitial(saved);

	cvg_scope_end(before->outer);
	saved = list_delete_first(saved);
	pfree(before);
}

/* Skip such a trigger, or decide whether its commands are sent. */
void
cvg_event_triggers_function_call(FmgrHookEventType event, FmgrInfo *flinfo, Datum *private)
{
	bool		always;

	if (event == FHET_START && (cvg_command_is_issued() || is_unissued()) &&
		is_users_trigger(flinfo->fn_oid, &always))
		begin_call(flinfo, always);
	else if (event != FHET_START && saved != NIL && ((Saved *) linitial(saved))->call == flinfo)
		end_call();
}
