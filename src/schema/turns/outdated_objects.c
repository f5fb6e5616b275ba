/*-------------------------------------------------------------------------
 *
 * outdated_ddl.c
 *	  Refusing DDL on a node whose SQL objects are outdated.  A step of the utility hook.
 *
 * Our other hooks and our event triggers stand aside there (node/catalog/sql_objects.h).  So a
 * command would not be sent, a new table not be replicated, and a change not be in the history.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "commands/extension.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/sql_objects.h"
#include "schema/turns/statement_claims.h"
#include "steps.h"
#include "tcop/utility.h"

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
	Node	   *stmt = u->statement->utilityStmt;

	if (u->context != PROCESS_UTILITY_SUBCOMMAND && !creating_extension && is_ddl(stmt) &&
		!cvg_extension_exists() && cvg_objects_are_outdated() && cvg_has_been_node() &&
		!cvg_command_is_private(stmt))
		cvg_check_objects();
	cvg_utility_go_on(u);
}
