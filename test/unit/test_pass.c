/*
 * From an answer to local transactions: core/stream/pass.h, driven over a few origins
 * while others commit, locks are refused and transactions fail.
 */
#include "unit.h"

#include "core/stream/pass.h"

#define NORIGINS	4
#define NUNITS		12
#define NOW			INT64CONST(1000000)

/* An entry waits for one of another origin, or for nothing (0). */
typedef struct Needs
{
	int			origin;
	int64		seq;
} Needs;

static int64 committed[NORIGINS];
static int64 ours[NORIGINS];	/* as the open transaction has it */
static CvgUnit units[NUNITS];
static Needs needs[NUNITS];
static CvgPass pass;
static int64 now;

static CvgSlice
id_of(int i)
{
	static const char ids[] = "abcd";

	return cvg_slice(ids + i, 1);
}

static int
origin_of(const CvgUnit *u)
{
	return u->header.origin.data[0] - 'a';
}

static int64
progress_of(CvgSlice origin, void *arg)
{
	return committed[origin.data[0] - 'a'];
}

static void
start(void)
{
	memset(committed, 0, sizeof(committed));
	now = NOW;
	cvg_pass_init(&pass, false);
	pass.rules = (CvgPassRules) {cvg_slice_cstring("p"), progress_of, NULL, 0, 1000, 5};
	pass.units = units;
	cvg_pass_reset(&pass, false);
}

static CvgUnit *
add(int origin, int64 seq, int64 nparts)
{
	CvgUnit    *u = &units[pass.nunits];

	memset(u, 0, sizeof(*u));
	needs[pass.nunits++] = (Needs) {0, 0};
	u->header = (CvgEntryHeader) {id_of(origin), seq, seq - 1, NOW};
	u->nchanges = 1;
	u->nparts = nparts;
	return u;
}

static CvgVerdict
decide(const int64 *progress, int at, CvgClockEntry *missing)
{
	const CvgUnit *u = &units[at];

	*missing = (CvgClockEntry) {id_of(needs[at].origin), needs[at].seq};
	if (u->header.seq <= progress[origin_of(u)])
		return CVG_COVERED;
	if (u->header.prev_seq > progress[origin_of(u)])
		return CVG_WAIT_GAP;
	return progress[needs[at].origin] < needs[at].seq ? CVG_WAIT_DEPS : CVG_ADMIT;
}

/* Try what is at hand; what is admitted is applied. */
static void
try_it(bool may_be_busy)
{
	CvgClockEntry missing;
	const CvgUnit *u = &units[pass.at];
	CvgVerdict	verdict = decide(ours, pass.at, &missing);

	CHECK(u->state == CVG_UNIT_NEW, "nothing is tried twice in a transaction");
	if (verdict == CVG_ADMIT && may_be_busy && pass.nentries > 0)
		verdict = CVG_BUSY;
	if (verdict == CVG_ADMIT)
		ours[origin_of(u)] = u->header.seq;
	(void) cvg_pass_tried(&pass, verdict, &missing, unit_below(8) == 0, now);
}

static void
someone_commits(void)
{
	committed[unit_below(NORIGINS)]++;
}

/* One step; failures: how many of a hundred transactions fail at each. */
static void
step(int failures)
{
	CvgClockEntry missing;

	if (pass.step == CVG_PASS_TRY || pass.step == CVG_PASS_COMMIT)
	{
		if (unit_below(100) < failures)
		{
			CHECK(cvg_pass_failed(&pass, CVG_FAIL_CONFLICT, (uint32) unit_rand()));
			return;
		}
	}
	switch (pass.step)
	{
		case CVG_PASS_BEGIN:
			memcpy(ours, committed, sizeof(ours));
			cvg_pass_done(&pass, now);
			break;
		case CVG_PASS_TRY:
			try_it(unit_below(4) == 0);
			break;
		case CVG_PASS_COMMIT:
			memcpy(committed, ours, sizeof(ours));
			cvg_pass_done(&pass, now);
			break;
		case CVG_PASS_LOOK:
			(void) cvg_pass_tried(&pass, decide(committed, pass.at, &missing), &missing, false,
								  now);
			break;
		case CVG_PASS_AWAIT:
			CHECK(pass.wait_ms > 0 && pass.wait_ms <= 200);
			now += unit_below(2) * pass.wait_ms * 1000;
			if (unit_below(2) == 0)
				someone_commits();
			cvg_pass_done(&pass, now);
			break;
		default:
			cvg_pass_done(&pass, now);
	}
}

