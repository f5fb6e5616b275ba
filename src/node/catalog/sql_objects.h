/*-------------------------------------------------------------------------
 *
 * sql_objects.h
 *	  Which release the extension's SQL objects in this database are from.
 *
 * The library runs on the objects of the floor (capabilities.h) and of later releases.  Older ones
 * are *outdated*, and so are the half-built objects within an update script up to the floor.  Then
 * cvg_extension_exists() is false, so that our hooks stand aside, and whatever would have needed
 * them calls cvg_check_objects().
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_SQL_OBJECTS_H
#define CVG_CATALOG_SQL_OBJECTS_H

#include "node/compat.h"

#include "node/catalog/capabilities.h"

/* What pg_extension says about us. */
typedef struct CvgSqlObjects
{
	int			release;		/* of the complete objects; -1 if there are none yet */
	TransactionId changed_by;	/* the current transaction, if it has made or updated them */
	TransactionId replaced_by;	/* another one that has begun to update or drop them, if any */
} CvgSqlObjects;

/* Read the release of the SQL objects. */
extern CvgSqlObjects cvg_sql_objects(void);

/* Note that one of our scripts begins: an update, or else the one that creates the extension. */
extern void cvg_script_begins(bool is_update);

/* Does this database have the extension, with outdated objects? */
extern bool cvg_objects_are_outdated(void);

/* If so, and another transaction is updating them, wait for its end. */
extern void cvg_await_update(void);

/* Raise an ERROR if they are outdated, with the hint to run ALTER EXTENSION UPDATE. */
extern void cvg_check_objects(void);

#endif							/* CVG_CATALOG_SQL_OBJECTS_H */
