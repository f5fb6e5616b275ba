/*-------------------------------------------------------------------------
 *
 * intake.c
 *	  From the messages of one response to local transactions.
 *
 * core/gossip/pass.h decides what is applied when, and in which local transaction; this file does it and reports
 * the outcome.
 *
 * Retries.  A transaction that ends in a deadlock, a serialization failure or a lock timeout is retried here.  We
 * give way at first, and less with each attempt (core/gossip/contention.h).  A
 * transaction that fails on a value that a column cannot hold is retried too, and the row is then quarantined
 * (table/invalid_value.h).  Any other error goes to the caller.  Either way it is noted for
 * converge.stuck_entries (stuck.h).
 *
 * Contended rows.  Users wait for the rows of our open transaction, and it waits for theirs.  So it ends after the
 * current entry when somebody is waiting for it, and does not itself wait while it holds complete entries
 * (give_way() in apply_entry.c).  Neither side then holds a row for longer than one transaction takes.
 *
 * A large entry is never held in memory: its parts are applied as they arrive, in one open transaction.  All of its
 * errors go to the caller, who tells us after the restart whether a value was the cause.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include <math.h>

#include "apply/apply.h"
#include "catalog/descriptors.h"
#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "errors.h"
#include "figures.h"
#include "guc.h"
#include "log/identity.h"
#include "mb/pg_wchar.h"
#include "merge/strategies.h"
#include "peer/conn.h"
#include "peer/worker_main.h"
#include "receive/intake.h"
#include "receive/lock_wait.h"
#include "storage/condition_variable.h"
#include "table/invalid_value.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* A warning is given after every so many retries of a transaction. */
#define TELL_RETRIES		16

/* An origin with a broken history is asked for again so often. */
#define BROKEN_RETRY_MS		60000

#define CLOCK_WARNING_MS	60000

/* Weight of the newest measurement in the rate that is shown. */
#define RATE_WINDOW_S		5.0

/* The settings as they are now. */
static void
read_settings(CvgIntake *it)
{
	it->pass->rules.max_skew = cvg_max_clock_skew_ms * INT64CONST(1000);
	it->pass->rules.batch_rows = cvg_apply_batch_rows;
}

void
cvg_intake_init(CvgIntake *it, CvgPass *pass, CvgDb *db, int peer, const char *peer_name,
				const char *peer_replica_id)
{
	*it = (CvgIntake) {db, peer, peer_name, pass};
	it->pass->rules.peer = cvg_slice_cstring(peer_replica_id);
	it->pass->rules.progress = cvg_intake_progress;
	it->pass->rules.arg = db;
	it->pass->rules.broken_retry = BROKEN_RETRY_MS * INT64CONST(1000);
	read_settings(it);
	it->mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge response",
									 ALLOCSET_DEFAULT_SIZES);
	it->row_mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge part",
										 ALLOCSET_DEFAULT_SIZES);
	it->error_mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge apply error",
										   ALLOCSET_SMALL_SIZES);
}

void
cvg_intake_reset(CvgIntake *it)
{
	MemoryContextReset(it->mcxt);
	MemoryContextReset(it->row_mcxt);
	it->pass->units = NULL;
	it->applied = NIL;
	it->max_units = 0;
	it->bytes = 0;
	it->sent_at = 0;
}

MemoryContext
cvg_intake_context(CvgIntake *it)
{
	if (it->pass->step != CVG_PASS_PARTS)
		return it->mcxt;
	MemoryContextReset(it->row_mcxt);
	return it->row_mcxt;
}

/* ----------------------------------------------------------------
 *		Blocks
 * ----------------------------------------------------------------
 */

StaticAssertDecl(CVG_MAX_BLOCKED >= CVG_MAX_ORIGINS, "every origin can wait");

/* Show in the peer's slot what waits. */
static void
note_waiting(CvgIntake *it)
{
	LWLockAcquire(&it->db->lock, LW_EXCLUSIVE);
	it->db->peers[it->peer].waits = it->pass->blocks.n > 0;
	LWLockRelease(&it->db->lock);
}

