/*-------------------------------------------------------------------------
 *
 * janitor.c
 *	  The manager's housekeeping: members, stable clock, tombstones, log, conflicts, quarantine.
 *
 * Every task is its own transaction, and may be cut off by a crash at any point.  A task that fails is
 * logged and retried with backoff.  This is the only place where the manager continues after an error,
 * because a bad row in one table must not end the exchange with all peers.
 *
 * An idle node must not read what grows with its data.  So a task that reads such a table first
 * checks in memory whether anything has happened that could give it work.
 *
 * The log is a ring of segments.  We move on when the current one exceeds converge.log_segment_size and
 * the next may be emptied: all members have acknowledged its contents, or they are older than
 * converge.max_hint_age, or the log exceeds converge.max_log_size.  Otherwise the current one keeps
 * growing, as it also does for a while after each switch and after the manager starts
 * (cvg_log_may_turn()).  After an erasure, we move on before it is full (node/catalog/pending_erasures.h).
 *	- Nobody should be writing to the segment being emptied, which was left seven switches ago.  Our lock
 *	  waits for a straggler, and we look at the contents again under it.  lock_timeout keeps others from
 *	  queueing behind us for long.
 *	- A spilled transaction of ours has its parts in the segment that was current at its commit, but its
 *	  entry may be in the next one.  The entry decides when the parts may go.
 *	- Readers must not mistake removed entries for ones that never existed.  So the floors in shared memory
 *	  are raised before TRUNCATE, and readers check the floor after reading.  If truncation fails, they stay
 *	  raised until the next start, which merely refuses entries that are still there.
 *	- The stored floors and TRUNCATE are one transaction.
 *
 * The stable clock is committed before it is published, but asynchronously.  Whatever relies on it comes
 * later in the WAL, and so cannot survive a crash that the clock does not.  New members are saved before
 * it is computed.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "common/hashfn.h"
#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "core/log/incarnation.h"
#include "core/log/progress.h"
#include "group/majority/vote.h"
#include "group/members/old_name.h"
#include "group/worker/workers.h"
#include "node/backend/errors.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/changed_parents.h"
#include "node/catalog/conflictlog.h"
#include "node/catalog/folded_keys.h"
#include "node/catalog/history.h"
#include "node/catalog/key_updates.h"
#include "node/catalog/log_tables.h"
#include "node/catalog/losses.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/origins.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/pending_erasures.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/catalog/united_times.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/shmem/activity.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/apply/apply.h"
#include "replication/branch/stable_entries.h"
#include "replication/reports/reports.h"
#include "replication/session/vote_request.h"
#include "schema/notes/erasures.h"
#include "schema/turns/tool_lock.h"
#include "storage/log/attach.h"
#include "storage/log/changelog.h"
#include "storage/loss/deleted_parents.h"
#include "storage/loss/record_tags.h"
#include "storage/quarantine/quarantine.h"
#include "storage/state/state_packer.h"
#include "storage/state/state_singles.h"
#include "storage/state/states.h"
#include "storage/tombstone/tombstone.h"
#include "utils/inval.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define TOMBSTONE_BATCH		2000
#define TOMBSTONE_BUDGET_MS 300
#define KEY_UPDATE_BATCH	20000
#define STATE_BATCH			20000
#define CONFLICT_BUDGET_MS	1000

/*
 * The stable clock moves with time.  Advancing it takes a commit, so we do that this many times per
 * tombstone retention, and at least at this interval.
 */
#define STABLE_STEPS		100
#define STABLE_INTERVAL_MAX_S	600

/* How far behind the clock an idle node's horizon can be.  It advances once a minute. */
#define IDLE_HORIZON_S		120

/* Without new entries, expired conflicts are looked for this many times per retention. */
#define EXPIRY_STEPS		100
#define EXPIRY_INTERVAL_MAX_S	3600

#define RETRY_BASE_MS		1000
#define RETRY_MAX_MS		300000

#define SEGMENT_LOCK_TIMEOUT	"200ms"

StaticAssertDecl((CVG_LOG_SEGMENTS - 1) * CVG_LOG_TURN_US > CVG_NOTE_LAG_US,
				 "the log keeps what is not noted as confirmed");

