/*-------------------------------------------------------------------------
 *
 * adaptive.c
 *	  Whether to go on waiting for other nodes.
 *
 *-------------------------------------------------------------------------
 */
#include "core/gossip/adaptive.h"

/* The limits above which we stop waiting, and below which we start again. */
#define SLOW_US			100000
#define FAST_US			20000

/* Of so many waits one may fail, or be slow. */
#define FAILING_ONE_IN	10
#define RARE_ONE_IN		100

#define MEASURE_ONE_IN	50
#define CHANGE_US		INT64CONST(10000000)

bool
cvg_adaptive_waits(CvgAdaptive *a)
{
	if (!a->one)
		return true;
	if (++a->unmeasured < MEASURE_ONE_IN)
		return false;
	a->unmeasured = 0;
	return true;
}

/* How many of the last waits failed, or took longer than a limit; a failure counts as longer. */
static int
count_above(const CvgAdaptive *a, int32 us)
{
	int			n = 0;

	for (int i = 0; i < a->nwaits; i++)
		n += a->waits_us[i] < 0 || a->waits_us[i] > us;
	return n;
}

static CvgAdaptiveChange
judge(const CvgAdaptive *a)
{
	int			failed = count_above(a, PG_INT32_MAX);

	if (a->one)
		return a->nwaits >= RARE_ONE_IN && failed * RARE_ONE_IN < a->nwaits &&
			count_above(a, FAST_US) * RARE_ONE_IN <= a->nwaits ? CVG_ADAPTIVE_BACK : CVG_ADAPTIVE_STAYS;
	if (a->nwaits >= 2 * FAILING_ONE_IN && failed * FAILING_ONE_IN >= a->nwaits)
		return CVG_ADAPTIVE_FAILING;
	if (a->nwaits >= RARE_ONE_IN && count_above(a, SLOW_US) * RARE_ONE_IN > a->nwaits)
		return CVG_ADAPTIVE_SLOW;
	return CVG_ADAPTIVE_STAYS;
}

CvgAdaptiveChange
cvg_adaptive_add(CvgAdaptive *a, int64 us, bool failed, int64 now)
{
	CvgAdaptiveChange change;

	a->waits_us[a->next] = failed ? -1 : (int32) Min(us, PG_INT32_MAX);
	a->next = (a->next + 1) % CVG_ADAPTIVE_WAITS;
	a->nwaits = Min(a->nwaits + 1, CVG_ADAPTIVE_WAITS);

	/* a clock that was set back must not hold it up */
	if (a->changed_at > now)
		a->changed_at = now;
	if (a->changed_at != 0 && now - a->changed_at < CHANGE_US)
		return CVG_ADAPTIVE_STAYS;
	change = judge(a);
	if (change == CVG_ADAPTIVE_STAYS)
		return change;
	a->one = change != CVG_ADAPTIVE_BACK;
	a->changed_at = now;
	a->nwaits = a->next = a->unmeasured = 0;
	a->changes[change]++;
	return change;
}
