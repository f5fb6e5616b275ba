/*-------------------------------------------------------------------------
 *
 * internal_schema.h
 *	  The schema converge_internal, which has our internal views and functions.
 *
 * Our tables, and all that users, peers or dumps name, are in the schema converge.
 *
 * A database whose SQL objects are older than 0.6.0 has no schema converge_internal yet, and keeps
 * those views and functions in converge.  The library must work there until ALTER EXTENSION UPDATE.
 * Our SQL always says converge_internal, and cvg_sql() adapts it to such a database.
 *
 * In such a database, any role may have created a schema of that name.  So the name alone never
 * shows that an object is ours.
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

/* Return the name of the schema that has the internal views and functions in this database. */
extern const char *cvg_internal_schema(void);

/* Does this database have an internal view?  If not, its SQL objects are of an earlier release. */
extern bool cvg_internal_view_exists(const char *name);

/*
 * Return a statement of ours with the schema that this database has for each internal view and
 * function.  Literals and quoted names are left alone.  The result may be the argument itself.
 */
extern const char *cvg_locate_internal_names(const char *sql);

#endif							/* CVG_SQL_INTERNAL_SCHEMA_H */
