/*
 * The loop of a receiver, step by step: core/stream/receive.h.
 */
#include "unit.h"

#include "core/stream/receive.h"

#define NOW			INT64CONST(1000000)
#define HEARTBEAT	500

static int64 applied;			/* of origin "a" */
static CvgUnit units[4];
static CvgReceive loop;
static int64 now;

static int64
progress_of(CvgSlice origin, void *arg)
{
	return applied;
}

static void
done(void)
{
	cvg_receive_done(&loop, HEARTBEAT, now);
}

/* An exchange whose first request is out. */
static void
start(void)
{
	applied = 0;
	now = NOW;
	cvg_receive_init(&loop, false);
	loop.pass.units = units;
	loop.pass.rules = (CvgPassRules) {cvg_slice_cstring("p"), progress_of, NULL, 0, 1000, 100};
	CHECK(loop.step == CVG_RECEIVE_GREET);
	done();
	CHECK(loop.step == CVG_RECEIVE_ASK && !loop.ahead);
	done();
	CHECK(loop.step == CVG_RECEIVE_HEAR && !loop.pass.ahead);
}

/* An answer with the entries after "from"; more: the peer has others. */
static void
hear_on(int64 from, int n, bool more, bool goes_on)
{
	int			i;

	CHECK(loop.step == CVG_RECEIVE_HEAR && loop.pass.nunits == 0);
	memset(units, 0, sizeof(units));
	for (i = 0; i < n; i++)
		units[i].header = (CvgEntryHeader) {cvg_slice_cstring("a"), from + i + 1, from + i, NOW};
	loop.pass.nunits = n;
	cvg_receive_answered(&loop, more, goes_on);
	CHECK(loop.step == CVG_RECEIVE_CHECK, "whose answer is it?");
	done();
}

static void
hear(int64 from, int n, bool more)
{
	hear_on(from, n, more, false);
}

static void
apply(void)
{
	CvgPass    *p = &loop.pass;

	CHECK(loop.step == CVG_RECEIVE_APPLY);
	while (p->step != CVG_PASS_IDLE)
	{
		if (p->step != CVG_PASS_TRY)
			cvg_pass_done(p, now);
		else if (units[p->at].header.seq <= applied)
			(void) cvg_pass_tried(p, CVG_COVERED, NULL, false, now);
		else
		{
			applied = units[p->at].header.seq;
			(void) cvg_pass_tried(p, CVG_ADMIT, NULL, false, now);
		}
	}
	done();
	CHECK(loop.step == CVG_RECEIVE_TAKE);
	done();
}

static void
test_ahead(void)
{
	start();
	hear(0, 2, true);
	CHECK(loop.step == CVG_RECEIVE_ASK && loop.ahead && applied == 0, "before it is applied");
	done();
	apply();
	CHECK(applied == 2 && loop.step == CVG_RECEIVE_HEAR && loop.pass.ahead,
		  "its answer is on the way");
	hear(2, 1, false);
	apply();
	CHECK(applied == 3 && loop.step == CVG_RECEIVE_ASK && !loop.ahead,
		  "what was dropped before is not known to lack");
	done();
	hear(3, 0, false);
	apply();
	CHECK(loop.step == CVG_RECEIVE_LACK, "there is nothing more");
	done();
	CHECK(loop.step == CVG_RECEIVE_ASK);
	done();
	hear(3, 0, true);
	CHECK(loop.step == CVG_RECEIVE_APPLY, "there is no position to go on from");
	apply();
	CHECK(loop.step == CVG_RECEIVE_ASK);
}

/* One request, several answers. */
static void
test_goes_on(void)
{
	start();
	hear_on(0, 1, false, true);
	apply();
	CHECK(loop.step == CVG_RECEIVE_LACK, "it had no more when it was asked");
	done();
	CHECK(loop.step == CVG_RECEIVE_HEAR && loop.pass.ahead, "what was dropped may lack in it");
	hear_on(1, 1, false, true);
	apply();
	CHECK(applied == 2 && loop.step == CVG_RECEIVE_HEAR && loop.pass.ahead, "once more");
	hear(2, 0, false);
	apply();
	CHECK(loop.step == CVG_RECEIVE_ASK && !loop.ahead, "that was the last one");
	done();
	CHECK(loop.step == CVG_RECEIVE_HEAR && !loop.pass.ahead);

	/* the last one may say that there is more */
	hear_on(2, 1, false, true);
	apply();
	done();
	hear(3, 1, true);
	CHECK(loop.step == CVG_RECEIVE_ASK && loop.ahead);
	done();
	apply();
	hear_on(4, 1, false, true);
	apply();
	CHECK(applied == 5 && loop.step == CVG_RECEIVE_HEAR && !loop.ahead && loop.pass.ahead);
}

/* Answers that bring nothing are looked at less and less often. */
static void
test_pace(void)
{
	int			i;

	start();
	for (i = 0; i < 30; i++)
	{
		hear(0, 1, false);
		applied = 1;
		apply();
		while (loop.step == CVG_RECEIVE_PAUSE)
		{
			now += loop.wait_us;
			done();
		}
		CHECK(loop.step == CVG_RECEIVE_LACK);
		done();
		done();
	}
	now += 30000;
	hear(0, 1, false);
	apply();
	CHECK(loop.step == CVG_RECEIVE_PAUSE && loop.wait_us == 470000, "since the request");
	now -= INT64CONST(3600000000);
	done();
	CHECK(loop.step == CVG_RECEIVE_PAUSE && loop.wait_us == 500000, "the clock was set back");
	now += 499000;
	done();
	CHECK(loop.step == CVG_RECEIVE_PAUSE && loop.wait_us == 1000, "woken too early");
	now += 1000;
	done();
	CHECK(loop.step == CVG_RECEIVE_LACK);
	done();
	done();
	hear(0, 2, false);
	apply();
	CHECK(loop.step == CVG_RECEIVE_LACK, "news");
}

int
main(void)
{
	test_ahead();
	test_goes_on();
	test_pace();
	return unit_done();
}