void
cvg_intake_unblock(CvgIntake *it)
{
	read_settings(it);
	(void) cvg_pass_unblock(it->pass, GetCurrentTimestamp());
	note_waiting(it);
}

void
cvg_intake_note_problem(CvgIntake *it, const char *text)
{
	CvgPeerSlot *slot = &it->db->peers[it->peer];

	LWLockAcquire(&it->db->lock, LW_EXCLUSIVE);
	strlcpy(slot->last_error, text, CVG_ERROR_LEN);
	slot->last_error_at = GetCurrentTimestamp();
	LWLockRelease(&it->db->lock);
}

/* Copy a message, or as many whole characters of it as fit. */
static void
copy_clipped(char *to, const char *from)
{
	int			len = pg_mbcliplen(from, (int) strlen(from), CVG_ERROR_LEN - 1);

	memcpy(to, from, len);
	to[len] = '\0';
}

/* Begin a record for converge.stuck_entries. */
static void
describe_stuck(CvgIntake *it, const CvgUnit *u, int sqlerrcode, const char *error, CvgStuckEntry *out)
{
	*out = (CvgStuckEntry) {.seq = u->header.seq,.stamp = u->header.stamp,.sqlerrcode = sqlerrcode};
	strlcpy(out->peer, it->peer_name, CVG_NAME_LEN);
	cvg_id_copy(out->origin, u->header.origin);
	copy_clipped(out->error, error);
}

/* An entry waits for a reason that is no error of its changes. */
static void
note_held_back(CvgIntake *it, const CvgUnit *u, const char *text)
{
	CvgStuckEntry stuck;

	cvg_intake_note_problem(it, text);
	describe_stuck(it, u, ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE, text, &stuck);
	cvg_stuck_note(it->db, it->peer, &stuck);
}

/* An entry does not follow what we have; end: with this peer there is no way on. */
static void
report_broken_history(CvgIntake *it, const CvgUnit *u, CvgVerdict verdict, bool end)
{
	CvgSlice	origin = u->header.origin;
	const char *what = verdict == CVG_FORKED ?
		"has a history of replica id \"%.*s\" that differs from ours at entry " INT64_FORMAT :
		"no longer has all entries of replica id \"%.*s\" before entry " INT64_FORMAT;
	char	   *text = psprintf(what, (int) origin.len, (const char *) origin.data, u->header.seq);

	note_held_back(it, u, text);
	ereport(end ? ERROR : WARNING,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("peer \"%s\" %s", it->peer_name, text),
			 errdetail("Its entry follows " INT64_FORMAT ", we have " INT64_FORMAT ".",
					   u->header.prev_seq, cvg_intake_progress(origin, it->db))));
}

static void
report_fast_clock(CvgIntake *it, const CvgUnit *u)
{
	TimestampTz now = GetCurrentTimestamp();
	TimestampTz until = u->header.stamp - cvg_max_clock_skew_ms * INT64CONST(1000);
	int64		ahead_s = (u->header.stamp - now) / USECS_PER_SEC + 1;
	char	   *text = psprintf("changes of replica id \"%.*s\" are stamped " INT64_FORMAT " s in the future, and wait until %s",
								(int) u->header.origin.len, (const char *) u->header.origin.data,
								ahead_s, timestamptz_to_str(until));

	note_held_back(it, u, text);
	if (!cvg_has_passed(it->clock_warned_at, now, CLOCK_WARNING_MS))
		return;
	it->clock_warned_at = now;
	ereport(WARNING,
			(errmsg("%s", text),
			 errdetail("They came from peer \"%s\". The clock of the node that wrote them is or was ahead: its stamps go on from there.",
					   it->peer_name),
			 errhint("Correct its clock. To avoid the wait, set converge.max_clock_skew to more than " INT64_FORMAT " s on all nodes until then, and reload.",
					 ahead_s)));
}

