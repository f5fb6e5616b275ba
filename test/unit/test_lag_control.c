/*
 * Lag control (core/stream/lag_control.h), with a simulation of sessions that commit as fast as
 * they may and a member that applies at a fixed rate.
 */
#include "unit.h"
#include "core/stream/lag_control.h"

#define MS			INT64CONST(1000)
#define SECOND		(1000 * MS)
#define MAX_SESSIONS	200
#define MAX_ENTRIES		(1 << 21)

typedef struct Load
{
	int			sessions;
	int64		commit_us;		/* what a transaction takes without a pause */
	int64		apply_per_s;
	int64		ack_every;		/* how often the member reports */
	int64		max_lag;
} Load;

/* Of the last third of a run. */
typedef struct Outcome
{
	int64		least_lag;
	int64		most_lag;
	int64		commits_per_s;
	int64		longest_pause;
} Outcome;

static int64 committed_at[MAX_ENTRIES];

/* Run for 45 times the setting, in steps of a millisecond. */
static Outcome
simulate(Load load)
{
	CvgCommitTimes times = {0};
	CvgApplyPace pace = {0};
	int64		next_commit[MAX_SESSIONS] = {0};
	int64		end = 45 * load.max_lag;
	int64		seq = 0;
	int64		acked = 0;
	int64		lag = 0;
	double		applied = 0;
	Outcome		out = {.least_lag = PG_INT64_MAX};

	for (int64 now = MS; now < end; now += MS)
	{
		bool		counts = now > end / 3 * 2;

		for (int i = 0; i < load.sessions; i++)
		{
			int64		pause = cvg_lag_pause(lag, load.max_lag);

			for (; next_commit[i] < now && seq < MAX_ENTRIES - 1; out.commits_per_s += counts)
			{
				committed_at[++seq] = now;
				next_commit[i] += load.commit_us / 2 + unit_below((int) load.commit_us) + pause;
				out.longest_pause = Max(out.longest_pause, counts ? pause : 0);
			}
		}
		applied = Min(applied + load.apply_per_s / 1000.0, (double) seq);
		if (now % load.ack_every == 0)
			acked = (int64) applied;
		if (now % CVG_LAG_TICK_US == 0)
		{
			cvg_commit_times_add(&times, (CvgLagSample) {seq, now}, acked);
			cvg_apply_pace_add(&pace, (CvgLagSample) {acked, now}, load.max_lag);
			lag = cvg_lag_of_member(&times, &pace, CVG_LAG_CONNECTED, now, load.max_lag);
		}
		if (counts)
		{
			int64		real = (int64) applied < seq ? now - committed_at[(int64) applied + 1] : 0;

			out.least_lag = Min(out.least_lag, real);
			out.most_lag = Max(out.most_lag, real);
		}
	}
	out.commits_per_s = out.commits_per_s * SECOND / (end / 3);
	printf("# lag %" PRId64 " to %" PRId64 " ms, %" PRId64 " commits/s, pauses to %" PRId64 " us\n",
		   out.least_lag / MS, out.most_lag / MS, out.commits_per_s, out.longest_pause);
	return out;
}

/* The lag settles near the setting, and the member is never idle. */
static void
test_settles(void)
{
	static const Load loads[] = {
		{1, 200, 2000, 10 * MS, 1 * SECOND},
		{2, 200, 5000, 100 * MS, 5 * SECOND},
		{32, 2 * MS, 1000, 50 * MS, 1 * SECOND},
		{32, 2 * MS, 1000, 500 * MS, 5 * SECOND},
		{200, 20 * MS, 5000, 10 * MS, 2 * SECOND},
		{8, 1 * MS, 4000, 10 * MS, 200 * MS},
	};

	for (int i = 0; i < lengthof(loads); i++)
	{
		Outcome		out = simulate(loads[i]);

		CHECK(out.most_lag < 2 * loads[i].max_lag);
		CHECK(out.least_lag > loads[i].max_lag / 2);
		CHECK(out.most_lag - out.least_lag < loads[i].max_lag / 3);
		CHECK(out.commits_per_s > loads[i].apply_per_s * 95 / 100);
		CHECK(out.longest_pause < CVG_LAG_MAX_PAUSE_US / 3);
	}

	/* a member that keeps up slows nobody */
	CHECK(simulate((Load) {8, 1 * MS, 20000, 100 * MS, 1 * SECOND}).longest_pause == 0);
}

