/*-------------------------------------------------------------------------
 *
 * admin_commands.h
 *	  Replicating a superuser's changes of privileges and owners as commands of ordinary roles.
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_ADMIN_COMMANDS_H
#define CVG_SCHEMA_SEND_ADMIN_COMMANDS_H

#include "node/compat.h"

/*
 * Is the statement a change of privileges or owners by a superuser, on a node that has other nodes
 * and where converge.accept_superuser_ddl is off?
 */
extern bool cvg_is_admin_command(Node *stmt);

/*
 * Send commands of ordinary roles that have the same effect as the statement; ERROR if there are
 * none.  Call it before the statement runs.  Returns why the statement changes some object on this
 * node only, or an empty string.
 */
extern const char *cvg_send_admin_command(Node *stmt, const char *text);

/*
 * Remember objects (ObjectAddress *) that a superuser has created on this node only, so that the
 * session may go on to change their privileges and owners here.
 */
extern void cvg_admin_made_locally(List *created);

#endif							/* CVG_SCHEMA_SEND_ADMIN_COMMANDS_H */
