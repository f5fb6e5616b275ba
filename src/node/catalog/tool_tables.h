/*-------------------------------------------------------------------------
 *
 * tool_tables.h
 *	  Recognizing the tables of migration tools, such as Flyway, by their names.
 *
 * Most of them are *version tables*, in which the tool records which migrations it has run.  The
 * others have its lock or its settings.  All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_TOOL_TABLES_H
#define CVG_CATALOG_TOOL_TABLES_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* Is this a table of a known migration tool? */
extern bool cvg_is_migration_table(Oid relid);

/* Is it such a tool's version table? */
extern bool cvg_is_version_table(Oid relid);

/* Does an update of this column of a version table change a version, and not a time or a lock? */
extern bool cvg_is_version_column(Oid relid, const char *column);

/* Return the OIDs of the version tables in a schema. */
extern List *cvg_version_tables_in(Oid schema);

#endif							/* CVG_CATALOG_TOOL_TABLES_H */