typedef struct Task
{
	const char *what;			/* completes the message "could not ..." */
	void		(*run) (CvgDb *db);
	int			interval_ms;
	TimestampTz due;
	int			failures;
} Task;

/* Position of the sweep over tombstones. */
static struct
{
	uint64		version;		/* of the stable clock when the sweep began */
	uint64		rows_version;	/* likewise */
	CvgStamp	oldest_kept;	/* the least stamp that would cover a tombstone that stays */
	bool		done;
	bool		in_packs;		/* single tombstones are done, and packs follow */
	Oid			relid;
	int64		keyhash;
}			sweep;

/* Return a number that grows whenever replicated rows are written, applied or quarantined. */
static uint64
rows_version(CvgDb *db)
{
	return cvg_committed_seq(db) + cvg_progress_version(db) + cvg_quarantine_version(db);
}

/* ----------------------------------------------------------------
 *		Stable clock
 * ----------------------------------------------------------------
 */

/* Merge the clock into the slots, which applied entries may have advanced meanwhile. */
static void
publish_stable(CvgDb *db, CvgSlice stable)
{
	bool		grew = false;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
		grew |= cvg_stable_raise(db, i, cvg_vclock_get(stable, cvg_slice_cstring(cvg_db_origins(db)->slots[i].replica_id)));
	/* before unlocking: a writer that relies on the new clock must announce it in its entry */
	if (grew)
		cvg_stable_version_bump(db);
	LWLockRelease(&db->lock);
}

/*
 * Return the time from which the retention of tombstones is counted back.  It stands still while a
 * member is away.  Otherwise a tombstone could expire between the inserts of its key on two sides
 * of a partition, and those would not be merged (core/row/rowstate.h).
 */
static CvgStamp
retention_time(CvgDb *db)
{
	CvgSlice	seen_by_all;
	CvgStamp	latest = 0;

	(void) cvg_members_stable(db, PG_INT64_MAX, &seen_by_all);
	cvg_vclock_foreach(entry, seen_by_all)
		latest = Max(latest, entry.value);
	return Min(cvg_believed_time(db), latest + IDLE_HORIZON_S * USECS_PER_SEC);
}

static void
advance_stable(CvgDb *db)
{
	static uint64 saved_version = 0;
	static TimestampTz advanced_at = 0;
	uint64		version = cvg_stable_version(db);
	TimestampTz now = GetCurrentTimestamp();
	CvgSlice	stable;
	CvgStamp	limit;

	if (cvg_tombstone_retention_s < 0 ||
		!cvg_has_passed(advanced_at, now,
						Min(cvg_tombstone_retention_s / STABLE_STEPS, STABLE_INTERVAL_MAX_S) * 1000))
		return;
	advanced_at = now;
	limit = retention_time(db) - (int64) cvg_tombstone_retention_s * USECS_PER_SEC;
	/* applied entries may also have advanced it */
	if (!cvg_members_stable(db, limit, &stable) && version == saved_version)
		return;
	cvg_sql_begin();
	cvg_sql("SET LOCAL synchronous_commit = off", "");

	/* a branch only learns the clock from offices */
	if (cvg_own_branch() != NULL)
		stable = cvg_slice(NULL, 0);
	else
		cvg_node_join_stable(stable);
	cvg_commit_is_routine(db);
	cvg_sql_end();
	publish_stable(db, stable);
	saved_version = version;
}

/* ----------------------------------------------------------------
 *		Tombstones
 * ----------------------------------------------------------------
 */

/* Return whether a tombstone can be dropped.  If not, note how long it has to stay at least. */
static bool
may_drop(CvgDb *db, Oid relid, int64 keyhash, CvgSlice state)
{
	if (cvg_tombstone_forgotten(db, relid, keyhash, state))
		return true;
	sweep.oldest_kept = Min(sweep.oldest_kept, cvg_rowstate_last_dot(state).stamp);
	return false;
}

