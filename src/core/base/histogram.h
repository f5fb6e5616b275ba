/*-------------------------------------------------------------------------
 *
 * histogram.h
 *	  Histograms of durations, with buckets by powers of two.
 *
 * They hold the replication delays and commit waits that the monitoring views show.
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

/* All durations are in microseconds. */
typedef struct CvgHistogram
{
	int64		n;				/* number of durations */
	int64		sum;			/* their total */
	int64		min;
	int64		max;
	int64		buckets[CVG_HISTOGRAM_BUCKETS];
} CvgHistogram;

/* Count one duration.  A negative one counts as 0. */
extern void cvg_histogram_add(CvgHistogram *h, int64 us);

/* Add all durations of the histogram "from" to h. */
extern void cvg_histogram_join(CvgHistogram *h, const CvgHistogram *from);

/*
 * Estimate a quantile: the duration that the fraction "share" (0 to 1) of all durations did not
 * exceed.  Returns 0 if the histogram is empty.
 */
extern double cvg_histogram_quantile(const CvgHistogram *h, double share);

/* Estimate the fraction of durations that exceeded "us".  Returns 0 if the histogram is empty. */
extern double cvg_histogram_above(const CvgHistogram *h, double us);

#endif							/* CVG_CORE_BASE_HISTOGRAM_H */