/* Tell what came of the unit at hand, and say what is to be said of it. */
static void
tell_tried(CvgIntake *it, CvgVerdict verdict, const CvgClockEntry *missing, bool awaited)
{
	const CvgUnit *u = &it->pass->units[it->pass->at];
	CvgBlockKind kind = cvg_pass_tried(it->pass, verdict, missing, awaited,
									   GetCurrentTimestamp());

	if (kind == CVG_BLOCK_CLOCK)
		report_fast_clock(it, u);
	else if (kind != CVG_BLOCK_QUIET)
		report_broken_history(it, u, verdict, kind == CVG_BLOCK_END);
}

/* ----------------------------------------------------------------
 *		One local transaction
 * ----------------------------------------------------------------
 */

/* Entries of one origin mostly follow one another.  Under CvgDb.lock. */
static void
count_delays(CvgIntake *it, TimestampTz now)
{
	TimestampTz sent = cvg_figures_sent(it->db, it->peer_name, it->sent_at, now);
	CvgOriginFigures of = {0};
	CvgSlice	origin = {0};

	for (int i = 0; i < list_length(it->applied); i++)
	{
		const CvgEntryHeader *header = &it->pass->units[list_nth_int(it->applied, i)].header;

		if (!cvg_slice_eq(header->origin, origin))
			of = cvg_figures_of(it->db, header->origin);
		origin = header->origin;
		cvg_figures_applied(&of, header->stamp, sent, now);
	}
}

static void
count_commit(CvgIntake *it, const CvgApplyCounts *counts)
{
	CvgPeerSlot *slot = &it->db->peers[it->peer];
	TimestampTz now = GetCurrentTimestamp();
	double		elapsed;
	double		keep;

	LWLockAcquire(&it->db->lock, LW_EXCLUSIVE);
	slot->entries += counts->entries;
	slot->rows += counts->rows;
	slot->conflicts += counts->conflicts;
	slot->fetches += counts->fetches;
	slot->transactions++;
	count_delays(it, now);
	slot->bytes += it->bytes;
	it->bytes = 0;
	elapsed = Max((double) (now - slot->rate_at) / USECS_PER_SEC, 0.000001);
	keep = exp(-elapsed / RATE_WINDOW_S);
	slot->apply_rate = slot->apply_rate * keep + counts->rows / elapsed * (1.0 - keep);
	slot->rate_at = now;
	LWLockRelease(&it->db->lock);
}

/* converge.apply_rate_limit: pause for as long as these rows may take. */
static void
limit_rate(int64 rows)
{
	if (cvg_apply_rate_limit > 0 && rows > 0)
		cvg_worker_rest(rows * USECS_PER_SEC / cvg_apply_rate_limit, CVG_WAIT_RECEIVER_BACKOFF);
}

/* The entry that the open transaction is at, or is about to come to; NULL if there is none. */
static const CvgUnit *
current_entry(CvgIntake *it)
{
	const CvgPass *p = it->pass;

	if (p->step == CVG_PASS_COMMIT && it->applied != NIL)
		return &p->units[llast_int(it->applied)];
	for (int i = p->at; i < p->nunits; i++)
	{
		const CvgUnit *u = &p->units[i];

		if (!u->is_descriptor && u->state == CVG_UNIT_NEW &&
			cvg_blocks_find(&p->blocks, u->header.origin) == NULL)
			return u;
	}
	return NULL;
}

/* What an entry has lost to local transactions so far.  That of a spilled one outlives us. */
static CvgContention *
contention_of(CvgIntake *it, const CvgUnit *u)
{
	return u->nparts > 0 ? &cvg_stuck_spilled(it->db, it->peer)->contention : &it->contention;
}

/* Wait for locks as this entry may, given what it has lost so far. */
static void
contend(CvgIntake *it, const CvgUnit *u)
{
	const CvgContention *c = cvg_contention_of(contention_of(it, u), &u->header);

	/* in whole seconds, so that the setting seldom changes */
	int64		worked_ms = (cvg_boot_clock() - it->began_at) / USECS_PER_SEC * 1000;

	cvg_lock_wait_insist(cvg_contention_lock_timeout_ms(c, it->pass, worked_ms), c->priority_since);
}

