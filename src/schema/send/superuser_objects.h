/*-------------------------------------------------------------------------
 *
 * superuser_objects.h
 *	  Telling the objects of a server's administration from those of the application.
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_SUPERUSER_OBJECTS_H
#define CVG_SCHEMA_SEND_SUPERUSER_OBJECTS_H

#include "node/compat.h"

#include "catalog/objectaddress.h"

/*
 * Return one of these relations or functions (OIDs) that is or uses the object, or
 * InvalidObjectAddress.
 */
extern ObjectAddress cvg_find_user(const ObjectAddress *object, List *relations, List *functions);

/* Return one of these tables (OIDs) that is or uses the object, or InvalidOid. */
extern Oid	cvg_table_that_uses(const ObjectAddress *object, List *tables);

/* Is the object a superuser's schema, function or view that no replicated table uses? */
extern bool cvg_is_for_administration(const ObjectAddress *object);

/*
 * Does an ordinary role own the object, does a replicated table use it, or does it use one?  For a
 * schema, the objects in it count too.
 */
extern bool cvg_is_of_application(const ObjectAddress *object);

/*
 * Does a GRANT or REVOKE name a role that may run migrations?  That is one which owns the database
 * or a replicated table, or shares privileges with such a role; and in a GRANT also PUBLIC.
 */
extern bool cvg_concerns_migrators(const GrantStmt *stmt);

/* Return the existing function with this name and these parameters, or InvalidOid. */
extern Oid	cvg_function_with(List *name, List *parameters);

/*
 * Return the function that a CREATE OR REPLACE is about to replace.  Returns NULL if
 * there is none, and for any other statement.
 */
extern ObjectAddress *cvg_replaced_function(const Node *stmt);

/* Return that function, or likewise a view, as a list of ObjectAddress *. */
extern List *cvg_replaced_objects(const Node *stmt);

/* Return the sentence that says why a command about such an object stays on this node. */
extern char *cvg_describe_administration(const ObjectAddress *object);

#endif							/* CVG_SCHEMA_SEND_SUPERUSER_OBJECTS_H */
