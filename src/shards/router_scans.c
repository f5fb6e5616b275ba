/*-------------------------------------------------------------------------
 *
 * router_scans.c
 *	  What a router does just before postgres_fdw reads or writes in a shard.
 *
 * On one server, a query does not see what is written after its start.  But postgres_fdw opens the
 * cursor of a scan only when it needs the first row, and again for each rescan, and the cursor sees
 * all that the transaction has written in that shard so far.  So before a write, we fetch the first
 * row of each scan that could see it, whether of this statement or of an open cursor.  A scan that
 * still has to open its cursor later is refused.
 *
 * This is also the moment to send the client's settings to the shard (session.c), since only now we
 * know which shards a statement uses.
 *
 * Scans, updates and deletes get here through a copy of their FdwRoutine, in which we replace some
 * callbacks.  The partition of an insert is set up only when it gets a row, so inserts get here
 * through a trigger.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_type.h"
#include "commands/defrem.h"
#include "executor/execAsync.h"
#include "foreign/fdwapi.h"
#include "foreign/foreign.h"
#include "lib/ilist.h"
#include "node/backend/errors.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "nodes/nodeFuncs.h"
#include "shards/router.h"
#include "steps.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/datum.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/rls.h"

/* An item of a list that lasts as long as the memory context of its statement. */
typedef struct ListItem
{
	dlist_node	link;
	MemoryContextCallback unlink;
} ListItem;

/* A statement's writes to one router. */
typedef struct Writer
{
	ListItem	item;
	CvgRouter	router;
	Oid			user;
	int64		sent;			/* statements that were sent to shards for it */
} Writer;

/* A scan of a shard.  If postgres_fdw sends a whole UPDATE or DELETE, that is a scan too. */
typedef struct ShardScan
{
	FdwRoutine	routine;		/* ours; first, so that the node's pointer leads here */
	const FdwRoutine *original;
	ListItem	item;
	ForeignScanState *node;
	Oid			server;
	Oid			user;
	List	   *routers;		/* CvgRouters; several for a join */
	SubTransactionId subxact;	/* in which it began */
	bool		is_open;		/* its cursor in the shard is */
	TupleTableSlot *first_row;	/* fetched ahead, and not yet returned; or NULL */
	bool		is_behind;		/* one of its tables was written since the query began */
	bool		may_be_behind;	/* another was, whose triggers or foreign keys may write to them */
} ShardScan;

/* A partition whose rows are updated or deleted one by one. */
typedef struct ShardTarget
{
	FdwRoutine	routine;		/* first, as in ShardScan */
	const FdwRoutine *original;
} ShardTarget;

/* What this transaction has done on one connection, of which there is one for each user mapping. */
typedef struct Connection
{
	Oid			server;
	Oid			mapping;
	List	   *written;		/* OIDs of routers */
	Datum		settings;		/* as last sent, or 0 */
} Connection;

static dlist_head scans = DLIST_STATIC_INIT(scans);
static dlist_head writers = DLIST_STATIC_INIT(writers); /* the latest first */
static List *connections = NIL; /* in TopTransactionContext */

/* Remove an item from its list. */
static void
unlink_item(void *item)
{
	dlist_delete(&((ListItem *) item)->link);
}

/* Put an item at the head of a list, until the memory context is reset. */
static void
link_item(dlist_head *list, ListItem *item, MemoryContext mcxt)
{
	dlist_push_head(list, &item->link);
	item->unlink = (MemoryContextCallback) {unlink_item, item};
	MemoryContextRegisterResetCallback(mcxt, &item->unlink);
}

/* Return the state of the connection that a user has to a shard. */
static Connection *
connection_of(Oid server, Oid user)
{
	Oid			mapping = GetUserMapping(user, server)->umid;
	MemoryContext old;

	foreach_ptr(Connection, known, connections)
	{
		if (known->mapping == mapping)
			return known;
	}
	old = MemoryContextSwitchTo(TopTransactionContext);
	connections = lappend(connections, palloc_object(Connection));
	cvg_arm(CVG_ON_SHARDS);
	MemoryContextSwitchTo(old);
	*(Connection *) llast(connections) = (Connection) {server, mapping};
	return llast(connections);
}

