/*-------------------------------------------------------------------------
 *
 * sessions.c
 *	  What forming a group means for ordinary sessions: our steps in the hooks (src/steps.c).
 *
 * - They pick up, without reconnecting, the settings of the database that create_group() and its
 *   like have stored (node/sql/db_settings.c).
 * - While join_group() runs, the tables are not replicated yet, so their triggers cannot refuse
 *   writes.  We refuse them here, and also those of a node that lacks its own past
 *   (group/members/old_name.h).
 * - An empty database that converge.auto_join has not yet made a member takes no tables.  Other
 *   nodes rely on its answer that it has none, and the group's schema is to be loaded into it.
 *   A restore is the exception (restoring.c).
 * - The role as which peers log in may lock any table in ACCESS SHARE mode.  That is all that
 *   pg_dump needs for the schema, and it does not let the role read anything.  Views are locked
 *   along with the first table.
 * - A session that restores the schema of a node without its data is noticed, because that schema
 *   may already include replicated DDL commands that are still to arrive
 *   (node/catalog/dumped_schema.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/heapam.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "access/transam.h"
#include "access/xact.h"
#include "catalog/namespace.h"
#include "catalog/pg_authid.h"
#include "catalog/pg_type.h"
#include "commands/extension.h"
#include "group/members/old_name.h"
#include "group/setup/auto_join.h"
#include "group/setup/restoring.h"
#include "group/setup/setup.h"
#include "node/catalog/dumped_schema.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/callers.h"
#include "node/sql/db_settings.h"
#include "node/sql/internal_schema.h"
#include "replication/capture/capture.h"
#include "schema/send/superuser_objects.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "utils/builtins.h"
#include "utils/guc.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/*
 * Raise an error if a relation is a permanent table of the application, and this node refuses
 * writes.
 */
static void
check_write(Oid relid)
{
	if (relid < FirstNormalObjectId || get_rel_persistence(relid) == RELPERSISTENCE_TEMP ||
		get_rel_namespace(relid) == get_namespace_oid(CVG_SCHEMA, true))
		return;
	cvg_check_takes_writes(NULL);
	cvg_check_own_past(relid);
}

/*
 * May this process be unable to write, because the node is joining or waits for its own past?
 * Background workers can write, since ours fill the tables.
 */
static bool
may_refuse_writes(void)
{
	CvgNodeState state = MyBackendType != B_BG_WORKER ? cvg_own_state() : CVG_NODE_ACTIVE;

	return state == CVG_NODE_JOINING || (state == CVG_NODE_UNLISTED && cvg_own_past_is_awaited());
}

/* Pick up new settings of the database, and refuse a write on a node that takes none. */
void
cvg_group_executor_start(CvgExecution *e)
{
	const PlannedStmt *plan = e->query->plannedstmt;

	CVG_ASSERT_ARMED(cvg_plan_writes(plan));
	if (MyBackendType != B_BG_WORKER)
		cvg_db_settings_follow();
	if (cvg_plan_writes(plan) &&
		(e->eflags & EXEC_FLAG_EXPLAIN_ONLY) == 0 && may_refuse_writes())
	{
		foreach_node(RangeTblEntry, rte, plan->rtable)
		{
			if (rte->rtekind == RTE_RELATION && rte->rellockmode == RowExclusiveLock)
				check_write(rte->relid);
		}
	}
	cvg_executor_go_on(e);
}

/* Is a relation that is about to be created a temporary one? */
static bool
is_temporary(const RangeVar *name)
{
	return name->relpersistence == RELPERSISTENCE_TEMP ||
		(name->schemaname != NULL && strcmp(name->schemaname, "pg_temp") == 0);
}

/* Does a statement create a table, or something else that a migration would begin with? */
static bool
creates_schema_object(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_CreateStmt:
			return !is_temporary(((CreateStmt *) stmt)->relation);
		case T_CreateTableAsStmt:
			return !is_temporary(((CreateTableAsStmt *) stmt)->into->rel);
		case T_CreateSeqStmt:
			return !is_temporary(((CreateSeqStmt *) stmt)->sequence);
		case T_ViewStmt:
			return !is_temporary(((ViewStmt *) stmt)->view);
		case T_CompositeTypeStmt:
		case T_CreateDomainStmt:
		case T_CreateEnumStmt:
		case T_CreateFunctionStmt:
		case T_CreateRangeStmt:
			return true;
		default:
			return false;
	}
}

