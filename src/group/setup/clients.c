/*-------------------------------------------------------------------------
 *
 * clients.c
 *	  Keeping clients off a database that is no member: converge.require_membership.
 *
 * A driver with a list of hosts passes over a session that is read-only, whereas libpq gives up
 * after most errors.  So a session that asks for a member starts read-only on any other database,
 * and stays so until that is a member.
 *
 * Other sessions that ask have come through a proxy, or were open when the node ceased to be a
 * member.  They are ended when they use a table, or commit a write.  After a mere error, a pool
 * would keep the connection.
 *
 * Sessions that do not ask run none of this.  But they too get no answer from the tables of a
 * joining node, which are incomplete, and can commit no write on a removed one.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/table.h"
#include "access/transam.h"
#include "access/xact.h"
#include "access/xlog.h"
#include "catalog/namespace.h"
#include "catalog/pg_database.h"
#include "group/setup/clients.h"
#include "group/setup/setup.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/copy_positions.h"
#include "node/catalog/refusals.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/sql/db_settings.h"
#include "node/sql/internal_schema.h"
#include "replication/reports/db_state.h"
#include "steps.h"
#include "storage/ipc.h"
#include "storage/log/xactlog.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/guc.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

#define SETTING "converge.require_membership"

static bool is_required = false;

/* Has the setting been turned on since the last commit? */
static bool is_newly_required = false;

/* Have we turned on default_transaction_read_only? */
static bool is_held_read_only = false;

/* Is it to stay on, because the session asks for the leader? */
static bool is_held_for_leader = false;

/* The priority with which we have done so. */
static GucSource hold_source = PGC_S_DEFAULT;

/* Arm our steps while the setting is on in a client's session. */
static void
assign_setting(bool on, void *extra)
{
	is_newly_required = on && (is_newly_required || !is_required);
	if (on)
		cvg_arm_lastingly(CVG_ON_MEMBERSHIP);
	else if (!is_held_read_only)
		cvg_disarm(CVG_ON_MEMBERSHIP);
}

void
cvg_clients_define(void)
{
	DefineCustomBoolVariable(SETTING,
							 "Keeps the session from using a database that is not a member of a "
							 "group.", NULL, &is_required, false, PGC_USERSET, 0,
							 NULL, assign_setting, NULL);
}

/* Is this the session of a client that asks for a member? */
static bool
asks(void)
{
	return is_required && MyBackendType == B_BACKEND && OidIsValid(MyDatabaseId);
}

/*
 * May a session that asks use a database in this state?  A value for the whole server or database
 * spares those who are needed to make it a member.  The login counts, because a restore or a
 * function may switch roles.
 */
static bool
may_use(CvgDbState state)
{
	Oid			login = GetAuthenticatedUserId();

	return state == CVG_DB_MEMBER || state == CVG_DB_STANDBY ||
		(cvg_find_option(SETTING)->source <= PGC_S_DATABASE &&
		 (superuser_arg(login) || cvg_is_peer_role(login)));
}

/* End the session unless it may use a database in this state. */
static void
check_state(CvgDbState state)
{
	if (!may_use(state))
		ereport(FATAL,
				(errcode(ERRCODE_CANNOT_CONNECT_NOW),
				 errmsg("terminating connection because this database is not a member of a group"),
				 errdetail("Its state is \"%s\", and %s is on.", cvg_db_state_name(state), SETTING),
				 errhint("Connect to another node.")));
}

/* Set default_transaction_read_only as a default, so that it outlasts ROLLBACK and RESET. */
static void
hold_read_only(bool hold)
{
	SetConfigOption("default_transaction_read_only", hold ? "on" : "off", PGC_USERSET,
					hold_source);
	is_held_read_only = hold;
}

/* Make a new session read-only, with the lowest priority that works, so that reloads reach it. */
static void
hold_session(void)
{
	if (!DefaultXactReadOnly && hold_source != PGC_S_DEFAULT)
		hold_read_only(true);
	while (!DefaultXactReadOnly && hold_source < PGC_S_CLIENT)
	{
		hold_source++;
		hold_read_only(true);
	}
}

/*
 * At the first statement of a transaction block, give that the mode which it would have without us.
 * The database may be a member by now, but to find out would take a snapshot too early.  If it is
 * none, a write ends the session.
 */
