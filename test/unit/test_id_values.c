/*
 * Which values of a sequence a node may draw: core/schema/id_values.h.
 */
#include "unit.h"
#include "core/schema/id_values.h"

#define MARGIN	250000

static CvgIdShare
share_of(int64 low, int64 high, int64 step, int number, int total)
{
	CvgIdShare	share = {0};

	CHECK(cvg_id_share_init(&share, low, high, low, step, number, total), "a usual step");
	return share;
}

/* Each value of a small sequence belongs to one share, and so does each id in its blocks. */
static void
check_partition(void)
{
	int			low = unit_below(200) - 100;
	int			high = low + 1 + unit_below(300);
	int			step = 1 + unit_below(2) * unit_below(12);
	int			total = 1 + unit_below(6);

	for (int value = low - 20; value < high + 20; value++)
	{
		bool		exists = value >= low + (step > 1) && value <= high &&
			(value - low) % step == 0;
		int			owners = 0;

		for (int number = 1; number <= total; number++)
		{
			CvgIdShare	share = share_of(low, high, step, number, total);

			if (cvg_id_next(&share, value) != value)
				continue;
			owners++;
			for (int id = step > 1 ? value - step : value; id < value + step; id++)
				CHECK(cvg_id_is_in_share(&share, id) && cvg_id_after_row(&share, id) > value,
					  "id %d of value %d, step %d", id, value, step);
		}
		CHECK(owners == exists, "%d shares have %d, from %d by %d", owners, value, low, step);
	}
}

/* The window of a range of shares has exactly the ids that one of those shares can come to. */
static void
check_window(void)
{
	int			step = 1 + unit_below(2) * unit_below(12);
	int			total = 1 + unit_below(8);
	int			first = 1 + unit_below(total);
	int			last = first + unit_below(total - first + 1);
	int			own = first + unit_below(last - first + 1);
	CvgIdShare	share = share_of(-1000, 1000, step, own, total);
	CvgIdWindow window = cvg_id_window(&share, own - first, last - own);

	for (int id = -100; id < 100; id++)
	{
		bool		reached = false;

		for (int number = first; number <= last; number++)
		{
			CvgIdShare	other = share_of(-1000, 1000, step, number, total);

			reached |= cvg_id_is_in_share(&other, id);
		}
		CHECK(cvg_id_is_in_window(&share, window, id) == reached,
			  "id %d, shares %d-%d of %d, step %d", id, first, last, total, step);
	}
}

/* Nothing overflows or moves back at the ends of bigint. */
static void
check_extremes(int64 step)
{
	static const int64 values[] = {PG_INT64_MIN, -PG_INT64_MAX, -1, 0,
								   PG_INT64_MAX - 1, PG_INT64_MAX};
	CvgIdShare	share = share_of(PG_INT64_MIN, PG_INT64_MAX, step, 4095, 4095);

	for (int i = 0; i < lengthof(values); i++)
	{
		int64		v = values[i];

		CHECK(cvg_id_next(&share, v) >= v && cvg_id_after_row(&share, v) >= v &&
			  cvg_id_leap(&share, v, v, PG_INT32_MAX, -1) >= v &&
			  cvg_id_count(&share, (CvgIdRun) {PG_INT64_MIN, v}) > 0 &&
			  cvg_id_plausible(&share, v) >= Min(v, share.high), "at " INT64_FORMAT, v);
	}
	CHECK(!cvg_id_is_in_share(&share, PG_INT64_MAX) || step > 1, "the last value is nobody's");
}

static void
check_margins(const CvgIdShare *serial, const CvgIdShare *pooled)
{
	CvgIdMargins margins = cvg_id_margins(serial, 1, CVG_ID_MARGIN_DEFAULT);
	CvgIdDay	days[] = {{100, 9000}, {100 + CVG_ID_DAYS, 100}, {101 + CVG_ID_DAYS, 50}};
	int64		next = 2;

	CHECK(cvg_id_margin_of(margins, 3, 0) == 1000, "a quiet sequence");
	CHECK(cvg_id_margin_of(margins, 5000, 0) == 10000, "two of its busiest days");
	CHECK(cvg_id_margin_of(margins, 5000, 7) == 45000, "and those since the backup");
	CHECK(cvg_id_margin_of(margins, PG_INT64_MAX, PG_INT64_MAX) == MARGIN, "at most the default");
	CHECK(cvg_id_margins(pooled, 10, CVG_ID_MARGIN_DEFAULT).least == 10000, "blocks and caches");
	CHECK(cvg_id_margin_of(cvg_id_margins(serial, 1, 300000), 3, 0) == 300000, "a fixed margin");
	CHECK(cvg_id_busiest(days, 2) == 9000 && cvg_id_busiest(days, 3) == 100, "a busy day ends");
	CHECK(cvg_id_reserve(serial, 34, margins, 3) == 34, "the first marks are exact");
	CHECK(cvg_id_reserve(serial, 2, margins, PG_INT32_MAX) == cvg_id_covered(serial, 2, MARGIN),
		  "no mark reserves more than 0.5.0 assumes");

	/* a year of a hundred invoices a day, with the longest leaps */
	for (int day = 0; day < 365; day++)
	{
		next += 100 * serial->stride;
		if (day % 36 == 35)
			next = cvg_id_leap(serial, next, cvg_id_reserve(serial, next, margins, 120),
							   cvg_id_margin_of(margins, 120, 0), CVG_LEAP_PERIOD_MS - 1);
	}
	CHECK(next < 1000000, "six digits after ten failovers, and not " INT64_FORMAT, next);
}