/* ----------------------------------------------------------------
 *		Calls in the session on the shard
 * ----------------------------------------------------------------
 */

/*
 * Call a boolean function of session.c, as the condition of a scan of the shard's
 * converge_internal.router_session.  The argument may be a secret, and must not be in the text of a
 * query.  postgres_fdw would write a constant there, but it sends the result of a subquery as a
 * parameter.
 */
static bool
make_call(Oid server, Oid user, const char *function, const char *argument, const char *type)
{
	const char *shard = GetForeignServer(server)->servername + strlen("converge_");
	CvgTrusted	caller = cvg_trusted_begin();
	bool		result;

	SetUserIdAndSecContext(user, caller.security | SECURITY_LOCAL_USERID_CHANGE);
	result = cvg_sql(psprintf("SELECT FROM router.%s"
							  " WHERE converge_internal.%s(anything, (SELECT $1::%s))",
							  quote_identifier(psprintf("@%s", shard)), function, type),
					 "s", argument) > 0;
	cvg_trusted_end(&caller);
	return result;
}

/* Send the client's settings to a shard, unless it has them.  */
static void
send_settings(Oid server, Oid user)
{
	Connection *connection = connection_of(server, user);
	Datum		settings = cvg_shard_session_settings();
	MemoryContext old;

	if (connection->settings != (Datum) 0 &&
		datumIsEqual(connection->settings, settings, false, -1))
		return;
	(void) make_call(server, user, "adopt_settings", OidOutputFunctionCall(F_ARRAY_OUT, settings),
					 "text[]");
	old = MemoryContextSwitchTo(TopTransactionContext);
	connection->settings = datumCopy(settings, false, -1);
	MemoryContextSwitchTo(old);
}

/* Return the role as which a user logs in to a shard, or InvalidOid if this node has none such. */
static Oid
mapped_role(Oid server, Oid user)
{
	foreach_node(DefElem, option, GetUserMapping(user, server)->options)
	{
		if (strcmp(option->defname, "user") == 0)
			return get_role_oid(defGetString(option), true);
	}
	return InvalidOid;
}

/* Make a shard apply the row security of a table as this node would, or raise an error. */
static void
follow_row_security(Oid table, Oid server, Oid user)
{
	Oid			role = mapped_role(server, user);
	const char *problem = NULL;

	if (check_enable_rls(table, user, false) != RLS_ENABLED)
	{
		if (!OidIsValid(role) || check_enable_rls(table, role, true) == RLS_ENABLED)
			problem = "The user mapping names no role that is exempt from the policies.";
	}
	else if (role != user)
		problem = "The user mapping logs in to the shard as another role.";
	else if (user != GetUserId())
		problem = "The router is used by a view of another role.";
	else
		send_settings(server, user);
	if (problem != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot apply the row security of table \"%s\" through the router",
						get_rel_name(table)),
				 errdetail_internal("%s", problem),
				 CVG_HINT_DIRECT()));
}

/* Raise an error unless the current user may use the schema of a table. */
static void
check_schema_usage(Oid table)
{
	Oid			schema = get_rel_namespace(table);

	if (!DatumGetBool(OidFunctionCall2(F_HAS_SCHEMA_PRIVILEGE_OID_TEXT, ObjectIdGetDatum(schema),
									   CStringGetTextDatum("USAGE"))))
		aclcheck_error(ACLCHECK_NO_PRIV, OBJECT_SCHEMA, get_namespace_name(schema));
}