void
cvg_client_release_transaction(void)
{
	static TimestampTz released = 0;
	TimestampTz start = GetCurrentTransactionStartTimestamp();

	if (!is_held_read_only || start == released || RecoveryInProgress() ||
		(IsTransactionBlock() && start != GetCurrentStatementStartTimestamp()))
		return;
	released = start;
	hold_read_only(false);
	XactReadOnly = DefaultXactReadOnly;
	hold_read_only(true);
}

/* Let a session write that we have made read-only, if the reason has gone. */
static void
release_session(void)
{
	if (!is_held_read_only || is_held_for_leader || IsInParallelMode() ||
		(asks() && !may_use(cvg_db_state())))
		return;
	hold_read_only(false);
	if (!IsTransactionBlock() && !RecoveryInProgress())
		XactReadOnly = DefaultXactReadOnly;
}

void
cvg_client_hold(bool hold)
{
	is_held_for_leader = hold;
	if (hold)
	{
		cvg_arm_lastingly(CVG_ON_MEMBERSHIP);
		hold_session();
		return;
	}
	if (IsTransactionBlock())
		cvg_client_release_transaction();
	release_session();
	if (!is_required && !is_held_read_only)
		cvg_disarm(CVG_ON_MEMBERSHIP);
}

bool
cvg_is_application_relation(Oid relid)
{
	Oid			schema = relid >= FirstNormalObjectId ? get_rel_namespace(relid) : InvalidOid;

	return OidIsValid(schema) && !isTempNamespace(schema) && !cvg_is_own_schema(schema);
}

/* Does a plan use such a relation? */
static bool
uses_application_table(const PlannedStmt *plan)
{
	foreach_oid(relid, plan->relationOids)
	{
		if (cvg_is_application_relation(relid))
			return true;
	}
	return false;
}

/* Is this node joining its group, or loading its first rows by converge.join()? */
static bool
is_joining(void)
{
	return cvg_own_state() == CVG_NODE_JOINING || cvg_copy_fills_tables();
}

/*
 * On a joining node, raise an error if a relation has rows of the application.  Those who are
 * needed to make the node a member are spared, which pg_dump is not.
 */
static void
check_joined(Oid relid)
{
	Oid			login = GetSessionUserId();
	char		kind = cvg_is_application_relation(relid) ? get_rel_relkind(relid) : '\0';

	if ((kind == RELKIND_RELATION || kind == RELKIND_PARTITIONED_TABLE ||
		 kind == RELKIND_MATVIEW) &&
		!cvg_is_worker() && !InSecurityRestrictedOperation() &&
		(strcmp(application_name, "pg_dump") == 0 ||
		 (!superuser_arg(login) && !cvg_is_peer_role(login))))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot read \"%s\" on node \"%s\" before it has joined its group",
						get_rel_name(relid), cvg_node_name),
				 errdetail("Its rows may be incomplete."),
				 errhint("Use another node until converge.ready() is true here.")));
}

/* Refuse a query on the tables of a joining node. */
void
cvg_joining_executor_start(CvgExecution *e)
{
	foreach_oid(relid, e->query->plannedstmt->relationOids)
	{
		/* a query on the server's own views must not wait for a lock on the roster */
		if (relid >= FirstNormalObjectId && unlikely(is_joining()) &&
			(e->eflags & EXEC_FLAG_EXPLAIN_ONLY) == 0)
			check_joined(relid);
	}
	cvg_executor_go_on(e);
}

/* Check the state before a query on the application's tables, which cvg_db_state() never runs. */
void
cvg_clients_executor_start(CvgExecution *e)
{
	CVG_ASSERT_ARMED(is_required);
	if (asks() && !IsInParallelMode() && uses_application_table(e->query->plannedstmt))
	{
		cvg_db_settings_follow();
		check_state(cvg_db_state());
		if (IsTransactionBlock())
			cvg_client_release_transaction();
		release_session();
	}
	cvg_executor_go_on(e);
}

