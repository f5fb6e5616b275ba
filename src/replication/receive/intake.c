/*-------------------------------------------------------------------------
 *
 * intake.c
 *	  From the messages of one response to local transactions.
 *
 * core/stream/pass.h decides what is applied when, and in which local transaction; this file does it and reports
 * the outcome.
 *
 * Retries.  A transaction that ends in a deadlock, a serialization failure or a lock timeout is retried here.  We
 * give way at first, and less with each attempt (core/stream/contention.h).  A
 * transaction that fails on a value that a column cannot hold is retried too, and the row is then quarantined
 * (storage/table/invalid_value.h).  Any other error goes to the caller.  Either way it is noted for
 * converge.stuck_entries (node/shmem/stuck_entry.h).
 *
 * Contended rows.  Users wait for the rows of our open transaction, and it waits for theirs.  So it ends after the
 * current entry when somebody is waiting for it, and does not itself wait while it holds complete entries
 * (give_way() in apply_state.c).  Neither side then holds a row for longer than one transaction takes.
 *
 * A large entry is never held in memory.  Its parts are stored on disk as they arrive (node/peer/part_store.h), and
 * applied from there, so no row is locked while they travel.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <math.h>

#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "mb/pg_wchar.h"
#include "node/backend/error_causes.h"
#include "node/backend/errors.h"
#include "node/catalog/descriptors.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/peer/worker_main.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/read_repairs.h"
#include "node/shmem/stamps.h"
#include "node/shmem/turn_state.h"
#include "node/sql/try_catch.h"
#include "replication/apply/apply.h"
#include "replication/apply/lookahead.h"
#include "replication/receive/helpers.h"
#include "replication/receive/intake.h"
#include "replication/receive/lock_wait.h"
#include "storage/condition_variable.h"
#include "storage/ipc.h"
#include "storage/log/identity.h"
#include "storage/rows/unreadable.h"
#include "storage/table/invalid_value.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* A warning is given after every so many retries of a transaction. */
#define TELL_RETRIES		16

/* An origin with a broken history is asked for again so often. */
#define BROKEN_RETRY_MS		60000

#define CLOCK_WARNING_MS	60000

/* The slot shows that the link is busy with this precision. */
#define WORKED_MS			100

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
	it->timed_at = cvg_boot_clock();
	read_settings(it);
	it->mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge response",
									 ALLOCSET_DEFAULT_SIZES);
	it->row_mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge part",
										 ALLOCSET_DEFAULT_SIZES);
	it->error_mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge apply error",
										   ALLOCSET_SMALL_SIZES);
	cvg_part_store_open(&it->parts, peer);
}

void
cvg_intake_reset(CvgIntake *it)
{
	MemoryContextReset(it->mcxt);
	MemoryContextReset(it->row_mcxt);
	it->pass->units = NULL;
	it->applied = NIL;
	it->max_units = 0;
	it->sent_at = 0;
	it->next_part = 1;
}

void
cvg_intake_note_work(CvgIntake *it, bool receiving)
{
	TimestampTz now = GetCurrentTimestamp();

	if (!cvg_has_passed(it->worked_at, now, WORKED_MS))
		return;
	LWLockAcquire(&it->db->lock, LW_EXCLUSIVE);
	cvg_db_peers(it->db)->slots[it->peer].worked_at = it->worked_at = now;
	LWLockRelease(&it->db->lock);
	if (receiving)
		cvg_figures_moved(it->db, it->peer_name, false);
}

/* Add the bytes that have come to the slot.  Under CvgDb.lock. */
static void
count_bytes(CvgIntake *it)
{
	cvg_db_peers(it->db)->slots[it->peer].bytes += it->bytes;
	cvg_db_peers(it->db)->slots[it->peer].unpacked_bytes += it->unpacked_bytes;
	it->bytes = it->unpacked_bytes = 0;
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
	cvg_db_peers(it->db)->slots[it->peer].waits = it->pass->blocks.n > 0;
	LWLockRelease(&it->db->lock);
}

