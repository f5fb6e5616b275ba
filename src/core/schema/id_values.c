/*-------------------------------------------------------------------------
 *
 * id_values.c
 *	  The arithmetic that decides which values of a sequence a node may generate.
 *
 * id_values.h defines shares, blocks, bounds, marks and leaps, and describes the exported
 * functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/id_values.h"

#include "common/int.h"

#define MARGIN_PART		16		/* a margin is at most 1/16 of the values that are left */
#define MARKS_PER_MARGIN	16	/* a mark reserves 1/16 of a margin */
#define LEAST_IDS		1000	/* a margin is at least so many ids, ... */
#define LEAST_FETCHES	20		/* ... and so many blocks or caches */
#define MARGIN_DAYS		2		/* a margin has the ids of this many of the busiest days */
#define NEAR_LEAP_PART	4		/* "shortly before" a leap is 1/4 of its length */
#define RESERVE_PART	16		/* a row must leave 1/16 of the values that are left ... */
#define NEAR_VALUES		100		/* ... unless it is within so many values */
#define JUMP_VALUES		32		/* rows that leave out so many values have jumped */

/* Return "value" modulo a positive divisor.  Unlike with %, the result is never negative. */
static int64
remainder_of(int64 value, int64 divisor)
{
	int64		rest = value % divisor;

	Assert(divisor > 0);
	return rest < 0 ? rest + divisor : rest;
}

/* Return value + n * distance, or CVG_ID_EXHAUSTED on overflow.  Only "value" may be negative. */
static int64
advance(int64 value, int64 n, int64 distance)
{
	int64		result;

	if (pg_mul_s64_overflow(n, distance, &result) || pg_add_s64_overflow(value, result, &result))
		return CVG_ID_EXHAUSTED;
	return result;
}

/* Return the distance from a value to the end of the sequence; 0 if it is at the end or beyond. */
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

	/*
	 * Leave out the start value of a sequence with blocks.  When Hibernate gets that one, it calls
	 * nextval() again and uses all ids between the two values.
	 */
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

int64
cvg_id_after_row(const CvgIdShare *share, int64 id)
{
	/* the block of a value v may begin as early as v - step */
	return advance(id, 1, share->step > 1 ? share->step + 1 : 1);
}

bool
cvg_id_is_in_share(const CvgIdShare *share, int64 id)
{
	int64		first;

	/* the block of a value v ends at v + step - 1 at the latest */
	if (pg_sub_s64_overflow(id, share->step - 1, &first))
		first = CVG_ID_NO_BOUND;
	return cvg_id_next(share, first) < cvg_id_after_row(share, id);
}

CvgIdWindow
cvg_id_window(const CvgIdShare *share, int before, int after)
{
	int			overhang = share->step > 1 ? 1 : 0;
	int64		start = share->phase - (before + overhang) * share->step;

	/* a block may lie before or after its value, so with blocks the window is one block wider */
	return (CvgIdWindow) {remainder_of(start, share->stride),
						  (before + overhang + 1 + after) * share->step};
}

bool
cvg_id_is_in_window(const CvgIdShare *share, CvgIdWindow window, int64 id)
{
	return remainder_of(id % share->stride - window.offset, share->stride) < window.width;
}

int64
cvg_id_plausible(const CvgIdShare *share, int64 next)
{
	int64		before_reserve = share->high - (int64) (room_after(share, next) / RESERVE_PART);

	return Min(share->high, Max(before_reserve, advance(next, NEAR_VALUES, share->stride)));
}

/* ----------------------------------------------------------------
 *		Margins
 * ----------------------------------------------------------------
 */

CvgIdMargins
cvg_id_margins(const CvgIdShare *share, int64 cache, int setting)
{
	int64		fetches = advance(0, advance(0, LEAST_FETCHES, cache), share->step);

	if (setting != CVG_ID_MARGIN_DEFAULT)
		return (CvgIdMargins) {setting, setting};
	return (CvgIdMargins) {(int) Min(Max(LEAST_IDS, fetches), setting), setting};
}

int64
cvg_id_busiest(const CvgIdDay *days, int n)
{
	int64		latest = 0;
	int64		busiest = 0;

	for (int i = 0; i < n; i++)
		latest = Max(latest, days[i].day);
	for (int i = 0; i < n; i++)
	{
		if (days[i].day >= latest - CVG_ID_DAYS)
			busiest = Max(busiest, days[i].ids);
	}
	return busiest;
}

int
cvg_id_margin_of(CvgIdMargins margins, int64 busiest, int64 silent_days)
{
	int64		days = MARGIN_DAYS + Min(Max(silent_days, 0), CVG_ID_DAYS);
	int64		ids = advance(0, days, busiest);

	return (int) Min(Max(ids, margins.least), margins.most);
}

/*
 * Convert a margin from ids to values of this share, and limit it to a part of the values that are
 * left after "value".
 */
static int64
margin_at(const CvgIdShare *share, int64 value, int margin)
{
	int64		most = (int64) (room_after(share, value) / share->stride / MARGIN_PART);

	return Min((margin + share->step - 1) / share->step, most);
}

/* ----------------------------------------------------------------
 *		Marks
 * ----------------------------------------------------------------
 */

int64
cvg_id_count(const CvgIdShare *share, CvgIdRun run)
{
	uint64		more;

	if (run.last < run.first)
		return 0;
	more = ((uint64) run.last - (uint64) run.first) / share->stride;
	return Min(advance(share->step, (int64) Min(more, PG_INT32_MAX), share->step), PG_INT32_MAX);
}

