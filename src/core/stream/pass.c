/*-------------------------------------------------------------------------
 *
 * pass.c
 *	  The state machine that applies one answer of a peer in local transactions.
 *
 * pass.h defines answers, units and passes, shows the steps, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/stream/pass.h"

#include "core/base/backoff.h"

/* How long to wait for a dependency: normally, and while another link is bringing a backlog. */
#define DEPENDENCY_WAIT_MS	200
#define BACKLOG_WAIT_MS		4000

/* How long a transaction waits for a lock: with several entries, and at most. */
#define LOCK_TIMEOUT_SEVERAL_MS	50
#define LOCK_TIMEOUT_MAX_MS	60000

/* Pauses between retries; the first retry is at once. */
#define RETRY_BASE_MS		2
#define RETRY_MAX_MS		1000

/* The limit on entries per transaction is lifted when doubling takes it beyond this. */
#define CAREFUL_LIMIT		1024

/* ----------------------------------------------------------------
 *		Units
 * ----------------------------------------------------------------
 */

/* Is the unit an entry of a blocked origin? */
static bool
is_blocked(const CvgPass *p, const CvgUnit *u)
{
	return !u->is_descriptor && cvg_blocks_find(&p->blocks, u->header.origin) != NULL;
}

/*
 * Advance p->at to the first unit from there on that can be tried.  Returns false if there is none.
 */
static bool
advance_to_next(CvgPass *p)
{
	for (; p->at < p->nunits; p->at++)
	{
		const CvgUnit *u = &p->units[p->at];

		if (u->state == CVG_UNIT_NEW && (u->nparts == 0 || u->stored) && !is_blocked(p, u))
			return true;
	}
	return false;
}

/*
 * Give the units that the open transaction has tried a new state: CVG_UNIT_DONE after a commit, or
 * CVG_UNIT_NEW after a rollback.
 */
static void
set_tried_units(CvgPass *p, CvgUnitState state)
{
	Assert(state == CVG_UNIT_DONE || state == CVG_UNIT_NEW);
	for (int i = p->start; i < p->nunits && i <= p->at; i++)
	{
		if (p->units[i].state == CVG_UNIT_TRIED)
			p->units[i].state = state;
	}
}

/*
 * Return the spilled entry at the end of the answer; NULL if there is none, or it was tried or
 * applied.
 */
static CvgUnit *
large_unit(const CvgPass *p)
{
	CvgUnit    *u = cvg_pass_ends_large(p) ? &p->units[p->nunits - 1] : NULL;

	return u != NULL && u->state == CVG_UNIT_NEW ? u : NULL;
}

/* ----------------------------------------------------------------
 *		From transaction to transaction, from pass to pass
 * ----------------------------------------------------------------
 */

/* Make the next step the beginning of a transaction, whose first unit is units[p->at]. */
static void
plan_transaction(CvgPass *p)
{
	Assert(p->at < p->nunits);
	p->start = p->at;
	p->nentries = 0;
	p->rows = 0;
	p->nblocked = p->blocks.n;
	p->large = p->units[p->at].nparts > 0;
	p->lock_timeout_ms = cvg_pass_is_single(p) ?
		Min(CVG_LOCK_TIMEOUT_ONE_MS << p->longer_waits, LOCK_TIMEOUT_MAX_MS) :
		LOCK_TIMEOUT_SEVERAL_MS;
	p->step = CVG_PASS_BEGIN;
}

/*
 * Finish the answer without its remaining entries, and count a drop for each blocked origin that
 * has some.  links.c tells a first drop from a repeated one, so the count ends at 2.
 */
static void
drop_rest(CvgPass *p)
{
	for (CvgBlocked *b = p->blocks.items; b < p->blocks.items + p->blocks.n; b++)
	{
		CvgSlice	origin = cvg_slice_cstring(b->origin);
		bool		dropped = false;

		for (const CvgUnit *u = p->units; u < p->units + p->nunits && !dropped; u++)
			dropped = !u->is_descriptor && u->state == CVG_UNIT_NEW &&
				cvg_slice_eq(u->header.origin, origin);
		b->drops = Min(b->drops + dropped, 2);
	}
	p->step = CVG_PASS_IDLE;
}

/*
 * Return how long to wait for the dependencies of blocked entries.
 *
 * If the stream has a backlog, giving up discards all that is in flight, and the other link may be
 * as slow as this one; so we wait longer.  But an answer that has no entries left must not delay
 * the next.
 */