static void
begin_transaction(CvgIntake *it)
{
	cvg_lock_wait_set_timeout(it->pass->lock_timeout_ms);
	cvg_invalid_allowed = it->pass->invalid;
	list_free(it->applied);
	it->applied = NIL;
	if (!cvg_stuck_get(it->db, it->peer, &it->stuck))
		it->stuck.seq = 0;
	it->began_at = cvg_boot_clock();
	cvg_lock_wait_begin(it->db, it->peer);
	cvg_apply_begin();
	cvg_pass_done(it->pass, GetCurrentTimestamp());
}

static CvgVerdict
learn_descriptor(CvgIntake *it, CvgSlice bytes)
{
	cvg_descriptor_store(bytes);
	if (cvg_strategies_news(bytes))
	{
		if (!cvg_pass_is_first(it->pass))
			return CVG_BUSY;	/* tables are open as they were */
		cvg_strategies_adopt(bytes);
	}
	return CVG_COVERED;
}

/* Try the unit at hand in the open transaction. */
static void
try_unit(CvgIntake *it)
{
	const CvgUnit *u = &it->pass->units[it->pass->at];
	CvgClockEntry missing;
	CvgVerdict	verdict;

	if (u->is_descriptor)
		verdict = learn_descriptor(it, u->bytes);
	else
	{
		bool		stuck = u->header.seq == it->stuck.seq &&
			cvg_slice_eq(u->header.origin, cvg_slice_cstring(it->stuck.origin));

		if (cvg_pass_is_single(it->pass))
			contend(it, u);
		cvg_apply_set_mode(stuck ? it->stuck.mode : CVG_APPLY_NORMAL, it->stuck.sqlerrcode);
		verdict = cvg_apply_entry(&u->header, u->bytes, &missing);
	}
	if (verdict == CVG_ADMIT)
	{
		MemoryContext old = MemoryContextSwitchTo(it->mcxt);

		it->applied = lappend_int(it->applied, it->pass->at);
		MemoryContextSwitchTo(old);
	}
	tell_tried(it, verdict, &missing, verdict == CVG_ADMIT && cvg_apply_is_awaited());
}

/* It is committed. */
static void
end_transaction(CvgIntake *it, const CvgApplyCounts *counts)
{
	cvg_lock_wait_end();
	if (it->pass->nentries > 0)
		count_commit(it, counts);
	limit_rate(counts->rows);
	cvg_pass_done(it->pass, GetCurrentTimestamp());
}

static CvgFailure
why_failed(CvgIntake *it, int sqlerrcode)
{
	if (it->fetching)
		return CVG_FAIL_ERROR;
	if (cvg_invalid_error(sqlerrcode))
		return CVG_FAIL_VALUE;
	if (sqlerrcode == ERRCODE_T_R_DEADLOCK_DETECTED ||
		sqlerrcode == ERRCODE_T_R_SERIALIZATION_FAILURE ||
		sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ||
		sqlerrcode == ERRCODE_OBJECT_IN_USE)	/* mark() in apply/apply_progress.c */
		return CVG_FAIL_CONFLICT;
	return CVG_FAIL_ERROR;
}

/* Warn of an entry that keeps failing. */
static void
report_retries(CvgIntake *it, const CvgUnit *u, const char *error)
{
	char	   *text = psprintf("entry " INT64_FORMAT " of replica id \"%.*s\" has failed %d times, and is tried again: %s",
								u->header.seq, CVG_SLICE_ARGS(u->header.origin), it->pass->retries, error);

	cvg_intake_note_problem(it, text);
	ereport(WARNING,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("%s", text),
			 errhint("See converge.stuck_entries.")));
}

/*
 * Note the current error against an entry; call in PG_CATCH, before the abort.  Returns the lock to
 * wait for before the next attempt, if there is one.
 */