static void
check_applied(const CvgIdShare *serial)
{
	CvgAppliedIds ids = CVG_NO_APPLIED_IDS;

	for (int64 id = 1; id < 1600; id += 16)
		cvg_id_note_applied(serial, &ids, id, id < 800);
	CHECK(ids.bound == 1586 && ids.replayed == 786 && ids.ours.first > ids.ours.last, "100 rows");
	CHECK(!cvg_id_follows_jump(serial, 2, &ids), "they explain how far the sequence moves");
	cvg_id_note_applied(serial, &ids, 16001, false);
	cvg_id_note_applied(serial, &ids, 34, false);
	CHECK(ids.bound == 16002 && ids.ours.first == 34 && ids.ours.last == 34, "in any order");
	CHECK(cvg_id_follows_jump(serial, 2, &ids), "a row after a leap");
}

static void
check_going_back(const CvgIdShare *serial)
{
	CvgIdStretch skipped[] = {{5000, 9000, CVG_IDS_LEAPT}, {20000, 30000, CVG_IDS_SET}};
	CvgIdStretch room[5];
	CvgIdStretches before = {skipped, lengthof(skipped)};
	CvgIdStretches after = cvg_id_go_back(before, 30098, 6002, room);

	CHECK(cvg_id_first_skipped(serial, before, 100) == 5010, "the first skipped value");
	CHECK(cvg_id_names_skipped(serial, before, 4500) &&
			  !cvg_id_names_skipped(serial, before, 100) &&
			  !cvg_id_names_skipped(serial, before, 19900),
		  "only a leap may be named from before it");
	CHECK(cvg_id_first_skipped(serial, after, 6002) == CVG_ID_EXHAUSTED, "a way back is used once");
	CHECK(cvg_id_next_drawn(after, 6002) == 9000 && cvg_id_pass_drawn(after, 9010) == 20000 &&
		  cvg_id_pass_drawn(after, 30002) == 30098, "what was drawn is passed");
}

int
main(void)
{
	CvgIdShare	serial;
	CvgIdShare	small;
	CvgIdShare	pooled;

	unit_start(unit_env_seed());
	serial = share_of(1, PG_INT32_MAX, 1, 2, 16);
	small = share_of(1, PG_INT16_MAX, 1, 2, 16);
	pooled = share_of(1, PG_INT64_MAX, 50, 1, 16);
	CHECK(cvg_id_next(&serial, 3) == 18, "the values that earlier releases gave a share");
	CHECK(cvg_id_next(&pooled, 1) == 801, "no block at the start value");
	CHECK(!cvg_id_is_in_share(&serial, 17), "an id of another node");
	CHECK(cvg_id_leap(&serial, 2, 2, MARGIN, 0) == 4000002, "the shortest leap");
	CHECK(cvg_id_leap(&serial, 2, 2, MARGIN, CVG_LEAP_PERIOD_MS / 2) == 6000002, "a later one");
	CHECK(cvg_id_leap(&serial, 4000002, 2, MARGIN, 500) == 4000002, "no second one");
	CHECK(cvg_id_leap(&pooled, 801, 801, MARGIN, 0) == 4000801, "the margin counts ids");
	CHECK(cvg_id_leap(&small, 2, 2, MARGIN, 0) == 2 + 127 * 16, "a small sequence is spared");
	CHECK(cvg_id_plausible(&serial, 2) < PG_INT32_MAX, "a lone id at the end");
	CHECK(cvg_id_plausible(&small, 32002) == PG_INT16_MAX, "unless the end is near");
	CHECK(cvg_id_continues(&serial, 2, cvg_id_covered(&serial, 2, MARGIN) + 16, MARGIN) &&
		  !cvg_id_continues(&serial, 2, 4000002, MARGIN), "a leap begins another run");
	CHECK(!cvg_id_share_init(&small, 1, PG_INT64_MAX, 1, PG_INT64_MAX / 4, 1, 16), "a huge step");
	check_margins(&serial, &pooled);
	check_applied(&serial);
	check_going_back(&serial);
	for (int i = 0; i < 200; i++)
	{
		check_partition();
		check_window();
	}
	check_extremes(1);
	check_extremes(INT64CONST(1) << 49);
	return unit_done();
}
