/*-------------------------------------------------------------------------
 *
 * contention.c
 *	  Deciding who gives way when apply and local transactions want the same rows.
 *
 * contention.h explains the rules and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/stream/contention.h"

/* The first timeout grows by this fraction of the work that it would throw away. */
#define WORK_DIVISOR		4
#define MAX_FIRST_TIMEOUT_MS	60000

/* After this many doublings the timeout is some hours at least, and still fits an int. */
#define MAX_DOUBLINGS		15

/* A small entry needs this many deadlocks for priority: hot rows are often free at a retry. */
#define SMALL_ENTRY_DEADLOCKS	2

const CvgContention *
cvg_contention_of(const CvgContention *c, const CvgEntryHeader *entry)
{
	static const CvgContention none = {0};

	if (c->seq == entry->seq && cvg_slice_eq(cvg_slice_cstring(c->origin), entry->origin))
		return c;
	return &none;
}

/* Make c the record of this entry, by resetting it if it is about another one. */
static void
track_entry(CvgContention *c, const CvgUnit *entry)
{
	if (cvg_contention_of(c, &entry->header) == c)
		return;
	*c = (CvgContention) {.seq = entry->header.seq};
	cvg_id_copy(c->origin, entry->header.origin);
}

void
cvg_contention_timed_out(CvgContention *c, const CvgUnit *entry)
{
	track_entry(c, entry);
	c->timeouts = Min(c->timeouts + 1, MAX_DOUBLINGS);
}

void
cvg_contention_deadlocked(CvgContention *c, CvgDeadlockSeries *losses, const CvgUnit *entry,
						  int64 now, int patience_ms)
{
	int64		patience = patience_ms * INT64CONST(1000);
	bool		large = entry->nparts > 0 || entry->nchanges > CVG_LARGE_ENTRY_ROWS;
	bool		starving;

	track_entry(c, entry);

	/* the attempts at one entry are one series, however long each takes */
	if (losses->last_at == 0 || (c->deadlocks == 0 && now - losses->last_at > patience))
		losses->first_at = now;
	losses->last_at = now;
	c->deadlocks = Min(c->deadlocks + 1, SMALL_ENTRY_DEADLOCKS);
	starving = c->deadlocks == SMALL_ENTRY_DEADLOCKS && now - losses->first_at >= patience;
	if (c->priority_since == 0 && (large || starving))
		c->priority_since = now;
}

int
cvg_contention_lock_timeout_ms(const CvgContention *c, const CvgPass *pass, int64 worked_ms)
{
	int64		first = CVG_LOCK_TIMEOUT_ONE_MS + worked_ms / WORK_DIVISOR;

	if (pass->large)
		return (int) (Min(first, MAX_FIRST_TIMEOUT_MS) << c->timeouts);
	return Max(pass->lock_timeout_ms, CVG_LOCK_TIMEOUT_ONE_MS << c->timeouts);
}

bool
cvg_contention_outranks(int64 priority_since, int64 other)
{
	return priority_since != 0 && (other == 0 || priority_since <= other);
}
