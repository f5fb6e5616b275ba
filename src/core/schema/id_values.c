/*-------------------------------------------------------------------------
 *
 * id_values.c
 *	  Which values of a sequence a node may draw.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/id_values.h"

#include "common/int.h"

#define MARGIN_PART		16		/* a margin is at most this part of what is left */
#define MARKS_PER_MARGIN	16
#define RESERVE_PART	16		/* one row leaves at least this part of what is left ... */
#define NEAR_VALUES		100		/* ... unless it is within so many values */

static int64
remainder_of(int64 value, int64 divisor)
{
	int64		rest = value % divisor;

	return rest < 0 ? rest + divisor : rest;
}

/* value + n * distance, or CVG_ID_EXHAUSTED.  Only the value may be negative. */
static int64
advance(int64 value, int64 n, int64 distance)
{
	int64		result;

	if (pg_mul_s64_overflow(n, distance, &result) || pg_add_s64_overflow(value, result, &result))
		return CVG_ID_EXHAUSTED;
	return result;
}

static uint64
room_after(const CvgIdShare *share, int64 value)
{
	return value < share->high ? (uint64) share->high - (uint64) value : 0;
}

int64
cvg_id_anchor(int64 start, int64 step)
{
	int64		rest = remainder_of(start, step);

	return rest == 0 ? step : rest;
}

bool
cvg_id_share_init(CvgIdShare *share, int64 low, int64 high, int64 start, int64 step, int number,
				  int total)
{
	if (step < 1 || step > PG_INT64_MAX / 2 / total)
		return false;

	/* when Hibernate draws the first value, it draws another and takes all ids between the two */
	share->low = step > 1 ? advance(start, 1, 1) : low;
	share->high = Min(high, CVG_ID_EXHAUSTED - 1);
	share->step = step;
	share->stride = step * total;
	share->phase = (cvg_id_anchor(start, step) + (number - 1) * step) % share->stride;
	return true;
}

int64
cvg_id_next(const CvgIdShare *share, int64 bound)
{
	int64		from = Max(bound, share->low);
	int64		gap = share->phase - remainder_of(from, share->stride);
	int64		next = advance(from, 1, gap < 0 ? gap + share->stride : gap);

	return next > share->high ? CVG_ID_EXHAUSTED : next;
}

int64
cvg_id_after_value(const CvgIdShare *share, int64 value)
{
	return advance(value, 1, share->step);
}

/* The block of a value v may begin as early as v - step. */
int64
cvg_id_after_row(const CvgIdShare *share, int64 id)
{
	return advance(id, 1, share->step > 1 ? share->step + 1 : 1);
}

/* And it may end as late as v + step - 1. */
bool
cvg_id_is_in_share(const CvgIdShare *share, int64 id)
{
	int64		first;

	if (pg_sub_s64_overflow(id, share->step - 1, &first))
		first = CVG_ID_NO_BOUND;
	return cvg_id_next(share, first) < cvg_id_after_row(share, id);
}

int64
cvg_id_plausible(const CvgIdShare *share, int64 next)
{
	int64		before_reserve = share->high - (int64) (room_after(share, next) / RESERVE_PART);

	return Min(share->high, Max(before_reserve, advance(next, NEAR_VALUES, share->stride)));
}

/* The margin at a value, as a number of values of this share. */
static int64
margin_at(const CvgIdShare *share, int64 value, int margin)
{
	int64		most = (int64) (room_after(share, value) / share->stride / MARGIN_PART);

	return Min((margin + share->step - 1) / share->step, most);
}

int64
cvg_id_covered(const CvgIdShare *share, int64 marked, int margin)
{
	return advance(marked, margin_at(share, marked, margin) / MARKS_PER_MARGIN, share->stride);
}

bool
cvg_id_continues(const CvgIdShare *share, int64 marked, int64 value, int margin)
{
	return value <= advance(marked, margin_at(share, marked, margin) / 2 + 1, share->stride);
}

int64
cvg_id_leap(const CvgIdShare *share, int64 next, int64 known, int margin, int64 clock_ms)
{
	int64		values = margin_at(share, known, margin);
	int64		clear = advance(known, values, share->stride);
	int64		more = values * remainder_of(clock_ms, CVG_LEAP_PERIOD_MS) / CVG_LEAP_PERIOD_MS;

	return next >= clear ? next : advance(clear, more, share->stride);
}

int64
cvg_id_after_mark(const CvgIdShare *share, int64 next, int64 marked, int margin, int64 clock_ms)
{
	int64		known = cvg_id_after_value(share, cvg_id_covered(share, marked, margin));

	return cvg_id_leap(share, next, known, margin, clock_ms);
}

int64
cvg_id_after_import(const CvgIdShare *share, int64 next, int64 bound, bool replayed, int margin,
					int64 clock_ms)
{
	return replayed ? cvg_id_leap(share, next, bound, margin, clock_ms) : Max(next, bound);
}
