/*-------------------------------------------------------------------------
 *
 * lag_control.h
 *	  Throttling commits while other nodes are too far behind (converge.max_lag).
 *
 * storage/log/throttle.c samples our commits and each member's progress, computes the lag with
 * these functions, and makes sessions pause after a commit.
 *
 * A member's *lag* is the age of the oldest of our transactions that it has not applied.  That
 * alone is a poor signal, since it reflects what was written a whole lag ago: writers would
 * alternate between full speed and a standstill.  So we also estimate how long the member needs for
 * its present backlog, at the rate at which it has been applying, and take the smaller of the two
 * times.  The estimate responds at once when writers slow down.
 *
 * The pause is proportional to the excess of the lag over the setting, and bounded.  The lag
 * therefore settles somewhat above the setting, where writers are as fast as the slowest member.
 *
 * Times, including max_lag, are in microseconds of a monotonic clock.  All structs start as zeroes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_LAG_CONTROL_H
#define CVG_CORE_STREAM_LAG_CONTROL_H

#include "core/base/base.h"

#define CVG_LAG_MAX_PAUSE_US	250000

/* The interval at which the caller takes its measurements while there are commits. */
#define CVG_LAG_TICK_US			10000

#define CVG_LAG_SAMPLES			256

/* A sample: at this time, our transactions up to seq were committed, or applied by a member. */
typedef struct CvgLagSample
{
	int64		seq;
	int64		at;
} CvgLagSample;

/* When our transactions were committed, as samples from the oldest to the newest. */
typedef struct CvgCommitTimes
{
	int			n;
	CvgLagSample samples[CVG_LAG_SAMPLES];
} CvgCommitTimes;

/* Samples of one member's progress, from which its rate of applying is computed. */
typedef struct CvgApplyPace
{
	CvgLagSample latest;		/* its progress, and when that last changed */
	CvgLagSample newer;			/* a sample that will replace "older" */
	CvgLagSample older;			/* the rate is measured from this sample until now */
	bool		behind;			/* its lag has exceeded the setting, and not halved since */
} CvgApplyPace;

/* How a member gets our transactions, as far as we can tell. */
typedef enum CvgLagRoute
{
	CVG_LAG_UNREACHABLE,		/* it does not respond, or has just closed its connection */
	CVG_LAG_CONNECTED,			/* directly from us */
	CVG_LAG_INDIRECT			/* through other nodes, if at all */
} CvgLagRoute;

/*
 * Add a sample of our latest commit.  Samples up to the seq "everywhere", which all members have
 * applied, are removed.  If there is still no room, the least useful one goes too.
 */
extern void cvg_commit_times_add(CvgCommitTimes *times, CvgLagSample latest, int64 everywhere);

/* Add a sample of a member's progress. */
extern void cvg_apply_pace_add(CvgApplyPace *pace, CvgLagSample progress, int64 max_lag);

/*
 * Return the lag of a member, for cvg_lag_pause(), and update pace->behind.  Returns 0 if
 * throttling would not help the member, because it is unreachable or has stopped applying.
 */
extern int64 cvg_lag_of_member(const CvgCommitTimes *times, CvgApplyPace *pace, CvgLagRoute route,
							   int64 now, int64 max_lag);

/* Return how long to pause after a commit, given the largest lag of any member. */
extern int64 cvg_lag_pause(int64 lag, int64 max_lag);

#endif							/* CVG_CORE_STREAM_LAG_CONTROL_H */