/* A CvgKeyedRowFn that also adds a forgotten tombstone to the CvgExpiringTombstones. */
static bool
is_forgotten(const CvgKeyedRow *row, void *expiring)
{
	if (!may_drop(cvg_db(), row->relid, row->keyhash, cvg_keyed_state(row)))
		return false;
	cvg_expiring_add_packed(expiring, row);
	return true;
}

/* Return whether a new sweep could drop a tombstone that the finished one has kept or missed. */
static bool
another_sweep_may_pay(CvgDb *db)
{
	if (sweep.version == cvg_stable_version(db))
		return false;
	if (sweep.rows_version != rows_version(db))
		return true;
	cvg_vclock_foreach(entry, cvg_stable_clock(db))
	{
		if (entry.value >= sweep.oldest_kept)
			return true;
	}
	return false;
}

static int
drop_pack_batch(void)
{
	CvgExpiringTombstones expiring = {0};
	int			dropped = 0;
	bool		done;

	cvg_sql_begin();
	done = cvg_packs_sweep(is_forgotten, &expiring, &dropped);
	cvg_expiring_keep_parents(&expiring);
	cvg_sql_end();
	sweep.done = done;
	return dropped;
}

/*
 * Process the next batch, and return how many were dropped.  Rows with the same key hash as a batch's last
 * row may be missed until the next sweep.
 */
static int
drop_tombstone_batch(CvgDb *db)
{
	CvgExpiringTombstones expiring = {0};
	const CvgTombstone *rows;
	int			dropped = 0;
	uint64		n;

	cvg_sql_begin();
	rows = cvg_tombstones_after(sweep.relid, sweep.relid == InvalidOid ? PG_INT64_MIN : sweep.keyhash,
								TOMBSTONE_BATCH, &n);
	for (uint64 i = 0; i < n; i++)
	{
		ItemPointerData tid = rows[i].tid;

		if (!may_drop(db, rows[i].relid, rows[i].keyhash, rows[i].state))
			continue;
		sweep.oldest_kept = 0;	/* look again: this one or one with its hash may be missed */
		cvg_expiring_add_single(&expiring, &rows[i]);
		if (cvg_shelf_delete(CVG_TOMBSTONES, &tid))
			dropped++;
	}
	cvg_expiring_keep_parents(&expiring);
	sweep.in_packs = n < TOMBSTONE_BATCH;
	if (!sweep.in_packs)
	{
		sweep.relid = rows[n - 1].relid;
		sweep.keyhash = rows[n - 1].keyhash;
	}
	cvg_sql_end();
	return dropped + (sweep.in_packs ? drop_pack_batch() : 0);
}

/* Is a DETACH queued?  At its end it repeats our deletes, which it finds by their tombstones. */
static bool
is_detaching(void)
{
	bool		any = false;

	cvg_sql_begin();
	foreach_ptr(CvgPendingCommand, pending, cvg_pending_all())
		any |= pending->detaches;
	cvg_sql_end();
	return any;
}

/*
 * Continue the sweep with one batch, and with more for a while if that pays.  After it ends, another
 * begins when the stable clock has grown far enough.
 */
static void
drop_tombstones(CvgDb *db)
{
	uint64		version = cvg_stable_version(db);
	TimestampTz enough = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), TOMBSTONE_BUDGET_MS);

	/* a quarantined change may yet meet any of them */
	if (cvg_change_quarantine_any(db))
	{
		sweep.oldest_kept = 0;
		return;
	}
	if (sweep.done && !another_sweep_may_pay(db))
		return;
	if (is_detaching())
		return;
	if (sweep.done || (sweep.relid == InvalidOid && !sweep.in_packs))
	{
		memset(&sweep, 0, sizeof(sweep));
		sweep.version = version;
		sweep.rows_version = rows_version(db);
		sweep.oldest_kept = PG_INT64_MAX;
	}
	while ((sweep.in_packs ? drop_pack_batch() : drop_tombstone_batch(db)) > TOMBSTONE_BATCH / 2 && !sweep.done &&
		   GetCurrentTimestamp() < enough)
		CHECK_FOR_INTERRUPTS();
}

/* ----------------------------------------------------------------
 *		The log
 * ----------------------------------------------------------------
 */