void
cvg_intake_unblock(CvgIntake *it)
{
	read_settings(it);
	(void) cvg_pass_unblock(it->pass, GetCurrentTimestamp());
	note_waiting(it);
	cvg_part_store_expire(&it->parts);
}

void
cvg_intake_note_problem(CvgIntake *it, const char *text)
{
	CvgPeerSlot *slot = &cvg_db_peers_unlocked(it->db)->slots[it->peer];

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
		"has a history of replica id \"%.*s\" that diverges from this node's at entry " INT64_FORMAT :
		"no longer has all entries of replica id \"%.*s\" before entry " INT64_FORMAT;
	char	   *text = psprintf(what, (int) origin.len, (const char *) origin.data, u->header.seq);

	note_held_back(it, u, text);
	ereport(end ? ERROR : WARNING,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 verdict != CVG_FORKED ? cvg_errcause(CVG_CAUSE_LOG_GAP) : 0,
			 errmsg("peer \"%s\" %s", it->peer_name, text),
			 errdetail("Its entry follows entry " INT64_FORMAT ", but this node has applied up "
					   "to entry " INT64_FORMAT ".",
					   u->header.prev_seq, cvg_intake_progress(origin, it->db))));
}

static void
report_fast_clock(CvgIntake *it, const CvgUnit *u)
{
	TimestampTz now = GetCurrentTimestamp();
	TimestampTz until = u->header.stamp - cvg_max_clock_skew_ms * INT64CONST(1000);
	int64		ahead_s = (u->header.stamp - now) / USECS_PER_SEC + 1;
	char	   *text = psprintf("changes of replica id \"%.*s\" have timestamps " INT64_FORMAT " s in the future and are delayed until %s",
								(int) u->header.origin.len, (const char *) u->header.origin.data,
								ahead_s, timestamptz_to_str(until));

	note_held_back(it, u, text);
	if (!cvg_has_passed(it->clock_warned_at, now, CLOCK_WARNING_MS))
		return;
	it->clock_warned_at = now;
	ereport(WARNING,
			(errmsg("%s", text),
			 errdetail("They were received from peer \"%s\". The clock of the node that wrote them is or was ahead, and its timestamps never go back.",
					   it->peer_name),
			 errhint("Correct that node's clock. To avoid the delay, temporarily set "
					 "converge.max_clock_skew to more than " INT64_FORMAT " s on all nodes and "
					 "reload the configuration.",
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
	CvgPeerSlot *slot = &cvg_db_peers_unlocked(it->db)->slots[it->peer];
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
	count_bytes(it);
	slot->worked_at = now;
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

/* Wait for locks as this entry may, given what it has lost so far. */
static void
contend(CvgIntake *it, const CvgUnit *u)
{
	const CvgContention *c = cvg_contention_of(&it->contention, &u->header);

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

/* The slot of the part store that has all parts of a large entry, or -1. */
static int
stored_parts(CvgIntake *it, const CvgUnit *u)
{
	CvgBody		body;

	if (u->nparts == 0 || cvg_sealed_body_decode(&u->header, u->bytes, &body, NULL) != CVG_OK)
		return -1;
	return cvg_part_store_find(&it->parts, &body);
}

/* Forget the parts of an entry, if it has any.  Never an error. */
static void
drop_parts(CvgIntake *it, const CvgUnit *u)
{
	int			slot = stored_parts(it, u);

	if (slot >= 0)
		cvg_part_store_drop(&it->parts, slot);
}

/* Call fn for the parts of the large entry that was just admitted. */
static void
read_parts(CvgIntake *it, const CvgUnit *u, void (*fn) (int part, CvgSlice bytes))
{
	MemoryContext old = CurrentMemoryContext;
	int			slot = stored_parts(it, u);
	int64		position = 0;

	if (slot < 0)
		elog(ERROR, "parts of entry " INT64_FORMAT " are not stored", u->header.seq);
	for (int part = 1; part <= u->nparts; part++)
	{
		CHECK_FOR_INTERRUPTS();
		MemoryContextSwitchTo(it->row_mcxt);
		MemoryContextReset(it->row_mcxt);
		contend(it, u);
		fn(part, cvg_part_store_read(&it->parts, slot, &position));
		cvg_intake_note_work(it, false);
	}
	MemoryContextSwitchTo(old);
}

/* Try the unit at hand in the open transaction. */
static void
try_unit(CvgIntake *it)
{
	const CvgUnit *u = &it->pass->units[it->pass->at];
	CvgClockEntry missing;
	CvgVerdict	verdict = CVG_COVERED;

	if (u->is_descriptor)
		cvg_descriptor_store(u->bytes);
	else
	{
		bool		stuck = u->header.seq == it->stuck.seq &&
			cvg_slice_eq(u->header.origin, cvg_slice_cstring(it->stuck.origin));
		CvgApplyMode mode = stuck ? it->stuck.mode : CVG_APPLY_NORMAL;

		if (cvg_pass_is_single(it->pass))
			contend(it, u);
		if (mode == CVG_APPLY_NORMAL && (stuck || u->nparts == 0) && cvg_postpones_changes(it->db))
			mode = CVG_APPLY_POSTPONE;
		cvg_apply_set_mode(mode, it->stuck.sqlerrcode);
		cvg_lookahead_expect(u + 1, it->pass->nunits - it->pass->at - 1);
		verdict = cvg_apply_entry(&u->header, u->bytes, &missing);
		if (verdict == CVG_ADMIT && u->nparts > 0 && cvg_apply_wants_foresight())
			read_parts(it, u, cvg_apply_foresee_part);
		if (verdict == CVG_ADMIT && u->nparts > 0)
			read_parts(it, u, cvg_apply_part);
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
	if (cvg_worker_is_spent)
		proc_exit(0);			/* the manager starts another receiver */
	cvg_helpers_note_serial(counts->rows);
	cvg_pass_done(it->pass, GetCurrentTimestamp());
}

static CvgFailure
why_failed(CvgIntake *it, int sqlerrcode)
{
	if (it->fetching)
		return CVG_FAIL_ERROR;
	if (cvg_apply_shared_batch_failed() && sqlerrcode != ERRCODE_QUERY_CANCELED)
		return CVG_FAIL_CONFLICT;	/* the next attempt shows which entry is the cause */
	if (cvg_error_blames_data(sqlerrcode))
		return CVG_FAIL_VALUE;

	/* a branch whose entry waits at the gate may have been reinitialized, so we connect anew */
	if (sqlerrcode == ERRCODE_T_R_SERIALIZATION_FAILURE && it->pass->retries >= TELL_RETRIES &&
		cvg_member_is_branch(it->db, it->peer_name))
		return CVG_FAIL_ERROR;
	if (sqlerrcode == ERRCODE_T_R_DEADLOCK_DETECTED ||
		sqlerrcode == ERRCODE_T_R_SERIALIZATION_FAILURE ||
		sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ||
		sqlerrcode == ERRCODE_OBJECT_IN_USE)	/* mark() in replication/apply/apply_progress.c */
		return CVG_FAIL_CONFLICT;
	return CVG_FAIL_ERROR;
}

/* Warn of an entry that keeps failing. */
static void
report_retries(CvgIntake *it, const CvgUnit *u, const char *error)
{
	char	   *text = psprintf("entry " INT64_FORMAT " of replica id \"%.*s\" has failed %d times and will be retried: %s",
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
		cvg_contention_deadlocked(&it->contention, &it->losses, u, cvg_boot_clock(),
								  cvg_deadlock_patience_ms);
	else if (edata->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE)
	{
		cvg_contention_timed_out(&it->contention, u);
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
	if (cvg_error_is_of_lock(edata) ||
		ERRCODE_TO_CATEGORY(edata->sqlerrcode) == ERRCODE_OPERATOR_INTERVENTION)
		stuck.site.movable = false;
	if (cvg_is_corruption(edata))
		cvg_read_repair_ask(it->db, InvalidOid, "", cvg_slice_cstring(stuck.site.table));
	cvg_stuck_note(it->db, it->peer, &stuck);
	return awaited;
}

/* Wait for the lock that an entry has timed out on, now that we hold no rows. */
static void
await_lock(CvgIntake *it, const CvgUnit *u, const CvgAwaitedLock *lock)
{
	if (lock->mode == NoLock)
		return;
	cvg_intake_note_problem(it, psprintf("entry " INT64_FORMAT " of replica id \"%.*s\" is waiting for a lock that another transaction holds",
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

		/* parts that are not what their seals say must come again */
		if (u != NULL && edata->sqlerrcode == ERRCODE_PROTOCOL_VIOLATION)
			drop_parts(it, u);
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
	cvg_db_peers(it->db)->slots[it->peer].retries++;
	LWLockRelease(&it->db->lock);
}

/* Let helpers apply the next entries, if all is going well.  Returns false if they have applied none. */
static bool
use_helpers(CvgIntake *it)
{
	CvgPass    *p = it->pass;
	CvgApplyCounts counts;

	if (p->retries > 0 || p->max_entries > 0 || p->at == p->nunits - 1 ||
		cvg_stuck_get(it->db, it->peer, &it->stuck) || cvg_postpones_changes(it->db))
		return false;
	counts = cvg_helpers_apply(it->db, it->peer_name, (const char *) p->rules.peer.data, &p->units[p->at], p->nunits - p->at);
	if (counts.entries == 0)
		return false;
	list_free(it->applied);
	it->applied = NIL;
	for (int i = 0; i < counts.entries; i++)
		it->applied = lappend_int(it->applied, p->at + i);
	count_commit(it, &counts);
	it->helped += counts.entries;
	cvg_pass_helped(p, (int) counts.entries, GetCurrentTimestamp());
	return true;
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

/* Show in the slot how much of our time goes into applying, as we have done since "began". */
static void
count_time(CvgIntake *it, int64 began)
{
	CvgPeerSlot *slot = &cvg_db_peers_unlocked(it->db)->slots[it->peer];
	int64		now = cvg_boot_clock();
	double		elapsed = (double) Max(now - it->timed_at, 1);
	double		keep = exp(-elapsed / USECS_PER_SEC / RATE_WINDOW_S);

	LWLockAcquire(&it->db->lock, LW_EXCLUSIVE);
	slot->busy = slot->busy * keep + (double) (now - Max(began, it->timed_at)) / elapsed * (1.0 - keep);
	slot->helped += it->helped;
	count_bytes(it);			/* what came and was not counted with a commit */
	LWLockRelease(&it->db->lock);
	it->helped = 0;
	it->timed_at = now;
}

/* Do what is to be done until the next response is wanted. */
static void
run_pass(CvgIntake *it, int64 began)
{
	CvgPass    *p = it->pass;

	MemoryContextSwitchTo(it->mcxt);
	for (;;)
	{
		switch (p->step)
		{
			case CVG_PASS_BEGIN:
				if (!use_helpers(it))
					run_transaction(it);
				if (p->step == CVG_PASS_BEGIN)
					count_time(it, began);	/* one response may take minutes */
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
			default:
				return;
		}
	}
}

void
cvg_intake_apply(CvgIntake *it)
{
	const CvgPass *p = it->pass;
	int64		began = cvg_boot_clock();

	cvg_wall_clock_heard(it->db, it->sent_at);
	run_pass(it, began);
	if (p->nunits > 0 && p->units[p->nunits - 1].state == CVG_UNIT_DONE)
		drop_parts(it, &p->units[p->nunits - 1]);
	count_time(it, began);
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
		CvgUnit    *u;
		CvgBody		body;

		if (cvg_pass_ends_large(it->pass))
			cvg_report_bad_answer(it->peer_name, "The response continues after a large transaction.");
		u = new_unit(it);
		cvg_check_message(cvg_sealed_body_decode(&header, bytes, &body, NULL), it->peer_name, "entry");
		u->header = header;
		u->bytes = bytes;
		u->nchanges = (int64) body.nchanges;
		u->nparts = body.nparts;
		u->stored = stored_parts(it, u) >= 0;
	}
	cvg_check_message(r->status, it->peer_name, "entry");
}

/* From follow(), the parts follow their entry, and always from the first one on. */
static void
add_part(CvgIntake *it, CvgReader *r)
{
	CvgPass    *p = it->pass;
	CvgUnit    *u = cvg_pass_ends_large(p) ? &p->units[p->nunits - 1] : NULL;
	CvgEntryHeader header;
	CvgPiece	piece = {0};

	(void) cvg_entry_header_decode(r, &header);
	piece.part = (int64) cvg_get_varint_max(r, PG_INT32_MAX);
	piece.bytes = cvg_get_bytes(r, r->len - r->pos);
	piece.size = (int64) piece.bytes.len;
	cvg_check_message(r->status, it->peer_name, "part of a transaction");
	if (u == NULL || header.seq != u->header.seq || piece.size == 0 || piece.part != it->next_part ||
		!cvg_part_store_add(&it->parts, 0, &piece, 1))
		cvg_check_message(CVG_E_MALFORMED, it->peer_name, "part of a transaction");
	it->next_part++;
	if (u == NULL || piece.part < u->nparts)
		return;
	it->next_part = p->parts_seq = 0;
	u->stored = stored_parts(it, u) >= 0;
	if (!u->stored)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("parts of a peer's entry belong to a different entry")));
}

/* Store a message of pieces; false if they do not follow what their slot has. */
static bool
add_pieces(CvgIntake *it, CvgReader *r)
{
	int			slot = cvg_get_u8(r);
	CvgPiece   *pieces = NULL;
	CvgPiece	piece;
	int			n = 0;
	int			max = 0;
	bool		fit;

	cvg_reader_fail_if(r, slot >= CVG_PART_SLOTS || cvg_reader_at_end(r) || cvg_pass_ends_large(it->pass),
					   CVG_E_MALFORMED);
	while (cvg_piece_next(r, &piece))
		*CVG_PUSH(pieces, n, max) = piece;
	cvg_check_message(r->status, it->peer_name, "part of a transaction");
	fit = cvg_part_store_add(&it->parts, slot, pieces, n);
	pfree(pieces);
	return fit;
}

bool
cvg_intake_add(CvgIntake *it, CvgSlice message, size_t size, bool stale)
{
	CvgReader	r = cvg_reader(message);
	uint8		letter = cvg_get_u8(&r);
	bool		fit = true;

	it->bytes += (int64) size;
	it->unpacked_bytes += (int64) message.len;
	if (letter == CVG_MESSAGE_DESCRIPTOR)
		add_descriptor(it, &r);
	else if (letter == CVG_MESSAGE_ENTRIES && !stale)
		add_entries(it, &r);
	else if (letter == CVG_MESSAGE_PART || letter == CVG_MESSAGE_PIECES)
	{
		if (letter == CVG_MESSAGE_PART)
			add_part(it, &r);
		else
			fit = stale || add_pieces(it, &r);
		cvg_intake_note_work(it, true);
		pfree(unconstify(uint8 *, message.data));
	}
	else if (letter != CVG_MESSAGE_ENTRIES)
		cvg_check_message(CVG_E_MALFORMED, it->peer_name, "message");
	return fit;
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