static int
patience_ms(const CvgPass *p)
{
	if (!p->backlog)
		return DEPENDENCY_WAIT_MS;
	if (!cvg_pass_has_dropped(p))
		return 0;
	for (const CvgBlocked *b = p->blocks.items; b < p->blocks.items + p->blocks.n; b++)
	{
		if (b->why == CVG_WAIT_DEPS &&
			p->rules.is_brought(cvg_slice_cstring(b->missing), p->rules.receiver))
			return BACKLOG_WAIT_MS;
	}
	return DEPENDENCY_WAIT_MS;
}

/*
 * After a pass, choose between waiting for missing dependencies, which another link may bring, and
 * finishing the answer.
 */
static void
await_or_drop(CvgPass *p, int64 now)
{
	/* start the wait, or restart it if the clock was set back */
	if (p->waiting_since == 0 || p->waiting_since > now)
	{
		p->waiting_since = now;
		p->patience_ms = patience_ms(p);
	}
	p->wait_ms = p->patience_ms - (now - p->waiting_since) / 1000;

	/* waiting helps only an origin that lacks a dependency */
	if (cvg_blocks_awaiting(&p->blocks) == 0 || p->wait_ms <= 0)
		drop_rest(p);
	else
		p->step = CVG_PASS_AWAIT;
}

/*
 * Choose the next step while no transaction is open: begin one for the next unit, look at a spilled
 * entry that lacks its parts, or end the pass.
 */
static void
continue_pass(CvgPass *p, int64 now)
{
	if (advance_to_next(p))
	{
		p->invalid = false;
		plan_transaction(p);
		return;
	}
	p->waiting_since = 0;
	if (large_unit(p) != NULL && !is_blocked(p, large_unit(p)))
	{
		p->at = p->nunits - 1;
		p->step = CVG_PASS_LOOK;
	}
	else
		await_or_drop(p, now);
}

/* Start a pass at the first unit of the answer. */
static void
begin_pass(CvgPass *p, int64 now)
{
	p->at = 0;
	continue_pass(p, now);
}

/* ----------------------------------------------------------------
 *		What came of a step
 * ----------------------------------------------------------------
 */

CvgBlockKind
cvg_pass_tried(CvgPass *p, CvgVerdict verdict, const CvgClockEntry *missing,
			   bool awaited, int64 now)
{
	CvgUnit    *u = &p->units[p->at];
	CvgBlockKind kind = CVG_BLOCK_QUIET;
	bool		enough = false;

	Assert(p->step == CVG_PASS_TRY || p->step == CVG_PASS_LOOK);
	if (verdict != CVG_ADMIT && verdict != CVG_COVERED && verdict != CVG_BUSY)
	{
		/* the entry has to wait, and with it the rest of its origin */
		CvgBlockRules rules = {p->rules.peer, p->ahead, now, p->rules.broken_retry};

		kind = cvg_blocks_add(&p->blocks, &u->header, verdict, missing, &rules);
	}

	/* CVG_BLOCK_END: the peer cannot even bring its own entries */
	if (kind == CVG_BLOCK_END)
		p->step = CVG_PASS_END;
	else if (p->step == CVG_PASS_LOOK)
	{
		/* a large entry came without its parts: ask for them if it could be applied */
		if (verdict == CVG_ADMIT)
		{
			cvg_id_copy(p->parts_origin, u->header.origin);
			p->parts_seq = u->header.seq;
		}
		else if (verdict == CVG_COVERED)
			u->state = CVG_UNIT_DONE;
		await_or_drop(p, now);
	}
	else if (verdict == CVG_BUSY)
		p->step = CVG_PASS_COMMIT;	/* an empty transaction may wait for the origin's lock */
	else
	{
		if (verdict == CVG_ADMIT)
		{
			p->nentries++;
			p->rows += u->nchanges;
			enough = awaited || p->rows >= p->rules.batch_rows ||
				(p->max_entries > 0 && p->nentries >= p->max_entries);
		}
		if (verdict == CVG_ADMIT || verdict == CVG_COVERED)
			u->state = CVG_UNIT_TRIED;
		p->at++;

		/* a spilled entry has a transaction to itself */
		enough = enough || p->large || !advance_to_next(p) || p->units[p->at].nparts > 0;
		p->step = enough ? CVG_PASS_COMMIT : CVG_PASS_TRY;
	}
	return kind;
}

/*
 * Mark the units of the committed transaction as done, allow more entries in the next one, and
 * continue the pass.
 */
static void
after_commit(CvgPass *p, int64 now)
{
	Assert(p->step == CVG_PASS_COMMIT);
	set_tried_units(p, CVG_UNIT_DONE);
	p->applied += p->nentries;
	if (p->nentries > 0)
	{
		p->retries = p->longer_waits = 0;
		p->max_entries = p->max_entries * 2 > CAREFUL_LIMIT ? 0 : p->max_entries * 2;
	}
	continue_pass(p, now);
}