static CvgAwaitedLock
note_error(CvgIntake *it, const CvgUnit *u, const ErrorData *edata)
{
	CvgAwaitedLock awaited = {.mode = NoLock};
	CvgStuckEntry stuck;
	char	   *error;

	/* a conflict is nothing to speak of until the entry has one by itself */
	if (!cvg_pass_is_single(it->pass) && why_failed(it, edata->sqlerrcode) != CVG_FAIL_ERROR)
		return awaited;
	if (edata->sqlerrcode == ERRCODE_T_R_DEADLOCK_DETECTED)
		cvg_contention_deadlocked(contention_of(it, u), &it->losses, u, cvg_boot_clock());
	else if (edata->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE)
	{
		cvg_contention_timed_out(contention_of(it, u), u);
		awaited = cvg_lock_wait_awaited();
	}
	if (awaited.mode != NoLock)
		error = pstrdup("waiting for a lock that another transaction holds");
	else
		error = psprintf("%s%s%s", edata->message, edata->detail != NULL ? ": " : "",
						 edata->detail != NULL ? edata->detail : "");
	describe_stuck(it, u, edata->sqlerrcode, error, &stuck);
	pfree(error);
	copy_clipped(stuck.context, edata->context != NULL ? edata->context : "");
	cvg_apply_error_site(&stuck.site);
	if (edata->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ||
		edata->sqlerrcode == ERRCODE_T_R_DEADLOCK_DETECTED ||
		ERRCODE_TO_CATEGORY(edata->sqlerrcode) == ERRCODE_OPERATOR_INTERVENTION)
		stuck.site.movable = false;
	cvg_stuck_note(it->db, it->peer, &stuck);
	return awaited;
}

/* Wait for the lock that an entry has timed out on, now that we hold no rows. */
static void
await_lock(CvgIntake *it, const CvgUnit *u, const CvgAwaitedLock *lock)
{
	if (lock->mode == NoLock)
		return;
	cvg_intake_note_problem(it, psprintf("entry " INT64_FORMAT " of replica id \"%.*s\" waits for a lock that another transaction holds",
										 u->header.seq, CVG_SLICE_ARGS(u->header.origin)));
	cvg_lock_wait_for_release(lock);
}

/*
 * The one place where the receiver goes on after an error: abort, and let the
 * transaction be repeated.  What is not to be repeated is thrown on.
 */
static bool
try_transaction(CvgIntake *it, CvgApplyCounts *counts)
{
	volatile bool ok = false;

	PG_TRY();
	{
		begin_transaction(it);
		while (it->pass->step == CVG_PASS_TRY)
			try_unit(it);
		*counts = cvg_apply_commit();
		ok = true;
	}
	PG_CATCH();
	{
		const CvgUnit *u = it->pass->step != CVG_PASS_END ? current_entry(it) : NULL;
		CvgAwaitedLock awaited = {.mode = NoLock};
		char		error[CVG_ERROR_LEN];
		ErrorData  *edata;

		cvg_lock_wait_end();
		MemoryContextSwitchTo(it->error_mcxt);
		MemoryContextReset(it->error_mcxt);
		edata = CopyErrorData();
		if (u != NULL)
			awaited = note_error(it, u, edata);
		if (!cvg_pass_failed(it->pass, why_failed(it, edata->sqlerrcode),
							 pg_prng_uint32(&pg_global_prng_state)))
			PG_RE_THROW();
		cvg_error_text(edata, error);
		cvg_worker_recover();
		MemoryContextSwitchTo(it->error_mcxt);
		if (u != NULL && it->pass->retries % TELL_RETRIES == 0)
			report_retries(it, u, error);
		await_lock(it, u, &awaited);
	}
	PG_END_TRY();
	MemoryContextSwitchTo(it->mcxt);
	return ok;
}

static void
run_transaction(CvgIntake *it)
{
	CvgApplyCounts counts;

	if (try_transaction(it, &counts))
	{
		end_transaction(it, &counts);
		return;
	}
	LWLockAcquire(&it->db->lock, LW_EXCLUSIVE);
	it->db->peers[it->peer].retries++;
	LWLockRelease(&it->db->lock);
}

/* ----------------------------------------------------------------
 *		All of a response
 * ----------------------------------------------------------------
 */