/* What a segment holds of one origin. */
typedef struct Held
{
	int			index;			/* of its slot */
	int32		origin;
	CvgSlice	replica_id;
	CvgHeld		held;
} Held;

/* Fill held[] for each origin that has anything in a segment, and return their number. */
static int
look_at_segment(CvgDb *db, int segment, Held *held)
{
	int			norigins;
	int32		ids[CVG_MAX_ORIGINS];
	int			n = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	norigins = cvg_db_origins(db)->n;
	for (int i = 0; i < norigins; i++)
		ids[i] = cvg_db_origins(db)->slots[i].id;
	LWLockRelease(&db->lock);

	for (int i = 0; i < norigins; i++)
	{
		Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
		CvgHeld		entries = {0};
		CvgHeld		parts = {0};

		entries.last = cvg_log_segment_last(segment, ids[i], snapshot, &entries.stamp);
		UnregisterSnapshot(snapshot);
		/* our own entries elsewhere, also those of a former replica id, may have their parts in this segment */
		parts.last = cvg_log_last_with_parts(segment, ids[i], &parts.stamp);
		if (entries.last > 0 || parts.last > 0)
			held[n++] = (Held) {i, ids[i], cvg_slice_cstring(cvg_db_origins_unlocked(db)->slots[i].replica_id), parts.last > entries.last ? parts : entries};
	}
	return n;
}

/* Remove the branches from an array of members, and return how many are left. */
static int
only_offices(CvgMember *members, int n)
{
	int			left = 0;

	for (int i = 0; i < n; i++)
	{
		if (!cvg_node_is_branch(cvg_slice_string(members[i].report.node_name)))
			members[left++] = members[i];
	}
	return left;
}

/* Does this branch have entries of its own in the segment that none of these offices has? */
static bool
has_unsent(CvgDb *db, const Held *held, int n, const CvgMember *offices, int noffices)
{
	for (int k = 0; k < n; k++)
	{
		bool		is_sent = held[k].origin != db->origin;

		for (int i = 0; i < noffices && !is_sent; i++)
			is_sent = cvg_vclock_get(offices[i].report.progress, held[k].replica_id) >= held[k].held.last;
		if (!is_sent)
			return true;
	}
	return false;
}

/* Do all members have what the segment holds, or must it go anyway?  *laggards names those that lack some. */
static bool
may_empty(CvgDb *db, const Held *held, int n, bool too_large, char *laggards)
{
	TimestampTz oldest = cvg_believed_time(db) - (int64) cvg_max_hint_age_s * USECS_PER_SEC;
	CvgHeld    *parts = palloc(sizeof(CvgHeld) * Max(n, 1));
	int			nmembers;
	CvgMember  *members = cvg_members_known(db, &nmembers);
	bool		is_branch = cvg_own_branch() != NULL;

	/* a branch serves only offices, and they cannot resync from it */
	if (is_branch)
		nmembers = only_offices(members, nmembers);
	if (is_branch && has_unsent(db, held, n, members, nmembers))
		return false;
	for (int i = 0; i < n; i++)
	{
		parts[i] = held[i].held;
		parts[i].acknowledged = Min(cvg_members_acknowledged(members, nmembers, held[i].replica_id),
									cvg_formers_acknowledged(db, held[i].index));
	}
	laggards[0] = '\0';
	for (int i = 0; i < nmembers; i++)
	{
		bool		lacks = false;
		size_t		len = strlen(laggards);

		for (int k = 0; k < n && !lacks; k++)
			lacks = cvg_member_lacks(&members[i], held[k].replica_id, held[k].held.last);
		if (lacks)
			snprintf(laggards + len, CVG_ERROR_LEN - len, "%s\"%.*s\"", len > 0 ? ", " : "",
					 CVG_SLICE_ARGS(members[i].report.node_name));
	}
	return cvg_log_may_go(parts, n, oldest, too_large);
}

