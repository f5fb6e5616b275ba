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
 * The highest seq of an origin, given by its index, that all former incarnations other than itself have;
 * PG_INT64_MAX if there are none.
 */
extern int64 cvg_formers_acknowledged(CvgDb *db, int origin);

/*
 * For the manager: load them at startup, and save changes, dropping those that have expired.  These start
 * their own transactions.
 */
extern void cvg_formers_load(CvgDb *db);
extern void cvg_formers_save(CvgDb *db);

/* A clock from an array that is indexed like db->origins; palloc'ed.  Under db->lock, or of a copy. */
extern CvgSlice cvg_clock_by_origin(const CvgDb *db, const int64 *values);

#endif							/* CVG_GROUP_FORMERS_H */