/* A response ends with a large entry without its parts: could it be applied now? */
static void
look_at_large(CvgIntake *it)
{
	const CvgUnit *u = &it->pass->units[it->pass->at];
	CvgClockEntry missing;
	CvgVerdict	verdict = cvg_apply_look(it->db, &u->header, u->bytes, &missing);
	CvgSpilledRetry *retry = cvg_stuck_spilled(it->db, it->peer);
	CvgAwaitedLock awaited = retry->awaited;

	/* do not ask for all its parts while the lock is held that the last attempt timed out on */
	retry->awaited.mode = NoLock;
	if (verdict == CVG_ADMIT)
		await_lock(it, u, &awaited);
	tell_tried(it, verdict, &missing, false);
}

/* The first sleep returns at once, so that nothing is missed. */
static void
await_others(CvgIntake *it)
{
	while (it->pass->step == CVG_PASS_AWAIT)
	{
		(void) ConditionVariableTimedSleep(&it->db->changed, (long) it->pass->wait_ms,
										   cvg_wait_event(CVG_WAIT_RECEIVER_MAIN));
		cvg_pass_done(it->pass, GetCurrentTimestamp());
		note_waiting(it);
	}
	ConditionVariableCancelSleep();
}

/* Do what is to be done until more of the response, or the next, is wanted. */
static void
run_pass(CvgIntake *it)
{
	CvgPass    *p = it->pass;
	CvgApplyCounts counts;

	MemoryContextSwitchTo(it->mcxt);
	for (;;)
	{
		switch (p->step)
		{
			case CVG_PASS_BEGIN:
				if (p->large)
					begin_transaction(it);
				else
					run_transaction(it);
				break;
			case CVG_PASS_TRY:
				try_unit(it);
				break;
			case CVG_PASS_COMMIT:
				counts = cvg_apply_commit();
				end_transaction(it, &counts);
				break;
			case CVG_PASS_PAUSE:
				cvg_worker_rest(p->wait_ms * 1000, CVG_WAIT_RECEIVER_BACKOFF);
				cvg_pass_done(p, GetCurrentTimestamp());
				break;
			case CVG_PASS_LOOK:
				look_at_large(it);
				break;
			case CVG_PASS_AWAIT:
				await_others(it);
				break;
			case CVG_PASS_IDLE:
			case CVG_PASS_PARTS:
			case CVG_PASS_END:
				return;
		}
	}
}

void
cvg_intake_apply(CvgIntake *it)
{
	cvg_wall_clock_heard(it->db, it->sent_at);
	run_pass(it);

	/* count what came and was not counted with a commit */
	if (it->bytes == 0)
		return;
	LWLockAcquire(&it->db->lock, LW_EXCLUSIVE);
	it->db->peers[it->peer].bytes += it->bytes;
	LWLockRelease(&it->db->lock);
	it->bytes = 0;
}

/* ----------------------------------------------------------------
 *		Taking in messages
 * ----------------------------------------------------------------
 */

static CvgUnit *
new_unit(CvgIntake *it)
{
	MemoryContext old = MemoryContextSwitchTo(it->mcxt);
	CvgUnit    *u = CVG_PUSH(it->pass->units, it->pass->nunits, it->max_units);

	MemoryContextSwitchTo(old);
	return memset(u, 0, sizeof(CvgUnit));
}

static void
add_descriptor(CvgIntake *it, CvgReader *r)
{
	CvgUnit    *u = new_unit(it);
	uint32		seal = 0;

	u->is_descriptor = true;
	u->bytes = cvg_get_bytes(r, r->len - r->pos);
	cvg_check_message(cvg_unseal(&u->bytes, &seal, NULL), it->peer_name, "table description");
}

static void
add_entries(CvgIntake *it, CvgReader *r)
{
	CvgEntryHeader header;
	CvgSlice	bytes;

	while (cvg_entries_next(r, &header, &bytes))
	{
		CvgUnit    *u = new_unit(it);
		CvgBody		body;

		cvg_check_message(cvg_sealed_body_decode(&header, bytes, &body, NULL), it->peer_name, "entry");
		u->header = header;
		u->bytes = bytes;
		u->nchanges = (int64) body.nchanges;
		u->nparts = body.nparts;
	}
	cvg_check_message(r->status, it->peer_name, "entry");
}

