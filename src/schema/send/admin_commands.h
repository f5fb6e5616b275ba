/*-------------------------------------------------------------------------
 *
 * admin_commands.h
 *	  Replicating a superuser's commands as those of ordinary roles, or refusing them.
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_ADMIN_COMMANDS_H
#define CVG_SCHEMA_SEND_ADMIN_COMMANDS_H

#include "node/compat.h"

/*
 * Is the statement a superuser's refresh or change of privileges or owners, on a node that has
 * other nodes and where converge.accept_superuser_ddl is off?
 */
extern bool cvg_is_admin_command(Node *stmt);

/*
 * Send commands of ordinary roles that have the same effect as the statement; ERROR if there are
 * none.  Call it before the statement runs.  Returns why the statement changes some object on this
 * node only, or an empty string.
 */
extern const char *cvg_send_admin_command(Node *stmt, const char *text);

/* ERROR if a REFRESH that stays on this node would change a view of the application. */
extern void cvg_check_local_refresh(Node *stmt);

/*
 * For a superuser's statement that stays on this node, and changes these objects (ObjectAddress *):
 * return the description of one for which it has to be refused.  Returns "" if the commit decides
 * that (unchanged_objects.h), and NULL if it changes nothing of the application on other nodes.
 */
extern const char *cvg_changes_application(Node *stmt, List *objects);

/*
 * Remember objects (ObjectAddress *) that a superuser has created on this node only, so that the
 * session may go on to change their privileges and owners here.
 */
extern void cvg_admin_made_locally(List *created);

#endif							/* CVG_SCHEMA_SEND_ADMIN_COMMANDS_H */
