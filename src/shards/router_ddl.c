/*-------------------------------------------------------------------------
 *
 * router_ddl.c
 *	  Refusing the commands that routers could not follow, or would undo.
 *
 * Routers are made like their tables at commit (router_tables.c), where it is too late to refuse a
 * command.  So we look at what that update would do, before and after a command.  The command is
 * refused if, because of it, the update would
 *
 *	- drop a router or a column that a view depends on, on this node or on a peer; or
 *	- change a router that the command itself has changed.
 *
 * Commands of other nodes are never refused, since that would stop replication.  Nor are those in
 * the script of an extension: in the middle of our own, only some of the views here exist.
 *
 * A router is made with a superuser's rights, so this file also sees to it that not everybody can
 * make a table a sharded one.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "commands/extension.h"
#include "node/backend/scope.h"
#include "node/catalog/meta.h"
#include "node/sql/sql.h"
#include "parser/parse_func.h"
#include "schema/run/run_command.h"
#include "schema/send/peer_objects.h"
#include "shards/map.h"
#include "shards/router.h"
#include "steps.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* What the update would do.  The first column of each query identifies a row. */
#define COMMANDS_QUERY \
	"SELECT c.command, r.router::text, r.\"table\"::text" \
	" FROM converge_internal.routers r, converge_internal.router_changes(r) c" \
	" WHERE r.router IS NOT NULL"
#define DROPS_QUERY \
	"SELECT pg_describe_object('pg_class'::regclass, d.router, d.attnum), d.router::oid," \
	" d.attnum, (SELECT min(u.\"user\") FROM converge_internal.router_users u" \
	"   WHERE u.router = d.router AND d.attnum IN (0, u.attnum))" \
	" FROM converge_internal.router_drops d"

/* Run one of these queries so that it sees all that is committed, and what we have done. */
static List *
pending(const char *query)
{
	List	   *rows;

	CommandCounterIncrement();
	PushActiveSnapshot(GetLatestSnapshot());
	rows = cvg_trusted_rows(query, "");
	PopActiveSnapshot();
	return rows;
}

/* Run a command, and return the rows that it has added to the result of one of these queries. */
static List *
run_and_compare(CvgUtility *u, const char *query)
{
	List	   *before = pending(query);
	List	   *added = NIL;

	cvg_utility_go_on(u);
	foreach_ptr(CvgColumnText, row, pending(query))
	{
		bool		is_new = true;

		foreach_ptr(CvgColumnText, old, before)
			is_new &= strcmp(old[0], row[0]) != 0;
		if (is_new)
			added = lappend(added, row);
	}
	return added;
}

/* Run a command on a router, and raise an error if the next update would undo it. */
static void
run_on_router(CvgUtility *u)
{
	foreach_ptr(CvgColumnText, row, run_and_compare(u, COMMANDS_QUERY))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot make router %s differ from its table", row[1]),
				 errdetail("A router has the columns, owner and privileges of its table."),
				 errhint("Run the command on table %s in each shard.", row[2] ? row[2] : row[1])));
}

/* Run a migration, and raise an error if a view would keep a router from following it. */
static void
run_migration(CvgUtility *u)
{
	foreach_ptr(CvgColumnText, row, run_and_compare(u, DROPS_QUERY))
	{
		ObjectAddress dropped = {RelationRelationId, atooid(row[1]), pg_strtoint32(row[2])};
		const char *peer = row[3] != NULL ? NULL :
			cvg_peers_can(CVG_CAN_DROP_FROM_ROUTER, &dropped)->missing_on;

		if (row[3] != NULL || peer != NULL)
			ereport(ERROR,
					(errcode(ERRCODE_DEPENDENT_OBJECTS_STILL_EXIST),
					 errmsg("router \"%s\" cannot follow this command",
							get_rel_name(dropped.objectId)),
					 peer == NULL ? errdetail("%s depends on %s.", row[3], row[0]) :
					 errdetail("On node \"%s\", other objects depend on %s.", peer, row[0]),
					 errhint("Drop what depends on the router, and create it again after the "
							 "migration.")));
	}
}

/* Is this the name of a router, or of one of its partitions? */
static bool
is_router_name(const RangeVar *name)
{
	Oid			relid = name != NULL ? RangeVarGetRelid(name, NoLock, true) : InvalidOid;

	return OidIsValid(relid) && OidIsValid(cvg_router_of(relid, get_rel_relkind(relid)));
}

/* May a command change the columns, the owner or the privileges of a router? */
static bool
is_about_router(const Node *stmt)
{
	const GrantStmt *grant = (const GrantStmt *) stmt;

	if (IsA(stmt, AlterTableStmt))
		return is_router_name(((const AlterTableStmt *) stmt)->relation);
	if (IsA(stmt, RenameStmt))
		return is_router_name(((const RenameStmt *) stmt)->relation);
	if (!IsA(stmt, GrantStmt) || grant->objtype != OBJECT_TABLE)
		return false;
	foreach_ptr(Node, object, grant->objects)
	{
		if (grant->targtype == ACL_TARGET_OBJECT ? is_router_name((RangeVar *) object) :
			strncmp(strVal(object), "router", strlen("router")) == 0)
			return true;
	}
	return false;
}

/*
 * Raise an error if a trigger would make a table a sharded one, unless the user is a superuser or
 * the role as which a superuser's converge.shard_table() logs in to each node.
 */
static void
check_new_trigger(const CreateTrigStmt *stmt)
{
	Oid			no_arguments = InvalidOid;
	Oid			function;

	if (superuser() || strcmp(strVal(llast(stmt->funcname)), "guard_shard") != 0)
		return;
	function = LookupFuncName(stmt->funcname, 0, &no_arguments, true);
	if (OidIsValid(function) && cvg_is_own_schema(get_func_namespace(function)) &&
		cvg_trusted_sql("SELECT FROM pg_namespace WHERE nspname = '" CVG_SHARD_SCHEMA "'"
						" AND pg_has_role($1, nspowner, 'USAGE')", "o", GetUserId()) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("permission denied to shard table \"%s\"", stmt->relation->relname),
				 errhint("A superuser can call converge.shard_table().")));
}

/* Run a command, unless it is one that this file refuses. */
void
cvg_router_ddl_utility(CvgUtility *u)
{
	const Node *stmt = u->statement->utilityStmt;

	if (IsA(stmt, CreateTrigStmt))
		check_new_trigger((const CreateTrigStmt *) stmt);
	if (IsA(stmt, CreateTrigStmt) || !cvg_may_change_sharded_table(stmt) ||
		MyBackendType != B_BACKEND || u->context == PROCESS_UTILITY_SUBCOMMAND ||
		cvg_is_suspended(CVG_DDL_TRACKING) || cvg_command_is_foreign() || creating_extension ||
		!cvg_shards_are_tended())
		cvg_utility_go_on(u);
	else if (is_about_router(stmt))
		run_on_router(u);
	else
		run_migration(u);
}
