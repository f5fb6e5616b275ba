/*-------------------------------------------------------------------------
 *
 * lag_control.c
 *	  Throttling commits while other nodes are too far behind (converge.max_lag).
 *
 * lag_control.h explains how the lag is measured, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/stream/lag_control.h"

#define SECOND_US			INT64CONST(1000000)

/*
 * A member that has applied nothing of ours for this long is stuck or paused, not slow.  One that
 * is connected may be busy with a large transaction.
 */
#define CONNECTED_STALL_US	(60 * SECOND_US)
#define INDIRECT_STALL_US	(5 * SECOND_US)

/*
 * The pause is longest when the lag exceeds the setting by this many times the setting, or by this
 * many seconds if that is more.
 */
#define FULL_EXCESS			4

/* Remove "count" samples, beginning at the index "first". */
static void
remove_samples(CvgCommitTimes *times, int first, int count)
{
	Assert(first >= 0 && count >= 0 && first + count <= times->n);
	times->n -= count;
	memmove(&times->samples[first], &times->samples[first + count],
			(times->n - first) * sizeof(CvgLagSample));
}

/*
 * Return the index of the sample whose removal adds the smallest relative error to any age computed
 * from the samples.  The first and the last sample are never chosen.
 */
static int
least_useful_sample(const CvgCommitTimes *times, int64 now)
{
	int			best = 1;
	double		least = 0;

	Assert(times->n >= 3);
	for (int i = 1; i < times->n - 1; i++)
	{
		double		error = (double) (times->samples[i + 1].at - times->samples[i - 1].at) /
			(double) (now - times->samples[i - 1].at + 1);

		if (i == 1 || error < least)
		{
			best = i;
			least = error;
		}
	}
	return best;
}

void
cvg_commit_times_add(CvgCommitTimes *times, CvgLagSample latest, int64 everywhere)
{
	int			done = 0;

	while (done < times->n && times->samples[done].seq <= everywhere)
		done++;
	remove_samples(times, 0, done);
	if (times->n == CVG_LAG_SAMPLES)
		remove_samples(times, least_useful_sample(times, latest.at), 1);
	times->samples[times->n++] = latest;
}

void
cvg_apply_pace_add(CvgApplyPace *pace, CvgLagSample progress, int64 max_lag)
{
	/* the first time, or the member has been restored or replaced */
	if (pace->latest.at == 0 || progress.seq < pace->latest.seq)
		pace->latest = pace->newer = pace->older = progress;
	if (progress.seq > pace->latest.seq)
		pace->latest = progress;

	/* keep "older" between half and all of max_lag old, and half a second at least */
	if (progress.at - pace->newer.at >= Max(max_lag, SECOND_US) / 2)
	{
		pace->older = pace->newer;
		pace->newer = progress;
	}
}

int64
cvg_lag_of_member(const CvgCommitTimes *times, CvgApplyPace *pace, CvgLagRoute route,
				  int64 now, int64 max_lag)
{
	int64		has = pace->latest.seq;
	int64		stall = route == CVG_LAG_CONNECTED ? CONNECTED_STALL_US : INDIRECT_STALL_US;
	int			lacked = 0;
	int64		age = 0;
	double		needs;

	/* the first sample beyond the member's progress gives an age that is never too high */
	while (lacked < times->n && times->samples[lacked].seq <= has)
		lacked++;
	if (lacked < times->n && route != CVG_LAG_UNREACHABLE && now - pace->latest.at <= stall)
		age = now - times->samples[lacked].at;

	/* hysteresis: a member that is behind stays so until its lag is half the setting */
	pace->behind = age > (pace->behind ? max_lag / 2 : max_lag);

	/* without progress since the older sample, there is no rate to estimate with */
	if (!pace->behind || has == pace->older.seq)
		return age;

	/*
	 * Add a margin: if we stopped throttling at a brief dip of the age, we would notice the next
	 * burst of writes a whole lag too late.
	 */
	age += max_lag / 4;

	/* the time to apply the backlog: its size, divided by the member's rate */
	needs = (double) (times->samples[times->n - 1].seq - has) * (double) (now - pace->older.at) /
		(double) (has - pace->older.seq);
	return needs < (double) age ? (int64) needs : age;
}

int64
cvg_lag_pause(int64 lag, int64 max_lag)
{
	int64		full = FULL_EXCESS * Max(max_lag, SECOND_US);

	return lag <= max_lag ? 0 : CVG_LAG_MAX_PAUSE_US * Min(lag - max_lag, full) / full;
}
