/*-------------------------------------------------------------------------
 *
 * formers.h
 *	  What is kept for former incarnations of other nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_FORMERS_H
#define CVG_GROUP_FORMERS_H

#include "compat.h"

#include "shmem.h"

/*
 * A member is about to get this replica id.  Keep the log for its old id, and drop what was
 * kept for the new one.  Under db->lock.
 */
extern void cvg_former_keep(CvgDb *db, const CvgMemberSlot *member, CvgSlice later);

/*
 * Smallest seq of an origin, by its index, that every former incarnation has, but
 * for the origin itself; PG_INT64_MAX if there is none.
 */
extern int64 cvg_formers_acknowledged(CvgDb *db, int origin);

/*
 * For the manager: read them at its start, and save what has changed, leaving out those
 * for which the log keeps nothing any more.  These start their own transactions.
 */
extern void cvg_formers_load(CvgDb *db);
extern void cvg_formers_save(CvgDb *db);

#endif							/* CVG_GROUP_FORMERS_H */