/* Prepare a shard for a user's access to a router's table, or raise an error. */
static void
prepare_access(const CvgRouter *router, Oid server, Oid user)
{
	const Connection *own = connection_of(server, user);

	foreach_ptr(Connection, other, connections)
	{
		if (other != own && other->server == server &&
			list_member_oid(other->written, router->relid))
			ereport(ERROR,
					(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
					 errmsg("cannot use router \"%s\" as two roles in a transaction that writes to "
							"it", get_rel_name(router->relid)),
					 errdetail("Each user mapping has a session of its own in the shard."),
					 CVG_HINT_DIRECT()));
	}
	if (user == GetUserId())
		check_schema_usage(router->table);
	if (router->has_row_security)
		follow_row_security(router->table, server, user);
}

/* ----------------------------------------------------------------
 *		Scans
 * ----------------------------------------------------------------
 */

/* Would a cursor that a scan opens now see writes that are later than the start of its query? */
static bool
sees_later_writes(const ShardScan *scan)
{
	if (scan->is_behind || !scan->may_be_behind)
		return scan->is_behind;
	foreach_ptr(CvgRouter, router, scan->routers)
	{
		if (make_call(scan->server, scan->user, "was_written_by_trigger",
					  cvg_qualified_name(router->table), "text"))
			return true;
	}
	return false;
}

/* Prepare for a scan to open its cursor, unless it has, or raise an error. */
static void
open_scan(ShardScan *scan)
{
	if (scan->is_open)
		return;
	if (sees_later_writes(scan))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot read router \"%s\" again in a query that has written to it",
						get_rel_name(((CvgRouter *) linitial(scan->routers))->relid)),
				 errdetail("The query would see its own changes."),
				 CVG_HINT_DIRECT()));
	foreach_ptr(CvgRouter, router, scan->routers)
		prepare_access(router, scan->server, scan->user);
	scan->is_open = true;
}

/* Return the next row of a scan; replaces IterateForeignScan. */
static TupleTableSlot *
iterate_scan(ForeignScanState *node)
{
	ShardScan  *scan = (ShardScan *) node->fdwroutine;
	TupleTableSlot *row = scan->first_row;

	scan->first_row = NULL;
	open_scan(scan);
	return row != NULL ? row : scan->original->IterateForeignScan(node);
}

/* Ask for the next row of an asynchronous scan; replaces ForeignAsyncRequest. */
static void
request_row(AsyncRequest *request)
{
	ShardScan  *scan = (ShardScan *) ((ForeignScanState *) request->requestee)->fdwroutine;

	open_scan(scan);
	scan->original->ForeignAsyncRequest(request);
}

/* Restart a scan, unless it has returned nothing yet; replaces ReScanForeignScan. */
static void
restart_scan(ForeignScanState *node)
{
	ShardScan  *scan = (ShardScan *) node->fdwroutine;

	if (scan->first_row != NULL)
		return;
	scan->is_open = false;
	scan->original->ReScanForeignScan(node);
}

/*
 * Open the cursor of a scan by fetching its first row, if that is possible.  It is not if the scan
 * has parameters from other rows, or if the rollback of a subtransaction could close the cursor.
 */
static void
fetch_ahead(ShardScan *scan)
{
	ForeignScanState *node = scan->node;
	const ForeignScan *plan = (ForeignScan *) node->ss.ps.plan;
	TupleTableSlot *row;
	MemoryContext old;

	if (scan->is_open || scan->is_behind || plan->operation != CMD_SELECT ||
		node->ss.ps.async_capable || scan->subxact != GetCurrentSubTransactionId() ||
		(plan->fdw_exprs != NIL && !bms_is_empty(plan->scan.plan.allParam)))
		return;
	old = MemoryContextSwitchTo(node->ss.ps.state->es_query_cxt);
	open_scan(scan);
	scan->first_row = ExecInitExtraTupleSlot(node->ss.ps.state,
											 node->ss.ss_ScanTupleSlot->tts_tupleDescriptor,
											 &TTSOpsHeapTuple);
	row = scan->original->IterateForeignScan(node);
	if (!TupIsNull(row))
		ExecCopySlot(scan->first_row, row);
	MemoryContextSwitchTo(old);
}

/* ----------------------------------------------------------------
 *		Writes
 * ----------------------------------------------------------------
 */

