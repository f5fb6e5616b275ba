/*-------------------------------------------------------------------------
 *
 * origins.h
 *	  The replica ids known here (converge.origins), and how far each is applied
 *	  (converge.progress).
 *
 * The change log refers to an origin by a small number, which converge.origins assigns on each
 * node.  Shared memory has a slot for each origin, which caches both tables
 * (node/shmem/origin_slots.h).
 *
 * All functions need a transaction.  Those that say "Needs SPI" must be called as the superuser,
 * with SPI connected.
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

/*
 * Read converge.origins into an array of CVG_MAX_ORIGINS slots in local memory, and return the
 * number of rows.  Fields that the table does not have are zeroed.
 */
extern int	cvg_origins_read(Snapshot snapshot, CvgOriginSlot *slots);

/*
 * Return the number of a replica id.  A new replica id gets its row, in the caller's transaction,
 * and its slot in shared memory.  Raises an ERROR if CVG_MAX_ORIGINS are in use.
 */
extern int32 cvg_origin_id(CvgDb *db, CvgSlice replica_id);

/* Raise the ERROR for having CVG_MAX_ORIGINS replica ids in use. */
pg_noreturn extern void cvg_report_out_of_ids(void);

/*
 * Give an origin a new number, above all others, and return it.  This is for a node that reuses one
 * of its former replica ids, of which the log has no entries any more; new entries continue after
 * the old seqs.  The slot in shared memory keeps the old number until the identity is loaded again.
 * Needs SPI, and takes CvgDb.lock.
 */
extern int32 cvg_origin_renumber(CvgDb *db, int32 id);

/*
 * Record that the entries of one of our former replica ids, up to seq, were reissued under a later
 * one.  A restored node does that with entries that no peer is known to have.  Needs SPI.
 */
extern void cvg_origin_note_moved(int32 id, int64 seq);

/* A row of converge.progress. */
typedef struct CvgProgressRow
{
	int32		origin;
	CvgReached	reached;		/* the last applied entry, and the origin's horizon */
	int64		floor;			/* entries up to this one are no longer in the log */
} CvgProgressRow;

/* Set *rows to a palloc'ed array of all rows of converge.progress, and return their number. */
extern int	cvg_progress_read(Snapshot snapshot, CvgProgressRow **rows);

/*
 * Record how far an origin is applied.  The seq and timestamp of *reached replace the stored ones,
 * its other fields only raise theirs, and *reached is set to the result.  The floor is raised to
 * "floor"; pass 0 unless entries have been applied without being logged, as when a peer's rows were
 * copied instead.  The row stays locked until the transaction ends.
 */
extern void cvg_progress_put(int32 origin, CvgReached *reached, int64 floor);

/* Add the row for an origin of which nothing is applied yet, unless it has one.  Needs SPI. */
extern void cvg_progress_add(int32 origin);

/* Record the last entry and the horizon of an origin that was our own until now.  Needs SPI. */
extern void cvg_progress_retire(int32 origin, int64 seq, CvgStamp stamp, CvgStamp horizon);

/* Record that an origin's entries up to seq are being removed from the log.  Needs SPI. */
extern void cvg_progress_raise_floor(int32 origin, int64 seq);

/* Forget all progress, and which entries have moved.  Needs SPI. */
extern void cvg_progress_clear(void);

#endif							/* CVG_CATALOG_ORIGINS_H */