/* Check the state before COPY, which needs no plan, and release the session before DDL. */
void
cvg_clients_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;

	if (asks() && IsA(stmt, CopyStmt) && ((CopyStmt *) stmt)->relation != NULL)
		check_state(cvg_db_state());
	if (IsA(stmt, CopyStmt) && ((CopyStmt *) stmt)->relation != NULL && is_joining())
		check_joined(RangeVarGetRelid(((CopyStmt *) stmt)->relation, NoLock, true));
	if (IsA(stmt, TransactionStmt) || (IsTransactionBlock() && !IsA(stmt, VariableShowStmt)))
		cvg_client_release_transaction();

	/* reading the state may take a snapshot, which SET TRANSACTION and LOCK have to precede */
	if (is_held_read_only && ActiveSnapshotSet())
		release_session();
	cvg_utility_go_on(u);
}

/*
 * Check the state at the end of a login, of a write, and of the SET with which a pooler opens a
 * connection.  The server reports default_transaction_read_only right after the login.
 */
void
cvg_clients_before_commit(void)
{
	bool		is_new = is_newly_required;
	CvgDbState	state;

	CVG_ASSERT_ARMED(is_required || is_held_read_only);
	is_newly_required = false;
	if (proc_exit_inprogress)
		return;
	release_session();
	if (!asks() || !(is_new || !IsNormalProcessingMode() ||
					 TransactionIdIsValid(GetTopTransactionIdIfAny())))
		return;
	AcceptInvalidationMessages();
	cvg_db_settings_follow();
	state = cvg_db_state();
	if (!IsNormalProcessingMode())
	{
		if (!may_use(state))
			hold_session();
	}
	else if (state != CVG_DB_LEAVING || !cvg_xactlog_has_begun())	/* a leave waits for those */
		check_state(state);
}

/* Refuse to commit a user's replicated write on a removed node. */
void
cvg_removal_before_commit(void)
{
	CVG_ASSERT_ARMED(cvg_xactlog_pending());
	if (!cvg_is_worker() && cvg_xactlog_pending() && cvg_is_removed())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot write on node \"%s\" because it was removed from its group",
						cvg_node_name),
				 errdetail("The changes would reach no member."),
				 errhint("Write on another node. To use this database by itself, run SELECT "
						 "converge.detach_copy();")));
}

/* Do the "options" of a connection turn a setting on?  The server has not parsed them yet. */
static bool
options_ask(const char *options, const char *setting)
{
	char	  **words = palloc_array(char *, strlen(options) + 1);
	int			n = 0;
	bool		on = false;

	pg_split_opts(words, &n, options);
	for (int i = 0; i < n; i++)
	{
		bool		has_switch = strncmp(words[i], "-c", 2) == 0 || strncmp(words[i], "--", 2) == 0;
		char	   *value = strchr(words[i], '=');

		if (value == NULL)
			continue;
		*value++ = '\0';
		for (char *dash = strchr(words[i], '-'); dash != NULL; dash = strchr(dash, '-'))
			*dash = '_';
		if (pg_strcasecmp(words[i] + (has_switch ? 2 : 0), setting) == 0)
			(void) parse_bool(value, &on);
	}
	return on;
}

/* Does this server have such a database?  During a login, indexes may not be usable yet. */
static bool
database_exists(const char *name)
{
	Relation	rel = table_open(DatabaseRelationId, AccessShareLock);
	ScanKeyData key;
	SysScanDesc scan;
	bool		found;

	ScanKeyInit(&key, Anum_pg_database_datname, BTEqualStrategyNumber, F_NAMEEQ,
				CStringGetDatum(name));
	scan = systable_beginscan(rel, InvalidOid, false, NULL, 1, &key);
	found = HeapTupleIsValid(systable_getnext(scan));
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
	return found;
}

/*
 * Send a client that asks on to its next host if the database is missing, as during a rebuild.
 * libpq does that only for this SQLSTATE, and only before it hears that it is authenticated.
 */
void
cvg_clients_authenticated(const char *database, const char *options)
{
	if (options != NULL && MyBackendType == B_BACKEND &&
		(options_ask(options, SETTING) || options_ask(options, CVG_REQUIRE_LEADER)) &&
		!database_exists(database))
		ereport(FATAL,
				(errcode(ERRCODE_CANNOT_CONNECT_NOW),
				 errmsg("database \"%s\" does not exist", database),
				 errhint("Connect to another node.")));
}