static void
test_pause(void)
{
	CHECK(cvg_lag_pause(SECOND, SECOND) == 0);
	CHECK(cvg_lag_pause(SECOND + 16 * MS, SECOND) == 1 * MS);
	CHECK(cvg_lag_pause(1000000 * SECOND, SECOND) == CVG_LAG_MAX_PAUSE_US);
	CHECK(cvg_lag_pause(PG_INT64_MAX, PG_INT32_MAX * MS) == CVG_LAG_MAX_PAUSE_US);
}

/* One commit, and the lag of a member that has so much. */
static int64
lag_after(CvgCommitTimes *times, CvgApplyPace *pace, CvgLagSample commit, int64 has,
		  CvgLagRoute route)
{
	cvg_commit_times_add(times, commit, 0);
	cvg_apply_pace_add(pace, (CvgLagSample) {has, commit.at}, SECOND);
	return cvg_lag_of_member(times, pace, route, commit.at, SECOND);
}

static void
test_who_counts(void)
{
	CvgCommitTimes times = {0};
	CvgApplyPace pace = {0};
	int64		now = SECOND;

	CHECK(lag_after(&times, &pace, (CvgLagSample) {1, now}, 0, CVG_LAG_CONNECTED) == 0);
	now += 3600 * SECOND;		/* the first commit after an idle hour */
	CHECK(lag_after(&times, &pace, (CvgLagSample) {2, now}, 1, CVG_LAG_CONNECTED) == 0);
	now += SECOND;
	CHECK(lag_after(&times, &pace, (CvgLagSample) {3, now}, 1, CVG_LAG_CONNECTED) == SECOND);
	now += 3 * SECOND;
	CHECK(lag_after(&times, &pace, (CvgLagSample) {4, now}, 1, CVG_LAG_CONNECTED) == 4 * SECOND);
	CHECK(cvg_lag_of_member(&times, &pace, CVG_LAG_INDIRECT, now, SECOND) == 4 * SECOND);
	CHECK(cvg_lag_of_member(&times, &pace, CVG_LAG_UNREACHABLE, now, SECOND) == 0);

	/* one that applies nothing is given up */
	CHECK(cvg_lag_of_member(&times, &pace, CVG_LAG_INDIRECT, now + 2 * SECOND, SECOND) == 0);
	CHECK(cvg_lag_of_member(&times, &pace, CVG_LAG_CONNECTED, now + 50 * SECOND, SECOND) ==
		  54 * SECOND);
	CHECK(cvg_lag_of_member(&times, &pace, CVG_LAG_CONNECTED, now + 60 * SECOND, SECOND) == 0);
}

/* While another member is away nothing is forgotten, and ages are still known fairly well. */
static void
test_long_history(void)
{
	CvgCommitTimes times = {0};
	int64		last = 30000;

	for (int64 seq = 1; seq <= last; seq++)
		cvg_commit_times_add(&times, (CvgLagSample) {seq, seq * CVG_LAG_TICK_US}, 0);
	for (int64 lacks = 1; lacks < last; lacks *= 3)
	{
		int64		now = last * CVG_LAG_TICK_US;
		CvgLagSample has = {last - lacks - 1, now};
		CvgApplyPace pace = {has, has, has};
		int64		lag = cvg_lag_of_member(&times, &pace, CVG_LAG_CONNECTED, now, SECOND);

		CHECK(lag <= lacks * CVG_LAG_TICK_US && lag >= lacks * CVG_LAG_TICK_US * 9 / 10);
	}
}

int
main(void)
{
	unit_start(unit_env_seed());
	test_settles();
	test_pause();
	test_who_counts();
	test_long_history();
	return unit_done();
}