/* Has this transaction created the extension?  Then no other node has had an answer from us. */
static bool
extension_is_new(void)
{
	HeapTuple	node = SearchSysCacheCopy1(RELOID, ObjectIdGetDatum(cvg_node_table()));

	return HeapTupleIsValid(node) &&
		TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(node->t_data));
}

/*
 * Does a statement replace a superuser's function that no table uses, as an operator's script does?
 * Tell the user if so.  It is not known yet which tables are replicated.
 */
static bool
replaces_unused_function(const Node *stmt)
{
	ObjectAddress *function = superuser() ? cvg_replaced_function(stmt) : NULL;
	List	   *tables = NIL;

	if (function == NULL || !cvg_is_for_administration(function))
		return false;
	foreach_ptr(CvgColumnText, row,
				cvg_own_state() != CVG_NODE_JOINING ? NIL :
				cvg_trusted_rows("SELECT oid FROM pg_class WHERE relkind IN ('r', 'p')", ""))
		tables = lappend_oid(tables, atooid(row[0]));
	if (OidIsValid(cvg_table_that_uses(function, tables)))
		return false;
	ereport(NOTICE,
			(errmsg("command was run on this node only"),
			 errdetail("%s", cvg_describe_administration(function))));
	return true;
}

/*
 * Raise an error if this database is to join a group by converge.auto_join, and has no schema of
 * its own.
 */
static void
check_takes_tables(const Node *stmt)
{
	CvgJoinStatus *status = cvg_extension_exists() && !extension_is_new() ?
		cvg_auto_join_status() : NULL;

	if (status == NULL ||
		(cvg_has_user_tables() &&
		 (cvg_own_state() != CVG_NODE_JOINING || cvg_schema_drop_script() == NULL)) ||
		replaces_unused_function(stmt))
		return;
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot run %s before this database has joined its group",
					GetCommandTagName(CreateCommandTag(unconstify(Node *, stmt)))),
			 errdetail("It has converge.auto_join, whose state is: %s.", status->finding),
			 errhint("Wait until converge.ready() is true, or see converge.check(). To create the "
					 "group from a dump, load that outside a transaction block.")));
}

bool
cvg_is_peer_role(Oid role)
{
	Oid			argtypes[1] = {BYTEAOID};
	Oid			hello;

	if (superuser_arg(role) || !cvg_extension_exists())
		return false;
	hello = GetSysCacheOid3(PROCNAMEARGSNSP, Anum_pg_proc_oid, CStringGetDatum("hello"),
							PointerGetDatum(buildoidvector(argtypes, 1)),
							ObjectIdGetDatum(get_namespace_oid(CVG_SCHEMA, false)));
	return OidIsValid(hello) && cvg_function_aclcheck(hello, role) == ACLCHECK_OK;
}

/* Is a statement, which may be NULL, a LOCK TABLE ... IN ACCESS SHARE MODE, as pg_dump runs? */
static bool
is_share_lock(Node *stmt)
{
	return stmt != NULL && IsA(stmt, LockStmt) && ((LockStmt *) stmt)->mode == AccessShareLock;
}

/*
 * Keep the locks of a peer's pg_dump out of pg_stat_statements, where each table would take an
 * entry.
 */
void
cvg_group_analyzed(ParseState *pstate, Query *query)
{
	if (is_share_lock(query->utilityStmt) && cvg_is_peer_role(GetUserId()))
		query->queryId = 0;
}

/* Run LOCK TABLE without checking privileges.  An error restores the user, too. */
static void
lock_for_peer(CvgUtility *u)
{
	Oid			user;
	int			security;

	GetUserIdAndSecContext(&user, &security);
	SetUserIdAndSecContext(BOOTSTRAP_SUPERUSERID, security | SECURITY_LOCAL_USERID_CHANGE);
	cvg_utility_go_on(u);
	SetUserIdAndSecContext(user, security);
}

