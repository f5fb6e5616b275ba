/*-------------------------------------------------------------------------
 *
 * wall_clock.c
 *	  Keeping a wall clock that jumps ahead out of the timestamps of writes.
 *
 * wall_clock.h explains when the wall clock is believed or doubted, and describes the exported
 * functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/base/wall_clock.h"

/*
 * Return the time that the wall clock should show if nobody has set it since it was last believed.
 * After a server start, this initializes c->offset from the last timestamp.
 */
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

/* Would a node whose clock shows "time" accept a timestamp from our wall clock? */
static bool
agrees(const CvgClockReading *r, CvgStamp time)
{
	return r->wall - r->max_skew <= time;
}

/* Accept the wall clock as right, and end any doubt. */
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
		/* the first jump, or a further one: the period of doubt begins now */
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
