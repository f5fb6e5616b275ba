/*-------------------------------------------------------------------------
 *
 * ceiling.h
 *	  When a node moves the ceiling of its stamps.
 *
 * The ceiling is a stamp on disk above which no horizon is reported (horizon.h).  A node's
 * *horizon* promises its peers that all its writes up to that stamp are in its log, and the ceiling
 * keeps that true after a crash.  Moving it takes a commit.  No promise depends on when that
 * happens, but whoever waits for the horizon does: the removal of the tombstones of deleted rows,
 * transactions that want the same globally unique value, and writers that are held while a table's
 * key changes.  All of them wait for a stamp that this node has drawn.  So the ceiling is kept
 * ahead of the wall clock while stamps are drawn or seen, and an idle node only brings it up to
 * date at long intervals.  The last own entry that a peer has confirmed is stored with the ceiling
 * (incarnation.h), so a new confirmation counts as activity too.
 *
 * A node numbers its *reports*, which tell the others how far it is, with stamps, and peers ignore
 * a report whose number is not higher than the last.  So the numbers must stay below the stamps
 * after a crash, even if the wall clock is set back.  They follow the node's stamps only up to the
 * ceiling, and count on by one from there.  That matters after an idle time, when the first stamp
 * is far above the ceiling until the manager, the worker that stores the ceiling, runs again.  No
 * other stamp on disk would do: a resync may replace that of an origin's last entry with 0, for
 * "unknown".  Reports also advance the node's clock only up to the ceiling, so that they do not
 * look like activity.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LOG_CEILING_H
#define CVG_CORE_LOG_CEILING_H

#include "core/log/horizon.h"

/* What decides whether the ceiling is moved. */
typedef struct CvgCeilingFacts
{
	CvgStamp	ceiling;		/* the one that is stored */
	CvgStamp	last;			/* the last stamp that was drawn or seen */
	CvgStamp	now;			/* the wall clock */
	bool		drawn;			/* a stamp was drawn since the last look, apart from reports */
	bool		confirmed;		/* a peer has confirmed more than is stored */
} CvgCeilingFacts;

/* Return the time from which the stamps of reports are drawn. */
static inline CvgStamp
cvg_time_for_reports(CvgStamp now, CvgStamp ceiling)
{
	return Min(now, ceiling);
}

/*
 * Return the number of the next report, given that of the last one, a stamp that was just drawn,
 * and the ceiling.  It is above the horizons in our earlier reports, and not above "drawn".  The
 * horizons in our log entries are not limited by the ceiling, and so can be higher.
 */
static inline CvgStamp
cvg_next_report_number(CvgStamp last, CvgStamp drawn, CvgStamp ceiling)
{
	return Max(last + 1, Min(drawn, ceiling + 1));
}

/*
 * Return the ceiling that is to be stored now, or 0 if the stored one will do.  An active node
 * moves it "lead" ahead of the wall clock.  An idle one lets it fall behind by "idle_lag" first.
 */
static inline CvgStamp
cvg_ceiling_to_store(const CvgCeilingFacts *f, int64 lead, int64 idle_lag)
{
	bool		overrun = f->last > f->ceiling + CVG_STAMP_RESERVE / 2;

	if (f->drawn || f->confirmed || overrun)
		return cvg_ceiling_holds(f->ceiling, f->last, f->now, lead / 2) ? 0 :
			cvg_next_ceiling(f->last, f->now, lead);
	return f->now - f->ceiling >= idle_lag ? cvg_next_ceiling(f->last, f->now, 0) : 0;
}

#endif							/* CVG_CORE_LOG_CEILING_H */