/* Empty a segment if that is allowed, and name the members that lack some of it. */
static bool
empty_segment(CvgDb *db, int segment, bool too_large, char *laggards)
{
	Held	   *held = palloc(sizeof(Held) * CVG_MAX_ORIGINS);
	int			n = look_at_segment(db, segment, held);

	/* look without the lock first, so as not to block readers in vain */
	if (!may_empty(db, held, n, too_large, laggards))
		return false;
	cvg_sql("SET LOCAL lock_timeout = '" SEGMENT_LOCK_TIMEOUT "'", "");
	cvg_log_segment_lock(segment);
	n = look_at_segment(db, segment, held);
	if (!may_empty(db, held, n, too_large, laggards))
		return false;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (int i = 0; i < n; i++)
		cvg_db_origins(db)->slots[held[i].index].floor = Max(cvg_db_origins(db)->slots[held[i].index].floor, held[i].held.last);
	LWLockRelease(&db->lock);
	for (int i = 0; i < n; i++)
		cvg_progress_raise_floor(held[i].origin, held[i].held.last);
	cvg_log_segment_truncate(segment);
	return true;
}

/* Switch to the next segment when it is time. */
static void
rotate_log(CvgDb *db)
{
	static TimestampTz turned_at = 0;
	int			current = cvg_current_segment(db);
	int			next = (current + 1) % CVG_LOG_SEGMENTS;
	int64		size = 0;
	bool		too_large;
	bool		ready;
	char		laggards[CVG_ERROR_LEN] = "";

	if (!cvg_log_may_turn(&turned_at, GetCurrentTimestamp(), CVG_LOG_TURN_US))
		return;
	cvg_sql_begin();
	ready = cvg_log_segment_size(current) >= (int64) cvg_log_segment_size_mb * 1024 * 1024 ||
		cvg_erasures_want_turn();
	for (int i = 0; ready && i < CVG_LOG_SEGMENTS; i++)
		size += cvg_log_segment_size(i);
	too_large = size > (int64) cvg_max_log_size_mb * 1024 * 1024;
	ready = ready && (cvg_log_segment_is_empty(next) || empty_segment(db, next, too_large, laggards));
	if (ready)
	{
		cvg_node_write_segment(next);
		cvg_erasures_count_turn();
	}
	cvg_sql_end();
	if (!ready)
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_current_segment_set(db, next);
	LWLockRelease(&db->lock);
	turned_at = GetCurrentTimestamp();
	if (laggards[0] != '\0')
		ereport(WARNING,
				(errmsg("removed changes from the log that some nodes have not fetched: %s", laggards),
				 too_large ?
				 errdetail("The log is larger than converge.max_log_size (%d MB).", cvg_max_log_size_mb) :
				 errdetail("They are older than converge.max_hint_age (%d s).", cvg_max_hint_age_s),
				 errhint("A node that cannot get them from other nodes will resync when it "
						 "returns. If it is permanently gone, call converge.forget_peer().")));
}

/* ----------------------------------------------------------------
 *		Conflicts and quarantine
 * ----------------------------------------------------------------
 */

/*
 * Delete conflicts and losses that are too old or too many, in batches.  To find old ones takes a
 * scan, which is made seldom unless rows or settings have changed.
 */
static void
trim_conflicts(CvgDb *db)
{
	static TimestampTz scanned_at = 0;
	static uint64 scanned_version = 0;
	TimestampTz now = GetCurrentTimestamp();
	TimestampTz enough = TimestampTzPlusMilliseconds(now, CONFLICT_BUDGET_MS);
	TimestampTz oldest = cvg_believed_time(db) - (int64) cvg_conflict_retention_s * USECS_PER_SEC;
	uint64		version = hash_combine64(rows_version(db), cvg_conflict_limit);
	int			interval_s = Min(cvg_conflict_retention_s / EXPIRY_STEPS, EXPIRY_INTERVAL_MAX_S);
	bool		is_time = cvg_has_passed(scanned_at, now, interval_s * 1000);
	bool		scan = is_time || version != scanned_version;
	bool		more;
	CvgStamp	stable;

	do
	{
		CHECK_FOR_INTERRUPTS();
		cvg_sql_begin();
		more = scan && cvg_conflicts_expire(oldest);
		more |= cvg_conflicts_trim(cvg_conflict_limit, is_time && !more);
		cvg_sql_end();
	} while (more && GetCurrentTimestamp() < enough);
	if (!scan)
		return;
	cvg_sql_begin();
	if (is_time)
	{
		cvg_losses_expire(oldest);
		cvg_united_times_trim(oldest);
	}
	cvg_losses_trim(cvg_conflict_limit, is_time);
	stable = cvg_vclock_get(cvg_stable_clock(db), cvg_slice_cstring(db->replica_id));
	cvg_folded_keys_trim(stable);
	cvg_changed_parents_trim(stable);
	cvg_sql_end();
	scanned_at = more ? 0 : is_time ? now : scanned_at;
	scanned_version = version;
}

