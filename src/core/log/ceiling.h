/*-------------------------------------------------------------------------
 *
 * ceiling.h
 *	  When a node moves the ceiling of its stamps.
 *
 * The ceiling is a stamp on disk above which no horizon is reported (horizon.h).  Moving it takes a
 * commit.  No promise depends on when that happens, but whoever waits for the horizon does: the
 * removal of tombstones, rivals of a bid, and writers that are held for a change of key.  All of
 * them wait for a stamp that this node has drawn.  So the ceiling is kept ahead of the wall clock
 * while stamps are drawn or seen, and an idle node only brings it up to date at long intervals.
 * The last own entry that a peer has confirmed is stored with the ceiling (incarnation.h), so a new
 * confirmation counts as activity too.
 *
 * An idle node still numbers its reports with stamps, and peers ignore a report whose number is not
 * higher than the last.  Those stamps therefore follow the wall clock only up to the ceiling, and
 * count on by one from there.  That keeps them below the stamps after a crash, even if the wall
 * clock is set back.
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
