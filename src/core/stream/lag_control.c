/*-------------------------------------------------------------------------
 *
 * lag_control.c
 *	  How long a commit pauses while other nodes are too far behind; see lag_control.h.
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

/* The longest pause comes at this many times the setting in excess, or as many seconds. */
#define FULL_EXCESS			4

/* Remove some marks from the given one on. */
static void
remove_marks(CvgCommitTimes *times, int first, int count)
{
	times->n -= count;
	memmove(&times->marks[first], &times->marks[first + count],
			(times->n - first) * sizeof(CvgLagMark));
}

/* The mark whose loss adds the smallest relative error to any age. */
static int
least_useful_mark(const CvgCommitTimes *times, int64 now)
{
	int			best = 1;
	double		least = 0;

	for (int i = 1; i < times->n - 1; i++)
	{
		double		error = (double) (times->marks[i + 1].at - times->marks[i - 1].at) /
			(double) (now - times->marks[i - 1].at + 1);

		if (i == 1 || error < least)
		{
			best = i;
			least = error;
		}
	}
	return best;
}

void
cvg_commit_times_add(CvgCommitTimes *times, CvgLagMark latest, int64 everywhere)
{
	int			done = 0;

	while (done < times->n && times->marks[done].seq <= everywhere)
		done++;
	remove_marks(times, 0, done);
	if (times->n == CVG_LAG_MARKS)
		remove_marks(times, least_useful_mark(times, latest.at), 1);
	times->marks[times->n++] = latest;
}

/* The rate is that of the last half to whole max_lag, and of half a second at least. */
void
cvg_apply_pace_add(CvgApplyPace *pace, CvgLagMark progress, int64 max_lag)
{
	/* the first time, or the member has been restored or replaced */
	if (pace->latest.at == 0 || progress.seq < pace->latest.seq)
		pace->latest = pace->newer = pace->older = progress;
	if (progress.seq > pace->latest.seq)
		pace->latest = progress;
	if (progress.at - pace->newer.at >= Max(max_lag, SECOND_US) / 2)
	{
		pace->older = pace->newer;
		pace->newer = progress;
	}
}

/* The first mark that a member lacks gives an age that is never too high. */
int64
cvg_lag_of_member(const CvgCommitTimes *times, CvgApplyPace *pace, CvgLagRoute route,
				  int64 now, int64 max_lag)
{
	int64		has = pace->latest.seq;
	int64		stall = route == CVG_LAG_CONNECTED ? CONNECTED_STALL_US : INDIRECT_STALL_US;
	int			lacked = 0;
	int64		age = 0;
	double		needs;

	while (lacked < times->n && times->marks[lacked].seq <= has)
		lacked++;
	if (lacked < times->n && route != CVG_LAG_UNREACHABLE && now - pace->latest.at <= stall)
		age = now - times->marks[lacked].at;
	pace->behind = age > (pace->behind ? max_lag / 2 : max_lag);
	if (!pace->behind || has == pace->older.seq)
		return age;

	/* if a dip of the age released the writers, it would take a whole lag to show their burst */
	age += max_lag / 4;
	needs = (double) (times->marks[times->n - 1].seq - has) * (double) (now - pace->older.at) /
		(double) (has - pace->older.seq);
	return needs < (double) age ? (int64) needs : age;
}

int64
cvg_lag_pause(int64 lag, int64 max_lag)
{
	int64		full = FULL_EXCESS * Max(max_lag, SECOND_US);

	return lag <= max_lag ? 0 : CVG_LAG_MAX_PAUSE_US * Min(lag - max_lag, full) / full;
}
