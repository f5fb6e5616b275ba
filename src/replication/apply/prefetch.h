/*-------------------------------------------------------------------------
 *
 * prefetch.h
 *	  Reading pages ahead of apply while it waits for the disk.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_PREFETCH_H
#define CVG_APPLY_PREFETCH_H

#include "node/compat.h"

/*
 * Must cvg_prefetch() be called before the next change is applied?  Call exactly once before each
 * change, since this counts them.
 */
extern bool cvg_prefetch_is_due(void);

/*
 * Request the pages for a batch of the coming changes (lookahead.h).  Call between changes.  No
 * locks are left.
 */
extern void cvg_prefetch(void);

/* The counters at the start of a measurement of how long some changes wait for reads. */
typedef struct CvgReadSample
{
	int			changes;		/* how many are measured; 0: no measurement */
	int64		blocks;			/* blocks read into shared buffers */
	int64		idle_us;		/* time without the CPU */
	int64		sleeps;			/* voluntary context switches */
} CvgReadSample;

/* Should this many collected inserts be written now, to find out early whether reads are slow? */
extern bool cvg_read_probe_is_due(int changes);

/* Call before applying this many changes.  Starts a measurement if one is due. */
extern void cvg_read_sample_begin(CvgReadSample *sample, int changes);

/*
 * Call after applying the changes.  Ends the measurement, and turns prefetching on if reads are
 * slow.
 */
extern void cvg_read_sample_end(const CvgReadSample *sample);

#endif							/* CVG_APPLY_PREFETCH_H */
