/*-------------------------------------------------------------------------
 *
 * unchanged_objects.h
 *	  Letting a superuser's script touch objects of the application, if it leaves them as they were.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_UNCHANGED_OBJECTS_H
#define CVG_SCHEMA_SEND_UNCHANGED_OBJECTS_H

#include "node/compat.h"

#include "catalog/objectaddress.h"

/*
 * Before a statement changes an object on this node only, have the commit refused unless the object
 * is as it was by then.  Returns false if we could not tell that, for this kind of statement or
 * object.  Needs a transaction.
 */
extern bool cvg_require_unchanged(const ObjectAddress *object, const Node *stmt);

/* Raise the ERROR for a superuser's change of an object, given by its description. */
pg_noreturn extern void cvg_refuse_local_change(const char *object);

#endif							/* CVG_SCHEMA_SEND_UNCHANGED_OBJECTS_H */
