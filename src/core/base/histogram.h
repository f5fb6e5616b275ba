/*-------------------------------------------------------------------------
 *
 * histogram.h
 *	  Durations, counted in buckets by powers of two.
 *
 * Bucket i counts durations of at least 2^i microseconds and less than twice
 * that; the last bucket also counts everything longer.  A quantile is
 * estimated as if durations were spread evenly within their bucket.  A zeroed
 * histogram is empty.  Nothing is allocated, and locking is up to the caller.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_BASE_HISTOGRAM_H
#define CVG_CORE_BASE_HISTOGRAM_H

#include "core/base/base.h"

#define CVG_HISTOGRAM_BUCKETS	32

typedef struct CvgHistogram
{
	int64		n;
	int64		sum;			/* of all, in microseconds */
	int64		min;
	int64		max;
	int64		buckets[CVG_HISTOGRAM_BUCKETS];
} CvgHistogram;

/* A negative duration counts as 0. */
extern void cvg_histogram_add(CvgHistogram *h, int64 us);

/* Add all durations of another histogram. */
extern void cvg_histogram_join(CvgHistogram *h, const CvgHistogram *from);

/* The duration that this share (0 to 1) did not exceed; 0 if the histogram is empty. */
extern double cvg_histogram_quantile(const CvgHistogram *h, double share);

/* The share that took longer than this; 0 if it is empty. */
extern double cvg_histogram_above(const CvgHistogram *h, double us);

#endif							/* CVG_CORE_BASE_HISTOGRAM_H */
