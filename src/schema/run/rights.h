/*-------------------------------------------------------------------------
 *
 * rights.h
 *	  Choosing the role that a replicated command runs as on the nodes that receive it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_RIGHTS_H
#define CVG_SCHEMA_RUN_RIGHTS_H

#include "node/compat.h"

#include "catalog/objectaddress.h"
#include "node/catalog/commands.h"

/* The error detail for a superuser's command while converge.accept_superuser_ddl is off. */
#define CVG_NO_CONSENT \
	"Commands of superusers are replicated only with converge.accept_superuser_ddl."

/* Is converge.accept_superuser_ddl on for this node?  Needs a transaction. */
extern bool cvg_accepts_superusers(void);

/* Return the SQL command that turns converge.accept_superuser_ddl on for this database. */
extern char *cvg_consent_command(void);

/* Return the error hint for a superuser's command: use an ordinary role, or else consent. */
extern char *cvg_superuser_hint(void);

/* Return the owner of an object, which must be of a kind that has one.  ERROR if it is gone. */
extern Oid	cvg_object_owner(const ObjectAddress *object);

/* Is "role" not a superuser, and would the server let it make new_owner the object's owner? */
extern bool cvg_role_can_give(Oid role, const ObjectAddress *object, Oid new_owner);

/*
 * Return the new owner if the statement changes the owner of a replicated table, and otherwise
 * InvalidOid.  Call before the statement runs.
 */
extern Oid	cvg_command_new_owner(Node *stmt);

/* Can other nodes run the statement as the owner of a replicated table, whoever issued it? */
extern bool cvg_command_runs_as_owner(Node *stmt);

/*
 * Would other nodes have to run the current role's statement as a superuser, although
 * converge.accept_superuser_ddl is off here?
 */
extern bool cvg_command_is_barred(Node *stmt);

/*
 * Return the role to run a received command as.  accept is a value of converge.accept_ddl.  ERROR
 * if that setting forbids the command, or if no permitted role exists.
 */
extern Oid	cvg_command_role(const CvgCommand *command, Node *stmt, int accept);

#endif							/* CVG_SCHEMA_RUN_RIGHTS_H */
