/*-------------------------------------------------------------------------
 *
 * adaptive.h
 *	  Whether to go on waiting for other nodes.
 *
 * Level "adaptive" is quorum as long as that works: it becomes one when of
 * the last 200 waits one in ten failed, or more than one in a hundred took
 * above 100 ms.  Then one commit in fifty still waits, as a probe; it is quorum
 * again when fewer than one in a hundred failed and as few took above 20 ms.
 * No change follows another within ten seconds, and each begins a new count.
 * A share is judged once there are enough waits to know it.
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

/* Is the next commit to wait for a quorum? */
extern bool cvg_adaptive_waits(CvgAdaptive *a);

/* One has waited. */
extern CvgAdaptiveChange cvg_adaptive_add(CvgAdaptive *a, int64 us, bool failed, int64 now);

#endif							/* CVG_CORE_GOSSIP_ADAPTIVE_H */
