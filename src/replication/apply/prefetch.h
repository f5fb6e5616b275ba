/*-------------------------------------------------------------------------
 *
 * prefetch.h
 *	  Read pages ahead of apply while it waits for the disk.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_PREFETCH_H
#define CVG_APPLY_PREFETCH_H

#include "node/compat.h"

/* Does the next change need cvg_prefetch() first?  Call once before each change. */
extern bool cvg_prefetch_is_due(void);

/* Request the pages of the next changes (lookahead.h).  Call between changes; leaves no locks. */
extern void cvg_prefetch(void);

/* A measurement of how long some changes waited for reads. */
typedef struct CvgReadSample
{
	int			changes;		/* 0: these are not measured */
	int64		blocks;
	int64		idle_us;
	int64		sleeps;
} CvgReadSample;

/* Call these before and after applying some changes. */
extern void cvg_read_sample_begin(CvgReadSample *sample, int changes);
extern void cvg_read_sample_end(const CvgReadSample *sample);

#endif							/* CVG_APPLY_PREFETCH_H */