/* Entries of all origins, some of which wait for one another, and what is left in the end. */
static void
random_answer(void)
{
	int64		seq[NORIGINS] = {0};
	int			n = 1 + unit_below(NUNITS);
	int			steps = 0;
	int64		applied = 0;
	int			i;

	start();
	pass.ahead = true;
	while (pass.nunits < n)
	{
		int			origin = unit_below(NORIGINS);
		int			other = (origin + 1 + unit_below(NORIGINS - 1)) % NORIGINS;

		(void) add(origin, ++seq[origin], 0);
		if (unit_below(3) == 0)
			needs[pass.nunits - 1] = (Needs) {other, seq[other] + unit_below(2)};
	}
	cvg_pass_start(&pass, now);
	for (; pass.step != CVG_PASS_IDLE && steps < 10000; steps++)
		step(10);
	CHECK(steps < 10000, "it comes to an end");
	for (i = 0; i < n; i++)
	{
		bool		blocked = cvg_blocks_find(&pass.blocks, units[i].header.origin) != NULL;

		applied += units[i].state == CVG_UNIT_DONE;
		CHECK(units[i].state ==
			  (blocked && units[i].state != CVG_UNIT_DONE ? CVG_UNIT_NEW : CVG_UNIT_DONE));
		CHECK(units[i].state == CVG_UNIT_NEW ||
				  units[i].header.seq <= committed[origin_of(&units[i])],
			  "what is done is committed");
	}
	for (i = 0; i < pass.blocks.n; i++)
	{
		const CvgBlocked *b = &pass.blocks.items[i];

		CHECK(b->why != CVG_WAIT_DEPS || committed[b->missing[0] - 'a'] < b->missing_seq,
			  "nothing is left that waits for what is here");
	}
	CHECK(pass.applied <= applied);
}

/* Step by step, with nothing that comes between. */
static void
test_order(void)
{
	start();
	(void) add(0, 1, 0);
	(void) add(1, 1, 0);
	needs[1] = (Needs) {2, 1};
	(void) add(1, 2, 0);
	(void) add(2, 1, 0);
	cvg_pass_start(&pass, now);
	CHECK(pass.step == CVG_PASS_BEGIN && pass.lock_timeout_ms == 50);
	step(0);
	CHECK(pass.step == CVG_PASS_TRY && pass.at == 0);
	try_it(false);
	try_it(false);
	CHECK(pass.at == 3, "what follows an entry that waits is not tried");
	if (pass.step == CVG_PASS_TRY)
		try_it(false);
	while (pass.step != CVG_PASS_AWAIT)
		step(0);
	cvg_pass_done(&pass, now);
	CHECK(pass.step == CVG_PASS_BEGIN && pass.at == 1 && pass.blocks.n == 0,
		  "a second pass: it is here now");
	while (pass.step != CVG_PASS_IDLE)
		step(0);
	CHECK(pass.applied == 4 && committed[1] == 2);
}

/* Nobody brings it: how long that is waited for, whatever the clock does. */
static void
test_await(void)
{
	start();
	(void) add(0, 1, 0);
	needs[0] = (Needs) {1, 9};
	cvg_pass_start(&pass, now);
	while (pass.step != CVG_PASS_AWAIT)
		step(0);
	CHECK(pass.wait_ms == 200);
	cvg_pass_done(&pass, now + 150000);
	CHECK(pass.step == CVG_PASS_AWAIT && pass.wait_ms == 50);
	cvg_pass_done(&pass, now - 3600000000);
	CHECK(pass.step == CVG_PASS_AWAIT && pass.wait_ms == 200, "the clock was set back");
	cvg_pass_done(&pass, now);
	CHECK(pass.step == CVG_PASS_IDLE && pass.applied == 0 && pass.blocks.n == 1);
	CHECK(!cvg_pass_may_ask_ahead(&pass, true));
}

