/*-------------------------------------------------------------------------
 *
 * dropped_values.h
 *	  Saving the writes to a column, table or partition that another node has removed.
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
 * objects.  Locks the table exclusively.
 */
extern void cvg_keep_dropped_values(CvgThing thing, const CvgRecord *dropper);

/* Tests the key of a row, which is encoded as in a change. */
typedef bool (*CvgKeyTestFn) (CvgSlice key, const void *arg);

/*
 * Save all values of a column, table or partition that is replicated, in the rows that are chosen.
 * With "keeps_others", save those of the other rows too, as losses that need no review.
 */
extern void cvg_keep_chosen_values(CvgThing thing, CvgKeyTestFn is_chosen, const void *arg,
								   bool keeps_others);

/* Is this the touch of a command that drops or detaches its thing, if that is a partition? */
extern bool cvg_may_remove_partition(const CvgTouch *touch);

/*
 * Before a partition of a replicated table is dropped or detached, quarantine copies of its rows
 * with writes that the migration had not seen, and log them again.  Does nothing for other objects,
 * or if the command also drops a table above the partition, which has all these rows: "dropped"
 * has the OIDs of all tables that it drops.  Locks the partition and its parent exclusively.
 */
extern void cvg_keep_partition_rows(CvgThing thing, const CvgRecord *remover, List *dropped);

/* If a touch drops a table, which is "thing" here, append its OID to a list.  Returns the list. */
extern List *cvg_add_dropped_table(List *dropped, const CvgTouch *touch, CvgThing thing);

/*
 * Likewise in the last transaction of a DETACH CONCURRENTLY, after the command: until then, the
 * partition takes writes.  Does nothing if remover is NULL.
 */
extern void cvg_keep_detached_rows(Oid parent, Oid partition, const CvgRecord *remover);

/*
 * Save what the command with this id is about to remove, if it runs without a ruling.  Does nothing
 * if record is NULL.
 */
extern void cvg_keep_before_command(const char *id, const CvgRecord *record);

/*
 * Lock a table and its partitions exclusively, and return their OIDs.  The lock timeout is short,
 * so that users do not queue behind us for long.
 */
extern List *cvg_lock_for_migration(Oid relid);

#endif							/* CVG_SCHEMA_RUN_DROPPED_VALUES_H */
