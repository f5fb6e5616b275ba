/*-------------------------------------------------------------------------
 *
 * stop_workers.c
 *	  Commands for which our processes must leave a database, or after which they must be woken.
 *
 * Our processes are the "launcher", one for the server, which starts a "manager" in each database
 * that takes part; the "receivers" that a manager starts, one for each peer, which apply that
 * peer's changes; and the backends that send changes to peers.  src/steps.c calls this file from
 * the utility hook, and at the end of a transaction.
 *
 * DROP DATABASE, ALTER DATABASE RENAME and SET TABLESPACE, and CREATE DATABASE ... TEMPLATE need a
 * database without sessions.  DROP EXTENSION and ALTER EXTENSION UPDATE lock our tables one after
 * the other, and would deadlock with processes of ours that use them in another order.
 *
 * So before such a command we stop our processes: the database's flag manager_wanted is cleared,
 * the manager exits and takes its receivers along, and backends that serve peers exit at their next
 * request.  However the command ends, manager_wanted is set again and the launcher restarts the
 * manager.  Nothing is done for a role that may not run the command, so nobody can disturb
 * another's database.  If our processes have not left in time, the command goes ahead anyway.
 *
 * After CREATE EXTENSION, and ALTER DATABASE or ROLE that changes our settings, we wake the
 * launcher and the manager.  That happens at commit, since they would see nothing before.  After
 * DROP EXTENSION the manager is woken and exits.  This only saves time: the manager also checks
 * every few seconds.
 *
 * All of this needs only shared memory, so it works in databases without the extension.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "commands/dbcommands.h"
#include "commands/defrem.h"
#include "core/base/backoff.h"
#include "node/backend/wait_event.h"
#include "node/shmem.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/report_requests.h"
#include "nodes/parsenodes.h"
#include "replication/serve/smart_stop.h"
#include "steps.h"
#include "storage/ipc.h"
#include "utils/timestamp.h"

/* How long a command waits for our processes to go. */
#define STOP_TIMEOUT_MS		5000

/* Whether to wake the launcher when this transaction commits, and which database's manager. */
static bool wake_pending = false;
static Oid	wake_database = InvalidOid;

/* ----------------------------------------------------------------
 *		Stopping our processes
 * ----------------------------------------------------------------
 */

/* Does the command drop or update this extension? */
static bool
changes_extension(Node *stmt)
{
	if (IsA(stmt, AlterExtensionStmt))
		return strcmp(((AlterExtensionStmt *) stmt)->extname, "pg_converge") == 0;
	return IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_EXTENSION &&
		list_member(((DropStmt *) stmt)->objects, makeString("pg_converge"));
}

/* Return the database that our processes have to leave for a command, or InvalidOid. */
static Oid
database_to_empty(Node *stmt)
{
	const char *name = NULL;

	switch (nodeTag(stmt))
	{
		case T_DropdbStmt:
			name = ((DropdbStmt *) stmt)->dbname;
			break;
		case T_RenameStmt:
			if (((RenameStmt *) stmt)->renameType == OBJECT_DATABASE)
				name = ((RenameStmt *) stmt)->subname;
			break;
		case T_AlterDatabaseStmt:
			foreach_ptr(DefElem, option, ((AlterDatabaseStmt *) stmt)->options)
			{
				if (strcmp(option->defname, "tablespace") == 0)
					name = ((AlterDatabaseStmt *) stmt)->dbname;
			}
			break;
		case T_CreatedbStmt:
			foreach_ptr(DefElem, option, ((CreatedbStmt *) stmt)->options)
			{
				if (strcmp(option->defname, "template") == 0 && option->arg != NULL)
					name = defGetString(option);
			}
			break;
		default:
			return changes_extension(stmt) && superuser() ? MyDatabaseId : InvalidOid;
	}
	return name != NULL ? get_database_oid(name, true) : InvalidOid;
}

/* Tell our processes to leave a database, and wait until they have, or until the timeout. */
static void
stop_processes(Oid dboid)
{
	TimestampTz deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), STOP_TIMEOUT_MS);
	CvgDb	   *db = cvg_db_find(dboid);

	if (db == NULL)
		return;
	cvg_manager_set_wanted(db, false);
	cvg_wake_manager(db);

	/* wake the backends that wait for changes to send, so that they answer and exit */
	cvg_kicks_bump(db);
	cvg_tell_all(db);

	/* end the peers' other sessions, such as those that ask for votes */
	cvg_end_nonstreaming_peers(dboid);
	while ((db = cvg_db_find(dboid)) != NULL && cvg_db_has_processes(db) &&
		   !cvg_has_come(deadline, GetCurrentTimestamp(), STOP_TIMEOUT_MS))
		(void) cvg_wait_latch(20, CVG_WAIT_ATTACH);
}

