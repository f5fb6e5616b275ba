/*
 * Which of our reports a member has heard, and how old what is here of it is:
 * core/members/heard.h.
 */
#include "unit.h"
#include "core/members/heard.h"

static CvgStampSamples samples;

static void
test_samples(void)
{
	int			i;

	memset(&samples, 0, sizeof(samples));
	CHECK(cvg_samples_time(&samples, 1000) == 0);
	/* stamps of a clock that is far ahead: a sample has our own time */
	for (i = 1; i <= CVG_STAMP_SAMPLES + 10; i++)
		cvg_samples_add(&samples, 1000000 + i * 10, i * 100, 100);
	CHECK(cvg_samples_time(&samples, 1000000 + 50 * 10) == 50 * 100);
	CHECK(cvg_samples_time(&samples, 1000000 + 50 * 10 + 9) == 50 * 100);
	CHECK(cvg_samples_time(&samples, 1000000 + 10 * 10) == 0);	/* too long ago */
	CHECK(cvg_samples_time(&samples, PG_INT64_MAX) == (CVG_STAMP_SAMPLES + 10) * 100);
	/* too soon after the latest one */
	cvg_samples_add(&samples, 3000000, (CVG_STAMP_SAMPLES + 10) * 100 + 99, 100);
	CHECK(cvg_samples_time(&samples, PG_INT64_MAX) == (CVG_STAMP_SAMPLES + 10) * 100);
}

static CvgReport
report_with(int64 seq, uint8 flags)
{
	static CvgBuf progress;
	CvgClockEntry entry = {cvg_slice_cstring("b"), seq};
	CvgReport	report = {0};

	if (progress.data == NULL)
		cvg_buf_init(&progress);
	cvg_buf_reset(&progress);
	CHECK(cvg_vclock_from_entries(&entry, 1, &progress) == CVG_OK);
	report.replica_id = entry.id;
	report.progress = cvg_buf_slice(&progress);
	report.flags = flags;
	return report;
}

static void
test_age(void)
{
	CvgFreshness	heard = {0};
	CvgReport	report = report_with(7, 0);

	CHECK(cvg_heard_age(&heard, 7, 1000) == -1);
	(void) cvg_heard_update(&heard, &report, (CvgReply) {.sent_at = 500}, NULL, 5);
	CHECK(cvg_heard_age(&heard, 6, 1000) == -1);
	CHECK(cvg_heard_age(&heard, 7, 1000) == 500);
	/* a later answer does not take the place of one that is not covered yet */
	report = report_with(9, 0);
	(void) cvg_heard_update(&heard, &report, (CvgReply) {.sent_at = 800}, NULL, 6);
	CHECK(cvg_heard_age(&heard, 7, 1000) == 500);
	(void) cvg_heard_update(&heard, &report, (CvgReply) {.sent_at = 900}, NULL, 7);
	CHECK(cvg_heard_age(&heard, 8, 1000) == 500);
	CHECK(cvg_heard_age(&heard, 9, 1000) == 100);
	/* who passes it on may not know its node's entries */
	report = report_with(0, CVG_REPORT_PARTIAL);
	(void) cvg_heard_update(&heard, &report, (CvgReply) {.sent_at = 990}, NULL, 9);
	CHECK(cvg_heard_age(&heard, 8, 1000) == 500);
}

/* A member still echoes a report that we made before a crash, by a clock that was ahead. */
static void
test_outdated_echo(void)
{
	CvgFreshness	heard = {0};
	CvgReport	report = report_with(7, 0);

	memset(&samples, 0, sizeof(samples));
	cvg_samples_add(&samples, 50, 500, 100);
	(void) cvg_heard_update(&heard, &report, (CvgReply) {.heard = 80,.last = 50}, &samples, 7);
	(void) cvg_heard_update(&heard, &report, (CvgReply) {.heard = 80,.last = 90}, &samples, 7);
	CHECK(!cvg_poll_answered((CvgPoll) {1, 50}, &heard) && cvg_heard_age(&heard, 7, 1000) == -1);
	(void) cvg_heard_update(&heard, &report, (CvgReply) {.heard = 90,.last = 90}, &samples, 7);
	CHECK(cvg_poll_answered((CvgPoll) {1, 50}, &heard) && cvg_heard_age(&heard, 7, 1000) == 500);
}