void
cvg_router_add_writer(Oid relid, Oid user, MemoryContext mcxt)
{
	Writer	   *writer = MemoryContextAllocZero(mcxt, sizeof(Writer));

	writer->router = cvg_router_get(relid);
	writer->user = OidIsValid(user) ? user : GetUserId();
	link_item(&writers, &writer->item, mcxt);
}

/* Return the innermost statement that writes to a router, or NULL. */
static Writer *
find_writer(Oid relid)
{
	dlist_iter	iter;

	dlist_foreach(iter, &writers)
	{
		Writer	   *writer = dlist_container(Writer, item.link, iter.cur);

		if (writer->router.relid == relid)
			return writer;
	}
	return NULL;
}

/* Prepare for a statement that is about to be sent to write to a partition, or raise an error. */
static void
prepare_write(Relation partition)
{
	Oid			server = GetForeignServerIdByRelId(RelationGetRelid(partition));
	Writer	   *writer = find_writer(cvg_router_of(RelationGetRelid(partition),
												   partition->rd_rel->relkind));
	Connection *connection;
	MemoryContext old;
	dlist_iter	iter;

	if (writer == NULL)
		return;
	if (writer->router.has_statement_triggers && ++writer->sent > 1)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot fire the statement triggers of table \"%s\" through the router",
						get_rel_name(writer->router.relid)),
				 errdetail("The statement would reach the shards as several statements."),
				 CVG_HINT_DIRECT()));
	prepare_access(&writer->router, server, writer->user);
	if (writer->router.has_side_effects)
		send_settings(server, writer->user);
	dlist_foreach(iter, &scans)
	{
		ShardScan  *scan = dlist_container(ShardScan, item.link, iter.cur);
		bool		is_same = false;

		foreach_ptr(CvgRouter, router, scan->routers)
			is_same |= router->relid == writer->router.relid;
		if (scan->server != server || (!is_same && !writer->router.has_side_effects))
			continue;
		fetch_ahead(scan);
		scan->is_behind |= is_same;
		scan->may_be_behind = true;
	}
	connection = connection_of(server, writer->user);
	old = MemoryContextSwitchTo(TopTransactionContext);
	connection->written = list_append_unique_oid(connection->written, writer->router.relid);
	MemoryContextSwitchTo(old);
}

/* Run an UPDATE or DELETE that is sent whole; replaces IterateDirectModify. */
static TupleTableSlot *
modify_directly(ForeignScanState *node)
{
	ShardScan  *scan = (ShardScan *) node->fdwroutine;

	if (!scan->is_open)
	{
		open_scan(scan);
		prepare_write(node->resultRelInfo->ri_RelationDesc);
	}
	return scan->original->IterateDirectModify(node);
}

/* Update one row; replaces ExecForeignUpdate. */
static TupleTableSlot *
update_row(EState *estate, ResultRelInfo *target, TupleTableSlot *row, TupleTableSlot *plan_row)
{
	prepare_write(target->ri_RelationDesc);
	return ((ShardTarget *) target->ri_FdwRoutine)->original->ExecForeignUpdate(estate, target, row,
																				plan_row);
}

/* Delete one row; replaces ExecForeignDelete. */
static TupleTableSlot *
delete_row(EState *estate, ResultRelInfo *target, TupleTableSlot *row, TupleTableSlot *plan_row)
{
	prepare_write(target->ri_RelationDesc);
	return ((ShardTarget *) target->ri_FdwRoutine)->original->ExecForeignDelete(estate, target, row,
																				plan_row);
}

/* converge.route_insert(): the trigger that fires before a row is inserted through a router. */
CVG_FUNCTION(route_insert)
{
	TriggerData *event = (TriggerData *) fcinfo->context;

	if (!CALLED_AS_TRIGGER(fcinfo) || !TRIGGER_FIRED_FOR_ROW(event->tg_event) ||
		event->tg_relation->rd_rel->relkind != RELKIND_FOREIGN_TABLE)
		cvg_report_not_trigger("route_insert");
	prepare_write(event->tg_relation);
	return PointerGetDatum(event->tg_trigtuple);
}

