/*
 * test_brief.c: the brief form of requests and heads restores every message, is short where little
 * has changed, and refuses damaged bytes.  When reports are passed on (core/members/gossip.h).
 */
#include "unit.h"

#include "core/log/brief.h"
#include "core/members/gossip.h"

#define MEMBERS		24

/* Decoded messages belong to a memory context in the server. */
const char *__asan_default_options(void);
const char *
__asan_default_options(void)
{
	return "detect_leaks=0";
}

static void *
allocate(size_t size)
{
	return palloc(size);
}

/* The values from which the members' reports are made. */
static struct
{
	char		name[8];
	char		replica_id[16];
	int64		progress[MEMBERS];
	int64		horizon[MEMBERS];
	int			turn;			/* 0: none */
	CvgReport	report;
}			members[MEMBERS];

static CvgSlice
clock_of(const int64 *values, int turn)
{
	CvgClockEntry entries[MEMBERS + 1];
	CvgBuf		out = cvg_new_buf();

	for (int i = 0; i < MEMBERS; i++)
		entries[i] = (CvgClockEntry) {cvg_slice_cstring(members[i].replica_id), values[i]};
	entries[MEMBERS] = (CvgClockEntry) {cvg_slice_cstring(psprintf("~~x%d", turn)), turn};
	CHECK(cvg_vclock_from_entries(entries, MEMBERS + 1, &out) == CVG_OK);
	return cvg_buf_slice(&out);
}

static CvgReport
report_of(int i)
{
	CvgReport	report = members[i].report;

	report.node_name = cvg_slice_cstring(members[i].name);
	report.replica_id = cvg_slice_cstring(pstrdup(members[i].replica_id));
	report.progress = clock_of(members[i].progress, 0);
	report.horizon = clock_of(members[i].horizon, members[i].turn);
	return report;
}

static void
begin_group(void)
{
	memset(members, 0, sizeof(members));
	for (int i = 0; i < MEMBERS; i++)
	{
		sprintf(members[i].name, "shop%d", i);
		strcpy(members[i].replica_id, members[i].name);
		members[i].report.generation = INT64CONST(850000000000000);
		for (int k = 0; k < MEMBERS; k++)
		{
			members[i].progress[k] = 1000 + k;
			members[i].horizon[k] = members[i].report.generation - k;
		}
	}
}

/* A number that is not negative: the next one, a far one, an extreme, or 0. */
static int64
another(int64 value)
{
	int			how = unit_below(8);

	return how == 0 ? 0 : how == 1 ? PG_INT64_MAX : how == 2 ? (int64) (unit_rand() >> 1) :
		value % (PG_INT64_MAX / 2) + 1 + unit_below(1000);
}

static void
change_member(int i)
{
	CvgReport  *report = &members[i].report;
	int			k = unit_below(MEMBERS);
	int			what = unit_below(12);

	report->generation = another(report->generation);
	report->dated = unit_below(4) > 0;
	report->made = (unit_below(200) - 100) * 30001;
	if (what < 3)
		members[i].progress[k] = another(members[i].progress[k]);
	else if (what < 6)
		members[i].horizon[k] = another(members[i].horizon[k]);
	else if (what == 6)
		members[i].turn = unit_below(3) * unit_below(1000);
	else if (what == 7)
		report->last_seq = another(report->last_seq);
	else if (what == 8)
		report->obituaries = unit_rand();
	else if (what == 9)
		report->flags = (uint8) unit_below(CVG_REPORT_FLAGS + 1);
	else if (what == 10)
		sprintf(members[i].replica_id, "shop%d~%d", i, unit_below(5));
}

/* Choose the reports of a message, and return their number. */
static int
some_reports(CvgReport *reports)
{
	int			n = 0;

	for (int i = 0; i < MEMBERS; i++)
	{
		if (unit_below(3) == 0)
			change_member(i);
		if (unit_below(3) == 0)
			reports[n++] = report_of(i);
	}
	return n;
}