int64
cvg_id_reserve(const CvgIdShare *share, int64 value, CvgIdMargins margins, int64 busiest)
{
	/* ignore the least margin, so that the marks of a quiet sequence are exact */
	margins.least = 0;
	return cvg_id_covered(share, value, cvg_id_margin_of(margins, busiest, 0));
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

/* ----------------------------------------------------------------
 *		Leaps
 * ----------------------------------------------------------------
 */

int64
cvg_id_leap(const CvgIdShare *share, int64 next, int64 known, int margin, int64 clock_ms)
{
	int64		values = margin_at(share, known, margin);
	int64		clear = advance(known, values, share->stride);
	int64		more = values * remainder_of(clock_ms, CVG_LEAP_PERIOD_MS) / CVG_LEAP_PERIOD_MS;

	return next >= clear ? next : advance(clear, more, share->stride);
}

/* ----------------------------------------------------------------
 *		Rows of other nodes
 * ----------------------------------------------------------------
 */

void
cvg_id_note_applied(const CvgIdShare *share, CvgAppliedIds *ids, int64 id, bool replayed)
{
	int64		bound = cvg_id_after_row(share, id);

	ids->rows++;
	ids->bound = Max(ids->bound, bound);
	if (replayed)
		ids->replayed = Max(ids->replayed, bound);
	if (cvg_id_is_in_share(share, id))
		ids->ours = (CvgIdRun) {Min(ids->ours.first, id), Max(ids->ours.last, id)};
}

bool
cvg_id_follows_jump(const CvgIdShare *share, int64 next, const CvgAppliedIds *ids)
{
	return ids->bound > advance(next, ids->rows + JUMP_VALUES, share->stride);
}

/* ----------------------------------------------------------------
 *		Going back
 * ----------------------------------------------------------------
 */

#define foreach_stretch(s, stretches) \
	for (const CvgIdStretch *s = (stretches).items; s < (stretches).items + (stretches).n; s++)

/*
 * Return the lowest bound, not below this one, that is in a stretch of generated values or, if
 * "drawn" is false, of skipped values.  Returns CVG_ID_EXHAUSTED if there is none.
 */
static int64
enter_stretches(CvgIdStretches stretches, bool drawn, int64 bound)
{
	int64		nearest = CVG_ID_EXHAUSTED;

	foreach_stretch(s, stretches)
	{
		if ((s->kind == CVG_IDS_DRAWN) == drawn && Max(s->first, bound) < s->until)
			nearest = Min(nearest, Max(s->first, bound));
	}
	return nearest;
}

/*
 * Return the lowest bound, not below this one, that is in no stretch of generated values or, if
 * "drawn" is false, in no stretch of skipped values.
 */
static int64
leave_stretches(CvgIdStretches stretches, bool drawn, int64 bound)
{
	int64		before;

	do
	{
		before = bound;
		foreach_stretch(s, stretches)
		{
			if ((s->kind == CVG_IDS_DRAWN) == drawn && s->first <= bound && bound < s->until)
				bound = s->until;
		}
	} while (bound != before);
	return bound;
}

int64
cvg_id_pass_drawn(CvgIdStretches stretches, int64 bound)
{
	return leave_stretches(stretches, true, bound);
}

int64
cvg_id_next_drawn(CvgIdStretches stretches, int64 bound)
{
	return enter_stretches(stretches, true, bound);
}

int64
cvg_id_leap_start(const CvgIdShare *share, CvgIdStretches stretches, int64 known, int margin)
{
	for (;;)
	{
		int64		drawn = cvg_id_next_drawn(stretches, known);
		int64		furthest = advance(known, 2 * margin_at(share, known, margin), share->stride);

		if (drawn == CVG_ID_EXHAUSTED || drawn > furthest)
			return known;
		known = cvg_id_pass_drawn(stretches, drawn);
	}
}

int64
cvg_id_first_skipped(const CvgIdShare *share, CvgIdStretches stretches, int64 bound)
{
	int64		before;

	do
	{
		before = bound;
		bound = enter_stretches(stretches, false, cvg_id_next(share, bound));
		bound = cvg_id_pass_drawn(stretches, bound);
	} while (bound != before);
	return bound;
}

bool
cvg_id_names_skipped(const CvgIdShare *share, CvgIdStretches stretches, int64 bound)
{
	int64		value = cvg_id_next(share, bound);

	foreach_stretch(s, stretches)
	{
		uint64		length = (uint64) s->until - (uint64) s->first;
		int64		near = s->kind == CVG_IDS_LEAPT ? (int64) (length / NEAR_LEAP_PART) : 0;

		if (s->kind != CVG_IDS_DRAWN && advance(value, 1, near) >= s->first && value < s->until)
			return true;
	}
	return false;
}

CvgIdStretches
cvg_id_go_back(CvgIdStretches stretches, int64 next, int64 to, CvgIdStretch *room)
{
	CvgIdStretches result = {room, 0};
	int64		drawn = leave_stretches(stretches, false, to);

	/* keep the generated stretches, and what was skipped before "to" */
	foreach_stretch(s, stretches)
	{
		if (s->kind == CVG_IDS_DRAWN)
			room[result.n++] = *s;
		else if (s->first < to)
			room[result.n++] = (CvgIdStretch) {s->first, Min(s->until, to), s->kind};
	}

	/* whatever was not skipped between "to" and "next" has been generated */
	while (drawn < next)
	{
		int64		until = Min(enter_stretches(stretches, false, drawn), next);

		room[result.n++] = (CvgIdStretch) {drawn, until, CVG_IDS_DRAWN};
		drawn = leave_stretches(stretches, false, until);
	}
	return result;
}
