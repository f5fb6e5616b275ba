/*-------------------------------------------------------------------------
 *
 * filter.h
 *	  Which keys have no tombstone, without a look at the table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TOMBSTONE_FILTER_H
#define CVG_TOMBSTONE_FILTER_H

#include "compat.h"

#include "shmem.h"
#include "tombstone/storage.h"

/*
 * A tombstone of this key is in its table, and nothing that relies on that has
 * been done yet.
 */
extern void cvg_grave_note(CvgDb *db, Oid relid, int64 keyhash);
extern bool cvg_grave_written(const CvgBuried *row, void *arg);	/* a CvgBuriedFn that calls it */

/*
 * May the key have one?  False covers all that were noted before, committed or not.
 * Whoever then looks and finds none says so.
 */
extern bool cvg_grave_possible(CvgDb *db, const CvgShelfKey *key);
extern void cvg_grave_missed(CvgDb *db, const CvgShelfKey *key);

extern void cvg_graves_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent,
							   void *arg);

/* For the manager: make the filter if there is none, or a better one is worth it. */
extern void cvg_graves_learn(CvgDb *db);

#endif							/* CVG_TOMBSTONE_FILTER_H */
