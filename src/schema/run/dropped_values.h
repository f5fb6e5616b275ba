/*-------------------------------------------------------------------------
 *
 * dropped_values.h
 *	  Keeping in converge.conflicts the values whose column or table another node has dropped.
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
 * Before a thing is dropped: keep its values that were written without the knowledge of a
 * migration, or with NULL all of them.  Does nothing unless it is a replicated table or a column of
 * one.
 */
extern void cvg_keep_dropped_values(CvgThing thing, const CvgRecord *dropper);

/*
 * Keep the values of a change that have no column here.  to[] is negative for those columns of the
 * change's descriptor; it is NULL if the whole table is gone.
 */
extern void cvg_keep_late_values(Oid relid, const CvgDescriptor *desc, const CvgChange *change,
								 const int *to, CvgSlice origin);

/*
 * Lock a table and its partitions exclusively, without making users queue for long; returns them.
 */
extern List *cvg_lock_for_migration(Oid relid);

#endif							/* CVG_SCHEMA_RUN_DROPPED_VALUES_H */
