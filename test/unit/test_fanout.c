/*
 * test_fanout.c: the fan-out that a setting means, when a route is doubted, and when a node is
 * stuck.  The choice of links is tested by test/sim/fanout.c.
 */
#include "unit.h"

#include "core/members/fanout.h"

static void
test_setting(void)
{
	CHECK(cvg_fanout_of(CVG_FANOUT_ALL, 100) == CVG_FANOUT_ALL);
	CHECK(cvg_fanout_of(CVG_FANOUT_AUTO, 7) == CVG_FANOUT_ALL, "eight nodes are all linked");
	CHECK(cvg_fanout_of(CVG_FANOUT_AUTO, 8) == 3);
	CHECK(cvg_fanout_of(1, 2) == 1);
	CHECK(cvg_fanout_of(2, 2) == CVG_FANOUT_ALL, "there is nothing to choose");
}

static void
test_doubt(void)
{
	const int64 beat = 1000;
	CvgDoubt	doubt = {0};

	CHECK(!cvg_route_is_doubted(&doubt, 5, 5, 1 * beat, beat));
	CHECK(!cvg_route_is_doubted(&doubt, 5, 5, 9 * beat, beat), "the peer has nothing more");
	CHECK(!cvg_route_is_doubted(&doubt, 5, 6, 10 * beat, beat), "the entry may be on its way");
	CHECK(!cvg_route_is_doubted(&doubt, 6, 8, 11 * beat, beat));
	CHECK(!cvg_route_is_doubted(&doubt, 7, 9, 12 * beat, beat), "entries come, if a little later");
	CHECK(cvg_route_is_doubted(&doubt, 7, 9, 13 * beat, beat), "none has come for a heartbeat");
	CHECK(cvg_route_is_doubted(&doubt, 9, 9, 14 * beat, beat),
		  "the next entry is not to wait again");
	CHECK(!cvg_route_is_doubted(&doubt, 9, 9, 30 * beat, beat));
}

static void
test_stuck(void)
{
	const int64 beat = 1000000;
	int64		until = 0;

	CHECK(!cvg_fanout_is_stuck(&until, 4 * beat, 10 * beat, beat), "it may only be busy");
	CHECK(cvg_fanout_is_stuck(&until, 5 * beat, 11 * beat, beat));
	CHECK(cvg_fanout_is_stuck(&until, 0, 70 * beat, beat), "it may stall again");
	CHECK(!cvg_fanout_is_stuck(&until, 0, 71 * beat, beat));
}

int
main(void)
{
	test_setting();
	test_doubt();
	test_stuck();
	return unit_done();
}
