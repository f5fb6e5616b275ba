/*-------------------------------------------------------------------------
 *
 * lag_control.h
 *	  How long a commit pauses while other nodes are too far behind (converge.max_lag).
 *
 * A member's lag is the age of the oldest entry of ours that it lacks.  That alone is a poor
 * signal, since it reflects what was written a whole lag ago: writers would alternate between full
 * speed and a standstill.  So the lag counts only as far as the member also needs that long for its
 * present backlog, at the rate at which it has been applying.  That responds at once.
 *
 * The pause is proportional to the excess over the setting, and bounded.  The lag therefore
 * settles somewhat above the setting, where writers are as fast as the slowest member.
 *
 * Times are in microseconds, of a clock that does not jump.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_LAG_CONTROL_H
#define CVG_CORE_STREAM_LAG_CONTROL_H

#include "core/base/base.h"

#define CVG_LAG_MAX_PAUSE_US	250000

/* The interval at which the caller takes its measurements while there are commits. */
#define CVG_LAG_TICK_US			10000

#define CVG_LAG_MARKS			256

/* Our entries up to seq were committed, or applied by a member, at this time. */
typedef struct CvgLagMark
{
	int64		seq;
	int64		at;
} CvgLagMark;

/* When our entries were committed, oldest first.  All structs here start as zeros. */
typedef struct CvgCommitTimes
{
	int			n;
	CvgLagMark	marks[CVG_LAG_MARKS];
} CvgCommitTimes;

/* How a member gets on with our entries. */
typedef struct CvgApplyPace
{
	CvgLagMark	latest;			/* when its progress last changed */
	CvgLagMark	newer;			/* the rate is measured since the older of these */
	CvgLagMark	older;
	bool		behind;			/* its lag has exceeded the setting, and not halved since */
} CvgApplyPace;

/* How a member gets our entries, as far as we can tell. */
typedef enum CvgLagRoute
{
	CVG_LAG_UNREACHABLE,		/* it is silent, or has just closed its connection */
	CVG_LAG_CONNECTED,
	CVG_LAG_INDIRECT			/* through other nodes, if at all */
} CvgLagRoute;

/* Note the latest commit, and forget those up to "everywhere", which all members have. */
extern void cvg_commit_times_add(CvgCommitTimes *times, CvgLagMark latest, int64 everywhere);

/* Note a member's progress in our entries. */
extern void cvg_apply_pace_add(CvgApplyPace *pace, CvgLagMark progress, int64 max_lag);

/* The lag that pauses go by; 0 if slowing down would not help the member. */
extern int64 cvg_lag_of_member(const CvgCommitTimes *times, CvgApplyPace *pace, CvgLagRoute route,
							   int64 now, int64 max_lag);

/* The pause after a commit, for the largest lag of any member. */
extern int64 cvg_lag_pause(int64 lag, int64 max_lag);

#endif							/* CVG_CORE_STREAM_LAG_CONTROL_H */
