/*-------------------------------------------------------------------------
 *
 * origins.h
 *	  The replica ids known here (converge.origins), and how far each is applied
 *	  (converge.progress).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_ORIGINS_H
#define CVG_CATALOG_ORIGINS_H

#include "node/compat.h"

#include "core/log/progress.h"
#include "executor/tuptable.h"
#include "node/shmem.h"
#include "node/shmem/origin_slots.h"
#include "utils/snapshot.h"

/* Read all rows into CVG_MAX_ORIGINS slots, zeroing the other fields; returns their number. */
extern int	cvg_origins_read(Snapshot snapshot, CvgOriginSlot *slots);

/*
 * The number of a replica id.  A new one gets its row, in the caller's transaction, and its shared
 * slot.  ERROR 54000 if CVG_MAX_ORIGINS are in use.
 */
extern int32 cvg_origin_id(CvgDb *db, CvgSlice replica_id);
pg_noreturn extern void cvg_report_out_of_ids(void);

/*
 * Give a new, highest number to an origin that has no entries in the log, when a node reuses that
 * replica id.  Its new entries continue after its old ones.  The shared slot keeps the old number
 * until the identity is loaded.  Takes CvgDb.lock.
 */
extern int32 cvg_origin_renumber(CvgDb *db, int32 id);

/* Record that a former identity's entries up to seq were reissued under a later one. */
extern void cvg_origin_note_moved(int32 id, int64 seq);

typedef struct CvgProgressRow
{
	int32		origin;
	CvgReached	reached;
	int64		floor;			/* entries up to this one are no longer in the log */
} CvgProgressRow;

/* All rows, palloc'ed; returns how many. */
extern int	cvg_progress_read(Snapshot snapshot, CvgProgressRow **rows);

/*
 * Record how far an origin is applied, and set *reached to the stored result
 * (cvg_reached_publish()).  Entries up to floor are applied but not in the log; pass 0 if there are
 * none.
 */
extern void cvg_progress_put(int32 origin, CvgReached *reached, int64 floor);

/* With SPI: add an origin that has nothing applied yet. */
extern void cvg_progress_add(int32 origin);

/* With SPI: record the end of an origin that was ours until now. */
extern void cvg_progress_retire(int32 origin, int64 seq, CvgStamp stamp, CvgStamp horizon);

/* With SPI: record that an origin's entries up to seq leave the log. */
extern void cvg_progress_raise_floor(int32 origin, int64 seq);

#endif							/* CVG_CATALOG_ORIGINS_H */
