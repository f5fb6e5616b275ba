/*-------------------------------------------------------------------------
 *
 * dropped_values.h
 *	  Saving in converge.conflicts the values whose column or table another node has dropped.
 *
 * All functions need a transaction, and the rights of a superuser.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_DROPPED_VALUES_H
#define CVG_SCHEMA_RUN_DROPPED_VALUES_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "schema/notes/record.h"

/*
 * Before a replicated table or one of its columns is dropped, save the values that the dropping
 * migration had not seen.  If dropper is NULL, all values are saved.  Does nothing for other
 * objects.  Locks the table exclusively if it has to be read.
 */
extern void cvg_keep_dropped_values(CvgThing thing, const CvgRecord *dropper);

/*
 * Lock a table and its partitions exclusively, and return their OIDs.  The lock timeout is short,
 * so that users do not queue behind us for long.
 */
extern List *cvg_lock_for_migration(Oid relid);

#endif							/* CVG_SCHEMA_RUN_DROPPED_VALUES_H */
