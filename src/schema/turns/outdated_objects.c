/*-------------------------------------------------------------------------
 *
 * outdated_objects.c
 *	  Refusing DDL, and calls of our functions, on a node whose SQL objects are outdated.
 *
 * Our other hooks and our event triggers stand aside there (node/catalog/sql_objects.h).  So a
 * command would not be sent, a new table not be replicated, and a change not be in the history.
 * Our functions would take the node for a database that is none, and might set it up anew.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_proc.h"
#include "commands/extension.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/sql_objects.h"
#include "node/sql/internal_schema.h"
#include "schema/send/send_command.h"
#include "schema/turns/statement_claims.h"
#include "steps.h"
#include "tcop/utility.h"
#include "utils/lsyscache.h"

/* Is this a node with outdated objects, outside of the script that updates them? */
static bool
awaits_update(void)
{
	return !creating_extension && !cvg_extension_exists() && cvg_objects_are_outdated() &&
		cvg_has_been_node();
}

/* Does a statement define objects of this database, other than by updating an extension? */
static bool
is_ddl(Node *stmt)
{
	return command_tag_event_trigger_ok(CreateCommandTag(stmt)) && !IsA(stmt, ReindexStmt) &&
		!IsA(stmt, AlterExtensionStmt);
}

/* Run a statement, unless it is DDL that would have needed our hooks. */
void
cvg_outdated_utility(CvgUtility *u)
{
	Node	   *stmt = cvg_effective_statement(u->statement->utilityStmt);

	if (u->context != PROCESS_UTILITY_SUBCOMMAND && is_ddl(stmt) && awaits_update() &&
		!cvg_command_is_private(stmt))
		cvg_check_objects();
	cvg_utility_go_on(u);
}

/*
 * Step before the call of a function: refuse those of ours that may change something, which are
 * volatile and not for parallel workers.  pg_dump is read-only, and converge.ready() says no.
 */
void
cvg_outdated_object_access(ObjectAccessType access, Oid classid, Oid function, int subid, void *arg)
{
	if (function >= FirstNormalObjectId && !XactReadOnly && !cvg_extension_exists() &&
		cvg_is_own_schema(get_func_namespace(function)) && awaits_update() &&
		func_volatile(function) == PROVOLATILE_VOLATILE &&
		func_parallel(function) == PROPARALLEL_UNSAFE &&
		strcmp(get_func_name(function), "ready") != 0)
		cvg_check_objects();
}