static void
add_part(CvgIntake *it, CvgReader *r)
{
	CvgPass    *p = it->pass;
	const char *what = "part of a transaction";
	CvgEntryHeader header;
	int			part;
	CvgSlice	bytes;

	(void) cvg_entry_header_decode(r, &header);
	part = (int) cvg_get_varint_max(r, PG_INT32_MAX);
	bytes = cvg_get_bytes(r, r->len - r->pos);
	cvg_check_message(r->status, it->peer_name, what);
	if (p->step != CVG_PASS_PARTS)
	{
		if (!cvg_pass_start_parts(p, &header, GetCurrentTimestamp()))
			cvg_check_message(CVG_E_MALFORMED, it->peer_name, what);
		run_pass(it);
		it->next_part = 1;
	}
	if (header.seq != p->units[p->at].header.seq || part != it->next_part)
		cvg_check_message(CVG_E_MALFORMED, it->peer_name, what);
	if (!p->skip)
	{
		contend(it, &p->units[p->at]);
		cvg_apply_part(part, bytes);
	}
	it->next_part++;
	if (part >= p->units[p->at].nparts)
	{
		cvg_pass_done(p, GetCurrentTimestamp());
		run_pass(it);
	}
}

/* An error in a spilled entry ends the process, so the next one is told of it. */
static void
add_part_noting_errors(CvgIntake *it, CvgReader *r)
{
	PG_TRY();
	{
		add_part(it, r);
	}
	PG_CATCH();
	{
		cvg_lock_wait_end();
		MemoryContextSwitchTo(it->error_mcxt);
		if (it->pass->large && it->pass->step != CVG_PASS_END)
			cvg_stuck_spilled(it->db, it->peer)->awaited =
				note_error(it, &it->pass->units[it->pass->at], CopyErrorData());
		PG_RE_THROW();
	}
	PG_END_TRY();
}

void
cvg_intake_add(CvgIntake *it, CvgSlice message)
{
	CvgReader	r;

	it->bytes += message.len;
	r = cvg_reader(message);
	switch (cvg_get_u8(&r))
	{
		case CVG_MESSAGE_DESCRIPTOR:
			add_descriptor(it, &r);
			break;
		case CVG_MESSAGE_ENTRIES:
			add_entries(it, &r);
			break;
		case CVG_MESSAGE_PART:
			add_part_noting_errors(it, &r);
			break;
		default:
			cvg_check_message(CVG_E_MALFORMED, it->peer_name, "message");
	}
}

CvgSlice
cvg_intake_parts(CvgIntake *it)
{
	CvgClockEntry entry = {cvg_slice_cstring(it->pass->parts_origin), it->pass->parts_seq};

	return cvg_make_clock(&entry, it->pass->parts_seq > 0 ? 1 : 0);
}

CvgSlice
cvg_intake_position(CvgIntake *it)
{
	CvgBuf		out = cvg_new_buf();

	if (cvg_pass_position(it->pass, &out) != CVG_OK)
		cvg_check_message(CVG_E_MALFORMED, it->peer_name, "answer");
	return cvg_buf_slice(&out);
}

void
cvg_error_text(const ErrorData *edata, char *text)
{
	const char *what = edata->context != NULL ? strrchr(edata->context, '\n') : NULL;
	size_t		room = CVG_ERROR_LEN - 1;
	char	   *said = psprintf("%s%s%s", edata->message, edata->detail != NULL ? ": " : "",
								edata->detail != NULL ? edata->detail : "");
	char	   *more = edata->hint == NULL ? said :
		psprintf("%s%s %s", said, edata->detail != NULL ? "" : ".", edata->hint);
	size_t		len;

	what = what != NULL ? what + 1 : edata->context;
	if (what != NULL && strlen(what) + 3 < room / 2)
		room -= strlen(what) + 3;
	else
		what = NULL;
	/* the next step, if there is room for all of it */
	if (strlen(more) <= room)
		said = more;
	len = strlen(said);
	if (len > room)
		len = pg_mbcliplen(said, (int) len, (int) room);
	if (what != NULL)
		snprintf(text, CVG_ERROR_LEN, "%.*s (%s)", (int) len, said, what);
	else
		snprintf(text, CVG_ERROR_LEN, "%.*s", (int) len, said);
}
