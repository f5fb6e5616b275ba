/*-------------------------------------------------------------------------
 *
 * backoff.h
 *	  When to try again.
 *
 * Failed attempts are repeated after growing pauses, with jitter.  Times are
 * wall clock times in microseconds.  Setting the clock back by an hour must
 * not stall anything for an hour, so a deadline that is further away than it
 * could ever have been set counts as passed.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_BASE_BACKOFF_H
#define CVG_CORE_BASE_BACKOFF_H

#include "core/base/base.h"

/*
 * Milliseconds to wait after "failures" failures in a row (1 = the first),
 * between base_ms/2 and max_ms.  random is any 32 random bits.
 */
static inline int64
cvg_backoff_ms(int failures, int64 base_ms, int64 max_ms, uint32 random)
{
	int64		ceiling = base_ms;

	while (failures-- > 1 && ceiling < max_ms)
		ceiling *= 2;
	if (ceiling > max_ms)
		ceiling = max_ms;
	return ceiling / 2 + (int64) (random % (uint32) (ceiling - ceiling / 2 + 1));
}

/* Have so many milliseconds passed since then? */
static inline bool
cvg_has_passed(int64 since, int64 now, int64 ms)
{
	return since > now || now - since >= ms * 1000;
}

/* Has a deadline come that was set at most most_ms ahead? */
static inline bool
cvg_has_come(int64 at, int64 now, int64 most_ms)
{
	return now >= at || at - now > most_ms * 1000;
}

/* Milliseconds until such a deadline; 0 if it has come. */
static inline int64
cvg_left_ms(int64 at, int64 now, int64 most_ms)
{
	return cvg_has_come(at, now, most_ms) ? 0 : (at - now + 999) / 1000;
}

#endif							/* CVG_CORE_BASE_BACKOFF_H */
