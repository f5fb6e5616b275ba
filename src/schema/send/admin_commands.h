/*-------------------------------------------------------------------------
 *
 * admin_commands.h
 *	  A superuser's changes of privileges and owners, without consent to superusers' commands.
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_ADMIN_COMMANDS_H
#define CVG_SCHEMA_SEND_ADMIN_COMMANDS_H

#include "node/compat.h"

/* Is the statement a change of privileges or owners by a superuser who lacks that consent? */
extern bool cvg_is_admin_command(Node *stmt);

/*
 * Send commands of ordinary roles that have the same effect as the statement; ERROR if there are
 * none.  Call it before the statement runs.  Returns why the statement changes some object on this
 * node only, or an empty string.
 */
extern const char *cvg_send_admin_command(Node *stmt, const char *text);

/* Notes objects (ObjectAddress *) that a superuser has created on this node only. */
extern void cvg_admin_made_locally(List *created);

#endif							/* CVG_SCHEMA_SEND_ADMIN_COMMANDS_H */
