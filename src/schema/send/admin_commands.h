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

/* Is it such a statement?  That depends on the current role, too. */
extern bool cvg_is_admin_command(Node *stmt);

/*
 * Before it runs, sends commands of ordinary roles that have the same effect; ERROR if there are
 * none.  Returns why it changes some object on this node only, or an empty string.
 */
extern const char *cvg_send_admin_command(Node *stmt, const char *text);

/* Notes objects (ObjectAddress *) that a superuser has created on this node only. */
extern void cvg_admin_made_locally(List *created);

#endif							/* CVG_SCHEMA_SEND_ADMIN_COMMANDS_H */