void
cvg_pass_done(CvgPass *p, int64 now)
{
	switch (p->step)
	{
		case CVG_PASS_BEGIN:
			p->step = CVG_PASS_TRY;
			break;
		case CVG_PASS_COMMIT:
			after_commit(p, now);
			break;
		case CVG_PASS_PAUSE:
			plan_transaction(p);
			break;
		case CVG_PASS_AWAIT:
			if (cvg_pass_unblock(p, now))
				begin_pass(p, now);
			else
				await_or_drop(p, now);
			break;
		default:
			Assert(false);
	}
}

void
cvg_pass_helped(CvgPass *p, int n, int64 now)
{
	Assert(p->step == CVG_PASS_BEGIN && p->retries == 0 && p->at + n <= p->nunits);
	for (int i = 0; i < n; i++)
		p->units[p->at++].state = CVG_UNIT_DONE;
	p->applied += n;
	continue_pass(p, now);
}

bool
cvg_pass_failed(CvgPass *p, CvgFailure why, uint32 random)
{
	int64		rows = p->rows;

	if (why == CVG_FAIL_ERROR || (why == CVG_FAIL_VALUE && p->invalid))
	{
		p->step = CVG_PASS_END;
		return false;
	}
	p->invalid |= why == CVG_FAIL_VALUE;
	set_tried_units(p, CVG_UNIT_NEW);

	/* forget the blocks that the failed transaction has added */
	p->blocks.n = p->nblocked;
	if (p->nentries == 0 && p->at < p->nunits)
		rows = p->units[p->at].nchanges;	/* of the one that failed */
	if (!p->large && p->max_entries == 1 && rows > CVG_LARGE_ENTRY_ROWS &&
		CVG_LOCK_TIMEOUT_ONE_MS << p->longer_waits < LOCK_TIMEOUT_MAX_MS)
		p->longer_waits++;

	/* retry only the entries before the one that has failed */
	p->max_entries = Max(p->nentries, 1);
	p->at = p->start;
	p->wait_ms = p->retries > 0 ? cvg_backoff_ms(p->retries, RETRY_BASE_MS, RETRY_MAX_MS, random) :
								  0;
	p->retries++;
	if (p->wait_ms > 0)
		p->step = CVG_PASS_PAUSE;
	else
		plan_transaction(p);
	return true;
}

/* ----------------------------------------------------------------
 *		Answers
 * ----------------------------------------------------------------
 */

void
cvg_pass_init(CvgPass *p, bool failed)
{
	memset(p, 0, sizeof(*p));
	p->max_entries = failed ? 1 : 0;
}

void
cvg_pass_reset(CvgPass *p, bool ahead)
{
	p->step = CVG_PASS_IDLE;
	p->nunits = 0;
	p->applied = 0;
	p->ahead = ahead;
}

void
cvg_pass_start(CvgPass *p, int64 now)
{
	Assert(p->step == CVG_PASS_IDLE);
	begin_pass(p, now);
}

bool
cvg_pass_has_dropped(const CvgPass *p)
{
	for (int i = 0; i < p->nunits; i++)
	{
		if (p->units[i].state != CVG_UNIT_DONE)
			return true;
	}
	return false;
}

bool
cvg_pass_unblock(CvgPass *p, int64 now)
{
	return cvg_blocks_lift(&p->blocks, p->rules.progress, p->rules.arg, now, p->rules.max_skew);
}

bool
cvg_pass_may_ask_ahead(const CvgPass *p, bool more)
{
	return more && p->nunits > 0 && p->blocks.n == 0 && large_unit(p) == NULL;
}

CvgStatus
cvg_pass_position(const CvgPass *p, CvgBuf *out)
{
	CvgClockEntry last[CVG_MAX_BLOCKED];
	int			n = 0;

	/* each origin's entries come in order, so its last one counts */
	for (int k = 0; k < p->nunits; k++)
	{
		const CvgUnit *u = &p->units[k];
		int			i = 0;

		if (u->is_descriptor)
			continue;
		while (i < n && !cvg_slice_eq(last[i].id, u->header.origin))
			i++;
		if (i == CVG_MAX_BLOCKED)
			continue;			/* it will come again */
		last[i] = (CvgClockEntry) {u->header.origin, u->header.seq};
		n = Max(n, i + 1);
	}
	return cvg_vclock_from_entries(last, n, out);
}
