/*-------------------------------------------------------------------------
 *
 * internal_schema.h
 *	  The schema converge_internal, which has our internal views and functions.
 *
 * Our tables, and all that users, peers or dumps name, are in the schema converge.
 *
 * In a database without the extension, any role may have created a schema of that name.  So the
 * name alone never shows that an object is ours.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SQL_INTERNAL_SCHEMA_H
#define CVG_SQL_INTERNAL_SCHEMA_H

#include "node/compat.h"

#define CVG_SCHEMA			"converge"
#define CVG_INTERNAL_SCHEMA	"converge_internal"

/* Is this the schema converge, or the extension's own converge_internal? */
extern bool cvg_is_own_schema(Oid schema);

#endif							/* CVG_SQL_INTERNAL_SCHEMA_H */
