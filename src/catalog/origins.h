/*-------------------------------------------------------------------------
 *
 * origins.h
 *	  converge.origins: the replica ids known here, with their local numbers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_ORIGINS_H
#define CVG_CATALOG_ORIGINS_H

#include "compat.h"

#include "shmem.h"
#include "utils/snapshot.h"

/* Read all rows into CVG_MAX_ORIGINS slots, zeroing the other fields; returns their number. */
extern int	cvg_origins_read(Snapshot snapshot, CvgOriginSlot *slots);

/*
 * The number of a replica id.  A new one gets its row, in the caller's transaction, and its shared slot.
 * ERROR 54000 if CVG_MAX_ORIGINS are in use.
 */
extern int32 cvg_origin_id(CvgDb *db, CvgSlice replica_id);
pg_noreturn extern void cvg_report_out_of_ids(void);

/*
 * Give a new, highest number to an origin that has no entries in the log, when a node reuses that replica
 * id.  Its new entries continue after its old ones.  The shared slot keeps the old number until the
 * identity is loaded.
 */
extern int32 cvg_origin_renumber(CvgDb *db, int32 id);

/* Record that a former identity's entries up to seq were reissued under a later one. */
extern void cvg_origin_note_moved(int32 id, int64 seq);

#endif							/* CVG_CATALOG_ORIGINS_H */
