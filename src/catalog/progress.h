/*-------------------------------------------------------------------------
 *
 * progress.h
 *	  converge.progress: last entry of each origin that is applied here.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_PROGRESS_H
#define CVG_CATALOG_PROGRESS_H

#include "compat.h"

#include "core/gossip/progress.h"
#include "executor/tuptable.h"
#include "utils/relcache.h"
#include "utils/snapshot.h"

typedef struct CvgProgressRow
{
	int32		origin;
	CvgReached	reached;
	int64		floor;			/* entries up to this one are no longer in the log */
} CvgProgressRow;

/* All rows, palloc'ed; returns how many. */
extern int	cvg_progress_read(Snapshot snapshot, CvgProgressRow **rows);

/* The table, opened for writing. */
typedef struct CvgProgressTable
{
	Relation	rel;
	TupleTableSlot *slot;
} CvgProgressTable;

extern void cvg_progress_open(CvgProgressTable *table);
extern void cvg_progress_close(CvgProgressTable *table);

/*
 * Record how far an origin is applied, and set *reached to the stored result (cvg_reached_publish()).
 * Entries up to floor are applied but not in the log; pass 0 if there are none.
 */
extern void cvg_progress_put(CvgProgressTable *table, int32 origin, CvgReached *reached, int64 floor);

/* With SPI: add an origin that has nothing applied yet. */
extern void cvg_progress_add(int32 origin);

/* With SPI: renumber an origin that is ours again; record the end of one that was ours until now. */
extern void cvg_progress_renumber(int32 origin, int32 next);
extern void cvg_progress_retire(int32 origin, int64 seq, CvgStamp stamp, CvgStamp horizon);

/* With SPI: its entries up to seq leave the log. */
extern void cvg_progress_raise_floor(int32 origin, int64 seq);

#endif							/* CVG_CATALOG_PROGRESS_H */