/*
 * Is this session the pg_dump of a joining node that logs in as a superuser?  Only its application
 * name tells it from a superuser's other sessions.
 */
static bool
is_superuser_dump_for_join(void)
{
	return superuser() && strcmp(application_name, CVG_DUMP_APPLICATION) == 0;
}

/*
 * Lock the users' views, materialized views and foreign tables in ACCESS SHARE mode, unless this
 * transaction has done so already.
 *
 * pg_dump limits its waits only while it locks tables.  It would wait for these relations later,
 * when it reads their definitions, and could then deadlock with a migration that wants a table.
 */
static void
lock_other_dumped_relations(void)
{
	static TimestampTz last_transaction = 0;
	Relation	catalog;
	TableScanDesc scan;
	List	   *relids = NIL;
	HeapTuple	tuple;

	if (last_transaction == GetCurrentTransactionStartTimestamp())
		return;
	last_transaction = GetCurrentTransactionStartTimestamp();

	catalog = table_open(RelationRelationId, AccessShareLock);
	scan = table_beginscan_catalog(catalog, 0, NULL);
	while ((tuple = heap_getnext(scan, ForwardScanDirection)) != NULL)
	{
		Form_pg_class form = (Form_pg_class) GETSTRUCT(tuple);

		if (form->oid >= FirstNormalObjectId && form->relpersistence != RELPERSISTENCE_TEMP &&
			(form->relkind == RELKIND_VIEW || form->relkind == RELKIND_MATVIEW ||
			 form->relkind == RELKIND_FOREIGN_TABLE) && !cvg_is_own_schema(form->relnamespace))
			relids = lappend_oid(relids, form->oid);
	}
	table_endscan(scan);
	table_close(catalog, AccessShareLock);
	foreach_oid(relid, relids)
		LockRelationOid(relid, AccessShareLock);
}

/*
 * Does this statement show that the session is restoring a node's schema without its data?  Only a
 * dump has a statement that creates our trigger, and a full dump has filled our tables before.
 * Call for every utility statement, so that such a COPY is noticed.
 */
static bool
restores_schema_alone(const CvgUtility *u)
{
	static bool restores_data = false;
	Node	   *stmt = u->statement->utilityStmt;

	if (u->context != PROCESS_UTILITY_TOPLEVEL || IsBinaryUpgrade)
		return false;
	if (IsA(stmt, CopyStmt) && ((CopyStmt *) stmt)->is_from)
	{
		const char *schema = ((CopyStmt *) stmt)->relation->schemaname;

		restores_data |= schema != NULL && strcmp(schema, CVG_SCHEMA) == 0;
	}
	return !restores_data && IsA(stmt, CreateTrigStmt) &&
		strcmp(((CreateTrigStmt *) stmt)->trigname, CVG_TRIGGER_CAPTURE) == 0;
}

/*
 * Pick up new settings, refuse COPY FROM and new tables before a join has ended, let a peer's
 * pg_dump lock tables, and record the restore of a schema.
 */
void
cvg_group_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	bool		restoring = restores_schema_alone(u);
	bool		share_lock = is_share_lock(stmt);
	bool		for_peer;

	if (MyBackendType != B_BG_WORKER)
		cvg_db_settings_follow();
	if (IsA(stmt, CopyStmt) && ((CopyStmt *) stmt)->is_from && may_refuse_writes())
		check_write(RangeVarGetRelid(((CopyStmt *) stmt)->relation, NoLock, false));
	if (cvg_auto_join && MyBackendType != B_BG_WORKER && !creating_extension &&
		creates_schema_object(stmt) && !cvg_restores_candidate())
		check_takes_tables(stmt);
	for_peer = share_lock && cvg_is_peer_role(GetUserId()) && !cvg_caller_is_shut_out();
	if (for_peer || (share_lock && is_superuser_dump_for_join()))
		lock_other_dumped_relations();
	if (for_peer)
		lock_for_peer(u);
	else
		cvg_utility_go_on(u);
	if (restoring && cvg_extension_exists())
		cvg_schema_note_restore();
}
