/*-------------------------------------------------------------------------
 *
 * rights.h
 *	  The role that a command of another node runs as.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_RIGHTS_H
#define CVG_SCHEMA_RUN_RIGHTS_H

#include "node/compat.h"

#include "catalog/objectaddress.h"
#include "node/catalog/commands.h"

#define CVG_NO_CONSENT \
	"Commands of superusers are replicated only with converge.accept_superuser_ddl."

/* Has this node consented to the commands of superusers?  Needs a transaction. */
extern bool cvg_accepts_superusers(void);

/* The command with which it would, and a hint that also has the safer way. */
extern char *cvg_consent_command(void);
extern char *cvg_superuser_hint(void);

/* The owner of an object, which must exist and be of a kind that has one. */
extern Oid	cvg_object_owner(const ObjectAddress *object);

/* Is this an ordinary role that the server would let give the object to another? */
extern bool cvg_role_can_give(Oid role, const ObjectAddress *object, Oid new_owner);

/* The role that a command gives a replicated table to, or InvalidOid.  Call before it runs. */
extern Oid	cvg_command_new_owner(Node *stmt);

/* Can other nodes run it as the owner of a replicated table, whoever has issued it? */
extern bool cvg_command_runs_as_owner(Node *stmt);

/* Would they need a superuser for it, to which this node has not consented? */
extern bool cvg_command_is_barred(Node *stmt);

/* The role for a command.  accept is a value of converge.accept_ddl; ERROR if that forbids it. */
extern Oid	cvg_command_role(const CvgCommand *command, Node *stmt, int accept);

#endif							/* CVG_SCHEMA_RUN_RIGHTS_H */
