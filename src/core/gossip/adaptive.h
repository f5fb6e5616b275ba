/*-------------------------------------------------------------------------
 *
 * adaptive.h
 *	  Deciding whether commits should go on waiting for other nodes.
 *
 * Level "adaptive" means quorum as long as that works.  It falls back to one when, of the last 200
 * waits, one in ten failed or more than one in a hundred took over 100 ms.  One commit in fifty then
 * still waits, as a probe.  It returns to quorum when fewer than one in a hundred fail, and as few take
 * over 20 ms.  Changes are at least ten seconds apart, and each one restarts the count.  A share is
 * judged only once there are enough waits to measure it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_GOSSIP_ADAPTIVE_H
#define CVG_CORE_GOSSIP_ADAPTIVE_H

#include "core/base/base.h"

#define CVG_ADAPTIVE_WAITS	200

typedef enum CvgAdaptiveChange
{
	CVG_ADAPTIVE_STAYS = 0,
	CVG_ADAPTIVE_FAILING,		/* to one: too many waits failed */
	CVG_ADAPTIVE_SLOW,			/* to one: too many took too long */
	CVG_ADAPTIVE_BACK,			/* to quorum */
	CVG_ADAPTIVE_CHANGES
} CvgAdaptiveChange;

typedef struct CvgAdaptive
{
	bool		one;			/* else quorum */
	int64		changed_at;		/* microseconds */
	int			unmeasured;		/* commits in a row that did not wait */
	int			nwaits;
	int			next;
	int32		waits_us[CVG_ADAPTIVE_WAITS];	/* the last ones; -1: failed */
	int64		changes[CVG_ADAPTIVE_CHANGES];	/* how often for which reason */
} CvgAdaptive;

/* Should the next commit wait for a quorum? */
extern bool cvg_adaptive_waits(CvgAdaptive *a);

/* Record a wait, and return the change of level that it causes, if any. */
extern CvgAdaptiveChange cvg_adaptive_add(CvgAdaptive *a, int64 us, bool failed, int64 now);

#endif							/* CVG_CORE_GOSSIP_ADAPTIVE_H */