/* Forget former keys beyond the limit.  That has to count them, so it is done only now and then. */
static void
trim_key_updates(CvgDb *db)
{
	static TimestampTz trimmed_at = 0;
	TimestampTz now = GetCurrentTimestamp();
	int			interval_s = Min(cvg_conflict_retention_s / EXPIRY_STEPS, EXPIRY_INTERVAL_MAX_S);

	if (!cvg_has_passed(trimmed_at, now, interval_s * 1000))
		return;
	cvg_sql_begin();
	if (!cvg_key_updates_trim(cvg_vclock_get(cvg_stable_clock(db), cvg_slice_cstring(db->replica_id)),
							  cvg_conflict_limit, KEY_UPDATE_BATCH))
		trimmed_at = now;
	cvg_sql_end();
}

/*
 * Call "step" in a transaction, unless no relation has changed since a call that found nothing to
 * write.  *settled remembers that call.
 */
static void
follow_relations(void (*step) (void), uint64 *settled)
{
	uint64		version = cvg_relations_version();
	bool		has_written;

	if (version == *settled)
		return;
	cvg_sql_begin();
	step();
	has_written = TransactionIdIsValid(GetTopTransactionIdIfAny());
	cvg_sql_end();
	if (!has_written)
		*settled = version;
}

/* Record the indexes that took the place of key indexes; see node/catalog/replicated.c. */
static void
note_key_indexes(CvgDb *db)
{
	static uint64 settled = 0;

	follow_relations(cvg_registrations_follow_keys, &settled);
}

static void
sweep_quarantine(CvgDb *db)
{
	cvg_quarantine_sweep();		/* makes its own transactions */
}

/* End quarantined rows by the rules that the tables' owners have set (storage/quarantine/discard.c). */
static void
end_quarantined(CvgDb *db)
{
	if (cvg_quarantine_was_empty(db, cvg_quarantine_version(db)))
		return;
	cvg_sql_begin();

	/* the rules go by now(), which must not be a leap that is in doubt */
	if (cvg_quarantine_rules_any() && GetCurrentTransactionStartTimestamp() <= cvg_believed_time(db))
		(void) cvg_sql("SELECT converge.end_quarantined()", "");
	cvg_sql_end();
}

/* Are there still quarantined rows?  See storage/quarantine/counter.c. */
static void
look_for_quarantine(CvgDb *db)
{
	uint64		quarantined = cvg_quarantine_version(db);
	bool		empty;

	if (cvg_quarantine_was_empty(db, quarantined))
		return;
	pg_memory_barrier();
	cvg_worker_begin();
	empty = !cvg_shelf_any(CVG_QUARANTINE);
	cvg_worker_commit();
	if (empty)
		cvg_quarantine_found_empty(db, quarantined);
}

/* Delete a batch of the states of one table that no longer keeps them outside. */
static void
drop_state_batch(void)
{
	cvg_states_drop_leftovers(STATE_BATCH);
}

/* Delete the states that tables have left behind when they were dropped or changed. */
static void
drop_row_states(CvgDb *db)
{
	static uint64 settled = 0;

	follow_relations(drop_state_batch, &settled);
}

/* Once after the start, number the names of tables that were recorded without one. */
static void
number_tables(CvgDb *db)
{
	static bool done = false;

	if (done)
		return;
	cvg_worker_begin();
	cvg_history_count_tables();
	cvg_worker_commit();
	done = true;
}

/* ----------------------------------------------------------------
 *		Tasks
 * ----------------------------------------------------------------
 */