static void
check_dates(const CvgReport *sent, const CvgReport *got, int n)
{
	for (int i = 0; i < n; i++)
	{
		CHECK(got[i].dated == sent[i].dated);
		CHECK(!sent[i].dated ||
			  (got[i].made <= sent[i].made && got[i].made > sent[i].made - CVG_BRIEF_TICK_US),
			  "a report never seems younger than it is");
	}
}

static void
test_heads(void)
{
	CvgBriefs	sender = {allocate};
	CvgBriefs	receiver = {allocate};

	begin_group();
	for (int round = 0; round < unit_env_cases(300); round++)
	{
		CvgReport	reports[MEMBERS];
		CvgHead		head = {(CvgStamp) unit_rand(), unit_below(2), unit_below(2)};
		CvgHead		got;
		CvgBuf		bufs[3] = {cvg_new_buf(), cvg_new_buf(), cvg_new_buf()};
		size_t		size;

		head.nreports = some_reports(head.reports = reports);
		head.progress = head.nreports > 0 && unit_below(2) ? reports[0].progress :
															 report_of(0).progress;
		cvg_brief_head_encode(&sender, &head, &bufs[0]);
		CHECK(cvg_brief_head_decode(&receiver, cvg_buf_slice(&bufs[0]), &got, &size) == CVG_OK);
		cvg_head_encode(&head, &bufs[1]);
		cvg_head_encode(&got, &bufs[2]);
		CHECK(cvg_slice_eq(cvg_buf_slice(&bufs[1]), cvg_buf_slice(&bufs[2])), "head %d", round);
		check_dates(reports, got.reports, Min(head.nreports, got.nreports));
	}
	cvg_briefs_reset(&sender);
	cvg_briefs_reset(&receiver);
}

static CvgRequest
some_request(CvgReport *reports, CvgSlice *except)
{
	CvgRequest	req = {CVG_PROTOCOL_VERSION, report_of(0).replica_id, unit_rand() % 2,
					   CVG_WANT_EXCEPT};

	/* in the order of a clock, as they are restored */
	for (int i = 2; i < 10; i++)
	{
		if (unit_below(4) > 0)
			except[req.nexcept++] = cvg_slice_cstring(members[i].name);
	}
	req.except = except;
	req.max_bytes = another(1);
	req.wait_ms = unit_below(2) * PG_INT32_MAX;
	req.nreports = some_reports(req.reports = reports);
	req.progress = req.nreports > 0 && unit_below(2) ? reports[0].progress : report_of(1).progress;
	req.position = unit_below(2) ? report_of(2).progress : cvg_slice(NULL, 0);
	req.anchor_stamp = another(1);
	req.restart = unit_below(2);
	req.compress = unit_below(2);
	req.heard = another(1);
	req.window = another(1);
	req.sent = another(1);
	req.received = another(1);
	return req;
}

static void
test_requests(void)
{
	CvgBriefs	sender = {allocate};
	CvgBriefs	receiver = {allocate};

	begin_group();
	for (int round = 0; round < unit_env_cases(300); round++)
	{
		CvgReport	reports[MEMBERS];
		CvgSlice	except[MEMBERS];
		CvgRequest	req = some_request(reports, except);
		CvgRequest	got;
		CvgBuf		bufs[3] = {cvg_new_buf(), cvg_new_buf(), cvg_new_buf()};
		bool		begins;

		if (round % 100 == 0)
			cvg_briefs_reset(&sender);
		cvg_brief_request_encode(&sender, &req, &bufs[0]);
		CHECK(cvg_request_is_brief(cvg_buf_slice(&bufs[0])));
		CHECK(round % 100 == 0 ||
			  cvg_brief_request_decode(&(CvgBriefs) {allocate}, cvg_buf_slice(&bufs[0]), &got,
									   &begins) != CVG_OK, "it builds on earlier requests");
		CHECK(cvg_brief_request_decode(&receiver, cvg_buf_slice(&bufs[0]), &got, &begins) ==
			  CVG_OK);
		CHECK(begins == (round % 100 == 0) && got.sent == req.sent && got.received == req.received);
		cvg_stream_encode(&req, &bufs[1]);
		cvg_stream_encode(&got, &bufs[2]);
		CHECK(cvg_slice_eq(cvg_buf_slice(&bufs[1]), cvg_buf_slice(&bufs[2])), "request %d", round);
		check_dates(reports, got.reports, Min(req.nreports, got.nreports));
	}
}

