/*-------------------------------------------------------------------------
 *
 * dependents.h
 *	  Finding the objects that depend on an object, through the index of pg_depend.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPLICATE_DEPENDENTS_H
#define CVG_REPLICATE_DEPENDENTS_H

#include "node/compat.h"

#include "catalog/objectaddress.h"

/*
 * Call visit(object, arg) for each object that depends directly on an object, or on its column
 * attnum if that is not 0, until it returns false.  An object may come more than once.
 */
extern void cvg_each_dependent(Oid classid, Oid objid, AttrNumber attnum,
							   bool (*visit) (const ObjectAddress *object, void *arg), void *arg);

/* Return those objects as a list of ObjectAddress *. */
extern List *cvg_dependents(Oid classid, Oid objid, AttrNumber attnum);

/*
 * Return the OIDs of the relations that are in a schema, or have a column whose type is or contains
 * a type, or a type of that schema.
 */
extern List *cvg_relations_built_on(Oid classid, Oid objid);

#endif							/* CVG_REPLICATE_DEPENDENTS_H */