/* Conflicts are tried again with less; a value that does not fit once, other errors never. */
static void
test_failures(void)
{
	start();
	units[0] = *add(0, 1, 0);
	units[0].nchanges = 2000;
	(void) add(0, 2, 0);
	cvg_pass_start(&pass, now);
	step(0);
	CHECK(!pass.invalid && cvg_pass_failed(&pass, CVG_FAIL_VALUE, 0));
	CHECK(pass.step == CVG_PASS_BEGIN && pass.invalid && pass.max_entries == 1,
		  "at once, and alone");
	step(0);
	CHECK(cvg_pass_failed(&pass, CVG_FAIL_CONFLICT, 0) && pass.step == CVG_PASS_PAUSE &&
		  pass.wait_ms > 0);
	cvg_pass_done(&pass, now);
	CHECK(pass.step == CVG_PASS_BEGIN && pass.invalid && pass.lock_timeout_ms == 1000,
		  "a large one waits longer");
	step(0);
	try_it(false);
	CHECK(pass.step == CVG_PASS_COMMIT && pass.nentries == 1);
	step(0);
	CHECK(pass.step == CVG_PASS_BEGIN && !pass.invalid && pass.max_entries == 2);
	step(0);
	CHECK(!cvg_pass_failed(&pass, CVG_FAIL_ERROR, 0) && pass.step == CVG_PASS_END);

	start();
	units[0] = *add(0, 1, 0);
	cvg_pass_start(&pass, now);
	step(0);
	(void) cvg_pass_failed(&pass, CVG_FAIL_VALUE, 0);
	step(0);
	CHECK(!cvg_pass_failed(&pass, CVG_FAIL_VALUE, 0), "it was allowed already");
}

/* The peer lacks entries of its own: there is no way on. */
static void
test_end(void)
{
	CvgClockEntry missing;

	start();
	pass.rules.peer = id_of(0);
	(void) add(0, 5, 0);
	cvg_pass_start(&pass, now);
	step(0);
	CHECK(cvg_pass_tried(&pass, decide(ours, 0, &missing), &missing, false, now) == CVG_BLOCK_END);
	CHECK(pass.step == CVG_PASS_END);
}

/* A large entry: first without its parts, then with them. */
static void
test_large(void)
{
	start();
	(void) add(0, 1, 0);
	(void) add(1, 1, 3);
	CHECK(!cvg_pass_may_ask_ahead(&pass, true), "its parts are asked for first");
	cvg_pass_start(&pass, now);
	while (pass.step != CVG_PASS_LOOK)
		step(0);
	CHECK(pass.at == 1 && committed[0] == 1, "all before it is applied");
	step(0);
	CHECK(pass.step == CVG_PASS_IDLE && committed[1] == 0);
	CHECK(strcmp(pass.parts_origin, "b") == 0 && pass.parts_seq == 1);
	CHECK(cvg_pass_has_dropped(&pass));

	cvg_pass_reset(&pass, false);
	(void) add(0, 2, 0);
	add(1, 1, 3)->stored = true;
	cvg_pass_start(&pass, now);
	while (!pass.large)
		step(0);
	CHECK(committed[0] == 2 && pass.step == CVG_PASS_BEGIN, "it has a transaction to itself");
	step(0);
	CHECK(cvg_pass_failed(&pass, CVG_FAIL_CONFLICT, 0) && pass.large,
		  "it is repeated from the disk");
	while (pass.step != CVG_PASS_IDLE)
		step(0);
	CHECK(pass.applied == 2 && committed[1] == 1 && !cvg_pass_has_dropped(&pass));

	/* it comes again, with its parts or without */
	for (int stored = 0; stored < 2; stored++)
	{
		cvg_pass_reset(&pass, false);
		add(1, 1, 3)->stored = stored;
		cvg_pass_start(&pass, now);
		while (pass.step != CVG_PASS_IDLE)
			step(0);
		CHECK(pass.applied == 0 && !cvg_pass_has_dropped(&pass));
	}
}

int
main(void)
{
	int			cases = unit_env_cases(20000);
	uint64		seed = unit_env_seed();
	int			i;

	unit_start(1);
	test_order();
	test_await();
	test_failures();
	test_end();
	test_large();
	for (i = 0; i < cases; i++)
	{
		unit_start(seed + i);
		random_answer();
	}
	return unit_done();
}