/* Members that are only alive take three bytes each, and their clocks are restored. */
static void
test_signs_of_life(void)
{
	CvgBriefs	sender = {allocate};
	CvgBriefs	receiver = {allocate};
	CvgReport	reports[MEMBERS];
	CvgHead		head = {.nreports = MEMBERS,.reports = reports};
	CvgHead		got;
	CvgBuf		buf = cvg_new_buf();
	size_t		size;

	begin_group();
	for (int round = 0; round < 2; round++)
	{
		for (int i = 0; i < MEMBERS; i++)
		{
			members[i].report.generation++;
			reports[i] = report_of(i);
			reports[i].same_clocks = round > 0 && i > 0;
			if (reports[i].same_clocks)
				reports[i].progress = reports[i].horizon = cvg_slice(NULL, 0);
		}
		head.progress = reports[0].progress;
		cvg_buf_reset(&buf);
		cvg_brief_head_encode(&sender, &head, &buf);
		CHECK(cvg_brief_head_decode(&receiver, cvg_buf_slice(&buf), &got, &size) == CVG_OK);
	}
	CHECK(buf.len <= 3 + 3 * MEMBERS, "%zu bytes", buf.len);
	CHECK(cvg_slice_eq(got.reports[5].horizon, report_of(5).horizon));
	CHECK(got.reports[5].generation == members[5].report.generation);
}

/* A damaged message is refused, or gives valid clocks and names. */
static void
test_damage(void)
{
	begin_group();
	for (int round = 0; round < unit_env_cases(300) * 5; round++)
	{
		CvgBriefs	sender = {allocate};
		CvgBriefs	receiver = {allocate};
		CvgReport	reports[MEMBERS];
		CvgSlice	except[MEMBERS];
		CvgRequest	req = some_request(reports, except);
		CvgBuf		buf = cvg_new_buf();
		bool		begins;

		req.nreports = Min(req.nreports, 2);
		cvg_brief_request_encode(&sender, &req, &buf);
		CHECK(cvg_brief_request_decode(&receiver, cvg_slice(buf.data, unit_below(buf.len)), &req,
									   &begins) != CVG_OK, "a request that is cut off");
		buf.data[unit_below(buf.len)] = (uint8) unit_rand();
		if (cvg_brief_request_decode(&receiver, cvg_buf_slice(&buf), &req, &begins) == CVG_OK)
		{
			cvg_buf_reset(&buf);
			cvg_stream_encode(&req, &buf);
			CHECK(cvg_stream_decode(cvg_buf_slice(&buf), &req, NULL) == CVG_OK);
		}
		cvg_briefs_reset(&sender);
		cvg_briefs_reset(&receiver);
	}
}