/* Our timestamps are above the ceiling, and so is a member's horizon from before a poll. */
static void
test_horizon_above_ceiling(void)
{
	CvgFreshness by_echo = {0};
	CvgFreshness by_horizon;
	CvgReport	report = report_with(7, 0);
	CvgPoll		poll = {.kick = 1,.stamp = 50,.drawn = 90};
	CvgReply	reply = {.heard = 80,.last = 90,.echo = 49};

	memset(&samples, 0, sizeof(samples));
	cvg_samples_add(&samples, 49, 500, 100);
	cvg_samples_add(&samples, 50, 900, 100);
	(void) cvg_heard_update(&by_echo, &report, reply, &samples, 7);
	CHECK(!cvg_poll_answered(poll, &by_echo), "an old horizon is no answer");
	CHECK(cvg_heard_age(&by_echo, 7, 1000) == 500, "and does not make data look fresh");
	by_horizon = by_echo;
	(void) cvg_heard_update(&by_horizon, &report, (CvgReply) {.heard = 90,.last = 90}, &samples, 7);
	CHECK(cvg_poll_answered(poll, &by_horizon));
	reply.echo = 50;
	CHECK(cvg_heard_update(&by_echo, &report, reply, &samples, 7), "an echo wakes who waits");
	CHECK(cvg_poll_answered(poll, &by_echo) && cvg_heard_age(&by_echo, 7, 1000) == 100);
}

static void
test_news(void)
{
	CHECK(cvg_needs_echoes(true, false), "a member that does not pull from us hears no kick");
	CHECK(!cvg_needs_echoes(true, true) && !cvg_needs_echoes(false, false));
	CHECK(!cvg_heard_new_answer(50, 0, 49));
	CHECK(cvg_heard_new_answer(50, 49, 50));
	CHECK(!cvg_heard_new_answer(50, 50, 50), "an answer is passed on once");
	CHECK(!cvg_heard_new_answer(CVG_ASKS_NOTHING, 0, 50));
	CHECK(!cvg_heard_new_poll(0, CVG_ASKS_NOTHING));
	CHECK(cvg_heard_new_poll(CVG_ASKS_NOTHING, 60));
	CHECK(!cvg_heard_new_poll(60, 60), "a poll is passed on once");
}

static void
test_up_to(void)
{
	char		id[CVG_MAX_REPLICA_ID + 1];
	CvgClockEntry entries[2] = {{cvg_slice_cstring("a~1"), 5},
								{cvg_echo_id(cvg_slice_cstring("a"), id), 8}};
	CvgFreshness	heard = {0};
	CvgBuf		clock;

	cvg_buf_init(&clock);
	CHECK(cvg_vclock_from_entries(entries, 2, &clock) == CVG_OK);
	heard.ours = cvg_heard_up_to(cvg_buf_slice(&clock), cvg_slice_cstring("a"),
								 cvg_slice_cstring("a~1"));
	CHECK(heard.ours == 8 && cvg_poll_answered((CvgPoll) {1, 8}, &heard) &&
		  !cvg_poll_answered((CvgPoll) {1, 9}, &heard));
	CHECK(cvg_heard_up_to(cvg_buf_slice(&clock), cvg_slice_cstring("b"),
						  cvg_slice_cstring("a~1")) == 5);
	cvg_buf_free(&clock);
}

int
main(void)
{
	unit_start(1);
	test_samples();
	test_age();
	test_outdated_echo();
	test_horizon_above_ceiling();
	test_news();
	test_up_to();
	return unit_done();
}
