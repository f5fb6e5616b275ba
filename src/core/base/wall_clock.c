/*-------------------------------------------------------------------------
 *
 * wall_clock.c
 *	  Keeping a wall clock that jumps ahead out of the stamps.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/wall_clock.h"

/* What time it is if the wall clock has not been set since it was last believed. */
static CvgStamp
expected_time(CvgWallClock *c, const CvgClockReading *r)
{
	if (!c->known && r->last != 0)
	{
		c->offset = r->last - r->boot;
		c->known = true;
	}
	return c->known ? Max(r->boot + c->offset, r->last) : r->wall;
}

/* Would a node whose clock shows this time accept a stamp from our wall clock? */
static bool
agrees(const CvgClockReading *r, CvgStamp time)
{
	return r->wall - r->max_skew <= time;
}

static void
believe(CvgWallClock *c, const CvgClockReading *r)
{
	*c = (CvgWallClock) {.known = true,.believed = true,.offset = r->wall - r->boot};
}

CvgStamp
cvg_wall_time(CvgWallClock *c, const CvgClockReading *r, bool for_write)
{
	CvgStamp	expected = expected_time(c, r);
	bool		downtime = !c->believed && r->wall - expected <= CVG_CLOCK_DOWNTIME_US;

	return agrees(r, expected) || (for_write && downtime) ? r->wall : expected;
}

void
cvg_wall_check(CvgWallClock *c, const CvgClockReading *r, CvgStamp peers_stamp, bool alone)
{
	int64		offset = r->wall - r->boot;

	if (agrees(r, expected_time(c, r)) || agrees(r, peers_stamp) || (alone && !c->believed))
		believe(c, r);
	else if (!c->doubted || offset - r->max_skew > c->doubted_offset)
	{
		c->doubted = true;
		c->doubted_offset = offset;
		c->doubted_at = r->boot;
	}
	else if (r->boot - c->doubted_at >= CVG_CLOCK_DOUBT_US)
		believe(c, r);
}

void
cvg_wall_heard(CvgWallClock *c, const CvgClockReading *r, CvgStamp peer_wall)
{
	if (!agrees(r, peer_wall))
		c->doubted_at = r->boot;
	else if (!c->believed)
		believe(c, r);
}