static void
test_passing_on(void)
{
	const int64 second = 1000000;
	const CvgReport report = {0};
	const CvgRecipient hearing = {CVG_REMARK_HEARS};
	char		id[CVG_MAX_REPLICA_ID + 1];

	CHECK(!cvg_gossip_is_due(&(CvgOccasion) {.since = second / 2,.heartbeat = second}));
	CHECK(cvg_gossip_is_due(&(CvgOccasion) {.since = second - 1,.heartbeat = second}));
	CHECK(!cvg_gossip_is_due(&(CvgOccasion) {.served = true,.since = second,.heartbeat = second}));
	CHECK(cvg_gossip_is_due(&(CvgOccasion) {.urgent = true,.served = true,.heartbeat = second}));
	CHECK(cvg_gossip_is_due(
		&(CvgOccasion) {.awaited = true,.since = second / 4,.heartbeat = second}));
	CHECK(cvg_gossip_is_needed(&report, &(CvgRecipient) {CVG_REMARK_PULLS}, false));
	CHECK(!cvg_gossip_is_needed(&report, &hearing, false));
	CHECK(cvg_gossip_is_needed(&report, &hearing, true));
	CHECK(cvg_gossip_is_needed(&(CvgReport) {.flags = CVG_REPORT_FORGOTTEN}, &hearing, false),
		  "a member does not tell of its own removal");
	CHECK(!cvg_gossip_is_needed(&report, &(CvgRecipient) {.sent_it = true}, false));
	CHECK(!cvg_gossip_is_needed(&report, &(CvgRecipient) {.sent_it = true}, true));
	CHECK(cvg_gossip_is_needed(&report, &(CvgRecipient) {.sent_it = true,.is_new = true}, false),
		  "after a restart a node gets back the last report of a member that is down");

	CHECK(cvg_gossip_horizon(105 * second, 0, 0, CVG_EXACT_NODES, second) == 105 * second);
	CHECK(cvg_gossip_horizon(105 * second, 97 * second, 0, 10, second) == 90 * second);
	CHECK(cvg_gossip_horizon(105 * second, 0, 103 * second, 10, second) == 103 * second,
		  "what was written does not wait for a sample");
	CHECK(cvg_gossip_horizon(105 * second, 105 * second, 0, 10, second) == 100 * second);
	CHECK(cvg_gossip_horizon(105 * second, 105 * second, 103 * second, 10, second) == 103 * second);
	CHECK(cvg_gossip_horizon(105 * second, 105 * second, 107 * second, 10, second) == 105 * second,
		  "no more is promised than is known");

	CHECK(cvg_slice_eq(cvg_remark_node(cvg_remark_id(cvg_slice_cstring("a"), id)),
					   cvg_slice_cstring("a")));
	CHECK(cvg_remark_node(cvg_slice_cstring("~a")).len == 0, "an echo");
	CHECK(cvg_remark_node(cvg_slice_cstring("~~x~")).len == 0, "a turn");
}

/* Return after how many heartbeats of so many seconds reports are passed on. */
static int
beats_until_due(CvgOccasion o, int seconds)
{
	o.since = o.heartbeat = seconds * INT64CONST(1000000);
	while (!cvg_gossip_is_due(&o))
		o.since += o.heartbeat;
	return (int) (o.since / o.heartbeat);
}

static void
test_many_links(void)
{
	CHECK(beats_until_due((CvgOccasion) {.links = 31}, 1) == 1);
	CHECK(beats_until_due((CvgOccasion) {.links = 32}, 1) == 2);
	CHECK(beats_until_due((CvgOccasion) {.links = 255}, 1) == 3, "no member may seem silent");
	CHECK(beats_until_due((CvgOccasion) {.links = 255}, 10) == 1);
	CHECK(beats_until_due((CvgOccasion) {.links = 100,.their_links = 50}, 1) == 1);
	CHECK(beats_until_due((CvgOccasion) {.links = 100,.awaited = true}, 1) == 1);
}

static void
test_onlookers(void)
{
	const CvgOccasion shop = {.urgent = true,.heartbeat = 1000000,.links = 100,.their_links = 1};
	CvgOccasion others[] = {shop, shop, shop, shop};

	CHECK(cvg_gossip_is_due(&shop) && cvg_gossip_looks_on(&shop));
	others[0].involved = true;
	others[1].their_links = 2;
	others[2].links = CVG_MANY_LINKS - 1;
	others[3].since = CVG_SLOWEST_PASS_US;
	for (int i = 0; i < lengthof(others); i++)
		CHECK(!cvg_gossip_looks_on(&others[i]), "%d gets all reports", i);
}

int
main(void)
{
	test_many_links();
	test_onlookers();
	unit_start(unit_env_seed());
	test_heads();
	test_requests();
	test_signs_of_life();
	test_damage();
	test_passing_on();
	return unit_done();
}