static Task tasks[] = {
	{"check the system clock", cvg_wall_clock_check, 0},
	{"save the list of members", cvg_members_save, 1000},
	{"save the state of former members", cvg_formers_save, 1000},
	{"advance the stable clock", advance_stable, 1000},
	{"log the stable clock", cvg_stable_entries_tend, 1000},
	{"number the names of tables", number_tables, 1000},
	{"remove old tombstones", drop_tombstones, 1000},
	{"build the tombstone filter", cvg_graves_learn, 500},
	{"build the filter of row states", cvg_singles_tend_filter, 500},
	{"switch to the next log segment", rotate_log, 2000},
	{"trim the conflict log", trim_conflicts, 5000},
	{"forget former keys", trim_key_updates, 1000},
	{"index conflicts and losses", cvg_record_tags_tend, 2000},
	{"finish erasures", cvg_erasures_finish, 2000},
	{"look for quarantined rows", look_for_quarantine, 1000},
	{"compare tables with peers", cvg_comparer_tend, 250},
	{"look for orphans", cvg_orphan_worker_tend, 250},
	{"run pending commands", cvg_command_runner_tend, 0},
	{"recover from branches", cvg_recovery_worker_tend, 500},
	{"remove old commands", cvg_forgetting_tend, 1000},
	{"record new key indexes", note_key_indexes, 5000},
	{"recheck quarantined rows", sweep_quarantine, 5000},
	{"retry quarantined changes", cvg_retry_changes, 0},
	{"remove quarantined rows", end_quarantined, 5000},
	{"pack row states", cvg_pack_states, 1000},
	{"remove row states of former tables", drop_row_states, 5000},
	{"remove old bids for globally unique values", cvg_bids_tend, 10000},
	{"release unused leases", cvg_own_leases_tend, 5000},
	{"end the claims of migration tools", cvg_tool_locks_tend, 250},
	{"let this node write again", cvg_own_past_tend, 5000},
	{"move the rights of bounded counters", cvg_rights_tend, 500},
	{NULL},						/* see cvg_janitor_add() */
	{NULL},
};

void
cvg_janitor_add(const char *what, void (*run) (CvgDb *db))
{
	Task	   *task = tasks;

	while (task->run != NULL)
		task++;
	Assert(task < tasks + lengthof(tasks));
	*task = (Task) {what, run, 0};
}

/*
 * Run a task, turning an error into a log message and a later retry.  An
 * interrupt is not an error (FATAL does not come here).
 */
static void
run_task(CvgDb *db, Task *task, MemoryContext mcxt)
{
	MemoryContextSwitchTo(mcxt);
	PG_TRY();
	{
		task->run(db);
		task->failures = 0;
		task->due = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), task->interval_ms);
	}
	PG_CATCH();
	{
		ErrorData  *edata;

		MemoryContextSwitchTo(mcxt);
		edata = CopyErrorData();
		cvg_worker_recover();
		task->failures++;
		task->due = TimestampTzPlusMilliseconds(GetCurrentTimestamp(),
												cvg_backoff_ms(task->failures, RETRY_BASE_MS, RETRY_MAX_MS,
															   pg_prng_uint32(&pg_global_prng_state)));
		/* readers that hold the segment for a moment are nothing to report */
		ereport(edata->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ? DEBUG1 : WARNING,
				(errcode(edata->sqlerrcode),
				 errmsg("could not %s: %s", task->what, edata->message),
				 edata->detail != NULL ? errdetail_internal("%s", edata->detail) : 0));
	}
	PG_END_TRY();
}

void
cvg_janitor_run(CvgDb *db)
{
	MemoryContext mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge janitor",
											   ALLOCSET_DEFAULT_SIZES);

	for (int i = 0; i < lengthof(tasks); i++)
	{
		CHECK_FOR_INTERRUPTS();
		if (cvg_has_come(tasks[i].due, GetCurrentTimestamp(), tasks[i].failures > 0 ? RETRY_MAX_MS : tasks[i].interval_ms))
			run_task(db, &tasks[i], mcxt);
		MemoryContextReset(mcxt);
	}
	MemoryContextSwitchTo(TopMemoryContext);
	MemoryContextDelete(mcxt);
}