/* Let the launcher start our processes again in the database whose OID is in arg. */
static void
allow_processes(int code, Datum arg)
{
	CvgDb	   *db = cvg_db_find(DatumGetObjectId(arg));

	if (db != NULL)
		cvg_manager_set_wanted(db, true);
	cvg_wake_launcher();
}

/* Run the command while our processes stay out of a database. */
static void
run_alone(const Oid dboid, CvgUtility *u)
{
	/* the processes must also come back after a FATAL error */
	PG_ENSURE_ERROR_CLEANUP(allow_processes, ObjectIdGetDatum(dboid));
	{
		stop_processes(dboid);
		cvg_utility_go_on(u);
	}
	PG_END_ENSURE_ERROR_CLEANUP(allow_processes, ObjectIdGetDatum(dboid));
	allow_processes(0, ObjectIdGetDatum(dboid));
}

/* ----------------------------------------------------------------
 *		Waking our processes
 * ----------------------------------------------------------------
 */

/* Does this SET or RESET clause affect a setting of ours, or whether a node is read-only? */
static bool
may_change_our_settings(const VariableSetStmt *set)
{
	return set->kind == VAR_RESET_ALL ||
		(set->name != NULL && (pg_strncasecmp(set->name, "converge.", 9) == 0 ||
							   pg_strcasecmp(set->name, "default_transaction_read_only") == 0));
}

/*
 * May the command change which databases take part in replication, or their settings?  If so,
 * *dboid is the database whose manager must be woken.
 */
static bool
needs_wakeup(Node *stmt, Oid *dboid)
{
	*dboid = MyDatabaseId;
	switch (nodeTag(stmt))
	{
		case T_CreateExtensionStmt:
			return strcmp(((CreateExtensionStmt *) stmt)->extname, "pg_converge") == 0;
		case T_AlterExtensionStmt:
		case T_DropStmt:
			return changes_extension(stmt);
		case T_AlterDatabaseSetStmt:
			*dboid = get_database_oid(((AlterDatabaseSetStmt *) stmt)->dbname, true);
			return may_change_our_settings(((AlterDatabaseSetStmt *) stmt)->setstmt);
		case T_AlterRoleSetStmt:
			if (((AlterRoleSetStmt *) stmt)->database != NULL)
				*dboid = get_database_oid(((AlterRoleSetStmt *) stmt)->database, true);
			return may_change_our_settings(((AlterRoleSetStmt *) stmt)->setstmt);
		case T_CreatedbStmt:
			return true;
		default:
			/* ALTER SYSTEM takes effect by SIGHUP, which all processes get */
			return false;
	}
}

/*
 * Wake the launcher and a manager, if the transaction has committed a command that concerns them.
 * After PREPARE TRANSACTION, the session's next commit does so.
 */
void
cvg_wake_workers_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(wake_pending);
	if (wake_pending && end == CVG_COMMITTED)
	{
		CvgDb	   *db = cvg_db_find(wake_database);

		cvg_wake_launcher();
		if (OidIsValid(wake_database) && db != NULL)
		{
			/* let the manager know that settings have changed */
			cvg_orders_give(db);
			cvg_wake_manager(db);
		}
	}
	if (end != CVG_PREPARED)
		wake_pending = false;
}

/*
 * Run a statement, with our processes stopped if they would be in its way, and remember whether
 * they must be woken at commit.  A utility hook step.
 */
void
cvg_stop_workers_utility(CvgUtility *u)
{
	bool		can_check = cvg_shared != NULL && IsTransactionState();
	Oid			empty = can_check ? database_to_empty(u->statement->utilityStmt) : InvalidOid;
	Oid			dboid;

	if (can_check && needs_wakeup(u->statement->utilityStmt, &dboid))
	{
		wake_pending = true;
		cvg_arm(CVG_ON_PEERS);
		wake_database = dboid;
	}
	if (OidIsValid(empty) && cvg_db_find(empty) != NULL &&
		cvg_database_ownercheck(empty, GetUserId()))
		run_alone(empty, u);
	else
		cvg_utility_go_on(u);
}