/* ----------------------------------------------------------------
 *		Finding the scans and writes of a statement
 * ----------------------------------------------------------------
 */

/* Watch a foreign scan, if it reads partitions of routers. */
static void
watch_scan(ForeignScanState *node)
{
	const ForeignScan *plan = (ForeignScan *) node->ss.ps.plan;
	ShardScan  *scan = palloc0_object(ShardScan);

	for (int i = -1; (i = bms_next_member(plan->fs_relids, i)) >= 0;)
	{
		RangeTblEntry *rte = exec_rt_fetch(i, node->ss.ps.state);
		Oid			router = rte->rtekind == RTE_RELATION ?
			cvg_router_of(rte->relid, rte->relkind) : InvalidOid;

		if (!OidIsValid(router))
			continue;
		scan->routers = lappend(scan->routers, palloc_object(CvgRouter));
		*(CvgRouter *) llast(scan->routers) = cvg_router_get(router);
		scan->user = cvg_scan_user(plan, rte);
	}
	if (scan->routers == NIL)
		return;
	if (!OidIsValid(scan->user))
		scan->user = GetUserId();
	scan->node = node;
	scan->server = plan->fs_server;
	scan->subxact = GetCurrentSubTransactionId();
	scan->original = node->fdwroutine;
	scan->routine = *node->fdwroutine;
	scan->routine.IterateForeignScan = iterate_scan;
	scan->routine.ReScanForeignScan = restart_scan;
	scan->routine.ForeignAsyncRequest = request_row;
	scan->routine.IterateDirectModify = modify_directly;
	node->fdwroutine = &scan->routine;
	link_item(&scans, &scan->item, CurrentMemoryContext);

	/* in parallel mode, we could not send settings later */
	foreach_ptr(CvgRouter, router,
				node->ss.ps.state->es_plannedstmt->parallelModeNeeded ? scan->routers : NIL)
		prepare_access(router, scan->server, scan->user);
}

/* Watch the updates and deletes of a target, if it is a partition of a router. */
static void
watch_target(ResultRelInfo *info)
{
	Relation	rel = info->ri_RelationDesc;
	ShardTarget *target;

	if (info->ri_FdwRoutine == NULL || info->ri_FdwRoutine->ExecForeignUpdate == update_row ||
		!OidIsValid(cvg_router_of(RelationGetRelid(rel), rel->rd_rel->relkind)))
		return;
	target = palloc_object(ShardTarget);
	*target = (ShardTarget) {*info->ri_FdwRoutine, info->ri_FdwRoutine};
	target->routine.ExecForeignUpdate = update_row;
	target->routine.ExecForeignDelete = delete_row;
	info->ri_FdwRoutine = &target->routine;
}

/* Watch a node of a plan, and those below it.  A subplan may be reached more than once. */
static bool
watch_node(PlanState *node, void *context)
{
	if (IsA(node, ForeignScanState) &&
		((ForeignScanState *) node)->fdwroutine->IterateForeignScan != iterate_scan)
		watch_scan((ForeignScanState *) node);
	for (int i = 0; IsA(node, ModifyTableState) && i < ((ModifyTableState *) node)->mt_nrels; i++)
		watch_target(&((ModifyTableState *) node)->resultRelInfo[i]);
	return planstate_tree_walker(node, watch_node, context);
}

void
cvg_router_watch(QueryDesc *query)
{
	MemoryContext old = MemoryContextSwitchTo(query->estate->es_query_cxt);

	(void) watch_node(query->planstate, NULL);
	MemoryContextSwitchTo(old);
}

/* Forget which settings the shards have, since a rollback there may have undone them. */
void
cvg_router_scans_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent)
{
	foreach_ptr(Connection, connection, event == SUBXACT_EVENT_ABORT_SUB ? connections : NIL)
		connection->settings = (Datum) 0;
}

/* Reset the state of this file at the end of a transaction. */
void
cvg_router_scans_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(connections != NIL);
	connections = NIL;
}
