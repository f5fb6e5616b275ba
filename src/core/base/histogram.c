/*-------------------------------------------------------------------------
 *
 * histogram.c
 *	  Histograms of durations, with buckets by powers of two.
 *
 * histogram.h describes the buckets and the exported functions.
 *
 *-------------------------------------------------------------------------
 */

#include "core/base/histogram.h"
#include "port/pg_bitutils.h"

/* Return the lower bound of bucket i, raised to the shortest duration that was counted. */
static double
lower_end(const CvgHistogram *h, int i)
{
	return (double) Max(i == 0 ? 0 : INT64CONST(1) << i, h->min);
}

/* Return the upper bound of bucket i, lowered to the longest duration that was counted. */
static double
upper_end(const CvgHistogram *h, int i)
{
	int64		end = i == CVG_HISTOGRAM_BUCKETS - 1 ? h->max : Min(INT64CONST(2) << i, h->max);

	return Max((double) end, lower_end(h, i));
}

void
cvg_histogram_add(CvgHistogram *h, int64 us)
{
	int			i = us > 1 ? pg_leftmost_one_pos64((uint64) us) : 0;

	us = Max(us, 0);
	if (h->n == 0 || us < h->min)
		h->min = us;
	h->n++;
	h->sum += us;
	h->max = Max(h->max, us);
	h->buckets[Min(i, CVG_HISTOGRAM_BUCKETS - 1)]++;
}

void
cvg_histogram_join(CvgHistogram *h, const CvgHistogram *from)
{
	if (from->n > 0 && (h->n == 0 || from->min < h->min))
		h->min = from->min;
	h->n += from->n;
	h->sum += from->sum;
	h->max = Max(h->max, from->max);
	for (int i = 0; i < CVG_HISTOGRAM_BUCKETS; i++)
		h->buckets[i] += from->buckets[i];
}

double
cvg_histogram_quantile(const CvgHistogram *h, double share)
{
	double		rank = share * (double) h->n;
	double		below = 0;

	Assert(share >= 0 && share <= 1);
	for (int i = 0; i < CVG_HISTOGRAM_BUCKETS; i++)
	{
		double		here = (double) h->buckets[i];

		/* interpolate within the bucket that contains the rank */
		if (here > 0 && below + here >= rank)
			return lower_end(h, i) + (upper_end(h, i) - lower_end(h, i)) * (rank - below) / here;
		below += here;
	}
	return (double) h->max;
}

double
cvg_histogram_above(const CvgHistogram *h, double us)
{
	double		above = 0;

	if (h->n == 0 || us >= (double) h->max)
		return 0;
	for (int i = 0; i < CVG_HISTOGRAM_BUCKETS; i++)
	{
		double		low = lower_end(h, i);
		double		high = upper_end(h, i);

		if (us <= low)
			above += (double) h->buckets[i];
		else if (us < high)
			above += (double) h->buckets[i] * (high - us) / (high - low);
	}
	return above / (double) h->n;
}
